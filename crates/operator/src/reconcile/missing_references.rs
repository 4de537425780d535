//! Delays the Warning about a missing reference. An apply has no order, so most such references resolve within seconds.
//!
//! The [`Publisher`] writes a Normal Event at once, and [`ReferenceWatch`] the Warning if the reference is still missing.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kinds::json::as_text;
use kinds::{Key, Kind, Reason, Resource};
use model::finding::Finding;
use model::{Event, Lookup, MemberId, RouteKey};
use routing::types::Watched;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;

use super::events::Publisher;
use crate::cache::object::{api_resource, watched_resource};
use crate::clock::Clock;
use crate::leader::Lease;
use crate::limits::{MISSING_REFERENCE_GRACE, MISSING_REFERENCE_HANDOVER};
use crate::state::{Shared, State};
use crate::timings::Timings;

/// Whether a resource with this reason waits for another resource, a Secret or a ConfigMap.
pub(super) fn is_missing_reference(reason: Reason) -> bool {
    let of_kind = |kind: &&Kind| {
        kind.references.iter().any(|reference| [reference.not_found, reference.not_ready].contains(&reason))
            || kind.inputs.iter().any(|input| [input.not_found, input.key_missing].contains(&reason))
    };
    match reason {
        Reason::SecretNotFound | Reason::TokenKeyMissing => true,
        // This one never becomes a Warning.
        Reason::IPListNotReady => false,
        _ => kinds::KINDS.iter().any(of_kind),
    }
}

/// What a delayed Warning is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Subject {
    /// The condition of a resource.
    Resource(MemberId),
    /// One problem of a route.
    Route(RouteKey, Box<Finding>),
}

impl Subject {
    /// Returns `None` unless the Event is a route's Warning about a missing reference.
    pub(crate) fn of_route(kind: &str, route: &Resource, event: &Event) -> Option<Self> {
        let finding = event.finding.as_ref().filter(|finding| !event.normal && finding.awaits_reference)?;
        let Key { namespace, name } = route.key();
        Some(Self::Route(RouteKey { namespace, name, kind: Watched::of(kind)?.kind }, finding.clone()))
    }
}

#[derive(Clone, Copy, Debug)]
struct Delay {
    since: Instant,
    /// Whether the Warning is news even if an equal Event exists.
    may_repeat: bool,
}

/// The subjects whose Warning is still to come.
#[derive(Debug, Default)]
pub(crate) struct DelayedWarnings {
    delays: std::sync::Mutex<BTreeMap<Subject, Delay>>,
    added: Notify,
}

impl DelayedWarnings {
    fn lock(&self) -> std::sync::MutexGuard<'_, BTreeMap<Subject, Delay>> {
        self.delays.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }

    pub(super) fn add(&self, subject: Subject, may_repeat: bool) {
        self.lock().insert(subject, Delay { since: Instant::now(), may_repeat });
        self.added.notify_one();
    }

    pub(crate) fn contains(&self, subject: &Subject) -> bool {
        self.lock().contains_key(subject)
    }

    /// Waits until some subjects have been delayed for `grace`, and takes them.
    async fn due(&self, grace: Duration) -> Vec<(Subject, Delay)> {
        let oldest = self.lock().values().map(|delay| delay.since).min();
        match oldest {
            // Waking a little late lets one pass take all that were added together.
            Some(oldest) => tokio::time::sleep_until(oldest + grace + grace / 100).await,
            None => self.added.notified().await,
        }
        self.lock().extract_if(.., |_, delay| delay.since.elapsed() >= grace).collect()
    }
}

/// The task that publishes the delayed Warnings.
pub(crate) struct ReferenceWatch {
    pub(crate) shared: Arc<Shared>,
    pub(crate) events: Publisher,
    pub(crate) timings: Timings,
    pub(crate) clock: Clock,
    /// Only the leader reports.
    pub(crate) lease: Lease,
}

impl ReferenceWatch {
    /// Runs until shutdown.
    pub(crate) async fn run(self, mut stopping: watch::Receiver<bool>) {
        tokio::select! {
            biased;
            _ = stopping.wait_for(|stopping| *stopping) => {}
            _ = futures::future::join(self.take_over(), self.warn_when_due()) => {}
        }
    }

    async fn warn_when_due(&self) {
        loop {
            let due = self.events.delayed.due(self.timings.pause(MISSING_REFERENCE_GRACE)).await;
            let state = self.shared.lock();
            for (subject, delay) in &due {
                self.warn(&state, subject, delay.may_repeat);
            }
        }
    }

    /// An earlier process may have stopped before a Warning was due. Routes need none of this, because each process
    /// publishes their Events again.
    async fn take_over(&self) {
        self.lease.won().await;
        let started = (self.clock)();
        loop {
            tokio::time::sleep(self.timings.pause(MISSING_REFERENCE_GRACE)).await;
            if self.shared.lock().is_synced() {
                break;
            }
        }
        let is_recent = |object: &Resource| {
            let since = object
                .condition()
                .and_then(|ready| as_text(&ready["lastTransitionTime"]).parse::<Timestamp>().ok());
            since.is_some_and(|since| {
                started.duration_since(since).unsigned_abs() < MISSING_REFERENCE_HANDOVER
            })
        };
        let state = self.shared.lock();
        for member in state.cache.kinds().flat_map(|kind| state.cache.all(kind.name)) {
            let is_inherited = state.cache.get(member.kind, &member.key).found().is_some_and(is_recent);
            let subject = Subject::Resource(member);
            if is_inherited && !self.events.delayed.contains(&subject) {
                self.warn(&state, &subject, false);
            }
        }
    }

    /// Publishes the Warning if the reference is still missing.
    fn warn(&self, state: &State, subject: &Subject, may_repeat: bool) -> Option<()> {
        if !self.lease.may_send() {
            return None;
        }
        match subject {
            Subject::Resource(member) => {
                let Lookup::Found(object) = state.cache.get(member.kind, &member.key) else { return None };
                let ready = object.condition()?;
                let reason = Reason::named(as_text(&ready["reason"]))
                    .filter(|reason| is_missing_reference(*reason))?;
                let event = Event {
                    normal: false,
                    reason,
                    note: as_text(&ready["message"]).to_owned(),
                    finding: None,
                };
                // The message may have changed since an earlier process warned.
                let since = as_text(&ready["lastTransitionTime"]);
                self.events.publish_once(&api_resource(kinds::kind(member.kind)?), &object, &event, since);
            }
            Subject::Route(key, finding) => {
                let index = state.routing.as_ref()?;
                let mut events = index
                    .standing_events_of(key)
                    .iter()
                    .filter(|event| event.finding.as_ref() == Some(finding))
                    .peekable();
                events.peek()?;
                let (of, route) =
                    (watched_resource(Watched::of(key.kind)?), index.object(key.kind, &key.member().key)?);
                events.for_each(|event| self.events.publish_builtin(&of, &route, event, may_repeat));
            }
        }
        Some(())
    }
}
