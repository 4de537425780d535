//! Plans the writes to this cluster's records.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use kinds::names::REGISTRY_LABEL;
use serde_json::{Value, json};

use super::reading::whole_seconds;
use super::record::{Content, Header, RegistryRecord};
use super::{Cluster, Entry, Registry, entry};
use crate::limits::{
    PEER_ANSWERS_WITHIN, PEER_RENEWAL, REGISTRY_ALIVE, REGISTRY_ENTRIES_IN_FIRST_RECORD,
    REGISTRY_ENTRIES_PER_RECORD, REGISTRY_RENEWAL,
};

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
    fn delete(record: &RegistryRecord) -> Self {
        Self { list: "deletes", item: json!({ "id": record.id }) }
    }

    /// Returns true if it needs room in the zone.
    #[must_use]
    pub fn adds_a_record(&self) -> bool {
        self.list == "posts"
    }
}

/// One of this cluster's records as it should be.
struct Slot<'r> {
    /// `None` for a new record.
    record: Option<&'r RegistryRecord>,
    name: String,
    entries: Vec<Entry>,
}

impl Slot<'_> {
    /// The entries that the record has now, if it can be parsed.
    fn stored(&self) -> Option<&Content> {
        self.record?.content.as_ref().ok()
    }
}

impl Registry {
    /// Returns the writes that leave this cluster with exactly these entries, and renew it when that is due. They add at most
    /// `room` records, and leave out the entries that do not fit then.
    #[must_use]
    pub fn changes(&self, desired: &BTreeSet<Entry>, room: usize) -> Vec<Change> {
        if desired.is_empty() {
            return self.own().map(Cluster::removal).unwrap_or_default();
        }
        let (slots, unplaced) = self.place(desired, room);
        let Some((first, others)) = slots.split_first() else { return Vec::new() };
        let mut changes = Vec::new();
        for slot in others {
            match slot.record {
                Some(record) if slot.entries.is_empty() => changes.push(Change::delete(record)),
                _ if self.is_up_to_date(slot, None) => {}
                _ => changes.push(self.write(slot, None)),
            }
        }
        // The first record comes last, so that a peer which sees its digest finds the rest.
        let digest = match unplaced.is_empty() {
            true => entry::digest(desired),
            false => entry::digest(&(desired - &unplaced)),
        };
        let (priority, fails_over) = (self.identity.priority, Some(self.identity.fails_over));
        let header = Some(Header { priority, since: self.since, up: self.up, digest, fails_over });
        if !changes.is_empty() || !self.is_up_to_date(first, header) || self.renewal_in().is_zero() {
            changes.push(self.write(first, header));
        }
        changes
    }

    /// Distributes the entries over the records, beginning with the first. Also returns those that do not fit.
    fn place(&self, desired: &BTreeSet<Entry>, room: usize) -> (Vec<Slot<'_>>, BTreeSet<Entry>) {
        let mut records = Vec::from_iter(self.own().iter().flat_map(|own| &own.records));
        records.sort_by_key(|record| !record.is_first());
        let capacity = |position| match position {
            0 => REGISTRY_ENTRIES_IN_FIRST_RECORD,
            _ => REGISTRY_ENTRIES_PER_RECORD,
        };

        // An entry stays in its record, so that a small change rewrites few records.
        let mut unplaced = desired.clone();
        let mut slots = Vec::new();
        for (position, record) in records.into_iter().enumerate() {
            // If there is no first record, another one is renamed, which needs no room in the zone.
            let name = if position == 0 { self.record_name(1) } else { record.name.clone() };
            let stored = record.content.iter().flat_map(|content| &content.entries);
            let entries = stored.filter(|entry| unplaced.remove(entry)).take(capacity(position));
            slots.push(Slot { record: Some(record), name, entries: entries.copied().collect() });
        }

        // New entries first fill up the existing records.
        let mut unplaced = unplaced.into_iter().peekable();
        for (position, slot) in slots.iter_mut().enumerate() {
            let free = capacity(position).saturating_sub(slot.entries.len());
            slot.entries.extend(unplaced.by_ref().take(free));
        }

        // Cloudflare limits the size of all records with one name, so each new record gets a free number.
        let (mut number, slots_max) = (0, slots.len().saturating_add(room));
        while unplaced.peek().is_some() && slots.len() < slots_max {
            number += 1;
            let name = self.record_name(number);
            if slots.iter().all(|slot| slot.name != name) {
                let entries = unplaced.by_ref().take(capacity(slots.len())).collect();
                slots.push(Slot { record: None, name, entries });
            }
        }
        (slots, unplaced.collect())
    }

    fn record_name(&self, number: u32) -> String {
        format!("{number}.{}.{REGISTRY_LABEL}.{}", self.identity.id, self.zone)
    }

    fn is_up_to_date(&self, slot: &Slot<'_>, header: Option<Header>) -> bool {
        slot.stored().is_some_and(|content| {
            content.owner == self.identity.owner
                && content.cluster == self.identity.name
                && content.header == header
                && content.entries == slot.entries
        })
    }

    fn write(&self, slot: &Slot<'_>, header: Option<Header>) -> Change {
        let (owner, cluster) = (self.identity.owner.clone(), self.identity.name.clone());
        // The new peer's clock may be ahead, and it waits for a time that is later than its own.
        let answer = self.unanswered_peer().map(|since| since + Duration::from_secs(1));
        let alive = whole_seconds(self.now).max(answer.unwrap_or_default());
        let content = Content { owner, cluster, alive, header, entries: slot.entries.clone() }.render();
        let mut item =
            json!({ "type": "TXT", "name": slot.name, "content": content, "ttl": 1, "comment": COMMENT });
        match slot.record {
            Some(record) => {
                item["id"] = json!(record.id);
                Change { list: "patches", item }
            }
            None => Change { list: "posts", item },
        }
    }

    /// Returns the `since` of the newest peer that cannot tell yet that this cluster runs.
    fn unanswered_peer(&self) -> Option<Timestamp> {
        let alive = self.own()?.alive;
        let times = self.peers().filter_map(|peer| Some(peer.header?.since));
        times.filter(|since| alive <= *since && *since < self.now + PEER_ANSWERS_WITHIN).max()
    }

    /// Returns the time from the last renewal to the next. It is short if a peer was alive at the last.
    pub(super) fn renewal_interval(&self) -> Duration {
        let Some(own) = self.own() else { return REGISTRY_RENEWAL };
        let was_alive = |peer: &Cluster| own.alive < self.heard_at(peer) + REGISTRY_ALIVE;
        if self.peers().any(was_alive) { PEER_RENEWAL } else { REGISTRY_RENEWAL }
    }

    /// Returns the time until this cluster must show again that it is alive.
    #[must_use]
    pub fn renewal_in(&self) -> Duration {
        if self.unanswered_peer().is_some() {
            return Duration::ZERO;
        }
        // A time far in the future comes from a clock that has been corrected since.
        let age = self.own().map(|own| self.now.duration_since(own.alive).unsigned_abs());
        self.renewal_interval().saturating_sub(age.unwrap_or_default())
    }
}

impl Cluster {
    /// Returns the writes that delete all of the cluster's records.
    #[must_use]
    pub fn removal(&self) -> Vec<Change> {
        self.records.iter().map(Change::delete).collect()
    }
}
