//! Interprets the `pathType` and `path` of an Ingress rule.

use model::path::{Compiles, Matching, Path, PathKind, SPECIAL, decoded};

/// The annotations of an Ingress that determine how its paths are read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Syntax {
    /// Whether `Prefix` paths are regular expressions too.
    pub(super) prefix_is_expression: bool,
    /// The way in which its regular expressions are matched.
    pub(super) matching: Matching,
}

/// A remark about a valid path that may not behave as its author expects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub(super) enum PathNote {
    /// A final `/*` of a prefix, which is common in manifests, is treated as `/`.
    #[error("is treated as a prefix without the final \"*\"")]
    StarDropped,
    /// An `Exact` or `Prefix` path is matched literally, although it was probably meant as a pattern.
    #[error(
        "looks like a regular expression but is matched literally; for a regular expression, use pathType ImplementationSpecific"
    )]
    LooksLikeExpression,
}

/// The reason why a path is invalid.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub(crate) enum PathError {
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

/// The characters that are rare in a URL path and common in patterns.
const PATTERN_CHARACTERS: &str = r"\*?([{|^";

/// Parses and validates the `pathType` and `path` of an Ingress rule.
pub(super) fn read(
    kind: &str,
    text: &str,
    syntax: Syntax,
    compiles: Compiles<'_>,
) -> Result<(Path, Option<PathNote>), PathError> {
    let kind = match kind {
        "Exact" => PathKind::Exact,
        "Prefix" if !syntax.prefix_is_expression => PathKind::Prefix,
        "Prefix" | "ImplementationSpecific" => PathKind::Expression,
        other => return Err(PathError::Type(other.to_owned())),
    };
    let (path, note) = match kind {
        // Decoding after a backslash would change what the backslash escapes.
        PathKind::Expression if syntax.matching == Matching::Anywhere || text.contains(r"\%") => {
            (Path::regex(text, syntax.matching), None)
        }
        PathKind::Expression => (Path::regex(&decoded(text, SPECIAL), syntax.matching), None),
        PathKind::Exact | PathKind::Prefix => literal(kind, text)?,
    };
    if let Some(expression) = path.expression() {
        // The anchor and its group can make an invalid expression, such as `/a)|(/b`, valid.
        if kind == PathKind::Expression && expression != text {
            compiles(text).map_err(PathError::Expression)?;
        }
        compiles(&expression).map_err(PathError::Expression)?;
    }
    Ok((path, note))
}

fn literal(kind: PathKind, text: &str) -> Result<(Path, Option<PathNote>), PathError> {
    if !text.starts_with('/') || text.contains("//") {
        return Err(PathError::Shape);
    }
    let starless = text.strip_suffix('*').filter(|rest| kind == PathKind::Prefix && rest.ends_with('/'));
    let text = starless.unwrap_or(text);
    let is_pattern =
        text.contains(|c| PATTERN_CHARACTERS.contains(c)) || text.contains(".+") || text.ends_with('$');
    let note = is_pattern.then_some(PathNote::LooksLikeExpression);
    Ok((Path::new(kind, &decoded(text, "")), note.or(starless.map(|_| PathNote::StarDropped))))
}

/// The expressions that earlier controllers wrote for a path of a manifest, newest first. kflare used to escape
/// every prefix in full and decode no path, and STRRL's ingress controller sent every path unchanged.
pub(super) fn former_expressions(kind: &str, text: &str) -> Vec<String> {
    let earlier = match kind {
        "Prefix" => (text != "/*").then_some(PathKind::Prefix),
        "Exact" => Some(PathKind::Exact),
        _ => text.contains('%').then_some(PathKind::Expression),
    };
    let verbatim = (!text.is_empty()).then(|| text.to_owned());
    earlier.and_then(|kind| Path::new(kind, text).expression()).into_iter().chain(verbatim).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(kind: &str, text: &str) -> Result<Option<String>, PathError> {
        super::read(kind, text, Syntax::default(), &|_| Ok(())).map(|(path, _)| path.expression())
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
        let broken = super::read("ImplementationSpecific", "/(unclosed", Syntax::default(), &|_| {
            Err("missing )".to_owned())
        });
        assert_eq!(broken, Err(PathError::Expression("missing )".to_owned())));
    }
}
