//! Reads the ConfigMaps and Secrets whose data a reconcile needs, such as a Worker's code. The data is never cached:
//! the watches hold metadata only.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::StreamExt;
use k8s_openapi::api::core::v1::{ConfigMap, Secret};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use kinds::Key;
use kinds::table::Source;
use kinds::upload::Data;
use kube::{Api, Client};
use plan::model::snapshot::{Credential, Lookup, Member, Snapshot};

use crate::limits::MAX_CONCURRENT_SECRET_READS;
use crate::state::Shared;

/// Adds the inputs of each member to the snapshot, reading each object once. Call it after the tokens have been read.
pub async fn inputs(snapshot: &mut Snapshot, client: &Client, shared: &Shared) {
    let wanted: BTreeSet<(Source, Key)> = snapshot.members.values().flat_map(needed).collect();
    let read = |(source, key): (Source, Key)| async move {
        let data = read(client, shared, source, &key).await;
        ((source, key), data)
    };
    let found: BTreeMap<(Source, Key), Lookup<Arc<Data>>> =
        futures::stream::iter(wanted).map(read).buffered(MAX_CONCURRENT_SECRET_READS).collect().await;
    for member in snapshot.members.values_mut() {
        for id in needed(member) {
            let data = found.get(&id).cloned().unwrap_or_default();
            member.inputs.insert((id.0, id.1.name.to_string()), data);
        }
    }
}

/// Returns the objects to read for a member. One that is paused or waiting for a reference has no token, and needs none.
fn needed(member: &Member) -> Vec<(Source, Key)> {
    if member.object.is_deleting() || !matches!(member.credential, Credential::Usable(_)) {
        return Vec::new();
    }
    let inputs = member.kind.inputs.iter();
    inputs.flat_map(|input| input.targets(&member.object).map(|(_, key)| (input.source, key))).collect()
}

async fn read(client: &Client, shared: &Shared, source: Source, key: &Key) -> Lookup<Arc<Data>> {
    let (client, namespace, name) = (client.clone(), &key.namespace, &key.name);
    let found = match source {
        Source::ConfigMap => {
            Api::namespaced(client, namespace).get_opt(name).await.map(|it| it.map(of_config_map))
        }
        Source::Secret => Api::namespaced(client, namespace).get_opt(name).await.map(|it| it.map(of_secret)),
    };
    match found {
        // Uploading what a lagging proxy or cache returned would roll the object back until its next change.
        Ok(Some(data)) if shared.lock().cache.is_superseded(source, key, &data.version) => {
            Lookup::Unknown("it has changed since the version that was read".to_owned())
        }
        Ok(Some(data)) => Lookup::Found(Arc::new(data)),
        Ok(None) => Lookup::Missing,
        // Pass on only the API server's message, because a decoding error could quote Secret data.
        Err(kube::Error::Api(status)) => Lookup::Unknown(status.message.clone()),
        Err(_) => Lookup::Unknown("no valid response from the Kubernetes API server".to_owned()),
    }
}

fn of_config_map(object: ConfigMap) -> Data {
    let texts = object.data.into_iter().flatten().map(|(key, text)| (key, text.into_bytes().into()));
    let binaries = object.binary_data.into_iter().flatten().map(|(key, bytes)| (key, bytes.0.into()));
    data(object.metadata, texts.chain(binaries))
}

fn of_secret(object: Secret) -> Data {
    data(object.metadata, object.data.into_iter().flatten().map(|(key, bytes)| (key, bytes.0.into())))
}

fn data(metadata: ObjectMeta, entries: impl Iterator<Item = (String, Arc<[u8]>)>) -> Data {
    let (uid, version) = (metadata.uid.unwrap_or_default(), metadata.resource_version.unwrap_or_default());
    Data { uid, version, entries: entries.collect() }
}
