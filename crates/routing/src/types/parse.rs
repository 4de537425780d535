//! Parses the spec of a watched object.
//!
//! Absent and null fields get their default, as in other Kubernetes clients, and unused fields are ignored. A used field
//! of the wrong type is an error, so a malformed object is never mistaken for an empty one.

use kinds::Resource;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Returns the spec, or a message for the user.
pub fn spec<T: Default + DeserializeOwned>(object: &Resource) -> Result<T, String> {
    // The API server drops most nulls, so a copy is rarely needed.
    let spec = match has_null(&object.spec) {
        true => serde_json::from_value(without_nulls(&object.spec)),
        false => Option::deserialize(&object.spec),
    };
    spec.map(Option::unwrap_or_default).map_err(|error| format!("cannot parse the object: {error}"))
}

fn has_null(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(has_null),
        Value::Object(fields) => fields.values().any(has_null),
        other => other.is_null(),
    }
}

fn without_nulls(value: &Value) -> Value {
    match value {
        Value::Array(items) => items.iter().map(without_nulls).collect(),
        Value::Object(fields) => {
            let set = fields.iter().filter(|(_, value)| !value.is_null());
            set.map(|(name, value)| (name, without_nulls(value))).collect()
        }
        other => other.clone(),
    }
}
