//! Keeps a deletion from destroying anything that does not belong to its resource alone.
//!
//! These guards need only the cluster's state. The shape looks for [losses](crate::shape::losses) in Cloudflare just
//! before the delete.
//!
//! With `--protect-data`, the same guards hold a deletion that would destroy what the kind's table lists under `loses`,
//! because no manifest can bring that back. `model::managed_id` names the IDs that `--protect-managed-ids=false` exempts. The
//! deletion policy `delete` lifts all of these guards.

use kinds::{Reason, names};

use crate::model::{DeleteTask, Hold, Lookup, Member, is_guarded, listed};
use crate::ownership::successor;

type Guard = fn(&DeleteTask<'_>) -> Result<(), Hold>;

/// The guards for an object that is not retained, in the order in which they are reported.
pub(crate) const BEFORE_READING: [Guard; 5] = [
    ensure_crd_was_read,
    ensure_no_tenants,
    ensure_not_wanted,
    successor::ensure_rule_is_replaced,
    successor::ensure_grace_is_over,
];

/// Whether the member's deletion depends on the state of its CRD.
#[must_use]
pub fn needs_crd(member: &Member) -> bool {
    member.object.is_deleting()
        && member.object.has_finalizer()
        && member.kind.parent().is_some()
        && !member.settings.skips_deletion_guards
}

fn ensure_crd_was_read(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let Lookup::Unknown(why) = &task.snapshot.deletions.crd_deleted else { return Ok(()) };
    Err(Hold::new(
        Reason::APIError,
        format!("cannot check whether the CRD is being deleted, and will retry: {why}"),
    ))
}

/// Fails for an object that still contains other resources' data, such as a zone with the DNS records of Ingresses.
fn ensure_no_tenants(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { member, .. } = *task;
    if member.tenants.is_empty() {
        return Ok(());
    }
    let (tenants, kind, policy) = (listed(&member.tenants), member.kind.name, names::DELETION_POLICY);
    let message = format!(
        "waiting for {tenants}: deleting this {kind} would also delete their data in Cloudflare; annotate it with \
         {policy}: retain to delete the resource now and keep the {kind} in Cloudflare"
    );
    Err(Hold::new(Reason::InUse, message))
}

/// Fails while a resource that cannot be a successor asks for the object. It would get an empty one, or none.
pub(crate) fn ensure_not_wanted(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { snapshot, id, member, .. } = *task;
    let has_object = || !member.kind.hands_over() || successor::owned(snapshot, id, member).is_some();
    if member.wanted_by.is_empty() || !is_guarded(member) || !has_object() {
        return Ok(());
    }
    let (deletion, adoption) = (names::DELETION_POLICY, names::ADOPTION_POLICY);
    if let Some(parent) = member.kind.parent().filter(|_| !successor::is_irreplaceable(member.kind)) {
        let message = format!(
            "{} asks for the same object, but cannot replace it until its {} is Ready; to go on without it, annotate \
             this resource with {deletion}: retain to keep the object, or with {deletion}: delete",
            listed(&member.wanted_by),
            (member.kind.hooks.tenancy.applied_list)(&member.object.spec).map_or(parent.kind, |_| "list")
        );
        return Err(Hold::new(Reason::InUse, message));
    }
    let message = format!(
        "{} asks for the same object, and deleting it {}; to move it, annotate this resource with {deletion}: retain, \
         then that one with {adoption}: adopt; to destroy it, annotate this resource with {deletion}: delete",
        listed(&member.wanted_by),
        member.kind.deletion_warning.unwrap_or("breaks whatever uses its ID or token"),
    );
    Err(Hold::new(Reason::InUse, message))
}
