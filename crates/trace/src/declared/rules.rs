//! Adds the rules that the routes of a tunnel ask for, each with the cause if it does not forward.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Reason;
use model::RouteKey;
use model::finding::Finding;
use model::path::{Path, matches_all};
use routing::index::TunnelSource;
use routing::tunnel::rules::assemble;
use routing::types::{Behind, Closure, Exposed, FAILED, Notice, PathOutcome, forwards};
use serde_json::Value;

use crate::facts::{Facts, push};
use crate::resource::WrittenRule;
use crate::rule::{Closed, Doubt, RuleWarnings, TracedRule};
use crate::services::Backend;
use crate::state::{Health, State};
use crate::warnings::Warning;

/// For each route, the hosts, or all for `None`, whose new paths return 503, each with its Warning.
pub(super) type Withheld = BTreeMap<RouteKey, Vec<(Option<String>, Option<Notice>)>>;

pub(super) fn add_notices<'n>(facts: &mut Facts, notices: impl Iterator<Item = (&'n RouteKey, &'n Notice)>) {
    for (route, notice) in notices.filter(|(_, notice)| notice.blocks_sync()) {
        let warning =
            Warning { reason: notice.reason(), finding: notice.finding(), message: notice.to_string() };
        facts.routes.entry(route.member()).or_default().notices.add(warning);
    }
}

/// Explains the rules of one tunnel by what their routes say.
struct Explainer<'e> {
    /// By route, host and path. Only routes with a problem are listed.
    outcomes: BTreeMap<(&'e RouteKey, &'e str, &'e str), Vec<&'e PathOutcome>>,
    /// By route, and then by the URL of an origin or by host.
    doubts: BTreeMap<(&'e RouteKey, &'e str), Doubt>,
    withheld: &'e Withheld,
    /// By route, host and expression.
    behind: BTreeMap<(&'e RouteKey, Option<&'e str>, Option<&'e str>), &'e Behind>,
    /// The hosts that have a rule which forwards.
    served_hosts: BTreeSet<Option<String>>,
}

pub(super) fn add(facts: &mut Facts, all: &[Arc<Exposed>], tunnel: &TunnelSource, withheld: &Withheld) {
    let assembled = assemble(all, &[], &BTreeMap::new(), &facts.backends.cluster_domain);
    add_notices(facts, assembled.notices.iter().map(|(route, notice)| (route, notice)));
    if let Some(known) = facts.tunnels.get_mut(tunnel) {
        (known.has_routes, known.has_known_rules) = (true, true);
    }
    let findings =
        Vec::from_iter(assembled.notices.iter().map(|(route, notice)| (route, notice, notice.finding())));
    let mut explainer = Explainer::new(all, withheld);
    if !explainer.behind.is_empty() {
        let forwarding = assembled.rules.iter().filter(|rule| forwards(&rule.service));
        explainer.served_hosts = forwarding.map(|rule| rule.host.clone()).collect();
    }
    for (route, notice, finding) in
        findings.iter().filter(|(_, notice, _)| notice.reason() == Reason::AccessTokenRefused)
    {
        for host in finding.scope.named() {
            explainer.doubts.entry((route, host)).or_insert_with(|| Doubt::Token(notice.to_string()));
        }
    }
    for (position, assembled) in assembled.rules.into_iter().enumerate() {
        let rule = explainer.rule(facts, tunnel, position, &assembled);
        push(&mut facts.host_mut(&rule.host).rules, rule);
    }
}

impl<'e> Explainer<'e> {
    fn new(all: &'e [Arc<Exposed>], withheld: &'e Withheld) -> Self {
        let (outcomes, doubts, behind, served_hosts) = Default::default();
        let mut explainer = Self { outcomes, doubts, withheld, behind, served_hosts };
        for (route, path) in all.iter().flat_map(|route| route.named().iter().map(move |path| (route, path)))
        {
            let place = (&route.route.key, path.host.as_deref(), path.expression.as_deref());
            explainer.behind.extend(path.behind.as_deref().map(|behind| (place, behind)));
        }
        for Exposed { route, notices, paths, doubts, .. } in all.iter().map(Arc::as_ref) {
            let doubts = doubts
                .iter()
                .map(|(url, advice)| ((&route.key, url.as_str()), Doubt::Protocol(advice.clone())));
            explainer.doubts.extend(doubts);
            if notices.is_empty() && paths.iter().all(|path| matches!(path.outcome, PathOutcome::Leads(_))) {
                continue;
            }
            for path in paths {
                let place = (&route.key, path.host.as_str(), path.path.trim_end_matches('/'));
                explainer.outcomes.entry(place).or_default().push(&path.outcome);
            }
        }
        explainer
    }

    fn rule(
        &self,
        facts: &Facts,
        tunnel: &TunnelSource,
        position: usize,
        assembled: &routing::tunnel::rule::TunnelRule,
    ) -> TracedRule {
        let (host, origin) = (assembled.host.as_deref(), assembled.origin.as_ref());
        let WrittenRule { host, path, service, audiences, .. } = WrittenRule::new(
            host.unwrap_or_default(),
            assembled.path.as_deref(),
            &assembled.service,
            origin.unwrap_or(&Value::Null),
        );
        let mut rule = TracedRule {
            tunnel: tunnel.clone(),
            position,
            route: assembled.route().map(RouteKey::member),
            backend: facts.backends.resolve(&service, tunnel),
            host,
            path,
            service,
            behind: None,
            audiences,
            is_protected: assembled.is_protected,
            warnings: None,
        };
        let Some(route) = assembled.route() else { return rule };
        match self.behind.get(&(route, assembled.host.as_deref(), assembled.path.as_deref())) {
            Some(Behind::Closed(closure)) => {
                rule.backend = Backend::Closed(Box::new(self.closed(closure, assembled)));
            }
            behind if forwards(&rule.service) => {
                if let Some(Behind::Controller(service)) = behind {
                    rule.behind = Some(Box::new(service.clone()));
                }
                self.add_doubts(route, &mut rule);
            }
            _ => self.add_cause(facts, route, &mut rule),
        }
        rule
    }

    /// Judges a rule that is closed for another controller's route. Its host is not down while any other path is served.
    fn closed(&self, closure: &Closure, rule: &routing::tunnel::rule::TunnelRule) -> Health {
        match closure {
            Closure::Unpublished(why) => State::Ok.because(why),
            Closure::Restricted(warning)
                if self.served_hosts.contains(&rule.host) && !matches_all(rule.path.as_deref()) =>
            {
                State::Warning.because(warning)
            }
            Closure::Restricted(warning) | Closure::Taken(warning) => {
                Health::down(Reason::AccessNotReady, warning)
            }
        }
    }

    fn add_doubts(&self, route: &RouteKey, rule: &mut TracedRule) {
        let doubt = [&rule.service, &rule.host]
            .into_iter()
            .find_map(|subject| self.doubts.get(&(route, subject)))
            .cloned();
        let mut withheld = self.withheld.get(route).into_iter().flatten();
        let withheld = withheld
            .find(|(host, _)| !rule.is_protected && host.as_ref().is_none_or(|host| *host == rule.host));
        let closed = withheld.map(|(_, notice)| {
            let why = notice
                .as_ref()
                .map_or("requests return 503 until its login exists".to_owned(), Notice::to_string);
            Closed::IfNew(Health::down(Reason::AccessNotReady, why))
        });
        if doubt.is_some() || closed.is_some() {
            rule.warnings = Some(Box::new(RuleWarnings { harmless: None, doubt, closed }));
        }
    }

    /// Explains a rule that cloudflared answers itself, unless it only waits for its login.
    fn add_cause(&self, facts: &Facts, route: &RouteKey, rule: &mut TracedRule) {
        let Backend::Status(status) = &rule.backend else { return };
        let path = Path::of_expression(rule.path.as_deref()).text;
        let outcomes = self.outcomes.get(&(route, &rule.host, path.trim_end_matches('/')));
        let failure = match outcomes {
            Some(outcomes) => outcomes.iter().find_map(|outcome| failure(outcome, &rule.service, route)),
            // A default backend, and the rule that closes an invalid expression, have no path of the manifest.
            None => {
                const CAUSES: [Reason; 4] = [
                    Reason::BackendUnavailable,
                    Reason::PathRefused,
                    Reason::RuleSkipped,
                    Reason::AccessNotReady,
                ];
                let notices = facts.notices(&route.member(), &rule.host);
                let notice = notices.into_iter().rfind(|notice| {
                    // The closed rule of a protected route is explained by its login.
                    CAUSES.contains(&notice.reason)
                        && !(notice.reason == Reason::AccessNotReady && rule.is_protected)
                });
                let is_cause =
                    |notice: &&Warning| notice.reason != Reason::RuleSkipped || rule.service == FAILED;
                notice.filter(is_cause).map(|notice| Health::down(notice.reason, &notice.message))
            }
        };
        if let Some(health) = failure {
            rule.backend = Backend::Failing(status.clone(), Box::new(health));
            return;
        }
        // In a shared tunnel, visitors meet the peer's rule, which has the login that this cluster lacks.
        let of_peer = Finding::of_rule_of_peer(&rule.host, rule.path.as_deref());
        let reports = facts.reports(&route.member(), &rule.host);
        let Some(report) = reports.iter().find(|report| report.finding == of_peer) else { return };
        if let Some(PathOutcome::Leads(url)) = outcomes.and_then(|outcomes| outcomes.first()) {
            rule.backend = facts.backends.resolve(url, &rule.tunnel);
        }
        rule.warnings.get_or_insert_default().closed =
            Some(Closed::ForLogin(State::Warning.because(&report.message)));
    }
}

/// Returns the outage of a path, if it is one for which a rule gets this `service`.
fn failure(outcome: &PathOutcome, service: &str, route: &RouteKey) -> Option<Health> {
    let (reason, why) = match (outcome, service == FAILED) {
        (PathOutcome::Dropped(why), true) => {
            return Some(Health::down(Reason::RuleSkipped, format!("{}: {why}", route.member())));
        }
        (PathOutcome::Failed(why), true) | (PathOutcome::Unknown(why), false) => {
            (Reason::BackendUnavailable, why.clone())
        }
        (PathOutcome::Unavailable(why), false) => (Reason::BackendUnavailable, why.to_string()),
        (PathOutcome::Refused(why), false) => (Reason::PathRefused, why.clone()),
        _ => return None,
    };
    Some(Health::down(reason, format!("{why}; correct the {} or the Service", route.kind)))
}
