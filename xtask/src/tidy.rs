//! `cargo xtask tidy`: checks the repository conventions that can be automated. These cover module docs, file lengths,
//! forbidden words, module names, the number of crates, and whether generated files are up to date.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};

use crate::codegen;

/// Longest hand-written file: what a reader keeps in mind at once.
const LINES_MAX: usize = 500;
/// A crate exists to forbid a dependency; another one needs an entry in docs/dev/design-decisions.md.
const CRATES_MAX: usize = 12;
/// Names that say nothing of what is inside.
const VAGUE_MODULES: &[&str] = &["util", "utils", "common", "helper", "helpers", "misc"];
/// Unfinished work, and paths of the machine it was written on. In two parts, so that this file does not hold them.
const WORDS: &[(&str, &str)] = &[
    ("TO", "DO"),
    ("FIX", "ME"),
    ("XX", "X:"),
    ("HA", "CK:"),
    ("/wo", "rk/"),
    ("/ro", "ot/"),
    ("/ho", "me/"),
];
/// Directories that are not ours to judge.
const FOREIGN: &[&str] = &["target", "testdata", "node_modules"];

const ENGINES: [&str; 4] = ["crates/model/", "crates/resources/", "crates/routing/", "crates/trace/"];
/// The kinds and fields that only the Ingress source may name within the [`ENGINES`].
const INGRESS_WORDS: &[&str] =
    &["Ingress", "ingress", "INGRESS", "loadBalancer", "pathType", "defaultBackend"];
/// Other meanings of the word: cloudflared's list of rules, another product, and a released metric label.
const OTHER_INGRESSES: &[&str] = &["\"ingress\"", "STRRL's ingress controller", "\"IngressTunnel\""];

/// Fails with every complaint.
pub(crate) fn check(root: &Path) -> Result<()> {
    let complaints = complaints(root)?;
    if !complaints.is_empty() {
        bail!("not tidy:\n  {}", complaints.join("\n  "));
    }
    codegen::check(root)
}

fn complaints(root: &Path) -> Result<Vec<String>> {
    let mut files = Vec::new();
    collect(root, &mut files)?;
    files.sort();
    let mut complaints = Vec::new();
    for file in &files {
        let path = file.strip_prefix(root).unwrap_or(file).to_string_lossy().into_owned();
        // Some test inputs are in other encodings on purpose.
        let bytes = fs::read(file).with_context(|| format!("could not read {path}"))?;
        let text = String::from_utf8_lossy(&bytes);
        words(&path, &text, &mut complaints);
        if path.ends_with(".rs") {
            source(&path, &text, &mut complaints);
            ingress_words(&path, &text, &mut complaints);
        }
    }
    crates(root, &mut complaints)?;
    Ok(complaints)
}

fn collect(home: &Path, files: &mut Vec<PathBuf>) -> Result<()> {
    for entry in fs::read_dir(home).with_context(|| format!("could not list {}", home.display()))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_text = [".rs", ".toml", ".md", ".yaml", ".json", ".txt"].iter().any(|end| name.ends_with(end));
        if entry.file_type()?.is_dir() {
            if !name.starts_with('.') && !FOREIGN.contains(&name.as_str()) {
                collect(&entry.path(), files)?;
            }
        } else if is_text {
            files.push(entry.path());
        }
    }
    Ok(())
}

fn words(path: &str, text: &str, complaints: &mut Vec<String>) {
    for (number, line) in text.lines().enumerate() {
        for word in WORDS.iter().map(|(head, tail)| format!("{head}{tail}")) {
            if line.contains(&word) {
                complaints.push(format!("{path}:{}: `{word}` has no place in the repository", number + 1));
            }
        }
    }
}

fn source(path: &str, text: &str, complaints: &mut Vec<String>) {
    let generated = text.lines().next().is_some_and(|line| line.contains(kindgen::MARK));
    let mut code = text.lines().skip_while(|line| line.starts_with("// ") || line.is_empty());
    // What `tests.rs` is about says its parent.
    if !path.ends_with("/tests.rs") && !code.next().is_some_and(|line| line.starts_with("//!")) {
        complaints
            .push(format!("{path}: begin with `//!`: what the module does, and what it leaves to others"));
    }
    let lines = text.lines().count();
    if !generated && lines > LINES_MAX {
        complaints.push(format!("{path}: {lines} lines; split it by what it is about (at most {LINES_MAX})"));
    }
    let module = path.trim_end_matches(".rs").trim_end_matches("/mod").rsplit('/').next().unwrap_or_default();
    if VAGUE_MODULES.contains(&module) {
        complaints.push(format!("{path}: name the module after what it holds"));
    }
}

/// Keeps routing usable by other sources. Comments, tests, DNSPublisher, the lists of sources, the annotations and published
/// classes of other controllers, and the migration from STRRL may name Ingresses.
fn ingress_words(path: &str, text: &str, complaints: &mut Vec<String>) {
    let exempt = [
        "/publisher/",
        "routing/src/index/published/",
        "routing/src/source/ingress/",
        "routing/src/source/foreign.rs",
        "routing/src/source/mod.rs",
        "routing/src/types/sources.rs",
        "routing/src/tunnel/migration.rs",
        "/tests/",
        "/tests.rs",
    ];
    if !ENGINES.iter().any(|folder| path.starts_with(folder)) || exempt.iter().any(|part| path.contains(part))
    {
        return;
    }
    let lines = text.lines().take_while(|line| *line != "mod tests {").zip(1..);
    for (line, number) in lines.filter(|(line, _)| !line.trim_start().starts_with("//")) {
        let line = OTHER_INGRESSES.iter().fold(line.to_owned(), |line, other| line.replace(other, ""));
        if let Some(word) = INGRESS_WORDS.iter().find(|word| line.contains(**word)) {
            complaints.push(format!(
                "{path}:{number}: `{word}` belongs in routing/src/source/ingress; use `RouteSource`"
            ));
        }
    }
}

fn crates(root: &Path, complaints: &mut Vec<String>) -> Result<()> {
    let home = root.join("crates");
    let mut names = Vec::new();
    for entry in fs::read_dir(&home).context("could not list crates/")? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    if names.len() > CRATES_MAX {
        complaints.push(format!(
            "crates/: {} crates; more than {CRATES_MAX} need an entry in docs/dev/design-decisions.md",
            names.len()
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_source(path: &str, text: &str) -> Vec<String> {
        let mut complaints = Vec::new();
        source(path, text, &mut complaints);
        complaints
    }

    #[test]
    fn the_repository_is_tidy() {
        let complaints = complaints(&crate::root()).expect("the repository can be read");
        assert!(complaints.is_empty(), "{complaints:#?}");
    }

    #[test]
    fn a_module_needs_docs() {
        assert_eq!(of_source("a/b.rs", "//! Docs.\n"), [""; 0]);
        assert_eq!(of_source("a/b.rs", "fn f() {}\n").len(), 1);
    }

    #[test]
    fn hand_written_files_are_short_and_generated_ones_need_not_be() {
        let long = format!("//! Docs.\n{}", "\n".repeat(LINES_MAX));
        assert_eq!(of_source("a/b.rs", &long).len(), 1);
        assert_eq!(of_source("a/b.rs", &format!("// From x {}.\n{long}", kindgen::MARK)), [""; 0]);
    }

    #[test]
    fn only_its_source_names_an_ingress() {
        let count = |path: &str, text| {
            let mut complaints = Vec::new();
            ingress_words(&format!("crates/routing/src/{path}"), text, &mut complaints);
            complaints.len()
        };
        let code = "use super::ingress;\nstruct IngressState;\nstatus[\"loadBalancer\"][\"ingress\"]";
        assert_eq!((count("dns/mod.rs", code), count("source/ingress/mod.rs", code)), (3, 0));
        assert_eq!(count("dns/mod.rs", "// An Ingress.\nconfig[\"ingress\"]"), 0);
    }

    #[test]
    fn vague_names() {
        assert_eq!(of_source("a/util.rs", "//! Docs.\n").len(), 1);
        assert_eq!(of_source("a/util/mod.rs", "//! Docs.\n").len(), 1);
        assert_eq!(of_source("a/utility.rs", "//! Docs.\n"), [""; 0]);
    }

    #[test]
    fn forbidden_words_are_named_with_their_line() {
        let (head, tail) = WORDS[0];
        let mut complaints = Vec::new();
        words("a.md", &format!("fine\n{head}{tail}\n"), &mut complaints);
        assert_eq!(complaints.len(), 1);
        assert!(complaints[0].starts_with("a.md:2:"), "{complaints:?}");
    }
}
