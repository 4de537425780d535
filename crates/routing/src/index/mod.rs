//! The in-memory state of routing, and the mapping from a watch event to the reconciles it queues.
//!
//! The index has three parts: the [`RoutingSettings`], the [`WatchedObjects`], and the [`Memory`] that a restart loses.
//!
//! Every relevant change increments a *change counter*. A reconcile stores the counter value that it started from, so
//! comparing two values shows whether its result covers a given edit.

mod affected;
mod applications;
pub(crate) mod attribution;
mod balancers;
mod cached_tunnel;
mod closing;
mod connector;
mod custom_hostnames;
pub(super) mod customer_hosts;
pub mod dependents;
mod desired;
mod digested;
pub mod gateway_api;
mod gateways;
mod grace;
mod handover;
pub mod holders;
pub mod host_rules;
pub(crate) mod https;
pub(crate) mod last_sync;
mod left_behind;
mod login_edits;
mod login_paths;
pub(super) mod logins;
mod marks;
pub(crate) mod mass_removal;
mod memory;
mod new_paths;
pub mod observation;
pub mod preview;
pub mod previous;
mod published;
mod publishers;
mod recheck;
mod requested;
mod resolve;
mod restricted;
mod settings;
mod shared_hosts;
mod spellings;
mod still_served;
pub(crate) mod store;
mod stored_holders;
mod stored_marks;
mod tenants;
mod token;
pub mod tunnel_source;
pub(crate) mod tunnels;
pub mod view;
mod wakes;
mod watched;

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::{
    APPLICATION_KIND, BALANCER_KIND, CUSTOM_HOSTNAME_KIND, PUBLISHER_KIND, TUNNEL_KIND,
};
use kinds::{Key, Resource};
use model::protective::{Attempt, NAMESPACE_DELETED, on_namespace};
use model::resources::Resources;
use model::{RouteKey, Source};

pub use self::connector::ConnectorNeed;
pub use self::gateway_api::GatewayApi;
use self::holders::OtherHolders;
pub(crate) use self::last_sync::{
    AccountZones, LastRulesSync, LeftRules, OwnedTunnel, Predicted, TunnelOwnership,
};
pub(crate) use self::mass_removal::Removal;
pub use self::memory::Memory;
pub use self::settings::RoutingSettings;
pub(crate) use self::store::{Row, Store, StoreChange};
pub use self::stored_marks::blocked_hosts;
pub use self::token::{CachedToken, TunnelToken};
pub use self::tunnel_source::TunnelSource;
pub(crate) use self::tunnels::ManagedTunnel;
pub(crate) use self::view::Routed;
pub use self::watched::WatchedObjects;
use crate::source::access::declared;
use crate::source::gateway::objects::HTTP_ROUTE;
use crate::source::{RouteSource, SOURCES, Topology};
use crate::types::{HostOwnership, Objects, Role, RoutingConfig, Wakes, WatchScope, Watched};

/// The state shared by all routing reconciles.
#[derive(Debug)]
pub struct Index {
    /// What the flags say.
    settings: RoutingSettings,
    /// What the watches have delivered.
    watched: WatchedObjects,
    /// What a restart forgets.
    memory: Memory,
}

impl Index {
    /// Creates an empty index.
    #[must_use]
    pub fn new(config: RoutingConfig) -> Self {
        Self {
            watched: WatchedObjects::new(&config),
            settings: RoutingSettings::new(config),
            memory: Memory::default(),
        }
    }

    /// Creates an empty index for a preview. `is_complete` means that it will be given every route of the cluster.
    #[must_use]
    pub fn for_preview(mut config: RoutingConfig, is_complete: bool) -> Self {
        // A plan does not show the in-cluster objects for cloudflared.
        config.connector = None;
        // Without the cluster, the owner of existing tunnel rules is unknown. Assume that kflare manages them, as is
        // assumed for other existing objects.
        config.adopts_configuration |= !is_complete;
        let mut index = Self::new(config);
        index.settings.is_partial = !is_complete;
        *index.watched.topology = Topology::of(&index.settings.config, &Objects::new());
        index.memory.predicted = Some(Predicted::default());
        index
    }

    /// Changes the settings, and limits the index to the operator's scope. Call it before the first object arrives.
    pub fn configure(&mut self, scope: Option<WatchScope>, change: impl FnOnce(&mut RoutingSettings)) {
        change(&mut self.settings);
        if let Some(scope) = scope {
            self.watched.topology.scope = scope;
        }
    }

    /// What the flags say.
    #[must_use]
    pub const fn settings(&self) -> &RoutingSettings {
        &self.settings
    }

    /// The objects that decide which tunnel serves a route. Only the index changes them.
    pub fn topology(&self) -> &Topology {
        &self.watched.topology
    }

    pub const fn memory(&self) -> &Memory {
        &self.memory
    }

    /// Only a routing unit's reconcile records its results here.
    pub(crate) const fn memory_mut(&mut self) -> &mut Memory {
        &mut self.memory
    }

    /// The holders of hosts that are no routes, which the operator collects from its cache.
    pub const fn other_holders_mut(&mut self) -> &mut OtherHolders {
        &mut self.memory.holders
    }

    pub(crate) const fn is_preview(&self) -> bool {
        self.memory.predicted.is_some()
    }

    /// Whether every watched kind has been listed once.
    #[must_use]
    pub fn is_synced(&self) -> bool {
        self.watched.gateway_api != GatewayApi::Unknown
            && Watched::all().all(|of| of.is_optional || self.is_listed(of))
    }

    pub(crate) const fn has_listed_tunnels(&self) -> bool {
        self.watched.leads.is_some()
    }

    fn is_listed(&self, of: Watched) -> bool {
        self.watched.stores.get(of.kind).is_some_and(|store| store.is_synced)
    }

    /// Whether every kind that routing reads has been listed, including Tunnels and applications.
    #[must_use]
    pub fn is_ready_to_reconcile(&self, cache: &dyn Resources) -> bool {
        let knows_tunnels = !cache.has_kinds() || cache.is_ready_for(TUNNEL_KIND);
        self.is_synced()
            && [PUBLISHER_KIND, BALANCER_KIND]
                .iter()
                .all(|kind| !cache.watches(kind) || cache.is_ready_for(kind))
            && knows_tunnels
            && (self.watched.custom_hostnames.are_listed || !cache.watches(CUSTOM_HOSTNAME_KIND))
            && (self.settings.config.host_ownership != HostOwnership::Namespace || cache.has_listed_holders())
            && (self.watched.topology.applications.is_some() || !cache.watches(APPLICATION_KIND))
    }

    /// Runs `change`, then queues the resources whose deletion may be waiting for the routes that it changed.
    pub fn update<T>(
        &mut self,
        cache: &dyn Resources,
        wakes: &mut Wakes,
        change: impl FnOnce(&mut Self, &mut Wakes) -> T,
    ) -> T {
        let (changes, classes) = (self.watched.changes, (self.watched.classes_changed, self.is_synced()));
        let result = change(self, wakes);
        if !classes.1 && self.is_synced() {
            self.watched.first = self.watched.changes;
        }
        if classes != (self.watched.classes_changed, self.is_synced()) {
            self.survey(cache, wakes);
            self.wake_logins_without_tunnel(wakes);
        }
        if changes != self.watched.changes {
            wakes.extend(self.waiting(cache));
        }
        result
    }

    fn store_mut(&mut self, of: Watched) -> &mut Store {
        self.watched.stores.entry(of.kind).or_default()
    }

    /// The cached objects of a kind.
    pub fn rows(&self, of: Watched) -> impl Iterator<Item = (&Key, &Row)> + Clone {
        self.watched
            .stores
            .get(of.kind)
            .into_iter()
            .flat_map(|store| &store.rows)
            .map(|(key, row)| (key, &**row))
    }

    pub(crate) fn row(&self, kind: &str, key: &Key) -> Option<&Row> {
        self.watched.stores.get(kind)?.rows.get(key).map(Box::as_ref)
    }

    /// The cached routes of all sources.
    pub fn routes(&self) -> impl Iterator<Item = (&'static RouteSource, &Key, &Row)> + Clone {
        SOURCES
            .iter()
            .filter(|from| self.watches(from.route))
            .flat_map(|from| self.rows(from.route).map(|(key, row)| (*from, key, row)))
    }

    /// The cached object with this kind and key.
    #[must_use]
    pub fn object(&self, kind: &str, key: &Key) -> Option<Resource> {
        self.row(kind, key).map(Row::object)
    }

    /// Whether a route is deleted or being deleted.
    pub(crate) fn is_deleted(&self, key: &RouteKey) -> bool {
        self.row(key.kind, &key.key()).is_none_or(|row| row.is_deleting)
    }

    /// The `resourceVersion` of every cached object of a kind.
    #[must_use]
    pub fn versions(&self, of: Watched) -> BTreeMap<Key, String> {
        let exists = |key: &Key| of.kind != HTTP_ROUTE.kind || !self.memory.last_copies.contains_key(key);
        self.rows(of)
            .filter(|(key, _)| exists(key))
            .map(|(key, row)| (key.clone(), row.version.to_string()))
            .collect()
    }

    /// The current value of the change counter.
    #[must_use]
    pub const fn changes(&self) -> u64 {
        self.watched.changes
    }

    /// The change counter at the last change to any route or class.
    #[must_use]
    pub fn objects_changed(&self) -> u64 {
        self.watched.routes_changed.max(self.watched.classes_changed)
    }

    /// The change counter at the last change to this route or to any class.
    pub(crate) fn since(&self, key: &RouteKey) -> u64 {
        self.row(key.kind, &key.key()).map_or(0, |row| row.changed).max(self.watched.classes_changed)
    }

    /// Whether a route is unchanged since the initial lists completed.
    pub(crate) fn is_unchanged_since_start(&self, key: &RouteKey) -> bool {
        self.row(key.kind, &key.key()).is_some_and(|row| row.changed <= self.watched.first)
    }

    /// Caches a version of an object and queues the reconciles that it affects.
    pub fn take(&mut self, of: Watched, mut object: Resource, source: Source, wakes: &mut Wakes) {
        let from = RouteSource::of(of.kind);
        if let Some(from) = from {
            (from.correct)(&mut object.metadata, self.settings.deletion_guards);
            self.ignore_adoption(&mut object.metadata);
            self.note_added_restriction(from, &mut object);
            self.memory.logins.is_used |= declared(&object).is_some();
        }
        let key = object.key();
        if object.is_deleting() && self.keep_last_copy(of, &key, Some(&object.metadata.uid), wakes) {
            return;
        }
        if of.kind == HTTP_ROUTE.kind {
            self.memory.last_copies.remove(&key);
        }
        let count = self.watched.changes + 1;
        let before = self.row(of.kind, &key).filter(|_| of.is_optional).map(Row::object);
        let asks_for_recheck = from.is_some() && self.asks_for_recheck(of.kind, &object);
        let behind_published =
            self.row(of.kind, &key).filter(|row| self.is_behind_published_class(of, row)).cloned();
        let change = self.watched.stores.entry(of.kind).or_default().apply(
            of,
            object,
            source,
            count,
            &self.settings.config.sources,
        );
        if of.is_shared() {
            self.share(of, &key);
        }
        if let (Some(before), StoreChange::Content) = (behind_published, change) {
            self.withdraw(of, &key, &before);
            // It may have left the class, and so no longer close a path.
            self.store_mut(of).rows.entry(key.clone()).and_modify(|row| row.was_restricted = true);
        }
        if let Some(from) = from
            && asks_for_recheck
            && change == StoreChange::Content
        {
            self.recheck(from, &key, wakes);
        }
        match change {
            StoreChange::Nothing => {}
            _ if of.is_optional => {
                wakes.extend(from.map(|from| from.member(&key)));
                self.gateway_object_changed(
                    (of, &key),
                    before.as_ref(),
                    change == StoreChange::Content,
                    wakes,
                );
            }
            StoreChange::Aside if of.role == Role::Route && !matches!(source, Source::Own(_)) => {
                wakes.extend(from.map(|from| from.member(&key)));
                // Any edit retries a tunnel that could not be taken, since its rules may have been removed by hand.
                let refused =
                    self.memory.served.iter().filter(|(_, one)| matches!(one.taken, TunnelOwnership::No(_)));
                refused.for_each(|(source, _)| self.wake_rules_of(source, wakes));
            }
            StoreChange::Aside => {}
            StoreChange::Content => self.changed(of.role, of.kind, &key, wakes),
        }
    }

    /// Notes a Namespace's labels, or its deletion. Like a class, it can affect many routes.
    pub fn take_namespace(
        &mut self,
        name: &str,
        labels: Option<&BTreeMap<String, String>>,
        wakes: &mut Wakes,
    ) {
        let attempts: Vec<Attempt> =
            labels.into_iter().flat_map(|labels| on_namespace(name, labels)).collect();
        let before = self.watched.topology.namespaces.remove(name);
        let is_deleted = |labels: &BTreeMap<String, String>| labels.contains_key(NAMESPACE_DELETED);
        let is_newly_deleted = labels.is_some_and(is_deleted) && !before.as_ref().is_some_and(is_deleted);
        self.watched.topology.namespaces.extend(labels.map(|labels| (name.to_owned(), labels.clone())));
        let is_selected = self.is_selected_by_label(name)
            || self.watched.topology.publishers.reads_namespace_labels()
            || self
                .watched
                .topology
                .network_grants
                .iter()
                .any(|grant| !grant["namespaces"]["selector"].is_null());
        if self.watched.namespaces.remove(name).unwrap_or_default() != attempts
            || is_selected
            || is_newly_deleted
        {
            self.changed(Role::Class, "Namespace", &Key::new("", name), wakes);
        }
        self.watched.namespaces.extend((!attempts.is_empty()).then(|| (name.to_owned(), attempts)));
    }

    /// Removes a deleted object and queues the reconciles that it affects.
    pub fn take_deletion(&mut self, of: Watched, key: &Key, uid: Option<&str>, wakes: &mut Wakes) {
        if !self.keep_last_copy(of, key, uid, wakes) {
            self.remove(of, key, uid, wakes);
        }
    }

    fn remove(&mut self, of: Watched, key: &Key, uid: Option<&str>, wakes: &mut Wakes) {
        let Some(row) = self.store_mut(of).delete(key, uid) else { return };
        if of.kind == HTTP_ROUTE.kind {
            self.memory.last_copies.remove(key);
        }
        self.withdraw(of, key, &row);
        self.watched.topology.objects.remove(&(of.kind, key.clone()));
        if of.role == Role::Route {
            self.wake_logins(wakes);
        }
        if of.is_optional {
            wakes.extend(RouteSource::of(of.kind).map(|from| from.member(key)));
            self.gateway_object_changed((of, key), Some(&row.object()), true, wakes);
        } else {
            self.changed(of.role, of.kind, key, wakes);
        }
    }

    /// Records that a list request is about to be sent.
    pub fn list_begins(&mut self, of: Watched) {
        let count = self.watched.changes;
        self.store_mut(of).list_begins(count);
    }

    /// Completes a list. Cached objects whose keys are not in `held` are treated as deleted.
    pub fn take_list(&mut self, of: Watched, held: &BTreeSet<Key>, wakes: &mut Wakes) {
        for key in self.store_mut(of).listed(held) {
            self.take_deletion(of, &key, None, wakes);
        }
        self.start_gateways(wakes);
    }

    fn changed(&mut self, role: Role, kind: &str, key: &Key, wakes: &mut Wakes) {
        self.watched.changes += 1;
        match role {
            Role::Route => {
                self.watched.routes_changed = self.watched.changes;
                wakes.extend(RouteSource::of(kind).map(|from| from.member(key)));
                let is_idle = |row: &Row| {
                    !row.is_prepared
                        && !row.was_restricted
                        && !Watched::of(kind).is_some_and(|of| self.is_behind_published_class(of, row))
                };
                if self.row(kind, key).is_some_and(is_idle) && !self.closes(kind, key) {
                    // A route is not served until it has the finalizer. Adding it is another change, which queues
                    // the rules. The paths of a protected or restricted one are closed before that.
                    return;
                }
            }
            Role::Parent | Role::Class => {
                self.watched.classes_changed = self.watched.changes;
                self.wake_every_route(wakes);
            }
            Role::Backend if self.origin_services().any(|service| service == *key) => {
                return self.changed(Role::Class, kind, key, wakes);
            }
            Role::Backend => {
                let mut naming = self.routes().filter(|(.., row)| row.services.contains(key));
                wakes.extend(naming.clone().map(|(from, key, _)| from.member(key)));
                if naming.all(|(from, _, row)| from.route.is_optional && !row.is_prepared) {
                    return;
                }
            }
        }
        if self.is_synced() {
            self.routes_changed(wakes);
        }
    }
}
