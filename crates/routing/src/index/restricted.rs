//! Tells a restriction that a route gets while this process runs from one that it had at the start.
//!
//! A restart forgets the difference. That opens nothing, because only a rule that forwards in Cloudflare can stay open.

use kinds::Resource;
use model::Source;

use super::Index;
use crate::source::RouteSource;
use crate::source::restriction::{self, ADDED};
use crate::types::{Role, Watched};

impl Index {
    /// Notes in kflare's copy of a route that it has a restriction that it did not have at the start.
    pub(super) fn note_added_restriction(&self, from: &RouteSource, route: &mut Resource) {
        if from.route.role != Role::Route || restriction::keys(&route.metadata).is_empty() {
            return;
        }
        let is_added = match self.object(from.route.kind, &route.key()) {
            Some(before) => adds_restriction(&before, route),
            // A preview lists the manifests together with the routes that exist.
            None if self.is_preview() => {
                let is_new = !from.is_prepared(route, &self.settings.config.sources)
                    && (from.address)(route).is_none();
                is_new && !self.settings.is_partial
            }
            None => self.is_listed(from.route) && !self.may_inherit_rules(),
        };
        if is_added {
            route.metadata.annotations.insert(ADDED.to_owned(), String::new());
        }
    }

    /// Does the same for a preview, given the version of a route that a manifest replaces.
    pub(super) fn note_restriction_of_edit(&mut self, of: Watched, before: &Resource) {
        let Some(mut route) = self.object(of.kind, &before.key()) else { return };
        if adds_restriction(before, &route) {
            route.metadata.annotations.insert(ADDED.to_owned(), String::new());
            let store = self.watched.stores.entry(of.kind).or_default();
            store.delete(&route.key(), None);
            store.apply(of, route, Source::List, self.watched.changes, &self.settings.config.sources);
        }
    }

    /// Whether a new route may meet its own rules, as in a rebuilt cluster that gets its routes after kflare has started.
    fn may_inherit_rules(&self) -> bool {
        self.memory.served.is_empty()
            || self
                .memory
                .served
                .values()
                .any(|tunnel| tunnel.rules.at.is_none() || tunnel.rules.left.is_some())
    }
}

fn adds_restriction(before: &Resource, after: &Resource) -> bool {
    let (old, new) = (restriction::keys(&before.metadata), restriction::keys(&after.metadata));
    before.metadata.annotations.contains_key(ADDED) || new.iter().any(|key| !old.contains(key))
}
