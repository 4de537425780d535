//! The clients, caches and settings that all reconciles share.

use std::sync::Arc;
use std::time::Duration;

use model::UnitKey;

use super::effects::Effects;
use super::guard_reads::GuardReads;
use super::registry::Registrar;
use super::send::Sender;
use crate::clock::Clock;
use crate::config::Portions;
use crate::credentials::Credentials;
use crate::leader::Lease;
use crate::state::Shared;
use crate::timings::deadline::{Parked, ReconcileTimer};

/// The clients, caches and settings that every reconcile uses.
pub struct Context {
    /// The caches and the work queue.
    pub shared: Arc<Shared>,
    /// Reads API tokens from Secrets.
    pub credentials: Credentials,
    /// The Lease that stops earlier Ingress controllers, such as STRRL's, from writing at the same time.
    pub old_lease: Lease,
    /// The operator's own Lease, which remembers the kept objects.
    pub lease: kinds::Key,
    /// Sends requests to Cloudflare and Kubernetes.
    pub sender: Arc<Sender>,
    /// The ownership registries. `None` without `--owner-id`.
    pub registrar: Option<Registrar>,
    /// The reads that the guards of deletions share.
    pub guard_reads: GuardReads,
    /// Whether writes are sent or only simulated.
    pub effects: Effects,
    /// The wall clock.
    pub clock: Clock,
    /// The time limit of one reconcile, excluding time spent waiting for the rate-limit budget.
    pub reconcile_timeout: Duration,
    /// The default deletion policy: whether deleting a resource also deletes its Cloudflare object.
    pub default_deletion: model::policy::Deletion,
    /// Counts the reconciles that are waiting for the rate-limit budget.
    pub parked: Parked,
    /// Limits on how many members of a large unit are loaded at a time.
    pub portions: Portions,
    /// Whether a new token for the default tunnel takes effect without a restart.
    pub reloads_token: bool,
}

impl Context {
    /// Starts the timer of a unit's reconcile. A unit runs once at a time, so its calls get the class of the work that waits.
    pub(crate) fn timer(&self, unit: UnitKey, allowed: Duration) -> ReconcileTimer {
        let shared = Arc::clone(&self.shared);
        ReconcileTimer::start(allowed, self.parked.clone()).awaited_by(move || {
            let state = shared.lock();
            state.queue.waiting_class(&unit, |member| state.cache.is_going(member))
        })
    }
}
