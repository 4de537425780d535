//! Chooses the next step for one resource. This module makes the checks that apply to every kind, and leaves the rest to
//! the kind's shape. Resources that are being deleted are passed to `deletion`, and `stage` groups the steps into requests.

use jiff::Timestamp;
use kinds::table::{Call, Lifecycle};
use kinds::{Reason, names};
use model::{
    ApplyTask, DeleteTask, Hold, Member, MemberId, Snapshot, Step, context, gitops, policy, unresolved,
};

use crate::decide::{account, deletion, held_deletion, teardown};
use crate::ownership::patches::annotate;
use crate::ownership::{
    clear_deleting, freeze, keeping, read_only, registration, synced, take_back_create_intent,
};
use crate::shape;

/// Returns the next step for a member.
#[must_use]
pub fn step(snapshot: &Snapshot, id: &MemberId, member: &Member, now: Timestamp) -> Step {
    match usual_step(snapshot, id, member, now) {
        Step::Held(hold) => match (shape::of(member.kind).despite_hold)(snapshot, member, &hold, now) {
            Some(step) => step,
            None if member.is_in_teardown() => {
                teardown::step(&DeleteTask { snapshot, id, member, now }, hold)
            }
            None => Step::Held(hold),
        },
        step => step,
    }
}

/// Moves addresses between members, and then turns the members whose deletion waits to their edits and renewals. Call it
/// once no step is left. Returns true if the reconcile has more to do.
pub fn resume_updates(snapshot: &mut Snapshot, now: Timestamp) -> bool {
    if shape::address_move::advance(snapshot) {
        return true;
    }
    let mut waiting = Vec::new();
    for (id, member) in snapshot.members.iter().filter(|(_, member)| member.is_in_teardown()) {
        let step = step(snapshot, id, member, now);
        if held_deletion::is_waiting(member, &step)
            && let Step::Held(wait) = step
        {
            waiting.push((id.clone(), wait));
        }
    }
    let mut has_more = false;
    for (id, wait) in waiting {
        has_more |= held_deletion::resume_updates(snapshot, &id, wait);
    }
    has_more
}

fn usual_step(snapshot: &Snapshot, id: &MemberId, member: &Member, now: Timestamp) -> Step {
    let progress = &member.progress;
    if progress.end.is_some() || progress.deferred {
        return Step::Ended;
    }
    if let Some(hold) = &progress.hold {
        let created_nothing = progress.rejected == Some(Call::Create);
        if let Some(step) = take_back_create_intent(member).filter(|_| created_nothing) {
            return step;
        }
        // Remove the deleting annotation if the only delete it covers was rejected or not sent.
        let sent_nothing = progress.rejected == Some(Call::Delete) && progress.delete.annotated;
        if sent_nothing && member.object.annotation(names::DELETING).is_some() {
            return clear_deleting(member);
        }
        return Step::Held(hold.clone());
    }
    if policy::is_paused(&member.object) {
        return if member.object.is_deleting() && !member.object.has_finalizer() {
            Step::Ended
        } else {
            Step::Held(paused(member))
        };
    }
    let next = if member.is_in_teardown() {
        if member.object.has_finalizer()
            && let Some(hold) = freeze::hold(member)
        {
            return Step::Held(hold);
        }
        deletion::step(&DeleteTask { snapshot, id, member, now })
    } else {
        apply(snapshot, id, member, now)
    };
    let mut step = next.unwrap_or_else(Step::Held);
    read_only::guard(member, &mut step);
    freeze::guard(member, &mut step);
    step
}

fn paused(member: &Member) -> Hold {
    let message = if member.object.annotation(names::PAUSED) != Some("true") {
        "paused as a precaution".to_owned()
    } else if member.object.is_deleting() {
        format!("reconciliation is paused: the deletion waits until annotation {} is removed", names::PAUSED)
    } else {
        format!("paused by annotation {}: remove it to resume reconciliation", names::PAUSED)
    };
    Hold::new(Reason::Paused, message)
}

fn apply(snapshot: &Snapshot, id: &MemberId, member: &Member, now: Timestamp) -> Result<Step, Hold> {
    if member.kind.lifecycle == Lifecycle::Observed {
        return account::step(snapshot, member);
    }
    policy::ensure_valid_management(member)?;
    let context = context::for_apply(member)?;
    if member.kind.lifecycle == Lifecycle::Publishing {
        return member.published.as_ref().and_then(|it| it.hold.clone()).map_or(Ok(Step::Done), Err);
    }
    shape::ensure_may_manage(snapshot, member, &context)?;
    let desired = context::desired(member, &context)?;
    let Some(effect) = shape::group_uses::effect(snapshot, member, &context)? else {
        return Ok(Step::Reading);
    };
    let completed = unresolved::complete(member, &context, &member.object.spec, effect)?;
    let task = ApplyTask {
        snapshot,
        id,
        member,
        context: &context,
        desired: completed.as_ref().map_or(desired, |completed| &completed.desired),
        now,
    };
    let step = match member.progress.held_deletion {
        Some((_, upkeep)) => held_deletion::step(&task, upkeep)?,
        None => guarded_step(&task)?,
    };
    let hold = match step {
        // Until the object has been read, the desired state lacks the IDs of the unresolved references.
        Step::Cloudflare(..) | Step::Done if completed.is_none() => unresolved::hold(&context),
        Step::Done => completed.map(|completed| completed.hold),
        _ => None,
    };
    hold.map_or(Ok(step), Err)
}

/// Returns the step of the member's shape, unless the registry forbids it or something must come first.
fn guarded_step(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let member = task.member;
    let step = (shape::of(member.kind).apply)(task);
    let notes = shape::failover::notes(task, &step);
    let step = registration::guard(task, step, notes)?;
    match step {
        _ if policy::is_observed(member) => Ok(step),
        Step::Done if let Some(first) = keeping::forget(task) => Ok(first),
        Step::Cloudflare(..) => synced::ensure_nothing_vanished(member).map(|()| step),
        Step::Done => {
            Ok(gitops::prune_last(member.kind, &member.object).map_or(step, |it| annotate(member, it)))
        }
        step => Ok(step),
    }
}
