//! Tests of KV namespaces, R2 buckets, D1 databases and queues.

use std::time::Duration;

use sandbox::fault::{Fault, Target};

use super::*;

const EU: (&str, &str) = ("cf-r2-jurisdiction", "eu");

#[tokio::test(start_paused = true)]
async fn kv_titles_are_unique_and_the_list_is_paged() {
    let (scene, path) = (Scene::new(Plan::Free), account("storage/kv/namespaces"));
    let ids: Vec<String> = (0..21).map(|n| scene.put("kv", json!({ "title": format!("n{n:02}") }))).collect();
    let second = scene.get(&format!("{path}?order=title&page=2")).await;
    assert_eq!(second.ok(), json!([{ "id": ids[20], "title": "n20", "supports_url_encoding": true }]));
    assert_eq!(second.header("ratelimit"), None);
    assert_eq!(scene.get(&format!("{path}?per_page=1001")).await.refusal(), (400, 10008));
    assert_eq!(scene.ask("POST", &path, json!({ "title": "n00" })).await.refusal(), (400, 10014));
    assert_eq!(scene.ask("POST", &path, json!({})).await.refusal(), (400, 10019));
    let one = format!("{path}/{}", ids[0]);
    assert_eq!(scene.ask("PUT", &one, json!({ "title": "n01" })).await.refusal(), (400, 10014));
    assert_eq!(scene.ask("PUT", &one, json!({ "title": "new" })).await.ok()["title"], "new");
    scene.delete(&one).await.ok();
    assert_eq!(scene.delete(&one).await.refusal(), (404, 10013));
}

#[tokio::test(start_paused = true)]
async fn a_bucket_exists_only_in_its_jurisdiction() {
    let (scene, path, one) = (Scene::new(Plan::Free), account("r2/buckets"), account("r2/buckets/media"));
    let body = r#"{"name":"media","locationHint":"apac"}"#;
    assert_eq!(scene.ask_with("POST", &path, EU, body).await.ok()["location"], "EEUR");
    assert_eq!(scene.ask_with("POST", &path, EU, body).await.refusal(), (409, 10004));
    scene.ask_with("GET", &one, EU, "").await.ok();
    scene.cloudflare.faults().arm(Fault::StaleRead, Target { method: None, path: None, writes: None }, 0, 1);
    assert_eq!(scene.get(&one).await.refusal(), (404, 10006), "a stale read stays in its jurisdiction too");
    assert_eq!(scene.get(&path).await.ok(), json!({ "buckets": [] }));
    assert_eq!(scene.ask_with("POST", &path, (EU.0, "default"), body).await.ok()["location"], "APAC");
    assert_eq!(scene.ask_with("POST", &path, (EU.0, "fedramp"), body).await.refusal(), (403, 10003));
    scene.cloudflare.set_object("r2", "eu/media", &json!({ "objects": 1 })).unwrap();
    assert_eq!(scene.ask_with("DELETE", &one, EU, "").await.refusal(), (409, 10008));
    scene.delete(&one).await.ok();
    assert_eq!(scene.view("r2", "eu/media")["objects"], 1);
}

#[tokio::test(start_paused = true)]
async fn a_switch_blocks_the_name_of_a_deleted_bucket() {
    let (scene, path, one) = (Scene::new(Plan::Free), account("r2/buckets"), account("r2/buckets/media"));
    let body = json!({ "name": "media" });
    for lag in [0, 60] {
        scene.switch(|switches| switches.bucket_name_after_delete = Duration::from_secs(lag));
        scene.ask("POST", &path, body.clone()).await.ok();
        scene.delete(&one).await.ok();
    }
    tokio::time::advance(Duration::from_secs(59)).await;
    let refused = scene.ask("POST", &path, body.clone()).await;
    assert_eq!(refused.refusal(), (409, 10073));
    assert_eq!(
        refused.json["errors"][0]["message"],
        "Bucket was deleted at 2026-01-01T00:00:00.000Z; same-name recreation is blocked until 2026-01-01T00:01:00.000Z"
    );
    scene.ask_with("POST", &path, EU, &body.to_string()).await.ok();
    tokio::time::advance(Duration::from_secs(1)).await;
    scene.ask("POST", &path, body).await.ok();
}

#[tokio::test(start_paused = true)]
async fn buckets_are_validated_and_listed_with_a_cursor() {
    let (scene, path) = (Scene::new(Plan::Free), account("r2/buckets"));
    for (body, code) in [
        (json!({ "name": "Media" }), 10005),
        (json!({ "name": "a".repeat(64) }), 10005),
        (json!({ "name": "media", "locationHint": "moon" }), 10044),
        (json!({ "name": "media", "storageClass": "Cold" }), 10062),
    ] {
        assert_eq!(scene.ask("POST", &path, body).await.refusal(), (400, code));
    }
    for name in ["ccc", "aaa", "bbb"] {
        scene.put("r2", json!({ "name": name }));
    }
    let first = scene.get(&format!("{path}?per_page=2")).await;
    let cursor = first.json["result_info"]["cursor"].as_str().unwrap();
    let last = scene.get(&format!("{path}?per_page=2&cursor={cursor}")).await;
    assert_eq!(last.ok()["buckets"], json!([{ "name": "ccc", "creation_date": "2026-01-01T00:00:00.000Z" }]));
    assert!(last.json["result_info"]["cursor"].is_null());
    let class = ("cf-r2-storage-class", "InfrequentAccess");
    assert_eq!(
        scene.ask_with("PATCH", &format!("{path}/aaa"), class, "").await.ok()["storage_class"],
        class.1
    );
}

#[tokio::test(start_paused = true)]
async fn the_d1_list_searches_names_and_shows_less_than_a_read() {
    let (scene, path) = (Scene::new(Plan::Free), account("d1/database"));
    for name in ["app", "My-App", "other"] {
        scene.ask("POST", &path, json!({ "name": name })).await.ok();
    }
    assert_eq!(scene.ask("POST", &path, json!({ "name": "app" })).await.refusal(), (400, 7502));
    assert_eq!(scene.ask("POST", &path, json!({ "name": "a b" })).await.refusal(), (400, 7400));
    assert_eq!(scene.get(&format!("{path}?per_page=10001")).await.refusal(), (400, 7400));
    let rows = scene.get(&format!("{path}?name=app")).await.ok();
    assert_eq!((rows.as_array().unwrap().len(), rows[0].get("read_replication")), (2, None));
    let one = format!("{path}/{}", rows[0]["uuid"].as_str().unwrap());
    scene.ask("PATCH", &one, json!({ "read_replication": { "mode": "auto" } })).await.ok();
    assert_eq!(scene.get(&one).await.ok()["read_replication"]["mode"], "auto");
    assert_eq!(scene.ask("PUT", &one, json!({})).await.refusal(), (400, 7400));
}

#[tokio::test(start_paused = true)]
async fn queue_settings_are_ignored_on_create_merged_by_patch_and_replaced_by_put() {
    let (scene, path) = (Scene::new(Plan::Free), account("queues"));
    let body = json!({ "queue_name": "jobs", "settings": { "delivery_delay": 5 } });
    let created = scene.ask("POST", &path, body.clone()).await.ok();
    assert_eq!(created["settings"]["delivery_delay"], 0);
    assert_eq!(scene.ask("POST", &path, body.clone()).await.refusal(), (409, 11009));
    assert_eq!(scene.ask("POST", &path, json!({ "queue_name": "A_b" })).await.refusal(), (400, 11003));
    let one = format!("{path}/{}", created["queue_id"].as_str().unwrap());
    scene.ask("PATCH", &one, body).await.ok();
    let paused = json!({ "settings": { "delivery_paused": true } });
    assert_eq!(scene.ask("PATCH", &one, paused.clone()).await.ok()["settings"]["delivery_delay"], 5);
    assert_eq!(scene.ask("PUT", &one, paused).await.ok()["settings"]["delivery_delay"], 0);
    let short = json!({ "settings": { "message_retention_period": 59 } });
    assert_eq!(scene.ask("PATCH", &one, short).await.refusal(), (400, 100_128));
}

#[tokio::test(start_paused = true)]
async fn a_bound_queue_cannot_be_deleted_even_after_a_rename() {
    let scene = Scene::new(Plan::Free);
    let one = account(&format!("queues/{}", scene.put("queue", json!({ "queue_name": "jobs" }))));
    scene
        .upload("app", json!({ "bindings": [{ "type": "queue", "name": "Q", "queue_name": "jobs" }] }))
        .await
        .ok();
    scene.ask("PATCH", &one, json!({ "queue_name": "tasks" })).await.ok();
    let renamed = scene.get(&one).await.ok();
    assert_eq!(renamed["producers"], json!([{ "type": "worker", "script": "app" }]));
    assert_eq!(scene.delete(&one).await.refusal(), (400, 11005));
    scene.upload("app", json!({})).await.ok();
    scene.delete(&one).await.ok();
}

/// Gives a bucket rules and a domain, and removes them.
pub(super) async fn public_bucket(scene: &Scene) {
    scene.put("r2", json!({ "name": "site" }));
    let [cors, lifecycle, domains, domain] =
        ["cors", "lifecycle", "domains/custom", "domains/custom/cdn.example.com"]
            .map(|path| account(&format!("r2/buckets/site/{path}")));
    let rules = json!({ "rules": [{ "allowed": { "methods": ["GET"], "origins": ["*"] } }] });
    scene.ask("PUT", &cors, rules.clone()).await.ok();
    assert_eq!(scene.get(&cors).await.ok(), rules);
    scene.delete(&cors).await.ok();
    assert_eq!(scene.get(&cors).await.refusal(), (404, 10059));
    assert_eq!(scene.get(&lifecycle).await.ok()["rules"][0]["conditions"], json!({}));
    scene.ask("PUT", &lifecycle, json!({ "rules": [] })).await.ok();
    assert_eq!(scene.get(&lifecycle).await.ok(), json!({}));
    let r2_dev = account("r2/buckets/site/domains/managed");
    assert_eq!(scene.get(&r2_dev).await.ok()["enabled"], false);
    assert_eq!(scene.ask("PUT", &r2_dev, json!({ "enabled": true })).await.ok()["enabled"], true);

    let body = json!({ "domain": "cdn.example.com", "zoneId": scene.zone, "enabled": true, "minTLS": "1.2" });
    scene.ask("POST", &domains, body.clone()).await.ok();
    assert_eq!(scene.ask("POST", &domains, body).await.status, 409);
    assert_eq!(scene.ask("PUT", &domain, json!({ "enabled": false })).await.ok()["minTLS"], "1.2");
    assert_eq!(scene.get(&domains).await.ok()["domains"][0], scene.get(&domain).await.ok());
    let records = scene.get(&format!("/zones/{}/dns_records?name=cdn.example.com", scene.zone)).await.ok();
    assert_eq!(records[0]["meta"], json!({ "r2_bucket": "site", "read_only": true }));
    scene.delete(&domain).await.ok();
    assert_eq!(scene.get(&domain).await.refusal(), (404, 10053));
    scene.delete(&account("r2/buckets/site")).await.ok();
}
