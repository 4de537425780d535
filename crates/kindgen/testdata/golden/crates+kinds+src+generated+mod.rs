// Generated from kinds/*.toml (sha256 cf11f009f3b55597dd3027f8e8d819d71322e85502633d2b02445780426c26ff) by kindgen, do not edit.
//! The metadata and CRD of every kind.

pub(crate) mod red_widget;
pub(crate) mod shelf;

use crate::Kind;

/// The metadata of all kinds, parents first.
pub static KINDS: &[&Kind] = &[&shelf::KIND, &red_widget::KIND];

/// The CRDs as JSON, in the same order as `KINDS`.
pub static CRDS: &[&str] = &[include_str!("crds/shelves.json"), include_str!("crds/redwidgets.json")];
