//! Decides when a member is reconciled again.

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::retry::Retry;
use kinds::{Reason, Resource};
use model::hold::Detail;
use model::{CreateIntent, Hold, Member, NextCheck, limits, next_poll_delay, policy};

use crate::decide::account;
use crate::ownership::{claim, freeze};
use crate::{remarks, shape};

/// Returns the next check of a member whose reconcile has ended with this hold, or without one.
pub(crate) fn next(member: &Member, hold: Option<&Hold>, now: Timestamp) -> NextCheck {
    let Some(hold) = hold else {
        // A creating annotation that remains is removed once this status is written, or else after it has expired.
        let is_labelled = |id: &str| member.kind.identity.label.is_some() && claim::awaits_status(member, id);
        let awaits_status = member.kind.external_id(&member.object).is_some_and(is_labelled);
        let intent = if policy::is_observed(member) { None } else { CreateIntent::of(&member.object) };
        return match intent {
            Some(_) if awaits_status => NextCheck::Now(member.class),
            Some(_) => NextCheck::After(limits::CREATE_INTENT_LIFETIME, Class::Drift),
            None => {
                let recheck = member.cloudflare.live.seen().and_then(member.kind.hooks.messages.recheck);
                let pending =
                    recheck.or_else(|| remarks::waits_for(member).map(|_| limits::POLL_INTERVAL_MAX));
                let timed = (shape::of(member.kind).next_check)(member, now)
                    .or(account::next_token_check(member, now));
                pending
                    .map(NextCheck::Pending)
                    .or(timed.map(NextCheck::Unsettled))
                    .unwrap_or(NextCheck::Drift)
            }
        };
    };
    match (hold.reason.retry(), hold.retry_after) {
        // The freeze began during this reconcile, and the next one may have a token to renew.
        _ if freeze::is_cause_of(member, hold) && freeze::hold(member).is_none() => {
            NextCheck::After(limits::CATCH_UP_DELAY, Class::Retry)
        }
        (_, after) if freeze::is_cause_of(member, hold) => {
            let renewal = (shape::of(member.kind).next_check)(member, now);
            renewal.into_iter().chain(after).min().map_or(NextCheck::Drift, NextCheck::Unsettled)
        }
        // Waiting for the rate limit is not an error, and Cloudflare has said for how long.
        (_, Some(after)) if hold.reason == Reason::RateLimited => {
            NextCheck::Throttled(after.max(limits::CATCH_UP_DELAY))
        }
        (_, Some(after)) if hold.is(Detail::AwaitsPeer) => NextCheck::After(after, Class::Retry),
        (Retry::Look, _) if policy::is_observed(member) => {
            NextCheck::Unsettled(next_poll_delay(&member.object, now))
        }
        // The other settings still need their drift checks.
        (Retry::Rejected, after) if member.kind.traits().has_settings && !hold.is(Detail::TokenRejected) => {
            NextCheck::Unsettled(after.unwrap_or(limits::REFUSED_SETTING_RECHECK))
        }
        (Retry::None, _) => NextCheck::Resync,
        // The answer to a write does not yet say what Cloudflare waits for.
        (Retry::Activation, _) if !was_waiting(&member.object, hold.reason) => NextCheck::Now(member.class),
        (Retry::Activation, _) => NextCheck::Pending(limits::POLL_INTERVAL_MAX),
        (Retry::Wait, Some(after)) => NextCheck::After(after, Class::Retry),
        (Retry::Wait, None) => NextCheck::Wait,
        (Retry::Look, _) => NextCheck::After(next_poll_delay(&member.object, now), Class::Drift),
        (Retry::Rejected, Some(after)) => NextCheck::After(after, Class::Drift),
        (Retry::Rejected, None) if hold.is(Detail::Unexplained) => NextCheck::Refused,
        (Retry::Rejected, None) => NextCheck::Resync,
        (Retry::Fault, after) => NextCheck::Fault(after),
    }
}

/// Whether a resource's status already gives this reason for its present spec.
fn was_waiting(resource: &Resource, reason: Reason) -> bool {
    resource.has_reason(reason) && resource.observed_generation() == Some(resource.metadata.generation)
}
