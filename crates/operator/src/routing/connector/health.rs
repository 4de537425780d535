//! Reports a connector that has no available Pod, that is behind its tunnel's configuration, or whose fields another
//! controller keeps changing.
//!
//! `routing::connector` decides these from the history that this module keeps between reconciles.

use std::time::Duration;

use model::{Event, Lookup};
use routing::connector::{Availability, Contention, Lag, LiveObjects, Location, Pods, Step, lag_warning};
use routing::index::TunnelSource;
use routing::reconcile::{Answers, Endpoint};
use routing::types::Notice;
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
        lag: Lag::default(),
        notice: None,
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

/// Returns whether a connector is behind the tunnel's configuration, and asks Cloudflare if that is due.
pub(super) async fn is_lagging(
    work: &mut ReconcileContext<'_>,
    source: &TunnelSource,
    tunnel: &str,
) -> Option<bool> {
    let is_due = match work.plan(|cx| cx.index.configuration_version(tunnel, cx.resources))? {
        Lookup::Found(version) => with(work, tunnel, |health, now| health.lag.begin_check(version, now)),
        Lookup::Missing => return Some(false),
        Lookup::Unread | Lookup::Unknown(_) => false,
    };
    if is_due {
        let mut answers = Answers::new(work.member.clone(), work.class);
        let read = |answers: &Answers| {
            Ok(answers
                .get(source, Endpoint::Connections(tunnel.to_owned()), "list the tunnel's connectors")?
                .cloned())
        };
        match work.resolve(&mut answers, read).await {
            Ok(Some(connectors)) => with(work, tunnel, |health, now| health.lag.observe(&connectors, now)),
            // The next read of the token reports a deleted tunnel.
            Ok(None) => {}
            Err(failure) => work.warn(&failure.message),
        }
    }
    with(work, tunnel, |health, _| health.lag.is_lagging())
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

/// Reports whether the connector has an available Pod and has applied the configuration: on its Event target and on its
/// routes. The metrics show only the former.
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
    let mut deployments = live.deployments.found().into_iter().flatten();
    let lag = deployments.find(|deployment| location.is_connector(deployment)).and_then(lag_warning);
    let notice = match is_available {
        Some(true) => lag.map(Notice::ConfigurationNotApplied),
        Some(false) | None => note.map(Notice::ConnectorUnavailable),
    };
    set_notice(work, tunnel, notice.clone());
    let before = with(work, tunnel, |health, _| std::mem::replace(&mut health.notice, notice.clone()));
    if let Some(notice) = notice
        && before.as_ref() != Some(&notice)
    {
        warn(
            work,
            about,
            &Event { normal: false, reason: notice.reason(), note: notice.to_string(), finding: None },
        );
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

/// Stores the Warning for the tunnel's routes.
fn set_notice(work: &ReconcileContext<'_>, tunnel: &str, notice: Option<Notice>) {
    work.plan(|cx| cx.index.set_connector_notice(tunnel, notice, cx.wakes));
}

/// Logs the Warning too, because the default tunnel has no Event target without `--controller-deployment-name`.
fn warn(work: &ReconcileContext<'_>, about: &EventTarget, event: &Event) {
    tracing::warn!(reason = event.reason.name(), "{}", event.note);
    if let Some((of, object)) = about {
        work.context.publish(of, object, event, false);
    }
}
