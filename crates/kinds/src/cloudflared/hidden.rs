//! Finds the tunnel rules that no request can reach, because cloudflared uses the first rule that matches.
//!
//! It reports only what is certain. Of two unusual path expressions, one may hide the other unnoticed.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use serde_json::Value;

use super::expression::PathExpression;
use crate::hooks::domain_name;
use crate::json::text;
use crate::limits::HIDING_RULES_MAX;

/// The characters that have a meaning in a regular expression.
const SPECIAL: &str = r"\.+*?()|[]{}^$";

/// Ends an expression for a path and everything below it.
const SEGMENT_END: &str = "(/|$)";

/// A rule whose requests all match an earlier one. Each is named with its position, hostname and path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HiddenRule {
    /// The rule that never matches.
    pub rule: String,
    /// The first rule that hides it.
    pub earlier: String,
}

/// The `path` of a rule.
struct Path<'r> {
    expression: &'r str,
    /// Whether it matches only at the start of a path.
    is_anchored: bool,
    /// The text that every match starts with.
    literal: String,
    /// Whether it matches only the path that is `literal`.
    is_exact: bool,
    compiled: OnceCell<Option<PathExpression>>,
    open_ended: OnceCell<Option<PathExpression>>,
}

impl<'r> Path<'r> {
    fn read(expression: &'r str) -> Self {
        let is_anchored = expression.starts_with('^');
        let (mut literal, rest) = leading_literal(expression.strip_prefix('^').unwrap_or(expression));
        if has_alternatives(rest) {
            literal.clear();
        }
        let is_exact = is_anchored && rest == "$";
        Self {
            expression,
            is_anchored,
            literal,
            is_exact,
            compiled: OnceCell::new(),
            open_ended: OnceCell::new(),
        }
    }

    /// Returns an expression for some or all of its matches, which no text after a match can undo.
    fn open_ended(&self) -> Option<&PathExpression> {
        let compile = || {
            let open =
                self.expression.strip_suffix(".*$").unwrap_or(self.expression).replace(SEGMENT_END, "/");
            let looks_ahead = ["$", r"\z", r"\b", r"\B"].iter().any(|assertion| open.contains(assertion));
            if looks_ahead { None } else { PathExpression::parse(&open).ok() }
        };
        self.open_ended.get_or_init(compile).as_ref()
    }

    /// Whether it matches every path that `later` matches.
    fn covers(&self, later: &Self) -> bool {
        if self.expression.is_empty() || self.expression == later.expression {
            return true;
        }
        // This saves compiling the expressions of unrelated rules.
        if self.literal.len() > 1 && !later.literal.contains(&self.literal) {
            return false;
        }
        if later.is_exact {
            let compiled = self.compiled.get_or_init(|| PathExpression::parse(self.expression).ok());
            return compiled.as_ref().is_some_and(|compiled| compiled.matches(later.literal.as_bytes()));
        }
        let is_comparable =
            later.is_anchored || !(self.expression.contains('^') || self.expression.contains(r"\A"));
        // Every path starts with a slash.
        self.open_ended()
            .is_some_and(|open| open.matches(b"/") || is_comparable && open.matches(later.literal.as_bytes()))
    }
}

/// Splits an expression after the plain text that it starts with.
fn leading_literal(expression: &str) -> (String, &str) {
    let (mut literal, mut rest) = (String::new(), expression);
    loop {
        let mut characters = rest.chars();
        let next = match characters.next() {
            Some('\\') => characters.next().filter(char::is_ascii_punctuation),
            next => next.filter(|character| !SPECIAL.contains(*character)),
        };
        match next {
            // A quantifier makes the character optional.
            Some(character) if !characters.as_str().starts_with(['*', '?', '{']) => literal.push(character),
            _ => return (literal, rest),
        }
        rest = characters.as_str();
    }
}

/// Whether an expression may have a `|` outside all groups.
fn has_alternatives(expression: &str) -> bool {
    // A class or an escape can hide a parenthesis.
    let is_plain = !expression.contains(['[', '\\']);
    let mut depth = 0;
    expression.chars().any(|character| {
        depth += i32::from(character == '(') - i32::from(character == ')');
        character == '|' && (depth == 0 || !is_plain)
    })
}

/// Returns the hostnames of the rules that match every request for `host`, which may be a wildcard.
fn covering_hosts(host: &str) -> Vec<String> {
    let wildcards = host.match_indices('.').map(|(dot, _)| format!("*{}", &host[dot..]));
    wildcards.chain([host.to_owned(), "*".to_owned()]).collect()
}

/// Returns the hidden ones among rules that are given in order, each with its position in the list `ingress`. A final
/// catch-all is required, and so never reported.
pub fn hidden_rules<'r>(rules: impl IntoIterator<Item = (usize, &'r Value)>) -> Vec<HiddenRule> {
    let mut by_host: BTreeMap<String, Vec<(usize, Path<'_>)>> = BTreeMap::new();
    let mut hidden = Vec::new();
    let title = |index: usize, host: &str, path: &Path<'_>| match path.expression {
        "" => format!("ingress[{index}] ({host})"),
        expression => format!("ingress[{index}] ({host}, path {expression:?})"),
    };
    for (index, rule) in rules {
        let host = match text(rule, "hostname") {
            "" => "*".to_owned(),
            written => domain_name::canonical(written),
        };
        let path = Path::read(text(rule, "path"));
        if host == "*" && path.expression.is_empty() {
            break;
        }
        let hiding = covering_hosts(&host).into_iter().filter_map(|pattern| {
            let (index, earlier) =
                by_host.get(&pattern)?.iter().find(|(_, earlier)| earlier.covers(&path))?;
            Some((*index, title(*index, &pattern, earlier)))
        });
        if let Some((_, earlier)) = hiding.min() {
            hidden.push(HiddenRule { rule: title(index, &host, &path), earlier });
            continue;
        }
        let same_host = by_host.entry(host).or_default();
        if same_host.len() < HIDING_RULES_MAX {
            same_host.push((index, path));
        }
    }
    hidden
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn hides(earlier: [&str; 2], later: [&str; 2]) -> bool {
        let rules = [earlier, later].map(|[hostname, path]| json!({ "hostname": hostname, "path": path }));
        !hidden_rules(rules.iter().enumerate()).is_empty()
    }

    #[test]
    fn a_host_is_hidden_by_itself_and_by_a_wildcard_above_it() {
        for (earlier, later, expected) in [
            ("*.example.com", "media.example.com", true),
            ("*.example.com", "a.b.example.com", true),
            ("*.example.com", "*.b.example.com", true),
            ("A.example.com.", "a.example.com", true),
            ("*.example.com", "example.com", false),
            ("*.example.com", "badexample.com", false),
            ("a.example.com", "*.example.com", false),
            ("*.b.example.com", "*.example.com", false),
        ] {
            assert_eq!(hides([earlier, ""], [later, ""]), expected, "{earlier} {later}");
        }
        assert!(hides(["", "^/admin"], ["a.example.com", "^/admin/users"]));
        assert!(!hides(["", "/"], ["", ""]));
    }

    #[test]
    fn a_path_is_hidden_only_if_all_its_requests_match_the_earlier_one() {
        for (earlier, later, expected) in [
            ("", "/admin", true),
            ("/", "", true),
            ("^/.*$", r"\.php$", true),
            ("/*", "/admin", true),
            ("/api", "/api/admin", true),
            ("^/api", "^/api/(a|b)", true),
            ("^/api(/|$)", "^/api/admin(/|$)", true),
            ("^/api(/|$)", "^/api$", true),
            (r"\.php$", r"^/admin\.php$", true),
            ("^/(api|admin)", "^/admin/users", true),
            ("/admin", "", false),
            ("^/$", "^/admin", false),
            ("^/api(/|$)", "^/api", false),
            ("^/api$", "^/api(/|$)", false),
            ("^/api", "/api/admin", false),
            ("^/api", "^/api/a|^/b", false),
            ("^/apis", "^/apis?", false),
            ("^/api", "(?i)^/api", false),
            ("^/api/admin", "^/api", false),
        ] {
            assert_eq!(
                hides(["a.example.com", earlier], ["a.example.com", later]),
                expected,
                "{earlier} {later}"
            );
        }
    }
}
