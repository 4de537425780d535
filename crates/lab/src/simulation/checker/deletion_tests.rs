//! Plants faults next to the deletions that the checkers accept, and tests that they are still detected.

use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::history::History;
use serde_json::json;

use super::exemption_tests::{failing, in_account, resource, zone};
use super::tests::after;
use super::{backoff, deletions};
use crate::simulation::{pair, phases, replacement};

#[test]
fn a_deletion_may_wait_only_for_what_another_cluster_has() {
    let is_excused = |cluster: &str| {
        let script = format!(
            "crash\n{}{}cluster green stopped\ncluster {cluster}\n{}cluster main",
            in_account("WorkerScript", "it", json!({ "name": "api", "script": "export default {}" })),
            failing(
                "workerscript/it",
                "InUse",
                "the deletion would destroy or break WorkerRoute example.com/*"
            ),
            resource(
                "WorkerRoute",
                "it",
                &json!({ "zoneRef": { "name": "it" }, "pattern": "example.com/*" })
            ),
        );
        after(&script, |it| {
            replacement::waits_for_another_cluster(&it.world, &it.world.kubernetes.list("WorkerScript")[0])
        })
    };
    assert!(is_excused("green") && !is_excused("main"));
    assert_refused(&[Excuse::HeldElsewhere]);
}

#[test]
fn the_deletes_of_two_buckets_of_one_name_may_not_repeat_in_a_loop() {
    let script = in_account("R2Bucket", "it", json!({ "name": "assets" }))
        + &in_account("R2Bucket", "eu", json!({ "name": "assets", "jurisdiction": "eu" }))
        + "advance 5m\ndelete r2bucket/it\nadvance 5m";
    let problems = after(&script, |runner| {
        let (facts, lines) = (History::of(&runner.world), runner.world.cloudflare.log().lines());
        let delete = lines.iter().find(|line| line.method == "DELETE").unwrap();
        [6, 7].map(|times| {
            backoff::too_frequent(&vec![delete.clone(); times], &[], |line| backoff::senders(&facts, line))
                .len()
        })
    });
    assert_eq!(problems, [0, 1]);
}

#[test]
fn a_deletion_may_not_turn_off_a_transform_that_the_spec_does_not_list() {
    let headers = json!([{ "id": "add_security_headers", "enabled": true }]);
    let script = format!(
        r#"world guards=off
        {}{}advance 5m
        cf set managed-transforms example.com {{"enabled": ["add_security_headers", "add_visitor_location_headers"]}}
        advance 5m
        delete managedtransform/it
        advance 5m"#,
        zone(),
        resource(
            "ManagedTransform",
            "it",
            &json!({ "zoneRef": { "name": "it" }, "managedResponseHeaders": headers })
        )
    );
    let problems = after(&script, |it| deletions::collateral(&it.world, &History::of(&it.world)).concat());
    assert!(problems.contains("add_visitor_location_headers"), "{problems}");
}

#[test]
fn a_deletion_may_wait_for_a_lost_cluster_only_while_one_is_stopped() {
    let is_excused = |state: &str| {
        let waits =
            failing("zone/it", "InUse", "the deletion waits, because of green; run kflare clusters forget");
        after(&format!("crash\n{}{waits}cluster green {state}\ncluster main", zone()), |runner| {
            replacement::waits_for_another_cluster(&runner.world, &runner.world.kubernetes.list("Zone")[0])
        })
    };
    assert!(is_excused("stopped") && !is_excused(""));
}

#[test]
fn a_deletion_may_wait_only_for_a_policy_that_names_its_object() {
    let is_explained = |named: &str| {
        let check = |name| json!({ "zoneRef": { "name": "it" }, "name": name, "address": "example.net", "type": "TCP" });
        let policy = json!({
            "name": "outage", "alertType": "health_check_status_notification", "emails": ["ops@example.com"],
            "healthChecks": [{ "healthCheckRef": { "name": named } }], "filters": { "status": ["Unhealthy"] },
        });
        let script = [
            in_account("Zone", "it", json!({ "name": "example.com", "plan": "pro" })),
            resource("HealthCheck", "it", &check("it")) + &resource("HealthCheck", "other", &check("other")),
            in_account("NotificationPolicy", "it", policy),
            "annotate notificationpolicy/it kflare.dev/deletion-policy=retain\nadvance 2m\n\
             delete notificationpolicy/it\nadvance 1m\ncrash\ndelete healthcheck/it"
                .to_owned(),
        ];
        after(&script.concat(), |runner| {
            let (world, facts) = (&runner.world, &History::of(&runner.world));
            deletions::must_wait(world, facts, &world.kubernetes.list("HealthCheck")[0], true)
        })
    };
    assert!(is_explained("it") && !is_explained("other"));
}

#[test]
fn a_teardown_excuses_only_the_untaken_tunnel_of_a_stopped_operator() {
    let is_excused = |steps, fault| after(steps, |runner| replacement::is_freed_tunnel(&runner.world, fault));
    assert!(is_excused("crash", super::NOT_TAKEN));
    assert!(
        !is_excused("settle", super::NOT_TAKEN)
            && !is_excused("crash", "there is no tunnel for the Ingresses")
    );
    assert_refused(&[Excuse::FreedTunnel]);
}

#[test]
fn a_teardown_excuses_only_the_position_of_a_stopped_operators_rule() {
    let is_excused =
        |steps, fault| after(steps, |runner| replacement::is_lost_position(&runner.world, fault));
    assert!(is_excused("crash", super::NO_ANCHOR));
    assert!(!is_excused("settle", super::NO_ANCHOR) && !is_excused("crash", "its rule does not exist"));
    assert_refused(&[Excuse::LostPosition]);
}

#[test]
fn a_rebuilt_resource_may_blame_only_a_resource_that_is_not_ready() {
    let is_excused = |message: &str, zone_state: &str| {
        let spec = json!({ "zoneRef": { "name": "it" }, "name": "a", "type": "TXT", "content": "a" });
        let blames = failing("dnsrecord/it", "ZoneNotReady", message);
        let script =
            format!("{}{}settle\ncrash\n{blames}{zone_state}", zone(), resource("DNSRecord", "it", &spec));
        after(&script, |runner| {
            replacement::waits_for_unready(&runner.world, &runner.world.kubernetes.list("DNSRecord")[0])
        })
    };
    let unready = failing("zone/it", "APIError", "");
    assert!(is_excused("Zone default/it", &unready));
    assert!(!is_excused("Zone default/it", "") && !is_excused("Zone default/other", &unready));
    assert_refused(&[Excuse::UnreadyParent]);
}

#[test]
fn a_record_may_be_left_only_on_the_tunnel_of_a_forgotten_cluster() {
    let script = format!(
        "world owner=prod registry=example.com\ncf create zone example.com\n{}settle\ncrash\ncf create tunnel other\n\
         cf create record lost CNAME content=@tunnel/edge\ncf create record web CNAME content=@tunnel/other\n\
         cluster green\nadvance 1m\nforget main",
        in_account("Tunnel", "edge", json!({ "name": "edge" }))
    );
    assert_eq!(after(&script, |runner| pair::left_behind(&runner.world)), ["CNAME web.example.com is left"]);
    assert_refused(&[Excuse::ForgottenHolder]);
}

#[test]
fn only_a_resource_of_its_own_namespace_passes_an_adoption_on() {
    let found = |namespace: &str| {
        let kv = |name| in_account("KVNamespace", name, json!({ "title": "cache" }));
        let script = format!(
            "cf create kv cache\n{}annotate kvnamespace/old kflare.dev/adoption-policy=adopt\nadvance 2m\n{}\
             advance 1m\ndelete kvnamespace/old\nadvance 2m\nannotate kvnamespace/new kflare.dev/deletion-policy=delete\n\
             delete kvnamespace/new\nadvance 2m\nexpect cf kv cache absent",
            kv("old"),
            kv("new")
        );
        after(&script, |runner| {
            let mut versions = runner.world.kubernetes.history_of(|_| true);
            for version in versions.iter_mut().filter(|version| version.object["metadata"]["name"] == "old") {
                std::sync::Arc::make_mut(&mut version.object)["metadata"]["namespace"] = json!(namespace);
            }
            super::products::unmanaged_writes(&History::new(versions, runner.world.cloudflare.history()))
                .concat()
        })
    };
    assert_eq!(found("default"), "");
    assert!(found("other").contains("a foreign object was touched"));
}

#[test]
fn a_stuck_deletion_keeps_only_the_parents_that_wait_for_it() {
    let script = [
        zone() + &in_account("IPList", "it", json!({ "name": "office" })),
        "advance 2m\ncrash\ncf set list office in_use=true\ndelete iplist/it\ndelete zone/it\n".to_owned(),
        failing("iplist/it", "ListInUse", ""),
        failing("cloudflareaccount/main", "InUse", "waiting for IPList default/it"),
        failing("zone/it", "InUse", "waiting for DNSRecord default/gone"),
    ];
    let hanging = after(&script.concat(), |runner| phases::hanging_without_cause(&runner.world));
    assert_eq!(hanging, ["Zone it hangs: InUse waiting for DNSRecord default/gone"]);
}
