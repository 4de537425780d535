//! Builds the spec of an existing Worker, with a ConfigMap for its code and a Secret for its secret bindings.
//!
//! A Worker is refused if the next upload from that spec would drop something that it has.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Map, Value, json};

use super::bindings::SECRET;
use super::modules::{SINGLE_FILE, media_type, module_type};
use super::replace::INHERITED;
use crate::export::{Download, DownloadedFile, Export, Exported};
use crate::hooks::json_field::{items, present, text};
use crate::table::Source;
use crate::upload::{Data, Inputs};

/// Kubernetes' limit on the data of a ConfigMap.
const CONFIG_MAP_BYTES_MAX: usize = 1024 * 1024;

type Entries = BTreeMap<String, Arc<[u8]>>;

pub(super) fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let download = export.download.ok_or("its code was not downloaded")?;
    let settings = &download.settings;
    let placement = settings["placement"].as_object().filter(|placement| !placement.is_empty());
    if placement.is_some() && !matches!(text(&settings["placement"], "mode"), "smart" | "off") {
        return Err("it has a targeted placement, which a WorkerScript cannot keep".to_owned());
    }
    let (config_map, secret) = (format!("{}-code", export.name), format!("{}-secrets", export.name));
    let (mut spec, files) = code(download, &config_map)?;
    let (bindings, secrets) = bindings(settings, export, &secret)?;
    let crons: Vec<Value> =
        items(&export.canonical(wire), "schedules").iter().map(|it| it["cron"].clone()).collect();
    spec["name"] = wire["id"].clone();
    spec["compatibilityDate"] = json!(Some(text(settings, "compatibility_date")).filter(|it| !it.is_empty()));
    spec["compatibilityFlags"] = json!(items(settings, "compatibility_flags"));
    spec["bindings"] = json!(bindings);
    spec["crons"] = json!(crons);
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
    if bytes == 0 {
        return Err("it has no code, as with a Worker that only serves static assets".to_owned());
    } else if bytes > CONFIG_MAP_BYTES_MAX {
        return Err(format!("its code has {bytes} bytes, and a ConfigMap holds {CONFIG_MAP_BYTES_MAX}"));
    }
    let is_main = |file: &&DownloadedFile| download.entry.as_ref().is_none_or(|entry| *entry == file.name);
    let main = download.files.iter().find(is_main).ok_or("Cloudflare did not return its main module")?;
    let others: Vec<&DownloadedFile> = download.files.iter().filter(|file| file.name != main.name).collect();
    let format = match module_type(&main.content_type) {
        Some("esm") => "module",
        Some("commonjs") => "serviceWorker",
        _ => return Err(unsupported(main)),
    };
    let main_key = match key(&main.name) {
        key if key == main.name && !key.is_empty() => key,
        _ if others.is_empty() => SINGLE_FILE.to_owned(),
        // The key becomes the module's name, and relative imports depend on it.
        _ => {
            return Err(format!(
                "the name of its main module, {:?}, is not a valid ConfigMap key",
                main.name
            ));
        }
    };
    let mut entries = Entries::from([(main_key.clone(), main.bytes.as_slice().into())]);
    let mut modules = Vec::new();
    for file in others {
        let module_type = module_type(&file.content_type).ok_or_else(|| unsupported(file))?;
        let mut key = key(&file.name);
        while entries.contains_key(&key) {
            key.insert(0, '_');
        }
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
    Ok((json!({ "scriptConfigMapRef": source, "format": format, "modules": modules }), entries))
}

fn unsupported(file: &DownloadedFile) -> String {
    format!(
        "its module {:?} has the type {:?}, which a WorkerScript cannot upload",
        file.name, file.content_type
    )
}

/// Converts a name to a valid key of a ConfigMap or Secret.
fn key(name: &str) -> String {
    let is_valid = |c: char| c.is_ascii_alphanumeric() || "-._".contains(c);
    name.trim_start_matches(['.', '/']).replace(|c| !is_valid(c), "-")
}

/// Returns the bindings in the order of their names, and the keys of the Secret.
fn bindings(settings: &Value, export: &Export<'_>, secret: &str) -> Result<(Vec<Value>, Entries), String> {
    let (mut bindings, mut secrets) = (Vec::new(), Entries::new());
    for wire in items(settings, "bindings") {
        let (name, binding_type) = (text(wire, "name"), text(wire, "type"));
        let mut binding = match binding_type {
            SECRET => {
                secrets.insert(key(name), Arc::default());
                json!({ "secretKeyRef": { "name": secret, "key": key(name) } })
            }
            // Uploads keep these without a spec field.
            _ if INHERITED.contains(&binding_type) => continue,
            _ => public(wire, export).ok_or_else(|| {
                format!(
                    "its binding {name:?} has the type {binding_type:?}, which a WorkerScript cannot keep"
                )
            })?,
        };
        binding["name"] = json!(name);
        bindings.push(binding);
    }
    bindings.sort_by(|a, b| text(a, "name").cmp(text(b, "name")));
    Ok((bindings, secrets))
}

/// Converts a binding that is not secret. It references a resource if one is exported, and else Cloudflare's ID or name.
fn public(wire: &Value, export: &Export<'_>) -> Option<Value> {
    let bound = |kind: &'static str, object: &str, reference: &str, direct: &str| {
        export
            .reference(kind, object)
            .map_or_else(|| json!({ direct: object }), |it| json!({ reference: it }))
    };
    Some(match text(wire, "type") {
        "plain_text" => json!({ "plainText": text(wire, "text") }),
        "json" => json!({ "json": wire["json"] }),
        "kv_namespace" => bound("KVNamespace", text(wire, "namespace_id"), "kvNamespaceRef", "kvNamespaceID"),
        "d1" => {
            let id = present(wire, "database_id").or_else(|| present(wire, "id"))?.as_str()?;
            bound("D1Database", id, "d1DatabaseRef", "d1DatabaseID")
        }
        "queue" if wire["delivery_delay"].as_u64().unwrap_or_default() == 0 => {
            bound("Queue", text(wire, "queue_name"), "queueRef", "queueName")
        }
        "r2_bucket" => {
            let (name, jurisdiction) = (text(wire, "bucket_name"), wire["jurisdiction"].as_str());
            match export.reference("R2Bucket", &format!("{name}/{}", jurisdiction.unwrap_or("default"))) {
                Some(bucket) => json!({ "r2BucketRef": bucket }),
                None => without_null(json!({ "r2BucketName": name, "r2Jurisdiction": jurisdiction })),
            }
        }
        "service" if matches!(text(wire, "environment"), "" | "production") => {
            json!({ "service": without_null(json!({ "name": wire["service"], "entrypoint": wire["entrypoint"] })) })
        }
        _ => return None,
    })
}

fn without_null(mut object: Value) -> Value {
    if let Value::Object(members) = &mut object {
        members.retain(|_, value| !value.is_null());
    }
    object
}

/// Returns the observability settings if they are on and a spec can express all of them. Uploads keep any others.
fn observability(wire: &Value) -> Option<Value> {
    let members: &Map<String, Value> = wire.as_object().filter(|_| wire["enabled"] == true)?;
    let rate = wire["head_sampling_rate"].as_f64().unwrap_or(1.0);
    let percent = (rate * 100.0).round();
    let is_known = |name: &String| name == "enabled" || name == "head_sampling_rate";
    (members.keys().all(is_known) && percent / 100.0 == rate).then(|| {
        without_null(
            json!({ "enabled": true, "samplingPercent": (percent < 100.0).then_some(percent as u64) }),
        )
    })
}
