//! DNS lookup for the simulated edge: finds the zone of a hostname and the records that match it, including wildcards,
//! and follows CNAMEs.

use kinds::hooks::domain_name::{canonical, is_below};
use kinds::json::text;
use sandbox::cloudflare::Cloudflare;
use serde_json::Value;

/// The record types that resolve a hostname to an address.
const ADDRESSES: [&str; 3] = ["CNAME", "A", "AAAA"];

/// Returns the zone with the longest name that contains `host`. If two accounts have that zone, the active one wins,
/// and one that has moved loses (docs, `dns/zone-setups/reference/domain-status`).
///
/// The sandbox has no registrar, so the rest has no source: a zone below another needs no delegation, and of two
/// pending zones the one with more records is served.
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
/// Docs, `dns/manage-dns-records/reference/wildcard-dns-records`: a wildcard covers any depth, and a record of any type
/// hides it at and below its own name. A name that only has records below it hides nothing. That differs from RFC 4592,
/// which only advanced name servers follow (docs, `dns/foundation-dns/setup`). They are not simulated.
pub(super) fn answering(records: Vec<Value>, zone: &str, host: &str) -> Vec<Value> {
    let Some(name) = answering_name(&records, zone, host) else { return Vec::new() };
    records.into_iter().filter(|record| record["name"] == name.as_str()).collect()
}

/// Returns the name whose NS records hide the zone's records for a host. Only the addresses of those name servers are still
/// served, as glue (RFC 1034, section 4.2.1).
pub(super) fn delegation<'r>(records: &'r [Value], zone: &str, host: &str) -> Option<&'r str> {
    let is_above = |record: &&Value| {
        let name = text(record, "name");
        record["type"] == "NS" && name != zone && (host == name || host.ends_with(&format!(".{name}")))
    };
    let above = Vec::from_iter(records.iter().filter(is_above));
    if above.iter().any(|record| record["content"] == host) {
        return None;
    }
    Some(text(above.first()?, "name"))
}

fn answering_name(records: &[Value], zone: &str, host: &str) -> Option<String> {
    let has_record = |name: &str| records.iter().any(|record| record["name"] == name);
    if has_record(host) {
        return Some(host.to_owned());
    }
    let mut above = host;
    while above != zone {
        above = above.split_once('.')?.1;
        let wildcard = format!("*.{above}");
        if has_record(&wildcard) {
            return Some(wildcard);
        }
        if has_record(above) {
            return None;
        }
    }
    None
}

/// Returns the record that gives a name its address. One proxied record makes all of the name's proxied (docs,
/// `dns/proxy-status`).
pub(super) fn address(records: &[Value]) -> Option<&Value> {
    let addresses = records.iter().filter(|record| ADDRESSES.contains(&text(record, "type")));
    addresses.min_by_key(|record| record["proxied"] != true)
}

/// Where a record leads through the CNAMEs of its account.
#[derive(Debug, Default)]
pub(super) struct Chain {
    /// The names that were followed, without the record's own.
    pub(super) aliases: Vec<String>,
    /// The last record, whose target is an address or a name without a record in the account.
    pub(super) last: Value,
    /// Whether any record on the way is proxied. Cloudflare then proxies the request (docs, `dns/proxy-status`).
    pub(super) is_proxied: bool,
    /// Whether a name came up twice, so that there is no address.
    pub(super) is_circle: bool,
}

impl Chain {
    /// Follows a record to its end. The docs name no limit for the length (`dns/cname-flattening`).
    pub(super) fn of(cloudflare: &Cloudflare, account: &str, record: &Value) -> Self {
        let mut zones = cloudflare.zones();
        zones.retain(|zone| zone["account"]["id"] == account);
        let mut chain =
            Self { last: record.clone(), is_proxied: record["proxied"] == true, ..Self::default() };
        while chain.last["type"] == "CNAME" {
            let alias = canonical(text(&chain.last, "content"));
            if chain.aliases.contains(&alias) {
                chain.is_circle = true;
                break;
            }
            let Some(zone) = zone_of(cloudflare, zones.clone(), &alias) else { break };
            let records = answering(cloudflare.records(text(&zone, "id")), text(&zone, "name"), &alias);
            let Some(next) = address(&records) else { break };
            chain.is_proxied |= next["proxied"] == true && zone["paused"] != true;
            chain.last = next.clone();
            chain.aliases.push(alias);
        }
        chain
    }
}
