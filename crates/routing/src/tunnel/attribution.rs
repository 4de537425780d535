//! Attributes live rules to routes where their manifests cannot.
//!
//! A held route keeps the rules that lead to its namespace, but not those that kflare wrote for another route. An
//! route outside `--watch-namespaces` cannot be read at all, so a held placeholder keeps its rules.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Key;
use serde_json::Value;

use super::live::{LiveRule, RuleOfPath};
use super::retained::may_be_of;
use crate::source::DEFAULT_SOURCE;
use crate::types::{
    Exposed, ExternalTargets, HoldReason, KnownRules, RouteIdentity, RouteState, RuleId, forwards,
};

pub(crate) fn id(rule: &LiveRule<'_>) -> RuleId {
    (rule.host.map(str::to_owned), rule.path.map(str::to_owned), rule.service.to_owned())
}

/// Whether the rule is known to belong to this route, or known not to.
pub(crate) fn is_of(rule: &LiveRule<'_>, exposed: &Exposed) -> Option<bool> {
    let is_its = *exposed.known_rules.as_ref()?.get(&id(rule))?;
    let declares_it = exposed.named().iter().any(|one| rule.is_by(one) && one.service == rule.service);
    Some(is_its || declares_it)
}

/// Returns the positions of the public `live` rules that a route may have dropped in the edit that protected it.
///
/// A new process cannot tell whose such a rule was. If the route already has a rule with the token check, an earlier
/// process has applied the edit, so the rule is another's.
pub(crate) fn left_by_protected(
    live: &[Value],
    all: &[Arc<Exposed>],
    tunnel: &str,
    cluster_domain: &str,
) -> BTreeSet<usize> {
    let rules = || live.iter().map(LiveRule::read);
    let checked: BTreeSet<RuleId> = rules().filter(LiveRule::has_check).map(|rule| id(&rule)).collect();
    let is_unapplied = |one: &&Exposed| {
        let mut paths =
            one.named().iter().map(|it| (it.host.clone(), it.expression.clone(), it.service.clone()));
        let has_other_tunnel = one.is_elsewhere && one.was_served_elsewhere(Some(tunnel));
        one.access.as_ref().is_some_and(|access| access.checks.contains_key(&None))
            && !matches!(one.standing, RouteState::Held(HoldReason::Paused | HoldReason::MissingFinalizer))
            && !has_other_tunnel
            && !paths.any(|path| checked.contains(&path))
    };
    let protected: Vec<&Exposed> = all.iter().map(Arc::as_ref).filter(is_unapplied).collect();
    let is_left = |rule: &LiveRule<'_>| {
        let accounts_for_it = |one: &Exposed| {
            one.named().iter().any(|path| rule.is_of(path))
                || rule.is_last() && one.has_default_backend(rule.service)
                || is_of(rule, one) == Some(true)
        };
        forwards(rule.service)
            && !rule.has_check()
            && protected.iter().any(|one| may_be_of(rule, one, cluster_domain))
            && !all.iter().map(Arc::as_ref).any(accounts_for_it)
    };
    rules().enumerate().filter(|(_, rule)| is_left(rule)).map(|(at, _)| at).collect()
}

/// The name of the placeholder for the rules of other clusters. No Kubernetes object can have it.
pub const OF_OTHER_CLUSTERS: &str = "of another cluster";

/// Returns a placeholder that keeps the rules of other clusters.
pub(crate) fn of_other_clusters(rules: &[LiveRule<'_>]) -> Arc<Exposed> {
    placeholder(
        Key::new("", OF_OTHER_CLUSTERS),
        rules.iter().map(|rule| (id(rule), true)).collect(),
        &KnownRules::new(),
    )
}

pub(crate) fn placeholder(key: Key, mut rules: KnownRules, served: &KnownRules) -> Arc<Exposed> {
    let route = RouteIdentity { is_canary: false, created: Timestamp::MAX, key: DEFAULT_SOURCE.key(key) };
    let hosts = Some(rules.keys().filter_map(|(host, ..)| host.clone()).collect());
    rules.extend(served.clone());
    Arc::new(Exposed {
        hosts,
        outside: ExternalTargets::Names(Vec::new()),
        known_rules: Some(Arc::new(rules)),
        ..Exposed::unknown(route, RouteState::Held(HoldReason::Unwatched))
    })
}
