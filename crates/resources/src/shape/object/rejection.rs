//! Applies a write that Cloudflare rejected to the snapshot: the error either says something about the object, such as
//! that it is gone, or becomes the member's hold.

use std::time::Duration;

use cf_api::error::{ApiError, Class as ErrorClass, TransportFailure};
use jiff::Timestamp;
use kinds::Reason;
use model::api_error::{call_of, doing, error_rule, hold_from_rejected_write, suggested_fix};
use model::request::reading_context;
use model::{Hold, Member, Observed, Outcome, Part, Snapshot, Write, batch, lag, limits};

use super::rename::changes_key;
use super::update::is_posted;

/// Applies the error to one part of a request that had `parts` parts.
pub(crate) fn refused(snapshot: &mut Snapshot, part: &Part, error: &ApiError, parts: usize) {
    let class = error.class();
    if parts > 1 && batch::may_concern_one_part(error) {
        if let Some(member) = snapshot.members.get_mut(&part.member) {
            member.progress.rejected_batch_size = Some(parts);
        }
        return;
    }
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    member.progress.rejected = call_of(&part.write).filter(|_| !error.may_have_happened());
    if error.may_have_happened() {
        lag::record_unknown_create(&mut snapshot.unanswered, member, part);
        lag::record_applied_fields(&mut snapshot.memory, member, part, false);
    }
    let rule = error_rule(member, call_of(&part.write), error);
    let exists = rule.map_or(class == ErrorClass::AlreadyExists, |rule| rule.reason == Reason::AlreadyExists);
    match (&part.write, class) {
        (Write::Update(..), _) if needs_other_method(member, part, class) => {
            member.progress.update.wrong_method = Some(hold_from_rejected_write(member, part, error, None));
        }
        // The first method was the right one, so its error is the one to report.
        (Write::Update(..), ErrorClass::NotFound) if member.progress.update.wrong_method.is_some() => {
            member.progress.hold = member.progress.update.wrong_method.clone();
        }
        (Write::Create(_), _) if exists => {
            member.progress.create.conflict =
                Some(Box::new(hold_from_rejected_write(member, part, error, None)));
            member.progress.create.exists = Some(error.text());
            member.cloudflare.found = Observed::Unread;
            if member.kind.routes.batch.is_some() {
                snapshot.memory.quarantine.insert(part.member.clone(), member.object.metadata.generation);
            }
        }
        (Write::Update(..), _) if exists && is_to_another_key(member) => {
            member.progress.update.rename_rejected = Some(error.text());
            member.cloudflare.found = Observed::Unread;
        }
        (Write::Create(_), _) if rule.is_some_and(|rule| may_displace(member, rule.reason)) => {
            (member.progress.create.is_obstructed, member.progress.rejected) = (true, None);
        }
        (Write::Displace(_, it), ErrorClass::NotFound) => member.progress.create.displaced.push(it.clone()),
        _ if rule.is_some() => {
            member.progress.hold = Some(hold_from_rejected_write(member, part, error, None));
            if member.kind.routes.batch.is_some() {
                snapshot.memory.quarantine.insert(part.member.clone(), member.object.metadata.generation);
            }
        }
        (Write::Delete(external), ErrorClass::NotFound) => deleted(member, external, Timestamp::UNIX_EPOCH),
        (Write::Delete(_), _)
            if error.doubts_identifier()
                && member.progress.delete.hidden.is_none()
                && member.kind.routes.absent_is_forbidden =>
        {
            member.progress.delete.hidden =
                Some(hold_from_rejected_write(member, part, error, Some(&suggested_fix())));
            member.cloudflare.found = Observed::Unread;
        }
        // Either the object or its blocker no longer exists. The delete that follows shows which.
        (Write::BeforeDelete(..), ErrorClass::NotFound) => member.progress.delete.cleared = true,
        // If the object can still be read, repeating the update at once would only use up the rate limit.
        (Write::Update(..), ErrorClass::NotFound) => {
            let hold = hold_from_rejected_write(member, part, error, None);
            member.progress.update.missed = Some(Hold { reason: Reason::APIError, ..hold });
            member.cloudflare.live = Observed::Unread;
        }
        _ => {
            member.progress.hold = Some(hold_for(member, part, error));
            snapshot.memory.full |= error.exceeds_quota();
            if batch::may_concern_one_part(error) {
                snapshot.memory.quarantine.insert(part.member.clone(), member.object.metadata.generation);
            }
        }
    }
}

/// Whether a create that was refused for this reason is tried again once the hostname's records are deleted.
fn may_displace(member: &Member, reason: Reason) -> bool {
    reason == Reason::HostnameConflict
        && super::displace::is_wanted(member)
        && !member.progress.create.is_obstructed
}

/// Whether a rejected write of a field, such as a zone's plan, may succeed with the other of POST and PUT. The object
/// does not show whether it has a subscription.
fn needs_other_method(member: &Member, part: &Part, class: ErrorClass) -> bool {
    let own_call = part.why.first().and_then(|diff| Some((member.kind.field(diff.field)?.own_call?, diff)));
    let Some((route, diff)) = own_call.filter(|(route, _)| route.first_by_post) else { return false };
    member.progress.update.wrong_method.is_none()
        && match is_posted(member, &route, diff) {
            true => matches!(class, ErrorClass::Invalid | ErrorClass::AlreadyExists),
            false => class == ErrorClass::NotFound,
        }
}

fn is_to_another_key(member: &Member) -> bool {
    let context = reading_context(member).ok();
    context
        .zip(member.cloudflare.live.seen())
        .is_some_and(|(context, live)| changes_key(member, &context, live))
}

/// Reserves the new key of an update that may have taken effect, if Cloudflare would give it to a second object too.
pub(super) fn record_unknown_rename(
    Snapshot { members, memory, .. }: &mut Snapshot,
    part: &Part,
    now: Timestamp,
) {
    if let Some(member) = members.get(&part.member)
        && let (Write::Update(..), Some(Ok(desired))) = (&part.write, member.desired.get())
        && !desired.rejects_duplicates
        && is_to_another_key(member)
    {
        memory.written.insert(part.member.clone(), now);
        memory.made.insert(desired.key.clone(), part.member.clone());
    }
}

/// Builds the hold for an error that has no special meaning for the kind.
fn hold_for(member: &Member, part: &Part, error: &ApiError) -> Hold {
    let awaited = awaited(member, &part.write).filter(|_| error.class() == ErrorClass::Invalid);
    let advice = match awaited {
        Some(needed) => Some(format!("it may need {needed}, so kflare will retry")),
        None if matches!(part.write, Write::Delete(_)) && error.doubts_identifier() => Some(suggested_fix()),
        None => None,
    };
    let mut hold = hold_from_rejected_write(member, part, error, advice.as_deref());
    // The former holder may have deleted a record that was to be replaced.
    if awaited.is_some() || member.progress.create.has_replaced && error.class() == ErrorClass::NotFound {
        hold.reason = Reason::APIError;
    }
    hold.retry_after = poll_interval_for(part, error).or(hold.retry_after);
    hold.may_clear = error.exceeds_quota();
    hold
}

/// Returns the retry delay for errors that are fixed in Cloudflare, where no watch event signals the fix.
fn poll_interval_for(part: &Part, error: &ApiError) -> Option<Duration> {
    match part.write {
        _ if error.exceeds_quota() => Some(limits::QUOTA_RECHECK),
        Write::Delete(_) if error.class() == ErrorClass::Invalid => Some(limits::REJECTED_DELETE_RECHECK),
        _ => None,
    }
}

/// Describes the prerequisite that a rejected create may be missing, such as the NS record for a DS record.
fn awaited(member: &Member, write: &Write) -> Option<&'static str> {
    let desired = member.desired.get()?.as_ref().ok().filter(|_| matches!(write, Write::Create(_)))?;
    (member.kind.hooks.checks.awaits)(&desired.canonical)
}

/// Records the deletion of an object, which is either the member's own or a duplicate from a delayed create.
pub(super) fn deleted(member: &mut Member, external: &str, now: Timestamp) {
    if let Observed::Seen(found, _) = &mut member.cloudflare.found {
        found.retain(|object| member.kind.id_of(object) != Some(external));
    }
    let own = member.kind.external_id(&member.object) == Some(external);
    if own {
        member.cloudflare.live = Observed::Absent(now);
    }
    if member.object.is_deleting() {
        member.progress.delete.done = true;
    }
}

/// Applies the outcome of a write that got no response.
pub(crate) fn unanswered(snapshot: &mut Snapshot, part: &Part, outcome: &Outcome, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    let doing = doing(member, &part.write);
    let hold = match outcome {
        Outcome::NotSent(TransportFailure::Yielded) => {
            member.progress.deferred = true;
            return;
        }
        Outcome::NotSent(cause) => {
            member.progress.rejected = call_of(&part.write);
            Hold::from_cause(cause, &doing)
        }
        Outcome::Unknown(cause) => {
            snapshot.memory.written.insert(part.member.clone(), now);
            lag::record_unknown_create(&mut snapshot.unanswered, member, part);
            lag::record_applied_fields(&mut snapshot.memory, member, part, false);
            Hold::from_cause(cause, &doing)
        }
        _ => Hold::new(Reason::InternalError, "the response does not match the request"),
    };
    member.progress.hold = Some(hold);
}
