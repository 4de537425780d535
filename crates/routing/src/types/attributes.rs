//! Defines what a route can set on the DNS records of its hosts.

use std::collections::BTreeSet;

/// The comment and tags that a route sets for the DNS records of its hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RecordAttributes {
    /// The comment, which replaces the one from the comment template.
    pub comment: Option<String>,
    /// The tags. `None` leaves the existing tags unchanged.
    pub tags: Option<BTreeSet<String>>,
    /// The owner ID of the external-dns whose records may be taken over.
    pub predecessor: Option<String>,
}

impl RecordAttributes {
    /// Takes each attribute that is not set from `other`.
    pub(crate) fn or(&self, other: &Self) -> Self {
        Self {
            comment: self.comment.as_ref().or(other.comment.as_ref()).cloned(),
            tags: self.tags.as_ref().or(other.tags.as_ref()).cloned(),
            predecessor: self.predecessor.as_ref().or(other.predecessor.as_ref()).cloned(),
        }
    }
}
