//! Generates random changes to rule resources and ManagedTransforms, and to their objects in Cloudflare.

use harness::checker::object::{key, text};
use kinds::names;
use serde_json::{Value, json};

use super::{Rules, list_manifest};
use crate::simulation::checker::{RULE_MODELS, TRANSFORMS, ref_of};

/// Draws the lines of one event that concerns the resource with this index.
pub(super) type Event = fn(&mut Rules, usize);

/// The events that a world has or lacks. Edits and changes of priority happen in every world.
pub(super) const EVENTS: &[Event] =
    &[adopt, keep, pause, delete, change_list, create_foreign, change_foreign, drift, tamper, lose_write];

/// `wafcustomrule/a0 -n apps`.
fn word(rules: &Rules, index: usize) -> String {
    let manifest = &rules.resources[index].manifest;
    let (namespace, name) = key(manifest);
    format!("{}/{name} -n {namespace}", text(manifest, "/kind").to_lowercase())
}

fn apply(rules: &mut Rules, index: usize) {
    rules.lines.push(format!("apply {}", rules.resources[index].manifest));
}

fn annotate(rules: &mut Rules, index: usize, key: &str, values: &[&'static str]) {
    let value = rules.pick(values);
    rules.lines.push(format!("annotate {} {key}{value}", word(rules, index)));
}

pub(super) fn edit(rules: &mut Rules, index: usize) {
    rules.draw_spec(index);
    apply(rules, index);
}

/// One rule of a phase gets another priority, or all of them do.
pub(super) fn reprioritise(rules: &mut Rules, index: usize) {
    let Some(phase) = rules.resources[index].phase else { return edit(rules, index) };
    let are_all = rules.random.chance(30);
    for other in 0..rules.resources.len() {
        if other == index || are_all && rules.resources[other].phase == Some(phase) {
            let patch = json!({ "spec": { "priority": rules.priority() } });
            rules.lines.push(format!("patch {} {patch}", word(rules, other)));
        }
    }
}

fn adopt(rules: &mut Rules, index: usize) {
    annotate(rules, index, names::ADOPTION_POLICY, &["=adopt", "=adopt-or-create", "-"]);
}

fn keep(rules: &mut Rules, index: usize) {
    annotate(rules, index, names::DELETION_POLICY, &["=retain", "=retain", "=delete", "=keep", "-"]);
}

fn pause(rules: &mut Rules, index: usize) {
    annotate(rules, index, names::PAUSED, &["=true", "=true", "-"]);
}

fn delete(rules: &mut Rules, index: usize) {
    rules.lines.push(format!("delete {}", word(rules, index)));
    if rules.random.chance(50) {
        rules.time();
        apply(rules, index);
    }
}

fn change_list(rules: &mut Rules, _: usize) {
    if rules.has_list {
        let is_deleted = rules.random.chance(50);
        rules.lines.push(if is_deleted {
            "delete iplist/for-rules".to_owned()
        } else {
            format!("apply {}", list_manifest())
        });
    }
}

/// Somebody adds a rule to the resource's phase, or switches transforms, in the dashboard.
pub(super) fn create_foreign(rules: &mut Rules, index: usize) {
    let domain = rules.resources[index].domain;
    let Some(phase) = rules.resources[index].phase else {
        let enabled: Vec<&str> =
            TRANSFORMS.iter().map(|(_, id)| *id).filter(|_| rules.random.chance(40)).collect();
        // The object exists only while a transform is on, so one of the two lines has no effect.
        let lines = ["create", "set"]
            .map(|verb| format!("cf {verb} managed-transforms {domain} {}", json!({ "enabled": enabled })));
        return rules.lines.extend(lines);
    };
    let mut rule = RULE_MODELS[phase].variants[0].rule();
    (rule["phase"], rule["expression"]) = (RULE_MODELS[phase].phase.into(), "ssl".into());
    if rules.random.chance(25) {
        rule["position"] = rules.position(phase, 80);
    }
    let key = rules.foreign_ref(phase);
    rules.lines.push(format!("cf create rule {key}{} {rule}", rules.resources[index].scope()));
}

/// Somebody moves or deletes a foreign rule in the dashboard.
fn change_foreign(rules: &mut Rules, index: usize) {
    let Some(phase) = rules.resources[index].phase else { return create_foreign(rules, index) };
    let key = rules.foreign_ref(phase);
    let patch = rules.random.chance(65).then(|| json!({ "position": rules.position(phase, 80) }));
    change_rule(rules, index, &key, patch);
}

/// Somebody edits, moves or deletes the resource's rule in the dashboard.
fn drift(rules: &mut Rules, index: usize) {
    let Some(phase) = rules.resources[index].phase else { return create_foreign(rules, index) };
    let patch = match rules.random.below(5) {
        0 => None,
        1 | 2 => Some(json!({ "position": rules.position(phase, 70) })),
        _ => Some(
            rules.one_of(json!([{ "enabled": false }, { "description": "Theirs" }, { "expression": "ssl" }])),
        ),
    };
    change_rule(rules, index, &ref_of(&rules.resources[index].manifest), patch);
}

/// Patches a rule in the resource's zone or, without a patch, deletes it.
fn change_rule(rules: &mut Rules, index: usize, key: &str, patch: Option<Value>) {
    let rule = format!("rule {key}{}", rules.resources[index].scope());
    rules
        .lines
        .push(patch.map_or_else(|| format!("cf delete {rule}"), |patch| format!("cf set {rule} {patch}")));
    // Without a drift check, kflare notices a change in Cloudflare only at the next reconcile.
    if rules.random.chance(50) {
        annotate(rules, index, names::RECONCILE_AT, &["=1", "=2", "=3"]);
    }
}

/// Somebody removes what kflare relies on, as a restored backup does.
fn tamper(rules: &mut Rules, index: usize) {
    let patch = rules.pick(&[
        r#"{"metadata": {"labels": null, "finalizers": null}}"#,
        r#"status {"cloudflareMetadata": null, "conditions": null, "observedGeneration": null, "appliedPriority": null}"#,
    ]);
    rules.lines.push(format!("patch {} {patch}", word(rules, index)));
}

/// The next write fails, its outcome is lost, or the read before it is stale. The other faults of a world rarely hit
/// these kinds.
fn lose_write(rules: &mut Rules, index: usize) {
    let path = if rules.resources[index].phase.is_some() { "/rulesets" } else { "/managed_headers" };
    let fault = rules.pick(&[
        "504",
        "500",
        "reset-after-commit",
        "timeout-after-commit",
        "late-commit",
        "stale-read",
        "",
        "",
    ]);
    let method = if fault == "stale-read" { "GET" } else { rules.pick(&["POST", "PATCH", "DELETE"]) };
    rules.lines.push(match fault {
        "" => "crash at cf write 1".to_owned(),
        _ => format!("fault cf {fault} {method} at {path}"),
    });
    match rules.random.below(3) {
        0 => delete(rules, index),
        1 => reprioritise(rules, index),
        _ => edit(rules, index),
    }
    rules.time();
    if fault.is_empty() {
        rules.lines.push("start".to_owned());
    }
}
