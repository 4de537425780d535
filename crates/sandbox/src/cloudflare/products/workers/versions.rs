//! The versions and deployments of a Worker. Gradual deployments are not simulated.
//!
//! Wrangler uses a PUT for a new Worker or a migration. Otherwise it uploads a version and then deploys it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::error::{WorkerError, invalid};
use super::script::{Script, VERSIONS_MAX, Version, only, overlaid};
use super::upload::Upload;
use super::{assets, find};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::products::{Context, Outcome, table};
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::switches::TooLarge;

const AUTHOR: &str = "user@example.com";

fn summary(version: &Version) -> Value {
    let metadata = json!({
        "created_on": stamp(version.created),
        "source": version.source,
        "author_id": "0".repeat(32),
        "author_email": AUTHOR,
        "has_preview": true,
    });
    json!({ "id": version.id, "number": version.number, "metadata": metadata, "annotations": version.annotations() })
}

fn page(call: &Call, member: &str, rows: &[Value]) -> Outcome {
    let bounds = PageBounds { default: VERSIONS_MAX as u64, min: 1, max: VERSIONS_MAX as u64 };
    let (rows, info) = Page::of(&call.query, bounds, TooLarge::Cap)?.cut(rows);
    Ok(Reply::page(json!({ member: rows }).to_string(), info))
}

pub(super) fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let rows: Vec<Value> = find(world, context, call.id(1))?.versions().rev().map(summary).collect();
    Ok(page(call, "items", &rows)?.without_total_pages().with(Extra::NullMessages))
}

pub(super) fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1))?;
    let version = script.version_with(call.id(2))?;
    let Version { code, runtime, source, .. } = version;
    let names =
        ["compatibility_date", "compatibility_flags", "containers", "exports", "limits", "usage_model"];
    let mut script_runtime = overlaid(only(runtime, &names), &[&only(&script.entry(), &["migration_tag"])]);
    if !version.assets.is_null() {
        script_runtime["assets"] = assets::reported(&version.assets);
    }
    let code = json!({ "etag": code.etag, "handlers": code.handlers, "last_deployed_from": source });
    let mut result = overlaid(summary(version), &[&only(runtime, &["cache_options"])]);
    result["resources"] = json!({
        "bindings": version.shown_bindings(),
        "script": overlaid(code, &[&only(runtime, &["placement"])]),
        "script_runtime": script_runtime,
    });
    Ok(Reply::value(&result))
}

/// A version in the newer Workers API. Its settings and bindings are not simulated.
pub(super) fn get_beta(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1))?;
    let id = if call.id(2) == "latest" { &script.latest().id } else { call.id(2) };
    let Version { number, created, code, runtime, .. } = script.version_with(id)?;
    let mut result = json!({ "id": id, "number": number, "created_on": stamp(*created), "urls": [], "main_module": code.entry });
    let includes = |part| call.query.get("include").is_some_and(|all| all.split(',').any(|it| it == part));
    if includes("modules") {
        let shown = code
            .modules
            .iter()
            .filter(|(_, part)| includes("sourcemaps") || part.content_type != "application/source-map");
        let modules = shown.map(|(name, part)| {
            json!({ "name": name, "content_type": part.content_type, "content_base64": STANDARD.encode(&part.content) })
        });
        result["modules"] = modules.collect();
    }
    Ok(Reply::value(&overlaid(result, &[&only(runtime, &["package_dependencies"])])))
}

pub(super) fn upload(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut script = find(world, context, call.id(1))?.clone();
    // `wrangler deploy` does not ask to keep secrets, and promises that it never deletes one.
    let upload = Upload::of(call)?.keeping_secrets()?;
    if !upload.metadata["migrations"].is_null() {
        return Err(WorkerError::VersionWithMigration.into());
    }
    let version = upload.version(world, context, &mut script)?;
    let result = json!({ "id": version.id, "resources": { "script": { "etag": version.code.etag } } });
    script.shelve(version);
    table::store(world, context, script);
    Ok(Reply::value(&result))
}

fn deployment(script: &Script) -> Value {
    json!({
        "id": script.version.id,
        "source": script.version.source,
        "strategy": "percentage",
        "author_email": AUTHOR,
        "annotations": { "workers/message": "Automatic deployment on upload.", "workers/triggered_by": "upload" },
        "created_on": stamp(script.modified),
        "versions": [{ "version_id": script.version.id, "percentage": 100 }],
    })
}

/// Only the current deployment is kept.
pub(super) fn list_deployments(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1))?;
    page(call, "deployments", script.version.exists().then(|| deployment(script)).as_slice())
}

pub(super) fn deploy(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (mut script, body) = (find(world, context, call.id(1))?.clone(), call.json()?);
    let Some([share]) = body["versions"].as_array().map(Vec::as_slice) else {
        return Err(invalid("The sandbox deploys exactly one version at a time.").into());
    };
    script.deploy(script.version_with(share["version_id"].as_str().unwrap_or_default())?.clone());
    script.touch(context.now);
    let reply = Reply::value(&deployment(&script));
    table::store(world, context, script);
    Ok(reply)
}
