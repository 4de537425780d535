//! Reads which requests an Ingress asks for, whether or not kflare can serve them.

use kinds::json::{as_items, as_text, items};
use kinds::{Key, Resource};
use model::path::PathKind;
use serde_json::Value;

use crate::source::{DeclaredPath, DeclaredPaths, Port};

pub(super) fn read(ingress: &Resource) -> DeclaredPaths<'_> {
    let services = |backend: &Value| {
        let (name, port) = (backend["service"]["name"].as_str(), &backend["service"]["port"]);
        let port = port["number"]
            .as_u64()
            .map_or_else(|| Port::Name(as_text(&port["name"]).to_owned()), Port::Number);
        Vec::from_iter(name.map(|name| (Key::new(&ingress.metadata.namespace, name), port)))
    };
    let path = |entry: &Value| {
        let kind = match as_text(&entry["pathType"]) {
            "Exact" => PathKind::Exact,
            "Prefix" | "" => PathKind::Prefix,
            _ => PathKind::Expression,
        };
        DeclaredPath::new(as_text(&entry["path"]), kind, services(&entry["backend"]))
    };
    let mut by_host = DeclaredPaths::new();
    for rule in items(&ingress.spec, "rules") {
        if let Some(host) = rule["host"].as_str().filter(|host| !host.is_empty()) {
            by_host.entry(host).or_default().extend(as_items(&rule["http"]["paths"]).iter().map(path));
        }
    }
    if let Some(backend) = ingress.spec.get("defaultBackend") {
        let default = DeclaredPath::new("/", PathKind::Prefix, services(backend));
        by_host.values_mut().for_each(|paths| paths.push(default.clone()));
    }
    by_host
}
