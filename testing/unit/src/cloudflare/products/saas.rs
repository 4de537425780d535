//! Tests of Cloudflare for SaaS: custom hostnames and the fallback origin.

use super::*;

const HOST: &str = "shop.customer.net";
const ORIGIN: &str = "origin.example.com";

fn hostname(name: &str) -> Value {
    json!({ "hostname": name, "ssl": { "type": "dv", "method": "txt" } })
}

impl Scene {
    fn hostnames(&self, rest: &str) -> String {
        format!("/zones/{}/custom_hostnames{rest}", self.zone)
    }

    /// Returns the path of the new record.
    async fn origin_record(&self) -> String {
        let record = json!({ "type": "AAAA", "name": ORIGIN, "content": "100::", "proxied": true, "ttl": 1 });
        format!("{}/{}", self.records_path(), self.post(record).await.id())
    }
}

/// The operations that the example of the collection does not reach.
pub(super) async fn tour(scene: &Scene) {
    let path = scene.hostnames("/fallback_origin");
    assert_eq!(scene.get(&path).await.refusal(), (404, 1551));
    assert_eq!(scene.ask("PUT", &path, json!({ "origin": ORIGIN })).await.ok()["status"], "initializing");
    assert_eq!(scene.get(&path).await.ok()["status"], "pending_deployment");
    let record = scene.origin_record().await;
    assert_eq!(scene.get(&path).await.ok()["status"], "active");
    assert_eq!(scene.delete(&record).await.refusal(), (400, 1039));
    let edit = |proxied: bool| json!({ "type": "AAAA", "name": ORIGIN, "content": "100::", "proxied": proxied, "ttl": 1, "comment": "SaaS" });
    assert_eq!(scene.ask("PATCH", &record, edit(false)).await.refusal(), (400, 1040));
    scene.ask("PATCH", &record, edit(true)).await.ok();
    scene.delete(&path).await.ok();
    assert_eq!(scene.delete(&path).await.refusal(), (404, 1551));
    scene.delete(&record).await.ok();
    let delegation = scene.get(&format!("/zones/{}/dcv_delegation/uuid", scene.zone)).await.ok();
    assert_eq!(delegation["uuid"].as_str().map(str::len), Some(16));
}

#[tokio::test(start_paused = true)]
async fn a_fallback_origin_is_in_its_zone_and_keeps_its_record() {
    let scene = Scene::new(Plan::Free);
    tour(&scene).await;
    let path = scene.hostnames("/fallback_origin");
    assert_eq!(scene.ask("PUT", &path, json!({})).await.refusal(), (400, 1413));
    assert_eq!(scene.ask("PUT", &path, json!({ "origin": HOST })).await.status, 400);
}

#[tokio::test(start_paused = true)]
async fn a_prompt_customer_makes_a_hostname_active_by_the_next_read() {
    let scene = Scene::new(Plan::Free);
    let created = scene.ask("POST", &scene.hostnames(""), hostname(HOST)).await;
    assert_eq!((created.status, &created.result()["status"]), (201, &json!("pending")));
    assert_eq!(created.result()["ownership_verification"]["name"], "_cf-custom-hostname.shop.customer.net");
    assert!(created.result()["ssl"]["validation_records"].is_null());
    scene.ask("POST", &scene.hostnames(""), hostname("www.shop.customer.net")).await.ok();
    let found = scene.get(&scene.hostnames("?hostname.exact=shop.customer.net&per_page=1000")).await.ok();
    let [found] = found.as_array().unwrap().as_slice() else { panic!("{found}") };
    assert_eq!([&found["status"], &found["ssl"]["status"]], ["active"; 2]);
    assert!(found["ownership_verification"].is_null() && found["ssl"]["validation_records"].is_null());
    let path = scene.hostnames(&format!("/{}", created.id()));
    assert_eq!(scene.delete(&path).await.ok(), json!({ "id": created.id() }));
    assert_eq!(scene.get(&path).await.refusal(), (404, 1436));
}

#[tokio::test(start_paused = true)]
async fn a_slow_customer_has_to_validate_again_after_any_ssl_in_a_patch() {
    let scene = Scene::new(Plan::Free);
    scene.switch(|switches| switches.slow_customers = true);
    let path =
        scene.hostnames(&format!("/{}", scene.ask("POST", &scene.hostnames(""), hostname(HOST)).await.id()));
    let first = scene.get(&path).await.ok();
    assert_eq!([&first["status"], &first["ssl"]["status"]], ["pending", "pending_validation"]);
    assert_eq!(first["ssl"]["validation_records"][0]["txt_name"], "_acme-challenge.shop.customer.net");
    let active = json!({ "status": "active", "ssl": { "status": "active" } });
    scene.cloudflare.set_object("custom-hostname", HOST, &active).unwrap();
    scene.origin_record().await;
    let moved = scene.ask("PATCH", &path, json!({ "custom_origin_server": ORIGIN })).await;
    assert_eq!((moved.status, &moved.result()["ssl"]["status"]), (202, &json!("active")));
    scene.ask("PATCH", &path, json!({ "ssl": hostname(HOST)["ssl"] })).await.ok();
    let second = scene.get(&path).await.ok();
    assert_eq!([&second["status"], &second["ssl"]["status"]], ["active", "pending_validation"]);
    assert_ne!(second["ssl"]["validation_records"], first["ssl"]["validation_records"]);
}

#[tokio::test(start_paused = true)]
async fn invalid_hostnames_and_what_the_zone_may_not_have_are_refused() {
    let scene = Scene::new(Plan::Free);
    let create = async |body: Value| scene.ask("POST", &scene.hostnames(""), body).await.refusal();
    scene.origin_record().await;
    assert_eq!(create(hostname(HOST)).await, (201, 0));
    for (name, refusal) in [
        ("SHOP.customer.net", (409, 1406)),
        ("shop customer.net", (400, 1407)),
        ("shop.example", (400, 1409)),
        ("shop.example.org", (400, 1411)),
    ] {
        assert_eq!(create(hostname(name)).await, refusal, "{name}");
    }
    let name = "blog.customer.net";
    assert_eq!(create(json!({ "hostname": name, "ssl": { "method": "txt" } })).await, (400, 1440));
    assert_eq!(
        create(json!({ "hostname": name, "custom_origin_server": "no.example.com" })).await,
        (400, 1421)
    );
    assert_eq!(create(json!({ "hostname": name, "custom_origin_sni": ORIGIN })).await.0, 400);
    let with_sni = json!({ "hostname": name, "custom_origin_server": ORIGIN, "custom_origin_sni": ORIGIN });
    scene.switch(|switches| switches.not_entitled.origin_sni = true);
    assert_eq!(create(with_sni.clone()).await.0, 403);
    scene.switch(|switches| switches.not_entitled.origin_sni = false);
    assert_eq!(create(with_sni).await, (201, 0));
    for number in 2..100 {
        assert_eq!(create(hostname(&format!("{number}.customer.net"))).await, (201, 0));
    }
    assert_eq!(create(hostname("last.customer.net")).await, (403, 1405));
    scene.switch(|switches| switches.not_entitled.saas = true);
    assert_eq!(scene.get(&scene.hostnames("")).await.refusal(), (403, 1404));
    assert_eq!(scene.get(&scene.hostnames("/fallback_origin")).await.refusal(), (401, 1456));
}
