//! Tells whether a write of a tunnel's rules takes access away, and so goes before other work.

use std::collections::{BTreeMap, BTreeSet};

use model::dns::host::covering;
use serde_json::Value;

use super::rule::{Source, TunnelRule};
use crate::types::forwards;

/// Whose requests a rule passes on.
#[derive(PartialEq)]
enum Passes<'r> {
    Nobody,
    /// Those with a token that meets this check.
    Tokens(&'r Value),
    Everybody,
}

fn passes(rule: &TunnelRule) -> Passes<'_> {
    match rule.origin.as_ref().and_then(|origin| origin.get("access")) {
        _ if !forwards(&rule.service) => Passes::Nobody,
        Some(check) => Passes::Tokens(check),
        None => Passes::Everybody,
    }
}

fn place(rule: &TunnelRule) -> (Option<&str>, Option<&str>) {
    (rule.host.as_deref(), rule.path.as_deref())
}

/// Whether a path that `before` serves is removed, is closed or gets a login. Ending the 503 with which it has waited for that
/// login counts too. A new host does not, with or without a login.
pub(crate) fn closes(before: &[TunnelRule], after: &[TunnelRule]) -> bool {
    let old = BTreeMap::from_iter(before.iter().map(|rule| (place(rule), passes(rule))));
    let new = BTreeSet::from_iter(after.iter().filter(|rule| rule.route().is_some()).map(place));
    let forwarding = || before.iter().filter(|rule| forwards(&rule.service));
    // A rule that is kept may be another cluster's, which `after` does not have.
    let is_removed = |rule: &TunnelRule| {
        matches!(rule.source, Source::Declared(_) | Source::Last(Some(_))) && !new.contains(&place(rule))
    };
    let served = BTreeSet::from_iter(forwarding().map(|rule| rule.host.as_deref().unwrap_or_default()));
    let is_narrowed = |rule: &TunnelRule| match (old.get(&place(rule)), passes(rule), &rule.host) {
        (_, Passes::Everybody, _) => false,
        (Some(old), new, _) => *old != new,
        (None, _, Some(host)) => served.contains("") || covering(host).any(|name| served.contains(&*name)),
        (None, _, None) => !served.is_empty(),
    };
    forwarding().any(is_removed) || after.iter().filter(|rule| rule.route().is_some()).any(is_narrowed)
}
