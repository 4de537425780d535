//! Reports a connector that has no available Pod, or whose fields another controller keeps changing.
//!
//! `plan::connector` decides both from the history that this module keeps between reconciles.

use std::time::Duration;

use kinds::Reason;
use plan::Event;
use plan::connector::{Availability, Contention, LiveObjects, Location, Pods, Step};
use plan::routing::model::notice::Notice;
use tokio::time::Instant;

use super::EventTarget;
use crate::routing::context::ReconcileContext;
use crate::state::connector::Health;

/// Runs a closure on a connector's history, with the current time.
fn with<T>(work: &ReconcileContext<'_>, tunnel: &str, look: impl FnOnce(&mut Health, Duration) -> T) -> T {
    let mut state = work.context.shared.lock();
    let health = state.connectors.health.entry(tunnel.to_owned()).or_insert_with(|| Health {
        start: Instant::now(),
        availability: Availability::default(),
        contention: Contention::default(),
        exported: None,
    });
    let now = health.start.elapsed();
    health.contention.advance(now);
    look(health, now)
}

/// Returns the connector's recent restores.
pub(crate) fn contention(work: &ReconcileContext<'_>, tunnel: &str) -> Contention {
    with(work, tunnel, |health, _| health.contention.clone())
}

/// Records a step that succeeded, and warns if it restored a field once too often.
pub(super) fn sent(work: &ReconcileContext<'_>, tunnel: &str, step: &Step, about: &EventTarget) {
    let Step::Apply(apply) = step else { return };
    if let Some(event) = with(work, tunnel, |health, _| health.contention.applied(apply)) {
        warn(work, about, &event);
    }
}

/// The last state of a connector that a reconcile read.
pub(super) struct Observed {
    pub(super) location: Location,
    pub(super) live: LiveObjects,
    pub(super) about: EventTarget,
}

/// Reports whether the connector has an available Pod: in the metrics, on its Event target and on its routes.
pub(super) fn report(
    work: &ReconcileContext<'_>,
    tunnel: &str,
    Observed { location, live, about }: &Observed,
    pods: Pods,
    blocked: Option<&str>,
) {
    let label = location.deployment().to_string();
    let note = with(work, tunnel, |health, now| {
        health.exported = Some(label.clone());
        health.availability.observe(location, live, pods, blocked, now)
    });
    let is_available = with(work, tunnel, |health, _| health.availability.is_available());
    work.plan(|cx| cx.index.set_connector_available(tunnel, is_available, cx.resources, cx.wakes));
    work.metrics().connector(label, Some(note.is_some()));
    let is_news = set_notice(work, tunnel, note.clone().map(Notice::ConnectorUnavailable));
    if let Some(note) = note.filter(|_| is_news) {
        warn(work, about, &Event { normal: false, reason: Reason::ConnectorUnavailable, note });
    }
}

/// Drops the history, the metric and the Warning of a connector that kflare does not run.
pub(super) fn forget(work: &ReconcileContext<'_>, tunnel: &str) {
    let health = work.context.shared.lock().connectors.health.remove(tunnel);
    if let Some(label) = health.and_then(|health| health.exported) {
        work.metrics().connector(label, None);
    }
    set_notice(work, tunnel, None);
}

/// Stores the Warning for the tunnel's routes, and returns whether it changed.
fn set_notice(work: &ReconcileContext<'_>, tunnel: &str, notice: Option<Notice>) -> bool {
    work.plan(|cx| cx.index.set_connector_notice(tunnel, notice, cx.wakes)) == Some(true)
}

/// Logs the Warning too, because the default tunnel has no Event target without `--controller-deployment-name`.
fn warn(work: &ReconcileContext<'_>, about: &EventTarget, event: &Event) {
    tracing::warn!(reason = event.reason.name(), "{}", event.note);
    if let Some((of, object)) = about {
        work.context.publish(of, object, event, false);
    }
}
