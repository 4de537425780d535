//! Remembers an object that stays because the wait of its deletion was ended, so that the next resource of the same kind and
//! namespace gets it back. The entry goes once any resource holds the object.

use jiff::Timestamp;
use kinds::table::Lifecycle;
use kinds::{Reason, names};
use model::conditions::set_condition;
use model::kept_objects::Cause;
use model::parents::account_id;
use model::{
    ApplyTask, DeleteTask, Deletion, Event, Hold, KeptObject, KeptObjects, Lookup, Member, Snapshot, Step,
    Write, at_seconds, policy,
};
use serde_json::{Value, json};

use super::successor;

/// Whether the member has an object that can stay. An API token is always revoked, and settings belong to their parent.
pub(crate) fn applies(member: &Member) -> bool {
    let traits = member.kind.traits();
    member.kind.lifecycle == Lifecycle::Managed
        && !(traits.is_credential || traits.has_settings || policy::is_observed(member))
}

/// Adds the condition that says that the deletion of an object has had to wait. It stays for as long as the resource.
pub(crate) fn note_wait(member: &Member, default: Deletion, status: &mut Value, now: Timestamp) {
    let Member { kind, object, .. } = member;
    let is_new = object.is_deleting() && object.condition_of(names::DELETION_HELD).is_none();
    if is_new
        && applies(member)
        && !policy::is_retained(kind, object, default)
        && let Some(conditions) = status["conditions"].as_array_mut()
    {
        let condition = json!({
            "type": names::DELETION_HELD,
            "status": "True",
            "reason": names::DELETION_HELD,
            "message": "if you end the wait with the deletion policy retain, applying the manifest again gets the object back",
            "observedGeneration": object.metadata.generation,
            "lastTransitionTime": at_seconds(now),
        });
        set_condition(conditions, names::DELETION_HELD, Some(condition));
    }
}

/// Returns the cause for a member that is about to be released, if the user has ended its wait.
pub(crate) fn cause_of_release(task: &DeleteTask<'_>) -> Option<Cause> {
    let DeleteTask { snapshot, member, .. } = *task;
    let has_waited = member.object.condition_of(names::DELETION_HELD).is_some();
    let is_retained = policy::is_retained(member.kind, &member.object, snapshot.deletion_default);
    (has_waited && is_retained && member.users.successor.is_none()).then_some(Cause::Retain)
}

/// Returns the step that must come before the member is released, unless its object is remembered already.
pub(crate) fn remember(task: &DeleteTask<'_>, cause: Cause) -> Result<Option<Step>, Hold> {
    let DeleteTask { snapshot, member, .. } = *task;
    let is_needed = member.progress.delete.kept.is_none() && snapshot.deletions.simulated.is_none();
    let Some(kept) = is_needed.then(|| entry(task, cause)).flatten() else { return Ok(None) };
    Ok(match read(snapshot)? {
        Lease::Unread => Some(Step::ReadingLease),
        Lease::Read(all) => all.map(|all| Step::Kubernetes(Write::Remember(cause), all.addition(&kept))),
    })
}

fn entry(task: &DeleteTask<'_>, cause: Cause) -> Option<KeptObject> {
    let DeleteTask { snapshot, id, member, now } = *task;
    let Member { kind, object, .. } = member;
    let (account, external) = (account_id(member.related.account.found()?)?, member.external_id()?);
    let is_foreign = successor::is_foreign(member)
        || kind.identity.claims && snapshot.other_holder(id, external).is_some();
    if !applies(member) || is_foreign || member.progress.delete.done {
        return None;
    }
    let id_of = |field: &str| {
        let reference = kind.references.iter().find(|reference| reference.field == field)?;
        kinds::kind(reference.kind)?.shown_id(member.related.references.get(field)?.found()?)
    };
    let parent = id_of(kind.parent()?.field)?;
    Some(KeptObject {
        account: account.to_owned(),
        account_ref: member.related.account.found()?.metadata.name.to_string(),
        kind: kind.name.to_owned(),
        namespace: object.metadata.namespace.to_string(),
        name: object.metadata.name.to_string(),
        id: external.to_owned(),
        parent: (parent != account).then(|| parent.to_owned()),
        zone: kind.routes.zone.and_then(|zone| id_of(zone.reference)).map(str::to_owned),
        partition: member.partition(),
        adopted: policy::is_adopted(kind, object),
        cause,
        at: Timestamp::from_second(now.as_second()).ok()?,
    })
}

/// What a reconcile knows of the Lease.
pub(crate) enum Lease<T> {
    Unread,
    Read(Option<T>),
}

fn read(snapshot: &Snapshot) -> Result<Lease<&KeptObjects>, Hold> {
    match &snapshot.deletions.kept_objects {
        Lookup::Unread => Ok(Lease::Unread),
        Lookup::Unknown(why) => Err(Hold::new(
            Reason::APIError,
            format!("cannot read the kept objects from kflare's Lease: {why}"),
        )),
        lookup => Ok(Lease::Read(lookup.found())),
    }
}

/// Finds the object among `found` that was kept for the member's kind and namespace.
pub(crate) fn kept_for<'t>(
    task: &ApplyTask<'t>,
    found: &[(&str, &'t Value)],
) -> Result<Lease<(&'t KeptObject, &'t Value)>, Hold> {
    let ApplyTask { snapshot, member, context, .. } = *task;
    if found.is_empty() || !applies(member) {
        return Ok(Lease::Read(None));
    }
    let Lease::Read(all) = read(snapshot)? else { return Ok(Lease::Unread) };
    let own = found.iter().filter_map(|(id, object)| {
        let kept = all?.get(context.account, member.kind, &member.partition(), id)?;
        (kept.namespace == member.object.metadata.namespace && kept.is(member.kind, object))
            .then_some((kept, *object))
    });
    Ok(Lease::Read(own.max_by_key(|(kept, _)| kept.at)))
}

/// Returns the step that removes the entry of an object which the member has just taken. A failure holds nothing up.
pub(crate) fn forget(task: &ApplyTask<'_>) -> Option<Step> {
    let ApplyTask { snapshot, member, context, .. } = *task;
    let external = member.kind.id_of(member.cloudflare.live.seen()?)?;
    let is_taken = member.recorded_id() != Some(external) && !member.progress.create.done;
    if !is_taken || !applies(member) || snapshot.deletions.simulated.is_some() {
        return None;
    }
    let Lease::Read(all) = read(snapshot).ok()? else { return Some(Step::ReadingLease) };
    let kept = all?.get(context.account, member.kind, &member.partition(), external)?;
    Some(Step::Kubernetes(Write::Forget, all?.removal(&[kept])))
}

/// Returns the Warning for a member whose object kflare itself has chosen to keep.
pub(crate) fn event(member: &Member) -> Option<Event> {
    if member.progress.delete.kept != Some(Cause::NamespaceDeleted) {
        return None;
    }
    let note = format!(
        "Namespace {} is being deleted, so kflare has kept the object in Cloudflare; apply the manifest again to get it back, \
         or see `kflare check`",
        member.object.metadata.namespace
    );
    Some(Event::warning(Reason::ObjectKept, &note))
}
