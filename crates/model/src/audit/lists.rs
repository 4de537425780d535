//! Finds the entries in which two lists differ, for the change log and for `kflare plan`.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde_json::Value;

/// The difference between an old and a new list, by the positions of their entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListDifference {
    /// The entries that only the old list has.
    pub removed: BTreeSet<usize>,
    /// The entries that only the new list has.
    pub added: BTreeSet<usize>,
    /// The new position of each entry that both have, by its old one.
    pub common: BTreeMap<usize, usize>,
}

impl ListDifference {
    /// Compares two lists. A repeated entry counts each time.
    #[must_use]
    pub fn of(from: &[Value], to: &[Value]) -> Self {
        let mut unmatched = BTreeMap::<String, VecDeque<usize>>::new();
        for (position, entry) in to.iter().enumerate() {
            unmatched.entry(entry.to_string()).or_default().push_back(position);
        }
        let mut difference = Self::default();
        for (old, entry) in from.iter().enumerate() {
            match unmatched.get_mut(&entry.to_string()).and_then(VecDeque::pop_front) {
                Some(new) => _ = difference.common.insert(old, new),
                None => _ = difference.removed.insert(old),
            }
        }
        difference.added = unmatched.into_values().flatten().collect();
        difference
    }

    /// Counts a removed and an added entry as two versions of one entry.
    pub fn join(&mut self, old: usize, new: usize) {
        self.removed.remove(&old);
        self.added.remove(&new);
        self.common.insert(old, new);
    }

    /// Returns the old and the new position of the fewest common entries whose moves explain the new order.
    #[must_use]
    pub fn moved(&self) -> Vec<(usize, usize)> {
        // The entries that stay are a longest increasing subsequence. `ends` has the last entry of the best one of each length.
        let (mut ends, mut previous) = (Vec::<usize>::new(), BTreeMap::new());
        for &new in self.common.values() {
            let length = ends.partition_point(|end| *end < new);
            previous.extend(ends[..length].last().map(|end| (new, *end)));
            match ends.get_mut(length) {
                Some(end) => *end = new,
                None => ends.push(new),
            }
        }
        let staying = BTreeSet::from_iter(std::iter::successors(ends.last(), |new| previous.get(new)));
        self.common.iter().filter(|(_, new)| !staying.contains(new)).map(|(old, new)| (*old, *new)).collect()
    }
}
