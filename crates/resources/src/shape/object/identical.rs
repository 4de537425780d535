//! Implements `--adopt-identical`: a resource without an adoption policy adopts an object that needs no write.

use kinds::Reason;
use model::{
    Adoption, ApplyTask, Context, Desired, Hold, Member, Observed, Snapshot, Step, differences, full_key,
    hold_from_fault, policy, secret_input,
};
use serde_json::Value;

use super::need::Need;
use super::sub_resource;
use crate::ownership::patches::adopt;
use crate::shape::switches;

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
        && !policy::is_observed(member)
        // kflare chose this name, so an equal object belongs to another cluster.
        && !member.object.metadata.labels.contains_key(kinds::names::gateway::TUNNEL_LABEL)
        && !kinds::names::is_login(&member.object);
    let found = member.cloudflare.found.seen().filter(|_| applies)?;
    let mut equal = found.iter().filter(|object| full_key(member, object, &context.parents) == desired.key);
    let is_free = |object: &&Value| {
        snapshot.claims.get(member.kind.id_of(object).unwrap_or_default()).is_none_or(Vec::is_empty)
    };
    equal.next().filter(|_| equal.next().is_none()).filter(is_free)
}

/// Returns the next read of a part of the candidate that lists do not show.
pub(crate) fn need(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
) -> Option<Need> {
    let external = member.kind.id_of(candidate(snapshot, member, context, desired)?).unwrap_or_default();
    let item = member.kind.routes.item;
    if member.needs_own_read() && *member.detail(item) == Observed::Unread {
        return Some(Need::Detail(item, external.to_owned(), None));
    }
    sub_resource::need(member, external)
}

/// Adopts the object that `hold` reports as existing if it equals the spec. Otherwise returns the hold.
pub(crate) fn adopt_or(task: &ApplyTask<'_>, hold: Hold) -> Result<Step, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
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
    let mut diffs = differences(member.kind, &member.object, &[], desired, &live, &context.parents);
    diffs.extend(secret_input::differences(member));
    if diffs.is_empty() {
        return Ok(adopt(member, member.kind.id_of(listed).unwrap_or_default()));
    }
    let fields = Vec::from_iter(diffs.iter().map(|diff| diff.field)).join(", ");
    Err(Hold { message: format!("{}; it differs from the spec in {fields}", hold.message), ..hold })
}
