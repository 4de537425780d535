//! Finds the Service behind a tunnel's rule, with its endpoints.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::json::{as_items, as_text};
use kinds::{Key, Resource};

use super::result::Health;
use crate::routing::index::{Index, TunnelSource};
use crate::routing::model::{NOT_FOUND, SERVICE, WatchScope};

/// What a rule does with a request.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Backend {
    /// It answers 404, because no route matches.
    NotFound,
    /// It answers with this status, as its manifest asks.
    Status(String),
    /// It answers with this status in place of a backend.
    Failing(String, Box<Health>),
    Service(Key, Option<u16>),
    /// It passes it to this address outside the cluster.
    Outside(String),
}

#[derive(Debug)]
pub(super) enum Service<'s> {
    Unwatched,
    Missing,
    ExternalName(String),
    /// Has the names of its ports, unless it is headless or they are unknown, and its EndpointSlices if they are known.
    Found(Option<Vec<(u16, String)>>, Option<&'s [Slice]>),
}

/// An EndpointSlice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slice {
    /// The names of its ports.
    pub ports: Vec<String>,
    /// The Pod of each endpoint, and whether it serves.
    pub endpoints: Vec<(String, bool)>,
}

/// The Services of a cluster. Only those behind a rule are parsed.
#[derive(Debug)]
pub struct Services {
    /// `None` unless they are watched. A Service is then known only by its slices.
    stored: Option<BTreeMap<Key, Arc<[u8]>>>,
    scope: WatchScope,
    /// By Service.
    slices: BTreeMap<Key, Vec<Slice>>,
    /// Whether a Service without a slice has no endpoints. Otherwise they are unknown.
    has_all_slices: bool,
}

impl Services {
    /// Takes the Services that a command has listed, and their EndpointSlices.
    pub fn new<'r>(
        all: impl Iterator<Item = &'r Resource>,
        scope: WatchScope,
        slices: BTreeMap<Key, Vec<Slice>>,
    ) -> Self {
        let stored =
            all.filter_map(|service| Some((service.key(), serde_json::to_vec(service).ok()?.into())));
        Self { stored: Some(stored.collect()), scope, slices, has_all_slices: true }
    }

    /// Shares the operator's Services, and takes the slices that it has seen. Kubernetes keeps an empty slice for a Service
    /// that is scaled to zero.
    #[must_use]
    pub fn of_index(index: &Index, slices: BTreeMap<Key, Vec<Slice>>) -> Self {
        let stored = index.rows(SERVICE).map(|(key, row)| (key.clone(), Arc::clone(&row.bytes)));
        Self {
            stored: Some(stored.collect()),
            scope: index.topology.scope.clone(),
            slices,
            has_all_slices: false,
        }
    }

    /// Takes the slices that an operator without routes has seen.
    #[must_use]
    pub fn of_slices(slices: BTreeMap<Key, Vec<Slice>>) -> Self {
        Self { stored: None, scope: WatchScope::default(), slices, has_all_slices: false }
    }

    fn contains(&self, key: &Key) -> bool {
        self.stored.as_ref().map_or_else(|| self.slices.contains_key(key), |stored| stored.contains_key(key))
    }
}

/// What is needed to follow the `service` of a rule.
#[derive(Debug, Default)]
pub(super) struct Backends {
    /// `None` unless they are watched.
    pub(super) services: Option<Services>,
    pub(super) cluster_domain: String,
}

impl Backends {
    pub(super) fn service(&self, key: &Key) -> Service<'_> {
        let services = self.services.as_ref().filter(|services| !services.scope.excludes(&key.namespace));
        let Some(services) = services else { return Service::Unwatched };
        let slices = services.slices.get(key).map(Vec::as_slice);
        let Some(stored) = &services.stored else { return Service::Found(None, slices) };
        let Some(stored) = stored.get(key) else { return Service::Missing };
        let service: Resource = serde_json::from_slice(stored).unwrap_or_default();
        if let Some(name) = service.spec_str("/externalName") {
            return Service::ExternalName(name.to_owned());
        }
        let ports = as_items(&service.spec["ports"]).iter().filter_map(|port| {
            Some((u16::try_from(port["port"].as_u64()?).ok()?, as_text(&port["name"]).to_owned()))
        });
        let slices = slices.or(services.has_all_slices.then_some(&[]));
        Service::Found((service.spec["clusterIP"] != "None").then(|| ports.collect()), slices)
    }

    /// Reads the `service` of a rule.
    pub(super) fn resolve(&self, service: &str, tunnel: &TunnelSource) -> Backend {
        if service == NOT_FOUND {
            return Backend::NotFound;
        }
        if let Some(status) = service.strip_prefix("http_status:") {
            return Backend::Status(status.to_owned());
        }
        let Some((host, port)) = host_and_port(service) else { return Backend::Outside(service.to_owned()) };
        let existing = |key: Key| self.services.as_ref()?.contains(&key).then_some(key);
        let key = match (Vec::from_iter(host.splitn(4, '.')).as_slice(), tunnel) {
            ([name, namespace, "svc", rest @ ..], _)
                if rest.iter().all(|domain| *domain == self.cluster_domain) =>
            {
                Some(Key::new(*namespace, *name))
            }
            ([name, namespace], _) => existing(Key::new(*namespace, *name)),
            ([name], TunnelSource::Tunnel(tunnel)) => existing(Key::new(&tunnel.namespace, *name)),
            _ => None,
        };
        match (key, port) {
            (Some(key), _) => Backend::Service(key, port),
            (None, Some(port)) => Backend::Outside(format!("{host}:{port}")),
            (None, None) => Backend::Outside(host),
        }
    }
}

/// Reads a URL without a user. The port is `None` if it has none, and its scheme is not one of the web's.
fn host_and_port(url: &str) -> Option<(String, Option<u16>)> {
    let (scheme, rest) = url.split_once("://")?;
    let authority = rest.split(['/', '?', '#']).next().filter(|authority| !authority.is_empty())?;
    let written = authority.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
    let (host, port) = match (written, scheme) {
        (Some((host, port)), _) => (host, Some(port)),
        (None, "http" | "ws") => (authority, Some(80)),
        (None, "https" | "wss") => (authority, Some(443)),
        (None, _) => (authority, None),
    };
    Some((host.trim_end_matches('.').to_ascii_lowercase(), port))
}
