//! Defines the identity of this cluster, and the view of any cluster that its records give.

use std::collections::BTreeSet;
use std::fmt;

use jiff::Timestamp;
use kinds::Resource;
use kinds::names::TAKE_FROM;

use super::Role;
use super::entry::{self, Entry};
use super::record::{Header, RegistryRecord};

/// Identifies this cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The value of `--owner-id`.
    pub owner: String,
    /// The DNS label below which the cluster has its records.
    pub id: String,
    /// The name in messages and commands.
    pub name: String,
    /// When the operator's namespace was created.
    pub created: Timestamp,
    /// The value of `--cluster-priority`.
    pub priority: i32,
    /// The value of `--failover`.
    pub fails_over: bool,
}

impl Identity {
    /// How many characters of the ID end the name. Clusters that are installed from one repository are given one name.
    pub const SUFFIX: usize = 6;

    /// Derives the identity from the operator's namespace and Lease. A restored namespace has a new UID.
    #[must_use]
    pub fn new(owner: &str, name: Option<&str>, namespace: &Resource, lease: &str) -> Self {
        let id = format!("{:016x}", entry::hash([&*namespace.metadata.uid, lease]));
        let created = namespace.metadata.creation_timestamp.unwrap_or_default();
        let name = match name {
            Some(name) => name.to_owned(),
            None => created.strftime("%F").to_string(),
        };
        let name = format!("{name}-{}", &id[..Self::SUFFIX]);
        Self { owner: owner.to_owned(), name, id, created, ..Self::default() }
    }
}

/// One cluster, as its records describe it.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// See [`Identity::id`].
    pub id: String,
    /// Its owner. Empty if none of its records can be parsed.
    pub owner: String,
    /// See [`Identity::name`].
    pub name: String,
    /// When it last wrote a record.
    pub alive: Timestamp,
    /// The further fields of its first record. `None` if it runs a release without standbys.
    pub header: Option<Header>,
    /// What it holds.
    pub entries: BTreeSet<Entry>,
    /// The [`Entry::resource`] of each resource that has adopted an object.
    pub(super) adopters: BTreeSet<(u64, u32)>,
    pub(super) records: Vec<RegistryRecord>,
}

impl Cluster {
    /// The newest record has the current owner and name.
    pub(super) fn from_records(id: &str, records: Vec<RegistryRecord>) -> Self {
        let contents = || records.iter().filter_map(|record| record.content.as_ref().ok());
        let entries = BTreeSet::from_iter(contents().flat_map(|content| &content.entries).copied());
        let adopters =
            entries.iter().filter(|entry| entry.role == Role::Adopted).map(Entry::resource).collect();
        let (owner, name, alive) = match contents().max_by_key(|content| content.alive) {
            Some(newest) => (newest.owner.clone(), newest.cluster.clone(), newest.alive),
            None => (String::new(), id.to_owned(), Timestamp::default()),
        };
        // After a rollback, the first record may still have fields that the older release no longer keeps up to date.
        let header = contents().filter(|content| content.alive == alive).find_map(|content| content.header);
        Self { id: id.to_owned(), owner, name, alive, header, entries, adopters, records }
    }

    /// Its `--cluster-priority`.
    #[must_use]
    pub fn priority(&self) -> i32 {
        self.header.map_or(0, |header| header.priority)
    }

    /// Its `--failover`. `None` if it runs a release that does not publish that.
    #[must_use]
    pub fn fails_over(&self) -> Option<bool> {
        self.header?.fails_over
    }

    pub fn entries_for(&self, object: u64) -> impl Iterator<Item = &Entry> {
        entry::for_object(&self.entries, object)
    }

    pub fn holds(&self, object: u64) -> bool {
        self.entries_for(object).next().is_some()
    }

    pub fn manages(&self, object: u64) -> bool {
        self.entries_for(object).any(Entry::manages)
    }

    /// Describes the first of its records that cannot be parsed.
    pub(super) fn parse_error(&self) -> Option<String> {
        self.records.iter().find_map(|record| {
            let error = record.content.as_ref().err()?;
            Some(format!("its record {} {error}", record.name))
        })
    }

    /// Tells the user how to remove this cluster from the registry.
    #[must_use]
    pub fn how_to_forget(&self) -> String {
        format!("if that cluster is gone, run `kflare clusters forget {}`", self.name)
    }

    /// The same for a user of another owner. A rebuild cannot reclaim the objects of a cluster that was forgotten.
    pub fn how_to_give_up(&self) -> String {
        format!(
            "if that cluster is gone and nobody will rebuild it, run `kflare clusters forget {}`",
            self.name
        )
    }

    /// Tells the user how to take an object from this cluster's owner, given the present value of `kflare.dev/take-from`.
    pub(crate) fn how_to_take(&self, take_from: Option<&str>) -> String {
        let owner = &self.owner;
        match take_from {
            Some(named) if named == owner => format!("first remove annotation {TAKE_FROM} there"),
            Some(named) => format!("annotation {TAKE_FROM} is {named:?}, so change it to {owner}"),
            None => format!(
                "change this resource, or take the object over with annotation {TAKE_FROM}: {owner}, from a namespace that may use the account"
            ),
        }
    }

    /// The message for a resource whose object belongs to this cluster's owner.
    pub fn holds_object(&self, take_from: Option<&str>) -> String {
        let (take, forget) = (self.how_to_take(take_from), self.how_to_give_up());
        format!("{self} holds this object, so nothing is written; {take}; {forget}")
    }

    /// Says that this cluster is the writer of `what`, such as "this object", and how to change that.
    pub fn writes(&self, what: &str) -> String {
        format!(
            "cluster {} writes {what}; change it there, raise this cluster's --cluster-priority above {}, use another \
             --owner-id, or, {}",
            self.name,
            self.priority(),
            self.how_to_forget()
        )
    }

    /// Says that something is not deleted because this cluster holds it. `what` is a phrase such as "the object stays".
    pub fn keeps(&self, what: &str) -> String {
        format!("{what} in Cloudflare for {self}; {}", self.how_to_forget())
    }
}

impl fmt::Display for Cluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cluster {} of owner {}", self.name, self.owner)
    }
}
