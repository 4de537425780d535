//! Takes one zone from its list of records to its writes. A write waits or is dropped if another cluster holds its host,
//! if an Access application is not ready, if a removal is not confirmed, or if the publisher only observes.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cf_api::budget::Class;
use kinds::limits::dns_batch;
use kinds::names::TAKE_FROM;
use kinds::{Reason, names};
use serde_json::{Value, json};

use super::endpoints::Source;
use super::publication::{Publication, digest};
use super::records::{Held, Planned, plan};
use crate::audit::records::describe;
use crate::audit::{Cause, ChangeRecord};
use crate::dns::batches::{Batches, deletes, hash_of};
use crate::dns::{HostOutcome, HostPlan, LiveRecord, RecentWrites, RecordWrite, ZoneInfo};
use crate::limits::{
    CATCH_UP_DELAY, CREATE_COMPLETES_WITHIN, HOST_BATCH_MAX, MASS_REMOVAL_CONFIRM_DELAY, POLL_INTERVAL_MAX,
    READS_MAY_LAG, REJECTED_HOST_RETRY,
};
use crate::model::api_error::hold_from_rejected_write;
use crate::model::host_proof::Proof;
use crate::model::published::Problem;
use crate::model::{Act, Hold, Member, Outcome};
use crate::registry::{Entry, Expiry, Query, Registry, Request, Situation};
use crate::routing::index::mass_removal::needs_relist;
use crate::routing::model::Moment;
use crate::routing::reconcile::ReconcileError;

/// What is known of a zone from its last reconciles.
#[derive(Debug, Default)]
pub(super) struct ZoneMemory {
    /// The digest of the inputs with which the zone is in sync.
    pub(super) digest: Option<u64>,
    /// When the zone must be read again, even if its inputs are the same.
    pub(super) due: Option<Moment>,
    pub(super) held: Held,
    pub(super) published: usize,
    /// Whether any host has a TXT record of the publisher.
    pub(super) has_own: bool,
    pub(super) problems: Vec<Problem>,
    /// The writes that only observing has kept back.
    pub(super) differences: Vec<String>,
    /// Since when each host has been unwanted.
    leaving: BTreeMap<String, Moment>,
    /// The recent writes, which a list may not show yet.
    written: RecentWrites,
    /// A hash of the writes that each host has had since the last drift check or change of the inputs.
    applied: BTreeMap<String, u64>,
    /// Until when a write may take effect late, or a list may hide a change.
    unsettled: Moment,
    batches: Batches<ReconcileError>,
    refused_at: Moment,
}

/// The reconcile of one zone.
pub struct ZoneSync<'p> {
    of: &'p Publication,
    member: &'p Member,
    zone: &'p ZoneInfo,
    memory: &'p mut ZoneMemory,
    live: Vec<LiveRecord>,
    planned: Planned<'p>,
    failure: Option<Hold>,
}

impl<'p> ZoneSync<'p> {
    /// Plans the zone. Returns `None` if the list lacks a recent write, and must be read again.
    pub(super) fn begin(
        of: &'p Publication,
        member: &'p Member,
        zone: &'p ZoneInfo,
        memory: &'p mut ZoneMemory,
        live: Vec<LiveRecord>,
    ) -> Option<Self> {
        memory.written.expire(of.now);
        if let Some(delay) = memory.written.relist_delay(&live, &BTreeSet::new(), of.now) {
            memory.due = Some(of.now + delay);
            return None;
        }
        if of.is_drift_check || memory.digest != Some(of.digest(zone)) {
            memory.applied.clear();
        }
        (memory.due, memory.digest) = (Some(memory.unsettled).filter(|it| of.now < *it), None);
        let planned = plan(of, zone, &live, &memory.held);
        let mut sync = Self { of, member, zone, memory, live, planned, failure: None };
        sync.wait_for_logins();
        Some(sync)
    }

    fn recheck(&mut self, after: Duration) {
        self.memory.due = self.memory.due.into_iter().chain([self.of.now + after]).min();
    }

    /// Drops the writes of each host for which `refuse` returns a warning.
    fn withhold(
        &mut self,
        mut refuse: impl FnMut(&mut HostPlan, Option<&Source>) -> Option<(Reason, String)>,
    ) {
        for (plan, source) in &mut self.planned.hosts {
            let Some((reason, why)) = refuse(plan, *source) else { continue };
            let (object, host) = (source.map(|it| it.key.member()), plan.host.clone());
            self.planned.problems.push(Problem {
                object,
                message: format!("host {host:?}: {why}"),
                host,
                reason,
            });
            plan.writes.clear();
            plan.outcome = if plan.is_owned && reason != Reason::ObjectKept && reason != Reason::OwnerConflict
            {
                HostOutcome::Frozen
            } else {
                HostOutcome::Conflict(why)
            };
        }
    }

    fn wait_for_logins(&mut self) {
        let member = self.member;
        self.withhold(|plan, _| {
            let is_proxied = |write: &RecordWrite| match write {
                RecordWrite::Create(wanted) => wanted.proxied && !plan.is_owned,
                RecordWrite::Update { fields, .. } => fields.get("proxied") == Some(&Value::Bool(true)),
                RecordWrite::Delete { .. } => false,
            };
            let wanted =
                plan.writes.iter().any(is_proxied).then(|| json!({ "name": plan.host, "proxied": true }))?;
            let waits = |other: &Member| {
                Some((other.id(), (member.kind.hooks.exposure.waits)(&wanted, &Value::Null, &other.object)?))
            };
            let (other, why) = member
                .awaited
                .iter()
                .filter(|it| crate::model::awaited::counts(member, it))
                .find_map(waits)?;
            Some((
                Reason::AccessApplicationNotReady,
                format!("waiting for {other} to be Ready, because {why}"),
            ))
        });
    }

    /// The request that registers the zone's hosts and reads the ownership registry, if either is needed.
    #[must_use]
    pub fn registration(&self, registry: &Registry) -> Option<Request> {
        let hosts = || self.planned.hosts.iter().map(|(plan, _)| plan);
        let served = hosts().filter(|it| it.outcome == HostOutcome::Served && !self.of.is_observed);
        let add = Vec::from_iter(
            served.map(|it| self.of.entry(registry, &it.host)).filter(|it: &Entry| !registry.has(it)),
        );
        (!add.is_empty() || hosts().any(HostPlan::changes_a_record))
            .then(|| Request { add, ..Request::fresh() })
    }

    /// Drops the writes that other clusters forbid.
    pub fn respect(&mut self, registry: &Registry) {
        let take_from = self.member.object.annotation(TAKE_FROM);
        self.withhold(|plan, _| {
            let is_removal = plan.outcome != HostOutcome::Served;
            if is_removal && plan.writes.is_empty() {
                return None;
            }
            let query = Query { take_from, ..Query::new(registry.host(&plan.host), Expiry::WithRoutes) };
            match registry.before_change(query) {
                Situation::OtherOwner(other) => Some((
                    Reason::OwnerConflict,
                    format!(
                        "{other} holds it; to take it, annotate the DNSPublisher with {TAKE_FROM}: {}",
                        other.owner
                    ),
                )),
                Situation::Unknown(why) if plan.changes_a_record() && (is_removal || !plan.is_owned) => {
                    Some((Reason::RegistryUnavailable, why))
                }
                Situation::SameOwner(other) | Situation::UsedByOtherOwner(other) if is_removal => {
                    Some((Reason::ObjectKept, other.keeps("DNS records stay")))
                }
                _ => None,
            }
        });
    }

    /// Lets removals wait for the grace period, and a large one for a minute. Returns whether any is due, which an
    /// uncached list of the sources must then confirm.
    pub fn delay_removals(&mut self) -> bool {
        let (now, Planned { hosts, moving, .. }) = (self.of.now, &mut self.planned);
        let is_leaving = |plan: &HostPlan| is_leaving(plan, moving);
        let before = std::mem::take(&mut self.memory.leaving);
        if self.of.is_preview || self.of.is_observed {
            return false;
        }
        let leaving = hosts.iter().filter(|(it, _)| is_leaving(it)).map(|(it, _)| it.host.clone());
        self.memory.leaving = leaving
            .map(|host| (before.get(&host).copied().unwrap_or(now), host))
            .map(|(since, host)| (host, since))
            .collect();
        let is_large =
            needs_relist(hosts.iter().filter(|(it, _)| it.is_owned).count(), self.memory.leaving.len());
        let grace = self.member.settings.rename_grace;
        let last = self
            .memory
            .leaving
            .values()
            .max()
            .filter(|_| is_large)
            .map(|since| *since + MASS_REMOVAL_CONFIRM_DELAY);
        let mut next = None;
        for (plan, _) in hosts.iter_mut().filter(|(it, _)| is_leaving(it)) {
            let until = self
                .memory
                .leaving
                .get(&plan.host)
                .map(|since| *since + grace)
                .max(last)
                .filter(|it| now < *it);
            if until.is_some() {
                (plan.outcome, plan.writes, next) =
                    (HostOutcome::Waiting, Vec::new(), next.into_iter().chain(until).min());
            }
        }
        let is_due = hosts.iter().any(|(it, _)| is_leaving(it));
        next.into_iter().for_each(|until: Moment| self.recheck(until - now));
        is_due
    }

    /// Postpones the removals, because the sources have changed or could not be listed.
    pub fn postpone_removals(&mut self) {
        for (plan, _) in self.planned.hosts.iter_mut().filter(|(it, _)| is_leaving(it, &self.planned.moving))
        {
            (plan.outcome, plan.writes) = (HostOutcome::Waiting, Vec::new());
        }
        let waited = self.memory.leaving.values().min().map(|since| self.of.now.saturating_sub(*since));
        self.recheck(waited.unwrap_or_default().clamp(CATCH_UP_DELAY, READS_MAY_LAG));
    }

    /// Chooses the writes to send.
    pub fn select(&mut self) {
        let (is_observed, mut differences) = (self.of.is_observed, Vec::new());
        for (plan, _) in self.planned.hosts.iter_mut().filter(|_| is_observed) {
            differences.extend(plan.writes.drain(..).map(|it| it.summary()));
        }
        self.memory.differences = differences;
        self.withhold(|plan, source| {
            let write = plan.writes.first().filter(|_| source.is_some_and(|it| it.is_observed))?;
            Some((
                Reason::DriftDetected,
                format!(
                    "kflare would {}, but annotation {} forbids that",
                    write.summary(),
                    names::MANAGEMENT_POLICY
                ),
            ))
        });
        let applied = self.memory.applied.clone();
        self.withhold(|plan, _| {
            let why = "its records differ again after kflare wrote them, so the next drift check corrects them; check whether another \
                       cluster or tool writes them, or Cloudflare stores another form";
            (applied.get(&plan.host) == Some(&hash_of(plan))).then(|| (Reason::RecordShared, why.to_owned()))
        });
        let batches = &mut self.memory.batches;
        if self.member.class == Class::Drift && self.memory.refused_at + REJECTED_HOST_RETRY <= self.of.now {
            batches.refused.clear();
        }
        batches.select(self.planned.hosts.iter().map(|(plan, _)| plan.clone()));
    }

    /// Returns the next batch.
    pub fn next_act(&mut self) -> Option<Act> {
        let batch = self.memory.batches.next(dns_batch(&self.zone.plan).min(HOST_BATCH_MAX));
        self.of.writer.records(&self.zone.zone.id, batch).ok()?
    }

    /// Applies the outcome of a batch at this time, and returns its entries for the change log.
    pub fn absorb(&mut self, act: &Act, outcome: &Outcome, now: Moment) -> Vec<ChangeRecord> {
        let (memory, hosts) = (&mut *self.memory, &self.planned.hosts);
        let cause = |plan: &HostPlan, _: &BTreeMap<&str, &LiveRecord>| {
            let source =
                hosts.binary_search_by(|(it, _)| it.host.cmp(&plan.host)).ok().and_then(|at| hosts[at].1);
            let is_adoption = plan.writes.iter().any(|it| matches!(it.proof(), Some(Proof::Adoption(_))));
            let cause = match source {
                _ if is_adoption => Cause::Adoption,
                None => Cause::Deletion,
                Some(_)
                    if plan.outcome == HostOutcome::Served
                        && memory
                            .held
                            .get(&plan.host)
                            .is_some_and(|it| it.0 == self.of.asked(&plan.host)) =>
                {
                    Cause::Drift
                }
                Some(_) => Cause::Spec,
            };
            (source.map_or_else(|| self.member.id(), |it| it.key.member()), cause)
        };
        let changes = describe(&self.live, &Vec::from_iter(&memory.batches.sending), outcome, cause);
        let doing = format!("write the DNS records of zone {}", self.zone.zone.name);
        let (hold, lasts) = match (outcome, act.parts.first()) {
            (Outcome::Done(_), _) => (None, READS_MAY_LAG),
            (Outcome::Refused(error), Some(part)) => {
                (Some(hold_from_rejected_write(self.member, part, error, None)), READS_MAY_LAG)
            }
            (Outcome::NotSent(cause) | Outcome::Unknown(cause), _) => {
                (Some(Hold::from_cause(cause, &doing)), CREATE_COMPLETES_WITHIN + READS_MAY_LAG)
            }
            _ => (Some(Hold::new(Reason::InternalError, format!("cannot {doing}"))), Duration::ZERO),
        };
        memory.unsettled = memory.unsettled.max(now + lasts);
        match hold {
            None => {
                memory.applied.extend(memory.batches.sending.iter().map(|it| (it.host.clone(), hash_of(it))));
                memory.written.add(&memory.batches.sending, now);
            }
            Some(hold) => {
                memory.batches.failed(outcome, ReconcileError::fault(""));
                memory.refused_at = now;
                // A rejection that points to an outdated list is retried, whatever its class.
                let hold = if hold.reason.stalls() && !hold.token_rejected {
                    Hold::new(Reason::APIError, hold.message)
                } else {
                    hold
                };
                self.failure = memory.batches.failure.take().map(|_| hold).or(self.failure.take());
            }
        }
        changes
    }

    /// Stores the result. Returns whether records were deleted, or why the zone is not in sync.
    pub fn finish(mut self) -> Result<bool, Hold> {
        let refused = self.memory.batches.refused.clone();
        self.withhold(|plan, _| {
            Some((
                Reason::CloudflareSyncFailed,
                format!("Cloudflare rejected its records: {}", refused.get(&plan.host)?.why),
            ))
        });
        let lasts = self.memory.unsettled.saturating_sub(self.of.now);
        // No event signals that a conflicting record was deleted in the dashboard.
        let polls = self.planned.problems.iter().any(|it| it.reason != Reason::AnnotationNotEnforced);
        let delays = [(!lasts.is_zero()).then_some(lasts), polls.then_some(POLL_INTERVAL_MAX)];
        delays.into_iter().flatten().for_each(|after| self.recheck(after));
        let Self { of, zone, memory, planned: Planned { hosts, problems, .. }, failure, .. } = self;
        failure.map_or(Ok(()), Err)?;
        let held = hosts.iter().filter_map(|(plan, source)| {
            let before = memory.held.get(&plan.host).and_then(|it| it.1.clone());
            let held = match plan.outcome {
                HostOutcome::Served => (of.asked(&plan.host), source.map(|it| it.key.clone())),
                HostOutcome::Frozen | HostOutcome::Waiting if plan.is_owned => (digest(&()), before),
                _ => return None,
            };
            Some((plan.host.clone(), held))
        });
        let held = held.collect();
        memory.has_own = hosts.iter().any(|(it, _)| it.is_owned);
        memory.published = hosts.iter().filter(|(it, _)| it.outcome == HostOutcome::Served).count();
        (memory.held, memory.problems, memory.digest) = (held, problems, Some(of.digest(zone)));
        Ok(hosts.iter().any(|(it, _)| deletes(it)))
    }
}

fn is_leaving(plan: &HostPlan, moving: &BTreeSet<String>) -> bool {
    plan.is_derived() || moving.contains(&plan.host) && !plan.writes.is_empty()
}
