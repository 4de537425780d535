//! Reads Kubernetes manifests from files, directories and standard input, and records the file and line of each object
//! for error messages. Schema validation is left to the API server.

pub(crate) mod apply;
pub(crate) mod field;
pub(crate) mod json;
pub(crate) mod validation;
pub(crate) mod yaml;

use std::fmt;
use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use harness::text::file;
use serde_json::Value;

use crate::output::terminal;

/// The file extensions that `kubectl apply -f DIRECTORY` reads.
const EXTENSIONS: &[&str] = &["yaml", "yml", "json"];

/// The path that means standard input, as in kubectl.
const STANDARD_INPUT: &str = "-";

/// The maximum file size. It bounds memory use, and is many times the size of the 10,000 objects that the sandbox is
/// benchmarked with.
const FILE_BYTES_MAX: u64 = 64 * 1024 * 1024;

/// The maximum length of a kind, namespace or name in a message. Kubernetes allows no longer name.
const WORD_SHOWN: usize = 253;

/// The name and text of each file in `deploy/samples`. The sandbox applies them when no file is given.
pub(crate) const SAMPLES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/samples.rs"));

/// The position of an object or field in a manifest file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    /// The path as the user gave it.
    pub(crate) file: String,
    /// The number of the document in the file, starting at 1.
    pub(crate) document: usize,
    /// The line on which the object or field begins, starting at 1.
    pub(crate) line: usize,
}

impl Location {
    /// Formats the location as `FILE:LINE`.
    pub(crate) fn short(&self) -> String {
        format!("{}:{}", terminal::escaped(&self.file), self.line)
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let file = terminal::escaped(&self.file);
        write!(f, "{file}: document {} (line {})", self.document, self.line)
    }
}

/// One Kubernetes object from a manifest file.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Manifest {
    pub(crate) location: Location,
    pub(crate) object: Value,
    /// The object's source text, used to find the lines of its fields.
    pub(crate) text: Arc<str>,
}

impl Manifest {
    /// `Kind namespace/name`, for messages.
    pub(crate) fn title(&self) -> String {
        let word = |pointer: &str| {
            let word = self.object.pointer(pointer).and_then(Value::as_str);
            word.map(|word| terminal::cut(word, WORD_SHOWN))
        };
        let kind = word("/kind").unwrap_or_default();
        let name = word("/metadata/name").unwrap_or_default();
        let title = match word("/metadata/namespace") {
            Some(namespace) => format!("{kind} {namespace}/{name}"),
            None => format!("{kind} {name}"),
        };
        terminal::escaped(&title)
    }

    /// Finds the line of a nested field by searching the source text for each key in turn. Falls back to the last key
    /// found, or to the start of the object.
    pub(crate) fn location_of<'n>(&self, fields: impl Iterator<Item = &'n str>) -> Location {
        let lines: Vec<&str> = self.text.lines().collect();
        let first = lines.iter().position(|line| is_content(line)).unwrap_or(0);
        let mut at = first;
        for field in fields {
            match lines.iter().skip(at).position(|line| has_key(line, field)) {
                Some(further) => at += further,
                None => break,
            }
        }
        Location { line: self.location.line + at - first, ..self.location.clone() }
    }
}

/// An error from reading or parsing manifests.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ManifestError {
    #[error("cannot read {}: {}", shown(path), unread(error))]
    Read { path: PathBuf, error: std::io::Error },
    #[error("cannot read manifests from a URL: pipe them in, as in `curl -fsSL {} | kflare plan -f -`", shown(.0))]
    Url(PathBuf),
    #[error("no objects in {}; check the path, and that the command that generates the manifests succeeded", .0.iter().map(|path| shown(path)).collect::<Vec<_>>().join(", "))]
    NoObjects(Vec<PathBuf>),
    #[error("{} is larger than 64 MiB: split it into smaller files", shown(.0))]
    TooLarge(PathBuf),
    #[error("{} contains no .yaml, .yml or .json files", shown(.0))]
    NoFiles(PathBuf),
    #[error("{0}: {1}")]
    Syntax(Location, String),
    #[error("{0}: {1} is missing: an object needs apiVersion, kind and metadata.name")]
    Field(Location, &'static str),
    #[error("{0}: not an object: every document must be a Kubernetes object with apiVersion and kind")]
    NotAnObject(Location),
}

/// Describes an I/O error, with a fix where possible and without the OS error number.
fn unread(error: &std::io::Error) -> String {
    match error.kind() {
        ErrorKind::NotFound => {
            "it does not exist: pass a file, a directory or - for standard input".to_owned()
        }
        ErrorKind::PermissionDenied => "permission denied: run kflare as a user with read access".to_owned(),
        ErrorKind::InvalidData => "it is not valid UTF-8: convert it to UTF-8".to_owned(),
        _ => {
            let text = error.to_string();
            text.split(" (os error").next().unwrap_or(&text).to_owned()
        }
    }
}

/// Escapes a path for a one-line message, because file names can contain control characters.
fn shown(path: &Path) -> String {
    terminal::escaped(&path.display().to_string())
}

/// Parses the sample manifests: those of the kinds, parents first, and then the others.
pub(crate) fn samples() -> Result<Vec<Manifest>, ManifestError> {
    let mut files = SAMPLES.to_vec();
    files.sort_by_key(|(name, _)| {
        let singular = name.trim_end_matches(".yaml").replace('_', "");
        kinds::KINDS.iter().position(|kind| kind.singular == singular).unwrap_or(usize::MAX)
    });
    let mut manifests = Vec::new();
    for (name, text) in files {
        manifests.extend(parse(name, text)?);
    }
    Ok(manifests)
}

/// Reads the objects from the given paths, in order. The files in a directory are sorted by name.
pub(crate) fn read(paths: &[PathBuf]) -> Result<Vec<Manifest>, ManifestError> {
    let mut manifests = Vec::new();
    for path in paths {
        if path.as_os_str() == STANDARD_INPUT {
            manifests.extend(parse("standard input", &standard_input()?)?);
            continue;
        }
        if is_url(path) {
            return Err(ManifestError::Url(path.clone()));
        }
        for file in files(path)? {
            manifests.extend(parse(&file.display().to_string(), &text(&file)?)?);
        }
    }
    // As in kubectl, empty input is an error: the command that produced it has probably failed.
    if manifests.is_empty() && !paths.is_empty() {
        return Err(ManifestError::NoObjects(paths.to_owned()));
    }
    Ok(manifests)
}

fn is_url(path: &Path) -> bool {
    path.to_str().is_some_and(|path| path.starts_with("https://") || path.starts_with("http://"))
}

fn standard_input() -> Result<String, ManifestError> {
    let path = || PathBuf::from(STANDARD_INPUT);
    let mut text = String::new();
    let read = std::io::stdin().lock().take(FILE_BYTES_MAX + 1).read_to_string(&mut text);
    let bytes = read.map_err(|error| ManifestError::Read { path: path(), error })?;
    if u64::try_from(bytes).is_ok_and(|bytes| bytes > FILE_BYTES_MAX) {
        return Err(ManifestError::TooLarge(path()));
    }
    Ok(text)
}

fn files(path: &Path) -> Result<Vec<PathBuf>, ManifestError> {
    let failed = |error| ManifestError::Read { path: path.to_owned(), error };
    if !std::fs::metadata(path).map_err(failed)?.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut files = Vec::new();
    for entry in std::fs::read_dir(path).map_err(failed)? {
        let file = entry.map_err(failed)?.path();
        let fits = file
            .extension()
            .and_then(|extension| extension.to_str())
            .is_some_and(|e| EXTENSIONS.contains(&e));
        if fits && file.is_file() {
            files.push(file);
        }
    }
    if files.is_empty() {
        return Err(ManifestError::NoFiles(path.to_owned()));
    }
    files.sort();
    Ok(files)
}

fn text(file: &Path) -> Result<String, ManifestError> {
    file::read(file, FILE_BYTES_MAX).map_err(|error| match error.kind() {
        ErrorKind::FileTooLarge => ManifestError::TooLarge(file.to_owned()),
        _ => ManifestError::Read { path: file.to_owned(), error },
    })
}

/// Parses the objects in one file. A `List` is expanded into its items.
pub(crate) fn parse(file: &str, text: &str) -> Result<Vec<Manifest>, ManifestError> {
    let mut manifests = Vec::new();
    let mut number = 0;
    for (line, text) in documents(text) {
        let first = text.lines().position(is_content).unwrap_or(0);
        let location = Location { file: file.to_owned(), document: number + 1, line: line + first };
        let Some(parts) = json_parts(file, &text).map_err(|fault| syntax(&location, line, fault))? else {
            number += 1;
            let value = yaml::parse(&text).map_err(|fault| syntax(&location, line, fault))?;
            if !value.is_null() {
                add(&mut manifests, location, value, &text.into())?;
            }
            continue;
        };
        for part in parts {
            number += 1;
            let line = line + part.line - 1;
            let location = Location { document: number, line, ..location.clone() };
            let value = json::parse(part.text).map_err(|fault| syntax(&location, line, fault))?;
            add(&mut manifests, location, value, &part.text.into())?;
        }
    }
    Ok(manifests)
}

/// Splits a document into concatenated JSON values, or returns `None` if it should be parsed as YAML. A YAML mapping
/// can begin with `{`, and kubectl accepts YAML under any file name, so invalid JSON may still be valid YAML.
fn json_parts<'t>(file: &str, text: &'t str) -> Result<Option<Vec<json::Part<'t>>>, yaml::YamlError> {
    let is_named_so = Path::new(file).extension().is_some_and(|extension| extension == "json");
    if !is_named_so && !text.trim_start().starts_with('{') {
        return Ok(None);
    }
    match json::split(text) {
        Ok(parts) => Ok(Some(parts)),
        Err(broken) if broken.values > 0 => Err(broken.fault),
        Err(broken) if is_named_so && yaml::parse(text).is_err() => Err(broken.fault),
        Err(_) => Ok(None),
    }
}

/// Converts a syntax error, whose line is relative to its document, to an error with a line in the file.
fn syntax(location: &Location, first_line: usize, fault: yaml::YamlError) -> ManifestError {
    let line = fault.line.map_or(location.line, |line| first_line + line.saturating_sub(1));
    ManifestError::Syntax(Location { line, ..location.clone() }, fault.said)
}

fn add(
    manifests: &mut Vec<Manifest>,
    location: Location,
    value: Value,
    text: &Arc<str>,
) -> Result<(), ManifestError> {
    if !value.is_object() {
        return Err(ManifestError::NotAnObject(location));
    }
    let has =
        |pointer: &str| value.pointer(pointer).and_then(Value::as_str).is_some_and(|word| !word.is_empty());
    for (pointer, field) in [("/apiVersion", "apiVersion"), ("/kind", "kind")] {
        if !has(pointer) {
            return Err(ManifestError::Field(location, field));
        }
    }
    if let Some(items) = value.get("items").and_then(Value::as_array).filter(|_| value["kind"] == "List") {
        let parts = items_of(&location, items.len(), text);
        return items
            .iter()
            .zip(parts)
            .try_for_each(|(item, (location, text))| add(manifests, location, item.clone(), &text));
    }
    if !has("/metadata/name") {
        return Err(ManifestError::Field(location, "metadata.name"));
    }
    manifests.push(Manifest { location, object: value, text: Arc::clone(text) });
    Ok(())
}

/// The location and source text of each item in a `List`. Falls back to the location of the list.
fn items_of(list: &Location, count: usize, text: &str) -> Vec<(Location, Arc<str>)> {
    let Some(found) = yaml::lines_of_items(text).filter(|found| found.len() == count) else {
        return vec![(list.clone(), "".into()); count];
    };
    let lines: Vec<&str> = text.lines().collect();
    let first = lines.iter().position(|line| is_content(line)).unwrap_or(0);
    let ends = found.iter().skip(1).map(|next| next - 1).chain([lines.len()]);
    let item = |(begin, end): (&usize, usize)| {
        let own = lines.get(begin - 1..end.max(*begin)).unwrap_or_default();
        (Location { line: list.line + begin - 1 - first, ..list.clone() }, own.join("\n").into())
    };
    found.iter().zip(ends).map(item).collect()
}

/// Whether a line of YAML or JSON has this key.
fn has_key(line: &str, key: &str) -> bool {
    let within = |c: char| c.is_alphanumeric() || "-_./".contains(c);
    line.match_indices(key).any(|(at, _)| {
        let (before, after) = line.split_at(at);
        let after = after.strip_prefix(key).unwrap_or_default();
        let after = after.strip_prefix(['"', '\'']).unwrap_or(after);
        !before.ends_with(within) && after.trim_start().starts_with(':')
    })
}

/// Splits a file at `---` lines, as kubectl does. Returns each non-empty document with its first line number.
fn documents(text: &str) -> Vec<(usize, String)> {
    let mut documents = vec![(1, String::new())];
    for (index, line) in text.lines().enumerate() {
        if line == "---" || line.starts_with("--- ") || line.starts_with("---\t") {
            let rest = line.trim_start_matches("---").trim_start();
            documents.push((index + 1, format!("{rest}\n")));
        } else if let Some((_, document)) = documents.last_mut() {
            document.push_str(line);
            document.push('\n');
        }
    }
    documents.retain(|(_, document)| document.lines().any(is_content));
    documents
}

fn is_content(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && !line.starts_with('#')
}

#[cfg(test)]
mod tests;
