//! Hooks for WorkerScript. The name and the triggers are compared like any other fields. The code, bindings and
//! settings are sent in one upload, whose hash is stored in the status because Cloudflare does not return secrets.

mod applied;
pub(super) mod bindings;
mod consumers;
pub(crate) mod export;
mod go_hash;
mod logs;
mod migrations;
mod modules;
mod privileged;
mod replace;
mod settings;
mod source_maps;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use self::applied::{APPLIED_CODE, APPLIED_SECRETS};
use self::bindings::{binds, unmanaged};
use self::export::export;
use self::replace::{leftovers, replace};
use super::derived::derived_hooks;
use crate::generated::worker_route;
use crate::generated::worker_script::KIND;
use crate::hash::hash;
use crate::hooks::hooks;
use crate::json::{items, present, sorted_texts, text, without_nulls};
use crate::table::hooks::UploadHooks;
use crate::table::{Hooks, Parents, SpecError, invalid};
use crate::upload::{Inputs, Upload};

/// The hooks for WorkerScript.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, export, compared, entries: consumers::entries }
    checks { uncreatable }
    adoption { is_from_other_tool: |worker| OTHER_TOOLS.contains(&text(worker, "last_deployed_from")) }
    deletion {
        attached,
        unmanaged,
        binds,
        used_in_zones_by: |it| items(it, "handlers").contains(&json!("email")).then_some("EmailRoutingRule"),
    }
    tenancy { privileged: privileged::privileged }
    messages { remark: |spec, _, _| remark(spec) }
};

/// The hooks for uploading a Worker.
pub(crate) static UPLOAD: UploadHooks = UploadHooks {
    upload,
    replace,
    portable_hash,
    leftovers,
    needs_version: settings::needs_version,
    destroys: migrations::destroys,
    takes_from: migrations::takes_from,
};

/// The sources of an upload that Cloudflare tells apart from a plain API call, such as kflare's.
const OTHER_TOOLS: [&str; 9] = [
    "cf_cli",
    "dash",
    "dash_template",
    "integration",
    "playground",
    "quick_editor",
    "terraform",
    "workersci",
    "wrangler",
];

/// The status field with the hash of the whole upload.
const APPLIED_HASH: &str = "appliedHash";

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let schedules: Vec<Value> = items(spec, "crons").iter().map(|cron| json!({ "cron": cron })).collect();
    Ok(without_nulls(json!({
        "id": text(spec, "name"),
        "schedules": schedules,
        "consumers": consumers::of(spec, parents)?,
        "workers_dev": spec.get("workersDev"),
        "previews": spec.get("previewsEnabled"),
        "has_assets": modules::is_assets_only(spec).then_some(true),
    })))
}

fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    let crons: BTreeSet<&str> = items(wire, "schedules").iter().map(|entry| text(entry, "cron")).collect();
    let schedules: Vec<Value> = crons.into_iter().map(|cron| json!({ "cron": cron })).collect();
    let mut consumers = items(wire, "consumers").to_vec();
    consumers.sort_by(|a, b| text(a, "queue_id").cmp(text(b, "queue_id")));
    json!({
        "id": text(wire, "id"),
        "schedules": schedules,
        "consumers": consumers,
        "workers_dev": wire.get("workers_dev"),
        "previews": wire.get("previews"),
    })
}

fn compared(wire: &Value, body: &Value) -> Option<[Value; 2]> {
    let [live, mut wanted] = [wire, body].map(|it| canonical(it, &Parents::new()));
    wanted["consumers"] = consumers::completed(items(&wanted, "consumers"), items(&live, "consumers"));
    Some([live, wanted])
}

fn remark(spec: &Value) -> Option<String> {
    // The number after `/` or `#` is a count.
    let is_number =
        |day: &str| day.split(['/', '#']).take(1).any(|it| it.contains(|c: char| c.is_ascii_digit()));
    let has_number =
        |cron: &&str| cron.split_whitespace().nth(4).is_some_and(|days| days.split(',').any(is_number));
    let cron = items(spec, "crons").iter().filter_map(Value::as_str).find(has_number)?;
    Some(format!(
        "spec.crons: {cron:?} has a numeric weekday; unlike in a CronJob, 1 is Sunday and 0 is refused, so use names \
         such as MON-FRI"
    ))
}

fn uncreatable(body: &Value) -> Option<SpecError> {
    let problem = "kflare cannot upload static assets; deploy the Worker with Wrangler, then adopt it";
    present(body, "has_assets").map(|_| invalid("format", problem))
}

fn attached(wire: &Value) -> Vec<(&'static str, Value)> {
    items(wire, "routes").iter().map(|route| (worker_route::KIND.name, route.clone())).collect()
}

fn upload(spec: &Value, parents: &Parents<'_>, inputs: &Inputs) -> Result<Upload, SpecError> {
    let files = modules::files(spec, inputs)?;
    let bound = bindings::of(spec, parents, inputs)?;
    let entry = if modules::is_service_worker(spec) { "body_part" } else { "main_module" };
    let mut metadata = json!({ "bindings": bound.bindings });
    if let Some(main) = files.first() {
        metadata[entry] = json!(main.name);
    }
    if let Some(migrations) = migrations::of(spec)? {
        metadata["migrations"] = migrations;
    }
    if let Some(date) = present(spec, "compatibilityDate") {
        metadata["compatibility_date"] = date.clone();
    }
    let flags = sorted_texts(items(spec, "compatibilityFlags"));
    if !flags.is_empty() {
        metadata["compatibility_flags"] = json!(flags);
    }
    if let Some(observability) = present(spec, "observability") {
        let percent = observability.get("samplingPercent").and_then(Value::as_f64).unwrap_or(100.0);
        metadata["observability"] =
            json!({ "enabled": observability.get("enabled"), "head_sampling_rate": percent / 100.0 });
        if let Some(logs) = logs::of(observability) {
            metadata["observability"]["logs"] = logs;
        }
    }
    if let Some(logpush) = present(spec, "logpush") {
        metadata["logpush"] = logpush.clone();
    }
    let code = modules::summary(&files);
    let mut hashed = json!([metadata, code, bound.hashes]);
    hashed.sort_all_objects();
    let receipt = Map::from_iter([
        (APPLIED_HASH.to_owned(), json!(hash([hashed.to_string().as_bytes()]))),
        (APPLIED_CODE.to_owned(), json!(code)),
        (APPLIED_SECRETS.to_owned(), if bound.hashes.is_empty() { Value::Null } else { json!(bound.hashes) }),
    ]);
    let go_receipt = go_hash::of(spec, &files, &metadata, inputs).map(|hash| (APPLIED_HASH, hash));
    let fields = applied::fields(spec);
    Ok(Upload { metadata, secrets: bound.secrets, files, query: None, fields, receipt, go_receipt })
}

/// The hash of a secret depends on its Secret's UID, and the hash of the whole upload on those.
fn portable_hash(receipt: &Map<String, Value>) -> Option<&str> {
    let has_secrets = receipt.get(APPLIED_SECRETS).is_some_and(|hashes| !hashes.is_null());
    receipt.get(if has_secrets { APPLIED_CODE } else { APPLIED_HASH })?.as_str()
}
