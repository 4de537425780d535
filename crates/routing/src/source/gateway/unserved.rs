//! Explains why kflare does not serve a host of an HTTPRoute.

use kinds::Resource;
use kinds::json::{as_items, as_text};
use kinds::names::gateway::PUBLISH_THROUGH;
use serde_json::Value;

use super::objects::{GATEWAY, GATEWAY_CLASS};
use super::{GATEWAYS, ROUTES, class};
use crate::source::Topology;

/// Returns the conditions that a controller has set for the current spec of an HTTPRoute.
#[must_use]
pub fn current_conditions<'r>(route: &'r Resource, controller: Option<&str>) -> Vec<&'r Value> {
    let parents = as_items(&route.status["parents"]).iter();
    let ours = parents.filter(|parent| parent["controllerName"].as_str() == controller);
    ours.flat_map(|parent| as_items(&parent["conditions"]))
        .filter(|condition| condition["observedGeneration"] == route.metadata.generation)
        .collect()
}

/// Returns the cause, and whether the route seems meant for kflare.
pub(super) fn explain(route: &Resource, topology: &Topology) -> (String, bool) {
    let controller = topology.settings.gateway_controller.as_deref();
    let conditions = current_conditions(route, controller);
    if let Some(failed) = conditions.into_iter().find(|condition| condition["status"] == "False") {
        return (format!("{}: {}", as_text(&failed["reason"]), as_text(&failed["message"])), true);
    }
    let has_class = topology.all(GATEWAY_CLASS).any(|class| class.spec_str("/controllerName") == controller);
    let parents = (ROUTES.references)(route, GATEWAY);
    for key in parents.iter().filter(|key| !topology.scope.excludes(&key.namespace)) {
        let Some(gateway) = topology.get(GATEWAY, key.clone()) else {
            return (
                format!("Gateway {key} does not exist; create it, or correct spec.parentRefs"),
                has_class,
            );
        };
        let mut classes = (GATEWAYS.references)(gateway, GATEWAY_CLASS).into_iter();
        if let Some(class) = classes.find(|class| topology.get(GATEWAY_CLASS, class.clone()).is_none()) {
            return (
                format!("GatewayClass {class} does not exist; create it, or correct Gateway {key}"),
                has_class,
            );
        }
    }
    let why = "no Gateway that kflare serves or publishes accepts this host; check spec.parentRefs, the listeners and the route's status";
    (why.to_owned(), false)
}

/// Says how an HTTPRoute that has no Gateway of kflare gets its login. One whose Gateway or class is missing may yet be kflare's.
pub(super) fn login_advice(route: &Resource, topology: &Topology) -> Option<(String, bool)> {
    let parents = (ROUTES.references)(route, GATEWAY);
    let mut gateways = parents.iter().map(|key| topology.get(GATEWAY, key.clone()));
    let is_certain =
        gateways.all(|gateway| gateway.is_some_and(|it| class::own_class(it, topology).is_some()));
    let advice = format!(
        "ask an administrator to publish its Gateway with annotation {PUBLISH_THROUGH}, or attach it to a Gateway of kflare"
    );
    Some((advice, is_certain))
}
