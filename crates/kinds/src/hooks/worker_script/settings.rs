//! Repeats in an upload the settings that the spec does not name, because Cloudflare resets those that it omits.

use serde_json::{Map, Value, json};

use super::applied::{Applied, DATE, FLAGS, SAMPLING};
use crate::json::{items, present, sorted_texts, text, without, without_nulls};
use crate::upload::{Existing, Upload};

/// The members of the settings that only describe the Worker, or that an upload keeps in another way. All others are
/// repeated, so that a setting that Cloudflare adds is kept too.
const NOT_REPEATED: [&str; 8] = [
    "assets",
    "bindings",
    "exports_reconciliation",
    "has_assets",
    "migration_tag",
    "migrations",
    "placement_mode",
    "placement_status",
];

/// The settings that only the list of Workers or the version may show.
const SHOWN_ELSEWHERE: [&str; 5] =
    ["cache_options", "containers", "exports", "limits", "streaming_tail_consumers"];

const RATE: &str = "head_sampling_rate";

/// Only the version shows the containers of Durable Objects, and always shows the target of a placement.
pub(super) fn needs_version(wire: &Value, settings: &Value) -> bool {
    !text(wire, "migration_tag").is_empty()
        || is_set(&wire["exports"])
        || lacks_target(&settings["placement"])
}

fn lacks_target(placement: &Value) -> bool {
    let is_target = |it: &Value| ["region", "host", "hostname"].iter().any(|name| it[name].is_string());
    placement["mode"] == "targeted" && !is_target(placement) && !is_target(&placement["target"][0])
}

fn is_set(value: &Value) -> bool {
    ![Value::Null, json!(""), json!([]), json!({})].contains(value)
}

pub(super) fn preserve(
    upload: &mut Upload,
    existing: &Existing<'_>,
    applied: &Applied<'_>,
) -> Result<(), String> {
    let (mut kept, Upload { metadata, fields, .. }) = (writable(existing)?, upload);
    let is_managed = |field: &str| fields.contains(field) || applied.has(field);
    if is_managed(DATE) {
        kept["compatibility_date"].take();
    }
    // Equal flags keep their order.
    let flags = "compatibility_flags";
    if is_managed(FLAGS) && sorted_texts(items(&kept, flags)) != sorted_texts(items(metadata, flags)) {
        kept[flags].take();
    }
    if let (Some(wanted), live @ Value::Object(_)) =
        (present(metadata, "observability"), &mut kept["observability"])
    {
        for name in ["enabled"].into_iter().chain(is_managed(SAMPLING).then_some(RATE)) {
            // A value in `logs` takes precedence, so one that only repeats the general value must change with it.
            let old = std::mem::replace(&mut live[name], wanted[name].clone());
            let repeats = |it: &&mut Value| **it == old || old.is_number() && it.as_f64() == old.as_f64();
            if let Some(repeated) = live.pointer_mut(&format!("/logs/{name}")).filter(repeats) {
                *repeated = wanted[name].clone();
            }
        }
        super::logs::apply(live, wanted, fields);
    }
    if present(metadata, "logpush").is_some() {
        kept["logpush"].take();
    }
    for (name, value) in kept.as_object().into_iter().flatten().filter(|(_, value)| is_set(value)) {
        metadata[name] = value.clone();
    }
    Ok(())
}

/// Returns the Worker's settings in the form of an upload.
fn writable(existing: &Existing<'_>) -> Result<Value, String> {
    let Existing { wire, settings, version, .. } = *existing;
    let mut kept = without(settings, &NOT_REPEATED);
    for name in SHOWN_ELSEWHERE {
        let sources = [settings, &version["resources"]["script_runtime"], version, wire];
        kept[name] = json!(sources.iter().map(|it| &it[name]).find(|it| is_set(it)));
    }
    // These states are instructions that have been carried out.
    let is_done = |export: &Value| matches!(text(export, "state"), "deleted" | "renamed" | "transferred");
    if let Value::Object(exports) = &mut kept["exports"] {
        exports.retain(|_, export| !is_done(export));
    }
    let annotations =
        ["workers/message", "workers/tag"].map(|it| (it.to_owned(), settings["annotations"][it].clone()));
    kept["annotations"] = Map::from_iter(annotations).into();
    kept["package_dependencies"] = existing.build["package_dependencies"].clone();
    kept["placement"] = placement(existing)?;
    // This also keeps the assets' configuration.
    let binds_assets = items(settings, "bindings").iter().any(|binding| binding["type"] == "assets");
    kept["keep_assets"] = json!(wire["has_assets"] == true || binds_assets);
    for (name, default) in
        [("logpush", json!(false)), ("keep_assets", json!(false)), ("usage_model", json!("standard"))]
    {
        if kept[name] == default {
            kept[name].take();
        }
    }
    Ok(without_nulls(kept))
}

fn placement(existing: &Existing<'_>) -> Result<Value, String> {
    let mut placement = &existing.settings["placement"];
    if lacks_target(placement) {
        let others = [&existing.version["resources"]["script"]["placement"], &existing.wire["placement"]];
        placement = others.into_iter().find(|it| is_set(it) && !lacks_target(it)).ok_or(
            "the upload would lose the Worker's placement, whose target Cloudflare does not return; remove the \
             placement in the dashboard, or deploy this Worker with Wrangler",
        )?;
    }
    Ok(if placement["mode"] == "off" {
        Value::Null
    } else {
        without(placement, &["status", "last_analyzed_at"])
    })
}
