//! Implements `--adopt-identical`: a resource without an adoption policy adopts an object that needs no write.

use kinds::Reason;
use serde_json::Value;

use crate::decide::api_error::hold_from_fault;
use crate::decide::difference::differences;
use crate::decide::patches::adopt;
use crate::inventory::id_of;
use crate::model::context::{Context, Desired};
use crate::model::hold::Hold;
use crate::model::policy::{self, Adoption};
use crate::model::request::full_key;
use crate::model::snapshot::{Member, Observed, Snapshot};
use crate::model::step::Step;
use crate::observe::read::Need;
use crate::shape::{sub_resource, switches};

/// Returns the only object with the member's key, if no resource has it. An upload's content cannot be compared.
fn candidate<'m>(
    snapshot: &Snapshot,
    member: &'m Member,
    context: &Context<'_>,
    desired: &Desired,
) -> Option<&'m Value> {
    let applies = member.settings.adopts_identical
        && desired.upload.is_none()
        && policy::adoption(&member.object) == Ok(Adoption::Never)
        && !policy::is_observed(member);
    let found = member.found.seen().filter(|_| applies)?;
    let mut equal = found.iter().filter(|object| full_key(member, object, &context.parents) == desired.key);
    let is_free = |object: &&Value| snapshot.claims.get(id_of(member.kind, object)).is_none_or(Vec::is_empty);
    equal.next().filter(|_| equal.next().is_none()).filter(is_free)
}

/// Returns the next read of a part of the candidate that lists do not show.
pub(crate) fn need(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
) -> Option<Need> {
    let external = id_of(member.kind, candidate(snapshot, member, context, desired)?);
    let item = member.kind.routes.item;
    if member.needs_own_read() && *member.detail(item) == Observed::Unread {
        return Some(Need::Detail(item, external.to_owned(), None));
    }
    sub_resource::need(member, external)
}

/// Adopts the object that `hold` reports as existing if it equals the spec. Otherwise returns the hold.
pub(crate) fn adopt_or(
    hold: Hold,
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
) -> Result<Step, Hold> {
    let found =
        candidate(snapshot, member, context, desired).filter(|_| hold.reason == Reason::AlreadyExists);
    let Some(listed) = found else { return Err(hold) };
    let live = match member.detail(member.kind.routes.item) {
        Observed::Unread if member.needs_own_read() => return Ok(Step::Reading),
        Observed::Failed(fault) => return Err(hold_from_fault(member, fault, "read the object to adopt")),
        read => read.seen().unwrap_or(listed),
    };
    let Some(live) = sub_resource::merged(member, live)? else { return Ok(Step::Reading) };
    let live = switches::compared(member.kind, desired, &live)?;
    let diffs = differences(member.kind, &member.object, &[], desired, &live, &context.parents);
    if diffs.is_empty() {
        return Ok(adopt(member, id_of(member.kind, listed)));
    }
    let fields = Vec::from_iter(diffs.iter().map(|diff| diff.field)).join(", ");
    Err(Hold { message: format!("{}; it differs from the spec in {fields}", hold.message), ..hold })
}
