//! Lays out the results of `kflare check` and `kflare status` for a terminal.

use std::io::{self, IsTerminal};

use super::terminal::{self, Tone, harmless, width};

/// The widest line. Longer ones are hard to read, also in a log or a wide terminal.
pub(crate) const COLUMNS_MAX: usize = 100;

/// More messages than these with one reason probably differ only in names, and would bury the other lines.
pub(crate) const MESSAGES_SHOWN: usize = 5;

/// Follows the message that stands for all of them.
pub(crate) const OTHERS_IN_JSON: &str = " (the first one's message; -o json has all)";

/// The part of a message by which repeated ones are counted.
pub(crate) fn reason(message: &str) -> &str {
    message.split(':').next().unwrap_or_default()
}

/// Splits alike results into what gets one line each: every result if there are few, and otherwise all together.
pub(crate) fn counted<T>(alike: &[T]) -> impl Iterator<Item = &[T]> {
    alike.chunks(if alike.len() > MESSAGES_SHOWN { alike.len() } else { 1 })
}

/// Text that is wrapped as it is added.
#[derive(Clone)]
pub(crate) struct Page {
    pub(crate) text: String,
    pub(crate) colour: bool,
    columns: usize,
    /// The rows of the terminal. A pipe or a file has room for any number.
    pub(crate) rows: Option<usize>,
}

impl Page {
    pub(crate) fn of_stdout() -> Self {
        let columns = terminal::size().map_or(COLUMNS_MAX, |(columns, _)| columns.min(COLUMNS_MAX));
        let rows = if io::stdout().is_terminal() { terminal::size().map(|(_, rows)| rows) } else { None };
        Self { colour: terminal::wants_colour(&io::stdout()), rows, ..Self::plain(columns) }
    }

    pub(crate) const fn plain(columns: usize) -> Self {
        Self { text: String::new(), colour: false, columns, rows: None }
    }

    pub(crate) fn heading(&mut self, text: &str) {
        for line in terminal::wrapped(&harmless(text), self.columns) {
            self.text += &format!("\n{}", Tone::Strong.paint(&line, self.colour));
        }
        self.text.push('\n');
    }

    pub(crate) fn paragraph(&mut self, text: &str) {
        for line in terminal::wrapped(&harmless(text), self.columns) {
            self.text += &format!("{line}\n");
        }
    }

    /// Adds a result. `prefix` is a tree's branch or a column, which further lines continue.
    pub(crate) fn line(&mut self, (tone, mark): (Tone, &str), prefix: &str, text: &str) {
        let below: String = prefix.chars().map(|it| if "│├".contains(it) { '│' } else { ' ' }).collect();
        let below = format!("{}  {below}  ", " ".repeat(width(mark)));
        let mut start = format!("{}  {prefix}", tone.paint(mark, self.colour));
        let (text, columns) = (harmless(text), self.columns.saturating_sub(width(&below)));
        // No-break spaces keep a quoted command on one line, so that it can be copied.
        let joined = |(at, part): (usize, &str)| match at % 2 == 1 && width(part) < columns / 2 {
            true => part.replace(' ', "\u{a0}"),
            false => part.to_owned(),
        };
        for line in
            terminal::wrapped(&Vec::from_iter(text.split('`').enumerate().map(joined)).join("`"), columns)
        {
            self.text += &format!("{start}{}\n", line.replace('\u{a0}', " "));
            start.clone_from(&below);
        }
    }
}
