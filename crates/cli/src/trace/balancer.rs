//! The links of a load balancer: its pools with their health, and which of them has a tunnel of this cluster.

use std::collections::BTreeMap;

use kinds::hooks::domain_name::canonical;
use kinds::json::{as_items, as_text};
use kinds::names::routing::{BALANCER_KIND, PARAMETERS_KIND, POOL_KIND};
use kinds::{Key, Resource};
use plan::routing::index::TunnelSource;

use super::report::{Health, Link, State, Step};
use crate::cluster::{Snapshot, targets};

/// Where a load balancer sends requests.
pub(super) struct Balanced {
    pub(super) links: Vec<Link>,
    /// The tunnel of this cluster's pool.
    pub(super) tunnel: Option<TunnelSource>,
    /// Whether another pool gets the requests instead, so that a fault in this cluster reaches no visitor.
    pub(super) is_spare: bool,
}

/// Whether the load balancer answers for its host, as far as its status shows.
pub(super) fn is_serving(balancer: &Resource) -> bool {
    balancer.status["cloudflareMetadata"]["enabled"] == true
}

/// Returns the link of a load balancer that leaves the host to its records, if it has any.
pub(super) fn idle(snapshot: &Snapshot, balancer: &Resource, has_record: bool) -> Link {
    let mut health = snapshot.health(BALANCER_KIND, balancer);
    if health.state == State::Ok {
        health = State::Warning.because("it is disabled");
    }
    if has_record {
        health = State::Warning.because(format!("the DNS records answer instead: {}", health.message));
    }
    Step::Balancer.link(balancer.key(), health)
}

/// Traces a load balancer that serves. `addresses` has the cluster's tunnels, and `with_rules` those with rules for the host.
pub(super) fn trace(
    snapshot: &Snapshot,
    balancer: &Resource,
    addresses: &BTreeMap<String, TunnelSource>,
    with_rules: &[&TunnelSource],
) -> Balanced {
    let mut keys = targets(BALANCER_KIND, balancer, POOL_KIND);
    let named = as_items(&balancer.spec["defaultPools"]).iter().chain([&balancer.spec["fallbackPool"]]);
    let ids = Vec::from_iter(named.filter_map(|pool| pool["id"].as_str()));
    let with_id = |id: &str| snapshot.all(POOL_KIND).find(|it| it.status_str("/poolID") == Some(id));
    keys.extend(ids.iter().filter_map(|id| Some(with_id(id)?.key())));
    let (mut links, mut pools) = (Vec::new(), Vec::new());
    for (_, key) in keys.iter().enumerate().filter(|(at, key)| !keys[..*at].contains(key)) {
        let pool = snapshot.get(POOL_KIND, key);
        let missing =
            || snapshot.unknown(&[POOL_KIND]).unwrap_or(State::Warning.because("it does not exist"));
        links.push(Step::Pool.link(key, pool.map_or_else(missing, |it| pool_health(snapshot, it))));
        pools.push(pool);
    }
    let mut foreign = Vec::from_iter(ids.into_iter().filter(|id| with_id(id).is_none()));
    foreign.dedup();
    let own = pools.iter().enumerate().filter_map(|(at, pool)| Some((at, (*pool)?)));
    let own =
        own.flat_map(|(at, pool)| tunnels(snapshot, pool, addresses).into_iter().map(move |it| (at, it)));
    let own = own.min_by_key(|(_, tunnel)| !with_rules.contains(&tunnel));
    let may_serve = |pool: &Option<&Resource>| pool.is_none_or(takes_requests);
    let is_served = !foreign.is_empty() || pools.iter().any(may_serve);
    if let Some((at, _)) = &own {
        links[*at].name += " (this cluster)";
    }
    let outage = State::Broken.because("every pool is drained or unhealthy; run `kflare check`");
    let health = snapshot.health(BALANCER_KIND, balancer).or_worse((!is_served).then_some(outage));
    links.insert(0, Step::Balancer.link(balancer.key(), health));
    links.extend(
        foreign.iter().map(|id| Step::Pool.link(id, State::Unchecked.because("not in this cluster"))),
    );
    let is_spare = is_served && own.as_ref().is_some_and(|(at, _)| !may_serve(&pools[*at]));
    Balanced { links, tunnel: own.map(|(_, tunnel)| tunnel), is_spare }
}

fn is_drained(pool: &Resource) -> bool {
    pool.status["cloudflareMetadata"]["enabled"] == false
}

fn takes_requests(pool: &Resource) -> bool {
    !is_drained(pool) && pool.status["healthy"] != false
}

/// One pool takes no host down, so its worst state is a warning.
fn pool_health(snapshot: &Snapshot, pool: &Resource) -> Health {
    let probed = match pool.status["healthy"].as_bool() {
        _ if is_drained(pool) => State::Warning.because("drained"),
        Some(true) => State::Ok.because("healthy"),
        Some(false) => State::Warning.because("unhealthy; `kflare check` traces the probe"),
        None if pool.spec.get("monitorRef").is_some() => State::Unchecked.because("no result of a probe yet"),
        None => State::Unchecked.because("without a monitor, nothing fails over"),
    };
    let own = snapshot.health(POOL_KIND, pool);
    if own.state > State::Ok { Health { state: own.state.min(State::Warning), ..own } } else { probed }
}

/// Returns the origins of a pool that are tunnels of this cluster.
fn tunnels(
    snapshot: &Snapshot,
    pool: &Resource,
    addresses: &BTreeMap<String, TunnelSource>,
) -> Vec<TunnelSource> {
    let default = snapshot.routing().and_then(|it| it.flags.as_ref()).map(|it| it.name.as_str());
    let named = |name: &str| -> Option<Key> {
        Some(snapshot.all(PARAMETERS_KIND).find(|it| it.spec["name"] == name)?.key())
    };
    let origins =
        as_items(&pool.spec["origins"]).iter().filter_map(|origin| match origin["tunnelName"].as_str() {
            Some(name) if default == Some(name) => Some(TunnelSource::Default),
            Some(name) => named(name).map(TunnelSource::Tunnel),
            None => addresses.get(&canonical(as_text(&origin["address"]))).cloned(),
        });
    origins.chain(targets(POOL_KIND, pool, PARAMETERS_KIND).into_iter().map(TunnelSource::Tunnel)).collect()
}
