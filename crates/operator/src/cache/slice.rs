//! Reduces an EndpointSlice to what a trace needs, for the operator and the commands.

use k8s_openapi::api::discovery::v1::{Endpoint, EndpointSlice};
use kinds::Key;
use kube::ResourceExt;
use trace::Slice;

/// The label with the name of a slice's Service.
const SERVICE_LABEL: &str = "kubernetes.io/service-name";

/// Returns a slice's Service and its facts, unless it belongs to none.
#[must_use]
pub fn reduced(slice: &EndpointSlice) -> Option<(Key, Slice)> {
    let service = Key::new(slice.namespace().unwrap_or_default(), slice.labels().get(SERVICE_LABEL)?);
    let ports = slice.ports.iter().flatten().map(|port| port.name.clone().unwrap_or_default());
    Some((
        service,
        Slice { ports: ports.collect(), endpoints: slice.endpoints.iter().map(endpoint).collect() },
    ))
}

/// Kubernetes sends requests to a terminating Pod that still serves, if no other is ready. One that has stopped still counts
/// as a Pod that is not ready, because on a lost node it stays for as long as the node is gone.
fn endpoint(endpoint: &Endpoint) -> (String, bool) {
    let conditions = endpoint.conditions.clone().unwrap_or_default();
    let serves = conditions.ready != Some(false) || conditions.serving == Some(true);
    let pod =
        endpoint.target_ref.as_ref().and_then(|target| target.name.as_ref()).or(endpoint.addresses.first());
    (pod.cloned().unwrap_or_default(), serves)
}
