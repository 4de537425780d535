//! Lets a resource adopt the rule that its `adopt-id` or `rule-id` annotation names.
//!
//! Cloudflare does not allow a ref to change, so an adopted rule is known by the ID in the resource's label and status.

use std::collections::BTreeMap;

use kinds::hooks::rule::REF_PREFIX;
use kinds::json::text;
use kinds::{Reason, names};
use model::{Adoption, Hold, Member, MemberId, Phase, Snapshot, Step, applied_list, context, policy};
use serde_json::Value;

use super::request::level;
use crate::ownership::{adopt, conflict, registration};

/// Returns the rule that the member has adopted, or else the one that it asks to adopt or had in another cluster.
fn named<'r>(member: &Member, rules: &'r [Value]) -> Option<&'r Value> {
    // The annotation alone never makes a deletion delete a rule.
    let may_adopt = || !member.object.is_deleting() && context::for_apply(member).is_ok();
    let asked = match policy::asked_rule(&member.object) {
        Some((_, id)) if may_adopt() => Some(id),
        _ => None,
    };
    let was_adopted = |rule: &&Value| {
        asked.is_none()
            && registration::reclaimable(member, text(rule, "id"))
                .is_some_and(|held| held.has_same_name && !held.is_created)
            && applied_list::may_take(member, rule)
    };
    // This saves hashing every rule for every member after every write.
    let has_adopted = || {
        let registry = member.registry.as_deref();
        registry
            .is_some_and(|registry| registry.has_adopted(&registry.entry(member.kind, &member.object.key())))
    };
    policy::adopted_rules(&member.object)
        .chain(asked)
        .find_map(|id| rules.iter().find(|rule| rule["id"] == id && applied_list::may_take(member, rule)))
        .or_else(|| if has_adopted() && may_adopt() { rules.iter().find(was_adopted) } else { None })
}

/// Gives each of these members, which have no rule with their own ref, the rule that it names, and records the owners in
/// the phase. An observed member gets its rule without owning it.
pub(super) fn assign<'m, 'r>(
    phase: &mut Phase,
    members: impl Iterator<Item = (&'m MemberId, &'m Member)>,
    rules: &'r [Value],
) -> BTreeMap<MemberId, &'r Value> {
    let mut claims: Vec<_> =
        members.filter_map(|(id, member)| Some((id, member, named(member, rules)?))).collect();
    claims.sort_by_key(|(id, Member { object, .. }, rule)| {
        let external = Some(text(rule, "id"));
        let (is_recorded, is_labelled) =
            (object.status_str(policy::ADOPTED_ID) == external, object.label(names::RULE_ID) == external);
        (!is_recorded, !is_labelled, object.metadata.creation_timestamp, *id)
    });
    let mut assigned = BTreeMap::new();
    for (id, member, rule) in claims {
        if !policy::is_observed(member) {
            if phase.owner(rule).is_some() {
                continue;
            }
            phase.adopted.insert(text(rule, "id").to_owned(), id.clone());
        }
        assigned.insert(id.clone(), rule);
    }
    assigned
}

/// Returns the patch that records an adoption, if one is due. Fails if the member asks for a rule that it cannot have.
pub(super) fn step(snapshot: &Snapshot, id: &MemberId, member: &Member) -> Result<Option<Step>, Hold> {
    let (phase, object) = (&snapshot.phase, &member.object);
    let Some(live) = member.cloudflare.live.seen() else {
        return ensure_may_create(snapshot, id, member).map(|()| None);
    };
    let external = text(live, "id");
    if !phase.adopted.contains_key(external) {
        return Ok(None);
    }
    if !policy::adopted_rules(object).any(|adopted| adopted == external) {
        policy::adoption(object)?;
        ensure_not_made_by_kflare(member, live)?;
        ensure_same_action(member, live)?;
    }
    // The spec was then written for the other rule, and would overwrite this one.
    if let Some((annotation, asked)) = policy::asked_rule(object).filter(|(_, asked)| *asked != external) {
        let message = format!(
            "annotation {annotation} is {asked:?}, but the resource has adopted the rule {external}; restore the \
             annotation, or adopt the other rule with a resource of another name"
        );
        return Err(Hold::new(Reason::AdoptionMismatch, message));
    }
    let is_labelled =
        object.label(names::RULE_ID) == Some(external) && object.annotation(names::ADOPTED) == Some("true");
    Ok((!is_labelled || !object.has_finalizer()).then(|| adopt(member, external)))
}

fn ensure_may_create(snapshot: &Snapshot, id: &MemberId, member: &Member) -> Result<(), Hold> {
    if let Some(other) = named(member, snapshot.phase.rules()).and_then(|rule| snapshot.phase.owner(rule)) {
        return Err(conflict(snapshot, id, other));
    }
    // As in the Go kflare, `rule-id` does not prevent a create once its rule is gone.
    let Some(external) = member.object.annotation(names::ADOPT_ID) else { return Ok(()) };
    if snapshot
        .phase
        .rules()
        .iter()
        .any(|rule| rule["id"] == external && !applied_list::may_take(member, rule))
    {
        let message = format!(
            "the rule {external} has another list than the spec; correct the list's name, or annotation {}",
            names::ADOPT_ID
        );
        return Err(Hold::new(Reason::AdoptionMismatch, message));
    }
    if policy::adoption(&member.object)? == Adoption::AdoptOrCreate {
        return Ok(());
    }
    let parent = level(member.kind).noun;
    let (annotation, phase) = (names::ADOPT_ID, member.kind.phase(&member.object).unwrap_or_default());
    let message = format!(
        "annotation {annotation} is {external:?}, but the {parent} has no rule with this ID in the phase {phase}; correct \
         the annotation, or remove it to create a new rule"
    );
    Err(Hold::new(Reason::NotFound, message))
}

/// Such a rule may belong to a resource that this operator cannot see, such as one in another cluster.
fn ensure_not_made_by_kflare(member: &Member, live: &Value) -> Result<(), Hold> {
    if !text(live, "ref").starts_with(REF_PREFIX) {
        return Ok(());
    }
    let message = format!(
        "the rule {} was created by another kflare resource; give this resource that one's namespace and name, or \
         remove annotation {} to create a new rule",
        text(live, "id"),
        annotation(member)
    );
    Err(Hold::new(Reason::AlreadyExists, message))
}

/// Keeps a kind with a fixed action from overwriting another type of rule in its phase, such as a WAF exception.
fn ensure_same_action(member: &Member, live: &Value) -> Result<(), Hold> {
    let action = text(live, "action");
    let Some(only) = member.kind.shape.ruleset().and_then(|it| it.action).filter(|only| *only != action)
    else {
        return Ok(());
    };
    let (external, kind, annotation) = (text(live, "id"), member.kind.name, annotation(member));
    let message = format!(
        "the rule {external} has the action {action:?}, but {kind} needs {only:?}; correct annotation {annotation}"
    );
    Err(Hold::new(Reason::AdoptionMismatch, message))
}

fn annotation(member: &Member) -> &'static str {
    policy::asked_rule(&member.object).map_or(names::ADOPT_ID, |(annotation, _)| annotation)
}
