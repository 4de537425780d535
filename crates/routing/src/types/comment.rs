//! Parses and renders the template for the comments on the DNS records of route hosts.
//!
//! The template uses a subset of Go's template syntax, with the variables `.TunnelName`, `.TunnelId` and `.Hostname`.
//! As in STRRL's ingress controller, an invalid template disables comments.

use std::fmt;

/// A variable that a template can reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Variable {
    TunnelName,
    TunnelId,
    Hostname,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Piece {
    Text(String),
    Variable(Variable),
}

/// A parsed comment template.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Template(Vec<Piece>);

/// An error in the comment template. Records then get no comment.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TemplateError {
    /// A `{{` has no closing `}}`.
    #[error("the DNS comment template has \"{{{{\" without a closing \"}}}}\"; no comments are written")]
    Open,
    /// An action is not a supported variable, string literal or comment.
    #[error(
        "the DNS comment template uses {{{{{0}}}}}, which is not {{{{.TunnelName}}}}, {{{{.TunnelId}}}} or \
         {{{{.Hostname}}}}; no comments are written"
    )]
    Action(String),
}

/// The values of the template variables.
#[derive(Clone, Copy, Debug)]
pub struct Variables<'a> {
    /// The tunnel's name.
    pub tunnel_name: &'a str,
    /// The tunnel's ID.
    pub tunnel_id: &'a str,
    /// The name of the record, which is either the CNAME or its ownership TXT record.
    pub hostname: &'a str,
}

impl Template {
    /// Parses a template. Returns `None` for an empty one, which disables comments.
    pub fn read(text: &str) -> Result<Option<Self>, TemplateError> {
        let mut pieces = Vec::new();
        let mut rest = text;
        let mut trims = false;
        while let Some((before, after)) = rest.split_once("{{") {
            let (action, following) = after.split_once("}}").ok_or(TemplateError::Open)?;
            let (action, trims_left) = match action.strip_prefix("- ") {
                Some(action) => (action, true),
                None => (action, false),
            };
            let (action, trims_right) = match action.strip_suffix(" -") {
                Some(action) => (action, true),
                None => (action, false),
            };
            pieces.push(Piece::Text(trimmed(before, trims, trims_left)));
            pieces.extend(piece(action.trim_ascii())?);
            (rest, trims) = (following, trims_right);
        }
        pieces.push(Piece::Text(trimmed(rest, trims, false)));
        Ok((!text.is_empty()).then_some(Self(pieces)))
    }

    /// Renders the comment, truncated with an ellipsis to at most `characters_max` characters.
    #[must_use]
    pub fn render(&self, variables: Variables<'_>, characters_max: usize) -> String {
        let text = Vec::from_iter(self.0.iter().map(|piece| piece.text(variables))).concat();
        truncated(text, characters_max)
    }
}

/// Truncates a comment with an ellipsis to at most `characters_max` characters.
pub(crate) fn truncated(text: String, characters_max: usize) -> String {
    if text.chars().count() <= characters_max {
        return text;
    }
    text.chars().take(characters_max.saturating_sub(1)).chain(['…']).collect()
}

impl Piece {
    fn text<'a>(&'a self, variables: Variables<'a>) -> &'a str {
        match self {
            Self::Text(text) => text,
            Self::Variable(Variable::TunnelName) => variables.tunnel_name,
            Self::Variable(Variable::TunnelId) => variables.tunnel_id,
            Self::Variable(Variable::Hostname) => variables.hostname,
        }
    }
}

fn piece(action: &str) -> Result<Option<Piece>, TemplateError> {
    let quoted = |quote: char| {
        let inner = action.strip_prefix(quote).and_then(|rest| rest.strip_suffix(quote))?;
        (!inner.contains([quote, '\\'])).then(|| Piece::Text(inner.to_owned()))
    };
    match action {
        ".TunnelName" => Ok(Some(Piece::Variable(Variable::TunnelName))),
        ".TunnelId" => Ok(Some(Piece::Variable(Variable::TunnelId))),
        ".Hostname" => Ok(Some(Piece::Variable(Variable::Hostname))),
        _ if action.starts_with("/*") && action.ends_with("*/") && action.len() >= 4 => Ok(None),
        _ => quoted('"')
            .or_else(|| quoted('`'))
            .map(Some)
            .ok_or_else(|| TemplateError::Action(action.to_owned())),
    }
}

fn trimmed(text: &str, left: bool, right: bool) -> String {
    let text = if left { text.trim_ascii_start() } else { text };
    (if right { text.trim_ascii_end() } else { text }).to_owned()
}

impl fmt::Display for Template {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let variables = Variables {
            tunnel_name: "{{.TunnelName}}",
            tunnel_id: "{{.TunnelId}}",
            hostname: "{{.Hostname}}",
        };
        f.write_str(&self.render(variables, usize::MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VARIABLES: Variables<'_> = Variables { tunnel_name: "edge", tunnel_id: "id", hostname: "a.b" };

    fn render(text: &str, max: usize) -> Result<Option<String>, TemplateError> {
        Ok(Template::read(text)?.map(|template| template.render(VARIABLES, max)))
    }

    #[test]
    fn templates_are_read_as_go_reads_them() {
        for (text, expected) in [
            (kinds::names::ingress::COMMENT_TEMPLATE, "managed by kflare, tunnel [edge]"),
            ("{{.TunnelName}}/{{ .TunnelId }}/{{.Hostname}}", "edge/id/a.b"),
            ("a {{- .TunnelName -}} b", "aedgeb"),
            ("a{{/* nothing */}}b {{\"{\"}}{{`}`}} }}", "ab {} }}"),
            (" ", " "),
        ] {
            assert_eq!(render(text, 100), Ok(Some(expected.to_owned())), "{text}");
        }
        assert_eq!(render("", 100), Ok(None));
    }

    #[test]
    fn a_template_that_go_refuses_means_no_comments() {
        assert_eq!(render("{{.TunnelName", 100), Err(TemplateError::Open));
        for action in
            [".Nothing", "", ".tunnelname", "if .Hostname", "/*/", "TunnelName", ".TunnelName | len"]
        {
            assert_eq!(
                render(&format!("x {{{{{action}}}}}"), 100),
                Err(TemplateError::Action(action.to_owned()))
            );
        }
    }

    #[test]
    fn a_comment_that_is_too_long_is_shortened() {
        assert_eq!(render("äöü{{.TunnelName}}", 7), Ok(Some("äöüedge".to_owned())));
        assert_eq!(render("äöü{{.TunnelName}}", 6), Ok(Some("äöüed…".to_owned())));
        assert_eq!(render("äöü", 0), Ok(Some("…".to_owned())));
    }
}
