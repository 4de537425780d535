//! Hooks for TunnelRoute. A route is identified by its network and, if the spec names one, its virtual network.

use std::collections::BTreeMap;

use ipnet::IpNet;
use serde_json::Value;

use super::derived::{self, derived_hooks};
use super::hooks;
use crate::export::{Export, Exported};
use crate::generated::tunnel_route::KIND;
use crate::json::text;
use crate::table::hooks::Reach;
use crate::table::{Hooks, Parents, SpecError, invalid};

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { canonical, key, loose_key, export }
    checks { refused }
    // The route of another virtual network serves other devices.
    adoption { may_overwrite: |_, _| false, described: |wire| Some(format!("network {}", wire["network"])) }
    exposure {
        serves: |route, _| vec![network(&route.spec)],
        stays_public: |spec| Some(format!("enrolled devices can still reach {}", spec["network"])),
    }
    tenancy { reach: Some(reach) }
    messages { title: |route| Some(network(route)), publishes: |spec, written| reachable(spec, written, "network") }
};

const REFERENCE: &str = "virtualNetworkRef";
const VIRTUAL_NETWORK: &str = "virtual_network_id";

fn network(route: &Value) -> String {
    let written = text(route, "network");
    written.parse::<IpNet>().map_or_else(|_| written.to_owned(), |network| network.to_string())
}

fn canonical(wire: &Value, parents: &Parents<'_>) -> Value {
    let mut canonical = derived::canonical(&KIND, wire);
    canonical["network"] = network(wire).into();
    // Cloudflare fills in the default, whose ID is unknown here.
    if !parents.contains_key(REFERENCE) {
        canonical[VIRTUAL_NETWORK] = Value::Null;
    }
    canonical
}

fn loose_key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("network", text(canonical, "network").to_owned())])
}

fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    let mut key = loose_key(canonical);
    key.extend(canonical[VIRTUAL_NETWORK].as_str().map(|id| ("virtualNetwork", id.to_owned())));
    key
}

fn refused(canonical: &Value, _parents: &Parents<'_>) -> Option<SpecError> {
    let written = text(canonical, "network");
    let problem = match written.parse::<IpNet>() {
        Ok(network) if network == network.trunc() => return None,
        Ok(network) => {
            format!("{written} has host bits set; create the resource again with {}", network.trunc())
        }
        Err(_) => {
            format!("{written} is not a network; create the resource again with one such as 10.1.0.0/16")
        }
    };
    Some(invalid("network", problem))
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut exported = derived::export(wire, export)?;
    // The default virtual network is not exported.
    if let Some((exported, reference)) =
        exported.as_mut().zip(export.reference("VirtualNetwork", text(wire, VIRTUAL_NETWORK)))
    {
        exported.spec[REFERENCE] = reference;
    }
    Ok(exported)
}

fn reach(spec: &Value, parents: &Parents<'_>) -> Reach {
    // No grant has an empty name, so a missing VirtualNetwork does not count as the default.
    let name = || parents.get(REFERENCE).map(|it| text(&it.spec, "name").to_owned()).unwrap_or_default();
    Reach { virtual_network: spec.get(REFERENCE).map(|_| name()), address: Some(network(spec)) }
}

/// Says what a route lets devices reach, unless only its comment is written.
pub(super) fn reachable(spec: &Value, written: &Value, field: &str) -> Option<String> {
    let within = spec[REFERENCE]["name"].as_str().map(|name| format!(" in VirtualNetwork {name}"));
    (!written[field].is_null() || !written["tunnelRef"].is_null()).then(|| {
        format!(
            "Every enrolled device can reach {}{} through Tunnel {}, unless a Gateway policy blocks it.",
            text(spec, field),
            within.unwrap_or_default(),
            text(&spec["tunnelRef"], "name")
        )
    })
}
