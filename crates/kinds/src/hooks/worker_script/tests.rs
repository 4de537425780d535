//! Tests what a WorkerScript uploads, and what replacing a Worker keeps.

use std::sync::Arc;

use serde_json::{Value, json};

use super::HOOKS;
use super::UPLOAD;
use crate::Resource;
use crate::table::{Parents, Source};
use crate::upload::{Change, Data, Existing, Inputs, Upload};

fn data(uid: &str, entries: &[(&str, &[u8])]) -> Arc<Data> {
    let entries = entries.iter().map(|(key, value)| ((*key).to_owned(), Arc::from(*value))).collect();
    Arc::new(Data {
        metadata: crate::resource::Meta { uid: uid.to_owned(), ..Default::default() },
        entries,
        assumed: None,
    })
}

fn secret(name: &str) -> Value {
    json!({ "name": name, "secretKeyRef": { "name": "keys", "key": "a" } })
}

fn upload_with(bindings: &[Value], uid: &str, value: &[u8]) -> Upload {
    let inputs = Inputs::from([((Source::Secret, "keys".to_owned()), data(uid, &[("a", value)]))]);
    let spec = json!({ "script": "export default {}", "bindings": bindings });
    (UPLOAD.upload)(&spec, &Parents::new(), &inputs).unwrap()
}

fn replace(
    upload: &mut Upload,
    resource: &Resource,
    wire: &Value,
    settings: &Value,
) -> Result<Vec<Change>, String> {
    (UPLOAD.replace)(
        upload,
        &Existing {
            resource,
            is_unmodified: false,
            wire,
            settings,
            version: &Value::Null,
            build: &Value::Null,
        },
    )
}

fn upload_of(spec: &Value) -> Upload {
    (UPLOAD.upload)(spec, &Parents::new(), &Inputs::new()).unwrap()
}

#[test]
fn modules_get_their_media_type_from_the_spec_or_the_extension() {
    let entries: [(&str, &[u8]); 4] =
        [("main.js", b"x"), ("a.wasm", b"\0asm"), ("b.html", b"b"), ("c", b"c")];
    let inputs = Inputs::from([((Source::ConfigMap, "code".to_owned()), data("u", &entries))]);
    let mut spec = json!({
        "scriptConfigMapRef": { "name": "code", "key": "main.js" },
        "modules": [{ "key": "c", "name": "lib/c.txt", "type": "esm" }, { "key": "b.html" }, { "key": "a.wasm" }],
    });
    let upload = (UPLOAD.upload)(&spec, &Parents::new(), &inputs).unwrap();
    let files: Vec<_> = upload.files.iter().map(|file| (file.name.as_str(), file.content_type)).collect();
    let esm = "application/javascript+module";
    assert_eq!(
        files,
        [("main.js", esm), ("a.wasm", "application/wasm"), ("b.html", "text/plain"), ("lib/c.txt", esm)]
    );
    assert_eq!(upload.metadata["main_module"], "main.js");
    spec["modules"][1] = json!({ "key": "main.js" });
    assert_eq!((UPLOAD.upload)(&spec, &Parents::new(), &inputs).unwrap_err().field, "modules[1]");
}

#[test]
fn the_receipt_follows_the_value_of_a_secret_without_revealing_it() {
    let text = json!({ "name": "Z", "plainText": "z" });
    let first = upload_with(&[text.clone(), secret("A")], "uid-1", b"hunter2");
    assert_eq!(first.secrets, [("/bindings/0/text".to_owned(), "hunter2".to_owned())]);
    assert!(!format!("{first:?} {:?}", first.receipt).contains("hunter2"));
    let bindings = [secret("A"), text];
    assert_eq!(upload_with(&bindings, "uid-1", b"hunter2").receipt, first.receipt, "order is ignored");
    for (uid, value) in [("uid-1", b"hunter3"), ("uid-2", b"hunter2")] {
        assert_ne!(upload_with(&bindings, uid, value).receipt["appliedHash"], first.receipt["appliedHash"]);
    }
}

#[test]
fn a_replacement_drops_only_the_secrets_that_kflare_uploaded() {
    let before = upload_with(&[secret("A"), secret("B")], "u", b"value");
    let resource = Resource { status: Value::Object(before.receipt), ..Resource::default() };
    let bound = ["A", "B", "C"].map(|name| json!({ "type": "secret_text", "name": name }));
    let settings = json!({ "bindings": bound, "logpush": true, "tags": [] });
    let mut upload = upload_with(&[secret("A")], "u", b"value");
    let changes = replace(&mut upload, &resource, &json!({ "has_assets": true }), &settings).unwrap();
    let hidden = |name| json!({ "type": "secret_text", "name": name, "text": "(hidden)" });
    assert_eq!(changes, [("bindings", json!([hidden("B")]), json!([]))]);
    let bindings = json!([hidden("A"), { "type": "inherit", "name": "C" }]);
    let expected =
        json!({ "main_module": "worker.js", "bindings": bindings, "logpush": true, "keep_assets": true });
    assert_eq!(upload.metadata, expected);
}

#[test]
fn a_variable_that_becomes_a_secret_is_not_shown() {
    let bound = ["A", "OLD"].map(|name| json!({ "type": "plain_text", "name": name, "text": "hunter2" }));
    let mut upload = upload_with(&[secret("A")], "u", b"hunter2");
    let resource = Resource { status: json!({ "appliedFields": ["bindings/OLD"] }), ..Resource::default() };
    let changes = replace(&mut upload, &resource, &json!({}), &json!({ "bindings": bound }));
    let shown = format!("{changes:?}");
    assert!(shown.contains("OLD") && !shown.contains("hunter2"), "{shown}");
}

#[test]
fn unknown_settings_and_bindings_are_kept_and_read_only_members_are_not_sent() {
    let settings = json!({
        "future": { "on": false },
        "usage_model": "bundled",
        "placement": { "mode": "smart", "status": "SUCCESS", "last_analyzed_at": "2026-01-01T00:00:00Z" },
        "annotations": { "workers/tag": "v7", "workers/triggered_by": "upload" },
        "observability": { "enabled": false, "traces": { "enabled": true, "propagation_policy": null } },
        "exports_reconciliation": { "created": ["A"] },
        "migrations": { "deleted_classes": ["A"] },
        "bindings": [
            { "name": "DB", "type": "d1", "id": "1", "database_id": "1" },
            { "name": "S", "type": "service", "service": "old", "props": { "role": "admin" } },
            { "name": "X", "type": "future" },
        ],
    });
    let class = json!({ "type": "durable-object", "storage": "sqlite" });
    let wire = json!({ "exports": { "A": class, "B": { "type": "durable-object", "state": "renamed" } } });
    let bindings =
        json!([{ "name": "DB", "d1DatabaseID": "1" }, { "name": "S", "service": { "name": "new" } }]);
    let mut upload = upload_of(&json!({ "bindings": bindings }));
    replace(&mut upload, &Resource::default(), &wire, &settings).unwrap();
    let expected = json!({
        "main_module": "worker.js",
        "future": { "on": false },
        "usage_model": "bundled",
        "placement": { "mode": "smart" },
        "annotations": { "workers/tag": "v7" },
        "observability": { "enabled": false, "traces": { "enabled": true } },
        "exports": { "A": class },
        "bindings": [
            { "name": "DB", "type": "d1", "database_id": "1" },
            { "name": "S", "type": "service", "service": "new" },
            { "name": "X", "type": "inherit" },
        ],
    });
    assert_eq!((upload.metadata, upload.query), (expected, Some(("bindings_inherit", "strict"))));
}

#[test]
fn what_cannot_be_kept_is_refused_by_name() {
    for (spec, settings, name) in [
        (json!({}), json!({ "placement": { "mode": "targeted", "target": [7] } }), "placement"),
        (json!({}), json!({ "bindings": [{ "name": "WASM", "type": "wasm_module" }] }), "WASM"),
        (json!({ "format": "assets" }), json!({}), "has code"),
    ] {
        let wire = json!({ "has_assets": true, "handlers": ["fetch"] });
        let refusal = replace(&mut upload_of(&spec), &Resource::default(), &wire, &settings).unwrap_err();
        assert!(refusal.contains(name), "{refusal}");
    }
}

#[test]
fn a_raw_binding_takes_its_secret_only_from_a_secret() {
    for raw in [
        json!({ "type": "secret_text", "text": "hunter2" }),
        json!({ "type": "secret_key", "key_jwk": { "k": "hunter2" } }),
        json!({ "type": "inherit", "old_name": "KEY" }),
        json!({}),
    ] {
        let spec = json!({ "bindings": [{ "name": "A", "raw": raw }] });
        let error = (UPLOAD.upload)(&spec, &Parents::new(), &Inputs::new()).unwrap_err();
        assert!(error.field == "bindings[0].raw" && !error.problem.contains("hunter2"), "{error}");
    }
    let mut key = secret("A");
    key["raw"] = json!({ "type": "secret_key", "format": "raw" });
    let upload = upload_with(&[key], "u", b"hunter2");
    assert_eq!(upload.secrets, [("/bindings/0/key_base64".to_owned(), "hunter2".to_owned())]);
    assert!(!upload.metadata.to_string().contains("hunter2"));
}

#[test]
fn only_a_numeric_weekday_gets_a_warning() {
    for (day, warns) in [("1-5", true), ("MON,6L", true), ("0", true), ("MON#2", false), ("*/2", false)] {
        let remark = (HOOKS.messages.remark)(
            &json!({ "crons": [format!("0 9 1 * {day}")] }),
            &Value::Null,
            &Parents::new(),
        );
        assert_eq!(remark.is_some_and(|it| it.contains("Sunday")), warns, "{day}");
    }
}

#[test]
fn a_jurisdiction_is_kept_unless_the_spec_names_the_default() {
    let live = json!({ "name": "B", "type": "r2_bucket", "bucket_name": "b", "jurisdiction": "eu" });
    for (binding, sent) in [
        (json!({ "name": "B", "r2BucketName": "b" }), json!("eu")),
        (json!({ "name": "B", "r2BucketName": "b", "r2Jurisdiction": "default" }), Value::Null),
    ] {
        let mut upload = upload_of(&json!({ "bindings": [binding] }));
        replace(&mut upload, &Resource::default(), &json!({}), &json!({ "bindings": [live] })).unwrap();
        assert_eq!(upload.metadata["bindings"][0]["jurisdiction"], sent);
    }
}

#[test]
fn a_source_map_that_the_spec_drops_is_removed() {
    let fields = super::applied::fields(&json!({ "modules": [{ "key": "own.map", "type": "sourceMap" }] }));
    let resource = &Resource { status: json!({ "appliedFields": fields }), ..Resource::default() };
    let map = |name| json!({ "name": name, "content_type": "application/source-map", "content_base64": "" });
    let (build, none) = (&json!({ "modules": [map("own.map"), map("other.map")] }), &Value::Null);
    let existing =
        Existing { resource, is_unmodified: true, wire: none, settings: none, version: none, build };
    let mut upload = upload_of(&json!({}));
    (UPLOAD.replace)(&mut upload, &existing).unwrap();
    assert_eq!(Vec::from_iter(upload.files.iter().map(|it| it.name.as_str())), ["worker.js", "other.map"]);
}
