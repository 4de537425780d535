//! Applies Cloudflare's responses to the [`Registry`], and notes what they tell about this cluster's own history.

use std::collections::BTreeSet;

use jiff::Timestamp;
use kinds::json::items;
use serde_json::Value;

use super::record::{Header, RegistryRecord};
use super::{Cluster, Registry};
use crate::limits::{READS_MAY_LAG, REGISTRY_ALIVE, RENEWAL_OVERDUE};

impl Registry {
    /// Replaces what is known with a list of the records. With `keeps_own`, this cluster's stay as they are, because a
    /// list may not show a recent write.
    pub fn fold(&mut self, listed: impl Iterator<Item = Value>, keeps_own: bool) {
        let listed = Vec::from_iter(listed.map(|record| RegistryRecord::parse(&record)));
        let own_id = self.identity.id.clone();
        let is_own = |record: &RegistryRecord| record.cluster_id() == own_id;
        let keeps_own = keeps_own && !self.shows_loss(&listed);
        let (had_header, held_by_peers) = (self.own_header().is_some(), self.objects_of_peers());

        let mut records = self.take_records();
        records.retain(|record| keeps_own && is_own(record));
        records.extend(listed.into_iter().filter(|record| !(keeps_own && is_own(record))));
        self.set_records(records);

        if had_header && self.own_header().is_none() && !self.is_simulated {
            self.vanished = Some(self.now);
        }
        self.note_released(&held_by_peers);
        self.note_read();
    }

    /// Applies a list of every cluster's first record. Returns false, and changes nothing, unless it shows only renewals.
    #[must_use]
    pub fn fold_renewals(&mut self, listed: impl Iterator<Item = Value>, keeps_own: bool) -> bool {
        let mut listed = Vec::from_iter(listed.map(|record| RegistryRecord::parse(&record)));
        let own_id = self.identity.id.clone();
        let skips_own = self.is_simulated || (keeps_own && !self.shows_loss(&listed));
        let is_compared =
            |record: &RegistryRecord| record.is_first() && !(skips_own && record.cluster_id() == own_id);
        listed.retain(is_compared);
        let known = Vec::from_iter(self.records().filter(|record| is_compared(record)));
        let is_known = |new: &RegistryRecord| known.iter().any(|old| is_renewal(old, new));
        if known.len() != listed.len() || !listed.iter().all(is_known) {
            return false;
        }
        if !listed.iter().all(|record| known.contains(&record)) {
            let mut records = self.take_records();
            records.retain(|record| !is_compared(record));
            records.extend(listed);
            self.set_records(records);
        }
        self.note_read();
        true
    }

    /// Applies a batch that succeeded.
    pub fn absorb(&mut self, request: &Value, result: &Value) {
        let mut records = self.take_records();
        for replaced in items(request, "deletes").iter().chain(items(request, "patches")) {
            records.retain(|record| replaced["id"] != record.id);
        }
        records
            .extend(items(result, "patches").iter().chain(items(result, "posts")).map(RegistryRecord::parse));
        self.set_records(records);
        self.note_renewal();
    }

    /// Returns true if a list lacks all records of this cluster, although they are too old for a list that lags.
    fn shows_loss(&self, listed: &[RegistryRecord]) -> bool {
        self.own().is_some()
            && self.up + READS_MAY_LAG <= self.now
            && listed.iter().all(|record| record.cluster_id() != self.identity.id)
    }

    /// Updates the time of the last read, `since` and `up`.
    fn note_read(&mut self) {
        let now = whole_seconds(self.now);
        let is_first_read = self.read_at.replace(self.now).is_none();
        let Some(own) = self.own() else {
            self.up = now;
            self.note_missing_records();
            if !self.was_registered {
                self.since = now;
            }
            return;
        };
        let (alive, header) = (own.alive, own.header);
        self.was_registered = true;
        self.note_renewal();
        match header {
            Some(header) => (self.since, self.up) = (header.since, header.up.max(self.up)),
            None if is_first_read => (self.since, self.up) = (self.identity.created, self.identity.created),
            None => {}
        }
        if alive + self.renewal_interval() + RENEWAL_OVERDUE < now || self.vanished == Some(self.now) {
            self.up = now;
        }
    }

    /// The objects that the resources of peers manage.
    fn objects_of_peers(&self) -> BTreeSet<u64> {
        let entries = self.peers().flat_map(|peer| &peer.entries);
        entries.filter(|entry| entry.manages() && !entry.is_route).map(|entry| entry.object).collect()
    }

    /// Updates [`Registry::released`], given the objects that peers managed before this read.
    fn note_released(&mut self, before: &BTreeSet<u64>) {
        let (held, now) = (self.objects_of_peers(), self.now);
        self.released.extend(before.difference(&held).map(|object| (*object, now)));
        self.released.retain(|object, at| !held.contains(object) && now < *at + REGISTRY_ALIVE);
    }

    fn own_header(&self) -> Option<Header> {
        self.own()?.header
    }

    /// Counts the records of all clusters.
    #[must_use]
    pub fn record_count(&self) -> usize {
        self.records().count()
    }

    fn records(&self) -> impl Iterator<Item = &RegistryRecord> {
        self.clusters.iter().flat_map(|cluster| &cluster.records)
    }

    fn take_records(&mut self) -> Vec<RegistryRecord> {
        std::mem::take(&mut self.clusters).into_iter().flat_map(|cluster| cluster.records).collect()
    }

    fn set_records(&mut self, mut records: Vec<RegistryRecord>) {
        records.sort_by(|one, other| {
            (one.cluster_id(), &one.name, &one.id).cmp(&(other.cluster_id(), &other.name, &other.id))
        });
        self.clusters = records
            .chunk_by(|one, other| one.cluster_id() == other.cluster_id())
            .map(|records| Cluster::from_records(records[0].cluster_id(), records.to_vec()))
            .collect();
    }
}

/// Returns true if two versions of a first record differ at most in `alive` and `up`.
fn is_renewal(old: &RegistryRecord, new: &RegistryRecord) -> bool {
    let lasting = |record: &RegistryRecord| {
        let content = record.content.as_ref().ok()?;
        let header = Header { up: Timestamp::UNIX_EPOCH, ..content.header? };
        Some((record.id.clone(), content.owner.clone(), content.cluster.clone(), header))
    };
    old == new || (lasting(old).is_some() && lasting(old) == lasting(new))
}

/// Records store times without fractions, and every cluster must compare the same values.
pub(super) fn whole_seconds(time: Timestamp) -> Timestamp {
    Timestamp::from_second(time.as_second()).unwrap_or(time)
}
