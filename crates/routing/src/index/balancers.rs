//! Reads the origins to which the LoadBalancers send their requests. A tunnel among them keeps the rules of their hosts.

use std::collections::BTreeSet;

use kinds::hooks::domain_name::canonical;
use kinds::json::{items, text};
use kinds::names::routing::{BALANCER_KIND, POOL_KIND};
use kinds::{Key, Resource};
use model::resources::Resources;
use serde_json::Value;

/// Where the LoadBalancers send their requests.
#[derive(Debug, Default)]
pub(super) struct TunnelOrigins {
    /// Each origin, with the host that it gets.
    pub(super) origins: BTreeSet<(Origin, String)>,
    /// The hosts that the requests of the enabled LoadBalancers have, each with the host that the visitors asked for.
    pub(super) hosts: BTreeSet<(String, String)>,
}

/// The ways in which a pool can name a tunnel.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    Resource(Key),
    Name(String),
    Address(String),
    /// Until an edit has reached Cloudflare, the requests go where they went before, which no manifest says.
    Any,
}

impl TunnelOrigins {
    pub(super) fn read(cache: &dyn Resources) -> Self {
        let mut all = Self::default();
        for id in cache.all(BALANCER_KIND) {
            let balancer = cache.get(id.kind, &id.key);
            let Some(balancer) = balancer.found() else { continue };
            let (pools, host) = (pools_of(balancer, cache), canonical(text(&balancer.spec, "name")));
            if is_enabled(balancer) {
                let rewritten = pools.iter().flat_map(|pool| origins(pool, &host)).map(|(_, sent)| sent);
                all.hosts.extend(rewritten.chain([host.clone()]).map(|sent| (sent, host.clone())));
            }
            if !pools.iter().chain([balancer]).all(is_in_sync) {
                all.origins.extend(
                    pools.iter().flat_map(|pool| origins(pool, &host)).map(|(_, host)| (Origin::Any, host)),
                );
                all.origins.insert((Origin::Any, host));
            } else if is_enabled(balancer) {
                all.origins.extend(
                    pools.iter().filter(|pool| is_enabled(pool)).flat_map(|pool| origins(pool, &host)),
                );
            }
        }
        all
    }
}

fn is_enabled(resource: &Resource) -> bool {
    resource.status["cloudflareMetadata"]["enabled"] == true
}

fn is_in_sync(resource: &Resource) -> bool {
    resource.ready() == Some("True") && resource.observed_generation() == Some(resource.metadata.generation)
}

/// Returns the pools of this cluster that a LoadBalancer names, by reference or by ID.
fn pools_of(balancer: &Resource, cache: &dyn Resources) -> Vec<Resource> {
    let entries =
        Vec::from_iter(items(&balancer.spec, "defaultPools").iter().chain([&balancer.spec["fallbackPool"]]));
    let is_named = |key: &Key| {
        entries.iter().any(|entry| match entry["poolRef"]["name"].as_str() {
            Some(name) => *key == Key::new(&balancer.metadata.namespace, name),
            None => cache.external_id(POOL_KIND, key) == Some(text(entry, "id")),
        })
    };
    let named = cache.all(POOL_KIND).into_iter().filter(|id| is_named(&id.key));
    named.filter_map(|id| cache.get(id.kind, &id.key).found().cloned()).collect()
}

fn origins(pool: &Resource, host: &str) -> Vec<(Origin, String)> {
    let read = |origin: &Value| {
        let place = match (origin["tunnelRef"]["name"].as_str(), origin["tunnelName"].as_str()) {
            (Some(name), _) => Origin::Resource(Key::new(&pool.metadata.namespace, name)),
            (None, Some(name)) => Origin::Name(name.to_owned()),
            (None, None) => Origin::Address(canonical(text(origin, "address"))),
        };
        (place, canonical(origin["host"].as_str().unwrap_or(host)))
    };
    items(&pool.spec, "origins").iter().filter(|origin| origin["enabled"] != false).map(read).collect()
}
