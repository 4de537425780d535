//! `kflare-lab bench`: measures the binary in `KFLARE`, and prints each figure beside its target.

use std::cell::RefCell;
use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Context;
use clap::Args;
use clap::builder::{BoolishValueParser, RangedU64ValueParser};
use cli::commands::sandbox::{Output, sample_objects};
use cli::output::{Progress, format};

use crate::bench;

const BENCH_EXAMPLES: &str = "\
Memory and CPU time are those of the binary in KFLARE. Exits with 1 if a target is MISSED or a time target is LATE.

Examples:
  kflare-lab bench
  kflare-lab bench idle create
  kflare-lab bench curve --sizes 10,100 -o json";

/// The arguments of `kflare-lab bench`.
#[derive(Args, Debug)]
#[command(after_help = BENCH_EXAMPLES)]
pub(super) struct BenchArguments {
    /// The benchmarks to run. Empty means all.
    #[arg(value_name = "ROW", help = rows_help())]
    rows: Vec<String>,

    /// Record counts for the `curve` benchmark; targets are measured with the largest
    #[arg(long, env = "KFLARE_BENCH_SIZES", value_name = "NUMBERS", value_delimiter = ',', value_parser = record_count(), default_values_t = [10, 100, 1_000, 10_000])]
    sizes: Vec<u32>,

    /// Size that the `growth` benchmarks compare with ten times as many; each has its own by default
    #[arg(long, env = "KFLARE_BENCH_GROWTH_SIZE", value_name = "NUMBER")]
    growth_size: Option<usize>,

    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    output: Output,

    /// Directory of a real API server to measure against, as set up by testing/kube-apiserver
    #[arg(long, value_name = "FOLDER", requires = "roles")]
    cluster: Option<PathBuf>,

    /// Manifest with the operator's ServiceAccount and roles for that API server
    #[arg(long, value_name = "FILE", requires = "cluster")]
    roles: Option<PathBuf>,

    /// Report missed time targets without failing, for machines that run other work
    #[arg(long, env = "KFLARE_SHARED_MACHINE", value_parser = BoolishValueParser::new())]
    shared_machine: bool,
}

/// Parses a record count between 1 and the largest zone quota.
fn record_count() -> RangedU64ValueParser<u32> {
    RangedU64ValueParser::new().range(1..=1_000_000)
}

fn rows_help() -> String {
    let names = bench::ROWS.join(", ");
    format!("Benchmarks to run: {names}; defaults to all but scale")
}

/// Runs the benchmarks. Exits with 1 if a target is missed, so that a release can be gated on them.
pub(super) fn execute(arguments: &BenchArguments) -> anyhow::Result<ExitCode> {
    let roles = arguments.roles.as_ref().map(std::fs::read_to_string).transpose();
    let roles = roles.context("cannot read the file given in --roles")?;
    let server = match (&arguments.cluster, &roles) {
        (Some(folder), Some(roles)) => bench::Server::Real { folder, roles },
        _ => bench::Server::Sandbox,
    };
    let sizes: Vec<usize> = arguments.sizes.iter().filter_map(|size| usize::try_from(*size).ok()).collect();
    let samples = sample_objects()?;
    let progress = Progress::begin("running benchmarks, which takes minutes");
    let order = bench::BenchOptions {
        server,
        rows: &arguments.rows,
        sizes: &sizes,
        growth_size: arguments.growth_size,
        samples: &samples,
    };
    let at = RefCell::new("cannot run the benchmarks".to_owned());
    let table = bench::run(order, &|text| {
        progress.set_message(|| text.clone());
        at.replace(text);
    });
    drop(progress);
    let table = table.with_context(|| at.take())?;
    let text = match arguments.output {
        Output::Text => table.to_string(),
        Output::Json => format::json(&table.to_json()),
        Output::Yaml => format::yaml(&table.to_json())?,
    };
    write!(io::stdout().lock(), "{text}").context("cannot write to standard output")?;
    let is_in_time = arguments.shared_machine || table.all_in_time();
    Ok(if table.all_met() && is_in_time { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
