//! Applies `--host-ownership=routes` to a view: an Ingress gets no new path on a host that a route of another namespace holds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Reason;
use kinds::names::ALLOWED_NAMESPACES;
use model::RouteKey;
use model::dns::AllowedNamespaces;
use model::dns::host::{covering, is_wildcard};
use model::finding::{Finding, Scope};
use model::limits::AWAITING_PRUNE_MAX;

use super::Index;
use super::view::RoutingView;
use crate::source::RouteSource;
use crate::tunnel::host_ownership::{self, Served};
use crate::tunnel::live_paths::{self, LivePath};
use crate::types::access::forwards;
use crate::types::{Exposed, Exposure, HostOwnership, Notice, RouteState, Severity, Unshared};

impl Index {
    /// Whether it must be known what every tunnel serves before the rules or records of `view` are written.
    pub(crate) fn needs_served_hosts(&self, view: &RoutingView) -> bool {
        match self.settings.config.host_ownership {
            HostOwnership::Shared => false,
            HostOwnership::Routes => !view.shared_hosts.is_empty() || !view.objecting_hostnames.is_empty(),
            HostOwnership::Namespace => true,
        }
    }

    /// Removes from each Ingress the new paths on hosts that other namespaces hold and do not share.
    pub(super) fn refuse_new_paths(&self, view: &mut RoutingView) {
        let mut holders = self.find_exact_holders(view);
        holders.retain(|host, _| !view.customer_hosts.contains_key(host));
        if holders.is_empty() {
            return;
        }
        let (shares, live) = (shares(view), self.live_paths(|host| holders.contains_key(host)));
        for position in 0..view.exposed.len() {
            let routed = &view.exposed[position];
            let guest = routed.exposed.route.key.clone();
            let needs_share = RouteSource::of(guest.kind).is_some_and(|source| source.needs_share);
            if !needs_share || routed.exposed.standing == RouteState::Going {
                continue;
            }
            let is_shared = |host: &str, holder: &RouteKey| {
                let mut lists =
                    covering(host).filter_map(|name| shares.get(&(name, holder.namespace.to_string())));
                holder.namespace == guest.namespace || lists.any(|list| list.includes(&guest.namespace))
            };
            let held = routed.exposed.named_hosts().filter_map(|host| holders.get_key_value(host));
            let unshared = Vec::from_iter(held.filter(|(host, holder)| !is_shared(host, holder)));
            if unshared.is_empty() {
                continue;
            }
            // Nothing that may be live is refused, so a route stays as it is until its tunnel's rules have been read.
            let is_known = self.is_live_without_rules(routed) == Some(false);
            for (host, holder) in unshared {
                let route = Arc::make_mut(&mut view.exposed[position].exposed);
                if is_known {
                    keep_live_paths(route, host, holder, &live);
                }
                if route.named_hosts().any(|name| name == host) {
                    view.unshared.push(Unshared {
                        holder: holder.clone(),
                        host: host.clone(),
                        guest: guest.clone(),
                    });
                }
            }
        }
    }

    /// Returns the holder of each host that several namespaces name, and notes those hosts in the view.
    fn find_exact_holders(&self, view: &mut RoutingView) -> BTreeMap<String, RouteKey> {
        let stored = &self.memory.holders.routes.stored;
        if stored.is_empty() && !is_contested(view) {
            return BTreeMap::new();
        }
        let mut served = Vec::from_iter(
            self.memory.served.values().filter_map(|tunnel| tunnel.rules.served_hosts.as_ref()),
        );
        let by_status: Served;
        if served.is_empty() && self.is_preview() {
            // A command that reads no rules goes by the routes' status.
            let with_address = view.exposed.iter().filter(|routed| routed.exposed.address.is_some());
            by_status = host_ownership::served_by(&Vec::from_iter(
                with_address.map(|routed| Arc::clone(&routed.exposed)),
            ));
            served.push(&by_status);
        }
        let moved = self.moved_routes(view);
        let all = view.exposed.iter_mut().map(|routed| &mut routed.exposed);
        let all = Vec::from_iter(all.filter(|route| !moved.contains(&route.route.key)));
        let (shared, holders) = host_ownership::exact_holders(&all, &view.grants, &served, stored);
        view.shared_hosts = shared;
        holders
    }

    /// Returns the deleted routes that serve nothing in their grace period, and whose host a recent route names. They have moved
    /// with their Services, and holding the host would only keep it down. An older rival may be a test copy, so it must wait.
    fn moved_routes(&self, view: &RoutingView) -> BTreeSet<RouteKey> {
        let routes = view.exposed.iter().map(|routed| &routed.exposed);
        let (lingering, others): (Vec<_>, Vec<_>) =
            routes.partition(|route| route.route.created == Timestamp::MAX);
        let mut newest = BTreeMap::new();
        for route in
            others.iter().filter(|route| !lingering.is_empty() && route.standing != RouteState::Going)
        {
            for host in route.named_hosts() {
                let created = newest.entry(host).or_insert(route.route.created);
                *created = route.route.created.max(*created);
            }
        }
        let has_moved = |route: &&&Arc<Exposed>| {
            let key = &route.route.key;
            let deleted =
                self.row(key.kind, &key.key()).and_then(|row| row.object().metadata.deletion_timestamp);
            let is_recent =
                |created: &Timestamp| deleted.is_some_and(|deleted| deleted <= *created + AWAITING_PRUNE_MAX);
            !route.served().iter().any(|path| forwards(&path.service))
                && route.named_hosts().any(|host| newest.get(host).is_some_and(is_recent))
        };
        lingering.iter().filter(has_moved).map(|route| route.route.key.clone()).collect()
    }

    /// The paths that any tunnel serves on some hosts.
    pub(super) fn live_paths(&self, is_wanted: impl Fn(&str) -> bool) -> BTreeSet<LivePath> {
        let mut live = BTreeSet::new();
        for rules in self.memory.served.values().map(|tunnel| &tunnel.rules) {
            live.extend(rules.first_paths.iter().filter(|path| is_wanted(&path.host)).cloned());
            for rule in rules.synced.iter().flatten() {
                if rule.host.as_deref().is_some_and(&is_wanted) {
                    live.extend(live_paths::of_rule(rule, &self.settings.config.cluster_domain));
                }
            }
        }
        live
    }
}

/// Whether several namespaces name a host that is no wildcard.
fn is_contested(view: &RoutingView) -> bool {
    let mut namespaces = BTreeMap::new();
    for route in view.exposed.iter().map(|routed| &routed.exposed) {
        for host in route.named_hosts().filter(|host| !is_wildcard(host)) {
            let namespace = &route.claimant(host).key.namespace;
            if *namespaces.entry(host).or_insert(namespace) != namespace {
                return true;
            }
        }
    }
    false
}

/// The namespaces with which the routes share each host, by the host and their own namespace.
type Shares = BTreeMap<(String, String), AllowedNamespaces>;

pub(super) fn shares(view: &RoutingView) -> Shares {
    let mut shares = Shares::new();
    for route in
        view.exposed.iter().map(|routed| &routed.exposed).filter(|route| route.standing != RouteState::Going)
    {
        for host in route.named_hosts() {
            let claimant = &route.claimant(host).key;
            if let Some(list) = view.grants.get(claimant) {
                shares.entry((host.to_owned(), claimant.namespace.to_string())).or_default().add_all(list);
            }
        }
    }
    shares
}

/// Leaves a route with those of its paths on a host that are `live` for its namespace, and warns of the others.
pub(super) fn keep_live_paths(route: &mut Exposed, host: &str, holder: &RouteKey, live: &BTreeSet<LivePath>) {
    let namespace = route.route.key.namespace.to_string();
    let is_here = |path: &&Exposure| path.host.as_deref() == Some(host);
    let is_live =
        |path: &&Exposure| live.contains(&LivePath::new(host, &namespace, path.expression.as_deref()));
    let keeps_host = if route.is_held() {
        // It keeps its live rules, whatever it declares.
        let first = live.range(LivePath::new(host, &namespace, None)..).next();
        first.is_some_and(|path| path.host == host && path.namespace == namespace)
    } else {
        route.named().iter().filter(is_here).any(|path| is_live(&path))
    };
    if !keeps_host {
        let refusal = Notice::HostNotAllowed { host: host.to_owned(), route: holder.clone() };
        return route.deny_hosts(|name, _| (name == host).then(|| refusal.clone()));
    }
    let new = route.named().iter().filter(is_here).filter(|path| !is_live(path));
    for path in BTreeSet::from_iter(new.map(|path| path.path.text.clone())) {
        if route.standing == RouteState::Served {
            route.notices.push(refused_path(host, path, holder));
        }
    }
    route.exposures.retain(|path| !is_here(&path) || is_live(&path));
}

fn refused_path(host: &str, path: String, holder: &RouteKey) -> Notice {
    let text = format!(
        "path {path:?} of host {host:?} is not served because the host belongs to the namespace of {kind} {holder}; use another \
         host, or ask for this namespace to be added to that {kind}'s annotation {ALLOWED_NAMESPACES}",
        kind = holder.kind
    );
    let finding = Finding { path: Some(path), ..Finding::new(Reason::HostNotAllowed, Scope::host(host)) };
    Notice::OfSource(Severity::Blocking, Reason::HostNotAllowed, text, Box::new(finding))
}
