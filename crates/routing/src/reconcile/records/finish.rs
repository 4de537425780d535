//! Stores the result of a zone's reconcile, and chooses when to run the next one.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use kinds::hooks::domain_name::is_below;
use model::dns::batches::{Batches, HostRejection};
use model::dns::host::covering;
use model::dns::{HostOutcome, HostPlan};
use model::limits::{MOVE_RECHECK, NEW_CONFLICT_RECHECK, POLL_INTERVAL_MAX};
use model::{NextCheck, RouteKey};

use super::{Answers, Flow, Placements, Planned, Records, UnitContext};
use crate::index::last_sync::LastRecordsSync;
use crate::reconcile::progress::changed;
use crate::types::Notice;

impl Records {
    /// Stores the result and queues the affected routes and tunnels.
    pub(super) fn finish(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (Planned { plans, postponed, has_unknown_tunnels, undeleted, placements, .. }, zone) =
            (self.planned.take().unwrap_or_default(), &self.facts.zone);
        if self.batches.star_refused && !std::mem::replace(&mut self.last(cx.index).hashes_wildcards, true) {
            // Some writes may have been applied, so start over with a fresh list.
            return Ok(NextCheck::Now(seen.class));
        }
        self.store_batches(cx);
        let Batches { refused, failure, .. } = std::mem::take(&mut self.batches);
        if self.detached.is_some() {
            // The plans are outdated, so the result is left to a reconcile of the whole zone.
            return failure.map_or(Ok(NextCheck::Now(seen.class)), |failure| Err(failure.into()));
        }
        let (may_land, is_whole) = (cx.index.may_land(&zone.id), self.elsewhere.is_empty());
        let rejection = |plan: &HostPlan| refused.get(&plan.host);
        self.store_placements(&plans, &placements, failure.is_none() && self.removal_waits.is_none(), cx);
        self.store_marked_hosts(cx);
        let points_at_previous = self.store_records_at_previous(cx);
        let last = self.last(cx.index);
        if failure.is_none() {
            // If Cloudflare rejected the update, the CNAME still points to the old tunnel.
            last.lead(
                plans.iter().filter(|plan| !plan.is_owned || rejection(plan).is_none()),
                &self.desired,
                &self.tunnels,
            );
            let claimed = plans.iter().filter(|plan| matches!(plan.outcome, HostOutcome::Claimed { .. }));
            last.claimed = claimed.map(|plan| plan.host.clone()).collect();
            let frozen =
                self.desired.handed_over.union(&self.unconnected).filter(|host| is_below(host, &zone.name));
            last.frozen = frozen.chain(postponed.iter().map(|leaving| &leaving.host)).cloned().collect();
            last.frozen.extend(self.elsewhere.clone());
            let before = std::mem::replace(&mut last.postponed, postponed).into_iter();
            last.tunnels.extend(before.filter(|one| self.elsewhere.contains(&one.host)).map(|one| one.from));
        }
        if failure.is_none() && self.removal_waits.is_none() {
            last.not_removed = not_removed(&plans, rejection).chain(undeleted).collect();
            let frozen = plans.iter().filter(|plan| plan.outcome == HostOutcome::Frozen);
            last.untouched = frozen.map(|plan| &plan.host).chain(&self.elsewhere).cloned().collect();
            // A successor asks for the same records as the deleted route, and must queue the zone all the same.
            last.desired_digest = (is_whole && !self.has_withheld).then_some(self.digest);
            last.tunnels =
                if may_land || !is_whole { std::mem::take(&mut last.tunnels) } else { self.leads_to() };
            if plans.iter().all(|plan| plan.outcome != HostOutcome::Waiting) {
                last.in_sync_except(&self.elsewhere, self.view.at);
            }
        }
        let news = self.store_conflicts(last, plans.iter().map(|plan| (plan, rejection(plan))), &placements);
        last.foreign_targets = (self.view.at, self.foreign_targets(last));
        // No event signals that a conflicting record was deleted in the dashboard, so poll.
        let polls = has_unknown_tunnels
            || points_at_previous
            || !placements.connections.is_empty()
            || last.conflicts.values().any(|outcome| !matches!(outcome, HostOutcome::Claimed { .. }));
        last.failure.take_if(|_| is_whole);
        last.due_for = last.due_for.filter(|digest| *digest != self.digest);
        let has_news = !news.is_empty();
        let is_waiting = !self.unconnected.is_empty() || placements.needs_recheck(seen.class);
        if last.full.is_some() && seen.class == Class::Drift {
            // Only the list of zones shows that the plan was upgraded.
            cx.index.wake_zones(&self.account, cx.wakes);
        }
        cx.index.wake_handed_over(cx.wakes);
        cx.index.wake_routes(news, cx.wakes);
        // A failure frees no tunnel, and the tunnel's reconcile would queue this zone again without backoff.
        if failure.is_none() {
            cx.index.wake_unreferenced_tunnels(cx.wakes);
        }
        match (failure, self.removal_waits) {
            (Some(failure), _) => Err(failure.into()),
            // A rules reconcile that ran in the meantime could not queue this zone, because it was already running.
            _ if cx.index.may_depart(&self.account, &zone.id) => Ok(NextCheck::Now(seen.class)),
            (_, Some(next)) => Ok(next),
            _ if is_waiting => Ok(NextCheck::After(MOVE_RECHECK, Class::Drift)),
            // A host that moves here from another installation is in conflict until that one has deleted its records.
            _ if polls && has_news => Ok(NextCheck::After(NEW_CONFLICT_RECHECK, Class::Drift)),
            // A detached reconcile queues the zone when it ends, and its backoff must keep growing.
            _ if !is_whole => Ok(NextCheck::Unchanged),
            _ if polls => Ok(NextCheck::After(POLL_INTERVAL_MAX, Class::Drift)),
            _ => Ok(NextCheck::Drift),
        }
    }

    /// Returns the tunnel that gets the requests of each host without a record of its route. A wildcard serves a name that has none.
    fn foreign_targets(&self, last: &LastRecordsSync) -> BTreeMap<String, String> {
        let mut hosts = self.desired.hosts.keys().filter(|host| !last.is_of_route(host)).peekable();
        if hosts.peek().is_none() {
            return BTreeMap::new();
        }
        let mut by_name = BTreeMap::new();
        for record in self.live.iter().flatten() {
            let tunnel: &mut Option<String> = by_name.entry(record.name.as_str()).or_default();
            if record.proxied {
                *tunnel = record.tunnel();
            }
        }
        let target = |host: &String| covering(host).find_map(|name| by_name.get(&*name))?.clone();
        hosts.filter_map(|host| Some((host.clone(), target(host)?))).collect()
    }

    /// Stores the CNAMEs that still point at a previous default tunnel. Returns true if there are any.
    fn store_records_at_previous(&self, cx: &mut UnitContext<'_>) -> bool {
        let previous = Vec::from_iter(cx.index.previous_defaults().map(|tunnel| tunnel.id.clone()));
        if previous.is_empty() {
            return false;
        }
        let unchanged = self.live.iter().flatten().filter(|record| !self.rewritten.contains(&record.name));
        let pointing = unchanged.filter_map(|record| Some((record.name.clone(), record.tunnel()?)));
        let names = BTreeMap::from_iter(pointing.filter(|(_, tunnel)| previous.contains(tunnel)));
        let has_any = !names.is_empty();
        cx.index.note_records_at_previous(&self.facts.zone.id, names, cx.wakes);
        has_any
    }

    /// Stores what keeps hosts from being served, given each plan with Cloudflare's rejection of it. Returns the
    /// routes whose warnings have changed.
    fn store_conflicts<'p>(
        &self,
        last: &mut LastRecordsSync,
        plans: impl Iterator<Item = (&'p HostPlan, Option<&'p HostRejection>)>,
        placements: &Placements,
    ) -> Vec<RouteKey> {
        let addresses = self.live.iter().flatten().filter(|record| record.is_address());
        let resolving = BTreeSet::from_iter(addresses.map(|record| &record.name));
        let conflicts = plans.filter_map(|(plan, rejection)| match (&plan.outcome, rejection) {
            (_, Some(HostRejection { why, limit, .. })) => {
                let outcome = HostOutcome::Rejected {
                    why: why.clone(),
                    limit: *limit,
                    has_records: plan.is_owned && resolving.contains(&plan.host),
                };
                Some((plan.host.clone(), outcome))
            }
            (
                HostOutcome::Conflict(_)
                | HostOutcome::Shared(_)
                | HostOutcome::Standby(_)
                | HostOutcome::Claimed { is_elsewhere: true },
                None,
            ) => Some((plan.host.clone(), plan.outcome.clone())),
            _ => None,
        });
        let mut beaten: BTreeMap<RouteKey, Vec<Notice>> = BTreeMap::new();
        for (key, notice) in &self.desired.beaten {
            if matches!(notice, Notice::HostElsewhere { host, .. } if self.is_here(host)) {
                beaten.entry(key.clone()).or_default().push(notice.clone());
            }
        }
        for host in &self.unconnected {
            for key in self.desired.named_by.get(host).into_iter().flatten() {
                beaten.entry(key.clone()).or_default().push(Notice::MoveWaits(host.clone()));
            }
        }
        for (key, notice) in self.blocked_notices() {
            beaten.entry(key).or_default().push(notice);
        }
        for (host, standby) in placements.standbys.iter().chain(&placements.unregistered) {
            for key in self.desired.named_by.get(host).into_iter().flatten() {
                beaten.entry(key.clone()).or_default().push(Notice::of_standby(host, standby));
            }
        }
        let kept = last.conflicts.clone().into_iter().filter(|(host, _)| self.elsewhere.contains(host));
        let conflicts = conflicts.chain(kept).collect();
        let hosts = changed(&last.conflicts, &conflicts);
        let named_by = hosts.iter().filter_map(|host| self.desired.named_by.get(host)).flatten().cloned();
        let news = named_by.chain(changed(&last.beaten, &beaten)).collect();
        (last.conflicts, last.beaten) = (conflicts, beaten);
        news
    }
}

/// Returns a warning for each released host whose records Cloudflare has refused to delete.
fn not_removed<'r>(
    plans: &[HostPlan],
    rejection: impl Fn(&HostPlan) -> Option<&'r HostRejection>,
) -> impl Iterator<Item = (String, Notice)> {
    let let_go = plans.iter().filter(|plan| matches!(plan.outcome, HostOutcome::LetGo { .. }));
    let_go.filter_map(move |plan| {
        Some((
            plan.host.clone(),
            Notice::NotRemoved { host: plan.host.clone(), why: rejection(plan)?.why.clone() },
        ))
    })
}
