//! Lays out `--help`: wraps prose to the terminal's width, but leaves examples unwrapped so that they can be copied.
//!
//! The help texts themselves are the doc comments of the flags.

use clap::Command;

use crate::output::terminal::{self, wrapped};

/// The maximum width of help, since longer lines are hard to read. Also the width used when none is known.
const COLUMNS_MAX: usize = 100;

/// The prefix of lines that are never wrapped: examples and their comments.
const VERBATIM: &str = "  ";

/// The part of clap's help template that comes before the list of flags.
const ABOVE: &str = "{before-help}{about-with-newline}\n{usage-heading} {usage}";

/// Returns the width for help: that of the terminal, or else the `COLUMNS` environment variable.
pub(crate) fn columns() -> usize {
    let variable = || std::env::var("COLUMNS").ok()?.parse().ok();
    let known = terminal::size().map(|(columns, _)| columns).or_else(variable);
    known.unwrap_or(COLUMNS_MAX).min(COLUMNS_MAX)
}

/// Formats the help of `command` and its subcommands for the given width.
///
/// clap wraps every line of `after_help`, including examples, but does not wrap its template. The text is therefore
/// wrapped here and moved into the template.
pub(crate) fn fitted(command: Command, columns: usize) -> Command {
    let header = *command.get_styles().get_header();
    let command = command.term_width(columns).mut_subcommands(|command| fitted(command, columns));
    let Some(below) = command.get_after_help() else { return command };
    let titled = |line: String| match line.ends_with(':') && !line.starts_with(VERBATIM) {
        true => format!("{header}{line}{header:#}"),
        false => line,
    };
    let below: Vec<String> = lines(&below.to_string(), columns).into_iter().map(titled).collect();
    let has_arguments = command.get_arguments().next().is_some() || command.has_subcommands();
    let arguments = if has_arguments { "\n\n{all-args}" } else { "" };
    let template = format!("{ABOVE}{arguments}\n\n{}", below.join("\n"));
    command.help_template(template)
}

/// Splits `text` into lines. Consecutive lines that are not examples are joined into a paragraph and wrapped.
fn lines(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut paragraph = String::new();
    for line in text.lines() {
        if line.is_empty() || line.starts_with(VERBATIM) {
            lines.extend(wrapped(&std::mem::take(&mut paragraph), columns));
            lines.push(line.to_owned());
        } else {
            let gap = if paragraph.is_empty() { "" } else { " " };
            paragraph.push_str(gap);
            paragraph.push_str(line);
        }
    }
    lines.extend(wrapped(&paragraph, columns));
    lines
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory, Parser};

    use super::*;
    use crate::command_line::Cli;

    /// Returns every command, hidden ones included, with its long help at the given width.
    fn helps(columns: usize) -> Vec<(Command, String)> {
        let mut command = fitted(Cli::command(), columns);
        command.build();
        let (mut open, mut helps) = (vec![command], Vec::new());
        while let Some(mut command) = open.pop() {
            let help = command.render_long_help().to_string();
            open.extend(command.get_subcommands().filter(|child| child.get_name() != "help").cloned());
            helps.push((command, help));
        }
        helps
    }

    #[test]
    fn help_is_as_wide_as_the_terminal_and_examples_are_whole() {
        for columns in [60, 80, 100] {
            for (command, help) in helps(columns) {
                let name = command.get_name();
                let source = command.get_after_help().map(ToString::to_string).unwrap_or_default();
                let examples: Vec<&str> = source.lines().filter(|line| line.starts_with(VERBATIM)).collect();
                for example in &examples {
                    assert!(
                        help.lines().any(|line| line == *example),
                        "{name}, {columns}: {example:?}\n{help}"
                    );
                }
                let long = |line: &&str| terminal::width(line) > columns && !examples.contains(line);
                // clap does not wrap usage lines or single words either.
                let long: Vec<_> =
                    help.lines().filter(long).filter(|line| line.trim().contains(' ')).collect();
                assert!(long.iter().all(|line| line.contains("Usage:")), "{name}, {columns}: {long:#?}");
            }
        }
    }

    #[test]
    fn short_help_of_run_fits_two_screens() {
        let error = fitted(Cli::command(), 80).try_get_matches_from(["kflare", "run", "-h"]).unwrap_err();
        assert_eq!(error.kind(), clap::error::ErrorKind::DisplayHelp);
        let help = error.to_string();
        assert!(help.lines().count() <= 48, "{} lines:\n{help}", help.lines().count());
        assert!(help.lines().all(|line| terminal::width(line) <= 80), "{help}");
    }

    #[test]
    fn hidden_flags_are_absent_from_help_but_still_parse() {
        for (command, hidden) in [
            ("run", "--timings-factor=0.5"),
            ("run", "--leader-elect"),
            ("run", "--enable-http2"),
            ("run", "--zap-devel"),
            ("run", "--zap-stacktrace-level=error"),
            ("run", "--zap-time-encoding=epoch"),
        ] {
            let line = |last: &'static str| ["kflare"].into_iter().chain(command.split(' ')).chain([last]);
            assert!(Cli::try_parse_from(line(hidden)).is_ok(), "{command} {hidden}");
            let name = hidden.split_once('=').map_or(hidden, |(name, _)| name);
            for flag in ["-h", "--help"] {
                let error = fitted(Cli::command(), 80).try_get_matches_from(line(flag)).unwrap_err();
                assert_eq!(error.kind(), clap::error::ErrorKind::DisplayHelp);
                let help = error.to_string();
                let mut words = help.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
                assert!(words.all(|word| word != name), "{command} {flag} shows {name}:\n{help}");
            }
        }
    }

    #[test]
    fn no_example_is_wider_than_most_terminals() {
        for (command, _) in helps(80) {
            let source = command.get_after_help().map(ToString::to_string).unwrap_or_default();
            let wide: Vec<_> =
                source.lines().filter(|line| line.starts_with(VERBATIM) && line.len() > 80).collect();
            assert_eq!(wide, [""; 0], "{}", command.get_name());
            assert!(
                !source.contains('{'),
                "{}: clap would treat braces as template tags",
                command.get_name()
            );
        }
    }

    #[test]
    fn paragraphs_flow_and_examples_stay() {
        let text =
            "One two\nthree four five.\n\nExamples:\n  # a comment that is longer than it all\n  kflare plan";
        assert_eq!(
            lines(text, 14),
            [
                "One two three",
                "four five.",
                "",
                "Examples:",
                "  # a comment that is longer than it all",
                "  kflare plan"
            ]
        );
        assert_eq!(wrapped("no-word-is-ever-cut at all", 5), ["no-word-is-ever-cut", "at", "all"]);
    }

    #[test]
    fn every_command_teaches_by_example() {
        for (command, help) in helps(80).into_iter().filter(|(command, _)| command.get_name() != "help") {
            let name = command.get_bin_name().unwrap_or_else(|| command.get_name()).to_owned();
            assert!(help.lines().any(|line| line.starts_with(&format!("  {name}"))), "{name}:\n{help}");
        }
    }
}
