//! `kflare sandbox sim`: runs one randomized simulation for each seed and prints the results.
//!
//! `harness::simulation` generates and checks the simulations.

use std::io::{self, Write};
use std::process::ExitCode;

use harness::simulation::{self, Excuse, SeedFailure, SeedRun};

use super::arguments::SeedArguments;
use crate::output::{Progress, Tone, terminal};

/// Runs the seeds in order. Exits with 1 for a safety failure, or for more failures than are tolerated.
pub(crate) fn execute(arguments: &SeedArguments) -> anyhow::Result<ExitCode> {
    let mut out = io::stdout().lock();
    let colour = terminal::wants_colour(&io::stdout());
    let (mut failed, mut requests) = (Vec::new(), 0);
    let (mut excused, mut unsafe_seeds) = (Vec::new(), Vec::new());
    let progress = Progress::begin("running simulations");
    simulation::run_seeds(arguments.seed, arguments.seeds, !arguments.no_shrink, |seed, outcome| {
        match &outcome {
            Ok(run) => {
                requests += run.requests;
                excused.extend(&run.excuses);
            }
            Err(failure) => {
                failed.push(seed);
                if !failure.problems.safety.is_empty() {
                    unsafe_seeds.push(seed);
                }
            }
        }
        let (told, failures) = (seed - arguments.seed + 1, failed.len());
        progress.set_message(|| format!("{told} of {} seeds, {failures} failed", arguments.seeds));
        match &outcome {
            Ok(run) if arguments.each => progress.suspend(|| print_passed(&mut out, run, colour)),
            Ok(_) => Ok(()),
            Err(failure) => progress.suspend(|| print_failed(&mut out, failure, colour)),
        }
    })?;
    drop(progress);
    print_excuses(&mut out, &excused)?;
    let passed = arguments.seeds - u64::try_from(failed.len()).unwrap_or(arguments.seeds);
    writeln!(
        out,
        "{passed} of {} seeds passed (first seed {}, {requests} requests)",
        arguments.seeds, arguments.seed
    )?;
    let Some(first) = unsafe_seeds.first().or(failed.first()) else { return Ok(ExitCode::SUCCESS) };
    writeln!(out, "failed: {failed:?}\nof those, with a safety failure: {unsafe_seeds:?}")?;
    writeln!(out, "reproduce one with: kflare sandbox sim --seed {first} --seeds 1")?;
    let is_tolerated =
        unsafe_seeds.is_empty() && is_within(arguments.tolerate, arguments.seeds - passed, arguments.seeds);
    Ok(if is_tolerated { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns true if at most `per_thousand` in 1,000 seeds have failed.
const fn is_within(per_thousand: u64, failed: u64, seeds: u64) -> bool {
    failed.saturating_mul(1_000) <= seeds.saturating_mul(per_thousand)
}

fn print_excuses(out: &mut impl Write, excused: &[Excuse]) -> io::Result<()> {
    writeln!(out, "seeds that passed only with an excuse:")?;
    Excuse::ALL.iter().try_for_each(|excuse| {
        writeln!(out, "{:>6}  {}", excused.iter().filter(|it| *it == excuse).count(), excuse.text())
    })
}

fn print_passed(out: &mut impl Write, run: &SeedRun, colour: bool) -> io::Result<()> {
    writeln!(out, "{} seed {}, {} requests", Tone::Good.paint("ok    ", colour), run.seed, run.requests)?;
    run.excuses.iter().try_for_each(|excuse| writeln!(out, "  excuse: {}", excuse.text()))?;
    out.flush()
}

fn print_failed(out: &mut impl Write, failure: &SeedFailure, colour: bool) -> io::Result<()> {
    writeln!(out, "{} seed {}", Tone::Bad.paint("FAILED", colour), failure.seed)?;
    for line in failure.to_string().lines() {
        writeln!(out, "  {}", terminal::harmless(line))?;
    }
    out.flush()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_are_tolerated_up_to_the_rate() {
        assert!(is_within(5, 10, 2_000));
        assert!(!is_within(5, 11, 2_000));
        assert!(!is_within(5, 1, 199));
        assert!(!is_within(0, 1, 10_000));
    }
}
