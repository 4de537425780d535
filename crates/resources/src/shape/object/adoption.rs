//! Decides whether a resource may adopt an existing Cloudflare object, and which one.
//!
//! Candidates are the objects that match the resource's key, or the one named by the `adopt-id` annotation. The
//! adoption policy is parsed in `policy`. After adoption, the resource follows the normal lifecycle.

use cf_api::error::Class as ErrorClass;
use kinds::table::IdFormat;
use kinds::{Reason, names};
use model::followed::IGNORES_CONTENT;
use model::hold::Detail;
use model::limits::LOST_NAME_BYTES_MAX;
use model::{
    Adoption, ApplyTask, Hold, Intent, Member, MemberId, Observed, ReadFault, Snapshot, Step, full_key,
    hidden_without_permission, hold_from_fault, host_claims, hosts, is_below, is_id_of, lag, listed,
    loose_key, policy, secret_content, shortened,
};
use serde_json::Value;

use super::sub_resource;
use crate::ownership::claim::is_known_by_id;
use crate::ownership::keeping::{self, Lease};
use crate::ownership::patches::take;
use crate::ownership::{adopt, conflict, ensure_no_conflict, read_only};
use crate::shape::singleton;
use crate::shape::switches::is_switches;

/// Returns a sample Cloudflare ID for error messages.
const fn id_example(format: IdFormat) -> &'static str {
    match format {
        IdFormat::Opaque => "023e105f4ecef8ad9ca31a8372d0c353",
        IdFormat::Uuid => "f70ff985-a4ef-4643-bbbc-4a0ed4fc8415",
        IdFormat::Number => "235658",
        IdFormat::Name => "the name in the spec",
    }
}

/// Returns the ID recorded in the status, if that object is among `candidates` and no other resource claims it. This
/// recovers the object after a user changed the ID label to an ID that does not exist.
pub(crate) fn recorded<'t>(task: &ApplyTask<'t>, candidates: &[Value]) -> Option<&'t str> {
    let ApplyTask { snapshot, id, member, .. } = *task;
    let external = member.recorded_id()?;
    let is_found = candidates.iter().any(|object| member.kind.id_of(object) == Some(external));
    (is_found && ensure_no_conflict(snapshot, id, external).is_ok()).then_some(external)
}

/// Applies the adoption policy to the objects that match the member's key. Returns `None` if the member should create a
/// new object.
pub(crate) fn take_over(task: &ApplyTask<'_>, candidates: &[Value]) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    let key_of = |object: &Value| full_key(member, object, &context.parents);
    let is_rival = |other: &&MemberId| *other != id && !policy::may_observe_beside(member, other);
    let claimant = |object: &Value| {
        let holder = snapshot.other_holder(id, member.kind.id_of(object)?);
        holder.filter(|other| member.kind.identity.claims && is_rival(other))
    };
    let adopt_id = member.object.annotation(names::ADOPT_ID);
    // Where Cloudflare has several objects with one key, each may be adopted by its ID.
    let is_named = |object: &Value| adopt_id == Some(member.kind.id_of(object).unwrap_or_default());
    let mut equal = candidates.iter().filter(|object| is_described(task, object));
    if let Some(other) = equal.clone().find_map(claimant).filter(|_| !equal.any(is_named)) {
        return Err(conflict(snapshot, id, other));
    }
    let has_key =
        member.cloudflare.live.seen().is_some_and(|live| is_named(live) && key_of(live) == desired.key);
    if let Some(other) = snapshot.memory.made.get(&desired.key).filter(|other| is_rival(other) && !has_key) {
        return Err(conflict(snapshot, id, other));
    }
    if let Some(why) =
        candidates.iter().chain(member.cloudflare.live.seen()).find_map(member.kind.hooks.checks.incompatible)
    {
        return Err(Hold::new(member.kind.identity.conflict, why));
    }
    let adoption = policy::adoption(&member.object)?;
    let adoption = if policy::is_observed(member) { Adoption::Adopt } else { adoption };
    if let Some(external) = adopt_id.filter(|external| !singleton::is_of(member, context, external)) {
        return Err(Hold::new(
            Reason::AdoptionMismatch,
            format!(
                "annotation {} is {external}, but the spec refers to {}; correct or remove the annotation",
                names::ADOPT_ID,
                context.parent
            ),
        ));
    }
    let free: Vec<&Value> = candidates.iter().filter(|object| claimant(object).is_none()).collect();
    let step = if let Some(external) = adopt_id.filter(|_| !member.kind.traits().is_part_of_parent) {
        ensure_no_conflict(snapshot, id, external)?;
        adopt_named(task, external, adoption, &free)?
    } else {
        if free.is_empty() && member.progress.create.exists.is_some() {
            wait_for_read_lag(snapshot, id, member)?;
        }
        let step = adopt_by_key(task, &free, adoption);
        step.map_err(|hold| mention_sharer(task, &free, hold))?
    };
    if step.is_none() && policy::is_observed(member) {
        return Err(read_only::not_found(member, &desired.key));
    }
    if step.is_none() && adoption == Adoption::Adopt {
        let fix = if adopt_id.is_some() {
            format!("remove annotation {}", names::ADOPT_ID)
        } else if member.object.annotation(names::TAKE_FROM).is_some() {
            format!("set annotation {} to adopt-or-create", names::ADOPTION_POLICY)
        } else {
            format!("remove annotation {}", names::ADOPTION_POLICY)
        };
        return Err(Hold::new(
            Reason::NotFound,
            format!(
                "found no {} to adopt that matches {}; to create it, {fix}{}",
                member.kind.name,
                desired.key,
                hidden_without_permission(member.kind)
            ),
        ));
    }
    Ok(step)
}

/// Handles an object that someone else created under the name of the member's own, after that one was deleted.
pub(crate) fn adopt_replacement(member: &Member, external: &str) -> Result<Step, Hold> {
    match policy::adoption(&member.object)? {
        Adoption::Never => Err(already_exists(member, external, Some("deleted and recreated".to_owned()))),
        Adoption::Adopt | Adoption::AdoptOrCreate => Ok(adopt(member, external)),
    }
}

/// Rewrites an `AlreadyExists` message to name the resource that manages the object, for kinds whose resources may
/// share one (two Zones for the same domain).
fn mention_sharer(task: &ApplyTask<'_>, free: &[&Value], mut hold: Hold) -> Hold {
    let ApplyTask { snapshot, id, member, .. } = *task;
    let holder = free.iter().find_map(|object| snapshot.other_holder(id, member.kind.id_of(object)?));
    if let (Reason::AlreadyExists, Some(other)) = (hold.reason, holder) {
        hold = hold.without(Detail::Collision);
        hold.may_clear = other.key.namespace == id.key.namespace;
        let otherwise = match hold.may_clear {
            true => "deleting that resource hands the object over to this one".to_owned(),
            false => policy::how_to_move(),
        };
        hold.message = format!(
            "{other} already manages this object; annotate this resource with {}: adopt to share it; {otherwise}",
            names::ADOPTION_POLICY
        );
    }
    hold
}

/// Handles a create that Cloudflare rejected as a duplicate although no lookup returns the object.
///
/// A recent create by this process, or by the previous one that left the creating annotation, may not be visible to
/// reads yet. In that case this returns a temporary hold so that the lookup is retried. Once the read lag has passed it
/// returns `Ok`, so that a real conflict is reported promptly.
fn wait_for_read_lag(snapshot: &Snapshot, id: &MemberId, member: &Member) -> Result<(), Hold> {
    let (Observed::Seen(_, began) | Observed::Absent(began)) = member.cloudflare.found else { return Ok(()) };
    let by_us = snapshot.memory.written.contains_key(id);
    let by_another = matches!(member.progress.create.intent, Intent::Again(_));
    if !(by_us || by_another) || !lag::may_lag(&snapshot.memory, id, began) {
        return Ok(());
    }
    let text = member.progress.create.exists.as_deref().unwrap_or_default();
    Err(Hold::new(
        Reason::APIError,
        format!("Cloudflare reports that the object exists but does not return it yet: {text}"),
    ))
}

/// Returns true if the member records an ID other than the one to adopt, so that the two objects are read separately.
pub(crate) fn replaces_own(member: &Member, adopt_id: &str) -> bool {
    member.kind.external_id(&member.object).is_some_and(|own| own != adopt_id)
}

/// Adopts the object named by the `adopt-id` annotation. Its parent and the immutable part of its key must match the
/// spec. The rest of the key may differ.
fn adopt_named(
    task: &ApplyTask<'_>,
    external: &str,
    adoption: Adoption,
    free: &[&Value],
) -> Result<Option<Step>, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    match if replaces_own(member, external) { &member.cloudflare.to_adopt } else { &member.cloudflare.live } {
        Observed::Seen(live, _) if !is_below(member.kind, live, context.parent) => {
            let parent = member.kind.parent().map_or("parent", |parent| parent.kind);
            Err(Hold::new(
                Reason::AdoptionMismatch,
                format!(
                    "the object {external} does not belong to the {parent} in the spec; correct annotation {}",
                    names::ADOPT_ID
                ),
            ))
        }
        Observed::Seen(live, _) => {
            let loose = loose_key(member, live, &context.parents);
            if loose == desired.loose_key || is_known_by_id(member, context, live) {
                return take_safely(member, live, external, true);
            }
            Err(Hold::new(
                Reason::AdoptionMismatch,
                format!("the object {external} is {loose}, but the spec requires {}", desired.loose_key),
            ))
        }
        // Cloudflare allows several objects of one name for some kinds, so a create could make a duplicate.
        Observed::Absent(_) if adoption == Adoption::AdoptOrCreate => {
            let equal = free.iter().find(|object| is_described(task, object));
            let Some(other) = equal.and_then(|object| member.kind.id_of(object)) else { return Ok(None) };
            let message = format!(
                "annotation {} refers to {external}, which does not exist, but {other} matches the spec; remove the \
                 annotation to adopt that object",
                names::ADOPT_ID
            );
            Err(Hold::new(Reason::AlreadyExists, message))
        }
        Observed::Absent(_) => Err(Hold::new(
            Reason::NotFound,
            format!("annotation {} refers to {external}, which does not exist", names::ADOPT_ID),
        )),
        Observed::Unread if !is_id_of(member.kind, external) => Err(Hold::new(
            Reason::InvalidSpec,
            format!(
                "annotation {} is {external:?}, which is not a valid Cloudflare ID; use an ID such as {}",
                names::ADOPT_ID,
                id_example(member.kind.identity.format)
            ),
        )),
        Observed::Unread => Ok(Some(Step::Reading)),
        Observed::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::Invalid => Err(Hold::new(
            Reason::NotFound,
            format!(
                "annotation {} refers to {external:?}, which Cloudflare rejected: {}",
                names::ADOPT_ID,
                error.text()
            ),
        )),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, "read the object to adopt")),
    }
}

/// Whether a candidate has the member's key. A content that another updater owns tells nothing.
fn is_described(ApplyTask { member, context, desired, .. }: &ApplyTask<'_>, object: &Value) -> bool {
    member.object.spec[IGNORES_CONTENT] == true
        || desired.has_assumed_content
        || full_key(member, object, &context.parents) == desired.key
}

fn adopt_by_key<'t>(
    task: &ApplyTask<'t>,
    free: &[&'t Value],
    adoption: Adoption,
) -> Result<Option<Step>, Hold> {
    let ApplyTask { member, desired, .. } = *task;
    let all: Vec<_> = free.iter().filter_map(|object| Some((member.kind.id_of(object)?, *object))).collect();
    let mut exact = all.clone();
    exact.retain(|(_, object)| is_described(task, object));
    let ids = |objects: &[(&str, &Value)]| Vec::from_iter(objects.iter().map(|it| it.0)).join(", ");
    match keeping::kept_for(task, &exact)? {
        Lease::Unread => return Ok(Some(Step::ReadingLease)),
        Lease::Read(Some((kept, object))) => return take_safely(member, object, &kept.id, kept.adopted),
        Lease::Read(None) => {}
    }
    if adoption == Adoption::Never {
        return match (exact.first(), &member.progress.create.exists) {
            (Some((external, object)), _) => Err(already_exists(member, external, described(member, object))),
            (None, Some(text)) if free.is_empty() => {
                let message = format!(
                    "a conflicting object exists that has another type or is not visible to this token; change this \
                     resource, or delete that object once nothing depends on it: {text}"
                );
                Err(Hold { may_clear: true, ..Hold::new(Reason::AlreadyExists, message) })
            }
            (None, Some(_)) => {
                let names: Vec<String> =
                    all.iter().filter_map(|(_, object)| described(member, object)).collect();
                Err(already_exists(member, &ids(&all), (!names.is_empty()).then(|| listed(&names))))
            }
            (None, None) => Ok(None),
        };
    }
    if exact.is_empty()
        && !free.iter().any(|object| (member.kind.hooks.adoption.may_overwrite)(&desired.canonical, object))
    {
        return Ok(None);
    }
    let candidates = if exact.is_empty() { all } else { exact };
    match candidates.as_slice() {
        [] => Ok(None),
        [(external, object)] => take_safely(member, object, external, true),
        several => Err(Hold::new(
            Reason::AdoptionAmbiguous,
            format!(
                "several objects match ({}); choose the one to adopt with annotation {}",
                ids(several),
                names::ADOPT_ID
            ),
        )),
    }
}

fn take_safely(
    member: &Member,
    object: &Value,
    external: &str,
    is_adopted: bool,
) -> Result<Option<Step>, Hold> {
    let Some(object) = &sub_resource::with_hosts(member, object)? else { return Ok(Some(Step::Reading)) };
    hosts::ensure_may_take(member, object)?;
    host_claims::ensure_free(member, object)?;
    match (member.kind.hooks.checks.unsafe_to_adopt)(&member.object.spec, object) {
        Some(why) => Err(Hold::new(Reason::AlreadyExists, why)),
        None => Ok(Some(take(member, external, is_adopted))),
    }
}

/// Names an existing object for people, unless its ID already does.
fn described(member: &Member, object: &Value) -> Option<String> {
    let kind = member.kind;
    let has_title = kind.identity.format != IdFormat::Name && !kind.traits().is_part_of_parent;
    let title = || secret_content::hide_in_text(member, secret_content::title_of_other(member, kind, object));
    let title = || has_title.then(|| shortened(&title(), LOST_NAME_BYTES_MAX));
    (kind.hooks.adoption.described)(object).or_else(title)
}

fn already_exists(member: &Member, external: &str, holds: Option<String>) -> Hold {
    let (problem, it) = if is_switches(member.kind) {
        let holds = holds.map_or_else(String::new, |holds| format!(" ({holds})"));
        (format!("these settings were already changed outside kflare{holds}"), "them")
    } else {
        let object = holds.map_or_else(|| external.to_owned(), |holds| format!("{holds}, ID {external}"));
        (
            format!(
                "a matching object already exists in Cloudflare ({object}), and this resource does not manage it"
            ),
            "it",
        )
    };
    let (kind, policy) = (member.kind.name, names::ADOPTION_POLICY);
    let effect = match member.kind {
        kind if kind.content_routes().is_some() => {
            "replaces its code and bindings with those of the spec".to_owned()
        }
        kind if kind.holds_data => format!(
            "keeps its data; if another cluster or operator manages it, first set {}: retain there",
            names::DELETION_POLICY
        ),
        _ => format!("overwrites {it} with the spec"),
    };
    Hold::new(
        Reason::AlreadyExists,
        format!("{problem}; annotate the {kind} with {policy}: adopt to manage {it}, which {effect}"),
    )
}
