//! Hooks for WorkerRoute. Its fields map directly to Cloudflare's, so only its hostname needs code.

use serde_json::Value;

use super::derived::derived_hooks;
use super::domain_name;
use crate::Resource;
use crate::generated::worker_route::KIND;
use crate::table::Hooks;

/// The hooks for WorkerRoute.
pub static HOOKS: Hooks = Hooks { host, ..derived_hooks!(KIND) };

fn host(route: &Value, _zone: &Resource) -> Option<String> {
    route["pattern"].as_str()?.split('/').next().map(domain_name::canonical)
}
