//! Derives the checks of what becomes of a field that a spec does not set.

use serde_json::{Value, json};

use super::Checklist;
use super::manifests::Manifest;
use super::scene::{Scene, field_scene};
use super::values::{name_of, removable_fields, selects};
use crate::table::{Field, Lifecycle, Table, Unset, Update};

pub(super) fn unset(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    for path in removable_fields(table) {
        let kept = if stays(table, &path) { "snapshot" } else { "" };
        let fill = |(scene, without): (Scene<'_>, Value)| {
            let words =
                [("apply without", scene.with_spec(&without).apply()), ("snapshot if kept", kept.to_owned())];
            scene.fill(include_str!("unset.in"), &words)
        };
        list.add(&name_of(&path), field_scene(list, &path).map(fill));
    }
}

pub(super) fn rename_unset(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    // The other kinds hand nothing over, so the new resource writes its whole object.
    if table.lifecycle != Lifecycle::Managed || table.identity.label.is_none() {
        return;
    }
    for path in removable_fields(table) {
        let name = name_of(&path);
        // Another key names another object.
        if stays(table, &path)
            || table.identity.key.contains(&name)
            || super::exemption(table, "unset", &name).is_some()
        {
            continue;
        }
        let fill = |(scene, without): (Scene<'_>, Value)| {
            let new = Manifest::new(list.project, list.kind, "renamed", &without);
            let words = [
                ("apply without", scene.with_spec(&without).apply()),
                ("apply new", new.apply()),
                ("new", new.name()),
            ];
            scene.fill(include_str!("rename_unset.in"), &words)
        };
        list.add(&name, field_scene(list, &path).map(fill));
    }
}

/// Whether a value stays in Cloudflare when its field is removed. Settings and merge patches manage only what the spec names.
fn stays(table: &Table, path: &[&Field]) -> bool {
    let manages_only_named =
        table.routes.settings.is_some() || table.routes.update == Update::Merge && path.len() > 1;
    table.promises.kept.iter().any(|pattern| selects(pattern, &name_of(path)))
        || path.last().is_some_and(|field| {
            field.unset == Some(Unset::Keep) || manages_only_named && field.default.is_none()
        })
}

pub(super) fn keep(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    // A rule is an entry of a list that is replaced whole, and a token is never adopted.
    if table.lifecycle != Lifecycle::Managed || table.is_rule() || table.routes.token.is_some() {
        return;
    }
    for path in removable_fields(table) {
        let name = name_of(&path);
        let is_blocked = table.promises.blocks_adoption.contains(&name);
        let end = if is_blocked { include_str!("keep_blocked.in") } else { include_str!("keep_edited.in") };
        let adopting = |scene: &Scene<'_>, spec: &Value| {
            let mut manifest = scene.with_spec(spec);
            manifest.object["metadata"]["annotations"] = json!({ "kflare.dev/adoption-policy": "adopt" });
            manifest.apply()
        };
        let fill = |(scene, _): (Scene<'_>, Value)| {
            let with = &scene.resource.object["spec"];
            let without = without(with, &path);
            let words = [
                ("adopt without", adopting(&scene, &without)),
                ("edit without", adopting(&scene, &edited(table, &without, &path[0].name))),
                ("edit with", adopting(&scene, &edited(table, with, &path[0].name))),
            ];
            scene.fill(&[include_str!("keep.in"), end].concat(), &words)
        };
        list.add(&name, field_scene(list, &path).map(fill));
    }
}

/// Returns a spec without the field at this path, and with no other change.
fn without(spec: &Value, path: &[&Field]) -> Value {
    let mut spec = spec.clone();
    match (&mut spec, path) {
        (Value::Array(entries), _) => {
            entries.iter_mut().take(1).for_each(|first| *first = without(first, path))
        }
        (Value::Object(members), [field]) => drop(members.remove(&field.name)),
        (holder, [outer, inner @ ..]) => holder[&outer.name] = without(&holder[&outer.name], inner),
        (_, []) => {}
    }
    spec
}

/// Applies the edit of the kind's stock scenarios, except to one field.
pub(super) fn edited(table: &Table, spec: &Value, except: &str) -> Value {
    let mut spec = spec.clone();
    for (name, value) in table.scenarios.iter().flat_map(|scenarios| &scenarios.edit) {
        if name != except {
            spec[name] = value.clone();
        }
    }
    spec
}
