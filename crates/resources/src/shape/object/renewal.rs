//! Extends the life of an object that expires, such as a service token.

use std::time::Duration;

use cf_api::request::Method;
use jiff::{SignedDuration, Timestamp};
use model::difference::ensure_update_applied;
use model::request::{request, unusable_id};
use model::{
    ApplyTask, FieldDiff, Hold, Member, Observed, Part, Snapshot, Step, Write, context, hold_from_fault,
    limits, policy,
};
use serde_json::json;

use crate::ownership::claim::{self, proof_of};
use crate::ownership::{ensure_no_conflict, freeze, registration};

/// The field under which plans and logs show a renewal.
const FIELD: &str = "expiresAt";

pub(crate) fn duration(text: &str) -> Option<SignedDuration> {
    kinds::duration::nanoseconds(text).ok().map(SignedDuration::from_nanos)
}

fn expiry(member: &Member) -> Option<Timestamp> {
    member.cloudflare.live.seen()?.pointer(member.kind.once()?.expires)?.as_str()?.parse().ok()
}

/// Returns the time until the renewal is due, or `None` if the object is not renewed.
fn due_in(member: &Member, now: Timestamp) -> Option<Duration> {
    let lifetime = duration(member.cloudflare.live.seen()?.pointer(member.kind.once()?.lifetime)?.as_str()?)?;
    // The response to a create may lack the expiry time.
    let left = expiry(member).map_or(lifetime, |expiry| expiry.duration_since(now));
    // Renewing would readmit whoever still has the secret of a token that was left to expire.
    let is_retired = left.is_negative() && policy::is_adopted(member.kind, &member.object);
    let renews = member.object.spec["renew"] != false
        && lifetime.unsigned_abs() >= limits::RENEWED_LIFETIME_MIN
        && !is_retired
        && !policy::is_observed(member);
    renews.then(|| (left - lifetime / limits::RENEWAL_SHARE).try_into().unwrap_or_default())
}

/// Whether the member's object has been read, and is one that kflare renews.
pub(crate) fn is_renewed(member: &Member) -> bool {
    matches!(member.cloudflare.live, Observed::Seen(_, read) if due_in(member, read).is_some())
}

/// Returns the next step for an object that gets no write but its renewal.
pub(crate) fn only(task: &ApplyTask<'_>, external: &str) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    ensure_no_conflict(snapshot, id, external)?;
    claim::ensure_valid_id(member, external)?;
    match &member.cloudflare.live {
        Observed::Unread => Ok(Step::Reading),
        Observed::Absent(_) => Ok(Step::Done),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, "read it")),
        Observed::Seen(live, _) => {
            claim::ensure_owned(member, context, desired, live, external)?;
            Ok(step(task, external)?.unwrap_or(Step::Done))
        }
    }
}

/// Returns the renewal that is due while the member's other writes wait for a freeze.
pub(super) fn despite_freeze(
    snapshot: &Snapshot,
    member: &Member,
    hold: &Hold,
    now: Timestamp,
) -> Option<Step> {
    if !freeze::is_cause_of(member, hold) || member.progress.hold.is_some() || !is_renewed(member) {
        return None;
    }
    let context = &context::for_apply(member).ok()?;
    let desired = context::desired(member, context).ok()?;
    let task = ApplyTask { snapshot, id: &member.id(), member, context, desired, now };
    only(&task, member.recorded_id()?).ok().filter(|step| matches!(step, Step::Cloudflare(..)))
}

/// Plans the renewal if it is due. That is left to the writer, if another cluster is.
pub(super) fn step(task: &ApplyTask<'_>, external: &str) -> Result<Option<Step>, Hold> {
    let ApplyTask { member, context, now, .. } = *task;
    let is_due = due_in(member, now) == Some(Duration::ZERO)
        && !member.progress.update.fields.contains(FIELD)
        && registration::writer(member).is_none();
    let Some((once, expiry)) = member.kind.once().zip(expiry(member)).filter(|_| is_due) else {
        return Ok(None);
    };
    let why = vec![FieldDiff { field: FIELD, from: expiry.to_string().into(), to: "renewed".into() }];
    ensure_update_applied(member, &why)?;
    let call = request(Method::Post, once.renew, context, external).ok_or_else(|| unusable_id(external))?;
    let write = Write::Update(external.to_owned(), json!({}));
    Ok(Some(Step::call(context, write, call, why, proof_of(member, external))))
}

pub(crate) fn is_renewal(part: &Part) -> bool {
    part.why.first().is_some_and(|diff| diff.field == FIELD)
}

/// Returns the delay until the next check of an object that is renewed, which must not depend on drift checks.
pub(crate) fn next_check(member: &Member, now: Timestamp) -> Option<Duration> {
    due_in(member, now).map(|left| match left.is_zero() {
        true => limits::POLL_INTERVAL_MAX,
        false => left.min(limits::RENEWAL_RECHECK_MAX),
    })
}

/// Warns of an object that is in sync but has expired.
pub(super) fn remark(member: &Member) -> Option<String> {
    let Observed::Seen(_, read) = member.cloudflare.live else { return None };
    let expiry = expiry(member).filter(|expiry| *expiry < read)?;
    Some(format!("it expired at {expiry}: to use it again, refresh it in the dashboard"))
}
