//! Keeps the operator's flags out of the help of the other commands, which accept them only to describe an operator.

use std::sync::LazyLock;

use clap::{Arg, Args, Command, Id};

use super::{IngressArguments, OwnershipArguments, ScopeArguments};

/// Stands in the help for the hidden flags.
const NOTE: &str = "Flags of `kflare run`, such as --owner-id and --watch-namespaces, also work here.";

/// It selects one of several operators.
const LEASE: &str = "leader_election_id";

static FLAGS: LazyLock<Vec<Id>> = LazyLock::new(|| {
    let groups =
        [ScopeArguments::augment_args, IngressArguments::augment_args, OwnershipArguments::augment_args];
    let command = groups.into_iter().fold(Command::new("run"), |command, add| add(command));
    command.get_arguments().map(|flag| flag.get_id().clone()).collect()
});

/// Hides a flag of the operator, unless the command has a use of its `own` for it.
pub(crate) fn hide(flag: Arg, own: &[&str]) -> Arg {
    let id = flag.get_id().as_str();
    if id == LEASE || own.contains(&id) {
        flag.help_heading(None)
    } else if FLAGS.contains(flag.get_id()) {
        flag.hide(true)
    } else {
        flag
    }
}

/// Puts the line about the hidden flags before a command's examples.
pub(crate) fn noted(examples: &str) -> String {
    format!("{NOTE}\n\n{examples}")
}
