//! Fills the template of each promise, once for each of a kind's subjects.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::Checklist;
use super::manifests::{Manifest, names_at};
use super::scene::{Scene, field_scene};
use super::values::{self, optional_fields, patched};
use crate::project::{Kind, Project};
use crate::table::{Field, Lifecycle, Table};

pub(super) fn rollback(list: &mut Checklist<'_>) {
    for field in optional_fields(&list.kind.table) {
        let fill = |(scene, _): (Scene<'_>, _)| {
            // Kubernetes refuses to give an immutable field its value back.
            let is_fixed = field.immutable || field.fields.iter().any(|it| it.immutable);
            let restore = if is_fixed { "" } else { include_str!("rollback_restore.in") };
            scene.fill(&[include_str!("rollback.in"), restore].concat(), &[("field", field.name.clone())])
        };
        list.add(&field.name, field_scene(list, &[field]).map(fill));
    }
}

/// Returns the top-level fields that an edit can add and remove, and that are certain to have an effect in Cloudflare.
fn sent_fields(table: &Table) -> impl Iterator<Item = &Field> {
    let is_sent = move |field: &&Field| {
        let is_secret = table.issued.as_ref().is_some_and(|issued| issued.field == field.name)
            || field.name == "rotation";
        let is_own_shape = table.routes.token.is_some() || table.routes.upload.is_some();
        field.wire.is_some() || is_own_shape && !is_secret
    };
    values::removable_fields(table).into_iter().filter(|path| path.len() == 1).flatten().filter(is_sent)
}

pub(super) fn deletion(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    let (fill, loses) = (table.promises.fill.as_ref(), table.loses.clone().unwrap_or_default());
    let deletion = |scene: &Scene<'_>, fill: String, waits: bool| {
        let wait = scene.fill(include_str!("deletion_wait.in"), &[("loses", loses.clone())]);
        scene.fill(
            include_str!("deletion.in"),
            &[("fill", fill), ("wait", if waits { wait } else { String::new() })],
        )
    };
    // Without a way to fill it, an object of a kind that loses something has that from the start.
    let always_waits = table.loses.is_some() && fill.is_none();
    list.add("sample", Scene::usual(list).map(|scene| deletion(&scene, String::new(), always_waits)));
    // Cloudflare itself refuses to delete a bucket that is filled.
    if let (Some(fill), Some(_)) = (fill, &table.loses) {
        list.add("filled", Scene::usual(list).map(|scene| deletion(&scene, fill.join("\n"), true)));
    }
}

pub(super) fn prune(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    if table.lifecycle != Lifecycle::Managed {
        return;
    }
    let script = |mut scene: Scene<'_>| {
        for manifest in scene.needs.manifests.iter_mut().chain([&mut scene.resource]) {
            manifest.object["metadata"]["namespace"] = json!("shop");
        }
        let manifests = scene.needs.manifests.iter().chain([&scene.resource]);
        // An account is not in the Namespace, and keeps the grants of the setup.
        let manifests = manifests.filter(|manifest| manifest.object["kind"] != "CloudflareAccount");
        let revert = Vec::from_iter(manifests.map(Manifest::apply)).join("\n");
        let fill = table.promises.fill.as_deref().unwrap_or_default().join("\n");
        let has_data = table.loses.is_some() || table.promises.fill.is_some();
        let data = if has_data { scene.fill(include_str!("prune_data.in"), &[]) } else { String::new() };
        let script =
            scene.fill(include_str!("prune.in"), &[("fill", fill), ("revert", revert), ("data", data)]);
        let script = script.replace(r#""names": ["default"]"#, r#""names": ["shop"]"#);
        Vec::from_iter(script.lines().map(in_shop)).join("\n")
    };
    list.add("sample", Scene::usual(list).map(script));
}

/// Moves the object of a scenario command to the namespace `shop`.
fn in_shop(line: &str) -> String {
    match Vec::from_iter(line.splitn(3, ' '))[..] {
        [command @ ("patch" | "annotate" | "delete" | "expect"), object, ref rest @ ..]
            if object.contains('/') && !object.starts_with("namespace/") =>
        {
            format!("{command} {object} -n shop {}", rest.concat())
        }
        _ => line.to_owned(),
    }
}

pub(super) fn held_deletion(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    // Their deletions never wait for another cluster: settings stay as they are, and a token is always revoked.
    if table.lifecycle != Lifecycle::Managed
        || table.routes.settings.is_some()
        || table.routes.token.is_some()
    {
        return;
    }
    if let Some((subject, scenario)) = with_edit(list, include_str!("held_deletion.in")) {
        list.add(&subject, scenario);
    }
}

pub(super) fn freeze(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    let deletion = match table.lifecycle {
        Lifecycle::Observed => return,
        Lifecycle::Managed => include_str!("freeze_deletion.in"),
        // A publisher has no finalizer, because its records always stay.
        Lifecycle::Publishing => "",
    };
    // Deleting settings changes nothing. Any other object must be gone, and so was neither orphaned nor adopted.
    let words = [("afterwards", if table.routes.settings.is_some() { "same" } else { "differs" }.to_owned())];
    let template = [include_str!("freeze.in"), deletion].concat();
    list.add("sample", Scene::usual(list).map(|scene| scene.fill(&template, &words)));
    if let Some((subject, scenario)) = with_edit(list, include_str!("freeze_edit.in")) {
        list.add(&subject, scenario);
    }
}

pub(super) fn missing_reference(list: &mut Checklist<'_>) {
    let scene = match Scene::usual(list) {
        Ok(scene) => scene,
        Err(problem) => return list.add("sample", Err(problem)),
    };
    for reference in &list.kind.table.references {
        let mut spec = scene.resource.object["spec"].clone();
        let Some(name) = spec.get_mut(&reference.field).and_then(|value| value.get_mut("name")) else {
            continue;
        };
        *name = json!("missing");
        let words = [("apply", scene.with_spec(&spec).apply())];
        list.add(&reference.field, Ok(scene.fill(include_str!("missing_reference.in"), &words)));
    }
}

/// Fills a template with an edit that has an effect in Cloudflare, and returns it with its subject. `None` if there is no such edit.
fn with_edit(list: &Checklist<'_>, template: &str) -> Option<(String, Result<String, String>)> {
    let table = &list.kind.table;
    let fill = |scene: &Scene<'_>, without: &Value, with: &Value| {
        // The field may take the place of another, which the merge patch must remove.
        let mut edit = with.clone();
        for name in without.as_object().into_iter().flat_map(|spec| spec.keys()) {
            edit[name] = with[name].clone();
        }
        let words = [
            ("apply without", scene.with_spec(without).apply()),
            ("edit", json!({ "spec": edit }).to_string()),
        ];
        scene.fill(template, &words)
    };
    let is_checked =
        |field: &&Field| field.name != "position" && super::exemption(table, "unset", &field.name).is_none();
    if let Some(field) = sent_fields(table).find(is_checked) {
        let scenario = field_scene(list, &[field])
            .map(|(scene, without)| fill(&scene, &without, &scene.resource.object["spec"]));
        return Some((field.name.clone(), scenario));
    }
    let scene = Scene::usual(list).ok()?;
    let (renamed, true) = other_key(table, &scene.resource.object["spec"])? else { return None };
    Some(("key".to_owned(), Ok(fill(&scene, &scene.resource.object["spec"], &renamed))))
}

pub(super) fn dependency(list: &mut Checklist<'_>) {
    let mut scene = match Scene::usual(list) {
        Ok(scene) => scene,
        Err(problem) => return list.add("sample", Err(problem)),
    };
    for needed in &mut scene.needs.manifests {
        let shared = needed.kind.and_then(|kind| kind.table.promises.shared.as_ref());
        match patched(needed.object["spec"].clone(), shared) {
            Ok(spec) if shared.is_some() => needed.object["spec"] = spec,
            Ok(_) => {}
            Err(problem) => list.gap(&problem),
        }
    }
    let parents = parents(list.project, &scene);
    for needed in &scene.needs.manifests {
        let Some(kind) = needed.kind else { continue };
        let set = optional_fields(&kind.table).filter(|it| needed.object["spec"].get(&it.name).is_some());
        let fields = Vec::from_iter(set.map(|field| field.name.as_str())).join(" ");
        let is_parent = parents.contains(&needed.name());
        if fields.is_empty()
            || !is_parent && !refers_to(&list.kind.table, &scene.resource.object["spec"], needed)
        {
            continue;
        }
        // The deletion of settings changes nothing, so it does not wait, and leaves the registry.
        let no_writes = if list.kind.table.routes.settings.is_some() {
            "expect snapshot same"
        } else {
            "expect writes 0"
        };
        let words = [
            ("rollback", format!("rollback {} {fields}", needed.name())),
            ("restore", needed.apply()),
            ("no writes", no_writes.to_owned()),
        ];
        let deletion = if is_parent { include_str!("dependency_deletion.in") } else { "" };
        list.add(
            &kind.table.kind,
            Ok(scene.fill(&[include_str!("dependency.in"), deletion].concat(), &words)),
        );
    }
}

/// Returns the names of the resource's parent, that one's parent and so on.
fn parents(project: &Project, scene: &Scene<'_>) -> Vec<String> {
    let (mut names, mut child) = (Vec::new(), &scene.resource);
    while let Some(kind) = child.kind
        && let Some(reference) = kind.table.references.iter().find(|it| it.parent)
        && let Some(parent) = project.parent(kind)
        && let Some(name) = names_at(&child.object["spec"], &reference.field).pop()
        && let Some(found) =
            scene.needs.manifests.iter().find(|it| it.name() == format!("{}/{name}", parent.table.singular))
    {
        names.push(found.name());
        child = found;
    }
    names
}

/// Returns the spec fields of a kind that name another object, each with that object's kind.
fn references(table: &Table) -> impl Iterator<Item = (&str, String)> {
    let inputs = table.inputs.iter().map(|it| (it.field.as_str(), format!("{:?}", it.kind)));
    table.references.iter().map(|it| (it.field.as_str(), it.kind.clone())).chain(inputs)
}

fn is_named_at(spec: &Value, (path, kind): &(&str, String), other: &Manifest<'_>) -> bool {
    other.object["kind"] == *kind
        && names_at(spec, path).iter().any(|name| other.object["metadata"]["name"] == *name)
}

fn refers_to(table: &Table, spec: &Value, other: &Manifest<'_>) -> bool {
    references(table).any(|reference| is_named_at(spec, &reference, other))
}

/// Returns a spec that asks for another object, and whether an edit can lead to it.
fn other_key(table: &Table, spec: &Value) -> Option<(Value, bool)> {
    let is_name = |field: &&Field| field.values.is_empty() && spec[&field.name].is_string();
    let mut fields =
        table.identity.key.iter().filter_map(|name| table.spec.iter().find(|it| it.name == *name));
    let field = fields.find(is_name)?;
    let given = table.promises.other_key.clone();
    let mut other = spec.clone();
    other[&field.name] = json!(given.unwrap_or(format!("x{}", spec[&field.name].as_str()?)));
    Some((other, !field.immutable))
}

pub(super) fn rename(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    let scene = match Scene::usual(list) {
        Ok(scene) => scene,
        Err(problem) => return list.add("sample", Err(problem)),
    };
    let spec = &scene.resource.object["spec"];
    let is_exclusive = table.routes.ruleset.as_ref().is_some_and(|it| it.exclusive.is_some());
    let competes = table.has_key() || is_exclusive || table.lifecycle == Lifecycle::Publishing;
    let mut contests = vec![("object", spec.clone(), spec.clone(), competes)];
    if let Some(issued) = &table.issued {
        let (mut old, mut new) =
            (spec.clone(), other_key(table, spec).map_or(spec.clone(), |(other, _)| other));
        old[&issued.field] = json!({ "name": "credentials" });
        new[&issued.field] = json!({ "name": "credentials" });
        contests.push(("secret", old, new, true));
    }
    for (contest, old, new, competes) in contests {
        let [old, new] = [("old", old), ("new", new)].map(|(name, spec)| {
            let mut manifest = Manifest::new(list.project, list.kind, name, &spec);
            manifest.object["metadata"]["annotations"] = json!({ "argocd.argoproj.io/tracking-id": name });
            manifest
        });
        let healthy = if competes { "AwaitingPrune=True" } else { "Ready=True" };
        let keeps_object = contest == "object" && !list.is_exempt("ID");
        let words = [
            ("same object", if keeps_object { "expect snapshot ids" } else { "" }.to_owned()),
            // Only a rename that leaves the old object behind destroys anything.
            ("confirm", if contest == "object" { String::new() } else { old.confirm_deletion() }),
            ("apply old", old.apply()),
            ("apply new", new.apply()),
            ("old", old.name()),
            ("new", new.name()),
            ("healthy", healthy.to_owned()),
        ];
        for (order, template) in [
            ("apply-first", include_str!("rename_apply_first.in")),
            ("prune-first", include_str!("rename_prune_first.in")),
        ] {
            list.add(&format!("{contest}-{order}"), Ok(scene.fill(template, &words)));
        }
    }
}

pub(super) fn rebuild(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    // A scene that cannot be derived is a gap in another promise.
    let Ok(scene) = Scene::usual(list) else { return };
    let Some((moved, true)) = other_key(table, &scene.resource.object["spec"]) else { return };
    if !table.identity.claims {
        return;
    }
    let strip = format!(
        "patch  {} {}",
        scene.resource.name(),
        json!({ "metadata": { "labels": null, "annotations": null } })
    );
    for (subject, strip) in [("manifests", strip), ("backup", String::new())] {
        let words = [("strip", strip), ("move", scene.with_spec(&moved).apply())];
        list.add(subject, Ok(scene.fill(include_str!("rebuild.in"), &words)));
    }
}

pub(super) fn wake(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    let of_samples =
        table.samples.iter().rev().map(|sample| Scene::new(list, sample, &[&json!(sample.spec)]));
    let of_fields = optional_fields(table).map(|field| Ok(field_scene(list, &[field])?.0));
    // A scene that cannot be derived is a gap in another promise.
    let scenes = Vec::from_iter(of_samples.chain(of_fields).filter_map(Result::ok));
    // One function finds the references of all fields, so each kind of target is checked once.
    for target in BTreeSet::from_iter(references(table).map(|(_, kind)| kind)) {
        let found = scenes.iter().find_map(|scene| {
            let spec = &scene.resource.object["spec"];
            let mut needed = scene.needs.manifests.iter();
            Some((scene, needed.find(|it| it.object["kind"] == target && refers_to(table, spec, it))?))
        });
        let fill = |(scene, blocker): (&Scene<'_>, &Manifest<'_>)| {
            // Every scenario starts with an account.
            let first = if blocker.kind.is_some_and(|it| it.table.secret.is_some()) {
                format!("{}\ndelete {}\nsettle", blocker.apply(), blocker.name())
            } else {
                String::new()
            };
            let words = [
                ("first", first),
                ("setup", scene.needs.commands(&blocker.name())),
                ("unblock", blocker.apply()),
            ];
            scene.fill(include_str!("wake.in"), &words)
        };
        let problem = || format!("make a sample or a value in promises.fields refer to a sample of {target}");
        list.add(&target, found.map(fill).ok_or_else(problem));
    }
    if let Ok(scene) = Scene::usual(list)
        && let Some((moved, true)) =
            other_key(table, &scene.resource.object["spec"]).filter(|_| table.identity.claims)
    {
        let rival = Manifest::new(list.project, list.kind, "rival", &scene.resource.object["spec"]);
        let words = [
            ("apply rival", rival.apply()),
            ("rival", rival.name()),
            ("move", scene.with_spec(&moved).apply()),
        ];
        list.add("rival", Ok(scene.fill(include_str!("wake_rival.in"), &words)));
    }
}

pub(super) fn protection(list: &mut Checklist<'_>) {
    let Some(protects) = &list.kind.table.promises.protects else {
        // The test that can see the kind's hooks relies on this exemption.
        list.is_exempt("");
        return;
    };
    for (name, edit) in &protects.edits {
        let scenario = Scene::usual(list).and_then(|scene| {
            let edited = scene.with_spec(&patched(scene.resource.object["spec"].clone(), Some(&edit.patch))?);
            let words = [
                ("edit", edited.apply()),
                ("still", edit.still.clone()),
                ("create", protects.create.clone()),
                ("delete", protects.delete.clone()),
            ];
            Ok(scene.fill(include_str!("protection.in"), &words))
        });
        list.add(name, scenario);
    }
}

pub(super) fn watch_order(list: &mut Checklist<'_>) {
    let Some(awaits) = &list.kind.table.promises.awaits else { return };
    let fill = |kind: &Kind| {
        let spec = patched(json!(values::sample(&kind.table)?.spec), Some(&awaits.patch))?;
        let other = Manifest::new(list.project, kind, "awaited", &spec);
        let words =
            [("apply other", other.apply()), ("other", other.name()), ("plural", kind.table.plural.clone())];
        let mut scene = Scene::usual(list)?;
        scene.needs.after.extend(awaits.setup.clone());
        Ok(scene.fill(include_str!("watch_order.in"), &words))
    };
    let kind = list.project.kinds.iter().find(|it| it.table.kind == awaits.kind);
    let scenario = kind.ok_or_else(|| "correct promises.awaits.kind".to_owned()).and_then(fill);
    list.add(&awaits.kind, scenario);
}

pub(super) fn empty(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    let keys = table.promises.exempt.keys().filter(|key| key.starts_with("empty /"));
    let allowed = Vec::from_iter(keys.clone().filter_map(|key| key.strip_prefix("empty "))).join(" ");
    list.used_exemptions.extend(keys.map(String::as_str));
    let allowed = if allowed.is_empty() { "none".to_owned() } else { format!("only {allowed}") };
    let fill = |scene: Scene<'_>| scene.fill(include_str!("empty.in"), &[("allowed", allowed.clone())]);
    for sample in table.samples.iter().filter(|_| table.lifecycle != Lifecycle::Observed) {
        list.add(&sample.name, Scene::new(list, sample, &[&json!(sample.spec)]).map(fill));
    }
    // The entries of a list have optional fields of their own.
    let has_entries = |field: &&Field| field.item.as_ref().is_some_and(|item| !item.fields.is_empty());
    for field in optional_fields(table).filter(has_entries).filter(|field| field.wire.is_some()) {
        list.add(&field.name, field_scene(list, &[field]).map(|(scene, _)| fill(scene)));
    }
}
