//! Defines [`PublishedRecords`], a DNSPublisher's memory of its records, and its form in the status.
//!
//! An ownership TXT record covers a name and a type, but not each value. So kflare also stores which records it has
//! published. It knows them by their IDs, so that a record stays its own if someone edits it in the dashboard.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use kinds::Resource;
use kinds::json::{items, text};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use crate::limits::PUBLISHED_HASHES_MAX;

/// The field of the status.
pub const STATUS_FIELD: &str = "publishedRecords";

/// With 48 bits, a foreign record matches one of 100,000 hashes about once in three billion times.
pub(super) const HASH_BYTES: usize = 6;

/// One thing that a publisher knows about a zone.
#[derive(Clone, Copy, Debug)]
pub enum Fact<'a> {
    /// The record with this ID is the publisher's.
    Record(&'a str),
    /// The ownership TXT record with this ID has had a record or an object since the publisher first saw it.
    UsedTxt(&'a str),
    /// The ownership TXT record with this ID has had neither.
    LeftoverTxt(&'a str),
    /// A create for this value got no response, so the record may exist with an unknown ID.
    Sent { host: &'a str, kind: &'a str, target: &'a str },
}

impl Fact<'_> {
    fn hash(self) -> [u8; HASH_BYTES] {
        let parts: &[&str] = match self {
            Self::Record(id) => &["record", id],
            Self::UsedTxt(id) => &["used", id],
            Self::LeftoverTxt(id) => &["leftover", id],
            Self::Sent { host, kind, target } => &["sent", host, kind, target],
        };
        hash(parts)
    }
}

/// The hash is stored, so it must be the same in every release.
pub(super) fn hash(parts: &[&str]) -> [u8; HASH_BYTES] {
    Sha256::digest(parts.join("\0")).first_chunk().copied().unwrap_or_default()
}

/// What a publisher knows about the records of one zone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PublishedRecords(BTreeSet<[u8; HASH_BYTES]>);

impl PublishedRecords {
    pub fn has(&self, fact: Fact<'_>) -> bool {
        self.0.contains(&fact.hash())
    }

    pub fn add(&mut self, fact: Fact<'_>) {
        self.0.insert(fact.hash());
    }

    pub fn remove(&mut self, fact: Fact<'_>) {
        self.0.remove(&fact.hash());
    }

    /// Returns true if the publisher has seen this ownership TXT record before, and so knows which of its records are its own.
    pub fn knows_txt(&self, id: &str) -> bool {
        self.has(Fact::UsedTxt(id)) || self.has(Fact::LeftoverTxt(id))
    }

    /// Reads a DNSPublisher's status, and returns the records of each zone by its ID.
    pub fn from_status(publisher: &Resource) -> BTreeMap<String, Self> {
        let mut zones = BTreeMap::new();
        for zone in items(&publisher.status, STATUS_FIELD) {
            let bytes = STANDARD.decode(text(zone, "hashes")).unwrap_or_default();
            let (hashes, _) = bytes.as_chunks::<HASH_BYTES>();
            zones.insert(text(zone, "zoneID").to_owned(), Self(hashes.iter().copied().collect()));
        }
        zones
    }

    /// Returns the value for the status. It is null if there is nothing to store, or too much.
    pub fn to_status(zones: &BTreeMap<String, Self>) -> Value {
        let count: usize = zones.values().map(|zone| zone.0.len()).sum();
        if count == 0 || count > PUBLISHED_HASHES_MAX {
            return Value::Null;
        }
        let item = |(id, zone): (&String, &Self)| {
            let bytes = Vec::from_iter(zone.0.iter().flatten().copied());
            json!({ "zoneID": id, "hashes": STANDARD.encode(bytes) })
        };
        zones.iter().filter(|(_, zone)| !zone.0.is_empty()).map(item).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stored_form_does_not_change() {
        let mut records = PublishedRecords::default();
        records.add(Fact::Record("1"));
        let zones = BTreeMap::from([("z".to_owned(), records)]);
        // printf 'record\0001' | openssl sha256 -binary | head -c 6 | base64
        let stored = json!([{ "zoneID": "z", "hashes": "iV8jzAY3" }]);
        assert_eq!(PublishedRecords::to_status(&zones), stored);
        let publisher = Resource { status: json!({ STATUS_FIELD: stored }), ..Resource::default() };
        assert_eq!(PublishedRecords::from_status(&publisher), zones);
    }
}
