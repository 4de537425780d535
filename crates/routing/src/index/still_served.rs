//! Finds the hosts that a route has taken to another tunnel, although their requests still arrive at the former one. Their
//! rules stay there, and follow the route's backend and login.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use model::RouteKey;
use model::dns::host::covers;
use model::dns::tunnel_target;
use model::finding::Scope;
use model::resources::Resources;
use serde_json::Value;

use super::Index;
use super::balancers::{Origin, TunnelOrigins};
use super::tunnel_source::TunnelSource;
use super::view::{Routed, RoutingView};
use crate::types::{Exposed, Notice, RouteState, Severity, Wakes};

/// Returns a route with only the hosts that `stays` selects, if it has any.
fn reduced(route: &Exposed, stays: impl Fn(&str) -> bool) -> Option<Exposed> {
    if !route.named_hosts().any(&stays) {
        return None;
    }
    let mut part = Exposed { catch_all: None, ..route.clone() };
    part.without_hosts(|host| !stays(host));
    part.exposures.retain(|exposure| exposure.host.is_some());
    part.allowed_hosts = Some(part.hosts.iter().flatten().cloned().map(Some).collect());
    Some(part)
}

impl RoutingView {
    /// The routes that ask for rules, as those of a tunnel and those of others.
    fn split(&self, source: &TunnelSource) -> (Vec<&Routed>, Vec<&Routed>) {
        let active =
            self.exposed.iter().filter(|one| one.is_prepared() && one.exposed.standing != RouteState::Going);
        active.partition(|one| one.source.as_ref().is_none_or(|its| its == source))
    }

    /// The parts of the routes of other tunnels that this one still serves.
    pub(super) fn kept_in(&self, source: &TunnelSource) -> Vec<Exposed> {
        let mut kept = self.kept_for_balancers(source);
        kept.extend(self.kept_for_shared_hosts(source));
        kept
    }

    /// Those whose hosts stay on the tunnel, because a route that has not moved shares them.
    pub fn kept_for_shared_hosts(&self, source: &TunnelSource) -> Vec<Exposed> {
        let was_here = |one: &Routed| {
            one.exposed.address.is_some() && one.exposed.address.as_ref() == self.addresses.get(source)
        };
        if !self
            .exposed
            .iter()
            .any(|one| one.source.as_ref().is_some_and(|its| its != source) && was_here(one))
        {
            return Vec::new();
        }
        let (own, others) = self.split(source);
        let stays = |host: &str| {
            own.iter().any(|one| {
                let route = &one.exposed;
                route.standing == RouteState::Served
                    && was_here(one)
                    && route.wants_record(host)
                    && route.named_hosts().any(|name| name == host)
            })
        };
        let is_own = |other: &Routed| own.iter().any(|one| one.exposed.route == other.exposed.route);
        let moved = others
            .iter()
            .filter(|one| was_here(one) && one.exposed.standing == RouteState::Served && !is_own(one));
        moved.filter_map(|one| reduced(&one.exposed, stays)).collect()
    }

    /// Those whose hosts a LoadBalancer sends to the tunnel. A host that a route names for this tunnel needs none.
    pub fn kept_for_balancers(&self, source: &TunnelSource) -> Vec<Exposed> {
        let Some(hosts) = self.balanced.get(source) else { return Vec::new() };
        let (own, others) = self.split(source);
        let mut missing = Vec::from_iter(hosts);
        missing.retain(|host| !own.iter().any(|one| one.exposed.named_hosts().any(|name| name == *host)));
        let is_missing = |name: &str| missing.iter().any(|host| covers(Some(name), host));
        others.iter().filter_map(|one| reduced(&one.exposed, is_missing)).collect()
    }

    /// Forgets the hosts of LoadBalancers for which a tunnel has no rule, so that naming it in a pool publishes nothing there.
    pub(crate) fn keep_only_live(&mut self, source: &TunnelSource, live: &[Value]) {
        let has_rule = |host: &String| {
            live.iter()
                .filter_map(|rule| rule["hostname"].as_str())
                .any(|name| !name.is_empty() && covers(Some(name), host))
        };
        if let Some(hosts) = self.balanced.get_mut(source) {
            hosts.retain(has_rule);
        }
    }

    /// The Warnings of the routes that are kept for a LoadBalancer.
    pub(crate) fn balancer_notices(&self, source: &TunnelSource, tunnel: &str) -> Vec<(RouteKey, Notice)> {
        let mut notices = Vec::new();
        for route in self.kept_for_balancers(source) {
            for host in route.hosts.iter().flatten() {
                let text = match source {
                    TunnelSource::Previous(_) if self.moving_by_themselves.contains(host) => continue,
                    TunnelSource::Previous(_) => format!(
                        "host {host:?} is also served through the previous default tunnel {tunnel:?}, because its DNS record or \
                         a LoadBalancer sends its requests there; to finish the move, point that at the new tunnel"
                    ),
                    TunnelSource::Default | TunnelSource::Tunnel(_) => format!(
                        "host {host:?} is also served through tunnel {tunnel:?}, because a LoadBalancer sends its requests there; \
                         to finish a move, change the origin of its LoadBalancerPool, and check that both are Ready"
                    ),
                };
                let notice =
                    Notice::of_source(Severity::Advisory, Reason::ObjectKept, Scope::host(host), text);
                notices.push((route.route.key.clone(), notice));
            }
        }
        notices
    }
}

impl Index {
    /// Reads the LoadBalancers and their pools again, and queues the tunnels if one may no longer need a rule.
    pub fn refresh_balancers(&mut self, cache: &dyn Resources, wakes: &mut Wakes) {
        let before = self.balanced_hosts();
        let previous = std::mem::replace(&mut self.watched.balancers, TunnelOrigins::read(cache));
        let guards_other_hosts =
            self.settings.config.trusted.is_set() && previous.hosts != self.watched.balancers.hosts;
        let after = self.balanced_hosts();
        // A rule is only ever kept, so nothing changes until a host is no longer sent to a tunnel that has kept one.
        let has_lost = |source: &TunnelSource, hosts: &BTreeSet<String>| {
            after.get(source).is_none_or(|now| !hosts.is_subset(now))
                && self.of(source).is_some_and(|served| served.rules.keeps_for_balancers)
        };
        if guards_other_hosts || before.iter().any(|(source, hosts)| has_lost(source, hosts)) {
            self.watched.changes += 1;
            self.wake_rules(wakes);
        }
    }

    /// The hosts whose requests a LoadBalancer may send to each managed tunnel.
    pub(super) fn balanced_hosts(&self) -> BTreeMap<TunnelSource, BTreeSet<String>> {
        let mut hosts = BTreeMap::<_, BTreeSet<_>>::new();
        for (origin, host) in &self.watched.balancers.origins {
            for (source, served) in &self.memory.served {
                let Some(tunnel) = served.ours() else { continue };
                let is_origin = match origin {
                    Origin::Resource(key) => {
                        self.watched.leads.as_ref().and_then(|leads| leads.get(key)) == Some(source)
                    }
                    Origin::Any => !served.is_going,
                    Origin::Name(name) => *name == tunnel.name,
                    Origin::Address(address) => *address == tunnel_target(&tunnel.id),
                };
                if is_origin {
                    hosts.entry(source.clone()).or_default().insert(host.clone());
                }
            }
        }
        hosts
    }
}
