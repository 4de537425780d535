//! Starts and stops the operator's tasks: watches, leader election, the dispatcher that runs reconciles, and the Event
//! writer.
//!
//! [`Operator::shutdown`] stops them gracefully. Dropping an [`Operator`] aborts all tasks at once, like a crash.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use kinds::names::ingress::OLD_LEASE;
use kube::Client;
use routing::index::Index;
use routing::types::{Role, Watched};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::cache::Cache;
use crate::cloudflare::Cloudflare;
use crate::cloudflare::transport::Transport;
use crate::config::{Config, ElectionThread};
use crate::credentials::Credentials;
use crate::credentials::first_seen::SeenTokens;
use crate::dispatcher::Dispatcher;
use crate::hosts::HostWatch;
use crate::leader::{self, Candidate, LeaderConfig, Leadership, Lease};
use crate::preview::observer::Observer;
use crate::queue::{Queue, RequeueCause};
use crate::reconcile::Context;
use crate::reconcile::drift::DriftWatch;
use crate::reconcile::effects::Effects;
use crate::reconcile::events::{self, Publisher};
use crate::reconcile::guard_reads::GuardReads;
use crate::reconcile::missing_references::ReferenceWatch;
use crate::reconcile::registry::Registrar;
use crate::reconcile::send::Sender;
use crate::reconcile::status::StatusWriter;
use crate::routing::predecessor;
use crate::state::Shared;
use crate::state::connector::ConnectorWatch;
use crate::telemetry::metrics::Metrics;
use crate::timings::deadline::Parked;
use crate::watch::pace::paced;
use crate::watch::timeout::bounded;
use crate::watch::{gateways, informer, sources, token_file};

/// The reporting instance of Events when leader election is disabled.
const INSTANCE: &str = "kflare";

/// A snapshot of the operator's workload, for the sandbox's live table and for tests that wait until it is idle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Activity {
    /// Whether every watch has completed its initial list.
    pub synced: bool,
    /// The leader election state, or `None` if leader election is disabled.
    pub leadership: Option<Leadership>,
    /// The number of units that are ready to be reconciled.
    pub ready: usize,
    /// The number of units being reconciled.
    pub running: usize,
    /// The number of members waiting for another member's reconcile to finish.
    pub held: usize,
    /// The number of delayed queue entries and the earliest due time, per cause.
    pub delayed: BTreeMap<RequeueCause, (usize, Instant)>,
}

impl Activity {
    /// Returns true if no reconcile is running or ready, and only safety polls, drift checks and resyncs are scheduled.
    #[must_use]
    pub fn is_quiet(&self) -> bool {
        let due_soon =
            [RequeueCause::HoldOff, RequeueCause::Retry].iter().any(|why| self.delayed.contains_key(why));
        self.synced && self.ready == 0 && self.running == 0 && self.held == 0 && !due_soon
    }
}

/// A running operator.
pub struct Operator {
    shared: Arc<Shared>,
    lease: Lease,
    leadership: Option<watch::Receiver<Leadership>>,
    stop: watch::Sender<bool>,
    host_check_interval: watch::Sender<Option<Duration>>,
    kube: Client,
    config: Config,
    dispatcher: JoinSet<()>,
    events: JoinSet<()>,
    others: JoinSet<()>,
}

impl Operator {
    /// Starts an operator. Must be called inside a tokio runtime.
    ///
    /// The `kube` client must not retry requests itself: the operator decides which requests are safe to retry, and
    /// delays must be reproducible.
    #[must_use]
    pub fn start(kube: Client, cloudflare: Transport, mut config: Config) -> Self {
        Arc::make_mut(&mut config.settings).lacks_connector =
            config.routing.as_ref().is_none_or(|routing| routing.connector.is_none());
        if let Some(routing) = config.routing.as_mut().filter(|_| config.settings.observes_only) {
            // cloudflared would join the tunnel and take requests.
            (routing.observes_only, routing.connector) = (true, None);
        }
        let timings = config.timings.clone();
        let metrics = initial_metrics(&config);
        let kube = bounded(kube, timings.kubernetes_request, Arc::clone(&metrics));
        let shared = shared_state(&config, metrics);
        let mut others = JoinSet::new();
        let thread = election_thread(&kube, &config, &shared);
        let replaced = Arc::default();
        let leadership = config
            .leader
            .clone()
            .map(|leader| campaign(&thread, leader, &config, &shared, &replaced, &mut others));
        let lease = leadership.clone().map_or(Lease::unneeded(), Lease::of);
        let old_lease = hold_predecessor_lease(&thread, &config, &shared, &lease, replaced, &mut others);
        watch_all(&paced(&kube, &config), &config, &shared, &mut others);
        let (stop, stopping) = watch::channel(false);
        let (mut dispatcher, mut events) = (JoinSet::new(), JoinSet::new());
        let publisher = publisher(&kube, &config, &shared, &mut events);
        if let Some(interval) = config.drift_check_interval {
            let (shared, events, lease) = (Arc::clone(&shared), publisher.clone(), lease.clone());
            let (pause, stopping) = (timings.drift_watch, stopping.clone());
            let watch = DriftWatch { shared, events, interval, pause, lease, stopping };
            dispatcher.spawn(watch.run());
        }
        dispatcher.spawn(reference_watch(&config, &shared, &publisher, &lease).run(stopping.clone()));
        if config.routing.is_some() {
            let observer = Observer {
                shared: Arc::clone(&shared),
                kubernetes: kube.clone(),
                cloudflare: cloudflare.clone(),
                config: config.clone(),
                events: publisher.clone(),
                lease: lease.clone(),
            };
            dispatcher.spawn(observer.run(stopping.clone()));
        }
        let context = context(&kube, cloudflare, &config, &shared, &lease, publisher.clone());
        let context = Arc::new(Context { old_lease, ..context });
        let (host_check_interval, interval) = watch::channel(config.host_check_interval);
        let hosts =
            HostWatch { context: Arc::clone(&context), events: publisher, config: config.clone(), interval };
        dispatcher.spawn(hosts.run(stopping.clone()));
        let Config { concurrency, concurrency_per_kind, .. } = config;
        let runner = Dispatcher {
            context,
            concurrency,
            concurrency_per_kind,
            timings,
            lease: lease.clone(),
            stopping,
        };
        dispatcher.spawn(runner.run());
        Self {
            shared,
            lease,
            leadership,
            stop,
            host_check_interval,
            kube,
            config,
            dispatcher,
            events,
            others,
        }
    }

    /// Returns a snapshot of the current workload.
    #[must_use]
    pub fn activity(&self) -> Activity {
        let mut state = self.shared.lock();
        state.queue.advance(Instant::now());
        let depth = state.queue.depth();
        Activity {
            synced: state.is_synced() && state.cache.sources.is_synced(),
            leadership: self.leadership.as_ref().map(|leadership| *leadership.borrow()),
            ready: depth.ready,
            running: depth.running,
            held: depth.held,
            delayed: depth.delayed,
        }
    }

    /// Turns the host check on or off. A simulation needs that without a restart, which would revert all drift.
    pub fn set_host_check_interval(&self, interval: Option<Duration>) {
        self.host_check_interval.send_replace(interval);
    }

    /// Returns the operator's metrics.
    #[must_use]
    pub fn metrics(&self) -> Arc<Metrics> {
        Arc::clone(&self.shared.metrics)
    }

    /// Returns the shared state, which the health endpoints read.
    #[must_use]
    pub fn shared(&self) -> Arc<Shared> {
        Arc::clone(&self.shared)
    }

    /// Completes when this process loses leadership. All work is then cancelled and the process must exit. Never
    /// completes if leader election is disabled.
    pub async fn lost(&self) {
        self.lease.lost().await;
    }

    /// Shuts down gracefully: starts no new reconciles, lets running ones finish within the drain timeout, then
    /// releases the Lease.
    pub async fn shutdown(mut self) {
        self.stop.send_replace(true);
        while self.dispatcher.join_next().await.is_some() {}
        // The Event publishers were dropped with the reconciles, so the writer exits once it has written the backlog.
        let written = tokio::time::timeout(self.config.timings.status_write, self.events.join_next()).await;
        if written.is_err() {
            tracing::warn!("timed out writing the remaining Events during shutdown");
        }
        // Stop the election tasks first, so that they cannot renew a released Lease.
        self.others.shutdown().await;
        if let Some(leader) = &self.config.leader {
            let limit = self.config.timings.lease_renew_deadline;
            if needs_predecessor_lease(&self.config) {
                let old = predecessor_election(leader);
                leader::release(self.kube.clone(), &old, &self.config.clock, limit).await;
            }
            leader::release(self.kube.clone(), leader, &self.config.clock, limit).await;
        }
    }
}

fn shared_state(config: &Config, metrics: Arc<Metrics>) -> Arc<Shared> {
    let mut cache = Cache::new(config.kinds);
    (cache.scope, cache.settings) = (config.scope.clone(), Arc::clone(&config.settings));
    let queue = Queue::new(config.timings.clone(), config.seed, config.drift_check_interval);
    let mut index = config.routing.clone().map(Index::new);
    if let Some(index) = &mut index {
        index.configure(Some(config.scope.for_routing()), |settings| {
            settings.deletion_guards = !config.settings.skips_deletion_guards;
            settings.default_deletion = config.default_deletion;
            settings.rename_grace = config.settings.rename_grace;
            settings.has_registry = config.registry.is_some();
        });
    }
    let shared = Shared::new(cache, queue, index, metrics);
    let mut state = shared.lock();
    (state.budgets, state.has_registry) = (Arc::clone(&config.budgets), config.registry.is_some());
    state.wake_registry();
    drop(state);
    Arc::new(shared)
}

/// Creates the metrics, with the values that are known from the configuration.
fn initial_metrics(config: &Config) -> Arc<Metrics> {
    let metrics = Metrics::default();
    metrics.started((config.clock)());
    if let Some(leader) = &config.leader {
        metrics.leads(leader.name, false);
    }
    for kind in config.kinds {
        metrics.concurrency(kind.name, config.concurrency.min(config.concurrency_per_kind));
        metrics.expect_drift(kind.name);
    }
    if let Some(routing) = &config.routing {
        let routes = Watched::all().filter(|of| matches!(of.role, Role::Route | Role::Parent));
        routes
            .filter(|of| !of.is_optional || routing.sources.gateway_controller.is_some())
            .for_each(|of| metrics.expect_drift(of.kind));
    }
    Arc::new(metrics)
}

/// Starts the watches of kflare's kinds and of the objects that they depend on.
fn watch_all(kube: &Client, config: &Config, shared: &Arc<Shared>, tasks: &mut JoinSet<()>) {
    let (timings, seed) = (&config.timings, config.seed);
    for kind in config.kinds {
        tasks.spawn(informer::watch_kind(kube.clone(), kind, Arc::clone(shared), timings.clone(), seed));
    }
    watch_routing(kube, config, shared, tasks);
    if !config.kinds.is_empty() {
        tasks.spawn(informer::watch_secrets(kube.clone(), Arc::clone(shared), timings.clone(), seed));
        tasks.spawn(informer::watch_namespaces(kube.clone(), Arc::clone(shared), timings.clone(), seed));
        tasks.spawn(informer::watch_config_maps(kube.clone(), Arc::clone(shared), timings.clone(), seed));
        tasks.spawn(sources::watch(kube.clone(), config.clone(), Arc::clone(shared)));
    }
}

/// Starts routing's watches, including those for cloudflared's objects if kflare manages
/// cloudflared.
fn watch_routing(kube: &Client, config: &Config, shared: &Arc<Shared>, tasks: &mut JoinSet<()>) {
    let Some(routing) = &config.routing else { return };
    let (timings, seed) = (&config.timings, config.seed);
    if let Some(file) = config.token_reload_file.clone() {
        tasks.spawn(token_file::watch(file, Arc::clone(shared), timings.clone()));
    }
    if routing.sources.gateway_controller.is_some() {
        tasks.spawn(gateways::watch(kube.clone(), config.clone(), Arc::clone(shared)));
    } else {
        shared.lock().update_routing_index(|index, _| index.await_gateway_marker());
        tasks.spawn(gateways::keep_served(kube.clone(), config.clone(), Arc::clone(shared)));
    }
    for of in Watched::all().filter(|of| !of.is_optional) {
        let shared = Arc::clone(shared);
        tasks.spawn(informer::watch_routing(kube.clone(), of, shared, timings.clone(), seed));
    }
    if routing.connector.is_some() {
        for of in ConnectorWatch::all(!config.kinds.is_empty()) {
            let (shared, namespace) = (Arc::clone(shared), routing.namespace.clone());
            tasks.spawn(informer::watch_connectors(
                kube.clone(),
                of,
                namespace,
                shared,
                timings.clone(),
                seed,
            ));
        }
    }
}

fn election_thread(kube: &Client, config: &Config, shared: &Shared) -> ElectionThread {
    let Some(ElectionThread { runtime, kube }) = config.election_thread.clone() else {
        return ElectionThread { runtime: Handle::current(), kube: kube.clone() };
    };
    let kube = {
        // A client starts a task on the current runtime.
        let _entered = runtime.enter();
        bounded(kube, config.timings.kubernetes_request, Arc::clone(&shared.metrics))
    };
    ElectionThread { runtime, kube }
}

fn campaign(
    ElectionThread { runtime, kube }: &ElectionThread,
    leader: LeaderConfig,
    config: &Config,
    shared: &Shared,
    replaced: &Arc<OnceLock<String>>,
    tasks: &mut JoinSet<()>,
) -> watch::Receiver<Leadership> {
    let (told, leadership) = watch::channel(Leadership::Waiting);
    let (timings, clock) = (config.timings.clone(), Arc::clone(&config.clock));
    let metrics = Arc::clone(&shared.metrics);
    let candidate = Candidate::new(kube.clone(), leader, timings, clock, config.seed, metrics, told)
        .recording_replaced(Arc::clone(replaced));
    tasks.spawn_on(candidate.with_watchdog(shared.watchdog().clone()).run(), runtime);
    leadership
}

/// Returns true if the default tunnel is configured. kflare then serves the same Ingresses that STRRL's ingress
/// controller would, and must hold that controller's Lease.
fn needs_predecessor_lease(config: &Config) -> bool {
    config.routing.as_ref().is_some_and(|routing| routing.flags.is_some() && !routing.observes_only)
}

/// Starts a task that holds the Lease of STRRL's ingress controller while kflare serves its Ingresses, so that the two
/// never write at the same time.
fn hold_predecessor_lease(
    ElectionThread { runtime, kube }: &ElectionThread,
    config: &Config,
    shared: &Arc<Shared>,
    own: &Lease,
    replaced: Arc<OnceLock<String>>,
    tasks: &mut JoinSet<()>,
) -> Lease {
    let Some(leader) = config.leader.as_ref().filter(|_| needs_predecessor_lease(config)) else {
        return Lease::unneeded();
    };
    let (told, leadership) = watch::channel(Leadership::Waiting);
    let (kube, own, election) = (kube.clone(), own.clone(), predecessor_election(leader));
    let (timings, clock, seed) = (config.timings.clone(), Arc::clone(&config.clock), config.seed);
    let (metrics, watchdog) = (Arc::clone(&shared.metrics), shared.watchdog().clone());
    let candidate = move |told| {
        let (timings, clock, metrics) = (timings.clone(), Arc::clone(&clock), Arc::clone(&metrics));
        Candidate::new(kube.clone(), election.clone(), timings, clock, seed, metrics, told)
            .with_watchdog(watchdog.clone())
            .without_waiting_for(Arc::clone(&replaced))
    };
    tasks.spawn_on(predecessor::compete_for_lease(own, told, candidate), runtime);
    tasks.spawn(predecessor::resume_with_lease(leadership.clone(), Arc::clone(shared)));
    Lease::of(leadership)
}

/// Returns the leader election settings for the Lease of STRRL's ingress controller.
fn predecessor_election(leader: &LeaderConfig) -> LeaderConfig {
    LeaderConfig { name: OLD_LEASE, ..leader.clone() }
}

/// Creates the Event publisher and spawns its writer in `tasks`.
fn publisher(kube: &Client, config: &Config, shared: &Shared, tasks: &mut JoinSet<()>) -> Publisher {
    let (clock, metrics) = (Arc::clone(&config.clock), Arc::clone(&shared.metrics));
    let instance = config.leader.as_ref().map_or(INSTANCE, |leader| leader.identity.as_str());
    let timeout = config.timings.kubernetes_request;
    let (publisher, writer) = events::channel(kube.clone(), clock, metrics, timeout, instance);
    tasks.spawn(writer.run());
    publisher
}

fn reference_watch(
    config: &Config,
    shared: &Arc<Shared>,
    events: &Publisher,
    lease: &Lease,
) -> ReferenceWatch {
    ReferenceWatch {
        shared: Arc::clone(shared),
        events: events.clone(),
        timings: config.timings.clone(),
        clock: Arc::clone(&config.clock),
        lease: lease.clone(),
    }
}

fn context(
    kube: &Client,
    transport: Transport,
    config: &Config,
    shared: &Arc<Shared>,
    lease: &Lease,
    events: Publisher,
) -> Context {
    let timings = config.timings.clone();
    let (clock, metrics) = (Arc::clone(&config.clock), Arc::clone(&shared.metrics));
    let timeout = timings.kubernetes_request;
    let cloudflare =
        Cloudflare::new(transport, Arc::clone(&clock), metrics, timings.cloudflare_request, lease.clone())
            .with_entropy(config.entropy.clone())
            .with_budgets(Arc::clone(&config.budgets))
            .read_only(config.settings.observes_only);
    let sender = Arc::new(Sender {
        cloudflare,
        kubernetes: kube.clone(),
        kubernetes_timeout: timeout,
        lease: lease.clone(),
    });
    let status = StatusWriter { sender: Arc::clone(&sender), shared: Arc::clone(shared), events, timings };
    Context {
        shared: Arc::clone(shared),
        credentials: Credentials::new(kube.clone(), timeout, Some(SeenTokens::default())),
        old_lease: Lease::unneeded(),
        lease: config.lease.clone(),
        sender,
        registrar: config.registry.clone().map(|it| Registrar::new(it, config.settings.observes_only)),
        effects: Effects::Sent(Box::new(status)),
        clock,
        reconcile_timeout: config.reconcile_timeout,
        default_deletion: config.default_deletion,
        parked: Parked::default(),
        portions: config.portions,
        reloads_token: config.token_reload_file.is_some(),
        guard_reads: GuardReads::default(),
    }
}
