//! Informers that list and watch Kubernetes objects and apply the events to the shared state.
//!
//! There is one informer per kind, with one of kube's `watcher`s for each watched namespace. Secrets, ConfigMaps and Namespaces are watched as metadata
//! only. kube's reflectors, shared streams and backoff are not used, because they lose deletions, can hang, and use random
//! delays that tests cannot reproduce (kube-rs issues 1590 and 936).

mod sinks;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::StreamExt;
use k8s_openapi::api::core::v1::{ConfigMap, Namespace, Secret};
use k8s_openapi::api::discovery::v1::EndpointSlice;
use kinds::{Key, Kind};
use kube::runtime::watcher;
use kube::{Api, Client, ResourceExt};
use model::Source;
use routing::source::gateway::objects::GRPC_ROUTE;
use routing::types::Watched;
use tokio::time::Instant;
use trace::ENDPOINT_SLICE;

use self::sinks::{
    ConfigMaps, Connectors, EndpointSlices, GrpcRoutes, Namespaces, Objects, RoutingSink, Secrets, SourceSink,
};
use crate::cache::scope::{EVERYWHERE, kind_apis, metadata_apis, routing_apis};
use crate::limits::KUBERNETES_PAGE;
use crate::state::Shared;
use crate::state::connector::ConnectorWatch;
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

    /// Called after a failure, with their number in a row. Returns true if the objects are unknown until the next list.
    fn failed(&mut self, _: &watcher::Error, _failures: u32) -> bool {
        false
    }
}

/// Watches all objects of one of kflare's kinds until the future is dropped.
pub async fn watch_kind(
    client: Client,
    kind: &'static Kind,
    shared: Arc<Shared>,
    timings: Timings,
    seed: u64,
) {
    let apis = kind_apis(&client, kind, &shared.lock().cache.scope.namespaces);
    let sink = Objects { kind, shared: Arc::clone(&shared) };
    watch(apis, kind.name, watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches one kind for routing, such as Ingresses or Services.
pub async fn watch_routing(client: Client, of: Watched, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let apis = routing_apis(&client, of, &shared.lock().cache.scope.namespaces);
    let sink = RoutingSink { of, shared: Arc::clone(&shared) };
    watch(apis, of.kind, watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches a kind that DNSPublishers or DNSRecords use.
pub(super) async fn watch_source(
    client: Client,
    of: Watched,
    shared: &Arc<Shared>,
    timings: &Timings,
    seed: u64,
) {
    let apis = routing_apis(&client, of, &shared.lock().cache.scope.namespaces);
    let sink = SourceSink { of, shared: Arc::clone(shared) };
    watch(apis, of.kind, watcher::Config::default(), sink, shared, timings, seed).await;
}

/// Watches GRPCRoutes, so that a published Gateway can say that they are left out.
pub(super) async fn watch_grpc_routes(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let apis = routing_apis(&client, GRPC_ROUTE, &shared.lock().cache.scope.namespaces);
    let sink = GrpcRoutes { shared: Arc::clone(&shared) };
    watch(apis, GRPC_ROUTE.kind, watcher::Config::default(), sink, &shared, &timings, seed).await;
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
    let apis = of.apis(&client, namespace, shared.lock().cache.secret_namespaces());
    let sink = Connectors { of, shared: Arc::clone(&shared) };
    watch(apis, of.target.kind(), of.selection(), sink, &shared, &timings, seed).await;
}

/// Returns one API for the EndpointSlices of each namespace, or one for the whole cluster if there are none.
pub(super) fn endpoint_apis(client: &Client, namespaces: &BTreeSet<String>) -> Vec<Api<EndpointSlice>> {
    let each = namespaces.iter().map(|namespace| Api::namespaced(client.clone(), namespace));
    each.chain(namespaces.is_empty().then(|| Api::all(client.clone()))).collect()
}

pub(super) async fn watch_endpoints(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let apis = endpoint_apis(&client, &shared.lock().cache.scope.namespaces);
    let sink = EndpointSlices { shared: Arc::clone(&shared) };
    watch(apis, ENDPOINT_SLICE, watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of all Secrets.
pub async fn watch_secrets(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let apis = metadata_apis::<Secret>(&client, shared.lock().cache.secret_namespaces());
    let sink = Secrets { shared: Arc::clone(&shared) };
    watch(apis, "Secret", watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of all ConfigMaps, from the time that a resource first uses one.
pub async fn watch_config_maps(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    shared.config_map_used.notified().await;
    let apis = metadata_apis::<ConfigMap>(&client, &shared.lock().cache.scope.namespaces);
    let sink = ConfigMaps { shared: Arc::clone(&shared) };
    watch(apis, "ConfigMap", watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Watches the metadata of all Namespaces.
pub async fn watch_namespaces(client: Client, shared: Arc<Shared>, timings: Timings, seed: u64) {
    let apis = metadata_apis::<Namespace>(&client, &EVERYWHERE);
    let sink = Namespaces { shared: Arc::clone(&shared) };
    watch(apis, "Namespace", watcher::Config::default(), sink, &shared, &timings, seed).await;
}

/// Merges the lists of several namespaces into one. Each namespace is listed and watched on its own.
struct Merged<S> {
    sink: S,
    /// The keys of each namespace's objects. With a single watch, they are kept only while it lists.
    held: Vec<BTreeSet<Key>>,
    /// The watches that have not finished their current list.
    listing: BTreeSet<usize>,
    has_begun: bool,
}

impl<S> Merged<S> {
    fn take<K: kube::Resource>(&mut self, watch: usize, event: watcher::Event<K>)
    where
        S: Sink<K>,
    {
        let is_alone = self.held.len() == 1;
        match event {
            watcher::Event::Init => {
                self.held[watch].clear();
                self.listing.insert(watch);
                // Pages of a list that is still running are older than this one.
                if !std::mem::replace(&mut self.has_begun, true) || is_alone {
                    self.sink.list_begins();
                }
            }
            watcher::Event::InitApply(object) => {
                self.held[watch].insert(key_of(&object));
                self.sink.applied(object, Source::List);
            }
            watcher::Event::InitDone => {
                self.listing.remove(&watch);
                self.has_begun = !self.listing.is_empty();
                if is_alone {
                    self.sink.listed(&std::mem::take(&mut self.held[watch]));
                } else if self.listing.is_empty() {
                    self.sink.listed(&self.held.iter().flatten().cloned().collect());
                }
            }
            watcher::Event::Apply(object) => {
                self.held[watch].extend((!is_alone).then(|| key_of(&object)));
                self.sink.applied(object, Source::Watch);
            }
            watcher::Event::Delete(object) => {
                self.held[watch].remove(&key_of(&object));
                self.sink.deleted(object);
            }
        }
    }
}

fn lock<S>(merged: &Mutex<Merged<S>>) -> MutexGuard<'_, Merged<S>> {
    merged.lock().unwrap_or_else(PoisonError::into_inner)
}

async fn watch<K, S: Sink<K>>(
    apis: Vec<Api<K>>,
    name: &'static str,
    selection: watcher::Config,
    sink: S,
    shared: &Shared,
    timings: &Timings,
    seed: u64,
) where
    K: kube::Resource + Clone + std::fmt::Debug + serde::de::DeserializeOwned + Send + 'static,
{
    let (held, listing) = (vec![BTreeSet::new(); apis.len()], (0..apis.len()).collect());
    let merged = Mutex::new(Merged { sink, held, listing, has_begun: false });
    let one =
        |(number, api)| watch_one(api, name, selection.clone(), (&merged, number), shared, timings, seed);
    futures::future::join_all(apis.into_iter().enumerate().map(one).collect::<Vec<_>>()).await;
}

async fn watch_one<K, S: Sink<K>>(
    api: Api<K>,
    name: &'static str,
    selection: watcher::Config,
    (merged, number): (&Mutex<Merged<S>>, usize),
    shared: &Shared,
    timings: &Timings,
    seed: u64,
) where
    K: kube::Resource + Clone + std::fmt::Debug + serde::de::DeserializeOwned + Send + 'static,
{
    let defined = lock(merged).sink.defined();
    let timeout = u32::try_from(timings.watch_timeout.as_secs().max(1)).unwrap_or(u32::MAX);
    let config = selection.page_size(S::PAGE).timeout(timeout);
    let begin = || watcher(api.clone(), config.clone()).boxed();
    let client = api.clone().into_client();
    let mut events = begin();
    let (mut failures, mut unserved) = (0, MissingCrd::default());
    while let Some(event) = events.next().await {
        match event {
            Ok(event) => {
                if !matches!(event, watcher::Event::Init) {
                    failures = 0;
                    unserved = MissingCrd::default();
                }
                lock(merged).take(number, event);
                shared.notify();
            }
            Err(error) => {
                failures += 1;
                shared.metrics.watch_failed(name);
                let proved = match defined {
                    Some(kind) if unserved.failed(&error, Instant::now(), timings.missing_crd_after) => {
                        unserved.discovered(is_absent_from_discovery(&client, kind).await);
                        unserved.proved
                    }
                    _ => false,
                };
                let missing_crd_after = proved.then_some(timings.missing_crd_after);
                let is_lost = lock(merged).sink.failed(&error, failures);
                shared.notify();
                let was_removed = failures > 1
                    && is_not_found_error(&error)
                    && (is_lost || Watched::of(name).is_some_and(|of| of.is_optional));
                log_failure(name, failures, &error, missing_crd_after, unserved.proved || was_removed);
                if is_lost || is_not_found_error(&error) {
                    // Restart with a fresh list. A resumed watch would neither signal that the kind is served again nor
                    // return the objects that exist by then.
                    events = begin();
                }
                if proved {
                    lock(merged).take(number, watcher::Event::Init);
                    lock(merged).take(number, watcher::Event::InitDone);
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

fn key_of<K: kube::Resource>(object: &K) -> Key {
    Key::new(object.namespace().unwrap_or_default(), object.name_any())
}

fn pause(timings: &Timings, seed: u64, name: &'static str, failures: u32) -> Duration {
    let pause = doubled(timings.watch_backoff_first, timings.watch_backoff_max, failures);
    jitter::spread(pause, SPREAD, seed, &name, failures.into())
}

#[cfg(test)]
mod tests;
