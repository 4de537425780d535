//! Runs the operator's reconciles as a dry run and returns the writes that they would make. This is the engine of
//! `kflare plan`; the caller loads the objects and formats the result.
//!
//! # Flow
//! The given objects fill the caches, as an initial list would. The queue then runs as in the operator, parents before
//! children. Each reconcile sees the simulated patches, statuses and Cloudflare objects of the earlier ones. The dry
//! run ends when only retries, polls and periodic checks remain in the queue.
//!
//! # Guarantees
//! Only reads are sent. [`Effects::DryRun`] simulates all writes, and both API clients also reject any request other
//! than GET. The exception is [`World::validates_rules`], which allows requests that only validate a rule.

mod logins;
pub(crate) mod observer;
mod read_only;
mod resume;
mod routing_objects;
#[cfg(test)]
mod tests;
pub mod uninstall;
mod visitors;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use kinds::{Key, Kind, Reason, Resource};
use kube::Client;
use model::audit::ChangeRecord;
use model::{Act, Hold, MemberId, Projection, Source, UnitKey};
use resources::shape::Losses;
use routing::index::Index;
use routing::index::preview::Routes;
use routing::index::view::RoutingView;
use routing::publisher::Sources;
use tokio::time::Instant;

pub use self::logins::{GivenToken, read_logins};
pub use self::read_only::Secrets;
pub use self::routing_objects::{Extent, RoutingObjects};
pub use self::visitors::{Baseline, Ended, PredictedFacts, Visitors, read_hosts};
use crate::cache::Cache;
use crate::cloudflare::Cloudflare;
use crate::cloudflare::transport::Transport;
use crate::config::Config;
use crate::credentials::Tokens;
use crate::dispatcher::{Room, next_slice};
use crate::leader::Lease;
use crate::limits::PREVIEW_RECONCILES_MAX;
use crate::queue::{Queue, Requeue, RequeueCause, Slice, triggers};
use crate::reconcile::Context;
use crate::reconcile::effects::Effects;
use crate::reconcile::guard_reads::GuardReads;
pub use crate::reconcile::overlay::PhaseOrder;
use crate::reconcile::overlay::{PredictedState, SimulatedWrites};
use crate::reconcile::registry::Registrar;
use crate::reconcile::send::Sender;
use crate::state::{Shared, State};
use crate::telemetry::metrics::Metrics;
use crate::timings::deadline::Parked;
use crate::watch::timeout::bounded;

/// The initial Kubernetes state for a preview.
#[derive(Debug, Default)]
pub struct World {
    /// All kflare resources, as they should be when the first reconcile starts.
    pub objects: Vec<(&'static Kind, Resource)>,
    /// The labels of all namespaces.
    pub namespaces: BTreeMap<String, BTreeMap<String, String>>,
    /// Secrets that take precedence over those in the cluster.
    pub secrets: Secrets,
    /// True if `objects` contains every resource.
    pub complete: bool,
    /// The routes, classes and Services, if the preview depends on them.
    pub traffic: Option<RoutingObjects>,
    /// The objects and addresses that DNSPublishers and DNSRecords use. A resource keeps its status if its kinds are missing.
    pub sources: Sources,
    /// Whether Cloudflare validates each new or changed rule, which needs a token that may write rules.
    pub validates_rules: bool,
}

/// Selects the resources that a preview reconciles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// All resources.
    Everything,
    /// These resources, their descendants, the ancestors of both, and any resource that their changes requeue.
    Around(BTreeSet<MemberId>),
    /// These resources, and any resource that their changes requeue.
    Only(BTreeSet<MemberId>),
}

/// The result of a dry run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Preview {
    /// The predicted state of every reconciled resource. `None` means that it would be deleted.
    pub objects: BTreeMap<MemberId, Option<Resource>>,
    /// Every act, in the order in which they would be sent.
    pub acts: Vec<Act>,
    /// The API tokens that they would be sent with.
    pub tokens: Tokens,
    /// The number of read requests sent to Cloudflare.
    pub reads: usize,
    /// Resources that reached the limit on reconciles without converging.
    pub restless: BTreeSet<MemberId>,
    /// Resources that stay Ready although they could not be compared with Cloudflare, each with the cause.
    pub uncompared: BTreeMap<MemberId, Hold>,
    /// Says what the dry run has assumed, because Cloudflare did not show it.
    pub assumptions: BTreeSet<String>,
    /// The predicted tunnel rules and DNS records for routes, if the preview included them.
    pub routes: Option<Routes>,
    /// The order of the rules in each phase that has a planned write.
    pub phases: Vec<PhaseOrder>,
    /// The rules that Cloudflare was to validate, but could not.
    pub unvalidated: Vec<MemberId>,
    /// The objects that are lost with each deleted one.
    pub lost: BTreeMap<MemberId, Losses>,
    /// The resources whose create Cloudflare would reject, each with the title of the object that is in the way.
    pub clashes: BTreeMap<MemberId, String>,
    /// The deleted resources whose objects stay for another cluster, each with the explanation.
    pub kept: BTreeMap<MemberId, String>,
    /// The changes that DNSPublishers would make, each with its publisher.
    pub published: Vec<(MemberId, ChangeRecord)>,
}

/// Runs a dry run and returns the planned changes. `cluster` is used only to read Secrets.
///
/// # Assumptions
/// Must be called inside a tokio runtime. As in the operator, several reconciles run concurrently. Each round of them
/// starts only after the previous round has ended, so the result does not depend on timing.
pub async fn preview(
    cluster: Option<Client>,
    cloudflare: Transport,
    world: World,
    scope: &Scope,
    config: &Config,
) -> Preview {
    preview_with_end(cluster, cloudflare, world, scope, config).await.0
}

/// The same, with the state at its end.
pub async fn preview_with_end(
    cluster: Option<Client>,
    cloudflare: Transport,
    world: World,
    scope: &Scope,
    config: &Config,
) -> (Preview, Ended) {
    let (overlay, count) = (SimulatedWrites::new(world.validates_rules), read_only::Count::default());
    overlay.predicted(|predicted| predicted.unknown_secrets.clone_from(&world.secrets.unknown));
    let kubernetes = read_only::client(cluster, world.secrets.clone(), overlay.clone());
    let transport = read_only::transport(cloudflare, count.clone(), world.validates_rules);
    let extent = world.traffic.as_ref().map(|traffic| traffic.extent).unwrap_or_default();
    let validates_rules = world.validates_rules;
    let shared = shared(world, config);
    let is_used = shared.lock().routing.as_ref().is_some_and(Index::is_used);
    let run = Run {
        validates_rules,
        concurrency: config.concurrency.max(1),
        later: config.timings.watch_backoff_first,
        // If no route is served, the tunnel that would be created for future routes is shown only when the preview
        // covers everything.
        extent: if extent == Extent::Hosts && !is_used { Extent::OwnershipOnly } else { extent },
    };
    let context = context(kubernetes, transport, config, &shared, overlay.clone());
    begin(&shared, scope);
    let mut reconciles = ReconcileCounts::default();
    let (mut now, mut retried) = (Instant::now(), BTreeSet::new());
    loop {
        let slices = run.next(&shared, &mut reconciles, &mut now);
        if slices.is_empty() {
            if retry_waiting(&shared, &reconciles, &mut retried) {
                continue;
            }
            break;
        }
        let runs = slices.iter().map(|slice| crate::dispatcher::run(&context, slice));
        let ended = futures::future::join_all(runs).await;
        overlay.end_round();
        let mut state = shared.lock();
        for (slice, again) in slices.iter().zip(ended) {
            let again = again.into_iter().map(|(member, again)| reconciles.end(member, again)).collect();
            state.queue.finish(&slice.unit, again, now);
        }
    }
    let mut state = shared.lock();
    let seen = |member: &MemberId| state.cache.get(member.kind, &member.key).found().cloned();
    let looked_at = reconciles.counts.into_keys().filter(|member| kinds::kind(member.kind).is_some());
    let objects = looked_at.map(|member| (member.clone(), seen(&member))).collect();
    let tokens = overlay.predicted(|predicted| predicted.tokens.clone());
    let routes = state.routing.as_mut().filter(|_| extent != Extent::OwnershipOnly).map(|index| {
        let mut routes = Routes::of(index, &reconciles.restless);
        routes.tokens.clone_from(&tokens);
        routes.assumed = overlay.predicted(|predicted| {
            predicted.unread.iter().filter(|_| !index.settings().is_partial).cloned().collect()
        });
        routes
    });
    let mut acts = overlay.acts();
    acts.retain(|act| !routes.as_ref().is_some_and(|routes| routes.is_unsaid(act)));
    let (reads, restless) = (count.get(), reconciles.restless);
    let details = details(&overlay, &state.cache.secret_records());
    drop(state);
    let preview = Preview { objects, acts, tokens, reads, restless, routes, ..details };
    (preview, Ended::new(context, overlay, count))
}

/// Wakes, once, each resource that waits for the rules of a tunnel, for another's destination, or for a host to go before its
/// deletion. The dry run may have written those since, and the operator would see that at its next try. Returns whether there was one.
fn retry_waiting(shared: &Shared, reconciles: &ReconcileCounts, retried: &mut BTreeSet<MemberId>) -> bool {
    let mut state = shared.lock();
    let is_waiting = |member: &&MemberId| {
        let reasons: &[Reason] = match kinds::kind(member.kind) {
            Some(kind) if kind.balancing.is_some() => &[Reason::HostNotServed],
            Some(kind) if kind.hooks.exposure.keeps_closed.is_some() => {
                &[Reason::InUse, Reason::AlreadyExists]
            }
            Some(kind) if kind.hooks.exposure.opens.is_some() => &[Reason::InUse],
            _ => return false,
        };
        !retried.contains(*member)
            && state
                .cache
                .get(member.kind, &member.key)
                .found()
                .is_some_and(|resource| reasons.iter().any(|reason| resource.has_reason(*reason)))
    };
    let waiting = BTreeSet::from_iter(reconciles.counts.keys().filter(is_waiting).cloned());
    let has_any = !waiting.is_empty();
    retried.extend(waiting.iter().cloned());
    state.wake_all(waiting);
    has_any
}

/// Returns what the reconciles have recorded besides their writes.
fn details(overlay: &SimulatedWrites, secret_records: &BTreeSet<String>) -> Preview {
    let (phases, unvalidated) = (overlay.phases(), overlay.unvalidated());
    let (lost, clashes) = (overlay.lost(), overlay.clashes(secret_records));
    let PredictedState { uncompared, assumptions, kept, published, .. } = overlay.predicted(std::mem::take);
    Preview {
        uncompared,
        assumptions,
        phases,
        unvalidated,
        lost,
        clashes,
        kept,
        published,
        ..Preview::default()
    }
}

/// Assigns the routes to their tunnels, without any request.
#[must_use]
pub fn routing_view(world: World, config: &Config) -> Option<RoutingView> {
    shared(world, config).lock().routing.as_ref()?.view()
}

/// Counts how often each member was reconciled.
#[derive(Debug, Default)]
struct ReconcileCounts {
    counts: BTreeMap<MemberId, usize>,
    restless: BTreeSet<MemberId>,
}

impl ReconcileCounts {
    /// Returns false if a member has reached the limit on reconciles. Units derived from routes requeue each other,
    /// and a bug that makes them loop must not hang the preview.
    fn is_within_limit(&mut self, slice: &Slice) -> bool {
        let is_restless = |member: &&MemberId| {
            self.counts.get(*member).is_some_and(|count| *count >= PREVIEW_RECONCILES_MAX)
        };
        let restless: Vec<MemberId> = slice.members.keys().filter(is_restless).cloned().collect();
        self.restless.extend(restless.iter().cloned());
        restless.is_empty()
    }

    /// Counts a finished reconcile and returns how to requeue the member. A preview does not wait for timers or
    /// external changes, so only immediate requeues run again.
    fn end(&mut self, member: MemberId, again: Requeue) -> (MemberId, Requeue) {
        let count = self.counts.entry(member.clone()).or_default();
        *count += 1;
        let again = match again {
            Requeue::Now(_) if *count >= PREVIEW_RECONCILES_MAX => {
                self.restless.insert(member.clone());
                Requeue::Resync
            }
            Requeue::Now(_) | Requeue::Forget => again,
            _ => Requeue::Resync,
        };
        (member, again)
    }
}

/// Settings for taking slices from the queue.
struct Run {
    /// Whether Cloudflare is asked about every rule that needs a write, including those that it has rejected before.
    validates_rules: bool,
    concurrency: usize,
    /// The requeue delay for a unit whose caches are not synced.
    later: Duration,
    extent: Extent,
}

impl Run {
    /// Returns the next slices that can run concurrently. Skips the delay during which a unit batches its members.
    fn next(&self, shared: &Shared, reconciles: &mut ReconcileCounts, now: &mut Instant) -> Vec<Slice> {
        let mut state = shared.lock();
        let mut slices = Vec::new();
        loop {
            *now = Instant::now().max(*now);
            state.queue.advance(*now);
            while slices.len() < self.concurrency
                && let Some(mut slice) = next_slice(&mut state, self.later, Room::PerKind(usize::MAX), *now)
            {
                if !self.includes_unit(&slice.unit, &mut state) || !reconciles.is_within_limit(&slice) {
                    let members = slice.members.into_keys();
                    let again = members.map(|member| (member, Requeue::Resync)).collect();
                    state.queue.finish(&slice.unit, again, *now);
                    continue;
                }
                for due in slice.members.values_mut() {
                    due.is_joined &= !self.validates_rules;
                    // A user waits for every read, so none waits for spare budget as a drift check does.
                    due.class = cf_api::budget::Class::User;
                }
                slices.push(slice);
            }
            if !slices.is_empty() {
                return slices;
            }
            match state.queue.depth().delayed.get(&RequeueCause::HoldOff) {
                Some((_, until)) => *now = (*until).max(*now),
                None => return slices,
            }
        }
    }

    /// Returns true if the preview reconciles this unit. For units derived from routes, that depends on the extent.
    fn includes_unit(&self, unit: &UnitKey, state: &mut State) -> bool {
        match (unit, self.extent) {
            (UnitKey::Object(_) | UnitKey::Children { .. } | UnitKey::Phase { .. }, _) => true,
            (UnitKey::Projection { .. }, Extent::OwnershipOnly) => false,
            (UnitKey::Projection { of: Projection::HostRecords, place }, Extent::Hosts) => {
                let known = state.routing.as_mut();
                known.is_some_and(|known| known.needs_zone_records(&place.name))
            }
            (UnitKey::Projection { .. }, Extent::Hosts | Extent::Everywhere) => true,
        }
    }
}

/// Builds the shared state, with the caches filled as if every kind had been listed.
fn shared(world: World, config: &Config) -> Arc<Shared> {
    let mut cache = Cache::new(kinds::KINDS);
    (cache.scope, cache.settings) = (config.scope.clone(), Arc::clone(&config.settings));
    cache.sources = world.sources;
    let mut held: BTreeMap<&str, BTreeSet<Key>> = BTreeMap::new();
    for (kind, resource) in
        world.objects.iter().filter(|(_, it)| config.scope.has_namespace(&it.metadata.namespace))
    {
        if config.scope.includes(kind, resource) {
            cache.apply(kind, resource, Source::List);
        } else {
            cache.exclude(kind, resource);
        }
        held.entry(kind.name).or_default().insert(resource.key());
    }
    for kind in kinds::KINDS {
        cache.listed(kind, held.get(kind.name).unwrap_or(&BTreeSet::new()));
    }
    let names = world.namespaces.keys().map(|name| Key::new("", name)).collect();
    for (name, labels) in world.namespaces {
        cache.namespace(&name, Some(labels));
    }
    cache.namespaces_listed(&names);
    let queue = Queue::new(config.timings.clone(), config.seed, None);
    let served = world.traffic.zip(config.routing.clone());
    let (traffic, mut known) =
        served.map(|(traffic, routing)| (traffic, Index::for_preview(routing, world.complete))).unzip();
    if let Some(index) = &mut known {
        index.configure(None, |settings| settings.has_registry = config.registry.is_some());
    }
    let shared = Shared::new(cache, queue, known, Arc::new(Metrics::default()));
    if let Some(traffic) = traffic {
        traffic.fill(&shared);
    }
    kinds::KINDS.iter().for_each(|kind| shared.lock().load_holders(kind));
    Arc::new(shared)
}

fn context(
    kubernetes: Client,
    transport: Transport,
    config: &Config,
    shared: &Arc<Shared>,
    overlay: SimulatedWrites,
) -> Context {
    let sender = sender(kubernetes, transport.clone(), config, &shared.metrics, Lease::unneeded());
    Context {
        old_lease: Lease::unneeded(),
        lease: config.lease.clone(),
        shared: Arc::clone(shared),
        credentials: crate::reader::credentials(sender.kubernetes.clone(), &transport, config),
        sender: Arc::new(sender),
        registrar: config.registry.clone().map(|it| Registrar::new(it, true)),
        effects: Effects::DryRun(overlay),
        clock: Arc::clone(&config.clock),
        reconcile_timeout: config.reconcile_timeout,
        default_deletion: config.default_deletion,
        parked: Parked::default(),
        portions: config.portions,
        reloads_token: true,
        guard_reads: GuardReads::default(),
    }
}

/// Builds the API clients. They send writes only while `lease` is held.
pub(crate) fn sender(
    kubernetes: Client,
    transport: Transport,
    config: &Config,
    metrics: &Arc<Metrics>,
    lease: Lease,
) -> Sender {
    let timings = &config.timings;
    let (clock, timeout) = (Arc::clone(&config.clock), timings.cloudflare_request);
    let cloudflare = Cloudflare::new(transport, clock, Arc::clone(metrics), timeout, lease.clone())
        .with_budgets(Arc::clone(&config.budgets));
    let kubernetes_timeout = timings.kubernetes_request;
    let kubernetes = bounded(kubernetes, kubernetes_timeout, Arc::clone(metrics));
    Sender { cloudflare, kubernetes, kubernetes_timeout, lease }
}

/// Queues the resources in scope, parents before children. A rule that Cloudflare has rejected stays blocked, unless it
/// is edited or another planned change requeues it.
fn begin(shared: &Shared, scope: &Scope) {
    let mut state = shared.lock();
    let all = kinds::KINDS.iter().flat_map(|kind| state.cache.all(kind.name)).collect::<Vec<_>>();
    let wanted = match scope {
        Scope::Everything => None,
        Scope::Around(members) => Some(around(&state.cache, members)),
        Scope::Only(members) => Some(members.clone()),
    };
    let now = Instant::now();
    for member in
        all.into_iter().filter(|member| wanted.as_ref().is_none_or(|wanted| wanted.contains(member)))
    {
        let unit = triggers::unit_of(&state.cache, &member);
        state.queue.add_as_joined(&unit, &member, now);
    }
}

/// Returns these members, their descendants, and the ancestors of both.
fn around(cache: &Cache, members: &BTreeSet<MemberId>) -> BTreeSet<MemberId> {
    let above = |member: &MemberId| {
        let references = cache.references(member).iter();
        references.map(|(kind, key)| MemberId { kind, key: key.clone() }).collect::<Vec<_>>()
    };
    let below = |member: &MemberId| cache.children(member.kind, &member.key).cloned().collect::<Vec<_>>();
    let mut wanted = closure(members, below);
    wanted.extend(closure(&wanted, above));
    wanted
}

fn closure(from: &BTreeSet<MemberId>, to: impl Fn(&MemberId) -> Vec<MemberId>) -> BTreeSet<MemberId> {
    let mut reached = from.clone();
    let mut open: Vec<MemberId> = from.iter().cloned().collect();
    while let Some(member) = open.pop() {
        open.extend(to(&member).into_iter().filter(|next| reached.insert(next.clone())));
    }
    reached
}
