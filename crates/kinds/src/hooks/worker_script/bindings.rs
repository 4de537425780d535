//! Converts the bindings in a WorkerScript's spec to Cloudflare's format, keeping secret values apart.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{APPLIED_SECRETS, short_hash};
use crate::Resource;
use crate::hooks::json_field::{invalid, items, present, text};
use crate::table::{Parents, Source, SpecError};
use crate::upload::{HIDDEN, Inputs};

/// The binding type of a secret.
pub(super) const SECRET: &str = "secret_text";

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
        let mut wire = match present(binding, "secretKeyRef") {
            Some(selector) => {
                let (value, hash) = secret(selector, inputs, &place)?;
                bound.secrets.push((format!("/bindings/{}/text", bound.bindings.len()), value));
                bound.hashes.insert(name.to_owned(), hash);
                json!({ "type": SECRET, "text": HIDDEN })
            }
            None => {
                public(binding, parents, &place).ok_or_else(|| invalid(&place, "has no value; set one"))?
            }
        };
        wire["name"] = json!(name);
        bound.bindings.push(wire);
    }
    Ok(bound)
}

/// Returns a Secret's value and its hash. The hash is keyed with the Secret's random UID, so that someone who can read
/// only the WorkerScript cannot test guesses against it.
fn secret(selector: &Value, inputs: &Inputs, place: &str) -> Result<(String, String), SpecError> {
    let (name, key) = (text(selector, "name"), text(selector, "key"));
    let data = inputs.get(&(Source::Secret, name.to_owned()));
    let value = data.and_then(|data| Some((data, std::str::from_utf8(data.entries.get(key)?).ok()?)));
    let Some((data, value)) = value else {
        let problem =
            format!("{key} of Secret {name} is not UTF-8 text; encode the value, for example as base64");
        return Err(invalid(&format!("{place}.secretKeyRef"), problem));
    };
    Ok((value.to_owned(), short_hash([data.uid.as_bytes(), key.as_bytes(), value.as_bytes()])))
}

/// Converts any binding other than a secret.
fn public(binding: &Value, parents: &Parents<'_>, place: &str) -> Option<Value> {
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
    if let Some(queue) = given("queueName").or_else(|| name("queueRef")) {
        return Some(json!({ "type": "queue", "queue_name": queue }));
    }
    if let Some(bucket) = given("r2BucketName").or_else(|| name("r2BucketRef")) {
        let jurisdiction =
            given("r2Jurisdiction").or_else(|| target("r2BucketRef")?.spec_str("/jurisdiction"));
        let wire = json!({ "type": "r2_bucket", "bucket_name": bucket });
        return Some(with(wire, "jurisdiction", jurisdiction.filter(|it| *it != "default")));
    }
    let service = present(binding, "service")?;
    let wire = json!({ "type": "service", "service": text(service, "name") });
    Some(with(wire, "entrypoint", service.get("entrypoint").and_then(Value::as_str)))
}

/// Whether a Worker's settings bind the storage `id` of a resource of `kind`.
pub(super) fn binds(settings: &Value, kind: &str, resource: &Resource, id: &str) -> bool {
    let jurisdiction = |of: &Value| present(of, "jurisdiction").filter(|it| *it != "default").cloned();
    items(settings, "bindings").iter().any(|binding| match (kind, text(binding, "type")) {
        ("KVNamespace", "kv_namespace") => binding["namespace_id"] == id,
        ("D1Database", "d1") => binding["database_id"] == id || binding["id"] == id,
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
        (SECRET | "secret_key", name) if !is_own(name) => Some(("secret", name.to_owned())),
        ("durable_object_namespace", name)
            if ["", text(&resource.spec, "name")].contains(&text(binding, "script_name")) =>
        {
            Some(("Durable Object", name.to_owned()))
        }
        _ => None,
    };
    items(settings, "bindings").iter().filter_map(part).collect()
}

fn with(mut wire: Value, field: &str, value: Option<&str>) -> Value {
    if let Some(value) = value {
        wire[field] = json!(value);
    }
    wire
}
