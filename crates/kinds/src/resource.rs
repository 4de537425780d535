//! An untyped representation of kflare's custom resources, with typed metadata and JSON spec and status. It lets one
//! reconciler handle all kinds without generics.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use arcstr::ArcStr;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{Reason, names};

/// Namespace and name; cluster-scoped objects have an empty namespace.
///
/// Clones share their text, because the cache and the work queue hold about a dozen keys of every resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Key {
    /// Empty for cluster-scoped objects.
    pub namespace: ArcStr,
    /// `metadata.name`.
    pub name: ArcStr,
}

impl Key {
    /// Creates the key of a namespaced object.
    pub fn new(namespace: impl Into<ArcStr>, name: impl Into<ArcStr>) -> Self {
        Self { namespace: namespace.into(), name: name.into() }
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.namespace.is_empty() {
            f.write_str(&self.name)
        } else {
            write!(f, "{}/{}", self.namespace, self.name)
        }
    }
}

/// The subset of object metadata that reconciliation uses.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Meta {
    /// `metadata.name`.
    pub name: String,
    /// Empty for cluster-scoped objects.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub namespace: String,
    /// `metadata.uid`, which distinguishes an object from an earlier one with the same name.
    pub uid: String,
    /// `metadata.resourceVersion`, used as the precondition of writes.
    pub resource_version: String,
    /// `metadata.generation`, incremented on every spec change.
    pub generation: i64,
    /// When the object was created.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub creation_timestamp: Option<Timestamp>,
    /// When deletion was requested.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deletion_timestamp: Option<Timestamp>,
    /// Finalizers that must be removed before the object is deleted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub finalizers: Vec<String>,
    /// Labels, including the one that holds the Cloudflare ID.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
    /// Annotations, including the user's policies and kflare's own bookkeeping.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub annotations: BTreeMap<String, String>,
}

/// A custom resource of any kflare kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Resource {
    /// The subset of `metadata` that reconciliation uses.
    pub metadata: Meta,
    /// `spec` as stored.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub spec: Value,
    /// `status` as stored; null when there is none.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub status: Value,
}

impl Meta {
    /// The value of an annotation, even if it is empty.
    #[must_use]
    pub fn raw_annotation(&self, key: &str) -> Option<&str> {
        self.annotations.get(key).map(String::as_str)
    }
}

impl Resource {
    /// Namespace and name.
    #[must_use]
    pub fn key(&self) -> Key {
        Key::new(&self.metadata.namespace, &self.metadata.name)
    }

    /// Whether deletion has been requested.
    #[must_use]
    pub fn is_deleting(&self) -> bool {
        self.metadata.deletion_timestamp.is_some()
    }

    /// Whether the resource has kflare's finalizer.
    #[must_use]
    pub fn has_finalizer(&self) -> bool {
        self.metadata.finalizers.iter().any(|finalizer| finalizer == names::FINALIZER)
    }

    /// The Cloudflare ID in a label.
    #[must_use]
    pub fn label(&self, key: &str) -> Option<&str> {
        let value = self.metadata.labels.get(key)?;
        let spec = self.spec.as_object().filter(|_| value.starts_with(names::HASHED_LABEL));
        let mut texts = spec.into_iter().flat_map(|spec| spec.values()).filter_map(Value::as_str);
        Some(texts.find(|name| names::id_to_label(name) == *value).unwrap_or(names::id_from_label(value)))
    }

    /// An annotation's value; an empty one counts as absent.
    #[must_use]
    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.metadata.raw_annotation(key).filter(|value| !value.is_empty())
    }

    /// A string field by JSON pointer below `spec`.
    #[must_use]
    pub fn spec_str(&self, pointer: &str) -> Option<&str> {
        self.spec.pointer(pointer).and_then(Value::as_str)
    }

    /// A string field by JSON pointer below `status`; an empty one counts as absent. Falls back to
    /// `status.cloudflareMetadata`, where the Go kflare stores fields that some kinds have directly in the status.
    #[must_use]
    pub fn status_str(&self, pointer: &str) -> Option<&str> {
        let field =
            self.status.pointer(pointer).or_else(|| self.status.get("cloudflareMetadata")?.pointer(pointer));
        field.and_then(Value::as_str).filter(|value| !value.is_empty())
    }

    /// The `Ready` condition's `status`: `True`, `False` or `Unknown`.
    #[must_use]
    pub fn ready(&self) -> Option<&str> {
        self.condition()?.get("status")?.as_str()
    }

    /// Whether the `Ready` condition has this reason.
    #[must_use]
    pub fn has_reason(&self, reason: Reason) -> bool {
        self.condition().is_some_and(|condition| condition["reason"] == reason.name())
    }

    /// The `Ready` condition.
    #[must_use]
    pub fn condition(&self) -> Option<&Value> {
        self.condition_of(names::READY)
    }

    /// The condition of this type.
    #[must_use]
    pub fn condition_of(&self, name: &str) -> Option<&Value> {
        self.status.get("conditions")?.as_array()?.iter().find(|condition| condition["type"] == name)
    }

    /// `status.observedGeneration`: the generation that the status describes.
    #[must_use]
    pub fn observed_generation(&self) -> Option<i64> {
        self.status.get("observedGeneration").and_then(Value::as_i64)
    }

    /// Whether the user has confirmed that data expires at this age or date. The annotation names the value, so that it
    /// confirms no later edit.
    #[must_use]
    pub fn confirms_expiry(&self, value: &str) -> bool {
        let confirmed = self.annotation(names::CONFIRM_EXPIRY).unwrap_or_default();
        confirmed.split(',').any(|entry| entry.trim() == value)
    }

    /// Names of the spec fields that kflare has written to Cloudflare (`status.appliedFields`).
    #[must_use]
    pub fn applied_fields(&self) -> BTreeSet<&str> {
        let fields = self.status.get("appliedFields").and_then(Value::as_array);
        fields.into_iter().flatten().filter_map(Value::as_str).collect()
    }
}
