//! Calls every operation of the registered products with valid requests, for the conformance test.

use std::time::Duration;

use super::*;

/// The operations that the OpenAPI document does not describe.
pub(in crate::cloudflare) const WITHOUT_SCHEMA: [&str; 7] = [
    "GET /accounts/{}/workers/scripts/{}/bindings",
    "GET /accounts/{}/workers/services/{}",
    "GET /accounts/{}/workers/domains/records",
    "GET /accounts/{}/workers/domains/records/{}",
    "POST /accounts/{}/workers/scripts/{}/domains/changeset",
    "PUT /accounts/{}/workers/scripts/{}/domains/records",
    "PUT /accounts/{}/workers/scripts/{}/routes",
];

/// The operations that kflare may call.
pub(in crate::cloudflare) async fn as_kflare(scene: &Scene) {
    for (it, (_, example, edit)) in collections().zip(examples()) {
        let updates: Vec<_> = it.updates.iter().map(|method| (*method, edit.clone())).collect();
        life_cycle(scene, &scene.path(it.path), it.id, example, &updates).await;
    }
    let bucket = json!({ "name": "media", "locationHint": "oc", "storageClass": "Standard" });
    life_cycle(scene, &account("r2/buckets"), "name", bucket, &[]).await;
    let queue = json!({ "queue_name": "jobs", "jurisdiction": "eu" });
    life_cycle(scene, &account("queues"), "queue_id", queue.clone(), &[("PUT", queue)]).await;
    scene.get(&account("storage/kv/namespaces?page=1&per_page=1000")).await.ok();
    scene.get(&account("queues?page=1&per_page=100&name=jobs")).await.ok();
    let list = json!({ "name": "office", "kind": "ip" });
    life_cycle(scene, &account("rules/lists"), "id", list, &[("PUT", json!({ "description": "Office" }))])
        .await;
    storage::public_bucket(scene).await;
    access::applications(scene).await;
    access::tokens(scene).await;
    contents::tour(scene).await;
    token_expiry(scene).await;
    settings::tour(scene).await;
    let of_two_plans = json!({ "fight_mode": true, "sbfm_likely_automated": "block" });
    assert_eq!(
        scene.ask("PUT", &scene.path("/zones/{zone_id}/bot_management"), of_two_plans).await.status,
        400
    );
    private_networks(scene).await;
    traffic::tour(scene).await;
    saas::tour(scene).await;
    items(scene).await;
    pages(scene).await;
    worker(scene).await;
    assert_eq!(
        scene.get(&account("workers/workers/none/versions/latest?include=modules,sourcemaps")).await.status,
        404
    );
    worker_domains::life_cycle(scene).await;
    rules(scene).await;
    scene.set_transform("add_true_client_ip_headers", true).await.ok();
    scene.get(&scene.managed_headers()).await.ok();
    assert_eq!(scene.set_transform("remove_visitor_ip_headers", true).await.status, 400);
    assert_eq!(scene.delete(&scene.managed_headers()).await.status, 204);
}

/// Takes every sample rule through each write, in an entry point of its own.
async fn account_rules(scene: &Scene) {
    let items = json!([{ "redirect": { "source_url": "example.com", "target_url": "https://example.net" } }]);
    let list = scene.put("list", json!({ "name": "moved", "kind": "redirect", "items": items }));
    scene.get(&account(&format!("rules/lists/{list}/items"))).await.ok();
    let parameters = json!({ "from_list": { "name": "moved", "key": "http.request.full_uri" } });
    let rule = json!({ "action": "redirect", "expression": "http.request.full_uri in $moved", "action_parameters": parameters });
    let body =
        json!({ "name": "default", "kind": "root", "phase": "http_request_redirect", "rules": [rule] });
    let ruleset = account(&format!("rulesets/{}", scene.ask("POST", &account("rulesets"), body).await.id()));
    let added = scene.last_rule_path(&scene.ask("POST", &format!("{ruleset}/rules"), rule.clone()).await);
    let added = added.replace(&scene.rulesets(""), &account("rulesets"));
    scene.ask("PATCH", &added, rule).await.ok();
    scene.get(&account("rulesets/phases/http_request_redirect/entrypoint")).await.ok();
    scene.get(&ruleset).await.ok();
    scene.delete(&added).await.ok();
    assert_eq!(scene.delete(&ruleset).await.status, 204);
}

async fn rules(scene: &Scene) {
    account_rules(scene).await;
    for (phase, rule) in rule_validation::samples() {
        assert_eq!(scene.get(&scene.entry_point(&phase)).await.status, 404);
        let body = json!({ "name": "default", "kind": "zone", "phase": phase, "rules": [rule] });
        scene.ask("POST", &scene.rulesets("?dry_run=true"), body.clone()).await.ok();
        let created = scene.ask("POST", &scene.rulesets(""), body).await;
        scene.delete(&scene.last_rule_path(&created)).await.ok();
        let added = scene.last_rule_path(&scene.add_rule(&phase, rule.clone()).await);
        scene.ask("PATCH", &added, rule).await.ok();
        assert_eq!(scene.ask("PATCH", &added, json!({ "position": { "index": 1 } })).await.status, 400);
        scene.get(&scene.entry_point(&phase)).await.ok();
        assert_eq!(scene.delete(&scene.rulesets(&format!("/{}", created.id()))).await.status, 204);
    }
}

/// The operations on whole rulesets, which kflare does not call.
pub(in crate::cloudflare) async fn whole_rulesets(scene: &Scene) {
    let body = json!({ "description": "All", "rules": [rulesets::block("a")] });
    let id = scene.ask("PUT", &scene.entry_point(rulesets::CUSTOM), body.clone()).await.id();
    scene.ask("PUT", &scene.rulesets(&format!("/{id}")), body).await.ok();
    scene.get(&format!("/accounts/{ACCOUNT}/rulesets")).await.ok();
    for listed in scene.get(&scene.rulesets("")).await.ok().as_array().unwrap() {
        scene.get(&scene.rulesets(&format!("/{}", listed["id"].as_str().unwrap()))).await.ok();
    }
}

/// Responses that differ from the document, and that no life cycle causes.
pub(in crate::cloudflare) async fn rare_responses(scene: &Scene) {
    let zone = scene.path("/zones/{zone_id}");
    assert_eq!(scene.ask("PATCH", &zone, json!({ "paused": 1 })).await.status, 400);
    assert_eq!(scene.ask("PUT", &scene.entry_point(rulesets::CUSTOM), json!(1)).await.status, 400);
    let target = json!({ "target": "url", "constraint": { "operator": "matches", "value": "example.com*" } });
    let page_rule = json!({ "targets": [target], "actions": [{ "id": "ssl", "value": "full" }] });
    scene.ask("POST", &format!("{zone}/pagerules"), page_rule).await.ok();
    let used =
        scene.put("access-service-token", json!({ "name": "Seen", "last_seen_at": "2026-01-01T00:00:00Z" }));
    let used = account(&format!("access/service_tokens/{used}"));
    scene.ask("PUT", &used, json!({ "name": "Seen" })).await.ok();
    for action in ["rotate", "refresh"] {
        scene.ask("POST", &format!("{used}/{action}"), json!({})).await.ok();
    }
    let metadata = json!({
        "main_module": "main.js",
        "observability": { "logs": { "enabled": true } },
        "bindings": [{ "type": "json", "name": "A", "json": [1] }, { "type": "json", "name": "B", "json": null }],
    });
    let script = account("workers/scripts/rare");
    scene.form("PUT", &script, metadata, &[("main.js", MODULE, "export default {}")]).await.ok();
    scene.get(&format!("{script}/settings")).await.ok();
    let without_code = json!({ "assets": { "jwt": "any" } });
    scene.form("PUT", &account("workers/scripts/static"), without_code, &[]).await.ok();
}

/// The routes and values that only version 4 of the Terraform provider uses.
pub(in crate::cloudflare) async fn as_terraform(scene: &Scene) {
    let zone = |path: &str| format!("/zones/{}/{path}", scene.zone);
    let application = json!({ "type": "self_hosted", "domain": "tf.example.com" });
    life_cycle(scene, &zone("access/apps"), "id", application.clone(), &[("PUT", application)]).await;
    let policy =
        json!({ "name": "tf", "decision": "allow", "include": [{ "everyone": {} }], "session_duration": "" });
    life_cycle(scene, &account("access/policies"), "id", policy, &[]).await;
    let bucket = json!({ "name": "terraform", "locationHint": "WEUR" });
    assert_eq!(scene.ask("POST", &account("r2/buckets"), bucket).await.ok()["name"], "terraform");
    for (route, is_on) in [("disable", false), ("enable", true), ("disable", false)] {
        let settings = scene.ask("POST", &zone(&format!("email/routing/{route}")), json!({})).await.ok();
        assert_eq!(settings["enabled"], is_on);
    }
    scene
        .ask("PATCH", &zone("settings"), json!({ "items": [{ "id": "ssl", "value": "strict" }] }))
        .await
        .ok();
    let settings = scene.get(&zone("settings")).await.ok();
    assert!(settings.as_array().unwrap().iter().any(|it| it["id"] == "ssl" && it["value"] == "strict"));
    let entry_point = account("rulesets/phases/http_request_redirect/entrypoint");
    let ruleset = scene.ask("PUT", &entry_point, json!({ "rules": [] })).await.id();
    scene.delete(&account(&format!("rulesets/{ruleset}"))).await;
    let list =
        scene.put("list", json!({ "name": "tf", "items": [{ "ip": "192.0.2.1" }, { "ip": "192.0.2.2" }] }));
    let (items, added) = (
        account(&format!("rules/lists/{list}/items")),
        json!([{ "ip": "192.0.2.2" }, { "ip": "192.0.2.3" }]),
    );
    scene.ask("POST", &items, added).await.ok();
    tokio::time::sleep(Duration::from_secs(10)).await;
    assert_eq!(scene.get(&items).await.ok().as_array().unwrap().len(), 3);
}

/// Creates, lists, reads, updates and deletes one object.
pub(super) async fn life_cycle(
    scene: &Scene,
    collection: &str,
    id: &str,
    body: Value,
    updates: &[(&str, Value)],
) {
    let created = scene.ask("POST", collection, body).await.ok();
    let one = format!("{collection}/{}", created[id].to_string().trim_matches('"'));
    scene.get(collection).await.ok();
    scene.get(&one).await.ok();
    for (method, body) in updates {
        scene.ask(method, &one, body.clone()).await.ok();
    }
    scene.delete(&one).await.ok();
    assert_eq!(scene.get(&one).await.status, 404);
}

async fn private_networks(scene: &Scene) {
    let tunnel = scene.ask("POST", &account("cfd_tunnel"), json!({ "name": "office" })).await.id();
    for (path, body) in [
        ("teamnet/routes", json!({ "network": "10.1.0.0/16", "tunnel_id": tunnel })),
        ("zerotrust/routes/hostname", json!({ "hostname": "wiki.internal", "tunnel_id": tunnel })),
        ("teamnet/virtual_networks", json!({ "name": "staging" })),
    ] {
        life_cycle(scene, &account(path), "id", body, &[("PATCH", json!({ "comment": "Office" }))]).await;
    }
    let destinations = json!([{ "type": "private", "cidr": "10.1.2.3/32" }]);
    let application = json!({ "type": "self_hosted", "name": "Printer", "destinations": destinations });
    // An update repeats the defaults that kflare has read, which only the schema with a domain knows.
    let mut update = application.clone();
    update["app_launcher_visible"] = json!(true);
    life_cycle(scene, &account("access/apps"), "id", application, &[("PUT", update)]).await;
}

async fn pages(scene: &Scene) {
    let source = json!({ "type": "github", "config": { "owner": "acme", "repo_name": "site" } });
    let project = json!({ "name": "site", "production_branch": "main", "source": source });
    let variables = json!({ "A": { "type": "secret_text", "value": "a" }, "B": null });
    let edit = json!({ "deployment_configs": { "preview": { "env_vars": variables } } });
    life_cycle(scene, &account("pages/projects"), "name", project.clone(), &[("PATCH", edit)]).await;
    scene.put("pages-project", project);
    let domain = json!({ "name": "site.example.com" });
    life_cycle(scene, &account("pages/projects/site/domains"), "name", domain, &[]).await;
    scene.get(&account("pages/projects/site/domains?per_page=20")).await.ok();
    assert_eq!(scene.get(&account("pages/projects/site/domains?per_page=21")).await.status, 400);
}

async fn items(scene: &Scene) {
    let path = account(&format!("rules/lists/{}/items", scene.put("list", json!({ "name": "blocked" }))));
    for error in [Some("timed out".to_owned()), None] {
        scene.switch(|switches| switches.list_operation_error = error);
        let items = json!([{ "ip": "192.0.2.1" }, { "ip": "2001:db8::/48", "comment": "Lab" }]);
        let started = scene.ask("PUT", &path, items).await.ok();
        let operation =
            account(&format!("rules/lists/bulk_operations/{}", started["operation_id"].as_str().unwrap()));
        scene.get(&operation).await.ok();
        tokio::time::sleep(Duration::from_secs(3)).await;
        scene.get(&operation).await.ok();
    }
    scene.get(&format!("{path}?per_page=1")).await.ok();
    scene.get(&path).await.ok();
}

async fn worker(scene: &Scene) {
    scene.put("r2", json!({ "name": "eu/files" }));
    scene.put("r2", json!({ "name": "files" }));
    let class = ("cf-r2-storage-class", "InfrequentAccess");
    scene.ask_with("PATCH", &account("r2/buckets/files"), class, "").await.ok();
    let queue = scene.put("queue", json!({ "queue_name": "jobs" }));
    let metadata = json!({
        "bindings": [
            { "type": "plain_text", "name": "A", "text": "a" },
            { "type": "secret_text", "name": "B", "text": "b" },
            { "type": "json", "name": "C", "json": { "c": 1 } },
            { "type": "kv_namespace", "name": "D", "namespace_id": scene.put("kv", json!({ "title": "d" })) },
            { "type": "r2_bucket", "name": "E", "bucket_name": "files", "jurisdiction": "eu" },
            { "type": "d1", "name": "F", "id": scene.put("d1", json!({ "name": "f" })) },
            { "type": "queue", "name": "G", "queue_name": "jobs" },
            { "type": "service", "name": "H", "service": "tour", "entrypoint": "Admin" },
            { "type": "ai", "name": "I" },
        ],
        "compatibility_date": "2025-01-01",
        "compatibility_flags": ["nodejs_compat"],
        "observability": { "enabled": true },
        "placement": { "mode": "smart" },
        "limits": { "cpu_ms": 50 },
    });
    scene.upload("tour?bindings_inherit=strict", metadata).await.ok();
    scene.get(&account(&format!("queues/{queue}"))).await.ok();
    let script = account("workers/scripts/tour");
    let secret = json!({ "type": "secret_text", "name": "KEY", "text": "k" });
    scene.ask("PUT", &format!("{script}/secrets"), secret).await.ok();
    scene.ask("PUT", &format!("{script}/schedules"), json!([{ "cron": "*/5 * * * *" }])).await.ok();
    for part in ["", "/content/v2", "/settings", "/secrets", "/schedules"] {
        scene.get(&format!("{script}{part}")).await.ok();
    }
    scene.delete(&format!("{script}/secrets/KEY")).await.ok();
    let routes = format!("/zones/{}/workers/routes", scene.zone);
    let route = json!({ "pattern": "example.com/*", "script": "tour", "request_limit_fail_open": true });
    scene.ask("POST", &routes, route).await.ok();
    scene.get(&account("workers/scripts")).await.ok();
    scene.delete(&format!("{script}?force=true")).await.ok();
    for part in ["", "/content/v2", "/settings", "/secrets", "/schedules"] {
        assert_eq!(scene.get(&format!("{script}{part}")).await.refusal(), (404, 10007));
    }
}

/// The calls of a first and a second `wrangler deploy`.
pub(in crate::cloudflare) async fn as_wrangler(scene: &Scene) {
    worker_domains::deploy(scene).await;
    let (script, service) = (account("workers/scripts/app"), account("workers/services/app"));
    assert_eq!(scene.get(&service).await.refusal(), (404, 10090));
    assert_eq!(scene.get(&format!("{script}/deployments")).await.refusal(), (404, 10007));
    scene.upload("app", json!({})).await.ok();
    scene.get(&account("workers/subdomain")).await.ok();
    scene.ask("POST", &format!("{script}/subdomain"), json!({ "enabled": true })).await.ok();
    assert_eq!(scene.get(&format!("{script}/subdomain")).await.ok()["enabled"], true);
    scene.get(&service).await.ok();
    scene.get(&format!("{script}/deployments")).await.ok();
    let modules = [("new.js", MODULE, HELLO)];
    let version =
        scene.form("POST", &format!("{script}/versions"), json!({ "main_module": "new.js" }), &modules).await;
    assert_eq!(scene.view("worker", "app")["main_module"], "main.js", "an uploaded version does not run yet");
    let latest =
        scene.get(&account("workers/workers/app/versions/latest?include=modules,sourcemaps")).await.ok();
    assert_eq!(latest["modules"][0]["name"], "new.js");
    let deployment = json!({ "versions": [{ "version_id": version.id(), "percentage": 100 }] });
    scene.ask("POST", &format!("{script}/deployments"), deployment).await.ok();
    assert_eq!(scene.view("worker", "app")["main_module"], "new.js");
    let settings = json!({ "observability": { "enabled": false }, "tags": null });
    scene.ask("PATCH", &format!("{script}/script-settings"), settings).await.ok();
    large_project(scene, &script).await;
}

async fn large_project(scene: &Scene, script: &str) {
    let outbound = json!({ "params": [{ "name": "customer" }] });
    let metadata = json!({
        "assets": { "jwt": scene.upload_assets().await },
        "migrations": { "new_tag": "v1", "new_sqlite_classes": ["Room"] },
        "containers": [{ "class_name": "Room" }],
        "bindings": [{ "type": "dispatch_namespace", "name": "D", "namespace": "d", "outbound": outbound }],
    });
    scene.upload_full("app", metadata).await.ok();
    scene.latest_version().await;
    for part in ["bindings", "settings", "script-settings"] {
        scene.get(&format!("{script}/{part}")).await.ok();
    }
    scene.delete(&format!("{script}/subdomain")).await.ok();
    scene.get(&account("workers/durable_objects/namespaces")).await.ok();
    scene
        .ask("PUT", &account("workflows/a"), json!({ "script_name": "app", "class_name": "Hall" }))
        .await
        .ok();
    let path =
        account(&format!("queues/{}/consumers", scene.put("queue", json!({ "queue_name": "events" }))));
    let consumer = json!({ "type": "worker", "script_name": "app" });
    life_cycle(scene, &path, "consumer_id", consumer, &[("PUT", json!({ "type": "http_pull" }))]).await;
}

/// An update keeps the expiry of an API token unless it sends null.
async fn token_expiry(scene: &Scene) {
    let group = scene.get(&account("tokens/permission_groups")).await.result()[0]["id"].clone();
    let resources = json!({ format!("com.cloudflare.api.account.{ACCOUNT}"): "*" });
    let policy = json!({ "effect": "allow", "permission_groups": [{ "id": group }], "resources": resources });
    let body = json!({ "name": "app", "policies": [policy] });
    let with_expiry = |expiry: Value| {
        let mut body = body.clone();
        body["expires_on"] = expiry;
        body
    };
    let made = scene.ask("POST", &account("tokens"), with_expiry(json!("2030-01-01T00:00:00Z"))).await;
    let path = account(&format!("tokens/{}", made.id()));
    assert!(scene.ask("PUT", &path, body.clone()).await.result()["expires_on"].is_string());
    assert!(scene.ask("PUT", &path, with_expiry(Value::Null)).await.result()["expires_on"].is_null());
    scene.ask("DELETE", &path, Value::Null).await.ok();
}
