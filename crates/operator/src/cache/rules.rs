//! Answers the cache's questions about rules: their phase, and the lists that their expressions use.

use model::MemberId;

use super::row::Row;
use super::{Cache, Change};

impl Cache {
    /// Returns the phase of a rule, or `None` for any other object.
    #[must_use]
    pub fn phase(&self, member: &MemberId) -> Option<&'static str> {
        self.stores.get(member.kind)?.rows.get(&member.key)?.phase
    }

    /// Returns the objects that a change may unblock: the rules that wait for a list or its first items, or the
    /// lists that Cloudflare refuses to delete while a rule uses them.
    pub(crate) fn waiting_on_lists(&self, change: &Change) -> Vec<MemberId> {
        let Some(kind) = kinds::kind(change.member.kind) else { return Vec::new() };
        let (is_list, is_rule) = (kind.list_name.is_some(), kind.traits().uses_lists);
        match (&change.before, &change.after) {
            (before, Some(after)) if is_list && before.as_ref() != Some(after) => {
                // A rule whose edit has just been rejected is still Ready until its reconcile ends.
                let is_new = before.as_ref().is_none_or(|before| {
                    before.claim != after.claim || before.lacks_first_items != after.lacks_first_items
                });
                self.select(false, |row| (is_new || !row.ready) && shares(row, &after.lists))
            }
            (Some(before), None) if before.lacks_first_items => {
                self.select(false, |row| shares(row, &before.lists))
            }
            (Some(before), None) if is_rule => {
                self.select(true, |row| row.going && shares(row, &before.lists))
            }
            // An edit has reached Cloudflare. The lists that the rule used before it are no longer known.
            (Some(before), Some(after))
                if is_rule && after.ready_generation > before.ready_generation.max(Some(1)) =>
            {
                self.select(true, |row| row.going && !shares(row, &after.lists))
            }
            _ => Vec::new(),
        }
    }

    /// Returns the list resources that have one of these names in Cloudflare.
    pub(crate) fn lists_named(&self, names: &[String]) -> Vec<MemberId> {
        self.select(true, |row| shares(row, names))
    }

    /// Whether a list resource with one of these names lacks its first items.
    pub(crate) fn has_unfilled_list(&self, names: &[String]) -> bool {
        !self.select(true, |row| row.seen.lacks_first_items && shares(row, names)).is_empty()
    }

    /// Returns the lists, or else the rules, that match.
    fn select(&self, lists: bool, matches: impl Fn(&Row) -> bool) -> Vec<MemberId> {
        let stores = self.stores.values();
        stores
            .filter(
                |store| {
                    if lists { store.kind.list_name.is_some() } else { store.kind.traits().uses_lists }
                },
            )
            .flat_map(|store| store.rows.iter().map(|(key, row)| (store.kind, key, row)))
            .filter(|(.., row)| matches(row))
            .map(|(kind, key, _)| MemberId::new(kind, key.clone()))
            .collect()
    }
}

fn shares(row: &Row, lists: &[String]) -> bool {
    row.seen.lists.iter().any(|list| lists.contains(list))
}
