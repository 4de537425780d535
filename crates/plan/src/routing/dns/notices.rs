//! Turns the outcome of each host into Warnings for its routes.

use kinds::Reason;

use super::desired::{DesiredHost, DesiredHosts};
use crate::OwnerKey;
use crate::dns::zone::{Zone, is_deeper_than_certificate, zone_of};
use crate::dns::{Conflict, HostOutcome};
use crate::routing::model::{Notice, Severity};

/// Returns the DNS warnings for each route, given the planned outcome of each host.
#[must_use]
pub fn host_notices<'p>(
    desired_hosts: &DesiredHosts,
    zones: &[Zone],
    outcome: impl Fn(&Zone, &str) -> Option<&'p HostOutcome>,
) -> Vec<(OwnerKey, Notice)> {
    let served = desired_hosts
        .hosts
        .iter()
        .filter(|(_, desired_host)| matches!(desired_host, DesiredHost::Serve { .. }));
    let mut notices = Vec::new();
    for (host, _) in served {
        let zone = zone_of(host, zones);
        let outcome = zone.and_then(|zone| outcome(zone, host));
        for key in desired_hosts.named_by.get(host).into_iter().flatten() {
            let (kind, host) = (key.kind, host.clone());
            let notice = match (zone, outcome) {
                (None, _) => Notice::NoZone { host },
                (_, Some(HostOutcome::Conflict(Conflict { why, is_adoptable: true }))) => {
                    Notice::DnsConflict { kind, host, why: why.clone() }
                }
                (_, Some(HostOutcome::Conflict(Conflict { why, .. }))) => {
                    Notice::DnsRefused { host, why: why.clone() }
                }
                (_, Some(HostOutcome::Rejected(why))) => Notice::DnsRejected { host, why: why.clone() },
                (_, Some(HostOutcome::Claimed { is_elsewhere: true })) => Notice::HostClaimed { kind, host },
                (_, Some(HostOutcome::Standby(standby))) => Notice::of_standby(&host, standby),
                (_, Some(HostOutcome::Shared(why))) => Notice::OfSource(
                    Severity::Advisory,
                    Reason::RecordShared,
                    format!("host {host:?}: {why}"),
                ),
                (Some(zone), _) if is_deeper_than_certificate(&host, zone) => {
                    Notice::CertificateDepth { host, zone: zone.name.clone() }
                }
                (Some(_), _) => continue,
            };
            notices.push((key.clone(), notice));
        }
    }
    notices.extend(desired_hosts.beaten.iter().cloned());
    notices
}
