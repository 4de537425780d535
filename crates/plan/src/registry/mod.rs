//! The ownership registry: TXT records in which each cluster lists the Cloudflare objects that it holds.
//!
//! An *owner* (`--owner-id`) outlives its clusters. A *cluster* is one installation of the operator. It writes only its
//! own records and reads all of them, so there is nothing to lock. [`Registry`] answers who holds an object.
//! `ownership::registration` and `routing::reconcile::registration` decide what follows from that.

mod entry;
mod holdings;
mod record;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::fmt;

use jiff::Timestamp;
use kinds::{Key, Kind, Resource, names};

pub use self::entry::{Entry, Role};
pub use self::holdings::{Holdings, Request};
pub use self::record::Change;
use self::record::Record;
use crate::limits::{REGISTRY_ALIVE, REGISTRY_NAME_MAX};

/// Begins the message for a failed write. The name of the zone follows.
pub const UNWRITTEN: &str = "cannot write the ownership registry in zone";

/// Whether text can name an owner or a cluster. Other characters would have a meaning in a record or in a shell.
#[must_use]
pub fn is_valid_name(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    text.len() <= REGISTRY_NAME_MAX
        && text.starts_with(|it: char| it.is_ascii_alphanumeric())
        && text.bytes().all(is_allowed)
}

/// Whether a DNS name is reserved for the registry.
#[must_use]
pub fn is_reserved(name: &str) -> bool {
    name.split('.').any(|label| label == names::REGISTRY_LABEL)
}

/// Identifies this cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The value of `--owner-id`.
    pub owner: String,
    /// The label below which the cluster has its records.
    pub id: String,
    /// Its name for people.
    pub name: String,
    /// When the operator's namespace was created.
    pub created: Timestamp,
}

impl Identity {
    /// The characters of the ID that end a name, which Git gives to every cluster alike.
    pub const SUFFIX: usize = 6;

    /// Derives the identity from the operator's namespace and Lease. A restored namespace has a new UID.
    #[must_use]
    pub fn new(owner: &str, name: Option<&str>, namespace: &Resource, lease: &str) -> Self {
        let id = format!("{:016x}", entry::hash([&*namespace.metadata.uid, lease]));
        let created = namespace.metadata.creation_timestamp.unwrap_or_default();
        let name = name.map_or_else(|| created.strftime("%F").to_string(), str::to_owned);
        Self { owner: owner.to_owned(), name: format!("{name}-{}", &id[..Self::SUFFIX]), id, created }
    }
}

/// One cluster, as its records describe it.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// See [`Identity::id`].
    pub id: String,
    /// Its owner. Empty if none of its records can be read.
    pub owner: String,
    /// Its name for people.
    pub name: String,
    /// When it last wrote a record.
    pub alive: Timestamp,
    /// What it holds.
    pub entries: BTreeSet<Entry>,
    records: Vec<Record>,
}

impl Cluster {
    pub(crate) fn about(&self, object: u64) -> impl Iterator<Item = &Entry> {
        about(&self.entries, object)
    }

    /// Tells a person how to make the others disregard this cluster.
    #[must_use]
    pub fn how_to_forget(&self) -> String {
        format!("if that cluster is gone, run `kflare clusters forget {}`", self.name)
    }
}

impl fmt::Display for Cluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cluster {} of owner {}", self.name, self.owner)
    }
}

fn about(entries: &BTreeSet<Entry>, object: u64) -> impl Iterator<Item = &Entry> {
    entries.range(Entry { object, ..Entry::default() }..).take_while(move |entry| entry.object == object)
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
    /// The [`Holdings::unsettled`] resources, while other clusters have entries.
    pub seeking: BTreeSet<(u64, u32)>,
}

impl Registry {
    /// Hashes texts for an entry. Including the account ID keeps strangers from confirming a guess.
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
        self.hash(&[if kind.traits().has_ref { "rule" } else { kind.collection_name() }, partition, id])
    }

    /// Returns the [`Entry::object`] for the hostname of a route.
    pub(crate) fn host(&self, name: &str) -> u64 {
        self.hash(&["host", name])
    }

    /// Returns the [`Entry::object`] that says that an object got the content with this hash at this time.
    #[must_use]
    pub fn upload(&self, id: &str, modified: &str, content: &str) -> Option<u64> {
        Some(self.hash(&["upload", id, &modified.parse::<Timestamp>().ok()?.to_string(), content]))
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

    /// All other clusters.
    pub fn others(&self) -> impl Iterator<Item = &Cluster> {
        self.clusters.iter().filter(|cluster| cluster.id != self.identity.id)
    }

    /// Whether a cluster has renewed its records recently.
    #[must_use]
    pub fn is_alive(&self, cluster: &Cluster) -> bool {
        self.now.duration_since(cluster.alive).as_secs_f64() < REGISTRY_ALIVE.as_secs_f64()
    }

    /// The other living clusters of this owner.
    pub fn siblings(&self) -> impl Iterator<Item = &Cluster> {
        self.others().filter(|other| other.owner == self.identity.owner && self.is_alive(other))
    }

    /// The entries of this owner's clusters for an object, including this cluster's.
    pub(crate) fn of_owner(&self, object: u64) -> impl Iterator<Item = (&Cluster, &Entry)> {
        let own =
            self.clusters.iter().filter(|it| it.owner == self.identity.owner || it.id == self.identity.id);
        own.flat_map(move |cluster| cluster.about(object).map(move |entry| (cluster, entry)))
    }

    /// Whether an object is another resource's, which held it in another cluster of this owner and has yet to get it back.
    pub(crate) fn is_sought(&self, own: &Entry) -> bool {
        let entries = self.of_owner(own.object).filter(|(_, it)| it.role != Role::Refers);
        let holders = BTreeSet::from_iter(entries.map(|(_, it)| (it.holder, it.name)));
        !holders.contains(&(own.holder, own.name)) && !holders.is_disjoint(&self.seeking)
    }

    /// The entries by which other owners manage an object.
    fn of_other_owners(&self, object: u64) -> impl Iterator<Item = (&Cluster, &Entry)> {
        let others = self.others().filter(|other| other.owner != self.identity.owner);
        let entries =
            others.flat_map(move |cluster| cluster.about(object).map(move |entry| (cluster, entry)));
        entries.filter(|(_, entry)| entry.role != Role::Refers)
    }

    fn has_taken(&self, object: u64) -> bool {
        self.of_owner(object).any(|(_, entry)| entry.is_taken)
    }

    /// Returns [`Entry::is_taken`] for a holder with this value of `kflare.dev/take-from`. It outlasts the annotation for as
    /// long as the former owner has not let go.
    pub(crate) fn is_taken(&self, object: u64, take_from: Option<&str>) -> bool {
        let mut others = self.of_other_owners(object).peekable();
        match others.peek() {
            Some(_) => self.has_taken(object) || others.all(|(other, _)| Some(&*other.owner) == take_from),
            None => take_from.is_some(),
        }
    }

    /// Returns a cluster of another owner that keeps this one from changing an object, whether it is alive or not.
    pub(crate) fn rival(&self, object: u64, take_from: Option<&str>) -> Option<&Cluster> {
        let mut others = self.of_other_owners(object);
        others.find(|(_, entry)| entry.is_taken || !self.is_taken(object, take_from)).map(|(other, _)| other)
    }

    /// Returns another cluster that keeps this one from deleting an object.
    pub(crate) fn keeper(&self, object: u64, holds_data: bool) -> Option<&Cluster> {
        let mut holders = self.others().filter(|other| other.about(object).next().is_some());
        holders.find(|other| holds_data || self.is_alive(other)).or_else(|| self.rival(object, None))
    }

    /// Whether another cluster's rules and hosts are kept. A cluster that is rebuilt after a long outage first sees no routes,
    /// so for its first day it keeps those of every cluster.
    #[must_use]
    pub fn keeps_routes_of(&self, other: &Cluster) -> bool {
        self.is_alive(other) || self.now.duration_since(self.identity.created).unsigned_abs() < REGISTRY_ALIVE
    }

    /// Whether this cluster has an entry with the same effect on other clusters.
    pub(crate) fn has(&self, entry: &Entry) -> bool {
        let is_like = |it: &Entry| {
            it.holder == entry.holder
                && (it.role == Role::Refers) == (entry.role == Role::Refers)
                && it.is_taken >= entry.is_taken
        };
        self.own().is_some_and(|own| own.about(entry.object).any(is_like))
    }

    /// Says why it is unknown what the other clusters hold. A record that cannot be understood may hold anything.
    #[must_use]
    pub fn doubt(&self) -> Option<String> {
        let mut records = self.others().flat_map(|other| &other.records);
        let unknown =
            || records.find_map(|it| Some(format!("its record {} {}", it.name, it.content.as_ref().err()?)));
        let why = self.unread.clone().or_else(unknown)?;
        Some(format!("cannot read the ownership registry in zone {}: {why}", self.zone))
    }

    /// Says why the registry cannot be read or written.
    #[must_use]
    pub fn failure(&self) -> Option<String> {
        let unwritten = |why| format!("{UNWRITTEN} {}: {why}", self.zone);
        self.doubt().or_else(|| self.unwritten.as_ref().map(unwritten))
    }

    /// Counts the objects that a cluster manages and no other one holds.
    #[must_use]
    pub fn held_only_by(&self, cluster: &Cluster) -> usize {
        let objects = cluster.entries.iter().filter(|it| it.role != Role::Refers).map(|it| it.object);
        let is_shared =
            |object| self.clusters.iter().any(|it| it.id != cluster.id && it.about(object).next().is_some());
        BTreeSet::from_iter(objects.filter(|object| !is_shared(*object))).len()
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
