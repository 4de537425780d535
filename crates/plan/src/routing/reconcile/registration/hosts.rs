//! Registers the hosts that routes have in one zone.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::TAKE_FROM;
use kinds::names::routing::RECORD_KIND;

use super::entries::{self, register};
use crate::dns::{HostOutcome, HostPlan, RecordWrite};
use crate::model::access;
use crate::registry::{Entry, Expiry, Query, Registry, Request, Situation};
use crate::routing::dns::desired::{DesiredHost, DesiredHosts, TunnelName};
use crate::routing::index::Index;
use crate::routing::index::tunnels::ManagedTunnel;
use crate::routing::model::{Resources, account_kind, zone_kind};
use crate::routing::reconcile::observed::{Answers, RegistryStage};
use crate::routing::reconcile::step::Flow;
use crate::{Lookup, MemberId};

/// The hosts of one zone, as its reconcile has planned them.
pub(crate) struct ZoneHosts<'a> {
    pub(crate) account: &'a str,
    pub(crate) zone: &'a str,
    pub(crate) desired: &'a DesiredHosts,
    pub(crate) tunnels: &'a [TunnelName],
    pub(crate) index: &'a Index,
    pub(crate) resources: &'a dyn Resources,
}

impl ZoneHosts<'_> {
    /// Returns `kflare.dev/take-from` of the oldest route of a host whose namespace may use the account.
    fn take_from(&self, host: &str) -> Option<String> {
        self.desired.named_by.get(host)?.iter().find_map(|route| {
            let owner = self.index.object(route.kind, &route.key())?.annotation(TAKE_FROM)?.to_owned();
            self.may_use_account(&route.namespace).then_some(owner)
        })
    }

    fn may_use_account(&self, namespace: &str) -> bool {
        let labels =
            self.index.topology.namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
        let lists_namespace = |id: &MemberId| {
            let account = self.resources.get(id.kind, &id.key);
            account.found().is_some_and(|account| access::lists(account, namespace, &labels))
        };
        let mut accounts = self.resources.all(account_kind());
        accounts.retain(|id| self.resources.external_id(id.kind, &id.key) == Some(self.account));
        // Without a CloudflareAccount, nothing limits the namespaces.
        accounts.is_empty() || accounts.iter().any(lists_namespace)
    }

    /// Returns the entries that the zone should have.
    fn entries(&self, registry: &Registry, plans: &[HostPlan]) -> Vec<Entry> {
        let holder = entries::holder(registry, self.zone);
        let mut entries = Vec::new();
        for HostPlan { host, outcome, .. } in plans {
            match (outcome, self.desired.hosts.get(host)) {
                (HostOutcome::Served | HostOutcome::Shared(_), Some(DesiredHost::Serve { tunnel, .. })) => {
                    let take_from = self.take_from(host);
                    let entry =
                        entries::entry(registry, self.zone, registry.host(host), take_from.as_deref());
                    entries.push(Entry { name: registry.name(&tunnel.id), ..entry });
                }
                // Records that stay as they are keep the entry that they have.
                (HostOutcome::Frozen | HostOutcome::Waiting, _) => {
                    let listed = registry.own_entries_for(registry.host(host));
                    entries.extend(listed.filter(|entry| entry.holder == holder));
                }
                _ => {}
            }
        }
        // After a start, some tunnels are known before others. The plans say nothing about the hosts of the rest.
        if self.index.served.values().any(|served| self.is_unplanned(served)) {
            let planned_hosts = BTreeSet::from_iter(entries.iter().map(|entry| entry.object));
            let planned_tunnels =
                BTreeSet::from_iter(self.tunnels.iter().map(|tunnel| registry.name(&tunnel.id)));
            entries.extend(registry.own_entries().filter(|entry| {
                entry.holder == holder
                    && entry.manages()
                    && !planned_tunnels.contains(&entry.name)
                    && !planned_hosts.contains(&entry.object)
            }));
        }
        // This keeps other clusters from deleting the zone.
        if !entries.is_empty() {
            let zone = entries::object(registry, zone_kind(), self.zone);
            entries.push(entries::entry(registry, self.zone, zone, None).referring());
        }
        entries
    }

    /// Returns true if a tunnel may serve routes, but was not known to when this reconcile took its snapshot.
    fn is_unplanned(&self, served: &ManagedTunnel) -> bool {
        match served.ours() {
            Some(tunnel) => served.account.as_deref() == Some(self.account) && !self.tunnels.contains(tunnel),
            None => !served.was_never_ours(),
        }
    }

    /// Registers the hosts that are served, and drops the writes that other clusters forbid. Returns the hosts whose records
    /// cannot be deleted for now, each with the reason.
    pub(crate) fn guard(&self, plans: &mut [HostPlan], answers: &Answers) -> Flow<BTreeMap<String, String>> {
        let mut waiting = BTreeMap::new();
        if !self.index.has_registry {
            return Ok(waiting);
        }
        let cached = answers.registry(self.account, RegistryStage::Cached, Request::default())?;
        let needs_read = plans
            .iter()
            .any(|plan| plan.changes_a_record() || matches!(plan.outcome, HostOutcome::Conflict(_)));
        let registry = register(answers, cached, self.zone, self.entries(cached, plans), needs_read)?;
        let tunnels = Vec::from_iter(self.tunnels.iter().map(|tunnel| &*tunnel.id));
        for plan in plans {
            let take_from =
                if registry.others().next().is_some() { self.take_from(&plan.host) } else { None };
            let judge = |object, expiry| {
                let (take_from, tunnels) = (take_from.as_deref(), Some(&*tunnels));
                registry.last_known(Query { object, expiry, take_from, tunnels })
            };
            let records = Vec::from_iter(plan.writes.iter().filter_map(|write| match write {
                RecordWrite::Update { id, .. } | RecordWrite::Delete { id, .. } => {
                    Some(entries::object(registry, RECORD_KIND, id))
                }
                RecordWrite::Create(_) => None,
            }));
            let objects = records.iter().copied().chain([registry.host(&plan.host)]);
            let situations = Vec::from_iter(objects.rev().map(|object| judge(object, Expiry::WithRoutes)));
            let read_error = if plan.changes_a_record() { registry.read_error() } else { None };
            if matches!(plan.outcome, HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::Conflict(_))
            {
                let other_owner =
                    situations.iter().find(|situation| matches!(situation, Situation::OtherOwner(_)));
                let of_resource =
                    records.iter().find_map(|id| judge(*id, Expiry::WithCluster).other_holder());
                let why = match (other_owner.and_then(Situation::other_holder), of_resource, read_error) {
                    (Some(other), ..) => {
                        format!(
                            "{other} holds it, so adopting it also needs annotation {TAKE_FROM}: {}",
                            other.owner
                        )
                    }
                    (_, Some(other), _) if take_from.is_none() => {
                        format!("a {RECORD_KIND} in {other} holds it")
                    }
                    (.., Some(why)) if !plan.is_owned => why,
                    _ => continue,
                };
                plan.outcome = HostOutcome::Conflict(why);
            } else if let Some(why) = read_error
                && self.desired.hosts.get(&plan.host) != Some(&DesiredHost::Retain)
            {
                waiting.insert(plan.host.clone(), why);
            } else if situations.iter().all(|situation| situation.other_holder().is_none()) {
                continue;
            }
            plan.writes.clear();
        }
        Ok(waiting)
    }
}
