//! Decides between the objects that ask for the same host.
//!
//! As in external-dns, the object that a TXT record names keeps its host. With `--host-ownership=namespace`, that
//! object's namespace also keeps the host, and everything below a wildcard.

use std::collections::BTreeMap;
use std::net::IpAddr;

use kinds::{Reason, names};

use super::endpoints::{RecordSet, Source};
use crate::OwnerKey;
use crate::dns::external_dns::{OwnershipTxt, resource};
use crate::model::published::Problem;
use crate::routing::index::ForeignHosts;
use crate::routing::model::{Owner, covering};

/// The objects that name each host, oldest first.
pub(super) type Requesters<'s> = BTreeMap<&'s str, Vec<&'s Source>>;

/// Removes the objects that may not use a host. `holder` returns the TXT record of a host that is published.
pub(super) fn restrict<'r>(
    requesters: &mut Requesters<'_>,
    holder: impl Fn(&str) -> Option<OwnershipTxt<'r>>,
    problems: &mut Vec<Problem>,
) {
    let first = |host: &str| {
        let (all, holder) = (requesters.get(host)?, holder(host));
        let ranked = all
            .iter()
            .map(|it| (holder.is_none_or(|txt| *it.key.namespace != *txt.namespace()), it.created, *it));
        ranked.min_by_key(|(is_new, created, _)| (*is_new, *created))
    };
    let mut allowed = Requesters::new();
    for (host, all) in &*requesters {
        // A wildcard does not take a host that is published already.
        let own = first(host).filter(|(is_new, ..)| !is_new);
        let owner =
            own.or_else(|| covering(host).filter_map(|name| first(&name)).min_by_key(|it| (it.0, it.1)));
        let Some((.., owner)) = owner else { continue };
        let may_use = |source: &Source| {
            source.key.namespace == owner.key.namespace || owner.grants.includes(&source.key.namespace)
        };
        for source in all {
            if may_use(source) {
                allowed.entry(host).or_default().push(source);
            } else {
                let message = format!(
                    "it belongs to {}; use another host, or ask its owner to list this namespace in annotation {}",
                    owner.key.member(),
                    names::ALLOWED_NAMESPACES
                );
                problems.push(source.problem(host, Reason::HostNotAllowed, message));
            }
        }
    }
    *requesters = allowed;
}

/// Returns the winning set of each type, with its object. Objects of one kind pool their addresses.
pub(super) fn winners<'s>(
    host: &str,
    requesters: &[&'s Source],
    holder: Option<OwnershipTxt<'_>>,
    problems: &mut Vec<Problem>,
) -> BTreeMap<&'static str, (&'s Source, RecordSet)> {
    let mut sets = Vec::from_iter(
        requesters
            .iter()
            .flat_map(|source| source.sets.iter().filter(|it| it.host == host).map(move |it| (*source, it))),
    );
    let is_new = |source: &Source| holder.is_none_or(|txt| txt.resource != resource(&source.key));
    let lowest = |set: &RecordSet| {
        (
            set.targets.len(),
            Vec::from_iter(set.targets.iter().map(|it| (it.parse::<IpAddr>().ok(), it.clone()))),
        )
    };
    sets.sort_by_cached_key(|(source, set)| (set.kind == "CNAME", is_new(source)));
    let mut pools: Vec<(&Source, RecordSet)> = Vec::new();
    for (source, set) in &sets {
        let is_pool = |(first, pool): &&mut (&Source, RecordSet)| {
            (first.key.kind, pool.kind, pool.ttl) == (source.key.kind, set.kind, set.ttl)
                && set.kind != "CNAME"
        };
        match pools.iter_mut().find(is_pool) {
            Some((_, pool)) => pool.targets.extend(set.targets.iter().cloned()),
            None => pools.push((source, (*set).clone())),
        }
    }
    pools.sort_by_cached_key(|(source, set)| (set.kind == "CNAME", is_new(source), lowest(set)));
    let mut winners: BTreeMap<_, (&Source, RecordSet)> = BTreeMap::new();
    for (source, set) in pools {
        let rival = winners.get(set.kind).or(winners.values().next().filter(|_| set.kind == "CNAME"));
        match rival {
            Some((other, won)) if other.key != source.key && won.targets != set.targets => {
                let message = format!(
                    "{} points it elsewhere; give both the same target, or use another host",
                    other.key.member()
                );
                problems.push(source.problem(host, Reason::DNSRecordConflict, message));
            }
            Some(_) => {}
            None => drop(winners.insert(set.kind, (source, set))),
        }
    }
    winners
}

/// Gives each host of a publisher's objects to a namespace, so that no other can put an application in front of it.
/// `holders` has the objects that the hosts are known to be published for.
pub fn add_owners(all: &mut ForeignHosts, sources: &[Source], holders: Option<&BTreeMap<String, OwnerKey>>) {
    for source in sources {
        for host in source.hosts() {
            let owner = Owner { is_canary: false, created: source.created, key: source.key.clone() };
            all.add(host, owner, &source.grants, holders.and_then(|it| it.get(host)) == Some(&source.key));
        }
    }
}
