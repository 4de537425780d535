//! Notices that this cluster was forgotten. It then rejoins as the junior cluster, because its manifests may be outdated.
//!
//! Its records are gone by then, so what it must know is on its Lease.

use jiff::Timestamp;
use kinds::names::REGISTRATION_PREFIX;
use serde::{Deserialize, Serialize};

use super::{Identity, Registry};
use crate::limits::{PEER_RENEWAL, PEER_SILENT_AFTER, READS_MAY_LAG, REGISTRY_ALIVE};

/// What a cluster remembers about its records in one registry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Registration {
    /// When it last wrote them. `None` while it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    renewed: Option<Timestamp>,
    /// Set from when it was forgotten until its `--cluster-priority` changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    rejoined: Option<Rejoined>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Rejoined {
    /// Its `--cluster-priority` at that time.
    configured: i32,
    /// The priority that it publishes instead.
    published: i32,
}

impl Registration {
    /// Reads the annotation of the Lease. A missing or malformed one says nothing.
    #[must_use]
    pub fn parse(annotation: Option<&str>) -> Self {
        annotation.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default()
    }

    /// The value of the annotation.
    #[must_use]
    pub fn render(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

impl Registry {
    /// The key of the Lease's annotation. A Lease from a backup has another, because it was written under another cluster ID.
    #[must_use]
    pub fn registration_key(&self) -> String {
        format!("{REGISTRATION_PREFIX}{:016x}", self.hash(&["registration", &self.zone, &self.identity.id]))
    }

    /// Sets this cluster's identity, with the priority that it may publish.
    pub fn identify(&mut self, identity: &Identity) {
        self.registration.rejoined.take_if(|rejoined| rejoined.configured != identity.priority);
        let priority = self.registration.rejoined.map_or(identity.priority, |rejoined| rejoined.published);
        self.identity = Identity { priority, ..identity.clone() };
    }

    /// Returns true if the Lease, which has `stored`, must be written.
    #[must_use]
    pub fn must_store_registration(&self, stored: &Registration) -> bool {
        let is_renewal_due = match (stored.renewed, self.registration.renewed) {
            (Some(before), Some(now)) => before + PEER_RENEWAL <= now,
            // The next process must not take a list that lags for the loss of new records.
            (None, Some(_)) => self.up + READS_MAY_LAG <= self.now,
            (Some(_), None) => true,
            (None, None) => false,
        };
        !self.is_simulated && (is_renewal_due || stored.rejoined != self.registration.rejoined)
    }

    /// Notes that this cluster is about to delete its last record. After a crash, that must not look as if it was forgotten.
    pub const fn note_departure(&mut self) {
        self.registration.renewed = None;
    }

    pub(super) fn note_renewal(&mut self) {
        if !self.is_simulated {
            self.registration.renewed = self.own().map(|own| own.alive);
        }
    }

    /// Handles a read that shows no record of this cluster.
    pub(super) fn note_missing_records(&mut self) {
        let Some(renewed) = self.registration.renewed.take() else { return };
        let living = self.peers().filter(|peer| self.has_written_recently(peer));
        let headers = Vec::from_iter(living.filter_map(|peer| peer.header));
        let Some(lowest) = headers.iter().map(|header| header.priority).min() else { return };
        // If all records were deleted at once, the peers have a new `up`.
        if renewed + PEER_SILENT_AFTER <= self.now || headers.iter().any(|header| header.up < renewed) {
            let own = self.identity.priority;
            let configured = self.registration.rejoined.map_or(own, |rejoined| rejoined.configured);
            self.identity.priority = own.min(lowest);
            self.registration.rejoined = Some(Rejoined { configured, published: self.identity.priority });
            self.was_registered = false;
        }
    }

    /// Returns true while this cluster ranks lower than it asks to, and otherwise for a day after it has rejoined.
    #[must_use]
    pub fn has_rejoined(&self) -> bool {
        self.registration.rejoined.is_some_and(|rejoined| {
            rejoined.published < rejoined.configured || self.now < self.since + REGISTRY_ALIVE
        })
    }

    pub(super) fn rejoined_warning(&self) -> Option<String> {
        let peer = self.siblings().max_by_key(|peer| peer.seniority())?;
        let (own, rejoined) = (self.identity.priority, self.registration.rejoined?);
        let is_as_configured = own == rejoined.configured;
        if !self.has_rejoined() || (is_as_configured && own > peer.priority()) {
            return None;
        }
        let advice = if is_as_configured && own < peer.priority() {
            "lower that cluster's --cluster-priority"
        } else {
            "give it a new --cluster-priority"
        };
        Some(format!(
            "this cluster was forgotten, so it has rejoined as the junior of cluster {}, with the priority {own}, and takes \
             no host back; once its manifests and data are current, {advice} (chart: clusterPriority)",
            peer.name
        ))
    }
}
