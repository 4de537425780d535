//! Checks that a load balancer sends a host's requests only to tunnels that have its rules, with their login.

use std::collections::BTreeMap;

use serde_json::Value;

use super::access_application::missing_login;
use super::domain_name::canonical;
use super::host_header;
use crate::json::{as_items, as_text, items, text};
use crate::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND, TUNNEL_DOMAIN};
use crate::table::Surroundings;

/// An origin that is a tunnel, and gets requests.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TunnelOrigin {
    pub(super) tunnel: String,
    /// The `Host` header that replaces the visitor's.
    host: Option<String>,
}

impl TunnelOrigin {
    /// Returns the host by which the tunnel chooses a rule for the visitors of a load balancer.
    fn asked_for<'h>(&'h self, balancer: &'h str) -> &'h str {
        self.host.as_deref().unwrap_or(balancer)
    }
}

/// Such origins, each with the name of its pool.
pub(super) type TunnelOrigins = BTreeMap<TunnelOrigin, String>;

/// Returns the ID of the tunnel that an origin is, if any.
#[must_use]
pub fn tunnel_of(origin: &Value) -> Option<String> {
    Some(canonical(text(origin, "address")).strip_suffix(TUNNEL_DOMAIN)?.strip_suffix('.')?.to_owned())
}

/// Returns the `Host` header that an origin gets in place of the visitor's, if any.
pub(super) fn host_of(origin: &Value) -> Option<String> {
    host_header::values(&origin["header"])[0].as_str().map(canonical)
}

/// Returns the origins of a pool that are not drained.
pub(super) fn active(pool: &Value) -> impl Iterator<Item = &Value> {
    items(pool, "origins").iter().filter(|origin| pool["enabled"] != false && origin["enabled"] != false)
}

pub(super) fn of_pool(pool: &Value) -> TunnelOrigins {
    let origin = |origin: &Value| {
        Some((
            TunnelOrigin { tunnel: tunnel_of(origin)?, host: host_of(origin) },
            text(pool, "name").to_owned(),
        ))
    };
    active(pool).filter_map(origin).collect()
}

/// Returns the pools that a load balancer names anywhere, also in its rules or for a region.
pub(super) fn pools_of<'p>(
    balancer: &Value,
    pools: &'p [Value],
) -> impl Iterator<Item = &'p Value> + use<'p> {
    let all = if balancer["enabled"] == false { String::new() } else { balancer.to_string() };
    pools.iter().filter(move |pool| all.contains(&pool["id"].to_string()))
}

/// Describes what is wrong with the origins that are `wanted` for a host, except those that serve it already.
pub(super) fn problems(
    host: &str,
    wanted: &TunnelOrigins,
    serving: &TunnelOrigins,
    surroundings: &mut dyn Surroundings,
) -> Vec<String> {
    let joining = Vec::from_iter(wanted.iter().filter(|(origin, _)| !serving.contains_key(*origin)));
    if joining.is_empty() {
        return Vec::new();
    }
    let mut rules = BTreeMap::new();
    for origin in wanted.keys().chain(serving.keys()) {
        let configuration =
            surroundings.list(CONFIGURATION_KIND, Some(&origin.tunnel)).pop().unwrap_or_default();
        rules.insert(origin, for_host(as_items(&configuration["config"]["ingress"]), origin.asked_for(host)));
    }
    let mut applications = Vec::new();
    if joining.iter().any(|(origin, _)| origin.asked_for(host) != host) {
        let doing = format!("check that {host} has the login of the host that its origins get");
        applications = surroundings.list_if_permitted(APPLICATION_KIND, &doing);
    }
    let own = Vec::from_iter(surroundings.own_rules(host).iter().map(|rules| for_host(rules, host)));
    let problem = |(origin, pool): (&TunnelOrigin, &String)| {
        let (subject, its) = (format!("tunnel {} of pool {pool}", origin.tunnel), &rules[origin]);
        let asked = origin.asked_for(host);
        if let Some(why) = (asked != host).then(|| surroundings.host_refusal(asked)).flatten() {
            return Some(format!("{subject} would answer for {host} as {asked}, but {why}"));
        }
        if let Some(application) =
            (asked != host).then(|| missing_login(host, asked, &applications)).flatten()
        {
            return Some(format!(
                "{subject} would answer for {host} as {asked}, but without its login; add {host} to the Access \
                 application {application:?}, or remove the origin's host"
            ));
        }
        if !its.iter().any(|rule| rule.serves) {
            return Some(format!(
                "{subject} has no rule that serves {asked}; add the route there, or take out the pool"
            ));
        }
        if let Some(path) = own.iter().chain(rules.values()).find_map(|others| missing_path(its, others)) {
            return Some(format!(
                "{subject} has no rule that serves {asked} at {path}; add the route there, or take out the pool"
            ));
        }
        let unchecked = own.iter().chain(rules.values()).any(|others| lacks_login(its, others));
        unchecked.then(|| {
            format!("{subject} lacks an Access check that {host} has elsewhere; apply the same routes in its cluster")
        })
    };
    joining.into_iter().filter_map(problem).collect()
}

/// What matters about a tunnel's rule.
struct Rule {
    /// Its hostname and its path expression, which is empty if it matches every path.
    matcher: (String, String),
    /// Whether it does more than answer with an error.
    serves: bool,
    has_check: bool,
    /// Whether it forwards requests without a token.
    is_open: bool,
}

/// Returns the rules that a request for the host can reach, in order.
fn for_host(all: &[Value], host: &str) -> Vec<Rule> {
    let mut rules = Vec::new();
    for rule in all {
        let name = text(rule, "hostname");
        if !(name.is_empty() || name == host || name.strip_prefix('*').is_some_and(|end| host.ends_with(end)))
        {
            continue;
        }
        let path = Some(text(rule, "path")).filter(|path| !matches!(*path, "/" | "^/")).unwrap_or_default();
        let status = as_text(&rule["service"]).strip_prefix("http_status:");
        let has_check = rule["originRequest"]["access"]["required"] == true;
        rules.push(Rule {
            matcher: (name.to_owned(), path.to_owned()),
            serves: status.is_none_or(|status| status.starts_with(['2', '3'])),
            has_check,
            is_open: status.is_none() && !has_check,
        });
        if path.is_empty() {
            break;
        }
    }
    rules
}

/// Returns a path that `others` serve and `rules` do not. With only the probe's path, a tunnel would look healthy.
fn missing_path<'r>(rules: &[Rule], others: &'r [Rule]) -> Option<&'r str> {
    let is_served = |path: &str| {
        let first = rules.iter().find(|rule| rule.matcher.1 == path || rule.matcher.1.is_empty());
        first.is_some_and(|rule| rule.serves)
    };
    let mut paths = others.iter().filter(|other| other.serves).map(|other| other.matcher.1.as_str());
    paths.find(|path| !is_served(path)).map(|path| if path.is_empty() { "/" } else { path })
}

/// Whether `rules` may forward a request that `others` check. Regular expressions cannot be compared, so each open rule needs
/// an open counterpart, and must come after every check that precedes that one.
fn lacks_login(rules: &[Rule], others: &[Rule]) -> bool {
    let is_safe = |(at, open): (usize, &Rule)| {
        let covers =
            |other: &Rule| other.is_open && (other.matcher == open.matcher || other.matcher.1.is_empty());
        let Some(counterpart) = others.iter().position(covers) else { return false };
        let precedes =
            |check: &Rule| rules[..at].iter().any(|rule| rule.matcher == check.matcher && !rule.is_open);
        others[..counterpart].iter().filter(|other| other.has_check).all(precedes)
    };
    others.iter().any(|other| other.has_check)
        && !rules.iter().enumerate().filter(|(_, it)| it.is_open).all(is_safe)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Each word is a path, which has the Access check if it ends with `!`.
    fn rules(words: &str) -> Vec<Rule> {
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
