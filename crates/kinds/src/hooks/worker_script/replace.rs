//! Prepares an upload that replaces an existing Worker: preserves what the spec does not manage, and lists the changes.

use serde_json::{Map, Value, json};

use super::bindings::SECRET;
use super::{APPLIED_CODE, APPLIED_SECRETS, sorted_texts};
use crate::Resource;
use crate::hooks::json_field::{items, present, text};
use crate::upload::{Change, HIDDEN, Upload};

/// The binding types that no spec can restore if an upload drops them.
pub(super) const INHERITED: [&str; 3] = [SECRET, "secret_key", "assets"];

/// The settings that an upload resets unless it repeats them.
const PRESERVED: [&str; 5] = ["observability", "logpush", "tail_consumers", "tags", "limits"];

/// The fields that define a binding. Cloudflare adds others, such as a service's environment.
const BINDING_FIELDS: [&str; 11] = [
    "name",
    "type",
    "text",
    "json",
    "namespace_id",
    "database_id",
    "queue_name",
    "bucket_name",
    "jurisdiction",
    "service",
    "entrypoint",
];

/// Shown in place of code or secrets that kflare did not upload, and therefore cannot compare.
const UNKNOWN: &str = "(uploaded outside kflare)";

pub(super) fn replace(
    upload: &mut Upload,
    resource: &Resource,
    wire: &Value,
    settings: &Value,
) -> Vec<Change> {
    let wanted = items(&upload.metadata, "bindings");
    let is_foreign = |binding: &&Value| {
        let name = text(binding, "name");
        INHERITED.contains(&text(binding, "type"))
            && !wanted.iter().any(|own| text(own, "name") == name)
            && resource.status[APPLIED_SECRETS].get(name).is_none()
    };
    let (foreign, managed): (Vec<&Value>, Vec<&Value>) =
        items(settings, "bindings").iter().partition(is_foreign);
    let changes = changes(upload, resource, wire, settings, &managed);
    let inherited = foreign.iter().map(|binding| json!({ "type": "inherit", "name": binding["name"] }));
    if let Some(bindings) = upload.metadata["bindings"].as_array_mut() {
        bindings.extend(inherited);
    }
    preserve(&mut upload.metadata, wire, settings);
    changes
}

pub(super) fn leftovers(upload: &Upload, resource: &Resource, settings: Option<&Value>) -> Vec<String> {
    let has =
        |of: &Value, name: &str| items(of, "bindings").iter().any(|binding| text(binding, "name") == name);
    let applied = resource.status[APPLIED_SECRETS].as_object().into_iter().flat_map(Map::keys);
    let omitted = applied.filter(|name| !has(&upload.metadata, name));
    omitted.filter(|name| settings.is_none_or(|settings| has(settings, name))).cloned().collect()
}

fn preserve(metadata: &mut Value, wire: &Value, settings: &Value) {
    let is_set = |value: &&Value| ![json!(false), json!([]), json!({})].contains(value);
    for name in PRESERVED {
        if let (None, Some(value)) = (metadata.get(name), present(settings, name).filter(is_set)) {
            metadata[name] = value.clone();
        }
    }
    if settings["placement"]["mode"] == "smart" {
        metadata["placement"] = json!({ "mode": "smart" });
    }
    if wire["has_assets"] == true {
        metadata["keep_assets"] = json!(true);
    }
}

fn changes(
    upload: &Upload,
    resource: &Resource,
    wire: &Value,
    settings: &Value,
    bound: &[&Value],
) -> Vec<Change> {
    let (metadata, status) = (&upload.metadata, &resource.status);
    let is_own_code = wire["etag"] == status["cloudflareMetadata"]["etag"];
    let code = match present(status, APPLIED_CODE).filter(|_| is_own_code) {
        _ if wire.is_null() => Value::Null,
        Some(code) => code.clone(),
        None => json!(UNKNOWN),
    };
    let date = |of: &Value| json!(Some(text(of, "compatibility_date")).filter(|date| !date.is_empty()));
    let flags = |of: &Value| json!(sorted_texts(items(of, "compatibility_flags")));
    let (removed, added) = binding_changes(upload, resource, bound);
    let mut changes = vec![
        ("script", code, upload.receipt.get(APPLIED_CODE).cloned().unwrap_or_default()),
        ("compatibilityDate", date(settings), date(metadata)),
        ("compatibilityFlags", flags(settings), flags(metadata)),
        ("bindings", json!(removed), json!(added)),
    ];
    if let Some(wanted) = present(metadata, "observability") {
        changes.push(("observability", observability(&settings["observability"]), observability(wanted)));
    }
    changes.retain(|(_, from, to)| from != to);
    if changes.is_empty() {
        // Only the modification time shows that something changed, such as the value of a secret.
        changes.push(("deployment", json!(UNKNOWN), json!("(uploaded from the spec)")));
    }
    changes
}

fn observability(wire: &Value) -> Value {
    let percent = wire["head_sampling_rate"].as_f64().unwrap_or(1.0) * 100.0;
    let settings = json!({ "enabled": wire["enabled"] == true, "samplingPercent": percent.round() as u64 });
    if wire.is_null() { Value::Null } else { settings }
}

/// Returns the bindings that only the Worker has, and those that only the upload has.
fn binding_changes(upload: &Upload, resource: &Resource, bound: &[&Value]) -> (Vec<Value>, Vec<Value>) {
    let wanted = items(&upload.metadata, "bindings");
    let hashes = upload.receipt.get(APPLIED_SECRETS).unwrap_or(&Value::Null);
    // A variable that becomes a secret still holds the secret's value in Cloudflare's plain-text binding.
    let is_secret = |binding: &Value| {
        hashes.get(text(binding, "name")).is_some()
            || upload.secrets.iter().any(|(_, value)| binding["text"] == *value)
    };
    let mut old: Vec<Value> = bound.iter().map(|binding| shown(binding, is_secret(binding))).collect();
    old.sort_by(|a, b| text(a, "name").cmp(text(b, "name")));
    let is_rotated = |binding: &Value| {
        let name = text(binding, "name");
        hashes.get(name).is_some_and(|hash| *hash != resource.status[APPLIED_SECRETS][name])
    };
    let new = wanted.iter().map(|binding| {
        let mut shown = shown(binding, false);
        if is_rotated(binding) && old.contains(&shown) {
            shown["text"] = json!("(new value, hidden)");
        }
        shown
    });
    let new: Vec<Value> = new.collect();
    let only =
        |these: &[Value], others: &[Value]| these.iter().filter(|it| !others.contains(it)).cloned().collect();
    (only(&old, &new), only(&new, &old))
}

/// Reduces a binding to the fields that define it.
fn shown(binding: &Value, is_secret: bool) -> Value {
    let fields =
        BINDING_FIELDS.iter().filter_map(|name| Some(((*name).to_owned(), present(binding, name)?.clone())));
    let mut shown: Map<String, Value> = fields.collect();
    if is_secret || binding["type"] == SECRET {
        shown.remove("json");
        shown.insert("text".to_owned(), json!(HIDDEN));
    }
    Value::Object(shown)
}
