//! Finds the object that this owner holds for a resource without one, so that a rebuilt cluster creates no second object.
//!
//! | Since the entry was written | The object is found by |
//! |---|---|
//! | The key is the same, or only a loose part of it has changed, such as a DNS record's content | The lookup by key |
//! | The key has changed, in the spec or in the dashboard | Its ID, in the whole list |
//!
//! The second row needs an object that only predecessors hold.

use kinds::names::routing::TUNNEL_KIND;
use kinds::table::Parents;
use kinds::{Reason, names};
use model::limits::POLL_INTERVAL_MIN;
use model::registry::{Cluster, Registry, RegistryRequest};
use model::request::{full_key, reading_context};
use model::{
    ApplyTask, CreateIntent, Event, Hold, Member, Snapshot, Step, context, is_below, listed, policy,
};
use serde_json::Value;

use super::lookup::{self, reclaimable};
use super::pointer::is_at_peer;
use crate::ownership::patches::take;

/// An object that a member may reclaim. The order of the fields is the order of preference.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate<'c> {
    has_same_name: bool,
    has_same_key: bool,
    id: &'c str,
    is_created: bool,
}

/// Reclaims the object that this owner holds under the member's name, or else the one that has the spec's key. `found`
/// are the results of the lookup by key.
pub(crate) fn reclaim(task: &ApplyTask<'_>, found: &[Value]) -> Result<Option<Step>, Hold> {
    let member = task.member;
    let Some(registry) = member.registry.as_deref() else { return Ok(None) };
    let candidates = found.iter().filter_map(|object| candidate(task, object));
    let by_key = candidates.filter(|candidate| candidate.has_same_name || candidate.has_same_key).max();
    let is_settled = by_key.as_ref().is_some_and(|candidate| candidate.has_same_name);
    if !is_settled
        && may_take_other_key(member)
        && let Some(former) = former_object(task, registry)?
    {
        return take_from_predecessor(registry, member, &former).map(Some);
    }
    Ok(by_key.map(|candidate| take(member, candidate.id, !candidate.is_created)))
}

fn candidate<'c>(task: &ApplyTask<'_>, object: &'c Value) -> Option<Candidate<'c>> {
    let ApplyTask { snapshot, id: member_id, member, context, desired, .. } = *task;
    let id = member.kind.id_of(object)?;
    let held = reclaimable(member, id)?;
    if let Some(other) = snapshot.other_holder(member_id, id) {
        let may_share = member.kind.is_shared() && other.key.namespace != member_id.key.namespace;
        if !may_share {
            return None;
        }
    }
    // A DNS record's key includes its target, which differs between the clusters of a pair.
    let has_same_key =
        full_key(member, object, &context.parents) == desired.key || is_at_peer(member, object);
    Some(Candidate { has_same_name: held.has_same_name, has_same_key, id, is_created: held.is_created })
}

/// Returns false if the member names its object, only observes one, or may have created one already.
fn may_take_other_key(member: &Member) -> bool {
    member.object.annotation(names::ADOPT_ID).is_none()
        && !policy::is_observed(member)
        && CreateIntent::of(&member.object).is_none()
}

/// Returns true if the registry's ID identifies the member's object whatever its key. The clusters of a pair give one Tunnel
/// resource different tunnels.
fn follows_id(member: &Member) -> bool {
    member.kind.identity.renames && member.kind.name != TUNNEL_KIND
}

/// Returns true if this owner holds the object for this very resource, and an update can give it the spec's key.
pub(crate) fn is_own_with_other_key(member: &Member, object: &Value, parents: &Parents<'_>) -> bool {
    let held = member.kind.id_of(object).and_then(|id| reclaimable(member, id));
    follows_id(member)
        && held.is_some_and(|held| held.has_same_name)
        && has_immutable_fields(member, object, parents)
}

/// Returns false if the spec differs from the object in a field that no edit could change.
fn has_immutable_fields(member: &Member, object: &Value, parents: &Parents<'_>) -> bool {
    let Ok(context) = reading_context(member) else { return false };
    let Ok(desired) = context::desired(member, &context) else { return false };
    let canonical = (member.kind.hooks.conversion.canonical)(object, parents);
    let mut fields = member.kind.fields.iter().filter(|field| field.immutable && !field.wire.is_empty());
    fields.all(|field| match (desired.canonical.pointer(field.wire), canonical.pointer(field.wire)) {
        (Some(wanted), Some(live)) => wanted == live,
        _ => true,
    })
}

/// Returns true if only predecessors hold the object, or peers that may prove to be predecessors.
pub(crate) fn is_left_behind(member: &Member, object: &Value) -> bool {
    let (Some(registry), Some(id)) = (member.registry.as_deref(), member.kind.id_of(object)) else {
        return false;
    };
    registry.left_behind(lookup::object(registry, member, id)).is_some()
}

/// Returns the objects of a whole list that a predecessor held for the member. Usually the list is not looked at.
pub(crate) fn former_objects(member: &Member, list: impl Iterator<Item = Value>) -> Vec<Value> {
    let (Some(registry), Ok(context)) = (member.registry.as_deref(), reading_context(member)) else {
        return Vec::new();
    };
    if !follows_id(member) || !registry.was_in_predecessor(&registry.entry(member.kind, &member.object.key()))
    {
        return Vec::new();
    }
    let is_former = |object: &Value| {
        is_below(member.kind, object, context.parent)
            && is_own_with_other_key(member, object, &context.parents)
    };
    list.filter(is_former).collect()
}

/// Returns the object that a predecessor held for the member under another key.
fn former_object<'t>(task: &ApplyTask<'t>, registry: &Registry) -> Result<Option<Candidate<'t>>, Hold> {
    let member = task.member;
    let objects =
        member.progress.registry.former_objects.iter().filter(|object| is_left_behind(member, object));
    let mut candidates = Vec::from_iter(objects.filter_map(|object| candidate(task, object)));
    // There may be fewer once every peer has had its time to answer.
    let is_unconfirmed =
        |candidate: &Candidate<'_>| unconfirmed_holder(registry, member, candidate.id).is_some();
    if let Some(position) = candidates.iter().position(is_unconfirmed) {
        return Ok(Some(candidates.swap_remove(position)));
    }
    if candidates.len() <= 1 {
        return Ok(candidates.pop());
    }
    let message = format!(
        "lost clusters held different objects for this resource ({}); choose one with annotation {}, or forget the clusters \
         whose objects you do not need",
        listed(&Vec::from_iter(candidates.iter().map(|candidate| candidate.id.to_owned()))),
        names::ADOPT_ID
    );
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..Hold::new(Reason::AdoptionAmbiguous, message) })
}

/// Returns the Warning for a new object beside one that a lost cluster held for an unknown resource, such as a second address
/// of a name. The other is not taken over, because its own resource may still be applied later in the rebuild.
pub(crate) fn left_beside(snapshot: &Snapshot, member: &Member) -> Option<Event> {
    if !member.progress.create.done {
        return None;
    }
    let (registry, desired) = (member.registry.as_deref()?, member.desired.get()?.as_ref().ok()?);
    let is_unclaimed = |id: &&str| {
        snapshot.other_holder(&member.id(), id).is_none()
            && !registry.awaits_reclaim(&lookup::entry(registry, member, id))
    };
    let alike = member.found.seen()?.iter().filter(|object| {
        is_left_behind(member, object)
            && (member.kind.hooks.adoption.may_overwrite)(&desired.canonical, object)
    });
    let id = alike.filter_map(|object| member.kind.id_of(object)).find(is_unclaimed)?;
    let note = format!(
        "the object {id} has the same name and still exists, because a cluster that seems lost holds it; if this resource \
         replaces it, delete it in the dashboard; `kflare clusters forget` lists all such objects"
    );
    Some(Event::warning(Reason::ObjectKept, &note))
}

fn unconfirmed_holder<'r>(registry: &'r Registry, member: &Member, id: &str) -> Option<&'r Cluster> {
    registry.left_behind(lookup::object(registry, member, id))?.unconfirmed
}

/// Takes an object once its holders have proved to be predecessors.
fn take_from_predecessor(
    registry: &Registry,
    member: &Member,
    candidate: &Candidate<'_>,
) -> Result<Step, Hold> {
    let Some(peer) = unconfirmed_holder(registry, member, candidate.id) else {
        return Ok(take(member, candidate.id, !candidate.is_created));
    };
    // The peer's time to answer starts only once it can see a record of this cluster.
    if registry.own().is_none() && !member.progress.registry.has_asked {
        let entry = lookup::entry(registry, member, candidate.id).referring();
        return Ok(Step::Registry(RegistryRequest { add: vec![entry], ..RegistryRequest::default() }));
    }
    if let Some(why) = registry.failure() {
        let message = format!("{why}; an existing object is not taken until then");
        return Err(Hold::new(Reason::RegistryUnavailable, message));
    }
    let message = format!(
        "cluster {} holds the object {}, and has up to five minutes to show that it still runs; if it does not, this resource \
         takes that object, and otherwise it creates its own",
        peer.name, candidate.id
    );
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..Hold::new(Reason::Standby, message) })
}
