//! Delays the removal of hosts, so that a rename or an incomplete cache deletes nothing that is still needed.

use std::time::Duration;

use model::dns::HostOutcome;
use model::limits::{CATCH_UP_DELAY, MASS_REMOVAL_CONFIRM_DELAY, READS_MAY_LAG};

use super::host::PlannedHost;
use super::memory::ZoneMemory;
use crate::index::mass_removal::needs_relist;
use crate::types::Moment;

fn is_leaving(host: &PlannedHost<'_>) -> bool {
    host.plan.is_derived() || (host.is_moving && !host.plan.writes.is_empty())
}

fn hold_back(host: &mut PlannedHost<'_>) {
    host.plan.outcome = HostOutcome::Waiting;
    host.plan.writes.clear();
}

/// Lets each removal wait for the `grace` period, and a large one for a minute. Returns true if any is due now.
pub(super) fn delay(
    hosts: &mut [PlannedHost<'_>],
    memory: &mut ZoneMemory,
    grace: Duration,
    now: Moment,
) -> bool {
    let earlier = std::mem::take(&mut memory.leaving);
    for host in hosts.iter().filter(|host| is_leaving(host)) {
        let name = &host.plan.host;
        memory.leaving.insert(name.clone(), earlier.get(name).copied().unwrap_or(now));
    }
    let owned = hosts.iter().filter(|host| host.plan.is_owned).count();
    let confirmed_at = match memory.leaving.values().max() {
        Some(latest) if needs_relist(owned, memory.leaving.len()) => *latest + MASS_REMOVAL_CONFIRM_DELAY,
        _ => Moment::ZERO,
    };
    let mut is_any_due = false;
    for host in hosts {
        let Some(since) = memory.leaving.get(&host.plan.host) else { continue };
        let due = confirmed_at.max(*since + grace);
        if now < due {
            hold_back(host);
            memory.recheck_by(due);
        } else {
            is_any_due = true;
        }
    }
    is_any_due
}

/// Drops the removals that are due, and tries again after as long as they have waited so far.
pub(super) fn postpone(hosts: &mut [PlannedHost<'_>], memory: &mut ZoneMemory, now: Moment) {
    for host in hosts.iter_mut().filter(|host| is_leaving(host)) {
        hold_back(host);
    }
    let waited = memory.leaving.values().min().map(|since| now.saturating_sub(*since));
    memory.recheck_by(now + waited.unwrap_or_default().clamp(CATCH_UP_DELAY, READS_MAY_LAG));
}
