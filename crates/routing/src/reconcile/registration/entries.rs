//! Builds and writes the registry's entries for the routes in one tunnel or zone.

use std::collections::BTreeSet;

use model::registry::{Entry, Registry, RegistryRequest};

use crate::reconcile::observed::{Answers, RegistryStage};
use crate::reconcile::step::Flow;

/// Returns the entry by which the routes in a tunnel or zone manage an object.
pub(super) fn entry(registry: &Registry, parent_id: &str, object: u64, take_from: Option<&str>) -> Entry {
    let is_taken = registry.is_taken(object, take_from);
    Entry { object, holder: registry.routes_holder(parent_id), is_taken, is_route: true, ..Entry::default() }
}

/// Replaces the entries of a tunnel or zone, after which the caller runs again with the new registry. It makes no call if the
/// entries are the same, unless `needs_read` is set.
pub(super) fn register(
    answers: &Answers,
    cached: &Registry,
    parent_id: &str,
    entries: Vec<Entry>,
    needs_read: bool,
) -> Flow<()> {
    let holder = cached.routes_holder(parent_id);
    let listed = cached.own_entries().filter(|entry| entry.holder == holder);
    if !needs_read && listed.eq(BTreeSet::from_iter(&entries)) {
        return Ok(());
    }
    let request = RegistryRequest { add: entries, replace: vec![holder], ..RegistryRequest::fresh() };
    answers.registry(&cached.account, RegistryStage::Written, request).map(drop)
}
