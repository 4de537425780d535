//! Removes the kept objects from the Lease that are gone, or that another cluster has taken. The periodic check of their
//! account does this, because they have no resource.

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use cf_api::request::Request;
use kinds::table::Paging;
use model::{KeptObject, Lookup, Member, ReadFault, Snapshot, Step, Write, context};

use super::reads::Reads;
use crate::ownership::registration;
use crate::shape::inventory::ObjectList;

/// What the responses so far say about the kept objects of one account.
#[derive(Default)]
struct Sweep<'s> {
    obsolete: Vec<&'s KeptObject>,
    pending: Vec<(Request, Option<Paging>)>,
}

fn is_due(snapshot: &Snapshot, member: &Member) -> bool {
    member.kind.secret.is_some()
        && member.class > Class::User
        && !member.settings.observes_only
        && snapshot.deletions.simulated.is_none()
}

fn sweep<'s>(snapshot: &'s Snapshot, account: &Member) -> Option<Sweep<'s>> {
    if !is_due(snapshot, account) {
        return None;
    }
    let (all, context) = (snapshot.deletions.kept_objects.found()?, context::for_apply(account).ok()?);
    let (mut reads, mut obsolete) = (Reads::new(snapshot, account, &context), Vec::new());
    let is_own = |kept: &&KeptObject| {
        kept.account == context.account && kept.account_ref == *account.object.metadata.name
    };
    for kept in all.iter().filter(is_own) {
        let Some(kind) = kinds::kind(&kept.kind) else { continue };
        let is_taken = account
            .registry
            .as_deref()
            .is_some_and(|registry| registration::is_held_elsewhere(registry, kind, kept));
        let lacks_it = |list: &ObjectList| match reads.objects(list) {
            Ok(objects) => !objects.iter().any(|object| kept.is(kind, object)),
            Err(ReadFault::Api(error)) => error.class() == ErrorClass::NotFound,
            Err(ReadFault::Cause(_)) => false,
        };
        if is_taken || ObjectList::of_kept(kind, kept).iter().all(lacks_it) {
            obsolete.push(kept);
        }
    }
    Some(Sweep { obsolete, pending: reads.pending })
}

/// Returns the reads that [`step`] waits for.
pub(super) fn pending(snapshot: &Snapshot, member: &Member) -> Vec<(Request, Option<Paging>)> {
    sweep(snapshot, member).unwrap_or_default().pending
}

/// Returns the last steps of an account that works. A read that fails only leaves an entry for the next check.
pub(crate) fn step(snapshot: &Snapshot, account: &Member) -> Step {
    if is_due(snapshot, account) && snapshot.deletions.kept_objects == Lookup::Unread {
        return Step::ReadingLease;
    }
    match sweep(snapshot, account).zip(snapshot.deletions.kept_objects.found()) {
        Some((sweep, _)) if !sweep.pending.is_empty() => Step::Reading,
        Some((sweep, all)) if !sweep.obsolete.is_empty() => {
            Step::Kubernetes(Write::Forget, all.removal(&sweep.obsolete))
        }
        _ => Step::Done,
    }
}
