//! Make before break: a host that is renamed, or moves to another tunnel, answers the old way until the new way does (case
//! B021). Rules and records are written by calls of their own, any of which may fail; this says what has to stay meanwhile.
//! The live rules are the memory of the old way, so it holds of an edit that was made while nobody ran, too.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use serde_json::Value;

use super::dns::HostPlan;
use super::exposure::{Exposed, Exposure, Owner};
use super::kept::LiveRule;
use super::path::covers;
use super::record::{LiveRecord, tunnel_target};
use super::rules::{Rule, Source};
use super::wish::{TunnelName, Wish, Wishes};

/// A host, and the expression of a path: what a rule is for.
pub type Url = (String, Option<String>);

/// The rules for hosts that stand in a tunnel.
pub type Routes = BTreeMap<Url, Route>;

/// Where a rule leads, and for whom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    service: String,
    /// Nothing where this process never saw an Ingress stand for it.
    pub(super) owner: Option<Key>,
}

/// Our tunnels of an account by ID, with their routes as far as those were read.
pub type Tunnels<'a> = BTreeMap<&'a str, Option<&'a Routes>>;

/// The rules of a tunnel that stay for now.
pub type Staying = BTreeMap<Url, Stay>;

/// A host that an Ingress wants and that does not answer so yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// In lower case.
    pub host: String,
    /// ID of the tunnel that it is to go through; nothing while that is not there, or not ours.
    pub tunnel: Option<String>,
    /// The Ingress.
    pub owner: Owner,
    /// The hostname in its status, which stays the old one until it has arrived.
    address: Option<String>,
}

impl Arrival {
    /// Whether a route of the tunnel of this ID is its Ingress's; after a restart, whether it can be.
    fn owns(&self, tunnel: &str, route: &Route) -> bool {
        let went_through = || self.address == Some(tunnel_target(tunnel));
        route.owner.as_ref().map_or_else(went_through, |owner| *owner == self.owner.key)
    }
}

/// Why a rule stays.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stay {
    /// What takes its place.
    pub until: Arrival,
    /// An Ingress still wants its host and path. If none does, it stays for
    /// [`HANDOVER_MAX`](crate::limits::HANDOVER_MAX) at most.
    pub is_wanted: bool,
}

/// What is on its way in an account.
#[derive(Clone, Debug, Default)]
pub struct Handover {
    /// By what their rules are for, each with its service.
    by_url: BTreeMap<Url, Vec<(Arrival, String)>>,
    /// By the path and the service, which a rename leaves as they are, and then by Ingress.
    by_backend: BTreeMap<(Option<String>, String), BTreeMap<Key, Arrival>>,
    /// What an Ingress speaks of was not renamed.
    named: BTreeSet<Url>,
    /// Nor were the hosts of those that are not ours any more.
    released: BTreeSet<String>,
}

/// A host whose CNAME is to be turned away from a tunnel, or deleted unasked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    /// In lower case.
    pub host: String,
    /// ID of the tunnel that it leads to.
    pub from: String,
    to: Option<String>,
}

impl Departure {
    /// Whether nobody can tell if it cuts off what answers: the rules that it leaves were not read (V3), and none are known to
    /// stand where it goes.
    #[must_use]
    pub fn is_blind(&self, tunnels: &Tunnels<'_>) -> bool {
        tunnels.get(self.from.as_str()) == Some(&None) && !has_route(tunnels, self.to.as_deref(), &self.host)
    }
}

/// The departures among the plans of a zone.
#[must_use]
pub fn departures(plans: &[HostPlan], live: &[LiveRecord], wishes: &Wishes) -> Vec<Departure> {
    let written = plans.iter().filter(|plan| !plan.writes.is_empty());
    let written: BTreeSet<&String> = written.map(|plan| &plan.host).collect();
    let departure = |record: &LiveRecord| {
        let from = record.tunnel()?;
        let to = match wishes.hosts.get(&record.name) {
            Some(Wish::Serve { tunnel, .. }) if tunnel.id != from => Some(tunnel.id.clone()),
            Some(_) => return None,
            None => None,
        };
        Some(Departure { host: record.name.clone(), from, to })
    };
    live.iter().filter(|record| written.contains(&record.name)).filter_map(departure).collect()
}

/// Whether the tunnel of this ID is known to have rules for a host.
#[must_use]
pub fn has_route(tunnels: &Tunnels<'_>, tunnel: Option<&str>, host: &str) -> bool {
    let next = tunnel.and_then(|tunnel| (*tunnels.get(tunnel)?)?.range((host.to_owned(), None)..).next());
    next.is_some_and(|((next, _), _)| next == host)
}

/// The routes of a live configuration, with the owners that were known `before`.
#[must_use]
pub fn live_routes(live: &[Value], before: Option<&Routes>) -> Routes {
    let route = |rule: LiveRule<'_>| {
        let url = rule.url()?;
        let owner = before.and_then(|before| before.get(&url)?.owner.clone());
        Some((url, Route { service: rule.service.to_owned(), owner }))
    };
    live.iter().map(LiveRule::read).filter_map(route).collect()
}

/// The routes that these rules make.
#[must_use]
pub fn routes(rules: &[Rule]) -> Routes {
    let route = |rule: &Rule| {
        let (Source::Ingress(owner) | Source::Kept(owner)) = &rule.source else { return None };
        let route = Route { service: rule.service.clone(), owner: Some(owner.clone()) };
        Some(((rule.host.clone()?, rule.path.clone()), route))
    };
    rules.iter().filter_map(route).collect()
}

fn url(exposure: &Exposure) -> Option<Url> {
    Some((exposure.host.clone()?, exposure.expression.clone()))
}

impl Handover {
    /// Of these Ingresses, each with its tunnel if that can be written, and the hosts of those that are `released`.
    /// `has_arrived` says of a host and a tunnel's ID that nothing is left to wait for.
    #[must_use]
    pub fn new(
        all: &[(&Exposed, Option<&TunnelName>)],
        wishes: &Wishes,
        released: BTreeSet<String>,
        has_arrived: impl Fn(&str, &str) -> bool,
    ) -> Self {
        let named = all.iter().flat_map(|(exposed, _)| exposed.named()).filter_map(url).collect();
        let mut handover = Self { named, released, ..Self::default() };
        for (exposed, through) in all {
            for exposure in exposed.served() {
                let Some(host) = &exposure.host else { continue };
                let is_on_its_way = match (through, wishes.hosts.get(host)) {
                    (Some(through), Some(Wish::Serve { tunnel, .. })) => {
                        *through == tunnel && !has_arrived(host, &tunnel.id)
                    }
                    (Some(_), _) => false,
                    (None, _) => !wishes.named_by.contains_key(host) && !handover.released.contains(host),
                };
                if is_on_its_way {
                    let tunnel = through.map(|tunnel| tunnel.id.clone());
                    let (owner, address) = (exposed.owner.clone(), exposed.address.clone());
                    handover.add(Arrival { host: host.clone(), tunnel, owner, address }, exposure);
                }
            }
        }
        handover
    }

    fn add(&mut self, arrival: Arrival, Exposure { expression, service, .. }: &Exposure) {
        let alike = self.by_backend.entry((expression.clone(), service.clone())).or_default();
        alike.insert(arrival.owner.key.clone(), arrival.clone());
        self.by_url
            .entry((arrival.host.clone(), expression.clone()))
            .or_default()
            .push((arrival, service.clone()));
    }

    /// What stays of the routes of the tunnel of this ID.
    #[must_use]
    pub fn staying(&self, tunnel: &str, routes: &Routes) -> Staying {
        let stay = |url, route| {
            let until = self.moved(tunnel, url, route).or_else(|| self.widened(tunnel, url, route, routes));
            until
                .map(|until| Stay { until: until.clone(), is_wanted: true })
                .or_else(|| self.renamed(url, route))
        };
        routes.iter().filter_map(|(url, route)| Some((url.clone(), stay(url, route)?))).collect()
    }

    /// What of that stays even where the tunnel has no room for both ways. Old names make room, and so does what waits for a
    /// tunnel that hands over to this one as many rules as it is to take. Anything else might never get a new way.
    #[must_use]
    pub fn indispensable(&self, tunnel: &str, staying: &Staying, tunnels: &Tunnels<'_>) -> Staying {
        let comes_here = |stay: &Stay| stay.is_wanted && stay.until.tunnel.as_deref() == Some(tunnel);
        let swaps = |other, routes: &Routes| {
            let leaving = self.staying(other, routes).values().filter(|stay| comes_here(stay)).count();
            let goes_there = |(arrival, _): &(Arrival, String)| arrival.tunnel.as_deref() == Some(other);
            let new = self.by_url.iter().filter(|(url, _)| !routes.contains_key(*url));
            let coming = new.filter(|(_, arrivals)| arrivals.iter().any(goes_there)).count();
            (leaving > 0 && coming <= leaving).then_some(other)
        };
        let swapping: BTreeSet<&str> =
            tunnels.iter().filter_map(|(other, routes)| swaps(*other, (*routes)?)).collect();
        let mut staying = staying.clone();
        staying.retain(|_, stay| {
            stay.is_wanted && stay.until.tunnel.as_deref().is_none_or(|to| !swapping.contains(to))
        });
        staying
    }

    /// To name a host and path is not enough to keep open what somebody else has withdrawn.
    fn moved(&self, tunnel: &str, url: &Url, route: &Route) -> Option<&Arrival> {
        let (until, _) = self.by_url.get(url)?.iter().find(|(arrival, service)| {
            (*service == route.service || arrival.owns(tunnel, route))
                && arrival.tunnel.as_deref() != Some(tunnel)
        })?;
        Some(until)
    }

    /// A path is not withdrawn when a new and wider one of its Ingress leads to the same service.
    fn widened(&self, tunnel: &str, (host, path): &Url, route: &Route, routes: &Routes) -> Option<&Arrival> {
        let of_host = self.by_url.range((host.clone(), None)..).take_while(|(url, _)| url.0 == *host);
        let wider = of_host
            .filter(|(url, _)| !routes.contains_key(*url) && covers(url.1.as_deref(), path.as_deref()));
        let (until, _) = wider.flat_map(|(_, arrivals)| arrivals).find(|(arrival, service)| {
            *service == route.service
                && arrival.owns(tunnel, route)
                && arrival.tunnel.as_deref() != Some(tunnel)
        })?;
        Some(until)
    }

    fn renamed(&self, url: &Url, route: &Route) -> Option<Stay> {
        if self.named.contains(url) || self.released.contains(&url.0) {
            return None;
        }
        let alike = self.by_backend.get(&(url.1.clone(), route.service.clone()))?;
        let until = route.owner.as_ref().map_or_else(|| alike.values().next(), |owner| alike.get(owner))?;
        Some(Stay { until: until.clone(), is_wanted: false })
    }

    /// Hosts whose records stay as they stand: those that move, until their new tunnel has rules for them, and old names that
    /// nobody else speaks of.
    #[must_use]
    pub fn frozen(&self, tunnels: &Tunnels<'_>, wishes: &Wishes) -> BTreeSet<String> {
        let waits = |((host, _), stay): &(Url, Stay)| match stay.is_wanted {
            true => !has_route(tunnels, stay.until.tunnel.as_deref(), host),
            false => !wishes.named_by.contains_key(host),
        };
        let staying = tunnels.iter().filter_map(|(tunnel, routes)| Some(self.staying(tunnel, (*routes)?)));
        staying.flatten().filter(waits).map(|((host, _), _)| host).collect()
    }
}
