//! Terminal support: colours, text widths and a region of lines that is redrawn in place.

use std::borrow::Cow;
use std::io::{self, IsTerminal, Write};

use operator::telemetry::escape::ELLIPSIS;
pub use operator::telemetry::escape::{cut, escaped, harmless, is_terminal_control};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// Begin and end a synchronized update, which avoids flicker. Terminals without the feature ignore them.
const HOLD: &str = "\x1b[?2026h";
const SHOW: &str = "\x1b[?2026l";
/// Erases to the end of the line, and below the cursor.
const ERASE_LINE: &str = "\x1b[K";
const ERASE_BELOW: &str = "\x1b[J";

/// The meaning of a text, which selects its colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    /// Ordinary text.
    #[default]
    Plain,
    /// A heading.
    Strong,
    /// Success.
    Good,
    /// Failure.
    Bad,
    /// A pending result.
    Unsure,
    /// Secondary information.
    Faint,
}

impl Tone {
    const fn code(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Strong => "\x1b[1m",
            Self::Good => "\x1b[32m",
            Self::Bad => "\x1b[31m",
            Self::Unsure => "\x1b[33m",
            Self::Faint => "\x1b[2m",
        }
    }

    /// Returns the text in this tone if `colour` is set, otherwise unchanged.
    #[must_use]
    pub fn paint(self, text: &str, colour: bool) -> String {
        if colour && self != Self::Plain { format!("{}{text}\x1b[0m", self.code()) } else { text.to_owned() }
    }
}

/// Returns a text's width in terminal columns.
#[must_use]
pub fn width(text: &str) -> usize {
    text.width()
}

/// Truncates a text to `columns`, ending it with an ellipsis if it was longer.
#[must_use]
pub fn shortened(text: &str, columns: usize) -> Cow<'_, str> {
    if width(text) <= columns {
        return Cow::Borrowed(text);
    }
    let mut left = columns.saturating_sub(1);
    let mut cut = String::new();
    for c in text.chars() {
        let takes = c.width().unwrap_or(0);
        if takes > left {
            break;
        }
        left -= takes;
        cut.push(c);
    }
    if columns > 0 {
        cut.push(ELLIPSIS);
    }
    Cow::Owned(cut)
}

/// Wraps a paragraph to `columns`. Words are never split.
pub(crate) fn wrapped(paragraph: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in paragraph.split_ascii_whitespace() {
        match lines.last_mut() {
            Some(line) if width(line) + 1 + width(word) <= columns => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// Returns the terminal's columns and lines.
#[must_use]
pub fn size() -> Option<(usize, usize)> {
    let (columns, lines) = terminal_size::terminal_size()?;
    Some((usize::from(columns.0), usize::from(lines.0)))
}

/// True when a stream is a terminal that can move its cursor.
#[must_use]
pub fn can_redraw(stream: &impl IsTerminal) -> bool {
    let is_dumb = std::env::var_os("TERM").is_none_or(|term| term == "dumb");
    stream.is_terminal() && !is_dumb
}

/// True when a stream is a terminal and `NO_COLOR` is unset or empty.
#[must_use]
pub fn wants_colour(stream: &impl IsTerminal) -> bool {
    let refused = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
    stream.is_terminal() && !refused && std::env::var_os("TERM").is_none_or(|term| term != "dumb")
}

/// Lines at the end of the output that are redrawn in place.
#[derive(Debug, Default)]
pub struct Region {
    drawn: Vec<String>,
}

impl Region {
    /// Replaces the previously drawn lines. Together they must be less high than the terminal, because lines that
    /// have scrolled away cannot be redrawn.
    ///
    /// # Errors
    /// If writing to the terminal fails.
    pub fn draw(&mut self, out: &mut impl Write, lines: Vec<String>, columns: usize) -> io::Result<()> {
        if lines == self.drawn {
            return Ok(());
        }
        let mut update = String::from(HOLD);
        // Unchanged lines at the top are not rewritten, which would clear a selection that the user is copying.
        let same = self.drawn.iter().zip(&lines).take_while(|(old, new)| old == new).count();
        // After a terminal was made narrower the old lines wrap, and the cursor is further down.
        let rows = height(&self.drawn[same..], columns);
        if rows > 0 {
            update.push_str(&format!("\x1b[{rows}F"));
        }
        for line in &lines[same..] {
            // After a full row the cursor is still on its last character, which erasing would remove.
            let is_full = !line.is_empty() && printed_width(line).is_multiple_of(columns);
            update.push_str(&format!("{line}{}\n", if is_full { "" } else { ERASE_LINE }));
        }
        update.push_str(ERASE_BELOW);
        update.push_str(SHOW);
        out.write_all(update.as_bytes())?;
        self.drawn = lines;
        out.flush()
    }

    /// Keeps the drawn lines on the screen; the next ones are drawn below them.
    pub fn leave(&mut self) {
        self.drawn.clear();
    }
}

/// Returns the number of terminal rows that these lines take, counting wrapped lines.
#[must_use]
pub fn height(lines: &[String], columns: usize) -> usize {
    lines.iter().map(|line| printed_width(line).div_ceil(columns.max(1)).max(1)).sum()
}

/// Returns the width of a line without its colour codes.
fn printed_width(line: &str) -> usize {
    let mut plain = String::with_capacity(line.len());
    let mut rest = line;
    while let Some((before, after)) = rest.split_once("\x1b[") {
        plain.push_str(before);
        rest = after.split_once('m').map_or("", |(_, rest)| rest);
    }
    plain.push_str(rest);
    width(&plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_cut_at_a_character() {
        assert_eq!(cut("äöü", 3), "äöü");
        assert_eq!(cut("äöüß", 3), "äö…");
        assert_eq!(cut("", 0), "");
    }

    #[test]
    fn nothing_that_a_terminal_obeys_gets_through() {
        assert_eq!(harmless("plain ü 漢"), "plain ü 漢");
        assert_eq!(harmless("a\x1b[2Jb"), "a\\u{1b}[2Jb");
        assert_eq!(harmless("a\r\nb\tc\u{9b}d"), "a  b c\\u{9b}d");
        assert_eq!(harmless("evil\u{202e}txt"), "evil\\u{202e}txt");
        assert_eq!(harmless("a\u{61c}b\u{2028}c"), "a\\u{61c}b\\u{2028}c");
        assert_eq!(escaped("a\nb\x1b[2J ü"), "a\\u{a}b\\u{1b}[2J ü");
    }

    #[test]
    fn a_text_is_cut_by_columns_not_by_bytes() {
        assert_eq!(shortened("abcdef", 6), "abcdef");
        assert_eq!(shortened("abcdef", 5), "abcd…");
        assert_eq!(shortened("漢字漢字", 5), "漢字…");
        assert_eq!(shortened("漢字漢字", 4), "漢…");
        assert_eq!(shortened("abc", 0), "");
    }

    #[test]
    fn a_region_goes_back_to_where_it_began() {
        let (mut region, mut out) = (Region::default(), Vec::new());
        let lines = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
        region.draw(&mut out, lines(&["one", "two"]), 80).unwrap();
        assert!(!String::from_utf8_lossy(&out).contains("\x1b[2F"));
        out.clear();
        region.draw(&mut out, lines(&["one", "two"]), 80).unwrap();
        assert!(out.is_empty(), "what stands is not drawn again");
        region.draw(&mut out, lines(&["three"]), 80).unwrap();
        let update = String::from_utf8_lossy(&out).into_owned();
        assert_eq!(update, format!("{HOLD}\x1b[2Fthree{ERASE_LINE}\n{ERASE_BELOW}{SHOW}"));
    }

    #[test]
    fn unchanged_lines_at_the_top_are_not_rewritten() {
        let (mut region, mut out) = (Region::default(), Vec::new());
        region.draw(&mut out, vec!["header".to_owned(), "1 s".to_owned()], 80).unwrap();
        out.clear();
        region.draw(&mut out, vec!["header".to_owned(), "2 s".to_owned()], 80).unwrap();
        assert_eq!(
            String::from_utf8_lossy(&out),
            format!("{HOLD}\x1b[1F2 s{ERASE_LINE}\n{ERASE_BELOW}{SHOW}")
        );
    }

    #[test]
    fn a_narrower_terminal_wraps_what_was_drawn() {
        let (mut region, mut out) = (Region::default(), Vec::new());
        region.draw(&mut out, vec![Tone::Good.paint(&"x".repeat(70), true)], 80).unwrap();
        out.clear();
        region.draw(&mut out, vec!["short".to_owned()], 40).unwrap();
        assert!(String::from_utf8_lossy(&out).contains("\x1b[2F"));
    }
}
