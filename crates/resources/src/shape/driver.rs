//! Defines the operations in which shapes differ.

use std::time::Duration;

use cf_api::request::Request;
use jiff::Timestamp;
use kinds::table::Parents;
use kinds::{Kind, Resource};
use model::{
    Act, ApplyTask, Context, DeleteTask, Desired, FieldDiff, Hold, Member, MemberCall, MemberStep, Outcome,
    Part, Read, ReadResponse, Snapshot, Step,
};
use serde_json::Value;

/// The operations in which shapes differ.
pub struct Driver {
    /// Returns the reads that the unit's members need next.
    pub(crate) reads: fn(&Snapshot) -> Vec<Read>,
    /// Whether a request can be built for the read that a member waits for.
    pub(crate) is_readable: fn(&Snapshot, &Member) -> bool,
    /// Applies the response to one of `reads`.
    pub(crate) fold: fn(&mut Snapshot, &Read, ReadResponse, began: Timestamp),
    /// Returns the step that brings a member's object closer to its spec.
    pub(crate) apply: fn(&ApplyTask<'_>) -> Result<Step, Hold>,
    /// Returns a step that is due even though the member cannot proceed.
    pub(crate) despite_hold: fn(&Snapshot, &Member, &Hold, now: Timestamp) -> Option<Step>,
    /// Returns the step that deletes a member's object, or removes its finalizer. That may not need the context.
    pub(crate) delete: fn(&DeleteTask<'_>, Result<Context<'_>, Hold>) -> Result<Step, Hold>,
    /// Adjusts the steps of a unit's members to each other.
    pub(crate) arrange: fn(&Snapshot, &mut [MemberStep<'_>]),
    /// Selects the calls that may be sent at the same time.
    pub(crate) concurrent: fn(Vec<MemberCall<'_>>) -> Vec<MemberCall<'_>>,
    /// Applies the outcome of a write to Cloudflare.
    pub(crate) absorb: fn(&mut Snapshot, &Act, Outcome, now: Timestamp),
    /// Gives a member the object that it has just claimed, adopted or begun to observe.
    pub(crate) claimed: fn(&mut Member),
    /// Adds to the status what the shape must remember about an object that has been written or is in sync.
    pub(super) record: fn(&Member, status: &mut Value),
    /// Returns a warning about a member that is in sync, if it depends on the objects around it.
    pub(crate) remark: fn(&Snapshot, &Member) -> Option<String>,
    /// Returns the delay after which the members that are in sync need an extra check.
    pub(crate) recheck: fn(&Snapshot) -> Option<Duration>,
    /// Returns the delay until a member that is in sync has a write due, such as a renewal.
    pub(crate) next_check: fn(&Member, now: Timestamp) -> Option<Duration>,
    /// Returns Cloudflare's result for a write, if it accepts it.
    pub(crate) predict: fn(&Snapshot, &Part, &Request, new_id: &str) -> Value,
    /// Finds the new object in the result of a create.
    pub(crate) created: for<'r> fn(result: &'r Value, body: &Value) -> Option<&'r Value>,
    /// Returns the fields in which an object differs from a resource that has not written it yet.
    pub differences: fn(&Kind, &Resource, &Desired, live: &Value, &Parents<'_>) -> Vec<FieldDiff>,
}
