//! The endpoints that `wrangler deploy` calls besides the upload, as far as it uses them.

use serde_json::json;

use super::error::{WorkerError, invalid};
use super::{find, settings};
use crate::cloudflare::addresses::workers_subdomain;
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::{Context, Outcome, table};
use crate::cloudflare::state::{World, digest_of, stamp};
use crate::cloudflare::tunnel::uuid_of;

pub(super) fn get_service(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1)).map_err(|_| WorkerError::NoService)?;
    Ok(Reply::value(&json!({
        "id": script.name,
        "created_on": stamp(script.created),
        "modified_on": stamp(script.modified),
        "default_environment": { "environment": "production", "script": script.entry() },
    })))
}

pub(super) fn get_account_subdomain(world: &mut World, context: &Context<'_>, _: &Call) -> Outcome {
    if world.switches.workers_subdomain_missing {
        return Err(WorkerError::NoSubdomain.into());
    }
    Ok(Reply::value(&json!({ "subdomain": workers_subdomain(context.scope) })))
}

pub(super) fn get_subdomain(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    Ok(Reply::value(&find(world, context, call.id(1))?.subdomain()))
}

/// This moves `modified_on`, although the code and the bindings stay.
pub(super) fn set_subdomain(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (mut script, body) = (find(world, context, call.id(1))?.clone(), call.json()?);
    script.is_on_workers_dev = call.routed.row.method == "POST"
        && body["enabled"].as_bool().ok_or_else(|| invalid("enabled must be a boolean."))?;
    if script.is_on_workers_dev && world.switches.workers_subdomain_missing {
        return Err(WorkerError::SubdomainRequired.into());
    }
    script.has_previews = body["previews_enabled"].as_bool().unwrap_or(script.is_on_workers_dev);
    script.touch(context.now);
    table::store(world, context, script);
    get_subdomain(world, context, call)
}

pub(super) fn patch_settings(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut script = find(world, context, call.id(1))?.clone();
    settings::apply(&mut script.settings, &call.json()?)?;
    script.touch(context.now);
    let reply = Reply::value(&settings::with_defaults(script.settings.clone()));
    table::store(world, context, script);
    Ok(reply)
}

/// Workflows are not simulated, so this only lets Wrangler finish deploying a Worker that defines one.
pub(super) fn put_workflow(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let body = call.json()?;
    let script = find(world, context, body["script_name"].as_str().unwrap_or_default())?;
    let class = body["class_name"].as_str().ok_or_else(|| invalid("class_name must be a string."))?;
    let (id, now) = (uuid_of(&digest_of(&[call.id(1).as_bytes()])), stamp(context.now));
    Ok(Reply::value(&json!({
        "id": id, "version_id": id, "name": call.id(1), "script_name": script.name, "class_name": class,
        "created_on": now, "modified_on": now, "triggered_on": null, "is_deleted": 0, "terminator_running": 0,
    })))
}
