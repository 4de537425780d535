//! Reads from the manifests what a published Gateway has for a request. The edge ends at that Gateway's address.

use harness::checker::access_model::{self, includes, or_else};
use harness::checker::gateway_model::refers_to;
use harness::checker::object::{annotation, items, key, text};
use harness::edge::Route;
use harness::world::World;
use harness::world::gateway::{OTHER_CONTROLLER, verdict};
use kinds::cloudflared::PathExpression;
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use serde_json::{Value, json};

/// What a published Gateway has for a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Behind {
    NoRoute,
    Service,
    /// A rule that matches it names a Service that does not exist.
    MissingService,
}

impl Behind {
    /// Returns `None` unless the request goes to a published Gateway.
    pub(super) fn of(world: &World, way: &Route, host: &str, path: &str) -> Option<Self> {
        let url = &way.rule.as_ref()?.service;
        let is_reached = |gateway: &Value| match (annotation(gateway, ORIGIN_SERVICE), &way.service) {
            _ if annotation(gateway, PUBLISH_THROUGH).is_empty() => false,
            ("", _) => url.contains(&format!("//{}:", text(gateway, "/status/addresses/0/value"))),
            (origin, Some(service)) => origin.split(['/', ':']).any(|part| part == service.name),
            (_, None) => false,
        };
        let gateway = world.kubernetes.list("Gateway").into_iter().find(is_reached)?;
        let mut behind = Self::NoRoute;
        for route in world.kubernetes.list("HTTPRoute").iter().filter(|route| refers_to(route, &gateway)) {
            if !access_model::hosts(route, &gateway).iter().any(|name| includes(name, host)) {
                continue;
            }
            for rule in items(route, "/spec/rules").iter().filter(|rule| matches(rule, path)) {
                let lacks_service = services(route, rule).any(|(namespace, name)| {
                    world.kubernetes.get("Service", Some(&namespace), &name).is_none()
                });
                behind = behind.max(if lacks_service { Self::MissingService } else { Self::Service });
            }
        }
        Some(behind)
    }
}

/// The namespace and the name of each backend of an HTTPRoute's rule.
pub(super) fn services(route: &Value, rule: &Value) -> impl Iterator<Item = (String, String)> {
    items(rule, "/backendRefs").iter().map(|backend| {
        let namespace = backend["namespace"].as_str().map_or_else(|| key(route).0, str::to_owned);
        (namespace, text(backend, "/name").to_owned())
    })
}

fn matches(rule: &Value, path: &str) -> bool {
    or_else(items(rule, "/matches").iter(), &Value::Null).into_iter().any(|matched| {
        let own = text(matched, "/path/value");
        match text(matched, "/path/type") {
            "Exact" => own == path,
            "RegularExpression" => PathExpression::parse(&format!("^(?:{own})$"))
                .is_ok_and(|expression| expression.matches(path.as_bytes())),
            _ => format!("{path}/").starts_with(&format!("{}/", own.trim_end_matches('/'))),
        }
    })
}

/// Plays the controller of another Gateway, which judges a route again when either is `edited`. It accepts the route, as a plan
/// assumes.
pub(super) fn accept_routes(world: &World, edited: &Value) {
    let is_edited = |object: &Value| object["kind"] == edited["kind"] && key(object) == key(edited);
    for gateway in world.kubernetes.list("Gateway") {
        let class = world.kubernetes.get("GatewayClass", None, text(&gateway, "/spec/gatewayClassName"));
        if class.is_none_or(|class| class["spec"]["controllerName"] != OTHER_CONTROLLER) {
            continue;
        }
        for route in world.kubernetes.list("HTTPRoute") {
            if !refers_to(&route, &gateway) || !(is_edited(&route) || is_edited(&gateway)) {
                continue;
            }
            let ((namespace, name), (home, parent)) = (key(&route), key(&gateway));
            let accepted = verdict(&json!({ "name": parent, "namespace": home }), true, "");
            let mut parents = items(&route, "/status/parents").to_vec();
            parents.retain(|entry| entry["controllerName"] != OTHER_CONTROLLER);
            parents.extend_from_slice(items(&accepted, "/parents"));
            let status = json!({ "status": { "parents": parents } });
            // The route was just listed, and no time has passed since.
            let _ = world.kubernetes.patch_status("HTTPRoute", Some(&namespace), &name, status);
        }
    }
}
