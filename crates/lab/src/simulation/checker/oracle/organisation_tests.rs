//! Tests the oracles of load balancing, notifications, Logpush and Hyperdrive, with references between their resources.

use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::history::History;
use harness::random::Random;
use harness::world::World;
use serde_json::{Value, json};

use super::super::tests::after;
use super::super::{leaks, ready, reasons};
use super::model::{Draw, Model, Planned};
use super::tests::{failing, manifest};
use super::{MODELS, secret};
use crate::budget;

type Check = fn(&World, &History) -> Vec<String>;

fn base() -> String {
    format!("apply {}\n", secret("default", 0)) + &manifest("Zone", "it", json!({ "name": "example.com" }))
}

fn untrue(world: &World, facts: &History) -> Vec<String> {
    [ready::lies(world, facts), reasons::unexplained(world, facts, true), leaks::in_history(world, facts)]
        .concat()
}

fn checked(script: &str, check: Check) -> String {
    after(script, |runner| check(&runner.world, &History::of(&runner.world))).join("\n")
}

/// What a check finds after these lines, in a world that has Ready resources and no operator.
fn found(lines: &str, check: Check) -> String {
    let (it, input) = (json!({ "name": "it" }), |key| json!({ "name": "worker", "key": key }));
    let origins =
        json!([{ "name": "a", "tunnelRef": it }, { "name": "b", "address": "origin1.example.net" }]);
    let resources = [
        ("Tunnel", json!({ "name": "edge" })),
        (
            "LoadBalancerMonitor",
            json!({ "description": "shop", "type": "https", "host": "shop.example.com" }),
        ),
        (
            "LoadBalancerPool",
            json!({ "name": "blue", "origins": origins, "checkRegions": ["WEU"], "monitorRef": it }),
        ),
        (
            "HealthCheck",
            json!({ "name": "www", "address": "origin7.example.net", "type": "TCP", "port": 5432 }),
        ),
        (
            "NotificationWebhook",
            json!({ "name": "pager", "urlSecretRef": input("url"), "secretRef": input("key") }),
        ),
        (
            "NotificationPolicy",
            json!({ "name": "down", "alertType": "tunnel_health_event", "emails": ["ops@example.com"],
                "webhooks": [{ "webhookRef": it }], "tunnels": [{ "tunnelName": "edge" }] }),
        ),
        (
            "LogpushJob",
            json!({ "name": "audit", "dataset": "audit_logs", "destinationSecretRef": input("url"),
                "outputOptions": { "fieldNames": ["When"] } }),
        ),
        (
            "Hyperdrive",
            json!({ "name": "shop", "scheme": "mysql", "host": "db.example.net", "database": "shop", "user": "app",
                "passwordSecretRef": input("key") }),
        ),
        (
            "WorkerScript",
            json!({ "name": "api", "script": "export default {};", "bindings": [{ "name": "DB", "hyperdriveRef": it }] }),
        ),
        ("ZoneSettings", json!({ "tieredCache": true, "smartTieredCache": true, "argoSmartRouting": true })),
    ];
    let pools = json!([{ "poolRef": it }]);
    let balancer = json!({ "name": "lb.example.com", "defaultPools": pools, "fallbackPool": pools[0] });
    let resources = resources.map(|(kind, spec)| manifest(kind, "it", spec)).concat();
    // A pool with a tunnel joins a load balancer only if the tunnel serves its host.
    let rules = json!({ "ingress": [{ "hostname": "lb.example.com", "service": "http://a:80" }] });
    let rest = manifest("TunnelConfiguration", "it", rules) + &manifest("LoadBalancer", "it", balancer);
    checked(&format!("{}{resources}{rest}advance 5m\nsettle\ncrash\n{lines}", base()), check)
}

#[test]
fn the_specs_that_are_drawn_can_follow_each_other_and_their_drift_is_undone() {
    let plan = |model: &&'static Model| Planned {
        model,
        namespace: "default",
        name: model.product.to_owned(),
        parent: if model.is_in_zone { "it" } else { "main" },
        key: model.keys[0].replace("{domain}", "example.com"),
        spec: Value::Null,
        policy: Some("adopt-or-create"),
    };
    let all = Vec::from_iter(MODELS.iter().filter(|model| model.is_for_organisations()).map(plan));
    let created: String = all.iter().map(|it| it.model.create(&it.key) + "\n").collect();
    let (random, mut script) = (&mut Random::new(1), base() + "advance 2m\n" + &created);
    for round in 0..usize::try_from(budget::runs(3, 10)).unwrap() {
        for resource in &all {
            let Planned { model, key, name, .. } = resource;
            let spec = model.draw_spec(&mut Draw { random, resource, others: &all });
            // The next line could not find a renamed object.
            let edits = Vec::from_iter(model.drift.iter().filter(|edit| !edit.ends_with("=renamed")));
            script += &format!("cf set {} {key} {}\n", model.product, edits[round % edits.len()]);
            script += &format!("apply {}\n", Planned { spec, ..resource.clone() }.manifest());
            script += &format!("annotate {}/{name} {}={round}\n", model.kind, kinds::names::RECONCILE_AT);
        }
        script += "advance 2m\nsettle\n";
        assert_eq!(checked(&script, untrue), "", "round {round}");
    }
}

#[test]
fn an_object_that_differs_from_its_resource_is_detected() {
    assert_eq!(found("", untrue), "");
    let binding = r#"{"bindings": [{"type": "hyperdrive", "name": "DB", "id": "@hyperdrive/other"}]}"#;
    let rebound = format!("cf create hyperdrive other\ncf set worker api {binding}");
    let green = "cf create load-balancer-pool green\ncf set load-balancer lb.example.com";
    let default = format!(r#"{green} {{"default_pools": ["@load-balancer-pool/green"]}}"#);
    let fallback = format!(r#"{green} {{"fallback_pool": "@load-balancer-pool/green"}}"#);
    let restricted =
        r#"patch cloudflareaccount/main {"spec": {"allowedNamespaces": {"names": ["default"]}}}"#;
    let planted = [
        (
            r#"cf set load-balancer-monitor shop {"header": {"Host": ["a"]}}"#,
            "LoadBalancerMonitor",
            "its host",
        ),
        ("cf set load-balancer-pool blue check_regions=null", "LoadBalancerPool", "its checkRegions"),
        ("cf set load-balancer-pool blue monitor=null", "LoadBalancerPool", "its monitor"),
        (
            r#"cf set load-balancer-pool blue {"origins": [{"name": "b", "address": "origin1.example.net"}]}"#,
            "LoadBalancerPool",
            "its origins",
        ),
        (&default, "LoadBalancer", "its defaultPools"),
        (&fallback, "LoadBalancer", "its fallbackPool"),
        ("cf set load-balancer lb.example.com proxied=false", "LoadBalancer", "its proxied"),
        ("cf set health-check www tcp_config.port=80", "HealthCheck", "its port"),
        ("cf set notification-webhook pager url=https://a.example.net", "NotificationWebhook", "its URL"),
        ("cf set notification-webhook pager secret=other", "NotificationWebhook", "its secret"),
        ("cf set notification-policy down mechanisms.webhooks=[]", "NotificationPolicy", "its webhooks"),
        (
            r#"cf set notification-policy down {"filters": {"tunnel_id": ["a"]}}"#,
            "NotificationPolicy",
            "tunnel_id",
        ),
        ("cf set logpush-job audit destination_conf=https://a.example.net", "LogpushJob", "its destination"),
        ("cf set logpush-job audit output_options.field_names=[]", "LogpushJob", "fieldNames"),
        (restricted, "LogpushJob", "AccountNotAllowed"),
        ("cf set hyperdrive shop origin.password=other", "Hyperdrive", "its password"),
        ("cf set hyperdrive shop origin.port=5432", "Hyperdrive", "its port"),
        (&rebound, "WorkerScript", "binding DB.id"),
        ("cf set zone-settings example.com tiered_caching=off", "ZoneSettings", "tiered_caching"),
        (
            "cf set zone-settings example.com tiered_cache_smart_topology_enable=off",
            "ZoneSettings",
            "topology",
        ),
        ("cf set zone-settings example.com smart_routing=off", "ZoneSettings", "smart_routing"),
    ];
    for &(line, kind, lie) in budget::sample(&planted, 5) {
        let (lies, start) = (found(line, ready::lies), format!("{kind} default/it is Ready"));
        assert!(lies.lines().any(|found| found.starts_with(&start) && found.contains(lie)), "{line}: {lies}");
    }
}

#[test]
fn a_missing_secret_or_a_deletion_that_waits_justifies_only_its_own_reason() {
    for lines in ["delete secret/worker", "delete loadbalancermonitor/it\ndelete hyperdrive/it"] {
        assert_eq!(found(&format!("start\n{lines}\nadvance 5m\nsettle"), untrue), "", "{lines}");
    }
    let lines = "delete secret/worker\n".to_owned() + &failing("hyperdrive/it", "ValueSecretKeyMissing");
    assert!(found(&lines, untrue).contains("Hyperdrive default/it stays False ValueSecretKeyMissing"));
}

#[test]
fn a_destination_or_password_in_a_status_is_detected() {
    let value = "https://a.example.net/without-the-marker";
    for place in [
        "logpush-job audit destination_conf",
        "notification-webhook pager url",
        "notification-webhook pager secret",
        "hyperdrive shop origin.password",
    ] {
        let lines =
            format!("cf set {place}={value}\npatch hyperdrive/it status {}", json!({ "syncedHash": value }));
        assert_eq!(
            found(&lines, leaks::in_history),
            "a secret was shown in Hyperdrive default/it",
            "{place}"
        );
    }
}

#[test]
fn an_enabled_load_balancer_or_pool_that_is_ready_without_what_it_refers_to_is_detected() {
    let lies = found(&failing("zone/it", "APIError"), ready::lies);
    assert!(lies.contains("LoadBalancer default/it is Ready, but its parent is not Ready"), "{lies}");
    let lies = found(&failing("loadbalancermonitor/it", "APIError"), ready::lies);
    assert!(lies.contains("LoadBalancerPool default/it is Ready, but LoadBalancerMonitorNotReady"), "{lies}");
    assert_refused(&[Excuse::Disabled]);
}
