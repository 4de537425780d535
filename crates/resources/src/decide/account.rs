//! Chooses the next step for a CloudflareAccount, which is only read, and reports on its API token.

use std::time::Duration;

use cf_api::error::Class as ErrorClass;
use jiff::Timestamp;
use kinds::{Reason, names};
use model::api_error::{credentials, hold_from_verifying, is_transient};
use model::hold::Detail;
use model::{
    Event, Hold, Member, Observed, ReadFault, Snapshot, Step, access, at_seconds, context, hold_from_fault,
    limits, remove, rollback,
};
use serde_json::{Value, json};

use crate::ownership::{prepare, protection};
use crate::shape::kept_sweep;

/// JSON pointer to the token's state in the status.
const TOKEN_STATUS: &str = "/tokenStatus";
/// JSON pointer to the token's expiry time in the status.
pub const TOKEN_EXPIRES_AT: &str = "/tokenExpiresAt";

/// Adds the finalizer, protects the token Secret, then verifies the token and the account.
pub(crate) fn step(snapshot: &Snapshot, member: &Member) -> Result<Step, Hold> {
    let stamp = rollback::outdated_annotation(member).map(|stamp| (names::SPEC_STAMP, json!(stamp)));
    if !member.object.has_finalizer() || stamp.is_some() {
        return Ok(prepare(member, Vec::from_iter(stamp), None));
    }
    let context = context::for_apply(member)?;
    if let Some(step) = protection::protect(member) {
        return Ok(step);
    }
    context::desired(member, &context)?;
    access::ensure_valid_selector(&member.object)?;
    ensure_active(member)?;
    match &member.cloudflare.live {
        Observed::Unread => Ok(Step::Reading),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, "read the account")),
        Observed::Absent(_) => Err(Hold::new(
            Reason::TerminalError,
            format!(
                "{} not found in Cloudflare, or the token in Secret {} has no access to it",
                member.kind.name, context.cred
            ),
        )),
        Observed::Seen(..) => Ok(kept_sweep::step(snapshot, member)),
    }
}

/// Fails if the token could not be verified, or if Cloudflare reports that it is invalid or not active.
fn ensure_active(member: &Member) -> Result<(), Hold> {
    let message = match (&member.cloudflare.verified, state(member)) {
        (_, Some(state)) if state != "active" => {
            format!("the token of {} is {state}; update the Secret with a valid token", credentials(member))
        }
        (Observed::Failed(ReadFault::Api(error)), _) if is_rejected(member) => {
            format!("Cloudflare rejected the token of {}: {}", credentials(member), error.text())
        }
        (Observed::Failed(fault), _) => return Err(hold_from_verifying(member, fault)),
        // `read` requests the verification before it reads the account.
        _ => return Ok(()),
    };
    // A disabled token can be re-enabled and an expired one extended without any Kubernetes event.
    let retry_after = Some(limits::REJECTED_TOKEN_RECHECK);
    Err(Hold { retry_after, detail: Some(Detail::TokenRejected), ..Hold::new(Reason::InvalidToken, message) })
}

fn is_rejected(member: &Member) -> bool {
    matches!(&member.cloudflare.verified, Observed::Failed(ReadFault::Api(error)) if !is_transient(member, error)
        && matches!(error.class(), ErrorClass::Unauthorized | ErrorClass::Forbidden | ErrorClass::Invalid))
}

fn state(member: &Member) -> Option<&str> {
    member.cloudflare.verified.seen()?["status"].as_str()
}

fn expiry(member: &Member) -> Option<Timestamp> {
    member.cloudflare.verified.seen()?["expires_on"].as_str()?.parse().ok()
}

fn time_left(member: &Member, now: Timestamp) -> Option<Duration> {
    Duration::try_from(expiry(member)?.duration_since(now)).ok()
}

/// Stores the result of this reconcile's token check in the status. A check that got no verdict changes nothing.
pub(crate) fn record_token(member: &Member, status: &mut Value) {
    if member.cloudflare.verified.seen().is_none() && !is_rejected(member) {
        return;
    }
    let known = state(member).filter(|state| ["active", "disabled", "expired"].contains(state));
    for (pointer, value) in
        [(TOKEN_STATUS, known.map(str::to_owned)), (TOKEN_EXPIRES_AT, expiry(member).map(at_seconds))]
    {
        match value {
            Some(value) => kinds::json::put(status, pointer, json!(value)),
            None => drop(remove(status, pointer)),
        }
    }
}

/// Returns the Warning for a token that expires soon, or that has just become expired or disabled.
pub(crate) fn token_warning(member: &Member, now: Timestamp) -> Option<Event> {
    let state = state(member)?;
    let is_new = member.object.status_str(TOKEN_STATUS) != Some(state);
    let (reason, problem) = match state {
        "expired" if is_new => (Reason::TokenExpired, "has expired; extend or replace it".to_owned()),
        "disabled" if is_new => (Reason::TokenDisabled, "is disabled; enable or replace it".to_owned()),
        "active" if time_left(member, now)? < member.settings.token_expiry_warning => (
            Reason::TokenExpiresSoon,
            format!("expires at {}; extend or replace it", at_seconds(expiry(member)?)),
        ),
        _ => return None,
    };
    Some(Event {
        normal: false,
        reason,
        note: format!("the token of {} {problem}", credentials(member)),
        finding: None,
    })
}

/// Returns the time until the next check of a token that this reconcile has verified.
pub(crate) fn next_token_check(member: &Member, now: Timestamp) -> Option<Duration> {
    let interval = member.settings.token_check_interval;
    member.cloudflare.verified.seen().filter(|_| !interval.is_zero())?;
    Some(time_left(member, now).map_or(interval, |left| interval.min(left + limits::TOKEN_EXPIRY_MARGIN)))
}
