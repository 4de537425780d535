//! Attributes live rules to Ingresses where their manifests cannot.
//!
//! A held Ingress keeps the rules that lead to its namespace, but not those that kflare wrote for another Ingress. An
//! Ingress outside `--watch-namespaces` cannot be read at all, so a held placeholder keeps its rules.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Key;
use serde_json::Value;

use super::retained::{LiveRule, may_be_of, namespace_of};
use super::rules::Rule;
use crate::model::version;
use crate::routing::access::forwards;
use crate::routing::backend::{FAILED, UNAVAILABLE};
use crate::routing::exposure::{Exposed, ExternalTargets, HoldReason, Owner, OwnerState};
use crate::routing::index::last_sync::LastRulesSync;
use crate::routing::index::store::Store;
use crate::routing::index::view::RoutingView;
use crate::routing::index::{GatewayApi, Index};
use crate::routing::source::{DEFAULT_SOURCE, OWNER, Objects, RouteSource};

/// Whether a rule belongs to an Ingress, by the rule's host, path and service. Other rules are judged by their service.
pub(crate) type KnownRules = BTreeMap<RuleId, bool>;

type RuleId = (Option<String>, Option<String>, String);

/// The part of the cluster that the operator watches. What is outside it is unknown rather than absent.
#[derive(Clone, Debug, Default)]
pub struct WatchScope {
    /// The watched namespaces. Empty means all.
    pub namespaces: BTreeSet<String>,
    /// Whether a label selector may hide Tunnels. It does not apply to Ingresses.
    pub has_selector: bool,
}

impl WatchScope {
    pub(crate) fn excludes(&self, namespace: &str) -> bool {
        !self.namespaces.is_empty() && !self.namespaces.contains(namespace)
    }
}

impl Index {
    /// Gives a preview what the operator would remember: the rules of these earlier versions of served Ingresses.
    pub fn take_replaced(&mut self, owners: Objects) {
        let mut rules = KnownRules::new();
        for ((kind, key), owner) in owners {
            let Some(from) = RouteSource::of(kind) else { continue };
            if self
                .view_of_one(from, &key)
                .is_none_or(|view| view.exposed.iter().any(|one| one.exposed.is_held()))
            {
                continue;
            }
            let mut store = Store::default();
            store.apply(from.owner, owner, version::Source::List, 0, &self.config.sources);
            let before =
                self.view_of(store.rows.iter().map(|(key, row)| (from, key, row))).unwrap_or_default();
            // The earlier version of a route already counts as deleted if its Gateway is.
            let deleted = before.deleted.iter().flat_map(Exposed::named);
            for one in before.exposed.iter().flat_map(|one| one.exposed.served()).chain(deleted) {
                rules.insert((one.host.clone(), one.expression.clone(), one.service.clone()), false);
                if let (Some(host), Some(predicted), true) =
                    (&one.host, &mut self.predicted, one.is_protected)
                {
                    predicted.protected.insert((host.clone(), one.expression.clone(), one.service.clone()));
                }
            }
        }
        self.replaced_rules = Some(Arc::new(rules));
    }

    /// Whether tunnels may have rules to keep for Ingresses that are not watched.
    pub(crate) fn keeps_unwatched(&self) -> bool {
        self.deletion_guards && !self.topology.scope.namespaces.is_empty()
            || self.gateway_api() == GatewayApi::Hidden
    }
}

fn id(rule: &LiveRule<'_>) -> RuleId {
    (rule.host.map(str::to_owned), rule.path.map(str::to_owned), rule.service.to_owned())
}

/// Whether the rule is known to belong to this Ingress, or known not to.
pub(crate) fn is_of(rule: &LiveRule<'_>, exposed: &Exposed) -> Option<bool> {
    let is_its = *exposed.known_rules.as_ref()?.get(&id(rule))?;
    let declares_it = exposed.named().iter().any(|one| rule.is_by(one) && one.service == rule.service);
    Some(is_its || declares_it)
}

/// Returns the rules of Ingresses that are not held. The owner of a rule that was kept for a held one is only a guess.
pub(crate) fn of_served(last: &LastRulesSync, view: &RoutingView) -> KnownRules {
    let held = view.exposed.iter().map(|one| &one.exposed).filter(|one| one.is_held());
    let held: BTreeSet<_> = held.map(|one| &one.owner.key).chain(&last.held).collect();
    let is_served = |rule: &&Rule| rule.owner().is_some_and(|key| !held.contains(key));
    let rules = last.synced.as_deref().unwrap_or_default().iter().filter(is_served);
    rules.map(|rule| ((rule.host.clone(), rule.path.clone(), rule.service.clone()), false)).collect()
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
            && !matches!(one.standing, OwnerState::Held(HoldReason::Paused | HoldReason::MissingFinalizer))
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

/// Returns a placeholder for each unwatched namespace that `live` rules lead to. A rule for an ExternalName or a missing
/// Service shows no namespace, so it counts as unwatched unless a watched Ingress accounts for it.
pub(crate) fn unwatched(
    live: &[Value],
    served: &KnownRules,
    view: &RoutingView,
    index: &Index,
) -> Vec<Arc<Exposed>> {
    let is_declared = |rule: &LiveRule<'_>| {
        view.exposed.iter().map(|one| &one.exposed).any(|one| {
            one.named().iter().any(|exposure| rule.is_of(exposure))
                || rule.is_last() && one.has_default_backend(rule.service)
                || rule
                    .host
                    .is_some_and(|host| one.denied_hosts.contains(host) || one.withdrawn_hosts.contains(host))
        }) || view.released.values().any(|hosts| rule.host.is_some_and(|host| hosts.contains(host)))
    };
    // An ExternalName can lead anywhere, and a path may have been removed while kflare could not write.
    let watched = view.exposed.iter().filter(|_| index.keeps_unwatched()).flat_map(|one| one.exposed.named());
    let watched: BTreeSet<_> =
        watched.map(|one| (one.host.as_deref(), one.service.as_str(), one.is_protected)).collect();
    // Without its protected rule, a public path to the same Service would get the requests.
    let is_watched = |rule: &LiveRule<'_>| {
        watched.contains(&(rule.host, rule.service, true))
            || watched.contains(&(rule.host, rule.service, false)) && (!rule.has_check() || is_declared(rule))
    };
    let mut by_namespace: BTreeMap<&str, KnownRules> = BTreeMap::new();
    for rule in live
        .iter()
        .map(LiveRule::read)
        .filter(|rule| index.keeps_unwatched() && !served.contains_key(&id(rule)))
        .filter(|rule| !is_watched(rule))
    {
        let namespace = namespace_of(rule.service, &index.config.cluster_domain)
            .filter(|one| index.gateway_api() != GatewayApi::Hidden || index.topology.scope.excludes(one));
        let is_backend = [UNAVAILABLE, FAILED].contains(&rule.service) || rule.service.contains("://");
        if namespace
            .map_or_else(|| is_backend && !is_declared(&rule), |one| index.topology.scope.excludes(one))
        {
            by_namespace.entry(namespace.unwrap_or_default()).or_default().insert(id(&rule), true);
        }
    }
    let of_namespace = |(namespace, rules)| placeholder(Key::new(namespace, "*"), rules, served);
    by_namespace.into_iter().map(of_namespace).collect()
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

fn placeholder(key: Key, mut rules: KnownRules, served: &KnownRules) -> Arc<Exposed> {
    let owner = Owner { is_canary: false, created: Timestamp::MAX, key: DEFAULT_SOURCE.key(key) };
    let hosts = Some(rules.keys().filter_map(|(host, ..)| host.clone()).collect());
    rules.extend(served.clone());
    Arc::new(Exposed {
        hosts,
        outside: ExternalTargets::Names(BTreeSet::new()),
        known_rules: Some(Arc::new(rules)),
        ..Exposed::unknown(owner, OwnerState::Held(HoldReason::Unwatched))
    })
}

/// The warning to log when a placeholder first appears.
pub(crate) fn warning(placeholder: &Exposed) -> String {
    let hosts: Vec<String> = placeholder.named_hosts().map(str::to_owned).collect();
    let hosts =
        if hosts.is_empty() { "unknown hosts".to_owned() } else { crate::model::message::listed(&hosts) };
    let namespace = match placeholder.owner.key.namespace.as_str() {
        "" => "their namespace may be".to_owned(),
        name => format!("namespace {name} is"),
    };
    format!(
        "keeping the tunnel rules and DNS records for {hosts}, which stay public, because {namespace} outside \
         --watch-namespaces; to remove them, watch it again and delete the {OWNER}, or delete the rules in Cloudflare"
    )
}
