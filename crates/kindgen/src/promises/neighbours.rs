//! Fills the templates of the promises about objects that another resource or installation manages.

use serde_json::json;

use super::Checklist;
use super::scene::Scene;
use crate::table::Lifecycle;

pub(super) fn observer(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    // A scene that cannot be derived is a gap in another promise.
    let Ok(scene) = Scene::usual(list) else { return };
    if table.lifecycle != Lifecycle::Managed {
        return;
    }
    let mut observer = scene.resource.clone();
    observer.object["metadata"]["name"] = json!("observer");
    observer.object["metadata"]["annotations"] = json!({ "kflare.dev/management-policy": "observe" });
    // Only the resource that has uploaded the code can compare it.
    let verdict =
        if table.routes.upload.is_some() { "Ready=False DriftDetected" } else { "Ready=True InSync" };
    let subjects: &[&str] = if table.is_rule() { &["adopt-id", "rule-id"] } else { &["sample"] };
    for subject in subjects {
        let mut observer = observer.clone();
        if table.is_rule() {
            observer.object["metadata"]["annotations"][format!("kflare.dev/{subject}")] =
                json!(format!("@rule/{}", scene.resource.name()));
        }
        let words = [
            ("apply observer", observer.apply()),
            ("observer", observer.name()),
            ("verdict", verdict.to_owned()),
        ];
        list.add(subject, Ok(scene.fill(include_str!("observer.in"), &words)));
    }
}

pub(super) fn instance(list: &mut Checklist<'_>) {
    if list.kind.table.is_rule() {
        let scenario = Scene::usual(list).map(|scene| scene.fill(include_str!("instance.in"), &[]));
        list.add("sample", scenario);
    }
}
