//! Reconciles the DNS records of the route hosts in one zone.
//!
//! Lists the zone's records, plans each host with `dns::plan_zone`, and sends the writes through `batches`. A stale list
//! is read again, and writes that might cut off traffic wait.

mod adoption;
mod detach;
mod exchange;
mod external_dns;
mod finish;
mod grace;
mod holders;
mod hosts;
mod marks;
mod placement;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use jiff::Timestamp;
use kinds::hooks::domain_name::is_below;
use kinds::limits::{dns_batch, dns_comment};
use model::dns::batches::{Batches, ListedZone, deletes};
use model::dns::zone::{Zone, zone_of};
use model::dns::{
    Cause, FormerRecord, HostOutcome, HostPlan, LiveRecord, ZoneInfo, parse_records, replace_former,
};
use model::limits::{CATCH_UP_DELAY, HOST_BATCH_MAX, REJECTED_HOST_RETRY, UNKNOWN_TUNNELS_MAX};
use model::{MemberId, NextCheck, Outcome, Projection, RouteKey};

use self::adoption::Adoptions;
use self::placement::Placements;
use super::acts::without_copies;
use super::step::{Flow, NextStep, end, send};
use super::takeover::is_connected;
use super::unit::{Unit, UnitContext};
use super::{Answers, Endpoint, ReconcileError};
use crate::dns::audit::{self, ZoneState};
use crate::dns::desired::{DesiredHost, DesiredHosts, TunnelName};
use crate::dns::{LiveRecords, ZoneScope, orphans, proves_ownership, unknown_tunnels};
use crate::index::last_sync::LastRecordsSync;
use crate::index::view::RoutingView;
use crate::index::{Index, ManagedTunnel, Removal, Routed, TunnelOwnership, TunnelSource};
use crate::tunnel::handover::{LeavingHost, departures};
use crate::types::{ANY_ROUTE, Moment, Notice};

pub(super) struct Records {
    view: RoutingView,
    account: String,
    /// The tunnel whose API token is used.
    source: TunnelSource,
    facts: ZoneInfo,
    zones: Vec<Zone>,
    /// The tunnels that kflare owns in the account.
    tunnels: Vec<TunnelName>,
    /// The tunnels whose ownership this zone's records may prove.
    asked: Vec<(TunnelSource, TunnelName)>,
    desired: DesiredHosts,
    digest: u64,
    began: Moment,
    /// The same by the clock.
    time: Timestamp,
    /// The hosts whose rules wait for this reconcile to move them to a peer, and those that are listed as kept for one.
    leaving: BTreeSet<String>,
    /// Without the `former` ones.
    live: Option<Vec<LiveRecord>>,
    /// The records of deleted DNSRecords that the routes may replace.
    former: Vec<FormerRecord>,
    planned: Option<Planned>,
    /// Whether `batches` has its plans.
    is_sending: bool,
    /// When to retry the removals that are not confirmed yet.
    removal_waits: Option<NextCheck>,
    /// The hosts that stay on their tunnel until a cloudflared connects to the new one.
    unconnected: BTreeSet<String>,
    /// The hosts that get no record because of the marks of their Gateway.
    blocked: BTreeMap<(RouteKey, marks::Blocked), Vec<String>>,
    batches: Batches<ReconcileError>,
    /// The hosts whose records this reconcile has written, so that `live` is outdated for them.
    rewritten: BTreeSet<String>,
    /// Whether to ask again for what Cloudflare has rejected.
    is_retry_due: bool,
    /// The hosts that detached reconciles were writing when this one began.
    elsewhere: BTreeSet<String>,
    /// Whether a host gets no record because its routes are in their grace period.
    has_withheld: bool,
    /// The name of this reconcile, if it is detached.
    detached: Option<MemberId>,
}

#[derive(Default)]
struct Planned {
    plans: Vec<HostPlan>,
    /// The CNAME changes that wait until the old tunnel's rules are read.
    postponed: Vec<LeavingHost>,
    /// Whether some tunnels were not looked up because of `UNKNOWN_TUNNELS_MAX`.
    has_unknown_tunnels: bool,
    /// The hosts whose records stay until the ownership registry can be read, each with its warning.
    undeleted: BTreeMap<String, Notice>,
    placements: Placements,
    adoptions: Adoptions,
}

impl Unit for Records {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        if self.live.is_none() {
            let mut live = self.read(seen, cx)?;
            self.note_present_tunnels(&live, seen, cx)?;
            self.withhold_lost_records(&live, cx.index);
            self.exchange_hosts(&mut live, cx);
            self.live = Some(live);
        }
        if self.planned.is_none() {
            self.apply_marks(seen, cx)?;
            self.follow_holders(seen, cx)?;
            let planned = self.plan(seen, cx)?;
            self.follow_serving_peers(&planned.placements, seen, cx)?;
            self.planned = Some(planned);
        }
        if !self.is_sending {
            self.hold_moves(seen, cx)?;
            self.select(seen, cx)?;
        }
        self.store_adoptions(seen, cx)?;
        let batch = self.batches.next(dns_batch(&self.facts.plan).min(HOST_BATCH_MAX));
        match seen.writer(&self.source)?.records(&self.facts.zone.id, batch)? {
            Some(act) if cx.index.is_preview() => send(act),
            Some(act) => send(without_copies(act)),
            None => self.finish(seen, cx).map(|next| self.at_end_of_grace(next, cx)),
        }
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        if self.absorb_adoptions(&outcome, seen)? {
            return Ok(());
        }
        let (plans, desired): (Vec<&HostPlan>, _) = (self.batches.sending.iter().collect(), &self.desired);
        if let Some(LastRecordsSync { synced, .. }) = cx.index.memory().records.get(&self.facts.zone.id) {
            let live = self.live.as_deref().unwrap_or_default();
            let state = ZoneState { live, desired, synced, is_deleted: &|key| cx.index.is_deleted(key) };
            cx.effects.changes.extend(audit::changes(&state, &plans, &outcome));
        }
        if !matches!(outcome, Outcome::Done(_)) {
            let error = seen.failed(&outcome, &format!("write records of zone {}", self.facts.zone.name));
            self.batches.failed(&outcome, error.about_records_of(&self.facts.zone.name));
            return Ok(());
        }
        cx.effects.freed_zone = plans.iter().any(|plan| deletes(plan)).then(|| self.facts.zone.id.clone());
        let last = self.last(cx.index);
        last.synced.applied(plans.iter().copied(), desired);
        last.written.add(&self.batches.sending, cx.now);
        for plan in &plans {
            last.unnamed.remove(&plan.host);
        }
        self.rewritten.extend(plans.iter().map(|plan| plan.host.clone()));
        self.report_moves(cx);
        Ok(())
    }

    fn detach(&mut self, cx: &mut UnitContext<'_>) -> Option<MemberId> {
        self.keep_only_sending(cx)
    }

    fn report(
        &mut self,
        done: &mut Result<NextCheck, ReconcileError>,
        UnitContext { index, wakes, .. }: &mut UnitContext<'_>,
    ) {
        if let Some(name) = &self.detached {
            self.last(index).detached.remove(name);
        }
        match done {
            Ok(NextCheck::Wait) => self.last(index).due_for = None,
            // The comparison for a change during the reconcile could not take this reconcile's writes into account.
            Ok(NextCheck::Drift | NextCheck::Unchanged | NextCheck::After(_, Class::Drift))
                if index.changes() > self.view.at =>
            {
                index.view().iter().for_each(|view| index.compare_desired(view, wakes));
                index.wake_routes([], wakes);
                index.wake_unreferenced_tunnels(wakes);
            }
            Ok(_) => {}
            Err(error) => {
                let last = self.last(index);
                last.failure = Some(error.notice());
                last.due_for = last.due_for.filter(|due| *due != self.digest);
                index.wake_routes([], wakes);
                if matches!(error.class, Some(ErrorClass::Forbidden | ErrorClass::NotFound)) {
                    // List the zones again, so that routes stop waiting for a zone that was deleted.
                    index.wake_zones(&self.account, wakes);
                }
            }
        }
    }
}

impl Records {
    pub(super) fn begin(zone: &str, class: Class, time: Timestamp, cx: &mut UnitContext<'_>) -> Flow<Self> {
        let begun = Self::snapshot(zone, class, time, cx).and_then(|records| {
            cx.wait_for_finalizers(Projection::HostRecords, zone, &records.view).map(|()| records)
        });
        if let (Err(_), Some(last)) = (&begun, cx.index.memory_mut().records.get_mut(zone)) {
            last.due_for = None;
        }
        begun
    }

    /// Until kflare owns a tunnel in the account, records are read only to prove ownership.
    fn snapshot(zone: &str, class: Class, time: Timestamp, cx: &mut UnitContext<'_>) -> Flow<Self> {
        let view = cx.index.view();
        let needs_rules = view.as_ref().is_some_and(|view| cx.index.needs_served_hosts(view));
        if needs_rules && cx.index.has_unread_tunnel() && cx.index.zone(zone).is_some() {
            // Only the live rules say which routes may use their hosts. Their reconcile queues a zone without a digest.
            cx.index.memory_mut().records.entry(zone.to_owned()).or_default().desired_digest = None;
            return end(NextCheck::Wait);
        }
        let index = &*cx.index;
        let Some((account, facts)) = index.zone(zone) else { return end(NextCheck::Forget) };
        let asks = |(source, served): (&TunnelSource, &ManagedTunnel)| match &served.taken {
            TunnelOwnership::Asked { zones, .. } if zones.contains(zone) => {
                Some((source.clone(), served.tunnel.clone()?))
            }
            _ => None,
        };
        let (asked, tunnels): (Vec<_>, _) =
            (index.within(account).filter_map(asks).collect(), index.tunnels(account));
        let Some(view) = view.filter(|_| !(tunnels.is_empty() && asked.is_empty())) else {
            return end(NextCheck::Wait);
        };
        let desired = index.desired_hosts(&view, account).unwrap_or_default().within(&facts.zone.name);
        let source = index.writer(&desired, &view, account, &facts.zone);
        let Some(source) = source.or_else(|| Some(asked.first()?.0.clone())) else {
            return end(NextCheck::Wait);
        };
        let mut records = Self {
            digest: index.digest(&desired, account, &facts.zone),
            account: account.clone(),
            zones: index.zone_names(account),
            facts: facts.clone(),
            began: cx.now,
            time,
            leaving: BTreeSet::new(),
            view,
            source,
            tunnels,
            asked,
            desired,
            live: None,
            former: Vec::new(),
            planned: None,
            is_sending: false,
            removal_waits: None,
            unconnected: BTreeSet::new(),
            blocked: BTreeMap::new(),
            batches: Batches::default(),
            rewritten: BTreeSet::new(),
            is_retry_due: false,
            elsewhere: BTreeSet::new(),
            has_withheld: false,
            detached: None,
        };
        let rules = index.within(account).map(|(_, served)| &served.rules);
        let leaving = rules.flat_map(|rules| rules.leaving.keys().chain(&rules.withdrawn));
        records.leaving = leaving.filter(|host| records.is_here(host)).cloned().collect();
        for desired in records.desired.hosts.values_mut().filter(|_| !facts.allows_tags()) {
            if let DesiredHost::Serve { attributes, .. } = desired {
                Arc::make_mut(attributes).tags = None;
            }
        }
        let (is_preview, leads_to) = (index.is_preview(), records.leads_to());
        let may_be_deleting = leads_to.iter().any(|tunnel| cx.may_be_deleting(tunnel));
        let last = records.last(cx.index);
        last.may_inherit_a_write |= last.at.is_none() && !is_preview;
        last.begin(&records.desired, records.digest, leads_to);
        records.elsewhere.extend(last.detached.values().flatten().map(|plan| plan.host.clone()));
        (records.batches.doubted, records.batches.hung) = (last.doubted.clone(), last.hung.clone());
        (records.batches.refused, records.batches.full) = (last.refused.clone(), last.full.clone());
        records.is_retry_due =
            class == Class::Drift && last.refused_at.is_none_or(|at| at + REJECTED_HOST_RETRY <= cx.now);
        if may_be_deleting { end(NextCheck::After(CATCH_UP_DELAY, class)) } else { Ok(records) }
    }

    fn last<'k>(&self, index: &'k mut Index) -> &'k mut LastRecordsSync {
        index.memory_mut().records.entry(self.facts.zone.id.clone()).or_default()
    }

    fn is_here(&self, host: &str) -> bool {
        zone_of(host, &self.zones).is_some_and(|zone| zone.id == self.facts.zone.id)
    }

    /// The IDs of the tunnels that the zone's hosts may point to once their records are in sync.
    fn leads_to(&self) -> BTreeSet<String> {
        let here = self.desired.hosts.iter().filter(|(host, _)| is_below(host, &self.facts.zone.name));
        let tunnels = here.flat_map(|(_, desired_host)| match desired_host {
            DesiredHost::Serve { tunnel, .. } => std::slice::from_ref(&**tunnel),
            DesiredHost::Freeze => &self.tunnels,
            DesiredHost::LetGo | DesiredHost::Retain => &[],
        });
        tunnels.map(|tunnel| tunnel.id.clone()).collect()
    }

    /// Lists the records, and uses them as evidence for the tunnels whose ownership is open.
    fn read(&self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<Vec<LiveRecord>> {
        let zone = &self.facts.zone;
        let doing = format!("list the records of zone {}", zone.name);
        let live = match seen.list(&self.source, Endpoint::Records(zone.id.clone()), &doing) {
            // A token may see more zones than it can edit. Nothing is planned in this one, so nothing is written.
            Err(NextStep::Done(Err(error)))
                if error.class == Some(ErrorClass::Forbidden) && !self.is_needed(cx.index) =>
            {
                Vec::new()
            }
            Err(NextStep::Done(Err(error))) => return Err(error.about_records_of(&zone.name).into()),
            listed => {
                let live = parse_records(listed?, cx.resources);
                self.last(cx.index).synced.listed(&live);
                live
            }
        };
        let written = &mut self.last(cx.index).written;
        written.expire(self.began);
        if let Some(delay) = written.relist_delay(&live, &self.elsewhere, cx.now) {
            return end(NextCheck::After(delay, Class::Retry));
        }
        let at_hosts = live.iter().filter(|record| self.desired.hosts.contains_key(&record.name));
        self.last(cx.index).addresses = at_hosts.map(|record| record.id.clone()).collect();
        for (source, tunnel) in &self.asked {
            cx.index.searched(source, &zone.id, proves_ownership(&live, &zone.name, tunnel), cx.wakes);
        }
        if self.tunnels.is_empty() { end(NextCheck::Wait) } else { Ok(live) }
    }

    /// Whether the zone may hold records of routes: one has or had a host there, or a live rule has.
    fn is_needed(&self, index: &Index) -> bool {
        let routed = index.routed_rules(&self.account).into_values().flatten().flat_map(BTreeMap::keys);
        let named = self.desired.hosts.keys().chain(self.view.released.values().flatten());
        // A token may lack DNS permissions on purpose if the routes manage their own records.
        let manages_dns =
            |one: &&Routed| one.exposed.options.as_ref().is_none_or(|options| options.manages_dns);
        let (managing, others): (Vec<_>, Vec<_>) = self.view.exposed.iter().partition(manages_dns);
        let unmanaged = &hosts_of(&others) - &hosts_of(&managing);
        named.chain(routed.map(|(host, _)| host)).any(|host| self.is_here(host) && !unmanaged.contains(host))
            || index.memory().records.get(&self.facts.zone.id).is_some_and(|last| last.synced.has_hosts())
            || index
                .memory()
                .predicted
                .as_ref()
                .is_some_and(|predicted| predicted.has_live_host(|host| self.is_here(host)))
    }

    fn plan(&self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<Planned> {
        let (index, live) = (&*cx.index, self.live.as_deref().unwrap_or_default());
        let mut deleted: BTreeSet<String> =
            index.within(&self.account).flat_map(|(_, served)| served.deleted_tunnels.clone()).collect();
        let scope = ZoneScope {
            zone: &self.facts.zone,
            zones: &self.zones,
            desired_hosts: &self.desired,
            tunnels: &self.tunnels,
            deleted_tunnels: &deleted.clone(),
            comments: index.settings().config.comments.as_ref(),
            comment_characters_max: dns_comment(&self.facts.plan),
            hashes_wildcards: index
                .memory()
                .records
                .get(&self.facts.zone.id)
                .is_some_and(|last| last.hashes_wildcards),
        };
        let standing = LiveRecords::new(&scope, live);
        let mut unknown = unknown_tunnels(&scope, &standing).into_iter();
        for id in unknown.by_ref().take(UNKNOWN_TUNNELS_MAX) {
            deleted.extend(seen.is_deleted(&self.source, &id)?.then_some(id));
        }
        let unknown: BTreeSet<String> = unknown.collect();
        let (mut plans, placements, adoptions) =
            self.plan_hosts(&ZoneScope { deleted_tunnels: &deleted, ..scope }, &standing, seen, cx)?;
        // The DNSRecord has asked the registry before it made the offer.
        plans.iter_mut().for_each(|plan| replace_former(plan, &self.former, None));
        let undeleted = plans.iter().filter_map(awaits_registry).collect();
        plans.retain(|plan| !self.elsewhere.contains(&plan.host));
        self.report_orphans(orphans(&scope, &standing), cx);
        self.last(cx.index).synced.planned(&plans, &self.desired);
        // Keep the ownership TXT record while the tunnel is unchecked. Without it, a CNAME to a deleted tunnel could
        // never be proven to be kflare's again.
        let unchecked = live.iter().filter(|record| record.tunnel().is_some_and(|id| unknown.contains(&id)));
        let unchecked: BTreeSet<&String> = unchecked.map(|record| &record.name).collect();
        plans.retain(|plan| {
            !(matches!(plan.outcome, HostOutcome::LetGo { .. }) && unchecked.contains(&plan.host))
        });
        let mut postponed = departures(&plans, live, &self.desired);
        if let Some(predicted) = &mut cx.index.memory_mut().predicted {
            predicted.add_hosts(&self.facts.zone.name, &plans);
            predicted.deleted_tunnels.extend(deleted);
            postponed.clear();
        }
        if !postponed.is_empty() {
            let (index, routed) = (&*cx.index, cx.index.routed_rules(&self.account));
            let desired = index.desired_hosts(&self.view, &self.account);
            if desired
                .is_none_or(|desired| index.digest(&desired, &self.account, &self.facts.zone) != self.digest)
            {
                // Rules that were read in the meantime changed the desired hosts.
                return end(NextCheck::Now(seen.class));
            }
            let released: BTreeSet<&String> = self.view.released.values().flatten().collect();
            postponed.retain(|leaving| leaving.may_cut_traffic(&routed) && !released.contains(&leaving.host));
            plans.retain(|plan| !postponed.iter().any(|leaving| leaving.host == plan.host));
        }
        Ok(Planned {
            plans,
            postponed,
            has_unknown_tunnels: !unknown.is_empty(),
            undeleted,
            placements,
            adoptions,
        })
    }

    fn report_orphans(&self, mut orphans: BTreeSet<String>, cx: &mut UnitContext<'_>) {
        orphans.retain(|name| self.desired.is_complete && cx.index.settings().config.domains.includes(name));
        let reported = std::mem::replace(&mut self.last(cx.index).orphans, orphans.clone());
        cx.effects.warnings.extend(orphans.difference(&reported).map(|name| {
            format!("CNAME {name} points at the tunnel, but no {ANY_ROUTE} names it; it is kept because it has no ownership TXT record, so delete it in Cloudflare if it is unused")
        }));
    }

    /// Drops the plans that would move a host from a connected tunnel to one without a cloudflared.
    fn hold_moves(&mut self, seen: &Answers, cx: &UnitContext<'_>) -> Flow<()> {
        let Some(Planned { plans, .. }) = self.planned.as_mut().filter(|_| !cx.index.is_preview()) else {
            return Ok(());
        };
        for LeavingHost { host, from, to } in
            departures(plans, self.live.as_deref().unwrap_or_default(), &self.desired)
        {
            if let Some(to) = to
                && self.tunnels.iter().any(|tunnel| tunnel.id == from)
                && !is_connected(&self.source, &to, seen)?
                && is_connected(&self.source, &from, seen)?
                && !seen.is_deleted(&self.source, &from)?
            {
                self.unconnected.insert(host);
            }
        }
        plans.retain(|plan| !self.unconnected.contains(&plan.host));
        Ok(())
    }

    /// Hands the plans that may be written now to `batches`. Unconfirmed removals wait, but block nothing else.
    fn select(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let plans = self.planned.as_ref().map_or(&[][..], |planned| &planned.plans);
        if plans.iter().any(|plan| !plan.writes.is_empty()) {
            cx.wait_for_predecessor(seen)?;
        }
        let derived = plans.iter().filter(|plan| plan.is_derived()).map(|plan| plan.host.clone()).collect();
        let removal = Removal::of(derived, plans.iter().filter(|plan| plan.is_owned).count(), &self.view);
        match cx.confirm(removal.as_ref(), self.view.at, seen) {
            Err(NextStep::Done(Ok(next))) => self.removal_waits = Some(next),
            confirmed => confirmed?,
        }
        let staying = self.hosts_in_grace(cx);
        let plans = self.planned.iter_mut().flat_map(|planned| &mut planned.plans);
        let open = plans.filter(|plan| {
            !plan.is_derived() || self.removal_waits.is_none() && !staying.contains(&plan.host)
        });
        // The writes are moved, because only the outcomes are needed from here on.
        let open = open.map(|plan| HostPlan { writes: std::mem::take(&mut plan.writes), ..plan.clone() });
        let records = self.live.as_ref().map_or(0, Vec::len);
        self.batches
            .select(open, ListedZone { records, plan: &self.facts.plan, is_retry_due: self.is_retry_due });
        self.is_sending = true;
        Ok(())
    }
}

/// Returns the host and its warning, if its records cannot be deleted until the registry can be read.
fn awaits_registry(plan: &HostPlan) -> Option<(String, Notice)> {
    let refusal = plan.refusal.as_deref()?;
    let is_deletion = !matches!(plan.outcome, HostOutcome::Conflict(_) | HostOutcome::Standby(_));
    let notice = || Notice::RemovalWaits { host: plan.host.clone(), why: refusal.message.clone() };
    (is_deletion && refusal.cause == Cause::RegistryUnreadable).then(|| (plan.host.clone(), notice()))
}

fn hosts_of<'r>(all: &[&'r Routed]) -> BTreeSet<&'r String> {
    all.iter().flat_map(|one| one.exposed.hosts.iter().flatten()).collect()
}
