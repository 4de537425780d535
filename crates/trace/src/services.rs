//! Finds the Service behind a tunnel's rule, with its endpoints.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::cloudflared::fixed_status;
use kinds::json::{as_items, as_text};
use kinds::{Key, Resource};
use routing::index::{Index, TunnelSource};
use routing::source::Port;
use routing::types::{NOT_FOUND, SERVICE, WatchScope};

use crate::state::Health;

/// The domains that private networks use, although they are not public top-level domains.
const PRIVATE_DOMAINS: [&str; 7] = ["corp", "home", "internal", "lan", "local", "localdomain", "test"];

/// What a rule does with a request.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Backend {
    /// It answers 404, because no route matches.
    NotFound,
    /// It answers with this status, as its manifest asks.
    Status(String),
    /// It answers with this status in place of a backend.
    Failing(String, Box<Health>),
    /// It answers 503, because its requests would reach another controller's route.
    Closed(Box<Health>),
    Service(Key, Option<u16>),
    /// It passes it to this address outside the cluster.
    Outside(String),
    /// It passes it to this address, which is outside the cluster unless it is the short name of this Service, which does not exist.
    Ambiguous {
        address: String,
        service: Key,
        is_likely: bool,
    },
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
    /// The namespaces that are known to exist.
    namespaces: BTreeSet<String>,
}

impl Services {
    /// Takes the Services that a command has listed, their EndpointSlices and the names of all namespaces.
    pub fn new<'r>(
        all: impl Iterator<Item = &'r Resource>,
        scope: WatchScope,
        slices: BTreeMap<Key, Vec<Slice>>,
        namespaces: BTreeSet<String>,
    ) -> Self {
        let stored =
            all.filter_map(|service| Some((service.key(), serde_json::to_vec(service).ok()?.into())));
        Self { stored: Some(stored.collect()), scope, slices, has_all_slices: true, namespaces }
    }

    /// Shares the operator's Services, and takes the slices that it has seen. Kubernetes keeps an empty slice for a Service
    /// that is scaled to zero.
    #[must_use]
    pub fn of_index(index: &Index, slices: BTreeMap<Key, Vec<Slice>>) -> Self {
        let stored = index.rows(SERVICE).map(|(key, row)| (key.clone(), Arc::clone(&row.bytes)));
        Self {
            stored: Some(stored.collect()),
            scope: index.topology().scope.clone(),
            slices,
            has_all_slices: false,
            namespaces: index.topology().namespaces.keys().cloned().collect(),
        }
    }

    /// Takes the slices that an operator without routes has seen.
    #[must_use]
    pub fn of_slices(slices: BTreeMap<Key, Vec<Slice>>) -> Self {
        Self {
            stored: None,
            scope: WatchScope::default(),
            slices,
            has_all_slices: false,
            namespaces: BTreeSet::new(),
        }
    }

    fn contains(&self, key: &Key) -> bool {
        self.stored.as_ref().map_or_else(|| self.slices.contains_key(key), |stored| stored.contains_key(key))
    }

    /// Whether a namespace exists, and its Services are known.
    fn has_namespace(&self, name: &str) -> bool {
        let (Some(stored), false) = (&self.stored, self.scope.excludes(name)) else { return false };
        // An operator may lack the right to watch Namespaces.
        self.namespaces.contains(name)
            || stored.range(Key::new(name, "")..).next().is_some_and(|(key, _)| key.namespace == name)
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

    /// Whether a rule's name for a port of a Service stands for this number.
    pub(super) fn is_port(&self, service: &Key, port: &Port, number: u16) -> bool {
        match port {
            Port::Number(own) => *own == u64::from(number),
            Port::Name(name) => {
                matches!(self.service(service), Service::Found(Some(ports), _) if ports.contains(&(number, name.clone())))
            }
        }
    }

    /// Reads the `service` of a rule.
    pub(super) fn resolve(&self, service: &str, tunnel: &TunnelSource) -> Backend {
        if service == NOT_FOUND {
            return Backend::NotFound;
        }
        if let Some(status) = fixed_status(service) {
            return Backend::Status(status.to_owned());
        }
        match host_and_port(service) {
            Some((host, port)) => self.resolve_name(&host, port, tunnel),
            None => Backend::Outside(service.to_owned()),
        }
    }

    /// Finds the Service that a hostname stands for in the cloudflared of a tunnel.
    pub(super) fn resolve_name(&self, host: &str, port: Option<u16>, tunnel: &TunnelSource) -> Backend {
        let name = host.trim_end_matches('.');
        let address = || port.map_or_else(|| name.to_owned(), |port| format!("{name}:{port}"));
        let services = self.services.as_ref();
        let (service, is_certain) = match (Vec::from_iter(name.splitn(4, '.')).as_slice(), tunnel) {
            ([name, namespace, "svc", rest @ ..], _)
                if rest.iter().all(|domain| *domain == self.cluster_domain) =>
            {
                return Backend::Service(Key::new(*namespace, *name), port);
            }
            // A final dot turns off the search in the cluster's domains.
            _ if name != host || name == "localhost" || name.starts_with('[') => {
                return Backend::Outside(address());
            }
            ([name, namespace], _) => (Key::new(*namespace, *name), !is_top_level_domain(namespace)),
            // It may also be a server in the search domain of the node.
            ([name], TunnelSource::Tunnel(tunnel)) => (Key::new(&tunnel.namespace, *name), false),
            _ => return Backend::Outside(address()),
        };
        let has_namespace = services.is_some_and(|services| services.has_namespace(&service.namespace));
        if services.is_some_and(|services| services.contains(&service)) || has_namespace && is_certain {
            Backend::Service(service, port)
        } else if !has_namespace && !is_certain {
            Backend::Outside(address())
        } else {
            Backend::Ambiguous { address: address(), service, is_likely: has_namespace }
        }
    }
}

fn is_top_level_domain(label: &str) -> bool {
    PRIVATE_DOMAINS.contains(&label) || psl::suffix(label.as_bytes()).is_some_and(|suffix| suffix.is_known())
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
    Some((host.to_ascii_lowercase(), port))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_name_is_a_service_if_it_can_be_nothing_else() {
        let namespaces = ["monitoring", "media", "home", "default"].map(str::to_owned).into();
        let services = Services::new(std::iter::empty(), WatchScope::default(), BTreeMap::new(), namespaces);
        let backends = Backends { services: Some(services), cluster_domain: "cluster.local".to_owned() };
        for (host, expected) in [
            ("grafana.monitoring.svc.cluster.local.", "service"),
            ("grafana.monitoring", "service"),
            ("grafana.monitoring.", "outside"),
            ("jellyfin.media", "likely"),
            ("nas.home", "likely"),
            ("grafana", "likely"),
            ("grafana.deleted", "unlikely"),
            ("example.com", "outside"),
            ("localhost", "outside"),
            ("10.0.0.1", "outside"),
        ] {
            let found = match backends
                .resolve(&format!("http://{host}:80"), &TunnelSource::Tunnel(Key::new("default", "web")))
            {
                Backend::Service(..) => "service",
                Backend::Ambiguous { is_likely: true, .. } => "likely",
                Backend::Ambiguous { is_likely: false, .. } => "unlikely",
                _ => "outside",
            };
            assert_eq!(found, expected, "{host}");
        }
    }
}
