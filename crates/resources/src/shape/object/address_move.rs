//! Moves an address from one object to another of its kind, where Cloudflare gives each address to one object only.
//!
//! The old object keeps the address until Cloudflare has refused the new one's write because of it. Then it gives the
//! address up, and the write is repeated as the next call. If that fails, the old object takes the address back.

use kinds::Reason;
use model::progress::{AddressMove, CreateProgress, UpdateProgress};
use model::{Member, MemberId, MemberStep, Snapshot, Step, awaited};

use super::opening::is_guarded_edit;

/// Starts or ends the moves, once no member has a step left. Returns true if the reconcile has more to do.
pub(crate) fn advance(snapshot: &mut Snapshot) -> bool {
    let givers = snapshot.members.iter().filter(|(_, member)| is_guarded_edit(member));
    let changes = Vec::from_iter(givers.filter_map(|(id, giver)| Some((id.clone(), next(snapshot, giver)?))));
    for (id, state) in &changes {
        if let AddressMove::Offered(takers) = state {
            for taker in takers {
                snapshot.members.get_mut(taker).into_iter().for_each(forget_refusal);
            }
        }
        if let Some(giver) = snapshot.members.get_mut(id) {
            giver.progress.address_move = state.clone();
            giver.progress.update.fields.clear();
        }
    }
    !changes.is_empty()
}

fn next(snapshot: &Snapshot, giver: &Member) -> Option<AddressMove> {
    match &giver.progress.address_move {
        AddressMove::None if !giver.progress.is_settled() && !giver.object.is_deleting() => {
            let keeps = giver.kind.hooks.exposure.keeps_closed?;
            let kept = keeps(&giver.object, &[]);
            let takers = snapshot.members.iter().filter(|(_, other)| {
                was_refused(other)
                    && awaited::counts(giver, other)
                    && keeps(&giver.object, &[&other.object]) != kept
            });
            let takers = Vec::from_iter(takers.map(|(id, _)| id.clone()));
            (!takers.is_empty()).then_some(AddressMove::Offered(takers))
        }
        AddressMove::Offered(takers) => {
            let has_taken = |id: &&MemberId| {
                let progress = snapshot.members.get(*id).map(|taker| &taker.progress);
                progress.is_some_and(|progress| progress.create.done || !progress.update.fields.is_empty())
            };
            Some(AddressMove::Ended(takers.iter().filter(has_taken).cloned().collect()))
        }
        AddressMove::None | AddressMove::Ended(_) => None,
    }
}

/// Whether Cloudflare has refused the member's write in this reconcile, because another object has one of its addresses.
fn was_refused(member: &Member) -> bool {
    let progress = &member.progress;
    progress.create.exists.is_some()
        || progress.update.rename_rejected.is_some()
        || progress.rejected.is_some()
            && progress.hold.as_ref().is_some_and(|hold| hold.reason == Reason::AlreadyExists)
}

fn forget_refusal(taker: &mut Member) {
    let progress = &mut taker.progress;
    (progress.hold, progress.rejected) = (None, None);
    progress.update = UpdateProgress::default();
    if !progress.create.done {
        progress.create = CreateProgress::default();
    }
}

/// Postpones the write that gives up an address until the writes that take it are ready, and those until it is done.
pub(super) fn arrange(_: &Snapshot, steps: &mut [MemberStep<'_>]) {
    let is_write = |step: &Step| matches!(step, Step::Cloudflare(..));
    let mut postponed = Vec::new();
    for (id, giver, step) in &*steps {
        let AddressMove::Offered(takers) = &giver.progress.address_move else { continue };
        if !is_write(step) {
            continue;
        }
        if takers.iter().all(|taker| steps.iter().any(|(id, _, step)| *id == taker && is_write(step))) {
            postponed.extend(takers);
        } else {
            postponed.push(*id);
        }
    }
    for (id, _, step) in steps {
        if postponed.contains(id) {
            *step = Step::Reading;
        }
    }
}
