//! The endpoints that `wrangler deploy` calls besides the upload, as far as it uses them.
//!
//! Wrangler uploads a new Worker with a PUT. For an existing one it uploads a version and then deploys it. Gradual
//! deployments and rollbacks are not simulated.

use serde_json::{Value, json};

use super::error::{WorkerError, invalid};
use super::find;
use super::script::Script;
use super::upload::{Upload, apply_settings};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::{Context, Outcome, table};
use crate::cloudflare::state::{World, stamp};

/// Characters of the account ID that make its workers.dev subdomain unique.
const SUBDOMAIN_DIGITS: usize = 8;

pub(super) fn get_service(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1)).map_err(|_| WorkerError::NoService)?;
    Ok(Reply::value(&json!({
        "id": script.name,
        "created_on": stamp(script.created),
        "modified_on": stamp(script.modified),
        "default_environment": { "environment": "production", "script": script.entry() },
    })))
}

/// Every account has a workers.dev subdomain.
pub(super) fn get_account_subdomain(_: &mut World, context: &Context<'_>, _: &Call) -> Outcome {
    let digits = context.scope.get(..SUBDOMAIN_DIGITS).unwrap_or_default();
    Ok(Reply::value(&json!({ "subdomain": format!("sandbox-{digits}") })))
}

pub(super) fn get_subdomain(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1))?;
    Ok(Reply::value(&json!({ "enabled": script.is_on_workers_dev, "previews_enabled": script.has_previews })))
}

/// This moves `modified_on`, although the code and the bindings stay.
pub(super) fn set_subdomain(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (mut script, body) = (find(world, context, call.id(1))?.clone(), call.json()?);
    script.is_on_workers_dev =
        body["enabled"].as_bool().ok_or_else(|| invalid("enabled must be a boolean."))?;
    script.has_previews = body["previews_enabled"].as_bool().unwrap_or(script.is_on_workers_dev);
    script.touch(context.now);
    table::store(world, context, script);
    get_subdomain(world, context, call)
}

pub(super) fn patch_settings(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut script = find(world, context, call.id(1))?.clone();
    apply_settings(&mut script.settings, &call.json()?)?;
    script.touch(context.now);
    let reply = Reply::value(&script.settings);
    table::store(world, context, script);
    Ok(reply)
}

pub(super) fn upload_version(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1))?.clone();
    // `wrangler deploy` does not ask to keep secrets, and promises that it never deletes one.
    let version = Upload::of(call)?.keeping_secrets()?.version(world, context.scope, call.id(1))?;
    let result = json!({ "id": version.id, "resources": { "script": { "etag": version.code.etag } } });
    table::store(world, context, Script { undeployed: Some(version), ..script });
    Ok(Reply::value(&result))
}

fn deployment(script: &Script) -> Value {
    json!({
        "id": script.version.id,
        "source": script.version.source,
        "strategy": "percentage",
        "created_on": stamp(script.modified),
        "versions": [{ "version_id": script.version.id, "percentage": 100 }],
    })
}

/// Only the current deployment is kept.
pub(super) fn list_deployments(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    Ok(Reply::value(&json!({ "deployments": [deployment(find(world, context, call.id(1))?)] })))
}

pub(super) fn deploy_version(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (mut script, body) = (find(world, context, call.id(1))?.clone(), call.json()?);
    let Some([share]) = body["versions"].as_array().map(Vec::as_slice) else {
        return Err(invalid("The sandbox deploys exactly one version at a time.").into());
    };
    if share["version_id"] != script.version.id {
        let uploaded = script.undeployed.take().filter(|version| share["version_id"] == version.id);
        script.version = uploaded.ok_or(WorkerError::NoVersion)?;
    }
    script.touch(context.now);
    let reply = Reply::value(&deployment(&script));
    table::store(world, context, script);
    Ok(reply)
}
