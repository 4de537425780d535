//! Finds the object that the deletion of a resource would delete, if the resource can prove that it is its own.

use cf_api::error::Class as ErrorClass;
use kinds::names;
use model::{CreateIntent, Hold, Member, Observed, ReadFault, access, hold_from_fault, is_id_of};
use serde_json::Value;

use crate::ownership::claim;

/// Identifies the Cloudflare object of a member that is being deleted.
pub(super) enum IdSource {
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
pub(super) fn named(member: &Member) -> Result<IdSource, Hold> {
    let recorded = member.recorded_id().map(str::to_owned);
    let claimed = member.kind.external_id(&member.object).map(str::to_owned);
    let intent = CreateIntent::of(&member.object);
    let id_to_verify = claim::id_to_verify(member);
    let is_seen_first = member.kind.is_seen_first() && claimed.is_some() && !member.progress.delete.done;
    if recorded == claimed && intent.is_none() && id_to_verify.is_none() && !is_seen_first {
        return Ok(IdSource::By(claimed, None));
    }
    if access::is_barred(member)? {
        return by_status(member, recorded, None);
    }
    let Some(external) = id_to_verify else { return Ok(IdSource::By(claimed, intent)) };
    if recorded.as_deref() == Some(external) {
        return Ok(if may_delete(member, &member.cloudflare.live, external)? {
            IdSource::By(claimed, intent)
        } else {
            IdSource::Unread
        });
    }
    match &member.cloudflare.live {
        _ if claim::ensure_valid_id(member, external).is_err() => by_status(member, recorded, intent),
        Observed::Unread => Ok(IdSource::Unread),
        Observed::Seen(live, _) if claim::matches_spec(member, live)? => Ok(IdSource::By(claimed, intent)),
        Observed::Failed(fault) if recorded.is_none() => {
            let what = format!("read the object {external:?} referenced by the ID label");
            Err(hold_from_fault(member, fault, &what))
        }
        // The labeled object does not match the spec, does not exist or cannot be read. Fall back to the status.
        Observed::Seen(..) | Observed::Absent(_) | Observed::Failed(_) => by_status(member, recorded, intent),
    }
}

/// Identifies the object by the ID in the status alone. If the kind requires a read before a delete, the object is
/// checked against the spec first.
fn by_status(
    member: &Member,
    recorded: Option<String>,
    intent: Option<CreateIntent>,
) -> Result<IdSource, Hold> {
    let is_seen_first = member.kind.is_seen_first() && !member.progress.delete.done;
    if let Some(external) = recorded.as_deref().filter(|_| is_seen_first)
        && !may_delete(member, &member.cloudflare.recorded, external)?
    {
        return Ok(IdSource::Unread);
    }
    Ok(IdSource::By(recorded, intent))
}

/// Returns whether the object recorded in the status may be deleted: `false` until it has been read, and an error if it
/// does not match the spec.
fn may_delete(member: &Member, look: &Observed<Value>, external: &str) -> Result<bool, Hold> {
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
    owned.filter(|external| !member.progress.delete.done && is_id_of(member.kind, external))
}
