//! The operator's timeouts, backoffs and intervals, collected in [`Timings`] so that real-time tests can scale them
//! together.
//!
//! Durations that depend on Cloudflare's behaviour, or that are used to prove ownership of an object, are in
//! `model::limits` and `cf_api::limits`.

pub mod deadline;
pub mod jitter;
pub mod watchdog;

use std::time::Duration;

/// The operator's timeouts, backoffs and intervals. [`Timings::default`] has the production values.
#[derive(Clone, Debug, PartialEq)]
pub struct Timings {
    /// The initial backoff after a member fails. It doubles with each consecutive failure.
    pub backoff_first: Duration,
    /// The maximum backoff of a failing member.
    pub backoff_max: Duration,
    /// The initial batching delay (hold-off) between two reconciles of a batched unit. It doubles under load.
    pub hold_off_first: Duration,
    /// The maximum batching delay.
    pub hold_off_max: Duration,
    /// The fallback poll interval for a member that is waiting for a watch event.
    pub wait_poll: Duration,
    /// The interval at which every object is reconciled even if nothing changed.
    pub resync: Duration,
    /// The initial backoff before a failed watch or list is retried.
    pub watch_backoff_first: Duration,
    /// The maximum backoff of a watch or list (client-go: 30 s).
    pub watch_backoff_max: Duration,
    /// The server-side timeout of a watch. This is kube's default, just below the API server's own minimum of 5 min.
    pub watch_timeout: Duration,
    /// The maximum time that reconciles wait at startup for caches that cannot sync because a kind is missing or
    /// forbidden.
    pub sync_grace: Duration,
    /// The timeout of a Cloudflare request, from the first byte sent to the last byte received.
    pub cloudflare_request: Duration,
    /// The timeout of a Kubernetes request. The API server itself gives up after a minute.
    pub kubernetes_request: Duration,
    /// The timeout of a status patch. It also applies after the reconcile has timed out.
    pub status_write: Duration,
    /// The time that other candidates wait before taking over a Lease that is not being renewed (client-go: 15 s).
    pub lease_duration: Duration,
    /// The time after which a leader that cannot renew its Lease gives up leadership (client-go: 10 s).
    pub lease_renew_deadline: Duration,
    /// The interval between attempts to acquire or renew the Lease (client-go: 2 s).
    pub lease_retry: Duration,
    /// The time that running reconciles get to finish at shutdown: Kubernetes' default grace period of 30 s, minus 5 s.
    pub drain: Duration,
    /// The time for which a kind must return 404 before it is treated as having no objects. An API server that is
    /// starting, or has not loaded a CRD yet, catches up within seconds.
    pub missing_crd_after: Duration,
    /// The interval between estimates of the request cost of drift checks. An estimate visits every object, and its
    /// result changes slowly.
    pub drift_watch: Duration,
    /// The number of real seconds per second of the engines' time. They always work with unscaled durations, so their
    /// requeue delays and the ages passed to it are converted with this factor.
    pub pace: f64,
}

impl Default for Timings {
    fn default() -> Self {
        let s = Duration::from_secs;
        Self {
            backoff_first: s(1),
            backoff_max: s(300),
            hold_off_first: s(1),
            hold_off_max: s(10),
            wait_poll: s(60),
            resync: s(36_000),
            watch_backoff_first: s(1),
            watch_backoff_max: s(30),
            watch_timeout: s(290),
            sync_grace: s(30),
            cloudflare_request: s(120),
            kubernetes_request: s(60),
            status_write: s(30),
            lease_duration: s(15),
            lease_renew_deadline: s(10),
            lease_retry: s(2),
            drain: s(25),
            missing_crd_after: s(60),
            drift_watch: s(60),
            pace: 1.0,
        }
    }
}

impl Timings {
    /// Multiplies all durations by `factor`. Timeouts for other processes have a lower bound, because those processes
    /// do not get faster.
    #[must_use]
    pub fn scaled(&self, factor: f64) -> Self {
        let s = |duration: Duration| duration.mul_f64(factor);
        let floored = |duration: Duration, floor: Duration| s(duration).max(floor.min(duration));
        // Destructured, so that a new field cannot be forgotten.
        let Self {
            backoff_first,
            backoff_max,
            hold_off_first,
            hold_off_max,
            wait_poll,
            resync,
            watch_backoff_first,
            watch_backoff_max,
            watch_timeout,
            sync_grace,
            cloudflare_request,
            kubernetes_request,
            status_write,
            lease_duration,
            lease_renew_deadline,
            lease_retry,
            drain,
            missing_crd_after,
            drift_watch,
            pace,
        } = self.clone();
        Self {
            backoff_first: s(backoff_first),
            backoff_max: s(backoff_max),
            hold_off_first: s(hold_off_first),
            hold_off_max: s(hold_off_max),
            wait_poll: floored(wait_poll, POLL_FLOOR),
            resync: s(resync),
            watch_backoff_first: s(watch_backoff_first),
            watch_backoff_max: s(watch_backoff_max),
            watch_timeout: floored(watch_timeout, KUBERNETES_TIMEOUT_FLOOR),
            sync_grace: floored(sync_grace, KUBERNETES_TIMEOUT_FLOOR),
            cloudflare_request: floored(cloudflare_request, CLOUDFLARE_TIMEOUT_FLOOR),
            kubernetes_request: floored(kubernetes_request, KUBERNETES_TIMEOUT_FLOOR),
            status_write: floored(status_write, KUBERNETES_TIMEOUT_FLOOR),
            lease_duration: floored(lease_duration, LEASE_FLOOR),
            lease_renew_deadline: floored(lease_renew_deadline, LEASE_FLOOR * 2 / 3),
            lease_retry: floored(lease_retry, LEASE_FLOOR / 15),
            drain: floored(drain, KUBERNETES_TIMEOUT_FLOOR),
            missing_crd_after: floored(missing_crd_after, POLL_FLOOR),
            drift_watch: s(drift_watch),
            pace: pace * factor,
        }
    }

    /// Scales a delay requested by an engine. The lower bound leaves the operator idle long enough for a test to observe
    /// it.
    #[must_use]
    pub fn pause(&self, said: Duration) -> Duration {
        said.mul_f64(self.pace).max(POLL_FLOOR.min(said))
    }

    /// Converts a real age to the engines' unscaled time.
    #[must_use]
    pub fn age(&self, real: Duration) -> Duration {
        Duration::try_from_secs_f64(real.as_secs_f64() / self.pace).unwrap_or(Duration::MAX)
    }
}

/// The minimum scaled timeout for Kubernetes: the time an API server on a busy machine may need to respond or start a
/// watch.
const KUBERNETES_TIMEOUT_FLOOR: Duration = Duration::from_secs(5);

/// The minimum scaled poll interval. A test that waits for the operator to be idle needs a gap between polls.
const POLL_FLOOR: Duration = Duration::from_secs(1);

/// The minimum scaled timeout for Cloudflare: the time a sandbox on the same machine may need to respond.
const CLOUDFLARE_TIMEOUT_FLOOR: Duration = Duration::from_secs(2);

/// The minimum scaled Lease duration. A Lease stores whole seconds, and a renewal can take two requests. The other
/// Lease timings get lower bounds proportional to this one.
const LEASE_FLOOR: Duration = Duration::from_secs(3);

/// Returns the exponential backoff after `failures` consecutive failures, capped at `max` and without jitter.
#[must_use]
pub fn doubled(first: Duration, max: Duration, failures: u32) -> Duration {
    let doublings = failures.saturating_sub(1).min(crate::limits::DOUBLINGS_MAX);
    first.saturating_mul(1 << doublings).min(max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_factor_shortens_our_own_pauses_and_leaves_others_time_to_answer() {
        let whole = Timings::default();
        assert_eq!(whole.scaled(1.0), whole);
        let short = whole.scaled(0.01);
        assert_eq!(short.backoff_first, Duration::from_millis(10));
        assert_eq!(short.resync, Duration::from_secs(360));
        assert_eq!(short.kubernetes_request, Duration::from_secs(5));
        assert_eq!((short.lease_duration, short.lease_renew_deadline), (LEASE_FLOOR, Duration::from_secs(2)));
        assert!(short.lease_retry * 4 < short.lease_renew_deadline);
        assert_eq!(short.scaled(0.5).pause(Duration::from_secs(600)), Duration::from_secs(3));
        assert_eq!(short.age(Duration::from_secs(2)), Duration::from_secs(200));
    }
}
