//! The I/O of routing, which serves routes through Cloudflare tunnels.
//!
//! `plan::routing::reconcile` decides every step. [`run`] performs them: `gather` answers the reads, and `context` sends
//! the writes and publishes the results. `connector` runs cloudflared.

pub(crate) mod connector;
mod context;
mod detach;
mod gather;
pub mod predecessor;
#[cfg(test)]
mod tests;

use cf_api::budget::Class;
use plan::NextCheck;
use plan::model::{MemberId, Projection, UnitKey};
use plan::routing::reconcile::{NextStep, Reconcile};

use self::context::ReconcileContext;
use crate::queue::{Requeue, Slice};
use crate::reconcile::Context;

/// Reconciles one unit. Does nothing if routing is disabled.
pub async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let class = slice.members.values().map(|due| due.class).min().unwrap_or(Class::User);
    let (mut next, mut detached) = (None, None);
    if let UnitKey::Projection { of, place } = &slice.unit
        && let Some(mut work) = ReconcileContext::begin(context, of.member(place.clone()), class)
    {
        next = rounds(&mut work, *of, &mut detached).await;
    }
    let again = Requeue::of(next.unwrap_or(NextCheck::Forget), context.shared.lock().queue.timings());
    let members = slice.members.keys().map(|member| (member.clone(), again));
    detached.map(|name| (name, Requeue::Forget)).into_iter().chain(members).collect()
}

async fn rounds(
    work: &mut ReconcileContext<'_>,
    of: Projection,
    detached: &mut Option<MemberId>,
) -> Option<NextCheck> {
    let time = (work.context.clock)();
    let Some(mut reconcile) = work.plan(|cx| Reconcile::begin(of, &work.member.key, work.class, time, cx))?
    else {
        let done = connector::run(work).await.inspect_err(|error| work.warn(&error.message));
        return Some(done.unwrap_or_else(|error| error.again));
    };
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
