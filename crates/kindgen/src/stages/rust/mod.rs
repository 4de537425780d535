//! Generates the Rust code in `crates/kinds/src/generated`: one module per kind with its metadata, and a module that
//! lists all kinds.

mod code;
mod form;
mod row;

use std::fmt::Write as _;

use super::{File, origin, origin_of_all};
use crate::project::{Kind, Project};

const HOME: &str = "crates/kinds/src/generated";

pub(super) fn files(project: &Project) -> Vec<File> {
    let mut files: Vec<File> = project.kinds.iter().map(module).collect();
    files.push(File { path: format!("{HOME}/mod.rs"), text: list(project) });
    files
}

fn module(kind: &Kind) -> File {
    let mut text = format!("// {}\n", origin(kind));
    let _ = writeln!(text, "//! The metadata of {}.\n", kind.table.kind);
    text.push_str("use crate::Reason;\nuse crate::table::*;\n\n");
    text.push_str(&row::of(kind));
    File { path: format!("{HOME}/{}.rs", kind.stem), text }
}

fn list(project: &Project) -> String {
    let mut text = format!("// {}\n", origin_of_all());
    text.push_str("//! The metadata and CRD of every kind.\n\n");
    let mut stems: Vec<&str> = project.kinds.iter().map(|kind| kind.stem.as_str()).collect();
    stems.sort_unstable();
    for stem in stems {
        let _ = writeln!(text, "pub(crate) mod {stem};");
    }
    text.push_str("\nuse crate::Kind;\n\n/// The metadata of all kinds, parents first.\n");
    let rows = project.kinds.iter().map(|kind| code::Code::atom(format!("&{}::KIND", kind.stem))).collect();
    let rows = code::Code::Slice(rows);
    let _ = writeln!(text, "{};", rows.after("pub static KINDS: &[&Kind] = ", 0));
    text.push_str("\n/// The CRDs as JSON, in the same order as `KINDS`.\n");
    let path = |kind: &Kind| code::Code::atom(format!("include_str!(\"crds/{}.json\")", kind.table.plural));
    let crds = code::Code::Slice(project.kinds.iter().map(path).collect());
    let _ = writeln!(text, "{};", crds.after("pub static CRDS: &[&str] = ", 0));
    text
}
