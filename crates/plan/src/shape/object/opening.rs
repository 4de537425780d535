//! Makes an edit that removes a protection wait as a deletion would.
//!
//! The rest of the edit is written at once. What is to be protected next may itself be waiting for that, and so may a
//! revocation of access.

use kinds::{Reason, names};
use serde_json::Value;

use super::{losses, update};
use crate::limits;
use crate::model::{ApplyTask, Desired, Hold, Member, Step, awaited, is_guarded, next_poll_delay, policy};
use crate::ownership::synced::was_in_sync;

/// Whether the member has an edit that may remove a protection. Reverting a change made outside kflare is no edit.
pub(super) fn is_guarded_edit(member: &Member) -> bool {
    member.kind.hooks.exposure.keeps_closed.is_some()
        && !member.is_in_teardown()
        && is_guarded(member)
        && !policy::is_observed(member)
        && !was_in_sync(member)
}

/// Plans the update of an object, without the part that would leave something open to anyone.
pub(super) fn update(task: &ApplyTask<'_>, live: &Value, external: &str) -> Result<Step, Hold> {
    let ApplyTask { snapshot, member, context, now, .. } = *task;
    if !is_guarded_edit(member) {
        return update::step(task, live, external);
    }
    let losses = losses::losses(snapshot, member);
    if !losses.pending.is_empty() {
        return Ok(Step::Reading);
    }
    let objection = losses::objection(member.kind, &losses);
    let (Some(mut hold), Some(keeps_closed)) = (objection, member.kind.hooks.exposure.keeps_closed) else {
        return update::step(task, live, external);
    };
    // Cloudflare gives an address to one object only, so a resource that lacks nothing else must get it from this one.
    let is_successor =
        |other: &&Member| other.object.has_reason(Reason::AlreadyExists) && awaited::counts(member, other);
    let successors = Vec::from_iter(member.awaited.iter().filter(is_successor).map(|other| &other.object));
    let desired = Desired::of(member.kind, &keeps_closed(&member.object, &successors), &context.parents);
    let desired = desired.map_err(|_| hold.clone())?;
    let step = update::step(&ApplyTask { desired: &desired, ..*task }, live, external)?;
    if step != Step::Done || desired.canonical == task.desired.canonical {
        return Ok(step);
    }
    if member.object.is_deleting() {
        // The usual advice, the policy `delete`, would end the wait and delete the object.
        return Err(Hold {
            message: "the former addresses are kept, so that they do not become public".to_owned(),
            ..hold
        });
    }
    hold.message = format!(
        "the edit is applied, except that the former addresses are kept: {}; to make them public, annotate the {} with \
         {}: delete until it is Ready",
        hold.message,
        member.kind.name,
        names::DELETION_POLICY
    );
    if hold.reason == Reason::InUse {
        let reads = u32::try_from(snapshot.deletions.responses.len()).unwrap_or(u32::MAX);
        hold.retry_after = Some(next_poll_delay(member, now).max(limits::GUARD_PAUSE_PER_READ * reads));
        hold.may_clear = true;
    }
    Err(hold)
}
