//! Decides which hosts reject requests with a `..` segment in their path.
//!
//! cloudflared matches the decoded path without resolving `..`, but most origins resolve it. `/public/..%2Fadmin` would
//! therefore match the prefix `/public` and be served as `/admin`.

use std::collections::BTreeSet;
use std::sync::Arc;

use model::RouteKey;
use model::path::matches_all;
use serde_json::Value;

use super::live::LiveRule;
use super::order::Candidate;
use crate::types::{Exposed, forwards};

/// The path of the rule that rejects such requests. Some origins treat a backslash as a slash, ignore what follows a `;`, or
/// decode the path a second time.
pub const EXPRESSION: &str = r"([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$)";
/// The path that earlier releases gave it. Tunnels still have it, and the registry lists a guard under it.
pub const FORMER_EXPRESSION: &str = r"[/\\]\.\.([/\\]|$)";
/// The path of the rule that also rejects `//` and `.` segments, with which a request could bypass a dropped rule.
pub const EMPTY_SEGMENTS: &str = r"[/\\](\.?[/\\]|\.$)";
/// The service of these rules.
pub const BAD_REQUEST: &str = "http_status:400";

/// Whether a live rule is one of them.
#[must_use]
pub fn is_guard(rule: &LiveRule<'_>) -> bool {
    matches!(rule.path, Some(EXPRESSION | FORMER_EXPRESSION | EMPTY_SEGMENTS)) && rule.service == BAD_REQUEST
}

/// Whether a live rule is a guard with the former expression.
pub(crate) fn is_former_guard(rule: &Value) -> bool {
    rule["path"] == FORMER_EXPRESSION && rule["service"] == BAD_REQUEST
}

/// Whether a route has turned the guard off.
pub(crate) fn are_allowed(exposed: &Exposed) -> bool {
    exposed.options.as_ref().is_some_and(|options| options.allows_dot_segments)
}

/// Returns the guards of the hosts that route by path, with `None` for the rules without a host. A kept rule keeps its
/// `live` guards but gets no new one, because a paused route must cause no write.
pub(crate) fn guarded<'a>(
    rules: &'a [Candidate],
    has_last: bool,
    (all, rejected): (&[Arc<Exposed>], &BTreeSet<RouteKey>),
    live: &[Value],
) -> BTreeSet<(Option<&'a str>, &'static str)> {
    let live: BTreeSet<_> =
        live.iter().map(LiveRule::read).filter(is_guard).map(|rule| (rule.host, rule.path)).collect();
    let allowing: BTreeSet<_> = all.iter().filter(|one| are_allowed(one)).map(|one| &one.route.key).collect();
    let strict: BTreeSet<_> =
        rules.iter().filter(|rule| rule.is_dropped && rule.kept.is_none()).map(|rule| &rule.host).collect();
    let mut beside_access = BTreeSet::new();
    for rules in rules.chunk_by(|one, other| one.host == other.host) {
        for rule in rules.iter().filter(|rule| rule.is_protected && !rejected.contains(&rule.route.key)) {
            // `//admin` misses a protected `/admin`. Hosts without a broader rule keep `//`, which some APIs use.
            let is_broader = |other: &Candidate| {
                other != rule
                    && forwards(&other.service)
                    && other.path.may_hide(&rule.path)
                    && (other.is_public() || other.route != rule.route || !forwards(&rule.service))
            };
            let can_be_missed =
                !matches_all(rule.expression.as_deref()) && (has_last || rules.iter().any(is_broader));
            let guards = [EXPRESSION].into_iter().chain(can_be_missed.then_some(EMPTY_SEGMENTS));
            beside_access.extend(guards.map(|guard| (&rule.host, guard)));
        }
    }
    let needs = |rule: &Candidate, guard| match rule.kept {
        _ if matches_all(rule.expression.as_deref()) => false,
        _ if strict.contains(&rule.host) => true,
        _ if beside_access.contains(&(&rule.host, guard)) => true,
        Some(_) => live.contains(&(rule.host.as_deref(), Some(guard))),
        None => guard == EXPRESSION && !allowing.contains(&rule.route.key),
    };
    let all = rules.iter().flat_map(|rule| [(rule, EXPRESSION), (rule, EMPTY_SEGMENTS)]);
    all.filter(|(rule, guard)| needs(rule, *guard))
        .map(|(rule, guard)| (rule.host.as_deref(), guard))
        .collect()
}
