//! Computes the status of GatewayClasses, native Gateways and their HTTPRoutes.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::as_items;
use kinds::names::gateway::{ANNOTATIONS, GROUP, ORIGIN_SERVICE, PUBLISH_THROUGH, SYNCED};
use kinds::{Key, Reason, Resource};
use model::finding::Scope;
use serde_json::{Value, json};

use super::attach::{self, Listener, attachments, parents};
use super::class::{self, Mode};
use super::conditions::{Conditions, Problem};
use super::objects::{GATEWAY, HTTP_ROUTE};
use super::{GATEWAYS, ROUTES, grant, native, publish, route_annotations, rules};
use crate::source::interface::{Progress, Report, Results};
use crate::source::{Topology, annotations};
use crate::types::notice::Severity::{Advisory, Blocking};
use crate::types::{Notice, is_frozen};

/// The features that a class advertises, in alphabetical order.
const FEATURES: [&str; 6] = [
    "Gateway",
    "GatewayHTTPListenerIsolation",
    "HTTPRoute",
    "HTTPRouteBackendProtocolWebSocket",
    "HTTPRouteNamedRouteRule",
    "ReferenceGrant",
];

const SECRET: &str = "Secret";

fn warning(Problem(_, message): &Problem) -> Notice {
    Notice::of_source(Blocking, Reason::NotAccepted, Scope::All, message.clone())
}

pub(super) fn of_class(class: &Resource, results: &Results<'_>) -> Report {
    if !class::is_ours(class, results.inputs.topology) {
        return Report::default();
    }
    let problem = class::class_problem(class, results.inputs.topology);
    let mut conditions = Conditions::new(class, &class.status, results.time);
    conditions.check("Accepted", problem.as_ref());
    let (conditions, features) = (conditions.done(), json!(FEATURES.map(|name| json!({ "name": name }))));
    // Older CRDs drop the features, so their absence alone causes no write.
    let has_changed = conditions != class.status["conditions"]
        || class.status.get("supportedFeatures").is_some_and(|old| *old != features);
    Report {
        status: has_changed.then(|| json!({ "conditions": conditions, "supportedFeatures": features })),
        notices: problem.iter().map(warning).collect(),
        ..Report::default()
    }
}

fn certificate(gateway: &Resource, reference: &Value, topology: &Topology) -> Result<Key, Problem> {
    let invalid = || Problem("InvalidCertificateRef", "only a Secret can hold a certificate".to_owned());
    let key = grant::target(gateway, reference, SECRET).ok_or_else(invalid)?;
    grant::check((GATEWAY, gateway), SECRET, &key, topology).map(|()| key)
}

/// The Secrets that the status of a native Gateway depends on.
pub(crate) fn certificates(gateway: &Resource, topology: &Topology) -> BTreeSet<Key> {
    let listeners = Listener::all(gateway).filter(|_| class::mode(gateway, topology) == Mode::Native);
    let references = listeners.flat_map(|listener| as_items(&listener.0["tls"]["certificateRefs"]));
    references.filter_map(|one| certificate(gateway, one, topology).ok()).collect()
}

pub(super) fn of_gateway(gateway: &Resource, results: &Results<'_>) -> Report {
    let (inputs, topology) = (results.inputs, results.inputs.topology);
    let mode = class::mode(gateway, topology);
    if mode == Mode::Published {
        return Report {
            notices: [
                publish::leaks(gateway, inputs),
                publish::left_out(gateway, inputs),
                route_annotations::without_effect(gateway, inputs),
            ]
            .concat(),
            ..Report::default()
        };
    }
    let (mut own, _) = annotations::begin(&GATEWAYS, gateway, inputs.around);
    annotations::warn_of_unknown(&mut own, &gateway.metadata, ANNOTATIONS);
    if mode == Mode::Foreign {
        // A misspelled annotation may be the one that was meant to publish it.
        own.notices.retain(|notice| notice.reason() == Reason::UnknownAnnotation);
        return Report { notices: own.notices, status: abandoned(gateway, results), ..Report::default() };
    }
    for key in [PUBLISH_THROUGH, ORIGIN_SERVICE].into_iter().filter(|key| gateway.annotation(key).is_some()) {
        let text = format!(
            "annotation {key} has no effect, because kflare itself serves this Gateway's class; remove it"
        );
        own.notice(Advisory, Reason::AnnotationNotEnforced, text);
    }
    let held = inputs.children.of(gateway.key()).take_while(|_| gateway.is_deleting()).find(|route| {
        (is_frozen(|key| route.annotation(key)) || annotations::retains(&route.metadata).is_err())
            && ROUTES.is_prepared(route, &topology.settings)
            && !attachments(route, gateway, topology).is_empty()
    });
    own.notices.extend(held.iter().map(|route| {
        let text = format!("the deletion waits because HTTPRoute {} is paused, observed or has an invalid deletion policy, and its hosts stay public; correct its annotations, or take its namespace out of allowedRoutes", route.key());
Notice::of_source(Blocking, Reason::DeletionBlocked, Scope::All, text)
    }));
    let needs_finalizer = !gateway.is_deleting() || own.is_held() || held.is_some();
    let status = native_status(gateway, results, &mut own.notices);
    let has_changed =
        ["addresses", "conditions", "listeners"].iter().any(|one| status[one] != gateway.status[one]);
    Report { status: has_changed.then_some(status), notices: own.notices, needs_finalizer, is_pending: false }
}

/// The status of a Gateway that was native, unless another controller has replaced it.
fn abandoned(gateway: &Resource, results: &Results<'_>) -> Option<Value> {
    class::tunnel_address(gateway)
        .filter(|_| GATEWAYS.is_prepared(gateway, &results.inputs.topology.settings))?;
    let mut conditions = Conditions::new(gateway, &gateway.status, results.time);
    for kind in ["Accepted", "Programmed"] {
        conditions.set(
            kind,
            "Unknown",
            "Pending",
            "kflare no longer serves the class in spec.gatewayClassName",
        );
    }
    Some(json!({ "addresses": null, "conditions": conditions.done(), "listeners": null }))
}

fn listeners_problem(gateway: &Resource) -> Option<Problem> {
    let unsupported =
        Vec::from_iter(Listener::all(gateway).filter(|one| !one.is_supported()).map(Listener::name));
    let message = if unsupported.is_empty() {
        Listener::all(gateway).find_map(|listener| listener.filter_problem(gateway))?
    } else {
        format!("the protocol of listener {} is not supported; use HTTP or HTTPS", unsupported.join(", "))
    };
    Some(Problem("ListenersNotValid", message))
}

fn native_status(gateway: &Resource, results: &Results<'_>, notices: &mut Vec<Notice>) -> Value {
    let topology = results.inputs.topology;
    let of_listeners = listeners_problem(gateway);
    let is_valid =
        |listener: Listener<'_>| listener.is_supported() && listener.filter_problem(gateway).is_none();
    let mut refusal = class::gateway_problem(gateway, topology);
    if refusal.is_none() && !Listener::all(gateway).any(is_valid) {
        refusal.clone_from(&of_listeners);
    }
    let mut conditions = Conditions::new(gateway, &gateway.status, results.time);
    match (&refusal, &of_listeners) {
        (None, Some(Problem(reason, message))) => conditions.set("Accepted", "True", reason, message),
        _ => conditions.check("Accepted", refusal.as_ref()),
    }
    notices.extend(refusal.as_ref().or(of_listeners.as_ref()).map(warning));
    let (address, progress) = (results.tunnel)(class::select(gateway, topology));
    match (&refusal, progress) {
        (Some(Problem(_, message)), _) => conditions.set("Programmed", "False", "Invalid", message),
        (None, Progress::Blocked(notice)) => {
            conditions.set("Programmed", "False", "Pending", &notice.to_string())
        }
        (None, Progress::Pending) => conditions.keep("Programmed", "False", "waiting for the tunnel"),
        (None, Progress::Done) => conditions.check("Programmed", None),
    }
    let mut attached: BTreeMap<&str, usize> = BTreeMap::new();
    for route in results.inputs.children.of(gateway.key()).filter(|route| !route.is_deleting()) {
        let names: BTreeSet<&str> =
            attachments(&route, gateway, topology).iter().map(|one| one.listener.name()).collect();
        names.into_iter().for_each(|name| *attached.entry(name).or_default() += 1);
    }
    let listener = |one: Listener<'_>| {
        json!({
            "name": one.name(),
            "supportedKinds": Vec::from_iter(one.takes_routes().then(|| json!({ "group": GROUP, "kind": HTTP_ROUTE.kind }))),
            "attachedRoutes": attached.get(one.name()).unwrap_or(&0),
            "conditions": listener_conditions(gateway, one, refusal.as_ref(), results),
        })
    };
    // The previous address stays until a new tunnel is usable, because it records where the routes' rules are.
    let address = address.as_deref().or(class::tunnel_address(gateway));
    json!({
        "addresses": address.map(|value| [json!({ "type": "Hostname", "value": value })]),
        "conditions": conditions.done(),
        "listeners": Listener::all(gateway).map(listener).collect::<Value>(),
    })
}

fn listener_conditions(
    gateway: &Resource,
    listener: Listener<'_>,
    refusal: Option<&Problem>,
    results: &Results<'_>,
) -> Value {
    let before = as_items(&gateway.status["listeners"]).iter().find(|one| one["name"] == listener.name());
    let mut conditions = Conditions::new(gateway, before.unwrap_or(&Value::Null), results.time);
    let unsupported = if listener.is_supported() {
        listener.filter_problem(gateway).map(|why| Problem("UnsupportedValue", why))
    } else {
        Some(Problem("UnsupportedProtocol", "the protocol must be HTTP or HTTPS".to_owned()))
    };
    let kinds = listener
        .kinds()
        .any(|is_valid| !is_valid)
        .then(|| Problem("InvalidRouteKinds", "allowedRoutes.kinds may list only HTTPRoute".to_owned()));
    let tls = as_items(&listener.0["tls"]["certificateRefs"]).iter().find_map(|reference| {
        let Problem(reason, why) = match certificate(gateway, reference, results.inputs.topology) {
            Ok(key) if !results.invalid_certificates.contains(&key) => return None,
            Ok(key) => Problem("InvalidCertificateRef", format!("Secret {key} does not exist or holds no certificate and key")),
            Err(problem) => problem,
        };
        Some(Problem(reason, format!("tls.certificateRefs: {why}; tls can also be removed, because clients get Cloudflare's edge certificate")))
    });
    conditions.check("Accepted", unsupported.as_ref());
    conditions.check("ResolvedRefs", kinds.as_ref().or(tls.as_ref()));
    let without_kind = if listener.takes_routes() { None } else { kinds };
    let invalid = unsupported.or(without_kind).or(tls).or(refusal.cloned());
    conditions.check("Programmed", invalid.map(|Problem(_, message)| Problem("Invalid", message)).as_ref());
    conditions.done()
}

/// `status.parents` is one atomic list, so the entries of other controllers are written back as they are.
pub(super) fn of_route(route: &Resource, results: &Results<'_>) -> Report {
    let (topology, mut report) = (results.inputs.topology, Report::default());
    let controller = topology.settings.gateway_controller.as_deref();
    let (before, others): (Vec<&Value>, Vec<&Value>) = as_items(&route.status["parents"])
        .iter()
        .partition(|entry| entry["controllerName"].as_str() == controller);
    let mut ours = Vec::new();
    for (key, reference) in parents(route) {
        let old = before.iter().copied().find(|entry| entry["parentRef"] == *reference);
        let is_unwatched = topology.scope.excludes(&key.namespace);
        match topology.get(GATEWAY, key).filter(|gateway| class::mode(gateway, topology) == Mode::Native) {
            Some(gateway) if is_frozen(|key| gateway.annotation(key)) => ours.extend(old.cloned()),
            Some(gateway) if !gateway.is_deleting() => {
                let mut conditions = Conditions::new(route, old.unwrap_or(&Value::Null), results.time);
                parent_conditions(&mut conditions, (route, reference, gateway), results, &mut report);
                ours.push(json!({ "parentRef": reference, "controllerName": controller, "conditions": conditions.done() }));
            }
            _ => ours.extend(old.filter(|_| is_unwatched).cloned()),
        }
    }
    let has_changed = ours.len() != before.len() || ours.iter().any(|entry| !before.contains(&entry));
    report.status =
        has_changed.then(|| json!({ "parents": others.into_iter().chain(&ours).collect::<Vec<_>>() }));
    report
}

fn parent_conditions(
    conditions: &mut Conditions<'_>,
    (route, reference, gateway): (&Resource, &Value, &Resource),
    results: &Results<'_>,
    report: &mut Report,
) {
    let topology = results.inputs.topology;
    let mut rules = rules::translate(route, results.inputs).unwrap_or_default();
    native::close_for_client_certificates(&mut rules, &[gateway]);
    let attached = attach::attach(route, reference, gateway, topology);
    let closed: Option<Vec<String>> =
        attached.iter().flatten().map(|one| one.listener.filter_problem(gateway)).collect();
    if let Some([why, ..]) = closed.as_deref() {
        native::drop_all(&mut rules, why);
    }
    let dropped: Vec<&str> = rules.iter().filter_map(|rule| rule.dropped.as_deref()).collect();
    let unsupported = (!dropped.is_empty())
        .then(|| Problem("UnsupportedValue", format!("Dropped Rule {}", dropped.join(". Dropped Rule "))));
    let refusal = attached.err();
    conditions.check(
        "Accepted",
        refusal.as_ref().or(unsupported.as_ref().filter(|_| dropped.len() == rules.len())),
    );
    let synced = (results.synced)(class::select(gateway, topology));
    // Only the tunnel's reconcile knows whether a live rule keeps such a backend.
    let is_closed =
        matches!(&synced, Progress::Blocked(notice) if notice.reason() == Reason::BackendUnavailable);
    let ungranted = rules.iter().find_map(|rule| rule.origin.as_ref()?.ungranted.as_ref());
    let ungranted = ungranted.and_then(|why| is_closed.then(|| Problem("RefNotPermitted", why.to_string())));
    conditions
        .check("ResolvedRefs", rules.iter().find_map(|rule| rule.unresolved.as_ref()).or(ungranted.as_ref()));
    if let Some(refusal) = refusal {
        return report.notices.push(warning(&refusal));
    }
    if let Some(Problem(reason, message)) = unsupported.filter(|_| dropped.len() < rules.len()) {
        conditions.set("PartiallyInvalid", "True", reason, &message);
    }
    match synced {
        Progress::Done => conditions.set(SYNCED, "True", Notice::Synced.reason().name(), ""),
        Progress::Blocked(notice) => {
            conditions.set(SYNCED, "False", notice.reason().name(), &notice.to_string())
        }
        Progress::Pending => {
            report.is_pending = true;
            conditions.keep(SYNCED, "Unknown", "the tunnel rules and DNS records are not written yet");
        }
    }
}
