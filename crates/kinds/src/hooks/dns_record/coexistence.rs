//! Says which records Cloudflare does not allow at one name. Every writer and every command asks here.

/// The types that decide where a host's requests go.
pub const ADDRESS_TYPES: [&str; 3] = ["A", "AAAA", "CNAME"];

/// Returns true if records of this type decide where a host's requests go.
#[must_use]
pub fn is_address(kind: &str) -> bool {
    ADDRESS_TYPES.contains(&kind)
}

/// Returns true if a name cannot have a record of each of two types. `is_apex` says whether it is the zone's own name.
///
/// Unlike other DNS providers, Cloudflare allows a CNAME beside records such as MX and TXT.
#[must_use]
pub fn excludes(one: &str, other: &str, is_apex: bool) -> bool {
    match (one, other) {
        // Below the apex, NS records delegate the name to other name servers.
        ("NS", kind) | (kind, "NS") => !is_apex && !matches!(kind, "NS" | "DS"),
        ("CNAME", kind) | (kind, "CNAME") => is_address(kind),
        _ => false,
    }
}
