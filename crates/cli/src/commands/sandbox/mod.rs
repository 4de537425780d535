//! `kflare sandbox`: runs the operator, a simulated Kubernetes and a simulated Cloudflare in one process.
//!
//! It is for trying kflare and for testing manifests. `harness::world` sets up the simulations, and `harness::scenario`
//! runs scenarios.

pub mod adapters;
mod arguments;
mod copied;
mod inventory;
mod kubeconfig;
mod products;
mod registration;
mod reporter;
mod row;
pub mod scenarios;
mod screen;
pub(crate) mod session;
mod setup;
mod stand_ins;
mod summary;
mod unread;
mod welcome;

use std::process::ExitCode;

use anyhow::Context;
use operator::telemetry::log;
use serde_json::Value;

pub use self::arguments::{PlanName, SandboxArguments, SandboxCommand, ScenarioArguments, ServeArguments};
pub use self::reporter::Output;

/// Parses the objects in the text of a manifest file.
///
/// # Errors
/// Returns the message that a user would see for an invalid manifest, including the location of the problem.
pub fn objects_of(file: &str, text: &str) -> Result<Vec<Value>, String> {
    let manifests = crate::manifest::parse(file, text).map_err(|error| error.to_string())?;
    Ok(manifests.into_iter().map(|manifest| manifest.object).collect())
}

/// The objects of the sample manifests, parents first.
pub fn sample_objects() -> anyhow::Result<Vec<Value>> {
    Ok(crate::manifest::samples()?.into_iter().map(|sample| sample.object).collect())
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
        Some(SandboxCommand::Run(arguments)) => {
            scenarios::run(&scenarios::find(&arguments.scenarios)?, arguments)
        }
        None => serve(&arguments.serve),
    }
}

fn serve(arguments: &ServeArguments) -> anyhow::Result<ExitCode> {
    log::begin(arguments.log_level, log::Format::Text);
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let outcome = runtime.block_on(session::run(arguments));
    // Do not wait for remaining tasks: the simulated state is discarded when the process exits.
    runtime.shutdown_background();
    outcome
}
