//! Connects DNSPublishers to the cache and the work queue.

use std::collections::BTreeSet;

use kinds::names::routing::{PUBLISHER_KIND, RECORD_KIND};
use model::MemberId;
use model::host_claims::NeededHolders;
use model::resources::zone_kind;
use routing::publisher::{ClusterState, Sources};
use routing::reconcile::Effects;

use super::State;
use crate::cache::{Change, ObjectSummary};

impl State {
    /// What a publisher plans from.
    pub(crate) fn cluster_state(&self, is_preview: bool) -> ClusterState<'_> {
        ClusterState {
            sources: &self.cache.sources,
            resources: &self.cache,
            routing: self.active_index(),
            holders: self.host_holders(NeededHolders::Resources),
            namespaces: self.cache.namespaces(),
            scope: self.cache.scope.for_routing(),
            external_changes: self.external_changes,
            now: self.age(),
            is_preview,
        }
    }

    /// Changes the sources, and queues the resources that `change` returns.
    pub(crate) fn update_sources(&mut self, change: impl FnOnce(&mut Sources) -> BTreeSet<MemberId>) {
        let users = change(&mut self.cache.sources);
        self.wake_all(users);
    }

    /// Queues every publisher. It reads only the zones whose inputs have changed.
    pub(super) fn wake_publishers(&mut self) {
        let all = BTreeSet::from_iter(self.cache.all(PUBLISHER_KIND));
        if !all.is_empty() {
            self.wake_all(all);
        }
    }

    /// Makes every publisher read its zones again.
    pub(crate) fn resync_publishers(&mut self) {
        self.external_changes += 1;
        self.wake_publishers();
    }

    /// Queues what waits for a record that a publisher has deleted in this zone.
    pub(crate) fn zone_freed(&mut self, zone: &str) {
        self.wake_all(self.cache.waiting_in_zone(zone).into_iter().collect());
        self.update_routing_index(|index, wakes| index.host_freed(wakes));
        self.wake_offering_records(None);
    }

    pub(super) fn notify_publishers(&mut self, change: &Change) {
        self.wake_offering_records(Some(change));
        let claim = |seen: &Option<ObjectSummary>| seen.as_ref().and_then(|seen| seen.claim.clone());
        match change.member.kind {
            kind if affects_records(kind) && claim(&change.before) != claim(&change.after) => {
                self.resync_publishers()
            }
            PUBLISHER_KIND if change.foreign => {
                self.publishers.retain(|id, _| self.cache.contains(id));
                if change.after.is_none() {
                    self.note_published(&change.member.key, None);
                    self.set_published_holders(&change.member, None);
                    self.cache.sources.config_maps.remove(&change.member.key);
                }
                self.wake_publishers();
                self.update_routing_index(|index, wakes| index.host_freed(wakes));
                // Its filters decide which hosts of a published Gateway get a record.
                self.survey();
            }
            // A published Gateway deletes no record for a filter until the status says that it is applied.
            PUBLISHER_KIND => {
                self.routing_step(false, &mut Effects::default(), |cx| {
                    cx.index.refresh_publishers(cx.resources, cx.wakes);
                });
            }
            _ => {}
        }
    }
}

/// Returns true if a resource of this kind can take a host from a publisher, or give it a zone.
fn affects_records(kind: &str) -> bool {
    [RECORD_KIND, zone_kind()].contains(&kind) || kinds::kind(kind).is_some_and(|kind| kind.brings_record)
}
