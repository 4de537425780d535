//! Turns a failed call into the message for the affected routes and the time of the retry.

use std::time::Duration;

use cf_api::budget::Class;
use cf_api::error::{ApiError, Class as ErrorClass, TransportFailure};
use cf_api::request::PathError;
use kinds::retry::Retry;
use model::hold::Detail;
use model::limits::REJECTED_TOKEN_RECHECK;
use model::{Hold, NextCheck, Outcome};

use crate::types::Notice;

const PERMISSIONS: &str = "; unless it has expired or was revoked, it needs DNS: Edit and Zone: Read on the zones, and Cloudflare Tunnel: Edit on the account, which the dashboard may list as Argo Tunnel (Legacy)";

/// The reason why a reconcile failed, and when to retry it.
#[derive(Clone, Debug)]
pub struct ReconcileError {
    /// The message for the user.
    pub message: String,
    /// When to retry.
    pub again: NextCheck,
    /// The class of Cloudflare's error, if it returned one.
    pub class: Option<ErrorClass>,
    /// The name of the zone, if only its records could not be read or written.
    zone: Option<String>,
    /// Whether Cloudflare's rate limit blocks the token until a known time.
    is_rate_limited: bool,
    /// Whether the write waits because its account is frozen.
    is_frozen: bool,
}

impl ReconcileError {
    /// An error that is retried with backoff.
    pub fn fault(message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            again: NextCheck::Fault(None),
            class: None,
            zone: None,
            is_rate_limited: false,
            is_frozen: false,
        }
    }

    /// An error that a change in the cluster will fix. The retry waits for a watch event.
    pub fn waits(message: impl Into<String>) -> Self {
        Self { again: NextCheck::Wait, ..Self::fault(message) }
    }

    /// An error that is retried after a fixed delay, without backoff.
    pub fn until(message: impl Into<String>, pause: Duration) -> Self {
        Self { again: NextCheck::After(pause, Class::Retry), ..Self::fault(message) }
    }

    /// Converts a Cloudflare API error. `whose` describes the token that was used.
    pub(super) fn refused(error: &ApiError, doing: &str, whose: &str) -> Self {
        let (text, class) = (error.text(), error.class());
        let failure = match class {
            ErrorClass::Unauthorized | ErrorClass::Forbidden => {
                let needs = if error.may_lack_permission() { PERMISSIONS } else { "" };
                Self::until(format!("cannot {doing} with {whose}: {text}{needs}"), REJECTED_TOKEN_RECHECK)
            }
            ErrorClass::RateLimited | ErrorClass::Transient => Self {
                again: NextCheck::Fault(error.retry_after),
                ..Self::fault(format!("cannot {doing}: {text}"))
            },
            ErrorClass::NotFound | ErrorClass::AlreadyExists | ErrorClass::Invalid => {
                Self::fault(format!("cannot {doing}: {text}"))
            }
        };
        Self { class: Some(class), is_rate_limited: error.blocked_until.is_some(), ..failure }
    }

    /// Converts the outcome of a write that failed, or may have failed.
    pub(super) fn failed(outcome: &Outcome, doing: &str, whose: &str) -> Self {
        match outcome {
            Outcome::Refused(error) => Self::refused(error, doing, whose),
            // The end of the freeze queues the unit.
            Outcome::NotSent(cause @ TransportFailure::Frozen) => Self {
                again: NextCheck::Drift,
                is_frozen: true,
                ..Self::fault(format!("cannot {doing}: {cause}"))
            },
            Outcome::NotSent(cause) | Outcome::Unknown(cause) => {
                Self::fault(format!("cannot {doing}: {cause}"))
            }
            Outcome::KubernetesFailed(why) => Self::fault(format!("cannot {doing}: {why}")),
            Outcome::Stale => Self::fault(format!("cannot {doing}: the Kubernetes object has just changed")),
            Outcome::Gone => Self::fault(format!(
                "cannot {doing}: the Kubernetes object, its namespace or its CRD does not exist"
            )),
            Outcome::Done(_) => Self::fault(format!("cannot {doing}: the response is not the expected one")),
        }
    }

    /// Limits the error to the hosts of the zone with this name.
    pub(super) fn about_records_of(self, zone: &str) -> Self {
        Self { zone: Some(zone.to_owned()), ..self }
    }

    /// Whether the API token is missing or was rejected, which only the user can fix.
    #[must_use]
    pub fn is_about_credentials(&self) -> bool {
        self.again == NextCheck::Wait
            || matches!(self.class, Some(ErrorClass::Unauthorized | ErrorClass::Forbidden))
    }

    /// The warning to publish on affected routes.
    pub(super) fn notice(&self) -> Notice {
        if self.is_frozen {
            return Notice::AccountFrozen { zone: self.zone.clone() };
        }
        Notice::SyncFailed {
            message: self.message.clone(),
            zone: self.zone.clone(),
            is_rate_limited: self.is_rate_limited,
        }
    }
}

impl From<PathError> for ReconcileError {
    fn from(error: PathError) -> Self {
        Self::fault(format!("{error}; check the account ID"))
    }
}

impl From<Hold> for ReconcileError {
    fn from(hold: Hold) -> Self {
        // A problem with the token's Secret is fixed by editing it, which triggers a watch event.
        if hold.reason.retry() == Retry::Fault {
            Self { is_rate_limited: hold.is(Detail::RateLimited), ..Self::fault(hold.message) }
        } else {
            Self::waits(hold.message)
        }
    }
}
