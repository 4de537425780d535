//! Converts Ingress paths to the regular expressions that cloudflared matches requests against.
//!
//! cloudflared searches for the expression anywhere in the request path, so every path is anchored at the start, and
//! `Exact` and `Prefix` paths are escaped. An expression that matches every path, such as `/`, is sent unchanged.

use std::fmt;

/// Checks whether cloudflared accepts a regular expression. The error describes the problem.
pub type Compiles<'a> = &'a dyn Fn(&str) -> Result<(), String>;

/// The `pathType` of an Ingress path. Rules with equal paths are sorted in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathKind {
    /// Matches the path exactly and case-sensitively.
    Exact,
    /// Matches the path and everything below it, segment by segment.
    Prefix,
    /// A regular expression.
    ImplementationSpecific,
}

impl PathKind {
    /// The `pathType` value as written in a manifest.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Exact => "Exact",
            Self::Prefix => "Prefix",
            Self::ImplementationSpecific => "ImplementationSpecific",
        }
    }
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
}

/// The annotations of an Ingress that determine how its paths are read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Syntax {
    /// Whether `Prefix` paths are regular expressions too.
    pub prefix_is_expression: bool,
    /// The way in which its regular expressions are matched.
    pub matching: Matching,
}

/// A path of an Ingress. A prefix other than `/` is stored without its trailing slash, which does not affect matching.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Path {
    /// The path type.
    pub kind: PathKind,
    /// The literal path or the regular expression.
    pub text: String,
    /// Applies only to a regular expression.
    matching: Matching,
}

/// A remark about a valid path that may not behave as its author expects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathNote {
    /// A final `/*` of a prefix, which is common in manifests, is treated as `/`.
    StarDropped,
    /// An `Exact` or `Prefix` path is matched literally, although it was probably meant as a pattern.
    LooksLikeExpression,
}

/// The reason why a path is invalid.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum PathError {
    /// The `pathType` is missing or unknown.
    #[error("its pathType is {0:?}; use Exact, Prefix or ImplementationSpecific")]
    Type(String),
    /// The path is not absolute, or contains `//`.
    #[error("it must start with \"/\" and must not contain \"//\"")]
    Shape,
    /// cloudflared does not accept the expression. One such rule would make it reject the whole configuration.
    #[error("it is not a valid regular expression for cloudflared: {0}")]
    Expression(String),
}

/// Expressions that are known to match every path.
const MATCH_ALL: &[&str] =
    &["", "/", "/*", "/.*", ".*", "^", "^/", "^/.*", "^.*", "/(.*)", "/?(.*)", "/()(.*)"];
/// The characters that are rare in a URL path and common in patterns.
const PATTERN_CHARACTERS: &str = r"\*?([{|^";
/// The flag that makes an expression case-insensitive.
const IGNORE_CASE: &str = "(?i)";
/// The characters that must be escaped in a regular expression.
const SPECIAL: &str = r"\.+*?()|[]{}^$";

impl Path {
    /// Parses and validates the `pathType` and `path` of an Ingress rule.
    pub fn read(
        kind: &str,
        text: &str,
        syntax: Syntax,
        compiles: Compiles<'_>,
    ) -> Result<(Self, Option<PathNote>), PathError> {
        let kind = match kind {
            "Exact" => PathKind::Exact,
            "Prefix" if !syntax.prefix_is_expression => PathKind::Prefix,
            "Prefix" | "ImplementationSpecific" => PathKind::ImplementationSpecific,
            other => return Err(PathError::Type(other.to_owned())),
        };
        let (path, note) = match kind {
            // Decoding after a backslash would change what the backslash escapes.
            PathKind::ImplementationSpecific
                if syntax.matching == Matching::Anywhere || text.contains(r"\%") =>
            {
                (Self::regex(text, syntax.matching), None)
            }
            PathKind::ImplementationSpecific => (Self::regex(&decoded(text, SPECIAL), syntax.matching), None),
            PathKind::Exact | PathKind::Prefix => Self::literal(kind, text)?,
        };
        if let Some(expression) = path.expression() {
            // The anchor and its group can make an invalid expression, such as `/a)|(/b`, valid.
            if kind == PathKind::ImplementationSpecific && expression != text {
                compiles(text).map_err(PathError::Expression)?;
            }
            compiles(&expression).map_err(PathError::Expression)?;
        }
        Ok((path, note))
    }

    fn literal(kind: PathKind, text: &str) -> Result<(Self, Option<PathNote>), PathError> {
        if !text.starts_with('/') || text.contains("//") {
            return Err(PathError::Shape);
        }
        let starless = text.strip_suffix('*').filter(|rest| kind == PathKind::Prefix && rest.ends_with('/'));
        let text = starless.unwrap_or(text);
        let is_pattern =
            text.contains(|c| PATTERN_CHARACTERS.contains(c)) || text.contains(".+") || text.ends_with('$');
        let note = is_pattern.then_some(PathNote::LooksLikeExpression);
        Ok((Self::new(kind, &decoded(text, "")), note.or(starless.map(|_| PathNote::StarDropped))))
    }

    /// Returns the position and expression of a rule that covers all that an invalid expression may have meant:
    /// everything that starts with its leading literal text. It follows longer paths and precedes the others.
    pub(super) fn covering_invalid(text: &str, matching: Matching, compiles: Compiles<'_>) -> (Self, String) {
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

    fn regex(text: &str, matching: Matching) -> Self {
        Self { kind: PathKind::ImplementationSpecific, text: text.to_owned(), matching }
    }

    /// The expressions that earlier controllers wrote for a path of a manifest, newest first. kflare used to escape
    /// every prefix in full and decode no path, and STRRL's ingress controller sent every path unchanged.
    pub(super) fn former_expressions(kind: &str, text: &str) -> Vec<String> {
        let earlier = match kind {
            "Prefix" => (text != "/*").then_some(PathKind::Prefix),
            "Exact" => Some(PathKind::Exact),
            _ => text.contains('%').then_some(PathKind::ImplementationSpecific),
        };
        let verbatim = (!text.is_empty()).then(|| text.to_owned());
        earlier.and_then(|kind| Self::new(kind, text).expression()).into_iter().chain(verbatim).collect()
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
            PathKind::ImplementationSpecific if text.is_empty() => None,
            PathKind::ImplementationSpecific => Some(match self.matching {
                _ if matches_all(Some(text)) => text.to_owned(),
                Matching::Anywhere => text.to_owned(),
                Matching::Start => anchored(text),
                Matching::StartIgnoringCase => format!("{IGNORE_CASE}{}", anchored(text)),
            }),
            PathKind::Prefix if text == "/" => Some("/".to_owned()),
            PathKind::Prefix => Some(format!("^{}(/|$)", escaped(text))),
            PathKind::Exact => Some(format!("^{}$", escaped(text))),
        }
    }

    /// The text that the path is sorted by. Charts for ingress-nginx write `/` as `/?(.*)`, which would otherwise hide
    /// every shorter path.
    pub(super) fn sort_text(&self) -> &str {
        let is_root = (self.kind == PathKind::ImplementationSpecific
            || self.matching == Matching::StartIgnoringCase)
            && !self.text.is_empty()
            && matches_all(Some(&self.text));
        if is_root { "/" } else { &self.text }
    }

    /// The inverse of [`Self::expression`], used to sort a live rule whose Ingress is not available. An expression that
    /// kflare did not generate, such as a path from STRRL's ingress controller, is treated as `ImplementationSpecific`.
    #[must_use]
    pub fn of_expression(expression: Option<&str>) -> Self {
        let Some(expression) = expression else { return Self::new(PathKind::ImplementationSpecific, "") };
        if expression == "/" {
            return Self::new(PathKind::Prefix, "/");
        }
        let literal = expression.strip_prefix('^');
        if let Some(text) = literal.and_then(|text| text.strip_suffix("(/|$)")).and_then(plain) {
            return Self::new(PathKind::Prefix, &text);
        }
        if let Some(text) = literal.and_then(|text| text.strip_suffix('$')).and_then(plain) {
            return Self::new(PathKind::Exact, &text);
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

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.name(), self.text)
    }
}

/// Whether the expression matches every path. May return a false negative for an unusual expression.
pub(super) fn matches_all(expression: Option<&str>) -> bool {
    expression.is_none_or(|expression| MATCH_ALL.contains(&expression))
}

/// Whether every path that matches `inner` also matches `outer`. May return a false negative for user-written
/// expressions.
pub(super) fn covers(outer: Option<&str>, inner: Option<&str>) -> bool {
    let (wide, narrow) = (Path::of_expression(outer), Path::of_expression(inner));
    let is_below =
        narrow.text.strip_prefix(&wide.text).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    matches_all(outer)
        || wide.kind == PathKind::Prefix && narrow.kind != PathKind::ImplementationSpecific && is_below
}

/// Whether the overlap of `old` and `new` cannot be computed, because one of them is a user-written expression.
pub(super) fn is_incomparable(old: Option<&str>, new: Option<&str>) -> bool {
    let is_written = |path| Path::of_expression(path).kind == PathKind::ImplementationSpecific;
    !covers(old, new) && (is_written(old) || is_written(new))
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
fn decoded(text: &str, special: &str) -> String {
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

fn escaped(text: &str) -> String {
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

    fn read(kind: &str, text: &str) -> Result<Option<String>, PathError> {
        Path::read(kind, text, Syntax::default(), &|_| Ok(())).map(|(path, _)| path.expression())
    }

    #[test]
    fn paths_are_anchored_and_escaped() {
        for (kind, text, expression) in [
            ("Prefix", "/", "/"),
            ("Prefix", "/*", "/"),
            ("Prefix", "/foo", "^/foo(/|$)"),
            ("Prefix", "/foo/", "^/foo(/|$)"),
            ("Prefix", "/files[v1", r"^/files\[v1(/|$)"),
            ("Prefix", "/v1.0", r"^/v1\.0(/|$)"),
            ("Prefix", "/a+b", r"^/a\+b(/|$)"),
            ("Prefix", "/foo/*", "^/foo(/|$)"),
            ("Exact", "/", "^/$"),
            ("Exact", "/bar/", "^/bar/$"),
            ("Exact", "/install.sh", r"^/install\.sh$"),
            ("Exact", "/*", r"^/\*$"),
            ("ImplementationSpecific", "/v[0-9]+/.*", "^/v[0-9]+/.*"),
            ("ImplementationSpecific", "/a|/b", "^(?:/a|/b)"),
            ("ImplementationSpecific", "^/a|/b", "^(?:^/a|/b)"),
            ("ImplementationSpecific", "/a[(]|/b", "^(?:/a[(]|/b)"),
            ("ImplementationSpecific", "/api(/|$)(.*)", "^/api(/|$)(.*)"),
            ("ImplementationSpecific", "(?i)/api", "^(?i)/api"),
            ("ImplementationSpecific", "^/api", "^/api"),
            ("ImplementationSpecific", "/", "/"),
            ("ImplementationSpecific", "/*", "/*"),
        ] {
            assert_eq!(read(kind, text), Ok(Some(expression.to_owned())), "{kind} {text}");
        }
        assert_eq!(read("ImplementationSpecific", ""), Ok(None));
    }

    #[test]
    fn what_is_no_path_gets_no_rule() {
        for (kind, text, refusal) in [
            ("Prefix", "", PathError::Shape),
            ("Prefix", "foo", PathError::Shape),
            ("Exact", "/a//b", PathError::Shape),
            ("", "/", PathError::Type(String::new())),
            ("prefix", "/", PathError::Type("prefix".to_owned())),
        ] {
            assert_eq!(read(kind, text), Err(refusal), "{kind} {text}");
        }
        let broken = Path::read("ImplementationSpecific", "/(unclosed", Syntax::default(), &|_| {
            Err("missing )".to_owned())
        });
        assert_eq!(broken, Err(PathError::Expression("missing )".to_owned())));
    }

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
            Path::new(PathKind::ImplementationSpecific, ""),
            Path::new(PathKind::ImplementationSpecific, "/api"),
            Path::new(PathKind::ImplementationSpecific, "^/a|b$"),
            Path::regex("/api", Matching::Anywhere),
            Path::regex("/a|/b", Matching::StartIgnoringCase),
        ] {
            assert_eq!(Path::of_expression(path.expression().as_deref()), path);
        }
    }
}
