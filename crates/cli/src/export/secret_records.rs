//! Keeps the DNS records that have their content from a Secret out of an export. Cloudflare does not show where a content came
//! from, so the cluster and the ownership registry are asked.

use std::collections::BTreeSet;

use futures::{StreamExt, stream};
use kinds::hooks::dns_record::has_secret;
use kinds::names;
use kinds::upload::HIDDEN;
use kube::Client;
use operator::reader::Reader;
use plan::model::resources::account_kind;
use plan::registry::Registry;
use plan::shape::inventory::ObjectList;
use serde_json::Value;

use super::object::{Inventory, Object, RECORD, State, ZONE};
use super::read::CONCURRENT_READS;
use crate::cluster::{ClusterError, list};

/// The most zones that are searched for the registry, besides those that are exported.
const ZONES_SEARCHED_MAX: usize = 100;

/// Gives each such record its obstacle, or adds a note if there is no way to tell. `cluster` is a client with its address.
pub(crate) async fn mark(
    inventory: &mut Inventory,
    reader: &Reader,
    account: &str,
    cluster: impl Future<Output = Result<(Client, String), ClusterError>>,
) {
    let is_record = |object: &Object| object.kind().name == RECORD;
    if !inventory.objects.iter().any(is_record) {
        return;
    }
    let mut registry = Registry { account: account.to_owned(), ..Registry::default() };
    registry.fold(registry_records(inventory, reader, account).await.into_iter(), false);
    let in_cluster = match cluster.await {
        Ok((client, server)) => ids_in_cluster(&client, &server, account).await,
        Err(_) => None,
    };
    if in_cluster.is_none() && registry.clusters.is_empty() {
        inventory.notes.push(
            "neither a cluster with this account nor its registry could be read, so a record that takes its content from a Secret \
             is exported with that value; if you have one, export again with the cluster's kubeconfig"
                .to_owned(),
        );
    }
    let in_cluster = in_cluster.unwrap_or_default();
    for object in inventory.objects.iter_mut().filter(|object| is_record(object)) {
        if in_cluster.contains(object.id()) || registry.is_secret(object.id()) {
            object.obstacle = Some("a DNSRecord takes its content from a Secret".to_owned());
            (object.wire["content"], object.wire["data"]) = (HIDDEN.into(), Value::Null);
        }
    }
}

/// Returns the IDs of the records whose DNSRecords name a Secret, or `None` if those cannot be listed or the cluster is another
/// account's.
async fn ids_in_cluster(client: &Client, server: &str, account: &str) -> Option<BTreeSet<String>> {
    let accounts = kinds::kind(account_kind())?;
    let (known, id) =
        (list::resources(client, server, accounts, &BTreeSet::new()).await.ok()??, accounts.identity.spec?);
    known.iter().find(|resource| resource.spec.pointer(id).is_some_and(|id| id == account))?;
    let kind = kinds::kind(RECORD)?;
    let resources = list::resources(client, server, kind, &BTreeSet::new()).await.ok()??;
    let mut ids = BTreeSet::new();
    for resource in resources.iter().filter(|resource| has_secret(&resource.spec)) {
        let labels = resource.metadata.labels.as_ref();
        ids.extend(labels.zip(kind.identity.label).and_then(|(labels, name)| labels.get(name)).cloned());
        ids.extend(resource.status.pointer(kind.identity.status).and_then(Value::as_str).map(str::to_owned));
    }
    Some(ids)
}

/// Returns the records of the registry, which may be in a zone that `--zone` leaves out.
async fn registry_records(inventory: &Inventory, reader: &Reader, account: &str) -> Vec<Value> {
    let (Some(kind), true) = (kinds::kind(RECORD), inventory.registry.is_empty()) else {
        return inventory.registry.clone();
    };
    let is_unread = |object: &&Object| object.kind().name == ZONE && object.state == State::Unselected;
    let zones = inventory.objects.iter().filter(is_unread).take(ZONES_SEARCHED_MAX);
    let search = async |zone: &Object| {
        let (request, paging) = ObjectList::all(kind, account, zone.id()).pop()?.request()?;
        let request =
            request.query("type", "TXT").query("name.contains", format!(".{}.", names::REGISTRY_LABEL));
        Some(Vec::from_iter(reader.list(&request, paging?).await.ok()?.iter()))
    };
    let mut found = std::pin::pin!(stream::iter(zones).map(search).buffered(CONCURRENT_READS));
    while let Some(records) = found.next().await {
        if let Some(records) = records.filter(|records| !records.is_empty()) {
            return records;
        }
    }
    Vec::new()
}
