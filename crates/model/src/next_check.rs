//! Defines when a member or a unit is reconciled again.

use std::time::Duration;

use cf_api::budget::Class;

/// Specifies when to reconcile a member again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextCheck {
    /// The member is in sync. Reconcile at the next drift check or resync.
    Drift,
    /// Reconcile after this delay, or at the next drift check if that is sooner.
    Unsettled(Duration),
    /// The member is in sync, but its object does not work yet, such as a pending zone. Reconcile soon, and then with
    /// back-off up to this delay or the drift interval.
    Pending(Duration),
    /// The member is waiting for a watched object. Reconcile when that changes, with a slow poll as a fallback.
    Wait,
    /// Retrying cannot help until the spec or the environment changes. Reconcile at the next resync.
    Resync,
    /// Cloudflare has refused for an unknown cause. Retry a few times within an hour, and then at the next resync.
    Refused,
    /// Reconcile after this delay, using this class of the API call budget.
    After(Duration, Class),
    /// Retry when the rate limit ends, after this delay. It does not count as a failure.
    Throttled(Duration),
    /// Retry with increasing back-off, waiting at least the given delay.
    Fault(Option<Duration>),
    /// Include the member in the unit's next reconcile.
    Now(Class),
    /// Reconcile on the next watch event, or immediately if the cache already has a newer version.
    Event,
    /// Keep the time that is already scheduled, because the member was not due and nothing about it has changed.
    Unchanged,
    /// Do not reconcile again, because the resource no longer exists.
    Forget,
}
