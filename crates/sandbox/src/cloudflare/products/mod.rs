//! The registry of Cloudflare products that follow one pattern: objects of an account or zone, with their own routes.
//!
//! A product is one module with a [`Collection`] or, if its API is unusual, a [`Product`] and a field in [`Tables`].
//! Routing, token permissions, the change history and the generic object view follow from its entry in [`ALL`].

pub(super) mod access;
pub(super) mod api_tokens;
mod collection;
mod collection_calls;
mod contents;
mod custom_hostnames;
mod d1;
mod d1_query;
mod email;
mod fallback_origin;
mod health_checks;
mod hyperdrive;
mod kv;
mod kv_keys;
mod lists;
mod load_balancing;
pub(super) mod logpush;
mod managed_transforms;
pub(super) mod networks;
mod notifications;
mod page_rules;
mod pages;
mod pages_domains;
mod queue_consumers;
mod queues;
mod r2;
mod r2_domains;
mod r2_rules;
mod rulesets;
mod settings;
mod shape;
mod table;
mod turnstile;
mod worker_domains;
mod worker_routes;
mod workers;

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use self::collection::{Collection, product};
pub(super) use self::settings::at_default;
use self::table::Table;
pub(super) use self::workers::assets::{UPLOAD as ASSET_UPLOAD, uploader as asset_uploader};
use super::account;
use super::call::{Actor, Call};
use super::envelope::{ApiErrors, Reply};
use super::objects::CloudObject;
use super::route::{BodyKind, Endpoint, Row};
use super::state::World;
use super::token::{Permission, PermissionGroup};

/// Every registered product.
pub(super) const ALL: &[Product] = &[
    product!(kv::NAMESPACES, kv_keys::ROUTES),
    r2::PRODUCT,
    r2_domains::PRODUCT,
    product!(d1::DATABASES, [d1_query::ROUTE]),
    product!(queues::QUEUES, [queues::METRICS]),
    workers::PRODUCT,
    queue_consumers::PRODUCT,
    product!(worker_routes::ROUTES),
    worker_domains::PRODUCT,
    pages::PRODUCT,
    pages_domains::PRODUCT,
    lists::PRODUCT,
    rulesets::RULESET_PRODUCT,
    rulesets::RULE_PRODUCT,
    product!(page_rules::RULES),
    managed_transforms::PRODUCT,
    settings::zone::PRODUCT,
    // Its path would also fit the route of one custom hostname, so it comes first.
    fallback_origin::PRODUCT,
    custom_hostnames::PRODUCT,
    settings::bots::PRODUCT,
    email::ADDRESSES,
    email::PRODUCT,
    email::RULES,
    product!(turnstile::WIDGETS),
    access::PROVIDERS,
    access::TOKENS,
    access::GROUPS,
    access::POLICIES,
    access::APPLICATIONS,
    api_tokens::PRODUCT,
    networks::NETWORK_PRODUCT,
    networks::ROUTE_PRODUCT,
    networks::HOSTNAME_PRODUCT,
    load_balancing::MONITOR_PRODUCT,
    load_balancing::POOL_PRODUCT,
    load_balancing::PRODUCT,
    product!(health_checks::CHECKS),
    notifications::WEBHOOK_PRODUCT,
    product!(notifications::POLICIES),
    logpush::PRODUCT,
    product!(hyperdrive::CONFIGS),
];

/// RFC 1035: characters of a DNS label.
const LABEL_MAX: usize = 63;

/// The objects of every registered product.
#[derive(Default)]
pub(super) struct Tables {
    /// By product name.
    collections: BTreeMap<&'static str, Table<collection_calls::Stored>>,
    buckets: Table<r2::Bucket>,
    /// When a bucket was deleted, by account and key, while its name cannot be used again.
    deleted_buckets: BTreeMap<(String, String), Timestamp>,
    bucket_domains: Table<r2_domains::Domain>,
    scripts: Table<workers::Script>,
    asset_sessions: Table<workers::assets::Session>,
    consumers: Table<queue_consumers::Consumer>,
    domains: Table<worker_domains::Domain>,
    projects: Table<pages::Project>,
    project_domains: Table<pages_domains::Domain>,
    lists: Table<lists::List>,
    list_operations: lists::Operations,
    rulesets: rulesets::Rulesets,
    transforms: managed_transforms::Transforms,
    documents: settings::Changed,
    fallback_origins: Table<fallback_origin::Origin>,
}

/// The result of an operation that the API may refuse.
type Outcome<T = Reply> = Result<T, ApiErrors>;

/// Handles one route. The token is known to reach [`Context::scope`].
pub(super) type Handler = fn(&mut World, &Context<'_>, &Call) -> Outcome;

/// A product's routes, permissions and dashboard edits.
pub(super) struct Product {
    pub(super) name: &'static str,
    /// The member that holds the key of a new object.
    pub(super) key: &'static str,
    /// Its objects belong to zones, not to accounts.
    pub(super) is_zone_scoped: bool,
    /// The permission groups that it registers.
    pub(super) permissions: &'static [&'static PermissionGroup],
    pub(super) routes: &'static [Row],
    pub(super) objects: fn(&World) -> Vec<CloudObject>,
    /// Creates an object and returns its ID.
    pub(super) put: fn(&mut World, &Context<'_>, &Value) -> Outcome<String>,
    /// Stores an object whose `json` was edited. Its ID and key are those from before the edit.
    pub(super) set: fn(&mut World, &Context<'_>, &CloudObject) -> Outcome<()>,
    pub(super) delete: fn(&mut World, &Context<'_>, &CloudObject) -> Outcome<()>,
    /// Finishes asynchronous work that is due. It runs before every request and every look at the state.
    advance: Option<fn(&mut World, Timestamp)>,
    collection: Option<&'static Collection>,
}

/// When, by whom and where an operation is carried out.
pub(super) struct Context<'a> {
    pub(super) now: Timestamp,
    pub(super) actor: &'a Actor,
    /// The ID of the account or zone.
    pub(super) scope: &'a str,
}

/// The products that are plain collections of objects.
pub fn collections() -> impl Iterator<Item = &'static Collection> {
    ALL.iter().filter_map(|product| product.collection)
}

pub(super) fn find(name: &str) -> Option<&'static Product> {
    ALL.iter().find(|product| product.name == name)
}

/// Checks that the token reaches the account or zone in the path, then calls the handler.
pub(super) fn perform(world: &mut World, now: Timestamp, call: &Call, handler: Handler) -> Outcome {
    let scope = call.id(0);
    if call.routed.row.template.starts_with("/zones/") {
        world.zone_of(now, call)?;
    } else {
        account::visible(world, &call.actor, scope)?;
    }
    handler(world, &Context { now, actor: &call.actor, scope }, call)
}

/// Lets every product finish the asynchronous work that is due.
pub(super) fn advance(world: &mut World, now: Timestamp) {
    for advance in ALL.iter().filter_map(|product| product.advance) {
        advance(world, now);
    }
}

/// Deletes the objects of the zone in `context`, which is about to be deleted.
pub(super) fn clear_zone(world: &mut World, context: &Context<'_>) {
    for product in ALL.iter().filter(|product| product.is_zone_scoped) {
        for object in (product.objects)(world).iter().filter(|object| object.scope == context.scope) {
            // The object was just listed, and nothing in a zone refuses to be deleted with it.
            let _ = (product.delete)(world, context, object);
        }
    }
}

/// An optional field that must be one of these words.
fn one_of<E>(value: &Value, words: &[&'static str], error: E) -> Result<Option<&'static str>, E> {
    if value.is_null() {
        return Ok(None);
    }
    words.iter().copied().find(|word| value == word).map(Some).ok_or(error)
}

/// Lower-case letters, digits and inner hyphens.
fn is_dns_label(name: &str) -> bool {
    (1..=LABEL_MAX).contains(&name.len())
        && name.trim_matches('-') == name
        && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

/// Letters, digits, hyphens and underscores.
fn is_tag(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

fn is_in_zone(host: &str, zone: &str) -> bool {
    host.strip_suffix(zone).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Gives the members that are absent or null their defaults, at any depth.
fn fill(json: &mut Value, defaults: Value) {
    match defaults {
        _ if json.is_null() => *json = defaults,
        Value::Object(members) if json.is_object() => {
            members.into_iter().for_each(|(name, default)| fill(&mut json[name], default));
        }
        _ => {}
    }
}

/// A route that needs the group's Read permission for GET, and its Edit permission otherwise.
const fn route(
    group: &'static PermissionGroup,
    method: &'static str,
    template: &'static str,
    handler: Handler,
) -> Row {
    let permission = match method.as_bytes() {
        b"GET" => Permission::Read(group),
        _ => Permission::Edit(group),
    };
    Row { permission: Some(permission), ..open_route(method, template, handler) }
}

/// Whether a value is an IPv4 address such as 192.0.2.1, which Cloudflare refuses to probe.
fn is_documentation_address(address: &Value) -> bool {
    address
        .as_str()
        .and_then(|text| text.parse::<std::net::Ipv4Addr>().ok())
        .is_some_and(|address| address.is_documentation())
}

/// A route whose handler checks the token's permissions.
const fn open_route(method: &'static str, template: &'static str, handler: Handler) -> Row {
    let body = match method.as_bytes() {
        b"GET" | b"DELETE" => BodyKind::Ignored,
        _ => BodyKind::Json,
    };
    Row { method, template, endpoint: Endpoint::Product(handler), permission: None, body }
}
