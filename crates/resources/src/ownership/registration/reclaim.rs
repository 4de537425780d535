//! Lets a rebuilt cluster find the objects of the lost one, so that it creates nothing twice.
//!
//! A resource that is applied to a new cluster has no ID. But the registry still says which objects this owner holds, and
//! under which resource's name. [`reclaim`] takes the first of these that exists:
//!
//! 1. An object that the lookup by key has found, and that is held under this resource's name.
//! 2. An object that a lost cluster held under this name, although its key is another one. A queue that was renamed in the
//!    spec or in the dashboard is such a one. Only the whole list has it ([`former_objects`]).
//! 3. An object with the spec's key that this owner holds under another name.
//!
//! In the second case, the object's cluster first gets time to show that it still runs.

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

/// An object that this owner holds, and that no other resource of the cluster has claimed.
struct Candidate<'c> {
    id: &'c str,
    /// Whether it is held under the name of the resource that looks for it.
    has_same_name: bool,
    /// Whether it has the key that the spec asks for.
    has_same_key: bool,
    /// Whether kflare had adopted it, rather than created it.
    was_adopted: bool,
}

/// Returns the step that takes the member's object back, if the registry shows one. `found` are the results of the lookup by
/// key.
pub(crate) fn reclaim(task: &ApplyTask<'_>, found: &[Value]) -> Result<Option<Step>, Hold> {
    let member = task.member;
    let Some(registry) = member.registry.as_deref() else { return Ok(None) };
    let candidates = found.iter().filter_map(|object| candidate(task, object));
    // The ID only makes the choice the same in every reconcile.
    let best = candidates.max_by_key(|found| (found.has_same_name, found.has_same_key, found.id));
    let taken = |candidate: &Candidate<'_>| take(member, candidate.id, candidate.was_adopted);

    if let Some(candidate) = &best
        && candidate.has_same_name
    {
        return Ok(Some(taken(candidate)));
    }
    if may_take_other_key(member)
        && let Some(former) = choose_former_object(task, registry)?
    {
        return match unconfirmed_holder(registry, member, former.id) {
            Some(holder) => wait_for(holder, registry, member, former.id).map(Some),
            None => Ok(Some(taken(&former))),
        };
    }
    match &best {
        Some(candidate) if candidate.has_same_key => Ok(Some(taken(candidate))),
        _ => Ok(None),
    }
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
    Some(Candidate { id, has_same_name: held.has_same_name, has_same_key, was_adopted: !held.is_created })
}

/// Returns false if the member names its object, only observes one, or may have created one already.
fn may_take_other_key(member: &Member) -> bool {
    member.object.annotation(names::ADOPT_ID).is_none()
        && !policy::is_observed(member)
        && CreateIntent::of(&member.object).is_none()
}

/// Returns the one of the [`former_objects`] to take. Fails if lost clusters held several.
fn choose_former_object<'t>(
    task: &ApplyTask<'t>,
    registry: &Registry,
) -> Result<Option<Candidate<'t>>, Hold> {
    let member = task.member;
    let mut candidates = Vec::new();
    for object in &member.progress.registry.former_objects {
        if is_left_behind(member, object)
            && let Some(candidate) = candidate(task, object)
        {
            // Its holder may yet answer, and then there are fewer to choose from.
            if unconfirmed_holder(registry, member, candidate.id).is_some() {
                return Ok(Some(candidate));
            }
            candidates.push(candidate);
        }
    }
    if candidates.len() <= 1 {
        return Ok(candidates.pop());
    }
    let ids: Vec<String> = candidates.iter().map(|candidate| candidate.id.to_owned()).collect();
    let message = format!(
        "lost clusters held different objects for this resource ({}); choose one with annotation {}, or forget the clusters \
         whose objects you do not need",
        listed(&ids),
        names::ADOPT_ID
    );
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..Hold::new(Reason::AdoptionAmbiguous, message) })
}

/// Returns a cluster that holds the object and is silent, but still has time to answer.
fn unconfirmed_holder<'r>(registry: &'r Registry, member: &Member, id: &str) -> Option<&'r Cluster> {
    registry.left_behind(lookup::object(registry, member, id))?.unconfirmed
}

/// Gives the silent holder of an object its time to answer.
fn wait_for(holder: &Cluster, registry: &Registry, member: &Member, id: &str) -> Result<Step, Hold> {
    // That time starts only once the holder can see a record of this cluster.
    if registry.own().is_none() && !member.progress.registry.has_asked {
        let entry = lookup::entry(registry, member, id).referring();
        return Ok(Step::Registry(RegistryRequest { add: vec![entry], ..RegistryRequest::default() }));
    }
    if let Some(why) = registry.failure() {
        let message = format!("{why}; an existing object is not taken until then");
        return Err(Hold::new(Reason::RegistryUnavailable, message));
    }
    let message = format!(
        "cluster {} holds the object {id}, and has up to five minutes to show that it still runs; if it does not, this resource \
         takes that object, and otherwise it creates its own",
        holder.name
    );
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..Hold::new(Reason::Standby, message) })
}

/// Picks from a whole list the objects that a lost cluster held under the member's name. The list is consumed only if the
/// registry has such an entry, which is rare.
pub(crate) fn former_objects(member: &Member, list: impl Iterator<Item = Value>) -> Vec<Value> {
    let (Some(registry), Ok(context)) = (member.registry.as_deref(), reading_context(member)) else {
        return Vec::new();
    };
    if !can_change_key(member) {
        return Vec::new();
    }
    let own_entry = registry.entry(member.kind, &member.object.key());
    if !registry.was_in_predecessor(&own_entry) {
        return Vec::new();
    }
    let is_former = |object: &Value| {
        is_below(member.kind, object, context.parent)
            && is_own_with_other_key(member, object, &context.parents)
    };
    list.filter(is_former).collect()
}

/// Whether this owner holds the object under the member's name, and an update can give it the spec's key.
pub(crate) fn is_own_with_other_key(member: &Member, object: &Value, parents: &Parents<'_>) -> bool {
    let Some(id) = member.kind.id_of(object) else { return false };
    let Some(held) = reclaimable(member, id) else { return false };
    can_change_key(member) && held.has_same_name && immutable_fields_match(member, object, parents)
}

/// Whether an object of the member's kind stays the same object under another key. A tunnel does not: the clusters of a pair
/// give one Tunnel resource different tunnels.
fn can_change_key(member: &Member) -> bool {
    member.kind.identity.renames && member.kind.name != TUNNEL_KIND
}

/// Returns false if the spec differs from the object in a field that no update could change.
fn immutable_fields_match(member: &Member, object: &Value, parents: &Parents<'_>) -> bool {
    let Ok(context) = reading_context(member) else { return false };
    let Ok(desired) = context::desired(member, &context) else { return false };
    let live = (member.kind.hooks.conversion.canonical)(object, parents);
    let mut immutable = member.kind.fields.iter().filter(|field| field.immutable && !field.wire.is_empty());
    immutable.all(|field| match (desired.canonical.pointer(field.wire), live.pointer(field.wire)) {
        (Some(wanted), Some(actual)) => wanted == actual,
        _ => true,
    })
}

/// Whether every cluster that holds the object is lost, or silent so far.
pub(crate) fn is_left_behind(member: &Member, object: &Value) -> bool {
    let (Some(registry), Some(id)) = (member.registry.as_deref(), member.kind.id_of(object)) else {
        return false;
    };
    registry.left_behind(lookup::object(registry, member, id)).is_some()
}

/// Returns a Warning if the member has just created its object beside a similar one of a lost cluster, such as a second address
/// of a name. That one was not taken, because its own resource may still be applied later in the rebuild.
pub(crate) fn left_beside(snapshot: &Snapshot, member: &Member) -> Option<Event> {
    if !member.progress.create.done {
        return None;
    }
    let registry = member.registry.as_deref()?;
    let desired = member.desired.get()?.as_ref().ok()?;
    for object in member.cloudflare.found.seen()? {
        let Some(id) = member.kind.id_of(object) else { continue };
        let is_similar = (member.kind.hooks.adoption.may_overwrite)(&desired.canonical, object);
        let is_wanted = snapshot.other_holder(&member.id(), id).is_some()
            || registry.awaits_reclaim(&lookup::entry(registry, member, id));
        if is_similar && !is_wanted && is_left_behind(member, object) {
            let note = format!(
                "the object {id} has the same name and still exists, because a cluster that seems lost holds it; if this resource \
                 replaces it, delete it in the dashboard; `kflare clusters forget` lists all such objects"
            );
            return Some(Event::warning(Reason::ObjectKept, &note));
        }
    }
    None
}
