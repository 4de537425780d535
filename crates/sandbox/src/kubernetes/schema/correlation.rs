//! Pairs each value in an updated custom resource with its old value, for transition rules and validation ratcheting.
//!
//! With ratcheting (enabled since Kubernetes 1.33), a validation error is ignored if the invalid value did not change.

use std::collections::BTreeMap;

use serde_json::Value;

use super::node::{ListType, Node};
use super::uniqueness::keys_of;

/// A new value and the old one it belongs to.
#[derive(Clone, Copy)]
pub(super) struct Twins<'v> {
    new: &'v Value,
    old: &'v Value,
}

impl<'v> Twins<'v> {
    /// The whole objects of an update.
    pub(super) fn new(new: &'v Value, old: &'v Value) -> Self {
        Self { new, old }
    }

    /// Whether nothing changed here. Compared only when there is something to complain about.
    pub(super) fn are_equal(self) -> bool {
        self.new == self.old
    }

    /// The twins of a field or map value, where both have it and the schema knows it.
    pub(super) fn member(self, node: &Node, name: &str) -> Option<Self> {
        node.member(name)?;
        Some(Self { new: self.new.get(name)?, old: self.old.get(name)? })
    }

    /// The twins of each list item. Items of sets and of atomic lists have none; of a list without a type they
    /// go by position (`correlateOldValueForChildAtNewIndex`).
    pub(super) fn items(self, node: &Node) -> Vec<Option<Self>> {
        let (Some(new), Some(old)) = (self.new.as_array(), self.old.as_array()) else { return Vec::new() };
        let old = match node.list_type {
            Some(ListType::Map) => matching_items(node, new, old),
            Some(ListType::Set | ListType::Atomic) => Vec::new(),
            None => old.iter().map(|old| (!old.is_null()).then_some(old)).collect(),
        };
        new.iter().zip(old).map(|(new, old)| Some(Self { new, old: old? })).collect()
    }
}

/// The nearest twins around a value: those of the value itself or of something that holds it. A complaint of
/// a rule passes when they are equal.
#[derive(Clone, Copy)]
pub(super) enum Nearest<'v> {
    /// The value itself has an old one.
    Own(Twins<'v>),
    /// Only something around it has.
    Around(Twins<'v>),
}

impl<'v> Nearest<'v> {
    /// Whether nothing changed within the nearest twins.
    pub(super) fn are_equal(self) -> bool {
        match self {
            Self::Own(twins) | Self::Around(twins) => twins.are_equal(),
        }
    }

    /// The nearest twins one level down, found by `find` if there are any.
    pub(super) fn below(self, find: impl FnOnce(Twins<'v>) -> Option<Twins<'v>>) -> Self {
        match self {
            Self::Own(twins) => find(twins).map_or(Self::Around(twins), Self::Own),
            Self::Around(_) => self,
        }
    }
}

/// For each of `items`, the first of `others` with the same keys in a `map` list, or with the same value in a `set`.
///
/// It uses an index, because an IPList can have 10,000 items.
pub(super) fn matching_items<'v>(
    node: &Node,
    items: &[Value],
    others: &'v [Value],
) -> Vec<Option<&'v Value>> {
    let identity = |item: &Value| match node.list_type {
        Some(ListType::Map) if item.is_object() => Some(keys_of(node, item).to_string()),
        Some(ListType::Set) => Some(item.to_string()),
        _ => None,
    };
    let mut index = BTreeMap::new();
    for other in others {
        if let Some(identity) = identity(other) {
            index.entry(identity).or_insert(other);
        }
    }
    items.iter().map(|item| index.get(&identity(item)?).copied()).collect()
}
