//! Tests of what all registered products share: the generic view, dashboard edits, permissions and faults.

use sandbox::cloudflare::{PRODUCTS, is_zone_scoped};
use sandbox::fault::{Fault, Target};

use super::*;

/// An object and an edit for each product that is no plain collection.
fn other_examples() -> Vec<(&'static str, Value, Value)> {
    let edits = [
        ("r2", json!({ "name": "aaa" }), "storage_class", json!("InfrequentAccess")),
        ("r2-domain", json!({ "domain": "r2.example.com" }), "enabled", json!(false)),
        ("worker", json!({ "name": "a" }), "schedules", json!(["0 * * * *"])),
        (
            "queue-consumer",
            json!({ "queue_name": "renamed", "script": "a" }),
            "settings",
            json!({ "batch_size": 5 }),
        ),
        ("worker-domain", json!({ "hostname": "a.example.com", "service": "a" }), "enabled", json!(false)),
        ("pages-project", json!({ "name": "a" }), "production_branch", json!("b")),
        ("pages-domain", json!({ "name": "a.example.org" }), "status", json!("active")),
        ("list", json!({ "name": "a" }), "description", json!("b")),
        ("ruleset", json!({ "phase": rulesets::CUSTOM }), "description", json!("b")),
        ("rule", json!({ "ref": "a" }), "expression", json!("ssl")),
        (
            "managed-transforms",
            json!({ "enabled": ["add_security_headers"] }),
            "enabled",
            json!(["remove_visitor_ip_headers"]),
        ),
        ("fallback-origin", json!({ "origin": "a.example.com" }), "origin", json!("b.example.com")),
        ("api-token", json!({ "name": "a" }), "status", json!("disabled")),
        ("virtual-network", json!({ "name": "a" }), "comment", json!("b")),
        ("tunnel-route", json!({ "network": "10.0.0.0/8" }), "comment", json!("b")),
        ("hostname-route", json!({ "hostname": "a.internal" }), "comment", json!("b")),
        ("load-balancer", json!({ "name": "lb.example.com" }), "proxied", json!(true)),
    ];
    edits.map(|(product, json, field, value)| (product, json, json!({ field: value }))).into()
}

#[tokio::test(start_paused = true)]
async fn every_product_is_in_the_view_and_can_be_edited_without_requests() {
    let scene = Scene::new(Plan::Free);
    let cloudflare = &scene.cloudflare;
    cloudflare
        .put_record(&scene.zone, json!({ "type": "A", "name": "www", "content": "192.0.2.1" }))
        .unwrap();
    let tunnel =
        cloudflare.put_tunnel(ACCOUNT, &json!({ "name": "web", "config_src": "cloudflare" })).unwrap();
    cloudflare.configure_tunnel(&tunnel, &json!({ "ingress": [{ "service": "http_status:404" }] })).unwrap();
    let edits: Vec<_> = examples().chain(other_examples()).collect();
    for (product, json, edit) in &edits {
        let scope = if is_zone_scoped(product) { &scene.zone } else { ACCOUNT };
        let id = cloudflare.put_object(product, scope, json).unwrap();
        if ["kv", "d1", "queue", "worker-route"].contains(product)
            || !["api-token", "fallback-origin"].contains(product)
                && collections().all(|it| it.name != *product || it.exists.is_some())
        {
            assert!(cloudflare.put_object(product, scope, json).is_err(), "a second {product} with that key");
        }
        cloudflare.set_object(product, &id, edit).unwrap();
        let mut edited = cloudflare.objects_of(product).remove(0).json;
        json_patch::merge(&mut edited, edit);
        assert_eq!(cloudflare.objects_of(product)[0].json, edited);
        assert!(cloudflare.set_object(product, &id, &json!("not an object")).is_err(), "{product}");
    }
    let settings = [
        ("zone-settings", json!({ "ssl": "strict" })),
        ("bot-management", json!({ "enable_js": true })),
        ("email-routing", json!({ "skip_wizard": true })),
    ];
    for (product, edit) in &settings {
        cloudflare.set_object(product, "example.com", edit).unwrap();
    }
    let mut objects = cloudflare.objects();
    objects.retain(|object| object.json["meta"]["read_only"] != true);
    assert_eq!(objects.iter().map(|object| object.product).collect::<Vec<_>>(), PRODUCTS);
    let kept =
        objects.iter().rev().filter_map(|object| cloudflare.delete_object(object.product, &object.key).err());
    assert!(kept.collect::<Vec<_>>().iter().all(|error| error.contains("`cf delete ")));
    assert_eq!(
        (cloudflare.objects().len(), cloudflare.log().total()),
        (PRODUCTS.len() - edits.len() - settings.len(), 0)
    );
}

#[tokio::test(start_paused = true)]
async fn a_key_in_two_accounts_needs_its_scope() {
    let (scene, other) = (Scene::new(Plan::Free), "f".repeat(32));
    let title = json!({ "title": "cache" });
    assert!(scene.cloudflare.put_object("kv", &other, &title).unwrap_err().contains("no account"));
    scene.cloudflare.add_account(&other, "Other");
    scene.cloudflare.put_object("kv", &other, &title).unwrap();
    scene.put("kv", title);
    assert!(scene.cloudflare.delete_object("kv", "cache").unwrap_err().contains("SCOPE/KEY"));
    scene.delete(&format!("/_sandbox/objects/kv/{ACCOUNT}/cache")).await;
    assert_eq!(scene.get("/_sandbox/objects/kv").await.json[0]["scope"], other);
    assert_eq!(scene.get(&format!("/accounts/{other}/storage/kv/namespaces")).await.status, 403);
}

#[tokio::test(start_paused = true)]
async fn a_dashboard_edit_of_a_worker_keeps_the_rest_and_moves_modified_on() {
    let scene = Scene::new(Plan::Free);
    let wasm = json!({ "type": "application/wasm", "base64": "AGFzbf8=" });
    let modules = json!({ "main.js": { "content": HELLO }, "a.wasm": wasm });
    scene.put(
        "worker",
        json!({ "id": "app", "main_module": "main.js", "modules": modules, "vars": { "A": "a" } }),
    );
    let before = scene.view("worker", "app");
    scene.cloudflare.set_object("worker", "app", &json!({ "secrets": { "KEY": "k" } })).unwrap();
    let after = scene.view("worker", "app");
    assert_eq!((&after["etag"], &after["modules"]["a.wasm"]), (&before["etag"], &wasm));
    assert_eq!((&after["bindings"][0]["text"], &after["bindings"][1]["text"]), (&json!("a"), &json!("k")));
    assert!(after["modified_on"].as_str() > before["modified_on"].as_str());
    scene.cloudflare.set_object("worker", "app", &json!({ "content": "export default {}" })).unwrap();
    assert_ne!(scene.view("worker", "app")["etag"], before["etag"]);
}

#[tokio::test(start_paused = true)]
async fn each_product_needs_its_own_permission() {
    let scene = Scene::new(Plan::Free);
    let mut groups = vec![
        ("Workers KV Storage", account("storage/kv/namespaces")),
        ("D1", account("d1/database")),
        ("Queues", account("queues")),
        ("Workers Routes", format!("/zones/{}/workers/routes", scene.zone)),
        ("Workers R2 Storage", account("r2/buckets")),
        ("Workers Scripts", account("workers/scripts")),
        ("Account Filter Lists", account("rules/lists")),
    ];
    groups
        .extend(collections().map(|it| (it.permission.edit.trim_end_matches(" Edit"), scene.path(it.path))));
    for (granted, own) in &groups {
        scene.grant(&format!("{granted} Edit"));
        for (group, path) in &groups {
            let is_filtered = ["/apps", "/groups", "/service_tokens"].iter().any(|end| path.ends_with(end));
            assert_eq!(
                scene.get(path).await.status,
                if group == granted || is_filtered { 200 } else { 403 },
                "{granted}: {path}"
            );
        }
        scene.grant(&format!("{granted} Read"));
        let id = if own.contains("/access/") { "0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f" } else { ACCOUNT };
        assert_eq!(
            scene.delete(&format!("{own}/{id}")).await.refusal(),
            (403, if own.contains("/access/") { 1010 } else { 10000 })
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_late_upload_takes_effect_after_the_next_list() {
    let scene = Scene::new(Plan::Free);
    scene.cloudflare.faults().arm(
        Fault::LateCommit,
        Target { method: None, path: None, writes: Some(true) },
        0,
        1,
    );
    assert!(
        tokio::time::timeout(std::time::Duration::from_secs(1), scene.upload("app", json!({})))
            .await
            .is_err()
    );
    assert_eq!(scene.get(&account("workers/scripts")).await.ok(), json!([]));
    assert_eq!(scene.get(&account("workers/scripts")).await.ok()[0]["id"], "app");
    assert_eq!(scene.cloudflare.log().writes(), 1);
}
