//! Checks the dependencies of each workspace crate, as resolved by `cargo tree`, against the rules in ARCHITECTURE.md.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::Path;
use std::process::Command;

/// The crates that decide, and do no I/O.
const PURE: [&str; 6] = ["cf-api", "kinds", "model", "resources", "routing", "trace"];

/// The workspace crates that each crate may depend on. A new edge needs an entry in docs/dev/design-decisions.md.
const EDGES: &[(&str, &[&[&str]])] = &[
    ("cf-api", &[]),
    ("kinds", &[]),
    ("model", &[&["cf-api", "kinds"]]),
    ("resources", &[&["cf-api", "kinds", "model"]]),
    ("routing", &[&["cf-api", "kinds", "model"]]),
    ("trace", &[&["cf-api", "kinds", "model", "resources", "routing"]]),
    ("operator", &[&PURE]),
    ("sandbox", &[]),
    ("harness", &[&PURE, &["operator", "sandbox"]]),
    ("kflare", &[&PURE, &["harness", "operator", "sandbox"]]),
    ("lab", &[&PURE, &["harness", "kflare", "operator", "sandbox"]]),
    ("fuzz", &[&PURE, &["harness", "kflare", "sandbox"]]),
    ("unit", &[]),
    ("kindgen", &[]),
    ("xtask", &[&["kindgen"]]),
];

/// Every crate of the workspace.
fn ours() -> impl Iterator<Item = &'static str> {
    EDGES.iter().map(|(package, _)| *package)
}

/// What waits, sends, logs or draws lots.
const EFFECTS: &[&str] = &[
    "async-std",
    "futures",
    "getrandom",
    "hyper",
    "hyper-util",
    "k8s-openapi",
    "kube",
    "kube-client",
    "kube-core",
    "kube-runtime",
    "mio",
    "rand",
    "reqwest",
    "ring",
    "rustls",
    "smol",
    "socket2",
    "tokio",
    "tower",
    "tower-http",
    "tracing",
    "tracing-core",
];

/// The output of `cargo tree`, one package per line.
fn cargo_tree(format: &str, arguments: &[&str]) -> String {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| OsString::from("cargo"));
    let output = Command::new(cargo)
        .current_dir(crate::repository::root())
        .args(["tree", "--offline", "--locked", "--prefix", "none", "--format", format])
        .args(arguments)
        .output()
        .expect("cargo runs");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "cargo tree {arguments:?}: {errors}");
    String::from_utf8(output.stdout).expect("cargo prints text")
}

/// The names of a package's dependencies, itself left out.
fn tree(package: &str, arguments: &[&str]) -> BTreeSet<String> {
    let names = cargo_tree("{p}", &[&["--package", package], arguments].concat());
    let names: BTreeSet<String> =
        names.lines().filter_map(|line| line.split(' ').next()).map(str::to_owned).collect();
    assert!(names.contains(package), "cargo tree of {package} printed {names:?}");
    names.into_iter().filter(|name| name != package).collect()
}

/// Everything that ends up in a build of the package.
fn reached(package: &str) -> BTreeSet<String> {
    tree(package, &["--edges", "normal,build"])
}

#[track_caller]
fn reaches_none(package: &str, reached: &BTreeSet<String>, forbidden: &[&str]) {
    let found: Vec<_> = forbidden.iter().filter(|name| reached.contains(**name)).collect();
    assert!(found.is_empty(), "{package} reaches {found:?}; `cargo tree -p {package} -i NAME` shows how");
}

#[test]
fn crates_name_only_what_the_architecture_lets_them() {
    for (package, allowed) in EDGES {
        let direct = tree(package, &["--edges", "normal,build", "--depth", "1"]);
        let beyond: Vec<_> =
            ours().filter(|name| direct.contains(*name) && !allowed.concat().contains(name)).collect();
        assert!(beyond.is_empty(), "{package} names {beyond:?}");
    }
}

#[test]
fn the_crates_that_decide_reach_nothing_that_has_effects() {
    for package in PURE {
        reaches_none(package, &reached(package), EFFECTS);
    }
}

#[test]
fn the_sandbox_imports_nothing_of_ours() {
    // Its tests too: a witness that is examined with our own code proves nothing.
    let reached = tree("sandbox", &["--edges", "normal,build,dev"]);
    let others: Vec<&str> = ours().filter(|name| *name != "sandbox").collect();
    reaches_none("sandbox", &reached, &others);
    reaches_none("sandbox", &reached, &["k8s-openapi", "kube", "kube-client", "kube-core", "kube-runtime"]);
}

#[test]
fn the_shipped_binary_has_nothing_that_only_developers_run() {
    reaches_none("kflare", &reached("kflare"), &["fuzz", "kindgen", "lab", "xtask"]);
}

#[test]
fn the_cel_engine_stays_in_the_sandbox() {
    for package in ours().filter(|name| !["kflare", "fuzz", "harness", "lab", "sandbox"].contains(name)) {
        reaches_none(package, &reached(package), &["kube-cel", "cel"]);
    }
    let direct = tree("kflare", &["--edges", "normal,build", "--depth", "1"]);
    reaches_none("kflare", &direct, &["kube-cel", "cel"]);
}

/// One differing feature of tokio is enough to compile most of the workspace twice, which costs minutes.
#[test]
fn running_and_testing_share_one_build_of_each_dependency() {
    let builds = |arguments: &[&str]| -> BTreeSet<String> {
        cargo_tree("{p} {f}", arguments)
            .lines()
            .map(|line| line.trim_end_matches(" (*)").to_owned())
            .collect()
    };
    let tested = builds(&["--workspace"]);
    for package in ["kflare", "lab"] {
        let product = builds(&["--package", package, "--edges", "normal,build"]);
        let twice: Vec<_> = product.difference(&tested).collect();
        assert!(
            twice.is_empty(),
            "`cargo test --workspace` enables more features of {twice:#?}: enable them for {package}, too"
        );
    }
}

#[test]
fn one_tls_stack() {
    reaches_none("kflare", &reached("kflare"), &["aws-lc-rs", "native-tls", "openssl", "openssl-sys"]);
}

#[test]
fn every_crate_of_the_workspace_has_its_edges_here() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut crates: BTreeSet<String> = ["fuzz", "unit", "xtask"].map(str::to_owned).into();
    for entry in std::fs::read_dir(root).expect("crates/ can be listed") {
        crates.insert(entry.expect("an entry of crates/").file_name().to_string_lossy().into_owned());
    }
    // The one folder that is not named after its package.
    assert!(crates.remove("cli") && crates.insert("kflare".to_owned()));
    let known: BTreeSet<String> = EDGES.iter().map(|(package, _)| (*package).to_owned()).collect();
    assert_eq!(crates, known);
}
