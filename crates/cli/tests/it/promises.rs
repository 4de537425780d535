//! Runs the checks that the generator derives for every promise and kind. docs/dev/promises.md lists them.

use std::path::Path;

use harness::budget;
use harness::scenario::{Mode, Runner, Script, simulate};
use harness::simulation::in_order;
use kindgen::Project;
use kindgen::promises::{Check, Checklist, PROMISES};

use crate::repository;

/// Set to a part of a check's name, such as `APIToken/unset`, to run all checks that have it, and to keep their scenarios.
const ONLY: &str = "PROMISES";
/// The checks of each promise that a plain `cargo test` runs.
const SAMPLE: usize = 6;
/// These once failed, so they are always in the sample.
const PINNED: [&str; 6] = [
    "APIToken/dependency/CloudflareAccount",
    "APIToken/rename/secret-apply-first",
    "APIToken/empty/cert-manager",
    "APIToken/unset/duration",
    "AccessPolicy/empty/staff",
    "CloudflareAccount/rollback/onlyTokens",
];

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
    for promise in PROMISES {
        let checks =
            all.iter().filter(|it| it.promise == promise.name && !PINNED.contains(&it.name.as_str()));
        chosen.extend(budget::sample(&Vec::from_iter(checks), SAMPLE).into_iter().copied());
    }
    chosen
}

/// Runs a check. A failed one is written to a file for `kflare sandbox run`.
fn run(check: &Check) -> Result<(), String> {
    let name = format!("{}.txt", check.name.replace('/', "_"));
    let script = Script::parse(&name, Path::new(""), &check.scenario).map_err(|error| error.to_string());
    let result = simulate(async {
        let mut runner = Runner::new(script?, Mode::default()).map_err(|error| error.to_string())?;
        runner.run().await.map_err(|failure| failure.to_string())
    })
    .unwrap();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("promises");
    if result.is_err() || std::env::var(ONLY).is_ok() {
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join(name), &check.scenario).unwrap();
    }
    result.map_err(|error| format!("{}/{error}", folder.display()))
}
