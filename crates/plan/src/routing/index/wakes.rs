//! Queues the tunnels, rules, connectors and routes that a change affects.

use std::collections::BTreeSet;

use kinds::Key;

use super::{Index, ManagedTunnel, TunnelSource};
use crate::model::{Projection, RouteKey};
use crate::routing::model::Wakes;
use crate::routing::source::member_of;

impl Index {
    /// Queues every tunnel. Its reconcile in turn queues its zones, rules and connector.
    pub fn wake_tunnels(&self, wakes: &mut Wakes) {
        // Nothing can be reconciled before the caches are synced, and the sync queues all tunnels anyway.
        if self.is_synced() {
            self.memory.served.keys().for_each(|source| self.wake_tunnel(source, wakes));
        }
    }

    /// Queues everything that writes to the account with this ID.
    pub fn wake_account(&self, account: &str, wakes: &mut Wakes) {
        for (source, _) in self.within(account) {
            self.wake_tunnel(source, wakes);
            self.wake_rules_of(source, wakes);
        }
        self.wake_records(account, wakes);
        self.wake_logins(wakes);
    }

    /// Queues the rules of all tunnels.
    pub fn wake_rules(&self, wakes: &mut Wakes) {
        self.memory.served.keys().for_each(|source| self.wake_rules_of(source, wakes));
    }

    /// Queues the tunnels that may retain rules for routes waiting on another tunnel, which may have become usable.
    pub(crate) fn wake_retaining_tunnels(&self, wakes: &mut Wakes) {
        let holding = self.memory.served.iter().filter(|(_, served)| served.may_hold);
        holding.for_each(|(source, _)| self.wake_rules_of(source, wakes));
    }

    pub(crate) fn wake_rules_of(&self, source: &TunnelSource, wakes: &mut Wakes) {
        if let Some(tunnel) = self.of(source).and_then(|served| served.tunnel.as_ref()) {
            wakes.push(Projection::TunnelRules.member(Key::new("", tunnel.id.clone())));
        }
    }

    /// Queues a tunnel's connector, if kflare owns the tunnel and runs cloudflared.
    pub fn wake_connector(&self, source: &TunnelSource, wakes: &mut Wakes) {
        let ours = self.of(source).and_then(ManagedTunnel::ours);
        if let (Some(tunnel), Some(_)) = (ours, &self.settings.config.connector) {
            wakes.push(Projection::Connector.member(Key::new("", tunnel.id.clone())));
        }
    }

    /// Queues every route that is not known to be in sync, plus those in `others`.
    pub(crate) fn wake_routes(&self, others: impl IntoIterator<Item = RouteKey>, wakes: &mut Wakes) {
        let open = self.routes().filter_map(|(from, key, row)| {
            let key = from.key(key.clone());
            let settled = self.memory.reported.get(&key).and_then(|reported| reported.settled);
            (settled < Some(row.changed.max(self.watched.classes_changed))).then_some(key)
        });
        let open: BTreeSet<RouteKey> = open.chain(others).collect();
        wakes.extend(open.iter().filter_map(member_of));
    }

    /// Queues every route, for changes that can affect all of them, such as the set of tunnels.
    pub(crate) fn wake_every_route(&self, wakes: &mut Wakes) {
        wakes.extend(self.routes().map(|(from, key, _)| from.member(key)));
    }
}
