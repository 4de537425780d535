//! The options of the text output, and how it shortens long lists of rules.

/// The most rules of a phase or tunnel that are all printed. Free and Pro zones cannot have more than 25 in a phase.
const RULES_SHOWN: usize = 25;

/// In a longer list, the number of unchanged rules printed on each side of a changed one.
const CONTEXT: usize = 2;

/// Options for the text output.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Style {
    pub(crate) colour: bool,
    /// Also show tables, API requests and unchanged resources.
    pub(crate) verbose: bool,
    /// The terminal's width, if the output is a terminal.
    pub(crate) columns: Option<usize>,
}

/// Whether a row of a list of rules is printed: the list is short, or the row is near a changed one.
pub(crate) fn is_in_context<T>(at: usize, rows: &[T], is_changed: impl Fn(&T) -> bool) -> bool {
    let mut near = rows.iter().take(at + CONTEXT + 1).skip(at.saturating_sub(CONTEXT));
    rows.len() <= RULES_SHOWN || near.any(is_changed)
}
