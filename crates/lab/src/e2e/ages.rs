//! Ensures that an object applied after a pause in a scenario has a later creation timestamp than those applied before
//! it. Kubernetes timestamps have a resolution of one second, and real-time runs can shorten a pause to less than that.

use std::cell::Cell;
use std::time::Duration;

use sandbox::clock::Clock;

use super::cluster::LOOK;

/// What ages are counted in.
pub(super) const SECOND: Duration = Duration::from_secs(1);

/// Of the objects of one scenario.
#[derive(Default)]
pub(super) struct Ages {
    /// The second in which an object was last applied.
    applied: Cell<i64>,
    /// So much has passed since that what is applied next is younger.
    differ: Cell<bool>,
}

impl Ages {
    /// A pause, as long as the scenario says.
    pub(super) fn pause(&self, by: Duration) {
        self.differ.set(self.differ.get() || by >= SECOND);
    }

    /// Applies an object, in the next second if it has to be younger than the last.
    pub(super) async fn apply<T>(&self, clock: &Clock, apply: impl Future<Output = T>) -> T {
        let differ = self.differ.take();
        while differ && clock.now().as_second() <= self.applied.get() {
            tokio::time::sleep(LOOK).await;
        }
        let applied = apply.await;
        self.applied.set(clock.now().as_second());
        applied
    }
}
