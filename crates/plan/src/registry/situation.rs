//! Judges who holds an object, for resources, routes and DNSPublishers alike.
//!
//! The answer is a [`Situation`]. Every caller acts on it as follows:
//!
//! | Situation | Adopt or reclaim it | Change what this cluster manages | Delete it |
//! |---|---|---|---|
//! | `Nobody`, `ThisCluster` | Yes | Yes | Yes |
//! | `SameOwner`, `UsedByOtherOwner` | Yes | Yes | No. The object stays, and its resource or route is released |
//! | `OtherOwner` | No. A Zone may only refer to its zone | No | No, likewise |
//! | `Unknown` | Waits | Yes | Waits |
//!
//! An object that does not exist yet has no entry, so its creation is not judged. A host is judged by its name, so none is
//! created under `OtherOwner`.
//!
//! "Yes" means that the registry has no objection. The write still needs its own proof of ownership, such as an adoption
//! policy. For DNS records, `dns::permit` adds the precedence between their writers.
//!
//! # Taking an object from another owner
//!
//! `kflare.dev/take-from` names the owner to take an object from. That owner's entries then count as `UsedByOtherOwner`.
//! This cluster sets [`Entry::is_taken`] in its own entry, so the former owner sees `OtherOwner` and withdraws. The flag
//! stays until that has happened, even if the annotation is removed.

use std::collections::BTreeSet;

use super::{Cluster, Entry, Registry, Role};
use crate::limits::REGISTRY_ALIVE;

/// Who holds an object. If several variants apply, the later one is returned, except as [`Registry::before_change`] says.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Situation<'r> {
    /// No cluster has an entry that still counts.
    Nobody,
    /// Only this cluster holds it.
    ThisCluster,
    /// Another cluster of this owner holds it, and its entry has not expired.
    SameOwner(&'r Cluster),
    /// A cluster of another owner uses it without a right to it: it only refers to the object, or this owner takes the
    /// object from it. Its entry has not expired.
    UsedByOtherOwner(&'r Cluster),
    /// A cluster of another owner manages it. This lasts until that cluster is forgotten.
    OtherOwner(&'r Cluster),
    /// The registry cannot be read, for this reason.
    Unknown(String),
}

impl<'r> Situation<'r> {
    /// Returns the other cluster that holds the object, and so prevents its deletion.
    pub(crate) const fn other_holder(&self) -> Option<&'r Cluster> {
        match *self {
            Self::SameOwner(other) | Self::UsedByOtherOwner(other) | Self::OtherOwner(other) => Some(other),
            Self::Nobody | Self::ThisCluster | Self::Unknown(_) => None,
        }
    }
}

/// When the entry of another cluster stops protecting an object from deletion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Expiry {
    /// For an object with data: not until the cluster is forgotten.
    Never,
    /// For other objects: once the cluster is no longer alive.
    WithCluster,
    /// For tunnel rules and the DNS records of hosts: see [`Registry::keeps_routes_of`].
    WithRoutes,
}

/// The object to judge, and the circumstances of the caller.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Query<'a> {
    /// The [`Entry::object`].
    pub(crate) object: u64,
    pub(crate) expiry: Expiry,
    /// The value of `kflare.dev/take-from`, if the caller may use that annotation.
    pub(crate) take_from: Option<&'a str>,
    /// For a route's host: the IDs of this cluster's tunnels. A cluster that wants the host on any other tunnel waits for
    /// its records to be deleted, so its entry does not protect them.
    pub(crate) tunnels: Option<&'a [&'a str]>,
}

impl Query<'_> {
    pub(crate) const fn new(object: u64, expiry: Expiry) -> Self {
        Self { object, expiry, take_from: None, tunnels: None }
    }
}

/// How this owner holds an object for a kind and namespace, in this cluster or an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reclaimable {
    /// Whether the resource that held it has the same name too.
    pub(crate) has_same_name: bool,
    /// Whether kflare created the object, as opposed to adopting it.
    pub(crate) is_created: bool,
}

impl Registry {
    /// Judges an object that is about to be adopted, used or changed. If the registry cannot be read, another owner that
    /// was seen earlier still counts, so an outage gives no new right.
    pub(crate) fn before_change(&self, query: Query<'_>) -> Situation<'_> {
        match (self.last_known(query), self.read_error()) {
            (situation @ Situation::OtherOwner(_), _) | (situation, None) => situation,
            (_, Some(why)) => Situation::Unknown(why),
        }
    }

    /// Judges an object that is about to be deleted. That needs a successful read, because it cannot be undone.
    pub(crate) fn before_deletion(&self, query: Query<'_>) -> Situation<'_> {
        match self.read_error() {
            Some(why) => Situation::Unknown(why),
            None => self.last_known(query),
        }
    }

    /// Judges an object by the last read that succeeded. Never returns [`Situation::Unknown`].
    pub(crate) fn last_known(&self, query: Query<'_>) -> Situation<'_> {
        let is_taken_by_us = self.is_taken(query.object, query.take_from);
        for (other, entry) in self.managed_by_other_owners(query.object) {
            // If both owners claim to have taken the object, neither may change it.
            if entry.is_taken || !is_taken_by_us {
                return Situation::OtherOwner(other);
            }
        }
        let (same_owner, other_owners): (Vec<&Cluster>, Vec<&Cluster>) = self
            .others()
            .filter(|other| self.is_protected_by(other, query))
            .partition(|other| other.owner == self.identity.owner);
        if let Some(other) = other_owners.first() {
            Situation::UsedByOtherOwner(other)
        } else if let Some(other) = same_owner.first() {
            Situation::SameOwner(other)
        } else if self.own().is_some_and(|own| own.holds(query.object)) {
            Situation::ThisCluster
        } else {
            Situation::Nobody
        }
    }

    /// Returns true if another cluster has an entry that protects the object from deletion.
    fn is_protected_by(&self, other: &Cluster, query: Query<'_>) -> bool {
        let is_current = match query.expiry {
            Expiry::Never => true,
            Expiry::WithCluster => self.is_alive(other),
            Expiry::WithRoutes => self.keeps_routes_of(other),
        };
        let needs_object = |entry: &Entry| match query.tunnels {
            Some(tunnels) if entry.is_route => tunnels.iter().any(|id| entry.name == self.name(id)),
            _ => true,
        };
        is_current && other.entries_for(query.object).any(needs_object)
    }

    /// Returns true if another cluster's rules and hosts are kept. They are while it is alive. A cluster that is rebuilt
    /// after a long outage first sees no routes, so for its first day it keeps those of every cluster.
    #[must_use]
    pub fn keeps_routes_of(&self, other: &Cluster) -> bool {
        let own_age = self.now.duration_since(self.identity.created).unsigned_abs();
        self.is_alive(other) || own_age < REGISTRY_ALIVE
    }

    /// Returns [`Entry::is_taken`] for a holder with this value of `kflare.dev/take-from`.
    pub(crate) fn is_taken(&self, object: u64, take_from: Option<&str>) -> bool {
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
    pub(crate) fn reclaimable(&self, own: &Entry) -> Option<Reclaimable> {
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

    /// Returns true if another resource held the object of `own` in a cluster of this owner, and has yet to reclaim it here.
    pub(crate) fn awaits_reclaim(&self, own: &Entry) -> bool {
        let entries = self.held_by_this_owner(own.object).filter(|(_, entry)| entry.manages());
        let resources = BTreeSet::from_iter(entries.map(|(_, entry)| entry.resource()));
        !resources.contains(&own.resource()) && !resources.is_disjoint(&self.unsettled)
    }

    /// Returns true if routes have used a tunnel in a cluster of this owner, or of the owner that it is taken from.
    pub(crate) fn was_used_by_routes(&self, query: Query<'_>) -> bool {
        let is_trusted = |cluster: &&Cluster| {
            cluster.owner == self.identity.owner || Some(&*cluster.owner) == query.take_from
        };
        let mut clusters = self.clusters.iter().filter(is_trusted);
        clusters.any(|cluster| cluster.entries_for(query.object).any(|entry| entry.is_route))
    }

    /// Returns true if another cluster of this owner has an entry for the object, whether it is alive or not.
    pub(crate) fn is_listed_by_sibling(&self, object: u64) -> bool {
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
