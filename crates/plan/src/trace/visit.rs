//! Passes the requests for each path of a host through the steps of their way.

use kinds::Reason;
use kinds::hooks::access_application::covers;
use kinds::names::routing::CONFIGURATION_KIND;

use super::checked::Noted;
use super::facts::{Facts, Rule, WorkerRoute, is_foreign};
use super::live::tunnel::{Arrival, Served};
use super::live::{self, Live};
use super::login::{self, Address, Login, Request};
use super::probe::{self, Probe};
use super::result::{Access, Health, Link, Outcome, Repair, State, Trace};
use super::way::{Through, Way};
use super::{dns, origin, worker};
use crate::model::finding::{Entry, Step};
use crate::routing::source::SOURCES;

/// The steps that belong to one tunnel.
const IN_TUNNEL: [Step; 4] = [Step::Tunnel, Step::Connector, Step::Route, Step::Service];

/// The requests from the internet for one host.
pub(super) struct Visit<'f> {
    pub(super) facts: &'f Facts,
    pub(super) host: &'f str,
    pub(super) way: Way,
    addresses: Vec<Address<'f>>,
    workers: Vec<&'f WorkerRoute>,
    /// Set if a kind of route could not be listed.
    unread_routes: Option<Health>,
    /// The findings of the last host check, unless there is `actual`.
    noted: Vec<Noted<'f>>,
    actual: Option<Actual<'f>>,
}

/// What was just read from Cloudflare about the host.
struct Actual<'f> {
    live: &'f Live,
    /// The way that the manifests give it.
    declared: Way,
    /// Set if its record leads to another tunnel than that, as this text says.
    moved: Option<String>,
    repair: Repair,
    is_unresolved: bool,
    /// `None` unless the applications are known.
    addresses: Option<Vec<Address<'f>>>,
}

/// One path, before the host's other paths are known.
pub(super) struct Followed {
    pub(super) trace: Trace,
    pub(super) login: Login,
    pub(super) has_rule: bool,
    /// The first fault on a way that gets no requests for now.
    pub(super) spare_fault: Option<String>,
}

/// The requests of one probe, on their way through one tunnel or none.
struct Passage<'p> {
    through: Option<&'p Through>,
    /// The manifests' rules that the host can reach there.
    rules: &'p [&'p Rule],
    probe: &'p Probe<'p>,
    served: Served<'p>,
    noted: Vec<Noted<'p>>,
    /// Whether no rule takes them, while routes ask for other paths. They are then not missed.
    is_unrouted: bool,
}

impl<'f> Visit<'f> {
    pub(super) fn new(facts: &'f Facts, live: Option<&'f Live>, host: &'f str) -> Self {
        let routes = SOURCES.iter().flat_map(|source| [source.route.kind, source.class.kind]);
        let mut way = dns::resolve(facts, host);
        let actual = live.map(|live| {
            let corrected = live::dns::correct(facts, live, host, &way);
            Actual {
                live,
                declared: std::mem::replace(&mut way, corrected.way),
                moved: corrected.moved,
                repair: corrected.repair,
                is_unresolved: corrected.is_unresolved,
                addresses: live.addresses(host),
            }
        });
        Self {
            facts,
            host,
            way,
            addresses: login::addresses(facts, host),
            workers: worker::routes(facts, host),
            unread_routes: facts.unknown(&Vec::from_iter(routes.chain([CONFIGURATION_KIND]))),
            noted: if live.is_some() { Vec::new() } else { facts.checked.of(host) },
            actual,
        }
    }

    /// Whether it follows what was just read from Cloudflare.
    pub(super) const fn is_live(&self) -> bool {
        self.actual.is_some()
    }

    /// Follows one path, or all. Of further tunnels, only the paths with a fault are shown.
    pub(super) fn paths(&self, path: Option<&str>) -> Vec<Followed> {
        let mut all = self.paths_through(self.way.tunnels.first(), path);
        for through in self.way.tunnels.iter().skip(1) {
            let has_fault = |followed: &Followed| {
                let mut own = followed.trace.links.iter().skip_while(|link| link.step != Step::Tunnel);
                followed.spare_fault.is_some()
                    || own.any(|link| link.health.outage.is_some() || link.found.is_some())
            };
            for mut followed in self.paths_through(Some(through), path).into_iter().filter(has_fault) {
                let tunnel = origin::tunnel_link(self.facts, &through.tunnel).name;
                followed.trace.path = format!("{} through tunnel {tunnel}", followed.trace.path);
                all.push(followed);
            }
        }
        all
    }

    /// Returns the manifests' rules for the host. They say which paths are asked for, also of a tunnel that is not theirs.
    fn rules(&self, through: &Through) -> Vec<&'f Rule> {
        let host = through.host.as_deref().unwrap_or(self.host);
        let rules = probe::rules(self.facts, host, &through.tunnel);
        if self.is_expected(through) || rules.iter().any(|rule| !rule.host.is_empty()) {
            return rules;
        }
        match self.facts.covering(host).find_map(|(_, named)| named.rules.first()) {
            Some(other) => probe::rules(self.facts, host, &other.tunnel),
            None => rules,
        }
    }

    /// Whether the manifests send the host through a tunnel in the same way.
    fn is_expected(&self, through: &Through) -> bool {
        let is_same = |other: &Through| {
            self.facts.tunnel_id(&other.tunnel) == self.facts.tunnel_id(&through.tunnel)
                && other.instead.is_some() == through.instead.is_some()
        };
        self.actual.as_ref().is_none_or(|actual| actual.declared.tunnels.iter().any(is_same))
    }

    fn probes(&self, rules: &[&'f Rule]) -> Vec<Probe<'f>> {
        let actual = self.actual.iter().flat_map(|actual| actual.addresses.iter().flatten());
        let of_applications = self.addresses.iter().chain(actual).map(|address| (address.path, false));
        let of_workers = self.workers.iter().map(|route| (route.path.as_str(), !route.path.ends_with('*')));
        let mut probes = probe::all(rules, of_applications.chain(of_workers));
        for noted in self.noted.iter().filter(|noted| noted.finding.step == Step::Access) {
            if let Some(path) = &noted.finding.path
                && probes.iter().all(|probe| probe.start != *path)
            {
                probes.push(Probe::of_path(path, false, rules));
            }
        }
        probes
    }

    fn paths_through(&self, through: Option<&Through>, path: Option<&str>) -> Vec<Followed> {
        let rules = through.map_or_else(Vec::new, |through| self.rules(through));
        let probes =
            path.map_or_else(|| self.probes(&rules), |path| vec![Probe::of_path(path, true, &rules)]);
        let is_routed = path.is_none() && probes.iter().any(|probe| probe.rule.is_some());
        let follow = |probe: &Probe<'f>| {
            let served = through.zip(self.actual.as_ref()).and_then(|(through, actual)| {
                let (id, host) = (self.facts.tunnel_id(&through.tunnel)?, through.host.as_deref());
                Some(live::tunnel::served(actual.live, id, host.unwrap_or(self.host), probe, &rules))
            });
            self.path(&Passage {
                through,
                rules: &rules,
                probe,
                served: served.unwrap_or(Served::Unknown),
                noted: self.noted_at(probe, &rules, path.is_some()),
                is_unrouted: is_routed && probe.rule.is_none(),
            })
        };
        probes.iter().filter_map(follow).collect()
    }

    /// Returns the findings about a probe. One URL gets those of its rule, and of the closest path that covers it.
    fn noted_at(&self, probe: &Probe<'f>, rules: &[&'f Rule], is_url: bool) -> Vec<Noted<'f>> {
        let closest = || {
            let covering = self.probes(rules).into_iter().filter(|other| {
                other.start == probe.start
                    || !other.is_exact
                        && covers(&format!("{}{}", self.host, other.start), self.host, &probe.start)
            });
            covering.map(|other| other.start).max_by_key(String::len)
        };
        let applies = |noted: &Noted<'_>| match (&noted.finding.path, probe.rule) {
            (None, _) => true,
            (Some(path), _) if !is_url => *path == probe.start,
            (Some(path), Some(rule)) if noted.finding.step != Step::Access => {
                *path == Probe::of_rule(rule).start
            }
            (Some(path), _) => closest().as_ref() == Some(path),
        };
        self.noted.iter().copied().filter(applies).collect()
    }

    /// Also returns whether Cloudflare itself has shown who may enter.
    fn login(&self, passage: &Passage<'_>) -> (Login, bool) {
        let Passage { through, rules, probe, .. } = *passage;
        let audiences = match passage.served {
            Served::Unknown => probe.rule.and_then(|rule| rule.audiences.as_deref()),
            Served::Unmatched => None,
            Served::By(rule) => rule.audiences.as_deref(),
        };
        let (host, addresses, instead) = (self.host, &self.addresses, through.and_then(|one| one.instead));
        let request = Request { host, probe, addresses, rules, way: &self.way, instead, audiences };
        if let Some(Actual { declared: way, addresses: Some(actual), is_unresolved, .. }) = &self.actual {
            let audiences = probe.rule.and_then(|rule| rule.audiences.as_deref());
            let declared = login::judge(self.facts, &Request { way, audiences, ..request });
            let is_reached = self.way.links.iter().skip(1).all(|link| link.health.outage.is_none());
            let may_open =
                is_reached && !is_unresolved && !passage.is_unrouted && way.is_proxied != Some(false);
            return (live::login::judge(self.facts, &request, actual, declared, may_open), true);
        }
        let (mut login, mut is_seen) = (login::judge(self.facts, &request), false);
        let is_zone_active = self.way.links.first().is_none_or(|zone| zone.health.outage.is_none());
        for noted in &passage.noted {
            let Some(entry) = noted.finding.entry.filter(|entry| is_zone_active || *entry == Entry::Public)
            else {
                continue;
            };
            // The wildcard of an application covers one level of names, but that of DNS covers all.
            let is_partial = entry > Entry::Public && (noted.is_opening() || self.host.starts_with('*'));
            let access = if is_partial { Access::Partial } else { entry.access() };
            (login.entry, login.access, is_seen) = (entry, access, true);
            if noted.is_opening() {
                login.bypassed = Some((noted.object.clone(), noted.finding.reason, noted.message.to_owned()));
            }
        }
        (login, is_seen)
    }

    fn path(&self, passage: &Passage<'_>) -> Option<Followed> {
        let (Self { facts, way, .. }, Passage { through, rules, probe, .. }) = (self, passage);
        let (mut login, is_seen) = self.login(passage);
        let (worker, has_worker) = worker::link(facts, &self.workers, probe, way).unzip();
        let has_worker = has_worker == Some(true);
        let route = probe.rule.and_then(|rule| rule.route.clone());
        let worker_route =
            if has_worker { worker.as_ref().and_then(|link| link.object.clone()) } else { None };
        let asked_by = route.or(worker_route).or_else(|| way.asked_by.clone());
        let mut links = way.links.clone();
        links.extend(login.link.take().into_iter().chain(worker));
        let (mut outcome, mut spare_fault) = (Outcome::Leaves, None);
        match through {
            None if way.origin.is_none() => outcome = Outcome::Unknown,
            None => links.extend(way.origin.clone()),
            Some(_) if has_worker && probe.rule.is_none() => {}
            Some(_) if passage.is_unrouted && login.access == Access::Protected => return None,
            // A regular expression may serve something below a bypassed path.
            Some(_) if passage.is_unrouted => outcome = Outcome::Unknown,
            Some(through) => {
                let mut own = self.tunnel_links(through, passage);
                self.place_findings(through, &mut links, &mut own);
                if through.instead.is_none() && !has_worker {
                    outcome = self.outcome(through, &own);
                }
                for mut link in own {
                    if let Some(instead) = through.instead {
                        spare_fault = spare_fault.or(link.health.outage.map(|_| link.health.message.clone()));
                        link.health = instead.excuse(link.health);
                    }
                    links.push(link);
                }
            }
        }
        for noted in passage.noted.iter().filter(|noted| !IN_TUNNEL.contains(&noted.finding.step)) {
            noted.apply(&mut links);
        }
        if self.actual.as_ref().is_some_and(|actual| actual.is_unresolved) {
            outcome = Outcome::Error;
        }
        links.extend(self.unread_routes.clone().map(|health| Step::Route.link("other routes", health)));
        let (mut access, mut entry) = (login.access, login.entry);
        if access == Access::Protected && !is_seen && self.may_serve_more(rules) {
            (access, entry) = (Access::Unknown, Entry::Unknown);
        }
        let (path, start) = (probe.label.clone(), probe.start.clone());
        let admission = std::mem::take(&mut login.admission);
        let trace = Trace { path, access, entry, outcome, links, asked_by, start, admission };
        Some(Followed { trace, login, has_rule: probe.rule.is_some(), spare_fault })
    }

    /// What the requests get that arrive at a tunnel, unless one of its links is down.
    fn outcome(&self, through: &Through, links: &[Link]) -> Outcome {
        let is_refused = |link: &Link| link.step == Step::Route && link.health.state == State::Broken;
        match links.iter().any(|link| link.step > Step::Route) {
            true if is_foreign(&through.tunnel) => Outcome::Leaves,
            true => Outcome::Reaches,
            false if self.is_live() && links.iter().any(is_refused) => Outcome::Error,
            false => Outcome::Unknown,
        }
    }

    fn tunnel_links(&self, through: &Through, passage: &Passage<'_>) -> Vec<Link> {
        let (Self { facts, way, .. }, Passage { rules, probe, .. }) = (self, passage);
        let (tunnel, host) = (&through.tunnel, through.host.as_deref().unwrap_or(self.host));
        let live = self.actual.as_ref().map(|actual| actual.live);
        let mut links =
            live.and_then(|live| live::tunnel::links(facts, live, self.host, tunnel)).unwrap_or_else(|| {
                vec![origin::tunnel_link(facts, tunnel), origin::connector_link(facts, tunnel)]
            });
        if !is_foreign(tunnel) {
            links[0].health = links[0].health.clone().or_worse(way.sync.clone());
        }
        let is_kept = facts.covering(host).next().is_some_and(|(_, named)| named.is_kept);
        let asked = probe.rule.and_then(|rule| Some((rule, rule.route.as_ref()?)));
        match (live, passage.served, asked) {
            (_, _, None) if self.unread_routes.is_some() || is_kept => {}
            (Some(live), served @ (Served::Unmatched | Served::By(_)), _) => {
                let actual = if let Served::By(rule) = served { Some(rule) } else { None };
                let is_unsynced = way.sync.is_some() || facts.surroundings.is_operator_stopped;
                let arrival = Arrival { tunnel, host, rules, asked: probe.rule, actual, is_unsynced };
                links.extend(live::tunnel::route_links(facts, live, &arrival));
            }
            _ if is_foreign(tunnel) => {}
            (_, _, Some((rule, route))) => links.extend(origin::route_links(facts, rule, route)),
            (_, _, None) => links.push(origin::no_route(facts, host, tunnel, rules, false)),
        }
        if way.is_unwritten || way.is_outdated && rules.is_empty() {
            for link in &mut links {
                link.health = link.health.clone().at_most_warning("once the last change is applied: ");
                link.found = None;
            }
        }
        let name = facts.tunnels.get(tunnel).map(|tunnel| &tunnel.name);
        for noted in passage.noted.iter().filter(|noted| IN_TUNNEL.contains(&noted.finding.step)) {
            if way.tunnels.len() == 1 || noted.finding.tunnel.as_ref().is_none_or(|own| Some(own) == name) {
                noted.apply(&mut links);
            }
        }
        links
    }

    /// Gives what was found in a tunnel a step that the declared way has too.
    fn place_findings(&self, through: &Through, before: &mut [Link], own: &mut [Link]) {
        let Some(Actual { declared, moved, repair, .. }) = &self.actual else { return };
        let name = own.first().and_then(|tunnel| tunnel.tunnel.clone());
        if self.is_expected(through) {
            for found in own.iter_mut().filter_map(|link| link.found.as_mut()) {
                found.finding.tunnel = if declared.tunnels.len() > 1 { name.clone() } else { None };
            }
            return;
        }
        own.iter_mut().for_each(|link| link.found = None);
        let failure = own.iter_mut().find_map(|link| Some((link.health.outage?, link)));
        let Some((reason, link)) = failure else { return };
        let why = link.health.message.clone();
        match (moved, before.get_mut(1)) {
            _ if through.instead.is_some() => {}
            (Some(moved), Some(record)) => {
                let reason =
                    if declared.is_balanced { Reason::BalancerChanged } else { Reason::RecordChanged };
                let health = Health::down(reason, format!("{moved}, where it fails: {why}"));
                record.add_found(reason, health, repair.clone());
                record.object.clone_from(&declared.asked_by);
            }
            _ => {
                link.add_fault(reason, link.health.clone());
                if let Some(found) = &mut link.found {
                    found.message =
                        format!("it leads to tunnel {}: {why}", name.as_deref().unwrap_or_default());
                    found.finding.step =
                        if declared.tunnels.is_empty() { Step::Origin } else { Step::Cluster };
                    found.finding.tunnel = name;
                }
            }
        }
    }

    /// Whether the tunnel may have other rules than these, which a login does not cover.
    fn may_serve_more(&self, rules: &[&Rule]) -> bool {
        let mut held = rules.iter().filter_map(|rule| self.facts.held(rule.route.as_ref()?));
        self.facts.surroundings.is_operator_stopped
            || self.unread_routes.is_some()
            || self.way.sync.is_some()
            || held.any(|health| health.state > State::Ok)
    }
}
