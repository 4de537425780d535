//! Holds back a write until the resources are in place without which it would expose a host or drop mail.

use kinds::table::Parents;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::access::{self, account_of};
use crate::hold::Hold;
use crate::parents::found_parents;
use crate::{Member, hosts, policy};

/// Whether kflare is expected to create or update the object of a resource that is not in sync.
#[must_use]
pub fn is_expected(resource: &Resource) -> bool {
    !resource.is_deleting()
        && !policy::is_paused(resource)
        && !policy::forbids_writes(resource.annotation(kinds::names::MANAGEMENT_POLICY))
}

/// Whether another resource has a say. One in another namespace must be admitted, or any tenant could hold up a host.
pub fn counts(member: &Member, other: &Member) -> bool {
    let parent = |it: &Member| {
        let reference = it.kind.parent()?;
        let id = kinds::kind(reference.kind)?.shown_id(found_parents(it).get(reference.field)?)?;
        Some((reference.kind, id.to_owned()))
    };
    let is_elsewhere =
        parent(member).zip(parent(other)).is_some_and(|(own, its)| own.0 == its.0 && own.1 != its.1);
    let is_admitted = || {
        account_of(other).is_ok_and(|its| account_of(member) == Ok(its))
            && access::ensure_granted(other).is_ok()
            && hosts::ensure_admitted(other, &other.object.spec).is_ok()
            && !other.object.has_reason(Reason::HostNotAllowed)
    };
    !is_elsewhere && (other.object.metadata.namespace == member.object.metadata.namespace || is_admitted())
}

/// Fails if the change from `live`, which is null for a create, to the normalized `wanted` must wait for another resource.
pub fn ensure_in_place(
    member: &Member,
    wanted: &Value,
    live: &Value,
    parents: &Parents<'_>,
) -> Result<(), Hold> {
    let hooks = &member.kind.hooks;
    let Some((kind, reason)) = member.kind.after else { return Ok(()) };
    if member.related.awaited.is_empty() || policy::is_observed(member) {
        return Ok(());
    }
    let live = if live.is_null() { Value::Null } else { (hooks.conversion.canonical)(live, parents) };
    for other in member.related.awaited.iter() {
        if let Some(why) = (hooks.exposure.waits)(wanted, &live, &other.object)
            && counts(member, other)
        {
            let message =
                format!("{why}, so it waits for {kind} {}: see its Ready condition", other.object.key());
            return Err(Hold::new(reason, message));
        }
    }
    Ok(())
}
