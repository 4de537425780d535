//! Finds the hosts of a zone that several clusters of this owner hold on different tunnels, and reads what `dns::failover`
//! needs to decide where each is served.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::Reason;
use kinds::names::ADOPTION_POLICY;

use crate::dns::{Served, Standby, host_object};
use crate::registry::{Cluster, Registry, Relation};
use crate::routing::dns::desired::{DesiredHost, TunnelName};
use crate::routing::dns::failover::{Connection, HostRules, Move, Site, lack, reason_to_move};
use crate::routing::dns::{LiveRecords, Placement, ZoneScope};
use crate::routing::index::TunnelSource;
use crate::routing::model::{NOT_FOUND, forwards};
use crate::routing::reconcile::step::Flow;
use crate::routing::reconcile::{Answers, Endpoint, peer_tunnels};
use crate::routing::tunnel::dot_segments;
use crate::routing::tunnel::live::{LiveRule, namespace_of};
use crate::routing::tunnel::rules::live_rules;

/// What follows for a zone from the tunnels of its peers.
#[derive(Default)]
pub(super) struct Placements {
    pub(super) hosts: BTreeMap<String, Placement>,
    /// For each host that this cluster goes on serving: the state of its standby.
    pub(super) standbys: BTreeMap<String, Standby>,
    /// For each host that moves: the Event that follows the write.
    pub(super) moves: BTreeMap<String, Standby>,
    /// The tunnels that the decisions depend on.
    pub(super) connections: BTreeMap<String, Connection>,
    /// The IDs of the peers' tunnels that serve hosts.
    pub(super) serving_tunnels: BTreeSet<String>,
    /// Whether the registry still lists hosts that the plans delete.
    pub(super) has_kept_entries: bool,
}

impl Placements {
    /// Whether the zone must be read again soon. A peer registers a change before it writes it, so a reconcile that the registry
    /// has queued may be too early. And only the next reconcile drops an entry that was kept for a deletion.
    pub(super) fn needs_recheck(&self, class: Class) -> bool {
        (class != Class::Drift && !self.connections.is_empty()) || self.has_kept_entries
    }
}

/// The inputs for the hosts of one zone, and what has been read for them so far.
pub(super) struct Placer<'a> {
    pub(super) scope: &'a ZoneScope<'a>,
    pub(super) standing: &'a LiveRecords<'a>,
    pub(super) registry: &'a Registry,
    pub(super) source: &'a TunnelSource,
    pub(super) seen: &'a Answers,
    pub(super) now: Timestamp,
    /// The cluster domain, if hosts belong to namespaces.
    pub(super) tenants_domain: Option<&'a str>,
    pub(super) tunnels: Option<BTreeMap<String, (TunnelName, Connection)>>,
    /// The rules of each tunnel by host.
    pub(super) rules: BTreeMap<String, BTreeMap<String, HostRules>>,
    pub(super) result: Placements,
}

impl<'a> Placer<'a> {
    pub(super) fn place_all(mut self) -> Flow<Placements> {
        let (scope, standing) = (self.scope, self.standing);
        let wanted = scope.desired_hosts.hosts.keys();
        for host in
            BTreeSet::from_iter(wanted.chain(&standing.owned)).into_iter().filter(|host| scope.is_here(host))
        {
            let addresses = standing.zone.addresses(host);
            if standing.zone.route_txts(host).is_empty()
                || addresses.iter().any(|record| record.holder().is_some())
            {
                continue;
            }
            let desired = scope.desired_hosts.hosts.get(host);
            let wanted = match desired {
                Some(DesiredHost::Serve { tunnel, .. }) => Some(&**tunnel),
                Some(DesiredHost::Freeze) => continue,
                Some(DesiredHost::LetGo | DesiredHost::Retain) | None => None,
            };
            let is_owned = standing.owned.contains(host);
            match (addresses.iter().find_map(|record| record.tunnel()), wanted) {
                (Some(at), Some(wanted)) if !self.is_own(&at) => self.place_standby(host, &at, wanted)?,
                (Some(at), Some(wanted)) if is_owned && wanted.id.eq_ignore_ascii_case(&at) => {
                    self.place_served(host, &at, false)?
                }
                (Some(at), None) if is_owned && self.is_own(&at) => self.place_served(host, &at, true)?,
                (None, Some(wanted))
                    if addresses.is_empty()
                        && !is_owned
                        && self.registry.is_listed_by_sibling(host_object(self.registry, host)) =>
                {
                    self.place_missing(host, wanted)?;
                }
                _ => {}
            }
        }
        Ok(self.result)
    }

    fn is_own(&self, tunnel: &str) -> bool {
        self.scope.tunnels.iter().any(|own| own.id.eq_ignore_ascii_case(tunnel))
    }

    /// Decides about a host whose CNAME points at this cluster's tunnel.
    fn place_served(&mut self, host: &str, tunnel: &str, has_given_up: bool) -> Flow<()> {
        let registry = self.registry;
        let own_names = Vec::from_iter(self.scope.tunnels.iter().map(|own| registry.name(&own.id)));
        let mut peers = Vec::from_iter(
            registry.peers_at_host(host_object(registry, host)).filter(|(_, name)| !own_names.contains(name)),
        );
        peers.sort_by_key(|(peer, _)| std::cmp::Reverse(peer.seniority()));
        // A peer that shares this tunnel goes on serving the host.
        let is_shared = registry
            .peers_at_host(host_object(registry, host))
            .any(|(_, name)| name == registry.name(tunnel));
        for (peer, name) in peers {
            let Some(theirs) = self.tunnel_of(peer, name)? else { continue };
            let serving = Site { has_given_up: has_given_up && !is_shared, ..self.own_site(host, tunnel)? };
            let standby = self.site(host, &theirs.id, Some(peer))?;
            if let Some(why) = reason_to_move(&serving, &standby, false).filter(|why| why.is_handover()) {
                let text = format!(
                    "has moved to tunnel {:?} of cluster {}, because {}",
                    theirs.name,
                    peer.name,
                    why.cause()
                );
                self.result.moves.insert(host.to_owned(), Standby::new(Reason::HostMoved, text));
                let state = self.as_standby(&served_by(peer, &theirs), &standby, &serving);
                self.result.hosts.insert(host.to_owned(), Placement::Give(theirs, state));
                self.result.standbys.remove(host);
                return Ok(());
            }
            let state = readiness(
                &format!("is served by this cluster; its standby, cluster {},", peer.name),
                &serving,
                &standby,
            );
            let known = self.result.standbys.entry(host.to_owned()).or_insert_with(|| state.clone());
            if known.reason != Reason::StandbyReady {
                *known = state;
            }
        }
        Ok(())
    }

    /// Decides about a host that this cluster wants on its own tunnel, and whose CNAME points at another.
    fn place_standby(&mut self, host: &str, tunnel: &str, own: &TunnelName) -> Flow<()> {
        let (registry, object) = (self.registry, host_object(self.registry, host));
        let users = registry.peers().filter(|peer| registry.has_tunnel(peer, tunnel));
        let peer =
            users.max_by_key(|peer| (peer.manages(object), registry.may_be_serving(peer), peer.seniority()));
        let was_of_peer = registry.own_entries_for(registry.peer_tunnel(tunnel)).next().is_some();
        if peer.is_none() && !was_of_peer {
            return Ok(());
        }
        self.result.serving_tunnels.insert(tunnel.to_owned());
        let (serving, standby) = (self.site(host, tunnel, peer)?, self.own_site(host, &own.id)?);
        // Without the registry, only the tunnels can be trusted.
        let is_trusted = registry.read_error().is_none() && registry.loss().is_none();
        let serving = match is_trusted {
            true => serving,
            false => Site { priority: i32::MAX, has_given_up: false, is_replaced: false, ..serving },
        };
        if let Some(why) = reason_to_move(&serving, &standby, registry.identity.fails_over) {
            self.take(host, why);
            return Ok(());
        }
        let name = self.tunnels()?.get(tunnel).map_or(tunnel, |(listed, _)| &listed.name).to_owned();
        let cluster =
            peer.map_or_else(|| "a forgotten cluster".to_owned(), |peer| format!("cluster {}", peer.name));
        let state = self.as_standby(&format!("{cluster} through tunnel {name:?}"), &serving, &standby);
        self.result.hosts.insert(host.to_owned(), Placement::Elsewhere(state));
        Ok(())
    }

    /// Decides about a peer's host whose CNAME was deleted. A standby that is not ready leaves the repair to a peer that can
    /// serve the host, because the host would not move back by itself.
    fn place_missing(&mut self, host: &str, own: &TunnelName) -> Flow<()> {
        let registry = self.registry;
        for (peer, name) in registry.peers_at_host(host_object(registry, host)) {
            let Some(theirs) = self.tunnel_of(peer, name)? else { continue };
            let (serving, standby) =
                (self.site(host, &theirs.id, Some(peer))?, self.own_site(host, &own.id)?);
            if lack(&serving, &standby).is_some() {
                let state = self.as_standby(&served_by(peer, &theirs), &serving, &standby);
                self.result.hosts.insert(host.to_owned(), Placement::Elsewhere(state));
                return Ok(());
            }
        }
        self.take(host, Move::TunnelDeleted);
        Ok(())
    }

    /// Returns the peer's tunnel with this [`Entry::name`](crate::registry::Entry::name), unless it is deleted.
    fn tunnel_of(&mut self, peer: &Cluster, name: u32) -> Flow<Option<TunnelName>> {
        let registry = self.registry;
        let mut tunnels = self.tunnels()?.values().map(|(tunnel, _)| tunnel);
        Ok(tunnels.find(|it| registry.name(&it.id) == name && registry.has_tunnel(peer, &it.id)).cloned())
    }

    fn take(&mut self, host: &str, why: Move) {
        let text = format!("has moved to this cluster's tunnel, because {}", why.cause());
        self.result.moves.insert(host.to_owned(), Standby::new(Reason::HostMoved, text));
        self.result.hosts.insert(host.to_owned(), Placement::Take);
    }

    fn as_standby(&self, served_by: &str, serving: &Site, standby: &Site) -> Standby {
        let is_down = if serving.connection < Connection::Up { ", which is down" } else { "" };
        let mut state = readiness(
            &format!("is served by {served_by}{is_down}; this cluster, its standby,"),
            serving,
            standby,
        );
        state.served = if serving.connection < Connection::Up {
            Served::Nowhere(Reason::TunnelDown)
        } else if serving.rules.served.is_empty() || !serving.rules.failing.is_empty() {
            Served::Nowhere(Reason::BackendUnavailable)
        } else {
            Served::Elsewhere
        };
        if serving.adopts && standby.adopts && serving.priority == standby.priority {
            state.text += &format!(
                "; both routes have annotation {ADOPTION_POLICY}, so remove it there to move the host"
            );
        } else if serving.connection < Connection::Up && !self.registry.identity.fails_over {
            state.text += "; to move the host, set --failover or a higher --cluster-priority here, or forget that cluster";
        }
        state
    }

    fn own_site(&mut self, host: &str, tunnel: &str) -> Flow<Site> {
        let adopts = matches!(
            self.scope.desired_hosts.hosts.get(host),
            Some(DesiredHost::Serve { adopter: Some(_), .. })
        );
        let site = self.site(host, tunnel, None)?;
        Ok(Site { adopts, is_replaced: false, ..site })
    }

    /// Describes a peer's tunnel. Without a `peer`, it is that of a forgotten one, which counts as an equal.
    fn site(&mut self, host: &str, tunnel: &str, peer: Option<&Cluster>) -> Flow<Site> {
        let (registry, tunnel) = (self.registry, &tunnel.to_ascii_lowercase());
        let connection = match self.tunnels()?.get(tunnel).map(|(_, connection)| *connection) {
            Some(connection) => connection,
            None if self.seen.is_deleted(self.source, tunnel)? => Connection::Deleted,
            None => Connection::Down,
        };
        self.result.connections.insert(tunnel.clone(), connection);
        if connection != Connection::Deleted && !self.rules.contains_key(tunnel) {
            self.rules.insert(tunnel.clone(), self.read_rules(tunnel)?);
        }
        // A cluster for which a full zone has no record cannot ask whether a peer runs, so it goes by the tunnel.
        let is_unseen = registry.is_full && registry.own().is_none();
        // An older release would take the host back, so no priority counts against it.
        let priority =
            peer.and_then(|peer| peer.header).map_or(registry.identity.priority, |header| header.priority);
        Ok(Site {
            connection,
            rules: self.rules.get(tunnel).and_then(|rules| rules.get(host)).cloned().unwrap_or_default(),
            priority,
            adopts: peer.is_some_and(|peer| peer.holds(registry.adoption(host))),
            has_given_up: peer
                .is_some_and(|peer| !peer.manages(host_object(registry, host)) && !registry.is_silent(peer)),
            is_replaced: peer.is_none_or(|peer| {
                !registry.is_alive(peer)
                    || registry.relation(peer) == Relation::Predecessor
                    || (is_unseen && connection == Connection::LongDown)
            }),
        })
    }

    fn tunnels(&mut self) -> Flow<&BTreeMap<String, (TunnelName, Connection)>> {
        let tunnels = match self.tunnels.take() {
            Some(tunnels) => tunnels,
            None => peer_tunnels::list(self.source, self.now, self.seen)?,
        };
        Ok(self.tunnels.insert(tunnels))
    }

    fn read_rules(&self, tunnel: &str) -> Flow<BTreeMap<String, HostRules>> {
        let registry = self.registry;
        let answer = self.seen.get(
            self.source,
            Endpoint::Configuration(tunnel.to_owned()),
            "read the rules of a tunnel",
        )?;
        let mut by_host: BTreeMap<String, HostRules> = BTreeMap::new();
        for rule in answer.iter().flat_map(|answer| live_rules(&answer["config"])).map(LiveRule::read) {
            let is_guard = dot_segments::is_guard(&rule) || rule.service == NOT_FOUND;
            let Some(host) = rule.host.filter(|_| !is_guard) else { continue };
            let (rules, path) =
                (by_host.entry(host.to_owned()).or_default(), rule.path.unwrap_or_default().to_owned());
            let login = registry.login(tunnel, rule.host, rule.path);
            if rule.has_check()
                || (!forwards(rule.service) && registry.clusters.iter().any(|it| it.holds(login)))
            {
                rules.protected.insert(path.clone());
            }
            if forwards(rule.service) && !registry.lacks_backend(registry.rule(tunnel, rule.host, rule.path))
            {
                rules.served.insert(path);
            } else {
                rules.failing.insert(path);
            }
            if let Some(domain) = self.tenants_domain {
                rules
                    .namespaces
                    .get_or_insert_default()
                    .extend(namespace_of(rule.service, domain).map(str::to_owned));
            }
        }
        Ok(by_host)
    }
}

fn served_by(peer: &Cluster, tunnel: &TunnelName) -> String {
    format!("cluster {} through tunnel {:?}", peer.name, tunnel.name)
}

fn readiness(subject: &str, serving: &Site, standby: &Site) -> Standby {
    match lack(serving, standby) {
        None => Standby::new(Reason::StandbyReady, format!("{subject} is ready")),
        Some(lack) => {
            Standby::new(Reason::StandbyNotReady, format!("{subject} is not ready, because {lack}"))
        }
    }
}
