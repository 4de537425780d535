//! The work queue's own records of its units, members and timers.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cf_api::budget::Class;
use plan::{MemberId, UnitKey};
use tokio::time::Instant;

use super::{Due, RequeueCause};

#[derive(Debug, Default)]
pub(super) struct Unit {
    pub(super) due: BTreeMap<MemberId, Due>,
    /// Members that are due but must wait for another member's reconcile to finish.
    pub(super) held: BTreeMap<MemberId, Due>,
    pub(super) ready: Option<(Class, u64)>,
    pub(super) running: BTreeSet<MemberId>,
    pub(super) is_running: bool,
    /// The start time of the last reconcile.
    pub(super) began: Option<Instant>,
    /// The end of the batching delay. The unit does not run earlier unless a full batch is due.
    pub(super) hold_until: Option<Instant>,
    pub(super) hold_off: Option<Duration>,
    pub(super) hold_timer: Option<(Instant, u64)>,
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
}

/// Returns true for units that batch their changes: a list of records, the rules of a phase, or a document that is written as a whole.
pub(super) fn is_batched(unit: &UnitKey) -> bool {
    match unit {
        UnitKey::Object(_) => false,
        UnitKey::Children { .. } | UnitKey::Phase { .. } => true,
        UnitKey::Projection { of, .. } => of.beside().is_some(),
    }
}

pub(super) fn place_of(unit: &UnitKey) -> Option<(&'static str, String)> {
    unit.exclusion_key().map(|(kind, place)| (kind, place.to_owned()))
}
