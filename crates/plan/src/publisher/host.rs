//! Plans the records of one host.
//!
//! A record is changed or deleted only if a TXT record names the publisher's owner ID, or the publisher adopts its host.
//! A route and a DNSRecord take precedence.

use std::collections::BTreeMap;

use kinds::Reason;

use super::inputs::Inputs;
use super::live::LiveZone;
use super::record_set::{SetPlanner, proof};
use super::source::Source;
use super::winners::{Pool, winners};
use crate::dns::external_dns::{OwnershipTxt, resource, source_name};
use crate::dns::{HostOutcome, HostPlan, RecordWrite, ZoneInfo, is_address};
use crate::model::host_proof::Proof;
use crate::model::published::Problem;

/// The plan for a host, with the object that it is for.
pub(super) struct PlannedHost<'s> {
    pub(super) plan: HostPlan,
    pub(super) source: Option<&'s Source>,
    /// Whether the host goes to another namespace, which waits like a removal.
    pub(super) is_moving: bool,
}

impl PlannedHost<'_> {
    /// Drops the writes, and returns the warning that says why.
    pub(super) fn withhold(&mut self, reason: Reason, why: String) -> Problem {
        let problem =
            Problem::new(self.source.map(|source| source.key.member()), &self.plan.host, reason, &why);
        // A host that another cluster holds is given up, so that this cluster leaves it in the registry.
        let is_given_up = matches!(reason, Reason::ObjectKept | Reason::OwnerConflict);
        self.plan.outcome =
            if self.plan.is_owned && !is_given_up { HostOutcome::Frozen } else { HostOutcome::Conflict(why) };
        self.plan.writes.clear();
        problem
    }
}

/// The inputs for one host.
pub(super) struct HostPlanner<'a, 's> {
    pub(super) inputs: &'a Inputs,
    pub(super) zone: &'a ZoneInfo,
    pub(super) live: &'a LiveZone<'a>,
    pub(super) host: &'a str,
    /// The objects that name the host and may use it, oldest first.
    pub(super) requesters: &'a [&'s Source],
    /// The TXT record of the host, if it has a record of the publisher.
    pub(super) txt: Option<OwnershipTxt<'a>>,
    /// The frozen or observed object that the host was published for.
    pub(super) protector: Option<&'s Source>,
}

/// Why the records of a host stay as they are.
struct Kept<'s> {
    source: Option<&'s Source>,
    /// Empty if it needs no warning.
    why: String,
}

/// The deletions for the types that a host no longer gets.
#[derive(Default)]
struct Removals {
    writes: Vec<RecordWrite>,
    /// Whether any of them makes room for a writer that takes precedence.
    makes_room: bool,
}

/// Returns true if records of two types cannot share a name, or would share its requests.
fn collide(one: &str, other: &str) -> bool {
    one == other || (is_address(one) && is_address(other) && [one, other].contains(&"CNAME"))
}

impl<'s> HostPlanner<'_, 's> {
    pub(super) fn plan(&self, problems: &mut Vec<Problem>) -> PlannedHost<'s> {
        let (host, is_owned) = (self.host.to_owned(), self.txt.is_some());
        let mut plan = HostPlan { host, outcome: HostOutcome::Frozen, writes: Vec::new(), is_owned };
        if let Some(Kept { source, why }) = self.kept() {
            if !why.is_empty() {
                let (object, text) = (
                    source.map(|source| source.key.member()),
                    format!("its records are kept, because {why}"),
                );
                problems.push(Problem::new(object, self.host, Reason::SourceUnavailable, &text));
            }
            return PlannedHost { plan, source, is_moving: false };
        }
        let winners = winners(self.host, self.requesters, self.txt, problems);
        let source = winners.values().next().map(|pool| pool.source).or(self.protector);
        (plan.outcome, plan.writes) = self.decide(&winners, problems);
        PlannedHost { is_moving: self.changes_namespace(), plan, source }
    }

    /// Returns why a published host stays as it is, whatever the other objects ask for.
    fn kept(&self) -> Option<Kept<'s>> {
        let txt = self.txt?;
        let named = self.requesters.iter().copied().find(|source| resource(&source.key) == txt.resource);
        let is_asked_for = self.requesters.iter().any(|source| source.asks_for(self.host));
        // The object that has the host may keep it. Another may only if no object has targets for it.
        let deciding = if named.is_some() || is_asked_for { named } else { self.requesters.first().copied() };
        if let Some(why) = deciding.and_then(|source| source.kept.get(self.host)) {
            return Some(Kept { source: deciding, why: why.clone() });
        }
        if let Some(source) = self.protector
            && let Some(why) = &source.frozen
            && !source.asks_for(self.host)
        {
            return Some(Kept { source: Some(source), why: why.clone() });
        }
        if self.requesters.is_empty() && self.inputs.settings.deletes && !self.is_watched(txt) {
            let why = format!(
                "it was made for {:?}, which is not among the sources; add that source, or delete the records",
                txt.resource
            );
            return Some(Kept { source: None, why });
        }
        None
    }

    /// Returns true if the publisher would see the object that a TXT record names.
    fn is_watched(&self, txt: OwnershipTxt<'_>) -> bool {
        let kind = txt.resource.split('/').next().unwrap_or_default();
        self.inputs.settings.sources.iter().any(|(watched, _)| source_name(watched.kind) == kind)
            && !self.inputs.scope.excludes(txt.namespace())
    }

    fn changes_namespace(&self) -> bool {
        let Some(from) = self.txt.map(|txt| txt.namespace()) else { return false };
        self.inputs.has_tenants
            && !from.is_empty()
            && !self.requesters.is_empty()
            && self.requesters.iter().all(|source| source.namespace() != from)
    }

    fn decide(
        &self,
        winners: &BTreeMap<&'static str, Pool<'s>>,
        problems: &mut Vec<Problem>,
    ) -> (HostOutcome, Vec<RecordWrite>) {
        let (mut served, mut writes) = (Vec::new(), Vec::new());
        for pool in winners.values() {
            if let Some(of_set) = self.serve(pool, problems) {
                served.push(pool.set.kind);
                writes.extend(of_set);
            }
        }
        let removals = self.removals(&served, |kind| winners.contains_key(kind));
        writes.extend(removals.writes);
        let is_refused = !winners.is_empty() && writes.is_empty() && self.txt.is_none();
        let outcome = if !served.is_empty() {
            HostOutcome::Served
        } else if removals.makes_room || is_refused {
            HostOutcome::Claimed { is_elsewhere: true }
        } else if writes.is_empty() {
            HostOutcome::Frozen
        } else {
            HostOutcome::LetGo { is_derived: true }
        };
        (outcome, writes)
    }

    /// Returns the writes for one record set, or `None` if it may not be published.
    fn serve(
        &self,
        Pool { source, set }: &Pool<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<Vec<RecordWrite>> {
        let planner = SetPlanner { inputs: self.inputs, zone: self.zone, live: self.live, source, set };
        let why = if is_address(set.kind) && self.goes_to_route() {
            if self.inputs.route_hosts.get(self.host) == Some(&source.key) {
                // The object is that route itself.
                return None;
            }
            "a route serves it through a tunnel, which takes precedence; remove it from one of them"
                .to_owned()
        } else if self.goes_to_dns_record(set.kind) {
            "a DNSRecord has this name, which takes precedence; remove one of them".to_owned()
        } else if let Some(why) = planner.conflict() {
            why
        } else {
            return Some(planner.writes(problems));
        };
        problems.push(source.problem(self.host, Reason::DNSRecordConflict, &why));
        None
    }

    fn removals(&self, served: &[&str], is_asked_for: impl Fn(&str) -> bool) -> Removals {
        let mut removals = Removals::default();
        for kind in self.inputs.settings.types.iter().filter(|kind| !served.contains(kind)) {
            let mut records = self.live.records_of_type(self.host, kind);
            let is_replaced = served.iter().any(|served| collide(served, kind));
            let proof = match proof(self.inputs, self.live, self.host, kind) {
                _ if records.is_empty() => continue,
                Some(proof @ Proof::Owned(_)) => proof,
                // An adopted record is deleted only to make room for another.
                Some(proof) if is_replaced => proof,
                _ => continue,
            };
            let is_routed = is_address(kind) && self.live.is_routed(self.host);
            let makes_room = is_routed || self.goes_to_dns_record(kind);
            // A route replaces the record itself, so that the host has no gap.
            let is_needed = is_asked_for(kind) || (is_address(kind) && self.goes_to_route());
            if !makes_room && !is_replaced && (is_needed || !self.inputs.settings.deletes) {
                continue;
            }
            records.retain(|record| !record.is_claimed && !is_routed);
            let txts = self.live.txts(self.host, kind);
            records.extend(txts.iter().filter(|txt| self.live.is_own(txt)).map(|txt| txt.record));
            removals.writes.extend(records.iter().map(|record| RecordWrite::delete(record, proof.clone())));
            removals.makes_room |= makes_room;
        }
        removals
    }

    /// Returns true if a route has the host, or asks for it and may have it.
    fn goes_to_route(&self) -> bool {
        let may_take = |namespace: &str| {
            !self.inputs.has_tenants
                || self.live.any_own_txt(self.host).is_none_or(|txt| txt.namespace() == namespace)
        };
        self.live.is_routed(self.host)
            || self.inputs.route_hosts.get(self.host).is_some_and(|route| may_take(&route.namespace))
    }

    /// Returns true if a record of this type would conflict with a DNSRecord's record.
    fn goes_to_dns_record(&self, kind: &str) -> bool {
        self.live.records(self.host).iter().any(|record| record.is_claimed && collide(&record.kind, kind))
            || self.blocks_dns_record(kind)
    }

    /// Returns true if a DNSRecord cannot be created only because of the publisher's records of this type.
    fn blocks_dns_record(&self, kind: &str) -> bool {
        self.inputs.blocked.iter().filter(|blocked| blocked.name == self.host).any(|blocked| {
            // A DNSRecord of the same type adopts the record instead.
            let is_in_the_way = blocked.kind != kind && collide(&blocked.kind, kind);
            let mut colliding =
                self.live.records(self.host).iter().filter(|record| collide(&record.kind, &blocked.kind));
            let may_take =
                !self.inputs.has_tenants || self.txt.is_none_or(|txt| txt.namespace() == blocked.namespace);
            is_in_the_way
                && may_take
                && colliding.all(|record| self.live.own_txt(self.host, &record.kind).is_some())
        })
    }
}
