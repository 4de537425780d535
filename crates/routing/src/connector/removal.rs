//! Plans the deletion of a cloudflared connector that is no longer needed.
//!
//! An object is deleted only if it has kflare's label with this tunnel's ID and has not changed since it was read. The
//! caller decides whether the connector is still needed.

use kinds::Key;
use serde_json::Value;

use super::decide::{Decision, known, name_of};
use super::hold::Hold;
use super::live::{LiveObjects, is_terminating, resource_version};
use super::settings::{Layout, Location};
use super::step::{Removal, Step, Target};

/// Returns the next action that removes the connector. The Deployment is deleted first, because its Pods use the
/// Secret. `class` names the kind that references Tunnels.
#[must_use]
pub fn remove(location: &Location, standing: &LiveObjects, class: &str) -> Decision {
    let next = || -> Result<Option<Removal>, Hold> {
        let layout = Layout::of(location)?;
        known(&standing.deployments, "the connector's Deployment")?;
        known(&standing.budget, "the connector's PodDisruptionBudget")?;
        known(&standing.secret, "the connector's Secret")?;
        let ours =
            objects(&layout, standing).find(|(_, object)| layout.owns(object) && !is_terminating(object));
        let (label, id) = &layout.proof;
        let proof = format!("neither its Tunnel nor an {class} asks for it, and its label {label} is {id}");
        Ok(ours.and_then(|found| removal(&layout, found, proof)))
    };
    decision(next())
}

/// Returns the action that stops a connector for now. Only its Deployment is deleted, which an autoscaler cannot undo.
#[must_use]
pub fn stop(location: &Location, standing: &LiveObjects) -> Decision {
    let next = || -> Result<Option<Removal>, Hold> {
        let layout = Layout::of(location)?;
        known(&standing.deployments, "the connector's Deployment")?;
        let mut deployments = standing.deployments.found().into_iter().flatten();
        let ours = deployments.find(|it| location.is_connector(it) && layout.owns(it) && !is_terminating(it));
        let proof =
            "another cluster serves the tunnel, and this one has no route with a backend in it".to_owned();
        Ok(ours.and_then(|found| removal(&layout, (Target::Deployment, found), proof)))
    };
    decision(next())
}

fn decision(next: Result<Option<Removal>, Hold>) -> Decision {
    match next {
        Ok(Some(removal)) => Decision::Step(Box::new(Step::Remove(removal))),
        Ok(None) => Decision::Done,
        Err(hold) => Decision::Hold(hold),
    }
}

/// Plans the delete of an object left over from the Tunnel's previous Cloudflare tunnel. Such a connector cannot be
/// updated: its Pods have the wrong token and its selector is immutable.
pub(super) fn former(layout: &Layout, standing: &LiveObjects) -> Option<Removal> {
    let found = objects(layout, standing)
        .find(|(_, object)| layout.is_from_previous_tunnel(object) && !is_terminating(object))?;
    let former = found.1["metadata"]["labels"][layout.proof.0].as_str().unwrap_or_default();
    let proof = format!("the Tunnel that manages it now uses tunnel {} instead of {former}", layout.proof.1);
    removal(layout, found, proof)
}

/// Returns the live objects that have the connector's names, in deletion order.
fn objects<'s>(layout: &'s Layout, standing: &'s LiveObjects) -> impl Iterator<Item = (Target, &'s Value)> {
    let deployments = standing.deployments.found().into_iter().flatten();
    let named = |object: &&Value| name_of(object) == Some(layout.deployment.as_str());
    let deployment = deployments.filter(named).map(|object| (Target::Deployment, object));
    let budget = standing.budget.found().map(|object| (Target::Budget, object));
    let secret = standing.secret.found().map(|secret| (Target::Secret, &secret.object));
    deployment.chain(budget).chain(secret)
}

/// Builds a delete with UID and `resourceVersion` preconditions. Returns `None` if either is missing, because the
/// delete could then hit a newer object.
pub(super) fn removal(layout: &Layout, (target, object): (Target, &Value), proof: String) -> Option<Removal> {
    Some(Removal {
        target,
        key: Key::new(layout.namespace.clone(), name_of(object)?),
        uid: object["metadata"]["uid"].as_str()?.to_owned(),
        resource_version: resource_version(object)?.to_owned(),
        proof,
    })
}
