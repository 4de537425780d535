//! Compares the rules that two tunnels have for one host.

use kinds::cloudflared::LiveRule;
use serde_json::Value;

/// What matters about a tunnel's rule.
pub(super) struct OriginRule {
    /// Its hostname and its path expression, which is empty if it matches every path.
    matcher: (String, String),
    /// Whether it does more than answer with an error.
    pub(super) serves: bool,
    has_check: bool,
    /// Whether it forwards requests without a token.
    is_open: bool,
}

/// Returns the rules that a request for the host can reach, in order.
pub(super) fn for_host(all: &[Value], host: &str) -> Vec<OriginRule> {
    let mut rules = Vec::new();
    for rule in all.iter().map(LiveRule::read).filter(|rule| rule.covers_host(host)) {
        let path = rule.path.filter(|path| !matches!(*path, "/" | "^/")).unwrap_or_default();
        rules.push(OriginRule {
            matcher: (rule.host.unwrap_or_default().to_owned(), path.to_owned()),
            serves: rule.status().is_none_or(|status| status.starts_with(['2', '3'])),
            has_check: rule.has_check(),
            is_open: rule.is_open(),
        });
        if path.is_empty() {
            break;
        }
    }
    rules
}

/// Returns a path that `others` serve and `rules` do not. With only the probe's path, a tunnel would look healthy.
pub(super) fn missing_path<'r>(rules: &[OriginRule], others: &'r [OriginRule]) -> Option<&'r str> {
    let is_served = |path: &str| {
        let first = rules.iter().find(|rule| rule.matcher.1 == path || rule.matcher.1.is_empty());
        first.is_some_and(|rule| rule.serves)
    };
    let mut paths = others.iter().filter(|other| other.serves).map(|other| other.matcher.1.as_str());
    paths.find(|path| !is_served(path)).map(|path| if path.is_empty() { "/" } else { path })
}

/// Whether `rules` may forward a request that `others` check. Regular expressions cannot be compared, so each open rule needs
/// an open counterpart, and must come after every check that precedes that one.
pub(super) fn lacks_login(rules: &[OriginRule], others: &[OriginRule]) -> bool {
    let is_safe = |(at, open): (usize, &OriginRule)| {
        let covers = |other: &OriginRule| {
            other.is_open && (other.matcher == open.matcher || other.matcher.1.is_empty())
        };
        let Some(counterpart) = others.iter().position(covers) else { return false };
        let precedes = |check: &OriginRule| {
            rules[..at].iter().any(|rule| rule.matcher == check.matcher && !rule.is_open)
        };
        others[..counterpart].iter().filter(|other| other.has_check).all(precedes)
    };
    others.iter().any(|other| other.has_check)
        && !rules.iter().enumerate().filter(|(_, rule)| rule.is_open).all(is_safe)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Each word is a path, which has the Access check if it ends with `!`.
    fn rules(words: &str) -> Vec<OriginRule> {
        let rule = |word: &str| {
            let access = json!({ "access": { "required": word.ends_with('!') } });
            json!({ "hostname": "a.example.com", "path": word.trim_end_matches('!'), "service": "http://a", "originRequest": access })
        };
        for_host(&Vec::from_iter(words.split(' ').map(rule)), "a.example.com")
    }

    #[test]
    fn a_tunnel_needs_every_path_that_another_serves() {
        for (own, other, missing) in [
            ("/healthz", "/healthz /", Some("/")),
            ("/healthz /a", "/b /healthz", Some("/b")),
            ("/", "/healthz /", None),
            ("/a /b", "/b", None),
        ] {
            assert_eq!(missing_path(&rules(own), &rules(other)), missing, "{own} beside {other}");
        }
    }

    #[test]
    fn a_tunnel_lacks_a_login_if_it_may_forward_what_another_checks() {
        for (own, other, lacks) in [
            ("/", "/", false),
            ("/!", "/", false),
            ("/", "/!", true),
            ("/healthz /!", "/healthz /!", false),
            ("/debug /!", "/healthz /!", true),
            ("/admin! /", "/admin! /", false),
            ("/admin! /new /", "/admin! /", false),
            ("/", "/admin! /", true),
            ("/admin /", "/admin! /", true),
            ("/ /admin!", "/admin! /", true),
            ("/! /", "/!", false),
        ] {
            assert_eq!(lacks_login(&rules(own), &rules(other)), lacks, "{own} beside {other}");
        }
    }
}
