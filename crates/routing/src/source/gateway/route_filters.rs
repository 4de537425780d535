//! Which routes the DNSPublishers of the cluster select.

use std::collections::{BTreeMap, BTreeSet};

use ipnet::IpNet;
use kinds::Resource;
use kinds::hooks::external_dns::PREFIXES;
use kinds::json::{as_text, items};
use kinds::names::MANAGEMENT_POLICY;
use kinds::names::gateway::DNS_PUBLISHER;
use model::dns::publisher_filters::{Filters, allows_target, are_filters_confirmed, type_of};
use model::dns::zone::{Zone, zone_of};
use model::{Lookup, namespace_lists, policy};
use serde::Deserialize;
use serde_json::Value;

use crate::types::domain_filter::{Domain, DomainFilter};

/// The labels of each Namespace.
type Namespaces = BTreeMap<String, BTreeMap<String, String>>;

/// The settings by which a DNSPublisher chooses among the hosts of HTTPRoutes.
#[derive(Debug, PartialEq)]
pub(crate) struct RouteFilter {
    pub(super) filters: Filters,
    namespaces: BTreeSet<String>,
    /// The publisher's CloudflareAccount, with only its spec.
    account: Resource,
    domains: DomainFilter,
    excluded: DomainFilter,
    /// With `zoneIDs`: those IDs, and all zones that are known.
    zones: Option<(BTreeSet<String>, Vec<Zone>)>,
    nets: Vec<IpNet>,
    excluded_nets: Vec<IpNet>,
    types: BTreeSet<String>,
    /// The targets that replace those of every Gateway. Empty if a ConfigMap has them.
    forced_targets: Option<BTreeSet<String>>,
    /// Whether it deletes the records that no object asks for.
    pub(super) deletes: bool,
    /// Whether it does so even if its filters match nothing.
    pub(super) is_confirmed: bool,
}

/// The DNSPublishers that have HTTPRoutes as a source, by name. One with an invalid filter has `None`.
#[derive(Debug, Default, PartialEq)]
pub struct RouteFilters(pub(crate) BTreeMap<String, Option<RouteFilter>>);

impl RouteFilter {
    fn parse(publisher: &Resource, account: Option<&Resource>, zones: &[Zone]) -> Option<Self> {
        let spec = &publisher.spec;
        let names = |field| BTreeSet::from_iter(items(spec, field).iter().map(|it| as_text(it).to_owned()));
        let domains = |field| {
            let parsed = items(spec, field).iter().map(|it| Domain::parse(as_text(it)).ok().flatten());
            parsed.collect::<Option<_>>().map(DomainFilter)
        };
        let nets =
            |field| items(spec, field).iter().map(|it| as_text(it).parse().ok()).collect::<Option<_>>();
        Some(Self {
            filters: Filters::deserialize(&spec["sources"]["httpRoutes"]).ok()?,
            namespaces: names("namespaces"),
            account: Resource {
                spec: account.map_or(Value::Null, |it| it.spec.clone()),
                ..Resource::default()
            },
            domains: domains("domains")?,
            excluded: domains("excludeDomains")?,
            zones: Some(names("zoneIDs")).filter(|ids| !ids.is_empty()).map(|ids| (ids, zones.to_vec())),
            nets: nets("targetNets")?,
            excluded_nets: nets("excludeTargetNets")?,
            types: names("recordTypes"),
            forced_targets: (spec["forceDefaultTargets"] == true).then(|| names("defaultTargets")),
            deletes: spec["policy"] == "Sync"
                && !policy::is_paused(publisher)
                && !policy::forbids_writes(publisher.annotation(MANAGEMENT_POLICY)),
            is_confirmed: are_filters_confirmed(publisher),
        })
    }

    /// Whether a host of a route is within the publisher's namespaces, domains and zones.
    pub(super) fn covers(&self, route: &Resource, host: &str, namespaces: &Namespaces) -> bool {
        let namespace = &route.metadata.namespace;
        let labels = namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
        let is_in_zones = |(ids, zones): &(BTreeSet<String>, Vec<Zone>)| {
            zone_of(host, zones).is_some_and(|zone| ids.contains(&zone.id))
        };
        (self.namespaces.is_empty() || self.namespaces.contains(namespace))
            && namespace_lists::lists(&self.account, namespace, &labels)
            && self.domains.includes(host)
            && (self.excluded.0.is_empty() || !self.excluded.includes(host))
            && self.zones.as_ref().is_none_or(is_in_zones)
    }

    /// Whether the publisher has something to point the hosts of a Gateway at. `None` while the address is unknown.
    pub(super) fn has_target(&self, gateway: &Resource) -> Option<bool> {
        let annotation =
            |name| PREFIXES.iter().find_map(|prefix| gateway.annotation(&format!("{prefix}{name}")));
        if annotation("controller").is_some_and(|controller| controller != "dns-controller") {
            return Some(false);
        }
        let targets = match (&self.forced_targets, annotation("target")) {
            (Some(forced), _) => Vec::from_iter(forced.iter().map(String::as_str)),
            (None, Some(list)) => list.split(',').map(str::trim).collect(),
            (None, None) => {
                items(&gateway.status, "addresses").iter().map(|address| as_text(&address["value"])).collect()
            }
        };
        let is_usable = |target: &&str| {
            allows_target(target, &self.nets, &self.excluded_nets)
                && (self.types.is_empty() || self.types.contains(type_of(target)))
        };
        (!targets.is_empty()).then(|| targets.iter().any(is_usable))
    }
}

impl RouteFilters {
    /// Adds a publisher, if it reads HTTPRoutes.
    pub(crate) fn add(&mut self, publisher: &Resource, account: Option<&Resource>, zones: &[Zone]) {
        if publisher.spec["sources"]["httpRoutes"].is_object() {
            self.0.insert(publisher.metadata.name.clone(), RouteFilter::parse(publisher, account, zones));
        }
    }

    /// Whether the labels of a Namespace can change the result.
    pub(crate) fn reads_namespace_labels(&self) -> bool {
        self.0.values().flatten().any(|it| !it.account.spec["allowedNamespaces"]["selector"].is_null())
    }

    /// Whether any publisher selects routes by this annotation.
    pub(super) fn read_annotation(&self, key: &str) -> bool {
        self.0.values().flatten().any(|filter| filter.filters.reads_annotation(key))
    }

    /// Returns the names of the publishers whose label and annotation filters select a route.
    pub(super) fn selecting(&self, route: &Resource) -> Vec<&String> {
        let selects =
            |filter: &Option<RouteFilter>| filter.as_ref().is_some_and(|it| it.filters.selects(route));
        self.0.iter().filter(|(_, filter)| selects(filter)).map(|(name, _)| name).collect()
    }

    /// Returns the publishers that a Gateway names, or else all that select it. Fails if their hosts are unknown.
    pub(super) fn of(&self, gateway: &Resource) -> Result<Vec<(&String, &RouteFilter)>, String> {
        let named =
            gateway.annotation(DNS_PUBLISHER).map(|list| BTreeSet::from_iter(list.split(',').map(str::trim)));
        let mut found = Vec::new();
        for (name, filter) in &self.0 {
            match filter {
                _ if named.as_ref().is_some_and(|named| !named.contains(name.as_str())) => {}
                Some(filter) if filter.filters.selects_gateway(gateway) => found.push((name, filter)),
                Some(_) => {}
                None => return Err(format!("DNSPublisher {name} has an invalid filter; correct it")),
            }
        }
        match named.into_iter().flatten().find(|name| found.iter().all(|(other, _)| other != name)) {
            Some(name) => Err(format!(
                "annotation {DNS_PUBLISHER} names {name:?}, which is no DNSPublisher whose sources.httpRoutes selects this \
                 Gateway; correct either one"
            )),
            None => Ok(found),
        }
    }
}
