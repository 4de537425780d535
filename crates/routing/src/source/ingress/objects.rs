//! The fields of an Ingress that kflare uses.

use std::collections::BTreeSet;

use kinds::{Key, Resource};
use serde::Deserialize;

use crate::types::{BackendPort, Role, Watched};

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Spec {
    pub(super) ingress_class_name: Option<String>,
    pub(super) default_backend: Option<Backend>,
    pub(super) rules: Vec<IngressRule>,
    pub(super) tls: Vec<serde_json::Value>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct IngressRule {
    pub(super) host: String,
    pub(super) http: Option<Http>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Http {
    pub(super) paths: Vec<PathEntry>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct PathEntry {
    pub(super) path: String,
    pub(super) path_type: String,
    pub(super) backend: Backend,
}

/// An Ingress backend. One without a Service is a resource backend, which a tunnel cannot route to.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Backend {
    pub(super) service: Option<ServiceBackend>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct ServiceBackend {
    pub(super) name: String,
    pub(super) port: BackendPort,
}

/// The class or the Services of an Ingress, even of one that cannot be parsed.
pub(super) fn references(Resource { metadata, spec, .. }: &Resource, of: Watched) -> BTreeSet<Key> {
    if of.role != Role::Backend {
        return spec["ingressClassName"]
            .as_str()
            .filter(|_| of.kind == super::INGRESS_CLASS.kind)
            .map(|name| Key::new("", name))
            .into_iter()
            .collect();
    }
    let rules = spec["rules"].as_array().into_iter().flatten();
    let paths = rules.filter_map(|rule| rule["http"]["paths"].as_array()).flatten();
    let backends = paths.map(|path| &path["backend"]).chain([&spec["defaultBackend"]]);
    let names = backends.filter_map(|backend| backend["service"]["name"].as_str());
    names.map(|name| Key::new(&metadata.namespace, name)).collect()
}
