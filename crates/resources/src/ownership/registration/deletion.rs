//! Applies the registry to a resource that is being deleted. Its object stays if another cluster holds it, and the deletion
//! waits if that cluster may be lost.

use kinds::{Kind, Reason, names};
use model::dns::{Action, Cause};
use model::limits::{POLL_INTERVAL_MAX, POLL_INTERVAL_MIN};
use model::registry::{Cluster, Entry, Expiry, Query, Registry, RegistryRequest, Situation};
use model::{CreateIntent, Event, Hold, KeptObject, Member, Obstacle, Step};

use super::lookup;
use super::pointer::Pointer;
use crate::ownership::patches::release;

/// Whether the peers that hold an object keep it from being deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Peers {
    Protect,
    /// It points at this cluster's tunnel, and none of them could serve it.
    CannotServe,
    /// The same, unless a tunnel that has just gone down comes back.
    Undecided,
}

/// Returns the step that must come before the member's object is deleted, or in its place. `None` allows the deletion.
pub(crate) fn before_deletion(member: &Member, peers: Peers) -> Result<Option<Step>, Hold> {
    let Some(registry) = member.registry.as_deref() else { return Ok(None) };
    let may_have_object =
        ids_to_delete(member).next().is_some() || CreateIntent::of(&member.object).is_some();
    if !may_have_object || member.progress.delete.done {
        return Ok(None);
    }
    if !member.progress.registry.is_fresh {
        return Ok(Some(Step::Registry(RegistryRequest::fresh())));
    }
    match verdict(registry, member, peers) {
        Verdict::Delete => {
            ensure_registry_survives(registry, member)?;
            Ok(None)
        }
        Verdict::Keep(_) => Ok(Some(withdraw(registry, member))),
        Verdict::AwaitRenewal(why, object) => {
            announce(registry, member, object).map(Some).ok_or_else(|| postponed(&why, Obstacle::Temporary))
        }
        Verdict::AwaitTunnel(why) => Err(postponed(&why, Obstacle::Temporary)),
        Verdict::Postpone(why) => Err(postponed(&why, Obstacle::Other)),
        Verdict::Wait(why) => {
            let message = format!(
                "{why}; the deletion waits, unless you annotate the resource with {}: retain",
                names::DELETION_POLICY
            );
            Err(Hold::new(Reason::RegistryUnavailable, message))
        }
    }
}

fn postponed(why: &str, obstacle: Obstacle) -> Hold {
    let retry_after = if obstacle == Obstacle::Temporary { POLL_INTERVAL_MIN } else { POLL_INTERVAL_MAX };
    let message = format!(
        "the deletion waits, because {why}; to keep the object instead, annotate the resource with {}: retain",
        names::DELETION_POLICY
    );
    Hold { retry_after: Some(retry_after), obstacle, ..Hold::new(Reason::InUse, message) }
}

/// Returns the step that withdraws the member's entries while its deletion waits for a renewal. A peer that deletes its
/// resource too then deletes the object at once.
fn announce(registry: &Registry, member: &Member, object: u64) -> Option<Step> {
    let entry = registry.entry(member.kind, &member.object.key());
    let note = Entry { object: registry.withdrawal(object), ..entry }.referring();
    if registry.has(&note) || member.progress.registry.has_asked {
        return None;
    }
    Some(Step::Registry(RegistryRequest {
        release: vec![entry.resource()],
        add: vec![note],
        ..RegistryRequest::fresh()
    }))
}

/// What happens to the object of a deleted resource.
enum Verdict {
    Delete,
    /// It stays for another cluster, as this warning says.
    Keep(String),
    /// A peer holds the object with this hash, but has yet to show that it still runs, as this text says.
    AwaitRenewal(String, u64),
    /// A peer's tunnel has just gone down, as this text says.
    AwaitTunnel(String),
    /// Only a peer that may be lost holds it, as this text says. Nobody would be left to delete it later.
    Postpone(String),
    /// The registry cannot be read, for this reason.
    Wait(String),
}

fn verdict(registry: &Registry, member: &Member, peers: Peers) -> Verdict {
    let mut objects = Vec::from_iter(ids_to_delete(member).map(|id| lookup::object(registry, member, id)));
    if objects.is_empty() {
        // A create got no response. No cluster can have registered an unknown ID, but the registry must still be readable.
        objects.push(lookup::object(registry, member, ""));
    }
    // A cluster without records has already left its objects to the peers. They cannot see it, so they would never answer.
    let has_withdrawn = registry.own().is_none() && registry.failure().is_none();
    for object in objects {
        let query = Query::new(object, expiry_of(member.kind));
        let situation = if may_have_deleted_registry(registry, member) {
            registry.last_known(query)
        } else {
            registry.before_deletion(query)
        };
        // A newcomer has never had the object, so it does not wait to delete it.
        let may_wait = !has_withdrawn && (member.recorded_id().is_some() || !registry.is_newcomer(query));
        match situation {
            Situation::Nobody | Situation::ThisCluster => {}
            Situation::MayBeLost(_) | Situation::SameOwner(_) if peers == Peers::CannotServe => {}
            Situation::MayBeLost(peer) | Situation::SameOwner(peer) if peers == Peers::Undecided => {
                return Verdict::AwaitTunnel(format!(
                    "the tunnel of {peer} has two minutes to reconnect and take the object over"
                ));
            }
            Situation::SameOwner(peer) if may_wait && !is_confirmed(registry, member, object) => {
                let why = format!(
                    "{peer} holds the object too, and has a few minutes to show that it still runs; {}",
                    peer.how_to_forget()
                );
                return Verdict::AwaitRenewal(why, object);
            }
            Situation::MayBeLost(peer) if may_wait => {
                return Verdict::Postpone(format!("{peer} holds the object too; {}", peer.how_to_forget()));
            }
            Situation::MayBeLost(other)
            | Situation::SameOwner(other)
            | Situation::UsedByOtherOwner(other)
            | Situation::Standby(other)
            | Situation::OtherOwner(other) => {
                return Verdict::Keep(other.keeps("the object stays"));
            }
            Situation::Unknown(why) | Situation::OutOfTouch(why) => return Verdict::Wait(why),
        }
    }
    if ids_to_delete(member).next().is_none() {
        return Verdict::Delete;
    }
    match lookup::check_host(registry, member, Action::Delete) {
        Ok(()) => Verdict::Delete,
        Err(refusal) if refusal.cause == Cause::MayBeNeeded => Verdict::Postpone(refusal.message),
        Err(refusal) => Verdict::Keep(refusal.message),
    }
}

/// Whether an object may be left to the peers that hold it. One that was lost a moment ago would never delete it.
fn is_confirmed(registry: &Registry, member: &Member, object: u64) -> bool {
    let began = member.object.metadata.deletion_timestamp;
    let has_renewed = |peer: &Cluster| began.is_some_and(|began| peer.alive > began);
    registry.is_simulated
        || Pointer::has_peer_tunnel(member)
        || registry.peers().any(|peer| peer.holds(object) && has_renewed(peer))
}

fn ids_to_delete(member: &Member) -> impl Iterator<Item = &str> {
    let live = member.cloudflare.live.seen().and_then(|live| member.kind.id_of(live));
    [member.external_id(), member.recorded_id(), live].into_iter().flatten()
}

const fn expiry_of(kind: &Kind) -> Expiry {
    if kind.holds_data { Expiry::Never } else { Expiry::WithCluster }
}

/// Returns true if the member has sent the delete for the registry's own zone. If the response was lost, the registry can
/// never be read again, so the deletion must not wait for that.
fn may_have_deleted_registry(registry: &Registry, member: &Member) -> bool {
    member.kind.is_shared()
        && member.object.annotation(names::DELETING).is_some()
        && member.object.spec_str("/name").is_some_and(|name| name.eq_ignore_ascii_case(&registry.zone))
}

/// Removes the member's entries, and then its finalizer.
///
/// Git may prune the resource in two clusters at once. Each reads the registry again after it has removed its entries, so
/// the later one finds no other holder and deletes the object.
fn withdraw(registry: &Registry, member: &Member) -> Step {
    let resource = registry.entry(member.kind, &member.object.key()).resource();
    let mut entries =
        ids_to_delete(member).flat_map(|id| registry.own_entries_for(lookup::object(registry, member, id)));
    if entries.all(|entry| entry.resource() != resource) || member.progress.registry.has_asked {
        release(member)
    } else {
        Step::Registry(RegistryRequest { release: vec![resource], ..RegistryRequest::fresh() })
    }
}

/// Removes all entries of a deleted member before its finalizer. A later process would keep them, because it cannot tell a
/// deleted resource from one that a restored snapshot lacks.
pub(crate) fn withdraw_entries(member: &Member) -> Option<Step> {
    let registry = member.registry.as_deref()?;
    if member.progress.registry.has_asked || member.kind.parent().is_none() || registry.is_simulated {
        return None;
    }
    let release = vec![registry.entry(member.kind, &member.object.key()).resource()];
    Some(Step::Registry(RegistryRequest { release, ..RegistryRequest::default() }))
}

/// Fails if the member's object is the zone that has the registry, and the registry lists anything else.
fn ensure_registry_survives(registry: &Registry, member: &Member) -> Result<(), Hold> {
    let Some(zone_id) = registry.zone_id.as_deref() else { return Ok(()) };
    if !member.kind.is_shared() || !ids_to_delete(member).any(|id| id == zone_id) {
        return Ok(());
    }
    let zone = lookup::object(registry, member, zone_id);
    // A cluster holds its default tunnel for as long as it runs.
    let is_tunnel = |entry: &Entry| entry.is_route && entry.name == 0;
    let users = if let Some(other) = registry.others().next() {
        format!("{other} uses it; {}", other.how_to_forget())
    } else if registry.own_entries().any(|entry| entry.object != zone && !is_tunnel(entry)) {
        "other resources or routes exist".to_owned()
    } else {
        return Ok(());
    };
    let message = format!(
        "the zone has the ownership registry, so its deletion waits while {users}; to keep the zone, annotate this resource with {}: retain",
        names::DELETION_POLICY
    );
    let obstacle = Obstacle::temporary_if(registry.others().any(|other| is_live_peer(member, other)));
    Err(Hold { obstacle, ..Hold::new(Reason::InUse, message) })
}

/// Returns true if the registry lists another living cluster, or one of another owner.
pub(crate) fn has_other_clusters(member: &Member) -> bool {
    let Some(registry) = member.registry.as_deref() else { return false };
    registry.others().any(|other| registry.is_alive(other) || other.owner != registry.identity.owner)
}

/// Returns another cluster that holds an object which Cloudflare deletes or changes together with the member's.
pub(crate) fn holder_of_affected<'m>(member: &'m Member, kind: &Kind, id: &str) -> Option<&'m Cluster> {
    let registry = member.registry.as_deref()?;
    let object = registry.object(kind, &kind.partition(&member.object), id);
    registry.last_known(Query::new(object, expiry_of(kind))).other_holder()
}

/// Whether another cluster has the member's owner and still runs, so that it may be about to delete its resources too.
pub(crate) fn is_live_peer(member: &Member, other: &Cluster) -> bool {
    member.registry.as_deref().is_some_and(|registry| {
        other.owner == registry.identity.owner && registry.may_be_serving(other) && !registry.is_silent(other)
    })
}

/// Whether another cluster, which is not known to be lost, holds an object that this one has kept.
pub(crate) fn is_held_elsewhere(registry: &Registry, kind: &Kind, kept: &KeptObject) -> bool {
    let object = registry.object(kind, &kept.partition, &kept.id);
    let situation = registry.last_known(Query::new(object, Expiry::WithCluster));
    situation.other_holder().is_some_and(|other| registry.may_be_serving(other) && !registry.is_silent(other))
}

/// Brings the registry up to date before an account is deleted, and its token with it.
pub(crate) fn last_update(account: &Member) -> Option<Step> {
    if account.registry.is_none() || account.progress.registry.is_fresh {
        return None;
    }
    Some(Step::Registry(RegistryRequest::fresh()))
}

/// Returns the Warning for a deleted member whose object stays for another cluster.
pub(crate) fn event(member: &Member) -> Option<Event> {
    if !member.progress.registry.is_fresh || member.progress.delete.done {
        return None;
    }
    let Verdict::Keep(note) = verdict(member.registry.as_deref()?, member, Peers::Protect) else {
        return None;
    };
    Some(Event { normal: false, reason: Reason::ObjectKept, note, finding: None })
}
