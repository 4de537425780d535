//! The I/O of the ownership registry, whose decisions are in `model::registry`.
//!
//! Every read and write goes through `Registrar::sync_ledger`, one at a time for each account. A reconcile gets there when
//! an engine asks for that, and the registry's own unit, [`run`], after changes and once a minute.

mod batch;
pub(crate) mod client;
mod ledger;
mod registration;
pub(crate) mod sources;
mod tunnels;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use cf_api::budget::Class;
use model::limits::{POLL_INTERVAL_MAX, REGISTRY_POLL_INTERVAL, REGISTRY_RENEWAL, RENEWAL_OVERDUE};
use model::registry::{Cluster, Identity, Registry, RegistryRequest};
use model::{MemberId, NextCheck, failover};
use tokio::sync::{OnceCell, OwnedMutexGuard};
use tokio::time::Instant;

use self::batch::Waiters;
use self::client::Client;
use self::ledger::{Ledger, Reading};
use self::registration::LeaseClient;
use self::tunnels::TunnelPoll;
use crate::config::RegistryConfig;
use crate::queue::{Requeue, Slice};
use crate::reconcile::Context;
use crate::timings::deadline::ReconcileTimer;

pub(crate) const NO_TOKEN: &str = "the account has no usable token";

/// Keeps this cluster's records in the registry of each account.
pub struct Registrar {
    config: RegistryConfig,
    /// Whether writes are only simulated, as in a dry run and with `--observe-only`.
    is_read_only: bool,
    identity: OnceCell<Identity>,
    ledgers: Mutex<BTreeMap<String, Arc<tokio::sync::Mutex<Ledger>>>>,
    waiters: Mutex<BTreeMap<String, Waiters>>,
    tunnel_polls: tokio::sync::Mutex<BTreeMap<String, TunnelPoll>>,
    /// The registries as last seen, by account ID. Reading one never waits for a request.
    seen: Mutex<BTreeMap<String, Arc<Registry>>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Registrar {
    pub(crate) fn new(config: RegistryConfig, is_read_only: bool) -> Self {
        let (identity, ledgers, waiters, tunnel_polls, seen) = Default::default();
        Self { config, is_read_only, identity, ledgers, waiters, tunnel_polls, seen }
    }

    /// Returns the name of the zone that has an account's registry.
    pub(crate) fn zone(&self, context: &Context, account: &str) -> String {
        sources::zone(&context.shared.lock().cache, account).unwrap_or_else(|| self.config.zone.clone())
    }

    /// Returns an account's registry as last seen. Reads it only the first time.
    pub(crate) async fn cached(
        &self,
        context: &Context,
        account: &str,
        time: &ReconcileTimer,
    ) -> Arc<Registry> {
        let seen = lock(&self.seen).get(account).cloned();
        match seen {
            Some(registry) => registry,
            None => self.sync(context, account, &RegistryRequest::default(), time).await,
        }
    }

    /// Meets a request, and brings this cluster's records up to date. A failure is part of the result.
    pub(crate) async fn sync(
        &self,
        context: &Context,
        account: &str,
        request: &RegistryRequest,
        time: &ReconcileTimer,
    ) -> Arc<Registry> {
        let waiter = lock(&self.waiters).entry(account.to_owned()).or_default().join(request.clone());
        let mut ledger = self.ledger(account, time).await;
        if let Some(registry) = waiter.answer.get() {
            return Arc::clone(registry);
        }
        let batch = lock(&self.waiters).entry(account.to_owned()).or_default().take(&waiter);
        // A dry run writes nothing, so one read serves all of it.
        let is_current = |read| batch.accepts_read(read) || context.effects.overlay().is_some();
        let reading = |ledger: &Ledger| match ledger.read.is_some_and(is_current) {
            true => Reading::Nothing,
            false => Reading::Everything,
        };
        let registry = self.sync_ledger(context, (account, &mut ledger), &batch.request, reading, time).await;
        batch.answer(&registry);
        registry
    }

    /// Waits until no other reconcile uses an account's registry.
    async fn ledger(&self, account: &str, time: &ReconcileTimer) -> OwnedMutexGuard<Ledger> {
        let ledger = Arc::clone(lock(&self.ledgers).entry(account.to_owned()).or_default());
        if let Ok(ledger) = Arc::clone(&ledger).try_lock_owned() {
            return ledger;
        }
        let _waiting = time.waiting();
        ledger.lock_owned().await
    }

    /// Like [`Self::sync`]. `reading` says how much must be read even if nothing is written.
    async fn sync_ledger(
        &self,
        context: &Context,
        (account, ledger): (&str, &mut Ledger),
        request: &RegistryRequest,
        reading: impl FnOnce(&Ledger) -> Reading,
        time: &ReconcileTimer,
    ) -> Arc<Registry> {
        let before = lock(&self.seen).get(account).cloned().unwrap_or_default();
        let mut registry = Registry {
            account: account.to_owned(),
            now: (context.clock)(),
            is_simulated: self.is_read_only,
            ..Registry::clone(&before)
        };
        registry.had_peers = sources::had_peers(&context.shared.lock().cache, account);
        if std::mem::replace(&mut registry.zone, self.zone(context, account)) != registry.zone {
            (registry.zone_id, ledger.read) = (None, None);
        }
        let (kubernetes, timeout) = (&context.sender.kubernetes, context.sender.kubernetes_timeout);
        let lease = LeaseClient { kubernetes, lease: &self.config.lease, timeout };
        match Box::pin(self.identify(lease, ledger, &mut registry)).await {
            Ok(()) => {
                let reading = reading(ledger);
                Box::pin(update((context, lease), (ledger, &mut registry), request, reading, time)).await;
            }
            Err(why) => registry.unread = Some(why),
        }
        let registry = Arc::new(registry);
        lock(&self.seen).insert(account.to_owned(), Arc::clone(&registry));
        let on_standby = lock(&self.seen).values().map(|registry| registry.objects_on_standby()).sum();
        context.shared.lock().objects_on_standby = on_standby;
        let has_news = news(&before) != news(&registry) || was_away(&before, &registry);
        if has_news && context.effects.overlay().is_none() {
            self.announce(context, &before, &registry);
        }
        registry
    }

    /// Tells a registry which cluster this is, and what that remembers about it.
    async fn identify(
        &self,
        lease: LeaseClient<'_>,
        ledger: &mut Ledger,
        registry: &mut Registry,
    ) -> Result<(), String> {
        let identity =
            self.identity.get_or_try_init(|| sources::identity(lease.kubernetes, &self.config)).await?;
        // The key of the annotation depends on the identity, and the priority on the annotation.
        registry.identify(identity);
        ledger.stored.load(lease, registry).await?;
        registry.identify(identity);
        Ok(())
    }

    /// Reports a change in the other clusters or in the registry's health, and queues what depends on it.
    fn announce(&self, context: &Context, before: &Registry, registry: &Registry) {
        let warning = registry.failure().or_else(|| registry.loss());
        if let Some(warning) = warning.or_else(|| registry.sibling_warning().filter(|_| !self.is_read_only)) {
            tracing::warn!(account = registry.account, "{warning}");
        }
        let seen = lock(&self.seen).clone();
        let siblings = BTreeSet::from_iter(seen.values().flat_map(|it| it.siblings()).map(|it| &it.id));
        let unexpected =
            BTreeSet::from_iter(seen.values().flat_map(|it| it.unexpected_siblings()).map(|it| &it.id));
        let failed = seen.values().filter(|it| it.failure().is_some()).count();
        context.shared.metrics.registry(siblings.len(), unexpected.len(), failed);

        let mut state = context.shared.lock();
        let mut woken = BTreeSet::from_iter(sources::accounts(&state.cache, &registry.account));
        let has_peers = [before, registry].iter().any(|view| view.peers().next().is_some());
        let has_recovered = before.read_error().is_some() && registry.read_error().is_none();
        if has_peers || has_recovered || before.loss().is_some() || registry.loss().is_some() {
            woken.extend(state.cache.waiting_for_peers());
        }
        if has_peers {
            woken.extend(state.cache.pointing_at_tunnels());
        }
        if has_recovered && registry.identity.fails_over {
            // Cloudflare's API is back, and no backoff may delay a failover.
            state.queue.retry_failed(Instant::now());
        }
        let senior = |registry: &Registry| registry.senior().map(|cluster| cluster.id.clone());
        if before.peers().next().is_some()
            && (senior(before) != senior(registry) || was_away(before, registry))
        {
            woken.extend(state.cache.with_secrets());
        }
        state.wake_all(woken);
        state.update_routing_index(|index, wakes| index.registry_changed(&registry.account, wakes));
        state.resync_publishers();
        state.wake_registry();
        drop(state);
        context.shared.notify();
    }
}

/// Reads and writes a registry with the first of the account's tokens that can, unless nothing has changed.
async fn update(
    (context, lease): (&Context, LeaseClient<'_>),
    (ledger, registry): (&mut Ledger, &mut Registry),
    request: &RegistryRequest,
    reading: Reading,
    time: &ReconcileTimer,
) {
    let mut holdings = sources::holdings(&context.shared.lock(), registry);
    let reading = ledger.prepare(registry, &mut holdings, request, reading);
    if reading == Reading::Nothing {
        return;
    }
    ledger.polled = Some(Instant::now());
    let tokens = sources::tokens(&context.shared.lock(), &registry.account);
    let (mut unread, mut has_read) = (None, false);
    for at in (0..tokens.len()).map(|turn| (ledger.token + turn) % tokens.len()).collect::<Vec<_>>() {
        let attempt = async {
            let (cred, token) = &sources::token(context, &tokens[at]).await?;
            let client = Client { cloudflare: &context.sender.cloudflare, token, cred, time };
            ledger.exchange((&client, lease), registry, &mut holdings, request, reading).await
        };
        match attempt.await {
            Ok(()) => has_read = true,
            Err(why) => drop(unread.get_or_insert(why)),
        }
        if has_read && registry.unwritten.is_none() {
            ledger.token = at;
            break;
        }
    }
    // No write depends on a poll, so one that fails is not worth a warning and a reconcile of every route.
    let is_blip =
        reading == Reading::Poll && registry.read_at.is_some_and(|at| registry.now < at + RENEWAL_OVERDUE);
    registry.unread = (!has_read && !is_blip).then(|| unread.unwrap_or_else(|| NO_TOKEN.to_owned()));
}

/// Whether this cluster is back after it was out of touch, so that a peer may have written in its place.
fn was_away(before: &Registry, registry: &Registry) -> bool {
    // While the renewal fails, every read moves `up`. Reporting each would wake the reconciles that read again.
    let is_back = registry.unwritten.is_none() && before.up != registry.up;
    is_back && before.own().is_some() && registry.peers().next().is_some()
}

/// Hashes what other units depend on.
fn news(registry: &Registry) -> u64 {
    let state_of_peer = |peer: &Cluster| {
        (registry.relation(peer), registry.is_silent(peer), peer.priority(), peer.fails_over())
    };
    let others = registry.others().map(|it| {
        let as_peer = (it.owner == registry.identity.owner).then(|| state_of_peer(it));
        (&it.name, registry.is_alive(it), registry.has_written_recently(it), as_peer, &it.entries)
    });
    let health = [registry.read_error(), registry.failure(), registry.loss()].map(|it| it.is_some());
    let unexpected = (registry.unexpected_siblings().count(), registry.has_rejoined());
    BuildHasherDefault::<DefaultHasher>::default().hash_one((Vec::from_iter(others), health, unexpected))
}

/// Brings the registries of all accounts up to date.
pub(crate) async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let (accounts, poll_interval, read_interval) = {
        let state = context.shared.lock();
        let poll_interval = state.queue.timings().pause(REGISTRY_POLL_INTERVAL);
        let read_interval =
            state.queue.drift_interval().map_or(REGISTRY_RENEWAL, |it| it.min(REGISTRY_RENEWAL));
        (sources::account_ids(&state), poll_interval, read_interval)
    };
    let is_due = |last: Option<Instant>, interval: Duration| last.is_none_or(|at| at.elapsed() >= interval);
    let (mut next_poll, mut is_polled) = (poll_interval, false);
    if let Some(registrar) = &context.registrar {
        lock(&registrar.seen).retain(|account, _| accounts.contains(account));
        for account in &accounts {
            let reading = |ledger: &Ledger| {
                if is_due(ledger.read, read_interval) {
                    // A poll does not show a record that was deleted by hand, or a change by a release without standbys.
                    Reading::Everything
                } else if is_due(ledger.polled, poll_interval) {
                    Reading::Poll
                } else {
                    next_poll = next_poll.min(
                        poll_interval.saturating_sub(ledger.polled.map_or(Duration::ZERO, |at| at.elapsed())),
                    );
                    Reading::Nothing
                }
            };
            let time = ReconcileTimer::start(context.reconcile_timeout, context.parked.clone());
            let (mut ledger, request) = (registrar.ledger(account, &time).await, RegistryRequest::default());
            let registry =
                registrar.sync_ledger(context, (account, &mut ledger), &request, reading, &time).await;
            drop(ledger);
            is_polled |= registry.has_peers() || (registry.unread.is_none() && registry.unwritten.is_none());
            if registry.identity.fails_over && registry.unread.is_some() {
                let interval =
                    context.shared.lock().queue.timings().pause(failover::poll_interval(&registry));
                (next_poll, is_polled) = (next_poll.min(interval), true);
            }
            let mut polls = registrar.tunnel_polls.lock().await;
            let tunnels = polls.entry(account.clone()).or_default().run(context, &registry, &time);
            if let Some(next) = Box::pin(tunnels).await {
                (next_poll, is_polled) = (next_poll.min(next), true);
            }
        }
    }
    let again = match is_polled || accounts.is_empty() {
        true => Requeue::After(next_poll, Class::Drift),
        false => Requeue::of(NextCheck::Pending(POLL_INTERVAL_MAX), context.shared.lock().queue.timings()),
    };
    slice.members.keys().map(|member| (member.clone(), again)).collect()
}
