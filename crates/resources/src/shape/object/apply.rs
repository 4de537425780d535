//! Chooses the next step for a resource that is not being deleted: read its object and check that it owns it, or else get
//! one. `create` and `update` plan the writes.

use kinds::Reason;
use model::hold::Applied;
use model::{
    ApplyTask, CreateIntent, Hold, Observed, Proof, Step, access, hold_from_fault, host_claims, hosts,
    limits, policy, recently_written,
};
use serde_json::Value;

use super::adoption::adopt_replacement;
use super::create::acquire;
use super::delete::delete;
use super::fold::ensure_complete;
use super::rename::check_rename;
use super::{balancing, covered, neighbours, opening, parent_read, sub_resource};
use crate::ownership::claim::{self, ensure_owned, named};
use crate::ownership::creating::renew_after_clock_change;
use crate::ownership::patches::{claim, lacks_parent_finalizer, observe, renew_create_intent};
use crate::ownership::{clear_create_intent, duplicates, ensure_no_conflict};
use crate::shape::{singleton, upload};

/// Returns the step that brings the member's object closer to its spec.
pub(crate) fn step(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, .. } = *task;
    if let Some(step) = sub_resource::await_operation(snapshot, member)? {
        return Ok(step);
    }
    if !parent_read::has_tunnels(member)? {
        return Ok(Step::Reading);
    }
    let made = member.cloudflare.live.seen().filter(|_| member.progress.create.has_begun());
    let made = made.and_then(|live| member.kind.id_of(live));
    if let Some(external) = made.or_else(|| singleton::named_id(member, context)) {
        ensure_no_conflict(snapshot, id, external)?;
        claim::ensure_valid_id(member, external)?;
        match &member.cloudflare.live {
            Observed::Unread => return Ok(Step::Reading),
            Observed::Failed(fault) => {
                return Err(hold_from_fault(member, fault, &format!("read {}", named(member, external))));
            }
            Observed::Seen(live, _) => return owned(task, live, external),
            Observed::Absent(began) => recently_written(snapshot, id, *began)?,
        }
    }
    acquire(task)
}

/// Chooses the next step for a member whose Cloudflare object has been identified and read.
fn owned(task: &ApplyTask<'_>, live: &Value, external: &str) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    ensure_owned(member, context, desired, live, external)?;
    match sub_resource::with_hosts(member, live)? {
        Some(live) => access::ensure_host_granted(member, &live)?,
        None => return Ok(Step::Reading),
    }
    // An ID in a label gives no more right to a host than an adoption does.
    if member.kind.hosts.is_none() && !member.progress.create.has_begun() {
        host_claims::ensure_free(member, live)?;
    }
    if upload::is_replaced(member, live) {
        return adopt_replacement(member, external);
    }
    let claimed = member.kind.identity.label.is_none() || member.label() == Some(external);
    if policy::is_observed(member) {
        if lacks_parent_finalizer(member) {
            return Ok(observe(member, None, false));
        }
    } else if !member.object.has_finalizer() || !claimed {
        return Ok(claim(member, desired, external));
    } else if let Some(step) = resolve_create_intent(task, external)? {
        return Ok(step);
    }
    // Public access ends even while the other settings cannot be compared.
    if !hosts::is_withdrawing(member) || (member.kind.hooks.tenancy.withdraws)(live) {
        ensure_complete(member, live)?;
    }
    if let Some(why) = (member.kind.hooks.checks.unusable)(live) {
        match member.kind.second_read.map(|path| member.detail(path)) {
            Some(Observed::Unread) => return Ok(Step::Reading),
            Some(Observed::Seen(response, _)) if (member.kind.hooks.checks.is_usable)(response) => {}
            Some(Observed::Failed(fault)) => {
                return Err(hold_from_fault(member, fault, "read its configuration"));
            }
            _ => return Err(Hold::new(Reason::TerminalError, why)),
        }
    }
    if let Some(why) = (member.kind.hooks.checks.incompatible)(live) {
        return Err(Hold::new(member.kind.identity.conflict, why));
    }
    if let Some(step) = check_rename(task, live).map_err(|hold| neighbours::explain(task, hold))? {
        return Ok(step);
    }
    let update = if member.kind.content_routes().is_some() { upload::update } else { opening::update };
    match covered::update(task, |task| update(task, live, external))? {
        Step::Done => match (member.kind.hooks.checks.failing)(&member.object.spec, live) {
            Some((reason, why)) if reason.awaits_activation() => {
                Err(Hold { applied: Applied::All, ..Hold::new(reason, why) })
            }
            Some((reason, why)) => {
                let retry_after = Some(limits::POLL_INTERVAL_MAX);
                Err(Hold { retry_after, ..Hold::new(reason, why) })
            }
            None if !balancing::pending(task.snapshot, member).is_empty() => Ok(Step::Reading),
            None => parent_read::finish(member),
        },
        step => Ok(step),
    }
}

/// Handles a creating annotation left on a member that already has its object: deletes any duplicate that a delayed
/// create produced, and removes the annotation once no such create can take effect.
fn resolve_create_intent(task: &ApplyTask<'_>, external: &str) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, now } = *task;
    let Some(intent) = CreateIntent::of(&member.object) else { return Ok(None) };
    // A deletion needs the annotation to find a duplicate.
    if claim::awaits_status(member, external) || member.object.is_deleting() {
        return Ok(None);
    }
    // Where keys are unique and rename in place, the annotation has only been waiting for the status.
    if intent.is_harmless(desired) || member.kind.identity.renames && desired.rejects_duplicates {
        return Ok(Some(clear_create_intent(member)));
    }
    let began = match &member.cloudflare.found {
        Observed::Unread if member.progress.create.has_begun() => return Ok(None),
        Observed::Unread => return Ok(Some(Step::Reading)),
        Observed::Failed(fault) => {
            return Err(hold_from_fault(member, fault, "check for a duplicate from an earlier create"));
        }
        Observed::Seen(found, began) => {
            let duplicate = duplicates(snapshot, id, member, found, &intent, context)
                .find(|duplicate| duplicate != external);
            if let Some(duplicate) = duplicate {
                let proof = Proof::LateDuplicate(duplicate.clone());
                return Ok(Some(delete(member, context, &duplicate, proof)));
            }
            *began
        }
        Observed::Absent(began) => *began,
    };
    if intent.is_over(began) {
        return Ok(Some(clear_create_intent(member)));
    }
    Ok(renew_after_clock_change(&intent, now).map(|fresh| renew_create_intent(member, &fresh)))
}
