//! `kflare sandbox run`: finds scenario files, runs them with `harness::scenario` and prints the results.

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, bail};
use harness::scenario::{self, Mode};
use harness::{e2e, simulation};

use super::arguments::ScenarioArguments;
use crate::output::{Progress, Tone, terminal};

/// The file extension of scenarios.
const EXTENSION: &str = "txt";

/// The maximum depth to which directories are searched.
const DEPTH_MAX: usize = 8;

/// Runs the scenarios in order. Exits with 1 if any fails.
pub(crate) fn execute(arguments: &ScenarioArguments) -> anyhow::Result<ExitCode> {
    let mut files = Vec::new();
    for path in &arguments.scenarios {
        collect(path, DEPTH_MAX, &mut files)?;
    }
    if let Some(part) = &arguments.only {
        files.retain(|file| file.to_string_lossy().contains(part));
    }
    if files.is_empty() {
        bail!("no .{EXTENSION} file found: specify a scenario file or a directory that contains scenarios");
    }
    let mode = Mode {
        seed: arguments.seed,
        planner: Some(crate::commands::sandbox::adapters::for_scenario),
        watch_timeouts: true,
        ..Mode::default()
    };
    let roles = arguments.roles.as_slice();
    if !roles.is_empty() {
        let complete = arguments.only.is_none();
        let clusters = &arguments.cluster;
        return e2e::run(&e2e::RunOptions { clusters, roles, files, mode, complete });
    }
    if arguments.crashes {
        return crash(&files);
    }
    let mut out = io::stdout().lock();
    let colour = terminal::wants_colour(&io::stdout());
    let mut failures = 0_usize;
    let progress = Progress::begin("running scenarios");
    for (done, file) in files.iter().enumerate() {
        let name = file.display().to_string();
        let name = terminal::harmless(&name);
        progress.set_message(|| format!("{name}, {} of {}", done + 1, files.len()));
        let outcome = scenario::run_file(file, mode);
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

/// Reruns each scenario with a crash at each write. Exits with 1 if kflare does not recover or a scenario cannot run.
fn crash(files: &[PathBuf]) -> anyhow::Result<ExitCode> {
    let mut out = io::stdout().lock();
    let colour = terminal::wants_colour(&io::stdout());
    let (mut crashes, mut failures, mut left_out) = (0, 0, 0);
    let progress = Progress::begin("crashing at each write");
    let file = |at: u64| &files[usize::try_from(at).unwrap_or_default()];
    let sweep = |at: u64| simulation::sweep(file(at), usize::MAX);
    simulation::in_order(files.len() as u64, sweep, |at, swept| {
        let texts: Vec<String> = match swept {
            Ok(swept) => {
                crashes += swept.points;
                left_out += usize::from(swept.is_skipped);
                swept.failures.iter().map(ToString::to_string).collect()
            }
            Err(error) => vec![format!("{}:\n{:#}", file(at).display(), anyhow::Error::from(error))],
        };
        failures += texts.len();
        progress.set_message(|| format!("{} of {} scenarios, {failures} failures", at + 1, files.len()));
        progress.suspend(|| texts.iter().try_for_each(|text| print_failed(&mut out, text, colour)))
    })?;
    drop(progress);
    writeln!(out, "{crashes} crashes in {} scenarios, {failures} failures", files.len() - left_out)?;
    if left_out > 0 {
        writeln!(out, "{left_out} more were skipped: they inject their own crashes (sweep=off)")?;
    }
    if crashes == 0 {
        bail!("no crash was injected: every scenario either writes nothing or uses sweep=off");
    }
    Ok(if failures == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn print_failed(out: &mut impl Write, text: &str, colour: bool) -> io::Result<()> {
    let mut lines = text.lines().map(terminal::harmless);
    writeln!(out, "{} {}", Tone::Bad.paint("FAILED", colour), lines.next().unwrap_or_default())?;
    lines.try_for_each(|line| writeln!(out, "  {line}"))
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
