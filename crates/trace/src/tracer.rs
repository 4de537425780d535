//! Passes the requests for each path of a host through the steps of their way.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use kinds::hooks::access_application::covers;
use kinds::names::routing::CONFIGURATION_KIND;
use model::finding::{Entry, Step};
use routing::source::SOURCES;

use crate::actual::{self, Actual};
use crate::address::{self, Address};
use crate::checked::CheckFinding;
use crate::end::End;
use crate::facts::{Facts, WorkerRoute, is_foreign};
use crate::link::Link;
use crate::live::login::InCloudflare;
use crate::live::tunnel::{Arrival, LiveRules, Served};
use crate::live::{self, Live};
use crate::login::{self, Context, Login};
use crate::passage::{Branch, Passage};
use crate::people::People;
use crate::request::{DeclaredRules, Request};
use crate::result::{Access, Outcome, Trace};
use crate::rule::{Doubt, TracedRule};
use crate::state::{Health, State};
use crate::way::{Through, Way};
use crate::{tunnel, worker};

/// The steps that belong to one tunnel.
const IN_TUNNEL: [Step; 4] = [Step::Tunnel, Step::Connector, Step::Route, Step::Service];

/// Traces the requests from the internet for one host.
pub(super) struct Tracer<'f> {
    pub(super) facts: &'f Facts,
    pub(super) host: &'f str,
    pub(super) way: Way,
    /// One for each tunnel of the way, or one without a tunnel.
    branches: Vec<Branch<'f>>,
    addresses: Vec<Address<'f>>,
    workers: Vec<&'f WorkerRoute>,
    /// Set if a kind of route could not be listed.
    unread_routes: Option<Health>,
    /// The findings of the last host check by the start of their paths, unless there is `actual`.
    findings: BTreeMap<Option<&'f str>, Vec<CheckFinding<'f>>>,
    actual: Option<Actual<'f>>,
}

/// One path, before the host's other paths are known.
pub(super) struct Followed {
    pub(super) trace: Trace,
    pub(super) login: Login,
    pub(super) has_rule: bool,
    /// Whether its rule keeps everyone out.
    pub(super) is_closed: bool,
    /// The first fault on a way that gets no requests for now.
    pub(super) spare_fault: Option<String>,
    pub(super) doubt: Option<Doubt>,
}

/// What takes a request.
pub(super) enum Taker<'f> {
    Worker,
    /// Another cluster, or another pool of the load balancer.
    OtherCluster,
    Rule(&'f TracedRule),
    None,
}

impl<'f> Tracer<'f> {
    pub(super) fn new(facts: &'f Facts, live: Option<&'f Live>, host: &'f str) -> Self {
        let routes = SOURCES.iter().flat_map(|source| [source.route.kind, source.class.kind]);
        let (way, actual) = actual::way(facts, live, host);
        let mut tracer = Self {
            facts,
            host,
            way,
            branches: Vec::new(),
            addresses: address::declared(facts, host),
            workers: worker::routes(facts, host),
            unread_routes: facts.unknown(&Vec::from_iter(routes.chain([CONFIGURATION_KIND]))),
            findings: if live.is_some() { BTreeMap::new() } else { facts.checked.of(host) },
            actual,
        };
        let tunnels =
            tracer.way.tunnels.iter().map(Some).chain(tracer.way.tunnels.is_empty().then_some(None));
        tracer.branches = tunnels.map(|through| tracer.branch(through)).collect();
        tracer
    }

    fn branch(&self, through: Option<&Through>) -> Branch<'f> {
        let rules = through.map(|through| self.rules(through)).unwrap_or_default();
        let live_rules = through.zip(self.actual.as_ref()).and_then(|(through, actual)| {
            LiveRules::of(
                actual.live,
                self.facts.tunnel_id(&through.tunnel)?,
                through.host.as_deref().unwrap_or(self.host),
            )
        });
        let mut held = rules.all.iter().filter_map(|rule| self.facts.held(rule.route.as_ref()?));
        let may_serve_more = self.facts.surroundings.is_operator_stopped
            || self.unread_routes.is_some()
            || self.way.sync.is_some()
            || held.any(|health| health.state > State::Ok);
        Branch { through: through.cloned(), rules, live_rules, may_serve_more }
    }

    /// Returns the manifests' rules for the host. They say which paths are asked for, also of a tunnel that is not theirs.
    fn rules(&self, through: &Through) -> DeclaredRules<'f> {
        let host = through.host.as_deref().unwrap_or(self.host);
        let rules = DeclaredRules::of(self.facts, host, &through.tunnel);
        if self.is_expected(through) || rules.all.iter().any(|rule| !rule.host.is_empty()) {
            return rules;
        }
        match self.facts.covering(host).find_map(|(_, named)| named.rules.first()) {
            Some(other) => DeclaredRules::of(self.facts, host, &other.tunnel),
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

    /// Returns the tracer of another host, with the same knowledge.
    pub(super) fn for_host<'h>(&'h self, host: &'h str) -> Tracer<'h> {
        Tracer::new(self.facts, self.actual.as_ref().map(|actual| actual.live), host)
    }

    /// Whether it follows what was just read from Cloudflare.
    pub(super) const fn is_live(&self) -> bool {
        self.actual.is_some()
    }

    /// Returns what takes the request for a path, as far as the manifests' rules say.
    pub(super) fn taker(&self, path: &str) -> Taker<'f> {
        let Some(Branch { through, rules, .. }) = self.branches.first() else { return Taker::None };
        let request = Request::of_path(path, true, rules);
        match (worker::link(self.facts, &self.workers, &request, &self.way), through) {
            (Some((_, true)), _) => Taker::Worker,
            (_, Some(through)) if through.instead.is_some() || is_foreign(&through.tunnel) => {
                Taker::OtherCluster
            }
            _ => request.rule.map_or(Taker::None, Taker::Rule),
        }
    }

    /// Follows the path of one URL, or all. Of further tunnels, only the paths with a fault are shown.
    pub(super) fn paths(&self, url: Option<&str>) -> Vec<Followed> {
        let mut all =
            Vec::from_iter(self.branches.iter().take(1).flat_map(|branch| self.paths_on(branch, url)));
        for (branch, through) in self.branches.iter().zip(&self.way.tunnels).skip(1) {
            let has_fault = |followed: &Followed| {
                let mut own = followed.trace.links.iter().skip_while(|link| link.step != Step::Tunnel);
                followed.spare_fault.is_some()
                    || own.any(|link| link.health.outage.is_some() || link.found.is_some())
            };
            for mut followed in self.paths_on(branch, url).into_iter().filter(has_fault) {
                let tunnel = tunnel::tunnel_link(self.facts, &through.tunnel).name;
                followed.trace.path = format!("{} through tunnel {tunnel}", followed.trace.path);
                all.push(followed);
            }
        }
        all
    }

    fn requests(&self, rules: &DeclaredRules<'f>) -> Vec<Request<'f>> {
        let actual =
            self.actual.iter().flat_map(|actual| &actual.access).flat_map(|access| &access.addresses);
        // The address for a route's `/Hook/` is `/hook`, which that route does not ask for.
        let of_routes =
            self.addresses.iter().filter(|address| address.application.gate.policies.are_from_route);
        let unasked = BTreeSet::from_iter(
            of_routes.flat_map(Address::paths).filter(|path| rules.spell_otherwise(path)),
        );
        let of_applications = self.addresses.iter().chain(actual).flat_map(Address::paths);
        let of_applications = of_applications
            .filter(|path| !unasked.iter().any(|own| own.eq_ignore_ascii_case(path)))
            .map(|path| (path, false));
        let of_workers = self.workers.iter().map(|route| (route.path.as_str(), !route.path.ends_with('*')));
        let mut requests = rules.requests(of_applications.chain(of_workers));
        // Only the host check knows the paths of the applications that were made in Cloudflare.
        let about_login = self
            .findings
            .iter()
            .filter(|(_, all)| all.iter().any(|found| found.finding.step == Step::Access));
        let mut added = BTreeSet::from_iter(about_login.filter_map(|(path, _)| *path));
        requests.iter().for_each(|request| _ = added.remove(request.start.as_str()));
        requests.extend(added.into_iter().map(|path| Request::of_path(path, false, rules)));
        requests
    }

    fn paths_on(&self, branch: &Branch<'f>, url: Option<&str>) -> Vec<Followed> {
        let rules = &branch.rules;
        let requests =
            url.map_or_else(|| self.requests(rules), |url| vec![Request::of_path(url, true, rules)]);
        let is_routed = url.is_none() && requests.iter().any(|request| request.rule.is_some());
        let follow = |request: &Request<'f>| {
            let findings = match url {
                Some(_) => self.findings_at_url(request, rules),
                None => [None, Some(request.start.as_str())]
                    .iter()
                    .filter_map(|path| self.findings.get(path))
                    .flatten()
                    .copied()
                    .collect(),
            };
            let served =
                branch.live_rules.as_ref().map_or(Served::Unknown, |live| live.served(request, rules));
            self.path(&Passage {
                branch,
                request,
                served,
                findings,
                is_unrouted: is_routed && request.rule.is_none(),
            })
        };
        requests.iter().filter_map(follow).collect()
    }

    /// Returns the findings about the rule of a URL, and about the closest path that covers it.
    fn findings_at_url(&self, request: &Request<'f>, rules: &DeclaredRules<'f>) -> Vec<CheckFinding<'f>> {
        let closest = LazyCell::new(|| {
            let covering = self.requests(rules).into_iter().filter(|other| {
                other.start == request.start
                    || !other.is_exact
                        && covers(&format!("{}{}", self.host, other.start), self.host, &request.start)
            });
            covering.map(|other| other.start).max_by_key(String::len)
        });
        let applies = |found: &CheckFinding<'_>| match (&found.finding.path, request.rule) {
            (None, _) => true,
            (Some(path), Some(rule)) if found.finding.step != Step::Access => {
                *path == Request::of_rule(rule).start
            }
            (Some(path), _) => closest.as_ref() == Some(path),
        };
        self.findings.values().flatten().copied().filter(applies).collect()
    }

    /// Also returns whether Cloudflare itself has shown who may enter.
    fn login(&self, passage: &Passage<'_, 'f>) -> (Login, bool) {
        let Passage { branch: Branch { through, rules, .. }, request, .. } = *passage;
        let declared_audiences = request.rule.and_then(|rule| rule.audiences.as_deref());
        let (audiences, required_team) = match passage.served {
            Served::Unknown => (declared_audiences, None),
            Served::Unmatched => (None, None),
            Served::By(rule) => (rule.audiences.as_deref(), rule.team.as_deref()),
        };
        let (host, addresses, instead) =
            (self.host, &self.addresses, through.as_ref().and_then(|through| through.instead));
        let context = Context { host, request, addresses, rules, way: &self.way, instead, audiences };
        if let Some(Actual { declared: way, access: Some(settings), is_unresolved, .. }) = &self.actual {
            let declared =
                login::judge(self.facts, &Context { way, audiences: declared_audiences, ..context });
            let is_reached = self.way.links.iter().skip(1).all(|link| link.health.outage.is_none());
            let is_exposed =
                is_reached && !is_unresolved && !passage.is_unrouted && way.is_proxied != Some(false);
            let cloudflare = InCloudflare { settings, required_team, is_exposed };
            return (live::login::judge(self.facts, &context, cloudflare, declared), true);
        }
        let (mut login, mut is_seen) = (login::judge(self.facts, &context), false);
        let is_zone_active = self.way.links.first().is_none_or(|zone| zone.health.outage.is_none());
        for found in &passage.findings {
            let Some(entry) = found.finding.entry.filter(|entry| is_zone_active || *entry == Entry::Public)
            else {
                continue;
            };
            let is_partial =
                entry > Entry::Public && (found.is_opening() || self.way.has_deeper_names(self.host));
            let access = if is_partial { Access::Partial } else { Access::of(entry) };
            (login.entry, login.access, is_seen) = (entry, access, true);
            login.people =
                if access == Access::Public { People::PUBLIC } else { People::unread(login::UNSEEN) };
            if found.is_opening() {
                login.bypassed = Some((found.object.clone(), found.finding.reason, found.message.to_owned()));
            }
        }
        (login, is_seen)
    }

    fn path(&self, passage: &Passage<'_, 'f>) -> Option<Followed> {
        let (Self { facts, way, .. }, Passage { branch, request, .. }) = (self, passage);
        let (mut login, is_seen) = self.login(passage);
        let (worker, has_worker) = worker::link(facts, &self.workers, request, way).unzip();
        let has_worker = has_worker == Some(true);
        let route = request.rule.and_then(|rule| rule.route.clone());
        let worker_route =
            if has_worker { worker.as_ref().and_then(|link| link.object.clone()) } else { None };
        let asked_by = route.or(worker_route).or_else(|| way.asked_by.clone());
        let mut links = way.links.clone();
        links.extend(login.link.take().into_iter().chain(worker));
        let (mut outcome, mut spare_fault) = (Outcome::Leaves, None);
        match &branch.through {
            None if way.origin.is_none() => outcome = Outcome::Unknown,
            None => links.extend(way.origin.clone()),
            Some(_) if has_worker && request.rule.is_none() => {}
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
        for found in passage.findings.iter().filter(|found| !IN_TUNNEL.contains(&found.finding.step)) {
            found.apply(&mut links);
        }
        if self.actual.as_ref().is_some_and(|actual| actual.is_unresolved) {
            outcome = Outcome::Error;
        }
        links.extend(self.unread_routes.clone().map(|health| Link::new(Step::Route, "other routes", health)));
        let is_closed = !has_worker && passage.is_closed();
        if is_closed {
            (login.access, login.entry, login.people) = (Access::Protected, Entry::Nobody, People::DENIED);
            outcome = Outcome::Error;
        }
        let (mut access, mut entry) = (login.access, login.entry);
        if access == Access::Protected && !is_seen && branch.may_serve_more {
            (access, entry) = (Access::Unknown, Entry::Unknown);
        }
        let (path, start) = (request.label.clone(), request.start.clone());
        let admission = std::mem::take(&mut login.admission);
        let (is_exact, end) = (request.is_exact, self.end(passage, has_worker));
        let trace = Trace {
            path,
            access,
            entry,
            people: std::mem::take(&mut login.people),
            outcome,
            links,
            asked_by,
            start,
            is_exact,
            expression: request.expression.map(Box::from),
            end,
            admission,
            login_gap: None,
        };
        let doubt = request.rule.and_then(TracedRule::doubt).cloned();
        Some(Followed { trace, login, has_rule: request.rule.is_some(), is_closed, spare_fault, doubt })
    }

    fn end(&self, passage: &Passage<'_, 'f>, has_worker: bool) -> End {
        let Passage { branch: Branch { through, rules, .. }, request, .. } = passage;
        match (through, passage.served, request.rule) {
            _ if self.way.is_site_address && self.way.origin.is_some() => End::Origin,
            _ if self.actual.as_ref().is_some_and(Actual::leads_nowhere) => End::Unresolved,
            _ if self.way.is_proxied == Some(false) => End::DnsOnly,
            (None, ..) if self.way.origin.is_none() => End::Unknown,
            _ if has_worker => End::Worker,
            (None | Some(Through { instead: Some(_), .. }), ..) => End::Origin,
            _ if passage.is_unrouted => End::Unrouted,
            (Some(through), Served::By(rule), asked) => End::at_live(&through.tunnel, rule, asked),
            (Some(_), Served::Unmatched, _) => End::NoRule,
            (Some(_), Served::Unknown, asked) => {
                asked.or_else(|| rules.first(&request.start)).map_or(End::Unknown, End::at_declared)
            }
        }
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

    fn tunnel_links(&self, through: &Through, passage: &Passage<'_, 'f>) -> Vec<Link> {
        let (Self { facts, way, .. }, Passage { branch: Branch { rules, live_rules, .. }, request, .. }) =
            (self, passage);
        let (tunnel, host) = (&through.tunnel, through.host.as_deref().unwrap_or(self.host));
        let live = self.actual.as_ref().map(|actual| actual.live);
        let actual = self.actual.as_ref();
        let mut links = actual
            .and_then(|actual| live::tunnel::links(facts, actual.live, actual.record, tunnel))
            .unwrap_or_else(|| {
                vec![tunnel::tunnel_link(facts, tunnel), tunnel::connector_link(facts, tunnel)]
            });
        if !is_foreign(tunnel) {
            links[0].health = links[0].health.clone().or_worse(way.sync.clone());
        }
        let is_kept = facts.covering(host).next().is_some_and(|(_, named)| named.is_kept);
        let asked = request.rule.and_then(|rule| Some((rule, rule.route.as_ref()?)));
        match (live.zip(live_rules.as_ref()), passage.served, asked) {
            (_, _, None) if self.unread_routes.is_some() || is_kept => {}
            (Some((live, live_rules)), served, _) => {
                let actual = if let Served::By(rule) = served { Some(rule) } else { None };
                let is_unsynced = way.sync.is_some() || facts.surroundings.is_operator_stopped;
                let arrival =
                    Arrival { tunnel, host, rules, asked: request.rule, live_rules, actual, is_unsynced };
                links.extend(live::tunnel::route_links(facts, live, &arrival));
            }
            _ if is_foreign(tunnel) => {}
            (_, _, Some((rule, route))) => {
                links.extend(tunnel::with_reported_error(rule, tunnel::route_links(facts, rule, route)))
            }
            (_, _, None) => links.push(
                rules
                    .no_route
                    .get_or_init(|| tunnel::no_route(facts, host, tunnel, &rules.all, false))
                    .clone(),
            ),
        }
        if way.is_unwritten || way.is_outdated && rules.all.is_empty() {
            for link in &mut links {
                link.health = link.health.clone().at_most_warning("once the last change is applied: ");
                link.found = None;
            }
        }
        let name = facts.tunnels.get(tunnel).map(|tunnel| &tunnel.name);
        for found in passage.findings.iter().filter(|found| IN_TUNNEL.contains(&found.finding.step)) {
            if way.tunnels.len() == 1 || found.finding.tunnel.as_ref().is_none_or(|own| Some(own) == name) {
                found.apply(&mut links);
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
}
