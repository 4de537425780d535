//! Applies the desired order to the steps of a phase's resources, and chooses the one write to send next.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cf_api::request::Method;
use kinds::Reason;
use kinds::hooks::rule::REF_PREFIX;
use kinds::json::text;
use kinds::table::Parents;
use model::{
    FieldDiff, Hold, Member, MemberCall, MemberId, MemberStep, Snapshot, Step, Write, context, limits, policy,
};
use serde_json::{Value, json};

use super::exception::is_exception;
use super::lifecycle::{ensure_due, proof};
use super::order::{self, OrderedRule, Position, State};
use super::request::{POSITION, Target, level};

/// The status field that stores the priority at which the rule was last in sync.
const APPLIED_PRIORITY: &str = "appliedPriority";

/// Sorts the steps into the desired order of their rules. Adds a position to the creates and updates that need one, and
/// plans a move for each other rule that is out of order.
pub(super) fn arrange(snapshot: &Snapshot, steps: &mut [MemberStep<'_>]) {
    let Some(target) = Target::of(snapshot) else { return };
    steps.sort_by_cached_key(|(id, member, step)| {
        let priority = kept_priority(member, step).unwrap_or(spec_priority(member));
        // A rule that cannot be written keeps the place of what it does now.
        let live = if matches!(step, Step::Held(_)) { member.cloudflare.live.seen() } else { None };
        (priority, !is_exception(member), comes_last(member, live), *id)
    });
    let (phase, live) = (&snapshot.phase, snapshot.phase.rules());
    let indexes: BTreeMap<&str, usize> =
        live.iter().enumerate().map(|(at, rule)| (text(rule, "id"), at)).collect();
    let (mut rules, mut owners) = (Vec::new(), Vec::new());
    for (at, (id, member, step)) in steps.iter().enumerate() {
        let index = member.cloudflare.live.seen().and_then(|rule| indexes.get(text(rule, "id"))).copied();
        let (anchor, state) = match (kept_priority(member, step), anchor(snapshot, member)) {
            (Some(_), _) => (None, state(snapshot, id, member, step)),
            (None, Ok(anchor)) => (anchor, state(snapshot, id, member, step)),
            (None, Err(_)) => (None, State::Fixed),
        };
        if !member.object.is_deleting() && (index.is_some() || state == State::Written) {
            rules.push(OrderedRule {
                index,
                anchor,
                state,
                starts_first: is_exception(member) && !live.is_empty(),
            });
            owners.push(at);
        }
    }
    let is_shared = |rule: &Value| phase.owner(rule).is_none() && text(rule, "ref").starts_with(REF_PREFIX);
    let shared: BTreeSet<usize> = (0..live.len()).filter(|at| is_shared(&live[*at])).collect();
    for (rank, position) in order::positions(&rules, &shared) {
        let (_, member, step) = &mut steps[owners[rank]];
        let (side, other, gap) = match position {
            Position::Before(other) => ("before", other, other),
            Position::After(other) => ("after", other, other + 1),
        };
        let body = json!({side: text(&live[other], "id")});
        // Positions are shown counting from 1, as in the dashboard.
        let diff = rules[rank].index.map(|index| FieldDiff {
            field: POSITION,
            from: json!(index + 1),
            to: json!(if index < gap { gap } else { gap + 1 }),
        });
        place(target, member, step, body, diff);
    }
}

/// Whether a rule protects in a way that a later rule would undo, as a cache bypass does. Without `live`, the spec decides.
fn comes_last(member: &Member, live: Option<&Value>) -> bool {
    let values = member.kind.shape.ruleset().map_or(&[][..], |ruleset| ruleset.comes_last);
    if values.is_empty() {
        return false;
    }
    let wanted =
        || (member.kind.hooks.conversion.body)(&member.object.spec, &Parents::new()).unwrap_or_default();
    let rule = live.cloned().unwrap_or_else(wanted);
    values.iter().any(|(pointer, json)| rule.pointer(pointer) == serde_json::from_str(json).ok().as_ref())
}

/// Adds a position to a step, or replaces the step with a move.
fn place(target: Target<'_>, member: &Member, step: &mut Step, position: Value, diff: Option<FieldDiff>) {
    match step {
        Step::Cloudflare(_, planned) => {
            for planned in planned {
                planned.why.extend(diff.clone());
                if let Some(body) = &mut planned.call.body {
                    body[POSITION] = position.clone();
                }
            }
        }
        Step::Done if member.progress.rule.moved => {
            let message =
                "the rule is out of order again after it was moved; check whether another tool reorders it";
            *step = Step::Held(Hold::new(Reason::APIError, message));
        }
        Step::Done | Step::Held(_) => {
            if let (Step::Done, Err(hold)) = (&*step, ensure_due(member)) {
                *step = Step::Held(hold);
                return;
            }
            let (Some(live), Ok(context)) = (member.cloudflare.live.seen(), context::for_apply(member))
            else {
                return;
            };
            if let Ok(call) = target.rule(Method::Patch, member, live) {
                let (moving, body) = (Write::Move(text(live, "id").to_owned()), json!({POSITION: position}));
                *step = Step::call(
                    &context,
                    moving,
                    call.body(body),
                    diff.into_iter().collect(),
                    proof(member, live),
                );
            }
        }
        Step::Kubernetes(..) | Step::Registry(_) | Step::Ended | Step::Reading | Step::ReadingLease => {}
    }
}

/// Returns the write to send next, from steps that `arrange` has sorted.
///
/// Deletes come first, because they free quota. Moves follow the writes that Cloudflare may reject, so that nothing is
/// moved for a rejected one. An emptied entry point is deleted only if no other rule can be written to it.
pub(super) fn first_write(calls: Vec<MemberCall<'_>>) -> Vec<MemberCall<'_>> {
    Vec::from_iter(calls.into_iter().min_by_key(|(_, member, _, planned)| match planned.write {
        Write::Delete(_) => 0,
        Write::Update(..) => 1,
        // A bypass must be in place before the rule that it limits.
        Write::Create(_) if comes_last(member, None) => 2,
        Write::Create(_) => 3,
        Write::Move(_) => 4,
        _ => 5,
    }))
}

fn state(snapshot: &Snapshot, id: &MemberId, member: &Member, step: &Step) -> State {
    let Member { object, progress, .. } = member;
    let was_written = progress.rule.moved || progress.create.done || !progress.update.fields.is_empty();
    match step {
        // Managed rules move around an observed one. Only if all are observed can one be out of order.
        _ if policy::is_observed(member) && !snapshot.members.values().all(policy::is_observed) => {
            State::Fixed
        }
        Step::Cloudflare(..) => State::Written,
        Step::Done | Step::Kubernetes(..) | Step::Registry(_)
            if was_written && !object.spec[POSITION].is_null() =>
        {
            State::Placed
        }
        Step::Done | Step::Kubernetes(..) | Step::Registry(_)
            if object.status[APPLIED_PRIORITY] == spec_priority(member) =>
        {
            State::Unchanged
        }
        Step::Done | Step::Kubernetes(..) | Step::Registry(_) => State::Edited,
        Step::Held(hold)
            if hold.reason == Reason::TerminalError
                && snapshot.memory.quarantine.get(id) == Some(&object.metadata.generation)
                && object.status[APPLIED_PRIORITY].is_i64()
                && !member.progress.rule.moved =>
        {
            State::Rejected
        }
        Step::Held(_) | Step::Ended | Step::Reading | Step::ReadingLease => State::Fixed,
    }
}

/// Returns the last priority of a rule that cannot be written. It keeps that, so that a rejected edit has no effect.
fn kept_priority(member: &Member, step: &Step) -> Option<i64> {
    member.object.status[APPLIED_PRIORITY].as_i64().filter(|_| matches!(step, Step::Held(_)))
}

pub(super) fn spec_priority(member: &Member) -> i64 {
    member.object.spec["priority"].as_i64().unwrap_or_default()
}

/// Records the priority of a rule that is in sync. One with a position is not ordered among the others, and has none.
pub(super) fn record_priority(member: &Member, status: &mut Value) {
    let Some(status) = status.as_object_mut() else { return };
    if member.object.spec[POSITION].is_null() {
        status.insert(APPLIED_PRIORITY.to_owned(), json!(spec_priority(member)));
    } else {
        status.remove(APPLIED_PRIORITY);
    }
}

/// Resolves `spec.position`, which must name a rule that no resource manages.
pub(super) fn anchor(snapshot: &Snapshot, member: &Member) -> Result<Option<Position>, Hold> {
    let named = |side: &'static str| Some((side, member.object.spec[POSITION][side].as_str()?));
    let Some((side, name)) = named("before").or_else(|| named("after")) else { return Ok(None) };
    let (phase, rules) = (&snapshot.phase, snapshot.phase.rules());
    let index = rules.iter().position(|rule| rule["ref"] == name || rule["id"] == name);
    if let Some(owner) = index.map_or_else(|| phase.owners.get(name), |index| phase.owner(&rules[index])) {
        let message = format!(
            "spec.position.{side} names the rule of {owner}; remove spec.position, and order the two with spec.priority"
        );
        return Err(Hold::new(Reason::InvalidSpec, message));
    }
    match index {
        Some(index) if side == "before" => Ok(Some(Position::Before(index))),
        Some(index) => Ok(Some(Position::After(index))),
        None => {
            let phase = member.kind.phase(&member.object).unwrap_or_default();
            let parent = level(member.kind).noun;
            let message = format!(
                "spec.position.{side} is {name:?}, but the {parent} has no rule with this ref or ID in the phase {phase}; \
                 correct or remove spec.position"
            );
            Err(Hold::new(Reason::PositionNotFound, message))
        }
    }
}

/// Returns the delay before the order is checked again, if this reconcile has moved a rule.
pub(super) fn recheck(snapshot: &Snapshot) -> Option<Duration> {
    snapshot.members.values().any(|member| member.progress.rule.moved).then_some(limits::ORDER_RECHECK)
}
