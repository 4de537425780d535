//! Chooses the next step for one resource: read, create, adopt or update its Cloudflare object, or wait.
//!
//! The same logic serves every kind. Resources that are being deleted are passed to `deletion`, and `stage` groups the
//! resulting steps into requests.

use cf_api::request::Method;
use jiff::Timestamp;
use kinds::table::{Lifecycle, Shape, Traits};
use kinds::{Kind, Reason, names};
use serde_json::Value;

use crate::decide::adoption::{adopt_replacement, recorded, take_over};
use crate::decide::api_error::hold_from_fault;
use crate::decide::difference::{create_body, differences, request_body};
use crate::decide::patches::{
    claim, clear_create_intent, lacks_parent_finalizer, observe, prepare, renew_create_intent,
};
use crate::decide::rename::check_rename;
use crate::decide::update::{Target, ensure_update_applied};
use crate::decide::{account, deletion, identical, quota, read_only};
use crate::model::act::{Proof, Write};
use crate::model::context::{self, Context, Desired};
use crate::model::create_intent::CreateIntent;
use crate::model::hold::Hold;
use crate::model::request::{full_key, request};
use crate::model::snapshot::{Claim, IntentOrigin, Labelled, Member, Observed, Snapshot, holder};
use crate::model::step::{Planned, Step};
use crate::model::unit::MemberId;
use crate::model::{access, policy};
use crate::observe::lag::{no_create_in_flight, recently_written};
use crate::observe::read::{guarded, is_named};
use crate::ownership::claim::{ensure_owned, named, proof_of};
use crate::ownership::fingerprint::{fingerprint, fingerprint_of_create};
use crate::ownership::{claim, issued_secret, sharing};
use crate::shape::{ruleset, singleton, sub_resource, switches, upload};

/// Returns the next step for a member.
#[must_use]
pub fn step(snapshot: &Snapshot, id: &MemberId, member: &Member, now: Timestamp) -> Step {
    let progress = &member.progress;
    if progress.stale || progress.gone || progress.released || progress.deferred {
        return Step::Ended;
    }
    if let Some(hold) = &progress.hold {
        if let Some(step) = take_back_create_intent(member).filter(|_| progress.create_rejected) {
            return step;
        }
        // Remove the deleting annotation if the only delete it covers was rejected or not sent.
        let sent_nothing = progress.delete_rejected && progress.annotated_deleting;
        if sent_nothing && member.object.annotation(names::DELETING).is_some() {
            return deletion::unmark_deleting(member);
        }
        return Step::Held(hold.clone());
    }
    if policy::is_paused(&member.object) {
        return if member.object.is_deleting() && !member.object.has_finalizer() {
            Step::Ended
        } else {
            Step::Held(paused(member))
        };
    }
    let next = if member.object.is_deleting() {
        deletion::step(snapshot, id, member, now)
    } else {
        apply(snapshot, id, member, now)
    };
    let mut step = next.unwrap_or_else(Step::Held);
    read_only::guard(member, &mut step);
    step
}

/// Takes back this reconcile's creating annotation, for a create that had no effect. Otherwise it would delay the next
/// edit, and constant retries would keep it valid for an object that someone else creates.
pub(crate) fn take_back_create_intent(member: &Member) -> Option<Step> {
    let progress = &member.progress;
    let current = CreateIntent::of(&member.object)?;
    match (progress.marked?, &progress.earlier_intent) {
        // An earlier create may have produced the object that Cloudflare reports.
        (IntentOrigin::Again, _) if progress.exists.is_some() => None,
        (IntentOrigin::Again, Some(earlier)) => {
            (*earlier != current).then(|| renew_create_intent(member, earlier))
        }
        _ => Some(clear_create_intent(member)),
    }
}

fn paused(member: &Member) -> Hold {
    let message = if member.object.annotation(names::PAUSED) != Some("true") {
        "paused as a precaution".to_owned()
    } else if member.object.is_deleting() {
        format!("reconciliation is paused: the deletion waits until annotation {} is removed", names::PAUSED)
    } else {
        format!("paused by annotation {}: remove it to resume reconciliation", names::PAUSED)
    };
    Hold::new(Reason::Paused, message)
}

fn apply(snapshot: &Snapshot, id: &MemberId, member: &Member, now: Timestamp) -> Result<Step, Hold> {
    if member.kind.lifecycle == Lifecycle::Observed {
        return account::step(member);
    }
    policy::ensure_valid_management(member)?;
    let context = context::for_apply(member)?;
    singleton::ensure_may_manage(snapshot, member, &context)?;
    // A claim on a name also holds while its object is missing, or another resource could take the name over.
    member.kind.name_id(&member.object).map_or(Ok(()), |name| ensure_no_conflict(snapshot, id, name))?;
    let desired = context::desired(member, &context)?;
    if member.kind.shape.ruleset().is_some() {
        return ruleset::apply(snapshot, id, member, &context, desired, now);
    }
    if let Some(step) = sub_resource::await_operation(snapshot, member)? {
        return Ok(step);
    }
    let made = member.progress.marked.and_then(|_| {
        member.live.seen().and_then(|live| live.pointer(member.kind.identity.wire)).and_then(Value::as_str)
    });
    if let Some(external) = made.or_else(|| singleton::named_id(member, &context)) {
        ensure_no_conflict(snapshot, id, external)?;
        claim::ensure_valid_id(member, external)?;
        match &member.live {
            Observed::Unread => return Ok(Step::Reading),
            Observed::Failed(fault) => {
                return Err(hold_from_fault(member, fault, &format!("read {}", named(member, external))));
            }
            Observed::Seen(live, _) => {
                return owned(snapshot, id, member, &context, live, external, now);
            }
            Observed::Absent(began) => recently_written(snapshot, id, *began)?,
        }
    }
    acquire(snapshot, id, member, &context, desired, now)
}

/// Fails if another resource of the same kind holds the claim on `external`. Callers check this first, so that a
/// conflict is reported ahead of other problems with the object.
pub(crate) fn ensure_no_conflict(snapshot: &Snapshot, id: &MemberId, external: &str) -> Result<(), Hold> {
    let member = snapshot.members.get(id).filter(|member| member.kind.identity.claims);
    let Some((member, claims)) = member.zip(snapshot.claims.get(external)) else { return Ok(()) };
    // Resources that exchange their objects have new labels, while their statuses still record the old IDs.
    let has_left = |claim: &Claim| {
        claim.label == Labelled::Other
            && claim.member.key.namespace == id.key.namespace
            && member.label() == Some(external)
            && member.object.status_str(member.kind.identity.status).is_some()
    };
    match holder(claims).filter(|other| *other != id) {
        Some(other) if !claims.iter().any(|claim| claim.member == *other && has_left(claim)) => {
            Err(conflict(snapshot, id, other))
        }
        _ => Ok(()),
    }
}

/// Builds the hold for an object that the resource `other` already manages.
pub(crate) fn conflict(snapshot: &Snapshot, id: &MemberId, other: &MemberId) -> Hold {
    let kind = snapshot.members.get(id).map(|member| member.kind);
    let what = kind.map_or(Traits::PLAIN, Kind::traits).this;
    let advice = if id.key.namespace == other.key.namespace {
        "change or delete one of the two resources".to_owned()
    } else {
        format!("change or delete this resource; {}", policy::how_to_move())
    };
    Hold::new(
        kind.map_or(Reason::AlreadyExists, |kind| kind.identity.conflict),
        format!("{other} already manages {what}; {advice}"),
    )
}

/// Chooses the next step for a member whose Cloudflare object has been identified and read.
fn owned(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    context: &Context<'_>,
    live: &Value,
    external: &str,
    now: Timestamp,
) -> Result<Step, Hold> {
    let desired = context::desired(member, context)?;
    ensure_owned(member, context, desired, live, external)?;
    access::ensure_host_granted(member, live)?;
    if upload::is_replaced(member, live) {
        return adopt_replacement(member, external);
    }
    let is_observed = policy::is_observed(member);
    let claimed = member.kind.identity.label.is_none() || member.label() == Some(external);
    if is_observed {
        if lacks_parent_finalizer(member) {
            return Ok(observe(member, None, false));
        }
    } else if !member.object.has_finalizer() || !claimed {
        return Ok(claim(member, desired, external));
    } else if let Some(step) = resolve_create_intent(snapshot, id, member, context, desired, external, now)? {
        return Ok(step);
    }
    if let Some(why) = (member.kind.hooks.unusable)(live) {
        return Err(Hold::new(Reason::TerminalError, why));
    }
    if let Some(why) = (member.kind.hooks.incompatible)(live) {
        return Err(Hold::new(member.kind.identity.conflict, why));
    }
    if let Some(step) = check_rename(snapshot, id, member, context, desired, live)? {
        return Ok(step);
    }
    let proof = &proof_of(member, external);
    if let Some(step) = upload::replace(member, context, desired, live, external, proof)? {
        return Ok(step);
    }
    if let Some(step) = upload::remove_leftovers(member, context, external, proof)? {
        return Ok(step);
    }
    let Some(live) = &sub_resource::merged(member, live)? else { return Ok(Step::Reading) };
    let compared = switches::compared(member.kind, desired, live)?;
    let applied = snapshot.memory.applied.get(id).map_or(&[][..], Vec::as_slice);
    let diffs = differences(member.kind, &member.object, applied, desired, &compared, &context.parents);
    if diffs.is_empty() {
        return Ok(if is_observed { None } else { issued_secret::step(member)? }.unwrap_or(Step::Done));
    }
    sharing::ensure_specs_agree(id, member, &diffs)?;
    ensure_update_applied(member, &diffs)?;
    sub_resource::ensure_applied(member, &diffs)?;
    if sub_resource::starts_operation(member, &diffs) {
        sub_resource::await_turn(snapshot, member)?;
    }
    let writes = Target { member, context, desired, live, external, proof }.updates(diffs)?;
    Ok(Step::Cloudflare(context.cred.clone(), writes))
}

/// Handles a creating annotation left on a member that already has its object: deletes any duplicate that a delayed
/// create produced, and removes the annotation once no such create can take effect.
fn resolve_create_intent(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
    external: &str,
    now: Timestamp,
) -> Result<Option<Step>, Hold> {
    let Some(mark) = CreateIntent::of(&member.object) else { return Ok(None) };
    if claim::awaits_status(member, external) {
        return Ok(None);
    }
    // Where keys are unique and rename in place, the annotation has only been waiting for the status.
    if mark.is_harmless(desired) || member.kind.identity.renames && desired.rejects_duplicates {
        return Ok(Some(clear_create_intent(member)));
    }
    let began = match &member.found {
        Observed::Unread if member.progress.marked.is_some() => return Ok(None),
        Observed::Unread => return Ok(Some(Step::Reading)),
        Observed::Failed(fault) => {
            return Err(hold_from_fault(member, fault, "check for a duplicate from an earlier create"));
        }
        Observed::Seen(found, began) => {
            let duplicate = duplicates(snapshot, id, member, found, &mark, context)
                .find(|duplicate| duplicate != external);
            if let Some(duplicate) = duplicate {
                return Ok(Some(delete_duplicate(member, context, &duplicate)));
            }
            *began
        }
        Observed::Absent(began) => *began,
    };
    if mark.is_over(began) {
        return Ok(Some(clear_create_intent(member)));
    }
    Ok(renew_after_clock_change(&mark, now).map(|fresh| renew_create_intent(member, &fresh)))
}

/// Returns the IDs of the objects that the create recorded in `mark` may have produced and that no other resource
/// claims.
///
/// An object qualifies only if its key, creation time and fingerprint all match. A difference in any field that the
/// create set or left at its default means that something else created the object.
pub(crate) fn duplicates<'f>(
    snapshot: &'f Snapshot,
    id: &'f MemberId,
    member: &'f Member,
    found: &'f [Value],
    mark: &'f CreateIntent,
    context: &'f Context<'_>,
) -> impl Iterator<Item = String> + 'f {
    let desired = context::desired(member, context).ok();
    let made_now = desired.map(|desired| fingerprint_of_create(member, context, desired));
    found.iter().filter_map(move |object| {
        let external = object.pointer(member.kind.identity.wire).and_then(Value::as_str)?;
        let free =
            snapshot.claims.get(external).and_then(|claims| holder(claims)).is_none_or(|other| other == id);
        let key = desired.map_or(mark.key.as_str(), |desired| mark.names(desired));
        // A singleton document keeps the creation time of its first write, so that time says nothing about this create.
        let is_new = member.kind.traits().is_part_of_parent
            || mark.may_have_created(object, member.kind.identity.created);
        // A tenant can write the annotation, so it proves nothing outside the tenant's hostnames.
        let ours = free
            && is_new
            && access::ensure_host_granted(member, object).is_ok()
            && full_key(member, object, &context.parents) == key
            && mark.makes(&fingerprint(member.kind, object, &context.parents), made_now.as_deref());
        ours.then(|| external.to_owned())
    })
}

fn delete_duplicate(member: &Member, context: &Context<'_>, duplicate: &str) -> Step {
    delete(member, context, duplicate, Proof::LateDuplicate(duplicate.to_owned()))
}

/// Plans the delete of one object, or the request that must precede it. A singleton document is reset instead.
pub(crate) fn delete(member: &Member, context: &Context<'_>, external: &str, proof: Proof) -> Step {
    if let Shape::Singleton(shape) = &member.kind.shape {
        let reset = singleton::reset(member, context, shape, external, proof);
        return reset.unwrap_or_else(|| deletion::release(member));
    }
    let (path, write) = match member.kind.routes.before_delete.filter(|_| !member.progress.cleared) {
        Some(before) => (before.path, Write::BeforeDelete(external.to_owned(), before.doing)),
        None => (member.kind.routes.item, Write::Delete(external.to_owned())),
    };
    let Some(call) = request(Method::Delete, path, context, external) else {
        return Step::Held(unusable_id(external));
    };
    Step::Cloudflare(
        context.cred.clone(),
        vec![Planned { batchable: matches!(write, Write::Delete(_)), write, call, why: Vec::new(), proof }],
    )
}

pub(crate) fn unusable_id(external: &str) -> Hold {
    Hold::new(Reason::TerminalError, format!("{external:?} is not a valid Cloudflare ID"))
}

/// Chooses the next step for a member that has no object yet: recover one that kflare created earlier, adopt an
/// existing one, or create one.
///
/// If the member cannot proceed, an expired creating annotation is removed before the hold is reported.
fn acquire(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
    now: Timestamp,
) -> Result<Step, Hold> {
    if !policy::is_observed(member) {
        issued_secret::is_free(member)?;
    }
    let (candidates, began) = match &member.found {
        Observed::Seen(found, began) => (found.as_slice(), Some(*began)),
        Observed::Absent(began) => (&[][..], Some(*began)),
        Observed::Unread if guarded(member, desired) || is_named(member) => (&[][..], None),
        Observed::Unread => return Ok(Step::Reading),
        Observed::Failed(fault) => return Err(hold_from_fault(member, fault, "look up the object")),
    };
    let mark = CreateIntent::of(&member.object);
    // If no create under this annotation has been sent, or all were rejected, none produced the objects found.
    let made_nothing = member.progress.marked == Some(IntentOrigin::First) && !member.progress.created;
    let only_refused = made_nothing && member.progress.exists.is_some();
    if let Some(mark) = mark.as_ref().filter(|_| !made_nothing)
        && let Some(own) = duplicates(snapshot, id, member, candidates, mark, context).next()
    {
        return Ok(claim(member, desired, &own));
    }
    if let Some(own) = recorded(snapshot, id, member, candidates) {
        return Ok(claim(member, desired, own));
    }
    let over = |mark: &CreateIntent| only_refused || began.is_some_and(|began| mark.is_over(began));
    let mut standing = singleton::adoption_candidates(member, candidates);
    if let Some(former) = CreateIntent::former_key(member, desired) {
        standing.to_mut().retain(|object| full_key(member, object, &context.parents) != former);
    }
    match take_over(snapshot, id, member, context, desired, &standing) {
        Ok(Some(step)) => Ok(step),
        Ok(None) => {
            if singleton::needs_no_write(member, context, desired)? {
                return Ok(claim(member, desired, context.parent));
            }
            no_create_in_flight(snapshot, id, desired, began)?;
            create(member, context, desired, mark, began, now)
        }
        Err(_) if mark.as_ref().is_some_and(over) => Ok(clear_create_intent(member)),
        Err(hold) => identical::adopt_or(hold, snapshot, member, context, desired),
    }
}

/// Writes the creating annotation, then plans the create on the next call.
///
/// The annotation patch is conditional on `resourceVersion`, so a create is never based on a stale copy of the
/// resource.
fn create(
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
    mark: Option<CreateIntent>,
    began: Option<Timestamp>,
    now: Timestamp,
) -> Result<Step, Hold> {
    if member.progress.marked.is_some() {
        return send_create(member, context, desired);
    }
    if let Some(missing) = (member.kind.hooks.uncreatable)(&desired.body) {
        return Err(Hold::new(Reason::InvalidSpec, missing.to_string()));
    }
    let expected = fingerprint_of_create(member, context, desired);
    // Do not overwrite the annotation of an earlier create that produced, or may still produce, a different object. It
    // is the only proof that kflare owns that object.
    if let Some(earlier) = &mark
        && !(earlier.is_harmless(desired) && earlier.makes(&expected, Some(&expected)))
        && !began.is_some_and(|began| earlier.is_over(began))
    {
        return await_create(member, earlier, now);
    }
    if let Some(hold) = quota::hold(member) {
        return Err(hold);
    }
    let fresh = CreateIntent::for_create(desired.key.clone(), expected, now);
    let mut annotations = vec![(names::CREATING, Value::String(fresh.to_string()))];
    if policy::is_adopted(member.kind, &member.object) {
        // The new object is created by kflare, even if the missing one it replaces was adopted.
        annotations.push((names::ADOPTED, Value::Null));
    }
    Ok(prepare(member, annotations, member.kind.identity.label.map(|label| (label, Value::Null))))
}

fn send_create(member: &Member, context: &Context<'_>, desired: &Desired) -> Result<Step, Hold> {
    let routes = &member.kind.routes;
    let (method, path, body) = match &member.kind.shape {
        Shape::Singleton(shape) => {
            (singleton::method(shape), routes.item, singleton::body(member, shape, desired))
        }
        _ => (Method::Post, routes.collection, create_body(member.kind, &desired.body, context.parent)),
    };
    if let Some(content) = &desired.upload {
        return upload::create(member, context, content, body);
    }
    let call = request(method, path, context, context.parent)
        .ok_or_else(|| unusable_id(context.parent))?
        .body(request_body(member.kind, body.clone()))
        .generated(routes.generated);
    let (write, batchable) = (Write::Create(body), method == Method::Post);
    let planned = Planned { write, call, batchable, why: Vec::new(), proof: Proof::NotNeeded };
    Ok(Step::Cloudflare(context.cred.clone(), vec![planned]))
}

/// Returns a renewed annotation if `mark` expires later than one written now would, which means that the clock was set
/// back after it was written.
fn renew_after_clock_change(mark: &CreateIntent, now: Timestamp) -> Option<CreateIntent> {
    Some(mark.renewed(now)).filter(|fresh| mark.until > fresh.until)
}

/// Holds the member until the earlier create recorded in `mark` can no longer take effect.
pub(crate) fn await_create(member: &Member, mark: &CreateIntent, now: Timestamp) -> Result<Step, Hold> {
    if let Some(fresh) = renew_after_clock_change(mark, now) {
        return Ok(renew_create_intent(member, &fresh));
    }
    let left = mark.until.map(|until| until.duration_since(now)).unwrap_or_default();
    let left = std::time::Duration::try_from(left).unwrap_or_default() + std::time::Duration::from_secs(1);
    Err(Hold {
        reason: Reason::APIError,
        message: format!(
            "an earlier create request got no response and may still take effect until {}; kflare will check again then",
            mark.until.unwrap_or(now)
        ),
        retry_after: Some(left),
        token_rejected: false,
        may_clear: false,
    })
}
