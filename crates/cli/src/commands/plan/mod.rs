//! The `kflare plan` command: shows what the operator would change if the given manifests were applied or deleted.
//!
//! It reads the cluster (`preview::inventory`), merges the manifests over it (`overlay`), runs the operator's reconcile
//! logic on it with and without them (`dry_run`, `judge`), groups the result by resource (`finding`) and by host (`visitors`), and prints it (`text`,
//! `json`). It sends no request that changes Kubernetes or Cloudflare.

mod action;
mod allowed;
mod annotations;
mod arguments;
mod attribution;
mod data_loss;
mod dry_run;
mod exported;
mod finding;
mod gaps;
mod gate;
mod json;
mod judge;
mod losses;
mod notes;
mod overlay;
mod pauses;
mod phases;
mod risks;
mod routing_inputs;
mod settings;
pub mod simulated;
mod specs;
#[cfg(test)]
pub(crate) mod tests;
mod text;
pub(crate) mod titles;
mod visitors;

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::Context;
use jiff::Timestamp;
use operator::cache::scope::EVERYWHERE;
use operator::credentials::caller::CallerToken;
use operator::telemetry::log;
use operator::{Config, Transport};
use routing::source::gateway::objects::GATEWAY;
use serde_json::Value;

pub use self::arguments::{Output, PlanArguments};
use self::dry_run::Planner;
use self::finding::Findings;
use self::overlay::{Intent, OverlayError};
use self::settings::PlanSettings;
use self::text::markdown;
use crate::cloudflare::TOKEN;
use crate::cloudflare::calls::Calls;
use crate::cluster;
use crate::manifest::{self, Manifest};
use crate::output::{Progress, ProgressHandle, Style, format, terminal};
use crate::preview::inventory::Inventory;
use crate::preview::routing_objects::{self, Live, PlannedRoutes};

/// The exit code when there are, or may be, changes and no resource is blocked.
const CHANGES: u8 = 2;

/// The exit code when a resource is blocked.
const BLOCKED: u8 = 1;

/// Computes the plan, prints it and returns the exit code.
/// Fails if the arguments or manifests are invalid, or if the cluster or Cloudflare cannot be read.
pub(crate) fn execute(arguments: &PlanArguments, calls: &Arc<Calls>) -> anyhow::Result<ExitCode> {
    arguments.check()?;
    log::begin(log::Level::Error, log::Format::Text);
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let progress = Progress::begin("reading manifests");
    let findings = runtime.block_on(plan(arguments, calls, &progress));
    drop(progress);
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    let findings = findings?;
    let text = match arguments.output {
        Output::Text => {
            let colour = terminal::wants_colour(&io::stdout());
            let columns = terminal::size().map(|(columns, _)| columns);
            text::render(&findings, Style { colour, verbose: arguments.verbose, columns })
        }
        Output::Markdown => markdown::render(&findings, arguments.verbose),
        Output::Json => format::json(&json::render(&findings)),
        Output::Yaml => format::yaml(&json::render(&findings))?,
    };
    io::stdout().lock().write_all(text.as_bytes()).context("cannot write to standard output")?;
    Ok(exit_code(&findings))
}

fn exit_code(findings: &Findings) -> ExitCode {
    if findings.fails_for_a_blocker() || !findings.refusals.is_empty() || !findings.gate_failures.is_empty() {
        ExitCode::from(BLOCKED)
    } else if findings.is_at_rest() {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(CHANGES)
    }
}

async fn plan(
    arguments: &PlanArguments,
    calls: &Arc<Calls>,
    progress: &Progress,
) -> anyhow::Result<Findings> {
    let manifests = manifest::read(&arguments.filename, &arguments.manifests)?;
    let cloudflare = calls.transport(&arguments.cloudflare_api_url, progress.handle())?;
    let inventory = if arguments.no_cluster {
        None
    } else {
        let (kubeconfig, context) = (arguments.kubeconfig.as_deref(), arguments.context.as_deref());
        let (client, server) = cluster::connect(kubeconfig, context).await?;
        progress.set_message(|| format!("connecting to the API server {server}"));
        Some(inventory(&manifests, client, server, &progress.handle()).await?)
    };
    progress.set_message(|| format!("validating and merging {} manifests", manifests.len()));
    let findings = planned_with(arguments, manifests, inventory.as_ref(), cloudflare).await?;
    calls.check()?;
    Ok(findings)
}

/// Plans with the operator's settings.
async fn planned_with(
    arguments: &PlanArguments,
    manifests: Vec<Manifest>,
    inventory: Option<&Inventory>,
    cloudflare: Transport,
) -> anyhow::Result<Findings> {
    // A gate must find out whether a Service or a deleted Namespace has routes, even if it knows of no tunnel.
    let is_beneath_routes = |manifest: &Manifest| {
        routing_objects::kind_of(manifest).is_some_and(|of| !of.is_optional)
            || arguments.delete && manifest.object["kind"] == "Namespace"
    };
    let is_for_visitors =
        !arguments.fail_on.is_empty() && !arguments.all && manifests.iter().any(is_beneath_routes);
    let is_about_routes = routing_objects::is_asked_for(&manifests)
        || !arguments.url.is_empty()
        || arguments.prune
        || is_for_visitors;
    let PlanSettings { config, notes, routine_notes, gaps, has_deployment } =
        PlanSettings::read(arguments, inventory, is_about_routes).await?;
    let token = std::env::var(TOKEN).ok().filter(|token| !token.is_empty());
    let question = PlanRequest {
        manifests,
        intent: if arguments.delete { Intent::Delete } else { Intent::Apply },
        prune: arguments.selector.as_ref().filter(|_| arguments.prune),
        all: arguments.all,
        namespace: arguments.namespace.as_deref(),
        token: token.as_deref(),
        urls: &arguments.url,
        validates_rules: arguments.validate_rules,
        has_deployment,
        is_for_visitors,
    };
    let findings = find(question, inventory, cloudflare, &config, operator::clock::now()).await;
    let mut findings = findings.map_err(|error| match error {
        // Unwrap the error, so that the code that prints it can downcast it and show its hint.
        OverlayError::Cluster(error) => anyhow::Error::new(error),
        error => anyhow::Error::new(error),
    })?;
    findings.notes.extend(notes);
    findings.routine_notes = routine_notes;
    findings.notes.extend(config.caller_token.as_ref().and_then(CallerToken::note));
    if arguments.fail_on_data_loss {
        findings.refuse_data_loss();
    }
    if let Some(inventory) = inventory
        && !arguments.fail_on.is_empty()
    {
        if findings.touches_hosts {
            findings.gaps.extend(gaps);
        }
        if !findings.foreign_routes.is_empty() {
            let controllers = cluster::controller_names(&inventory.client, &inventory.server).await?;
            findings.gaps.extend(findings.foreign_routes.of_other_operators(&controllers));
        }
        findings.is_gate = true;
        findings.gate_failures = arguments.gate().failures(&findings);
    }
    Ok(findings)
}

/// Reads the cluster. The CRDs of the manifests' kinds must be installed. A cluster without any of kflare's CRDs is accepted if
/// there are Ingresses or Gateways to plan.
async fn inventory(
    manifests: &[Manifest],
    client: kube::Client,
    server: String,
    handle: &ProgressHandle,
) -> Result<Inventory, cluster::ClusterError> {
    let is_ours = |manifest: &Manifest| manifest.object["apiVersion"] == kinds::names::API_VERSION;
    let ours = manifests.iter().filter(|manifest| is_ours(manifest));
    let kinds: BTreeSet<&str> = ours.filter_map(|manifest| manifest.object["kind"].as_str()).collect();
    if !(routing_objects::is_asked_for(manifests) && kinds.is_empty()) {
        match Inventory::read(client.clone(), server.clone(), handle).await {
            Err(error @ cluster::ClusterError::MissingCrds(_)) if kinds.is_empty() => {
                let live = Live::read(&client, &server, &EVERYWHERE, handle).await;
                let gateways = cluster::list::watched(&client, &server, GATEWAY, &EVERYWHERE);
                if !live.is_ok_and(|live| PlannedRoutes::over(live).has_routes())
                    && gateways.await.unwrap_or_default().is_empty()
                {
                    return Err(error);
                }
            }
            read => return read?.covering(&kinds),
        }
    }
    Inventory::read_for_routes(client, server, &EVERYWHERE, handle).await
}

/// The inputs of a plan.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
struct PlanRequest<'q> {
    manifests: Vec<Manifest>,
    intent: Intent,
    /// The label selector of the objects that are deleted unless a manifest defines them (`--prune`).
    prune: Option<&'q Value>,
    /// Whether to plan every resource in the cluster (`--all`).
    all: bool,
    /// The namespace for the manifests (`--namespace`).
    namespace: Option<&'q str>,
    /// The API token to use for accounts whose Secret is not among the manifests.
    token: Option<&'q str>,
    /// The URLs to match against the tunnel rules (`--url`).
    urls: &'q [String],
    /// Whether Cloudflare validates new and changed rules (`--validate-rules`).
    validates_rules: bool,
    /// Whether the settings are all those of the operator, so that a missing default tunnel is no missing flag.
    has_deployment: bool,
    /// Whether it is asked what visitors get, which depends on all routes.
    is_for_visitors: bool,
}

/// Merges the manifests over the cluster's objects and runs the dry run.
async fn find(
    question: PlanRequest<'_>,
    inventory: Option<&Inventory>,
    cloudflare: Transport,
    config: &Config,
    now: Timestamp,
) -> Result<Findings, OverlayError> {
    Box::pin(Planner { inventory, cloudflare, config, now, resumes: true }.find(question)).await
}
