//! Keeps the records of a host that has left its route for the grace period, because another route may be about to get it.
//! Resolvers would cache the answer that the name does not exist for much longer than the gap lasts.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use model::NextCheck;
use model::dns::LiveRecord;

use super::{Records, UnitContext};
use crate::dns::desired::DesiredHost;
use crate::index::Index;

impl Records {
    /// Leaves a host as it is if it leads to no tunnel, and only routes in their grace period ask for that.
    pub(super) fn withhold_lost_records(&mut self, live: &[LiveRecord], index: &Index) {
        let lingering = BTreeSet::from_iter(index.lingering_routes());
        if lingering.is_empty() {
            return;
        }
        let to_tunnels = live.iter().filter(|record| record.tunnel().is_some());
        let routed = BTreeSet::from_iter(to_tunnels.map(|record| &record.name));
        for (host, routes) in self.desired.named_by.iter().filter(|(host, _)| !routed.contains(host)) {
            if routes.iter().all(|route| lingering.contains(route) || index.is_deleted(route))
                && let Some(desired @ DesiredHost::Serve { .. }) = self.desired.hosts.get_mut(host)
            {
                (*desired, self.has_withheld) = (DesiredHost::Freeze, true);
            }
        }
    }

    /// Returns the hosts that no route names, and whose records must not be deleted yet.
    pub(super) fn hosts_in_grace(&self, cx: &mut UnitContext<'_>) -> BTreeSet<String> {
        let plans = self.planned.iter().flat_map(|planned| &planned.plans);
        let mut unnamed = BTreeSet::from_iter(plans.filter(|plan| plan.is_derived()).map(|plan| &plan.host));
        for (route, hosts) in &self.view.released {
            // A deletion has had its grace period, and the controller of a route's new class needs the name. An HTTPRoute that
            // was only detached may get another Gateway.
            let is_deleted = cx.index.is_deleted_with_parents(route);
            for host in hosts.iter().filter(|host| is_deleted || !self.view.withdrawn.contains(*host)) {
                unnamed.remove(host);
            }
        }
        let mut tunnels = BTreeMap::new();
        for record in self.live.iter().flatten().filter(|record| unnamed.contains(&record.name)) {
            let tunnel =
                record.tunnel().filter(|id| self.tunnels.iter().any(|own| own.id.eq_ignore_ascii_case(id)));
            tunnels.extend(tunnel.map(|id| (record.name.clone(), id)));
        }
        cx.index.keep_unnamed_hosts(&self.facts.zone.id, tunnels, self.removal_waits.is_none(), cx.now)
    }

    /// Brings the next reconcile forward to the end of the first grace period.
    pub(super) fn at_end_of_grace(&self, next: NextCheck, cx: &mut UnitContext<'_>) -> NextCheck {
        let last = self.last(cx.index);
        let ends =
            last.unnamed.values().map(|host| host.until).chain(last.no_longer_adopted.values().copied());
        let Some(until) = ends.filter(|until| self.began < *until).min() else { return next };
        let left = until.saturating_sub(cx.now);
        match next {
            NextCheck::Drift => NextCheck::After(left, Class::Drift),
            NextCheck::After(delay, class) => NextCheck::After(delay.min(left), class),
            next => next,
        }
    }
}
