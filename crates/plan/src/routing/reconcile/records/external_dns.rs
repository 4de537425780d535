//! Decides which records of external-dns or of a DNSPublisher a route takes over, and which it must leave to another
//! namespace.

use std::collections::BTreeMap;

use kinds::hooks::domain_name::is_below;
use kinds::hooks::external_dns::{HERITAGE, ownership_records};
use kinds::json::{as_items, as_text};
use kinds::names::routing::{ADOPT_EXTERNAL_DNS, PUBLISHER_KIND};
use kinds::{Reason, Resource};
use serde::Deserialize;
use serde_json::Value;

use super::{Records, UnitContext};
use crate::OwnerKey;
use crate::dns::external_dns::{OwnershipTxt, TxtRegistry, resource};
use crate::dns::{HostOutcome, HostPlan, LiveRecord, RecordWrite};
use crate::model::host_proof::Proof;
use crate::model::policy;
use crate::routing::dns::desired::{DesiredHost, DesiredHosts};
use crate::routing::model::{HostOwnership, covering, is_observed};

/// For each host, the route that takes it and the TXT records to delete, or why it may not have it.
#[derive(Default)]
pub(super) struct Takeovers(BTreeMap<String, Result<(OwnerKey, Vec<RecordWrite>), String>>);

impl Takeovers {
    pub(super) fn of(records: &Records, live: &[LiveRecord], cx: &UnitContext<'_>) -> Self {
        let publishers = cx.resources.all(PUBLISHER_KIND);
        let publishers = Vec::from_iter(
            publishers.iter().filter_map(|it| cx.resources.get(it.kind, &it.key).found().cloned()),
        );
        let asked = |desired: &DesiredHost| match desired {
            DesiredHost::Serve { attributes, .. } => Some(attributes.predecessor.clone()),
            _ => None,
        };
        let is_asked = records.desired.hosts.values().any(|it| asked(it).flatten().is_some());
        if publishers.is_empty() && !is_asked || !live.iter().any(|it| it.content.contains(HERITAGE)) {
            return Self::default();
        }
        let addresses = txts_by_address(live, &records.facts.zone.name);
        let mut by_name: BTreeMap<&str, Vec<OwnershipTxt<'_>>> = BTreeMap::new();
        live.iter()
            .filter_map(OwnershipTxt::read)
            .for_each(|it| by_name.entry(&it.record.name).or_default().push(it));
        let claimants = records.view.claimants();
        let has_tenants = cx.index.config.host_ownership == HostOwnership::Namespace;
        let decide = |(host, desired): (&String, &DesiredHost)| {
            let (owner, routes) = (asked(desired)?, records.desired.named_by.get(host)?);
            let published = |name: &str| {
                Vec::from_iter(
                    publishers.iter().flat_map(|it| txts_of(it, &by_name, name, &records.facts.zone.id)),
                )
            };
            let (name, published) = covering(host)
                .map(|name| (name.clone(), published(&name)))
                .find(|(name, all)| !all.is_empty() || addresses.contains_key(&**name))?;
            let is_foreign = |txt: &&OwnershipTxt<'_>| {
                has_tenants && claimants.get(&**host).is_none_or(|it| it.namespace != txt.namespace())
            };
            if let Some(txt) = published.iter().map(|it| &it.0).find(is_foreign) {
                let why = format!("a DNSPublisher publishes {name} for namespace {}", txt.namespace());
                return Some((host.clone(), Err(why)));
            }
            let all = addresses.get(&**host)?;
            let other =
                all.iter().flatten().find(|it| owner.as_deref().is_some_and(|owner| owner != it.owner));
            if let Some(txt) = other.filter(|_| {
                published.is_empty() && matches!(desired, DesiredHost::Serve { adopter: None, .. })
            }) {
                let why = format!(
                    "its TXT record names the owner {:?}, unlike annotation {ADOPT_EXTERNAL_DNS}",
                    txt.owner
                );
                return Some((host.clone(), Err(why)));
            }
            let children = routes
                .iter()
                .flat_map(|it| cx.index.children(it.key()))
                .map(|(from, key, _)| from.key(key.clone()));
            let is_free = |txt: &OwnershipTxt<'_>| {
                owner.as_deref() == Some(txt.owner)
                    && routes.iter().cloned().chain(children.clone()).any(|it| resource(&it) == txt.resource)
                    || published.iter().any(|(it, is_writing)| *is_writing && it.record.id == txt.record.id)
            };
            let route =
                routes.first().filter(|_| all.iter().all(|it| !it.is_empty() && it.iter().all(is_free)))?;
            let by_id = BTreeMap::from_iter(all.iter().flatten().map(|it| (&it.record.id, it.record)));
            let writes = by_id.values().map(|it| RecordWrite::delete(it, Proof::Adoption(route.clone())));
            Some((host.clone(), Ok((route.clone(), writes.collect()))))
        };
        Self(records.desired.hosts.iter().filter_map(decide).collect())
    }

    /// Returns the desired hosts with the permission to adopt, if any host gets it.
    pub(super) fn adopting(&self, desired: &DesiredHosts) -> Option<DesiredHosts> {
        let mut desired = self.0.values().any(Result::is_ok).then(|| desired.clone())?;
        for (host, taken) in &self.0 {
            if let (Some(DesiredHost::Serve { adopter, .. }), Ok((route, _))) =
                (desired.hosts.get_mut(host), taken)
            {
                *adopter = Some(route.clone());
            }
        }
        Some(desired)
    }

    /// Deletes the TXT records in the batch that repoints their host, and drops the writes that are not allowed.
    pub(super) fn apply(self, plans: &mut [HostPlan]) {
        for plan in plans.iter_mut().filter(|it| {
            matches!(it.outcome, HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::Conflict(_))
        }) {
            match self.0.get(&plan.host) {
                Some(Ok((_, writes))) => {
                    plan.outcome = HostOutcome::Served;
                    plan.writes.extend(writes.iter().cloned());
                }
                Some(Err(why)) if !plan.is_owned => {
                    (plan.outcome, plan.writes) = (HostOutcome::Conflict(why.clone()), Vec::new())
                }
                _ => {}
            }
        }
    }
}

/// Returns the TXT records of each address record, by host.
fn txts_by_address<'r>(live: &'r [LiveRecord], zone: &str) -> BTreeMap<&'r str, Vec<Vec<OwnershipTxt<'r>>>> {
    let found =
        ownership_records(&Vec::from_iter(live.iter().map(|it| [&*it.name, &it.kind, &it.content])), zone);
    let mut addresses: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (at, record) in live.iter().enumerate().filter(|(_, it)| it.is_address()) {
        let txts = found.get(&at).into_iter().flatten().filter_map(|at| OwnershipTxt::read(live.get(*at)?));
        addresses.entry(&*record.name).or_default().push(txts.collect());
    }
    addresses
}

/// Returns a publisher's TXT records for the addresses of a host, each with whether the publisher writes.
fn txts_of<'r>(
    publisher: &Resource,
    all: &BTreeMap<&str, Vec<OwnershipTxt<'r>>>,
    host: &str,
    zone: &str,
) -> Vec<(OwnershipTxt<'r>, bool)> {
    let [domains, excluded, zones] =
        ["domains", "excludeDomains", "zoneIDs"].map(|it| as_items(&publisher.spec[it]));
    let has_host = |all: &[Value]| all.iter().any(|it| is_below(host, as_text(it).trim_matches('.')));
    let is_included = (domains.is_empty() || has_host(domains))
        && !has_host(excluded)
        && (zones.is_empty() || zones.iter().any(|it| it == zone));
    let Some(registry) = TxtRegistry::deserialize(&publisher.spec["registry"]).ok().filter(|_| is_included)
    else {
        return Vec::new();
    };
    let found = ["A", "AAAA", "CNAME"].into_iter().flat_map(|kind| registry.find(all, host, kind));
    found.filter(|it| it.owner == registry.owner).map(|it| (it, is_writing(publisher))).collect()
}

/// While a publisher only observes, external-dns still writes its records.
fn is_writing(publisher: &Resource) -> bool {
    !policy::is_paused(publisher)
        && !is_observed(publisher)
        && !publisher.has_reason(Reason::InvalidManagementPolicy)
}
