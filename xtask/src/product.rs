//! Builds and runs the kflare binary for the tasks that it implements itself: benchmarks, simulations, load tests and
//! scenarios against real API servers.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, bail};

/// The cargo profile that kflare is built with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Build {
    /// As in the image and the archives.
    Shipped,
    /// Optimised for speed.
    Fast,
    /// What `cargo test` has built already.
    Debug,
}

impl Build {
    fn flags(self) -> &'static [&'static str] {
        match self {
            Self::Shipped if cfg!(target_os = "linux") => {
                &["--profile=dist", "--", "-C", "target-feature=+crt-static"]
            }
            Self::Shipped => &["--profile=dist"],
            Self::Fast => &["--profile=fast"],
            Self::Debug => &["--profile=test"],
        }
    }

    fn folder(self) -> &'static str {
        match self {
            Self::Shipped => "dist",
            Self::Fast => "fast",
            Self::Debug => "debug",
        }
    }
}

/// Cargo as a person would start it. `cargo xtask` tells this program of its own package in the environment, and the build
/// script of `ring` watches those variables: handed on, they have everything above it built again, each time.
pub(crate) fn cargo(root: &Path) -> Command {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir(root);
    for (name, _) in std::env::vars_os() {
        if ["CARGO_PKG_", "CARGO_MANIFEST_"].iter().any(|start| name.to_string_lossy().starts_with(start)) {
            cargo.env_remove(name);
        }
    }
    cargo
}

/// Runs `kflare sandbox VERB ARGUMENTS…` with the binary in `KFLARE`, or else with a build of this tree.
pub(crate) fn sandbox(root: &Path, build: Build, verb: &str, arguments: &[String]) -> anyhow::Result<()> {
    let given = std::env::var_os("KFLARE").filter(|path| !path.is_empty()).map(PathBuf::from);
    // The kernel maps more pages of a file that was just written, as on a node that has pulled the image.
    let copy = target(root).join(format!("kflare-{verb}"));
    std::fs::copy(given_or_built(root, build, given.as_deref())?, &copy).context("cannot copy kflare")?;
    let mut kflare = Command::new(copy);
    let status = kflare
        .current_dir(root)
        .args(["sandbox", verb])
        .args(arguments)
        .status()
        .context("cannot start kflare")?;
    if !status.success() {
        bail!("`kflare sandbox {verb}` failed");
    }
    Ok(())
}

/// The kflare that a chore was given, or a build of this tree.
pub(crate) fn given_or_built(root: &Path, build: Build, kflare: Option<&Path>) -> anyhow::Result<PathBuf> {
    if let Some(path) = kflare {
        return Ok(std::path::absolute(path)?);
    }
    let built = cargo(root)
        .args(["rustc", "--quiet", "--package", "kflare", "--bin", "kflare"])
        .args(build.flags())
        .status();
    if !built.context("cannot start cargo")?.success() {
        bail!("kflare does not build");
    }
    Ok(target(root).join(build.folder()).join("kflare"))
}

/// Where cargo puts what it builds.
pub(crate) fn target(root: &Path) -> PathBuf {
    // Cargo, which runs here, reads a relative one in the same way.
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), |folder| root.join(folder))
}
