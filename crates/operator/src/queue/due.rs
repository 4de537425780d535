//! The types that the work queue exchanges with its callers: due members, requeue requests and queue statistics.

use std::collections::BTreeMap;
use std::time::Duration;

use cf_api::budget::Class;
use model::{MemberId, NextCheck, UnitKey};
use tokio::time::Instant;

use crate::timings::Timings;

/// The reason why a queue entry is delayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RequeueCause {
    /// A batched unit is collecting more members.
    HoldOff,
    /// A retry after a failure.
    Retry,
    /// A fallback poll while waiting for a watch event, or an explicitly requested delay.
    Wait,
    /// A check for changes made in Cloudflare outside kflare.
    Drift,
    /// The periodic reconcile of every object.
    Resync,
}

impl RequeueCause {
    /// All causes.
    pub const ALL: [Self; 5] = [Self::HoldOff, Self::Retry, Self::Wait, Self::Drift, Self::Resync];

    /// Returns the label value used in metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::HoldOff => "hold_off",
            Self::Retry => "retry",
            Self::Wait => "wait",
            Self::Drift => "drift",
            Self::Resync => "resync",
        }
    }
}

/// The priority of a due member and the time at which it was enqueued.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Due {
    /// The budget class that its requests are charged to.
    pub class: Class,
    /// The time at which it became due.
    pub asked: Instant,
    /// True if it is not due itself, but was added because its unit is always reconciled as a whole.
    pub is_joined: bool,
}

/// Specifies when to reconcile a member again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requeue {
    /// At the unit's next drift check or resync.
    Settled,
    /// At the next drift check, or after this delay if that is sooner. Cloudflare is still processing the object.
    Unsettled(Duration),
    /// Like [`Self::Unsettled`], with a delay that starts short and grows to this one.
    Pending(Duration),
    /// On the next relevant watch event, or after the fallback poll interval.
    OnChange,
    /// At the unit's next resync, because retrying is pointless until something changes.
    Resync,
    /// After the next of the few delays for a refusal whose cause is unknown, and then like [`Self::Resync`].
    Refused,
    /// After this delay.
    After(Duration, Class),
    /// After this delay, which Cloudflare's rate limit asks for.
    Throttled(Duration),
    /// With exponential backoff, but no sooner than the given delay.
    Fault(Option<Duration>),
    /// Immediately.
    Now(Class),
    /// At the time that was scheduled before the member was joined to the reconcile.
    Unchanged,
    /// Never, because the member was deleted.
    Forget,
}

impl Requeue {
    /// Converts the request of an engine, whose delays are not scaled by the operator's timings.
    #[must_use]
    pub fn of(next: NextCheck, timings: &Timings) -> Self {
        match next {
            NextCheck::Drift => Self::Settled,
            NextCheck::Unsettled(after) => Self::Unsettled(timings.pause(after)),
            NextCheck::Pending(max) => Self::Pending(timings.pause(max)),
            NextCheck::Wait | NextCheck::Event => Self::OnChange,
            NextCheck::Resync => Self::Resync,
            NextCheck::Refused => Self::Refused,
            NextCheck::After(after, class) => Self::After(timings.pause(after), class),
            NextCheck::Throttled(after) => Self::Throttled(after),
            NextCheck::Fault(not_before) => Self::Fault(not_before),
            NextCheck::Now(class) => Self::Now(class),
            NextCheck::Unchanged => Self::Unchanged,
            NextCheck::Forget => Self::Forget,
        }
    }
}

/// The work for one reconcile: a unit and those of its members that were dequeued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slice {
    /// The unit. It counts as running until [`super::Queue::finish`] is called.
    pub unit: UnitKey,
    /// The members to reconcile.
    pub members: BTreeMap<MemberId, Due>,
    /// Whether `members` has all members of the unit. An unclaimed singleton is written only if it does.
    pub complete: bool,
}

/// Statistics of the queue, for metrics and for tests that wait until it is idle.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Depth {
    /// The number of units that are ready to be reconciled.
    pub ready: usize,
    /// The number of units being reconciled.
    pub running: usize,
    /// The number of members waiting for another member's reconcile to finish.
    pub held: usize,
    /// The number of delayed entries and the earliest due time, per cause.
    pub delayed: BTreeMap<RequeueCause, (usize, Instant)>,
}
