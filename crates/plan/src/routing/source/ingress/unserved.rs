//! Explains why kflare does not serve an Ingress. Such an Ingress gets no Event, because it may be another controller's.

use kinds::json::{as_items, as_text};
use kinds::names::MANAGEMENT_POLICY;
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::routing::TUNNEL_DOMAIN;
use kinds::spelling::nearest;
use kinds::{Key, Resource};

use super::INGRESS_CLASS;
use crate::model::policy::OBSERVE;
use crate::routing::source::Topology;

/// Returns the cause, and whether the Ingress seems meant for kflare.
pub(super) fn explain(ingress: &Resource, topology: &Topology) -> (String, bool) {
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
            (format!("IngressClass {class} belongs to another controller; {fix}"), false)
        }
        Some(class) => (format!("IngressClass {class} does not exist; {fix}"), is_unclaimed),
    }
}
