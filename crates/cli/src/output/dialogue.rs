//! Talks to the user of an interactive command. A test answers in place of the terminal.

use std::io::{self, IsTerminal};

use anyhow::bail;
use inquire::validator::Validation;
use inquire::{InquireError, Password, PasswordDisplayMode, Select, Text};

use super::page::Page;
use super::prompt::{print, tell};
use super::terminal::harmless;

/// Checks an answer, and returns its normal form.
pub(crate) type Parser = fn(&str) -> Result<String, String>;

/// Each question has a `refusal`, which is the error if nobody can answer. It names the flag to use instead.
pub(crate) trait Dialogue {
    /// Prints text as it is.
    fn print(&mut self, text: &str) -> anyhow::Result<()>;
    fn can_ask(&self) -> bool;
    /// Returns the position of the chosen option.
    fn select(&mut self, question: &str, options: &[String], refusal: &str) -> anyhow::Result<usize>;
    fn text(&mut self, question: &str, help: &str, parse: Parser, refusal: &str) -> anyhow::Result<String>;
    /// Reads an answer without showing it.
    fn secret(&mut self, question: &str, refusal: &str) -> anyhow::Result<String>;

    /// Prints a paragraph, wrapped to the terminal.
    fn say(&mut self, paragraph: &str) -> anyhow::Result<()> {
        let mut page = Page::of_stdout();
        page.paragraph(paragraph);
        self.print(&page.text)
    }
}

/// The dialogue on the process's terminal, if it has one.
pub(crate) struct Terminal;

impl Terminal {
    fn ask<T>(&self, refusal: &str, prompt: impl FnOnce() -> Result<T, InquireError>) -> anyhow::Result<T> {
        if !self.can_ask() {
            bail!("{refusal}");
        }
        match prompt() {
            Ok(answer) => Ok(answer),
            Err(InquireError::OperationCanceled | InquireError::OperationInterrupted) => {
                // The prompt leaves the cursor on its line.
                tell("\n");
                bail!("cancelled; nothing was written")
            }
            Err(error) => bail!("cannot ask on this terminal ({error}): {refusal}"),
        }
    }
}

impl Dialogue for Terminal {
    fn print(&mut self, text: &str) -> anyhow::Result<()> {
        print(text)
    }

    fn can_ask(&self) -> bool {
        io::stdin().is_terminal() && io::stderr().is_terminal()
    }

    fn select(&mut self, question: &str, options: &[String], refusal: &str) -> anyhow::Result<usize> {
        let (question, options) =
            (harmless(question), options.iter().map(|option| harmless(option)).collect());
        self.ask(refusal, || Select::new(&question, options).raw_prompt()).map(|option| option.index)
    }

    fn text(&mut self, question: &str, help: &str, parse: Parser, refusal: &str) -> anyhow::Result<String> {
        let validate = move |answer: &str| match parse(answer) {
            Ok(_) => Ok(Validation::Valid),
            Err(problem) => Ok(Validation::Invalid(problem.into())),
        };
        let prompt = Text::new(question).with_help_message(help).with_validator(validate);
        parse(&self.ask(refusal, || prompt.prompt())?).map_err(anyhow::Error::msg)
    }

    fn secret(&mut self, question: &str, refusal: &str) -> anyhow::Result<String> {
        let prompt =
            Password::new(question).without_confirmation().with_display_mode(PasswordDisplayMode::Hidden);
        self.ask(refusal, || prompt.with_help_message("It stays hidden while you paste it").prompt())
    }
}
