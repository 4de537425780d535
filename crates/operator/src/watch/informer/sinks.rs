//! Applies the events of each informer to the shared state.

use std::collections::BTreeSet;
use std::sync::Arc;

use k8s_openapi::api::discovery::v1::EndpointSlice;
use kinds::{Key, Kind, Resource, names};
use kube::ResourceExt;
use kube::core::PartialObjectMeta;
use kube::runtime::watcher;
use model::Source;
use routing::publisher::sources::unlisted;
use routing::types::Watched;

use super::{Sink, key_of};
use crate::cache::object::{self, Object};
use crate::cache::slice;
use crate::limits::{CONFIG_MAP_PAGE, ENDPOINT_SLICE_PAGE, SOURCE_FAILURES_MAX};
use crate::state::Shared;
use crate::state::connector::ConnectorWatch;

pub(super) struct Objects {
    pub(super) kind: &'static Kind,
    pub(super) shared: Arc<Shared>,
}

impl Sink<Object> for Objects {
    fn defined(&self) -> Option<&'static Kind> {
        Some(self.kind)
    }

    fn list_begins(&mut self) {
        self.shared.lock().cache.list_begins(self.kind);
    }

    fn applied(&mut self, object: Object, source: Source) {
        let resource = Resource::from(object);
        let mut state = self.shared.lock();
        state.take(self.kind, &resource, source);
        if state.cache.uses_config_maps() {
            self.shared.config_map_used.notify_one();
        }
        if !state.cache.sources.is_synced() {
            self.shared.source_used.notify_waiters();
        }
    }

    fn deleted(&mut self, object: Object) {
        let uid = object.metadata.uid.clone();
        self.shared.lock().take_deletion(self.kind, &key_of(&object), uid.as_deref());
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().take_list(self.kind, held);
    }
}

pub(super) struct RoutingSink {
    pub(super) of: Watched,
    pub(super) shared: Arc<Shared>,
}

impl Sink<Object> for RoutingSink {
    fn list_begins(&mut self) {
        self.shared.lock().update_routing_index(|known, _| known.list_begins(self.of));
    }

    fn applied(&mut self, object: Object, source: Source) {
        self.shared.lock().update_routing_index(|known, wakes| {
            known.take(self.of, Resource::from(object), source, wakes);
        });
    }

    fn deleted(&mut self, object: Object) {
        let uid = object.metadata.uid.clone();
        self.shared.lock().update_routing_index(|known, wakes| {
            known.take_deletion(self.of, &key_of(&object), uid.as_deref(), wakes);
        });
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().update_routing_index(|known, wakes| known.take_list(self.of, held, wakes));
    }
}

pub(super) struct GrpcRoutes {
    pub(super) shared: Arc<Shared>,
}

impl Sink<Object> for GrpcRoutes {
    fn applied(&mut self, object: Object, _: Source) {
        let key = key_of(&object);
        self.shared
            .lock()
            .update_routing_index(|index, wakes| index.take_grpc_route(&key, Some(object.into()), wakes));
    }

    fn deleted(&mut self, object: Object) {
        self.shared
            .lock()
            .update_routing_index(|index, wakes| index.take_grpc_route(&key_of(&object), None, wakes));
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().update_routing_index(|index, _| index.take_grpc_list(held));
    }
}

pub(super) struct SourceSink {
    pub(super) of: Watched,
    pub(super) shared: Arc<Shared>,
}

impl Sink<Object> for SourceSink {
    fn applied(&mut self, object: Object, _: Source) {
        self.shared.lock().update_sources(|it| it.take(self.of.kind, &key_of(&object), Some(object.into())));
    }

    fn deleted(&mut self, object: Object) {
        self.shared.lock().update_sources(|it| it.take(self.of.kind, &key_of(&object), None));
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().update_sources(|it| it.listed(self.of.kind, Ok(held)));
    }

    fn failed(&mut self, error: &watcher::Error, failures: u32) -> bool {
        let code = match error {
            watcher::Error::InitialListFailed(kube::Error::Api(status))
            | watcher::Error::WatchStartFailed(kube::Error::Api(status)) => status.code,
            _ => 0,
        };
        let is_lost = [403, 404].contains(&code) || failures >= SOURCE_FAILURES_MAX;
        if is_lost {
            self.shared.lock().update_sources(|it| it.listed(self.of.kind, Err(unlisted(self.of, code))));
        }
        is_lost
    }
}

pub(super) struct EndpointSlices {
    pub(super) shared: Arc<Shared>,
}

impl Sink<EndpointSlice> for EndpointSlices {
    const PAGE: u32 = ENDPOINT_SLICE_PAGE;

    fn applied(&mut self, object: EndpointSlice, _: Source) {
        self.shared.lock().endpoints.take(key_of(&object), slice::reduced(&object));
    }

    fn deleted(&mut self, object: EndpointSlice) {
        self.shared.lock().endpoints.take(key_of(&object), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().endpoints.listed(held);
    }

    fn failed(&mut self, _: &watcher::Error, failures: u32) -> bool {
        let is_lost = failures >= SOURCE_FAILURES_MAX;
        if is_lost {
            let why = "the operator cannot watch EndpointSlices, so Pods that are not ready fire no alert; see its log";
            self.shared.lock().endpoints.forget(Some(why.to_owned()));
        }
        is_lost
    }
}

pub(super) struct Connectors {
    pub(super) of: ConnectorWatch,
    pub(super) shared: Arc<Shared>,
}

impl Sink<PartialObjectMeta<Object>> for Connectors {
    fn applied(&mut self, object: PartialObjectMeta<Object>, _: Source) {
        self.shared.lock().update_fingerprint(self.of, key_of(&object), &object.metadata);
    }

    fn deleted(&mut self, object: PartialObjectMeta<Object>) {
        self.shared.lock().remove_fingerprint(self.of, key_of(&object));
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().replace_fingerprints(self.of, held);
    }
}

pub(super) struct Secrets {
    pub(super) shared: Arc<Shared>,
}

impl Sink<PartialObjectMeta<Object>> for Secrets {
    fn applied(&mut self, secret: PartialObjectMeta<Object>, _: Source) {
        let finalizers = secret.metadata.finalizers.as_deref().unwrap_or_default();
        let protected = finalizers.iter().any(|name| name == names::TOKEN_PROTECTION_FINALIZER);
        self.shared.lock().cache.protects(&key_of(&secret), protected);
        self.shared.lock().apply_secret(&key_of(&secret), secret.metadata.resource_version.as_deref());
    }

    fn deleted(&mut self, secret: PartialObjectMeta<Object>) {
        self.shared.lock().cache.protects(&key_of(&secret), false);
        self.shared.lock().apply_secret(&key_of(&secret), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().finish_secrets_list(held);
    }
}

pub(super) struct ConfigMaps {
    pub(super) shared: Arc<Shared>,
}

impl ConfigMaps {
    fn seen(&self, key: &Key, version: Option<&str>) {
        let mut state = self.shared.lock();
        let users = state.cache.config_map(key, version);
        if !users.is_empty() {
            state.wake_all(users);
        }
    }
}

impl Sink<PartialObjectMeta<Object>> for ConfigMaps {
    const PAGE: u32 = CONFIG_MAP_PAGE;

    fn applied(&mut self, object: PartialObjectMeta<Object>, _: Source) {
        self.seen(&key_of(&object), object.metadata.resource_version.as_deref());
    }

    fn deleted(&mut self, object: PartialObjectMeta<Object>) {
        self.seen(&key_of(&object), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        let mut state = self.shared.lock();
        let users = state.cache.config_maps_listed(held);
        state.wake_all(users);
    }
}

pub(super) struct Namespaces {
    pub(super) shared: Arc<Shared>,
}

impl Sink<PartialObjectMeta<Object>> for Namespaces {
    fn applied(&mut self, namespace: PartialObjectMeta<Object>, _: Source) {
        let labels = object::namespace_labels(&namespace.metadata);
        self.shared.lock().apply_namespace(&namespace.name_any(), Some(labels));
    }

    fn deleted(&mut self, namespace: PartialObjectMeta<Object>) {
        self.shared.lock().apply_namespace(&namespace.name_any(), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().finish_namespaces_list(held);
    }
}
