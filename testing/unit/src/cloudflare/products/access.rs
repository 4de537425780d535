//! Tests of Access: destinations, references between objects, and secrets.

use std::time::Duration;

use super::*;

fn access(path: &str) -> String {
    account(&format!("access/{path}"))
}

/// The conformance test runs this and [`tokens`].
pub(super) async fn applications(scene: &Scene) {
    let token = scene.put("access-service-token", json!({ "name": "CI" }));
    let leak = json!({ "name": "Leaked", "enabled": false, "leak_reported_at": "2026-01-01T00:00:00Z" });
    let leaked = format!("service_tokens/{}", scene.put("access-service-token", leak));
    assert!(scene.get(&access(&leaked)).await.result()["leak_reported_at"].is_string());
    assert_eq!(
        scene.ask("PUT", &access(&leaked), json!({ "name": "Leaked", "enabled": true })).await.status,
        409
    );
    scene.cloudflare.delete_object("access-service-token", "Leaked").unwrap();
    let rules = json!({ "name": "Bots", "include": [{ "service_token": { "token_id": token } }] });
    let group = scene.put("access-group", rules.clone());
    let policy =
        scene.put("access-policy", json!({ "name": "Staff", "require": [{ "group": { "id": group } }] }));
    let mut body = json!({ "type": "self_hosted", "domain": "a.example.com" });
    let bare = body.clone();
    (body["policies"], body["session_duration"]) = (json!([policy]), json!("1h"));
    let created = scene.ask("POST", &access("apps"), body.clone()).await;
    assert_eq!((created.status, &created.result()["policies"][0]["name"]), (201, &json!("Staff")));
    assert_eq!(scene.ask("POST", &access("apps"), body).await.refusal(), (409, 11010));
    let app = access(&format!("apps/{}", created.result()["id"].as_str().unwrap()));
    let reset = scene.ask("PUT", &app, bare.clone()).await.ok();
    assert_eq!((&reset["session_duration"], &reset["aud"]), (&json!("24h"), &created.result()["aud"]));
    for (mistake, message) in [
        (json!({ "domain": "notexample.com" }), "does not belong to zone"),
        (json!({ "destinations": [{ "uri": "b.example.com" }] }), "not included in destinations"),
        (json!({ "policies": [group] }), "not found"),
        (json!({ "allowed_idps": [group] }), "not found"),
    ] {
        let mut body = bare.clone();
        json_patch::merge(&mut body, &mistake);
        assert!(scene.ask("PUT", &app, body).await.text.contains(message), "{mistake}");
    }
    let used = [("policies", policy, 409), ("groups", group, 409), ("service_tokens", token, 400)];
    for (path, id, status) in &used {
        assert_eq!(scene.delete(&access(&format!("{path}/{id}"))).await.status, *status);
    }
    let private = json!({ "type": "self_hosted", "name": "Database", "destinations": [{ "type": "private", "cidr": "10.0.0.1/32" }],
        "policies": [{ "name": "Own", "decision": "deny", "include": [{ "everyone": {} }] }] });
    assert_eq!(scene.ask("POST", &access("apps"), private.clone()).await.status, 201);
    assert_eq!(scene.ask("POST", &access("apps"), private).await.refusal(), (409, 12132));
    scene.cloudflare.delete_object("access-application", "").unwrap();
    let github = scene.put("access-identity-provider", json!({ "name": "GitHub", "type": "github" }));
    let rule = json!({ "github-organization": { "name": "example", "identity_provider_id": github } });
    let members = scene.ask("POST", &access("groups"), json!({ "name": "Members", "include": [rule] })).await;
    assert!(members.result()["include"][0]["github-organization"]["id"].is_string());
    let own = json!({ "policies": [{ "name": "Own" }] });
    scene.cloudflare.set_object("access-application", "a.example.com", &own).unwrap();
    assert_eq!(scene.get(&access("apps")).await.ok()[0]["policies"][0]["reusable"], false);
    for (path, id, _) in &used {
        scene.delete(&access(&format!("{path}/{id}"))).await.ok();
    }
    assert_eq!(scene.ask("POST", &access("groups"), rules).await.refusal(), (400, 12130));
    assert_eq!(scene.delete(&app).await.status, 202);
    assert_eq!(scene.get(&access("organizations")).await.ok()["auth_domain"], "example.cloudflareaccess.com");
}

pub(super) async fn tokens(scene: &Scene) {
    let accepted = || scene.view("access-service-token", "CI")["accepted_versions"].clone();
    let created =
        scene.ask("POST", &access("service_tokens"), json!({ "name": "CI", "duration": "2s" })).await.ok();
    let one = access(&format!("service_tokens/{}", created["id"].as_str().unwrap()));
    let overlap = json!({ "previous_client_secret_expires_at": created["expires_at"] });
    let rotated = scene.ask("POST", &format!("{one}/rotate"), overlap).await.ok();
    assert_ne!(rotated["client_secret"].as_str().unwrap(), created["client_secret"].as_str().unwrap());
    assert_eq!(accepted(), json!([1, 2]));
    tokio::time::advance(Duration::from_secs(2)).await;
    assert_eq!(accepted(), json!([]));
    assert!(!scene.ask("POST", &format!("{one}/refresh"), Value::Null).await.text.contains("ThatNoOutput"));
    assert_eq!(accepted(), json!([2]));
    assert!(
        scene.ask("PUT", &one, json!({ "client_secret_version": 3 })).await.ok()["client_secret"].is_string()
    );
    assert_eq!(accepted(), json!([3]));
}

#[tokio::test(start_paused = true)]
async fn secrets_are_in_no_read_and_not_in_the_history() {
    let scene = Scene::new(Plan::Free);
    for (product, path) in
        [("access-identity-provider", "identity_providers"), ("access-service-token", "service_tokens")]
    {
        let (_, body, _) = examples().find(|(name, ..)| *name == product).unwrap();
        let created = scene.ask("POST", &access(path), body.clone()).await;
        let one = access(&format!("{path}/{}", created.ok()["id"].as_str().unwrap()));
        let later = [
            scene.ask("PUT", &one, body).await,
            scene.get(&access(path)).await,
            scene.get(&one).await,
            scene.delete(&one).await,
        ];
        let shown =
            format!("{}{:?}{:?}", created.text, later.map(|got| got.ok()), scene.cloudflare.history());
        assert_eq!(shown.matches("ThatNoOutputMayEverShow").count(), 1, "{shown}");
    }
}

#[tokio::test(start_paused = true)]
async fn the_state_of_the_account_limits_creates() {
    let scene = Scene::new(Plan::Free);
    let room = |product| {
        (0..60)
            .filter(|_| scene.cloudflare.put_object(product, ACCOUNT, &json!({ "name": "a" })).is_ok())
            .count()
    };
    assert_eq!((room("access-service-token"), room("access-identity-provider")), (50, 1));
    let app = json!({ "type": "self_hosted", "domain": "example.com" });
    for (disabled, refusal) in [(false, (400, 12130)), (true, (403, 9999))] {
        let mut switches = scene.cloudflare.switches();
        (switches.access_needs_active_zone, switches.zero_trust_disabled) = (true, disabled);
        scene.cloudflare.set_switches(switches);
        assert_eq!(scene.ask("POST", &access("apps"), app.clone()).await.refusal(), refusal);
    }
}

#[tokio::test(start_paused = true)]
async fn the_organization_says_whether_every_host_needs_an_application() {
    let scene = Scene::new(Plan::Free);
    let read = async || {
        let organization = scene.get(&access("organizations")).await.ok();
        json!([
            organization["deny_unmatched_requests"],
            organization["deny_unmatched_requests_exempted_zone_names"]
        ])
    };
    assert_eq!(read().await, json!([false, []]));
    let mut switches = scene.cloudflare.switches();
    switches.require_access = true;
    switches.require_access_exempt.insert("example.com".to_owned());
    scene.cloudflare.set_switches(switches);
    assert_eq!(read().await, json!([true, ["example.com"]]));
}

#[tokio::test(start_paused = true)]
async fn a_destination_keeps_its_overrides() {
    let scene = Scene::new(Plan::Free);
    let overrides = json!([{ "behavior": "public", "path_pattern": "/hooks/*" }]);
    let destinations = json!([{ "type": "public", "uri": "example.com", "overrides": overrides }]);
    let application = json!({ "type": "self_hosted", "destinations": destinations });
    assert_eq!(scene.ask("POST", &access("apps"), application).await.status, 201);
    assert_eq!(scene.get(&access("apps")).await.ok()[0]["destinations"], destinations);
}
