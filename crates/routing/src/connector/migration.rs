//! Transfers field ownership of connector objects from STRRL's ingress controller to kflare.
//!
//! That controller writes with `Update`. Rewriting its `managedFields` entries as an `Apply` by kflare lets server-side
//! apply remove fields that are no longer desired. client-go's `csaupgrade` package does the same.

use kinds::names::connector::PREDECESSOR;
use kinds::names::{APPLIED_HASH, FIELD_MANAGER};
use serde_json::{Map, Value, json};

use super::managers::{is_our_apply, is_whole};

/// Returns `managedFields` with the entries of STRRL's ingress controller merged into kflare's, or `None` if it has no
/// entries.
pub(super) fn migrated(object: &Value) -> Option<Value> {
    let entries = object["metadata"]["managedFields"].as_array()?;
    let (moved, mut kept): (Vec<&Value>, Vec<&Value>) = entries.iter().partition(|entry| is_old(entry));
    let first = moved.first()?;
    let ours = kept.iter().position(|entry| is_our_apply(entry)).map(|at| kept.remove(at));
    let mut fields = Map::new();
    for entry in moved.iter().copied().chain(ours) {
        merge(&mut fields, &entry["fieldsV1"]);
    }
    // Giving up this annotation records that the merged fields did not come from kflare's last apply.
    let annotations = fields.get_mut("f:metadata").and_then(|metadata| metadata.get_mut("f:annotations"));
    if let Some(Value::Object(annotations)) = annotations
        && annotations.remove(&format!("f:{APPLIED_HASH}")).is_some()
    {
        // A field without children would count as owned as a whole.
        annotations.insert(".".to_owned(), json!({}));
    }
    let mut entry = json!({
        "manager": FIELD_MANAGER,
        "operation": "Apply",
        "apiVersion": first["apiVersion"],
        "fieldsType": "FieldsV1",
        "fieldsV1": fields,
    });
    if let Some(time) = first.get("time") {
        entry["time"] = time.clone();
    }
    let entries: Vec<Value> = kept.into_iter().cloned().chain([entry]).collect();
    Some(Value::Array(entries))
}

/// Returns whether a field manager other than kflare and STRRL's ingress controller owns the given spec field.
pub(super) fn has_other_manager(object: &Value, field: &str) -> bool {
    let entries = object["metadata"]["managedFields"].as_array();
    entries.into_iter().flatten().any(|entry| {
        let manager = entry["manager"].as_str().unwrap_or_default();
        manager != FIELD_MANAGER && manager != PREDECESSOR && entry["fieldsV1"]["f:spec"].get(field).is_some()
    })
}

fn is_old(entry: &Value) -> bool {
    entry["manager"] == PREDECESSOR && entry["operation"] == "Update" && is_whole(entry)
}

fn merge(into: &mut Map<String, Value>, from: &Value) {
    for (name, value) in from.as_object().into_iter().flatten() {
        match into.get_mut(name) {
            Some(Value::Object(known)) => merge(known, value),
            _ => {
                into.insert(name.clone(), value.clone());
            }
        }
    }
}
