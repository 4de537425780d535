//! Builds kflare, and runs `kflare-lab` for benchmarks, simulations, load tests and scenarios against real API servers.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, bail};

/// The cargo profile that kflare and `kflare-lab` are built with.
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

/// Runs `kflare-lab VERB ARGUMENTS…`.
pub(crate) fn lab(root: &Path, build: Build, verb: &str, arguments: &[String]) -> anyhow::Result<()> {
    finish(lab_command(root, build)?, verb, arguments)
}

/// Like [`lab`], for the verbs that start kflare itself: the binary in `KFLARE`, or else a build of this tree.
pub(crate) fn lab_with_kflare(
    root: &Path,
    build: Build,
    verb: &str,
    arguments: &[String],
) -> anyhow::Result<()> {
    // The kernel maps more pages of a file that was just written, as on a node that has pulled the image.
    let copy = target(root).join(format!("kflare-{verb}"));
    let kflare = given_or_built(root, build, path_in("KFLARE").as_deref())?;
    std::fs::copy(kflare, &copy).context("cannot copy kflare")?;
    let mut lab = lab_command(root, build)?;
    lab.env("KFLARE", copy);
    finish(lab, verb, arguments)
}

/// The binary in `KFLARE_LAB`, or else a build of this tree.
fn lab_command(root: &Path, build: Build) -> anyhow::Result<Command> {
    let program = match path_in("KFLARE_LAB") {
        Some(given) => std::path::absolute(given)?,
        None => built(root, build, "lab", "kflare-lab")?,
    };
    let mut lab = Command::new(program);
    lab.current_dir(root);
    Ok(lab)
}

fn finish(mut lab: Command, verb: &str, arguments: &[String]) -> anyhow::Result<()> {
    if !lab.arg(verb).args(arguments).status().context("cannot start kflare-lab")?.success() {
        bail!("`kflare-lab {verb}` failed");
    }
    Ok(())
}

fn path_in(variable: &str) -> Option<PathBuf> {
    std::env::var_os(variable).filter(|path| !path.is_empty()).map(PathBuf::from)
}

/// The kflare that a chore was given, or a build of this tree.
pub(crate) fn given_or_built(root: &Path, build: Build, kflare: Option<&Path>) -> anyhow::Result<PathBuf> {
    match kflare {
        Some(path) => Ok(std::path::absolute(path)?),
        None => built(root, build, "kflare", "kflare"),
    }
}

fn built(root: &Path, build: Build, package: &str, binary: &str) -> anyhow::Result<PathBuf> {
    let status = cargo(root)
        .args(["rustc", "--quiet", "--package", package, "--bin", binary])
        .args(build.flags())
        .status();
    if !status.context("cannot start cargo")?.success() {
        bail!("{binary} does not build");
    }
    Ok(target(root).join(build.folder()).join(binary))
}

/// Where cargo puts what it builds.
pub(crate) fn target(root: &Path) -> PathBuf {
    // Cargo, which runs here, reads a relative one in the same way.
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), |folder| root.join(folder))
}
