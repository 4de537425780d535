//! Converts the bindings in a WorkerScript's spec to Cloudflare's format, keeping secret values apart.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::applied::APPLIED_SECRETS;
use super::migrations;
use crate::Resource;
use crate::hash::short_hash;
use crate::json::{items, present, text, without};
use crate::table::{Parents, Source, SpecError, invalid};
use crate::upload::{HIDDEN, Inputs};

/// The binding type of a secret.
pub(super) const SECRET: &str = "secret_text";

/// The binding type of a key for Web Crypto.
const KEY: &str = "secret_key";

pub(super) fn is_secret(binding: &Value) -> bool {
    [SECRET, KEY].contains(&text(binding, "type"))
}

/// Returns a binding without the members that Cloudflare derives from the others.
pub(super) fn writable(live: &Value) -> Value {
    match text(live, "type") {
        "d1" => {
            with(without(live, &["id"]), "database_id", live["database_id"].as_str().or(live["id"].as_str()))
        }
        "durable_object_namespace" if live["class_name"].is_string() => without(live, &["namespace_id"]),
        "service" if matches!(text(live, "environment"), "" | "production") => {
            without(live, &["environment"])
        }
        "ai" => without(live, &["project"]),
        _ => live.clone(),
    }
}

/// The bindings of one upload.
#[derive(Default)]
pub(super) struct Bound {
    /// The bindings in the order of their names, with a placeholder for each secret value.
    pub(super) bindings: Vec<Value>,
    /// The secret values, each with the JSON pointer of its placeholder in the upload's metadata.
    pub(super) secrets: Vec<(String, String)>,
    /// A hash of each secret value, by binding name.
    pub(super) hashes: BTreeMap<String, String>,
}

pub(super) fn of(spec: &Value, parents: &Parents<'_>, inputs: &Inputs) -> Result<Bound, SpecError> {
    let mut sorted: Vec<(usize, &Value)> = items(spec, "bindings").iter().enumerate().collect();
    sorted.sort_by_key(|(_, binding)| text(binding, "name"));
    let mut bound = Bound::default();
    for (position, binding) in sorted {
        let (name, place) = (text(binding, "name"), format!("bindings[{position}]"));
        let (raw, selector) = (raw(binding, &place)?, present(binding, "secretKeyRef"));
        let mut wire = raw
            .or(encoded(binding, &place)?)
            .or_else(|| selector.map(|_| json!({ "type": SECRET })))
            .or_else(|| public(binding, parents, &place))
            .ok_or_else(|| invalid(&place, "has no value; set one"))?;
        if let Some(selector) = selector {
            let (value, hash) = secret(name, selector, inputs, &place)?;
            let member = if wire["type"] == KEY { "key_base64" } else { "text" };
            bound.secrets.push((format!("/bindings/{}/{member}", bound.bindings.len()), value));
            bound.hashes.insert(name.to_owned(), hash);
            wire[member] = json!(HIDDEN);
        }
        wire["name"] = json!(name);
        bound.bindings.push(wire);
    }
    Ok(bound)
}

fn encoded(binding: &Value, place: &str) -> Result<Option<Value>, SpecError> {
    let Some(text) = binding["jsonText"].as_str() else { return Ok(None) };
    let value: Value = serde_json::from_str(text).map_err(|error| {
        let problem = crate::json::syntax_problem(text, &error);
        invalid(
            &format!("{place}.jsonText"),
            format!("is not JSON: line {}: {problem}, or use plainText", error.line()),
        )
    })?;
    Ok(Some(json!({ "type": "json", "json": value })))
}

/// Returns a binding that is given in Cloudflare's format. Plans and logs show it, so it must hold no secret.
fn raw(binding: &Value, place: &str) -> Result<Option<Value>, SpecError> {
    let Some(raw) = present(binding, "raw") else { return Ok(None) };
    let has_selector = present(binding, "secretKeyRef").is_some();
    let has_value = ["text", "key_base64", "key_jwk"].iter().any(|name| raw.get(name).is_some());
    let problem = match text(raw, "type") {
        "" => "has no type; set one, such as type: ai",
        "inherit" => "cannot have the type inherit; kflare keeps the bindings that the spec has never named",
        SECRET | KEY if has_value || !has_selector => {
            "must not hold a secret; put the value in a Secret and set secretKeyRef"
        }
        _ if has_selector && !is_secret(raw) => {
            "takes a secretKeyRef only with the type secret_key; remove one of them"
        }
        _ if raw.get("name").is_some_and(|name| *name != binding["name"]) => {
            "has another name than its binding; remove it"
        }
        _ => return Ok(Some(raw.clone())),
    };
    Err(invalid(&format!("{place}.raw"), problem))
}

/// Returns a Secret's value and its hash. The hash is keyed with the Secret's random UID, so that someone who can read
/// only the WorkerScript cannot test guesses against it.
fn secret(
    binding: &str,
    selector: &Value,
    inputs: &Inputs,
    place: &str,
) -> Result<(String, String), SpecError> {
    let (name, key) = (text(selector, "name"), text(selector, "key"));
    let data = inputs.get(&(Source::Secret, name.to_owned()));
    let value = data.and_then(|data| Some((data, std::str::from_utf8(data.entries.get(key)?).ok()?)));
    let Some((data, value)) = value else {
        let problem =
            format!("{key} of Secret {name} is not UTF-8 text; encode the value, for example as base64");
        return Err(invalid(&format!("{place}.secretKeyRef"), problem));
    };
    let hash = match data.assumed.as_ref().and_then(|hashes| hashes[binding].as_str()) {
        Some(recorded) => recorded.to_owned(),
        None => short_hash([data.metadata.uid.as_bytes(), key.as_bytes(), value.as_bytes()]),
    };
    Ok((value.to_owned(), hash))
}

/// Converts any binding other than a secret.
pub(crate) fn public(binding: &Value, parents: &Parents<'_>, place: &str) -> Option<Value> {
    let target = |field: &str| parents.get(format!("{place}.{field}").as_str());
    let given = |field: &str| binding.get(field).and_then(Value::as_str);
    let id = |field: &str, kind: &str| crate::kind(kind)?.shown_id(target(field)?);
    let name = |field: &str| target(field)?.spec_str("/name");
    if let Some(value) = given("plainText") {
        return Some(json!({ "type": "plain_text", "text": value }));
    }
    if let Some(value) = present(binding, "json") {
        return Some(json!({ "type": "json", "json": value }));
    }
    if let Some(id) = given("kvNamespaceID").or_else(|| id("kvNamespaceRef", "KVNamespace")) {
        return Some(json!({ "type": "kv_namespace", "namespace_id": id }));
    }
    if let Some(id) = given("d1DatabaseID").or_else(|| id("d1DatabaseRef", "D1Database")) {
        return Some(json!({ "type": "d1", "database_id": id }));
    }
    if let Some(id) = id("hyperdriveRef", "Hyperdrive") {
        return Some(json!({ "type": "hyperdrive", "id": id }));
    }
    if let Some(queue) = given("queueName").or_else(|| name("queueRef")) {
        return Some(json!({ "type": "queue", "queue_name": queue }));
    }
    if let Some(bucket) = given("r2BucketName").or_else(|| name("r2BucketRef")) {
        let jurisdiction =
            given("r2Jurisdiction").or_else(|| target("r2BucketRef")?.spec_str("/jurisdiction"));
        let wire = json!({ "type": "r2_bucket", "bucket_name": bucket });
        return Some(with(wire, "jurisdiction", jurisdiction.filter(|it| *it != "default")));
    }
    if let Some(object) = present(binding, "durableObject") {
        let wire = json!({ "type": "durable_object_namespace", "class_name": object["className"] });
        return Some(with(wire, "script_name", object["scriptName"].as_str()));
    }
    let service = present(binding, "service")?;
    let wire = json!({ "type": "service", "service": text(service, "name") });
    Some(with(wire, "entrypoint", service.get("entrypoint").and_then(Value::as_str)))
}

/// Whether a Worker's settings bind the object `id` of a resource of `kind`.
pub(crate) fn binds(settings: &Value, kind: &str, resource: &Resource, id: &str) -> bool {
    let jurisdiction = |of: &Value| present(of, "jurisdiction").filter(|it| *it != "default").cloned();
    items(settings, "bindings").iter().any(|binding| match (kind, text(binding, "type")) {
        ("KVNamespace", "kv_namespace") => binding["namespace_id"] == id,
        ("D1Database", "d1") => binding["database_id"] == id || binding["id"] == id,
        ("Hyperdrive", "hyperdrive") => binding["id"] == id,
        ("WorkerScript", _) => binding["service"] == id || binding["script_name"] == id,
        ("Queue", "queue") => binding["queue_name"] == resource.spec["name"],
        ("R2Bucket", "r2_bucket") => {
            binding["bucket_name"] == id && jurisdiction(binding) == jurisdiction(&resource.spec)
        }
        _ => false,
    })
}

/// Returns the secrets that were set outside kflare, and the Durable Objects whose storage is deleted with the Worker.
pub(super) fn unmanaged(resource: &Resource, settings: &Value) -> Vec<(&'static str, String)> {
    let is_own = |name: &str| {
        resource.status[APPLIED_SECRETS].get(name).is_some()
            || items(&resource.spec, "bindings").iter().any(|own| own["name"] == name)
    };
    let part = |binding: &Value| match (text(binding, "type"), text(binding, "name")) {
        (SECRET | KEY, name) if !is_own(name) => Some(("secret", name.to_owned())),
        ("durable_object_namespace", name)
            if ["", text(&resource.spec, "name")].contains(&text(binding, "script_name")) =>
        {
            Some(("Durable Object", name.to_owned()))
        }
        _ => None,
    };
    let mut parts: Vec<_> = items(settings, "bindings").iter().filter_map(part).collect();
    if parts.iter().all(|(word, _)| *word == "secret") {
        parts.extend(migrations::unbound_classes(&resource.spec, settings));
    }
    parts
}

fn with(mut wire: Value, field: &str, value: Option<&str>) -> Value {
    if let Some(value) = value {
        wire[field] = json!(value);
    }
    wire
}
