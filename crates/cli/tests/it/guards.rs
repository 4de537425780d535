//! Tests that deletions share the reads of their guards, and that none is decided on a list that is too old for it.

use std::path::Path;
use std::time::Duration;

use harness::scenario::{Mode, Runner, Script, simulate};
use serde_json::json;

use crate::crowds::{apply, resource, team, teams};

const UNUSED_ZONES: usize = 25;

fn parse(text: &str) -> Script {
    Script::parse("guards", Path::new("../../scenarios/ingress"), text).unwrap()
}

async fn perform(runner: &mut Runner, steps: &str) {
    for step in &parse(steps).steps {
        Box::pin(runner.step(step)).await.unwrap_or_else(|failure| panic!("{failure}"));
    }
}

/// Runs a test with the values of `kflare init`, in an account that has many zones besides `example.com`.
fn among_unused_zones(options: &str, setup: &str, test: impl AsyncFnOnce(&mut Runner)) {
    let mut text = format!("world values=init host-check=100h registry=example.com {options}\n");
    text += "cf create zone example.com status=active\n";
    for number in 0..UNUSED_ZONES {
        text += &format!("cf create zone unused-{number}.example status=active\n");
    }
    let ran = simulate(async {
        let mut runner = Runner::new(parse(&format!("{text}{setup}")), Mode::default()).unwrap();
        Box::pin(runner.run()).await.unwrap_or_else(|failure| panic!("{failure}"));
        test(&mut runner).await;
    });
    ran.unwrap();
}

fn zone_id(runner: &Runner, name: &str) -> String {
    let zone = runner.world.cloudflare.zones().into_iter().find(|zone| zone["name"] == name).unwrap();
    zone["id"].as_str().unwrap().to_owned()
}

/// Counts the lists of a zone's records.
fn reads_of(runner: &Runner, zone: &str) -> usize {
    let path = format!("/zones/{}/dns_records", zone_id(runner, zone));
    runner
        .world
        .cloudflare
        .log()
        .lines()
        .iter()
        .filter(|line| !line.is_write() && line.path.contains(&path))
        .count()
}

fn tunnels(count: usize) -> String {
    let tunnel = |number| resource("Tunnel", &format!("t{number}"), json!({ "name": format!("t{number}") }));
    apply((0..count).map(tunnel)) + "advance 10m\n"
}

fn alias(tunnel: &str) -> String {
    format!("cf create record old.unused-7.example CNAME content=@tunnel/{tunnel}\n")
}

#[test]
fn ten_tunnels_are_gone_in_three_minutes_and_a_new_host_is_served_in_one() {
    among_unused_zones("", &(teams(10) + "apply class.yaml\nadvance 3m"), async |runner| {
        let before = reads_of(runner, "unused-7.example");
        let deletions =
            (0..10).map(|number| format!("delete ingress/team-{number}\ndelete tunnel/team-{number}\n"));
        perform(runner, &(String::from_iter(deletions) + "advance 1m")).await;
        let [_, _, mut ingress] = team(10, "/");
        ingress["spec"]["ingressClassName"] = "cloudflare-tunnel".into();
        let served = "expect visit https://team-10.example.com/ 200";
        perform(runner, &format!("{}advance 20s\n{served}\nadvance 100s", apply([ingress]))).await;
        for number in 0..10 {
            perform(
                runner,
                &format!("expect tunnel/team-{number} gone\nexpect cf tunnel team-{number} absent"),
            )
            .await;
        }
        // The guards run before cloudflared is stopped and again before the delete. Without sharing, each tunnel would add three.
        let reads = reads_of(runner, "unused-7.example") - before;
        assert!((2..=6).contains(&reads), "{reads}");
    });
}

#[test]
fn a_shared_list_holds_the_one_tunnel_that_a_record_points_at() {
    among_unused_zones("", &(tunnels(20) + &alias("t13")), async |runner| {
        let before = reads_of(runner, "unused-7.example");
        perform(runner, "delete tunnel/*\nadvance 50s\nexpect tunnel/t13 Ready=False InUse").await;
        assert_eq!(runner.world.kubernetes.list("Tunnel").len(), 1);
        // The tunnel that waits looks again once the others are gone.
        let reads = reads_of(runner, "unused-7.example") - before;
        assert!((1..=2).contains(&reads), "{reads}");
    });
}

#[test]
fn a_failed_read_holds_every_tunnel_that_shares_it() {
    among_unused_zones("", &tunnels(3), async |runner| {
        let fault = format!("fault 500 1000 GET at {}", zone_id(runner, "unused-7.example"));
        perform(runner, &format!("{fault}\ndelete tunnel/*\nadvance 2m")).await;
        for number in 0..3 {
            perform(
                runner,
                &format!("expect tunnel/t{number} Ready=False APIError\nexpect cf tunnel t{number}"),
            )
            .await;
        }
        perform(runner, "fault clear\nadvance 6m").await;
        assert_eq!(runner.world.kubernetes.list("Tunnel").len(), 0);
    });
}

/// The first deletion waits for one zone, and so keeps the lists of the others in use.
#[test]
fn a_list_from_before_a_deletion_does_not_decide_it() {
    among_unused_zones("grace=0s", &tunnels(2), async |runner| {
        let before = reads_of(runner, "unused-7.example");
        let fault = format!("fault slow-body GET at {}", zone_id(runner, "unused-3.example"));
        perform(runner, &format!("{fault}\ndelete tunnel/t0\nadvance 5s\nexpect cf tunnel t0")).await;
        assert_eq!(reads_of(runner, "unused-7.example"), before + 1);
        let held = "expect tunnel/t1 Ready=False InUse\nexpect cf tunnel t1";
        perform(runner, &format!("{}delete tunnel/t1\nadvance 5m\n{held}", alias("t1"))).await;
    });
}

#[test]
fn a_record_that_appears_while_cloudflared_stops_holds_the_tunnel() {
    let spec = json!({ "name": "t0", "cloudflared": { "managed": true } });
    among_unused_zones("", &(apply([resource("Tunnel", "t0", spec)]) + "advance 5m"), async |runner| {
        let before = reads_of(runner, "unused-7.example");
        perform(runner, "cf connect tunnel t0\ndelete tunnel/t0\nadvance 35s").await;
        assert!(reads_of(runner, "unused-7.example") > before);
        let held = "expect tunnel/t0 Ready=False InUse\nexpect cf tunnel t0";
        perform(runner, &format!("{}cf disconnect tunnel t0\nadvance 5m\n{held}", alias("t0"))).await;
    });
}

/// With this limit, the guard takes minutes for the zones.
#[test]
fn a_record_that_kflare_writes_after_the_guard_has_read_its_zone_holds_the_tunnel() {
    let mut zone = resource("Zone", "main", json!({ "name": "unused-0.example" }));
    zone["metadata"]["annotations"] = json!({ "kflare.dev/adoption-policy": "adopt" });
    among_unused_zones("rate-limit=60", &(apply([zone]) + &tunnels(1)), async |runner| {
        let tunnel = runner.world.kubernetes.get("Tunnel", Some("default"), "t0").unwrap();
        let target = format!("{}.cfargotunnel.com", tunnel["status"]["tunnelID"].as_str().unwrap());
        let before = reads_of(runner, "unused-0.example");
        perform(runner, "delete tunnel/t0").await;
        for _ in 0..600 {
            if reads_of(runner, "unused-0.example") == before {
                runner.world.advance(Duration::from_secs(1)).await;
            }
        }
        let spec = json!({ "zoneRef": { "name": "main" }, "name": "new", "type": "CNAME", "content": target, "proxied": true });
        let record = json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": "DNSRecord", "metadata": { "name": "new" }, "spec": spec });
        let written =
            "expect cf record new.unused-0.example CNAME\nexpect tunnel/t0 Ready=False AwaitingSuccessor";
        perform(runner, &format!("{}advance 30s\n{written}", apply([record]))).await;
        perform(runner, "advance 10m\nexpect tunnel/t0 Ready=False InUse\nexpect cf tunnel t0").await;
    });
}

/// The lists of different zones cannot be shared. Meanwhile the drift checks wait, and together they take every place for a reconcile.
#[test]
fn a_new_host_overtakes_the_guards_of_many_zones_and_the_drift_check_of_its_own() {
    let zone =
        |number| resource("Zone", &format!("z{number}"), json!({ "name": format!("z{number}.example") }));
    let setup = teams(1) + &apply((0..90).map(zone)) + "advance 15m";
    among_unused_zones("drift=2m", &setup, async |runner| {
        let [_, _, mut ingress] = team(1, "/");
        ingress["spec"]["ingressClassName"] = "team-0".into();
        let served = "expect visit https://team-1.example.com/ 200";
        perform(runner, &format!("delete zone/*\nadvance 170s\n{}advance 15s\n{served}", apply([ingress])))
            .await;
        assert!(!runner.world.kubernetes.list("Zone").is_empty());
        perform(runner, "advance 20m").await;
        assert!(runner.world.kubernetes.list("Zone").is_empty());
    });
}
