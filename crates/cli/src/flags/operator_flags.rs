//! Gives the flags of `kflare run` to the commands that describe an operator, and keeps them out of their help.

use std::collections::BTreeMap;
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

/// The variables of `kflare run` that describe an operator, by the IDs of their flags.
static VARIABLES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let command = RunArguments::augment_args(Command::new("run"));
    let describing = command.get_arguments().filter(|flag| {
        FLAGS.contains(flag.get_id())
            || ["namespace", "default_deletion_policy"].contains(&flag.get_id().as_str())
    });
    describing
        .filter_map(|flag| Some((flag.get_id().to_string(), flag.get_env()?.to_str()?.to_owned())))
        .collect()
});

/// Returns the variable of the flag of `kflare run` with this ID.
pub(crate) fn variable(id: &str) -> &'static str {
    VARIABLES.get(id).map_or("", String::as_str)
}

/// Returns the values of those variables that are not empty, by the IDs of their flags.
pub(crate) fn read_variables(read: impl Fn(&str) -> Option<String>) -> BTreeMap<String, Vec<String>> {
    let values = VARIABLES.iter().filter_map(|(id, name)| Some((id.clone(), read(name)?)));
    values.filter(|(_, value)| !value.trim().is_empty()).map(|(id, value)| (id, vec![value])).collect()
}

/// Whether a shell may have a flag's variable for another program, as with `NAMESPACE`. The variables that name Cloudflare's API,
/// an account and a token mean the same to every program.
pub(crate) fn has_common_variable(flag: &Arg) -> bool {
    const OF_CLOUDFLARE: [&str; 3] = ["CLOUDFLARE_API_URL", "CLOUDFLARE_ACCOUNT_ID", "CLOUDFLARE_API_TOKEN"];
    let name = flag.get_env().and_then(|name| name.to_str());
    name.is_some_and(|name| !name.starts_with("KFLARE_") && !OF_CLOUDFLARE.contains(&name))
}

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
    // `OperatorSettings` decides whether such a variable applies, and then names it.
    let flag = if has_common_variable(&flag) { flag.env(Resettable::Reset) } else { flag };
    let id = flag.get_id().as_str();
    if id == LEASE || own.contains(&id) {
        flag.help_heading(None)
    } else if FLAGS.contains(flag.get_id()) {
        flag.hide(true)
    } else {
        flag
    }
}
