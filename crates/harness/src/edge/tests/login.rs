//! Tests who Access admits at the simulated edge, and what lies behind the login.

use serde_json::{Value, json};

use super::{ACCOUNT, Edge, configuration, edge, facts};

fn put(edge: &Edge, product: &str, object: &Value) -> String {
    edge.cloudflare.put_object(product, ACCOUNT, object).unwrap()
}

fn policy(decision: &str, include: &Value) -> Value {
    json!({ "name": decision, "decision": decision, "include": [include] })
}

fn everyone() -> Value {
    json!({ "everyone": {} })
}

fn staff() -> Value {
    json!({ "email_domain": { "domain": "example.com" } })
}

/// The status, who may enter, and the outcome behind the login.
fn visit(edge: &Edge, host: &str, path: &str) -> String {
    let facts = facts(edge, path, host);
    let behind = facts["behind"]["end"].as_str().unwrap_or("-");
    format!("{} {} {behind}", facts["status"], facts["entry"].as_str().unwrap())
}

#[test]
fn policies_decide_who_may_enter() {
    let edge = edge();
    let pin = put(&edge, "access-identity-provider", &json!({ "name": "pin", "type": "onetimepin" }));
    let config = json!({ "client_id": "a", "client_secret": "b" });
    let okta =
        put(&edge, "access-identity-provider", &json!({ "name": "okta", "type": "okta", "config": config }));
    let github = json!({ "name": "github", "type": "github", "config": config });
    let github = put(&edge, "access-identity-provider", &github);
    let by_pin = json!({ "login_method": { "id": pin } });
    let inner = put(&edge, "access-group", &json!({ "name": "inner", "include": [staff(), by_pin] }));
    let outer =
        put(&edge, "access-group", &json!({ "name": "outer", "include": [{ "group": { "id": inner } }] }));
    let reusable = put(&edge, "access-policy", &policy("allow", &everyone()));
    let narrowed = |list: &str, rule: Value| {
        let mut policy = policy("allow", &everyone());
        policy[list] = json!([rule]);
        policy
    };
    let cases = [
        (json!([]), json!([]), "403 nobody denied"),
        (json!([policy("deny", &staff())]), json!([]), "403 nobody denied"),
        (json!([policy("allow", &staff())]), json!([]), "403 login reached"),
        (json!([reusable]), json!([]), "403 anybody reached"),
        (json!([reusable]), json!([github, pin]), "403 anybody reached"),
        (json!([reusable]), json!([github]), "403 anybody reached"),
        (json!([reusable]), json!([okta]), "403 login reached"),
        (json!([policy("allow", &json!({ "group": { "id": outer } }))]), json!([]), "403 anybody reached"),
        (json!([narrowed("require", staff())]), json!([]), "403 login reached"),
        (json!([narrowed("exclude", staff())]), json!([]), "403 anybody reached"),
        (json!([narrowed("exclude", by_pin.clone())]), json!([okta, pin]), "403 login reached"),
        (json!([narrowed("exclude", by_pin.clone())]), json!([]), "403 anybody reached"),
        (json!([policy("deny", &by_pin), reusable]), json!([okta, pin]), "403 login reached"),
        (json!([reusable, policy("deny", &by_pin)]), json!([]), "403 anybody reached"),
        (json!([policy("deny", &everyone()), policy("bypass", &everyone())]), json!([]), "200 public -"),
        (json!([policy("non_identity", &everyone())]), json!([]), "200 public -"),
        (
            json!([policy("bypass", &json!({ "ip": { "ip": "192.0.2.0/24" } }))]),
            json!([]),
            "403 login reached",
        ),
    ];
    for (number, (policies, providers, expected)) in cases.into_iter().enumerate() {
        let host = format!("h{number}.wild.example.com");
        put(
            &edge,
            "access-application",
            &json!({ "domain": host, "policies": policies, "allowed_idps": providers }),
        );
        assert_eq!(visit(&edge, &host, "/"), expected, "{policies} with {providers}");
    }
}

#[test]
fn the_most_specific_application_decides() {
    let edge = edge();
    for (domain, policy) in [
        ("*.example.com", policy("allow", &staff())),
        ("app.example.com/api", policy("bypass", &everyone())),
        ("app.example.com/api/v*/admin/*", policy("allow", &everyone())),
    ] {
        put(&edge, "access-application", &json!({ "domain": domain, "policies": [policy] }));
    }
    for (host, path, expected) in [
        ("app.example.com", "/apis", "403 login reached"),
        ("app.example.com", "/gone", "403 login no-service"),
        ("app.example.com", "/api/v1/admin", "200 public -"),
        ("app.example.com", "/api/v1/admin/users", "403 anybody reached"),
        ("a.wild.example.com", "/", "200 public -"),
        ("plain.example.com", "/", "404 public -"),
    ] {
        assert_eq!(visit(&edge, host, path), expected, "{host}{path}");
    }
}

#[test]
fn cloudflared_accepts_only_the_token_of_the_rules_application() {
    let (edge, mut config) = (edge(), configuration());
    for (domain, policy) in [
        ("app.example.com/api/own", policy("allow", &staff())),
        ("app.example.com/api/other", policy("allow", &staff())),
        ("app.example.com/api/hook", policy("bypass", &everyone())),
    ] {
        put(&edge, "access-application", &json!({ "domain": domain, "policies": [policy] }));
    }
    let mut accepted = edge.cloudflare.objects_of("access-application");
    accepted.retain(|application| !application.key.ends_with("other"));
    let tags = Value::from_iter(accepted.iter().map(|application| application.json["aud"].clone()));
    config["ingress"][0]["originRequest"] =
        json!({ "access": { "required": true, "teamName": "example", "audTag": tags } });
    let tunnel = facts(&edge, "/", "app.example.com")["tunnel"]["id"].take();
    edge.cloudflare.configure_tunnel(tunnel.as_str().unwrap(), &config).unwrap();
    assert_eq!(
        ["/api/own", "/api/other", "/api/hook", "/api"].map(|path| visit(&edge, "app.example.com", path)),
        [
            "403 login reached",
            "403 login token-refused",
            "403 public token-refused",
            "403 public token-refused"
        ]
    );
}
