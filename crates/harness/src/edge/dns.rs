//! DNS lookup for the simulated edge: finds the zone of a hostname and the records that match it, including wildcards.

use kinds::hooks::domain_name::is_below;
use sandbox::cloudflare::Cloudflare;
use serde_json::Value;

/// Returns the zone with the longest name that contains `host`. If two accounts have that zone, the active one wins,
/// and one that has moved loses. Of two that are pending, the sandbox serves the one with more records.
pub(super) fn zone_of(cloudflare: &Cloudflare, zones: Vec<Value>, host: &str) -> Option<Value> {
    let name = |zone: &Value| zone["name"].as_str().unwrap_or_default().len();
    let holds = |zone: &Value| zone["name"].as_str().is_some_and(|name| is_below(host, name));
    let records = |zone: &Value| cloudflare.record_count(zone["id"].as_str().unwrap_or_default());
    zones
        .into_iter()
        .filter(holds)
        .max_by_key(|zone| (name(zone), zone["status"] == "active", zone["status"] != "moved", records(zone)))
}

/// Returns the records named `host`, or else those of the closest wildcard.
///
/// As in RFC 4592, a wildcard does not match a name that exists, even if it exists only because of names below it.
pub(super) fn answering(records: Vec<Value>, zone: &str, host: &str) -> Vec<Value> {
    let Some(name) = answering_name(&records, zone, host) else { return Vec::new() };
    records.into_iter().filter(|record| record["name"] == name.as_str()).collect()
}

fn answering_name(records: &[Value], zone: &str, host: &str) -> Option<String> {
    let names = || records.iter().filter_map(|record| record["name"].as_str());
    if names().any(|name| is_below(name, host)) {
        return Some(host.to_owned());
    }
    let mut above = host;
    while above != zone {
        above = above.split_once('.')?.1;
        let wildcard = format!("*.{above}");
        if names().any(|name| name == wildcard) {
            return Some(wildcard);
        }
        if names().any(|name| is_below(name, above)) {
            return None;
        }
    }
    None
}
