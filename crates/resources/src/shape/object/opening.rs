//! Makes an edit that removes a protection wait as a deletion would.
//!
//! The rest of the edit is written at once. What is to be protected next may itself be waiting for that, and so may a
//! revocation of access.

use kinds::hooks::access_narrowing::Effect;
use kinds::table::Opened;
use kinds::{Reason, Resource, names};
use model::progress::AddressMove;
use model::{
    ApplyTask, Desired, Hold, Lookup, Member, Snapshot, Step, is_guarded, limits, next_poll_delay, policy,
    unresolved,
};
use serde_json::Value;

use super::{losses, update};
use crate::ownership::synced::was_in_sync;

/// Whether the member has an edit that may remove a protection. Reverting a change made outside kflare is no edit.
pub(super) fn is_guarded_edit(member: &Member) -> bool {
    member.kind.hooks.exposure.keeps_closed.is_some()
        && !member.is_in_teardown()
        && is_guarded(member)
        && !policy::is_observed(member)
        && !was_in_sync(member)
}

/// Returns the rules that routes ask of a tunnel. A deletion is judged by them as well as by the live ones, so that its
/// result does not depend on whether a route's edit has been written yet.
pub(super) fn next_rules<'m>(member: &'m Member, tunnel: &str) -> Option<&'m [Value]> {
    member.related.host_owners.routes.found()?.rules_of_tunnel(tunnel)
}

/// Returns what a deletion or an edit waits for, given what it would open.
///
/// A record does not hold up the application of a login annotation once no route relies on it, because whoever may only edit
/// routes could not confirm that deletion or edit.
pub(super) fn problem(member: &Member, opened: &Opened) -> Option<String> {
    let routes = &member.related.host_owners.routes;
    let is_released = names::is_login(&member.object)
        && routes.found().is_some_and(|routes| !routes.relies_on(&member.object));
    match routes {
        _ if is_released && opened.is_only_records => None,
        Lookup::Unknown(why) if opened.problem.is_none() => {
            Some(format!("cannot check whether a route would be left without a login: {why}"))
        }
        _ => opened.problem.clone(),
    }
}

/// Whether a login is being deleted whose hosts only a route served, which is gone as well.
pub(super) fn is_of_deleted_route(member: &Member, opened: &Opened) -> bool {
    let Some(routes) = member.related.host_owners.routes.found() else { return false };
    let was_routed = |host: &str| names::is_login(&member.object) || routes.has_served(host);
    member.object.is_deleting()
        && opened.problem.is_none()
        && !opened.hosts.is_empty()
        && opened.hosts.iter().all(|host| was_routed(host) && !routes.asks_for(host))
}

/// Returns the resources whose addresses the member no longer keeps.
fn takers<'s>(snapshot: &'s Snapshot, member: &Member) -> Vec<&'s Resource> {
    let ids = match &member.progress.address_move {
        AddressMove::None => return Vec::new(),
        AddressMove::Offered(ids) | AddressMove::Ended(ids) => ids,
    };
    ids.iter().filter_map(|id| snapshot.members.get(id)).map(|taker| &taker.object).collect()
}

/// Plans the update of an object, without the part that would leave something open to anyone.
pub(super) fn update(task: &ApplyTask<'_>, live: &Value, external: &str) -> Result<Step, Hold> {
    let ApplyTask { snapshot, member, context, now, .. } = *task;
    if !is_guarded_edit(member) {
        return update::step(task, live, external);
    }
    let losses = losses::losses(snapshot, member);
    if !losses.pending.is_empty() {
        return Ok(Step::Reading);
    }
    let objection = super::lost::objection(member.kind, &losses);
    let (Some(mut hold), Some(keeps_closed)) = (objection, member.kind.hooks.exposure.keeps_closed) else {
        return update::step(task, live, external);
    };
    let spec = keeps_closed(&member.object, &takers(snapshot, member));
    let desired = match unresolved::complete(member, context, &spec, Effect::Admits)? {
        Some(completed) => completed.desired,
        None => Desired::of(member.kind, &spec, &context.parents).map_err(|_| hold.clone())?,
    };
    let step = update::step(&ApplyTask { desired: &desired, ..*task }, live, external)?;
    if step != Step::Done || desired.canonical == task.desired.canonical {
        return Ok(step);
    }
    if member.object.is_deleting() {
        // The usual advice, the policy `delete`, would end the wait and delete the object.
        return Err(Hold {
            message: "the former addresses are kept, so that they do not become public".to_owned(),
            ..hold
        });
    }
    hold.message = format!(
        "the edit is applied, except that the former addresses are kept: {}; to make them public, annotate the {} with \
         {}: delete until it is Ready",
        hold.message,
        member.kind.name,
        names::DELETION_POLICY
    );
    if hold.reason == Reason::InUse {
        let reads = u32::try_from(snapshot.deletions.responses.len()).unwrap_or(u32::MAX);
        hold.retry_after =
            Some(next_poll_delay(&member.object, now).max(limits::GUARD_PAUSE_PER_READ * reads));
        hold.may_clear = true;
    }
    Err(hold)
}
