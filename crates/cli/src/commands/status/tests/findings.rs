//! Tests the findings that the operator stores in its Events.

use std::time::Duration;

use kinds::Reason;
use model::finding::{Finding, Impact};
use sandbox::fault::{Fault, Target};

use super::*;

/// Returns the reason, the note and the finding of each Warning about a route.
fn warnings(world: &World) -> Vec<(Reason, String, Finding)> {
    let mut events = world.kubernetes.list("Event");
    events.retain(|event| {
        event["type"] == "Warning"
            && ["Ingress", "HTTPRoute"].iter().any(|kind| event["involvedObject"]["kind"] == *kind)
    });
    let read = |event: serde_json::Value| {
        let finding =
            event["metadata"]["annotations"][names::FINDING].as_str().and_then(Finding::from_annotation);
        let reason = Reason::named(event["reason"].as_str().unwrap()).unwrap();
        (reason, event["message"].as_str().unwrap().to_owned(), finding.unwrap())
    };
    events.into_iter().map(read).collect()
}

#[test]
fn a_failed_sync_names_only_the_host_that_was_added() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        apply(world, &ingress("old", "origin", 80));
        world.start();
        world.settle().await;
        world.cloudflare.faults().arm(Fault::InternalError, Target::default(), 0, u32::MAX);
        let mut rules =
            world.kubernetes.get("Ingress", Some("default"), "old").unwrap()["spec"]["rules"].clone();
        let added = json!({ "host": "new.example.com", "http": rules[0]["http"] });
        rules.as_array_mut().unwrap().push(added);
        world
            .kubernetes
            .patch("Ingress", Some("default"), "old", json!({ "spec": { "rules": rules } }))
            .unwrap();
        world.advance(Duration::from_mins(1)).await;
        let mut failures = warnings(world);
        failures.retain(|(reason, ..)| *reason == Reason::CloudflareSyncFailed);
        assert!(!failures.is_empty());
        for (_, note, finding) in failures {
            assert_eq!(
                (finding.impact, finding.unserved),
                (Impact::Unapplied, vec!["new.example.com".to_owned()]),
                "{note}"
            );
            assert!(note.starts_with("no request arrives yet for host \"new.example.com\": "), "{note}");
        }
    });
}
