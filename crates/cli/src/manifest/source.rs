//! Finds and decodes the input that `-f`, `-R` and `-k` name, as kubectl does.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::budget::{BYTES_MAX, Budget};
use super::{ManifestError, shown};

/// The file extensions that `kubectl apply -f DIRECTORY` reads.
const EXTENSIONS: &[&str] = &["yaml", "yml", "json"];

/// The path that means standard input, as in kubectl.
const STANDARD_INPUT: &str = "-";

/// The commands that build a kustomization. kubectl comes first, because its version decides what `apply -k` sends.
const KUSTOMIZE: [[&str; 2]; 2] = [["kubectl", "kustomize"], ["kustomize", "build"]];

/// Returns the files that a path names. Those in a directory are sorted by name.
pub(super) fn files(path: &Path, is_recursive: bool) -> Result<Vec<PathBuf>, ManifestError> {
    if path.to_str().is_some_and(|path| path.starts_with("https://") || path.starts_with("http://")) {
        return Err(ManifestError::Url(path.to_owned()));
    }
    if path.as_os_str() == STANDARD_INPUT || !fs::metadata(path).map_err(failed(path))?.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut files = Vec::new();
    collect(path, is_recursive, &mut files)?;
    if files.is_empty() { Err(ManifestError::NoFiles(path.to_owned())) } else { Ok(files) }
}

fn collect(directory: &Path, is_recursive: bool, files: &mut Vec<PathBuf>) -> Result<(), ManifestError> {
    let entries: io::Result<Vec<_>> = fs::read_dir(directory).and_then(Iterator::collect);
    let mut entries = entries.map_err(failed(directory))?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let path = entry.path();
        // Links to directories are not followed, so there are no cycles.
        if !entry.file_type().map_err(failed(&path))?.is_dir() {
            let end = path
                .file_name()
                .and_then(|name| name.to_string_lossy().rsplit_once('.').map(|it| it.1.to_owned()));
            files.extend(end.is_some_and(|end| EXTENSIONS.contains(&end.as_str())).then_some(path));
        } else if is_recursive {
            collect(&path, is_recursive, files)?;
        }
    }
    Ok(())
}

/// The name of a file in messages.
pub(crate) fn name(path: &Path) -> String {
    if path.as_os_str() == STANDARD_INPUT { "standard input".to_owned() } else { path.display().to_string() }
}

/// Reads a text file, or standard input for `-`.
pub(super) fn text(path: &Path, budget: &mut Budget) -> Result<String, ManifestError> {
    match path.as_os_str() == STANDARD_INPUT {
        true => bounded(io::stdin().lock(), path, budget),
        false => bounded(File::open(path).map_err(failed(path))?, path, budget),
    }
}

/// Returns the manifests that kustomize builds from a directory.
pub(super) fn kustomized(directory: &Path, budget: &mut Budget) -> Result<String, ManifestError> {
    let problem = |why: &str| ManifestError::Kustomize(shown(directory), why.to_owned());
    if !directory.is_dir() {
        return Err(problem("it is not a directory: pass the one that contains kustomization.yaml"));
    }
    // The prefix keeps a relative path from being read as a flag or a URL.
    let argument = Path::new(".").join(directory);
    let mut started = KUSTOMIZE.iter().map(|[program, verb]| {
        Command::new(program).arg(verb).arg(&argument).stdin(Stdio::null()).stdout(Stdio::piped()).spawn()
    });
    let started =
        started.find(|child| !child.as_ref().is_err_and(|error| error.kind() == ErrorKind::NotFound));
    let started =
        started.ok_or_else(|| problem("-k needs kubectl or kustomize in PATH: install one of them"))?;
    let mut child = started.map_err(|error| problem(&error.to_string()))?;
    let text = child.stdout.take().map(|output| bounded(output, directory, budget)).transpose();
    let status = child.wait().map_err(failed(directory))?;
    let text = text?.unwrap_or_default();
    if status.success() { Ok(text) } else { Err(problem("kustomize failed: see its message above")) }
}

fn bounded(input: impl Read, path: &Path, budget: &mut Budget) -> Result<String, ManifestError> {
    let mut bytes = Vec::new();
    let left = BYTES_MAX.saturating_sub(budget.bytes);
    budget.bytes += input.take(left as u64 + 1).read_to_end(&mut bytes).map_err(failed(path))?;
    if budget.bytes > BYTES_MAX {
        return Err(ManifestError::TooLarge(path.to_owned()));
    }
    // A byte order mark may also say UTF-16, which Windows PowerShell writes.
    let text = encoding_rs::UTF_8.decode(&bytes).0.into_owned();
    // The YAML parser takes a NUL for the end of its input, and would drop the rest.
    match text.lines().position(|line| line.contains('\0')) {
        Some(lines_before) => Err(ManifestError::Encoding(name(path), lines_before + 1)),
        None => Ok(text),
    }
}

fn failed(path: &Path) -> impl Fn(io::Error) -> ManifestError {
    move |error| ManifestError::Read { path: path.to_owned(), error }
}
