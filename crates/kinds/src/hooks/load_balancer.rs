//! Hooks for LoadBalancer: its hostname must be in the zone, its pools are sent as IDs, and it must not get around a login.

use serde_json::{Value, json};

use super::access_application::awaited_login;
use super::derived::{self, derived_hooks};
use super::{domain_name, hooks, nested};
use crate::export::{Export, Exported};
use crate::generated::load_balancer::KIND;
use crate::json::{items, text};
use crate::table::hooks::Change;
use crate::table::{Hooks, Parents, SpecError, invalid};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, export }
    checks { unsafe_to_adopt }
    exposure {
        waits: |wanted, live, other| awaited_login(public_host(wanted), public_host(live), other),
        stays_public: |spec| (spec["enabled"] != false).then(|| format!("{} is still served and billed", text(spec, "name"))),
    }
    tenancy {
        host: |it, _| Some(domain_name::canonical(it["name"].as_str()?)),
        withdraws: |it| it["enabled"] == false,
    }
    messages { bills }
};

fn public_host(balancer: &Value) -> &str {
    if balancer["enabled"] == false { "" } else { text(balancer, "name") }
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let name = domain_name::parse(text(spec, "name")).map_err(|error| invalid("name", error.to_string()))?;
    let zone = parents.get("zoneRef").map(|zone| domain_name::canonical(text(&zone.spec, "name")));
    if let Some(zone) = zone.filter(|zone| !domain_name::is_below(&name, zone)) {
        let problem = format!(
            "{name:?} is outside the zone; recreate the resource with a full name such as shop.{zone}"
        );
        return Err(invalid("name", problem));
    }
    let mut body = nested::body(&KIND, spec, parents)?;
    body["name"] = name.into();
    body["proxied"] = json!(spec["proxied"] != false);
    body["default_pools"] = items(&body, "default_pools").iter().map(|pool| pool["id"].clone()).collect();
    body["fallback_pool"] = body["fallback_pool"]["id"].clone();
    Ok(body)
}

/// An unset `proxied` means true, which would cut off every protocol but HTTP.
fn unsafe_to_adopt(spec: &Value, wire: &Value) -> Option<String> {
    (wire["proxied"] != true && spec["proxied"].is_null()).then(|| {
        "the existing load balancer is not proxied, and adopting it without spec.proxied would turn the proxy on; set \
         spec.proxied to false to leave it off, or to true to turn it on"
            .to_owned()
    })
}

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut balancer = derived::canonical(&KIND, wire);
    balancer["name"] = domain_name::canonical(text(wire, "name")).into();
    if balancer["steering_policy"] == "" {
        balancer["steering_policy"] = json!("off");
    }
    if balancer["session_affinity"] == "" {
        balancer["session_affinity"] = json!("none");
    }
    // A proxied load balancer has no TTL, whatever Cloudflare returns.
    if balancer["proxied"] == true {
        balancer["ttl"] = Value::Null;
        return derived::canonical(&KIND, &balancer);
    }
    balancer
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut fields = nested::exported_fields(wire, export)?;
    fields["defaultPools"] = items(&fields, "defaultPools").iter().map(|id| json!({ "id": id })).collect();
    fields["fallbackPool"] = json!({ "id": fields["fallbackPool"] });
    Ok(Some(nested::spec(fields, export).into()))
}

fn bills(spec: &Value, change: Change<'_>) -> Option<String> {
    let is_extra = |policy: &Value| !matches!(policy.as_str(), None | Some("off" | "random"));
    let charges = match change {
        None if is_extra(&spec["steeringPolicy"]) => {
            "a monthly fee, for DNS queries beyond 500,000, and for Traffic Steering"
        }
        None => "a monthly fee, and for DNS queries beyond 500,000",
        Some(("steeringPolicy", from, to)) if is_extra(to) && !is_extra(from) => "for Traffic Steering",
        Some(_) => return None,
    };
    Some(format!("Load Balancing charges {charges}"))
}
