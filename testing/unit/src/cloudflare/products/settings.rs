//! Tests of zone settings, bot management and Email Routing.

use super::*;
use crate::cloudflare::schemas::looked_at;

impl Scene {
    async fn in_zone(&self, method: &str, path: &str, body: Value) -> Got {
        self.ask(method, &format!("/zones/{}/{path}", self.zone), body).await
    }

    async fn set(&self, id: &str, value: &str) -> Got {
        self.in_zone("PATCH", &format!("settings/{id}"), json!({ "value": value })).await
    }
}

fn forward_all(to: &str) -> Value {
    json!({ "matchers": [{ "type": "all" }], "actions": [{ "type": "forward", "value": [to] }] })
}

/// Reads and writes every setting of an Enterprise zone.
pub(super) async fn tour(scene: &Scene) {
    let zone = scene.cloudflare.add_zone(ACCOUNT, "settings.example", Plan::Enterprise);
    let mut all = scene.cloudflare.settings_at_default("zone-settings");
    all.retain(|it| it.id == zone);
    let mut writes = vec![
        ("PUT", "bot_management".to_owned(), json!({ "enable_js": true, "ai_bots_protection": "block" })),
        ("PATCH", "email/routing".to_owned(), json!({ "skip_wizard": true })),
        ("PUT", "email/routing/rules/catch_all".to_owned(), forward_all("owner@example.net")),
    ];
    for (id, value) in all[0].json.as_object().unwrap().iter().filter(|(id, _)| *id != "advanced_ddos") {
        writes.push(match id.as_str() {
            "dnssec" => ("PATCH", id.clone(), json!({ "status": "active", "dnssec_multi_signer": true })),
            "dns" => ("PATCH", "dns_settings".to_owned(), value.clone()),
            "universal_ssl" => ("PATCH", "ssl/universal/settings".to_owned(), value.clone()),
            "smart_routing" | "tiered_caching" => ("PATCH", format!("argo/{id}"), json!({ "value": "on" })),
            "tiered_cache_smart_topology_enable" => {
                ("PATCH", format!("cache/{id}"), json!({ "value": "on" }))
            }
            "ssl_recommender" => ("PATCH", format!("settings/{id}"), json!({ "enabled": value })),
            "transformations_allowed_origins" => {
                ("PATCH", format!("settings/{id}"), json!({ "value": "example.com" }))
            }
            _ => ("PATCH", format!("settings/{id}"), json!({ "value": value })),
        });
    }
    for email in ["owner@example.net", "ada@example.net"] {
        scene.ask("POST", &account("email/routing/addresses"), json!({ "email": email })).await.ok();
    }
    for (method, path, body) in writes {
        scene.get(&format!("/zones/{zone}/{path}")).await.ok();
        scene.ask(method, &format!("/zones/{zone}/{path}"), body).await.ok();
    }
    scene.ask("POST", &format!("/zones/{zone}/email/routing/dns"), json!({})).await.ok();
    scene.get(&format!("/zones/{zone}/dns_records")).await.ok();
    scene.delete(&format!("/zones/{zone}/email/routing/dns")).await.ok();
}

#[test]
fn the_excused_list_of_origins_excuses_no_other_value() {
    let fits = |id: &str, value: &str| {
        let (uri, body) = (format!("/zones/z/settings/{id}"), json!({ "value": value }));
        let violations = looked_at("kflare/1", http::Method::PATCH, &uri, &body, &Value::Null);
        violations.iter().all(|violation| violation.pointer != "/body/value")
    };
    assert!(fits("transformations_allowed_origins", "example.com"));
    assert!(!fits("ssl", "example.org"));
}

#[tokio::test(start_paused = true)]
async fn settings_depend_on_the_plan_each_other_and_the_registrar() {
    let scene = Scene::new(Plan::Free);
    for (id, value, code) in [("polish", "off", 1015), ("ssl", "on", 1007), ("dns", "on", 1003)] {
        assert_eq!(scene.set(id, value).await.refusal(), (400, code));
    }
    scene.set("0rtt", "on").await.ok();
    assert_eq!(scene.view("zone-settings", "example.com")["tls_1_3"], "zrt");
    scene.set("tls_1_3", "on").await.ok();
    assert_eq!(scene.cloudflare.objects_of("zone-settings"), []);
    for (status, waiting) in [("active", "pending"), ("disabled", "pending-disabled")] {
        let body = json!({ "status": status });
        assert_eq!(scene.in_zone("PATCH", "dnssec", body.clone()).await.ok()["status"], waiting);
        scene.cloudflare.set_object("zone-settings", "example.com", &json!({ "dnssec": body })).unwrap();
        assert_eq!(scene.in_zone("PATCH", "dnssec", body).await.ok()["status"], status);
    }
}

#[tokio::test(start_paused = true)]
async fn bot_management_resets_what_a_write_omits() {
    for plan in Plan::ALL {
        let scene = Scene::new(plan);
        let put = |body| scene.in_zone("PUT", "bot_management", body);
        scene.cloudflare.set_object("bot-management", "example.com", &json!({ "enable_js": true })).unwrap();
        assert_eq!(put(json!({ "fight_mode": true })).await.status, 400);
        let json = put(json!({ "fight_mode": false })).await.ok();
        assert_eq!((&json["enable_js"], json["fight_mode"] == false), (&json!(false), plan == Plan::Free));
    }
}

#[tokio::test(start_paused = true)]
async fn email_routing_excludes_other_mail_servers_and_unverified_addresses() {
    let scene = Scene::new(Plan::Free);
    let mx = json!({ "type": "MX", "name": "@", "content": "mx.example.net", "priority": 1 });
    let enable = || scene.in_zone("POST", "email/routing/dns", Value::Null);
    let delete = async |id: &str| scene.in_zone("DELETE", &format!("dns_records/{id}"), Value::Null).await;
    let foreign = scene.post(mx.clone()).await.id();
    assert_eq!(enable().await.code(), 2008);
    delete(&foreign).await.ok();
    assert_eq!(enable().await.ok()["status"], "ready");
    assert_eq!(scene.post(mx).await.code(), 890_190);
    assert_eq!(delete(&scene.cloudflare.objects_of("record")[0].id).await.code(), 1046);

    let id = scene.put("email-address", json!({ "email": "ada@example.net" }));
    let forward = || scene.in_zone("PUT", "email/routing/rules/catch_all", forward_all("ada@example.net"));
    assert_eq!(forward().await.code(), 2054);
    scene.cloudflare.set_object("email-address", &id, &json!({ "verified": true })).unwrap();
    assert_eq!(forward().await.ok()["enabled"], true);
    scene.cloudflare.delete_object("email-address", &id).unwrap();
    assert_eq!(scene.in_zone("GET", "email/routing/rules", Value::Null).await.ok()[0]["enabled"], false);
    scene.in_zone("DELETE", "email/routing/dns", Value::Null).await.ok();
    assert_eq!(scene.cloudflare.objects_of("record"), []);
}
