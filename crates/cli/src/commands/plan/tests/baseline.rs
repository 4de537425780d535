//! Tests that a plan tells its manifests' changes from drift and pending changes, and that no pause hides either.

use kinds::names::{MANAGEMENT_POLICY, PAUSED};
use sandbox::fault::{Fault, Target};
use serde_json::json;

use super::required_check::{CLASS, annotate, gate, installed};
use super::visitors::{HOST, ME, application, ingress, policy, record, resource};
use super::*;

const ANYWAY: &str = "(also without these manifests)";

fn login() -> String {
    policy(ME) + &application() + &ingress(CLASS, "web", "")
}

fn unrelated() -> String {
    record("txt", "type: TXT, content: hello")
}

fn open_in_dashboard(world: &World) {
    world.cloudflare.set_object("access-policy", "Staff", &json!({"include": [{"everyone": {}}]})).unwrap();
}

#[test]
fn a_pull_request_that_keeps_an_opened_login_fails() {
    installed(&login(), async |world| {
        open_in_dashboard(world);
        let kept = login().replace(ME, "{everyone: {}}");
        gate(world, &[], &kept).await.fails(&["--fail-on public", "0 writes"]);
        gate(world, &[], &(login() + &unrelated())).await.passes(&[ANYWAY]);
        world.cloudflare.delete_object("access-application", HOST).unwrap();
        gate(world, &["--delete"], &application()).await.fails(&["--fail-on public"]);
    });
}

#[test]
fn the_correction_of_drift_is_marked_and_fails_nothing() {
    let www = record("www", "type: A, content: 192.0.2.1, proxied: true");
    installed(&www, async |world| {
        let zone = world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned();
        let records = world.cloudflare.records(&zone);
        let id = records.iter().find(|record| record["name"] == "www.example.com").unwrap()["id"]
            .as_str()
            .unwrap();
        world
            .cloudflare
            .try_edit_record(&zone, id, json!({"content": "10.0.0.1", "proxied": false}))
            .unwrap();
        let verdict = gate(world, &[], &(www.clone() + &unrelated())).await;
        verdict.passes(&[
            &format!("~ DNSRecord default/www changes (a.yaml:2) {ANYWAY}"),
            &format!("! www.example.com is new and public {ANYWAY}"),
        ]);
        assert_eq!(verdict.text.matches(ANYWAY).count(), 2, "{}", verdict.text);
        // Without manifests, there is nothing else to judge.
        gate(world, &["--all"], "").await.fails(&["--fail-on new-public"]);
    });
}

#[test]
fn the_teardown_of_another_host_is_marked_and_fails_nothing() {
    installed(&login(), async |world| {
        world.kubernetes.delete("Ingress", Some("default"), "web").unwrap();
        let verdict = gate(world, &[], &login()).await;
        verdict.passes(&[
            &format!("- web.example.com is withdrawn {ANYWAY}"),
            "Plan: 1 change that is due anyway.",
        ]);
    });
}

#[test]
fn what_is_blocked_or_unreadable_fails_only_the_pull_request_that_edits_it() {
    let orphan = record("orphan", "type: A, content: 192.0.2.1").replace("example-com", "typo");
    let (store, route) = (resource("KVNamespace", "carts", "title: carts"), ingress(CLASS, "typo", ""));
    let all = format!("{orphan}{store}{route}");
    installed(&all, async |world| {
        let stores = Target { path: Some("storage/kv".to_owned()), ..Target::default() };
        world.cloudflare.faults().arm(Fault::Forbidden, stores, 0, u32::MAX);
        gate(world, &[], &(all.clone() + &unrelated())).await.passes(&[
            "ZoneNotFound",
            "! KVNamespace",
            ANYWAY,
        ]);
        for (from, to) in [
            ("192.0.2.1", "192.0.2.2"),
            ("title: carts", "title: other"),
            ("name: typo, port", "name: other, port"),
        ] {
            gate(world, &[], &all.replace(from, to)).await.fails(&[]);
        }
    });
}

#[test]
fn a_pause_or_a_freeze_hides_nothing() {
    let pauses = [
        ("AccessPolicy", "staff", PAUSED, "true", "takes effect only once you remove it"),
        ("CloudflareAccount", "main", MANAGEMENT_POLICY, "observe", "failover is off"),
    ];
    for (kind, name, key, value, says) in pauses {
        installed(&login(), async |world| {
            annotate(world, kind, name, key, value);
            run(world).await;
            gate(world, &[], &policy("{everyone: {}}")).await.fails(&["--fail-on public", says]);
            let other = policy("{email: {email: you@example.com}}");
            let findings = ask(world, Ask::apply(&other)).await.unwrap();
            assert_eq!(exit_code(&findings), ExitCode::from(CHANGES));
            gate(world, &[], &other).await.passes(&["me@example.com loses shop.example.com", says]);
            open_in_dashboard(world);
            let all = gate(world, &["--all"], "").await;
            all.passes(&["AccessPolicy default/staff", "everyone", says]);
            assert_eq!(
                all.text.starts_with("! CloudflareAccount main is frozen"),
                key != PAUSED,
                "{}",
                all.text
            );
        });
    }
}

#[test]
fn a_paused_route_is_planned_as_resumed() {
    let paused = |service: &str| ingress(CLASS, service, "kflare.dev/paused: 'true'");
    installed(&login(), async |world| {
        gate(world, &[], &paused("web")).await.passes(&["pauses Ingress default/shop"]);
        gate(world, &[], &paused("typo")).await.fails(&["--fail-on down"]);
    });
}

#[test]
fn the_baseline_costs_no_request() {
    installed(&login(), async |world| {
        world.cloudflare.log().reset();
        let findings = ask(world, Ask::apply(&login().replace("me@", "you@"))).await.unwrap();
        let paths = Vec::from_iter(world.cloudflare.log().lines().into_iter().map(|line| line.path));
        assert_eq!(findings.reads, paths.len());
        assert_eq!(BTreeSet::from_iter(&paths).len(), paths.len(), "{paths:#?}");
    });
}
