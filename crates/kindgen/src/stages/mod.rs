//! The generator's stages, one per output format. Each is a pure function from the parsed kind tables to a list of
//! files.

mod api_server;
mod argocd;
mod chart;
mod crd;
mod kustomize;
mod promises;
mod rbac;
mod reasons;
mod reference;
mod rust;
mod sample;
mod schema;
mod selftest;

pub(crate) use self::kustomize::unlisted_references;
use crate::MARK;
use crate::project::{Kind, Project};

/// A generated file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// Path from the repository's root.
    pub path: String,
    /// Its text.
    pub text: String,
}

/// One stage.
#[derive(Clone, Copy, Debug)]
pub struct Stage {
    /// What it makes.
    pub name: &'static str,
    /// How.
    pub run: fn(&Project) -> Vec<File>,
}

/// All stages, in order.
pub const STAGES: &[Stage] = &[
    Stage { name: "rust", run: rust::files },
    Stage { name: "crd", run: crd::files },
    Stage { name: "rbac", run: rbac::files },
    Stage { name: "chart", run: chart::files },
    Stage { name: "argocd", run: argocd::files },
    Stage { name: "kustomize", run: kustomize::files },
    Stage { name: "sample", run: sample::files },
    Stage { name: "reference", run: reference::files },
    Stage { name: "reasons", run: reasons::files },
    Stage { name: "promises", run: promises::files },
    Stage { name: "api-server", run: api_server::files },
    Stage { name: "selftest", run: selftest::files },
];

/// What the top of a file says of where it came from: one kind's table.
fn origin(kind: &Kind) -> String {
    format!("Generated from {} {MARK}.", kind.path)
}

/// What the top of a file that all tables feed says.
fn origin_of_all() -> String {
    format!("Generated from kinds/*.toml {MARK}.")
}
