//! The model of WorkerRoute.

use serde_json::{Value, json};

use super::Subject;
use super::model::{Model, same};
use crate::simulation::object::path;

pub(super) const WORKER_ROUTE: Model = Model {
    kind: "WorkerRoute",
    product: "worker-route",
    path: "/workers/routes",
    key_field: "pattern",
    keys: &["{domain}/*", "api.{domain}/v1/*", "*.{domain}/static"],
    renames: true,
    is_in_zone: true,
    conflict: "PatternConflict",
    drift: &["script=null", "script=api", "pattern=example.com/moved"],
    draw: |draw| json!({ "workerScriptRef": draw.reference("WorkerScript").filter(|_| draw.random.chance(85)) }),
    matches: |subject, live| same("script", &live["script"], &script(subject)?),
    explains,
    ..Model::PLAIN
};

/// The name of the Worker that the route runs, or the reason why it is unknown.
fn script(subject: &Subject<'_>) -> Result<Value, String> {
    let Some(reference) = path(subject.object, "/spec/workerScriptRef") else { return Ok(Value::Null) };
    Ok(subject.dependency("WorkerScript", reference)?["spec"]["name"].clone())
}

fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    match (reason, script(subject)) {
        // Cloudflare answers for a deleted zone as it does for one that the token may not see.
        ("TerminalError", _) => !subject.live.iter().any(|live| live.id == subject.scope(true)),
        // A paused WorkerScript stays Ready after its Worker is deleted.
        ("APIError", Ok(Value::String(name))) => !subject.exists("worker", &name),
        (_, script) => script.is_err_and(|cause| cause == reason),
    }
}
