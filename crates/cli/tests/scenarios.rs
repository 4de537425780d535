//! Runs each scenario under `scenarios/` as a test of its own, named `FOLDER/FILE`, and compares it with its golden file.
//!
//! The tests are listed at run time, so adding or editing a scenario compiles nothing.

#![expect(clippy::unwrap_used, reason = "what fails in a test's own scaffolding fails the test")]

#[path = "it/repository.rs"]
mod repository;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use harness::scenario::{Mode, run_file};
use libtest_mimic::{Arguments, Failed, Trial};
use operator::Portions;

/// Set to 1 to rewrite the golden files. Read their diff before you commit it.
const UPDATE: &str = "UPDATE_GOLDENS";
/// A longer golden file is too long to review.
const GOLDEN_LINES_MAX: usize = 200;
/// Guards [`has_batch`]: if fewer scenarios match, it no longer recognises batches.
const WITH_BATCH_MIN: usize = 10;

fn main() -> ExitCode {
    let paths = repository::scenarios();
    assert!(paths.iter().filter(|path| has_batch(path)).count() > WITH_BATCH_MIN);
    libtest_mimic::run(&Arguments::from_args(), paths.into_iter().map(trial).collect()).exit_code()
}

fn trial(path: PathBuf) -> Trial {
    let relative = path.strip_prefix(repository::root().join("scenarios")).unwrap();
    let name = relative.with_extension("").display().to_string();
    Trial::test(name, move || check(&path).map_err(Failed::from))
}

fn check(path: &Path) -> Result<(), String> {
    let is_full = harness::budget::is_lifted();
    // The operator's verdicts are always compared with the edge. Those of `kflare status` cost a list of every kind.
    let reporter = is_full.then_some(cli::commands::status::verdicts as _);
    let mode = Mode {
        planner: Some(cli::commands::plan::for_scenario),
        reporter,
        watch_timeouts: is_full,
        ..Mode::default()
    };
    let transcript = run(path, mode)?;
    let lines = transcript.lines().count();
    if lines > GOLDEN_LINES_MAX {
        return Err(format!(
            "the transcript has {lines} lines, more than {GOLDEN_LINES_MAX}: split the scenario"
        ));
    }
    let golden = path.with_extension("golden");
    if std::env::var(UPDATE).is_ok_and(|value| value == "1") {
        fs::write(&golden, &transcript).map_err(|error| error.to_string())?;
    }
    let expected = fs::read_to_string(&golden)
        .map_err(|_| format!("there is no golden file; run with {UPDATE}=1 and read what it writes"))?;
    compare(&expected, &transcript)?;
    if has_batch(path) && is_full {
        // A large zone is reconciled in portions, which must not change the result. A plain `cargo test` omits this run.
        let mode = Mode { portions: Portions { size: 1, ..Portions::default() }, ..mode };
        let in_portions = run(path, mode).and_then(|transcript| compare(&expected, &transcript));
        in_portions.map_err(|error| format!("in portions of one record, {error}"))?;
    }
    Ok(())
}

fn run(path: &Path, mode: Mode) -> Result<String, String> {
    run_file(path, mode).map(|finished| finished.transcript).map_err(|error| error.to_string())
}

/// Whether several records of one zone are reconciled together in this scenario.
fn has_batch(path: &Path) -> bool {
    fs::read_to_string(path.with_extension("golden")).is_ok_and(|text| text.contains("/dns_records/batch"))
}

fn compare(expected: &str, transcript: &str) -> Result<(), String> {
    match expected.lines().zip(transcript.lines()).find(|(old, new)| old != new) {
        Some((old, new)) => {
            Err(format!("the transcript differs from the golden file:\n  - {old}\n  + {new}"))
        }
        None if expected != transcript => {
            Err("the transcript is longer or shorter than the golden file".into())
        }
        None => Ok(()),
    }
}
