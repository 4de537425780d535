//! Chooses the requests to follow for a host: one for each path that a rule, application or Worker route treats differently.

use kinds::cloudflared::PathExpression;

use super::facts::{Facts, Rule};
use super::services::Backend;
use crate::routing::index::TunnelSource;
use crate::routing::model::{Path, PathKind, matches_all};

/// Requests that take the same way.
pub(super) struct Probe<'f> {
    pub(super) label: String,
    /// The text that their paths start with.
    pub(super) start: String,
    pub(super) is_exact: bool,
    /// The tunnel rule that serves them.
    pub(super) rule: Option<&'f Rule>,
}

impl<'f> Probe<'f> {
    pub(super) fn of_path(label: &str, is_exact: bool, rules: &[&'f Rule]) -> Self {
        let label = if ["", "/*"].contains(&label) { "/" } else { label };
        let start = label.trim_end_matches('*').to_owned();
        let rule = rules.iter().copied().find(|rule| matches(rule.path.as_deref(), &start));
        Self { label: label.to_owned(), start, is_exact, rule: rule.filter(|rule| serves(rule)) }
    }

    pub(super) fn of_rule(rule: &'f Rule) -> Self {
        let expression = rule.path.as_deref().filter(|path| !matches_all(Some(path)));
        let path = Path::of_expression(expression.or(Some("/")));
        let mut start = path.literal_start();
        if start.is_empty() {
            start.push('/');
        }
        // `^/admin` also matches `/admins`, which an application for `/admin` does not cover.
        let rest = path.text.split_once(&start).map_or("", |(_, rest)| rest);
        let starts_with = |prefixes: &[&str]| prefixes.iter().any(|prefix| rest.starts_with(prefix));
        let ends_segment = starts_with(&["/", "(/|$)"]) && !starts_with(&["/?", "/*"]);
        if path.kind == PathKind::Expression && !ends_segment && !rule.is_protected {
            start.push('~');
        }
        let suffix = match path.kind {
            PathKind::Exact => " (exact)",
            PathKind::Expression => " (regex)",
            PathKind::Prefix => "",
        };
        Self { label: path.text + suffix, start, is_exact: path.kind == PathKind::Exact, rule: Some(rule) }
    }
}

/// Whether the path of a rule matches that of a request.
pub(super) fn matches(expression: Option<&str>, path: &str) -> bool {
    match expression {
        Some(expression) if !matches_all(Some(expression)) => {
            PathExpression::parse(expression).is_ok_and(|expression| expression.matches(path.as_bytes()))
        }
        _ => true,
    }
}

/// Whether a rule does more than reject requests that no route matches.
pub(super) fn serves(rule: &Rule) -> bool {
    rule.route.is_some() && rule.backend != Backend::NotFound
}

/// The rules of a tunnel that requests for a host can reach, in the order of cloudflared.
pub(super) fn rules<'f>(facts: &'f Facts, host: &str, tunnel: &TunnelSource) -> Vec<&'f Rule> {
    let all = facts.matching(host).flat_map(|named| &named.rules);
    let mut rules = Vec::from_iter(all.filter(|rule| rule.tunnel == *tunnel));
    rules.sort_by_key(|rule| rule.position);
    let last = rules.iter().position(|rule| matches_all(rule.path.as_deref()));
    rules.truncate(last.map_or(rules.len(), |position| position + 1));
    rules
}

/// One probe for each rule and each of the `others`. `/` stands for the remaining paths, if they may be served.
pub(super) fn all<'f, 'p>(
    rules: &[&'f Rule],
    others: impl Iterator<Item = (&'p str, bool)>,
) -> Vec<Probe<'f>> {
    let mut probes =
        Vec::from_iter(rules.iter().filter(|rule| serves(rule)).map(|rule| Probe::of_rule(rule)));
    probes.extend(others.map(|(path, is_exact)| Probe::of_path(path, is_exact, rules)));
    let has_root = probes.iter().any(|probe| probe.label == "/" && !probe.is_exact);
    if probes.is_empty() || !has_root && rules.last().is_none_or(|rule| rule.backend != Backend::NotFound) {
        probes.push(Probe::of_path("/", false, rules));
    }
    probes.sort_by(|a, b| (&a.label, a.is_exact).cmp(&(&b.label, b.is_exact)));
    probes.dedup_by(|a, b| (&a.label, a.is_exact) == (&b.label, b.is_exact));
    probes
}
