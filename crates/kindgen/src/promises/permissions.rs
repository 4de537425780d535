//! Derives the scenarios that run with only the permissions that kflare prints. The generator cannot compute those, so the
//! tests of `kflare check` change the token at the comments in the template.

use serde_json::{Value, json};

use super::Checklist;
use super::fields::edited;
use super::scene::{Scene, field_scene};
use super::values::{self, optional_fields, patched};
use crate::table::Field;

pub(super) fn permissions(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    let fill = |scene: Scene<'_>, edit: &Value| {
        // Every scenario starts with an account, so only a request makes kflare read it again.
        let request = format!("annotate {} kflare.dev/reconcile-at=now", scene.resource.name());
        let recheck = if table.secret.is_some() { request } else { String::new() };
        // The deletion of such an object always waits.
        let always_waits = table.loses.is_some() && table.promises.fill.is_none();
        let policy = format!("annotate {} kflare.dev/deletion-policy=delete", scene.resource.name());
        let confirm = if always_waits { policy } else { String::new() };
        scene.fill(
            include_str!("permissions.in"),
            &[("edit", scene.with_spec(edit).apply()), ("recheck", recheck), ("confirm", confirm)],
        )
    };
    let variants = table.promises.permissions.iter().map(|(name, patch)| (name.as_str(), Some(patch)));
    for (name, patch) in [("sample", None)].into_iter().chain(variants) {
        let scenario = values::sample(table).and_then(|sample| {
            let spec = patched(json!(sample.spec), patch)?;
            let edit = edited(table, &spec, "");
            Ok(fill(Scene::new(list, sample, &[&spec, &edit])?, &edit))
        });
        list.add(name, scenario);
    }
    let has_own_route = |field: &&Field| {
        let mut endpoints = table.routes.settings.iter().flat_map(|settings| &settings.endpoints);
        field.own_call.is_some()
            || endpoints.any(|endpoint| endpoint.field == field.name)
            || table.routes.zone.as_ref().is_some_and(|zone| zone.reference == field.name)
    };
    for field in optional_fields(table).filter(has_own_route) {
        let scenario = field_scene(list, &[field]).map(|(scene, _)| {
            let edit = edited(table, &scene.resource.object["spec"], &field.name);
            fill(scene, &edit)
        });
        list.add(&field.name, scenario);
    }
    // The exemption of a permission says why it is printed although no call needs it.
    for permission in &table.permissions {
        list.is_exempt(&permission.name);
    }
}
