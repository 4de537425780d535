//! Finds the hosts and targets of an HTTPRoute or GRPCRoute, on the Gateways of any controller.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::{items, text};
use kinds::names::gateway::GROUP;
use kinds::{Key, Reason, Resource};
use model::MemberId;
use model::dns::host::covers;
use model::dns::publisher_filters::Filters;
use model::namespace_lists::selects;
use model::published::Problem;
use serde_json::Value;

use super::annotations::{FilteredAnnotations, is_for_external_dns, misspelling, targets, without_effect};
use super::sources::{Namespaces, Sources, addresses};
use crate::source::gateway::objects::GATEWAY;

/// An object's hosts with their targets.
#[derive(Default)]
pub(super) struct HostTargets {
    pub(super) hosts: BTreeMap<String, BTreeSet<String>>,
    /// Why the object may have further hosts or targets.
    pub(super) unresolved: Option<String>,
    /// Why a Gateway that allows the route does not serve it. That may be a bad edit, and no withdrawal.
    pub(super) rejected: Option<String>,
    /// The warnings for the Gateways that have a misspelled annotation, and so may have another target than they seem to.
    pub(super) misread: Vec<Problem>,
    /// The warnings for the Gateways that serve it.
    pub(super) problems: Vec<Problem>,
}

/// What a route's `parentRef` names.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Parent<'v> {
    /// Empty for a kind outside Gateway API.
    kind: &'v str,
    key: Key,
}

impl<'v> Parent<'v> {
    fn of(route: &Resource, reference: &'v Value) -> Self {
        let namespace = reference["namespace"].as_str().unwrap_or(&route.metadata.namespace);
        let is_gateway_api = reference["group"].as_str().is_none_or(|group| group == GROUP);
        let kind = if is_gateway_api { reference["kind"].as_str().unwrap_or(GATEWAY.kind) } else { "" };
        Self { kind, key: Key::new(namespace, text(reference, "name")) }
    }
}

/// The hosts that a route asks for.
#[derive(Clone, Copy)]
pub(super) enum RouteHosts<'n> {
    /// It names none, and so has those of its listeners.
    OfListeners,
    Named(&'n [String]),
}

impl<'n> RouteHosts<'n> {
    /// Returns those that it gets at a listener with this hostname.
    fn at(self, listener: Option<&'n str>) -> Vec<&'n str> {
        match self {
            Self::OfListeners => Vec::from_iter(listener),
            Self::Named(names) => names.iter().filter_map(|name| narrower(name, listener)).collect(),
        }
    }
}

/// The Gateways of the cluster.
pub(super) struct Gateways<'a> {
    all: BTreeMap<Key, Resource>,
    namespaces: &'a Namespaces,
    filtered: &'a FilteredAnnotations,
}

impl<'a> Gateways<'a> {
    pub(super) fn new(
        sources: &Sources,
        namespaces: &'a Namespaces,
        filtered: &'a FilteredAnnotations,
    ) -> Self {
        let all = sources.all(GATEWAY.kind).map(|gateway| (gateway.key(), gateway)).collect();
        Self { all, namespaces, filtered }
    }

    /// Intersects `hosts` with the listeners that have accepted the route.
    pub(super) fn attach(
        &self,
        kind: &str,
        route: &Resource,
        hosts: RouteHosts<'_>,
        filters: &Filters,
    ) -> HostTargets {
        let mut found = HostTargets::default();
        let references = items(&route.spec, "parentRefs").iter();
        for parent in BTreeSet::from_iter(references.map(|reference| Parent::of(route, reference))) {
            let gateway = match self.gateway(&parent, filters) {
                Ok(Some(gateway)) => gateway,
                Ok(None) => continue,
                Err(why) => {
                    found.unresolved = Some(why);
                    continue;
                }
            };
            if let Some(why) = misspelling(GATEWAY.kind, gateway) {
                let text = format!("the records of its routes are left as they are, because {why}");
                let object = MemberId { kind: GATEWAY.kind, key: gateway.key() };
                found.misread.push(Problem::new(Some(object), "", Reason::TransformFailed, &text));
            }
            let mut statuses = Vec::from_iter(items(&route.status, "parents"));
            statuses.retain(|status| Parent::of(route, &status["parentRef"]) == parent);
            statuses.retain(|status| matches!(text(status, "accepted"), "True" | "False"));
            if is_outdated(&statuses, route, &parent, gateway) {
                found.unresolved = Some(format!(
                    "Gateway {} has not accepted it yet; check the Gateway's controller",
                    parent.key
                ));
            }
            let mut listeners = Vec::from_iter(items(&gateway.spec, "listeners"));
            listeners.retain(|listener| self.allows(listener, gateway, kind, route));
            if !listeners.is_empty() && statuses.iter().any(|status| status["accepted"] == "False") {
                found.rejected =
                    Some(format!("Gateway {} has rejected it; see the conditions in its status", parent.key));
            }
            found.problems.extend(annotations_without_effect(gateway, self.filtered));
            let targets = targets(gateway, addresses(gateway));
            for listener in listeners {
                let is_accepted = statuses
                    .iter()
                    .any(|status| status["accepted"] == "True" && refers_to(&status["parentRef"], listener));
                if !is_accepted {
                    continue;
                }
                for host in hosts.at(listener["hostname"].as_str()) {
                    found.hosts.entry(host.to_owned()).or_default().extend(targets.iter().cloned());
                }
            }
        }
        found
    }

    /// Returns a parent if it is a Gateway that the filters select. Fails if it may be one, but cannot be read.
    fn gateway(
        &self,
        Parent { kind, key }: &Parent<'_>,
        filters: &Filters,
    ) -> Result<Option<&Resource>, String> {
        if kind.ends_with("ListenerSet") {
            return Err(format!("kflare does not read {kind} {key}; also attach the route to its Gateway"));
        }
        if *kind != GATEWAY.kind || !filters.names_gateway(key) {
            return Ok(None);
        }
        let Some(gateway) = self.all.get(key) else {
            return Err(format!("Gateway {key} does not exist; create it, or correct spec.parentRefs"));
        };
        let is_selected = filters.selects_gateway(gateway) && is_for_external_dns(gateway);
        Ok(is_selected.then_some(gateway))
    }

    /// Returns true if a listener admits a route of this kind.
    fn allows(&self, listener: &Value, gateway: &Resource, kind: &str, route: &Resource) -> bool {
        let (allowed, namespace) = (&listener["allowedRoutes"], &route.metadata.namespace);
        let selector = &allowed["namespaces"]["selector"];
        let allows_namespace = match allowed["namespaces"]["from"].as_str().unwrap_or("Same") {
            "All" => true,
            "Same" => gateway.metadata.namespace == *namespace,
            // Without the namespace's labels, the Gateway's acceptance decides.
            _ => {
                selector.is_object()
                    && self.namespaces.get(namespace).is_none_or(|labels| selects(selector, labels))
            }
        };
        let kinds = items(allowed, "kinds");
        allows_namespace
            && matches!(text(listener, "protocol"), "HTTP" | "HTTPS")
            && (kinds.is_empty() || kinds.iter().any(|allowed| allowed["kind"] == kind))
    }
}

/// Returns true if a Gateway's verdicts on a route predate the last edit of either, as when a listener was just renamed.
fn is_outdated(statuses: &[&Value], route: &Resource, parent: &Parent<'_>, gateway: &Resource) -> bool {
    let listeners = items(&gateway.spec, "listeners");
    // Some controllers report on the whole Gateway, or fill in a port.
    let is_about = |status: &Value, reference: &Value| {
        ["sectionName", "port"].iter().all(|field| {
            let (reported, asked) = (&status["parentRef"][*field], &reference[*field]);
            reported.is_null() || asked.is_null() || reported == asked
        })
    };
    // An acceptance is outdated once the Gateway no longer has that listener.
    let is_current = |status: &Value| {
        status["accepted"] == "False"
            || listeners.iter().any(|listener| refers_to(&status["parentRef"], listener))
    };
    let mut references =
        items(&route.spec, "parentRefs").iter().filter(|reference| Parent::of(route, reference) == *parent);
    references
        .any(|reference| !statuses.iter().any(|status| is_about(status, reference) && is_current(status)))
}

fn annotations_without_effect(
    gateway: &Resource,
    filtered: &FilteredAnnotations,
) -> impl Iterator<Item = Problem> {
    without_effect(GATEWAY.kind, gateway, filtered).into_iter().map(|key| {
        let text = format!(
            "annotation {key} has no effect on a Gateway, where a DNSPublisher reads only target; set it on each route, or \
             set its default in the DNSPublisher"
        );
        let object = MemberId { kind: GATEWAY.kind, key: gateway.key() };
        Problem::new(Some(object), "", Reason::AnnotationNotEnforced, &text)
    })
}

fn refers_to(reference: &Value, listener: &Value) -> bool {
    (reference["sectionName"].is_null() || reference["sectionName"] == listener["name"])
        && (reference["port"].is_null() || reference["port"] == listener["port"])
}

/// Returns the more specific of a route's and a listener's hostname, if one covers the other.
fn narrower<'h>(name: &'h str, listener: Option<&'h str>) -> Option<&'h str> {
    match listener {
        Some(own) if covers(Some(name), own) => Some(own),
        _ if covers(listener, name) => Some(name),
        _ => None,
    }
}
