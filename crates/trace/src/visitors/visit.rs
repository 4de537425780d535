//! Reduces the traces of one host, at one moment, to what a visitor gets and who may enter.

use std::collections::{BTreeMap, BTreeSet};

use kinds::cloudflared::error_status;
use kinds::names::routing::GATEWAY_KIND;
use kinds::{Key, Reason};
use model::MemberId;
use model::finding::{Entry, Step};
use model::path::{Path, PathKind};
use routing::source::DeclaredPath;

use super::place::{Place, UNNAMED};
use crate::end::{End, MatchedRule};
use crate::facts::{Facts, PublishedRoute, is_foreign};
use crate::follow::Follower;
use crate::link::Link;
use crate::live::Live;
use crate::live::planned::Resolution;
use crate::result::{Access, Outcome, Trace};
use crate::rule::{Asks, TracedRule, Unserved};
use crate::services::Backend;

/// Each example of a regular expression is tried against all others, so those of a host with more are taken by their start.
const EXPRESSIONS_MAX: usize = 32;

/// The outages of a host that was served, and whose objects were then changed in Cloudflare.
const DRIFT: [Reason; 3] = [Reason::RecordChanged, Reason::RuleChanged, Reason::BalancerChanged];

/// The cluster and Cloudflare at one time.
#[derive(Clone, Copy)]
pub struct Moment<'m> {
    /// What the cluster declares.
    pub facts: &'m Facts,
    /// What Cloudflare has.
    pub live: &'m Live,
}

impl<'m> Moment<'m> {
    pub(super) fn refusal(self, host: &str) -> Option<&'m str> {
        self.facts.hosts.get(host)?.refusal.as_deref()
    }

    /// Whether a route of another controller names a host.
    pub(super) fn has_foreign_route(self, host: &str) -> bool {
        let mut unserved = self.facts.hosts.get(host).into_iter().flat_map(|named| &named.unserved);
        unserved.any(|route| route.asks == Asks::Nothing)
    }

    /// Whether a host has yet to be published, in contrast to one that fails or was changed in Cloudflare.
    pub(super) fn has_yet_to_serve(self, host: &str) -> bool {
        let visits = Visits::new(self, host);
        let mut all = visits.places().into_iter().filter_map(|place| visits.at(&place, None));
        all.all(|visit| [Gets::Missing, Gets::Unpublished, Gets::Nothing].contains(&visit.gets))
    }

    pub(super) fn lists(self, host: &str) -> bool {
        self.facts.hosts.get(host).is_some_and(|named| named.is_listed)
    }
}

/// What a visitor who may enter gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gets {
    Answer,
    /// It was published, but fails.
    Error,
    /// Cloudflare has no record for it, or no rule that kflare could write, which is an outage.
    Missing,
    /// The same, and a route asks for it, but nothing asks for its record.
    Unpublished,
    /// It is not served, and nothing asks for it.
    Nothing,
    /// An address that the internet does not reach.
    PrivateAddress,
    Unknown,
}

/// What serves a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Server {
    /// The route, record or custom domain.
    pub(super) object: Option<MemberId>,
    /// The rule's `service`, if a tunnel's rule takes the request.
    pub(super) url: Option<String>,
    pub(super) service: Option<Key>,
    /// The Service of the controller that passes the request to `service`, if its class is published.
    pub(super) controller: Option<Key>,
    /// Whether a wildcard takes the request, because nothing names its host.
    pub(super) is_wildcard: bool,
    pub(super) is_worker: bool,
}

impl Server {
    /// Whether a list has sent the request to the same controller, which therefore has chosen the same backend.
    pub(super) fn follows_list(&self, before: &Self) -> bool {
        self.controller.is_some() && self.controller == before.service
    }
}

/// One request at one moment.
#[derive(Clone, Debug)]
pub(super) struct Visit {
    pub(super) gets: Gets,
    /// Whether a manifest asks for it.
    pub(super) is_asked: bool,
    pub(super) is_proxied: bool,
    /// Whether its rule is closed, or refuses its token, so that strangers stay out whatever Access does.
    pub(super) is_closed: bool,
    /// Whether a record that no manifest asks for leads it away from its route.
    pub(super) is_diverted: bool,
    pub(super) has_login: bool,
    pub(super) entry: Entry,
    pub(super) access: Access,
    /// Why it has that entry, if an application explains it.
    pub(super) admission: Option<String>,
    /// Names the addresses at which strangers get the same without its login.
    pub(super) login_gap: Option<String>,
    pub(super) server: Server,
    /// Why it fails, or is not known.
    pub(super) cause: String,
}

/// The requests of one host at one moment.
pub(super) struct Visits<'m> {
    moment: Moment<'m>,
    host: &'m str,
    follower: Follower<'m>,
    /// The worst trace of each place that a manifest names.
    traces: BTreeMap<Place, Trace>,
    /// The paths that stand for its regular expressions.
    examples: BTreeSet<Place>,
    /// Each open expression that has examples: its start, its trace and those examples.
    open_expressions: Vec<(Place, Trace, Vec<Place>)>,
}

impl<'m> Visits<'m> {
    pub(super) fn new(moment: Moment<'m>, host: &'m str) -> Self {
        let (follower, whole) = Follower::start(moment.facts, Some(moment.live), host);
        let (mut traces, mut examples) = (BTreeMap::<Place, Trace>::new(), BTreeSet::new());
        let mut open_expressions = Vec::new();
        let expressions = whole.paths.iter().filter(|trace| trace.expression.is_some()).count();
        let rank = |trace: &Trace| (fails(trace), trace.expression.is_some());
        let is_open = |trace: &Trace| trace.entry < Entry::Login;
        for trace in whole.paths.into_iter().filter(|trace| !trace.start.is_empty()) {
            let place = Place::new(&trace.start, trace.is_exact);
            let own = match &trace.expression {
                Some(expression) if expressions <= EXPRESSIONS_MAX => place.examples(expression),
                _ => Vec::new(),
            };
            // Logins may cover all examples of an expression, and leave its other paths open.
            let stands_for_all =
                |example: &Place| !is_open(&trace) || follower.at(&example.start).paths.iter().any(is_open);
            if own.iter().any(stands_for_all) {
                examples.extend(own.clone());
                if is_open(&trace) {
                    open_expressions.push((place, trace, own));
                }
            } else if traces.get(&place).is_none_or(|known| rank(&trace) > rank(known)) {
                traces.insert(place, trace);
            }
        }
        Self { moment, host, follower, traces, examples, open_expressions }
    }

    /// Also follows the start of each open expression whose examples other routes had made public already. Those say nothing
    /// about its other paths.
    pub(super) fn compared_with(mut self, old: &Self) -> Self {
        let former = BTreeSet::from_iter(old.examples.iter().map(|example| &example.start));
        let was_open = |example: &Place| {
            let visit = old.at(example, None);
            !former.contains(&example.start)
                && visit.is_some_and(|visit| visit.gets == Gets::Answer && visit.entry < Entry::Login)
        };
        for (place, trace, examples) in std::mem::take(&mut self.open_expressions) {
            if examples.iter().all(was_open) {
                self.traces.entry(place).or_insert(trace);
            }
        }
        self
    }

    /// The places that manifests name, also behind a published Gateway.
    pub(super) fn places(&self) -> BTreeSet<Place> {
        let paths = self.published(self.host).flat_map(|route| &route.paths);
        let behind_gateway = paths.map(|path| Place::new(&path.start, path.kind == PathKind::Exact));
        self.traces.keys().chain(&self.examples).cloned().chain(behind_gateway).collect()
    }

    /// Returns `None` if only enrolled devices reach the host. If another rule takes the request, a refused route makes it fail
    /// only if that is its `former` one.
    pub(super) fn at(&self, place: &Place, former: Option<&MemberId>) -> Option<Visit> {
        // The path of an application may meet an exact rule, which serves nothing below it.
        let serves_place = |trace: &&Trace| match &trace.end {
            End::Rule(rule) => {
                place.is_exact || Path::of_expression(rule.path.as_deref()).kind != PathKind::Exact
            }
            end => *end != End::Unrouted,
        };
        if let Some(trace) = self.named(place).filter(serves_place) {
            return Some(self.visit(place, trace, true));
        }
        let traces =
            self.follower.at(&place.sample()).paths.into_iter().filter(|trace| !trace.start.is_empty());
        let mut trace = traces.min_by_key(|trace| !fails(trace))?;
        let is_of_route =
            |link: &Link| link.step == Step::Route && link.object.is_some() && link.health.outage.is_some();
        let has_rule =
            matches!(&trace.end, End::Rule(rule) if rule.declared.is_some() && status(rule).is_none());
        if has_rule {
            let former = if self.examples.contains(place) { None } else { former };
            trace.links.retain(|link| link.object.as_ref() == former || !self.is_of_refused_route(link));
        }
        let is_asked = has_rule || self.examples.contains(place) || trace.links.iter().any(is_of_route);
        Some(self.visit(place, &trace, is_asked))
    }

    fn is_of_refused_route(&self, link: &Link) -> bool {
        let mut all = self.moment.facts.covering(self.host).take(1).flat_map(|(_, named)| &named.unserved);
        all.any(|Unserved { link: own, asks }| {
            matches!(asks, Asks::Paths(_))
                && (own.step, &own.object, own.health.outage) == (link.step, &link.object, link.health.outage)
        })
    }

    /// Returns the trace of a place that a manifest names. With a login, the expression `/api` has its place at `/api` and not
    /// at `/api~`, because it then asks only for what that login covers.
    fn named(&self, place: &Place) -> Option<&Trace> {
        self.traces.get(place).or_else(|| {
            let trace = self.traces.get(&Place::new(place.start.strip_suffix(UNNAMED)?, place.is_exact))?;
            trace.expression.as_ref().and(Some(trace))
        })
    }

    fn published(&self, host: &str) -> impl Iterator<Item = &'m PublishedRoute> + use<'m> {
        self.moment.facts.hosts.get(host).into_iter().flat_map(|named| &named.published).map(|route| &**route)
    }

    fn visit(&self, place: &Place, trace: &Trace, is_asked: bool) -> Visit {
        let outages = || trace.links.iter().filter(|link| link.health.outage.is_some());
        // What the manifests say is the cause, and what Cloudflare then lacks only follows from it.
        let cause = outages().min_by_key(|link| link.found.is_some() && link.step != Step::Access);
        let server = self.server(place, trace);
        let closes = |reason: Reason| [Reason::AccessNotReady, Reason::AccessTokenRefused].contains(&reason);
        Visit {
            gets: if server.is_some() { self.gets(trace, is_asked) } else { Gets::Nothing },
            is_asked,
            is_proxied: trace.end != End::DnsOnly,
            is_closed: self.awaits_login(trace)
                || outages().any(|link| link.health.outage.is_some_and(closes)),
            is_diverted: [End::DnsOnly, End::Origin].contains(&trace.end)
                && cause.is_some_and(|link| link.step == Step::DNS),
            has_login: trace.links.iter().any(|link| link.step == Step::Access),
            entry: trace.entry,
            access: trace.own_access(),
            login_gap: trace.login_gap.as_ref().map(|gap| gap.message.clone()),
            admission: (!trace.admission.is_empty()).then(|| trace.admission.clone()),
            server: server.unwrap_or_default(),
            cause: match (cause, &trace.end, &trace.asked_by) {
                (Some(link), ..) => {
                    link.found.as_ref().map_or_else(|| link.cause(), |found| found.message.clone())
                }
                (None, End::Unresolved, Some(route)) => {
                    format!("its name does not resolve, although {route} asks for it")
                }
                (None, End::Unresolved, None) => "its name does not resolve".to_owned(),
                (None, End::Unknown, _) => {
                    "the records or the tunnel rules on its way are not known".to_owned()
                }
                (None, ..) => "the tunnel has no rule for it".to_owned(),
            },
        }
    }

    fn gets(&self, trace: &Trace, is_asked: bool) -> Gets {
        let Moment { facts, live } = self.moment;
        if facts.is_site_address(self.host) {
            return if trace.end == End::Origin { Gets::Answer } else { Gets::Nothing };
        }
        // A pending custom hostname gets its visitors as soon as the customer acts, and no later plan would show that.
        let outages = trace.links.iter().filter_map(|link| link.health.outage);
        let mut outages = outages.filter(|reason| *reason != Reason::PendingValidation).peekable();
        let is_failing = outages.peek().is_some();
        let is_absent = match &trace.end {
            End::Unresolved | End::NoRule | End::Unrouted => true,
            // kflare closes a rule with a 5xx status.
            End::Rule(rule) => status(rule).is_some_and(|status| status.starts_with('4') || !is_failing),
            End::Unknown => live.has_no_zones() && !self.moment.lists(self.host),
            End::DnsOnly | End::Origin | End::Worker => false,
        };
        let domains = facts.hosts.get(self.host).map_or(&[][..], |named| &named.domains);
        let is_disabled = !domains.is_empty() && domains.iter().all(|domain| domain.is_disabled);
        // No manifest says whether a host from the dashboard is still wanted.
        let is_wanted = trace.asked_by.is_some() && trace.end == End::Unresolved
            || !self.moment.lists(self.host) && trace.end != End::Unknown;
        match &trace.end {
            _ if is_asked && self.awaits_login(trace) => Gets::Error,
            _ if is_absent && !is_asked || is_disabled => Gets::Nothing,
            _ if is_absent && outages.any(|reason| DRIFT.contains(&reason)) => Gets::Error,
            _ if is_absent && is_failing => Gets::Missing,
            _ if is_absent && is_wanted => Gets::Unpublished,
            _ if is_absent => Gets::Nothing,
            // Such a rule may be waiting for somebody to remove its authentication filter.
            _ if outages.any(|reason| reason == Reason::RuleSkipped) => Gets::Missing,
            _ if is_failing => Gets::Error,
            End::DnsOnly if live.resolution(self.host) == Resolution::Private => Gets::PrivateAddress,
            End::Unknown => Gets::Unknown,
            _ => Gets::Answer,
        }
    }

    /// The manifests' rule for the requests that a rule takes.
    fn declared(&self, rule: &MatchedRule) -> Option<&'m TracedRule> {
        let ((_, position), rules) =
            (rule.declared.as_ref()?, &self.moment.facts.hosts.get(&rule.host)?.rules);
        rules.iter().find(|own| own.position == *position && own.tunnel == rule.tunnel)
    }

    /// Whether a request meets the 503 of a route that waits for its login.
    fn awaits_login(&self, trace: &Trace) -> bool {
        let End::Rule(rule) = &trace.end else { return false };
        trace.entry != Entry::Nobody
            && status(rule) == Some("503")
            && trace.links.iter().all(|link| link.health.outage.is_none())
            && self.declared(rule).is_some_and(|declared| declared.is_protected)
    }

    /// Returns `None` if a published Gateway has no route for the request.
    fn server(&self, place: &Place, trace: &Trace) -> Option<Server> {
        let Moment { facts, live } = self.moment;
        let End::Rule(rule) = &trace.end else {
            let is_wildcard = live.is_below_wildcard(self.host);
            let is_worker = trace.end == End::Worker;
            return Some(Server {
                object: trace.asked_by.clone(),
                is_wildcard,
                is_worker,
                ..Server::default()
            });
        };
        let object = rule.declared.as_ref().map(|(route, _)| route.clone());
        let service = match facts.backends.resolve(&rule.service, &rule.tunnel) {
            Backend::Service(key, _) if !is_foreign(&rule.tunnel) => Some(key),
            _ => None,
        };
        let behind = self.declared(rule).and_then(|declared| declared.behind.as_deref().cloned());
        let (service, controller) = if behind.is_some() { (behind, service) } else { (service, None) };
        let server = Server {
            object,
            url: Some(rule.service.clone()),
            service,
            controller,
            is_wildcard: rule.host != self.host,
            is_worker: false,
        };
        let mut paths = self
            .published(&rule.host)
            .flat_map(|route| route.paths.iter().map(move |path| (route, path)))
            .peekable();
        if server.object.as_ref().is_none_or(|object| object.kind != GATEWAY_KIND) || paths.peek().is_none() {
            return Some(server);
        }
        let (sample, rank) =
            (place.sample(), |path: &DeclaredPath| (path.kind == PathKind::Exact, path.start.len()));
        let (route, path) =
            paths.filter(|(_, path)| path.covers(&sample)).max_by_key(|(_, path)| rank(path))?;
        let service = path.services.first().map(|(key, _)| key.clone());
        Some(Server { object: Some(route.id.clone()), service, ..server })
    }
}

fn fails(trace: &Trace) -> bool {
    trace.outcome == Outcome::Error
}

/// Returns the status of a rule that only answers with an error.
fn status(rule: &MatchedRule) -> Option<&str> {
    error_status(&rule.service)
}
