//! Checks the records of a DNSPublisher against its Services, and tells which records of external-dns may be changed.

use std::collections::{BTreeMap, BTreeSet};

use harness::checker::excuses::Excuse;
use harness::checker::history::History;
use harness::checker::object::{annotation, is_ready, items, text};
use harness::world::World;
use kinds::names::CREATING;
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::routing::{ADOPT_EXTERNAL_DNS, PUBLISHER_KIND};
use sandbox::cloudflare::Change;
use serde_json::Value;

/// The hosts of generated scenarios that belong to others.
const FOREIGN: [&str; 2] = ["foreign.example.com", "theirs.example.com"];

/// The host of their DNSRecord.
const RECORD_HOST: &str = "h0.example.com";

fn has_owner(record: &Value, owner: &str) -> bool {
    text(record, "/content")
        .trim_matches('"')
        .split(',')
        .any(|it| it.strip_prefix("external-dns/owner=") == Some(owner))
}

/// Whether a record is a TXT record of an owner that a publisher or a route names, has had one, or is adopted by name.
pub(super) fn is_published(facts: &History, change: &Change) -> bool {
    let Some(record) = change.before.as_ref().or(change.after.as_ref()) else { return false };
    let publishers = || facts.of_kind(PUBLISHER_KIND).flat_map(|life| &life.versions).map(|it| &it.object);
    let routes = ["Gateway", "Ingress"]
        .into_iter()
        .flat_map(|kind| facts.others_of(kind))
        .flat_map(|life| &life.versions);
    let owners = publishers()
        .map(|it| text(it, "/spec/registry/ownerID"))
        .chain(routes.map(|it| annotation(&it.object, ADOPT_EXTERNAL_DNS)));
    let (owners, name) = (BTreeSet::from_iter(owners.filter(|it| !it.is_empty())), text(record, "/name"));
    let is_txt =
        |it: &&Value| text(it, "/name").ends_with(name) && owners.iter().any(|owner| has_owner(it, owner));
    !owners.is_empty()
        && facts.changes.iter().filter(|it| it.at <= change.at).flat_map(|it| &it.after).any(|it| is_txt(&it))
        || publishers().any(|it| annotation(it, ADOPT_HOSTS).split(',').any(|host| host == name))
}

/// The targets that the Services ask for, by host.
fn asked_for(world: &World) -> BTreeMap<String, BTreeSet<String>> {
    let mut wanted: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for service in world.kubernetes.list("Service") {
        let balancers = items(&service, "/status/loadBalancer/ingress");
        for host in annotation(&service, "external-dns.kubernetes.io/hostname").split(',') {
            wanted
                .entry(host.to_owned())
                .or_default()
                .extend(balancers.iter().map(|it| [text(it, "/ip"), text(it, "/hostname")].concat()));
        }
    }
    for targets in wanted.values_mut().filter(|it| it.len() > 1) {
        targets.retain(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    }
    wanted
}

/// The hosts of a generated scenario whose records differ from what its Services ask for, once all is quiet.
pub(in crate::simulation) fn unpublished(world: &World) -> Vec<String> {
    let mut wanted = asked_for(world);
    let records = Vec::from_iter(world.cloudflare.records_anywhere().into_iter().map(|(_, record)| record));
    let (resources, mut problems) = (world.kubernetes.list("DNSRecord"), Vec::new());
    let mut exempt = BTreeSet::from(FOREIGN);
    for resource in &resources {
        let live = records.iter().find(|it| it["id"] == resource["status"]["recordID"]);
        let service = world
            .kubernetes
            .list("Service")
            .into_iter()
            .find(|it| it["metadata"]["name"] == resource["spec"]["contentFrom"]["serviceRef"]["name"]);
        let address = service.as_ref().and_then(|it| it.pointer("/status/loadBalancer/ingress/0/ip"));
        let at_host =
            Vec::from_iter(records.iter().filter(|it| it["name"] == RECORD_HOST && it["type"] == "A"));
        let is_unconfirmed = address.is_none()
            && live.is_none()
            && (world.has_restarted() || !annotation(resource, CREATING).is_empty());
        let is_unmarked =
            !at_host.is_empty() && !records.iter().any(|it| it["name"] == format!("k8s.a-{RECORD_HOST}"));
        exempt.extend(Excuse::LostSource.covers(is_unconfirmed && is_unmarked).then_some(RECORD_HOST));
        if address.is_some() != is_ready(resource)
            || address.is_some() && live.map(|it| &it["content"]) != address
        {
            problems.push(format!(
                "a DNSRecord that follows {address:?} has {live:?} and the status {}",
                resource["status"]
            ));
        }
        exempt.extend(live.map(|it| text(it, "/name")));
    }
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for record in records.iter().filter(|it| it["type"] != "TXT") {
        found
            .entry(text(record, "/name").to_owned())
            .or_default()
            .insert(text(record, "/content").to_owned());
        let txt = format!("k8s.{}-{}", text(record, "/type").to_lowercase(), text(record, "/name"));
        let has_txt = records.iter().any(|it| it["name"] == txt && has_owner(it, "prod"));
        if has_txt == exempt.contains(text(record, "/name")) {
            problems.push(format!(
                "{} {} a TXT record of the publisher",
                record["name"],
                if has_txt { "has" } else { "lacks" }
            ));
        }
    }
    [&mut wanted, &mut found]
        .into_iter()
        .for_each(|all| all.retain(|host, it| !it.is_empty() && !exempt.contains(&**host)));
    problems.extend(
        (wanted != found).then(|| format!("the Services ask for {wanted:?}, but the zone has {found:?}")),
    );
    problems.extend(
        world
            .kubernetes
            .list(PUBLISHER_KIND)
            .iter()
            .filter(|it| !is_ready(it))
            .map(|it| format!("the publisher has the status {}", it["status"])),
    );
    problems
}
