//! The results of `kflare check`, and their text.

use std::fmt::Display;

use crate::cluster::ClusterError;
use crate::output::terminal::{Tone, harmless};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Passed,
    Warning,
    Failed,
}

/// One line for each check.
#[derive(Debug, Default)]
pub(super) struct Report(Vec<(Verdict, String)>);

impl Report {
    pub(super) fn add(&mut self, verdict: Verdict, subject: &str, text: impl Display) {
        self.0.push((verdict, format!("{subject}: {text}")));
    }

    /// Adds a failure if the cluster could not be read.
    pub(super) fn read<T>(&mut self, subject: &str, outcome: Result<T, ClusterError>) -> Option<T> {
        outcome.map_err(|error| self.add(Verdict::Failed, subject, format!("not checked: {error}"))).ok()
    }

    pub(super) fn failures(&self) -> usize {
        self.0.iter().filter(|(verdict, _)| *verdict == Verdict::Failed).count()
    }

    pub(super) fn render(&self, colour: bool) -> String {
        let line = |(verdict, text): &(Verdict, String)| {
            let (tone, word) = match verdict {
                Verdict::Passed => (Tone::Good, "ok  "),
                Verdict::Warning => (Tone::Unsure, "warn"),
                Verdict::Failed => (Tone::Bad, "FAIL"),
            };
            format!("{}  {}\n", tone.paint(word, colour), harmless(text))
        };
        let lines: String = self.0.iter().map(line).collect();
        format!("{lines}\n{} of {} checks failed.\n", self.failures(), self.0.len())
    }
}
