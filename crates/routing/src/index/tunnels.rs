//! Tracks the tunnels that serve routes: the default tunnel and the Tunnels that classes
//! reference.
//!
//! The set is derived from the watch caches. Each tunnel has its own state in a [`ManagedTunnel`].

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::token::Secret;
use kinds::Key;
use kinds::names::routing::TUNNEL_KIND;
use model::resources::{Resources, account_kind};
use model::{Claim, Lookup, MemberId, Projection};

use super::cached_tunnel::CachedTunnel;
use super::gateway_api::GatewayApi;
use super::last_sync::{Declared, LastRulesSync, OwnedTunnel, TunnelOwnership};
use super::tunnel_source::TunnelSource;
use super::{CachedToken, Index};
use crate::dns::desired::TunnelName;
use crate::types::{ANY_ROUTES, CLASS, CLASSES, DefaultTunnel, DefaultTunnelAccess, Moment, Notice, Wakes};

/// The state of a tunnel that serves routes.
#[derive(Debug, Default)]
pub struct ManagedTunnel {
    /// The Cloudflare account ID, or `None` while it cannot be resolved.
    pub(crate) account: Option<String>,
    /// The tunnel's ID and name, or `None` until it is found or created.
    pub(crate) tunnel: Option<TunnelName>,
    /// When this process created the default tunnel.
    pub(crate) created: Option<Moment>,
    /// The warning for routes: the default tunnel has another name than the flags, or a previous one has private routes.
    pub(crate) warning: Option<String>,
    /// Why the tunnel does not exist, or why no API call can be made for it.
    pub(crate) failure: Option<Notice>,
    /// The Tunnel or CloudflareAccount has no condition yet. Until it has one, `failure` is not reported to routes.
    pub(crate) is_awaited: bool,
    /// The IDs of deleted Cloudflare tunnels with the same name.
    pub(crate) deleted_tunnels: BTreeSet<String>,
    pub(crate) taken: TunnelOwnership,
    /// The change counter when the routes were last found to lack hosts of the tunnel.
    pub(super) refused_at: u64,
    /// The IDs of the other clusters that have used the tunnel while kflare waited for it, including forgotten ones.
    pub(crate) other_users: BTreeSet<String>,
    /// The change counter when kflare took ownership. Earlier record reconciles did not include this tunnel's hosts.
    pub(crate) since: u64,
    pub rules: LastRulesSync,
    /// Set in the first tunnel of an account.
    pub(super) declared: RefCell<Option<Declared>>,
    /// Whether the last or running rules reconcile may retain rules for a held route or a handover.
    pub(crate) may_hold: bool,
    pub(crate) token: Option<CachedToken>,
    /// The warning for the tunnel's routes while its connector has no available Pod, or is behind its configuration.
    pub(crate) connector: Option<Notice>,
    /// Whether the connector has an available Pod. `None` until it has been read.
    pub(crate) is_connector_available: Option<bool>,
    /// Whether the caches suggest that kflare may already own the tunnel.
    pub(crate) may_be_ours: bool,
    /// Whether the flags or a class reference the tunnel. If not, it is released once its rules and records are
    /// removed.
    pub(crate) is_named: bool,
    /// Whether the Tunnel resource is being deleted.
    pub(crate) is_going: bool,
}

impl ManagedTunnel {
    /// The tunnel, if kflare owns its entire configuration.
    pub(crate) fn ours(&self) -> Option<&TunnelName> {
        self.tunnel.as_ref().filter(|_| matches!(self.taken, TunnelOwnership::Yes(_)))
    }

    /// Whether kflare owns the tunnel and an earlier process took that ownership.
    pub(crate) fn is_inherited(&self) -> bool {
        self.ours().is_some() && self.since == 0
    }

    /// The warning that explains to routes why nothing is written to this tunnel.
    pub(crate) fn blocking_notice(&self) -> Option<Notice> {
        match &self.taken {
            TunnelOwnership::No(why) => Some(why.clone()),
            TunnelOwnership::Held(holder) => Some(Notice::TunnelHeld(holder.clone())),
            TunnelOwnership::Unknown
            | TunnelOwnership::Asked { .. }
            | TunnelOwnership::Proven
            | TunnelOwnership::Yes(_)
            | TunnelOwnership::Useless => self.failure.clone().filter(|_| !self.is_awaited),
        }
    }

    /// Whether kflare leaves the tunnel alone because it has hosts that no route names.
    pub(crate) const fn lacks_routes(&self) -> bool {
        matches!(self.taken, TunnelOwnership::No(Notice::TunnelInUse { .. }))
    }

    /// Whether that was decided before the change `since`, which may have added the routes.
    pub(crate) const fn may_have_got_routes(&self, since: u64) -> bool {
        self.lacks_routes() && self.refused_at < since
    }

    /// Whether routing has no rules or records to clean up here, because it does not own the
    /// tunnel.
    pub(crate) fn was_never_ours(&self) -> bool {
        match &self.taken {
            TunnelOwnership::No(_) | TunnelOwnership::Held(_) | TunnelOwnership::Useless => true,
            TunnelOwnership::Unknown => self.tunnel.is_none() && !self.may_be_ours,
            TunnelOwnership::Asked { .. } | TunnelOwnership::Proven | TunnelOwnership::Yes(_) => false,
        }
    }

    /// Switches to another Cloudflare tunnel, and resets the ownership, token and rule state.
    pub(crate) fn replace(&mut self, tunnel: Option<TunnelName>, recorded: Option<&str>) {
        let owned = tunnel.as_ref().and_then(|tunnel| OwnedTunnel::recorded(recorded, &tunnel.id));
        self.taken = owned.map_or(TunnelOwnership::Unknown, TunnelOwnership::Yes);
        (self.token, self.rules) = (None, LastRulesSync::default());
        self.other_users.clear();
        self.tunnel = tunnel;
    }

    /// Updates the state from the caches. Returns whether the tunnel needs a reconcile.
    fn learn(&mut self, facts: CachedTunnel) -> bool {
        let failure = facts.failure.map(|why| Notice::NotWritten(format!("nothing is written: {why}")));
        let is_news =
            (&self.account, &self.failure, self.is_awaited) != (&facts.account, &failure, facts.is_awaited);
        (self.account, self.failure, self.is_awaited) = (facts.account, failure, facts.is_awaited);
        let is_stripped = self.may_be_ours && facts.recorded.is_none();
        self.may_be_ours = facts.recorded.is_some();
        let recorded = facts.recorded.as_deref();
        if self.tunnel != facts.tunnel {
            self.replace(facts.tunnel, recorded);
            return true;
        }
        if let Some(owned) =
            self.tunnel.as_ref().and_then(|tunnel| OwnedTunnel::recorded(recorded, &tunnel.id))
            && !matches!(self.taken, TunnelOwnership::Yes(_) | TunnelOwnership::Held(_))
        {
            self.taken = TunnelOwnership::Yes(owned);
            return true;
        }
        is_news || is_stripped
    }
}

impl Index {
    /// Recomputes the set of managed tunnels from the caches, and queues the reconciles that a change affects.
    pub fn survey(&mut self, cache: &dyn Resources, wakes: &mut Wakes) {
        self.watched.cached_tunnels.clear();
        self.survey_with_known(cache, wakes);
    }

    /// Like [`Self::survey`], after a change to one Tunnel. The others are not parsed again.
    pub fn tunnel_changed(&mut self, key: &Key, cache: &dyn Resources, wakes: &mut Wakes) {
        self.watched.cached_tunnels.remove(key);
        self.survey_with_known(cache, wakes);
    }

    fn survey_with_known(&mut self, cache: &dyn Resources, wakes: &mut Wakes) {
        if !self.is_synced() {
            return;
        }
        let mut woken = self.refresh_default_tunnel(cache);
        let has_kinds = cache.has_kinds();
        self.load_applications(cache);
        self.load_custom_hostnames(cache);
        self.refresh_parameters(cache, wakes);
        self.refresh_publishers(cache, wakes);
        self.refresh_network_grants(cache, wakes);
        if !has_kinds || !cache.is_ready_for(TUNNEL_KIND) {
            self.watched.leads = (!has_kinds).then(BTreeMap::new);
            woken.iter().for_each(|source| self.wake_tunnel(source, wakes));
            return;
        }
        let named = self.watched.topology.tunnels();
        let (mut leads, mut served) = (BTreeMap::new(), BTreeSet::from([TunnelSource::Default]));
        let mut default_tunnel = BTreeSet::new();
        for MemberId { key, .. } in cache.all(TUNNEL_KIND) {
            let known = self.watched.cached_tunnels.entry(key.clone());
            let Some(facts) = known.or_insert_with(|| CachedTunnel::read(cache, &key)).clone() else {
                continue;
            };
            let is_named = named.contains(&key);
            if self.is_of_flags(&facts) {
                default_tunnel.insert(key.clone());
                leads.extend(is_named.then_some((key, TunnelSource::Default)));
                continue;
            }
            let is_recorded = facts.recorded.is_some()
                && facts.recorded.as_ref() == facts.tunnel.as_ref().map(|tunnel| &tunnel.id);
            if !is_named && !is_recorded {
                continue;
            }
            let source = TunnelSource::Tunnel(key.clone());
            let is_new = !self.memory.served.contains_key(&source);
            let index = self.memory.served.entry(source.clone()).or_default();
            let was_named = std::mem::replace(&mut index.is_named, is_named);
            let was_going = std::mem::replace(&mut index.is_going, facts.is_going);
            if index.learn(facts) || is_new || (was_named, was_going) != (is_named, index.is_going) {
                woken.insert(source.clone());
            }
            leads.insert(key, source.clone());
            served.insert(source);
        }
        if !self.watched.default_tunnel.is_subset(&default_tunnel) {
            // Deleting a Tunnel resource may have deleted the default tunnel, which must then be recreated.
            woken.insert(TunnelSource::Default);
        }
        self.watched.default_tunnel = default_tunnel;
        if self.settings.config.connector.is_some() {
            self.memory.requests.refresh(&self.watched.default_tunnel, cache, wakes);
        }
        let before = self.memory.served.len();
        served.extend(self.previous_without_resource(&served));
        self.memory.served.retain(|source, _| served.contains(source));
        let is_news = before != self.memory.served.len()
            || self.watched.leads.as_ref() != Some(&leads)
            || !woken.is_empty();
        self.watched.leads = Some(leads);
        woken.iter().for_each(|source| self.wake_tunnel(source, wakes));
        if is_news {
            self.wake_retaining_tunnels(wakes);
            self.wake_every_route(wakes);
        }
    }

    /// Tells the topology which Tunnels and CloudflareAccounts exist.
    fn refresh_parameters(&mut self, cache: &dyn Resources, wakes: &mut Wakes) {
        let all = [TUNNEL_KIND, account_kind()].into_iter().flat_map(|kind| cache.all(kind));
        let all = all.filter_map(|one| Some((one.kind, cache.get(one.kind, &one.key).found()?.clone())));
        if self.watched.gateway_api == GatewayApi::On
            && self.is_ready_to_reconcile(cache)
            && self.watched.topology.set_parameters(all)
        {
            self.wake_gateways(wakes);
        }
    }

    /// Updates the default tunnel's account from the flags or a CloudflareAccount. Its reconcile finds the tunnel
    /// itself.
    fn refresh_default_tunnel(&mut self, cache: &dyn Resources) -> BTreeSet<TunnelSource> {
        let Some(flags) = &self.settings.config.flags else { return BTreeSet::new() };
        let (account, failure) = match &flags.access {
            DefaultTunnelAccess::Given { account, .. } => (Some(account.clone()), None),
            DefaultTunnelAccess::Account(name) => match cache.account_id(account_kind(), &Key::new("", name))
            {
                Ok(account) => (Some(account), None),
                Err(why) => (None, Some(Notice::NotWritten(format!("nothing is written: {why}")))),
            },
            DefaultTunnelAccess::Unsaid => (None, None),
        };
        let is_new = !self.memory.served.contains_key(&TunnelSource::Default);
        let served = self.memory.served.entry(TunnelSource::Default).or_default();
        // The ownership annotation is on the Lease, which only the tunnel's reconcile reads.
        (served.is_named, served.may_be_ours) = (true, !matches!(flags.access, DefaultTunnelAccess::Unsaid));
        // Keep an error from the last reconcile until the next one.
        let is_awaited = is_awaited(cache, &flags.access);
        let is_reported = (failure.is_none() || served.failure == failure) && served.is_awaited == is_awaited;
        served.is_awaited = is_awaited;
        if !is_new && served.account == account && is_reported {
            return BTreeSet::new();
        }
        if served.account != account && served.tunnel.is_some() {
            served.replace(None, None);
        }
        (served.account, served.failure) = (account, failure);
        if served.tunnel.is_none() {
            // The default tunnel's reconcile finds them again if they are in its account.
            self.memory.served.retain(|source, _| !matches!(source, TunnelSource::Previous(_)));
        }
        BTreeSet::from([TunnelSource::Default])
    }

    /// Whether a Tunnel resource refers to the default tunnel. Until the default tunnel's ID is known, a matching name
    /// is enough, because two reconcilers for one tunnel would overwrite each other's rules.
    fn is_of_flags(&self, facts: &CachedTunnel) -> bool {
        let (Some(flags), Some(served)) =
            (&self.settings.config.flags, self.memory.served.get(&TunnelSource::Default))
        else {
            return false;
        };
        match &served.tunnel {
            Some(tunnel) => facts.tunnel.as_ref().is_some_and(|one| one.id == tunnel.id),
            None => {
                let is_elsewhere =
                    served.account.is_some() && facts.account.is_some() && served.account != facts.account;
                !is_elsewhere && facts.name == flags.name
            }
        }
    }

    /// The source of the tunnel with this ID.
    #[must_use]
    pub fn source_of(&self, tunnel: &str) -> Option<&TunnelSource> {
        let is_it = |served: &ManagedTunnel| served.tunnel.as_ref().is_some_and(|one| one.id == tunnel);
        self.memory.served.iter().find(|(_, served)| is_it(served)).map(|(source, _)| source)
    }

    /// The state of a managed tunnel.
    pub fn of(&self, source: &TunnelSource) -> Option<&ManagedTunnel> {
        self.memory.served.get(source)
    }

    /// The managed tunnels in an account.
    pub(crate) fn within<'k>(
        &'k self,
        account: &'k str,
    ) -> impl Iterator<Item = (&'k TunnelSource, &'k ManagedTunnel)> {
        self.memory.served.iter().filter(move |(_, served)| served.account.as_deref() == Some(account))
    }

    /// If routes use the tunnel with this ID, returns a message that says so.
    #[must_use]
    pub fn user_of(&self, tunnel: &str, cache: &dyn Resources) -> Lookup<String> {
        let default_tunnel = |name: &str| {
            Lookup::Found(format!("{ANY_ROUTES} use tunnel {name}, which is the default tunnel"))
        };
        match (self.source_of(tunnel), &self.settings.config.flags) {
            (Some(TunnelSource::Tunnel(key)), _) => {
                Lookup::Found(format!("{ANY_ROUTES} use Tunnel {key}, which an {CLASS} references"))
            }
            (Some(TunnelSource::Default), Some(flags)) => default_tunnel(&flags.name),
            (Some(TunnelSource::Previous(_)), _) => {
                Lookup::Found(format!("{ANY_ROUTES} are still moving from it to the new default tunnel"))
            }
            (None, Some(flags)) if self.is_claimed_by_name(tunnel, &flags.name, cache) => {
                default_tunnel(&flags.name)
            }
            // The Tunnels that classes reference are unknown until the caches are synced.
            (None, _) if self.watched.leads.is_none() && cache.has_kinds() => {
                Lookup::Unknown(format!("the {CLASSES} have not been listed yet"))
            }
            (Some(TunnelSource::Default) | None, _) => Lookup::Missing,
        }
    }

    /// Whether this ID is, or may be, the default tunnel's.
    pub(crate) fn is_default_tunnel_id(&self, tunnel: &str, cache: &dyn Resources) -> bool {
        let is_named = |flags: &DefaultTunnel| self.is_claimed_by_name(tunnel, &flags.name, cache);
        self.source_of(tunnel) == Some(&TunnelSource::Default)
            || self.settings.config.flags.as_ref().is_some_and(is_named)
    }

    /// Whether the default tunnel's ID is still unknown and a Tunnel with its name has this ID. Tunnels known to be in
    /// another account do not count.
    fn is_claimed_by_name(&self, tunnel: &str, name: &str, cache: &dyn Resources) -> bool {
        let account = self.of(&TunnelSource::Default).and_then(|served| served.account.as_ref());
        let is_named = |claim: Claim| {
            let of_claim = cache.get(TUNNEL_KIND, &claim.member.key);
            let Some(object) = of_claim.found() else { return false };
            let elsewhere = cache.account_id(TUNNEL_KIND, &claim.member.key).ok();
            let is_elsewhere = account.is_some() && elsewhere.is_some() && account != elsewhere.as_ref();
            object.spec_str("/name") == Some(name) && !is_elsewhere
        };
        let is_known = self.of(&TunnelSource::Default).is_some_and(|served| served.tunnel.is_some());
        !is_known && cache.claims(TUNNEL_KIND, &[tunnel]).into_values().flatten().any(is_named)
    }

    /// Queues a tunnel. Its reconcile in turn queues its zones, rules and connector.
    pub(crate) fn wake_tunnel(&self, source: &TunnelSource, wakes: &mut Wakes) {
        let place = match (source, &self.settings.config.flags) {
            (TunnelSource::Tunnel(key), _) => key.clone(),
            (TunnelSource::Previous(id), _) => TunnelSource::place_of_previous(id),
            (TunnelSource::Default, Some(flags)) => Key::new("", flags.name.clone()),
            (TunnelSource::Default, None) => return,
        };
        wakes.push(Projection::Tunnel.member(place));
    }

    /// Queues the reconcile that recreates a tunnel which is missing in Cloudflare.
    pub fn tunnel_is_missing(&self, source: &TunnelSource, wakes: &mut Wakes) {
        match source {
            TunnelSource::Default | TunnelSource::Previous(_) => self.wake_tunnel(source, wakes),
            TunnelSource::Tunnel(key) => wakes.push(MemberId { kind: TUNNEL_KIND, key: key.clone() }),
        }
    }

    /// Queues the tunnels and zones that use an account's token, so that failures are retried with the new token.
    pub fn token_changed(&mut self, account: &MemberId, cache: &dyn Resources, wakes: &mut Wakes) {
        let uses = |source: &TunnelSource| match (
            source,
            self.settings.config.flags.as_ref().map(|flags| &flags.access),
        ) {
            (TunnelSource::Default | TunnelSource::Previous(_), Some(DefaultTunnelAccess::Account(name))) => {
                account.key == Key::new("", name.clone())
            }
            (TunnelSource::Default | TunnelSource::Previous(_), _) => false,
            (TunnelSource::Tunnel(key), _) => {
                let tunnel = MemberId { kind: TUNNEL_KIND, key: key.clone() };
                cache.references(&tunnel).contains(&(account.kind, account.key.clone()))
            }
        };
        let sources: Vec<TunnelSource> =
            self.memory.served.keys().filter(|source| uses(source)).cloned().collect();
        sources.iter().for_each(|source| self.retry_with_new_token(source, wakes));
    }

    /// Replaces the token that was given as a flag. Returns false if there is none, or if it is the same.
    pub fn replace_default_token(&mut self, new: Secret, wakes: &mut Wakes) -> bool {
        match Arc::make_mut(&mut self.settings.config).flags.as_mut().map(|flags| &mut flags.access) {
            Some(DefaultTunnelAccess::Given { token, .. }) if token.fingerprint() != new.fingerprint() => {
                *token = new
            }
            _ => return false,
        }
        self.retry_with_new_token(&TunnelSource::Default, wakes);
        true
    }

    fn retry_with_new_token(&mut self, source: &TunnelSource, wakes: &mut Wakes) {
        if let Some(served) = self.memory.served.get_mut(source) {
            served.token = None;
        }
        self.wake_tunnel(source, wakes);
        if let Some(account) = self.of(source).and_then(|served| served.account.clone()) {
            if self.memory.unlisted.contains_key(&account) {
                self.wake_zones(&account, wakes);
            }
            self.wake_records(&account, wakes);
        }
    }
}

/// Whether the default tunnel uses a CloudflareAccount that has not been reconciled yet.
fn is_awaited(cache: &dyn Resources, access: &DefaultTunnelAccess) -> bool {
    let DefaultTunnelAccess::Account(name) = access else { return false };
    cache
        .get(account_kind(), &Key::new("", name.clone()))
        .found()
        .is_some_and(|one| one.condition().is_none())
}
