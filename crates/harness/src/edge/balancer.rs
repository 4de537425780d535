//! Chooses the origin of a load balancer for the simulated edge, as the steering policy `off` does.
//!
//! Docs, `load-balancing/understand-basics/health-details`: the first healthy pool in order gets the request, and
//! otherwise the fallback pool, unless it is disabled.

use kinds::hooks::domain_name::canonical;
use kinds::json::{items, text};
use sandbox::cloudflare::{CloudObject, Cloudflare};
use serde_json::{Value, json};

use super::dns;

/// Where a load balancer sends a request.
#[derive(Debug)]
pub(crate) struct Choice {
    pub(crate) balancer: CloudObject,
    pool: Option<String>,
    pub(super) origin: Option<Value>,
}

impl Choice {
    /// A record that stands for the choice.
    pub(super) fn record(&self) -> Value {
        let address = self.origin.as_ref().map_or("no origin", |origin| text(origin, "address"));
        let proxied = &self.balancer.json["proxied"];
        json!({ "name": self.balancer.key, "type": "CNAME", "content": address, "proxied": proxied })
    }

    /// Whether only an unhealthy origin was left to choose.
    pub(crate) fn is_unhealthy(&self) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin["healthy"] == false)
    }

    /// The Host header that the origin sets in place of the visitor's (docs,
    /// `load-balancing/additional-options/override-http-host-headers`).
    pub(super) fn host_header(&self) -> Option<&str> {
        self.origin.as_ref()?["header"]["Host"][0].as_str()
    }

    pub(super) fn note(&self) -> String {
        let choice = match (&self.pool, self.host_header()) {
            (None, _) => "has no enabled pool".to_owned(),
            (Some(pool), None) => format!("chose the pool {pool}"),
            (Some(pool), Some(host)) => format!("chose the pool {pool}, whose origin gets the Host {host}"),
        };
        format!("the load balancer {} answers in place of DNS, and {choice}", self.balancer.key)
    }
}

/// Returns the choice of the load balancer that answers for `host`. `record` is the name whose records would
/// answer otherwise, and only a more specific one wins, or any if the load balancer is disabled (docs,
/// `load-balancing/load-balancers/dns-records`).
pub(super) fn choose(cloudflare: &Cloudflare, zone: &str, host: &str, record: &str) -> Option<Choice> {
    let specificity = |name: &str| (name == host, name.len());
    let covers = |name: &str| name == host || name.strip_prefix('*').is_some_and(|end| host.ends_with(end));
    let balancers = cloudflare.objects_of("load-balancer").into_iter();
    let balancer = balancers
        .filter(|balancer| {
            balancer.scope == zone && balancer.json["enabled"] != false && covers(&balancer.key)
        })
        .max_by_key(|balancer| specificity(&balancer.key))?;
    if specificity(&balancer.key) < specificity(record) {
        return None;
    }
    let pools = cloudflare.objects_of("load-balancer-pool");
    let usable = |id: &Value| {
        pools.iter().find(|pool| *id == pool.id && pool.json["enabled"] != false && origin_of(pool).is_some())
    };
    let mut preferred = items(&balancer.json, "default_pools").iter().filter_map(usable);
    // The fallback pool gets the requests whatever its health.
    let pool =
        preferred.find(|pool| pool.json["healthy"] != false).or(usable(&balancer.json["fallback_pool"]));
    Some(Choice {
        pool: pool.map(|pool| pool.key.clone()),
        origin: pool.and_then(origin_of).cloned(),
        balancer,
    })
}

/// The first healthy origin that takes requests, or else the first unhealthy one. The order is the sandbox's own, so that
/// a response can be repeated.
fn origin_of(pool: &CloudObject) -> Option<&Value> {
    let takes_requests =
        |origin: &&Value| origin["enabled"] != false && origin["weight"].as_f64() != Some(0.0);
    items(&pool.json, "origins").iter().filter(takes_requests).min_by_key(|origin| origin["healthy"] == false)
}

/// Returns true if an origin's address is a hostname that Cloudflare proxies.
pub(super) fn is_proxied(cloudflare: &Cloudflare, address: &str) -> bool {
    let host = canonical(address);
    dns::zone_of(cloudflare, cloudflare.zones(), &host).is_some_and(|zone| {
        let records = dns::answering(cloudflare.records(text(&zone, "id")), text(&zone, "name"), &host);
        records.iter().any(|record| record["proxied"] == true)
    })
}
