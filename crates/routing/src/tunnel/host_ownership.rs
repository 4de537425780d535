//! Decides which namespaces may use a host, for `--host-ownership`.
//!
//! The oldest route decides. An old route can be edited, though, so one that adds a host may not take it from a
//! namespace that is already being served.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Key;
use model::RouteKey;
use model::dns::AllowedNamespaces;
use model::dns::host::{covering, is_wildcard};
use model::trusted::TrustedNamespaces;
use serde_json::Value;

use super::attribution::OF_OTHER_CLUSTERS;
use super::dot_segments;
use super::live::{LiveRule, RuleOfPath, namespace_of};
use crate::source::DEFAULT_SOURCE;
use crate::types::{Exposed, Exposure, FAILED, NOT_FOUND, Notice, Reach, RouteIdentity, RouteState};

/// The hosts that a tunnel serves, each with a route that it serves there.
pub(crate) type Served = BTreeSet<(String, RouteKey)>;

/// The namespace that holds each host that several namespaces have named.
pub(crate) type StoredHolders = BTreeMap<String, String>;

/// The hosts that several namespaces name, and those with a stored holder.
pub(crate) type SharedHosts = BTreeMap<String, SharedHost>;

/// The namespaces that have a route for a host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedHost {
    pub(crate) namespaces: BTreeSet<String>,
    /// The namespace that holds it, if that is certain enough to be stored.
    pub(crate) holder: Option<String>,
}

/// A route's claim to a host. The order of the fields is the order of precedence.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Claim {
    /// Whether no tunnel serves the host for the route yet.
    is_new: bool,
    /// Whether the host is served for it only because another namespace shares it.
    is_guest: bool,
    created: Timestamp,
    key: RouteKey,
    host: String,
}

fn claims(all: &[&mut Arc<Exposed>], tunnels: &[&Served]) -> Vec<Claim> {
    let mut claims = Vec::new();
    for exposed in all.iter().filter(|exposed| exposed.standing != RouteState::Going) {
        for host in exposed.named_hosts() {
            let RouteIdentity { created, key, .. } = exposed.claimant(host).clone();
            let entry = (host.to_owned(), key);
            let is_new = !tunnels.iter().any(|served| served.contains(&entry));
            claims.push(Claim { is_new, is_guest: false, created, key: entry.1, host: entry.0 });
        }
    }
    for (host, key) in tunnels.iter().copied().flatten().filter(|(_, key)| key.name == OF_OTHER_CLUSTERS) {
        let is_back = |one: &&&mut Arc<Exposed>| {
            let leads_there = |path: &Exposure| path.service.contains(&format!(".{}.svc.", key.namespace));
            let is_its = one.route.key.namespace == key.namespace || one.named().iter().any(leads_there);
            is_its && one.named_hosts().any(|named| named == host)
        };
        let back = all.iter().filter(is_back).map(|one| one.claimant(host)).min();
        // If several namespaces have rules, those do not say which of them has the host.
        let mut routes = tunnels.iter().flat_map(|served| routes_of(served, host));
        let is_shared = routes
            .any(|(_, other)| other.namespace != key.namespace && back.is_none_or(|back| back.key != *other));
        let created =
            if is_shared { back.map_or(Timestamp::MAX, |route| route.created) } else { Timestamp::MIN };
        let key = back.map_or(key, |route| &route.key).clone();
        claims.push(Claim { is_new: false, is_guest: false, created, key, host: host.clone() });
    }
    claims
}

/// Marks the guests of the hosts that several namespaces name, because a rebuild or a standby gets their routes in another order.
/// The annotations decide only while no holder is stored, or a guest could keep its share by listing the holder. For the same
/// reason, a tenant's annotation never makes a guest of a trusted namespace.
fn mark_guests(
    claims: &mut [Claim],
    grants: &BTreeMap<RouteKey, AllowedNamespaces>,
    trusted: &TrustedNamespaces,
    stored: &StoredHolders,
) -> SharedHosts {
    let mut shared = SharedHosts::new();
    claims.sort_by(|one, other| one.host.cmp(&other.host));
    for rivals in claims.chunk_by_mut(|one, other| one.host == other.host) {
        let stored = stored.get(&rivals[0].host);
        let is_contested = rivals.iter().any(|claim| claim.key.namespace != rivals[0].key.namespace);
        if !is_contested && stored.is_none() {
            continue;
        }
        let routes = rivals.iter().filter(|claim| claim.key.name != OF_OTHER_CLUSTERS);
        let namespaces = BTreeSet::from_iter(routes.map(|claim| claim.key.namespace.to_string()));
        let mut holder = stored.filter(|holder| namespaces.contains(*holder)).cloned();
        if let Some(holder) = &holder {
            for claim in rivals.iter_mut() {
                claim.is_guest = *claim.key.namespace != **holder;
            }
            // The holder may have replaced its route, or this cluster may have refused it so far.
            if rivals.iter().all(|claim| claim.is_guest || claim.is_new) {
                rivals.iter_mut().filter(|claim| !claim.is_guest).for_each(|claim| claim.is_new = false);
            }
        } else if is_contested {
            holder = mark_listed_guests(rivals, grants, trusted);
        }
        shared.insert(rivals[0].host.clone(), SharedHost { namespaces, holder });
    }
    shared
}

/// Marks the served claims to one host whose namespace another lists, but not the other way round. Returns the holder, unless
/// that is not served yet, or the routes of a rebuilt cluster are still missing.
fn mark_listed_guests(
    rivals: &mut [Claim],
    grants: &BTreeMap<RouteKey, AllowedNamespaces>,
    trusted: &TrustedNamespaces,
) -> Option<String> {
    let served = Vec::from_iter(rivals.iter().filter(|claim| !claim.is_new).map(|claim| claim.key.clone()));
    let lists = |namespace: &str, other: &str| {
        let mut own = served.iter().filter(|key| key.namespace == namespace);
        own.any(|key| grants.get(key).is_some_and(|list| list.includes(other)))
    };
    for claim in rivals.iter_mut().filter(|claim| !claim.is_new) {
        let own = &*claim.key.namespace;
        let mut sharers =
            served.iter().filter(|other| trusted.is_tenant(own) || !trusted.is_tenant(&other.namespace));
        claim.is_guest = sharers.any(|other| lists(&other.namespace, own) && !lists(own, &other.namespace));
    }
    let first = rivals.iter().min().filter(|first| !first.is_new)?;
    served.iter().all(|key| key.name != OF_OTHER_CLUSTERS).then(|| first.key.namespace.to_string())
}

/// Removes from each route the hosts that belong to another namespace, with a warning for each. `grants` has the value of
/// `kflare.dev/allowed-namespaces` for the routes that set it. `permitted` has the hosts that a holder of a higher rank
/// lets a namespace use.
pub(crate) fn restrict(
    all: &mut [&mut Arc<Exposed>],
    grants: &BTreeMap<RouteKey, AllowedNamespaces>,
    tunnels: &[&Served],
    permitted: &BTreeSet<(String, String)>,
    trusted: &TrustedNamespaces,
    stored: &StoredHolders,
) -> SharedHosts {
    let mut claims = claims(all, tunnels);
    let shared = mark_guests(&mut claims, grants, trusted, stored);
    claims.sort();
    let mut holders: BTreeMap<&str, (usize, &RouteKey)> = BTreeMap::new();
    let mut granted: BTreeMap<(String, &str), AllowedNamespaces> = BTreeMap::new();
    let mut too_late: BTreeMap<(&RouteKey, &str), &RouteKey> = BTreeMap::new();
    for (rank, Claim { is_new, is_guest, created, key, host }) in claims.iter().enumerate() {
        // Once it is served, the older route would own the host and everything that it covers.
        let is_ours =
            |host: &str| holder_of(host, &holders).is_some_and(|route| route.namespace == key.namespace);
        // A guest does not, because the holder is stored.
        let is_invited = *is_guest
            && holders.get(host.as_str()).is_some_and(|(_, holder)| {
                granted
                    .get(&(host.clone(), &*holder.namespace))
                    .is_some_and(|list| list.includes(&key.namespace))
            });
        let mut served = claims.iter().take_while(|other| *is_new && !is_invited && !other.is_new);
        if let Some(evicted) = served.find(|other| {
            let theirs = &other.host;
            let is_covered =
                || theirs == host || host.strip_prefix('*').is_some_and(|suffix| theirs.ends_with(suffix));
            (&other.created, &other.key) > (created, key)
                && other.key.namespace != key.namespace
                && is_covered()
                && !is_ours(theirs)
        }) {
            too_late.insert((key, host), &evicted.key);
            continue;
        }
        holders.entry(host).or_insert((rank, key));
        if let Some(listed) = grants.get(key) {
            granted.entry((host.clone(), &key.namespace)).or_default().add_all(listed);
        }
    }
    for exposed in all {
        let deny = |host: &str, key: &RouteKey| {
            if !permitted.is_empty() && permitted.contains(&(host.to_owned(), key.namespace.to_string())) {
                return None;
            }
            if let Some(other) = too_late.get(&(key, host)) {
                let (host, other) = (host.to_owned(), (*other).clone());
                return Some(Notice::HostAddedTooLate { kind: key.kind, host, other });
            }
            let route = holder_of(host, &holders)?;
            let mut lists = covering(host).filter_map(|name| granted.get(&(name, &route.namespace)));
            let is_allowed =
                route.namespace == key.namespace || lists.any(|list| list.includes(&key.namespace));
            (!is_allowed).then(|| Notice::HostNotAllowed { host: host.to_owned(), route: route.clone() })
        };
        // Views share the routes that stay as they are.
        if exposed.named_hosts().any(|host| deny(host, &exposed.claimant(host).key).is_some()) {
            Arc::make_mut(exposed).deny_hosts(deny);
        }
    }
    shared
}

/// Finds the route that holds each host that is no wildcard and that several namespaces name, for `--host-ownership=routes`.
pub(crate) fn exact_holders(
    all: &[&mut Arc<Exposed>],
    grants: &BTreeMap<RouteKey, AllowedNamespaces>,
    tunnels: &[&Served],
    stored: &StoredHolders,
) -> (SharedHosts, BTreeMap<String, RouteKey>) {
    let mut claims = claims(all, tunnels);
    claims.retain(|claim| !is_wildcard(&claim.host));
    let mut shared = mark_guests(&mut claims, grants, &TrustedNamespaces::default(), stored);
    claims.retain(|claim| shared.contains_key(&claim.host));
    claims.sort_by(|one, other| (&one.host, one).cmp(&(&other.host, other)));
    let lists = |sharer: &Claim, guest: &Claim| {
        grants.get(&sharer.key).is_some_and(|list| list.includes(&guest.key.namespace))
    };
    let mut whole_hosts = BTreeSet::new();
    for route in all {
        let roots = route.named().iter().filter(|exposure| matches!(&*exposure.path.text, "" | "/"));
        whole_hosts.extend(
            roots.filter_map(|root| root.host.as_deref()).map(|host| (host, &route.claimant(host).key)),
        );
    }
    let mut holders = BTreeMap::new();
    for rivals in claims.chunk_by(|one, other| one.host == other.host) {
        let first = &rivals[0];
        // A holder whose route is away, as in a reinstall, gets the host back, unless a new route has taken all of it.
        let has_moved = first.is_new && whole_hosts.contains(&(first.host.as_str(), &first.key));
        if let (false, Some(holder), Some(host)) =
            (has_moved, stored.get(&first.host), shared.get_mut(&first.host))
        {
            host.holder = Some(holder.clone());
        }
        // A new cluster gets its routes within one second, so their names would decide against the one that shares the host.
        let mut tied = rivals.iter().take_while(|claim| first.is_new && claim.created == first.created);
        let holder = tied.find(|claim| lists(claim, first) && !lists(first, claim)).unwrap_or(first);
        holders.insert(first.host.clone(), holder.key.clone());
    }
    (shared, holders)
}

/// The entries of one host.
pub(crate) fn routes_of<'s>(
    served: &'s Served,
    host: &'s str,
) -> impl Iterator<Item = &'s (String, RouteKey)> {
    let first = (host.to_owned(), RouteKey { kind: "", ..DEFAULT_SOURCE.key(Key::default()) });
    served.range(first..).take_while(move |(name, _)| name == host)
}

/// The first of the routes that name a host or a wildcard above it.
fn holder_of<'k>(host: &str, holders: &BTreeMap<&str, (usize, &'k RouteKey)>) -> Option<&'k RouteKey> {
    covering(host).filter_map(|name| holders.get(&*name)).min().map(|(_, route)| *route)
}

/// Attributes the `live` rules to `all` routes. Used after a restart, until the rules have been in sync.
pub(crate) fn served_by_rules<'e>(
    live: &[Value],
    all: impl Iterator<Item = &'e Exposed>,
    cluster_domain: &str,
) -> Served {
    let mut naming: BTreeMap<&str, Vec<&Exposed>> = BTreeMap::new();
    all.for_each(|one| one.named_hosts().for_each(|host| naming.entry(host).or_default().push(one)));
    let mut served = Served::new();
    for rule in live
        .iter()
        .map(LiveRule::read)
        .filter(|rule| rule.service != NOT_FOUND && !dot_segments::is_guard(rule))
    {
        let Some((host, naming)) = rule.host.and_then(|host| naming.get_key_value(host)) else { continue };
        // An ExternalName Service or a fixed status names no namespace, and the oldest route may have been refused.
        let closest = || {
            let distance = |one: &&&Exposed| {
                let paths = one.named().iter().filter(|path| rule.is_by(path));
                (Reverse(paths.map(|path| path.service == rule.service).max()), one.route.clone())
            };
            naming.iter().min_by_key(distance).map(|one| &*one.route.key.namespace)
        };
        // The origin of an HTTPRoute or Gateway need not be in its own namespace.
        let is_origin_of = |one: &&&Exposed| {
            one.reach != Reach::Namespace
                && one
                    .named()
                    .iter()
                    .any(|path| rule.is_by(path) && path.service == rule.service && rule.service != FAILED)
        };
        let declaring = naming.iter().filter(is_origin_of).min_by_key(|one| one.claimant(host));
        let namespace = namespace_of(rule.service, cluster_domain);
        let named =
            namespace.filter(|namespace| naming.iter().any(|one| one.route.key.namespace == *namespace));
        let namespace =
            named.or(declaring.map(|one| &*one.route.key.namespace)).or(namespace).or_else(closest);
        let mut its: Vec<_> =
            naming.iter().filter(|one| Some(&*one.route.key.namespace) == namespace).collect();
        if host.starts_with("*.") {
            // Of two routes with the same rule, the older may have added it later to gain the hosts below it.
            let has_rule = |one: &Exposed| one.named().iter().any(|exposure| rule.is_by(exposure));
            its = its
                .into_iter()
                .max_by_key(|one| (has_rule(one), !one.route.is_canary, &one.route))
                .into_iter()
                .collect();
        }
        served.extend(its.into_iter().map(|one| ((*host).to_owned(), one.claimant(host).key.clone())));
    }
    served
}

/// Reserves the hosts of `live` rules for the namespaces that they lead to. In a rebuilt cluster, a namespace that was
/// refused a host could otherwise get it by being applied first.
pub(crate) fn reserved<'l>(
    live: &'l [Value],
    cluster_domain: &'l str,
) -> impl Iterator<Item = (String, RouteKey)> + 'l {
    live.iter().map(LiveRule::read).filter_map(move |rule| {
        let key = Key::new(namespace_of(rule.service, cluster_domain)?, OF_OTHER_CLUSTERS);
        Some((rule.host?.to_owned(), DEFAULT_SOURCE.key(key)))
    })
}

/// The hosts that a tunnel serves once its rules are in sync with these routes.
pub(crate) fn served_by(all: &[Arc<Exposed>]) -> Served {
    let all = all.iter().filter(|one| one.standing != RouteState::Going || one.is_elsewhere);
    all.flat_map(|one| one.named_hosts().map(|host| (host.to_owned(), one.claimant(host).key.clone())))
        .collect()
}

/// The warnings about hosts of other namespaces, each with its route.
pub(crate) fn notices(all: &[Arc<Exposed>]) -> impl Iterator<Item = (RouteKey, Notice)> {
    all.iter().filter(|one| !one.is_elsewhere).flat_map(|one| {
        let denied = one.notices.iter().filter(|notice| {
            notice.reason() == kinds::Reason::HostNotAllowed
                || matches!(notice, Notice::RecordOfOtherNamespace { .. })
        });
        denied.map(|notice| (one.route.key.clone(), notice.clone()))
    })
}
