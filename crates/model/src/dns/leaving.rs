//! Lets the writer that takes a host delete the former holder's records in its own batch.
//!
//! Cloudflare applies a batch as a whole, so the host is never without a record, and keeps the old one if the new one is
//! refused. The former holder decides that its records go, and leaves them in place for a short time.

use super::holders::in_registry;
use super::neighbours::Dependents;
use super::owner_record;
use super::permit::{Action, Permit, PermitRequest, Writer, permit};
use super::plan::{HostOutcome, HostPlan};
use super::record::{LiveRecord, is_address};
use super::write::RecordWrite;
use crate::former_holders::Leaving;
use crate::host_proof::HostProof;
use crate::registry::Registry;

/// A record that may be replaced.
#[derive(Clone, Debug)]
pub struct FormerRecord {
    /// The host that it is for. An ownership TXT record has another name.
    pub host: String,
    pub(crate) holder: Writer,
    pub record: LiveRecord,
}

impl Leaving {
    pub(crate) fn is_empty(&self) -> bool {
        self.records.is_empty() && self.route_hosts.is_empty()
    }

    /// Finds them among the records of a zone.
    pub fn find(&self, zone: &str, live: &[LiveRecord]) -> Vec<FormerRecord> {
        let former = |holder, host: &str, record: &LiveRecord| FormerRecord {
            host: host.to_owned(),
            holder,
            record: record.clone(),
        };
        let mut found = Vec::new();
        for record in live.iter().take_while(|_| !self.is_empty()) {
            if self.records.contains(&record.id) {
                found.push(former(Writer::Record, &record.name, record));
            } else if let Some((host, _)) = owner_record::read(&record.name, &record.content, zone)
                && let Some(tunnel) = self.route_hosts.get(&host)
                && let Some(cname) = live.iter().find(|cname| is_cname_of_route(cname, &host, tunnel))
            {
                if found.iter().all(|known: &FormerRecord| known.record.id != cname.id) {
                    found.push(former(Writer::Route, &host, cname));
                }
                found.push(former(Writer::Route, &host, record));
            }
        }
        found
    }

    /// Moves those at the hosts that a writer wants out of a zone's list, so that it plans these hosts as if they were free.
    /// An address that another record needs is not given to a tunnel or a Worker.
    pub fn take_out(
        &self,
        zone: &str,
        live: &mut Vec<LiveRecord>,
        is_wanted: impl Fn(&str) -> bool,
        is_web_only: impl Fn(&str) -> bool,
    ) -> Vec<FormerRecord> {
        let mut found = self.find(zone, live);
        if found.is_empty() {
            return found;
        }
        let dependents = Dependents::of(zone, live);
        found.retain(|FormerRecord { host, holder, record }| {
            let is_needed = is_web_only(host) && dependents.objection(host).is_some();
            is_wanted(host) && !is_needed && (record.is_address() || *holder == Writer::Route)
        });
        live.retain(|record| found.iter().all(|former| former.record.id != record.id));
        found
    }
}

fn is_cname_of_route(record: &LiveRecord, host: &str, tunnel: &str) -> bool {
    record.name == host
        && record.holder().is_none()
        && record.tunnel().is_some_and(|id| id.eq_ignore_ascii_case(tunnel))
}

impl FormerRecord {
    /// Asks for the permission that its holder would need to delete it. Another cluster may still use it.
    pub fn permit(&self, registry: Option<&Registry>) -> Option<Permit> {
        let request = PermitRequest::new(self.holder, Action::Delete, &self.host, &self.record.kind);
        let request = PermitRequest { has_host: true, ..request };
        let holders = registry.map(|registry| in_registry(registry, &request, &[])).unwrap_or_default();
        permit(&request, &holders).ok()
    }
}

/// Adds the deletion of a host's former records to a plan that gives it an address. If one must stay, the plan waits.
pub fn replace_former(plan: &mut HostPlan, former: &[FormerRecord], registry: Option<&Registry>) {
    let creates_address =
        |write: &RecordWrite| matches!(write, RecordWrite::Create(new) if is_address(new.kind));
    if former.is_empty() || !plan.writes.iter().any(creates_address) {
        return;
    }
    for former in former.iter().filter(|former| former.host == plan.host) {
        let Some(permit) = former.permit(registry) else {
            plan.outcome = HostOutcome::Waiting;
            return plan.writes.clear();
        };
        plan.writes.push(RecordWrite::delete(permit, &former.record, HostProof::Offered));
    }
}
