//! Tests that the conformance check enforces the rarer keywords of the API's schemas.

use http::Method;
use serde_json::{Value, json};

use super::ACCOUNT;
use super::schemas::looked_at;

/// What the schemas expect at this place of a create, if it has a violation.
fn expected_at(path: &str, body: &Value, pointer: &str) -> Option<String> {
    let violations = looked_at("kflare/1", Method::POST, &path.replace("ID", ACCOUNT), body, &Value::Null);
    violations
        .into_iter()
        .find(|violation| violation.pointer == format!("/body{pointer}"))
        .map(|found| found.expected)
}

#[test]
fn each_keyword_refuses_one_value_and_accepts_another() {
    let (pools, rules) = ("/accounts/ID/load_balancers/pools", "/zones/ID/rulesets/ID/rules");
    let pool = json!({ "name": "a", "origins": [{ "weight": 1 }] });
    let job = json!({ "output_options": { "sample_rate": 1 } });
    let execute = json!({ "action": "execute", "action_parameters": { "id": ACCOUNT, "overrides": {} } });
    let redirect =
        json!({ "action": "redirect", "action_parameters": { "from_value": { "target_url": {} } } });
    let skip = json!({ "action": "skip", "action_parameters": { "products": [] } });
    let both = json!({ "value": "/", "expression": "http.host" });
    for (path, mut body, pointer, valid, invalid, expected) in [
        (pools, pool, "/origins/0/weight", json!(0.07), json!(0.075), "a multiple of 0.01"),
        ("/zones/ID/logpush/jobs", job, "/output_options/sample_rate", json!(0.1), json!(0), "more than 0"),
        (
            rules,
            execute,
            "/action_parameters/overrides",
            json!({ "enabled": true }),
            json!({}),
            "at least 1 members",
        ),
        (
            rules,
            redirect,
            "/action_parameters/from_value/target_url",
            json!({ "value": "/" }),
            both,
            "at most 1 members",
        ),
        (rules, skip, "/action_parameters/products", json!(["waf"]), json!(["waf", "waf"]), "no item twice"),
    ] {
        for (value, expected) in [(valid, None), (invalid, Some(expected))] {
            *body.pointer_mut(pointer).unwrap() = value;
            assert_eq!(expected_at(path, &body, pointer).as_deref(), expected, "{body}");
        }
    }
}

#[test]
fn a_value_must_not_fit_the_schema_of_not() {
    let hyperdrive = |caching: Value| {
        let origin = json!({ "scheme": "postgres", "host": "a", "port": 1, "database": "a", "user": "a", "password": "a" });
        let body = json!({ "name": "a", "origin": origin, "caching": caching });
        expected_at("/accounts/ID/hyperdrive/configs", &body, "/caching")
    };
    assert_eq!(hyperdrive(json!({ "disabled": true })), None);
    assert_eq!(
        hyperdrive(json!({ "disabled": true, "max_age": 1 })).unwrap(),
        "no value that the schema excludes"
    );
}
