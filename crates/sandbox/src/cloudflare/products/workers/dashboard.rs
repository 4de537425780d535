//! Creates and edits a Worker from its generic view, as a person in the dashboard does. Every edit is an upload.
//!
//! A merge patch replaces a whole array, so three write-only shorthands are accepted beside the view's fields:
//! `secrets` and `vars` map names to values and add or replace single bindings, and `content` replaces the entry point's
//! text. An edit is not checked against the classes and handlers that its code exports.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::bindings::array;
use super::code::{ES_MODULE, SCRIPT};
use super::error::{WorkerError, invalid};
use super::script::Script;
use super::upload::Upload;
use super::{find, schedules, store, syntax};
use crate::cloudflare::multipart::Part;
use crate::cloudflare::products::{Context, Outcome};
use crate::cloudflare::state::World;

/// The code of a Worker that is created without any.
const STARTER: &str = "export default { fetch() { return new Response(\"Hello World!\"); } };\n";
const DEFAULT_ENTRY: &str = "worker.js";

/// A module in the generic view.
pub(super) fn module_json(part: &Part) -> Value {
    let is_binary = matches!(part.content_type.as_str(), "application/wasm" | "application/octet-stream");
    match std::str::from_utf8(&part.content) {
        Ok(text) if !is_binary => json!({ "type": part.content_type, "content": text }),
        _ => json!({ "type": part.content_type, "base64": STANDARD.encode(&part.content) }),
    }
}

/// The name is in `id`, as in the view, or in `name`.
pub(super) fn put(world: &mut World, context: &Context<'_>, json: &Value) -> Outcome<String> {
    let name = json["id"].as_str().or(json["name"].as_str()).ok_or(WorkerError::Name)?;
    if find(world, context, name).is_ok() {
        return Err(invalid(format!("A Worker called '{name}' already exists.")).into());
    }
    if json["has_versions"] == false {
        let mut script = Script::new(name, context.now)?;
        script.tag = world.ids.next();
        store(world, context, script);
    } else {
        deploy(world, context, name, json)?;
    }
    Ok(name.to_owned())
}

pub(super) fn deploy(world: &mut World, context: &Context<'_>, name: &str, json: &Value) -> Outcome<()> {
    if json.get("id").is_some_and(|id| id != name) {
        return Err(invalid("The id of a Worker cannot be changed.").into());
    }
    let mut metadata = json.clone();
    let modules = modules(&mut metadata)?;
    metadata["bindings"] = bindings(json)?.into();
    let had_assets = find(world, context, name).is_ok_and(|script| !script.version.assets.is_null());
    let binds_assets = array(json, "bindings")?.iter().any(|binding| binding["type"] == "assets");
    if had_assets && json["has_assets"] != true {
        metadata["assets"] = Value::Null;
    } else if json["assets"].is_null() && (json["has_assets"] == true || binds_assets) {
        metadata["assets"] = json!({});
    }
    let upload = Upload { metadata, modules, is_strict: true, source: "quick_editor" };
    let mut script = upload.deployed(world, context, name)?;
    script.schedules = schedules::replaced(&script.schedules, array(json, "schedules")?.iter(), context.now)?;
    script.is_on_workers_dev = json["subdomain"]["enabled"] == true;
    script.has_previews = json["subdomain"]["previews_enabled"] == true;
    if let Some(tag) = json["migration_tag"].as_str().filter(|_| json["migrations"].is_null()) {
        tag.clone_into(&mut script.migration_tag);
    }
    store(world, context, script);
    Ok(())
}

fn bindings(json: &Value) -> Result<Vec<Value>, WorkerError> {
    let mut bindings = array(json, "bindings")?.to_vec();
    for (shorthand, kind) in [("vars", "plain_text"), ("secrets", "secret_text")] {
        for (name, text) in json[shorthand].as_object().into_iter().flatten() {
            bindings.retain(|binding| binding["name"] != *name);
            bindings.push(match text.is_string() || shorthand == "secrets" {
                true => json!({ "type": kind, "name": name, "text": text }),
                false => json!({ "type": "json", "name": name, "json": text }),
            });
        }
    }
    Ok(bindings)
}

/// The modules of a view. If the view names no entry point, one is added to `metadata`.
fn modules(metadata: &mut Value) -> Result<BTreeMap<String, Part>, WorkerError> {
    let has_assets = metadata["has_assets"] == true || metadata["assets"].is_object();
    if has_assets && metadata["modules"] == json!({}) && metadata["content"].is_null() {
        return Ok(BTreeMap::new());
    }
    let mut given = metadata["modules"].as_object().cloned().unwrap_or_default();
    let content = metadata["content"].as_str().or(given.is_empty().then_some(STARTER)).map(str::to_owned);
    if metadata["main_module"].is_null() && metadata["body_part"].is_null() {
        let is_module = content.as_ref().is_none_or(|source| syntax::outline(source).has_export);
        let only = given.keys().next().filter(|_| given.len() == 1);
        metadata[if is_module { "main_module" } else { "body_part" }] =
            only.map_or(DEFAULT_ENTRY, String::as_str).into();
    }
    let entry = metadata["main_module"].as_str().or(metadata["body_part"].as_str());
    if let Some((entry, content)) = entry.zip(content) {
        given.insert(entry.to_owned(), json!({ "content": content }));
    }
    let default_type = if metadata["main_module"].is_null() { SCRIPT } else { ES_MODULE };
    let part = |(name, module): (String, Value)| {
        let decoded = || STANDARD.decode(module["base64"].as_str()?).ok();
        let content = module["content"].as_str().map(Vec::from).or_else(decoded);
        let content =
            content.ok_or_else(|| invalid(format!("The module '{name}' needs content or base64.")))?;
        let content_type = module["type"].as_str().unwrap_or(default_type).to_owned();
        Ok((name, Part { content_type, content: content.into() }))
    };
    given.into_iter().map(part).collect()
}
