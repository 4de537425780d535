//! Checks that a deletion without `deletion-policy: delete` destroys only what belongs to its resource alone.

use std::collections::BTreeMap;

use harness::checker::claimants::TRANSFORMS;
use harness::checker::excuses::Excuse;
use harness::checker::history::{History, before, named_ids};
use harness::checker::object::{annotation, is_going, items, key, text};
use harness::world::World;
use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::request_log::Line;
use serde_json::Value;

use super::oracle::{MANAGED_TRANSFORM, Model, SettingsModel, listed};
use super::products::{json, publishes, runs};
use super::{protected_data, tenants};

/// Deletions that destroyed or broke something that had been there long enough for kflare to see it.
pub(super) fn collateral(world: &World, facts: &History) -> Vec<String> {
    let requests = world.cloudflare.log().lines();
    let mut broken = Vec::new();
    for (position, change) in facts.changes.iter().enumerate() {
        let is_its_zone = |it: &Change| {
            it.object == ObjectKind::Zone && (it.at, it.kind, &it.id) == (change.at, change.kind, &change.id)
        };
        let went_with_its_zone = || change.object == TRANSFORMS && facts.changes.iter().any(is_its_zone);
        // The sandbox also records a deletion if an update turns off the last transform.
        let was_sent = |method| {
            requests
                .iter()
                .any(|it| it.at == change.at && it.method == method && it.path.ends_with("/managed_headers"))
        };
        let is_update = change.object == TRANSFORMS && was_sent("PATCH") && !was_sent("DELETE");
        let is_deletion = !is_update
            && change.kind == ChangeKind::Delete
            && change.who != OUT_OF_BAND
            && !went_with_its_zone();
        let Some(kind) = kind_of(change).filter(|_| is_deletion) else { continue };
        let lost_since = |since: Timestamp| {
            let lives = facts.of_kind(kind).filter(|life| life.ended().is_none_or(|end| end >= since));
            let versions = lives.flat_map(|life| life.between(since, change.at)).map(|it| &*it.object);
            let owners: Vec<&Value> = versions.filter(|it| is_going(it) && owns(it, change)).collect();
            let Some(owner) = owners.last().filter(|_| !owners.iter().copied().any(says_delete)) else {
                return Vec::new();
            };
            let earlier =
                at_stake(world, facts, facts.changes.iter().filter(|it| it.at < since), owner, since);
            let preceding = &facts.changes[..position];
            let preceding = preceding
                .iter()
                .filter(|it| !is_part_of(it, change, &requests) || went_with_one_of(preceding, it));
            at_stake(world, facts, preceding, owner, change.at)
                .into_iter()
                .filter(|it| earlier.contains(it))
                .collect()
        };
        let since = facts.disturbances.unseen_since(change.at).unwrap_or(change.at);
        let lost = lost_since(before(change.at, 1))
            .into_iter()
            .filter(|it: &String| !Excuse::Race.covers(!lost_since(before(since, 1)).contains(it)));
        broken.extend(
            lost.map(|it| format!("deleting {kind} {} at {} was at the cost of {it}", change.id, change.at)),
        );
    }
    broken
}

/// Whether a resource's deletion has to wait for an explicit deletion policy. Unless kflare `can_read` Cloudflare, it
/// does not know what was deleted in the dashboard.
pub(super) fn must_wait(world: &World, facts: &History, resource: &Value, can_read: bool) -> bool {
    let known =
        facts.changes.iter().filter(|it| can_read || it.who != OUT_OF_BAND || it.kind != ChangeKind::Delete);
    is_going(resource)
        && !says_delete(resource)
        && !at_stake(world, facts, known, resource, world.clock.now()).is_empty()
}

/// Whether an object was deleted by another's deletion, rather than by a request of its own in the same instant.
fn is_part_of(change: &Change, deletion: &Change, requests: &[Line]) -> bool {
    let end = if change.object == TRANSFORMS { "/managed_headers" } else { &change.id };
    let is_own = |line: &Line| {
        line.method == "DELETE" && line.path.ends_with(end)
            || change.object == ObjectKind::DnsRecord && line.path.ends_with("/batch")
    };
    (change.at, &change.who) == (deletion.at, &deletion.who)
        && (change.kind == deletion.kind || SettingsModel::of_object(change.object).is_some())
        && !requests.iter().any(|line| line.at == change.at && is_own(line))
}

/// Whether a route or domain went with a Worker, bucket or zone that one of these changes deleted. That deletion answers for it.
fn went_with_one_of(changes: &[Change], object: &Change) -> bool {
    changes.iter().any(|it| {
        (it.at, it.kind) == (object.at, ChangeKind::Delete)
            && match it.object {
                ObjectKind::Product("worker" | "r2") => depends_on(object, it),
                ObjectKind::Zone => {
                    matches!(
                        object.object,
                        ObjectKind::Product("r2-domain" | "worker-route" | "worker-domain")
                    ) && object.zone_id == it.id
                }
                _ => false,
            }
    })
}

pub(super) fn says_delete(resource: &Value) -> bool {
    annotation(resource, names::DELETION_POLICY) == "delete"
}

pub(super) fn kind_of(change: &Change) -> Option<&'static str> {
    match change.object {
        ObjectKind::Zone => Some("Zone"),
        ObjectKind::Tunnel => Some("Tunnel"),
        ObjectKind::TunnelConfiguration => Some("TunnelConfiguration"),
        TRANSFORMS => Some(MANAGED_TRANSFORM),
        ObjectKind::Product(product) => Some(Model::of_object(product, json(change))?.kind),
        _ => None,
    }
}

pub(super) fn owns(resource: &Value, object: &Change) -> bool {
    let kind = text(resource, "/kind");
    let named = Model::of_kind(kind).filter(|model| model.is_named);
    kind_of(object) == Some(kind)
        && named_ids(kind, resource).contains(&object.id.as_str())
        && named.is_none_or(|model| model.key(&resource["spec"]) == model.key(json(object)))
}

/// Names what depended on the resource's object after these changes.
fn at_stake<'c>(
    world: &World,
    facts: &History,
    changes: impl Iterator<Item = &'c Change>,
    resource: &Value,
    time: Timestamp,
) -> Vec<String> {
    let mut live: BTreeMap<_, _> =
        changes.map(|it| ((it.object, &it.id, text(json(it), "/jurisdiction")), it)).collect();
    live.retain(|_, change| change.kind != ChangeKind::Delete);
    let Some(own) = live.values().find(|object| owns(resource, object)) else { return Vec::new() };
    let others = live
        .values()
        .filter(|other| depends_on(other, own) && !follows(facts, other, resource, time))
        .map(|it| format!("{:?} {}", it.object, it.id));
    let transforms =
        items(json(own), "/enabled").iter().filter(|id| !listed(resource).any(|it| it["id"] == **id));
    let hosts = items(json(own), "/config/ingress").iter().filter_map(|rule| rule.get("hostname"));
    let hosts =
        hosts.filter(|host| !items(resource, "/spec/ingress").iter().any(|it| it["hostname"] == **host));
    let secrets =
        items(json(own), "/bindings").iter().filter(|it| it["type"] == "secret_text").map(|it| &it["name"]);
    let secrets = secrets.filter(|name| {
        !items(resource, "/spec/bindings").iter().any(|it| it["name"] == **name)
            && resource["status"]["appliedSecrets"][name.as_str().unwrap_or_default()].is_null()
    });
    others
        .chain(transforms.chain(secrets).chain(hosts).map(Value::to_string))
        .chain(rivals(world, facts, resource, own, time))
        .collect()
}

/// Whether an object is a route or domain that kflare recreates when its WorkerScript returns.
fn follows(facts: &History, object: &Change, worker: &Value, time: Timestamp) -> bool {
    let mut routes = facts.of_kind(kind_of(object).unwrap_or_default()).filter_map(|life| life.at(time));
    worker["kind"] == "WorkerScript"
        && routes.any(|route| {
            let is_plain =
                || [names::DELETION_POLICY, names::ADOPTED].iter().all(|it| annotation(route, it).is_empty());
            owns(route, object)
                && key(worker) == (key(route).0, text(route, "/spec/workerScriptRef/name").to_owned())
                && annotation(route, names::PAUSED).is_empty()
                && (says_delete(route) || is_plain() && !facts.keeps_by_default)
        })
}

fn depends_on(other: &Change, own: &Change) -> bool {
    let binds = |is_it: &dyn Fn(&Value) -> bool| items(json(other), "/bindings").iter().any(is_it);
    match (own.object, other.object) {
        (ObjectKind::Zone, ObjectKind::Zone | ObjectKind::Product("ruleset")) => false,
        (ObjectKind::Zone, object) if SettingsModel::of_object(object).is_some() => {
            let rule = &json(other)["catch_all"];
            other.id == own.id && rule["enabled"] == true && rule["actions"][0]["type"] != "drop"
        }
        (ObjectKind::Zone, _) => other.zone_id == own.id,
        (ObjectKind::Tunnel, ObjectKind::TunnelConfiguration) => {
            other.id == own.id && items(json(other), "/config/ingress").len() > 1
        }
        (ObjectKind::Product("worker"), _) => runs(other, &own.id),
        (ObjectKind::Product("pages-project"), _) => json(other)["project"] == own.id,
        (ObjectKind::Product("email-address"), _) => [json(other), &json(other)["catch_all"]]
            .iter()
            .any(|rule| rule["enabled"] == true && rule["actions"][0]["value"][0] == json(own)["email"]),
        // An adopted or retained policy outlives its resource, and still reports on what it names.
        (
            ObjectKind::Product("load-balancer-pool" | "health-check" | "notification-webhook"),
            ObjectKind::Product("notification-policy"),
        ) => json(other).to_string().contains(&own.id),
        (ObjectKind::Product("kv"), _) => binds(&|it| it["namespace_id"] == own.id),
        (ObjectKind::Product("d1"), _) => binds(&|it| it["database_id"] == own.id),
        (ObjectKind::Product("hyperdrive"), _) => binds(&|it| it["id"] == own.id),
        (ObjectKind::Product("queue"), _) => binds(&|it| it["queue_name"] == json(own)["queue_name"]),
        (ObjectKind::Product("r2"), ObjectKind::Product("r2-domain")) => publishes(other, own),
        (ObjectKind::Product("r2"), _) => binds(&|it| {
            it["bucket_name"] == own.id && (it["jurisdiction"] == "eu") == (json(own)["jurisdiction"] == "eu")
        }),
        _ => false,
    }
}

/// Names the other resources that ask for the same data, and may use its account or look like a move.
fn rivals(world: &World, facts: &History, resource: &Value, own: &Change, time: Timestamp) -> Vec<String> {
    let kind = text(resource, "/kind");
    let model = Model::of_kind(kind).unwrap_or(&Model::PLAIN);
    let is_restricted = kinds::kind(kind).is_some_and(|kind| kind.restricted_to.is_some());
    if !protected_data::has_data(world, resource, own, time) {
        return Vec::new();
    }
    let name = |of: &Value| model.key(&of["spec"]);
    let account = |of: &Value| {
        facts.named(
            "CloudflareAccount",
            "",
            text(facts.account_holder(of, time)?, "/spec/accountRef/name"),
            time,
        )
    };
    let account_id = |of: &Value| account(of).map(|it| &it["spec"]["accountID"]);
    let is_move = |other: &Value| own.object != ObjectKind::Zone && key(other).1 == key(resource).1;
    // Once an account lists its namespaces, a restricted kind needs a further grant, which generated accounts lack.
    let may_use = |account: &Value, other: &Value| {
        tenants::is_allowed(facts, account, &key(other).0, time)
            && (!is_restricted || account["spec"]["allowedNamespaces"].is_null())
    };
    let asks = |other: &&Value| {
        !is_going(other)
            && key(other) != key(resource)
            && (name(other) == name(resource) || annotation(other, names::ADOPT_ID) == own.id)
            && (named_ids(kind, other).is_empty() || owns(other, own))
            && account(other).map_or(key(other).0 == key(resource).0, |it| {
                account_id(other) == account_id(resource) && (is_move(other) || may_use(it, other))
            })
    };
    facts
        .of_kind(kind)
        .filter_map(|life| life.at(time))
        .filter(asks)
        .map(|it| format!("{kind} {:?} {}", key(it), it["metadata"]["uid"]))
        .collect()
}
