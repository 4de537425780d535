//! Tests of lists, their items and their bulk operations.

use std::time::Duration;

use tokio::time::sleep;

use super::*;

/// A scene with one list, and the list's path.
fn with_list() -> (Scene, String) {
    let scene = Scene::new(Plan::Free);
    let id = scene.put("list", json!({ "name": "office", "items": [{ "ip": "198.51.100.1" }] }));
    (scene, account(&format!("rules/lists/{id}")))
}

async fn replace(scene: &Scene, list: &str, ips: &[&str]) -> Got {
    scene
        .ask(
            "PUT",
            &format!("{list}/items"),
            ips.iter().map(|ip| json!({ "ip": ip, "comment": "" })).collect(),
        )
        .await
}

async fn poll(scene: &Scene, started: &Got) -> Value {
    let id = started.result()["operation_id"].as_str().unwrap();
    scene.get(&account(&format!("rules/lists/bulk_operations/{id}"))).await.ok()
}

#[tokio::test(start_paused = true)]
async fn items_change_when_the_operation_completes_and_the_count_follows_later() {
    let (scene, list) = with_list();
    let started = replace(&scene, &list, &["2001:0DB8:0000::/48", "192.0.2.1/32"]).await;
    for status in ["pending", "running"] {
        assert_eq!(poll(&scene, &started).await["status"], status);
        assert_eq!(scene.view("list", "office")["items"][0]["ip"], "198.51.100.1");
        sleep(Duration::from_millis(1500)).await;
    }
    assert_eq!(poll(&scene, &started).await["status"], "completed");
    let stored = json!([{ "ip": "192.0.2.1", "comment": null }, { "ip": "2001:db8::/48", "comment": null }]);
    assert_eq!(scene.view("list", "office")["items"], stored);
    assert_eq!(scene.get(&list).await.ok()["num_items"], 1);
    sleep(Duration::from_secs(5)).await;
    assert_eq!(scene.get(&list).await.ok()["num_items"], 2);
}

#[tokio::test(start_paused = true)]
async fn operations_run_in_order_unless_a_switch_fails_or_refuses_them() {
    let (scene, list) = with_list();
    replace(&scene, &list, &["192.0.2.1"]).await.ok();
    replace(&scene, &list, &["192.0.2.2"]).await.ok();
    scene.switch(|switches| switches.list_operation_error = Some("timed out".to_owned()));
    let failing = replace(&scene, &list, &["192.0.2.3"]).await;
    scene.switch(|switches| switches.list_operations_exclusive = true);
    assert_eq!(replace(&scene, &list, &[]).await.status, 429);
    sleep(Duration::from_secs(3)).await;
    let failed = poll(&scene, &failing).await;
    assert_eq!((&failed["status"], &failed["error"]), (&json!("failed"), &json!("timed out")));
    assert_eq!(scene.view("list", "office")["items"][0]["ip"], "192.0.2.2");
    assert_eq!(scene.cloudflare.switches().list_operation_error, None);
}

#[tokio::test(start_paused = true)]
async fn one_bad_item_refuses_the_whole_replace() {
    let (scene, list) = with_list();
    for (ip, code) in [
        ("192.0.2.1/32", 10028),
        ("10.0.0.0/7", 10034),
        ("2000::/11", 10035),
        ("192.0.2.5/24", 10036),
        ("192.0.2", 10037),
        ("192.0.2.0/+24", 10037),
        ("::ffff:192.0.2.9", 10080),
    ] {
        assert_eq!(replace(&scene, &list, &["192.0.2.1", ip]).await.refusal(), (400, code), "{ip}");
    }
    assert_eq!(replace(&scene, &list, &vec!["192.0.2.1"; 10_001]).await.refusal(), (400, 10020));
}

#[tokio::test(start_paused = true)]
async fn items_are_paged_with_a_cursor() {
    let (scene, list) = with_list();
    let items: Value = (0..26).map(|n| json!({ "ip": format!("192.0.2.{n}") })).collect();
    scene.cloudflare.set_object("list", "office", &json!({ "items": items })).unwrap();
    let first = scene.get(&format!("{list}/items")).await;
    let cursor = first.json["result_info"]["cursors"]["after"].as_str().unwrap();
    let last = scene.get(&format!("{list}/items?cursor={cursor}")).await;
    assert_eq!(
        (&last.ok()[0]["ip"], &last.json["result_info"]["cursors"]),
        (&json!("192.0.2.25"), &Value::Null)
    );
    assert_eq!(scene.get(&format!("{list}/items?per_page=501")).await.refusal(), (400, 10027));
}

#[tokio::test(start_paused = true)]
async fn names_the_quota_and_use_by_a_rule_are_enforced() {
    let (scene, list) = with_list();
    for (name, kind, code) in
        [("Office", "ip", 10029), ("office", "ip", 10021), ("more", "ip", 10019), ("more", "asn", 0)]
    {
        assert_eq!(
            scene.ask("POST", &account("rules/lists"), json!({ "name": name, "kind": kind })).await.code(),
            code
        );
    }
    assert_eq!(scene.ask("PUT", &list, json!({ "name": "new" })).await.refusal(), (400, 10076));
    scene.cloudflare.set_object("list", "office", &json!({ "in_use": true })).unwrap();
    assert_eq!(scene.delete(&list).await.refusal(), (400, 10041));
    scene.cloudflare.set_object("list", "office", &json!({ "in_use": false })).unwrap();
    scene.delete(&list).await.ok();
    assert_eq!(scene.get(&list).await.refusal(), (404, 10001));
    scene.delete(&list).await.ok();
}

#[tokio::test(start_paused = true)]
async fn the_best_zone_of_the_account_or_the_switch_decides_the_quota() {
    let scene = Scene::new(Plan::Free);
    scene.cloudflare.add_zone(ACCOUNT, "example.org", Plan::Pro);
    let create = async |number: u8| {
        let list = json!({ "name": format!("list_{number}"), "kind": "ip" });
        scene.ask("POST", &account("rules/lists"), list).await.code()
    };
    for number in 1..=10 {
        assert_eq!(create(number).await, 0);
    }
    assert_eq!(create(11).await, 10019);
    scene.switch(|switches| switches.list_quota = Some(11));
    assert_eq!(create(11).await, 0);
}
