//! Tests what `kflare status` and `kflare check` say about a pair of clusters.

use plan::trace::State;

use super::*;
use crate::commands::check::tests::checked;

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
    let steps = format!("apply ../pair/admin.yaml\nsettle\n{STANDBY}\n{LOST}");
    assert_trace(&steps, "web.example.com", State::Broken, "delete tunnel \"edge\" in the dashboard");
}

#[test]
fn the_host_of_a_dns_record_has_the_verdict_of_the_tunnel_that_it_points_at() {
    let install = |name: &str| {
        format!(
            "apply ../pair/{name}.yaml ../pair/record.yaml\nannotate zone/example-com kflare.dev/adoption-policy=adopt\n\
             advance 1m\ncf connect tunnel {name}\nadvance 2m"
        )
    };
    let pair = format!("{}\ncluster green tunnel=unused\n{}", install("blue"), install("green"));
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
