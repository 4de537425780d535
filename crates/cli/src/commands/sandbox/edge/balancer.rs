//! Chooses the origin of a load balancer for the simulated edge, as the steering policy `off` does.

use kinds::json::{items, text};
use sandbox::cloudflare::Cloudflare;
use serde_json::{Value, json};

/// Returns a record that stands for a load balancer's choice, and a note about that. `record` is the name whose records would
/// answer otherwise, and only a more specific one wins.
pub(super) fn answering(
    cloudflare: &Cloudflare,
    zone: &str,
    host: &str,
    record: &str,
) -> Option<(Value, String)> {
    let specificity = |name: &str| (name == host, name.len());
    let covers = |name: &str| name == host || name.strip_prefix('*').is_some_and(|end| host.ends_with(end));
    let balancers = cloudflare.objects_of("load-balancer").into_iter();
    let balancer = balancers
        .filter(|it| it.scope == zone && it.json["enabled"] != false && covers(&it.key))
        .max_by_key(|it| specificity(&it.key))
        .filter(|it| specificity(&it.key) >= specificity(record))?;
    let pools = cloudflare.objects_of("load-balancer-pool");
    let enabled = |id: &Value| pools.iter().find(|pool| *id == pool.id && pool.json["enabled"] != false);
    let mut preferred = items(&balancer.json, "default_pools").iter().filter_map(enabled);
    let pool =
        preferred.find(|pool| pool.json["healthy"] != false).or(enabled(&balancer.json["fallback_pool"]));
    let origins = pool.map_or(&[][..], |pool| items(&pool.json, "origins")).iter();
    let origin = origins.filter(|it| it["enabled"] != false).min_by_key(|it| it["healthy"] == false);
    let address = origin.map_or("no origin", |origin| text(origin, "address"));
    let record = json!({ "name": balancer.key, "type": "CNAME", "content": address, "proxied": balancer.json["proxied"] });
    let choice = pool.map_or("has no enabled pool".to_owned(), |pool| format!("chose the pool {}", pool.key));
    Some((record, format!("the load balancer {} answers in place of DNS, and {choice}", balancer.key)))
}
