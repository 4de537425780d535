//! Decodes Kubernetes objects and reduces them to the fields that planning needs.
//!
//! Also has stateless helpers that resolve references, hash objects to detect changes, and compute JSON merge patches.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hasher};
use std::io;

use json_patch::merge;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use kinds::resource::Meta;
use kinds::table::{Scope, SecretReference};
use kinds::{Key, Kind, Reason, Resource, names};
use kube::core::{ApiResource, DynamicResourceScope, GroupVersionKind};
use kube::{Api, Client};
use model::finding::{Remark, has_remark};
use model::rollback::has_lost_fields;
use routing::connector::Target;
use routing::types::Watched;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The annotation in which kubectl stores a copy of the object. It makes up half of the object's size and is never
/// read.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// An object of any kflare kind.
///
/// Unlike kube's `DynamicObject`, it avoids serde's `flatten`, which would buffer every object twice, and drops unknown
/// top-level fields while decoding. `spec` and `status` are untyped JSON, so that no object stored by the API server
/// can fail to decode and stop a watch.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Object {
    /// `metadata`.
    pub metadata: ObjectMeta,
    /// `spec`.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub spec: Value,
    /// `status`.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub status: Value,
}

impl kube::Resource for Object {
    type DynamicType = ApiResource;
    type Scope = DynamicResourceScope;

    fn kind(dt: &ApiResource) -> Cow<'_, str> {
        dt.kind.as_str().into()
    }

    fn group(dt: &ApiResource) -> Cow<'_, str> {
        dt.group.as_str().into()
    }

    fn version(dt: &ApiResource) -> Cow<'_, str> {
        dt.version.as_str().into()
    }

    fn plural(dt: &ApiResource) -> Cow<'_, str> {
        dt.plural.as_str().into()
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}

impl From<Object> for Resource {
    fn from(object: Object) -> Self {
        Self { metadata: meta(object.metadata), spec: object.spec, status: object.status }
    }
}

/// Returns the metadata that planning needs. Managed fields, owner references and kubectl's last-applied annotation are
/// dropped.
#[must_use]
pub fn meta(meta: ObjectMeta) -> Meta {
    let mut annotations = meta.annotations.unwrap_or_default();
    annotations.remove(LAST_APPLIED);
    Meta {
        name: meta.name.unwrap_or_default(),
        namespace: meta.namespace.unwrap_or_default(),
        uid: meta.uid.unwrap_or_default(),
        resource_version: meta.resource_version.unwrap_or_default(),
        generation: meta.generation.unwrap_or_default(),
        creation_timestamp: meta.creation_timestamp.map(|time| time.0),
        deletion_timestamp: meta.deletion_timestamp.map(|time| time.0),
        finalizers: meta.finalizers.unwrap_or_default(),
        labels: meta.labels.unwrap_or_default(),
        annotations,
    }
}

/// Returns kube's `ApiResource` for a kind.
#[must_use]
pub fn api_resource(kind: &Kind) -> ApiResource {
    ApiResource {
        group: names::GROUP.to_owned(),
        version: names::VERSION.to_owned(),
        api_version: names::API_VERSION.to_owned(),
        kind: kind.name.to_owned(),
        plural: kind.plural.to_owned(),
    }
}

/// Returns the API for a kind, scoped to the key's namespace if the kind is namespaced.
#[must_use]
pub fn api(client: &Client, kind: &Kind, key: &Key) -> Api<Object> {
    let resource = api_resource(kind);
    match kind.scope {
        Scope::Cluster => Api::all_with(client.clone(), &resource),
        Scope::Namespaced => Api::namespaced_with(client.clone(), &key.namespace, &resource),
    }
}

/// Returns the token Secret that the spec references, and the data key within it.
#[must_use]
pub fn token_place(reference: &SecretReference, resource: &Resource) -> Option<(Key, String)> {
    let field = |name: &str| {
        resource.spec_str(&format!("/{}/{name}", reference.field)).filter(|value| !value.is_empty())
    };
    let namespace = field("namespace").unwrap_or(&resource.metadata.namespace);
    Some((Key::new(namespace, field("name")?), field("key").unwrap_or(reference.default_key).to_owned()))
}

/// Hashes the fields whose change triggers a reconcile of the object itself. Comparing this hash with the expected one
/// filters out the watch events for kflare's own writes.
#[must_use]
pub fn fingerprint(resource: &Resource) -> u64 {
    let Meta { uid, generation, deletion_timestamp, finalizers, labels, annotations, .. } =
        &resource.metadata;
    let spec = (generation, has_lost_fields(resource));
    digest(&(uid, spec, deletion_timestamp, finalizers, labels, annotations, &resource.status))
}

/// Hashes the fields whose change triggers a reconcile of the objects that reference this one.
#[must_use]
pub fn visible(kind: &Kind, resource: &Resource) -> u64 {
    let Meta { uid, generation, .. } = &resource.metadata;
    // Observed children go on while their parent has drifted, and all go on after an edit that Cloudflare has ignored.
    let is_usable = (resource.has_reason(Reason::DriftDetected), has_remark(resource, Remark::NotApplied));
    let state = (resource.ready(), is_usable, has_lost_fields(resource));
    // A policy that is misplaced on an account protects the account's resources.
    let policies = kind.secret.map(|_| model::protective::on_account(&resource.metadata).count());
    digest(&(uid, generation, resource.is_deleting(), state, known_object(kind, resource), policies))
}

/// Hashes what the status says about the Cloudflare object, as far as it matters to the children.
#[must_use]
pub fn known_object(kind: &Kind, resource: &Resource) -> u64 {
    // Include the Cloudflare plan from the status. It limits the children's batch size and can be changed in the
    // dashboard.
    let below =
        kinds::KINDS.iter().filter(|below| below.parent().is_some_and(|parent| parent.kind == kind.name));
    let bounds: Vec<_> = below.filter_map(|below| resource.status_str(below.routes.batch?.plan)).collect();
    // Where the name is the ID, only the creation time shows that the object was recreated, without its children.
    let created = kind.status.iter().find(|field| field.wire == kind.identity.created);
    let object = (kind.shown_id(resource), created.and_then(|field| resource.status_str(field.status)));
    digest(&(object, bounds))
}

/// Hashes the spec fields that are sent to Cloudflare, for a kind whose resources can share an object.
#[must_use]
pub fn shared_spec(kind: &Kind, resource: &Resource) -> Option<u64> {
    let sent = kind.fields.iter().filter(|field| !field.wire.is_empty());
    kind.is_shared().then(|| digest(&Vec::from_iter(sent.map(|field| resource.spec.get(field.name)))))
}

/// Hashes the immutable spec fields of a resource: its name, and its type if it has one.
#[must_use]
pub fn wants(kind: &Kind, resource: &Resource) -> u64 {
    let lasting = kind.fields.iter().filter(|field| field.immutable);
    let wanted: Vec<String> = lasting
        .map(|field| resource.spec.get(field.name).and_then(Value::as_str).unwrap_or_default().to_lowercase())
        .collect();
    digest(&wanted)
}

/// Returns true if the status reports a conflicting Cloudflare object, that there is none to adopt, or that the object
/// awaits a successor. Another resource with the same name can resolve each, and also a wait for its hostname.
#[must_use]
pub fn is_blocked_by_cloudflare(kind: &Kind, resource: &Resource) -> bool {
    let odds = [
        kind.identity.conflict,
        Reason::AlreadyExists,
        Reason::NotFound,
        Reason::AwaitingSuccessor,
        Reason::HostNotAllowed,
    ];
    let waits = [
        kind.after.map(|(_, reason)| reason),
        kind.hooks.exposure.opens.map(|_| Reason::InUse),
        kind.balancing.map(|_| Reason::HostNotServed),
    ];
    odds.into_iter().chain(waits.into_iter().flatten()).any(|odds| resource.has_reason(odds))
}

/// Returns `base` with `patch`, a JSON merge patch of the whole object, applied.
#[must_use]
pub fn patched(base: &Resource, patch: &Value) -> Option<Resource> {
    let mut whole = serde_json::to_value(base).ok()?;
    merge(&mut whole, patch);
    serde_json::from_value(whole).ok()
}

/// The merge patch that turns `from` into `to`; `None` when they are equal.
#[must_use]
pub fn difference(from: &Value, to: &Value) -> Option<Value> {
    if from == to {
        return None;
    }
    let (Value::Object(from), Value::Object(to)) = (from, to) else { return Some(to.clone()) };
    let mut patch = serde_json::Map::new();
    for name in from.keys().filter(|name| !to.contains_key(*name)) {
        patch.insert(name.clone(), Value::Null);
    }
    for (name, value) in to {
        let before = from.get(name).unwrap_or(&Value::Null);
        if let Some(value) = difference(before, value) {
            patch.insert(name.clone(), value);
        }
    }
    Some(Value::Object(patch))
}

/// Labels of an object's metadata.
#[must_use]
pub fn labels(meta: &ObjectMeta) -> BTreeMap<String, String> {
    meta.labels.clone().unwrap_or_default()
}

/// The labels of a Namespace, with its protective annotations.
#[must_use]
pub fn namespace_labels(metadata: &ObjectMeta) -> BTreeMap<String, String> {
    model::protective::namespace_labels(meta(metadata.clone()))
}

/// Hashes a value's JSON. The hash is stable within one process. Maps are sorted, so equal values have equal JSON.
pub(super) fn digest(value: &impl Serialize) -> u64 {
    struct Sink(DefaultHasher);
    impl io::Write for Sink {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.write(bytes);
            Ok(bytes.len())
        }
        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    let mut sink = Sink(DefaultHasher::new());
    // Neither the sink nor the serialisation of these values can fail.
    let _ = serde_json::to_writer(&mut sink, value);
    sink.0.finish()
}

/// The group, version and plural name of a watched kind, for use with a dynamic `kube::Api`.
#[must_use]
pub fn watched_resource(of: Watched) -> ApiResource {
    let (group, version) = of.api_version.split_once('/').unwrap_or(("", of.api_version));
    ApiResource::from_gvk_with_plural(
        &GroupVersionKind::gvk(group, version, of.kind),
        &of.plural.to_lowercase(),
    )
}

/// The group, version and plural name of a connector object, for use with a dynamic `kube::Api`.
#[must_use]
pub fn connector_resource(target: Target) -> ApiResource {
    let (group, plural) = match target {
        Target::Secret => ("", "secrets"),
        Target::Deployment => ("apps", "deployments"),
        Target::Budget => ("policy", "poddisruptionbudgets"),
    };
    let api_version = if group.is_empty() { "v1".to_owned() } else { format!("{group}/v1") };
    ApiResource {
        group: group.to_owned(),
        version: "v1".to_owned(),
        api_version,
        kind: target.kind().to_owned(),
        plural: plural.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_difference_applied_gives_the_target() {
        let table = [
            (json!({"a": 1, "b": {"c": 2, "d": 3}}), json!({"a": 1, "b": {"d": 4}, "e": [1]})),
            (Value::Null, json!({"a": {"b": 1}})),
            (json!({"a": [1, 2]}), json!({"a": [2]})),
            (json!({"a": 1}), json!({})),
        ];
        for (from, to) in table {
            let mut merged = from.clone();
            merge(&mut merged, &difference(&from, &to).unwrap());
            assert_eq!(merged, to);
            assert_eq!(difference(&to, &to), None);
        }
    }

    #[test]
    fn an_echo_differs_only_in_what_counts() {
        let mut resource = Resource::default();
        let before = fingerprint(&resource);
        resource.metadata.resource_version = "7".to_owned();
        assert_eq!(fingerprint(&resource), before);
        for change in [
            json!({"metadata": {"labels": {"a": "b"}}}),
            json!({"metadata": {"generation": 2}}),
            json!({"metadata": {"finalizers": ["x"]}}),
            json!({"status": {"a": 1}}),
            json!({"metadata": {"annotations": {"a": "b"}}}),
            json!({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}}),
        ] {
            assert_ne!(fingerprint(&patched(&resource, &change).unwrap()), before, "{change}");
        }
    }
}
