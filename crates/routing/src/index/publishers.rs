//! Tells the topology about the filters of the DNSPublishers.

use kinds::Key;
use kinds::json::text;
use kinds::names::gateway::PUBLISH_THROUGH;
use model::dns::list_publishers;
use model::resources::{Resources, account_kind};

use super::Index;
use crate::source::gateway::objects::GATEWAY;
use crate::source::gateway::route_filters::RouteFilters;
use crate::types::Wakes;

impl Index {
    /// Reads the publishers again, and queues the published Gateways if their filters have changed.
    pub fn refresh_publishers(&mut self, cache: &dyn Resources, wakes: &mut Wakes) {
        let zones = Vec::from_iter(self.memory.zones.keys().flat_map(|account| self.zone_names(account)));
        let mut filters = RouteFilters::default();
        for publisher in list_publishers(cache) {
            let account =
                cache.get(account_kind(), &Key::new("", text(&publisher.spec["accountRef"], "name")));
            filters.add(&publisher, account.found(), &zones);
        }
        if filters == self.watched.topology.publishers {
            return;
        }
        self.watched.topology.publishers = filters;
        if self.watched.topology.all(GATEWAY).any(|gateway| gateway.annotation(PUBLISH_THROUGH).is_some()) {
            self.changed_everywhere(wakes);
        }
    }
}
