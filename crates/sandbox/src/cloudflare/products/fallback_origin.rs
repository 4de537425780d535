//! The fallback origin of a zone, which gets the requests for custom hostnames that name no origin.
//!
//! It is `pending_deployment` until its name has a proxied record. That record can then not be deleted or unproxied.

use serde_json::{Value, json};

use super::collection::Error;
use super::custom_hostnames::{GROUP, is_hostname};
use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, is_in_zone, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::state::{World, stamp};

const PATH: &str = "/zones/{zone_id}/custom_hostnames/fallback_origin";
/// A zone has one, so all have the same place in their table.
const SLOT: &str = "fallback_origin";

// Cloudflare's documentation lists these errors.
const NOT_ENABLED: Error = Error(
    401,
    1456,
    "Access to configure this resource has not been granted for this zone. This feature is available with SSL for SaaS.",
);
const NOT_FOUND: Error = Error(404, 1551, "Resource not found");
const MISSING: Error = Error(400, 1413, "Origin hostname is required in the request payload.");
/// No source has this code.
const OUTSIDE: Error = Error(400, 1400, "The origin must be a hostname in this zone.");
const NO_RECORD: &str =
    "DNS records are not setup correctly. Origin should be a proxied A/AAAA/CNAME dns record";

pub(super) const PRODUCT: Product = Product {
    name: Origin::PRODUCT,
    key: "origin",
    is_zone_scoped: true,
    permissions: &[],
    routes: &[
        route(&GROUP, "GET", PATH, serve),
        route(&GROUP, "PUT", PATH, serve),
        route(&GROUP, "DELETE", PATH, serve),
    ],
    objects: |world| {
        let as_read =
            |object: CloudObject| CloudObject { json: read(world, &object.scope, &object.json), ..object };
        table::objects::<Origin>(world).into_iter().map(as_read).collect()
    },
    put: |world, context, json| write(world, context, json).map(|_| context.scope.to_owned()),
    set: |world, context, object| write(world, context, &object.json).map(drop),
    delete: |world, context, _| {
        Ok(table::remove::<Origin>(world, context, SLOT).map(drop).ok_or(NOT_FOUND)?)
    },
    advance: None,
    collection: None,
};

pub(super) struct Origin {
    zone: String,
    name: String,
    created_at: String,
    updated_at: String,
}

impl Object for Origin {
    const PRODUCT: &'static str = "fallback-origin";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.fallback_origins
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.fallback_origins
    }

    fn id(&self) -> &str {
        &self.zone
    }

    fn key(&self) -> String {
        self.name.clone()
    }

    fn slot(&self) -> String {
        SLOT.to_owned()
    }

    fn json(&self) -> Value {
        json!({ "origin": self.name, "created_at": self.created_at, "updated_at": self.updated_at })
    }
}

impl Tables {
    /// The name of a zone's fallback origin.
    pub(in crate::cloudflare) fn fallback_origin(&self, zone: &str) -> Option<&str> {
        self.fallback_origins.get(zone, SLOT).map(|origin| origin.name.as_str())
    }
}

fn with_status(mut json: Value, status: &str) -> Value {
    json["status"] = status.into();
    json
}

fn read(world: &World, zone: &str, json: &Value) -> Value {
    if world.zones[zone].records.is_proxied(json["origin"].as_str().unwrap_or_default()) {
        return with_status(json.clone(), "active");
    }
    let mut json = with_status(json.clone(), "pending_deployment");
    json["errors"] = json!([NO_RECORD]);
    json
}

fn write(world: &mut World, context: &Context<'_>, body: &Value) -> Outcome<Value> {
    let name = body["origin"].as_str().filter(|name| !name.is_empty()).ok_or(MISSING)?.to_ascii_lowercase();
    if !is_hostname(&name) || !is_in_zone(&name, world.zones[context.scope].name.as_ref()) {
        return Err(OUTSIDE.into());
    }
    let updated_at = stamp(context.now);
    let before = world.tables.fallback_origins.get(context.scope, SLOT);
    let created_at = before.map_or(&updated_at, |origin| &origin.created_at).clone();
    Ok(table::store(world, context, Origin { zone: context.scope.to_owned(), name, created_at, updated_at }))
}

fn serve(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if world.switches.not_entitled.saas {
        return Err(NOT_ENABLED.into());
    }
    Ok(Reply::value(&match call.routed.row.method {
        "GET" => {
            let origin = world.tables.fallback_origins.get(context.scope, SLOT).ok_or(NOT_FOUND)?;
            read(world, context.scope, &origin.json())
        }
        "PUT" => with_status(write(world, context, &call.json()?)?, "initializing"),
        _ => {
            let origin = table::remove::<Origin>(world, context, SLOT).ok_or(NOT_FOUND)?;
            with_status(origin.json(), "pending_deletion")
        }
    }))
}
