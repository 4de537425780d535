//! Gives the flags of `kflare run` to the commands that describe an operator, and keeps them out of their help.

use std::sync::LazyLock;

use clap::builder::Resettable;
use clap::{Arg, Args, Command, Id};

use super::{IngressArguments, OwnershipArguments, RunArguments, ScopeArguments};

/// Stands in the help for the hidden flags.
pub(crate) const NOTE: &str =
    "Flags of `kflare run`, such as --owner-id and --watch-namespaces, also work here.";

/// It selects one of several operators.
const LEASE: &str = "leader_election_id";

static FLAGS: LazyLock<Vec<Id>> = LazyLock::new(|| {
    let groups =
        [ScopeArguments::augment_args, IngressArguments::augment_args, OwnershipArguments::augment_args];
    let command = groups.into_iter().fold(Command::new("run"), |command, add| add(command));
    command.get_arguments().map(|flag| flag.get_id().clone()).collect()
});

/// A command that reads the operator's settings.
pub(crate) trait OperatorFlags {
    /// Accepts every flag of `kflare run`, and says so before the `examples`. The help shows only those for which the command
    /// has a use of its `own`.
    fn operator_flags(self, own: &[&str], examples: &str) -> Self;
}

impl OperatorFlags for Command {
    fn operator_flags(self, own: &[&str], examples: &str) -> Self {
        let mut command = self.mut_args(|flag| hide(flag, own)).after_help(format!("{NOTE}\n\n{examples}"));
        // These need no field, because `Overrides` records them by their IDs.
        for flag in RunArguments::augment_args(Self::new("run")).get_arguments() {
            if command.get_arguments().all(|known| known.get_id() != flag.get_id()) {
                // A shell may have LOG_LEVEL or CONTROLLERS for another program, and a command may have its own -v.
                command =
                    command.arg(flag.clone().hide(true).env(Resettable::Reset).short(Resettable::Reset));
            }
        }
        command
    }
}

fn hide(flag: Arg, own: &[&str]) -> Arg {
    let id = flag.get_id().as_str();
    if id == LEASE || own.contains(&id) {
        flag.help_heading(None)
    } else if FLAGS.contains(flag.get_id()) {
        flag.hide(true)
    } else {
        flag
    }
}
