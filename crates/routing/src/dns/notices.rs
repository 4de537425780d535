//! Turns the outcome of each host into Warnings for its routes.

use std::collections::BTreeMap;

use kinds::Reason;
use model::RouteKey;
use model::dns::zone::{Zone, is_deeper_than_certificate, zone_of};
use model::dns::{Conflict, HostOutcome};
use model::finding::Scope;
use model::limits::NOTE_HOSTS_BYTES_MAX;
use model::trusted::TrustedNamespaces;

use super::desired::{DesiredHost, DesiredHosts};
use crate::types::{Notice, Severity};

/// Returns the DNS warnings for each route, given the planned outcome of each host.
#[must_use]
pub fn host_notices<'p>(
    desired_hosts: &DesiredHosts,
    zones: &[Zone],
    trusted: &TrustedNamespaces,
    outcome: impl Fn(&Zone, &str) -> Option<&'p HostOutcome>,
) -> Vec<(RouteKey, Notice)> {
    let served = desired_hosts
        .hosts
        .iter()
        .filter(|(_, desired_host)| matches!(desired_host, DesiredHost::Serve { .. }));
    let (mut notices, mut without_room) = (Vec::new(), BTreeMap::<_, Vec<String>>::new());
    for (host, _) in served {
        let zone = zone_of(host, zones);
        let outcome = zone.and_then(|zone| outcome(zone, host));
        for key in desired_hosts.named_by.get(host).into_iter().flatten() {
            let (kind, host) = (key.kind, host.clone());
            let notice = match (zone, outcome) {
                (None, _) => Notice::NoZone { host },
                (_, Some(HostOutcome::Conflict(Conflict { why, is_adoptable: true })))
                    if trusted.is_tenant(&key.namespace) =>
                {
                    let why =
                        format!("{why}; use another host, or ask an administrator to delete the record");
                    Notice::DnsRefused { host, why }
                }
                (_, Some(HostOutcome::Conflict(Conflict { why, is_adoptable: true }))) => {
                    Notice::DnsConflict { kind, host, why: why.clone() }
                }
                (_, Some(HostOutcome::Conflict(Conflict { why, .. }))) => {
                    Notice::DnsRefused { host, why: why.clone() }
                }
                (_, Some(HostOutcome::Rejected { why, has_records: true, .. })) => {
                    Notice::DnsNotChanged { host, why: why.clone() }
                }
                (Some(zone), Some(HostOutcome::Rejected { limit: Some(limit), .. })) => {
                    without_room.entry((key, &zone.name, *limit)).or_default().push(host);
                    continue;
                }
                (_, Some(HostOutcome::Rejected { why, .. })) => {
                    Notice::DnsRejected { host, why: why.clone() }
                }
                (_, Some(HostOutcome::Claimed { is_elsewhere: true })) => Notice::HostClaimed { kind, host },
                (_, Some(HostOutcome::Standby(standby))) => Notice::of_standby(&host, standby),
                (_, Some(HostOutcome::Shared(why))) => Notice::of_source(
                    Severity::Advisory,
                    Reason::RecordShared,
                    Scope::host(&host),
                    format!("host {host:?}: {why}"),
                ),
                (Some(zone), _) if is_deeper_than_certificate(&host, &zone.name) => {
                    Notice::CertificateDepth { host, zone: zone.name.clone() }
                }
                (Some(_), _) => continue,
            };
            notices.push((key.clone(), notice));
        }
    }
    for ((key, zone, limit), hosts) in without_room {
        let longest = hosts.iter().map(String::len).max().unwrap_or_default();
        for hosts in hosts.chunks((NOTE_HOSTS_BYTES_MAX / (longest + 1)).max(1)) {
            notices
                .push((key.clone(), Notice::ZoneFull { hosts: hosts.to_vec(), zone: zone.clone(), limit }));
        }
    }
    notices.extend(desired_hosts.beaten.iter().cloned());
    notices
}
