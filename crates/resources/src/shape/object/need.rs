//! Defines the reads that one member can need.

use kinds::table::Paging;
use model::{Adoption, CreateIntent, Desired, Intent, Member, policy};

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

/// Returns true if a create needs no lookup beyond the shared list. Even if the list missed the object, Cloudflare
/// would reject the duplicate.
pub(crate) fn needs_no_lookup(member: &Member, desired: &Desired) -> bool {
    member.progress.listed
        && member.progress.create.exists.is_none()
        && desired.rejects_duplicates
        && desired.upload.is_none()
        && !member.kind.routes.upsert
        && !member.settings.adopts_identical
        && policy::adoption(&member.object) == Ok(Adoption::Never)
        && !policy::is_observed(member)
        && (CreateIntent::of(&member.object).is_none() || member.progress.create.intent == Intent::First)
}
