//! Checks each write against what the other clusters hold: no cluster deletes an object, record or tunnel rule that another
//! living cluster holds, and no owner changes what another owner holds.
//!
//! It does not read the registry. A cluster holds what a Ready resource names, and the hosts of an Ingress with an address.

use std::collections::BTreeSet;

use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::request_log::Line;
use serde_json::Value;

use super::oracle::SettingsModel;
use super::products::{self, json};
use super::transforms::{self, TRANSFORMS};
use super::{ingress_model, settings};
use crate::simulation::excuses::Excuse;
use crate::simulation::history::{History, Versions, before, named_ids};
use crate::simulation::object::{annotation, is_going, is_ready, items, text};
use crate::world::{FIRST_CLUSTER, World};

/// Seconds for which a cluster certainly counts as alive after its last request: 24 hours after a renewal every six.
const ALIVE: i64 = 18 * 3_600;

/// Seconds between a read of the registry and the write that relies on it, without and with faults or latency.
const SLACK: [i64; 2] = [1, 200];

/// Seconds after which a cluster has repeated a failed write to the registry.
const RETRY_MAX: i64 = 660;

struct Cluster<'w> {
    world: &'w World,
    facts: History,
}

impl Cluster<'_> {
    fn owner(&self) -> Option<&str> {
        self.world.options().operator.registry.as_ref().map(|it| &*it.owner)
    }

    fn is_alive(&self, change: &Change) -> bool {
        let since = before(change.at, ALIVE);
        self.world.kubernetes.log().lines().iter().any(|line| since < line.at && line.at <= change.at)
    }

    /// The resources that ever named the object that changed.
    fn claimants(&self, change: &Change) -> Vec<&Versions> {
        let facts = &self.facts;
        match (SettingsModel::of_object(change.object), products::model_of(change)) {
            (Some(model), _) => settings::holders(facts, model, change),
            _ if change.object == TRANSFORMS => transforms::holders(facts, change),
            (_, Some(model)) => products::claims(facts, model, change).iter().map(|it| it.life).collect(),
            _ => facts.claims(&change.id).iter().map(|it| it.life).collect(),
        }
    }

    /// Returns a resource that held the object throughout the `slack` seconds before the change.
    fn holder(&self, change: &Change, slack: i64) -> Option<&Versions> {
        let holds = |life: &Versions, it: &Value| {
            is_ready(it)
                && annotation(it, names::MANAGEMENT_POLICY) != "observe"
                && named_ids(&life.kind, it).iter().all(|id| *id == change.id)
        };
        self.claimants(change).into_iter().find(|life| throughout(life, change, slack, |it| holds(life, it)))
    }

    /// Returns an Ingress that needed a CNAME record or a tunnel rule that the change removed.
    fn user(&self, change: &Change, slack: i64) -> Option<&Versions> {
        let (old, new) = (change.before.as_ref()?, change.after.as_ref().unwrap_or(&Value::Null));
        let hosts = |it: &Value| {
            BTreeSet::from_iter(
                items(it, "/config/ingress").iter().map(|rule| text(rule, "/hostname").to_owned()),
            )
        };
        let (tunnel, lost) = match change.object {
            ObjectKind::TunnelConfiguration => (&*change.id, &hosts(old) - &hosts(new)),
            ObjectKind::DnsRecord if new.is_null() => (
                text(old, "/content").strip_suffix(".cfargotunnel.com")?,
                [text(old, "/name").to_owned()].into(),
            ),
            _ => return None,
        };
        let class = |name: &str| {
            let life = self.facts.other(["IngressClass", "", name]);
            life.filter(|life| throughout(life, change, slack, |_| true)).map(|life| life.last().clone())
        };
        let needs = |it: &Value| {
            text(it, "/status/loadBalancer/ingress/0/hostname").starts_with(tunnel)
                && ingress_model::is_prepared(it)
                && annotation(it, names::PAUSED).is_empty()
                && ingress_model::is_controlled(it, class)
                && (change.object != ObjectKind::DnsRecord || ingress_model::manages_records(it))
                && !ingress_model::hosts(it).is_disjoint(&lost)
        };
        self.facts.others_of("Ingress").find(|life| throughout(life, change, slack, needs))
    }

    fn has_taken_from(&self, other: &Self) -> bool {
        let lives = self.facts.lives.values().chain(self.facts.others_of("Ingress"));
        lives
            .flat_map(|life| &life.versions)
            .any(|it| Some(annotation(&it.object, names::TAKE_FROM)) == other.owner())
    }

    /// Whether an update can be this cluster's business, although `other` holds the object too.
    fn may_update(&self, change: &Change, other: &Self, holder: &Versions, slack: i64) -> bool {
        let own = self.claimants(change);
        let began = |life: &Versions| {
            life.versions
                .iter()
                .find(|it| named_ids(&life.kind, &it.object).contains(&&*change.id))
                .map(|it| it.at)
        };
        if self.owner() != other.owner() {
            // The other owner may only refer to a zone that this one had first.
            return change.object == ObjectKind::Zone && own.iter().any(|life| began(life) <= began(holder));
        }
        // Deleting a resource for settings resets them.
        let is_leaving = |life: &&Versions| {
            life.at(before(change.at, slack)).is_none_or(is_going) && life.began() < before(change.at, slack)
        };
        change.object == ObjectKind::TunnelConfiguration || own.is_empty() || !own.iter().all(is_leaving)
    }
}

fn throughout(life: &Versions, change: &Change, slack: i64, holds: impl Fn(&Value) -> bool) -> bool {
    let since = before(change.at, slack);
    life.began() <= since
        && life.between(since, change.at).all(|it| !it.is_last && !is_going(&it.object) && holds(&it.object))
}

/// Whether Cloudflare recently refused a write to the registry for lack of a permission. A cluster goes on creating objects then.
fn could_not_register(Cluster { world, facts }: &Cluster<'_>, change: &Change) -> bool {
    let zones = world.cloudflare.zones();
    let registry = world.options().operator.registry.as_ref();
    let Some(zone) = zones.iter().find(|it| registry.is_some_and(|registry| it["name"] == registry.zone))
    else {
        return false;
    };
    let is_registration =
        |it: &Line| it.status == 403 && it.method == "POST" && it.path.contains(text(zone, "/id"));
    facts.disturbances.was_refused(before(change.at, RETRY_MAX), change.at, is_registration)
}

pub(super) fn trespasses(world: &World) -> Vec<String> {
    let all = Vec::from_iter(world.clusters().map(|world| Cluster { world, facts: History::of(world) }));
    let mut broken = Vec::new();
    for change in
        all[0].facts.changes.iter().filter(|it| it.who != OUT_OF_BAND && it.kind != ChangeKind::Create)
    {
        let name = change.who.split_once('@').map_or(FIRST_CLUSTER, |(_, name)| name);
        let Some(writer) = all.iter().find(|it| it.world.name == name && it.owner().is_some()) else {
            continue;
        };
        // The sandbox also calls it a deletion if a spec turns off the last transform.
        let is_deletion = change.kind == ChangeKind::Delete && change.object != TRANSFORMS;
        let is_registered =
            |it: &&Cluster<'_>| it.owner().is_some() && !it.world.options().operator.settings.observes_only;
        for other in all.iter().filter(|it| it.world.name != name).filter(is_registered) {
            let victim = |slack| {
                let holder = other.holder(change, slack);
                let holder = holder.filter(|it| is_deletion || !writer.may_update(change, other, it, slack));
                holder.or_else(|| other.user(change, slack))
            };
            let Some(life) = victim(SLACK[0]) else { continue };
            let is_inexact = || all.iter().any(|it| it.facts.disturbances.unseen_since(change.at).is_some());
            if (other.owner() != writer.owner() || other.is_alive(change))
                && !writer.has_taken_from(other)
                && !Excuse::Race.covers(is_inexact() && victim(SLACK[1]).is_none())
                && !Excuse::Unregistered.covers(could_not_register(other, change))
            {
                let (holder, cluster) = (life.name(), &other.world.name);
                broken.push(format!(
                    "cluster {name} wrote what {holder} in {cluster} holds ({:?}, {}): {}",
                    change.kind,
                    change.at,
                    json(change)
                ));
            }
        }
    }
    broken
}
