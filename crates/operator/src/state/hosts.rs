//! Gives `trace` what the operator knows, and keeps the result until a fact changes.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use kinds::Key;
use kinds::names::routing::{PUBLISHER_KIND, TUNNEL_KIND};
use model::published::PublishedHost;
use routing::index::{Index, TunnelSource};
use routing::publisher::{hosts_of, sources_of};
use tokio::time::Instant;
use trace::declared::{Declared, Routes, Services};
use trace::{Checked, Connector, Facts, Summary, Surroundings};

use super::{Shared, State};
use crate::limits::TRACE_PAUSE_FACTOR;
use crate::telemetry::metrics::{HostCheckGauges, HostGauges};

/// The result of following all hosts.
#[derive(Debug)]
pub(super) struct LastTrace {
    /// The digest of its facts.
    digest: u64,
    /// Until then, it is used whatever changes.
    fresh_until: Instant,
    gauges: Arc<HostGauges>,
}

/// The last host check.
#[derive(Debug)]
pub(crate) struct LastCheck {
    result: Arc<Checked>,
    /// Counts the checks whose findings differ from those before.
    changes: u64,
    gauges: HostCheckGauges,
}

impl LastCheck {
    /// Stands for the first check of a process that has just become the leader.
    pub(crate) fn pending(now: Timestamp, interval: Duration) -> Self {
        let gauges =
            HostCheckGauges { answered_at: now.as_second(), interval_seconds: interval.as_secs(), unread: 0 };
        Self { result: Arc::default(), changes: 0, gauges }
    }
}

impl Shared {
    /// Returns the facts about all hosts. With `is_sandbox`, pending zones are served.
    #[must_use]
    pub fn facts(&self, is_sandbox: bool) -> Facts {
        let mut declared = self.lock().declared();
        declared.surroundings.is_sandbox = is_sandbox;
        declared.into_facts()
    }

    /// Returns the state of all hosts. They are followed again only if a fact has changed, and without the state's lock.
    pub(super) fn host_gauges(&self) -> Arc<HostGauges> {
        // Holding this lock meanwhile makes concurrent scrapes share one result.
        let mut last = self.last_trace.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(last) = last.as_ref().filter(|last| Instant::now() < last.fresh_until) {
            return Arc::clone(&last.gauges);
        }
        let (started, state) = (Instant::now(), self.lock());
        let digest = state.facts_digest();
        if let Some(last) = last.as_ref().filter(|last| last.digest == digest) {
            return Arc::clone(&last.gauges);
        }
        let (declared, is_complete) = (state.declared(), state.knows_all_hosts());
        drop(state);
        let summary = Summary::of(&declared.into_facts());
        let gauges = Arc::new(HostGauges::new(summary, is_complete));
        let fresh_until = started + started.elapsed() * TRACE_PAUSE_FACTOR;
        *last = Some(LastTrace { digest, fresh_until, gauges: Arc::clone(&gauges) });
        gauges
    }
}

impl State {
    /// Takes the result of a host check, and whether Cloudflare has answered it.
    pub(crate) fn take_host_check(&mut self, result: &Arc<Checked>, is_answered: bool) {
        let (Some(last), Some(summary)) = (&mut self.host_check, &result.summary) else { return };
        let is_same = last.result.summary.as_ref().is_some_and(|before| {
            (&before.zones, &before.tunnels, &before.sites, &last.result.findings)
                == (&summary.zones, &summary.tunnels, &summary.sites, &result.findings)
        });
        (last.result, last.changes) = (Arc::clone(result), last.changes + u64::from(!is_same));
        (last.gauges.interval_seconds, last.gauges.unread) = (summary.interval_seconds, summary.unread.len());
        if is_answered {
            last.gauges.answered_at = summary.time.as_second();
        }
    }

    /// Drops all that the host check and its watch have learned.
    pub(crate) fn forget_host_check(&mut self) {
        self.host_check = None;
        self.endpoints.forget(None);
    }

    pub(super) fn hosts_on_standby(&self) -> usize {
        self.objects_on_standby + self.routing.as_ref().map_or(0, Index::hosts_on_standby)
    }

    pub(super) fn host_check_gauges(&self) -> Option<HostCheckGauges> {
        self.host_check.as_ref().map(|last| last.gauges)
    }

    /// Returns a value that changes when a cloudflared gets its first Pod or loses its last.
    pub(crate) fn connectors_digest(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.connector_facts().hash(&mut hasher);
        hasher.finish()
    }

    /// Whether [`Self::declared`] has every host, with its endpoints if those are going to be read.
    fn knows_all_hosts(&self) -> bool {
        let awaits_endpoints = self.host_check.is_some() && self.endpoints.is_pending();
        self.is_synced() && !self.cache.settings.observes_only && !awaits_endpoints
    }

    fn facts_digest(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        let routes = self.routing.as_ref().map(Index::routes_digest);
        (self.is_synced(), self.cache.revision(), self.cache.sources.changes, routes).hash(&mut hasher);
        (&self.published, self.connector_facts()).hash(&mut hasher);
        (self.endpoints.changes, self.host_check.as_ref().map(|last| last.changes)).hash(&mut hasher);
        hasher.finish()
    }

    /// Returns what the operator knows about the way of each host.
    #[must_use]
    pub fn declared(&self) -> Declared {
        // An observer serves nothing, so it cannot tell what visitors get.
        if self.cache.settings.observes_only || !self.is_synced() {
            return Declared::default();
        }
        self.declared_so_far()
    }

    /// The same without waiting for the watches, which a dry run does not have.
    pub(crate) fn declared_so_far(&self) -> Declared {
        Declared {
            surroundings: Surroundings {
                has_frozen_account: self.cache.has_frozen_account(),
                ..Surroundings::default()
            },
            resources: self.cache.facts(),
            routes: self.routing.as_ref().and_then(Routes::of_index),
            services: Some(match &self.routing {
                Some(index) => Services::of_index(index, self.endpoints.by_service()),
                None => Services::of_slices(self.endpoints.by_service()),
            }),
            published: self
                .cache
                .all(PUBLISHER_KIND)
                .map(|id| (id.key.clone(), self.hosts_of(&id.key)))
                .collect(),
            connectors: self.connector_facts().into_iter().collect(),
            connections: BTreeMap::new(),
            checked: self.host_check.as_ref().map(|last| Arc::clone(&last.result)).unwrap_or_default(),
        }
    }

    fn hosts_of(&self, publisher: &Key) -> Arc<[PublishedHost]> {
        let sources = &self.cache.sources;
        let Some(known) = self.published.get(publisher) else {
            let found = self.cache.get(PUBLISHER_KIND, publisher);
            let all = found.found().map(|publisher| sources_of(publisher, sources, self.cache.namespaces()));
            return hosts_of(&all.unwrap_or_default()).into();
        };
        // A publisher that is paused or fails does not update its list.
        let exists = |host: &PublishedHost| sources.has_seen(host.object.kind, &host.object.key, "");
        if known.iter().all(exists) {
            Arc::clone(known)
        } else {
            known.iter().filter(|host| exists(host)).cloned().collect()
        }
    }

    /// Returns the connectors that kflare runs. One counts as unavailable only once that has lasted for its Warning.
    fn connector_facts(&self) -> Vec<(TunnelSource, Connector)> {
        let mut all = Vec::new();
        for (id, health) in &self.connectors.health {
            let name = health.exported.clone().unwrap_or_default();
            let connector = match (health.availability.is_available(), &health.notice) {
                (Some(true), _) => Connector::Available { name, pods: String::new(), warnings: Vec::new() },
                (_, Some(notice)) => Connector::Unavailable { name, why: notice.to_string() },
                (_, None) => continue,
            };
            let claims = self.cache.claims(TUNNEL_KIND, [id.as_str()]).into_values().flatten();
            let of_resources = claims.map(|claim| TunnelSource::Tunnel(claim.member.key));
            let is_default = self.routing.as_ref().and_then(Index::default_tunnel_id) == Some(id);
            let sources = of_resources.chain(is_default.then_some(TunnelSource::Default));
            all.extend(sources.map(|source| (source, connector.clone())));
        }
        all
    }
}
