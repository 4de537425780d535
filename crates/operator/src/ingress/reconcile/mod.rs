//! Runs one reconcile of the Ingress controller: dispatches the queued unit to its module and decides when to requeue
//! it.

mod audit;
pub(crate) mod batches;
pub(crate) mod context;
pub(crate) mod records;
pub(crate) mod rules;
pub(crate) mod status;
pub(crate) mod tunnel;
pub(crate) mod zones;

use std::time::Duration;

use cf_api::budget::Class;
use plan::limits::{CREATE_COMPLETES_WITHIN, READS_MAY_LAG};
use plan::model::unit::Projection;
use plan::{MemberId, UnitKey};
use tokio::time::Instant;

use self::context::{ReconcileContext, ReconcileError};
use super::connector;
use super::index::tunnels::ManagedTunnel;
use crate::queue::{Requeue, Slice};
use crate::reconcile::Context;

/// Reconciles one unit. Does nothing if the Ingress controller is disabled.
pub async fn run(context: &Context, slice: &Slice) -> Vec<(MemberId, Requeue)> {
    let again = match &slice.unit {
        UnitKey::Projection { of, place } => {
            let class = slice.members.values().map(|due| due.class).min().unwrap_or(Class::User);
            match ReconcileContext::begin(context, of.member(place.clone()), class) {
                Some(mut work) => {
                    let began = Instant::now();
                    let again = one(&mut work, *of).await;
                    after_unanswered(&work, *of, began, again)
                }
                None => Requeue::Forget,
            }
        }
        UnitKey::Object(_) | UnitKey::Children { .. } | UnitKey::Phase { .. } => Requeue::Forget,
    };
    slice.members.keys().map(|member| (member.clone(), again)).collect()
}

/// Schedules one more reconcile after a write that got no response. Such a write can take effect late and undo the work
/// of a later reconcile, so the state is checked again once that is no longer possible.
fn after_unanswered(work: &ReconcileContext<'_>, of: Projection, began: Instant, again: Requeue) -> Requeue {
    if !matches!(of, Projection::TunnelRules | Projection::HostRecords) || work.overlay().is_some() {
        return again;
    }
    let window = work.pause(CREATE_COMPLETES_WITHIN + READS_MAY_LAG);
    let until = work.index(|index, queue| {
        // The previous process may have exited with such a write in flight.
        let first = *index.first_reconcile.get_or_insert(began);
        let inherited = index.served.values().any(ManagedTunnel::is_inherited).then_some(first);
        let sent = index.unanswered.get(&work.member).copied().max(inherited);
        let until = sent.map(|sent| sent + window).filter(|until| began < *until && again != Requeue::Forget);
        let mut has_ended = until.is_none() && index.unanswered.remove(&work.member).is_some();
        if of == Projection::HostRecords
            && let Some(seen) = index.records.get_mut(&work.member.key.name)
            && (until.is_none() || first + window <= began)
        {
            has_ended |= std::mem::take(&mut seen.may_inherit_a_write);
        }
        if has_ended {
            index.wake_unreferenced_tunnels(queue);
            index.wake_ingresses([], queue);
        }
        until
    });
    let Some(until) = until.flatten() else { return again };
    let left = until.saturating_duration_since(Instant::now());
    match again {
        Requeue::Settled => Requeue::After(left, Class::Drift),
        Requeue::After(pause, class) => Requeue::After(pause.min(left), class),
        again => again,
    }
}

async fn one(work: &mut ReconcileContext<'_>, of: Projection) -> Requeue {
    if of != Projection::IngressTunnel && !work.context.old_lease.may_send() {
        // Acquiring the Lease queues the tunnels, which in turn queue this unit.
        return Requeue::OnChange;
    }
    let is_told = matches!(of, Projection::IngressTunnel | Projection::IngressObject);
    if !is_told && work.index(|index, _| index.rival.is_some()) == Some(true) {
        return Requeue::After(work.pause(PREDECESSOR_RECHECK), Class::Retry);
    }
    let done: Result<Requeue, ReconcileError> = match of {
        Projection::IngressTunnel => tunnel::run(work).await,
        Projection::HostZones => zones::run(work).await,
        Projection::TunnelRules => rules::run(work).await,
        Projection::HostRecords => records::run(work).await,
        Projection::IngressObject => status::run(work).await,
        Projection::Connector => connector::run(work).await,
    };
    if let Some(overlay) = work.overlay() {
        let failure = done.as_ref().err().map(|failure| failure.message.clone());
        overlay.predicted(|predicted| match failure {
            Some(failure) => predicted.reconcile_errors.insert(work.member.clone(), failure),
            None => predicted.reconcile_errors.remove(&work.member),
        });
    }
    done.unwrap_or_else(|failure| {
        tracing::warn!(unit = of.name(), place = %work.member.key, "{}", failure.message);
        match failure.again {
            Requeue::After(pause, class) => Requeue::After(work.pause(pause), class),
            again => again,
        }
    })
}

/// The interval between checks for whether STRRL's ingress controller has stopped.
pub(super) const PREDECESSOR_RECHECK: Duration = Duration::from_secs(10);
