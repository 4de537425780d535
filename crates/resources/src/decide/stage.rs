//! Groups the next steps of all resources in a unit into a stage: a set of requests that can be sent independently.
//!
//! Kubernetes patches come first, then Cloudflare requests, which are batched where the API supports it. The step for
//! each resource is chosen in `lifecycle`.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use cf_api::request::Method;
use jiff::Timestamp;
use model::limits::UNBATCHED_CREATES_MAX;
use model::request::request;
use model::{
    Act, CreateIntent, CredId, Decision, Member, MemberCall, MemberId, MemberStep, Part, Patch, Proof,
    Request, Snapshot, Step, Target, Write, batch, reading_context, registry, secret_content,
};
use serde_json::{Map, Value, json};

use crate::decide::lifecycle::step;
use crate::ownership::{freeze, read_only, registration};
use crate::shape;

/// Returns the next stage of writes for the unit, or [`Decision::Done`] if there are none.
///
/// # Guarantees
/// The acts of a stage are independent of each other. No Cloudflare request is planned while a member that fits into
/// this reconcile's batch still needs a Kubernetes patch, so that all ready members share one batch.
#[must_use]
pub fn decide(snapshot: &Snapshot, now: Timestamp) -> Decision {
    let mut patches = Vec::new();
    let mut calls = Vec::new();
    let (mut asked, mut asking) = (None::<registry::RegistryRequest>, Vec::new());
    let steps = steps(snapshot, by_priority(snapshot), now);
    if steps.iter().any(|(_, _, step)| *step == Step::ReadingLease) {
        return Decision::ReadLease;
    }
    // Of the writes that would give two objects the same key, only the first is sent in this stage.
    let mut taken = BTreeSet::new();
    let mut beside = BTreeSet::new();
    for (id, member, _) in
        steps.iter().filter(|(_, _, step)| sends(step, |write| matches!(write, Write::Update(..))))
    {
        let is_unique = matches!(member.desired.get(), Some(Ok(desired)) if desired.rejects_duplicates);
        if !reserve_key(&mut taken, member) && !is_unique {
            beside.insert(*id);
        }
    }
    for (id, member, _) in
        steps.iter().filter(|(_, _, step)| sends(step, |write| matches!(write, Write::Create(_))))
    {
        if !reserve_key(&mut taken, member) {
            beside.insert(*id);
        }
    }
    for (id, member, step) in steps {
        match step {
            Step::Kubernetes(write, patch) => {
                if write == Write::Prepare && !reserve_target(&mut taken, member, &patch) {
                    continue;
                }
                let proof = match write {
                    Write::Withdraw => Proof::OwnerReference(member.object.metadata.uid.clone()),
                    _ => Proof::NotNeeded,
                };
                let part = Part { member: id.clone(), write, why: Vec::new(), proof };
                patches.push(Act { request: Request::Kubernetes(patch), parts: vec![part], send_by: None });
            }
            Step::Cloudflare(cred, planned) if !beside.contains(id) => {
                calls.extend(planned.into_iter().map(|planned| (id, member, cred.clone(), planned)));
            }
            Step::Registry(request) => {
                asking.extend((request != registry::RegistryRequest::fresh()).then(|| id.clone()));
                asked.get_or_insert_default().merge(request);
            }
            Step::Cloudflare(..)
            | Step::Done
            | Step::Held(_)
            | Step::Ended
            | Step::Reading
            | Step::ReadingLease => {}
        }
    }
    let mut acts = combine_lease_patches(snapshot, slice(snapshot, patches));
    // The registry is read before a batch, which may then be larger, and written after it, for all of its members at once.
    if acts.is_empty() && !asked.as_ref().is_some_and(|request| request.is_fresh) {
        // No Kubernetes patches are left, except those that must wait until this batch completes.
        acts = cloudflare_acts(snapshot, calls);
    }
    match asked {
        _ if !acts.is_empty() => Decision::Stage(acts),
        Some(request) => Decision::Registry(request, asking),
        None => Decision::Done,
    }
}

/// Returns the next step of each of these members. The steps of rules depend on each other, through their order.
pub(crate) fn steps<'s>(
    snapshot: &'s Snapshot,
    members: impl IntoIterator<Item = (&'s MemberId, &'s Member)>,
    now: Timestamp,
) -> Vec<MemberStep<'s>> {
    let mut steps: Vec<_> =
        members.into_iter().map(|(id, member)| (id, member, step(snapshot, id, member, now))).collect();
    (shape::of_unit(snapshot).arrange)(snapshot, &mut steps);
    for (_, member, step) in &mut steps {
        read_only::guard(member, step);
        registration::guard_move(member, step);
        // Arranging can add a move. The only writes of a token that get this far are those that go on during a freeze.
        if !member.kind.traits().is_credential && member.kind.once().is_none() {
            freeze::guard(member, step);
        }
        if let Step::Cloudflare(_, planned) = step {
            planned.iter_mut().for_each(|planned| secret_content::hide_in_diffs(member, &mut planned.why));
        }
    }
    steps
}

fn sends(step: &Step, is_it: impl Fn(&Write) -> bool) -> bool {
    matches!(step, Step::Cloudflare(_, planned) if planned.iter().any(|planned| is_it(&planned.write)))
}

/// Sorts members by priority class (user changes first), then by age and name. This order decides which members fill a
/// batch and which of two members with the same key wins.
fn by_priority(snapshot: &Snapshot) -> Vec<(&MemberId, &Member)> {
    let mut members: Vec<_> = snapshot.members.iter().collect();
    members.sort_by_key(|(id, member)| (member.class, member.object.metadata.creation_timestamp, *id));
    members
}

/// Reserves the object that `patch` adopts or prepares to create. Returns `false` if an earlier member reserved it in
/// this stage.
fn reserve_target(taken: &mut BTreeSet<String>, member: &Member, patch: &Patch) -> bool {
    let label = member
        .kind
        .identity
        .label
        .and_then(|label| patch.body["metadata"]["labels"][label].as_str())
        .map(kinds::names::id_from_label);
    match label {
        Some(external) => taken.insert(format!("id {external}")),
        None => reserve_key(taken, member),
    }
}

/// Reserves the member's key. Returns `false` if an earlier member reserved it in this stage. Only the first member
/// creates the object, and the others then find it claimed.
fn reserve_key(taken: &mut BTreeSet<String>, member: &Member) -> bool {
    match member.desired.get() {
        Some(Ok(desired)) if member.kind.has_key() => taken.insert(desired.key.clone()),
        _ => true,
    }
}

/// Limits the `Prepare` patches so that one reconcile starts at most one batch of creates. All other patches finish
/// work that has already started and are always kept.
fn slice(snapshot: &Snapshot, patches: Vec<Act>) -> Vec<Act> {
    let Some(member) = snapshot.members.values().next() else { return patches };
    let limit =
        member.kind.routes.batch.map_or(UNBATCHED_CREATES_MAX, |batch| (batch.limit)(plan_of(member)));
    let begun = snapshot.members.values().filter(|member| member.progress.create.has_begun()).count();
    let room = limit.saturating_sub(begun);
    let is_prepare = |act: &Act| act.parts.iter().any(|part| part.write == Write::Prepare);
    let (prepares, others): (Vec<_>, Vec<_>) = patches.into_iter().partition(is_prepare);
    others.into_iter().chain(prepares.into_iter().take(room)).collect()
}

/// Combines the writes to the Lease, so that its limit holds for all of them together.
fn combine_lease_patches(snapshot: &Snapshot, mut acts: Vec<Act>) -> Vec<Act> {
    let is_of_lease =
        |act: &mut Act| matches!(&act.request, Request::Kubernetes(patch) if patch.target == Target::Lease);
    let single = Vec::from_iter(acts.extract_if(.., is_of_lease));
    if let (Some(kept), false) = (snapshot.deletions.kept_objects.found(), single.is_empty()) {
        let patches = single.iter().filter_map(|act| match &act.request {
            Request::Kubernetes(patch) => Some(patch),
            Request::Cloudflare { .. } => None,
        });
        let request = Request::Kubernetes(kept.combined(patches));
        acts.push(Act {
            request,
            parts: single.into_iter().flat_map(|act| act.parts).collect(),
            send_by: None,
        });
    }
    acts
}

/// Returns the Cloudflare plan of the member's parent, which determines the batch size limit. Empty if unknown.
fn plan_of(member: &Member) -> &str {
    let parent =
        member.kind.parent().and_then(|reference| member.related.references.get(reference.field)?.found());
    parent
        .zip(member.kind.routes.batch)
        .and_then(|(parent, batch)| parent.status_str(batch.plan))
        .unwrap_or_default()
}

fn cloudflare_acts(snapshot: &Snapshot, calls: Vec<MemberCall<'_>>) -> Vec<Act> {
    let mut calls = (shape::of_unit(snapshot).concurrent)(calls);
    let mut single = Vec::new();
    let mut batches: BTreeMap<(CredId, usize), Vec<MemberCall<'_>>> = BTreeMap::new();
    let is_replacing = |(id, _, _, planned): &MemberCall<'_>| {
        (planned.batchable && matches!(planned.write, Write::Displace(..))).then(|| MemberId::clone(id))
    };
    // A create and the deletions that make room for it are a batch of their own, so that neither happens without the other.
    for id in BTreeSet::from_iter(calls.iter().filter_map(is_replacing)) {
        single.extend(batch(calls.extract_if(.., |(other, ..)| **other == id).collect()));
    }
    for ready in calls {
        let (id, member, cred, planned) = &ready;
        let quarantined = snapshot.memory.quarantine.get(*id) == Some(&member.object.metadata.generation);
        match member.kind.routes.batch {
            Some(batch) if planned.batchable && !quarantined => {
                let after_failure = batch::limit_after_failure(&snapshot.memory, id, member);
                let most = (batch.limit)(plan_of(member)).min(after_failure);
                let limit = batch::limit(most, member.progress.rejected_batch_size);
                batches.entry((cred.clone(), limit)).or_default().push(ready);
            }
            _ => single.push(act(ready)),
        }
    }
    for ((_, limit), mut group) in batches {
        while !group.is_empty() {
            single.extend(batch(batch::take(&mut group, limit, |_| 1)));
        }
    }
    single
}

fn act((id, member, cred, planned): MemberCall<'_>) -> Act {
    let send_by = send_by(member, &planned.write);
    let secret = secret_content::sent_by(member, &planned.write).map(|content| (String::new(), content));
    let call = secret_content::hide_in_errors(planned.call, secret);
    let part = Part { member: id.clone(), write: planned.write, why: planned.why, proof: planned.proof };
    Act { request: Request::Cloudflare { cred, call }, parts: vec![part], send_by }
}

/// Returns the deadline for sending a create, so that it cannot take effect after its creating annotation expires.
fn send_by(member: &Member, write: &Write) -> Option<Timestamp> {
    matches!(write, Write::Create(_)).then(|| CreateIntent::of(&member.object)?.send_by()).flatten()
}

/// Builds one batch request, in the order in which Cloudflare executes it: deletes, patches, posts. A single write is
/// sent as a normal request, so that any error refers to that write alone.
fn batch(mut chunk: Vec<MemberCall<'_>>) -> Vec<Act> {
    let order = |write: &Write| match write {
        Write::Delete(_) | Write::Displace(..) => 0,
        Write::Update(..) => 1,
        _ => 2,
    };
    chunk.sort_by_key(|(_, _, _, planned)| order(&planned.write));
    let Some((_, member, cred, _)) = chunk.first() else { return Vec::new() };
    let (member, cred) = (*member, cred.clone());
    let call = member.kind.routes.batch.filter(|_| chunk.len() > 1).and_then(|batch| {
        let context = reading_context(member).ok()?;
        request(Method::Post, batch.path, &context, "")
    });
    let Some(call) = call else { return chunk.into_iter().map(act).collect() };
    let mut body = Map::new();
    let (mut parts, mut secrets) = (Vec::new(), Vec::new());
    let send_by = chunk.iter().filter_map(|(_, member, _, planned)| send_by(member, &planned.write)).min();
    for (id, member, _, planned) in chunk {
        let (list, item) = match &planned.write {
            Write::Delete(external) => ("deletes", json!({"id": external})),
            Write::Displace(_, record) => ("deletes", json!({"id": record["id"]})),
            Write::Update(external, change) => ("patches", with_id(change, external)),
            Write::Create(object) => ("posts", object.clone()),
            _ => continue,
        };
        if let Some(items) = body.entry(list).or_insert_with(|| json!([])).as_array_mut() {
            let secret = secret_content::sent_by(member, &planned.write);
            secrets.extend(secret.map(|content| (format!("/{list}/{}", items.len()), content)));
            items.push(item);
        }
        parts.push(Part { member: id.clone(), write: planned.write, why: planned.why, proof: planned.proof });
    }
    let call = secret_content::hide_in_errors(call.body(Value::Object(body)), secrets);
    vec![Act { request: Request::Cloudflare { cred, call }, parts, send_by }]
}

fn with_id(change: &Value, external: &str) -> Value {
    let mut change = change.clone();
    change["id"] = Value::String(external.to_owned());
    change
}

/// Returns the API budget class that an act is charged to: the most urgent class among its members.
#[must_use]
pub fn class_of(snapshot: &Snapshot, act: &Act) -> Class {
    let classes = act.parts.iter().filter_map(|part| Some(snapshot.members.get(&part.member)?.class));
    classes.min().unwrap_or(Class::User)
}
