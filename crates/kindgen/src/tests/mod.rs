//! Tests that run on whole kind tables: error messages, the output for example tables, and the output for the real
//! tables.

mod errors;
mod fresh;
mod golden;
mod routes;
mod rules;
mod scenarios;
mod schema;

use std::path::PathBuf;
use std::sync::LazyLock;

use crate::{File, Project, Source, generate, reasons, tree};

/// The repository.
fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// The real tables.
static REAL: LazyLock<Project> = LazyLock::new(|| {
    let sources = tree::sources(&root()).expect("kinds/ can be read");
    Project::load(&sources).expect("the tables are in order")
});

/// What the real tables generate. That takes seconds, so the tests share it.
static FILES: LazyLock<Vec<File>> = LazyLock::new(|| generate(&REAL));

/// A toy with every feature of the format.
fn toy() -> Vec<Source> {
    let source = |path: &str, text: &str| Source { path: path.to_owned(), text: text.to_owned() };
    vec![
        source("kinds/manager.toml", include_str!("../../testdata/kinds/manager.toml")),
        source("kinds/red_widget.toml", include_str!("../../testdata/kinds/red_widget.toml")),
        source("kinds/shelf.toml", include_str!("../../testdata/kinds/shelf.toml")),
        source(reasons::PATH, include_str!("../../testdata/reason.rs")),
    ]
}
