//! The models of LoadBalancerMonitor, LoadBalancerPool, LoadBalancer and HealthCheck.

use harness::checker::history::named_ids;
use harness::checker::object::{items, path, text};
use sandbox::cloudflare::CloudObject;
use serde_json::{Value, json};

use super::Subject;
use super::model::{Draw, Field, Model, same, same_set};
use super::references::{explains, granted, id_of, ids_of, same_if_set};

const COMMON: Model = Model { renames: true, explains, ..Model::PLAIN };

const FLAG: &str = "[null, true, false]";
const DESCRIPTION: Field = Field { spec: "description", live: "/description", values: r#"[null, "Shop"]"# };
const ENABLED: Field = Field { spec: "enabled", live: "/enabled", values: FLAG };
const INTERVAL: Field = Field { spec: "interval", live: "/interval", values: "[null, 120]" };
const TIMEOUT: Field = Field { spec: "timeout", live: "/timeout", values: "[null, 3]" };
const RETRIES: Field = Field { spec: "retries", live: "/retries", values: "[null, 0, 3]" };

pub(super) const MONITOR: Model = Model {
    kind: "LoadBalancerMonitor",
    product: "load-balancer-monitor",
    path: "/load_balancers/monitors",
    key_field: "description",
    keys: &["shop", "Shop", "blog"],
    fields: &[
        Field { spec: "type", live: "/type", values: r#"["http", "https"]"# },
        Field { spec: "host", live: "/header/Host/0", values: r#"[null, "shop.example.com"]"# },
        Field { spec: "path", live: "/path", values: r#"[null, "/healthz"]"# },
        Field { spec: "method", live: "/method", values: r#"[null, "HEAD"]"# },
        Field { spec: "port", live: "/port", values: "[null, 8443]" },
        Field { spec: "expectedCodes", live: "/expected_codes", values: r#"[null, "2xx"]"# },
        Field { spec: "expectedBody", live: "/expected_body", values: r#"[null, "alive"]"# },
        Field { spec: "followRedirects", live: "/follow_redirects", values: FLAG },
        Field { spec: "allowInsecure", live: "/allow_insecure", values: FLAG },
        Field { spec: "probeZone", live: "/probe_zone", values: r#"[null, "example.com"]"# },
        Field { spec: "consecutiveUp", live: "/consecutive_up", values: "[null, 2]" },
        Field { spec: "consecutiveDown", live: "/consecutive_down", values: "[null, 3]" },
        INTERVAL,
        TIMEOUT,
        RETRIES,
    ],
    drift: &[
        "interval=90",
        "path=/theirs",
        r#"{"header": {"Host": ["theirs.example.com"]}}"#,
        "description=renamed",
    ],
    matches: |subject, _| granted(subject),
    undeletable,
    ..COMMON
};

pub(super) const POOL: Model = Model {
    kind: "LoadBalancerPool",
    product: "load-balancer-pool",
    path: "/load_balancers/pools",
    keys: &["blue", "Blue", "green"],
    fields: &[
        Field { spec: "minimumOrigins", live: "/minimum_origins", values: "[null, 1, 2]" },
        Field { spec: "originSteering", live: "/origin_steering/policy", values: r#"[null, "hash"]"# },
        DESCRIPTION,
        ENABLED,
    ],
    drift: &[
        r#"{"origins": [{"name": "theirs", "address": "origin99.example.net"}]}"#,
        "check_regions=null",
        "enabled=false",
        "healthy=false",
        "name=renamed",
    ],
    draw: draw_pool,
    matches: pool_matches,
    undeletable,
    ..COMMON
};

pub(super) const BALANCER: Model = Model {
    kind: "LoadBalancer",
    product: "load-balancer",
    path: "/load_balancers",
    keys: &["balanced.{domain}", "eu.balanced.{domain}"],
    renames: false,
    is_in_zone: true,
    conflict: "HostnameConflict",
    fields: &[
        Field { spec: "steeringPolicy", live: "/steering_policy", values: r#"[null, "off", "random"]"# },
        Field { spec: "sessionAffinity", live: "/session_affinity", values: r#"[null, "none", "cookie"]"# },
        Field { spec: "sessionAffinityTTL", live: "/session_affinity_ttl", values: "[null, 3600]" },
        Field { spec: "failoverAcrossPools", live: "/adaptive_routing/failover_across_pools", values: FLAG },
        DESCRIPTION,
        ENABLED,
    ],
    drift: &[
        "proxied=false",
        "enabled=false",
        "steering_policy=random",
        r#"{"default_pools": ["@load-balancer-pool/blue"]}"#,
    ],
    draw: draw_balancer,
    matches: |subject, live| {
        same("defaultPools", &live["default_pools"], &ids_of(subject, "defaultPools")?.into())?;
        same(
            "fallbackPool",
            &live["fallback_pool"],
            &id_of(subject, &subject.object["spec"]["fallbackPool"])?,
        )?;
        same("proxied", &live["proxied"], &json!(subject.object["spec"]["proxied"] != false))?;
        same_if_set(subject, live, &[("/ttl", "/ttl")])
    },
    explains: |subject, reason| {
        let would_convert = subject.object["spec"]["proxied"].is_null()
            && Model::of_kind(subject.kind)
                .and_then(|model| model.at_key(subject))
                .is_some_and(|live| live.json["proxied"] != true);
        reason == "AlreadyExists" && would_convert
            || reason == "HostNotServed" && lacks_pool(subject)
            || (COMMON.explains)(subject, reason)
    },
    ..COMMON
};

pub(super) const HEALTH_CHECK: Model = Model {
    kind: "HealthCheck",
    product: "health-check",
    path: "/healthchecks",
    keys: &["www", "WWW", "origin"],
    is_in_zone: true,
    fields: &[
        // The type is immutable, so an edit that drew another would be rejected.
        Field { spec: "type", live: "/type", values: r#"["HTTPS"]"# },
        Field { spec: "address", live: "/address", values: r#"["www.example.com", "origin7.example.net"]"# },
        Field { spec: "host", live: "/http_config/header/Host/0", values: r#"[null, "shop.example.com"]"# },
        Field { spec: "path", live: "/http_config/path", values: r#"[null, "/healthz"]"# },
        Field { spec: "method", live: "/http_config/method", values: r#"[null, "HEAD"]"# },
        Field { spec: "expectedBody", live: "/http_config/expected_body", values: r#"[null, "alive"]"# },
        Field { spec: "followRedirects", live: "/http_config/follow_redirects", values: FLAG },
        Field { spec: "allowInsecure", live: "/http_config/allow_insecure", values: FLAG },
        Field { spec: "consecutiveFails", live: "/consecutive_fails", values: "[null, 3]" },
        Field { spec: "consecutiveSuccesses", live: "/consecutive_successes", values: "[null, 2]" },
        Field { spec: "suspended", live: "/suspended", values: FLAG },
        DESCRIPTION,
        INTERVAL,
        TIMEOUT,
        RETRIES,
    ],
    created_with: " type=HTTPS",
    drift: &[
        "address=origin99.example.net",
        "http_config.path=/theirs",
        "suspended=true",
        "status=unhealthy",
        "name=renamed",
    ],
    draw: |draw| {
        json!({
            "port": draw.one_of(&json!([null, 8443])),
            "expectedCodes": draw.one_of(&json!([null, ["302", "2xx"]])),
            "checkRegions": draw.one_of(&json!([null, ["WEU", "ENAM"]])),
        })
    },
    matches: check_matches,
    ..COMMON
};

/// Whether a pool of a load balancer names an object that Cloudflare no longer has, as a paused one does.
fn lacks_pool(subject: &Subject<'_>) -> bool {
    let entries =
        items(subject.object, "/spec/defaultPools").iter().chain([&subject.object["spec"]["fallbackPool"]]);
    let mut pools = entries.filter_map(|entry| subject.referenced(POOL.kind, &entry["poolRef"]));
    pools.any(|pool| {
        named_ids(POOL.kind, &pool).iter().any(|id| subject.live.iter().all(|live| live.id != *id))
    })
}

/// Cloudflare keeps a monitor that a pool names, and a pool that a load balancer names.
fn undeletable(subject: &Subject<'_>, own: &CloudObject) -> Option<&'static str> {
    let mut others =
        subject.live.iter().filter(|it| it.product.starts_with(BALANCER.product) && it.id != own.id);
    others.any(|it| it.json.to_string().contains(&own.id)).then_some("InUse")
}

fn draw_pool(draw: &mut Draw<'_>) -> Value {
    // Cloudflare returns them in another order.
    let first = json!([
        { "name": "west", "address": "origin10.example.net" },
        { "name": "west", "address": "origin11.example.net", "port": 8443, "weight": 0.5 },
    ]);
    let second = json!([
        { "name": "east", "address": "origin.example.net", "host": "origin.example.net" },
        { "name": "east", "address": "origin.example.net", "enabled": false, "weight": 0 },
    ]);
    json!({
        "origins": [draw.one_of(&first), draw.one_of(&second)],
        "checkRegions": draw.one_of(&json!([["WEU"], ["WEU", "ENAM"], ["ALL_DATA_CENTERS"]])),
        "monitorRef": draw.reference(MONITOR.kind).filter(|_| draw.random.chance(70)),
    })
}

fn pool_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    granted(subject)?;
    let spec = &subject.object["spec"];
    match items(spec, "/checkRegions") {
        [all] if all == "ALL_DATA_CENTERS" => same("checkRegions", &live["check_regions"], &Value::Null)?,
        regions => same_set("checkRegions", items(live, "/check_regions"), regions)?,
    }
    if spec["monitorRef"].is_object() {
        same("monitor", &live["monitor"], &id_of(subject, spec)?)?;
    }
    // Cloudflare has the port 0 for the protocol's usual one.
    let comparable = |origin: &Value, address: &Value, host: &Value| {
        let declared = items(spec, "/origins").iter().find(|other| other["name"] == origin["name"]);
        let is_set = |member: &str| declared.is_some_and(|declared| !declared[member].is_null());
        let weight = is_set("weight").then(|| origin["weight"].as_f64());
        let enabled = is_set("enabled").then_some(&origin["enabled"]);
        json!([origin["name"], address, host, origin["port"].as_u64().unwrap_or(0), weight, enabled])
    };
    let sent = |origin: &Value| {
        let tunnel = id_of(subject, origin)?.as_str().map(|id| json!(format!("{id}.cfargotunnel.com")));
        Ok(comparable(origin, tunnel.as_ref().unwrap_or(&origin["address"]), &origin["host"]))
    };
    let wanted: Result<Vec<_>, String> = items(spec, "/origins").iter().map(sent).collect();
    let held =
        items(live, "/origins").iter().map(|it| comparable(it, &it["address"], &it["header"]["Host"][0]));
    same_set("origins", &Vec::from_iter(held), &wanted?)
}

fn draw_balancer(draw: &mut Draw<'_>) -> Value {
    // A load balancer needs a pool, so it names a missing one if none was drawn.
    let mut pool =
        || json!({ "poolRef": draw.reference(POOL.kind).unwrap_or(json!({ "name": POOL.product })) });
    let (mut pools, fallback) = (vec![pool(), pool()], pool());
    pools.dedup();
    let mut spec = draw.one_of(&json!([{}, { "proxied": false }, { "proxied": false, "ttl": 60 }]));
    (spec["defaultPools"], spec["fallbackPool"]) = (pools.into(), fallback);
    spec
}

fn check_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let spec = &subject.object["spec"];
    let config = &live[if spec["type"] == "TCP" { "tcp_config" } else { "http_config" }];
    let usual = json!(if text(spec, "/type") == "HTTPS" { 443 } else { 80 });
    same("port", &config["port"], path(spec, "/port").unwrap_or(&usual))?;
    let sets = [("expectedCodes", &config["expected_codes"]), ("checkRegions", &live["check_regions"])];
    let mut named = sets.into_iter().filter(|(field, _)| !spec[field].is_null());
    named.try_for_each(|(field, held)| same_set(field, items(held, ""), items(&spec[field], "")))
}
