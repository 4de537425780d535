//! Follows the requests for one host, and collects its problems.

use kinds::Reason;
use kinds::names::routing::CONFIGURATION_KIND;

use super::facts::{Facts, Rule, WorkerRoute};
use super::login::{self, Address, Login, NO_POLICY, Request};
use super::probe::{self, Probe};
use super::result::{Access, Affected, Health, Host, Link, Outcome, State, Trace, note};
use super::way::{Through, Way};
use super::{dns, origin, private, worker};
use crate::model::finding::{Entry, Step};
use crate::routing::source::SOURCES;

/// Says what a visitor gets at one path of a host, or at all of them, and who may enter.
#[must_use]
pub fn follow(facts: &Facts, name: &str, path: Option<&str>) -> Host {
    let mut host = Host {
        name: name.to_owned(),
        state: State::Unchecked,
        access: Access::Private,
        entry: Entry::Login,
        paths: Vec::new(),
        down: Vec::new(),
        open: Vec::new(),
        standbys: Vec::new(),
        advice: Vec::new(),
        is_standby: false,
    };
    let private = private::traces(facts, name);
    if private.is_empty() || facts.covering(name).any(|(_, named)| named.is_listed) {
        Visit::new(facts, name).run(path, &mut host);
    }
    host.paths.extend(private);
    for trace in &mut host.paths {
        finish(facts, name, trace, &mut host.down);
    }
    let links = host.paths.iter().flat_map(|trace| &trace.links);
    host.state = links.map(|link| link.health.state).max().unwrap_or(State::Unchecked);
    host
}

/// Decides the outcome of a path, and notes the objects that ask for it in vain.
fn finish(facts: &Facts, host: &str, trace: &mut Trace, down: &mut Vec<Affected>) {
    if trace.asked_by.as_ref().is_some_and(|object| facts.deleted.contains(object)) {
        for link in &mut trace.links {
            link.health = link.health.clone().at_most_warning("");
        }
    }
    let mut failures =
        Vec::from_iter(trace.links.iter().filter_map(|link| Some((link, link.health.outage?))));
    let shared =
        [Reason::ZoneNotActive, Reason::ConnectorUnavailable, Reason::TunnelDown, Reason::NoHealthyPool];
    // A resource that has failed is reported with the reason of its own condition. A cause that a whole zone or tunnel shares
    // must not hide an object's own.
    failures.sort_by_key(|(link, reason)| {
        let is_of_resource = link.object.as_ref().is_some_and(|object| kinds::kind(object.kind).is_some());
        (shared.contains(reason), !is_of_resource, *reason == Reason::NotReconciled)
    });
    for (link, reason) in &failures {
        if let Some(object) = link.object.as_ref().or(trace.asked_by.as_ref()) {
            note(down, host, object, *reason, &link.cause());
        }
    }
    if !failures.is_empty() {
        trace.outcome = Outcome::Error;
    } else if trace.links.iter().any(|link| link.health.state == State::Unknown) {
        trace.outcome = Outcome::Unknown;
    }
}

/// The requests from the internet for one host.
struct Visit<'f> {
    facts: &'f Facts,
    host: &'f str,
    way: Way,
    addresses: Vec<Address<'f>>,
    workers: Vec<&'f WorkerRoute>,
    /// Set if a kind of route could not be listed.
    unread_routes: Option<Health>,
}

/// One path, before the host's other paths are known.
struct Followed {
    trace: Trace,
    login: Login,
    has_rule: bool,
    /// The first fault on a way that gets no requests for now.
    spare_fault: Option<String>,
}

impl<'f> Visit<'f> {
    fn new(facts: &'f Facts, host: &'f str) -> Self {
        let routes = SOURCES.iter().flat_map(|source| [source.route.kind, source.class.kind]);
        Self {
            facts,
            host,
            way: dns::resolve(facts, host),
            addresses: login::addresses(facts, host),
            workers: worker::routes(facts, host),
            unread_routes: facts.unknown(&Vec::from_iter(routes.chain([CONFIGURATION_KIND]))),
        }
    }

    fn run(&self, path: Option<&str>, host: &mut Host) {
        let whole = self.paths(None);
        host.access = overall(whole.iter().map(|followed| followed.trace.access));
        host.entry = whole.iter().map(|followed| followed.trace.entry).min().unwrap_or(Entry::Unknown);
        host.is_standby =
            !self.way.tunnels.is_empty() && self.way.tunnels.iter().all(|through| through.instead.is_some());
        let denies_all = whole.iter().all(|followed| followed.login.lacks_policy);
        let shown = if path.is_some() { self.paths(path) } else { whole };
        let is_served = self.way.origin.is_some() || shown.iter().any(|followed| followed.has_rule);
        for Followed { mut trace, login, spare_fault, .. } in shown {
            if denies_all && let Some(link) = trace.links.iter_mut().find(|link| link.step == Step::Access) {
                link.health = link.health.clone().or_worse([Health::down(Reason::NoAccessPolicy, NO_POLICY)]);
            }
            let is_reached = trace.links.iter().all(|link| link.health.outage.is_none());
            if is_reached && let Some((application, why)) = &login.bypassed {
                note(&mut host.open, self.host, application, Reason::AccessNotReady, why);
            }
            for (object, advice) in login.advice.iter().chain(&self.way.advice) {
                note(&mut host.advice, self.host, object, Reason::HostNotServed, advice);
            }
            if let Some((object, why)) =
                trace.asked_by.as_ref().zip(spare_fault.as_ref().or(self.way.standby_problem.as_ref()))
            {
                note(&mut host.standbys, self.host, object, Reason::StandbyNotReady, why);
            }
            host.paths.push(trace);
        }
        self.add_unserved(path, is_served, host);
        if path.is_none() {
            self.add_reported(host);
        }
    }

    /// Follows one path, or all. Of a load balancer's further tunnels, only the paths with a fault are shown.
    fn paths(&self, path: Option<&str>) -> Vec<Followed> {
        let mut all = self.paths_through(self.way.tunnels.first(), path);
        for through in self.way.tunnels.iter().skip(1) {
            let has_fault = |followed: &Followed| {
                let mut own = followed.trace.links.iter().skip_while(|link| link.step != Step::Tunnel);
                followed.spare_fault.is_some() || own.any(|link| link.health.outage.is_some())
            };
            for mut followed in self.paths_through(Some(through), path).into_iter().filter(has_fault) {
                let tunnel = origin::tunnel_link(self.facts, &through.tunnel).name;
                followed.trace.path = format!("{} through tunnel {tunnel}", followed.trace.path);
                all.push(followed);
            }
        }
        all
    }

    fn paths_through(&self, through: Option<&Through>, path: Option<&str>) -> Vec<Followed> {
        let rules = through.map_or_else(Vec::new, |through| {
            probe::rules(self.facts, through.host.as_deref().unwrap_or(self.host), &through.tunnel)
        });
        let of_applications = self.addresses.iter().map(|address| (address.path, false));
        let of_workers = self.workers.iter().map(|route| (route.path.as_str(), !route.path.ends_with('*')));
        let probes = match path {
            Some(path) => vec![Probe::of_path(path, true, &rules)],
            None => probe::all(&rules, of_applications.chain(of_workers)),
        };
        // Beside the paths that routes ask for, the others are not missed.
        let is_routed = path.is_none() && probes.iter().any(|probe| probe.rule.is_some());
        probes.iter().filter_map(|probe| self.path(through, &rules, probe, is_routed)).collect()
    }

    fn path(
        &self,
        through: Option<&Through>,
        rules: &[&Rule],
        probe: &Probe<'_>,
        is_routed: bool,
    ) -> Option<Followed> {
        let Self { facts, host, way, addresses, .. } = self;
        let instead = through.and_then(|through| through.instead);
        let mut login = login::judge(facts, &Request { host, probe, addresses, rules, way, instead });
        let (worker, has_worker) = worker::link(facts, &self.workers, probe, way).unzip();
        let has_worker = has_worker == Some(true);
        let route = probe.rule.and_then(|rule| rule.route.clone());
        let worker_route =
            if has_worker { worker.as_ref().and_then(|link| link.object.clone()) } else { None };
        let asked_by = route.or(worker_route).or_else(|| way.asked_by.clone());
        let mut links = way.links.clone();
        links.extend(login.link.take().into_iter().chain(worker));
        let (mut outcome, mut spare_fault) = (Outcome::Leaves, None);
        match (through, probe.rule) {
            (None, _) if way.origin.is_none() => outcome = Outcome::Unknown,
            (None, _) => links.extend(way.origin.clone()),
            (Some(_), None) if has_worker => {}
            (Some(_), None) if is_routed && login.access == Access::Protected => return None,
            // A regular expression may serve something below a bypassed path.
            (Some(_), None) if is_routed => outcome = Outcome::Unknown,
            (Some(through), rule) => {
                for mut link in self.tunnel_links(through, rules, rule) {
                    if let Some(instead) = instead {
                        spare_fault = spare_fault.or(link.health.outage.map(|_| link.health.message.clone()));
                        link.health = instead.excuse(link.health);
                    }
                    links.push(link);
                }
                if instead.is_none() && !has_worker {
                    outcome = if rule.is_some() { Outcome::Reaches } else { Outcome::Unknown };
                }
            }
        }
        links.extend(self.unread_routes.clone().map(|health| Step::Route.link("other routes", health)));
        let (mut access, mut entry) = (login.access, login.entry);
        if access == Access::Protected && self.may_serve_more(rules) {
            (access, entry) = (Access::Unknown, Entry::Unknown);
        }
        let trace = Trace { path: probe.label.clone(), access, entry, outcome, links, asked_by };
        Some(Followed { trace, login, has_rule: probe.rule.is_some(), spare_fault })
    }

    fn tunnel_links(&self, through: &Through, rules: &[&Rule], rule: Option<&Rule>) -> Vec<Link> {
        let Self { facts, way, .. } = self;
        let mut tunnel = origin::tunnel_link(facts, &through.tunnel);
        tunnel.health = tunnel.health.or_worse(way.sync.clone());
        let mut links = vec![tunnel, origin::connector_link(facts, &through.tunnel)];
        let host = through.host.as_deref().unwrap_or(self.host);
        let is_kept = facts.covering(host).next().is_some_and(|(_, named)| named.is_kept);
        match rule.and_then(|rule| Some((rule, rule.route.as_ref()?))) {
            Some((rule, route)) => links.extend(origin::route_links(facts, rule, route)),
            None if self.unread_routes.is_some() || is_kept => {}
            None => links.push(origin::no_route(facts, host, &through.tunnel, rules)),
        }
        if way.is_unwritten || way.is_outdated && rules.is_empty() {
            for link in &mut links {
                link.health = link.health.clone().at_most_warning("once the last change is applied: ");
            }
        }
        links
    }

    /// Whether the tunnel may have other rules than these, which a login does not cover.
    fn may_serve_more(&self, rules: &[&Rule]) -> bool {
        let mut held = rules.iter().filter_map(|rule| self.facts.held(rule.route.as_ref()?));
        self.facts.surroundings.is_operator_stopped
            || self.unread_routes.is_some()
            || self.way.sync.is_some()
            || held.any(|health| health.state > State::Ok)
    }

    /// Adds the objects that name the host without serving it, and the rules that stay for another cluster.
    fn add_unserved(&self, path: Option<&str>, is_served: bool, host: &mut Host) {
        let Some((_, named)) = self.facts.covering(self.host).next() else { return };
        if path.is_some() && is_served {
            return;
        }
        for (link, is_meant) in &named.unserved {
            let mut link = link.clone();
            if !is_meant {
                link.health.outage = None;
            }
            match host.paths.first_mut() {
                Some(trace) if !is_served => trace.links.push(link),
                _ if *is_meant => host.paths.push(Trace::apart("not served", link)),
                _ => {}
            }
        }
        if named.is_kept {
            let why = "the tunnel still serves paths that no route here asks for, because another cluster holds them; if that \
                       cluster is gone, see `kflare clusters` and forget it";
            if !is_served {
                host.paths.clear();
            }
            host.paths.push(Trace::apart(
                "kept",
                Step::Route.link("kept for another cluster", State::Warning.because(why)),
            ));
        }
    }

    /// Adds the Warnings that take down a part of the host that no rule stands for, such as a path that was skipped. They
    /// come first in `down`, because they know the cause best.
    fn add_reported(&self, host: &mut Host) {
        let Some(named) = self.facts.hosts.get(self.host) else { return };
        if host.is_standby {
            return;
        }
        let routes =
            named.routes.iter().map(|route| &route.id).chain(named.published.iter().map(|route| &route.id));
        for route in routes.filter(|route| !self.facts.deleted.contains(route)) {
            let was_served = self.facts.was_served(route);
            let mut all = self.facts.reports(route, self.host);
            // The problem of a manifest may be only that something could not be read.
            if self.facts.surroundings.unread.is_empty() {
                all.extend(self.facts.notices(route, self.host));
            }
            if let Some(open) = all.iter().find(|warning| warning.finding.entry == Some(Entry::Public)) {
                note(&mut host.open, self.host, route, open.reason, &open.message);
            }
            let mut applying =
                all.iter().filter(|warning| self.applies(warning.reason, warning.finding.step));
            let Some(outage) = applying.find(|warning| warning.is_outage(self.host, was_served)) else {
                continue;
            };
            note(&mut host.down, self.host, route, outage.finding.reason, &outage.message);
            let mut links = host.paths.iter().flat_map(|trace| &trace.links);
            if links.all(|link| link.health.outage.is_none()) {
                let link = Step::Route.link_of(route, outage.health(self.host, was_served));
                host.paths.push(Trace::apart("not served", link));
            }
        }
    }

    /// Whether a route's Warning says more than the links do.
    fn applies(&self, reason: Reason, step: Step) -> bool {
        match step {
            Step::Zone => reason != Reason::ZoneNotActive,
            Step::Connector | Step::Cluster => false,
            Step::DNS => !self.way.is_balanced,
            _ => true,
        }
    }
}

fn overall(paths: impl Iterator<Item = Access>) -> Access {
    let access = paths.reduce(|all, next| match all.max(next) {
        most if all == next || most == Access::Unknown => most,
        _ => Access::Partial,
    });
    access.unwrap_or(Access::Unknown)
}
