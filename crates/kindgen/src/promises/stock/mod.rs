//! Derives the stock scenarios: the behaviour that every managed kind shares, tested with the kind's last sample.

use serde_json::{Map, Value, json};

use super::Checklist;
use crate::project::{Kind, Project};
use crate::table::{Reference, Sample, Scenarios, Scope};

/// The name of a parent that is created after its child. It differs from the account that every scenario starts with.
const LATE_PARENT: &str = "late";
/// `settle` does not wait for an asynchronous write. This covers several polls.
const OPERATION_WAIT: &str = "advance 10s";

pub(super) fn lifecycle(list: &mut Checklist<'_>) {
    add(list, include_str!("lifecycle.in"));
}

pub(super) fn ownership(list: &mut Checklist<'_>) {
    add(list, include_str!("ownership.in"));
}

pub(super) fn parent(list: &mut Checklist<'_>) {
    add(list, include_str!("parent.in"));
}

fn add(list: &mut Checklist<'_>, template: &str) {
    let Some(mut words) = words(list.project, list.kind) else { return };
    let has_edit = list.kind.table.scenarios.as_ref().is_some_and(|scenarios| !scenarios.edit.is_empty());
    words.push(("updates", filled(if has_edit { include_str!("updates.in") } else { "" }, &words)));
    list.add("sample", Ok(filled(template, &words)));
}

/// Replaces each `<word>` in one pass, so that a value which contains one stays as it is. Empty lines are dropped.
pub(super) fn filled(template: &str, words: &[(&str, String)]) -> String {
    let piece = |(index, piece): (usize, &str)| {
        let known = piece.split_once('>').and_then(|(name, rest)| {
            words.iter().find(|(word, _)| *word == name).map(|(_, value)| format!("{value}{rest}"))
        });
        known.unwrap_or_else(|| if index == 0 { piece.to_owned() } else { format!("<{piece}") })
    };
    let text: String = template.split('<').enumerate().map(piece).collect();
    text.lines().filter(|line| !line.is_empty()).flat_map(|line| [line, "\n"]).collect()
}

/// The values for the templates, or `None` if the table asks for no scenarios.
fn words(project: &Project, kind: &Kind) -> Option<Vec<(&'static str, String)>> {
    let table = &kind.table;
    let (scenarios, sample) = (table.scenarios.as_ref()?, table.samples.last()?);
    let reference = table.references.iter().find(|reference| reference.parent)?;
    let (parent, parent_sample) = project.sample_of(reference, sample)?;
    let key_field = table.identity.key.first()?;
    let key = sample.spec.get(key_field)?;
    let (before, after) = states(kind, scenarios, sample);
    let mut late = sample.spec.clone();
    late.insert(reference.field.clone(), json!({ "name": LATE_PARENT }));
    let setup = |skipped: Option<&Reference>| {
        let mut lines = scenarios.setup.clone();
        prerequisites(project, kind, sample, skipped, &mut lines);
        if lines.is_empty() { String::new() } else { format!("{}\nsettle", lines.join("\n")) }
    };
    let is_asynchronous =
        table.spec.iter().any(|field| field.own_call.as_ref().is_some_and(|call| call.operation.is_some()));
    let resource = format!("{}/{}", table.singular, sample.name);
    // A kind that needs no command to fill it has something to lose from the start.
    let always_waits = table.loses.is_some() && table.promises.fill.is_none();
    let confirm = format!("annotate {resource} {}/deletion-policy=delete", project.manager.group);
    Some(vec![
        ("confirm", if always_waits { confirm } else { String::new() }),
        ("wait", if is_asynchronous { OPERATION_WAIT } else { "" }.to_owned()),
        ("group", project.manager.group.clone()),
        ("kind", table.singular.clone()),
        ("resource", resource),
        ("ready", table.ready.clone()),
        ("conflict", table.identity.conflict.clone()?),
        ("product", scenarios.product.clone()),
        ("object", format!("{} {}", scenarios.product, word(key))),
        (
            "edited object",
            format!("{} {}", scenarios.product, word(scenarios.edit.get(key_field).unwrap_or(key))),
        ),
        ("edit", json!({ "spec": scenarios.edit }).to_string()),
        ("before", before.to_string()),
        ("after", after.to_string()),
        ("setup", setup(None)),
        ("setup without parent", setup(Some(reference))),
        ("manifest", manifest(project, kind, &sample.name, &sample.spec)),
        ("rival manifest", manifest(project, kind, "rival", &sample.spec)),
        ("orphan manifest", manifest(project, kind, &sample.name, &late)),
        ("parent manifest", manifest(project, parent, LATE_PARENT, &parent_sample.spec)),
        ("parent", format!("{}/{LATE_PARENT}", parent.table.singular)),
        ("parent missing", reference.not_found.clone()),
    ])
}

/// The fields of Cloudflare's object that the edit changes, before and after it.
pub(crate) fn states(kind: &Kind, scenarios: &Scenarios, sample: &Sample) -> (Value, Value) {
    let (mut before, mut after) = (json!({}), json!({}));
    for field in &kind.table.spec {
        let (Some(wire), Some(edited)) = (&field.wire, scenarios.edit.get(&field.name)) else { continue };
        put(&mut before, wire, field.value_in(&sample.spec).unwrap_or_default());
        put(&mut after, wire, edited.clone());
    }
    (
        scenarios.before.clone().map_or(before, Value::Object),
        scenarios.after.clone().map_or(after, Value::Object),
    )
}

fn put(target: &mut Value, pointer: &str, value: Value) {
    *pointer.split('/').skip(1).fold(target, |place, name| &mut place[name]) = value;
}

/// Adds the commands that apply the samples which `sample` refers to. A scenario starts with the credentials.
fn prerequisites(
    project: &Project,
    kind: &Kind,
    sample: &Sample,
    skipped: Option<&Reference>,
    lines: &mut Vec<String>,
) {
    let is_wanted = |reference: &&Reference| skipped.is_none_or(|skipped| skipped.field != reference.field);
    for reference in kind.table.references.iter().filter(is_wanted) {
        let Some((target, sample)) = project.sample_of(reference, sample) else { continue };
        prerequisites(project, target, sample, None, lines);
        let line = format!("apply  {}", manifest(project, target, &sample.name, &sample.spec));
        if target.table.secret.is_none() && !lines.contains(&line) {
            lines.push(line);
        }
    }
}

fn manifest(project: &Project, kind: &Kind, name: &str, spec: &Map<String, Value>) -> String {
    let mut metadata = json!({ "name": name });
    if kind.table.scope == Scope::Namespaced {
        metadata["namespace"] = json!("default");
    }
    let version = format!("{}/{}", project.manager.group, project.manager.version);
    json!({ "apiVersion": version, "kind": kind.table.kind, "metadata": metadata, "spec": spec }).to_string()
}

/// A value as one word of a command.
fn word(value: &Value) -> String {
    value.as_str().filter(|text| !text.contains([' ', '#'])).map_or_else(|| value.to_string(), str::to_owned)
}
