//! Decides between the objects that ask for the same host, as external-dns does.
//!
//! Objects of one kind pool their targets. Between pools, any other type wins over a CNAME, then the object that the TXT
//! record names, and then the lowest targets.

use std::collections::BTreeMap;
use std::net::IpAddr;

use kinds::Reason;

use super::source::{RecordSet, Source};
use crate::dns::external_dns::{OwnershipTxt, resource};
use crate::model::published::Problem;

/// A record set, with the first of the objects that ask for it.
pub(super) struct Pool<'s> {
    pub(super) source: &'s Source,
    pub(super) set: RecordSet,
}

impl Pool<'_> {
    fn accepts(&self, source: &Source, set: &RecordSet) -> bool {
        set.kind != "CNAME"
            && self.source.key.kind == source.key.kind
            && self.set.kind == set.kind
            && self.set.ttl == set.ttl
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
    problems: &mut Vec<Problem>,
) -> BTreeMap<&'static str, Pool<'s>> {
    let rank = |source: &Source, set: &RecordSet| {
        let is_named = txt.is_some_and(|txt| txt.resource == resource(&source.key));
        (set.kind == "CNAME", !is_named)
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
        // A CNAME cannot share its name with any other record.
        let winner =
            if pool.set.kind == "CNAME" { winners.values().next() } else { winners.get(pool.set.kind) };
        let Some(winner) = winner else {
            winners.insert(pool.set.kind, pool);
            continue;
        };
        if winner.source.key != pool.source.key && winner.set.targets != pool.set.targets {
            let other = winner.source.key.member();
            let message =
                format!("{other} points it elsewhere; give both the same target, or use another host");
            problems.push(pool.source.problem(host, Reason::DNSRecordConflict, &message));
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
