//! Detects well-formed DNS records that Cloudflare would reject, because they exceed a limit of the zone's plan or have
//! an unusable value. Checking first keeps one bad record from failing a whole batch. Plan limits are skipped while the
//! plan is unknown.

use std::net::IpAddr;

use serde_json::Value;

use super::canonical::TTL_AUTOMATIC;
use super::{RecordType, ZONE, encoding, structured, text};
use crate::json;
use crate::table::{Parents, SpecError, invalid};

/// The record limits of a plan, from Cloudflare's table of record attributes and, for the TTL, error 9021.
struct Limits {
    /// The plan's name in messages.
    plan: &'static str,
    comment_characters: usize,
    tags: usize,
    ttl_seconds_min: u64,
}

const FREE: Limits = Limits { plan: "Free", comment_characters: 100, tags: 0, ttl_seconds_min: 60 };
const PAID: Limits =
    Limits { plan: "Pro or Business", comment_characters: 500, tags: 20, ttl_seconds_min: 60 };
const ENTERPRISE: Limits =
    Limits { plan: "Enterprise", comment_characters: 500, tags: 20, ttl_seconds_min: 30 };

/// See [`crate::table::hooks::Checks::refused`].
pub(super) fn refused(canonical: &Value, parents: &Parents<'_>) -> Option<SpecError> {
    let plan =
        parents.get(ZONE).and_then(|zone| zone.status_str("/cloudflareMetadata/plan")).unwrap_or_default();
    Limits::of(plan).and_then(|limits| limits.refused(canonical)).or_else(|| refused_value(canonical))
}

impl Limits {
    /// The limits of a plan by its `legacy_id`. A partner plan has the limits of the plan that it resells.
    fn of(plan: &str) -> Option<&'static Self> {
        match plan.strip_prefix("partners_").unwrap_or(plan) {
            "free" => Some(&FREE),
            "pro" | "pro_plus" | "business" => Some(&PAID),
            "enterprise" => Some(&ENTERPRISE),
            _ => None,
        }
    }

    fn refused(&self, canonical: &Value) -> Option<SpecError> {
        let Self { plan, comment_characters, tags, ttl_seconds_min } = self;
        let comment = json::text(canonical, "comment").chars().count();
        if comment > *comment_characters {
            let problem = format!(
                "has {comment} characters, but the {plan} plan allows {comment_characters}; shorten it"
            );
            return Some(invalid("comment", problem));
        }
        let count = canonical.get("tags").and_then(Value::as_array).map_or(0, Vec::len);
        if count > *tags {
            let problem = match tags {
                0 => {
                    format!("the {plan} plan allows no tags; remove them or upgrade (Cloudflare: 9300)")
                }
                most => format!("has {count} tags; the {plan} plan allows {most} (Cloudflare: 9300)"),
            };
            return Some(invalid("tags", problem));
        }
        let ttl = canonical.get("ttl").and_then(Value::as_u64)?;
        (ttl != TTL_AUTOMATIC && ttl < *ttl_seconds_min).then(|| {
            let problem =
                format!("must be 1 or at least {ttl_seconds_min} on the {plan} plan (Cloudflare: 9021)");
            invalid("ttl", problem)
        })
    }
}

// Checks for values that are invalid on every plan.
fn refused_value(canonical: &Value) -> Option<SpecError> {
    let content = json::text(canonical, "content");
    let is_address = |target: &str| target.parse::<IpAddr>().is_ok();
    match RecordType::of(canonical)? {
        RecordType::Cname if content == json::text(canonical, "name") => {
            Some(invalid("content", "is the record's own name; point it to another host (Cloudflare: 9039)"))
        }
        RecordType::Cname if is_address(content) => {
            Some(invalid("content", "is an IP address; use type A or AAAA for it (Cloudflare: 9007)"))
        }
        RecordType::Mx if is_address(content) => {
            Some(invalid("content", "is an IP address; use the mail server's hostname (Cloudflare: 9009)"))
        }
        RecordType::Ns | RecordType::Ptr if is_address(content) => {
            Some(invalid("content", "is an IP address; use a hostname (Cloudflare: 9007)"))
        }
        RecordType::Srv
            if canonical.pointer("/data/target").and_then(Value::as_str).is_some_and(is_address) =>
        {
            Some(invalid("data.target", "is an IP address; use a hostname (RFC 2782)"))
        }
        record_type => {
            wrong_digest_length(record_type, &canonical["data"]).or_else(|| too_long(record_type, canonical))
        }
    }
}

/// A digest of the wrong length matches nothing, so validating clients refuse the domain or the server.
fn wrong_digest_length(record_type: RecordType, data: &Value) -> Option<SpecError> {
    const SHA_1: (&str, usize) = ("SHA-1", 40);
    const SHA_256: (&str, usize) = ("SHA-256", 64);
    let (selector, field, hashes): (_, _, &[_]) = match record_type {
        RecordType::Ds => ("digest_type", "digest", &[(1, SHA_1), (2, SHA_256), (4, ("SHA-384", 96))]),
        RecordType::Sshfp => ("type", "fingerprint", &[(1, SHA_1), (2, SHA_256)]),
        RecordType::Tlsa | RecordType::Smimea => {
            ("matching_type", "certificate", &[(1, SHA_256), (2, ("SHA-512", 128))])
        }
        _ => return None,
    };
    let (number, (hash, digits)) =
        hashes.iter().find(|(number, _)| data[selector].as_u64() == Some(*number))?;
    let length = json::text(data, field).len();
    (length != *digits).then(|| {
let problem = format!("has {length} hexadecimal digits, but {selector} {number} ({hash}) needs {digits}; correct one of them");
invalid(&format!("data.{field}"), problem)
})
}

// Checks the record's size in wire format. TXT records are checked while parsing, because their size depends on how
// they are split into strings.
fn too_long(record_type: RecordType, canonical: &Value) -> Option<SpecError> {
    let (field, bytes) = match (record_type.layout(), canonical.get("data")) {
        (Some(layout), Some(data)) => {
            let last = layout.parts.last()?.name;
            (format!("data.{last}"), structured::wire_bytes(layout, data))
        }
        _ if record_type == RecordType::Openpgpkey => {
            ("content".to_owned(), encoding::base64_bytes(json::text(canonical, "content")))
        }
        _ => return None,
    };
    (bytes > text::WIRE_BYTES_MAX).then(|| {
        let most = text::WIRE_BYTES_MAX;
        invalid(
            &field,
            format!("makes a record of {bytes} bytes, more than {most} (Cloudflare: 9015); shorten it"),
        )
    })
}
