//! Decides between the objects that ask for the same host, as external-dns does.
//!
//! Objects of one kind pool their targets. Of two pools that cannot exist together, an address wins over a CNAME, then the
//! object that the TXT record names, and then the lowest targets. A delegation wins only if the host has it already.

use std::collections::BTreeMap;
use std::net::IpAddr;

use kinds::Reason;
use kinds::hooks::dns_record::coexistence::excludes;
use model::dns::external_dns::{OwnershipTxt, resource};
use model::published::Problem;

use super::config_maps::CONFIG_MAP;
use super::live::LiveZone;
use super::source::{RecordSet, Source};
use super::source_kinds::DNS_ENDPOINT;

/// A record set, with the first of the objects that ask for it.
pub(super) struct Pool<'s> {
    pub(super) source: &'s Source,
    pub(super) set: RecordSet,
}

impl Pool<'_> {
    fn accepts(&self, source: &Source, set: &RecordSet) -> bool {
        !excludes(set.kind, set.kind, false)
            && self.source.key.kind == source.key.kind
            && self.set.kind == set.kind
            && self.set.ttl == set.ttl
    }

    /// Returns the warning that this pool has lost to another, unless that has the same records.
    fn loss(&self, winner: &Self) -> Option<Problem> {
        let (host, kind, other_kind) = (&*self.set.host, self.set.kind, winner.set.kind);
        if kind == other_kind && self.set.targets == winner.set.targets {
            return None;
        }
        let (other, is_same_object) = (winner.source.key.member(), winner.source.key == self.source.key);
        let lists_records = [CONFIG_MAP.kind, DNS_ENDPOINT.kind].contains(&self.source.key.kind);
        let lost = format!("its {kind} record is not published, because");
        let exclusion = format!("Cloudflare does not allow it beside the {other_kind} record");
        let message = match (is_same_object, kind == other_kind) {
            (false, true) => {
                format!("{other} points it elsewhere; give both the same target, or use another host")
            }
            (false, false) => {
                format!("{lost} {exclusion} of {other}; remove one of them, or use another host")
            }
            (true, true) => {
                format!("{lost} another entry has the same name and type; merge them, or remove one")
            }
            (true, false) if lists_records => format!("{lost} {exclusion}; remove one of them"),
            (true, false) => {
                // Some load balancers have both an IP address and a hostname, which lead to the same place.
                let message =
                    format!("{lost} it also has an IP address; give annotation target only one of them");
                return Some(self.source.problem(host, Reason::AnnotationNotEnforced, &message));
            }
        };
        Some(self.source.problem(host, Reason::DNSRecordConflict, &message))
    }

    /// Sorts fewer targets first, and addresses by their value.
    fn target_order(&self) -> impl Ord + use<> {
        let targets = self.set.targets.iter().map(|target| (target.parse::<IpAddr>().ok(), target.clone()));
        (self.set.targets.len(), Vec::from_iter(targets))
    }
}

/// Returns the winning set of each type. `txt` is the TXT record of a host that is published.
pub(super) fn winners<'s>(
    host: &str,
    requesters: &[&'s Source],
    txt: Option<OwnershipTxt<'_>>,
    live: &LiveZone<'_>,
    problems: &mut Vec<Problem>,
) -> BTreeMap<&'static str, Pool<'s>> {
    let is_apex = host == live.zone.zone.name;
    let is_delegated = !live.records_of_type(host, "NS").is_empty();
    let rank = |source: &Source, set: &RecordSet| {
        let is_named = txt.is_some_and(|txt| txt.resource == resource(&source.key));
        let type_order = match set.kind {
            "NS" if is_delegated => 0,
            "CNAME" => 2,
            "NS" => 3,
            _ => 1,
        };
        (type_order, !is_named)
    };
    let mut sets = Vec::new();
    for source in requesters {
        sets.extend(source.sets_of(host).map(|set| (*source, set)));
    }
    sets.sort_by_cached_key(|(source, set)| rank(source, set));

    let mut pools: Vec<Pool<'s>> = Vec::new();
    for &(source, set) in &sets {
        match pools.iter_mut().find(|pool| pool.accepts(source, set)) {
            Some(pool) => pool.set.targets.extend(set.targets.iter().cloned()),
            None => pools.push(Pool { source, set: set.clone() }),
        }
    }
    pools.sort_by_cached_key(|pool| (rank(pool.source, &pool.set), pool.target_order()));

    let mut winners: BTreeMap<&'static str, Pool<'s>> = BTreeMap::new();
    for pool in pools {
        let kind = pool.set.kind;
        let winner = winners
            .values()
            .find(|winner| winner.set.kind == kind || excludes(winner.set.kind, kind, is_apex));
        if let Some(winner) = winner {
            problems.extend(pool.loss(winner));
        } else {
            winners.insert(kind, pool);
        }
    }
    for (source, set) in sets {
        let Some(winner) = winners.get(set.kind) else { continue };
        if set.proxied != winner.set.proxied && set.targets.is_subset(&winner.set.targets) {
            let message = format!(
                "it is {}proxied, as {} asks; give both the same cloudflare-proxied",
                if winner.set.proxied { "" } else { "not " },
                winner.source.key.member()
            );
            problems.push(source.problem(host, Reason::AnnotationNotEnforced, &message));
        }
    }
    winners
}
