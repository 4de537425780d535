//! Decides which namespaces may use a host, for `--host-ownership`.
//!
//! The oldest route decides. An old route can be edited, though, so one that adds a host may not take it from a
//! namespace that is already being served.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Key;
use serde_json::Value;

use super::attribution::OF_OTHER_CLUSTERS;
use super::dot_segments;
use super::live::{LiveRule, namespace_of};
use crate::RouteKey;
use crate::dns::AllowedNamespaces;
use crate::routing::model::{
    Exposed, Exposure, FAILED, NOT_FOUND, Notice, Reach, RouteIdentity, RouteState, covering,
};
use crate::routing::source::DEFAULT_SOURCE;

/// The hosts that a tunnel serves, each with a route that it serves there.
pub(crate) type Served = BTreeSet<(String, RouteKey)>;

/// Removes from each route the hosts that belong to another namespace, with a warning for each. `grants` has the value of
/// `kflare.dev/allowed-namespaces` for the routes that set it.
pub(crate) fn restrict(
    all: &mut [&mut Arc<Exposed>],
    grants: &BTreeMap<RouteKey, AllowedNamespaces>,
    tunnels: &[&Served],
) {
    let mut claims = Vec::new();
    for exposed in all.iter().filter(|exposed| exposed.standing != RouteState::Going) {
        for host in exposed.named_hosts() {
            let RouteIdentity { created, key, .. } = exposed.claimant(host).clone();
            let claim = (host.to_owned(), key);
            claims.push((!tunnels.iter().any(|served| served.contains(&claim)), created, claim.1, claim.0));
        }
    }
    for (host, key) in tunnels.iter().copied().flatten().filter(|(_, key)| key.name == OF_OTHER_CLUSTERS) {
        let is_back = |one: &&&mut Arc<Exposed>| {
            let leads_there = |path: &Exposure| path.service.contains(&format!(".{}.svc.", key.namespace));
            let is_its = one.route.key.namespace == key.namespace || one.named().iter().any(leads_there);
            is_its && one.named_hosts().any(|named| named == host)
        };
        let back = all.iter().filter(is_back).map(|one| one.claimant(host)).min();
        claims.push((false, Timestamp::MIN, back.map_or(key, |it| &it.key).clone(), host.clone()));
    }
    claims.sort();
    let mut holders: BTreeMap<&str, (usize, &RouteKey)> = BTreeMap::new();
    let mut granted: BTreeMap<(String, &str), AllowedNamespaces> = BTreeMap::new();
    let mut too_late: BTreeMap<(&RouteKey, &str), &RouteKey> = BTreeMap::new();
    for (rank, (is_new, created, key, host)) in claims.iter().enumerate() {
        // Once it is served, the older route would own the host and everything that it covers.
        let is_ours =
            |host: &str| holder_of(host, &holders).is_some_and(|route| route.namespace == key.namespace);
        let mut served = claims.iter().take_while(|(is_other_new, ..)| *is_new && !is_other_new);
        if let Some((.., evicted, _)) = served.find(|(_, since, other, theirs)| {
            let is_covered =
                || theirs == host || host.strip_prefix('*').is_some_and(|suffix| theirs.ends_with(suffix));
            (since, other) > (created, key)
                && other.namespace != key.namespace
                && is_covered()
                && !is_ours(theirs)
        }) {
            too_late.insert((key, host), evicted);
            continue;
        }
        holders.entry(host).or_insert((rank, key));
        if let Some(listed) = grants.get(key) {
            granted.entry((host.clone(), &key.namespace)).or_default().add_all(listed);
        }
    }
    for exposed in all {
        let deny = |host: &str, key: &RouteKey| {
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
        let oldest = || naming.iter().map(|one| &one.route).min().map(|route| &*route.key.namespace);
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
            named.or(declaring.map(|one| &*one.route.key.namespace)).or(namespace).or_else(oldest);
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
        let denied = one.notices.iter().filter(|notice| notice.reason() == kinds::Reason::HostNotAllowed);
        denied.map(|notice| (one.route.key.clone(), notice.clone()))
    })
}
