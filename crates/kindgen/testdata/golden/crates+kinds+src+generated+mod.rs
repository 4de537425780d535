// Generated from kinds/*.toml by kindgen, do not edit.
//! The metadata and CRD of every kind.

pub(crate) mod red_widget;
pub(crate) mod shelf;

use crate::Kind;

/// The metadata of all kinds, parents first.
pub static KINDS: &[&Kind] = &[&shelf::KIND, &red_widget::KIND];

/// The CRDs as JSON, in the same order as `KINDS`.
pub static CRDS: &[&str] = &[include_str!("crds/shelves.json"), include_str!("crds/redwidgets.json")];
