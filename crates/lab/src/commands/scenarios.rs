//! `kflare-lab run`: `kflare sandbox run`, also with a crash at each write or against real API servers.

use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::bail;
use clap::Args;
use clap::builder::BoolishValueParser;
use cli::commands::sandbox::{ScenarioArguments, scenarios};
use cli::output::{Progress, Tone, terminal};

use crate::{e2e, simulation};

/// The arguments of `kflare-lab run`.
#[derive(Args, Debug)]
pub(super) struct RunArguments {
    #[command(flatten)]
    shared: ScenarioArguments,

    /// Directories of real API servers, as set up by testing/kube-apiserver; scenarios run against them in real time
    #[arg(long, value_name = "FOLDER", requires = "roles")]
    cluster: Vec<PathBuf>,

    /// Manifest with the operator's ServiceAccount and roles for those API servers
    #[arg(long, value_name = "FILE", requires = "cluster")]
    roles: Vec<PathBuf>,

    /// Rerun each scenario with a crash at each write, and require the same final state; always uses seed 1
    #[arg(long, env = "KFLARE_CRASHES", value_parser = BoolishValueParser::new(), conflicts_with = "cluster")]
    crashes: bool,

    /// Run only scenarios whose path contains this text
    #[arg(long, value_name = "PART")]
    only: Option<String>,
}

/// Runs the scenarios in order. Exits with 1 if any fails.
pub(super) fn execute(arguments: &RunArguments) -> anyhow::Result<ExitCode> {
    let mut files = scenarios::find(&arguments.shared.scenarios)?;
    if let Some(part) = &arguments.only {
        files.retain(|file| file.to_string_lossy().contains(part));
        if files.is_empty() {
            bail!("no scenario has {part:?} in its path");
        }
    }
    if !arguments.roles.is_empty() {
        return e2e::run(&e2e::RunOptions {
            clusters: &arguments.cluster,
            roles: &arguments.roles,
            files,
            mode: scenarios::mode(&arguments.shared),
            complete: arguments.only.is_none(),
        });
    }
    if arguments.crashes { crash(&files) } else { scenarios::run(&files, &arguments.shared) }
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
