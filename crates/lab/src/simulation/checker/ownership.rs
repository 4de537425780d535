//! Checks the ownership invariants: kflare does not modify Cloudflare objects that it does not manage, creates no
//! duplicates, and leaves no orphans.

use std::collections::{BTreeMap, BTreeSet};

use harness::checker::excuses::Excuse;
use harness::checker::history::{
    Claim, History, RecordKey, UNDER_WAY, Versions, before, has_finalizer, named_ids,
};
use harness::checker::ingress_model::{declaring, hosts};
use harness::checker::object::{annotation, is_going, key, text};
use harness::world::World;
use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::kubernetes::{Author, Version};
use serde_json::Value;

use super::publisher::is_published;

/// Objects that others made and that kflare changed or deleted without being asked.
pub(super) fn unmanaged_writes(facts: &History) -> Vec<String> {
    // What is in a zone goes with it, whoever made it.
    let zones_gone: BTreeSet<(&str, Timestamp)> = facts
        .changes
        .iter()
        .filter(|change| change.object == ObjectKind::Zone && change.kind == ChangeKind::Delete)
        .map(|change| (change.zone_id.as_str(), change.at))
        .collect();
    let by_us = |change: &&Change| {
        let with_its_zone = change.object == ObjectKind::DnsRecord
            && zones_gone.contains(&(change.zone_id.as_str(), change.at));
        // The first configuration of a tunnel changes the tunnel.
        let touches = change.kind != ChangeKind::Create || change.object == ObjectKind::TunnelConfiguration;
        let has_own_check = matches!(change.object, ObjectKind::Product(_));
        touches && change.who != OUT_OF_BAND && !with_its_zone && !has_own_check
    };
    let foreign = facts.changes.iter().filter(by_us).filter(|change| facts.is_foreign(&change.id));
    foreign
        .filter(|change| !facts.claims(&change.id).iter().any(|claim| may_touch(facts, claim, change)))
        .filter(|change| !super::ingress::asked_for(facts, change, UNDER_WAY))
        .filter(|change| !is_replaced_on_request(facts, change) && !is_published(facts, change))
        .map(|change| {
            let what = change.before.as_ref().unwrap_or(&Value::Null);
            format!("a foreign object was touched ({:?}, {}): {what}", change.kind, change.at)
        })
        .collect()
}

/// True when the resource had asked for the object and, for a delete, for its deletion.
pub(super) fn may_touch(facts: &History, claim: &Claim<'_>, change: &Change) -> bool {
    let Claim { life, first } = claim;
    if first.at > change.at {
        return false;
    }
    let adopts = asks_to_adopt(first) || succeeds_an_adopter(facts, claim, &change.id);
    // An observed resource adopts its object once it is managed.
    let is_observed = |object| annotation(object, names::MANAGEMENT_POLICY) == "observe";
    let adopts =
        adopts || is_observed(&first.object) && life.at(change.at).is_some_and(|now| !is_observed(now));
    let names_it = annotation(&first.object, names::ADOPT_ID) == change.id;
    let allows = |by_hand: bool| {
        let deletes = |version: &Version| {
            let policy = annotation(&version.object, names::DELETION_POLICY);
            is_going(&version.object) && (policy == "delete" || by_hand && policy != "retain")
        };
        (by_hand || adopts || names_it)
            && (change.kind == ChangeKind::Update
                || life.between(before(change.at, UNDER_WAY), change.at).any(deletes))
    };
    // A label or status that a person wrote is a claim, too.
    allows(first.author == Author::Scene) || allows(true) && life.was_edited(first.at, change.at)
}

fn asks_to_adopt(version: &Version) -> bool {
    ["adopt", "adopt-or-create"].contains(&annotation(&version.object, names::ADOPTION_POLICY))
}

/// Whether a resource got its object as in a rename: from one of its namespace that had adopted it, and was deleted beside it.
fn succeeds_an_adopter(facts: &History, claim: &Claim<'_>, id: &str) -> bool {
    facts.claims(id).iter().any(|earlier| {
        let mut beside_it = earlier.life.between(claim.life.began(), claim.first.at);
        asks_to_adopt(earlier.first)
            && key(&earlier.first.object).0 == key(&claim.first.object).0
            && beside_it.any(|version| is_going(&version.object) && version.at >= claim.life.began())
    })
}

/// Whether an address record was deleted for a custom domain that asked to take its hostname over.
fn is_replaced_on_request(facts: &History, change: &Change) -> bool {
    let Some(record) = change.before.as_ref().filter(|_| change.kind == ChangeKind::Delete) else {
        return false;
    };
    let asks = |(kind, host): (&str, &str)| {
        facts.of_kind(kind).filter_map(|life| life.at(change.at)).any(|domain| {
            annotation(domain, names::ADOPTION_POLICY) == "adopt-or-create"
                && text(domain, host) == text(record, "/name")
        })
    };
    ["A", "AAAA", "CNAME"].contains(&text(record, "/type"))
        && [("WorkerCustomDomain", "/spec/hostname"), ("R2CustomDomain", "/spec/domain")]
            .into_iter()
            .any(asks)
}

/// Records that kflare created beside an identical one of its own.
pub(super) fn duplicates(facts: &History, now: Timestamp) -> Vec<String> {
    let mut standing: BTreeMap<&str, (String, &Change)> = BTreeMap::new();
    let mut extra: BTreeMap<&str, [&Change; 2]> = BTreeMap::new();
    let mut broken = Vec::new();
    let mut judge = |[first, second]: [&Change; 2], until: Timestamp| {
        let wanting = facts.place(second).map(|place| facts.wanting(&place, until)).unwrap_or_default();
        let is_excused = facts.was_unrecognisable(first, &wanting)
            || wanting.iter().any(|life| life.was_edited(first.at, second.at));
        if !is_excused {
            broken.push(format!(
                "two identical records stood from {} to {until}: {}",
                second.at,
                shown(second)
            ));
        }
    };
    for change in facts.changes.iter().filter(|change| change.object == ObjectKind::DnsRecord) {
        match (change.kind, &change.after) {
            (ChangeKind::Create, Some(record)) if change.who != OUT_OF_BAND => {
                let value = identity(change, record);
                if let Some((_, first)) = standing.values().find(|(other, _)| *other == value) {
                    extra.insert(&change.id, [first, change]);
                }
                standing.insert(&change.id, (value, change));
            }
            (ChangeKind::Update, Some(record)) => {
                standing.entry(&change.id).and_modify(|(value, _)| *value = identity(change, record));
            }
            (ChangeKind::Delete, _) => drop(standing.remove(&*change.id)),
            _ => {}
        }
        // A duplicate ends when either record is deleted or edited.
        let is_extra = |id: &str| {
            let value = standing.get(id).map(|(value, _)| value);
            standing.iter().any(|(other, (found, _))| *other != id && Some(found) == value)
        };
        extra.extract_if(.., |id, _| !is_extra(id)).for_each(|(_, pair)| judge(pair, change.at));
    }
    extra.into_values().for_each(|pair| judge(pair, now));
    broken
}

fn identity(change: &Change, record: &Value) -> String {
    let part = |field: &str| record[field].to_string();
    let parts = ["name", "type", "content", "data", "priority"].map(part);
    format!("{} {}", change.zone_id, parts.join(" "))
}

fn shown(change: &Change) -> String {
    let record = change.after.as_ref().or(change.before.as_ref()).unwrap_or(&Value::Null);
    format!("{} {}", text(record, "/name"), text(record, "/type"))
}

/// Names at which kflare had more records of one type than there were ever resources for them.
pub(super) fn surplus(facts: &History) -> Vec<String> {
    let mut standing: BTreeMap<RecordKey, Vec<&Change>> = BTreeMap::new();
    let mut broken = BTreeMap::new();
    for change in facts.changes.iter().filter(|change| change.object == ObjectKind::DnsRecord) {
        if change.kind == ChangeKind::Delete {
            standing.values_mut().for_each(|creates| creates.retain(|it| it.id != change.id));
        }
        let is_ours = change.kind == ChangeKind::Create && change.who != OUT_OF_BAND;
        let Some(place) = facts.place(change).filter(|_| is_ours) else { continue };
        let here = standing.entry(place.clone()).or_default();
        here.push(change);
        if here.len() > 1 && !is_published(facts, change) && is_surplus(facts, &place, here, change.at) {
            let problem = format!("{} records stood at {} {} at {}", here.len(), place.1, place.2, change.at);
            broken.entry(place).or_insert(problem);
        }
    }
    broken.into_values().collect()
}

fn is_surplus(facts: &History, place: &RecordKey, creates: &[&Change], at: Timestamp) -> bool {
    let lives = facts.wanting(place, at);
    // An Ingress's host can be in another zone of the same name than a resource's record, or briefly in both.
    let is_routed =
        declaring(facts).flat_map(|life| &life.versions).any(|it| hosts(&it.object).contains(&place.1));
    let zones = creates.iter().map(|it| &it.zone_id).collect::<BTreeSet<_>>().len();
    let most = if lives.is_empty() || is_routed { zones.max(lives.len()) } else { lives.len() };
    let is_lost = |create: &&&Change| {
        Excuse::DashboardEdit.covers(edits_by_others(facts, &create.id).any(|edit| edit.at <= at))
            || facts.was_unrecognisable(create, &lives)
            || lives.iter().any(|life| life.was_edited(create.at, at))
    };
    creates.len() > most && creates.iter().filter(is_lost).count() < creates.len() - most
}

fn edits_by_others<'f>(facts: &'f History, id: &'f str) -> impl Iterator<Item = &'f Change> {
    facts
        .changes
        .iter()
        .filter(move |it| it.id == id && it.who == OUT_OF_BAND && it.kind == ChangeKind::Update)
}

/// The zones and records that kflare created and no resource asked to keep, once every resource is gone.
pub(super) fn orphans(facts: &History, world: &World) -> Vec<String> {
    let zones = world.cloudflare.zones();
    let records = world.cloudflare.records_anywhere().into_iter().map(|(_, record)| record);
    records
        .chain(zones)
        .filter(|object| !facts.is_foreign(text(object, "/id")) && !belongs_to_ingress_host(object))
        .filter(|object| !may_stay(facts, world, object))
        .map(|object| format!("an orphan stands in Cloudflare: {object}"))
        .collect()
}

/// What of these is left is judged by what Ingresses want.
fn belongs_to_ingress_host(record: &Value) -> bool {
    text(record, "/content").ends_with(names::ingress::TUNNEL_DOMAIN)
        || text(record, "/name").starts_with(names::ingress::MARK_PREFIX)
}

fn may_stay(facts: &History, world: &World, object: &Value) -> bool {
    let (id, now) = (text(object, "/id"), world.clock.now());
    let claims = facts.claims(id);
    let made = facts.changes.iter().find(|change| change.id == id && change.kind == ChangeKind::Create);
    let of_this: Vec<&Versions> = match object["type"].as_str() {
        _ if !claims.is_empty() => claims.iter().map(|claim| claim.life).collect(),
        Some(kind) if object.get("content").is_some() => {
            // Nobody ever named it: whoever wanted its place can have made it.
            let domain = made.and_then(|made| facts.domains.get(&made.zone_id)).cloned().unwrap_or_default();
            facts.wanting(&(domain, text(object, "/name").to_owned(), kind.to_owned()), now)
        }
        _ => facts
            .of_kind("Zone")
            .filter(|life| text(life.last(), "/spec/name") == text(object, "/name"))
            .collect(),
    };
    of_this.iter().any(|life| was_released(facts, life, id))
        // An edited object that no resource names yet no longer looks like the result of a create.
        || Excuse::DashboardEdit.covers(claims.is_empty() && edits_by_others(facts, id).next().is_some())
        || made.is_some_and(|made| facts.was_unrecognisable(made, &of_this))
        || is_kept(world, id)
}

/// Whether kflare has kept an object to let its Namespace go, and can give it back.
pub(super) fn is_kept(world: &World, id: &str) -> bool {
    let leases = world.kubernetes.list("Lease");
    let annotations =
        leases.iter().filter_map(|lease| lease["metadata"]["annotations"].as_object()).flatten();
    let mut entries = annotations
        .filter(|(key, _)| key.starts_with(names::KEPT_OBJECT_PREFIX))
        .filter_map(|(_, entry)| serde_json::from_str::<Value>(entry.as_str()?).ok());
    Excuse::Kept.covers(entries.any(|entry| entry["id"] == id && entry["cause"] == "namespace-deleted"))
}

/// True when the resource went, or could only go, without its object.
pub(super) fn was_released(facts: &History, life: &Versions, id: &str) -> bool {
    let keeps = |object: &Value| match annotation(object, names::DELETION_POLICY) {
        "retain" => true,
        "delete" => false,
        _ => annotation(object, names::ADOPTED) == "true" || facts.keeps_by_default,
    };
    let holds = |it: &Value| {
        has_finalizer(it)
            && has_in_status(life, it, id)
            && named_ids(&life.kind, it).iter().all(|named| *named == id)
    };
    let Some(last) = life.versions.last() else { return true };
    let going = life.versions.iter().filter(|version| is_going(&version.object) || version.is_last);
    keeps(&last.object)
        || going.clone().any(|version| keeps(&version.object))
        || life.was_edited_since(holds)
        || Excuse::Unreachable.covers(going.clone().any(|it| !has_way(facts, life, &it.object, it.at, id)))
}

fn has_in_status(life: &Versions, object: &Value, id: &str) -> bool {
    kinds::kind(&life.kind)
        .is_some_and(|kind| text(&object["status"], kind.identity.status) == id && !id.is_empty())
}

/// True when the parents led to a token and to the object's parent, so that it could be deleted.
fn has_way(facts: &History, life: &Versions, object: &Value, at: Timestamp, id: &str) -> bool {
    let namespace = text(object, "/metadata/namespace");
    let account =
        |zone: &Value| facts.named("CloudflareAccount", "", text(zone, "/spec/accountRef/name"), at);
    let zone = facts.account_holder(object, at);
    let Some(account) = zone.and_then(account) else { return false };
    if !has_in_status(life, object, id) && !super::tenants::is_allowed(facts, account, namespace, at) {
        return false;
    }
    let Some(zone) = zone.filter(|_| !text(object, "/spec/zoneRef/name").is_empty()) else { return true };
    let made_in = facts.changes.iter().find(|change| change.id == id).map(|change| change.zone_id.as_str());
    made_in.is_some_and(|zone_id| named_ids("Zone", zone).contains(&zone_id))
}
