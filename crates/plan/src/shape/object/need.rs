//! Defines the reads that one member can need.

use kinds::table::Paging;

/// The next read that a member needs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Need {
    Nothing,
    Item(String),
    Recorded(String),
    ToAdopt(String),
    Lookup,
    Verify,
    Issued(String),
    /// The path template, the value of its `{id}`, and the paging if it is a list.
    Detail(&'static str, String, Option<Paging>),
    /// A path template whose placeholders are the parent and these two IDs.
    Nested(&'static str, [String; 2]),
    /// The path template of an upload's latest build, and the value of its `{id}`.
    Build(&'static str, String),
}
