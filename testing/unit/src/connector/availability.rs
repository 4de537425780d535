//! Tests for the Warning about a connector without an available Pod.

use std::time::Duration;

use expect_test::expect;
use routing::connector::{Availability, Pods};
use serde_json::{Value, json};

use super::harness::{Cluster, flags, of_tunnel};

fn with_status(status: Value) -> Cluster {
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    cluster.deployment()["status"] = status;
    cluster
}

/// Returns the Warning after the connector has been in this state for two minutes.
fn warning(cluster: &Cluster, pods: Pods) -> Option<String> {
    let (mut availability, location) = (Availability::default(), of_tunnel("web").location);
    let blocked = Some("cannot write the connector's Deployment: denied");
    let mut at = |seconds| {
        availability.observe(&location, &cluster.standing, pods, blocked, Duration::from_secs(seconds))
    };
    assert_eq!((at(5), at(124)), (None, None));
    at(125)
}

#[test]
fn the_warning_quotes_the_most_specific_cause() {
    let condition = |kind: &str, status: &str, reason: &str, message: &str| json!({ "type": kind, "status": status, "reason": reason, "message": message });
    let unavailable =
        condition("Available", "False", "MinimumReplicasUnavailable", "No minimum availability.");
    let stalled = condition("Progressing", "False", "ProgressDeadlineExceeded", "It has timed out.");
    let failed = condition("ReplicaFailure", "True", "FailedCreate", "pods are forbidden: exceeded quota");
    let mut scaled_down = with_status(json!({}));
    scaled_down.deployment()["spec"]["replicas"] = json!(0);
    let told = [
        with_status(json!({ "conditions": [unavailable, stalled, failed] })),
        with_status(json!({ "conditions": [unavailable, stalled] })),
        with_status(json!({ "conditions": [unavailable] })),
        with_status(json!({})),
        scaled_down,
        Cluster::empty(),
    ]
    .map(|mut cluster| {
        if cluster.standing.deployments == model::observed::Lookup::Missing {
            cluster.standing.deployments = model::observed::Lookup::Found(Vec::new());
        }
        warning(&cluster, Pods::Run).unwrap() + "\n"
    });
    expect![[r#"
        no request reaches the cluster, because cloudflared's Deployment apps/web-cloudflared has no available Pod: FailedCreate: pods are forbidden: exceeded quota
        no request reaches the cluster, because cloudflared's Deployment apps/web-cloudflared has no available Pod: ProgressDeadlineExceeded: It has timed out; check the Events and logs of its Pods
        no request reaches the cluster, because cloudflared's Deployment apps/web-cloudflared has no available Pod: MinimumReplicasUnavailable: No minimum availability; check the Events and logs of its Pods
        no request reaches the cluster, because cloudflared's Deployment apps/web-cloudflared has no available Pod: check the Events and logs of its Pods
        no request reaches the cluster, because cloudflared's Deployment apps/web-cloudflared has no available Pod: it is scaled to 0; raise --cloudflared-replica-count or the autoscaler's minimum
        no request reaches the cluster, because cloudflared's Deployment apps/web-cloudflared has no available Pod: cannot write the connector's Deployment: denied
    "#]].assert_eq(&told.concat());
}

#[test]
fn one_available_pod_ends_the_warning_and_restarts_the_two_minutes() {
    let (down, up) = (with_status(json!({ "replicas": 4 })), with_status(json!({ "availableReplicas": 1 })));
    let (mut availability, location) = (Availability::default(), of_tunnel("web").location);
    let warns = [(&down, 0), (&down, 120), (&up, 130), (&down, 140), (&down, 259), (&down, 260)].map(
        |(cluster, seconds)| {
            let now = Duration::from_secs(seconds);
            availability.observe(&location, &cluster.standing, Pods::Run, None, now).is_some()
        },
    );
    assert_eq!(warns, [false, true, false, false, false, true]);
}

#[test]
fn in_the_sandbox_a_pod_that_exists_is_enough() {
    assert_eq!(warning(&with_status(json!({ "replicas": 1 })), Pods::Simulated), None);
    assert!(warning(&with_status(json!({})), Pods::Simulated).is_some());
}

#[test]
fn other_deployments_in_the_namespace_do_not_count() {
    let mut cluster = Cluster::is_in_sync(&flags());
    let model::observed::Lookup::Found(all) = &mut cluster.standing.deployments else {
        panic!("no Deployment")
    };
    all.insert(0, json!({ "metadata": { "name": "kflare" }, "status": { "availableReplicas": 1 } }));
    let mut availability = Availability::default();
    let mut at = |now| availability.observe(&flags().location, &cluster.standing, Pods::Run, None, now);
    assert_eq!(at(Duration::ZERO), None);
    assert!(at(Duration::from_secs(120)).unwrap().contains("ctic-system/controlled-cloudflared-connector"));
}
