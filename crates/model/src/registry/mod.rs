//! The ownership registry: TXT records in which each cluster lists the Cloudflare objects that it holds.
//!
//! An *owner* (`--owner-id`) outlives its clusters. A *cluster* is one installation of the operator. It writes only its
//! own records and reads all of them, so there is nothing to lock.
//!
//! | Module | Job |
//! |---|---|
//! | `situation` | Judges who holds an object, and who writes it. Start here |
//! | `peers` | Judges whether another cluster is alive, and which of two is senior |
//! | `predecessors` | Finds what lost clusters have left behind |
//! | `rejoining` | Notices that this cluster was forgotten, and makes it the junior one |
//! | `routes` | Names the entries for rules, logins and tunnels |
//! | `notes` | Names the entries about the tunnels, rotations and deletions of resources |
//! | `holdings` | Derives the entries that this cluster should have |
//! | `changes` | Plans the writes to this cluster's records |
//! | `reading` | Applies responses |
//! | `cluster`, `entry`, `record` | The data and its stored format |

mod changes;
mod cluster;
mod entry;
mod holdings;
mod notes;
mod peers;
mod predecessors;
mod priorities;
mod reading;
mod record;
mod rejoining;
mod routes;
mod situation;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::{Key, Kind, names};

pub use self::changes::Change;
pub use self::cluster::{Cluster, Identity};
pub use self::entry::{Entry, Role};
pub use self::holdings::{Holdings, RegistryRequest};
pub use self::notes::Note;
pub use self::peers::Relation;
pub use self::record::{Header, ignored_warning, is_valid_name};
pub use self::rejoining::Registration;
pub use self::situation::{Expiry, Query, Reclaimable, Situation};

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
    /// The time of the last read that succeeded.
    pub read_at: Option<Timestamp>,
    /// Why the last attempt failed.
    pub unread: Option<String>,
    /// Why this cluster's records could not be written.
    pub unwritten: Option<String>,
    /// Whether some of its entries are missing only because the zone has no room for another record.
    pub is_full: bool,
    /// Whether writes are only simulated, as in a dry run and with `--observe-only`.
    pub is_simulated: bool,
    /// Whether a CloudflareAccount's status says that there was a peer.
    pub had_peers: bool,
    /// This cluster's [`Header::since`].
    pub since: Timestamp,
    /// This cluster's [`Header::up`].
    pub up: Timestamp,
    /// Whether this process has seen records of this cluster. It then keeps its `since`, even while it holds nothing.
    pub was_registered: bool,
    /// What this cluster keeps on its Lease.
    pub registration: Registration,
    /// When this process last found that its first record had been deleted.
    pub vanished: Option<Timestamp>,
    /// The objects that peers managed within the last day and manage no more, each with the time when that was noticed.
    pub released: BTreeMap<u64, Timestamp>,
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
    pub fn name(&self, text: &str) -> u32 {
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

    /// Returns the [`Entry::object`] that says that a load balancer answers for a host.
    #[must_use]
    pub fn balanced(&self, host: &str) -> u64 {
        self.hash(&["balanced", host])
    }

    /// Returns the [`Entry::object`] that says that the DNS record with this ID has its content from a Secret.
    #[must_use]
    pub fn secret(&self, id: &str) -> u64 {
        self.hash(&["secret", id])
    }

    /// Whether any cluster lists that entry.
    #[must_use]
    pub fn is_secret(&self, id: &str) -> bool {
        self.lists(self.secret(id))
    }

    /// Returns the [`Entry::object`] that says that kflare keeps the application with this ID for the routes of a host.
    #[must_use]
    pub fn created_for_login(&self, id: &str) -> u64 {
        self.hash(&["created for login", id])
    }

    /// Whether any cluster has an entry for the object.
    #[must_use]
    pub fn lists(&self, object: u64) -> bool {
        self.clusters.iter().any(|cluster| cluster.holds(object))
    }

    /// Whether another cluster has an entry for the object.
    #[must_use]
    pub fn is_held_by_others(&self, object: u64) -> bool {
        self.others().any(|cluster| cluster.holds(object))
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
    pub fn own_entries(&self) -> impl Iterator<Item = &Entry> {
        self.own().into_iter().flat_map(|own| &own.entries)
    }

    /// This cluster's entries for one object.
    pub fn own_entries_for(&self, object: u64) -> impl Iterator<Item = &Entry> {
        self.own().into_iter().flat_map(move |own| own.entries_for(object))
    }

    /// Returns true if this cluster has an entry with the same effect on other clusters.
    pub fn has(&self, entry: &Entry) -> bool {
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
        let full = "the zone has no room for another record, so this cluster is not fully registered; delete a record, or \
                    forget a lost cluster";
        let unwritten = self.unwritten.as_deref().or(self.is_full.then_some(full));
        self.read_error().or_else(|| Some(format!("{UNWRITTEN} {}: {}", self.zone, unwritten?)))
    }

    /// Returns the [`Entry::object`] of each object that a cluster manages and no other one holds.
    #[must_use]
    pub fn held_only_by(&self, cluster: &Cluster) -> BTreeSet<u64> {
        let others = Vec::from_iter(self.clusters.iter().filter(|other| other.id != cluster.id));
        let mut objects = BTreeSet::new();
        for entry in &cluster.entries {
            if entry.manages() && !others.iter().any(|other| other.holds(entry.object)) {
                objects.insert(entry.object);
            }
        }
        objects
    }
}
