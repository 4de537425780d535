//! Decides where the requests for a host go if none of its paths match and it has no default backend.
//!
//! cloudflared would pass them on to a wildcard, a rule without a host, or the last rule. A guard rule prevents that,
//! with one exception: the last rule serves the hosts that its own namespace names.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use model::RouteKey;
use model::dns::host::{covering, covers, is_wildcard, parents};
use model::path::matches_all;
use serde_json::Value;

use super::dot_segments::is_guard;
use super::live::{LiveRule, RuleOfPath};
use super::order::Candidate;
use crate::types::{Exposed, NOT_FOUND, RouteState};

/// The destination of a guard rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Guard {
    /// It answers 404.
    NotFound,
    /// It has the same origin as the last rule.
    Last,
}

/// The hosts of a rule list, indexed to find the rules that would receive another host's requests.
struct Coverage<'a> {
    hosts: BTreeSet<&'a str>,
    wildcard_domains: BTreeSet<&'a str>,
    has_hostless_rule: bool,
}

impl<'a> Coverage<'a> {
    fn of(hosts: impl Iterator<Item = Option<&'a str>> + Clone) -> Self {
        Self {
            hosts: hosts.clone().flatten().collect(),
            wildcard_domains: hosts.clone().filter_map(|host| host?.strip_prefix("*.")).collect(),
            has_hostless_rule: hosts.into_iter().any(|host| host.is_none()),
        }
    }

    fn catches(&self, host: &str) -> bool {
        self.has_hostless_rule || parents(host).any(|parent| self.wildcard_domains.contains(parent))
    }
}

/// Returns the hosts that need a guard after `rules`, given the route of the last rule.
///
/// A held or `rejected` route gets no new rules, so its host is not taken away from a live rule that serves it now,
/// and the last rule gets no requests for it that it does not get now.
pub(crate) fn guards<'a>(
    rules: &'a [Candidate],
    last: Option<&RouteKey>,
    (all, rejected): (&'a [Arc<Exposed>], &BTreeSet<RouteKey>),
    live: &[Value],
) -> BTreeMap<&'a str, Guard> {
    if last.is_none() && rules.iter().all(|rule| rule.host.as_deref().is_some_and(|host| !is_wildcard(host)))
    {
        return BTreeMap::new();
    }
    let wanted = Coverage::of(rules.iter().map(|rule| rule.host.as_deref()));
    let shielded = shielded_hosts(all, live);
    let live = live.iter().map(LiveRule::read).filter(|rule| !rule.is_last() || rule.service != NOT_FOUND);
    let last_service = live.clone().find(LiveRule::is_last).map(|rule| rule.service);
    let is_closing = |rule: &LiveRule<'_>| {
        rule.service == NOT_FOUND
            || matches_all(rule.path) && last_service.is_some_and(|it| it != rule.service)
    };
    let closed: BTreeSet<&str> = live.clone().filter(is_closing).filter_map(|rule| rule.host).collect();
    let live = Coverage::of(live.map(|rule| rule.host));
    // Each host, with a route whose namespace's last rule may serve it.
    let mut named: Vec<(&str, Option<&RouteKey>)> =
        rules.iter().filter_map(|rule| Some((rule.host.as_deref()?, Some(&rule.route.key)))).collect();
    for one in all.iter().filter(|one| one.standing != RouteState::Going) {
        let is_applied = !one.is_held() && !rejected.contains(&one.route.key);
        // A listener takes a host from this route's broader rules, but not from those of another.
        let is_caught_by_it = |host: &&str| {
            let nearest = covering(host).find(|name| name != host && wanted.hosts.contains(&**name));
            rules.iter().any(|rule| rule.host == nearest && rule.route.key == one.route.key)
        };
        let hosts = one
            .named_hosts()
            .chain(one.isolated_hosts.iter().map(String::as_str).filter(is_caught_by_it))
            .filter(|host| is_applied || live.hosts.contains(host) || !live.catches(host));
        named.extend(
            hosts.map(|host| (host, (is_applied || !closed.contains(host)).then_some(&one.route.key))),
        );
    }
    for (host, route) in shielded {
        let nearest = covering(host).find(|name| name != host && wanted.hosts.contains(&**name));
        let is_caught = rules.iter().any(|rule| rule.host == nearest && rule.route.key == *route);
        if is_caught || nearest.is_none() && last == Some(route) {
            named.push((host, None));
        }
    }
    let shares_namespace = |key: &RouteKey| last.is_some_and(|last| last.namespace == key.namespace);
    let served_by_last: BTreeSet<&str> =
        named.iter().filter(|(_, key)| key.is_some_and(shares_namespace)).map(|(host, _)| *host).collect();
    let whole = whole_hosts(rules);
    let guard = |host: &'a str| match served_by_last.contains(host) {
        true => wanted.catches(host).then_some((host, Guard::Last)),
        false => (wanted.catches(host) || last.is_some()).then_some((host, Guard::NotFound)),
    };
    named.iter().map(|(host, _)| *host).filter(|host| !whole.contains(host)).filter_map(guard).collect()
}

/// The hosts of other namespaces that a route must not catch, each with that route. It keeps those that it catches already.
fn shielded_hosts<'a>(all: &'a [Arc<Exposed>], live: &[Value]) -> Vec<(&'a str, &'a RouteKey)> {
    let mut shielded = Vec::new();
    for one in all {
        let Some(restrictions) = &one.restrictions else { continue };
        let own_services = format!(".{}.svc.", one.route.key.namespace);
        let is_its = |rule: LiveRule<'_>| {
            rule.service.contains(&own_services)
                || one.has_default_backend(rule.service)
                || one.named().iter().any(|path| rule.is_of(path) && rule.service == path.service)
        };
        let is_kept = |rule: LiveRule<'_>| !(restrictions.is_tenant && rule.host.is_none()) && is_its(rule);
        for host in &restrictions.shielded_hosts {
            let mut rules = live.iter().map(LiveRule::read).filter(|rule| !is_guard(rule));
            if !rules.find(|rule| covers(rule.host, host)).is_some_and(is_kept) {
                shielded.push((host.as_str(), &one.route.key));
            }
        }
    }
    shielded
}

/// The hosts for which one of `rules` matches every path.
pub(crate) fn whole_hosts<'a>(rules: impl IntoIterator<Item = &'a Candidate>) -> BTreeSet<&'a str> {
    let whole = rules.into_iter().filter(|rule| matches_all(rule.expression.as_deref()));
    whole.filter_map(|rule| rule.host.as_deref()).collect()
}
