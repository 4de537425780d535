//! Tells the members that are being deleted which routes and neighbours they may have to wait for, and reads the kept objects.

use std::collections::BTreeMap;

use k8s_openapi::api::coordination::v1::Lease;
use kinds::Key;
use kube::{Api, Client};
use model::{KeptObjects, Lookup, Snapshot};
use resources::decide::teardown;
use serde_json::json;

use crate::reconcile::send::is_forbidden;
use crate::state::State;

/// Adds what uses the objects of the deleted members, besides the resources that refer to them.
pub fn users(state: &State, snapshot: &mut Snapshot) {
    let overdue = snapshot.members.values().filter(|member| teardown::is_overdue(snapshot, member));
    let mut busy = BTreeMap::new();
    for member in overdue {
        let namespace = &member.object.metadata.namespace;
        busy.entry(namespace.clone()).or_insert_with(|| has_leaving_objects(state, snapshot, namespace));
    }
    for (id, member) in snapshot.members.iter_mut().filter(|(_, member)| member.object.is_deleting()) {
        let (dependents, tenants) = (state.dependents(id), state.tenants(id));
        member.users.has_leaving_users |= dependents.iter().chain(&tenants).any(|user| user.is_leaving);
        member.users.has_leaving_neighbours = busy.get(id.key.namespace.as_str()) == Some(&true);
        let deleted = member.object.metadata.deletion_timestamp;
        member.users.new_dependents += dependents.iter().filter(|route| route.created > deleted).count();
        member.users.dependents.extend(dependents.into_iter().map(|user| user.name));
        member.users.former_dependents +=
            state.routing.as_ref().map_or(0, |index| index.former_dependents(member));
        member.users.connector = state.connector_of(id);
        member.users.tenants = tenants.into_iter().map(|user| user.name).collect();
        let others = state.cache.unwatched_users(member.kind, &member.object);
        member.users.tenants.extend(others.map(|other| format!("{other} (outside --watch-selector)")));
    }
}

/// Whether kflare is still deleting the objects of a namespace's routes, or of its resources outside this reconcile.
fn has_leaving_objects(state: &State, snapshot: &Snapshot, namespace: &str) -> bool {
    let cache = &state.cache;
    let mut resources = kinds::KINDS.iter().flat_map(|kind| cache.all(kind.name));
    state.routing.as_ref().is_some_and(|index| index.has_leaving_routes(namespace))
        || resources.any(|id| {
            id.key.namespace == namespace
                && !snapshot.members.contains_key(&id)
                && cache.get(id.kind, &id.key).found().is_some_and(teardown::is_leaving)
        })
}

/// Reads the objects that the operator's Lease remembers.
pub async fn kept_objects(client: &Client, lease: &Key) -> Lookup<KeptObjects> {
    match Api::<Lease>::namespaced(client.clone(), &lease.namespace).get_opt(&lease.name).await {
        Ok(found) => {
            let annotations = json!(found.map(|lease| lease.metadata.annotations.unwrap_or_default()));
            Lookup::Found(KeptObjects::of(lease.clone(), &annotations))
        }
        // Only a dry run can get here, because the operator needs its Lease to lead.
        Err(error) if is_forbidden(&error) => Lookup::Missing,
        Err(kube::Error::Api(status)) => Lookup::Unknown(status.message.clone()),
        Err(_) => Lookup::Unknown("no valid response from the Kubernetes API server".to_owned()),
    }
}
