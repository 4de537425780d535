//! The command line of `kflare-lab`.

mod bench;
mod load;
mod scenarios;
mod seeds;

use std::process::ExitCode;

use clap::Parser;
use cli::output::terminal;

/// Simulations, sweeps and benchmarks for the developers of kflare
#[derive(Parser, Debug)]
#[command(name = "kflare-lab", args_override_self = true)]
enum Command {
    /// Run randomized simulations of manifests, edits, faults and crashes, and check kflare's guarantees
    Sim(seeds::SeedArguments),
    /// Run thousands of records through injected faults, and check kflare's guarantees
    Load(load::LoadArguments),
    /// Measure the API calls, time and memory of the binary in KFLARE; takes minutes
    Bench(bench::BenchArguments),
    /// Run scenarios, also with crashes, or with the binary in KFLARE against real API servers
    Run(scenarios::RunArguments),
}

/// Parses the command line, runs the command and returns its exit code.
pub fn main() -> ExitCode {
    // The clients of real API servers take the process's default provider.
    operator::tls::provider().install_default().expect("no other provider is installed");
    let outcome = match Command::parse() {
        Command::Sim(arguments) => seeds::execute(&arguments),
        Command::Load(arguments) => load::execute(&arguments),
        Command::Bench(arguments) => bench::execute(&arguments),
        Command::Run(arguments) => scenarios::execute(&arguments),
    };
    outcome.unwrap_or_else(|error| {
        for line in format!("error: {error:#}").lines() {
            eprintln!("{}", terminal::harmless(line));
        }
        ExitCode::FAILURE
    })
}

#[test]
fn the_arguments_are_consistent() {
    <Command as clap::CommandFactory>::command().debug_assert();
}
