//! Warns when the Cloudflare rate-limit budget is too small for the configured drift check interval.
//!
//! The sustainable interval is exported as a metric, and each CloudflareAccount whose token is affected gets one
//! `DriftBehind` Event. This module only reports: the queue schedules the checks and the budget throttles them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::sustainable_drift;
use kinds::table::{Field, Grouping};
use kinds::{Key, Kind, Reason, Resource};
use model::{CredId, Event, Lookup, MemberId, UnitKey};
use tokio::sync::watch;

use crate::cache::{Cache, object};
use crate::leader::Lease;
use crate::limits::DRIFT_WARNING_HYSTERESIS;
use crate::queue::triggers;
use crate::reconcile::events::Publisher;
use crate::state::{Shared, State};

/// The API cost of one round of drift checks for one token.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Cost {
    accounts: BTreeSet<Key>,
    objects: usize,
    calls: u64,
    /// The token's limit of calls in five minutes.
    limit: u64,
}

/// Periodically compares the cost of drift checks with the rate-limit budget.
pub struct DriftWatch {
    /// The caches and the per-unit state.
    pub shared: Arc<Shared>,
    /// Queues the Events.
    pub events: Publisher,
    /// The configured drift check interval.
    pub interval: Duration,
    /// The time between two comparisons.
    pub pause: Duration,
    /// The leader election Lease. Only the leader reports.
    pub lease: Lease,
    /// Becomes true at shutdown.
    pub stopping: watch::Receiver<bool>,
}

impl DriftWatch {
    /// Runs until shutdown.
    pub async fn run(mut self) {
        let mut told = BTreeSet::new();
        loop {
            tokio::select! {
                biased;
                _ = self.stopping.wait_for(|stopping| *stopping) => return,
                () = tokio::time::sleep(self.pause) => {}
            }
            if self.lease.may_send() {
                self.look(&mut told);
            }
        }
    }

    fn look(&self, told: &mut BTreeSet<Key>) {
        let state = self.shared.lock();
        let costs = costs(&state);
        let held =
            costs.values().map(|cost| sustainable_drift(cost.calls, cost.limit)).max().unwrap_or_default();
        self.shared.metrics.drift_interval(self.interval, held);
        for (account, cost) in accounts_to_warn(&costs, self.interval, told) {
            let Some((kind, object)) = found(&state.cache, &account) else { continue };
            let note = note(cost, self.interval);
            tracing::warn!(
                account = account.name.as_str(),
                note,
                "the rate limit is too low for the drift check interval"
            );
            self.events.publish(
                kind,
                &object,
                &Event { normal: false, reason: Reason::DriftBehind, note, finding: None },
            );
        }
    }
}

/// Returns the kind that references the token Secret, which is CloudflareAccount.
fn account_kind() -> Option<&'static Kind> {
    kinds::KINDS.iter().copied().find(|kind| kind.secret.is_some())
}

fn found(cache: &Cache, account: &Key) -> Option<(&'static Kind, Resource)> {
    let kind = account_kind()?;
    match cache.get(kind.name, account) {
        Lookup::Found(object) => Some((kind, object)),
        _ => None,
    }
}

/// Returns the accounts that need a warning. `told` tracks the accounts already warned, which are not warned again
/// until their budget has recovered.
fn accounts_to_warn<'c>(
    costs: &'c BTreeMap<CredId, Cost>,
    interval: Duration,
    told: &mut BTreeSet<Key>,
) -> Vec<(Key, &'c Cost)> {
    let mut accounts_to_warn = Vec::new();
    let mut still = BTreeSet::new();
    for cost in costs.values() {
        let held = sustainable_drift(cost.calls, cost.limit);
        for account in &cost.accounts {
            let was_told = told.contains(account);
            // Hysteresis: without a margin, adding and removing one object would repeat the Event.
            if held > interval || was_told && held > interval.mul_f64(DRIFT_WARNING_HYSTERESIS) {
                still.insert(account.clone());
                if !was_told {
                    accounts_to_warn.push((account.clone(), cost));
                }
            }
        }
    }
    *told = still;
    accounts_to_warn
}

fn note(cost: &Cost, interval: Duration) -> String {
    let held = sustainable_drift(cost.calls, cost.limit);
    format!(
        "cannot check for drift every {}: the {} objects that use this token need {} API requests per check, so \
         the rate limit allows one check every {}; increase --drift-check-interval",
        shown(interval),
        cost.objects,
        cost.calls,
        shown(held)
    )
}

/// Formats a duration, rounded up: in seconds below two minutes, otherwise in minutes.
fn shown(duration: Duration) -> String {
    let seconds = duration.as_millis().div_ceil(1_000);
    if seconds < 120 { format!("{seconds}s") } else { format!("{}m", seconds.div_ceil(60)) }
}

/// Estimates the cost of one round of drift checks for each token. Only Ready resources are checked for drift.
fn costs(state: &State) -> BTreeMap<CredId, Cost> {
    let cache = &state.cache;
    let mut creds: BTreeMap<Key, Option<CredId>> = BTreeMap::new();
    let mut costs: BTreeMap<CredId, Cost> = BTreeMap::new();
    let mut units: BTreeMap<(UnitKey, CredId), usize> = BTreeMap::new();
    for kind in kinds::KINDS {
        for member in cache.all(kind.name).filter(|member| cache.is_ready(member)) {
            let Some(account) = cache.account_of(&member) else { continue };
            let cred = creds.entry(account.clone()).or_insert_with(|| cred_of(cache, &account));
            let Some(cred) = cred.clone() else { continue };
            let cost = costs.entry(cred.clone()).or_default();
            if cost.accounts.insert(account) {
                cost.limit = state.budgets.limit_of(&cred);
            }
            cost.objects += 1;
            cost.calls += own_reads(cache, kind, &member);
            // A further request verifies an account's token, or reads the token issued for the object.
            cost.calls += u64::from(kind.secret.is_some() || kind.issued.is_some());
            match triggers::unit_of(cache, &member) {
                UnitKey::Object(_) => cost.calls += 1,
                unit => *units.entry((unit, cred)).or_default() += 1,
            }
        }
    }
    for ((unit, cred), members) in units {
        costs.entry(cred).or_default().calls += calls_of(&unit, members, state.listed(&unit));
    }
    costs
}

/// Returns the number of requests that a member needs for the fields that a list does not show.
fn own_reads(cache: &Cache, kind: &Kind, member: &MemberId) -> u64 {
    let unlisted = || kind.fields.iter().filter(|field| !field.listed || field.separate_call().is_some());
    let has_own = unlisted().next().is_some() || kind.traits().has_settings;
    let Some(Lookup::Found(resource)) = has_own.then(|| cache.get(kind.name, &member.key)) else {
        return 0;
    };
    let requests = |field: &Field| {
        if field.own_call.is_some_and(|call| call.read.is_some_and(|read| read.warning.is_some())) {
            return Some(1);
        }
        let entries = resource.spec.get(field.name)?.as_array().map_or(0, Vec::len);
        let paging = field.own_call.and_then(|call| call.read?.paging);
        Some(paging.map_or(1, |paging| paging.requests(entries)) as u64)
    };
    // The first setting is the unit's own read.
    let settings = kind.named_settings(&resource.spec).len().saturating_sub(1);
    unlisted().filter_map(requests).sum::<u64>() + settings as u64
}

/// Returns the number of requests needed to read every member of a unit once.
fn calls_of(unit: &UnitKey, members: usize, listed: Option<usize>) -> u64 {
    let kind = match unit {
        UnitKey::Object(_) | UnitKey::Phase { .. } | UnitKey::Projection { .. } => return 1,
        UnitKey::Children { kind, .. } => kinds::kind(kind),
    };
    let Some(kind) = kind.filter(|kind| kind.grouping != Grouping::ParentDocument) else { return 1 };
    let pages = kind.routes.list.map_or(members, |paging| paging.requests(listed.unwrap_or(members)));
    let one_by_one = members < pages && members <= model::limits::LOOKUPS_MAX;
    (if one_by_one { members } else { pages }) as u64
}

fn cred_of(cache: &Cache, account: &Key) -> Option<CredId> {
    let (kind, object) = found(cache, account)?;
    let (key, entry) = object::token_place(kind.secret.as_ref()?, &object)?;
    Some(CredId::new(&key, &entry))
}

#[cfg(test)]
mod tests;
