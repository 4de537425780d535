//! Finds where the simulated edge sends the requests for a custom hostname of Cloudflare for SaaS.

use kinds::json::text;
use sandbox::cloudflare::{CloudObject, Cloudflare};
use serde_json::Value;

use super::dns;

/// Returns the zone that a customer's host enters, and the name of its origin there. The customer's CNAME is taken to exist
/// once the hostname and its certificate are active, unless the sandbox has another record for the host.
pub(super) fn entry(cloudflare: &Cloudflare, host: &str) -> Option<(Value, String)> {
    let wildcard = format!("*.{}", host.split_once('.')?.1);
    let all = cloudflare.objects_of("custom-hostname");
    let is_active = |hostname: &&CloudObject| {
        text(&hostname.json, "status").starts_with("active") && hostname.json["ssl"]["status"] == "active"
    };
    let hostname = [host, &wildcard]
        .iter()
        .find_map(|name| all.iter().filter(is_active).find(|hostname| hostname.key == *name))?;
    let has_record = |zone: Value| {
        !dns::answering(cloudflare.records(text(&zone, "id")), text(&zone, "name"), host).is_empty()
    };
    if dns::zone_of(cloudflare, cloudflare.zones(), host).is_some_and(has_record) {
        return None;
    }
    let zone = cloudflare.zones().into_iter().find(|zone| zone["id"] == hostname.scope)?;
    let origin = match hostname.json["custom_origin_server"].as_str() {
        Some(origin) => origin.to_owned(),
        None => {
            cloudflare
                .objects_of("fallback-origin")
                .into_iter()
                .find(|origin| origin.scope == hostname.scope)?
                .key
        }
    };
    Some((zone, origin))
}
