//! Lists the zones of a Cloudflare account, so that each host of a route can be matched to its zone.

use cf_api::budget::Class;

use super::step::{Flow, end};
use super::unit::{Unit, UnitContext};
use super::{Answers, Endpoint, ReconcileError};
use crate::NextCheck;
use crate::dns::ZoneInfo;
use crate::dns::zone::zone_of;
use crate::limits::POLL_INTERVAL_MAX;
use crate::routing::index::AccountZones;
use crate::routing::index::TunnelSource;
use crate::routing::source::member_of;

pub(super) struct Zones {
    account: String,
    /// The tunnel whose API token is used.
    source: TunnelSource,
    /// The change counter before the list was requested.
    at: u64,
}

impl Zones {
    pub(super) fn begin(account: &str, UnitContext { index, .. }: &mut UnitContext<'_>) -> Flow<Self> {
        // The token of any working tunnel in the account can list the zones for all of them.
        let source = index.within(account).min_by_key(|(_, served)| served.failure.is_some());
        let Some(source) = source.map(|(source, _)| source.clone()) else {
            index.memory.zones.remove(account);
            index.memory.unlisted.remove(account);
            return end(NextCheck::Forget);
        };
        Ok(Self { account: account.to_owned(), source, at: index.changes() })
    }
}

impl Unit for Zones {
    fn decide(
        &mut self,
        seen: &Answers,
        UnitContext { index, wakes, resources, .. }: &mut UnitContext<'_>,
    ) -> Flow<NextCheck> {
        let account = &self.account;
        let listed = seen.list(&self.source, Endpoint::Zones, "list the zones of the account")?;
        let mut zones = ZoneInfo::parse(listed);
        zones.retain(|one| index.settings.config.domains.overlaps(&one.zone.name));
        let before =
            index.memory.zones.insert(account.clone(), AccountZones { zones: zones.clone(), at: self.at });
        index.memory.unlisted.remove(account);
        index.refresh_publishers(*resources, wakes);
        let Some(view) = index.view() else { return Ok(NextCheck::Drift) };
        let is_newer = before.as_ref().is_some_and(|before| before.at < self.at);
        if before.as_ref().is_none_or(|before| before.zones != zones) {
            let mut gone = before.map(|before| before.zones).unwrap_or_default();
            gone.retain(|old| zones.iter().all(|one| one.zone.id != old.zone.id));
            gone.iter().for_each(|old| drop(index.memory.records.remove(&old.zone.id)));
            index.compare_desired(&view, wakes);
            index.wake_handed_over(wakes);
            // Another plan may have room for more records.
            if index.memory.records.values().any(|last| last.full.is_some()) {
                index.wake_records(account, wakes);
            }
            // Records in the new zones may prove ownership of a tunnel.
            let open = index.within(account).filter(|(_, served)| served.ours().is_none());
            for source in &open.map(|(source, _)| source.clone()).collect::<Vec<_>>() {
                gone.iter().for_each(|old| index.searched(source, &old.zone.id, false, wakes));
                index.wake_rules_of(source, wakes);
            }
            index.wake_routes(view.exposed.iter().map(|one| one.exposed.route.key.clone()), wakes);
        }
        // The warning about an inactive zone waits for a list that is newer than the route.
        let inactive = view.exposed.iter().filter(|_| is_newer).map(|one| &one.exposed);
        let inactive =
            inactive.filter(|one| one.named_hosts().any(|host| index.inactive_zone(account, host).is_some()));
        wakes.extend(inactive.filter_map(|one| member_of(&one.route.key)));
        let names = index.zone_names(account);
        let is_its = |source: &TunnelSource| index.within(account).any(|(one, _)| one == source);
        let its = view.exposed.iter().filter(|one| one.source.as_ref().is_none_or(is_its));
        let hosts = || its.clone().flat_map(|one| one.exposed.hosts.iter().flatten());
        // No event signals that a host's zone was activated, or added in the dashboard.
        Ok(if hosts().any(|host| index.inactive_zone(account, host).is_some()) {
            NextCheck::Pending(POLL_INTERVAL_MAX)
        } else if hosts().any(|host| zone_of(host, &names).is_none()) {
            NextCheck::After(POLL_INTERVAL_MAX, Class::Drift)
        } else {
            NextCheck::Drift
        })
    }

    fn report(&mut self, done: &mut Result<NextCheck, ReconcileError>, cx: &mut UnitContext<'_>) {
        // If an earlier list is cached, records can still be written, so routes get no warning.
        if let Err(error) = done
            && error.again != NextCheck::Wait
            && !cx.index.memory.zones.contains_key(&self.account)
        {
            cx.index.memory.unlisted.insert(self.account.clone(), error.notice());
            cx.index.wake_routes([], cx.wakes);
        }
    }
}
