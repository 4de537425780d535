//! Looks up a zone's records, and the TXT records that make them one publisher's.

use model::dns::external_dns::OwnershipTxt;
use model::dns::{LiveRecord, ZoneRecords};

use super::settings::{PublisherSettings, TYPES};

/// The records of one zone, as one publisher sees them.
pub(super) struct LiveZone<'r> {
    pub(super) settings: &'r PublisherSettings,
    pub(super) zone: &'r ZoneRecords<'r>,
}

impl<'r> LiveZone<'r> {
    /// The records of a host, without ownership TXT records.
    pub(super) fn records(&self, host: &str) -> &[&'r LiveRecord] {
        self.zone.records(host)
    }

    pub(super) fn records_of_type(&self, host: &str, kind: &str) -> Vec<&'r LiveRecord> {
        self.records(host).iter().copied().filter(|record| record.kind == kind).collect()
    }

    /// The hosts that have a record of the publisher.
    pub(super) fn published_hosts(&self) -> impl Iterator<Item = &'r str> {
        self.zone.hosts().filter(|host| self.published_txt(host).is_some())
    }

    /// The TXT records of any owner for a host's records of one type. The first one decides.
    pub(super) fn txts(&self, host: &str, kind: &str) -> Vec<OwnershipTxt<'r>> {
        self.zone.txts_of(&self.settings.spec.registry, host, kind)
    }

    /// Returns each host and type that an ownership TXT record may stand for, whether the spec includes them or not.
    pub(super) fn sets_of_txt(&self, txt: &LiveRecord) -> Vec<(String, &'static str)> {
        let registry = &self.settings.spec.registry;
        let mut sets = Vec::new();
        for kind in TYPES {
            // A name in the format before version 0.12 of external-dns has no type.
            for host in [registry.hosts(&txt.name, kind), registry.hosts(&txt.name, "")].concat() {
                if self.txts(&host, kind).iter().any(|found| found.record.id == txt.id) {
                    sets.push((host, kind));
                }
            }
        }
        sets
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
