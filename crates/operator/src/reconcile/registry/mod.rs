//! The I/O of the ownership registry, whose decisions are in `plan::registry`.
//!
//! Every read and write goes through [`Registrar::sync`], one at a time for each account. A reconcile calls it when `plan`
//! asks for that. The registry's own unit, [`run`], calls it after changes and once a minute.

pub(crate) mod client;
mod ledger;
pub(crate) mod sources;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use cf_api::budget::Class;
use plan::limits::{POLL_INTERVAL_MAX, REGISTRY_POLL_INTERVAL, REGISTRY_RENEWAL, RENEWAL_OVERDUE};
use plan::registry::{Cluster, Identity, Registry, RegistryRequest};
use plan::{MemberId, NextCheck};
use tokio::sync::OnceCell;
use tokio::time::Instant;

use self::client::Client;
use self::ledger::{Ledger, Reading};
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
    /// The registries as last seen, by account ID. Reading one never waits for a request.
    seen: Mutex<BTreeMap<String, Arc<Registry>>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Registrar {
    pub(crate) fn new(config: RegistryConfig, is_read_only: bool) -> Self {
        let (identity, ledgers, seen) = Default::default();
        Self { config, is_read_only, identity, ledgers, seen }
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
        let asked = Instant::now();
        // A dry run writes nothing, so one read serves all of it.
        let is_current = |read| !request.is_fresh || read > asked || context.effects.overlay().is_some();
        let reading = |ledger: &Ledger| match ledger.read.is_some_and(is_current) {
            true => Reading::Nothing,
            false => Reading::Everything,
        };
        self.sync_reading(context, account, request, reading, time).await
    }

    /// Like [`Self::sync`]. `reading` says how much must be read even if nothing is written.
    async fn sync_reading(
        &self,
        context: &Context,
        account: &str,
        request: &RegistryRequest,
        reading: impl FnOnce(&Ledger) -> Reading,
        time: &ReconcileTimer,
    ) -> Arc<Registry> {
        let ledger = Arc::clone(lock(&self.ledgers).entry(account.to_owned()).or_default());
        let mut ledger = match ledger.try_lock() {
            Ok(ledger) => ledger,
            Err(_) => {
                let _waiting = time.waiting();
                ledger.lock().await
            }
        };
        let before = lock(&self.seen).get(account).cloned().unwrap_or_default();
        let mut registry = Registry {
            account: account.to_owned(),
            now: (context.clock)(),
            is_simulated: self.is_read_only,
            ..Registry::clone(&before)
        };
        let zone = {
            let cache = &context.shared.lock().cache;
            registry.had_peers = sources::had_peers(cache, account);
            sources::zone(cache, account).unwrap_or_else(|| self.config.zone.clone())
        };
        if std::mem::replace(&mut registry.zone, zone) != registry.zone {
            (registry.zone_id, ledger.read) = (None, None);
        }
        match self
            .identity
            .get_or_try_init(|| sources::identity(&context.sender.kubernetes, &self.config))
            .await
        {
            Ok(identity) => {
                registry.identity = identity.clone();
                let reading = reading(&ledger);
                Box::pin(update(context, (&mut ledger, &mut registry), request, reading, time)).await;
            }
            Err(why) => registry.unread = Some(why),
        }
        let registry = Arc::new(registry);
        lock(&self.seen).insert(account.to_owned(), Arc::clone(&registry));
        if news(&before) != news(&registry) && context.effects.overlay().is_none() {
            self.announce(context, &before, &registry);
        }
        registry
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
        if [before, registry].iter().any(|it| it.peers().next().is_some() || it.loss().is_some())
            || before.read_error().is_some() && registry.read_error().is_none()
        {
            woken.extend(state.cache.waiting_for_peers());
        }
        let senior = |registry: &Registry| registry.senior().map(|cluster| cluster.id.clone());
        if before.peers().next().is_some() && senior(before) != senior(registry) {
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
    context: &Context,
    (ledger, registry): (&mut Ledger, &mut Registry),
    request: &RegistryRequest,
    reading: Reading,
    time: &ReconcileTimer,
) {
    let (mut holdings, tokens) = sources::of_account(&context.shared.lock(), registry);
    let reading = ledger.prepare(registry, &mut holdings, request, reading);
    if reading == Reading::Nothing {
        return;
    }
    ledger.polled = Some(Instant::now());
    let (mut unread, mut has_read) = (None, false);
    for at in (0..tokens.len()).map(|turn| (ledger.token + turn) % tokens.len()).collect::<Vec<_>>() {
        let attempt = async {
            let (cred, token) = &sources::token(context, &tokens[at]).await?;
            let client = Client { cloudflare: &context.sender.cloudflare, token, cred, time };
            ledger.exchange(&client, registry, &mut holdings, request, reading).await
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

/// Hashes what other units depend on.
fn news(registry: &Registry) -> u64 {
    let state_of_peer = |peer: &Cluster| (registry.relation(peer), registry.is_silent(peer), peer.priority());
    let others = registry.others().map(|it| {
        let as_peer = (it.owner == registry.identity.owner).then(|| state_of_peer(it));
        (&it.name, registry.is_alive(it), registry.has_written_recently(it), as_peer, &it.entries)
    });
    let health = [registry.read_error(), registry.failure(), registry.loss()].map(|it| it.is_some());
    let unexpected = registry.unexpected_siblings().count();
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
            let registry =
                registrar.sync_reading(context, account, &RegistryRequest::default(), reading, &time).await;
            is_polled |= registry.has_peers() || (registry.unread.is_none() && registry.unwritten.is_none());
        }
    }
    let again = match is_polled || accounts.is_empty() {
        true => Requeue::After(next_poll, Class::Drift),
        false => Requeue::of(NextCheck::Pending(POLL_INTERVAL_MAX), context.shared.lock().queue.timings()),
    };
    slice.members.keys().map(|member| (member.clone(), again)).collect()
}
