//! Coordinates resources that share one Cloudflare object, such as two Zones in different namespaces for the same
//! domain.
//!
//! Each of them may have dependent resources, so the object is deleted only with the last one. If their specs disagree,
//! the oldest resource wins. The delete itself is planned in `deletion`.

use kinds::{Reason, names};
use model::{Deletion, FieldDiff, Hold, Lookup, Member, MemberId, Obstacle, access, listed, parents, policy};

/// The resource that is responsible for deleting a shared object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DeletionOwner {
    /// This member deletes the object now.
    Mine,
    /// Another resource deletes the object. It is also being deleted, and waits until this member is gone.
    Others,
}

/// Decides whether a member that is being deleted may delete its object, leaves that to another resource, or must wait.
pub(crate) fn share(id: &MemberId, member: &Member, default: Deletion) -> Result<DeletionOwner, Hold> {
    let (mut waits, mut is_temporary) = (Vec::new(), false);
    for (other, sharer) in &member.related.sharers {
        // A resource that cannot be read may still use the object, so wait for it.
        let Some(sharer) = sharer.found() else {
            waits.push(other.to_string());
            is_temporary = true;
            continue;
        };
        if !shares_object(member, sharer) {
            continue;
        }
        let takes_it = sharer.object.is_deleting()
            && sharer.object.has_finalizer()
            && policy::retains_object(sharer, default) == Ok(false);
        if takes_it && order(other, sharer) < order(id, member) {
            return Ok(DeletionOwner::Others);
        }
        if takes_it || !sharer.object.is_deleting() || !sharer.users.dependents.is_empty() {
            waits.push(other.to_string());
            is_temporary |= sharer.object.is_deleting();
        }
    }
    if waits.is_empty() {
        return Ok(DeletionOwner::Mine);
    }
    let (waits, policy, kind) = (listed(&waits), names::DELETION_POLICY, member.kind.name);
    let message = format!(
        "waiting for {waits}: the {kind} in Cloudflare is shared and is deleted only with its last resource; annotate \
         this resource with {policy}: retain to delete it now and keep the {kind} in Cloudflare"
    );
    Err(Hold { obstacle: Obstacle::temporary_if(is_temporary), ..Hold::new(Reason::InUse, message) })
}

/// Fails if an older resource that shares the object specifies a different value for a field in `diffs`.
///
/// Otherwise the two would overwrite each other forever, and every change of a zone's plan is billed. The newer
/// resource is held until the specs agree.
pub(crate) fn ensure_specs_agree(id: &MemberId, member: &Member, diffs: &[FieldDiff]) -> Result<(), Hold> {
    let sharers = member.related.sharers.iter().filter_map(|(other, sharer)| Some((other, sharer.found()?)));
    let external = member.kind.external_id(&member.object);
    let older = sharers.filter(|(other, sharer)| {
        let object = &sharer.object;
        let named = [sharer.kind.external_id(object), object.status_str(sharer.kind.identity.status)];
        named.contains(&external)
            && !object.is_deleting()
            && !policy::is_observed(sharer)
            && shares_object(member, sharer)
            && order(other, sharer) < order(id, member)
    });
    for (other, sharer) in older {
        let says = |diff: &&FieldDiff| {
            let said = sharer.object.spec.get(diff.field).filter(|said| !said.is_null());
            said.is_some_and(|said| Some(said) != member.object.spec.get(diff.field))
        };
        if let Some(diff) = diffs.iter().find(says) {
            let (field, said) = (diff.field, &sharer.object.spec[diff.field]);
            let message = format!(
                "{other} manages the same object, is older and sets spec.{field} to {said}; use the same value in \
                 both resources, or remove {field} from this one"
            );
            return Err(Hold::new(member.kind.identity.conflict, message));
        }
    }
    Ok(())
}

/// Returns the sort key among resources that share an object: age, then name. If several are being deleted, the first
/// deletes the object after the others are gone, because Cloudflare would reject a second delete.
fn order<'m>(id: &'m MemberId, member: &Member) -> (Option<jiff::Timestamp>, &'m MemberId) {
    (member.object.metadata.creation_timestamp, id)
}

/// Returns whether `sharer` may refer to the member's object.
///
/// This is `false` only if its account is missing or different, or if its only link to the object is a label in a
/// namespace that is not allowed to use the account.
fn shares_object(member: &Member, sharer: &Member) -> bool {
    let account = match &sharer.related.account {
        Lookup::Found(account) => account,
        Lookup::Missing => return false,
        Lookup::Unread | Lookup::Unknown(_) => return true,
    };
    let ours = member.related.account.found().and_then(|account| parents::account_id(account));
    let is_ours = parents::account_id(account).is_none_or(|theirs| ours.is_none_or(|ours| ours == theirs));
    let shared = member.kind.external_id(&member.object);
    let is_recorded = shared.is_some() && sharer.recorded_id() == shared;
    let is_barred =
        || matches!(access::allowed(sharer, account), Err(hold) if hold.reason == Reason::AccountNotAllowed);
    is_ours && (is_recorded || !is_barred())
}
