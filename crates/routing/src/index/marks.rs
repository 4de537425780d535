//! Updates the marks of published Gateways.
//!
//! The unit `GatewayMarker` stores them on the Lease. Each zone's reconcile lists them in the ownership registry, adds those
//! of the owner's other clusters, and gives no new record to a host that they block.
//!
//! The marks exist because a record may be published or deleted only for something that kflare sees, never because a reason
//! to hold back has vanished. `publisher::hidden` and `publisher::own_records` keep the same rule.

use std::collections::BTreeSet;

use kinds::names::gateway::PUBLISH_THROUGH;
use model::dns::host::is_wildcard;
use model::limits::MARKED_HOSTS_MAX;
use model::registry::Registry;

use super::Index;
use super::stored_marks::{GatewayMarks, Marked};
use crate::source::gateway::objects::GATEWAY;
use crate::types::marks::Mark;
use crate::types::{Exposed, Moment, RouteState, Wakes};

fn name_of(gateway: &Exposed) -> String {
    gateway.route.key.key().to_string()
}

/// The hosts of a Gateway, with those of the routes that its controller has yet to accept.
fn hosts_of(gateway: &Exposed) -> impl Iterator<Item = &String> {
    // Such a route may have the wildcard of a listener, which unrelated Gateways have too.
    let awaited = gateway.awaited_hosts.iter().filter(|host| !is_wildcard(host));
    gateway.hosts.iter().flatten().chain(awaited)
}

impl Index {
    /// Notes the blocked hosts of a Gateway, and those by which its successor is recognized. If not all of these fit, those
    /// without a record come first.
    pub(crate) fn note_marked_hosts(&mut self, gateway: &Exposed) {
        let Some(marked) =
            self.memory.marks.marked.as_mut().and_then(|marked| marked.get_mut(&name_of(gateway)))
        else {
            return;
        };
        let still_there = hosts_of(gateway).filter(|host| marked.hosts.contains(*host));
        let mut hosts = BTreeSet::new();
        for host in
            gateway.without_dns.keys().chain(still_there).chain(hosts_of(gateway)).chain(&marked.hosts)
        {
            if hosts.len() == MARKED_HOSTS_MAX {
                break;
            }
            hosts.insert(host.clone());
        }
        marked.hosts = hosts;

        // After a start, the stored hosts count until every zone has been reconciled.
        let is_known =
            !self.memory.records.is_empty() && self.memory.records.values().all(|last| last.at.is_some());
        let is_blocked = |host: &&String| {
            self.memory.records.values().any(|last| last.marked.contains(*host))
                || (!is_known && marked.blocked.contains(*host))
        };
        marked.blocked = hosts_of(gateway).filter(is_blocked).take(MARKED_HOSTS_MAX).cloned().collect();
    }

    /// Gives a published Gateway the marks of its publishers, of the Gateway that it replaces and of the owner's clusters.
    pub(crate) fn update_marks(&mut self, gateway: &Exposed, registry: Option<&Registry>, wakes: &mut Wakes) {
        let (Some(rules), Some(all)) = (&gateway.mark_rules, &mut self.memory.marks.marked) else { return };
        if gateway.standing == RouteState::Going {
            return;
        }
        let (name, key) = (name_of(gateway), gateway.route.key.key());
        let before = all.get(&name).map(|marked| marked.marks.clone()).unwrap_or_default();
        let mut marks = &before | &rules.added;
        for (other, marked) in all.iter_mut() {
            let is_new = *other != name && !marked.others.contains(&name);
            if is_new && hosts_of(gateway).any(|host| marked.hosts.contains(host)) {
                marks.extend(&marked.marks);
                marked.others.insert(name.clone());
            }
        }
        if let Some(registry) = registry {
            let is_listed =
                |mark: &Mark| registry.is_listed_by_owner(registry.gateway_mark(&key, mark.name()));
            marks.extend(Mark::ALL.into_iter().filter(is_listed));
        }
        marks.retain(|mark| !rules.removed.contains(mark));
        if marks == before {
            return;
        }
        if marks.is_empty() {
            all.remove(&name);
        } else {
            let published = self
                .watched
                .topology
                .all(GATEWAY)
                .filter(|other| other.annotation(PUBLISH_THROUGH).is_some());
            let others =
                published.map(|other| other.key().to_string()).filter(|other| *other != name).collect();
            all.entry(name).or_insert(Marked { others, ..Marked::default() }).marks = marks;
        }
        self.wake_marker(wakes);
        if self.settings.has_registry && !self.is_preview() {
            self.memory.zones.keys().for_each(|account| self.wake_records(account, wakes));
        }
    }

    /// Forgets the Gateways that have been deleted for longer than a rename may take. Returns when the next one is due.
    pub(crate) fn forget_deleted_gateways(&mut self, now: Moment) -> Option<Moment> {
        let existing =
            BTreeSet::from_iter(self.watched.topology.all(GATEWAY).map(|gateway| gateway.key().to_string()));
        let earlier = std::mem::take(&mut self.memory.marks.deleted_at);
        let GatewayMarks { marked, deleted_at } = &mut self.memory.marks;
        marked.as_mut()?.retain(|name, marked| {
            marked.others.retain(|other| existing.contains(other));
            if existing.contains(name) {
                return true;
            }
            let since = earlier.get(name).copied().unwrap_or(now);
            let is_kept = now < since + self.settings.rename_grace;
            if is_kept {
                deleted_at.insert(name.clone(), since);
            }
            is_kept
        });
        deleted_at.values().min().map(|since| *since + self.settings.rename_grace)
    }

    pub(crate) fn wake_marker(&self, wakes: &mut Wakes) {
        if self.watches(GATEWAY) {
            self.wake_lease(wakes);
        }
    }
}
