//! Converts `observability.logs` between the spec and Cloudflare's settings. Only the members that a spec names count.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::json::{present, put};

/// The location in the spec, as `status.appliedFields` writes it.
const PATH: &str = "observability/logs";

/// The name of each member in the spec and in Cloudflare.
const MEMBERS: [(&str, &str); 5] = [
    ("destinations", "destinations"),
    ("enabled", "enabled"),
    ("headSamplingRate", "head_sampling_rate"),
    ("invocationLogs", "invocation_logs"),
    ("persist", "persist"),
];

/// Cloudflare and Kubernetes write the rate 1.0 as 1, which must not count as a change.
fn normalized(value: &Value) -> Value {
    value.as_f64().map_or_else(|| value.clone(), Value::from)
}

fn is_named(fields: &BTreeSet<String>, field: &str) -> bool {
    fields.contains(&format!("{PATH}/{field}"))
}

/// Returns the paths of the members that a spec names.
pub(super) fn fields(spec: &Value) -> impl Iterator<Item = String> {
    let paths = MEMBERS.iter().map(|(field, _)| format!("{PATH}/{field}"));
    paths.filter(|path| spec.pointer(&format!("/{path}")).is_some())
}

/// Returns the settings for a new Worker. The API requires `enabled` and `invocation_logs`.
pub(super) fn of(observability: &Value) -> Option<Value> {
    let logs = present(observability, "logs")?;
    let mut wire = json!({ "enabled": observability["enabled"], "invocation_logs": true });
    for (field, name) in MEMBERS.into_iter().filter(|(field, _)| !logs[field].is_null()) {
        wire[name] = normalized(&logs[field]);
    }
    Some(wire)
}

/// Writes the named members, and the required ones that it lacks, into a Worker's observability settings.
pub(super) fn apply(live: &mut Value, wanted: &Value, fields: &BTreeSet<String>) {
    for (field, name) in MEMBERS {
        if let Some(value) = present(&wanted["logs"], name)
            && (is_named(fields, field) || live["logs"][name].is_null())
        {
            put(live, &format!("/logs/{name}"), value.clone());
        }
    }
}

/// Returns the named members of a Worker's settings, as a spec writes them.
pub(super) fn shown(settings: &Value, fields: &BTreeSet<String>) -> Value {
    let named = MEMBERS.into_iter().filter(|(field, _)| is_named(fields, field));
    named.map(|(field, name)| (field, normalized(&settings["observability"]["logs"][name]))).collect()
}

/// Returns the members that neither have their default nor repeat the general setting.
pub(super) fn export(observability: &Value) -> Option<Value> {
    let rate = observability["head_sampling_rate"].as_f64().unwrap_or(1.0);
    let implied = json!({
        "destinations": [],
        "enabled": observability["enabled"] == true,
        "head_sampling_rate": rate,
        "invocation_logs": true,
        "persist": true,
    });
    let own = MEMBERS.into_iter().filter_map(|(field, name)| {
        let value = present(&observability["logs"], name)?;
        (normalized(value) != implied[name]).then(|| (field, value.clone()))
    });
    Some(own.collect::<Value>()).filter(|logs| *logs != json!({}))
}
