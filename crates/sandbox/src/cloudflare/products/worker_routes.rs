//! Worker routes: the URL patterns of a zone that run a Worker, or that disable Workers.

use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write};
use super::shape::Shape::Text;
use super::{Context, Outcome};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::zone::is_younger;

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
    exists: Some(Error(409, 10020, "A route with the same pattern already exists")),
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

/// Deletes the routes to a Worker of the account in `context`.
pub(super) fn remove_to_script(world: &mut World, context: &Context<'_>, script: &str) {
    let routes = to_script(world, context.scope, script)
        .map(|(zone, route)| (zone.clone(), ROUTES.id_of(route).to_owned()));
    for (zone, id) in routes.collect::<Vec<_>>() {
        ROUTES.replace(world, &Context { scope: &zone, ..*context }, &id, None);
    }
}

fn check_pattern(pattern: &str, zone_name: &str) -> Outcome<()> {
    let lower = pattern.to_lowercase();
    let rest = lower.strip_prefix("https://").or(lower.strip_prefix("http://")).unwrap_or(&lower);
    let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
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
    Err(Error(400, 10022, "Invalid route pattern: {}").about(problem))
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
    // This member is undocumented. A PUT without it resets it.
    let fails_open = write.body["request_limit_fail_open"].as_bool();
    json_patch::merge(json, &json!({ "request_limit_fail_open": fails_open }));
    Ok(())
}
