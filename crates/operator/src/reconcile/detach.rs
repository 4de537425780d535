//! Splits a reconcile whose calls for some members are slow, so that the rest of the unit does not wait for them.
//!
//! A copy of the reconcile treats the slow writes as having lost their response, finishes the other members and frees
//! the unit. The original waits for the responses and finishes the slow members. No call is abandoned, so a member's next
//! write cannot overtake its previous one.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::AssertUnwindSafe;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::error::TransportFailure;
use futures::FutureExt;
use futures::future::BoxFuture;
use kinds::table::Grouping;
use model::{MemberId, Outcome, ReadTarget, Request, UnitKey, Write};
use tokio::time::Instant;

use super::calls::{Answer, Call};
use super::{Reconcile, panicked};
use crate::limits::{DETACH_AFTER, DETACHED_MAX};
use crate::queue::Due;

/// Returns the members that a call concerns, or `None` if the whole unit must wait for it.
fn members_of(call: &Call) -> Option<Vec<MemberId>> {
    match call {
        Call::Read(read) => {
            matches!(read.what, ReadTarget::Detail(_) | ReadTarget::Losses).then(|| read.members.clone())
        }
        Call::Write(act) => {
            let is_own = matches!(act.request, Request::Cloudflare { .. })
                && !act.parts.iter().any(|part| matches!(part.write, Write::DeleteEntryPoint(_)));
            is_own.then(|| act.parts.iter().map(|part| part.member.clone()).collect())
        }
    }
}

impl<'c> Reconcile<'c> {
    /// Returns how long to wait for an answer before splitting, or `None` if this reconcile cannot be split.
    pub(super) fn patience(&self) -> Option<Duration> {
        let is_divisible = match self.slice.unit {
            UnitKey::Children { kind, .. } => kinds::kind(kind)?.grouping == Grouping::ParentList,
            // Only one rule at a time, or a slow API would make all writes to the ruleset overlap.
            UnitKey::Phase { .. } => self.elsewhere.is_empty(),
            UnitKey::Object(_) | UnitKey::Projection { .. } => false,
        };
        (is_divisible && self.detached.is_none() && self.context.effects.overlay().is_none())
            .then(|| self.context.shared.lock().queue.timings().pause(DETACH_AFTER))
    }

    /// Detaches the members whose calls have no answer yet. Returns them, and the reconcile of the others.
    pub(super) fn split(
        &self,
        calls: &[Call],
        answers: &BTreeMap<usize, Answer<'_>>,
    ) -> Option<(BTreeSet<MemberId>, BoxFuture<'c, ()>)> {
        let open: Vec<&Call> =
            (0..calls.len()).filter(|at| !answers.contains_key(at)).map(|at| &calls[at]).collect();
        let slow: Vec<_> = open.iter().copied().map(members_of).collect::<Option<_>>()?;
        let slow = BTreeSet::from_iter(slow.concat());
        if slow.len() > DETACHED_MAX || self.has_backlog {
            return None;
        }
        let mut rest = Self {
            snapshot: self.snapshot.clone(),
            tokens: self.tokens.clone(),
            time: self.context.timer(self.slice.unit.clone(), self.time.left()),
            left: self.left.clone(),
            elsewhere: self.elsewhere.clone(),
            detached: None,
            list: None,
            guard_reads: self.guard_reads.clone(),
            ..*self
        };
        answers.values().for_each(|answer| rest.apply(answer.clone()));
        for call in open {
            if let Call::Write(act) = call {
                rest.apply(Answer::Write(act, Outcome::Unknown(TransportFailure::Reset), self.now()));
            }
        }
        rest.leave(slow.clone());
        self.context.shared.lock().queue.detach(&self.slice.unit, &slow);
        Some((slow, rest.run_rest().boxed()))
    }

    async fn run_rest(mut self) {
        let (context, slice, elsewhere) = (self.context, self.slice, self.elsewhere.clone());
        let rest = AssertUnwindSafe(async move {
            self.rounds().await;
            self.finish().await
        });
        let mut again = rest.catch_unwind().await.unwrap_or_else(|_| panicked(context, slice));
        again.retain(|(id, _)| !elsewhere.contains(id));
        context.shared.lock().queue.finish(&slice.unit, again, Instant::now());
        context.shared.notify();
    }

    /// Restricts the reconcile to the detached members, after their answers have arrived.
    pub(super) fn keep_only(&mut self, slow: BTreeSet<MemberId>) {
        self.leave(self.slice.members.keys().filter(|id| !slow.contains(*id)).cloned().collect());
        self.detached = Some(slow);
        if matches!(self.slice.unit, UnitKey::Phase { .. }) {
            // The neighbours may have changed, so the order is checked by the next reconcile of the whole phase.
            for member in self.snapshot.members.values_mut() {
                member.progress.deferred |= member.progress.hold.is_none();
            }
        }
    }

    /// Adds a phase's detached rule to the snapshot, so that the others are ordered around it.
    pub(super) fn add_detached_rules(&mut self, detached: BTreeSet<MemberId>) {
        if detached.is_empty() || !matches!(self.slice.unit, UnitKey::Phase { .. }) {
            return;
        }
        let mut own = std::mem::take(&mut self.snapshot.members);
        let due = Due { class: Class::Drift, asked: Instant::now(), is_joined: true };
        self.take_members(detached.iter().map(|id| (id, &due)));
        self.snapshot.members.append(&mut own);
        self.leave(detached);
    }

    /// Leaves these members to another reconcile.
    fn leave(&mut self, members: BTreeSet<MemberId>) {
        for (id, member) in &mut self.snapshot.members {
            member.progress.deferred |= members.contains(id);
        }
        self.elsewhere.extend(members);
    }
}
