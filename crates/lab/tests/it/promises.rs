//! Runs the checks that the generator derives for every promise and kind. docs/dev/promises.md lists them.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use expect_test::expect_file;
use harness::scenario::{Mode, Runner, Script, simulate};
use kindgen::Project;
use kindgen::promises::{Check, Checklist, PROMISES};
use lab::budget;
use lab::simulation::in_order;

use crate::repository;

/// Set to a part of a check's name, such as `APIToken/unset`, to run all checks that have it, and to keep their scenarios.
const ONLY: &str = "PROMISES";
/// The checks of each promise that a plain `cargo test` runs.
const SAMPLE: usize = 6;
/// The promises whose checks always run. Their scenarios are the stock scenarios.
const STOCK: [&str; 3] = ["lifecycle", "ownership", "parent"];
/// These once failed, so they are always in the sample.
const PINNED: [&str; 6] = [
    "APIToken/dependency/CloudflareAccount",
    "APIToken/rename/secret-apply-first",
    "APIToken/empty/cert-manager",
    "APIToken/unset/duration",
    "AccessPolicy/empty/staff",
    "CloudflareAccount/rollback/onlyTokens",
];

/// The files of the stock scenarios, named `KIND_PROMISE_sample.txt`, for the sweeps that rerun them.
pub(crate) static STOCK_SCENARIOS: LazyLock<Vec<PathBuf>> =
    LazyLock::new(|| stock_checks().iter().map(write).collect());

fn stock_checks() -> Vec<Check> {
    let project = project();
    let all = Checklist::all(&project).into_iter().flat_map(|list| list.checks);
    all.filter(|check| STOCK.contains(&check.promise)).collect()
}

#[test]
fn every_stock_scenario_passes_with_its_number_of_writes() {
    let (checks, mut lines) = (stock_checks(), String::new());
    let work = |at| {
        let check = &checks[usize::try_from(at).unwrap()];
        run(check).map(|writes| format!("{} {writes}\n", check.name))
    };
    in_order(checks.len() as u64, work, |_, line| line.map(|line| lines.push_str(&line))).unwrap();
    expect_file!["stock_writes.txt"].assert_eq(&lines);
}

fn project() -> Project {
    Project::load(&kindgen::tree::sources(&repository::root()).unwrap()).unwrap()
}

#[test]
fn every_kind_has_each_check_or_an_exemption() {
    let (project, mut gaps) = (project(), Vec::new());
    for list in Checklist::all(&project) {
        // The generator cannot see hooks.
        let (table, path) = (&list.kind.table, &list.kind.path);
        let exposure = &kinds::kind(&table.kind).unwrap().hooks.exposure;
        let is_exempt = table.promises.exempt.contains_key("protection");
        if exposure.opens.is_some() && table.promises.protects.is_none() && !is_exempt {
            gaps.push(format!(
                "{path}: the kind has the hook `opens`; add promises.protects or an exemption"
            ));
        }
        if table.after.as_ref().map(|after| &after.kind)
            != table.promises.awaits.as_ref().map(|awaits| &awaits.kind)
        {
            gaps.push(format!("{path}: promises.awaits must have the kind of the key `after`"));
        }
        gaps.extend(list.gaps);
    }
    assert!(gaps.is_empty(), "{}", gaps.join("\n"));
}

#[test]
fn every_promise_holds() {
    let project = project();
    let all = Vec::from_iter(Checklist::all(&project).into_iter().flat_map(|list| list.checks));
    let chosen = match std::env::var(ONLY) {
        Ok(parts) => {
            all.iter().filter(|check| parts.split(',').any(|part| check.name.contains(part))).collect()
        }
        Err(_) => sample(&all),
    };
    assert!(!chosen.is_empty(), "no check has that name");
    let mut failures = Vec::new();
    let work = |at| run(chosen[usize::try_from(at).unwrap()]);
    in_order(chosen.len() as u64, work, |_, result| {
        failures.extend(result.err());
        Ok::<(), ()>(())
    })
    .unwrap();
    assert!(
        failures.is_empty(),
        "{} of {} checks failed:\n{}",
        failures.len(),
        chosen.len(),
        failures.join("\n")
    );
}

fn sample(all: &[Check]) -> Vec<&Check> {
    let mut chosen = Vec::from_iter(PINNED.map(|name| all.iter().find(|check| check.name == name).unwrap()));
    for promise in PROMISES.iter().filter(|promise| !STOCK.contains(&promise.name)) {
        let checks =
            all.iter().filter(|it| it.promise == promise.name && !PINNED.contains(&it.name.as_str()));
        chosen.extend(budget::sample(&Vec::from_iter(checks), SAMPLE).into_iter().copied());
    }
    chosen
}

/// Runs a check, and returns the number of its writes to Cloudflare. A failed one is written to a file for `kflare sandbox run`.
fn run(check: &Check) -> Result<u64, String> {
    let script =
        Script::parse(&check.name, Path::new(""), &check.scenario).map_err(|error| error.to_string());
    let result = simulate(async {
        let mut runner = Runner::new(script?, Mode::default()).map_err(|error| error.to_string())?;
        runner.run().await.map_err(|failure| failure.to_string())?;
        Ok(runner.world.cloudflare.log().writes())
    })
    .unwrap();
    if std::env::var(ONLY).is_ok() {
        write(check);
    }
    result.map_err(|error: String| format!("{}: {error}", write(check).display()))
}

fn write(check: &Check) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("promises");
    let path = folder.join(format!("{}.txt", check.name.replace('/', "_")));
    std::fs::create_dir_all(folder).unwrap();
    std::fs::write(&path, &check.scenario).unwrap();
    path
}
