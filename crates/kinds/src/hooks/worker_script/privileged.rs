//! Finds the `raw` bindings that give a Worker access which no other field of the spec can give.

use serde_json::Value;

use super::bindings::writable;
use crate::json::{items, present, text, without_nulls};
use crate::upload::Upload;

/// Returns the name and type of each such binding that the upload adds or changes.
pub(super) fn privileged<'s>(spec: &'s Value, upload: &Upload, settings: &Value) -> Vec<[&'s str; 2]> {
    let privileged = |binding: &'s Value| {
        let raw = present(binding, "raw").filter(|raw| !is_ordinary(raw))?;
        let [sent, live] = [&upload.metadata, settings]
            .map(|of| items(of, "bindings").iter().find(|it| it["name"] == binding["name"]));
        let is_unchanged = sent.cloned().map(without_nulls) == live.map(writable).map(without_nulls);
        (!is_unchanged).then(|| [text(binding, "name"), text(raw, "type")])
    };
    items(spec, "bindings").iter().filter_map(privileged).collect()
}

/// Whether a binding stays within the Worker, or has a typed form. Any other member may select another target, as a
/// Durable Object's `namespace_id` does, or be trusted by the target, as a service's `props` are.
fn is_ordinary(raw: &Value) -> bool {
    let members: &[&str] = match text(raw, "type") {
        "assets" | "secret_text" | "version_metadata" | "worker_loader" => &[],
        "data_blob" | "text_blob" | "wasm_module" => &["part"],
        "json" | "plain_text" => &["json", "text"],
        "secret_key" => &["algorithm", "format", "usages"],
        "d1" => &["database_id", "id"],
        "durable_object_namespace" => &["class_name", "script_name"],
        "kv_namespace" => &["namespace_id"],
        "queue" => &["queue_name", "delivery_delay"],
        "r2_bucket" => &["bucket_name", "jurisdiction"],
        "service" => &["service", "entrypoint"],
        _ => return false,
    };
    let mut names = raw.as_object().into_iter().flatten().map(|(name, _)| name.as_str());
    names.all(|name| matches!(name, "name" | "type") || members.contains(&name))
}
