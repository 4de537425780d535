//! Applies the ownership registry to resources of every kind: gets back what this owner holds, registers an object before
//! it is used, and leaves alone what other clusters hold. Without `--owner-id`, nothing here has an effect.

use kinds::{Kind, Reason, names};
use serde_json::Value;

use crate::limits::POLL_INTERVAL_MIN;
use crate::model::create_intent::CreateIntent;
use crate::model::policy;
use crate::model::request::{full_key, reading_context};
use crate::model::step::{ApplyTask, Step};
use crate::model::{access, context};
use crate::ownership::patches::{release, take};
use crate::registry::{self, Cluster, Entry, Registry, Request, Role};
use crate::{Event, Hold, Member, Write};

/// Returns the owner in `kflare.dev/take-from`, if the member's namespace may use the account.
fn take_from(member: &Member) -> Option<&str> {
    let is_listed = |account| access::lists(account, &member.object.metadata.namespace, &member.namespace);
    member
        .object
        .annotation(names::TAKE_FROM)
        .filter(|_| member.account.found().is_some_and(|it| is_listed(it)))
}

/// Returns the member's entry for an object.
fn entry(registry: &Registry, member: &Member, external: &str) -> Entry {
    let Member { kind, object: resource, .. } = member;
    let object = registry.object(kind, &kind.partition(resource), external);
    Entry {
        object,
        role: if policy::is_still_adopted(member, external) { Role::Adopted } else { Role::Created },
        is_taken: registry.is_taken(object, take_from(member)),
        ..registry.entry(kind, &resource.key())
    }
}

/// Returns what stands for an object in the registry. A route holds its DNS record by the hostname.
fn objects(
    registry: &Registry,
    member: &Member,
    external: Option<&str>,
) -> impl Iterator<Item = u64> + use<> {
    let desired = reading_context(member).and_then(|context| context::desired(member, &context)).ok();
    let name = desired.and_then(|desired| (member.kind.hooks.tenancy.dns_name)(&desired.canonical));
    let host = name.filter(|(_, is_address)| *is_address).map(|(name, _)| registry.host(name));
    external.map(|external| entry(registry, member, external).object).into_iter().chain(host)
}

/// If this owner holds an object for the member's kind and namespace, returns whether it does so under the member's name,
/// and whether kflare created the object.
pub(crate) fn held_by_owner(member: &Member, external: &str) -> Option<(bool, bool)> {
    let registry = member.registry.as_deref()?;
    let own = entry(registry, member, external);
    let entries = registry.of_owner(own.object).map(|(_, entry)| entry);
    let mut entries = Vec::from_iter(entries.filter(|it| it.holder == own.holder && it.role != Role::Refers));
    let is_named = entries.iter().any(|it| it.name == own.name);
    entries.retain(|it| !is_named || it.name == own.name);
    (!entries.is_empty()).then(|| (is_named, entries.iter().all(|it| it.role == Role::Created)))
}

/// Whether another living cluster holds an object too.
pub(crate) fn is_shared(member: &Member, external: &str) -> bool {
    member
        .registry
        .as_deref()
        .is_some_and(|it| it.keeper(entry(it, member, external).object, false).is_some())
}

/// Gets back the candidate that this owner holds under the member's name, or else the one that has the spec's key.
pub(crate) fn reclaim(task: &ApplyTask<'_>, candidates: &[Value]) -> Option<Step> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    let rank = |object| {
        let external = member.kind.id_of(object)?;
        let (is_named, is_created) = held_by_owner(member, external)?;
        let is_equal = full_key(member, object, &context.parents) == desired.key;
        let other = snapshot.other_holder(id, external);
        let is_free = other.is_none_or(|it| member.kind.is_shared() && it.key.namespace != id.key.namespace);
        (is_free && (is_named || is_equal)).then_some((is_named, is_equal, external, is_created))
    };
    let (.., external, is_created) = candidates.iter().filter_map(rank).max()?;
    Some(take(member, external, !is_created))
}

/// Returns the ID of the object that a step concerns, and whether that object exists.
fn target<'t>(task: &ApplyTask<'t>, step: &'t Result<Step, Hold>) -> (Option<&'t str>, bool) {
    let ApplyTask { member, context, desired, .. } = *task;
    let kind = member.kind;
    let is_part = kind.traits().is_part_of_parent;
    let is_equal = |object: &&Value| full_key(member, object, &context.parents) == desired.key;
    let other = match step {
        Ok(Step::Kubernetes(_, patch)) => kind
            .adoption_label()
            .and_then(|label| patch.body["metadata"]["labels"][label].as_str())
            .map(names::id_from_label),
        Ok(Step::Done) => member.external_id(),
        Err(hold) if hold.reason == Reason::AlreadyExists => {
            member.found.seen().and_then(|found| kind.id_of(found.iter().find(is_equal)?))
        }
        _ => None,
    };
    let existing = member.live.seen().and_then(|live| kind.id_of(live)).or(other);
    (kind.name_id(&member.object).or(is_part.then_some(context.parent)).or(existing), existing.is_some())
}

/// Lets the next step of a member that is not being deleted pass, or replaces it with what the registry requires first.
pub(crate) fn guard(task: &ApplyTask<'_>, step: Result<Step, Hold>) -> Result<Step, Hold> {
    let ApplyTask { member, desired, .. } = *task;
    let is_due = !policy::is_observed(member) && step != Ok(Step::Reading);
    let Some(registry) = member.registry.as_deref().filter(|_| is_due) else { return step };
    if (member.kind.hooks.tenancy.dns_name)(&desired.canonical)
        .is_some_and(|(name, _)| registry::is_reserved(name))
    {
        let message = format!(
            "spec.name: {} is reserved for the ownership registry; use another name",
            names::REGISTRY_LABEL
        );
        return Err(Hold::new(Reason::InvalidSpec, message));
    }
    let (external, exists) = target(task, &step);
    let is_recorded = member.progress.create.done || external.is_some() && member.recorded_id() == external;
    let changes = matches!(&step, Ok(Step::Cloudflare(_, planned)) if planned.iter().any(|it| !matches!(it.write, Write::Create(_))));
    let take_from = take_from(member);
    let rival = objects(registry, member, external).find_map(|object| registry.rival(object, take_from));
    // Anyone may refer to a shared object.
    let conflict = rival.filter(|_| changes || !member.kind.is_shared());
    let is_acquiring = !is_recorded && (exists || member.found.seen().is_some());
    if !member.progress.registry.is_fresh
        && (is_acquiring || conflict.is_some() || changes && !member.progress.create.done)
    {
        return Ok(Step::Registry(Request::fresh()));
    }
    if let Some(other) = conflict {
        return Err(conflict_with(other, take_from));
    }
    let Some(external) = external.filter(|_| exists) else { return step };
    let own = entry(registry, member, external);
    if !is_recorded && !member.kind.is_shared() && member.label().is_none() && registry.is_sought(&own) {
        let message = "another resource held this object in an earlier cluster, and gets it back first; change or delete one of the two";
        return Err(Hold {
            retry_after: Some(POLL_INTERVAL_MIN),
            ..Hold::new(member.kind.identity.conflict, message)
        });
    }
    let own = if rival.is_some() { Entry { role: Role::Refers, is_taken: false, ..own } } else { own };
    // An object that this cluster has just created stays usable while the registry is not.
    let is_new = (member.label() == Some(external) || CreateIntent::of(&member.object).is_some())
        && own.role == Role::Created
        && registry.keeper(own.object, true).is_none();
    let uses_it = matches!(step, Ok(Step::Done | Step::Cloudflare(..) | Step::Kubernetes(Write::Issue, _)))
        || step.is_err() && member.progress.create.done;
    let is_missing = uses_it && !registry.has(&own);
    match if is_missing { registry.failure() } else { registry.doubt() } {
        Some(why)
            if !is_recorded
                && !is_new
                && (member.progress.registry.has_asked || registry.doubt().is_some()) =>
        {
            Err(Hold::new(
                Reason::RegistryUnavailable,
                format!("{why}; an existing object is not taken until then"),
            ))
        }
        _ if is_missing && !member.progress.registry.has_asked => {
            Ok(Step::Registry(Request { add: vec![own], ..Request::default() }))
        }
        _ => step,
    }
}

fn conflict_with(other: &Cluster, take_from: Option<&str>) -> Hold {
    let (annotation, owner) = (names::TAKE_FROM, &other.owner);
    let advice = match take_from {
        Some(named) if named == owner => format!("first remove annotation {annotation} there"),
        Some(named) => format!("annotation {annotation} is {named:?}, so change it to {owner}"),
        None => format!(
            "change this resource, or take the object over with annotation {annotation}: {owner}, from a namespace that may use the account"
        ),
    };
    Hold::new(Reason::OwnerConflict, format!("{other} holds this object, so nothing is written; {advice}"))
}

/// Returns the IDs that the deletion of a member may delete.
fn doomed(member: &Member) -> impl Iterator<Item = &str> {
    let live = member.live.seen().and_then(|live| member.kind.id_of(live));
    [member.external_id(), member.recorded_id(), live].into_iter().flatten()
}

fn keeper(member: &Member) -> Option<&Cluster> {
    let registry = member.registry.as_deref()?;
    let mut all = doomed(member).flat_map(|external| objects(registry, member, Some(external)));
    all.find_map(|object| registry.keeper(object, member.kind.holds_data))
}

/// Whether the registry lists another living cluster, or one of another owner.
pub(crate) fn has_other_clusters(member: &Member) -> bool {
    let Some(registry) = member.registry.as_deref() else { return false };
    registry.others().any(|other| registry.is_alive(other) || other.owner != registry.identity.owner)
}

/// Returns another cluster that holds an object which Cloudflare deletes or changes together with the member's.
pub(crate) fn holder_of_affected<'m>(member: &'m Member, kind: &Kind, id: &str) -> Option<&'m Cluster> {
    let registry = member.registry.as_deref()?;
    registry.keeper(registry.object(kind, &kind.partition(&member.object), id), kind.holds_data)
}

/// Reads the registry before a member's object is deleted, and lets the resource go without it if another cluster holds it.
pub(crate) fn before_deletion(member: &Member) -> Result<Option<Step>, Hold> {
    let has_object = doomed(member).next().is_some() || CreateIntent::of(&member.object).is_some();
    let is_due = has_object && !member.progress.delete.done;
    let Some(registry) = member.registry.as_deref().filter(|_| is_due) else { return Ok(None) };
    if !member.progress.registry.is_fresh {
        return Ok(Some(Step::Registry(Request::fresh())));
    }
    let unavailable = |why| {
        let message = format!(
            "{why}; the deletion waits, unless you annotate the resource with {}: retain",
            names::DELETION_POLICY
        );
        Err(Hold::new(Reason::RegistryUnavailable, message))
    };
    // A delete that got no response may have removed the registry with its zone.
    let is_repeated = member.kind.is_shared()
        && member.object.annotation(names::DELETING).is_some()
        && member.object.spec_str("/name").is_some_and(|name| name.eq_ignore_ascii_case(&registry.zone));
    if let Some(why) = registry.doubt().filter(|_| !is_repeated) {
        return unavailable(why);
    }
    if keeper(member).is_none() {
        return ensure_no_registry_is_lost(registry, member).map(|()| None);
    }
    // Git may prune the resource in both clusters at once. If each withdraws before it looks, the last one deletes the object.
    let own = registry.entry(member.kind, &member.object.key());
    let listed = doomed(member).flat_map(|id| {
        registry.own().into_iter().flat_map(|it| it.about(entry(registry, member, id).object))
    });
    let remove = Vec::from_iter(listed.filter(|it| (it.holder, it.name) == (own.holder, own.name)).copied());
    Ok(Some(match remove.is_empty() || member.progress.registry.has_asked {
        true => release(member),
        false => Step::Registry(Request { remove, ..Request::fresh() }),
    }))
}

/// Makes the zone that has the registry wait for every other object in it.
fn ensure_no_registry_is_lost(registry: &Registry, member: &Member) -> Result<(), Hold> {
    let Some(zone) =
        doomed(member).find(|id| member.kind.is_shared() && registry.zone_id.as_deref() == Some(id))
    else {
        return Ok(());
    };
    let object = entry(registry, member, zone).object;
    // A cluster holds its default tunnel for as long as it runs.
    let counts = |it: &Entry| it.object != object && !(it.is_route && it.name == 0);
    let users = match registry.others().next() {
        Some(other) => format!("{other} uses it; {}", other.how_to_forget()),
        None if registry.own().is_some_and(|own| own.entries.iter().any(counts)) => {
            "other resources or routes exist".to_owned()
        }
        None => return Ok(()),
    };
    let message = format!(
        "the zone has the ownership registry, so its deletion waits while {users}; to keep the zone, annotate this resource with {}: retain",
        names::DELETION_POLICY
    );
    Err(Hold::new(Reason::InUse, message))
}

/// Brings the registry up to date before an account goes, and its token with it.
pub(crate) fn last_update(account: &Member) -> Option<Step> {
    (account.registry.is_some() && !account.progress.registry.is_fresh)
        .then(|| Step::Registry(Request::fresh()))
}

/// Returns the Warning for a deleted member whose object stays for another cluster.
pub(crate) fn event(member: &Member) -> Option<Event> {
    let other =
        keeper(member).filter(|_| member.progress.registry.is_fresh && !member.progress.delete.done)?;
    Some(Event { normal: false, reason: Reason::ObjectKept, note: kept_for(other, "the object stays") })
}

/// Says that something is not deleted because of another cluster.
pub(crate) fn kept_for(other: &Cluster, what: &str) -> String {
    format!("{what} in Cloudflare for {other}; {}", other.how_to_forget())
}

/// Returns an account's warning about its registry.
pub(crate) fn remark(account: &Member) -> Option<String> {
    let registry = account.registry.as_deref().filter(|_| account.kind.secret.is_some())?;
    registry.failure().or_else(|| registry.sibling_warning().filter(|_| !account.settings.observes_only))
}
