//! Tracks which hosts a tunnel serves for which namespace, for `--host-ownership`.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use model::NextCheck;
use model::limits::PUBLISHERS_WAIT;

use super::Rules;
use crate::index::Index;
use crate::reconcile::Answers;
use crate::reconcile::step::{Flow, end};
use crate::reconcile::unit::UnitContext;
use crate::tunnel::host_ownership::{self, Served};
use crate::tunnel::live_paths;
use crate::types::HostOwnership;

impl Rules {
    /// Where namespaces compete for hosts, the snapshot is valid only once it is known which hosts every tunnel serves.
    pub(super) fn learn_served_hosts(
        &mut self,
        seen: &Answers,
        UnitContext { index, wakes, resources, now, .. }: &mut UnitContext<'_>,
    ) -> Flow<()> {
        let mode = index.settings().config.host_ownership;
        if mode == HostOwnership::Shared {
            return Ok(());
        }
        if self.last(index).is_some_and(|last| last.served_hosts.is_none()) {
            index.load_holders(&self.view, seen)?;
            self.attribute_first_rules(index);
            let is_contested = index.view().is_some_and(|view| index.needs_served_hosts(&view));
            if is_contested || index.needs_served_hosts(&self.view) {
                index.wake_rules(wakes);
                return end(NextCheck::Wait);
            }
        }
        if index.needs_served_hosts(&self.view) && index.has_unread_tunnel() {
            return end(NextCheck::Wait);
        }
        if mode == HostOwnership::Routes {
            return Ok(());
        }
        // A restart must not give a route the host that it was refused before.
        let left = index
            .memory()
            .first_reconcile
            .map_or(PUBLISHERS_WAIT, |first| (first + PUBLISHERS_WAIT).saturating_sub(*now));
        if !left.is_zero() && index.awaits_publishers(&self.view, *resources) {
            return end(NextCheck::After(left, Class::Retry));
        }
        Ok(())
    }

    /// Notes for which routes the tunnel serves the rules that this process has found.
    fn attribute_first_rules(&self, index: &mut Index) {
        let view = index.view_without_host_ownership().unwrap_or_default();
        let all = view.exposed.iter().map(|routed| &*routed.exposed);
        let (live, domain) = (self.live_rules(), &index.settings().config.cluster_domain);
        let mut served = host_ownership::served_by_rules(live, all.clone(), domain);
        let mut paths = BTreeSet::new();
        if index.settings().config.host_ownership == HostOwnership::Routes {
            paths = live_paths::of_live_rules(live, all, domain);
        } else if index.settings().has_registry {
            served.extend(host_ownership::reserved(live, domain));
        }
        if let Some(last) = self.last(index) {
            (last.served_hosts, last.first_paths) = (Some(served), paths);
        }
    }

    /// Queues a dry run's rules again if their hosts have changed. The operator would evict a route at its next drift check, once
    /// the hosts that it found at its start are no longer reserved.
    pub(super) fn preview_evictions(&self, served: Option<&Served>, cx: &mut UnitContext<'_>) {
        if cx.index.is_preview()
            && cx.index.needs_served_hosts(&self.view)
            && self.last(cx.index).is_some_and(|last| last.served_hosts.as_ref() != served)
        {
            cx.index.wake_rules(cx.wakes);
        }
    }

    /// Returns the hosts of rules that are in sync, including those that stay for another cluster.
    pub(super) fn served_hosts(&self, index: &Index) -> Option<Served> {
        let left = self.others.left.as_ref();
        let own = self.exposed.len() - usize::from(left.is_some());
        let mode = index.settings().config.host_ownership;
        if mode == HostOwnership::Shared {
            return None;
        }
        let mut served = host_ownership::served_by(&self.exposed[..own]);
        if mode == HostOwnership::Namespace {
            let reserved =
                host_ownership::reserved(self.live_rules(), &index.settings().config.cluster_domain);
            served.extend(reserved.filter(|(host, _)| left.is_some_and(|left| left.hosts.contains(host))));
        }
        Some(served)
    }
}
