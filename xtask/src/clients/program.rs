//! Installs, builds and starts the SDK test programs in `testing/clients`, each with its language's usual package
//! manager. Everything is installed under `target/clients`.

use std::fmt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, bail};

/// Runs a command again when it fails, a few times.
const PATIENT: &str = ".ci/patient";
/// A program runs for seconds, and its SDK takes minutes to optimise.
const GO_UNOPTIMISED: &str = "-gcflags=all=-N -l -dwarf=false";

/// A program of testing/clients, named as its directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Program {
    /// npm `cloudflare`
    Typescript,
    /// Go module cloudflare-go/v7
    Go,
}

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Program {
    pub(super) const ALL: [Self; 2] = [Self::Typescript, Self::Go];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Typescript => "typescript",
            Self::Go => "go",
        }
    }

    /// The tools that install and run it, with the argument that makes each print its version.
    const fn tools(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::Typescript => &[("node", "--version"), ("npm", "--version")],
            Self::Go => &[("go", "version")],
        }
    }

    /// Fails with the name of what is missing, before anything is installed.
    pub(crate) fn find_tools(self) -> anyhow::Result<()> {
        for (tool, version) in self.tools() {
            let found = Command::new(tool).arg(version).output().is_ok_and(|output| output.status.success());
            if !found {
                bail!(
                    "there is no {tool}, which the {self} client needs: install it, or name others with --only"
                );
            }
        }
        Ok(())
    }

    /// Installs the client and builds the program. What is installed already stays; what asks a registry is repeated when
    /// that does not answer.
    pub(crate) fn install(self, root: &Path) -> anyhow::Result<()> {
        let patient = root.join(PATIENT).to_string_lossy().into_owned();
        let (source, target) = (root.join("testing/clients").join(self.name()), self.target(root));
        std::fs::create_dir_all(&target).with_context(|| format!("cannot make {}", target.display()))?;
        match self {
            Self::Typescript => {
                copy(&source, &target)?;
                if !is_installed(&target, &source.join("package-lock.json"))? {
                    step(&target, &patient, &["npm", "ci", "--no-audit", "--no-fund", "--loglevel=error"])?;
                    installed(&target, &source.join("package-lock.json"))?;
                }
                step(&target, "node", &["node_modules/typescript/bin/tsc", "--project", "."])
            }
            // Two at a time: the generated SDK is large, and so are its packages in the compiler's memory.
            Self::Go => {
                let program = target.join("program").to_string_lossy().into_owned();
                step(&source, &patient, &["go", "build", "-p", "2", GO_UNOPTIMISED, "-o", &program, "."])
            }
        }
    }

    /// The program, ready to be given its settings.
    pub(super) fn command(self, root: &Path) -> tokio::process::Command {
        let target = self.target(root);
        match self {
            Self::Typescript => {
                let mut command = tokio::process::Command::new("node");
                command.arg("build/main.js").current_dir(target);
                command
            }
            Self::Go => tokio::process::Command::new(target.join("program")),
        }
    }

    fn target(self, root: &Path) -> PathBuf {
        root.join("target/clients").join(self.name())
    }
}

/// Runs one command of an installation.
fn step(home: &Path, program: &str, arguments: &[&str]) -> anyhow::Result<()> {
    let status = Command::new(program).args(arguments).current_dir(home).status();
    let status = status.with_context(|| format!("cannot start {program}"))?;
    if !status.success() {
        bail!("`{program} {}` failed", arguments.join(" "));
    }
    Ok(())
}

/// True when what this lock file says was installed here before.
fn is_installed(target: &Path, lock: &Path) -> anyhow::Result<bool> {
    let wanted = std::fs::read(lock).with_context(|| format!("could not read {}", lock.display()))?;
    Ok(std::fs::read(target.join("installed")).is_ok_and(|have| have == wanted))
}

fn installed(target: &Path, lock: &Path) -> anyhow::Result<()> {
    std::fs::copy(lock, target.join("installed")).context("could not note what is installed")?;
    Ok(())
}

/// Copies a program's sources, so that nothing is installed among them.
fn copy(from: &Path, to: &Path) -> anyhow::Result<()> {
    std::fs::create_dir_all(to)?;
    for entry in std::fs::read_dir(from).with_context(|| format!("could not list {}", from.display()))? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            std::fs::copy(entry.path(), to.join(entry.file_name()))?;
        } else if entry.file_name() == "src" {
            copy(&entry.path(), &to.join("src"))?;
        }
    }
    Ok(())
}
