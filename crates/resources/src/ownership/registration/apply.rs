//! Applies the registry to a resource that is not being deleted: registers an object before it is used, and refuses the
//! objects of other owners.

use kinds::{Reason, names};
use model::dns::Action;
use model::limits::POLL_INTERVAL_MIN;
use model::registry::{self, Entry, Expiry, Query, Registry, RegistryRequest, Role, Situation};
use model::request::full_key;
use model::{ApplyTask, CreateIntent, Hold, Member, Step, Write, policy};

use super::lookup::{self, take_from};
use super::standby;

/// What the member's next step means for the registry.
struct Target<'t> {
    /// The ID of the object that the step concerns. Where the spec or the parent determines it, the object need not exist.
    id: Option<&'t str>,
    exists: bool,
    /// Whether the member has created the object just now, or its status records it.
    is_recorded: bool,
    /// Whether the step changes or deletes something in Cloudflare.
    is_changed: bool,
    /// Whether the step relies on the object, so that it must be registered first.
    is_used: bool,
}

impl<'t> Target<'t> {
    fn of(task: &ApplyTask<'t>, step: &'t Result<Step, Hold>) -> Self {
        let ApplyTask { member, context, .. } = *task;
        let existing = existing_id(task, step);
        let parent = member.kind.traits().is_part_of_parent.then_some(context.parent);
        let id = member.kind.name_id(&member.object).or(parent).or(existing);
        let is_changed = match step {
            Ok(Step::Cloudflare(_, calls)) => {
                calls.iter().any(|call| !matches!(call.write, Write::Create(_)))
            }
            _ => false,
        };
        let is_used = match step {
            Ok(Step::Done | Step::Cloudflare(..) | Step::Kubernetes(Write::Issue, _)) => true,
            Ok(_) => false,
            Err(_) => member.progress.create.done,
        };
        let is_recorded = member.progress.create.done || (id.is_some() && member.recorded_id() == id);
        Self { id, exists: existing.is_some(), is_recorded, is_changed, is_used }
    }
}

/// Returns the ID of the existing object that the member has, is about to take, or collides with.
fn existing_id<'t>(task: &ApplyTask<'t>, step: &'t Result<Step, Hold>) -> Option<&'t str> {
    let ApplyTask { member, context, desired, .. } = *task;
    let kind = member.kind;
    if let Some(id) = member.cloudflare.live.seen().and_then(|live| kind.id_of(live)) {
        return Some(id);
    }
    match step {
        Ok(Step::Kubernetes(_, patch)) => {
            patch.body["metadata"]["labels"][kind.adoption_label()?].as_str().map(names::id_from_label)
        }
        Ok(Step::Done) => member.external_id(),
        Err(hold) if hold.reason == Reason::AlreadyExists => {
            let mut found = member.cloudflare.found.seen()?.iter();
            kind.id_of(found.find(|object| full_key(member, object, &context.parents) == desired.key)?)
        }
        _ => None,
    }
}

/// Returns the member's next step, or in its place what the registry requires first. `notes` changes the entries about
/// where its object points.
pub(crate) fn guard(
    task: &ApplyTask<'_>,
    step: Result<Step, Hold>,
    notes: RegistryRequest,
) -> Result<Step, Hold> {
    let member = task.member;
    if policy::is_observed(member) || matches!(step, Ok(Step::Reading | Step::ReadingLease)) {
        return step;
    }
    ensure_name_is_not_reserved(task)?;
    let Some(registry) = member.registry.as_deref() else { return step };
    let target = Target::of(task, &step);
    let changes = standby::changes(member, &step);
    let query = target.id.map(|id| Query {
        destroys_data: registry.peers().next().is_some() && !standby::losses(member, &changes).is_empty(),
        ..lookup::query(registry, member, id)
    });
    let situation = query.map_or(Situation::Nobody, |query| registry.before_change(query));
    let conflict = conflict(registry, member, &target, &situation);

    // The cached registry is enough only for an object that needs nothing.
    let is_acquiring = !target.is_recorded && (target.exists || member.cloudflare.found.seen().is_some());
    let is_changing = (target.is_changed && !member.progress.create.done) || !changes.is_empty();
    if !member.progress.registry.is_fresh && (is_acquiring || is_changing || conflict.is_some()) {
        return Ok(Step::Registry(RegistryRequest::fresh()));
    }
    if let Some(hold) = conflict {
        return Err(hold);
    }
    if situation == Situation::Nobody && step.as_ref().is_err_and(|hold| hold.reason == Reason::AlreadyExists)
    {
        standby::await_registration(registry, member, task.now)?;
    }
    let hold = standby::hold(registry, member, &situation, &changes);
    let only_refers = match situation {
        Situation::OtherOwner(_) => true,
        _ => hold.is_some() && query.is_some_and(|query| registry.is_newcomer(query)),
    };
    let mut request = register(registry, member, &target, &situation, only_refers)?;
    if notes != RegistryRequest::default() && !member.progress.registry.has_asked {
        request.get_or_insert_default().merge(notes);
    }
    match (request, hold) {
        (Some(request), _) => Ok(Step::Registry(request)),
        (None, Some(hold)) => Err(hold),
        (None, None) => step,
    }
}

/// Returns the hold for an object or a host that belongs to someone else.
fn conflict(
    registry: &Registry,
    member: &Member,
    target: &Target<'_>,
    situation: &Situation<'_>,
) -> Option<Hold> {
    match situation {
        // Any owner may refer to a shared object, such as a zone.
        Situation::OtherOwner(_) if member.kind.is_shared() && !target.is_changed => None,
        Situation::OtherOwner(other) => {
            Some(Hold::new(Reason::OwnerConflict, other.holds_object(take_from(member))))
        }
        _ => {
            // An adoption that changes a record also takes its host from the routes and DNSPublishers of other clusters.
            let is_taking = target.is_changed && !target.is_recorded && *situation == Situation::Nobody;
            let refusal =
                lookup::check_host(registry, member, if is_taking { Action::Change } else { Action::Serve })
                    .err()?;
            Some(Hold::new(refusal.reason(member.kind.identity.conflict), refusal.message))
        }
    }
}

/// This applies without `--owner-id` too, because one malformed record makes the registry unreadable for all other clusters.
fn ensure_name_is_not_reserved(task: &ApplyTask<'_>) -> Result<(), Hold> {
    match (task.member.kind.hooks.tenancy.dns_name)(&task.desired.canonical) {
        Some((name, _)) if registry::is_reserved(name) => {
            let label = names::REGISTRY_LABEL;
            let message =
                format!("spec.name: {label} is reserved for the ownership registry; use another name");
            Err(Hold::new(Reason::InvalidSpec, message))
        }
        _ => Ok(()),
    }
}

/// Returns the request that registers the target, if that is due. Fails if the member must wait before it takes the target.
fn register(
    registry: &Registry,
    member: &Member,
    target: &Target<'_>,
    situation: &Situation<'_>,
    only_refers: bool,
) -> Result<Option<RegistryRequest>, Hold> {
    let (Some(id), true) = (target.id, target.exists) else { return Ok(None) };
    let mut entry = lookup::entry(registry, member, id);
    let is_unclaimed = !target.is_recorded && member.label().is_none();
    if is_unclaimed && !member.kind.is_shared() && registry.awaits_reclaim(&entry) {
        let message = "another resource held this object in an earlier cluster, and gets it back first; change or delete one of the two";
        let hold = Hold::new(member.kind.identity.conflict, message);
        return Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..hold });
    }
    if only_refers {
        entry = entry.referring();
    }
    let has_withdrawn = member.object.is_deleting()
        && registry.own_entries_for(registry.withdrawal(entry.object)).next().is_some();
    let is_missing = target.is_used && !registry.has(&entry) && !has_withdrawn;
    let has_asked = member.progress.registry.has_asked;
    let failure = match situation {
        Situation::Unknown(why) | Situation::OutOfTouch(why) => Some(why.clone()),
        // The entry of an earlier cluster protects the object until the zone has room for this cluster's.
        _ if registry.is_full && registry.reclaimable(&entry).is_some() => None,
        _ if is_missing && has_asked => registry.failure(),
        _ => None,
    };
    if let Some(why) = failure
        && !target.is_recorded
        && !is_newly_created(registry, member, id, &entry)
    {
        let message = format!("{why}; an existing object is not taken until then");
        return Err(Hold::new(Reason::RegistryUnavailable, message));
    }
    if is_missing && !has_asked {
        return Ok(Some(RegistryRequest { add: vec![entry], ..RegistryRequest::default() }));
    }
    Ok(None)
}

/// Returns true if this cluster has created the object, but not yet recorded that in the status. Such an object stays usable
/// while the registry is not.
fn is_newly_created(registry: &Registry, member: &Member, id: &str, entry: &Entry) -> bool {
    let has_evidence = member.label() == Some(id) || CreateIntent::of(&member.object).is_some();
    has_evidence
        && entry.role == Role::Created
        && registry.last_known(Query::new(entry.object, Expiry::Never)).other_holder().is_none()
}
