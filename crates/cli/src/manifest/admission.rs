//! Applies a manifest to an in-memory API server that has kflare's CRDs, to get the defaulting, pruning, validation and
//! merging of `kubectl apply` without writing to a real cluster.

use std::sync::LazyLock;

use jiff::Timestamp;
use sandbox::clock::Clock;
use sandbox::kubernetes::{ApiServer, SharedCrds, Status};
use serde_json::{Value, json};

use super::Manifest;
use super::apply::{self, strip_server_fields};
use super::validation::ValidationError;

/// The annotation in which kubectl stores the last applied manifest.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// The top-level fields that hold an object's content. Secrets and ConfigMaps have no spec.
const CONTENT: [&str; 4] = ["spec", "data", "binaryData", "type"];

/// The seed for the server's UIDs, which never appear in the output.
const SEED: u64 = 0;

/// kflare's CRDs, for an in-memory API server.
pub(crate) static CRDS: LazyLock<SharedCrds> =
    LazyLock::new(|| SharedCrds::new(kinds::CRDS.iter().filter_map(|crd| serde_json::from_str(crd).ok())));

/// An in-memory API server that validates and merges manifests one at a time.
pub(crate) struct Admission {
    server: ApiServer,
}

impl Admission {
    /// Creates a server with kflare's CRDs installed.
    /// Fails if the server rejects the CRDs, which is a bug.
    pub(crate) fn new(now: Timestamp) -> Result<Self, Status> {
        let server = ApiServer::new(Clock::starting_at(now), SEED);
        CRDS.install_in(&server)?;
        Ok(Self { server })
    }

    /// Installs CRDs, or replaces the installed ones.
    pub(crate) fn install(&self, crds: &[Value]) -> Result<(), Status> {
        self.server.install_crds(crds)
    }

    /// Creates a namespace, so that manifests can be applied in it.
    pub(crate) fn namespace(&self, name: &str) {
        let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
        // If this fails, applying the first object in the namespace reports the error.
        let _ = self.server.apply(namespace);
    }

    /// Applies a manifest over `base`, the object in the cluster, and returns the result.
    ///
    /// # Errors
    /// Returns a [`ValidationError`] with the API server's message.
    pub(crate) fn apply(&self, manifest: &Manifest, base: Option<&Value>) -> Result<Value, ValidationError> {
        if let Some(base) = base {
            self.seed(base).map_err(|status| {
                let complaint = format!(
                    "the object in the cluster is invalid under the CRD of this kflare version; \
                     check whether the cluster's CRDs are outdated ({})",
                    status.message
                );
                ValidationError::of(manifest, &complaint)
            })?;
        }
        let asked = strip_server_fields(manifest.object.clone());
        apply::of_any_size(&self.server, asked, ApiServer::apply_strictly)
            .map_err(|status| ValidationError::read(manifest, &status))
    }

    /// Like [`Self::apply`] for a new object, but the server keeps neither the object nor its events.
    pub(crate) fn check(&self, manifest: &Manifest) -> Result<Value, ValidationError> {
        let stored = self.apply(manifest, None)?;
        let text = |pointer: &str| stored.pointer(pointer).and_then(Value::as_str);
        let (kind, name) = (text("/kind").unwrap_or_default(), text("/metadata/name").unwrap_or_default());
        self.server
            .delete(kind, text("/metadata/namespace"), name)
            .map_err(|status| ValidationError::read(manifest, &status))?;
        self.server.compact();
        Ok(stored)
    }

    /// Copies an object from the cluster into the in-memory server.
    fn seed(&self, base: &Value) -> Result<(), Status> {
        let text = |pointer: &str| base.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
        let (kind, namespace, name) = (text("/kind"), text("/metadata/namespace"), text("/metadata/name"));
        let (labels, annotations) = (&base["metadata"]["labels"], &base["metadata"]["annotations"]);
        let mut annotations = annotations.clone();
        let last_applied = annotations.get(LAST_APPLIED).map(clean_last_applied).unwrap_or_default();
        annotations[LAST_APPLIED] = last_applied;
        let mut object = json!({
            "apiVersion": base["apiVersion"], "kind": kind, "spec": {},
            "metadata": {
                "name": name, "namespace": namespace, "labels": labels,
                "finalizers": base["metadata"]["finalizers"],
            },
        });
        for (field, value) in CONTENT.into_iter().filter_map(|field| Some((field, base.get(field)?))) {
            object[field] = value.clone();
        }
        apply::of_any_size(&self.server, without_null(object), ApiServer::apply)?;
        // Restore the cluster's last-applied annotation, because it decides which fields a manifest removes. The other
        // annotations are patched in too, because some are valid only on update: an Ingress cannot be created with both
        // the class annotation and `ingressClassName`.
        let patch = json!({ "metadata": { "annotations": annotations } });
        self.server.patch(kind, Some(namespace), name, patch).map(drop)
    }
}

/// Strips server-set fields from the last-applied annotation. Invalid JSON is returned unchanged, for the API server to
/// handle.
fn clean_last_applied(text: &Value) -> Value {
    let object = text.as_str().and_then(|text| serde_json::from_str::<Value>(text).ok());
    object.map_or_else(|| text.clone(), |object| json!(strip_server_fields(object).to_string()))
}

/// Removes null and empty metadata fields, which a client would not send.
fn without_null(mut object: Value) -> Value {
    if let Some(metadata) = object["metadata"].as_object_mut() {
        metadata.retain(|_, value| !value.is_null() && value != "");
    }
    object
}
