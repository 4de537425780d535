//! Tracks whether Gateway API is available, and queues the reconciles that a change to one of its objects affects.

use std::collections::BTreeSet;

use kinds::names::gateway::PUBLISH_THROUGH;
use kinds::{Key, Resource};
use model::MemberId;
use model::limits::ROUTES_WITHOUT_DELAY_MAX;
use serde_json::Value;

use super::Index;
use super::gateway_api::GatewayApi;
use super::store::Row;
use super::tunnel_source::TunnelSource;
use super::view::{Destination, RoutingView};
use crate::source::access::declared;
use crate::source::gateway::objects::{GATEWAY, HTTP_ROUTE, LISTENER_SET};
use crate::source::gateway::{self, Effect, GATEWAYS, ROUTES};
use crate::source::interface::Children;
use crate::source::{RouteSource, restriction};
use crate::types::{HostOwnership, Role, Wakes, Watched};

impl Children for Index {
    fn of(&self, parent: Key) -> Box<dyn Iterator<Item = Resource> + '_> {
        Box::new(self.children(parent).map(|(.., row)| row.object()))
    }

    fn any_protected(&self, parent: Key) -> bool {
        self.children(parent).any(|(.., row)| row.application.is_some())
    }

    fn on_listener_sets(&self) -> Vec<Resource> {
        let rows = self.rows(HTTP_ROUTE).map(|(_, row)| row);
        rows.filter(|row| str::from_utf8(&row.bytes).is_ok_and(|json| json.contains(LISTENER_SET)))
            .map(Row::object)
            .collect()
    }

    fn grpc_routes(&self) -> Vec<&Resource> {
        self.watched.grpc_routes.values().collect()
    }
}

impl Index {
    /// Stores a GRPCRoute, or without one its deletion, and queues the published Gateways, which warn of it.
    pub fn take_grpc_route(&mut self, key: &Key, route: Option<Resource>, wakes: &mut Wakes) {
        match route {
            Some(route) => {
                self.watched.grpc_routes.insert(key.clone(), Resource { spec: Value::Null, ..route })
            }
            None => self.watched.grpc_routes.remove(key),
        };
        let published =
            self.watched.topology.all(GATEWAY).filter(|one| one.annotation(PUBLISH_THROUGH).is_some());
        wakes.extend(published.map(|one| GATEWAYS.member(&one.key())));
    }

    /// Forgets the GRPCRoutes that a new list lacks.
    pub fn take_grpc_list(&mut self, held: &BTreeSet<Key>) {
        self.watched.grpc_routes.retain(|key, _| held.contains(key));
    }

    /// Whether the kinds of Gateway API can be read.
    #[must_use]
    pub const fn gateway_api(&self) -> GatewayApi {
        self.watched.gateway_api
    }

    /// Whether the objects of a kind take part in routing.
    #[must_use]
    pub fn watches(&self, of: Watched) -> bool {
        !of.is_optional || self.watched.gateway_api == GatewayApi::On
    }

    /// Notes that Gateway API cannot be read, and whether an earlier process may have served Gateways.
    pub fn gateways_are_unreadable(&mut self, may_be_served: bool, wakes: &mut Wakes) {
        self.set_gateway_api(if may_be_served { GatewayApi::Hidden } else { GatewayApi::Off }, wakes);
    }

    /// Postpones all reconciles although Gateway API is off, until the Lease has told whether Gateways were served before.
    pub const fn await_gateway_marker(&mut self) {
        self.watched.gateway_api = GatewayApi::Unknown;
    }

    /// Whether routes are about to be released because their class no longer exists.
    #[must_use]
    pub fn has_lost_a_class(&self) -> bool {
        self.view().is_some_and(|view| view.is_class_gone)
    }

    /// Notes that all Namespaces are known. Routes are not served before, because a listener can select them by label.
    pub fn namespaces_listed(&mut self, wakes: &mut Wakes) {
        self.watched.has_namespaces = true;
        self.start_gateways(wakes);
    }

    /// Starts serving Gateways once everything that they depend on is listed.
    pub(super) fn start_gateways(&mut self, wakes: &mut Wakes) {
        let is_listed = Watched::all().filter(|of| of.is_optional).all(|of| self.is_listed(of));
        if is_listed
            && self.watched.has_namespaces
            && self.settings.config.sources.gateway_controller.is_some()
        {
            self.set_gateway_api(GatewayApi::On, wakes);
        }
    }

    fn set_gateway_api(&mut self, now: GatewayApi, wakes: &mut Wakes) {
        if std::mem::replace(&mut self.watched.gateway_api, now) != now {
            self.changed_everywhere(wakes);
        }
    }

    pub(crate) fn changed_everywhere(&mut self, wakes: &mut Wakes) {
        self.changed(Role::Class, GATEWAY.kind, &Key::default(), wakes);
        self.wake_marker(wakes);
    }

    fn is_gateway_of_kflare(&self, key: &Key) -> bool {
        let topology = &self.watched.topology;
        topology
            .get(GATEWAY, key.clone())
            .is_some_and(|gateway| gateway::is_of_any_installation(gateway, topology))
    }

    /// Whether a route references a Gateway that any installation of kflare serves or publishes.
    pub(super) fn has_parent_of_kflare(&self, route: &Row) -> bool {
        route.parents.iter().any(|parent| self.is_gateway_of_kflare(parent))
    }

    /// The routes that reference a Gateway.
    pub(crate) fn children(
        &self,
        gateway: Key,
    ) -> impl Iterator<Item = (&'static RouteSource, &Key, &Row)> + Clone {
        self.rows(HTTP_ROUTE)
            .filter(move |(_, row)| row.parents.contains(&gateway))
            .map(|(key, row)| (&ROUTES, key, row))
    }

    /// Whether a change of this object between `versions` can close or open a path.
    fn may_close_paths(&self, (of, key): (Watched, &Key), versions: [Option<&Resource>; 2]) -> bool {
        if of.kind != HTTP_ROUTE.kind {
            // A Gateway decides whether the logins of its routes are kflare's to give.
            return of.kind == GATEWAY.kind
                && !self.is_gateway_of_kflare(key)
                && self.any_protected(key.clone());
        }
        versions.into_iter().flatten().any(|route| {
            let parents = (ROUTES.references)(route, GATEWAY);
            let is_foreign = || !parents.iter().any(|parent| self.is_gateway_of_kflare(parent));
            !restriction::keys(&route.metadata).is_empty() || declared(route).is_some() && is_foreign()
        })
    }

    /// Queues what is affected now that the cached object has replaced `before`.
    pub(super) fn gateway_object_changed(
        &mut self,
        (of, key): (Watched, &Key),
        before: Option<&Resource>,
        is_content: bool,
        wakes: &mut Wakes,
    ) {
        if is_content {
            self.watched.changes += 1;
            self.watched.routes_changed = self.watched.changes;
        }
        if !self.watches(of) || !self.is_synced() {
            return;
        }
        if is_content {
            // A route gets no finalizer before its tunnel is taken, so nothing below would queue that tunnel.
            let waiting = self.memory.served.iter().filter(|(_, served)| served.lacks_routes());
            waiting.for_each(|(source, _)| self.wake_rules_of(source, wakes));
        }
        let after = self.object(of.kind, key);
        if is_content && self.may_close_paths((of, key), [before, after.as_ref()]) {
            // Even another controller's route closes the paths that it restricts.
            self.routes_changed(wakes);
        }
        let Effect { mut is_global, is_grant, mut hosts, retained, statuses } =
            gateway::effect(of, [before, after.as_ref()], is_content, (&self.watched.topology, self));
        if is_content && of.kind == HTTP_ROUTE.kind && self.may_have_lost_login(key) {
            let parents = self.row(of.kind, key).into_iter().flat_map(|row| &row.parents);
            let is_published = |parent: &&Key| {
                let gateway = self.watched.topology.get(GATEWAY, (*parent).clone());
                gateway.is_some_and(|gateway| gateway.annotation(PUBLISH_THROUGH).is_some())
            };
            hosts.extend(parents.filter(is_published).cloned());
        }
        self.memory.retained.extend(retained.into_iter().map(|host| (host, self.watched.changes)));
        wakes.extend(statuses.iter().map(|key| GATEWAYS.member(key)));
        for (route, row) in self.rows(HTTP_ROUTE).take_while(|_| is_grant) {
            if route.namespace != key.namespace
                && row.services.iter().any(|one| one.namespace == key.namespace)
            {
                is_global |= row.is_prepared;
                wakes.push(ROUTES.member(route));
            }
        }
        if is_global {
            return self.changed_everywhere(wakes);
        }
        // Only a publisher causes a new mark. One that exists may pass to another Gateway, or end with its own.
        let has_published =
            self.watched.topology.all(GATEWAY).any(|gateway| gateway.annotation(PUBLISH_THROUGH).is_some());
        let may_change_marks = (has_published && !self.watched.topology.publishers.0.is_empty())
            || !self.memory.marks.is_empty();
        if may_change_marks && (!hosts.is_empty() || is_content) {
            self.wake_marker(wakes);
        }
        for gateway in hosts {
            self.watched.changes += 1;
            self.watched.routes_changed = self.watched.changes;
            let count = self.watched.changes;
            self.store_mut(GATEWAY).rows.entry(gateway.clone()).and_modify(|row| row.changed = count);
            self.watched
                .topology
                .get(GATEWAY, gateway)
                .into_iter()
                .for_each(|one| self.wake_rules_for(&GATEWAYS, one, wakes));
        }
        // Removing the finalizer changes no rule, and neither does the deletion that follows.
        let is_released =
            after.as_ref().is_some_and(|route| !ROUTES.is_prepared(route, &self.settings.config.sources));
        if is_content && of.kind == HTTP_ROUTE.kind && !is_released {
            before.into_iter().chain(&after).for_each(|route| self.wake_rules_for(&ROUTES, route, wakes));
        }
    }

    /// Queues the rules of the tunnels that a route affects. Each Gateway may have a tunnel, and each costs a read.
    pub(super) fn wake_rules_for(&self, from: &RouteSource, route: &Resource, wakes: &mut Wakes) {
        if !from.is_prepared(route, &self.settings.config.sources) {
            return;
        }
        let selected = (from.select)(route, &self.watched.topology).into_iter().map(|one| {
            match self.follow(from, one.selection) {
                Destination::To(source) => self.of(&source)?.ours().map(|_| source),
                _ => None,
            }
        });
        let selected: Option<BTreeSet<TunnelSource>> = selected.collect();
        let may_hold_host = match self.settings.config.host_ownership {
            HostOwnership::Shared => false,
            HostOwnership::Routes => !self.memory.holders.routes.stored.is_empty(),
            HostOwnership::Namespace => true,
        };
        let is_local = !may_hold_host && declared(route).is_none();
        let (selected, key) = (selected.filter(|_| is_local), from.key(route.key()));
        for (source, served) in &self.memory.served {
            if selected.as_ref().is_none_or(|all| all.contains(source))
                || served.may_hold
                || served.rules.may_have(&key)
            {
                self.wake_rules_of(source, wakes);
            }
        }
    }

    /// Whether a unit should wait because the many routes of a new tunnel are still getting their finalizers, and would
    /// otherwise need a second write. It waits only while fewer are left each time.
    pub(crate) fn awaits_finalizers(&mut self, unit: MemberId, view: &RoutingView) -> bool {
        let is_new = |source| {
            self.of(source).is_some_and(|served| served.ours().is_some() && served.rules.at.is_none())
        };
        let routes = view.exposed.iter().filter(|one| {
            one.exposed.route.key.kind == HTTP_ROUTE.kind && one.source.as_ref().is_some_and(is_new)
        });
        let left = routes.clone().filter(|one| !one.is_prepared()).count();
        if self.is_preview() || left == 0 || routes.count() <= ROUTES_WITHOUT_DELAY_MAX {
            self.memory.waiting_units.remove(&unit);
            return false;
        }
        self.memory.waiting_units.insert(unit, left).is_none_or(|before| left < before)
    }

    /// Whether the labels of a Namespace decide if one of its routes is served.
    pub(super) fn is_selected_by_label(&self, namespace: &str) -> bool {
        let mut selecting = self
            .watched
            .topology
            .all(GATEWAY)
            .filter(|one| gateway::selects_namespaces(one, &self.watched.topology));
        let routes = || self.rows(HTTP_ROUTE).filter(|(key, _)| key.namespace == namespace);
        // A paused route may no longer name the Gateway that serves it.
        selecting.any(|one| routes().any(|(_, row)| row.is_prepared || row.parents.contains(&one.key())))
    }

    /// Queues the Gateways whose listeners reference a Secret.
    pub fn secret_changed(&self, secret: &Key, wakes: &mut Wakes) {
        let using = self
            .watched
            .topology
            .all(GATEWAY)
            .filter(|one| gateway::certificates(one, &self.watched.topology).contains(secret));
        wakes.extend(using.map(|one| GATEWAYS.member(&one.key())));
    }

    /// Queues the GatewayClasses, Gateways and HTTPRoutes, whose status shows the state of their tunnels.
    pub(super) fn wake_gateways(&self, wakes: &mut Wakes) {
        let all = self.routes().filter(|(from, ..)| from.route.is_optional);
        wakes.extend(all.map(|(from, key, _)| from.member(key)));
    }
}
