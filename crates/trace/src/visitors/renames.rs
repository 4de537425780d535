//! Finds out whether the route of a newly public host or path was private so far: behind a login elsewhere, or not kflare's.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::CONFIGURATION_KIND;
use model::MemberId;
use model::finding::Entry;

use super::place::Place;
use super::visit::{Gets, Moment, Server, Visit, Visits};
use crate::follow::Follower;
use crate::login_gap;
use crate::result::Trace;
use crate::site::SiteId;

/// The hosts of each route before an edit. They are followed only for a route that gets a public one.
pub(super) struct FormerHosts<'m> {
    before: Moment<'m>,
    by_route: OnceCell<BTreeMap<&'m MemberId, BTreeSet<&'m str>>>,
    unserved: OnceCell<BTreeSet<&'m MemberId>>,
    followed: BTreeMap<MemberId, Vec<(&'m str, Place, Visit)>>,
    /// The results for a route's new hosts, by route, place and backend. One route may rename thousands.
    known: BTreeMap<(MemberId, Place, Option<String>), Option<&'m str>>,
}

impl<'m> FormerHosts<'m> {
    pub(super) const fn new(before: Moment<'m>) -> Self {
        Self {
            before,
            by_route: OnceCell::new(),
            unserved: OnceCell::new(),
            followed: BTreeMap::new(),
            known: BTreeMap::new(),
        }
    }

    /// Whether the route that now serves `place` existed, but had a login or was not served by kflare.
    pub(super) fn was_private(&mut self, host: &str, place: &Place, server: &Server) -> bool {
        let (before, Some(route)) = (self.before, &server.object) else { return false };
        if self.by_route.get_or_init(|| hosts_by_route(before)).contains_key(route) {
            return self.with_login(host, place, server).is_some();
        }
        let unserved = before.facts.hosts.values().flat_map(|named| &named.unserved);
        self.unserved
            .get_or_init(|| unserved.filter_map(|unserved| unserved.link.object.as_ref()).collect())
            .contains(route)
    }

    /// Returns a host at which a site had a login.
    pub(super) fn of_site(&self, id: &SiteId) -> Option<&'m str> {
        let Moment { facts, live } = self.before;
        let site = facts.sites.get(id)?;
        let has_login = |trace: &Trace| {
            trace.entry >= Entry::Login && login_gap::sites(facts, trace).iter().any(|(own, _)| *own == id)
        };
        let hosts = site.attached.iter().chain(site.open.iter().map(|address| &address.host));
        hosts
            .map(String::as_str)
            .find(|host| Follower::start(facts, Some(live), host).1.paths.iter().any(has_login))
    }

    /// Returns another host of the route that now serves `place`, unless strangers could enter at one of them.
    pub(super) fn with_login(&mut self, host: &str, place: &Place, server: &Server) -> Option<&'m str> {
        let (before, route) = (self.before, server.object.as_ref()?);
        let hosts = self.by_route.get_or_init(|| hosts_by_route(before)).get(route)?;
        if hosts.iter().all(|other| *other == host) {
            return None;
        }
        let key = (!hosts.contains(host)).then(|| (route.clone(), place.clone(), server.url.clone()));
        if let Some(known) = key.as_ref().and_then(|key| self.known.get(key)) {
            return *known;
        }
        let visits = self.followed.entry(route.clone()).or_insert_with(|| served(before, route, hosts));
        // A TunnelConfiguration has the rules of unrelated applications.
        let is_same_backend =
            |visit: &Visit| route.kind != CONFIGURATION_KIND || visit.server.url == server.url;
        let others = || visits.iter().filter(|(other, _, visit)| *other != host && is_same_backend(visit));
        let has_place = others().any(|(_, other, _)| other == place);
        let mut alike = others().filter(|(_, other, _)| !has_place || other == place).peekable();
        let first = alike.peek().map(|(first, ..)| *first);
        let keeps_out = |visit: &Visit| visit.is_closed || visit.entry >= Entry::Login;
        let former = if alike.all(|(.., visit)| keeps_out(visit)) { first } else { None };
        self.known.extend(key.map(|key| (key, former)));
        former
    }
}

fn hosts_by_route(moment: Moment<'_>) -> BTreeMap<&MemberId, BTreeSet<&str>> {
    let mut all = BTreeMap::<_, BTreeSet<_>>::new();
    for (host, named) in &moment.facts.hosts {
        let of_rules =
            named.rules.iter().filter(|rule| !rule.host.is_empty()).filter_map(|rule| rule.route.as_ref());
        for route in named.holders().chain(of_rules) {
            all.entry(route).or_default().insert(host.as_str());
        }
    }
    all
}

/// Returns the requests that a route serves at these hosts.
fn served<'m>(
    moment: Moment<'m>,
    route: &MemberId,
    hosts: &BTreeSet<&'m str>,
) -> Vec<(&'m str, Place, Visit)> {
    let mut all = Vec::new();
    for host in hosts {
        let visits = Visits::new(moment, host);
        all.extend(
            visits
                .places()
                .into_iter()
                .filter_map(|place| Some((*host, place.clone(), visits.at(&place, None)?))),
        );
    }
    all.retain(|(.., visit)| {
        visit.server.object.as_ref() == Some(route) && [Gets::Answer, Gets::Error].contains(&visit.gets)
    });
    all
}
