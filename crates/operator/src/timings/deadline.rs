//! Enforces the reconcile timeout. Time spent waiting for Cloudflare request budget does not count towards it.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use cf_api::budget::Class;
use tokio::sync::Notify;
use tokio::time::Instant;

use crate::limits::URGENT_CHECK_INTERVAL;

/// Counts the reconciles that are waiting for request budget or a slow call. They free their concurrency slots.
#[derive(Clone, Debug, Default)]
pub struct Parked {
    count: Arc<AtomicUsize>,
    /// The calls that wait for request budget.
    throttled: Arc<AtomicUsize>,
    changed: Arc<Notify>,
}

impl Parked {
    /// Returns the number of waiting reconciles.
    #[must_use]
    pub fn count(&self) -> usize {
        self.count.load(Ordering::Relaxed)
    }

    /// Whether any call waits for request budget.
    pub(crate) fn has_throttled_call(&self) -> bool {
        self.throttled.load(Ordering::Relaxed) > 0
    }

    /// Completes when another reconcile starts waiting.
    pub async fn changed(&self) {
        self.changed.notified().await;
    }

    /// Counts a reconcile as waiting until the guard is dropped.
    pub(crate) fn park(&self) -> ParkedGuard {
        let guard = ParkedGuard::counting(&self.count);
        self.changed.notify_one();
        guard
    }
}

/// The guard returned by [`Parked::park`].
#[derive(Debug)]
pub(crate) struct ParkedGuard(Arc<AtomicUsize>);

impl ParkedGuard {
    fn counting(count: &Arc<AtomicUsize>) -> Self {
        count.fetch_add(1, Ordering::Relaxed);
        Self(Arc::clone(count))
    }
}

impl Drop for ParkedGuard {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// The timer of one reconcile. It is paused while any of the reconcile's requests is waiting for request budget.
#[derive(Debug)]
pub struct ReconcileTimer {
    began: Instant,
    allowed: Duration,
    parked: Parked,
    waits: Mutex<Waits>,
    urgency: Option<Urgency>,
}

/// Returns the highest class of the work that waits for the reconcile.
struct Urgency(Box<dyn Fn() -> Option<Class> + Send + Sync>);

impl std::fmt::Debug for Urgency {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Urgency")
    }
}

#[derive(Debug, Default)]
struct Waits {
    open: usize,
    since: Option<Instant>,
    total: Duration,
    parked: Option<ParkedGuard>,
}

impl ReconcileTimer {
    /// Starts a timer that expires after `allowed`.
    #[must_use]
    pub fn start(allowed: Duration, parked: Parked) -> Self {
        Self { began: Instant::now(), allowed, parked, waits: Mutex::default(), urgency: None }
    }

    /// Raises the reconcile's calls to the class of the work that waits for it.
    #[must_use]
    pub fn awaited_by(self, waiting: impl Fn() -> Option<Class> + Send + Sync + 'static) -> Self {
        Self { urgency: Some(Urgency(Box::new(waiting))), ..self }
    }

    /// Pauses the timer while a call of this class waits for request budget, and returns the class with which to ask again.
    /// The wait ends early if work of a higher class waits for the reconcile.
    pub async fn wait_for_budget(&self, class: Class, until: Instant) -> Class {
        let _throttled = ParkedGuard::counting(&self.parked.throttled);
        let _waiting = self.waiting();
        let (Some(Urgency(waiting)), false) = (&self.urgency, class == Class::Urgent) else {
            tokio::time::sleep_until(until).await;
            return class;
        };
        while Instant::now() < until {
            if let Some(raised) = waiting().filter(|other| *other < class) {
                // Only a write that has waited gives way to an urgent member, instead of using up its calls.
                tokio::time::sleep(Duration::from_millis(1)).await;
                return raised;
            }
            tokio::time::sleep_until(until.min(Instant::now() + URGENT_CHECK_INTERVAL)).await;
        }
        class
    }

    /// Returns the remaining time.
    #[must_use]
    pub fn left(&self) -> Duration {
        self.allowed.saturating_sub(self.began.elapsed().saturating_sub(self.waited()))
    }

    /// Returns the time since the reconcile began, including its waits.
    pub(crate) fn elapsed(&self) -> Duration {
        self.began.elapsed()
    }

    /// Returns how long the reconcile has waited for request budget so far.
    #[must_use]
    pub fn waited(&self) -> Duration {
        let waits = self.waits.lock().unwrap_or_else(PoisonError::into_inner);
        waits.total + waits.since.map_or(Duration::ZERO, |since| since.elapsed())
    }

    /// Returns true if the timer has expired, so that no new work may start.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.left().is_zero()
    }

    /// Completes when the timer expires.
    pub async fn over(&self) {
        loop {
            let left = self.left();
            if left.is_zero() {
                return;
            }
            tokio::time::sleep(left).await;
        }
    }

    /// Pauses the timer until the returned guard is dropped.
    #[must_use]
    pub fn waiting(&self) -> Waiting<'_> {
        let mut waits = self.waits.lock().unwrap_or_else(PoisonError::into_inner);
        waits.open += 1;
        if waits.open == 1 {
            waits.since = Some(Instant::now());
            waits.parked = Some(self.parked.park());
        }
        Waiting(self)
    }
}

/// The guard returned by [`ReconcileTimer::waiting`].
#[derive(Debug)]
pub struct Waiting<'p>(&'p ReconcileTimer);

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        let mut waits = self.0.waits.lock().unwrap_or_else(PoisonError::into_inner);
        waits.open -= 1;
        if waits.open == 0
            && let Some(since) = waits.since.take()
        {
            waits.total += Instant::now() - since;
            waits.parked = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn waiting_for_the_budget_does_not_count() {
        let parked = Parked::default();
        let time = ReconcileTimer::start(Duration::from_secs(10), parked.clone());
        tokio::time::advance(Duration::from_secs(4)).await;
        {
            let _one = time.waiting();
            let _two = time.waiting();
            assert_eq!(parked.count(), 1);
            tokio::time::advance(Duration::from_secs(100)).await;
            assert_eq!(time.left(), Duration::from_secs(6));
        }
        assert_eq!(parked.count(), 0);
        let before = Instant::now();
        time.over().await;
        assert!(Instant::now() - before >= Duration::from_secs(6));
        assert!(time.is_over());
    }
}
