//! Lists the zones of a Cloudflare account, so that each host of a route can be matched to its zone.

use std::collections::BTreeMap;

use cf_api::budget::Class;
use model::NextCheck;
use model::dns::ZoneInfo;
use model::dns::zone::zone_of;
use model::limits::POLL_INTERVAL_MAX;

use super::step::{Flow, NextStep, end};
use super::unit::{Unit, UnitContext};
use super::{Answers, Endpoint, ReconcileError};
use crate::index::https::zones_asked_for;
use crate::index::{AccountZones, TunnelSource};
use crate::source::member_of;
use crate::types::https::AlwaysHttps;

pub(super) struct Zones {
    account: String,
    /// The tunnel whose API token is used.
    source: TunnelSource,
    /// The change counter before the list was requested.
    at: u64,
    /// Whether the settings that have been read before may have changed.
    is_https_due: bool,
}

impl Zones {
    pub(super) fn begin(account: &str, UnitContext { index, .. }: &mut UnitContext<'_>) -> Flow<Self> {
        // The token of any working tunnel in the account can list the zones for all of them.
        let source = index.within(account).min_by_key(|(_, served)| served.failure.is_some());
        let Some(source) = source.map(|(source, _)| source.clone()) else {
            index.memory_mut().zones.remove(account);
            index.memory_mut().unlisted.remove(account);
            index.memory_mut().https.by_account.remove(account);
            return end(NextCheck::Forget);
        };
        let is_https_due = index.memory_mut().https.due.remove(account);
        Ok(Self { account: account.to_owned(), source, at: index.changes(), is_https_due })
    }

    /// Reads Always Use HTTPS for the `zones` in which a route asks for HTTPS, and queues those routes if it is new.
    fn read_https(&self, zones: &[ZoneInfo], seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let Some(view) = cx.index.view() else { return Ok(()) };
        let zones = Vec::from_iter(zones.iter().map(|facts| facts.zone.clone()));
        let mut settings = BTreeMap::new();
        for zone in zones_asked_for(&view, &zones) {
            let setting = match cx.index.memory().https.get(&self.account, zone) {
                Some(known) if !self.is_https_due && seen.class != Class::Drift => known,
                known => match seen.get(
                    &self.source,
                    Endpoint::AlwaysHttps(zone.to_owned()),
                    "read a zone's setting",
                ) {
                    Ok(Some(setting)) if setting["value"] == "on" => AlwaysHttps::On,
                    Ok(Some(setting)) if setting["value"] == "off" => AlwaysHttps::Off,
                    Ok(_) => AlwaysHttps::Unknown,
                    // Routes do not need this permission, and no failure of this read may hold them up.
                    Err(NextStep::Done(Err(error))) if error.is_about_credentials() => AlwaysHttps::Unknown,
                    Err(NextStep::Done(Err(_))) => known.unwrap_or(AlwaysHttps::Unknown),
                    Err(step) => return Err(step),
                },
            };
            settings.insert(zone.to_owned(), setting);
        }
        let known = cx.index.memory_mut().https.by_account.entry(self.account.clone()).or_default();
        if *known != settings {
            *known = settings;
            let asking = view.exposed.iter().filter(|routed| routed.exposed.https.is_some());
            cx.wakes.extend(asking.filter_map(|routed| member_of(&routed.exposed.route.key)));
        }
        Ok(())
    }
}

impl Unit for Zones {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let account = &self.account;
        let listed = seen.list(&self.source, Endpoint::Zones, "list the zones of the account")?;
        let mut zones = ZoneInfo::parse(listed);
        zones.retain(|one| cx.index.settings().config.domains.overlaps(&one.zone.name));
        self.read_https(&zones, seen, cx)?;
        let UnitContext { index, wakes, resources, .. } = cx;
        let before = index
            .memory_mut()
            .zones
            .insert(account.clone(), AccountZones { zones: zones.clone(), at: self.at });
        index.memory_mut().unlisted.remove(account);
        index.refresh_publishers(*resources, wakes);
        let Some(view) = index.view() else { return Ok(NextCheck::Drift) };
        let is_newer = before.as_ref().is_some_and(|before| before.at < self.at);
        if before.as_ref().is_none_or(|before| before.zones != zones) {
            let mut gone = before.map(|before| before.zones).unwrap_or_default();
            gone.retain(|old| zones.iter().all(|one| one.zone.id != old.zone.id));
            gone.iter().for_each(|old| drop(index.memory_mut().records.remove(&old.zone.id)));
            index.compare_desired(&view, wakes);
            index.wake_handed_over(wakes);
            index.wake_customer_rules(wakes);
            // Another plan may have room for more records.
            if index.memory().records.values().any(|last| last.full.is_some()) {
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
        } else if hosts().any(|host| zone_of(host, &names).is_none() && !index.has_custom_hostname(host)) {
            NextCheck::After(POLL_INTERVAL_MAX, Class::Drift)
        } else {
            NextCheck::Drift
        })
    }

    fn report(&mut self, done: &mut Result<NextCheck, ReconcileError>, cx: &mut UnitContext<'_>) {
        // If an earlier list is cached, records can still be written, so routes get no warning.
        if let Err(error) = done
            && error.again != NextCheck::Wait
            && !cx.index.memory().zones.contains_key(&self.account)
        {
            cx.index.memory_mut().unlisted.insert(self.account.clone(), error.notice());
            cx.index.wake_routes([], cx.wakes);
        }
    }
}
