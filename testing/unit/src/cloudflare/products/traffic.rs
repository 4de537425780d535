//! Tests of load balancing, health checks, notifications, Logpush, Hyperdrive and Argo.

use sandbox::cloudflare::{NotEntitled, Permission, Switches, group_id};

use super::*;

const POOLS: &str = "load_balancers/pools";
const WEBHOOKS: &str = "alerting/v3/destinations/webhooks";

fn example(product: &str) -> Value {
    examples().find(|it| it.0 == product).unwrap().1
}

/// Plays what the examples of the collections do not reach.
pub(super) async fn tour(scene: &Scene) {
    let monitor = scene.put("load-balancer-monitor", json!({ "description": "tour" }));
    let pool = scene.put("load-balancer-pool", json!({ "name": "tour", "monitor": monitor }));
    let body = json!({ "name": "lb.example.com", "default_pools": [pool], "fallback_pool": pool });
    let updates =
        [("PUT", body.clone()), ("PATCH", json!({ "proxied": true, "session_affinity": "cookie" }))];
    tour::life_cycle(scene, &scene.path("/zones/{zone_id}/load_balancers"), "id", body, &updates).await;
    let monitor = format!("load_balancers/monitors/{monitor}/references");
    for path in [monitor, format!("{POOLS}/{pool}/references"), format!("{POOLS}/{pool}/health")] {
        scene.get(&account(&path)).await.ok();
    }
    scene.get(&account(&format!("{POOLS}/{pool}"))).await.ok();
    let job = json!({ "dataset": "audit_logs", "destination_conf": "gs://logs", "ownership_challenge": "a" });
    tour::life_cycle(scene, &account("logpush/jobs"), "id", job, &[("PUT", json!({ "enabled": true }))])
        .await;
}

#[tokio::test(start_paused = true)]
async fn what_a_load_balancer_names_must_exist_and_outlives_it() {
    let scene = Scene::new(Plan::Free);
    let (pools, balancers) = (account(POOLS), scene.path("/zones/{zone_id}/load_balancers"));
    let monitor = scene.put("load-balancer-monitor", json!({}));
    let origins =
        json!([{ "name": "b", "address": "b.example.net" }, { "name": "a", "address": "a.example.net" }]);
    let pool = |monitor: &str| json!({ "name": "blue", "monitor": monitor, "origins": origins });
    assert_eq!(scene.ask("POST", &pools, pool(ACCOUNT)).await.refusal(), (400, 1002));
    let pool = scene.ask("POST", &pools, pool(&monitor)).await;
    assert_eq!(pool.ok()["origins"][0]["name"], "a");
    let pool = pool.id();
    let body =
        |name: &str, last: &str| json!({ "name": name, "default_pools": [pool], "fallback_pool": last });
    for body in [body("example.com", ACCOUNT), body("notexample.com", &pool)] {
        assert_eq!(scene.ask("POST", &balancers, body).await.refusal(), (400, 1002));
    }
    assert_eq!(
        scene.ask("POST", &balancers, body("example.com", &pool)).await.ok()["steering_policy"],
        "off"
    );
    let (pool, monitor) = (format!("{pools}/{pool}"), account(&format!("load_balancers/monitors/{monitor}")));
    assert_eq!(scene.get(&format!("{pool}/references")).await.ok()[0]["resource_name"], "example.com");
    for path in [&pool, &monitor] {
        assert_eq!(scene.delete(path).await.refusal(), (412, 1005));
    }
    scene.ask("PATCH", &pool, json!({ "monitor": null })).await.ok();
    scene.delete(&monitor).await.ok();
    scene.delete(&scene.path("/zones/{zone_id}")).await.ok();
    scene.delete(&pool).await.ok();
    assert_eq!(scene.get(&pool).await.refusal(), (404, 1001));
}

#[tokio::test(start_paused = true)]
async fn the_health_of_a_pool_follows_its_tunnel_unless_it_is_edited() {
    let scene = Scene::new(Plan::Free);
    let tunnel = scene.cloudflare.put_tunnel(ACCOUNT, &json!({ "name": "blue" })).unwrap();
    let origins = json!([{ "name": "a", "address": format!("{tunnel}.cfargotunnel.com") }]);
    let id = scene.put("load-balancer-pool", json!({ "name": "blue", "origins": origins }));
    let after = async |edit: Value| {
        scene.cloudflare.set_object("load-balancer-pool", "blue", &edit).unwrap();
        let pool = scene.get(&account(&format!("{POOLS}/{id}"))).await.ok();
        let health = scene.get(&account(&format!("{POOLS}/{id}/health"))).await.ok();
        assert_eq!(pool["healthy"], pool["origins"][0]["healthy"]);
        assert_eq!(pool["healthy"], health["pop_health"]["Amsterdam, NL"]["healthy"]);
        pool["healthy"].as_bool()
    };
    assert_eq!(after(json!({})).await, None);
    assert_eq!(after(json!({ "monitor": scene.put("load-balancer-monitor", json!({})) })).await, Some(false));
    scene.cloudflare.connect_tunnel(&tunnel, 1).unwrap();
    assert_eq!(after(json!({})).await, Some(true));
    assert_eq!(after(json!({ "healthy": false })).await, Some(false));
    assert_eq!(after(json!({ "description": "still down" })).await, Some(false));
    assert_eq!(after(json!({ "healthy": null })).await, Some(true));
}

#[tokio::test(start_paused = true)]
async fn a_withdrawn_product_refuses_writes_and_argo_also_reads() {
    let scene = Scene::new(Plan::Free);
    let not_entitled = NotEntitled {
        load_balancing: true,
        health_checks: true,
        webhooks: true,
        argo: true,
        ..NotEntitled::default()
    };
    scene.cloudflare.set_switches(Switches { not_entitled, ..scene.cloudflare.switches() });
    for (product, refusal) in [
        ("load-balancer-monitor", (400, 1002)),
        ("load-balancer-pool", (400, 1002)),
        ("health-check", (400, 1002)),
        ("notification-webhook", (403, 17200)),
    ] {
        let path = scene.path(collections().find(|it| it.name == product).unwrap().path);
        assert_eq!(scene.ask("POST", &path, example(product)).await.refusal(), refusal, "{product}");
        scene.get(&path).await.ok();
    }
    let pool = scene.ask("POST", &account(POOLS), example("load-balancer-pool")).await;
    assert!(pool.text.contains("Access Failed."));
    assert_eq!(scene.get(&scene.path("/zones/{zone_id}/argo/smart_routing")).await.refusal(), (401, 1015));
    assert_eq!(scene.get(&scene.path("/zones/{zone_id}/argo/tiered_caching")).await.ok()["value"], "off");
}

#[tokio::test(start_paused = true)]
async fn a_policy_needs_a_destination_and_a_webhook_hides_its_secret() {
    let scene = Scene::new(Plan::Free);
    let down = json!({ "name": "down", "url": "https://hooks.example.invalid/alerts" });
    let down = scene.ask("POST", &account(WEBHOOKS), down).await;
    assert_eq!(down.status, 422);
    assert!(down.text.contains("Webhook test request failed"));
    let body = json!({ "name": "chat", "url": "https://hooks.slack.com/services/T/B/token" });
    let made = scene.ask("POST", &account(WEBHOOKS), body).await;
    assert_eq!(made.ok(), json!({ "id": made.id() }));
    scene.cloudflare.set_object("notification-webhook", "chat", &json!({ "name": "slack" })).unwrap();
    let path = account(&format!("{WEBHOOKS}/{}", made.id()));
    assert_eq!(scene.get(&path).await.ok()["url"], "https://hooks.slack.com/services/T/B");
    assert_eq!(scene.view("notification-webhook", "slack")["secret"], "token");
    scene.delete(&path).await.ok();
    assert_eq!(scene.delete(&path).await.refusal(), (500, 15000));
    for (member, value, code) in [
        ("alert_type", json!("none"), 17004),
        ("mechanisms", json!({ "email": [] }), 17102),
        ("alert_type", json!("tunnel_health_event"), 17103),
        ("mechanisms", json!({ "webhooks": [{ "id": made.id() }] }), 17000),
    ] {
        let mut body = example("notification-policy");
        body[member] = value;
        assert_eq!(scene.ask("POST", &account("alerting/v3/policies"), body).await.refusal(), (400, code));
    }
}

#[tokio::test(start_paused = true)]
async fn a_logpush_job_proves_each_new_bucket_and_keeps_what_a_put_omits() {
    let scene = Scene::new(Plan::Free);
    scene.grant("Logs Edit");
    let id = scene.put("logpush-job", json!({ "name": "audit", "filter": "{}" }));
    let put = async |body| scene.ask("PUT", &account(&format!("logpush/jobs/{id}")), body).await;
    assert!(put(json!({ "destination_conf": "ftp://a?key=b" })).await.text.contains("key=b"));
    assert_eq!(put(json!({ "destination_conf": "s3://logs" })).await.refusal(), (400, 1002));
    put(json!({ "destination_conf": "s3://logs", "ownership_challenge": "a" })).await.ok();
    assert_eq!(put(json!({ "destination_conf": "s3://logs" })).await.refusal(), (400, 1002));
    let job = put(json!({ "dataset": "ssh_logs", "filter": null })).await.ok();
    assert_eq!((job["id"].to_string(), job.get("filter")), (id, None));
    assert_eq!((&job["name"], &job["dataset"]), (&json!("audit"), &json!("audit_logs")));
    let ids: std::collections::BTreeSet<_> = Permission::ALL.map(group_id).into();
    assert_eq!(ids.len(), Permission::ALL.len());
}

#[tokio::test(start_paused = true)]
async fn a_dataset_has_at_most_four_logpush_jobs() {
    let scene = Scene::new(Plan::Free);
    scene.grant("Logs Edit");
    let jobs = account("logpush/jobs");
    let job = |dataset: &str| json!({ "dataset": dataset, "destination_conf": "https://logs.example.net" });
    for _ in 0..3 {
        scene.ask("POST", &jobs, job("audit_logs")).await.ok();
    }
    let last = scene.ask("POST", &jobs, job("audit_logs")).await.ok();
    assert_eq!(scene.ask("POST", &jobs, job("audit_logs")).await.refusal(), (403, 1004));
    scene.ask("POST", &jobs, job("workers_trace_events")).await.ok();
    scene.ask("PUT", &format!("{jobs}/{}", last["id"]), json!({ "enabled": true })).await.ok();
}

#[tokio::test(start_paused = true)]
async fn hyperdrive_merges_its_origin_and_can_be_bound() {
    let scene = Scene::new(Plan::Free);
    let id = scene.put("hyperdrive", example("hyperdrive"));
    let path = account(&format!("hyperdrive/configs/{id}"));
    let patch = async |origin| scene.ask("PATCH", &path, json!({ "origin": origin })).await;
    assert_eq!(patch(json!({ "host": "10.0.0.1", "port": 5432 })).await.refusal(), (400, 2009));
    assert_eq!(patch(json!({ "host": "db.invalid", "port": 5432 })).await.refusal(), (400, 2008));
    assert_eq!(patch(json!({ "access_client_id": "a" })).await.refusal(), (400, 2007));
    let origin = json!({
        "scheme": "postgres", "host": "db.example.com", "database": "orders", "user": "app", "access_client_id": "a",
    });
    assert_eq!(
        patch(json!({ "access_client_id": "a", "access_client_secret": "b" })).await.ok()["origin"],
        origin
    );
    assert_eq!(scene.view("hyperdrive", "orders")["origin"]["password"], "first");
    let bound = |id: &str| json!({ "bindings": [{ "type": "hyperdrive", "name": "DB", "id": id }] });
    assert_eq!(scene.upload("app", bound(ACCOUNT)).await.code(), 10157);
    scene.upload("app", bound(&id)).await.ok();
}
