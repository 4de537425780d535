//! Finds the records that this cluster's DNSPublishers have, for the other writers.

use kinds::Resource;
use kinds::hooks::dns_record::coexistence::ADDRESS_TYPES;
use kinds::hooks::domain_name::is_below;
use kinds::json::{as_text, items};
use kinds::names::routing::PUBLISHER_KIND;
use serde::Deserialize;
use serde_json::Value;

use super::external_dns::{OwnershipTxt, TxtRegistry};
use super::host::covering;
use super::permit::Holder;
use super::published::{Fact, PublishedRecords};
use super::record::LiveRecord;
use super::zone_records::ZoneRecords;
use crate::resources::Resources;

/// Returns all DNSPublishers of the cluster.
#[must_use]
pub fn list_publishers(resources: &dyn Resources) -> Vec<Resource> {
    let all = resources.all(PUBLISHER_KIND).into_iter();
    all.filter_map(|id| resources.get(id.kind, &id.key).found().cloned()).collect()
}

/// DNSPublishers, each with the settings of its TXT records.
#[derive(Clone, Debug, Default)]
pub struct Publishers(Vec<(Resource, TxtRegistry)>);

impl Publishers {
    pub fn new(publishers: Vec<Resource>) -> Self {
        let with_settings = |publisher: Resource| {
            let settings = TxtRegistry::deserialize(&publisher.spec["registry"]).ok()?;
            Some((publisher, settings))
        };
        Self(publishers.into_iter().filter_map(with_settings).collect())
    }

    /// Leaves out those with this owner ID in their TXT records.
    pub fn without_owner(mut self, owner: &str) -> Self {
        self.0.retain(|(_, settings)| settings.owner != owner);
        self
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns what each publisher's status says about its records in a zone.
    pub fn published_in(&self, zone_id: &str) -> Vec<PublishedRecords> {
        self.0
            .iter()
            .filter_map(|(publisher, _)| PublishedRecords::from_status(publisher).remove(zone_id))
            .collect()
    }

    /// Returns the TXT records that mark the addresses of a host as a publisher's, each with that publisher.
    pub fn txts<'r>(&self, zone: &ZoneRecords<'r>, host: &str) -> Vec<(OwnershipTxt<'r>, &Resource)> {
        let mut found = Vec::new();
        for (publisher, settings) in
            self.0.iter().filter(|(publisher, _)| includes(publisher, &zone.zone.id, host))
        {
            for kind in ADDRESS_TYPES {
                let own =
                    zone.txts_of(settings, host, kind).into_iter().filter(|txt| txt.owner == settings.owner);
                found.extend(own.map(|txt| (txt, publisher)));
            }
        }
        found
    }

    /// Returns the TXT record with which a publisher holds a record that it has published itself.
    pub(super) fn txt_of<'r>(
        publisher: &Resource,
        zone: &ZoneRecords<'r>,
        record: &LiveRecord,
    ) -> Option<OwnershipTxt<'r>> {
        let settings = TxtRegistry::deserialize(&publisher.spec["registry"]).ok()?;
        let txt = zone
            .txts_of(&settings, &record.name, &record.kind)
            .into_iter()
            .find(|txt| txt.owner == settings.owner)?;
        let published = PublishedRecords::from_status(publisher).remove(&zone.zone.id)?;
        (includes(publisher, &zone.zone.id, &record.name) && published.has(Fact::Record(&record.id)))
            .then_some(txt)
    }

    /// Returns the publishers of the addresses that answer for a host: its own, or else those of the nearest wildcard.
    pub(super) fn holders<'r>(
        &self,
        zone: &ZoneRecords<'r>,
        host: &str,
        follows_wildcards: bool,
    ) -> Vec<Holder<'r>> {
        if self.is_empty() {
            return Vec::new();
        }
        for name in covering(host) {
            let txts = self.txts(zone, &name);
            if !txts.is_empty() || !follows_wildcards || !zone.addresses(&name).is_empty() {
                let holder = |(txt, _): &(OwnershipTxt<'r>, _)| Holder::Publisher {
                    name: name.clone(),
                    namespace: txt.namespace(),
                };
                return txts.iter().map(holder).collect();
            }
        }
        Vec::new()
    }
}

/// Returns true if a publisher's filters include a host of this zone.
fn includes(publisher: &Resource, zone_id: &str, host: &str) -> bool {
    let [domains, excluded, zones] =
        ["domains", "excludeDomains", "zoneIDs"].map(|field| items(&publisher.spec, field));
    let has_host =
        |domains: &[Value]| domains.iter().any(|domain| is_below(host, as_text(domain).trim_matches('.')));
    (domains.is_empty() || has_host(domains))
        && !has_host(excluded)
        && (zones.is_empty() || zones.iter().any(|id| id == zone_id))
}
