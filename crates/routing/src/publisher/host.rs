//! Plans the records of one host.
//!
//! `own_records` says which records are the publisher's, and `dns::permit` decides between it and the other writers.

use std::collections::BTreeMap;

use kinds::Reason;
use model::dns::external_dns::{OwnershipTxt, resource, source_name};
use model::dns::permit::Permit;
use model::dns::published::{Fact, PublishedRecords};
use model::dns::{
    self, Action, Cause, Conflict, Holder, Holders, HostOutcome, HostPlan, LiveRecord, PermitRequest,
    RecordWrite, Refusal, Writer, ZoneInfo, collide, is_address,
};
use model::host_proof::HostProof;
use model::listed;
use model::published::{Problem, WhyKept};

use super::config_maps::CONFIG_MAP;
use super::inputs::Inputs;
use super::live::LiveZone;
use super::record_set::{SetPlanner, proof};
use super::source::{RecordSet, Source};
use super::winners::{Pool, winners};

/// The plan for a host, with the object that it is for.
pub(super) struct PlannedHost<'s> {
    pub(super) plan: HostPlan,
    pub(super) source: Option<&'s Source>,
    /// Whether the host goes to another namespace, which waits like a removal.
    pub(super) is_moving: bool,
    /// Whether the host has records, but none of the publisher's yet.
    pub(super) is_adopting: bool,
}

impl PlannedHost<'_> {
    /// Drops the writes, and returns the warning that says why.
    pub(super) fn withhold(&mut self, reason: Reason, why: String) -> Problem {
        let problem =
            Problem::new(self.source.map(|source| source.key.member()), &self.plan.host, reason, &why);
        // A host that another cluster holds is given up, so that this cluster leaves it in the registry.
        let is_given_up = matches!(reason, Reason::ObjectKept | Reason::OwnerConflict);
        self.plan.outcome = if self.plan.is_owned && !is_given_up {
            HostOutcome::Frozen
        } else {
            HostOutcome::Conflict(Conflict::refused(why))
        };
        self.plan.writes.clear();
        problem
    }
}

/// The inputs for one host.
pub(super) struct HostPlanner<'a, 's> {
    pub(super) inputs: &'a Inputs,
    pub(super) zone: &'a ZoneInfo,
    pub(super) live: &'a LiveZone<'a>,
    pub(super) published: &'a PublishedRecords,
    pub(super) holders: Holders<'a>,
    pub(super) host: &'a str,
    /// The objects that name the host and may use it, oldest first.
    pub(super) requesters: &'a [&'s Source],
    /// The TXT record of the host, if the publisher has it.
    pub(super) txt: Option<OwnershipTxt<'a>>,
    /// The frozen or observed object that the host was published for.
    pub(super) protector: Option<&'s Source>,
    /// The objects that were refused for the sake of another host. Their records stay.
    pub(super) refused: &'a [&'s Source],
    /// Whether an object that a filter hides by mistake may need the host's records.
    pub(super) is_hidden: bool,
}

/// Why the records of a host stay as they are.
struct Kept<'s> {
    source: Option<&'s Source>,
    why: WhyKept,
}

/// The deletions for the types that a host no longer gets.
#[derive(Default)]
struct Removals {
    writes: Vec<RecordWrite>,
    /// Whether any of them makes room for a writer that takes precedence.
    makes_room: bool,
}

/// Returns true if a refusal concerns only the records of one type, and not the whole host.
const fn is_per_type(refusal: &Refusal) -> bool {
    match refusal.cause {
        Cause::Precedence | Cause::OtherNamespace | Cause::RecordElsewhere { .. } => true,
        Cause::OtherOwner
        | Cause::StillNeeded
        | Cause::MayBeNeeded
        | Cause::Standby
        | Cause::RegistryUnreadable => false,
    }
}

impl<'s> HostPlanner<'_, 's> {
    pub(super) fn plan(&self, problems: &mut Vec<Problem>) -> PlannedHost<'s> {
        let (host, is_owned) = (self.host.to_owned(), self.txt.is_some());
        let plan =
            HostPlan { host, outcome: HostOutcome::Frozen, writes: Vec::new(), is_owned, refusal: None };
        let is_adopting = !is_owned && !self.live.records(self.host).is_empty();
        if let Some(Kept { source, why }) = self.kept() {
            if let WhyKept::Because(why) = why {
                let (object, text) = (
                    source.map(|source| source.key.member()),
                    format!("its records are kept, because {why}"),
                );
                problems.push(Problem::new(object, self.host, Reason::SourceUnavailable, &text));
            }
            return PlannedHost { plan, source, is_moving: false, is_adopting };
        }
        let winners = winners(self.host, self.requesters, self.txt, self.live, problems);
        let source = winners.values().next().map(|pool| pool.source).or(self.protector);
        let mut planned = PlannedHost { plan, source, is_moving: self.changes_namespace(), is_adopting };
        if let Err(refusal) = self.decide(&winners, &mut planned.plan, problems) {
            problems
                .push(planned.withhold(refusal.reason(Reason::DNSRecordConflict), refusal.message.clone()));
            if refusal.cause == Cause::MayBeNeeded {
                // Its entry shows later that this cluster has given the host up.
                planned.plan.outcome = HostOutcome::Frozen;
            }
            planned.plan.refusal = Some(Box::new(refusal));
        }
        planned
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
        let is_proxied = self.live.records(self.host).iter().any(|record| record.proxied);
        let would_expose = |set: &RecordSet| set.is_proxied_blank && !set.proxied && is_address(set.kind);
        if is_proxied && named.is_some_and(|source| source.sets_of(self.host).any(would_expose)) {
            let why = "its field proxied has no value, which would turn the proxy off; write true or false";
            return Some(Kept { source: named, why: WhyKept::Because(why.to_owned()) });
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
            return Some(Kept { source: None, why: WhyKept::Because(why) });
        }
        // The publisher has one warning for all such hosts.
        self.is_hidden.then_some(Kept { source: deciding, why: WhyKept::Known })
    }

    /// Returns true if the publisher would see the object that a TXT record names.
    fn is_watched(&self, txt: OwnershipTxt<'_>) -> bool {
        let kind = txt.resource.split('/').next().unwrap_or_default();
        let settings = &self.inputs.settings;
        let lists = (!settings.config_maps.is_empty()).then_some(&CONFIG_MAP);
        let mut kinds = settings.sources.iter().map(|(watched, _)| watched).chain(lists);
        kinds.any(|watched| source_name(watched.kind) == kind) && !self.inputs.scope.excludes(txt.namespace())
    }

    fn changes_namespace(&self) -> bool {
        let Some(from) = self.txt.map(|txt| txt.namespace()) else { return false };
        self.inputs.has_tenants
            && !from.is_empty()
            && !self.requesters.is_empty()
            && self.requesters.iter().all(|source| source.namespace() != from)
    }

    /// Sets the writes and the outcome of the plan. Fails if the whole host is refused.
    fn decide(
        &self,
        winners: &BTreeMap<&'static str, Pool<'s>>,
        plan: &mut HostPlan,
        problems: &mut Vec<Problem>,
    ) -> Result<(), Refusal> {
        let mut served = Vec::new();
        for pool in winners.values() {
            match self.serve(pool, problems) {
                Ok(Some(writes)) => {
                    served.push(pool.set.kind);
                    plan.writes.extend(writes);
                }
                Ok(None) => {}
                Err(refusal) if is_per_type(&refusal) => {
                    let reason = refusal.reason(Reason::DNSRecordConflict);
                    problems.push(pool.source.problem(self.host, reason, &refusal.message));
                    plan.refusal = Some(Box::new(refusal));
                }
                Err(refusal) => return Err(refusal),
            }
        }
        // If a host cannot change between an address and a CNAME, it keeps what it has.
        let is_asked_for =
            |kind: &str| !self.refused.is_empty() || winners.keys().any(|asked| collide(asked, kind));
        let removals = self.removals(&served, is_asked_for)?;
        plan.writes.extend(removals.writes);
        let is_refused = !winners.is_empty() && plan.writes.is_empty() && self.txt.is_none();
        plan.outcome = if !served.is_empty() {
            HostOutcome::Served
        } else if removals.makes_room || is_refused {
            HostOutcome::Claimed { is_elsewhere: true }
        } else if plan.writes.is_empty() {
            HostOutcome::Frozen
        } else {
            HostOutcome::LetGo { is_derived: true }
        };
        Ok(())
    }

    fn request<'r>(&'r self, action: Action, kind: &'r str) -> PermitRequest<'r> {
        PermitRequest {
            has_host: self.txt.is_some(),
            take_from: self.inputs.take_from.as_deref(),
            ..PermitRequest::new(Writer::Publisher, action, self.host, kind)
        }
    }

    /// Asks for permission to update or delete one record.
    fn permit(&self, action: Action, record: &LiveRecord) -> Result<Permit, Refusal> {
        self.holders.permit(&self.request(action, &record.kind), &[record])
    }

    /// Returns the writes for one record set, or `None` if it is not published.
    fn serve(
        &self,
        Pool { source, set }: &Pool<'_>,
        problems: &mut Vec<Problem>,
    ) -> Result<Option<Vec<RecordWrite>>, Refusal> {
        let awaits_route = self.awaits_route(set.kind);
        if awaits_route && self.inputs.route_hosts.get(self.host) == Some(&source.key) {
            // The object is that route itself.
            return Ok(None);
        }
        let namespace = self.inputs.has_tenants.then(|| source.namespace());
        let request = PermitRequest {
            namespace,
            is_web_only: set.is_web_only(),
            ..self.request(Action::Serve, set.kind)
        };
        // A writer that is about to take the host counts as its holder.
        let mut holders = Vec::new();
        if awaits_route {
            holders.push(Holder::Route);
        }
        let mut records = Vec::from(self.live.records(self.host));
        records.retain(|record| record.is_address() || (record.kind == set.kind && self.competes(record)));
        holders.extend(self.holders.find(&request, &records));

        let permit = &|record: &LiveRecord| self.permit(Action::Change, record);
        let planner = SetPlanner {
            inputs: self.inputs,
            zone: self.zone,
            live: self.live,
            published: self.published,
            source,
            set,
            refused: self.refused,
            permit,
        };
        match (dns::permit(&request, &holders), planner.conflict()) {
            (Err(refusal), _) if is_per_type(&refusal) => Err(refusal),
            // `take-from` alone would not help, so the missing adoption is reported first.
            (_, Some(why)) => {
                problems.push(source.problem(self.host, Reason::DNSRecordConflict, &why));
                Ok(None)
            }
            (Err(refusal), None) => Err(refusal),
            (Ok(_), None) => planner.writes(problems).map(Some),
        }
    }

    fn removals(&self, served: &[&str], is_asked_for: impl Fn(&str) -> bool) -> Result<Removals, Refusal> {
        // On a host that the publisher still serves, a deletion is part of a change.
        let action = if served.is_empty() { Action::Delete } else { Action::Change };
        let mut removals = Removals::default();
        for kind in self.inputs.settings.types.iter().filter(|kind| !served.contains(kind)) {
            let is_replaced = served.iter().any(|served| collide(served, kind));
            let proof = match proof(self.inputs, self.live, self.host, kind) {
                Some(proof @ HostProof::Owned(_)) => proof,
                // An adopted record is deleted only to make room for another.
                Some(proof) if is_replaced => proof,
                _ => continue,
            };
            let (own, foreign): (Vec<_>, Vec<_>) = self
                .live
                .records_of_type(self.host, kind)
                .into_iter()
                .partition(|record| self.is_own(record));
            // A route replaces the record itself, so that the host has no gap.
            let is_needed = is_asked_for(kind)
                || self.awaits_route(kind)
                || self.is_kept_from_route(kind)
                || self.is_kept_by_its_object(kind);
            let is_unwanted = !is_needed && self.inputs.settings.deletes;
            let is_vacated = own.is_empty() && foreign.is_empty();
            let makes_room = self.has_lost(kind);
            if !makes_room && !is_unwanted && (is_vacated || !is_replaced) {
                continue;
            }
            let txts = if is_vacated {
                self.vacated_txts(kind, served, &removals.writes)
            } else if makes_room || foreign.is_empty() || is_address(kind) {
                let txts = self.live.txts(self.host, kind);
                txts.iter().filter(|txt| self.live.is_own(txt)).map(|txt| txt.record).collect()
            } else {
                // Beside the values of others, an object could not publish again without the TXT record. Their addresses
                // are an exception, because with it they could count as the publisher's after a rebuild.
                Vec::new()
            };
            // The TXT record of a host that is lost or empty may go, even if another owner has taken the host.
            let txt_action =
                if served.is_empty() && (makes_room || is_vacated) { Action::Disown } else { action };
            removals.makes_room |= makes_room && (!is_vacated || !txts.is_empty());
            for (action, records) in [(action, own), (txt_action, txts)] {
                for record in records {
                    match self.permit(action, record) {
                        Ok(permit) => {
                            removals.writes.push(RecordWrite::delete(permit, record, proof.clone()))
                        }
                        // The record is now that of the writer that has taken the host.
                        Err(refusal) if is_per_type(&refusal) && !is_replaced => {}
                        Err(refusal) => return Err(refusal),
                    }
                }
            }
        }
        Ok(removals)
    }

    /// Returns true if a route would get the host once its address is gone, although another record needs that.
    fn is_kept_from_route(&self, kind: &str) -> bool {
        is_address(kind)
            && self.inputs.route_hosts.contains_key(self.host)
            && self.live.zone.dependents.objection(self.host).is_some()
    }

    /// Returns true if the object that the records of one type were made for has a mistake, or is paused.
    fn is_kept_by_its_object(&self, kind: &str) -> bool {
        let Some(txt) = self.live.own_txt(self.host, kind) else { return false };
        self.inputs
            .sources
            .iter()
            .any(|source| source.keeps(self.host) && resource(&source.key) == txt.resource)
    }

    fn is_own(&self, record: &LiveRecord) -> bool {
        self.published.has(Fact::Record(&record.id))
    }

    /// Returns true if the holder of a record takes the host's records of its type. A DNSRecord can add a value that is not
    /// an address, such as a site verification, beside those of the publisher.
    fn competes(&self, record: &LiveRecord) -> bool {
        record.is_address() || record.is_read_only || self.is_own(record)
    }

    /// Returns the publisher's TXT records for a type that the host has no records of any more.
    fn vacated_txts(&self, kind: &str, served: &[&str], planned: &[RecordWrite]) -> Vec<&LiveRecord> {
        let mut txts = Vec::from_iter(self.live.txts(self.host, kind).into_iter().map(|txt| txt.record));
        txts.retain(|txt| {
            // A TXT record in the old format stands for both A and CNAME.
            let is_needed = self.live.sets_of_txt(txt).iter().any(|(host, kind)| {
                served.contains(kind) || !self.live.records_of_type(host, kind).is_empty()
            });
            let is_planned =
                planned.iter().any(|write| matches!(write, RecordWrite::Delete { id, .. } if *id == txt.id));
            self.published.has(Fact::UsedTxt(&txt.id)) && !is_needed && !is_planned
        });
        txts
    }

    /// Returns a warning for each type of which the host has values that kflare leaves alone, under the publisher's TXT record.
    pub(super) fn foreign_values(&self, planned: &PlannedHost<'_>) -> Vec<Problem> {
        let mut problems = Vec::new();
        for kind in &self.inputs.settings.types {
            let mut records = self.live.records_of_type(self.host, kind);
            records.retain(|record| !self.is_own(record) && record.holder().is_none());
            let Some(txt) = records.first().and_then(|_| self.live.own_txt(self.host, kind)) else {
                continue;
            };
            let is_asked_for =
                self.requesters.iter().any(|source| source.sets_of(self.host).any(|set| set.kind == *kind));
            let fix = match planned.plan.outcome {
                HostOutcome::Served if is_asked_for => {
                    "if it is outdated, delete it in Cloudflare".to_owned()
                }
                HostOutcome::Frozen | HostOutcome::Served
                    if self.inputs.settings.deletes && !is_address(kind) =>
                {
                    format!(
                        "if it is unused, delete it in Cloudflare, or else the TXT record {}",
                        txt.record.name
                    )
                }
                _ => continue,
            };
            let values = Vec::from_iter(records.iter().map(|record| record.shown_content()));
            let text = format!(
                "kflare did not publish its {kind} value {}, and leaves it alone; {fix}",
                listed(&values)
            );
            let object = planned.source.map(|source| source.key.member());
            problems.push(Problem::new(object, self.host, Reason::RecordShared, &text));
        }
        problems
    }

    /// Returns true if a writer that takes precedence has taken the host's records of this type.
    fn has_lost(&self, kind: &str) -> bool {
        let mut records = Vec::from(self.live.records(self.host));
        records.retain(|record| collide(&record.kind, kind) && self.competes(record));
        self.holders
            .permit(&self.request(Action::Serve, kind), &records)
            .is_err_and(|refusal| is_per_type(&refusal))
    }

    /// Returns true if a route asks for the host and may have it, so that it replaces the records of this type.
    fn awaits_route(&self, kind: &str) -> bool {
        let Some(route) = self.inputs.route_hosts.get(self.host) else { return false };
        let namespace = self.inputs.has_tenants.then_some(&*route.namespace);
        let request = PermitRequest {
            namespace,
            ..PermitRequest::new(Writer::Route, Action::Serve, self.host, "CNAME")
        };
        let own = self.live.any_own_txt(self.host);
        let own = own.map(|txt| Holder::Publisher { name: self.host.to_owned(), namespace: txt.namespace() });
        let dependent = self.live.zone.dependents.objection(self.host).map(Holder::Dependent);
        is_address(kind) && dns::permit(&request, &Vec::from_iter(own.into_iter().chain(dependent))).is_ok()
    }
}
