//! The ownership registry: TXT records in which each cluster lists the Cloudflare objects that it holds.
//!
//! An *owner* (`--owner-id`) outlives its clusters. A *cluster* is one installation of the operator. It writes only its
//! own records and reads all of them, so there is nothing to lock.
//!
//! | Module | Job |
//! |---|---|
//! | `situation` | Judges who holds an object. Start here |
//! | `holdings` | Derives the entries that this cluster should have |
//! | `changes` | Plans the writes to this cluster's records, and applies responses |
//! | `cluster`, `entry`, `record` | The data and its stored format |

mod changes;
mod cluster;
mod entry;
mod holdings;
mod record;
mod situation;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use jiff::Timestamp;
use kinds::{Key, Kind, names};

pub use self::changes::Change;
pub use self::cluster::{Cluster, Identity};
pub use self::entry::{Entry, Role};
pub use self::holdings::{Holdings, Request};
pub use self::record::is_valid_name;
pub(crate) use self::situation::{Expiry, Query, Reclaimable, Situation};
use crate::limits::REGISTRY_ALIVE;

/// Begins the message for a failed write. The name of the zone follows.
pub const UNWRITTEN: &str = "cannot write the ownership registry in zone";

/// Returns true if a DNS name is reserved for the registry.
#[must_use]
pub fn is_reserved(name: &str) -> bool {
    name.split('.').any(|label| label == names::REGISTRY_LABEL)
}

/// The registry of one account, as this cluster last saw it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Registry {
    /// The Cloudflare account ID.
    pub account: String,
    /// The name of the zone that has the records.
    pub zone: String,
    /// Its ID, once it is known.
    pub zone_id: Option<String>,
    /// This cluster.
    pub identity: Identity,
    /// All clusters, including this one, as of the last read that succeeded.
    pub clusters: Vec<Cluster>,
    /// The time of the last attempt to read it.
    pub now: Timestamp,
    /// Why that attempt failed.
    pub unread: Option<String>,
    /// Why this cluster's records could not be written.
    pub unwritten: Option<String>,
    /// The [`Holdings::unsettled`] resources. Empty unless other clusters have entries.
    pub unsettled: BTreeSet<(u64, u32)>,
}

impl Registry {
    /// Hashes texts for an entry. The hash includes the account ID, so that outsiders cannot confirm a guess.
    #[must_use]
    pub fn hash(&self, parts: &[&str]) -> u64 {
        entry::hash([&*self.account].into_iter().chain(parts.iter().copied()))
    }

    /// Hashes a text for [`Entry::name`].
    pub(crate) fn name(&self, text: &str) -> u32 {
        entry::short(self.hash(&[text]))
    }

    /// Returns the [`Entry::object`] for an object. `partition` is the [`Kind::partition`] of its resource.
    #[must_use]
    pub fn object(&self, kind: &Kind, partition: &str, id: &str) -> u64 {
        let collection = if kind.traits().has_ref { "rule" } else { kind.collection_name() };
        self.hash(&[collection, partition, id])
    }

    /// Returns the [`Entry::object`] that says that an object got the content with this hash at this time.
    #[must_use]
    pub fn upload(&self, id: &str, modified: &str, content: &str) -> Option<u64> {
        let modified: Timestamp = modified.parse().ok()?;
        Some(self.hash(&["upload", id, &modified.to_string(), content]))
    }

    /// Returns a resource's entry, without an object.
    #[must_use]
    pub fn entry(&self, kind: &Kind, key: &Key) -> Entry {
        Entry {
            holder: self.hash(&[kind.name, &key.namespace]),
            name: self.name(&key.name),
            ..Entry::default()
        }
    }

    /// This cluster, if it has records.
    #[must_use]
    pub fn own(&self) -> Option<&Cluster> {
        self.clusters.iter().find(|cluster| cluster.id == self.identity.id)
    }

    /// All entries of this cluster.
    pub(crate) fn own_entries(&self) -> impl Iterator<Item = &Entry> {
        self.own().into_iter().flat_map(|own| &own.entries)
    }

    /// This cluster's entries for one object.
    pub(crate) fn own_entries_for(&self, object: u64) -> impl Iterator<Item = &Entry> {
        self.own().into_iter().flat_map(move |own| own.entries_for(object))
    }

    /// Returns true if this cluster has an entry with the same effect on other clusters.
    pub(crate) fn has(&self, entry: &Entry) -> bool {
        self.own_entries_for(entry.object).any(|listed| {
            listed.holder == entry.holder
                && listed.manages() == entry.manages()
                && (listed.is_taken || !entry.is_taken)
        })
    }

    /// All other clusters.
    pub fn others(&self) -> impl Iterator<Item = &Cluster> {
        self.clusters.iter().filter(|cluster| cluster.id != self.identity.id)
    }

    /// Returns true if a cluster has renewed its records recently.
    #[must_use]
    pub fn is_alive(&self, cluster: &Cluster) -> bool {
        self.now.duration_since(cluster.alive).as_secs_f64() < REGISTRY_ALIVE.as_secs_f64()
    }

    /// The other living clusters of this owner.
    pub fn siblings(&self) -> impl Iterator<Item = &Cluster> {
        self.others().filter(|other| other.owner == self.identity.owner && self.is_alive(other))
    }

    /// Says why the entries of the other clusters are unknown.
    #[must_use]
    pub fn read_error(&self) -> Option<String> {
        let why = match &self.unread {
            Some(why) => why.clone(),
            // A record that cannot be parsed may list any object.
            None => self.others().find_map(Cluster::parse_error)?,
        };
        Some(format!("cannot read the ownership registry in zone {}: {why}", self.zone))
    }

    /// Says why the registry cannot be read or written.
    #[must_use]
    pub fn failure(&self) -> Option<String> {
        self.read_error().or_else(|| Some(format!("{UNWRITTEN} {}: {}", self.zone, self.unwritten.as_ref()?)))
    }

    /// Counts the objects that a cluster manages and no other one holds.
    #[must_use]
    pub fn held_only_by(&self, cluster: &Cluster) -> usize {
        let others = Vec::from_iter(self.clusters.iter().filter(|other| other.id != cluster.id));
        let mut objects = BTreeSet::new();
        for entry in &cluster.entries {
            if entry.manages() && !others.iter().any(|other| other.holds(entry.object)) {
                objects.insert(entry.object);
            }
        }
        objects.len()
    }

    /// Returns the warning that another living cluster of this owner writes too.
    #[must_use]
    pub fn sibling_warning(&self) -> Option<String> {
        let other = self.siblings().next()?;
        Some(format!(
            "{other} is alive too, so both write and neither deletes what the other holds; {}",
            other.how_to_forget()
        ))
    }
}
