//! The `kflare check` command: finds out why an installation does not work. It changes nothing.
//!
//! `setup`, `roles` and `workloads` check the cluster, `accounts` checks Cloudflare with each token, and `causes` and
//! `gateways` explain the objects that fail.

mod accounts;
mod arguments;
mod causes;
mod gateways;
mod groups;
mod permissions;
mod report;
mod roles;
mod setup;
#[cfg(test)]
mod tests;
mod token;
mod traffic;
mod workloads;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use k8s_openapi::api::events::v1::Event;
use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Kind, Resource, names};
use kube::{Api, Client};
use operator::telemetry::log;
use operator::{Config, Transport};
use plan::routing::source::Selection;
use plan::routing::source::gateway::GATEWAY;
use plan::routing::source::ingress::{INGRESS, INGRESS_CLASS};

pub use self::arguments::CheckArguments;
use self::groups::Groups;
use self::report::{Report, Verdict};
use self::token::TokenCheck;
use crate::cluster::gateways::Gateways;
use crate::cluster::installation::{Installation, Secrets};
use crate::cluster::{ClusterError, events, list};
use crate::flags::cloudflare_url;
use crate::manifest;
use crate::output::format::{self, Format};
use crate::output::progress::Progress;
use crate::output::terminal;

const ZONE: &str = "Zone";

/// The custom resources, by kind and key.
type Resources = BTreeMap<(&'static str, Key), (&'static Kind, Resource)>;

/// Runs the checks and prints their results.
///
/// # Errors
/// Fails if the flags or manifests are invalid, or the cluster cannot be reached.
pub fn execute(arguments: &CheckArguments) -> anyhow::Result<ExitCode> {
    log::begin(log::Level::Error, log::Format::Text);
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    if arguments.permissions == (arguments.filename.is_empty() && arguments.manifests.kustomize.is_none()) {
        bail!(
            "--permissions and -f or -k go together: run `kflare check --permissions -f DIR`, or leave out both"
        );
    }
    let colour = terminal::wants_colour(&io::stdout());
    let (text, json, failures) = if arguments.permissions {
        let manifests = manifest::read(&arguments.filename, &arguments.manifests)?;
        let needs = permissions::Needs::of(&manifests, &arguments.operator)?;
        (needs.render(colour), needs.json(), 0)
    } else {
        let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
        let progress = Progress::begin("checking");
        let report = runtime.block_on(Box::pin(checked(arguments)));
        drop(progress);
        // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
        runtime.shutdown_background();
        report.map(|it| (it.render(colour), it.json(), it.failures()))?
    };
    let text = if arguments.output == Format::Json { format::json(&json) } else { text };
    io::stdout().lock().write_all(text.as_bytes()).context("cannot write to standard output")?;
    Ok(if failures == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

async fn checked(arguments: &CheckArguments) -> anyhow::Result<Report> {
    let cloudflare = cloudflare_url::transport(&arguments.cloudflare_api_url)?;
    let given = &arguments.operator.ingress;
    let connected = if arguments.no_cluster { None } else { Some(arguments.cluster.connect().await) };
    let mut report = Report::default();
    match connected {
        None => {}
        Some(Err(error @ (ClusterError::NoCluster | ClusterError::NoContext { .. }))) => {
            if given.cloudflare_api_token.is_none() {
                return Err(error).context("CLOUDFLARE_API_TOKEN is not set, so there is nothing to check");
            }
            report.add(Verdict::Skipped, "Cluster", error);
        }
        Some(connected) => {
            let (client, server) = connected?;
            let operator = Installation::find(&client, &server, &arguments.operator, Secrets::Read).await?;
            let is_used = operator.deployment.is_none() && given.cloudflare_tunnel_name.is_some();
            report = Check { client, server, cloudflare, operator }.run().await?;
            if given.cloudflare_api_token.is_some() && !is_used {
                report.add(
                    Verdict::Skipped,
                    "CLOUDFLARE_API_TOKEN",
                    "to check your own token, use --no-cluster",
                );
            }
            return Ok(report);
        }
    }
    let token =
        given.cloudflare_api_token.as_ref().context("set CLOUDFLARE_API_TOKEN to the token to check")?;
    let token = Secret::parse(token.as_bytes()).context("CLOUDFLARE_API_TOKEN")?;
    let account = given.cloudflare_account_id.as_deref().unwrap_or_default();
    let config = Config::new(Arc::new(operator::clock::now));
    accounts::alone(&mut report, TokenCheck::new("Token", account, token, &cloudflare, &config)).await;
    Ok(report)
}

struct Check {
    client: Client,
    server: String,
    cloudflare: Transport,
    operator: Installation,
}

impl Check {
    async fn run(&self) -> Result<Report, ClusterError> {
        let (mut report, config) = (Report::default(), &self.operator.config);
        let is_sandbox = self.version(&mut report).await?;
        let (resources, installed) = self.crds(&mut report).await?;
        self.operator_pods(&mut report).await;
        self.roles(&mut report, &installed, &resources).await;
        self.leader(&mut report, is_sandbox).await;
        let ingresses = self.ingresses(&mut report).await;
        let mut routes = report.read("Ingresses", ingresses).unwrap_or_default();
        let ingresses = Vec::from_iter(routes.iter().map(|(_, it)| it.clone()));
        let routing = config.ingress.as_ref();
        let found = Gateways::read(&self.client, &self.server, &config.scope.namespaces, routing).await;
        let found = report.read("Gateway API", found).zip(routing);
        let tunnels = resources.keys().filter(|(kind, _)| *kind == PARAMETERS_KIND);
        let tunnels = tunnels.map(|(_, key)| Selection::Tunnel(key.clone()));
        let tunnels = Vec::from_iter(tunnels.chain([Selection::DefaultTunnel]));
        let served = found.map(|(found, routing)| gateways::check(&mut report, found, routing, &tunnels));
        let served = served.unwrap_or_default();
        routes.extend(served.routes);
        self.accounts(&mut report, &resources, &routes, is_sandbox).await;
        self.connectors(&mut report, &tunnels, is_sandbox).await;
        causes::of_resources(&mut report, &resources);
        for (of, owners) in [(INGRESS, ingresses), (GATEWAY, served.published)] {
            let namespaces = BTreeSet::from_iter(owners.iter().map(|it| &it.metadata.namespace));
            let apis = namespaces.into_iter().map(|it| Api::<Event>::namespaced(self.client.clone(), it));
            let events = report.read(
                "Events",
                events::current(&self.client, &self.server, &Vec::from_iter(apis), &self.operator.lease)
                    .await,
            );
            causes::of_owners(&mut report, of, &owners, &events.unwrap_or_default());
        }
        Ok(report)
    }

    /// Returns the Ingresses that kflare serves or should serve, each with its tunnel.
    async fn ingresses(&self, report: &mut Report) -> Result<Vec<(Selection, Resource)>, ClusterError> {
        let Config { ingress: Some(routing), scope, .. } = &self.operator.config else {
            return Ok(Vec::new());
        };
        let read = |of| list::watched(&self.client, &self.server, of, &scope.namespaces);
        let (classes, mut served, mut stray) = (read(INGRESS_CLASS).await?, Vec::new(), Groups::default());
        for ingress in read(INGRESS).await? {
            let class = list::class_of(&ingress, &classes);
            if ingress.annotation(names::ingress::LEGACY_CLASS) == Some(&routing.sources.ingress_class) {
                served.push((Selection::DefaultTunnel, ingress));
            } else if let Some(class) =
                class.filter(|it| it.spec["controller"] == routing.sources.controller_class)
            {
                let tunnel = parameters(&class.spec["parameters"]).map(|(_, key)| Selection::Tunnel(key));
                served.push((tunnel.unwrap_or(Selection::DefaultTunnel), ingress));
            } else if let (None, Some(name)) = (class, ingress.spec_str("/ingressClassName")) {
                let problem = format!(
                    "IngressClass {name} does not exist; create it, or correct spec.ingressClassName"
                );
                stray.add(INGRESS.kind, ingress.key(), problem, 0);
            }
        }
        stray.report(report, Verdict::Warning);
        Ok(served)
    }
}

/// Returns the resource that the parameters of an IngressClass or a GatewayClass name.
fn parameters(reference: &serde_json::Value) -> Option<(&'static str, Key)> {
    let text = |member| token::text(&reference[member]);
    Some((kinds::kind(text("kind"))?.name, Key::new(text("namespace"), text("name"))))
}

/// Returns a resource, its parent and so on, as far as they exist.
fn ancestors<'r>(
    resources: &'r Resources,
    entry: &'r (&'static Kind, Resource),
) -> impl Iterator<Item = &'r (&'static Kind, Resource)> {
    std::iter::successors(Some(entry), |it| resources.get(&parent(it)?))
}

fn parent((kind, resource): &(&Kind, Resource)) -> Option<(&'static str, Key)> {
    let reference = kind.parent()?;
    Some((reference.kind, reference.targets(resource).next()?.1))
}

/// Returns the domain of the zone that a resource is, or is in.
fn zone_of<'r>(resources: &'r Resources, entry: &'r (&'static Kind, Resource)) -> Option<&'r str> {
    ancestors(resources, entry).find(|(kind, _)| kind.name == ZONE)?.1.spec_str("/name")
}
