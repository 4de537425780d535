//! `kflare completions`: prints a shell completion script without installing it.

use std::io::{self, Write};

use anyhow::Context;
use clap::{Args, Command};
use clap_complete::Shell;

/// The arguments of `kflare completions`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CompletionsArguments {
    /// The shell to generate the script for
    #[arg(value_name = "SHELL")]
    pub shell: Shell,
}

const EXAMPLES: &str = "\
The script is printed to standard output. Generate it again after you upgrade kflare.

Examples:
  # bash (needs the bash-completion package); takes effect in new shells
  mkdir -p ~/.local/share/bash-completion/completions
  kflare completions bash \\
    > ~/.local/share/bash-completion/completions/kflare

  # zsh; ~/.zshrc must set fpath=(~/.zfunc $fpath) before compinit runs
  mkdir -p ~/.zfunc
  kflare completions zsh > ~/.zfunc/_kflare

  # fish
  mkdir -p ~/.config/fish/completions
  kflare completions fish > ~/.config/fish/completions/kflare.fish

  # elvish
  kflare completions elvish >> ~/.config/elvish/rc.elv

  # PowerShell; takes effect in new shells
  kflare completions powershell >> $PROFILE

  # bash, for the current shell only
  source <(kflare completions bash)";

/// Prints the script.
/// Fails if standard output cannot be written.
pub fn execute(arguments: &CompletionsArguments, command: &Command) -> anyhow::Result<()> {
    let script = script(arguments.shell, command);
    io::stdout().lock().write_all(&script).context("cannot write to standard output")
}

/// Generates the script in memory, because the generator panics on a write error.
fn script(shell: Shell, command: &Command) -> Vec<u8> {
    let mut command = without_hidden(command);
    let mut script = Vec::new();
    let name = command.get_name().to_owned();
    clap_complete::generate(shell, &mut command, name, &mut script);
    script
}

/// Copies a command without its hidden flags and subcommands, which the generator would otherwise offer.
fn without_hidden(command: &Command) -> Command {
    // clap takes only static names. The few leaked bytes do not matter in a command that prints and exits.
    let leak = |text: &str| -> &'static str { text.to_owned().leak() };
    let flags = command.get_arguments().filter(|flag| !flag.is_hide_set());
    let subcommands = command.get_subcommands().filter(|subcommand| !subcommand.is_hide_set());
    let mut visible = Command::new(leak(command.get_name()))
        .args(flags.cloned())
        .subcommands(subcommands.map(without_hidden));
    if let Some(about) = command.get_about() {
        visible = visible.about(about.clone());
    }
    if let Some(version) = command.get_version() {
        visible = visible.version(leak(version));
    }
    visible
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory, ValueEnum};

    use super::*;
    use crate::command_line::Cli;

    /// Collects the names of all subcommands and long flags that help shows, recursively.
    fn words(command: &Command, words: &mut Vec<String>) {
        let flags = command.get_arguments().filter(|flag| !flag.is_hide_set());
        words.extend(flags.filter_map(|flag| flag.get_long().map(str::to_owned)));
        for subcommand in command.get_subcommands().filter(|subcommand| !subcommand.is_hide_set()) {
            words.push(subcommand.get_name().to_owned());
            self::words(subcommand, words);
        }
    }

    #[test]
    fn every_script_offers_the_visible_commands_and_flags_only() {
        let mut expected = Vec::new();
        words(&Cli::command(), &mut expected);
        for name in ["run", "plan", "completions", "quiet", "drift-check-interval"] {
            assert!(expected.iter().any(|word| word == name), "{name} is not in {expected:?}");
        }
        for shell in Shell::value_variants() {
            let script = String::from_utf8(script(*shell, &Cli::command())).unwrap();
            let found: Vec<_> =
                script.split(|letter: char| !letter.is_alphanumeric() && letter != '-').collect();
            let offers = |word: &str| {
                found.iter().any(|found| *found == word || found.strip_prefix("--") == Some(word))
            };
            for word in &expected {
                assert!(offers(word), "{shell}: {word}");
            }
            for word in ["sim", "bench", "crashes", "timings-factor", "leader-elect"] {
                assert!(!offers(word), "{shell}: {word} is hidden");
            }
        }
    }
}
