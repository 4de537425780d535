//! Keeps a published Gateway from giving a DNS record to a host that the cluster's DNSPublishers leave out, and decides which
//! marks remember that.

use std::collections::{BTreeMap, BTreeSet};

use ipnet::IpNet;
use kinds::hooks::external_dns::PREFIXES;
use kinds::json::{as_text, items};
use kinds::names::MANAGEMENT_POLICY;
use kinds::names::gateway::DNS_PUBLISHER;
use kinds::names::routing::DISABLE_DNS_MANAGEMENT;
use kinds::{Reason, Resource};
use model::dns::publisher_filters::{Filters, allows_target, are_filters_confirmed, type_of};
use model::dns::zone::{Zone, zone_of};
use model::{Lookup, access, listed, policy};
use serde::Deserialize;
use serde_json::Value;

use super::objects::GATEWAY;
use super::opt_out;
use crate::source::interface::Inputs;
use crate::types::domain_filter::{Domain, DomainFilter};
use crate::types::marks::{Mark, MarkRules};
use crate::types::notice::Severity::Advisory;
use crate::types::{Exposed, OptOut};

/// The labels of each Namespace.
type Namespaces = BTreeMap<String, BTreeMap<String, String>>;

/// The settings by which a DNSPublisher chooses among the hosts of HTTPRoutes.
#[derive(Debug, PartialEq)]
pub(crate) struct RouteFilter {
    filters: Filters,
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
    deletes: bool,
    /// Whether it does so even if its filters match nothing.
    is_confirmed: bool,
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
    fn covers(&self, route: &Resource, host: &str, namespaces: &Namespaces) -> bool {
        let namespace = &route.metadata.namespace;
        let labels = namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
        let is_in_zones = |(ids, zones): &(BTreeSet<String>, Vec<Zone>)| {
            zone_of(host, zones).is_some_and(|zone| ids.contains(&zone.id))
        };
        (self.namespaces.is_empty() || self.namespaces.contains(namespace))
            && access::lists(&self.account, namespace, &labels)
            && self.domains.includes(host)
            && (self.excluded.0.is_empty() || !self.excluded.includes(host))
            && self.zones.as_ref().is_none_or(is_in_zones)
    }

    /// Whether the publisher has something to point the hosts of a Gateway at. `None` while the address is unknown.
    fn has_target(&self, gateway: &Resource) -> Option<bool> {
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
    fn of(&self, gateway: &Resource) -> Result<Vec<(&String, &RouteFilter)>, String> {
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

/// What the publishers of a Gateway say about one of its hosts.
#[derive(Default)]
struct Verdict {
    /// Whether one of them would publish it.
    is_published: bool,
    /// Those that would delete its record, because its routes lack the label or annotation that selects them.
    withdrawn_by: BTreeSet<String>,
    /// The namespaces of the routes that ask for a record whatever the publishers say.
    requested_by: BTreeSet<String>,
}

/// Sorts the hosts of one Gateway into those that its publishers would publish, and the others.
pub(super) struct PublishedHosts<'a> {
    gateway: &'a Resource,
    inputs: &'a Inputs<'a>,
    publishers: Result<Vec<(&'a String, &'a RouteFilter)>, String>,
    /// The publishers that would publish at least one host.
    active: BTreeSet<&'a String>,
    hosts: BTreeMap<String, Verdict>,
}

impl<'a> PublishedHosts<'a> {
    pub(super) fn new(gateway: &'a Resource, inputs: &'a Inputs<'a>) -> Self {
        let publishers = inputs.topology.publishers.of(gateway);
        Self { gateway, inputs, publishers, active: BTreeSet::new(), hosts: BTreeMap::new() }
    }

    /// Adds one host of a route.
    pub(super) fn add(&mut self, route: &Resource, host: &str) {
        if self.publishers.as_ref().is_ok_and(Vec::is_empty) && !opt_out::opts_in(route) {
            return;
        }
        let verdict = self.hosts.entry(host.to_owned()).or_default();
        if opt_out::opts_in(route) {
            verdict.requested_by.insert(route.metadata.namespace.clone());
        }
        for (name, filter) in self.publishers.iter().flatten() {
            if !filter.covers(route, host, &self.inputs.topology.namespaces) {
                continue;
            }
            if filter.filters.selects(route) {
                self.active.insert(name);
                verdict.is_published = true;
            } else if filter.deletes {
                verdict.withdrawn_by.insert((*name).clone());
            }
        }
    }

    /// Whether a publisher that would publish no host of this Gateway has others to publish. If it has none at all, it may
    /// have a typo, which must not publish the hosts that it left out before.
    fn is_meant_for_others(&self, filter: &RouteFilter) -> bool {
        let Inputs { topology, children, .. } = self.inputs;
        let publishes = |route: Resource| {
            let mut hosts = items(&route.spec, "hostnames").iter().map(as_text);
            filter.filters.selects(&route)
                && hosts.any(|host| filter.covers(&route, host, &topology.namespaces))
        };
        let mut others = topology.all(GATEWAY).filter(|other| other.key() != self.gateway.key());
        !filter.filters.has_gateway_filter() && others.any(|other| children.of(other.key()).any(publishes))
    }

    /// Returns true if a publisher is certainly one of this Gateway.
    fn is_for_gateway(&self, name: &String, filter: &RouteFilter) -> bool {
        self.gateway.annotation(DNS_PUBLISHER).is_some()
            || filter.filters.has_gateway_filter()
            || self.active.contains(name)
    }

    /// Keeps the other hosts out of DNS, and sets the rules for the Gateway's marks.
    pub(super) fn restrict(self, exposed: &mut Exposed) {
        let (mut opted_in, mut left_out) = (BTreeSet::new(), BTreeMap::new());
        for (host, verdict) in &self.hosts {
            if verdict.requested_by.contains(exposed.claimant(host).key.namespace.as_str()) {
                opted_in.insert(host.clone());
            } else if !verdict.is_published && !exposed.without_dns.contains_key(host) {
                left_out.insert(host, verdict);
            }
        }
        let mut deciding = self.publishers.clone().unwrap_or_default();
        deciding
            .retain(|(name, filter)| self.is_for_gateway(name, filter) || !self.is_meant_for_others(filter));
        let is_dns_off = exposed.options.as_ref().is_some_and(|options| !options.manages_dns);
        let rules = self.mark_rules(&deciding, !left_out.is_empty(), is_dns_off);
        exposed.mark_rules = Some(Box::new(MarkRules { opted_in, ..rules }));

        let is_named = self.gateway.annotation(DNS_PUBLISHER).is_some();
        let warning = match &self.publishers {
            _ if left_out.is_empty() => return,
            Err(why) => Some(format!("the DNS records are left as they are, because {why}")),
            Ok(_) if deciding.is_empty() => return,
            Ok(_) if is_named => None,
            Ok(_) => {
                let names = Vec::from_iter(deciding.iter().map(|(name, _)| name.as_str())).join(",");
                Some(format!(
                    "no DNS record is added for {}, which DNSPublisher {names} leaves out; to publish a host, set \
                     {DISABLE_DNS_MANAGEMENT} to \"false\" on its route",
                    listed(&Vec::from_iter(left_out.keys().map(|host| (*host).clone())))
                ))
            }
        };
        for (host, verdict) in left_out {
            // A new filter that selects nothing may have a typo.
            let is_withdrawn = deciding.iter().any(|(name, filter)| {
                verdict.withdrawn_by.contains(*name) && (filter.is_confirmed || self.active.contains(name))
            });
            let how = if is_named && is_withdrawn { OptOut::Own } else { OptOut::Foreign };
            exposed.without_dns.insert(host.clone(), how);
        }
        if let Some(warning) = warning {
            exposed.notice(Advisory, Reason::RouteNotPublished, warning);
        }
    }

    /// `deciding` are the publishers whose filters apply to the Gateway.
    fn mark_rules(
        &self,
        deciding: &[(&String, &RouteFilter)],
        leaves_out: bool,
        is_dns_off: bool,
    ) -> MarkRules {
        let mut rules = MarkRules::default();
        if self.gateway.metadata.raw_annotation(DNS_PUBLISHER) == Some("") {
            rules.removed.extend(Mark::ALL);
            return rules;
        }
        let Ok(selecting) = &self.publishers else {
            // No host gets a record meanwhile, so the marks stay as they are.
            return rules;
        };
        let certain = deciding.iter().filter(|(name, filter)| self.is_for_gateway(name, filter));
        let has_targets = Vec::from_iter(certain.map(|(_, filter)| filter.has_target(self.gateway)));
        let has_certain = !has_targets.is_empty();

        if leaves_out && has_certain {
            rules.added.insert(Mark::LeftOut);
        }
        if has_certain || (deciding.is_empty() && !selecting.is_empty()) {
            rules.removed.insert(Mark::Unmatched);
        } else if leaves_out && !deciding.is_empty() {
            rules.added.insert(Mark::Unmatched);
        }
        if has_targets.contains(&Some(true)) {
            rules.removed.insert(Mark::NoTarget);
        } else if is_dns_off && has_certain && !has_targets.contains(&None) {
            // With DNS management on, the tunnel is the target, so the publisher needs none.
            rules.added.insert(Mark::NoTarget);
        }

        rules.blocking.insert(Mark::NoTarget);
        if deciding.is_empty() {
            rules.blocking.extend([Mark::LeftOut, Mark::Unmatched]);
        }
        rules.blocking.retain(|mark| !rules.removed.contains(mark));
        rules
    }
}
