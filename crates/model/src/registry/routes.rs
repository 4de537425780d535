//! Names the entries that routes have besides those of their hosts, and says what they tell about the other clusters.

use std::collections::BTreeSet;

use kinds::Key;

use super::{Cluster, Entry, Registry};

impl Registry {
    /// Returns the [`Entry::holder`] of the routes in the tunnel or zone with this ID.
    pub fn routes_holder(&self, parent_id: &str) -> u64 {
        self.hash(&["routes", parent_id])
    }

    /// Returns the [`Entry::object`] that a resource of this kind would register for the same object.
    pub fn object_of_kind(&self, kind: &str, id: &str) -> u64 {
        kinds::kind(kind).map_or(0, |kind| self.object(kind, "", id))
    }

    /// Returns the [`Entry::object`] of a tunnel's rule. A cluster manages it only while it has a backend for it.
    #[must_use]
    pub fn rule(&self, tunnel: &str, host: Option<&str>, path: Option<&str>) -> u64 {
        self.hash(&["tunnel rule", tunnel, host.unwrap_or_default(), path.unwrap_or_default()])
    }

    /// Returns the [`Entry::object`] with which a cluster asks for a login on a tunnel's rule.
    pub fn login(&self, tunnel: &str, host: Option<&str>, path: Option<&str>) -> u64 {
        self.hash(&["login", tunnel, host.unwrap_or_default(), path.unwrap_or_default()])
    }

    /// Returns the [`Entry::object`] with which a standby remembers a [`Self::login`] that the serving tunnel's rule does not show.
    pub fn peer_login(&self, tunnel: &str, host: Option<&str>, path: Option<&str>) -> u64 {
        self.hash(&["peer login", tunnel, host.unwrap_or_default(), path.unwrap_or_default()])
    }

    /// Returns true if a cluster that is alive asks for a login on a tunnel's rule. If no such cluster uses the tunnel, the logins
    /// of lost and forgotten ones count.
    pub(crate) fn asks_for_login(&self, tunnel: &str, host: Option<&str>, path: Option<&str>) -> bool {
        let login = self.login(tunnel, host, path);
        let mut asking = self.clusters.iter().filter(|cluster| cluster.holds(login)).peekable();
        if asking.peek().is_none()
            && self.own_entries_for(self.peer_login(tunnel, host, path)).next().is_none()
        {
            return false;
        }
        let is_in_use =
            self.clusters.iter().any(|cluster| self.is_alive(cluster) && self.has_tunnel(cluster, tunnel));
        !is_in_use || asking.any(|cluster| self.is_alive(cluster))
    }

    /// Returns the [`Entry::object`] which says that a host's route has an adoption policy.
    pub fn adoption(&self, host: &str) -> u64 {
        self.hash(&["adopt", host])
    }

    /// Returns the [`Entry::object`] with which a standby says that its route could not take a host.
    pub fn held_host(&self, host: &str) -> u64 {
        self.hash(&["held host", host])
    }

    /// Returns the [`Entry::object`]s which say that a host has a holder among several namespaces, and that it is this one. The
    /// first is for a cluster that has no route of that namespace yet.
    pub fn host_holder(&self, host: &str, namespace: &str) -> [u64; 2] {
        [self.hash(&["shared host", host]), self.hash(&["host holder", host, namespace])]
    }

    /// Returns the one of these namespaces that the registry lists as the holder of a host. The senior cluster decides.
    pub fn listed_holder<'n>(&self, host: &str, namespaces: &'n BTreeSet<String>) -> Option<&'n String> {
        let seniority = |namespace: &&String| {
            let [_, holder] = self.host_holder(host, namespace);
            let listing = self.own().into_iter().chain(self.peers()).filter(|cluster| cluster.holds(holder));
            listing.map(Cluster::seniority).max()
        };
        namespaces.iter().filter(|namespace| seniority(namespace).is_some()).max_by_key(seniority)
    }

    /// Returns the [`Entry::object`] with which a cluster remembers that a tunnel was a peer's, for when that is forgotten.
    pub fn peer_tunnel(&self, tunnel: &str) -> u64 {
        self.hash(&["peer tunnel", tunnel])
    }

    /// Returns the start of the comment with which a cluster of this owner that has no room for its records marks the
    /// ownership TXT record of a host on its tunnel. Its priority follows.
    pub fn unregistered_mark(&self, tunnel: &str) -> String {
        format!("kflare={:016x};priority=", self.hash(&["unregistered", &self.identity.owner, tunnel]))
    }

    /// Returns the [`Entry::object`] which says that a published Gateway has a mark.
    pub fn gateway_mark(&self, gateway: &Key, mark: &str) -> u64 {
        self.hash(&["gateway mark", &gateway.namespace, &gateway.name, mark])
    }

    /// Returns true if this cluster or a peer has an entry for the object, whether it is alive or not.
    pub fn is_listed_by_owner(&self, object: u64) -> bool {
        self.own_entries_for(object).next().is_some() || self.is_listed_by_sibling(object)
    }

    /// Returns true if a cluster's routes use the tunnel with this ID.
    #[must_use]
    pub fn has_tunnel(&self, cluster: &Cluster, tunnel: &str) -> bool {
        cluster.entries_for(self.tunnel(tunnel)).any(|entry| entry.is_route)
    }

    /// Returns a peer that has a backend for a rule. The entries of an older release do not tell, so any of them counts.
    pub fn serving_peer(&self, rule: u64) -> Option<&Cluster> {
        let serves =
            |peer: &Cluster| if peer.header.is_some() { peer.manages(rule) } else { peer.holds(rule) };
        self.peers().find(|peer| serves(peer) && self.may_be_serving(peer))
    }

    /// Returns a peer that asks for a login, which no cluster may then remove.
    pub fn peer_with_login(&self, login: u64) -> Option<&Cluster> {
        self.peers().find(|peer| peer.holds(login) && self.may_be_serving(peer))
    }

    /// Returns true if this owner's clusters list a rule, but none of them has a backend for it.
    pub(crate) fn lacks_backend(&self, rule: u64) -> bool {
        let clusters = self.own().into_iter().chain(self.peers().filter(|peer| self.may_be_serving(peer)));
        let holders = Vec::from_iter(clusters.filter(|cluster| cluster.holds(rule)));
        !holders.is_empty()
            && holders.iter().all(|cluster| cluster.header.is_some() && !cluster.manages(rule))
    }

    /// Returns the peers whose routes hold a host, each with the [`Entry::name`] of its tunnel. A release without standbys is
    /// left out.
    pub fn peers_at_host(&self, host: u64) -> impl Iterator<Item = (&Cluster, u32)> {
        let peers = self.peers().filter(|peer| peer.header.is_some() && self.may_be_serving(peer));
        peers.filter_map(move |peer| {
            let entry = peer.entries_for(host).find(|entry| entry.is_route && entry.manages())?;
            Some((peer, entry.name))
        })
    }

    /// Returns true if a peer has rules in a tunnel that lead to its own backends.
    #[must_use]
    pub fn is_served_by_peer(&self, tunnel: &str) -> bool {
        let configuration = self.object_of_kind(kinds::names::routing::CONFIGURATION_KIND, tunnel);
        let holder = self.routes_holder(tunnel);
        self.peers().filter(|peer| self.may_be_serving(peer)).any(|peer| {
            let is_rule = |entry: &Entry| entry.holder == holder && entry.name != 0;
            peer.entries_for(configuration).any(|entry| !entry.is_route && entry.manages())
                || peer
                    .entries
                    .iter()
                    .any(|entry| is_rule(entry) && (entry.manages() || peer.header.is_none()))
        })
    }
}
