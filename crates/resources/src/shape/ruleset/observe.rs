//! Reads a phase's entry point, and applies the responses to reads and writes to the snapshot.

use std::collections::BTreeMap;

use cf_api::error::{ApiError, Class as ErrorClass};
use jiff::Timestamp;
use kinds::Reason;
use kinds::hooks::rule::REF_PREFIX;
use kinds::json::text;
use model::{
    Act, EntryPoint, Hold, Member, MemberId, Observed, Outcome, Part, Read, ReadFault, ReadResponse,
    ReadTarget, Reply, Request, Snapshot, Write, call_of, hold_from_rejected_write, reading_context,
    unexpected_response,
};
use serde_json::{Value, json};

use super::request::{POSITION, Target, reading};
use super::{adoption, instance};
use crate::shape::object::rejection::{refused, unanswered};
use crate::shape::reading::{is_idle, shared_read_failed};

/// The errors for a ref that exists and for an entry point that exists. kflare creates only what its read did not show,
/// so these mean that the read is outdated.
const ALREADY_EXISTS: [i64; 2] = [20023, 20217];

/// Returns the read of the entry point, if it is unread and a member needs it.
pub(super) fn read(snapshot: &Snapshot) -> Option<Read> {
    let target = Target::of(snapshot).filter(|_| matches!(snapshot.phase.entry_point, Observed::Unread))?;
    let is_doubted = |id| snapshot.phase.doubted.as_ref().is_some_and(|(doubted, _)| doubted == id);
    let readers =
        snapshot.members.iter().filter(|(id, member)| needs_entry_point(snapshot, member) || is_doubted(*id));
    let context = readers
        .filter_map(|(_, member)| reading_context(member).ok())
        .find(|context| context.parent == target.parent && !snapshot.refused.contains(context.cred))?;
    Some(Read {
        cred: context.cred.clone(),
        members: snapshot.members.keys().cloned().collect(),
        what: ReadTarget::EntryPoint,
        request: target.read().ok()?,
        paging: None,
        class: snapshot.members.values().map(|member| member.class).min()?,
    })
}

/// Returns true if the member's next step depends on the entry point.
fn needs_entry_point(snapshot: &Snapshot, member: &Member) -> bool {
    let is_released = member.object.is_deleting() && !member.object.has_finalizer();
    !is_idle(snapshot, member) && !is_released
}

/// Applies the response to the read of the entry point.
pub(super) fn fold(snapshot: &mut Snapshot, read: &Read, answer: ReadResponse, began: Timestamp) {
    let entry_point = match answer {
        ReadResponse::One(ruleset) => EntryPoint::parse(ruleset).map(Some).ok_or_else(unexpected_response),
        ReadResponse::Many { .. } => Err(unexpected_response()),
        ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => Ok(None),
        ReadResponse::Failed(fault) => Err(fault),
    };
    let doubted = snapshot.phase.doubted.take();
    let entry_point = match entry_point {
        Ok(entry_point) => entry_point,
        Err(fault) => {
            let doing = reading(snapshot);
            return shared_read_failed(snapshot, read, &fault, &doing, |all, it, _| {
                needs_entry_point(all, it)
            });
        }
    };
    let revision = entry_point.as_ref().map(EntryPoint::revision);
    if let (Some((id, version)), Some((written, newest))) = (&revision, &snapshot.memory.revision)
        && id == written
        && version < newest
    {
        // The read is older than kflare's last write, so the next reconcile reads again.
        let waiting = snapshot.members.values_mut().filter(|member| member.progress.hold.is_none());
        return waiting.for_each(|member| member.progress.deferred = true);
    }
    if let Some((id, _)) = doubted.filter(|(_, planned_from)| *planned_from != revision)
        && let Some(member) = snapshot.members.get_mut(&id)
    {
        (member.progress.hold, member.progress.rejected) = (None, None);
        snapshot.memory.quarantine.remove(&id);
    }
    show(snapshot, entry_point, began);
}

/// Stores the entry point, and gives each member its rule.
fn show(snapshot: &mut Snapshot, mut entry_point: Option<EntryPoint>, at: Timestamp) {
    let phase = &mut snapshot.phase;
    if phase.owners.is_empty() {
        for (id, member) in &snapshot.members {
            phase.owners.extend(instance::refs(member).map(|reference| (reference, id.clone())));
        }
    }
    phase.adopted.clear();
    let mut rules = BTreeMap::new();
    if let Some(entry_point) = &mut entry_point {
        entry_point.rules.retain(|rule| !phase.deleted.contains(text(rule, "id")));
        let mut own: BTreeMap<MemberId, &Value> = BTreeMap::new();
        for (owner, rule) in entry_point.rules.iter().filter_map(|rule| Some((phase.owner(rule)?, rule))) {
            // If both spellings of a ref exist, the choice must not depend on their order, which kflare changes.
            let kept = own.entry(owner.clone()).or_insert(rule);
            if text(rule, "ref") > text(kept, "ref") {
                *kept = rule;
            }
        }
        let others = snapshot.members.iter().filter(|(id, _)| !own.contains_key(*id));
        let adopted = adoption::assign(phase, others, &entry_point.rules);
        for (owner, rule) in own.into_iter().chain(adopted) {
            let mut rule = rule.clone();
            rule["ruleset_id"] = json!(entry_point.id);
            // An observer may name the rule of another instance. In its status, that ref would make the rule its own.
            if text(&rule, "ref").starts_with(REF_PREFIX) && phase.owner(&rule) != Some(&owner) {
                rule["ref"] = Value::Null;
            }
            rules.insert(owner, rule);
        }
    }
    for (id, member) in &mut snapshot.members {
        member.cloudflare.live =
            rules.remove(id).map_or(Observed::Absent(at), |rule| Observed::Seen(rule, at));
    }
    phase.entry_point =
        entry_point.map_or(Observed::Absent(at), |entry_point| Observed::Seen(entry_point, at));
}

/// Applies the outcome of a write to a rule or to the entry point.
pub(super) fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    let (Request::Cloudflare { call, .. }, [part]) = (&act.request, act.parts.as_slice()) else { return };
    if let (Write::Move(_), Some(member)) = (&part.write, snapshot.members.get_mut(&part.member)) {
        member.progress.rule.moved = true;
    }
    match outcome {
        Outcome::Done(Reply::Cloudflare(result)) => written(snapshot, part, result, now),
        Outcome::Refused(error) if error.class() == ErrorClass::NotFound && is_deletion(&part.write) => {
            written(snapshot, part, Value::Null, now);
        }
        Outcome::Refused(error) => {
            let has_position = call.body.as_ref().is_some_and(|body| body.get(POSITION).is_some());
            rejected(snapshot, part, &error, has_position);
        }
        outcome => {
            if matches!(outcome, Outcome::Unknown(_)) {
                snapshot.phase.entry_point = Observed::Unread;
            }
            unanswered(snapshot, part, &outcome, now);
        }
    }
}

const fn is_deletion(write: &Write) -> bool {
    matches!(write, Write::Delete(_) | Write::DeleteEntryPoint(_))
}

fn written(snapshot: &mut Snapshot, part: &Part, result: Value, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    snapshot.memory.written.insert(part.member.clone(), now);
    member.progress.rule.moved |= part.why.iter().any(|diff| diff.field == POSITION);
    member.progress.update.record(&part.why);
    member.progress.create.done |= matches!(part.write, Write::Create(_));
    member.progress.delete.done |= is_deletion(&part.write);
    match &part.write {
        Write::DeleteEntryPoint(_) => return show(snapshot, None, now),
        Write::Delete(id) => drop(snapshot.phase.deleted.insert(id.clone())),
        Write::Move(_) => {}
        _ => drop(snapshot.memory.quarantine.remove(&part.member)),
    }
    match EntryPoint::parse(result) {
        Some(entry_point) => {
            snapshot.memory.revision = Some(entry_point.revision());
            show(snapshot, Some(entry_point), now);
        }
        None => snapshot.phase.entry_point = Observed::Unread,
    }
}

/// Puts a hold on the member. If the cause may be an outdated read, such as a neighbour that was deleted since, the
/// entry point is read again, and the write is planned anew if it has changed.
fn rejected(snapshot: &mut Snapshot, part: &Part, error: &ApiError, has_position: bool) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    let is_invalid = error.class() == ErrorClass::Invalid && !error.doubts_identifier();
    let is_outdated = error.class() == ErrorClass::NotFound
        || ALREADY_EXISTS.iter().any(|code| error.has_code(*code))
        || is_invalid && matches!(part.write, Write::Move(_));
    let may_be_outdated = is_outdated || is_invalid && has_position && !error.exceeds_quota();
    if may_be_outdated && !std::mem::replace(&mut member.progress.rule.read_again, true) {
        let revision = snapshot.phase.entry_point.seen().map(EntryPoint::revision);
        snapshot.phase.doubted = Some((part.member.clone(), revision));
        snapshot.phase.entry_point = Observed::Unread;
    } else if error.may_have_happened() {
        snapshot.phase.entry_point = Observed::Unread;
    }
    if is_outdated {
        let hold = hold_from_rejected_write(member, part, error, None);
        member.progress.hold = Some(Hold { reason: Reason::APIError, ..hold });
        member.progress.rejected = call_of(&part.write);
        return;
    }
    refused(snapshot, part, error, 1);
    if is_invalid && let Some(member) = snapshot.members.get(&part.member) {
        snapshot.memory.quarantine.insert(part.member.clone(), member.object.metadata.generation);
        if error.exceeds_quota() && matches!(part.write, Write::Create(_)) {
            snapshot.phase.full.clone_from(&member.progress.hold);
        }
    }
}
