//! Answers the probes and the leader election, which must never wait for the state's lock.

use std::sync::atomic::Ordering;

use super::Shared;
use crate::timings::watchdog::Watchdog;

impl Shared {
    /// Returns the watchdog of the state's lock.
    pub(crate) const fn watchdog(&self) -> &Watchdog {
        self.state.watchdog()
    }

    /// Returns true until the dispatcher stops, because the Lease was lost or because of a bug. No reconciles run after
    /// that.
    #[must_use]
    pub fn is_alive(&self) -> bool {
        self.alive.load(Ordering::Relaxed)
    }

    /// Whether every kind has been listed. It does not wait for a reconcile that holds the lock.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        if let Some(state) = self.state.try_lock() {
            self.was_ready.store(state.cache.is_synced(), Ordering::Relaxed);
        }
        self.was_ready.load(Ordering::Relaxed)
    }

    /// Records that the dispatcher has stopped.
    pub fn ended(&self) {
        self.alive.store(false, Ordering::Relaxed);
    }
}
