//! Checks the remaining quota of a parent, such as a zone's DNS record limit, before a batch of creates is sent.
//!
//! Cloudflare rejects an over-quota batch as a whole and does not say which create exceeded the limit. A single create
//! gets a clear error, so it is checked only if the parent is already known to be full.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use cf_api::request::Method;
use jiff::Timestamp;
use kinds::table::{Lifecycle, Usage};
use kinds::{Reason, names};
use serde_json::Value;

use crate::decide::lifecycle::step;
use crate::limits;
use crate::model::act::Write;
use crate::model::hold::Hold;
use crate::model::read::{Read, ReadResponse, ReadTarget};
use crate::model::request::{reading_context, request};
use crate::model::snapshot::{Member, Observed, Snapshot};
use crate::model::step::Step;
use crate::model::unit::{MemberId, UnitKey};
use crate::model::{context, policy};
use crate::observe::read::{guarded, is_settled};

/// The minimum number of pending creates for which the quota is read first.
const CREATES_MIN: usize = 2;

/// Returns the quota read, if one is needed for the pending creates under a parent and this reconcile has not sent it
/// yet.
pub(crate) fn read(snapshot: &Snapshot) -> Option<Read> {
    if !matches!(snapshot.unit, UnitKey::Children { .. }) || snapshot.usage_asked {
        return None;
    }
    let mut creators = creators(snapshot);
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
    snapshot.usage_asked = true;
    let usage = read.members.first().and_then(|id| usage(snapshot.members.get(id)?));
    let (Some(usage), ReadResponse::One(answer)) = (usage, answer) else { return };
    let number = |pointer: &str| answer.pointer(pointer).and_then(Value::as_u64);
    let (Some(most), Some(held)) = (number(usage.most), number(usage.held)) else { return };
    let Demand { going, creating } = next(snapshot, began);
    // Cloudflare executes the deletes of a batch before its creates.
    let room = usize::try_from(most.saturating_sub(held)).unwrap_or(usize::MAX).saturating_add(going);
    snapshot.memory.full = creating.len() > room;
    for id in creating.into_iter().skip(room) {
        if let Some(member) = snapshot.members.get_mut(&id) {
            member.progress.quota_limit = Some(most);
        }
    }
}

/// Returns the hold for a member whose create would exceed the quota.
pub(crate) fn hold(member: &Member) -> Option<Hold> {
    let most = member.progress.quota_limit?;
    let parent = member.kind.parent()?.kind;
    let message = format!(
        "quota exceeded: the {parent} has reached its limit of {most} objects of this kind; delete some, or \
         upgrade its Cloudflare plan"
    );
    let mut hold = Hold::new(Reason::TerminalError, message);
    hold.retry_after = Some(limits::QUOTA_RECHECK);
    hold.may_clear = true;
    Some(hold)
}

fn usage(member: &Member) -> Option<Usage> {
    member.kind.routes.batch?.usage
}

/// Returns the members that are likely to create an object next. A false positive only costs one extra read.
fn creators(snapshot: &Snapshot) -> impl Iterator<Item = (&MemberId, &Member)> {
    snapshot.members.iter().filter(|(_, member)| creates(member))
}

fn creates(member: &Member) -> bool {
    let object = &member.object;
    let is_idle = is_settled(member) || policy::is_paused(object) || object.is_deleting();
    if is_idle || member.kind.lifecycle == Lifecycle::Observed || member.progress.marked.is_some() {
        return false;
    }
    let is_known = member.kind.external_id(object).is_some() || object.annotation(names::ADOPT_ID).is_some();
    if member.live.seen().is_some() || (is_known && !matches!(member.live, Observed::Absent(_))) {
        return false;
    }
    let Ok(context) = reading_context(member) else { return false };
    let Ok(desired) = context::desired(member, &context) else { return false };
    match member.found {
        Observed::Absent(_) => true,
        Observed::Unread => guarded(member, desired),
        Observed::Seen(..) | Observed::Failed(_) => false,
    }
}

/// The members' pending writes: the number of deletes, and the members that will create an object, in priority order.
struct Demand {
    going: usize,
    creating: Vec<MemberId>,
}

fn next(snapshot: &Snapshot, now: Timestamp) -> Demand {
    let mut going = 0;
    let mut creating = Vec::new();
    for (id, member) in &snapshot.members {
        match step(snapshot, id, member, now) {
            Step::Cloudflare(_, planned) => {
                going += planned.iter().filter(|act| matches!(act.write, Write::Delete(_))).count();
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
    Demand { going, creating: creating.into_iter().map(|(id, _)| id.clone()).collect() }
}
