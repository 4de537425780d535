//! The chores of the repository: writes generated files, and checks what the house rules can be checked for.
//! Knows no kind and decides nothing about the product.

mod bench;
mod clients;
mod codegen;
mod differential;
mod e2e;
mod fuzz;
mod kubectl;
mod product;
mod schemas;
mod servers;
mod tidy;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand};

use self::product::Build;

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Chores of the kflare repository")]
struct Arguments {
    #[command(subcommand)]
    chore: Chore,
    /// Build kflare with the release profile; the default for `bench`
    #[arg(long, global = true)]
    release: bool,
    /// Build kflare with the dev profile; the default for everything but `bench`
    #[arg(long, global = true, conflicts_with = "release")]
    debug: bool,
}

impl Arguments {
    /// The benchmark's targets for time, memory and size are those of the shipped binary, so it differs, as `cargo bench` does.
    fn build(&self) -> Build {
        let is_release = self.release || matches!(self.chore, Chore::Bench(_)) && !self.debug;
        if is_release { Build::Release } else { Build::Debug }
    }
}

#[derive(Subcommand)]
enum Chore {
    /// Write the files that are generated from kinds/*.toml
    Codegen {
        /// Write nothing; fail and name every file that is stale
        #[arg(long)]
        check: bool,
    },
    /// Check the house rules: module docs, file lengths, words, generated headers
    Tidy,
    /// Measure the product and compare with the targets, beside the sandbox and beside a real API server; needs Go
    Bench(bench::Options),
    /// Send Cloudflare's own clients to the sandbox's Cloudflare, or to a real account
    Clients(clients::Options),
    /// Ask a real API server and the sandbox the same questions and compare the answers
    Differential(differential::Options),
    /// Run the scenarios with `kflare run` beside real API servers, and hold its roles to what it used; needs Go
    E2e(e2e::Options),
    /// Try inputs that nobody thought of on everything that reads what others write; needs a C++ compiler
    Fuzz(fuzz::Options),
    /// Run ten thousand records through bad weather (`kflare sandbox load`)
    Load {
        /// Arguments of `kflare sandbox load`, such as --records 1000
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Type the same commands into kubectl on a real API server and on the sandbox and compare what it prints
    Kubectl(kubectl::Options),
    /// Renew the facts of Cloudflare's API that the sandbox's answers and kflare's requests are checked against
    Schemas(schemas::Options),
    /// Run worlds drawn from seeds, and print what fails, made small (`kflare sandbox sim`)
    Sim {
        /// Arguments of `kflare sandbox sim`, such as --seeds 200
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let (root, build) = (root(), arguments.build());
    let done = match arguments.chore {
        Chore::Codegen { check: false } => codegen::write(&root),
        Chore::Codegen { check: true } => codegen::check(&root),
        Chore::Tidy => tidy::check(&root),
        Chore::Bench(options) => bench::run(&root, build, &options),
        Chore::Clients(options) => clients::run(&root, build, &options),
        Chore::Differential(options) => differential::run(&root, build, &options),
        Chore::E2e(options) => e2e::run(&root, build, &options),
        Chore::Fuzz(options) => fuzz::run(&root, &options),
        Chore::Kubectl(options) => kubectl::run(&root, build, &options),
        Chore::Load { arguments } => product::sandbox(&root, build, "load", &arguments),
        Chore::Schemas(options) => schemas::run(&root, &options),
        Chore::Sim { arguments } => product::sandbox(&root, build, "sim", &arguments),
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
        for line in ["xtask --release sim --seeds 2", "xtask sim --release --seeds 2", "xtask bench"] {
            assert_eq!(build(line), Build::Release, "{line}");
        }
    }
}
