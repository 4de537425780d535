//! Ends the waits that only a person could end, in a Namespace that is being deleted.
//!
//! Nothing can be created in such a Namespace, so a wait there would keep a revert from restoring its hosts. The object stays
//! in Cloudflare, and the resource goes.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use kinds::table::Lifecycle;
use kinds::{Reason, Resource};
use model::hold::Detail;
use model::kept_objects::Cause;
use model::limits::{TEARDOWN_RECHECK, TEARDOWN_WAIT};
use model::protective::NAMESPACE_DELETED;
use model::{DeleteTask, Hold, Member, Obstacle, Snapshot, Step, policy};

use super::deletion;

/// Whether a Namespace, given by its labels, is being deleted.
#[must_use]
pub fn is_torn_down(namespace: &BTreeMap<String, String>) -> bool {
    namespace.contains_key(NAMESPACE_DELETED)
}

/// Returns the time at which the member stops waiting for a person, if its Namespace is being deleted.
fn deadline(member: &Member) -> Option<Timestamp> {
    let namespace: Timestamp = member.related.namespace.found()?.get(NAMESPACE_DELETED)?.parse().ok()?;
    // A deleted API token is always revoked.
    let applies = member.kind.lifecycle == Lifecycle::Managed && !member.kind.traits().is_credential;
    applies.then_some(namespace.max(member.object.metadata.deletion_timestamp?) + TEARDOWN_WAIT)
}

/// Whether the member's deadline had passed before this reconcile read anything.
#[must_use]
pub fn is_overdue(snapshot: &Snapshot, member: &Member) -> bool {
    deadline(member).is_some_and(|deadline| snapshot.deletions.began >= deadline)
}

/// Whether a deleted resource is on its way out, so that its object may soon stop using others.
#[must_use]
pub fn is_leaving(resource: &Resource) -> bool {
    let temporary =
        [Reason::AwaitingSuccessor, Reason::APIError, Reason::RateLimited, Reason::RegistryUnavailable];
    let is_new = resource.ready() == Some("True") && !policy::is_paused(resource);
    resource.has_finalizer() && (is_new || temporary.into_iter().any(|reason| resource.has_reason(reason)))
}

fn needs_person(member: &Member, hold: &Hold) -> bool {
    match hold.reason {
        _ if hold.obstacle == Obstacle::Temporary => false,
        Reason::InUse | Reason::BucketNotEmpty | Reason::ListInUse => true,
        Reason::InvalidDeletionPolicy | Reason::InvalidManagementPolicy | Reason::AdoptionMismatch => true,
        // A token that does not work at all is an outage. One that works lacks a permission.
        Reason::TerminalError => {
            let token_works =
                member.related.account.found().is_some_and(|account| account.ready() == Some("True"));
            !hold.is(Detail::RateLimited) && (token_works || !hold.is(Detail::TokenRejected))
        }
        _ => false,
    }
}

/// Returns the step of a member whose deletion has this hold.
pub(super) fn step(task: &DeleteTask<'_>, mut hold: Hold) -> Step {
    let DeleteTask { snapshot, member, now, .. } = *task;
    let (Some(deadline), true) = (deadline(member), needs_person(member, &hold)) else {
        return Step::Held(hold);
    };
    let is_data = hold.obstacle == Obstacle::Data || hold.reason == Reason::BucketNotEmpty;
    let next_check = if !is_overdue(snapshot, member) {
        Duration::try_from(deadline.duration_since(now)).unwrap_or_default().max(Duration::from_secs(1))
    } else if member.users.has_leaving_neighbours && !is_data {
        // The object that uses this one may be among them.
        TEARDOWN_RECHECK
    } else {
        let is_retained = policy::is_retained(member.kind, &member.object, snapshot.deletion_default);
        let cause = if is_retained { Cause::Retain } else { Cause::NamespaceDeleted };
        return deletion::let_go(task, Some(cause)).unwrap_or_else(Step::Held);
    };
    hold.retry_after = Some(hold.retry_after.map_or(next_check, |usual| usual.min(next_check)));
    hold.message += "; the Namespace is being deleted, so after two minutes kflare keeps the object and lets the resource go";
    Step::Held(hold)
}
