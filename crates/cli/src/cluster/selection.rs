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
    match flags.get(LEASE).and_then(|values| values.first()) {
        Some(name) if !name.trim().is_empty() => name.trim().to_owned(),
        _ => names::LEASE.to_owned(),
    }
}

fn lease_of(deployment: &Deployment) -> String {
    lease_in(&Environment::plain(deployment).flags(deployment).unwrap_or_default())
}

pub(super) fn selecting_flags(deployment: &Deployment) -> String {
    let (namespace, lease) = (key(deployment).namespace, lease_of(deployment));
    if lease == names::LEASE {
        format!("--namespace {namespace}")
    } else {
        format!("--namespace {namespace} --leader-election-id {lease}")
    }
}

/// Operators in one namespace differ in their Lease.
pub(super) fn select(
    mut found: Vec<Deployment>,
    given: &Values,
    is_exact: bool,
) -> anyhow::Result<Option<Deployment>> {
    let wanted = lease_in(given);
    if is_exact || wanted != names::LEASE || found.iter().any(|operator| lease_of(operator) == wanted) {
        found.retain(|operator| lease_of(operator) == wanted);
    }
    if found.len() > 1 {
        let choices = Vec::from_iter(found.iter().map(selecting_flags)).join(", or ");
        bail!("the cluster has several operators: select one with {choices}");
    }
    Ok(found.pop())
}
