//! Looks up which resources claim a Cloudflare object, and which claim none.

use std::collections::{BTreeMap, BTreeSet};

use kinds::{Key, Kind};
use model::{Claim, Labelled, MemberId};

use super::Cache;
use super::row::Row;

impl Cache {
    /// Returns the resources of a kind that claim no object and are not being deleted.
    pub fn unclaiming(&self, kind: &str) -> impl Iterator<Item = &Key> + use<'_> {
        let rows = self.stores.get(kind).into_iter().flat_map(|store| &store.rows);
        rows.filter(|(_, row)| row.seen.claim.is_none() && !row.going).map(|(key, _)| key)
    }

    /// Returns the resources that claim each of these external IDs. Claims of a resource whose parent is deleted are
    /// ignored.
    #[must_use]
    pub fn claims<'i>(
        &self,
        kind: &'static str,
        ids: impl IntoIterator<Item = &'i str>,
    ) -> BTreeMap<String, Vec<Claim>> {
        let Some(store) = self.stores.get(kind) else { return BTreeMap::new() };
        let claim = |id: &str, key: &Key| {
            let row = store.rows.get(key).filter(|row| self.parents_exist(store.kind, row))?;
            let member = MemberId { kind, key: key.clone() };
            let label = Labelled::of(row.seen.claim.as_deref().filter(|_| row.is_labelled), id);
            let recorded = row.recorded.as_deref() == Some(id);
            Some(Claim {
                member,
                recorded,
                managed: recorded && row.has_managed,
                label,
                created: row.created,
            })
        };
        let of_id = |id: &'i str| {
            let first = (std::sync::Arc::from(id), Key::default());
            let claims = store.claims.range(first..).take_while(|(claimed, _)| **claimed == *id);
            let claims: Vec<Claim> = claims.filter_map(|(_, key)| claim(id, key)).collect();
            (!claims.is_empty()).then(|| (id.to_owned(), claims))
        };
        ids.into_iter().filter_map(of_id).collect()
    }

    /// Returns the IDs of the Cloudflare objects that resources of this kind represent.
    #[must_use]
    pub fn external_ids(&self, kind: &str) -> BTreeSet<&str> {
        let rows = self.stores.get(kind).into_iter().flat_map(|store| store.rows.values());
        rows.filter_map(|row| row.external.as_deref()).collect()
    }

    fn parents_exist(&self, kind: &Kind, row: &Row) -> bool {
        let Some(parent) = kind.parent() else { return true };
        let named = row.seen.references.iter().find(|(kind, _)| *kind == parent.kind);
        // If the parent's kind has not been listed yet, assume that the parent exists.
        named.is_none_or(|(kind, key)| {
            self.stores.get(kind).is_none_or(|store| !store.synced || store.rows.contains_key(key))
        })
    }
}
