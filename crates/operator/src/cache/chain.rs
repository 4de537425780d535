//! Follows the references between resources of one kind, which can form a cycle.

use std::collections::{BTreeSet, VecDeque};

use kinds::Key;
use plan::MemberId;

use super::Cache;

impl Cache {
    /// Returns the shortest chain of references from one resource to another, with both ends. It is empty if there is none.
    pub(crate) fn chain(&self, kind: &'static str, from: &Key, to: &Key) -> Vec<Key> {
        let (mut open, mut seen) = (VecDeque::from([(from, vec![from])]), BTreeSet::new());
        while let Some((last, chain)) = open.pop_front() {
            for (_, next) in
                self.references(&MemberId { kind, key: last.clone() }).iter().filter(|it| it.0 == kind)
            {
                if next == to {
                    return chain.into_iter().chain([to]).cloned().collect();
                }
                if seen.insert(next) {
                    open.push_back((next, [&chain[..], &[next]].concat()));
                }
            }
        }
        Vec::new()
    }
}
