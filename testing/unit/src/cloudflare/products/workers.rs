//! Tests of Workers scripts and Worker routes.

use std::time::Duration;

use super::*;

const SCRIPT: &str = "application/javascript";

fn text(kind: &str, name: &str, text: &str) -> Value {
    json!({ "type": kind, "name": name, "text": text })
}

#[tokio::test(start_paused = true)]
async fn the_etag_covers_the_code_and_modified_on_moves_with_every_upload() {
    let (scene, script) = (Scene::new(Plan::Free), account("workers/scripts/app"));
    let first = scene.upload("app", json!({})).await.ok();
    let second = scene.upload("app", json!({ "bindings": [text("plain_text", "A", "a")] })).await.ok();
    assert_eq!(first["etag"], second["etag"]);
    assert_eq!(second["modified_on"], "2026-01-01T00:00:00.000001Z");
    scene.ask("PUT", &format!("{script}/schedules"), json!([{ "cron": "0 * * * *" }])).await.ok();
    assert_eq!(scene.get(&account("workers/scripts")).await.ok()[0]["modified_on"], second["modified_on"]);
    let bad = scene.ask("PUT", &format!("{script}/schedules"), json!([{ "cron": "hourly" }])).await;
    assert_eq!(bad.refusal(), (400, 10100));
    scene.ask("PUT", &format!("{script}/secrets"), text("secret_text", "KEY", "k")).await.ok();
    assert_eq!(scene.view("worker", "app")["modified_on"], "2026-01-01T00:00:00.000002Z");
    let source = "addEventListener('fetch', () => {})";
    let third = scene.form("PUT", &script, json!({ "body_part": "s" }), &[("s", SCRIPT, source)]).await.ok();
    assert_ne!(third["etag"], first["etag"]);
    assert_eq!(scene.get(&script).await.text, source);
    assert_eq!(
        scene.view("worker", "app")["schedules"],
        json!(["0 * * * *"]),
        "an upload keeps the schedules"
    );
}

#[tokio::test(start_paused = true)]
async fn code_that_cannot_start_is_refused_and_the_running_version_stays() {
    let (scene, script) = (Scene::new(Plan::Free), account("workers/scripts/app"));
    let importer = "import { x } from './lib/x.js'; export default {}";
    let modules = [("m", MODULE, importer), ("lib/x.js", MODULE, "export const x = 1")];
    scene.form("PUT", &script, json!({ "main_module": "m" }), &modules).await.ok();
    let running = scene.view("worker", "app");
    for (field, part) in [
        ("body_part", ("m", SCRIPT, HELLO)),
        ("body_part", ("m", SCRIPT, "import 'x'")),
        ("main_module", ("m", MODULE, "addEventListener('fetch', () => {})")),
        ("main_module", ("m", SCRIPT, HELLO)),
        ("main_module", ("other", MODULE, HELLO)),
        ("main_module", ("m", MODULE, importer)),
    ] {
        assert_eq!(
            scene.form("PUT", &script, json!({ field: "m" }), &[part]).await.refusal(),
            (400, 10021),
            "{part:?}"
        );
    }
    assert_eq!(scene.ask("PUT", &script, json!({})).await.refusal(), (400, 10001));
    scene.switch(|switches| switches.worker_size_max = 10);
    assert_eq!(scene.upload("app", json!({})).await.refusal(), (413, 10027));
    assert_eq!(scene.view("worker", "app"), running);
    let download = scene.get(&format!("{script}/content/v2")).await;
    let parts = sandbox::cloudflare::multipart::parts(
        download.header("content-type").unwrap(),
        download.text.as_bytes(),
    );
    assert_eq!(parts.unwrap()["m"], importer.as_bytes());
    assert_eq!(download.header("cf-entrypoint"), Some("m"));
}

#[tokio::test(start_paused = true)]
async fn a_binding_needs_its_target() {
    let scene = Scene::new(Plan::Free);
    scene.put("r2", json!({ "name": "eu/media" }));
    for (mut binding, code) in [
        (json!({ "type": "kv_namespace", "namespace_id": "x" }), 10041),
        (json!({ "type": "r2_bucket", "bucket_name": "media" }), 10085),
        (json!({ "type": "d1", "id": "x" }), 10181),
        (json!({ "type": "service", "service": "x" }), 10144),
        (json!({ "type": "queue", "queue_name": "x" }), 11000),
        (json!({ "type": "inherit" }), 10057),
        (json!({ "type": "plain_text" }), 10021),
        (json!({ "type": "hyperdrive" }), 10021),
        (json!({ "type": "r2_bucket", "bucket_name": "media", "jurisdiction": "eu" }), 0),
    ] {
        binding["name"] = json!("B");
        assert_eq!(
            scene.upload("app?bindings_inherit=strict", json!({ "bindings": [binding] })).await.code(),
            code
        );
    }
}

#[tokio::test(start_paused = true)]
async fn an_upload_keeps_only_what_it_asks_for_and_secrets_are_never_returned() {
    let (scene, script) = (Scene::new(Plan::Free), account("workers/scripts/app"));
    scene.switch(|switches| switches.upload_keeps_secrets = false);
    let (a, b, secret) =
        (text("plain_text", "A", "a"), text("plain_text", "B", "b"), text("secret_text", "S", "hush"));
    scene.upload("app", json!({ "bindings": [a, b, secret], "assets": {} })).await.ok();
    let inherit = json!({ "type": "inherit", "name": "A" });
    scene
        .upload(
            "app",
            json!({ "bindings": [inherit], "keep_bindings": ["secret_text"], "keep_assets": true }),
        )
        .await
        .ok();
    let view = scene.view("worker", "app");
    assert_eq!((&view["bindings"], &view["has_assets"]), (&json!([a, secret]), &json!(true)));
    let listed = scene.get(&format!("{script}/settings")).await.ok();
    assert_eq!(listed["bindings"], json!([a, { "type": "secret_text", "name": "S" }]));
    let secrets = scene.get(&format!("{script}/secrets")).await.text;
    assert!(
        !format!("{secrets}{:?}{:?}", scene.cloudflare.history(), scene.cloudflare.log().lines())
            .contains("hush")
    );
    assert_eq!(scene.delete(&format!("{script}/secrets/A")).await.refusal(), (404, 10056));
    scene.upload("app", json!({})).await.ok();
    let view = scene.view("worker", "app");
    assert_eq!((&view["bindings"], &view["has_assets"]), (&json!([]), &json!(false)));
}

#[tokio::test(start_paused = true)]
async fn a_switch_makes_an_upload_keep_the_secrets_that_it_omits() {
    let (scene, secret) = (Scene::new(Plan::Free), text("secret_text", "S", "hush"));
    scene.switch(|switches| switches.upload_keeps_secrets = true);
    scene.upload("app", json!({ "bindings": [text("plain_text", "A", "a"), secret] })).await.ok();
    scene.upload("app", json!({})).await.ok();
    assert_eq!(scene.view("worker", "app")["bindings"], json!([secret]));
}

#[tokio::test(start_paused = true)]
async fn deleting_a_worker_needs_force_while_it_is_bound_and_removes_its_routes() {
    let (scene, script) = (Scene::new(Plan::Free), account("workers/scripts/app"));
    scene.upload("app", json!({})).await.ok();
    scene
        .upload("front", json!({ "bindings": [{ "type": "service", "name": "APP", "service": "app" }] }))
        .await
        .ok();
    for name in ["app", "front"] {
        let route = json!({ "pattern": format!("{name}.example.com/*"), "script": name });
        scene.cloudflare.put_object("worker-route", &scene.zone, &route).unwrap();
    }
    assert_eq!(scene.delete(&script).await.refusal(), (400, 10142));
    scene.delete(&format!("{script}?force=true")).await.ok();
    let left: Vec<String> =
        scene.cloudflare.objects_of("worker-route").into_iter().map(|route| route.key).collect();
    assert_eq!(left, ["front.example.com/*"]);
    scene.cloudflare.remove_zone(&scene.zone);
    assert_eq!(scene.cloudflare.objects_of("worker-route"), []);
}

#[tokio::test(start_paused = true)]
async fn routes_need_a_pattern_in_the_zone_and_a_known_worker() {
    let scene = Scene::new(Plan::Free);
    let path = format!("/zones/{}/workers/routes", scene.zone);
    for pattern in [
        "badexample.com/*",
        "example.com:8443/*",
        "example.com/*.jpg",
        "example.com/?a=*",
        "a*.example.com",
        "",
    ] {
        assert_eq!(
            scene.ask("POST", &path, json!({ "pattern": pattern })).await.refusal(),
            (400, 10022),
            "{pattern}"
        );
    }
    let bare = json!({ "pattern": "https://*.Example.com/A*" });
    let created = scene.ask("POST", &path, bare.clone()).await.ok();
    assert_eq!((&created["pattern"], created.get("script")), (&bare["pattern"], Some(&Value::Null)));
    assert_eq!(scene.ask("POST", &path, bare).await.refusal(), (409, 10020));
    scene.switch(|switches| switches.route_after_upload = Duration::from_secs(5));
    scene.upload("app", json!({})).await.ok();
    let to = |script: &str| json!({ "pattern": "example.com/*", "script": script });
    for script in ["", "app"] {
        assert_eq!(scene.ask("POST", &path, to(script)).await.refusal(), (400, 10019));
    }
    tokio::time::sleep(Duration::from_secs(5)).await;
    scene.ask("POST", &path, to("app")).await.ok();
}
