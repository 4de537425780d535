//! Metrics of the operator's own state: leadership, the cache, scheduled work, drift checks and Events.

use std::time::Duration;

use jiff::Timestamp;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

use super::{Metrics, Name, Seconds, gauge_value};
use crate::queue::{Depth, RequeueCause};

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Kind {
    kind: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct When {
    when: &'static str,
}

#[derive(Debug, Default)]
pub(super) struct StateMetrics {
    leader: Family<Name, Gauge>,
    started: Seconds,
    events: Counter,
    events_lost: Counter,
    watch_failures: Family<Kind, Counter>,
    cached: Gauge,
    cached_bytes: Gauge,
    synced: Gauge,
    due: Family<When, Gauge>,
    drift_lag: Seconds,
    drift_asked: Seconds,
    drift_held: Seconds,
    drift_corrections: Family<Kind, Counter>,
    siblings: Gauge,
    unexpected_siblings: Gauge,
    failing_registries: Gauge,
}

impl StateMetrics {
    pub(super) fn register(&self, registry: &mut Registry) {
        registry.register(
            "leader_election_master_status",
            "1 if this replica is leader",
            self.leader.clone(),
        );
        let started = "Unix time at which the operator started";
        registry.register("process_start_time_seconds", started, self.started.clone());
        registry.register("kflare_events", "Events written", self.events.clone());
        let lost = self.events_lost.clone();
        registry.register("kflare_events_lost", "Events dropped by kflare or rejected by Kubernetes", lost);
        registry.register(
            "kflare_watch_failures",
            "Watches and lists that failed",
            self.watch_failures.clone(),
        );
        registry.register(
            "kflare_drift_lag_seconds",
            "Delay between the scheduled and the actual start of the last drift check",
            self.drift_lag.clone(),
        );
        let asked = "Configured drift check interval";
        registry.register("kflare_drift_interval_seconds", asked, self.drift_asked.clone());
        let held = "Shortest drift check interval that the rate limit of every token allows";
        registry.register("kflare_drift_interval_held_seconds", held, self.drift_held.clone());
        let corrections = "Changes made outside kflare that it reverted";
        registry.register("kflare_drift_corrections", corrections, self.drift_corrections.clone());
        let siblings = "Other living clusters with this owner ID";
        registry.register("kflare_registry_other_clusters", siblings, self.siblings.clone());
        let unexpected = "Other living clusters with this owner ID, except running ones that are meant to be a standby or the writer";
        registry.register(
            "kflare_registry_unexpected_clusters",
            unexpected,
            self.unexpected_siblings.clone(),
        );
        let failing = "Accounts whose ownership registry cannot be read or written";
        registry.register("kflare_registry_failing_accounts", failing, self.failing_registries.clone());
        registry.register("kflare_cache_objects", "Objects in the cache", self.cached.clone());
        registry.register(
            "kflare_cache_bytes",
            "Bytes of the objects in the cache",
            self.cached_bytes.clone(),
        );
        registry.register("kflare_cache_synced", "1 once all caches have synced", self.synced.clone());
        registry.register("kflare_due", "Work queue entries by state or cause of delay", self.due.clone());
    }
}

impl Metrics {
    /// Records when the operator started.
    pub fn started(&self, at: Timestamp) {
        self.state.started.set(at.as_duration().as_secs_f64());
    }

    /// Records the amount of ready, running and delayed work, and whether the caches are synced.
    pub fn due(&self, depth: &Depth, synced: bool) {
        self.state.synced.set(i64::from(synced));
        let set = |when: &'static str, count: usize| {
            let count = gauge_value(count);
            self.state.due.get_or_create(&When { when }).set(count);
        };
        set("ready", depth.ready);
        set("running", depth.running);
        set("held", depth.held);
        for why in RequeueCause::ALL {
            set(why.name(), depth.delayed.get(&why).map_or(0, |(count, _)| *count));
        }
    }

    /// Records whether this process holds the named Lease.
    pub fn leads(&self, name: &'static str, leads: bool) {
        self.state.leader.get_or_create(&Name { name }).set(i64::from(leads));
    }

    /// Counts an Event that was written.
    pub fn event_written(&self) {
        self.state.events.inc();
    }

    /// Counts an Event that was dropped, or that Kubernetes rejected.
    pub fn event_lost(&self) {
        self.state.events_lost.inc();
    }

    /// Counts a failed watch or list.
    pub fn watch_failed(&self, kind: &'static str) {
        self.state.watch_failures.get_or_create(&Kind { kind }).inc();
    }

    /// Records the configured drift interval and the shortest interval that the request budgets can sustain.
    pub fn drift_interval(&self, asked: Duration, held: Duration) {
        self.state.drift_asked.set(asked.as_secs_f64());
        self.state.drift_held.set(held.as_secs_f64());
    }

    /// Records that a drift check started `late`.
    pub(super) fn drift_check_began(&self, late: Duration) {
        self.state.drift_lag.set(late.as_secs_f64());
    }

    /// Exports the drift corrections of a kind as 0. `increase()` would miss the first one if the series began at 1.
    pub fn expect_drift(&self, kind: &'static str) {
        self.state.drift_corrections.get_or_create(&Kind { kind }).inc_by(0);
    }

    /// Counts a change to a Cloudflare object that was made outside kflare and has been reverted.
    pub fn drift_corrected(&self, kind: &'static str) {
        self.state.drift_corrections.get_or_create(&Kind { kind }).inc();
    }

    /// Records the number of this owner's other living clusters, of the unexpected ones among them, and of the ownership
    /// registries that fail.
    pub fn registry(&self, siblings: usize, unexpected: usize, failing: usize) {
        self.state.unexpected_siblings.set(gauge_value(unexpected));
        self.state.siblings.set(gauge_value(siblings));
        self.state.failing_registries.set(gauge_value(failing));
    }

    /// Records the size of the cache.
    pub fn cached(&self, objects: usize, bytes: usize) {
        self.state.cached.set(gauge_value(objects));
        self.state.cached_bytes.set(gauge_value(bytes));
    }
}
