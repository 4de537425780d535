//! Hooks for TunnelHostnameRoute.

use std::net::Ipv4Addr;

use serde_json::Value;

use super::derived::{self, derived_hooks};
use super::hooks;
use super::tunnel_route::reachable;
use crate::generated::tunnel_hostname_route::KIND;
use crate::json::text;
use crate::table::hooks::Reach;
use crate::table::{Hooks, Parents};

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { canonical }
    exposure {
        serves: |route, _| vec![hostname(&route.spec)],
        stays_public: |spec| Some(format!("enrolled devices can still reach {}", spec["hostname"])),
    }
    tenancy { reach: Some(|spec, _| Reach { virtual_network: None, address: Some(hostname(spec)) }) }
    messages {
        publishes: |spec, written| reachable(spec, written, "hostname"),
        remark: |spec, _, _| is_an_address(spec),
    }
};

fn is_an_address(spec: &Value) -> Option<String> {
    let address: Ipv4Addr = text(spec, "hostname").parse().ok()?;
    Some(format!(
        "spec.hostname is an IP address, which no DNS query asks for; use a TunnelRoute with the network {address}/32"
    ))
}

/// Cloudflare drops a leading wildcard.
fn hostname(route: &Value) -> String {
    text(route, "hostname").trim_start_matches("*.").to_ascii_lowercase()
}

fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    let mut canonical = derived::canonical(&KIND, wire);
    canonical["hostname"] = hostname(wire).into();
    canonical
}
