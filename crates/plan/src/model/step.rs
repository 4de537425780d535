//! Defines [`Step`], the next action for a single resource. The steps of all resources in a unit are then grouped into
//! requests.

use cf_api::request::Request as Call;

use super::act::{CredId, FieldDiff, Patch, Proof, Write};
use super::hold::Hold;
use super::snapshot::Member;
use super::unit::MemberId;

/// The next action for one member.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// The member is in sync.
    Done,
    /// The member cannot proceed in this reconcile.
    Held(Hold),
    /// The member is waiting for a watch event, or no longer exists.
    Ended,
    /// More data must be read first.
    Reading,
    /// A write to Kubernetes.
    Kubernetes(Write, Patch),
    /// Calls to Cloudflare, independent of each other.
    Cloudflare(CredId, Vec<Planned>),
}

/// A member and its next action.
pub type MemberStep<'s> = (&'s MemberId, &'s Member, Step);

/// One call to Cloudflare that a member needs.
#[derive(Clone, Debug, PartialEq)]
pub struct Planned {
    /// The operation that the call performs.
    pub write: Write,
    /// The request to send if the call is not batched.
    pub call: Call,
    /// Whether the call may be part of a batch.
    pub batchable: bool,
    /// The field differences that caused the call.
    pub why: Vec<FieldDiff>,
    /// The proof of ownership that allows the call.
    pub proof: Proof,
}
