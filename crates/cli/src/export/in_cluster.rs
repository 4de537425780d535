//! Keeps three sorts of objects out of an export: DNS records that have their content from a Secret, the Access applications that
//! kflare keeps for the annotation `kflare.dev/login`, and its default tunnel. Cloudflare shows none of these facts, so the cluster
//! and the ownership registry are asked.

use std::collections::BTreeSet;

use futures::{StreamExt, stream};
use kinds::hooks::dns_record::has_secret;
use kinds::json::text;
use kinds::names::routing::APPLICATION_KIND;
use kinds::upload::HIDDEN;
use kinds::{Kind, Resource, names};
use kube::Client;
use model::registry::Registry;
use model::resources::account_kind;
use operator::reader::Reader;
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use super::object::{Inventory, Object, RECORD, State, TUNNEL, ZONE};
use super::read::CONCURRENT_READS;
use crate::cloudflare::objects;
use crate::cluster::{ClusterError, Installation, leader, list};

/// The most zones that are searched for the registry, besides those that are exported.
const ZONES_SEARCHED_MAX: usize = 100;

/// The IDs of the objects that a cluster's resources keep out of an export.
#[derive(Default)]
struct Withheld {
    secret_records: BTreeSet<String>,
    logins: BTreeSet<String>,
}

/// Gives each such object its obstacle, or adds a note if there is no way to tell. `cluster` is a client with its address.
pub(crate) async fn mark(
    inventory: &mut Inventory,
    reader: &Reader,
    account: &str,
    cluster: impl Future<Output = Result<(Client, String), ClusterError>>,
) {
    let cluster = cluster.await.ok();
    if let Some((client, server)) = &cluster {
        mark_default_tunnel(inventory, client, server).await;
    }
    let has_kind = |name| inventory.objects.iter().any(|object| object.kind().name == name);
    let has_records = has_kind(RECORD);
    if !has_records && !has_kind(APPLICATION_KIND) {
        return;
    }
    let mut registry = Registry { account: account.to_owned(), ..Registry::default() };
    registry.fold(registry_records(inventory, reader, account, has_records).await.into_iter(), false);
    let withheld = match &cluster {
        Some((client, server)) => withheld_by_cluster(client, server, account).await,
        None => None,
    };
    if has_records && withheld.is_none() && registry.clusters.is_empty() {
        inventory.notes.push(
            "neither a cluster with this account nor its registry could be read, so a record that takes its content from a Secret \
             is exported with that value; if you have one, export again with the cluster's kubeconfig"
                .to_owned(),
        );
    }
    let Withheld { secret_records, logins } = withheld.unwrap_or_default();
    for object in &mut inventory.objects {
        let id = object.id();
        match object.kind().name {
            RECORD if secret_records.contains(id) || registry.is_secret(id) => {
                object.obstacle = Some("a DNSRecord takes its content from a Secret".to_owned());
                (object.wire["content"], object.wire["data"]) = (HIDDEN.into(), Value::Null);
            }
            APPLICATION_KIND if logins.contains(id) || registry.lists(registry.created_for_login(id)) => {
                object.obstacle =
                    Some(format!("kflare creates it for a route's annotation {}", names::LOGIN));
            }
            _ => {}
        }
    }
}

/// Before its first route, no DNS record shows whose tunnel it is. A Tunnel would copy its token into the user's namespace.
async fn mark_default_tunnel(inventory: &mut Inventory, client: &Client, server: &str) {
    if !inventory.objects.iter().any(|object| object.kind().name == TUNNEL && object.is_exportable()) {
        return;
    }
    let Ok(operator) = Installation::in_namespace(client, server, None).await else { return };
    let lease = leader::annotations(client, server, &operator.lease).await.unwrap_or_default();
    let name =
        operator.config.routing.as_ref().and_then(|routing| Some(routing.flags.as_ref()?.name.as_str()));
    for tunnel in inventory.objects.iter_mut().filter(|object| object.kind().name == TUNNEL) {
        if lease.get(names::TUNNEL_TAKEN).is_some_and(|id| id == tunnel.id())
            || name == Some(text(&tunnel.wire, "name"))
        {
            tunnel.obstacle.get_or_insert_with(|| "it is kflare's default tunnel".to_owned());
        }
    }
}

/// Returns `None` if the DNSRecords cannot be listed, or if the cluster is another account's.
async fn withheld_by_cluster(client: &Client, server: &str, account: &str) -> Option<Withheld> {
    let all = async |kind| list::resources(client, server, kind, &BTreeSet::new()).await.ok().flatten();
    let accounts = kinds::kind(account_kind())?;
    let id = accounts.identity.spec?;
    all(accounts).await?.iter().find(|resource| resource.spec.pointer(id).is_some_and(|id| id == account))?;
    let (records, applications) = (kinds::kind(RECORD)?, kinds::kind(APPLICATION_KIND)?);
    let mut withheld = Withheld::default();
    for record in all(records).await?.into_iter().filter(|record| has_secret(&record.spec)) {
        withheld.secret_records.extend(ids(records, &record.into()));
    }
    // The CRDs of an early release lack this kind.
    for application in all(applications).await.unwrap_or_default().into_iter().map(Resource::from) {
        if names::is_login(&application) {
            withheld.logins.extend(ids(applications, &application));
        }
    }
    Some(withheld)
}

/// The IDs in a resource's label and status, which differ only after an edit of the label.
fn ids(kind: &Kind, resource: &Resource) -> Vec<String> {
    [kind.external_id(resource), kind.shown_id(resource)].into_iter().flatten().map(str::to_owned).collect()
}

/// Returns the records of the registry, which may be in a zone whose records `--zone` or `--kinds` leaves out.
async fn registry_records(
    inventory: &Inventory,
    reader: &Reader,
    account: &str,
    has_records: bool,
) -> Vec<Value> {
    let (Some(kind), true) = (kinds::kind(RECORD), inventory.registry.is_empty()) else {
        return inventory.registry.clone();
    };
    let mut zones = Vec::new();
    if has_records {
        let is_unread = |object: &&Object| object.kind().name == ZONE && object.state == State::Unselected;
        zones.extend(inventory.objects.iter().filter(is_unread).map(|zone| zone.id().to_owned()));
    } else if let Some(list) =
        kinds::kind(ZONE).and_then(|zone| ObjectList::all(zone, account, account).pop())
    {
        let listed = objects(reader, &list).await.unwrap_or_default();
        zones.extend(listed.iter().map(|zone| text(zone, "id").to_owned()));
    }
    zones.truncate(ZONES_SEARCHED_MAX);
    let search = async |zone: String| {
        let (request, paging) = ObjectList::all(kind, account, &zone).pop()?.request()?;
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
