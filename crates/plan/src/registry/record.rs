//! Reads and writes the registry's TXT records. `docs/reference/registry.md` specifies the format.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use kinds::names::REGISTRY_LABEL;
use serde_json::{Value, json};

use super::entry::ENTRY_BYTES;
use super::{Cluster, Entry, Registry, is_valid_name};
use crate::limits::{REGISTRY_ENTRIES_PER_RECORD, REGISTRY_RENEWAL};

/// The version of the format.
const VERSION: &str = "1";

/// The maximum length of one string in a TXT record (RFC 1035, section 3.3).
const STRING_BYTES_MAX: usize = 255;

/// Tells a person in the dashboard what the record is.
const COMMENT: &str = "kflare's ownership registry; run `kflare clusters` to read it";

/// One TXT record of the registry.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Record {
    id: String,
    pub(super) name: String,
    /// The error says why the record cannot be read, and follows its name in a message.
    pub(super) content: Result<Content, &'static str>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Content {
    pub(super) owner: String,
    pub(super) cluster: String,
    pub(super) alive: Timestamp,
    pub(super) entries: Vec<Entry>,
}

/// One operation of a batch: the list that it belongs in, and its item.
pub type Change = (&'static str, Value);

impl Record {
    fn read(wire: &Value) -> Self {
        let text = |name: &str| wire[name].as_str().unwrap_or_default();
        // A record that a dry run has only simulated has no ID.
        let id = wire["id"].as_str().unwrap_or(text("name"));
        Self { id: id.to_owned(), name: text("name").to_owned(), content: Content::parse(text("content")) }
    }

    fn label(&self, position: usize) -> &str {
        self.name.split('.').nth(position).unwrap_or_default()
    }
}

impl Content {
    fn parse(text: &str) -> Result<Self, &'static str> {
        let text = text.replace(['"', ' '], "");
        let fields: BTreeMap<&str, &str> =
            text.split(';').filter_map(|field| field.split_once('=')).collect();
        let name = |key| fields.get(key).filter(|name| is_valid_name(name)).map(|name| (*name).to_owned());
        let content = || {
            let bytes = STANDARD.decode(fields.get("entries")?).ok()?;
            Some(Self {
                owner: name("owner")?,
                cluster: name("cluster")?,
                alive: fields.get("alive")?.parse().ok()?,
                entries: bytes.chunks(ENTRY_BYTES).map(Entry::decode).collect::<Option<_>>()?,
            })
        };
        match fields.get("kflare") {
            Some(version) if *version != VERSION => Err("has a newer format; upgrade kflare"),
            version => version.and_then(|_| content()).ok_or("is malformed; delete it in Cloudflare"),
        }
    }

    fn render(&self) -> String {
        let Self { owner, cluster, alive, entries } = self;
        let entries = STANDARD.encode(Vec::from_iter(entries.iter().flat_map(|entry| entry.encode())));
        let text =
            format!("kflare={VERSION};owner={owner};cluster={cluster};alive={alive:.0};entries={entries}");
        let strings = text.as_bytes().chunks(STRING_BYTES_MAX).map(String::from_utf8_lossy);
        format!("\"{}\"", Vec::from_iter(strings).join("\" \""))
    }
}

impl Registry {
    /// Replaces what is known with a list of the records. With `keeps_own`, this cluster's stay as they are, because a
    /// list may not show a recent write.
    pub fn fold(&mut self, listed: impl Iterator<Item = Value>, keeps_own: bool) {
        let own = self.identity.id.clone();
        let is_kept = |record: &Record| keeps_own && record.label(1) == own;
        let mut records = self.take_records();
        records.retain(is_kept);
        records.extend(listed.map(|wire| Record::read(&wire)).filter(|record| !is_kept(record)));
        self.set_records(records);
    }

    /// Applies a batch that succeeded.
    pub fn absorb(&mut self, request: &Value, result: &Value) {
        let items = |of: &Value, lists: [&str; 2]| {
            lists.map(|list| of[list].as_array().cloned().unwrap_or_default()).concat()
        };
        let (replaced, mut records) = (items(request, ["deletes", "patches"]), self.take_records());
        records.retain(|record| !replaced.iter().any(|item| item["id"] == record.id));
        records.extend(items(result, ["patches", "posts"]).iter().map(Record::read));
        self.set_records(records);
    }

    fn take_records(&mut self) -> Vec<Record> {
        std::mem::take(&mut self.clusters).into_iter().flat_map(|cluster| cluster.records).collect()
    }

    fn set_records(&mut self, mut records: Vec<Record>) {
        records.sort_by(|one, other| {
            (one.label(1), &one.name, &one.id).cmp(&(other.label(1), &other.name, &other.id))
        });
        let groups = records.chunk_by(|one, other| one.label(1) == other.label(1));
        self.clusters = groups.map(|records| Cluster::of(records[0].label(1), records.to_vec())).collect();
    }

    /// Returns the writes that leave this cluster with exactly these entries, and renew it when that is due. An entry
    /// stays in its record, so that a small change rewrites few.
    #[must_use]
    pub fn changes(&self, wanted: &BTreeSet<Entry>) -> Vec<Change> {
        let (mut rest, mut changes, identity) = (wanted.clone(), Vec::new(), &self.identity);
        let records = self.own().map_or(&[][..], |own| &own.records);
        let mut staying = |record: &Record| {
            Vec::from_iter(
                record.content.iter().flat_map(|it| &it.entries).copied().filter(|it| rest.remove(it)),
            )
        };
        let kept = Vec::from_iter(records.iter().map(|record| (record, staying(record))));
        let item = |name: &str, entries| {
            let (owner, cluster) = (identity.owner.clone(), identity.name.clone());
            let content = Content { owner, cluster, alive: self.now, entries }.render();
            json!({"type": "TXT", "name": name, "content": content, "ttl": 1, "comment": COMMENT})
        };
        let (mut rest, mut is_due) = (rest.into_iter().peekable(), self.renewal_in().is_zero());
        for (record, mut entries) in kept {
            entries.extend(rest.by_ref().take(REGISTRY_ENTRIES_PER_RECORD.saturating_sub(entries.len())));
            let is_same = |it: &Content| {
                (&it.owner, &it.cluster, &it.entries) == (&identity.owner, &identity.name, &entries)
            };
            if entries.is_empty() {
                changes.push(("deletes", json!({"id": record.id})));
            } else if std::mem::take(&mut is_due) || !record.content.as_ref().is_ok_and(is_same) {
                let mut item = item(&record.name, entries);
                item["id"] = json!(record.id);
                changes.push(("patches", item));
            }
        }
        // Cloudflare limits the size of all records with one name, so each gets its own.
        let mut numbers =
            (1_u32..).filter(|number| !records.iter().any(|it| it.label(0) == number.to_string()));
        while let (Some(_), Some(number)) = (rest.peek(), numbers.next()) {
            let name = format!("{number}.{}.{REGISTRY_LABEL}.{}", identity.id, self.zone);
            changes.push(("posts", item(&name, rest.by_ref().take(REGISTRY_ENTRIES_PER_RECORD).collect())));
        }
        changes
    }

    /// Returns the time until this cluster must show again that it is alive.
    #[must_use]
    pub fn renewal_in(&self) -> std::time::Duration {
        // A time in the future comes from a clock that has been corrected since.
        let age = self.own().map(|own| self.now.duration_since(own.alive).unsigned_abs());
        REGISTRY_RENEWAL.saturating_sub(age.unwrap_or_default())
    }
}

impl Cluster {
    fn of(id: &str, records: Vec<Record>) -> Self {
        let contents = || records.iter().filter_map(|record| record.content.as_ref().ok());
        let newest = contents().max_by_key(|content| content.alive);
        Self {
            id: id.to_owned(),
            owner: newest.map(|it| it.owner.clone()).unwrap_or_default(),
            name: newest.map_or(id, |it| &it.cluster).to_owned(),
            alive: newest.map(|it| it.alive).unwrap_or_default(),
            entries: contents().flat_map(|content| &content.entries).copied().collect(),
            records,
        }
    }

    /// Returns the writes that delete all of the cluster's records.
    #[must_use]
    pub fn removal(&self) -> Vec<Change> {
        self.records.iter().map(|record| ("deletes", json!({"id": record.id}))).collect()
    }
}
