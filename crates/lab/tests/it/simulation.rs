//! Runs the crash sweep and the seeded simulations, and checks that a seed reproduces its run byte for byte.

use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};

use lab::budget;
use lab::planner::for_seed;
use lab::simulation::checker::planned::Planner;
use lab::simulation::{
    FIRST_ACCESS_SEED, FIRST_CHARTS_SEED, FIRST_CLASSES_SEED, FIRST_CLUSTERS_SEED, FIRST_GRANTS_SEED,
    FIRST_LOGIN_SEED, FIRST_MIXED_SEED, FIRST_MOVES_SEED, FIRST_PAIR_SEED, FIRST_PATHS_SEED,
    FIRST_PUBLISHER_SEED, all, request_log, run_seed, sweep,
};
use operator::preview::Visitors;
use trace::VisitorChange;

/// Seeds that are run here, and their budget; `.ci/full seeds` runs thousands of new ones.
const SEEDS: u64 = 40;
const SEEDS_BUDGET: u64 = 1;
/// The budget of seeds about protected routes.
const ACCESS_BUDGET: u64 = 1;
/// The budget of seeds with two clusters.
const CLUSTERS_BUDGET: u64 = 1;
/// This sort takes as long as most others together, and the mixed seeds have two clusters too.
const SHARED_OBJECTS_BUDGET: u64 = 0;
/// The budget of seeds that once failed. `.ci/full tests` runs all.
const KEPT_BUDGET: usize = 1;
/// Seeds that are run twice to compare their requests, and the budget for them.
const REPLAYED: u64 = 50;
const REPLAYED_BUDGET: usize = 1;
/// Crash points per scenario, and the budget of scenarios. `.ci/full crashes` visits every point.
const CRASHES: usize = 2;
const CRASHED_BUDGET: usize = 4;
/// Narrows the sweep to scenarios with this in their path, while one is being written.
const ONLY: &str = "ONLY";

#[test]
fn a_crash_at_a_write_changes_nothing_in_the_end() {
    let only = std::env::var(ONLY).unwrap_or_default();
    let mut paths = [crate::repository::scenarios(), crate::promises::STOCK_SCENARIOS.clone()].concat();
    paths.retain(|path| path.to_string_lossy().contains(&only));
    assert!(!paths.is_empty());
    let points = AtomicU64::new(0);
    let failures = all(&budget::sample(&paths, CRASHED_BUDGET), |path| match sweep(path, CRASHES) {
        Ok(sweep) => {
            points.fetch_add(sweep.points, Ordering::Relaxed);
            sweep.failures.iter().map(ToString::to_string).collect()
        }
        Err(error) => vec![format!("{}: {error}", path.display())],
    });
    assert!(points.into_inner() > 0, "no scenario was swept");
    assert!(failures.is_empty(), "{} crashes are not survived:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn seeds_converge_and_keep_every_promise() {
    let (kept, known) = (seeds_in("seeds.txt"), seeds_in("known_seeds.txt"));
    let seeds: Vec<u64> = (1..=budget::runs(SEEDS_BUDGET, SEEDS))
        .chain(FIRST_ACCESS_SEED..FIRST_ACCESS_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(FIRST_PUBLISHER_SEED..FIRST_PUBLISHER_SEED + budget::runs(SEEDS_BUDGET, SEEDS))
        .chain(FIRST_GRANTS_SEED..FIRST_GRANTS_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(FIRST_CLUSTERS_SEED..FIRST_CLUSTERS_SEED + budget::runs(SHARED_OBJECTS_BUDGET, SEEDS))
        .chain(FIRST_MIXED_SEED..FIRST_MIXED_SEED + budget::runs(CLUSTERS_BUDGET, SEEDS))
        .chain(FIRST_MOVES_SEED..FIRST_MOVES_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(FIRST_PAIR_SEED..FIRST_PAIR_SEED + budget::runs(CLUSTERS_BUDGET, SEEDS))
        .chain(FIRST_CHARTS_SEED..FIRST_CHARTS_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(FIRST_LOGIN_SEED..FIRST_LOGIN_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(FIRST_CLASSES_SEED..FIRST_CLASSES_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(FIRST_PATHS_SEED..FIRST_PATHS_SEED + budget::runs(ACCESS_BUDGET, SEEDS))
        .chain(budget::sample(&kept, KEPT_BUDGET).into_iter().map(|(seed, _)| *seed))
        .filter(|seed| known.iter().all(|(failing, _)| failing != seed))
        .collect();
    // Shrinking one seed can take longer than running all. `cargo xtask sim` does that on request.
    let failures = all(&seeds, |seed| {
        run_seed(*seed, false, for_seed).err().map(|failure| failure.to_string()).into_iter().collect()
    });
    assert!(failures.is_empty(), "{} seeds fail:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn the_edge_catches_a_plan_that_misses_a_host_or_raises_a_false_alarm() {
    let silent: Planner = |_, _| Box::pin(async { Ok(Visitors::default()) });
    let alarmed: Planner = |world, edit| {
        Box::pin(async {
            let mut visitors = for_seed(world, edit).await?;
            let invented = visitors
                .view
                .changes
                .first()
                .map(|change| VisitorChange { host: "planted.example.com".to_owned(), ..change.clone() });
            visitors.view.changes.extend(invented);
            Ok(visitors)
        })
    };
    for (planner, problem) in [(silent, "lacks one of"), (alarmed, "which the edge does not show")] {
        let is_caught =
            |seed| run_seed(seed, false, planner).is_err_and(|failure| failure.to_string().contains(problem));
        assert!((FIRST_CHARTS_SEED..).take(8).any(is_caught), "{problem}");
    }
}

#[test]
fn the_known_seeds_still_fail() {
    let known = seeds_in("known_seeds.txt");
    let passing =
        all(&budget::sample(&known, KEPT_BUDGET), |(seed, note)| match run_seed(*seed, false, for_seed) {
            Ok(run) if !note.starts_with("excused:") || run.excuses.is_empty() => vec![seed.to_string()],
            Ok(_) | Err(_) => Vec::new(),
        });
    assert!(passing.is_empty(), "move these from known_seeds.txt to seeds.txt: {passing:?}");
}

#[test]
fn the_same_seed_gives_the_same_request_log() {
    // The budget covers the first seed, so that one is small.
    let seeds: Vec<u64> = [FIRST_ACCESS_SEED + 1].into_iter().chain(1_001..=1_000 + REPLAYED).collect();
    let differing = all(&budget::sample(&seeds, REPLAYED_BUDGET), |&seed| {
        let (first, second) = (request_log(*seed), request_log(*seed));
        assert!(!first.is_empty());
        let at = first.iter().zip(&second).position(|(a, b)| a != b);
        match at {
            Some(at) => vec![format!("seed {seed}, request {at}:\n  {}\n  {}", first[at], second[at])],
            None if first.len() == second.len() => vec![],
            None => vec![format!("seed {seed}: {} and {} requests", first.len(), second.len())],
        }
    });
    assert!(differing.is_empty(), "{}", differing.join("\n"));
}

/// The seed and the note of each line of a file of seeds.
fn seeds_in(name: &str) -> Vec<(u64, String)> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it").join(name);
    let text = std::fs::read_to_string(path).unwrap();
    let lines = text.lines().filter(|line| !line.starts_with('#') && !line.trim().is_empty());
    let split = lines.map(|line| line.split_once(' ').unwrap_or((line, "")));
    split.map(|(seed, note)| (seed.parse().unwrap(), note.trim().to_owned())).collect()
}
