//! A zone's settings, with DNSSEC, its DNS settings, Universal SSL, Argo and tiered cache.
//!
//! Development mode does not expire here.

use serde_json::{Value, json};

use super::catalogue::{self, Setting};
use super::{Document, dns, document, merged};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::collection::Error;
use crate::cloudflare::products::{Context, Outcome, Product, custom_hostnames, open_route, route};
use crate::cloudflare::route::Row;
use crate::cloudflare::state::World;
use crate::cloudflare::token::{Permission, PermissionGroup};
use crate::cloudflare::zone::Zone;

pub(in crate::cloudflare::products) const GROUP: &PermissionGroup =
    &PermissionGroup::zone("Zone Settings Read", "Zone Settings Edit", "dns_and_zones");
const SSL: &PermissionGroup = &custom_hostnames::GROUP;

const SETTING: &str = "/zones/{zone_id}/settings/{setting}";
const DNSSEC: &str = "/zones/{zone_id}/dnssec";
const DNS: &str = "/zones/{zone_id}/dns_settings";
const UNIVERSAL: &str = "/zones/{zone_id}/ssl/universal/settings";
const ARGO: &str = "/zones/{zone_id}/argo/smart_routing";
const TIERS: &str = "/zones/{zone_id}/argo/tiered_caching";
const TOPOLOGY: &str = "/zones/{zone_id}/cache/tiered_cache_smart_topology_enable";
/// The settings that are on or off, and whose ID ends a route of their own.
const TOGGLES: [&str; 3] = ["smart_routing", "tiered_caching", "tiered_cache_smart_topology_enable"];
const ROUTES: &[Row] = &[
    route(GROUP, "GET", "/zones/{zone_id}/settings", all),
    route(GROUP, "PATCH", "/zones/{zone_id}/settings", all),
    route(GROUP, "GET", SETTING, setting),
    route(GROUP, "PATCH", SETTING, setting),
    Row { permission: Some(Permission::DnsRead), ..open_route("GET", DNSSEC, section) },
    Row { permission: Some(Permission::DnsEdit), ..open_route("PATCH", DNSSEC, section) },
    Row { permission: Some(Permission::DnsRead), ..open_route("GET", DNS, section) },
    Row { permission: Some(Permission::DnsEdit), ..open_route("PATCH", DNS, section) },
    route(SSL, "GET", UNIVERSAL, section),
    route(SSL, "PATCH", UNIVERSAL, section),
    route(GROUP, "GET", ARGO, toggle),
    route(GROUP, "PATCH", ARGO, toggle),
    route(GROUP, "GET", TIERS, toggle),
    route(GROUP, "PATCH", TIERS, toggle),
    route(GROUP, "GET", TOPOLOGY, toggle),
    route(GROUP, "PATCH", TOPOLOGY, toggle),
];

const UNDEFINED: Error = Error(400, 1003, "Undefined zone setting: {}");
const INVALID: Error = Error(400, 1007, "Invalid value for zone setting {}");
const NOT_EDITABLE: Error = Error(400, 1015, "Not allowed to edit setting for {}");
const NOT_ENTITLED: Error = Error(401, 1015, "Not entitled to access this setting: {}");
const UNAVAILABLE: Error = Error(403, 1135, "Sorry, this zone setting is not available for your plan type.");

pub(in crate::cloudflare::products) const PRODUCT: Product = document!(SETTINGS, &[GROUP], ROUTES);

pub(super) const SETTINGS: Document = Document {
    name: "zone-settings",
    defaults,
    edit: |world, context, changes| {
        let change = |zone: &Zone, json: &mut Value| {
            changes.iter().try_for_each(|(id, value)| set(zone, json, id, value))
        };
        SETTINGS.update(world, context, change).map(drop)
    },
};

fn defaults(zone: &Zone) -> Value {
    let mut json: Value = catalogue::ALL.iter().map(|(id, default, ..)| (*id, default())).collect();
    if zone.plan > Plan::Free {
        (json["replace_insecure_js"], json["speed_brain"]) = (json!("off"), json!("off"));
    }
    if zone.plan == Plan::Enterprise {
        (json["origin_max_http_version"], json["origin_h2_max_streams"]) = (json!("1"), json!(1));
    }
    (json["dnssec"], json["dns"]) = (dns::unsigned(), dns::defaults());
    json["universal_ssl"] = json!({ "enabled": true });
    for id in TOGGLES {
        json[id] = json!("off");
    }
    json
}

fn find(id: &str) -> Outcome<&'static Setting> {
    catalogue::ALL.iter().find(|setting| setting.0 == id).ok_or_else(|| UNDEFINED.about(id))
}

fn is_editable(zone: &Zone, id: &str) -> Outcome<bool> {
    Ok(find(id)?.3.is_some_and(|least| least <= zone.plan))
}

fn setting(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let id = call.id(1);
    let editable = is_editable(&world.zones[context.scope], id)?;
    if id == "aegis" && !editable {
        return Err(UNAVAILABLE.into());
    }
    if call.is_write() {
        let member = if id == "ssl_recommender" { "enabled" } else { "value" };
        SETTINGS.update(world, context, |zone, json| set(zone, json, id, &call.json()?[member]))?;
    }
    Ok(Reply::value(&shown(id, SETTINGS.read(world, context.scope)[id].take(), editable)))
}

/// Reads or changes many settings at once. Cloudflare has deprecated this, but version 4 of its Terraform provider needs it.
fn all(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if call.is_write() {
        let body = call.json()?;
        let mut items = body["items"].as_array().into_iter().flatten();
        SETTINGS.update(world, context, |zone, json| {
            items
                .try_for_each(|item| set(zone, json, item["id"].as_str().unwrap_or_default(), &item["value"]))
        })?;
    }
    let (zone, mut json) = (&world.zones[context.scope], SETTINGS.read(world, context.scope));
    let all = catalogue::ALL.iter().map(|(id, ..)| Ok(shown(id, json[id].take(), is_editable(zone, id)?)));
    Ok(Reply::value(&all.collect::<Outcome<Value>>()?))
}

fn shown(id: &str, value: Value, editable: bool) -> Value {
    let value = if id == "proxy_read_timeout" { value.to_string().into() } else { value };
    match id {
        "ssl_recommender" => json!({ "id": id, "enabled": value }),
        "aegis" | "origin_h2_max_streams" | "origin_max_http_version" => json!({ "id": id, "value": value }),
        _ => json!({ "id": id, "value": value, "editable": editable, "modified_on": null }),
    }
}

/// Reads or changes a member of the document that has its own route.
fn section(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let name = match call.routed.row.template {
        DNSSEC => "dnssec",
        DNS => "dns",
        _ => "universal_ssl",
    };
    if call.is_write() {
        SETTINGS.update(world, context, |zone, json| {
            let body = call.json()?;
            let body = if name == "dnssec" { dns::requested(&json[name], body)? } else { body };
            set(zone, json, name, &body)
        })?;
    }
    Ok(Reply::value(&SETTINGS.read(world, context.scope)[name]))
}

fn toggle(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let path = call.routed.row.template;
    let id = path.rsplit('/').next().unwrap_or_default();
    if path == ARGO && world.switches.not_entitled.argo {
        return Err(NOT_ENTITLED.about(id));
    }
    if call.is_write() {
        SETTINGS.update(world, context, |zone, json| set(zone, json, id, &call.json()?["value"]))?;
    }
    // A recorded response for the Free plan has this flag, although users report that the write is accepted.
    let editable = id != "tiered_caching" || world.zones[context.scope].plan != Plan::Free;
    Ok(Reply::value(
        &json!({ "id": id, "value": SETTINGS.read(world, context.scope)[id], "editable": editable }),
    ))
}

fn set(zone: &Zone, json: &mut Value, id: &str, value: &Value) -> Outcome<()> {
    json[id] = match id {
        "dnssec" => dns::dnssec(zone, &merged(&json[id], value))?,
        "dns" => dns::settings(zone, &json[id], value)?,
        "universal_ssl" => json!({ "enabled": value["enabled"].as_bool().ok_or_else(|| INVALID.about(id))? }),
        _ if TOGGLES.contains(&id) => {
            json!(value.as_str().filter(|it| ["on", "off"].contains(it)).ok_or_else(|| INVALID.about(id))?)
        }
        _ => validated(zone, id, value)?,
    };
    // `zrt` is TLS 1.3 with 0-RTT, so each of these settings changes the other.
    match id {
        "tls_1_3" => json["0rtt"] = json!(if value == "zrt" { "on" } else { "off" }),
        "0rtt" if json["tls_1_3"] != "off" => {
            json["tls_1_3"] = json!(if value == "on" { "zrt" } else { "on" })
        }
        // Choosing a mode ends the automatic one.
        "ssl" => json["ssl_automatic_mode"] = json!("custom"),
        _ => {}
    }
    Ok(())
}

/// No source says whether an object keeps the members that a request omits. They are reset, which is the worse case.
fn validated(zone: &Zone, id: &str, value: &Value) -> Outcome<Value> {
    if !is_editable(zone, id)? {
        return Err(NOT_EDITABLE.about(id));
    }
    let least = match (id, value.as_u64()) {
        ("max_upload", Some(201..)) => Plan::Enterprise,
        ("max_upload", Some(101..)) => Plan::Business,
        ("security_level", _) if value == "off" => Plan::Enterprise,
        _ => Plan::Free,
    };
    let (_, default, shape, _) = find(id)?;
    (shape.accepts(value) && least <= zone.plan)
        .then(|| merged(&default(), value))
        .ok_or_else(|| INVALID.about(id))
}
