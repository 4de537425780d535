//! Collects the files of a Worker from its spec and its ConfigMap.

use std::sync::Arc;

use serde_json::Value;

use crate::hash::short_hash;
use crate::json::{items, text};
use crate::table::{Source, SpecError, invalid};
use crate::upload::{File, Inputs};

/// The file name of a Worker that has only one file.
pub(super) const SINGLE_FILE: &str = "worker.js";

/// The name of the upload's JSON part, which no file may have.
const RESERVED: &str = "metadata";

const ESM: &str = "application/javascript+module";
const SCRIPT: &str = "application/javascript";
const WASM: &str = "application/wasm";
const DATA: &str = "application/octet-stream";
const TEXT: &str = "text/plain";
pub(super) const SOURCE_MAP: &str = "application/source-map";
const PYTHON: &str = "text/x-python";
const REQUIREMENT: &str = "text/x-python-requirement";

pub(super) fn is_assets_only(spec: &Value) -> bool {
    text(spec, "format") == "assets"
}

pub(super) fn is_service_worker(spec: &Value) -> bool {
    text(spec, "format") == "serviceWorker"
}

/// Returns the main file, followed by the other modules in the order of their names.
pub(super) fn files(spec: &Value, inputs: &Inputs) -> Result<Vec<File>, SpecError> {
    let given = spec["mainModule"].as_str();
    let content_type = match given {
        _ if is_assets_only(spec) => return Ok(Vec::new()),
        Some(RESERVED) => return Err(invalid("mainModule", "is reserved by Cloudflare; use another name")),
        _ if is_service_worker(spec) => SCRIPT,
        Some(name) if name.ends_with(".py") => PYTHON,
        _ => ESM,
    };
    let Some(source) = spec.get("scriptConfigMapRef") else {
        let bytes = text(spec, "script").as_bytes().into();
        return Ok(vec![File { name: given.unwrap_or(SINGLE_FILE).to_owned(), content_type, bytes }]);
    };
    let (config_map, key) = (text(source, "name"), text(source, "key"));
    let data = inputs.get(&(Source::ConfigMap, config_map.to_owned()));
    let value = |key: &str| data.and_then(|data| data.entries.get(key)).map(Arc::clone).unwrap_or_default();
    let modules = items(spec, "modules");
    // Other modules may import the main one by its key.
    let name = given.unwrap_or(if modules.is_empty() { SINGLE_FILE } else { key }).to_owned();
    let main = File { name, content_type, bytes: value(key) };
    if main.bytes.trim_ascii().is_empty() {
        let problem = format!("{key} is empty in ConfigMap {config_map}; store the Worker's code there");
        return Err(invalid("scriptConfigMapRef.key", problem));
    }
    let mut others: Vec<File> = Vec::new();
    for (position, module) in modules.iter().enumerate() {
        let key = text(module, "key");
        let name = Some(text(module, "name")).filter(|name| !name.is_empty()).unwrap_or(key);
        if name == RESERVED || name == main.name || others.iter().any(|file| file.name == name) {
            let problem =
                format!("the module name {name} is already in use; remove this entry or set another name");
            return Err(invalid(&format!("modules[{position}]"), problem));
        }
        let content_type = media_type(text(module, "type"), name);
        others.push(File { name: name.to_owned(), content_type, bytes: value(key) });
    }
    others.sort_by(|a, b| a.name.cmp(&b.name));
    others.insert(0, main);
    Ok(others)
}

/// Returns the `type` in the spec for the media type of a downloaded module.
pub(super) fn module_type(media_type: &str) -> Option<&'static str> {
    match media_type {
        ESM | "text/javascript+module" => Some("esm"),
        SCRIPT | "text/javascript" => Some("commonjs"),
        WASM => Some("wasm"),
        DATA => Some("data"),
        TEXT => Some("text"),
        SOURCE_MAP => Some("sourceMap"),
        PYTHON => Some("python"),
        REQUIREMENT => Some("pythonRequirement"),
        _ => None,
    }
}

pub(super) fn media_type(declared: &str, name: &str) -> &'static str {
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    match (declared, extension) {
        ("esm", _) | ("", "js" | "mjs") => ESM,
        ("commonjs", _) | ("", "cjs") => SCRIPT,
        ("wasm", _) | ("", "wasm") => WASM,
        ("data", _) | ("", "bin") => DATA,
        ("sourceMap", _) => SOURCE_MAP,
        ("python", _) => PYTHON,
        ("pythonRequirement", _) => REQUIREMENT,
        _ => TEXT,
    }
}

/// Describes the code for the status and for plans, such as `sha256:1f0c… (2 files, 512 bytes)`.
pub(super) fn summary(files: &[File]) -> String {
    let pieces = files.iter().flat_map(File::pieces);
    let bytes: usize = files.iter().map(|file| file.bytes.len()).sum();
    let count = if files.len() == 1 { String::new() } else { format!("{} files, ", files.len()) };
    format!("sha256:{} ({count}{bytes} bytes)", short_hash(pieces))
}
