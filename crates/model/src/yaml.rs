//! Reads YAML that users write, and explains its mistakes in their words. No message quotes a value, which may be secret.

use std::borrow::Cow;
use std::fmt;

use kinds::spelling::lookalike;
use serde::de::DeserializeOwned;
use serde_saphyr::Error;
use serde_saphyr::granit_parser::{ErrorKind, Event, Parser, ScalarStyle, ScanError};

use crate::limits::YAML_RESPELLINGS_MAX;

/// How lines from other formats start, each with its explanation.
const FOREIGN_LINES: [(&str, &str); 3] = [
    ("```", "it is the fence of a Markdown code block; remove it"),
    ("//", "a comment starts with #; replace the slashes"),
    ("<<<<<<<", "it marks a merge conflict; resolve that"),
];

/// How many lines up to a syntax error are searched for its cause.
const LINES_BEFORE_ERROR: usize = 4;

/// A mistake in a YAML text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// Its line, starting at 1. It is 0 if the line is unknown.
    pub line: usize,
    /// What is wrong, and how to fix it.
    pub problem: String,
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        f.write_str(&self.problem)
    }
}

/// Which unquoted words are booleans where the type does not say what to expect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Booleans {
    /// Only `true` and `false`.
    Strict,
    /// Also `yes`, `no`, `on` and `off`.
    Yaml11,
}

/// Parses the documents of a text that are not empty.
///
/// # Errors
/// Returns the first mistake.
pub fn documents<T: DeserializeOwned>(text: &str, booleans: Booleans) -> Result<Vec<T>, Mistake> {
    let options = serde_saphyr::options! {
        with_snippet: false,
        strict_booleans: booleans == Booleans::Strict,
        // Many entries may share one anchor. The other limits still bound what aliases expand to.
        budget: serde_saphyr::budget! { enforce_alias_anchor_ratio: false },
    };
    serde_saphyr::from_multiple_with_options(&well_formed(text)?, options)
        .map_err(|error| value_mistake(&error))
}

/// A key that is followed by no value, not even `null`.
pub struct BlankKey {
    pub key: String,
    pub line: usize,
    /// The position, in the document's outer list, of the item that has the key.
    pub item: usize,
    /// Whether a colon follows it, as when a template has an unset variable. Without one, it is a slip.
    pub has_colon: bool,
}

/// Returns the blank keys of a document that is a list.
pub fn blank_keys(text: &str) -> Vec<BlankKey> {
    let Ok(text) = well_formed(text) else { return Vec::new() };
    let (mut blank, mut last_scalar) = (Vec::new(), None);
    let (mut depth, mut items) = (0_usize, 0_usize);
    for (event, span) in Parser::new_from_str(&text).map_while(Result::ok) {
        if depth == 1 && event.is_node() {
            items += 1;
        }
        let key = last_scalar.take();
        match event {
            // The parser puts a `~` where a value is missing.
            Event::Scalar { value, style: ScalarStyle::Plain { .. }, .. }
                if value == "~" && span.slice(&text) != Some("~") =>
            {
                blank.extend(key);
            }
            Event::Scalar { value, .. } => {
                let rest = span.end.byte_offset().and_then(|end| text.get(end..)).unwrap_or_default();
                last_scalar = Some(BlankKey {
                    key: value.into_owned(),
                    line: span.start.line(),
                    item: items.saturating_sub(1),
                    has_colon: rest.trim_start().starts_with(':'),
                });
            }
            Event::SequenceStart { .. } | Event::MappingStart { .. } => depth += 1,
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => depth = depth.saturating_sub(1),
            other if other.is_node() => {}
            // A comment can stand between a key and its value.
            _ => last_scalar = key,
        }
    }
    blank
}

/// Returns a text without syntax errors that means the same to Go's parser.
fn well_formed(text: &str) -> Result<Cow<'_, str>, Mistake> {
    let (text, mut allowance) =
        (text.strip_prefix('\u{feff}').unwrap_or(text), text.len() * YAML_RESPELLINGS_MAX);
    let check = |text: &str| Parser::new_from_str(text).try_for_each(|event| event.map(drop));
    parse_like_go(text, &mut allowance, check).map(|(text, ())| text)
}

/// Runs `parse`, and again after correcting each slip that Go's parser tolerates. Returns the corrected text with the result.
/// Each repetition takes the text's length from `allowance`.
///
/// # Errors
/// Returns the first syntax error that cannot be corrected within the allowance.
pub fn parse_like_go<'t, T>(
    text: &'t str,
    allowance: &mut usize,
    mut parse: impl FnMut(&str) -> Result<T, ScanError>,
) -> Result<(Cow<'t, str>, T), Mistake> {
    let mut text = Cow::Borrowed(text);
    loop {
        let error = match parse(&text) {
            Ok(parsed) => return Ok((text, parsed)),
            Err(error) => error,
        };
        let corrected = respelled(&text, &error).zip(allowance.checked_sub(text.len()));
        let (corrected, left) = corrected.ok_or_else(|| syntax_mistake(&text, &error))?;
        (text, *allowance) = (corrected.into(), left);
    }
}

/// Corrects the place of an error that Go's parser tolerates: a comment without a space before it, or the escape `\'`.
fn respelled(text: &str, error: &ScanError) -> Option<String> {
    let (before, rest) = text.split_at_checked(error.marker().byte_offset()?)?;
    match error.kind() {
        ErrorKind::CommentNotSeparated if rest.starts_with('#') && !before.ends_with(' ') => {
            Some(format!("{before} {rest}"))
        }
        // If another escape is at fault, the error remains, whatever this replaces.
        ErrorKind::UnknownQuotedScalarEscape => {
            let at = rest.replace(r"\\", "  ").find(r"\'")?;
            Some([before, &rest[..at], &rest[at + 1..]].concat())
        }
        _ => None,
    }
}

/// Explains a syntax error.
fn syntax_mistake(text: &str, error: &ScanError) -> Mistake {
    let mut line = error.marker().line();
    // The parser takes these mistakes for part of a word, and often fails only a line or two later.
    let lines = Vec::from_iter(text.lines().take(line).enumerate());
    let has_content = |(_, text): &&(usize, &str)| !text.trim().is_empty() && !text.trim().starts_with('#');
    for (index, text) in lines.iter().rev().filter(has_content).take(LINES_BEFORE_ERROR) {
        if let Some((_, problem)) =
            FOREIGN_LINES.iter().find(|(start, _)| text.trim_start().starts_with(start))
        {
            return Mistake { line: index + 1, problem: (*problem).to_owned() };
        }
        if let Some((column, what)) = lookalike_in_syntax(text) {
            return Mistake { line: index + 1, problem: format!("column {column} has {what}") };
        }
    }
    if matches!(error.kind(), ErrorKind::TabInPlainScalar) {
        // The parser names the line on which the value before the tab starts.
        line += text
            .lines()
            .skip(line.saturating_sub(1))
            .position(|text| text.contains('\t'))
            .unwrap_or_default();
    }
    Mistake { line, problem: syntax_problem(error.kind()).to_owned() }
}

/// Returns the column and description of a lookalike character that is where a key or a value would start.
fn lookalike_in_syntax(line: &str) -> Option<(usize, &'static str)> {
    let code = line.split(" #").next()?;
    code.char_indices().enumerate().find_map(|(column, (at, character))| {
        let what = lookalike(character)?;
        let before = code[..at].trim_end();
        (before.is_empty() || before.ends_with([':', '-', ',', '{', '['])).then_some((column + 1, what))
    })
}

const fn syntax_problem(kind: &ErrorKind) -> &'static str {
    use ErrorKind as Kind;
    match kind {
        Kind::UnknownAnchor | Kind::MissingAnchorOrAliasName => {
            "an alias (*) refers to an undefined anchor (&); define the anchor first, or quote text that starts with * or &"
        }
        Kind::TabNotAllowed
        | Kind::TabInBlockIndentation
        | Kind::TabInIndentation
        | Kind::TabAtBlockScalarStart
        | Kind::TabInPlainScalar => "it has a tab; use spaces",
        Kind::UnexpectedEofFlowSequence
        | Kind::UnexpectedEofFlowMapping
        | Kind::UnexpectedEofImplicitFlowMapping
        | Kind::UnclosedFlowCollection { .. }
        | Kind::MisplacedFlowCollectionEnd
        | Kind::MismatchedFlowCollectionEnd { .. }
        | Kind::BlockEntryInFlowCollection => "the brackets do not match; close each { and [",
        Kind::ExpectedFlowMappingSeparator | Kind::ExpectedFlowSequenceSeparator => {
            "a comma or a closing bracket is missing; add it, or quote a value that has a colon or a bracket"
        }
        Kind::UnclosedQuotedScalar
        | Kind::DocumentIndicatorInQuotedScalar
        | Kind::InvalidQuotedScalarIndent => "a quote is not closed; close it",
        Kind::InvalidTrailingSingleQuotedScalar | Kind::InvalidTrailingDoubleQuotedScalar => {
            "text follows a closing quote; put the whole value in one pair of quotes"
        }
        Kind::UnknownQuotedScalarEscape | Kind::InvalidQuotedScalarHexEscape | Kind::InvalidUnicodeEscape => {
            "a backslash in double quotes starts no valid escape; double it, or use single quotes"
        }
        Kind::MappingValueNotAllowed | Kind::InvalidColonPlacement => {
            "a colon is not expected here; check the indentation and that the key above ends in a colon and a space, or \
             quote the value"
        }
        Kind::SimpleKeyExpected | Kind::InvalidSimpleKey => {
            "a key lacks its colon, or the space after it; write `key: value`"
        }
        Kind::ExpectedBlockMappingKey
        | Kind::ExpectedBlockSequenceEntry
        | Kind::BlockSequenceEntryNotAllowed
        | Kind::InvalidIndentation
        | Kind::InvalidBlockScalarIndent
        | Kind::InvalidFlowScalarIndent => {
            "it does not line up with the lines above; correct the indentation, and start each entry of a list with `- `"
        }
        Kind::UnexpectedCharacter { .. } => {
            "it has a character that is not allowed there; remove it, or quote the value"
        }
        Kind::BomInsideDocument => "it has a byte order mark, as after joining two files; remove it",
        Kind::RecursionLimitExceeded => "it is nested too deeply; check the brackets and the indentation",
        _ => "it cannot be read; check the indentation, the quotes and the brackets",
    }
}

/// Explains an error in a text whose syntax is valid.
fn value_mistake(error: &Error) -> Mistake {
    let problem = match error {
        Error::AliasError { error, .. } => return value_mistake(error),
        Error::DuplicateMappingKey { key: Some(key), .. } => {
            format!("the key {key:?} appears twice; remove one, or add the `- ` that starts a new entry")
        }
        Error::Budget { .. }
        | Error::AliasReplayLimitExceeded { .. }
        | Error::AliasExpansionLimitExceeded { .. }
        | Error::AliasReplayStackDepthExceeded { .. } => {
            "it is too large or too deeply nested, counting what its aliases (*) stand for; split it up".to_owned()
        }
        Error::RecursiveReferencesRequireWeakTypes { .. } => {
            "an alias (*) refers to a value that contains it; write out the value instead".to_owned()
        }
        Error::MergeValueNotMapOrSeqOfMaps { .. } => {
            "the value of << has no keys to merge; use an alias of a mapping".to_owned()
        }
        Error::InvalidScalar { ty: "boolean" | "bool", .. } | Error::InvalidBooleanStrict { .. } => {
            "a value must be true or false; correct it".to_owned()
        }
        Error::InvalidScalar { .. } => "a value must be a whole number; correct it".to_owned(),
        _ => "a key or value has the wrong form, such as a text in place of a list; check the dashes, the colons and the \
              indentation"
            .to_owned(),
    };
    let line = error.location().and_then(|location| location.line().try_into().ok()).unwrap_or_default();
    Mistake { line, problem }
}
