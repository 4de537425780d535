//! Hands out what the cache has derived from each resource, mostly to `trace`.

use std::sync::Arc;

use kinds::names::routing::APPLICATION_KIND;
use model::MemberId;
use trace::ResourceFacts;

use super::{Cache, Change};

impl Cache {
    /// Returns the facts of all resources that are on a host's way.
    pub(crate) fn facts(&self) -> Vec<Arc<ResourceFacts>> {
        self.stores
            .values()
            .flat_map(|store| store.rows.values())
            .filter_map(|row| row.facts.clone())
            .collect()
    }

    /// Returns a value that changes whenever a resource does.
    pub(crate) const fn revision(&self) -> (u64, usize) {
        (self.changes, self.objects)
    }

    pub(super) fn facts_of(&self, member: &MemberId) -> Option<&ResourceFacts> {
        self.stores.get(member.kind)?.rows.get(&member.key)?.facts.as_deref()
    }

    /// Whether a resource is the application of a login, or its bypass.
    pub(crate) fn is_login(&self, member: &MemberId) -> bool {
        self.stores
            .get(member.kind)
            .and_then(|store| store.rows.get(&member.key))
            .is_some_and(|row| row.is_login)
    }

    /// Returns the number of JSON objects in a resource's spec.
    pub(crate) fn weight(&self, member: &MemberId) -> usize {
        self.stores.get(member.kind).and_then(|store| store.rows.get(&member.key)).map_or(0, |row| row.weight)
    }

    /// Returns the applications that a change may open to strangers, or close to them.
    pub(crate) fn affected_logins(&self, change: &Change) -> Vec<MemberId> {
        let (before, after) = (change.former_facts.as_deref(), self.facts_of(&change.member));
        if !ResourceFacts::may_affect_logins(before, after) {
            return Vec::new();
        }
        let is_affected =
            |id: &MemberId| self.facts_of(id).is_some_and(|facts| facts.is_login_affected(before, after));
        self.all(APPLICATION_KIND).filter(is_affected).collect()
    }
}
