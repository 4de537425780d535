//! The objects that routing watches, and what follows from them alone. The first lists after a restart rebuild it, apart
//! from the copies of deleted routes that `Memory::last_copies` names.

use std::collections::{BTreeMap, BTreeSet};

use kinds::{Key, Resource};
use model::protective::Attempt;

use super::balancers::TunnelOrigins;
use super::cached_tunnel::CachedTunnel;
use super::custom_hostnames::CustomHostnames;
use super::digested::Digested;
use super::gateway_api::GatewayApi;
use super::store::Store;
use super::tunnel_source::TunnelSource;
use crate::source::Topology;
use crate::types::{Objects, RoutingConfig, Watched};

/// The cached objects, and the counters of their changes.
#[derive(Debug)]
pub struct WatchedObjects {
    /// The objects, by kind.
    pub(super) stores: BTreeMap<&'static str, Store>,
    /// The objects that decide which tunnel serves a route.
    pub(super) topology: Digested<Topology>,
    pub(super) gateway_api: GatewayApi,
    /// Whether the Namespaces have been listed.
    pub(super) has_namespaces: bool,
    /// The protective annotations that are misplaced on Namespaces.
    pub(super) namespaces: BTreeMap<String, Vec<Attempt>>,
    /// The GRPCRoutes, which only cause warnings.
    pub(super) grpc_routes: BTreeMap<Key, Resource>,
    /// The tunnel source for each Tunnel that routes can use. `None` until the Tunnels have been listed.
    pub(crate) leads: Option<BTreeMap<Key, TunnelSource>>,
    /// The Tunnels that have not changed since they were last parsed.
    pub(super) cached_tunnels: BTreeMap<Key, Option<CachedTunnel>>,
    /// The Tunnel resources that refer to the default tunnel.
    pub(crate) default_tunnel: BTreeSet<Key>,
    pub(super) balancers: TunnelOrigins,
    pub(super) custom_hostnames: CustomHostnames,
    /// The change counter.
    pub(super) changes: u64,
    /// The change counter at the last change to a class.
    pub(super) classes_changed: u64,
    /// The change counter at the last change to a route.
    pub(super) routes_changed: u64,
    /// The change counter when the initial lists completed. Routes unchanged since then get no Event for being in
    /// sync.
    pub(super) first: u64,
}

impl WatchedObjects {
    pub(super) fn new(config: &RoutingConfig) -> Self {
        let serves_gateways = config.sources.gateway_controller.is_some();
        Self {
            stores: Watched::all().map(|of| (of.kind, Store::default())).collect(),
            topology: Digested::new(Topology {
                is_incomplete: false,
                ..Topology::of(config, &Objects::new())
            }),
            gateway_api: if serves_gateways { GatewayApi::Unknown } else { GatewayApi::Off },
            has_namespaces: false,
            namespaces: BTreeMap::new(),
            grpc_routes: BTreeMap::new(),
            leads: None,
            cached_tunnels: BTreeMap::new(),
            default_tunnel: BTreeSet::new(),
            balancers: TunnelOrigins::default(),
            custom_hostnames: CustomHostnames::default(),
            changes: 0,
            classes_changed: 0,
            routes_changed: 0,
            first: 0,
        }
    }
}
