//! Follows the CNAME records of the cluster, because hosts often reach a tunnel through one alias.

use std::collections::{BTreeMap, BTreeSet};

/// Ends a loop of records. Real chains have one or two aliases.
const ALIASES_MAX: usize = 8;

#[derive(Default)]
pub(super) struct Aliases {
    /// The target of each host's CNAME.
    targets: BTreeMap<String, String>,
    /// The names that a CNAME points at.
    used: BTreeSet<String>,
}

impl Aliases {
    pub(super) fn new(targets: BTreeMap<String, String>) -> Self {
        Self { used: targets.values().cloned().collect(), targets }
    }

    /// Returns the name at the end of the CNAMEs that start at this one.
    pub(super) fn last<'a>(&'a self, name: &'a str) -> &'a str {
        let chain = std::iter::successors(Some(name), |name| self.targets.get(*name).map(String::as_str));
        chain.take(ALIASES_MAX).last().unwrap_or(name)
    }

    /// Whether another host points at this one.
    pub(super) fn is_alias(&self, host: &str) -> bool {
        self.used.contains(host)
    }
}
