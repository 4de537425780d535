//! The I/O of the Ingress controller, which exposes Ingresses through Cloudflare tunnels.
//!
//! `plan::routing::reconcile` decides every step. [`run`] performs them: `gather` answers the reads, and `context` sends
//! the writes and publishes the results. `connector` runs cloudflared.

mod connector;
mod context;
mod detach;
mod gather;
pub(crate) mod observer;
pub mod predecessor;
#[cfg(test)]
mod tests;

use cf_api::budget::Class;
use kube::core::{ApiResource, GroupVersionKind};
pub use plan::connector::ConnectorConfig;
use plan::model::unit::Projection;
pub use plan::routing::index::{Index, names_tunnels, zone_kind};
pub use plan::routing::preview::{LiveState, Routes, TunnelRoutes, UrlMatch};
use plan::routing::reconcile::{NextStep, Reconcile};
pub use plan::routing::source::Watched;
pub use plan::routing::{DefaultTunnel, DefaultTunnelAccess, RoutingConfig};
use plan::{MemberId, NextCheck, UnitKey};

pub(crate) use self::connector::objects::api_resource;
pub use self::connector::objects::api_resource as connector_resource;
pub use self::connector::watch::ConnectorWatch;
pub(crate) use self::connector::watch::Fingerprints;
use self::context::ReconcileContext;
use crate::queue::{Requeue, Slice};
use crate::reconcile::Context;

/// Reconciles one unit. Does nothing if the Ingress controller is disabled.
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

/// The group, version and plural name of a watched kind, for use with a dynamic `kube::Api`.
#[must_use]
pub fn watched_resource(of: Watched) -> ApiResource {
    let (group, version) = of.api_version.split_once('/').unwrap_or(("", of.api_version));
    ApiResource::from_gvk_with_plural(
        &GroupVersionKind::gvk(group, version, of.kind),
        &of.plural.to_lowercase(),
    )
}
