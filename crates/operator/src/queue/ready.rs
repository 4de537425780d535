//! Keeps the units that are ready to run. They wait in lanes, so that a kind at its concurrency limit is skipped as a whole.

use std::collections::BTreeMap;

use cf_api::budget::Class;
use kinds::table::Grouping;
use model::{Projection, UnitKey};

/// The units that the same concurrency limits apply to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lane {
    /// They may take the places that are kept for urgent work.
    Urgent,
    /// They count towards the limit of this kind.
    Kind(&'static str),
    /// Only the overall limit applies.
    Other,
}

impl Lane {
    fn of(class: Class, unit: &UnitKey) -> Self {
        // These lead to urgent work, and make no call to Cloudflare.
        let is_quick =
            matches!(unit, UnitKey::Projection { of: Projection::Logins | Projection::AffectedTunnels, .. });
        if class == Class::Urgent || is_quick {
            return Self::Urgent;
        }
        limited_kind(unit).map_or(Self::Other, Self::Kind)
    }
}

/// Returns the kind whose concurrency limit a unit counts towards. A member outside its group does not count: it has no
/// parent yet and makes no calls.
pub(crate) fn limited_kind(unit: &UnitKey) -> Option<&'static str> {
    match unit {
        UnitKey::Object(member) => {
            (kinds::kind(member.kind)?.grouping == Grouping::Object).then_some(member.kind)
        }
        UnitKey::Children { kind, .. } | UnitKey::Phase { kind, .. } => Some(kind),
        UnitKey::Projection { .. } => None,
    }
}

/// The ready units, each with its class and the number of its arrival.
#[derive(Debug, Default)]
pub(super) struct Ready(BTreeMap<Lane, BTreeMap<(Class, u64), UnitKey>>);

impl Ready {
    pub(super) fn insert(&mut self, place: (Class, u64), unit: &UnitKey) {
        self.0.entry(Lane::of(place.0, unit)).or_default().insert(place, unit.clone());
    }

    pub(super) fn remove(&mut self, place: (Class, u64), unit: &UnitKey) {
        self.0.entry(Lane::of(place.0, unit)).or_default().remove(&place);
    }

    /// Removes the first unit among the lanes that are open.
    pub(super) fn pop(&mut self, is_open: impl Fn(Lane, Class) -> bool) -> Option<UnitKey> {
        let heads = self.0.iter_mut().filter_map(|(lane, units)| Some((*lane, units.first_entry()?)));
        let open = heads.filter(|(lane, entry)| is_open(*lane, entry.key().0));
        Some(open.min_by_key(|(_, entry)| *entry.key())?.1.remove())
    }

    pub(super) fn len(&self) -> usize {
        self.0.values().map(BTreeMap::len).sum()
    }
}
