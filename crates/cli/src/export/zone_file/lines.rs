//! Names the lines of a zone file in messages, and collects the notes about them.
//!
//! A position is a line number that counts on through each included file.

use std::collections::{BTreeMap, BTreeSet};

/// The most consecutive lines that are named one by one. A note about all records would otherwise fill the screen.
const RUN_SHOWN: usize = 20;

#[derive(Debug, Default)]
pub(crate) struct Lines {
    /// The name of each file, by the position before its first line.
    files: BTreeMap<usize, String>,
    end: usize,
    notes: BTreeMap<&'static str, BTreeSet<usize>>,
}

impl Lines {
    /// Returns the position before the file's first line.
    pub(super) fn add_file(&mut self, name: &str, lines: usize) -> usize {
        self.files.insert(self.end, name.to_owned());
        self.end += lines;
        self.end - lines
    }

    pub(crate) fn name(&self, position: usize) -> String {
        match self.files.range(..position).next_back() {
            Some((start @ 1.., file)) => format!("line {} of {file}", position - start),
            _ => format!("line {position}"),
        }
    }

    /// Adds a line to a note, in which `{}` stands for the lines.
    pub(super) fn note(&mut self, position: usize, note: &'static str) {
        self.notes.entry(note).or_default().insert(position);
    }

    pub(super) fn notes(&self) -> impl Iterator<Item = String> {
        let named = |run: &[usize]| match run {
            [first, .., last] if run.len() > RUN_SHOWN => {
                format!("{} to {}", self.name(*first), self.name(*last))
            }
            _ => Vec::from_iter(run.iter().map(|it| self.name(*it))).join(", "),
        };
        self.notes.iter().map(move |(note, positions)| {
            let positions = Vec::from_iter(positions.iter().copied());
            note.replace("{}", &Vec::from_iter(positions.chunk_by(|a, b| a + 1 == *b).map(named)).join(", "))
        })
    }
}
