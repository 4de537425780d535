//! `kflare sandbox`: runs the operator, a simulated Kubernetes and a simulated Cloudflare in one process.
//!
//! It is for trying kflare and for testing manifests. `harness::world` sets up the simulations, and `harness::scenario`
//! runs scenarios.

pub mod adapters;
mod arguments;
mod copied;
mod inventory;
mod kubeconfig;
mod load;
mod products;
mod registration;
mod reporter;
mod row;
mod scenarios;
mod screen;
mod seeds;
pub(crate) mod session;
mod setup;
mod stand_ins;
mod summary;
mod unread;
mod welcome;

use std::cell::RefCell;
use std::io::{self, Write};
use std::process::ExitCode;

use anyhow::Context;
use harness::bench;
use operator::telemetry::log;
use serde_json::Value;

pub use self::arguments::{
    BenchArguments, LoadArguments, PlanName, SandboxArguments, SandboxCommand, ScenarioArguments,
    SeedArguments, ServeArguments,
};
pub use self::reporter::Output;
use crate::output::{Progress, format};

/// Parses the objects in the text of a manifest file.
///
/// # Errors
/// Returns the message that a user would see for an invalid manifest, including the location of the problem.
pub fn objects_of(file: &str, text: &str) -> Result<Vec<Value>, String> {
    let manifests = crate::manifest::parse(file, text).map_err(|error| error.to_string())?;
    Ok(manifests.into_iter().map(|manifest| manifest.object).collect())
}

/// Returns the host that the simulated edge takes from a Host header, if it is valid.
#[must_use]
pub fn edge_host(header: &str) -> Option<String> {
    harness::edge::host_of(header).ok()
}

/// Runs the subcommand, or serves the sandbox if there is none.
/// Fails if the sandbox or the subcommand cannot run.
pub fn execute(arguments: &SandboxArguments) -> anyhow::Result<ExitCode> {
    match &arguments.command {
        Some(SandboxCommand::Run(arguments)) => scenarios::execute(arguments),
        Some(SandboxCommand::Sim(arguments)) => seeds::execute(arguments),
        Some(SandboxCommand::Load(arguments)) => load::execute(arguments),
        Some(SandboxCommand::Bench(arguments)) => measure(arguments),
        None => serve(&arguments.serve),
    }
}

/// Runs the benchmarks. Exits with 1 if a target is missed, so that a release can be gated on them.
fn measure(arguments: &BenchArguments) -> anyhow::Result<ExitCode> {
    let roles = arguments.roles.as_ref().map(std::fs::read_to_string).transpose();
    let roles = roles.context("cannot read the file given in --roles")?;
    let server = match (&arguments.cluster, &roles) {
        (Some(folder), Some(roles)) => bench::Server::Real { folder, roles },
        _ => bench::Server::Sandbox,
    };
    let sizes: Vec<usize> = arguments.sizes.iter().filter_map(|size| usize::try_from(*size).ok()).collect();
    let samples = Vec::from_iter(crate::manifest::samples()?.into_iter().map(|sample| sample.object));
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

fn serve(arguments: &ServeArguments) -> anyhow::Result<ExitCode> {
    log::begin(arguments.log_level, log::Format::Text);
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let outcome = runtime.block_on(session::run(arguments));
    // Do not wait for remaining tasks: the simulated state is discarded when the process exits.
    runtime.shutdown_background();
    outcome
}
