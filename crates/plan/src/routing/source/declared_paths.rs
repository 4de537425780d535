//! Reads which requests a route's spec asks for, whether or not kflare can serve them.

use std::collections::BTreeMap;

use kinds::json::{as_items, as_text, items};
use kinds::{Key, Resource};
use serde_json::Value;

use super::gateway::grant;
use super::gateway::rules::redirects_to_https;
use crate::routing::model::{Path, PathKind, SERVICE, matches_all};

/// A path of a route, with the backends that its rule names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DeclaredPath {
    /// As the manifest writes it.
    pub(crate) text: String,
    /// The text that its requests start with.
    pub(crate) start: String,
    pub(crate) kind: PathKind,
    pub(crate) services: Vec<(Key, Port)>,
}

/// The port of a Service, as a rule names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Port {
    Number(u64),
    Name(String),
}

impl DeclaredPath {
    pub(crate) fn new(text: &str, kind: PathKind, services: Vec<(Key, Port)>) -> Self {
        let is_root = kind == PathKind::Expression && matches_all(Some(text));
        let path = if is_root { Path::new(PathKind::Prefix, "/") } else { Path::new(kind, text) };
        let start = format!("/{}", path.literal_start().trim_start_matches('/'));
        Self { text: text.to_owned(), start, kind: path.kind, services }
    }

    /// Whether both match the same requests.
    pub(crate) fn is_same_path(&self, other: &Self) -> bool {
        match (self.kind, other.kind) {
            (PathKind::Expression, PathKind::Expression) => {
                self.text.trim_start_matches('^') == other.text.trim_start_matches('^')
            }
            (own, others) => own == others && self.start == other.start,
        }
    }
}

fn kind_of(path_type: &Value) -> PathKind {
    match as_text(path_type) {
        "Exact" => PathKind::Exact,
        "Prefix" | "PathPrefix" | "" => PathKind::Prefix,
        _ => PathKind::Expression,
    }
}

/// Returns the paths of an Ingress or an HTTPRoute by host. A host has none if its rule has no paths, or only redirects to
/// HTTPS.
pub(crate) fn declared_paths(route: &Resource) -> BTreeMap<&str, Vec<DeclaredPath>> {
    let of_ingress = |backend: &Value| {
        let (name, port) = (backend["service"]["name"].as_str(), &backend["service"]["port"]);
        let port = port["number"]
            .as_u64()
            .map_or_else(|| Port::Name(as_text(&port["name"]).to_owned()), Port::Number);
        Vec::from_iter(name.map(|name| (Key::new(&route.metadata.namespace, name), port)))
    };
    let of_route = |backend: &Value| {
        Some((
            grant::target(route, backend, SERVICE.kind)?,
            Port::Number(backend["port"].as_u64().unwrap_or_default()),
        ))
    };
    let (mut by_host, mut for_all_hosts) = (BTreeMap::<_, Vec<_>>::new(), Vec::new());
    for rule in items(&route.spec, "rules") {
        if let Some(host) = rule["host"].as_str() {
            by_host.entry(host).or_default().extend(as_items(&rule["http"]["paths"]).iter().map(|entry| {
                DeclaredPath::new(
                    as_text(&entry["path"]),
                    kind_of(&entry["pathType"]),
                    of_ingress(&entry["backend"]),
                )
            }));
        } else if rule.get("http").is_none() && !redirects_to_https(items(rule, "filters")) {
            let backends = items(rule, "backendRefs").iter().filter(|backend| backend["weight"] != 0);
            let services = Vec::from_iter(backends.filter_map(of_route));
            let paths = items(rule, "matches").iter().map(|entry| &entry["path"]);
            let without_match = items(rule, "matches").is_empty().then_some(&Value::Null);
            for_all_hosts.extend(paths.chain(without_match).map(|path| {
                DeclaredPath::new(
                    path["value"].as_str().unwrap_or("/"),
                    kind_of(&path["type"]),
                    services.clone(),
                )
            }));
        }
    }
    if let Some(backend) = route.spec.get("defaultBackend") {
        let default = DeclaredPath::new("/", PathKind::Prefix, of_ingress(backend));
        by_host.values_mut().for_each(|paths| paths.push(default.clone()));
    }
    for host in items(&route.spec, "hostnames").iter().filter_map(Value::as_str) {
        by_host.insert(host, for_all_hosts.clone());
    }
    by_host.remove("");
    by_host
}
