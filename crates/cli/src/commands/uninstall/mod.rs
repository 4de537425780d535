//! The `kflare uninstall` command: removes the tunnel rules, DNS records, finalizers, logins and cloudflared objects that
//! kflare created for Ingresses and Gateways. It does not need a running operator.
//!
//! It plans the deletion of every Ingress as `kflare plan` would, with the same ownership checks, and asks for
//! confirmation. It removes finalizers only after a new read confirms that the rules and records are gone.

mod arguments;
mod default_tunnel;
mod finalizers;
mod gateways;
mod removals;
mod resources;
#[cfg(test)]
pub(crate) mod tests;

use std::collections::BTreeSet;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context, bail};
use jiff::Timestamp;
use kinds::names::connector;
use kinds::names::routing::{APPLICATION_KIND, TUNNEL_KIND};
use model::RouteKey;
use model::policy::is_frozen_account;
use model::resources::account_kind;
use operator::preview::uninstall::{
    ConnectorObject, Uninstaller, connectors_of_tunnels, default_tunnel_connector,
};
use operator::registry::Opened;
use operator::telemetry::log;
use operator::{Config, LeaderConfig, Transport};
use routing::index::TunnelSource;
use routing::index::preview::{LiveState, Routes, TunnelRoutes};
use routing::types::DefaultTunnelAccess;

pub use self::arguments::UninstallArguments;
use self::finalizers::Finalizers;
use self::removals::Removals;
use crate::cloudflare::calls::Calls;
use crate::cluster::installation::{OperatorSettings, Search, Secrets};
use crate::cluster::{ClusterError, list};
use crate::flags::{Controller, cloudflare_url};
use crate::output::{Progress, ProgressHandle, confirmed, print, terminal};
use crate::preview::leftovers::{Cluster, Coverage, has_finalizers, leaving};
use crate::process::environment;

/// The maximum number of rounds of reading and removing. Each round confirms the removals of the previous one.
const ROUNDS_MAX: usize = 5;

const QUESTION: &str = "Remove everything listed above?";

/// The IDs of the flags that tell installations apart.
const SCOPE_FLAGS: [&str; 4] =
    ["leader_election_id", "watch_namespaces", "watch_selector", "default_tunnel_only"];

/// Shows what would be removed, asks for confirmation and removes it.
/// Fails if the user does not confirm, if removal is unsafe, or if a request fails.
pub(crate) fn execute(arguments: &UninstallArguments, calls: &Arc<Calls>) -> anyhow::Result<ExitCode> {
    log::begin(log::Level::Error, log::Format::Text);
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let done = match arguments.keep_cloudflare {
        true => runtime.block_on(remove_finalizers(arguments)).map(|()| ExitCode::SUCCESS),
        false => runtime.block_on(uninstall(arguments, calls)),
    };
    runtime.shutdown_background();
    done
}

/// Finds the operator's settings, says where they are from, and returns them with the tunnels that are the operator's.
async fn settings(
    cluster: (&kube::Client, &str),
    arguments: &UninstallArguments,
) -> anyhow::Result<(OperatorSettings, Coverage)> {
    let secrets = if arguments.keep_cloudflare { Secrets::SkipTunnel } else { Secrets::Read };
    let overrides = &arguments.overrides;
    let search = Search::Exactly(overrides.has("namespace").then_some(arguments.namespace.as_str()));
    let mut found = OperatorSettings::find(cluster, search, overrides, secrets).await?;
    // This command writes, so the caller's token stands in for no account.
    let of_token = found.caller_token.take().and_then(|token| token.note());
    for note in [&found.summary].into_iter().chain(&of_token) {
        print(&format!("Note: {}.\n", terminal::harmless(note)))?;
    }
    if let Some(problem) = found.problems.first().filter(|_| !arguments.keep_cloudflare) {
        bail!("nothing was removed, because the operator's default tunnel is unknown: {problem}");
    }
    // Without the operator's scope or one from the flags, the command would also cover the other installations.
    if !SCOPE_FLAGS.iter().any(|id| overrides.has(id) || found.as_in_variables.contains(*id)) {
        let mut init_containers = found
            .deployment
            .iter()
            .flat_map(|it| it.spec.as_ref()?.template.spec.as_ref()?.init_containers.as_ref())
            .flatten();
        // While the chart runs this command, its operator serves no Ingresses either.
        let never_served = found.lacks(Controller::Ingress)
            && !arguments.keep_cloudflare
            && !init_containers.any(|it| it.name == "uninstall");
        let doubt = found
            .unread
            .first()
            .map(String::as_str)
            .or(found.is_elsewhere.then_some("the cluster has another operator"))
            .or(never_served.then_some("this operator serves no Ingresses"));
        if let Some(doubt) = doubt {
            bail!(
                "nothing was removed: {doubt}. To continue, say which installation you mean with --leader-election-id, \
                 --watch-namespaces, --watch-selector or --default-tunnel-only"
            );
        }
    }
    // The Tunnels belong to another installation if this one reconciles no resources.
    let is_limited = arguments.default_tunnel_only || found.lacks(Controller::Resources);
    Ok((found, if is_limited { Coverage::DefaultTunnel } else { Coverage::AllTunnels }))
}

async fn remove_finalizers(arguments: &UninstallArguments) -> anyhow::Result<()> {
    let (client, server) = arguments.cluster.connect().await?;
    let (found, coverage) = settings((&client, &server), arguments).await?;
    let config = found.config(found.flags.ingress.dry_run_config(&found.namespace, false)?);
    let lease = kinds::Key::new(&found.namespace, found.flags.scope.leader_election_id);
    let finalizers = Finalizers { client: &client, server: &server, config: &config, lease, coverage };
    let progress = Progress::begin("checking that no operator runs");
    finalizers.ensure_stopped().await?;
    let found = finalizers.find().await?;
    drop(progress);
    if found.is_empty() {
        return print("Nothing to remove: no object has a finalizer of kflare.\n");
    }
    let titles: Vec<String> = found.iter().map(|it| terminal::harmless(&it.title()).into_owned()).collect();
    print(&format!(
        "Finalizers to remove:\n  {}\n\nEverything stays in Cloudflare. Hosts stay public while their cloudflared runs, \
         even if you delete their Ingresses or routes.\n",
        titles.join("\n  ")
    ))?;
    if !arguments.yes && !confirmed(QUESTION)? {
        bail!("uninstall cancelled; nothing was removed");
    }
    if let Err(error) = finalizers.restore_garbage_collection(&found).await {
        let error = terminal::harmless(&error.to_string()).into_owned();
        print(&format!("Warning: cloudflared and generated Secrets may outlive their resources: {error}\n"))?;
    }
    finalizers.remove(found).await?;
    print("The finalizers were removed. An operator that starts again restores them.\n")
}

async fn uninstall(arguments: &UninstallArguments, calls: &Arc<Calls>) -> anyhow::Result<ExitCode> {
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let cloudflare = calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?;
    let (client, server) = arguments.cluster.connect().await?;
    let (found, coverage) = settings((&client, &server), arguments).await?;
    let mut config = found.config(found.flags.ingress.config(&found.namespace, None)?);
    if found.deployment.is_none() && config.registry.is_none() {
        print("Note: without --owner-id and --registry-zone, what other clusters hold is removed too.\n")?;
    }
    config.seed = environment::random_number();
    let job = Uninstall {
        client,
        server,
        cloudflare,
        config,
        namespace: found.namespace.clone(),
        keeps_records: arguments.keep_records,
        coverage,
        now: operator::clock::now,
    };
    job.check_coverage()?;
    let found = match job.look().await {
        Err(error) if arguments.allow_unused && job.is_unused().await.unwrap_or(false) => {
            print(&unused_text(&error))?;
            return Ok(ExitCode::SUCCESS);
        }
        found => found?,
    };
    let registries = job.registries().await?;
    if !found.is_empty() || registries.is_empty() {
        print(&found.described())?;
    }
    for Opened { registry, .. } in &registries {
        print(&format!(
            "This cluster's records will be deleted from the ownership registry in zone {}. A later cluster then has to \
             adopt the objects that no other cluster holds.\n",
            registry.zone
        ))?;
    }
    if found.is_empty() && registries.is_empty() {
        print(&default_tunnel::stays(&found.routes))?;
        return Ok(ExitCode::SUCCESS);
    }
    if !arguments.yes && !confirmed(QUESTION)? {
        bail!("uninstall cancelled; nothing was removed");
    }
    let progress = Progress::begin("acquiring the Leases, then removing objects");
    let stays = job.carry_out().await?;
    drop(progress);
    print(&result_text(&stays))?;
    if stays.is_empty() {
        print(&default_tunnel::stays(&found.routes))?;
    }
    if registries.iter().any(|it| it.registry.others().next().is_some()) {
        print("Whatever another cluster holds stays in Cloudflare.\n")?;
    }
    Ok(if stays.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn unused_text(error: &anyhow::Error) -> String {
    format!(
        "Nothing to remove: no Ingress has kflare's finalizer, and no cloudflared exists.\n\
         Cloudflare was not checked for leftovers: {}\n",
        terminal::harmless(&format!("{error:#}"))
    )
}

fn result_text(stays: &[RouteKey]) -> String {
    let mut text =
        "Uninstall complete. The rules, DNS records, finalizers and cloudflared objects were removed.\n"
            .to_owned();
    if !stays.is_empty() {
        let names: Vec<String> = stays.iter().map(|key| key.member().to_string()).collect();
        text = format!(
            "These objects keep their rules and DNS records, because they are paused, have an invalid annotation, \
             or use a tunnel that neither the flags nor a class specifies: {}. Fix that and run kflare \
             uninstall again.\n",
            terminal::harmless(&names.join(", "))
        );
    }
    text
}

/// Returns an error message if `--cloudflare-tunnel-name` seems to differ from the operator's. Continuing would remove
/// the finalizers and cloudflared, but leave the real tunnel's rules and records behind.
fn tunnel_name_mismatch(routes: &Routes, addressed: &BTreeSet<String>) -> Option<String> {
    let is_at = |tunnel: &TunnelRoutes, id: &String| tunnel.tunnel.id == *id || tunnel.deleted.contains(id);
    let of_flags = routes.tunnels.iter().find(|tunnel| tunnel.object.is_none())?;
    if addressed.iter().any(|id| is_at(of_flags, id)) {
        return None;
    }
    // With a wrong name, the real default tunnel looks like a previous one.
    let named = routes.tunnels.iter().filter(|tunnel| !matches!(tunnel.source, TunnelSource::Previous(_)));
    let other = addressed.iter().find(|id| !named.clone().any(|tunnel| is_at(tunnel, id)))?;
    Some(format!(
        "nothing was removed: Ingresses or Gateways use the tunnel with ID {other}, and none uses tunnel {}. Check that \
         --cloudflare-tunnel-name is the same as for kflare run. If it is, remove the finalizer from those \
         that have this ID in their address",
        of_flags.tunnel.name
    ))
}

/// The clients and settings for one uninstall.
struct Uninstall {
    client: kube::Client,
    server: String,
    cloudflare: Transport,
    /// The operator configuration, including the Ingress settings.
    config: Config,
    /// The namespace of the Leases and of the default tunnel's cloudflared.
    namespace: String,
    keeps_records: bool,
    coverage: Coverage,
    now: fn() -> Timestamp,
}

impl Uninstall {
    fn lease(&self) -> &'static str {
        self.config.routing.as_ref().map_or(kinds::names::LEASE, |ingress| ingress.lease)
    }

    fn check_coverage(&self) -> anyhow::Result<()> {
        if self.config.settings.observes_only {
            bail!(
                "uninstall writes to Cloudflare, which --observe-only forbids; an operator that only observed leaves nothing to remove"
            );
        }
        if self.coverage == Coverage::AllTunnels && !self.config.scope.selector.is_null() {
            bail!(
                "uninstall cannot tell the cloudflared of operators apart by --watch-selector; pass \
                 --default-tunnel-only, or delete this operator's IngressClasses while it runs"
            );
        }
        // Without custom resources, only a token in the flags gives access to the default tunnel.
        let flags = self.config.routing.as_ref().and_then(|ingress| ingress.flags.as_ref());
        let has_token = flags.is_some_and(|flags| matches!(flags.access, DefaultTunnelAccess::Given { .. }));
        if self.coverage == Coverage::DefaultTunnel && !has_token {
            bail!(
                "--default-tunnel-only needs --cloudflare-api-token, --cloudflare-account-id and \
                 --cloudflare-tunnel-name, or their variables. It is implied if the operator's --controllers lack resources"
            );
        }
        Ok(())
    }

    /// Whether the cluster has neither a finalizer nor a cloudflared to remove.
    async fn is_unused(&self) -> anyhow::Result<bool> {
        let cluster = Cluster { client: &self.client, server: &self.server };
        let is_held = has_finalizers(cluster, &self.config, self.coverage).await?;
        let (of_tunnels, of_default) = self.connectors().await?;
        Ok(!is_held && of_tunnels.is_empty() && of_default.is_empty())
    }

    /// Lists the cloudflared objects of the covered Tunnels, and those of the default tunnel.
    async fn connectors(&self) -> anyhow::Result<(Vec<ConnectorObject>, Vec<ConnectorObject>)> {
        let (of_tunnels, secret) = match self.coverage {
            Coverage::AllTunnels => (connectors_of_tunnels(&self.client, &self.config).await?, None),
            Coverage::DefaultTunnel => (Vec::new(), Some(connector::SECRET)),
        };
        Ok((of_tunnels, default_tunnel_connector(&self.client, &self.namespace, secret).await?))
    }

    /// Finds what to remove, and checks the tunnel name while the Ingresses still show which tunnel they used.
    async fn look(&self) -> anyhow::Result<Removals> {
        let (found, addressed) = self.scan().await?;
        self.ensure_not_frozen().await?;
        match tunnel_name_mismatch(&found.routes, &addressed) {
            Some(why) => bail!("{why}"),
            None => Ok(found),
        }
    }

    /// Finds what to remove, and the IDs of the tunnels that the Ingresses use. Fails if anything cannot be read, so
    /// that it is never mistaken for already removed.
    async fn scan(&self) -> anyhow::Result<(Removals, BTreeSet<String>)> {
        let cluster = Cluster { client: &self.client, server: &self.server };
        let (cloudflare, now) = (self.cloudflare.clone(), (self.now)());
        let found =
            leaving(cluster, cloudflare, &self.config, now, self.keeps_records, self.coverage).await?;
        let (routes, addressed) = (&found.routes, found.addressed.clone());
        if let Some(why) = self.blocker(routes) {
            bail!("{why}");
        }
        let (mut connectors, mut spared) = self.connectors().await?;
        if routes.tunnels.iter().any(|tunnel| tunnel.object.is_none()) {
            connectors.append(&mut spared);
        }
        if routes.tunnels.is_empty() && connectors.is_empty() && !found.needs_no_tunnel {
            bail!(
                "cannot determine which tunnels the Ingresses and Gateways use: no class refers to a Tunnel, so set \
                 --cloudflare-api-token, --cloudflare-account-id and --cloudflare-tunnel-name, or their variables, as for \
                 kflare run. To remove only kflare's finalizers, pass --keep-cloudflare"
            );
        }
        Ok((Removals::of(found, connectors, spared), addressed))
    }

    /// Fails if a CloudflareAccount of this installation asks for a freeze.
    async fn ensure_not_frozen(&self) -> anyhow::Result<()> {
        let (kind, scope) = (kinds::kind(account_kind()).context("unknown kind")?, &self.config.scope);
        let accounts = match list::resources(&self.client, &self.server, kind, &scope.namespaces).await {
            // The role of an operator that serves only routes may lack the right to list them.
            Err(ClusterError::ReadOnlyForbidden { .. }) if self.coverage == Coverage::DefaultTunnel => None,
            listed => listed?,
        };
        for account in accounts.into_iter().flatten().map(kinds::Resource::from) {
            if scope.includes(kind, &account) && is_frozen_account(&account) {
                bail!(
                    "nothing was removed, because CloudflareAccount {} is frozen; remove its annotation {} first. To remove \
                     only kflare's finalizers, pass --keep-cloudflare",
                    account.key(),
                    kinds::names::MANAGEMENT_POLICY
                );
            }
        }
        Ok(())
    }

    /// The reason why it is unsafe to remove anything, if there is one.
    fn blocker(&self, routes: &Routes) -> Option<String> {
        if let Some(deployment) = &routes.rival {
            return Some(format!(
                "Deployment {}/{deployment} still runs STRRL's ingress controller: scale it to 0 first",
                self.namespace
            ));
        }
        let unread = routes.tunnels.iter().filter_map(|tunnel| match &tunnel.live {
            LiveState::Unread(why) => Some(why),
            LiveState::Unasked | LiveState::Known(_) => None,
        });
        if let Some(why) = unread.chain(&routes.unread).chain(&routes.assumed).next() {
            return Some(format!(
                "{why}; the uninstall was stopped. To remove only kflare's finalizers, pass --keep-cloudflare"
            ));
        }
        let is_foreign = |tunnel: &&TunnelRoutes| {
            let is_used = tunnel.object.is_none() || !tunnel.exposed.is_empty();
            tunnel.is_others && tunnel.holder.is_none() && is_used
        };
        let foreign = routes.tunnels.iter().find(is_foreign)?;
        let (noted, name) = match &foreign.object {
            Some(object) => (format!("Tunnel {object}"), &foreign.tunnel.name),
            None => (format!("Lease {}/{}", self.namespace, self.lease()), &foreign.tunnel.name),
        };
        Some(format!(
            "the uninstall was stopped: neither a DNS record nor {noted} shows that kflare manages the rules of tunnel \
             {name}. Check that --namespace is the same as for kflare run, or pass --adopt-tunnel-configuration to \
             treat the rules as managed by kflare"
        ))
    }

    /// Reads the ownership registries in which this cluster has records.
    async fn registries(&self) -> anyhow::Result<Vec<Opened>> {
        let Some(flags) = &self.config.registry else { return Ok(Vec::new()) };
        let kinds = if self.coverage == Coverage::AllTunnels { self.config.kinds } else { &[] };
        let config = Config { kinds, ..self.config.clone() };
        let mut all =
            Opened::all(&self.client, &self.cloudflare, &config, flags).await.map_err(anyhow::Error::msg)?;
        if let Some(why) = all.iter().find_map(|it| it.registry.read_error()) {
            bail!(
                "{why}; the uninstall was stopped. To remove only kflare's finalizers, pass --keep-cloudflare"
            );
        }
        all.retain(|it| it.registry.own().is_some());
        Ok(all)
    }

    /// Acquires the Leases, removes everything, and returns the Ingresses that were left in place.
    async fn carry_out(&self) -> anyhow::Result<Vec<RouteKey>> {
        let identity = format!("kflare-uninstall_{:016x}", self.config.seed);
        let leader = LeaderConfig { namespace: self.namespace.clone(), name: self.lease(), identity };
        let (client, cloudflare) = (self.client.clone(), self.cloudflare.clone());
        let leaving = Uninstaller::begin(client, cloudflare, self.config.clone(), leader).await?;
        let done = self.rounds(&leaving).await;
        leaving.end().await;
        done
    }

    async fn rounds(&self, leaving: &Uninstaller) -> anyhow::Result<Vec<RouteKey>> {
        for _ in 0..ROUNDS_MAX {
            let Removals {
                routes,
                cloudflare_writes,
                finalizers,
                connectors,
                notes,
                own_tunnels,
                logins,
                held,
                ..
            } = self.scan().await?.0;
            if !cloudflare_writes.is_empty() {
                leaving.send(&cloudflare_writes, &routes.tokens).await?;
                continue;
            }
            if !finalizers.is_empty() {
                leaving.send(&finalizers, &routes.tokens).await?;
                continue;
            }
            for object in &connectors {
                leaving.remove(object).await?;
            }
            leaving.send(&notes, &routes.tokens).await?;
            self.delete_resources(leaving, APPLICATION_KIND, &logins).await?;
            self.delete_resources(leaving, TUNNEL_KIND, &own_tunnels).await?;
            if held.is_empty() {
                self.forget_gateways(leaving).await?;
            }
            let stays = removals::stays(&routes, &held);
            for mut opened in self.registries().await?.into_iter().filter(|_| stays.is_empty()) {
                opened.forget(&opened.registry.identity.id.clone()).await.map_err(anyhow::Error::msg)?;
            }
            return Ok(stays);
        }
        bail!("removed objects keep reappearing: check whether kflare or another controller is still running")
    }
}
