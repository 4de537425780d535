//! Tracks which hosts a tunnel serves for which namespace, for `--host-ownership=namespace`.

use cf_api::budget::Class;

use super::Rules;
use crate::NextCheck;
use crate::limits::PUBLISHERS_WAIT;
use crate::routing::index::Index;
use crate::routing::model::config::HostOwnership;
use crate::routing::reconcile::Answers;
use crate::routing::reconcile::step::{Flow, end};
use crate::routing::reconcile::unit::UnitContext;
use crate::routing::tunnel::host_ownership::{self, Served};

impl Rules {
    /// With `--host-ownership=namespace`, the snapshot is valid only once it is known which hosts every tunnel serves.
    pub(super) fn learn_served_hosts(
        &mut self,
        seen: &Answers,
        UnitContext { index, wakes, resources, now, .. }: &mut UnitContext<'_>,
    ) -> Flow<()> {
        if index.settings.config.host_ownership != HostOwnership::Namespace {
            return Ok(());
        }
        if self.last(index).is_some_and(|last| last.served_hosts.is_none()) {
            index.load_holders(&self.view, seen)?;
            let view = index.view_without_host_ownership().unwrap_or_default();
            let all = view.exposed.iter().map(|one| &*one.exposed);
            let (live, domain) = (self.live_rules(), &index.settings.config.cluster_domain);
            let mut served = host_ownership::served_by_rules(live, all, domain);
            served.extend(host_ownership::reserved(live, domain).filter(|_| index.settings.has_registry));
            if let Some(last) = self.last(index) {
                last.served_hosts = Some(served);
            }
            index.wake_rules(wakes);
            return end(NextCheck::Wait);
        }
        if index.has_unread_tunnel() {
            return end(NextCheck::Wait);
        }
        // A restart must not give a route the host that it was refused before.
        let left = index
            .memory
            .first_reconcile
            .map_or(PUBLISHERS_WAIT, |first| (first + PUBLISHERS_WAIT).saturating_sub(*now));
        if !left.is_zero() && index.awaits_publishers(&self.view, *resources) {
            return end(NextCheck::After(left, Class::Retry));
        }
        Ok(())
    }

    /// Queues a dry run's rules again if their hosts have changed. The operator would evict a route at its next drift check, once
    /// the hosts that it found at its start are no longer reserved.
    pub(super) fn preview_evictions(&self, served: Option<&Served>, cx: &mut UnitContext<'_>) {
        if cx.index.is_preview()
            && self.last(cx.index).is_some_and(|last| last.served_hosts.as_ref() != served)
        {
            cx.index.wake_rules(cx.wakes);
        }
    }

    /// Returns the hosts of rules that are in sync, including those that stay for another cluster.
    pub(super) fn served_hosts(&self, index: &Index) -> Option<Served> {
        let left = self.others.left.as_ref();
        let own = self.exposed.len() - usize::from(left.is_some());
        (index.settings.config.host_ownership == HostOwnership::Namespace).then(|| {
            let reserved = host_ownership::reserved(self.live_rules(), &index.settings.config.cluster_domain);
            let reserved = reserved.filter(|(host, _)| left.is_some_and(|left| left.hosts.contains(host)));
            reserved.chain(host_ownership::served_by(&self.exposed[..own])).collect()
        })
    }
}
