//! Runs each scenario under `scenarios/` as a test of its own, named `FOLDER/FILE`, and checks its output.
//!
//! The expected output of a step stands below it, in comments that begin with `#>`.
//!
//! The tests are listed at run time, so adding or editing a scenario compiles nothing.

#![expect(clippy::unwrap_used, reason = "what fails in a test's own scaffolding fails the test")]

#[path = "it/repository.rs"]
mod repository;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use harness::scenario::{Mode, Script, run_file};
use libtest_mimic::{Arguments, Failed, Trial};
use operator::Portions;

/// Set to 1 to rewrite the expected output. Read the diff before you commit it.
const UPDATE: &str = "UPDATE_GOLDENS";
/// Begins each line of a step's output.
const OUTPUT: &str = "#>";
/// A longer transcript is too long to review.
const TRANSCRIPT_LINES_MAX: usize = 200;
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
    let is_full = lab::budget::is_lifted();
    // The operator's verdicts are always compared with the edge. Those of `kflare status` cost a list of every kind.
    let reporter = is_full.then_some(cli::commands::sandbox::adapters::verdicts as _);
    let mode = Mode {
        planner: Some(cli::commands::sandbox::adapters::for_scenario),
        reporter,
        watch_timeouts: is_full,
        ..Mode::default()
    };
    let actual = run(path, mode)?;
    if std::env::var(UPDATE).is_ok_and(|value| value == "1") {
        fs::write(path, &actual).map_err(|error| error.to_string())?;
    }
    let expected = fs::read_to_string(path).map_err(|error| error.to_string())?;
    compare(&expected, &actual)?;
    if has_batch(path) && is_full {
        // A large zone is reconciled in portions, which must not change the result. A plain `cargo test` omits this run.
        let mode = Mode { portions: Portions { size: 1, ..Portions::default() }, ..mode };
        let in_portions = run(path, mode).and_then(|actual| compare(&expected, &actual));
        in_portions.map_err(|error| format!("in portions of one record, {error}"))?;
    }
    Ok(())
}

/// Runs the scenario, and returns the text that its file should have.
fn run(path: &Path, mode: Mode) -> Result<String, String> {
    let transcript = run_file(path, mode).map_err(|error| error.to_string())?.transcript;
    let lines = transcript.lines().count();
    if lines > TRANSCRIPT_LINES_MAX {
        return Err(format!(
            "the transcript has {lines} lines, more than {TRANSCRIPT_LINES_MAX}: split the scenario"
        ));
    }
    Ok(with_output(path, &transcript))
}

/// The scenario's text, with the output of each step in place of the earlier one.
fn with_output(path: &Path, transcript: &str) -> String {
    let script = Script::read(path).unwrap();
    let world = script.world.iter().map(|(line, _)| *line);
    let mut step_lines = world.chain(script.steps.iter().map(|step| step.line));
    let mut outputs: BTreeMap<usize, Vec<&str>> = BTreeMap::new();
    let mut step_line = 0;
    for line in transcript.lines() {
        if line.starts_with("> ") {
            step_line = step_lines.next().unwrap();
        } else {
            outputs.entry(step_line).or_default().push(line.strip_prefix("  ").unwrap_or(line));
        }
    }

    let mut lines = Vec::new();
    for (line, number) in fs::read_to_string(path).unwrap().lines().zip(1..) {
        if !line.trim_start().starts_with(OUTPUT) {
            lines.push(format!("{line}\n"));
        }
        for output in outputs.get(&number).into_iter().flatten() {
            lines.push(format!("{OUTPUT} {output}\n"));
        }
    }
    lines.concat()
}

/// Whether several records of one zone are reconciled together in this scenario.
fn has_batch(path: &Path) -> bool {
    fs::read_to_string(path).is_ok_and(|text| text.contains("/dns_records/batch"))
}

fn compare(expected: &str, actual: &str) -> Result<(), String> {
    if expected == actual {
        return Ok(());
    }
    let same = expected.lines().zip(actual.lines()).take_while(|(old, new)| old == new).count();
    let [old, new] = [expected, actual].map(|text| text.lines().nth(same).unwrap_or("(the end)"));
    Err(format!(
        "the output differs at line {}; to accept it, run with {UPDATE}=1:\n  - {old}\n  + {new}",
        same + 1
    ))
}
