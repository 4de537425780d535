//! Checks the remaining quota of a parent, such as a zone's DNS record limit, before a batch of creates is sent.
//!
//! Cloudflare rejects an over-quota batch as a whole and does not say which create exceeded the limit. A single create
//! gets a clear error, so it is checked only if the parent is already known to be full.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use cf_api::request::Method;
use jiff::Timestamp;
use kinds::table::Usage;
use model::request::{reading_context, request};
use model::{Member, MemberId, Read, ReadResponse, ReadTarget, Snapshot, Step, UnitKey, Write};
use serde_json::Value;

use crate::decide::lifecycle::step;
use crate::shape;

/// The minimum number of pending creates for which the quota is read first.
const CREATES_MIN: usize = 2;

/// Returns the quota read, if one is needed for the pending creates under a parent and this reconcile has not sent it
/// yet.
pub(crate) fn read(snapshot: &Snapshot) -> Option<Read> {
    if !matches!(snapshot.unit, UnitKey::Children { .. }) || snapshot.quota_room.is_some() {
        return None;
    }
    // A false positive only costs one extra read.
    let mut creators = snapshot.members.iter().filter(|(_, member)| shape::is_about_to_create(member));
    let (id, member) = creators.next()?;
    let usage = usage(member)?;
    if !snapshot.memory.full && 1 + creators.count() < CREATES_MIN {
        return None;
    }
    let context = reading_context(member).ok()?;
    Some(Read {
        cred: context.cred.clone(),
        members: vec![id.clone()],
        what: ReadTarget::Usage,
        request: request(Method::Get, usage.path, &context, "")?,
        paging: None,
        class: snapshot.members.values().map(|member| member.class).min().unwrap_or(Class::Drift),
    })
}

/// Applies the quota response to the snapshot and flags the members whose creates would exceed the quota. If the read
/// failed, the creates proceed and Cloudflare enforces the limit.
pub(crate) fn fold(snapshot: &mut Snapshot, read: &Read, answer: &ReadResponse, began: Timestamp) {
    snapshot.quota_room = Some(usize::MAX);
    let usage = read.members.first().and_then(|id| usage(snapshot.members.get(id)?));
    let (Some(usage), ReadResponse::One(answer)) = (usage, answer) else { return };
    let number = |pointer: &str| answer.pointer(pointer).and_then(Value::as_u64);
    let (Some(most), Some(held)) = (number(usage.most), number(usage.held)) else { return };
    let (deletes, creating) = pending(snapshot, began);
    // Cloudflare executes the deletes of a batch before its creates.
    let room = usize::try_from(most.saturating_sub(held)).unwrap_or(usize::MAX).saturating_add(deletes);
    snapshot.quota_room = Some(room.saturating_sub(creating.len()));
    snapshot.memory.full = creating.len() > room;
    for id in creating.into_iter().skip(room) {
        if let Some(member) = snapshot.members.get_mut(&id) {
            member.progress.create.quota_limit = Some(most);
        }
    }
}

fn usage(member: &Member) -> Option<Usage> {
    member.kind.routes.batch?.usage
}

/// Returns the number of pending deletes, and the members that will create an object, in priority order.
fn pending(snapshot: &Snapshot, now: Timestamp) -> (usize, Vec<MemberId>) {
    let mut deletes = 0;
    let mut creating = Vec::new();
    for (id, member) in &snapshot.members {
        match step(snapshot, id, member, now) {
            Step::Cloudflare(_, planned) => {
                deletes += planned.iter().filter(|act| matches!(act.write, Write::Delete(_))).count();
            }
            Step::Kubernetes(Write::Prepare, _) => creating.push((id, member)),
            _ => {}
        }
    }
    creating.sort_by_key(|(id, member)| (member.class, member.object.metadata.creation_timestamp, *id));
    // Among members with the same key, at most the first creates an object.
    let mut keys = BTreeSet::new();
    creating.retain(|(_, member)| {
        let key = member.desired.get().and_then(|desired| Some(desired.as_ref().ok()?.key.as_str()));
        key.is_none_or(|key| keys.insert(key))
    });
    (deletes, creating.into_iter().map(|(id, _)| id.clone()).collect())
}
