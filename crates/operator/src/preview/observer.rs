//! Compares the observed routes with Cloudflare, by a dry run in which they are managed, and publishes the result as
//! Events. `routing::index::observation` derives them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Resource;
use kube::Client;
use model::{Event, Lookup, Request, RouteKey};
use routing::index::{GatewayApi, Index, observation};
use routing::types::Watched;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::cache::object::watched_resource;
use crate::leader::Lease;
use crate::limits::{OBSERVATION_INTERVAL, WARNING_REPEAT, WARNING_REPEAT_FIRST};
use crate::preview::{Extent, RoutingObjects, Scope, World, preview};
use crate::reconcile::events::Publisher;
use crate::reconcile::missing_references::Subject;
use crate::state::{Shared, State};
use crate::{Config, Transport};

/// The task that reports on observed routes, and repeats the Warnings of the others.
pub(crate) struct Observer {
    pub(crate) shared: Arc<Shared>,
    pub(crate) kubernetes: Client,
    pub(crate) cloudflare: Transport,
    pub(crate) config: Config,
    pub(crate) events: Publisher,
    /// Only the leader reports.
    pub(crate) lease: Lease,
}

impl Observer {
    /// Runs until shutdown.
    pub(crate) async fn run(mut self, mut stopping: watch::Receiver<bool>) {
        self.config.routing.iter_mut().for_each(|routing| routing.observes_only = true);
        tokio::select! {
            biased;
            _ = stopping.wait_for(|stopping| *stopping) => {}
            () = self.observe() => {}
            () = self.repeat_warnings(), if self.config.settings.events_expire => {}
        }
    }

    /// Keeps the Warnings of served routes from expiring, because `kflare check` and `kflare status` have no other source.
    async fn repeat_warnings(&self) {
        self.lease.won().await;
        for pause in WARNING_REPEAT_FIRST.into_iter().chain(std::iter::repeat(WARNING_REPEAT)) {
            tokio::time::sleep(pause).await;
            let state = self.shared.lock();
            for (kind, route, event) in state.routing.iter().flat_map(Index::standing_warnings) {
                let is_delayed = Subject::of_route(kind, &route, event)
                    .is_some_and(|subject| self.events.delayed.contains(&subject));
                if let Some(of) = Watched::of(kind)
                    && self.lease.may_send()
                    && !is_delayed
                {
                    self.events.publish_as(&watched_resource(of), &route, event);
                }
            }
        }
    }

    /// Compares after a change in the cluster, and periodically. Changes within one batching delay share a comparison.
    async fn observe(&self) {
        let timings = &self.config.timings;
        let longest = timings.pause(OBSERVATION_INTERVAL);
        let interval = self.config.drift_check_interval.map_or(longest, |drift| drift.min(longest));
        let (mut last, mut published, mut repeated) = (None, BTreeMap::new(), Instant::now());
        loop {
            tokio::time::sleep(timings.hold_off_max).await;
            let Some(version) = version(&self.shared.lock()).filter(|_| self.lease.may_send()) else {
                continue;
            };
            if last
                .as_ref()
                .is_some_and(|(seen, at): &(_, Instant)| *seen == version && at.elapsed() < interval)
            {
                continue;
            }
            last = Some((version, Instant::now()));
            if repeated.elapsed() >= timings.pause(WARNING_REPEAT) {
                published
                    .values_mut()
                    .for_each(|events: &mut Vec<Event>| events.retain(|event| event.normal));
                repeated = Instant::now();
            }
            published = self.compare(&published).await;
        }
    }

    /// Publishes the Events that are not in `published`, and returns all that apply, by the UID of their route.
    async fn compare(&self, published: &BTreeMap<String, Vec<Event>>) -> BTreeMap<String, Vec<Event>> {
        let (world, observed) = world(&self.shared.lock());
        let (kubernetes, cloudflare) = (Some(self.kubernetes.clone()), self.cloudflare.clone());
        let scope = Scope::Around(BTreeSet::new());
        let mut config = self.config.clone();
        // The token may have been reloaded.
        if let Some((routing, index)) = config.routing.as_mut().zip(self.shared.lock().routing.as_ref()) {
            routing.flags.clone_from(&index.settings().config.flags);
        }
        let result = Box::pin(preview(kubernetes, cloudflare, world, &scope, &config)).await;
        let writes =
            result.acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. })).count();
        tracing::info!(
            ingresses = observed.len(),
            writes,
            "compared the observed Ingresses; `kflare plan --all` lists the writes"
        );
        let sources = self.config.routing.as_ref().map(|routing| routing.sources.clone()).unwrap_or_default();
        let mut current = BTreeMap::new();
        for (key, events) in observation::events(
            &result.routes.unwrap_or_default(),
            &observed,
            self.config.settings.observes_only,
            &sources,
        ) {
            let Some((route, of)) = observed.get(&key).zip(Watched::of(key.kind)) else { continue };
            let before = published.get(&route.metadata.uid).map_or(&[][..], Vec::as_slice);
            for event in events.iter().filter(|event| !before.contains(event)) {
                self.events.publish_as(&watched_resource(of), route, event);
            }
            current.insert(route.metadata.uid.clone(), events);
        }
        current
    }
}

/// Returns a value that changes with the routes and their Tunnels, or `None` if there is nothing to compare yet.
fn version(state: &State) -> Option<(u64, Vec<String>)> {
    let ingresses = state.routing.as_ref()?.observed_version().filter(|_| state.is_synced())?;
    let tunnels = state.cache.kinds().filter(|kind| model::resources::names_tunnels(kind.name));
    let tunnels = tunnels.flat_map(|kind| state.cache.all(kind.name));
    Some((ingresses, tunnels.filter_map(|member| state.cache.version(&member).map(str::to_owned)).collect()))
}

/// Copies the caches for a dry run. Also returns the observed routes.
fn world(state: &State) -> (World, BTreeMap<RouteKey, Resource>) {
    let cache = &state.cache;
    let (objects, observed) = state.routing.as_ref().map(Index::as_managed).unwrap_or_default();
    let hides_gateways =
        state.routing.as_ref().is_some_and(|index| index.gateway_api() == GatewayApi::Hidden);
    let traffic = Some(RoutingObjects {
        objects: Some(objects),
        extent: Extent::Hosts,
        replaced: BTreeMap::new(),
        hides_gateways,
        holders: None,
    });
    let mut world =
        World { traffic, complete: true, namespaces: cache.namespaces().clone(), ..World::default() };
    for kind in cache.kinds() {
        for member in cache.all(kind.name) {
            if let Lookup::Found(resource) = cache.get(kind.name, &member.key) {
                world.objects.push((kind, resource));
            }
        }
    }
    (world, observed)
}
