//! Attributes live rules to routes where their manifests cannot.
//!
//! A held route keeps the rules that lead to its namespace, but not those that kflare wrote for another route. An
//! route outside `--watch-namespaces` cannot be read at all, so a held placeholder keeps its rules.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Key;
use serde_json::Value;

use super::live::{LiveRule, RuleOfPath, Target, namespace_of, target};
use crate::source::DEFAULT_SOURCE;
use crate::types::{
    Exposed, ExternalTargets, FAILED, HoldReason, KnownRules, Reach, RouteIdentity, RouteState, RuleId,
    forwards,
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

/// Whether the rule may belong to this route. If the origins of a held route are unknown, a rule to any hostname
/// outside the cluster may belong to it, provided that the route may list the rule's host.
pub(super) fn may_be_of(rule: &LiveRule<'_>, exposed: &Exposed, cluster_domain: &str) -> bool {
    if exposed.is_held() && !exposed.may_keep(rule.host) {
        return false;
    }
    if let Some(is_its) = is_of(rule, exposed) {
        return is_its;
    }
    let is_at_host = || may_name(exposed, rule.host);
    let leads_to =
        |name: &str| rule.service.split_once("://").is_some_and(|(_, rest)| rest.starts_with(name));
    match &exposed.reach {
        Reach::Granted(_) if rule.service == FAILED => return is_at_host(),
        Reach::Granted(all) => {
            let mut there =
                all.iter().filter(|key| namespace_of(rule.service, cluster_domain) == Some(&key.namespace));
            let is_its = is_at_host() || exposed.named().iter().any(|one| one.service == rule.service);
            if is_its && there.any(|key| key.name.is_empty() || leads_to(&format!("{}.", key.name))) {
                return true;
            }
        }
        // A host whose route is gone stays only while the Gateway is paused.
        Reach::Address => {
            let is_paused = exposed.standing == RouteState::Held(HoldReason::Paused);
            return exposed.named().iter().any(|one| rule.is_by(one))
                || is_paused
                    && matches!(&exposed.outside, ExternalTargets::Names(all) if all.iter().any(|name| leads_to(&format!("{name}:"))));
        }
        Reach::Namespace => {}
    }
    match target(rule.service, cluster_domain) {
        Target::Namespace(namespace) => namespace == exposed.route.key.namespace,
        Target::Name(name) => match &exposed.outside {
            ExternalTargets::Names(names) => names.iter().any(|it| it == name),
            ExternalTargets::Unknown => exposed.is_held() && may_name(exposed, rule.host),
        },
        Target::Nowhere503 if rule.is_last() => exposed.catch_all.is_some(),
        Target::Nowhere503 => exposed.named().iter().any(|exposure| rule.is_of(exposure)),
        Target::Other => false,
    }
}

pub(super) fn may_name(exposed: &Exposed, host: Option<&str>) -> bool {
    match (&exposed.hosts, host) {
        (Some(hosts), Some(host)) => hosts.contains(host),
        _ => true,
    }
}
