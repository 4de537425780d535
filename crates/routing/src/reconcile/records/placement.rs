//! Finds the hosts of a zone that several clusters of this owner hold on different tunnels, and reads what `failover`
//! needs to decide where each is served.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::Reason;
use model::dns::{Served, Standby, host_object};
use model::failover::{
    Connection, FailoverRule, Lack, Move, Notes, Rules, Site, Tunnel, Withdrawal, lack, not_ready, readiness,
    reason_to_move, standby_state, withdrawal,
};
use model::registry::{Cluster, Expiry, Query, Registry, Situation};

use crate::dns::desired::{DesiredHost, TunnelName};
use crate::dns::{LiveRecords, Placement, ZoneScope};
use crate::index::TunnelSource;
use crate::reconcile::step::Flow;
use crate::reconcile::{Answers, Endpoint, peer_tunnels};
use crate::tunnel::live::namespace_of;

/// What follows for a zone from the tunnels of its peers.
#[derive(Default)]
pub(super) struct Placements {
    pub(super) hosts: BTreeMap<String, Placement>,
    /// The state of the standby, for each host that this cluster goes on serving, or that its routes could not take.
    pub(super) standbys: BTreeMap<String, Standby>,
    /// The number of hosts that this cluster serves although a peer with a higher priority holds them.
    pub(super) on_standby: usize,
    /// For each host that a peer serves for a single namespace: that namespace.
    pub(super) sole_namespaces: BTreeMap<String, String>,
    /// For each host that moves: the Event that follows the write.
    pub(super) moves: BTreeMap<String, Standby>,
    /// The tunnels that the decisions depend on.
    pub(super) connections: BTreeMap<String, Connection>,
    /// The objects to register: the peers' tunnels that serve hosts with their unwritten logins, the hosts that this cluster
    /// could not take, and the Services without which it took others.
    pub(super) notes: BTreeSet<u64>,
    /// What becomes of the hosts on this cluster's tunnels that it has given up, and that no standby takes now.
    pub(super) withdrawals: BTreeMap<String, Withdrawal>,
    /// Those of the hosts that are leaving which stay in DNS for a peer.
    pub(super) kept: BTreeSet<String>,
    /// The Warning for each host that a peer may delete, because this cluster could not register it.
    pub(super) unregistered: BTreeMap<String, Standby>,
    /// Whether the registry still lists hosts that the plans delete.
    pub(super) has_kept_entries: bool,
}

impl Placements {
    /// Notes that this cluster is a standby for a host, and could not take it because of a conflict.
    pub(super) fn add_conflict(&mut self, registry: &Registry, host: &str, served: Served) {
        let state = not_ready("is served by another cluster; this cluster, its standby,", Lack::UsableRoute);
        self.standbys.insert(host.to_owned(), Standby { served, ..state });
        self.notes.insert(registry.held_host(host));
    }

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
    pub(super) rules: BTreeMap<String, BTreeMap<String, Rules>>,
    pub(super) result: Placements,
}

impl<'a> Placer<'a> {
    /// Places all hosts, and finds out which of the `leaving` ones are kept.
    pub(super) fn place_all(mut self, leaving: &BTreeSet<String>) -> Flow<Placements> {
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
            let at = addresses.iter().find_map(|record| record.tunnel());
            let wanted = match scope.desired_hosts.hosts.get(host) {
                Some(DesiredHost::Serve { tunnel, .. }) => Some(&**tunnel),
                Some(DesiredHost::Freeze) if scope.desired_hosts.handed_over.contains(host) => continue,
                Some(DesiredHost::Freeze) => self.tunnel_of_held(host, at.as_deref()),
                Some(DesiredHost::LetGo | DesiredHost::Retain) | None => None,
            };
            let is_owned = standing.owned.contains(host);
            match (at.as_deref(), wanted) {
                (Some(at), Some(wanted)) if !self.is_own(at) => self.place_standby(host, at, wanted)?,
                (Some(at), Some(wanted)) if is_owned && wanted.id.eq_ignore_ascii_case(at) => {
                    self.place_served(host, at, false)?
                }
                (Some(at), None) if is_owned && self.is_own(at) => self.place_served(host, at, true)?,
                (None, Some(wanted))
                    if addresses.is_empty()
                        && !is_owned
                        && !self.is_held(host)
                        && self.registry.is_listed_by_sibling(host_object(self.registry, host)) =>
                {
                    self.place_missing(host, wanted)?;
                }
                _ => {}
            }
            let is_served_here = match self.result.hosts.get(host) {
                Some(placement) => matches!(placement, Placement::Take),
                None => at.is_some_and(|at| self.is_own(&at)),
            };
            if is_served_here
                && self.registry.peers().next().is_some()
                && let Some(own) = wanted
                && self.registry.is_outranked_at(host_object(self.registry, host), &own.id)
            {
                self.result.on_standby += 1;
            }
        }
        self.result.kept = leaving.iter().filter(|host| self.is_kept(host)).cloned().collect();
        Ok(self.result)
    }

    /// Whether the host's records must stay as they are, as for a paused or invalid route.
    fn is_held(&self, host: &str) -> bool {
        self.scope.desired_hosts.hosts.get(host) == Some(&DesiredHost::Freeze)
    }

    /// A held route may not say which tunnel it uses, so this goes by the CNAME, which points `at` one, and by the registry.
    fn tunnel_of_held(&self, host: &str, at: Option<&str>) -> Option<&'a TunnelName> {
        let (registry, tunnels) = (self.registry, self.scope.tunnels);
        let is_registered = |tunnel: &&TunnelName| {
            registry
                .own_entries_for(host_object(registry, host))
                .any(|entry| entry.name == registry.name(&tunnel.id))
        };
        let serving = tunnels.iter().find(|tunnel| at.is_some_and(|at| tunnel.id.eq_ignore_ascii_case(at)));
        serving.or_else(|| tunnels.iter().find(is_registered)).or(tunnels.first())
    }

    fn is_kept(&self, host: &str) -> bool {
        let desired = self.scope.desired_hosts.hosts.get(host);
        !matches!(desired, Some(DesiredHost::Serve { .. } | DesiredHost::Freeze))
            && self.result.withdrawals.get(host) != Some(&Withdrawal::Delete)
            && self.standing.zone.addresses(host).iter().any(|record| record.tunnel().is_some())
            && self.registry.peers_at_host(host_object(self.registry, host)).next().is_some()
    }

    fn is_own(&self, tunnel: &str) -> bool {
        self.scope.tunnels.iter().any(|own| own.id.eq_ignore_ascii_case(tunnel))
    }

    /// Decides about a host whose CNAME points at this cluster's tunnel.
    fn place_served(&mut self, host: &str, tunnel: &str, has_given_up: bool) -> Flow<()> {
        let registry = self.registry;
        if registry.peers().next().is_none() {
            return Ok(());
        }
        // A standby whose route has never been usable does not hold the host.
        let held = registry.held_host(host);
        if let Some(peer) = registry.peers().find(|peer| peer.holds(held) && registry.may_be_serving(peer)) {
            let state = not_ready(&self.subject_for(peer), Lack::UsableRoute);
            self.result.standbys.insert(host.to_owned(), state);
        }
        let own_names = Vec::from_iter(self.scope.tunnels.iter().map(|own| registry.name(&own.id)));
        let holders = Vec::from_iter(registry.peers_at_host(host_object(registry, host)));
        let mut peers = Vec::from_iter(holders.iter().filter(|(_, name)| !own_names.contains(name)));
        if peers.is_empty() {
            return Ok(());
        }
        peers.sort_by_key(|(peer, _)| std::cmp::Reverse(peer.seniority()));
        // A peer that shares this tunnel goes on serving the host.
        let is_shared = holders.iter().any(|(_, name)| *name == registry.name(tunnel));
        let mut serving = self.own_site(host, tunnel)?;
        serving.has_given_up = has_given_up && !is_shared;
        self.result.notes.extend(serving.registered_missing_services());
        let mut standbys = Vec::new();
        for (peer, name) in peers {
            let Some(theirs) = self.tunnel_of(peer, *name)? else { continue };
            let standby = self.peer_site(host, &theirs.id, Some(peer))?;
            let why = reason_to_move(&serving, &standby, false);
            if let Some(why) = why.filter(|why| why.is_handover() && !serving.is_held) {
                let text = format!(
                    "has moved to tunnel {:?} of cluster {}, because {}",
                    theirs.name,
                    peer.name,
                    why.cause()
                );
                self.result.moves.insert(host.to_owned(), Standby::new(Reason::HostMoved, text));
                let state = standby_state(registry, &standby, &serving);
                self.result.hosts.insert(host.to_owned(), Placement::Give(theirs, state));
                self.result.standbys.remove(host);
                return Ok(());
            }
            let state = readiness(&self.subject_for(peer), &serving, &standby);
            let known = self.result.standbys.entry(host.to_owned()).or_insert_with(|| state.clone());
            if known.reason != Reason::StandbyReady {
                *known = state;
            }
            standbys.push(standby);
        }
        if has_given_up && self.is_held_only_by_standbys(host, tunnel) {
            let withdrawal = withdrawal(&serving, &standbys);
            if withdrawal == Withdrawal::Delete {
                self.result.hosts.insert(host.to_owned(), Placement::Abandon);
            }
            self.result.withdrawals.insert(host.to_owned(), withdrawal);
        }
        Ok(())
    }

    /// Begins the message about a peer that could take a host from this cluster.
    fn subject_for(&self, peer: &Cluster) -> String {
        if peer.priority() > self.registry.identity.priority {
            format!("is served by this cluster; cluster {}, which has the higher priority,", peer.name)
        } else {
            format!("is served by this cluster; its standby, cluster {},", peer.name)
        }
    }

    /// Whether nothing keeps a host from being deleted but the routes of peers with other tunnels than this one.
    fn is_held_only_by_standbys(&self, host: &str, tunnel: &str) -> bool {
        let (registry, object) = (self.registry, host_object(self.registry, host));
        // What this cluster has never held stays for a predecessor, whose routes may still be applied here.
        let was_own = registry.own_entries_for(object).next().is_some();
        let counts =
            |peer: &&Cluster| if was_own { registry.may_be_serving(peer) } else { registry.is_alive(peer) };
        let mut entries = registry.peers().filter(counts).flat_map(|peer| peer.entries_for(object));
        let situation = registry.before_deletion(Query::new(object, Expiry::WithRoutes));
        matches!(situation, Situation::SameOwner(_) | Situation::MayBeLost(_))
            && entries.all(|entry| entry.is_route && entry.name != registry.name(tunnel))
    }

    /// Decides about a host that this cluster wants on its own tunnel, and whose CNAME points at another.
    fn place_standby(&mut self, host: &str, tunnel: &str, own: &TunnelName) -> Flow<()> {
        let (registry, object) = (self.registry, host_object(self.registry, host));
        let users = registry.peers().filter(|peer| registry.has_tunnel(peer, tunnel));
        let peer =
            users.max_by_key(|peer| (peer.manages(object), registry.may_be_serving(peer), peer.seniority()));
        let was_of_peer = registry.own_entries_for(registry.peer_tunnel(tunnel)).next().is_some();
        let unregistered = if peer.is_none() { self.unregistered_priority(host, tunnel) } else { None };
        if peer.is_none() && !was_of_peer && unregistered.is_none() {
            return Ok(());
        }
        self.result.notes.insert(registry.peer_tunnel(tunnel));
        let (mut serving, standby) = (self.peer_site(host, tunnel, peer)?, self.own_site(host, &own.id)?);
        self.learn_from(host, &serving.tunnel);
        if let Some(priority) = unregistered {
            (serving.priority, serving.cluster) = (priority, "a cluster that is not registered".to_owned());
        }
        match reason_to_move(&serving, &standby, registry.identity.fails_over) {
            _ if standby.is_held => {
                self.result.notes.insert(registry.held_host(host));
                let state = standby_state(registry, &serving, &standby);
                self.result.standbys.insert(host.to_owned(), state);
            }
            Some(why) => {
                self.result.notes.extend(standby.missing_services_beyond(&serving));
                self.take(host, why);
            }
            None => {
                let state = standby_state(registry, &serving, &standby);
                self.result.hosts.insert(host.to_owned(), Placement::Elsewhere(state));
            }
        }
        Ok(())
    }

    /// Notes what the rules of the `serving` tunnel say about a host, and this standby must still know once it serves that.
    fn learn_from(&mut self, host: &str, Tunnel { id, rules, .. }: &Tunnel) {
        let logins = rules.unwritten_logins().map(|(host, path)| self.registry.peer_login(id, host, path));
        self.result.notes.extend(logins);
        if let Some(namespaces) = rules.namespaces.as_ref().filter(|namespaces| namespaces.len() == 1) {
            self.result
                .sole_namespaces
                .extend(namespaces.first().map(|only| (host.to_owned(), only.clone())));
        }
    }

    /// Returns the priority of a peer that has taken a host from this cluster, and has no room for its records.
    fn unregistered_priority(&self, host: &str, tunnel: &str) -> Option<i32> {
        self.registry.own_entries_for(host_object(self.registry, host)).next()?;
        let mark = self.registry.unregistered_mark(tunnel);
        let mut txts = self.standing.zone.route_txts(host).iter();
        txts.find_map(|(record, _)| record.comment.strip_prefix(&mark)?.parse().ok())
    }

    /// Decides about a peer's host whose CNAME was deleted. A standby that is not ready leaves the repair to a peer that can
    /// serve the host, because the host would not move back by itself.
    fn place_missing(&mut self, host: &str, own: &TunnelName) -> Flow<()> {
        let registry = self.registry;
        for (peer, name) in registry.peers_at_host(host_object(registry, host)) {
            let Some(theirs) = self.tunnel_of(peer, name)? else { continue };
            let (serving, standby) =
                (self.peer_site(host, &theirs.id, Some(peer))?, self.own_site(host, &own.id)?);
            if lack(&serving, &standby).is_some() {
                let state = standby_state(registry, &serving, &standby);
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

    fn own_site(&mut self, host: &str, tunnel: &str) -> Flow<Site> {
        let registry = self.registry;
        let desired = self.scope.desired_hosts.hosts.get(host);
        let notes = Notes {
            adopts: matches!(desired, Some(DesiredHost::Serve { adopter: Some(_), .. })),
            has_missing_service: &|note| registry.own_entries_for(note).next().is_some(),
        };
        let mut site = Site::own(registry, self.tunnel(host, tunnel)?, &notes);
        site.is_held = self.is_held(host);
        Ok(site)
    }

    /// Without a `peer`, the tunnel is that of a forgotten one.
    fn peer_site(&mut self, host: &str, tunnel: &str, peer: Option<&Cluster>) -> Flow<Site> {
        let registry = self.registry;
        let has_note = |note| peer.is_some_and(|peer| peer.holds(note));
        let notes = Notes { adopts: has_note(registry.adoption(host)), has_missing_service: &has_note };
        let mut site =
            Site::of_peer(registry, (peer, host_object(registry, host)), self.tunnel(host, tunnel)?, &notes);
        site.is_held = has_note(registry.held_host(host));
        Ok(site)
    }

    fn tunnel(&mut self, host: &str, id: &str) -> Flow<Tunnel> {
        let id = id.to_ascii_lowercase();
        let (name, connection) = match self.tunnels()?.get(&id).cloned() {
            Some((listed, connection)) => (listed.name, connection),
            None if self.seen.is_deleted(self.source, &id)? => (id.clone(), Connection::Deleted),
            None => (id.clone(), Connection::Down),
        };
        self.result.connections.insert(id.clone(), connection);
        if connection != Connection::Deleted && !self.rules.contains_key(&id) {
            self.rules.insert(id.clone(), self.read_rules(&id)?);
        }
        let rules = self.rules.get(&id).and_then(|rules| rules.get(host)).cloned().unwrap_or_default();
        Ok(Tunnel { id, name, connection, rules })
    }

    fn tunnels(&mut self) -> Flow<&BTreeMap<String, (TunnelName, Connection)>> {
        let tunnels = match self.tunnels.take() {
            Some(tunnels) => tunnels,
            None => peer_tunnels::list(self.source, self.now, self.seen)?,
        };
        Ok(self.tunnels.insert(tunnels))
    }

    fn read_rules(&self, tunnel: &str) -> Flow<BTreeMap<String, Rules>> {
        let endpoint = Endpoint::Configuration(tunnel.to_owned());
        let answer = self.seen.get(self.source, endpoint, "read the rules of a tunnel")?;
        let mut by_host: BTreeMap<String, Rules> = BTreeMap::new();
        for (rule, service) in
            answer.iter().flat_map(|answer| FailoverRule::read_all(self.registry, tunnel, &answer["config"]))
        {
            let Some(host) = rule.host.clone() else { continue };
            let rules = by_host.entry(host).or_default();
            rules.list.push(rule);
            if let Some(domain) = self.tenants_domain {
                let namespace = namespace_of(service, domain).map(str::to_owned);
                rules.namespaces.get_or_insert_default().extend(namespace);
            }
        }
        Ok(by_host)
    }
}
