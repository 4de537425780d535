//! Applies the outcome of a Cloudflare write to a plain object, so that the object usually does not have to be read again.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::Reason;
use kinds::table::Update;
use model::{
    Act, Hold, Member, Memory, Observed, Outcome, Part, Proof, Reply, Request, Snapshot, Write, batch, lag,
    secret_input,
};
use serde_json::Value;

use super::rejection::{deleted, record_unknown_rename, refused, unanswered};
use super::{losses, rotation, sub_resource};
use crate::ownership::synced::was_in_sync;
use crate::shape::{switches, upload};

pub(crate) fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    batch::record_failure(snapshot, act, &outcome, now);
    if matches!(outcome, Outcome::Done(_)) && !snapshot.deletions.responses.is_empty() {
        act.parts.iter().for_each(|part| record_skipped_checks(snapshot, part));
    }
    if let (Request::Cloudflare { call, .. }, Outcome::Done(_), [part]) =
        (&act.request, &outcome, &act.parts[..])
        && let Some(member) = snapshot.members.get_mut(&part.member)
        && call.form.is_some()
    {
        secret_input::note_sent(member);
    }
    let is_replacement =
        act.parts.len() > 1 && act.parts.iter().any(|part| matches!(part.write, Write::Displace(..)));
    if is_replacement
        && let Some(member) = act.parts.first().and_then(|part| snapshot.members.get_mut(&part.member))
    {
        let create = &mut member.progress.create;
        (create.has_replaced, create.conflict, create.exists) = (true, None, None);
    }
    // A replacement is never split, so its failure is that of its create, which is the last part.
    let has_failed = !matches!(outcome, Outcome::Done(_));
    let parts = act.parts.iter().skip(if is_replacement && has_failed { act.parts.len() - 1 } else { 0 });
    if matches!(outcome, Outcome::Unknown(_))
        || matches!(&outcome, Outcome::Refused(error) if error.may_have_happened())
    {
        parts.clone().for_each(|part| record_unknown_rename(snapshot, part, now));
    }
    let results = match outcome {
        Outcome::Done(Reply::Batch(results)) => results,
        Outcome::Done(Reply::Cloudflare(result)) => vec![result; act.parts.len()],
        Outcome::Refused(error) => {
            let count = parts.len();
            return parts.for_each(|part| refused(snapshot, part, &error, count));
        }
        outcome => return parts.for_each(|part| unanswered(snapshot, part, &outcome, now)),
    };
    parts.zip(results).for_each(|(part, result)| done(snapshot, part, result, now));
    refresh_lookups(snapshot, act);
}

fn done(snapshot: &mut Snapshot, part: &Part, mut result: Value, now: Timestamp) {
    snapshot.memory.written.insert(part.member.clone(), now);
    snapshot.memory.quarantine.remove(&part.member);
    snapshot.memory.failed_batches.remove(&part.member);
    snapshot.memory.succeeded = Some(now);
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    member.progress.rejected_batch_size = None;
    switches::identify(member, &mut result);
    complete(member, part, &mut result);
    if let Some(secret) = rotation::take(member, part, &mut result) {
        snapshot.memory.unstored.insert(part.member.clone(), secret);
    }
    lag::record_written_key(&mut snapshot.memory.made, member, part);
    lag::record_applied_fields(&mut snapshot.memory, member, part, true);
    let field = part.why.first().and_then(|diff| member.kind.field(diff.field));
    let separate = field.filter(|field| field.separate_call().is_some());
    let is_upload = member.kind.content_routes().is_some() && separate.is_none();
    match &part.write {
        Write::Create(_) => match result.pointer(member.kind.identity.wire) {
            Some(_) => {
                lag::record_new_parent(member, now);
                (member.progress.create.done, member.progress.update.missed) = (true, None);
                member.progress.upload.done = is_upload;
                sub_resource::created(member, now);
                member.cloudflare.issued = Observed::Unread;
                member.cloudflare.live = Observed::Seen(result, now);
            }
            None => {
                member.progress.hold =
                    Some(Hold::new(Reason::APIError, "Cloudflare's create response contains no ID"))
            }
        },
        Write::Update(..) => {
            let is_read_back = record_update(&mut snapshot.memory, member, part);
            if let Proof::Failover(cause) = &part.proof {
                // The notes about the object must follow the move.
                let progress = &mut member.progress.registry;
                (progress.moved_because, progress.has_asked) = (Some(cause.as_str().into()), false);
            }
            if is_upload {
                upload::written(member, part);
            }
            if let Some(field) = separate {
                sub_resource::written(member, field, part, result, now);
                upload::field_written(member, field);
                snapshot.memory.operating =
                    member.progress.update.operation.as_ref().map(|_| part.member.clone());
                return;
            }
            // The response from a separate route, such as a zone's subscription, lacks the object, so it is read again.
            let shows = member.kind.id_of(&result) == member.kind.external_id(&member.object);
            // If each field is patched in a separate concurrent call, no single response shows all changes.
            let alone = member.kind.routes.update != Update::PatchEach && !is_read_back;
            member.cloudflare.live =
                if shows && alone { Observed::Seen(result, now) } else { Observed::Unread };
        }
        Write::Delete(external) => deleted(member, external, now),
        Write::Displace(_, record) => member.progress.create.displaced.push(record.clone()),
        Write::BeforeDelete(..) => member.progress.delete.cleared = true,
        _ => {}
    }
}

/// Records an accepted update, and returns whether the object must be read to judge it.
///
/// If the response has only the ID, an edit is judged by the next drift check. A difference that this finds may be a change in
/// the dashboard, or the edit that Cloudflare did not apply. Only a read after the repair tells which.
fn record_update(memory: &mut Memory, member: &mut Member, part: &Part) -> bool {
    member.progress.update.record(&part.why);
    // The writes of a batch name only the fields that they change.
    if !member.kind.routes.writes_return_id && member.kind.routes.batch.is_none() {
        lag::record_changes(memory, part);
    }
    if !member.kind.routes.writes_return_id || is_read_after_write(member) {
        return is_read_after_write(member);
    }
    let is_repair = was_in_sync(member);
    if is_repair {
        member.progress.update.sent = memory.unconfirmed.get(&part.member).cloned().unwrap_or_default();
    } else {
        memory.unconfirmed.insert(part.member.clone(), part.why.clone());
    }
    is_repair
}

/// Where the response to a write has only the ID, assumes that Cloudflare has stored what was sent.
fn complete(member: &Member, part: &Part, result: &mut Value) {
    let (Write::Create(body) | Write::Update(_, body)) = &part.write else { return };
    if member.kind.routes.writes_return_id && member.kind.id_of(result).is_some() {
        let mut object = body.clone();
        super::predict::replace(&mut object, result);
        *result = object;
    }
}

/// Whether only a read shows in which form Cloudflare has stored a secret.
fn is_read_after_write(member: &Member) -> bool {
    member.kind.routes.writes_return_id && member.kind.returns_secret()
}

/// Refreshes updated objects in all members' lookup results, since an update may have changed an object's key.
fn refresh_lookups(snapshot: &mut Snapshot, act: &Act) {
    let changed = act.parts.iter().filter(|part| matches!(part.write, Write::Update(..)));
    let changed: BTreeMap<String, Value> = changed
        .filter_map(|part| {
            let member = snapshot.members.get(&part.member)?;
            let live = member.cloudflare.live.seen()?;
            Some((member.kind.id_of(live)?.to_owned(), live.clone()))
        })
        .collect();
    if changed.is_empty() {
        return;
    }
    for member in snapshot.members.values_mut() {
        let Observed::Seen(found, _) = &mut member.cloudflare.found else { continue };
        for object in found {
            let now = member.kind.id_of(object).and_then(|id| changed.get(id));
            if let Some(now) = now.cloned() {
                *object = now;
            }
        }
    }
}

/// Makes the object that was just claimed the member's live object.
pub(crate) fn claimed(member: &mut Member) {
    let Some(external) = member.external_id().map(str::to_owned) else { return };
    let is_it = |object: &&Value| member.kind.id_of(object) == Some(&external);
    if member.progress.create.done && is_read_after_write(member) {
        member.cloudflare.live = Observed::Unread;
        return;
    }
    // Keep the response to kflare's own write, which is newer than the lookup result.
    if member.cloudflare.live.seen().as_ref().is_some_and(is_it) {
        return;
    }
    let found = match &member.cloudflare.found {
        Observed::Seen(found, began) => found.iter().find(is_it).map(|object| (object, *began)),
        _ => None,
    };
    let found = found.filter(|_| !member.needs_own_read());
    member.cloudflare.live =
        found.map_or(Observed::Unread, |(object, began)| Observed::Seen(object.clone(), began));
}

/// Keeps what the guards of a write could not check for its Event. Once the write is absorbed, they no longer apply.
fn record_skipped_checks(snapshot: &mut Snapshot, part: &Part) {
    let Some(member) = snapshot.members.get(&part.member) else { return };
    if let Some(event) = losses::of_write(snapshot, member, &part.write).skipped_checks()
        && let Some(member) = snapshot.members.get_mut(&part.member)
    {
        member.progress.delete.skipped_checks = Some(Box::new(event));
    }
}
