//! Reads and writes the address in the status of an Ingress.

use kinds::Resource;
use serde_json::{Value, json};

/// The port that clients connect to.
const PORT: u16 = 443;

/// The first address. It is empty if its entry has neither a hostname nor an IP address.
pub(super) fn address(ingress: &Resource) -> Option<&str> {
    let entry = ingress.status.pointer("/loadBalancer/ingress/0")?;
    Some(entry.get("hostname").or(entry.get("ip")).and_then(Value::as_str).unwrap_or_default())
}

/// Sets `hostname` as the address if `is_served`, and removes it otherwise.
pub(super) fn with_address(ingress: &Resource, hostname: &str, is_served: bool) -> Option<Value> {
    let shown = ingress.status.pointer("/loadBalancer/ingress").and_then(Value::as_array);
    let (ours, others): (Vec<&Value>, Vec<&Value>) =
        shown.into_iter().flatten().partition(|one| one["hostname"] == hostname);
    if ours.is_empty() != is_served {
        return None;
    }
    let entry = || json!({ "hostname": hostname, "ports": [{ "port": PORT, "protocol": "TCP" }] });
    let entries = if is_served { json!([entry()]) } else { json!(others) };
    Some(json!({ "loadBalancer": { "ingress": entries } }))
}
