//! Keeps what the trace needs of each EndpointSlice: its Service, its ports and whether an endpoint serves.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use trace::Slice;

/// The EndpointSlices of the watched namespaces.
#[derive(Debug, Default)]
pub(crate) struct Endpoints {
    /// By their own name, each with that of its Service.
    slices: BTreeMap<Key, (Key, Slice)>,
    /// Whether they are complete.
    is_listed: bool,
    /// Why they cannot be read.
    pub(crate) unread: Option<String>,
    /// Counts the changes that a trace can see. Most updates of a slice are none.
    pub(super) changes: u64,
}

impl Endpoints {
    /// Takes a slice with its Service, or its deletion.
    pub(crate) fn take(&mut self, key: Key, mut found: Option<(Key, Slice)>) {
        if let Some((_, slice)) = &mut found {
            let serves = slice.endpoints.iter().map(|(_, serves)| *serves).max();
            slice.endpoints = Vec::from_iter(serves.map(|serves| (String::new(), serves)));
        }
        self.changes += u64::from(self.slices.get(&key) != found.as_ref());
        match found {
            Some(found) => self.slices.insert(key, found),
            None => self.slices.remove(&key),
        };
    }

    /// Completes a list, which has these slices.
    pub(crate) fn listed(&mut self, held: &BTreeSet<Key>) {
        self.slices.retain(|key, _| held.contains(key));
        (self.is_listed, self.unread, self.changes) = (true, None, self.changes + 1);
    }

    /// Makes them unknown until the next list.
    pub(crate) fn forget(&mut self, why: Option<String>) {
        *self = Self { unread: why, changes: self.changes + 1, ..Self::default() };
    }

    /// Whether the first list has neither arrived nor failed.
    pub(super) const fn is_pending(&self) -> bool {
        !self.is_listed && self.unread.is_none()
    }

    /// Returns the slices of each Service.
    pub(super) fn by_service(&self) -> BTreeMap<Key, Vec<Slice>> {
        let mut all: BTreeMap<Key, Vec<Slice>> = BTreeMap::new();
        if self.is_listed {
            for (service, slice) in self.slices.values() {
                all.entry(service.clone()).or_insert_with(|| Vec::with_capacity(1)).push(slice.clone());
            }
        }
        all
    }
}
