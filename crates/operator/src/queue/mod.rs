//! The work queue: tracks which units must be reconciled, for which members, and when.
//!
//! A unit is a group of resources that are reconciled together, and a member is one resource in it. The queue is a
//! plain data structure: callers pass in the current time, and it never sleeps or runs anything.
//!
//! # Guarantees
//! - A unit has at most one reconcile running, and a member is in at most one running reconcile.
//!   Members that wait for a slow call can be detached, and then no longer count towards their unit.
//! - Units that write to the same Cloudflare location, such as the records of one zone, run one at a time.
//! - Members that become due while their unit is running cause exactly one more reconcile.
//! - Ready units run in order of budget class, then first in, first out. A timer never postpones a member that is due.

mod depth;
mod detached;
mod due;
mod entries;
mod ready;
mod retries;
mod schedule;
pub mod triggers;
mod urgent;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::Class;
use model::{MemberId, UnitKey};
use tokio::time::Instant;

pub use self::due::{Depth, Due, Requeue, RequeueCause, Slice};
use self::entries::{MemberState, Timer, Unit, is_batched, place_of};
pub use self::ready::Lane;
use self::ready::Ready;
pub(crate) use self::ready::limited_kind;
use self::schedule::{Schedule, Schedules};
use crate::limits::{SCHEDULES_SLACK, SLICE_FULL, SLICE_MAX};
use crate::timings::{Timings, doubled};

/// Jitter of backoffs, so that members that failed together are not all retried at once.
const BACKOFF_SPREAD: f64 = 0.1;

/// The work queue.
#[derive(Debug)]
pub struct Queue {
    timings: Timings,
    seed: u64,
    /// Boxed, because a B-tree's nodes are about half empty, and each route is a unit.
    units: BTreeMap<UnitKey, Box<Unit>>,
    ready: Ready,
    timers: BTreeMap<(Instant, u64), Timer>,
    members: BTreeMap<MemberId, MemberState>,
    running: BTreeMap<MemberId, Arc<UnitKey>>,
    /// The running members that their unit does not wait for.
    detached: BTreeSet<MemberId>,
    /// For each member, the held members that are waiting for its reconcile to finish.
    blocked: BTreeMap<MemberId, BTreeSet<(UnitKey, MemberId)>>,
    /// The running members that become due in this unit once they have finished.
    unblocked: BTreeMap<MemberId, UnitKey>,
    /// The Cloudflare locations for which a unit is running, each with the units waiting for it.
    places: BTreeMap<(&'static str, String), BTreeSet<UnitKey>>,
    schedules: Schedules,
    counter: u64,
}

impl Queue {
    /// An empty queue.
    #[must_use]
    pub fn new(timings: Timings, seed: u64, drift_interval: Option<Duration>) -> Self {
        Self {
            units: BTreeMap::new(),
            ready: Ready::default(),
            timers: BTreeMap::new(),
            members: BTreeMap::new(),
            running: BTreeMap::new(),
            detached: BTreeSet::new(),
            blocked: BTreeMap::new(),
            unblocked: BTreeMap::new(),
            places: BTreeMap::new(),
            schedules: Schedules::new(timings.resync, drift_interval, seed),
            counter: 0,
            timings,
            seed,
        }
    }

    /// Returns the timings that the queue uses.
    #[must_use]
    pub const fn timings(&self) -> &Timings {
        &self.timings
    }

    /// Enqueues a member of a unit. Returns true if it was not already due.
    pub fn add(&mut self, unit: &UnitKey, member: MemberId, class: Class, now: Instant) -> bool {
        let entry = self.units.entry(unit.clone()).or_default();
        let known = match entry.due.get_mut(&member) {
            Some(due) => Some(due),
            None => entry.held.get_mut(&member),
        };
        if let Some(due) = known {
            (due.class, due.is_joined) = (due.class.min(class), false);
            self.queue_for(unit, class, now, false);
            return false;
        }
        entry.due.insert(member.clone(), Due { class, asked: now, is_joined: false });
        self.members.entry(member).or_default().became_due(class);
        self.queue_for(unit, class, now, false);
        true
    }

    /// Enqueues a running member once it has finished. Until then it is not due, which would drop its throttled writes.
    pub(crate) fn add_afterwards(&mut self, unit: UnitKey, member: MemberId) {
        self.unblocked.insert(member, unit);
    }

    /// Enqueues a member for a dry run without making its retry due. A later [`Queue::add`] makes it due.
    pub fn add_as_joined(&mut self, unit: &UnitKey, member: &MemberId, now: Instant) {
        self.add(unit, member.clone(), Class::User, now);
        if let Some(due) = self.units.get_mut(unit).and_then(|unit| unit.due.get_mut(member)) {
            due.is_joined = true;
        }
    }

    /// Enqueues the members and units whose timers have expired by `now`.
    pub fn advance(&mut self, now: Instant) {
        while let Some(entry) = self.timers.first_entry() {
            if entry.key().0 > now {
                return;
            }
            match entry.remove() {
                Timer::Unit(unit) => {
                    if let Some(state) = self.units.get_mut(&unit) {
                        state.hold_timer = None;
                        state.hold_until = None;
                    }
                    self.queue_unit(&unit, now, true);
                }
                Timer::Member(member, unit, class, _) => {
                    if let Some(state) = self.members.get_mut(&member) {
                        state.timer = None;
                    }
                    self.add(&unit, member, class, now);
                }
            }
        }
    }

    /// Returns the time of the earliest timer, when [`Queue::advance`] should be called next.
    #[must_use]
    pub fn next_deadline(&self) -> Option<Instant> {
        self.timers.first_key_value().map(|((at, _), _)| *at)
    }

    /// Dequeues the next unit that can run and marks it as running. The slice has at most [`SLICE_MAX`] members, chosen
    /// by budget class and then by waiting time.
    pub fn take(&mut self) -> Option<Slice> {
        self.take_where(|_, _| true)
    }

    /// Like [`Self::take`], but skips the lanes that are not open to their first class. Their units keep their place.
    pub fn take_where(&mut self, is_open: impl Fn(Lane, Class) -> bool) -> Option<Slice> {
        loop {
            let key = self.ready.pop(&is_open)?;
            let Some(unit) = self.units.get_mut(&key) else { continue };
            unit.ready = None;
            if let Some(waiting) = place_of(&key).and_then(|place| self.places.get_mut(&place)) {
                waiting.insert(key);
                continue;
            }
            let mut order: Vec<(Class, Instant, MemberId)> =
                unit.due.iter().map(|(member, due)| (due.class, due.asked, member.clone())).collect();
            order.sort();
            let mut members = BTreeMap::new();
            for (_, _, member) in order {
                if self.running.contains_key(&member) {
                    unit.held.extend(unit.due.remove(&member).map(|due| (member.clone(), due)));
                    self.blocked.entry(member.clone()).or_default().insert((key.clone(), member));
                } else if members.len() < SLICE_MAX
                    && let Some(due) = unit.due.remove(&member)
                {
                    members.insert(member, due);
                }
            }
            if members.is_empty() {
                continue;
            }
            unit.is_running = true;
            if let Some(place) = place_of(&key) {
                self.places.insert(place, BTreeSet::new());
            }
            unit.running = members.keys().cloned().collect();
            unit.hold_until = None;
            let hold_timer = unit.hold_timer.take();
            if let Some(timer) = hold_timer {
                self.timers.remove(&timer);
            }
            let shared = Arc::new(key.clone());
            for member in members.keys() {
                self.running.insert(member.clone(), Arc::clone(&shared));
                self.cancel(member);
                self.decrement_due(member);
            }
            return Some(Slice { unit: key, members, complete: false });
        }
    }

    /// The interval between drift checks, if there are any.
    pub(crate) const fn drift_interval(&self) -> Option<Duration> {
        self.schedules.drift
    }

    /// Records the start of a unit's reconcile. Its next drift check and resync are scheduled from this time.
    pub fn begins(&mut self, unit: &UnitKey, now: Instant) {
        if let Some(unit) = self.units.get_mut(unit) {
            unit.began = Some(now);
        }
    }

    /// Marks a unit's reconcile as finished and requeues each member as specified in `again`.
    pub fn finish(&mut self, unit: &UnitKey, again: Vec<(MemberId, Requeue)>, now: Instant) {
        if again.iter().any(|(member, _)| self.detached.contains(member)) {
            return self.finish_detached(unit, again, now);
        }
        let Some(state) = self.units.get_mut(unit) else { return };
        (state.is_running, state.is_promoted) = (false, false);
        let ran = std::mem::take(&mut state.running);
        for member in &ran {
            self.running.remove(member);
        }
        let mut at_once = false;
        for (member, again) in again {
            at_once |= matches!(again, Requeue::Now(_));
            self.schedule(unit, member, again, now);
        }
        if is_batched(unit) {
            self.hold_off(unit, at_once, now);
        }
        let waiting = place_of(unit).and_then(|place| self.places.remove(&place)).unwrap_or_default();
        for other in waiting {
            self.queue_unit(&other, now, true);
        }
        self.queue_unit(unit, now, at_once);
        for member in &ran {
            self.release_held(member, now);
        }
        self.drop_idle(unit);
    }

    /// Adds a member to a running slice even if it is not due, because the unit's members depend on each other. Its
    /// timer keeps running. Returns false if the member is already being reconciled.
    pub fn join(&mut self, slice: &mut Slice, member: &MemberId, now: Instant) -> bool {
        if self.running.contains_key(member) {
            return false;
        }
        let Some(unit) = self.units.get_mut(&slice.unit) else { return false };
        let was_due = unit.due.remove(member);
        unit.running.insert(member.clone());
        self.running.insert(member.clone(), Arc::new(slice.unit.clone()));
        if was_due.is_some() {
            self.cancel(member);
            self.decrement_due(member);
        }
        let due = was_due.unwrap_or(Due { class: Class::Drift, asked: now, is_joined: true });
        slice.members.insert(member.clone(), due);
        true
    }

    /// Moves a member from a running slice to the unit that it now belongs to.
    pub fn moved(&mut self, from: &UnitKey, to: &UnitKey, member: MemberId, due: Due, now: Instant) {
        if let Some(unit) = self.units.get_mut(from) {
            unit.running.remove(&member);
        }
        self.running.remove(&member);
        self.add(to, member.clone(), due.class, due.asked);
        self.release_held(&member, now);
    }

    /// Returns true if a member is due or is being reconciled.
    #[must_use]
    pub fn is_busy(&self, member: &MemberId) -> bool {
        self.is_running(member) || self.is_due(member)
    }

    /// Returns true if a member is queued for a reconcile that has not started yet.
    pub(crate) fn is_due(&self, member: &MemberId) -> bool {
        self.members.get(member).is_some_and(|state| state.due > 0)
    }

    /// Returns true if further members or other units wait for a running unit.
    pub(crate) fn is_awaited(&self, key: &UnitKey) -> bool {
        self.units.get(key).is_some_and(|unit| !unit.due.is_empty())
            || place_of(key).and_then(|place| self.places.get(&place)).is_some_and(|it| !it.is_empty())
    }

    /// Returns true if a member is being reconciled.
    #[must_use]
    pub fn is_running(&self, member: &MemberId) -> bool {
        self.running.contains_key(member)
    }

    /// Removes a member from a slice and holds it until `until`, which must be due or running, has been reconciled.
    pub fn hold(&mut self, slice: &mut Slice, member: &MemberId, until: MemberId) {
        let (Some(due), Some(unit)) = (slice.members.remove(member), self.units.get_mut(&slice.unit)) else {
            return;
        };
        unit.running.remove(member);
        unit.held.insert(member.clone(), due);
        self.running.remove(member);
        self.members.entry(member.clone()).or_default().due += 1;
        self.blocked.entry(until).or_default().insert((slice.unit.clone(), member.clone()));
    }

    /// Schedules a member that is not running to be reconciled after `after`, replacing its current timer.
    pub fn later(&mut self, unit: &UnitKey, member: MemberId, after: Duration, class: Class, now: Instant) {
        self.schedule(unit, member, Requeue::After(after, class), now);
    }

    /// Removes the state of a deleted member.
    pub fn forget(&mut self, member: &MemberId, now: Instant) {
        self.cancel(member);
        self.members.remove(member);
        self.unblocked.remove(member);
        self.release_held(member, now);
        let object = UnitKey::Object(member.clone());
        if self.units.get(&object).is_none_or(|unit| !unit.is_running && unit.due.is_empty()) {
            self.schedules.remove(&object);
        }
    }

    /// Returns a member's number of consecutive failures.
    #[must_use]
    pub fn failures(&self, member: &MemberId) -> u32 {
        self.members.get(member).map_or(0, |state| state.failures)
    }

    /// Adds up to ±10% of jitter to `pause`, derived from the member and the attempt.
    #[must_use]
    pub fn spread(&self, pause: Duration, member: &MemberId, attempt: u64) -> Duration {
        crate::timings::jitter::spread(pause, BACKOFF_SPREAD, self.seed, &(member.kind, &member.key), attempt)
    }

    /// Queues a unit for one more member. It avoids a scan of the others, which for a whole zone would be quadratic.
    fn queue_for(&mut self, key: &UnitKey, class: Class, now: Instant, at_once: bool) {
        if self.units.get(key).and_then(|unit| unit.ready).is_none_or(|(ready, _)| class < ready) {
            self.queue_unit(key, now, at_once);
        }
    }

    fn queue_unit(&mut self, key: &UnitKey, now: Instant, at_once: bool) {
        let Some(unit) = self.units.get_mut(key) else { return };
        if unit.is_running || unit.due.is_empty() {
            return;
        }
        if let Some(until) = unit.hold_until.filter(|until| *until > now)
            && !at_once
            && unit.due.len() < SLICE_FULL
            && !(until > now + self.timings.hold_off_first
                && unit.due.iter().any(|(_, due)| due.class == Class::Urgent))
        {
            if unit.hold_timer.is_none() {
                self.counter += 1;
                unit.hold_timer = Some((until, self.counter));
                self.timers.insert((until, self.counter), Timer::Unit(key.clone()));
            }
            return;
        }
        let Some(class) = unit.due.iter().map(|(_, due)| due.class).min() else { return };
        match unit.ready {
            Some((ready, _)) if ready <= class => {}
            place => {
                if let Some(place) = place {
                    self.ready.remove(place, key);
                }
                self.counter += 1;
                unit.ready = Some((class, self.counter));
                self.ready.insert((class, self.counter), key);
            }
        }
    }

    /// Sets the delay in which a unit collects members for its next batch. By default it is 1 s, doubling to 10 s under
    /// load.
    fn hold_off(&mut self, unit: &UnitKey, at_once: bool, now: Instant) {
        let Some(state) = self.units.get_mut(unit) else { return };
        let under_load = !state.due.is_empty() && !at_once;
        let next = match state.hold_off {
            Some(last) if under_load => (last * 2).min(self.timings.hold_off_max),
            _ => self.timings.hold_off_first,
        };
        state.hold_off = Some(next);
        state.hold_until = Some(now + next);
    }

    fn schedule(&mut self, unit: &UnitKey, member: MemberId, again: Requeue, now: Instant) {
        let again = self.members.entry(member.clone()).or_default().backed_off(again, &self.timings, now);
        let failures = self.members.entry(member.clone()).or_default().failures_after(again);
        let (at, class, why) = match again {
            Requeue::Forget => return self.forget(&member, now),
            Requeue::Unchanged => return,
            Requeue::Now(class) => {
                self.members.entry(member.clone()).or_default().failures = failures;
                self.add(unit, member, class, now);
                return;
            }
            Requeue::Unsettled(delay) | Requeue::Pending(delay) => {
                let schedule = self.schedule_of(unit, now);
                let is_shared = matches!((again, unit), (Requeue::Pending(_), UnitKey::Children { .. }));
                let at = if is_shared { schedule.shared_poll(now, delay) } else { now + delay };
                (schedule.drift.unwrap_or(at).min(at), Class::Drift, RequeueCause::Drift)
            }
            Requeue::Settled => {
                let schedule = self.schedule_of(unit, now);
                match schedule.drift {
                    Some(drift) if drift <= schedule.resync => (drift, Class::Drift, RequeueCause::Drift),
                    _ => (schedule.resync, Class::Drift, RequeueCause::Resync),
                }
            }
            Requeue::Resync | Requeue::Refused => {
                (self.schedule_of(unit, now).resync, Class::Drift, RequeueCause::Resync)
            }
            Requeue::OnChange => (now + self.timings.wait_poll, Class::Retry, RequeueCause::Wait),
            Requeue::After(delay, class) => (now + delay, class, RequeueCause::Wait),
            Requeue::Throttled(delay) => (now + delay, Class::Retry, RequeueCause::Retry),
            Requeue::Fault(not_before) => {
                (now + self.backoff(&member, failures, not_before), Class::Retry, RequeueCause::Retry)
            }
        };
        self.members.entry(member.clone()).or_default().failures = failures;
        let is_due = self.units.get_mut(unit).and_then(|unit| unit.due.get_mut(&member)).is_some();
        if !is_due {
            self.cancel(&member);
            self.counter += 1;
            self.timers.insert((at, self.counter), Timer::Member(member.clone(), unit.clone(), class, why));
            self.members.entry(member).or_default().timer = Some((at, self.counter));
        }
    }

    fn schedule_of(&mut self, unit: &UnitKey, now: Instant) -> Schedule {
        if self.schedules.len() > 2 * self.units.len() + self.members.len() + SCHEDULES_SLACK {
            self.schedules.sweep(now);
            let idle = |unit: &Unit| unit.due.is_empty() && unit.held.is_empty() && !unit.is_running;
            self.units.retain(|_, unit| !idle(unit) || unit.hold_until.is_some_and(|until| until > now));
        }
        let began = self.units.get(unit).and_then(|unit| unit.began).unwrap_or(now);
        self.schedules.of(unit, began, now)
    }

    fn backoff(&self, member: &MemberId, failures: u32, not_before: Option<Duration>) -> Duration {
        let Timings { backoff_first, backoff_max, .. } = self.timings;
        let pause = doubled(backoff_first, backoff_max, failures);
        let pause = self.spread(pause, member, failures.into());
        pause.min(backoff_max).max(not_before.unwrap_or_default())
    }

    /// Enqueues the members that were waiting for this member's reconcile.
    fn release_held(&mut self, member: &MemberId, now: Instant) {
        if let Some(unit) = self.unblocked.remove(member) {
            self.add(&unit, member.clone(), Class::User, now);
        }
        for (key, held) in self.blocked.remove(member).into_iter().flatten() {
            let Some(unit) = self.units.get_mut(&key) else { continue };
            if let Some(due) = unit.held.remove(&held) {
                unit.due.insert(held, due);
                self.queue_for(&key, due.class, now, true);
            }
        }
    }

    fn decrement_due(&mut self, member: &MemberId) {
        if let Some(state) = self.members.get_mut(member) {
            state.due = state.due.saturating_sub(1);
        }
    }

    fn cancel(&mut self, member: &MemberId) {
        if let Some(timer) = self.members.get_mut(member).and_then(|state| state.timer.take()) {
            self.timers.remove(&timer);
        }
    }

    fn drop_idle(&mut self, key: &UnitKey) {
        // Keep a batched unit, because its batching delay still applies. `schedule_of` removes it after the delay
        // expires.
        let Some(unit) = self.units.get(key) else { return };
        if unit.due.is_empty() && unit.held.is_empty() && !unit.is_running && !is_batched(key) {
            self.units.remove(key);
        }
    }
}

#[cfg(test)]
mod tests;
