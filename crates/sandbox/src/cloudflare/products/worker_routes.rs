//! Worker routes: the URL patterns of a zone that run a Worker, or that disable Workers.

use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write};
use super::shape::Shape::Text;
use super::{Context, Outcome};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::state::World;
use crate::cloudflare::token::{Permission, PermissionGroup};
use crate::cloudflare::zone::{Zone, is_younger};

pub(super) const OF_SCRIPT: &str = "/accounts/{account_id}/workers/scripts/{script_name}/routes";

const EXISTS: Error = Error(409, 10020, "A route with the same pattern already exists");
const INVALID: Error = Error(400, 10022, "Invalid route pattern: {}");
const NO_SCRIPT: Error = Error(400, 10019, "Cannot configure a route for a Worker which does not exist");

pub(super) const ROUTES: &Collection = &Collection {
    name: "worker-route",
    permission: PermissionGroup::zone("Workers Routes Read", "Workers Routes Edit", "developer_platform"),
    path: "/zones/{zone_id}/workers/routes",
    item: "/zones/{zone_id}/workers/routes/{route_id}",
    key: "pattern",
    defaults: r#"{"script": null}"#,
    fields: &[
        Field("/pattern", Use::Required, Text, Error(400, 10022, "Invalid route pattern: it is missing")),
        Field("/script", Use::Optional, Text, NO_SCRIPT),
    ],
    not_found: Error(404, 10009, "Route not found"),
    exists: Some(EXISTS),
    prepare,
    deleting: |_, _, json| Ok(json!({ "id": json["id"] })),
    example: r#"{"pattern": "example.com/images/*"}"#,
    edit: r#"{"pattern": "example.com/a", "request_limit_fail_open": true}"#,
    ..Collection::PLAIN
};

/// The routes to a Worker in all zones of its account, each with the ID of its zone.
pub(super) fn to_script<'a>(
    world: &'a World,
    account: &'a str,
    script: &'a str,
) -> impl Iterator<Item = (&'a String, &'a Value)> {
    ROUTES.table(world).all().map(|(zone, route)| (zone, &route.json)).filter(move |(zone, route)| {
        route["script"] == script && world.zones.get(*zone).is_some_and(|zone| zone.account_id == account)
    })
}

/// Deletes the routes to a Worker of the account in `context`, except for `kept`.
pub(super) fn remove_to_script(world: &mut World, context: &Context<'_>, script: &str, kept: &[Value]) {
    let routes = to_script(world, context.scope, script)
        .filter(|(_, route)| !kept.contains(route))
        .map(|(zone, route)| (zone.clone(), ROUTES.id_of(route).into_owned()));
    for (zone, id) in routes.collect::<Vec<_>>() {
        ROUTES.replace(world, &Context { scope: &zone, ..*context }, &id, None);
    }
}

/// Sets the routes of a Worker, as `wrangler deploy` does. Its other routes are deleted.
pub(super) fn replace(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    call.actor.require(Permission::Edit(&ROUTES.permission))?;
    let (script, mut kept) = (call.id(1), Vec::new());
    for route in call.json()?.as_array().into_iter().flatten() {
        let pattern = ROUTES.key_of(route);
        let holds = |zone: &&Zone| {
            zone.account_id == context.scope
                && route["zone_id"].as_str().is_none_or(|id| id == zone.id)
                && route["zone_name"].as_str().is_none_or(|name| *name == *zone.name)
                && check_pattern(pattern, &zone.name).is_ok()
        };
        let zone = world.zones.values().filter(holds).max_by_key(|zone| zone.name.len());
        let scope = &zone.ok_or_else(|| INVALID.about("it fits no zone of the account"))?.id.clone();
        let body = json!({ "pattern": pattern, "script": script });
        kept.push(match ROUTES.by_key(world, scope, pattern) {
            Some(old) if old.json["script"] == script => old.json.clone(),
            _ => ROUTES.write(world, &Context { scope, ..*context }, Some("POST"), None, &body)?,
        });
    }
    remove_to_script(world, context, script, &kept);
    Ok(Reply::value(&kept.into()))
}

/// Only the path of a pattern is case-sensitive.
fn is_same(one: &str, other: &str) -> bool {
    let path =
        |pattern: &str| pattern.replacen("://", "", 1).split_once('/').map(|(_, path)| path.to_owned());
    one.eq_ignore_ascii_case(other) && path(one) == path(other)
}

fn check_pattern(pattern: &str, zone_name: &str) -> Outcome<()> {
    let lower = pattern.to_lowercase();
    let rest = lower.strip_prefix("https://").or(lower.strip_prefix("http://")).unwrap_or(&lower);
    let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
    // Cloudflare for SaaS documents `*/*` for every hostname that the zone serves.
    let host = if host == "*" { zone_name } else { host };
    let host = host.strip_prefix("*.").or(host.strip_prefix('*')).unwrap_or(host);
    let is_label = |label: &str| {
        !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
    };
    let problem = if host.contains(':') {
        "it cannot have a port"
    } else if rest.contains('?') {
        "it cannot have query parameters"
    } else if host.contains('*') || path.strip_suffix('*').unwrap_or(path).contains('*') {
        "a wildcard can only begin the hostname or end the path"
    } else if !host.split('.').all(is_label) || path.contains(char::is_whitespace) {
        "it is not a hostname with an optional path"
    } else if !host.strip_suffix(zone_name).is_some_and(|sub| sub.is_empty() || sub.ends_with('.')) {
        "its hostname must be in the zone"
    } else {
        return Ok(());
    };
    Err(INVALID.about(problem))
}

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let Context { now, actor, scope } = *write.context;
    let zone = world.zones.get(scope).ok_or(ROUTES.not_found)?;
    check_pattern(ROUTES.key_of(json), &zone.name)?;
    if let Some(name) = json["script"].as_str() {
        let (found, lag) =
            (world.tables.scripts.get(&zone.account_id, name), world.switches.route_after_upload);
        found.filter(|script| !is_younger(script.created, now, lag, actor)).ok_or(NO_SCRIPT)?;
    }
    let mut others = ROUTES.table(world).in_scope(scope).filter(|other| other.json["id"] != json["id"]);
    if others.any(|other| is_same(ROUTES.key_of(&other.json), ROUTES.key_of(json))) {
        return Err(EXISTS.into());
    }
    // This member is undocumented. A PUT without it resets it.
    let fails_open = write.body["request_limit_fail_open"].as_bool();
    json_patch::merge(json, &json!({ "request_limit_fail_open": fails_open }));
    Ok(())
}
