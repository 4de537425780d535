//! Decides which namespace may publish a host that Ingresses of several namespaces name on another controller.
//!
//! The oldest Ingress decides, published or not. An old Ingress can be edited, though, so one that adds a host does not take it
//! from a namespace that had it before.

use std::collections::BTreeSet;

use kinds::Key;
use model::RouteKey;

use crate::index::Index;
use crate::index::store::Row;
use crate::index::view::RoutingView;
use crate::source::Outline;
use crate::source::ingress::{INGRESS, SOURCE};
use crate::tunnel::host_ownership::{SharedHost, SharedHosts};
use crate::types::Notice;

/// The Ingresses of several namespaces that one controller may serve for a host.
pub(super) struct Contest<'i> {
    rivals: Vec<&'i Outline>,
    holder: &'i RouteKey,
    /// The holder's namespace, and those with which it shares the host.
    allowed: BTreeSet<&'i str>,
}

impl Contest<'_> {
    /// Returns the Warning for an Ingress that may not publish the host.
    pub(super) fn refusal(&self, host: &str, ingress: &Outline) -> Option<Notice> {
        let is_allowed = self.allowed.contains(&*ingress.route.key.namespace);
        (!is_allowed).then(|| Notice::HostNotAllowed { host: host.to_owned(), route: self.holder.clone() })
    }

    pub(super) fn shared(&self) -> SharedHost {
        let namespaces = self.rivals.iter().map(|rival| rival.route.key.namespace.to_string());
        SharedHost { namespaces: namespaces.collect(), holder: Some(self.holder.namespace.to_string()) }
    }
}

/// Whether an Ingress shares its hosts with another namespace.
fn invites(ingress: &Outline, namespace: &str) -> bool {
    *ingress.route.key.namespace != *namespace
        && ingress.shares.as_ref().is_some_and(|list| list.includes(namespace))
}

impl Index {
    /// Returns `None` if all `rivals` are in one namespace.
    pub(super) fn contest<'i>(&self, host: &str, rivals: Vec<&'i Outline>) -> Option<Contest<'i>> {
        let namespaces = BTreeSet::from_iter(rivals.iter().map(|rival| &*rival.route.key.namespace));
        if namespaces.len() < 2 {
            return None;
        }
        let stored = self.memory.holders.routes.stored.get(host);
        let sharers = Vec::from_iter(rivals.iter().copied().filter(|rival| rival.shares.is_some()));
        let precedence = |rival: &&&'i Outline| {
            let (key, entry) = (&rival.route.key, (host.to_owned(), rival.route.key.clone()));
            let mut served =
                self.memory.served.values().filter_map(|tunnel| tunnel.rules.served_hosts.as_ref());
            let is_stored = stored.is_some_and(|holder| *holder == *key.namespace);
            let is_served = served.any(|served| served.contains(&entry))
                && !sharers.iter().any(|sharer| invites(sharer, &key.namespace));
            let is_late = self.memory.late_hosts.get(key).is_some_and(|hosts| hosts.contains(host));
            (!is_stored, !is_served, is_late, rival.route.clone())
        };
        let holder = &rivals.iter().min_by_key(precedence)?.route.key;
        let is_allowed = |namespace: &&str| {
            let mut own = sharers.iter().filter(|sharer| sharer.route.key.namespace == holder.namespace);
            *holder.namespace == **namespace || own.any(|sharer| invites(sharer, namespace))
        };
        let allowed = namespaces.into_iter().filter(is_allowed).collect();
        Some(Contest { rivals, holder, allowed })
    }

    /// Notes the hosts that an edit has added to an Ingress, if another namespace already names them.
    pub(super) fn note_late_hosts(&mut self, key: &Key, before: &Row) {
        let route = SOURCE.key(key.clone());
        let mut late = self.memory.late_hosts.remove(&route).unwrap_or_default();
        let Some(after) = self.row(INGRESS.kind, key) else { return };
        let hosts = |row: &Row| BTreeSet::from_iter(row.outline().rules.iter().map(|rule| rule.host.clone()));
        let named = hosts(after);
        let added = &named - &hosts(before);
        late.retain(|host| named.contains(host));
        if !added.is_empty() {
            let others = self.rows(INGRESS).filter(|(other, _)| other.namespace != key.namespace);
            let theirs = others.flat_map(|(_, row)| &row.outline().rules).map(|rule| &rule.host);
            late.extend(theirs.filter(|host| added.contains(*host)).cloned());
        }
        if !late.is_empty() {
            self.memory.late_hosts.insert(route, late);
        }
    }
}

impl RoutingView {
    /// Adds these hosts to those whose holder is stored. If one of kflare's own routes names a host, that contest decides.
    pub(in crate::index) fn share_published_hosts(&mut self, mut shared: SharedHosts) {
        if shared.is_empty() {
            return;
        }
        let own = self.exposed.iter().filter(|routed| !routed.exposed.is_published);
        for host in own.flat_map(|routed| routed.exposed.named_hosts()) {
            shared.remove(host);
        }
        self.shared_hosts.append(&mut shared);
    }
}
