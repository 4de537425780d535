//! Validates hostnames and matches them against wildcard hosts.

use std::net::Ipv4Addr;

pub use kinds::hooks::domain_name::matches_pattern;

/// The maximum length of a DNS name.
pub(crate) const NAME_MAX: usize = 253;
/// The maximum length of a DNS label.
const LABEL_MAX: usize = 63;

/// Whether `text` is a lowercase DNS name without a trailing dot or a wildcard.
#[must_use]
pub fn is_dns_name(text: &str) -> bool {
    let is_label = |label: &str| {
        (1..=LABEL_MAX).contains(&label.len())
            && label.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-' || b == b'_')
            && !label.starts_with('-')
            && !label.ends_with('-')
    };
    text.len() <= NAME_MAX && text.split('.').all(is_label)
}

/// Validates a host and converts it to lower case. Returns `None` for an invalid name, an IP address, or a `*` anywhere
/// other than in a leading `*.`.
pub fn read(text: &str) -> Option<String> {
    let host = text.to_ascii_lowercase();
    let name = host.strip_prefix("*.").unwrap_or(&host);
    let is_host = host.len() <= NAME_MAX && is_dns_name(name) && name.parse::<Ipv4Addr>().is_err();
    is_host.then_some(host)
}

/// Whether the host starts with `*.`.
pub fn is_wildcard(host: &str) -> bool {
    host.starts_with("*.")
}

/// Whether every request for `inner` also matches `outer`, where `None` stands for every host.
#[must_use]
pub fn covers(outer: Option<&str>, inner: &str) -> bool {
    outer.is_none_or(|outer| {
        outer == inner || outer.strip_prefix('*').is_some_and(|suffix| inner.ends_with(suffix))
    })
}

/// The domains whose wildcards match a different `host`. As in cloudflared and DNS, a wildcard matches at any depth.
pub fn parents(host: &str) -> impl Iterator<Item = &str> {
    let name = host.strip_prefix("*.").unwrap_or(host);
    name.match_indices('.').filter_map(|(dot, _)| name.get(dot + 1..))
}

/// The host itself, then the wildcards that cover it, most specific first.
pub fn covering(host: &str) -> impl Iterator<Item = String> {
    let above = host.match_indices('.').map(|(dot, _)| format!("*{}", &host[dot..]));
    std::iter::once(host.to_owned()).chain(above)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_are_names_and_names_below_a_star() {
        for (text, expected) in [
            ("app.example.com", Some("app.example.com")),
            ("App.Example.com", Some("app.example.com")),
            ("*.example.com", Some("*.example.com")),
            ("example", Some("example")),
            ("*", None),
            ("*.", None),
            ("a.*.example.com", None),
            ("192.0.2.1", None),
            ("app.example.com.", None),
            ("app.example.com:80", None),
            ("https://app.example.com", None),
            ("-a.example.com", None),
            ("a..example.com", None),
            ("bücher.example.com", None),
            ("", None),
        ] {
            assert_eq!(read(text).as_deref(), expected, "{text:?}");
        }
        assert_eq!(read(&"a.".repeat(500_000)), None);
    }

    #[test]
    fn a_wildcard_covers_every_depth_but_not_its_own_name() {
        let covers = |host| parents(host).any(|parent| parent == "example.com");
        let covered = ["a.example.com", "a.b.example.com", "*.b.example.com"];
        assert!(covered.into_iter().all(covers));
        let others = ["example.com", "*.example.com", "a.myexample.com", "a.example.org"];
        assert!(!others.into_iter().any(covers));
    }
}
