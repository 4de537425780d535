//! Applies the ownership registry to routes: registers their tunnels, rules and hosts, and leaves alone those that other
//! clusters hold. Without `--owner-id`, nothing here has an effect.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::budget::Class;
use kinds::names::TAKE_FROM;
use kinds::names::routing::{CONFIGURATION_KIND, PARAMETERS_KIND, RECORD_KIND};
use serde_json::Value;

use super::observed::RegistryStage;
use super::step::{Flow, end};
use super::unit::UnitContext;
use super::{Answers, ReconcileError};
use crate::dns::{HostOutcome, HostPlan, RecordWrite};
use crate::limits::POLL_INTERVAL_MAX;
use crate::model::access;
use crate::ownership::registration::kept_for;
use crate::registry::{Cluster, Entry, Registry, Request, Role};
use crate::routing::dns::desired::{DesiredHost, DesiredHosts, TunnelName};
use crate::routing::index::last_sync::{LeftRules, TunnelOwnership};
use crate::routing::index::tunnels::ManagedTunnel;
use crate::routing::index::{Index, TunnelSource};
use crate::routing::model::{Exposed, NOT_FOUND, Notice, Resources, Wakes, account_kind, zone_kind};
use crate::routing::tunnel::attribution;
use crate::routing::tunnel::live::LiveRule;
use crate::routing::tunnel::rules::Rule;
use crate::{Lookup, MemberId, NextCheck};

/// Returns the [`Entry::holder`] of the routes in a tunnel or a zone.
fn holder(registry: &Registry, id: &str) -> u64 {
    registry.hash(&["routes", id])
}

fn object(registry: &Registry, kind: &str, id: &str) -> u64 {
    kinds::kind(kind).map_or(0, |kind| registry.object(kind, "", id))
}

fn entry(registry: &Registry, place: &str, object: u64, take_from: Option<&str>) -> Entry {
    let is_taken = registry.is_taken(object, take_from);
    Entry { object, holder: holder(registry, place), is_taken, is_route: true, ..Entry::default() }
}

/// Makes `entries` those of a tunnel or a zone, and returns the registry after that. `is_fresh` reads it in any case.
fn register<'a>(
    seen: &'a Answers,
    cached: &'a Registry,
    place: &str,
    entries: Vec<Entry>,
    is_fresh: bool,
) -> Flow<&'a Registry> {
    let holder = holder(cached, place);
    let listed = cached.own().into_iter().flat_map(|own| &own.entries).filter(|it| it.holder == holder);
    if !is_fresh && listed.eq(BTreeSet::from_iter(&entries)) {
        return Ok(cached);
    }
    let request = Request { add: entries, replace: Some(holder), ..Request::fresh() };
    seen.registry(&cached.account, RegistryStage::Written, request)
}

/// The registry as one tunnel's reconcile uses it.
pub(super) struct TunnelRegistry<'a> {
    seen: &'a Answers,
    registry: &'a Registry,
    source: TunnelSource,
    id: String,
    take_from: Option<String>,
}

impl<'a> TunnelRegistry<'a> {
    pub(super) fn of(
        source: &TunnelSource,
        id: &str,
        seen: &'a Answers,
        cx: &UnitContext<'_>,
    ) -> Flow<Option<Self>> {
        let account = cx.index.of(source).and_then(|served| served.account.as_ref());
        let Some(account) = account.filter(|_| cx.index.has_registry) else { return Ok(None) };
        let registry = seen.registry(account, RegistryStage::Cached, Request::default())?;
        let take_from = match source {
            TunnelSource::Tunnel(key) => cx
                .resources
                .get(PARAMETERS_KIND, key)
                .found()
                .and_then(|it| it.annotation(TAKE_FROM))
                .map(str::to_owned),
            TunnelSource::Default => None,
        };
        Ok(Some(Self { seen, registry, source: source.clone(), id: id.to_owned(), take_from }))
    }

    fn objects(&self) -> [u64; 2] {
        [CONFIGURATION_KIND, PARAMETERS_KIND].map(|kind| object(self.registry, kind, &self.id))
    }

    /// Ends the reconcile if another owner holds the tunnel. Returns whether this owner's routes have used it before.
    pub(super) fn ensure_free(&self, live: &[Value], cx: &mut UnitContext<'_>) -> Flow<bool> {
        let (registry, take_from) = (self.registry, self.take_from.as_deref());
        let rival = self.objects().into_iter().find_map(|object| registry.rival(object, take_from));
        let is_ours = cx.index.of(&self.source).and_then(ManagedTunnel::ours).is_some();
        if !is_ours || rival.is_some() {
            self.seen.registry(&registry.account, RegistryStage::Read, Request::fresh())?;
        }
        if let Some(other) = rival {
            let notice = Notice::TunnelOfOwner(other.to_string());
            cx.index.set_ownership(&self.source, TunnelOwnership::No(notice), cx.wakes);
            return end(NextCheck::After(POLL_INTERVAL_MAX, Class::Drift));
        }
        if let Some(why) = registry.doubt().filter(|_| !is_ours && live.len() > 1) {
            return Err(ReconcileError::fault(why).into());
        }
        let is_own = |it: &&Cluster| it.owner == registry.identity.owner || Some(&*it.owner) == take_from;
        Ok(registry
            .clusters
            .iter()
            .filter(is_own)
            .any(|it| it.about(self.objects()[0]).any(|entry| entry.is_route)))
    }

    /// Registers the tunnel with this cluster's `own` rules. Returns a placeholder for the other `live` rules that must stay,
    /// if there are any. `differs` says whether the two lists differ.
    pub(super) fn keep_rules(
        &self,
        own: &[Rule],
        live: &[Value],
        differs: bool,
    ) -> Flow<Option<(Arc<Exposed>, LeftRules)>> {
        let (cached, id) = (self.registry, &*self.id);
        let of_rule = |host: Option<&str>, path: Option<&str>| {
            cached.hash(&["tunnel rule", id, host.unwrap_or_default(), path.unwrap_or_default()])
        };
        let own = own.iter().filter(|rule| rule.owner().is_some() || rule.host.is_some());
        let own = BTreeSet::from_iter(own.map(|rule| of_rule(rule.host.as_deref(), rule.path.as_deref())));
        let of_tunnel = self.objects().map(|object| entry(cached, id, object, self.take_from.as_deref()));
        let rule = Entry { name: cached.name(id), role: Role::Refers, is_taken: false, ..of_tunnel[0] };
        let entries = own.iter().map(|object| Entry { object: *object, ..rule }).chain(of_tunnel);
        let registry = register(self.seen, cached, id, entries.collect(), differs)?;
        let (mut rules, mut why) = (Vec::new(), registry.doubt().map(Err));
        for rule in
            live.iter().map(LiveRule::read).filter(|rule| rule.service != NOT_FOUND || rule.host.is_some())
        {
            let object = of_rule(rule.host, rule.path);
            let keeper = || {
                registry.others().find(|it| registry.keeps_routes_of(it) && it.about(object).next().is_some())
            };
            if !own.contains(&object) && (matches!(why, Some(Err(_))) || keeper().is_some()) {
                why = why.or_else(|| Some(Ok(kept_for(keeper()?, "tunnel rules and DNS records stay"))));
                rules.push(rule);
            }
        }
        let hosts = rules.iter().filter_map(|rule| rule.host.map(str::to_owned)).collect();
        Ok(why
            .filter(|_| !rules.is_empty())
            .map(|why| (attribution::of_other_clusters(&rules), LeftRules { hosts, why })))
    }
}

/// Puts the rules that stay for other clusters back in their `live` order, which their expressions alone do not determine.
pub(super) fn restore_order(rules: &mut [Rule], live: &[Value]) {
    let live = live.iter().map(LiveRule::read).enumerate();
    let positions = BTreeMap::from_iter(live.map(|(at, rule)| ((rule.host, rule.path), at)));
    let is_theirs = |rule: &Rule| rule.owner().is_some_and(|key| key.name == attribution::OF_OTHER_CLUSTERS);
    for of_host in rules.chunk_by_mut(|one, other| one.host == other.host) {
        let mut theirs = Vec::from_iter(of_host.iter().filter(|rule| is_theirs(rule)).cloned());
        theirs
            .sort_by_cached_key(|rule| positions.get(&(rule.host.as_deref(), rule.path.as_deref())).copied());
        of_host.iter_mut().filter(|rule| is_theirs(rule)).zip(theirs).for_each(|(slot, rule)| *slot = rule);
    }
}

/// The hosts of one zone, as its reconcile has planned them.
pub(super) struct ZoneHosts<'a> {
    pub(super) account: &'a str,
    pub(super) zone: &'a str,
    pub(super) desired: &'a DesiredHosts,
    pub(super) tunnels: &'a [TunnelName],
    pub(super) index: &'a Index,
    pub(super) resources: &'a dyn Resources,
}

impl ZoneHosts<'_> {
    fn take_from(&self, host: &str) -> Option<String> {
        let mut owners = self.desired.named_by.get(host).into_iter().flatten();
        owners.find_map(|key| {
            let owner = self.index.object(key.kind, &key.key())?.annotation(TAKE_FROM)?.to_owned();
            self.may_use_account(&key.namespace).then_some(owner)
        })
    }

    /// Without a CloudflareAccount, nothing limits the namespaces.
    fn may_use_account(&self, namespace: &str) -> bool {
        let (resources, labels) = (self.resources, self.index.topology.namespaces.get(namespace));
        let labels = labels.cloned().map_or(Lookup::Missing, Lookup::Found);
        let mut accounts = resources.all(account_kind());
        accounts.retain(|it| resources.external_id(it.kind, &it.key) == Some(self.account));
        let lists = |it: &MemberId| {
            resources.get(it.kind, &it.key).found().is_some_and(|it| access::lists(it, namespace, &labels))
        };
        accounts.is_empty() || accounts.iter().any(lists)
    }

    /// Returns what the plan's records stand for in the registry: their host, and the records that a DNSRecord may hold.
    fn objects(registry: &Registry, plan: &HostPlan) -> Vec<u64> {
        let changed = plan.writes.iter().filter_map(|write| match write {
            RecordWrite::Update { id, .. } | RecordWrite::Delete { id, .. } => {
                Some(object(registry, RECORD_KIND, id))
            }
            RecordWrite::Create(_) => None,
        });
        std::iter::once(registry.host(&plan.host)).chain(changed).collect()
    }

    /// Whether a tunnel may serve routes, but was not known to when this reconcile took its snapshot.
    fn is_unplanned(&self, served: &ManagedTunnel) -> bool {
        match served.ours() {
            Some(tunnel) => served.account.as_deref() == Some(self.account) && !self.tunnels.contains(tunnel),
            None => !served.was_never_ours(),
        }
    }

    fn entries(&self, registry: &Registry, plans: &[HostPlan]) -> Vec<Entry> {
        let mut entries = Vec::new();
        for HostPlan { host, outcome, .. } in plans {
            let own = || entry(registry, self.zone, registry.host(host), self.take_from(host).as_deref());
            match (outcome, self.desired.hosts.get(host)) {
                (HostOutcome::Served | HostOutcome::Shared(_), Some(DesiredHost::Serve { tunnel, .. })) => {
                    entries.push(Entry { name: registry.name(&tunnel.id), ..own() });
                }
                (HostOutcome::Frozen | HostOutcome::Waiting, _) => {
                    let own = own();
                    entries.extend(
                        registry
                            .own()
                            .into_iter()
                            .flat_map(|it| it.about(own.object))
                            .filter(|it| it.holder == own.holder),
                    );
                }
                _ => {}
            }
        }
        // After a start, some tunnels are known before others. The plans say nothing about the hosts of the rest.
        if self.index.served.values().any(|served| self.is_unplanned(served)) {
            let (holder, planned) =
                (holder(registry, self.zone), BTreeSet::from_iter(entries.iter().map(|it| it.object)));
            let known = BTreeSet::from_iter(self.tunnels.iter().map(|tunnel| registry.name(&tunnel.id)));
            let listed = registry.own().into_iter().flat_map(|own| &own.entries);
            let hosts = listed.filter(|it| it.holder == holder && it.role != Role::Refers);
            entries.extend(hosts.filter(|it| !known.contains(&it.name) && !planned.contains(&it.object)));
        }
        let zone = entry(registry, self.zone, object(registry, zone_kind(), self.zone), None);
        entries.extend(entries.first().map(|_| Entry { role: Role::Refers, is_taken: false, ..zone }));
        entries
    }

    /// Registers the hosts that are served, and drops the writes that other clusters forbid. Returns the hosts whose records
    /// cannot be deleted for now, each with the reason.
    pub(super) fn guard(&self, plans: &mut [HostPlan], seen: &Answers) -> Flow<BTreeMap<String, String>> {
        let mut waiting = BTreeMap::new();
        if !self.index.has_registry {
            return Ok(waiting);
        }
        let cached = seen.registry(self.account, RegistryStage::Cached, Request::default())?;
        let changes =
            |plan: &HostPlan| plan.writes.iter().any(|write| !matches!(write, RecordWrite::Create(_)));
        let is_fresh =
            plans.iter().any(|plan| changes(plan) || matches!(plan.outcome, HostOutcome::Conflict(_)));
        let registry = register(seen, cached, self.zone, self.entries(cached, plans), is_fresh)?;
        let doubt = registry.doubt();
        for plan in plans {
            let (desired, objects) = (self.desired.hosts.get(&plan.host), Self::objects(registry, plan));
            let take_from = || self.take_from(&plan.host);
            let rival = objects.iter().find_map(|it| {
                registry.rival(*it, None).and_then(|_| registry.rival(*it, take_from().as_deref()))
            });
            if matches!(plan.outcome, HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::Conflict(_))
            {
                let of_rival = |it: &Cluster| {
                    format!("{it} holds it, so adopting it also needs annotation {TAKE_FROM}: {}", it.owner)
                };
                let of_resource = || {
                    let other = objects[1..]
                        .iter()
                        .find_map(|it| registry.keeper(*it, false))
                        .filter(|_| take_from().is_none());
                    other.map(|other| format!("a {RECORD_KIND} in {other} holds it"))
                };
                let why = rival
                    .map(of_rival)
                    .or_else(of_resource)
                    .or_else(|| doubt.clone().filter(|_| !plan.is_owned && changes(plan)));
                let Some(why) = why else { continue };
                plan.outcome = HostOutcome::Conflict(why);
            } else if let Some(why) =
                doubt.as_ref().filter(|_| changes(plan) && desired != Some(&DesiredHost::Retain))
            {
                waiting.insert(plan.host.clone(), why.clone());
            } else if rival.is_none() && !objects.iter().any(|object| self.is_kept(registry, *object)) {
                continue;
            }
            plan.writes.clear();
        }
        Ok(waiting)
    }

    /// Whether another cluster needs a record. One that wants its host on another tunnel is waiting for it to be deleted.
    fn is_kept(&self, registry: &Registry, object: u64) -> bool {
        let leads_here = |it: &Entry| {
            !it.is_route || self.tunnels.iter().any(|tunnel| it.name == registry.name(&tunnel.id))
        };
        registry.others().any(|other| registry.keeps_routes_of(other) && other.about(object).any(leads_here))
    }
}

impl Index {
    /// Returns the [`Holdings::routes`](crate::registry::Holdings::routes) of an account.
    #[must_use]
    pub fn registered_places(&self, registry: &Registry) -> Option<BTreeSet<u64>> {
        self.leads.as_ref().filter(|_| self.is_synced())?;
        let mut places = BTreeSet::new();
        for served in self.served.values().filter(|served| !served.was_never_ours()) {
            if *served.account.as_ref()? == registry.account {
                places.insert(holder(registry, &served.tunnel.as_ref()?.id));
                places.extend(
                    self.zones.get(&registry.account)?.zones.iter().map(|it| holder(registry, &it.zone.id)),
                );
            }
        }
        Some(places)
    }

    /// Queues the rules and records that may have been kept for another cluster, or because the registry was unreadable.
    pub fn registry_changed(&self, account: &str, wakes: &mut Wakes) {
        self.within(account).for_each(|(source, _)| self.wake_rules_of(source, wakes));
        self.wake_records(account, wakes);
    }

    /// Returns why rules of these hosts have not been removed: for another cluster, or as an error, only for now.
    pub(super) fn left_rules(&self, hosts: &BTreeSet<&str>) -> Option<&Result<String, String>> {
        let mut all = self.served.values().filter_map(|served| served.rules.left.as_ref());
        all.find(|left| hosts.iter().any(|host| left.hosts.contains(*host))).map(|left| &left.why)
    }
}
