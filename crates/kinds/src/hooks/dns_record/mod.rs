//! Hooks for DNSRecord: builds the request body from a spec, normalizes records for comparison, and detects records
//! that Cloudflare would reject. All DNSRecord logic that depends on the record type is in this module. A spec with an
//! unsupported type is invalid, and the content of an existing record of such a type is compared verbatim.

mod address;
mod body;
mod canonical;
pub mod coexistence;
mod encoding;
mod export;
mod layout;
mod line;
mod other_domain;
mod parameters;
mod part;
pub mod record_type;
mod settings;
mod short_target;
mod structured;
mod target;
mod text;
mod validation;

use std::collections::BTreeMap;

use serde_json::Value;

use self::record_type::RecordType;
use super::access_application::awaited_login;
use super::{external_dns, json_field};
use crate::hooks::hooks;
use crate::table::{self, Hooks, Parents, SpecError};
use crate::{Resource, json};

/// The hooks for DNSRecord.
pub static HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion {
        body: body::body,
        canonical: canonical::canonical,
        key,
        loose_key,
        applied: |spec| has_secret(spec).then_some(FROM_SECRET),
        export: export::export,
    }
    checks { awaits, refused: validation::refused, uncreatable, unsafe_to_adopt }
    adoption {
        rejects_duplicates,
        may_overwrite,
        ignores: |record| is_of_email_routing(record) || is_of_registry(record),
        rivals: |list, parents| external_dns::rivals(list, &zone_name(parents).unwrap_or_default()),
    }
    exposure {
        waits: |wanted, live, other| awaited_login(proxied_name(wanted), proxied_name(live), other),
        may_wait: |spec| spec["proxied"] == true || spec["tunnelRef"].is_object(),
        serves,
    }
    deletion {
        made_by: |record| {
            record["meta"]
                .get("r2_bucket")
                .map_or(&record["meta"]["origin_worker_id"], |_| &record["name"])
                .as_str()
        },
    }
    tenancy {
        host,
        dns_name: |record| {
            Some((record["name"].as_str()?, coexistence::is_address(record["type"].as_str()?)))
        },
        excludes,
        private_origin: address::private_origin,
    }
    messages {
        remark: |spec, _, parents| {
            unproxied_tunnel(spec)
                .or_else(|| other_domain::remark(spec, &zone_name(parents)?))
                .or_else(|| short_target::remark(spec, &zone_name(parents)?))
        },
        likely_refused: address::likely_refused,
        title,
    }
};

/// Email Routing adds these records. Its SPF record has no mark, and is known by its unchanged content.
#[must_use]
pub fn is_of_email_routing(record: &Value) -> bool {
    let content = record["content"].as_str().unwrap_or_default().trim_matches('"');
    record["meta"]["email_routing"] == true || content == super::email_routing::SPF
}

/// Access applies only to a proxied record.
fn proxied_name(record: &Value) -> &str {
    if record["proxied"] == true { json::text(record, "name") } else { "" }
}

fn is_of_registry(record: &Value) -> bool {
    record["type"] == "TXT"
        && json::text(record, "name").split('.').nth(2) == Some(crate::names::REGISTRY_LABEL)
}

/// The spec field that names the record's zone.
const ZONE: &str = "zoneRef";

/// The entry of `status.appliedFields` that says that the record's content has come from a Secret.
pub const FROM_SECRET: &str = "contentFrom.secretKeyRef";

/// Whether a spec takes its content from a Secret.
#[must_use]
pub fn has_secret(spec: &Value) -> bool {
    spec["contentFrom"]["secretKeyRef"].is_object()
}

/// The spec field that names the tunnel that the record points at.
const TUNNEL: &str = "tunnelRef";

/// The normalized name of the referenced Zone, if it is known.
fn zone_name(parents: &Parents<'_>) -> Option<String> {
    let name = parents.get(ZONE)?.spec_str("/name")?;
    Some(super::domain_name::canonical(name)).filter(|name| !name.is_empty())
}

// The key is name, type and content. A CNAME's key omits the content: a name has only one CNAME, so a new target
// updates the same record. The same holds for each sort of mail policy. The priority of MX and URI records is not in the
// key, because Cloudflare rejects duplicate content regardless of priority.
fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    let mut key = loose_key(canonical);
    let record_type = RecordType::of(canonical);
    if record_type == Some(RecordType::Cname) {
        return key;
    }
    if let Some(sort) = policy(canonical) {
        key.insert(POLICY, sort.to_owned());
        return key;
    }
    let data = canonical.get("data").filter(|data| !data.is_null());
    let content = match (data, record_type.and_then(RecordType::layout)) {
        (Some(data), Some(layout)) => structured::rendered(layout, data),
        (Some(data), None) => json_field::rendered(Some(data)),
        (None, _) => json::text(canonical, "content").to_owned(),
    };
    key.insert("content", content);
    key
}

/// The part of a mail policy's key that stands in place of its content.
pub const POLICY: &str = "policy";

fn policy(record: &Value) -> Option<&'static str> {
    coexistence::policy(json::text(record, "type"), json::text(record, "name"), json::text(record, "content"))
}

/// A DS record requires the NS records that delegate its name (RFC 4035, section 2.4). If both are applied together,
/// the DS record may be sent first, and Cloudflare rejects it until the NS record exists.
fn awaits(canonical: &Value) -> Option<&'static str> {
    (json::text(canonical, "type") == "DS").then_some("an NS record of the same name")
}

fn uncreatable(body: &Value) -> Option<SpecError> {
    let lacks_priority = RecordType::of(body)?.has_priority() && body.get("priority").is_none();
    let problem = "is required to create an MX or URI record; set a number from 0 to 65535";
    lacks_priority.then(|| table::invalid("priority", problem))
}

/// An unset `proxied` means false, which would publish the address of an origin that the proxy hides.
fn unsafe_to_adopt(spec: &Value, wire: &Value) -> Option<String> {
    let is_unset = |field| json::present(spec, field).is_none();
    (wire["proxied"] == true && is_unset("proxied") && is_unset(TUNNEL)).then(|| {
        "the existing record is proxied, and adopting it without spec.proxied would turn the proxy off and expose the \
         origin; set spec.proxied to true to keep the proxy, or to false to turn it off"
            .to_owned()
    })
}

/// One name holds unrelated TXT records, such as SPF and site verifications, unless it is reserved for one purpose by a
/// leading underscore (RFC 8552).
fn may_overwrite(canonical: &Value, wire: &Value) -> bool {
    let existing = || purpose(&text::canonical(json::text(wire, "content")));
    canonical["type"] != "TXT"
        || json::text(canonical, "name").starts_with('_')
        || purpose(json::text(canonical, "content")).is_some_and(|wanted| existing() == Some(wanted))
}

/// Returns the leading version tag of a TXT record, such as `v=spf1`, or else its leading key.
fn purpose(content: &str) -> Option<String> {
    let content = content.to_ascii_lowercase();
    let (key, value) = content.split_once('=')?;
    Some(match key.trim() {
        "v" => format!("v={}", value.trim_start().split([' ', ';']).next()?),
        key => key.to_owned(),
    })
}

fn host(record: &Value, zone: &Resource) -> Option<String> {
    let zone = super::domain_name::canonical(zone.spec_str("/name")?);
    super::domain_name::in_zone(json::text(record, "name"), &zone).ok()
}

/// Only addresses get requests, and names such as those of DKIM keys do not.
fn serves(record: &Resource, zone: &Resource) -> Vec<String> {
    let is_address = coexistence::is_address(json::text(&record.spec, "type"));
    let written =
        || record.status_str("/name").or(record.spec_str("/name")).map(super::domain_name::canonical);
    let name = host(&record.spec, zone).or_else(written).filter(|_| is_address);
    Vec::from_iter(name.filter(|name| !name.split('.').any(|label| label.starts_with('_'))))
}

/// A tunnel's hostname resolves only inside Cloudflare's proxy.
fn unproxied_tunnel(spec: &Value) -> Option<String> {
    let is_to_tunnel = || target::canonical(json::text(spec, "content")).ends_with(body::TUNNEL_HOSTS);
    (spec["type"] == "CNAME" && spec["proxied"] != true && is_to_tunnel()).then(|| {
        let content = if spec["contentFrom"].is_object() { "the value of spec.contentFrom" } else { "spec.content" };
        format!(
            "{content} is a tunnel's address, which answers only through Cloudflare's proxy; set spec.proxied to true, \
             or use spec.tunnelRef"
        )
    })
}

/// Two CNAMEs of one name have the same key, so they are reported as duplicates instead.
fn excludes(one: &Value, other: &Value, zone: &Resource) -> bool {
    let is_apex =
        zone.spec_str("/name").is_some_and(|zone| one["name"] == super::domain_name::canonical(zone));
    let [one, other] = [one, other].map(|record| json::text(record, "type"));
    one != other && coexistence::excludes(one, other, is_apex)
}

fn title(canonical: &Value) -> Option<String> {
    let text = |field| json::text(canonical, field).to_owned();
    let content = key(canonical).remove("content").unwrap_or_else(|| text("content"));
    Some(format!("{} {} {content}", text("type"), text("name")))
}

fn loose_key(canonical: &Value) -> BTreeMap<&'static str, String> {
    ["type", "name"].into_iter().map(|part| (part, json::text(canonical, part).to_owned())).collect()
}

/// Cloudflare accepts a second mail policy with another content.
fn rejects_duplicates(canonical: &Value) -> bool {
    RecordType::of(canonical).is_some_and(RecordType::rejects_duplicates) && policy(canonical).is_none()
}
