//! An implementation of Go's regular expressions, which cloudflared uses for rule paths. It reports whether Go accepts
//! an expression and whether it matches anywhere in a decoded path. It does not report match positions or captures.

mod escape;
mod examples;
mod parser;
mod program;
mod ranges;
mod tree;
pub(super) mod unicode;

#[cfg(test)]
pub(super) mod tests;

use regex_automata::nfa::thompson::pikevm::PikeVM;

/// Maximum length of an expression in bytes. Real request paths have a few thousand characters at most.
pub const EXPRESSION_BYTES_MAX: usize = 16 << 10;
/// Maximum number of expression characters quoted in an error message.
const QUOTED_CHARACTERS_MAX: usize = 60;

/// An error from parsing an expression. The last three variants are kflare's own limits, and the others mirror Go's
/// errors.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExpressionError {
    /// The expression ends with a backslash.
    #[error(r"it ends with a backslash; write `\\` for a literal backslash")]
    TrailingBackslash,
    /// An unsupported escape, such as `\Z`, `\1` or `\u0041`.
    #[error("{0:?} starts with an escape that Go regular expressions do not support")]
    Escape(String),
    /// An invalid range or an unknown class, such as `[z-a]`, `[:name:]` or `\p{Name}`.
    #[error("{0:?} is not a valid character class or range in Go regular expressions")]
    Range(String),
    /// `[` without `]`.
    #[error("a `[` is not closed; add the `]`, or write `\\[`")]
    ClassNotClosed,
    /// An unsupported group or flag, such as `(?=` or `(?x)`.
    #[error(
        "{0:?} is not a valid group in Go regular expressions; remove look-around and flags other than i, m, s and U"
    )]
    Group(String),
    /// An invalid name in `(?P<name>`.
    #[error("{0:?} has an invalid group name; use letters, digits and `_`, as in `(?P<name>…)`")]
    GroupName(String),
    /// `(` without `)`.
    #[error("a `(` is not closed; add the `)`, or write `\\(`")]
    GroupNotClosed,
    /// `)` without `(`.
    #[error("a `)` has no matching `(`; remove it, or write `\\)`")]
    GroupNotOpened,
    /// `*` at the start, after `(` or after `|`.
    #[error("{0:?} has nothing to repeat; write `\\{0}` to match it literally")]
    NothingToRepeat(String),
    /// A repetition of a repetition, such as `a**` or `a*+`.
    #[error("{0:?} follows another repetition; wrap the first one in `(?:…)`")]
    RepeatOfRepeat(String),
    /// An invalid repeat count, such as `a{1001}`, `(a{100}){100}` or `a{2,1}`.
    #[error(
        "{0:?} is an invalid repeat count; keep the minimum at or below the maximum, and the product of nested counts at or below 1,000"
    )]
    RepeatCount(String),
    /// The expression is longer than [`EXPRESSION_BYTES_MAX`].
    #[error("it exceeds kflare's limit of {EXPRESSION_BYTES_MAX} bytes; shorten it")]
    TooLong,
    /// The nesting depth exceeds Go's limit or is close to it.
    #[error("it is nested too deeply and may exceed Go's limit of 1,000 levels; simplify it")]
    TooDeep,
    /// The compiled expression exceeds Go's or kflare's size limit.
    #[error("it is too large to validate once its repetitions and classes are expanded; simplify it")]
    TooLarge,
}

/// A compiled expression that Go accepts.
#[derive(Debug)]
pub struct PathExpression(PikeVM);

impl PathExpression {
    /// Parses and compiles an expression.
    ///
    /// # Errors
    /// Fails if Go would reject the expression, or if it exceeds kflare's limits.
    pub fn parse(expression: &str) -> Result<Self, ExpressionError> {
        if expression.len() > EXPRESSION_BYTES_MAX {
            return Err(ExpressionError::TooLong);
        }
        parser::parse(expression).and_then(|tree| program::compile(&tree)).map(Self)
    }

    /// Whether the expression matches anywhere in a percent-decoded path. The path need not be UTF-8.
    #[must_use]
    pub fn matches(&self, path: &[u8]) -> bool {
        program::matches(&self.0, path)
    }

    /// Returns some paths for each way in which an expression matches. It has none if it is invalid or has too many ways.
    #[must_use]
    pub fn examples(expression: &str) -> Vec<String> {
        let Ok(compiled) = Self::parse(expression) else { return Vec::new() };
        let Ok(tree) = parser::parse(expression) else { return Vec::new() };
        examples::candidates(&tree).into_iter().filter(|path| compiled.matches(path.as_bytes())).collect()
    }

    /// The number of the automaton's states.
    pub(super) fn size(&self) -> usize {
        self.0.get_nfa().states().len()
    }
}

impl ExpressionError {
    fn escape(text: &str) -> Self {
        Self::Escape(Self::part(text, ""))
    }

    fn range(text: &str, rest: &str) -> Self {
        Self::Range(Self::part(text, rest))
    }

    fn group(text: &str, rest: &str) -> Self {
        Self::Group(Self::part(text, rest))
    }

    fn name(text: &str, rest: &str) -> Self {
        Self::GroupName(Self::part(text, rest))
    }

    /// The part of an expression that begins with `text` and ends before `rest`, which is the end of `text`.
    fn part(text: &str, rest: &str) -> String {
        let part = text.strip_suffix(rest).unwrap_or(text);
        part.chars().take(QUOTED_CHARACTERS_MAX).collect()
    }
}
