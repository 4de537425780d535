//! Finds the hosts and targets of an HTTPRoute or GRPCRoute, on the Gateways of any controller.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::{as_items, as_text};
use kinds::names::gateway::GROUP;
use kinds::{Key, Resource};
use serde_json::Value;

use super::endpoints::{Inputs, is_for_external_dns, targets};
use super::settings::Filters;
use super::sources::addresses;
use crate::dns::host::covers;
use crate::model::access::selects;
use crate::routing::source::gateway::objects::GATEWAY;

/// A route's hosts with their targets.
#[derive(Default)]
pub(super) struct Attached {
    pub(super) hosts: BTreeMap<String, BTreeSet<String>>,
    /// Why the route may have further hosts.
    pub(super) unresolved: Option<String>,
}

fn parent<'v>(route: &Resource, reference: &'v Value) -> (&'v str, Key) {
    let namespace = reference["namespace"].as_str().unwrap_or(&route.metadata.namespace);
    let kind = reference["kind"].as_str().unwrap_or(GATEWAY.kind);
    let is_gateway_api = reference["group"].as_str().is_none_or(|it| it == GROUP);
    (if is_gateway_api { kind } else { "" }, Key::new(namespace, as_text(&reference["name"])))
}

/// Intersects `names` with the listeners that have accepted the route. An empty name stands for the listener's own.
pub(super) fn attach(
    kind: &str,
    route: &Resource,
    names: &[String],
    filters: &Filters,
    inputs: &Inputs<'_>,
) -> Attached {
    let mut attached = Attached::default();
    for (of, key) in
        BTreeSet::from_iter(as_items(&route.spec["parentRefs"]).iter().map(|it| parent(route, it)))
    {
        if of.ends_with("ListenerSet") {
            attached.unresolved =
                Some(format!("kflare does not read {of} {key}; also attach the route to its Gateway"));
        }
        let is_named = filters.gateway_name.as_ref().is_none_or(|it| *it == *key.name)
            && filters.gateway_namespace.as_ref().is_none_or(|it| *it == *key.namespace);
        if of != GATEWAY.kind || !is_named {
            continue;
        }
        let Some(gateway) = inputs.gateways.get(&key) else {
            attached.unresolved =
                Some(format!("Gateway {key} does not exist; create it, or correct spec.parentRefs"));
            continue;
        };
        if !filters.gateway_label_filter.matches(&gateway.metadata.labels) || !is_for_external_dns(gateway) {
            continue;
        }
        let entries = as_items(&route.status["parents"])
            .iter()
            .filter(|it| parent(route, &it["parentRef"]) == (of, key.clone()));
        if entries.clone().all(|it| it["accepted"] != "True" && it["accepted"] != "False") {
            attached.unresolved =
                Some(format!("Gateway {key} has not accepted it yet; check the Gateway's controller"));
        }
        let targets = targets(gateway, addresses(gateway));
        for reference in entries.filter(|it| it["accepted"] == "True").map(|it| &it["parentRef"]) {
            let fits = |listener: &&Value| {
                [("sectionName", "name"), ("port", "port")]
                    .iter()
                    .all(|(own, its)| reference[own].is_null() || reference[own] == listener[its])
                    && allows(listener, kind, &route.metadata.namespace, &key, inputs)
            };
            for listener in as_items(&gateway.spec["listeners"]).iter().filter(fits) {
                for host in names.iter().filter_map(|name| narrower(name, listener["hostname"].as_str())) {
                    attached.hosts.entry(host.to_owned()).or_default().extend(targets.iter().cloned());
                }
            }
        }
    }
    attached
}

fn narrower<'h>(name: &'h str, listener: Option<&'h str>) -> Option<&'h str> {
    match listener {
        Some(own) if name.is_empty() || covers(Some(name), own) => Some(own),
        own => (!name.is_empty() && covers(own, name)).then_some(name),
    }
}

fn allows(listener: &Value, kind: &str, namespace: &str, gateway: &Key, inputs: &Inputs<'_>) -> bool {
    let (kinds, from) =
        (as_items(&listener["allowedRoutes"]["kinds"]), &listener["allowedRoutes"]["namespaces"]);
    let has_namespace = match from["from"].as_str().unwrap_or("Same") {
        "All" => true,
        "Same" => *gateway.namespace == *namespace,
        _ => {
            from["selector"].is_object()
                && inputs.namespaces.get(namespace).is_none_or(|it| selects(&from["selector"], it))
        }
    };
    has_namespace
        && matches!(as_text(&listener["protocol"]), "HTTP" | "HTTPS")
        && (kinds.is_empty() || kinds.iter().any(|it| it["kind"] == kind))
}
