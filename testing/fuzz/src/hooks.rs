//! Fuzzes the hooks of all kinds, which parse addresses, ranges, URLs, cron expressions and downloaded Workers. They must
//! not panic on any JSON, and normalisation must be idempotent.
//!
//! The first input line names a kind. The rest is JSON, which is used both as a spec and as a Cloudflare object.

use kinds::export::{Download, DownloadedFile, Export, Exported};
use kinds::table::{FieldUpdate, Parents};
use kinds::{Kind, Resource};
use serde_json::Value;

use crate::exchange::cut;

pub(crate) fn run(input: &[u8]) {
    let (name, json) = cut(input, b"\n");
    let Some(kind) = kinds::kind(&String::from_utf8_lossy(name)) else { return };
    let Ok(value) = serde_json::from_slice::<Value>(json) else { return };
    check_object(kind, &value);
    if let Ok(body) = (kind.hooks.conversion.body)(&value, &Parents::new()) {
        check_object(kind, &body);
        let _ = (kind.hooks.conversion.compared)(&value, &body);
    }
    let resource = &Resource { spec: value.clone(), ..Resource::default() };
    for field in kind.fields {
        let (field, wire, part) = (field.name, &value, &value[field.name]);
        let update = FieldUpdate {
            resource,
            wire,
            field,
            from: part,
            to: part,
            is_adoption: true,
            is_edit: true,
            now: Default::default(),
        };
        let _ = ((kind.hooks.checks.blocks)(&update), (kind.hooks.exposure.widens)(field, part, part, wire));
    }
    let messages = &kind.hooks.messages;
    let _ = ((messages.remark)(&value, &value, &Parents::new()), (messages.likely_refused)(&value));
    check_export(kind, &value);
}

fn check_object(kind: &Kind, wire: &Value) {
    let (hooks, parents) = (&kind.hooks, Parents::new());
    let canonical = (hooks.conversion.canonical)(wire, &parents);
    // An application's Worker destinations are left out, and an empty list would then stand for its domain.
    if canonical["destinations"].as_array().is_none_or(|all| !all.is_empty()) {
        assert_eq!((hooks.conversion.canonical)(&canonical, &parents), canonical, "{} {wire}", kind.name);
    }
    let _ = (
        (hooks.conversion.key)(&canonical),
        (hooks.checks.refused)(&canonical, &parents),
        (hooks.adoption.described)(wire),
    );
    let _ = ((hooks.tenancy.hosts)(wire), (hooks.tenancy.host)(wire, &Resource::default()));
}

/// An exported Worker has valid ConfigMap and Secret keys, and uploads only the code that was downloaded.
fn check_export(kind: &'static Kind, wire: &Value) {
    let download = download(wire);
    let export = Export {
        kind,
        schema: &kind.spec_schema(),
        name: "fuzz",
        parent: &Resource::default(),
        find: &|_, _| None,
        download: Some(&download),
    };
    let Ok(Some(Exported { spec, inputs })) = (kind.hooks.conversion.export)(wire, &export) else { return };
    for key in inputs.values().flat_map(|data| data.entries.keys()) {
        let is_plain = key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        assert!(is_plain && !key.is_empty() && !key.starts_with('.'), "{key:?} is not a valid key");
    }
    let Ok(upload) = (kind.upload_hooks().upload)(&spec, &Parents::new(), &inputs) else { return };
    for file in &upload.files {
        let mut namesakes = download.files.iter().filter(|it| it.name == file.name);
        assert!(namesakes.any(|it| *it.bytes == *file.bytes), "{:?} has changed", file.name);
    }
}

/// Takes a download from the members `settings`, `entry` and `files`. A file is a name, a media type and its content.
fn download(wire: &Value) -> Download {
    let file = |file: &Value| {
        let [name, content_type, content] = [0, 1, 2].map(|at: usize| file[at].as_str().unwrap_or_default());
        DownloadedFile { name: name.to_owned(), content_type: content_type.to_owned(), bytes: content.into() }
    };
    Download {
        settings: wire["settings"].clone(),
        entry: wire["entry"].as_str().map(str::to_owned),
        files: wire["files"].as_array().into_iter().flatten().map(file).collect(),
    }
}

#[cfg(test)]
mod tests {
    use kinds::Kind;
    use serde_json::json;

    #[test]
    #[should_panic(expected = "AccessApplication")]
    fn public_destinations_must_survive_normalisation() {
        let mut kind = Kind { ..*kinds::kind("AccessApplication").unwrap() };
        kind.hooks.conversion.canonical = |wire, _| json!({ "destinations": [wire] });
        super::check_object(&kind, &json!({}));
    }

    #[test]
    #[should_panic(expected = "WorkerRoute")]
    fn a_host_in_capitals_must_survive_normalisation() {
        let mut kind = Kind { ..*kinds::kind("WorkerRoute").unwrap() };
        kind.hooks.conversion.canonical = |wire, _| json!([wire]);
        super::check_object(&kind, &json!({ "pattern": "https://Example.com/*" }));
    }
}
