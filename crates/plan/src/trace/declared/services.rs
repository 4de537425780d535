//! Finds the Service behind a tunnel's rule.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::json::{as_items, as_text};
use kinds::{Key, Resource};

use crate::routing::index::{Index, TunnelSource};
use crate::routing::model::{NOT_FOUND, SERVICE, WatchScope};
use crate::trace::facts::{Backend, Facts, Service, Slice};

/// The Services of a cluster. Only those behind a rule are parsed.
#[derive(Debug)]
pub struct Services {
    stored: BTreeMap<Key, Arc<[u8]>>,
    scope: WatchScope,
    /// By Service. `None` if they were not read.
    slices: Option<BTreeMap<Key, Vec<Slice>>>,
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
        Self { stored: stored.collect(), scope, slices: Some(slices) }
    }

    /// Shares the operator's Services.
    #[must_use]
    pub fn of_index(index: &Index) -> Self {
        let stored = index.rows(SERVICE).map(|(key, row)| (key.clone(), Arc::clone(&row.bytes)));
        Self { stored: stored.collect(), scope: index.topology.scope.clone(), slices: None }
    }

    fn get(&self, key: &Key) -> Service {
        if self.scope.excludes(&key.namespace) {
            return Service::Unwatched;
        }
        let Some(stored) = self.stored.get(key) else { return Service::Missing };
        let service: Resource = serde_json::from_slice(stored).unwrap_or_default();
        if let Some(name) = service.spec_str("/externalName") {
            return Service::ExternalName(name.to_owned());
        }
        let ports = as_items(&service.spec["ports"]).iter().filter_map(|port| {
            Some((u16::try_from(port["port"].as_u64()?).ok()?, as_text(&port["name"]).to_owned()))
        });
        let mut ports = Vec::from_iter(ports);
        ports.shrink_to_fit();
        let slices = self.slices.as_ref().map(|slices| slices.get(key).cloned().unwrap_or_default());
        Service::Found((service.spec["clusterIP"] != "None").then_some(ports), slices)
    }
}

/// What is needed to read the `service` of a rule.
pub(super) struct Backends<'b> {
    pub(super) services: Option<&'b Services>,
    pub(super) cluster_domain: &'b str,
}

impl Backends<'_> {
    /// Reads the `service` of a rule, and adds the Service that it names to the facts.
    pub(super) fn resolve(&self, facts: &mut Facts, service: &str, tunnel: &TunnelSource) -> Backend {
        if service == NOT_FOUND {
            return Backend::NotFound;
        }
        if let Some(status) = service.strip_prefix("http_status:") {
            return Backend::Status(status.to_owned());
        }
        let Some((host, port)) = host_and_port(service) else { return Backend::Outside(service.to_owned()) };
        let existing =
            |key: Key| self.services.filter(|services| services.stored.contains_key(&key)).map(|_| key);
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
            (Some(key), _) => {
                self.add(facts, &key);
                Backend::Service(key, port)
            }
            (None, Some(port)) => Backend::Outside(format!("{host}:{port}")),
            (None, None) => Backend::Outside(host),
        }
    }

    pub(super) fn add(&self, facts: &mut Facts, key: &Key) {
        if let Some(services) = self.services {
            facts.services.entry(key.clone()).or_insert_with(|| services.get(key));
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
