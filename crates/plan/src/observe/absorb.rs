//! Applies the outcome of a write to the snapshot, so that the written object usually does not have to be read again.
//!
//! This module only records state. The next call to [`decide`](crate::decide()) determines any further writes.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::table::Update;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::decide::api_error::doing;
use crate::decide::batch;
use crate::model::act::{Act, Outcome, Part, Reply, Request, Target, Write};
use crate::model::create_intent::CreateIntent;
use crate::model::hold::Hold;
use crate::model::snapshot::{
    Claim, ExistingSecret, IntentOrigin, Labelled, Lookup, Member, Observed, Snapshot,
};
use crate::model::unit::{MemberId, UnitKey};
use crate::observe::lag;
use crate::observe::rejection::refused;
use crate::ownership::issued_secret;
use crate::shape::{ruleset, sub_resource, switches, upload};

/// Updates the snapshot with the outcome of an act.
pub fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    if matches!(act.request, Request::Cloudflare { .. }) {
        batch::record_failure(snapshot, act, &outcome, now);
    }
    match (&act.request, outcome) {
        (Request::Kubernetes(patch), outcome) => {
            for part in &act.parts {
                kubernetes(snapshot, part, patch.target, &outcome, now);
            }
        }
        (Request::Cloudflare { .. }, outcome) if matches!(snapshot.unit, UnitKey::Phase { .. }) => {
            ruleset::absorb(snapshot, act, outcome, now);
        }
        (Request::Cloudflare { .. }, Outcome::Done(Reply::Batch(results))) => {
            for (part, result) in act.parts.iter().zip(results) {
                done(snapshot, part, result, now);
            }
            refresh_lookups(snapshot, act);
        }
        (Request::Cloudflare { .. }, Outcome::Done(Reply::Cloudflare(result))) => {
            for part in &act.parts {
                done(snapshot, part, result.clone(), now);
            }
            refresh_lookups(snapshot, act);
        }
        (Request::Cloudflare { .. }, Outcome::Refused(error)) => {
            for part in &act.parts {
                refused(snapshot, part, &error, act.parts.len());
            }
        }
        (Request::Cloudflare { .. }, outcome) => {
            for part in &act.parts {
                unanswered(snapshot, part, &outcome, now);
            }
        }
    }
}

fn kubernetes(snapshot: &mut Snapshot, part: &Part, target: Target, outcome: &Outcome, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    match outcome {
        outcome if matches!(part.write, Write::Issue | Write::Withdraw) => {
            issued_secret_written(member, part, outcome)
        }
        Outcome::Done(_) if part.write == Write::HandOver => member.progress.handed_over = true,
        // The successor has changed, which is no watch event for the member.
        Outcome::Stale | Outcome::Gone if part.write == Write::HandOver => member.progress.deferred = true,
        Outcome::Done(Reply::Kubernetes(object)) if target == Target::Secret => {
            secret_patched(member, object)
        }
        Outcome::Done(Reply::Kubernetes(object)) => patched(snapshot, part, object, now),
        // For example, two accounts share the Secret. The resource itself gets no watch event, so requeue it.
        Outcome::Stale if target == Target::Secret => member.progress.deferred = true,
        Outcome::Stale => member.progress.stale = true,
        Outcome::Gone if part.write == Write::Protect => {
            // The Secret's watch event triggers another reconcile, which looks up the Secrets again.
            member.progress.stale = true;
        }
        Outcome::Gone => member.progress.gone = true,
        Outcome::KubernetesFailed(why) => {
            let message = format!("cannot update the resource in Kubernetes ({}): {why}", part.write.verb());
            member.progress.hold = Some(Hold::new(Reason::APIError, message));
        }
        Outcome::NotSent(cause) | Outcome::Unknown(cause) => {
            member.progress.hold = Some(Hold::from_cause(cause, "write the resource in Kubernetes"));
        }
        Outcome::Done(_) | Outcome::Refused(_) => {
            let message = "Kubernetes returned a response that does not match the request";
            member.progress.hold = Some(Hold::new(Reason::InternalError, message));
        }
    }
}

/// Applies the outcome of a write to the member's issued Secret. If the Secret changed concurrently, the next reconcile
/// reads it again.
fn issued_secret_written(member: &mut Member, part: &Part, outcome: &Outcome) {
    let key = if part.write == Write::Issue {
        issued_secret::wanted(member)
    } else {
        issued_secret::recorded(member)
    };
    let Some(key) = key else { return };
    match outcome {
        Outcome::Done(Reply::Kubernetes(object)) if part.write == Write::Issue => {
            let owners = vec![member.object.metadata.uid.clone()];
            let kept = ExistingSecret {
                secret: Resource::clone(object),
                owners,
                value: member.issued.seen().cloned(),
            };
            member.kept.insert(key, Lookup::Found(kept));
        }
        Outcome::Done(_) | Outcome::Gone if part.write == Write::Withdraw => {
            member.kept.insert(key, Lookup::Missing);
        }
        Outcome::Stale | Outcome::Gone => member.progress.deferred = true,
        Outcome::KubernetesFailed(why) => {
            let message = format!("cannot {} {key} in Kubernetes: {why}", part.write.doing());
            member.progress.hold = Some(Hold::new(Reason::APIError, message));
        }
        Outcome::NotSent(cause) | Outcome::Unknown(cause) => {
            member.progress.hold = Some(Hold::from_cause(cause, &part.write.doing()));
        }
        Outcome::Done(_) | Outcome::Refused(_) => {
            let message = "Kubernetes returned a response that does not match the request";
            member.progress.hold = Some(Hold::new(Reason::InternalError, message));
        }
    }
}

fn secret_patched(member: &mut Member, object: &Resource) {
    if let Some(facts) = member.secrets.get_mut(&object.key()) {
        facts.secret = Lookup::Found(object.clone());
    }
}

fn patched(snapshot: &mut Snapshot, part: &Part, object: &Resource, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    let mark = CreateIntent::of(&member.object);
    let spec_changed = member.object.metadata.generation != object.metadata.generation;
    let was_deleting = member.object.is_deleting();
    member.object = object.clone();
    match part.write {
        Write::Release => {
            member.progress.released = true;
            // The member no longer owns its object, so its keys must not block other members.
            snapshot.memory.made.retain(|_, by| *by != part.member);
        }
        Write::Observe(Some(ref external)) => {
            member.progress.observed = Some(external.clone());
            taken(member);
        }
        Write::AnnotateDeleting => member.progress.annotated_deleting = true,
        Write::Prepare if CreateIntent::of(object).is_some() => {
            member.progress.marked =
                Some(if mark.is_some() { IntentOrigin::Again } else { IntentOrigin::First });
            member.progress.earlier_intent = mark.clone().filter(|mark| match member.found {
                Observed::Seen(_, began) | Observed::Absent(began) => !mark.is_over(began),
                Observed::Unread | Observed::Failed(_) => true,
            });
        }
        _ => {}
    }
    if part.write == Write::Claim || (part.write == Write::Prepare && CreateIntent::of(object).is_none()) {
        taken(member);
    }
    if spec_changed || was_deleting != object.is_deleting() {
        // A claim patch is unconditional, so the response may show an edit or deletion. The next reconcile handles it.
        member.progress.deferred = true;
    }
    if let Some(mark) = mark.filter(|_| part.write == Write::Claim) {
        // Treat an object from a create whose response was lost as newly created, like any other.
        found(member, now);
        lag::record_recovered_create(snapshot, &part.member, mark, now);
    }
    if !matches!(part.write, Write::Observe(_)) {
        count_claim(snapshot, &part.member);
    }
}

/// Makes the object that was just claimed the member's live object. A rule was already assigned when its phase was read.
fn taken(member: &mut Member) {
    let claimed = member.external_id().filter(|_| member.kind.shape.ruleset().is_none());
    let Some(external) = claimed.map(str::to_owned) else { return };
    let is_it = |object: &&Value| {
        object.pointer(member.kind.identity.wire).and_then(Value::as_str) == Some(&external)
    };
    // Keep the response to kflare's own write, which is newer than the lookup result.
    if member.live.seen().as_ref().is_some_and(is_it) {
        return;
    }
    let found = match &member.found {
        Observed::Seen(found, began) => found.iter().find(is_it).map(|object| (object, *began)),
        _ => None,
    };
    let found = found.filter(|_| !member.needs_own_read());
    member.live = found.map_or(Observed::Unread, |(object, began)| Observed::Seen(object.clone(), began));
}

/// Adds the member's claim to the snapshot as soon as the patch succeeds, without waiting for the watch event.
fn count_claim(snapshot: &mut Snapshot, id: &MemberId) {
    let Some(member) = snapshot.members.get(id) else { return };
    let Some(external) = member.kind.external_id(&member.object) else { return };
    let recorded = member.object.status_str(member.kind.identity.status);
    // A former ID in the status remains a claim, but no longer has the label.
    let former = recorded.filter(|recorded| *recorded != external && snapshot.claims.contains_key(*recorded));
    for claimed in former.into_iter().chain([external]) {
        let claims = snapshot.claims.entry(claimed.to_owned()).or_default();
        claims.retain(|other| other.member != *id);
        claims.push(Claim {
            member: id.clone(),
            recorded: recorded == Some(claimed),
            label: Labelled::of(member.label(), claimed),
            created: member.object.metadata.creation_timestamp,
        });
    }
}

fn done(snapshot: &mut Snapshot, part: &Part, mut result: Value, now: Timestamp) {
    snapshot.memory.written.insert(part.member.clone(), now);
    snapshot.memory.quarantine.remove(&part.member);
    snapshot.memory.failed_batches.remove(&part.member);
    snapshot.memory.succeeded = Some(now);
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    member.progress.rejected_batch_size = None;
    switches::identify(member, &mut result);
    lag::record_written_key(&mut snapshot.memory.made, member, part);
    lag::record_applied_fields(&mut snapshot.memory, member, part, true);
    let field = part.why.first().and_then(|diff| member.kind.field(diff.field));
    let own_list = field.filter(|field| field.is_separate_set()).and_then(|field| field.own_call);
    let is_upload = member.kind.content_routes().is_some() && own_list.is_none();
    match &part.write {
        Write::Create(_) => match result.pointer(member.kind.identity.wire) {
            Some(_) => {
                found(member, now);
                (member.progress.created, member.progress.missed_update) = (true, None);
                member.progress.uploaded = is_upload;
                sub_resource::created(member, now);
                member.issued = Observed::Unread;
                member.live = Observed::Seen(result, now);
            }
            None => {
                member.progress.hold =
                    Some(Hold::new(Reason::APIError, "Cloudflare's create response contains no ID"))
            }
        },
        Write::Update(..) => {
            member.progress.updated.extend(part.why.iter().map(|diff| diff.field));
            if is_upload {
                upload::written(member, part);
            }
            if let Some(call) = own_list {
                sub_resource::written(member, &call, result, now);
                snapshot.memory.operating = member.progress.operation.as_ref().map(|_| part.member.clone());
                return;
            }
            // The response from a separate route, such as a zone's subscription, lacks the object, so it is read again.
            let shows = result.pointer(member.kind.identity.wire).and_then(Value::as_str)
                == member.kind.external_id(&member.object);
            // If each field is patched in a separate concurrent call, no single response shows all changes.
            let alone = member.kind.routes.update != Update::PatchEach;
            if shows && alone {
                member.live = Observed::Seen(result, now);
            } else {
                member.live = Observed::Unread;
            }
        }
        Write::Delete(external) => deleted(member, external, now),
        Write::BeforeDelete(..) => member.progress.cleared = true,
        _ => {}
    }
}

/// Refreshes updated objects in all members' lookup results, since an update may have changed an object's key.
fn refresh_lookups(snapshot: &mut Snapshot, act: &Act) {
    let changed = act.parts.iter().filter(|part| matches!(part.write, Write::Update(..)));
    let changed: BTreeMap<String, Value> = changed
        .filter_map(|part| {
            let member = snapshot.members.get(&part.member)?;
            let live = member.live.seen()?;
            Some((live.pointer(member.kind.identity.wire)?.as_str()?.to_owned(), live.clone()))
        })
        .collect();
    if changed.is_empty() {
        return;
    }
    for member in snapshot.members.values_mut() {
        let wire = member.kind.identity.wire;
        let Observed::Seen(found, _) = &mut member.found else { continue };
        for object in found {
            let now = object.pointer(wire).and_then(Value::as_str).and_then(|id| changed.get(id));
            if let Some(now) = now.cloned() {
                *object = now;
            }
        }
    }
}

/// Records that kflare created the member's object, if other kinds can reference it. Their requests may fail until the
/// new object has propagated within Cloudflare.
fn found(member: &mut Member, now: Timestamp) {
    if member.kind.is_referenced() {
        member.is_young = true;
        member.progress.founded.get_or_insert(now);
    }
}

/// Records the deletion of an object, which is either the member's own or a duplicate from a delayed create.
pub(super) fn deleted(member: &mut Member, external: &str, now: Timestamp) {
    if let Observed::Seen(found, _) = &mut member.found {
        found.retain(|object| {
            object.pointer(member.kind.identity.wire).and_then(Value::as_str) != Some(external)
        });
    }
    let own = member.kind.external_id(&member.object) == Some(external);
    if own {
        member.live = Observed::Absent(now);
    }
    if member.object.is_deleting() {
        member.progress.deleted = true;
    }
}

/// Applies the outcome of a write that got no response.
pub(crate) fn unanswered(snapshot: &mut Snapshot, part: &Part, outcome: &Outcome, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    let doing = doing(member, &part.write);
    let hold = match outcome {
        Outcome::NotSent(cause) => {
            member.progress.create_rejected = matches!(part.write, Write::Create(_));
            member.progress.delete_rejected = matches!(part.write, Write::Delete(_));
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
