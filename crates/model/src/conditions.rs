//! Edits the list of conditions in a resource's status.

use cf_api::sanitize::one_line;
use jiff::Timestamp;
use kinds::json::as_items;
use kinds::{Resource, names};
use serde_json::{Value, json};

use crate::finding::Remark;
use crate::limits;
use crate::message::{at_seconds, shortened};

/// Returns the time since which a condition has had this state.
pub fn transition_time(old: &Resource, name: &str, state: &str, now: Timestamp) -> Value {
    let mut conditions = as_items(&old.status["conditions"]).iter();
    let same = conditions.find(|condition| condition["type"] == name && condition["status"] == state);
    same.and_then(|same| same.get("lastTransitionTime").cloned()).unwrap_or_else(|| json!(at_seconds(now)))
}

/// Sets `Ready`, and sets or removes kflare's other conditions. Those of other writers are left unchanged.
pub fn set_conditions(status: &mut Value, ready: Value, others: [(&str, Option<Value>); 8]) {
    let mut list = match status["conditions"].take() {
        Value::Array(list) => list,
        _ => Vec::new(),
    };
    match list.iter_mut().find(|other| other["type"] == names::READY) {
        Some(old) => *old = ready,
        None => list.insert(0, ready),
    }
    for (name, condition) in others {
        set_condition(&mut list, name, condition);
    }
    status["conditions"] = Value::Array(list);
}

/// Sets or removes one condition, and keeps the order of the others.
pub fn set_condition(list: &mut Vec<Value>, name: &str, condition: Option<Value>) {
    match (list.iter().position(|other| other["type"] == name), condition) {
        (Some(old), Some(condition)) => list[old] = condition,
        (Some(old), None) => drop(list.remove(old)),
        (None, condition) => list.extend(condition),
    }
}

/// Builds the condition `Finding`.
pub fn finding_condition(old: &Resource, remark: Remark, message: &str, now: Timestamp) -> Value {
    json!({
        "type": names::FINDING_CONDITION,
        "status": "True",
        "reason": remark.name(),
        "message": shortened(&one_line(message, limits::MESSAGE_BYTES_MAX), limits::MESSAGE_BYTES_MAX),
        "observedGeneration": old.metadata.generation,
        "lastTransitionTime": transition_time(old, names::FINDING_CONDITION, "True", now),
    })
}

/// Whether a Tunnel's deletion waits for nothing but its cloudflared.
pub fn waits_for_connector(tunnel: &Resource) -> bool {
    tunnel.condition_of(names::AWAITING_CONNECTOR).is_some()
}
