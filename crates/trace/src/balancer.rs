//! The links of a load balancer: its pools with their health, and which of them get requests.

use kinds::Reason;
use model::finding::Step;

use crate::facts::{Balancer, Facts, Pool};
use crate::link::Link;
use crate::state::{Health, State};
use crate::way::{Instead, Through, Way};

fn link(balancer: &Balancer, health: Health) -> Link {
    Link { name: balancer.id.key.to_string(), ..Link::of(Step::Balancer, &balancer.id, health) }
}

/// Returns the link of a load balancer that leaves the host to its records, if it has any. `all` are those of the host.
pub(super) fn idle(facts: &Facts, balancer: &Balancer, all: &[Balancer], has_record: bool) -> Link {
    let mut health = balancer.health.clone();
    if health.state == State::Ok {
        health = State::Warning.because("it is disabled");
    }
    if has_record {
        health = State::Warning.because(format!("the DNS records answer instead: {}", health.message));
    } else if balancer.is_outdated
        && balancer.enabled != Some(false)
        && !facts.deleted.contains(&balancer.id)
        && let Some(holder) = all.iter().find(|other| !other.is_outdated)
    {
        let why =
            format!("{} has the host, and is disabled; enable that one, or delete one of the two", holder.id);
        health = Health::down(Reason::HostnameConflict, why);
    }
    link(balancer, health)
}

/// Adds the next pool of a load balancer's list, or its fallback pool, unless it is there already.
pub(super) fn add_pool(pools: &mut Vec<Pool>, pool: Pool, is_fallback: bool) {
    let takes_requests = pool.takes_requests || is_fallback && pool.may_serve;
    let pool = Pool { takes_requests, is_fallback, ..pool };
    match pools.iter_mut().find(|known| (&known.id, &known.link.name) == (&pool.id, &pool.link.name)) {
        Some(known) if takes_requests && !known.takes_requests => *known = pool,
        Some(_) => {}
        None => pools.push(pool),
    }
}

/// Returns the positions of the pools that get requests.
fn active(balancer: &Balancer) -> Vec<usize> {
    let usable = |is_fallback: bool| {
        let pools = balancer.pools.iter().enumerate();
        let usable = pools.filter(|(_, pool)| pool.takes_requests && pool.is_fallback == is_fallback);
        Vec::from_iter(usable.map(|(position, _)| position))
    };
    let mut active = usable(false);
    if active.is_empty() {
        active = usable(true);
    }
    if balancer.takes_first {
        active.truncate(1);
    }
    active
}

/// Follows a load balancer that serves. `leads_to_tunnel` says whether a hostname is one that kflare sends to a tunnel.
pub(super) fn way(
    facts: &Facts,
    host: &str,
    balancer: &Balancer,
    leads_to_tunnel: impl Fn(&str) -> bool,
) -> Way {
    let active = active(balancer);
    let outage = active.is_empty().then(|| {
        Health::down(Reason::NoHealthyPool, "every pool is drained or unhealthy; run `kflare check`")
    });
    let mut way = Way {
        links: vec![link(balancer, balancer.health.clone().or_worse(outage))],
        is_proxied: if balancer.is_outdated { None } else { balancer.is_proxied },
        asked_by: Some(balancer.id.clone()),
        is_balanced: true,
        is_outdated: balancer.is_outdated || balancer.pools.iter().any(|pool| pool.is_outdated),
        ..Way::default()
    };
    for (position, pool) in balancer.pools.iter().enumerate() {
        let is_spare = !active.is_empty() && !active.contains(&position);
        way.tunnels.extend(pool.tunnels.iter().map(|(tunnel, host)| Through {
            tunnel: tunnel.clone(),
            host: host.clone(),
            instead: is_spare.then_some(Instead::Pool),
        }));
        let advice = unsupported(pool, &leads_to_tunnel);
        let mut link = pool.link.clone();
        link.health = link.health.or_worse(advice.iter().map(|advice| State::Warning.because(advice)));
        if !pool.tunnels.is_empty() {
            link.name += " (this cluster)";
        }
        way.advice.extend(link.object.clone().zip(advice));
        way.links.push(link);
    }
    // The first tunnel is the one whose paths are shown.
    let has_rules = |through: &Through| {
        let mut rules =
            facts.covering(through.host.as_deref().unwrap_or(host)).flat_map(|(_, named)| &named.rules);
        rules.any(|rule| rule.tunnel == through.tunnel)
    };
    way.tunnels.sort_by_key(|through| (through.instead.is_some(), !has_rules(through)));
    if way.tunnels.is_empty() {
        let name = if way.advice.is_empty() { "outside this cluster" } else { "unknown" };
        way.origin = Some(Link::new(Step::Origin, name, Health::UNCHECKED));
    }
    way
}

/// Returns the fix for a pool whose origin is the public hostname of a tunnel, and not the tunnel itself.
fn unsupported(pool: &Pool, leads_to_tunnel: impl Fn(&str) -> bool) -> Option<String> {
    let host = pool.addresses.iter().find(|address| leads_to_tunnel(address))?;
    Some(format!(
        "its origin {host} is a host that a tunnel serves, which Cloudflare does not support as an origin; set tunnelName or \
         tunnelRef in place of address"
    ))
}
