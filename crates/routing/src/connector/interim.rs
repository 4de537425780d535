//! Plans the second Deployment that connects a new default tunnel while the usual one still serves the previous tunnel.
//!
//! Once the hosts have moved, the usual Deployment gets the new token. The interim one serves until that rollout has ended.

use kinds::names::{self, connector as key};
use serde_json::Value;

use super::availability::Pods;
use super::removal::removal;
use super::settings::{ConnectorSettings, Layout, Location, Replicas};
use super::step::{Removal, Target};

/// Returns whether a Deployment is the interim one.
#[must_use]
pub fn is_interim(deployment: &Value) -> bool {
    let labels = &deployment["metadata"]["labels"];
    labels[key::INTERIM_LABEL] == "true" && labels[key::CONNECTOR_LABEL] == key::DEPLOYMENT
}

fn usual(deployments: &[Value]) -> Option<&Value> {
    deployments.iter().find(|deployment| {
        deployment["metadata"]["labels"][key::CONNECTOR_LABEL] == key::DEPLOYMENT && !is_interim(deployment)
    })
}

/// Completes the settings with what the usual Deployment has and the flags do not say: its image, and its scale.
pub fn inherit(settings: &mut ConnectorSettings, deployments: &[Value]) {
    let Some(usual) = usual(deployments) else { return };
    if settings.image.is_none() {
        settings.image = usual["metadata"]["annotations"][names::CONNECTOR_IMAGE].as_str().map(str::to_owned);
    }
    let replicas = usual["spec"]["replicas"].as_u64().and_then(|count| u32::try_from(count).ok());
    if let (Replicas::External, Some(count)) = (settings.replicas, replicas) {
        settings.replicas = Replicas::Fixed(count);
    }
}

/// Plans the deletion of the interim Deployment once all Pods of the usual one are up to date, and available. The caller has
/// checked that the usual one is in sync with the default tunnel.
#[must_use]
pub fn obsolete(location: &Location, deployments: &[Value], pods: Pods) -> Option<Removal> {
    let interim = deployments.iter().find(|deployment| is_interim(deployment))?;
    let usual = usual(deployments)?;
    let count = |field: &str| usual["status"][field].as_u64().unwrap_or_default();
    let wanted = usual["spec"]["replicas"].as_u64().unwrap_or(1);
    let has_rolled_out = Some(count("observedGeneration")) >= usual["metadata"]["generation"].as_u64()
        && count("updatedReplicas") == count("replicas")
        && count("availableReplicas") >= wanted.min(1);
    if pods == Pods::Run && !has_rolled_out {
        return None;
    }
    let proof = "the usual Deployment now connects the default tunnel".to_owned();
    removal(&Layout::of(location).ok()?, (Target::Deployment, interim), proof)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_interim_deployment_stays_until_the_usual_one_has_rolled_out() {
        let is_obsolete = |observed: u64, updated: u64, available: u64| {
            let usual = json!({
                "metadata": { "generation": 2, "labels": { key::CONNECTOR_LABEL: key::DEPLOYMENT } },
                "spec": { "replicas": 2 },
                "status": { "observedGeneration": observed, "replicas": 2, "updatedReplicas": updated, "availableReplicas": available },
            });
            let labels = json!({ key::CONNECTOR_LABEL: key::DEPLOYMENT, key::INTERIM_LABEL: "true" });
            let interim = json!({ "metadata": { "name": "interim", "uid": "1", "resourceVersion": "1", "labels": labels } });
            let location = Location::Flags { namespace: "kflare-system".to_owned(), owner: None };
            obsolete(&location, &[interim, usual], Pods::Run).is_some()
        };
        assert!(!is_obsolete(1, 2, 2), "the status describes the Pods with the previous token");
        assert!(!is_obsolete(2, 1, 2), "one of them is left");
        assert!(!is_obsolete(2, 2, 0), "no new Pod is available");
        assert!(is_obsolete(2, 2, 2));
    }
}
