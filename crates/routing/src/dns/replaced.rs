//! Defines how the records that a route has replaced are stored on kflare's Lease, and the writes that bring them back.
//!
//! The ownership TXT record cannot hold them, because it is public, and a proxied record hides its address. Each host has its
//! own annotation, so that the reconciles of different zones patch the Lease without a conflict.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use kinds::hash::short_hash;
use kinds::names::REPLACED_RECORDS_PREFIX;
use model::dns::{DesiredRecord, HostPlan, LiveRecord, RecordWrite};
use model::limits::{REPLACED_RECORDS_BYTES_MAX, REPLACED_RECORDS_KEPT};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

/// What a host had before its adoption. This is a stored format, so a later release may only add optional fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Replaced {
    pub(crate) host: String,
    pub(crate) at: Timestamp,
    pub(crate) records: Vec<Address>,
    /// The routes that have had a login at the host, each as `Kind/namespace/name`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) logins: BTreeSet<String>,
}

/// An A, AAAA or CNAME record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Address {
    #[serde(rename = "type")]
    kind: AddressType,
    content: String,
    ttl: u64,
    proxied: bool,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    comment: String,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    tags: BTreeSet<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
enum AddressType {
    A,
    Aaaa,
    Cname,
}

impl AddressType {
    const fn name(self) -> &'static str {
        match self {
            Self::A => "A",
            Self::Aaaa => "AAAA",
            Self::Cname => "CNAME",
        }
    }
}

impl Address {
    /// Returns `None` for a record of another type.
    pub(crate) fn of(record: &LiveRecord) -> Option<Self> {
        let LiveRecord { kind, content, ttl, proxied, comment, tags, .. } = record.clone();
        let kind = serde_json::from_value(Value::String(kind)).ok()?;
        Some(Self { kind, content, ttl, proxied, comment, tags })
    }

    fn at(&self, host: &str) -> DesiredRecord {
        DesiredRecord {
            kind: self.kind.name(),
            name: host.to_owned(),
            content: self.content.clone(),
            proxied: self.proxied,
            comment: (!self.comment.is_empty()).then(|| self.comment.clone()),
            tags: (!self.tags.is_empty()).then(|| self.tags.clone()),
            other: Map::from_iter([("ttl".to_owned(), json!(self.ttl))]),
        }
    }

    /// The fields that turn a route's CNAME into this one.
    fn fields(&self, cname: &LiveRecord) -> Map<String, Value> {
        let (comment, tags) = (Some(self.comment.clone()), Some(self.tags.clone()));
        let mut fields = DesiredRecord { comment, tags, ..self.at(&cname.name) }.changes(cname);
        fields.insert("content".to_owned(), json!(self.content));
        fields
    }
}

impl Replaced {
    pub(crate) fn is_older_than(&self, age: Duration, now: Timestamp) -> bool {
        Duration::try_from(now.duration_since(self.at)).is_ok_and(|actual| actual > age)
    }

    /// Adds the records to the plan that deletes the route's own. One batch does both, so the name always has a record.
    pub(crate) fn restore(&self, plan: &mut HostPlan, cname: Option<&LiveRecord>) {
        // An adopted CNAME has kept its ID, by which a tool such as Terraform knows it.
        if let (Some(cname), [address @ Address { kind: AddressType::Cname, .. }]) =
            (cname, &self.records[..])
        {
            for write in &mut plan.writes {
                if let RecordWrite::Delete { id, proof, permit, .. } = write
                    && *id == cname.id
                {
                    *write = RecordWrite::update(*permit, cname, address.fields(cname), proof.clone());
                }
            }
        } else {
            plan.writes
                .extend(self.records.iter().map(|address| RecordWrite::Create(address.at(&self.host))));
        }
    }
}

/// The key of the annotation for a host in the zone with this ID.
pub(crate) fn annotation(zone: &str, host: &str) -> String {
    format!("{REPLACED_RECORDS_PREFIX}{}", short_hash([format!("{zone}/{host}").as_bytes()]))
}

/// The replaced records on the Lease, and the changes to them that have yet to be written.
#[derive(Debug, Default)]
pub(crate) struct ReplacedRecords {
    /// The entries of all zones, by annotation.
    entries: BTreeMap<String, Replaced>,
    /// A merge patch for the annotations.
    pub(crate) patch: Map<String, Value>,
}

impl ReplacedRecords {
    /// Reads the annotations of the Lease. Those that have expired or cannot be parsed are removed.
    pub(crate) fn read(annotations: &Value, now: Timestamp) -> Self {
        let mut stored = Self::default();
        let all = annotations.as_object().into_iter().flatten();
        for (key, value) in all.filter(|(key, _)| key.starts_with(REPLACED_RECORDS_PREFIX)) {
            match serde_json::from_str::<Replaced>(value.as_str().unwrap_or_default()) {
                Ok(entry) if !entry.is_older_than(REPLACED_RECORDS_KEPT, now) => {
                    stored.entries.insert(key.clone(), entry);
                }
                _ => drop(stored.patch.insert(key.clone(), Value::Null)),
            }
        }
        stored
    }

    /// The entries of the zone with this ID, by host.
    pub(crate) fn of_zone(&self, zone: &str) -> BTreeMap<String, Replaced> {
        let here = self.entries.iter().filter(|(key, entry)| **key == annotation(zone, &entry.host));
        here.map(|(_, entry)| (entry.host.clone(), entry.clone())).collect()
    }

    pub(crate) fn forget(&mut self, zone: &str, host: &str) {
        let key = annotation(zone, host);
        if self.entries.remove(&key).is_some() {
            self.patch.insert(key, Value::Null);
        }
    }

    /// Stores an entry. Without room for it, this returns false, and the host has none.
    pub(crate) fn keep(&mut self, zone: &str, entry: Replaced) -> bool {
        let key = annotation(zone, &entry.host);
        if self.entries.get(&key) == Some(&entry) {
            return true;
        }
        self.forget(zone, &entry.host);
        let text = |entry: &Replaced| serde_json::to_string(entry).unwrap_or_default();
        let used: usize = self.entries.iter().map(|(key, entry)| key.len() + text(entry).len()).sum();
        let value = text(&entry);
        let fits = used + key.len() + value.len() <= REPLACED_RECORDS_BYTES_MAX;
        if fits {
            self.patch.insert(key.clone(), Value::String(value));
            self.entries.insert(key, entry);
        }
        fits
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORED: &str = r#"{"host":"www.example.com","at":"1970-01-01T00:00:00Z","records":[{"type":"AAAA","content":"2001:db8::1","ttl":300,"proxied":false}]}"#;

    #[test]
    fn an_entry_keeps_its_format_and_a_malformed_one_is_removed() {
        let (good, bad) = (annotation("zone", "www.example.com"), annotation("zone", "bad.example.com"));
        let lease = json!({ &good: STORED, &bad: "{", "kflare.dev/tunnel-taken": "id" });
        let stored = ReplacedRecords::read(&lease, Timestamp::UNIX_EPOCH);
        assert_eq!(serde_json::to_string(&stored.of_zone("zone")["www.example.com"]).unwrap(), STORED);
        assert!(stored.of_zone("another").is_empty());
        assert_eq!(Value::Object(stored.patch), json!({ bad: null }));
    }

    #[test]
    fn a_full_lease_keeps_the_entries_that_it_has() {
        let (mut stored, entry) =
            (ReplacedRecords::default(), serde_json::from_str::<Replaced>(STORED).unwrap());
        let at = |number: usize| Replaced { host: format!("{number:03}.example.com"), ..entry.clone() };
        let kept = (0..300).filter(|number| stored.keep("zone", at(*number))).count();
        assert!((150..200).contains(&kept), "{kept}");
        assert_eq!(stored.patch.len(), kept);
        assert!(stored.keep("zone", at(0)));
    }
}
