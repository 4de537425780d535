//! Chooses the requests to follow for a host: one for each path that a rule, application or Worker route treats differently.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use model::path::{Path, PathKind, matches_all};
use routing::index::TunnelSource;

use crate::facts::Facts;
use crate::link::Link;
use crate::matcher::Matcher;
use crate::rule::TracedRule;
use crate::services::Backend;

/// A path that stands for all requests that are treated alike.
pub(super) struct Request<'f> {
    pub(super) label: String,
    /// The text that their paths start with.
    pub(super) start: String,
    pub(super) is_exact: bool,
    /// The expression of their rule, if `start` may not be a path that it matches.
    pub(super) expression: Option<&'f str>,
    /// The tunnel rule that serves them.
    pub(super) rule: Option<&'f TracedRule>,
}

impl<'f> Request<'f> {
    pub(super) fn of_path(label: &str, is_exact: bool, rules: &DeclaredRules<'f>) -> Self {
        let label = if ["", "/*"].contains(&label) { "/" } else { label };
        let start = label.trim_end_matches('*').to_owned();
        let rule = rules.first(&start).filter(|rule| rule.serves());
        Self { label: label.to_owned(), start, is_exact, expression: None, rule }
    }

    pub(super) fn of_rule(rule: &'f TracedRule) -> Self {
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
        if path.kind == PathKind::Expression
            && !ends_segment
            && !rule.is_protected
            && !path.is_for_spellings()
        {
            start.push('~');
        }
        let (suffix, expression) = match path.kind {
            // Its start lacks the final slash.
            PathKind::Exact if path.text != start && !path.is_for_spellings() => (" (exact)", expression),
            PathKind::Exact => (" (exact)", None),
            // The expression is kflare's own.
            PathKind::Expression if matches!(rule.backend, Backend::Closed(_)) || path.is_for_spellings() => {
                ("", None)
            }
            PathKind::Expression => (" (regex)", expression),
            PathKind::Prefix => ("", None),
        };
        let is_exact = path.kind == PathKind::Exact;
        Self { label: path.text + suffix, start, is_exact, expression, rule: Some(rule) }
    }
}

/// The declared rules of a tunnel that the requests for a host can reach. What all requests share is computed once.
#[derive(Default)]
pub(super) struct DeclaredRules<'f> {
    /// In the order of cloudflared.
    pub(super) all: Vec<&'f TracedRule>,
    /// The link for the requests that none of them serves.
    pub(super) no_route: OnceCell<Link>,
    matcher: OnceCell<Matcher>,
    audiences: OnceCell<BTreeSet<&'f str>>,
}

impl<'f> DeclaredRules<'f> {
    pub(super) fn of(facts: &'f Facts, host: &str, tunnel: &TunnelSource) -> Self {
        let of_host = facts.matching(host).flat_map(|named| &named.rules);
        let mut all = Vec::from_iter(of_host.filter(|rule| rule.tunnel == *tunnel));
        all.sort_by_key(|rule| rule.position);
        let last = all.iter().position(|rule| matches_all(rule.path.as_deref()));
        all.truncate(last.map_or(all.len(), |position| position + 1));
        Self { all, ..Self::default() }
    }

    pub(super) fn first(&self, path: &str) -> Option<&'f TracedRule> {
        let paths = self.all.iter().map(|rule| rule.path.as_deref());
        Some(self.all[self.matcher.get_or_init(|| Matcher::new(paths.enumerate())).first(path)?])
    }

    /// Whether one of them has this address, but spells it otherwise, as with a final slash or a capital letter.
    pub(super) fn spell_otherwise(&self, address: &str) -> bool {
        let has_address = |rule: &TracedRule| {
            Path::of_expression(rule.path.as_deref())
                .address()
                .is_some_and(|own| own.eq_ignore_ascii_case(address))
        };
        !address.is_empty()
            && !self.first(address).is_some_and(has_address)
            && self.all.iter().any(|rule| has_address(rule))
    }

    /// Whether one of them requires the token of the application with this audience.
    pub(super) fn require_token(&self, audience: &str) -> bool {
        let all = self.all.iter().filter_map(|rule| rule.audiences.as_ref()).flatten();
        self.audiences.get_or_init(|| all.map(String::as_str).collect()).contains(audience)
    }

    /// One request for each rule and each of the `others`. `/` stands for the remaining paths, if they may be served.
    pub(super) fn requests<'p>(&self, others: impl Iterator<Item = (&'p str, bool)>) -> Vec<Request<'f>> {
        // The rule for a path's other spellings counts only if the path has no rule of its own.
        let is_secondary = |rule: &TracedRule| {
            let path = Path::of_expression(rule.path.as_deref());
            path.is_for_spellings()
                && self.first(&path.text).is_some_and(|first| first.position != rule.position)
        };
        let serving = self.all.iter().filter(|rule| rule.serves() && !is_secondary(rule));
        let mut requests = Vec::from_iter(serving.map(|rule| Request::of_rule(rule)));
        requests.extend(others.map(|(path, is_exact)| Request::of_path(path, is_exact, self)));
        let has_root = requests.iter().any(|request| request.label == "/" && !request.is_exact);
        if requests.is_empty()
            || !has_root && self.all.last().is_none_or(|rule| rule.backend != Backend::NotFound)
        {
            requests.push(Request::of_path("/", false, self));
        }
        requests.sort_by(|a, b| (&a.label, a.is_exact).cmp(&(&b.label, b.is_exact)));
        requests.dedup_by(|a, b| (&a.label, a.is_exact) == (&b.label, b.is_exact));
        requests
    }
}
