//! Tests the warnings about buckets that become public, and about stores that lose data.

use super::clusters::{perform, with_runner};
use super::visitors::resource;
use super::*;

fn manifests(prefix: &str, enabled: bool, tls: &str) -> String {
    let object = |kind, spec: &str| {
        format!(
            "apiVersion: kflare.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: it}}\nspec: {{{spec}}}\n---\n"
        )
    };
    let deletion = "deleteObjectsTransition: {condition: {type: Age, maxAge: 604800}}";
    let rule = format!("{{id: old, enabled: true, conditions: {{prefix: '{prefix}'}}, {deletion}}}");
    let domain = "bucketRef: {name: it}, zoneRef: {name: it}, domain: cdn.example.com";
    object("Zone", "accountRef: {name: main}, name: example.com")
        + &object(
            "R2Bucket",
            &format!("accountRef: {{name: main}}, name: media, jurisdiction: eu, lifecycle: [{rule}]"),
        )
        + &object("R2CustomDomain", &format!("{domain}, enabled: {enabled}, minTLS: '{tls}'"))
}

#[test]
fn a_plan_says_when_a_bucket_becomes_public_or_loses_objects() {
    in_world(Options::default(), async |world| {
        let mut shown = String::new();
        for (prefix, enabled, tls) in
            [("tmp/", true, "1.2"), ("tmp/a", false, "1.2"), ("", true, "1.2"), ("", true, "1.3")]
        {
            let confirmed =
                "name: it, annotations: {kflare.dev/confirm-expiry: '604800'}}\nspec: {accountRef";
            let manifests =
                manifests(prefix, enabled, tls).replace("name: it}\nspec: {accountRef", confirmed);
            let mut findings = ask(world, Ask::apply(&manifests)).await.unwrap();
            findings.refuse_data_loss();
            shown.extend(
                text::changes(&findings, Style::default())
                    .split_inclusive('\n')
                    .filter(|it| it.ends_with(".\n")),
            );
            let before = world.cloudflare.log().writes();
            apply(world, &manifests);
            run(world).await;
            assert_eq!(world.cloudflare.log().writes() - before, findings.counts().calls as u64, "{shown}");
        }
        shown += &conclusion(&ask(world, Ask::delete(&manifests("", true, "1.3"))).await.unwrap());
        expect_test::expect![[r#"
                Cloudflare will delete every object under "tmp/" once it is 7 days old (lifecycle rule "old").
                R2Bucket it becomes public at https://cdn.example.com.
            Plan: 1 change destroys data, 1 new public host, 1 change exposes something private, 3 resources to create. 4 writes to Cloudflare.
            Plan: 1 host is withdrawn, 2 resources to change. 2 writes to Cloudflare.
                Cloudflare will delete every object in the bucket once it is 7 days old (lifecycle rule "old").
                This change destroys data.
                R2Bucket it becomes public at https://cdn.example.com.
            Plan: 1 change destroys data, 1 new public host, 1 change exposes something private, 2 resources to change. 2 writes to Cloudflare.
            Plan: 1 resource to change. 1 write to Cloudflare.
            Plan: 1 change destroys data, 1 host is withdrawn, 3 resources to delete. 3 writes to Cloudflare."#]].assert_eq(&shown);
    });
}

#[test]
fn a_plan_says_when_the_r2_dev_address_is_turned_on() {
    in_world(Options::default(), async |world| {
        let bucket = "{apiVersion: kflare.dev/v1alpha1, kind: R2Bucket, metadata: {name: media}, spec: {accountRef: {name: main}, name: media, r2Dev: true}}";
        for _ in ["a new bucket", "one that exists"] {
            let text = text::render(&ask(world, Ask::apply(bucket)).await.unwrap(), Style::default());
            assert!(text.contains("The bucket media becomes public at its r2.dev address."), "{text}");
            apply(world, &bucket.replace("true", "false"));
            run(world).await;
        }
    });
}

#[test]
fn a_plan_shows_that_an_expiry_waits_for_its_confirmation() {
    with_runner("", async |runner| {
        let queue = |seconds: u32| {
            resource("Queue", "jobs", &format!("name: jobs, messageRetentionPeriod: {seconds}"))
        };
        let (before, after) =
            (manifests("tmp/", false, "1.2") + &queue(7200), manifests("", false, "1.2") + &queue(60));
        let waits = async |world: &World| {
            let text = text::render(&ask(world, Ask::apply(&after)).await.unwrap(), Style::default());
            ["604800", "60"].map(|value| text.contains(&format!("confirm-expiry: {value:?}")))
        };
        assert_eq!(waits(&runner.world).await, [false, false], "both are new");
        apply(&runner.world, &before);
        perform(runner, "settle").await;
        assert_eq!(waits(&runner.world).await, [true, false], "the queue is empty");
        perform(runner, "cf set queue jobs backlog=5").await;
        assert_eq!(waits(&runner.world).await, [true, true]);
    });
}

#[test]
fn a_plan_shows_the_loss_of_items_that_another_tool_has_added() {
    with_runner("", async |runner| {
        let list = resource("IPList", "blocked", "name: blocked");
        apply(&runner.world, &list);
        perform(runner, "settle").await;
        perform(runner, r#"cf set list blocked {"items": [{"ip": "198.51.100.9"}]}"#).await;
        assert_eq!(ask(&runner.world, Ask::apply(&list)).await.unwrap().counts().calls, 0);
        let text = text::render(&ask(&runner.world, Ask::delete(&list)).await.unwrap(), Style::default());
        assert!(text.contains("would destroy the items that were added outside kflare"), "{text}");
        perform(runner, "annotate iplist/blocked kflare.dev/deletion-policy=delete\nsettle").await;
        let mut findings = ask(&runner.world, Ask::delete(&list)).await.unwrap();
        findings.refuse_data_loss();
        let text = text::render(&findings, Style::default());
        assert!(text.contains("added outside kflare (1)") && findings.refusals.is_empty(), "{text}");
    });
}
