//! A zone's DNSSEC state and DNS settings. A dashboard edit of the DNSSEC status stands for the registrar.

use serde_json::{Value, json};

use super::{differing, merged};
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::collection::Error;
use crate::cloudflare::products::shape::Shape::{self, Integer, Object, Text, Word};
use crate::cloudflare::products::shape::{flag, optional, required};
use crate::cloudflare::products::{Outcome, one_of};
use crate::cloudflare::state::digest_of;
use crate::cloudflare::zone::Zone;

/// The code is assumed.
const INVALID: Error = Error(400, 1004, "Invalid {} settings");
const UNAVAILABLE: Error = Error(400, 1003, "The setting {} is not available to this account or zone.");

const OPTIONS: [&str; 3] = ["dnssec_multi_signer", "dnssec_presigned", "dnssec_use_nsec3"];
const DNSSEC: Shape = Object(&[
    optional("status", Word(&["active", "disabled"])),
    flag(OPTIONS[0]),
    flag(OPTIONS[1]),
    flag(OPTIONS[2]),
]);

const SERVER_TYPE: Shape = Word(&[
    "cloudflare.standard",
    "cloudflare.advanced",
    "custom",
    "custom.account",
    "custom.tenant",
    "custom.zone",
]);
const SERVERS: Shape = Object(&[
    required("type", SERVER_TYPE),
    optional("ns_set", Integer(1, 5)),
    optional("nameserver_set_id", Text),
]);
const SOA: Shape = Object(&[
    optional("mname", Text),
    optional("rname", Text),
    optional("refresh", Integer(600, 86_400)),
    optional("retry", Integer(600, 86_400)),
    optional("expire", Integer(86_400, 2_419_200)),
    optional("min_ttl", Integer(60, 86_400)),
    optional("ttl", Integer(300, 86_400)),
]);
const SETTINGS: Shape = Object(&[
    flag("flatten_all_cnames"),
    flag("multi_provider"),
    flag("secondary_overrides"),
    optional("internal_dns", Object(&[optional("reference_zone_id", Text)])),
    optional("nameservers", SERVERS),
    optional("ns_ttl", Integer(30, 86_400)),
    optional("soa", SOA),
    optional("zone_mode", Word(&["standard", "cdn_only", "dns_only"])),
]);

pub(super) fn unsigned() -> Value {
    json!({
        "status": "disabled", "algorithm": null, "digest": null, "digest_algorithm": null, "digest_type": null,
        "ds": null, "flags": null, "key_tag": null, "key_type": null, "public_key": null, "modified_on": null,
    })
}

/// A request with the status that it leads to while the registrar has not added or removed the DS record.
pub(super) fn requested(before: &Value, mut body: Value) -> Outcome<Value> {
    if !DNSSEC.accepts(&body) {
        return Err(INVALID.about("DNSSEC"));
    }
    let is_at_registrar = before["status"] == "active" || before["status"] == "pending-disabled";
    match (body["status"].as_str(), is_at_registrar) {
        (Some("active"), false) => body["status"] = json!("pending"),
        (Some("disabled"), true) => body["status"] = json!("pending-disabled"),
        _ => {}
    }
    Ok(body)
}

/// The state with this status and these options. A recorded response omits the options that are off.
pub(super) fn dnssec(zone: &Zone, wanted: &Value) -> Outcome<Value> {
    let statuses = ["active", "pending", "disabled", "pending-disabled", "error"];
    let digest = digest_of(&[zone.name.as_bytes()]).to_uppercase();
    let mut json = match one_of(&wanted["status"], &statuses, INVALID.about("DNSSEC"))? {
        None | Some("disabled") => unsigned(),
        Some(status) => json!({
            "status": status, "algorithm": "13", "digest": digest, "digest_algorithm": "SHA256", "digest_type": "2",
            "ds": format!("{}. 3600 IN DS 2371 13 2 {digest}", zone.name), "flags": 257, "key_tag": 2371,
            "key_type": "ECDSAP256SHA256", "public_key": "c2FuZGJveA==", "modified_on": null,
        }),
    };
    for option in OPTIONS.into_iter().filter(|option| wanted[option] == true) {
        json[option] = json!(true);
    }
    Ok(json)
}

pub(super) fn defaults() -> Value {
    json!({
        "flatten_all_cnames": false, "internal_dns": {}, "multi_provider": false,
        "nameservers": { "type": "cloudflare.standard" }, "ns_ttl": 86_400, "secondary_overrides": false,
        "soa": {
            "mname": null, "rname": "dns.cloudflare.com", "refresh": 10_000, "retry": 2400, "expire": 604_800,
            "min_ttl": 1800, "ttl": 3600,
        },
        "zone_mode": "standard",
    })
}

pub(super) fn settings(zone: &Zone, before: &Value, body: &Value) -> Outcome<Value> {
    if !SETTINGS.accepts(body) {
        return Err(INVALID.about("DNS"));
    }
    let mut json = merged(before, body);
    if let Some(servers) = body.get("nameservers") {
        json["nameservers"] = servers.clone();
    }
    let least = |name: &str| match name {
        "multi_provider" => Plan::Free,
        "flatten_all_cnames" => Plan::Pro,
        "nameservers" => Plan::Business,
        _ => Plan::Enterprise,
    };
    match differing(&json, before).keys().find(|name| zone.plan < least(name)) {
        Some(name) => Err(UNAVAILABLE.about(name)),
        None => Ok(json),
    }
}
