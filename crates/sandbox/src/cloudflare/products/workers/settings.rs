//! Validates the settings in an upload's metadata, and fills in the defaults that a read reports.

use serde_json::{Value, json};

use super::bindings::array;
use super::durable_objects::is_live;
use super::error::{WorkerError, invalid};
use super::script::{only, overlaid};
use crate::cloudflare::products::one_of;

fn texts(metadata: &Value, name: &str) -> Result<Value, WorkerError> {
    let items = array(metadata, name)?;
    if items.iter().all(Value::is_string) {
        Ok(items.into())
    } else {
        Err(invalid(format!("{name} must hold strings.")))
    }
}

/// The versioned settings. Those that an upload omits are dropped.
pub(super) fn versioned(metadata: &Value) -> Result<Value, WorkerError> {
    let models = ["standard", "bundled", "unbound"];
    let usage_model = one_of(&metadata["usage_model"], &models, invalid("usage_model is not valid."))?;
    let runtime = json!({
        "compatibility_flags": texts(metadata, "compatibility_flags")?,
        "usage_model": usage_model.unwrap_or("standard"),
    });
    let date = &metadata["compatibility_date"];
    let is_date = |text: &str| text.parse::<jiff::civil::Date>().is_ok_and(|date| date.to_string() == text);
    if !date.is_null() && !date.as_str().is_some_and(is_date) {
        return Err(invalid(format!("Invalid compatibility date: {date}")));
    }
    let objects = ["annotations", "cache_options", "exports", "limits", "placement"];
    if let Some(name) = objects.iter().find(|name| !metadata[name].is_null() && !metadata[name].is_object()) {
        return Err(invalid(format!("{name} must be an object.")));
    }
    if !metadata["annotations"]["workers/triggered_by"].is_null() {
        return Err(invalid("The annotation workers/triggered_by is read-only."));
    }
    let others = ["compatibility_date", "containers", "package_dependencies"];
    let mut runtime = overlaid(runtime, &[&only(metadata, &objects), &only(metadata, &others)]);
    if let Some(exports) = runtime.get_mut("exports").and_then(Value::as_object_mut) {
        exports.retain(|_, export| is_live(export));
    }
    Ok(runtime)
}

/// Applies the unversioned settings that `given` has, and keeps the others.
pub(super) fn apply(settings: &mut Value, given: &Value) -> Result<(), WorkerError> {
    if !given["logpush"].is_null() {
        settings["logpush"] =
            given["logpush"].as_bool().ok_or_else(|| invalid("logpush must be a boolean."))?.into();
    }
    if given.get("tags").is_some() {
        settings["tags"] = texts(given, "tags")?;
    }
    for name in ["tail_consumers", "streaming_tail_consumers"] {
        if given.get(name).is_some() {
            settings[name] = array(given, name)?.into();
        }
    }
    if given["observability"].is_null() {
        return Ok(());
    }
    // Wrangler sends `logs` or `traces` alone, if its configuration has nothing else.
    let mut observability = json!({ "enabled": false });
    json_patch::merge(&mut observability, &given["observability"]);
    if !observability["enabled"].is_boolean() {
        return Err(invalid("observability.enabled must be a boolean."));
    }
    let rate = &mut observability["head_sampling_rate"];
    if rate.is_null() {
        *rate = 1.into();
    }
    if !rate.as_f64().is_some_and(|rate| (0.0..=1.0).contains(&rate)) {
        return Err(invalid("observability.head_sampling_rate must be between 0 and 1."));
    }
    settings["observability"] = observability;
    Ok(())
}

/// Completes the `observability` of a Worker that is read.
pub(super) fn with_defaults(mut worker: Value) -> Value {
    if let Some(given) = worker.get_mut("observability") {
        let (enabled, rate) = (&given["enabled"], &given["head_sampling_rate"]);
        let logs = json!({ "enabled": enabled, "head_sampling_rate": rate, "persist": true, "invocation_logs": true });
        let traces = json!({ "enabled": false, "head_sampling_rate": 1, "persist": true });
        let mut complete = json!({ "redact_query_string": false, "logs": logs, "traces": traces });
        json_patch::merge(&mut complete, given);
        *given = complete;
    }
    worker
}
