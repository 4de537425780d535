//! The `kflare check` command: finds out why an installation does not work. It changes nothing.
//!
//! `setup`, `roles` and `workloads` check the cluster, `accounts`, `probes` and `registry` check Cloudflare, and `causes` and
//! `gateways` explain the objects that fail. `hosts` compares each host with Cloudflare, and `visit` requests it.

mod accounts;
mod arguments;
mod causes;
mod drift;
mod gateways;
mod groups;
mod hosts;
mod kept;
mod other_controllers;
mod permissions;
mod probes;
mod registry;
mod report;
mod roles;
mod setup;
mod shared_hosts;
mod tenants;
#[cfg(test)]
pub(crate) mod tests;
mod token;
mod traffic;
mod tunnel_use;
mod visit;
mod workloads;

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Kind, Resource};
use kube::Client;
use operator::telemetry::log;
use operator::{Config, Transport};
use routing::source::gateway::objects::GATEWAY;
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::types::Selection;
use trace::EVENT;

pub use self::arguments::CheckArguments;
use self::groups::Groups;
use self::hosts::Hosts;
use self::report::{Report, Verdict};
use self::token::TokenCheck;
use self::visit::Visits;
use crate::cloudflare::calls::Calls;
use crate::cloudflare::replay::Replay;
use crate::cluster::{ClusterError, Installation, JUST_STARTED, NAME_YOUR_NAMESPACE, Secrets, Snapshot};
use crate::flags::cloudflare_url;
use crate::output::{Format, Page, Progress, ProgressHandle, format, terminal};
use crate::{diagnosis, manifest};

const ZONE: &str = "Zone";

/// The custom resources, by kind and key.
type Resources = BTreeMap<(&'static str, Key), (&'static Kind, Resource)>;

/// Runs the checks and prints their results.
/// Fails if the flags or manifests are invalid, or the cluster cannot be reached.
pub(crate) fn execute(arguments: &CheckArguments, calls: &Arc<Calls>) -> anyhow::Result<ExitCode> {
    log::begin(log::Level::Error, log::Format::Text);
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    if arguments.permissions == (arguments.filename.is_empty() && arguments.manifests.kustomize.is_none()) {
        bail!(
            "--permissions and -f or -k go together: run `kflare check --permissions -f DIR`, or leave out both"
        );
    }
    if !arguments.visit && !arguments.hosts.is_empty() {
        bail!(
            "a HOST needs --visit: run `kflare check --visit HOST`, or `kflare status HOST` to trace it without a request"
        );
    }
    if arguments.visit && (arguments.no_cluster || arguments.permissions) {
        bail!("--visit takes its hosts from the cluster: leave out --no-cluster and --permissions");
    }
    let colour = terminal::wants_colour(&io::stdout());
    let (text, json, failures) = if arguments.permissions {
        let manifests = manifest::read(&arguments.filename, &arguments.manifests)?;
        let needs = match arguments.read_only {
            true => permissions::Needs::for_plans(&manifests, &arguments.operator)?,
            false => permissions::Needs::of(&manifests, &arguments.operator)?,
        };
        (needs.render(colour), needs.json(), 0)
    } else {
        let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
        let progress = Progress::begin("checking");
        let report = runtime.block_on(Box::pin(checked(arguments, calls, progress.handle())));
        drop(progress);
        // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
        runtime.shutdown_background();
        report.map(|it| (it.render(Page::of_stdout()), it.json(), it.failures()))?
    };
    let text = if arguments.output == Format::Json { format::json(&json) } else { text };
    io::stdout().lock().write_all(text.as_bytes()).context("cannot write to standard output")?;
    Ok(if failures == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

async fn checked(
    arguments: &CheckArguments,
    calls: &Arc<Calls>,
    progress: ProgressHandle,
) -> anyhow::Result<Report> {
    let cloudflare = calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?;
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
            if arguments.visit {
                visit::not_sent(&mut report, "the hosts come from the cluster");
            }
        }
        Some(connected) => {
            let (client, server) = connected?;
            let operator = Installation::find(&client, &server, &arguments.operator, Secrets::Read).await?;
            let caller_token = operator.config.caller_token.clone();
            let is_used = given.cloudflare_tunnel_name.is_some() && given.cloudflare_account.is_none()
                || operator.deployment.is_none()
                    && arguments.overrides.of_run.contains_key("cloudflare_tunnel_name")
                || operator.deployment.is_some()
                    && arguments.operator.overrides.command_line.contains_key("cloudflare_api_token");
            let has_url = arguments.overrides.has("cloudflare_api_url");
            let visits = if arguments.visit {
                let client = visit::Client::for_api(&arguments.cloudflare_api_url)?;
                Some(Visits { client, hosts: arguments.hosts.clone(), progress })
            } else {
                None
            };
            report = Check::run(client, server, (cloudflare, has_url), operator, visits).await?;
            let has_replaced = caller_token.is_some_and(|token| token.note().is_some());
            if given.cloudflare_api_token.is_some() && !is_used && !has_replaced {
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
    /// Whether the user named the URL of the Cloudflare API.
    has_url: bool,
    snapshot: Snapshot,
    visits: Option<Visits>,
}

impl Check {
    async fn run(
        client: Client,
        server: String,
        (cloudflare, has_url): (Transport, bool),
        operator: Box<Installation>,
        visits: Option<Visits>,
    ) -> Result<Report, ClusterError> {
        let mut report = Report::default();
        setup::version(&mut report, &client, &server).await?;
        let snapshot =
            Snapshot::read(&client, &server, operator).await?.with_health(&client, &server).await?;
        causes::of_frozen_accounts(&mut report, &snapshot);
        // The dry run for drift and the comparison of hosts make many of the same reads.
        let cloudflare = Replay::default().over(cloudflare);
        let check = Self { client, server, cloudflare, has_url, snapshot, visits };
        if check.snapshot.is_confined() {
            check.own_hosts(&mut report).await;
        } else {
            check.all(&mut report).await;
        }
        Ok(report)
    }

    fn operator(&self) -> &Installation {
        &self.snapshot.installation
    }

    async fn all(&self, report: &mut Report) {
        let snapshot = &self.snapshot;
        if snapshot.forbidden_routes().is_some() {
            report.add(Verdict::Skipped, "Your hosts", NAME_YOUR_NAMESPACE);
        }
        let (resources, installed) = self.crds(report).await;
        self.operator_pods(report).await;
        self.roles(report, &installed, &resources).await;
        self.leader(report).await;
        let mut routes = self.ingresses(report);
        let ingresses = Vec::from_iter(routes.iter().map(|(_, it)| it.clone()));
        let tunnels = resources.keys().filter(|(kind, _)| *kind == TUNNEL_KIND);
        let tunnels = tunnels.map(|(_, key)| Selection::Tunnel(key.clone()));
        let tunnels = Vec::from_iter(tunnels.chain([Selection::DefaultTunnel]));
        let routing = snapshot.routing().filter(|_| self.was_read(report, "Gateway API", &[GATEWAY.kind]));
        let served =
            routing.map(|routing| gateways::check(report, snapshot, routing, &tunnels)).unwrap_or_default();
        routes.extend(served.routes);
        let asks_cloudflare = !snapshot.is_sandbox || self.has_url;
        if !asks_cloudflare {
            // The real Cloudflare would reject the sandbox's token.
            report.add(
                Verdict::Skipped,
                "Cloudflare",
                "this is the sandbox; set CLOUDFLARE_API_URL as it shows to check the tokens",
            );
        } else {
            self.accounts(report, &resources, &routes, snapshot.is_sandbox).await;
            let has_object =
                |(kind, it): &(&Kind, Resource)| kind.parent().is_some() && kind.shown_id(it).is_some();
            let is_served =
                |(_, it): &(Selection, Resource)| it.status.pointer("/loadBalancer/ingress/0").is_some();
            self.registry(report, resources.values().any(has_object) || routes.iter().any(is_served)).await;
        }
        self.connectors(report).await;
        tenants::check(report, snapshot);
        shared_hosts::check(report, snapshot);
        causes::of_resources(report, snapshot, &resources);
        if !(ingresses.is_empty() && served.published.is_empty())
            && self.was_read(report, "Events", &[EVENT])
            && snapshot.events.is_leader_new
        {
            report.add(Verdict::Warning, "Events", JUST_STARTED);
        }
        let hosts = self.hosts(report, asks_cloudflare).await;
        let published = other_controllers::check(report, snapshot);
        for (of, routes) in [(INGRESS, ingresses), (GATEWAY, served.published)] {
            causes::of_routes(report, of, (&routes, &published), &snapshot.events, &hosts.all);
        }
        gateways::report_dropping(report, served.dropping, &hosts.all);
        if asks_cloudflare {
            Box::pin(self.drift(report)).await;
        }
        hosts.report(report, snapshot);
        self.visit(report, &hosts).await;
        // Without a Deployment, the line about the operator has named the variables.
        let is_named = self.operator().deployment.is_none() && self.operator().variables_note.is_some();
        for note in self.operator().notes().skip(usize::from(is_named)) {
            report.add(Verdict::Skipped, "Environment", note);
        }
    }

    /// Checks what a user can who may read only their own namespaces.
    async fn own_hosts(&self, report: &mut Report) {
        let (snapshot, place) = (&self.snapshot, self.snapshot.own_place());
        let why = format!("not checked, because you may read only {place}");
        let mut hosts = Hosts::without_cloudflare(diagnosis::declared(snapshot));
        if let Some(visits) = self.visits.as_ref().filter(|visits| !visits.hosts.is_empty()) {
            report.add(Verdict::Skipped, "Installation", why);
            // The namespace may have the previews of others too.
            hosts.all.retain(|host| visits.hosts.contains(&host.name));
        } else {
            let advice =
                "ask for the cluster role view, or test one of your hosts with `kflare check --visit HOST`";
            report.add(Verdict::Failed, "Installation", format!("{why}; {advice}"));
        }
        hosts.report_down(report, false);
        self.visit(report, &hosts).await;
    }

    async fn visit(&self, report: &mut Report, hosts: &Hosts) {
        let Some(visits) = &self.visits else { return };
        match hosts.targets() {
            // The hosts of a sandbox are made up, so they may be somebody else's.
            Some(targets) if visits.client.is_for_sandbox() || !self.snapshot.is_sandbox => {
                visits.report(report, targets).await;
            }
            _ => visit::not_sent(
                report,
                "this is the sandbox; set CLOUDFLARE_API_URL as it shows to ask its edge",
            ),
        }
    }

    /// Adds a failure if one of these kinds could not be listed.
    fn was_read(&self, report: &mut Report, subject: &str, kinds: &[&str]) -> bool {
        let error = kinds.iter().find_map(|kind| self.snapshot.unread.get(kind));
        report.read(subject, error.cloned().map_or(Ok(()), Err)).is_some()
    }

    /// Returns the Ingresses that kflare serves or should serve, each with its tunnel.
    fn ingresses(&self, report: &mut Report) -> Vec<(Selection, Resource)> {
        let (mut served, mut stray) = (Vec::new(), Groups::default());
        if self.snapshot.routing().is_none()
            || !self.was_read(report, "Ingresses", &[INGRESS_CLASS.kind, INGRESS.kind])
        {
            return served;
        }
        for (selection, ingress) in self.snapshot.ingresses() {
            match selection {
                Selection::Foreign => {}
                Selection::ClassMissing => {
                    let name = ingress.spec_str("/ingressClassName").unwrap_or_default();
                    let problem = format!(
                        "IngressClass {name} does not exist; create it, or correct spec.ingressClassName"
                    );
                    stray.add(INGRESS.kind, ingress.key(), problem, 0);
                }
                selection => served.push((selection, ingress.clone())),
            }
        }
        stray.report(report, Verdict::Warning);
        served
    }
}

/// Returns the resource that the parameters of an IngressClass or a GatewayClass name.
fn parameters(reference: &serde_json::Value) -> Option<(&'static str, Key)> {
    let text = |member| kinds::json::as_text(&reference[member]);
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
