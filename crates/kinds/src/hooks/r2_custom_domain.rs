//! Hooks for R2CustomDomain: its domain must be in the zone, and Cloudflare activates it in its own time.

use std::time::Duration;

use serde_json::Value;

use super::access_application::awaited_login;
use super::derived::derived_hooks;
use super::worker_custom_domain::host_in_zone;
use super::{hooks, nested};
use crate::export::{Export, Exported};
use crate::generated::r2_custom_domain::KIND;
use crate::json::text;
use crate::table::{Hooks, Parents};

/// The response to a write has no status, so the domain is read soon afterwards.
const WRITTEN_RECHECK: Duration = Duration::from_secs(5);
/// Verification and the certificate usually take a few minutes.
const ACTIVATION_RECHECK: Duration = Duration::from_secs(120);

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { export }
    checks { refused: |it, parents| host_in_zone(it, "domain", parents).err(), incomplete }
    exposure {
        waits: |wanted, live, other| awaited_login(public_host(wanted), public_host(live), other),
        serves: |domain, _| vec![super::domain_name::canonical(text(&domain.spec, "domain"))],
        stays_public: |spec| {
            (spec["enabled"] == true).then(|| format!("the bucket is still public at https://{}", public_host(spec)))
        },
    }
    tenancy {
        hosts: |it| it["domain"].as_str().map(str::to_owned).into_iter().collect(),
        withdraws: |spec| spec["enabled"] == false,
    }
    messages { recheck, waits_for, publishes }
};

fn public_host(domain: &Value) -> &str {
    if domain["enabled"] == true { text(domain, "domain") } else { "" }
}

fn states(domain: &Value) -> [&str; 2] {
    ["ownership", "ssl"].map(|name| text(&domain["status"], name))
}

fn incomplete(domain: &Value) -> Option<&'static str> {
    (states(domain) == ["unknown"; 2])
        .then_some("Cloudflare reports the domain's status as unknown, and omits its settings")
}

fn recheck(domain: &Value) -> Option<Duration> {
    match states(domain) {
        ["", _] => Some(WRITTEN_RECHECK),
        ["pending", _] | ["active", "initializing" | "pending"] => Some(ACTIVATION_RECHECK),
        _ => None,
    }
}

fn waits_for(domain: &Value, _: &Value, parents: &Parents<'_>) -> Option<String> {
    let zone = parents.get("zoneRef").and_then(|zone| zone.status_str("/cloudflareMetadata/status"));
    let step = match states(domain) {
        _ if domain["enabled"] == false => return None,
        ["pending", _] if zone == Some("pending") => "set the Zone's name servers at the registrar",
        ["blocked", _] => "release any hold on the zone, or ask Cloudflare's support to unblock the hostname",
        ["deactivated" | "error", _] | [_, "deactivated" | "error"] => {
            "check the zone's CAA records, and retry the connection in the bucket's settings in the dashboard"
        }
        _ => return None,
    };
    Some(format!("the domain does not work yet: {step}"))
}

fn publishes(spec: &Value, written: &Value) -> Option<String> {
    let (bucket, domain) = (text(&spec["bucketRef"], "name"), text(spec, "domain"));
    (written["enabled"] == true).then(|| format!("R2Bucket {bucket} becomes public at https://{domain}."))
}

fn export(domain: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    if let Some(why) = incomplete(domain) {
        return Err(format!("{why}; try again later"));
    }
    let mut spec = nested::exported_fields(domain, export)?;
    spec["zoneRef"] = export.reference("Zone", text(domain, "zoneId")).ok_or("its Zone is not exported")?;
    Ok(Some(spec.into()))
}
