//! Finds the tunnel rules, DNS records and finalizers that `kflare uninstall` removes, by running a plan in which every
//! Ingress that kflare serves is deleted.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Resource};
use kube::Client;
use operator::ingress::Routes;
use operator::preview::{Extent, Scope, World, preview};
use operator::{Config, Transport};
use plan::Act;

use super::ingress_objects::{Live, Overlaid};
use super::ingresses::{self, IngressPlan};
use super::inventory::Inventory;
use super::style::Style;
use crate::cluster::ClusterError;
use crate::output::progress::ProgressHandle;

/// A Kubernetes client, and the API server's address for error messages.
#[derive(Clone, Copy)]
pub(crate) struct Cluster<'c> {
    pub(crate) client: &'c Client,
    pub(crate) server: &'c str,
}

/// The tunnels that an uninstall covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Coverage {
    /// The default tunnel and all Tunnel resources.
    AllTunnels,
    /// Only the default tunnel. Custom resources are not read, as in an operator that serves only Ingresses.
    DefaultTunnel,
}

/// The result of the dry run for an uninstall.
pub(crate) struct Leftovers {
    /// The planned writes, in the order in which the operator would send them.
    pub(crate) acts: Vec<Act>,
    pub(crate) routes: Routes,
    /// The cluster's Tunnel resources.
    pub(crate) tunnels: BTreeMap<Key, Resource>,
    /// The tunnel IDs in the status addresses of Ingresses that have kflare's finalizer.
    pub(crate) addressed: BTreeSet<String>,
}

/// Plans the deletion of every Ingress that kflare serves. With `keeps_records`, the CNAME records are retained.
///
/// # Errors
/// Returns a [`ClusterError`] if the cluster cannot be read. Errors from Cloudflare are reported in `routes` instead.
pub(crate) async fn leaving(
    cluster: Cluster<'_>,
    cloudflare: Transport,
    config: &Config,
    now: Timestamp,
    keeps_records: bool,
    coverage: Coverage,
) -> Result<Leftovers, ClusterError> {
    let laid = covered(cluster, config, coverage).await?.leaving(now, keeps_records);
    let mut world = match coverage {
        Coverage::AllTunnels => resources(cluster, config).await?,
        Coverage::DefaultTunnel => World { complete: true, ..World::default() },
    };
    let tunnels = world.objects.iter().filter(|(kind, _)| kind.name == PARAMETERS_KIND);
    let tunnels = tunnels.map(|(_, tunnel)| (tunnel.key(), tunnel.clone())).collect();
    world.traffic = Some(laid.traffic(Extent::Everywhere));
    let nothing_else = Scope::Around(Default::default());
    let found = preview(Some(cluster.client.clone()), cloudflare, world, &nothing_else, config).await;
    let acts = found.acts.into_iter().filter(ingresses::is_for_ingresses).collect();
    Ok(Leftovers { acts, routes: found.routes.unwrap_or_default(), tunnels, addressed: laid.addressed() })
}

/// Whether an Ingress that the uninstall covers has kflare's finalizer.
///
/// # Errors
/// Returns a [`ClusterError`] if the cluster cannot be read.
pub(crate) async fn has_finalizers(
    cluster: Cluster<'_>,
    config: &Config,
    now: Timestamp,
    coverage: Coverage,
) -> Result<bool, ClusterError> {
    Ok(covered(cluster, config, coverage).await?.leaving(now, false).has_ingresses())
}

/// Reads the IngressClasses, the Services, and the Ingresses that the uninstall covers.
async fn covered(
    cluster: Cluster<'_>,
    config: &Config,
    coverage: Coverage,
) -> Result<Overlaid, ClusterError> {
    let all = Overlaid::over(
        Live::read(cluster.client, cluster.server, &config.scope.namespaces, &ProgressHandle::default())
            .await?,
    );
    Ok(match (coverage, &config.ingress) {
        (Coverage::DefaultTunnel, Some(ingress)) => all.of_default_tunnel(ingress),
        _ => all,
    })
}

/// Reads the cluster's kflare resources, which define the tunnels and may own DNS records.
async fn resources(cluster: Cluster<'_>, config: &Config) -> Result<World, ClusterError> {
    let (client, server) = (cluster.client.clone(), cluster.server.to_owned());
    let Inventory { objects, namespaces, .. } =
        Inventory::read_for_ingresses(client, server, &config.scope.namespaces, &ProgressHandle::default())
            .await?;
    let known =
        objects.into_iter().filter_map(|(member, object)| Some((kinds::kind(member.kind)?, object.into())));
    Ok(World { objects: known.collect(), namespaces, complete: true, ..World::default() })
}

/// Renders the rules and records as `kflare plan` does.
pub(crate) fn shown(routes: Routes, columns: Option<usize>) -> String {
    let (named, urls) = (Default::default(), Vec::new());
    let served = IngressPlan { routes, named, all: true, urls, has_cluster: true };
    ingresses::text::render(&served, Style { columns, ..Style::default() })
}
