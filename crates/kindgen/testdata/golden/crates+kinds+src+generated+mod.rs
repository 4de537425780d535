// Generated from kinds/*.toml (sha256 360e5f4bacae3dfbd0f9764cd18bb03e6e852a11ad5f37e55bc149c4c9cede7b) by kindgen, do not edit.
//! The metadata and CRD of every kind.

pub(crate) mod red_widget;
pub(crate) mod shelf;

use crate::Kind;

/// The metadata of all kinds, parents first.
pub static KINDS: &[&Kind] = &[&shelf::KIND, &red_widget::KIND];

/// The CRDs as JSON, in the same order as `KINDS`.
pub static CRDS: &[&str] = &[include_str!("crds/shelves.json"), include_str!("crds/redwidgets.json")];
