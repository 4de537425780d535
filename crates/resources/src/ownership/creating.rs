//! Acts on a resource's creating annotation: finds the objects that its create may have produced, waits for a create that
//! may still take effect, and takes back the annotation of one that had none.

use jiff::Timestamp;
use kinds::Reason;
use model::{
    Context, CreateIntent, Hold, Intent, Member, MemberId, Snapshot, Step, access, context, full_key,
};
use serde_json::Value;

use crate::ownership::fingerprint::{fingerprint_for, fingerprint_of_create, without_chosen_values};
use crate::ownership::patches::{clear_create_intent, renew_create_intent};
use crate::ownership::registration;

/// Returns the IDs of the objects that the create recorded in `intent` may have produced and that no other resource
/// claims.
///
/// An object qualifies only if its key, creation time and fingerprint all match. A difference in any field that the
/// create set or left at a known default means that something else created the object.
pub(crate) fn duplicates<'f>(
    snapshot: &'f Snapshot,
    id: &'f MemberId,
    member: &'f Member,
    found: &'f [Value],
    intent: &'f CreateIntent,
    context: &'f Context<'_>,
) -> impl Iterator<Item = String> + 'f {
    let desired = context::desired(member, context).ok();
    let made_now = desired.map(|desired| fingerprint_of_create(member, context, desired));
    found.iter().filter_map(move |object| {
        let external = member.kind.id_of(object)?;
        let free =
            snapshot.other_holder(id, external).is_none() && !registration::is_shared(member, external);
        let key = desired.map_or(intent.key.as_str(), |desired| intent.names(desired));
        // A singleton document keeps the creation time of its first write, so that time says nothing about this create.
        let is_new = member.kind.traits().is_part_of_parent
            || intent.may_have_created(object, member.kind.identity.created);
        let matches =
            |it: &Value| intent.makes(&fingerprint_for(member, it, &context.parents), made_now.as_deref());
        // A tenant can write the annotation, so it proves nothing outside the tenant's hostnames.
        let ours = free
            && is_new
            && !(member.kind.hooks.adoption.is_from_other_tool)(object)
            && (member.kind.hooks.checks.incompatible)(object).is_none()
            && access::ensure_host_granted(member, object).is_ok()
            && full_key(member, object, &context.parents) == key
            && (matches(object) || matches(&without_chosen_values(member, object)));
        ours.then(|| external.to_owned())
    })
}

/// Takes back this reconcile's creating annotation, for a create that had no effect. Otherwise it would delay the next
/// edit, and constant retries would keep it valid for an object that someone else creates.
pub(crate) fn take_back_create_intent(member: &Member) -> Option<Step> {
    let progress = &member.progress;
    let current = CreateIntent::of(&member.object)?;
    match &progress.create.intent {
        Intent::Unwritten => None,
        // An earlier create may have produced the object that Cloudflare reports.
        Intent::Again(_) if progress.create.exists.is_some() => None,
        Intent::Again(Some(earlier)) => (*earlier != current).then(|| renew_create_intent(member, earlier)),
        _ => Some(clear_create_intent(member)),
    }
}

/// Returns a renewed annotation if `intent` expires later than one written now would, which means that the clock was set
/// back after it was written.
pub(crate) fn renew_after_clock_change(intent: &CreateIntent, now: Timestamp) -> Option<CreateIntent> {
    Some(intent.renewed(now)).filter(|fresh| intent.until > fresh.until)
}

/// Holds the member until the earlier create recorded in `intent` can no longer take effect.
pub(crate) fn await_create(member: &Member, intent: &CreateIntent, now: Timestamp) -> Result<Step, Hold> {
    if let Some(fresh) = renew_after_clock_change(intent, now) {
        return Ok(renew_create_intent(member, &fresh));
    }
    let left = intent.until.map(|until| until.duration_since(now)).unwrap_or_default();
    let left = std::time::Duration::try_from(left).unwrap_or_default() + std::time::Duration::from_secs(1);
    let message = format!(
        "an earlier create request got no response and may still take effect until {}; kflare will check again then",
        intent.until.unwrap_or(now)
    );
    Err(Hold { retry_after: Some(left), ..Hold::new(Reason::APIError, message) })
}
