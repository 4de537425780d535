//! Sends the planned DNS changes of a zone in batches, and isolates the hosts that Cloudflare rejects.
//!
//! A host's CNAME and its ownership TXT record are always in the same batch. A rejected host is skipped in later
//! reconciles until its writes change or a retry is due. That a zone is full is remembered for the zone, so a host that cannot
//! fit is rejected without asking.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use cf_api::error::Class as ErrorClass;
use kinds::limits::DNS_RECORD_QUOTAS;

use super::plan::{HostOutcome, HostPlan};
use super::write::RecordWrite;
use crate::{Outcome, batch};

/// The error for the deletion of the record of a zone's fallback origin.
const FALLBACK_ORIGIN: i64 = 1039;

/// Cloudflare's rejection of the writes for one host.
#[derive(Clone, Debug)]
pub struct HostRejection {
    /// The hash of the rejected writes.
    pub(crate) writes: u64,
    pub why: String,
    /// The zone's limit on records, if that is the cause.
    pub limit: Option<usize>,
}

/// Cloudflare's rejection of more records in a zone.
#[derive(Clone, Debug)]
pub struct FullZone {
    /// The number of records that the zone would have had.
    too_many: usize,
    pub limit: usize,
    /// The zone's plan at the time.
    plan: String,
    why: String,
}

/// What a reconcile has read about its zone.
#[derive(Clone, Copy)]
pub struct ListedZone<'z> {
    pub records: usize,
    pub plan: &'z str,
    /// Whether to ask again for what Cloudflare has rejected.
    pub is_retry_due: bool,
}

/// The writes of one zone: those still to send, and the results so far. `E` describes a failed request.
#[derive(Debug)]
pub struct Batches<E> {
    /// The groups of plans to send, last first. Each may have a number of writes, of which a batch takes half.
    open: Vec<(Vec<HostPlan>, Option<usize>)>,
    /// The plans in the request that is being sent.
    pub sending: Vec<HostPlan>,
    /// The hosts whose writes Cloudflare rejected.
    pub refused: BTreeMap<String, HostRejection>,
    /// For each host, the hash of writes that were rejected in a way that suggests the record list was stale.
    pub doubted: BTreeMap<String, u64>,
    /// Whether Cloudflare rejected a host during this reconcile, as opposed to an earlier one.
    pub is_asked: bool,
    /// Whether Cloudflare rejected a wildcard host, possibly for the `*` inside the name of its TXT record.
    pub star_refused: bool,
    /// For each host whose last batch hung, the number of writes in that batch.
    pub hung: BTreeMap<String, usize>,
    pub full: Option<FullZone>,
    /// The zone's plan, and the number of its records after the writes so far.
    zone: (String, usize),
    pub failure: Option<E>,
}

impl<E> Default for Batches<E> {
    fn default() -> Self {
        Self {
            open: Vec::new(),
            sending: Vec::new(),
            refused: BTreeMap::new(),
            doubted: BTreeMap::new(),
            is_asked: false,
            star_refused: false,
            hung: BTreeMap::new(),
            full: None,
            zone: Default::default(),
            failure: None,
        }
    }
}

impl<E> Batches<E> {
    /// Selects the plans to send: those that were not rejected before, and that may fit into the zone.
    pub fn select(&mut self, plans: impl Iterator<Item = HostPlan>, zone: ListedZone<'_>) {
        self.sending.clear();
        self.zone = (zone.plan.to_owned(), zone.records);
        self.full.take_if(|full| full.plan != zone.plan || zone.records >= full.too_many);
        let mut before = std::mem::take(&mut self.refused);
        before.retain(|_, rejection| rejection.limit.is_none() && !zone.is_retry_due);
        let mut open = Vec::new();
        for plan in plans.filter(|plan| !plan.writes.is_empty()) {
            match before.remove(&plan.host).filter(|rejection| rejection.writes == hash_of(&plan)) {
                Some(rejection) => drop(self.refused.insert(plan.host, rejection)),
                None => open.push(plan),
            }
        }
        let mut excess = self.take_excess(&mut open);
        if zone.is_retry_due && !excess.is_empty() {
            // One host tests whether the limit has been raised. If not, the others are not sent.
            let others = excess.split_off(1);
            self.open.extend([(others, None), (excess, None)]);
        } else {
            self.reject_as_full(excess);
        }
        // Hosts whose batch hung go last and in smaller batches, so that one of them cannot block the others forever.
        let hung = std::mem::take(&mut self.hung);
        let mut groups: BTreeMap<usize, Vec<HostPlan>> = BTreeMap::new();
        for plan in open {
            let size = hung.get(&plan.host).copied();
            self.hung.extend(size.map(|size| (plan.host.clone(), size)));
            groups.entry(size.map_or(usize::MAX, usize::isqrt)).or_default().push(plan);
        }
        self.open.extend(groups.into_iter().map(|(most, plans)| (plans, most.checked_mul(2))));
    }

    /// Removes and returns the plans that are known not to fit. Those that make room are moved to the front.
    fn take_excess(&self, plans: &mut Vec<HostPlan>) -> Vec<HostPlan> {
        let Some(full) = &self.full else { return Vec::new() };
        plans.sort_by_key(|plan| growth(plan) > 0);
        let mut records = self.zone.1;
        let is_excess = |plan: &mut HostPlan| {
            let after = records.saturating_add_signed(growth(plan));
            let fits = after <= records || after < full.too_many;
            records = if fits { after } else { records };
            !fits
        };
        plans.extract_if(.., is_excess).collect()
    }

    fn reject_as_full(&mut self, plans: Vec<HostPlan>) {
        let Some(FullZone { limit, why, .. }) = &self.full else { return };
        for plan in plans {
            let rejection = HostRejection { writes: hash_of(&plan), why: why.clone(), limit: Some(*limit) };
            self.refused.insert(plan.host, rejection);
        }
    }

    /// Returns the plans for the next request, which has at most `most` writes. Empty if there are none.
    pub fn next(&mut self, most: usize) -> &[HostPlan] {
        // Only a request that has succeeded leaves its plans here.
        self.zone.1 = self.zone.1.saturating_add_signed(self.sending.iter().map(growth).sum());
        self.full.take_if(|full| self.zone.1 >= full.too_many);
        self.open.retain(|(plans, _)| !plans.is_empty());
        let take = |(plans, rejected): &mut (Vec<HostPlan>, _)| {
            batch::take(plans, batch::limit(most, *rejected), |plan| plan.writes.len())
        };
        self.sending = self.open.last_mut().map(take).unwrap_or_default();
        &self.sending
    }

    /// Leaves every host that is not in the current request to another reconcile.
    pub fn keep_only_sending(&mut self) {
        self.open.clear();
        self.failure = None;
    }

    /// Applies the outcome of a request that failed with `error`.
    pub fn failed(&mut self, outcome: &Outcome, error: E) {
        let plans = std::mem::take(&mut self.sending);
        let (refusal, plan) = match (outcome, plans.as_slice()) {
            (Outcome::Refused(refusal), [plan]) if batch::may_concern_one_part(refusal) => (refusal, plan),
            (Outcome::Refused(refusal), _) if batch::may_concern_one_part(refusal) => {
                let writes = plans.iter().map(|plan| plan.writes.len()).sum();
                return self.open.push((plans, Some(writes)));
            }
            _ => {
                let writes = plans.iter().map(|plan| plan.writes.len()).sum();
                let hosts = plans.iter().filter(|_| batch::has_hung(outcome)).map(|plan| plan.host.clone());
                self.hung.extend(hosts.map(|host| (host, writes)));
                self.failure = Some(error);
                return self.open.clear();
            }
        };
        let writes = hash_of(plan);
        self.is_asked = true;
        if refusal.class() != ErrorClass::Invalid
            && self.doubted.insert(plan.host.clone(), writes) != Some(writes)
        {
            // The list was probably stale. Retry with a fresh one.
            self.failure = Some(error);
            return;
        }
        if refusal.exceeds_quota() {
            return self.zone_is_full(plan.clone(), refusal.text());
        }
        let is_removal = matches!(plan.outcome, HostOutcome::LetGo { .. });
        self.star_refused |= !is_removal && plan.host.starts_with("*.");
        let mut why = refusal.text();
        if refusal.has_code(FALLBACK_ORIGIN) {
            why.push_str("; first change spec.fallbackOrigin of the zone's ZoneSettings, because customers' hosts depend on it");
        }
        self.refused.insert(plan.host.clone(), HostRejection { writes, why, limit: None });
    }

    fn zone_is_full(&mut self, rejected: HostPlan, why: String) {
        let (plan, records) = self.zone.clone();
        let too_many = records.saturating_add_signed(growth(&rejected).max(1));
        // The error does not name the limit.
        let quota = DNS_RECORD_QUOTAS.into_iter().find(|quota| (records..too_many).contains(quota));
        self.full = Some(FullZone { too_many, limit: quota.unwrap_or(records), plan, why });
        let mut excess = vec![rejected];
        // Room that a later batch makes is used by the next reconcile.
        for (mut plans, size) in std::mem::take(&mut self.open) {
            excess.append(&mut self.take_excess(&mut plans));
            self.open.push((plans, size));
        }
        self.reject_as_full(excess);
    }
}

/// Says that a zone is full, and what to do.
pub fn full_zone_text(zone: &str, limit: usize) -> String {
    format!(
        "zone {zone:?} has reached its limit of {limit} DNS records, and a host takes two; delete records, or upgrade the zone's plan"
    )
}

/// Whether a plan deletes a record.
pub fn deletes(plan: &HostPlan) -> bool {
    plan.writes.iter().any(|write| matches!(write, RecordWrite::Delete { .. }))
}

/// The number of records that a plan adds to its zone.
fn growth(plan: &HostPlan) -> isize {
    let added = |write: &RecordWrite| match write {
        RecordWrite::Create(_) => 1,
        RecordWrite::Update { .. } => 0,
        RecordWrite::Delete { .. } => -1,
    };
    plan.writes.iter().map(added).sum()
}

pub fn hash_of(plan: &HostPlan) -> u64 {
    let mut hasher = DefaultHasher::new();
    plan.writes.iter().for_each(|write| write.to_string().hash(&mut hasher));
    hasher.finish()
}
