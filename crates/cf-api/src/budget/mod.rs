//! Client-side rate limiter for one API token: a token bucket that decides whether a call may be sent now, or when to
//! try again.
//!
//! By default, the bucket (the "budget") allows at most 1,140 calls in any 300 s, below Cloudflare's limit of 1,200. Its
//! `Ratelimit` header and 429 responses can only lower that. The module only does the arithmetic: the caller passes in
//! the monotonic time since process start, and does the waiting.

use crate::envelope::RateLimit;
use crate::limits::{
    BUDGET_CALLS_PER_10S, BUDGET_CAPACITY, BUDGET_START, DRIFT_CALLS_PER_10S, DRIFT_LEAVES, OWN_LIMIT,
    RATE_LIMIT, RATELIMIT_RESET_MAX, REMOTE_DRIFT_LEAVES, REMOTE_RETRY_LEAVES, REMOTE_USER_LEAVES,
    RETRY_AFTER_DEFAULT, RETRY_AFTER_MAX, RETRY_LEAVES, USER_LEAVES,
};
use std::time::Duration;

/// The priority of a call, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Class {
    /// A change that may take access away.
    Urgent,
    /// Any other change that a user requested.
    User,
    /// A retry after a failure.
    Retry,
    /// A drift check: a read that detects changes made directly in Cloudflare.
    Drift,
}

/// The result of [`Budget::ask`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// Send the call. It has been deducted from the budget.
    Go,
    /// Try again at this time. Nothing is reserved, so other callers may use up the budget first.
    WaitUntil(Duration),
}

/// The rate limiter state of one API token.
#[derive(Clone, Debug)]
pub struct Budget {
    /// The remaining budget, in [`UNITS`] per call.
    level: u64,
    /// When `level` was last refilled. In the future while calls are blocked after a 429.
    at: Duration,
    /// Calls are blocked until this time because of a 429.
    closed_until: Duration,
    remote: Option<ReportedQuota>,
    /// Whether a response has shown how much of the rate limit an earlier process left unused.
    started: bool,
    spent: u64,
    /// The cost of one call in [`UNITS`]. A lower limit makes calls dearer, so bursts and reserves shrink with it.
    cost: u64,
}

/// The remaining calls that Cloudflare last reported, minus the calls sent since.
#[derive(Clone, Copy, Debug)]
struct ReportedQuota {
    remaining: u64,
    until: Duration,
}

/// The default cost of one call. The budget refills by [`BUDGET_CALLS_PER_10S`] units per nanosecond, so all sums are exact
/// integers.
const UNITS: u64 = 10 * 1_000_000_000;

/// The level of a full budget.
const FULL: u64 = BUDGET_CAPACITY * UNITS;

/// The part of Cloudflare's limit that is not available for a burst: the refill of one [`crate::limits::RATE_WINDOW`],
/// plus the reserve for the dashboard and other tools.
const NOT_AT_ONCE: u64 = RATE_LIMIT - BUDGET_CAPACITY;

impl Class {
    /// The number of calls that must remain in the local budget after a call of this class.
    fn leaves(self) -> u64 {
        match self {
            Class::Urgent => 0,
            Class::User => USER_LEAVES,
            Class::Retry => RETRY_LEAVES,
            Class::Drift => DRIFT_LEAVES,
        }
    }

    /// The number of calls that this class must leave unused of those that Cloudflare reports as remaining.
    fn leaves_remote(self) -> u64 {
        match self {
            Class::Urgent | Class::User => REMOTE_USER_LEAVES,
            Class::Retry => REMOTE_RETRY_LEAVES,
            Class::Drift => REMOTE_DRIFT_LEAVES,
        }
    }
}

impl Budget {
    /// Creates the budget for a new process. It starts low, until the first `Ratelimit` header shows how much of the
    /// limit an earlier process left unused.
    pub fn new(now: Duration) -> Self {
        let level = BUDGET_START * UNITS;
        Budget {
            level,
            at: now,
            closed_until: Duration::ZERO,
            remote: None,
            started: false,
            spent: 0,
            cost: UNITS,
        }
    }

    /// Sets the most calls in five minutes. 0 leaves only Cloudflare's responses to slow calls down.
    pub fn set_limit(&mut self, calls: u64) {
        self.cost = if calls == 0 { 0 } else { (UNITS * OWN_LIMIT).div_ceil(calls) };
    }

    /// Decides whether a call may be sent now. [`Decision::Go`] deducts the call from the budget, so call this right
    /// before sending.
    pub fn ask(&mut self, class: Class, now: Duration) -> Decision {
        self.refill(now);
        if now < self.closed_until {
            return Decision::WaitUntil(self.closed_until);
        }
        // Before the first header, every class may use half of the initial budget. Otherwise a restarted process whose
        // first reads are drift checks would wait for a level that only a response can grant.
        let leaves = if self.started { class.leaves() } else { class.leaves().min(BUDGET_START / 2) };
        let needed = (leaves * UNITS + self.cost).min(FULL);
        let mut wait = Duration::ZERO;
        if self.level < needed && self.cost > 0 {
            wait = self.at.max(now) + gain_time(needed - self.level);
        }
        if let Some(said) = self.remote
            && said.remaining <= class.leaves_remote()
        {
            wait = wait.max(said.until);
        }
        if wait > now {
            return Decision::WaitUntil(wait);
        }
        // Under a very low limit, a call costs more than a full budget. The rest delays the refill.
        self.at += gain_time(self.cost.saturating_sub(self.level));
        self.level = self.level.saturating_sub(self.cost);
        self.spent += 1;
        if let Some(said) = &mut self.remote {
            said.remaining = said.remaining.saturating_sub(1);
        }
        Decision::Go
    }

    /// The number of calls allowed so far, for metrics.
    pub fn spent(&self) -> u64 {
        self.spent
    }

    /// The number of [`Class::Urgent`] calls that could be sent now, for metrics. It is 0 while blocked after a 429.
    pub fn left(&self, now: Duration) -> u64 {
        let mut later = self.clone();
        later.refill(now);
        let own = later.level.checked_div(self.cost).unwrap_or(RATE_LIMIT);
        match later.remote {
            _ if now < later.closed_until => 0,
            Some(said) => own.min(said.remaining.saturating_sub(REMOTE_USER_LEAVES)),
            None => own,
        }
    }

    /// Returns how much longer a 429 blocks all calls.
    pub fn blocked_for(&self, now: Duration) -> Duration {
        self.closed_until.saturating_sub(now)
    }

    /// Returns true if Cloudflare's responses block calls of this class, whatever the local budget allows.
    pub fn is_held(&self, class: Class, now: Duration) -> bool {
        let is_used_up = |said: ReportedQuota| now < said.until && said.remaining <= class.leaves_remote();
        now < self.closed_until || self.remote.is_some_and(is_used_up)
    }

    /// Updates the budget from a response, successful or not. `ratelimit` is `None` if it had no `Ratelimit` header.
    pub fn answered(&mut self, ratelimit: Option<RateLimit>, now: Duration) {
        let Some(said) = ratelimit else { return };
        self.refill(now);
        let new =
            ReportedQuota { remaining: said.remaining, until: now + said.reset.min(RATELIMIT_RESET_MAX) };
        // Responses can arrive out of order, so keep the lowest count until the reset.
        self.remote = Some(self.remote.filter(|old| old.remaining <= new.remaining).unwrap_or(new));
        if !self.started {
            self.started = true;
            // Subtract the calls already sent, which Cloudflare's count may not include yet.
            let own = FULL.saturating_sub(self.spent.saturating_mul(self.cost));
            self.level =
                self.level.max(said.remaining.saturating_sub(NOT_AT_ONCE).saturating_mul(UNITS).min(own));
        }
    }

    /// Records a 429 response and blocks all calls for `retry_after` (five minutes if absent). The budget then restarts
    /// low, so that the queued calls are not all sent at once.
    pub fn too_many(&mut self, retry_after: Option<Duration>, now: Duration) {
        self.refill(now);
        let wait = retry_after.unwrap_or(RETRY_AFTER_DEFAULT).min(RETRY_AFTER_MAX);
        self.closed_until = self.closed_until.max(now + wait);
        self.level = self.level.min(BUDGET_START * UNITS);
        self.at = self.at.max(self.closed_until);
        self.started = true;
    }

    /// Adds the budget gained since the last refill.
    fn refill(&mut self, now: Duration) {
        if let Some(passed) = now.checked_sub(self.at) {
            let nanos = u64::try_from(passed.as_nanos()).unwrap_or(u64::MAX);
            self.level = self.level.saturating_add(nanos.saturating_mul(BUDGET_CALLS_PER_10S)).min(FULL);
            self.at = now;
        }
        self.remote = self.remote.filter(|said| now < said.until);
    }
}

/// The time needed to refill `units`, rounded up.
fn gain_time(units: u64) -> Duration {
    Duration::from_nanos(units.div_ceil(BUDGET_CALLS_PER_10S))
}

/// The shortest drift check interval that the budget can sustain if one round of checks takes `calls_per_interval`
/// calls. Drift checks get half of the refill rate; the other half is reserved for changes.
pub fn sustainable_drift(calls_per_interval: u64, limit: u64) -> Duration {
    // Without a limit of its own, kflare is still bound by Cloudflare's.
    let limit = if limit == 0 { OWN_LIMIT } else { limit };
    let calls = u128::from(calls_per_interval) * u128::from(OWN_LIMIT);
    let millis = (calls * 10_000).div_ceil(u128::from(DRIFT_CALLS_PER_10S) * u128::from(limit));
    Duration::from_millis(u64::try_from(millis).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests;
