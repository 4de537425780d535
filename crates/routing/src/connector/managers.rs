//! Reads `metadata.managedFields` to tell a manual edit from a change by an admission policy.
//!
//! The API server assigns field ownership before it runs mutating admission. A value that a policy rewrote therefore
//! still belongs to kflare, while an edit by any other client takes the field away from kflare.

use kinds::names::{self, FIELD_MANAGER};
use serde_json::Value;

use super::step::Difference;
use super::subset::{differences, element_name, keys_of};

/// Returns the differences that an apply of `built` would fix, with the field manager that caused each.
///
/// If `built` is the manifest that kflare last applied, a field that kflare still owns has the value that the API
/// server chose for it, and applying again would change nothing.
pub(super) fn drift(built: &Value, live: &Value) -> Vec<Difference> {
    let is_same =
        |name: &str| built["metadata"]["annotations"][name] == live["metadata"]["annotations"][name];
    let is_applied = is_same(names::APPLIED_HASH) && is_same(names::TOKEN_HASH) && !was_migrated(live);
    let is_accepted = |path: &[String]| is_applied && is_ours(live, path);
    // The items of a list response omit `apiVersion` and `kind`.
    let is_envelope = |path: &[String]| matches!(path, [name] if name == "apiVersion" || name == "kind");
    let found = differences(built, live, &|path| is_envelope(path) || is_accepted(path));
    found.into_iter().map(|difference| attributed(difference, live)).collect()
}

/// Adds the other field manager that owns the field. A removed field has no owner, so the last writer is named.
pub(super) fn attributed(difference: Difference, live: &Value) -> Difference {
    let others = entries(live).filter(|entry| !is_our_apply(entry) && entry["subresource"] != "status");
    let rank = |entry: &&Value| (covers(&entry["fieldsV1"], &difference.segments), entry["time"].to_string());
    let manager = others.max_by_key(rank).and_then(|entry| entry["manager"].as_str()).map(str::to_owned);
    Difference { manager, ..difference }
}

/// Returns whether kflare's last apply owns the field.
fn is_ours(live: &Value, path: &[impl AsRef<str>]) -> bool {
    entries(live).any(|entry| is_our_apply(entry) && covers(&entry["fieldsV1"], path))
}

/// Returns whether the API server removes the field if kflare no longer applies it.
pub(super) fn is_only_ours(live: &Value, path: &[&str]) -> bool {
    is_ours(live, path) && entries(live).all(|entry| is_our_apply(entry) || !covers(&entry["fieldsV1"], path))
}

/// Returns whether kflare took over fields from STRRL's ingress controller and has not applied since. kflare then owns
/// values that it did not write, and its annotations may be out of date.
pub(super) fn was_migrated(live: &Value) -> bool {
    entries(live).any(is_our_apply) && !is_ours(live, &["metadata", "annotations", names::APPLIED_HASH])
}

pub(super) fn is_our_apply(entry: &Value) -> bool {
    entry["manager"] == FIELD_MANAGER && entry["operation"] == "Apply" && is_whole(entry)
}

pub(super) fn is_whole(entry: &Value) -> bool {
    entry["subresource"].as_str().unwrap_or_default().is_empty()
}

fn entries(live: &Value) -> impl Iterator<Item = &Value> {
    live["metadata"]["managedFields"].as_array().into_iter().flatten()
}

/// Returns whether a `fieldsV1` set contains the path. A field without children is owned as a whole.
fn covers(mut fields: &Value, path: &[impl AsRef<str>]) -> bool {
    let mut parent = "";
    for segment in path.iter().map(AsRef::as_ref) {
        let Some(children) = fields.as_object() else { return false };
        if children.is_empty() {
            return !parent.is_empty();
        }
        let is_element = |name: &str| {
            let key = name.strip_prefix("k:").and_then(|key| serde_json::from_str::<Value>(key).ok());
            key.zip(keys_of(parent)).is_some_and(|(key, keys)| element_name(&key, keys) == segment)
        };
        let is_it = |name: &str| name.strip_prefix("f:") == Some(segment) || is_element(name);
        let Some((_, child)) = children.iter().find(|(name, _)| is_it(name)) else { return false };
        (fields, parent) = (child, segment);
    }
    true
}
