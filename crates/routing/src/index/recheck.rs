//! Reads the rules and records of a route again when its `kflare.dev/reconcile-at` gets a new value.
//!
//! Other edits list a zone only if they change what it should hold.

use std::collections::BTreeSet;

use kinds::names::RECONCILE_AT;
use kinds::names::gateway::PUBLISH_THROUGH;
use kinds::{Key, Resource};
use model::Projection;
use model::dns::zone::zone_of;

use super::Index;
use super::view::RoutingView;
use crate::source::RouteSource;
use crate::source::gateway::GATEWAYS;
use crate::source::gateway::objects::GATEWAY;
use crate::types::Wakes;

impl Index {
    /// Whether this version of an object has another value than the cached one.
    pub(super) fn asks_for_recheck(&self, kind: &str, object: &Resource) -> bool {
        let Some(value) = object.annotation(RECONCILE_AT) else { return false };
        self.object(kind, &object.key()).is_some_and(|cached| cached.annotation(RECONCILE_AT) != Some(value))
    }

    /// Notes that the zones of a route are due. The reconcile of its rules queues them, because it has a view.
    pub(super) fn recheck(&mut self, from: &RouteSource, key: &Key, wakes: &mut Wakes) {
        let mut routes = vec![from.key(key.clone())];
        if from.route.kind == GATEWAY.kind {
            routes.extend(self.children(key.clone()).map(|(from, key, _)| from.key(key.clone())));
        }
        // The hosts of a published Gateway are its own, and an edit of a route that changes none queues nothing.
        for parent in self.row(from.route.kind, key).into_iter().flat_map(|row| &row.parents) {
            if let Some(gateway) = self.watched.topology.get(GATEWAY, parent.clone())
                && gateway.annotation(PUBLISH_THROUGH).is_some()
            {
                self.wake_rules_for(&GATEWAYS, gateway, wakes);
                routes.push(GATEWAYS.key(parent.clone()));
            }
        }
        self.memory.rechecks.extend(routes);
    }

    /// Queues the zones that are due, even if they seem to be in sync.
    pub(super) fn wake_rechecked_zones(&mut self, view: &RoutingView, wakes: &mut Wakes) {
        if self.memory.rechecks.is_empty() {
            return;
        }
        // An older view may lack a host that came with the annotation. The edit has queued the rules again.
        let (later, due): (BTreeSet<_>, BTreeSet<_>) =
            self.memory.rechecks.iter().partition(|key| self.since(key) > view.at);
        let routes = view.exposed.iter().filter(|one| due.contains(&one.exposed.route.key));
        let asks_for_https = routes.clone().any(|routed| routed.exposed.https.is_some());
        for account in self.memory.zones.keys() {
            let zones = self.zone_names(account);
            let hosts = routes.clone().flat_map(|one| one.exposed.hosts.iter().flatten());
            let ids = BTreeSet::from_iter(hosts.filter_map(|host| Some(&zone_of(host, &zones)?.id)));
            wakes.extend(ids.into_iter().map(|id| Projection::HostRecords.member(Key::new("", id.clone()))));
        }
        self.memory.rechecks = later.into_iter().cloned().collect();
        if asks_for_https {
            self.recheck_https(wakes);
        }
    }
}
