//! Validates and normalises the bindings of a Worker, and resolves those kept from its previous version.

use serde_json::Value;

use super::durable_objects;
use super::error::{WorkerError, invalid};
use super::script::Script;
use crate::cloudflare::products::{d1, hyperdrive, kv, one_of, queues, r2};
use crate::cloudflare::state::World;

/// Cloudflare docs: bytes of one variable or secret, and their number on a paid plan.
const VARIABLE_BYTES_MAX: usize = 5 * 1024;
const VARIABLES_MAX: usize = 128;
pub(super) const SECRET_TYPES: [&str; 2] = ["secret_text", "secret_key"];
const R2_JURISDICTIONS: [&str; 4] = ["eu", "us", "fedramp", "fedramp-high"];
/// The types of the SDK and of Wrangler whose products are not simulated, with their required members.
const OTHER_TYPES: &[(&str, &[&str])] = &[
    ("ai", &[]),
    ("ai_search", &["instance_name"]),
    ("ai_search_namespace", &["namespace"]),
    ("analytics_engine", &[]),
    ("artifacts", &["namespace"]),
    ("assets", &[]),
    ("browser", &[]),
    ("data_blob", &["part"]),
    ("dispatch_namespace", &["namespace"]),
    ("flagship", &["app_id"]),
    ("images", &[]),
    ("k2", &["stream"]),
    ("logfwdr", &["destination"]),
    ("media", &[]),
    ("messaging", &["namespace"]),
    ("mtls_certificate", &["certificate_id"]),
    ("pipelines", &["pipeline"]),
    ("ratelimit", &["namespace_id", "simple"]),
    ("secret_key", &["algorithm", "format", "usages"]),
    ("secrets_store_secret", &["secret_name", "store_id"]),
    ("send_email", &[]),
    ("stream", &[]),
    ("text_blob", &["part"]),
    ("unsafe_hello_world", &[]),
    ("vectorize", &["index_name"]),
    ("version_metadata", &[]),
    ("vpc_network", &[]),
    ("vpc_service", &["service_id"]),
    ("wasm_module", &["part"]),
    ("worker_loader", &[]),
    ("workflow", &["workflow_name"]),
];

/// The Worker that bindings are validated for.
pub(super) struct Target<'a> {
    pub(super) world: &'a World,
    pub(super) account: &'a str,
    pub(super) script: &'a Script,
    /// The upload is a dashboard edit.
    pub(super) is_edit: bool,
}

impl Target<'_> {
    /// A dashboard edit can bind what the sandbox does not know, and a later upload can keep that binding.
    pub(super) fn trusts(&self, binding: &Value) -> bool {
        self.is_edit || self.script.latest().bindings.contains(binding)
    }
}

pub(super) fn is_secret(binding: &Value) -> bool {
    SECRET_TYPES.iter().any(|secret| binding["type"] == *secret)
}

/// A binding as the API returns it: without a secret's value.
pub(super) fn redacted(binding: &Value) -> Value {
    let mut shown = binding.clone();
    if let Some(fields) = shown.as_object_mut().filter(|_| is_secret(binding)) {
        fields.retain(|name, _| !["text", "key_base64", "key_jwk"].contains(&name.as_str()));
    }
    shown
}

/// The bindings of a new version. An `inherit` that finds nothing is dropped, unless `is_strict` is set.
pub(super) fn resolve(
    target: &Target<'_>,
    metadata: &Value,
    is_strict: bool,
) -> Result<Vec<Value>, WorkerError> {
    let previous = &target.script.latest().bindings;
    let mut bindings: Vec<Value> = Vec::new();
    for given in array(metadata, "bindings")? {
        let name = field(given, "name")?;
        if bindings.iter().any(|other| other["name"] == name) {
            return Err(invalid(format!("The binding name '{name}' is used more than once.")));
        }
        if given["type"] != "inherit" {
            bindings.push(given.clone());
            continue;
        }
        let old_name = given["old_name"].as_str().unwrap_or(name);
        let source = match given["version_id"].as_str() {
            None | Some("latest") => previous,
            Some(id) => &target.script.version_with(id)?.bindings,
        };
        match source.iter().find(|old| old["name"] == old_name).cloned() {
            Some(mut inherited) => {
                inherited["name"] = name.into();
                bindings.push(inherited);
            }
            None if is_strict => return Err(WorkerError::Inherit(name.to_owned())),
            None => {}
        }
    }
    let kept_types = array(metadata, "keep_bindings")?;
    for old in previous.iter().filter(|old| kept_types.contains(&old["type"])) {
        if !bindings.iter().any(|binding| binding["name"] == old["name"]) {
            bindings.push(old.clone());
        }
    }
    check_count(&bindings)?;
    sort(&mut bindings);
    bindings.into_iter().map(|binding| checked(target, binding)).collect()
}

/// The API does not keep the order of the upload.
pub(super) fn sort(bindings: &mut [Value]) {
    bindings.sort_by(|a, b| a["name"].as_str().cmp(&b["name"].as_str()));
}

pub(super) fn check_count(bindings: &[Value]) -> Result<(), WorkerError> {
    let is_variable = |binding: &&Value| binding.get("text").or(binding.get("json")).is_some();
    if bindings.iter().filter(is_variable).count() > VARIABLES_MAX {
        return Err(WorkerError::TooManyVariables);
    }
    Ok(())
}

/// Checks that a binding is complete and that what it names exists.
pub(super) fn checked(target: &Target<'_>, mut binding: Value) -> Result<Value, WorkerError> {
    let Target { world, account, script, .. } = *target;
    let (tables, name) = (&world.tables, field(&binding, "name")?.to_owned());
    match field(&binding, "type")? {
        "plain_text" | "secret_text" => {
            let text = binding["text"].as_str().ok_or_else(|| incomplete(&binding, "text"))?;
            require(text.len() <= VARIABLE_BYTES_MAX, WorkerError::VariableTooLarge, &name)?;
        }
        "json" => {
            let json = binding.get("json").ok_or_else(|| incomplete(&binding, "json"))?;
            require(json.to_string().len() <= VARIABLE_BYTES_MAX, WorkerError::VariableTooLarge, &name)?;
        }
        "kv_namespace" => {
            let id = field(&binding, "namespace_id")?;
            require(kv::NAMESPACES.table(world).get(account, id).is_some(), WorkerError::NoNamespace, id)?;
        }
        "r2_bucket" => {
            let bucket = field(&binding, "bucket_name")?;
            let refusal = incomplete(&binding, "jurisdiction");
            let key = match one_of(&binding["jurisdiction"], &R2_JURISDICTIONS, refusal)? {
                Some(jurisdiction) => r2::key(jurisdiction, bucket),
                None => bucket.to_owned(),
            };
            let exists = !bucket.contains('/') && tables.buckets.get(account, &key).is_some();
            require(exists, WorkerError::NoBucket, bucket)?;
        }
        "d1" => {
            let id = field(&binding, "database_id").or_else(|_| field(&binding, "id"))?.to_owned();
            require(d1::DATABASES.table(world).get(account, &id).is_some(), WorkerError::NoDatabase, &id)?;
            // The API accepts the field's old and new name, and returns both.
            binding["id"] = id.as_str().into();
            binding["database_id"] = id.into();
        }
        "queue" => {
            let queue = field(&binding, "queue_name")?;
            require(queues::QUEUES.by_key(world, account, queue).is_some(), WorkerError::NoQueue, queue)?;
        }
        "service" => {
            let service = field(&binding, "service")?;
            let exists = service == script.name || tables.scripts.get(account, service).is_some();
            require(exists, WorkerError::NoBoundService, service)?;
            if binding["environment"].is_null() {
                binding["environment"] = "production".into();
            }
        }
        durable_objects::BINDING => durable_objects::bind(target, &mut binding)?,
        _ if target.trusts(&binding) => {}
        "hyperdrive" => {
            let id = field(&binding, "id")?;
            require(
                hyperdrive::CONFIGS.table(world).get(account, id).is_some(),
                WorkerError::NoHyperdrive,
                id,
            )?;
        }
        other => {
            let unknown = || invalid(format!("The binding '{name}' has the unknown type '{other}'."));
            let (_, required) = OTHER_TYPES.iter().find(|(kind, _)| *kind == other).ok_or_else(unknown)?;
            if let Some(missing) = required.iter().find(|member| binding[member].is_null()) {
                return Err(incomplete(&binding, missing));
            }
        }
    }
    Ok(binding)
}

fn require(holds: bool, error: fn(String) -> WorkerError, subject: &str) -> Result<(), WorkerError> {
    if holds { Ok(()) } else { Err(error(subject.to_owned())) }
}

fn field<'a>(binding: &'a Value, name: &str) -> Result<&'a str, WorkerError> {
    binding[name].as_str().filter(|text| !text.is_empty()).ok_or_else(|| incomplete(binding, name))
}

fn incomplete(binding: &Value, field: &str) -> WorkerError {
    let name = binding["name"].as_str().unwrap_or_default();
    invalid(format!("The binding '{name}' must have a valid `{field}`."))
}

/// An optional array in the metadata.
pub(super) fn array<'a>(metadata: &'a Value, name: &str) -> Result<&'a [Value], WorkerError> {
    match &metadata[name] {
        Value::Null => Ok(&[]),
        Value::Array(items) => Ok(items),
        _ => Err(invalid(format!("{name} must be an array."))),
    }
}
