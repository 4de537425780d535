//! Informers that list and watch Kubernetes objects and apply the events to the shared state.
//!
//! There is one informer per kind, built on kube's `watcher`. Secrets, ConfigMaps and Namespaces are watched as metadata
//! only. kube's reflectors, shared streams and backoff are not used, because they lose deletions, can hang, and use random
//! delays that tests cannot reproduce (kube-rs issues 1590 and 936).

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use k8s_openapi::api::core::v1::{ConfigMap, Namespace, Secret};
use kinds::{Key, Kind, Resource, names};
use kube::core::PartialObjectMeta;
use kube::runtime::watcher;
use kube::{Api, Client, ResourceExt};
use tokio::time::Instant;

use crate::cache::Source;
use crate::cache::object::{self, Object};
use crate::ingress::{ConnectorWatch, Watched, watched_resource};
use crate::limits::{CONFIG_MAP_PAGE, KUBERNETES_PAGE};
use crate::state::Shared;
use crate::telemetry::error_chain::ErrorChain;
use crate::timings::{Timings, doubled, jitter};
use crate::watch::missing_crd::{MissingCrd, is_absent_from_discovery, is_not_found_error};

/// Jitter of the retry delay, so that watches that shared a broken connection do not all reconnect at once.
const SPREAD: f64 = 0.2;

/// Receives the events of one informer.
trait Sink<K>: Send {
    /// The number of objects in one page of a list.
    const PAGE: u32 = KUBERNETES_PAGE;

    /// Returns the kind if it is defined by a CRD, which may be missing or get deleted.
    fn defined(&self) -> Option<&'static Kind> {
        None
    }

    /// Called before a list is requested.
    fn list_begins(&mut self) {}
    fn applied(&mut self, object: K, source: Source);
    fn deleted(&mut self, object: K);
    fn listed(&mut self, held: &BTreeSet<Key>);
}

/// Watches all objects of one of kflare's kinds until the future is dropped.
pub async fn watch_kind(
    client: Client,
    kind: &'static Kind,
    shared: Arc<Shared>,
    timings: Timings,
    seed: u64,
) {
    let api: Api<Object> = Api::all_with(client, &object::api_resource(kind));
    let sink = Objects { kind, shared: Arc::clone(&shared) };
    watch(api, kind.name, watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches all Ingresses, IngressClasses or Services for the Ingress controller.
pub async fn watch_ingress_side(
    client: Client,
    of: Watched,
    shared: Arc<Shared>,
    timings: Timings,
    seed: u64,
) {
    let api: Api<Object> = Api::all_with(client, &watched_resource(of));
    let sink = IngressSide { of, shared: Arc::clone(&shared) };
    watch(api, of.kind(), watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of the Kubernetes objects that run cloudflared.
pub async fn watch_connectors(
    client: Client,
    of: ConnectorWatch,
    namespace: String,
    shared: Arc<Shared>,
    timings: Timings,
    seed: u64,
) {
    let api = of.api(client, &namespace);
    let sink = Connectors { of, shared: Arc::clone(&shared) };
    watch(api, of.target.kind(), of.selection(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of all Secrets.
pub async fn watch_secrets(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let api: Api<PartialObjectMeta<Secret>> = Api::all(client);
    let sink = Secrets { shared: Arc::clone(&shared) };
    watch(api, "Secret", watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of all ConfigMaps, from the time that a resource first uses one.
pub async fn watch_config_maps(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    shared.config_map_used.notified().await;
    let api: Api<PartialObjectMeta<ConfigMap>> = Api::all(client);
    let sink = ConfigMaps { shared: Arc::clone(&shared) };
    watch(api, "ConfigMap", watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of all Namespaces.
pub async fn watch_namespaces(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let api: Api<PartialObjectMeta<Namespace>> = Api::all(client);
    let sink = Namespaces { shared: Arc::clone(&shared) };
    watch(api, "Namespace", watcher::Config::default(), sink, &shared, &timings, seed).await;
}

async fn watch<K, S: Sink<K>>(
    api: Api<K>,
    name: &'static str,
    selection: watcher::Config,
    mut sink: S,
    shared: &Shared,
    timings: &Timings,
    seed: u64,
) where
    K: kube::Resource + Clone + std::fmt::Debug + serde::de::DeserializeOwned + Send + 'static,
{
    let timeout = u32::try_from(timings.watch_timeout.as_secs().max(1)).unwrap_or(u32::MAX);
    let config = selection.page_size(S::PAGE).timeout(timeout);
    let begin = || watcher(api.clone(), config.clone()).boxed();
    let client = api.clone().into_client();
    let mut events = begin();
    let mut held = BTreeSet::new();
    let (mut failures, mut unserved) = (0, MissingCrd::default());
    while let Some(event) = events.next().await {
        match event {
            Ok(event) => {
                if !matches!(event, watcher::Event::Init) {
                    failures = 0;
                    unserved = MissingCrd::default();
                }
                take(event, &mut sink, &mut held);
                shared.notify();
            }
            Err(error) => {
                failures += 1;
                shared.metrics.watch_failed(name);
                let proved = match sink.defined() {
                    Some(kind) if unserved.failed(&error, Instant::now(), timings.missing_crd_after) => {
                        unserved.discovered(is_absent_from_discovery(&client, kind).await);
                        unserved.proved
                    }
                    _ => false,
                };
                let missing_crd_after = proved.then_some(timings.missing_crd_after);
                log_failure(name, failures, &error, missing_crd_after, unserved.proved);
                if is_not_found_error(&error) {
                    // Restart with a fresh list. A resumed watch would neither signal that the kind is served again nor
                    // return the objects that exist by then.
                    events = begin();
                }
                if proved {
                    sink.list_begins();
                    sink.listed(&BTreeSet::new());
                    shared.notify();
                }
                tokio::time::sleep(pause(timings, seed, name, failures)).await;
            }
        }
    }
}

/// Logs a watch failure as a warning. Once the CRD is confirmed missing, warns once and then logs at debug level.
fn log_failure(
    kind: &str,
    failures: u32,
    error: &watcher::Error,
    missing_crd_after: Option<Duration>,
    is_known: bool,
) {
    let error = ErrorChain(error);
    match (missing_crd_after, is_known) {
        (Some(long), _) => tracing::warn!(
            kind,
            failures,
            %error,
            "the CRD of this kind has been missing for {} s; treating the kind as having no objects until it is installed",
            long.as_secs()
        ),
        (None, true) => tracing::debug!(kind, failures, %error, "the CRD of this kind is still missing"),
        (None, false) => tracing::warn!(kind, failures, %error, "list or watch failed; retrying"),
    }
}

fn take<K: kube::Resource>(event: watcher::Event<K>, sink: &mut impl Sink<K>, held: &mut BTreeSet<Key>) {
    match event {
        watcher::Event::Init => {
            held.clear();
            sink.list_begins();
        }
        watcher::Event::InitApply(object) => {
            held.insert(key_of(&object));
            sink.applied(object, Source::List);
        }
        watcher::Event::InitDone => {
            sink.listed(held);
            held.clear();
        }
        watcher::Event::Apply(object) => sink.applied(object, Source::Watch),
        watcher::Event::Delete(object) => sink.deleted(object),
    }
}

fn key_of<K: kube::Resource>(object: &K) -> Key {
    Key::new(object.namespace().unwrap_or_default(), object.name_any())
}

fn pause(timings: &Timings, seed: u64, name: &'static str, failures: u32) -> Duration {
    let pause = doubled(timings.watch_backoff_first, timings.watch_backoff_max, failures);
    jitter::spread(pause, SPREAD, seed, &name, failures.into())
}

struct Objects {
    kind: &'static Kind,
    shared: Arc<Shared>,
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
    }

    fn deleted(&mut self, object: Object) {
        let uid = object.metadata.uid.clone();
        self.shared.lock().take_deletion(self.kind, &key_of(&object), uid.as_deref());
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().take_list(self.kind, held);
    }
}

struct IngressSide {
    of: Watched,
    shared: Arc<Shared>,
}

impl Sink<Object> for IngressSide {
    fn list_begins(&mut self) {
        self.shared.lock().update_ingress_index(|known, _| known.list_begins(self.of));
    }

    fn applied(&mut self, object: Object, source: Source) {
        self.shared.lock().update_ingress_index(|known, wakes| {
            known.take(self.of, Resource::from(object), source, wakes);
        });
    }

    fn deleted(&mut self, object: Object) {
        let uid = object.metadata.uid.clone();
        self.shared.lock().update_ingress_index(|known, wakes| {
            known.take_deletion(self.of, &key_of(&object), uid.as_deref(), wakes);
        });
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().update_ingress_index(|known, wakes| known.take_list(self.of, held, wakes));
    }
}

struct Connectors {
    of: ConnectorWatch,
    shared: Arc<Shared>,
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

struct Secrets {
    shared: Arc<Shared>,
}

impl Sink<PartialObjectMeta<Secret>> for Secrets {
    fn applied(&mut self, secret: PartialObjectMeta<Secret>, _: Source) {
        let finalizers = secret.metadata.finalizers.as_deref().unwrap_or_default();
        let protected = finalizers.iter().any(|name| name == names::TOKEN_PROTECTION_FINALIZER);
        self.shared.lock().cache.protects(&key_of(&secret), protected);
        self.shared.lock().apply_secret(&key_of(&secret), secret.metadata.resource_version.as_deref());
    }

    fn deleted(&mut self, secret: PartialObjectMeta<Secret>) {
        self.shared.lock().cache.protects(&key_of(&secret), false);
        self.shared.lock().apply_secret(&key_of(&secret), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().finish_secrets_list(held);
    }
}

struct ConfigMaps {
    shared: Arc<Shared>,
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

impl Sink<PartialObjectMeta<ConfigMap>> for ConfigMaps {
    const PAGE: u32 = CONFIG_MAP_PAGE;

    fn applied(&mut self, object: PartialObjectMeta<ConfigMap>, _: Source) {
        self.seen(&key_of(&object), object.metadata.resource_version.as_deref());
    }

    fn deleted(&mut self, object: PartialObjectMeta<ConfigMap>) {
        self.seen(&key_of(&object), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        let mut state = self.shared.lock();
        let users = state.cache.config_maps_listed(held);
        state.wake_all(users);
    }
}

struct Namespaces {
    shared: Arc<Shared>,
}

impl Sink<PartialObjectMeta<Namespace>> for Namespaces {
    fn applied(&mut self, namespace: PartialObjectMeta<Namespace>, _: Source) {
        let labels = object::labels(&namespace.metadata);
        self.shared.lock().apply_namespace(&namespace.name_any(), Some(labels));
    }

    fn deleted(&mut self, namespace: PartialObjectMeta<Namespace>) {
        self.shared.lock().apply_namespace(&namespace.name_any(), None);
    }

    fn listed(&mut self, held: &BTreeSet<Key>) {
        self.shared.lock().finish_namespaces_list(held);
    }
}

#[cfg(test)]
mod tests;
