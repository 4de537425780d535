//! Sends the planned DNS changes of a zone in batches, and isolates the hosts that Cloudflare rejects.
//!
//! A host's CNAME and its ownership TXT record are always in the same batch. A rejected host is skipped in later
//! reconciles until its writes change or a retry is due.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use cf_api::error::Class as ErrorClass;

use super::plan::{HostOutcome, HostPlan};
use super::write::RecordWrite;
use crate::model::{Outcome, batch};

/// Cloudflare's rejection of the writes for one host.
#[derive(Clone, Debug)]
pub(crate) struct HostRejection {
    /// The hash of the rejected writes.
    pub(crate) writes: u64,
    pub(crate) why: String,
    /// Whether the zone's record quota was exceeded.
    pub(crate) is_full: bool,
}

/// The writes of one zone: those still to send, and the results so far. `E` describes a failed request.
#[derive(Debug)]
pub(crate) struct Batches<E> {
    /// The groups of plans to send, last first. Each may have a number of writes, of which a batch takes half.
    open: Vec<(Vec<HostPlan>, Option<usize>)>,
    /// The plans in the request that is being sent.
    pub(crate) sending: Vec<HostPlan>,
    /// The hosts whose writes Cloudflare rejected.
    pub(crate) refused: BTreeMap<String, HostRejection>,
    /// For each host, the hash of writes that were rejected in a way that suggests the record list was stale.
    pub(crate) doubted: BTreeMap<String, u64>,
    /// Whether Cloudflare rejected a host during this reconcile, as opposed to an earlier one.
    pub(crate) is_asked: bool,
    /// Whether Cloudflare rejected a wildcard host, possibly for the `*` inside the name of its TXT record.
    pub(crate) star_refused: bool,
    /// For each host whose last batch hung, the number of writes in that batch.
    pub(crate) hung: BTreeMap<String, usize>,
    pub(crate) failure: Option<E>,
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
            failure: None,
        }
    }
}

impl<E> Batches<E> {
    /// Selects the plans to send: those not rejected before, then those rejected for quota if a delete may free space.
    pub(crate) fn select(&mut self, plans: impl Iterator<Item = HostPlan>) {
        let before = std::mem::take(&mut self.refused);
        let rejection =
            |plan: &HostPlan| before.get(&plan.host).filter(|rejection| rejection.writes == hash_of(plan));
        let (refused, mut open): (Vec<_>, Vec<_>) =
            plans.filter(|plan| !plan.writes.is_empty()).partition(|plan| rejection(plan).is_some());
        let makes_room = open.iter().any(deletes);
        for plan in refused {
            match rejection(&plan).filter(|rejection| !(rejection.is_full && makes_room)) {
                Some(rejection) => drop(self.refused.insert(plan.host, rejection.clone())),
                None => open.push(plan),
            }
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

    /// Returns the plans for the next request, which has at most `most` writes. Empty if there are none.
    pub(crate) fn next(&mut self, most: usize) -> &[HostPlan] {
        self.open.retain(|(plans, _)| !plans.is_empty());
        let take = |(plans, rejected): &mut (Vec<HostPlan>, _)| {
            batch::take(plans, batch::limit(most, *rejected), |plan| plan.writes.len())
        };
        self.sending = self.open.last_mut().map(take).unwrap_or_default();
        &self.sending
    }

    /// Leaves every host that is not in the current request to another reconcile.
    pub(crate) fn keep_only_sending(&mut self) {
        self.open.clear();
        self.failure = None;
    }

    /// Applies the outcome of a request that failed with `error`.
    pub(crate) fn failed(&mut self, outcome: &Outcome, error: E) {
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
        let (writes, is_full) = (hash_of(plan), refusal.exceeds_quota());
        self.is_asked = true;
        if refusal.class() != ErrorClass::Invalid
            && self.doubted.insert(plan.host.clone(), writes) != Some(writes)
        {
            // The list was probably stale. Retry with a fresh one.
            self.failure = Some(error);
            return;
        }
        let is_removal = matches!(plan.outcome, HostOutcome::LetGo { .. });
        self.star_refused |= !is_removal && !is_full && plan.host.starts_with("*.");
        let rejection = HostRejection { writes, why: refusal.text(), is_full };
        if is_full && !self.open.iter().flat_map(|(plans, _)| plans).any(deletes) {
            // A host that needs as many new records cannot fit either, and asking would take two requests for each.
            let needs = creates(plan).max(1);
            let open = self.open.iter_mut();
            for other in open.flat_map(|(plans, _)| plans.extract_if(.., |other| creates(other) >= needs)) {
                let rejection = HostRejection { writes: hash_of(&other), ..rejection.clone() };
                self.refused.insert(other.host, rejection);
            }
        }
        self.refused.insert(plan.host.clone(), rejection);
    }
}

/// Whether a plan deletes a record.
pub(crate) fn deletes(plan: &HostPlan) -> bool {
    plan.writes.iter().any(|write| matches!(write, RecordWrite::Delete { .. }))
}

fn creates(plan: &HostPlan) -> usize {
    plan.writes.iter().filter(|write| matches!(write, RecordWrite::Create(_))).count()
}

pub(crate) fn hash_of(plan: &HostPlan) -> u64 {
    let mut hasher = DefaultHasher::new();
    plan.writes.iter().for_each(|write| write.to_string().hash(&mut hasher));
    hasher.finish()
}
