//! Selects the operator that a command is about, if the cluster has several.

use anyhow::bail;
use k8s_openapi::api::apps::v1::Deployment;
use kinds::names;

use super::deployment::{Environment, key};
use crate::flags::Values;

// The IDs of flags in clap.
/// The ID in clap of the flag that names the Lease.
pub(super) const LEASE: &str = "leader_election_id";

fn lease_in(flags: &Values) -> String {
    let name = flags.get(LEASE).and_then(|it| it.first()).map(|it| it.trim());
    name.filter(|it| !it.is_empty()).unwrap_or(names::LEASE).to_owned()
}

fn lease_of(deployment: &Deployment) -> String {
    lease_in(&Environment::plain(deployment).flags(deployment).unwrap_or_default())
}

pub(super) fn selecting_flags(deployment: &Deployment) -> String {
    let lease = Some(lease_of(deployment))
        .filter(|it| it != names::LEASE)
        .map(|it| format!(" --leader-election-id {it}"));
    format!("--namespace {}{}", key(deployment).namespace, lease.unwrap_or_default())
}

/// Operators in one namespace differ in their Lease.
pub(super) fn select(
    mut found: Vec<Deployment>,
    given: &Values,
    is_exact: bool,
) -> anyhow::Result<Option<Deployment>> {
    let wanted = lease_in(given);
    if is_exact || wanted != names::LEASE || found.iter().any(|it| lease_of(it) == wanted) {
        found.retain(|it| lease_of(it) == wanted);
    }
    if found.len() > 1 {
        let choices = Vec::from_iter(found.iter().map(selecting_flags)).join(", or ");
        bail!("the cluster has several operators: select one with {choices}");
    }
    Ok(found.pop())
}
