//! Decides when to warn that a connector has no available Pod, so that no request reaches the cluster.

use std::time::Duration;

use model::limits::CONNECTOR_UNAVAILABLE_AFTER;
use serde_json::Value;

use super::decide::name_of;
use super::live::LiveObjects;
use super::settings::Location;

/// The conditions that explain missing Pods, most specific first, each with the status that reports a problem.
const CONDITIONS: [(&str, &str); 3] =
    [("ReplicaFailure", "True"), ("Progressing", "False"), ("Available", "False")];

/// Whether the cluster runs Pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pods {
    /// A Pod serves traffic once it is available.
    Run,
    /// The cluster is the sandbox, where Pods stay Pending. A Pod counts as available as soon as it exists.
    Simulated,
}

/// How long one connector has had no available Pod. Times are measured from any fixed start.
#[derive(Clone, Copy, Debug, Default)]
pub struct Availability {
    is_read: bool,
    down_since: Option<Duration>,
}

impl Availability {
    /// Whether the connector had an available Pod when it was last read. `None` if it has never been read.
    #[must_use]
    pub fn is_available(&self) -> Option<bool> {
        self.is_read.then_some(self.down_since.is_none())
    }

    /// Records the connector's state at `now`, and returns the text of the Warning if one is due.
    ///
    /// `blocked` is the reason why kflare could not write the connector, if there is one.
    pub fn observe(
        &mut self,
        location: &Location,
        live: &LiveObjects,
        pods: Pods,
        blocked: Option<&str>,
        now: Duration,
    ) -> Option<String> {
        let key = location.deployment();
        let deployments: Vec<&Value> =
            live.deployments.found()?.iter().filter(|deployment| location.is_connector(deployment)).collect();
        self.is_read = true;
        let count = if pods == Pods::Run { "availableReplicas" } else { "replicas" };
        if deployments.iter().any(|one| one["status"][count].as_u64().is_some_and(|count| count > 0)) {
            self.down_since = None;
            return None;
        }
        if now < *self.down_since.get_or_insert(now) + CONNECTOR_UNAVAILABLE_AFTER {
            return None;
        }
        let (name, why) = match deployments.first() {
            Some(deployment) => (name_of(deployment).unwrap_or_default(), cause(deployment)),
            None => (key.name.as_str(), blocked.unwrap_or("it does not exist").to_owned()),
        };
        let namespace = &key.namespace;
        Some(format!(
            "no request reaches the cluster, because cloudflared's Deployment {namespace}/{name} has no available Pod: {why}"
        ))
    }
}

/// Returns the Deployment's own explanation.
pub fn cause(deployment: &Value) -> String {
    if deployment["spec"]["replicas"] == 0 {
        return "it is scaled to 0; raise --cloudflared-replica-count or the autoscaler's minimum".to_owned();
    }
    let conditions = deployment["status"]["conditions"].as_array().map(Vec::as_slice).unwrap_or_default();
    let found = CONDITIONS.iter().find_map(|(kind, status)| {
        conditions.iter().find(|condition| condition["type"] == *kind && condition["status"] == *status)
    });
    let advice = "check the Events and logs of its Pods";
    let Some(condition) = found else { return advice.to_owned() };
    let text = |field: &str| condition[field].as_str().unwrap_or_default().trim_end_matches('.');
    let quoted = format!("{}: {}", text("reason"), text("message"));
    // After a ReplicaFailure there is no Pod to look at.
    if condition["type"] == "ReplicaFailure" { quoted } else { format!("{quoted}; {advice}") }
}
