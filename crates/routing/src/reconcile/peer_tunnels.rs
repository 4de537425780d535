//! Polls the tunnels between which hosts can move, and queues a zone when one of them goes up or down.
//!
//! It costs one call for all hosts of an account, and runs only while a peer has a tunnel of its own.

use std::collections::BTreeMap;

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::Key;
use model::failover::{Connection, poll_interval};
use model::registry::RegistryRequest;
use model::{NextCheck, Projection};

use super::observed::RegistryStage;
use super::step::Flow;
use super::unit::{Unit, UnitContext};
use super::{Answers, Endpoint, ReconcileError};
use crate::dns::desired::TunnelName;
use crate::index::TunnelSource;

/// Lists the account's tunnels by their ID.
pub(super) fn list(
    source: &TunnelSource,
    now: Timestamp,
    seen: &Answers,
) -> Flow<BTreeMap<String, (TunnelName, Connection)>> {
    let mut tunnels = BTreeMap::new();
    for tunnel in seen.list(source, Endpoint::AllTunnels, "list the tunnels of the account")?.iter() {
        if let (Some(id), Some(name)) = (tunnel["id"].as_str(), tunnel["name"].as_str()) {
            let name = TunnelName { id: id.to_owned(), name: name.to_owned() };
            tunnels.insert(id.to_ascii_lowercase(), (name, Connection::of(&tunnel, now)));
        }
    }
    Ok(tunnels)
}

pub(super) struct PeerTunnels {
    account: String,
    now: Timestamp,
    next: NextCheck,
}

impl PeerTunnels {
    pub(super) fn new(account: &str, now: Timestamp) -> Self {
        Self { account: account.to_owned(), now, next: NextCheck::Forget }
    }
}

impl Unit for PeerTunnels {
    fn decide(
        &mut self,
        seen: &Answers,
        UnitContext { index, wakes, .. }: &mut UnitContext<'_>,
    ) -> Flow<NextCheck> {
        let mut zones =
            Vec::from_iter(index.zones_of(&self.account).iter().map(|facts| facts.zone.id.clone()));
        zones
            .retain(|zone| index.memory().records.get(zone).is_some_and(|last| !last.connections.is_empty()));
        let source = index.within(&self.account).min_by_key(|(_, served)| served.failure.is_some());
        let Some((source, _)) = source.filter(|_| !zones.is_empty() && !index.is_preview()) else {
            return Ok(NextCheck::Forget);
        };
        let registry = seen.registry(&self.account, RegistryStage::Cached, RegistryRequest::default())?;
        // A drift check would be postponed when the call budget is low.
        self.next = NextCheck::After(
            poll_interval(registry),
            if registry.identity.fails_over { Class::Retry } else { Class::Drift },
        );
        let tunnels = list(source, self.now, seen)?;
        for zone in zones {
            let mut has_changed = false;
            for (id, known) in
                index.memory_mut().records.get_mut(&zone).into_iter().flat_map(|last| &mut last.connections)
            {
                let connection = tunnels.get(id).map_or(Connection::Deleted, |(_, connection)| *connection);
                has_changed |= std::mem::replace(known, connection) != connection;
            }
            wakes.extend(has_changed.then(|| Projection::HostRecords.member(Key::new("", zone))));
        }
        Ok(self.next)
    }

    /// A growing backoff would delay a failover after an outage of the API.
    fn report(&mut self, done: &mut Result<NextCheck, ReconcileError>, _: &mut UnitContext<'_>) {
        if let Err(error) = done
            && error.again == NextCheck::Fault(None)
            && self.next != NextCheck::Forget
        {
            error.again = self.next;
        }
    }
}
