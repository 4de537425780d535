//! Tests plans of rules: the order of a phase before and after, and validation by Cloudflare.

use expect_test::expect;
use serde_json::json;

use super::*;

const ZONE: &str = "
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com}
spec: {name: example.com, accountRef: {name: main}, plan: enterprise}
";

const LIST: &str = "
---
apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata: {name: office}
spec: {accountRef: {name: main}, name: office}
";

fn rule(name: &str, priority: usize, expression: &str) -> String {
    format!(
        "---\napiVersion: kflare.dev/v1alpha1\nkind: WAFCustomRule\nmetadata: {{name: {name}, namespace: default}}\n\
         spec: {{zoneRef: {{name: example-com}}, action: block, priority: {priority}, expression: '{expression}'}}\n"
    )
}

/// Deploys the zone with a dashboard rule, followed by these rules.
async fn deploy(world: &mut World, rules: &str) {
    apply(world, &ZONE.replace("{name: example-com}", "{name: example-com, namespace: default}"));
    run(world).await;
    let zone = world.cloudflare.objects_of("zone").remove(0).id;
    let foreign = json!({"ref": "office", "description": "Allow the\u{1b}[31m office"});
    world.cloudflare.put_object("rule", &zone, &foreign).unwrap();
    apply(world, rules);
    run(world).await;
}

#[test]
fn a_rule_follows_the_items_of_its_list_without_a_warning() {
    in_world(Options::default(), async |world| {
        deploy(world, &rule("a", 10, "ssl")).await;
        let list = LIST
            .replace("{name: office}", "{name: office, namespace: default}")
            .replace(", name: office}", ", name: office, items: [{ip: 192.0.2.1}]}");
        let both = rule("b", 20, "not ip.src in $office") + &list;
        let shown = text::changes(&ask(world, Ask::apply(&both)).await.unwrap(), Style::default());
        assert!(shown.contains("Plan: 2 resources to create."), "{shown}");
        apply(world, &both);
        run(world).await;
        assert!(world.kubernetes.list("Event").iter().all(|event| event["type"] == "Normal"));
    });
}

#[test]
fn the_order_is_shown_before_and_after_and_the_operator_sends_the_same_writes() {
    in_world(Options::default(), async |world| {
        deploy(world, &[rule("a", 10, "ssl"), rule("b", 20, "ssl"), rule("c", 30, "ssl")].concat()).await;
        let edits = [rule("c", 5, "ssl"), rule("d", 15, "not ssl")].concat();
        let findings = ask(world, Ask::apply(&edits)).await.unwrap();
        expect![[r#"
            + WAFCustomRule default/d is created (a.yaml:7)
                expression: not ssl
                enabled: true
                action: block
                will run as rule 4 of 5, after WAFCustomRule default/a
            ~ WAFCustomRule default/c changes (a.yaml:2)
                will run as rule 2 of 5, after unmanaged rule "Allow the\u{1b}[31m office"; it is rule 4 now

            Note: the plan cannot tell which visitors are stopped or redirected by WAFCustomRule default/c, WAFCustomRule default/d.

            Plan: 1 resource to create, 1 resource to change. 2 writes to Cloudflare.
        "#]]
        .assert_eq(&text::changes(&findings, Style::default()));
        let phase = &json::render(&findings)["phases"][0];
        assert_eq!(
            (&phase["before"][0]["ref"], &phase["before"][0]["resource"]),
            (&json!("office"), &json!(null))
        );
        assert_eq!(phase["after"][3]["resource"]["name"], "d");
        let deletion = ask(world, Ask::delete(&rule("b", 20, "ssl"))).await.unwrap();
        let verbose = text::changes(&deletion, Style { verbose: true, ..Style::default() });
        assert!(verbose.contains("-      3      -  WAFCustomRule default/b"), "{verbose}");
        let before = world.cloudflare.log().writes();
        apply(world, &edits);
        run(world).await;
        assert_eq!(world.cloudflare.log().writes() - before, findings.counts().calls as u64);
        assert!(ask(world, Ask::apply(&edits)).await.unwrap().is_at_rest());
    });
}

#[test]
fn a_long_phase_shows_only_the_neighbour_of_a_change() {
    in_world(Options::default(), async |world| {
        deploy(
            world,
            &(0..30).map(|number| rule(&format!("r{number}"), number * 2, "ssl")).collect::<String>(),
        )
        .await;
        let findings = ask(world, Ask::apply(&rule("r29", 21, "ssl"))).await.unwrap();
        expect![[r#"
            + WAFCustomRule default/r29 is created (a.yaml:2)
                expression: ssl
                enabled: true
                action: block
                will run as rule 6 of 6, after WAFCustomRule default/r3

            Note: cannot compare WAFCustomRule default/r29 with its manifest in the cluster: cannot create the rule: exceeded the maximum number of rules in the phase http_request_firewall_custom: 6 out of 5 (50001).
            Note: the effect of these manifests on WAFCustomRule default/r10, WAFCustomRule default/r11, WAFCustomRule default/r12, WAFCustomRule default/r13, WAFCustomRule default/r14 and 20 more is unknown, because of an error that also occurs without them: cannot create the rule: exceeded the maximum number of rules in the phase http_request_firewall_custom: 6 out of 5 (50001).
            Note: the plan cannot tell which visitors are stopped or redirected by WAFCustomRule default/r29.

            Plan: 1 resource to create. 1 write to Cloudflare.
        "#]]
        .assert_eq(&text::changes(&findings, Style::default()));
    });
}

#[test]
fn a_rule_that_was_rejected_blocks_its_own_plan_and_not_a_neighbours() {
    in_world(Options::default(), async |world| {
        let (broken, fine) = (rule("broken", 10, "ip.src in $office"), rule("fine", 20, "ssl"));
        deploy(world, &broken).await;
        for validates_rules in [false, true] {
            let plan =
                async |manifests| ask(world, Ask { validates_rules, ..Ask::apply(manifests) }).await.unwrap();
            assert!(plan(&broken).await.is_blocked());
            let neighbour = plan(&fine).await;
            assert_eq!((neighbour.is_blocked(), neighbour.apart.len()), (false, 1));
            assert_eq!(neighbour.phases[0].after.len(), 2);
            let with_list = broken.clone() + LIST;
            assert!(
                !ask(world, Ask { validates_rules, ..Ask::apply(&with_list) }).await.unwrap().is_blocked()
            );
        }
    });
}

#[test]
fn validation_blocks_a_bad_expression_and_changes_nothing() {
    in_world(Options::default(), async |world| {
        deploy(world, &rule("a", 10, "ssl")).await;
        let edits = [rule("a", 10, "(ssl"), rule("b", 5, "ssl"), rule("c", 6, "ip.src in $typo")].concat();
        let edits = edits + &rule("d", 7, "ip.src in $office") + LIST;
        assert!(!ask(world, Ask::apply(&edits)).await.unwrap().is_blocked());
        let findings = ask(world, Ask { validates_rules: true, ..Ask::apply(&edits) }).await.unwrap();
        let blocked = findings
            .objects
            .iter()
            .filter_map(|it| Some((it.member.key.name.as_str(), it.blocker.as_ref()?)));
        let blocked: Vec<_> =
            blocked.map(|(name, blocker)| (name, blocker.message.contains("(20127)"))).collect();
        assert_eq!(blocked, [("a", true), ("c", true)]);
        assert!(findings.notes.iter().any(|note| note.ends_with("not validated: WAFCustomRule default/d")));
    });
}
