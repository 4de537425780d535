//! The generic view of entry points and rules, and their dashboard edits.

use serde_json::{Value, json};

use super::draft::{self, Draft};
use super::phase::Phase;
use super::{RULE, RULESET, calls, error};
use crate::cloudflare::envelope::NO_CODE;
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::products::{Context, Outcome};
use crate::cloudflare::state::World;

pub(super) fn rulesets(world: &World) -> Vec<CloudObject> {
    let objects = world.tables.rulesets.all().map(|(zone, ruleset)| CloudObject {
        product: RULESET,
        scope: zone.clone(),
        id: ruleset.id.clone(),
        key: ruleset.phase.name().to_owned(),
        json: ruleset.json(),
    });
    objects.collect()
}

pub(super) fn put_ruleset(world: &mut World, context: &Context<'_>, json: &Value) -> Outcome<String> {
    let phase = calls::phase_named(&json["phase"])?;
    let mut body = json!({ "name": "default", "kind": phase.kind() });
    json_patch::merge(&mut body, json);
    let write = calls::new_entry_point(world, context, phase, &body)?;
    let id = write.ruleset.id.clone();
    write.commit(world, context);
    Ok(id)
}

pub(super) fn set_ruleset(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    let (phase, json) = (calls::phase_named(&object.key.as_str().into())?, &object.json);
    check_same_phase(phase, json)?;
    let body = json!({ "name": json["name"], "description": json["description"], "rules": json["rules"] });
    Draft::open(world, context, phase)?.replace(&draft::REPLACE, &body)?.commit(world, context);
    Ok(())
}

pub(super) fn delete_ruleset(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    draft::delete_ruleset(world, context, calls::phase_named(&object.json["phase"])?);
    Ok(())
}

pub(super) fn rules(world: &World) -> Vec<CloudObject> {
    let objects = world.tables.rulesets.all().flat_map(|(zone, ruleset)| {
        ruleset.rules.iter().map(|rule| CloudObject {
            product: RULE,
            scope: zone.clone(),
            id: rule.id.clone(),
            key: rule.reference.clone(),
            json: rule.view(ruleset.phase),
        })
    });
    objects.collect()
}

/// By default the rule is a WAF custom rule that blocks every request.
pub(super) fn put_rule(world: &mut World, context: &Context<'_>, json: &Value) -> Outcome<String> {
    let mut json_with_defaults =
        json!({ "phase": Phase::Custom.name(), "action": "block", "expression": "true" });
    json_patch::merge(&mut json_with_defaults, json);
    let phase = calls::phase_named(&json_with_defaults["phase"])?;
    let body = request(world, context, phase, json_with_defaults);
    let (write, id) = Draft::open(world, context, phase)?.add_rule(&body)?;
    write.commit(world, context);
    Ok(id)
}

pub(super) fn set_rule(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    let phase = phase_of_rule(world, object)?;
    check_same_phase(phase, &object.json)?;
    let body = request(world, context, phase, object.json.clone());
    Draft::open(world, context, phase)?.edit_rule(&object.id, &body)?.commit(world, context);
    Ok(())
}

pub(super) fn delete_rule(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    let phase = phase_of_rule(world, object)?;
    Draft::open(world, context, phase)?.delete_rule(&object.id)?.commit(world, context);
    Ok(())
}

fn phase_of_rule(world: &World, object: &CloudObject) -> Outcome<Phase> {
    let mut rulesets = world.tables.rulesets.in_zone(&object.scope);
    let found = rulesets.find(|ruleset| ruleset.index_of(&object.id).is_some());
    Ok(found.ok_or_else(|| error::no_rule(&object.id))?.phase)
}

fn check_same_phase(phase: Phase, json: &Value) -> Outcome<()> {
    match json["phase"] == phase.name() {
        true => Ok(()),
        false => Err(error::invalid(NO_CODE, "/phase", &json["phase"], "it cannot be changed")),
    }
}

/// Turns the view of a rule into an API request, which has no phase and names its anchor by ID.
fn request(world: &World, context: &Context<'_>, phase: Phase, mut json: Value) -> Value {
    if let Some(members) = json.as_object_mut() {
        members.remove("phase");
    }
    let rules = world.tables.rulesets.get(context.scope, phase).map_or(&[][..], |ruleset| &ruleset.rules);
    for pointer in ["/position/before", "/position/after"] {
        if let Some(anchor) = json.pointer_mut(pointer)
            && let Some(rule) = rules.iter().find(|rule| *anchor == rule.reference)
        {
            *anchor = rule.id.as_str().into();
        }
    }
    json
}
