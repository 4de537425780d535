//! Architecture rules that a text search can check, and the links of the top-level documents.

use std::fs;

use crate::repository::root;

#[test]
fn every_file_that_the_documents_link_to_exists() {
    for document in
        ["ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "README.md", "SECURITY.md", "docs/SUMMARY.md"]
    {
        let path = root().join(document);
        let home = path.parent().expect("a folder").to_owned();
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{document}: {error}"));
        for target in text.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next()) {
            let local = !target.is_empty() && !target.contains(':');
            assert!(
                !local || home.join(target).exists(),
                "{document} links to {target}, which does not exist"
            );
        }
    }
}

/// Every Rust file below `folder`, with its path from the root.
fn sources(folder: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut open = vec![root().join(folder)];
    while let Some(next) = open.pop() {
        for entry in fs::read_dir(&next).unwrap_or_else(|error| panic!("{}: {error}", next.display())) {
            let path = entry.expect("an entry of a folder").path();
            if path.is_dir() {
                open.push(path);
            } else if path.extension().is_some_and(|end| end == "rs") {
                let text = fs::read_to_string(&path).unwrap_or_default();
                let name = path.strip_prefix(root()).unwrap_or(&path).to_string_lossy().into_owned();
                found.push((name, text));
            }
        }
    }
    found.sort();
    found
}

/// The crates that decide what kflare reads, writes and reports.
pub(crate) const ENGINES: [&str; 4] = ["model", "resources", "routing", "trace"];

/// The code of the [`ENGINES`] and of these other crates.
fn code_of_engines(others: &[&str]) -> Vec<(String, String)> {
    ENGINES.iter().chain(others).flat_map(|name| code_of(name)).collect()
}

/// Where a file's own unit tests begin; they stand at its end. Tests in a file of their own cut nothing.
const TESTS_BEGIN: &str = "#[cfg(test)]\nmod tests {";

/// The code of a crate without comments and tests.
pub(crate) fn code_of(name: &str) -> Vec<(String, String)> {
    let uncommented = |line: &str| line.split("//").next().unwrap_or_default().to_owned();
    sources(&format!("crates/{name}/src"))
        .into_iter()
        .filter(|(path, _)| !path.contains("/tests"))
        .map(|(path, text)| {
            let code = text.split(TESTS_BEGIN).next().unwrap_or_default();
            (path, code.lines().map(uncommented).collect::<Vec<_>>().join("\n"))
        })
        .collect()
}

/// The lines of `code` that hold one of `words`.
fn lines_with(code: &[(String, String)], words: &[String]) -> Vec<String> {
    let mut found = Vec::new();
    for (path, text) in code {
        let lines = text.lines().filter(|line| words.iter().any(|word| line.contains(word.as_str())));
        found.extend(lines.map(|line| format!("{path}: {}", line.trim())));
    }
    found
}

#[test]
fn send_knows_neither_reasons_nor_proofs_nor_decisions() {
    let words = ["Reason::", "Hold", "Proof", "policy", "lifecycle", "decide(", "report("].map(str::to_owned);
    let send: Vec<_> =
        code_of("operator").into_iter().filter(|(path, _)| path.ends_with("/send.rs")).collect();
    assert_eq!(send.len(), 1);
    assert_eq!(lines_with(&send, &words), [""; 0]);
}

#[test]
fn only_kinds_and_the_shapes_ask_for_the_shape_of_a_kind() {
    let of_kind =
        ["kind.shape", "kind().shape", ".ruleset()", "Shape::Singleton", "Shape::Ruleset", "Shape::Upload"];
    let of_table = ["routes.whole.", "routes.ruleset.", "routes.upload."];
    let of_member = ["progress.rule.", "progress.upload."];
    let words: Vec<_> = of_kind.into_iter().chain(of_table).chain(of_member).map(str::to_owned).collect();
    let mut code = code_of_engines(&["operator", "harness", "lab", "cli", "../xtask"]);
    code.retain(|(path, _)| !path.starts_with("crates/resources/src/shape/"));
    assert_eq!(lines_with(&code, &words), [""; 0], "use Kind::traits or resources::shape::of instead");
}

/// The lines outside `model::dns` that find out by themselves who holds a hostname.
fn own_ideas_of_holders(mut code: Vec<(String, String)>) -> Vec<String> {
    code.retain(|(path, _)| !path.starts_with("crates/model/src/dns/"));
    let words = ["MARK_PREFIX", "HERITAGE", "_ctic_managed", "heritage=", ".is_claimed", "[\"host\","];
    let mut lines = lines_with(&code, &words.map(str::to_owned));
    // This one is about tunnels.
    lines.retain(|line| !line.contains(".is_claimed_by_name("));
    lines
}

#[test]
fn only_dns_finds_the_holders_of_a_hostname() {
    assert_eq!(own_ideas_of_holders(code_of_engines(&[])), [""; 0], "ask model::dns::Holders instead");
    let mut moved = code_of_engines(&[]);
    moved.iter_mut().for_each(|(path, _)| *path = path.replace("model/src/dns/", "model/src/elsewhere/"));
    let found = own_ideas_of_holders(moved).join("\n");
    for word in ["MARK_PREFIX", "HERITAGE", ".is_claimed", "hash(&[\"host\""] {
        assert!(found.contains(word), "the check would miss {word}");
    }
}

#[test]
fn the_engine_spells_out_no_kind() {
    let tables = fs::read_dir(root().join("kinds")).expect("kinds/ can be listed");
    let names: Vec<String> = tables
        .map(|entry| fs::read_to_string(entry.expect("an entry of kinds/").path()).unwrap_or_default())
        .filter_map(|table| Some(table.lines().find_map(|line| line.strip_prefix("kind = "))?.to_owned()))
        .collect();
    assert!(names.contains(&"\"Zone\"".to_owned()), "{names:?}");
    let engine = code_of_engines(&["operator"]);
    assert_eq!(lines_with(&engine, &names), [""; 0]);
}

#[test]
fn names_on_the_wire_stand_in_one_module() {
    let elsewhere: Vec<_> = code_of_engines(&["cf-api", "cli", "harness", "kinds", "lab", "operator"])
        .into_iter()
        .filter(|(path, _)| !path.contains("kinds/src/names/") && !path.contains("/generated/"))
        // Seeds and checkers play users, who spell names out.
        .filter(|(path, _)| !path.contains("lab/src/simulation/") && !path.contains("harness/src/checker/"))
        .collect();
    assert_eq!(lines_with(&elsewhere, &["kflare.dev".to_owned()]), [""; 0], "move these into kinds::names");
}
