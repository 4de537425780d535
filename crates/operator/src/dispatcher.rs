//! The operator's main loop: takes due work from the queue, starts a reconcile for each unit, and requeues the members
//! according to the result.
//!
//! This module enforces leadership and the concurrency limit. The reconcile itself is in [`crate::reconcile`].

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::Class;
use futures::FutureExt;
use kinds::names::routing::RECORD_KIND;
use kinds::table::Grouping;
use model::{MemberId, Projection, UnitKey};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tracing::Instrument;

use crate::leader::Lease;
use crate::limits::{PARKED_MAX, RESERVED_PLACES, URGENT_PLACES};
use crate::queue::{Lane, Requeue, Slice, limited_kind, triggers};
use crate::reconcile::{self, Context, panicked, registry};
use crate::routing;
use crate::state::{Shared, State};
use crate::telemetry::metrics::Ended;
use crate::timings::Timings;

/// Starts reconciles until shutdown.
pub struct Dispatcher {
    /// The context that all reconciles share.
    pub context: Arc<Context>,
    /// The maximum number of concurrent reconciles, excluding those that are waiting for the rate-limit budget.
    pub concurrency: usize,
    /// The maximum number of concurrent reconciles of one kind.
    pub concurrency_per_kind: usize,
    /// How long to wait for the caches at startup and for running reconciles at shutdown.
    pub timings: Timings,
    /// The leader election Lease. Reconciles run only while this process holds it.
    pub lease: Lease,
    /// Becomes true at shutdown. No reconcile starts after that.
    pub stopping: watch::Receiver<bool>,
}

impl Dispatcher {
    /// Runs until shutdown or until the Lease is lost. Losing the Lease cancels all running reconciles immediately.
    pub async fn run(self) {
        let lease = self.lease.clone();
        let _alive = LivenessGuard(Arc::clone(&self.context.shared));
        tokio::select! {
            biased;
            () = lease.lost() => tracing::error!("lost the leader Lease; cancelling all reconciles"),
            () = self.work() => {}
        }
    }

    async fn work(mut self) {
        let mut stopping = self.stopping.clone();
        tokio::select! {
            biased;
            // A replica that is not the leader has no reconciles to finish.
            _ = stopping.wait_for(|stopping| *stopping) => return,
            () = self.ready_to_work() => {}
        }
        let mut reconciles = JoinSet::new();
        while !*self.stopping.borrow() {
            let next = self.start(&mut reconciles);
            let due = async {
                match next {
                    Some(at) => tokio::time::sleep_until(at).await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                biased;
                _ = self.stopping.wait_for(|stopping| *stopping) => break,
                Some(_) = reconciles.join_next(), if !reconciles.is_empty() => {}
                () = self.context.shared.changed() => {}
                () = self.context.parked.changed() => {}
                () = due => {}
            }
        }
        self.context.shared.lock().is_stopping = true;
        let drained = tokio::time::timeout(self.timings.drain, async {
            while reconciles.join_next().await.is_some() {}
        });
        if drained.await.is_err() {
            tracing::warn!("shutdown timeout expired while reconciles were still running");
        }
    }

    async fn ready_to_work(&self) {
        self.lease.won().await;
        self.context.shared.lock().since = Some(Instant::now());
        self.wait_for_caches().await;
    }

    /// Waits until every kind has been listed once, or until the grace period ends. A kind that cannot be listed then
    /// blocks only the units that depend on it.
    async fn wait_for_caches(&self) {
        let shared = &self.context.shared;
        let synced = async {
            while !shared.lock().is_synced() {
                shared.changed().await;
            }
        };
        if tokio::time::timeout(self.timings.sync_grace, synced).await.is_err() {
            tracing::warn!("some kinds cannot be listed yet; resources that depend on them will wait");
        }
    }

    /// Starts as many due reconciles as the concurrency limit allows. Returns when to call it again at the latest.
    fn start(&self, reconciles: &mut JoinSet<()>) -> Option<Instant> {
        let now = Instant::now();
        let mut state = self.context.shared.lock();
        state.queue.advance(now);
        let next_check = state.promote_urgent(self.context.parked.has_throttled_call(), now);
        while let Some(room) = self.room(reconciles.len()) {
            let Some(slice) = next_slice(&mut state, self.timings.watch_backoff_first, room, now) else {
                break;
            };
            if let Some(kind) = limited_kind(&slice.unit) {
                *state.running.entry(kind).or_default() += 1;
            }
            reconciles.spawn(one(Arc::clone(&self.context), slice));
        }
        self.context.shared.metrics.queue(state.queue.ready(), 0, 0);
        state.queue.next_deadline().into_iter().chain(next_check).min()
    }

    /// Returns which units may start beside this many reconciles.
    fn room(&self, reconciles: usize) -> Option<Room> {
        let waiting = self.context.parked.count();
        let parked = waiting.min(PARKED_MAX);
        let (places, reserved) = (self.concurrency.max(1) + parked, (waiting - parked).min(RESERVED_PLACES));
        if reconciles < places {
            Some(Room::PerKind(self.concurrency_per_kind.saturating_add(parked)))
        } else if reconciles < places + reserved {
            Some(Room::Reserved)
        } else if reconciles < places + reserved + URGENT_PLACES {
            Some(Room::OnlyUrgent)
        } else {
            None
        }
    }
}

/// Which units may start.
#[derive(Clone, Copy)]
pub(crate) enum Room {
    /// Urgent ones, and those of a kind of which fewer than this many run.
    PerKind(usize),
    /// Urgent ones, and any but drift checks and the kinds that have taken the other places.
    Reserved,
    OnlyUrgent,
}

/// Returns the next slice that can run: the caches that it needs are synced, and none of its members is waiting for an
/// ancestor to be reconciled. A slice whose caches are not synced is requeued after `later`.
pub(crate) fn next_slice(state: &mut State, later: Duration, room: Room, now: Instant) -> Option<Slice> {
    loop {
        let running = |kind| state.running.get(kind).copied().unwrap_or_default();
        let mut slice = state.queue.take_where(|lane, class| match (lane, room) {
            (Lane::Urgent, _) | (Lane::Other, Room::PerKind(_)) => true,
            (Lane::Kind(kind), Room::PerKind(limit)) => running(kind) < limit,
            (Lane::Other, Room::Reserved) => class < Class::Drift,
            (Lane::Kind(kind), Room::Reserved) => class < Class::Drift && running(kind) < RESERVED_PLACES / 2,
            (_, Room::OnlyUrgent) => false,
        })?;
        let is_ready = match slice.unit {
            // It keeps its entries for as long as the caches are incomplete.
            UnitKey::Projection { of: Projection::Registry, .. } => true,
            UnitKey::Projection { .. } => {
                state.routing.as_ref().is_some_and(|known| known.is_ready_to_reconcile(&state.cache))
            }
            UnitKey::Object(_) | UnitKey::Children { .. } | UnitKey::Phase { .. } => {
                state.cache.is_ready_for(reconcile::controller(&slice.unit))
            }
        };
        if !is_ready {
            let again = |(member, due): (_, crate::queue::Due)| (member, Requeue::After(later, due.class));
            let again = slice.members.into_iter().map(again).collect();
            state.queue.finish(&slice.unit, again, now);
            continue;
        }
        adjust_members(state, &mut slice, now);
        if slice.members.is_empty() {
            state.queue.finish(&slice.unit, Vec::new(), now);
            continue;
        }
        state.queue.begins(&slice.unit, now);
        return Some(slice);
    }
}

/// Reports the dispatcher as stopped to the health endpoint when dropped, including after a panic.
struct LivenessGuard(Arc<Shared>);

impl Drop for LivenessGuard {
    fn drop(&mut self) {
        self.0.ended();
    }
}

/// Adjusts a slice before it runs. Moves members that have changed units, holds back members that wait for an ancestor or
/// a route's write, and adds the remaining members if they share one document or ruleset.
fn adjust_members(state: &mut State, slice: &mut Slice, now: Instant) {
    if matches!(slice.unit, UnitKey::Projection { .. }) {
        return;
    }
    let State { cache, queue, routing, .. } = state;
    for member in slice.members.keys().cloned().collect::<Vec<_>>() {
        let unit = triggers::unit_of(cache, &member);
        if unit != slice.unit
            && let Some(due) = slice.members.remove(&member)
        {
            queue.moved(&slice.unit, &unit, member, due, now);
        } else if let Some(ancestor) = triggers::awaited_ancestor(cache, queue, &member) {
            queue.hold(slice, &member, ancestor);
        } else if let (Some(index), Some((RECORD_KIND, zone))) = (&routing, unit.exclusion_key())
            && let Some(write) = index.awaited_write(zone, &member, cache)
        {
            queue.hold(slice, &member, write);
        }
    }
    let (UnitKey::Children { kind, .. } | UnitKey::Phase { kind, .. }) = slice.unit else { return };
    for giver in cache.keeping_addresses(kind, |member| slice.members.contains_key(member)) {
        if triggers::unit_of(cache, &giver) == slice.unit {
            queue.join(slice, &giver, now);
        }
    }
    if slice.members.is_empty() || kinds::kind(kind).is_none_or(|k| k.grouping != Grouping::ParentDocument) {
        return;
    }
    let others = cache.kinds_sharing(kind).flat_map(|kind| cache.all(kind));
    let others = others.filter(|member| triggers::unit_of(cache, member) == slice.unit);
    let others: Vec<_> = others.filter(|member| !slice.members.contains_key(member)).collect();
    // The caller has already checked that the caches are synced.
    slice.complete = true;
    for member in others {
        slice.complete &= queue.join(slice, &member, now);
    }
}

async fn one(context: Arc<Context>, slice: Slice) {
    let controller = reconcile::controller(&slice.unit);
    let metrics = Arc::clone(&context.shared.metrics);
    let began = Instant::now();
    let asked = slice.members.values().map(|due| due.asked).min().unwrap_or(began);
    let is_drift = slice.members.values().all(|due| due.class == Class::Drift);
    let running = metrics.reconcile_began(controller, began - asked, is_drift);
    let span = tracing::info_span!("reconcile", unit = %slice.unit, members = slice.members.len());
    let again = run(&context, &slice).instrument(span).await;
    let ended = ended(&again);
    let retried = again.iter().filter(|(_, again)| matches!(again, Requeue::Fault(_))).count();
    let mut state = context.shared.lock();
    state.queue.finish(&slice.unit, again, Instant::now());
    if let Some(running) = limited_kind(&slice.unit).and_then(|kind| state.running.get_mut(kind)) {
        *running -= 1;
    }
    metrics.queue(state.queue.ready(), 0, retried);
    drop(state);
    context.guard_reads.sweep();
    metrics.reconcile_ended(&running, ended);
    context.shared.notify();
}

fn ended(again: &[(MemberId, Requeue)]) -> Ended {
    let any = |wanted: fn(&Requeue) -> bool| again.iter().any(|(_, again)| wanted(again));
    if any(|again| matches!(again, Requeue::Fault(_))) {
        Ended::Error
    } else if any(|again| matches!(again, Requeue::Now(_))) {
        Ended::Requeue
    } else if any(|again| matches!(again, Requeue::After(..) | Requeue::Throttled(_) | Requeue::OnChange)) {
        Ended::RequeueAfter
    } else {
        Ended::Success
    }
}

/// Reconciles the due members of any unit in its loop, and returns when to requeue each. Catches a panic.
pub async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let reconcile = match slice.unit {
        // This cluster's records in the ownership registries.
        UnitKey::Projection { of: Projection::Registry, .. } => registry::run(context, slice).boxed(),
        // The cloudflared of a tunnel.
        UnitKey::Projection { of: Projection::Connector, .. } => {
            routing::run_connector(context, slice).boxed()
        }
        // Tunnels, rules and DNS records for routes.
        UnitKey::Projection { .. } => routing::run(context, slice).boxed(),
        // Custom resources. A DNSPublisher's loop, `reconcile::publisher`, runs within this one, because it needs the same
        // gathering of its account and token, and the same finalizer and status.
        UnitKey::Object(_) | UnitKey::Children { .. } | UnitKey::Phase { .. } => {
            return reconcile::run(context, slice).await;
        }
    };
    let reconcile = AssertUnwindSafe(reconcile).catch_unwind();
    reconcile.await.unwrap_or_else(|_| panicked(context, slice))
}
