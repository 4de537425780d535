//! Defines [`Hold`], the reason why a resource cannot proceed in the current reconcile. A hold becomes the reason and
//! message of the resource's `Ready` condition.

use std::time::Duration;

use cf_api::error::TransportFailure;
use jiff::Timestamp;
use kinds::{Reason, Resource};

use crate::limits;

/// The reason why a member cannot proceed in this reconcile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hold {
    /// The condition reason. It also determines how the member is retried.
    pub reason: Reason,
    /// The condition message.
    pub message: String,
    /// The minimum delay before a retry, regardless of the reason's retry class.
    pub retry_after: Option<Duration>,
    /// Whether Cloudflare rejected the API token (401 or 403). If so, only one member per token retries, on behalf of
    /// all members that use the token.
    pub token_rejected: bool,
    /// Whether deleting another resource may end the hold, as when one release replaces an A record with a CNAME. Such
    /// a hold never sets `Stalled`, which would make Helm or Flux give up before the deletion finishes.
    pub may_clear: bool,
    /// Whether a deletion waits for nothing but the cloudflared that kflare runs for the resource.
    pub awaits_connector: bool,
    /// Whether a deletion waits only for another writer to replace the record.
    pub offers_record: bool,
    /// Whether the resource gives a peer time to create and register its object.
    pub awaits_peer: bool,
    /// Whether Cloudflare's rate limit blocks the token until a known time.
    pub is_rate_limited: bool,
    /// Whether a conflict is with a different object, rather than with the one that the resource asks for.
    pub is_collision: bool,
    /// Whether Cloudflare has refused in words that no rule knows, so that the refusal may well be temporary.
    pub is_unexplained: bool,
    /// Whether Cloudflare has ignored an edit, and the object is still safe to depend on.
    pub is_ignored: bool,
    /// Whether the object has all that can be applied, although a reference is unresolved or Cloudflare has yet to activate it.
    pub is_in_sync: bool,
    /// What a deletion waits for, where the reason does not tell.
    pub obstacle: Obstacle,
}

/// What a deletion waits for. It decides whether the wait ends with the deletion of the Namespace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The object's own contents, about which only a person can decide.
    Data,
    /// Something that ends by itself, such as another deletion, or the answer of a live peer.
    Temporary,
    /// Anything else, such as an object in Cloudflare that uses this one.
    Other,
}

impl Obstacle {
    pub const fn temporary_if(is_temporary: bool) -> Self {
        if is_temporary { Self::Temporary } else { Self::Other }
    }
}

impl Hold {
    /// Creates a hold that is retried according to the reason's retry class.
    #[must_use]
    pub fn new(reason: Reason, message: impl Into<String>) -> Self {
        Self {
            reason,
            message: message.into(),
            retry_after: None,
            token_rejected: false,
            may_clear: false,
            awaits_connector: false,
            offers_record: false,
            awaits_peer: false,
            is_rate_limited: false,
            is_collision: false,
            is_unexplained: false,
            is_ignored: false,
            is_in_sync: false,
            obstacle: Obstacle::Other,
        }
    }

    /// Creates the hold for a request that got no response. `doing` follows "cannot" in the message.
    #[must_use]
    pub fn from_cause(cause: &TransportFailure, doing: &str) -> Self {
        match cause {
            TransportFailure::BudgetExhausted => {
                Self::new(Reason::RateLimited, format!("cannot {doing}: {cause}"))
            }
            TransportFailure::Frozen => Self::new(Reason::Paused, format!("cannot {doing}: {cause}")),
            _ => Self::new(Reason::APIError, format!("cannot {doing}: {cause}{NEXT_TRY}")),
        }
    }
}

/// Ends the message of a temporary failure. The time of the next try would cost a status write for each.
pub(crate) const NEXT_TRY: &str = "; kflare tries again within five minutes";

/// Returns the delay before Cloudflare is polled again, which grows with the time that the resource has waited.
pub fn next_poll_delay(resource: &Resource, now: Timestamp) -> Duration {
    let condition = resource.condition().filter(|_| resource.ready() == Some("False"));
    let since = condition.and_then(|condition| condition.get("lastTransitionTime")?.as_str()?.parse().ok());
    let waited = since.map(|since: Timestamp| now.duration_since(since)).unwrap_or_default();
    Duration::try_from(waited).unwrap_or_default().clamp(limits::POLL_INTERVAL_MIN, limits::POLL_INTERVAL_MAX)
}
