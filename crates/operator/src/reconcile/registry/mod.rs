//! The I/O of the ownership registry, whose decisions are in `plan::registry`.
//!
//! Every read and write goes through [`Registrar::sync`], one at a time for each account. A reconcile calls it when `plan`
//! asks for that. The registry's own unit, [`run`], calls it after changes, at each drift check and to renew the cluster.

pub(crate) mod client;
pub(crate) mod sources;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use plan::limits::{POLL_INTERVAL_MAX, POLL_INTERVAL_MIN, READS_MAY_LAG, REGISTRY_RENEWAL};
use plan::registry::{Entry, Holdings, Identity, Registry, Request};
use plan::{MemberId, NextCheck};
use tokio::sync::OnceCell;
use tokio::time::Instant;

use self::client::Client;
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

/// What this process remembers about one registry.
#[derive(Default)]
struct Ledger {
    /// The entries that this cluster should have. They outlast the deletion of its records.
    known: BTreeSet<Entry>,
    /// Whether `known` includes what an earlier process registered.
    is_loaded: bool,
    read: Option<Instant>,
    written: Option<Instant>,
    /// The position of the token that worked last.
    token: usize,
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
            None => self.sync(context, account, &Request::default(), time).await,
        }
    }

    /// Meets a request, and brings this cluster's records up to date. A failure is part of the result.
    pub(crate) async fn sync(
        &self,
        context: &Context,
        account: &str,
        request: &Request,
        time: &ReconcileTimer,
    ) -> Arc<Registry> {
        let (asked, ledger) =
            (Instant::now(), Arc::clone(lock(&self.ledgers).entry(account.to_owned()).or_default()));
        let mut ledger = match ledger.try_lock() {
            Ok(ledger) => ledger,
            Err(_) => {
                let _waiting = time.waiting();
                ledger.lock().await
            }
        };
        let before = lock(&self.seen).get(account).cloned().unwrap_or_default();
        let mut registry =
            Registry { account: account.to_owned(), now: (context.clock)(), ..Registry::clone(&before) };
        let zone =
            sources::zone(&context.shared.lock().cache, account).unwrap_or_else(|| self.config.zone.clone());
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
                // A dry run writes nothing, so one read serves all of it.
                let is_current =
                    |read| !request.is_fresh || read > asked || context.effects.overlay().is_some();
                let needs_read = !ledger.read.is_some_and(is_current);
                Box::pin(self.update(context, (&mut ledger, &mut registry), request, needs_read, time)).await;
            }
            Err(why) => registry.unread = Some(why),
        }
        let registry = Arc::new(registry);
        lock(&self.seen).insert(account.to_owned(), Arc::clone(&registry));
        if news(&before) != news(&registry) && context.effects.overlay().is_none() {
            self.announce(context, &registry);
        }
        registry
    }

    /// Reads and writes a registry with the first of the account's tokens that can, unless nothing has changed.
    async fn update(
        &self,
        context: &Context,
        (ledger, registry): (&mut Ledger, &mut Registry),
        request: &Request,
        needs_read: bool,
        time: &ReconcileTimer,
    ) {
        let (holdings, tokens) = sources::of_account(&context.shared.lock(), registry);
        request.apply(&mut ledger.known);
        let wanted = registry.desired_entries(&ledger.known, &holdings, request);
        if !needs_read && registry.unread.is_none() {
            let changes = registry.changes(&wanted);
            if changes.is_empty() || self.is_read_only {
                registry.absorb(&client::batch(&changes), &client::batch(&changes));
                (ledger.known, registry.unwritten) = (wanted, None);
                return;
            }
        }
        let (mut unread, mut has_read) = (None, false);
        for at in (0..tokens.len()).map(|turn| (ledger.token + turn) % tokens.len()).collect::<Vec<_>>() {
            let attempt = async {
                let (cred, token) = &sources::token(context, &tokens[at]).await?;
                let client = Client { cloudflare: &context.sender.cloudflare, token, cred, time };
                self.exchange(&client, (ledger, registry), &holdings, request).await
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
        registry.unread = (!has_read).then(|| unread.unwrap_or_else(|| NO_TOKEN.to_owned()));
    }

    /// Fails if the registry cannot be read. A failed write is stored in it.
    async fn exchange(
        &self,
        client: &Client<'_>,
        (ledger, registry): (&mut Ledger, &mut Registry),
        holdings: &Holdings,
        request: &Request,
    ) -> Result<(), String> {
        let began = Instant::now();
        client.read(registry, ledger.written.is_some_and(|at| at.elapsed() < READS_MAY_LAG)).await?;
        let listed = registry.own().map(|own| own.entries.clone()).unwrap_or_default();
        if !std::mem::replace(&mut ledger.is_loaded, true) {
            ledger.known.extend(&listed);
            request.apply(&mut ledger.known);
        }
        ledger.known = registry.desired_entries(&ledger.known, holdings, request);
        let has_others = registry.others().next().is_some();
        registry.unsettled = holdings.unsettled.iter().filter(|_| has_others).flatten().copied().collect();
        let changes = registry.changes(&ledger.known);
        (ledger.read, registry.unwritten) = (Some(began), None);
        if changes.is_empty() || self.is_read_only {
            registry.absorb(&client::batch(&changes), &client::batch(&changes));
            return Ok(());
        }
        registry.unwritten = client.write(registry, &changes).await.err();
        ledger.written = registry.unwritten.is_none().then(Instant::now);
        // Another cluster may be giving up the same objects right now, and one of the two must see that nobody is left.
        let given_up = BTreeSet::from_iter(listed.difference(&ledger.known).map(|entry| entry.object));
        if registry.others().any(|other| other.entries.iter().any(|entry| given_up.contains(&entry.object))) {
            client.read(registry, ledger.written.is_some()).await?;
        }
        Ok(())
    }

    /// Reports a change in the other clusters or in the registry's health, and queues what depends on it.
    fn announce(&self, context: &Context, registry: &Registry) {
        if let Some(warning) =
            registry.failure().or_else(|| registry.sibling_warning().filter(|_| !self.is_read_only))
        {
            tracing::warn!(account = registry.account, "{warning}");
        }
        let seen = lock(&self.seen).clone();
        let siblings = BTreeSet::from_iter(seen.values().flat_map(|it| it.siblings()).map(|it| &it.id));
        context
            .shared
            .metrics
            .registry(siblings.len(), seen.values().filter(|it| it.failure().is_some()).count());
        let mut state = context.shared.lock();
        let accounts = sources::accounts(&state.cache, &registry.account).collect();
        state.wake_all(accounts);
        state.update_routing_index(|index, wakes| index.registry_changed(&registry.account, wakes));
        state.resync_publishers();
        state.wake_registry();
        drop(state);
        context.shared.notify();
    }
}

/// Hashes what other units depend on.
fn news(registry: &Registry) -> u64 {
    let others = registry
        .others()
        .map(|it| (&it.name, registry.is_alive(it), registry.keeps_routes_of(it), &it.entries));
    let health = (registry.read_error().is_some(), registry.unwritten.is_some());
    BuildHasherDefault::<DefaultHasher>::default().hash_one((Vec::from_iter(others), health))
}

/// Brings the registries of all accounts up to date.
pub(crate) async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let (mut renewal, mut has_failed) = (REGISTRY_RENEWAL, false);
    if let Some(registrar) = &context.registrar {
        let is_fresh = slice.members.values().any(|due| due.class != cf_api::budget::Class::User);
        let (request, accounts) =
            (Request { is_fresh, ..Request::default() }, sources::account_ids(&context.shared.lock()));
        lock(&registrar.seen).retain(|account, _| accounts.contains(account));
        for account in accounts {
            let time = ReconcileTimer::start(context.reconcile_timeout, context.parked.clone());
            let registry = registrar.sync(context, &account, &request, &time).await;
            (renewal, has_failed) =
                (renewal.min(registry.renewal_in()), has_failed || registry.failure().is_some());
        }
    }
    let next = if has_failed {
        NextCheck::Pending(POLL_INTERVAL_MAX)
    } else {
        NextCheck::Unsettled(renewal.max(POLL_INTERVAL_MIN))
    };
    let again = Requeue::of(next, context.shared.lock().queue.timings());
    slice.members.keys().map(|member| (member.clone(), again)).collect()
}
