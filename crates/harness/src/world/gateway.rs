//! Gateway API in a simulated environment: its kinds, stand-ins for their CRDs, and where their conditions are.

use std::sync::LazyLock;

use kinds::names::gateway::CONTROLLER;
use serde_json::Value;

/// The kinds that have a status, parents before children.
pub const KINDS: [&str; 3] = ["GatewayClass", "Gateway", "HTTPRoute"];

/// The CRDs of those kinds and of ReferenceGrant.
pub static CRDS: LazyLock<Vec<Value>> =
    LazyLock::new(|| serde_saphyr::from_multiple(include_str!("gateway-crds.yaml")).unwrap_or_default());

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
