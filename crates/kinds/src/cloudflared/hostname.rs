//! Validates the hostname of a tunnel rule and matches it against request hosts, as cloudflared does.

use idna::uts46::{AsciiDenyList, DnsLength, Hyphens, Uts46};

use super::validation::Cause;

/// Longest hostname that is converted to punycode: 253 characters of up to 4 bytes each. No request can match the
/// punycode of a longer one.
const INTERNATIONAL_BYTES_MAX: usize = 1_012;

/// A rule's hostname, in the forms that requests are compared with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Hostname {
    written: String,
    /// The lowercase punycode form, if it differs from `written`. `None` if IDNA rejects the name, as it does for `*`
    /// and `_`. Then only the written form matches.
    punycode: Option<String>,
}

impl Hostname {
    /// Parses a rule's hostname. Returns `None` if it matches every host.
    pub(super) fn of(written: &str) -> Option<Self> {
        if matches!(written, "" | "*") {
            return None;
        }
        let punycode = punycode(written).filter(|punycode| punycode != written);
        Some(Self { written: written.to_owned(), punycode })
    }

    pub(super) fn matches(&self, host: &str) -> bool {
        is_for(&self.written, host) || self.punycode.as_deref().is_some_and(|punycode| is_for(punycode, host))
    }
}

/// Validates a rule's hostname. `""` and `*` are valid and match every host, although only the last rule may use them
/// without a path.
///
/// # Errors
/// Fails if the hostname has a port or a misplaced wildcard.
pub fn check_hostname(hostname: &str) -> Result<(), Cause> {
    if split_port(hostname).is_some() {
        return Err(Cause::HostnameWithPort);
    }
    if hostname.rfind('*').is_some_and(|at| at > 0) { Err(Cause::HostnameWildcard) } else { Ok(()) }
}

/// The host of `host:port`, as Go's `net.SplitHostPort` finds it: any text after the last colon is a port, and a host
/// with colons needs brackets.
pub(super) fn split_port(text: &str) -> Option<&str> {
    let (before, port) = text.rsplit_once(':')?;
    let host = match before.strip_prefix('[') {
        Some(bracketed) => bracketed.strip_suffix(']').filter(|inner| !inner.contains(']'))?,
        None if before.contains(':') => return None,
        None => before,
    };
    if host.contains(['[', ']']) && !before.starts_with('[') {
        return None;
    }
    if host.contains('[') || port.contains(['[', ']']) { None } else { Some(host) }
}

// A wildcard matches any number of labels: `*.example.com` also matches `a.b.example.com`.
fn is_for(pattern: &str, host: &str) -> bool {
    pattern == host || (pattern.starts_with("*.") && host.ends_with(&pattern[1..]))
}

// Go's `idna.Lookup`.
fn punycode(hostname: &str) -> Option<String> {
    let is_converted = |byte: u8| !byte.is_ascii() || byte.is_ascii_uppercase();
    if hostname.len() > INTERNATIONAL_BYTES_MAX || !hostname.bytes().any(is_converted) {
        return None;
    }
    // A capital sharp s is "ss" in Unicode 15, which Go has, and "ß" in later ones.
    let hostname = hostname.replace('\u{1E9E}', "ss");
    let ascii =
        Uts46::new().to_ascii(hostname.as_bytes(), AsciiDenyList::STD3, Hyphens::Check, DnsLength::Ignore);
    ascii.ok().map(std::borrow::Cow::into_owned)
}

/// Says what is wrong with an `httpHostHeader` that cloudflared accepts, but that Go then replaces with an empty header.
#[must_use]
pub fn host_header_problem(header: &str) -> Option<String> {
    // Go converts other letters to Punycode.
    let is_allowed =
        |c: char| !c.is_ascii() || c.is_ascii_alphanumeric() || "!$%&'()*+,-.:;=[]_~".contains(c);
    (!header.chars().all(is_allowed)).then(|| {
        format!(
            "is {header:?}, so the origin gets an empty Host header; write only a host and, if needed, a port"
        )
    })
}
