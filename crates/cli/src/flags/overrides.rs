//! Records which flags the user gave, because only those take precedence over the operator's own settings.

use std::collections::BTreeMap;

use clap::parser::ValueSource;
use clap::{ArgMatches, Args, Command, FromArgMatches};

use super::operator_flags;

/// The values of flags, by their IDs in clap.
pub(crate) type Values = BTreeMap<String, Vec<String>>;

/// The flags that are on the command line or in the environment.
///
/// It adds no flag. Flatten it as the first field, because clap removes each value as it fills the other fields.
#[derive(Default)]
pub struct Overrides {
    pub(crate) command_line: Values,
    /// Those of the command's own variables.
    pub(crate) environment: Values,
    /// Those of the variables of `kflare run` that describe an operator. They are not validated, because a shell may have them for
    /// another program.
    pub(crate) of_run: Values,
}

/// Leaves out the values, one of which may be a token.
impl std::fmt::Debug for Overrides {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Overrides").finish_non_exhaustive()
    }
}

impl Overrides {
    /// Reads the variables of `kflare run`, for a command that has none of its flags.
    pub(crate) fn of_environment() -> Self {
        let of_run = operator_flags::read_variables(|name| std::env::var(name).ok());
        Self { command_line: Values::new(), environment: Values::new(), of_run }
    }

    pub(crate) fn has(&self, id: &str) -> bool {
        self.command_line.contains_key(id) || self.environment.contains_key(id)
    }
}

/// Returns the values that come from one source.
pub(crate) fn values(matches: &ArgMatches, source: ValueSource) -> Values {
    let ids = matches.ids().map(clap::Id::as_str).filter(|id| matches.value_source(id) == Some(source));
    let raw = |id| matches.get_raw(id).into_iter().flatten().map(|it| it.to_string_lossy().into_owned());
    ids.map(|id| (id.to_owned(), raw(id).collect())).collect()
}

impl FromArgMatches for Overrides {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        Ok(Self {
            command_line: values(matches, ValueSource::CommandLine),
            environment: values(matches, ValueSource::EnvVariable),
            ..Self::of_environment()
        })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|found| *self = found)
    }
}

impl Args for Overrides {
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        command
    }
}
