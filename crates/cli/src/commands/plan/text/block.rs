//! The unit of a plan's text: a heading with its details, and how its lines are wrapped.

use resources::predict::shown;
use textwrap::{Options, WordSeparator, WordSplitter};

use super::topic::Topic;
use crate::output::terminal::width;
use crate::output::{Tone, harmless};

/// The indentation of the details under a heading.
pub(super) const INDENT: &str = "    ";

/// The columns of a label such as `Goes to`, with the space after it.
const LABEL_COLUMNS: usize = 9;

/// One line before it is wrapped. Its text may come from users.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Line {
    /// The sign, the indentation or the label.
    start: String,
    pub(super) text: String,
    /// The indentation of the lines that continue it.
    hanging: usize,
    tone: Tone,
}

impl Line {
    pub(super) fn heading((sign, tone): (char, Tone), text: impl Into<String>) -> Self {
        Self { start: format!("{sign} "), text: text.into(), hanging: INDENT.len() + 2, tone }
    }

    pub(super) fn labelled(label: &str, text: impl Into<String>) -> Self {
        let start = format!("{INDENT}{label:LABEL_COLUMNS$}");
        Self { hanging: start.len(), start, text: text.into(), tone: Tone::Plain }
    }

    /// A detail, which may have its own indentation.
    pub(super) fn detail(text: &str) -> Self {
        let rest = text.trim_start_matches(' ');
        let start = format!("{INDENT}{}", &text[..text.len() - rest.len()]);
        Self { hanging: start.len() + 2, start, text: rest.to_owned(), tone: Tone::Plain }
    }

    pub(super) fn sentence(text: impl Into<String>) -> Self {
        Self { start: String::new(), text: text.into(), hanging: INDENT.len() + 2, tone: Tone::Plain }
    }

    pub(super) fn has_label(&self, label: &str) -> bool {
        self.start.trim() == label
    }

    pub(super) fn in_tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// Formats the line, in as many lines of `columns` as it needs.
    pub(super) fn render(&self, columns: Option<usize>, colour: bool) -> String {
        let text = harmless(&shown(&self.text)).into_owned();
        let columns = columns.unwrap_or(usize::MAX);
        if width(&self.start) + width(&text) <= columns {
            return self.tone.paint(&format!("{}{text}", self.start), colour) + "\n";
        }
        let hanging = " ".repeat(self.hanging);
        // A name with a hyphen stays in one piece, so that it can be searched for.
        let options = Options::new(columns)
            .initial_indent(&self.start)
            .subsequent_indent(&hanging)
            .word_separator(WordSeparator::AsciiSpace)
            .word_splitter(WordSplitter::NoHyphenation);
        textwrap::wrap(&text, options).iter().map(|line| self.tone.paint(line, colour) + "\n").collect()
    }
}

/// What a plan says about one host, resource or person, or about several that share their details.
#[derive(Clone, Debug)]
pub(super) struct Block {
    /// Decides its place.
    pub(super) topic: Topic,
    /// What the summary counts and names of it.
    pub(super) subjects: Vec<(Topic, String)>,
    pub(super) lines: Vec<Line>,
}

impl Block {
    pub(super) fn about(topic: Topic, subject: String, lines: Vec<Line>) -> Self {
        Self { topic, subjects: vec![(topic, subject)], lines }
    }

    /// A line that the summary does not count.
    pub(super) fn remark(topic: Topic, line: Line) -> Self {
        Self { topic, subjects: Vec::new(), lines: vec![line] }
    }
}
