//! Computes the desired DNS hosts of a Cloudflare account from its routes, and queues the zones where they changed.
//!
//! Also tracks changes in tunnel ownership, including the search of each zone for DNS records that prove it.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use kinds::Key;
use kinds::hooks::domain_name::is_below;
use model::dns::zone::{Zone, zone_of};
use model::dns::{HostOutcome, InactiveZone, ZoneInfo};
use model::{Projection, RouteKey};

use super::Index;
use super::last_sync::{Declared, Leaving, TunnelOwnership};
use super::tunnel_source::TunnelSource;
use super::view::{Routed, RoutingView};
use crate::dns::desired::{DesiredHost, DesiredHosts, TunnelName, desired_hosts};
use crate::types::{Exposed, Notice, Wakes};

impl Index {
    /// Changes the ownership of a tunnel's rules, and queues the reconciles that depend on it.
    pub(crate) fn set_ownership(&mut self, source: &TunnelSource, now: TunnelOwnership, wakes: &mut Wakes) {
        // The cache can show a new annotation before the reconcile that wrote it gets here, so `Yes` always counts.
        let is_owned = matches!(now, TunnelOwnership::Yes(_));
        let Some(served) =
            self.memory.served.get_mut(source).filter(|served| is_owned || served.taken != now)
        else {
            return;
        };
        let before = std::mem::replace(&mut served.taken, now.clone());
        let account = served.account.clone();
        if is_owned {
            self.watched.changes += 1;
            served.since = self.watched.changes;
            // Routes get their finalizers now. Queued before the zones, they share one batch of records.
            self.wake_gateways(wakes);
        }
        let reads_records = |one| matches!(one, &TunnelOwnership::Yes(_) | &TunnelOwnership::Asked { .. });
        let was_owned = matches!(before, TunnelOwnership::Yes(_));
        if let Some(account) = account.filter(|_| was_owned || reads_records(&now)) {
            self.wake_records(&account, wakes);
        }
        match now {
            TunnelOwnership::Yes(_) => {
                self.wake_rules_of(source, wakes);
                self.wake_retaining_tunnels(wakes);
                self.wake_connector(source, wakes);
            }
            TunnelOwnership::Proven => self.wake_rules_of(source, wakes),
            _ => self.wake_routes([], wakes),
        }
    }

    /// Leaves a tunnel alone because the routes lacked some of its hosts at the change counter `at`.
    pub(crate) fn refuse_tunnel(&mut self, source: &TunnelSource, why: Notice, at: u64, wakes: &mut Wakes) {
        self.set_ownership(source, TunnelOwnership::No(why), wakes);
        if let Some(served) = self.memory.served.get_mut(source)
            && served.refused_at < at
        {
            served.refused_at = at;
            self.wake_routes([], wakes);
        }
    }

    /// Notes whether a zone has DNS records that prove ownership of a tunnel. The search ends with the first that has.
    pub(crate) fn searched(&mut self, source: &TunnelSource, zone: &str, has_proof: bool, wakes: &mut Wakes) {
        let Some(TunnelOwnership::Asked { zones, refusal }) =
            self.memory.served.get_mut(source).map(|one| &mut one.taken)
        else {
            return;
        };
        zones.remove(zone);
        if has_proof || zones.is_empty() {
            let now = if has_proof { TunnelOwnership::Proven } else { TunnelOwnership::No(refusal.clone()) };
            self.set_ownership(source, now, wakes);
        }
    }

    /// Whether no route uses a tunnel and reconciles have confirmed that its rules and records are removed.
    pub(crate) fn is_unused_and_empty(&self, source: &TunnelSource, view: &RoutingView) -> bool {
        let Some(served) = self.of(source) else { return false };
        let is_used = view.exposed.iter().any(|one| self.may_use(view, one, source));
        let is_seen = |account: &String| {
            let zones = self.memory.zones.get(account).map(|index| &index.zones);
            let desired_hosts = self.desired_hosts(view, account).unwrap_or_default();
            // A reconcile that ran while rules were retained left their records in place, so the digest must match too.
            let looked_at = |facts: &ZoneInfo| {
                let desired_digest = Some(self.digest(&desired_hosts, account, &facts.zone));
                let seen = self.memory.records.get(&facts.zone.id);
                seen.is_some_and(|seen| seen.at >= Some(view.at) && seen.desired_digest == desired_digest)
            };
            zones.is_some_and(|zones| zones.iter().all(looked_at))
        };
        let is_empty = served.rules.at >= Some(view.at)
            && served.rules.kept_hosts.is_empty()
            // Rules that wait only for a zone's answer about a standby are about to be removed.
            && !served.rules.leaving.values().any(|state| matches!(state, Leaving::Asked | Leaving::Free))
            && !self.may_have_stray_records(served)
            && served.account.as_ref().is_some_and(is_seen);
        !is_used && !view.left_for_other_controller.contains(source) && (served.was_never_ours() || is_empty)
    }

    /// Queues the tunnels that no class references, to check whether they can be released.
    pub(crate) fn wake_unreferenced_tunnels(&self, wakes: &mut Wakes) {
        let left = self.memory.served.iter().filter(|(_, served)| !served.is_named);
        left.for_each(|(source, _)| self.wake_tunnel(source, wakes));
    }

    /// Queues a listing of the account's zones.
    pub(crate) fn wake_zones(&self, account: &str, wakes: &mut Wakes) {
        wakes.push(Projection::HostZones.member(Key::new("", account)));
    }

    /// Lists the zones again when a Zone resource gets an ID that is in no list yet, because the zone may contain
    /// hosts.
    pub fn zone_appears(&self, id: &str, wakes: &mut Wakes) {
        if self.zone(id).is_none() {
            self.memory.zones.keys().for_each(|account| self.wake_zones(account, wakes));
        }
    }

    /// Queues the zone in which the record with this ID is at a route's host, because a DNSRecord has claimed,
    /// changed or released it.
    pub fn record_changed(&self, id: &str, wakes: &mut Wakes) {
        let zones = self.memory.records.iter().filter(|(_, seen)| seen.addresses.contains(id));
        wakes.extend(zones.map(|(zone, _)| Projection::HostRecords.member(Key::new("", zone))));
    }

    /// Queues the zones in which another record is in the way of a route's host.
    pub fn host_freed(&self, wakes: &mut Wakes) {
        let zones = self.memory.records.iter().filter(|(_, seen)| {
            seen.conflicts
                .values()
                .any(|it| matches!(it, HostOutcome::Conflict(_) | HostOutcome::Rejected { .. }))
        });
        wakes.extend(zones.map(|(zone, _)| Projection::HostRecords.member(Key::new("", zone))));
    }

    pub(crate) fn wake_records(&self, account: &str, wakes: &mut Wakes) {
        for facts in self.zones_of(account) {
            wakes.push(Projection::HostRecords.member(Key::new("", facts.zone.id.clone())));
        }
    }

    /// The zones of an account. Empty until they are listed.
    pub(crate) fn zones_of(&self, account: &str) -> &[ZoneInfo] {
        self.memory.zones.get(account).map_or(&[], |index| &index.zones)
    }

    /// The reason why Cloudflare does not proxy the zone of a host, if it does not.
    pub(crate) fn inactive_zone(&self, account: &str, host: &str) -> Option<&InactiveZone> {
        let zones = self.zones_of(account).iter().filter(|facts| is_below(host, &facts.zone.name));
        zones.max_by_key(|facts| facts.zone.name.len())?.inactive.as_ref()
    }

    /// Finds a zone by ID, and returns it with its account ID.
    pub(crate) fn zone(&self, id: &str) -> Option<(&String, &ZoneInfo)> {
        self.memory.zones.iter().find_map(|(account, index)| {
            index.zones.iter().find(|facts| facts.zone.id == id).map(|facts| (account, facts))
        })
    }

    /// The IDs and names of an account's zones.
    pub(crate) fn zone_names(&self, account: &str) -> Vec<Zone> {
        self.zones_of(account).iter().map(|facts| facts.zone.clone()).collect()
    }

    /// The tunnels that kflare owns in an account.
    pub(crate) fn tunnels(&self, account: &str) -> Vec<TunnelName> {
        self.within(account).filter_map(|(_, served)| served.ours().cloned()).collect()
    }

    /// The current desired hosts of an account: the declared hosts, with those that wait for a handover frozen.
    pub(crate) fn desired_hosts(&self, view: &RoutingView, account: &str) -> Option<Arc<DesiredHosts>> {
        let mut desired_hosts = self.declared(view, account)?;
        let frozen = self.frozen(view, account, &desired_hosts);
        if !frozen.is_empty() {
            let DesiredHosts { hosts, handed_over, .. } = Arc::make_mut(&mut desired_hosts);
            hosts.extend(frozen.iter().map(|host| (host.clone(), DesiredHost::Freeze)));
            *handed_over = frozen;
        }
        Some(desired_hosts)
    }

    /// The hosts that the routes in `view` declare in an account. `None` if kflare owns no tunnel there.
    pub(crate) fn declared(&self, view: &RoutingView, account: &str) -> Option<Arc<DesiredHosts>> {
        let ours = || self.within(account).filter(|(_, served)| served.ours().is_some());
        // A route whose tunnel is unknown is held. Count it for the tunnel that it last used.
        let (_, first) = ours().next()?;
        let any = first.ours()?;
        let tunnel = |one: &Routed| match &one.source {
            None => {
                let mut tunnels = ours().filter_map(|(_, served)| served.ours());
                tunnels.find(|tunnel| one.exposed.was_served_through(&tunnel.id)).or(Some(any))
            }
            Some(source) => {
                self.of(source).filter(|served| served.account.as_deref() == Some(account))?.ours()
            }
        };
        let all: Vec<(&Exposed, &TunnelName)> =
            view.exposed.iter().filter_map(|one| Some((&*one.exposed, tunnel(one)?))).collect();
        let is_seen = ours().all(|(_, served)| served.rules.at.is_some());
        let mut kept: BTreeSet<String> =
            ours().flat_map(|(_, served)| served.rules.kept_hosts.iter().cloned()).collect();
        // An edit can pause a route and rename its host at once, and a zone can be reconciled before the rules are.
        let held: BTreeSet<&RouteKey> =
            all.iter().filter(|(one, _)| one.is_held()).map(|(one, _)| &one.route.key).collect();
        let routed = ours()
            .filter_map(|(_, served)| served.rules.routed.as_ref().filter(|_| !held.is_empty()))
            .flatten();
        let theirs = routed.filter(|(_, rule)| rule.route.as_ref().is_some_and(|route| held.contains(route)));
        kept.extend(theirs.map(|((host, _), _)| host.clone()));
        let retained = Vec::from_iter(view.retained.iter().chain(self.memory.retained.keys()));
        // Until all rules are read, the hosts retained for held routes are unknown, so the set is incomplete.
        let is_complete =
            !self.settings.is_partial && (is_seen || !self.keeps_unwatched() && held.is_empty());
        let tunnels = Vec::from_iter(ours().map(|(source, served)| (source, served.ours())));
        let present = self.present_tunnels(account);
        let mut hasher = DefaultHasher::new();
        (tunnels, &kept, &retained, &present, is_complete).hash(&mut hasher);
        let inputs = hasher.finish();
        // The view of a single route must not displace that of all.
        let mut last = (view.exposed.len() > 1).then(|| first.declared.borrow_mut());
        if let Some(last) = &mut last {
            last.take_if(|last| (&last.routes, &last.inputs) != (&view.exposed, &inputs));
            if let Some(last) = &**last {
                return Some(Arc::clone(&last.hosts));
            }
        }
        let mut hosts = desired_hosts(&all, &kept, &present);
        for host in retained {
            if !hosts.named_by.contains_key(host) || hosts.hosts.get(host) == Some(&DesiredHost::LetGo) {
                hosts.hosts.insert(host.clone(), DesiredHost::Retain);
            }
        }
        hosts.is_complete &= is_complete;
        let hosts = Arc::new(hosts);
        if let Some(last) = &mut last {
            **last = Some(Declared { routes: view.exposed.clone(), inputs, hosts: Arc::clone(&hosts) });
        }
        Some(hosts)
    }

    /// The tunnel that each host points at, where routes disagree about it. One that is being deleted holds no host back.
    pub(super) fn present_tunnels(&self, account: &str) -> BTreeMap<&str, &str> {
        let is_going = |id: &str| {
            self.within(account)
                .any(|(_, served)| served.is_going && served.ours().is_some_and(|tunnel| tunnel.id == id))
        };
        let zones = self.zones_of(account).iter().filter_map(|facts| self.memory.records.get(&facts.zone.id));
        let present = zones.flat_map(|last| &last.present_tunnels).filter(|(_, id)| !is_going(id));
        present.map(|(host, id)| (host.as_str(), id.as_str())).collect()
    }

    /// Chooses the tunnel whose API token writes a zone's records: the first usable one with a host in the zone, or
    /// else the first usable one.
    pub(crate) fn writer(
        &self,
        desired_hosts: &DesiredHosts,
        view: &RoutingView,
        account: &str,
        zone: &Zone,
    ) -> Option<TunnelSource> {
        let zones = self.zone_names(account);
        let is_here = |host: &&String| zone_of(host, &zones).is_some_and(|one| one.id == zone.id);
        let here: BTreeSet<&RouteKey> = desired_hosts
            .hosts
            .keys()
            .filter(is_here)
            .filter_map(|host| desired_hosts.named_by.get(host))
            .flatten()
            .collect();
        let wants = |source: &TunnelSource| {
            view.exposed
                .iter()
                .any(|one| one.source.as_ref() == Some(source) && here.contains(&one.exposed.route.key))
        };
        let sources =
            || self.within(account).filter(|(_, served)| served.failure.is_none()).map(|(source, _)| source);
        sources().find(|source| wants(source)).or_else(|| sources().next()).cloned()
    }

    /// Queues the zones whose desired hosts changed since their last reconcile. Counts the others as in sync with
    /// `view`.
    pub(crate) fn compare_desired(&mut self, view: &RoutingView, wakes: &mut Wakes) {
        let is_named = |host: &String| {
            view.exposed.iter().any(|one| one.exposed.named_hosts().any(|named| named == host))
        };
        self.memory.retained.retain(|host, since| view.at < *since || !is_named(host));
        let accounts: Vec<String> = self.memory.zones.keys().cloned().collect();
        accounts.iter().for_each(|account| self.compare_within(account, view, wakes));
        self.wake_rechecked_zones(view, wakes);
    }

    fn compare_within(&mut self, account: &str, view: &RoutingView, wakes: &mut Wakes) {
        let Some(desired_hosts) = self.desired_hosts(view, account) else { return };
        let zones = self.zone_names(account);
        let is_outside = desired_hosts
            .hosts
            .keys()
            .any(|host| zone_of(host, &zones).is_none() && !self.has_custom_hostname(host));
        // A zone may have become active since it was listed.
        let is_inactive = !self.is_preview()
            && self.zones_of(account).iter().any(|facts| facts.inactive.is_some())
            && desired_hosts.hosts.keys().any(|host| self.inactive_zone(account, host).is_some());
        let is_older = self.memory.zones.get(account).is_some_and(|index| index.at < view.at);
        if (is_outside || is_inactive) && is_older || self.lacks_https_setting(account, view, &zones) {
            self.wake_zones(account, wakes);
        }
        for facts in self.zones_of(account).to_vec() {
            let desired_digest = self.digest(&desired_hosts, account, &facts.zone);
            let may_depart = self.may_depart(account, &facts.zone.id);
            let seen = self.memory.records.entry(facts.zone.id.clone()).or_default();
            seen.desired_digest = seen.desired_digest.filter(|_| !may_depart);
            if seen.desired_digest == Some(desired_digest) && seen.at.is_some() && seen.failure.is_none() {
                seen.at = seen.at.max(Some(view.at));
            } else if seen.due_for != Some(desired_digest) {
                seen.due_for = Some(desired_digest);
                wakes.push(Projection::HostRecords.member(Key::new("", facts.zone.id)));
            }
        }
    }

    /// Hashes the desired hosts under a zone's name, and the other inputs that its records are planned from.
    pub(crate) fn digest(&self, desired_hosts: &DesiredHosts, account: &str, zone: &Zone) -> u64 {
        let mut hasher = DefaultHasher::new();
        let is_below = |host: &&String| host.ends_with(zone.name.as_str());
        desired_hosts.hosts.iter().filter(|(host, _)| is_below(host)).for_each(|it| it.hash(&mut hasher));
        desired_hosts
            .blockable
            .iter()
            .filter(|(host, _)| is_below(host))
            .for_each(|host| host.hash(&mut hasher));
        for login in desired_hosts.adopted_logins.iter().filter(|(host, _)| is_below(&host)) {
            login.hash(&mut hasher);
        }
        // A route that loses a host to another tunnel changes no record, but needs a reconcile to get its warning.
        for (key, notice) in &desired_hosts.beaten {
            let Notice::HostElsewhere { host, .. } = notice else { continue };
            if is_below(&host) {
                (key, notice.to_string()).hash(&mut hasher);
            }
        }
        for served in self.within(account).map(|(_, served)| served).filter(|served| served.ours().is_some())
        {
            (served.ours().map(|tunnel| &tunnel.id), &served.deleted_tunnels).hash(&mut hasher);
        }
        let zones = self.zones_of(account).iter().map(|facts| &facts.zone.name);
        let zones: BTreeSet<&String> = zones.filter(|name| name.ends_with(zone.name.as_str())).collect();
        (desired_hosts.is_complete, zones).hash(&mut hasher);
        hasher.finish()
    }
}
