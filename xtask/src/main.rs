//! `cargo xtask`: development tasks for this repository, such as code generation, style checks, benchmarks, fuzzing and
//! tests against real API servers.

mod bench;
mod clients;
mod codegen;
mod differential;
mod e2e;
mod fuzz;
mod kind;
mod product;
mod schemas;
mod servers;
mod tidy;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand};

use self::product::Build;

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Development tasks for the kflare repository")]
struct Arguments {
    #[command(subcommand)]
    chore: Chore,
    /// Optimise kflare for speed, with the profile `fast`; `bench` defaults to the shipped build
    #[arg(long, global = true)]
    release: bool,
    /// Build kflare with the dev profile; the default for everything but `bench`
    #[arg(long, global = true, conflicts_with = "release")]
    debug: bool,
}

impl Arguments {
    /// The benchmark's targets for time, memory and size are those of the shipped binary, so it differs, as `cargo bench` does.
    fn build(&self) -> Build {
        match self.chore {
            _ if self.release => Build::Fast,
            Chore::Bench(_) if !self.debug => Build::Shipped,
            _ => Build::Debug,
        }
    }
}

#[derive(Subcommand)]
enum Chore {
    /// Generate code, CRDs, RBAC, samples and reference pages from kinds/*.toml
    Codegen {
        /// Do not write; list the out-of-date files and fail if there are any
        #[arg(long)]
        check: bool,
    },
    /// Scaffold a kind table from an OpenAPI document, or compare tables with one
    #[command(subcommand)]
    Kind(kind::Command),
    /// Check repository conventions: module docs, file lengths, forbidden words, generated files
    Tidy,
    /// Run the benchmarks against the sandbox and a real API server, and check their targets; needs Go
    Bench(bench::Options),
    /// Run Cloudflare's official SDKs against the sandbox or a real account
    Clients(clients::Options),
    /// Send the same requests to a real API server and the sandbox, and compare the responses
    Differential(differential::Options),
    /// Run the scenarios against real API servers, and compare kflare's RBAC roles with its requests; needs Go
    E2e(e2e::Options),
    /// Fuzz the code that handles untrusted input; needs a C++ compiler
    Fuzz(fuzz::Options),
    /// Run a load test with 10,000 records and injected faults (`kflare-lab load`)
    Load {
        /// Arguments of `kflare-lab load`, such as --records 1000
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Update the Cloudflare API schemas that sandbox responses and kflare's requests are validated against
    Schemas(schemas::Options),
    /// Run seeded random simulations, and print a minimised case for each failure (`kflare-lab sim`)
    Sim {
        /// Arguments of `kflare-lab sim`, such as --seeds 200
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
}

fn main() -> ExitCode {
    #[expect(deprecated, reason = "ring, as in the operator: see `operator::tls`")]
    rustls::crypto::ring::default_provider().install_default().expect("no other provider is installed");
    let arguments = Arguments::parse();
    let (root, build) = (root(), arguments.build());
    let done = match arguments.chore {
        Chore::Codegen { check: false } => codegen::write(&root),
        Chore::Codegen { check: true } => codegen::check(&root),
        Chore::Kind(command) => kind::run(&root, &command),
        Chore::Tidy => tidy::check(&root),
        Chore::Bench(options) => bench::run(&root, build, &options),
        Chore::Clients(options) => clients::run(&root, build, &options),
        Chore::Differential(options) => differential::run(&root, build, &options),
        Chore::E2e(options) => e2e::run(&root, build, &options),
        Chore::Fuzz(options) => fuzz::run(&root, &options),
        Chore::Load { arguments } => product::lab(&root, build, "load", &arguments),
        Chore::Schemas(options) => schemas::run(&root, &options),
        Chore::Sim { arguments } => product::lab(&root, build, "sim", &arguments),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// The repository's root: the parent of this crate.
fn root() -> PathBuf {
    let crate_home = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    crate_home.parent().map_or(crate_home.clone(), PathBuf::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_benchmark_builds_a_release_unless_a_flag_says_otherwise() {
        let build = |line: &str| Arguments::parse_from(line.split(' ')).build();
        for line in
            ["xtask sim --seeds 2", "xtask load", "xtask e2e", "xtask e2e --debug", "xtask bench --debug"]
        {
            assert_eq!(build(line), Build::Debug, "{line}");
        }
        assert_eq!(build("xtask bench"), Build::Shipped);
        for line in ["xtask --release sim --seeds 2", "xtask sim --release --seeds 2"] {
            assert_eq!(build(line), Build::Fast, "{line}");
        }
    }
}
