//! Tests of entry points and the identity and order of their rules, with dry runs, permissions and the history.

use std::time::Duration;

use sandbox::cloudflare::{ChangeKind, ObjectKind};
use sandbox::fault::{Fault, Target};

use super::*;

pub(super) const CUSTOM: &str = "http_request_firewall_custom";

pub(super) fn block(reference: &str) -> Value {
    json!({ "ref": reference, "action": "block", "expression": "true" })
}

impl Got {
    #[track_caller]
    pub(super) fn last_rule(&self) -> Value {
        self.ok()["rules"].as_array().unwrap().last().unwrap().clone()
    }
}

impl Scene {
    pub(super) fn rulesets(&self, rest: &str) -> String {
        format!("/zones/{}/rulesets{rest}", self.zone)
    }

    pub(super) fn entry_point(&self, phase: &str) -> String {
        self.rulesets(&format!("/phases/{phase}/entrypoint"))
    }

    pub(super) fn last_rule_path(&self, ruleset: &Got) -> String {
        self.rulesets(&format!("/{}/rules/{}", ruleset.id(), ruleset.last_rule()["id"].as_str().unwrap()))
    }

    /// Posts a rule, after creating the entry point in the dashboard if needed.
    pub(super) async fn add_rule(&self, phase: &str, rule: Value) -> Got {
        let _ = self.cloudflare.put_object("ruleset", &self.zone, &json!({ "phase": phase }));
        let id = self.view("ruleset", phase)["id"].take();
        self.ask("POST", &self.rulesets(&format!("/{}/rules", id.as_str().unwrap())), rule).await
    }

    /// A Free zone with a custom rule for each letter.
    fn with_rules(letters: &str) -> Self {
        let scene = Self::new(Plan::Free);
        for letter in letters.chars() {
            scene.cloudflare.put_object("rule", &scene.zone, &json!({ "ref": letter })).unwrap();
        }
        scene
    }

    fn rule_id(&self, reference: &str) -> Value {
        self.view("rule", reference)["id"].take()
    }

    fn rule_path(&self, reference: &str) -> String {
        let (ruleset, rule) = (self.view("ruleset", CUSTOM), self.rule_id(reference));
        self.rulesets(&format!("/{}/rules/{}", ruleset["id"].as_str().unwrap(), rule.as_str().unwrap()))
    }

    /// The refs of the custom rules, in order.
    fn order(&self) -> String {
        let ruleset = self.view("ruleset", CUSTOM);
        ruleset["rules"].as_array().unwrap().iter().map(|rule| rule["ref"].as_str().unwrap()).collect()
    }

    /// The history of entry points and rules from the nth entry, as in `+ruleset +a ~a -a`.
    fn changes(&self, skip: usize) -> String {
        let words = self.cloudflare.history().into_iter().filter_map(|change| {
            let ObjectKind::Product(product) = change.object else { return None };
            let sign = match change.kind {
                ChangeKind::Create => '+',
                ChangeKind::Update => '~',
                ChangeKind::Delete => '-',
            };
            let json = change.before.or(change.after)?;
            Some(format!("{sign}{}", json["ref"].as_str().unwrap_or(product)))
        });
        words.skip(skip).collect::<Vec<_>>().join(" ")
    }
}

#[tokio::test(start_paused = true)]
async fn a_phase_has_one_entry_point_which_outlives_its_rules() {
    let scene = Scene::new(Plan::Free);
    assert_eq!(scene.get(&scene.entry_point(CUSTOM)).await.refusal(), (404, 10003));
    let body = json!({ "name": "default", "kind": "zone", "phase": CUSTOM, "rules": [block("a")] });
    let created = scene.ask("POST", &scene.rulesets(""), body.clone()).await;
    assert_eq!(created.ok()["version"], "1");
    assert_eq!(scene.get(&scene.entry_point(CUSTOM)).await.ok(), scene.view("ruleset", CUSTOM));
    let second = scene.ask("POST", &scene.rulesets(""), body).await;
    assert_eq!((second.code(), &second.json["errors"][0]["source"]["pointer"]), (20217, &json!("/kind")));
    let rule = scene.rule_path("a");
    let emptied = scene.delete(&rule).await.ok();
    assert_eq!((emptied.get("rules"), &emptied["version"]), (Some(&Value::Null), &json!("2")));
    assert_eq!(scene.delete(&rule).await.refusal(), (404, 10002));
    scene.add_rule(CUSTOM, block("b")).await.ok();
    let ruleset = scene.rulesets(&format!("/{}", created.id()));
    let deleted = scene.delete(&ruleset).await;
    assert_eq!((deleted.status, deleted.text.as_str()), (204, ""));
    assert_eq!(scene.delete(&ruleset).await.refusal(), (404, 10001));
    assert_eq!(scene.changes(0), "+ruleset +a -a +b -b -ruleset");
}

#[tokio::test(start_paused = true)]
async fn a_move_changes_only_the_order() {
    let scene = Scene::with_rules("abcd");
    let rules = scene.cloudflare.objects_of("rule");
    tokio::time::sleep(Duration::from_secs(1)).await;
    for (moved, position, order) in [
        ("d", json!({ "before": "" }), "dabc"),
        ("d", json!({ "after": scene.rule_id("b") }), "abdc"),
        ("a", json!({ "before": scene.rule_id("c") }), "bdac"),
        ("b", json!({ "after": "" }), "dacb"),
        ("d", json!({ "index": 4 }), "acbd"),
    ] {
        scene.ask("PATCH", &scene.rule_path(moved), json!({ "position": position })).await.ok();
        assert_eq!(scene.order(), order);
    }
    assert_eq!(scene.cloudflare.objects_of("rule"), rules);
    assert_eq!(scene.view("ruleset", CUSTOM)["version"], "9");
    let mut new = block("e");
    new["position"] = json!({ "index": 2 });
    scene.add_rule(CUSTOM, new).await.ok();
    assert_eq!((scene.order().as_str(), scene.changes(5).as_str()), ("aecbd", "~d ~d ~a ~b ~d +e"));
}

#[tokio::test(start_paused = true)]
async fn an_invalid_position_is_refused() {
    let scene = Scene::with_rules("ab");
    let in_place = json!({ "after": scene.rule_id("a") });
    for (position, pointer) in [
        (json!({}), "/position"),
        (json!({ "before": "", "index": 1 }), "/position"),
        (json!({ "index": 0 }), "/position/index"),
        (json!({ "index": 3 }), "/position/index"),
        (json!({ "before": ACCOUNT }), "/position/before"),
        (json!({ "before": "a" }), "/position/before"),
        (json!({ "after": scene.rule_id("b") }), "/position/after"),
        (in_place.clone(), "/position"),
    ] {
        let got = scene.ask("PATCH", &scene.rule_path("b"), json!({ "position": position })).await;
        assert_eq!((got.status, &got.json["errors"][0]["source"]["pointer"]), (400, &json!(pointer)));
    }
    scene.switch(|switches| switches.rule_move_in_place_refused = false);
    scene.ask("PATCH", &scene.rule_path("b"), json!({ "position": in_place })).await.ok();
    assert_eq!(scene.order(), "ab");
}

#[tokio::test(start_paused = true)]
async fn a_patch_replaces_the_definition_and_keeps_the_ref() {
    let scene = Scene::with_rules("ab");
    scene.cloudflare.set_object("rule", "a", &json!({ "description": "Old" })).unwrap();
    let (path, neighbour) = (scene.rule_path("a"), scene.view("rule", "b"));
    assert_eq!(scene.ask("PATCH", &path, json!({ "action": "block" })).await.code(), 20125);
    assert_eq!(scene.ask("PATCH", &path, block("c")).await.code(), 20142);
    assert_eq!(scene.add_rule(CUSTOM, block("a")).await.code(), 20023);
    scene.ask("PATCH", &path, json!({ "action": "challenge", "expression": "ssl" })).await.ok();
    let rule = scene.view("rule", "a");
    assert_eq!(
        (&rule["version"], &rule["expression"], rule.get("description")),
        (&json!("3"), &json!("ssl"), None)
    );
    assert_eq!((scene.order().as_str(), scene.view("rule", "b")), ("ab", neighbour));
}

#[tokio::test(start_paused = true)]
async fn a_put_keeps_the_rules_that_it_names() {
    let scene = Scene::with_rules("abcde");
    let (path, unchanged) = (scene.entry_point(CUSTOM), scene.view("rule", "a"));
    assert!(scene.ask("PUT", &path, json!({ "kind": "zone" })).await.text.contains("unknown field"));
    assert_eq!(scene.ask("PUT", &path, json!({ "rules": [block("a"), block("a")] })).await.code(), 20023);
    let changed = json!({ "id": scene.rule_id("b"), "action": "challenge", "expression": "true" });
    scene
        .ask("PUT", &path, json!({ "rules": [block("e"), block("a"), changed, block("c"), block("f")] }))
        .await
        .ok();
    assert_eq!((scene.order().as_str(), scene.changes(6).as_str()), ("eabcf", "-d ~e ~b +f"));
    assert_eq!(scene.view("rule", "a"), unchanged);
}

#[tokio::test(start_paused = true)]
async fn a_dry_run_validates_and_changes_nothing() {
    let (scene, untouched) = (Scene::with_rules("ab"), Scene::with_rules("ab"));
    let ruleset = scene.rulesets(&format!("/{}", scene.view("ruleset", CUSTOM)["id"].as_str().unwrap()));
    let new = json!({ "name": "default", "kind": "zone", "phase": "http_ratelimit" });
    for (method, path, body, expected) in [
        ("POST", scene.rulesets(""), new, (200, 0)),
        ("PUT", scene.entry_point(CUSTOM), json!({}), (200, 0)),
        ("PUT", ruleset.clone(), json!({ "rules": [block("c")] }), (200, 0)),
        ("POST", format!("{ruleset}/rules"), block("c"), (200, 0)),
        ("POST", format!("{ruleset}/rules"), block("a"), (400, 20023)),
        ("PATCH", scene.rule_path("b"), json!({ "position": { "index": 1 } }), (200, 0)),
        ("DELETE", scene.rule_path("b"), Value::Null, (200, 0)),
        ("DELETE", ruleset.clone(), Value::Null, (204, 0)),
    ] {
        let got = scene.ask(method, &format!("{path}?dry_run=true"), body.clone()).await;
        assert_eq!((got.refusal(), got.result()), (expected, &Value::Null), "{method} {path}");
        assert_eq!(scene.ask(method, &format!("{path}?dry_run=1"), body).await.status, 400);
    }
    for scene in [&scene, &untouched] {
        scene.add_rule(CUSTOM, block("c")).await.ok();
    }
    assert_eq!(scene.cloudflare.objects(), untouched.cloudflare.objects());
    assert_eq!(scene.cloudflare.history(), untouched.cloudflare.history());
}

#[tokio::test(start_paused = true)]
async fn each_phase_needs_its_own_permission() {
    let scene = Scene::new(Plan::Free);
    let groups = [
        ("Zone WAF", CUSTOM),
        ("Zone WAF", "http_ratelimit"),
        ("Zone WAF", "http_request_firewall_managed"),
        ("Transform Rules", "http_request_transform"),
        ("Transform Rules", "http_request_late_transform"),
        ("Transform Rules", "http_response_headers_transform"),
        ("Single Redirect", "http_request_dynamic_redirect"),
        ("Cache Rules", "http_request_cache_settings"),
        ("Config Rules", "http_config_settings"),
        ("Origin Rules", "http_request_origin"),
    ];
    for (granted, own) in groups {
        scene.grant(&format!("{granted} Edit"));
        for (group, phase) in groups {
            let got = scene.ask("PUT", &scene.entry_point(phase), json!({})).await;
            assert_eq!(got.status, if group == granted { 200 } else { 403 }, "{granted}: {phase}");
        }
        scene.grant(&format!("{granted} Read"));
        let ruleset = scene.rulesets(&format!("/{}", scene.get(&scene.entry_point(own)).await.id()));
        let refused = scene.delete(&ruleset).await;
        assert_eq!((refused.status, refused.json["errors"][0].get("code")), (403, None));
    }
    assert_eq!(scene.get(&scene.rulesets("")).await.ok().as_array().unwrap().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn dashboard_edits_name_anchors_by_ref_and_a_deleted_zone_takes_its_rules() {
    let scene = Scene::with_rules("ab");
    let cloudflare = &scene.cloudflare;
    cloudflare
        .put_object("rule", &scene.zone, &json!({ "ref": "c", "position": { "before": "b" } }))
        .unwrap();
    cloudflare.set_object("rule", "a", &json!({ "position": { "after": "c" } })).unwrap();
    assert_eq!((scene.order().as_str(), &scene.view("rule", "a")["version"]), ("cab", &json!("1")));
    assert!(cloudflare.set_object("rule", "a", &json!({ "phase": "http_ratelimit" })).is_err());
    cloudflare.delete_object("rule", "c").unwrap();
    cloudflare.remove_zone(&scene.zone);
    assert_eq!(cloudflare.objects(), []);
    assert_eq!(scene.changes(0), "+ruleset +a +b +c ~a -c -a -b -ruleset");
}

#[tokio::test(start_paused = true)]
async fn a_late_rule_takes_effect_after_the_next_read_of_the_entry_point() {
    let scene = Scene::with_rules("a");
    scene.cloudflare.faults().arm(Fault::LateCommit, Target::default(), 0, 1);
    assert!(tokio::time::timeout(Duration::from_secs(1), scene.add_rule(CUSTOM, block("b"))).await.is_err());
    assert_eq!(scene.get(&scene.entry_point(CUSTOM)).await.last_rule()["ref"], "a");
    assert_eq!(scene.order(), "ab");
}
