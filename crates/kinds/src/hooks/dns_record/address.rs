//! Validates and normalizes the IP addresses of A and AAAA records.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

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
        Err(_) => Some(
            "is not an IPv6 address; write it without brackets, zone or prefix length, such as 2001:db8::10 \
             (Cloudflare: 9006)",
        ),
    }
}
