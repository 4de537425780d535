//! Checks an edit that gives an object another key, such as a new title or a DNS record's new content, against the other
//! objects.
//!
//! If another object has the new key, the update waits. Resources that exchange their keys would wait for each other
//! forever, so they exchange their objects instead.

use std::collections::BTreeMap;

use kinds::Reason;
use model::limits::READS_MAY_LAG;
use model::{
    ApplyTask, Context, Hold, Member, Observed, Snapshot, Step, context, full_key, hold_from_fault, holder,
    lag, policy,
};
use serde_json::Value;

use crate::ownership::claim::{conflict, ensure_no_conflict};
use crate::ownership::patches::claim;

/// Returns true if the spec gives the member's object another key.
pub(crate) fn changes_key(member: &Member, context: &Context<'_>, live: &Value) -> bool {
    context::desired(member, context)
        .is_ok_and(|desired| full_key(member, live, &context.parents) != desired.key)
}

/// Returns true if the object's new key must be looked up before the update. Otherwise Cloudflare checks it, which
/// saves a read for the usual edit of a DNS record.
pub(crate) fn is_renaming(member: &Member, context: &Context<'_>, live: &Value) -> bool {
    let was_blocked = |reason| member.object.has_reason(reason);
    let needs_lookup = member.kind.identity.renames
        || member.progress.update.rename_rejected.is_some()
        || [member.kind.identity.conflict, Reason::AlreadyExists].into_iter().any(was_blocked)
        || context::desired(member, context).is_ok_and(|desired| !desired.rejects_duplicates);
    needs_lookup && changes_key(member, context, live)
}

/// Holds the update while another object has the new key, so that it is neither rejected nor makes a duplicate.
pub(crate) fn check_rename(task: &ApplyTask<'_>, live: &Value) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    let found = match &member.cloudflare.found {
        Observed::Seen(found, _) if changes_key(member, context, live) => found.as_slice(),
        _ if !is_renaming(member, context, live) => return Ok(None),
        Observed::Unread => return Ok(Some(Step::Reading)),
        Observed::Failed(fault) => return Err(hold_from_fault(member, fault, "look up the new name")),
        Observed::Seen(..) | Observed::Absent(_) => &[],
    };
    let own = member.kind.id_of(live);
    let mut ids_by_key: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for object in found {
        ids_by_key
            .entry(full_key(member, object, &context.parents))
            .or_default()
            .extend(member.kind.id_of(object));
    }
    let with_key = |key: &str| ids_by_key.get(key).into_iter().flatten().copied();
    let cause = match with_key(&desired.key).find(|other| Some(*other) != own) {
        Some(other) => {
            let wanted_by_holder = |held: &&str| with_key(key_of_holder(snapshot, member, held)?).next_back();
            let mut chain = std::iter::successors(Some(other), wanted_by_holder).take(found.len());
            // An object that renames in place has data of its own, which must stay with its resource.
            if !member.kind.identity.renames
                && !policy::is_observed(member)
                && chain.any(|next| Some(next) == own)
            {
                return Ok(Some(claim(member, desired, other)));
            }
            ensure_no_conflict(snapshot, id, other).map(|()| format!("its ID is {other}"))?
        }
        None => match &member.progress.update.rename_rejected {
            Some(error) => error.clone(),
            None => return ensure_not_just_taken(task).map(|()| None),
        },
    };
    let fix = if member.kind.identity.renames { "rename it" } else { "delete it if nothing depends on it" };
    let message = format!("another object already has {}; {fix}, or change the spec: {cause}", desired.key);
    Err(Hold { may_clear: true, ..Hold::new(Reason::AlreadyExists, message) })
}

/// Fails if kflare has just given the new key to another object, which the lookup may not show yet, and Cloudflare would
/// accept both.
fn ensure_not_just_taken(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let ApplyTask { snapshot, id, member, desired, .. } = *task;
    match snapshot.memory.made.get(&desired.key).filter(|other| *other != id && !desired.rejects_duplicates) {
        Some(other) => Err(Hold { retry_after: Some(READS_MAY_LAG), ..conflict(snapshot, id, other) }),
        None => match member.cloudflare.found {
            Observed::Seen(_, began) | Observed::Absent(began) => lag::no_create_in_flight(task, Some(began)),
            Observed::Unread | Observed::Failed(_) => Ok(()),
        },
    }
}

/// Returns the key in the spec of the resource that holds an object, if that resource can exchange objects with `member`
/// in this reconcile.
fn key_of_holder<'s>(snapshot: &'s Snapshot, member: &Member, external: &str) -> Option<&'s str> {
    let other = snapshot.members.get(holder(snapshot.claims.get(external)?)?)?;
    let is_willing = other.object.metadata.namespace == member.object.metadata.namespace
        && !(other.object.is_deleting() || policy::is_paused(&other.object) || policy::is_observed(other));
    let context = context::for_apply(other).ok().filter(|_| is_willing)?;
    Some(&context::desired(other, &context).ok()?.key)
}
