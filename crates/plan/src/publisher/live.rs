//! Looks up a zone's records, and the TXT records that make them one publisher's.

use std::collections::{BTreeMap, BTreeSet};

use super::settings::Settings;
use crate::dns::external_dns::OwnershipTxt;
use crate::dns::zone::Zone;
use crate::dns::{LiveRecord, owner_record};

/// The records of one zone, as one publisher sees them.
pub(super) struct LiveZone<'r> {
    settings: &'r Settings,
    records: BTreeMap<&'r str, Vec<&'r LiveRecord>>,
    txts: BTreeMap<&'r str, Vec<OwnershipTxt<'r>>>,
    /// The hosts that have the ownership TXT record of a route.
    routed: BTreeSet<String>,
}

impl<'r> LiveZone<'r> {
    pub(super) fn new(settings: &'r Settings, zone: &Zone, live: &'r [LiveRecord]) -> Self {
        let mut index =
            Self { settings, records: BTreeMap::new(), txts: BTreeMap::new(), routed: BTreeSet::new() };
        for record in live {
            if let Some(txt) = OwnershipTxt::read(record) {
                index.txts.entry(&record.name).or_default().push(txt);
            } else if let Some((host, _)) = owner_record::read(&record.name, &record.content, &zone.name) {
                index.routed.insert(host);
            } else {
                index.records.entry(&record.name).or_default().push(record);
            }
        }
        index
    }

    pub(super) fn is_routed(&self, host: &str) -> bool {
        self.routed.contains(host)
    }

    /// The records of a host, without ownership TXT records.
    pub(super) fn records(&self, host: &str) -> &[&'r LiveRecord] {
        self.records.get(host).map_or(&[], Vec::as_slice)
    }

    pub(super) fn records_of_type(&self, host: &str, kind: &str) -> Vec<&'r LiveRecord> {
        self.records(host).iter().copied().filter(|record| record.kind == kind).collect()
    }

    /// The hosts that have a record of the publisher.
    pub(super) fn published_hosts(&self) -> impl Iterator<Item = &'r str> {
        self.records.keys().copied().filter(|host| self.published_txt(host).is_some())
    }

    /// The TXT records of any owner for a host's records of one type. The first one decides.
    pub(super) fn txts(&self, host: &str, kind: &str) -> Vec<OwnershipTxt<'r>> {
        self.settings.spec.registry.find(&self.txts, host, kind)
    }

    pub(super) fn is_own(&self, txt: &OwnershipTxt<'_>) -> bool {
        txt.owner == self.settings.spec.registry.owner
    }

    /// The TXT record that makes a host's records of one type the publisher's.
    pub(super) fn own_txt(&self, host: &str, kind: &str) -> Option<OwnershipTxt<'r>> {
        if !self.settings.types.contains(&kind) {
            return None;
        }
        self.txts(host, kind).first().copied().filter(|txt| self.is_own(txt))
    }

    /// The first TXT record of the publisher for a type that the host has records of.
    pub(super) fn published_txt(&self, host: &str) -> Option<OwnershipTxt<'r>> {
        let has_records = |kind: &&&str| self.records(host).iter().any(|record| record.kind == **kind);
        self.settings.types.iter().filter(has_records).find_map(|kind| self.own_txt(host, kind))
    }

    /// Like [`Self::published_txt`], but also if the records were deleted in the dashboard.
    pub(super) fn any_own_txt(&self, host: &str) -> Option<OwnershipTxt<'r>> {
        self.published_txt(host)
            .or_else(|| self.settings.types.iter().find_map(|kind| self.own_txt(host, kind)))
    }

    /// Returns true if the host's TXT record names an object in this namespace.
    pub(super) fn is_owned_by(&self, host: &str, namespace: &str) -> bool {
        self.any_own_txt(host).is_some_and(|txt| txt.namespace() == namespace)
    }
}
