//! Finds the objects that a filter hides although it matches nothing, and so may have a typo. Their records stay.
//!
//! This applies only until the filters of a generation have been applied once, which the condition `FiltersApplied` records.
//! A filter that stops matching after that does so because of the objects, as when the last one loses its label.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Resource;
use kinds::names::DELETION_POLICY;
use kinds::names::gateway::DNS_PUBLISHER;
use model::dns::LiveRecord;
use model::dns::publisher_filters::are_filters_confirmed;
use model::{listed, remove};

use super::annotations::split;
use super::endpoints::sources_of;
use super::settings::PublisherSettings;
use super::source::{RecordSet, Source};
use super::sources::{Namespaces, Sources};
use super::targets::has_target;
use super::unmatched::{self, NETWORK_FIELDS, Unmatched};
use crate::source::gateway::objects::{GATEWAY, HTTP_ROUTE};

/// What objects would ask for without the filters that match nothing.
#[derive(Debug, Default, Hash)]
pub(super) struct Hidden {
    /// The messages about those filters.
    filters: Vec<String>,
    /// The record sets by host. A host has none while its object lacks an address.
    hosts: BTreeMap<String, Vec<RecordSet>>,
    /// The hosts of hidden HTTPRoutes, if a published Gateway follows the publisher, and so would delete their records too.
    pub(super) route_hosts: BTreeSet<String>,
}

impl Hidden {
    /// `selected` is what the objects ask for with all filters.
    pub(super) fn find(
        publisher: &Resource,
        settings: &PublisherSettings,
        selected: &[Source],
        sources: &Sources,
        namespaces: &Namespaces,
    ) -> Self {
        if !settings.is_sync() || sources.is_partial || are_filters_confirmed(publisher) {
            return Self::default();
        }
        let without = |filters: &[Unmatched], fields: &[&str]| {
            let mut publisher = publisher.clone();
            for field in filters.iter().map(|filter| &*filter.field).chain(fields.iter().copied()) {
                remove(&mut publisher.spec, &format!("/{}", field.replace('.', "/")));
            }
            sources_of(&publisher, sources, namespaces)
        };
        let mut filters = unmatched::in_cluster(settings, sources, namespaces);
        for filter in unmatched::among_objects(settings, sources) {
            if filters.iter().all(|known| known.field != filter.field) {
                filters.push(filter);
            }
        }
        if NETWORK_FIELDS.iter().any(|field| publisher.spec[field].is_array()) {
            let unfiltered = without(&filters, &NETWORK_FIELDS);
            filters.extend(unmatched::among_addresses(publisher, &unfiltered));
        }
        if filters.is_empty() {
            return Self::default();
        }

        let is_followed = sources.all(GATEWAY.kind).any(|gateway| {
            split(gateway.annotation(DNS_PUBLISHER)).any(|name| name == publisher.metadata.name)
        });
        let selected = BTreeMap::from_iter(selected.iter().map(|source| (&source.key, source)));
        let mut hidden = Self::default();
        for source in without(&filters, &[]) {
            match selected.get(&source.key) {
                Some(same) if same.sets == source.sets && same.kept == source.kept => continue,
                None if is_followed && source.key.kind == HTTP_ROUTE.kind => {
                    hidden.route_hosts.extend(source.hosts().cloned());
                }
                _ => {}
            }
            for host in BTreeSet::from_iter(source.hosts()) {
                hidden.hosts.entry(host.clone()).or_default().extend(source.sets_of(host).cloned());
            }
        }
        hidden.filters = filters.into_iter().map(|filter| filter.message).collect();
        hidden
    }

    pub(super) fn is_empty(&self) -> bool {
        self.hosts.is_empty()
    }

    /// Returns true if one of the publisher's records would be deleted only because an object is hidden.
    pub(super) fn needs(&self, record: &LiveRecord, requesters: &[&Source]) -> bool {
        let Some(sets) = self.hosts.get(&record.name) else { return false };
        if !requesters.iter().any(|source| source.asks_for(&record.name)) {
            return true;
        }
        let mut targets = sets.iter().filter(|set| set.kind == record.kind).flat_map(|set| &set.targets);
        targets.any(|target| has_target(record, target))
            && !requesters.iter().any(|source| source.asks_for_value(record))
    }

    /// Returns the warning for the hosts whose records are kept.
    pub(super) fn warning(&self, hosts: &[String]) -> String {
        format!(
            "the records of {} are kept, because a filter matches nothing: {}; to delete the records instead, set annotation \
             {DELETION_POLICY} to \"delete\"",
            listed(hosts),
            self.filters.join("; ")
        )
    }

    /// Returns true if [`Self::warning`] includes this message about a filter.
    pub(super) fn includes(&self, message: &String) -> bool {
        self.filters.contains(message)
    }
}
