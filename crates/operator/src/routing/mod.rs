//! The I/O of routing, which serves routes through Cloudflare tunnels.
//!
//! `routing::reconcile` decides every step. [`run`] performs them: `gather` answers the reads, and `context` sends
//! the writes and publishes the results. [`run_connector`] runs cloudflared.

pub(crate) mod connector;
mod context;
mod detach;
mod gather;
pub mod predecessor;
#[cfg(test)]
mod tests;

use cf_api::budget::Class;
use model::{MemberId, NextCheck, Projection, UnitKey};
use routing::reconcile::{NextStep, Reconcile, postponement};

use self::context::ReconcileContext;
use crate::queue::{Requeue, Slice};
use crate::reconcile::Context;

/// Reconciles a tunnel, its rules, a zone's records or a route. Does nothing if routing is disabled.
pub async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let (mut next, mut detached) = (None, None);
    if let Some((of, mut work)) = begin(context, slice) {
        next = rounds(&mut work, of, &mut detached).await;
    }
    detached.map(|name| (name, Requeue::Forget)).into_iter().chain(requeue(context, slice, next)).collect()
}

/// Reconciles the cloudflared of a tunnel. Does nothing if routing is disabled.
pub async fn run_connector(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let Some((of, mut work)) = begin(context, slice) else { return requeue(context, slice, None) };
    let mut next = work.plan(|cx| postponement(of, cx)).flatten();
    if next.is_none() {
        let done = connector::run(&mut work).await.inspect_err(|error| work.warn(&error.message));
        next = Some(done.unwrap_or_else(|error| error.again));
    }
    requeue(context, slice, next)
}

fn begin<'c>(context: &'c Context, slice: &Slice) -> Option<(Projection, ReconcileContext<'c>)> {
    let UnitKey::Projection { of, place } = &slice.unit else { return None };
    let class = slice.members.values().map(|due| due.class).min().unwrap_or(Class::User);
    Some((*of, ReconcileContext::begin(context, of.member(place.clone()), class)?))
}

fn requeue(context: &Context, slice: &Slice, next: Option<NextCheck>) -> Vec<(MemberId, Requeue)> {
    let again = Requeue::of(next.unwrap_or(NextCheck::Forget), context.shared.lock().queue.timings());
    slice.members.keys().map(|member| (member.clone(), again)).collect()
}

async fn rounds(
    work: &mut ReconcileContext<'_>,
    of: Projection,
    detached: &mut Option<MemberId>,
) -> Option<NextCheck> {
    let time = (work.context.clock)();
    let mut reconcile = work.plan(|cx| Reconcile::begin(of, &work.member.key, work.class, time, cx))?;
    loop {
        match work.plan(|cx| reconcile.decide(cx))? {
            NextStep::Read(query) => reconcile.observed.fold(work.read(query).await),
            NextStep::Send(act) => {
                let outcome = detach::send(work, of, &act, &mut reconcile, detached).await;
                work.plan(|cx| reconcile.absorb(*act, outcome, cx))?;
            }
            NextStep::Done(result) => return work.plan(|cx| reconcile.report(result, cx)),
        }
    }
}
