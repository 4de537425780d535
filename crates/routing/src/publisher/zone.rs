//! Takes one zone from its list of records to its writes. A write waits or is dropped if another cluster holds its host,
//! if an Access application is not ready, if a removal is not confirmed, or if the publisher only observes.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cf_api::budget::Class;
use kinds::limits::dns_batch;
use kinds::{Reason, names};
use model::api_error::hold_from_rejected_write;
use model::audit::records::describe;
use model::audit::{Cause, ChangeRecord};
use model::dns::batches::{ListedZone, deletes, full_zone_text, hash_of};
use model::dns::listed_addresses::ListedAddresses;
use model::dns::published::PublishedRecords;
use model::dns::zone::zone_of;
use model::dns::{
    self, FormerRecord, HostOutcome, HostPlan, LiveRecord, RecordWrite, ZoneInfo, host_entry, parse_records,
};
use model::hold::Detail;
use model::host_proof::HostProof;
use model::limits::{
    CREATE_COMPLETES_WITHIN, HOST_BATCH_MAX, POLL_INTERVAL_MAX, READS_MAY_LAG, REJECTED_HOST_RETRY,
};
use model::registry::{Entry, Registry, RegistryRequest};
use model::resources::Resources;
use model::{Act, Hold, Member, MemberId, Outcome, ReadResponse, awaited};
use serde_json::{Value, json};

use super::host::PlannedHost;
use super::memory::{HeldHost, Memory, ZoneMemory};
use super::publication::{Publication, items};
use super::records::{Planned, plan};
use super::source::RecordSet;
use super::{own_records, removals};
use crate::reconcile::RegistryStage;
use crate::types::Moment;

/// The reconcile of one zone. Its methods are called in the order in which they are defined.
pub struct ZoneSync<'p> {
    publication: &'p Publication,
    member: &'p Member,
    zone: &'p ZoneInfo,
    memory: &'p mut ZoneMemory,
    published: &'p mut PublishedRecords,
    /// Without the `former` ones.
    live: Vec<LiveRecord>,
    /// The records of other writers that the publisher may replace.
    former: Vec<FormerRecord>,
    planned: Planned<'p>,
    registry_stage: RegistryStage,
}

impl<'p> ZoneSync<'p> {
    /// Begins the reconcile of a zone, given the list of its records. Returns `None` if there is nothing to do for now.
    pub fn begin(
        publication: &'p Publication,
        member: &'p Member,
        memory: &'p mut Memory,
        (zone_id, response): (&str, ReadResponse),
        resources: &dyn Resources,
    ) -> Result<Option<Self>, Hold> {
        let Some(zone) = publication.infos.iter().find(|info| info.zone.id == zone_id) else {
            return Ok(None);
        };
        let published = memory.published.get_or_insert_with(|| PublishedRecords::from_status(&member.object));
        let published = published.entry(zone_id.to_owned()).or_default();
        let (memory, now) = (memory.zones.entry(zone_id.to_owned()).or_default(), publication.inputs.now);
        memory.name.clone_from(&zone.zone.name);
        let has_hosts =
            || publication.hosts().any(|host| zone_of(host, &publication.zones) == Some(&zone.zone));
        let mut live = match items(
            member,
            &response,
            &format!("list the DNS records of zone {}", zone.zone.name),
            member.kind.permissions.change,
        ) {
            Ok(items) => {
                let live = parse_records(items, resources);
                memory.listed = Some(ListedAddresses::of(&live));
                live
            }
            // A token may see more zones than it can edit.
            Err(hold) if hold.is(Detail::TokenRejected) && memory.held.is_empty() && !has_hosts() => {
                Vec::new()
            }
            Err(hold) => {
                memory.digest = None;
                return Err(hold);
            }
        };
        drop(response);

        memory.written.expire(now);
        if let Some(delay) = memory.written.relist_delay(&live, &BTreeSet::new(), now) {
            memory.due = Some(now + delay);
            return Ok(None);
        }
        if publication.is_drift_check || memory.digest != Some(publication.zone_digest(&zone.zone)) {
            memory.applied.clear();
        }
        memory.digest = None;
        memory.due = None;
        memory.batches.failure = None;
        let is_wanted = |host: &str| publication.inputs.sources.iter().any(|source| source.asks_for(host));
        let is_web_only = |host: &str| {
            publication
                .inputs
                .sources
                .iter()
                .flat_map(|source| source.sets_of(host))
                .any(RecordSet::is_web_only)
        };
        let former = publication.inputs.leaving.take_out(&zone.zone.name, &mut live, is_wanted, is_web_only);
        let (planned, registry_stage) = (Planned::default(), RegistryStage::Cached);
        Ok(Some(Self { publication, member, zone, memory, published, live, former, planned, registry_stage }))
    }

    /// Plans the zone. If that returns a request, the caller meets it and plans again with the new registry.
    pub fn plan(&mut self, registry: Option<&Registry>) -> Option<RegistryRequest> {
        let Self { publication, member, zone, .. } = *self;
        self.planned = plan(
            &publication.inputs,
            zone,
            &publication.zones,
            &self.live,
            registry,
            (self.memory, self.published),
        );
        for host in &mut self.planned.hosts {
            dns::replace_former(&mut host.plan, &self.former, registry);
        }
        self.withhold(Reason::AccessApplicationNotReady, |host| awaited_login(member, &host.plan));
        self.registry_request(registry?)
    }

    /// Returns the request that registers the zone's hosts or reads the registry, if the plans need either.
    fn registry_request(&mut self, registry: &Registry) -> Option<RegistryRequest> {
        let (inputs, hosts) = (&self.publication.inputs, &self.planned.hosts);
        let publisher = registry.entry(self.member.kind, &self.member.object.key());
        let (mut add, mut is_contested) = (Vec::new(), false);
        for host in hosts {
            is_contested |= host.plan.is_refused_by_registry();
            let is_standby = host.plan.is_refused_for(dns::Cause::Standby);
            if (host.plan.outcome != HostOutcome::Served && !is_standby) || inputs.is_observed {
                continue;
            }
            let entry = host_entry(registry, &host.plan.host, inputs.take_from.as_deref());
            let entry = Entry { holder: publisher.holder, name: publisher.name, ..entry };
            if registry.has(&entry) || (is_standby && registry.has(&entry.referring())) {
                continue;
            }
            // A newcomer that differs only refers to the host.
            add.push(if is_standby { entry.referring() } else { entry });
            is_contested |= host.is_adopting;
        }
        let changes_a_record = hosts.iter().any(|host| host.plan.changes_a_record());
        match self.registry_stage {
            // An entry for a host that turns out to be another owner's would lock that owner out, so the read comes first.
            RegistryStage::Cached if is_contested => {
                self.registry_stage = RegistryStage::Read;
                Some(RegistryRequest::fresh())
            }
            RegistryStage::Cached if add.is_empty() && !changes_a_record => None,
            RegistryStage::Read if add.is_empty() => None,
            RegistryStage::Cached | RegistryStage::Read => {
                self.registry_stage = RegistryStage::Written;
                Some(RegistryRequest { add, ..RegistryRequest::fresh() })
            }
            RegistryStage::Written => None,
        }
    }

    /// Lets removals wait for their time. Returns true if any is due, which an uncached list of the sources must confirm.
    pub fn delay_removals(&mut self) -> bool {
        let inputs = &self.publication.inputs;
        if inputs.is_preview || inputs.is_observed {
            self.memory.leaving.clear();
            return false;
        }
        removals::delay(&mut self.planned.hosts, self.memory, self.member.settings.rename_grace, inputs.now)
    }

    /// Postpones the removals, because the sources have changed or could not be listed.
    pub fn postpone_removals(&mut self) {
        removals::postpone(&mut self.planned.hosts, self.memory, self.publication.inputs.now);
    }

    /// Chooses the writes to send.
    pub fn select(&mut self) {
        let inputs = &self.publication.inputs;
        self.memory.differences.clear();
        if !inputs.is_observed {
            // While the publisher observes, external-dns still creates records, so the take-over comes later.
            *self.published = std::mem::take(&mut self.planned.published);
        } else {
            let writes = self.planned.hosts.iter_mut().flat_map(|host| host.plan.writes.drain(..));
            self.memory.differences.extend(writes.map(|write| write.summary()));
        }
        self.withhold(Reason::DriftDetected, |host| {
            let (write, source) = (host.plan.writes.first()?, host.source?);
            let annotation = names::MANAGEMENT_POLICY;
            source.is_observed.then(|| {
                format!("kflare would {}, but annotation {annotation} forbids that", write.summary())
            })
        });
        let applied = self.memory.applied.clone();
        self.withhold(Reason::RecordShared, |host| {
            let why = "its records differ again after kflare wrote them, so the next drift check corrects them; check whether another \
                       cluster or tool writes them, or Cloudflare stores another form";
            (*applied.get(&host.plan.host)? == hash_of(&host.plan)).then(|| why.to_owned())
        });
        let is_retry_due =
            self.member.class == Class::Drift && self.memory.failed_at + REJECTED_HOST_RETRY <= inputs.now;
        let zone = ListedZone { records: self.live.len(), plan: &self.zone.plan, is_retry_due };
        self.memory.batches.select(self.planned.hosts.iter().map(|host| host.plan.clone()), zone);
    }

    /// Returns the next batch.
    pub fn next_act(&mut self) -> Option<Act> {
        let batch = self.memory.batches.next(dns_batch(&self.zone.plan).min(HOST_BATCH_MAX));
        self.publication.writer.records(&self.zone.zone.id, batch).ok()?
    }

    /// Applies the outcome of a batch at this time, and returns its entries for the change log.
    pub fn absorb(&mut self, act: &Act, outcome: &Outcome, now: Moment) -> Vec<ChangeRecord> {
        let sent = Vec::from_iter(&self.memory.batches.sending);
        let changes = describe(&self.live, &sent, outcome, |plan, _| self.cause(plan));
        own_records::absorb(self.published, &sent, outcome);
        let doing = format!("write the DNS records of zone {}", self.zone.zone.name);
        let (hold, unsettled_for) = match (outcome, act.parts.first()) {
            (Outcome::Done(_), _) => (None, READS_MAY_LAG),
            (Outcome::Refused(error), Some(part)) => {
                (Some(hold_from_rejected_write(self.member, part, error, None)), READS_MAY_LAG)
            }
            (Outcome::NotSent(cause) | Outcome::Unknown(cause), _) => {
                (Some(Hold::from_cause(cause, &doing)), CREATE_COMPLETES_WITHIN + READS_MAY_LAG)
            }
            _ => (Some(Hold::new(Reason::InternalError, format!("cannot {doing}"))), Duration::ZERO),
        };
        let memory = &mut *self.memory;
        memory.unsettled_until = memory.unsettled_until.max(now + unsettled_for);
        match hold {
            None => {
                memory
                    .applied
                    .extend(memory.batches.sending.iter().map(|plan| (plan.host.clone(), hash_of(plan))));
                memory.written.add(&memory.batches.sending, now);
            }
            Some(mut hold) => {
                // A rejection that fails the whole zone points to an outdated list, so it is retried whatever its class.
                if hold.reason.stalls() && !hold.is(Detail::TokenRejected) {
                    hold = Hold::new(Reason::APIError, hold.message);
                }
                memory.batches.failed(outcome, hold);
                memory.failed_at = now;
            }
        }
        changes
    }

    /// Stores the result. Returns whether records were deleted, or why the zone is not in sync.
    pub fn finish(mut self) -> Result<bool, Hold> {
        let (refused, name) = (self.memory.batches.refused.clone(), &self.zone.zone.name);
        self.withhold(Reason::CloudflareSyncFailed, |host| {
            let rejection = refused.get(&host.plan.host)?;
            let why = rejection.limit.map_or(rejection.why.clone(), |limit| full_zone_text(name, limit));
            Some(format!("Cloudflare rejected its records: {why}"))
        });
        self.memory.resolved_by_others = self.resolved_by_others();
        let Self {
            publication,
            zone,
            memory,
            planned: Planned { hosts, mut problems, foreign_values, hidden, .. },
            ..
        } = self;
        let now = publication.inputs.now;
        if now < memory.unsettled_until {
            memory.recheck_by(memory.unsettled_until);
        }
        // No event signals that a conflicting record was deleted in the dashboard.
        if problems.iter().any(|problem| problem.reason != Reason::AnnotationNotEnforced) {
            memory.recheck_by(now + POLL_INTERVAL_MAX);
        }
        if let Some(failure) = memory.batches.failure.take() {
            return Err(failure);
        }
        let mut held = BTreeMap::new();
        for PlannedHost { plan, source, .. } in &hosts {
            let host = match plan.outcome {
                HostOutcome::Served => HeldHost {
                    asked: Some(publication.inputs.host_digest(&plan.host)),
                    source: source.map(|source| source.key.clone()),
                },
                HostOutcome::Frozen | HostOutcome::Waiting if plan.is_owned => HeldHost {
                    asked: None,
                    source: memory.held.remove(&plan.host).and_then(|last| last.source),
                },
                _ => continue,
            };
            held.insert(plan.host.clone(), host);
        }
        memory.held = held;
        memory.has_own = hosts.iter().any(|host| host.plan.is_owned);
        memory.published = hosts.iter().filter(|host| host.plan.outcome == HostOutcome::Served).count();
        problems.extend(foreign_values);
        memory.problems = problems;
        memory.hidden = hidden;
        memory.digest = Some(publication.zone_digest(&zone.zone));
        Ok(hosts.iter().any(|host| deletes(&host.plan)))
    }

    /// Returns the hosts that the publisher may not write, but whose visitors do not notice that.
    fn resolved_by_others(&self) -> BTreeSet<String> {
        let unserved = self.planned.hosts.iter().filter(|host| host.plan.outcome != HostOutcome::Served);
        let unserved = BTreeMap::from_iter(unserved.map(|host| (&host.plan.host, host)));
        let is_correct = |record: &&LiveRecord| {
            unserved.get(&record.name).is_some_and(|host| {
                host.plan.is_refused_for(dns::Cause::Precedence)
                    || host.source.is_some_and(|source| source.asks_for_value(record))
            })
        };
        self.live.iter().filter(|it| it.is_address()).filter(is_correct).map(|it| it.name.clone()).collect()
    }

    /// Drops the writes of each host for which `objection` returns a text, and gives it a warning with that text.
    fn withhold(&mut self, reason: Reason, objection: impl Fn(&PlannedHost<'_>) -> Option<String>) {
        for host in &mut self.planned.hosts {
            if let Some(why) = objection(host) {
                self.planned.problems.push(host.withhold(reason, why));
            }
        }
    }

    /// Returns the object that is responsible for a host's writes, and their cause.
    fn cause(&self, plan: &HostPlan) -> (MemberId, Cause) {
        let position = self.planned.hosts.binary_search_by(|host| host.plan.host.cmp(&plan.host));
        let source = position.ok().and_then(|position| self.planned.hosts[position].source);
        let last_asked = self.memory.held.get(&plan.host).and_then(|held| held.asked);
        let is_unchanged = last_asked == Some(self.publication.inputs.host_digest(&plan.host));
        let cause = if plan.writes.iter().any(|write| matches!(write.proof(), Some(HostProof::Adoption(_)))) {
            Cause::Adoption
        } else if source.is_none() {
            Cause::Deletion
        } else if plan.outcome == HostOutcome::Served && is_unchanged {
            Cause::Drift
        } else {
            Cause::Spec
        };
        (source.map_or_else(|| self.member.id(), |source| source.key.member()), cause)
    }
}

/// Says which Access application a plan must wait for, if it would make the host public without its login.
fn awaited_login(publisher: &Member, plan: &HostPlan) -> Option<String> {
    let turns_proxy_on = |write: &RecordWrite| match write {
        RecordWrite::Create(desired) => desired.proxied && !plan.is_owned,
        RecordWrite::Update { fields, .. } => fields.get("proxied") == Some(&Value::Bool(true)),
        RecordWrite::Delete { .. } => false,
    };
    if !plan.writes.iter().any(turns_proxy_on) {
        return None;
    }
    let record = json!({ "name": plan.host, "proxied": true });
    let mut applications = publisher.related.awaited.iter().filter(|other| awaited::counts(publisher, other));
    applications.find_map(|application| {
        let why = (publisher.kind.hooks.exposure.waits)(&record, &Value::Null, &application.object)?;
        Some(format!("waiting for {} to be Ready, because {why}", application.id()))
    })
}
