//! Reads and writes objects in the way that their kind's [`Shape`] requires.
//!
//! [`of`] chooses a [`Driver`], through which the rest of the crate reaches a shape. `object` has the lifecycle of a plain
//! JSON object. `singleton` and `upload` change parts of it, and `ruleset` and `settings` replace it.

pub mod inventory;
mod object;
mod reading;
mod ruleset;
mod settings;
mod singleton;
mod status;
mod switches;
mod upload;

use std::time::Duration;

use cf_api::request::Request;
use jiff::Timestamp;
use kinds::table::{Parents, Shape};
use kinds::{Kind, Resource};
use serde_json::Value;

use crate::model::act::Part;
use crate::model::context::{Context, Desired};
use crate::model::step::{ApplyTask, DeleteTask, MemberCall, MemberStep, Step};
use crate::shape::inventory::ObjectList;
use crate::{Act, FieldDiff, Hold, Member, Outcome, Read, ReadResponse, Snapshot};

pub use self::object::listing::List;
pub(crate) use self::object::losses::guarded_for_others;
pub use self::object::losses::{Losses, Lost, losses};
pub use self::object::read::is_about_to_create;
pub(crate) use self::object::renewal;
pub use self::object::sub_resource::means_empty;
pub use self::ruleset::{POSITION, lacks_first_items, validation_request};
pub(crate) use self::status::{record_last_seen, record_object};

type NextStep = Result<Step, Hold>;

/// The operations in which shapes differ.
pub struct Driver {
    /// Returns the reads that the unit's members need next.
    pub(crate) reads: fn(&Snapshot) -> Vec<Read>,
    /// Whether a member's next step depends on a read.
    needs_read: fn(&Snapshot, &Member, &Context<'_>) -> bool,
    /// Whether a request can be built for the read that a member waits for.
    pub(crate) is_readable: fn(&Snapshot, &Member) -> bool,
    /// Applies the response to one of `reads`.
    pub(crate) fold: fn(&mut Snapshot, &Read, ReadResponse, began: Timestamp),
    /// Fails if the member's object is reserved for something else, whether or not it exists.
    pub(crate) ensure_may_manage: fn(&Snapshot, &Member, &Context<'_>) -> Result<(), Hold>,
    /// Returns the step that brings a member's object closer to its spec.
    pub(crate) apply: fn(&ApplyTask<'_>) -> NextStep,
    /// Ends a plain object's `apply`, once the member is known to own the object.
    update: fn(&ApplyTask<'_>, live: &Value, external: &str) -> NextStep,
    /// Returns the step that deletes a member's object, or removes its finalizer. That may not need the context.
    pub(crate) delete: fn(&DeleteTask<'_>, Result<Context<'_>, Hold>) -> NextStep,
    /// Adjusts the steps of a unit's members to each other.
    pub(crate) arrange: fn(&Snapshot, &mut [MemberStep<'_>]),
    /// Selects the calls that may be sent at the same time.
    pub(crate) concurrent: fn(Vec<MemberCall<'_>>) -> Vec<MemberCall<'_>>,
    /// Applies the outcome of a write to Cloudflare.
    pub(crate) absorb: fn(&mut Snapshot, &Act, Outcome, now: Timestamp),
    /// Gives a member the object that it has just claimed, adopted or begun to observe.
    pub(crate) claimed: fn(&mut Member),
    /// Adds to the status what the shape must remember about an object that has been written or is in sync.
    record: fn(&Member, status: &mut Value),
    /// Returns a warning about a member that is in sync, if it depends on the objects around it.
    pub(crate) remark: fn(&Snapshot, &Member) -> Option<String>,
    /// Returns the delay after which the members that are in sync need an extra check.
    pub(crate) recheck: fn(&Snapshot) -> Option<Duration>,
    /// Returns Cloudflare's result for a write, if it accepts it.
    pub(crate) predict: fn(&Snapshot, &Part, &Request, new_id: &str) -> Value,
    /// Finds the new object in the result of a create.
    pub(crate) created: for<'r> fn(result: &'r Value, body: &Value) -> Option<&'r Value>,
    /// Returns the fields in which an object differs from a resource that has not written it yet.
    pub differences: fn(&Kind, &Resource, &Desired, live: &Value, &Parents<'_>) -> Vec<FieldDiff>,
    /// Divides the objects of a kind and parent into those that one request lists.
    lists: fn(ObjectList) -> Vec<ObjectList>,
    /// Returns the objects in a list's document, or `None` if it is malformed.
    objects_in: fn(&ObjectList, document: Value) -> Option<Vec<Value>>,
}

/// Returns the driver for a kind.
#[must_use]
pub const fn of(kind: &Kind) -> &'static Driver {
    match kind.shape {
        Shape::Object => &object::DRIVER,
        Shape::Singleton(_) => &singleton::DRIVER,
        Shape::Settings(_) => &settings::DRIVER,
        Shape::Ruleset(_) => &ruleset::DRIVER,
        Shape::Upload(_) => &upload::DRIVER,
    }
}

/// Returns the driver for a unit, whose members are all of one kind.
pub(crate) fn of_unit(snapshot: &Snapshot) -> &'static Driver {
    snapshot.members.values().next().map_or(&object::DRIVER, |member| of(member.kind))
}

/// Predicts the response of a field's own endpoint for a new object.
#[must_use]
pub fn initial_detail(kind: &Kind, path: &str) -> Option<Value> {
    settings::initial_detail(kind, path).or_else(|| object::sub_resource::initial_detail(kind, path))
}

/// For the write of a field that has its own endpoint, returns the path template of its read, and predicts the response.
#[must_use]
pub fn detail_after(member: &Member, part: &Part) -> Option<(&'static str, Value)> {
    settings::detail_after(member, part).or_else(|| object::sub_resource::detail_after(member, part))
}
