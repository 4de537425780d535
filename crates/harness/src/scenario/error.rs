//! Errors from parsing and running a scenario. An error about a line includes the file name and the line number.

use std::path::PathBuf;

use operator::telemetry::escape::cut;

use kinds::spelling::nearest;

/// Characters of a word that a message quotes: longer than every word of the language, so that what is wrong is seen, and
/// a line that is no scenario at all does not fill the screen.
const WORD_CHARACTERS: usize = 80;

/// An error from reading or parsing a scenario file.
#[derive(Debug, thiserror::Error)]
pub enum ScriptError {
    /// The file is missing or unreadable.
    #[error("cannot read the scenario {}", path.display())]
    Read {
        /// The file.
        path: PathBuf,
        /// The operating system's word.
        source: std::io::Error,
    },
    /// A line that is not in the language.
    #[error("{file}:{line}: {problem}")]
    Line {
        /// The script's name.
        file: String,
        /// Counted from 1.
        line: usize,
        /// What is wrong, with the word and the fix.
        problem: Problem,
    },
}

/// A syntax error in one line of a scenario.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    /// A word that should be one of a closed list.
    #[error("unknown {what} {}; {}expected one of: {known}", quoted(.word), meant(.nearest))]
    Unknown {
        /// What the word should be.
        what: &'static str,
        /// The word.
        word: String,
        /// The known word that was probably meant.
        nearest: Option<String>,
        /// All known words.
        known: String,
    },
    /// The line ends too early.
    #[error("{command}: missing {what}; usage: `{usage}`")]
    Missing {
        /// The command.
        command: &'static str,
        /// What should stand there.
        what: &'static str,
        /// How the command is written.
        usage: &'static str,
    },
    /// A word that means nothing there.
    #[error("{command}: unexpected argument {}; usage: `{usage}`", quoted(.word))]
    Surplus {
        /// The command.
        command: &'static str,
        /// The word.
        word: String,
        /// How the command is written.
        usage: &'static str,
    },
    /// A word that does not have its form.
    #[error("{} is not {what}", quoted(.word))]
    Malformed {
        /// The word.
        word: String,
        /// The form it should have, with an example.
        what: &'static str,
    },
    /// A quote that is never closed.
    #[error("unterminated quote at {}; add a closing `\"`", quoted(.word))]
    OpenQuote {
        /// The text from the quote on.
        word: String,
    },
    /// `world` after the first command.
    #[error("`world` sets the initial state and must be the first command; move it to the top")]
    LateWorld,
}

fn quoted(word: &str) -> String {
    format!("{:?}", cut(word, WORD_CHARACTERS))
}

fn meant(nearest: &Option<String>) -> String {
    nearest.as_ref().map(|word| format!("did you mean {word:?}? ")).unwrap_or_default()
}

impl Problem {
    /// An unknown word, with the nearest of the known ones.
    pub(super) fn unknown<'a>(
        what: &'static str,
        word: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> Self {
        let known: Vec<&str> = known.into_iter().collect();
        let nearest = nearest(word, known.iter().copied());
        Self::Unknown {
            what,
            word: word.to_owned(),
            nearest: nearest.map(str::to_owned),
            known: known.join(", "),
        }
    }
}

/// A scenario step that failed, or an expectation that was not met.
#[derive(Debug, thiserror::Error)]
#[error("{file}:{line}: `{text}`: {message}")]
pub struct Failure {
    /// The script's name.
    pub file: String,
    /// Counted from 1.
    pub line: usize,
    /// The line.
    pub text: String,
    /// What was found instead.
    pub message: String,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_word_is_offered() {
        let problem = Problem::unknown("command", "setle", ["apply", "settle", "delete"]);
        assert_eq!(
            problem.to_string(),
            "unknown command \"setle\"; did you mean \"settle\"? expected one of: apply, settle, delete"
        );
        let problem = Problem::unknown("command", "apiVersion:", ["apply", "point"]);
        assert_eq!(problem.to_string(), "unknown command \"apiVersion:\"; expected one of: apply, point");
    }

    #[test]
    fn a_word_of_many_control_characters_is_quoted_in_part() {
        let word = "\u{7}".repeat(1_000);
        for problem in [
            Problem::unknown("command", &word, ["apply"]),
            Problem::Surplus { command: "start", word: word.clone(), usage: "start" },
            Problem::Malformed { word: word.clone(), what: "a number" },
            Problem::OpenQuote { word },
        ] {
            let said = problem.to_string();
            assert!(said.chars().count() < 600, "{said}");
        }
    }
}
