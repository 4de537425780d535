//! Tests of what Wrangler projects use: versions, static assets, Durable Objects and queue consumers.

use super::*;

/// Code with a queue handler and two classes.
const FULL: &str = "export class Room {}; export class Hall {}; export default { queue() {} }";

fn app(path: &str) -> String {
    account(&format!("workers/scripts/app{path}"))
}

fn rooms(class: &str) -> Value {
    json!([{ "type": "durable_object_namespace", "name": "ROOMS", "class_name": class }])
}

impl Scene {
    pub(super) async fn upload_full(&self, name: &str, mut metadata: Value) -> Got {
        metadata["main_module"] = json!("main.js");
        self.form("PUT", &account(&format!("workers/scripts/{name}")), metadata, &[("main.js", MODULE, FULL)])
            .await
    }

    /// Uploads one file for the Worker `app`, and returns the completion token.
    pub(super) async fn upload_assets(&self) -> Value {
        let manifest = json!({ "manifest": { "/index.html": { "hash": "abc", "size": 2 } } });
        let session = self.ask("POST", &app("/assets-upload-session"), manifest).await.ok();
        if session["buckets"] == json!([]) {
            return session["jwt"].clone();
        }
        assert_eq!(self.upload("app", json!({ "assets": session })).await.refusal(), (400, 10021));
        let (path, file) = (account("workers/assets/upload?base64=true"), [("abc", "text/html", "aGk=")]);
        assert_eq!(self.form("POST", &path, json!({}), &file).await.status, 401, "an API token is refused");
        let secret = session["jwt"].as_str().unwrap().to_owned();
        let uploader = Self {
            cloudflare: self.cloudflare.clone(),
            clock: self.clock.clone(),
            zone: String::new(),
            secret,
            agent: "",
        };
        uploader.form("POST", &path, json!({}), &file).await.ok()["jwt"].clone()
    }

    pub(super) async fn latest_version(&self) -> Value {
        let list = self.get(&app("/versions")).await.ok();
        self.get(&app(&format!("/versions/{}", list["items"][0]["id"].as_str().unwrap()))).await.ok()
    }
}

#[tokio::test(start_paused = true)]
async fn an_upload_drops_the_versioned_settings_that_it_omits() {
    let scene = Scene::new(Plan::Free);
    let metadata = json!({
        "cache_options": { "enabled": true },
        "limits": { "subrequests": 9 },
        "placement": { "mode": "targeted", "region": "aws:eu-west-1" },
        "tags": ["team"],
        "bindings": [
            { "type": "json", "name": "A", "json": null },
            { "type": "json", "name": "B", "json": [1] },
            { "type": "plain_text", "name": "C", "text": "" },
            { "type": "mtls_certificate", "name": "D", "certificate_id": "d" },
            { "type": "worker_loader", "name": "E" },
        ],
    });
    scene.upload("app", metadata.clone()).await.ok();
    let settings = scene.get(&app("/settings")).await.ok();
    for (name, value) in metadata.as_object().unwrap() {
        assert_eq!(&settings[name], value);
    }
    assert_eq!(scene.get(&app("/bindings")).await.ok(), metadata["bindings"]);
    scene.upload("app", json!({})).await.ok();
    let left = json!({
        "annotations": { "workers/triggered_by": "upload" }, "bindings": [], "compatibility_flags": [],
        "logpush": false, "placement": {}, "tags": ["team"], "tail_consumers": [], "usage_model": "standard",
    });
    assert_eq!(scene.get(&app("/settings")).await.ok(), left);
}

#[tokio::test(start_paused = true)]
async fn a_read_fills_in_the_defaults_of_observability() {
    let scene = Scene::new(Plan::Free);
    scene.upload("app", json!({ "observability": { "logs": { "enabled": true } } })).await.ok();
    let complete = json!({
        "enabled": false, "head_sampling_rate": 1, "redact_query_string": false,
        "logs": { "enabled": true, "head_sampling_rate": 1, "persist": true, "invocation_logs": true },
        "traces": { "enabled": false, "head_sampling_rate": 1, "persist": true },
    });
    assert_eq!(scene.get(&account("workers/scripts")).await.ok()[0]["observability"], complete);
}

#[tokio::test(start_paused = true)]
async fn bindings_are_inherited_from_the_latest_version_even_if_it_is_not_deployed() {
    let scene = Scene::new(Plan::Free);
    let with = |text| json!({ "main_module": "m", "bindings": [{ "type": "plain_text", "name": "A", "text": text }] });
    scene.upload("app", with("live")).await.ok();
    let first = scene.latest_version().await["id"].clone();
    scene.form("POST", &app("/versions"), with("draft"), &[("m", MODULE, HELLO)]).await.ok();
    let pinned = json!({ "type": "inherit", "name": "B", "old_name": "A", "version_id": first });
    scene.upload("app", json!({ "bindings": [{ "type": "inherit", "name": "A" }, pinned] })).await.ok();
    let bindings = scene.get(&app("/bindings")).await.ok();
    assert_eq!([&bindings[0]["text"], &bindings[1]["text"]], ["draft", "live"]);
}

#[tokio::test(start_paused = true)]
async fn a_service_worker_needs_no_form_and_a_download_includes_source_maps() {
    let (scene, source) = (Scene::new(Plan::Free), "addEventListener('fetch', () => {})");
    scene.ask_with("PUT", &app(""), ("content-type", "application/javascript"), source).await.ok();
    assert_eq!(scene.get(&app("")).await.text, source);
    let parts = [("m", MODULE, HELLO), ("m.map", "application/source-map", "{}")];
    scene.form("PUT", &app(""), json!({ "main_module": "m" }), &parts).await.ok();
    assert!(scene.get(&app("/content/v2")).await.text.contains("Content-Type: application/source-map"));
}

#[tokio::test(start_paused = true)]
async fn a_worker_can_lack_a_version_and_an_account_a_subdomain() {
    let scene = Scene::new(Plan::Free);
    scene.put("worker", json!({ "name": "app", "has_versions": false }));
    assert_eq!(scene.get(&account("workers/scripts")).await.ok()[0]["id"], "app");
    assert_eq!(scene.get(&app("/settings")).await.refusal(), (404, 10222));
    let uploaded = scene.upload("app", json!({})).await.ok();
    scene.ask("POST", &app("/subdomain"), json!({ "enabled": true })).await.ok();
    assert_ne!(scene.view("worker", "app")["modified_on"], uploaded["modified_on"]);
    assert_eq!(scene.ask("PUT", &app("/schedules"), json!([{ "cron": "0 9 * * 0" }])).await.code(), 10100);
    scene.switch(|switches| switches.workers_subdomain_missing = true);
    assert_eq!(
        scene.ask("PUT", &app("/schedules"), json!([{ "cron": "0 9 * * 1" }])).await.refusal(),
        (403, 10063)
    );
    assert_eq!(scene.get(&account("workers/subdomain")).await.refusal(), (404, 10007));
    assert_eq!(scene.delete(&app("")).await.ok()["id"], uploaded["tag"]);
}

#[tokio::test(start_paused = true)]
async fn assets_need_no_code_and_stay_only_with_keep_assets() {
    let (scene, config) = (Scene::new(Plan::Free), json!({ "_redirects": "/a /b" }));
    for _ in 0..2 {
        let metadata = json!({ "assets": { "jwt": scene.upload_assets().await, "config": config } });
        assert_eq!(scene.form("PUT", &app(""), metadata, &[]).await.ok()["has_assets"], true);
    }
    assert_eq!(scene.get(&app("/content/v2")).await.status, 204);
    let bindings = json!([{ "type": "assets", "name": "FILES" }]);
    scene.upload("app", json!({ "keep_assets": true, "bindings": bindings })).await.ok();
    scene.cloudflare.set_object("worker", "app", &json!({ "vars": { "A": 1 } })).unwrap();
    assert_eq!(
        scene.view("worker", "app")["assets"],
        json!({ "files": { "/index.html": "abc" }, "config": config })
    );
    assert_eq!(
        scene.latest_version().await["resources"]["script_runtime"]["assets"]["raw_redirects"],
        "/a /b"
    );
    assert_eq!(scene.upload("app", json!({ "bindings": bindings })).await.refusal(), (400, 10021));
    assert_eq!(scene.upload("app", json!({})).await.ok()["has_assets"], false);
}

#[tokio::test(start_paused = true)]
async fn a_migration_must_fit_the_tag_the_classes_and_the_bindings() {
    let scene = Scene::new(Plan::Free);
    let first =
        json!({ "bindings": rooms("Room"), "migrations": { "new_tag": "v1", "new_classes": ["Room"] } });
    assert_eq!(scene.upload("app", first.clone()).await.refusal(), (400, 10070));
    assert_eq!(scene.upload_full("app", first.clone()).await.ok()["migration_tag"], "v1");
    let before = scene.view("worker", "app");
    assert_eq!(scene.upload_full("app", first).await.refusal(), (412, 10079));
    assert_eq!(scene.upload("app", json!({})).await.refusal(), (400, 10064));
    assert_eq!(scene.upload_full("app", json!({ "bindings": rooms("Hall") })).await.refusal(), (400, 10061));
    for (step, code) in [
        (json!({ "new_sqlite_classes": ["Room"] }), 10074),
        (json!({ "deleted_classes": ["Hall"] }), 10074),
        (json!({ "deleted_classes": ["Room"] }), 10061),
        (json!({ "renamed_classes": [{ "from": "Room", "to": "Hall" }] }), 0),
    ] {
        assert_eq!(scene.view("worker", "app"), before);
        let migrations = json!({ "old_tag": "v1", "new_tag": "v2", "steps": [step] });
        let metadata =
            json!({ "migrations": migrations, "bindings": [{ "type": "inherit", "name": "ROOMS" }] });
        assert_eq!(scene.upload_full("app", metadata).await.code(), code);
    }
    let transfer = json!({ "transferred_classes": [{ "from_script": "app", "from": "Hall", "to": "Room" }] });
    scene.upload_full("next", json!({ "migrations": transfer })).await.ok();
    let id = &before["bindings"][0]["namespace_id"];
    assert_eq!(
        scene.get(&account("workers/durable_objects/namespaces")).await.ok(),
        json!([{ "id": id, "name": "next_Room", "script": "next", "class": "Room", "use_sqlite": false }])
    );
    assert_eq!(scene.view("worker", "app")["bindings"][0]["script_name"], "next");
    assert_eq!(
        scene.upload("next", json!({ "migrations": { "deleted_classes": ["Room"] } })).await.code(),
        10061
    );
    assert_eq!(scene.delete(&account("workers/scripts/next")).await.status, 400);
}

#[tokio::test(start_paused = true)]
async fn a_class_in_exports_is_removed_only_by_a_tombstone() {
    let scene = Scene::new(Plan::Free);
    let exports = json!({ "Room": { "type": "durable-object", "storage": "sqlite" } });
    scene.upload_full("app", json!({ "exports": exports, "bindings": rooms("Room") })).await.ok();
    assert_eq!(scene.get(&account("workers/scripts")).await.ok()[0]["exports"], exports);
    assert_eq!(scene.upload_full("app", json!({})).await.refusal(), (400, 100_402));
    let tombstone = json!({ "Room": { "type": "durable-object", "state": "deleted" } });
    scene.upload("app", json!({ "exports": tombstone })).await.ok();
    assert_eq!(scene.view("worker", "app").get("durable_objects"), None);
}

#[tokio::test(start_paused = true)]
async fn a_consumer_needs_a_handler_and_blocks_deleting_its_worker_and_queues() {
    let scene = Scene::new(Plan::Free);
    let queue = account(&format!("queues/{}", scene.put("queue", json!({ "queue_name": "jobs" }))));
    let path = format!("{queue}/consumers");
    let body = json!({ "type": "worker", "script_name": "app", "dead_letter_queue": "failed" });
    assert_eq!(scene.ask("POST", &path, body.clone()).await.code(), 10007);
    scene.upload("app", json!({})).await.ok();
    assert_eq!(scene.ask("POST", &path, body.clone()).await.code(), 11001);
    scene.upload_full("app", json!({})).await.ok();
    scene.ask_with("POST", &path, ("content-type", "text/plain"), &body.to_string()).await.ok();
    assert_eq!(scene.ask("POST", &path, body).await.code(), 11004);
    let consumer = scene.get(&queue).await.ok()["consumers"][0].clone();
    assert_eq!((&consumer["script"], &consumer["settings"]["batch_size"]), (&json!("app"), &json!(10)));
    assert_eq!(scene.upload("app", json!({})).await.code(), 11001);
    assert_eq!(scene.delete(&app("?force=true")).await.refusal(), (403, 10064));
    assert_eq!(scene.delete(&queue).await.code(), 11005);
    assert!(scene.cloudflare.delete_object("queue", "failed").unwrap_err().contains("11005"));
    scene.delete(&format!("{path}/{}", consumer["consumer_id"].as_str().unwrap())).await.ok();
    scene.delete(&app("")).await.ok();
    scene.delete(&queue).await.ok();
}
