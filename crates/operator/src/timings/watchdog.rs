//! A mutex that records since when it has been held, so that other threads can detect a stuck task without waiting for it.
//!
//! If a task holds the state for longer than `STATE_HELD_MAX`, the liveness probe fails.

use std::ops::{Deref, DerefMut};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, TryLockError};

use tokio::time::Instant;

use crate::limits::STATE_HELD_MAX;

/// Reports whether a [`WatchedMutex`] is stuck. The default watches none, and so never reports that.
#[derive(Clone, Debug, Default)]
pub struct Watchdog {
    /// When the current holder got the lock. This mutex is only held to copy the value.
    held_since: Arc<Mutex<Option<Instant>>>,
}

impl Watchdog {
    /// Returns true if one task has held the lock for [`STATE_HELD_MAX`] without a break.
    #[must_use]
    pub fn is_stuck(&self) -> bool {
        let held_since = *self.held_since.lock().unwrap_or_else(PoisonError::into_inner);
        held_since.is_some_and(|since| since.elapsed() >= STATE_HELD_MAX)
    }

    fn record(&self, held_since: Option<Instant>) {
        *self.held_since.lock().unwrap_or_else(PoisonError::into_inner) = held_since;
    }
}

/// A mutex with a [`Watchdog`]. It ignores poisoning.
#[derive(Debug)]
pub(crate) struct WatchedMutex<T> {
    value: Mutex<T>,
    watchdog: Watchdog,
}

impl<T> WatchedMutex<T> {
    pub(crate) fn new(value: T) -> Self {
        Self { value: Mutex::new(value), watchdog: Watchdog::default() }
    }

    pub(crate) const fn watchdog(&self) -> &Watchdog {
        &self.watchdog
    }

    pub(crate) fn lock(&self) -> WatchedGuard<'_, T> {
        self.watched(self.value.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns `None` while another task holds the lock.
    pub(crate) fn try_lock(&self) -> Option<WatchedGuard<'_, T>> {
        match self.value.try_lock() {
            Ok(value) => Some(self.watched(value)),
            Err(TryLockError::Poisoned(poisoned)) => Some(self.watched(poisoned.into_inner())),
            Err(TryLockError::WouldBlock) => None,
        }
    }

    fn watched<'m>(&'m self, value: MutexGuard<'m, T>) -> WatchedGuard<'m, T> {
        self.watchdog.record(Some(Instant::now()));
        WatchedGuard { value, watchdog: &self.watchdog }
    }
}

/// Holds the lock until it is dropped.
#[derive(Debug)]
pub struct WatchedGuard<'m, T> {
    value: MutexGuard<'m, T>,
    watchdog: &'m Watchdog,
}

impl<T> Drop for WatchedGuard<'_, T> {
    fn drop(&mut self) {
        // This runs before the lock is released, so it cannot erase the time of the next holder.
        self.watchdog.record(None);
    }
}

impl<T> Deref for WatchedGuard<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl<T> DerefMut for WatchedGuard<'_, T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.value
    }
}
