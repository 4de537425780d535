//! Follows the requests for one host, and collects its problems.

use kinds::Reason;

use super::facts::{Facts, is_foreign};
use super::live::Live;
use super::login::NO_POLICY;
use super::private;
use super::result::{Access, Affected, Health, Host, Link, Outcome, State, Trace, note};
use super::visit::{Followed, Visit};
use crate::model::finding::{Entry, Step};

/// The causes that a whole zone, tunnel or load balancer shares.
pub(super) const SHARED: [Reason; 4] =
    [Reason::ZoneNotActive, Reason::ConnectorUnavailable, Reason::TunnelDown, Reason::NoHealthyPool];

/// A zone without a Zone and the default tunnel have no status to read. A record and a rule that kflare has written in them
/// show that both exist.
fn confirm_undeclared(links: &mut [Link]) {
    let is_ok = |step: Step| links.iter().any(|link| link.step == step && link.health.state == State::Ok);
    if !is_ok(Step::DNS) || !is_ok(Step::Route) {
        return;
    }
    for link in links.iter_mut().filter(|link| link.health == Health::UNCHECKED) {
        match link.step {
            Step::Zone => (link.name, link.health) = ("found in the account".to_owned(), Health::OK),
            Step::Tunnel => link.health = Health::OK,
            _ => {}
        }
    }
}

/// Says what a visitor gets at one path of a host, or at all of them, and who may enter.
#[must_use]
pub fn follow(facts: &Facts, name: &str, path: Option<&str>) -> Host {
    follow_with(facts, None, name, path)
}

/// The same, with what was just read from Cloudflare in place of the declared facts and the last host check.
pub(super) fn follow_with(facts: &Facts, live: Option<&Live>, name: &str, path: Option<&str>) -> Host {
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
        Visit::new(facts, live, name).run(path, &mut host);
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
            (link.health, link.found) = (link.health.clone().at_most_warning(""), None);
        }
    }
    let mut failures =
        Vec::from_iter(trace.links.iter().filter_map(|link| Some((link, link.health.outage?))));
    // A resource that has failed is reported with the reason of its own condition. A cause that a whole zone or tunnel shares
    // must not hide an object's own.
    failures.sort_by_key(|(link, reason)| {
        let is_of_resource = link.object.as_ref().is_some_and(|object| kinds::kind(object.kind).is_some());
        let is_idle = *reason == Reason::NoEndpoints;
        (is_idle, SHARED.contains(reason), !is_of_resource, *reason == Reason::NotReconciled)
    });
    for (link, reason) in &failures {
        let Some(object) = link.object.as_ref().or(trace.asked_by.as_ref()) else { continue };
        if let Some(affected) = note(down, host, object, *reason, &link.cause())
            && *reason == Reason::TunnelDown
        {
            affected.tunnel.clone_from(&link.tunnel);
        }
    }
    if !failures.is_empty() {
        trace.outcome = Outcome::Error;
    } else if trace.links.iter().any(|link| link.health.state == State::Unknown) {
        trace.outcome = Outcome::Unknown;
    }
}

/// A login without any policy is meant to close a part of a host, but not all of it.
fn deny_all(link: &mut Link) {
    match link.found.take() {
        Some(found) if found.finding.reason == Reason::NoAccessPolicy => {
            let health = Health::down(Reason::NoAccessPolicy, &found.message);
            link.add_found(Reason::NoAccessPolicy, health, found.repair);
        }
        found => {
            link.found = found;
            link.health = link.health.clone().or_worse([Health::down(Reason::NoAccessPolicy, NO_POLICY)]);
        }
    }
}

impl Visit<'_> {
    fn run(&self, path: Option<&str>, host: &mut Host) {
        let whole = self.paths(None);
        host.access = overall(whole.iter().map(|followed| followed.trace.access));
        host.entry = whole.iter().map(|followed| followed.trace.entry).min().unwrap_or(Entry::Unknown);
        let mut own = self.way.tunnels.iter().filter(|through| !is_foreign(&through.tunnel)).peekable();
        host.is_standby = own.peek().is_some() && own.all(|through| through.instead.is_some());
        let denies_all = whole.iter().all(|followed| followed.login.lacks_policy);
        let shown = if path.is_some() { self.paths(path) } else { whole };
        // Cloudflare may show that another cluster's tunnel has the rule.
        let has_rule = |followed: &Followed| {
            followed.has_rule || self.is_live() && followed.trace.outcome == Outcome::Leaves
        };
        let is_served = self.way.origin.is_some() || shown.iter().any(has_rule);
        for Followed { mut trace, login, spare_fault, .. } in shown {
            if denies_all && let Some(link) = trace.links.iter_mut().find(|link| link.step == Step::Access) {
                deny_all(link);
            }
            // A Service that is scaled to zero may start at any time.
            let is_passable = |link: &Link| link.health.outage.is_none_or(|why| why == Reason::NoEndpoints);
            if let Some((application, reason, why)) = &login.bypassed
                && trace.links.iter().all(is_passable)
            {
                note(&mut host.open, self.host, application, *reason, why);
            }
            for (object, advice) in login.advice.iter().chain(&self.way.advice) {
                note(&mut host.advice, self.host, object, Reason::HostNotServed, advice);
            }
            if let Some((object, why)) =
                trace.asked_by.as_ref().zip(spare_fault.as_ref().or(self.way.standby_problem.as_ref()))
            {
                note(&mut host.standbys, self.host, object, Reason::StandbyNotReady, why);
            }
            confirm_undeclared(&mut trace.links);
            self.facts.checked.mark_unconfirmed(self.host, &mut trace.links);
            host.paths.push(trace);
        }
        self.add_unserved(path, is_served, host);
        if path.is_none() {
            self.add_reported(host);
        }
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
            let why = "it stays public with paths that no route here asks for, because another cluster holds them; if that \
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
