//! Adds the hosts that a route names, but that kflare does not serve for it.

use std::sync::Arc;

use kinds::json::{as_items, as_text};
use kinds::names::routing::{GATEWAY_KIND, PARAMETERS_KIND};
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::model::MemberId;
use crate::model::finding::Step;
use crate::routing::model::SERVICE;
use crate::routing::source::gateway::objects::GATEWAY;
use crate::routing::source::{RouteSource, Topology, declared_hosts, was_served};
use crate::trace::facts::{Facts, NAMESPACE, PublishedRoute, push};
use crate::trace::health::worded;
use crate::trace::result::{Health, State};

pub(super) fn add(facts: &mut Facts, source: &RouteSource, object: &Resource, topology: &Topology) {
    let (id, parents) = (source.key(object.key()).member(), (source.references)(object, GATEWAY));
    if object.is_deleting() {
        facts.deleted.insert(id.clone());
    }
    let mut published = None;
    for host in declared_hosts(object) {
        let routes = facts.hosts.get(host).map_or(&[][..], |named| &named.routes);
        let gateways = routes.iter().map(|route| &route.id);
        let gateways =
            Vec::from_iter(gateways.filter(|id| id.kind == GATEWAY_KIND && parents.contains(&id.key)));
        if let Some(health) = refusal(object, &gateways) {
            push(&mut facts.host_mut(host).unserved, (Step::Route.link_of(&id, health), true));
            continue;
        }
        if !gateways.is_empty() {
            let route = published.get_or_insert_with(|| Arc::new(behind_gateway(facts, source, object)));
            push(&mut facts.host_mut(host).published, Arc::clone(route));
            continue;
        }
        if routes.iter().any(|route| route.id == id) {
            continue;
        }
        let Some((health, is_meant)) = explain(facts, source, object, topology, host) else { continue };
        let unread = facts.unknown(&[
            PARAMETERS_KIND,
            if source.route.is_optional { NAMESPACE } else { source.class.kind },
        ]);
        let link = Step::Route.link_of(&id, unread.unwrap_or(health));
        let named = facts.hosts.entry(host.to_owned()).or_default();
        named.is_listed |= is_meant;
        push(&mut named.unserved, (link, is_meant));
        named.unserved.dedup();
    }
}

/// Also returns whether the route seems meant for kflare. Returns `None` if it asks for nothing at this host.
fn explain(
    facts: &Facts,
    source: &RouteSource,
    object: &Resource,
    topology: &Topology,
    host: &str,
) -> Option<(Health, bool)> {
    let id = source.key(object.key()).member();
    let was_served = facts.was_served(&id) || was_served(id.kind, object, std::iter::empty());
    let notices = facts.notices(&id, host);
    // The mistakes of a route do not affect a host that it may not use.
    if let Some(refusal) = notices.iter().find(|notice| notice.reason == Reason::HostNotAllowed) {
        return Some((State::Warning.because(&refusal.message), true));
    }
    let judged = notices.iter().rev().map(|notice| notice.judge(host, was_served, &notice.message));
    if let Some(health) = judged.reduce(|worst, next| worst.or_worse([next])) {
        return Some((health, true));
    }
    if facts.was_served(&id) && !source.route.is_optional {
        return None;
    }
    let (why, is_meant) = (source.explain_unserved)(object, topology);
    Some((Health::down(Reason::NotAccepted, why), is_meant))
}

fn condition<'p>(parent: &'p Value, wanted: &str) -> Option<&'p Value> {
    as_items(&parent["conditions"]).iter().find(|condition| condition["type"] == wanted)
}

/// Returns the condition with which the controller of a route's parent refuses it.
fn refused(parent: &Value) -> Option<&Value> {
    condition(parent, "Accepted").filter(|condition| condition["status"] == "False")
}

/// Judges a route that no listener of these published Gateways accepts. They serve its host for other routes.
fn refusal(route: &Resource, gateways: &[&MemberId]) -> Option<Health> {
    let is_listed = |parent: &&Value| gateways.iter().any(|id| parent["parentRef"]["name"] == *id.key.name);
    let parents = as_items(&route.status["parents"]).iter().filter(is_listed);
    let conditions: Vec<&Value> = parents.map(refused).collect::<Option<_>>()?;
    let condition = conditions.first()?;
    // A namespace that may not use the Gateway says nothing about the host.
    Some(if condition["reason"] == "NotAllowedByListeners" {
        State::Warning.because(worded(condition))
    } else {
        Health::down(Reason::NotAccepted, worded(condition))
    })
}

fn behind_gateway(facts: &mut Facts, source: &RouteSource, object: &Resource) -> PublishedRoute {
    let id: MemberId = source.key(object.key()).member();
    facts.routes.entry(id.clone()).or_default().was_served = true;
    let accepted = as_items(&object.status["parents"]).iter().filter(|parent| refused(parent).is_none());
    let failures = accepted.filter_map(|parent| {
        let condition =
            condition(parent, "ResolvedRefs").filter(|condition| condition["status"] == "False")?;
        let gateway = as_text(&parent["parentRef"]["name"]).to_owned();
        Some((gateway, Health::down(Reason::BackendUnavailable, worded(condition))))
    });
    let failures = failures.collect();
    let backends = as_items(&object.spec["rules"]).iter().flat_map(|rule| as_items(&rule["backendRefs"]));
    let weighted = Vec::from_iter(backends.filter(|backend| backend["weight"] != 0));
    let mut services = Vec::from_iter((source.references)(object, SERVICE));
    services.retain(|key| weighted.iter().any(|backend| backend["name"] == *key.name));
    PublishedRoute { id, failures, services }
}
