//! Writes the manifests as one file per zone and kind with a kustomization.
//!
//! Paths consist of resource names and kinds only, never of text from Cloudflare.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

use anyhow::{Context, bail};
use model::message::listed;

use crate::export::convert::Document;
use crate::export::object::PageRules;
use crate::manifest;
use crate::output::terminal::escaped;

pub(super) const KUSTOMIZATION: &str = "kustomization.yaml";

const KUSTOMIZATION_HEAD: &str =
    "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n";

/// The parts of a file. Joining them would double the memory for a large zone.
type Content<'d> = Vec<Cow<'d, str>>;

/// Returns the path and the content of each file, the kustomization last.
pub(super) fn layout(documents: &[Document]) -> Vec<(String, Content<'_>)> {
    let path = |it: &Document| match &it.zone {
        Some(zone) => format!("zones/{zone}/{}.yaml", it.kind.plural),
        None => format!("account/{}.yaml", it.kind.plural),
    };
    let groups = documents.chunk_by(|a, b| (&a.zone, a.kind.name) == (&b.zone, b.kind.name));
    let mut files: Vec<(String, Content<'_>)> =
        groups.map(|group| (path(&group[0]), group.iter().map(|it| Cow::from(&it.text)).collect())).collect();
    let resources: String = files.iter().map(|(path, _)| format!("  - {path}\n")).collect();
    files.push((KUSTOMIZATION.to_owned(), vec![KUSTOMIZATION_HEAD.into(), resources.into()]));
    files
}

/// The file with the rules that replace a zone's Page Rules. They would change Cloudflare, so the kustomization omits
/// it, and its extension hides it from the tools that search a directory for manifests.
pub(super) fn proposal(zone: &str) -> String {
    format!("page-rules/{zone}.yaml.proposed")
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

/// Writes the files. An existing kustomization keeps its content and gains the new files. Returns warnings.
pub(super) fn write(
    directory: &Path,
    documents: &[Document],
    page_rules: &PageRules,
    overwrites: bool,
) -> anyhow::Result<String> {
    let (mut files, mut warnings) = (layout(documents), String::new());
    let proposals = page_rules.converted.iter();
    let proposals: Vec<(String, Content<'_>)> =
        proposals.map(|(zone, texts)| (proposal(zone), texts.iter().map(Cow::from).collect())).collect();
    ensure_new(
        directory,
        files.iter().chain(&proposals).map(|(path, _)| path.as_str()).filter(|_| !overwrites),
    )?;
    let old = |path: &str| manifest::read_text(&directory.join(path)).ok();
    if let Some(kustomization) = old(KUSTOMIZATION) {
        files.pop();
        let is_listed = |path: &str| kustomization.lines().any(|line| line.contains(path));
        let missing: Vec<String> =
            files.iter().map(|(path, _)| path.clone()).filter(|it| !is_listed(it)).collect();
        match with_resources(&kustomization, &missing) {
            _ if missing.is_empty() => {}
            Some(text) => files.push((KUSTOMIZATION.to_owned(), vec![text.into()])),
            None => {
                warnings +=
                    &format!("Warning: add {} to the resources in {KUSTOMIZATION}.\n", missing.join(", "))
            }
        }
    }
    let mut dropped = Vec::new();
    for (path, content) in proposals.iter().chain(&files) {
        if let Some(mut old) = old(path).map(|old| titles(&old)) {
            for title in content.iter().flat_map(|text| titles(text)) {
                old.remove(&title);
            }
            dropped.extend(old);
        }
        let path = directory.join(path);
        replace(&path, content).with_context(|| format!("cannot write {}", shown(&path)))?;
    }
    if !dropped.is_empty() {
        let dropped = listed(&dropped);
        warnings += &format!(
            "Warning: the overwritten files no longer define {dropped}. Pruning would delete those.\n"
        );
    }
    Ok(warnings)
}

/// Adds entries to a kustomization as text, which keeps its comments. Returns `None` unless `resources` is a block list.
fn with_resources(kustomization: &str, paths: &[String]) -> Option<String> {
    let lines: Vec<&str> = kustomization.split_inclusive('\n').collect();
    let key = lines.iter().position(|line| line.trim_end() == "resources:")?;
    let first = lines.get(key + 1)?;
    let indent = &first[..first.len() - first.trim_start().strip_prefix("- ")?.len()];
    let ending = &lines[key]["resources:".len()..];
    let entries: String = paths.iter().map(|path| format!("{indent}{path}{ending}")).collect();
    Some([lines[..=key].concat(), entries, lines[key + 1..].concat()].concat())
}

/// The kind and name of each object in a file. Only one document is held at a time.
fn titles(text: &str) -> BTreeSet<String> {
    text.split("\n---\n").flat_map(|it| manifest::parse("", it)).flatten().map(|it| it.title()).collect()
}

/// Replaces a file in one step, so that a full disk does not destroy the old one and a link is not followed.
fn replace(path: &Path, content: &[Cow<'_, str>]) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let temporary = path.with_extension(format!("{}.tmp", std::process::id()));
    let mut file = File::create_new(&temporary)?;
    let written = content.iter().try_for_each(|text| file.write_all(text.as_bytes()));
    let written = written.and_then(|()| fs::rename(&temporary, path));
    written.inspect_err(|_| drop(fs::remove_file(&temporary)))
}

fn shown(path: &Path) -> String {
    escaped(&path.display().to_string())
}
