//! Writes the manifests as one stream, or as one file per zone and kind with a kustomization.
//!
//! Paths consist of resource names and kinds only, never of text from Cloudflare.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

use anyhow::{Context, bail};
use plan::decide::deletion::listed;

use super::convert::Document;
use crate::output::terminal::escaped;

pub(super) const KUSTOMIZATION: &str = "kustomization.yaml";

const KUSTOMIZATION_HEAD: &str =
    "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n";

pub(super) fn stream(documents: &[Document]) -> String {
    documents.iter().map(|document| document.text.as_str()).collect()
}

/// Returns the path and the content of each file, the kustomization last.
pub(super) fn layout(documents: &[Document]) -> Vec<(String, String)> {
    let path = |it: &Document| match &it.zone {
        Some(zone) => format!("zones/{zone}/{}.yaml", it.kind.plural),
        None => format!("account/{}.yaml", it.kind.plural),
    };
    let groups = documents.chunk_by(|a, b| (&a.zone, a.kind.name) == (&b.zone, b.kind.name));
    let mut files: Vec<(String, String)> = groups.map(|group| (path(&group[0]), stream(group))).collect();
    let resources: String = files.iter().map(|(path, _)| format!("  - {path}\n")).collect();
    files.push((KUSTOMIZATION.to_owned(), format!("{KUSTOMIZATION_HEAD}{resources}")));
    files
}

/// Fails if any of the files exists.
pub(super) fn ensure_new<'p>(
    directory: &Path,
    paths: impl IntoIterator<Item = &'p str>,
) -> anyhow::Result<()> {
    if directory.exists() && !directory.is_dir() {
        bail!("{} is a file: pass a directory with -o, or redirect standard output", shown(directory));
    }
    let existing =
        paths.into_iter().map(|path| directory.join(path)).filter(|path| path.symlink_metadata().is_ok());
    let existing: Vec<String> = existing.map(|path| shown(&path)).collect();
    if !existing.is_empty() {
        bail!(
            "nothing was written, because that would overwrite {}: pass --force, or another directory",
            listed(&existing)
        );
    }
    Ok(())
}

/// Writes the files. Returns a warning if the old kustomization listed files that the new one does not.
pub(super) fn write(directory: &Path, documents: &[Document], overwrites: bool) -> anyhow::Result<String> {
    let files = layout(documents);
    ensure_new(directory, files.iter().map(|(path, _)| path.as_str()).filter(|_| !overwrites))?;
    let old = fs::read_to_string(directory.join(KUSTOMIZATION)).unwrap_or_default();
    for (path, text) in &files {
        let path = directory.join(path);
        replace(&path, text).with_context(|| format!("cannot write {}", shown(&path)))?;
    }
    let entries = old.lines().filter_map(|line| line.trim().strip_prefix("- "));
    let dropped = entries.filter(|entry| !files.iter().any(|(path, _)| path == entry));
    let dropped: Vec<String> = dropped.map(escaped).collect();
    Ok(match dropped.is_empty() {
        true => String::new(),
        false => format!(
            "Warning: the new {KUSTOMIZATION} no longer has {}. No file was deleted.\n",
            listed(&dropped)
        ),
    })
}

/// Replaces a file in one step, so that a full disk does not destroy the old one and a link is not followed.
fn replace(path: &Path, text: &str) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let temporary = path.with_extension(format!("{}.tmp", std::process::id()));
    let written =
        File::create_new(&temporary)?.write_all(text.as_bytes()).and_then(|()| fs::rename(&temporary, path));
    written.inspect_err(|_| drop(fs::remove_file(&temporary)))
}

fn shown(path: &Path) -> String {
    escaped(&path.display().to_string())
}
