//! Puts the Warnings that a zone, record or tunnel rule is missing in Cloudflare on their links.
//!
//! The manifests cannot show that a write was refused, so a trace of them would reach its backend.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use model::MemberId;
use model::finding::{Entry, Step};

use crate::causes::{CauseOrder, Causes};
use crate::facts::Facts;
use crate::link::link_at;
use crate::result::Trace;
use crate::state::Health;
use crate::warnings::Warning;

/// What the operator could not write for the routes of one host.
#[derive(Default)]
pub(super) struct Unwritten<'f> {
    /// The outage of each route that has one.
    outages: BTreeMap<&'f MemberId, (&'f Warning, Health)>,
    /// The first of those routes that has no rule of its own. Its outage is one of all requests.
    of_host: Option<&'f MemberId>,
    /// The routes that have a path which is served without its login.
    logins: Vec<(&'f MemberId, &'f Warning)>,
}

/// Whether a route's Warning takes requests for this host down, whatever its rules say.
fn is_outage(warning: &Warning, host: &str, route: RouteAtHost) -> bool {
    let RouteAtHost { has_rule, was_served, is_balanced } = route;
    match warning.finding.step {
        // The zone's link has newer facts, and a load balancer needs no record.
        Step::Zone if warning.reason == Reason::ZoneNotActive => false,
        Step::DNS if is_balanced => false,
        // A new route whose paths belong to other routes uses their record.
        Step::Zone | Step::DNS => warning.is_outage(host, was_served || !has_rule),
        Step::Tunnel => has_rule && warning.is_outage(host, was_served),
        // A Warning at any other step is about a manifest's rule, whose requests are followed.
        _ => false,
    }
}

#[derive(Clone, Copy)]
struct RouteAtHost {
    has_rule: bool,
    was_served: bool,
    is_balanced: bool,
}

impl<'f> Unwritten<'f> {
    /// `with_rule` are the objects that ask for one of the host's requests.
    pub(super) fn of(
        facts: &'f Facts,
        host: &str,
        with_rule: &BTreeSet<&MemberId>,
        is_balanced: bool,
    ) -> Self {
        let mut unwritten = Self::default();
        let Some(named) = facts.hosts.get(host) else { return unwritten };
        let routes =
            named.routes.iter().map(|route| &route.id).chain(named.published.iter().map(|route| &route.id));
        for id in routes.filter(|id| !facts.deleted.contains(id)) {
            let mut warnings = facts.reports(id, host);
            // The problem of a manifest may be only that something could not be read.
            if facts.surroundings.unread.is_empty() {
                warnings.extend(facts.notices(id, host));
            }
            let without_login = warnings.iter().find(|warning| warning.finding.entry == Some(Entry::Public));
            unwritten.logins.extend(without_login.map(|warning| (id, *warning)));
            let route = RouteAtHost {
                has_rule: with_rule.contains(id),
                was_served: facts.was_served(id),
                is_balanced,
            };
            if let Some(warning) = warnings.into_iter().find(|warning| is_outage(warning, host, route)) {
                unwritten.outages.insert(id, (warning, warning.health(host, route.was_served)));
                unwritten.of_host = unwritten.of_host.or((!route.has_rule).then_some(id));
            }
        }
        unwritten
    }

    /// Adds the outage of a request to the link of its step, unless that has one.
    pub(super) fn apply(&self, trace: &mut Trace) {
        let mut routes = trace.asked_by.iter().chain(self.of_host);
        let Some((route, (warning, health))) = routes.find_map(|route| self.outages.get_key_value(route))
        else {
            return;
        };
        let link = link_at(&mut trace.links, warning.finding.step);
        if link.health.outage.is_none() {
            (link.health, link.object) = (health.clone(), Some((*route).clone()));
        }
    }

    /// Adds the routes that are down, and those that lack their login.
    pub(super) fn add_causes(&self, down: &mut Causes<'_>, open: &mut Causes<'_>) {
        for (route, (warning, _)) in &self.outages {
            down.add_in_order(CauseOrder::Unwritten, route, warning.finding.reason, &warning.message);
        }
        for (route, warning) in &self.logins {
            open.add(route, warning.reason, &warning.message);
        }
    }
}

#[cfg(test)]
mod tests {
    use model::finding::{Finding, Scope};

    use super::*;

    #[test]
    fn only_what_cloudflare_lacks_overrules_the_rules() {
        let served = RouteAtHost { has_rule: true, was_served: true, is_balanced: false };
        let new = RouteAtHost { was_served: false, ..served };
        let new_canary = RouteAtHost { has_rule: false, ..new };
        for (reason, route, expected) in [
            (Reason::ZoneNotFound, served, true),
            (Reason::DNSRecordConflict, served, true),
            (Reason::DNSRecordConflict, new_canary, true),
            (Reason::DNSRecordConflict, RouteAtHost { is_balanced: true, ..served }, false),
            (Reason::CloudflareSyncFailed, new, true),
            (Reason::CloudflareSyncFailed, served, false),
            (Reason::CloudflareSyncFailed, new_canary, false),
            (Reason::RuleSkipped, served, false),
            (Reason::BackendUnavailable, new_canary, false),
            (Reason::AccessNotReady, new_canary, false),
        ] {
            let warning =
                Warning { reason, finding: Finding::new(reason, Scope::All), message: String::new() };
            assert_eq!(is_outage(&warning, "host", route), expected, "{reason:?}");
        }
    }
}
