//! Reads Kubernetes manifests from files, directories and standard input, and records the file and line of each object
//! for error messages. It accepts what `kubectl apply` accepts and reads the same values, which `testing/manifests` checks.
//! It also accepts what Flux and Argo CD do: files of SOPS, hooks without a name, and other files in a directory. Schema
//! validation is left to the API server.

pub(crate) mod admission;
pub(crate) mod apply;
mod budget;
mod document;
pub(crate) mod encrypted;
pub(crate) mod field;
mod json;
pub(crate) mod left_out;
pub(crate) mod scalar;
pub(crate) mod skipped;
pub(crate) mod source;
pub(crate) mod usage;
pub(crate) mod validation;
mod yaml;

use std::fmt;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde_json::Value;

pub(crate) use self::admission::Admission;
use self::document::Documents;
pub(crate) use self::validation::ValidationError;
use crate::flags::manifests::ManifestArguments;
use crate::output::shell::quoted;
use crate::output::terminal;

/// The maximum length of a kind, namespace or name in a message. Kubernetes allows no longer name.
const WORD_SHOWN: usize = 253;

/// The name and text of each file in `deploy/samples`. The sandbox applies them when no file is given.
pub(crate) const SAMPLES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/samples.rs"));

/// The position of an object or field in a manifest file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    /// The path as the user gave it.
    pub(crate) file: String,
    /// The number of the document in the file, starting at 1. It is 0 in the output of kustomize, which is no file.
    pub(crate) document: usize,
    /// The line on which the object or field begins, starting at 1.
    pub(crate) line: usize,
}

impl Location {
    /// The location of an object that is deleted because no manifest defines it.
    pub(crate) const PRUNED: Self = Self { file: String::new(), document: 0, line: 0 };

    /// The line, if a file has it.
    pub(crate) fn line_in_file(&self) -> Option<usize> {
        (self.document > 0).then_some(self.line)
    }

    /// Formats the location as `FILE:LINE`.
    pub(crate) fn short(&self) -> String {
        match self.line_in_file() {
            _ if *self == Self::PRUNED => "(pruned)".to_owned(),
            Some(line) => format!("{}:{line}", terminal::escaped(&self.file)),
            None => terminal::escaped(&self.file),
        }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let file = terminal::escaped(&self.file);
        match self.line_in_file() {
            Some(line) => write!(f, "{file}: document {} (line {line})", self.document),
            None => f.write_str(&file),
        }
    }
}

/// One Kubernetes object from a manifest file.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Manifest {
    pub(crate) location: Location,
    pub(crate) object: Value,
    /// The object's source text, used to find the lines of its fields.
    pub(crate) text: Arc<str>,
    /// Warnings about the source text, each with its line in the file.
    pub(crate) warnings: Vec<(usize, String)>,
}

impl Manifest {
    /// The warnings about the source text, as notes.
    pub(crate) fn notes(&self) -> impl Iterator<Item = String> {
        self.warnings.iter().map(|(line, warning)| {
            format!(
                "{}: {}: {warning}",
                Location { line: *line, ..self.location.clone() }.short(),
                self.title()
            )
        })
    }

    /// The first line that another tool was meant to fill in, with a hint for running that tool first.
    pub(crate) fn unrendered(&self) -> Option<(Location, &'static str)> {
        let lines = self.text.lines().skip_while(|line| !is_content(line));
        let (line, hint) =
            (self.location.line..).zip(lines).find_map(|(at, line)| Some((at, template_hint(line)?)))?;
        Some((Location { line, ..self.location.clone() }, hint))
    }

    /// The unquoted value of the key on a line of the file, as its author spelled it.
    pub(crate) fn spelling(&self, line: usize, key: &str) -> Option<&str> {
        let mut lines = self.text.lines().skip_while(|line| !is_content(line));
        let rest = after_key(lines.nth(line.checked_sub(self.location.line)?)?, key)?;
        rest.split([',', '}']).next()?.split_whitespace().next()
    }

    /// `Kind namespace/name`, for messages.
    pub(crate) fn title(&self) -> String {
        let word = |pointer: &str| {
            let word = self.object.pointer(pointer).and_then(Value::as_str);
            let word = word.map(|word| if encrypted::has_ciphertext(word) { encrypted::MASK } else { word });
            word.map(|word| terminal::cut(word, WORD_SHOWN))
        };
        let kind = word("/kind").unwrap_or_default();
        let name = word("/metadata/name").or_else(|| word("/metadata/generateName")).unwrap_or_default();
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
            match lines.iter().skip(at).position(|line| after_key(line, field).is_some()) {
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
    #[error("cannot read manifests from a URL: pipe them in, as in `curl -fsSL {} | kflare plan -f -`", quoted(&.0.to_string_lossy()))]
    Url(PathBuf),
    #[error("no objects in {}; check the path, and that the command that generates the manifests succeeded", .0.iter().map(|path| shown(path)).collect::<Vec<_>>().join(", "))]
    NoObjects(Vec<PathBuf>),
    #[error("with {}, the input is larger than 64 MiB: pass less at a time", shown(.0))]
    TooLarge(PathBuf),
    #[error("{}: line {} has a NUL byte, as if UTF-16 had been appended with PowerShell's >>: save the whole file as UTF-8", terminal::escaped(.0), .1)]
    Encoding(String, usize),
    #[error("{} contains no .yaml, .yml or .json files; subdirectories are read only with -R", shown(.0))]
    NoFiles(PathBuf),
    #[error("{0}: this is a kustomization: pass its directory with -k instead of -f")]
    Kustomization(Location),
    #[error("cannot build {0}: {1}")]
    Kustomize(String, String),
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

/// Reads the objects of the kustomization, and then those of the paths, in order.
pub(crate) fn read(paths: &[PathBuf], more: &ManifestArguments) -> Result<Vec<Manifest>, ManifestError> {
    let mut documents = Documents::default();
    if let Some(directory) = &more.kustomize {
        let text = source::kustomized(directory, &mut documents.budget)?;
        documents.parse_rendered(&format!("kustomize {}", directory.display()), &text)?;
    }
    for path in paths {
        for file in source::files(path, more.recursive)? {
            let text = source::text(&file, &mut documents.budget)?;
            if file == *path || may_have_objects(&file, &text) {
                documents.parse(&source::name(&file), &text)?;
            }
        }
    }
    // As in kubectl, empty input is an error: the command that produced it has probably failed.
    let inputs: Vec<PathBuf> = more.kustomize.iter().chain(paths).cloned().collect();
    if documents.manifests.is_empty() && !inputs.is_empty() {
        return Err(ManifestError::NoObjects(inputs));
    }
    Ok(documents.manifests)
}

/// Whether a file that was found in a directory is meant as a manifest. Like Argo CD, this passes over files such as
/// `values.yaml` and `.sops.yaml`. A manifest that lacks one of its three fields is still read, and rejected.
fn may_have_objects(file: &Path, text: &str) -> bool {
    let lower_case = text.to_ascii_lowercase();
    let keys_in = |lines: &[&str]| {
        let has_key = |key: &&str| lines.iter().any(|line| after_key(line, key).is_some());
        ["apiversion", "kind", "metadata"].into_iter().filter(has_key).count()
    };
    let all = Vec::from_iter(lower_case.lines().filter(|line| is_content(line)));
    // A chart's values often have two of the keys further down, as in `scaleTargetRef`.
    let is_json = all.first().is_some_and(|line| line.trim_start().starts_with('{'));
    let top =
        Vec::from_iter(all.iter().copied().filter(|line| is_json || !line.starts_with(char::is_whitespace)));
    keys_in(&all) == 3
        || keys_in(&top) >= 2
        || file.file_stem().is_some_and(|name| name == "kustomization")
        || encrypted::is_one_value(text)
}

/// Reads a text file that is not a manifest, with the same encodings and size limit.
pub(crate) fn read_text(path: &Path) -> Result<String, ManifestError> {
    source::text(path, &mut budget::Budget::default())
}

/// Parses the objects in one file.
pub(crate) fn parse(file: &str, text: &str) -> Result<Vec<Manifest>, ManifestError> {
    let mut documents = Documents::default();
    documents.parse(file, text)?;
    Ok(documents.manifests)
}

/// Returns what follows a key in a line of YAML or JSON, if the line has that key.
fn after_key<'l>(line: &'l str, key: &str) -> Option<&'l str> {
    let within = |c: char| c.is_alphanumeric() || "-_./".contains(c);
    line.match_indices(key).find_map(|(at, _)| {
        let (before, after) = line.split_at(at);
        let after = after.strip_prefix(key).unwrap_or_default();
        let after = after.strip_prefix(['"', '\'']).unwrap_or(after);
        after.trim_start().strip_prefix(':').filter(|_| !before.ends_with(within))
    })
}

/// Returns the fix for a line that has an expression of Helm or a variable of Flux.
fn template_hint(line: &str) -> Option<&'static str> {
    // A digit follows `${` in the replacement of a regular expression.
    let is_name = |rest: &str| rest.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_');
    match line {
        _ if !is_content(line) => None,
        _ if line.contains("{{") => Some(
            "{{ … }} looks like a Helm template: render the chart with `helm template`, and pass the output with -f -",
        ),
        _ if line.split("${").skip(1).any(is_name) => Some(
            "${…} looks like a variable that Flux substitutes: run `flux envsubst` or `flux build kustomization` \
             first, and pass the output with -f -",
        ),
        _ => None,
    }
}

fn is_content(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && !line.starts_with('#')
}

#[cfg(test)]
mod tests;
