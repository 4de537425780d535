//! Leader election with a Kubernetes Lease, following client-go's algorithm.
//!
//! kube has no leader election; docs/dev/design-decisions.md explains why no other crate is used. This module only
//! tracks whether this process is the leader, and the dispatcher acts on that. Cloudflare has no fencing tokens, so no
//! request is sent once another process could hold the Lease.
//!
//! # Guarantees
//! - Every update carries the resourceVersion from the last read or write, so one of two racing candidates gets a
//!   conflict.
//! - Another holder's Lease expires by the local monotonic clock, counted from when its last renewal was observed. The
//!   timestamps in the Lease are not used.
//! - [`Lease::may_send`] becomes false when no renewal succeeds within the renew deadline, and as soon as a read shows
//!   another holder.
//! - A process whose [`Watchdog`] reports a stuck task neither renews nor acquires the Lease.
//! - If the Lease is manually reassigned, cleared, shortened or deleted, a candidate still waits for the full lease
//!   duration, because the previous leader may not have noticed yet. The exception is a candidate that never saw the
//!   deleted Lease: it creates a new one and becomes leader immediately.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use k8s_openapi::api::coordination::v1::{Lease as LeaseObject, LeaseSpec};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, ObjectMeta};
use kube::api::PostParams;
use kube::{Api, Client};
use tokio::sync::watch;
use tokio::time::{Instant, timeout};

use crate::clock::Clock;
use crate::telemetry::error_chain::ErrorChain;
use crate::telemetry::escape::harmless;
use crate::telemetry::metrics::Metrics;
use crate::timings::watchdog::Watchdog;
use crate::timings::{Timings, jitter};

/// Jitter of the interval between attempts to become leader. For comparison, client-go waits 1 to 2.2 retry periods.
const SPREAD: f64 = 0.2;

/// The duration written to a released Lease, as in client-go. Even a candidate that ignores the empty holder waits only
/// this long.
const RELEASED_SECONDS: i32 = 1;

/// The Lease to compete for, and this process's identity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderConfig {
    /// The Lease's namespace.
    pub namespace: String,
    /// The Lease's name.
    pub name: &'static str,
    /// The holder identity: the pod name and a unique suffix. No two processes may ever use the same one.
    pub identity: String,
}

/// This process's state in the leader election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leadership {
    /// Another process is the leader, or there is no leader yet.
    Waiting,
    /// This process is the leader until at least the given instant.
    Leading(Instant),
    /// This process has lost leadership and must exit.
    Lost,
}

/// A handle for checking whether this process is the leader and may therefore write.
#[derive(Clone, Debug)]
pub struct Lease(Option<watch::Receiver<Leadership>>);

impl Lease {
    /// Returns a handle that always allows writes, for running without leader election.
    #[must_use]
    pub const fn unneeded() -> Self {
        Self(None)
    }

    /// Returns a handle that follows the given election.
    #[must_use]
    pub const fn of(leadership: watch::Receiver<Leadership>) -> Self {
        Self(Some(leadership))
    }

    /// Returns true while no other process can hold the Lease.
    #[must_use]
    pub fn may_send(&self) -> bool {
        match &self.0 {
            None => true,
            Some(leadership) => {
                matches!(*leadership.borrow(), Leadership::Leading(until) if Instant::now() < until)
            }
        }
    }

    /// Completes when this process is the leader.
    pub async fn won(&self) {
        self.reaches(|state| matches!(state, Leadership::Leading(_))).await;
    }

    /// Completes when this process has lost leadership.
    pub async fn lost(&self) {
        self.reaches(|state| *state == Leadership::Lost).await;
    }

    async fn reaches(&self, mut wanted: impl FnMut(&Leadership) -> bool) {
        let Some(leadership) = &self.0 else {
            // Without leader election, this process is always the leader.
            if !wanted(&Leadership::Leading(Instant::now())) {
                std::future::pending::<()>().await;
            }
            return;
        };
        if leadership.clone().wait_for(wanted).await.is_err() {
            // The candidate was dropped, so the state can never change again.
            std::future::pending::<()>().await;
        }
    }
}

/// The task that acquires and renews the Lease for this process.
pub struct Candidate {
    api: Api<LeaseObject>,
    config: LeaderConfig,
    timings: Timings,
    clock: Clock,
    seed: u64,
    metrics: Arc<Metrics>,
    told: watch::Sender<Leadership>,
    watchdog: Watchdog,
    observed: Option<Observed>,
    /// The Lease as returned by the last write. It is renewed without a read until another client modifies it.
    written: Option<LeaseObject>,
    /// Whether a write by this process may have made it the holder, and no other holder has been observed since.
    may_be_holder: bool,
    /// The other holder that was last logged.
    logged_holder: Option<String>,
    /// The holder from which this process has taken the Lease.
    replaced: Arc<OnceLock<String>>,
    /// A holder that is known to have stopped, so that its Lease need not expire first.
    stopped: Arc<OnceLock<String>>,
}

/// The outcome of an attempt to acquire or renew the Lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Attempt {
    Leads,
    /// Another process holds the Lease, or may still hold it.
    Held,
    /// This process cannot reconcile, so it has sent no request.
    Stuck,
    Failed,
}

struct Observed {
    version: Option<String>,
    at: Instant,
}

/// An error from an attempt to acquire or renew the Lease.
#[derive(Debug, thiserror::Error)]
enum TryError {
    #[error("cannot read the Lease")]
    Get(#[source] kube::Error),
    #[error("cannot write the Lease")]
    Write(#[source] kube::Error),
    #[error("another process holds the Lease")]
    Held,
    #[error("request timed out")]
    Timeout,
}

impl Candidate {
    /// Creates a candidate that publishes its election state on `told`.
    #[must_use]
    pub fn new(
        client: Client,
        config: LeaderConfig,
        timings: Timings,
        clock: Clock,
        seed: u64,
        metrics: Arc<Metrics>,
        told: watch::Sender<Leadership>,
    ) -> Self {
        let api = Api::namespaced(client, &config.namespace);
        Self {
            api,
            config,
            timings,
            clock,
            seed,
            metrics,
            told,
            watchdog: Watchdog::default(),
            observed: None,
            written: None,
            may_be_holder: false,
            logged_holder: None,
            replaced: Arc::default(),
            stopped: Arc::default(),
        }
    }

    /// Leaves the Lease to other processes while the watchdog reports a stuck task.
    #[must_use]
    pub fn with_watchdog(self, watchdog: Watchdog) -> Self {
        Self { watchdog, ..self }
    }

    /// Records there the holder from which it takes the Lease.
    #[must_use]
    pub fn recording_replaced(self, replaced: Arc<OnceLock<String>>) -> Self {
        Self { replaced, ..self }
    }

    /// Takes the Lease at once from this holder. A process writes nothing after it has lost kflare's own Lease.
    #[must_use]
    pub fn without_waiting_for(self, stopped: Arc<OnceLock<String>>) -> Self {
        Self { stopped, ..self }
    }

    /// Acquires the Lease and keeps renewing it. Returns when leadership is lost.
    pub async fn run(mut self) {
        let mut tries = 0;
        while self.attempt(self.timings.lease_renew_deadline).await != Attempt::Leads {
            tries += 1;
            let pause = self.timings.lease_retry.mul_f64(1.0 + SPREAD);
            tokio::time::sleep(jitter::spread(pause, SPREAD, self.seed, &self.config.identity, tries)).await;
        }
        tracing::info!(identity = %self.config.identity, "leading");
        self.metrics.leads(self.config.name, true);
        let mut why = "lost leadership: the Lease could not be renewed";
        loop {
            tokio::time::sleep(self.timings.lease_retry).await;
            let until = match *self.told.borrow() {
                Leadership::Leading(until) => until,
                Leadership::Waiting | Leadership::Lost => break,
            };
            let left = until.saturating_duration_since(Instant::now());
            match self.attempt(left).await {
                Attempt::Leads => {}
                // The new holder may already be acting as leader, so stop without waiting for the renew deadline.
                Attempt::Held => {
                    why = "lost leadership: the Lease has another holder";
                    break;
                }
                Attempt::Stuck => {
                    why = "gave up leadership: one task has blocked all others for minutes, which is a bug";
                    break;
                }
                Attempt::Failed if Instant::now() + self.timings.lease_retry >= until => break,
                Attempt::Failed => {}
            }
        }
        tracing::error!(identity = %self.config.identity, "{why}");
        self.metrics.leads(self.config.name, false);
        self.told.send_replace(Leadership::Lost);
    }

    /// Makes one attempt, with timeout `limit`, and publishes the new state on success.
    ///
    /// Leadership is counted from before the request, while other candidates count from after it. It ends at the renew
    /// deadline, which leaves the rest of the lease duration as a safety margin.
    async fn attempt(&mut self, limit: Duration) -> Attempt {
        if self.watchdog.is_stuck() {
            return Attempt::Stuck;
        }
        let began = Instant::now();
        // As in client-go, a request that hangs must leave time for another attempt.
        let limit = limit.min(self.timings.lease_renew_deadline / 2);
        let tried = match timeout(limit, self.acquire_or_renew()).await {
            Ok(tried) => tried,
            Err(_) => Err(TryError::Timeout),
        };
        match tried {
            Ok(()) => {
                self.told.send_replace(Leadership::Leading(began + self.timings.lease_renew_deadline));
                Attempt::Leads
            }
            Err(TryError::Held) => Attempt::Held,
            Err(error) => {
                tracing::warn!(error = %ErrorChain(&error), "cannot acquire or renew the Lease");
                Attempt::Failed
            }
        }
    }

    async fn acquire_or_renew(&mut self) -> Result<(), TryError> {
        if let Some(written) = self.written.take() {
            match self.renew(written).await {
                // Another client has modified or deleted the Lease, so read it again.
                Err(TryError::Write(kube::Error::Api(status))) if [404, 409].contains(&status.code) => {}
                renewed => return renewed,
            }
        }
        let found = self.api.get_opt(self.config.name).await.map_err(TryError::Get)?;
        let now = MicroTime((self.clock)());
        let Some(lease) = found else {
            // If the Lease was deleted manually, the previous leader may not have noticed yet.
            if !self.leads() && self.observed.is_some() && !self.is_unchanged_for(self.timings.lease_duration)
            {
                return Err(TryError::Held);
            }
            self.may_be_holder = true;
            let metadata = ObjectMeta { name: Some(self.config.name.to_owned()), ..ObjectMeta::default() };
            let lease = LeaseObject { metadata, spec: Some(self.held_since(now, 0)) };
            let made = self.api.create(&PostParams::default(), &lease).await.map_err(TryError::Write)?;
            self.keep(made);
            return Ok(());
        };
        self.observe(&lease);
        let spec = lease.spec.clone().unwrap_or_default();
        let holder = spec.holder_identity.clone().unwrap_or_default();
        self.may_be_holder &= holder == self.config.identity;
        // A holder that was set or cleared by a manual edit counts as neither acquired nor released.
        let (is_ours, is_released) =
            (self.may_be_holder, is_released(&spec) || self.stopped.get() == Some(&holder));
        if !is_ours && !is_released && !self.has_expired(&spec) {
            if self.logged_holder.replace(holder.clone()).as_ref() != Some(&holder) {
                let (lease, holder) =
                    (format!("{}/{}", self.config.namespace, self.config.name), harmless(&holder));
                tracing::info!(lease, holder = &*holder, "another process holds the Lease; standing by");
            }
            return Err(TryError::Held);
        }
        if is_ours {
            return self.renew(lease).await;
        }
        let next = self.held_since(now, spec.lease_transitions.unwrap_or_default() + 1);
        self.replace(LeaseObject { spec: Some(next), ..lease }).await?;
        if !holder.is_empty() {
            self.replaced.get_or_init(|| holder);
        }
        Ok(())
    }

    /// Renews a Lease that this process holds.
    async fn renew(&mut self, lease: LeaseObject) -> Result<(), TryError> {
        let spec = lease.spec.unwrap_or_default();
        let now = MicroTime((self.clock)());
        let held = self.held_since(now, spec.lease_transitions.unwrap_or_default());
        let next = LeaseSpec { acquire_time: spec.acquire_time, ..held };
        self.replace(LeaseObject { spec: Some(next), ..lease }).await
    }

    /// Replaces the Lease. Fails with a conflict unless it still has the resourceVersion of `wanted`.
    async fn replace(&mut self, wanted: LeaseObject) -> Result<(), TryError> {
        self.may_be_holder = true;
        let written = self.api.replace(self.config.name, &PostParams::default(), &wanted).await;
        self.keep(written.map_err(TryError::Write)?);
        Ok(())
    }

    fn keep(&mut self, written: LeaseObject) {
        self.observe(&written);
        self.written = Some(written);
    }

    fn held_since(&self, now: MicroTime, transitions: i32) -> LeaseSpec {
        let seconds = self.timings.lease_duration.as_secs().max(1);
        LeaseSpec {
            holder_identity: Some(self.config.identity.clone()),
            lease_duration_seconds: Some(i32::try_from(seconds).unwrap_or(i32::MAX)),
            acquire_time: Some(now.clone()),
            renew_time: Some(now),
            lease_transitions: Some(transitions),
            ..LeaseSpec::default()
        }
    }

    fn observe(&mut self, lease: &LeaseObject) {
        // Compare resourceVersions, not contents, so that renewals count even if the holder's clock is stuck.
        let known = self.observed.as_ref();
        if known.is_none_or(|known| known.version != lease.metadata.resource_version) {
            let version = lease.metadata.resource_version.clone();
            self.observed = Some(Observed { version, at: Instant::now() });
        }
    }

    fn has_expired(&self, spec: &LeaseSpec) -> bool {
        // Wait at least the configured lease duration, even if a manual edit has shortened the one in the Lease.
        let said = spec.lease_duration_seconds.and_then(|seconds| u64::try_from(seconds).ok());
        self.is_unchanged_for(Duration::from_secs(said.unwrap_or_default()).max(self.timings.lease_duration))
    }

    /// Returns true if no change to the Lease has been observed for `time`.
    fn is_unchanged_for(&self, time: Duration) -> bool {
        self.observed.as_ref().is_some_and(|observed| observed.at.elapsed() >= time)
    }

    fn leads(&self) -> bool {
        matches!(*self.told.borrow(), Leadership::Leading(_))
    }
}

/// Returns true if the holder released the Lease: the holder is empty and the duration is one second. An empty holder
/// alone may be a manual edit that the leader has not noticed.
fn is_released(spec: &LeaseSpec) -> bool {
    spec.holder_identity.as_deref().unwrap_or_default().is_empty()
        && spec.lease_duration_seconds == Some(RELEASED_SECONDS)
}

/// Releases the Lease, so that another replica need not wait for it to expire. Does nothing unless this process holds
/// it.
pub async fn release(client: Client, config: &LeaderConfig, clock: &Clock, limit: Duration) {
    let api: Api<LeaseObject> = Api::namespaced(client, &config.namespace);
    let released = timeout(limit, async {
        let Some(mut lease) = api.get_opt(config.name).await.map_err(TryError::Get)? else { return Ok(()) };
        let spec = lease.spec.get_or_insert_default();
        if spec.holder_identity.as_deref() != Some(&config.identity) {
            return Ok(());
        }
        spec.holder_identity = Some(String::new());
        spec.lease_duration_seconds = Some(RELEASED_SECONDS);
        spec.renew_time = Some(MicroTime(clock()));
        let written = api.replace(config.name, &PostParams::default(), &lease).await;
        written.map(|_| ()).map_err(TryError::Write)
    });
    match released.await {
        Ok(Ok(())) => {}
        Ok(Err(error)) => tracing::warn!(error = %ErrorChain(&error), "cannot release the Lease"),
        Err(_) => tracing::warn!("cannot release the Lease: request timed out"),
    }
}

#[cfg(test)]
mod tests;
