//! Tests for a connector that admission policies or other controllers also write.

use std::time::Duration;

use model::limits::{CONNECTOR_POLL_INTERVAL, CONTESTED_MEMORY, CONTESTED_PAUSE_MAX};
use routing::connector::{ConnectorSettings, Contention, Decision, Replicas, Step, decide};
use serde_json::{Value, json};

use super::harness::{Cluster, of_tunnel, token};

const MIRRORED: &str = "mirror.example.com/cloudflared:1";

fn image_field() -> Value {
    let container = json!({ r#"k:{"name":"cloudflared"}"#: { ".": {}, "f:image": {} } });
    json!({ "f:spec": { "f:containers": container } })
}

/// Returns a connector whose image and replica count a policy rewrote during kflare's apply.
fn rewritten() -> Cluster {
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    let fields = json!({
        "f:metadata": { "f:annotations": { "f:kflare.dev/applied-hash": {} } },
        "f:spec": { "f:replicas": {}, "f:template": image_field() },
    });
    let deployment = cluster.deployment();
    deployment["metadata"]["managedFields"] =
        json!([{ "manager": "kflare", "operation": "Apply", "fieldsV1": fields }]);
    deployment["spec"]["replicas"] = json!(2);
    deployment["spec"]["template"]["spec"]["containers"][0]["image"] = json!(MIRRORED);
    cluster
}

#[test]
fn what_admission_made_of_an_apply_is_accepted_until_the_manifest_changes() {
    assert_eq!(rewritten().run(&of_tunnel("web"), &token("first")), "done\n");
    assert_eq!(
        rewritten().run(&ConnectorSettings { image: None, ..of_tunnel("web") }, &token("first")),
        "done\n"
    );
    let scaled = ConnectorSettings { replicas: Replicas::Fixed(3), ..of_tunnel("web") };
    assert!(rewritten().run(&scaled, &token("first")).contains("spec.replicas: 2 -> 3"));
    assert!(rewritten().run(&of_tunnel("web"), &token("second")).contains("apply Deployment"));
}

#[test]
fn a_field_that_another_manager_took_is_restored() {
    let mut cluster = rewritten();
    let entries = cluster.deployment()["metadata"]["managedFields"].as_array_mut().unwrap();
    entries[0]["fieldsV1"]["f:spec"].as_object_mut().unwrap().remove("f:template");
    entries
        .push(json!({ "manager": "kubectl-set", "fieldsV1": { "f:spec": { "f:template": image_field() } } }));
    let told = cluster.run(&of_tunnel("web"), &token("first"));
    assert!(told.contains(MIRRORED) && !told.contains("spec.replicas"), "{told}");
}

#[test]
fn values_taken_over_from_the_old_controller_are_not_mistaken_for_admission() {
    let mut cluster = rewritten();
    let entries = cluster.deployment()["metadata"]["managedFields"].as_array_mut().unwrap();
    entries[0]["fieldsV1"]["f:spec"].as_object_mut().unwrap().remove("f:replicas");
    entries.push(json!({
        "manager": "cloudflare-tunnel-ingress-controller", "operation": "Update",
        "fieldsV1": { "f:spec": { "f:replicas": {} } },
    }));
    let told = cluster.run(&of_tunnel("web"), &token("first"));
    assert!(told.starts_with("migrate") && told.contains("spec.replicas: 2 -> 1"), "{told}");
}

/// A connector whose replica count an autoscaler keeps raising.
struct Contested {
    cluster: Cluster,
    contention: Contention,
    warnings: Vec<String>,
}

impl Contested {
    fn new() -> Self {
        let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
        cluster.deployment()["metadata"]["managedFields"] = json!([
            { "manager": "scaler", "time": "2026-01-01T00:00:00Z", "fieldsV1": { "f:spec": { "f:replicas": {} } } },
            { "manager": "later", "time": "2026-01-02T00:00:00Z", "fieldsV1": { "f:spec": { "f:paused": {} } } },
        ]);
        Self { cluster, contention: Contention::default(), warnings: Vec::new() }
    }

    /// Lets the autoscaler write, then reconciles. Returns the number of applies.
    fn round(&mut self, now: Duration, text: &str) -> usize {
        self.cluster.deployment()["spec"]["replicas"] = json!(5);
        self.contention.advance(now);
        let mut applies = 0;
        while let Decision::Step(step) =
            decide(&of_tunnel("web"), &token(text), &self.cluster.standing, &self.contention)
        {
            self.cluster.take(&step);
            let Step::Apply(apply) = *step else { panic!("{step}") };
            self.warnings.extend(self.contention.applied(&apply).map(|event| event.note));
            applies += 1;
        }
        applies
    }
}

#[test]
fn a_contested_field_is_restored_less_and_less_often_with_one_warning() {
    let mut contested = Contested::new();
    let polls = (0..100).map(|poll| CONNECTOR_POLL_INTERVAL * poll);
    let restores: Vec<u64> =
        polls.filter(|now| contested.round(*now, "first") > 0).map(|now| now.as_secs()).collect();
    assert_eq!(restores, [0, 10, 20, 40, 80, 160, 320, 620, 920]);
    let [warning] = contested.warnings.as_slice() else { panic!("{:?}", contested.warnings) };
    assert!(warning.starts_with("field manager \"scaler\" keeps changing spec.replicas"), "{warning}");

    let later = Duration::from_secs(920) + CONTESTED_PAUSE_MAX + CONTESTED_MEMORY;
    assert_eq!(contested.round(later, "first") + contested.round(later, "first"), 2, "it is forgotten");
}

#[test]
fn the_backoff_delays_no_other_write() {
    let mut contested = Contested::new();
    let applies: Vec<usize> = (0..4).map(|_| contested.round(Duration::ZERO, "first")).collect();
    assert_eq!(applies, [1, 1, 1, 0]);
    contested.cluster.standing.budget = model::observed::Lookup::Missing;
    assert_eq!(contested.round(Duration::ZERO, "first"), 1, "the budget");
    contested.cluster.deployment()["spec"]["minReadySeconds"] = json!(1);
    assert_eq!(contested.round(Duration::ZERO, "first"), 1, "a manual edit of another field");
    assert_eq!(contested.round(Duration::ZERO, "second"), 2, "a new token");
}
