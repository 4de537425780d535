//! Reconciles one unit, which is a group of Kubernetes resources (its members) that are reconciled together.
//!
//! A reconcile gathers a snapshot from the caches, then repeats rounds of reading from Cloudflare, deciding and sending
//! writes, and finally writes each member's status. The `resources` crate makes the decisions. This module performs the I/O
//! and feeds the results back to it.
//!
//! A reconcile sends each update once, so a write that has changed nothing is repeated only after a backoff.

pub mod age;
mod assumptions;
mod audit;
mod awaited;
mod calls;
mod context;
mod detach;
pub mod drift;
pub mod effects;
pub mod events;
pub mod gather;
pub mod guard_reads;
pub(crate) mod lease;
pub(crate) mod missing_references;
pub(crate) mod overlay;
mod portions;
mod publisher;
pub(crate) mod registry;
pub mod send;
pub mod status;
mod token_verdict;

use std::collections::BTreeSet;
use std::panic::AssertUnwindSafe;
use std::time::Duration;

use cf_api::error::TransportFailure;
use futures::FutureExt;
use jiff::Timestamp;
use kinds::{Reason, Resource};
use model::{
    Act, Credential, Decision, Hold, Member, MemberId, NextCheck, Outcome, Read, ReadResponse, Reply,
    Request, Snapshot, Target, UnitKey,
};
use resources::Report;
use tokio::time::Instant;

use self::calls::Call;
pub use self::context::Context;
use self::send::WriteError;
use self::status::StatusUpdate;
use crate::cache::object;
use crate::credentials::Tokens;
use crate::limits::SEND_CHUNK;
use crate::queue::{Due, Requeue, Slice};
use crate::state::State;
use crate::timings::deadline::ReconcileTimer;

/// Reconciles a slice (the due members of one unit) and returns when to requeue each member.
///
/// A panic is caught and counted in the metrics, and the members are retried with backoff. Members that are kflare
/// resources also report it in their status.
pub async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let reconcile = AssertUnwindSafe(Reconcile::run(context, slice)).catch_unwind();
    if let Ok(again) = reconcile.await {
        return again;
    }
    let retries = panicked(context, slice);
    AssertUnwindSafe(Reconcile::report_panic(context, slice)).catch_unwind().await.unwrap_or(retries)
}

/// Logs and counts a panic, and returns a retry for each member.
pub(crate) fn panicked(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    context.shared.metrics.reconcile_panicked(controller(&slice.unit));
    tracing::error!(unit = %slice.unit, "reconcile panicked: this is a bug in kflare");
    slice.members.keys().map(|member| (member.clone(), Requeue::Fault(None))).collect()
}

/// Returns the `controller` metric label for a unit: the kind of its members, or the name of its projection.
#[must_use]
pub fn controller(unit: &UnitKey) -> &'static str {
    match unit {
        UnitKey::Object(member) => member.kind,
        UnitKey::Children { kind, .. } | UnitKey::Phase { kind, .. } => kind,
        UnitKey::Projection { of, .. } => of.name(),
    }
}

struct Reconcile<'c> {
    context: &'c Context,
    slice: &'c Slice,
    snapshot: Snapshot,
    tokens: Tokens,
    time: ReconcileTimer,
    /// Members that are not part of the snapshot, and when to requeue them. They were reported, found in sync, could not
    /// be read, or were deferred to the next reconcile.
    left: Vec<(MemberId, Requeue)>,
    /// The list that later portions still need.
    list: Option<portions::Shared>,
    /// When the latest deletion or edit among the members was seen.
    asked: Option<Instant>,
    /// The reads that no delete has relied on yet, each with the number of this process's writes when it began.
    guard_reads: Vec<(Read, u64)>,
    /// True if one pass cannot hold all members.
    has_backlog: bool,
    /// True if a write succeeded, so an immediate requeue may make further progress.
    moved: bool,
    /// True if a member has an error that only the user can fix.
    is_terminal: bool,
    /// Members that another reconcile handles. They are in the snapshot only as neighbours.
    elsewhere: BTreeSet<MemberId>,
    /// The members that this reconcile still handles, if their unit has gone on without them.
    detached: Option<BTreeSet<MemberId>>,
}

impl<'c> Reconcile<'c> {
    async fn run(context: &'c Context, slice: &'c Slice) -> Vec<(MemberId, Requeue)> {
        let mut reconcile = Reconcile::begin(context, slice);
        reconcile.passes().await;
        reconcile.finish().await
    }

    /// Reports a panic of the previous attempt in the status of each member, without reconciling them.
    async fn report_panic(context: &'c Context, slice: &'c Slice) -> Vec<(MemberId, Requeue)> {
        let mut reconcile = Reconcile::begin(context, slice);
        reconcile.take_members(&slice.members);
        for member in reconcile.snapshot.members.values_mut() {
            let message = "reconcile failed due to a bug in kflare; please report it with the log";
            member.progress.hold = Some(Hold::new(Reason::InternalError, message));
        }
        reconcile.finish().await
    }

    fn begin(context: &'c Context, slice: &'c Slice) -> Self {
        let time = context.timer(slice.unit.clone(), context.reconcile_timeout);
        let now = (context.clock)();
        let mut state = context.shared.lock();
        let snapshot = gather::begin(&mut state, slice, context.default_deletion, now);
        let (tokens, left) = (Tokens::new(), Vec::with_capacity(slice.members.len()));
        Self {
            context,
            slice,
            snapshot,
            tokens,
            time,
            left,
            list: None,
            asked: None,
            guard_reads: Vec::new(),
            has_backlog: false,
            moved: false,
            is_terminal: false,
            elsewhere: BTreeSet::new(),
            detached: None,
        }
    }

    /// Copies the due members from the caches into the snapshot. A member whose cached copy cannot be read is requeued,
    /// because dropping it would treat it as deleted.
    fn take_members<'d>(&mut self, due: impl IntoIterator<Item = (&'d MemberId, &'d Due)>) {
        let state = self.context.shared.lock();
        let unknown = gather::from_caches(&state.cache, &mut self.snapshot, due);
        gather::route_hosts(&state, &mut self.snapshot);
        state.add_former_holders(&mut self.snapshot, self.context.effects.overlay().is_some());
        gather::users(&state, &mut self.snapshot);
        for member in self.snapshot.members.keys() {
            self.asked = self.asked.max(state.queue.last_change(member).or_else(|| Some(Instant::now())));
        }
        drop(state);
        for (member, why) in unknown {
            tracing::warn!(%member, why, "cannot read the resource from the cache; will retry");
            self.left.push((member, Requeue::Fault(None)));
        }
    }

    fn now(&self) -> Timestamp {
        (self.context.clock)()
    }

    async fn rounds(&mut self) {
        self.wait_for_rest_of_apply().await;
        let mut is_confirmed = false;
        for round in 0..self.snapshot.unit.rounds_max() {
            // A list that is applied together with its rule can appear while the rule is being reconciled.
            if round == 0 || self.context.effects.overlay().is_none() {
                gather::lists(&self.context.shared.lock().cache, &mut self.snapshot);
            }
            let reads = resources::reads(&self.snapshot);
            if self.time.is_over() {
                return;
            }
            if !reads.is_empty() {
                self.exchange(reads.into_iter().map(Call::Read).collect()).await;
                continue;
            }
            match resources::decide(&self.snapshot, self.now()) {
                Decision::Done => {
                    let now = self.now();
                    if !resources::resume_updates(&mut self.snapshot, now) {
                        return;
                    }
                }
                Decision::Stage(acts) if !is_confirmed && self.may_overtake(&acts) => {
                    Box::pin(self.confirm_awaited()).await;
                    is_confirmed = true;
                }
                Decision::Stage(acts) => {
                    if !self.drop_outdated_guard_reads(&acts) {
                        self.send(acts).await;
                    }
                }
                Decision::ReadLease => {
                    let Context { sender, lease, .. } = self.context;
                    let read = Box::pin(gather::kept_objects(&sender.kubernetes, lease));
                    let read = tokio::time::timeout(sender.kubernetes_timeout, read).await;
                    self.snapshot.deletions.kept_objects =
                        read.unwrap_or_else(|elapsed| model::observed::Lookup::Unknown(elapsed.to_string()));
                }
                Decision::Registry(request, asking) => self.sync_registry(&request, &asking).await,
            }
        }
    }

    /// Gives each member that can make requests the ownership registry of its account.
    async fn load_registries(&mut self) {
        for member in self
            .snapshot
            .members
            .values_mut()
            .filter(|it| matches!(it.token.credential, Credential::Usable(_)))
        {
            let Some(account) = account_id(member).map(str::to_owned) else { continue };
            if let Some(registrar) = &self.context.registrar {
                member.registry = Some(registrar.cached(self.context, &account, &self.time).await);
            }
            if member.kind.secret.is_some() {
                member.related.ignored_registry =
                    self.context.shared.lock().ignored_registry(&account).map(Box::from);
            }
        }
    }

    async fn sync_registry(&mut self, request: &model::registry::RegistryRequest, asking: &[MemberId]) {
        // The members of a unit share their parent, and so their account.
        let account = self.snapshot.members.values().find_map(|member| member.registry.as_ref());
        if let Some((registrar, account)) = self.context.registrar.as_ref().zip(account) {
            let registry = registrar.sync(self.context, &account.account, request, &self.time).await;
            resources::fold_registry(&mut self.snapshot, (request, asking), &registry);
        }
    }

    fn fold(&mut self, read: &Read, answer: ReadResponse, began: Timestamp) {
        let is_accepted = token_verdict::is_accepted(&answer);
        resources::fold(&mut self.snapshot, read, answer, began);
        if is_accepted {
            token_verdict::note_read(&mut self.snapshot, read);
        }
    }

    /// Returns the Cloudflare account ID of the read's first member. Account-owned tokens are verified at a path that
    /// contains this ID.
    fn account_of(&self, read: &Read) -> String {
        let member = read.members.first().and_then(|id| self.snapshot.members.get(id));
        member.and_then(account_id).unwrap_or_default().to_owned()
    }

    /// Sends a stage in chunks, so that the responses to thousands of patches are not all held at once.
    async fn send(&mut self, acts: Vec<Act>) {
        let (mut acts, was_detached) = (acts.into_iter().peekable(), self.detached.is_some());
        // After a split, both parts plan the remaining acts again.
        while acts.peek().is_some() && self.detached.is_some() == was_detached {
            self.exchange(acts.by_ref().take(SEND_CHUNK).map(Call::Write).collect()).await;
        }
    }

    /// Records the creation time of a new parent object immediately, because its children may be reconciled before this
    /// reconcile ends.
    fn record_creation_time(&self, act: &Act) {
        for id in act.parts.iter().map(|part| &part.member) {
            let created =
                self.snapshot.members.get(id).and_then(|member| member.progress.create.new_parent_at);
            if let Some(at) = created {
                let ago = Duration::try_from(self.now().duration_since(at)).unwrap_or_default();
                self.context.shared.lock().found(id, ago);
            }
        }
    }

    /// Returns the fingerprint that the member will have after the act's patch, if there is no concurrent write.
    fn expected(&self, act: &Act) -> Option<u64> {
        expected(&self.snapshot.members.get(&act.parts.first()?.member)?.object, act)
    }

    async fn finish(mut self) -> Vec<(MemberId, Requeue)> {
        self.report().await;
        let (slice, now) = (self.slice, self.now());
        if self.is_terminal {
            self.context.shared.metrics.reconcile_was_terminal(controller(&slice.unit));
        }
        let mut state = self.context.shared.lock();
        match self.detached {
            Some(members) => state.memories.keep_late(&slice.unit, members, self.snapshot.memory, now),
            None => state.remember(&slice.unit, self.snapshot.memory, now),
        }
        let known = BTreeSet::from_iter(self.left.iter().map(|(id, _)| id));
        let gone = Vec::from_iter(slice.members.keys().filter(|id| !known.contains(id)));
        self.left.splice(..0, gone.into_iter().map(|id| (id.clone(), Requeue::Forget)));
        self.left.retain(|(id, _)| !self.elsewhere.contains(id));
        self.left
    }

    /// Writes the status of the snapshot's members, and moves them to `left`.
    async fn report(&mut self) {
        let slice = self.slice;
        if self.time.is_over() {
            self.context.shared.metrics.reconcile_timed_out(controller(&slice.unit));
            self.time_out();
        }
        let mut reports = resources::report(&self.snapshot, self.now());
        reports.retain(|(id, _)| !self.elsewhere.contains(id));
        self.context.note_uncompared(&reports);
        self.is_terminal |= reports.iter().any(|(_, report)| report.reason == Some(Reason::TerminalError));
        let status_updates = self.status_updates(&mut reports);
        let failed = self.context.write_statuses(status_updates).await;
        // A member whose status was not written is reconciled again, which would repeat its notice.
        for (id, report) in reports.iter().filter(|(id, _)| !failed.contains_key(id)) {
            if let Some((member, notice)) = self.snapshot.members.get(id).zip(report.notice.as_ref()) {
                self.context.notify(member, notice);
            }
        }
        let mut state = self.context.shared.lock();
        for (id, report) in reports {
            let Some(member) = self.snapshot.members.get(&id) else { continue };
            state.note_deleted_record(member, &report);
            let version = member.object.metadata.resource_version.as_str();
            let next = match failed.get(&id) {
                None if report.next == NextCheck::Event => state.stale(&id, version, member.class),
                // No write succeeded, so an immediate retry would repeat this reconcile. Back off instead.
                None if matches!(report.next, NextCheck::Now(_)) && !self.moved => Requeue::Fault(None),
                None => settle(&mut state, &id, member, &report),
                Some(WriteError::Stale) => state.stale(&id, version, member.class),
                Some(WriteError::Gone) => Requeue::Forget,
                Some(error) => {
                    tracing::warn!(member = %id, %error, "cannot update the status; will retry");
                    Requeue::Fault(None)
                }
            };
            self.left.push((id, next));
        }
        self.snapshot.members.clear();
    }

    /// Sets a timeout error on the members that were interrupted. Members that had finished keep their result.
    fn time_out(&mut self) {
        let cut = resources::report(&self.snapshot, self.now())
            .into_iter()
            .filter(|(_, report)| matches!(report.next, NextCheck::Now(_)));
        for (id, _) in cut.collect::<Vec<_>>() {
            if let Some(member) = self.snapshot.members.get_mut(&id) {
                member.progress.deferred = false;
                member.progress.hold =
                    Some(Hold::new(Reason::APIError, TransportFailure::OutOfTime.to_string()));
            }
        }
    }

    fn status_updates(&self, reports: &mut [(MemberId, Report)]) -> Vec<StatusUpdate<'_>> {
        let status_update = |(id, report): &mut (MemberId, Report)| {
            let status = report.status.take()?;
            let member = self.snapshot.members.get(id)?;
            let event = report.event.take();
            Some(StatusUpdate { member: id.clone(), base: &member.object, status, event })
        };
        reports.iter_mut().filter_map(status_update).collect()
    }
}

fn account_id(member: &Member) -> Option<&str> {
    kinds::KINDS.iter().find(|kind| kind.secret.is_some())?.external_id(member.related.account.found()?)
}

/// Returns the fingerprint that `base` will have after the act's patch, if there is no concurrent write.
pub(crate) fn expected(base: &Resource, act: &Act) -> Option<u64> {
    let Request::Kubernetes(patch) = &act.request else { return None };
    object::patched(base, &patch.body).map(|object| object::fingerprint(&object))
}

/// Registers a patch with the caches before it is sent, because its watch event may arrive before the response.
pub(crate) fn expect_watch_event(context: &Context, act: &Act, expected: Option<u64>) {
    if let Request::Kubernetes(patch) = &act.request
        && let Target::Kind(kind) = patch.target
    {
        context.shared.writes(&MemberId { kind, key: patch.key.clone() }, expected);
    }
}

/// Updates the caches with the outcome of a patch. A claim on a Cloudflare object therefore takes effect with the
/// response, without waiting for the watch event.
pub(crate) fn note(context: &Context, act: &Act, outcome: &Outcome, expected: Option<u64>) {
    let Request::Kubernetes(patch) = &act.request else { return };
    match (patch.target, outcome) {
        _ if patch.verb == model::act::Verb::DryRunCreate => {}
        (Target::Kind(name) | Target::KindStatus(name), Outcome::Done(Reply::Kubernetes(object))) => {
            if let Some(kind) = kinds::kind(name) {
                context.shared.wrote(kind, object, expected);
            }
        }
        (Target::Secret, Outcome::Done(Reply::Kubernetes(object))) => {
            context.credentials.forget(&patch.key);
            context.shared.lock().wrote_secret(&patch.key, &object.metadata.resource_version);
            if patch.value.is_some() {
                context.shared.lock().wake_secret_readers(&patch.key);
            }
        }
        // The patch may still be applied, so keep expecting its watch event.
        (_, Outcome::Unknown(_)) => {}
        _ => expect_watch_event(context, act, None),
    }
}

fn settle(state: &mut State, id: &MemberId, member: &Member, report: &Report) -> Requeue {
    let again = Requeue::of(report.next, state.queue.timings());
    if again == Requeue::Unchanged {
        return again;
    }
    state.record_token_verdict(
        id,
        token_verdict::own_cred(member),
        token_verdict::verdict(member, report),
        again,
    )
}

#[cfg(test)]
mod tests;
