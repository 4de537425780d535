//! Keeps the old rules of a route working while its host is renamed or moved to another tunnel (make before break).
//!
//! Tunnel rules and DNS records are written by separate API calls, any of which may fail. This module determines which
//! old rules and records must be kept until the new ones are in place. The old rules are read from the live tunnel
//! rules, so this also works for edits that were made while kflare was not running.

use std::collections::{BTreeMap, BTreeSet};

use model::RouteKey;
use model::dns::{HostPlan, LiveRecord, tunnel_target};
use model::path::{covers, is_incomparable};
use serde_json::Value;

use super::dot_segments;
use super::live::{LiveRule, Url};
use super::rule::{Source, TunnelRule};
use crate::dns::desired::{DesiredHost, DesiredHosts, TunnelName};
use crate::types::{Exposed, Exposure, NOT_FOUND, RouteIdentity, UNAVAILABLE};

/// The rules of one tunnel that have a host, keyed by host and path.
pub type RoutedRules = BTreeMap<Url, RoutedRule>;

/// The origin of a rule and its route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoutedRule {
    service: String,
    /// `None` if this process has never seen a route declare the rule.
    pub(crate) route: Option<RouteKey>,
}

/// The managed tunnels of an account by ID. The value is `None` if the tunnel's rules have not been read.
pub type Tunnels<'a> = BTreeMap<&'a str, Option<&'a RoutedRules>>;

/// The rules of a tunnel that are kept until a handover completes.
pub type RetainedRules = BTreeMap<Url, RetainReason>;

/// A host and path that a route declares but that is not yet reachable through the desired tunnel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingHost {
    /// The hostname, in lower case.
    pub host: String,
    /// The path expression.
    path: Option<String>,
    /// The ID of the desired tunnel. `None` while that tunnel does not exist or kflare does not own it.
    pub tunnel: Option<String>,
    /// The ID of a different tunnel through which another route serves the host.
    lost_to: Option<String>,
    /// The route that declares the host.
    pub route: RouteIdentity,
    /// The hostname in the route's status. It refers to the old tunnel until the handover completes.
    address: Option<String>,
}

impl PendingHost {
    fn url(&self) -> Url {
        (self.host.clone(), self.path.clone())
    }

    /// Whether the tunnel with this ID may carry the host's traffic until the handover completes.
    fn may_route_through(&self, tunnel: &str) -> bool {
        self.tunnel.as_deref() != Some(tunnel) && self.lost_to.as_deref().is_none_or(|other| other == tunnel)
    }

    /// Whether the rule is known to exist in the desired tunnel.
    fn stands(&self, tunnels: &Tunnels<'_>) -> bool {
        let rules = self.tunnel.as_deref().and_then(|tunnel| *tunnels.get(tunnel)?);
        rules.is_some_and(|rules| rules.contains_key(&self.url()))
    }

    /// Whether a rule in `tunnel` belongs to this host's route. After a restart the rule's route is unknown, so
    /// this checks whether the route was last served through that tunnel.
    fn owns(&self, tunnel: &str, rule: &RoutedRule) -> bool {
        let was_served_through = || self.address == Some(tunnel_target(tunnel));
        rule.route.as_ref().map_or_else(was_served_through, |route| *route == self.route.key)
    }
}

/// The reason why an old rule is kept during a handover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RetainReason {
    /// The host and path that replace the rule.
    pub until: PendingHost,
    /// Whether a route still declares the rule's host and path. If none does, the rule is kept for at most
    /// [`HANDOVER_MAX`](crate::limits::HANDOVER_MAX).
    pub is_wanted: bool,
    /// The expressions that the rule is narrowed to if only part of its path is still declared. Empty if the rule is
    /// kept unchanged.
    pub narrowed: Vec<Option<String>>,
}

impl RetainReason {
    fn whole(until: &PendingHost, is_wanted: bool) -> Self {
        Self { until: until.clone(), is_wanted, narrowed: Vec::new() }
    }

    /// Whether the host's CNAME switches to the new tunnel once the new rule exists.
    fn is_moving(&self) -> bool {
        self.is_wanted && self.until.lost_to.is_none()
    }

    /// Keeps the rule unchanged if narrowing would split it into several. Used when the rule list must not grow.
    pub(crate) fn unsplit(mut self) -> Self {
        if self.narrowed.len() > 1 {
            self.narrowed.clear();
        }
        self
    }

    /// Narrows the rule to those `new` paths that lie within `old`. Returns `None` if there are none.
    fn within(old: Option<&str>, new: &[&PendingHost], is_wanted: bool) -> Option<Self> {
        let inner: Vec<_> = new.iter().filter(|arrival| covers(old, arrival.path.as_deref())).collect();
        let narrowed = inner.iter().map(|arrival| arrival.path.clone()).collect();
        Some(Self { narrowed, ..Self::whole(inner.first()?, is_wanted) })
    }
}

/// The host renames and tunnel moves that are in progress in one account.
#[derive(Clone, Debug, Default)]
pub struct Handover<'e> {
    /// The pending hosts by host and path, each with its origin service.
    by_url: BTreeMap<Url, Vec<(PendingHost, String)>>,
    /// The pending hosts by origin service, which a rename does not change, and then by path.
    by_service: BTreeMap<String, BTreeMap<Option<String>, Vec<PendingHost>>>,
    /// The hosts and paths that any route declares. These have not been renamed.
    named: BTreeSet<(&'e str, Option<&'e str>)>,
    /// The hosts of routes that kflare no longer serves. These have not been renamed either.
    released: BTreeSet<String>,
}

/// A host whose CNAME is about to be switched to another tunnel, or deleted because no route lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeavingHost {
    /// The hostname, in lower case.
    pub host: String,
    /// The ID of the tunnel that the CNAME currently points at.
    pub from: String,
    /// The ID of the tunnel that it is switched to, if any.
    pub to: Option<String>,
}

impl LeavingHost {
    /// Whether the change might cut off live traffic: the old tunnel's rules have not been read, and the new tunnel is
    /// not known to have a rule for the host.
    #[must_use]
    pub fn may_cut_traffic(&self, tunnels: &Tunnels<'_>) -> bool {
        tunnels.get(self.from.as_str()) == Some(&None) && !has_rule(tunnels, self.to.as_deref(), &self.host)
    }
}

/// Returns the hosts that the plans of a zone take off their current tunnel.
#[must_use]
pub fn departures(plans: &[HostPlan], live: &[LiveRecord], desired_hosts: &DesiredHosts) -> Vec<LeavingHost> {
    let written = plans.iter().filter(|plan| !plan.writes.is_empty());
    let written: BTreeSet<&String> = written.map(|plan| &plan.host).collect();
    let departure = |record: &LiveRecord| {
        let from = record.tunnel()?;
        let to = match desired_hosts.hosts.get(&record.name) {
            Some(DesiredHost::Serve { tunnel, .. }) if tunnel.id != from => Some(tunnel.id.clone()),
            Some(_) => return None,
            None => None,
        };
        Some(LeavingHost { host: record.name.clone(), from, to })
    };
    live.iter().filter(|record| written.contains(&record.name)).filter_map(departure).collect()
}

/// Whether the tunnel with this ID is known to have a rule for `host`.
#[must_use]
pub fn has_rule(tunnels: &Tunnels<'_>, tunnel: Option<&str>, host: &str) -> bool {
    let next = tunnel.and_then(|tunnel| (*tunnels.get(tunnel)?)?.range((host.to_owned(), None)..).next());
    next.is_some_and(|((next, _), _)| next == host)
}

/// Indexes the rules of a live configuration, copying the known routes from `before`.
#[must_use]
pub fn live_routed_rules(live: &[Value], before: &RoutedRules) -> RoutedRules {
    let entry = |rule: LiveRule<'_>| {
        let url = rule.url()?;
        let route = before.get(&url).and_then(|known| known.route.clone());
        Some((url, RoutedRule { service: rule.service.to_owned(), route }))
    };
    live.iter().map(LiveRule::read).filter(|rule| !dot_segments::is_guard(rule)).filter_map(entry).collect()
}

/// Indexes the rules of an assembled rule list.
#[must_use]
pub fn routed_rules(rules: &[TunnelRule]) -> RoutedRules {
    let entry = |rule: &TunnelRule| {
        let (host, route) = routed(rule)?;
        Some((
            (host.clone(), rule.path.clone()),
            RoutedRule { service: rule.service.clone(), route: Some(route.clone()) },
        ))
    };
    rules.iter().filter_map(entry).collect()
}

/// The host and route of a rule that takes part in handovers.
pub(crate) fn routed(rule: &TunnelRule) -> Option<(&String, &RouteKey)> {
    let (Source::Declared(route) | Source::Kept(route)) = &rule.source else { return None };
    // This cluster neither waits for the rules of another one, nor hands them over.
    (route.name != super::attribution::OF_OTHER_CLUSTERS).then_some((rule.host.as_ref()?, route))
}

fn url(exposure: &Exposure) -> Option<(&str, Option<&str>)> {
    Some((exposure.host.as_deref()?, exposure.expression.as_deref()))
}

/// Whether every live rule is still declared, and no route declares its host for another tunnel. No rule is kept then,
/// and this is much quicker to find out than the pending hosts.
pub(crate) fn is_at_rest(all: &[(&Exposed, Option<&TunnelName>)], tunnels: &Tunnels<'_>) -> bool {
    let mut named = Vec::new();
    for (exposed, through) in all {
        named.extend(exposed.named().iter().filter_map(url).map(|url| (url, through.map(|it| &*it.id))));
    }
    named.sort_unstable();
    // For each host, the tunnel that all its paths use, if they agree.
    let by_host = named.chunk_by(|((one, _), _), ((other, _), _)| one == other);
    let agreed = by_host.filter_map(|paths| {
        let ((host, _), first) = paths.first()?;
        Some((*host, paths.iter().all(|(_, through)| through == first).then_some(*first).flatten()))
    });
    let agreed = BTreeMap::from_iter(agreed);
    tunnels.iter().all(|(tunnel, rules)| {
        rules.iter().copied().flatten().all(|((host, path), rule)| {
            let is_named =
                || named.binary_search_by_key(&(host.as_str(), path.as_deref()), |(url, _)| *url).is_ok();
            agreed.get(host.as_str()).is_none_or(|through| *through == Some(tunnel))
                && (rule.service == NOT_FOUND || is_named())
        })
    })
}

impl<'e> Handover<'e> {
    /// Collects the pending hosts of `all` routes, each paired with its tunnel if kflare can write to that tunnel.
    ///
    /// `released` holds the hosts of routes that kflare no longer serves. `has_arrived(host, tunnel_id)` returns
    /// whether the host's handover to that tunnel is complete.
    #[must_use]
    pub fn new(
        all: &[(&'e Exposed, Option<&TunnelName>)],
        desired_hosts: &DesiredHosts,
        released: BTreeSet<String>,
        has_arrived: impl Fn(&str, &str) -> bool,
    ) -> Self {
        let named = all.iter().flat_map(|(exposed, _)| exposed.named()).filter_map(url).collect();
        let mut handover = Self { named, released, ..Self::default() };
        for (exposed, through) in all {
            for exposure in exposed.served() {
                let Some(host) = &exposure.host else { continue };
                if through.is_some_and(|through| has_arrived(host, &through.id)) {
                    continue;
                }
                let lost_to = match (through, desired_hosts.through.get(host)) {
                    (Some(through), Some(tunnel)) => (**through != **tunnel).then(|| tunnel.id.clone()),
                    (None, _)
                        if !desired_hosts.named_by.contains_key(host)
                            && !handover.released.contains(host) =>
                    {
                        None
                    }
                    _ => continue,
                };
                let arrival = PendingHost {
                    host: host.clone(),
                    path: exposure.expression.clone(),
                    tunnel: through.map(|tunnel| tunnel.id.clone()),
                    lost_to,
                    route: exposed.route.clone(),
                    address: exposed.address.clone(),
                };
                handover.add(arrival, &exposure.service, exposed.is_published);
            }
        }
        handover
    }

    fn add(&mut self, arrival: PendingHost, service: &str, is_published: bool) {
        // Do not keep an old hostname for a new one that another route holds through another tunnel. Nor for a published
        // Ingress, whose controller already gives the old one to another.
        if arrival.lost_to.is_none() && !is_published {
            let paths = self.by_service.entry(service.to_owned()).or_default();
            paths.entry(arrival.path.clone()).or_default().push(arrival.clone());
        }
        // Nearly every URL has one route, and a vector starts with room for four.
        self.by_url
            .entry(arrival.url())
            .or_insert_with(|| Vec::with_capacity(1))
            .push((arrival, service.to_owned()));
    }

    /// Returns the rules of the tunnel with this ID that must be kept for now.
    #[must_use]
    pub fn staying(&self, tunnel: &str, rules: &RoutedRules) -> RetainedRules {
        let stay = |url, rule| {
            self.moved(tunnel, url, rule)
                .or_else(|| self.moved_with_another_path(tunnel, url, rule, rules))
                .or_else(|| self.renamed(tunnel, url, rule, rules))
        };
        let all = rules.iter().take_while(|_| !self.by_url.is_empty());
        let mut staying =
            RetainedRules::from_iter(all.filter_map(|(url, rule)| Some((url.clone(), stay(url, rule)?))));
        // A closed path of a renamed host may have no successor, and the rule above it would get its requests.
        let renamed = staying.iter().filter(|(_, stay)| !stay.is_wanted);
        let renamed =
            BTreeMap::from_iter(renamed.map(|(url, stay)| ((&url.0, &rules[url].route), &stay.until)));
        let closed =
            rules.iter().filter(|(url, rule)| rule.service == UNAVAILABLE && !staying.contains_key(*url));
        let closed = closed.filter_map(|(url, rule)| {
            Some((url.clone(), RetainReason::whole(renamed.get(&(&url.0, &rule.route))?, false)))
        });
        staying.extend(Vec::from_iter(closed));
        staying
    }

    /// Returns the subset of `staying` that is kept even if the tunnel has no room for both the old and the new rules.
    ///
    /// Rules for renamed hosts are dropped. So are rules that move to a tunnel which hands over at least as many rules
    /// to this one as it receives. Any other rule is kept, because its replacement might never be written.
    #[must_use]
    pub fn required_rules(
        &self,
        tunnel: &str,
        staying: &RetainedRules,
        tunnels: &Tunnels<'_>,
    ) -> RetainedRules {
        let comes_here =
            |stay: &RetainReason| stay.is_moving() && stay.until.tunnel.as_deref() == Some(tunnel);
        let swaps = |other, rules: &RoutedRules| {
            let leaving = self.staying(other, rules).values().filter(|stay| comes_here(stay)).count();
            let goes_there = |(arrival, _): &(PendingHost, String)| arrival.tunnel.as_deref() == Some(other);
            let new = self.by_url.iter().filter(|(url, _)| !rules.contains_key(*url));
            let coming = new.filter(|(_, arrivals)| arrivals.iter().any(goes_there)).count();
            (leaving > 0 && coming <= leaving).then_some(other)
        };
        let swapping: BTreeSet<&str> =
            tunnels.iter().filter_map(|(other, rules)| swaps(*other, (*rules)?)).collect();
        let is_swapped = |stay: &RetainReason| {
            stay.is_moving() && stay.until.tunnel.as_deref().is_some_and(|to| swapping.contains(to))
        };
        let needed = staying.iter().filter(|(_, stay)| stay.is_wanted && !is_swapped(stay));
        needed.map(|(url, stay)| (url.clone(), stay.clone().unsplit())).collect()
    }

    /// Keeps a rule whose host and path move to another tunnel. The pending host must have the same route or
    /// service, so that it cannot keep open a rule that another route has removed.
    fn moved(&self, tunnel: &str, url: &Url, rule: &RoutedRule) -> Option<RetainReason> {
        let (until, _) = self.by_url.get(url)?.iter().find(|(arrival, service)| {
            (*service == rule.service || arrival.owns(tunnel, rule)) && arrival.may_route_through(tunnel)
        })?;
        Some(RetainReason::whole(until, true))
    }

    /// Keeps a rule whose route moves to another tunnel and changes its paths for the same service. Only the overlap
    /// of the old and new paths is kept. If the overlap cannot be computed, the whole rule is kept.
    fn moved_with_another_path(
        &self,
        tunnel: &str,
        (host, path): &Url,
        rule: &RoutedRule,
        rules: &RoutedRules,
    ) -> Option<RetainReason> {
        let of_host = self.by_url.range((host.clone(), None)..).take_while(|(url, _)| url.0 == *host);
        let new = of_host.filter(|(url, _)| !rules.contains_key(*url)).flat_map(|(_, arrivals)| arrivals);
        let its = new.filter(|(arrival, service)| {
            let is_its = rule.route.as_ref().is_none_or(|route| *route == arrival.route.key);
            *service == rule.service && is_its && arrival.may_route_through(tunnel)
        });
        let (its, old): (Vec<&PendingHost>, _) = (its.map(|(arrival, _)| arrival).collect(), path.as_deref());
        // A host that lost to another route may be pending forever, which is too long to keep a path that may have
        // been removed.
        let needs_it_whole = |new: &&&PendingHost| {
            covers(new.path.as_deref(), old)
                || new.lost_to.is_none() && is_incomparable(old, new.path.as_deref())
        };
        its.iter()
            .find(needs_it_whole)
            .map(|new| RetainReason::whole(new, true))
            .or_else(|| RetainReason::within(old, &its, true))
    }

    /// Keeps the rule of an old hostname until a new hostname of the same route is reachable. After a restart the
    /// route is unknown, so any pending host with the same service qualifies. One that was served through this tunnel
    /// and has no rule in it yet is preferred.
    fn renamed(
        &self,
        tunnel: &str,
        url: &Url,
        rule: &RoutedRule,
        rules: &RoutedRules,
    ) -> Option<RetainReason> {
        if self.named.contains(&(&url.0, url.1.as_deref())) || self.released.contains(&url.0) {
            return None;
        }
        let among = |fits: &dyn Fn(&PendingHost) -> bool| self.successor(url, &rule.service, rules, fits);
        let is_likely = |new: &PendingHost| new.owns(tunnel, rule) && !rules.contains_key(&new.url());
        match &rule.route {
            Some(route) => among(&|new| new.route.key == *route),
            None => among(&is_likely).or_else(|| among(&|_| true)),
        }
    }

    /// Finds the pending host that replaces a rule: the same path under another hostname. If no route lists the old
    /// hostname any more, new paths qualify too, because one edit may have changed both host and path.
    fn successor(
        &self,
        (host, path): &Url,
        service: &str,
        rules: &RoutedRules,
        fits: &dyn Fn(&PendingHost) -> bool,
    ) -> Option<RetainReason> {
        let paths = self.by_service.get(service)?;
        if let Some(until) = paths.get(path).and_then(|alike| alike.iter().find(|new| fits(new))) {
            return Some(RetainReason::whole(until, false));
        }
        if self.named.range((host.as_str(), None)..).next().is_some_and(|(named, _)| named == host) {
            return None;
        }
        let new = paths.iter().filter(|(path, _)| !rules.contains_key(&(host.clone(), (*path).clone())));
        let new: Vec<&PendingHost> =
            new.filter_map(|(_, alike)| alike.iter().find(|new| fits(new))).collect();
        let of_host = || rules.range((host.clone(), None)..).take_while(|(url, _)| url.0 == *host);
        // A new path that lies within another old path replaces that path instead.
        let is_free = |new: &&&PendingHost| {
            covers(new.path.as_deref(), path.as_deref())
                || !of_host().any(|((_, other), _)| covers(other.as_deref(), new.path.as_deref()))
        };
        RetainReason::within(path.as_deref(), &new, false)
            .or_else(|| Some(RetainReason::whole(new.iter().find(is_free)?, false)))
    }

    /// Returns the hosts whose DNS records must not change yet: moving hosts whose rules are not yet in the new tunnel,
    /// and the old names of renamed hosts that no other route lists.
    #[must_use]
    pub fn frozen(&self, tunnels: &Tunnels<'_>, desired_hosts: &DesiredHosts) -> BTreeSet<String> {
        let waits = |((host, _), stay): &(Url, RetainReason)| match stay.is_wanted {
            true => stay.is_moving() && !stay.until.stands(tunnels),
            false => !desired_hosts.named_by.contains_key(host),
        };
        let staying = tunnels.iter().filter_map(|(tunnel, rules)| Some(self.staying(tunnel, (*rules)?)));
        staying.flatten().filter(waits).map(|((host, _), _)| host).collect()
    }
}
