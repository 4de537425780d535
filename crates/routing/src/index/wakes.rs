//! Queues the tunnels, rules, connectors and routes that a change affects.

use std::collections::BTreeSet;

use kinds::Key;
use model::dns::host::covering;
use model::{Projection, RouteKey};

use super::tunnel_source::TunnelSource;
use super::{Index, ManagedTunnel, Row};
use crate::source::gateway::GATEWAYS;
use crate::source::{RouteSource, member_of};
use crate::types::{Role, Wakes};

/// Returns texts of which a route's JSON has one if the route may serve a host, or a host that matches it as a pattern.
pub(super) fn texts_of_host(host: &str) -> impl Iterator<Item = String> {
    let own = host.rsplit_once('*').map_or_else(|| format!("\"{host}"), |(_, end)| end.to_owned());
    covering(host).skip(1).chain([own]).map(|text| text + "\"")
}

/// Whether a route has one of those texts. That is much quicker than parsing it.
pub(super) fn may_name(row: &Row, texts: &BTreeSet<String>) -> bool {
    str::from_utf8(&row.bytes).is_ok_and(|json| texts.iter().any(|text| json.contains(text)))
}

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

    /// Counts some routes as changed, together with their Gateways and the routes of those that are Gateways, and queues what
    /// that affects. Returns false if there is none.
    pub(super) fn wake_routes_where(
        &mut self,
        wakes: &mut Wakes,
        is_affected: impl Fn(&RouteSource, &Key, &Row) -> bool,
    ) -> bool {
        let mut affected = Vec::new();
        for (from, route, row) in self.routes().filter(|(from, route, row)| is_affected(from, route, row)) {
            affected.push((from, route.clone()));
            affected.extend(row.parents.iter().map(|parent| (&GATEWAYS, parent.clone())));
            if from.route.role == Role::Parent {
                affected.extend(self.children(route.clone()).map(|(from, key, _)| (from, key.clone())));
            }
        }
        if affected.is_empty() {
            return false;
        }
        self.watched.changes += 1;
        let count = self.watched.changes;
        for (from, key) in affected {
            wakes.push(from.member(&key));
            self.store_mut(from.route).rows.entry(key).and_modify(|row| row.changed = count);
        }
        self.routes_changed(wakes);
        true
    }

    /// Queues every route, for changes that can affect all of them, such as the set of tunnels.
    pub(crate) fn wake_every_route(&self, wakes: &mut Wakes) {
        wakes.extend(self.routes().map(|(from, key, _)| from.member(key)));
    }
}
