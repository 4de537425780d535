//! Gives each rule what the Warnings about its host's routes mean for its requests.

use std::collections::BTreeMap;

use kinds::Reason;
use kinds::names::routing::CONFIGURATION_KIND;
use model::MemberId;
use model::finding::{Impact, Scope, Step};

use crate::facts::{Facts, HostFacts};
use crate::rule::{Closed, TracedRule};
use crate::services::Backend;
use crate::state::{Health, State};
use crate::warnings::Warning;

/// The steps at which a Warning says that a rule answers with an error.
const CLOSING: [Step; 2] = [Step::Access, Step::Service];

const NO_LOGIN: &str =
    "requests return 503 until the route's login exists; if that lasts, see the route's Events";

const LOGIN_PAUSED: &str =
    "the route is paused, so it gets no login, and its earlier rules may still be public; resume it";

pub(super) fn attach(facts: &mut Facts) {
    let mut hosts = std::mem::take(&mut facts.hosts);
    for named in hosts.values_mut() {
        attach_at_host(facts, named);
    }
    facts.hosts = hosts;
}

fn attach_at_host(facts: &Facts, named: &mut HostFacts) {
    let Some(host) = named.rules.first().map(|rule| rule.host.clone()) else { return };
    let of_host = first_notice(facts, named, &host);
    let has_several_tunnels = named.routes.windows(2).any(|pair| pair[0].tunnel != pair[1].tunnel);
    let mut by_route = BTreeMap::new();
    for rule in &mut named.rules {
        let Some(route) = rule.route.as_ref() else { continue };
        let own = by_route.entry(route.clone()).or_insert_with(|| OfRoute::new(facts, route, &host));
        let harmless = own.unapplied.clone().or_else(|| {
            let (other, why) = match &of_host {
                Some((other, why)) => (other, why.as_str()),
                None if has_several_tunnels => {
                    let other = named
                        .routes
                        .iter()
                        .find(|other| other.tunnel != rule.tunnel && other.id != *route)?;
                    (
                        &other.id,
                        "it gets no requests, because DNS points at this tunnel; use one class for the host",
                    )
                }
                None => return None,
            };
            Some(State::Warning.because(if other == route {
                why.to_owned()
            } else {
                format!("{other}: {why}")
            }))
        });
        let closed = if route.kind == CONFIGURATION_KIND { None } else { own.closing(rule) };
        if harmless.is_some() || closed.is_some() {
            let warnings = rule.warnings.get_or_insert_default();
            (warnings.harmless, warnings.closed) = (harmless, closed.or(warnings.closed.take()));
        }
    }
}

/// Returns the first problem in the manifests of a host's routes, with its route. One that has lost its paths has no link of its own.
fn first_notice(facts: &Facts, named: &HostFacts, host: &str) -> Option<(MemberId, String)> {
    let is_shown = named.rules.iter().any(|rule| {
        matches!(rule.backend, Backend::Failing(..) | Backend::Closed(_) | Backend::Status(_))
            && rule.serves()
    });
    let mut all = named
        .routes
        .iter()
        .flat_map(|route| facts.notices(&route.id, host).into_iter().map(move |notice| (route, notice)));
    // The link of a rule that answers with an error has such a notice already.
    let (route, notice) = all.find(|(_, notice)| !(is_shown && CLOSING.contains(&notice.finding.step)))?;
    Some((route.id.clone(), notice.message.clone()))
}

/// What the Warnings about one route say about one host.
struct OfRoute {
    /// An edit that only the operator knows to hold back, such as one that names a file that cloudflared lacks.
    unapplied: Option<Health>,
    /// Why its manifest closes the rules that lack their login.
    without_login: Option<Health>,
    /// An error that the operator reports of its rules.
    reported: Option<Health>,
    /// The same, if its manifest has no such cause, as when the write of a fix was refused.
    only_reported: Option<Health>,
}

impl OfRoute {
    fn new(facts: &Facts, route: &MemberId, host: &str) -> Self {
        let (notices, reports) = (facts.notices(route, host), facts.reports(route, host));
        let health = |report: &&Warning| report.health(host, true);
        let is_unapplied = |report: &&&Warning| {
            // Only the operator knows that a host's login differs from its annotation.
            let is_about_login = report.reason == Reason::AnnotationNotEnforced
                && matches!(report.finding.scope, Scope::Hosts(_));
            is_about_login || report.finding.step == Step::Route && report.finding.impact == Impact::Unapplied
        };
        let errors = || {
            reports.iter().filter(|report| {
                CLOSING.contains(&report.finding.step) && report.finding.impact == Impact::Error
            })
        };
        // A notice may only mean that something could not be read.
        let is_in_manifest = |reason: Reason| {
            facts.surroundings.unread.is_empty() && notices.iter().any(|notice| notice.reason == reason)
        };
        let only_reported = [Reason::AccessNotReady, Reason::BackendUnavailable]
            .into_iter()
            .filter(|reason| !is_in_manifest(*reason))
            // An error about one path has a rule of its own, and leaves the others alone.
            .find_map(|reason| {
                errors().find(|report| report.reason == reason && report.finding.path.is_none())
            });
        let without_login = if facts.deleted.contains(route) {
            // A deleted route gets no notice, but its rule is closed all the same.
            Some(State::Warning.because("requests return 503, because the route lacks its application"))
        } else if facts.closed_logins.contains(&(route.clone(), host.to_owned())) {
            // Only the operator knows the cause.
            let report = errors().find(|report| report.reason == Reason::AccessNotReady);
            let cause = if facts.paused.contains(route) { LOGIN_PAUSED } else { NO_LOGIN };
            let why = report.map_or(cause, |report| &report.message);
            Some(Health::down(Reason::AccessNotReady, why))
        } else {
            let notice = notices.iter().find(|notice| notice.reason == Reason::AccessNotReady);
            notice.map(|notice| Health::down(Reason::AccessNotReady, &notice.message))
        };
        Self {
            unapplied: reports.iter().find(is_unapplied).map(health),
            without_login,
            reported: errors().next().map(health),
            only_reported: only_reported.map(health),
        }
    }

    /// Returns why one of the route's rules answers with an error, unless the rule knows that already.
    fn closing(&self, rule: &TracedRule) -> Option<Closed> {
        let lacks_login = rule.is_protected && rule.audiences.is_none();
        let for_login = self.without_login.clone().map(Closed::ForLogin);
        match (&rule.backend, rule.closed()) {
            (_, Some(Closed::ForLogin(_))) | (Backend::Closed(_), _) => None,
            (Backend::Status(_), _) => for_login.or_else(|| self.reported.clone().map(Closed::InCloudflare)),
            _ if lacks_login && for_login.is_some() => for_login,
            _ => self.only_reported.clone().map(Closed::InCloudflare),
        }
    }
}
