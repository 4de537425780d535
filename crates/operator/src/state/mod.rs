//! The state shared by all tasks: the cache, the work queue, the routing index and the data kept between reconciles.
//!
//! One mutex guards all of it, so that applying a watch event and enqueueing the affected members is atomic. The mutex
//! is never held across an `await`.

pub mod connector;
mod endpoints;
mod former_holders;
mod holders;
pub(crate) mod hosts;
mod ignored_registry;
pub mod memory;
mod probes;
mod publishers;
mod routes;
mod urgent;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::{Key, Kind, Resource};
use memory::Memories;
use model::published::PublishedHost;
use model::resources::account_kind;
use model::{CredId, MemberId, Memory, Projection, Source, UnitKey};
use tokio::sync::Notify;
use tokio::time::Instant;

use self::connector::Fingerprints;
use crate::cache::{Cache, Change};
use crate::cloudflare::budgets::Budgets;
use crate::credentials::rejected::{RejectedTokens, TokenVerdict};
use crate::queue::{Queue, Requeue, triggers};
use crate::telemetry::metrics::{Metrics, Scrape};
use crate::timings::watchdog::{WatchedGuard, WatchedMutex};

/// The state behind the mutex of [`Shared`].
#[derive(Debug)]
pub struct State {
    /// The watched objects.
    pub cache: Cache,
    /// The work queue.
    pub queue: Queue,
    /// The routing index, or `None` if routing is disabled.
    pub routing: Option<routing::index::Index>,
    /// The fingerprints and the history of the connectors.
    pub(crate) connectors: Fingerprints,
    /// What each DNSPublisher remembers. A reconcile takes it out while it runs.
    pub(crate) publishers: BTreeMap<MemberId, routing::publisher::Memory>,
    holders: holders::Holders,
    /// The hosts of each publisher, with their problems when it last read its zones.
    pub(crate) published: BTreeMap<Key, Arc<[PublishedHost]>>,
    /// The EndpointSlices, while the host check is on.
    pub(crate) endpoints: endpoints::Endpoints,
    /// The last host check of this leader.
    pub(crate) host_check: Option<hosts::LastCheck>,
    /// Without an owner ID: the warning about each list of records that shows a registry, by account ID and URI.
    pub(crate) ignored_registries: BTreeMap<(String, String), String>,
    /// The [`model::registry::Registry::objects_on_standby`] of all accounts.
    pub(crate) objects_on_standby: usize,
    /// Counts the events other than their sources that may affect the hosts of publishers.
    external_changes: u64,
    /// The request budgets, whose limits follow the accounts.
    pub(crate) budgets: Arc<Budgets>,
    /// The number of running reconciles of each kind that count towards `--max-concurrent-reconciles`.
    pub(crate) running: BTreeMap<&'static str, usize>,
    /// Whether changes queue the unit of the ownership registry.
    pub(crate) has_registry: bool,
    /// The origin of the time that the routing index works with.
    started: Instant,
    /// The time at which this process became leader. Writes from before it are not in any unit's memory.
    pub since: Option<Instant>,
    /// Whether the process only finishes its running reconciles.
    pub(crate) is_stopping: bool,
    pub(crate) memories: Memories,
    /// Creation times of parent objects that this process just created, and that may still be propagating within
    /// Cloudflare.
    founded: BTreeMap<MemberId, Instant>,
    /// The number of object deletions observed so far.
    deletions: u64,
    /// Members whose cached copy was stale. Any watch event enqueues them, even one for kflare's own write.
    awaited: BTreeSet<MemberId>,
    rejected_tokens: RejectedTokens,
    urgency: urgent::Urgency,
    metrics: Arc<Metrics>,
}

/// The state shared by all tasks, with a notification that wakes the dispatcher.
#[derive(Debug)]
pub struct Shared {
    state: WatchedMutex<State>,
    changed: Notify,
    /// Notified when a resource uses a ConfigMap, to start the watch of ConfigMaps.
    pub(crate) config_map_used: Notify,
    /// The same for the kinds and addresses that DNSPublishers and DNSRecords use.
    pub(crate) source_used: Notify,
    alive: AtomicBool,
    /// What the last probe that got the lock has found.
    was_ready: AtomicBool,
    last_trace: Mutex<Option<hosts::LastTrace>>,
    /// The operator's metrics.
    pub metrics: Arc<Metrics>,
}

impl Shared {
    /// Creates the shared state.
    #[must_use]
    pub fn new(
        cache: Cache,
        queue: Queue,
        routing: Option<routing::index::Index>,
        metrics: Arc<Metrics>,
    ) -> Self {
        let state = State {
            cache,
            queue,
            routing,
            connectors: Fingerprints::default(),
            publishers: BTreeMap::new(),
            holders: holders::Holders::default(),
            published: BTreeMap::new(),
            endpoints: Default::default(),
            host_check: None,
            ignored_registries: BTreeMap::new(),
            objects_on_standby: 0,
            external_changes: 0,
            budgets: Arc::default(),
            running: BTreeMap::new(),
            has_registry: false,
            started: Instant::now(),
            since: None,
            is_stopping: false,
            memories: Memories::default(),
            founded: BTreeMap::new(),
            deletions: 0,
            awaited: BTreeSet::new(),
            rejected_tokens: RejectedTokens::default(),
            urgency: urgent::Urgency::default(),
            metrics: Arc::clone(&metrics),
        };
        Self {
            state: WatchedMutex::new(state),
            changed: Notify::new(),
            config_map_used: Notify::new(),
            source_used: Notify::new(),
            alive: AtomicBool::new(true),
            was_ready: AtomicBool::new(false),
            last_trace: Mutex::default(),
            metrics,
        }
    }

    /// Locks the state, ignoring poisoning. The reconcile that panicked reports the bug, and the maps remain usable.
    pub fn lock(&self) -> WatchedGuard<'_, State> {
        self.state.lock()
    }

    /// Updates the queue gauges and returns all metrics in the Prometheus text format.
    #[must_use]
    pub fn measured(&self) -> String {
        let state = self.lock();
        self.metrics.due(&state.queue.depth(), state.is_synced());
        // Every replica has the same cache. Only the leader reports it, so that sums over all Pods are correct.
        let leads = state.since.is_some() && self.is_alive();
        let scrape = leads.then(|| Scrape {
            host_check: state.host_check_gauges(),
            hosts_on_standby: state.hosts_on_standby(),
            ..Scrape::of(&state.cache)
        });
        drop(state);
        let scrape = scrape.map(|scrape| Scrape { hosts: self.host_gauges(), ..scrape });
        self.metrics.scrape(&scrape.unwrap_or_default())
    }

    /// Notifies the dispatcher that there may be new work.
    pub fn notify(&self) {
        self.changed.notify_one();
    }

    /// Completes when [`Shared::notify`] has been called since the previous wait.
    pub async fn changed(&self) {
        self.changed.notified().await;
    }

    /// Records the fingerprint that a pending write by kflare should produce. Pass `None` once the write cannot take
    /// effect.
    pub fn writes(&self, member: &MemberId, fingerprint: Option<u64>) {
        self.lock().cache.expect(member, fingerprint);
    }

    /// Applies the response to a write by kflare to the cache, without waiting for the watch, and enqueues affected
    /// members.
    pub fn wrote(&self, kind: &'static Kind, answer: &Resource, expected: Option<u64>) {
        self.lock().take(kind, answer, Source::Own(expected));
        self.notify();
    }
}

impl State {
    /// Returns true once every watch has completed its initial list.
    #[must_use]
    pub fn is_synced(&self) -> bool {
        self.cache.is_synced() && self.routing.as_ref().is_none_or(routing::index::Index::is_synced)
    }

    /// The current time, as routing and publishers count it.
    pub(crate) fn age(&self) -> Duration {
        self.queue.timings().age(self.started.elapsed())
    }

    /// Enqueues resources with the priority of a user's change.
    pub fn wake_all(&mut self, members: BTreeSet<MemberId>) {
        let woken = triggers::wake(&self.cache, &mut self.queue, members, Instant::now());
        self.count(woken);
    }

    /// Enqueues the unit of the ownership registry, if there is one.
    pub(crate) fn wake_registry(&mut self) {
        if self.has_registry {
            let (of, place) = (Projection::Registry, Key::default());
            self.queue.add(&of.unit(place.clone()), of.member(place), Class::User, Instant::now());
        }
    }

    /// Applies a version of an object to the cache and enqueues the affected members.
    pub fn take(&mut self, kind: &'static Kind, resource: &Resource, source: Source) {
        if !self.cache.scope.includes(kind, resource) {
            let change = self.cache.delete(kind, &resource.key(), None);
            change.iter().for_each(|change| self.route(change, true));
            if self.cache.exclude(kind, resource) {
                self.wake_children(kind, &resource.key());
            }
        } else if let Some(change) = self.cache.apply(kind, resource, source) {
            self.route(&change, source == Source::Own(None) || !matches!(source, Source::Own(_)));
        }
    }

    /// Removes a deleted object from the cache and enqueues the affected members.
    pub fn take_deletion(&mut self, kind: &'static Kind, key: &Key, uid: Option<&str>) {
        if let Some(change) = self.cache.delete(kind, key, uid) {
            self.route(&change, true);
        } else if self.cache.forget_unwatched(&MemberId::new(kind, key.clone())) {
            self.wake_children(kind, key);
        }
    }

    fn wake_children(&mut self, kind: &'static Kind, key: &Key) {
        self.wake_all(self.cache.children(kind.name, key).cloned().collect());
    }

    /// Completes a list of a kind. Cached objects that are not in `held` are treated as deleted.
    pub fn take_list(&mut self, kind: &'static Kind, held: &BTreeSet<Key>) {
        for change in self.cache.listed(kind, held) {
            self.route(&change, true);
        }
        for key in self.cache.unwatched_except(kind, held) {
            self.take_deletion(kind, &key, None);
        }
        self.load_holders(kind);
        self.survey();
    }

    /// Records a Secret's resourceVersion, or its deletion, and enqueues its users if it changed.
    pub fn apply_secret(&mut self, key: &Key, version: Option<&str>) {
        self.update_routing_index(|index, wakes| index.secret_changed(key, wakes));
        if self.cache.secret(key, version) {
            self.secret_changed(key);
        }
    }

    /// Completes a list of Secrets and enqueues the users of those that are missing.
    pub fn finish_secrets_list(&mut self, held: &BTreeSet<Key>) {
        for key in self.cache.secrets_listed(held) {
            self.secret_changed(&key);
        }
    }

    fn secret_changed(&mut self, key: &Key) {
        let woken = triggers::secret_changed(&self.cache, &mut self.queue, key, Instant::now());
        self.count(woken);
        self.routing_token_changed(key);
    }

    /// Enqueues the resources that upload a Secret's data, such as a Worker that reads a widget's keys.
    pub fn wake_secret_readers(&mut self, key: &Key) {
        let reads = |user: &&MemberId| kinds::kind(user.kind).is_some_and(|kind| !kind.inputs.is_empty());
        self.wake_all(self.cache.users_of_secret(key).filter(reads).cloned().collect());
    }

    /// Records the resourceVersion of a Secret that kflare wrote, so that the resulting watch event triggers no
    /// reconcile.
    pub fn wrote_secret(&mut self, key: &Key, version: &str) {
        self.cache.secret(key, Some(version));
    }

    /// Records a namespace's labels, or its deletion, and enqueues its resources if they changed.
    pub fn apply_namespace(&mut self, name: &str, labels: Option<BTreeMap<String, String>>) {
        if self.cache.namespace(name, labels) {
            self.namespace_changed(name);
        }
    }

    /// Completes a list of namespaces. Those that are not in `held` are treated as deleted.
    pub fn finish_namespaces_list(&mut self, held: &BTreeSet<Key>) {
        for name in self.cache.namespaces_listed(held) {
            self.namespace_changed(&name);
        }
        self.update_routing_index(|index, wakes| index.namespaces_listed(wakes));
        // Which tunnels may be used depends on namespace labels, so it is unknown until this point.
        self.survey();
    }

    fn namespace_changed(&mut self, name: &str) {
        let labels = self.cache.namespaces().get(name).cloned();
        self.update_routing_index(|index, wakes| index.take_namespace(name, labels.as_ref(), wakes));
        let woken = triggers::namespace_changed(&self.cache, &mut self.queue, name, Instant::now());
        self.count(woken);
        self.wake_publishers();
        self.survey();
    }

    /// Lends a unit's memory to a reconcile that is starting. Return it with [`State::remember`].
    pub fn memory(&mut self, unit: &UnitKey, now: Timestamp) -> Memory {
        self.memories.lend(unit, self.since, now)
    }

    /// Returns the time at which this process created the member's Cloudflare object, if it is a parent and so new that
    /// Cloudflare may still answer 403 for it.
    #[must_use]
    pub fn parent_created_at(&self, member: &MemberId, now: Timestamp) -> Option<Timestamp> {
        let age = self.queue.timings().age(self.founded.get(member)?.elapsed());
        now.checked_sub(age).ok().filter(|_| age < model::limits::PROPAGATION_DELAY)
    }

    /// Records that this process created the member's Cloudflare object, a parent of other objects, `ago`.
    pub fn found(&mut self, member: &MemberId, ago: Duration) {
        self.founded.retain(|_, at| at.elapsed() < model::limits::PROPAGATION_DELAY);
        self.founded.insert(member.clone(), Instant::now().checked_sub(ago).unwrap_or_else(Instant::now));
    }

    /// Returns the number of objects in the unit's last list from Cloudflare.
    pub fn listed(&self, unit: &UnitKey) -> Option<usize> {
        self.memories.listed(unit)
    }

    /// Stores a unit's memory for its next reconcile, and occasionally removes the memories of deleted units.
    pub fn remember(&mut self, unit: &UnitKey, memory: Memory, now: Timestamp) {
        let Self { cache, memories, deletions, .. } = self;
        memories.keep(unit, memory, now, *deletions, |member| cache.contains(member));
        if memories.needs_sweep() {
            let parents: BTreeMap<&str, BTreeSet<&str>> =
                kinds::KINDS.iter().map(|kind| (kind.name, cache.external_ids(kind.name))).collect();
            memories.sweep(|unit| match unit {
                UnitKey::Object(member) => cache.contains(member),
                UnitKey::Projection { .. } => true,
                UnitKey::Children { kind, parent } | UnitKey::Phase { kind, zone: parent, .. } => {
                    let above = kinds::kind(kind).and_then(|kind| kind.parent());
                    above.is_some_and(|above| {
                        parents
                            .get(above.kind)
                            .is_some_and(|ids| ids.contains(parent.split('/').next().unwrap_or(parent)))
                    })
                }
            });
        }
    }

    /// Handles a member whose copy at `version` was stale. It is requeued immediately if the cache has a newer version,
    /// and otherwise on its next watch event.
    pub fn stale(&mut self, member: &MemberId, version: &str, class: Class) -> Requeue {
        match self.cache.version(member) {
            Some(known) if known == version => {
                self.awaited.insert(member.clone());
                Requeue::OnChange
            }
            Some(_) => Requeue::Now(class),
            None => Requeue::Forget,
        }
    }

    /// Records whether Cloudflare accepted a member's token, and returns the adjusted requeue. While a token is
    /// rejected, only one member per kind retries it, and the others wait for the result.
    pub fn record_token_verdict(
        &mut self,
        member: &MemberId,
        cred: Option<&CredId>,
        verdict: TokenVerdict,
        again: Requeue,
    ) -> Requeue {
        let mut next = again;
        let woken = match (cred, verdict) {
            (Some(cred), TokenVerdict::Refused) => {
                let refused = self.rejected_tokens.refused(member, cred);
                if refused == Some(1) {
                    self.recheck_account(member);
                }
                next = match (refused, again) {
                    (Some(tries), Requeue::After(pause, class)) => {
                        let pause = self.queue.spread(pause, member, tries);
                        self.next_try(member, cred, pause, class)
                    }
                    (Some(_), again) => again,
                    (None, _) => Requeue::Resync,
                };
                self.rejected_tokens.leave(member, Some(cred))
            }
            (Some(cred), TokenVerdict::Accepted) => {
                let mut woken = self.rejected_tokens.accepted(member, cred);
                woken.extend(self.rejected_tokens.leave(member, Some(cred)));
                woken
            }
            (Some(cred), TokenVerdict::Open) => self.rejected_tokens.leave(member, Some(cred)),
            (None, TokenVerdict::Open) => BTreeSet::new(),
            (_, TokenVerdict::Nothing) | (None, _) => self.rejected_tokens.leave(member, None),
        };
        self.retry(woken);
        next
    }

    /// Enqueues the member's account if it is still Ready, so that it verifies a token that was just rejected.
    fn recheck_account(&mut self, member: &MemberId) {
        let account = triggers::account_above(&self.cache, member);
        let doubted = account.filter(|account| self.cache.is_ready(account));
        self.retry(doubted.into_iter().collect());
    }

    /// Chooses the member that retries a rejected token after `pause`, preferring one from another unit. Returns the
    /// requeue for `member` itself.
    fn next_try(&mut self, member: &MemberId, cred: &CredId, pause: Duration, class: Class) -> Requeue {
        let Self { cache, queue, rejected_tokens, .. } = self;
        let own = triggers::unit_of(cache, member);
        let may = |other: &MemberId| !queue.is_busy(other) && triggers::unit_of(cache, other) != own;
        match rejected_tokens.rotate_probe(member, cred, may) {
            Some(other) => {
                let unit = triggers::unit_of(cache, &other);
                queue.later(&unit, other, pause, class, Instant::now());
                Requeue::Resync
            }
            None => Requeue::After(pause, class),
        }
    }

    fn retry(&mut self, members: BTreeSet<MemberId>) {
        let now = Instant::now();
        for member in members {
            let unit = triggers::unit_of(&self.cache, &member);
            self.queue.add(&unit, member, Class::Retry, now);
        }
    }

    fn route(&mut self, change: &Change, is_event: bool) {
        let awaited = is_event && self.awaited.remove(&change.member);
        if change.after.is_none() {
            self.deletions += 1;
            self.memories.forget(&UnitKey::Object(change.member.clone()));
            let woken = self.rejected_tokens.leave(&change.member, None);
            self.retry(woken);
        }
        if change.member.kind == account_kind() {
            self.budgets.set_accounts(&self.cache.account_tokens());
            self.wake_after_freeze(change);
        }
        self.survey_after(&change.member);
        let woken = triggers::route(&self.cache, &mut self.queue, change, awaited, Instant::now());
        self.count(woken);
        self.note_urgent_login(change, Instant::now());
        // Do this after enqueueing the resources that reference a zone, so that they get a hostname before a route
        // does.
        self.update_holders(std::slice::from_ref(&change.member));
        self.wake_routes(change);
        self.notify_publishers(change);
        self.wake_registry();
    }

    fn count(&self, added: usize) {
        self.metrics.queue(self.queue.ready(), added, 0);
        let (objects, bytes) = self.cache.size();
        self.metrics.cached(objects, bytes);
    }
}

#[cfg(test)]
mod tests;
