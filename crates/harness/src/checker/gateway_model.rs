//! A reference model of Gateway API, written from the manual. It rewrites each HTTPRoute and published Gateway in the form of
//! an Ingress, so that `ingress_model` and `traffic` judge them all.
//!
//! It covers what the generator draws: listeners of a Gateway that differ only in protocol and port, one match per rule, and
//! routes that name their hosts.

use kinds::names::gateway::{CONTROLLER, PUBLISH_THROUGH};
use serde_json::{Value, json};

use super::access_model::or_else;
use super::ingress_model::{covers, manages_records};
use super::object::{annotation, is_going, items, key, text};
use crate::world::TUNNEL;
use crate::world::gateway::OTHER_CONTROLLER;

/// The name of the Gateway that has its own Tunnel. It is also a label of all its hosts, and of no others.
pub const OWN: &str = "own";
/// The name of that tunnel in Cloudflare.
pub const OWN_TUNNEL: &str = "default.own";

/// The name of the tunnel that may serve a host.
pub fn tunnel_of(host: &str) -> &'static str {
    if host.split('.').any(|label| label == OWN) { OWN_TUNNEL } else { TUNNEL }
}

/// Returns the Ingresses, and the routes and annotated Gateways in the same form. Those that kflare does not serve have no rules.
pub fn owners(list: impl Fn(&str) -> Vec<Value>) -> Vec<Value> {
    let [mut owners, classes, gateways, routes, grants] =
        ["Ingress", "GatewayClass", "Gateway", "HTTPRoute", "ReferenceGrant"].map(list);
    let is_of = |name: &str, controller: &str| {
        classes
            .iter()
            .any(|class| class["metadata"]["name"] == name && class["spec"]["controllerName"] == controller)
    };
    let (native, others): (Vec<_>, Vec<_>) =
        gateways.iter().partition(|gateway| is_of(text(gateway, "/spec/gatewayClassName"), CONTROLLER));
    for route in &routes {
        let rules = items(route, "/spec/rules").iter().enumerate();
        let rules = rules.filter(|(_, rule)| !has_no_effect(rule));
        let mut paths = Vec::new();
        for (index, rule) in rules {
            let matches = or_else(items(rule, "/matches").iter(), &Value::Null);
            paths.extend(matches.into_iter().map(|matched| path(route, (index, rule), matched, &grants)));
        }
        let paths = Value::from(paths);
        owners.push(owner(route, native.iter().flat_map(|gateway| attached(route, gateway)), &paths));
    }
    for gateway in others {
        let is_published = is_of(annotation(gateway, PUBLISH_THROUGH), CONTROLLER)
            && is_of(text(gateway, "/spec/gatewayClassName"), OTHER_CONTROLLER);
        let accepts = |parent: &Value| {
            parent["controllerName"] == OTHER_CONTROLLER && parent["conditions"][0]["status"] == "True"
        };
        let address = text(gateway, "/status/addresses/0/value");
        let accepted = routes.iter().filter(|route| items(route, "/status/parents").iter().any(accepts));
        let accepted = accepted.filter(|route| is_published && !address.is_empty() && !is_going(route));
        let mut named = Vec::from_iter(
            accepted.flat_map(|route| attached(route, gateway).map(move |host| (host, route))),
        );
        named.sort_by_key(|(_, route)| (text(route, "/metadata/creationTimestamp"), key(route)));
        // Only the namespace of a host's oldest route can keep it out of DNS.
        let opts_out = |(host, route): &&(&str, &Value)| {
            !manages_records(route)
                && named.iter().find(|it| it.0 == *host).is_some_and(|it| key(it.1).0 == key(route).0)
        };
        let hosts = named.iter().map(|(host, _)| *host);
        let backend = json!({ "url": format!("http://{address}:80") });
        let mut owner =
            owner(gateway, hosts, &json!([{ "path": "/", "pathType": "Prefix", "backend": backend }]));
        owner["withoutRecords"] = named.iter().filter(opts_out).map(|(host, _)| *host).collect();
        owner["isPublished"] = is_published.into();
        owners.push(owner);
    }
    owners
}

fn owner<'h>(object: &Value, hosts: impl Iterator<Item = &'h str>, paths: &Value) -> Value {
    // A route without paths is like a rule of an Ingress without `http`.
    let http = if items(paths, "").is_empty() { Value::Null } else { json!({ "paths": paths }) };
    let rules: Value = hosts.map(|host| json!({ "host": host, "http": http })).collect();
    json!({ "kind": object["kind"], "metadata": object["metadata"], "spec": { "rules": rules } })
}

/// Whether a rule only redirects to HTTPS. All listeners share the tunnel's rules, so kflare leaves such a rule out.
pub(super) fn has_no_effect(rule: &Value) -> bool {
    let [filter] = items(rule, "/filters") else { return false };
    let target = &filter["requestRedirect"];
    target["scheme"] == "https"
        && target["hostname"].is_null()
        && target["path"].is_null()
        && (target["port"].is_null() || target["port"] == 443)
}

/// Whether a route names a Gateway as its parent.
pub fn refers_to(route: &Value, gateway: &Value) -> bool {
    items(route, "/spec/parentRefs").iter().any(|parent| {
        let namespace = parent.get("namespace").unwrap_or(&route["metadata"]["namespace"]);
        parent["name"] == gateway["metadata"]["name"] && *namespace == gateway["metadata"]["namespace"]
    })
}

/// The hosts that a route has on a Gateway.
fn attached<'r>(route: &'r Value, gateway: &'r Value) -> impl Iterator<Item = &'r str> {
    let listener = &gateway["spec"]["listeners"][0];
    let is_allowed = text(listener, "/allowedRoutes/namespaces/from") == "All"
        || route["metadata"]["namespace"] == gateway["metadata"]["namespace"];
    let attaches = is_allowed && refers_to(route, gateway) && !is_going(gateway);
    let hosts = items(route, "/spec/hostnames").iter().filter_map(Value::as_str);
    hosts.filter(move |host| attaches && listener["hostname"].as_str().is_none_or(|name| covers(name, host)))
}

/// A match of a rule as a path of an Ingress. A backend without a Service answers 500.
fn path(route: &Value, (index, rule): (usize, &Value), matched: &Value, grants: &[Value]) -> Value {
    let home = &route["metadata"]["namespace"];
    // The first of the heaviest backends gets all requests.
    let backends = items(rule, "/backendRefs").iter().rev();
    let backend =
        backends.max_by_key(|backend| backend["weight"].as_u64().unwrap_or(1)).unwrap_or(&Value::Null);
    let namespace = backend.get("namespace").unwrap_or(home);
    let permits = |grant: &Value| {
        grant["metadata"]["namespace"] == *namespace
            && grant["spec"]["from"][0]["namespace"] == *home
            && grant["spec"]["to"][0].get("name").is_none_or(|name| *name == backend["name"])
    };
    let is_canary = matched["headers"].is_array();
    let is_dropped = is_canary || rule["filters"].is_array();
    let service = (!is_dropped && (namespace == home || grants.iter().any(permits)))
        .then(|| json!({ "name": backend["name"], "port": { "number": backend["port"] } }));
    json!({
        "path": matched["path"]["value"],
        "pathType": text(matched, "/path/type").trim_start_matches("Path"),
        "backend": { "namespace": namespace, "service": service },
        "index": index,
        "yields": is_canary,
    })
}
