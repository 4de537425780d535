//! Defines [`Step`], the next action for a single resource. The steps of all resources in a unit are then grouped into
//! requests.

use cf_api::request::Request as Call;
use jiff::Timestamp;

use crate::Member;
use crate::act::{CredId, FieldDiff, Patch, Proof, Write};
use crate::context::Context;
use crate::desired::Desired;
use crate::hold::Hold;
use crate::snapshot::Snapshot;
use crate::unit::MemberId;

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
    /// The kept objects must be read from kflare's Lease first.
    ReadingLease,
    /// The ownership registry must be read or written first.
    Registry(crate::registry::RegistryRequest),
    /// A write to Kubernetes.
    Kubernetes(Write, Patch),
    /// Calls to Cloudflare, independent of each other.
    Cloudflare(CredId, Vec<Planned>),
}

impl Step {
    /// Plans one call that cannot be part of a batch.
    pub fn call(context: &Context<'_>, write: Write, call: Call, why: Vec<FieldDiff>, proof: Proof) -> Self {
        Self::Cloudflare(context.cred.clone(), vec![Planned { write, call, batchable: false, why, proof }])
    }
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

/// One call of a member, with the token to use.
pub type MemberCall<'s> = (&'s MemberId, &'s Member, CredId, Planned);

/// The inputs for the next step of a member whose object should match its spec.
pub struct ApplyTask<'t> {
    pub snapshot: &'t Snapshot,
    pub id: &'t MemberId,
    pub member: &'t Member,
    pub context: &'t Context<'t>,
    pub desired: &'t Desired,
    pub now: Timestamp,
}

/// The inputs for the next step of a member that is being deleted.
pub struct DeleteTask<'t> {
    pub snapshot: &'t Snapshot,
    pub id: &'t MemberId,
    pub member: &'t Member,
    pub now: Timestamp,
}
