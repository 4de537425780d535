//! Tracks the members that are still being reconciled after the rest of their unit's reconcile has finished.

use std::collections::BTreeSet;

use model::{MemberId, UnitKey};
use tokio::time::Instant;

use super::{Queue, Requeue};

impl Queue {
    /// Takes members out of their unit's running reconcile. They need a [`Queue::finish`] of their own.
    pub(crate) fn detach(&mut self, unit: &UnitKey, members: &BTreeSet<MemberId>) {
        if let Some(unit) = self.units.get_mut(unit) {
            unit.running.retain(|member| !members.contains(member));
        }
        self.detached.extend(members.iter().cloned());
    }

    /// Returns the detached members of a unit.
    pub(crate) fn detached_from(&self, unit: &UnitKey) -> BTreeSet<MemberId> {
        self.detached
            .iter()
            .filter(|member| self.running.get(*member).is_some_and(|of| **of == *unit))
            .cloned()
            .collect()
    }

    pub(super) fn finish_detached(&mut self, unit: &UnitKey, again: Vec<(MemberId, Requeue)>, now: Instant) {
        for (member, again) in again {
            if self.detached.remove(&member) {
                self.running.remove(&member);
            }
            self.schedule(unit, member.clone(), again, now);
            self.release_held(&member, now);
        }
    }
}
