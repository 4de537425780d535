//! Finds the tunnel rules, DNS records and finalizers that `kflare uninstall` removes, by running a plan in which every
//! Ingress, HTTPRoute and Gateway that kflare serves is deleted.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context;
use jiff::Timestamp;
use kinds::names::ingress::FINALIZER;
use kinds::names::routing::{APPLICATION_KIND, TUNNEL_DOMAIN, TUNNEL_KIND};
use kinds::names::{DELETION_POLICY, is_login};
use kinds::{Key, Resource};
use kube::Client;
use model::policy::is_paused;
use model::{Act, MemberId, RouteKey};
use operator::preview::{Extent, Preview, Scope, World, preview};
use operator::{Config, Transport};
use routing::index::preview::Routes;
use routing::source::gateway::objects::GATEWAY;
use routing::source::gateway::preview::is_deleted_with;
use routing::source::{RouteSource, Topology};
use routing::types::{Assignment, RouteState, RoutingConfig, Selection};

use super::inventory::Inventory;
use super::routes::{self, RoutingPlan};
use super::routing_objects::{Live, PlannedRoutes, all_routes};
use crate::cluster::{ClusterError, Gateways};
use crate::output::{ProgressHandle, Style};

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
    /// Only the default tunnel. Custom resources are not read, as in an operator that serves only routes.
    DefaultTunnel,
}

/// The result of the dry run for an uninstall.
pub(crate) struct Leftovers {
    /// The planned writes, in the order in which the operator would send them.
    pub(crate) acts: Vec<Act>,
    pub(crate) routes: Routes,
    /// The cluster's Tunnel resources.
    pub(crate) tunnels: BTreeMap<Key, Resource>,
    /// The tunnel IDs in the status addresses of routes that have kflare's finalizer.
    pub(crate) addressed: BTreeSet<String>,
    /// The routes that have kflare's finalizer.
    pub(crate) held: BTreeSet<RouteKey>,
    /// Whether there are only Gateways, whose finalizers can be removed even if they never got a tunnel.
    pub(crate) needs_no_tunnel: bool,
    /// The Tunnels that kflare created for Gateways, unless records are kept that point to them.
    pub(crate) own_tunnels: Vec<Resource>,
    /// The AccessApplications that kflare created for routes, unless records are kept, whose hosts may be served again.
    pub(crate) logins: Vec<Resource>,
}

/// Plans the deletion of every Ingress, HTTPRoute and Gateway that kflare serves. With `keeps_records`, the CNAME records
/// are retained.
/// Fails if the cluster cannot be read. Errors from Cloudflare are reported in `routes` instead.
pub(crate) async fn leaving(
    cluster: Cluster<'_>,
    cloudflare: Transport,
    config: &Config,
    now: Timestamp,
    keeps_records: bool,
    coverage: Coverage,
) -> anyhow::Result<Leftovers> {
    let (mut laid, routing) = covered(cluster, config, coverage).await?;
    let held: BTreeSet<RouteKey> =
        prepared(&laid, routing).map(|(source, it)| source.key(it.key())).collect();
    let topology = Topology::of(routing, &laid.objects);
    // Their rules cannot be removed, so they must keep their finalizers.
    let unreachable = topology.gateways_through(|it| *it == Selection::DefaultTunnel);
    let lacks_default_tunnel = routing.flags.is_none() && !unreachable.is_empty();
    if lacks_default_tunnel {
        drop_gateways(&mut laid, &unreachable);
    }
    let active = prepared(&laid, routing).filter(|(_, route)| !is_paused(route));
    let addressed =
        active.filter_map(|(source, it)| addressed_tunnel(source, it)).map(str::to_owned).collect();
    let published = published(&laid, routing);
    delete_routes(&mut laid, routing, &published, now, keeps_records);
    let mut world = match coverage {
        Coverage::AllTunnels => resources(cluster, config).await?,
        Coverage::DefaultTunnel => World { complete: true, ..World::default() },
    };
    let tunnels = world.objects.iter().filter(|(kind, _)| kind.name == TUNNEL_KIND);
    let tunnels: BTreeMap<_, _> = tunnels.map(|(_, tunnel)| (tunnel.key(), tunnel.clone())).collect();
    let own = topology
        .gateways()
        .filter_map(|it| tunnels.get(&it.key()).filter(|tunnel| is_deleted_with(tunnel, it)));
    let mut own_tunnels: Vec<Resource> = own.filter(|it| !keeps_records && !is_paused(it)).cloned().collect();
    let logins = if keeps_records { Vec::new() } else { logins(&world) };
    world.traffic = Some(laid.traffic(Extent::Everywhere));
    let nothing_else = Scope::Around(Default::default());
    let found = preview(Some(cluster.client.clone()), cloudflare, world, &nothing_else, config).await;
    let mut routes = found.routes.unwrap_or_default();
    routes.foreign.retain(|route| held.contains(route));
    let needed = needed_gateways(&laid, &routes);
    own_tunnels.retain(|it| !needed.contains(&it.key()));
    let is_left_alone = |member: &MemberId| {
        RouteSource::of_member(member).is_some_and(|source| {
            source.route.kind == GATEWAY.kind && needed.contains(&member.key)
                || published.contains(&source.key(member.key.clone()))
        })
    };
    let acts = found.acts.into_iter().filter(routes::is_for_routes);
    let acts = acts.filter(|act| !act.parts.iter().any(|part| is_left_alone(&part.member))).collect();
    Ok(Leftovers {
        acts,
        routes,
        tunnels,
        addressed,
        needs_no_tunnel: topology.has_gateways()
            && !lacks_default_tunnel
            && held.iter().all(|it| it.kind == GATEWAY.kind),
        held,
        own_tunnels,
        logins,
    })
}

/// The AccessApplications of the annotation `kflare.dev/login`, except paused ones.
fn logins(world: &World) -> Vec<Resource> {
    let applications = world.objects.iter().filter(|(kind, _)| kind.name == APPLICATION_KIND);
    let applications = applications.map(|(_, application)| application);
    applications.filter(|login| is_login(login) && !is_paused(login)).cloned().collect()
}

/// The Gateways of routes that stay, such as paused ones. Those may get their hosts from a listener.
fn needed_gateways(laid: &PlannedRoutes, routes: &Routes) -> BTreeSet<Key> {
    let exposed = routes.tunnels.iter().flat_map(|tunnel| &tunnel.exposed);
    let staying: BTreeSet<_> =
        exposed.filter(|entry| entry.standing != RouteState::Going).map(|entry| &entry.route.key).collect();
    let staying = all_routes(&laid.objects).filter(|(source, it)| staying.contains(&source.key(it.key())));
    staying.flat_map(|(source, it)| (source.references)(it, GATEWAY)).collect()
}

/// Plans the writes that finish the deletion of these resources. Drops those that are gone from `members`. The objects of
/// the `retained` ones stay in Cloudflare.
pub(crate) async fn finalizing(
    cluster: Cluster<'_>,
    cloudflare: Transport,
    config: &Config,
    members: &mut BTreeSet<MemberId>,
    retained: &BTreeSet<MemberId>,
) -> Result<Preview, ClusterError> {
    let mut world = resources(cluster, config).await?;
    for (kind, resource) in &mut world.objects {
        if retained.contains(&MemberId::new(kind, resource.key())) {
            resource.metadata.annotations.insert(DELETION_POLICY.to_owned(), "retain".to_owned());
        }
    }
    let deleting = world.objects.iter().filter(|(_, it)| it.is_deleting());
    *members =
        deleting.map(|(kind, it)| MemberId::new(kind, it.key())).filter(|it| members.contains(it)).collect();
    let mut found =
        preview(Some(cluster.client.clone()), cloudflare, world, &Scope::Around(members.clone()), config)
            .await;
    found.acts.retain(|act| act.parts.iter().all(|part| members.contains(&part.member)));
    Ok(found)
}

/// Whether an object that the uninstall covers has kflare's finalizer, or is published without one.
/// Fails if the cluster cannot be read.
pub(crate) async fn has_finalizers(
    cluster: Cluster<'_>,
    config: &Config,
    coverage: Coverage,
) -> anyhow::Result<bool> {
    let (laid, routing) = covered(cluster, config, coverage).await?;
    Ok(prepared(&laid, routing).next().is_some() || !published(&laid, routing).is_empty())
}

/// The Ingresses that are published without a finalizer.
fn published(laid: &PlannedRoutes, routing: &RoutingConfig) -> BTreeSet<RouteKey> {
    let topology = Topology::of(routing, &laid.objects);
    let published = all_routes(&laid.objects).filter(|(source, route)| {
        (source.is_published)(route, &topology) && !source.is_prepared(route, &routing.sources)
    });
    published.map(|(source, route)| source.key(route.key())).collect()
}

fn prepared<'l>(
    laid: &'l PlannedRoutes,
    routing: &RoutingConfig,
) -> impl Iterator<Item = (&'static RouteSource, &'l Resource)> {
    all_routes(&laid.objects).filter(|(source, route)| source.is_prepared(route, &routing.sources))
}

/// Reads the classes, the Services, and the routes that the uninstall covers.
async fn covered<'c>(
    Cluster { client, server }: Cluster<'_>,
    config: &'c Config,
    coverage: Coverage,
) -> anyhow::Result<(PlannedRoutes, &'c RoutingConfig)> {
    let (routing, namespaces) =
        (config.routing.as_ref().context("no Ingress is served")?, &config.scope.namespaces);
    let live = Live::read(client, server, namespaces, &ProgressHandle::default()).await?;
    let gateways = Gateways::read(client, server, namespaces, Some(routing)).await?;
    let mut laid =
        PlannedRoutes::over(live.with(gateways.for_uninstall(coverage == Coverage::DefaultTunnel)?));
    if coverage == Coverage::DefaultTunnel {
        keep_default_tunnel(&mut laid, routing);
    }
    Ok((laid, routing))
}

/// Treats every Gateway, every `published` Ingress, and every other route with kflare's finalizer, as being deleted. Other routes
/// stay if they name the hosts of published Gateways, or may close the paths of a paused Ingress.
fn delete_routes(
    laid: &mut PlannedRoutes,
    routing: &RoutingConfig,
    published: &BTreeSet<RouteKey>,
    now: Timestamp,
    keeps_records: bool,
) {
    let topology = Topology::of(routing, &laid.objects);
    let has_paused = all_routes(&laid.objects).any(|(_, route)| is_paused(route));
    laid.objects.retain(|(kind, key), object| {
        let Some(source) = RouteSource::of(kind) else { return true };
        if published.contains(&source.key(key.clone())) {
            if is_paused(object) {
                return true;
            }
            // With the finalizer, the dry run removes its rules and records like those of any deleted Ingress.
            object.metadata.finalizers = vec![FINALIZER.to_owned()];
        }
        if *kind != GATEWAY.kind && !source.is_prepared(object, &routing.sources) {
            let is_foreign = |assignment: &Assignment| assignment.selection == Selection::Foreign;
            return source.route.is_optional
                || has_paused && (source.select)(object, &topology).iter().all(is_foreign);
        }
        object.metadata.deletion_timestamp.get_or_insert(now);
        if keeps_records {
            object.metadata.annotations.insert(DELETION_POLICY.to_owned(), "retain".to_owned());
        }
        true
    });
}

/// Drops the routes that another operator may serve: those whose class refers to a Tunnel, and Ingresses of another
/// class that have a tunnel's address.
fn keep_default_tunnel(laid: &mut PlannedRoutes, routing: &RoutingConfig) {
    let topology = Topology::of(routing, &laid.objects);
    drop_gateways(laid, &topology.gateways_through(|it| matches!(it, Selection::Tunnel(_))));
    laid.objects.retain(|(kind, _), route| {
        let Some(source) = RouteSource::of(kind).filter(|source| !source.route.is_optional) else {
            return true;
        };
        (source.select)(route, &topology).iter().all(|one| match one.selection {
            Selection::Tunnel(_) | Selection::NoTunnel(_) | Selection::Pending => false,
            Selection::Foreign => addressed_tunnel(source, route).is_none(),
            // No operator serves an Ingress whose class was deleted.
            Selection::ClassMissing | Selection::DefaultTunnel | Selection::Unknown(_) => true,
        })
    });
}

/// Drops these Gateways and their HTTPRoutes.
fn drop_gateways(laid: &mut PlannedRoutes, gateways: &BTreeSet<Key>) {
    laid.objects.retain(|(kind, key), object| match RouteSource::of(kind) {
        _ if *kind == GATEWAY.kind => !gateways.contains(key),
        source => source.is_none_or(|it| (it.references)(object, GATEWAY).is_disjoint(gateways)),
    });
}

/// The ID of the tunnel in the status address of an Ingress or a Gateway.
fn addressed_tunnel<'o>(source: &RouteSource, route: &'o Resource) -> Option<&'o str> {
    let address = (source.address)(route).or(route.status_str("/addresses/0/value"))?;
    address.strip_suffix(TUNNEL_DOMAIN)?.strip_suffix('.')
}

/// Reads the cluster's kflare resources, which define the tunnels and may own DNS records.
async fn resources(cluster: Cluster<'_>, config: &Config) -> Result<World, ClusterError> {
    let (client, server) = (cluster.client.clone(), cluster.server.to_owned());
    let Inventory { objects, namespaces, .. } =
        Inventory::read_for_routes(client, server, &config.scope.namespaces, &ProgressHandle::default())
            .await?;
    let known =
        objects.into_iter().filter_map(|(member, object)| Some((kinds::kind(member.kind)?, object.into())));
    Ok(World { objects: known.collect(), namespaces, complete: true, ..World::default() })
}

/// Renders the rules and records as `kflare plan` does.
pub(crate) fn shown(routes: Routes, columns: Option<usize>) -> String {
    let served = RoutingPlan { routes, all: true, has_cluster: true, ..RoutingPlan::default() };
    routes::text::render(&served, Style { columns, ..Style::default() })
}
