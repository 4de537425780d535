//! Applies an object to an in-memory API server, even if it is too large for a client-side `kubectl apply`.
//!
//! A client-side apply copies the object into an annotation, and annotations are limited. Users apply long IP lists and
//! bundled Workers with `--server-side`.

use sandbox::kubernetes::{ApiServer, Status};
use serde_json::Value;

/// Kubernetes' limit on the total size of an object's annotations.
const ANNOTATIONS_BYTES_MAX: usize = 256 * 1024;

/// The entries that are kept of each list when an object is shortened, few enough to fit in the annotation.
const ENTRIES_KEPT: usize = 100;

/// The characters that are kept of each string. A multiple of 4, so that base64 stays valid.
const CHARACTERS_KEPT: usize = 1_024;

/// Metadata fields that only the API server sets.
const SERVER_FIELDS: &[&str] = &[
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "generation",
    "managedFields",
    "resourceVersion",
    "selfLink",
    "uid",
];

/// Removes the status and the server-set metadata from an object.
pub(crate) fn strip_server_fields(mut object: Value) -> Value {
    if let Some(members) = object.as_object_mut() {
        members.remove("status");
    }
    if let Some(metadata) = object.get_mut("metadata").and_then(Value::as_object_mut) {
        metadata.retain(|field, _| !SERVER_FIELDS.contains(&field.as_str()));
    }
    object
}

/// Whether the object needs `kubectl apply --server-side`.
pub(crate) fn is_too_large(object: &Value) -> bool {
    object.to_string().len() > ANNOTATIONS_BYTES_MAX
}

/// Applies an object with `apply`. A large one is applied in a shortened form, and then patched to its full content.
pub(crate) fn of_any_size(
    server: &ApiServer,
    object: Value,
    apply: fn(&ApiServer, Value) -> Result<Value, Status>,
) -> Result<Value, Status> {
    if !is_too_large(&object) {
        return apply(server, object);
    }
    let stored = apply(server, shortened(&object))?;
    let text = |pointer: &str| stored.pointer(pointer).and_then(Value::as_str);
    let (kind, name) = (text("/kind").unwrap_or_default(), text("/metadata/name").unwrap_or_default());
    server.patch(kind, text("/metadata/namespace"), name, object)
}

fn shortened(value: &Value) -> Value {
    match value {
        Value::String(text) => Value::String(text.chars().take(CHARACTERS_KEPT).collect()),
        Value::Array(entries) => entries.iter().take(ENTRIES_KEPT).map(shortened).collect(),
        Value::Object(members) => members.iter().map(|(name, it)| (name.clone(), shortened(it))).collect(),
        other => other.clone(),
    }
}
