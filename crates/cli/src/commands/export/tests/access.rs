//! Tests the export of Access applications, policies and groups.

use super::coverage::export_with;
use super::*;
use crate::commands::plan::tests::{apply, planned, run};

const ID: &str = "0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f";

fn every_rule(group: &str, token: &str, provider: &str, linked: &str) -> Value {
    json!([
        {"everyone": {}}, {"certificate": {}}, {"any_valid_service_token": {}}, {"group": {"id": group}},
        {"email": {"email": "Ann@example.com"}}, {"email_domain": {"domain": "example.com"}},
        {"email_list": {"id": ID}}, {"ip": {"ip": "2001:db8::/32"}}, {"ip_list": {"id": ID}},
        {"geo": {"country_code": "NO"}}, {"common_name": {"common_name": "ci"}},
        {"auth_method": {"auth_method": "mfa"}}, {"service_token": {"token_id": token}},
        {"login_method": {"id": provider}}, {"linked_app_token": {"app_uid": linked}},
        {"device_posture": {"integration_uid": ID}}, {"cloudflare_account_member": {"account_id": ACCOUNT_ID}},
        {"user_risk_score": {"user_risk_score": ["low", "high"]}},
        {"external_evaluation": {"evaluate_url": "https://example.com/a", "keys_url": "https://example.com/b"}},
        {"azureAD": {"id": ID, "identity_provider_id": provider}},
        {"auth_context": {"id": ID, "ac_id": "c1", "identity_provider_id": provider}},
        {"github-organization": {"name": "acme", "team": "ops", "identity_provider_id": provider}},
        {"gsuite": {"email": "ops@example.com", "identity_provider_id": provider}},
        {"okta": {"name": "ops", "identity_provider_id": provider}},
        {"oidc": {"claim_name": "role", "claim_value": "ops", "identity_provider_id": provider}},
        {"saml": {"attribute_name": "role", "attribute_value": "ops", "identity_provider_id": provider}},
    ])
}

#[test]
fn every_rule_is_adopted_without_a_write_and_can_be_created_elsewhere() {
    let (mut text, mut linked) = (String::new(), String::new());
    let prepare = |world: &World| {
        add_zone(world, "example.com");
        put(world, "access-application", ACCOUNT_ID, json!({"type": "saas", "domain": "crm.example.net"}))
    };
    in_world(Options::default(), async |world| {
        linked = prepare(world);
        let add = |product: &str, object| put(world, &format!("access-{product}"), ACCOUNT_ID, object);
        let [token, provider, outer] =
            ["service-token", "identity-provider", "group"].map(|it| add(it, json!({"name": "first"})));
        let nested = json!({"include": [{"group": {"id": add("group", json!({"name": "inner"}))}}]});
        world.cloudflare.set_object("access-group", "first", &nested).unwrap();
        let all =
            add("policy", json!({"name": "twin", "exclude": every_rule(&outer, &token, &provider, &linked)}));
        let application = json!({
            "domain": "wiki.example.com", "policies": [add("policy", json!({"name": "open"})), all],
            "destinations": [{"uri": "*.example.com/Wiki"}, {"uri": "wiki.example.com"}], "allowed_idps": [provider],
            "cors_headers": {"allowed_methods": ["POST", "GET"], "allow_all_origins": true, "allow_credentials": false},
        });
        add("application", application);
        let output = export(world, "-n default").await.unwrap();
        text = output.text();
        let references = ["groupRef", "tokenRef", "identityProviderRef", "policyRef"];
        assert_eq!(references.map(|it| text.matches(it).count()), [2, 1, 9, 2], "{text}{}", output.summary);
        apply(world, &text);
        run(world).await;
        assert_ready(world);
        assert_eq!(world.cloudflare.log().writes(), 0);
    });
    in_world(Options::default(), async |world| {
        let text = text.replace(&linked, &prepare(world));
        let plan = planned(world, &text).await;
        assert_eq!([&plan["summary"]["calls"], &plan["summary"]["held"]], [7, 0], "{plan:#}");
        apply(world, &text);
        run(world).await;
        assert_ready(world);
    });
}

pub(super) fn assert_ready(world: &World) {
    for (_, resource) in world.resources() {
        assert_eq!(resource["status"]["conditions"][0]["status"], "True", "{resource:#}");
    }
}

/// The members are those of recorded responses. An export checks each manifest with the operator's own comparison.
#[test]
fn objects_as_cloudflare_returns_them_are_in_sync_with_their_manifests() {
    let object = |number: u8, mut object: Value| {
        let id = ID.replace('f', &number.to_string());
        [object["id"], object["uid"]] = [json!(id), json!(id)];
        [object["created_at"], object["updated_at"]] = ["2025-03-01T10:00:00Z"; 2].map(Value::from);
        object
    };
    let policy = json!({
        "name": "office", "app_count": 0, "decision": "non_identity", "reusable": true, "session_duration": "24h",
        "include": [{"ip": {"ip": "192.0.2.1/32"}}], "exclude": [], "require": [],
    });
    let group = |name, rule| json!({"name": name, "include": [rule], "exclude": [], "require": []});
    let application = json!({
        "name": "wiki", "type": "self_hosted", "domain": "wiki.example.com", "aud": "5".repeat(64), "tags": [],
        "destinations": [{"type": "public", "uri": "wiki.example.com"}], "allowed_idps": [], "policies": [],
        "app_launcher_visible": true, "auto_redirect_to_identity": false, "enable_binding_cookie": false,
        "http_only_cookie_attribute": true, "options_preflight_bypass": false, "session_duration": "24h",
    });
    let answers = json!({
        "access/apps": [object(1, application), object(2, json!({"type": "warp", "name": "WARP"}))],
        "access/policies": [object(3, policy.clone()), object(4, policy)],
        "access/groups": [
            object(5, group("staff", json!({"email_list": {"id": ID}}))), object(6, group("new", json!({"later": {}}))),
        ],
        "access/service_tokens": null,
    });
    in_world(Options::default(), async |world| {
        let output = export_with(world, answers).await;
        assert_eq!(
            (output.documents.len(), output.text().matches("adopt-id").count()),
            (5, 2),
            "{}",
            output.summary
        );
        assert!(output.summary.contains("a type of rule that kflare does not know"), "{}", output.summary);
    });
}
