//! `cargo xtask bench`: runs `kflare-lab bench` against the sandbox's API server, a real one, or both. The
//! benchmarks and their targets are defined in the crate `lab`.

use std::path::{Path, PathBuf};

use anyhow::bail;
use clap::{Args, ValueEnum};

use crate::product::{self, Build};
use crate::servers::{self, Version};

/// A real server takes some 7 ms for the requests of one new record: with more than these, most of what the benchmark waits for
/// would be the server.
const SIZES_REAL: &str = "10,100,1000";

/// Command-line options.
#[derive(Args)]
pub(crate) struct Options {
    /// The API server to run against
    #[arg(long, value_name = "WHICH", default_value = "both")]
    server: Server,
    /// Path to the real API server program; built with Go if omitted
    #[arg(long, env = "KUBE_APISERVER", value_name = "FILE")]
    kube_apiserver: Option<PathBuf>,
    /// Record counts to measure; defaults to 10,100,1000,10000 on the sandbox and 10,100,1000 on a real server
    #[arg(long, value_name = "NUMBERS")]
    sizes: Option<String>,
    /// Size that the `growth` benchmarks compare with ten times as many; each has its own by default
    #[arg(long, value_name = "NUMBER")]
    growth_size: Option<String>,
    /// Output format: text, json or yaml
    #[arg(long, short, value_name = "FORMAT")]
    output: Option<String>,
    /// Report missed timing targets without failing, for machines that run other work
    #[arg(long)]
    shared_machine: bool,
    /// Benchmarks to run (see `kflare-lab bench --help`); defaults to all but `scale`
    #[arg(value_name = "ROW")]
    rows: Vec<String>,
}

/// API servers.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Server {
    /// The sandbox's API server, to which the timing targets apply
    Sandbox,
    /// A real API server
    Real,
    /// The sandbox, then a real API server
    Both,
}

/// Measures, and fails when a target is missed on either.
pub(crate) fn run(root: &Path, build: Build, options: &Options) -> anyhow::Result<()> {
    let mut missed = Vec::new();
    if options.server != Server::Real {
        let done = product::lab_with_kflare(root, build, "bench", &options.words(None));
        missed.extend(done.err().map(|error| error.context("beside the sandbox")));
    }
    if options.server != Server::Sandbox {
        let done = beside_real(root, build, options);
        missed.extend(done.err().map(|error| error.context("beside a real API server")));
    }
    match missed.is_empty() {
        true => Ok(()),
        false => {
            let all: Vec<String> = missed.iter().map(|error| format!("{error:#}")).collect();
            bail!("{}", all.join("; "))
        }
    }
}

fn beside_real(root: &Path, build: Build, options: &Options) -> anyhow::Result<()> {
    let program = match &options.kube_apiserver {
        Some(program) => std::path::absolute(program)?,
        None => servers::build(root, Version::Newest)?,
    };
    let home = root.join("target/bench");
    servers::fresh(&home)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let server = runtime.block_on(async { servers::start(&program, &home)?.ready().await })?;
    let mut words = options.words(Some(SIZES_REAL));
    let folder = server.files.directory.display().to_string();
    words.extend([
        "--cluster".to_owned(),
        folder,
        "--roles".to_owned(),
        "deploy/rbac/manager.yaml".to_owned(),
    ]);
    product::lab_with_kflare(root, build, "bench", &words)
}

impl Options {
    /// The arguments of `kflare-lab bench`.
    fn words(&self, sizes: Option<&str>) -> Vec<String> {
        let mut words = self.rows.clone();
        words.extend(self.shared_machine.then(|| "--shared-machine".to_owned()));
        let sizes = self.sizes.as_deref().or(sizes);
        let (growth_size, output) = (self.growth_size.as_deref(), self.output.as_deref());
        for (flag, value) in [("--sizes", sizes), ("--growth-size", growth_size), ("--output", output)] {
            words.extend(value.into_iter().flat_map(|value| [flag.to_owned(), value.to_owned()]));
        }
        words
    }
}
