//! Builds a [`RoutingView`] from the cached routes. A route is resolved again only if its inputs have changed, so that
//! an edit in a large cluster does not parse every other route.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use kinds::cloudflared::PathExpression;
use kinds::resource::Meta;
use kinds::{Key, Resource};

use super::store::{Resolved, Row};
use super::view::{Routed, RoutingView};
use super::{Index, ManagedTunnel, TunnelSource};
use crate::dns::{AllowedNamespaces, tunnel_target};
use crate::model::Lookup;
use crate::protective::NAMESPACE_DELETED;
use crate::protective::on_class;
use crate::routing::model::{
    Assignment, ExposureContext, HostOwnership, Role, RouteState, SERVICE, Selection, Services, parse,
    protection,
};
use crate::routing::source::annotations;
use crate::routing::source::gateway::GATEWAYS;
use crate::routing::source::gateway::objects::GATEWAY;
use crate::routing::source::interface::Inputs;
use crate::routing::source::{RouteSource, Topology};

impl Index {
    /// Assigns every route to a tunnel. Returns `None` until the caches are synced.
    pub fn view(&self) -> Option<RoutingView> {
        let mut view = self.view_without_host_ownership()?;
        match self.settings.config.host_ownership {
            HostOwnership::Shared => {}
            HostOwnership::Routes => self.refuse_new_paths(&mut view),
            HostOwnership::Namespace => {
                self.apply_host_ownership(&mut view);
                self.mark_foreign_rules(&mut view);
            }
        }
        self.apply_logins(&mut view);
        Some(view)
    }

    /// Like [`Self::view`], but every route keeps the hosts of other namespaces.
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

    /// Hashes all that [`RoutingView::add`] reads for a route that selects a tunnel and is not being deleted, except
    /// the route itself, its Services, its tunnels and the flags that never change.
    fn shared_inputs(&self) -> DefaultHasher {
        let settings = (self.is_unsaid(), self.settings.replaced_rules.as_ref().map(Arc::as_ptr));
        let mut hasher = DefaultHasher::new();
        (self.watched.topology.digest(topology_digest), debug_digest(&self.watched.namespaces), settings)
            .hash(&mut hasher);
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
        let inputs = |row: &Row, routed: Option<&Routed>, class_tunnel: Option<&Key>| {
            let mut hasher = shared.clone()?;
            for key in &row.services {
                self.row(SERVICE.kind, key).map(|row| row.changed).hash(&mut hasher);
            }
            let wanted = match class_tunnel {
                Some(key) => self.watched.leads.as_ref().map(|leads| leads.get(key)),
                None => Some(Some(&TunnelSource::Default)),
            };
            let previous = routed.and_then(|routed| by_address.get(routed.exposed.address.as_ref()?));
            (wanted, wanted.flatten().map(|source| tunnels.get(source)), previous).hash(&mut hasher);
            Some(hasher.finish())
        };
        for (from, key, row) in rows {
            let (mut last, start) = (row.resolved.borrow_mut(), view.exposed.len());
            if let Some(last) = last.as_ref()
                && last.inputs.is_some()
                && last.inputs == inputs(row, last.routed.as_ref(), last.class_tunnel.as_ref())
            {
                view.exposed.extend(last.routed.clone());
                view.class_tunnels.extend(last.class_tunnel.clone().map(|it| (from.key(key.clone()), it)));
                continue;
            }
            let is_reusable = self.resolve(from, key, row, &mut view);
            if shared.is_some() && view.exposed.len() <= start + 1 {
                let routed = view.exposed.get_mut(start).map(|routed| {
                    // Running reconciles share an unchanged result, because a copy for each would take most of the memory.
                    let unchanged = last.take().and_then(|last| last.routed).filter(|last| last == routed);
                    unchanged.into_iter().for_each(|it| *routed = it);
                    routed.clone()
                });
                let class_tunnel = view.class_tunnels.get(&from.key(key.clone())).cloned();
                let inputs =
                    if is_reusable { inputs(row, routed.as_ref(), class_tunnel.as_ref()) } else { None };
                *last = Some(Resolved { inputs, routed, class_tunnel });
            }
        }
        let served = view.exposed.iter().filter(|one| one.exposed.standing == RouteState::Served);
        for one in served.take(if view.withdrawn.is_empty() { 0 } else { usize::MAX }) {
            one.exposed.named_hosts().for_each(|host| _ = view.withdrawn.remove(host));
        }
        self.keep_hosts_in_previous(&mut view);
        Some(view)
    }

    /// Adds a route to a view. Returns whether a [`Resolved`] can stand for the result.
    fn resolve(&self, from: &RouteSource, key: &Key, row: &Row, view: &mut RoutingView) -> bool {
        let (key, mut object) = (from.key(key.clone()), row.object());
        let assignments = (from.select)(&object, &self.watched.topology);
        let (start, others) = (view.exposed.len(), view.apart.len() + view.unrouted.len());
        let mut is_deleting = false;
        self.with_inputs([row].into_iter(), |inputs| {
            for assignment in &assignments {
                let own = (!assignment.parents.is_empty()).then(|| object.metadata.clone());
                self.inherit(from, &mut object, assignment);
                is_deleting |= object.is_deleting();
                if let Selection::Tunnel(tunnel) = &assignment.selection {
                    view.class_tunnels.insert(key.clone(), tunnel.clone());
                }
                view.add(from, &object, assignment, self, inputs);
                view.grants.extend(AllowedNamespaces::of(&object).map(|list| (key.clone(), list)));
                if let Some(own) = own {
                    object.metadata = own;
                }
            }
        });
        let is_routed = view.exposed.len() > start
            && matches!(
                &assignments[..],
                [Assignment { selection: Selection::Tunnel(_) | Selection::DefaultTunnel, .. }]
            );
        let is_foreign = !row.is_prepared && assignments.iter().all(|it| it.selection == Selection::Foreign);
        let mut is_reusable = from.route.role == Role::Route
            && !is_deleting
            && (is_routed || is_foreign)
            && others == view.apart.len() + view.unrouted.len()
            && !view.grants.contains_key(&key)
            && view.left_for_other_controller.is_empty();
        for exposed in view.exposed.iter_mut().skip(start).map(|one| Arc::make_mut(&mut one.exposed)) {
            if exposed.is_held() {
                exposed.known_rules.clone_from(&self.settings.replaced_rules);
            }
            self.settings.config.domains.restrict(exposed);
            is_reusable &= exposed.awaited_hosts.is_empty() && exposed.withdrawn_hosts.is_empty();
        }
        is_reusable
    }

    /// Runs a function with what sources need to resolve these routes.
    pub(crate) fn with_inputs<'r, T>(
        &self,
        rows: impl Iterator<Item = &'r Row>,
        run: impl FnOnce(&Inputs<'_>) -> T,
    ) -> T {
        let service = |key| match self.object(SERVICE.kind, key) {
            Some(service) => parse::spec(&service).map_or_else(Lookup::Unknown, Lookup::Found),
            None => Lookup::Missing,
        };
        let named = rows.flat_map(|row| row.services.iter());
        let services: Services = named.map(|key| (key.clone(), service(key))).collect();
        let around = ExposureContext {
            services: &services,
            connector: self.settings.config.connector.as_ref(),
            cluster_domain: &self.settings.config.cluster_domain,
            may_reach: &|namespace, name| self.may_reach(namespace, name),
            compiles: &|expression| {
                PathExpression::parse(expression).map(drop).map_err(|error| error.to_string())
            },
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
