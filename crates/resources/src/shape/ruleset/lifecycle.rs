//! Chooses the next step for one rule resource from the content of its rule. `arrange` adds the order.

use cf_api::request::Method;
use kinds::hooks::rule::REF_PREFIX;
use kinds::json::text;
use kinds::{Reason, names};
use model::finding::{Remark, has_remark};
use model::hold::Detail;
use model::{
    ApplyTask, Context, CreateIntent, DeleteTask, Desired, Hold, Intent, Member, MemberId, Observed, Proof,
    Snapshot, Step, Write, applied_list, ensure_update_applied, hold_from_fault, policy, recently_written,
};
use serde_json::{Value, json};

use super::arrange::anchor;
use super::difference::differences;
use super::exception::ensure_default_stays;
use super::lists::ensure_filled;
use super::request::{Target, reading};
use super::{adoption, instance};
use crate::ownership::fingerprint::digest;
use crate::ownership::{
    await_create, clear_create_intent, prepare, proof_of, read_only, release, take_back_create_intent,
    was_in_sync,
};
use crate::shape::under_attack;

/// Returns the step that gives the member's rule the content of its spec.
pub(super) fn apply(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    let Some(target) = target(snapshot, member, context)? else { return Ok(Step::Reading) };
    let live = member.cloudflare.live.seen();
    if policy::is_observed(member) {
        let [reference, _] = instance::refs(member);
        let asked = policy::asked_rule(&member.object);
        let key = asked.map_or_else(|| format!("ref={reference}"), |(_, asked)| format!("id={asked}"));
        live.ok_or_else(|| read_only::not_found(member, &key))?;
    } else if let Some(step) = adoption::step(snapshot, id, member)? {
        return Ok(step);
    } else if live.is_some() && !member.object.has_finalizer() {
        return Ok(prepare(member, Vec::new(), None));
    } else if live.is_some() && CreateIntent::of(&member.object).is_some() {
        return Ok(clear_create_intent(member));
    }
    let anchored = anchor(snapshot, member).map(drop);
    let Some(live) = live else {
        instance::ensure_none_left(snapshot, member)?;
        anchored?;
        ensure_exclusive(task)?;
        return create(task, target);
    };
    let desired = &*under_attack::desired(member.kind, &member.object, desired, live);
    let canonical = (member.kind.hooks.conversion.canonical)(live, &context.parents);
    let mut why = differences(member.kind, &canonical, &desired.canonical);
    crate::ownership::stored_form::tolerate(member, &mut why);
    if why.is_empty() {
        return anchored.and_then(|()| ensure_default_stays(task)).map(|()| Step::Done);
    }
    // Without its anchor, an edit could take effect in the wrong place. Drift is still corrected.
    if !was_in_sync(member) {
        anchored?;
    }
    ensure_exclusive(task)?;
    ensure_update_applied(member, &why)?;
    // A rule can always be switched off.
    if desired.canonical["enabled"] == true {
        ensure_lists_ready(task)?;
    }
    ensure_due(member)?;
    let rule = with_ref(desired, text(live, "ref"));
    let call = target.rule(Method::Patch, member, live)?.body(rule.clone());
    Ok(Step::call(context, Write::Update(text(live, "id").to_owned(), rule), call, why, proof(member, live)))
}

/// Returns the step that deletes the member's rule, or removes its finalizer once nothing of it is left.
pub(super) fn delete(task: &DeleteTask<'_>, context: Result<Context<'_>, Hold>) -> Result<Step, Hold> {
    let DeleteTask { snapshot, id, member, now } = *task;
    let context = &context?;
    let Some(target) = target(snapshot, member, context)? else { return Ok(Step::Reading) };
    match &member.cloudflare.live {
        Observed::Seen(live, _) => {
            under_attack::ensure_may_delete(member)?;
            ensure_due(member)?;
            let call = target.rule(Method::Delete, member, live)?;
            let write = Write::Delete(text(live, "id").to_owned());
            return Ok(Step::call(context, write, call, Vec::new(), proof(member, live)));
        }
        Observed::Absent(began) if !member.progress.delete.done => {
            instance::ensure_none_left(snapshot, member)?;
            if let Some(intent) = CreateIntent::of(&member.object).filter(|intent| !intent.is_over(*began)) {
                return await_create(member, &intent, now);
            }
            // A read that is at least as new as this process's last write cannot hide the rule.
            let is_current =
                snapshot.memory.revision.is_some() && snapshot.phase.entry_point.seen().is_some();
            if !is_current {
                recently_written(snapshot, id, *began)
                    .or_else(|hold| never_had_rule(snapshot, id, member, hold))?;
            }
        }
        _ => {}
    }
    let deletes_emptied = member.kind.shape.ruleset().is_some_and(|ruleset| ruleset.deletes_emptied);
    match snapshot.phase.entry_point.seen() {
        Some(emptied) if deletes_emptied && emptied.rules.is_empty() => {
            ensure_due(member)?;
            let write = Write::DeleteEntryPoint(emptied.id.clone());
            let proof = Proof::EmptyEntryPoint(emptied.id.clone());
            Ok(Step::call(context, write, target.delete_entry_point()?, Vec::new(), proof))
        }
        _ => Ok(release(member)),
    }
}

/// Drops the wait for a lagging read if Cloudflare has only ever rejected the member's rule.
fn never_had_rule(snapshot: &Snapshot, id: &MemberId, member: &Member, hold: Hold) -> Result<(), Hold> {
    let has_none = member.kind.external_id(&member.object).is_none()
        && member.object.ready() == Some("False")
        && !snapshot.memory.written.contains_key(id);
    if has_none { Ok(()) } else { Err(hold) }
}

/// Returns the target of the member's requests, or `None` while the entry point must be read.
fn target<'s>(
    snapshot: &'s Snapshot,
    member: &Member,
    context: &Context<'_>,
) -> Result<Option<Target<'s>>, Hold> {
    // The Zone may have got another ID since the member was queued.
    let Some(target) = Target::of(snapshot).filter(|target| target.parent == context.parent) else {
        return Err(Hold::new(Reason::APIError, "the Zone's ID has just changed, so kflare will retry"));
    };
    match &snapshot.phase.entry_point {
        Observed::Unread => target.read().map(|_| None),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, &reading(snapshot))),
        Observed::Seen(..) | Observed::Absent(_) => Ok(Some(target)),
    }
}

/// Writes the creating annotation, then plans the create on the next call. The ref identifies the rule in any case. The
/// annotation makes a deletion wait for a create that got no response.
fn create(task: &ApplyTask<'_>, target: Target<'_>) -> Result<Step, Hold> {
    let ApplyTask { snapshot, member, context, desired, now, .. } = *task;
    if member.progress.create.done {
        return Err(Hold::new(Reason::APIError, "Cloudflare accepted the rule but does not show it"));
    }
    if let Err(hold) = ensure_lists_ready(task).and_then(|()| ensure_default_stays(task)) {
        return take_back_create_intent(member).ok_or(hold);
    }
    ensure_due(member)?;
    if let Some(hold) = &snapshot.phase.full {
        return take_back_create_intent(member).ok_or_else(|| hold.clone());
    }
    let [reference, _] = instance::refs(member);
    if member.progress.create.intent == Intent::Unwritten {
        let intent = CreateIntent::for_create(format!("ref={reference}"), digest(&desired.canonical), now);
        let mut annotations = vec![(names::CREATING, json!(intent.to_string()))];
        // The new rule is created by kflare, even if the missing one that it replaces was adopted.
        annotations.extend(member.object.annotation(names::ADOPTED).map(|_| (names::ADOPTED, Value::Null)));
        return Ok(prepare(member, annotations, Some((names::RULE_ID, Value::Null))));
    }
    let rule = with_ref(desired, &reference);
    let call = target.create(member, rule.clone())?;
    Ok(Step::call(context, Write::Create(rule), call, Vec::new(), Proof::NotNeeded))
}

fn ensure_lists_ready(task: &ApplyTask<'_>) -> Result<(), Hold> {
    applied_list::ensure_ready(task.member, &task.desired.canonical)?;
    ensure_filled(task.snapshot, task.member)
}

/// Keeps the failure that a member reports until its own retry is due. Otherwise every reconcile of a neighbour would
/// repeat the failed write.
pub(super) fn ensure_due(member: &Member) -> Result<(), Hold> {
    let object = &member.object;
    let is_current = object.observed_generation() == Some(object.metadata.generation);
    let Some(condition) = object.condition().filter(|_| !member.is_due && is_current) else { return Ok(()) };
    let mut failures = [Reason::TerminalError, Reason::APIError, Reason::RateLimited].into_iter();
    match failures.find(|reason| condition["reason"] == reason.name()) {
        Some(reason) => Err(Hold {
            may_clear: reason.stalls() && object.condition_of(names::STALLED).is_none(),
            detail: has_remark(object, Remark::RateLimited).then_some(Detail::RateLimited),
            ..Hold::new(reason, text(condition, "message"))
        }),
        None => Ok(()),
    }
}

/// Fails if another rule has a value that only one rule may have, such as the managed ruleset that it deploys.
fn ensure_exclusive(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let ApplyTask { snapshot, id, member, desired, .. } = *task;
    let Some(pointer) = member.kind.exclusive_value() else {
        return Ok(());
    };
    let Some(value) = desired.body.pointer(pointer) else { return Ok(()) };
    let (phase, own) = (&snapshot.phase, member.cloudflare.live.seen().map(|live| &live["id"]));
    let mut others =
        phase.rules().iter().filter(|rule| phase.owner(rule) != Some(id) && Some(&rule["id"]) != own);
    let Some(other) = others.find(|rule| rule.pointer(pointer) == Some(value)) else { return Ok(()) };
    let message = match phase.owner(other) {
        Some(owner) => {
            format!("{owner} already deploys {value} in this zone; delete one of the two resources")
        }
        None if text(other, "ref").starts_with(REF_PREFIX) => format!(
            "the rule {}, which kflare created for a deleted resource or in another cluster, already deploys {value} in \
             this zone; delete that rule or this resource",
            text(other, "id")
        ),
        None => format!(
            "the rule {}, which no resource manages, already deploys {value} in this zone; delete that rule, or adopt \
             it with annotation {}",
            text(other, "id"),
            names::ADOPT_ID
        ),
    };
    Err(Hold { may_clear: phase.owner(other).is_some(), ..Hold::new(member.kind.identity.conflict, message) })
}

fn with_ref(desired: &Desired, reference: &str) -> Value {
    let mut rule = desired.body.clone();
    if !reference.is_empty() {
        rule["ref"] = json!(reference);
    }
    rule
}

pub(super) fn proof(member: &Member, rule: &Value) -> Proof {
    match policy::is_still_adopted(member, text(rule, "id")) {
        true => proof_of(member, text(rule, "id")),
        false => Proof::RuleRef(text(rule, "ref").to_owned()),
    }
}
