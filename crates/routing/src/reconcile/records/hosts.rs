//! Plans a zone's hosts with regard to its other writers and the other clusters, and reports what has moved between those.

use std::collections::BTreeMap;

use kinds::{Key, Reason};
use model::Projection;
use model::dns::{HostOutcome, HostPlan, Publishers, Standby, host_object, list_publishers};
use model::failover::Withdrawal;
use model::registry::Registry;

use super::adoption::Adoptions;
use super::external_dns::takeovers;
use super::placement::{Placements, Placer};
use super::{Answers, Flow, Records, UnitContext};
use crate::dns::{LiveRecords, OtherWriters, Placement, ZoneScope, plan_zone};
use crate::index::last_sync::Leaving;
use crate::reconcile::registration::ZoneHosts;
use crate::source::member_of;
use crate::types::Notice;

impl Records {
    /// Plans the hosts, and registers those that this cluster holds.
    pub(super) fn plan_hosts(
        &self,
        scope: &ZoneScope<'_>,
        standing: &LiveRecords<'_>,
        seen: &Answers,
        cx: &UnitContext<'_>,
    ) -> Flow<(Vec<HostPlan>, Placements, Adoptions)> {
        let (index, resources, desired) = (&*cx.index, cx.resources, &self.desired);
        let (account, zone, tunnels) = (&self.account, &self.facts.zone.id, &self.tunnels);
        let marks = &|registry: &Registry| self.mark_objects(index, registry);
        let hosts = ZoneHosts { account, zone, desired, tunnels, index, resources, marks };
        let publishers = Publishers::new(list_publishers(resources));
        let has_tenants = index.needs_served_hosts(&self.view);
        let registry = hosts.registry(seen)?;
        let mut placements = Placements::default();
        if let Some(registry) = registry {
            let placer = Placer {
                scope,
                standing,
                registry,
                source: &self.source,
                seen,
                now: self.time,
                tenants_domain: has_tenants.then_some(&index.settings().config.cluster_domain),
                tunnels: None,
                rules: BTreeMap::new(),
                result: placements,
            };
            placements = placer.place_all(&self.leaving)?;
        }
        let others = OtherWriters {
            registry,
            take_from: hosts.take_from_by_host(),
            claimants: (has_tenants && !publishers.is_empty()).then(|| self.view.claimants()),
            takeovers: takeovers(desired, &standing.zone, &publishers, index),
            placements: std::mem::take(&mut placements.hosts),
            publishers,
            foreign_hosts: self.view.foreign_hosts.clone(),
            permitted_hosts: self.view.permitted_hosts.clone(),
        };
        let mut plans = plan_zone(scope, standing, &others);
        plans.retain(|plan| index.settings().config.domains.includes(&plan.host));
        if let Some(registry) = registry {
            for plan in plans.iter().filter(|plan| matches!(plan.outcome, HostOutcome::Conflict(_))) {
                if let Some(Placement::Elsewhere(state)) = others.placements.get(&plan.host) {
                    placements.add_conflict(registry, &plan.host, state.served);
                }
            }
            placements.notes.extend(self.holder_objects(index, registry, standing));
        }
        placements.has_kept_entries = hosts.register(&plans, &others.take_from, &placements.notes, seen)?;
        placements.unregistered = registry.map(|registry| unregistered(registry, &plans)).unwrap_or_default();
        let adoptions = self.plan_adoptions(&mut plans, (&standing.zone, registry), seen, cx)?;
        Ok((plans, placements, adoptions))
    }

    /// Queues an Event for each host that the last batch has moved between two clusters.
    pub(super) fn report_moves(&self, cx: &mut UnitContext<'_>) {
        let Some(planned) = &self.planned else { return };
        for HostPlan { host, .. } in &self.batches.sending {
            let Some(moved) = planned.placements.moves.get(host) else { continue };
            for route in self.desired.named_by.get(host).into_iter().flatten() {
                cx.wakes.extend(member_of(route));
                if let Some(reported) = cx.index.memory_mut().reported.get_mut(route) {
                    reported.queued.push(Notice::of_standby(host, moved));
                }
            }
        }
    }

    /// Starts the poll of the tunnels that the plans depend on, and tells the tunnels which of their `leaving` hosts may go.
    /// `is_written` says whether the plans' writes have been applied.
    pub(super) fn store_placements(
        &self,
        plans: &[HostPlan],
        placements: &Placements,
        is_written: bool,
        cx: &mut UnitContext<'_>,
    ) {
        self.last(cx.index).on_standby = placements.on_standby;
        let before = std::mem::replace(&mut self.last(cx.index).connections, placements.connections.clone());
        if before.is_empty() && !placements.connections.is_empty() {
            cx.wakes.push(Projection::PeerTunnels.member(Key::new("", &self.account)));
        }
        let mut answered = self.leaving.clone();
        answered.retain(|host| is_written && !self.elsewhere.contains(host));
        let mut answers = BTreeMap::new();
        for plan in plans.iter().filter(|plan| self.leaving.contains(&plan.host)) {
            if plan.outcome == HostOutcome::Waiting {
                answered.remove(&plan.host);
            } else if matches!(plan.outcome, HostOutcome::LetGo { .. }) {
                let answer = match placements.withdrawals.get(&plan.host) {
                    Some(Withdrawal::Close) => Leaving::Closed,
                    None if plan.is_refused_by_registry() => Leaving::Stays,
                    Some(Withdrawal::Keep | Withdrawal::Delete) | None => Leaving::Free,
                };
                answers.insert(plan.host.as_str(), (answer, None));
            } else if !matches!(plan.outcome, HostOutcome::Standby(_) | HostOutcome::Claimed { .. }) {
                answers.insert(plan.host.as_str(), (Leaving::Served, None));
            }
        }
        for record in self.live.iter().flatten().filter(|record| record.is_address()) {
            answers.entry(&record.name).and_modify(|(_, tunnel)| *tunnel = record.tunnel());
        }
        // Only the tunnel that the CNAME points at keeps rules.
        let answer = |host: &str, tunnel: &str| match answers.get(host) {
            Some((answer, Some(at))) if at.eq_ignore_ascii_case(tunnel) => *answer,
            _ => Leaving::Free,
        };
        cx.index.answer_leaving(&answered, answer, &placements.kept, cx.wakes);
    }
}

/// Returns a Warning for each host that a peer holds and this cluster has failed to register.
fn unregistered(registry: &Registry, plans: &[HostPlan]) -> BTreeMap<String, Standby> {
    let Some(why) = registry.failure().filter(|_| registry.read_error().is_none()) else {
        return BTreeMap::new();
    };
    let is_unprotected = |plan: &&HostPlan| {
        let object = host_object(registry, &plan.host);
        registry.is_listed_by_sibling(object) && registry.own_entries_for(object).next().is_none()
    };
    let text = format!("is not registered, so another cluster may delete it: {why}");
    let warning = Standby::new(Reason::RegistryUnavailable, text);
    plans.iter().filter(is_unprotected).map(|plan| (plan.host.clone(), warning.clone())).collect()
}
