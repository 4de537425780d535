//! Prepares an upload that replaces an existing Worker: preserves what the spec does not manage, and lists the changes.

use serde_json::{Map, Value, json};

use super::applied::{APPLIED_CODE, APPLIED_SECRETS, Applied};
use super::bindings::{is_secret, writable};
use super::{logs, migrations, settings, source_maps};
use crate::Resource;
use crate::json::{items, overlay, present, sorted_texts, text, without};
use crate::upload::{Change, Existing, HIDDEN, Upload};

/// The members of a binding that are its value. Only the spec decides them.
const NEVER_KEPT: [&str; 2] = ["text", "json"];

/// The strings of a binding that can change while its other members still apply.
const OPTIONS: [&str; 3] = ["destination_address", "entrypoint", "key_base64"];

/// Shown in place of code or secrets that kflare did not upload, and therefore cannot compare.
const UNKNOWN: &str = "(uploaded outside kflare)";

pub(super) fn replace(upload: &mut Upload, existing: &Existing<'_>) -> Result<Vec<Change>, String> {
    let (applied, bound) = (Applied::of(existing), items(existing.settings, "bindings"));
    let is_named =
        |live: &Value| items(&upload.metadata, "bindings").iter().any(|it| it["name"] == live["name"]);
    let (managed, foreign): (Vec<&Value>, Vec<&Value>) =
        bound.iter().partition(|live| is_named(live) || applied.has_binding(live));
    ensure_format_fits(upload, existing.wire, &foreign)?;
    for wanted in upload.metadata["bindings"].as_array_mut().into_iter().flatten() {
        if let Some(live) = bound.iter().find(|live| has_same_target(live, wanted)) {
            let mut kept = without(&writable(live), &NEVER_KEPT);
            applied.remove_dropped(&mut kept, &upload.fields);
            overlay(&mut kept, wanted);
            *wanted = kept;
        }
    }
    settings::preserve(upload, existing, &applied)?;
    let mut changes = changes(upload, existing, &managed);
    changes.extend(source_maps::preserve(upload, existing.build, &applied)?);
    changes.extend(migrations::narrow(&mut upload.metadata, existing.wire)?);
    if changes.is_empty() {
        // Only the modification time shows that something changed, such as the value of a secret.
        changes.push(("deployment", json!(UNKNOWN), json!("(uploaded from the spec)")));
    }
    if let Some(bindings) = upload.metadata["bindings"].as_array_mut().filter(|_| !foreign.is_empty()) {
        bindings.extend(foreign.iter().map(|binding| json!({ "type": "inherit", "name": binding["name"] })));
        // Otherwise Cloudflare silently drops a binding that it cannot inherit.
        upload.query = Some(("bindings_inherit", "strict"));
    }
    Ok(changes)
}

/// The strings of a binding say what it binds. The options for one target may be wrong for another.
fn has_same_target(live: &Value, wanted: &Value) -> bool {
    let mut strings = wanted.as_object().into_iter().flatten().filter(|(_, value)| value.is_string());
    live["name"] == wanted["name"]
        && strings.all(|(name, value)| OPTIONS.contains(&name.as_str()) || writable(live)[name] == *value)
}

/// Fails if the Worker has something that the spec's format cannot have.
fn ensure_format_fits(upload: &Upload, wire: &Value, foreign: &[&Value]) -> Result<(), String> {
    let has_code = ["handlers", "named_handlers"].iter().any(|name| !items(wire, name).is_empty());
    if upload.files.is_empty() && (wire["has_assets"] != true || has_code && wire["has_modules"] != false) {
        return Err("spec.format is assets, but the Worker has code, which the upload would lose, or no static assets; \
                    remove spec.format and add the code".to_owned());
    }
    let is_file = |it: &&&Value| matches!(text(it, "type"), "wasm_module" | "text_blob" | "data_blob");
    match foreign.iter().find(is_file).filter(|_| upload.metadata.get("body_part").is_none()) {
        Some(file) => Err(format!(
            "the upload would lose the binding {} of the type {}; set spec.format to serviceWorker, or remove the \
             binding from the Worker",
            file["name"], file["type"]
        )),
        None => Ok(()),
    }
}

pub(super) fn leftovers(upload: &Upload, resource: &Resource, settings: Option<&Value>) -> Vec<String> {
    let has =
        |of: &Value, name: &str| items(of, "bindings").iter().any(|binding| text(binding, "name") == name);
    let applied = resource.status[APPLIED_SECRETS].as_object().into_iter().flat_map(Map::keys);
    let omitted = applied.filter(|name| !has(&upload.metadata, name));
    omitted.filter(|name| settings.is_none_or(|settings| has(settings, name))).cloned().collect()
}

fn changes(upload: &Upload, existing: &Existing<'_>, bound: &[&Value]) -> Vec<Change> {
    let Existing { resource, wire, settings, .. } = *existing;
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
        ("logpush", json!(settings["logpush"] == true), json!(metadata["logpush"] == true)),
        ("observability.logs", logs::shown(settings, &upload.fields), logs::shown(metadata, &upload.fields)),
    ];
    if let Some(wanted) = present(metadata, "observability") {
        changes.push(("observability", observability(&settings["observability"]), observability(wanted)));
    }
    changes.retain(|(_, from, to)| from != to);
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

fn shown(binding: &Value, is_hidden: bool) -> Value {
    let mut shown = writable(binding);
    if is_hidden || is_secret(binding) {
        shown = without(&shown, &["json", "key_base64", "key_jwk"]);
        shown["text"] = json!(HIDDEN);
    }
    shown
}
