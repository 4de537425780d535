//! The work queue's own records of its units, members and timers.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cf_api::budget::Class;
use model::{MemberId, Projection, UnitKey};
use tokio::time::Instant;

use super::{Due, Queue, Requeue, RequeueCause};
use crate::limits::{PENDING_RECHECK_FIRST, PENDING_RECHECK_SHARE, REFUSAL_RETRIES};
use crate::timings::Timings;

#[derive(Debug, Default)]
pub(super) struct Unit {
    pub(super) due: DueMembers,
    /// Members that are due but must wait for another member's reconcile to finish.
    pub(super) held: BTreeMap<MemberId, Due>,
    pub(super) ready: Option<(Class, u64)>,
    pub(super) running: BTreeSet<MemberId>,
    pub(super) is_running: bool,
    /// Whether the running reconcile has become urgent since it began.
    pub(super) is_promoted: bool,
    /// The start time of the last reconcile.
    pub(super) began: Option<Instant>,
    /// The end of the batching delay. The unit does not run earlier unless a full batch is due.
    pub(super) hold_until: Option<Instant>,
    pub(super) hold_off: Option<Duration>,
    pub(super) hold_timer: Option<(Instant, u64)>,
}

/// The due members of a unit, in no order. One is kept outside the map, whose smallest node would take most of the
/// queue's memory while thousands of units with a single member are due.
#[derive(Debug, Default)]
pub(super) struct DueMembers {
    one: Option<(MemberId, Due)>,
    others: BTreeMap<MemberId, Due>,
}

impl DueMembers {
    pub(super) fn len(&self) -> usize {
        self.one.iter().len() + self.others.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&MemberId, &Due)> {
        self.one.iter().map(|(member, due)| (member, due)).chain(&self.others)
    }

    pub(super) fn get_mut(&mut self, member: &MemberId) -> Option<&mut Due> {
        match &mut self.one {
            Some((one, due)) if one == member => Some(due),
            _ => self.others.get_mut(member),
        }
    }

    pub(super) fn insert(&mut self, member: MemberId, due: Due) {
        self.remove(&member);
        self.others.extend(self.one.replace((member, due)));
    }

    pub(super) fn remove(&mut self, member: &MemberId) -> Option<Due> {
        self.one.take_if(|(one, _)| one == member).map(|(_, due)| due).or_else(|| self.others.remove(member))
    }
}

#[derive(Clone, Debug)]
pub(super) enum Timer {
    Unit(UnitKey),
    Member(MemberId, UnitKey, Class, RequeueCause),
}

#[derive(Debug, Default)]
pub(super) struct MemberState {
    pub(super) failures: u32,
    /// The number of units in which the member is due. More than one while it moves between units.
    pub(super) due: u32,
    pub(super) timer: Option<(Instant, u64)>,
    /// When the last change of its resource by someone else was seen, such as its deletion.
    changed: Option<Instant>,
    /// The start of the back-off of [`Requeue::Pending`].
    pending_since: Option<Instant>,
    /// How many retries [`Requeue::Refused`] has granted since the member last changed or was in sync.
    refusals: u8,
}

impl MemberState {
    /// A change in the cluster restarts the back-off of a pending member, because its state is then likely to change.
    pub(super) fn became_due(&mut self, class: Class) {
        self.due += 1;
        if class <= Class::User {
            (self.pending_since, self.refusals) = (None, 0);
        }
    }

    /// Returns the number of failures in a row once the member is requeued in this way.
    pub(super) const fn failures_after(&self, again: Requeue) -> u32 {
        match again {
            Requeue::Fault(_) => self.failures.saturating_add(1),
            Requeue::Now(_) => self.failures,
            _ => 0,
        }
    }

    /// Shortens the delay of a member that has not been pending or refused for long.
    pub(super) fn backed_off(&mut self, again: Requeue, timings: &Timings, now: Instant) -> Requeue {
        self.pending_since.take_if(|_| again == Requeue::Settled);
        match (again, REFUSAL_RETRIES.get(usize::from(self.refusals))) {
            (Requeue::Refused, Some(delay)) => {
                self.refusals += 1;
                return Requeue::After(timings.pause(*delay), Class::Drift);
            }
            (Requeue::Settled | Requeue::Pending(_), _) => self.refusals = 0,
            _ => {}
        }
        let Requeue::Pending(max) = again else { return again };
        let waited = now.saturating_duration_since(*self.pending_since.get_or_insert(now));
        Requeue::Pending((waited / PENDING_RECHECK_SHARE).max(timings.pause(PENDING_RECHECK_FIRST)).min(max))
    }
}

impl Queue {
    pub(super) fn note_change(&mut self, member: &MemberId, now: Instant) {
        self.members.entry(member.clone()).or_default().changed = Some(now);
    }

    /// Returns when the last change of a member's resource by someone else was seen.
    pub(crate) fn last_change(&self, member: &MemberId) -> Option<Instant> {
        self.members.get(member)?.changed
    }
}

/// Returns true for units that batch their changes: a list of records, the rules of a phase, or a document that is written as a whole.
pub(super) fn is_batched(unit: &UnitKey) -> bool {
    match unit {
        UnitKey::Object(member) => member.kind == kinds::names::routing::PUBLISHER_KIND,
        UnitKey::Children { .. } | UnitKey::Phase { .. } => true,
        UnitKey::Projection { of, .. } => {
            of.beside().is_some() || matches!(of, Projection::Registry | Projection::Logins)
        }
    }
}

pub(super) fn place_of(unit: &UnitKey) -> Option<(&'static str, String)> {
    unit.exclusion_key().map(|(kind, place)| (kind, place.to_owned()))
}
