//! Indexes the records of a zone by host, and recognizes the ownership TXT records among them.

use std::collections::{BTreeMap, BTreeSet};

use kinds::hooks::external_dns::{HERITAGE, ownership_records, warnings};
use kinds::names::routing::MARK_PREFIX;

use super::external_dns::{OwnershipTxt, TxtRegistry};
use super::neighbours::Dependents;
use super::owner_record::{self, OwnerRecord};
use super::record::LiveRecord;
use super::zone::Zone;
use crate::registry;

/// Returns true if a name is reserved for the ownership registry or for the ownership TXT records of routes.
pub fn is_reserved_name(name: &str) -> bool {
    registry::is_reserved(name) || name.starts_with(MARK_PREFIX)
}

/// Returns true if a TXT record with this content could pass for an ownership TXT record of external-dns.
pub fn is_reserved_text(content: &str) -> bool {
    content.contains(HERITAGE)
}

/// The records of one zone.
pub struct ZoneRecords<'r> {
    pub zone: &'r Zone,
    pub all: &'r [LiveRecord],
    pub dependents: Dependents,
    /// The records that are not ownership TXT records, by name and then by ID.
    records: BTreeMap<&'r str, Vec<&'r LiveRecord>>,
    /// The ownership TXT records of routes, by host.
    route_txts: BTreeMap<String, Vec<(&'r LiveRecord, OwnerRecord)>>,
    /// The hosts for which a record has the name of such a TXT record, but another content.
    possibly_routed: BTreeSet<&'r str>,
    /// The ownership TXT records of external-dns and of DNSPublishers, by their own name.
    publisher_txts: BTreeMap<&'r str, Vec<OwnershipTxt<'r>>>,
}

impl<'r> ZoneRecords<'r> {
    pub fn new(zone: &'r Zone, all: &'r [LiveRecord]) -> Self {
        let (records, route_txts, possibly_routed, publisher_txts) = Default::default();
        let dependents = Dependents::of(&zone.name, all);
        let mut index = Self { zone, all, dependents, records, route_txts, possibly_routed, publisher_txts };
        // A plan must not depend on the order of Cloudflare's list.
        let mut sorted = Vec::from_iter(all);
        sorted.sort_by(|one, other| one.id.cmp(&other.id));
        for record in sorted {
            if let Some(txt) = OwnershipTxt::read(record) {
                index.publisher_txts.entry(&record.name).or_default().push(txt);
            } else if record.kind == "TXT"
                && !record.is_claimed
                && let Some((host, txt)) = owner_record::read(&record.name, &record.content, &zone.name)
            {
                index.route_txts.entry(host).or_default().push((record, txt));
            } else {
                index.possibly_routed.extend(record.name.strip_prefix(MARK_PREFIX));
                index.records.entry(&record.name).or_default().push(record);
            }
        }
        index
    }

    /// The names that have records other than ownership TXT records.
    pub fn hosts(&self) -> impl Iterator<Item = &'r str> {
        self.records.keys().copied()
    }

    /// The records of a host, without ownership TXT records.
    pub fn records(&self, host: &str) -> &[&'r LiveRecord] {
        self.records.get(host).map_or(&[], Vec::as_slice)
    }

    /// The A, AAAA and CNAME records of a host.
    pub fn addresses(&self, host: &str) -> Vec<&'r LiveRecord> {
        self.records(host).iter().copied().filter(|record| record.is_address()).collect()
    }

    /// Returns true if a host has the ownership TXT record of a route.
    pub(super) fn is_routed(&self, host: &str) -> bool {
        self.route_txts.contains_key(host) || self.possibly_routed.contains(host)
    }

    /// The ownership TXT records that routes have for a host.
    pub fn route_txts(&self, host: &str) -> &[(&'r LiveRecord, OwnerRecord)] {
        self.route_txts.get(host).map_or(&[], Vec::as_slice)
    }

    /// Each host that has the ownership TXT record of a route, with the name of the tunnel in it.
    pub fn routed_hosts(&self) -> impl Iterator<Item = (&str, &str)> {
        let by_host = self.route_txts.iter();
        by_host.flat_map(|(host, txts)| txts.iter().map(move |(_, txt)| (host.as_str(), txt.tunnel.as_str())))
    }

    /// All ownership TXT records of external-dns and of DNSPublishers.
    pub fn publisher_txts(&self) -> impl Iterator<Item = OwnershipTxt<'r>> {
        self.publisher_txts.values().flatten().copied()
    }

    /// The TXT records of any owner that these settings assign to a host's records of one type. The first one decides.
    pub fn txts_of(&self, settings: &TxtRegistry, host: &str, kind: &str) -> Vec<OwnershipTxt<'r>> {
        settings.find(&self.publisher_txts, host, kind)
    }

    /// Returns the TXT records of external-dns for each record that has any, by its ID. Its settings are unknown, so they
    /// are inferred from the names.
    pub fn inferred_txts(&self) -> BTreeMap<&'r str, Vec<OwnershipTxt<'r>>> {
        let mut by_id = BTreeMap::new();
        for (position, txts) in ownership_records(&self.for_inference(), &self.zone.name) {
            let txts = txts.iter().filter_map(|position| OwnershipTxt::read(&self.all[*position]));
            by_id.insert(self.all[position].id.as_str(), txts.collect());
        }
        by_id
    }

    /// Returns a warning for each host with a record that external-dns has marked as its own.
    pub fn external_dns_warnings(&self) -> BTreeMap<&'r str, String> {
        let mut by_host = BTreeMap::new();
        for (position, warning) in warnings(&self.for_inference(), &self.zone.name) {
            let record = &self.all[position];
            if record.kind != "TXT" {
                by_host.insert(record.name.as_str(), warning);
            }
        }
        by_host
    }

    /// The name, type and content of each record. Empty if there is nothing to infer.
    fn for_inference(&self) -> Vec<[&'r str; 3]> {
        if self.publisher_txts.is_empty() {
            return Vec::new();
        }
        self.all.iter().map(|record| [&*record.name, &record.kind, &record.content]).collect()
    }
}
