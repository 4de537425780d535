//! Reads kflare's Events, which are all that an Ingress or a published Gateway tells about its problems.

use std::collections::BTreeMap;

use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::events::v1::Event;
use kinds::{Key, names};
use kube::{Api, Client, ResourceExt};

use super::list::list;
use super::{ClusterError, timed_request};

/// Events by the UID of their object, newest first.
pub(crate) type Events = BTreeMap<String, Vec<Event>>;

/// Leaves out the Events of earlier leaders, since a restart may have been the fix. A new leader repeats its Warnings.
pub(crate) async fn current(
    client: &Client,
    server: &str,
    apis: &[Api<Event>],
    lease: &Key,
) -> Result<Events, ClusterError> {
    let leases = Api::<Lease>::namespaced(client.clone(), &lease.namespace);
    let lease = timed_request(server, format!("Lease {lease}"), leases.get(&lease.name)).await;
    let held =
        lease.ok().and_then(|it| it.spec).filter(|it| it.holder_identity.iter().any(|name| !name.is_empty()));
    let (since, mut found) = (held.and_then(|it| it.acquire_time), list(apis, server, "events").await?);
    found.retain(|it| {
        it.reporting_controller.as_deref() == Some(names::EVENT_CONTROLLER) && it.event_time >= since
    });
    found.sort_by_key(|it| (it.event_time.clone(), it.resource_version().map(|it| (it.len(), it))));
    let mut events = Events::new();
    for event in found.into_iter().rev() {
        let uid = event.regarding.as_ref().and_then(|it| it.uid.clone());
        events.entry(uid.unwrap_or_default()).or_default().push(event);
    }
    Ok(events)
}
