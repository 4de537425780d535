//! Finds the pools of a load balancer, and the tunnels among their origins.

use serde_json::Value;

use super::domain_name::canonical;
use super::host_header;
use crate::json::{items, text};
use crate::names::routing::TUNNEL_DOMAIN;

/// Returns the ID of the tunnel that an origin is, if any.
#[must_use]
pub fn tunnel_of(origin: &Value) -> Option<String> {
    Some(canonical(text(origin, "address")).strip_suffix(TUNNEL_DOMAIN)?.strip_suffix('.')?.to_owned())
}

/// Returns the `Host` header that an origin gets in place of the visitor's, if any.
#[must_use]
pub fn host_of(origin: &Value) -> Option<String> {
    host_header::values(&origin["header"])[0].as_str().map(canonical)
}

/// Returns the origins of a pool that are not drained.
pub fn active(pool: &Value) -> impl Iterator<Item = &Value> {
    items(pool, "origins").iter().filter(|origin| pool["enabled"] != false && origin["enabled"] != false)
}

/// Returns the pools that a load balancer names anywhere, also in its rules or for a region.
pub fn pools_of<'p>(balancer: &Value, pools: &'p [Value]) -> impl Iterator<Item = &'p Value> + use<'p> {
    let all = if balancer["enabled"] == false { String::new() } else { balancer.to_string() };
    pools.iter().filter(move |pool| all.contains(&pool["id"].to_string()))
}
