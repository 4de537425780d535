//! Tracks recent writes, because Cloudflare's reads can lag behind its writes.
//!
//! For [`limits::READS_MAY_LAG`] after a write, an object that is missing from a read is not treated as deleted, and no
//! second object with the same key is created.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::Reason;

use crate::act::{FieldDiff, Part, Write};
use crate::create_intent::CreateIntent;
use crate::difference::{is_set, set_names};
use crate::hold::Hold;
use crate::progress::Memory;
use crate::request::{full_key, reading_context};
use crate::snapshot::Snapshot;
use crate::step::ApplyTask;
use crate::unit::MemberId;
use crate::{Member, Observed, context, limits};

/// Returns a hold if a read that started at `began` may be missing a recent write to the member's object. The write may
/// have come from this process or the previous one.
pub fn recently_written(snapshot: &Snapshot, id: &MemberId, began: Timestamp) -> Result<(), Hold> {
    if !may_lag(&snapshot.memory, id, began) {
        return Ok(());
    }
    let message = "waiting for a recent write to become visible in Cloudflare";
    Err(Hold { retry_after: Some(limits::READS_MAY_LAG), ..Hold::new(Reason::APIError, message) })
}

/// Returns true if a read that started at `began` may not yet reflect a write for this member, or a write by the
/// previous process.
pub fn may_lag(memory: &Memory, id: &MemberId, began: Timestamp) -> bool {
    // A write time far in the future means that the clock has since been set back, so it is ignored.
    let lag = limits::READS_MAY_LAG;
    let written = memory.written.get(id).or(memory.since.as_ref());
    written.is_some_and(|written| began < *written + lag && *written < began + lag)
}

/// Returns true if a changed spec looked in sync in a read that may predate kflare's last write. If the change undid the
/// previous one, that read hides the need to write again.
pub fn may_hide_revert(snapshot: &Snapshot, id: &MemberId, member: &Member) -> bool {
    let Observed::Seen(_, began) = member.cloudflare.live else { return false };
    let is_edited = member.object.observed_generation() != Some(member.object.metadata.generation);
    let has_written = member.progress.create.done || !member.progress.update.fields.is_empty();
    let memory = &snapshot.memory;
    // An entry with the start time only stands for what the previous process may have written.
    let is_own_write = memory.written.get(id).is_some_and(|at| Some(*at) > memory.since);
    is_edited && !has_written && is_own_write && may_lag(memory, id, began)
}

/// Remembers what an update was to change, so that [`ensure_no_write_is_undone`] recognizes a read from before it.
pub fn record_changes(memory: &mut Memory, part: &Part) {
    let earlier = memory.unconfirmed.entry(part.member.clone()).or_default();
    earlier.retain(|diff| part.why.iter().all(|later| later.field != diff.field));
    earlier.extend_from_slice(&part.why);
}

/// Holds an update while the read shows the old value of a field that kflare has just changed, and that the spec has dropped
/// since. A write may repeat what it has read, and no later reconcile would correct that field.
pub fn ensure_no_write_is_undone(task: &ApplyTask<'_>, diffs: &[FieldDiff]) -> Result<(), Hold> {
    let ApplyTask { snapshot, id, member, context, .. } = *task;
    let (Observed::Seen(live, began), Some(earlier)) =
        (&member.cloudflare.live, snapshot.memory.unconfirmed.get(id))
    else {
        return Ok(());
    };
    let canonical = (member.kind.hooks.conversion.canonical)(live, &context.parents);
    let is_hidden = |change: &FieldDiff| {
        !is_set(&member.object, change.field)
            && diffs.iter().all(|diff| diff.field != change.field)
            && member
                .kind
                .field(change.field)
                .is_some_and(|field| canonical.pointer(field.wire) == Some(&change.from))
    };
    if earlier.iter().any(is_hidden) { recently_written(snapshot, id, *began) } else { Ok(()) }
}

/// Records a create with an unknown outcome. It may have taken effect, or may still do so.
pub fn record_unknown_create(
    unanswered: &mut BTreeMap<String, (MemberId, CreateIntent)>,
    member: &Member,
    part: &Part,
) {
    if let (Write::Create(_), Some(intent)) = (&part.write, CreateIntent::of(&member.object)) {
        unanswered.insert(intent.key.clone(), (part.member.clone(), intent));
    }
}

/// Records that a member found the object from a create whose response was lost. This counts as a recent write, because
/// an object that appears in one list can still be missing from the next.
pub fn record_recovered_create(snapshot: &mut Snapshot, id: &MemberId, intent: CreateIntent, now: Timestamp) {
    if snapshot.unanswered.get(&intent.key).is_some_and(|(sender, _)| sender == id) {
        snapshot.memory.written.insert(id.clone(), now);
        snapshot.memory.made.insert(intent.key, id.clone());
    }
}

/// Returns a hold if another member's create for the same key may take effect after a read that started at `began`, and
/// Cloudflare would accept both objects.
pub fn no_create_in_flight(task: &ApplyTask<'_>, began: Option<Timestamp>) -> Result<(), Hold> {
    let ApplyTask { snapshot, id, desired, .. } = *task;
    let Some((other, intent)) = snapshot.unanswered.get(&desired.key) else { return Ok(()) };
    if other == id || desired.rejects_duplicates || began.is_some_and(|began| intent.is_over(began)) {
        return Ok(());
    }
    let message =
        format!("waiting for {other}, whose request to create the same object may still take effect");
    Err(Hold { retry_after: Some(limits::READS_MAY_LAG), ..Hold::new(Reason::APIError, message) })
}

/// Updates the keys of recently written objects after a successful write, since lists may not show the change yet.
pub fn record_written_key(made: &mut BTreeMap<String, MemberId>, member: &Member, part: &Part) {
    if let Ok(context) = reading_context(member) {
        // An object is not read before it is deleted, so assume that it had the key from the spec.
        let before = match member.cloudflare.live.seen() {
            Some(before) => Some(full_key(member, before, &context.parents)),
            None => context::desired(member, &context).ok().map(|desired| desired.key.clone()),
        };
        if let Some(key) = before.filter(|key| made.get(key) == Some(&part.member)) {
            made.remove(&key);
        }
    }
    if let (Write::Create(_) | Write::Update(..), Some(Ok(desired))) = (&part.write, member.desired.get()) {
        made.insert(desired.key.clone(), part.member.clone());
    }
}

/// Remembers the optional fields that a write set, so that they are cleared if the spec drops them before the status
/// lists them. A write that is not confirmed may have left earlier fields in place, so those are kept.
pub fn record_applied_fields(memory: &mut Memory, member: &Member, part: &Part, is_confirmed: bool) {
    if matches!(part.write, Write::Create(_) | Write::Update(..)) {
        let mut fields = memory.applied.remove(&part.member).filter(|_| !is_confirmed).unwrap_or_default();
        let set = set_names(member);
        fields.retain(|field| !set.contains(field));
        fields.extend(set);
        if !fields.is_empty() {
            memory.applied.insert(part.member.clone(), fields);
        }
    }
}

/// Reserves the keys of objects that the previous process may have created just before it stopped. Lists may not show
/// these objects yet, even if a read by ID does. The reservation prevents another member from creating a duplicate.
pub fn reserve_unlisted_keys(snapshot: &mut Snapshot, read: &[MemberId]) {
    let Snapshot { members, memory, .. } = snapshot;
    for id in read {
        let Some(member) = members.get(id) else { continue };
        let (Observed::Absent(began) | Observed::Seen(_, began)) = member.cloudflare.live else { continue };
        if memory.written.contains_key(id) || !may_lag(memory, id, began) {
            continue;
        }
        let Ok(context) = reading_context(member) else { continue };
        if let (Ok(desired), Some(since)) = (context::desired(member, &context), memory.since) {
            memory.written.insert(id.clone(), since);
            memory.made.insert(desired.key.clone(), id.clone());
        }
    }
}

/// Records that kflare created the member's object, if other kinds can reference it. Their requests may fail until the
/// new object has propagated within Cloudflare.
pub fn record_new_parent(member: &mut Member, now: Timestamp) {
    if member.kind.is_referenced() {
        member.is_young = true;
        member.progress.create.new_parent_at.get_or_insert(now);
    }
}
