//! Keeps a deletion from destroying anything that does not belong to its resource alone.
//!
//! These guards need only the cluster's state. The shape looks for [losses](crate::shape::losses) in Cloudflare just
//! before the delete. It also looks for the object's own [data](protected_data) then. The deletion policy `delete` lifts all of
//! these guards.

use kinds::{Reason, names};
use model::{DeleteTask, Hold, Lookup, Member, Obstacle, is_guarded, listed};

use crate::ownership::successor;
use crate::shape::protected_data;

type Guard = fn(&DeleteTask<'_>) -> Result<(), Hold>;

/// The guards for an object that is not retained, in the order in which they are reported.
pub(crate) const BEFORE_READING: [Guard; 6] = [
    ensure_crd_was_read,
    ensure_no_tenants,
    ensure_host_stays_up,
    ensure_replacement_is_ready,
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
    if member.users.tenants.is_empty() {
        return Ok(());
    }
    let (tenants, kind, policy) = (listed(&member.users.tenants), member.kind.name, names::DELETION_POLICY);
    let message = format!(
        "waiting for {tenants}: deleting this {kind} would also delete their data in Cloudflare; annotate it with \
         {policy}: retain to delete the resource now and keep the {kind} in Cloudflare"
    );
    Err(Hold {
        obstacle: Obstacle::temporary_if(member.users.has_leaving_users),
        ..Hold::new(Reason::InUse, message)
    })
}

/// Fails while another resource asks for a load balancer. A new one must wait for the old one's name, and often for its pools,
/// so the host would be down in between.
fn ensure_host_stays_up(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { snapshot, id, member, .. } = *task;
    if member.is_wanted_balancer() && is_guarded(member) && successor::owned(snapshot, id, member).is_some() {
        return Err(protected_data::wanted(member));
    }
    Ok(())
}

/// Fails while a resource of another namespace asks for the object, but could not create a new one.
fn ensure_replacement_is_ready(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { snapshot, id, member, .. } = *task;
    let has_object = || !member.kind.hands_over() || successor::owned(snapshot, id, member).is_some();
    let Some(parent) = member.kind.parent() else { return Ok(()) };
    if member.users.wanted_by_unready.is_empty() || !is_guarded(member) || !has_object() {
        return Ok(());
    }
    let policy = names::DELETION_POLICY;
    let message = format!(
        "{} asks for the same object, but cannot replace it until its {} is Ready; to go on without it, annotate \
         this resource with {policy}: retain to keep the object, or with {policy}: delete",
        listed(&member.users.wanted_by_unready),
        (member.kind.hooks.tenancy.applied_list)(&member.object.spec).map_or(parent.kind, |_| "list")
    );
    Err(Hold::new(Reason::InUse, message))
}
