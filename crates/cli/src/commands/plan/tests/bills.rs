//! Tests that a plan says which change starts a bill, and that it shows no secret of a paid product.

use expect_test::expect;
use serde_json::{Value, json};

use super::*;

fn samples() -> String {
    let all =
        manifest::samples().unwrap().into_iter().filter(|it| it.location.file != "cloudflare_account.yaml");
    all.map(|it| format!("---\n{}\n", it.object)).collect()
}

async fn bills(world: &World, manifests: &str) -> String {
    let plan = planned(world, manifests).await;
    let line =
        |object: &Value| Some(format!("{} {}: {}\n", object["kind"], object["name"], object.get("bills")?));
    plan["objects"].as_array().unwrap().iter().filter_map(line).collect::<String>().replace('"', "")
}

#[test]
fn only_a_change_that_costs_more_is_marked() {
    in_world(Options::default(), async |world| {
        expect![[r#"
            LoadBalancerPool edge: [Load Balancing charges for each origin of the account beyond two, and this adds 1]
            LoadBalancerPool servers: [Load Balancing charges for each origin of the account beyond two, and this adds 1]
            LoadBalancer balanced: [Load Balancing charges a monthly fee, and for DNS queries beyond 500,000]
            LogpushJob audit: [Logpush charges for each GB beyond 25 a month]
        "#]].assert_eq(&bills(world, &samples()).await);
        apply(world, &samples());
        run(world).await;
        assert_eq!(bills(world, &samples()).await, "");
        for (kind, name, change, words) in [
            ("ZoneSettings", "example-com", json!({"argoSmartRouting": true}), "Argo Smart Routing"),
            ("ZoneSettings", "example-com", json!({"tieredCache": true}), ""),
            ("Zone", "example-com", json!({"plan": "pro"}), "[the plan pro has a monthly fee]"),
            ("LoadBalancer", "balanced", json!({"steeringPolicy": "geo"}), "Traffic Steering"),
            ("LoadBalancer", "balanced", json!({"steeringPolicy": "random"}), ""),
            ("LoadBalancerMonitor", "app", json!({"interval": 15}), "an interval below 60"),
            (
                "LoadBalancerPool",
                "servers",
                json!({"checkRegions": ["ALL_DATA_CENTERS"]}),
                "more than one region",
            ),
            ("LoadBalancerPool", "servers", json!({"checkRegions": ["ENAM"]}), ""),
            ("LogpushJob", "audit", json!({"enabled": false}), ""),
            (
                "LogpushJob",
                "audit",
                json!({"outputOptions": {"fieldNames": ["A", "B", "C", "D"]}}),
                "each GB",
            ),
        ] {
            let mut all = manifest::samples().unwrap().into_iter().map(|it| it.object);
            let mut sample = all.find(|it| it["kind"] == kind && it["metadata"]["name"] == name).unwrap();
            sample["spec"].as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
            let said = bills(world, &sample.to_string()).await;
            assert!(said.contains(words) && said.is_empty() == words.is_empty(), "{change}: {said}");
        }
    });
}

#[test]
fn no_plan_status_or_event_has_the_value_of_a_secret() {
    in_world(Options::default(), async |world| {
        let hidden = |text: &str| assert!(!text.contains("replace-") && !text.contains("covert"), "{text}");
        let kinds = ["LogpushJob", "NotificationWebhook", "Hyperdrive"];
        let refused = samples()
            .replace("r2://logs/", "https://covert-host.invalid/")
            .replace("alerts.example.com", "covert-host.invalid");
        for manifests in [refused.clone(), samples(), samples().replace("replace-", "covert-"), refused] {
            let mut findings = ask(world, Ask::apply(&manifests)).await.unwrap();
            findings.objects.retain(|object| kinds.contains(&object.member.kind));
            hidden(&text::render(&findings, Style { verbose: true, ..Style::default() }));
            hidden(&json::render(&findings).to_string());
            apply(world, &manifests);
            run(world).await;
            kinds
                .iter()
                .chain(&["Event"])
                .for_each(|kind| hidden(&json!(world.kubernetes.list(kind)).to_string()));
        }
        assert!(json!(world.kubernetes.list("LogpushJob")).to_string().contains("\"False\""));
        assert!(world.cloudflare.objects_of("logpush-job")[0].json.to_string().contains("covert-key"));
    });
}

#[test]
fn a_new_secret_is_an_ordinary_change_unless_cloudflare_keeps_the_old_one() {
    in_world(Options::default(), async |world| {
        apply(world, &samples());
        run(world).await;
        run(world).await;
        for (old, new, changed, is_refused) in [
            ("replace-", "rotated-", "LogpushJob", true),
            ("r2://logs/", "r2://archive/", "LogpushJob", false),
            ("alerts.example.com", "pager.example.com", "", true),
        ] {
            let findings = ask(world, Ask::apply(&samples().replace(old, new))).await.unwrap();
            let text = text::render(&findings, Style::default());
            let is_changed = |kind| {
                findings.objects.iter().any(|object| object.member.kind == kind && object.is_changed())
            };
            assert!(changed.is_empty() || is_changed(changed), "{text}");
            assert!(!text.contains("Cloudflare accepted") && !text.contains("Cloudflare stores"), "{text}");
            assert_eq!(text.contains("does not change the URL or the secret"), is_refused, "{text}");
        }
    });
}
