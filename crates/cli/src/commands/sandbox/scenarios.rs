//! `kflare sandbox run`: finds scenario files, runs them with `harness::scenario` and prints the results.

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, bail};
use harness::scenario::{self, Mode};

use super::arguments::ScenarioArguments;
use crate::output::{Progress, Tone, terminal};

/// The file extension of scenarios.
const EXTENSION: &str = "txt";

/// The maximum depth to which directories are searched.
const DEPTH_MAX: usize = 8;

/// Returns the files that these paths name, and the scenarios in the directories among them. Fails if there is none.
pub fn find(paths: &[PathBuf]) -> anyhow::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        collect(path, DEPTH_MAX, &mut files)?;
    }
    if files.is_empty() {
        bail!("no .{EXTENSION} file found: specify a scenario file or a directory that contains scenarios");
    }
    Ok(files)
}

/// The mode in which these arguments run a scenario.
#[must_use]
pub fn mode(arguments: &ScenarioArguments) -> Mode {
    Mode {
        seed: arguments.seed,
        planner: Some(crate::commands::sandbox::adapters::for_scenario),
        watch_timeouts: true,
        ..Mode::default()
    }
}

/// Runs the scenarios in order. Exits with 1 if any fails.
pub fn run(files: &[PathBuf], arguments: &ScenarioArguments) -> anyhow::Result<ExitCode> {
    let mut out = io::stdout().lock();
    let colour = terminal::wants_colour(&io::stdout());
    let mut failures = 0_usize;
    let progress = Progress::begin("running scenarios");
    for (done, file) in files.iter().enumerate() {
        let name = file.display().to_string();
        let name = terminal::harmless(&name);
        progress.set_message(|| format!("{name}, {} of {}", done + 1, files.len()));
        let outcome = scenario::run_file(file, mode(arguments));
        failures += usize::from(outcome.is_err());
        progress.suspend(|| -> io::Result<()> {
            match outcome {
                Ok(finished) => {
                    if !arguments.quiet {
                        let transcript = finished.transcript.to_string();
                        transcript
                            .lines()
                            .try_for_each(|line| writeln!(out, "{}", terminal::harmless(line)))?;
                    }
                    writeln!(out, "{} {name}", Tone::Good.paint("ok    ", colour))
                }
                Err(error) => {
                    writeln!(out, "{} {name}", Tone::Bad.paint("FAILED", colour))?;
                    let text = format!("{:#}", anyhow::Error::from(error));
                    text.lines().try_for_each(|line| writeln!(out, "  {}", terminal::harmless(line)))
                }
            }
        })?;
    }
    drop(progress);
    writeln!(out, "{} of {} scenarios passed", files.len() - failures, files.len())?;
    Ok(if failures == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn collect(path: &Path, depth: usize, files: &mut Vec<PathBuf>) -> anyhow::Result<()> {
    if !path.is_dir() {
        files.push(path.to_owned());
        return Ok(());
    }
    let entries = std::fs::read_dir(path).with_context(|| format!("cannot read {}", path.display()))?;
    let mut paths: Vec<PathBuf> = entries.map(|entry| Ok(entry?.path())).collect::<io::Result<_>>()?;
    paths.sort();
    for path in paths {
        if path.is_dir() && depth > 0 {
            collect(&path, depth - 1, files)?;
        } else if path.extension().is_some_and(|extension| extension == EXTENSION) {
            files.push(path);
        }
    }
    Ok(())
}
