//! Describes the changes to the CNAME and ownership TXT records of route hosts.
//!
//! A route's status cannot record what was in sync, so [`SyncedHosts`] keeps that in memory. After a restart, the
//! cause is inferred from the records alone.

use std::collections::{BTreeMap, BTreeSet};

use model::audit::records::describe;
use model::audit::{Cause, ChangeRecord};
use model::dns::host::covering;
use model::dns::listed_addresses::ListedAddresses;
use model::dns::{HostOutcome, HostPlan, LiveRecord, RecordWrite};
use model::host_proof::HostProof;
use model::{Outcome, RouteKey};

use super::desired::{DesiredHost, DesiredHosts};
use crate::source::subject;

/// What this process has seen of the hosts of one zone.
#[derive(Clone, Debug, Default)]
pub(crate) struct SyncedHosts {
    /// Those whose records have been in sync, each with its desired state at that time and its oldest route.
    hosts: BTreeMap<String, (DesiredHost, Option<RouteKey>)>,
    /// `None` until the zone has been listed.
    listed: Option<ListedAddresses>,
}

impl SyncedHosts {
    /// Whether any host has been in sync and is not released yet.
    #[must_use]
    pub(crate) fn has_hosts(&self) -> bool {
        !self.hosts.is_empty()
    }

    /// Takes the records of the whole zone.
    pub(crate) fn listed(&mut self, live: &[LiveRecord]) {
        self.listed = Some(ListedAddresses::of(live));
    }

    /// Whether a host is known not to resolve: no list has shown a record for it or a wildcard above it, and none was written.
    pub(crate) fn lacks_record(&self, host: &str) -> bool {
        self.listed.as_ref().is_some_and(|listed| !listed.resolves(host))
            && !covering(host).any(|name| self.hosts.contains_key(&name))
    }

    /// Takes the plans of the whole zone. Records the hosts that need no write, and forgets those without a plan.
    pub(crate) fn planned(&mut self, plans: &[HostPlan], desired: &DesiredHosts) {
        let planned: BTreeSet<&String> = plans.iter().map(|plan| &plan.host).collect();
        self.hosts.retain(|host, _| planned.contains(host));
        self.applied(plans.iter().filter(|plan| plan.writes.is_empty()), desired);
    }

    /// Records that these plans were applied.
    pub(crate) fn applied<'p>(&mut self, plans: impl Iterator<Item = &'p HostPlan>, desired: &DesiredHosts) {
        for HostPlan { host, outcome, .. } in plans {
            match (outcome, desired.hosts.get(host)) {
                (HostOutcome::Served | HostOutcome::Shared(_), Some(state)) => {
                    self.hosts.insert(host.clone(), (state.clone(), oldest_route(desired, host).cloned()));
                }
                (HostOutcome::LetGo { .. } | HostOutcome::Claimed { .. }, _) => drop(self.hosts.remove(host)),
                _ => {}
            }
        }
    }
}

/// The state of a zone before a write.
pub(crate) struct ZoneState<'a> {
    /// The zone's records.
    pub(crate) live: &'a [LiveRecord],
    /// The desired state of all hosts.
    pub(crate) desired: &'a DesiredHosts,
    /// The hosts that have been in sync.
    pub(crate) synced: &'a SyncedHosts,
    /// Returns whether a route is deleted or being deleted.
    pub(crate) is_deleted: &'a dyn Fn(&RouteKey) -> bool,
}

/// Returns the changes made by the request that wrote the records of `hosts`.
#[must_use]
pub(crate) fn changes(zone: &ZoneState<'_>, hosts: &[&HostPlan], outcome: &Outcome) -> Vec<ChangeRecord> {
    describe(zone.live, hosts, outcome, |plan, live| {
        let (route, cause) = zone.cause(plan, live);
        (subject(route), cause)
    })
}

impl<'a> ZoneState<'a> {
    /// Returns the route that is responsible for a host's writes, and their cause.
    fn cause(&self, plan: &'a HostPlan, live: &BTreeMap<&str, &LiveRecord>) -> (Option<&'a RouteKey>, Cause) {
        if let Some(adopter) = plan.writes.iter().find_map(adopter) {
            return (Some(adopter), Cause::Adoption);
        }
        let synced = self.synced.hosts.get(&plan.host);
        let route = oldest_route(self.desired, &plan.host).or_else(|| synced?.1.as_ref());
        let is_drift = || match synced {
            Some((state, _)) => self.desired.hosts.get(&plan.host) == Some(state),
            None => plan.is_owned && plan.writes.iter().any(|write| undoes_an_external_edit(write, live)),
        };
        let cause = match plan.outcome {
            HostOutcome::Served | HostOutcome::Shared(_) if is_drift() => Cause::Drift,
            HostOutcome::LetGo { .. } if route.is_none_or(self.is_deleted) => Cause::Deletion,
            _ => Cause::Spec,
        };
        (route, cause)
    }
}

/// Whether a write to a host that kflare owns repairs a state that no route can produce: a CNAME that is missing, is
/// not proxied, or points at no tunnel.
fn undoes_an_external_edit(write: &RecordWrite, live: &BTreeMap<&str, &LiveRecord>) -> bool {
    match write {
        RecordWrite::Create(wanted) => wanted.kind == "CNAME",
        RecordWrite::Update { id, kind, .. } => {
            let is_edited = |record: &&LiveRecord| !record.proxied || record.tunnel().is_none();
            kind == "CNAME" && live.get(id.as_str()).is_some_and(is_edited)
        }
        RecordWrite::Delete { .. } => false,
    }
}

fn adopter(write: &RecordWrite) -> Option<&RouteKey> {
    if let HostProof::Adoption(key) = write.proof()? { Some(key) } else { None }
}

fn oldest_route<'d>(desired: &'d DesiredHosts, host: &str) -> Option<&'d RouteKey> {
    desired.named_by.get(host)?.first()
}
