//! Answers the commands' questions about Gateway API objects, and predicts what other controllers do with them.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::as_items;
use kinds::names::gateway::{CONTROLLER_PREFIX, TUNNEL_LABEL};
use kinds::{Key, Resource};
use serde_json::{Value, json};

use super::attach::{attach, parents};
use super::class::{self, Mode};
use super::objects::{GATEWAY, GATEWAY_CLASS, text};
use super::{GATEWAYS, filter, publish};
use crate::source::Topology;
use crate::types::{Selection, is_frozen};

impl Topology {
    /// Adds the labels of the Namespaces.
    #[must_use]
    pub fn with_namespaces(self, namespaces: BTreeMap<String, BTreeMap<String, String>>) -> Self {
        Self { namespaces, ..self }
    }

    /// The GatewayClasses of this controller.
    pub fn gateway_classes(&self) -> impl Iterator<Item = &Resource> {
        self.all(GATEWAY_CLASS).filter(|one| class::is_ours(one, self))
    }

    /// The Gateways that this controller serves, publishes or has yet to release.
    pub fn gateways(&self) -> impl Iterator<Item = &Resource> {
        let is_ours = |one: &&Resource| {
            class::mode(one, self) != Mode::Foreign || GATEWAYS.is_prepared(one, &self.settings)
        };
        self.all(GATEWAY).filter(is_ours)
    }

    /// Whether any class or Gateway concerns this controller.
    #[must_use]
    pub fn has_gateways(&self) -> bool {
        self.gateway_classes().chain(self.gateways()).next().is_some()
    }

    /// Whether a Gateway has a class of this controller.
    #[must_use]
    pub fn is_native(&self, gateway: &Resource) -> bool {
        class::mode(gateway, self) == Mode::Native
    }

    /// The Gateways that may have rules in a matching tunnel. A native one without an address was never served.
    pub fn gateways_through(&self, matches: impl Fn(&Selection) -> bool) -> BTreeSet<Key> {
        let served =
            self.gateways().filter(|one| !self.is_native(one) || class::tunnel_address(one).is_some());
        served.filter(|one| matches(&class::select(one, self))).map(Resource::key).collect()
    }
}

/// Stands for the address that its controller will give a new Gateway.
pub const UNKNOWN_ADDRESS: &str = "known-after-apply.invalid";

/// Whether a Tunnel was created for a Gateway, and is deleted with it. A paused Gateway's deletion waits.
#[must_use]
pub fn is_deleted_with(tunnel: &Resource, gateway: &Resource) -> bool {
    tunnel.metadata.labels.get(TUNNEL_LABEL) == Some(&gateway.metadata.uid)
        && !is_frozen(|key| gateway.annotation(key))
}

/// Lets the controllers of published Gateways accept a route, if `is_changed` says that their verdict is outdated.
/// Returns the Gateways that get hosts from this.
pub fn assume_accepted(
    route: &mut Resource,
    topology: &Topology,
    is_changed: impl Fn(&Key) -> bool,
) -> Vec<Key> {
    let its: Vec<(Key, Value)> = parents(route).map(|(key, reference)| (key, reference.clone())).collect();
    let mut assumed = Vec::new();
    for (key, reference) in its.into_iter().filter(|(key, _)| is_changed(key)) {
        let Some(gateway) = topology.get(GATEWAY, key.clone()) else { continue };
        if class::mode(gateway, topology) != Mode::Published
            || !publish::hosts(route, gateway, topology).is_empty()
        {
            continue;
        }
        let entry = json!({
            "parentRef": reference,
            "controllerName": class::own_class(gateway, topology).map(class::controller),
            "conditions": [{ "type": "Accepted", "status": "True" }],
        });
        route.status =
            json!({ "parents": Vec::from_iter(as_items(&route.status["parents"]).iter().chain([&entry])) });
        assumed.extend((!publish::hosts(route, gateway, topology).is_empty()).then_some(key));
    }
    assumed
}

/// Explains why a route is not served, where it gets no Warning from kflare.
#[must_use]
pub fn route_notes(route: &Resource, topology: &Topology) -> Vec<String> {
    let why = |(key, reference): (Key, &Value)| {
        let Some(gateway) = topology.get(GATEWAY, key.clone()) else {
            return Some(format!("references Gateway {key}, which was not found"));
        };
        if class::mode(gateway, topology) != Mode::Published
            || !publish::hosts(route, gateway, topology).is_empty()
        {
            return None;
        }
        Some(match attach(route, reference, gateway, topology) {
            Err(problem) => format!("is not published: {}", problem.1),
            Ok(_) if !filter::admits(gateway, route) => {
                format!("is not published, because the filter of Gateway {key} excludes it")
            }
            Ok(_) => format!(
                "is not published through Gateway {key}; check that it names its hosts and is accepted"
            ),
        })
    };
    parents(route).filter_map(why).map(|why| format!("HTTPRoute {} {why}", route.key())).collect()
}

/// Explains why a Gateway that kflare serves or publishes leaves out a host of a route, unless its filter means to.
pub fn refusal(route: &Resource, topology: &Topology) -> Option<String> {
    if route.is_deleting() {
        return None;
    }
    parents(route).find_map(|(key, reference)| {
        let gateway = topology.get(GATEWAY, key.clone())?;
        let is_asked = match class::mode(gateway, topology) {
            Mode::Native => true,
            Mode::Published => filter::admits(gateway, route),
            Mode::Foreign => false,
        };
        is_asked.then(|| match attach(route, reference, gateway, topology) {
            Err(problem) => problem.1,
            Ok(_) => format!("no listener of Gateway {key} accepts this host"),
        })
    })
}

/// Gives a published Gateway that is yet to be created the address that its controller will. Returns whether it needs one.
pub fn assume_address(gateway: &mut Resource, topology: &Topology) -> bool {
    let needs_one = publish::uses_address(gateway, topology);
    if needs_one {
        gateway.status = json!({ "addresses": [{ "type": "Hostname", "value": UNKNOWN_ADDRESS }] });
    }
    needs_one
}

/// Explains why a Gateway is not served, unless it is plainly another controller's.
#[must_use]
pub fn gateway_note(gateway: &Resource, topology: &Topology) -> Option<String> {
    let why = match class::own_class(gateway, topology).map(class::controller) {
        _ if class::mode(gateway, topology) != Mode::Foreign => return None,
        None => "was not found".to_owned(),
        Some(other) if other.starts_with(CONTROLLER_PREFIX) => {
            format!("needs --gateway-controller-name {other}")
        }
        Some(_) => return None,
    };
    let class = text(&gateway.spec, "gatewayClassName", "");
    Some(format!(
        "the routes of Gateway {} get no rules, because its GatewayClass {class} {why}",
        gateway.key()
    ))
}
