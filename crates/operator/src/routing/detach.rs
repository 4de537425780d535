//! Frees a zone's unit while one of its DNS writes is slow, so that other hosts and DNSRecords do not wait for it.

use std::collections::BTreeSet;
use std::pin::pin;

use model::{Act, MemberId, Outcome, Projection};
use routing::reconcile::Reconcile;
use tokio::time::{Instant, timeout};

use super::context::ReconcileContext;
use crate::limits::{DETACH_AFTER, DETACHED_MAX};
use crate::queue::Requeue;

/// Sends a write and waits for its outcome. If the unit goes on meanwhile, `detached` gets the name under which this
/// reconcile stays in the queue.
pub(super) async fn send(
    work: &ReconcileContext<'_>,
    of: Projection,
    act: &Act,
    reconcile: &mut Reconcile,
    detached: &mut Option<MemberId>,
) -> Outcome {
    let (shared, mut sent) = (&work.context.shared, pin!(work.send(of, act)));
    let patience = shared.lock().queue.timings().pause(DETACH_AFTER);
    while detached.is_none() && act.parts.len() <= DETACHED_MAX {
        let throttled = work.time.waited();
        if let Ok(outcome) = timeout(patience, &mut sent).await {
            return outcome;
        }
        if work.time.waited() > throttled {
            // The other hosts would wait for the same budget.
            continue;
        }
        *detached = work.plan(|cx| reconcile.detach(cx)).flatten();
        let Some(name) = detached.clone() else { break };
        let (unit, queue) = (of.unit(work.member.key.clone()), &mut shared.lock().queue);
        queue.detach(&unit, &BTreeSet::from([name]));
        queue.finish(&unit, vec![(work.member.clone(), Requeue::Now(work.class))], Instant::now());
    }
    // Parking also wakes the dispatcher.
    let _parked = detached.is_some().then(|| work.context.parked.park());
    sent.await
}
