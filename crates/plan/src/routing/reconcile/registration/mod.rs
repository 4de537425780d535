//! Applies the ownership registry to routes. Without `--owner-id`, nothing here has an effect.
//!
//! `tunnel` registers a tunnel and its rules, and `hosts` the hosts of a zone. Both act on the situation that `registry`
//! reports.

mod entries;
mod hosts;
mod tunnel;

use std::collections::BTreeSet;

pub(super) use self::hosts::ZoneHosts;
pub(super) use self::tunnel::{TunnelRegistry, restore_order};
use crate::registry::Registry;
use crate::routing::index::Index;
use crate::routing::index::last_sync::KeptBecause;
use crate::routing::model::Wakes;

impl Index {
    /// Returns the [`Holdings::routes`](crate::registry::Holdings::routes) of an account.
    #[must_use]
    pub fn route_holders(&self, registry: &Registry) -> Option<BTreeSet<u64>> {
        if self.leads.is_none() || !self.is_synced() {
            return None;
        }
        let mut holders = BTreeSet::new();
        for served in self.served.values().filter(|served| !served.was_never_ours()) {
            if *served.account.as_ref()? != registry.account {
                continue;
            }
            holders.insert(entries::holder(registry, &served.tunnel.as_ref()?.id));
            for info in &self.zones.get(&registry.account)?.zones {
                holders.insert(entries::holder(registry, &info.zone.id));
            }
        }
        Some(holders)
    }

    /// Queues the rules and records that may have been kept for another cluster, or because the registry was unreadable.
    pub fn registry_changed(&self, account: &str, wakes: &mut Wakes) {
        for (source, _) in self.within(account) {
            self.wake_rules_of(source, wakes);
        }
        self.wake_records(account, wakes);
    }

    /// Returns why rules of these hosts have not been removed.
    pub(super) fn left_rules(&self, hosts: &BTreeSet<&str>) -> Option<&KeptBecause> {
        let mut all = self.served.values().filter_map(|served| served.rules.left.as_ref());
        let left = all.find(|left| hosts.iter().any(|host| left.hosts.contains(*host)))?;
        Some(&left.why)
    }
}
