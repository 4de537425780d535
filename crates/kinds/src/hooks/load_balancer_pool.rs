//! Hooks for LoadBalancerPool: its origins may be tunnels, and they keep the members that no spec has.

use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::{hooks, host_header, pool_tunnels};
use crate::export::{Export, Exported};
use crate::generated::load_balancer_pool::KIND;
use crate::json::{as_items, items, put, text, without, without_nulls};
use crate::limits::HEALTH_RECHECK;
use crate::names::routing::{TUNNEL_DOMAIN, TUNNEL_KIND};
use crate::table::hooks::Change;
use crate::table::{Hooks, Parents, SpecError};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body,
        canonical: |wire, _| canonical(wire),
        compared,
        preserve,
        record: |status, pool, _| record_health(status, pool["healthy"].as_bool()),
        export,
    }
    tenancy { withdraws: |pool| pool["enabled"] == false }
    messages { bills, recheck: |pool| (!text(pool, "monitor").is_empty()).then_some(HEALTH_RECHECK) }
};

/// Stands for Cloudflare's null, so that the most expensive choice has to be written down.
const ALL_DATA_CENTERS: &str = "ALL_DATA_CENTERS";

/// The members of an origin that the spec or Cloudflare sets.
const KNOWN: [&str; 9] =
    ["name", "address", "enabled", "weight", "port", "header", "disabled_at", "healthy", "failure_reason"];

pub(super) fn record_health(status: &mut Value, is_healthy: Option<bool>) {
    match is_healthy {
        Some(is_healthy) => put(status, "/healthy", is_healthy.into()),
        None => status.as_object_mut().into_iter().for_each(|members| drop(members.remove("healthy"))),
    }
}

/// Returns the ID of the tunnel that an item of a list names, if it is known. `place` is the item's path in the spec.
pub(super) fn tunnel_id<'a>(item: &'a Value, place: &str, parents: &Parents<'a>) -> Option<&'a str> {
    let referenced =
        || crate::kind(TUNNEL_KIND)?.shown_id(parents.get(format!("{place}.tunnelRef").as_str())?);
    item["tunnelID"].as_str().or_else(referenced)
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let origin = |(at, origin): (usize, &Value)| {
        let tunnel = tunnel_id(origin, &format!("origins[{at}]"), parents);
        without_nulls(json!({
            "name": origin["name"],
            "address": tunnel.map_or_else(|| text(origin, "address").to_owned(), |id| format!("{id}.{TUNNEL_DOMAIN}")),
            "enabled": origin["enabled"],
            "weight": origin["weight"],
            "port": origin["port"],
            "header": origin["host"].as_str().map(|host| json!({ "Host": [host] })),
        }))
    };
    let mut body = derived::body(&KIND, spec, parents);
    body["origins"] = items(spec, "origins").iter().enumerate().map(origin).collect();
    if body["check_regions"] == json!([ALL_DATA_CENTERS]) {
        body["check_regions"] = Value::Null;
    }
    Ok(body)
}

fn canonical(wire: &Value) -> Value {
    let origin = |origin: &Value| {
        let host = Some(host_header::values(&origin["header"])).filter(|host| *host != json!([]));
        without_nulls(json!({
            "name": text(origin, "name"),
            "address": text(origin, "address").trim_end_matches('.').to_lowercase(),
            "enabled": origin["enabled"] != false,
            "weight": origin["weight"].as_f64().unwrap_or(1.0),
            "port": origin["port"].as_u64().filter(|port| *port != 0),
            "header": host.map(|host| json!({ "Host": host })),
        }))
    };
    let mut origins = Vec::from_iter(items(wire, "origins").iter().map(origin));
    origins.sort_by_cached_key(|origin| text(origin, "name").to_owned());
    let mut pool = derived::canonical(&KIND, wire);
    pool["origins"] = origins.into();
    if as_items(&pool["check_regions"]).is_empty() {
        pool["check_regions"] = json!([ALL_DATA_CENTERS]);
    }
    pool
}

/// Completes the origins in a body from those of the pool. One whose tunnel is gone keeps its address, so that its pool can
/// still be drained.
fn complete_origins(body: &mut Value, pool: &Value) {
    let Some(Value::Array(origins)) = body.get_mut("origins") else { return };
    for origin in origins.iter_mut().filter_map(Value::as_object_mut) {
        let Some(live) = items(pool, "origins").iter().find(|it| it.get("name") == origin.get("name")) else {
            continue;
        };
        if origin.get("address").is_some_and(|address| address == "") {
            origin.insert("address".to_owned(), live["address"].clone());
        }
        // A weight that is only kept goes back as Cloudflare wrote it, and not as the float of the canonical form.
        if let Some(weight) = origin.get_mut("weight")
            && weight.as_f64() == live["weight"].as_f64()
        {
            weight.clone_from(&live["weight"]);
        }
        if let Value::Object(others) = without(live, &KNOWN) {
            origin.extend(others);
        }
    }
    origins.retain(|origin| origin["address"] != "");
}

fn compared(pool: &Value, body: &Value) -> Option<[Value; 2]> {
    let mut body = body.clone();
    complete_origins(&mut body, pool);
    Some([canonical(pool), canonical(&body)])
}

fn preserve(body: &mut Value, pool: &Value) {
    complete_origins(body, pool);
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let Some(mut exported) = derived::export(wire, export)? else { return Ok(None) };
    let origin = |origin: &Value| {
        let tunnel = pool_tunnels::tunnel_of(origin).and_then(|id| export.reference(TUNNEL_KIND, &id));
        without_nulls(json!({
            "name": origin["name"],
            "address": origin["address"].as_str().filter(|_| tunnel.is_none()),
            "tunnelRef": tunnel,
            "host": origin["header"]["Host"][0],
            "port": origin["port"],
            "weight": origin.get("weight").filter(|weight| **weight != 1.0),
            "enabled": origin.get("enabled").filter(|enabled| **enabled != true),
        }))
    };
    exported.spec["origins"] = items(&exported.spec, "origins").iter().map(origin).collect();
    Ok(Some(exported))
}

fn bills(spec: &Value, change: Change<'_>) -> Option<String> {
    let (origins, regions) = (items(spec, "origins").len(), items(spec, "checkRegions"));
    let (added, has_more_regions) = match change {
        None => (origins, true),
        Some(("origins", from, _)) => (origins.saturating_sub(as_items(from).len()), false),
        Some(("checkRegions", from, _)) => (
            0,
            *from != json!([ALL_DATA_CENTERS])
                && (regions.len() > as_items(from).len() || is_everywhere(regions)),
        ),
        Some(_) => (0, false),
    };
    let charges = [
        (added > 0).then(|| format!("each origin of the account beyond two, and this adds {added}")),
        (has_more_regions && (regions.len() > 1 || is_everywhere(regions)))
            .then(|| "probes from more than one region".to_owned()),
    ];
    let charges = charges.into_iter().flatten().reduce(|one, other| format!("{one}, and for {other}"))?;
    Some(format!("Load Balancing charges for {charges}"))
}

fn is_everywhere(regions: &[Value]) -> bool {
    regions.iter().any(|region| region == ALL_DATA_CENTERS || region == "ALL_REGIONS")
}
