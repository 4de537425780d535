//! Chooses the next step for a resource that is being deleted.
//!
//! It waits for dependent resources, deletes, retains or hands over the Cloudflare object, and then removes the
//! finalizer. The kind's shape plans the delete.

use kinds::table::Lifecycle;
use kinds::{Kind, Reason, names};
use model::kept_objects::Cause;
use model::{DeleteTask, Hold, Observed, Obstacle, Step, Teardown, Write, context, lag, listed, policy};

use crate::decide::guards;
use crate::ownership::patches::release;
use crate::ownership::sharing::{self, DeletionOwner};
use crate::ownership::{issued_secret, keeping, only_copy, protection, registration, successor};
use crate::shape;

/// Returns the next step for a member that is being deleted.
pub(crate) fn step(task: &DeleteTask<'_>) -> Result<Step, Hold> {
    match object_step(task)? {
        Step::Kubernetes(Write::Release, _) => let_go(task, keeping::cause_of_release(task)),
        step => Ok(step),
    }
}

/// Returns the next step towards the removal of the finalizer. With a `cause`, kflare remembers the object that stays.
pub(crate) fn let_go(task: &DeleteTask<'_>, cause: Option<Cause>) -> Result<Step, Hold> {
    if let Some(cause) = cause
        && let Some(step) = keeping::remember(task, cause)?
    {
        return Ok(step);
    }
    let first = issued_secret::discard(task.member)?.or_else(|| registration::withdraw_entries(task.member));
    Ok(first.unwrap_or_else(|| release(task.member)))
}

fn object_step(task: &DeleteTask<'_>) -> Result<Step, Hold> {
    let DeleteTask { snapshot, id, member, .. } = *task;
    if !member.object.has_finalizer() {
        return Ok(Step::Ended);
    }
    policy::ensure_valid_management(member)?;
    if let Some(step) = successor::hand_over(snapshot, id, member) {
        return Ok(step);
    }
    // Dependents keep working while the object stays, unless they need a Secret that is deleted with the resource.
    // A token can be revoked only while its account exists.
    if policy::is_deleted_with_crd(snapshot, member)
        && !(member.kind.secret.is_some() && member.users.has_dependent_credential)
        && (member.kind.issued.is_none_or(|row| row.once.is_some()) || member.users.dependents.is_empty())
    {
        return Ok(release(member));
    }
    if !member.users.dependents.is_empty() {
        return wait_for_dependents(task);
    }
    if member.kind.lifecycle == Lifecycle::Observed {
        if let Some(step) = registration::last_update(member) {
            return Ok(step);
        }
        return Ok(protection::unprotect(member)?.unwrap_or_else(|| release(member)));
    }
    if policy::is_observed(member) || member.kind.lifecycle == Lifecycle::Publishing {
        return Ok(release(member));
    }
    let context = match context::for_deletion(member) {
        Teardown::ParentGone => return Ok(release(member)),
        Teardown::Able(context) => Ok(context),
        Teardown::Held(hold) => Err(hold),
    };
    // No policy, guard or other resource keeps a token alive.
    if member.kind.traits().is_credential {
        return (shape::of(member.kind).delete)(task, context);
    }
    if policy::retains_object(member, snapshot.deletion_default)? {
        return Ok(release(member));
    }
    if sharing::share(id, member, snapshot.deletion_default)? == DeletionOwner::Others {
        return Ok(release(member));
    }
    if let Some(step) = shape::failover::before_deletion(task, context.as_ref().ok())? {
        return Ok(step);
    }
    if context.is_ok()
        && !member.progress.delete.done
        && shape::guarded_for_others(snapshot, member).is_some()
    {
        match member.cloudflare.live {
            Observed::Unread => return Ok(Step::Reading),
            Observed::Absent(began) => {
                lag::recently_written(snapshot, id, began)?;
                return Ok(only_copy::discard(member)?.unwrap_or_else(|| release(member)));
            }
            Observed::Seen(..) | Observed::Failed(_) => {}
        }
    }
    guards::BEFORE_READING.iter().try_for_each(|guard| guard(task))?;
    if member.progress.delete.done
        && let Some(step) = only_copy::discard(member)?
    {
        return Ok(step);
    }
    (shape::of(member.kind).delete)(task, context)
}

/// Whether all that refer to a resource of this kind keep working without it, because they keep its ID and need no Secret.
fn is_used_by_id(kind: &Kind) -> bool {
    let all = kinds::KINDS.iter().flat_map(|other| other.references);
    let references = Vec::from_iter(all.filter(|reference| reference.kind == kind.name));
    kind.issued.is_none()
        && !references.is_empty()
        && references.iter().all(|reference| reference.keeps_last_id)
}

/// Holds a member that others use, unless they have no use for its object or wait for another resource to adopt it.
fn wait_for_dependents(task: &DeleteTask<'_>) -> Result<Step, Hold> {
    let DeleteTask { snapshot, id, member, .. } = *task;
    let obstacle = Obstacle::temporary_if(member.users.has_leaving_users);
    // Those that a revert has brought back need the resource to go, so that its manifest can be applied again.
    let can_spare_it =
        member.users.new_dependents == member.users.dependents.len() || is_used_by_id(member.kind);
    let is_reverted = can_spare_it && keeping::cause_of_release(task).is_some();
    if is_reverted || successor::is_foreign(member) {
        return Ok(release(member));
    }
    if member.users.former_dependents == member.users.dependents.len() && !member.users.wanted_by.is_empty() {
        if policy::retains_object(member, snapshot.deletion_default)? {
            return Ok(release(member));
        }
        // The dependents let go only once the other resource has an object.
        if policy::is_guarded(member) && successor::owned(snapshot, id, member).is_some() {
            return Err(Hold { obstacle, ..shape::protected_data::wanted(member) });
        }
    }
    let (dependents, kind) = (listed(&member.users.dependents), member.kind.name);
    let message = format!(
        "waiting for {dependents}; the deletion continues once nothing uses this {kind}; to keep their objects, \
         annotate them with {}: retain before you delete them",
        names::DELETION_POLICY,
    );
    Err(Hold { obstacle, ..Hold::new(Reason::InUse, message) })
}
