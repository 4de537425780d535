//! Schedules periodic drift checks and resyncs. All members of a unit share one schedule, so that they are checked in
//! one reconcile rather than one each.

use std::collections::BTreeMap;
use std::time::Duration;

use model::UnitKey;
use tokio::time::Instant;

use crate::timings::jitter;

/// Jitter of a unit's resync interval: ±10%.
const RESYNC_SPREAD: f64 = 0.1;

/// Jitter of a unit's drift interval. An object must be checked within 1.1 intervals of its last check, and the
/// remaining 1% allows for time spent in the queue.
const DRIFT_SPREAD: f64 = 0.09;

/// The times of a unit's next drift check and resync.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Schedule {
    /// The next drift check, or `None` if drift checks are disabled.
    pub(crate) drift: Option<Instant>,
    /// The next resync.
    pub(crate) resync: Instant,
    round: u64,
}

impl Schedule {
    /// Returns a time within `delay` that the unit's other pending members get too, so that one list serves them all.
    ///
    /// The times lie on a grid that ends at the resync. Its step is a power of two, so a coarse grid is part of every finer one.
    pub(super) fn shared_poll(&self, now: Instant, delay: Duration) -> Instant {
        let (latest, step) = (now + delay, 1_u128 << delay.as_nanos().max(1).ilog2());
        let Some(left) = self.resync.checked_duration_since(latest) else { return latest };
        let early = left.as_nanos().next_multiple_of(step) - left.as_nanos();
        latest - Duration::from_nanos_u128(early)
    }
}

/// The schedules of all units.
#[derive(Debug)]
pub(crate) struct Schedules {
    resync: Duration,
    pub(super) drift: Option<Duration>,
    seed: u64,
    units: BTreeMap<UnitKey, Schedule>,
}

impl Schedules {
    pub(crate) fn new(resync: Duration, drift: Option<Duration>, seed: u64) -> Self {
        Self { resync, drift, seed, units: BTreeMap::new() }
    }

    /// Returns the unit's schedule, first renewing any time that has passed. New times count from `began`, the start of
    /// the reconcile, because its reads may be that old. A member that was reconciled in between is checked with the
    /// others, so at most 1.1 intervals after its own last check.
    pub(crate) fn of(&mut self, unit: &UnitKey, began: Instant, now: Instant) -> Schedule {
        let (seed, resync, drift) = (self.seed, self.resync, self.drift);
        let name = unit.to_string();
        let next =
            |interval, share, round| (began + jitter::spread(interval, share, seed, &name, round)).max(now);
        let schedule = self.units.entry(unit.clone()).or_insert_with(|| Schedule {
            drift: drift.map(|interval| next(interval, DRIFT_SPREAD, 0)),
            resync: next(resync, RESYNC_SPREAD, 0),
            round: 0,
        });
        let drift_is_over = schedule.drift.is_some_and(|drift| drift <= now);
        if schedule.resync <= now || drift_is_over {
            schedule.round += 1;
        }
        if schedule.resync <= now {
            schedule.resync = next(resync, RESYNC_SPREAD, schedule.round);
        }
        if drift_is_over {
            schedule.drift = drift.map(|interval| next(interval, DRIFT_SPREAD, schedule.round));
        }
        *schedule
    }

    pub(crate) fn len(&self) -> usize {
        self.units.len()
    }

    pub(crate) fn remove(&mut self, unit: &UnitKey) {
        self.units.remove(unit);
    }

    /// Removes schedules whose resync time has passed. A unit that still exists gets a new one on demand.
    pub(crate) fn sweep(&mut self, now: Instant) {
        self.units.retain(|_, schedule| schedule.resync > now);
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    const INTERVAL: Duration = Duration::from_secs(600);

    #[test]
    fn members_that_became_pending_at_any_time_are_polled_together_and_never_late() {
        let start = Instant::now();
        let unit = UnitKey::Children { kind: "CustomHostname", parent: "zone".to_owned() };
        let schedule = Schedules::new(Duration::from_secs(36_000), None, 7).of(&unit, start, start);
        let mut polls = BTreeSet::new();
        for second in 0..500 {
            let now = start + Duration::from_secs(second);
            let poll = schedule.shared_poll(now, INTERVAL);
            assert!(poll > now && poll <= now + INTERVAL);
            polls.insert(poll);
        }
        assert!(polls.len() <= 2, "{polls:?}");
    }

    #[test]
    fn units_that_were_synced_together_spread_and_each_draws_once_for_all_its_members() {
        let now = Instant::now();
        let mut schedules = Schedules::new(Duration::from_secs(36_000), Some(INTERVAL), 7);
        let mut checks = BTreeSet::new();
        for parent in 0..100 {
            let unit = UnitKey::Children { kind: "DNSRecord", parent: format!("z{parent}") };
            let check = schedules.of(&unit, now, now).drift.unwrap();
            let pause = check - now;
            assert!(pause >= INTERVAL.mul_f64(0.9) && pause <= INTERVAL.mul_f64(1.1), "{pause:?}");
            let later = now + Duration::from_secs(60);
            assert_eq!(schedules.of(&unit, later, later).drift, Some(check), "another member asks later");
            checks.insert(check);
        }
        assert!(checks.len() > 90, "they spread: {checks:?}");
    }
}
