//! Decides when the write of a load balancer or a pool waits.
//!
//! A load balancer answers for its host in place of the DNS records, and Cloudflare reports no conflict for that. So it waits
//! with `HostnameConflict` before it takes a host (`overriding`) if:
//!
//! - another namespace or another owner has the host, or a custom domain does;
//! - the host has a record that kflare does not manage, and the resource does not ask to adopt;
//! - it gets its first tunnel, and another record, such as an MX record, needs the host's address;
//! - it is a wildcard, and the record of a route below it would win.
//!
//! A load balancer or a pool waits with `HostNotServed` (`origins`) if:
//!
//! - the account lacks a pool that it names;
//! - it would answer without Cloudflare's proxy, although it has a tunnel or its host has a login;
//! - a tunnel joins a host, but lacks a path or an Access check that the host has elsewhere (`rules`);
//! - a tunnel joins under another `Host`, which belongs to another namespace or has a login that the host lacks.
//!
//! What is wrong with an object that is already in use is only a warning, so that it can be repaired.
//!
//! Each check has two functions. `read` collects the facts, and lists the reads that are missing. The other decides from those
//! facts, once all have arrived. The wait for a login that is not Ready is the same for all kinds, and is in `model::awaited`.

mod origins;
mod overriding;
mod rules;

use std::time::Duration;

use cf_api::request::Request;
use kinds::Reason;
use kinds::json::put;
use kinds::table::Paging;
use model::{
    ApplyTask, Desired, Hold, Member, Snapshot, Step, context, differences, limits, policy, registry,
};
use serde_json::Value;

use super::reads::Reads;
use crate::shape::reading::is_idle;

fn applies(snapshot: &Snapshot, member: &Member) -> bool {
    member.kind.balancing.is_some()
        && !(member.is_in_teardown() || policy::is_observed(member) || is_idle(snapshot, member))
}

/// Returns the member's object as the spec would make it, and as it is. The second is null until the member has one.
fn states(reads: &Reads<'_>, desired: &Desired) -> (Value, Value) {
    let Reads { snapshot, member, context, .. } = *reads;
    let Some(live) = member.cloudflare.live.seen().filter(|live| member.kind.id_of(live) == member.label())
    else {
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
    if kind.overrides_records && is_new { host(wanted) } else { None }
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
        overriding::read(&mut reads, &host);
    }
    if origins::read(&mut reads, &wanted, &live).has_first_tunnel() {
        overriding::objection_to_tunnel(&mut reads, &wanted);
    }
    origins::read(&mut reads, &live, &Value::Null);
    reads.pending
}

/// Checks the adoption of an object. Returns a step if something must be read first.
pub(super) fn before_adoption(task: &ApplyTask<'_>, object: &Value) -> Result<Option<Step>, Hold> {
    if !applies(task.snapshot, task.member) {
        return Ok(None);
    }
    let is_served = !(task.member.kind.hooks.tenancy.withdraws)(object);
    check_host(task, is_served)
}

/// Checks a create or an update in the same way.
pub(super) fn before_write(task: &ApplyTask<'_>) -> Result<Option<Step>, Hold> {
    if !applies(task.snapshot, task.member) {
        return Ok(None);
    }
    match check_host(task, false)? {
        Some(step) => Ok(Some(step)),
        None => check_origins(task),
    }
}

fn check_host(task: &ApplyTask<'_>, is_served: bool) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    let mut reads = Reads::new(snapshot, member, context);
    let (wanted, live) = states(&reads, desired);
    let Some(host) = taken_host(&reads, &wanted, &live) else { return Ok(None) };
    if member.registry.is_some() && !member.progress.registry.is_fresh {
        return Ok(Some(Step::Registry(registry::RegistryRequest::fresh())));
    }
    let facts = overriding::read(&mut reads, &host);
    if let Some(step) = reads.wait()? {
        return Ok(Some(step));
    }
    overriding::ensure_may_override(task, &host, &facts, is_served)?;
    Ok(None)
}

fn check_origins(task: &ApplyTask<'_>) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    let mut reads = Reads::new(snapshot, member, context);
    let (wanted, live) = states(&reads, desired);
    let facts = origins::read(&mut reads, &wanted, &live);
    let objection = facts.has_first_tunnel().then(|| overriding::objection_to_tunnel(&mut reads, &wanted));
    if let Some(step) = reads.wait()? {
        return Ok(Some(step));
    }
    if let Some(why) = objection.flatten() {
        return Err(Hold { may_clear: true, ..Hold::new(Reason::HostnameConflict, why) });
    }
    // The logins are read only for a write that could bypass one, so other edits need no further permission.
    match origins::problem(member, &facts).or(reads.skipped) {
        Some(why) => Err(Hold::new(Reason::HostNotServed, why)),
        None => Ok(None),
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
    let facts = origins::read(&mut reads, member.cloudflare.live.seen()?, &Value::Null);
    match reads.failed {
        Some(hold) if matches!(hold.reason, Reason::APIError | Reason::RateLimited) => {
            Some(Warning::Unread(hold.message))
        }
        Some(hold) => Some(Warning::Lasting(hold.message)),
        None if reads.pending.is_empty() => {
            origins::problem(member, &facts).or(reads.skipped).map(Warning::Lasting)
        }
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
