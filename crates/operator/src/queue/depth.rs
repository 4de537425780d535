//! Counts the queue's contents, for metrics and tests.

use std::collections::BTreeMap;

use super::entries::Timer;
use super::{Depth, Queue, RequeueCause};

impl Queue {
    /// Returns the number of units that are ready to run.
    #[must_use]
    pub fn ready(&self) -> usize {
        self.ready.len()
    }

    /// Counts the queue's contents. This scans the whole queue, so do not call it for every event.
    #[must_use]
    pub fn depth(&self) -> Depth {
        let mut delayed = BTreeMap::new();
        for ((at, _), timer) in &self.timers {
            let why = match timer {
                Timer::Unit(_) => RequeueCause::HoldOff,
                Timer::Member(.., why) => *why,
            };
            // Timers are sorted, so the first one for each cause is the earliest.
            delayed.entry(why).or_insert((0, *at)).0 += 1;
        }
        let running = self
            .units
            .values()
            .filter(|unit| unit.is_running)
            .count()
            .max(usize::from(!self.detached.is_empty()));
        let held = self.units.values().map(|unit| unit.held.len()).sum();
        Depth { ready: self.ready.len(), running, held, delayed }
    }
}
