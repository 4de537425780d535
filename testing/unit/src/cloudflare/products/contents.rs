//! Tests of the reads that show whether deleting an object would lose something.

use std::time::Duration;

use sandbox::fault::{Fault, Target};

use super::*;

const LIST_TABLES: &str = "SELECT name FROM sqlite_master WHERE type = 'table'";

impl Scene {
    fn edit(&self, product: &str, key: &str, patch: Value) {
        self.cloudflare.set_object(product, key, &patch).unwrap();
    }

    async fn sql(&self, database: &str, sql: &str) -> Got {
        self.ask("POST", &format!("{database}/query"), json!({ "sql": sql })).await
    }

    async fn tables(&self, database: &str) -> Vec<String> {
        names(&self.sql(database, LIST_TABLES).await.ok()[0]["results"])
    }

    /// The names on one page of ten keys, and its cursor.
    async fn keys(&self, namespace: &str, cursor: &str) -> (Vec<String>, String) {
        let page = self.get(&format!("{namespace}/keys?limit=10&cursor={cursor}")).await;
        let (names, info) = (names(&page.ok()), &page.json["result_info"]);
        assert_eq!(info["count"], names.len());
        (names, info["cursor"].as_str().unwrap().to_owned())
    }
}

fn names(rows: &Value) -> Vec<String> {
    rows.as_array().unwrap().iter().map(|row| row["name"].as_str().unwrap().to_owned()).collect()
}

fn namespace(scene: &Scene, json: Value) -> String {
    account(&format!("storage/kv/namespaces/{}", scene.put("kv", json)))
}

fn database(scene: &Scene, json: Value) -> String {
    account(&format!("d1/database/{}", scene.put("d1", json)))
}

/// The conformance test runs this as kflare.
pub(super) async fn tour(scene: &Scene) {
    let namespace = namespace(scene, json!({ "title": "full", "keys": 11 }));
    assert_eq!(scene.get(&format!("{namespace}/keys?limit=10")).await.json["result_info"]["count"], 10);
    let form = ("content-type", "multipart/form-data; boundary=b");
    let body = "--b\r\nContent-Disposition: form-data; name=\"value\"\r\n\r\n1\r\n--b--\r\n";
    scene.ask_with("PUT", &format!("{namespace}/values/a"), form, body).await.ok();
    scene.delete(&format!("{namespace}/values/a")).await.ok();
    let database = database(scene, json!({ "name": "full" }));
    scene.sql(&database, "CREATE TABLE a (id INTEGER)").await.ok();
    assert_eq!(scene.tables(&database).await, ["_cf_KV", "a"]);
    let queue = scene.put("queue", json!({ "queue_name": "full", "backlog": 1 }));
    scene.get(&account(&format!("queues/{queue}/metrics"))).await.ok();
    let token = json!({ "name": "Used", "last_seen_at": "2026-01-01T00:00:00Z" });
    let token = scene.put("access-service-token", token);
    assert!(
        scene.get(&account(&format!("access/service_tokens/{token}"))).await.ok()["last_seen_at"].is_string()
    );
}

#[tokio::test(start_paused = true)]
async fn keys_are_listed_in_pages_of_at_least_ten() {
    let scene = Scene::new(Plan::Free);
    let cache = namespace(&scene, json!({ "title": "cache" }));
    assert_eq!(scene.keys(&cache, "").await, (vec![], String::new()));
    scene.edit("kv", "cache", json!({ "keys": 12 }));
    let (first, cursor) = scene.keys(&cache, "").await;
    let (second, end) = scene.keys(&cache, &cursor).await;
    assert_eq!((first.len(), second.len(), end.as_str()), (10, 2, ""));
    assert_eq!(names(&scene.get(&format!("{cache}/keys?prefix=key_2")).await.ok()), ["key_2"]);
    for query in ["limit=9", "limit=1001", "limit=x"] {
        assert_eq!(scene.get(&format!("{cache}/keys?{query}")).await.refusal(), (400, 10028), "{query}");
    }
    assert_eq!(scene.get(&format!("{cache}/keys?cursor=!")).await.status, 400);
    assert!(scene.cloudflare.set_object("kv", "cache", &json!({ "keys": -1 })).is_err());
    scene.delete(&cache).await.ok();
    assert_eq!(scene.get(&format!("{cache}/keys")).await.refusal(), (404, 10013));
}

#[tokio::test(start_paused = true)]
async fn expired_keys_leave_an_empty_page_with_a_cursor() {
    let scene = Scene::new(Plan::Free);
    let cache = namespace(&scene, json!({ "title": "cache", "keys": 1, "expired_keys": 3 }));
    let (first, cursor) = scene.keys(&cache, "").await;
    assert!(first.is_empty() && !cursor.is_empty());
    assert_eq!(scene.keys(&cache, &cursor).await, (vec!["key_1".to_owned()], String::new()));
    scene.edit("kv", "cache", json!({ "keys": 0, "expired_keys": 0 }));
    assert_eq!(scene.keys(&cache, "").await, (vec![], String::new()));
}

#[tokio::test(start_paused = true)]
async fn a_key_can_be_written_and_deleted() {
    let scene = Scene::new(Plan::Free);
    let cache = namespace(&scene, json!({ "title": "cache" }));
    let key = format!("{cache}/values/a%2Fb");
    for _ in 0..2 {
        scene.ask_with("PUT", &key, ("content-type", "text/plain"), "value").await.ok();
    }
    scene.edit("kv", "cache", json!({ "title": "renamed" }));
    assert_eq!(scene.keys(&cache, "").await.0, ["a/b"]);
    assert_eq!(scene.view("kv", "renamed")["keys"], 1);
    scene.delete(&key).await.ok();
    scene.grant("Workers KV Storage Read");
    assert!(scene.keys(&cache, "").await.0.is_empty());
    assert_eq!(scene.ask("PUT", &key, json!(1)).await.status, 403);
}

#[tokio::test(start_paused = true)]
async fn contents_survive_an_update_and_are_in_the_history_but_in_no_response() {
    let scene = Scene::new(Plan::Free);
    for (product, member) in [("kv", "keys"), ("d1", "tables"), ("queue", "backlog")] {
        let collection = collections().find(|collection| collection.name == product).unwrap();
        let (_, mut example, edit) = examples().find(|(name, ..)| *name == product).unwrap();
        example[member] = json!(3);
        let list = scene.path(collection.path);
        let one = format!("{list}/{}", scene.put(product, example));
        for got in [scene.ask("PUT", &one, edit).await, scene.get(&one).await, scene.get(&list).await] {
            got.ok();
            assert!(!got.text.contains(&format!("\"{member}\"")), "{}", got.text);
        }
        scene.delete(&one).await.ok();
        assert_eq!(scene.cloudflare.history().pop().unwrap().before.unwrap()[member], 3, "{product}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_query_finds_the_tables_that_the_count_misses() {
    let scene = Scene::new(Plan::Free);
    let orders = database(&scene, json!({ "name": "orders" }));
    assert_eq!(scene.tables(&orders).await, ["_cf_KV"]);
    for (edit, count, tables) in [
        (json!({ "tables": 2 }), 0, 2),
        (json!({ "read_replication": { "mode": "auto" } }), 0, 2),
        (json!({ "num_tables": 3 }), 3, 3),
        (json!({ "num_tables": 0 }), 0, 0),
        (json!({ "num_tables": 5, "tables": 1 }), 5, 1),
    ] {
        scene.edit("d1", "orders", edit.clone());
        assert_eq!(scene.get(&orders).await.ok()["num_tables"], count, "{edit}");
        assert_eq!(scene.tables(&orders).await.len(), 1 + tables, "{edit}");
    }
    scene.delete(&orders).await.ok();
    assert_eq!(scene.sql(&orders, LIST_TABLES).await.refusal(), (404, 7404));
}

#[tokio::test(start_paused = true)]
async fn tables_can_be_created_and_dropped_with_d1_edit() {
    let scene = Scene::new(Plan::Free);
    let orders = database(&scene, json!({ "name": "orders" }));
    for sql in [
        "create table items(id INTEGER);",
        "CREATE TABLE IF NOT EXISTS \"items\" (id)",
        "DROP TABLE IF EXISTS a",
    ] {
        scene.sql(&orders, sql).await.ok();
    }
    for sql in ["CREATE TABLE items (id)", "DROP TABLE a", "SELECT 1", "", "CREATE TABLE b (id); SELECT 1"] {
        assert_eq!(scene.sql(&orders, sql).await.refusal(), (400, 7500), "{sql}");
    }
    assert_eq!(scene.ask("POST", &format!("{orders}/query"), json!({})).await.refusal(), (400, 7400));
    scene.grant("D1 Read");
    assert_eq!(scene.sql(&orders, "DROP TABLE items").await.code(), 7500);
    assert_eq!(scene.tables(&orders).await, ["_cf_KV", "items"]);
    scene.grant("D1 Edit");
    scene.sql(&orders, "DROP TABLE items").await.ok();
    assert_eq!(scene.tables(&orders).await, ["_cf_KV"]);
    scene.grant("Queues Edit");
    assert_eq!(scene.sql(&orders, LIST_TABLES).await.refusal(), (403, 10000));
}

#[tokio::test(start_paused = true)]
async fn a_query_is_not_a_write() {
    let scene = Scene::new(Plan::Free);
    let orders = database(&scene, json!({ "name": "orders" }));
    let changes = scene.cloudflare.history().len();
    scene.cloudflare.faults().arm(
        Fault::InternalError,
        Target { writes: Some(true), ..Target::default() },
        0,
        1,
    );
    scene.tables(&orders).await;
    assert_eq!((scene.cloudflare.log().writes(), scene.cloudflare.history().len()), (0, changes));
    assert_eq!(scene.delete(&orders).await.status, 500);
    assert_eq!(scene.cloudflare.log().writes(), 1);
}

#[tokio::test(start_paused = true)]
async fn the_metrics_of_a_queue_show_its_backlog() {
    let scene = Scene::new(Plan::Free);
    let metrics = account(&format!("queues/{}/metrics", scene.put("queue", json!({ "queue_name": "jobs" }))));
    scene.grant("Queues Read");
    let empty = json!({ "backlog_count": 0, "backlog_bytes": 0, "oldest_message_timestamp_ms": 0 });
    assert_eq!(scene.get(&metrics).await.ok(), empty);
    scene.edit("queue", "jobs", json!({ "backlog": 5 }));
    assert_eq!(scene.get(&metrics).await.ok()["backlog_count"], 5);
    scene.cloudflare.delete_object("queue", "jobs").unwrap();
    assert_eq!(scene.get(&metrics).await.refusal(), (404, 11000));
}

#[tokio::test(start_paused = true)]
async fn a_service_token_keeps_the_time_of_its_last_use() {
    let (scene, list) = (Scene::new(Plan::Free), account("access/service_tokens"));
    let used = "2026-01-01T00:00:30Z";
    let created = scene.ask("POST", &list, json!({ "name": "CI", "last_seen_at": used })).await;
    let one = format!("{list}/{}", created.id());
    assert_eq!(scene.get(&one).await.ok().get("last_seen_at"), None);
    tokio::time::advance(Duration::from_secs(60)).await;
    scene.edit("access-service-token", "CI", json!({ "last_seen_at": used }));
    assert_eq!(scene.get(&one).await.ok()["expires_at"], created.ok()["expires_at"]);
    scene.ask("PUT", &one, json!({ "name": "CI", "client_secret_version": 2 })).await.ok();
    for action in ["rotate", "refresh"] {
        scene.ask("POST", &format!("{one}/{action}"), json!({})).await.ok();
    }
    assert_eq!(scene.get(&one).await.ok()["last_seen_at"], used);
    assert_eq!(scene.get(&list).await.ok()[0]["last_seen_at"], used);
}

#[tokio::test(start_paused = true)]
async fn a_project_shows_deployments_only_if_it_has_some() {
    let (scene, path) = (Scene::new(Plan::Free), account("pages/projects/site"));
    scene.put("pages-project", json!({ "name": "site", "deployments": 1 }));
    let deployed = scene.ask("PATCH", &path, json!({ "production_branch": "next" })).await.ok();
    scene.edit("pages-project", "site", json!({ "deployments": 0 }));
    let empty = scene.get(&path).await.ok();
    for member in ["latest_deployment", "canonical_deployment"] {
        assert!(deployed[member].is_object(), "{member}");
        assert_eq!(empty.get(member), Some(&Value::Null));
    }
}

#[tokio::test(start_paused = true)]
async fn a_zone_that_has_been_active_keeps_its_activation_time() {
    let scene = Scene::new(Plan::Free);
    let (cloudflare, path) = (&scene.cloudflare, format!("/zones/{}", scene.zone));
    let state = async || {
        let zone = scene.get(&path).await.ok();
        (zone["status"].clone(), zone["activated_on"].is_string())
    };
    cloudflare.deactivate_zone(&scene.zone);
    assert_eq!(state().await, (json!("pending"), false));
    cloudflare.move_zone(&scene.zone);
    assert_eq!(state().await, (json!("moved"), true));
    cloudflare.activate_zone(&scene.zone);
    assert_eq!(state().await, (json!("active"), true));
    cloudflare.deactivate_zone(&scene.zone);
    assert_eq!(state().await, (json!("pending"), true));
}

#[tokio::test(start_paused = true)]
async fn a_read_shows_a_confirmed_address_and_scim() {
    let scene = Scene::new(Plan::Free);
    let address = scene.put("email-address", json!({ "email": "ada@example.net" }));
    let address = account(&format!("email/routing/addresses/{address}"));
    assert_eq!(scene.get(&address).await.ok().get("verified"), Some(&Value::Null));
    scene.edit("email-address", "ada@example.net", json!({ "verified": true }));
    assert!(scene.get(&address).await.ok()["verified"].is_string());
    let provider = scene.put("access-identity-provider", json!({ "name": "Okta", "type": "okta" }));
    let provider = account(&format!("access/identity_providers/{provider}"));
    assert!(scene.get(&provider).await.ok()["scim_config"]["enabled"].is_null());
    for is_on in [true, false] {
        scene.edit("access-identity-provider", "Okta", json!({ "scim_config": { "enabled": is_on } }));
        assert_eq!(scene.get(&provider).await.ok()["scim_config"]["enabled"], is_on);
    }
}
