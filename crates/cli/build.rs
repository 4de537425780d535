//! Embeds the generated CRDs and samples, and the commit that `kflare --version` and the start-up log report.
//!
//! The commit comes from `KFLARE_COMMIT`, or from git in a release build. A development build does not ask git, because
//! every commit would then recompile this crate and its tests.

use std::path::Path;
use std::process::Command;
use std::{env, fs, io};

/// The root of the workspace. Cargo runs a build script in the directory of its package.
const ROOT: &str = "../..";

/// The paths in a git directory that change when `HEAD` moves. Which of them exist depends on how git stores refs.
const HEAD_PATHS: [&str; 3] = ["HEAD", "logs/HEAD", "reftable"];

fn main() -> io::Result<()> {
    embed("crds")?;
    embed("samples")?;
    set_version();
    Ok(())
}

/// Writes `OUT_DIR/<folder>.rs`: the name and text of each YAML file in `deploy/<folder>`, sorted by name.
fn embed(folder: &str) -> io::Result<()> {
    let directory = format!("{ROOT}/deploy/{folder}");
    println!("cargo::rerun-if-changed={directory}");
    let mut entries = Vec::new();
    for entry in fs::read_dir(&directory)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if Path::new(&name).extension().is_some_and(|extension| extension == "yaml") {
            let path = format!("/{directory}/{name}");
            entries
                .push(format!("({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {path:?})))"));
        }
    }
    entries.sort();
    let out = env::var_os("OUT_DIR").ok_or_else(|| io::Error::other("OUT_DIR is not set"))?;
    fs::write(Path::new(&out).join(format!("{folder}.rs")), format!("&[{}]", entries.join(",\n")))
}

fn set_version() {
    println!("cargo::rerun-if-env-changed=KFLARE_COMMIT");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    let given = env::var("KFLARE_COMMIT").ok().filter(|commit| !commit.is_empty());
    let version = env!("CARGO_PKG_VERSION");
    match given.or_else(|| is_release.then(checked_out_commit).flatten()) {
        None => println!("cargo::rustc-env=KFLARE_BUILD_VERSION={version}"),
        Some(commit) if commit.chars().all(|letter| letter.is_ascii_graphic()) => {
            println!("cargo::rustc-env=KFLARE_BUILD_VERSION={version} ({commit})");
            println!("cargo::rustc-env=KFLARE_BUILD_COMMIT={commit}");
        }
        Some(commit) => println!("cargo::error=KFLARE_COMMIT must be a commit ID, not {commit:?}"),
    }
}

/// Returns the commit at `HEAD`, and tells Cargo to run this script again when it changes.
fn checked_out_commit() -> Option<String> {
    // A source archive may be unpacked inside another repository, whose commit git would report.
    if !Path::new(ROOT).join(".git").exists() {
        return None;
    }
    let directory = rev_parse("--absolute-git-dir")?;
    // Cargo treats a missing path as changed, and would rebuild every time.
    for path in HEAD_PATHS.iter().map(|path| Path::new(&directory).join(path)).filter(|path| path.exists()) {
        println!("cargo::rerun-if-changed={}", path.display());
    }
    rev_parse("HEAD")
}

fn rev_parse(argument: &str) -> Option<String> {
    let output = Command::new("git").args(["-C", ROOT, "rev-parse", argument]).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
