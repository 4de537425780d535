//! Gateway API in a simulated environment: its kinds, stand-ins for their CRDs, and where their conditions are.

use kinds::names::gateway::CONTROLLER;
pub use sandbox::kubernetes::gateway_crds::{CRDS, CRDS_YAML};
use serde_json::{Value, json};

/// The kinds that have a status, parents before children.
pub const KINDS: [&str; 3] = ["GatewayClass", "Gateway", "HTTPRoute"];

/// Whether an environment that serves Ingresses also serves Gateway API.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum GatewayApi {
    /// The controller does not run.
    #[default]
    Off,
    /// The controller runs, but the CRDs are not installed.
    Later,
    /// The controller runs, and [`CRDS`] are installed.
    On,
}

/// The lists of conditions of any object: its own, or one for each parent of a route that kflare reports on.
pub fn conditions(object: &Value) -> impl Iterator<Item = &Vec<Value>> {
    let parents = object["status"]["parents"].as_array().into_iter().flatten();
    let ours = parents.filter(|parent| parent["controllerName"] == CONTROLLER);
    ours.chain([&object["status"]]).filter_map(|holder| holder["conditions"].as_array())
}

/// Whether a condition of Gateway API reports a problem.
#[must_use]
pub fn is_problem(condition: &Value) -> bool {
    (condition["status"] == "True") == (condition["type"] == "PartiallyInvalid")
}

/// The name of a controller that is not kflare.
pub const OTHER_CONTROLLER: &str = "example.net/other";

/// A manifest of one of the four kinds. The API server ignores the namespace of a GatewayClass.
pub fn manifest(kind: &str, namespace: &str, name: &str, spec: &Value) -> Value {
    let metadata = json!({ "namespace": namespace, "name": name });
    json!({ "apiVersion": "gateway.networking.k8s.io/v1", "kind": kind, "metadata": metadata, "spec": spec })
}

/// The status that [`OTHER_CONTROLLER`] gives to a route.
pub fn verdict(parent: &Value, is_accepted: bool, message: &str) -> Value {
    let status = if is_accepted { "True" } else { "False" };
    let conditions = json!([{ "type": "Accepted", "status": status, "message": message }]);
    json!({ "parents": [{ "parentRef": parent, "controllerName": OTHER_CONTROLLER, "conditions": conditions }] })
}
