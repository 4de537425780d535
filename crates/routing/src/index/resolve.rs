//! Builds a [`RoutingView`] from the cached routes. A route is resolved again only if its inputs have changed, so that
//! an edit in a large cluster does not parse every other route.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use kinds::resource::Meta;
use kinds::{Key, Resource};
use model::dns::{AllowedNamespaces, tunnel_target};
use model::path::compiles;
use model::protective::{NAMESPACE_DELETED, on_class};
use model::{Lookup, RouteKey};

use super::store::{Resolved, Row};
use super::tunnel_source::TunnelSource;
use super::view::RoutingView;
use super::{Index, ManagedTunnel};
use crate::source::gateway::GATEWAYS;
use crate::source::gateway::objects::GATEWAY;
use crate::source::interface::Inputs;
use crate::source::{RouteSource, Topology, annotations, mistyped_request};
use crate::types::{
    Assignment, ExposureContext, HostOwnership, Role, RouteState, SERVICE, Selection, Services, parse,
    protection,
};

impl Index {
    /// Assigns every route to a tunnel. Returns `None` until the caches are synced.
    pub fn view(&self) -> Option<RoutingView> {
        let mut view = self.view_without_host_ownership()?;
        self.refuse_customer_hosts(&mut view);
        let shared = self.refuse_published_hosts(&mut view);
        match self.settings.config.host_ownership {
            HostOwnership::Shared => {}
            HostOwnership::Routes => self.refuse_new_paths(&mut view),
            HostOwnership::Namespace => {
                self.apply_host_ownership(&mut view);
                self.mark_foreign_rules(&mut view);
            }
        }
        view.share_published_hosts(shared);
        self.apply_logins(&mut view);
        self.close_customer_logins(&mut view);
        self.close_unpublished_paths(&mut view);
        self.close_restricted_paths(&mut view);
        if self.memory.logins.is_used {
            self.check_other_spellings(&mut view);
        }
        self.note_lost_class(&mut view);
        if self.is_preview() {
            view.class_problems = self.class_problems();
        }
        Some(view)
    }

    /// Like [`Self::view`], but without `--host-ownership`.
    pub(crate) fn view_without_host_ownership(&self) -> Option<RoutingView> {
        self.collect(self.routes(), Some(self.shared_inputs()))
    }

    /// Assigns one route to a tunnel. Conflicts with other routes are not applied.
    pub(crate) fn view_of_one(&self, from: &RouteSource, key: &Key) -> Option<RoutingView> {
        self.view_of(self.row(from.route.kind, key).map(|row| (from, key, row)).into_iter())
    }

    pub(crate) fn view_of<'s, 'r>(
        &self,
        rows: impl Iterator<Item = (&'s RouteSource, &'r Key, &'r Row)>,
    ) -> Option<RoutingView> {
        self.collect(rows, None)
    }

    /// Hashes all that [`RoutingView::add`] reads for a route that selects a tunnel, except the route itself, its grace
    /// period, its Services, its tunnels and the flags that never change.
    fn shared_inputs(&self) -> DefaultHasher {
        let settings = (self.is_unsaid(), self.settings.replaced_rules.as_ref().map(Arc::as_ptr));
        let mut hasher = DefaultHasher::new();
        (self.watched.topology.digest(topology_digest), debug_digest(&self.watched.namespaces), settings)
            .hash(&mut hasher);
        for service in self.origin_services() {
            self.row(SERVICE.kind, &service).map(|row| row.changed).hash(&mut hasher);
        }
        hasher
    }

    /// Hashes what routes read of each tunnel.
    fn tunnel_digests(&self) -> BTreeMap<&TunnelSource, u64> {
        let digest = |served: &ManagedTunnel| {
            let mut hasher = DefaultHasher::new();
            (&served.account, &served.tunnel, served.ours(), served.is_going).hash(&mut hasher);
            debug_digest(&(served.blocking_notice(), &served.rules.ca_files)).hash(&mut hasher);
            hasher.finish()
        };
        self.memory.served.iter().map(|(source, served)| (source, digest(served))).collect()
    }

    /// The ID of the default tunnel, once it is known.
    #[must_use]
    pub fn default_tunnel_id(&self) -> Option<&str> {
        Some(&self.of(&TunnelSource::Default)?.tunnel.as_ref()?.id)
    }

    /// Returns a hash that changes with the routes, their Services, their Warnings and their tunnels.
    #[must_use]
    pub fn routes_digest(&self) -> u64 {
        let mut hasher = self.shared_inputs();
        (
            debug_digest(&(&self.watched.leads, self.tunnel_digests())),
            self.watched.changes,
            self.memory.marks.blocked_hosts(),
            Vec::from_iter(self.memory.last_copies.keys()),
        )
            .hash(&mut hasher);
        for row in self.watched.stores.values().flat_map(|store| store.rows.values()) {
            row.version.hash(&mut hasher);
        }
        for tunnel in self.memory.served.values() {
            tunnel.rules.noted_hosts.hash(&mut hasher);
        }
        for (route, events, is_synced) in self.standing_events() {
            (route, events, is_synced).hash(&mut hasher);
        }
        hasher.finish()
    }

    fn collect<'s, 'r>(
        &self,
        rows: impl Iterator<Item = (&'s RouteSource, &'r Key, &'r Row)>,
        shared: Option<DefaultHasher>,
    ) -> Option<RoutingView> {
        let mut view = self.is_synced().then(|| RoutingView {
            at: self.watched.changes,
            balanced: self.balanced_hosts(),
            addresses: self
                .memory
                .served
                .iter()
                .filter_map(|(source, served)| Some((source.clone(), tunnel_target(&served.ours()?.id))))
                .collect(),
            ..RoutingView::default()
        })?;
        let tunnels = if shared.is_some() { self.tunnel_digests() } else { BTreeMap::new() };
        // Reversed, so that the first tunnel with an address is kept, as in `previous_tunnel`.
        let addresses = view.addresses.iter().rev().filter(|(source, _)| tunnels.contains_key(source));
        let by_address =
            BTreeMap::from_iter(addresses.map(|(source, address)| (address.clone(), source.clone())));
        // A route reads only the tunnel of its class, and the one that its status names.
        let inputs = |route: &RouteKey, row: &Row, resolved: &Resolved| {
            let mut hasher = shared.clone()?;
            for key in &row.services {
                self.row(SERVICE.kind, key).map(|row| row.changed).hash(&mut hasher);
            }
            let wanted = match &resolved.class_tunnel {
                Some(key) => self.watched.leads.as_ref().map(|leads| leads.get(key)),
                None => Some(Some(&TunnelSource::Default)),
            };
            let previous =
                resolved.routed.as_ref().and_then(|routed| by_address.get(routed.exposed.address.as_ref()?));
            (wanted, wanted.flatten().map(|source| tunnels.get(source)), previous).hash(&mut hasher);
            if row.is_deleting {
                self.uid_past_grace(route).hash(&mut hasher);
            }
            Some(hasher.finish())
        };
        for (from, key, row) in rows {
            let (route, mut last) = (from.key(key.clone()), row.resolved.borrow_mut());
            if let Some(last) = last.as_ref()
                && last.inputs.is_some()
                && last.inputs == inputs(&route, row, last)
            {
                view.extend(&route, last);
                continue;
            }
            let (mut resolved, is_reusable) = self.resolve(from, &route, row);
            // Running reconciles share an unchanged result, because a copy for each would take most of the memory.
            if let Some(last) = last.as_ref().filter(|last| last.routed == resolved.routed) {
                resolved.routed.clone_from(&last.routed);
            }
            view.extend(&route, &resolved);
            if shared.is_some() {
                resolved.inputs = if is_reusable { inputs(&route, row, &resolved) } else { None };
                *last = Some(resolved);
            }
        }
        if shared.is_some() {
            view.withdrawn.extend(self.former_hosts().cloned());
        }
        let served = view.exposed.iter().filter(|one| one.exposed.standing == RouteState::Served);
        for one in served.take(if view.withdrawn.is_empty() { 0 } else { usize::MAX }) {
            one.exposed.named_hosts().for_each(|host| _ = view.withdrawn.remove(host));
        }
        self.mark_customer_hosts(&mut view);
        self.keep_hosts_in_previous(&mut view);
        Some(view)
    }

    /// Returns what a route adds to a view, and whether the digest in [`Self::collect`] covers all that this depends on.
    fn resolve(&self, from: &RouteSource, route: &RouteKey, row: &Row) -> (Resolved, bool) {
        let (mut part, mut object, mut class_tunnel) = (RoutingView::default(), row.object(), None);
        let assignments = (from.select)(&object, &self.watched.topology);
        self.with_inputs([row].into_iter(), |inputs| {
            for assignment in &assignments {
                let own = (!assignment.parents.is_empty()).then(|| object.metadata.clone());
                self.inherit(from, &mut object, assignment);
                if let Selection::Tunnel(tunnel) = &assignment.selection {
                    class_tunnel = Some(tunnel.clone());
                }
                part.add(from, &object, assignment, self, inputs);
                part.grants.extend(AllowedNamespaces::of(&object).map(|list| (route.clone(), list)));
                if let Some(own) = own {
                    object.metadata = own;
                }
            }
        });
        if let Some(class) = self.published_class(from, &object) {
            part.apart.extend(mistyped_request(&object).map(|warning| (route.clone(), warning)));
            if !part.exposed.is_empty() {
                class_tunnel = class_tunnel.or_else(|| class.meant_tunnel());
            }
        }
        for exposed in part.exposed.iter_mut().map(|one| Arc::make_mut(&mut one.exposed)) {
            if exposed.is_held() {
                exposed.known_rules.clone_from(&self.settings.replaced_rules);
            }
            self.settings.config.domains.restrict(exposed);
        }
        let is_covered = match &assignments[..] {
            [Assignment { selection: Selection::Tunnel(_) | Selection::ClassMissing, .. }] => true,
            // Without a default tunnel, any tunnel may turn out to have served the route.
            [Assignment { selection: Selection::DefaultTunnel, .. }] => !part.exposed.is_empty(),
            all => !row.is_prepared && all.iter().all(|one| one.selection == Selection::Foreign),
        };
        let is_reusable = is_covered
            && from.route.role == Role::Route
            && part.awaited.is_empty()
            && part.withdrawn.is_empty();
        let routed = if part.exposed.len() == 1 { part.exposed.pop() } else { None };
        let rest = (part != RoutingView::default()).then(|| Box::new(part));
        (Resolved { inputs: None, routed, class_tunnel, rest }, is_reusable)
    }

    /// Runs a function with what sources need to resolve these routes.
    pub(crate) fn with_inputs<'r, T>(
        &self,
        rows: impl Iterator<Item = &'r Row>,
        run: impl FnOnce(&Inputs<'_>) -> T,
    ) -> T {
        let service = |key: &Key| match self.object(SERVICE.kind, key) {
            Some(service) => parse::spec(&service).map_or_else(Lookup::Unknown, Lookup::Found),
            None => Lookup::Missing,
        };
        let named = rows.flat_map(|row| row.services.iter().cloned()).chain(self.origin_services());
        let services: Services = named.map(|key| (key.clone(), service(&key))).collect();
        let around = ExposureContext {
            services: &services,
            connector: self.settings.config.connector.as_ref(),
            cluster_domain: &self.settings.config.cluster_domain,
            may_reach: &|namespace, name| self.may_reach(namespace, name),
            compiles: &compiles,
        };
        run(&Inputs { topology: &self.watched.topology, around: &around, children: self, account: None })
    }

    /// Gives a route the annotations of its parents, and the protective ones of its classes and Namespace.
    fn inherit(&self, from: &RouteSource, object: &mut Resource, assignment: &Assignment) {
        let mut classes = (from.references)(object, from.class);
        for parent in
            assignment.parents.iter().filter_map(|key| self.watched.topology.get(GATEWAY, key.clone()))
        {
            (from.inherit)(&mut object.metadata, &parent.metadata);
            classes.extend((GATEWAYS.references)(parent, from.class));
        }
        let classes = classes.into_iter().filter_map(|key| self.watched.topology.get(from.class, key));
        let on_namespace =
            self.watched.namespaces.get(&object.metadata.namespace).cloned().unwrap_or_default();
        for attempt in classes.flat_map(|one| on_class(from.class.kind, &one.metadata)).chain(on_namespace) {
            protection::inherit(&mut object.metadata, &attempt, self.settings.deletion_guards);
        }
        let labels = self.watched.topology.namespaces.get(&object.metadata.namespace);
        if labels.is_some_and(|labels| labels.contains_key(NAMESPACE_DELETED)) {
            annotations::retain_if_invalid(&mut object.metadata);
        }
    }
}

impl RoutingView {
    /// Adds one route. The fields that [`Self::add`] does not set come from all routes together.
    fn extend(&mut self, route: &RouteKey, resolved: &Resolved) {
        self.exposed.extend(resolved.routed.clone());
        self.class_tunnels.extend(resolved.class_tunnel.clone().map(|tunnel| (route.clone(), tunnel)));
        let Some(rest) = resolved.rest.as_deref().cloned() else { return };
        self.exposed.extend(rest.exposed);
        self.apart.extend(rest.apart);
        self.released.extend(rest.released);
        self.deleted.extend(rest.deleted);
        self.unrouted.extend(rest.unrouted);
        self.retained.extend(rest.retained);
        self.withdrawn.extend(rest.withdrawn);
        self.awaited.extend(rest.awaited);
        self.grants.extend(rest.grants);
        self.is_class_gone |= rest.is_class_gone;
        self.left_for_other_controller.extend(rest.left_for_other_controller);
    }
}

fn debug_digest(value: &impl Debug) -> u64 {
    let mut hasher = DefaultHasher::new();
    format!("{value:?}").hash(&mut hasher);
    hasher.finish()
}

fn topology_digest(topology: &Topology) -> u64 {
    let Topology {
        settings,
        scope,
        has_default_tunnel,
        is_incomplete,
        objects,
        namespaces,
        parameters,
        applications,
        network_grants,
        // Only Gateways read them, whose results are never reused.
        publishers: _,
    } = topology;
    // Routes read only the addresses in a Gateway's status. The rest changes with every route that attaches.
    let objects = objects.iter().map(|((kind, _), Resource { metadata, spec, status })| {
        (kind, Meta { resource_version: String::new(), ..metadata.clone() }, spec, &status["addresses"])
    });
    let topology = (
        settings,
        scope,
        has_default_tunnel,
        is_incomplete,
        Vec::from_iter(objects),
        namespaces,
        parameters,
        applications,
        network_grants,
    );
    debug_digest(&topology)
}
