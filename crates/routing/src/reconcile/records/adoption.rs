//! Keeps the records that an adoption replaces, and brings them back when the routes let go of the host.
//!
//! They are on the Lease before they are deleted, so no crash loses them. They do not return:
//!
//! - after a week, or once a route has served the host without its adoption annotation for the grace period;
//! - if a route with a login lets go, because the old origin would answer without that login;
//! - if another record, resource or cluster has the host;
//! - if another controller owned them, which creates them again by itself.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use kinds::names::MANAGEMENT_POLICY;
use kinds::names::routing::RECORD_KIND;
use kinds::{Key, Resource};
use model::dns::batches::deletes;
use model::dns::{HostOutcome, HostPlan, LiveRecord, RecordWrite, ZoneRecords, host_object};
use model::host_proof::HostProof;
use model::limits::{REPLACED_RECORDS_BYTES_MAX, REPLACED_RECORDS_RENEWAL};
use model::registry::Registry;
use model::resources::{Resources, zone_kind};
use model::{Outcome, RouteKey, listed, policy};
use serde_json::{Map, Value};

use super::{Answers, Flow, Records, UnitContext};
use crate::dns::desired::DesiredHost;
use crate::dns::replaced::{Address, Replaced, ReplacedRecords, annotation};
use crate::index::Index;
use crate::reconcile::step::send;
use crate::reconcile::{ClusterQuery, acts};
use crate::source::access::declared;
use crate::source::gateway::objects::GATEWAY;
use crate::source::{RouteSource, declared_hosts};
use crate::types::{Exposed, Moment, RouteState};

/// What a reconcile does about the replaced records of its zone.
#[derive(Default)]
pub(super) struct Adoptions {
    /// The changes to the annotations of the Lease that have yet to be written.
    patch: Map<String, Value>,
    /// Whether the write that is being sent is that patch.
    is_sending: bool,
    /// Whether this reconcile has created the Lease or written to it.
    has_written: bool,
    /// The hosts that have an entry on the Lease. `None` if it has not been read.
    hosts: Option<BTreeSet<String>>,
    /// See `LastRecordsSync::no_longer_adopted`.
    no_longer_adopted: BTreeMap<String, Moment>,
    /// The hosts for whose records the Lease has no room.
    unkept: Vec<String>,
}

impl Records {
    /// Adds the records that return to the plans, and decides what the Lease must hold before the plans are written.
    pub(super) fn plan_adoptions(
        &self,
        plans: &mut [HostPlan],
        (zone, registry): (&ZoneRecords<'_>, Option<&Registry>),
        seen: &Answers,
        cx: &UnitContext<'_>,
    ) -> Flow<Adoptions> {
        let (index, id) = (&*cx.index, &self.facts.zone.id);
        let replacing = self.replaced_by(plans, zone, registry);
        let needs_lease = if index.is_preview() {
            !index.settings().is_partial && plans.iter().any(|plan| self.leaves_host_empty(plan, zone))
        } else {
            let has_nothing = index.memory().records.get(id).is_some_and(|last| last.has_nothing_replaced);
            !index.settings().config.observes_only && !(has_nothing && replacing.is_empty())
        };
        if !needs_lease {
            return Ok(Adoptions::default());
        }
        let mut stored = ReplacedRecords::read(seen.cluster(ClusterQuery::Lease)?, self.time);
        let (mut entries, mut adoptions) = (stored.of_zone(id), Adoptions::default());
        for (host, records) in &replacing {
            let is_current = |entry: &Replaced| {
                entry.records == *records && !entry.is_older_than(REPLACED_RECORDS_RENEWAL, self.time)
            };
            if !entries.get(host).is_some_and(is_current) {
                let (records, logins) = (records.clone(), BTreeSet::new());
                entries.insert(host.clone(), Replaced { host: host.clone(), at: self.time, records, logins });
            }
        }
        let lingering = LazyCell::new(|| BTreeSet::from_iter(index.lingering_routes()));
        let awaited = LazyCell::new(|| hosts_of_resources(cx.resources));
        for (host, mut entry) in entries {
            // Without an ownership TXT record, the routes have let go of the host, or never got it.
            let has_ended = zone.route_txts(&host).is_empty()
                && !replacing.contains_key(&host)
                && !self.elsewhere.contains(&host);
            let until = self.end_without_annotation(&host, &lingering, cx);
            if has_ended || until.is_some_and(|until| until <= cx.now) {
                stored.forget(id, &host);
                continue;
            }
            adoptions.no_longer_adopted.extend(until.map(|until| (host.clone(), until)));
            entry.logins.retain(|route| may_have_login(route, index));
            entry.logins.extend(self.routes_with_login(&host, index).iter().map(stored_name));
            if let Some(plan) = plans.iter_mut().find(|plan| plan.host == host)
                && self.leaves_host_empty(plan, zone)
                && entry.logins.is_empty()
                && !awaited.contains(&host)
                && !registry.is_some_and(|registry| registry.is_held_by_others(host_object(registry, &host)))
            {
                entry.restore(plan, zone.addresses(&host).first().copied());
            }
            if !stored.keep(id, entry) {
                adoptions.unkept.push(host);
            }
        }
        Ok(Adoptions {
            hosts: Some(stored.of_zone(id).into_keys().collect()),
            patch: stored.patch,
            ..adoptions
        })
    }

    /// Returns the records that the plans replace for an adoption, by host, unless another controller owns them.
    fn replaced_by(
        &self,
        plans: &[HostPlan],
        zone: &ZoneRecords<'_>,
        registry: Option<&Registry>,
    ) -> BTreeMap<String, Vec<Address>> {
        let of_external_dns = LazyCell::new(|| zone.inferred_txts());
        let has_owner = |record: &&LiveRecord| {
            let is_registered = |registry: &Registry| {
                registry.is_held_by_others(registry.object_of_kind(RECORD_KIND, &record.id))
            };
            let is_ours = |id: String| self.tunnels.iter().any(|own| own.id.eq_ignore_ascii_case(&id));
            of_external_dns.contains_key(record.id.as_str())
                || registry.is_some_and(is_registered)
                || record.tunnel().is_some_and(|id| is_ours(id) || !zone.route_txts(&record.name).is_empty())
        };
        let adopts = |write: &RecordWrite| matches!(write.proof(), Some(HostProof::Adoption(_)));
        let mut replaced = BTreeMap::new();
        for plan in plans.iter().filter(|plan| plan.writes.iter().any(adopts)) {
            let addresses = zone.addresses(&plan.host);
            if !addresses.is_empty() && !addresses.iter().any(has_owner) {
                replaced.insert(plan.host.clone(), addresses.into_iter().filter_map(Address::of).collect());
            }
        }
        replaced
    }

    /// Whether a plan lets go of its host, and no address stays there or takes the place of the CNAME.
    fn leaves_host_empty(&self, plan: &HostPlan, zone: &ZoneRecords<'_>) -> bool {
        let is_deleted = |record: &&LiveRecord| {
            plan.writes
                .iter()
                .any(|write| matches!(write, RecordWrite::Delete { id, .. } if *id == record.id))
        };
        matches!(plan.outcome, HostOutcome::LetGo { .. })
            && self.desired.hosts.get(&plan.host) != Some(&DesiredHost::Retain)
            && !plan.writes.is_empty()
            && plan.writes.iter().all(|write| matches!(write, RecordWrite::Delete { .. }))
            && zone.addresses(&plan.host).iter().all(is_deleted)
    }

    fn routes_of<'r>(&'r self, host: &'r str) -> impl Iterator<Item = &'r Exposed> {
        let all = self.view.exposed.iter().map(|routed| &*routed.exposed).chain(&self.view.deleted);
        all.filter(move |route| route.hosts.as_ref().is_some_and(|hosts| hosts.contains(host)))
    }

    /// Returns when to forget the records of a host that is served without its adoption annotation. That takes the grace
    /// period, because a revert may reach the object with the annotation before it reaches the route.
    fn end_without_annotation(
        &self,
        host: &str,
        lingering: &BTreeSet<RouteKey>,
        cx: &UnitContext<'_>,
    ) -> Option<Moment> {
        let is_served = |route: &&Exposed| route.standing == RouteState::Served && route.wants_record(host);
        let served = Vec::from_iter(self.routes_of(host).filter(is_served));
        if served.is_empty() || self.routes_of(host).any(|route| route.adopts(host)) {
            return None;
        }
        let is_deleted = |route: &&Exposed| {
            lingering.contains(&route.route.key) || lingering.contains(&route.claimant(host).key)
        };
        let last = cx.index.memory().records.get(&self.facts.zone.id);
        match last.and_then(|last| last.no_longer_adopted.get(host)) {
            Some(until) if !served.iter().all(is_deleted) => Some(*until),
            _ => Some(cx.now + cx.index.settings().rename_grace),
        }
    }

    /// Returns the routes that have a login at a host, or that ask for one although they have left kflare.
    fn routes_with_login(&self, host: &str, index: &Index) -> Vec<RouteKey> {
        let mut found = Vec::new();
        for route in self.routes_of(host).filter(|route| route.protected_hosts().any(|name| name == host)) {
            found.extend([route.route.key.clone(), route.claimant(host).key.clone()]);
            if route.route.key.kind == GATEWAY.kind {
                for (from, key, row) in index.children(route.route.key.key()) {
                    let child = row.object();
                    if declared(&child).is_some() && declared_hosts(&child).any(|name| name == host) {
                        found.push(from.key(key.clone()));
                    }
                }
            }
        }
        let released = self.view.released.iter().filter(|(_, hosts)| hosts.contains(host));
        found.extend(released.map(|(route, _)| route).filter(|route| asks_for_login(route, index)).cloned());
        found
    }

    /// Writes the pending changes to the Lease. No batch of records may be sent before that has succeeded.
    pub(super) fn store_adoptions(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let Some(adoptions) = self.planned.as_mut().map(|planned| &mut planned.adoptions) else {
            return Ok(());
        };
        let Some(hosts) = adoptions.hosts.as_ref() else { return Ok(()) };
        if cx.index.is_preview() {
            return Ok(());
        }
        let last = cx.index.memory_mut().records.entry(self.facts.zone.id.clone()).or_default();
        // A patch may fail, so only a read without changes shows that nothing is stored.
        last.has_nothing_replaced = hosts.is_empty() && adoptions.patch.is_empty() && !adoptions.has_written;
        last.no_longer_adopted.clone_from(&adoptions.no_longer_adopted);
        if !adoptions.unkept.is_empty() {
            cx.effects.warnings.push(format!(
                "the records that routes replace at {} will not return, because the Lease has room for only {} KiB of them; \
                 remove the adoption annotation from the routes that work",
                listed(&std::mem::take(&mut adoptions.unkept)),
                REPLACED_RECORDS_BYTES_MAX / 1_024
            ));
        }
        if adoptions.patch.is_empty() {
            return Ok(());
        }
        let exists = adoptions.has_written || !seen.cluster(ClusterQuery::Lease)?.is_null();
        let config = &cx.index.settings().config;
        let patch = Value::Object(std::mem::take(&mut adoptions.patch));
        (adoptions.is_sending, adoptions.has_written) = (true, true);
        send(acts::patch_lease(&seen.member, Key::new(&config.namespace, config.lease), exists, &patch))
    }

    /// Applies the outcome of a write. Returns false if that was a batch of records.
    pub(super) fn absorb_adoptions(&mut self, outcome: &Outcome, seen: &Answers) -> Flow<bool> {
        let Some(adoptions) = self.planned.as_mut().map(|planned| &mut planned.adoptions) else {
            return Ok(false);
        };
        match (std::mem::take(&mut adoptions.is_sending), matches!(outcome, Outcome::Done(_))) {
            (true, true) => Ok(true),
            (true, false) => Err(seen.failed(outcome, "store the replaced DNS records on the Lease").into()),
            (false, false) => Ok(false),
            (false, true) => {
                for plan in &self.batches.sending {
                    // A host that has moved to a peer's tunnel may come back.
                    let is_released = matches!(plan.outcome, HostOutcome::LetGo { .. }) && deletes(plan);
                    if is_released && adoptions.hosts.as_mut().is_some_and(|hosts| hosts.remove(&plan.host)) {
                        adoptions.patch.insert(annotation(&self.facts.zone.id, &plan.host), Value::Null);
                    }
                }
                Ok(false)
            }
        }
    }
}

fn stored_name(route: &RouteKey) -> String {
    format!("{}/{route}", route.kind)
}

/// Whether a route that had a login has kept it to its end, or still has it.
fn may_have_login(stored_name: &str, index: &Index) -> bool {
    let parse = || {
        let (kind, key) = stored_name.split_once('/')?;
        let (namespace, name) = key.split_once('/')?;
        Some(RouteSource::of(kind)?.key(Key::new(namespace, name)))
    };
    parse().is_none_or(|route| index.is_deleted_with_parents(&route) || asks_for_login(&route, index))
}

/// Whether a route or one of its Gateways asks for a login.
fn asks_for_login(route: &RouteKey, index: &Index) -> bool {
    let Some(row) = index.row(route.kind, &route.key()) else { return false };
    let gateways = row.parents.iter().filter_map(|gateway| index.object(GATEWAY.kind, gateway));
    gateways.chain([row.object()]).any(|object| declared(&object).is_some())
}

/// The hosts at which DNSRecords and custom domains want an address. A record that returns would be in their way.
fn hosts_of_resources(resources: &dyn Resources) -> BTreeSet<String> {
    let (mut hosts, no_zone) = (BTreeSet::new(), Resource::default());
    for kind in kinds::KINDS.iter().filter(|kind| kind.brings_record || kind.name == RECORD_KIND) {
        for member in resources.all(kind.name) {
            let resource = resources.get(member.kind, &member.key);
            let Some(resource) = resource.found() else { continue };
            if resource.is_deleting() || policy::forbids_writes(resource.annotation(MANAGEMENT_POLICY)) {
                continue;
            }
            let zone = resources.references(&member).iter().find(|(kind, _)| *kind == zone_kind());
            let zone = zone.and_then(|(kind, key)| resources.get(kind, key).found().cloned());
            hosts.extend((kind.hooks.exposure.serves)(resource, zone.as_ref().unwrap_or(&no_zone)));
        }
    }
    hosts
}
