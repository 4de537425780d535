//! Plans one write for each endpoint whose settings differ from the spec, and reports those that cannot be written.

use cf_api::request::Method;
use kinds::hooks::settings::{overlaid, satisfies};
use kinds::json::put;
use kinds::table::{Call, Endpoint, Field, Parents};
use kinds::{Kind, Reason, Resource};
use model::hold::Detail;
use model::request::request;
use model::{
    ApplyTask, Desired, FieldDiff, Hold, Member, Observed, Planned, Step, Write, awaited,
    ensure_update_applied, hold_from_setting, is_set, lag, limits, policy,
};
use serde_json::{Value, json};

use super::guard;
use crate::ownership::{adopt, proof_of, stored_form};
use crate::shape::under_attack;

pub(super) fn step(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    let has_claim = match policy::is_observed(member) {
        // Without settings there is no document, and so no status that could record the ID.
        true => member.external_id() == Some(context.parent) || member.cloudflare.live.seen().is_none(),
        false => member.label() == Some(context.parent) && member.object.has_finalizer(),
    };
    if !has_claim {
        return Ok(adopt(member, context.parent));
    }
    if guard::read(member, context).is_some() {
        return Ok(Step::Reading);
    }
    let live = member.cloudflare.live.seen().unwrap_or(&Value::Null);
    let mut diffs = differences(member.kind, &member.object, desired, live, &context.parents);
    stored_form::tolerate(member, &mut diffs);
    let (mut open, mut failures) = (Vec::<(&Endpoint, &FieldDiff)>::new(), Vec::new());
    for (endpoint, fields) in member.kind.named_settings(&member.object.spec) {
        let names = Vec::from_iter(fields.iter().map(|field| field.name));
        match member.detail(endpoint.path) {
            Observed::Seen(response, _) => {
                for diff in diffs.iter().filter(|diff| names.contains(&diff.field)) {
                    match ensure_writable(member, response, diff).and_then(|()| ensure_turn(task, live, diff))
                    {
                        Ok(()) => open.push((endpoint, diff)),
                        Err(hold) => failures.push((diff.field, hold)),
                    }
                }
                // A write without an answer may have taken effect, and the next one would send the old value again.
                let is_unsure =
                    failures.iter().any(|(field, hold)| names.contains(field) && is_temporary(hold));
                if is_unsure && is_put(endpoint) {
                    open.retain(|(other, _)| other.path != endpoint.path);
                }
            }
            Observed::Failed(fault) => {
                let hold = hold_from_setting(member, fault, Call::Read, &names.join(", "), endpoint);
                failures.extend(names.into_iter().map(|name| (name, hold.clone())));
            }
            Observed::Unread | Observed::Absent(_) => return Ok(Step::Reading),
        }
    }
    // A setting that is refused for good holds up no other, but one that is about to be retried keeps its turn.
    let retried = failures.iter().filter(|(_, hold)| is_temporary(hold)).map(|(field, _)| *field);
    let awaited = Vec::from_iter(open.iter().map(|(_, diff)| diff.field).chain(retried));
    let waits = |field| {
        member
            .kind
            .settings()
            .after
            .iter()
            .any(|(later, earlier)| *later == field && awaited.contains(earlier))
    };
    open.retain(|(_, diff)| !waits(diff.field) || policy::is_observed(member));
    let groups = open.chunk_by(|(one, _), (other, _)| one.path == other.path);
    let planned = Vec::from_iter(groups.filter_map(|group| write(task, live, group)));
    match combined(member, failures) {
        _ if !planned.is_empty() => {
            lag::ensure_no_write_is_undone(task, &diffs)?;
            Ok(Step::Cloudflare(context.cred.clone(), planned))
        }
        Some(hold) => Err(hold),
        None => Ok(Step::Done),
    }
}

/// Returns the named settings that differ from the spec.
pub(super) fn differences(
    kind: &Kind,
    resource: &Resource,
    desired: &Desired,
    live: &Value,
    parents: &Parents<'_>,
) -> Vec<FieldDiff> {
    let desired = under_attack::desired(kind, resource, desired, live);
    let live = (kind.hooks.conversion.canonical)(live, parents);
    let difference = |field: &Field| {
        let (from, wanted) = (live.pointer(field.wire)?, desired.canonical.pointer(field.wire)?);
        (!satisfies(from, wanted)).then(|| FieldDiff {
            field: field.name,
            from: from.clone(),
            to: overlaid(from, wanted),
        })
    };
    kind.fields.iter().filter(|field| is_set(resource, field.name)).filter_map(difference).collect()
}

/// Fails if the setting is another tool's, or this reconcile has already tried to write it.
fn ensure_writable(member: &Member, response: &Value, diff: &FieldDiff) -> Result<(), Hold> {
    if let Some(why) =
        (member.kind.hooks.checks.incompatible)(response).filter(|_| !policy::is_observed(member))
    {
        return Err(Hold::new(Reason::UpdateBlocked, why));
    }
    guard::ensure_safe(member, diff.field)?;
    ensure_update_applied(member, std::slice::from_ref(diff))?;
    member.progress.settings.failed.get(diff.field).cloned().map_or(Ok(()), Err)
}

/// Fails while the write of this one setting must wait for another resource.
fn ensure_turn(task: &ApplyTask<'_>, live: &Value, diff: &FieldDiff) -> Result<(), Hold> {
    let Some(field) = task.member.kind.field(diff.field).filter(|_| !task.member.related.awaited.is_empty())
    else {
        return Ok(());
    };
    let mut wanted = live.clone();
    put(&mut wanted, field.wire, diff.to.clone());
    awaited::ensure_in_place(task.member, &wanted, live, &task.context.parents)
}

/// Plans the next write to one endpoint.
fn write(task: &ApplyTask<'_>, live: &Value, group: &[(&Endpoint, &FieldDiff)]) -> Option<Planned> {
    let ApplyTask { member, context, desired, .. } = *task;
    let (endpoint, first) = group.first()?;
    let toggle = member.kind.settings().toggles.iter().find(|(field, _)| *field == first.field);
    let is_alone = (toggle.is_some() || member.progress.settings.is_split) && !policy::is_observed(member);
    let why = Vec::from_iter(
        group.iter().take(if is_alone { 1 } else { group.len() }).map(|(_, diff)| (*diff).clone()),
    );
    let mut wanted = json!({});
    for field in why.iter().filter_map(|diff| member.kind.field(diff.field)) {
        put(&mut wanted, field.wire, desired.body.pointer(field.wire)?.clone());
    }
    let wanted = wanted.pointer(endpoint.wire)?;
    // Cloudflare may replace an object whole, so the members that the spec does not name are repeated.
    let mut value = overlaid(live.pointer(endpoint.wire)?, wanted);
    let is_put = is_put(endpoint);
    if let Some(members) = value.as_object_mut().filter(|_| endpoint.at.is_empty()) {
        members.retain(|name, _| {
            wanted.get(name).is_some() || is_put && !endpoint.read_only.contains(&name.as_str())
        });
    }
    let body = endpoint.message(value);
    let call = match toggle {
        Some((_, path)) if first.to == true => request(Method::Post, path, context, "")?.body(json!({})),
        Some((_, path)) => request(Method::Delete, path, context, "")?,
        None if endpoint.absent_code.is_some() && first.to == "" => {
            request(Method::Delete, endpoint.path, context, "")?
        }
        None => request(if is_put { Method::Put } else { Method::Patch }, endpoint.path, context, "")?
            .body(body.clone()),
    };
    let write = Write::Update(context.parent.to_owned(), body);
    Some(Planned { write, call, batchable: false, why, proof: proof_of(member, context.parent) })
}

/// Whether each write to an endpoint repeats all its settings.
const fn is_put(endpoint: &Endpoint) -> bool {
    !endpoint.read_only.is_empty()
}

fn is_temporary(hold: &Hold) -> bool {
    matches!(hold.reason, Reason::APIError | Reason::RateLimited)
}

/// Builds one hold that names every failed setting, and is retried as soon as any of them.
fn combined(member: &Member, mut failures: Vec<(&str, Hold)>) -> Option<Hold> {
    failures.dedup_by(|(_, one), (_, other)| one == other);
    failures.sort_by_key(|(_, hold)| (!is_temporary(hold), hold.retry_after.is_none()));
    let (explained, others) = failures.split_at(failures.len().min(limits::EXPLAINED_SETTINGS_MAX));
    let mut parts = Vec::from_iter(explained.iter().map(|(_, hold)| hold.message.clone()));
    if !others.is_empty() {
        parts.push(format!(
            "also failed: {}",
            Vec::from_iter(others.iter().map(|(field, _)| *field)).join(", ")
        ));
    }
    let (_, first) = failures.first()?;
    let hold = Hold { message: parts.join("; "), ..first.clone() };
    // A token that lacks the permission for one setting still works for the others.
    let token_works = member.cloudflare.details.values().any(|detail| detail.seen().is_some());
    Some(if token_works { hold.without(Detail::TokenRejected) } else { hold })
}
