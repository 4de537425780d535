//! Builds and writes the registry's entries for the routes in one tunnel or zone.

use std::collections::BTreeSet;

use crate::registry::{Entry, Registry, Request};
use crate::routing::reconcile::observed::{Answers, RegistryStage};
use crate::routing::reconcile::step::Flow;

/// Returns the [`Entry::holder`] of the routes in the tunnel or zone with this ID.
pub(super) fn holder(registry: &Registry, parent_id: &str) -> u64 {
    registry.hash(&["routes", parent_id])
}

/// Returns the [`Entry::object`] that a resource of this kind would register for the same object.
pub(super) fn object(registry: &Registry, kind: &str, id: &str) -> u64 {
    kinds::kind(kind).map_or(0, |kind| registry.object(kind, "", id))
}

/// Returns the entry by which the routes in a tunnel or zone manage an object.
pub(super) fn entry(registry: &Registry, parent_id: &str, object: u64, take_from: Option<&str>) -> Entry {
    let is_taken = registry.is_taken(object, take_from);
    Entry { object, holder: holder(registry, parent_id), is_taken, is_route: true, ..Entry::default() }
}

/// Replaces the entries of a tunnel or zone, and returns the registry after that. It makes no call if the entries are the
/// same, unless `needs_read` is set.
pub(super) fn register<'a>(
    answers: &'a Answers,
    cached: &'a Registry,
    parent_id: &str,
    entries: Vec<Entry>,
    needs_read: bool,
) -> Flow<&'a Registry> {
    let holder = holder(cached, parent_id);
    let listed = cached.own_entries().filter(|entry| entry.holder == holder);
    if !needs_read && listed.eq(BTreeSet::from_iter(&entries)) {
        return Ok(cached);
    }
    let request = Request { add: entries, replace: Some(holder), ..Request::fresh() };
    answers.registry(&cached.account, RegistryStage::Written, request)
}
