//! Cloudflare Access: what its five collections share, and the account's Zero Trust organization.
//!
//! Logins, tags and custom pages are not simulated. Below a zone there are only applications, which are the account's.

mod applications;
mod policies;
mod providers;
mod rules;
mod tokens;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write, product};
use super::shape::{Shape, ensure};
use super::{Context, Outcome, Product, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::query::{PageBounds, Query};
use crate::cloudflare::route::Row;
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::tunnel::uuid_of;

pub(super) const PROVIDERS: Product = product!(providers::PROVIDERS, [ORGANIZATION]);
pub(super) const TOKENS: Product =
    Product { advance: Some(tokens::advance), ..product!(tokens::TOKENS, tokens::ACTIONS) };
// A permission that two products share is registered once.
pub(super) const GROUPS: Product = Product { permissions: &[], ..product!(policies::GROUPS) };
pub(super) const POLICIES: Product = Product { permissions: &[], ..product!(policies::POLICIES) };
pub(super) const APPLICATIONS: Product = product!(applications::APPLICATIONS, BELOW_ZONE);

const ZONE_APPLICATIONS: &str = "/zones/{zone_id}/access/apps";
const ZONE_APPLICATION: &str = "/zones/{zone_id}/access/apps/{app_id}";
const BELOW_ZONE: [Row; 5] = [
    route(&APPS, "GET", ZONE_APPLICATIONS, below_zone),
    route(&APPS, "POST", ZONE_APPLICATIONS, below_zone),
    route(&APPS, "GET", ZONE_APPLICATION, below_zone),
    route(&APPS, "PUT", ZONE_APPLICATION, below_zone),
    route(&APPS, "DELETE", ZONE_APPLICATION, below_zone),
];

const CATEGORY: &str = "cloudflare_one_and_zero_trust";
const APPS: PermissionGroup =
    PermissionGroup::account("Access: Apps and Policies Read", "Access: Apps and Policies Edit", CATEGORY);
const IDENTITY: PermissionGroup = PermissionGroup::account(
    "Access: Organizations, Identity Providers, and Groups Read",
    "Access: Organizations, Identity Providers, and Groups Edit",
    CATEGORY,
);
const ORGANIZATION: Row =
    route(&IDENTITY, "GET", "/accounts/{account_id}/access/organizations", organization);

const NOT_ENABLED: Error = Error(403, 9999, "access.api.error.not_enabled: Access is not enabled");
const REFUSED: Error = Error(400, 12130, "access.api.error.invalid_request: {}");
const INVALID: Error = Error(400, 12130, "access.api.error.invalid_request: {} is missing or invalid");
const CONFLICT: Error = Error(409, 12132, "access.api.error.conflict: {}");

const OBJECT: Shape = Shape::Where(&Shape::Any, |it| ensure(it.is_object(), "it must be an object"));
const TEXTS: Shape = Shape::Array(&Shape::Text);
const DURATION: Shape = Shape::TextThat(|text| tokens::duration(text).is_some());

const COMMON: Collection = Collection {
    new_id: uuid_of,
    not_found: Error(404, 12135, "access.api.error.not_found"),
    pages: pages(1000),
    lags: true,
    handler: serve,
    select,
    related: |_, _, json| json["uid"] = json["id"].clone(),
    deleting: |_, _, json| Ok(json!({ "id": json["id"] })),
    ..Collection::PLAIN
};

/// Recorded responses show the default, which is assumed to be the maximum too.
const fn pages(size: u64) -> Option<PageBounds> {
    Some(PageBounds { default: size, min: 1, max: size })
}

const fn optional(pointer: &'static str, shape: Shape) -> Field {
    Field(pointer, Use::Optional, shape, INVALID)
}

const fn required(pointer: &'static str, shape: Shape) -> Field {
    Field(pointer, Use::Required, shape, INVALID)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn whole_seconds(at: Timestamp) -> Value {
    format!("{at:.0}").into()
}

fn require_enabled(world: &World) -> Outcome<()> {
    if world.switches.zero_trust_disabled { Err(NOT_ENABLED.into()) } else { Ok(()) }
}

fn auth_domain(world: &World, account: &str) -> String {
    let team = world.switches.team_name.as_deref().unwrap_or("example");
    match world.accounts.get(account).map_or(1, |account| account.number) {
        1 => format!("{team}.cloudflareaccess.com"),
        number => format!("{team}-{number}.cloudflareaccess.com"),
    }
}

fn organization(world: &mut World, context: &Context<'_>, _: &Call) -> Outcome {
    require_enabled(world)?;
    Ok(Reply::value(&organization_of(world, context.scope)))
}

pub(in crate::cloudflare) fn organization_of(world: &World, account: &str) -> Value {
    let domain = auth_domain(world, account);
    json!({
        "name": domain, "auth_domain": domain, "login_design": {},
        "is_ui_read_only": false, "allow_authenticate_via_warp": false,
        "deny_unmatched_requests": world.switches.require_access,
        "deny_unmatched_requests_exempted_zone_names": world.switches.require_access_exempt,
    })
}

fn serve(it: &Collection, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    require_enabled(world)?;
    let method = call.routed.row.method;
    let reply = match method {
        "GET" | "DELETE" => it.serve(world, context, call)?,
        _ => {
            let id = (method == "PUT").then(|| call.id(1));
            let before = it.table(world).get(context.scope, call.id(1)).map(|old| old.json.clone());
            let after = it.write(world, context, Some(method), id, &call.json()?)?;
            written(it, world, context.scope, &before.unwrap_or_default(), &after)
        }
    };
    Ok(match method {
        "POST" => reply.with(Extra::Status(201)),
        "DELETE" if it.name != tokens::NAME => reply.with(Extra::Status(202)),
        _ => reply,
    })
}

fn below_zone(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let account = world.zones[context.scope].account_id.clone();
    serve(applications::APPLICATIONS, world, &Context { scope: &account, ..*context }, call)
}

/// The response to a write. It is the only one with a secret that the write generated.
fn written(it: &Collection, world: &World, scope: &str, before: &Value, after: &Value) -> Reply {
    let mut result = it.read(world, scope, after);
    for pointer in ["/client_secret", "/scim_config/secret"] {
        if let Some(secret) = after.pointer(pointer).filter(|new| before.pointer(pointer) != Some(new)) {
            *pointer.split('/').skip(1).fold(&mut result, |json, step| &mut json[step]) = secret.clone();
        }
    }
    Reply::value(&result)
}

fn select(query: &Query, rows: &mut Vec<&Value>) -> Outcome<()> {
    let has = |value: &Value, part: &str| match query.get("exact") {
        Some("true") => value == part,
        _ => text(value).to_lowercase().contains(&part.to_lowercase()),
    };
    for (filter, part) in query.pairs() {
        match filter {
            "name" | "domain" | "aud" => rows.retain(|row| has(&row[filter], part)),
            "search" => rows.retain(|row| has(&row["name"], part) || has(&row["domain"], part)),
            _ => {}
        }
    }
    Ok(())
}

fn all<'w>(it: &Collection, world: &'w World, scope: &str) -> impl Iterator<Item = &'w Value> + use<'w> {
    it.table(world).in_scope(scope).map(|stored| &stored.json)
}

fn require_room(it: &Collection, world: &World, write: &Write<'_>, max: usize) -> Outcome<()> {
    if write.before.is_none() && all(it, world, write.context.scope).count() >= max {
        return Err(REFUSED.about(&format!("maximum number of {max} has been reached")));
    }
    Ok(())
}

/// Refuses a reference to an object that the account does not have.
fn require_known(it: &Collection, world: &World, scope: &str, id: &Value) -> Outcome<()> {
    let noun = it.name.trim_start_matches("access-").replace('-', " ");
    let found = it.table(world).get(scope, text(id));
    found.map(drop).ok_or_else(|| REFUSED.about(&format!("{noun} {} not found", text(id))))
}

fn set_times(json: &mut Value, now: Timestamp) {
    if json["created_at"].is_null() {
        json["created_at"] = whole_seconds(now);
    }
    json["updated_at"] = whole_seconds(now);
}
