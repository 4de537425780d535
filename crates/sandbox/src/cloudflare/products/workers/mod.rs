//! Workers scripts: their routes, uploads and deletion. The code is checked and stored, and never runs.

pub(super) mod assets;
mod bindings;
mod code;
mod dashboard;
mod durable_objects;
mod error;
mod schedules;
mod script;
mod secrets;
mod settings;
mod syntax;
mod upload;
mod versions;
mod wrangler;

use serde_json::{Value, json};

use self::error::WorkerError;
pub(super) use self::script::Script;
use self::upload::Upload;
use super::table::{self, Object};
use super::{Context, Outcome, Product, queue_consumers, route, worker_domains, worker_routes};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::route::{BodyKind, Row};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

pub(super) const GROUP: &PermissionGroup =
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
const BETA_VERSION: &str = "/accounts/{account_id}/workers/workers/{script_name}/versions/{version}";
const VERSION: &str = "/accounts/{account_id}/workers/scripts/{script_name}/versions/{version}";
const BINDINGS: &str = "/accounts/{account_id}/workers/scripts/{script_name}/bindings";
const ASSET_SESSION: &str = "/accounts/{account_id}/workers/scripts/{script_name}/assets-upload-session";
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
            let result = json!({ "id": find(world, context, call.id(1))?.tag });
            delete(world, context, call.id(1), is_forced).map(|()| Reply::value(&result))
        }),
        route(GROUP, "GET", CONTENT, download),
        route(GROUP, "GET", SETTINGS, |world, context, call| {
            Ok(Reply::value(&find_deployed(world, context, call.id(1))?.all_settings()))
        }),
        route(GROUP, "GET", BINDINGS, |world, context, call| {
            Ok(Reply::value(&find_deployed(world, context, call.id(1))?.version.shown_bindings()))
        }),
        route(GROUP, "GET", SCRIPT_SETTINGS, |world, context, call| {
            Ok(Reply::value(&settings::with_defaults(
                find_deployed(world, context, call.id(1))?.settings.clone(),
            )))
        }),
        route(GROUP, "PUT", worker_routes::OF_SCRIPT, worker_routes::replace),
        route(GROUP, "GET", SECRETS, secrets::list),
        route(GROUP, "PUT", SECRETS, secrets::put),
        route(GROUP, "DELETE", SECRET, secrets::delete),
        route(GROUP, "GET", SCHEDULES, schedules::get),
        route(GROUP, "PUT", SCHEDULES, schedules::put),
        route(GROUP, "PATCH", SCRIPT_SETTINGS, wrangler::patch_settings),
        route(GROUP, "GET", SUBDOMAIN, wrangler::get_subdomain),
        route(GROUP, "POST", SUBDOMAIN, wrangler::set_subdomain),
        route(GROUP, "DELETE", SUBDOMAIN, wrangler::set_subdomain),
        route(GROUP, "POST", ASSET_SESSION, assets::start_session),
        Row { body: BodyKind::Multipart, ..route(GROUP, "POST", assets::UPLOAD, assets::upload) },
        route(
            GROUP,
            "GET",
            "/accounts/{account_id}/workers/durable_objects/namespaces",
            durable_objects::list,
        ),
        route(GROUP, "PUT", "/accounts/{account_id}/workflows/{workflow_name}", wrangler::put_workflow),
        route(GROUP, "GET", VERSIONS, versions::list),
        route(GROUP, "GET", VERSION, versions::get),
        route(GROUP, "GET", BETA_VERSION, versions::get_beta),
        Row { body: BodyKind::Any, ..route(GROUP, "POST", VERSIONS, versions::upload) },
        route(GROUP, "GET", DEPLOYMENTS, versions::list_deployments),
        route(GROUP, "POST", DEPLOYMENTS, versions::deploy),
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

fn find_deployed<'a>(world: &'a World, context: &Context<'_>, name: &str) -> Result<&'a Script, WorkerError> {
    Some(find(world, context, name)?).filter(|script| script.version.exists()).ok_or(WorkerError::NoVersions)
}

/// Checks that a Worker can consume a queue. A dashboard edit needs no handler.
pub(super) fn check_consumer(world: &World, context: &Context<'_>, name: &str, is_edit: bool) -> Outcome<()> {
    let has_handler = find(world, context, name)?.version.code.mentions("queue");
    if has_handler || is_edit { Ok(()) } else { Err(WorkerError::NoQueueHandler.into()) }
}

/// Stores a Worker after an upload.
fn store(world: &mut World, context: &Context<'_>, script: Script) {
    if !script.classes.is_empty() {
        durable_objects::propagate(world, context.scope, &script);
    }
    table::store(world, context, script);
}

fn list(world: &mut World, context: &Context<'_>, _: &Call) -> Outcome {
    let row = |script: &Script| {
        let routes = worker_routes::to_script(world, context.scope, &script.name);
        let routes: Vec<Value> = routes.map(|(_, route)| route.clone()).collect();
        let mut entry = settings::with_defaults(script.entry());
        entry["deployment_id"] = "".into();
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
    result["entry_point"] = script.version.code.entry.as_str().into();
    if let Some(logs) = result.pointer_mut("/observability/logs") {
        *logs = script::overlaid(json!({ "head_sampling_rate": null, "persist": null }), &[logs]);
    }
    store(world, context, script);
    Ok(Reply::value(&result))
}

fn download(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    Ok(find_deployed(world, context, call.id(1))?.version.code.download())
}

/// Deletes a Worker with its routes and custom domains.
fn delete(world: &mut World, context: &Context<'_>, name: &str, is_forced: bool) -> Outcome<()> {
    let namespaces = find(world, context, name)?.classes.values().map(|it| ("namespace_id", it.id.as_str()));
    if queue_consumers::with(world, context.scope, "script", name).is_some() {
        return Err(WorkerError::Consumer.into());
    }
    let user = |(field, target)| binding_to(world, context.scope, field, target).find(|other| *other != name);
    if !is_forced && let Some(other) = namespaces.chain([("service", name)]).find_map(user) {
        return Err(WorkerError::Referenced(other.to_owned()).into());
    }
    worker_routes::remove_to_script(world, context, name, &[]);
    worker_domains::remove_of_script(world, context, name, &[]);
    table::remove::<Script>(world, context, name);
    Ok(())
}
