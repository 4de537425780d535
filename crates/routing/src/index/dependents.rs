//! Finds the routes that block the deletion of a Tunnel, CloudflareAccount or Zone.
//!
//! The reconciles of those kinds read these lists and do the waiting.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::Key;
use kinds::hooks::domain_name::{canonical, is_below};
use kinds::names::routing::TUNNEL_KIND;
use model::dns::ZoneInfo;
use model::dns::host::covers;
use model::dns::zone::{Zone, zone_of};
use model::resources::{Resources, account_kind, zone_kind};
use model::{Member, MemberId, RouteKey};

use super::Index;
use super::tunnel_source::TunnelSource;
use super::tunnels::ManagedTunnel;
use super::view::{Routed, RoutingView};
use crate::types::{ANY_ROUTES, DefaultTunnelAccess};

/// A route, or something like it, that blocks a deletion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dependent {
    /// Its name in messages.
    pub name: String,
    /// Whether it stops blocking by itself.
    pub is_leaving: bool,
    /// The creation time of a route that stays.
    pub created: Option<Timestamp>,
}

/// The placeholder dependent that blocks a deletion until the routes have been listed.
fn unlisted() -> Vec<Dependent> {
    vec![Dependent {
        name: format!("the {ANY_ROUTES}, which have not been listed yet"),
        is_leaving: true,
        created: None,
    }]
}

impl Index {
    /// The routes that must stop using a resource before it is deleted. Applies to Tunnels and to the default
    /// tunnel's CloudflareAccount.
    #[must_use]
    pub fn dependents(&self, member: &MemberId) -> Vec<Dependent> {
        let source = match self.default_account() {
            _ if member.kind == TUNNEL_KIND => TunnelSource::Tunnel(member.key.clone()),
            Some(account) if account == *member => TunnelSource::Default,
            _ => return Vec::new(),
        };
        let (Some(view), Some(leads)) = (self.view(), &self.watched.leads) else { return unlisted() };
        // A Tunnel that refers to the default tunnel has a lead only if a class names it. Otherwise the routes need only the
        // tunnel in Cloudflare, and so are its tenants.
        match leads.get(&member.key) {
            Some(lead) if source != TunnelSource::Default => self.routes_through(lead, &view),
            _ => self.routes_through(&source, &view),
        }
    }

    /// The routes that use a tunnel, or may still have rules or records there.
    fn routes_through(&self, source: &TunnelSource, view: &RoutingView) -> Vec<Dependent> {
        let Some(served) = self.of(source) else { return Vec::new() };
        let is_its = |one: &&Routed| {
            self.may_use(view, one, source)
                || served.ours().is_some_and(|tunnel| one.exposed.was_served_through(&tunnel.id))
        };
        let exposed = view.exposed.iter().filter(is_its).filter(|one| one.is_prepared());
        // A released route may still have rules or records there.
        let released = view.released.keys().filter(|_| !served.was_never_ours());
        let all = exposed.map(|one| &one.exposed.route.key).chain(released);
        let all = Vec::from_iter(all.map(|key| self.dependent(key, view)));
        let has_more = || self.is_handing_over(view, served) || self.may_have_records(served, view);
        if all.is_empty() && *source != TunnelSource::Default && has_more() {
            let name = "the rules and DNS records of hosts that used this tunnel".to_owned();
            return vec![Dependent { name, is_leaving: true, created: None }];
        }
        all
    }

    fn dependent(&self, route: &RouteKey, view: &RoutingView) -> Dependent {
        let is_leaving = self.is_deleted(route) || view.released.contains_key(route);
        let row = if is_leaving { None } else { self.row(route.kind, &route.key()) };
        let created = row.and_then(|row| row.object().metadata.creation_timestamp);
        Dependent { name: route.member().to_string(), is_leaving, created }
    }

    /// Whether a deleted route of this namespace may still have rules or records.
    #[must_use]
    pub fn has_leaving_routes(&self, namespace: &str) -> bool {
        let Some(view) = self.view() else { return true };
        let prepared =
            view.exposed.iter().filter(|route| route.is_prepared()).map(|route| &route.exposed.route.key);
        prepared.chain(view.released.keys()).any(|key| key.namespace == namespace && self.is_deleted(key))
    }

    /// Counts the dependents of a Tunnel that need not hold it up once routes lead to another Tunnel that asks for its
    /// object: those routes, and the deleted ones.
    #[must_use]
    pub fn former_dependents(&self, tunnel: &Member) -> usize {
        let applies = tunnel.kind.name == TUNNEL_KIND && !tunnel.users.wanted_by.is_empty();
        let view = applies.then(|| self.view()).flatten().unwrap_or_default();
        let is_next = |key: &Key| tunnel.users.wanted_by.contains(&format!("{TUNNEL_KIND} {key}"));
        let moved = view.class_tunnels.iter().filter(|(_, named)| is_next(named)).map(|(key, _)| key);
        let all = view.exposed.iter().map(|one| &one.exposed.route.key).chain(view.released.keys());
        let deleted = all.filter(|key| self.is_deleted(key));
        if moved.clone().next().is_none() {
            return 0;
        }
        let former = BTreeSet::from_iter(moved.chain(deleted).map(|key| key.member().to_string()));
        tunnel.users.dependents.iter().filter(|one| former.contains(*one)).count()
    }

    /// Whether a route uses or may use a tunnel. A route whose tunnel is unknown counts for every tunnel, except
    /// a Tunnel that is unrelated to its class, its status address and its hosts.
    pub(crate) fn may_use(
        &self,
        view: &RoutingView,
        Routed { source: its, exposed }: &Routed,
        source: &TunnelSource,
    ) -> bool {
        let is_unrelated = || {
            let (TunnelSource::Tunnel(key), served) = (source, self.of(source)?) else { return None };
            let (routed, hosts) = (served.rules.routed.as_ref()?, exposed.hosts.as_ref()?);
            Some(
                view.class_tunnels.get(&exposed.route.key) != Some(key)
                    && !exposed.was_served_through(&served.tunnel.as_ref()?.id)
                    && !routed.keys().any(|(host, _)| hosts.contains(host)),
            )
        };
        // Before its rules have been read, the tunnel may keep one.
        let may_keep = self
            .of(source)
            .is_some_and(|served| served.rules.keeps_for_balancers || served.rules.at.is_none());
        let mut balanced = view.balanced.get(source).into_iter().flatten();
        its.as_ref().map_or_else(|| is_unrelated() != Some(true), |its| its == source)
            || may_keep && balanced.any(|host| exposed.named_hosts().any(|name| covers(Some(name), host)))
    }

    /// Whether DNS records may still point to a tunnel and need moving. Their ownership TXT records name that tunnel,
    /// so they stop proving ownership once kflare stops managing it.
    fn may_have_records(&self, served: &ManagedTunnel, view: &RoutingView) -> bool {
        let (Some(tunnel), Some(account)) = (served.ours(), &served.account) else { return false };
        let desired_hosts = self.desired_hosts(view, account).unwrap_or_default();
        let Some(listed) = self.memory.zones.get(account) else { return !view.exposed.is_empty() };
        listed.zones.iter().any(|ZoneInfo { zone, .. }| {
            let seen = self.memory.records.get(&zone.id);
            let may_lead_there = match seen.filter(|seen| seen.at.is_some()) {
                Some(seen) => seen.tunnels.contains(&tunnel.id),
                None => desired_hosts.hosts.keys().any(|host| is_below(host, &zone.name)),
            };
            may_lead_there
                && seen.and_then(|seen| seen.desired_digest)
                    != Some(self.digest(&desired_hosts, account, zone))
        })
    }

    /// The resources that are being deleted and may be waiting for routes.
    pub(crate) fn waiting(&self, cache: &dyn Resources) -> BTreeSet<MemberId> {
        let all = [TUNNEL_KIND, zone_kind()].into_iter().flat_map(|kind| cache.all(kind));
        all.chain(self.default_account()).filter(|member| cache.is_going(member)).collect()
    }

    /// The CloudflareAccount that supplies the default tunnel's token.
    fn default_account(&self) -> Option<MemberId> {
        let DefaultTunnelAccess::Account(name) = &self.settings.config.flags.as_ref()?.access else {
            return None;
        };
        Some(MemberId { kind: account_kind(), key: Key::new("", name) })
    }

    /// The routes or connectors that would break if this resource's Cloudflare object were deleted.
    #[must_use]
    pub fn tenants(&self, member: &MemberId, cache: &dyn Resources) -> Vec<Dependent> {
        if member.kind == zone_kind() {
            return self.tenants_of_zone(member, cache);
        }
        let id = cache.external_id(member.kind, &member.key);
        if member.kind != TUNNEL_KIND || !id.is_some_and(|id| self.is_default_tunnel_id(id, cache)) {
            return Vec::new();
        }
        let Some(view) = self.view() else { return unlisted() };
        let mut tenants = self.routes_through(&TunnelSource::Default, &view);
        // The default connector runs for as long as the flags configure it, and reconnects if its connections are
        // removed.
        let runs = self.settings.config.connector.is_some()
            && !self.of(&TunnelSource::Default).is_some_and(ManagedTunnel::was_never_ours);
        if runs {
            let name = "the connectors of --cloudflare-tunnel-name".to_owned();
            tenants.push(Dependent { name, is_leaving: false, created: None });
        }
        tenants
    }

    /// The routes whose records would be deleted with a zone. When in doubt, a route is included.
    fn tenants_of_zone(&self, zone: &MemberId, cache: &dyn Resources) -> Vec<Dependent> {
        let Some(id) = cache.external_id(zone.kind, &zone.key) else { return Vec::new() };
        let Some(view) = self.view() else { return unlisted() };
        let object = cache.get(zone.kind, &zone.key);
        let name = object.found().and_then(|object| object.spec_str("/name")).map(canonical);
        let name = name.as_deref();
        let zones: BTreeMap<&String, Vec<Zone>> =
            self.memory.zones.keys().map(|account| (account, self.zone_names(account))).collect();
        let is_elsewhere = |one: &Routed, host: &String| {
            let account = one.source.as_ref().and_then(|source| self.of(source)?.account.as_ref());
            let listed = account.and_then(|account| zones.get(account));
            listed.is_some_and(|zones| zone_of(host, zones).is_none_or(|zone| zone.id != id))
        };
        let is_here = |one: &&Routed| {
            let may_be =
                |host: &String| name.is_none_or(|name| is_below(host, name)) && !is_elsewhere(one, host);
            one.exposed.options.as_ref().is_none_or(|options| options.manages_dns)
                && one.exposed.hosts.as_ref().is_none_or(|hosts| hosts.iter().any(may_be))
        };
        let is_served = |one: &&Routed| {
            let served = one.source.as_ref().and_then(|source| self.of(source));
            one.is_prepared() && !served.is_some_and(ManagedTunnel::was_never_ours)
        };
        let exposed = view.exposed.iter().filter(is_served).filter(is_here);
        // A released route counts until the deletion of its records is confirmed.
        let is_below =
            |hosts: &BTreeSet<String>| hosts.iter().any(|host| name.is_none_or(|name| is_below(host, name)));
        let released = view.released.iter().filter(|(_, hosts)| is_below(hosts)).map(|(key, _)| key);
        exposed
            .map(|one| &one.exposed.route.key)
            .chain(released)
            .map(|key| self.dependent(key, &view))
            .collect()
    }
}
