//! Says which records cannot share a name. Every writer and every command asks here.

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

/// The version tags of the TXT records of which receivers accept only one for each name, with the names of their standards.
const POLICIES: [(&str, &str); 6] = [
    ("spf1", "SPF"),
    ("dmarc1", "DMARC"),
    ("dkim1", "DKIM"),
    ("stsv1", "MTA-STS"),
    ("tlsrptv1", "TLS-RPT"),
    ("bimi1", "BIMI"),
];

/// Returns the sort of mail policy that a record is, such as `SPF`. A second one of the same sort voids both.
#[must_use]
pub fn policy(kind: &str, name: &str, content: &str) -> Option<&'static str> {
    if kind != "TXT" {
        return None;
    }
    let content = super::text::canonical(content).to_ascii_lowercase();
    let (tag, value) = content.split_once('=')?;
    if tag.trim() != "v" {
        // A DKIM key needs no version tag.
        return name.contains("._domainkey.").then_some("DKIM");
    }
    let version = value.trim_start().split([' ', ';']).next()?;
    POLICIES.iter().find(|(known, _)| *known == version).map(|(_, sort)| *sort)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_policy_is_recognized_however_it_is_spelled() {
        for (name, content, expected) in [
            ("example.com", "v=spf1 -all", Some("SPF")),
            ("example.com", r#""V=SPF1" " mx -all""#, Some("SPF")),
            ("example.com", "v=spf1", Some("SPF")),
            ("_dmarc.example.com", "v = DMARC1;p=none", Some("DMARC")),
            ("s1._domainkey.example.com", "k=rsa; p=AAAA", Some("DKIM")),
            ("_mta-sts.example.com", "v=STSv1; id=1", Some("MTA-STS")),
            ("example.com", "v=spf10 -all", None),
            ("example.com", "v=verifydomain MS=1234", None),
            ("example.com", "google-site-verification=v=spf1", None),
            ("_acme-challenge.example.com", "token", None),
        ] {
            assert_eq!(policy("TXT", name, content), expected, "{content}");
        }
    }
}
