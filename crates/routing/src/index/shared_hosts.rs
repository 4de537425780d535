//! Remembers which namespace holds each host that routes of several namespaces name.
//!
//! The unit `GatewayMarker` stores the holders on the Lease. Each zone's reconcile lists them in the ownership registry, and
//! follows those that the owner's other clusters list.

use kinds::Key;
use model::Projection;

use super::Index;
use super::view::RoutingView;
use crate::tunnel::host_ownership::StoredHolders;
use crate::types::Wakes;

impl Index {
    /// Stores the holders that the current `view` has found, and forgets those without a route. Returns the view that follows.
    pub(crate) fn store_holders(&mut self, view: RoutingView, wakes: &mut Wakes) -> RoutingView {
        if !self.memory.holders.routes.is_loaded || self.has_unread_tunnel() {
            return view;
        }
        let shared = view.shared_hosts.iter();
        let found = StoredHolders::from_iter(
            shared.filter_map(|(name, host)| Some((name.clone(), host.holder.clone()?))),
        );
        let is_changed = found != self.memory.holders.routes.stored;
        if self.settings.has_registry
            && (is_changed || view.shared_hosts != self.memory.holders.routes.announced)
        {
            self.memory.holders.routes.announced.clone_from(&view.shared_hosts);
            self.memory.zones.keys().for_each(|account| self.wake_records(account, wakes));
        }
        if !is_changed {
            return view;
        }
        self.memory.holders.routes.stored = found;
        self.wake_lease(wakes);
        self.view().unwrap_or(view)
    }

    /// Whether routes of several namespaces name one host.
    #[must_use]
    pub fn has_shared_host(&self) -> bool {
        self.view().is_some_and(|view| !view.shared_hosts.is_empty())
    }

    /// Takes the holders that the Lease lists, for a view that no reconcile precedes. Without them, the oldest route would count
    /// as the holder. The operator reports a malformed value.
    pub fn take_holders(&mut self, annotation: &str) {
        if self.memory.holders.routes.load_value(Some(annotation)).is_ok() {
            self.watched.changes += 1;
        }
    }

    /// Makes the namespace that the registry lists the holder of a host.
    pub(crate) fn follow_holder(&mut self, host: &str, namespace: &str, wakes: &mut Wakes) {
        let before = self.memory.holders.routes.stored.insert(host.to_owned(), namespace.to_owned());
        if before.as_deref() != Some(namespace) {
            self.watched.changes += 1;
            self.wake_rules(wakes);
            self.wake_lease(wakes);
        }
    }

    /// Whether the hosts that a tunnel serves are unknown. One that cannot be read does not count, or it would block the others.
    pub(crate) fn has_unread_tunnel(&self) -> bool {
        self.memory.served.values().any(|tunnel| {
            tunnel.rules.served_hosts.is_none()
                && tunnel.failure.is_none()
                && tunnel.rules.failure.is_none()
                && !tunnel.was_never_ours()
        })
    }

    pub(super) fn wake_lease(&self, wakes: &mut Wakes) {
        if !self.is_preview() {
            wakes.push(Projection::GatewayMarker.member(Key::new("", self.settings.config.lease)));
        }
    }
}
