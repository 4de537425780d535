//! Parses the `kflare` command line and dispatches to the module that implements the command.

use std::io::{self, Write};
use std::process::ExitCode;
use std::sync::Arc;

use clap::builder::{Resettable, StyledStr};
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, CommandFactory, FromArgMatches, Parser, Subcommand};

use crate::cloudflare::calls::Calls;
use crate::commands::{
    check, clusters, completions, crds, export, init, plan, run, sandbox, selftest, status, uninstall,
};
use crate::export::arguments::ExportArguments;
use crate::failure::{self, FAILED, failed};
use crate::flags::operator_flags::has_common_variable;
use crate::flags::run::RunArguments;
use crate::output::tell;

/// The command line of `kflare`.
#[derive(Parser, Debug)]
#[command(name = "kflare", arg_required_else_help = true, args_override_self = true, after_help = EXAMPLES)]
#[command(version = env!("KFLARE_BUILD_VERSION"), about = "A Kubernetes operator for Cloudflare")]
pub struct Cli {
    /// The command to run.
    #[command(subcommand)]
    pub command: Command,
}

const EXAMPLES: &str = "\
Examples:
  # try kflare without a cluster or a Cloudflare account
  kflare sandbox

  # get from an API token to the commands that install kflare
  kflare init

  # show what a manifest would change, or what has drifted
  kflare plan -f record.yaml
  kflare plan --all

  # write manifests that adopt an existing zone
  kflare export --zone example.com -o cloudflare/

Run `kflare COMMAND --help` for a command's flags and examples. The manual is in docs/; start with docs/quick-start.md.";

/// The top-level commands.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// Run kflare against a simulated Kubernetes and a simulated Cloudflare
    Sandbox(Box<sandbox::SandboxArguments>),
    /// Check an API token, and write the values that install kflare with Helm
    Init(Box<init::InitArguments>),
    /// Run the operator against a cluster
    ///
    /// Most flags can also be set with the environment variable shown next to them. The flag takes precedence.
    /// Durations use Go syntax: 30s, 5m, 1h30m.
    ///
    /// On SIGTERM or Ctrl-C, kflare finishes the work in progress, releases its Lease and exits with 0. A second signal
    /// stops it immediately.
    Run(Box<RunArguments>),
    /// Show what manifests would change, without changing anything
    Plan(Box<plan::PlanArguments>),
    /// Check an installation and its tokens, and show why resources fail
    Check(Box<check::CheckArguments>),
    /// Show the resources, and trace the requests for a host
    Status(Box<status::StatusArguments>),
    /// Test kflare on your Cloudflare account, with temporary objects
    Selftest(Box<selftest::SelftestArguments>),
    /// Write manifests that adopt the objects of a Cloudflare account
    Export(Box<ExportArguments>),
    /// List the clusters in the ownership registry, or forget a lost one
    Clusters(Box<clusters::ClustersArguments>),
    /// Delete what kflare created for Ingresses and routes, or its finalizers
    Uninstall(Box<uninstall::UninstallArguments>),
    /// Print the CustomResourceDefinitions
    Crds(crds::CrdsArguments),
    /// Print a shell completion script
    Completions(completions::CompletionsArguments),
    /// Print the version
    #[command(after_help = "Examples:\n  kflare version")]
    Version,
}

impl Command {
    /// Whether a broken pipe must count as a failure. This holds for commands whose exit code reports a result, and for
    /// the operator, where a broken pipe is a lost network connection.
    fn answers(&self) -> bool {
        match self {
            Self::Sandbox(arguments) => arguments.command.is_some() || arguments.serve.once,
            Self::Init(_)
            | Self::Run(_)
            | Self::Plan(_)
            | Self::Check(_)
            | Self::Status(_)
            | Self::Selftest(_)
            | Self::Export(_)
            | Self::Clusters(_)
            | Self::Uninstall(_) => true,
            Self::Crds(_) | Self::Completions(_) | Self::Version => false,
        }
    }
}

/// Parses the command line, runs the command and returns its exit code.
pub fn main() -> ExitCode {
    // Both HTTP clients take the process's default provider; without one the first TLS connection panics.
    if operator::tls::provider().install_default().is_err() {
        return failed(&anyhow::anyhow!("another TLS provider is already installed: please report this"));
    }
    let line = match command_line() {
        Ok(line) => line,
        Err(code) => return code,
    };
    let (answers, calls) = (line.command.answers(), Arc::new(Calls::default()));
    let outcome = match line.command {
        Command::Sandbox(arguments) => sandbox::execute(&arguments),
        Command::Init(arguments) => init::execute(&arguments, &calls).map(|()| ExitCode::SUCCESS),
        Command::Run(arguments) => run::execute(&arguments),
        Command::Plan(arguments) => {
            let checked = crate::flags::cloudflare_url::check(&arguments.cloudflare_api_url);
            checked.map_err(Into::into).and_then(|()| plan::execute(&arguments, &calls))
        }
        Command::Check(arguments) => check::execute(&arguments, &calls),
        Command::Status(arguments) => status::execute(&arguments, &calls),
        Command::Selftest(arguments) => selftest::execute(&arguments, &calls),
        Command::Export(arguments) => export::execute(&arguments, &calls).map(|()| ExitCode::SUCCESS),
        Command::Clusters(arguments) => clusters::execute(&arguments, &calls).map(|()| ExitCode::SUCCESS),
        Command::Uninstall(arguments) => uninstall::execute(&arguments, &calls),
        Command::Crds(arguments) => crds::execute(&arguments).map(|()| ExitCode::SUCCESS),
        Command::Completions(arguments) => {
            completions::execute(&arguments, &Cli::command()).map(|()| ExitCode::SUCCESS)
        }
        Command::Version => write!(io::stdout(), "{}", Cli::command().render_version())
            .map(|()| ExitCode::SUCCESS)
            .map_err(Into::into),
    };
    let other_server = failure::other_server(&outcome, &calls);
    let code = outcome.unwrap_or_else(|error| {
        if !answers && is_broken_pipe(&error) { ExitCode::SUCCESS } else { failed(&error) }
    });
    if let Some(note) = other_server {
        failure::note(&note);
    }
    code
}

/// Parses the command line. For a usage error or a help request, prints the text and returns the exit code as `Err`.
///
/// Usage errors exit with 1 instead of clap's 2, because `kflare plan` uses 2 to report pending changes.
fn command_line() -> Result<Cli, ExitCode> {
    let mut command =
        crate::output::help::fitted(without_empty_variables(Cli::command()), crate::output::help::columns());
    let matches = command.try_get_matches_from_mut(std::env::args_os());
    if let Ok(matches) = &matches {
        name_common_variables(&command, matches);
    }
    matches.and_then(|matches| Cli::from_arg_matches(&matches)).map_err(|error| {
        let error = with_tip(error);
        let printed = error.print().and_then(|()| io::stdout().flush());
        let is_missing = printed.is_err_and(|error| error.kind() != io::ErrorKind::BrokenPipe);
        if error.use_stderr() || is_missing { ExitCode::from(FAILED) } else { ExitCode::SUCCESS }
    })
}

/// Says which flags got their value from a variable that the shell may have for another program. The operator is configured that way.
fn name_common_variables(command: &clap::Command, matches: &ArgMatches) {
    for flag in command.get_arguments().filter(|flag| has_common_variable(flag)) {
        if let (Some(ValueSource::EnvVariable), Some(long), Some(variable)) =
            (matches.value_source(flag.get_id().as_str()), flag.get_long(), flag.get_env())
        {
            tell(&format!("Note: --{long} comes from the variable {}.\n", variable.display()));
        }
    }
    if let Some((name, matches)) = matches.subcommand().filter(|(name, _)| *name != "run")
        && let Some(command) = command.find_subcommand(name)
    {
        name_common_variables(command, matches);
    }
}

/// Adds a tip for `kflare install`, and for `-f *.yaml`. The shell expands that pattern, and only the first file belongs to
/// the flag.
fn with_tip(mut error: clap::Error) -> clap::Error {
    if matches!(error.get(ContextKind::InvalidSubcommand), Some(ContextValue::String(name)) if name == "install")
    {
        // The most similar command is `uninstall`.
        error.remove(ContextKind::SuggestedSubcommand);
        let tip = StyledStr::from("Helm installs kflare: run `kflare init`, or see docs/quick-start.md");
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip]));
    }
    let Some(ContextValue::String(argument)) = error.get(ContextKind::InvalidArg) else { return error };
    let is_file = [".yaml", ".yml", ".json"].iter().any(|end| argument.ends_with(end));
    if error.kind() == ErrorKind::UnknownArgument && is_file {
        let tip = StyledStr::from("repeat -f for each file, or name the directory");
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip]));
    }
    error
}

/// Treats an empty environment variable as unset, because Helm charts often set them that way. The Go kflare and
/// STRRL's ingress controller do the same. Also hides the values of variables in help, since they may be secret.
fn without_empty_variables(command: clap::Command) -> clap::Command {
    let known = |argument: Arg| {
        let argument = argument.hide_env_values(true);
        let value = argument.get_env().and_then(std::env::var_os);
        if value.is_some_and(|value| value.as_encoded_bytes().trim_ascii().is_empty()) {
            argument.env(Resettable::Reset)
        } else {
            argument
        }
    };
    command.mut_args(known).mut_subcommands(without_empty_variables)
}

/// Whether the error is a broken pipe, as in `kflare crds | head`.
fn is_broken_pipe(error: &anyhow::Error) -> bool {
    let mut causes = error.chain().filter_map(|cause| cause.downcast_ref::<io::Error>());
    causes.any(|cause| cause.kind() == io::ErrorKind::BrokenPipe)
}

#[cfg(test)]
mod tests;
