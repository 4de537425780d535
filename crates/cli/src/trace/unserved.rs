//! Explains the hosts of Ingresses and HTTPRoutes that kflare does not serve. Most of these get no Event or condition.

use kinds::json::{as_items, as_text};
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::routing::{PARAMETERS_KIND, TUNNEL_DOMAIN};
use kinds::spelling::nearest;
use kinds::{Key, Resource};
use plan::MemberId;
use plan::model::Verdict;
use plan::routing::model::watched::Watched;
use plan::routing::source::gateway::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE};
use plan::routing::source::ingress::{INGRESS, INGRESS_CLASS};
use plan::routing::source::{RouteSource, declared_hosts};

use super::health::failure;
use super::hosts::Hosts;
use super::report::{State, Step};
use crate::cluster::legacy;
use crate::cluster::snapshot::{NAMESPACE, Snapshot};

pub(super) fn add(hosts: &mut Hosts<'_>) {
    let snapshot = hosts.snapshot;
    for (kind, object) in [INGRESS.kind, HTTP_ROUTE.kind]
        .into_iter()
        .flat_map(|kind| snapshot.all(kind).map(move |it| (kind, it)))
    {
        let (id, parents) = (MemberId { kind, key: object.key() }, references(kind, object, GATEWAY));
        for host in declared_hosts(object) {
            let entry = hosts.entries.entry(host.to_owned()).or_default();
            let is_published =
                entry.routes.iter().any(|it| it.id.kind == GATEWAY.kind && parents.contains(&it.id.key));
            entry.published.extend(is_published.then_some(object));
            if is_published || entry.routes.iter().any(|it| it.id == id) {
                continue;
            }
            let notice = hosts.notices(&id, host).pop();
            let is_harmless = notice.is_some_and(|(reason, why)| {
                Verdict::of_warning(&legacy::finding(reason, why), false) == Verdict::ChangesWait
            });
            let state = if is_harmless { State::Warning } else { State::Broken };
            let (why, is_meant) = match notice {
                Some((_, why)) => (why.to_owned(), true),
                None if kind == INGRESS.kind => of_ingress(snapshot, object),
                None => of_route(snapshot, object, &parents),
            };
            let unknown = snapshot.unknown(&[
                PARAMETERS_KIND,
                if kind == INGRESS.kind { INGRESS_CLASS.kind } else { NAMESPACE },
            ]);
            let entry = hosts.entries.entry(host.to_owned()).or_default();
            entry.is_listed |= is_meant;
            entry.unserved.push((Step::Route.link(&id, unknown.unwrap_or(state.because(why))), is_meant));
            entry.unserved.dedup();
        }
    }
}

pub(super) fn references(kind: &str, route: &Resource, of: Watched) -> Vec<Key> {
    RouteSource::of(kind).into_iter().flat_map(|it| (it.references)(route, of)).collect()
}

/// Returns the cause, and whether the Ingress seems meant for kflare.
fn of_ingress(snapshot: &Snapshot, ingress: &Resource) -> (String, bool) {
    let ours = snapshot.all(INGRESS_CLASS.kind).filter(|class| {
        snapshot
            .routing()
            .is_some_and(|it| it.sources.is_ingress_controller(as_text(&class.spec["controller"])))
    });
    let ours = Vec::from_iter(ours.map(|it| it.metadata.name.as_str()));
    let (field, legacy) = (ingress.spec_str("/ingressClassName"), ingress.annotation(LEGACY_CLASS));
    let near = field.or(legacy).and_then(|it| nearest(it, ours.iter().copied()));
    let fix = match near.or(ours.first().copied()) {
        Some(class) => format!("set spec.ingressClassName to {class}"),
        None => "create an IngressClass for kflare, and name it in spec.ingressClassName".to_owned(),
    };
    let is_unclaimed = as_items(&ingress.status["loadBalancer"]["ingress"])
        .iter()
        .all(|it| as_text(&it["hostname"]).ends_with(TUNNEL_DOMAIN));
    match field {
        None => (format!("it names no IngressClass; {fix}"), near.is_some() && is_unclaimed),
        Some(_) if ingress.is_deleting() => ("being deleted".to_owned(), false),
        Some(class) if ours.contains(&class) => match ingress.annotation(kinds::names::MANAGEMENT_POLICY) {
            Some(plan::model::policy::OBSERVE) => ("it is only observed".to_owned(), false),
            _ => (
                format!(
                    "IngressClass {class} has no tunnel; name a Tunnel in its spec.parameters, or give the operator a default tunnel"
                ),
                true,
            ),
        },
        Some(class) if snapshot.get(INGRESS_CLASS.kind, &Key::new("", class)).is_some() => {
            (format!("IngressClass {class} belongs to another controller; {fix}"), false)
        }
        Some(class) => (format!("IngressClass {class} does not exist; {fix}"), is_unclaimed),
    }
}

/// Returns the cause, and whether the route seems meant for kflare.
fn of_route(snapshot: &Snapshot, route: &Resource, parents: &[Key]) -> (String, bool) {
    if let Some(condition) = snapshot.conditions(route).into_iter().find(|it| it["status"] == "False") {
        return (failure(condition).message, true);
    }
    let controller = snapshot.routing().and_then(|it| it.sources.gateway_controller.as_deref());
    let has_class = snapshot.all(GATEWAY_CLASS.kind).any(|it| it.spec_str("/controllerName") == controller);
    for key in parents.iter().filter(|it| snapshot.installation.config.scope.has_namespace(&it.namespace)) {
        let Some(gateway) = snapshot.get(GATEWAY.kind, key) else {
            return (
                format!("Gateway {key} does not exist; create it, or correct spec.parentRefs"),
                has_class,
            );
        };
        let classes = references(GATEWAY.kind, gateway, GATEWAY_CLASS);
        if let Some(class) = classes.iter().find(|it| snapshot.get(GATEWAY_CLASS.kind, it).is_none()) {
            return (
                format!("GatewayClass {class} does not exist; create it, or correct Gateway {key}"),
                has_class,
            );
        }
    }
    let why = "no Gateway that kflare serves or publishes accepts this host; check spec.parentRefs, the listeners and the route's status";
    (why.to_owned(), false)
}
