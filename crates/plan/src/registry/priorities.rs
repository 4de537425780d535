//! Compares the priorities of the clusters that hold a host on different tunnels.

use std::collections::BTreeSet;

use super::{Cluster, Entry, Note, Registry};

impl Registry {
    fn higher_peers(&self) -> impl Iterator<Item = &Cluster> {
        self.peers().filter(|peer| peer.priority() > self.identity.priority)
    }

    /// Returns true if a peer with a higher priority holds a route's host on another tunnel than the one with this ID.
    pub(crate) fn is_outranked_at(&self, host: u64, tunnel: &str) -> bool {
        let mut entries = self.higher_peers().flat_map(|peer| peer.entries_for(host));
        entries.any(|entry| entry.is_route && entry.manages() && entry.name != self.name(tunnel))
    }

    /// Counts the objects of resources that point at this cluster's tunnel, although a peer with a higher priority has another
    /// tunnel for them.
    #[must_use]
    pub fn objects_on_standby(&self) -> usize {
        let mut objects = BTreeSet::new();
        for peer in self.higher_peers() {
            let is_its_tunnel =
                |note: &&Entry| peer.entries.contains(&Entry { name: Note::OwnTunnel as u32, ..**note });
            let standbys = self.own_entries().filter(|entry| is_note(entry, Note::StandbyTunnel));
            objects.extend(standbys.filter(is_its_tunnel).map(|note| note.object));
        }
        objects.len()
    }

    /// Says what it risks if a running peer with the same priority holds a host on another tunnel.
    #[must_use]
    pub fn equal_priority_warning(&self) -> Option<String> {
        let has_other_tunnel = |own: &Entry, theirs: &Entry| {
            if own.is_route && theirs.is_route {
                own.manages() && theirs.manages() && own.name != theirs.name
            } else {
                is_note(own, Note::OwnTunnel)
                    && is_note(theirs, Note::OwnTunnel)
                    && own.holder != theirs.holder
            }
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

fn is_note(entry: &Entry, note: Note) -> bool {
    !entry.is_route && !entry.manages() && entry.name == note as u32
}
