//! `cargo xtask e2e`: starts real Kubernetes API servers and runs the scenarios against them with `kflare-lab run`.

use std::fs;
use std::path::Path;

use anyhow::Context;
use clap::Args;

use crate::product::{self, Build};
use crate::servers::{self, Version};

/// Command-line options.
#[derive(Args)]
pub(crate) struct Options {
    /// Run only the scenarios whose path contains this text
    #[arg(long, value_name = "PART-OF-A-NAME")]
    only: Option<String>,
    /// Kubernetes version
    #[arg(long, value_name = "VERSION", default_value = "1.37")]
    server: Version,
    /// Number of API servers to run in parallel; each uses about 400 MB, and scenarios are mostly idle
    #[arg(long, value_name = "NUMBER", default_value_t = 4)]
    servers: usize,
}

/// Runs the scenarios.
pub(crate) fn run(root: &Path, build: Build, options: &Options) -> anyhow::Result<()> {
    let program = servers::build(root, options.server)?;
    let home = root.join("target/e2e");
    servers::fresh(&home)?;
    let count = if options.only.is_some() { 1 } else { options.servers.max(1) };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let running = runtime.block_on(async {
        let starting = (1..=count).map(|number| servers::start(&program, &home.join(number.to_string())));
        let mut running = Vec::new();
        for server in starting.collect::<anyhow::Result<Vec<_>>>()? {
            running.push(server.ready().await?);
        }
        anyhow::Ok(running)
    })?;
    let mut words = Vec::new();
    for roles in ["deploy/rbac/manager.yaml", "deploy/ingress/rbac.yaml", "deploy/gateway/rbac.yaml"] {
        words.extend(["--roles".to_owned(), roles.to_owned()]);
    }
    for server in &running {
        words.extend(["--cluster".to_owned(), server.files.directory.display().to_string()]);
    }
    if let Some(only) = &options.only {
        words.extend(["--only".to_owned(), only.clone()]);
    }
    for entry in fs::read_dir(root.join("scenarios")).context("cannot read scenarios")? {
        let path = entry?.path();
        if path.is_dir() {
            words.push(path.display().to_string());
        }
    }
    product::lab_with_kflare(root, build, "run", &words)
}
