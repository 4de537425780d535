//! Splits the text of a file into documents and objects, as kubectl does, and records the line of each.

use std::path::Path;
use std::sync::Arc;

use routing::types::{Role, Watched};
use serde_json::Value;

use super::budget::Budget;
use super::yaml::{self, LineMessage, Parsed};
use super::{Location, Manifest, ManifestError, encrypted, is_content, json, template_hint, validation};

/// The start of a line that separates two documents.
const SEPARATOR: &str = "---";

/// The objects read so far, and their share of the limits.
#[derive(Debug, Default)]
pub(super) struct Documents {
    pub(super) manifests: Vec<Manifest>,
    pub(super) budget: Budget,
}

impl Documents {
    /// Parses the objects in one file. A list is expanded into its items.
    pub(super) fn parse(&mut self, file: &str, text: &str) -> Result<(), ManifestError> {
        let mut number = 0;
        for (line, text) in split(file, text)? {
            let first = text.lines().position(is_content).unwrap_or(0);
            let location = Location { file: file.to_owned(), document: number + 1, line: line + first };
            let Some(parts) = json_parts(file, &text).map_err(|fault| syntax(&location, line, fault))? else {
                number += 1;
                let parsed = yaml::parse(&text, &mut self.budget)
                    .map_err(|fault| syntax(&location, line, blame_template(&text, fault)))?;
                self.add_document(location, line, parsed, &text)?;
                continue;
            };
            for part in parts {
                number += 1;
                let line = line + part.line - 1;
                let location = Location { document: number, line, ..location.clone() };
                let parsed = json::parse(part.text, &mut self.budget)
                    .map_err(|fault| syntax(&location, line, fault))?;
                self.add_document(location, line, parsed, part.text)?;
            }
        }
        Ok(())
    }

    /// Parses the output of kustomize, whose lines no file has.
    pub(super) fn parse_rendered(&mut self, source: &str, text: &str) -> Result<(), ManifestError> {
        let before = self.manifests.len();
        self.parse(source, text)?;
        self.manifests[before..].iter_mut().for_each(|manifest| manifest.location.document = 0);
        Ok(())
    }

    /// Adds the objects of a document that starts at `line`, and gives each warning to the object that it is in.
    fn add_document(
        &mut self,
        location: Location,
        line: usize,
        parsed: Parsed,
        text: &str,
    ) -> Result<(), ManifestError> {
        let ((value, mut warnings), before) = (parsed, self.manifests.len());
        if text.contains(char::REPLACEMENT_CHARACTER) {
            let said =
                "contains U+FFFD, which replaces bytes that are not valid UTF-8; save the file as UTF-8"
                    .to_owned();
            let line =
                text.lines().position(|line| line.contains(char::REPLACEMENT_CHARACTER)).map(|at| at + 1);
            warnings.push(LineMessage { line, said });
        }
        if !value.is_null() {
            self.add(location.clone(), value, &text.into())?;
        }
        let added = &mut self.manifests[before..];
        for warning in warnings {
            let line = line_in_file(&location, line, &warning);
            let at = added.partition_point(|manifest| manifest.location.line <= line).saturating_sub(1);
            if let Some(manifest) = added.get_mut(at) {
                manifest.warnings.push((line, warning.said));
            }
        }
        Ok(())
    }

    fn add(&mut self, location: Location, mut value: Value, text: &Arc<str>) -> Result<(), ManifestError> {
        if !value.is_object() {
            return Err(ManifestError::NotAnObject(location));
        }
        encrypted::remove_metadata(&mut value);
        let group = value["apiVersion"].as_str().and_then(|it| it.split('/').next());
        let has_name = Path::new(&location.file).file_stem().is_some_and(|name| name == "kustomization");
        if group == Some("kustomize.config.k8s.io") || has_name && group.is_none() {
            return Err(ManifestError::Kustomization(location));
        }
        for field in ["apiVersion", "kind"] {
            if !is_word(&value[field]) {
                return Err(ManifestError::Field(location, field));
            }
        }
        if let Some(items) = value.get_mut("items").filter(|items| items.is_array() || items.is_null()) {
            let items = if let Value::Array(items) = items.take() { items } else { Vec::new() };
            let parts = items_of(&location, items.len(), text);
            let mut items = items.into_iter().zip(parts);
            return items
                .try_for_each(|(item, (location, text))| self.add(location, typed(item, &value), &text));
        }
        let manifest = Manifest { location, object: value, text: Arc::clone(text), warnings: Vec::new() };
        if !is_word(&manifest.object["metadata"]["name"]) && !is_hook(&manifest) {
            return Err(ManifestError::Field(manifest.location, "metadata.name"));
        }
        self.budget
            .object()
            .map_err(|exceeded| ManifestError::Syntax(manifest.location.clone(), exceeded.to_string()))?;
        self.manifests.push(manifest);
        Ok(())
    }
}

/// Whether an object gets a new name at each sync, as a hook of Argo CD does, and so cannot matter to kflare.
fn is_hook(manifest: &Manifest) -> bool {
    let routed = manifest.object["kind"].as_str().and_then(Watched::of);
    is_word(&manifest.object["metadata"]["generateName"])
        && routed.is_none_or(|of| of.role == Role::Backend)
        && !validation::looks_like_kflare_resource(manifest)
}

fn is_word(value: &Value) -> bool {
    value.as_str().is_some_and(|word| !word.is_empty())
}

/// Gives an item that has neither kind nor API version those of its list, such as a `DNSRecordList`.
fn typed(mut item: Value, list: &Value) -> Value {
    if item.is_object() && !is_word(&item["kind"]) && !is_word(&item["apiVersion"]) {
        let kind = list["kind"].as_str().unwrap_or_default();
        item["kind"] = kind.strip_suffix("List").unwrap_or(kind).into();
        item["apiVersion"] = list["apiVersion"].clone();
    }
    item
}

/// Splits a document into concatenated JSON values, or returns `None` if it should be parsed as YAML. A YAML mapping
/// can begin with `{`, and kubectl accepts YAML under any file name, so invalid JSON may still be valid YAML.
fn json_parts<'t>(file: &str, text: &'t str) -> Result<Option<Vec<json::Part<'t>>>, LineMessage> {
    if !text.trim_start().starts_with('{') {
        return Ok(None);
    }
    let is_named_so = Path::new(file).extension().is_some_and(|extension| extension == "json");
    match json::split(text) {
        Ok(parts) => Ok(Some(parts)),
        Err(broken) if broken.values > 1 => Err(broken.fault),
        Err(broken) if broken.values == 1 && is_named_so => Err(broken.fault),
        Err(broken) if is_named_so && yaml::parse(text, &mut Budget::default()).is_err() => Err(broken.fault),
        Err(_) => Ok(None),
    }
}

/// Adds a hint if a template's expression may have caused a syntax error. The parser may notice it only in the next line.
fn blame_template(text: &str, mut fault: LineMessage) -> LineMessage {
    let mut nearby =
        (1_usize..).zip(text.lines()).filter(|(at, _)| [Some(*at), Some(at + 1)].contains(&fault.line));
    if let Some(hint) = nearby.find_map(|(_, line)| template_hint(line)) {
        // Quotes would hide the error, but not render the template.
        fault.said = format!("{}; {hint}", fault.said.trim_end_matches(": put it in quotes"));
    }
    fault
}

fn syntax(location: &Location, first_line: usize, fault: LineMessage) -> ManifestError {
    let line = line_in_file(location, first_line, &fault);
    ManifestError::Syntax(Location { line, ..location.clone() }, fault.said)
}

/// Converts a message's line, which is relative to its document, to a line in the file.
fn line_in_file(location: &Location, first_line: usize, message: &LineMessage) -> usize {
    message.line.map_or(location.line, |line| first_line + line.saturating_sub(1))
}

/// The location and source text of each item in a list. Falls back to the location of the list.
fn items_of(list: &Location, count: usize, text: &str) -> Vec<(Location, Arc<str>)> {
    let found = yaml::lines_of_items(text);
    if found.len() != count {
        return vec![(list.clone(), "".into()); count];
    }
    let lines: Vec<&str> = text.lines().collect();
    let first = lines.iter().position(|line| is_content(line)).unwrap_or(0);
    let ends = found.iter().skip(1).map(|next| next - 1).chain([lines.len()]);
    // Items that share a line get no text, or each would hold a copy of the whole line.
    let item = |(begin, end): (&usize, usize)| {
        let own = lines.get(begin - 1..end).unwrap_or_default();
        (Location { line: list.line + begin - 1 - first, ..list.clone() }, own.join("\n").into())
    };
    found.iter().zip(ends).map(item).collect()
}

/// Splits a file at its separators. Returns each non-empty document with its first line number.
fn split(file: &str, text: &str) -> Result<Vec<(usize, String)>, ManifestError> {
    let mut documents: Vec<(usize, String)> = Vec::new();
    let mut current = (1, String::new());
    for (number, line) in (1..).zip(text.lines().chain([SEPARATOR])) {
        // The YAML parser would take this for the end of the document, and drop what follows.
        if line.split('\r').skip(1).any(|rest| rest.starts_with(SEPARATOR)) {
            let location = Location { file: file.to_owned(), document: documents.len() + 1, line: number };
            let problem = "its lines end with a carriage return alone: save the file with LF or CRLF";
            return Err(ManifestError::Syntax(location, problem.to_owned()));
        }
        let Some(rest) = line.strip_prefix(SEPARATOR) else {
            current.1.extend([line, "\n"]);
            continue;
        };
        let ended = std::mem::replace(&mut current, (number + 1, String::new()));
        documents.extend(Some(ended).filter(|(_, document)| document.lines().any(is_content)));
        if is_content(rest) {
            let location = Location { file: file.to_owned(), document: documents.len() + 1, line: number };
            let problem = "only a comment may follow ---: move the rest to the next line";
            return Err(ManifestError::Syntax(location, problem.to_owned()));
        }
    }
    Ok(documents)
}
