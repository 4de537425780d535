//! The parts of reading that all shapes share: which members read nothing, and what a failed shared read means.

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use model::{
    Context, Member, MemberId, Observed, Read, ReadFault, ReadTarget, Snapshot, access, hold_from_fault,
    policy, reading_context,
};

use crate::ownership::successor;

/// Returns true if the member needs nothing more from Cloudflare in this reconcile.
pub(crate) fn is_idle(snapshot: &Snapshot, member: &Member) -> bool {
    member.progress.is_settled()
        || policy::is_paused(&member.object)
        || policy::ensure_valid_management(member).is_err()
        || stays(snapshot, member)
}

/// Returns the ID of a shared object whose status is refreshed although its resource is being deleted. The deletion waits
/// for dependents, which go on using that status, such as a zone's plan. Only the periodic check reads it, because the
/// deletion of each dependent wakes the member too.
pub(crate) fn id_to_refresh(member: &Member) -> Option<&str> {
    let applies = member.kind.is_shared()
        && member.is_in_teardown()
        && member.class > Class::User
        && !(member.users.dependents.is_empty()
            || member.progress.is_settled()
            || policy::is_paused(&member.object))
        && access::is_barred(member) == Ok(false);
    member.recorded_id().filter(|recorded| applies && member.external_id() == Some(recorded))
}

/// Returns true if the member is being deleted but its Cloudflare object will not be, so no read is needed. This is the
/// case if the object is observed, handed over or retained, or the deletion policy is invalid.
fn stays(snapshot: &Snapshot, member: &Member) -> bool {
    member.is_in_teardown()
        && (policy::is_observed(member)
            || successor::hand_over(snapshot, &member.id(), member).is_some()
            || policy::is_deleted_with_crd(snapshot, member)
            || policy::retains_object(member, snapshot.deletion_default) != Ok(false))
}

/// Handles a failed read of the shared list or entry point. If Cloudflare rejected the token, only the members that use
/// that token get a hold, and the read is retried with the next token. Any other failure puts a hold on all members
/// that need the result. Members that are paused, waiting, or can be released without the result are unaffected.
pub(crate) fn shared_read_failed(
    snapshot: &mut Snapshot,
    read: &Read,
    fault: &ReadFault,
    doing: &str,
    needs_read: impl Fn(&Snapshot, &Member, &Context<'_>) -> bool,
) {
    let refused = matches!(fault, ReadFault::Api(error)
        if matches!(error.class(), ErrorClass::Unauthorized | ErrorClass::Forbidden) || error.doubts_identifier());
    if refused {
        snapshot.refused.insert(read.cred.clone());
    } else if read.what == ReadTarget::EntryPoint {
        snapshot.phase.entry_point = Observed::Failed(fault.clone());
    } else {
        snapshot.listing = Observed::Failed(fault.clone());
    }
    let needs = |member: &Member| {
        let context = reading_context(member).ok().filter(|context| !refused || *context.cred == read.cred);
        context.is_some_and(|context| needs_read(snapshot, member, &context))
    };
    let concerned: Vec<MemberId> =
        snapshot.members.iter().filter(|(_, member)| needs(member)).map(|(id, _)| id.clone()).collect();
    for id in concerned {
        if let Some(member) = snapshot.members.get_mut(&id) {
            let hold = hold_from_fault(member, fault, doing);
            member.progress.hold.get_or_insert(hold);
        }
    }
}
