//! Judges who holds an object and who writes it, for resources, routes and DNSPublishers alike.
//!
//! The answer is a [`Situation`]. A caller acts on it as follows:
//!
//! | Situation | Adopt or reclaim it | Change it | Delete it |
//! |---|---|---|---|
//! | `Nobody`, `ThisCluster` | Yes | Yes | Yes |
//! | `MayBeLost` | Yes | Yes | Waits, and keeps its entry |
//! | `SameOwner`, `UsedByOtherOwner` | Yes | Yes | No. The object stays, and its resource or route is released |
//! | `Standby` | Yes | No, except to add a login | No, likewise |
//! | `OtherOwner` | No. A Zone may only refer to its zone | No | No, likewise |
//! | `Unknown` | Waits | Yes | Waits |
//! | `OutOfTouch` | Waits | Waits, except to add a login or to fail over | Waits |
//!
//! A resource is released to a peer only once that has renewed its record since the deletion began. What points at this
//! cluster's own tunnel is judged by `failover` instead.
//!
//! An object that does not exist yet has no entry, so its creation is not judged. A host is judged by its name, so none is
//! created under `OtherOwner`.
//!
//! "Yes" means that the registry has no objection. The write still needs its own proof of ownership, such as an adoption
//! policy. For DNS records, `dns::permit` adds the precedence between their writers.
//!
//! # The writer
//!
//! Of this owner's clusters that manage an object, the senior one writes. Predecessors and silent peers do not count. Two
//! exceptions protect against a cluster that was installed with copied values:
//!
//! - A *newcomer*, which has never matched the object, needs a higher priority. A partner's silence is not enough.
//! - For a change that destroys data, every peer counts until it is forgotten.
//!
//! # Taking an object from another owner
//!
//! `kflare.dev/take-from` names the owner to take an object from. That owner's entries then count as `UsedByOtherOwner`.
//! This cluster sets [`Entry::is_taken`] in its own entry, so the former owner sees `OtherOwner` and withdraws. The flag
//! stays until that has happened, even if the annotation is removed.

use std::collections::BTreeSet;

use super::{Cluster, Entry, Registry, Relation, Role};
use crate::limits::{REGISTRY_ALIVE, TOKEN_REGISTERED_WITHIN};

/// Who holds an object. If several variants apply, the later one is returned, except as [`Registry::before_change`] says.
#[derive(Clone, Debug, PartialEq)]
pub enum Situation<'r> {
    /// No cluster has an entry that still counts.
    Nobody,
    /// Only this cluster holds it.
    ThisCluster,
    /// Only peers that may be lost hold it besides this cluster, and their entries have not expired.
    MayBeLost(&'r Cluster),
    /// A peer holds it, and takes care of it if this cluster lets go.
    SameOwner(&'r Cluster),
    /// A cluster of another owner uses it without a right to it: it only refers to the object, or this owner takes the
    /// object from it. Its entry has not expired.
    UsedByOtherOwner(&'r Cluster),
    /// This peer is the object's writer. Only [`Registry::before_change`] tells this apart.
    Standby(&'r Cluster),
    /// A cluster of another owner manages it. This lasts until that cluster is forgotten.
    OtherOwner(&'r Cluster),
    /// The registry cannot be read, for this reason.
    Unknown(String),
    /// A peer may be the writer, but this cluster cannot tell, for this reason. Only [`Registry::before_change`] tells this
    /// apart.
    OutOfTouch(String),
}

impl<'r> Situation<'r> {
    /// Returns the other cluster that holds the object, and so prevents its deletion.
    pub const fn other_holder(&self) -> Option<&'r Cluster> {
        match *self {
            Self::MayBeLost(other)
            | Self::SameOwner(other)
            | Self::UsedByOtherOwner(other)
            | Self::Standby(other)
            | Self::OtherOwner(other) => Some(other),
            Self::Nobody | Self::ThisCluster | Self::Unknown(_) | Self::OutOfTouch(_) => None,
        }
    }
}

/// When the entry of another cluster stops protecting an object from deletion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expiry {
    /// For an object with data: not until the cluster is forgotten.
    Never,
    /// For other objects: once the cluster is no longer alive.
    WithCluster,
    /// For tunnel rules and the DNS records of hosts, which are public: likewise, but what this cluster has given up does not
    /// wait for a predecessor.
    WithRoutes,
}

/// The object to judge, and the circumstances of the caller.
#[derive(Clone, Copy, Debug)]
pub struct Query<'a> {
    /// The [`Entry::object`].
    pub object: u64,
    pub expiry: Expiry,
    /// The value of `kflare.dev/take-from`, if the caller may use that annotation.
    pub take_from: Option<&'a str>,
    /// For a route's host: the IDs of this cluster's tunnels. A cluster that wants the host on any other tunnel does not write
    /// its records. If that cluster is no standby, it waits for them to be deleted, so its entry does not protect them.
    pub tunnels: Option<&'a [&'a str]>,
    /// Whether the caller knows that this cluster has matched the object, even if the registry does not say so.
    pub has_matched: bool,
    /// Whether the object is a tunnel's rule. That belongs to the tunnel's owner, so no entry for it keeps another owner out.
    pub is_rule: bool,
    /// Whether the change destroys data.
    pub destroys_data: bool,
}

impl Query<'_> {
    pub const fn new(object: u64, expiry: Expiry) -> Self {
        Self {
            object,
            expiry,
            take_from: None,
            tunnels: None,
            has_matched: false,
            is_rule: false,
            destroys_data: false,
        }
    }

    pub const fn rule(object: u64) -> Self {
        Self { is_rule: true, ..Self::new(object, Expiry::WithRoutes) }
    }
}

/// How this owner holds an object for a kind and namespace, in this cluster or an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reclaimable {
    /// Whether the resource that held it has the same name too.
    pub has_same_name: bool,
    /// Whether kflare created the object, as opposed to adopting it.
    pub is_created: bool,
}

impl Registry {
    /// Judges an object that is about to be adopted, used or changed. If the registry cannot be read, another owner that
    /// was seen earlier still counts, so an outage gives no new right.
    pub fn before_change(&self, query: Query<'_>) -> Situation<'_> {
        let situation = self.last_known(query);
        if let Situation::OtherOwner(_) = situation {
            situation
        } else if let Some(why) = self.out_of_touch() {
            Situation::OutOfTouch(why)
        } else if let Some(why) = self.read_error() {
            Situation::Unknown(why)
        } else {
            self.writer(query).map_or(situation, Situation::Standby)
        }
    }

    /// Judges an object that is about to be deleted. That needs a read that can be trusted, because it cannot be undone.
    pub fn before_deletion(&self, query: Query<'_>) -> Situation<'_> {
        match self.read_error().or_else(|| self.loss()) {
            Some(why) => Situation::Unknown(why),
            None => self.last_known(query),
        }
    }

    /// Says who holds an object, by the last read that succeeded.
    pub fn last_known(&self, query: Query<'_>) -> Situation<'_> {
        let is_taken_by_us = self.is_taken(query.object, query.take_from);
        // A route keeps an entry that only refers to a host while it deletes it.
        let is_own = |entry: &Entry| entry.manages() || query.expiry == Expiry::WithRoutes;
        for (other, entry) in self.managed_by_other_owners(query.object).filter(|_| !query.is_rule) {
            // After a change of the owner ID, a lost cluster still lists this cluster's objects under the old one.
            let is_outlived = !self.is_alive(other) && self.own_entries_for(query.object).any(is_own);
            // If both owners claim to have taken the object, neither may change it.
            if entry.is_taken || !(is_taken_by_us || is_outlived) {
                return Situation::OtherOwner(other);
            }
        }
        let (peers, other_owners): (Vec<&Cluster>, Vec<&Cluster>) = self
            .others()
            .filter(|other| self.is_protected_by(other, query))
            .partition(|other| other.owner == self.identity.owner);
        if let Some(other) = other_owners.first() {
            Situation::UsedByOtherOwner(other)
        } else if let Some(peer) = peers.iter().find(|peer| self.takes_over(peer, query)) {
            Situation::SameOwner(peer)
        } else if let Some(peer) = peers.first() {
            Situation::MayBeLost(peer)
        } else if self.holds(query.object) {
            Situation::ThisCluster
        } else {
            Situation::Nobody
        }
    }

    fn holds(&self, object: u64) -> bool {
        self.own().is_some_and(|own| own.holds(object))
    }

    /// Returns true if another cluster has an entry that protects the object from deletion.
    fn is_protected_by(&self, other: &Cluster, query: Query<'_>) -> bool {
        let is_peer = other.owner == self.identity.owner;
        let is_current = match query.expiry {
            Expiry::Never => true,
            Expiry::WithRoutes if is_peer && self.holds(query.object) => self.may_be_serving(other),
            Expiry::WithCluster | Expiry::WithRoutes => self.is_alive(other),
        };
        let may_be_standby = is_peer && other.header.is_some();
        is_current
            && other
                .entries_for(query.object)
                .any(|entry| may_be_standby || self.is_for_tunnels(entry, query))
    }

    /// Returns true unless the entry is that of a route on none of the query's tunnels.
    fn is_for_tunnels(&self, entry: &Entry, query: Query<'_>) -> bool {
        match query.tunnels {
            Some(tunnels) if entry.is_route => tunnels.iter().any(|id| entry.name == self.name(id)),
            _ => true,
        }
    }

    /// Returns true if this cluster can leave an object to a peer that holds it, and need not come back to delete it.
    fn takes_over(&self, peer: &Cluster, query: Query<'_>) -> bool {
        match (self.relation(peer), query.expiry) {
            // Routes delete whatever no cluster holds, so they come back by themselves.
            (Relation::Partner, Expiry::WithRoutes) => true,
            (Relation::Partner, Expiry::Never | Expiry::WithCluster) => !self.is_silent(peer),
            (Relation::Unconfirmed | Relation::Predecessor, _) => false,
        }
    }

    /// Returns the peer that writes the object in place of this cluster, by the last read that succeeded.
    pub fn writer(&self, query: Query<'_>) -> Option<&Cluster> {
        let manages = |peer: &&Cluster| {
            peer.entries_for(query.object).any(|entry| entry.manages() && self.is_for_tunnels(entry, query))
        };
        let holders = self.peers().filter(manages);
        holders.filter(|peer| self.yields_to(peer, query)).max_by_key(|peer| peer.seniority())
    }

    /// Returns true if this cluster has never matched the object.
    pub fn is_newcomer(&self, query: Query<'_>) -> bool {
        !query.has_matched && !self.own().is_some_and(|own| own.manages(query.object))
    }

    /// Returns true if this cluster must leave a change to a peer that manages the object.
    fn yields_to(&self, peer: &Cluster, query: Query<'_>) -> bool {
        let is_newcomer = self.is_newcomer(query);
        let ranks_higher =
            if is_newcomer { peer.priority() >= self.identity.priority } else { self.is_senior(peer) };
        match self.relation(peer) {
            _ if query.destroys_data => ranks_higher,
            Relation::Predecessor => false,
            Relation::Partner | Relation::Unconfirmed => {
                ranks_higher && (is_newcomer || !self.is_silent(peer))
            }
        }
    }

    /// Returns true if this process has seen a peer manage an object, and that peer has since let go of it or stopped being
    /// alive, long enough ago to rule out a mishap. An entry that was never seen proves nothing.
    pub fn is_abandoned(&self, object: u64) -> bool {
        let holders = self.peers().filter(|peer| peer.manages(object));
        let ended = holders.map(|peer| self.heard_at(peer) + REGISTRY_ALIVE).max();
        let ended = ended.or_else(|| self.released.get(&object).copied());
        ended.is_some_and(|ended| self.time_since(ended) >= TOKEN_REGISTERED_WITHIN)
    }

    /// Returns [`Entry::is_taken`] for a holder with this value of `kflare.dev/take-from`.
    pub fn is_taken(&self, object: u64, take_from: Option<&str>) -> bool {
        let mut others = self.managed_by_other_owners(object).peekable();
        if others.peek().is_none() {
            return take_from.is_some();
        }
        self.is_taken_by_this_owner(object) || others.all(|(other, _)| Some(&*other.owner) == take_from)
    }

    pub(super) fn is_taken_by_this_owner(&self, object: u64) -> bool {
        self.held_by_this_owner(object).any(|(_, entry)| entry.is_taken)
    }

    /// Returns how this owner holds the object of `own` for the same kind and namespace, if it does.
    pub fn reclaimable(&self, own: &Entry) -> Option<Reclaimable> {
        let mut entries: Vec<&Entry> = self.held_by_this_owner(own.object).map(|(_, entry)| entry).collect();
        entries.retain(|entry| entry.holder == own.holder && entry.manages());
        if entries.is_empty() {
            return None;
        }
        let has_same_name = entries.iter().any(|entry| entry.name == own.name);
        if has_same_name {
            entries.retain(|entry| entry.name == own.name);
        }
        Some(Reclaimable {
            has_same_name,
            is_created: entries.iter().all(|entry| entry.role == Role::Created),
        })
    }

    /// Returns true if any cluster lists an object that the resource of `own` has adopted.
    pub fn has_adopted(&self, own: &Entry) -> bool {
        self.clusters.iter().any(|cluster| cluster.adopters.contains(&own.resource()))
    }

    /// Returns true if another resource held the object of `own` in a cluster of this owner, and has yet to reclaim it here.
    pub fn awaits_reclaim(&self, own: &Entry) -> bool {
        let entries = self.held_by_this_owner(own.object).filter(|(_, entry)| entry.manages());
        let resources = BTreeSet::from_iter(entries.map(|(_, entry)| entry.resource()));
        !resources.contains(&own.resource()) && !resources.is_disjoint(&self.unsettled)
    }

    /// Returns a cluster of this owner, or of the owner that a tunnel is taken from, whose routes have used the tunnel. This
    /// cluster comes first.
    pub fn user_by_routes(&self, query: Query<'_>) -> Option<&Cluster> {
        let is_trusted = |cluster: &&Cluster| {
            cluster.owner == self.identity.owner || Some(&*cluster.owner) == query.take_from
        };
        let mut clusters = self.own().into_iter().chain(self.others().filter(is_trusted));
        clusters.find(|cluster| cluster.entries_for(query.object).any(|entry| entry.is_route))
    }

    /// Returns true if a peer has an entry for the object, whether it is alive or not.
    pub fn is_listed_by_sibling(&self, object: u64) -> bool {
        self.held_by_this_owner(object).any(|(cluster, _)| cluster.id != self.identity.id)
    }

    /// The entries for an object in this owner's clusters. This cluster counts even if its records have an earlier owner ID.
    fn held_by_this_owner(&self, object: u64) -> impl Iterator<Item = (&Cluster, &Entry)> {
        let identity = &self.identity;
        self.clusters
            .iter()
            .filter(|cluster| cluster.owner == identity.owner || cluster.id == identity.id)
            .flat_map(move |cluster| cluster.entries_for(object).map(move |entry| (cluster, entry)))
    }

    /// The entries by which other owners manage an object.
    pub(super) fn managed_by_other_owners(&self, object: u64) -> impl Iterator<Item = (&Cluster, &Entry)> {
        self.others()
            .filter(|other| other.owner != self.identity.owner)
            .flat_map(move |other| other.entries_for(object).map(move |entry| (other, entry)))
            .filter(|(_, entry)| entry.manages())
    }
}
