//! Compares the priorities of the clusters that hold a host on different tunnels.

use std::collections::BTreeSet;

use super::notes::Meaning;
use super::{Cluster, Entry, Note, Registry};

impl Registry {
    fn higher_peers(&self) -> impl Iterator<Item = &Cluster> {
        self.peers().filter(|peer| peer.priority() > self.identity.priority)
    }

    /// Returns true if a peer with a higher priority holds a route's host on another tunnel than the one with this ID.
    pub fn is_outranked_at(&self, host: u64, tunnel: &str) -> bool {
        let mut entries = self.higher_peers().flat_map(|peer| peer.entries_for(host));
        entries.any(
            |entry| matches!(entry.meaning(), Meaning::Route { tunnel: other } if other != self.name(tunnel)),
        )
    }

    /// Counts the objects of resources that point at this cluster's tunnel, although a peer with a higher priority has another
    /// tunnel for them.
    #[must_use]
    pub fn objects_on_standby(&self) -> usize {
        let mut objects = BTreeSet::new();
        for own in self.own_entries() {
            let Meaning::Note(Note::StandbyTunnel, tunnel) = own.meaning() else { continue };
            let mut theirs = self.higher_peers().flat_map(|peer| peer.entries_for(own.object));
            if theirs.any(|entry| entry.meaning() == Meaning::Note(Note::OwnTunnel, tunnel)) {
                objects.insert(own.object);
            }
        }
        objects.len()
    }

    /// Says what it risks if a running peer with the same priority holds a host on another tunnel.
    #[must_use]
    pub fn equal_priority_warning(&self) -> Option<String> {
        let has_other_tunnel = |own: &Entry, theirs: &Entry| match (own.meaning(), theirs.meaning()) {
            (Meaning::Route { tunnel: own }, Meaning::Route { tunnel: theirs }) => own != theirs,
            (Meaning::Note(Note::OwnTunnel, own), Meaning::Note(Note::OwnTunnel, theirs)) => own != theirs,
            _ => false,
        };
        let is_standby_or_primary = |peer: &&Cluster| {
            self.own_entries()
                .any(|own| peer.entries_for(own.object).any(|theirs| has_other_tunnel(own, theirs)))
        };
        let equals = self.peers().filter(|peer| peer.priority() == self.identity.priority);
        let peer = equals.filter(|peer| self.is_running_partner(peer)).find(is_standby_or_primary)?;
        Some(format!(
            "cluster {} has the same priority, so an ordinary deploy can move a host to the standby for good, as when it removes \
             a path or replaces a Service; give the primary a higher --cluster-priority (chart: clusterPriority)",
            peer.name
        ))
    }
}
