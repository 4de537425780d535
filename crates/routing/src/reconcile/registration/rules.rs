//! Registers a tunnel's rules, and finds those that must stay as they are for other clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use model::RouteKey;
use model::dns::host_object;
use model::registry::{Cluster, Entry, Query, Role, Situation};
use serde_json::Value;

use super::TunnelRegistry;
use super::entries::register;
use crate::index::last_sync::{KeptBecause, Leaving};
use crate::reconcile::step::Flow;
use crate::tunnel::dot_segments;
use crate::tunnel::live::LiveRule;
use crate::tunnel::rule::{Source, TunnelRule};
use crate::tunnel::shared::{Peers, Place, Sharing, resolve};
use crate::types::{Exposed, NOT_FOUND, forwards};

/// The live rules by their host and path.
type ByPlace<'l> = BTreeMap<(Option<&'l str>, Option<&'l str>), LiveRule<'l>>;

/// The live rules that this cluster does not ask for, but may not remove.
#[derive(Default)]
pub(crate) struct Left<'l> {
    pub(crate) rules: Vec<(LiveRule<'l>, KeptBecause)>,
    /// The hosts whose CNAME must move to a peer's tunnel before their rules stop serving.
    pub(crate) leaving: BTreeSet<String>,
    /// The rules that this cluster has given up, and must remove itself if their other holders turn out to be lost.
    given_up: Vec<u64>,
}

impl TunnelRegistry<'_> {
    fn object(&self, host: Option<&str>, path: Option<&str>) -> u64 {
        // Every release must give a guard the same entry.
        let path =
            if path == Some(dot_segments::EXPRESSION) { Some(dot_segments::FORMER_EXPRESSION) } else { path };
        self.registry.rule(&self.tunnel_id, host, path)
    }

    fn holds(&self, object: u64) -> bool {
        self.registry.own_entries_for(object).next().is_some()
    }

    /// Returns a peer that holds a host on a tunnel of its own.
    pub(crate) fn standby_for(&self, host: &str) -> Option<&Cluster> {
        let mut peers = self.registry.peers_at_host(host_object(self.registry, host));
        peers.find(|(_, tunnel)| *tunnel != self.registry.name(&self.tunnel_id)).map(|(peer, _)| peer)
    }

    /// Returns the standby that gets a host of which this cluster drops only a path. A cluster with a higher priority has
    /// the newer manifests, so the path is meant to go.
    fn standby_for_path(&self, host: &str) -> Option<&Cluster> {
        self.standby_for(host).filter(|standby| standby.priority() >= self.registry.identity.priority)
    }

    /// Finds the `live` rules that must stay, besides this cluster's `own`. `leaving` has what the zones have answered so far.
    pub(crate) fn left<'l>(
        &self,
        own: &[TunnelRule],
        live: &'l [Value],
        leaving: &BTreeMap<String, Leaving>,
    ) -> Left<'l> {
        let places = BTreeSet::from_iter(
            own.iter()
                .filter(|rule| is_registered(rule))
                .map(|rule| (rule.host.as_deref(), rule.path.as_deref())),
        );
        let served_hosts = BTreeSet::from_iter(
            own.iter().filter(|rule| rule.route().is_some()).filter_map(|rule| rule.host.as_deref()),
        );
        let mut left = Left::default();
        for rule in live.iter().map(LiveRule::read) {
            let is_catch_all = rule.service == NOT_FOUND && rule.host.is_none();
            if is_catch_all || places.contains(&(rule.host, rule.path)) {
                continue;
            }
            let object = self.object(rule.host, rule.path);
            let situation = self.registry.before_deletion(Query::rule(object));
            let is_left_to_peer = matches!(situation, Situation::SameOwner(_));
            if !is_left_to_peer && self.holds(object) && self.registry.is_listed_by_sibling(object) {
                left.given_up.push(object);
            }
            let mut holder = situation.other_holder();
            if let Some(host) = rule.host.filter(|_| holder.is_none()) {
                let is_path = served_hosts.contains(host);
                let standby = match is_path {
                    true => self.standby_for_path(host).filter(|_| forwards(rule.service)),
                    false => self.standby_for(host),
                };
                left.leaving.extend(standby.map(|_| host.to_owned()));
                let may_go = match leaving.get(host) {
                    Some(Leaving::Free) => true,
                    Some(Leaving::Served) => is_path,
                    Some(Leaving::Asked | Leaving::Stays | Leaving::Closed) | None => false,
                };
                holder = if may_go { None } else { standby };
                // The zone tells from this entry that the path has no backend any more.
                left.given_up.extend(holder.filter(|_| is_path).map(|_| object));
            }
            match (&situation, holder) {
                (Situation::Unknown(why), _) => {
                    left.rules.push((rule, KeptBecause::RegistryUnreadable(why.clone())))
                }
                (_, Some(other)) => {
                    let (name, warning) =
                        (other.name.clone(), other.keeps("tunnel rules and DNS records stay"));
                    left.rules.push((rule, KeptBecause::OtherCluster { name, warning }));
                }
                (_, None) => {}
            }
        }
        left
    }

    /// Decides how the `rules` give way to peers. Adds the hosts that are about to lose a backend to `left.leaving`.
    pub(crate) fn sharing(
        &self,
        rules: &[TunnelRule],
        exposed: &[Arc<Exposed>],
        live: &[Value],
        leaving: &BTreeMap<String, Leaving>,
        left: &mut Left<'_>,
    ) -> Sharing {
        let registry = self.registry;
        if registry.peers().next().is_none() && !registry.has_peers() && registry.loss().is_none() {
            return Sharing::default();
        }
        let by_place = by_place(live);
        let mut sharing = Sharing { is_junior: self.is_junior(), ..Sharing::default() };
        for rule in rules.iter().filter(|rule| is_registered(rule) && !rule.is_of_other_cluster()) {
            let (host, path) = (rule.host.as_deref(), rule.path.as_deref());
            let live = by_place.get(&(host, path)).copied();
            if live.is_some_and(|live| rule.is(live.json)) {
                continue;
            }
            let mut peers = self.peers_of(rule);
            let loses_backend = !forwards(&rule.service) && live.is_some_and(|live| forwards(live.service));
            let standby = |host| {
                if rule.route().is_some() { self.standby_for(host) } else { self.standby_for_path(host) }
            };
            if let Some(host) = host.filter(|_| loses_backend && peers.served_because.is_none())
                && let Some(standby) = standby(host)
            {
                left.leaving.insert(host.to_owned());
                if !matches!(leaving.get(host), Some(Leaving::Served | Leaving::Free)) {
                    peers.served_because =
                        Some(format!("the host may move to cluster {} first", standby.name));
                }
            }
            if let Some(found) = resolve(rule, wants_login(rule, exposed), live, &peers) {
                sharing.overrides.insert(rule.place(), found);
            }
        }
        let is_guard = |rule: &&LiveRule<'_>| {
            dot_segments::is_guard(rule) || (rule.path.is_none() && rule.service == NOT_FOUND)
        };
        let is_of_peer = |rule: &&LiveRule<'_>| {
            let object = self.object(rule.host, rule.path);
            registry.peers().any(|peer| peer.holds(object) && registry.may_be_serving(peer))
        };
        sharing.guards =
            by_place.values().filter(is_guard).filter(is_of_peer).map(|rule| rule.json.clone()).collect();
        sharing
    }

    fn peers_of(&self, rule: &TunnelRule) -> Peers<'_> {
        let (registry, host, path) = (self.registry, rule.host.as_deref(), rule.path.as_deref());
        let object = self.object(host, path);
        let mut served_because =
            registry.serving_peer(object).map(|peer| format!("cluster {} serves it", peer.name));
        let standby_because = match registry.before_change(Query::rule(object)) {
            Situation::Standby(writer) => Some(writer.writes("it")),
            Situation::OutOfTouch(why) => {
                let why = format!("another cluster may hold it, and kflare {why}");
                Some(served_because.insert(why).clone())
            }
            _ => None,
        };
        Peers {
            hold_it: registry.peers().any(|peer| peer.holds(object) && registry.may_be_serving(peer)),
            served_because,
            standby_because,
            with_login: registry.peer_with_login(registry.login(&self.tunnel_id, host, path)),
        }
    }

    /// Registers the tunnel with its `rules`, as they are before the overrides. If `differs`, the registry is read first.
    /// Returns the places at which this cluster asks for a login.
    pub(crate) fn register(
        &self,
        rules: &[TunnelRule],
        exposed: &[Arc<Exposed>],
        live: &[Value],
        left: &Left<'_>,
        differs: bool,
    ) -> Flow<BTreeSet<Place>> {
        let (mut entries, mut logins) = (Vec::from(self.entries()), BTreeSet::new());
        let of_rule = Entry { name: self.registry.name(&self.tunnel_id), ..entries[0] };
        let has_peers = self.registry.peers().next().is_some();
        let by_place = if has_peers { by_place(live) } else { ByPlace::new() };
        for rule in rules.iter().filter(|rule| is_registered(rule)) {
            let (host, path) = (rule.host.as_deref(), rule.path.as_deref());
            let (object, live) = (self.object(host, path), by_place.get(&(host, path)));
            match self.role(rule, object, live) {
                Some(Role::Refers) => entries.push(Entry { object, ..of_rule }.referring()),
                Some(_) => entries.push(Entry { object, ..of_rule }),
                None => {}
            }
            let login = || self.registry.login(&self.tunnel_id, host, path);
            let asks_for_login = match &rule.source {
                // A peer's rule is closed if it would bypass a login of this cluster.
                _ if rule.is_of_other_cluster() => {
                    let is_beside_login = || {
                        rules.iter().any(|own| {
                            own.host == rule.host && own.is_protected && !own.is_of_other_cluster()
                        })
                    };
                    let is_leaving = host.is_some_and(|host| left.leaving.contains(host));
                    !forwards(&rule.service)
                        && (rule.is_protected || (self.holds(login()) && (is_leaving || is_beside_login())))
                }
                Source::Kept(_) => self.holds(login()) || (rule.is_protected && !forwards(&rule.service)),
                Source::Declared(_) | Source::Last(_) | Source::Guard => wants_login(rule, exposed),
            };
            if asks_for_login {
                entries.push(Entry { object: login(), ..of_rule }.referring());
                logins.insert(rule.place());
            }
        }
        entries.extend(left.given_up.iter().map(|object| Entry { object: *object, ..of_rule }.referring()));
        register(self.answers, self.registry, &self.tunnel_id, entries, differs)?;
        Ok(logins)
    }

    /// Whether a peer asks for a login at this place.
    pub(crate) fn has_login_of_peer(&self, (host, path): &Place) -> bool {
        let login = self.registry.login(&self.tunnel_id, host.as_deref(), path.as_deref());
        self.registry.peer_with_login(login).is_some()
    }

    /// Returns how this cluster holds a rule, if it does.
    fn role(&self, rule: &TunnelRule, object: u64, live: Option<&LiveRule<'_>>) -> Option<Role> {
        let query = Query::rule(object);
        // A held route keeps every rule that leads to its namespace, which may be a peer's.
        let may_be_of_peer =
            matches!(rule.source, Source::Kept(_)) && self.registry.is_listed_by_sibling(object);
        if rule.is_of_other_cluster() || (may_be_of_peer && !self.holds(object)) {
            return None;
        }
        let has_backend = forwards(&rule.service) && rule.source != Source::Guard;
        let differs = live.is_some_and(|live| forwards(live.service) && !rule.is(live.json));
        let stays_newcomer = self.registry.is_newcomer(query)
            && (may_be_of_peer || (differs && self.registry.writer(query).is_some()));
        Some(if has_backend && !stays_newcomer { Role::Adopted } else { Role::Refers })
    }
}

/// The catch-all rule is not registered, unless a route has asked for it.
fn is_registered(rule: &TunnelRule) -> bool {
    rule.route().is_some() || rule.host.is_some()
}

/// Whether a rule requires a login, or is closed because it cannot.
fn wants_login(rule: &TunnelRule, exposed: &[Arc<Exposed>]) -> bool {
    let is_protected =
        |route: &RouteKey| exposed.iter().any(|one| one.route.key == *route && one.access.is_some());
    match &rule.source {
        Source::Last(Some(route)) if !forwards(&rule.service) => is_protected(route),
        _ => rule.is_protected || rule.has_check(),
    }
}

fn by_place(live: &[Value]) -> ByPlace<'_> {
    // Of two rules for one place, the first one counts.
    live.iter().rev().map(LiveRule::read).map(|rule| ((rule.host, rule.path), rule)).collect()
}
