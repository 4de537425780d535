//! Plants faults next to the deletions that the checkers accept, and tests that they are still detected.

use serde_json::json;

use super::exemption_tests::{failing, in_account, resource, zone};
use super::tests::after;
use super::{backoff, deletions};
use crate::simulation::history::History;
use crate::simulation::replacement;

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
