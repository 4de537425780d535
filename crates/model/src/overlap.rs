//! Estimates how two paths overlap, by matching one against sample requests of the other.

use kinds::cloudflared::PathExpression;

use crate::path::{Matching, Path, PathKind, SPECIAL, matches_all};

impl Path {
    /// The text that matching requests start with, without a final slash.
    pub fn literal_start(&self) -> String {
        let start = match (self.kind, self.text.strip_prefix('^')) {
            (PathKind::Exact | PathKind::Prefix, _) => self.text.clone(),
            (_, None) if self.matching == Matching::Anywhere => String::new(),
            _ if has_alternatives(&self.text) => String::new(),
            (_, rest) => leading_literal(rest.unwrap_or(&self.text)),
        };
        start.trim_end_matches('/').to_owned()
    }

    /// Whether it matches a request with this path.
    pub fn matches(&self, request: &str) -> bool {
        let Some(expression) = self.expression() else { return true };
        PathExpression::parse(&expression).is_ok_and(|expression| expression.matches(request.as_bytes()))
    }

    /// Whether it matches the start of another path, or an arbitrary request below that.
    pub fn may_cover(&self, other: &Self) -> bool {
        let (start, expression) = (other.literal_start(), self.expression());
        let samples = [format!("{start}/sample"), start];
        match self.kind {
            _ if matches_all(expression.as_deref()) => true,
            PathKind::Exact => false,
            PathKind::Prefix => samples[0].starts_with(&format!("{}/", self.text)),
            PathKind::Expression => PathExpression::parse(&expression.unwrap_or_default())
                .map_or(true, |own| samples.iter().any(|sample| own.matches(sample.as_bytes()))),
        }
    }

    /// Whether it may take requests from another path without being a part of it.
    pub fn may_hide(&self, other: &Self) -> bool {
        let (own, its) = (self.literal_start(), other.literal_start());
        let are_expressions = [self.kind, other.kind] == [PathKind::Expression; 2];
        self.may_cover(other)
            || are_expressions && (own.starts_with(&its) || its.starts_with(&own)) && !other.may_cover(self)
    }
}

/// The start of an expression that matches itself. A dot counts, because users rarely escape the one in `/.well-known`.
fn leading_literal(expression: &str) -> String {
    let text = expression.replace(r"\.", ".");
    let (literal, rest) = text.split_at(text.find(|c| c != '.' && SPECIAL.contains(c)).unwrap_or(text.len()));
    let mut literal = literal.to_owned();
    if rest.starts_with(['*', '?', '{']) {
        literal.pop();
    }
    literal.trim_end_matches('.').to_owned()
}

/// Whether the expression has a `|` outside all groups and classes.
fn has_alternatives(expression: &str) -> bool {
    let (mut depth, mut is_in_class, mut characters) = (0, false, expression.chars());
    while let Some(c) = characters.next() {
        match c {
            '\\' => _ = characters.next(),
            '[' | ']' => is_in_class = c == '[',
            _ if is_in_class => {}
            '(' => depth += 1,
            ')' => depth -= 1,
            '|' if depth <= 0 => return true,
            _ => {}
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_expression_hides_the_paths_that_it_is_no_part_of() {
        for (public, protected, hides) in [
            ("^/(.+)", "/", true),
            ("^/(healthz|readyz)", "/", false),
            ("^/hooks/[0-9]+(/|$)", "/", false),
            ("^/api/v./[a-z]+/?.*", "^/api/v1/admin(/|$)", true),
            ("^/api/v[0-9]+/.*", "^/api/.*/admin", true),
            ("^/api/v[0-9]+(/|$)(.*)", "^/ui", false),
            ("^/admin/hook(/|$)(.*)", "^/admin(/|$)(.*)", false),
            ("^/admin(/|$)", "^/admin", true),
            ("^/admin$", "^/admin(/|$)", false),
        ] {
            let [one, other] = [public, protected].map(|text| Path::of_expression(Some(text)));
            assert_eq!(one.may_hide(&other), hides, "{public} {protected}");
        }
    }
}
