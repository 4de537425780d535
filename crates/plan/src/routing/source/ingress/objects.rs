//! Parses the fields of Ingresses, Services and IngressClasses that kflare uses.
//!
//! Absent and null fields get their default, and unused fields are ignored. A used field of the wrong type is a parse
//! error, so a malformed object is never mistaken for an empty one.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::Key;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Deserializer};
use serde_json::Value;

/// The JSON of an object does not match the schema of its kind.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("cannot parse the object: {0}")]
pub struct ParseError(pub String);

/// An Ingress.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Ingress {
    /// The name, timestamps and annotations.
    #[serde(deserialize_with = "or_default")]
    pub metadata: Metadata,
    #[serde(deserialize_with = "or_default")]
    pub(crate) spec: Spec,
}

/// The metadata fields that kflare uses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Metadata {
    #[serde(deserialize_with = "or_default")]
    name: String,
    #[serde(deserialize_with = "or_default")]
    namespace: String,
    creation_timestamp: Option<String>,
    deletion_timestamp: Option<String>,
    /// `metadata.annotations`.
    #[serde(deserialize_with = "or_default")]
    pub annotations: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Spec {
    pub(crate) ingress_class_name: Option<String>,
    pub(crate) default_backend: Option<Backend>,
    #[serde(deserialize_with = "or_default")]
    pub(crate) rules: Vec<Rule>,
    #[serde(deserialize_with = "or_default")]
    tls: Vec<IgnoredAny>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct Rule {
    #[serde(deserialize_with = "or_default")]
    pub(crate) host: String,
    pub(crate) http: Option<Http>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct Http {
    #[serde(deserialize_with = "or_default")]
    pub(crate) paths: Vec<PathEntry>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct PathEntry {
    #[serde(deserialize_with = "or_default")]
    pub(crate) path: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) path_type: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) backend: Backend,
}

/// An Ingress backend. One without a Service is a resource backend, which a tunnel cannot route to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct Backend {
    pub(crate) service: Option<ServiceBackend>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct ServiceBackend {
    #[serde(deserialize_with = "or_default")]
    pub(crate) name: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) port: BackendPort,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct BackendPort {
    #[serde(deserialize_with = "or_default")]
    pub(crate) name: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) number: i64,
}

/// A Service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Service {
    #[serde(deserialize_with = "or_default")]
    pub(crate) spec: ServiceSpec,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct ServiceSpec {
    #[serde(rename = "type", deserialize_with = "or_default")]
    kind: String,
    #[serde(rename = "clusterIP", deserialize_with = "or_default")]
    cluster_ip: String,
    #[serde(deserialize_with = "or_default")]
    external_name: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) ports: Vec<ServicePort>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct ServicePort {
    #[serde(deserialize_with = "or_default")]
    pub(crate) name: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) port: i64,
    pub(crate) target_port: Option<TargetPort>,
    pub(crate) protocol: Option<String>,
    pub(crate) app_protocol: Option<String>,
}

/// The port of a Service's Pods.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(untagged)]
pub(crate) enum TargetPort {
    Number(i64),
    Name(String),
}

/// An IngressClass.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct IngressClass {
    #[serde(deserialize_with = "or_default")]
    pub(crate) spec: ClassSpec,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct ClassSpec {
    #[serde(deserialize_with = "or_default")]
    pub(crate) controller: String,
    pub(crate) parameters: Option<Parameters>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Parameters {
    #[serde(deserialize_with = "or_default")]
    pub(crate) api_group: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) kind: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) name: String,
    #[serde(deserialize_with = "or_default")]
    pub(crate) namespace: String,
}

impl Ingress {
    /// Parses an Ingress from JSON.
    pub fn read(object: &Value) -> Result<Self, ParseError> {
        read(object)
    }

    /// Whether the Ingress has a `tls` section, which tunnels do not use.
    pub(crate) const fn has_tls(&self) -> bool {
        !self.spec.tls.is_empty()
    }
}

impl Service {
    /// Parses a Service from JSON.
    pub fn read(object: &Value) -> Result<Self, ParseError> {
        read(object)
    }

    /// Whether the Service has `clusterIP: None`.
    pub(crate) fn is_headless(&self) -> bool {
        self.spec.cluster_ip == "None"
    }

    /// The target of an ExternalName Service, without a trailing dot.
    pub(crate) fn external_name(&self) -> Option<&str> {
        let ServiceSpec { kind, external_name, .. } = &self.spec;
        let name = external_name.strip_suffix('.').unwrap_or(external_name);
        (kind == "ExternalName" || (kind.is_empty() && !name.is_empty())).then_some(name)
    }
}

impl IngressClass {
    /// Parses an IngressClass from JSON.
    pub fn read(object: &Value) -> Result<Self, ParseError> {
        read(object)
    }
}

impl Metadata {
    /// Extracts the namespace, name and timestamps from an object that cannot be parsed as a whole.
    #[must_use]
    pub fn salvage(object: &Value) -> Self {
        let text = |pointer| object.pointer(pointer).and_then(Value::as_str).map(str::to_owned);
        Self {
            name: text("/metadata/name").unwrap_or_default(),
            namespace: text("/metadata/namespace").unwrap_or_default(),
            creation_timestamp: text("/metadata/creationTimestamp"),
            deletion_timestamp: text("/metadata/deletionTimestamp"),
            annotations: BTreeMap::new(),
        }
    }

    /// Namespace and name.
    #[must_use]
    pub fn key(&self) -> Key {
        Key::new(self.namespace.clone(), self.name.clone())
    }

    /// The creation time. An object without a valid one is treated as the newest.
    #[must_use]
    pub fn created(&self) -> Timestamp {
        self.creation_timestamp.as_deref().and_then(|text| text.parse().ok()).unwrap_or(Timestamp::MAX)
    }

    /// Whether it is being deleted.
    #[must_use]
    pub const fn is_going(&self) -> bool {
        self.deletion_timestamp.is_some()
    }

    /// The value of an annotation.
    #[must_use]
    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.annotations.get(key).map(String::as_str)
    }
}

fn read<T: DeserializeOwned>(object: &Value) -> Result<T, ParseError> {
    T::deserialize(object).map_err(|error| ParseError(error.to_string()))
}

/// Deserializes null as the default value, as other Kubernetes clients do.
fn or_default<'de, D: Deserializer<'de>, T: Default + Deserialize<'de>>(json: D) -> Result<T, D::Error> {
    Ok(Option::deserialize(json)?.unwrap_or_default())
}
