//! Chooses the next step for a resource that is being deleted.
//!
//! It waits for dependent resources, deletes, retains or hands over the Cloudflare object, and then removes the
//! finalizer. Every planned delete carries a [`Proof`] that kflare owns the object.

use cf_api::error::Class as ErrorClass;
use jiff::Timestamp;
use kinds::table::Lifecycle;
use kinds::{Reason, names};
use serde_json::json;

use crate::decide::api_error::hold_from_fault;
use crate::decide::guards;
use crate::decide::lifecycle::{await_create, delete, duplicates};
use crate::decide::patches::patch;
use crate::limits;
use crate::model::act::{Proof, Write};
use crate::model::context::{self, Context, Teardown};
use crate::model::create_intent::CreateIntent;
use crate::model::hold::Hold;
use crate::model::request::is_id_of;
use crate::model::snapshot::{Member, Observed, ReadFault, Snapshot, holder};
use crate::model::step::Step;
use crate::model::unit::MemberId;
use crate::model::{access, policy};
use crate::ownership::claim::proof_of;
use crate::ownership::sharing::{self, DeletionOwner};
use crate::ownership::{claim, protection, successor};
use crate::shape::{ruleset, upload};

/// Returns the next step for a member that is being deleted.
pub(crate) fn step(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    now: Timestamp,
) -> Result<Step, Hold> {
    if !member.object.has_finalizer() {
        return Ok(Step::Ended);
    }
    policy::ensure_valid_management(member)?;
    if let Some(step) = successor::hand_over(snapshot, id, member) {
        return Ok(step);
    }
    // Dependents keep working while the object stays, unless they need a Secret that is deleted with the resource.
    if guards::is_deleted_with_crd(snapshot, member)
        && (member.kind.issued.is_none() || member.dependents.is_empty())
    {
        return Ok(release(member));
    }
    if !member.dependents.is_empty() {
        let (dependents, kind) = (listed(&member.dependents), member.kind.name);
        let message = format!(
            "waiting for {dependents}; the deletion continues once nothing uses this {kind}; to keep their objects, \
             annotate them with {}: retain before you delete them",
            names::DELETION_POLICY
        );
        return Err(Hold::new(Reason::InUse, message));
    }
    if member.kind.lifecycle == Lifecycle::Observed {
        return Ok(protection::unprotect(member)?.unwrap_or_else(|| release(member)));
    }
    if policy::is_observed(member) {
        return Ok(release(member));
    }
    let context = match context::for_deletion(member) {
        Teardown::ParentGone => return Ok(release(member)),
        Teardown::Able(context) => Ok(context),
        Teardown::Held(hold) => Err(hold),
    };
    if policy::retains_object(member, snapshot.deletion_default)? {
        return Ok(release(member));
    }
    if sharing::share(id, member, snapshot.deletion_default)? == DeletionOwner::Others {
        return Ok(release(member));
    }
    guards::BEFORE_READING.iter().try_for_each(|guard| guard(snapshot, id, member, now))?;
    if member.kind.shape.ruleset().is_some() {
        return ruleset::delete(snapshot, id, member, &context?, now);
    }
    let (owned, mark) = match named(member)? {
        IdSource::By(owned, mark) => (owned, mark),
        // If the read is impossible, for example because the token is missing, report that instead.
        IdSource::Unread => return context.map(|_| Step::Reading),
    };
    if owned.is_none() && mark.is_none() {
        return Ok(release(member));
    }
    let context = context?;
    match (owned, mark) {
        (Some(external), _) if !member.progress.deleted => match &member.progress.hidden {
            None => match leaves_grant(member, &external)? {
                Some(step) => Ok(step),
                None => delete_owned(snapshot, id, member, &context, &external, now),
            },
            Some(hold) => hidden(member, &external, hold),
        },
        (owned, Some(mark)) if !is_last(member, &context, &mark, owned.as_deref()) => {
            delete_unrecorded(snapshot, id, member, &context, &mark, now)
        }
        _ => Ok(release(member)),
    }
}

/// Keeps a member of a Zone in another namespace from deleting an object that is no longer at one of its hostnames.
fn leaves_grant(member: &Member, external: &str) -> Result<Option<Step>, Hold> {
    if access::parent_namespace(member).is_none() {
        return Ok(None);
    }
    match &member.live {
        _ if member.external_id() != Some(external) || !is_id_of(member.kind, external) => {
            Ok(Some(release(member)))
        }
        Observed::Unread => Ok(Some(Step::Reading)),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, "read the object before deleting it")),
        Observed::Absent(_) => Ok(None),
        Observed::Seen(live, _) => match access::ensure_host_granted(member, live) {
            Err(hold) if hold.reason == Reason::ZoneReferenceNotAllowed => Ok(Some(release(member))),
            granted => granted.map(|()| None),
        },
    }
}

/// Identifies the Cloudflare object of a member that is being deleted.
enum IdSource {
    /// The object's ID and the creating annotation, where present and trusted.
    By(Option<String>, Option<CreateIntent>),
    /// The object that the label or the status refers to must be read first.
    Unread,
}

/// Determines which Cloudflare object a member that is being deleted refers to.
///
/// Outside the account's allowed namespaces only the status is trusted, because users can point labels and annotations
/// at objects they have no access to. Elsewhere, an ID found only in the label is trusted if the object's immutable
/// fields match the spec. If the kind's whole key is immutable, an ID in the status gets the same check.
fn named(member: &Member) -> Result<IdSource, Hold> {
    let recorded = member.object.status_str(member.kind.identity.status).map(str::to_owned);
    let claimed = member.kind.external_id(&member.object).map(str::to_owned);
    let mark = CreateIntent::of(&member.object);
    let id_to_verify = claim::id_to_verify(member);
    let is_seen_first = member.kind.is_seen_first() && claimed.is_some() && !member.progress.deleted;
    if recorded == claimed && mark.is_none() && id_to_verify.is_none() && !is_seen_first {
        return Ok(IdSource::By(claimed, None));
    }
    if context::is_barred(member)? {
        return by_status(member, recorded, None);
    }
    let Some(external) = id_to_verify else { return Ok(IdSource::By(claimed, mark)) };
    if recorded.as_deref() == Some(external) {
        return Ok(if may_delete(member, &member.live, external)? {
            IdSource::By(claimed, mark)
        } else {
            IdSource::Unread
        });
    }
    match &member.live {
        _ if claim::ensure_valid_id(member, external).is_err() => by_status(member, recorded, mark),
        Observed::Unread => Ok(IdSource::Unread),
        Observed::Seen(live, _) if claim::matches_spec(member, live)? => Ok(IdSource::By(claimed, mark)),
        Observed::Failed(fault) if recorded.is_none() => {
            let what = format!("read the object {external:?} referenced by the ID label");
            Err(hold_from_fault(member, fault, &what))
        }
        // The labeled object does not match the spec, does not exist or cannot be read. Fall back to the status.
        Observed::Seen(..) | Observed::Absent(_) | Observed::Failed(_) => by_status(member, recorded, mark),
    }
}

/// Identifies the object by the ID in the status alone. If the kind requires a read before a delete, the object is
/// checked against the spec first.
fn by_status(
    member: &Member,
    recorded: Option<String>,
    mark: Option<CreateIntent>,
) -> Result<IdSource, Hold> {
    let is_seen_first = member.kind.is_seen_first() && !member.progress.deleted;
    if let Some(external) = recorded.as_deref().filter(|_| is_seen_first)
        && !may_delete(member, &member.recorded, external)?
    {
        return Ok(IdSource::Unread);
    }
    Ok(IdSource::By(recorded, mark))
}

/// Returns whether the object recorded in the status may be deleted: `false` until it has been read, and an error if it
/// does not match the spec.
fn may_delete(member: &Member, look: &Observed<serde_json::Value>, external: &str) -> Result<bool, Hold> {
    match look {
        // An invalid ID refers to no object. The delete step reports the error.
        _ if !is_id_of(member.kind, external) => Ok(true),
        Observed::Unread => Ok(false),
        Observed::Seen(live, _) if claim::matches_spec(member, live)? => Ok(true),
        Observed::Seen(live, _) => Err(claim::status_mismatch(member, live, external)),
        Observed::Absent(_) => Ok(true),
        // The object was already checked before an earlier delete that got no response. Repeating the delete leads to
        // `hidden`, which tells a deleted object from one that the token cannot see.
        Observed::Failed(ReadFault::Api(error))
            if error.class() == ErrorClass::Forbidden
                && member.object.annotation(names::DELETING) == Some(external) =>
        {
            Ok(true)
        }
        Observed::Failed(fault) => {
            Err(hold_from_fault(member, fault, &format!("read {external} before deleting it")))
        }
    }
}

/// Returns the ID of the object that the member's deletion would delete, once that is known.
pub(crate) fn object_to_delete(member: &Member) -> Option<String> {
    let Ok(IdSource::By(owned, _)) = named(member) else { return None };
    owned.filter(|external| !member.progress.deleted && is_id_of(member.kind, external))
}

/// Returns the ID recorded in the status, if the deletion is waiting for a read of the object.
pub(crate) fn status_id_to_read(member: &Member) -> Option<&str> {
    let waits = matches!(named(member), Ok(IdSource::Unread));
    member
        .object
        .status_str(member.kind.identity.status)
        .filter(|external| waits && is_id_of(member.kind, external))
}

/// Returns whether the completed delete also removed the object that the creating annotation describes.
///
/// That requires a key that Cloudflare keeps unique, and the deleted ID, if known, must be the one in the ID label. An
/// ID found only in the status belongs to an object that predates the annotation.
fn is_last(member: &Member, context: &Context<'_>, mark: &CreateIntent, owned: Option<&str>) -> bool {
    let label = member.kind.identity.label.and_then(|label| member.object.label(label));
    let of_mark = owned.is_none() || label.is_some() && label == owned;
    member.progress.deleted
        && of_mark
        && context::desired(member, context).is_ok_and(|desired| mark.is_harmless(desired))
}

/// Plans the delete of the member's object. If another resource holds the claim on it, or someone else has replaced it,
/// only removes the finalizer.
fn delete_owned(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    context: &Context<'_>,
    external: &str,
    now: Timestamp,
) -> Result<Step, Hold> {
    let claims = snapshot.claims.get(external).filter(|_| member.kind.identity.claims);
    if claims.and_then(|claims| holder(claims)).is_some_and(|other| other != id) {
        return Ok(release(member));
    }
    if member.live.seen().or(member.recorded.seen()).is_some_and(|live| upload::is_replaced(member, live)) {
        return Ok(release(member));
    }
    if let Some(step) = guards::ensure_nothing_else_is_lost(snapshot, member, now)? {
        return Ok(step);
    }
    if member.kind.routes.absent_is_forbidden && member.object.annotation(names::DELETING) != Some(external) {
        return Ok(mark_deleting(member, external));
    }
    Ok(delete(member, context, external, proof_of(member, external)))
}

/// Writes the deleting annotation before the delete is sent.
///
/// For some kinds Cloudflare answers 403 for an object that has been deleted. After a restart, only this annotation
/// lets kflare tell that response from a missing permission.
fn mark_deleting(member: &Member, external: &str) -> Step {
    let body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "annotations": {names::DELETING: external},
    }});
    Step::Kubernetes(Write::AnnotateDeleting, patch(member, body))
}

pub(crate) fn unmark_deleting(member: &Member) -> Step {
    let body = json!({"metadata": {"annotations": {names::DELETING: null}}});
    Step::Kubernetes(Write::UpdateAnnotations, patch(member, body))
}

/// Handles a delete that Cloudflare rejected with an error that can mean either "already deleted" or "not visible to
/// this token".
///
/// The object counts as deleted only if kflare sent an earlier delete that got no response and a lookup by name does
/// not return the object. A rejected first delete proves nothing, and neither does an error for a new token or object
/// that may still be propagating. A 403 alone never makes kflare abandon an object.
fn hidden(member: &Member, external: &str, hold: &Hold) -> Result<Step, Hold> {
    if member.progress.annotated_deleting {
        let noted = member.object.annotation(names::DELETING).is_some();
        return if noted { Ok(unmark_deleting(member)) } else { Err(hold.clone()) };
    }
    let is_it = |object: &serde_json::Value| {
        object.pointer(member.kind.identity.wire).and_then(serde_json::Value::as_str) == Some(external)
    };
    match &member.found {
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
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    context: &Context<'_>,
    mark: &CreateIntent,
    now: Timestamp,
) -> Result<Step, Hold> {
    let began = match &member.found {
        Observed::Unread => return Ok(Step::Reading),
        Observed::Failed(fault) => {
            return Err(hold_from_fault(member, fault, "look up the object to delete"));
        }
        Observed::Absent(began) => *began,
        Observed::Seen(found, began) => {
            if let Some(own) = duplicates(snapshot, id, member, found, mark, context).next() {
                return Ok(delete(member, context, &own, Proof::CreateIntent(own.clone())));
            }
            *began
        }
    };
    if mark.is_over(began) { Ok(release(member)) } else { await_create(member, mark, now) }
}

/// Removes kflare's finalizer. The patch is conditional on `resourceVersion`, because a merge patch replaces the whole
/// list.
pub(crate) fn release(member: &Member) -> Step {
    let others: Vec<&String> =
        member.object.metadata.finalizers.iter().filter(|finalizer| *finalizer != names::FINALIZER).collect();
    let body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "finalizers": if others.is_empty() { serde_json::Value::Null } else { json!(others) },
    }});
    Step::Kubernetes(Write::Release, patch(member, body))
}

/// Joins names for a message, shortening a long list with "and N more".
#[must_use]
pub fn listed(names: &[String]) -> String {
    let shown = names.iter().take(limits::NAMES_SHOWN).map(String::as_str).collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(limits::NAMES_SHOWN) {
        0 => shown,
        more => format!("{shown} and {more} more"),
    }
}
