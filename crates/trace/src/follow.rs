//! Gives the verdict on one host from the traces of its requests.
//!
//! # Words
//!
//! | Word | Meaning |
//! | --- | --- |
//! | Request | A path that stands for all requests of a host that are treated alike |
//! | Way | The steps that all requests of a host share: the zone, the records or the load balancer, and the tunnel |
//! | Link | One step of one request, with its health. A `Trace` is the links of one request |
//! | Outage | A health with which visitors get an error. A host is *down* if one of its links has one |
//! | Doubt | A suspected outage. It is a warning, which the user can settle |
//! | Site | A Worker, a Pages project or a bucket. Each open address that Cloudflare gives to it is a host |
//! | Declared, live | Known from the cluster, or just read from Cloudflare |
//! | Notice, report | A Warning about a route that follows from its manifest, or that the operator has published |
//! | Unserved | An object that names a host, but has no rule for what it asks |
//!
//! # Flow
//!
//! 1. `ResourceFacts` reduces one resource to what the trace needs. The operator keeps these in its cache.
//! 2. `declared` combines them with the routes and their Warnings into `Facts`, indexed by hostname.
//! 3. The `tracer` passes each request through the `zone` or its `customer`'s hostname, the `balancer` or the `dns` records, the `login`, the `worker` routes and
//!    the `tunnel`. `follow` adds what is `unserved` or `unwritten` and the `login_gap` of its site, and gives the verdict on the host.
//! 4. `live` holds what was just read from Cloudflare. `compare` follows a host with and without it, for `kflare check` and for
//!    `HostChecks`, whose result returns to step 2. An `Edit` follows each host before and after a dry run.
//!    `Targets` chooses the URLs that a real request can confirm.
//! 5. The `People` of each path say whether its login admits an address. `Logins` asks that of all hosts.
//!
//! # Guarantees
//!
//! - Only a request decides. A Warning about a manifest takes no host down by itself: the request that it is about is followed.
//! - No result depends on the text of a message. What is unknown is neither down nor protected.
//! - The work for a host is proportional to its paths, and a limit that is reached gives a warning.

use std::collections::BTreeSet;

use kinds::Reason;
use model::finding::{Entry, Step};

use crate::causes::{CauseOrder, Causes};
use crate::custom_hostname::Customer;
use crate::facts::{Facts, is_foreign};
use crate::link::Link;
use crate::live::Live;
use crate::login::NO_POLICY;
use crate::result::{Access, Host, Outcome, Trace};
use crate::rule::Doubt;
use crate::state::{Health, State};
use crate::tracer::{Followed, Tracer};
use crate::unwritten::Unwritten;
use crate::{login_gap, private, unserved};

/// Says what a visitor gets at one path of a host, or at all of them, and who may enter.
#[must_use]
pub fn follow(facts: &Facts, name: &str, path: Option<&str>) -> Host {
    let (follower, whole) = Follower::start(facts, None, name);
    path.map_or(whole, |path| follower.at(path))
}

/// Follows all paths of a host through what Cloudflare has.
#[must_use]
pub fn follow_live(facts: &Facts, live: &Live, name: &str) -> Host {
    Follower::start(facts, Some(live), name).1
}

/// Follows single paths of a host, without repeating what all of them share.
pub(super) struct Follower<'f> {
    facts: &'f Facts,
    name: &'f str,
    /// `None` if only enrolled devices reach the host.
    public: Option<Public<'f>>,
}

/// What holds for all requests from the internet.
struct Public<'f> {
    tracer: Tracer<'f>,
    access: Access,
    entry: Entry,
    is_standby: bool,
    /// Whether a login without a policy covers every path.
    denies_all: bool,
    unwritten: Unwritten<'f>,
}

/// The objects that have a problem at the host, as in the fields of [`Host`].
struct Problems<'f> {
    down: Causes<'f>,
    open: Causes<'f>,
    standbys: Causes<'f>,
    advice: Causes<'f>,
}

impl<'f> Follower<'f> {
    /// Follows all paths. What is `live` replaces the declared facts and the last host check.
    pub(super) fn start(facts: &'f Facts, live: Option<&'f Live>, name: &'f str) -> (Self, Host) {
        let (mut public, mut all) = (None, Vec::new());
        if !private::covers(facts, name) || facts.covering(name).any(|(_, named)| named.is_listed) {
            let tracer = Tracer::new(facts, live, name);
            all = tracer.paths(None);
            login_gap::mark(&tracer, &mut all, false);
            public = Some(Public::new(tracer, &all));
        }
        let follower = Self { facts, name, public };
        let whole = follower.verdict(all, None);
        (follower, whole)
    }

    /// Follows the path of one URL.
    pub(super) fn at(&self, url: &str) -> Host {
        let mut followed = Vec::new();
        if let Some(Public { tracer, .. }) = &self.public {
            followed = tracer.paths(Some(url));
            login_gap::mark(tracer, &mut followed, true);
        }
        self.verdict(followed, Some(url))
    }

    fn is_unpublished(&self) -> bool {
        let covering = || self.facts.covering(self.name).map(|(_, named)| named);
        covering().all(|named| !named.is_listed) && covering().any(|named| !named.unserved.is_empty())
    }

    fn verdict(&self, followed: Vec<Followed>, url: Option<&str>) -> Host {
        let (none, public) = (|| Causes::new(self.name), self.public.as_ref());
        let mut problems = Problems { down: none(), open: none(), standbys: none(), advice: none() };
        let mut paths = public.map(|public| public.traces(followed, url, &mut problems)).unwrap_or_default();
        paths.extend(private::traces(self.facts, self.name));
        for trace in &mut paths {
            excuse_deleted(self.facts, trace);
            conclude(trace, &mut problems.down);
        }
        let states = paths.iter().flat_map(|trace| &trace.links).map(|link| link.health.state);
        let has_working_path =
            paths.iter().any(|trace| matches!(trace.outcome, Outcome::Reaches | Outcome::Leaves));
        let is_unconfirmed = public.is_some_and(|public| public.tracer.way.is_unconfirmed);
        Host {
            name: self.name.to_owned(),
            state: states.max().unwrap_or(State::Unchecked),
            access: public.map_or(Access::Private, |public| public.access),
            entry: public.map_or(Entry::Login, |public| public.entry),
            paths,
            customer_records: self.facts.customer(self.name).map(Customer::records).unwrap_or_default(),
            down: problems.down.into_vec(),
            open: problems.open.into_vec(),
            standbys: problems.standbys.into_vec(),
            advice: problems.advice.into_vec(),
            is_standby: public.is_some_and(|public| public.is_standby),
            is_unpublished: self.is_unpublished(),
            is_up: has_working_path && !is_unconfirmed,
        }
    }
}

impl<'f> Public<'f> {
    fn new(tracer: Tracer<'f>, all: &[Followed]) -> Self {
        let mut own = tracer.way.tunnels.iter().filter(|through| !is_foreign(&through.tunnel)).peekable();
        let is_standby = own.peek().is_some() && own.all(|through| through.instead.is_some());
        let unwritten = if is_standby {
            Unwritten::default()
        } else {
            let with_rule =
                BTreeSet::from_iter(all.iter().filter_map(|followed| followed.trace.asked_by.as_ref()));
            Unwritten::of(tracer.facts, tracer.host, &with_rule, tracer.way.is_balanced)
        };
        // A closed path does not make a public host partly protected.
        let is_all_closed = all.iter().all(|followed| followed.is_closed);
        let open = all.iter().filter(|followed| is_all_closed || !followed.is_closed);
        Self {
            access: overall(open.map(|followed| followed.trace.access)),
            entry: all.iter().map(|followed| followed.trace.entry).min().unwrap_or(Entry::Unknown),
            // Such a login is the only way to close the address of a Pages project.
            denies_all: !tracer.way.is_site_address && all.iter().all(|followed| followed.login.lacks_policy),
            is_standby,
            unwritten,
            tracer,
        }
    }

    /// Completes the traces of all paths or of one `url`, and collects the problems that no link shows.
    fn traces(&self, all: Vec<Followed>, url: Option<&str>, problems: &mut Problems<'_>) -> Vec<Trace> {
        let Tracer { facts, host, way, .. } = &self.tracer;
        // Cloudflare may show that another cluster's tunnel has the rule.
        let has_rule = |followed: &Followed| {
            followed.has_rule || self.tracer.is_live() && followed.trace.outcome == Outcome::Leaves
        };
        let is_served = way.origin.is_some() && way.tunnels.is_empty() || all.iter().any(has_rule);
        let mut traces = Vec::with_capacity(all.len());
        for Followed { mut trace, login, spare_fault, doubt, .. } in all {
            if self.denies_all
                && let Some(link) = trace.links.iter_mut().find(|link| link.step == Step::Access)
            {
                deny_all(link, login.unmeetable.as_deref().unwrap_or(NO_POLICY));
            }
            // A Service that is scaled to zero may start at any time.
            let is_passable = trace
                .links
                .iter()
                .all(|link| link.health.outage.is_none_or(|why| why == Reason::NoEndpoints));
            if is_passable && let Some((application, reason, why)) = &login.bypassed {
                problems.open.add(application, *reason, why);
            }
            if is_passable && let Some(doubt) = &doubt {
                add_doubt(doubt, url, &mut trace, &mut problems.advice);
            }
            for (object, advice) in login.advice.iter().chain(&way.advice) {
                problems.advice.add(object, Reason::HostNotServed, advice);
            }
            if let Some((object, why)) =
                trace.asked_by.as_ref().zip(spare_fault.as_ref().or(way.standby_problem.as_ref()))
            {
                problems.standbys.add(object, Reason::StandbyNotReady, why);
            }
            self.unwritten.apply(&mut trace);
            confirm_undeclared(&mut trace.links);
            facts.checked.mark_unconfirmed(host, &mut trace.links);
            traces.push(trace);
        }
        unserved::add(&self.tracer, url, is_served, &mut traces);
        if url.is_none() {
            self.unwritten.add_causes(&mut problems.down, &mut problems.open);
        }
        traces
    }
}

/// Puts a doubt on its link, and adds its advice for the route.
fn add_doubt(doubt: &Doubt, url: Option<&str>, trace: &mut Trace, advice: &mut Causes<'_>) {
    let (Some(route), Some(position)) =
        (&trace.asked_by, trace.links.iter().position(|link| link.step == Step::Route))
    else {
        return;
    };
    let (link, why) = match doubt {
        // It may be about other requests of the rule.
        Doubt::Token(_) if url.is_some() => return,
        Doubt::Token(why) => (trace.links.get_mut(position), why),
        Doubt::Protocol(why) => (trace.links.get_mut(position + 1), why),
    };
    if let Some(link) = link {
        link.health = link.health.clone().or_worse([State::Warning.because(why)]);
        advice.add(route, Reason::HostNotServed, why);
    }
}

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

/// A login without any policy is meant to close a part of a host, but not all of it.
fn deny_all(link: &mut Link, why: &str) {
    match link.found.take() {
        Some(found) if found.finding.reason == Reason::NoAccessPolicy => {
            let health = Health::down(Reason::NoAccessPolicy, &found.message);
            link.add_found(Reason::NoAccessPolicy, health, found.repair);
        }
        found => {
            link.found = found;
            link.health = link.health.clone().or_worse([Health::down(Reason::NoAccessPolicy, why)]);
        }
    }
}

/// An object that is being deleted no longer asks for its requests, so their failure is no outage.
fn excuse_deleted(facts: &Facts, trace: &mut Trace) {
    let is_deleted =
        |object: &Option<_>| object.as_ref().is_some_and(|object| facts.deleted.contains(object));
    let is_whole = is_deleted(&trace.asked_by);
    for link in
        trace.links.iter_mut().filter(|link| is_whole || link.step >= Step::Route && is_deleted(&link.object))
    {
        (link.health, link.found) = (link.health.clone().at_most_warning(""), None);
    }
}

/// Decides the outcome of a request, and adds the objects that ask for it in vain.
fn conclude(trace: &mut Trace, down: &mut Causes<'_>) {
    if trace.links.iter().any(|link| link.health.state == State::Unknown) {
        trace.outcome = Outcome::Unknown;
    }
    for link in &trace.links {
        let Some(reason) = link.health.outage else { continue };
        trace.outcome = Outcome::Error;
        let Some(object) = link.object.as_ref().or(trace.asked_by.as_ref()) else { continue };
        if let Some(affected) = down.add_in_order(CauseOrder::of(link, reason), object, reason, &link.cause())
            && reason == Reason::TunnelDown
        {
            affected.tunnel.clone_from(&link.tunnel);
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

#[cfg(test)]
mod tests {
    use super::Access::{Partial, Protected, Public, Unknown};
    use super::*;

    #[test]
    fn a_host_is_protected_or_public_only_if_all_its_paths_are() {
        for (paths, expected) in [
            (&[Protected, Protected][..], Protected),
            (&[Public, Public], Public),
            (&[Protected, Public], Partial),
            (&[Protected, Public, Unknown], Unknown),
            (&[], Unknown),
        ] {
            assert_eq!(overall(paths.iter().copied()), expected, "{paths:?}");
        }
    }
}
