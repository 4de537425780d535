//! `cargo xtask kind`: scaffolds a kind table from an OpenAPI document (`new`), and compares tables with one (`check`).

mod compare;
mod openapi;
mod scaffold;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use heck::ToSnakeCase as _;
use kindgen::project::Kind;
use kindgen::{Project, Source, tree};

use self::openapi::Document;

/// The subcommands of `cargo xtask kind`.
#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// Write kinds/KIND.toml for the objects at one path of Cloudflare's API
    New {
        /// The name of the kind, such as Queue
        kind: String,
        /// Cloudflare's OpenAPI document: version 3.0 or 3.1, as JSON or YAML
        #[arg(long, value_name = "FILE")]
        openapi: PathBuf,
        /// The path that lists and creates the objects, such as /accounts/{account_id}/queues
        #[arg(long)]
        path: String,
        /// Print the table instead of writing it, even if the kind already has one
        #[arg(long)]
        dry_run: bool,
    },
    /// Report where kind tables and the API differ, and fail if they do
    Check {
        /// The kinds to check; all by default
        #[arg(value_name = "KIND")]
        kinds: Vec<String>,
        /// Cloudflare's OpenAPI document: version 3.0 or 3.1, as JSON or YAML
        #[arg(long, value_name = "FILE")]
        openapi: PathBuf,
    },
}

pub(crate) fn run(root: &Path, command: &Command) -> Result<()> {
    let sources = tree::sources(root).context("could not read kinds/*.toml")?;
    match command {
        Command::New { kind, openapi, path, dry_run: true } => {
            print!("{}", new(sources, kind, &Document::read(openapi)?, path, true)?.text);
            Ok(())
        }
        Command::New { kind, openapi, path, dry_run: false } => {
            let table = new(sources, kind, &Document::read(openapi)?, path, false)?;
            fs::write(root.join(&table.path), &table.text)
                .with_context(|| format!("could not write {}", table.path))?;
            let open = table.text.matches(scaffold::UNDECIDED).count();
            println!("wrote {}", table.path);
            println!("Resolve its {open} {} comments, then run `cargo xtask codegen`.", scaffold::UNDECIDED);
            Ok(())
        }
        Command::Check { kinds, openapi } => {
            let project = Project::load(&sources)?;
            let (kinds, document) = (select(&project, kinds)?, Document::read(openapi)?);
            let mut differing = 0;
            for kind in &kinds {
                let report = compare::report(kind, &document).with_context(|| kind.path.clone())?;
                println!("{report}");
                differing += usize::from(report.differs());
            }
            ensure!(
                differing == 0,
                "{} differs from {differing} of {} tables",
                openapi.display(),
                kinds.len()
            );
            Ok(())
        }
    }
}

/// Returns a new table that loads together with the existing ones.
fn new(
    mut sources: Vec<Source>,
    kind: &str,
    document: &Document,
    path: &str,
    may_exist: bool,
) -> Result<Source> {
    let file = format!("kinds/{}.toml", kind.to_snake_case());
    if !may_exist && sources.iter().any(|source| source.path == file) {
        bail!(
            "{file} exists; remove it first, or compare it with the document: cargo xtask kind check {kind}"
        );
    }
    let group = kindgen::project::manager(&sources)?.group;
    let table = Source { path: file, text: scaffold::table(kind, &group, document, path)? };
    sources.retain(|source| source.path != table.path);
    sources.push(table.clone());
    Project::load(&sources).context("the tables would not load, so nothing was written")?;
    Ok(table)
}

/// The kinds with these names, or all kinds if there are no names.
fn select<'p>(project: &'p Project, names: &[String]) -> Result<Vec<&'p Kind>> {
    if names.is_empty() {
        return Ok(project.kinds.iter().collect());
    }
    let find = |name: &String| {
        let is_named = |kind: &&Kind| kind.table.kind.eq_ignore_ascii_case(name) || kind.stem == *name;
        project.kinds.iter().find(is_named).with_context(|| {
            let known: Vec<&str> = project.kinds.iter().map(|kind| kind.table.kind.as_str()).collect();
            format!("there is no kind {name:?}; the kinds are {}", known.join(", "))
        })
    };
    names.iter().map(find).collect()
}
