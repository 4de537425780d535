//! Holds back a write that would give a load balancer someone else's host, or send a host's requests to a tunnel that cannot
//! serve them. What is wrong with an object that is already in use is only a warning, so that it can be repaired.

use std::time::Duration;

use cf_api::request::Request;
use kinds::Reason;
use kinds::json::put;
use kinds::table::Paging;
use serde_json::Value;

use super::overriding::ensure_may_override;
use super::surroundings::Reads;
use crate::limits;
use crate::model::{
    ApplyTask, Desired, Hold, Member, STAND_IN, Snapshot, Step, context, differences, policy,
};
use crate::registry;
use crate::shape::reading::is_idle;

fn applies(snapshot: &Snapshot, member: &Member) -> bool {
    member.kind.hooks.exposure.misroutes.is_some()
        && !(member.is_in_teardown() || policy::is_observed(member) || is_idle(snapshot, member))
}

/// Returns the member's object as the spec would make it, and as it is. The second is null until the member has one.
fn states(reads: &Reads<'_>, desired: &Desired) -> (Value, Value) {
    let Reads { snapshot, member, context, .. } = *reads;
    let Some(live) = member.live.seen().filter(|live| member.kind.id_of(live) == member.label()) else {
        return (desired.body.clone(), Value::Null);
    };
    let applied = snapshot.memory.applied.get(&member.id()).map_or(&[][..], Vec::as_slice);
    let mut wanted = live.clone();
    for diff in differences(member.kind, &member.object, applied, desired, live, &context.parents) {
        member
            .kind
            .field(diff.field)
            .into_iter()
            .for_each(|field| put(&mut wanted, field.wire, diff.to.clone()));
    }
    (wanted, live.clone())
}

/// Returns the host that a write starts to answer for.
fn taken_host(reads: &Reads<'_>, wanted: &Value, live: &Value) -> Option<String> {
    let kind = reads.member.kind;
    let zone = reads.context.parents.get(kind.parent()?.field)?;
    let host = |object: &Value| (kind.hooks.tenancy.host)(object, zone);
    let is_off = kind.hooks.tenancy.withdraws;
    let is_new = live.is_null() || !is_off(wanted) && (is_off(live) || host(live) != host(wanted));
    host(wanted).filter(|_| kind.hooks.exposure.overrides_records && is_new)
}

fn misroutes(reads: &mut Reads<'_>, wanted: &Value, live: &Value) -> Option<String> {
    let mut problems = reads.member.kind.hooks.exposure.misroutes?(wanted, live, reads);
    // A dry run cannot know the rules of what it has only pretended to create.
    problems.retain(|problem| !problem.contains(STAND_IN));
    problems.into_iter().next()
}

/// Returns the reads for the checks of the member's next write, or for its warning if it needs none.
pub(crate) fn pending(snapshot: &Snapshot, member: &Member) -> Vec<(Request, Option<Paging>)> {
    let Some(Ok(context)) = applies(snapshot, member).then(|| context::for_apply(member)) else {
        return Vec::new();
    };
    let Ok(desired) = context::desired(member, &context) else { return Vec::new() };
    let mut reads = Reads::new(snapshot, member, &context);
    let (wanted, live) = states(&reads, desired);
    if let Some(host) = taken_host(&reads, &wanted, &live) {
        drop(ensure_may_override(&mut reads, &host, false));
    }
    misroutes(&mut reads, &wanted, &live);
    misroutes(&mut reads, &live, &Value::Null);
    reads.pending
}

/// Checks the adoption of an object. Returns a step if something must be read first.
pub(super) fn before_adoption(task: &ApplyTask<'_>, object: &Value) -> Result<Option<Step>, Hold> {
    check(task, |reads, wanted, live| {
        let Some(host) = taken_host(reads, wanted, live) else { return Ok(()) };
        ensure_may_override(reads, &host, !(task.member.kind.hooks.tenancy.withdraws)(object))
    })
}

/// Checks a create or an update in the same way.
pub(super) fn before_write(task: &ApplyTask<'_>) -> Result<Option<Step>, Hold> {
    check(task, |reads, wanted, live| {
        if let Some(host) = taken_host(reads, wanted, live) {
            ensure_may_override(reads, &host, false)?;
        }
        let problem = misroutes(reads, wanted, live);
        // An object that exists stays manageable with the token that it has had so far, and gets a warning.
        let skipped = if live.is_null() { reads.skipped.take() } else { None };
        problem.or(skipped).map_or(Ok(()), |why| Err(Hold::new(Reason::HostNotServed, why)))
    })
}

fn check(
    task: &ApplyTask<'_>,
    judge: impl Fn(&mut Reads<'_>, &Value, &Value) -> Result<(), Hold>,
) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    if !applies(snapshot, member) {
        return Ok(None);
    }
    let mut reads = Reads::new(snapshot, member, context);
    let (wanted, live) = states(&reads, desired);
    let needs_registry = member.registry.is_some() && !member.progress.registry.is_fresh;
    if needs_registry && taken_host(&reads, &wanted, &live).is_some() {
        return Ok(Some(Step::Registry(registry::RegistryRequest::fresh())));
    }
    let verdict = judge(&mut reads, &wanted, &live);
    match reads.failed {
        Some(hold) => Err(hold),
        None if !reads.pending.is_empty() => Ok(Some(Step::Reading)),
        None => verdict.map(|()| None),
    }
}

/// The result of checking an object that is in sync.
enum Warning {
    /// Something is wrong, or the token may not check it.
    Lasting(String),
    /// A read failed.
    Unread(String),
}

fn warning(snapshot: &Snapshot, member: &Member) -> Option<Warning> {
    let context = applies(snapshot, member).then(|| context::for_apply(member))?.ok()?;
    let mut reads = Reads::new(snapshot, member, &context);
    let problem = misroutes(&mut reads, member.live.seen()?, &Value::Null);
    match reads.failed {
        Some(hold) if matches!(hold.reason, Reason::APIError | Reason::RateLimited) => {
            Some(Warning::Unread(hold.message))
        }
        Some(hold) => Some(Warning::Lasting(hold.message)),
        None if reads.pending.is_empty() => problem.or(reads.skipped).map(Warning::Lasting),
        None => None,
    }
}

/// Returns the warning about an object that is in sync, such as that a route has left one of its tunnels.
pub(super) fn remark(snapshot: &Snapshot, member: &Member) -> Option<String> {
    warning(snapshot, member).map(|(Warning::Lasting(message) | Warning::Unread(message))| message)
}

/// Repeats a check whose read failed, so that its warning does not last until the next drift check.
pub(super) fn recheck(snapshot: &Snapshot) -> Option<Duration> {
    let is_unread = |member| matches!(warning(snapshot, member), Some(Warning::Unread(_)));
    snapshot.members.values().any(is_unread).then_some(limits::POLL_INTERVAL_MIN)
}
