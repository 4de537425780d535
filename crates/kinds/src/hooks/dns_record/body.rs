//! Validates a DNSRecord spec and builds the body of its create request. Limits that depend on the zone's plan, and
//! well-formed values that Cloudflare rejects, are checked in the `validation` module.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use serde_json::{Map, Value};

use super::canonical::TTL_AUTOMATIC;
use super::target::{self, Naming};
use super::{RecordType, TUNNEL, ZONE, address, encoding, settings, structured, text, zone_name};
use crate::hooks::{domain_name, json_field};
use crate::json;
use crate::names::routing::TUNNEL_KIND;
use crate::table::{Parents, SpecError, invalid};

/// The TTL range across all plans (Cloudflare error 9021). Values below 60 require Enterprise.
const TTL_SECONDS: RangeInclusive<u64> = 30..=86_400;
/// A priority is 16 bits (RFC 1035, 3.3.9 for MX; RFC 7553, 4.2 for URI).
const PRIORITY_MAX: u64 = 65_535;

/// Suffix that turns a tunnel ID into the tunnel's hostname.
pub(super) const TUNNEL_HOSTS: &str = ".cfargotunnel.com";

/// See [`crate::table::hooks::Conversion::body`].
pub(super) fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let zone =
        zone_name(parents).ok_or_else(|| invalid(ZONE, "references a Zone whose spec.name is not known"))?;
    let record_type = record_type(spec)?;
    let name = domain_name::in_zone(json::text(spec, "name"), &zone)
        .map_err(|error| invalid("name", error.to_string()))?;
    let proxied = proxied(spec, record_type)?;

    let mut body = Map::new();
    body.insert("type".to_owned(), json::text(spec, "type").into());
    body.insert("name".to_owned(), name.into());
    match record_type.layout() {
        Some(layout) => body.insert("data".to_owned(), structured::outgoing(layout, spec, &zone)?),
        None if is_to_a_tunnel(spec) => {
            body.insert("content".to_owned(), tunnel_host(spec, record_type, parents)?.into())
        }
        None => body.insert("content".to_owned(), content(spec, record_type, &zone)?.into()),
    };
    if let Some(written) = json::present(spec, "priority").filter(|_| record_type.has_priority()) {
        body.insert("priority".to_owned(), priority(written)?.into());
    }
    body.insert("ttl".to_owned(), if proxied { TTL_AUTOMATIC } else { ttl(spec)? }.into());
    if record_type.can_be_proxied() {
        body.insert("proxied".to_owned(), proxied.into());
    }
    if let Some(comment) = comment(spec)? {
        body.insert("comment".to_owned(), comment.into());
    }
    if let Some(tags) = tags(spec)? {
        body.insert("tags".to_owned(), tags.into());
    }
    if let Some(settings) = settings::outgoing(spec, record_type, proxied)? {
        body.insert("settings".to_owned(), settings.into());
    }
    Ok(Value::Object(body))
}

fn record_type(spec: &Value) -> Result<RecordType, SpecError> {
    RecordType::of(spec).ok_or_else(|| {
        let names: Vec<&str> = RecordType::NAMES.iter().map(|(name, _)| *name).collect();
        invalid("type", format!("is not a supported record type; use one of {}", names.join(", ")))
    })
}

fn content(spec: &Value, record_type: RecordType, zone: &str) -> Result<String, SpecError> {
    if json::present(spec, "data").is_some() {
        return Err(invalid("data", "is not supported for this record type; use content instead"));
    }
    let written = json::text(spec, "content");
    let problem = match record_type {
        _ if written.is_empty() => Some("is missing; this record type requires it".to_owned()),
        RecordType::A => address::problem_v4(written).map(str::to_owned),
        RecordType::Aaaa => address::problem_v6(written).map(str::to_owned),
        RecordType::Openpgpkey => encoding::base64_problem(written).map(str::to_owned),
        _ => None,
    };
    let outgoing = match (problem, record_type) {
        (Some(problem), _) => Err(problem),
        (None, RecordType::Cname | RecordType::Ptr) => target::outgoing(written, zone, Naming::Domain),
        (None, RecordType::Ns) => target::outgoing(written, zone, Naming::Host),
        (None, RecordType::Mx) => target::outgoing(written, zone, Naming::HostOrRoot),
        (None, RecordType::Aaaa) => Ok(address::canonical_v6(written)),
        (None, RecordType::Openpgpkey) => Ok(encoding::canonical_base64(written)),
        (None, RecordType::Txt) => text::outgoing(written).map_err(|error| error.to_string()),
        (None, _) => Ok(written.to_owned()),
    };
    outgoing.map_err(|problem| invalid("content", problem))
}

fn is_to_a_tunnel(spec: &Value) -> bool {
    json::present(spec, TUNNEL).is_some()
}

/// The CNAME target for the referenced Tunnel: `<tunnel ID>.cfargotunnel.com`.
fn tunnel_host(spec: &Value, record_type: RecordType, parents: &Parents<'_>) -> Result<String, SpecError> {
    if record_type != RecordType::Cname {
        return Err(invalid("type", "must be CNAME for a record that points to a tunnel"));
    }
    if let Some(other) = ["content", "data"].into_iter().find(|other| json::present(spec, other).is_some()) {
        return Err(invalid(other, "cannot be combined with tunnelRef; remove one of them"));
    }
    let tunnel = parents.get(TUNNEL).and_then(|tunnel| crate::kind(TUNNEL_KIND)?.shown_id(tunnel));
    let id = tunnel.ok_or_else(|| invalid(TUNNEL, "references a Tunnel that has no ID yet"))?;
    Ok(format!("{id}{TUNNEL_HOSTS}"))
}

fn priority(written: &Value) -> Result<u64, SpecError> {
    json_field::count(written)
        .filter(|priority| *priority <= PRIORITY_MAX)
        .ok_or_else(|| invalid("priority", format!("must be a number from 0 to {PRIORITY_MAX}")))
}

fn proxied(spec: &Value, record_type: RecordType) -> Result<bool, SpecError> {
    // A tunnel is reachable only through Cloudflare's proxy.
    let proxied = spec.get("proxied").and_then(Value::as_bool).unwrap_or(is_to_a_tunnel(spec));
    if !proxied && is_to_a_tunnel(spec) {
        return Err(invalid(
            "proxied",
            "a record that points to a tunnel is always proxied; set it to true or omit it",
        ));
    }
    if proxied && !record_type.can_be_proxied() {
        return Err(invalid(
            "proxied",
            "only A, AAAA and CNAME can be proxied; remove it (Cloudflare: 9004)",
        ));
    }
    Ok(proxied)
}

fn ttl(spec: &Value) -> Result<u64, SpecError> {
    let Some(written) = json::present(spec, "ttl") else { return Ok(TTL_AUTOMATIC) };
    json_field::count(written).filter(|ttl| *ttl == TTL_AUTOMATIC || TTL_SECONDS.contains(ttl)).ok_or_else(
        || {
            let (least, most) = TTL_SECONDS.into_inner();
            invalid(
                "ttl",
                format!(
                    "must be {TTL_AUTOMATIC} (automatic) or {least} to {most} seconds (Cloudflare: 9021)"
                ),
            )
        },
    )
}

fn comment(spec: &Value) -> Result<Option<&str>, SpecError> {
    match json::present(spec, "comment") {
        None => Ok(None),
        Some(Value::String(comment)) if !comment.contains(['\r', '\n']) => Ok(Some(comment)),
        Some(Value::String(_)) => {
            Err(invalid("comment", "contains a line break; write it on one line (YAML: `>-`)"))
        }
        Some(_) => Err(invalid("comment", "must be a string; put quotes around it")),
    }
}

fn tags(spec: &Value) -> Result<Option<Vec<&str>>, SpecError> {
    let Some(written) = json::present(spec, "tags") else { return Ok(None) };
    let tags = written.as_array().ok_or_else(|| invalid("tags", "must be a list of name:value"))?;
    let mut tags: Vec<&str> = tags.iter().map(tag).collect::<Result<_, _>>()?;
    let mut seen = BTreeSet::new();
    tags.retain(|tag| seen.insert(*tag));
    Ok(Some(tags))
}

fn tag(written: &Value) -> Result<&str, SpecError> {
    let tag = written.as_str().unwrap_or_default();
    let name = tag.split_once(':').map_or(tag, |(name, _)| name);
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    if name.is_empty() || !name.bytes().all(allowed) {
        return Err(invalid(
            "tags",
            "each tag must be name or name:value; use only letters, digits, - and _ in the name",
        ));
    }
    Ok(tag)
}
