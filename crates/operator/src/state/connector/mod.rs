//! Filters watch events for the Kubernetes objects of cloudflared connectors.
//!
//! Each object's metadata is reduced to a fingerprint. A changed fingerprint queues the connector immediately, while
//! status updates and kflare's own writes do not. The reconcile then reads the full objects from the API server.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::time::Duration;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use kinds::names::routing::TUNNEL_KIND;
use kinds::names::{self, connector as key};
use kinds::{Key, Reason};
use kube::core::PartialObjectMeta;
use kube::runtime::watcher;
use kube::{Api, Client};
use model::limits::CONNECTOR_POLL_INTERVAL;
use model::{MemberId, Projection, namespace_owner};
use routing::connector::{Availability, Contention, Lag, Target};
use routing::index::TunnelSource;
use routing::types::Notice;
use serde_json::json;
use tokio::time::Instant;

use crate::cache::object::{Object, connector_resource};
use crate::cache::scope::apis;
use crate::state::State;

/// The connectors that a watch covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WatchScope {
    /// The default tunnel's connector, in the operator's namespace.
    Flags,
    /// The connectors of Tunnel resources.
    Tunnels,
}

/// A metadata watch on one kind of connector object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ConnectorWatch {
    /// The kind to watch.
    pub target: Target,
    /// The connectors to cover.
    pub whose: WatchScope,
}

impl ConnectorWatch {
    /// The watches to start. Those for Tunnel connectors are included only if `has_tunnels` is set.
    #[must_use]
    pub fn all(has_tunnels: bool) -> Vec<Self> {
        let flags =
            [Target::Deployment, Target::Secret].map(|target| Self { target, whose: WatchScope::Flags });
        let tunnels = Target::ALL.map(|target| Self { target, whose: WatchScope::Tunnels });
        flags.into_iter().chain(tunnels.into_iter().filter(|_| has_tunnels)).collect()
    }

    /// The APIs to watch: kflare's `own` namespace, or those that can have `tunnels`.
    #[must_use]
    pub fn apis(
        self,
        client: &Client,
        own: String,
        tunnels: &BTreeSet<String>,
    ) -> Vec<Api<PartialObjectMeta<Object>>> {
        let own = BTreeSet::from([own]);
        apis(
            client,
            &connector_resource(self.target),
            if self.whose == WatchScope::Flags { &own } else { tunnels },
        )
    }

    /// The watch's selector. The default connector's Secret is selected by name, so that RBAC can be limited to that
    /// name.
    #[must_use]
    pub fn selection(self) -> watcher::Config {
        let all = watcher::Config::default();
        match (self.whose, self.target) {
            (WatchScope::Tunnels, _) => all.labels(names::TUNNEL_LABEL),
            (WatchScope::Flags, Target::Secret) => all.fields(&format!("metadata.name={}", key::SECRET)),
            (WatchScope::Flags, Target::Deployment | Target::Budget) => {
                all.labels(&format!("{}={}", key::CONNECTOR_LABEL, key::DEPLOYMENT))
            }
        }
    }
}

/// The last observed state of a watched object.
#[derive(Clone, Debug, PartialEq, Eq)]
struct WatchedObject {
    /// The tunnel ID in its label.
    tunnel: Option<Box<str>>,
    /// Whether kflare has made its Namespace an owner, and it is not being deleted. A copy in another namespace lacks that.
    outlives_owner: bool,
    print: u64,
}

/// The fingerprints of all watched connector objects.
#[derive(Debug, Default)]
pub(crate) struct Fingerprints {
    rows: BTreeMap<(ConnectorWatch, Key), WatchedObject>,
    /// When kflare last wrote each object. Only recent writes are kept.
    written: BTreeMap<(ConnectorWatch, Key), Instant>,
    /// The last warning published for each tunnel's connector.
    told: BTreeMap<String, (Reason, String)>,
    /// The history of each tunnel's connector.
    pub(crate) health: BTreeMap<String, Health>,
}

impl Fingerprints {
    /// Records the response to a write. For the duration `fresh`, watch events for the object queue nothing. This
    /// limits a conflict with another controller to one write per polling interval.
    pub(crate) fn wrote(&mut self, of: ConnectorWatch, key: Key, answer: &ObjectMeta, fresh: Duration) {
        self.written.retain(|_, at| at.elapsed() < fresh);
        self.written.insert((of, key.clone()), Instant::now());
        self.rows.insert((of, key), watched_object(of.target, answer));
    }

    /// Finds the Tunnels for a tunnel ID, from the names of the connector objects that are labelled with that ID. One that
    /// does not `exist` counts only for an object that kflare must delete itself.
    pub(crate) fn tunnels_of(&self, id: &str, exists: impl Fn(&Key) -> bool) -> BTreeSet<Key> {
        let tunnel = |((of, key), seen): (&(ConnectorWatch, Key), &WatchedObject)| {
            let name = key.name.strip_suffix(key::SUFFIX).filter(|_| seen.tunnel.as_deref() == Some(id))?;
            let tunnel = Key::new(key.namespace.clone(), name);
            (of.whose == WatchScope::Tunnels && (seen.outlives_owner || exists(&tunnel))).then_some(tunnel)
        };
        self.rows.iter().filter_map(tunnel).collect()
    }

    /// Whether the tunnel with this ID may have a connector Deployment. The default one is not labelled with an ID.
    pub(crate) fn has_deployment(&self, id: &str, is_default: bool) -> bool {
        let mut deployments = self.rows.iter().filter(|((of, _), _)| of.target == Target::Deployment);
        deployments.any(|((of, _), seen)| {
            seen.tunnel.as_deref() == Some(id) || is_default && of.whose == WatchScope::Flags
        })
    }

    /// Stores a tunnel's current warning, and returns whether it is new and should be published. `None` clears it.
    pub(crate) fn is_news(&mut self, tunnel: &str, told: Option<(Reason, String)>) -> bool {
        match told {
            Some(told) => self.told.insert(tunnel.to_owned(), told.clone()) != Some(told),
            None => {
                self.told.remove(tunnel);
                false
            }
        }
    }
}

impl State {
    /// The connector Deployment that blocks a Tunnel's deletion. Cloudflare does not delete a tunnel with active
    /// connections.
    pub(crate) fn connector_of(&self, tunnel: &MemberId) -> Option<Key> {
        self.active_index()?.settings().config.connector.as_ref()?;
        let kind = kinds::kind(TUNNEL_KIND).filter(|kind| kind.name == tunnel.kind)?;
        let object = self.cache.get(kind.name, &tunnel.key);
        let id = object.found()?.status_str(kind.identity.status)?;
        let name = format!("{}{}", tunnel.key.name, key::SUFFIX);
        let deployment = Key::new(tunnel.key.namespace.clone(), name);
        let of = ConnectorWatch { target: Target::Deployment, whose: WatchScope::Tunnels };
        let seen = self.connectors.rows.get(&(of, deployment.clone()))?;
        (seen.tunnel.as_deref() == Some(id)).then_some(deployment)
    }

    /// Handles a watch event for an object, and queues its connector if the fingerprint changed.
    pub(crate) fn update_fingerprint(&mut self, of: ConnectorWatch, key: Key, meta: &ObjectMeta) {
        let seen = watched_object(of.target, meta);
        let before = self.connectors.rows.insert((of, key.clone()), seen.clone());
        if before.as_ref() != Some(&seen) {
            self.wake_for_change(of, key, [before, Some(seen)]);
        }
    }

    /// Handles an object that was deleted or no longer matches the watch's selector.
    pub(crate) fn remove_fingerprint(&mut self, of: ConnectorWatch, key: Key) {
        let before = self.connectors.rows.remove(&(of, key.clone()));
        if before.is_some() {
            let name = key.name.strip_suffix(key::SUFFIX).filter(|_| of.whose == WatchScope::Tunnels);
            let tunnel =
                name.map(|name| MemberId { kind: TUNNEL_KIND, key: Key::new(key.namespace.clone(), name) });
            self.wake_all(tunnel.into_iter().filter(|it| self.cache.is_going(it)).collect());
            self.wake_for_change(of, key, [before, None]);
        }
    }

    /// Completes a list. Objects whose keys are not in `held` are treated as deleted.
    pub(crate) fn replace_fingerprints(&mut self, of: ConnectorWatch, held: &BTreeSet<Key>) {
        let rows = self.connectors.rows.keys().filter(|(one, key)| *one == of && !held.contains(key));
        let gone: Vec<Key> = rows.map(|(_, key)| key.clone()).collect();
        gone.into_iter().for_each(|key| self.remove_fingerprint(of, key));
    }

    fn wake_for_change(&mut self, of: ConnectorWatch, key: Key, fingerprints: [Option<WatchedObject>; 2]) {
        let fresh = self.queue.timings().pause(CONNECTOR_POLL_INTERVAL);
        if self.connectors.written.get(&(of, key)).is_some_and(|at| at.elapsed() < fresh) {
            return;
        }
        let tunnels = fingerprints.into_iter().flatten().filter_map(|watched_object| watched_object.tunnel);
        self.update_routing_index(|index, wakes| match of.whose {
            WatchScope::Flags => index.wake_connector(&TunnelSource::Default, wakes),
            WatchScope::Tunnels => {
                wakes.extend(tunnels.map(|id| Projection::Connector.member(Key::new("", id))))
            }
        });
    }
}

fn watched_object(target: Target, meta: &ObjectMeta) -> WatchedObject {
    let tunnel = meta.labels.as_ref().and_then(|labels| labels.get(names::TUNNEL_LABEL));
    let mut owners = meta.owner_references.iter().flatten().filter(|_| meta.deletion_timestamp.is_none());
    let outlives_owner =
        owners.any(|it| it.kind == namespace_owner::KIND && Some(&it.name) == meta.namespace.as_ref());
    WatchedObject { outlives_owner, tunnel: tunnel.map(|id| id.as_str().into()), print: print(target, meta) }
}

/// Hashes the metadata that can affect a connector, ignoring status updates. A Secret has no generation or status, so
/// every new version of it counts.
fn print(target: Target, meta: &ObjectMeta) -> u64 {
    let mut hasher = DefaultHasher::new();
    meta.uid.hash(&mut hasher);
    if target == Target::Secret {
        meta.resource_version.hash(&mut hasher);
        return hasher.finish();
    }
    (meta.generation, meta.deletion_timestamp.is_some()).hash(&mut hasher);
    (&meta.labels, &meta.annotations).hash(&mut hasher);
    json!(meta.owner_references).to_string().hash(&mut hasher);
    for entry in meta.managed_fields.iter().flatten().filter(|entry| !is_status(entry.subresource.as_deref()))
    {
        (&entry.manager, &entry.operation, &entry.subresource).hash(&mut hasher);
        json!(entry.fields_v1).to_string().hash(&mut hasher);
    }
    hasher.finish()
}

fn is_status(subresource: Option<&str>) -> bool {
    subresource == Some("status")
}

#[cfg(test)]
mod tests;

/// The history of one tunnel's connector.
#[derive(Debug)]
pub(crate) struct Health {
    pub(crate) start: Instant,
    pub(crate) availability: Availability,
    pub(crate) contention: Contention,
    pub(crate) lag: Lag,
    /// The last Warning that was published about the connector's Pods.
    pub(crate) notice: Option<Notice>,
    /// The connector's label in the metrics, once it has been exported.
    pub(crate) exported: Option<String>,
}
