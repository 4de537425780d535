//! Attributes live rules to routes from what the index remembers, and to namespaces that are not watched.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Key;
use kinds::names::PUBLIC;
use model::version;
use serde_json::Value;

use crate::index::Index;
use crate::index::gateway_api::GatewayApi;
use crate::index::last_sync::LastRulesSync;
use crate::index::store::Store;
use crate::index::view::RoutingView;
use crate::source::RouteSource;
use crate::source::access::declared;
use crate::tunnel::attribution::{id, placeholder};
use crate::tunnel::live::{LiveRule, RuleOfPath, namespace_of};
use crate::tunnel::rule::TunnelRule;
use crate::types::{ANY_ROUTE, Exposed, FAILED, KnownRules, Objects, UNAVAILABLE};

impl Index {
    /// Gives a preview what the operator would remember: the rules of these earlier versions of served routes.
    pub fn take_replaced(&mut self, routes: Objects) {
        let mut rules = KnownRules::new();
        for ((kind, key), route) in routes {
            let Some(from) = RouteSource::of(kind) else { continue };
            self.note_restriction_of_edit(from.route, &route);
            self.settings.replaces_request |=
                route.annotation(PUBLIC).is_some() || declared(&route).is_some();
            if self
                .view_of_one(from, &key)
                .is_none_or(|view| view.exposed.iter().any(|one| one.exposed.is_held()))
            {
                continue;
            }
            let mut store = Store::default();
            store.apply(from.route, route, version::Source::List, 0, &self.settings.config.sources);
            let before =
                self.view_of(store.rows.iter().map(|(key, row)| (from, key, &**row))).unwrap_or_default();
            // The earlier version of a route already counts as deleted if its Gateway is.
            let deleted = before.deleted.iter().flat_map(Exposed::named);
            for one in before.exposed.iter().flat_map(|one| one.exposed.served()).chain(deleted) {
                rules.insert((one.host.clone(), one.expression.clone(), one.service.clone()), false);
                if let (Some(host), Some(predicted), true) =
                    (&one.host, &mut self.memory.predicted, one.is_protected)
                {
                    predicted.protected.insert((host.clone(), one.expression.clone(), one.service.clone()));
                }
            }
        }
        self.settings.replaced_rules = Some(Arc::new(rules));
    }

    /// Whether tunnels may have rules to keep for routes that are not watched.
    pub(crate) fn keeps_unwatched(&self) -> bool {
        self.settings.deletion_guards && !self.watched.topology.scope.namespaces.is_empty()
            || self.gateway_api() == GatewayApi::Hidden
    }
}

/// Returns the rules of routes that are not held. The route of a rule that was kept for a held one is only a guess.
pub(crate) fn of_served(last: &LastRulesSync, view: &RoutingView) -> KnownRules {
    let held = view.exposed.iter().map(|one| &one.exposed).filter(|one| one.is_held());
    let held: BTreeSet<_> = held.map(|one| &one.route.key).chain(&last.held).collect();
    let is_served = |rule: &&TunnelRule| rule.route().is_some_and(|key| !held.contains(key));
    let rules = last.synced.as_deref().unwrap_or_default().iter().filter(is_served);
    rules.map(|rule| ((rule.host.clone(), rule.path.clone(), rule.service.clone()), false)).collect()
}

/// Returns a placeholder for each unwatched namespace that `live` rules lead to. A rule for an ExternalName or a missing
/// Service shows no namespace, so it counts as unwatched unless a watched route accounts for it.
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
    // An HTTPRoute often has other paths to the Service of an Ingress.
    let may_be_of_gateway = index.gateway_api() == GatewayApi::Hidden;
    let is_watched = |rule: &LiveRule<'_>| {
        watched.contains(&(rule.host, rule.service, true))
            || watched.contains(&(rule.host, rule.service, false))
                && (!rule.has_check() && !may_be_of_gateway || is_declared(rule))
    };
    let mut by_namespace: BTreeMap<&str, KnownRules> = BTreeMap::new();
    for rule in live
        .iter()
        .map(LiveRule::read)
        .filter(|rule| index.keeps_unwatched() && !served.contains_key(&id(rule)))
        .filter(|rule| !is_watched(rule))
    {
        let namespace = namespace_of(rule.service, &index.settings.config.cluster_domain).filter(|one| {
            index.gateway_api() != GatewayApi::Hidden || index.watched.topology.scope.excludes(one)
        });
        let is_backend = [UNAVAILABLE, FAILED].contains(&rule.service) || rule.service.contains("://");
        if namespace.map_or_else(
            || is_backend && !is_declared(&rule),
            |one| index.watched.topology.scope.excludes(one),
        ) {
            by_namespace.entry(namespace.unwrap_or_default()).or_default().insert(id(&rule), true);
        }
    }
    let of_namespace = |(namespace, rules)| placeholder(Key::new(namespace, "*"), rules, served);
    by_namespace.into_iter().map(of_namespace).collect()
}

/// The warning to log when a placeholder first appears.
pub(crate) fn warning(placeholder: &Exposed) -> String {
    let hosts: Vec<String> = placeholder.named_hosts().map(str::to_owned).collect();
    let hosts = if hosts.is_empty() { "unknown hosts".to_owned() } else { model::message::listed(&hosts) };
    let namespace = match placeholder.route.key.namespace.as_str() {
        "" => "their namespace may be".to_owned(),
        name => format!("namespace {name} is"),
    };
    format!(
        "keeping the tunnel rules and DNS records for {hosts}, which stay public, because {namespace} outside \
         --watch-namespaces; to remove them, watch it again and delete the {ANY_ROUTE}, or delete the rules in Cloudflare"
    )
}
