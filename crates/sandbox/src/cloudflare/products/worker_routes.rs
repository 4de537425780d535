//! Worker routes: the URL patterns of a zone that run a Worker, or that disable Workers.

use serde_json::{Value, json};

use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, route};
use crate::cloudflare::envelope::{Coded, Reply};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::zone::is_younger;

const GROUP: &PermissionGroup = &PermissionGroup {
    read: "Workers Routes Read",
    edit: "Workers Routes Edit",
    is_zone_scoped: true,
    category: "developer_platform",
};
const ROUTES: &str = "/zones/{zone_id}/workers/routes";
const ROUTE: &str = "/zones/{zone_id}/workers/routes/{route_id}";

pub(super) const PRODUCT: Product = Product {
    name: Route::PRODUCT,
    is_zone_scoped: true,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", ROUTES, |world, context, _| {
            Ok(Reply::value(&world.tables.routes.in_scope(context.scope).map(Route::json).collect()))
        }),
        route(GROUP, "POST", ROUTES, |world, context, call| {
            Ok(Reply::value(&write(world, context, None, &call.json()?)?.json()))
        }),
        route(GROUP, "GET", ROUTE, |world, context, call| {
            let found = world.tables.routes.get(context.scope, call.id(1));
            Ok(Reply::value(&found.ok_or(RouteError::NotFound)?.json()))
        }),
        route(GROUP, "PUT", ROUTE, |world, context, call| {
            Ok(Reply::value(&write(world, context, Some(call.id(1)), &call.json()?)?.json()))
        }),
        route(GROUP, "DELETE", ROUTE, |world, context, call| {
            delete(world, context, call.id(1)).map(|()| Reply::value(&json!({ "id": call.id(1) })))
        }),
    ],
    objects: table::objects::<Route>,
    put: |world, context, json| Ok(write(world, context, None, json)?.id),
    set: |world, context, object| write(world, context, Some(&object.id), &object.json).map(drop),
    delete: |world, context, object| delete(world, context, &object.id),
    advance: None,
};

#[derive(Debug, thiserror::Error)]
enum RouteError {
    #[error("Route not found")]
    NotFound,
    #[error("Cannot configure a route for a Worker which does not exist")]
    NoScript,
    #[error("A route with the same pattern already exists")]
    Exists,
    #[error("Invalid route pattern: {0}")]
    Pattern(&'static str),
}

impl Coded for RouteError {
    fn code(&self) -> u32 {
        match self {
            Self::NotFound => 10009,
            Self::NoScript => 10019,
            Self::Exists => 10020,
            Self::Pattern(_) => 10022,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::NotFound => 404,
            Self::Exists => 409,
            _ => 400,
        }
    }
}

#[derive(Clone)]
pub(super) struct Route {
    id: String,
    pattern: String,
    script: Option<String>,
    /// The undocumented `request_limit_fail_open`, which a PUT without it resets.
    fails_open: Option<bool>,
}

impl Object for Route {
    const PRODUCT: &'static str = "worker-route";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.routes
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.routes
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn key(&self) -> String {
        self.pattern.clone()
    }

    fn json(&self) -> Value {
        let mut route = json!({ "id": self.id, "pattern": self.pattern, "script": self.script });
        if let Some(fails_open) = self.fails_open {
            route["request_limit_fail_open"] = fails_open.into();
        }
        route
    }
}

/// The routes to a Worker in all zones of its account, each with the ID of its zone.
pub(super) fn to_script<'a>(
    world: &'a World,
    account: &'a str,
    script: &'a str,
) -> impl Iterator<Item = (&'a String, &'a Route)> {
    world.tables.routes.all().filter(move |(zone, route)| {
        route.script.as_deref() == Some(script)
            && world.zones.get(*zone).is_some_and(|zone| zone.account_id == account)
    })
}

/// Deletes the routes to a Worker of the account in `context`.
pub(super) fn remove_to_script(world: &mut World, context: &Context<'_>, script: &str) {
    let routes =
        to_script(world, context.scope, script).map(|(zone, route)| (zone.clone(), route.id.clone()));
    for (zone, id) in routes.collect::<Vec<_>>() {
        table::remove::<Route>(world, &Context { scope: &zone, ..*context }, &id);
    }
}

fn check_pattern(pattern: &str, zone_name: &str) -> Result<(), RouteError> {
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
    Err(RouteError::Pattern(problem))
}

/// Creates a route, or replaces the one with this ID.
fn write(world: &mut World, context: &Context<'_>, id: Option<&str>, body: &Value) -> Outcome<Route> {
    let zone = world.zones.get(context.scope).ok_or(RouteError::NotFound)?;
    if id.is_some_and(|id| world.tables.routes.get(context.scope, id).is_none()) {
        return Err(RouteError::NotFound.into());
    }
    let pattern = body["pattern"].as_str().ok_or(RouteError::Pattern("it is missing"))?;
    check_pattern(pattern, &zone.name)?;
    let script = body["script"].as_str();
    if !body["script"].is_null() {
        let lag = world.switches.route_after_upload;
        let found = script.and_then(|name| world.tables.scripts.get(&zone.account_id, name));
        let known = found.filter(|script| !is_younger(script.created, context.now, lag, context.actor));
        known.ok_or(RouteError::NoScript)?;
    }
    let is_duplicate = |other: &Route| other.pattern == pattern && Some(other.id.as_str()) != id;
    if world.tables.routes.in_scope(context.scope).any(is_duplicate) {
        return Err(RouteError::Exists.into());
    }
    let id = id.map_or_else(|| world.ids.next(), str::to_owned);
    let fails_open = body["request_limit_fail_open"].as_bool();
    let route = Route { id, pattern: pattern.to_owned(), script: script.map(str::to_owned), fails_open };
    table::store(world, context, route.clone());
    Ok(route)
}

fn delete(world: &mut World, context: &Context<'_>, id: &str) -> Outcome<()> {
    table::remove::<Route>(world, context, id).ok_or(RouteError::NotFound)?;
    Ok(())
}
