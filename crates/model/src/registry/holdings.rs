//! Derives the entries that a cluster should have from what its caches show and what its reconciles ask for.

use std::collections::BTreeSet;

use super::Registry;
use super::entry::{self, Entry};

/// What a reconcile needs from the registry before it can go on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RegistryRequest {
    /// Whether the registry must be read, even if nothing is written.
    pub is_fresh: bool,
    /// The entries for objects that the reconcile has verified.
    pub add: Vec<Entry>,
    /// The entries that are given up.
    pub remove: Vec<Entry>,
    /// The `holder` and `name` of the resources that are being deleted, and give up all of their entries.
    pub release: Vec<(u64, u32)>,
    /// Each [`Entry::holder`] of routes whose entries `add` replaces.
    pub replace: Vec<u64>,
}

impl RegistryRequest {
    /// Asks only for a read.
    #[must_use]
    pub fn fresh() -> Self {
        Self { is_fresh: true, ..Self::default() }
    }

    /// Adds the request of another resource, tunnel or zone. They concern different entries, so their order does not matter.
    pub fn merge(&mut self, other: Self) {
        self.is_fresh |= other.is_fresh;
        self.add.extend(other.add);
        self.remove.extend(other.remove);
        self.release.extend(other.release);
        self.replace.extend(other.replace);
    }

    /// Removes the entries that the request gives up from `known`, and adds the new ones.
    pub fn apply(&self, known: &mut BTreeSet<Entry>) {
        let (removed, released) = (BTreeSet::from_iter(&self.remove), BTreeSet::from_iter(&self.release));
        known.retain(|entry| {
            !self.replace.contains(&entry.holder)
                && !removed.contains(entry)
                && !released.contains(&entry.resource())
        });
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
    /// The resources that an earlier process registered, and that this one has never seen. They keep their objects, because
    /// a cluster that was restored from a snapshot lacks resources that nobody has deleted.
    pub absent: BTreeSet<(u64, u32)>,
    /// The [`Registry::target_notes`] of the objects that point at a tunnel.
    pub targets: BTreeSet<u64>,
}

impl Holdings {
    /// Sets [`Self::absent`] to those of `unseen` that the caches do not show either, and removes the others from `unseen`.
    pub fn find_absent(&mut self, unseen: &mut BTreeSet<(u64, u32)>) {
        if !unseen.is_empty() {
            for present in
                self.recorded.iter().map(Entry::resource).chain(self.unsettled.iter().flatten().copied())
            {
                unseen.remove(&present);
            }
        }
        self.absent.clone_from(unseen);
    }

    /// Returns true if an entry stays although no status records its object.
    fn keeps(&self, entry: &Entry, registry: &Registry) -> bool {
        if entry.is_route {
            self.routes.as_ref().is_none_or(|holders| holders.contains(&entry.holder))
        } else if self.targets.contains(&entry.object) {
            true
        } else {
            // A partner's entry serves a reclaim as well, and this cluster could never write for a resource that it lacks.
            let is_with_partner = || {
                registry.peers().any(|peer| registry.is_running_partner(peer) && peer.manages(entry.object))
            };
            self.unsettled.as_ref().is_none_or(|resources| resources.contains(&entry.resource()))
                || (entry.manages() && self.absent.contains(&entry.resource()) && !is_with_partner())
        }
    }
}

impl Registry {
    /// Returns the entries that this cluster should have. `known` are those that it has had or asked for so far.
    #[must_use]
    pub fn desired_entries(
        &self,
        known: &BTreeSet<Entry>,
        holdings: &Holdings,
        request: &RegistryRequest,
    ) -> BTreeSet<Entry> {
        let recorded = holdings
            .recorded
            .iter()
            .map(|entry| Entry { is_taken: self.stays_taken(entry, known), ..*entry });
        let kept = known.iter().filter(|entry| holdings.keeps(entry, self)).copied();
        let added = request.add.iter().copied();
        recorded.chain(kept).chain(added).filter(|entry| self.may_list(entry)).collect()
    }

    /// Returns [`Entry::is_taken`] for a `recorded` entry. Only a reconcile sets the flag, after it has checked that the
    /// resource may take the object. It stays while the resource asks for it, or the former owner has not withdrawn.
    fn stays_taken(&self, recorded: &Entry, known: &BTreeSet<Entry>) -> bool {
        let object = recorded.object;
        let was_taken = entry::for_object(known, object).any(|entry| entry.is_taken)
            || self.is_taken_by_this_owner(object);
        let is_needed = recorded.is_taken || self.managed_by_other_owners(object).next().is_some();
        recorded.manages() && was_taken && is_needed
    }

    /// Returns true unless another owner's entry excludes this one.
    fn may_list(&self, entry: &Entry) -> bool {
        if !entry.manages() {
            return true;
        }
        let is_listed = self.own_entries_for(entry.object).any(Entry::manages);
        self.managed_by_other_owners(entry.object).all(|(_, other)| match (entry.is_taken, other.is_taken) {
            (true, false) => true,
            (false, true) => false,
            // Two owners registered the object at the same moment. Both keep their entries, so neither changes it.
            (true, true) | (false, false) => is_listed,
        })
    }
}
