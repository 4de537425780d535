//! Reads which requests a route's spec asks for, whether or not kflare can serve them.

use std::collections::BTreeMap;

use kinds::json::{as_items, as_text, items};
use kinds::{Key, Resource};
use serde_json::Value;

use super::gateway::rules::redirects_to_https;
use crate::routing::model::{Path, PathKind};

/// A path of a route, with the backends that its rule names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DeclaredPath {
    /// As the manifest writes it.
    pub(crate) text: String,
    /// The text that its requests start with.
    pub(crate) start: String,
    pub(crate) is_exact: bool,
    /// Each with its port, if that is a number.
    pub(crate) services: Vec<(Key, Option<u16>)>,
}

impl DeclaredPath {
    pub(crate) fn new(text: &str, path_type: &str, services: Vec<(Key, Option<u16>)>) -> Self {
        let kind = match path_type {
            "Exact" => PathKind::Exact,
            "Prefix" | "PathPrefix" | "" => PathKind::Prefix,
            _ => PathKind::Expression,
        };
        let start = format!("/{}", Path::new(kind, text).literal_start().trim_start_matches('/'));
        Self { text: text.to_owned(), start, is_exact: kind == PathKind::Exact, services }
    }
}

/// Returns the paths of an Ingress or an HTTPRoute by host. A host has none if its rule has no paths, or only redirects to
/// HTTPS.
pub(crate) fn declared_paths(route: &Resource) -> BTreeMap<&str, Vec<DeclaredPath>> {
    let service = |namespace: &Value, name: &Value, port: &Value| {
        let namespace = namespace.as_str().unwrap_or(&route.metadata.namespace);
        Some((Key::new(namespace, name.as_str()?), port.as_u64().and_then(|port| u16::try_from(port).ok())))
    };
    let of_ingress = |backend: &Value| {
        let named = &backend["service"];
        Vec::from_iter(service(&Value::Null, &named["name"], &named["port"]["number"]))
    };
    let (mut by_host, mut for_all_hosts) = (BTreeMap::<_, Vec<_>>::new(), Vec::new());
    for rule in items(&route.spec, "rules") {
        if let Some(host) = rule["host"].as_str() {
            by_host.entry(host).or_default().extend(as_items(&rule["http"]["paths"]).iter().map(|entry| {
                DeclaredPath::new(
                    as_text(&entry["path"]),
                    as_text(&entry["pathType"]),
                    of_ingress(&entry["backend"]),
                )
            }));
        } else if rule.get("http").is_none() && !redirects_to_https(items(rule, "filters")) {
            let backends = items(rule, "backendRefs").iter().filter(|backend| backend["weight"] != 0);
            let services =
                Vec::from_iter(backends.filter_map(|backend| {
                    service(&backend["namespace"], &backend["name"], &backend["port"])
                }));
            let paths = items(rule, "matches").iter().map(|entry| &entry["path"]);
            let without_match = items(rule, "matches").is_empty().then_some(&Value::Null);
            for_all_hosts.extend(paths.chain(without_match).map(|path| {
                DeclaredPath::new(
                    path["value"].as_str().unwrap_or("/"),
                    as_text(&path["type"]),
                    services.clone(),
                )
            }));
        }
    }
    if let Some(backend) = route.spec.get("defaultBackend") {
        let default = DeclaredPath::new("/", "Prefix", of_ingress(backend));
        by_host.values_mut().for_each(|paths| paths.push(default.clone()));
    }
    for host in items(&route.spec, "hostnames").iter().filter_map(Value::as_str) {
        by_host.insert(host, for_all_hosts.clone());
    }
    by_host.remove("");
    by_host
}
