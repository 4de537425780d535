//! Workers scripts: uploads, settings, secrets and cron triggers. The code is checked and stored, and never runs.

mod bindings;
mod code;
mod dashboard;
mod error;
mod schedules;
mod script;
mod secrets;
mod syntax;
mod upload;
mod wrangler;

use serde_json::Value;

use self::error::WorkerError;
pub(super) use self::script::Script;
use self::upload::Upload;
use super::table::{self, Object};
use super::{Context, Outcome, Product, route, worker_routes};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::route::{BodyKind, Row};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

const GROUP: &PermissionGroup =
    &PermissionGroup::account("Workers Scripts Read", "Workers Scripts Edit", "developer_platform");
const SCRIPTS: &str = "/accounts/{account_id}/workers/scripts";
const SCRIPT: &str = "/accounts/{account_id}/workers/scripts/{script_name}";
const CONTENT: &str = "/accounts/{account_id}/workers/scripts/{script_name}/content/v2";
const SETTINGS: &str = "/accounts/{account_id}/workers/scripts/{script_name}/settings";
const SECRETS: &str = "/accounts/{account_id}/workers/scripts/{script_name}/secrets";
const SECRET: &str = "/accounts/{account_id}/workers/scripts/{script_name}/secrets/{secret_name}";
const SCHEDULES: &str = "/accounts/{account_id}/workers/scripts/{script_name}/schedules";
const SCRIPT_SETTINGS: &str = "/accounts/{account_id}/workers/scripts/{script_name}/script-settings";
const SUBDOMAIN: &str = "/accounts/{account_id}/workers/scripts/{script_name}/subdomain";
const VERSIONS: &str = "/accounts/{account_id}/workers/scripts/{script_name}/versions";
const DEPLOYMENTS: &str = "/accounts/{account_id}/workers/scripts/{script_name}/deployments";

pub(super) const PRODUCT: Product = Product {
    name: Script::PRODUCT,
    key: "name",
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", SCRIPTS, list),
        Row { body: BodyKind::Any, ..route(GROUP, "PUT", SCRIPT, upload) },
        route(GROUP, "GET", SCRIPT, download),
        route(GROUP, "DELETE", SCRIPT, |world, context, call| {
            let is_forced = call.query.get("force") == Some("true");
            delete(world, context, call.id(1), is_forced).map(|()| Reply::value(&Value::Null))
        }),
        route(GROUP, "GET", CONTENT, download),
        route(GROUP, "GET", SETTINGS, |world, context, call| {
            Ok(Reply::value(&find(world, context, call.id(1))?.all_settings()))
        }),
        route(GROUP, "GET", SECRETS, secrets::list),
        route(GROUP, "PUT", SECRETS, secrets::put),
        route(GROUP, "DELETE", SECRET, secrets::delete),
        route(GROUP, "GET", SCHEDULES, schedules::get),
        route(GROUP, "PUT", SCHEDULES, schedules::put),
        route(GROUP, "PATCH", SCRIPT_SETTINGS, wrangler::patch_settings),
        route(GROUP, "GET", SUBDOMAIN, wrangler::get_subdomain),
        route(GROUP, "POST", SUBDOMAIN, wrangler::set_subdomain),
        Row { body: BodyKind::Any, ..route(GROUP, "POST", VERSIONS, wrangler::upload_version) },
        route(GROUP, "GET", DEPLOYMENTS, wrangler::list_deployments),
        route(GROUP, "POST", DEPLOYMENTS, wrangler::deploy_version),
        route(GROUP, "GET", "/accounts/{account_id}/workers/services/{script_name}", wrangler::get_service),
        route(GROUP, "GET", "/accounts/{account_id}/workers/subdomain", wrangler::get_account_subdomain),
    ],
    objects: table::objects::<Script>,
    put: dashboard::put,
    set: |world, context, object| dashboard::deploy(world, context, &object.id, &object.json),
    // The dashboard warns about service bindings, and then deletes the Worker anyway.
    delete: |world, context, object| delete(world, context, &object.id, true),
    advance: None,
    collection: None,
};

/// The names of an account's Workers that have a binding whose `field` is `target`.
pub(super) fn binding_to<'a>(
    world: &'a World,
    account: &str,
    field: &'a str,
    target: &'a str,
) -> impl Iterator<Item = &'a str> + use<'a> {
    let binds =
        move |script: &&Script| script.version.bindings.iter().any(|binding| binding[field] == target);
    world.tables.scripts.in_scope(account).filter(binds).map(Script::id)
}

/// A binding stays attached to its queue when the queue is renamed.
pub(super) fn rename_queue(world: &mut World, account: &str, old: &str, new: &str) {
    let bindings = world.tables.scripts.in_scope_mut(account).flat_map(|script| &mut script.version.bindings);
    for binding in bindings.filter(|binding| binding["queue_name"] == old) {
        binding["queue_name"] = new.into();
    }
}

fn find<'a>(world: &'a World, context: &Context<'_>, name: &str) -> Result<&'a Script, WorkerError> {
    world.tables.scripts.get(context.scope, name).ok_or(WorkerError::NotFound)
}

fn list(world: &mut World, context: &Context<'_>, _: &Call) -> Outcome {
    let row = |script: &Script| {
        let routes = worker_routes::to_script(world, context.scope, &script.name);
        let routes: Vec<Value> = routes.map(|(_, route)| route.clone()).collect();
        let mut entry = script.entry();
        entry["routes"] = (!routes.is_empty()).then_some(routes).into();
        entry
    };
    Ok(Reply::value(&world.tables.scripts.in_scope(context.scope).map(row).collect()))
}

fn upload(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut upload = Upload::of(call)?;
    if world.switches.upload_keeps_secrets {
        upload = upload.keeping_secrets()?;
    }
    let script = upload.deployed(world, context, call.id(1))?;
    let mut result = script.entry();
    result["startup_time_ms"] = 0.into();
    table::store(world, context, script);
    Ok(Reply::value(&result))
}

fn download(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    Ok(find(world, context, call.id(1))?.version.code.download())
}

/// Deletes a Worker and its routes.
fn delete(world: &mut World, context: &Context<'_>, name: &str, is_forced: bool) -> Outcome<()> {
    find(world, context, name)?;
    if !is_forced
        && let Some(other) = binding_to(world, context.scope, "service", name).find(|other| *other != name)
    {
        return Err(WorkerError::Referenced(other.to_owned()).into());
    }
    worker_routes::remove_to_script(world, context, name);
    table::remove::<Script>(world, context, name);
    Ok(())
}
