//! `cargo xtask schemas`: extracts the schemas of the Cloudflare API operations that the sandbox implements.
//!
//! The source is Cloudflare's OpenAPI document, which the caller provides. Only names, types, required fields,
//! enumerations and limits are kept. The sandbox validates requests and responses against these schemas in tests.

mod document;
mod facts;
mod operations;

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

/// Where the facts are committed.
const FILE: &str = "crates/sandbox/schemas/document.json";

/// Command-line options.
#[derive(clap::Args, Debug)]
pub(crate) struct Options {
    /// Cloudflare's OpenAPI document (JSON)
    #[arg(long, value_name = "FILE")]
    from: PathBuf,
    /// The commit of cloudflare/api-schemas that the document is from
    #[arg(long)]
    commit: String,
    /// Do not write; fail if the committed schemas are out of date
    #[arg(long)]
    check: bool,
}

/// Writes the schemas, or compares them with the committed ones.
pub(crate) fn run(root: &Path, options: &Options) -> anyhow::Result<()> {
    let from = options.from.display();
    let text = std::fs::read(&options.from).with_context(|| format!("could not read {from}"))?;
    let document = serde_json::from_slice(&text).with_context(|| format!("{from} is not JSON"))?;
    let facts = document::facts(&document, format!("cloudflare/api-schemas at {}", options.commit))?;
    let path = root.join(FILE);
    if options.check {
        let committed = std::fs::read_to_string(&path).with_context(|| format!("could not read {FILE}"))?;
        ensure!(
            committed == facts.text(),
            "{FILE} is out of date: run this command without --check, and read the diff"
        );
        println!("{FILE} is up to date: {}", facts.summary());
        return Ok(());
    }
    std::fs::write(&path, facts.text()).with_context(|| format!("could not write {FILE}"))?;
    println!("{FILE}: {}", facts.summary());
    Ok(())
}
