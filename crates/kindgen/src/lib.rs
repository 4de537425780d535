//! Generates what follows from the kind tables, `kinds/*.toml`: Rust, CRDs, RBAC, the chart's data, samples and reference pages.
//! It also decides whether a table is consistent, and which promises each kind is tested for.
//!
//! Start in [`Project`], which loads the tables and has `check` judge them. `stages` has one module for each sort of output, and
//! [`promises`] derives the scenarios.
//!
//! Run it with `cargo xtask codegen`. It is not linked into the kflare binary, and never contacts a cluster or Cloudflare.

mod check;
mod error;
mod expand;
mod include;
mod names;
pub mod project;
pub mod promises;
pub mod reasons;
mod stages;
pub mod table;
#[cfg(test)]
mod tests;
pub mod tree;
mod yaml;

pub use error::TableError;
pub use project::{Project, Source};
pub use stages::{File, STAGES, Stage};

/// The text near the top of every generated file. It distinguishes leftover generated files from hand-written ones.
pub const MARK: &str = "by kindgen, do not edit";

/// All files of a project, in the order of the stages.
#[must_use]
pub fn generate(project: &Project) -> Vec<File> {
    STAGES.iter().flat_map(|stage| (stage.run)(project)).collect()
}
