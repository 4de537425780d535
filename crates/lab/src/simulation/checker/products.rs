//! Checks the ownership invariants for the objects of every Cloudflare product other than zones, DNS records, rules and
//! transforms: kflare changes none that it does not manage, creates none twice, and leaves none behind.
//!
//! The ID of a Worker or bucket is its name, so an ID alone does not tell who made an object. The last create does.

use harness::checker::excuses::Excuse;
use harness::checker::history::{Claim, History, Versions, before, named_ids};
use harness::checker::object::{annotation, items, key, ready, text};
use harness::checker::problems::Problems;
use harness::world::{DefaultTunnelFlags, World};
use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, CloudObject, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::oracle::{Model, SettingsModel};
use super::ownership::{is_kept, may_touch, was_released};
use super::{rules, tenants};

/// The model of the kind whose object changed.
pub(super) fn model_of(change: &Change) -> Option<&'static Model> {
    match change.object {
        ObjectKind::Product(product) => Model::of_object(product, json(change)),
        _ => None,
    }
}

pub(super) fn json(change: &Change) -> &Value {
    change.after.as_ref().or(change.before.as_ref()).unwrap_or(&Value::Null)
}

/// Whether an object is a route or a custom domain of this Worker.
pub(super) fn runs(object: &Change, worker: &str) -> bool {
    ["script", "service"].iter().any(|member| json(object)[member] == worker)
}

/// Whether an object is a custom domain of this bucket.
pub(super) fn publishes(object: &Change, bucket: &Change) -> bool {
    model_of(bucket).is_some_and(|model| json(object)["bucket"] == model.key(json(bucket)))
}

fn is_same_object(one: &Change, other: &Change) -> bool {
    one.object == other.object
        && one.id == other.id
        && json(one)["jurisdiction"] == json(other)["jurisdiction"]
}

/// Whether an object in the history has the key that a resource asks for.
fn wants(model: &Model, resource: &Value, change: &Change) -> bool {
    let mut keys = [&change.before, &change.after].into_iter().flatten();
    let wanted = model.key(&resource["spec"]);
    keys.any(|json| model.live_key(json) == wanted)
}

/// The resources that ever claimed the object that changed.
pub(super) fn claims<'f>(facts: &'f History, model: &Model, change: &Change) -> Vec<Claim<'f>> {
    let mut claims = facts.claims(&change.id);
    claims.retain(|claim| {
        claim.life.kind == model.kind && (!model.is_named || wants(model, claim.life.last(), change))
    });
    claims
}

/// The resources that asked for the object's key at some time before the change.
pub(super) fn wanting<'f>(facts: &'f History, model: &Model, change: &Change) -> Vec<&'f Versions> {
    let asked = |life: &&Versions| {
        life.between(Timestamp::MIN, change.at).any(|version| wants(model, &version.object, change))
    };
    facts.of_kind(model.kind).filter(asked).collect()
}

/// Whether Cloudflare deleted an object together with its zone, or a route or domain with its Worker or bucket.
pub(super) fn is_cascade(facts: &History, change: &Change) -> bool {
    let is_owner = |other: &Change| match other.object {
        ObjectKind::Zone => other.id == change.zone_id,
        ObjectKind::Product("worker") => runs(change, &other.id),
        ObjectKind::Product("r2") => publishes(change, other),
        _ => false,
    };
    let mut deletes =
        facts.changes.iter().filter(|other| other.at == change.at && other.kind == ChangeKind::Delete);
    // A zone's settings return to their defaults instead.
    (change.kind == ChangeKind::Delete || SettingsModel::of_object(change.object).is_some())
        && deletes.any(is_owner)
}

/// Objects and Worker secrets that others made, and that kflare changed or deleted without being asked.
pub(super) fn unmanaged_writes(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    for (position, change) in facts.changes.iter().enumerate() {
        let is_edit = change.kind != ChangeKind::Create && change.who != OUT_OF_BAND;
        let Some(model) = model_of(change).filter(|_| is_edit && !is_cascade(facts, change)) else {
            continue;
        };
        let mut creates =
            facts.changes.iter().take(position).filter(|other| other.kind == ChangeKind::Create);
        let made =
            creates.rfind(|other| is_same_object(other, change)).filter(|made| made.who == OUT_OF_BAND);
        if !facts.is_named_elsewhere(model.kind, &change.id)
            && made.is_some_and(|made| !may_change(facts, model, made, change))
        {
            broken.push(format!(
                "a foreign object was touched ({:?}, {}): {}",
                change.kind,
                change.at,
                json(change)
            ));
        }
        if let Some(name) = dropped_secret(facts, change).filter(|_| !facts.raced(change)) {
            broken.push(format!(
                "the upload of {} at {} dropped the foreign secret {name}",
                change.id, change.at
            ));
        }
    }
    broken
}

fn may_change(facts: &History, model: &Model, made: &Change, change: &Change) -> bool {
    // A bucket stays with the resource that has its name, whoever creates it again. A Worker must be adopted again, unless
    // kflare could not see that it was replaced.
    let kept_the_name = |claim: &Claim<'_>| {
        let mut versions = claim.life.between(made.at, change.at);
        let adopts = versions.any(|version| !annotation(&version.object, names::ADOPTION_POLICY).is_empty());
        let had_it = model.is_named && claim.first.at <= made.at && claim.life.at(made.at).is_some();
        let mut writes = facts.changes.iter().filter(|it| it.at >= made.at && it.who != OUT_OF_BAND);
        let first_write = writes.find(|it| is_same_object(it, made)).unwrap_or(change);
        had_it && (model.product != "worker" || adopts || facts.could_miss(made.at, first_write.at))
    };
    claims(facts, model, change).iter().any(|claim| may_touch(facts, claim, change) || kept_the_name(claim))
}

/// A secret that an upload removed although no WorkerScript ever named it.
fn dropped_secret<'c>(facts: &History, change: &'c Change) -> Option<&'c str> {
    let (before, after) = (change.before.as_ref()?, change.after.as_ref()?);
    let has =
        |of: &Value, pointer, name: &str| items(of, pointer).iter().any(|binding| binding["name"] == name);
    let secrets = items(before, "/bindings").iter().filter(|binding| binding["type"] == "secret_text");
    secrets.map(|binding| text(binding, "/name")).find(|name| {
        let mut versions = facts.of_kind("WorkerScript").flat_map(|life| &life.versions);
        !has(after, "/bindings", name)
            && !versions.any(|version| has(&version.object, "/spec/bindings", name))
    })
}

/// The live objects that kflare made, each with its create.
fn created<'f>(world: &World, facts: &'f History) -> Vec<(CloudObject, &'f Change)> {
    let create = |live: CloudObject| {
        let object =
            if live.product == "tunnel" { ObjectKind::Tunnel } else { ObjectKind::Product(live.product) };
        let made = facts.changes.iter().rfind(|change| {
            let is_it = change.object == object && change.id == live.id;
            is_it
                && change.kind == ChangeKind::Create
                && json(change)["jurisdiction"] == live.json["jurisdiction"]
        })?;
        (made.who != OUT_OF_BAND).then_some((live, made))
    };
    let products = sandbox::cloudflare::PRODUCTS
        .into_iter()
        .filter(|product| *product != "record" && !rules::covers(ObjectKind::Product(product)));
    products.flat_map(|product| world.cloudflare.objects_of(product)).filter_map(create).collect()
}

/// Pairs of objects that kflare made with the same key. Cloudflare does not prevent that for every product.
pub(super) fn duplicates(world: &World, facts: &History) -> Vec<String> {
    duplicates_by_verdict(world, facts).all()
}

/// The products of which a second object holds neither data nor a credential. That of any other is a safety failure.
const HOLD_NOTHING: [&str; 8] = [
    "access-application",
    "access-group",
    "access-policy",
    "email-rule",
    "hostname-route",
    "tunnel-route",
    "virtual-network",
    "worker-route",
];

pub(super) fn duplicates_by_verdict(world: &World, facts: &History) -> Problems {
    let created = created(world, facts);
    let place = |live: &CloudObject| {
        // A rotation makes a token with the next serial number, and a network can be in several virtual networks.
        let field = if live.product == "api-token" { "name" } else { "virtual_network_id" };
        (live.product, live.scope.clone(), live.key.clone(), live.json[field].clone())
    };
    let pairs =
        created.iter().enumerate().flat_map(|(at, one)| created[..at].iter().map(move |other| (one, other)));
    let is_excused = |(live, made): &(CloudObject, &Change)| {
        let (owners, wanting) = resources(facts, live, made);
        owners.iter().any(|life| life.ended().is_some() && was_released(facts, life, &live.id))
            || facts.was_unrecognisable(made, &wanting)
    };
    let twins = pairs
        .filter(|(one, other)| place(&one.0) == place(&other.0) && !is_excused(one) && !is_excused(other));
    let mut problems = Problems::default();
    for ((live, _), _) in twins {
        let verdict =
            if HOLD_NOTHING.contains(&live.product) { &mut problems.other } else { &mut problems.safety };
        verdict.push(format!("kflare made two of {} {}", live.product, live.key));
    }
    problems
}

/// Objects that kflare made and that nobody asked to keep, once every resource is gone.
pub(super) fn orphans(world: &World, facts: &History) -> Vec<String> {
    let created = created(world, facts).into_iter();
    let orphans = created.filter(|(live, made)| !may_stay(world, facts, live, made));
    orphans
        .map(|(live, _)| {
            format!("an orphan stands in Cloudflare: {} {} ({})", live.product, live.key, live.id)
        })
        .collect()
}

/// The resources that claimed an object, and those that asked for its key.
fn resources<'f>(
    facts: &'f History,
    live: &CloudObject,
    made: &Change,
) -> (Vec<&'f Versions>, Vec<&'f Versions>) {
    let (claims, wanting) = match Model::of_object(live.product, &live.json) {
        Some(model) => (claims(facts, model, made), wanting(facts, model, made)),
        None => {
            let is_named = |life: &&Versions| life.last()["spec"]["name"] == live.key;
            (facts.claims(&live.id), facts.of_kind("Tunnel").filter(is_named).collect())
        }
    };
    let outlived = |life: &&Versions| life.versions.last().is_some_and(|last| last.at >= made.at);
    (claims.iter().map(|claim| claim.life).filter(outlived).collect(), wanting)
}

fn may_stay(world: &World, facts: &History, live: &CloudObject, made: &Change) -> bool {
    let (owners, wanting) = resources(facts, live, made);
    let is_default_tunnel = live.product == "tunnel"
        && live.key == world.options().operator.tunnel()
        && world.options().ingress.is_some()
        && world.options().flags != DefaultTunnelFlags::None;
    // An object that is edited before any resource names it cannot be recognised as the result of a create. Nor can one
    // that is renamed while it passes to a successor.
    let never_saw = |life: &&Versions| ready(life.last()).1 == "AdoptionMismatch";
    let is_edit =
        |change: &Change| is_same_object(change, made) && change.at >= made.at && change.who == OUT_OF_BAND;
    is_default_tunnel
        || if owners.is_empty() { &wanting } else { &owners }
            .iter()
            .any(|life| was_released(facts, life, &live.id))
        || Excuse::DashboardEdit
            .covers((owners.is_empty() || owners.iter().any(never_saw)) && facts.changes.iter().any(is_edit))
        || Excuse::Unreachable.covers(owners.iter().any(|owner| lost_its_host(facts, owner, live)))
        || facts.was_unrecognisable(made, &wanting)
        || is_kept(world, &live.id)
}

/// Whether a resource had to leave its object, because only other namespaces' Zones held one of its hosts when it went.
/// A list that it has managed is deleted even then.
fn lost_its_host(facts: &History, owner: &Versions, live: &CloudObject) -> bool {
    let hosts = match live.product {
        "access-application" => live.key.clone(),
        "list" if owner.last()["status"]["syncedHash"].is_null() => live.json["items"].to_string(),
        _ => return false,
    };
    let Some(end) = owner.ended() else { return false };
    let holders = |time| {
        let zones = facts.of_kind("Zone").filter_map(move |life| life.at(time));
        // A Zone has no say once its namespace has lost the account.
        let has_say = move |zone: &&Value| {
            let account = facts.named("CloudflareAccount", "", text(zone, "/spec/accountRef/name"), time);
            account.is_none_or(|it| tenants::is_allowed(facts, it, &key(zone).0, time))
        };
        let zones = zones
            .filter(|it| hosts.contains(text(it, "/spec/name")) && !named_ids("Zone", it).is_empty())
            .filter(has_say);
        zones.map(|zone| key(zone).0 == key(owner.last()).0)
    };
    // A Zone that went at the same time may have gone first or last.
    holders(end).chain(holders(before(end, 1))).any(|is_own| !is_own) && !holders(end).any(|is_own| is_own)
}
