//! Raises the class of work that is already queued or running.

use cf_api::budget::Class;
use model::{MemberId, UnitKey};
use tokio::time::Instant;

use super::Queue;
use super::entries::place_of;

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

    /// Returns the highest class of the work that waits for the running reconcile of a unit, whatever class that began with.
    /// Deletions come in bulk, so they count only if they are urgent.
    pub(crate) fn waiting_class(&self, key: &UnitKey, is_going: impl Fn(&MemberId) -> bool) -> Option<Class> {
        if self.units.get(key)?.is_promoted {
            return Some(Class::Urgent);
        }
        let neighbours = place_of(key).and_then(|place| self.places.get(&place)).into_iter().flatten();
        let units = neighbours.chain([key]).filter_map(|waiting| self.units.get(waiting));
        let waiting = units.flat_map(|unit| unit.due.iter());
        waiting
            .filter(|(member, due)| due.class == Class::Urgent || !is_going(member))
            .map(|(_, due)| due.class)
            .min()
    }
}
