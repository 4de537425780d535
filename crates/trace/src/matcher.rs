//! Finds the first of a host's rules that matches a path, without trying each of them.

use std::collections::BTreeMap;

use kinds::cloudflared::PathExpression;
use model::path::{Path, PathKind, matches_all};

/// The paths of some rules, each with the position of its first rule.
#[derive(Debug, Default)]
pub(super) struct Matcher {
    exact: BTreeMap<String, usize>,
    prefixes: BTreeMap<String, usize>,
    /// The expressions that users have written, in their order.
    expressions: Vec<(usize, PathExpression)>,
    every_path: Option<usize>,
}

impl Matcher {
    /// Takes the position and the `path` of each rule, in their order.
    pub(super) fn new<'e>(rules: impl Iterator<Item = (usize, Option<&'e str>)>) -> Self {
        let mut matcher = Self::default();
        for (position, expression) in rules {
            let Some(expression) = expression.filter(|expression| !matches_all(Some(expression))) else {
                matcher.every_path = Some(position);
                break;
            };
            let path = Path::of_expression(Some(expression));
            let is_literal = path.expression().as_deref() == Some(expression);
            match path.kind {
                PathKind::Exact if is_literal => _ = matcher.exact.entry(path.text).or_insert(position),
                PathKind::Prefix if is_literal => _ = matcher.prefixes.entry(path.text).or_insert(position),
                _ => matcher
                    .expressions
                    .extend(PathExpression::parse(expression).map(|parsed| (position, parsed))),
            }
        }
        matcher
    }

    /// Returns the position of the first rule that matches.
    pub(super) fn first(&self, path: &str) -> Option<usize> {
        let parents = path.match_indices('/').map(|(slash, _)| &path[..slash]).chain([path]);
        let prefixes = parents.filter_map(|parent| self.prefixes.get(parent));
        let literal = prefixes.chain(self.exact.get(path)).chain(&self.every_path).min().copied();
        let mut earlier =
            self.expressions.iter().take_while(|(position, _)| literal.is_none_or(|first| *position < first));
        earlier
            .find(|(_, expression)| expression.matches(path.as_bytes()))
            .map(|(position, _)| *position)
            .or(literal)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_finds_the_rule_that_trying_each_expression_finds() {
        let expressions = [
            "^/a/b$",
            r"^/a\.b(/|$)",
            "^/a/(/|$)",
            "b$",
            "^/a(/|$)",
            "^/a/b(/|$)",
            "^/$",
            "^(/|$)",
            "/",
            "^/z$",
        ];
        let paths =
            ["/", "/a", "/a/", "/a//", "/ab", "/a/b", "/a/b/", "/a/c", "/a.b/c", "/axb/c", "/z", "//"];
        for skipped in 0..expressions.len() {
            let rules = Vec::from_iter(expressions.into_iter().enumerate().skip(skipped));
            let matcher =
                Matcher::new(rules.iter().map(|(position, expression)| (*position, Some(*expression))));
            for path in paths {
                let tried = rules
                    .iter()
                    .find(|(_, rule)| PathExpression::parse(rule).unwrap().matches(path.as_bytes()));
                assert_eq!(
                    matcher.first(path),
                    tried.map(|(position, _)| *position),
                    "{path} from {skipped}"
                );
            }
        }
    }
}
