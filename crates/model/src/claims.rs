//! Defines the claims of resources on Cloudflare IDs, and which of several claims wins.

use jiff::Timestamp;

use crate::unit::MemberId;

/// A resource's claim to a Cloudflare ID, made through its label or its status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The claiming resource.
    pub member: MemberId,
    /// Whether the resource's status records the ID, which means that it already owned the object.
    pub recorded: bool,
    /// Whether that status comes from managing the object. An observer records the ID too, and can add the label.
    pub managed: bool,
    /// What the resource's ID label says.
    pub label: Labelled,
    /// The resource's creation timestamp.
    pub created: Option<Timestamp>,
}

/// How a resource's ID label relates to an ID that the resource claims, strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Labelled {
    /// The label has this ID.
    Same,
    /// There is no label, as on a resource that was only observed.
    Not,
    /// The label has another ID.
    Other,
}

impl Labelled {
    /// Compares a label's value with a claimed ID.
    #[must_use]
    pub fn of(label: Option<&str>, external: &str) -> Self {
        label.map_or(Self::Not, |label| if label == external { Self::Same } else { Self::Other })
    }
}

/// Picks the owner of an ID that several resources claim. Prefers a resource whose status records the ID, then one
/// that has managed the object, then one whose label has it, then the oldest, then the first by name.
#[must_use]
pub fn holder(claims: &[Claim]) -> Option<&MemberId> {
    claims
        .iter()
        .min_by_key(|claim| (!claim.recorded, !claim.managed, claim.label, claim.created, &claim.member))
        .map(|claim| &claim.member)
}
