//! Routes to private networks and hostnames, and virtual networks. Deleted ones are not kept, and no traffic is simulated.

use ipnet::IpNet;
use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write, product};
use super::shape::Shape::{NonEmptyText, TextThat};
use super::{Context, Outcome, Product};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::query::{Page, PageBounds, Query};
use crate::cloudflare::route::Row;
use crate::cloudflare::state::{World, digest_of, stamp};
use crate::cloudflare::switches::TooLarge;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::tunnel::uuid_of;

// A route needs a tunnel, so it has no example for the tests that every collection shares.
pub(super) const ROUTE_PRODUCT: Product = Product { collection: None, ..product!(ROUTES) };
pub(super) const HOSTNAME_PRODUCT: Product =
    Product { permissions: &[], collection: None, ..product!(HOSTNAMES) };
pub(super) const NETWORK_PRODUCT: Product =
    Product { permissions: &[], collection: None, ..product!(NETWORKS) };

/// The permission for tunnels includes this one.
pub(in crate::cloudflare) const PERMISSION: PermissionGroup = PermissionGroup::account(
    "Cloudflare One Networks Read",
    "Cloudflare One Networks Edit",
    "cloudflare_one_and_zero_trust",
);

/// Only the codes 1014, 1015 and 1108 of routes are reported by users. The other codes are assumed.
const INVALID: Error = Error(400, 1003, "{} is missing or invalid");
const TAKEN: Error = Error(409, 1014, "You already have a route defined for {}");
const PAGES: Option<PageBounds> = Some(PageBounds { default: 100, min: 1, max: 1000 });
const NETWORK_PAGES: PageBounds = PageBounds { default: 1000, min: 1, max: 1000 };
const TUNNEL: Field = Field("/tunnel_id", Use::Optional, NonEmptyText, INVALID);
/// Cloudflare API docs: characters of the comment of a route, and of the texts of a virtual network.
const ROUTE_COMMENT: Field =
    Field("/comment", Use::Optional, TextThat(|it| it.chars().count() <= 100), INVALID);
const TEXT_MAX: usize = 256;

const BASE: Collection = Collection {
    permission: PERMISSION,
    updates: &["PATCH"],
    new_id: uuid_of,
    created: Some("created_at"),
    defaults: r#"{"comment": ""}"#,
    not_found: Error(404, 1015, "Route not found"),
    lags: true,
    handler: serve,
    select,
    deleting: |_, _, json| Ok(json.clone()),
    ..Collection::PLAIN
};

const ROUTES: &Collection = &Collection {
    name: "tunnel-route",
    path: "/accounts/{account_id}/teamnet/routes",
    item: "/accounts/{account_id}/teamnet/routes/{network_route_id}",
    key: "network",
    fields: &[
        Field("/network", Use::Required, TextThat(|it| it.parse::<IpNet>().is_ok()), INVALID),
        Field("/virtual_network_id", Use::Optional, NonEmptyText, INVALID),
        TUNNEL,
        ROUTE_COMMENT,
    ],
    pages: PAGES,
    prepare: prepare_route,
    ..BASE
};

const HOSTNAMES: &Collection = &Collection {
    name: "hostname-route",
    path: "/accounts/{account_id}/zerotrust/routes/hostname",
    item: "/accounts/{account_id}/zerotrust/routes/hostname/{hostname_route_id}",
    key: "hostname",
    fields: &[Field("/hostname", Use::Required, NonEmptyText, INVALID), TUNNEL, ROUTE_COMMENT],
    exists: Some(Error(409, 1108, "Hostname Route already routed to another tunnel")),
    pages: PAGES,
    prepare: |world, write, json| {
        json["hostname"] = HOSTNAMES.key_of(json).trim_start_matches("*.").to_lowercase().into();
        attach(world, write, json)
    },
    ..BASE
};

const NETWORKS: &Collection = &Collection {
    name: "virtual-network",
    path: "/accounts/{account_id}/teamnet/virtual_networks",
    item: "/accounts/{account_id}/teamnet/virtual_networks/{virtual_network_id}",
    defaults: r#"{"comment": "", "is_default_network": false}"#,
    fields: &[
        Field(
            "/name",
            Use::Required,
            TextThat(|it| (1..=TEXT_MAX).contains(&it.len()) && it != DEFAULT),
            INVALID,
        ),
        Field("/comment", Use::Optional, TextThat(|it| it.chars().count() <= TEXT_MAX), INVALID),
    ],
    not_found: Error(404, 1046, "Virtual network not found"),
    exists: Some(Error(409, 1014, "You already have a virtual network named {}")),
    deleting: |world, scope, json| match ROUTES
        .table(world)
        .in_scope(scope)
        .any(|route| route.json["virtual_network_id"] == json["id"])
    {
        true => Err(Error(400, 1047, "The virtual network is in use by routes").into()),
        false => Ok(json.clone()),
    },
    ..BASE
};

const DEFAULT: &str = "default";

/// The virtual network that every account has. It cannot be changed here.
fn default_network(account: &str) -> Value {
    let id = uuid_of(&digest_of(&[b"virtual network", account.as_bytes()])[..32]);
    let created = stamp(jiff::Timestamp::UNIX_EPOCH);
    json!({ "id": id, "name": DEFAULT, "comment": "", "is_default_network": true, "created_at": created })
}

fn serve(collection: &Collection, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let default = default_network(context.scope);
    if collection.name != NETWORKS.name || call.is_write() {
        return collection.serve(world, context, call);
    }
    match call.id(1) {
        "" => {
            let mut rows = Vec::from_iter(NETWORKS.table(world).in_scope(context.scope).map(|it| &it.json));
            rows.insert(0, &default);
            select(&call.query, &mut rows)?;
            let (rows, info) = Page::of(&call.query, NETWORK_PAGES, TooLarge::Cap)?.cut(&rows);
            Ok(Reply::page(json!(rows).to_string(), info))
        }
        id if default["id"] == id => Ok(Reply::value(&default)),
        _ => collection.serve(world, context, call),
    }
}

#[expect(clippy::unnecessary_wraps, reason = "a collection's `select` may refuse a query")]
fn select(query: &Query, rows: &mut Vec<&Value>) -> Outcome<()> {
    let network = |text: &str| text.parse::<IpNet>().ok();
    rows.retain(|row| {
        let own = network(ROUTES.key_of(row));
        let within = |outer: Option<IpNet>, inner: Option<IpNet>| {
            outer.zip(inner).is_some_and(|it| it.0.contains(&it.1))
        };
        query.get("is_deleted") != Some("true")
            && ["tunnel_id", "virtual_network_id", "name"]
                .iter()
                .all(|it| query.get(it).is_none_or(|asked| row[it] == asked))
            && query.get("hostname").is_none_or(|part| HOSTNAMES.key_of(row).contains(&part.to_lowercase()))
            && query.get("network_subset").is_none_or(|it| within(network(it), own))
            && query.get("network_superset").is_none_or(|it| within(own, network(it)))
    });
    Ok(())
}

/// Checks the route's tunnel. In the dashboard, it defaults to the account's first.
fn attach(world: &World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let mut tunnels =
        world.tunnels.values().filter(|it| it.is_live() && it.account_id == write.context.scope);
    let is_it = |id: &str| json["tunnel_id"] == id || json["tunnel_id"].is_null() && write.method.is_none();
    let tunnel = tunnels.find(|it| is_it(&it.id)).ok_or(Error(404, 1002, "Tunnel not found"))?;
    json["tunnel_id"] = tunnel.id.as_str().into();
    Ok(())
}

fn prepare_route(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    attach(world, write, json)?;
    let (scope, default) = (write.context.scope, default_network(write.context.scope));
    json["network"] = json!(ROUTES.key_of(json).parse::<IpNet>().ok().map(|it| it.trunc().to_string()));
    match json["virtual_network_id"].as_str() {
        None => json["virtual_network_id"] = default["id"].clone(),
        Some(id) if default["id"] == id || NETWORKS.table(world).get(scope, id).is_some() => {}
        Some(_) => return Err(NETWORKS.not_found.into()),
    }
    let is_twin = |other: &Value| {
        other["id"] != json["id"] && ["network", "virtual_network_id"].iter().all(|it| other[it] == json[it])
    };
    match ROUTES.table(world).in_scope(scope).any(|other| is_twin(&other.json)) {
        true => Err(TAKEN.about(ROUTES.key_of(json))),
        false => Ok(()),
    }
}

/// Deletes the routes of a tunnel with it, as a user saw Cloudflare do in 2025.
pub(in crate::cloudflare) fn clear_tunnel(world: &mut World, context: &Context<'_>, tunnel: &str) {
    for collection in [ROUTES, HOSTNAMES] {
        for route in collection.objects(world).iter().filter(|it| it.json["tunnel_id"] == tunnel) {
            collection.replace(world, context, &route.id, None);
        }
    }
}
