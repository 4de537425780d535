//! Keeps an object up to date while its deletion waits: applies the valid edits of its resource, and renews it.
//!
//! A reconcile first takes the deletion as far as it goes. [`resume_updates`] then turns the waiting members back to their
//! shape's usual steps, of which only updates are sent. Nothing is created, adopted or rotated. Drift alone is not
//! corrected, because a change from the dashboard may be what the deletion waits for.
//!
//! `shape::token::held` does the same for API tokens, and the promise `held-deletion` tests every kind.

use kinds::Reason;
use kinds::table::Lifecycle;
use model::hold::Detail;
use model::registry::RegistryRequest;
use model::{ApplyTask, Hold, Member, MemberId, Observed, Snapshot, Step, Upkeep, Write, context, policy};

use crate::ownership::{registration, synced};
use crate::shape::{self, renewal};

/// Whether a member with this step is being deleted, but its object stays because something uses it.
pub(crate) fn is_waiting(member: &Member, step: &Step) -> bool {
    let Step::Held(hold) = step else { return false };
    member.is_in_teardown()
        && matches!(hold.reason, Reason::InUse | Reason::BucketNotEmpty | Reason::ListInUse)
        && !hold.is(Detail::AwaitsConnector)
        && member.kind.lifecycle == Lifecycle::Managed
        // A deleted API token is always revoked.
        && !member.kind.traits().is_credential
        && !policy::is_observed(member)
        && member.external_id().is_some()
}

/// Turns a member whose deletion waits with this hold to its edit or its renewal. Returns false if it has neither.
pub(crate) fn resume_updates(snapshot: &mut Snapshot, id: &MemberId, wait: Hold) -> bool {
    let Some(member) = snapshot.members.get(id) else { return false };
    let mut resumed = member.clone();
    resumed.progress.hold = None;
    // A document is written as a whole, so any write would erase the parts that the deletion waits for.
    if member.kind.traits().is_part_of_parent && !shape::losses(snapshot, member).objects.is_empty() {
        resumed.progress.hold = Some(Hold::new(Reason::UpdateBlocked, "it would remove those parts too"));
    }
    resumed.progress.rejected = None;
    resumed.progress.held_deletion = Some((Box::new(wait), Upkeep::Edit));
    // An update needs more than a deletion, such as the content of referenced Secrets.
    resumed.desired.take();
    let is_valid =
        context::for_apply(&resumed).and_then(|context| context::desired(&resumed, &context).map(drop));
    // A prune may have removed a referenced object too. That is no edit, and needs no report.
    let is_edited =
        if is_valid.is_ok() { synced::has_edit(&resumed) } else { synced::has_spec_edit(&resumed) };
    if !is_edited {
        let (Some(_), Ok(()), Some((_, upkeep))) =
            (resumed.kind.once(), is_valid, &mut resumed.progress.held_deletion)
        else {
            return false;
        };
        *upkeep = Upkeep::Renewal;
    }
    snapshot.members.insert(id.clone(), resumed);
    true
}

/// Returns the next step of a member that [`resume_updates`] has turned to its edit or its renewal.
pub(crate) fn step(task: &ApplyTask<'_>, upkeep: Upkeep) -> Result<Step, Hold> {
    let member = task.member;
    let step = match (upkeep, &member.cloudflare.live, member.external_id()) {
        (_, Observed::Absent(_), _) => Err(Hold::new(Reason::NotFound, "the object no longer exists")),
        (Upkeep::Edit, ..) => (shape::of(member.kind).apply)(task),
        (Upkeep::Renewal, _, Some(external)) => renewal::only(task, external),
        (Upkeep::Renewal, _, None) => Ok(Step::Done),
    };
    let is_allowed = match &step {
        Ok(Step::Cloudflare(_, calls)) => calls.iter().all(|call| matches!(call.write, Write::Update(..))),
        Ok(Step::Kubernetes(..)) => false,
        Ok(
            Step::Done | Step::Held(_) | Step::Ended | Step::Reading | Step::ReadingLease | Step::Registry(_),
        )
        | Err(_) => true,
    };
    if !is_allowed {
        let message = "the resource has not claimed its object, and cannot while it is being deleted";
        return Err(Hold::new(Reason::UpdateBlocked, message));
    }
    registration::guard(task, step, RegistryRequest::default())
}

/// Returns the hold to report for a member, given that of its last step. A waiting deletion keeps its reason and its next
/// check, so a failed update never delays it.
pub(crate) fn reported(member: &Member, last: Option<&Hold>) -> Option<Hold> {
    let Some((wait, upkeep)) = &member.progress.held_deletion else { return last.cloned() };
    let mut message = wait.message.clone();
    if renewal::is_renewed(member) && member.object.spec["enabled"] != false {
        message +=
            "; until then the token works and is renewed, but not rotated: to revoke it, set enabled: false";
    }
    match (last, upkeep) {
        (None, _) => {}
        (Some(failure), Upkeep::Edit) => {
            message += &format!("; the last edit is not applied: {}", failure.message)
        }
        (Some(failure), Upkeep::Renewal) => {
            message += &format!("; it cannot be renewed: {}", failure.message)
        }
    }
    Some(Hold { message, ..Hold::clone(wait) })
}
