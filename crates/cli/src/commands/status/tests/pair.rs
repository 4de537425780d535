//! Tests what `kflare status` and `kflare check` say about a pair of clusters.

use trace::State;

use super::visitors::series;
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::clusters::{perform, with_options, with_runner};

const LOST: &str = "cluster main\ncrash\ncf disconnect tunnel edge\ncluster green\nadvance 3m";

/// Asserts the verdict on a host after these steps, and a part of its trace.
fn assert_trace(steps: &str, host: &str, state: State, expected: &str) {
    beside_serving_cluster(steps, async |world| {
        let snapshot = read(world, world.ways().0).await;
        let text = traced(&snapshot, host).unwrap();
        assert!(text.contains(expected), "{text}");
        assert_eq!(followed(&snapshot, host, None).state, state, "{text}");
    });
}

#[test]
fn a_host_that_has_moved_to_the_standby_is_listed_where_it_was_given_up() {
    let steps = format!("{STANDBY}\ncluster main\ndelete ingress/web\nadvance 2m");
    assert_trace(&steps, "web.example.com", State::Warning, "kept for another cluster");
}

#[test]
fn a_standby_whose_operator_has_stopped_is_not_ready() {
    let steps = format!("{STANDBY}\ncrash\ncluster main\nadvance 20m");
    assert_trace(&steps, "web.example.com", State::Warning, "its operator has stopped");
}

#[test]
fn a_host_that_stays_down_for_its_login_names_the_way_out() {
    let steps = format!("apply ../failover/admin.yaml\nsettle\n{STANDBY}\n{LOST}");
    assert_trace(&steps, "web.example.com", State::Broken, "delete tunnel \"edge\" in the dashboard");
}

/// The steps that give two clusters a DNSRecord for their own tunnels.
fn pair_with_record() -> String {
    let install = |name: &str| {
        format!(
            "apply ../failover/{name}.yaml ../failover/record.yaml\nannotate zone/example-com kflare.dev/adoption-policy=adopt\n\
             advance 1m\ncf connect tunnel {name}\nadvance 2m"
        )
    };
    format!("{}\ncluster green tunnel=unused\n{}", install("blue"), install("green"))
}

#[test]
fn the_host_of_a_dns_record_has_the_verdict_of_the_tunnel_that_it_points_at() {
    let pair = pair_with_record();
    let paused = format!("{pair}\nannotate dnsrecord/app kflare.dev/paused=true\nadvance 1m");
    beside_serving_cluster(&paused, async |world| {
        assert_eq!(series(world), ["kflare_standby_not_ready TunnelConfiguration StandbyNotReady"]);
    });
    assert_trace(&pair, "app.example.com", State::Ok, "its standby, is ready");
    let lost = format!("{pair}\n{}", LOST.replace("edge", "blue"));
    assert_trace(&lost, "app.example.com", State::Broken, "which is down");
}

#[test]
fn the_check_fails_in_a_cluster_that_a_full_zone_keeps_from_registering() {
    beside_serving_cluster(&format!("cf switch record-quota=3\n{STANDBY}"), async |world| {
        let (failures, text) = checked(world).await;
        assert!(failures > 0 && text.contains("not fully registered"), "{text}");
    });
}

#[test]
fn whatever_holds_the_route_of_a_standby_fires_the_alert_in_both_clusters() {
    for annotation in ["backend-protocol=htp", "paused=true", "management-policy=observe"] {
        with_runner(STANDBY, async |runner| {
            let alerts = |world: &World| {
                let not_ready = "kflare_standby_not_ready Ingress StandbyNotReady".to_owned();
                world.clusters().filter(|cluster| series(cluster).contains(&not_ready)).count()
            };
            perform(runner, &format!("annotate ingress/web kflare.dev/{annotation}\nadvance 2m")).await;
            assert_eq!(alerts(&runner.world), 2, "{annotation}");
            perform(
                runner,
                &format!(
                    "cluster main\nannotate ingress/web kflare.dev/{annotation}\ncrash\nstart\nadvance 2m"
                ),
            )
            .await;
            assert_eq!(alerts(&runner.world), 2, "{annotation}");
            let (key, _) = annotation.split_once('=').unwrap();
            perform(runner, &format!("cluster green\nannotate ingress/web kflare.dev/{key}-\nadvance 2m"))
                .await;
            assert_eq!(alerts(&runner.world), 0, "{annotation}");
        });
    }
}

#[test]
fn a_standby_that_serves_counts_its_hosts_until_it_outranks_the_primary() {
    let on_standby = |world: &World| {
        let text = world.operator().unwrap().shared().measured();
        text.lines().find_map(|line| line.strip_prefix("kflare_hosts_on_standby ")).unwrap().to_owned()
    };
    let of_record = pair_with_record().replace("tunnel=unused", "tunnel=unused priority=0");
    for (steps, tunnel) in [(STANDBY.replace("=green", "=green priority=0"), "edge"), (of_record, "blue")] {
        with_options("priority=1 failover=on", &steps, async |runner| {
            assert_eq!(on_standby(&runner.world), "0");
            perform(runner, &LOST.replace("edge", tunnel)).await;
            assert_eq!(on_standby(&runner.world), "1", "{tunnel}");
            perform(runner, "crash\nstart\nadvance 25h").await;
            assert_eq!(on_standby(&runner.world), "1", "{tunnel}");
            perform(runner, "cluster green priority=2\ncrash\nstart\nadvance 1m").await;
            assert_eq!(on_standby(&runner.world), "0", "{tunnel}");
        });
    }
}

#[test]
fn the_check_says_what_equal_priorities_risk() {
    let lower = STANDBY.replace("=green", "=green priority=0");
    let one_tunnel = "cluster green\napply class.yaml web.yaml\nadvance 7m".to_owned();
    for (steps, warns) in
        [(STANDBY.to_owned(), true), (pair_with_record(), true), (lower, false), (one_tunnel, false)]
    {
        with_options("priority=1 failover=on", &format!("{steps}\nadvance 6m"), async |runner| {
            let (_, text) = checked(&runner.world).await;
            assert_eq!(text.contains("has the same priority, so an ordinary deploy"), warns, "{text}");
        });
    }
}
