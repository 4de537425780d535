//! Plans the writes to this cluster's records, and applies Cloudflare's responses to the [`Registry`].

use std::collections::BTreeSet;
use std::time::Duration;

use kinds::json::items;
use kinds::names::REGISTRY_LABEL;
use serde_json::{Value, json};

use super::record::{Content, Record};
use super::{Cluster, Entry, Registry};
use crate::limits::{REGISTRY_ENTRIES_PER_RECORD, REGISTRY_RENEWAL};

/// Tells a user of the dashboard what the record is.
const COMMENT: &str = "kflare's ownership registry; run `kflare clusters` to read it";

/// One operation of a batch of DNS writes.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    /// The list of the batch that it belongs in: `deletes`, `patches` or `posts`.
    pub list: &'static str,
    /// The item of that list.
    pub item: Value,
}

impl Change {
    fn delete(record: &Record) -> Self {
        Self { list: "deletes", item: json!({ "id": record.id }) }
    }
}

impl Registry {
    /// Replaces what is known with a list of the records. With `keeps_own`, this cluster's stay as they are, because a
    /// list may not show a recent write.
    pub fn fold(&mut self, listed: impl Iterator<Item = Value>, keeps_own: bool) {
        let own_id = self.identity.id.clone();
        let is_kept = |record: &Record| keeps_own && record.cluster_id() == own_id;
        let mut records = self.take_records();
        records.retain(is_kept);
        records.extend(listed.map(|record| Record::parse(&record)).filter(|record| !is_kept(record)));
        self.set_records(records);
    }

    /// Applies a batch that succeeded.
    pub fn absorb(&mut self, request: &Value, result: &Value) {
        let mut records = self.take_records();
        for replaced in items(request, "deletes").iter().chain(items(request, "patches")) {
            records.retain(|record| replaced["id"] != record.id);
        }
        records.extend(items(result, "patches").iter().chain(items(result, "posts")).map(Record::parse));
        self.set_records(records);
    }

    fn take_records(&mut self) -> Vec<Record> {
        std::mem::take(&mut self.clusters).into_iter().flat_map(|cluster| cluster.records).collect()
    }

    fn set_records(&mut self, mut records: Vec<Record>) {
        records.sort_by(|one, other| {
            (one.cluster_id(), &one.name, &one.id).cmp(&(other.cluster_id(), &other.name, &other.id))
        });
        self.clusters = records
            .chunk_by(|one, other| one.cluster_id() == other.cluster_id())
            .map(|records| Cluster::from_records(records[0].cluster_id(), records.to_vec()))
            .collect();
    }

    /// Returns the writes that leave this cluster with exactly these entries, and renew it when that is due.
    #[must_use]
    pub fn changes(&self, desired: &BTreeSet<Entry>) -> Vec<Change> {
        let records = self.own().map_or(&[][..], |own| &own.records);

        // An entry stays in its record, so that a small change rewrites few records.
        let mut unplaced = desired.clone();
        let mut contents = Vec::new();
        for record in records {
            let mut entries =
                record.content.as_ref().map(|content| content.entries.clone()).unwrap_or_default();
            entries.retain(|entry| unplaced.remove(entry));
            contents.push((record, entries));
        }

        // New entries first fill up the existing records.
        let mut unplaced = unplaced.into_iter().peekable();
        let mut needs_renewal = self.renewal_in().is_zero();
        let mut changes = Vec::new();
        for (record, mut entries) in contents {
            let room = REGISTRY_ENTRIES_PER_RECORD.saturating_sub(entries.len());
            entries.extend(unplaced.by_ref().take(room));
            if entries.is_empty() {
                changes.push(Change::delete(record));
            } else if needs_renewal || !self.is_up_to_date(record, &entries) {
                let mut item = self.record_body(&record.name, entries);
                item["id"] = json!(record.id);
                changes.push(Change { list: "patches", item });
                needs_renewal = false;
            }
        }

        // Cloudflare limits the size of all records with one name, so each new record gets a free number.
        let mut number = 0_u32;
        while unplaced.peek().is_some() {
            number += 1;
            if records.iter().any(|record| record.number() == number.to_string()) {
                continue;
            }
            let name = format!("{number}.{}.{REGISTRY_LABEL}.{}", self.identity.id, self.zone);
            let entries = unplaced.by_ref().take(REGISTRY_ENTRIES_PER_RECORD).collect();
            changes.push(Change { list: "posts", item: self.record_body(&name, entries) });
        }
        changes
    }

    fn is_up_to_date(&self, record: &Record, entries: &[Entry]) -> bool {
        record.content.as_ref().is_ok_and(|content| {
            content.owner == self.identity.owner
                && content.cluster == self.identity.name
                && content.entries == entries
        })
    }

    fn record_body(&self, name: &str, entries: Vec<Entry>) -> Value {
        let (owner, cluster) = (self.identity.owner.clone(), self.identity.name.clone());
        let content = Content { owner, cluster, alive: self.now, entries }.render();
        json!({ "type": "TXT", "name": name, "content": content, "ttl": 1, "comment": COMMENT })
    }

    /// Returns the time until this cluster must show again that it is alive.
    #[must_use]
    pub fn renewal_in(&self) -> Duration {
        // A time in the future comes from a clock that has been corrected since.
        let age = self.own().map(|own| self.now.duration_since(own.alive).unsigned_abs());
        REGISTRY_RENEWAL.saturating_sub(age.unwrap_or_default())
    }
}

impl Cluster {
    /// Returns the writes that delete all of the cluster's records.
    #[must_use]
    pub fn removal(&self) -> Vec<Change> {
        self.records.iter().map(Change::delete).collect()
    }
}
