//! Defines what a publisher keeps between its reconciles. After a restart, it is rebuilt from the status and from Cloudflare.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use model::dns::batches::Batches;
use model::dns::host::covering;
use model::dns::listed_addresses::ListedAddresses;
use model::dns::published::PublishedRecords;
use model::dns::zone::Zone;
use model::dns::{RecentWrites, ZoneInfo};
use model::published::Problem;
use model::{Event, Hold, MemberId, RouteKey};

use crate::types::Moment;

/// Hashes a value for comparisons within this process.
pub(super) fn digest(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// The state of one publisher.
#[derive(Debug, Default)]
pub struct Memory {
    pub(super) zone_list: Option<ZoneList>,
    /// By zone ID.
    pub(super) zones: BTreeMap<String, ZoneMemory>,
    /// The publisher's records by zone ID, once they have been read from its status. A zone that the spec leaves out keeps
    /// them, because that may be a typo.
    pub(super) published: Option<BTreeMap<String, PublishedRecords>>,
    /// When the reconcile is due that only some zones need.
    pub(super) recheck: Option<Moment>,
    /// The published Warnings that still apply, by their object and their digest.
    pub(super) reported: BTreeMap<MemberId, BTreeMap<u64, Event>>,
    /// Whether a Warning has ended, so that a later Event may be the same as an earlier one.
    pub has_recovered: bool,
    /// Whether the last result named a host that a failure has left without a record.
    pub(super) has_unserved: bool,
}

impl Memory {
    /// The object that each host is published for.
    #[must_use]
    pub fn holders(&self) -> BTreeMap<String, RouteKey> {
        let hosts = self.zones.values().flat_map(|zone| &zone.held);
        hosts.filter_map(|(host, held)| Some((host.clone(), held.source.clone()?))).collect()
    }
}

/// The last list of the account's zones.
#[derive(Debug)]
pub(super) struct ZoneList {
    pub(super) zones: Vec<ZoneInfo>,
    /// Also those that the spec leaves out.
    pub(super) accessible: Vec<Zone>,
    pub(super) listed_at: Moment,
    /// The digest of the spec and the account that the zones were listed for.
    pub(super) inputs: u64,
    /// The hosts that were in none of the zones then.
    pub(super) hosts_without_zone: BTreeSet<String>,
}

/// What is known of a zone from its last reconciles.
#[derive(Debug, Default)]
pub(super) struct ZoneMemory {
    /// Its name, which is needed while the zones cannot be listed.
    pub(super) name: String,
    /// `None` until its records have been listed.
    pub(super) listed: Option<ListedAddresses>,
    /// The digest of the inputs with which the zone is in sync.
    pub(super) digest: Option<u64>,
    /// When the zone must be read again, even if its inputs are the same.
    pub(super) due: Option<Moment>,
    /// The hosts that the publisher has.
    pub(super) held: BTreeMap<String, HeldHost>,
    /// The hosts that resolve as they should without the publisher, or that a writer with precedence serves.
    pub(super) resolved_by_others: BTreeSet<String>,
    /// The number of hosts that are published.
    pub(super) published: usize,
    /// Whether any host has a TXT record of the publisher.
    pub(super) has_own: bool,
    pub(super) problems: Vec<Problem>,
    /// The hosts whose records stay because a filter matches nothing.
    pub(super) hidden: Vec<String>,
    /// The writes that were not sent because the publisher is observed.
    pub(super) differences: Vec<String>,
    /// Since when each host has been waiting for its removal.
    pub(super) leaving: BTreeMap<String, Moment>,
    pub(super) written: RecentWrites,
    /// A hash of the writes that each host has had since the last drift check or change of the inputs.
    pub(super) applied: BTreeMap<String, u64>,
    /// Until when a write may take effect late, or a list may hide a change.
    pub(super) unsettled_until: Moment,
    pub(super) batches: Batches<Hold>,
    /// When a write last failed.
    pub(super) failed_at: Moment,
}

impl ZoneMemory {
    /// Whether a host is known not to resolve: no list has shown a record for it or a wildcard above it, and none was written.
    pub(super) fn lacks_record(&self, host: &str) -> bool {
        self.listed.as_ref().is_some_and(|listed| !listed.resolves(host))
            && !covering(host).any(|name| self.held.contains_key(&name) || self.applied.contains_key(&name))
    }

    /// Has the zone read again at this time, or earlier.
    pub(super) fn recheck_by(&mut self, time: Moment) {
        self.due = Some(self.due.map_or(time, |due| due.min(time)));
    }
}

/// A host that the publisher has.
#[derive(Debug)]
pub(super) struct HeldHost {
    /// The digest of what its objects asked for, if it was in sync with that.
    pub(super) asked: Option<u64>,
    /// The object that it is published for.
    pub(super) source: Option<RouteKey>,
}
