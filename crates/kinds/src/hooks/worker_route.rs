//! Hooks for WorkerRoute. Its pattern is an optional scheme and a host, both in any letter case, and a path.

use serde_json::{Value, json};

use super::derived::derived_hooks;
use super::{domain_name, hooks};
use crate::Resource;
use crate::generated::worker_route::KIND;
use crate::json::text;
use crate::table::{Hooks, Parents};

/// The hooks for WorkerRoute.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { canonical, preserve }
    adoption { described }
    exposure {
        serves: |route, zone| Vec::from_iter(host(&route.spec, zone)),
        stays_public: |spec| Some(format!("the route {} is still in effect", spec["pattern"])),
    }
    tenancy { host }
};

/// Splits a pattern into its scheme, host and path.
pub(super) fn parts(pattern: &str) -> [&str; 3] {
    let begins =
        |scheme: &&str| pattern.get(..scheme.len()).is_some_and(|it| it.eq_ignore_ascii_case(scheme));
    let scheme = ["http://", "https://"].into_iter().find(begins).unwrap_or_default();
    let rest = &pattern[scheme.len()..];
    let (host, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    [scheme, host, path]
}

fn canonical(route: &Value, _parents: &Parents<'_>) -> Value {
    let [scheme, host, path] = parts(text(route, "pattern"));
    let script = route["script"].as_str().filter(|script| !script.is_empty());
    json!({ "pattern": format!("{scheme}{}{path}", host.to_ascii_lowercase()), "script": script })
}

/// Names the Worker that an adoption would take the route from.
fn described(route: &Value) -> Option<String> {
    let script = route["script"].as_str().filter(|script| !script.is_empty())?;
    Some(format!("{}, which leads to Worker {script}; that Worker would lose it", text(route, "pattern")))
}

fn host(route: &Value, _zone: &Resource) -> Option<String> {
    let [_, host, _] = parts(route["pattern"].as_str()?);
    domain_name::url_host(host)
}

/// The dashboard's choice to bypass the Worker, instead of failing, once a Free account's daily requests are used up.
const FAIL_OPEN: &str = "request_limit_fail_open";

fn preserve(body: &mut Value, route: &Value) {
    if let (Some(body), Some(fails_open)) = (body.as_object_mut(), route[FAIL_OPEN].as_bool()) {
        body.insert(FAIL_OPEN.to_owned(), fails_open.into());
    }
}
