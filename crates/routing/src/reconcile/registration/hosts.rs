//! Registers the hosts that routes have in one zone.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::TAKE_FROM;
use model::dns::batches::deletes;
use model::dns::{HostOutcome, HostPlan, host_entry, host_object};
use model::registry::{Entry, Expiry, Query, Registry, RegistryRequest, Situation};
use model::resources::{Resources, account_kind, zone_kind};
use model::{Lookup, MemberId, RouteKey, namespace_lists};

use super::entries::{self, register};
use crate::dns::desired::{DesiredHost, DesiredHosts, TunnelName};
use crate::index::{Index, ManagedTunnel};
use crate::reconcile::observed::{Answers, RegistryStage};
use crate::reconcile::step::Flow;

/// The hosts of one zone, as its reconcile has planned them.
pub(crate) struct ZoneHosts<'a> {
    pub(crate) account: &'a str,
    pub(crate) zone: &'a str,
    pub(crate) desired: &'a DesiredHosts,
    pub(crate) tunnels: &'a [TunnelName],
    pub(crate) index: &'a Index,
    pub(crate) resources: &'a dyn Resources,
    /// Returns the objects for the marks of the zone's published Gateways.
    pub(crate) marks: &'a dyn Fn(&Registry) -> Vec<u64>,
}

impl<'a> ZoneHosts<'a> {
    /// Returns the newest registry that the reconcile has, if the cluster has one.
    pub(crate) fn registry<'r>(&self, answers: &'r Answers) -> Flow<Option<&'r Registry>> {
        if !self.index.settings().has_registry {
            return Ok(None);
        }
        answers.registry(self.account, RegistryStage::Cached, RegistryRequest::default()).map(Some)
    }

    /// Returns the owner that each host may be taken from.
    pub(crate) fn take_from_by_host(&self) -> BTreeMap<&'a str, String> {
        if !self.index.settings().has_registry {
            return BTreeMap::new();
        }
        // A route is parsed once, because it may have thousands of hosts.
        let mut owners = BTreeMap::new();
        let mut by_host = BTreeMap::new();
        for (host, oldest_first) in &self.desired.named_by {
            let mut routes = oldest_first.iter();
            let owner =
                routes.find_map(|route| owners.entry(route).or_insert_with(|| self.take_from(route)).clone());
            by_host.extend(owner.map(|owner| (host.as_str(), owner)));
        }
        by_host
    }

    /// Returns `kflare.dev/take-from` of a route whose namespace may use the account.
    fn take_from(&self, route: &RouteKey) -> Option<String> {
        let owner = self.index.object(route.kind, &route.key())?.annotation(TAKE_FROM)?.to_owned();
        self.may_use_account(&route.namespace).then_some(owner)
    }

    fn may_use_account(&self, namespace: &str) -> bool {
        let labels =
            self.index.topology().namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
        let lists_namespace = |id: &MemberId| {
            let account = self.resources.get(id.kind, &id.key);
            account.found().is_some_and(|account| namespace_lists::lists(account, namespace, &labels))
        };
        let mut accounts = self.resources.all(account_kind());
        accounts.retain(|id| self.resources.external_id(id.kind, &id.key) == Some(self.account));
        // Without a CloudflareAccount, nothing limits the namespaces.
        accounts.is_empty() || accounts.iter().any(lists_namespace)
    }

    /// Returns the entries that the zone should have.
    fn entries(
        &self,
        registry: &Registry,
        plans: &[HostPlan],
        take_from: &BTreeMap<&str, String>,
        notes: &BTreeSet<u64>,
    ) -> Vec<Entry> {
        let holder = registry.routes_holder(self.zone);
        let mut entries = Vec::new();
        let note = |object| Entry { object, holder, is_route: true, ..Entry::default() }.referring();
        for plan @ HostPlan { host, outcome, .. } in plans {
            match (outcome, self.desired.hosts.get(host)) {
                (
                    HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::Standby(_),
                    Some(DesiredHost::Serve { tunnel, adopter, .. }),
                ) => {
                    let entry = host_entry(registry, host, take_from.get(host.as_str()).map(String::as_str));
                    entries.push(Entry { holder, name: registry.name(&tunnel.id), is_route: true, ..entry });
                    entries.extend(adopter.is_some().then(|| note(registry.adoption(host))));
                }
                (HostOutcome::LetGo { .. }, _) => entries.extend(given_up(registry, holder, plan)),
                // Records that stay as they are keep the entry that they have.
                (HostOutcome::Frozen | HostOutcome::Waiting, _) => {
                    let objects = [host_object(registry, host), registry.adoption(host)];
                    let listed = objects.into_iter().flat_map(|object| registry.own_entries_for(object));
                    entries.extend(listed.filter(|entry| entry.holder == holder));
                }
                _ => {}
            }
        }
        entries.extend(notes.iter().copied().map(note));
        entries.extend((self.marks)(registry).into_iter().map(note));
        // After a start, some tunnels are known before others. The plans say nothing about the hosts of the rest.
        if self.index.memory().served.values().any(|served| self.is_unplanned(served)) {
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
            let zone = registry.object_of_kind(zone_kind(), self.zone);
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

    /// Registers the hosts that this cluster holds and the `notes` about where they are served, and reads the registry if the
    /// plans depend on it. After either, the caller runs again and plans with the new registry. Returns true if a host keeps its
    /// entry although the plans delete it.
    pub(crate) fn register(
        &self,
        plans: &[HostPlan],
        take_from: &BTreeMap<&str, String>,
        notes: &BTreeSet<u64>,
        answers: &Answers,
    ) -> Flow<bool> {
        let Some(registry) = self.registry(answers)? else { return Ok(false) };
        // An entry for a host that turns out to be another owner's would lock that owner out, so the read comes first.
        let is_contested = plans.iter().any(|plan| {
            matches!(plan.outcome, HostOutcome::Conflict(_)) || (plan.changes_a_record() && !plan.is_owned)
        });
        if is_contested {
            answers.registry(self.account, RegistryStage::Read, RegistryRequest::fresh())?;
        }
        let needs_read = !is_contested
            && plans.iter().any(|plan| plan.changes_a_record() || plan.is_refused_by_registry());
        register(answers, registry, self.zone, self.entries(registry, plans, take_from, notes), needs_read)?;
        let is_deleted =
            |plan: &&HostPlan| matches!(plan.outcome, HostOutcome::LetGo { .. }) && !plan.writes.is_empty();
        let holder = registry.routes_holder(self.zone);
        Ok(plans.iter().filter(is_deleted).any(|plan| given_up(registry, holder, plan).is_some()))
    }
}

/// Returns the entry for a host that this cluster has given up, while its other holders may be lost. Without the entry, the
/// host would look like one that only they have had, which is never deleted.
fn given_up(registry: &Registry, holder: u64, plan: &HostPlan) -> Option<Entry> {
    registry.others().next()?;
    let object = host_object(registry, &plan.host);
    let entry = registry.own_entries_for(object).find(|entry| entry.holder == holder)?;
    let is_pending = !plan.writes.is_empty() || plan.refusal.is_some();
    let is_left_to_peer = !deletes(plan)
        && matches!(registry.last_known(Query::new(object, Expiry::WithRoutes)), Situation::SameOwner(_));
    (is_pending && !is_left_to_peer && registry.others().any(|other| other.holds(object)))
        .then(|| entry.referring())
}
