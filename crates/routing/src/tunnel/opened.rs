//! Finds the requests that need an Access token before a write of a tunnel's rules, and none after it.

use std::collections::{BTreeMap, BTreeSet};

use model::RouteKey;
use model::dns::host::{self, covering};
use model::path::{Path, covers, is_incomparable};
use serde_json::Value;

use super::dot_segments::{BAD_REQUEST, is_guard};
use super::live::LiveRule;
use super::rule::TunnelRule;
use crate::types::forwards;

/// The host, path expression and service of a rule that is protected.
pub(crate) type Protected = (String, Option<String>, String);

/// A path that becomes public.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Opened {
    /// The host and path, such as `app.example.com/admin`.
    pub url: String,
    /// The host alone, which is empty for a rule without one.
    pub host: String,
    /// The route that serves it.
    pub route: RouteKey,
}

/// The rule for the other spellings of a path comes and goes with that of the path.
fn is_declared(expression: Option<&str>) -> bool {
    !Path::of_expression(expression).is_for_spellings()
}

/// The `live` rules that have the token check.
pub(crate) fn checked(live: &[Value]) -> impl Iterator<Item = Protected> {
    let all = live.iter().map(LiveRule::read).filter(|rule| rule.has_check() && is_declared(rule.path));
    all.filter_map(|rule| {
        Some((rule.host?.to_owned(), rule.path.map(str::to_owned), rule.service.to_owned()))
    })
}

/// The protected ones of these rules. Unlike a live rule, they tell a closed route from one with a missing Service.
pub(crate) fn protected(rules: &[TunnelRule]) -> impl Iterator<Item = Protected> {
    let all = rules.iter().filter(|rule| rule.is_protected && is_declared(rule.path.as_deref()));
    all.filter_map(|rule| Some((rule.host.clone()?, rule.path.clone(), rule.service.clone())))
}

/// Compares the `live` and `wanted` rules of a tunnel. `lifted` are the protected rules that are removed, from any tunnel.
pub(crate) fn opened(
    live: &[Value],
    wanted: &[TunnelRule],
    lifted: &BTreeSet<Protected>,
) -> BTreeSet<Opened> {
    if lifted.is_empty() && !live.iter().any(|rule| LiveRule::read(rule).has_check()) {
        return BTreeSet::new();
    }
    let mut by_host: BTreeMap<&str, Vec<LiveRule<'_>>> = BTreeMap::new();
    live.iter()
        .map(LiveRule::read)
        .for_each(|rule| by_host.entry(rule.host.unwrap_or_default()).or_default().push(rule));
    let serves = |outer: Option<&str>, inner: Option<&str>| {
        outer == inner
            || covers(outer, inner)
            || is_incomparable(outer, inner)
                && Path::of_expression(outer).may_cover(&Path::of_expression(inner))
    };
    let before = |host: &str, path: Option<&str>| {
        let all =
            || covering(host).filter_map(|name| by_host.get(&*name)).flatten().filter(|rule| !is_guard(rule));
        let same = all().find(|rule| (rule.host, rule.path) == (Some(host), path));
        same.or_else(|| all().find(|rule| serves(rule.path, path)))
    };
    let open = |rule: &TunnelRule, host: &str, path: Option<&str>| {
        let url = format!("{host}{}", Path::of_expression(path).text);
        Some(Opened {
            url,
            host: host.to_owned(),
            route: rule.route().filter(|_| forwards(&rule.service) && !rule.is_protected)?.clone(),
        })
    };
    let is_new =
        |(host, path, _): &Protected| !before(host, path.as_deref()).is_some_and(LiveRule::has_check);
    let protected_anew: BTreeSet<String> =
        protected(wanted).filter(is_new).map(|(.., service)| service).collect();
    let mut all = BTreeSet::new();
    for rule in wanted {
        let (host, path) = (rule.host.as_deref().unwrap_or_default(), rule.path.as_deref());
        let old = before(host, path);
        // The route may get another host, path or tunnel in the same edit.
        let is_moved = || {
            old.is_none_or(|old| old.service != rule.service)
                && !protected_anew.contains(&rule.service)
                && lifted.iter().any(|(.., service)| *service == rule.service)
        };
        all.extend(open(rule, host, path).filter(|_| old.is_some_and(LiveRule::has_check) || is_moved()));
    }
    for (host, path, service) in lifted {
        let is_for_it = |rule: &&TunnelRule| {
            host::covers(rule.host.as_deref(), host) && serves(rule.path.as_deref(), path.as_deref())
        };
        let first = wanted.iter().filter(|rule| rule.service != BAD_REQUEST).find(is_for_it);
        let first = first.filter(|rule| rule.host.as_ref() == Some(host) || rule.service == *service);
        all.extend(first.and_then(|rule| open(rule, host, path.as_deref())));
    }
    all
}
