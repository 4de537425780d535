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
    /// What the reason alone does not tell.
    pub detail: Option<Detail>,
    /// How much of the spec the object has all the same.
    pub applied: Applied,
    /// Whether deleting another resource may end the hold, as when one release replaces an A record with a CNAME. Such
    /// a hold never sets `Stalled`, which would make Helm or Flux give up before the deletion finishes.
    pub may_clear: bool,
    /// What a deletion waits for, where the reason does not tell.
    pub obstacle: Obstacle,
}

/// The cause of a hold, where holds with the same reason are treated differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// Cloudflare rejected the API token (401 or 403). Only one member per token retries, on behalf of all that use it.
    TokenRejected,
    /// Cloudflare's rate limit blocks the token until a known time.
    RateLimited,
    /// The conflict is with a different object, rather than with the one that the resource asks for.
    Collision,
    /// Cloudflare has refused in words that no rule knows, so the refusal may well be temporary.
    Unexplained,
    /// The resource gives a peer time to create and register its object.
    AwaitsPeer,
    /// A deletion waits for nothing but the cloudflared that kflare runs for the resource.
    AwaitsConnector,
    /// A deletion waits only for another writer to replace the record.
    OffersRecord,
}

/// How much of its spec the object of a held member has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// The hold says nothing about that.
    Unknown,
    /// Cloudflare has ignored the last edit, and the object is still safe to depend on.
    BeforeEdit,
    /// All that can be applied, although a reference is unresolved or Cloudflare has yet to activate the object.
    All,
}

impl Applied {
    pub const fn before_edit_if(is_safe: bool) -> Self {
        if is_safe { Self::BeforeEdit } else { Self::Unknown }
    }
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
            detail: None,
            applied: Applied::Unknown,
            may_clear: false,
            obstacle: Obstacle::Other,
        }
    }

    pub fn is(&self, detail: Detail) -> bool {
        self.detail == Some(detail)
    }

    /// Returns the same hold without this detail.
    #[must_use]
    pub fn without(self, detail: Detail) -> Self {
        Self { detail: self.detail.filter(|own| *own != detail), ..self }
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
