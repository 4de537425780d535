//! Tests identity providers and service tokens that are shaped like those in recorded responses.

use super::*;
use crate::commands::plan::tests::{apply, planned, run};

const SECRET: &str = "ThatNoOutputMayEverShow";

fn providers() -> Value {
    json!([
        {"name": "", "type": "onetimepin"},
        {"name": "Entra", "type": "azureAD", "scim_config": {"enabled": true, "user_deprovision": true}, "config": {
            "client_id": "app", "client_secret": SECRET, "directory_id": "corp", "support_groups": true, "azure_cloud": "china",
        }},
        {"name": "Staff", "type": "oidc", "config": {
            "client_id": "app", "client_secret": SECRET, "claims": [], "scopes": ["openid", "email"], "pkce_enabled": false,
            "auth_url": "https://id.example.com/auth", "email_claim_name": "",
        }},
        {"name": "Staff", "type": "saml", "config": {
            "issuer_url": "urn:example", "idp_public_certs": ["MIID\nAQAB"], "max_sso_url_length": 2000,
            "header_attributes": [{"attribute_name": "team", "header_name": "X-Team"}],
        }},
    ])
}

#[test]
fn providers_and_tokens_are_adopted_without_a_write_or_a_secret() {
    in_world(Options::default(), async |world| {
        for provider in providers().as_array().unwrap() {
            put(world, "access-identity-provider", ACCOUNT_ID, provider.clone());
        }
        for days_left in [-1, 1] {
            let expires = world.clock.now() + jiff::SignedDuration::from_hours(24 * days_left);
            put(
                world,
                "access-service-token",
                ACCOUNT_ID,
                json!({"name": "CI/CD", "expires_at": expires.to_string()}),
            );
        }
        let output = export(world, "-n default").await.unwrap();
        assert_eq!(output.documents.len(), 7, "{}", output.summary);
        assert!(output.summary.contains("SCIM") && !output.text().contains(SECRET));
        apply(world, &output.text());
        run(world).await;
        for (_, resource) in world.resources() {
            assert_eq!(resource["status"]["conditions"][0]["status"], "True", "{resource}");
        }
        assert_eq!(world.cloudflare.log().writes(), 0);

        let mut entra = output.objects().into_iter().find(|it| it["spec"]["name"] == "Entra").unwrap();
        entra["spec"]["clientSecretRef"] = json!({"name": "entra", "key": "secret"});
        let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "entra"}, "stringData": {"secret": SECRET}});
        let plan = planned(world, &format!("---\n{secret}\n---\n{entra}\n")).await;
        let config = &plan["requests"][0]["body"]["config"];
        assert_eq!([&config["azure_cloud"], &config["client_secret"]], ["china", "(hidden)"], "{plan}");
        assert!(!plan.to_string().contains(SECRET));
    });
}
