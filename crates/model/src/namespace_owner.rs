//! Makes the Namespace a second owner of what kflare generates for a resource.
//!
//! A foreground deletion, which Argo CD uses, collects a resource's dependents at once, even if the resource itself has to
//! wait. One with another owner survives that, and kflare deletes it when the resource goes.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::protective::NAMESPACE_UID;

/// The kind in the owner reference.
pub const KIND: &str = "Namespace";

/// Returns the owner reference to a Namespace, if the operator watches it.
#[must_use]
pub fn reference(name: &str, labels: Option<&BTreeMap<String, String>>) -> Option<Value> {
    Some(json!({ "apiVersion": "v1", "kind": KIND, "name": name, "uid": labels?.get(NAMESPACE_UID)? }))
}
