//! Describes the Zones and routes that have a say about a hostname.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::Arc;

use kinds::Resource;

use crate::Lookup;
use crate::dns::namespaces::HostHolders;

/// Knows how routes serve a host.
pub trait RouteHosts: Debug + Send + Sync {
    /// Returns the rules of each tunnel through which routes ask to serve the host.
    fn rules(&self, host: &str) -> Vec<Vec<serde_json::Value>>;

    /// Returns the rules that routes ask of the tunnel with this ID, or `None` if it is not one of theirs.
    fn rules_of_tunnel(&self, id: &str) -> Option<&[serde_json::Value]>;

    /// Whether the deletion or the edit of a login's application would open a path that has not said that it is public.
    fn relies_on(&self, application: &Resource) -> bool;

    /// Whether a route that is not being deleted names the host.
    fn asks_for(&self, host: &str) -> bool;

    /// Whether a route has named the host since the operator started.
    fn has_served(&self, host: &str) -> bool;
}

/// What decides which hostnames a member may use.
#[derive(Clone, Debug, Default)]
pub struct HostOwners {
    /// The Zones of the cluster.
    pub zones: Arc<[HostZone]>,
    /// The holders of hosts, if each host belongs to a namespace.
    pub holders: Lookup<Arc<HostHolders>>,
    /// The rules of routes, for a kind that sends requests to tunnels, and for a login that is being deleted.
    pub routes: Lookup<Arc<dyn RouteHosts>>,
}

/// A Zone that holds its zone, or is about to find out whether it does.
#[derive(Debug)]
pub struct HostZone {
    pub(super) resource: Resource,
    /// The labels of its namespace.
    pub(super) labels: Lookup<BTreeMap<String, String>>,
    /// Its account's ID.
    pub(super) account: String,
    /// Its CloudflareAccount.
    pub(super) account_resource: Option<Arc<Resource>>,
    /// The domain, after a dot.
    pub(super) suffix: String,
    pub(super) is_held: bool,
    pub(super) is_observed: bool,
}
