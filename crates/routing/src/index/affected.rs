//! Finds the tunnels that an edit of a route concerns, so that the rules of the others are not read.
//!
//! A tunnel is *settled* if its rules are in sync and wait for nothing. They then depend only on its own routes, and on the other
//! routes for its hosts. While those stay the same, the tunnel counts as in sync with each later change.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::Key;
use model::Projection;
use model::dns::host::covers;

use super::Index;
use super::last_sync::RuleInputs;
use super::tunnel_source::TunnelSource;
use super::view::{Routed, RoutingView};
use crate::tunnel::rule::TunnelRule;
use crate::types::{Exposed, RouteState, Wakes, forwards};

impl Index {
    /// Queues the rules of the tunnels that may be affected by a change to a route, a class, a Service or an application.
    pub(super) fn routes_changed(&self, wakes: &mut Wakes) {
        self.wake_logins_without_tunnel(wakes);
        for (source, served) in &self.memory.served {
            if served.rules.settled.is_none() {
                self.wake_rules_of(source, wakes);
            }
        }
        if self.memory.served.values().any(|served| served.rules.settled.is_some()) {
            wakes.push(Projection::AffectedTunnels.member(Key::default()));
        }
    }

    /// Returns `None` if there is no other tunnel to tell this one from, or if its rules depend on more than these routes.
    pub(crate) fn rule_inputs(
        &self,
        view: &RoutingView,
        source: &TunnelSource,
        rules: &[TunnelRule],
    ) -> Option<RuleInputs> {
        let mut tunnels = self.memory.served.values().filter(|served| served.tunnel.is_some());
        if tunnels.nth(1).is_none() || self.is_preview() || view.balanced.contains_key(source) {
            return None;
        }
        let hosts = BTreeSet::from_iter(rules.iter().filter_map(|rule| rule.host.as_deref()));
        let takes_any_host = rules.iter().any(|rule| rule.host.is_none() && forwards(&rule.service));
        let wildcards = Vec::from_iter(hosts.iter().filter(|host| host.starts_with('*')));
        let is_near = |host: &str| {
            hosts.contains(host)
                || wildcards.iter().any(|own| covers(Some(own), host))
                || host.starts_with('*') && hosts.iter().any(|own| covers(Some(host), own))
        };
        let concerns = |route: &Exposed| {
            takes_any_host
                || route.hosts.is_none()
                || route.catch_all.is_some()
                // A protected route without a tunnel has paths, but claims no host.
                || route.named().iter().any(|exposure| exposure.host.as_deref().is_none_or(is_near))
                || route.named_hosts().any(is_near)
        };
        let changed = |route: &Exposed| {
            self.row(route.route.key.kind, &route.route.key.key()).map_or(0, |row| row.changed)
        };
        let mut inputs = Vec::new();
        for routed in &view.exposed {
            let is_own = routed.source.as_ref().is_none_or(|tunnel| tunnel == source);
            if is_own && routed.exposed.is_held() && routed.is_prepared() {
                // Deciding which live rules belong to a held route needs all other routes.
                return None;
            }
            if is_own || concerns(&routed.exposed) {
                inputs.push((routed.source.clone(), with_address(view, routed), changed(&routed.exposed)));
            }
        }
        let others = view.deleted.iter().chain(&view.unrouted).filter(|route| concerns(route));
        inputs.extend(others.map(|route| (None, Arc::new(route.clone()), 0)));
        Some(RuleInputs(inputs))
    }

    /// Queues the rules of the settled tunnels whose inputs have changed, and records that the others are still in sync.
    pub(crate) fn wake_affected_tunnels(&mut self, wakes: &mut Wakes) {
        let Some(view) = self.view() else { return };
        let view = self.store_holders(view, wakes);
        let mut unaffected = Vec::new();
        for (source, served) in self.memory.served.iter().filter(|(_, served)| served.rules.settled.is_some())
        {
            let rules = served.rules.synced.as_deref().unwrap_or_default();
            if self.rule_inputs(&view, source, rules) == served.rules.settled {
                unaffected.push(source.clone());
            } else {
                self.wake_rules_of(source, wakes);
            }
        }
        let staying = view
            .exposed
            .iter()
            .map(|routed| &routed.exposed)
            .filter(|route| route.standing != RouteState::Going);
        let named = BTreeSet::from_iter(
            staying.flat_map(|route| route.named_hosts().map(|host| (host, &route.claimant(host).key))),
        );
        for source in unaffected {
            let Some(served) = self.memory.served.get_mut(&source) else { continue };
            served.rules.at = Some(view.at);
            // They include the protected hosts of other tunnels. One that has been given up must not keep its former owner.
            if let Some(hosts) = &mut served.rules.served_hosts {
                hosts.retain(|(host, route)| named.contains(&(host.as_str(), route)));
            }
        }
        self.compare_desired(&view, wakes);
        self.wake_routes([], wakes);
        self.wake_handed_over(wakes);
        self.wake_unreferenced_tunnels(wakes);
        self.wake_logins(wakes);
    }
}

/// Returns a route with the address that its status is about to get, so that this write does not count as a change.
fn with_address(view: &RoutingView, routed: &Routed) -> Arc<Exposed> {
    let mut route = Arc::clone(&routed.exposed);
    if route.address.is_none() {
        Arc::make_mut(&mut route).address =
            routed.source.as_ref().and_then(|source| view.addresses.get(source)).cloned();
    }
    route
}
