//! The handlers of the Rulesets API. They check token permissions themselves, because those depend on the phase.

use serde_json::Value;

use super::draft::{self, Draft, Write};
use super::phase::Phase;
use super::{catalogue, error};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{ApiErrors, NO_CODE, Reply};
use crate::cloudflare::products::{Context, Outcome};
use crate::cloudflare::state::World;
use crate::cloudflare::token::{Permission, PermissionGroup};

fn is_permitted(call: &Call, group: &'static PermissionGroup) -> bool {
    call.actor.grants(if call.is_write() { Permission::Edit(group) } else { Permission::Read(group) })
}

pub(in crate::cloudflare::products) fn authorise(
    call: &Call,
    group: &'static PermissionGroup,
) -> Outcome<()> {
    if is_permitted(call, group) { Ok(()) } else { Err(error::forbidden()) }
}

fn authorise_any_phase(call: &Call) -> Outcome<()> {
    let is_any = Phase::all().any(|phase| is_permitted(call, phase.permission()));
    if is_any { Ok(()) } else { Err(error::forbidden()) }
}

pub(in crate::cloudflare::products) fn is_dry_run(call: &Call) -> Outcome<bool> {
    match call.query.get("dry_run") {
        None | Some("false") => Ok(false),
        Some("true") => Ok(true),
        Some(_) => Err(error::bad_request("dry_run must be true or false")),
    }
}

pub(super) fn phase_named(name: &Value) -> Outcome<Phase> {
    name.as_str().and_then(Phase::named).ok_or_else(|| {
        let names: Vec<&str> = Phase::all().map(Phase::name).collect();
        let reason = format!("the sandbox has only these phases: {}", names.join(", "));
        error::invalid(NO_CODE, "/phase", name, &reason)
    })
}

/// The phase in the path, if the token may use it.
fn phase_in_path(call: &Call) -> Outcome<Phase> {
    let phase = phase_named(&call.id(1).into())?;
    authorise(call, phase.permission()).map(|()| phase)
}

/// The phase of the ruleset in the path, if the token may use it.
fn phase_of_ruleset(world: &World, context: &Context<'_>, call: &Call) -> Outcome<Phase> {
    authorise_any_phase(call)?;
    let found = world.tables.rulesets.in_zone(context.scope).find(|ruleset| ruleset.id == call.id(1));
    let phase = found.ok_or_else(|| error::no_ruleset(call.id(1)))?.phase;
    authorise(call, phase.permission()).map(|()| phase)
}

fn managed_rulesets(
    world: &World,
    context: &Context<'_>,
) -> impl Iterator<Item = &'static catalogue::ManagedRuleset> + use<> {
    world.zones.get(context.scope).map(|zone| zone.plan).into_iter().flat_map(catalogue::of_plan)
}

/// Lists the rulesets that the token may read. They are few, so there is one page.
pub(super) fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if world.zones.contains_key(context.scope) {
        authorise_any_phase(call)?;
    }
    let managed = managed_rulesets(world, context).map(|ruleset| (Phase::Managed, ruleset.summary()));
    let own = world.tables.rulesets.in_zone(context.scope).map(|ruleset| (ruleset.phase, ruleset.summary()));
    let readable = managed.chain(own).filter(|(phase, _)| is_permitted(call, phase.permission()));
    Ok(Reply::value(&readable.map(|(_, summary)| summary).collect()))
}

pub(super) fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if let Some(managed) = managed_rulesets(world, context).find(|ruleset| ruleset.id == call.id(1)) {
        return authorise(call, Phase::Managed.permission()).map(|()| Reply::value(&managed.json()));
    }
    entry_point(world, context, phase_of_ruleset(world, context, call)?)
}

pub(super) fn get_entry_point(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    entry_point(world, context, phase_in_path(call)?)
}

fn entry_point(world: &World, context: &Context<'_>, phase: Phase) -> Outcome {
    let ruleset = world.tables.rulesets.get(context.scope, phase);
    Ok(Reply::json(ruleset.ok_or_else(|| error::no_entry_point(phase.name()))?.text()))
}

pub(super) fn create(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    authorise_any_phase(call)?;
    let body = call.json()?;
    let phase = phase_named(&body["phase"])?;
    authorise(call, phase.permission())?;
    finish(new_entry_point(world, context, phase, &body)?, world, context, call)
}

/// Validates a create request. A zone's only rulesets are its entry points.
pub(super) fn new_entry_point(
    world: &World,
    context: &Context<'_>,
    phase: Phase,
    body: &Value,
) -> Outcome<Write> {
    let too_many = |kind: &str| -> ApiErrors {
        let reason = format!("exceeded maximum number of {kind} rulesets for phase {}", phase.name());
        error::invalid(error::ENTRY_POINT_EXISTS, "/kind", &body["kind"], &reason)
    };
    match body["kind"].as_str() {
        Some(kind) if kind == phase.kind() && world.tables.rulesets.get(context.scope, phase).is_none() => {
            Draft::open(world, context, phase)?.replace(&draft::CREATE, body)
        }
        Some(kind) if kind == phase.kind() || kind == "custom" => Err(too_many(kind)),
        _ => Err(error::invalid(NO_CODE, "/kind", &body["kind"], "a zone cannot have such a ruleset")),
    }
}

pub(super) fn replace(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let phase = phase_of_ruleset(world, context, call)?;
    let mut body = call.json()?;
    // Unlike the route of an entry point, this one accepts the kind and phase if they are unchanged.
    for (field, own) in [("kind", "zone"), ("phase", phase.name())] {
        let sent = body.as_object_mut().and_then(|members| members.remove(field));
        if let Some(sent) = sent.filter(|sent| sent != own) {
            return Err(error::invalid(NO_CODE, &format!("/{field}"), &sent, "it cannot be changed"));
        }
    }
    finish(Draft::open(world, context, phase)?.replace(&draft::REPLACE, &body)?, world, context, call)
}

pub(super) fn put_entry_point(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let draft = Draft::open(world, context, phase_in_path(call)?)?;
    finish(draft.replace(&draft::REPLACE, &call.json()?)?, world, context, call)
}

pub(super) fn delete(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let phase = phase_of_ruleset(world, context, call)?;
    if !is_dry_run(call)? {
        draft::delete_ruleset(world, context, phase);
    }
    Ok(Reply::NoContent)
}

pub(super) fn add_rule(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let draft = Draft::open(world, context, phase_of_ruleset(world, context, call)?)?;
    finish(draft.add_rule(&call.json()?)?.0, world, context, call)
}

pub(super) fn edit_rule(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let draft = Draft::open(world, context, phase_of_ruleset(world, context, call)?)?;
    finish(draft.edit_rule(call.id(2), &call.json()?)?, world, context, call)
}

pub(super) fn delete_rule(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let draft = Draft::open(world, context, phase_of_ruleset(world, context, call)?)?;
    finish(draft.delete_rule(call.id(2))?, world, context, call)
}

/// Commits a write and returns the whole ruleset, unless the request is a dry run.
fn finish(write: Write, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if is_dry_run(call)? {
        return Ok(Reply::value(&Value::Null));
    }
    let reply = Reply::json(write.ruleset.text());
    write.commit(world, context);
    Ok(reply)
}
