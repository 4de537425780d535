//! Resolves references to Services and Secrets, which need a ReferenceGrant to leave their namespace.

use kinds::json::as_items;
use kinds::names::gateway::GROUP;
use kinds::{Key, Resource};
use serde_json::Value;

use super::conditions::Problem;
use super::objects::{REFERENCE_GRANT, text};
use crate::source::Topology;
use crate::types::Watched;

/// The object that a reference names, if it is of this core kind.
pub(super) fn target(from: &Resource, reference: &Value, kind: &str) -> Option<Key> {
    (text(reference, "group", "").is_empty() && text(reference, "kind", kind) == kind).then(|| {
        Key::new(text(reference, "namespace", &from.metadata.namespace), text(reference, "name", ""))
    })
}

/// The objects of a core kind that grants open to an object. An empty name stands for all in the namespace.
pub(super) fn granted(
    (of, from): (Watched, &Resource),
    kind: &str,
    topology: &Topology,
) -> impl Iterator<Item = Key> {
    let is_from = move |one: &Value| {
        one["group"] == GROUP && one["kind"] == of.kind && one["namespace"] == *from.metadata.namespace
    };
    let grants = topology
        .all(REFERENCE_GRANT)
        .filter(move |grant| !grant.is_deleting() && as_items(&grant.spec["from"]).iter().any(is_from));
    grants.flat_map(move |grant| {
        let to =
            as_items(&grant.spec["to"]).iter().filter(move |one| one["group"] == "" && one["kind"] == kind);
        to.map(|one| Key::new(&grant.metadata.namespace, text(one, "name", "")))
    })
}

/// Fails unless an object may reference `to`.
pub(super) fn check(
    (of, from): (Watched, &Resource),
    kind: &str,
    to: &Key,
    topology: &Topology,
) -> Result<(), Problem> {
    let opens = |key: Key| key.namespace == to.namespace && (key.name.is_empty() || key.name == to.name);
    if to.namespace == from.metadata.namespace || granted((of, from), kind, topology).any(opens) {
        return Ok(());
    }
    let fix = match topology.scope.excludes(&to.namespace) {
        true => "add that namespace to --watch-namespaces".to_owned(),
        false => format!(
            "create a ReferenceGrant there for {} of namespace {}",
            of.plural, from.metadata.namespace
        ),
    };
    Err(Problem("RefNotPermitted", format!("{kind} {to} is in another namespace; {fix}")))
}
