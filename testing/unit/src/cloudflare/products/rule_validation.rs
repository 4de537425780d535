//! Tests of what the Rulesets API accepts in a rule, what it stores, and what each plan allows.

use super::rulesets::{CUSTOM, block};
use super::*;
use crate::cloudflare::hostile::odd_values;

const MANAGED: &str = "http_request_firewall_managed";

/// Valid rules with their phases. Together they have every parameter.
pub(super) fn samples() -> Vec<(String, Value)> {
    let samples: Vec<Value> = serde_json::from_str(include_str!("rule_samples.json")).unwrap();
    let sample = |mut sample: Value| {
        sample["rule"]["expression"] = json!("true");
        (sample["phase"].as_str().unwrap().to_owned(), sample["rule"].take())
    };
    samples.into_iter().map(sample).collect()
}

#[tokio::test(start_paused = true)]
async fn every_parameter_is_stored_as_sent() {
    let scene = Scene::new(Plan::Enterprise);
    for (phase, mut sent) in samples() {
        let mut stored = scene.add_rule(&phase, sent.clone()).await.last_rule();
        let members = stored.as_object_mut().unwrap();
        assert_eq!(members["ref"], members["id"]);
        members.retain(|name, _| !["id", "ref", "version", "last_updated"].contains(&name.as_str()));
        sent.as_object_mut().unwrap().entry("enabled").or_insert(json!(true));
        if sent["action"] == "execute" {
            sent["action_parameters"]["version"] = json!("latest");
        }
        assert_eq!(stored, sent);
    }
}

#[tokio::test(start_paused = true)]
async fn defaults_are_added_and_empty_values_are_dropped() {
    let scene = Scene::new(Plan::Free);
    let skip = json!({ "action": "skip", "expression": "true", "action_parameters": { "phase": "current" } });
    assert_eq!(scene.add_rule(CUSTOM, skip).await.last_rule()["logging"], json!({ "enabled": true }));
    let limit = json!({
        "characteristics": ["ip.src", "cf.colo.id"], "period": 10, "requests_per_period": 5, "mitigation_timeout": 10,
    });
    let mut rule = block("a");
    let empty = json!({ "requests_to_origin": false, "counting_expression": "" });
    json_patch::merge(&mut rule, &json!({ "description": "", "action_parameters": {}, "ratelimit": empty }));
    json_patch::merge(&mut rule["ratelimit"], &limit);
    let stored = scene.add_rule("http_ratelimit", rule).await.last_rule();
    assert_eq!(stored["ratelimit"], limit);
    assert_eq!((stored.get("description"), stored.get("action_parameters")), (None, None));
}

#[tokio::test(start_paused = true)]
async fn each_invalid_rule_gets_its_code_and_pointer() {
    let scene = Scene::new(Plan::Free);
    for line in include_str!("rule_refusals.txt").lines().skip(1) {
        let [phase, code, pointer, rule] = line.splitn(4, ' ').collect::<Vec<_>>().try_into().unwrap();
        let mut body = json!({ "expression": "true" });
        json_patch::merge(&mut body, &serde_json::from_str(rule).unwrap());
        let got = scene.add_rule(phase, body).await;
        assert_eq!(got.refusal(), (400, code.parse().unwrap()), "{line}: {}", got.text);
        assert_eq!(got.json["errors"].as_array().unwrap().len(), 1, "{line}: {}", got.text);
        assert_eq!(got.json["errors"][0]["source"]["pointer"], pointer, "{line}");
    }
    assert_eq!(scene.cloudflare.objects_of("rule"), []);
}

#[tokio::test(start_paused = true)]
async fn a_free_zone_can_turn_polish_off_and_override_rules_that_the_catalogue_lacks() {
    let scene = Scene::new(Plan::Free);
    let rule = |action, parameters| json!({ "action": action, "expression": "true", "action_parameters": parameters });
    scene
        .add_rule("http_config_settings", rule("set_config", json!({ "polish": "off", "mirage": false })))
        .await
        .ok();
    let (free, id) = ("77454fe2d30c4220b5701f6fdfb893ba", "9f7e454e4cad45abbcc40696037f70df");
    let overrides = json!({
        "rules": [{ "id": id, "enabled": false }], "categories": [{ "category": "cve-2021-44228", "enabled": false }],
    });
    scene.add_rule(MANAGED, rule("skip", json!({ "rules": { free: [id] } }))).await.ok();
    scene.add_rule(MANAGED, rule("execute", json!({ "id": free, "overrides": overrides }))).await.ok();
}

#[tokio::test(start_paused = true)]
async fn the_plan_decides_which_fields_a_rate_limit_can_match() {
    for (plan, expression, code) in [
        (Plan::Free, r#"http.host eq "ip.src" and http.request.method eq "POST""#, 0),
        (Plan::Pro, r#"http.request.uri.query eq "a""#, 0),
        (Plan::Pro, "ip.src ne 192.0.2.1", 50002),
        (Plan::Business, "ip.src ne 192.0.2.1", 0),
    ] {
        let limit = json!({
            "characteristics": ["ip.src", "cf.colo.id"], "period": 10, "requests_per_period": 5, "mitigation_timeout": 10,
        });
        let rule = json!({ "action": "block", "expression": expression, "ratelimit": limit });
        assert_eq!(Scene::new(plan).add_rule("http_ratelimit", rule).await.code(), code, "{expression}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_custom_error_needs_a_content_type() {
    let rule =
        json!({ "action": "serve_error", "expression": "true", "action_parameters": { "content": "a" } });
    let got = Scene::new(Plan::Pro).add_rule("http_custom_errors", rule).await;
    assert_eq!(got.json["errors"][0]["source"]["pointer"], "/action_parameters/content_type");
}

#[tokio::test(start_paused = true)]
async fn long_texts_are_refused() {
    let scene = Scene::new(Plan::Pro);
    assert_eq!(scene.add_rule(CUSTOM, block(&"r".repeat(129))).await.code(), 20166);
    let mut rule = block(&"r".repeat(128));
    rule["description"] = "ü".repeat(4097).into();
    assert_eq!(scene.add_rule(CUSTOM, rule.clone()).await.code(), 20208);
    rule["description"] = "ü".repeat(4096).into();
    rule["expression"] = "e".repeat(4097).into();
    assert_eq!(scene.add_rule(CUSTOM, rule.clone()).await.code(), 20127);
    rule["expression"] = "e".repeat(4096).into();
    for (length, code) in [(2049, 20052), (2048, 0)] {
        let response =
            json!({ "status_code": 403, "content_type": "text/html", "content": "c".repeat(length) });
        rule["action_parameters"] = json!({ "response": response });
        assert_eq!(scene.add_rule(CUSTOM, rule.clone()).await.code(), code);
    }
    assert_eq!(scene.cloudflare.objects_of("rule").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn one_response_has_all_errors() {
    let scene = Scene::new(Plan::Free);
    let mut rule = block("a");
    rule["ratelimit"] = json!({ "characteristics": ["ip.src"], "period": 60, "requests_per_period": 20, "mitigation_timeout": 3600 });
    let got = scene.add_rule("http_ratelimit", rule).await;
    let errors = &got.json["errors"];
    assert_eq!(errors[0]["code"], 20155);
    assert_eq!(errors[1]["message"], "not entitled to use the period 60, can only use a period among [10]");
    assert_eq!(errors[2]["message"], "not entitled to use a mitigation timeout different from 10");
}

#[tokio::test(start_paused = true)]
async fn a_managed_ruleset_is_deployed_once() {
    let scene = Scene::new(Plan::Free);
    let listed = scene.get(&scene.rulesets("")).await.ok();
    assert_eq!(listed.as_array().unwrap().len(), 1);
    let mut rule =
        json!({ "action": "execute", "expression": "true", "action_parameters": { "id": listed[0]["id"] } });
    let first = scene.add_rule(MANAGED, rule.clone()).await;
    assert_eq!(scene.add_rule(MANAGED, rule.clone()).await.refusal(), (400, 20014));
    rule["enabled"] = json!(false);
    assert_eq!(scene.ask("PATCH", &scene.last_rule_path(&first), rule).await.last_rule()["version"], "2");
}

#[tokio::test(start_paused = true)]
async fn the_quota_follows_the_plan_or_the_switch() {
    let scene = Scene::new(Plan::Free);
    for number in 0..5 {
        scene.add_rule(CUSTOM, block(&number.to_string())).await.ok();
    }
    let sixth = scene.add_rule(CUSTOM, block("5")).await;
    assert_eq!(sixth.refusal(), (400, 50001));
    assert!(sixth.text.contains("phase http_request_firewall_custom: 6 out of 5"), "{}", sixth.text);
    scene.cloudflare.set_plan(&scene.zone, Plan::Pro);
    let sixth = scene.add_rule(CUSTOM, block("5")).await;
    scene.switch(|switches| switches.rule_quota = Some(1));
    assert_eq!(scene.add_rule(CUSTOM, block("6")).await.code(), 50001);
    scene.delete(&scene.last_rule_path(&sixth)).await.ok();
}

#[tokio::test(start_paused = true)]
async fn the_three_transform_phases_share_a_quota() {
    let scene = Scene::new(Plan::Free);
    let rewrites: Vec<_> = samples().into_iter().filter(|(_, rule)| rule["action"] == "rewrite").collect();
    for (number, (phase, rule)) in rewrites.iter().cycle().take(11).enumerate() {
        let expected = if number < 10 { (200, 0) } else { (400, 50001) };
        assert_eq!(scene.add_rule(phase, rule.clone()).await.refusal(), expected);
    }
}

#[tokio::test(start_paused = true)]
async fn an_enterprise_zone_holds_a_thousand_custom_rules() {
    let scene = Scene::new(Plan::Enterprise);
    let put = |number: usize| {
        scene.cloudflare.put_object("rule", &scene.zone, &json!({ "ref": number.to_string() }))
    };
    assert_eq!((0..).find(|number| put(*number).is_err()), Some(1000));
}

#[tokio::test(start_paused = true)]
async fn a_list_cannot_be_deleted_while_a_rule_of_its_account_uses_it() {
    let (scene, other) = (Scene::new(Plan::Free), "f".repeat(32));
    scene.cloudflare.add_account(&other, "Other");
    let others_list = scene.cloudflare.put_object("list", &other, &json!({ "name": "office" })).unwrap();
    let rule = json!({ "action": "block", "expression": "ip.src in $office" });
    let refused = scene.add_rule(CUSTOM, rule.clone()).await;
    assert!(refused.code() == 20127 && refused.text.contains("office is unknown"), "{}", refused.text);
    let list = account(&format!("rules/lists/{}", scene.put("list", json!({ "name": "office" }))));
    let added = scene.add_rule(CUSTOM, rule).await;
    assert_eq!(scene.delete(&list).await.code(), 10041);
    scene.cloudflare.delete_object("list", &others_list).unwrap();
    scene.delete(&scene.last_rule_path(&added)).await.ok();
    scene.delete(&list).await.ok();
}

/// The JSON pointer of a value and of everything in it.
fn pointers(pointer: String, value: &Value) -> Vec<String> {
    let members = value.as_object().into_iter().flatten().map(|(name, member)| (name.clone(), member));
    let items = value.as_array().into_iter().flatten().enumerate().map(|(at, item)| (at.to_string(), item));
    let inner = members.chain(items).flat_map(|(step, part)| pointers(format!("{pointer}/{step}"), part));
    inner.chain([pointer.clone()]).collect()
}

/// Every response is also checked against the schemas, so a value of a wrong type cannot be stored unnoticed.
#[tokio::test(start_paused = true)]
async fn odd_values_in_any_field_are_refused_or_stored_validly() {
    let scene = Scene::new(Plan::Enterprise);
    scene.switch(|switches| switches.rate_limit = false);
    // Long texts have their own test, and would make this one slow.
    let odd: Vec<Value> = odd_values().into_iter().filter(|value| value.to_string().len() < 100).collect();
    for (phase, rule) in samples() {
        let (path, valid) = (scene.entry_point(&phase), json!({ "rules": [rule] }));
        for (pointer, value) in
            pointers(String::new(), &valid).iter().flat_map(|at| odd.iter().map(move |it| (at, it)))
        {
            let mut body = valid.clone();
            *body.pointer_mut(pointer).unwrap() = value.clone();
            assert!(matches!(scene.ask("PUT", &path, body).await.status, 200 | 400), "{pointer}");
        }
    }
}
