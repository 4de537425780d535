//! Explains why kflare does not serve an Ingress. Such an Ingress gets no Event, because it may be another controller's.

use kinds::json::{as_items, as_text};
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::routing::TUNNEL_DOMAIN;
use kinds::names::{LOGIN, MANAGEMENT_POLICY, PUBLIC};
use kinds::spelling::nearest;
use kinds::{Key, Resource};
use model::OBSERVE;

use super::controller::ClassName;
use super::published::{PublishedClass, asks, is_of_another_installation};
use super::{INGRESS_CLASS, SOURCE, class};
use crate::source::Topology;
use crate::types::Selection;

/// Returns the cause, and whether the Ingress seems meant for kflare.
pub(super) fn explain(ingress: &Resource, topology: &Topology) -> (String, bool) {
    if let Some(class) =
        PublishedClass::of(ingress, topology).filter(|_| !(SOURCE.is_published)(ingress, topology))
    {
        let fix = format!("to publish it, set annotation {LOGIN}, or {PUBLIC} to \"true\"");
        return (
            format!("it is not published, so only IngressClass {} serves it; {fix}", class.name()),
            false,
        );
    }
    let is_ours =
        |class: &&Resource| topology.settings.is_ingress_controller(as_text(&class.spec["controller"]));
    let ours =
        Vec::from_iter(topology.all(INGRESS_CLASS).filter(is_ours).map(|class| class.metadata.name.as_str()));
    let (field, legacy) = (ingress.spec_str("/ingressClassName"), ingress.annotation(LEGACY_CLASS));
    let near = field.or(legacy).and_then(|name| nearest(name, ours.iter().copied()));
    let fix = match near.or(ours.first().copied()) {
        Some(class) => format!("set spec.ingressClassName to {class}"),
        None => "create an IngressClass for kflare, and name it in spec.ingressClassName".to_owned(),
    };
    let is_unclaimed = as_items(&ingress.status["loadBalancer"]["ingress"])
        .iter()
        .all(|address| as_text(&address["hostname"]).ends_with(TUNNEL_DOMAIN));
    match field {
        None => (format!("it names no IngressClass; {fix}"), near.is_some() && is_unclaimed),
        Some(_) if ingress.is_deleting() => ("being deleted".to_owned(), false),
        Some(class) if ours.contains(&class) => match ingress.annotation(MANAGEMENT_POLICY) {
            Some(OBSERVE) => ("it is only observed".to_owned(), false),
            _ => (
                format!(
                    "IngressClass {class} has no tunnel; name a Tunnel in its spec.parameters, or give the operator a default tunnel"
                ),
                true,
            ),
        },
        Some(class) if topology.get(INGRESS_CLASS, Key::new("", class)).is_some() => {
            let publish = match asks(ingress) {
                true => format!("give it annotations {PUBLISH_THROUGH} and {ORIGIN_SERVICE}, or"),
                false => "if kflare is meant to publish this Ingress,".to_owned(),
            };
            (format!("IngressClass {class} belongs to another controller; {publish} {fix}"), false)
        }
        // Its controller may have been uninstalled, and the Ingress may be meant for a LAN.
        Some(class) if near.is_none() => {
            (format!("IngressClass {class} does not exist; create it, or {fix}"), is_unclaimed)
        }
        Some(class) => (format!("IngressClass {class} does not exist; {fix}"), is_unclaimed),
    }
}

/// Says how an Ingress of another controller gets its login. One whose class is missing may yet be kflare's.
pub(super) fn login_advice(ingress: &Resource, topology: &Topology) -> Option<(String, bool)> {
    let selection = class::select(ingress, &topology.objects, &topology.settings);
    if !matches!(selection, Selection::Foreign | Selection::ClassMissing) {
        return None;
    }
    if PublishedClass::of(ingress, topology).is_some() {
        // It is published nowhere only while it is deleted, a canary, or refused its hosts. The last has a Warning of its own.
        return Some((
            "remove its hosts from any Ingress that lists them, and correct what its other Warnings say"
                .to_owned(),
            false,
        ));
    }
    let name = ClassName::of(ingress);
    let class = name.key().and_then(|key| topology.get(INGRESS_CLASS, key.clone()));
    if class.is_some_and(|class| {
        is_of_another_installation(class, topology) || class.annotation(PUBLISH_THROUGH).is_some()
    }) {
        return None;
    }
    let advice = match name.key() {
        Some(key) => format!(
            "ask an administrator to publish IngressClass {key} with annotations {PUBLISH_THROUGH} and {ORIGIN_SERVICE}, and to \
             remove the hosts from any Ingress that lists them, or use an IngressClass of kflare"
        ),
        None => "set spec.ingressClassName to a published IngressClass, or to one of kflare".to_owned(),
    };
    Some((advice, selection == Selection::Foreign && !ingress.is_deleting()))
}
