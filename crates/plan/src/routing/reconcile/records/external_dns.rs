//! Decides which records of external-dns or of a DNSPublisher a route takes over, and which it must leave to another
//! namespace.

use std::collections::BTreeMap;

use kinds::hooks::domain_name::is_below;
use kinds::hooks::external_dns::{HERITAGE, marks};
use kinds::json::{as_items, as_text};
use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Reason, Resource};

use super::{Records, UnitContext};
use crate::OwnerKey;
use crate::model::host_proof::Proof;
use crate::model::policy;
use crate::routing::dns::desired::{DesiredHost, DesiredHosts};
use crate::routing::dns::external_dns::{Mark, resource};
use crate::routing::dns::{HostOutcome, HostPlan};
use crate::routing::model::{HostOwnership, LiveRecord, RecordWrite, covering, is_observed};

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
        let addresses = marked_addresses(live, &records.facts.zone.name);
        let claimants = records.view.claimants();
        let has_tenants = cx.index.config.host_ownership == HostOwnership::Namespace;
        let decide = |(host, desired): (&String, &DesiredHost)| {
            let (owner, routes) = (asked(desired)?, records.desired.named_by.get(host)?);
            let publisher = |mark: &Mark<'_>| publishers.iter().find(|it| has_marked(it, mark, host));
            let (name, all) = covering(host).find_map(|name| addresses.get_key_value(&*name))?;
            let is_foreign = |mark: &&Mark<'_>| {
                has_tenants
                    && publisher(mark).is_some()
                    && claimants.get(&**host).is_none_or(|it| it.namespace != mark.namespace())
            };
            if let Some(mark) = all.iter().flatten().find(is_foreign) {
                return Some((
                    host.clone(),
                    Err(format!("a DNSPublisher publishes {name} for namespace {}", mark.namespace())),
                ));
            }
            let children = routes
                .iter()
                .flat_map(|it| cx.index.children(it.key()))
                .map(|(from, key, _)| from.key(key.clone()));
            let is_free = |mark: &Mark<'_>| {
                owner.as_deref() == Some(mark.owner)
                    && routes.iter().cloned().chain(children.clone()).any(|it| resource(&it) == mark.resource)
                    || publisher(mark).is_some_and(is_writing)
            };
            let route = routes
                .first()
                .filter(|_| name == host && all.iter().all(|it| !it.is_empty() && it.iter().all(is_free)))?;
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

/// Returns the marks of each address record, by host.
fn marked_addresses<'r>(live: &'r [LiveRecord], zone: &str) -> BTreeMap<&'r str, Vec<Vec<Mark<'r>>>> {
    let found = marks(&Vec::from_iter(live.iter().map(|it| [&*it.name, &it.kind, &it.content])), zone);
    let mut addresses: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (at, record) in live.iter().enumerate().filter(|(_, it)| it.is_address()) {
        let marks = found.get(&at).into_iter().flatten().filter_map(|at| Mark::read(live.get(*at)?));
        addresses.entry(&*record.name).or_default().push(marks.collect());
    }
    addresses
}

fn has_marked(publisher: &Resource, mark: &Mark<'_>, host: &str) -> bool {
    let domains = as_items(&publisher.spec["domains"]);
    publisher.spec["registry"]["ownerID"] == mark.owner
        && (domains.is_empty() || domains.iter().any(|it| is_below(host, as_text(it).trim_matches('.'))))
}

/// While a publisher only observes, external-dns still writes its records.
fn is_writing(publisher: &Resource) -> bool {
    !policy::is_paused(publisher)
        && !is_observed(publisher)
        && !publisher.has_reason(Reason::InvalidManagementPolicy)
}
