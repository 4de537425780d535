//! Tests what a WorkerScript uploads, and what replacing a Worker keeps.

use std::sync::Arc;

use serde_json::{Value, json};

use super::HOOKS;
use crate::Resource;
use crate::table::{Parents, Source};
use crate::upload::{Data, Inputs, Upload};

fn data(uid: &str, entries: &[(&str, &[u8])]) -> Arc<Data> {
    let entries = entries.iter().map(|(key, value)| ((*key).to_owned(), Arc::from(*value))).collect();
    Arc::new(Data { uid: uid.to_owned(), version: "1".to_owned(), entries })
}

fn secret(name: &str) -> Value {
    json!({ "name": name, "secretKeyRef": { "name": "keys", "key": "a" } })
}

fn upload_with(bindings: &[Value], uid: &str, value: &[u8]) -> Upload {
    let inputs = Inputs::from([((Source::Secret, "keys".to_owned()), data(uid, &[("a", value)]))]);
    let spec = json!({ "script": "export default {}", "bindings": bindings });
    (HOOKS.upload)(&spec, &Parents::new(), &inputs).unwrap()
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
    let upload = (HOOKS.upload)(&spec, &Parents::new(), &inputs).unwrap();
    let files: Vec<_> = upload.files.iter().map(|file| (file.name.as_str(), file.content_type)).collect();
    let esm = "application/javascript+module";
    assert_eq!(
        files,
        [("main.js", esm), ("a.wasm", "application/wasm"), ("b.html", "text/plain"), ("lib/c.txt", esm)]
    );
    assert_eq!(upload.metadata["main_module"], "main.js");
    spec["modules"][1] = json!({ "key": "main.js" });
    assert_eq!((HOOKS.upload)(&spec, &Parents::new(), &inputs).unwrap_err().field, "modules[1]");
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
    let changes = (HOOKS.replace)(&mut upload, &resource, &json!({ "has_assets": true }), &settings);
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
    let changes =
        (HOOKS.replace)(&mut upload, &Resource::default(), &json!({}), &json!({ "bindings": bound }));
    let shown = format!("{changes:?}");
    assert!(shown.contains("OLD") && !shown.contains("hunter2"), "{shown}");
}
