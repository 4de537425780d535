//! Facts from public recordings of the real API that its schemas omit or contradict.

use super::*;

#[tokio::test(start_paused = true)]
async fn each_list_has_its_own_page_size_and_envelope() {
    let scene = Scene::new(Plan::Free);
    scene.upload("app", json!({})).await.ok();
    for (path, per_page, has_total_pages, errors) in [
        ("/zones?per_page=100".to_owned(), 100, true, json!([])),
        (account("d1/database"), 100, false, json!([])),
        (account("cfd_tunnel"), 1000, false, json!([])),
        (account("queues"), 100, true, Value::Null),
        (account("workers/scripts/app/versions"), 10, false, Value::Null),
    ] {
        let body = scene.get(&path).await.json;
        assert_eq!(body["result_info"]["per_page"], per_page, "{path}");
        assert_eq!(body["result_info"].get("total_pages").is_some(), has_total_pages, "{path}");
        assert_eq!((&body["errors"], &body["messages"]), (&errors, &errors), "{path}");
    }
    assert_eq!(scene.get(&account("r2/buckets")).await.json.get("result_info"), None);
}

#[tokio::test(start_paused = true)]
async fn the_default_retention_of_a_queue_depends_on_the_plan() {
    let scene = Scene::new(Plan::Free);
    for (plan, seconds) in [(Plan::Free, 86_400), (Plan::Enterprise, 345_600)] {
        scene.cloudflare.set_new_zone_plan(ACCOUNT, plan);
        let body = json!({ "queue_name": plan.name() }).to_string();
        let queue =
            scene.ask_with("POST", &account("queues"), ("content-type", "text/plain"), &body).await.ok();
        assert_eq!(queue["settings"], json!({ "delivery_delay": 0, "message_retention_period": seconds }));
    }
}

#[tokio::test(start_paused = true)]
async fn a_database_names_its_region_differently_when_it_is_created() {
    let (scene, path) = (Scene::new(Plan::Free), account("d1/database"));
    let created =
        scene.ask("POST", &path, json!({ "name": "a", "primary_location_hint": "APAC" })).await.ok();
    assert_eq!((&created["created_in_region"], created.get("running_in_region")), (&json!("APAC"), None));
    assert_eq!(scene.get(&format!("{path}/a")).await.ok()["running_in_region"], "APAC");
    assert_eq!(scene.get(&path).await.ok()[0]["num_tables"], 0);
}

#[tokio::test(start_paused = true)]
async fn a_new_tunnel_comes_with_its_token_and_a_deleted_one_has_no_source() {
    let (scene, path) = (Scene::new(Plan::Free), account("cfd_tunnel"));
    let created = scene.ask("POST", &path, json!({ "name": "a", "config_src": "cloudflare" })).await;
    assert!(created.ok()["token"].is_string());
    let deleted = scene.delete(&format!("{path}/{}", created.id())).await.ok();
    assert_eq!((&deleted["remote_config"], deleted.get("config_src")), (&json!(false), None));
}

#[tokio::test(start_paused = true)]
async fn a_cname_always_reports_whether_it_is_flattened() {
    let record = json!({ "type": "CNAME", "name": "docs", "content": "example.net" });
    assert_eq!(Scene::new(Plan::Free).post(record).await.ok()["settings"], json!({ "flatten_cname": false }));
}

#[tokio::test(start_paused = true)]
async fn a_redirect_list_holds_redirects_and_no_addresses() {
    let scene = Scene::new(Plan::Free);
    let redirect = json!({ "source_url": "example.com", "target_url": "https://example.net/" });
    let id =
        scene.put("list", json!({ "name": "a", "kind": "redirect", "items": [{ "redirect": redirect }] }));
    assert_eq!(scene.view("list", "a")["items"][0]["redirect"]["source_url"], "example.com/");
    let path = account(&format!("rules/lists/{id}/items"));
    assert_eq!(scene.ask("PUT", &path, json!([{ "ip": "192.0.2.1" }])).await.status, 400);
}
