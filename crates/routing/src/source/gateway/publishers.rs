//! Keeps a published Gateway from giving a DNS record to a host that the cluster's DNSPublishers leave out, and decides which
//! marks remember that.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::{as_text, items};
use kinds::names::gateway::DNS_PUBLISHER;
use kinds::names::routing::DISABLE_DNS_MANAGEMENT;
use kinds::{Reason, Resource};
use model::listed;

use super::objects::GATEWAY;
use super::opt_out;
use super::route_filters::RouteFilter;
use crate::source::interface::Inputs;
use crate::types::marks::{Mark, MarkRules};
use crate::types::notice::Severity::Advisory;
use crate::types::{Exposed, OptOut};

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
