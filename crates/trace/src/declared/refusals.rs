//! Takes from the Ingresses the paths that `--host-ownership=routes` refuses. Which paths are new depends on the live rules,
//! so the operator's Warnings decide.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Reason;
use model::finding::Impact;
use model::{Event, MemberId};
use routing::index::view::RoutingView;
use routing::types::{Notice, Severity};

pub(super) fn apply(view: &mut RoutingView, reports: &[(MemberId, Vec<Event>, bool)]) {
    if view.shared_hosts.is_empty() && view.customer_hosts.is_empty() {
        return;
    }
    let reports = BTreeMap::from_iter(reports.iter().map(|(route, events, _)| (route, events)));
    let mut denied = BTreeSet::new();
    for route in view.exposed.iter_mut().map(|routed| &mut routed.exposed) {
        let events = reports.get(&route.route.key.member()).copied().into_iter().flatten();
        for event in events.filter(|event| event.reason == Reason::HostNotAllowed) {
            let Some(finding) = event.finding.as_ref().filter(|finding| finding.impact != Impact::Advice)
            else {
                continue;
            };
            let is_contested = |host: &&String| {
                view.shared_hosts.contains_key(*host) || view.customer_hosts.contains_key(*host)
            };
            let Some(host) = finding.scope.named().iter().find(is_contested) else {
                continue;
            };
            let route = Arc::make_mut(route);
            let notice =
                Notice::OfSource(Severity::Blocking, event.reason, event.note.clone(), finding.clone());
            if let Some(refused) = &finding.path {
                let count = route.exposures.len();
                route.exposures.retain(|path| path.host.as_ref() != Some(host) || path.path.text != *refused);
                // The operator's own view has the notice already.
                if route.exposures.len() < count {
                    route.notices.push(notice);
                }
            } else {
                route.deny_hosts(|name, _| (name == host).then(|| notice.clone()));
                denied.insert((host, route.route.key.clone()));
            }
        }
    }
    view.unshared.retain(|entry| {
        [&entry.guest, &entry.holder].into_iter().all(|route| !denied.contains(&(&entry.host, route.clone())))
    });
}
