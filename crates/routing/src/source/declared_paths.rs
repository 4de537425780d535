//! Defines the requests that a route's spec asks for, whether or not kflare can serve them.

use std::collections::BTreeMap;

use kinds::Key;
use model::path::{Path, PathKind, matches_all};

/// The paths of a route by host. A host has none if its rule has no paths, or only redirects to HTTPS.
pub(crate) type DeclaredPaths<'r> = BTreeMap<&'r str, Vec<DeclaredPath>>;

/// A path of a route, with the backends that its rule names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeclaredPath {
    /// As the manifest writes it.
    pub text: String,
    /// The text that its requests start with.
    pub start: String,
    pub kind: PathKind,
    pub services: Vec<(Key, Port)>,
}

/// The port of a Service, as a rule names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Port {
    Number(u64),
    Name(String),
}

impl DeclaredPath {
    pub fn new(text: &str, kind: PathKind, services: Vec<(Key, Port)>) -> Self {
        let is_root = kind == PathKind::Expression && matches_all(Some(text));
        let path = if is_root { Path::new(PathKind::Prefix, "/") } else { Path::new(kind, text) };
        let start = format!("/{}", path.literal_start().trim_start_matches('/'));
        Self { text: text.to_owned(), start, kind: path.kind, services }
    }

    /// Whether it matches the path of a request. An expression is taken to match all that starts as it does.
    pub fn covers(&self, path: &str) -> bool {
        let rest = path.strip_prefix(self.start.trim_end_matches('/'));
        match self.kind {
            PathKind::Exact => path == self.start,
            PathKind::Prefix | PathKind::Expression => {
                rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
            }
        }
    }

    /// Whether both match the same requests.
    pub fn is_same_path(&self, other: &Self) -> bool {
        match (self.kind, other.kind) {
            (PathKind::Expression, PathKind::Expression) => {
                self.text.trim_start_matches('^') == other.text.trim_start_matches('^')
            }
            (own, others) => own == others && self.start == other.start,
        }
    }
}
