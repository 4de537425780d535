//! `kflare-lab sim`: runs one randomized simulation for each seed and prints the results.
//!
//! `simulation` generates and checks the simulations.

use std::io::{self, Write};
use std::ops::Range;
use std::process::ExitCode;

use clap::Args;
use clap::builder::BoolishValueParser;
use cli::output::{Progress, Tone, terminal};
use harness::checker::excuses::Excuse;

use crate::planner::for_seed;
use crate::simulation::{self, SeedFailure, SeedRun};

const SEED_EXAMPLES: &str = "\
The same seed gives the same run, request by request. A failing run is minimized and printed as a scenario. Exits
with 1 if a seed has a safety failure, or if more seeds fail than --tolerate allows.

Examples:
  kflare-lab sim --seeds 200
  kflare-lab sim --seed 4711 --seeds 1";

/// The flags of `kflare-lab sim`.
#[derive(Args, Debug)]
#[command(after_help = SEED_EXAMPLES)]
pub(super) struct SeedArguments {
    /// Number of seeds to run
    #[arg(long, env = "KFLARE_SEEDS", value_name = "NUMBER", default_value_t = 50, value_parser = clap::value_parser!(u64).range(1..))]
    seeds: u64,

    /// First seed. Each multiple of 1000000000000 starts another sort of scenario: protected routes, two clusters, a DNSPublisher, grants, and all writers of a host together
    #[arg(long, env = "KFLARE_SEED", value_name = "NUMBER", default_value_t = 1)]
    seed: u64,

    /// Run half of the seeds from --seed, and share the rest among the other sorts of scenario
    #[arg(long, env = "KFLARE_ALL_SORTS", value_parser = BoolishValueParser::new())]
    all_sorts: bool,

    /// Also list the seeds that pass
    #[arg(long, env = "KFLARE_EACH", value_parser = BoolishValueParser::new())]
    each: bool,

    /// Print the whole scenario of a failing seed instead of shrinking it, which takes hundreds of runs
    #[arg(long, env = "KFLARE_NO_SHRINK", value_parser = BoolishValueParser::new())]
    no_shrink: bool,

    /// How many of 1,000 seeds may fail without failing the run. A safety failure always fails it
    #[arg(long, env = "KFLARE_TOLERATE", value_name = "NUMBER", default_value_t = 0)]
    tolerate: u64,
}

/// Where each sort of scenario starts, besides the general one.
const SORTS: [u64; 11] = [
    simulation::FIRST_ACCESS_SEED,
    simulation::FIRST_CLUSTERS_SEED,
    simulation::FIRST_PUBLISHER_SEED,
    simulation::FIRST_GRANTS_SEED,
    simulation::FIRST_MIXED_SEED,
    simulation::FIRST_MOVES_SEED,
    simulation::FIRST_PAIR_SEED,
    simulation::FIRST_CHARTS_SEED,
    simulation::FIRST_LOGIN_SEED,
    simulation::FIRST_CLASSES_SEED,
    simulation::FIRST_PATHS_SEED,
];

/// Shares `count` seeds among all sorts. The general one gets half of them, and what is left over.
fn across_sorts(seed: u64, count: u64) -> Vec<Range<u64>> {
    let sorts = SORTS.len() as u64;
    let share = count / 2 / sorts;
    let range = |first: u64, count: u64| first..first.saturating_add(count);
    let mut ranges = vec![range(seed, count - share * sorts)];
    ranges.extend(SORTS.map(|first| range(first.saturating_add(seed), share)));
    ranges.retain(|seeds| !seeds.is_empty());
    ranges
}

/// Runs the seeds in order. Exits with 1 for a safety failure, or for more failures than are tolerated.
pub(super) fn execute(arguments: &SeedArguments) -> anyhow::Result<ExitCode> {
    let mut out = io::stdout().lock();
    let colour = terminal::wants_colour(&io::stdout());
    let (mut failed, mut requests) = (Vec::new(), 0);
    let (mut excused, mut unsafe_seeds) = (Vec::new(), Vec::new());
    let progress = Progress::begin("running simulations");
    let mut told = 0;
    let mut record = |seed: u64, outcome: Result<SeedRun, Box<SeedFailure>>| {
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
        told += 1;
        progress.set_message(|| format!("{told} of {} seeds, {} failed", arguments.seeds, failed.len()));
        match &outcome {
            Ok(run) if arguments.each => progress.suspend(|| print_passed(&mut out, run, colour)),
            Ok(_) => Ok(()),
            Err(failure) => progress.suspend(|| print_failed(&mut out, failure, colour)),
        }
    };
    if arguments.all_sorts {
        for seeds in across_sorts(arguments.seed, arguments.seeds) {
            simulation::run_seeds(
                seeds.start,
                seeds.end - seeds.start,
                !arguments.no_shrink,
                for_seed,
                &mut record,
            )?;
        }
    } else {
        simulation::run_seeds(arguments.seed, arguments.seeds, !arguments.no_shrink, for_seed, record)?;
    }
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
    writeln!(out, "reproduce one with: kflare-lab sim --seed {first} --seeds 1")?;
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
    fn all_sorts_together_get_the_number_of_seeds_that_was_asked_for() {
        let counts = |count| Vec::from_iter(across_sorts(7, count).into_iter().map(Iterator::count));
        assert_eq!(counts(2_000), [1_010, 90, 90, 90, 90, 90, 90, 90, 90, 90, 90, 90]);
        assert_eq!(counts(10), [10]);
        assert_eq!(across_sorts(7, 2_000)[1].start, simulation::FIRST_ACCESS_SEED + 7);
    }

    #[test]
    fn failures_are_tolerated_up_to_the_rate() {
        assert!(is_within(5, 10, 2_000));
        assert!(!is_within(5, 11, 2_000));
        assert!(!is_within(5, 1, 199));
        assert!(!is_within(0, 1, 10_000));
    }
}
