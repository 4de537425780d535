//! Tests that the oracles and the ownership checks of rules and managed transforms detect planted faults.

use harness::checker::claimants;
use harness::checker::history::History;
use harness::world::World;
use jiff::Timestamp;
use sandbox::cloudflare::OUT_OF_BAND;
use sandbox::request_log::Line;
use serde_json::{Value, json};

use super::super::tests::after;
use super::super::{paused, ready, reasons, rules, transforms};
use super::{RULE_MODELS, Subject};

/// Lets so much time pass that no request of the operator can be under way.
const LATER: &str = "advance 20m";

fn apply(kind: &str, name: &str, mut spec: Value) -> String {
    let (field, parent) = if spec["listName"].is_null() { ("zoneRef", "it") } else { ("accountRef", "main") };
    spec[field] = json!({ "name": parent });
    let object = json!({ "apiVersion": kinds::names::API_VERSION, "kind": kind, "metadata": { "name": name }, "spec": spec });
    format!("apply {object}\n")
}

const ZONE: &str = r#"cf create zone example.com plan=enterprise
    apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "Zone", "metadata": {"name": "it", "annotations": {"kflare.dev/adoption-policy": "adopt"}}, "spec": {"name": "example.com", "accountRef": {"name": "main"}}}
"#;

/// A script that ends without an operator, and with the custom rules `pinned`, `theirs`, `a` and `b` in this order.
fn ready_world() -> String {
    let custom = |name, field: &str, value| {
        apply("WAFCustomRule", name, json!({ "action": "block", "expression": "true", field: value }))
    };
    let headers = json!({ "managedResponseHeaders": [{ "id": "add_security_headers", "enabled": true }] });
    let resources = [
        custom("pinned", "position", json!({ "before": "theirs" })),
        custom("a", "priority", json!(0)),
        custom("b", "priority", json!(0)),
        apply(
            "ManagedRuleset",
            "it",
            json!({ "id": "77454fe2d30c4220b5701f6fdfb893ba", "expression": "true" }),
        ),
        apply("ManagedTransform", "it", headers),
    ];
    format!("{ZONE}cf create rule theirs\n{}advance 2m\ncrash\n", resources.concat())
}

/// What a check finds after these lines. The dashboard edits in them after `LATER` count as kflare's writes.
fn found(lines: &str, check: impl FnOnce(&World, &History) -> Vec<String>) -> String {
    after(&format!("{}{lines}", ready_world()), |runner| {
        let (world, mut facts) = (&runner.world, History::of(&runner.world));
        let is_planted = |at: Timestamp| lines.contains(LATER) && at == world.clock.now();
        for change in
            facts.changes.iter_mut().filter(|change| change.who == OUT_OF_BAND && is_planted(change.at))
        {
            change.who = "token".to_owned();
        }
        check(world, &facts).join("\n")
    })
}

fn every_check(world: &World, facts: &History) -> Vec<String> {
    let conditions = [ready::lies(world, facts), reasons::unexplained(world, facts, true)];
    let writes = [rules::unmanaged_writes(facts), transforms::unmanaged_writes(facts)];
    let others = [paused::forbidden_writes(facts), rules::orphans(facts), transforms::orphans(facts)];
    [conditions.concat(), writes.concat(), others.concat()].concat()
}

#[test]
fn the_rule_of_every_variant_is_what_kflare_writes() {
    let mut script = format!("{ZONE}apply {}\n", super::redirects_manifest());
    for (phase, model) in RULE_MODELS.iter().enumerate() {
        for (index, variant) in model.variants.iter().enumerate() {
            let mut spec = variant.spec();
            spec["expression"] = "true".into();
            if model.is_in_zone() {
                spec["type"] = json!(model.of_type);
            }
            // The variants replace each other, because a managed ruleset can be deployed only once.
            let name = format!("r{phase}-{}", if model.kind == "ManagedRuleset" { 0 } else { index });
            script += &apply(model.kind, &name, spec);
            script += &format!("advance 20s\nexpect {}/{name} Ready=True\n", model.kind);
        }
    }
    assert_eq!(after(&script, |runner| every_check(&runner.world, &History::of(&runner.world))), [""; 0]);
}

#[test]
fn nothing_is_found_in_a_world_that_is_in_sync_or_was_cleaned_up() {
    assert_eq!(found("", every_check), "");
    let cleanup =
        "start\ndelete wafcustomrule/*\ndelete managedruleset/it\ndelete managedtransform/it\nadvance 5m";
    assert_eq!(found(cleanup, every_check), "");
}

#[test]
fn a_ready_resource_that_differs_from_cloudflare_is_detected() {
    for (line, lie) in [
        ("cf delete rule cfwaf/a", "default/a is Ready, but its rule does not exist"),
        ("cf set rule cfwaf/a action=log", "its definition"),
        ("cf set rule cfwaf/a expression=ssl", "its expression"),
        ("cf set rule cfwaf/a enabled=false", "its enabled"),
        ("cf set rule cfwaf/a description=x", "its description"),
        (r#"patch cfwaf/a status {"cloudflareMetadata": {"ruleID": "x"}}"#, "its metadata"),
        ("cf set rule cfwaf/a position.after=cfwaf/b", "default/a is Ready, but its rule comes after"),
        ("cf set rule cfwaf/a position.before=theirs", "not directly"),
        ("cf set rule cfwaf/pinned position.after=theirs", "not directly"),
        ("cf delete rule theirs", "the rule in its position does not exist"),
        ("cf delete managed-transforms example.com", "Cloudflare does not have"),
    ] {
        let lies = found(line, ready::lies);
        assert!(lies.contains(lie), "{line}: {lies}");
    }
}

#[test]
fn a_second_ready_managed_transform_for_a_zone_is_detected() {
    let second = apply(
        "ManagedTransform",
        "second",
        json!({ "managedResponseHeaders": [{ "id": "add_security_headers", "enabled": true }] }),
    );
    let ready = r#"{"type": "Ready", "status": "True", "reason": "Synced", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}"#;
    let lines = format!("{second}patch managedtransform/second status {{\"conditions\": [{ready}]}}");
    assert!(found(&lines, ready::lies).contains("is Ready for the same zone"));
}

#[test]
fn no_reason_is_accepted_for_a_resource_that_is_in_sync() {
    let accepted = found("", |world, facts| {
        let (live, mut accepted) = (&world.cloudflare.objects(), Vec::new());
        for (kind, object) in
            world.resources().iter().filter(|(_, object)| object["spec"]["zoneRef"].is_object())
        {
            let subject = Subject { world, facts, live, kind, object };
            for message in ["", super::QUOTA_MESSAGE] {
                let wrong = kinds::Reason::ALL
                    .iter()
                    .filter(|reason| subject.is_explained(reason.name(), message, true));
                accepted.extend(wrong.map(|reason| format!("{kind} {}", reason.name())));
            }
        }
        accepted
    });
    assert_eq!(accepted, "");
}

#[test]
fn a_write_that_no_resource_asked_for_is_detected() {
    let (rule, switch) = ("no resource asked for a write", "no resource asked to switch");
    for (before, write, problem) in [
        ("", "cf set rule theirs enabled=false", rule),
        ("", "cf set rule theirs position.after=cfwaf/b", rule),
        ("", "cf delete rule theirs", rule),
        ("", "cf create rule stray", rule),
        ("", "cf delete rule cfwaf/a", rule),
        (
            "annotate cfwaf/a kflare.dev/deletion-policy=retain\ndelete cfwaf/a",
            "cf delete rule cfwaf/a",
            rule,
        ),
        ("cf create ruleset http_ratelimit", "cf delete ruleset http_ratelimit", rule),
        (
            "cf create rule skip phase=http_request_firewall_managed action=skip action_parameters.ruleset=current\ndelete cfmanaged/it",
            "cf delete ruleset http_request_firewall_managed",
            "\"ref\":\"skip\"",
        ),
        (
            "annotate cfwaf/a kflare.dev/paused=true",
            "cf set rule cfwaf/a position.after=cfwaf/b",
            "paused are WAFCustomRule default/a",
        ),
        (
            "",
            r#"cf set managed-transforms example.com {"enabled": ["add_security_headers", "remove_x-powered-by_header"]}"#,
            switch,
        ),
        ("", "cf delete managed-transforms example.com", switch),
        (
            "annotate managedtransform/it kflare.dev/paused=true",
            "cf delete managed-transforms example.com",
            "paused are ManagedTransform",
        ),
    ] {
        let problems = found(&format!("{before}\n{LATER}\n{write}"), every_check);
        assert!(problems.contains(problem), "{write}: {problems}");
    }
}

#[test]
fn taking_over_transforms_without_an_adoption_policy_is_detected() {
    let problems = found("", |world, facts| {
        let mut changes = facts.changes.clone();
        let at = changes.iter().position(|change| change.object == claimants::TRANSFORMS).unwrap();
        let earlier = sandbox::cloudflare::Change {
            at: Timestamp::MIN,
            who: OUT_OF_BAND.to_owned(),
            ..changes[at].clone()
        };
        changes.insert(at, earlier);
        transforms::unmanaged_writes(&History::new(world.kubernetes.history_of(|_| true), changes))
    });
    assert!(problems.contains("no resource asked to switch"), "{problems}");
}

#[test]
fn a_replaced_entry_point_is_detected() {
    let problems = found("", |world, _| {
        let as_put = |line: Line| Line { method: "PUT".to_owned(), ..line };
        rules::replacements(&world.cloudflare.log().lines().into_iter().map(as_put).collect::<Vec<_>>())
    });
    assert!(problems.contains("/entrypoint"), "{problems}");
}

#[test]
fn what_a_deletion_leaves_behind_is_detected() {
    let headers = json!({ "managedResponseHeaders": [{ "id": "add_security_headers", "enabled": true }] });
    let successor = apply("ManagedTransform", "next", headers);
    let renamed = format!("managedtransform/it\n{successor}advance 5m\ndelete managedtransform/next");
    for (resource, skipped, problem) in [
        (renamed.as_str(), "managed-transforms", "default/next is gone, but did not reset"),
        ("cfwaf/a", "rule", "WAFCustomRule default/a is gone, but left its rule"),
        ("cfmanaged/it", "ruleset", "left the managed entry point empty"),
        ("managedtransform/it", "managed-transforms", "did not reset the transforms"),
    ] {
        let problems = found(&format!("start\ndelete {resource}\nadvance 5m"), |world, facts| {
            let mut changes = facts.changes.clone();
            changes.retain(|change| {
                change.after.is_some() || change.object != sandbox::cloudflare::ObjectKind::Product(skipped)
            });
            every_check(world, &History::new(world.kubernetes.history_of(|_| true), changes))
        });
        assert!(problems.contains(problem), "{resource}: {problems}");
    }
}

#[test]
fn a_waf_exception_excuses_no_wrong_order_reason_or_empty_entry_point() {
    let exception =
        apply("ManagedRulesetException", "skip", json!({ "expression": "true", "ruleset": "current" }));
    let ready = format!("start\n{exception}advance 2m\n");
    let lies = found(
        &format!("{ready}crash\ncf set rule cfexception/skip position.after=cfmanaged/it"),
        |world, facts| {
            let (kind, live) = (super::rule_models::EXCEPTION, &world.cloudflare.objects());
            let subject = Subject { world, facts, live, kind, object: &world.kubernetes.list(kind)[0] };
            for reason in ["RulesetNotDeployed", "IPListNotReady", "InvalidSpec"] {
                assert!(!subject.is_explained(reason, "", true), "{reason}");
            }
            ready::lies(world, facts)
        },
    );
    assert!(lies.contains("default/skip is Ready, but its rule comes after"), "{lies}");
    let deleted = format!("{ready}delete cfmanaged/it\nadvance 5m\ndelete cfexception/skip\nadvance 5m");
    let left = found(&deleted, |world, facts| {
        let mut changes = facts.changes.clone();
        changes.retain(|it| {
            it.after.is_some() || it.object != sandbox::cloudflare::ObjectKind::Product("ruleset")
        });
        rules::orphans(&History::new(world.kubernetes.history_of(|_| true), changes))
    });
    assert!(left.contains("left the managed entry point empty"), "{left}");
}
