//! Derives the entries that a cluster should have from what its caches show and what its reconciles ask for.

use std::collections::BTreeSet;

use super::{Entry, Registry, Role, about};

/// What a reconcile needs from the registry before it can go on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// Whether the registry must be read, even if nothing is written.
    pub is_fresh: bool,
    /// The entries for objects that the reconcile has verified.
    pub add: Vec<Entry>,
    /// The entries of resources that are being deleted.
    pub remove: Vec<Entry>,
    /// The [`Entry::holder`] of routes whose entries `add` replaces.
    pub replace: Option<u64>,
}

impl Request {
    /// Asks only for a read.
    #[must_use]
    pub fn fresh() -> Self {
        Self { is_fresh: true, ..Self::default() }
    }

    /// Adds the request of another resource.
    pub(crate) fn merge(&mut self, other: Self) {
        self.is_fresh |= other.is_fresh;
        self.add.extend(other.add);
        self.remove.extend(other.remove);
    }

    /// Removes the entries that the request gives up from `known`, and adds the new ones.
    pub fn apply(&self, known: &mut BTreeSet<Entry>) {
        let removed = BTreeSet::from_iter(&self.remove);
        known.retain(|entry| Some(entry.holder) != self.replace && !removed.contains(entry));
        known.extend(&self.add);
    }
}

/// What a cluster holds in one account, according to its caches.
#[derive(Clone, Debug, Default)]
pub struct Holdings {
    /// The entries for the IDs in statuses, which only kflare writes. `is_taken` is set if the resource asks for that.
    pub recorded: Vec<Entry>,
    /// The `holder` and `name` of the resources that keep the entries that they have, because they are getting an object or
    /// are being deleted. `None` stands for all, while the caches are incomplete.
    pub unsettled: Option<BTreeSet<(u64, u32)>>,
    /// The `holder` of each tunnel and zone that routes use. `None` stands for all, while those are unknown.
    pub routes: Option<BTreeSet<u64>>,
}

impl Holdings {
    fn keeps(&self, entry: &Entry) -> bool {
        match entry.is_route {
            true => self.routes.as_ref().is_none_or(|all| all.contains(&entry.holder)),
            false => self.unsettled.as_ref().is_none_or(|all| all.contains(&(entry.holder, entry.name))),
        }
    }
}

impl Registry {
    /// Returns the entries that this cluster should have. `known` are those that it has had or asked for so far.
    #[must_use]
    pub fn wanted(&self, known: &BTreeSet<Entry>, holdings: &Holdings, request: &Request) -> BTreeSet<Entry> {
        let recorded = holdings.recorded.iter().map(|entry| {
            let has_taken = about(known, entry.object).any(|it| it.is_taken) || self.has_taken(entry.object);
            let is_needed = entry.is_taken || self.of_other_owners(entry.object).next().is_some();
            Entry { is_taken: has_taken && is_needed && entry.role != Role::Refers, ..*entry }
        });
        let kept = known.iter().filter(|entry| holdings.keeps(entry)).chain(&request.add).copied();
        recorded.chain(kept).filter(|entry| self.may_have(entry)).collect()
    }

    /// Whether no other owner stands in the way of an entry. Two owners that registered an object at the same moment both
    /// keep their entries, so neither changes it until one takes it.
    fn may_have(&self, entry: &Entry) -> bool {
        let is_listed =
            self.own().is_some_and(|own| own.about(entry.object).any(|it| it.role != Role::Refers));
        entry.role == Role::Refers
            || self.of_other_owners(entry.object).all(|(_, other)| match other.is_taken {
                true => entry.is_taken && is_listed,
                false => entry.is_taken || is_listed,
            })
    }
}
