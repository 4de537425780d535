//! Finds and deletes the object of a resource that is being deleted. Every planned delete carries a [`Proof`] that kflare
//! owns the object.

use cf_api::request::Method;
use kinds::table::Shape;
use kinds::{Reason, names};
use model::request::request;
use model::{
    Context, CreateIntent, DeleteTask, Hold, Member, Observed, Planned, Proof, Step, Write, access, context,
    hold_from_fault, hosts, is_id_of, lag, unusable_id,
};
use serde_json::Value;

use super::doomed::{IdSource, named};
use super::{entries, losses, replace, sub_resource};
use crate::ownership::patches::annotate_deleting;
use crate::ownership::{await_create, clear_deleting, connector, duplicates, proof_of, release};
use crate::shape::{singleton, upload};

/// Returns the step that deletes the object, or removes the finalizer once nothing is left to delete.
pub(crate) fn step(task: &DeleteTask<'_>, context: Result<Context<'_>, Hold>) -> Result<Step, Hold> {
    let DeleteTask { member, .. } = *task;
    let (owned, intent) = match named(member)? {
        IdSource::By(owned, intent) => (owned, intent),
        // If the read is impossible, for example because the token is missing, report that instead.
        IdSource::Unread => return context.map(|_| Step::Reading),
    };
    if owned.is_none() && intent.is_none() {
        return Ok(release(member));
    }
    let context = context?;
    match (owned, intent) {
        (Some(external), _) if !member.progress.delete.done => match &member.progress.delete.hidden {
            None => match leaves_grant(member, &external)? {
                Some(step) => Ok(step),
                None => delete_owned(task, &context, &external),
            },
            Some(hold) => hidden(member, &external, hold),
        },
        (owned, Some(intent)) if !is_last(member, &context, &intent, owned.as_deref()) => {
            delete_unrecorded(task, &context, &intent)
        }
        _ => Ok(release(member)),
    }
}

/// Keeps a member of a Zone in another namespace from deleting an object that is no longer at one of its hostnames, and
/// any member from deleting one that another tool has taken over.
fn leaves_grant(member: &Member, external: &str) -> Result<Option<Step>, Hold> {
    if !access::depends_on_object(member) {
        return Ok(None);
    }
    match &member.cloudflare.live {
        _ if member.external_id() != Some(external) || !is_id_of(member.kind, external) => {
            Ok(Some(release(member)))
        }
        Observed::Unread => Ok(Some(Step::Reading)),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, "read the object before deleting it")),
        Observed::Absent(_) => Ok(None),
        Observed::Seen(live, _) if hosts::is_own_list(member, live) => Ok(None),
        Observed::Seen(live, _) if (member.kind.hooks.checks.incompatible)(live).is_some() => {
            Ok(Some(release(member)))
        }
        Observed::Seen(live, _) if member.kind.hosts.is_some() => {
            let Some(live) = &sub_resource::with_hosts(member, live)? else { return Ok(Some(Step::Reading)) };
            Ok((!hosts::may_delete(member, live)?).then(|| release(member)))
        }
        Observed::Seen(live, _) => match access::ensure_host_granted(member, live) {
            Err(hold) if hold.reason == Reason::ZoneReferenceNotAllowed => Ok(Some(release(member))),
            granted => granted.map(|()| None),
        },
    }
}

/// Returns the ID recorded in the status, if the deletion is waiting for a read of the object.
pub(crate) fn status_id_to_read(member: &Member) -> Option<&str> {
    let waits = matches!(named(member), Ok(IdSource::Unread));
    member.recorded_id().filter(|external| waits && is_id_of(member.kind, external))
}

/// Returns whether the completed delete also removed the object that the creating annotation describes.
///
/// That requires a key that Cloudflare keeps unique, and the deleted ID, if known, must be the one in the ID label. An
/// ID found only in the status belongs to an object that predates the annotation.
fn is_last(member: &Member, context: &Context<'_>, intent: &CreateIntent, owned: Option<&str>) -> bool {
    let label = member.kind.identity.label.and_then(|label| member.object.label(label));
    let of_intent = owned.is_none() || label.is_some() && label == owned;
    member.progress.delete.done
        && of_intent
        && context::desired(member, context).is_ok_and(|desired| intent.is_harmless(desired))
}

/// Plans the delete of the member's object. If another resource holds the claim on it, or someone else has replaced it,
/// only removes the finalizer.
fn delete_owned(task: &DeleteTask<'_>, context: &Context<'_>, external: &str) -> Result<Step, Hold> {
    let DeleteTask { snapshot, id, member, .. } = *task;
    if member.kind.identity.claims && snapshot.other_holder(id, external).is_some() {
        return Ok(release(member));
    }
    let is_foreign = |live: &Value| {
        upload::is_replaced(member, live)
            || member.kind.id_of(live) == Some(external)
                && (member.kind.hooks.checks.incompatible)(live).is_some()
    };
    if member.cloudflare.live.seen().or(member.cloudflare.recorded.seen()).is_some_and(is_foreign) {
        return Ok(release(member));
    }
    if let (Observed::Absent(began), true) = (&member.cloudflare.live, member.kind.fails_if_absent) {
        return lag::recently_written(snapshot, id, *began).map(|()| release(member));
    }
    if let Some(step) = losses::ensure_nothing_else_is_lost(task)? {
        return Ok(step);
    }
    connector::ensure_stopped(member)?;
    replace::ensure_no_gap(task)?;
    if let Some(step) = entries::removal(member, context, external, None)? {
        return Ok(step);
    }
    if member.kind.routes.absent_is_forbidden && member.object.annotation(names::DELETING) != Some(external) {
        return Ok(annotate_deleting(member, external));
    }
    let step = delete(member, context, external, proof_of(member, external));
    // A read that shows nothing to reset may predate kflare's last write.
    if let (Step::Kubernetes(..), Observed::Seen(_, began) | Observed::Absent(began)) =
        (&step, &member.cloudflare.live)
        && snapshot.memory.written.contains_key(id)
    {
        lag::recently_written(snapshot, id, *began)?;
    }
    Ok(step)
}

/// Handles a delete that Cloudflare rejected with an error that can mean either "already deleted" or "not visible to
/// this token".
///
/// The object counts as deleted only if kflare sent an earlier delete that got no response and a lookup by name does
/// not return the object. A rejected first delete proves nothing, and neither does an error for a new token or object
/// that may still be propagating. A 403 alone never makes kflare abandon an object.
fn hidden(member: &Member, external: &str, hold: &Hold) -> Result<Step, Hold> {
    if member.progress.delete.annotated {
        let noted = member.object.annotation(names::DELETING).is_some();
        return if noted { Ok(clear_deleting(member)) } else { Err(hold.clone()) };
    }
    let is_it = |object: &Value| member.kind.id_of(object) == Some(external);
    match &member.cloudflare.found {
        _ if member.is_young => Err(hold.clone()),
        Observed::Unread => Ok(Step::Reading),
        Observed::Absent(_) => Ok(release(member)),
        Observed::Seen(found, _) if !found.iter().any(is_it) => Ok(release(member)),
        Observed::Seen(..) | Observed::Failed(_) => Err(hold.clone()),
    }
}

/// Deletes any object produced by a create whose result was never recorded. If none is found, waits until the create
/// can no longer take effect and checks again.
fn delete_unrecorded(
    task: &DeleteTask<'_>,
    context: &Context<'_>,
    intent: &CreateIntent,
) -> Result<Step, Hold> {
    let DeleteTask { snapshot, id, member, now } = *task;
    let began = match &member.cloudflare.found {
        Observed::Unread => return Ok(Step::Reading),
        Observed::Failed(fault) => {
            return Err(hold_from_fault(member, fault, "look up the object to delete"));
        }
        Observed::Absent(began) => *began,
        Observed::Seen(found, began) => {
            if let Some(own) = duplicates(snapshot, id, member, found, intent, context).next() {
                return Ok(delete(member, context, &own, Proof::CreateIntent(own.clone())));
            }
            *began
        }
    };
    if intent.is_over(began) { Ok(release(member)) } else { await_create(member, intent, now) }
}

/// Plans the delete of one object, or the request that must precede it. A singleton document is reset instead.
pub(crate) fn delete(member: &Member, context: &Context<'_>, external: &str, proof: Proof) -> Step {
    if let Shape::Singleton(shape) = &member.kind.shape {
        let reset = singleton::reset(member, context, shape, external, proof);
        return reset.unwrap_or_else(|| release(member));
    }
    let (path, write) = match member.kind.routes.before_delete.filter(|_| !member.progress.delete.cleared) {
        Some(before) => (before.path, Write::BeforeDelete(external.to_owned(), before.doing)),
        None => (member.kind.routes.item, Write::Delete(external.to_owned())),
    };
    let Some(call) = request(Method::Delete, path, context, external) else {
        return Step::Held(unusable_id(external));
    };
    Step::Cloudflare(
        context.cred.clone(),
        vec![Planned { batchable: matches!(write, Write::Delete(_)), write, call, why: Vec::new(), proof }],
    )
}
