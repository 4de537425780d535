//! Keeps the token of a resource alive while its spec cannot be applied, so that a typo does not end in an outage when the
//! token expires.
//!
//! The new token has the rights and the lifetime of the live one, and only if the grants still allow those.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use kinds::Reason;
use model::limits::{RENEWAL_RECHECK_MAX, RENEWED_LIFETIME_MIN};
use model::{Hold, Member, Snapshot, Step, access, at_seconds, policy, reading_context, rollback};
use serde_json::Value;

use super::apply::{Replacement, create_until, new_receipt, own_usable};
use super::desired::DesiredToken;
use super::lifetime::{deadline, last_renewal, time};
use super::secret::{self, Receipt, Stored};
use super::{grants, observe, revoke, rights};

/// Returns the revocation or the renewal that is due although the member has a hold. Revocations come first.
pub(super) fn despite_hold(
    snapshot: &Snapshot,
    member: &Member,
    hold: &Hold,
    now: Timestamp,
) -> Option<Step> {
    let revocation = revoke::despite_hold(snapshot, member, hold, now);
    if revocation.is_some() || !may_renew(snapshot, member, hold) {
        return revocation;
    }
    let stored = secret::stored(member)?;
    match renew(snapshot, member, &stored, now) {
        Ok(Some(step)) => Some(step),
        Ok(None) => {
            // A spec that is refused is otherwise not reconciled again for hours.
            let delay = next_check(member, &stored, now)?;
            let retry_after = Some(hold.retry_after.map_or(delay, |after| after.min(delay)));
            Some(Step::Held(Hold { retry_after, ..hold.clone() }))
        }
        Err(failure) => {
            let message = format!("{}; the token cannot be renewed: {}", hold.message, failure.message);
            Some(Step::Held(Hold { message, retry_after: Some(RENEWED_LIFETIME_MIN), ..hold.clone() }))
        }
    }
}

/// Whether the hold is only about the spec or what it refers to, and everything that a renewal needs is known.
fn may_renew(snapshot: &Snapshot, member: &Member, hold: &Hold) -> bool {
    let has_failed_call = member.progress.hold.is_some()
        || member.progress.secret.update_failure.is_some()
        || matches!(hold.reason, Reason::APIError | Reason::RateLimited);
    let has_valid_deadline = member.object.spec.get("expiresOn").is_none() || deadline(member).is_some();
    !(has_failed_call
        || member.object.is_deleting()
        || policy::is_paused(&member.object)
        || policy::is_observed(member))
        && has_valid_deadline
        && access::account_of(member).is_ok()
        && rollback::ensure_intact(member).is_ok()
        && observe::ensure_complete(snapshot, member).is_ok()
        && secret::ensure_read(member).is_ok()
}

/// Stores a new token, or creates one if that is due.
fn renew(
    snapshot: &Snapshot,
    member: &Member,
    stored: &Stored<'_>,
    now: Timestamp,
) -> Result<Option<Step>, Hold> {
    let like = |token: &Value| DesiredToken::like(member, token, stored.receipt.endpoint.clone());
    if let Some(new) = snapshot.memory.unstored.get(&member.id())
        && let Some(token) = own_usable(member, &new.id, now)
    {
        // The spec's duration may not be this token's, so it does not show when the token was issued.
        let receipt = Receipt { issued: now, ..new_receipt(member, new, token, &like(token), now) };
        return secret::store(member, &receipt, &new.value);
    }
    let Some(token) = own_usable(member, &stored.receipt.id, now) else { return Ok(None) };
    let issued = stored.receipt.issued.min(now);
    if last_renewal(member, token, issued).is_none_or(|due| now < due) {
        return Ok(None);
    }
    let Some(expiry) = next_expiry(member, token, issued, now) else { return Ok(None) };
    for right in rights::held(token, observe::zones(member)) {
        // A revocation gives an unknown right the benefit of the doubt, but a new token must not have one.
        if right.permission.is_none() || right.target.is_none() {
            return Err(Hold::new(
                Reason::TokenNotGranted,
                format!("its right {right} is not known by name"),
            ));
        }
        if let Some(why) = grants::refusal(member, &right, Some(expiry), now)? {
            return Err(Hold::new(Reason::TokenNotGranted, why));
        }
    }
    let context = reading_context(member)?;
    create_until(member, &context, &like(token), Some(expiry), Some(Replacement::Expiring), now).map(Some)
}

/// Returns the expiry of a token that lives as long as this one has.
fn next_expiry(member: &Member, token: &Value, issued: Timestamp, now: Timestamp) -> Option<Timestamp> {
    let lifetime = time(&token["expires_on"])?.duration_since(issued);
    let end = now.checked_add(lifetime.max(SignedDuration::try_from(RENEWED_LIFETIME_MIN).ok()?)).ok()?;
    at_seconds(deadline(member).map_or(end, |deadline| deadline.min(end))).parse().ok()
}

/// Returns the delay until the token must be renewed, or the previous one revoked.
fn next_check(member: &Member, stored: &Stored<'_>, now: Timestamp) -> Option<Duration> {
    let Stored { receipt, .. } = stored;
    let renewal = last_renewal(member, own_usable(member, &receipt.id, now)?, receipt.issued.min(now));
    let overlap = receipt.overlap(member).map(|(_, until)| until);
    let next = [renewal, overlap].into_iter().flatten().filter(|time| now < *time).min()?;
    Some((next.duration_since(now).unsigned_abs() + Duration::from_secs(1)).min(RENEWAL_RECHECK_MAX))
}
