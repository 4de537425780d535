//! The static assets of a Worker: upload sessions, and the files and configuration that a version has.
//!
//! Only the hashes of files are stored. A session's tokens are opaque, where Cloudflare's are JWTs.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::error::{WorkerError, invalid};
use super::find;
use super::script::overlaid;
use crate::cloudflare::call::{Actor, Call};
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::multipart;
use crate::cloudflare::products::{Context, Outcome, one_of};
use crate::cloudflare::state::World;

pub(in crate::cloudflare) const UPLOAD: &str = "/accounts/{account_id}/workers/assets/upload";

/// The latest upload session of a Worker, which need not exist yet.
pub(in crate::cloudflare::products) struct Session {
    actor: Actor,
    upload_token: String,
    completion_token: String,
    /// The hash of each path.
    files: BTreeMap<String, String>,
    missing: BTreeSet<String>,
}

/// Files are uploaded with the token of a session in place of an API token. The actor's ID names the session.
pub(in crate::cloudflare) fn uploader(world: &World, token: &str) -> Option<Actor> {
    let (_, session) = world.tables.asset_sessions.all().find(|(_, it)| it.upload_token == token)?;
    Some(session.actor.clone())
}

/// Asks only for the files that the Worker lacks. If there are none, the token is the completion token.
pub(super) fn start_session(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (body, mut files) = (call.json()?, BTreeMap::new());
    for (path, file) in body["manifest"].as_object().ok_or_else(|| invalid("manifest must be an object."))? {
        let hash = file["hash"].as_str().filter(|_| path.starts_with('/') && file["size"].is_u64());
        let hash = hash.ok_or_else(|| invalid("Each file needs an absolute path, a hash and a size."))?;
        files.insert(path.clone(), hash.to_owned());
    }
    let mut missing: BTreeSet<String> = files.values().cloned().collect();
    let known = find(world, context, call.id(1)).ok().and_then(|it| it.latest().assets["files"].as_object());
    for hash in known.into_iter().flatten().filter_map(|(_, hash)| hash.as_str()) {
        missing.remove(hash);
    }
    let (upload_token, completion_token) = (world.ids.next(), world.ids.next());
    let result = match missing.is_empty() {
        true => json!({ "jwt": completion_token, "buckets": [] }),
        false => json!({ "jwt": upload_token, "buckets": [missing] }),
    };
    let actor = Actor { id: world.ids.next().into(), ..context.actor.clone() };
    let session = Session { actor, upload_token, completion_token, files, missing };
    world.tables.asset_sessions.scope_mut(context.scope).insert(call.id(1).to_owned(), session);
    Ok(Reply::value(&result))
}

pub(super) fn upload(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let parts = multipart::typed_parts(&call.content_type, &call.body);
    let parts = parts.ok_or_else(|| invalid("The body is not a valid multipart form."))?;
    let mut sessions = world.tables.asset_sessions.in_scope_mut(context.scope);
    let session = sessions.find(|session| session.actor.id == context.actor.id);
    let session = session.ok_or_else(|| invalid("The upload session belongs to another account."))?;
    session.missing.retain(|hash| !parts.contains_key(hash));
    let (result, status) = if session.missing.is_empty() {
        (json!({ "jwt": session.completion_token }), 201)
    } else {
        (json!({}), 202)
    };
    Ok(Reply::value(&result).with(Extra::Status(status)))
}

/// The `files` and `config` of a new version, or null. A token of no session is accepted, so that a test needs none.
pub(super) fn resolve(
    session: Option<&Session>,
    metadata: &Value,
    previous: &Value,
) -> Result<Value, WorkerError> {
    let (given, config) = (&metadata["assets"], &metadata["assets"]["config"]);
    let html = ["auto-trailing-slash", "force-trailing-slash", "drop-trailing-slash", "none"];
    one_of(&config["html_handling"], &html, invalid("assets.config.html_handling is not valid."))?;
    let missing = ["none", "404-page", "single-page-application"];
    one_of(
        &config["not_found_handling"],
        &missing,
        invalid("assets.config.not_found_handling is not valid."),
    )?;
    let kept =
        if metadata["keep_assets"] == true && given["jwt"].is_null() { previous } else { &Value::Null };
    if !given.is_object() {
        return Ok(kept.clone());
    }
    let files = match session {
        Some(session) if given["jwt"] == session.upload_token => {
            return Err(invalid("assets.jwt must be the token of a completed upload."));
        }
        Some(session) if given["jwt"] == session.completion_token => json!(session.files),
        _ => overlaid(json!({}), &[&kept["files"], &given["files"]]),
    };
    Ok(json!({ "files": files, "config": overlaid(json!({}), &[config]) }))
}

/// The configuration as a version reports it.
pub(super) fn reported(assets: &Value) -> Value {
    let is_direct = assets["config"]["run_worker_first"] != true;
    let mut shown = json!({ "serve_directly": is_direct, "raw_run_worker_first": false });
    for (name, value) in assets["config"].as_object().into_iter().flatten() {
        let name = match name.as_str() {
            "_headers" => "raw_headers",
            "_redirects" => "raw_redirects",
            "run_worker_first" => "raw_run_worker_first",
            other => other,
        };
        shown[name] = value.clone();
    }
    shown
}
