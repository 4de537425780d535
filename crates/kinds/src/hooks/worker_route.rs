//! Hooks for WorkerRoute. Its fields map directly to Cloudflare's.

use serde_json::Value;

use super::derived::derived_hooks;
use super::domain_name;
use crate::Resource;
use crate::generated::worker_route::KIND;
use crate::table::Hooks;

/// The hooks for WorkerRoute.
pub static HOOKS: Hooks = Hooks { host, preserve, ..derived_hooks!(KIND) };

fn host(route: &Value, _zone: &Resource) -> Option<String> {
    route["pattern"].as_str()?.split('/').next().map(domain_name::canonical)
}

/// The dashboard's choice to bypass the Worker, instead of failing, once a Free account's daily requests are used up.
const FAIL_OPEN: &str = "request_limit_fail_open";

fn preserve(body: &mut Value, route: &Value) {
    if let (Some(body), Some(fails_open)) = (body.as_object_mut(), route[FAIL_OPEN].as_bool()) {
        body.insert(FAIL_OPEN.to_owned(), fails_open.into());
    }
}
