//! Tests the conversion and comparison of rules through the generated kinds.

use kinds::hooks::rule::refs;
use kinds::table::Parents;
use kinds::{KINDS, Key, Kind, Resource};
use serde_json::{Value, json};

const RULESET: &str = "77454fe2d30c4220b5701f6fdfb893ba";

fn kind(name: &str) -> &'static Kind {
    kinds::kind(name).expect(name)
}

fn body(name: &str, spec: &Value) -> Value {
    (kind(name).hooks.conversion.body)(spec, &Parents::new()).expect("the CRD does all validation")
}

fn parameters(name: &str, spec: &Value) -> Value {
    body(name, spec)["action_parameters"].take()
}

fn canonical(name: &str, rule: &Value) -> Value {
    let canonical = kind(name).hooks.conversion.canonical;
    let once = canonical(rule, &Parents::new());
    assert_eq!(canonical(&once, &Parents::new()), once, "not idempotent for {rule}");
    once
}

/// Whether the spec's rule is still in sync after Cloudflare's copy got `value` at `pointer`.
fn tolerates(name: &str, spec: &Value, pointer: &str, value: Value) -> bool {
    let sent = body(name, spec);
    let mut live = sent.clone();
    kinds::json::put(&mut live, pointer, value);
    canonical(name, &sent) == canonical(name, &live)
}

#[test]
fn a_ref_is_a_hash_of_kind_namespace_and_name() {
    let key = Key::new("default", "block-bots");
    let [written, lower_case] = refs("", "WAFCustomRule", &key);
    assert_eq!(written, "kflare-d22522b05ec0262cae0c348189ada31a");
    assert_ne!(lower_case, written);
    assert_eq!(lower_case, refs("", "wafcustomrule", &key)[0]);
}

#[test]
fn a_ref_has_the_id_of_its_instance() {
    let (kind, key) = ("WAFCustomRule", Key::new("default", "block-bots"));
    assert_eq!(refs("eu-staging", kind, &key)[0], "kflare-eu-staging-d22522b05ec0262cae0c348189ada31a");
    for (reference, instance) in [
        ("kflare-eu-staging-d22522b05ec0262cae0c348189ada31a", Some("eu-staging")),
        ("kflare-d22522b05ec0262cae0c348189ada31a", Some("")),
        ("kflare--d22522b05ec0262cae0c348189ada31a", None),
        ("kflare-staging-00000000000000000000000000000000", None),
        ("staging-d22522b05ec0262cae0c348189ada31a", None),
    ] {
        assert_eq!(kinds::hooks::rule::instance_of(reference, kind, &key), instance, "{reference}");
    }
}

#[test]
fn the_kind_or_the_spec_selects_the_phase() {
    let phase = |name, spec| kind(name).phase(&Resource { spec, ..Resource::default() });
    assert_eq!(phase("OriginRule", json!({})), Some("http_request_origin"));
    assert_eq!(
        phase("TransformRule", json!({ "type": "requestHeaders" })),
        Some("http_request_late_transform")
    );
    assert_eq!(phase("TransformRule", json!({ "type": "other" })), None);
    assert_eq!(phase("TransformRule", json!({})), None);
    assert_eq!(phase("Zone", json!({})), None);
}

#[test]
fn a_list_and_the_rules_that_use_it_share_its_name() {
    let spec = json!({ "name": "office", "expression": "ip.src in $vpn" });
    let resource = Resource { spec, ..Resource::default() };
    assert_eq!(kind("IPList").lists(&resource), ["office"]);
    assert_eq!(kind("CacheRule").lists(&resource), ["vpn"]);
    assert!(kind("Zone").lists(&resource).is_empty());
}

#[test]
fn an_expression_is_sent_and_compared_verbatim() {
    for expression in [
        r#"http.request.uri.path matches "^/api/v[0-9]+\\.json$""#,
        r#"http.request.uri.path matches r"^/api/v[0-9]+\.json$""#,
        " http.user_agent contains \"a\\\"b\"\n",
    ] {
        let spec = json!({
            "zoneRef": { "name": "z" }, "priority": 5, "position": { "before": "x" }, "description": "",
            "action": "block", "expression": expression,
        });
        let expected = json!({ "action": "block", "expression": expression, "enabled": true });
        assert_eq!(body("WAFCustomRule", &spec), expected);
        assert_eq!(canonical("WAFCustomRule", &expected), expected);
    }
}

#[test]
fn metadata_and_defaults_are_not_drift_but_other_members_are() {
    let spec = json!({ "action": "block", "expression": "true" });
    for (pointer, value, is_in_sync) in [
        ("/id", json!("1"), true),
        ("/ref", json!("kflare-1"), true),
        ("/version", json!("7"), true),
        ("/last_updated", json!("2026-01-01T00:00:00Z"), true),
        ("/ruleset_id", json!("2"), true),
        ("/position", json!({ "after": "3" }), true),
        ("/description", json!(""), true),
        ("/enabled", Value::Null, true),
        ("/categories", json!([]), true),
        ("/action_parameters", json!({ "response": null }), true),
        ("/enabled", json!(false), false),
        ("/description", json!("edited"), false),
        ("/exposed_credential_check/username_expression", json!("x"), false),
        ("/action_parameters/response/status_code", json!(403), false),
    ] {
        assert_eq!(tolerates("WAFCustomRule", &spec, pointer, value), is_in_sync, "{pointer}");
    }
}

#[test]
fn a_skip_rule_sorts_its_sets_and_logs_by_default() {
    let spec = json!({
        "action": "skip", "ruleset": "current", "phases": ["http_ratelimit"], "products": ["waf", "bic"],
        "rules": { RULESET: ["b", "a"] },
    });
    let expected = json!({
        "ruleset": "current", "phases": ["http_ratelimit"], "products": ["bic", "waf"],
        "rules": { RULESET: ["a", "b"] },
    });
    assert_eq!(parameters("WAFCustomRule", &spec), expected);
    let tolerates = |pointer: &str, value| tolerates("WAFCustomRule", &spec, pointer, value);
    assert!(tolerates("/action_parameters/products", json!(["waf", "bic"])));
    assert!(tolerates(&format!("/action_parameters/rules/{RULESET}"), json!(["b", "a"])));
    assert!(tolerates("/logging/enabled", json!(true)));
    assert!(!tolerates("/logging/enabled", json!(false)));
    let silent = body("WAFCustomRule", &json!({ "logging": { "enabled": false } }));
    assert_eq!(silent["logging"], json!({ "enabled": false }));
}

#[test]
fn a_rate_limit_keeps_the_order_of_characteristics_and_omits_absent_values() {
    let spec = json!({ "action": "block", "ratelimit": {
        "characteristics": ["ip.src", "cf.colo.id"], "period": 10, "requestsPerPeriod": 20, "mitigationTimeout": 0,
        "requestsToOrigin": false,
    }});
    let expected =
        json!({ "characteristics": ["ip.src", "cf.colo.id"], "period": 10, "requests_per_period": 20 });
    assert_eq!(body("RateLimitRule", &spec)["ratelimit"], expected);
    for (name, value, is_in_sync) in [
        ("characteristics", json!(["cf.colo.id", "ip.src"]), true),
        ("mitigation_timeout", json!(0), true),
        ("requests_to_origin", json!(false), true),
        ("counting_expression", json!(""), true),
        ("mitigation_timeout", json!(10), false),
        ("requests_to_origin", json!(true), false),
    ] {
        assert_eq!(
            tolerates("RateLimitRule", &spec, &format!("/ratelimit/{name}"), value),
            is_in_sync,
            "{name}"
        );
    }
}

#[test]
fn overrides_keep_their_order_and_the_latest_version_is_the_default() {
    let spec = json!({ "id": RULESET, "overrides": { "sensitivityLevel": "low", "rules": [
        { "id": "b", "enabled": false }, { "id": "a", "scoreThreshold": 40 },
    ]}});
    let rules = [json!({ "id": "b", "enabled": false }), json!({ "id": "a", "score_threshold": 40 })];
    let expected = json!({ "id": RULESET, "overrides": { "sensitivity_level": "low", "rules": rules } });
    assert_eq!(parameters("ManagedRuleset", &spec), expected);
    assert_eq!(body("ManagedRuleset", &spec)["action"], "execute");
    assert!(tolerates("ManagedRuleset", &spec, "/action_parameters/version", json!("latest")));
    let swapped = json!([rules[1], rules[0]]);
    assert!(!tolerates("ManagedRuleset", &spec, "/action_parameters/overrides/rules", swapped));
}

#[test]
fn headers_are_sent_as_an_object_and_keep_their_case() {
    let spec = json!({ "type": "responseHeaders", "headers": [
        { "name": "B", "operation": "remove" }, { "name": "a/~_2", "operation": "set", "value": "1" },
    ]});
    let headers = json!({ "a/~_2": { "operation": "set", "value": "1" }, "B": { "operation": "remove" } });
    let expected =
        json!({ "action": "rewrite", "enabled": true, "action_parameters": { "headers": headers } });
    assert_eq!(body("TransformRule", &spec), expected);
}

#[test]
fn an_empty_query_is_a_value() {
    let spec = json!({ "uri": { "query": { "value": "" } } });
    assert_eq!(parameters("TransformRule", &spec), spec);
    assert!(!tolerates("TransformRule", &spec, "/action_parameters/uri/query", json!({})));
    assert!(tolerates("TransformRule", &spec, "/action_parameters/uri/origin", json!(false)));
}

#[test]
fn false_is_a_value_unless_cloudflare_drops_it() {
    let bypass = json!({ "cache": false });
    assert_eq!(parameters("CacheRule", &bypass), bypass);
    assert!(!tolerates("CacheRule", &bypass, "/action_parameters/cache", Value::Null));
    let settings = json!({ "automaticHTTPSRewrites": false, "disableRUM": true });
    let expected = json!({ "automatic_https_rewrites": false, "disable_rum": true });
    assert_eq!(parameters("ConfigurationRule", &settings), expected);

    let redirect = json!({ "fromValue": { "targetURL": { "value": "/" }, "statusCode": 301, "preserveQueryString": false } });
    let expected = json!({ "from_value": { "target_url": { "value": "/" }, "status_code": 301 } });
    assert_eq!(parameters("RedirectRule", &redirect), expected);
    let preserve = "/action_parameters/from_value/preserve_query_string";
    assert!(tolerates("RedirectRule", &redirect, preserve, json!(false)));
    assert!(!tolerates("RedirectRule", &redirect, preserve, json!(true)));
}

#[test]
fn cache_settings_get_cloudflares_names_and_no_defaults() {
    let spec = json!({
        "edgeTTL": { "mode": "respect_origin", "statusCodeTTL": [{ "statusCodeRange": { "from": 500 }, "value": 0 }] },
        "browserTTL": { "mode": "override_origin", "default": 0 },
        "additionalCacheablePorts": [10000, 8443],
        "serveStale": {},
        "cacheKey": { "customKey": { "header": { "contains": { "xMode": ["b", "a"] } } } },
        "vary": { "headers": [{ "name": "accept", "action": "normalize", "mediaTypes": ["b/b", "a/a"] }] },
    });
    let expected = json!({
        "edge_ttl": { "mode": "respect_origin", "status_code_ttl": [{ "status_code_range": { "from": 500 }, "value": 0 }] },
        "browser_ttl": { "mode": "override_origin", "default": 0 },
        "additional_cacheable_ports": [8443, 10000],
        "cache_key": { "custom_key": { "header": { "contains": { "xMode": ["a", "b"] } } } },
        "vary": { "headers": { "accept": { "action": "normalize", "media_types": ["b/b", "a/a"] } } },
    });
    assert_eq!(parameters("CacheRule", &spec), expected);
}

#[test]
fn the_forms_of_a_query_selection_are_equal() {
    let (all, some) = (json!({ "all": true }), json!({ "list": ["a", "b"] }));
    for side in ["include", "exclude"] {
        for (wanted, live, is_in_sync) in [
            (&all, json!("*"), true),
            (&all, json!(["*"]), true),
            (&all, json!({ "all": true, "list": [] }), true),
            (&some, json!(["b", "a"]), true),
            (&some, json!({ "all": false, "list": ["b", "a"] }), true),
            (&some, json!(["*"]), false),
            (&all, json!(["a"]), false),
        ] {
            let spec = json!({ "cacheKey": { "customKey": { "queryString": { side: wanted } } } });
            let pointer = format!("/action_parameters/cache_key/custom_key/query_string/{side}");
            assert_eq!(tolerates("CacheRule", &spec, &pointer, live.clone()), is_in_sync, "{wanted} {live}");
        }
    }
}

#[test]
fn values_of_the_wrong_type_are_converted_and_normalized_without_a_panic() {
    let odd =
        json!([null, 1.5, "x", [], {}, [null, { "a": null }, "1", 1, [[]]], { "a": { "b": [] }, "list": 1 }]);
    for kind in KINDS.iter().filter(|kind| kind.shape.ruleset().is_some()) {
        for value in odd.as_array().expect("a list") {
            assert_eq!(canonical(kind.name, value)["enabled"], true);
            for field in kind.fields {
                let mut rule = body(kind.name, &json!({ field.name: value }));
                assert!(canonical(kind.name, &rule).is_object());
                kinds::json::put(&mut rule, field.wire, value.clone());
                assert!(canonical(kind.name, &rule).is_object());
            }
        }
    }
}
