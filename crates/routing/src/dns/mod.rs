//! Plans the DNS records of route hosts in one zone: a CNAME to the tunnel and a ownership TXT record for each host.
//!
//! Records that kflare does not manage are left unchanged unless a route adopts them. Every update and deletion
//! carries a proof of ownership and a permit from [`crate::dns`]. Unused hosts are not cleaned up while any route is
//! unreadable.

pub(crate) mod audit;
pub mod desired;
mod host;
mod notices;
pub(crate) mod replaced;
mod scope;

use std::collections::BTreeSet;
use std::fmt;

use kinds::names::routing as names;
use model::dns::{HostOutcome, HostPlan, LiveRecord, owner_record};

use self::desired::TunnelName;
use self::host::HostPlanner;
pub use self::notices::host_notices;
pub use self::scope::{LiveRecords, ZoneScope};
pub(crate) use self::scope::{OtherWriters, Placement, Takeover};
use crate::types::ANY_ROUTE;

/// Whether the records prove that this tunnel has served routes before: a host has both a CNAME to the tunnel and an
/// ownership TXT record that names it, or the comment that early versions of STRRL's ingress controller wrote instead.
#[must_use]
pub fn proves_ownership(live: &[LiveRecord], zone: &str, tunnel: &TunnelName) -> bool {
    let leads_there = |host: &str| {
        let id = tunnel.id.to_ascii_lowercase();
        live.iter().any(|record| {
            record.kind == "CNAME" && record.name == host && record.tunnel().as_ref() == Some(&id)
        })
    };
    let comment = names::old_comment(&tunnel.name);
    live.iter().any(|record| record.comment == comment && leads_there(&record.name))
        || live.iter().filter(|record| record.kind == "TXT").any(|record| {
            let txt = owner_record::read(&record.name, &record.content, zone);
            txt.is_some_and(|(host, txt)| txt.tunnel == tunnel.name && leads_there(&host))
        })
}

/// Plans every host of the zone that a route lists or that has a record owned by kflare, sorted by name.
pub fn plan_zone(
    scope: &ZoneScope<'_>,
    standing: &LiveRecords<'_>,
    others: &OtherWriters<'_>,
) -> Vec<HostPlan> {
    let wanted = scope.desired_hosts.hosts.keys().filter(|host| scope.is_here(host));
    let hosts: BTreeSet<&String> = wanted.chain(&standing.owned).collect();
    let shared = standing.zone.external_dns_warnings();
    let tunnel_ids = &Vec::from_iter(scope.tunnels.iter().map(|tunnel| tunnel.id.as_str()));
    let plan = |host: &String| {
        let addresses = standing.zone.addresses(host);
        let mut plan = HostPlanner { scope, standing, others, tunnel_ids, host, addresses }.plan();
        let is_taken_over = matches!(others.takeovers.get(host.as_str()), Some(Ok(_)));
        if plan.outcome == HostOutcome::Served
            && !is_taken_over
            && let Some(why) = shared.get(host.as_str())
        {
            plan.outcome = HostOutcome::Shared(why.clone());
        }
        plan
    };
    hosts.into_iter().map(plan).collect()
}

/// Returns the lowercase IDs of unknown tunnels that the CNAMEs of owned hosts point at. The caller must look them up,
/// because kflare treats such a CNAME as its own only if the tunnel has been deleted.
pub fn unknown_tunnels(scope: &ZoneScope<'_>, standing: &LiveRecords<'_>) -> BTreeSet<String> {
    let addresses = standing.owned.iter().flat_map(|host| standing.zone.addresses(host));
    addresses.filter(|record| scope.target_of(record).is_none()).filter_map(LiveRecord::tunnel).collect()
}

/// Returns the names of the CNAMEs that point at one of kflare's tunnels, but that nothing uses or is proven to own.
pub(crate) fn orphans(
    scope: &ZoneScope<'_>,
    LiveRecords { zone, owned }: &LiveRecords<'_>,
) -> BTreeSet<String> {
    let is_ours = |id: String| scope.tunnels.iter().any(|tunnel| tunnel.id.eq_ignore_ascii_case(&id));
    let leading =
        zone.all.iter().filter(|record| record.holder().is_none() && record.tunnel().is_some_and(is_ours));
    let is_unused = |name: &String| !owned.contains(name) && !scope.desired_hosts.hosts.contains_key(name);
    leading.map(|record| record.name.clone()).filter(is_unused).collect()
}

/// A host's outcome and its writes, a line for each.
pub struct PlanText<'a>(pub &'a HostPlan);

impl fmt::Display for PlanText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(plan) = self;
        match &plan.outcome {
            HostOutcome::Served | HostOutcome::Shared(_) => write!(f, "{} served", plan.host),
            HostOutcome::Standby(standby) => write!(f, "{} {}", plan.host, standby.text),
            HostOutcome::Conflict(why) => write!(f, "{} conflict: {why}", plan.host),
            HostOutcome::Rejected { why, .. } => write!(f, "{} rejected: {why}", plan.host),
            HostOutcome::Claimed { is_elsewhere: false } => write!(f, "{} claimed by a DNSRecord", plan.host),
            HostOutcome::Claimed { is_elsewhere: true } => {
                write!(f, "{} claimed by a DNSRecord that points elsewhere", plan.host)
            }
            HostOutcome::Frozen => write!(f, "{} unchanged", plan.host),
            HostOutcome::LetGo { is_derived: false } => write!(f, "{} released", plan.host),
            HostOutcome::LetGo { is_derived: true } => {
                write!(f, "{} released, no {ANY_ROUTE} lists it", plan.host)
            }
            HostOutcome::Waiting => {
                write!(f, "{} release postponed, not every {ANY_ROUTE} could be read", plan.host)
            }
        }?;
        plan.writes.iter().try_for_each(|one| write!(f, "\n  {one}"))
    }
}
