//! Ends the backoff of failing members early.

use tokio::time::Instant;

use super::{Queue, RequeueCause, Timer};

impl Queue {
    /// Queues every member that waits to be retried after a failure.
    pub(crate) fn retry_failed(&mut self, now: Instant) {
        let failed = Vec::from_iter(self.timers.values().filter_map(|timer| match timer {
            Timer::Member(member, unit, class, RequeueCause::Retry) => {
                Some((member.clone(), unit.clone(), *class))
            }
            Timer::Member(..) | Timer::Unit(_) => None,
        }));
        for (member, unit, class) in failed {
            self.add(&unit, member, class, now);
        }
    }
}
