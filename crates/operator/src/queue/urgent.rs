//! Raises work that is already queued or running to the class `Urgent`.

use cf_api::budget::Class;
use plan::{MemberId, UnitKey};
use tokio::time::Instant;

use super::Queue;

impl Queue {
    /// Makes a member urgent if it is due, or is being reconciled alone. It causes no further reconcile, so a backoff still holds.
    pub(crate) fn promote(&mut self, key: &UnitKey, member: &MemberId, now: Instant) {
        let Some(unit) = self.units.get_mut(key) else { return };
        unit.is_promoted |= unit.running.len() == 1 && unit.running.contains(member);
        if let Some(due) = unit.due.get_mut(member).filter(|due| due.class > Class::Urgent) {
            due.class = Class::Urgent;
            self.queue_for(key, Class::Urgent, now, false);
        }
    }

    /// Returns true if an urgent member of the unit is due.
    pub(crate) fn has_urgent(&self, key: &UnitKey) -> bool {
        self.units.get(key).is_some_and(|unit| unit.due.iter().any(|(_, due)| due.class == Class::Urgent))
    }

    /// Whether urgent work waits for the running reconcile of a unit, whatever class that began with.
    pub(crate) fn is_urgent(&self, key: &UnitKey) -> bool {
        self.units.get(key).is_some_and(|unit| unit.is_promoted) || self.has_urgent(key)
    }
}
