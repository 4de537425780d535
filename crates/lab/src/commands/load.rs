//! `kflare-lab load`: runs thousands of DNS records through injected faults and prints how kflare recovered.
//!
//! `simulation` runs the test and checks the result.

use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use clap::builder::RangedU64ValueParser;
use cli::output::{Progress, Tone, terminal};
use harness::world::Side;

use crate::simulation::{self, LoadProgress, LoadRun, RECORDS_MAX, RECORDS_MIN, Recovery};

const LOAD_EXAMPLES: &str = "\
Runs four fault phases in sequence: 5% of requests fail while the records are created, Cloudflare blocks requests for
five minutes, Cloudflare is down for an hour, and the API server restarts. Some records are edited in each phase. Time
is simulated, so hours take about a minute; use an optimised build. After each phase, prints the recovery time and the
memory use of the process, including both simulated APIs. Exits with 1 if a guarantee is violated.

Examples:
  kflare-lab load
  kflare-lab load --records 1000";

/// The flags of `kflare-lab load`.
#[derive(Args, Debug)]
#[command(after_help = LOAD_EXAMPLES)]
pub(super) struct LoadArguments {
    /// Number of records, from 1,000 (more than one reconcile handles) to the supported maximum of 10,000
    #[arg(long, env = "KFLARE_LOAD_RECORDS", value_name = "NUMBER", default_value_t = RECORDS_MAX, value_parser = RangedU64ValueParser::<u32>::new().range(u64::from(RECORDS_MIN)..=u64::from(RECORDS_MAX)))]
    records: u32,
}

/// Runs all fault phases. Exits with 1 if a guarantee is violated.
pub(super) fn execute(arguments: &LoadArguments) -> anyhow::Result<ExitCode> {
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
