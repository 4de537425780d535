//! Builds the spec of an existing Worker, with a ConfigMap for its code and a Secret for its secret bindings.
//!
//! What the spec leaves out stays unmanaged, and uploads keep it.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::bindings::{SECRET, writable};
use super::modules::{SINGLE_FILE, media_type, module_type};
use super::{consumers, logs};
use crate::export::{Download, DownloadedFile, Export, Exported};
use crate::json::{items, present, text, without, without_nulls};
use crate::table::Source;
use crate::upload::{Data, HIDDEN, Inputs};

/// Kubernetes' limit on the data of a ConfigMap.
const CONFIG_MAP_BYTES_MAX: usize = 1024 * 1024;

/// The length to which a name is cut in a key. It leaves room for a prefix within Kubernetes' 253 bytes.
const KEY_BYTES_MAX: usize = 240;

/// The other binding types that Cloudflare is known to return in full. Any further type may have a secret member, which
/// only an inherited binding keeps.
const READABLE: &str = "ai ai_search ai_search_namespace analytics_engine artifacts browser dispatch_namespace \
    durable_object_namespace flagship hyperdrive images k2 media messaging mtls_certificate pipelines queue ratelimit \
    secrets_store_secret send_email service stream vectorize version_metadata vpc_network vpc_service worker_loader workflow";

type Entries = BTreeMap<String, Arc<[u8]>>;

pub(super) fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let download = export.download.ok_or("its code was not downloaded")?;
    let settings = &download.settings;
    let (config_map, secret) = (format!("{}-code", export.name), crate::export::secret_name(export.name));
    let (mut spec, files) = match download.files.iter().all(|file| file.bytes.is_empty()) {
        true if wire["has_assets"] == true => (json!({ "format": "assets" }), Entries::new()),
        true => return Err("it has no code and no static assets".to_owned()),
        false => code(download, &config_map)?,
    };
    let (bindings, secrets) = bindings(download, export, &secret);
    let crons: Vec<Value> =
        items(&export.canonical(wire), "schedules").iter().map(|it| it["cron"].clone()).collect();
    spec["name"] = wire["id"].clone();
    spec["compatibilityDate"] = json!(Some(text(settings, "compatibility_date")).filter(|it| !it.is_empty()));
    spec["compatibilityFlags"] = json!(items(settings, "compatibility_flags"));
    spec["bindings"] = json!(bindings);
    spec["crons"] = json!(crons);
    // Cloudflare does not return the history. The tag marks where the next migration follows.
    spec["migrations"] =
        json!(present(wire, "migration_tag").filter(|tag| *tag != "").map(|tag| json!([{ "tag": tag }])));
    spec["queueConsumers"] = json!(consumers::export(wire, export));
    spec["workersDev"] = json!(present(wire, "workers_dev").filter(|is_on| **is_on == true));
    // Wrangler turns preview URLs on together with the workers.dev address, so there it matters that they are off.
    spec["previewsEnabled"] =
        json!(present(wire, "previews").filter(|is_on| **is_on == true || wire["workers_dev"] == true));
    spec["logpush"] = json!(present(settings, "logpush").filter(|is_on| **is_on == true));
    spec["observability"] = json!(observability(&settings["observability"]));
    if let Value::Object(members) = &mut spec {
        members.retain(|_, value| !value.is_null() && *value != json!([]));
    }
    let inputs = [((Source::ConfigMap, config_map), files), ((Source::Secret, secret), secrets)];
    let inputs = inputs.into_iter().filter(|(_, entries)| !entries.is_empty());
    let inputs: Inputs =
        inputs.map(|(name, entries)| (name, Arc::new(Data { entries, ..Data::default() }))).collect();
    Ok(Some(Exported { spec, inputs }))
}

/// Returns the spec fields that select the code, and the data of its ConfigMap.
fn code(download: &Download, config_map: &str) -> Result<(Value, Entries), String> {
    let bytes: usize = download.files.iter().map(|file| file.bytes.len()).sum();
    if bytes > CONFIG_MAP_BYTES_MAX {
        return Err(format!("its code has {bytes} bytes, and a ConfigMap holds {CONFIG_MAP_BYTES_MAX}"));
    }
    let is_main = |file: &&DownloadedFile| download.entry.as_ref().is_none_or(|entry| *entry == file.name);
    let main = download.files.iter().find(is_main).ok_or("Cloudflare did not return its main module")?;
    let others: Vec<&DownloadedFile> = download.files.iter().filter(|file| file.name != main.name).collect();
    let format = match module_type(&main.content_type) {
        Some("esm") => "module",
        Some("python") if main.name.ends_with(".py") => "module",
        Some("commonjs") => "serviceWorker",
        _ => return Err(unsupported(main)),
    };
    let main_name = if main.name.is_empty() { SINGLE_FILE } else { &main.name };
    let main_key = key(main_name, &Entries::new());
    let default_name = if others.is_empty() { SINGLE_FILE } else { &main_key };
    let main_name = Some(main_name).filter(|name| *name != default_name || name.ends_with(".py"));
    let mut entries = Entries::from([(main_key.clone(), main.bytes.as_slice().into())]);
    let mut modules = Vec::new();
    for file in others {
        let module_type = module_type(&file.content_type).ok_or_else(|| unsupported(file))?;
        let key = key(&file.name, &entries);
        let mut module = json!({ "key": key });
        if key != file.name {
            module["name"] = json!(file.name);
        }
        if media_type("", &file.name) != media_type(module_type, "") {
            module["type"] = json!(module_type);
        }
        modules.push(module);
        entries.insert(key, file.bytes.as_slice().into());
    }
    modules.sort_by(|a, b| text(a, "key").cmp(text(b, "key")));
    let source = json!({ "name": config_map, "key": main_key });
    Ok((
        json!({ "scriptConfigMapRef": source, "format": format, "mainModule": main_name, "modules": modules }),
        entries,
    ))
}

fn unsupported(file: &DownloadedFile) -> String {
    format!(
        "its module {:?} has the type {:?}, which a WorkerScript cannot upload",
        file.name, file.content_type
    )
}

/// Converts a name to a valid and unused key of a ConfigMap or Secret.
fn key(name: &str, taken: &Entries) -> String {
    let is_valid = |c: char| c.is_ascii_alphanumeric() || "-._".contains(c);
    let mut key = name.trim_start_matches(['.', '/']).replace(|c| !is_valid(c), "-");
    key.truncate(KEY_BYTES_MAX);
    while key.is_empty() || taken.contains_key(&key) {
        key.insert(0, '_');
    }
    key
}

/// Returns the bindings in the order of their names, and the keys of the Secret.
fn bindings(download: &Download, export: &Export<'_>, secret: &str) -> (Vec<Value>, Entries) {
    let (mut bindings, mut secrets) = (Vec::new(), Entries::new());
    let mut sorted: Vec<Value> = items(&download.settings, "bindings").iter().map(writable).collect();
    sorted.sort_by(|a, b| text(a, "name").cmp(text(b, "name")));
    for wire in &sorted {
        let is_readable = READABLE.split(' ').any(|known| wire["type"] == known)
            || download.files.iter().any(|file| wire["part"] == file.name);
        let mut binding = match public(wire, export) {
            Some(binding) => binding,
            None if wire["type"] == SECRET => {
                let key = key(text(wire, "name"), &secrets);
                secrets.insert(key.clone(), Arc::default());
                json!({ "secretKeyRef": { "name": secret, "key": key } })
            }
            None if is_readable => json!({ "raw": without_nulls(without(wire, &["name"])) }),
            None => continue,
        };
        binding["name"] = wire["name"].clone();
        bindings.push(binding);
    }
    (bindings, secrets)
}

/// Converts any binding for the text of a plan. A secret shows its placeholder, because Cloudflare does not know its source.
pub(crate) fn shown_binding(wire: &Value, export: &Export<'_>) -> Value {
    let mut binding = match public(wire, export) {
        Some(binding) => binding,
        None if wire["type"] == SECRET => json!({ "secretKeyRef": wire["text"].as_str().unwrap_or(HIDDEN) }),
        None => json!({ "raw": without_nulls(without(wire, &["name"])) }),
    };
    binding["name"] = wire["name"].clone();
    binding
}

/// Converts a binding that has a field. It references a resource if one is exported, and else Cloudflare's ID or name.
pub(crate) fn public(wire: &Value, export: &Export<'_>) -> Option<Value> {
    let bound = |kind: &'static str, object: &str, reference: &str, direct: &str| {
        export
            .reference(kind, object)
            .map_or_else(|| json!({ direct: object }), |it| json!({ reference: it }))
    };
    let has_only = |names| without_nulls(without(&without(wire, &["name", "type"]), names)) == json!({});
    Some(match text(wire, "type") {
        "plain_text" => json!({ "plainText": text(wire, "text") }),
        "json" if is_fragile(&wire["json"]) => json!({ "jsonText": wire["json"].to_string() }),
        "json" => json!({ "json": wire["json"] }),
        "kv_namespace" => bound("KVNamespace", text(wire, "namespace_id"), "kvNamespaceRef", "kvNamespaceID"),
        "d1" => bound("D1Database", text(wire, "database_id"), "d1DatabaseRef", "d1DatabaseID"),
        "hyperdrive" => json!({ "hyperdriveRef": export.reference("Hyperdrive", text(wire, "id"))? }),
        "queue" if wire["delivery_delay"].as_u64().unwrap_or_default() == 0 => {
            bound("Queue", text(wire, "queue_name"), "queueRef", "queueName")
        }
        "r2_bucket" => {
            let (name, jurisdiction) = (text(wire, "bucket_name"), wire["jurisdiction"].as_str());
            match export.reference("R2Bucket", &format!("{name}/{}", jurisdiction.unwrap_or("default"))) {
                Some(bucket) => json!({ "r2BucketRef": bucket }),
                None => without_nulls(json!({ "r2BucketName": name, "r2Jurisdiction": jurisdiction })),
            }
        }
        "service" if has_only(&["service", "entrypoint"]) => {
            without_nulls(json!({ "service": { "name": wire["service"], "entrypoint": wire["entrypoint"] } }))
        }
        "durable_object_namespace" if has_only(&["class_name", "script_name"]) => {
            let object = json!({ "className": wire["class_name"], "scriptName": wire["script_name"] });
            without_nulls(json!({ "durableObject": object }))
        }
        _ => return None,
    })
}

/// Whether applying a manifest would change the value: kubectl removes nulls, and Go rewrites `1.0` and large integers.
fn is_fragile(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(is_fragile),
        Value::Object(members) => members.values().any(is_fragile),
        Value::Number(number) => !number.is_i64() && number.as_f64().is_some_and(|it| it.fract() == 0.0),
        value => value.is_null(),
    }
}

/// Returns the observability settings if they are on. A rate that is no whole percentage stays unmanaged.
fn observability(wire: &Value) -> Option<Value> {
    let rate = wire["head_sampling_rate"].as_f64().unwrap_or(1.0);
    let percent = (rate * 100.0).round();
    let percent = (percent < 100.0 && percent / 100.0 == rate).then_some(percent as u64);
    let is_on = wire["enabled"] == true;
    (is_on || wire["logs"]["enabled"] == true).then(|| {
        without_nulls(json!({ "enabled": is_on, "samplingPercent": percent, "logs": logs::export(wire) }))
    })
}
