//! The models of WorkerRoute and WorkerCustomDomain.

use harness::checker::object::{key, path, ready};
use serde_json::{Value, json};

use super::Subject;
use super::model::{Draw, Model, same};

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
    draw: |draw| if draw.random.chance(85) { worker(draw) } else { json!({}) },
    matches: |subject, live| runs(subject, live, "script"),
    explains,
    ..Model::PLAIN
};

pub(super) const WORKER_CUSTOM_DOMAIN: Model = Model {
    kind: "WorkerCustomDomain",
    product: "worker-domain",
    path: "/workers/domains",
    key_field: "hostname",
    keys: &["worker.{domain}", "eu.worker.{domain}"],
    is_in_zone: true,
    conflict: "HostnameConflict",
    drift: &["service=api", "previews_enabled=true"],
    draw: worker,
    matches: |subject, live| runs(subject, live, "service"),
    explains,
    ..Model::PLAIN
};

fn worker(draw: &mut Draw<'_>) -> Value {
    let reference = draw.reference("WorkerScript").filter(|_| draw.random.chance(70));
    reference.map_or_else(|| json!({ "workerName": "api" }), |it| json!({ "workerScriptRef": it }))
}

/// The name of the Worker to run, or the reason why it is unknown.
fn script(subject: &Subject<'_>) -> Result<Value, String> {
    match path(subject.object, "/spec/workerScriptRef") {
        Some(reference) => Ok(subject.dependency("WorkerScript", reference)?["spec"]["name"].clone()),
        None => Ok(subject.object["spec"]["workerName"].clone()),
    }
}

/// The WorkerScripts for this Worker in other namespaces.
fn foreign(subject: &Subject<'_>, name: &Value) -> Vec<Value> {
    let mut workers = subject.world.kubernetes.list("WorkerScript");
    workers.retain(|worker| worker["spec"]["name"] == *name && key(worker).0 != key(subject.object).0);
    workers
}

fn runs(subject: &Subject<'_>, live: &Value, member: &str) -> Result<(), String> {
    // A paused WorkerScript stays Ready after it has lost its Worker.
    let manages = |it: &&Value| ready(it).1 == "Synced";
    match foreign(subject, &subject.object["spec"]["workerName"]).iter().find(manages) {
        Some(worker) => Err(format!("it exposes the Worker of {:?}", key(worker))),
        None => same(member, &live[member], &script(subject)?),
    }
}

fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    match (reason, script(subject)) {
        // Cloudflare answers for a deleted zone as it does for one that the token may not see.
        ("TerminalError", _) => !subject.live.iter().any(|live| live.id == subject.scope(true)),
        // A paused WorkerScript stays Ready after its Worker is deleted.
        ("APIError" | "WorkerNotFound", Ok(Value::String(name))) => !subject.exists("worker", &name),
        ("ReferenceNotAllowed", Ok(name)) => !foreign(subject, &name).is_empty(),
        (_, script) => script.is_err_and(|cause| cause == reason),
    }
}
