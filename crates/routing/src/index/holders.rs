//! Applies `--host-ownership=namespace` to a view. The holders of `dns::namespaces` come first, and then the routes decide
//! among themselves.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Key, Reason};
use model::dns::host::{covering, covers, is_wildcard};
use model::dns::namespaces::{HolderTable, HostHolder, HostHolders, Rank, RouteVerdict, Target};
use model::dns::tunnel_target;
use model::finding::{Finding, Impact, Scope};
use model::resources::Resources;

use super::Index;
use super::stored_holders::RouteHolders;
use super::tunnel_source::TunnelSource;
use super::view::{Routed, RoutingView};
use crate::tunnel::host_ownership::{self, Served};
use crate::types::{Exposed, HostOwnership, Notice, RouteState, Severity, Wakes};

/// What routing knows of holders, besides the routes that it caches.
#[derive(Debug, Default)]
pub struct OtherHolders {
    /// The resources, and the objects whose addresses are published.
    pub all: HostHolders,
    /// The DNSPublishers whose objects are among them.
    publishers: BTreeSet<Key>,
    /// Whether the rules of a tunnel have waited for the others.
    are_publishers_awaited: Cell<bool>,
    /// Whether the last view had a route for the host of another namespace's holder. Any holder may then matter, as an alias.
    is_contested: Cell<bool>,
    pub(crate) routes: RouteHolders,
}

/// A route's host that another namespace holds.
struct Objection {
    /// The position of the route in the view.
    position: usize,
    host: String,
    holder: HostHolder,
    /// Whether the route's namespace keeps the host. `None` until its tunnel's rules have been read.
    is_live: Option<bool>,
    /// Whether the holder's namespace has a route for the host.
    has_own_route: bool,
}

fn is_active(route: &Routed) -> bool {
    route.exposed.standing != RouteState::Going
}

/// Whether a route has a wildcard or a hostless rule that matches a host.
fn catches(route: &Exposed, host: &str) -> bool {
    route.served_catch_all().is_some()
        || route
            .served()
            .iter()
            .any(|path| path.host.as_deref().is_none_or(is_wildcard) && covers(path.host.as_deref(), host))
}

impl Index {
    /// Removes from each route the hosts that its namespace may not claim.
    pub(super) fn apply_host_ownership(&self, view: &mut RoutingView) {
        let served: Vec<_> =
            self.memory.served.values().filter_map(|one| one.rules.served_hosts.as_ref()).collect();
        let others = self.other_holders();
        let (objections, mut permitted) = self.objections(view, &served, &others);
        // A pending CustomHostname is not among the holders yet.
        for (host, namespaces) in view.customer_hosts.iter().filter(|(_, namespaces)| namespaces.len() > 1) {
            permitted.extend(namespaces.iter().map(|namespace| (host.clone(), namespace.clone())));
        }
        for objection in objections.iter().filter(|objection| objection.is_live == Some(false)) {
            refuse(Arc::make_mut(&mut view.exposed[objection.position].exposed), objection);
        }
        let mut all: Vec<_> = view.exposed.iter_mut().map(|one| &mut one.exposed).collect();
        view.shared_hosts = host_ownership::restrict(
            &mut all,
            &view.grants,
            &served,
            &permitted,
            &self.settings.config.trusted,
            &self.memory.holders.routes.stored,
        );
        view.permitted_hosts = permitted.into_iter().map(|(host, _)| host).collect();
        for Objection { position, host, holder, is_live, .. } in objections {
            let route = &mut view.exposed[position].exposed;
            if route.named_hosts().all(|name| name != host) {
                continue;
            }
            let cause = format!(
                "it belongs to {holder}; {}",
                holder.how_to_share(&route.claimant(&host).key.namespace)
            );
            if is_live == Some(true) {
                let text = format!(
                    "host {host:?} keeps its rules, but would be refused if it were new, because {cause}"
                );
                let route = Arc::make_mut(route);
                if holder.rank != Rank::Balancer && route.wants_record(&host) {
                    route.restrictions.get_or_insert_default().idle_hosts.insert(host.clone(), text.clone());
                }
                warn(route, &host, text);
            }
            if !view.permitted_hosts.contains(&host) {
                view.foreign_hosts.insert(host, cause);
            }
        }
        self.shield_balancers(view, &others);
    }

    /// Returns the hosts that other holders refuse to routes, and those that they permit, each with its namespace.
    fn objections(
        &self,
        view: &RoutingView,
        served: &[&Served],
        others: &HostHolders,
    ) -> (Vec<Objection>, BTreeSet<(String, String)>) {
        let mut held = Vec::new();
        for (position, one) in view.exposed.iter().enumerate().filter(|(_, one)| is_active(one)) {
            let has_holder = |host: &&str| covering(host).any(|name| others.at(&name).next().is_some());
            held.extend(one.exposed.named_hosts().filter(has_holder).map(|host| (position, one, host)));
        }
        let is_foreign = |(_, one, host): &(usize, &Routed, &str)| {
            let namespace = &one.exposed.claimant(host).key.namespace;
            covering(host).any(|name| others.at(&name).any(|holder| holder.key.namespace != *namespace))
        };
        self.memory.holders.is_contested.set(held.iter().any(is_foreign));
        let (mut objections, mut permitted) = (Vec::new(), BTreeSet::new());
        if !self.memory.holders.is_contested.get() {
            return (objections, permitted);
        }
        let holders = HostHolders { routes: Arc::new(self.holders_among(view)), ..others.clone() };
        let live: BTreeSet<(&str, &str)> = served
            .iter()
            .copied()
            .flatten()
            .map(|(host, route)| (host.as_str(), &*route.namespace))
            .collect();
        for (position, one, host) in held {
            let namespace = &*one.exposed.claimant(host).key.namespace;
            let holder = match holders.for_route(
                host,
                namespace,
                &self.targets(one),
                one.exposed.wants_record(host),
            ) {
                RouteVerdict::Free => continue,
                RouteVerdict::Permitted => {
                    permitted.insert((host.to_owned(), namespace.to_owned()));
                    continue;
                }
                RouteVerdict::Refused(holder) => holder,
            };
            let has_own_route =
                holders.routes.at(host).iter().any(|route| route.namespace() == holder.namespace());
            let admits_holder = |route: &HostHolder| {
                route.namespace() == namespace && route.allowed.includes(holder.namespace())
            };
            // Between routes, only one namespace has a host, so the first route of the holder's namespace replaces this one.
            let is_replaced = has_own_route
                && !live.contains(&(host, holder.namespace()))
                && !covering(host).any(|name| holders.routes.at(&name).iter().any(admits_holder))
                && self.has_only_new_routes(view, host, holder.namespace());
            let is_live = if is_replaced {
                Some(false)
            } else if live.contains(&(host, namespace)) {
                Some(true)
            } else {
                self.is_live_without_rules(one)
            };
            objections.push(Objection {
                position,
                host: host.to_owned(),
                holder: holder.clone(),
                is_live,
                has_own_route,
            });
        }
        (objections, permitted)
    }

    fn has_only_new_routes(&self, view: &RoutingView, host: &str, namespace: &str) -> bool {
        let is_for_host = |one: &&Routed| {
            one.exposed.named_hosts().any(|name| name == host)
                && one.exposed.claimant(host).key.namespace == namespace
        };
        view.exposed.iter().filter(is_for_host).all(|one| self.is_live_without_rules(one) == Some(false))
    }

    /// Judges a route whose host is in none of the rules that have been read. A command that reads none goes by its status.
    pub(super) fn is_live_without_rules(&self, route: &Routed) -> Option<bool> {
        let mut tunnels = self
            .memory
            .served
            .iter()
            .filter(|(source, _)| route.source.as_ref().is_none_or(|own| own == *source));
        match tunnels.all(|(_, tunnel)| {
            tunnel.rules.served_hosts.is_some() || route.source.is_none() && tunnel.was_never_ours()
        }) {
            true => Some(false),
            false if self.is_preview() && route.exposed.address.is_some() => Some(true),
            false if self.is_preview() => Some(false),
            false => None,
        }
    }

    /// The holders that are no routes. Among tenants, a trusted load balancer also holds the hosts that it sends to its origins.
    fn other_holders(&self) -> HostHolders {
        let mut all =
            HostHolders { trusted: self.settings.config.trusted.clone(), ..self.memory.holders.all.clone() };
        for (sent, asked) in
            self.watched.balancers.hosts.iter().filter(|(sent, asked)| all.trusted.is_set() && sent != asked)
        {
            for holder in self.memory.holders.all.resources.at(asked) {
                if holder.rank == Rank::Balancer
                    && !self.settings.config.trusted.is_tenant(holder.namespace())
                {
                    Arc::make_mut(&mut all.resources).insert(sent, holder.clone());
                }
            }
        }
        all
    }

    /// Keeps the requests that a load balancer sends to a tunnel from the wildcards and hostless rules of other namespaces.
    /// A tenant's rules are kept from them on every tunnel, because they would be live by the time that a pool names it.
    fn shield_balancers(&self, view: &mut RoutingView, others: &HostHolders) {
        let mut caught = Vec::new();
        for (position, Routed { source, exposed }) in view.exposed.iter().enumerate() {
            let is_tenant = self.settings.config.trusted.is_tenant(&exposed.route.key.namespace);
            let balanced = source.as_ref().and_then(|source| view.balanced.get(source));
            let mut hosts = BTreeSet::from_iter(balanced.into_iter().flatten());
            hosts.extend(self.watched.balancers.hosts.iter().take_while(|_| is_tenant).map(|(sent, _)| sent));
            for host in hosts.into_iter().filter(|host| catches(exposed, host)) {
                let mut routes = view.exposed.iter().filter(|one| is_active(one) && one.source == *source);
                if !routes.any(|one| one.exposed.named_hosts().any(|name| name == host)) {
                    caught.push((position, host.clone(), balanced.is_some_and(|hosts| hosts.contains(host))));
                }
            }
        }
        if caught.is_empty() {
            return;
        }
        let holders = HostHolders { routes: Arc::new(self.holders_among(view)), ..others.clone() };
        for (position, host, is_balanced) in caught {
            let route = &mut view.exposed[position].exposed;
            let namespace = route.route.key.namespace.to_string();
            if let RouteVerdict::Refused(holder) = holders.for_route(&host, &namespace, &[], true)
                && holder.rank == Rank::Balancer
            {
                self.memory.holders.is_contested.set(true);
                let route = Arc::make_mut(route);
                let restrictions = route.restrictions.get_or_insert_default();
                restrictions.shielded_hosts.insert(host.clone());
                restrictions.is_tenant = self.settings.config.trusted.is_tenant(&namespace);
                if is_balanced {
                    let text = format!(
                        "its rules for other hosts get no new requests for host {host:?}, because that belongs to {holder}; {}",
                        holder.how_to_share(&namespace)
                    );
                    warn(route, &host, text);
                }
            }
        }
    }

    /// The names by which a record can lead to a route's tunnel.
    fn targets(&self, route: &Routed) -> Vec<Target> {
        let tunnel = route.source.as_ref().and_then(|source| self.of(source)?.tunnel.as_ref());
        let address =
            tunnel.map(|tunnel| tunnel_target(&tunnel.id)).or_else(|| route.exposed.address.clone());
        let mut targets = Vec::from_iter(address.map(Target::Name));
        match &route.source {
            Some(TunnelSource::Tunnel(key)) => targets.push(Target::Tunnel(key.clone())),
            Some(TunnelSource::Default) => {
                targets.extend(self.watched.default_tunnel.iter().cloned().map(Target::Tunnel))
            }
            Some(TunnelSource::Previous(_)) => {}
            None => targets.extend(self.tunnel_of_held(route).map(Target::Tunnel)),
        }
        targets
    }

    /// The Tunnel that last served a route whose class is unknown.
    fn tunnel_of_held(&self, route: &Routed) -> Option<Key> {
        match self.previous_tunnel(&route.exposed, None)? {
            TunnelSource::Tunnel(key) => Some(key.clone()),
            TunnelSource::Default => self.watched.default_tunnel.first().cloned(),
            TunnelSource::Previous(_) => None,
        }
    }

    fn holders_among(&self, view: &RoutingView) -> HolderTable {
        let mut table = HolderTable::default();
        for one in view.exposed.iter().filter(|one| is_active(one)) {
            let route = &one.exposed;
            for host in route.named_hosts() {
                let claimant = route.claimant(host);
                let mut allowed = view.grants.get(&claimant.key).cloned().unwrap_or_default();
                if route.route.key.namespace != claimant.key.namespace {
                    allowed.add(&route.route.key.namespace);
                }
                // The application of a Gateway protects the hosts of its routes.
                if let Some(namespace) = route.access.as_ref().and_then(|access| access.namespace.as_deref())
                {
                    allowed.add(namespace);
                }
                let holder = HostHolder {
                    rank: Rank::Route,
                    is_secondary: claimant.is_canary,
                    created: claimant.created,
                    key: claimant.key.key(),
                    kind: claimant.key.kind,
                    allowed,
                    targets: self.targets(one),
                };
                table.insert(host, holder);
            }
        }
        table
    }

    /// The routes as holders of the hosts that they may use. `None` until they have been listed.
    #[must_use]
    pub fn routes_as_holders(&self) -> Option<Arc<HolderTable>> {
        if self.settings.config.host_ownership != HostOwnership::Namespace {
            return Some(Arc::default());
        }
        Some(Arc::new(self.holders_among(&self.view()?)))
    }

    /// Queues the tunnels if a change to the holders of these hosts can affect a route.
    pub fn holders_changed(&mut self, hosts: &BTreeMap<String, BTreeSet<String>>, wakes: &mut Wakes) {
        let is_affected = |(host, route): &(String, model::RouteKey)| {
            let mut namespaces = covering(host).filter_map(|name| hosts.get(&name)).flatten();
            namespaces.any(|namespace| **namespace != *route.namespace)
        };
        let mut served = self.memory.served.values().filter_map(|one| one.rules.served_hosts.as_ref());
        let is_named = |served: &Served| {
            hosts.keys().any(|host| match is_wildcard(host) {
                true => served.iter().any(is_affected),
                false => host_ownership::routes_of(served, host).any(is_affected),
            })
        };
        if self.memory.holders.is_contested.get() || served.any(is_named) {
            self.watched.changes += 1;
            self.wake_rules(wakes);
        }
    }

    /// Whether a DNSPublisher has yet to say which hosts it has published, and a route asks for a host that has no rule.
    pub(crate) fn awaits_publishers(&self, view: &RoutingView, cache: &dyn Resources) -> bool {
        if self.is_preview()
            || cache.all(PUBLISHER_KIND).iter().all(|id| self.memory.holders.publishers.contains(&id.key))
        {
            return false;
        }
        let served = self.memory.served.values().filter_map(|one| one.rules.served_hosts.as_ref());
        let served: BTreeSet<&str> = served.flatten().map(|(host, _)| host.as_str()).collect();
        self.memory
            .holders
            .are_publishers_awaited
            .set(view.hosts().iter().any(|host| !served.contains(host)));
        self.memory.holders.are_publishers_awaited.get()
    }

    /// Notes that a DNSPublisher has said which hosts it has published.
    pub fn publisher_reported(&mut self, publisher: &Key, wakes: &mut Wakes) {
        if self.memory.holders.publishers.insert(publisher.clone())
            && self.memory.holders.are_publishers_awaited.take()
        {
            self.wake_rules(wakes);
        }
    }
}

fn refuse(route: &mut Exposed, Objection { host, holder, has_own_route, .. }: &Objection) {
    let namespace = route.claimant(host).key.namespace.to_string();
    let lacks_record = route.wants_record(host) && !has_own_route && route.standing == RouteState::Served;
    let text = format!(
        "host {host:?} is not served because it belongs to {holder}; {}",
        holder.how_to_share(&namespace)
    );
    let notice = Notice::of_source(Severity::Blocking, Reason::HostNotAllowed, Scope::host(host), text);
    route.deny_hosts(|name, _| (name == host).then(|| notice.clone()));
    if lacks_record {
        route.notices.push(Notice::RecordOfOtherNamespace { host: host.clone(), holder: holder.to_string() });
    }
}

fn warn(route: &mut Exposed, host: &str, text: String) {
    let finding =
        Finding { impact: Impact::Advice, ..Finding::new(Reason::HostNotAllowed, Scope::host(host)) };
    if route.standing == RouteState::Served {
        route.notices.push(Notice::OfSource(
            Severity::Advisory,
            Reason::HostNotAllowed,
            text,
            Box::new(finding),
        ));
    }
}
