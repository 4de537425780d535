//! Reads and writes the annotations of the operator's Lease.

use k8s_openapi::api::coordination::v1::Lease;
use kinds::Key;
use kube::{Api, Client, ResourceExt};
use serde_json::{Value, json};

use super::send::post_params;
use crate::limits::LEASE_CONFLICTS_MAX;

/// Returns an annotation, if the Lease exists and has it.
pub(crate) async fn annotation(client: &Client, lease: &Key, key: &str) -> kube::Result<Option<String>> {
    let found = Api::<Lease>::namespaced(client.clone(), &lease.namespace).get_opt(&lease.name).await?;
    Ok(found.and_then(|lease| lease.annotations().get(key).cloned()))
}

/// Sets an annotation.
pub(crate) async fn annotate(client: &Client, lease: &Key, key: &str, value: String) -> kube::Result<()> {
    update(client, lease, &json!({ key: value })).await
}

/// Sets these annotations, and removes those that are null. It uses `update`, which the roles of every release allow.
pub(crate) async fn update(client: &Client, lease: &Key, annotations: &Value) -> kube::Result<()> {
    let api: Api<Lease> = Api::namespaced(client.clone(), &lease.namespace);
    let mut conflicts = 0;
    loop {
        let found = api.get_opt(&lease.name).await?;
        let (exists, mut object) = (found.is_some(), found.unwrap_or_default());
        object.metadata.name = Some(lease.name.to_string());
        for (key, value) in annotations.as_object().into_iter().flatten() {
            match value.as_str() {
                Some(value) => object.annotations_mut().insert(key.clone(), value.to_owned()),
                None => object.annotations_mut().remove(key),
            };
        }
        let written = if exists {
            api.replace(&lease.name, &post_params(), &object).await
        } else {
            api.create(&post_params(), &object).await
        };
        match written {
            Err(kube::Error::Api(status)) if status.code == 409 && conflicts < LEASE_CONFLICTS_MAX => {
                conflicts += 1
            }
            written => return written.map(drop),
        }
    }
}
