//! The `kflare check` command: finds out why an installation does not work. It sends only reads.
//!
//! This module checks the cluster, `token` checks each API token against Cloudflare, and `causes` explains the resources
//! that are not Ready.

mod arguments;
mod causes;
mod gateways;
mod report;
#[cfg(test)]
mod tests;
mod token;

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::Context;
use cf_api::token::Secret;
use k8s_openapi::api::events::v1::Event;
use kinds::{Key, Kind, Resource, names};
use kube::{Api, Client};
use operator::cache::object::token_place;
use operator::cloudflare::reader::Reader;
use operator::credentials::{Credentials, SecretRead};
use operator::ingress::DefaultTunnelAccess;
use operator::telemetry::log;
use operator::watch::scope::Scope;
use operator::{Config, Transport};
use plan::model::message::listed;
use plan::routing::source::gateway::GATEWAY;
use plan::routing::source::ingress::{INGRESS, INGRESS_CLASS};

pub use self::arguments::CheckArguments;
use self::report::{Report, Verdict};
use self::token::TokenCheck;
use crate::cluster::gateways::Gateways;
use crate::cluster::{ClusterError, UPGRADE, crds, leader, list, optional};
use crate::flags::cloudflare_url;
use crate::output::progress::Progress;
use crate::output::terminal;

/// The custom resources, by kind and key.
type Resources = BTreeMap<(&'static str, Key), (&'static Kind, Resource)>;

/// Runs the checks and prints their results.
///
/// # Errors
/// Fails if the flags are invalid or the cluster cannot be reached.
pub fn execute(arguments: &CheckArguments) -> anyhow::Result<ExitCode> {
    log::begin(log::Level::Error, log::Format::Text);
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let mut config = Config::new(Arc::new(operator::clock::now));
    let has_default_tunnel = arguments.ingress.cloudflare_tunnel_name.is_some();
    config.ingress = Some(arguments.ingress.dry_run_config(&arguments.namespace, has_default_tunnel)?);
    arguments.scope.apply(&mut config);
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let progress = Progress::begin("checking");
    let report = runtime.block_on(async {
        let cloudflare = cloudflare_url::transport(&arguments.cloudflare_api_url)?;
        let (client, server) = arguments.cluster.connect().await?;
        let lease = Key::new(&arguments.namespace, arguments.scope.lease.leader_election_id);
        anyhow::Ok(Check { client, server, cloudflare, config, lease }.run().await?)
    });
    drop(progress);
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    let report = report?;
    let text = report.render(terminal::wants_colour(&io::stdout()));
    io::stdout().lock().write_all(text.as_bytes()).context("cannot write to standard output")?;
    Ok(if report.failures() == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

struct Check {
    client: Client,
    server: String,
    cloudflare: Transport,
    config: Config,
    lease: Key,
}

impl Check {
    async fn run(&self) -> Result<Report, ClusterError> {
        let mut report = Report::default();
        let resources = self.crds(&mut report).await?;
        self.leader(&mut report).await;
        let ingresses = report.read("Ingresses", self.ingresses().await).unwrap_or_default();
        let routing = self.config.ingress.as_ref();
        let found = Gateways::read(&self.client, &self.server, &self.config.scope.namespaces, routing).await;
        let found = report.read("Gateway API", found).zip(routing);
        let served =
            found.map(|(found, routing)| gateways::check(&mut report, found, routing)).unwrap_or_default();
        self.tokens(&mut report, &resources, &[ingresses.as_slice(), &served.routes].concat()).await;
        causes::of_resources(&mut report, &resources);
        for (of, owners) in [(INGRESS, ingresses), (GATEWAY, served.published)] {
            for owners in owners.chunk_by(|a, b| a.metadata.namespace == b.metadata.namespace) {
                let api = Api::<Event>::namespaced(self.client.clone(), &owners[0].metadata.namespace);
                let events = report.read("Events", list::list(&[api], &self.server, "events").await);
                causes::of_owners(&mut report, of, owners, &events.unwrap_or_default());
            }
        }
        Ok(report)
    }

    /// Checks the CRDs, and returns their resources.
    async fn crds(&self, report: &mut Report) -> Result<Resources, ClusterError> {
        let (scope, mut resources, mut missing) = (&self.config.scope, Resources::new(), Vec::new());
        for kind in kinds::KINDS.iter().copied() {
            let found = match list::resources(&self.client, &self.server, kind, &scope.namespaces).await {
                denied @ Err(ClusterError::ReadOnlyForbidden { .. }) => {
                    report.read(kind.name, denied);
                    continue;
                }
                found => found?,
            };
            missing.extend(found.is_none().then_some(kind));
            let found = found.into_iter().flatten().filter(|it| scope.includes(kind, it));
            resources.extend(found.map(|it| ((kind.name, it.key()), (kind, it))));
        }
        let outdated = crds::outdated(&self.client, &self.server).await;
        let mut gaps: Vec<String> = outdated.iter().map(ToString::to_string).collect();
        gaps.extend(missing.iter().map(|kind| format!("{} is missing", optional::crd_name(kind))));
        if missing.len() == kinds::KINDS.len() {
            report.add(Verdict::Warning, "CRDs", "none is installed, so kflare can only serve Ingresses");
        } else if gaps.is_empty() {
            report.add(Verdict::Passed, "CRDs", "installed and up to date");
        } else {
            // The operator turns off the kinds that are not installed, and serves the others without their newer fields.
            let is_usable = !outdated.iter().any(crds::OutdatedCrd::is_fatal)
                && !missing.iter().any(|kind| optional::is_core(kind.name));
            let verdict = if is_usable { Verdict::Warning } else { Verdict::Failed };
            report.add(verdict, "CRDs", format!("{}; {UPGRADE}", listed(&gaps)));
        }
        Ok(resources)
    }

    async fn leader(&self, report: &mut Report) {
        let or_any = self.config.scope == Scope::default() && self.lease.name == names::LEASE;
        let found = leader::running(&self.client, &self.server, &self.lease, or_any).await;
        match report.read("Leader", found) {
            Some(Some(leader)) => report.add(Verdict::Passed, "Leader", leader),
            Some(None) => {
                let advice = "check its Pod and log, or pass its --namespace and --leader-election-id";
                report.add(
                    Verdict::Failed,
                    "Leader",
                    format!("no operator renews the Lease {}; {advice}", self.lease),
                );
            }
            None => {}
        }
    }

    /// Returns the Ingresses that kflare serves or should serve.
    async fn ingresses(&self) -> Result<Vec<Resource>, ClusterError> {
        let Some(config) = &self.config.ingress else { return Ok(Vec::new()) };
        let read = |of| list::watched(&self.client, &self.server, of, &self.config.scope.namespaces);
        let (classes, mut ingresses) = (read(INGRESS_CLASS).await?, read(INGRESS).await?);
        ingresses.retain(|it| {
            it.metadata.finalizers.iter().any(|it| it == names::ingress::FINALIZER)
                || list::class_of(it, &classes)
                    .is_some_and(|it| it.spec["controller"] == config.sources.controller_class)
        });
        Ok(ingresses)
    }

    async fn tokens(&self, report: &mut Report, resources: &Resources, ingresses: &[Resource]) {
        let default = self.config.ingress.as_ref().and_then(|it| it.flags.as_ref()).map(|it| &it.access);
        let check = |subject: String, account: &str, token: Secret| TokenCheck {
            subject,
            account: account.to_owned(),
            owner: token.kind(),
            now: (self.config.clock)(),
            reader: Reader::new(self.cloudflare.clone(), token, &self.config),
        };
        for (kind, account) in resources.values() {
            let Some((secret, key)) = kind.secret.and_then(|it| token_place(&it, account)) else { continue };
            let subject = format!("{} {}", kind.name, account.key());
            let check = match self.token(&secret, &key).await {
                Ok(token) => check(subject, kind.external_id(account).unwrap_or_default(), token),
                Err(why) => {
                    report.add(Verdict::Failed, &subject, why);
                    continue;
                }
            };
            if check.is_active(report).await && check.has_account(report, Some(kind)).await {
                let mut uses = token::uses(resources, account);
                if matches!(default, Some(DefaultTunnelAccess::Account(name)) if *name == account.metadata.name)
                {
                    uses.extend(check.uses_of_ingresses(ingresses).await);
                }
                check.products(report, &uses).await;
            }
        }
        if let Some(DefaultTunnelAccess::Given { account, token }) = default {
            let check = check("Default tunnel".to_owned(), account, token.clone());
            if check.is_active(report).await && check.has_account(report, None).await {
                check.products(report, &check.uses_of_ingresses(ingresses).await).await;
            }
        }
    }

    async fn token(&self, secret: &Key, key: &str) -> Result<Secret, String> {
        let secrets = Credentials::new(self.client.clone(), self.config.timings.kubernetes_request, None);
        match secrets.read(secret, tokio::time::Instant::now()).await {
            SecretRead::Missing => {
                Err(format!("Secret {secret} does not exist; create it, or correct the spec"))
            }
            SecretRead::Unknown(why) => Err(format!("not checked: cannot read Secret {secret}: {why}")),
            SecretRead::Found(content) => match content.entries.get(key) {
                Some(token) => token.clone().map_err(|error| format!("Secret {secret}: {error}")),
                None => {
                    Err(format!("Secret {secret} has no key {key}; add it, or name another key in the spec"))
                }
            },
        }
    }
}
