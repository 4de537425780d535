//! Hooks for WorkerCustomDomain: its hostname is normalized, and must be in the zone.

use serde_json::{Value, json};

use super::access_application::awaited_login;
use super::derived::{self, derived_hooks};
use super::{domain_name, hooks};
use crate::generated::worker_custom_domain::KIND;
use crate::json::{self, text};
use crate::table::{Hooks, Parents, SpecError};

/// What a domain waits for that somebody has taken offline.
pub const IS_DISABLED: &str = "the hostname is disabled in Cloudflare, so its requests do not reach the Worker; enable it in the Worker's settings in the dashboard";

/// The hooks for WorkerCustomDomain.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body,
        canonical: |it, _| json!({ "hostname": domain_name::canonical(text(it, "hostname")), "service": it["service"] }),
        preserve,
    }
    adoption { described: |it| Some(format!("{} of the Worker {}", it["hostname"], it["service"])) }
    exposure {
        waits: |wanted, live, other| awaited_login(text(wanted, "hostname"), text(live, "hostname"), other),
        serves: |domain, _| vec![domain_name::canonical(text(&domain.spec, "hostname"))],
        stays_public: |spec| Some(format!("the Worker is still public at https://{}", text(spec, "hostname"))),
    }
    tenancy { host: |it, _| domain_name::url_host(it["hostname"].as_str()?) }
    messages { waits_for }
};

/// Enabling the hostname again would publish a Worker that somebody has taken offline, so kflare only reports it.
fn waits_for(domain: &Value, _: &Value, _: &Parents<'_>) -> Option<String> {
    if domain["enabled"] != false {
        return None;
    }
    Some(IS_DISABLED.to_owned())
}

/// Returns the normalized hostname in a field of the spec, unless it is outside the zone of `zoneRef`.
pub(super) fn host_in_zone(spec: &Value, field: &str, parents: &Parents<'_>) -> Result<String, SpecError> {
    let invalid = |problem| SpecError { field: field.to_owned(), problem };
    let hostname = domain_name::parse(text(spec, field)).map_err(|error| invalid(error.to_string()))?;
    let zone = parents.get("zoneRef").map(|zone| domain_name::canonical(text(&zone.spec, "name")));
    if let Some(zone) = zone.filter(|zone| !domain_name::is_below(&hostname, zone)) {
        return Err(invalid(format!(
            "{hostname:?} is outside the zone; recreate the resource with a full name such as app.{zone}, or with \
             another zoneRef"
        )));
    }
    Ok(hostname)
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let hostname = host_in_zone(spec, "hostname", parents)?;
    let mut body = derived::body(&KIND, spec, parents);
    body["hostname"] = hostname.into();
    Ok(body)
}

/// Only the update of a domain that kflare owns may take it from a Worker. A create is refused instead.
fn preserve(body: &mut Value, domain: &Value) {
    derived::preserve(&KIND, body, domain);
    json::put(body, "/override_existing_origin", true.into());
}
