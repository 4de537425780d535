//! Decides which revision of kflare's defaults a connector's Pod template gets.
//!
//! Any change to a template restarts the Pods. A connector that STRRL's ingress controller or an earlier kflare created
//! therefore keeps its [`Revision`] until its Pods are replaced for another reason.

use kinds::json::as_items;
use kinds::names;
use serde_json::Value;

use super::customization::{container_fields, pod_fields};
use super::live::container_of;
use super::managers::{drift, is_only_ours};
use super::subset::is_empty;

/// The path of the Pod spec in a Deployment.
const POD: [&str; 3] = ["spec", "template", "spec"];

/// The annotation in which Kubernetes counts a Deployment's rollouts.
const ROLLOUT: &str = "deployment.kubernetes.io/revision";

/// Fields of a Pod spec that the API server sets again to these values if they are removed.
const SERVER_DEFAULTS: [(&str, &str); 2] =
    [("dnsPolicy", "\"ClusterFirst\""), ("terminationGracePeriodSeconds", "30")];

/// The set of defaults that a template has. Each includes the earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Revision {
    /// No security settings, and no probes for the default tunnel.
    Original,
    /// Passes Pod Security `restricted`, mounts no ServiceAccount token and has probes.
    Restricted,
    /// Turns path normalization off, and copes with blocked UDP, wildcard search domains and node drains.
    Current,
}

impl Revision {
    /// Returns the revision of a live Deployment.
    pub(super) fn of(live: &Value) -> Self {
        let recorded = live["spec"]["template"]["metadata"]["annotations"][names::TEMPLATE_REVISION].as_str();
        let earlier = [Self::Original, Self::Restricted];
        earlier.into_iter().find(|revision| revision.annotation() == recorded).unwrap_or(Self::Current)
    }

    /// Returns the value of the annotation that records this revision.
    pub(super) const fn annotation(self) -> Option<&'static str> {
        match self {
            Self::Original => None,
            Self::Restricted => Some("2"),
            Self::Current => Some("3"),
        }
    }
}

/// Returns whether the Pods of `live` keep running if `built` is applied.
pub(super) fn keeps_pods(built: &Value, live: &Value, container: &str) -> bool {
    let changes_field =
        drift(built, live).iter().any(|difference| difference.path.starts_with("spec.template"));
    !(changes_field || removes_field(built, live, container) || is_rejected(live) || has_new_rollout(live))
}

/// Returns whether the API server removes this field of the container once kflare stops applying it.
pub(super) fn owns_container_field(live: &Value, container: &str, field: &str) -> bool {
    !is_empty(&container_of(live, container)[field])
        && is_only_ours(live, &[&POD[..], &["containers", container, field]].concat())
}

fn removes_field(built: &Value, live: &Value, container: &str) -> bool {
    let (built_pod, live_pod) = (&built["spec"]["template"]["spec"], &live["spec"]["template"]["spec"]);
    let is_removed_from_pod = |field: &str| {
        let value = &live_pod[field];
        built_pod[field].is_null()
            && !is_empty(value)
            && !SERVER_DEFAULTS.contains(&(field, &value.to_string()))
            && is_only_ours(live, &[&POD[..], &[field]].concat())
    };
    let is_removed_from_container = |field: &str| {
        container_of(built, container)[field].is_null() && owns_container_field(live, container, field)
    };
    pod_fields().any(is_removed_from_pod) || container_fields().any(is_removed_from_container)
}

/// Returns whether the API server rejects all Pods, as Pod Security does with [`Revision::Original`].
fn is_rejected(live: &Value) -> bool {
    let mut conditions = as_items(&live["status"]["conditions"]).iter();
    is_empty(&live["status"]["replicas"])
        && conditions.any(|condition| condition["type"] == "ReplicaFailure" && condition["status"] == "True")
}

/// Returns the number of the Deployment's latest rollout.
pub(super) fn rollout(live: &Value) -> Option<&str> {
    live["metadata"]["annotations"][ROLLOUT].as_str()
}

/// Returns whether a rollout has begun since kflare first kept the revision, as after `kubectl rollout restart`.
fn has_new_rollout(live: &Value) -> bool {
    let kept = live["metadata"]["annotations"][names::KEPT_ROLLOUT].as_str();
    kept.zip(rollout(live)).is_some_and(|(kept, latest)| kept != latest)
}
