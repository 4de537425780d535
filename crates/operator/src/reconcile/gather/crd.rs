//! Reads whether the CRD of resources that are being deleted is itself being deleted.

use kinds::names;
use kube::api::{ApiResource, GroupVersionKind};
use kube::{Api, Client};
use model::{Lookup, Snapshot};
use resources::decide::guards;

use crate::cache::object::Object;

/// Records the deletion timestamp of the members' CRD, if a member needs it. A watch could report it after the members'
/// own deletion, so the API server is asked.
pub async fn crd(snapshot: &mut Snapshot, client: &Client) {
    let Some(member) = snapshot.members.values().find(|member| guards::needs_crd(member)) else { return };
    let kind = GroupVersionKind::gvk("apiextensions.k8s.io", "v1", "CustomResourceDefinition");
    let api: Api<Object> = Api::all_with(client.clone(), &ApiResource::from_gvk(&kind));
    let name = format!("{}.{}", member.kind.plural, names::GROUP);
    snapshot.deletions.crd_deleted = match api.get_metadata(&name).await {
        Ok(crd) => crd.metadata.deletion_timestamp.map_or(Lookup::Missing, |time| Lookup::Found(time.0)),
        Err(kube::Error::Api(status)) => Lookup::Unknown(status.message.clone()),
        Err(_) => Lookup::Unknown("no valid response from the Kubernetes API server".to_owned()),
    };
}
