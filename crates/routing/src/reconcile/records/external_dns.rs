//! Finds the hosts that routes take over from external-dns or from a DNSPublisher.

use std::collections::BTreeMap;

use kinds::names::routing::ADOPT_EXTERNAL_DNS;
use kinds::{Reason, Resource};
use model::dns::external_dns::{OwnershipTxt, resource};
use model::dns::published::{Fact, PublishedRecords};
use model::dns::{LiveRecord, Publishers, ZoneRecords};
use model::{RouteKey, policy};

use crate::dns::Takeover;
use crate::dns::desired::{DesiredHost, DesiredHosts};
use crate::index::Index;
use crate::types::is_observed;

/// Returns for each such host the take-over, or why the route's annotation does not fit its records.
pub(super) fn takeovers<'a>(
    desired: &'a DesiredHosts,
    zone: &ZoneRecords<'a>,
    publishers: &Publishers,
    index: &Index,
) -> BTreeMap<&'a str, Result<Takeover<'a>, String>> {
    let mut takeovers = BTreeMap::new();
    if publishers.is_empty() && !desired.hosts.values().any(|host| predecessor(host).is_some()) {
        return takeovers;
    }
    let inferred = zone.inferred_txts();
    if inferred.is_empty() {
        return takeovers;
    }
    let known = publishers.published_in(&zone.zone.id);
    for (host, desired_host) in &desired.hosts {
        let (DesiredHost::Serve { adopter, .. }, Some(routes)) = (desired_host, desired.named_by.get(host))
        else {
            continue;
        };
        let (addresses, predecessor) = (zone.addresses(host), predecessor(desired_host));
        let txts = Vec::from_iter(addresses.iter().filter_map(|record| inferred.get(&*record.id)).flatten());
        let published = publishers.txts(zone, host);
        if let Some(other) = txts.iter().find(|txt| predecessor.is_some_and(|owner| owner != txt.owner))
            && published.is_empty()
            && adopter.is_none()
        {
            let why = format!(
                "its TXT record names the owner {:?}, unlike annotation {ADOPT_EXTERNAL_DNS}",
                other.owner
            );
            takeovers.insert(host.as_str(), Err(why));
            continue;
        }
        if let Some(other) =
            txts.iter().find(|txt| predecessor.is_some() && !was_made_for(txt, routes, index))
            && published.is_empty()
            && adopter.is_none()
        {
            let why = format!(
                "external-dns made it for {:?}, and annotation {ADOPT_EXTERNAL_DNS} adopts only the route's own records",
                other.resource
            );
            takeovers.insert(host.as_str(), Err(why));
            continue;
        }
        let may_take = |txt: &&OwnershipTxt<'_>| {
            let is_of_predecessor = predecessor == Some(txt.owner) && was_made_for(txt, routes, index);
            is_of_predecessor
                || published
                    .iter()
                    .any(|(own, publisher)| own.record.id == txt.record.id && is_writing(publisher))
        };
        // An address that someone has added to a published host needs an adoption, like any other.
        let is_added = |record: &LiveRecord, txts: &[OwnershipTxt<'_>]| {
            let knows_set =
                |known: &&PublishedRecords| txts.iter().any(|txt| known.knows_txt(&txt.record.id));
            known.iter().filter(knows_set).any(|known| !known.has(Fact::Record(&record.id)))
        };
        let are_all_published = addresses
            .iter()
            .all(|record| inferred.get(&*record.id).is_some_and(|txts| !is_added(record, txts)));
        if let Some(route) = routes.first()
            && !txts.is_empty()
            && are_all_published
            && txts.iter().all(may_take)
        {
            // One TXT record stands for all records of its type.
            let by_id = BTreeMap::from_iter(txts.iter().map(|txt| (&txt.record.id, txt.record)));
            takeovers.insert(host.as_str(), Ok(Takeover { route, txts: by_id.into_values().collect() }));
        }
    }
    takeovers
}

/// The owner ID of the external-dns whose records a host's routes may take over.
fn predecessor(host: &DesiredHost) -> Option<&str> {
    match host {
        DesiredHost::Serve { attributes, .. } => attributes.predecessor.as_deref(),
        DesiredHost::LetGo | DesiredHost::Retain | DesiredHost::Freeze => None,
    }
}

/// Returns true if a TXT record names one of these routes, or an HTTPRoute of one that is a Gateway.
fn was_made_for(txt: &OwnershipTxt<'_>, routes: &[RouteKey], index: &Index) -> bool {
    let children = routes.iter().flat_map(|route| index.children(route.key()));
    let children = children.map(|(source, key, _)| source.key(key.clone()));
    routes.iter().cloned().chain(children).any(|route| resource(&route) == txt.resource)
}

/// While a publisher only observes, external-dns still writes its records.
fn is_writing(publisher: &Resource) -> bool {
    !policy::is_paused(publisher)
        && !is_observed(publisher)
        && !publisher.has_reason(Reason::InvalidManagementPolicy)
}
