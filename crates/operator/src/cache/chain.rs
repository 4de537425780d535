//! Finds the cycles among the references between resources of one kind, such as AccessGroups that include each other.
//!
//! Tenants write these references, so one search without recursion finds all cycles. Its result is kept until such a
//! reference changes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kinds::Key;
use model::MemberId;

use super::Cache;
use crate::limits::CYCLE_SEARCH_MAX;

impl Cache {
    /// Returns true if each of the two resources refers to the other, directly or not.
    pub(crate) fn are_in_one_cycle(&self, one: &MemberId, other: &MemberId) -> bool {
        let cycles = self.cycles.get_or_init(|| self.find_cycles());
        cycles.get(one).is_some_and(|cycle| cycles.get(other) == Some(cycle))
    }

    /// Returns the shortest chain of references from a resource back to itself, with both ends. It is empty if there is none.
    /// Of a cycle that takes too long to trace, it has only the first reference.
    pub(crate) fn cycle(&self, start: &MemberId) -> Vec<Key> {
        let is_in_cycle = |other: &MemberId| self.are_in_one_cycle(start, other);
        let Some(first) = self.targets_of_own_kind(start).find(is_in_cycle) else { return Vec::new() };
        let (mut open, mut reached_from) = (VecDeque::from([start.clone()]), BTreeMap::new());
        for _ in 0..CYCLE_SEARCH_MAX {
            let Some(last) = open.pop_front() else { break };
            if self.targets_of_own_kind(&last).any(|target| target == *start) {
                let backwards = std::iter::successors(Some(&last), |member| reached_from.get(*member));
                let mut chain = Vec::from_iter(backwards.map(|member| member.key.clone()));
                chain.reverse();
                chain.push(start.key.clone());
                return chain;
            }
            for target in self.targets_of_own_kind(&last).filter(is_in_cycle) {
                reached_from.entry(target.clone()).or_insert_with(|| {
                    open.push_back(target);
                    last.clone()
                });
            }
        }
        vec![start.key.clone(), first.key]
    }

    /// Discards the known cycles if a resource no longer refers to the same others of its kind as `before`.
    pub(super) fn invalidate_cycles(&mut self, member: &MemberId, before: &[(&'static str, Key)]) {
        let is_of_own_kind = |(kind, _): &&(&str, Key)| *kind == member.kind;
        if before.iter().filter(is_of_own_kind).ne(self.references(member).iter().filter(is_of_own_kind)) {
            self.cycles.take();
        }
    }

    fn targets_of_own_kind<'c>(&'c self, member: &MemberId) -> impl Iterator<Item = MemberId> + use<'c> {
        let kind = member.kind;
        let targets = self.references(member).iter().filter(move |(target, _)| *target == kind);
        targets.map(move |(_, key)| MemberId { kind, key: key.clone() })
    }

    /// Numbers the strongly connected components with Kosaraju's algorithm. Leaves out the resources that are in no cycle.
    fn find_cycles(&self) -> BTreeMap<MemberId, usize> {
        let (mut cycles, mut assigned) = (BTreeMap::new(), BTreeSet::new());
        for (number, root) in self.targets_first().into_iter().rev().enumerate() {
            let mut open = Vec::from_iter(assigned.insert(root.clone()).then(|| root.clone()));
            let mut component = Vec::new();
            while let Some(member) = open.pop() {
                let referrers =
                    self.children(member.kind, &member.key).filter(|child| child.kind == member.kind);
                open.extend(referrers.filter(|&referrer| assigned.insert(referrer.clone())).cloned());
                component.push(member);
            }
            if component.len() > 1 || self.targets_of_own_kind(&root).any(|target| target == root) {
                cycles.extend(component.into_iter().map(|member| (member, number)));
            }
        }
        cycles
    }

    /// Returns the resources that may refer to their own kind, in the order in which a depth-first search finishes them.
    fn targets_first(&self) -> Vec<MemberId> {
        let nesting =
            self.kinds().filter(|kind| kind.references.iter().any(|reference| reference.kind == kind.name));
        let (mut order, mut seen, mut path) = (Vec::new(), BTreeSet::new(), Vec::new());
        for root in nesting.flat_map(|kind| self.all(kind.name)) {
            if seen.insert(root.clone()) {
                path.push((self.targets_of_own_kind(&root), root));
            }
            while let Some((targets, _)) = path.last_mut() {
                match targets.find(|target| seen.insert(target.clone())) {
                    Some(target) => path.push((self.targets_of_own_kind(&target), target)),
                    None => order.extend(path.pop().map(|(_, member)| member)),
                }
            }
        }
        order
    }
}
