//! Validates and normalizes the IP addresses of A and AAAA records.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use serde_json::Value;

use crate::address::is_private_text;
use crate::json::text;

/// Normalizes an IPv4 address. Invalid input is returned unchanged.
pub(super) fn canonical_v4(content: &str) -> String {
    content.parse().map_or_else(|_| content.to_owned(), |address: Ipv4Addr| address.to_string())
}

/// Normalizes an IPv6 address to its short form (RFC 5952). Invalid input is returned unchanged.
pub(super) fn canonical_v6(content: &str) -> String {
    content.parse().map_or_else(|_| content.to_owned(), |address: Ipv6Addr| address.to_string())
}

/// Returns an error message if the content of an A record is invalid.
pub(super) fn problem_v4(content: &str) -> Option<&'static str> {
    match content.parse() {
        Ok(IpAddr::V4(_)) => None,
        Ok(IpAddr::V6(_)) => Some("is an IPv6 address; use type AAAA for it"),
        Err(_) if is_hostname(content) => Some("is a hostname; use type CNAME for it (Cloudflare: 9005)"),
        Err(_) => {
            Some("is not an IPv4 address; write all four numbers, such as 192.0.2.10 (Cloudflare: 9005)")
        }
    }
}

/// Returns an error message if the content of an AAAA record is invalid.
pub(super) fn problem_v6(content: &str) -> Option<&'static str> {
    match content.parse() {
        Ok(IpAddr::V6(_)) => None,
        Ok(IpAddr::V4(_)) => Some("is an IPv4 address; use type A for it"),
        Err(_) if is_hostname(content) => Some("is a hostname; use type CNAME for it (Cloudflare: 9006)"),
        Err(_) => Some(
            "is not an IPv6 address; write it without brackets, zone or prefix length, such as 2001:db8::10 \
             (Cloudflare: 9006)",
        ),
    }
}

/// Whether content has several labels, of which the last starts with a letter, unlike a mistyped address.
fn is_hostname(content: &str) -> bool {
    content.chars().all(|c| c.is_alphanumeric() || "-._".contains(c))
        && content
            .trim_end_matches('.')
            .rsplit_once('.')
            .is_some_and(|(_, last)| last.starts_with(char::is_alphabetic))
}

/// Returns the address of a spec or a record that is proxied to a private address.
pub(super) fn private_origin(record: &Value) -> Option<&str> {
    Some(text(record, "content")).filter(|content| record["proxied"] == true && is_private_text(content))
}

/// The proxy cannot reach a private address, unless the account has Private Origins. kflare cannot read whether it has.
pub(super) fn likely_refused(spec: &Value) -> Option<&'static str> {
    private_origin(spec).map(|_| {
        "Cloudflare refuses to proxy a private address unless the account has Private Origins, which makes that address \
         public; set spec.proxied to false, or use a public address or spec.tunnelRef"
    })
}
