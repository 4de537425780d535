//! Converts paths to the regular expressions that cloudflared matches requests against.
//!
//! cloudflared searches for the expression anywhere in the request path, so every path is anchored at the start, and
//! `Exact` and `Prefix` paths are escaped. An expression that matches every path, such as `/`, is sent unchanged.

use kinds::cloudflared::PathExpression;

use crate::limits::LOGIN_PATH_BYTES_MAX;

/// Checks whether cloudflared accepts a regular expression. The error describes the problem.
pub type Compiles<'a> = &'a dyn Fn(&str) -> Result<(), String>;

/// The [`Compiles`] of the real cloudflared.
pub fn compiles(expression: &str) -> Result<(), String> {
    PathExpression::parse(expression).map(drop).map_err(|error| error.to_string())
}

/// The type of a path. Rules with equal paths are sorted in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathKind {
    /// Matches the path exactly and case-sensitively.
    Exact,
    /// Matches the path and everything below it, segment by segment.
    Prefix,
    /// A regular expression.
    Expression,
}

/// The way in which a regular expression is matched against the request path.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Matching {
    /// It matches at the start of the path.
    #[default]
    Start,
    /// It matches at the start of the path in upper or lower case, as in ingress-nginx.
    StartIgnoringCase,
    /// It matches anywhere in the path, as in STRRL's ingress controller.
    Anywhere,
    /// It matches the whole path, as in Gateway API.
    Whole,
    /// It is literal, and matches in each spelling that an origin may take for it. Unless its path is exact, that includes all below it.
    AnySpelling,
}

/// A declared path. A prefix other than `/` is stored without its trailing slash, which does not affect matching.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Path {
    /// The path type.
    pub kind: PathKind,
    /// The literal path or the regular expression.
    pub text: String,
    /// Applies only to a regular expression, and to the other spellings of an exact path.
    pub matching: Matching,
}

/// Expressions that are known to match every path.
const MATCH_ALL: &[&str] =
    &["", "/", "/*", "/.*", ".*", "^", "^/", "^/.*", "^.*", "/(.*)", "/?(.*)", "/()(.*)"];
/// The flag that makes an expression case-insensitive.
const IGNORE_CASE: &str = "(?i)";
/// What an origin may take for the slash before a segment. Java's servers drop what follows a `;`, and then an empty or `.` segment.
const ANY_SLASH: &str = r"(/?\.?;[^/]*)*[/\\]";
/// What an origin may take for the end of an exact path.
const ANY_EXACT_END: &str = r"([;\\]|$)";
/// What an origin may take for the end of a segment.
const ANY_END: &str = r"([/;\\]|$)";
/// The characters that must be escaped in a regular expression.
pub const SPECIAL: &str = r"\.+*?()|[]{}^$";

impl Path {
    /// Returns the position and expression of a rule that covers all that an invalid expression may have meant:
    /// everything that starts with its leading literal text. It follows longer paths and precedes the others.
    pub fn covering_invalid(text: &str, matching: Matching, compiles: Compiles<'_>) -> (Self, String) {
        let (literal, rest) = text.split_at(text.find(|c| SPECIAL.contains(c)).unwrap_or(text.len()));
        let mut literal = decoded(literal, "");
        if rest.starts_with(['*', '?', '{']) {
            // The quantifier makes the last character optional.
            literal.pop();
        }
        let expression = Self::regex(&format!("{}.*", escaped(&literal)), matching).expression();
        match expression
            .filter(|one| literal.len() > 1 && !may_have_alternatives(text) && compiles(one).is_ok())
        {
            Some(expression) => (Self::new(PathKind::Exact, &literal), expression),
            None => (Self::new(PathKind::Exact, "/"), "^/.+".to_owned()),
        }
    }

    pub fn regex(text: &str, matching: Matching) -> Self {
        Self { kind: PathKind::Expression, text: text.to_owned(), matching }
    }

    /// Creates a path, dropping the trailing slash of a prefix.
    #[must_use]
    pub fn new(kind: PathKind, text: &str) -> Self {
        let text = match text.strip_suffix('/') {
            Some(shorter) if kind == PathKind::Prefix && !shorter.is_empty() => shorter,
            _ => text,
        };
        Self { kind, text: text.to_owned(), matching: Matching::Start }
    }

    /// The regular expression for the tunnel rule's `path`. `None` matches every path.
    #[must_use]
    pub fn expression(&self) -> Option<String> {
        let text = self.text.as_str();
        match self.kind {
            PathKind::Expression if text.is_empty() && self.matching != Matching::Whole => None,
            PathKind::Expression => Some(match self.matching {
                // The path is decoded, so `.` must also match the line break that `%0A` becomes.
                Matching::Whole => format!("^(?s:{text})$"),
                Matching::AnySpelling => any_spelling(text, ANY_END),
                _ if matches_all(Some(text)) => text.to_owned(),
                Matching::Anywhere => text.to_owned(),
                Matching::Start => anchored(text),
                Matching::StartIgnoringCase => format!("{IGNORE_CASE}{}", anchored(text)),
            }),
            PathKind::Prefix if text == "/" => Some("/".to_owned()),
            PathKind::Prefix => Some(format!("^{}(/|$)", escaped(text))),
            PathKind::Exact if self.is_for_spellings() => Some(any_spelling(text, ANY_EXACT_END)),
            PathKind::Exact => Some(format!("^{}$", escaped(text))),
        }
    }

    /// The path by which an Access application can cover it, which is empty for `/`. A pattern has none, nor has an exact `/`.
    pub fn address(&self) -> Option<&str> {
        if matches_all(self.expression().as_deref()) {
            return Some("");
        }
        let text =
            if self.kind == PathKind::Expression { self.text.trim_start_matches('^') } else { &self.text };
        let text = text.trim_end_matches('/');
        let is_plain = |segment: &str| {
            !["", ".", ".."].contains(&segment)
                && segment.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._~@:".contains(&byte))
        };
        (text.len() <= LOGIN_PATH_BYTES_MAX && text.strip_prefix('/')?.split('/').all(is_plain))
            .then_some(text)
    }

    /// Whether it only takes the other spellings of a protected path.
    #[must_use]
    pub fn is_for_spellings(&self) -> bool {
        self.matching == Matching::AnySpelling
    }

    /// Whether it is the regular expression of an HTTPRoute.
    pub fn is_whole_expression(&self) -> bool {
        self.matching == Matching::Whole
    }

    /// The text that the path is sorted by. Charts for ingress-nginx write `/` as `/?(.*)`, which would otherwise hide
    /// every shorter path.
    pub fn sort_text(&self) -> &str {
        let is_root = (self.kind == PathKind::Expression || self.matching == Matching::StartIgnoringCase)
            && !self.text.is_empty()
            && matches_all(Some(&self.text));
        if is_root { "/" } else { &self.text }
    }

    /// The inverse of [`Self::expression`], used to sort a live rule whose route is not available. An expression that
    /// kflare did not generate, such as a path from STRRL's ingress controller, is treated as a regular expression.
    #[must_use]
    pub fn of_expression(expression: Option<&str>) -> Self {
        let Some(expression) = expression else { return Self::new(PathKind::Expression, "") };
        if expression == "/" {
            return Self::new(PathKind::Prefix, "/");
        }
        if let Some(text) = expression.strip_prefix("^(?s:").and_then(|text| text.strip_suffix(")$")) {
            return Self::regex(text, Matching::Whole);
        }
        let literal = expression.strip_prefix('^');
        if let Some(text) = literal.and_then(|text| text.strip_suffix("(/|$)")).and_then(plain) {
            return Self::new(PathKind::Prefix, &text);
        }
        if let Some(text) = literal.and_then(|text| text.strip_suffix('$')).and_then(plain) {
            return Self::new(PathKind::Exact, &text);
        }
        for (kind, end) in [(PathKind::Expression, ANY_END), (PathKind::Exact, ANY_EXACT_END)] {
            let text = expression
                .strip_prefix(IGNORE_CASE)
                .and_then(|rest| rest.strip_prefix('^')?.strip_suffix(end));
            if let Some(text) = text.and_then(|text| plain(&text.replace(ANY_SLASH, "/"))) {
                return Self { kind, text, matching: Matching::AnySpelling };
            }
        }
        let (rest, matching) = match expression.strip_prefix(IGNORE_CASE) {
            Some(rest) => (rest, Matching::StartIgnoringCase),
            None => (expression, Matching::Start),
        };
        let grouped = rest.strip_prefix("^(?:").and_then(|text| text.strip_suffix(')'));
        let mut paths =
            grouped.into_iter().chain(rest.strip_prefix('^')).map(|text| Self::regex(text, matching));
        paths
            .find(|path| path.expression().as_deref() == Some(expression))
            .unwrap_or_else(|| Self::regex(expression, Matching::Anywhere))
    }
}

/// Whether the expression matches every path. May return a false negative for an unusual expression.
pub fn matches_all(expression: Option<&str>) -> bool {
    expression.is_none_or(|expression| MATCH_ALL.contains(&expression))
}

/// Whether every path that matches `inner` also matches `outer`. May return a false negative for user-written
/// expressions.
pub fn covers(outer: Option<&str>, inner: Option<&str>) -> bool {
    let (wide, narrow) = (Path::of_expression(outer), Path::of_expression(inner));
    let is_below =
        narrow.text.strip_prefix(&wide.text).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    matches_all(outer) || wide.kind == PathKind::Prefix && narrow.kind != PathKind::Expression && is_below
}

/// Whether the overlap of `old` and `new` cannot be computed, because one of them is a user-written expression.
pub fn is_incomparable(old: Option<&str>, new: Option<&str>) -> bool {
    let is_written = |path| Path::of_expression(path).kind == PathKind::Expression;
    !covers(old, new) && (is_written(old) || is_written(new))
}

fn any_spelling(text: &str, end: &str) -> String {
    format!("{IGNORE_CASE}^{}{end}", escaped(text).replace('/', ANY_SLASH))
}

/// Anchors every alternative of an expression at the start of the path.
fn anchored(expression: &str) -> String {
    if may_have_alternatives(expression) {
        format!("^(?:{expression})")
    } else {
        format!("^{}", expression.strip_prefix('^').unwrap_or(expression))
    }
}

/// Whether the expression may have a `|` outside all groups. Groups are not counted if a parenthesis may be literal.
fn may_have_alternatives(expression: &str) -> bool {
    if expression.contains(['[', '\\']) {
        return expression.contains('|');
    }
    let mut depth = 0;
    expression.chars().any(|c| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        c == '|' && depth <= 0
    })
}

/// Decodes percent escapes, because cloudflared matches the decoded path. Decoded `special` characters get a backslash.
/// Text that does not decode to UTF-8 is returned unchanged.
pub fn decoded(text: &str, special: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let escape = part.split_at_checked(2).filter(|(digits, _)| !digits.starts_with('+'));
        let escape = escape.and_then(|(digits, rest)| Some((u8::from_str_radix(digits, 16).ok()?, rest)));
        let (byte, rest) = escape.unwrap_or((b'%', part));
        bytes.extend(special.as_bytes().contains(&byte).then_some(b'\\'));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    String::from_utf8(bytes).unwrap_or_else(|_| text.to_owned())
}

pub fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if SPECIAL.contains(c) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

/// The inverse of `escaped`. Returns `None` if the expression is not an escaped literal.
fn plain(expression: &str) -> Option<String> {
    let mut plain = String::with_capacity(expression.len());
    let mut characters = expression.chars();
    while let Some(c) = characters.next() {
        match c {
            '\\' => plain.push(characters.next().filter(|c| SPECIAL.contains(*c))?),
            c if SPECIAL.contains(c) => return None,
            c => plain.push(c),
        }
    }
    Some(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_prefix_covers_whole_elements_below_it_and_no_expression_that_people_wrote() {
        let api = "^/api(/|$)";
        for (outer, inner, is_covered) in [
            ("/", "v[12]", true),
            (api, "^/api$", true),
            (api, "^/api/v1(/|$)", true),
            (api, "^/apis(/|$)", false),
            (api, "/api/v1", false),
            (api, "/", false),
            ("^/api$", api, false),
        ] {
            assert_eq!(covers(Some(outer), Some(inner)), is_covered, "{outer} {inner}");
        }
    }

    #[test]
    fn an_expression_leads_back_to_its_path() {
        for path in [
            Path::new(PathKind::Prefix, "/"),
            Path::new(PathKind::Prefix, "/a.b/c+"),
            Path::new(PathKind::Exact, "/"),
            Path::new(PathKind::Exact, "/a$(/|$)"),
            Path::new(PathKind::Expression, ""),
            Path::new(PathKind::Expression, "/api"),
            Path::new(PathKind::Expression, "^/a|b$"),
            Path::regex("/api", Matching::Anywhere),
            Path::regex("/a|/b", Matching::StartIgnoringCase),
        ] {
            assert_eq!(Path::of_expression(path.expression().as_deref()), path);
        }
    }
}
