//! Stores each unit's [`Memory`] between reconciles: recent writes, quarantined members and the size of the last list.
//!
//! Ages are measured on the monotonic clock, so changes to the wall clock do not affect them. Losing a memory costs
//! extra requests, and can leave an optional field set that the spec has just dropped.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};
use model::{MemberId, Memory, UnitKey};
use tokio::time::Instant;

use crate::limits::MEMORIES_SLACK;

/// A unit's memory, with the monotonic and wall-clock times at which it was stored.
#[derive(Debug)]
struct StoredMemory {
    /// `None` while lent to a reconcile. Moving it avoids copying thousands of names to reconcile one member.
    memory: Option<Memory>,
    /// The size of the last list, available while `memory` is lent out.
    listed: Option<usize>,
    at: Instant,
    clock: Timestamp,
    /// The deletion count at which entries of deleted members were last removed, if ever.
    deletions: Option<u64>,
    /// The time at which a reconcile was found to have ended without returning the memory.
    lost: Option<Instant>,
}

impl StoredMemory {
    fn new(memory: Memory, now: Timestamp) -> Self {
        let listed = memory.listed;
        Self { memory: Some(memory), listed, at: Instant::now(), clock: now, deletions: None, lost: None }
    }

    /// Shifts the times of writes by as much as the wall clock has been set since the memory was stored.
    fn adjust(&self, memory: &mut Memory, now: Timestamp) {
        let set_by = now.duration_since(self.clock).saturating_sub(elapsed_since(self.at));
        for written in memory.written.values_mut() {
            *written = written.checked_add(set_by).unwrap_or(now);
        }
    }
}

/// The memories of all units.
#[derive(Debug)]
pub struct Memories {
    units: BTreeMap<UnitKey, StoredMemory>,
    /// The memories of detached members, until the next reconcile of their unit.
    late: Vec<(UnitKey, BTreeSet<MemberId>, StoredMemory)>,
    /// The number of memories at which the next cleanup is due.
    sweep_at: usize,
}

impl Default for Memories {
    fn default() -> Self {
        Self { units: BTreeMap::new(), late: Vec::new(), sweep_at: MEMORIES_SLACK }
    }
}

impl Memories {
    /// Lends a unit's memory to its reconcile, with timestamps adjusted to the current wall clock. This is safe because
    /// a unit has at most one reconcile running.
    ///
    /// If the previous reconcile panicked and did not return the memory, its writes are unknown. The unit then behaves
    /// as if this process had just become leader.
    #[must_use]
    pub fn lend(&mut self, unit: &UnitKey, since: Option<Instant>, now: Timestamp) -> Memory {
        let kept =
            self.units.entry(unit.clone()).or_insert_with(|| StoredMemory::new(Memory::default(), now));
        let mut memory = kept.memory.take().unwrap_or_else(|| {
            kept.lost = Some(Instant::now());
            Memory { listed: kept.listed, ..Memory::default() }
        });
        kept.listed = memory.listed;
        kept.adjust(&mut memory, now);
        for (_, members, mut stored) in self.late.extract_if(.., |(of, ..)| of == unit) {
            let mut late = stored.memory.take().unwrap_or_default();
            stored.adjust(&mut late, now);
            memory.merge(late, &members);
            kept.deletions = None;
        }
        forget_old(&mut memory, now);
        let since = since.max(kept.lost);
        memory.other_kind_operates = self.other_kind_operates(unit, now);
        Memory { since: since.map(|since| now.checked_sub(elapsed_since(since)).unwrap_or(now)), ..memory }
    }

    /// Whether the unit of another kind of list in the same account has a running operation.
    fn other_kind_operates(&self, unit: &UnitKey, now: Timestamp) -> bool {
        let UnitKey::Children { kind, parent } = unit else { return false };
        let age = |other: &&kinds::Kind| {
            let kept = self.units.get(&UnitKey::Children { kind: other.name, parent: parent.clone() })?;
            let memory = kept.memory.as_ref()?;
            Some(now.duration_since(*memory.written.get(memory.operating.as_ref()?)?).unsigned_abs())
        };
        let others = kinds::KINDS.iter().filter(|it| it.list_name.is_some() && it.name != *kind);
        others.filter_map(age).any(|age| age < model::limits::READS_MAY_LAG)
    }

    /// Returns the number of objects in the unit's last list from Cloudflare.
    #[must_use]
    pub fn listed(&self, unit: &UnitKey) -> Option<usize> {
        let kept = self.units.get(unit)?;
        kept.memory.as_ref().map_or(kept.listed, |memory| memory.listed)
    }

    /// Stores the memory that a reconcile returns, or drops it if nothing in it is still relevant. Entries are checked
    /// with `exists` only if the `deletions` count has changed.
    pub fn keep(
        &mut self,
        unit: &UnitKey,
        mut memory: Memory,
        now: Timestamp,
        deletions: u64,
        exists: impl Fn(&MemberId) -> bool,
    ) {
        for at in memory.written.values_mut() {
            // A future timestamp means that the clock was set back during the reconcile.
            *at = (*at).min(now);
        }
        let (lost, seen) = self.units.get(unit).map_or((None, None), |kept| (kept.lost, kept.deletions));
        if seen != Some(deletions) {
            memory.written.retain(|member, _| exists(member));
            memory.made.retain(|_, maker| exists(maker));
            memory.applied.retain(|member, _| exists(member));
            memory.unconfirmed.retain(|member, _| exists(member));
            memory.unstored.retain(|member, _| exists(member));
            memory.quarantine.retain(|member, _| exists(member));
            memory.failed_batches.retain(|member, _| exists(member));
        }
        forget_old(&mut memory, now);
        // `listed` is set only for units that list their objects, so other units can become empty.
        let is_empty = memory.written.is_empty()
            && memory.unconfirmed.is_empty()
            && memory.unstored.is_empty()
            && memory.quarantine.is_empty()
            && memory.failed_batches.is_empty()
            && memory.listed.is_none();
        if is_empty && lost.is_none_or(|lost| lost.elapsed() >= model::limits::READS_MAY_LAG) {
            self.units.remove(unit);
        } else {
            let kept = StoredMemory { deletions: Some(deletions), lost, ..StoredMemory::new(memory, now) };
            self.units.insert(unit.clone(), kept);
        }
    }

    /// Stores what a reconcile has learned about detached members. The unit's own memory may be lent out.
    pub fn keep_late(&mut self, unit: &UnitKey, members: BTreeSet<MemberId>, memory: Memory, now: Timestamp) {
        self.late.push((unit.clone(), members, StoredMemory::new(memory, now)));
    }

    /// Removes a unit's memory.
    pub fn forget(&mut self, unit: &UnitKey) {
        self.units.remove(unit);
    }

    /// Returns true if enough memories have accumulated to call [`Memories::sweep`].
    #[must_use]
    pub fn needs_sweep(&self) -> bool {
        self.units.len() >= self.sweep_at
    }

    /// Removes the memories of units for which `exists` returns false.
    pub fn sweep(&mut self, exists: impl Fn(&UnitKey) -> bool) {
        self.units.retain(|unit, _| exists(unit));
        self.late.retain(|(unit, ..)| exists(unit));
        self.sweep_at = 2 * self.units.len() + MEMORIES_SLACK;
    }
}

/// Removes writes that are old enough to be visible in every read from Cloudflare.
fn forget_old(memory: &mut Memory, now: Timestamp) {
    let lag = SignedDuration::try_from(model::limits::READS_MAY_LAG).unwrap_or(SignedDuration::ZERO);
    let is_old = |at: &Timestamp| now.duration_since(*at) >= lag;
    if memory.written.values().any(is_old) {
        memory.written.retain(|_, at| !is_old(at));
        memory.made.retain(|_, maker| memory.written.contains_key(maker));
        memory.applied.retain(|member, _| memory.written.contains_key(member));
        memory.unconfirmed.retain(|member, _| {
            memory.written.contains_key(member)
                || kinds::kind(member.kind).is_some_and(|kind| kind.routes.writes_return_id)
        });
    }
    memory.revision.take_if(|_| memory.written.is_empty());
}

/// Returns the time elapsed since `at`.
#[must_use]
pub fn elapsed_since(at: Instant) -> SignedDuration {
    SignedDuration::try_from(at.elapsed()).unwrap_or(SignedDuration::MAX)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use kinds::Key;

    use super::*;

    fn record() -> MemberId {
        MemberId { kind: "DNSRecord", key: Key::new("default", "www") }
    }

    fn unit(parent: &str) -> UnitKey {
        UnitKey::Children { kind: "DNSRecord", parent: parent.to_owned() }
    }

    fn written(at: Timestamp) -> Memory {
        Memory { written: BTreeMap::from([(record(), at)]), ..Memory::default() }
    }

    /// Stores a memory, with no member ever deleted.
    fn keep(memories: &mut Memories, unit: &UnitKey, memory: Memory, now: Timestamp) {
        memories.keep(unit, memory, now, 0, |_| true);
    }

    #[tokio::test(start_paused = true)]
    async fn a_clock_that_is_set_does_not_change_how_long_ago_a_write_was() {
        let noon: Timestamp = "2026-01-01T12:00:00Z".parse().unwrap();
        for set_by in [0, -36_000, 36_000] {
            let mut memories = Memories::default();
            keep(&mut memories, &unit("z"), written(noon), noon);
            tokio::time::advance(Duration::from_secs(20)).await;
            let now = noon + SignedDuration::from_secs(20 + set_by);
            let lent = memories.lend(&unit("z"), None, now);
            assert_eq!(now.duration_since(lent.written[&record()]), SignedDuration::from_secs(20));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_write_before_the_clock_was_set_back_is_forgotten_when_its_time_has_passed() {
        let noon: Timestamp = "2026-01-01T12:00:00Z".parse().unwrap();
        let hours_ago = noon - SignedDuration::from_hours(10);
        let mut memories = Memories::default();
        // The clock was set back during the reconcile, so the write is hours in the future.
        keep(&mut memories, &unit("z"), written(noon), hours_ago);
        let later = hours_ago + SignedDuration::from_secs(61);
        tokio::time::advance(Duration::from_secs(61)).await;
        let lent = memories.lend(&unit("z"), None, later);
        keep(&mut memories, &unit("z"), lent, later);
        assert!(memories.units.is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn a_key_is_taken_as_long_as_reads_may_not_show_what_took_it() {
        let noon: Timestamp = "2026-01-01T12:00:00Z".parse().unwrap();
        let mut memories = Memories::default();
        let made = BTreeMap::from([("name=www".to_owned(), record())]);
        keep(&mut memories, &unit("z"), Memory { made: made.clone(), ..written(noon) }, noon);
        tokio::time::advance(Duration::from_secs(59)).await;
        let lent = memories.lend(&unit("z"), None, noon + SignedDuration::from_secs(59));
        assert_eq!(lent.made, made);
        keep(&mut memories, &unit("z"), lent, noon + SignedDuration::from_secs(59));
        tokio::time::advance(Duration::from_secs(2)).await;
        let lent = memories.lend(&unit("z"), None, noon + SignedDuration::from_secs(61));
        assert!(lent.made.is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn what_a_pass_wrote_that_never_gave_its_memory_back_may_have_been_written_until_now() {
        let noon: Timestamp = "2026-01-01T12:00:00Z".parse().unwrap();
        let after = |seconds| noon + SignedDuration::from_secs(seconds);
        let mut memories = Memories::default();
        let began = Some(Instant::now());
        let lent = memories.lend(&unit("z"), began, noon);
        assert_eq!(lent.since, Some(noon));
        drop(lent);
        tokio::time::advance(Duration::from_secs(40)).await;
        let lent = memories.lend(&unit("z"), began, after(40));
        assert_eq!(lent.since, Some(after(40)));
        keep(&mut memories, &unit("z"), lent, after(40));
        tokio::time::advance(Duration::from_secs(40)).await;
        let lent = memories.lend(&unit("z"), began, after(80));
        assert_eq!(lent.since, Some(after(40)), "not the beginning of the process");
        tokio::time::advance(Duration::from_secs(40)).await;
        keep(&mut memories, &unit("z"), lent, after(120));
        assert!(memories.units.is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn who_is_gone_is_forgotten_with_the_next_look() {
        let noon: Timestamp = "2026-01-01T12:00:00Z".parse().unwrap();
        let mut memories = Memories::default();
        let made = BTreeMap::from([("name=www".to_owned(), record())]);
        let quarantine = BTreeMap::from([(record(), 1)]);
        let memory = Memory { made, quarantine, listed: Some(1), ..written(noon) };
        keep(&mut memories, &unit("z"), memory, noon);
        let lent = memories.lend(&unit("z"), None, noon);
        assert_eq!((lent.written.len(), lent.made.len(), lent.quarantine.len()), (1, 1, 1));
        memories.keep(&unit("z"), lent, noon, 1, |_| false);
        let lent = memories.lend(&unit("z"), None, noon);
        assert_eq!(lent, Memory { listed: Some(1), ..Memory::default() });
    }

    #[tokio::test(start_paused = true)]
    async fn units_that_are_gone_are_swept() {
        let mut memories = Memories::default();
        let listed = || Memory { listed: Some(3), ..Memory::default() };
        for number in 0..10 * MEMORIES_SLACK {
            keep(&mut memories, &unit(&number.to_string()), listed(), Timestamp::UNIX_EPOCH);
            if memories.needs_sweep() {
                memories.sweep(|key| *key == unit("7"));
            }
        }
        assert!(memories.units.len() <= 2 * MEMORIES_SLACK, "{}", memories.units.len());
        assert_eq!(memories.listed(&unit("7")), Some(3));
        assert_eq!(memories.lend(&unit("7"), None, Timestamp::UNIX_EPOCH).listed, Some(3));
        assert_eq!(memories.listed(&unit("7")), Some(3), "while a pass has it, too");
    }
}
