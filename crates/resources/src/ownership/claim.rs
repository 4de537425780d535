//! Verifies that the Cloudflare ID in a resource's label or status refers to the object that its spec describes.
//!
//! Users can edit labels and statuses, and labels get copied along with manifests, so an ID alone does not always prove
//! ownership. The shapes act on the result of these checks.

use jiff::Timestamp;
use kinds::table::Traits;
use kinds::{Kind, Reason, names};
use model::{
    Claim, Context, CreateIntent, Desired, Hold, Labelled, Member, MemberId, Proof, Snapshot, access,
    context, holder, is_id_of, loose_key, policy, reading_context,
};
use serde_json::Value;

use crate::ownership::registration;

/// Checks that the object `external` belongs to the member.
///
/// If the ID is found only in the label, the object's parent and immutable fields must match the spec. If the kind's
/// whole key is immutable, an ID in the status gets the same check.
pub(crate) fn ensure_owned(
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
    live: &Value,
    external: &str,
) -> Result<(), Hold> {
    if !needs_verification(member, external) {
        return Ok(());
    }
    if has_key(member, context, desired, live) && registration::is_in_reach(member, context, live) {
        return Ok(());
    }
    let is = loose_key(member, live, &context.parents);
    if !member.kind.only_labelled(&member.object, external) {
        return Err(status_mismatch(member, live, external));
    }
    let label = member.kind.identity.label.unwrap_or_default();
    let message = format!(
        "label {label} refers to {external}, which is {is}, but the spec requires {}; remove the label to continue",
        desired.loose_key
    );
    Err(Hold::new(Reason::AdoptionMismatch, message))
}

/// Returns whether the object has the spec's key, or a former key of the member's object.
fn has_key(member: &Member, context: &Context<'_>, desired: &Desired, live: &Value) -> bool {
    let key = loose_key(member, live, &context.parents);
    key == desired.loose_key
        || Some(key) == CreateIntent::former_key(member, desired)
        || is_known_by_id(member, context, live)
}

/// Returns whether kflare itself has recorded the object for this resource, in the registry or for a Gateway, so that its key
/// need not match.
pub(crate) fn is_known_by_id(member: &Member, context: &Context<'_>, live: &Value) -> bool {
    let resource = &member.object;
    let is_of_gateway = member.kind.name == names::routing::TUNNEL_KIND
        && resource.label(names::gateway::TUNNEL_LABEL).is_some()
        && resource.annotation(names::ADOPT_ID).is_some_and(|id| member.kind.id_of(live) == Some(id));
    is_of_gateway || registration::is_own_with_other_key(member, live, &context.parents)
}

/// Returns whether the creating annotation must stay until the status describes the member's object. That is the case if
/// there is no ID label, if the spec can be given another key in the meantime, or if the status still describes an
/// earlier upload of the same name.
pub(crate) fn awaits_status(member: &Member, external: &str) -> bool {
    let identity = &member.kind.identity;
    (identity.label.is_none() || identity.renames) && !is_recorded(member, external)
        || member.cloudflare.live.seen().is_some_and(|live| is_newer_than_status(member, live))
}

/// Builds the hold for an ID in the status that refers to an object whose key does not match the spec.
pub(crate) fn status_mismatch(member: &Member, live: &Value, external: &str) -> Hold {
    let field = member.kind.identity.status.replace('/', ".");
    let is = reading_context(member).map(|context| loose_key(member, live, &context.parents));
    let message = format!(
        "status{field} records {external}, which is {} and does not match the spec, so kflare will not change or \
         delete it; correct the status, or annotate the resource with {}: retain to allow deleting the resource",
        is.unwrap_or_default(),
        names::DELETION_POLICY
    );
    Hold::new(Reason::AdoptionMismatch, message)
}

/// Returns whether the object must be checked against the spec, because its ID may have been edited to refer to another
/// object. An ID that this reconcile got from a create is as good as one in the status.
fn needs_verification(member: &Member, external: &str) -> bool {
    member.kind.is_seen_first()
        || member.kind.only_labelled(&member.object, external) && !member.progress.create.done
}

/// Rejects a label value that is not a valid Cloudflare ID. In a request path, such a value could address a different
/// endpoint.
pub(crate) fn ensure_valid_id(member: &Member, external: &str) -> Result<(), Hold> {
    if is_id_of(member.kind, external) || !member.kind.only_labelled(&member.object, external) {
        return Ok(());
    }
    let label = member.kind.identity.label.unwrap_or_default();
    let message =
        format!("label {label} is {external:?}, which is not a valid Cloudflare ID; remove the label");
    Err(Hold::new(Reason::AdoptionMismatch, message))
}

/// Returns whether the object's parent and immutable fields match the spec. If the spec is invalid, only the parent and
/// a name are compared. Fails if the parent or the token is unavailable: a shared list can show the object even then.
pub(crate) fn matches_spec(member: &Member, live: &Value) -> Result<bool, Hold> {
    let context = reading_context(member)?;
    let is_same = |desired: &Desired| has_key(member, &context, desired, live);
    let has_name =
        member.kind.name_id(&member.object).is_none_or(|name| member.kind.id_of(live) == Some(name));
    Ok(registration::is_in_reach(member, &context, live)
        && context::desired(member, &context).map_or(has_name, is_same))
}

/// Returns the object ID of a member that is being deleted, if the object must be read and checked first.
pub(crate) fn id_to_verify(member: &Member) -> Option<&str> {
    let external = member.kind.external_id(&member.object)?;
    let counts = access::is_barred(member) == Ok(false) && !member.progress.delete.done;
    (counts && needs_verification(member, external)).then_some(external)
}

/// Describes an object by its ID for a message. Mentions the label if it is the only source of the ID, since a user may
/// have edited it.
pub(crate) fn named(member: &Member, external: &str) -> String {
    let recorded = is_recorded(member, external);
    match member.kind.identity.label.filter(|label| !recorded && member.object.label(label) == Some(external))
    {
        Some(label) => format!("the object {external:?} referenced by label {label}"),
        None => format!("the object {external}"),
    }
}

pub(crate) fn is_recorded(member: &Member, external: &str) -> bool {
    member.recorded_id() == Some(external)
}

/// Returns the proof that the member owns `external`: the ID in its status, or else its ID label.
pub(crate) fn proof_of(member: &Member, external: &str) -> Proof {
    if is_recorded(member, external) {
        Proof::StatusId(external.to_owned())
    } else {
        Proof::ClaimLabel(external.to_owned())
    }
}

/// Fails if another resource of the same kind holds the claim on `external`. Callers check this first, so that a
/// conflict is reported ahead of other problems with the object.
pub(crate) fn ensure_no_conflict(snapshot: &Snapshot, id: &MemberId, external: &str) -> Result<(), Hold> {
    let member = snapshot.members.get(id).filter(|member| member.kind.identity.claims);
    let Some((member, claims)) = member.zip(snapshot.claims.get(external)) else { return Ok(()) };
    // Resources that exchange their objects have new labels, while their statuses still record the old IDs.
    let has_left = |claim: &Claim| {
        claim.label == Labelled::Other
            && claim.member.key.namespace == id.key.namespace
            && member.label() == Some(external)
            && member.recorded_id().is_some()
    };
    match holder(claims).filter(|other| *other != id && !policy::may_observe_beside(member, other)) {
        Some(other) if !claims.iter().any(|claim| claim.member == *other && has_left(claim)) => {
            Err(conflict(snapshot, id, other))
        }
        _ => Ok(()),
    }
}

/// Builds the hold for an object that the resource `other` already manages.
pub(crate) fn conflict(snapshot: &Snapshot, id: &MemberId, other: &MemberId) -> Hold {
    let kind = snapshot.members.get(id).map(|member| member.kind);
    let what = kind.map_or(Traits::PLAIN, Kind::traits).this;
    let may_clear = id.key.namespace == other.key.namespace;
    let advice = if may_clear {
        "change or delete one of the two resources".to_owned()
    } else {
        format!("change or delete this resource; {}", policy::how_to_move())
    };
    let reason = kind.map_or(Reason::AlreadyExists, |kind| kind.identity.conflict);
    Hold { may_clear, ..Hold::new(reason, format!("{other} already manages {what}; {advice}")) }
}

pub(crate) fn time(text: Option<&str>) -> Option<Timestamp> {
    text?.parse().ok()
}

/// Whether the object was created after the upload that the status records, so that it only has the same name.
pub(crate) fn is_newer_than_status(member: &Member, live: &Value) -> bool {
    let created = || time(live.pointer(member.kind.identity.created)?.as_str());
    time(member.kind.uploaded_at(&member.object))
        .is_some_and(|recorded| created().is_some_and(|created| created > recorded))
}
