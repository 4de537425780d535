//! Asserts that a message built from untrusted input is safe to display: of limited length, and without terminal
//! control characters.

use cli::output::terminal::is_terminal_control;

/// Panics when the text is not fit to be shown.
pub(crate) fn is_fit(text: &str, characters_max: usize) {
    if let Some(problem) = problem(text, characters_max) {
        panic!("{problem}");
    }
}

/// Returns a problem if the text controls a terminal or is too long.
fn problem(text: &str, characters_max: usize) -> Option<String> {
    if text.chars().any(is_terminal_control) {
        return Some(format!("{text:?} controls a terminal"));
    }
    let length = text.chars().count();
    (length > characters_max).then(|| format!("{length} characters, where {characters_max} may be: {text:?}"))
}

#[cfg(test)]
mod tests {
    use super::problem;

    #[test]
    fn escapes_and_long_texts_are_not_fit() {
        for (text, is_fit) in [("four", true), ("\u{1b}[m", false), ("a\u{202e}b", false), ("fives", false)] {
            assert_eq!(problem(text, 4).is_none(), is_fit, "{text:?}");
        }
    }
}
