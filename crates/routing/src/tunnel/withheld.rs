//! Closes the paths that would become public although their route relies on a restriction that is not in effect. A path
//! that the tunnel already serves to anyone stays, so that an upgrade or a rebuild closes nothing, unless its route
//! has got the restriction since.

use std::sync::Arc;

use model::RouteKey;
use serde_json::Value;

use super::live::{LiveRule, RuleOfPath};
use crate::types::{
    DefaultBackend, Exposed, Exposure, Notice, OriginSettings, RouteState, UNAVAILABLE, forwards,
};

/// The hostname of an origin URL.
fn backend(service: &str) -> Option<&str> {
    service.split_once("://")?.1.split(':').next()
}

/// Returns the routes with those paths closed, and adds their Warnings.
pub(super) fn closed(
    all: &[Arc<Exposed>],
    live: &[Value],
    notices: &mut Vec<(RouteKey, Notice)>,
) -> Vec<Arc<Exposed>> {
    for one in all.iter().filter(|one| !one.is_elsewhere) {
        let of_others = one.named().iter().filter_map(Exposure::closure_warning);
        notices.extend(of_others.map(|notice| (one.route.key.clone(), notice.clone())));
    }
    let mut all = all.to_vec();
    for one in all.iter_mut().filter(|one| !one.withheld.is_empty() && one.standing == RouteState::Served) {
        let Exposed { route, withheld, has_added_restriction, exposures, catch_all, .. } = Arc::make_mut(one);
        for (host, notice) in &*withheld {
            let staying = if host.is_none() && *has_added_restriction { &[] } else { live };
            let open = || {
                staying.iter().map(LiveRule::read).filter(|rule| forwards(rule.service) && !rule.has_check())
            };
            let mut has_closed = false;
            for path in exposures.iter_mut().filter(|path| host.is_none() || *host == path.host) {
                // A restriction of the route is one of its Service, which another public one does not lift.
                let is_served = |rule: LiveRule<'_>| {
                    (rule.is_of(path) || path.is_default && rule.is_last())
                        && (host.is_some() || backend(rule.service) == backend(&path.service))
                };
                if forwards(&path.service) && !path.is_protected && !open().any(is_served) {
                    (path.service, path.origin, has_closed) =
                        (UNAVAILABLE.to_owned(), OriginSettings::none(), true);
                }
            }
            let is_new = |last: &&mut DefaultBackend| {
                forwards(&last.service)
                    && !open().any(|rule| rule.is_last() && backend(rule.service) == backend(&last.service))
            };
            if let Some(last) = catch_all.as_deref_mut().filter(|_| host.is_none()).filter(is_new) {
                (last.service, last.origin, has_closed) =
                    (UNAVAILABLE.to_owned(), OriginSettings::none(), true);
            }
            notices.extend(notice.clone().filter(|_| has_closed).map(|notice| (route.key.clone(), notice)));
        }
    }
    all
}
