//! Finds what lost clusters of this owner have left behind.

use super::{Cluster, Entry, Registry, Relation};

/// An object that only predecessors manage, or peers that may prove to be predecessors.
#[derive(Clone, Copy, Debug)]
pub struct LeftBehind<'r> {
    /// One of those peers that still has time to show that it runs.
    pub unconfirmed: Option<&'r Cluster>,
}

impl Registry {
    fn may_be_predecessor(&self, peer: &Cluster) -> bool {
        matches!(self.relation(peer), Relation::Predecessor | Relation::Unconfirmed)
    }

    /// Returns true if a peer that may be a predecessor manages any object for the resource of `own`.
    pub fn was_in_predecessor(&self, own: &Entry) -> bool {
        let mut entries =
            self.peers().filter(|peer| self.may_be_predecessor(peer)).flat_map(|peer| &peer.entries);
        entries.any(|entry| entry.manages() && entry.resource() == own.resource())
    }

    /// Returns `None` if no peer manages the object, or if a partner or another owner does. The clusters of a pair may give one
    /// resource different objects on purpose.
    pub fn left_behind(&self, object: u64) -> Option<LeftBehind<'_>> {
        let holders = Vec::from_iter(self.peers().filter(|peer| peer.manages(object)));
        if holders.is_empty()
            || !holders.iter().all(|peer| self.may_be_predecessor(peer))
            || self.managed_by_other_owners(object).next().is_some()
        {
            return None;
        }
        let unconfirmed = holders.into_iter().find(|peer| self.relation(peer) == Relation::Unconfirmed);
        Some(LeftBehind { unconfirmed })
    }
}
