//! The code of a Worker: its modules and entry point, their validation, and the raw download.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use serde_json::Value;

use super::error::{WorkerError, invalid};
use super::syntax;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::multipart::Part;
use crate::cloudflare::state::digest_of;

pub(super) const ES_MODULE: &str = "application/javascript+module";
pub(super) const SCRIPT: &str = "application/javascript";
const ES_MODULE_TYPES: [&str; 2] = [ES_MODULE, "text/javascript+module"];
const PYTHON: &str = "text/x-python";
const SOURCE_MAP: &str = "application/source-map";
const OTHER_TYPES: [&str; 9] = [
    SCRIPT,
    "text/javascript",
    "application/wasm",
    "application/octet-stream",
    "application/json",
    SOURCE_MAP,
    "text/plain",
    PYTHON,
    "text/x-python-requirement",
];
/// The content type of a download. Its boundary is random enough not to occur in a module.
const MULTIPART: &str = "multipart/form-data; boundary=5c1f0e9b7a3d48e2b6f4a81d93c7e0526fd1b8a4";

/// The default is the code of a Worker that has only static assets.
#[derive(Default)]
pub(super) struct Code {
    /// An ES module Worker, as opposed to a service worker.
    pub(super) is_module: bool,
    pub(super) entry: String,
    pub(super) modules: BTreeMap<String, Part>,
    pub(super) handlers: Option<Vec<&'static str>>,
    /// Covers the code alone, not the bindings or settings.
    pub(super) etag: String,
}

impl Code {
    /// Validates the parts of an upload, other than its metadata.
    pub(super) fn new(
        metadata: &Value,
        modules: BTreeMap<String, Part>,
        size_max: usize,
    ) -> Result<Self, WorkerError> {
        let (is_module, entry) = match (metadata["main_module"].as_str(), metadata["body_part"].as_str()) {
            (Some(entry), None) => (true, entry),
            (None, Some(entry)) => (false, entry),
            _ => return Err(invalid("The metadata must have exactly one of main_module and body_part.")),
        };
        let is_known = |kind: &str| ES_MODULE_TYPES.contains(&kind) || OTHER_TYPES.contains(&kind);
        if let Some(part) = modules.values().find(|part| !is_known(&part.content_type)) {
            return Err(WorkerError::ContentType(part.content_type.clone()));
        }
        let loaded = modules.values().filter(|part| part.content_type != SOURCE_MAP);
        if loaded.map(|part| part.content.len()).sum::<usize>() > size_max {
            return Err(WorkerError::TooLarge(size_max));
        }
        let main = modules.get(entry).ok_or_else(|| no_such_module(entry))?;
        let source = String::from_utf8_lossy(&main.content);
        let outline = syntax::outline(&source);
        if !is_module {
            if !outline.imports.is_empty() {
                return Err(invalid("Uncaught SyntaxError: Cannot use import statement outside a module"));
            }
            if outline.has_export {
                return Err(invalid("Uncaught SyntaxError: Unexpected token 'export'"));
            }
        } else if main.content_type != PYTHON {
            if !ES_MODULE_TYPES.contains(&main.content_type.as_str()) {
                return Err(invalid("Uncaught TypeError: Main module must be an ES module."));
            }
            // A backtick in a regular expression can hide the last lines of a bundle from the outline.
            if !outline.has_export && !source.contains("\nexport ") {
                return Err(invalid(
                    "The uploaded script has no registered event handlers: it exports nothing.",
                ));
            }
            check_imports(entry, &modules)?;
        }
        let handlers = Some(outline.handlers);
        let mut hashed: Vec<&[u8]> = vec![entry.as_bytes()];
        for (name, part) in &modules {
            hashed.extend([
                b"\0",
                name.as_bytes(),
                b"\0",
                part.content_type.as_bytes(),
                b"\0",
                &part.content,
            ]);
        }
        Ok(Self { is_module, entry: entry.to_owned(), etag: digest_of(&hashed), modules, handlers })
    }

    /// Whether a module has this identifier. It stands in for starting the Worker to see what it exports.
    pub(super) fn mentions(&self, name: &str) -> bool {
        let is_separator = |it: char| !it.is_alphanumeric() && !"_$".contains(it);
        let mut loaded = self.modules.values().filter(|part| part.content_type != SOURCE_MAP);
        loaded.any(|part| String::from_utf8_lossy(&part.content).split(is_separator).any(|word| word == name))
    }

    /// The metadata field that names the entry point.
    pub(super) fn entry_field(&self) -> &'static str {
        if self.is_module { "main_module" } else { "body_part" }
    }

    /// The JavaScript of a service worker, or the modules as a form.
    pub(super) fn download(&self) -> Reply {
        if self.modules.is_empty() {
            return Reply::NoContent;
        }
        if let Some(script) = self.modules.get(&self.entry).filter(|_| !self.is_module) {
            return Reply::Raw { content_type: SCRIPT, headers: Vec::new(), body: script.content.clone() };
        }
        let boundary = MULTIPART.rsplit('=').next().unwrap_or_default();
        let mut body = Vec::new();
        for (name, Part { content_type, content }) in &self.modules {
            let disposition = format!("Content-Disposition: form-data; name=\"{name}\"; filename=\"{name}\"");
            body.extend(
                format!("--{boundary}\r\n{disposition}\r\nContent-Type: {content_type}\r\n\r\n").bytes(),
            );
            body.extend_from_slice(content);
            body.extend(b"\r\n");
        }
        body.extend(format!("--{boundary}--\r\n").bytes());
        let headers = vec![("cf-entrypoint", self.entry.clone())];
        Reply::Raw { content_type: MULTIPART, headers, body: Bytes::from(body) }
    }
}

fn no_such_module(name: &str) -> WorkerError {
    invalid(format!("Uncaught Error: No such module \"{name}\"."))
}

/// Follows relative imports from the entry point. A module that nothing imports is never loaded, so it cannot fail.
fn check_imports(entry: &str, modules: &BTreeMap<String, Part>) -> Result<(), WorkerError> {
    let (mut open, mut seen) = (vec![entry.to_owned()], BTreeSet::new());
    while let Some(name) = open.pop() {
        // Wrangler names some parts `./name`.
        let part = modules.get(&name).or_else(|| modules.get(&format!("./{name}")));
        let part = part.ok_or_else(|| no_such_module(&name))?;
        if ES_MODULE_TYPES.contains(&part.content_type.as_str()) && seen.insert(name.clone()) {
            let source = String::from_utf8_lossy(&part.content);
            let imports = syntax::outline(&source).imports;
            open.extend(imports.into_iter().filter_map(|specifier| syntax::resolve(&name, specifier)));
        }
    }
    Ok(())
}
