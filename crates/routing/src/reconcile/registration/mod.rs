//! Applies the ownership registry to routes. Without `--owner-id`, nothing here has an effect.
//!
//! `tunnel` registers a tunnel, `rules` its rules, and `hosts` the hosts of a zone. All act on the situation that `registry`
//! reports.

mod entries;
mod hosts;
mod rules;
mod tunnel;

use std::collections::BTreeSet;

use model::registry::Registry;

pub(super) use self::hosts::ZoneHosts;
pub(super) use self::rules::Left;
pub(super) use self::tunnel::TunnelRegistry;
use crate::index::Index;
use crate::index::last_sync::{KeptBecause, Leaving};
use crate::types::Wakes;

impl Index {
    /// Returns the [`Holdings::routes`](crate::registry::Holdings::routes) of an account.
    #[must_use]
    pub fn route_holders(&self, registry: &Registry) -> Option<BTreeSet<u64>> {
        if !self.has_listed_tunnels() || !self.is_synced() {
            return None;
        }
        let mut holders = BTreeSet::new();
        for served in self.memory().served.values().filter(|served| !served.was_never_ours()) {
            if *served.account.as_ref()? != registry.account {
                continue;
            }
            holders.insert(registry.routes_holder(&served.tunnel.as_ref()?.id));
            for info in &self.memory().zones.get(&registry.account)?.zones {
                holders.insert(registry.routes_holder(&info.zone.id));
            }
        }
        Some(holders)
    }

    /// Counts the hosts of routes that this cluster serves although a peer with a higher priority holds them.
    #[must_use]
    pub fn hosts_on_standby(&self) -> usize {
        self.memory().records.values().map(|zone| zone.on_standby).sum()
    }

    /// Queues the rules and records that may have been kept for another cluster, or because the registry was unreadable.
    pub fn registry_changed(&self, account: &str, wakes: &mut Wakes) {
        for (source, _) in self.within(account) {
            self.wake_rules_of(source, wakes);
        }
        self.wake_records(account, wakes);
    }

    /// Stores what a zone's reconcile has decided about these hosts, and queues the tunnels that have work to do. `answer`
    /// concerns a host's rules in the tunnel with an ID. The `kept` hosts stay in DNS for a peer.
    pub(super) fn answer_leaving(
        &mut self,
        hosts: &BTreeSet<String>,
        answer: impl Fn(&str, &str) -> Leaving,
        kept: &BTreeSet<String>,
        wakes: &mut Wakes,
    ) {
        let mut changed = BTreeSet::new();
        for (source, served) in &mut self.memory_mut().served {
            let (Some(tunnel), rules) = (&served.tunnel, &mut served.rules) else { continue };
            let mut has_work = false;
            for host in hosts {
                if let Some(state) = rules.leaving.get_mut(host) {
                    let before = std::mem::replace(state, answer(host, &tunnel.id));
                    has_work |= *state == Leaving::Free
                        || (matches!(state, Leaving::Closed | Leaving::Served) && before != *state);
                    has_work |= kept.contains(host) && rules.withdrawn.insert(host.clone());
                }
                has_work |= !kept.contains(host) && rules.withdrawn.remove(host);
            }
            changed.extend(has_work.then(|| source.clone()));
        }
        changed.iter().for_each(|source| self.wake_rules_of(source, wakes));
    }

    /// Returns why rules of these hosts have not been removed.
    pub(super) fn left_rules(&self, hosts: &BTreeSet<&str>) -> Option<&KeptBecause> {
        let mut all = self.memory().served.values().filter_map(|served| served.rules.left.as_ref());
        let left = all.find(|left| hosts.iter().any(|host| left.hosts.contains(*host)))?;
        Some(&left.why)
    }
}
