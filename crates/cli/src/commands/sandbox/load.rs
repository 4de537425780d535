//! `kflare sandbox load`: runs thousands of DNS records through injected faults and prints how kflare recovered.
//!
//! `harness::simulation` runs the test and checks the result.

use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context;
use harness::simulation::{self, LoadProgress, LoadRun, Recovery};
use harness::world::Side;

use super::arguments::LoadArguments;
use crate::output::{Progress, Tone, terminal};

/// Runs all fault phases. Exits with 1 if a guarantee is violated.
pub(crate) fn execute(arguments: &LoadArguments) -> anyhow::Result<ExitCode> {
    let progress = Progress::begin("setting up the simulation");
    let run = simulation::run_load(arguments.records, &|told| match told {
        LoadProgress::Doing(text) => progress.set_message(|| text),
        // Ignore a write error here. Printing the summary fails in the same way and reports it.
        LoadProgress::Calm(calm) => drop(progress.suspend(|| print_recovery(&mut io::stdout().lock(), calm))),
    })?;
    drop(progress);
    let colour = terminal::wants_colour(&io::stdout());
    print_summary(&mut io::stdout().lock(), arguments.records, &run, colour)
        .context("cannot write to standard output")?;
    Ok(if run.broken.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn print_recovery(out: &mut impl Write, calm: &Recovery) -> io::Result<()> {
    let Recovery { weather, waiting, after, memory } = calm;
    let after =
        after.map_or("never recovered".to_owned(), |after| format!("recovered after {}", minutes(after)));
    write!(out, "{weather}: {waiting} records were not Ready, {after}")?;
    if let Some(memory) = memory {
        let (now, peak) = (mebibytes(memory.now), mebibytes(memory.peak));
        write!(out, "; memory {now} MiB, peak {peak} MiB")?;
    }
    writeln!(out)?;
    out.flush()
}

fn print_summary(out: &mut impl Write, records: u32, run: &LoadRun, colour: bool) -> io::Result<()> {
    for (side, name) in [(Side::Cloudflare, "Cloudflare"), (Side::Kubernetes, "Kubernetes")] {
        let of_side = run.hits.iter().filter(|((whose, _), _)| *whose == side);
        let hits: Vec<String> = of_side.map(|((_, fault), hits)| format!("{fault} {hits}")).collect();
        writeln!(out, "faults injected into {name} requests: {}", hits.join(", "))?;
    }
    let LoadRun { calls, most_calls, requests, .. } = run;
    writeln!(
        out,
        "{records} records: {calls} calls to Cloudflare, at most {most_calls} in any five minutes; {requests} requests to \
         Kubernetes"
    )?;
    for broken in &run.broken {
        writeln!(out, "{} {}", Tone::Bad.paint("FAILED", colour), terminal::harmless(broken))?;
    }
    let verdict = if run.broken.is_empty() { "all guarantees held" } else { "some guarantees were violated" };
    writeln!(out, "{verdict}")
}

fn minutes(time: Duration) -> String {
    format!("{} min {:02} s", time.as_secs() / 60, time.as_secs() % 60)
}

fn mebibytes(kibibytes: u64) -> u64 {
    kibibytes / 1024
}
