//! Gets an object for a resource that has none: recovers one that kflare created earlier, adopts one, or creates one.

use cf_api::request::Method;
use jiff::Timestamp;
use kinds::table::WhenUnset;
use kinds::{Reason, names};
use model::lag::no_create_in_flight;
use model::request::request;
use model::{
    ApplyTask, CreateIntent, Hold, Intent, Member, Observed, Planned, Proof, Step, Write, awaited,
    create_body, full_key, hold_from_fault, host_claims, hosts, is_set, limits, policy, private_network,
    remove, request_body, secret_input, unusable_id,
};
use serde_json::Value;

use super::adoption::{recorded, take_over};
use super::fold::ensure_complete;
use super::need::needs_no_lookup;
use super::read::is_named;
use super::replace::{self, Replacement};
use super::{balancing, covered, displace, identical, neighbours};
use crate::ownership::creating::{await_create, duplicates, take_back_create_intent};
use crate::ownership::fingerprint::fingerprint_of_create;
use crate::ownership::patches::{claim, clear_create_intent, prepare};
use crate::ownership::{issued_secret, registration};
use crate::shape::{singleton, upload};

/// Chooses the next step for a member that has no object yet: recover one that kflare created earlier, adopt an
/// existing one, or create one.
///
/// If the member cannot proceed, an expired creating annotation is removed before the hold is reported.
pub(crate) fn acquire(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    hosts::ensure_may_take(member, &Value::Null)?;
    // The Secret of a one-time credential may turn out to be that of the object to adopt.
    if !policy::is_observed(member) && member.kind.once().is_none() {
        issued_secret::is_free(member)?;
    }
    let (candidates, began) = match &member.cloudflare.found {
        Observed::Seen(found, began) => (found.as_slice(), Some(*began)),
        Observed::Absent(began) => (&[][..], Some(*began)),
        Observed::Unread if needs_no_lookup(member, desired) || is_named(member) => (&[][..], None),
        Observed::Unread => return Ok(Step::Reading),
        Observed::Failed(fault) => return Err(hold_from_fault(member, fault, "look up the object")),
    };
    candidates.iter().try_for_each(|object| ensure_complete(member, object))?;
    let intent = CreateIntent::of(&member.object);
    // If no create under this annotation has been sent, or all were rejected, none produced the objects found.
    let made_nothing = member.progress.create.intent == Intent::First && !member.progress.create.done;
    let only_refused = made_nothing && member.progress.create.exists.is_some();
    if let Some(intent) = intent.as_ref().filter(|_| !made_nothing)
        && let Some(own) = duplicates(snapshot, id, member, candidates, intent, context).next()
    {
        return Ok(claim(member, desired, &own));
    }
    if let Some(own) = recorded(task, candidates) {
        return Ok(claim(member, desired, own));
    }
    if !is_named(member)
        && let Some(step) = registration::reclaim(task, candidates)?
    {
        return Ok(step);
    }
    if member.kind.hosts.is_some() && member.cloudflare.live.seen().is_none() {
        host_claims::ensure_free(member, &Value::Null)?;
    }
    let over = |intent: &CreateIntent| only_refused || began.is_some_and(|began| intent.is_over(began));
    let mut standing = singleton::adoption_candidates(member, desired, candidates);
    if let Some(former) = CreateIntent::former_key(member, desired) {
        standing.to_mut().retain(|object| full_key(member, object, &context.parents) != former);
    }
    if let Some(object) = standing.first().or(member.cloudflare.live.seen())
        && let Some(step) = balancing::before_adoption(task, object)?
    {
        return Ok(step);
    }
    neighbours::ensure_nothing_depends(member)?;
    neighbours::prefer_equal_policy(task, &mut standing);
    let taken = take_over(task, &standing);
    if is_in_the_way(task, &taken) {
        match replace::deletions(task)? {
            Replacement::After(step) => return Ok(step),
            Replacement::With(deletions) => {
                no_create_in_flight(task, began)?;
                return create(task, (intent, began), deletions);
            }
            Replacement::Impossible => {}
        }
    }
    match taken {
        Ok(Some(step)) => Ok(step),
        Ok(None) => create_unless_covered(task, (intent, began)),
        Err(_) if intent.as_ref().is_some_and(over) => Ok(clear_create_intent(member)),
        Err(hold) => identical::adopt_or(task, hold).map_err(|hold| neighbours::explain(task, hold)),
    }
}

/// Plans the create of an object that has no match in Cloudflare, as far as its neighbours allow.
fn create_unless_covered(
    task: &ApplyTask<'_>,
    (intent, began): (Option<CreateIntent>, Option<Timestamp>),
) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    if singleton::needs_no_write(task)? {
        return Ok(claim(member, desired, context.parent));
    }
    no_create_in_flight(task, began)?;
    neighbours::ensure_may_join(task)?;
    covered::ensure_uncovered(member)?;
    let narrowed = covered::narrowed(task)?;
    create(&ApplyTask { desired: narrowed.as_ref().unwrap_or(desired), ..*task }, (intent, began), Vec::new())
}

/// Whether the outcome of an adoption shows, or may hide, an object that keeps the member from creating its own.
fn is_in_the_way(
    ApplyTask { snapshot, member, .. }: &ApplyTask<'_>,
    taken: &Result<Option<Step>, Hold>,
) -> bool {
    match taken {
        Ok(step) => step.is_none() && replace::is_obstructed(snapshot, member),
        Err(hold) => [Reason::AlreadyExists, member.kind.identity.conflict].contains(&hold.reason),
    }
}

/// Writes the creating annotation, then plans the create on the next call.
///
/// The annotation patch is conditional on `resourceVersion`, so a create is never based on a stale copy of the
/// resource. The `deletions` of what is in its way are sent together with it.
fn create(
    task: &ApplyTask<'_>,
    (intent, began): (Option<CreateIntent>, Option<Timestamp>),
    deletions: Vec<Planned>,
) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, now, .. } = *task;
    if let (Some(conflict), true) = (&member.progress.create.conflict, deletions.is_empty()) {
        return take_back_create_intent(member).ok_or_else(|| Hold::clone(conflict));
    }
    if member.progress.create.has_begun() {
        return displace::step(task)?.map_or_else(|| send_create(task, deletions), Ok);
    }
    if let Some(missing) = (member.kind.hooks.checks.uncreatable)(&desired.body) {
        return Err(Hold::new(Reason::InvalidSpec, missing.to_string()));
    }
    host_claims::ensure_free(member, &Value::Null)?;
    awaited::ensure_in_place(member, &desired.canonical, &Value::Null, &context.parents)?;
    private_network::ensure_may_publish(member, &desired.canonical, &Value::Null)?;
    private_network::ensure_nothing_is_diverted(member)?;
    issued_secret::is_free(member)?;
    secret_input::ensure_given(member, &desired.body, &[])?;
    upload::ensure_may_create(task)?;
    if let Some(step) = balancing::before_write(task)? {
        return Ok(step);
    }
    let expected = fingerprint_of_create(member, context, desired);
    // Do not overwrite the annotation of an earlier create that produced, or may still produce, a different object. It
    // is the only proof that kflare owns that object.
    if let Some(earlier) = &intent
        && !(earlier.is_harmless(desired) && earlier.makes(&expected, Some(&expected)))
        && !began.is_some_and(|began| earlier.is_over(began))
    {
        return await_create(member, earlier, now);
    }
    if let Some(hold) = over_quota(member) {
        return Err(hold);
    }
    if intent.is_none() {
        registration::ensure_may_recreate(member)?;
        registration::await_senior(task)?;
    }
    let fresh = CreateIntent::for_create(desired.key.clone(), expected, now);
    let mut annotations = vec![(names::CREATING, Value::String(fresh.to_string()))];
    if policy::is_adopted(member.kind, &member.object) {
        // The new object is created by kflare, even if the missing one it replaces was adopted.
        annotations.push((names::ADOPTED, Value::Null));
    }
    Ok(prepare(member, annotations, member.kind.identity.label.map(|label| (label, Value::Null))))
}

fn send_create(task: &ApplyTask<'_>, mut planned: Vec<Planned>) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    let routes = &member.kind.routes;
    let method = if routes.upsert { Method::Put } else { Method::Post };
    let (method, path, body) = match singleton::write(member, desired) {
        Some((method, body)) => (method, routes.item, body),
        None => {
            let body = create_body(member.kind, &desired.body, context.parent);
            (method, routes.collection, without_unset(member, body))
        }
    };
    if let Some(content) = &desired.upload {
        return upload::create(task, content, body);
    }
    let call = request(method, path, context, context.parent)
        .ok_or_else(|| unusable_id(context.parent))?
        .body(request_body(member.kind, body.clone()))
        .generated(routes.generated);
    let call = secret_input::attach(member, call, &[]);
    let (write, batchable) = (Write::Create(body), method == Method::Post);
    let why = displace::differences(member, &planned);
    planned.push(Planned { write, call, batchable, why, proof: Proof::NotNeeded });
    Ok(Step::Cloudflare(context.cred.clone(), planned))
}

/// Removes the empty values with which an update clears the fields that the spec does not set. A new object has nothing
/// to clear, and Cloudflare's own clients omit them.
fn without_unset(member: &Member, mut body: Value) -> Value {
    let meaningful = member.kind.creates_empty;
    for field in member.kind.fields.iter().filter(|field| Some(field.wire) != meaningful) {
        let is_unset = !is_set(&member.object, field.name) || field.unset == WhenUnset::Default(r#""""#);
        let is_empty = |value: &Value| *value == "" || value.as_array().is_some_and(Vec::is_empty);
        if is_unset && body.pointer(field.wire).is_some_and(is_empty) {
            remove(&mut body, field.wire);
        }
    }
    body
}

/// Returns the hold for a member whose create would exceed the quota.
fn over_quota(member: &Member) -> Option<Hold> {
    let most = member.progress.create.quota_limit?;
    let parent = member.kind.parent()?.kind;
    let message = format!(
        "quota exceeded: the {parent} has reached its limit of {most} objects of this kind; delete some, or \
         upgrade its Cloudflare plan"
    );
    let retry_after = Some(limits::QUOTA_RECHECK);
    Some(Hold { retry_after, may_clear: true, ..Hold::new(Reason::TerminalError, message) })
}
