//! The model of WorkerScript. It compares the code, bindings and secret values that the sandbox's Worker holds with the
//! spec, the ConfigMap and the Secrets, and does not rely on the hash in the status.

use std::collections::BTreeSet;

use harness::checker::account::decoded;
use harness::checker::history::{Versions, named_ids};
use harness::checker::object::{annotation, is_going, items, key, path, ready, text};
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, CloudObject, OUT_OF_BAND, ObjectKind};
use serde_json::{Value, json};

use super::super::leaks::SECRET_MARKER;
use super::Subject;
use super::model::{Draw, Field, Model, same};

/// The name of the ConfigMap and the Secret that the drawn Workers of a namespace share.
pub(in crate::simulation) const INPUT_NAME: &str = "worker";

/// Code that Cloudflare rejects in both formats.
const BROKEN_CODE: &str = "import './missing.js'; export default {};";

/// The fields with which a binding references a resource, and that resource's kind.
const REFERENCES: [(&str, &str); 5] = [
    ("kvNamespaceRef", "KVNamespace"),
    ("r2BucketRef", "R2Bucket"),
    ("d1DatabaseRef", "D1Database"),
    ("queueRef", "Queue"),
    ("hyperdriveRef", "Hyperdrive"),
];

/// The fields with which Cloudflare's bindings name another object, and that object's product.
const TARGETS: [(&str, &str); 6] = [
    ("namespace_id", "kv"),
    ("bucket_name", "r2"),
    ("database_id", "d1"),
    ("queue_name", "queue"),
    ("service", "worker"),
    ("id", "hyperdrive"),
];

pub(super) const WORKER_SCRIPT: Model = Model {
    kind: "WorkerScript",
    product: "worker",
    path: "/workers/scripts",
    keys: &["api", "site", "cron"],
    is_named: true,
    fields: &[Field {
        spec: "compatibilityDate",
        live: "/compatibility_date",
        values: r#"[null, "2025-09-01"]"#,
    }],
    drift: &[
        "vars.MODE=theirs",
        "secrets.THEIRS=x",
        "secrets.KEY=x",
        "compatibility_date=2024-01-01",
        "schedules=[]",
    ],
    draw,
    matches,
    explains,
    undeletable: |subject, live| has_bound_worker(subject, "service", live).then_some("InUse"),
    ..Model::PLAIN
};

/// The ConfigMap of a namespace's Workers. Each version has other code.
pub(in crate::simulation) fn config_map(namespace: &str, version: usize) -> Value {
    let data = json!({ "index.js": module(version), "banner.txt": format!("banner {}", version / 2) });
    let metadata = json!({ "name": INPUT_NAME, "namespace": namespace });
    json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data })
}

/// The Secret that the resources of a namespace share. Each version has other values, which the leak checkers recognise.
pub(in crate::simulation) fn secret(namespace: &str, version: usize) -> Value {
    let value = format!("{namespace}{version}{SECRET_MARKER}");
    let data = json!({
        "key": value,
        "url": format!("https://hooks.example.net/{value}"),
        "slack": format!("https://hooks.slack.com/services/T0/B0/{value}"),
    });
    let metadata = json!({ "name": INPUT_NAME, "namespace": namespace });
    json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": data })
}

fn module(version: usize) -> String {
    format!("export default {{ fetch: () => new Response('{version}') }};")
}

fn draw(draw: &mut Draw<'_>) -> Value {
    let in_config_map = json!({ "name": INPUT_NAME, "key": "index.js" });
    let mut spec = match draw.random.below(20) {
        0 => json!({ "script": BROKEN_CODE }),
        1 | 2 => json!({ "script": "addEventListener('fetch', () => {});", "format": "serviceWorker" }),
        3..=6 => json!({ "scriptConfigMapRef": in_config_map, "modules": [{ "key": "banner.txt" }] }),
        7..=12 => json!({ "scriptConfigMapRef": in_config_map }),
        version => json!({ "script": module(version % 2) }),
    };
    let mut bindings = vec![
        json!({ "name": "MODE", "plainText": draw.one_of(&json!(["a", "b"])) }),
        json!({ "name": "LIMITS", "json": { "rate": draw.random.below(2) } }),
        json!({ "name": "KEY", "secretKeyRef": { "name": INPUT_NAME, "key": "key" } }),
    ];
    // Even a draw that finds nothing uses a random number, which would change the regression seeds.
    let has_hyperdrive = draw.others.iter().any(|other| other.model.kind == "Hyperdrive");
    for (field, kind) in REFERENCES.into_iter().filter(|(_, kind)| *kind != "Hyperdrive" || has_hyperdrive) {
        bindings.extend(draw.reference(kind).map(|target| json!({ "name": kind, field: target })));
    }
    // Only one Worker is a service, because Workers that bind each other can be neither created nor deleted.
    if draw.resource.key != "api" && draw.others.iter().any(|other| other.key == "api") {
        bindings.push(json!({ "name": "API", "service": { "name": "api" } }));
    }
    bindings.retain(|_| draw.random.chance(55));
    spec["bindings"] = bindings.into();
    spec["crons"] = draw.one_of(&json!([null, null, [], ["0 0 * * *"], ["*/5 * * * *", "0 0 * * *"]]));
    spec["compatibilityFlags"] = draw.one_of(&json!([null, null, ["nodejs_compat"]]));
    spec["observability"] = draw.one_of(&json!([null, null, { "enabled": true, "samplingPercent": 10 }]));
    spec
}

fn matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let spec = &subject.object["spec"];
    code_matches(subject, live)?;
    bindings_match(subject, live)?;
    let set =
        |of, pointer| json!(items(of, pointer).iter().filter_map(Value::as_str).collect::<BTreeSet<_>>());
    // What someone else has set stays while the spec does not name it.
    let is_managed = |field: &str| !spec[field].is_null() || was_applied(subject, field);
    if is_managed("compatibilityDate")
        && !(spec["compatibilityDate"].is_null() && live["compatibility_date"] == "2024-01-01")
    {
        same("compatibilityDate", &live["compatibility_date"], &spec["compatibilityDate"])?;
    }
    if is_managed("compatibilityFlags") {
        same("set of flags", &set(live, "/compatibility_flags"), &set(spec, "/compatibilityFlags"))?;
    }
    if is_managed("workersDev") {
        same("workersDev", &live["subdomain"]["enabled"], &json!(spec["workersDev"] == true))?;
    }
    if is_managed("previewsEnabled") || spec["workersDev"] == false {
        let wanted = json!(spec["previewsEnabled"] == true);
        same("previewsEnabled", &live["subdomain"]["previews_enabled"], &wanted)?;
    }
    if is_managed("crons") {
        same("set of crons", &set(live, "/schedules"), &set(spec, "/crons"))?;
    }
    let Some(wanted) = path(spec, "/observability") else { return Ok(()) };
    let percent = live["observability"]["head_sampling_rate"].as_f64().map(|rate| (rate * 100.0).round());
    same("observability", &live["observability"]["enabled"], &wanted["enabled"])?;
    if wanted["samplingPercent"].is_null() && !was_applied(subject, "observability/samplingPercent") {
        return Ok(());
    }
    same("sampling rate", &json!(percent), &json!(wanted["samplingPercent"].as_f64().unwrap_or(100.0)))
}

fn code_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let spec = &subject.object["spec"];
    if spec["format"] == "assets" {
        return same("has_assets", &live["has_assets"], &json!(true));
    }
    let entry = text(live, if spec["format"] == "serviceWorker" { "/body_part" } else { "/main_module" });
    let content = |name: &str| {
        let module = &live["modules"][name];
        module["base64"].as_str().map_or_else(|| module["content"].clone(), |encoded| decoded(encoded).into())
    };
    same("code", &content(entry), &code(subject)?.into())?;
    let modules = items(spec, "/modules");
    for module in modules {
        let key = text(module, "/key");
        same(key, &content(module["name"].as_str().unwrap_or(key)), &file(subject, key)?.into())?;
    }
    let count = live["modules"].as_object().map(serde_json::Map::len);
    same("number of modules", &json!(count), &json!(modules.len() + 1))
}

/// The main module, or the reason why it is unknown.
fn code(subject: &Subject<'_>) -> Result<String, String> {
    match path(subject.object, "/spec/scriptConfigMapRef") {
        Some(source) => file(subject, text(source, "/key")),
        None => Ok(text(subject.object, "/spec/script").to_owned()),
    }
}

fn file(subject: &Subject<'_>, key: &str) -> Result<String, String> {
    let source = subject.referenced("ConfigMap", &subject.object["spec"]["scriptConfigMapRef"]);
    let source = source.ok_or("ScriptConfigMapNotFound")?;
    let binary = || source["binaryData"][key].as_str().map(decoded);
    Ok(source["data"][key].as_str().map(str::to_owned).or_else(binary).ok_or("ScriptKeyMissing")?)
}

fn bindings_match(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let (wanted, bound) = (items(subject.object, "/spec/bindings"), items(live, "/bindings"));
    for binding in wanted {
        let found = bound.iter().find(|found| found["name"] == binding["name"]).unwrap_or(&Value::Null);
        for (field, value) in wire(subject, binding)?.as_object().into_iter().flatten() {
            same(&format!("binding {}.{field}", text(binding, "/name")), &found[field], value)?;
        }
    }
    let is_unwanted = |found: &&Value| {
        !wanted.iter().any(|binding| binding["name"] == found["name"]) && !may_stay(subject, found)
    };
    bound
        .iter()
        .find(is_unwanted)
        .map_or(Ok(()), |found| Err(format!("it still has the binding {}", found["name"])))
}

/// Whether the status has ever recorded something, and no person has removed it.
fn was_recorded(subject: &Subject<'_>, records: impl Fn(&Value) -> bool) -> bool {
    let life = subject.facts.lives.get(text(subject.object, "/metadata/uid"));
    life.is_some_and(|life| {
        let records = |it: &Value| records(&it["status"]);
        life.versions.iter().any(|it| records(&it.object))
            && (records(subject.object) || !life.was_edited_since(records))
    })
}

fn was_applied(subject: &Subject<'_>, field: &str) -> bool {
    was_recorded(subject, |status| items(status, "/appliedFields").contains(&json!(field)))
}

/// A binding outside the spec stays, unless this resource uploaded its value and recorded that in its status.
fn may_stay(subject: &Subject<'_>, binding: &Value) -> bool {
    let (name, value) = (text(binding, "/name"), text(binding, "/text"));
    if binding["type"] == "secret_text" {
        return !(value.contains(SECRET_MARKER)
            && was_recorded(subject, |it| !it["appliedSecrets"][name].is_null()));
    }
    value == "theirs" || !was_applied(subject, &format!("bindings/{name}"))
}

/// A binding of the spec as Cloudflare stores it, or the reason why it is unknown.
fn wire(subject: &Subject<'_>, binding: &Value) -> Result<Value, String> {
    let reference = REFERENCES.iter().find(|(field, _)| !binding[field].is_null());
    let target = reference.map(|(field, kind)| subject.dependency(kind, &binding[field])).transpose()?;
    let target = target.unwrap_or_default();
    let id =
        |given: &str| json!(binding[given].as_str().or(named_ids(text(&target, "/kind"), &target).pop()));
    let spec = |given: &str, field: &str| binding[given].as_str().or(target["spec"][field].as_str());
    let has =
        |prefix: &str| binding.as_object().into_iter().flatten().any(|(field, _)| field.starts_with(prefix));
    Ok(if has("raw") {
        binding["raw"].clone()
    } else if has("durableObject") {
        json!({ "type": "durable_object_namespace", "class_name": binding["durableObject"]["className"] })
    } else if has("plainText") {
        json!({ "type": "plain_text", "text": binding["plainText"] })
    } else if has("jsonText") {
        json!({ "type": "json", "json": text(binding, "/jsonText").parse::<Value>().ok() })
    } else if has("json") {
        json!({ "type": "json", "json": binding["json"] })
    } else if has("secretKeyRef") {
        let secret = subject.referenced("Secret", &binding["secretKeyRef"]).ok_or("BindingSecretNotFound")?;
        let value = secret["data"][text(binding, "/secretKeyRef/key")].as_str();
        json!({ "type": "secret_text", "text": decoded(value.ok_or("BindingSecretKeyMissing")?) })
    } else if has("kv") {
        json!({ "type": "kv_namespace", "namespace_id": id("kvNamespaceID") })
    } else if has("d1") {
        json!({ "type": "d1", "database_id": id("d1DatabaseID") })
    } else if has("r2") {
        let jurisdiction = spec("r2Jurisdiction", "jurisdiction").filter(|name| *name != "default");
        json!({ "type": "r2_bucket", "bucket_name": spec("r2BucketName", "name"), "jurisdiction": jurisdiction })
    } else if has("hyperdrive") {
        json!({ "type": "hyperdrive", "id": named_ids("Hyperdrive", &target).pop() })
    } else if has("queue") {
        json!({ "type": "queue", "queue_name": spec("queueName", "name") })
    } else {
        let service = &binding["service"];
        json!({ "type": "service", "service": service["name"], "entrypoint": service["entrypoint"] })
    })
}

fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    let bindings = items(subject.object, "/spec/bindings").iter().map(|binding| wire(subject, binding));
    let files =
        items(subject.object, "/spec/modules").iter().map(|module| file(subject, text(module, "/key")));
    match reason {
        "AlreadyExists" => {
            is_replaced(subject) && annotation(subject.object, names::ADOPTION_POLICY).is_empty()
        }
        "TerminalError" => code(subject).is_ok_and(|code| code == BROKEN_CODE),
        "APIError" => bindings.flatten().any(|wire| is_dangling(subject, &wire)),
        _ => {
            let causes = files.chain([code(subject)]).filter_map(Result::err);
            causes.chain(bindings.filter_map(Result::err)).any(|cause| cause == reason)
        }
    }
}

/// Whether somebody else created the resource's Worker again.
fn is_replaced(subject: &Subject<'_>) -> bool {
    let created = WORKER_SCRIPT.own(subject).and_then(|live| {
        let is_it =
            |change: &&Change| change.object == ObjectKind::Product(live.product) && change.id == live.id;
        subject.facts.changes.iter().filter(is_it).rfind(|change| change.kind == ChangeKind::Create)
    });
    created.is_some_and(|create| create.who == OUT_OF_BAND)
}

/// Whether a binding names an object that does not exist.
fn is_dangling(subject: &Subject<'_>, wire: &Value) -> bool {
    let prefix = wire["jurisdiction"].as_str().map(|name| format!("{name}/")).unwrap_or_default();
    TARGETS.iter().any(|(field, product)| {
        wire[field].as_str().is_some_and(|name| !subject.exists(product, &format!("{prefix}{name}")))
    })
}

/// Whether the resource is being deleted while a WorkerScript references it, or did so and has not been uploaded since.
pub(super) fn is_bound(subject: &Subject<'_>) -> bool {
    let (namespace, name) = key(subject.object);
    let references = |binding: &Value| {
        REFERENCES.iter().any(|(field, kind)| *kind == subject.kind && binding[field]["name"] == name)
    };
    let binds = |worker: &Value| items(worker, "/spec/bindings").iter().any(references);
    let now = subject.world.clock.now();
    let holds = |life: &Versions| {
        let Some(worker) = life.at(now).filter(|worker| key(worker).0 == namespace) else { return false };
        let is_uploaded = ready(worker).1 == "Synced";
        binds(worker) || !is_uploaded && life.versions.iter().any(|version| binds(&version.object))
    };
    is_going(subject.object) && subject.facts.of_kind(WORKER_SCRIPT.kind).any(holds)
}

/// Whether another Worker in Cloudflare has a binding whose `field` names this object.
pub(super) fn has_bound_worker(subject: &Subject<'_>, field: &str, live: &CloudObject) -> bool {
    let mut workers = subject.live.iter().filter(|other| other.product == "worker" && *other != live);
    workers.any(|worker| items(&worker.json, "/bindings").iter().any(|binding| binding[field] == live.key))
}
