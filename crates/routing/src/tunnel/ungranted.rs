//! Closes the paths that lead to a tenant's ExternalName Service without a grant. A live rule with the same target stays, so
//! that naming the trusted namespaces takes no host down.

use std::sync::Arc;

use kinds::Reason;
use model::RouteKey;
use model::finding::Scope;
use serde_json::Value;

use super::live::{LiveRule, RuleOfPath};
use crate::source::gateway::objects::HTTP_ROUTE;
use crate::types::{Exposed, FAILED, Notice, OriginSettings, RouteState, Severity, UNAVAILABLE, Ungranted};

/// Closes those paths in `all`, and adds the Warnings.
pub(super) fn close(all: &mut [Arc<Exposed>], live: &[Value], notices: &mut Vec<(RouteKey, Notice)>) {
    for one in
        all.iter_mut().filter(|one| one.ungranted().next().is_some() && one.standing == RouteState::Served)
    {
        let Exposed { route, restrictions: Some(restrictions), exposures, catch_all, .. } =
            Arc::make_mut(one)
        else {
            continue;
        };
        let closed = closed_service(&route.key);
        let leading_to = |service: &str| {
            Vec::from_iter(live.iter().map(LiveRule::read).filter(|rule| rule.service == service))
        };
        let mut report = |host: Option<&str>, ungranted: &Ungranted, stays: bool| {
            let warning = (route.key.clone(), warning(host, ungranted, stays));
            if !notices.contains(&warning) {
                notices.push(warning);
            }
        };
        for path in exposures.iter_mut() {
            let Some(ungranted) = restrictions.ungranted.get(&path.service) else { continue };
            // A rule that loses its login is no longer the same.
            let is_same = |rule: &LiveRule<'_>| rule.is_of(path) && (path.is_protected || !rule.has_check());
            let stays = !ungranted.is_foreign && leading_to(&path.service).iter().any(is_same);
            report(path.host.as_deref(), ungranted, stays);
            if !stays {
                (path.service, path.origin) = (closed.to_owned(), OriginSettings::none());
            }
        }
        if let Some(last) = catch_all
            && let Some(ungranted) = restrictions.ungranted.get(&last.service)
        {
            let stays = !ungranted.is_foreign && leading_to(&last.service).iter().any(LiveRule::is_last);
            report(None, ungranted, stays);
            if !stays {
                (last.service, last.origin) = (closed.to_owned(), OriginSettings::none());
            }
        }
    }
}

/// Closes those paths of the hosts that the operator has reported, for a reader that has no live rules.
pub fn close_reported(route: &mut Exposed, is_reported: impl Fn(&str) -> bool) {
    let Some(restrictions) = &route.restrictions else { return };
    let closed = closed_service(&route.route.key);
    for path in &mut route.exposures {
        if restrictions.ungranted.contains_key(&path.service)
            && is_reported(path.host.as_deref().unwrap_or_default())
        {
            (path.service, path.origin) = (closed.to_owned(), OriginSettings::none());
        }
    }
    if let Some(last) = &mut route.catch_all
        && restrictions.ungranted.contains_key(&last.service)
        && is_reported("")
    {
        (last.service, last.origin) = (closed.to_owned(), OriginSettings::none());
    }
}

fn closed_service(route: &RouteKey) -> &'static str {
    if route.kind == HTTP_ROUTE.kind { FAILED } else { UNAVAILABLE }
}

fn warning(host: Option<&str>, ungranted: &Ungranted, stays: bool) -> Notice {
    let (scope, subject) = match host {
        Some(host) => (Scope::host(host), format!("host {host:?}")),
        None => (Scope::All, "a rule without a host".to_owned()),
    };
    if stays {
        let text = format!("{subject} keeps its backend, which would be refused if it were new: {ungranted}");
        Notice::of_source(Severity::Advisory, Reason::NamespaceNotAllowed, scope, text)
    } else {
        let text = format!("{subject} does not reach its backend: {ungranted}");
        Notice::of_source(Severity::Blocking, Reason::BackendUnavailable, scope, text)
    }
}
