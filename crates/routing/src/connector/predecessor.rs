//! Detects a running instance of STRRL's ingress controller, which kflare replaces.
//!
//! If both ran at the same time, they would overwrite each other's tunnel configuration.

use kinds::names::connector::{DEPLOYMENT, PREDECESSOR};
use serde_json::Value;

/// Returns the name of the first Deployment that runs STRRL's ingress controller.
#[must_use]
pub fn predecessor(deployments: &[Value]) -> Option<&str> {
    let running =
        deployments.iter().find(|deployment| has_replicas(deployment) && runs_predecessor(deployment));
    running.map(|deployment| deployment["metadata"]["name"].as_str().unwrap_or_default())
}

/// Returns the tunnel token on the connector's command line, where versions without a token Secret put it.
#[must_use]
pub fn inline_token(deployments: &[Value]) -> Option<&str> {
    let connector = deployments.iter().find(|deployment| deployment["metadata"]["name"] == DEPLOYMENT)?;
    let containers = connector["spec"]["template"]["spec"]["containers"].as_array()?;
    let lists = containers.iter().flat_map(|container| [&container["command"], &container["args"]]);
    let words = lists.filter_map(Value::as_array).flatten().filter_map(Value::as_str);
    let mut words = words.skip_while(|word| word.split('=').next() != Some("--token"));
    words.next()?.strip_prefix("--token=").or_else(|| words.next())
}

/// Returns whether the Deployment has desired replicas, or still has Pods after being scaled to zero.
fn has_replicas(deployment: &Value) -> bool {
    let wanted = deployment["spec"]["replicas"].as_u64().unwrap_or(1);
    wanted > 0 || deployment["status"]["replicas"].as_u64().is_some_and(|running| running > 0)
}

fn runs_predecessor(deployment: &Value) -> bool {
    let containers = deployment["spec"]["template"]["spec"]["containers"].as_array();
    containers.into_iter().flatten().any(|container| {
        let image = container["image"].as_str().unwrap_or_default();
        let image = image.split_once('@').map_or(image, |(name, _)| name);
        let repository = image.rsplit('/').next().unwrap_or(image);
        let repository = repository.split_once(':').map_or(repository, |(name, _)| name);
        let command = container["command"][0].as_str().unwrap_or_default();
        repository == PREDECESSOR || command.rsplit('/').next() == Some(PREDECESSOR)
    })
}
