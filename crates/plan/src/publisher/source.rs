//! Defines [`Source`], the DNS records that one Kubernetes object asks for.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::Reason;

use super::targets::has_target;
use crate::dns::AllowedNamespaces;
use crate::dns::LiveRecord;
use crate::model::OwnerKey;
use crate::model::published::Problem;

/// The records of one name and type.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RecordSet {
    /// The name, in lower case.
    pub host: String,
    /// The type.
    pub kind: &'static str,
    /// One record for each, with the priority in front if the type has one.
    pub targets: BTreeSet<String>,
    /// Whether the records are proxied.
    pub proxied: bool,
    pub(super) ttl: Option<u64>,
    pub(super) comment: Option<String>,
    pub(super) tags: Option<BTreeSet<String>>,
}

/// What one object asks for.
#[derive(Clone, Debug)]
pub struct Source {
    /// The object.
    pub key: OwnerKey,
    /// The records that it asks for.
    pub sets: Vec<RecordSet>,
    /// The hosts whose records stay as they are, each with the cause. That is empty if it needs no further warning.
    pub kept: BTreeMap<String, String>,
    /// Why all records that were made for it stay, whichever hosts it names now. Empty if it is paused.
    pub(super) frozen: Option<String>,
    pub(super) created: Timestamp,
    pub(super) is_observed: bool,
    /// The value of `kflare.dev/allowed-namespaces`.
    pub(super) grants: AllowedNamespaces,
    pub(super) problems: Vec<Problem>,
}

impl Source {
    /// The hosts that the object names. A host is repeated for each of its types.
    pub(super) fn hosts(&self) -> impl Iterator<Item = &String> {
        self.sets.iter().map(|set| &set.host).chain(self.kept.keys())
    }

    /// The record sets that requests depend on. Names such as those of DKIM keys get none.
    pub fn addresses(&self) -> impl Iterator<Item = &RecordSet> {
        let gets_requests = |set: &&RecordSet| !set.host.split('.').any(|label| label.starts_with('_'));
        self.sets.iter().filter(|set| crate::dns::is_address(set.kind)).filter(gets_requests)
    }

    pub(super) fn sets_of<'s>(&'s self, host: &str) -> impl Iterator<Item = &'s RecordSet> {
        self.sets.iter().filter(move |set| set.host == host)
    }

    pub(super) fn asks_for(&self, host: &str) -> bool {
        self.sets_of(host).next().is_some()
    }

    /// Returns true if it asks for the name, type and value of a record.
    pub(super) fn asks_for_value(&self, record: &LiveRecord) -> bool {
        let sets = self.sets_of(&record.name).filter(|set| set.kind == record.kind);
        sets.flat_map(|set| &set.targets).any(|target| has_target(record, target))
    }

    pub(super) fn namespace(&self) -> &str {
        &self.key.namespace
    }

    /// Returns a warning for this object. An empty `host` makes it one about the whole object.
    pub(super) fn problem(&self, host: &str, reason: Reason, text: &str) -> Problem {
        Problem::new(Some(self.key.member()), host, reason, text)
    }

    pub(super) fn warn(&mut self, host: &str, reason: Reason, text: &str) {
        self.problems.push(self.problem(host, reason, text));
    }

    /// Leaves all records of the object as they are. The caller gives the warning, if one is needed.
    pub(super) fn freeze(&mut self) {
        self.kept.extend(self.sets.drain(..).map(|set| (set.host, String::new())));
        self.frozen = Some(String::new());
    }

    /// Leaves the records of one host as they are, with a warning.
    pub(super) fn refuse(&mut self, host: &str, why: &str) {
        self.kept.insert(host.to_owned(), String::new());
        self.warn(host, Reason::TransformFailed, &format!("its records are left as they are, because {why}"));
    }
}
