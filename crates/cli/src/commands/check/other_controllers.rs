//! Reports the published IngressClasses that have a mistake, and the logins that the routes of other controllers ask for in vain.

use std::collections::BTreeSet;

use kinds::Key;
use model::RouteKey;
use routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::types::SERVICE;

use super::groups::Groups;
use super::report::{Report, Verdict};
use crate::cluster::Snapshot;

/// Returns the Ingresses that are published. It goes by the manifests, so that no verdict depends on an Event.
pub(super) fn check(report: &mut Report, snapshot: &Snapshot) -> BTreeSet<Key> {
    let view = snapshot.view();
    let routes = view.exposed.iter().map(|routed| &routed.exposed);
    let published =
        BTreeSet::from_iter(routes.filter(|route| route.is_published).map(|route| route.route.key.key()));
    // Another line has failed for such a list, and what it lacks would look like a mistake.
    let kinds = [INGRESS.kind, INGRESS_CLASS.kind, SERVICE.kind, GATEWAY.kind, HTTP_ROUTE.kind];
    if !kinds.iter().any(|kind| snapshot.unread.contains_key(kind)) {
        let (mut failing, mut doubtful) = (Groups::default(), Groups::default());
        for (class, problem) in &view.class_problems {
            failing.add(INGRESS_CLASS.kind, Key::new("", class), problem.clone(), 0);
        }
        // The Warnings of a published Ingress are reported with those of kflare's own.
        let is_published = |route: &RouteKey| route.kind == INGRESS.kind && published.contains(&route.key());
        for (route, warning) in view.unmet_logins.iter().filter(|(route, _)| !is_published(route)) {
            let groups = if warning.blocks_sync() { &mut failing } else { &mut doubtful };
            groups.add(route.kind, route.key(), format!("{}: {warning}", warning.reason().name()), 0);
        }
        doubtful.report(report, Verdict::Warning);
        failing.report(report, Verdict::Failed);
    }
    published
}
