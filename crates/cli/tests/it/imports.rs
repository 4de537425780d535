//! Checks the imports between a crate's files: the order that ARCHITECTURE.md shows, and the size of cycles.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::Mutex;

use crate::architecture::{ENGINES, code_of};
use crate::repository::root;

/// The most files that may import each other. A reader has to keep them all in mind at once.
const CYCLE_MAX: usize = 10;

/// The same, if a folder's `mod.rs` and the files below it may import each other, as a type and its methods do.
const SIBLING_CYCLE_MAX: usize = 3;

/// Stands in a list of ARCHITECTURE.md for the modules that it does not name.
const OTHERS: &str = "*";

/// For each module, the modules that define what it uses. A module is a path such as `routing::dns::`.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// Expands `a::{b, c::{d}}` to `a::b` and `a::c::d`.
fn expand(tree: &str) -> Vec<String> {
    let (mut prefixes, mut paths) = (vec![String::new()], Vec::new());
    for part in tree.split_inclusive(['{', '}', ',']) {
        let path = format!("{}{}", prefixes.last().unwrap(), part.trim_end_matches(['{', '}', ',']).trim());
        if part.ends_with('{') {
            prefixes.push(path);
        } else if !path.ends_with("::") && !path.is_empty() {
            paths.push(path.trim_end_matches("::self").to_owned());
        }
        prefixes.truncate(prefixes.len() - usize::from(part.ends_with('}')));
    }
    paths
}

/// The paths that a file imports or spells out, each with the name that it imports.
type Paths = Vec<(String, Option<String>)>;

fn paths(code: &str) -> Paths {
    let mut all = Vec::new();
    for statement in code.split(';') {
        let is_start = |before: &str| {
            let line = before.rsplit('\n').next().unwrap().trim();
            line.is_empty() || line.starts_with("pub")
        };
        let import =
            statement.rsplit_once("use ").filter(|(before, tree)| is_start(before) && !tree.contains('"'));
        let (text, tree) = import.unwrap_or((statement, ""));
        for path in expand(tree) {
            let name = path.rsplit([':', ' ']).next().map(str::to_owned);
            all.push((path.split(' ').next().unwrap().to_owned(), name));
        }
        let text = text.replace("pub(in ", "pub_in_");
        let words = text.split(|it: char| !it.is_alphanumeric() && !"_:".contains(it));
        all.extend(words.filter(|word| word.contains("::")).map(|word| (word.to_owned(), None)));
    }
    all
}

/// Follows a path through modules and their imports, to the module that defines it.
fn follow(files: &BTreeMap<String, Paths>, from: &str, path: &str) -> Option<String> {
    let (first, rest) = path.split_once("::").unwrap_or((path, ""));
    let (child, imports) = (format!("{from}{first}::"), &files[from]);
    let import = imports
        .iter()
        .find(|(whole, name)| name.as_deref() == Some(first) && whole != path && whole != first);
    match first {
        "crate" => follow(files, "", rest),
        "super" => follow(files, &from[..from.trim_end_matches(':').rfind(':').map_or(0, |at| at + 1)], rest),
        "self" => follow(files, from, rest),
        _ if files.contains_key(&child) => follow(files, &child, rest),
        _ => match import {
            Some((whole, _)) if ["crate::", "super::", "self::"].iter().any(|it| whole.starts_with(it)) => {
                follow(files, from, &format!("{whole}::{rest}"))
            }
            Some((whole, _)) => {
                let is_local = files.contains_key(&format!("{from}{}::", whole.split("::").next()?));
                is_local.then(|| follow(files, from, whole))?
            }
            None => Some(from.to_owned()),
        },
    }
}

fn graph(files: &[(String, String)]) -> Graph {
    let module = |path: &str| {
        let name = path.split_once("/src/").unwrap().1.replace(".rs", "::").replace('/', "::");
        name.trim_end_matches("mod::").trim_end_matches("lib::").to_owned()
    };
    let files: BTreeMap<_, _> = files.iter().map(|(path, code)| (module(path), paths(code))).collect();
    let uses = |(from, paths): (&String, &Paths)| {
        let homes = paths.iter().filter_map(|(path, _)| follow(&files, from, path));
        (from.clone(), homes.filter(|home| home != from).collect())
    };
    files.iter().map(uses).collect()
}

/// The imports that go against the `order` of a crate's modules.
fn upward(graph: &Graph, order: &[&str]) -> Vec<String> {
    let position = |module: &str| {
        if module.is_empty() {
            return None;
        }
        // A submodule may have its own place, as `dns::permit` has.
        let listed = order.iter().enumerate().filter(|(_, name)| module.starts_with(&format!("{name}::")));
        let longest = listed.max_by_key(|(_, name)| name.len()).map(|(place, _)| place);
        let place = longest.or(order.iter().position(|name| *name == OTHERS));
        Some(place.unwrap_or_else(|| panic!("add {module} to ARCHITECTURE.md")))
    };
    let edges = graph.iter().flat_map(|(from, all)| all.iter().map(move |to| (from, to)));
    let wrong = edges.filter(|(from, to)| position(from).is_some_and(|own| position(to) > Some(own)));
    wrong.map(|(from, to)| format!("{from} uses {to}")).collect()
}

fn cycles(graph: &Graph) -> BTreeSet<Vec<&String>> {
    let reached = |start| {
        let (mut seen, mut open) = (BTreeSet::new(), vec![start]);
        while let Some(next) = open.pop() {
            open.extend(graph[next].iter().filter(|it| seen.insert(*it)));
        }
        (start, seen)
    };
    let reach: BTreeMap<_, _> = graph.keys().map(reached).collect();
    reach
        .iter()
        .map(|(start, seen)| seen.iter().copied().filter(|it| reach[it].contains(start)).collect())
        .collect()
}

/// The graph of a crate's hand-written files. A generated table names its kind's hooks, which read that table.
fn graph_of(name: &str) -> Graph {
    // Several tests need the same graphs, which take seconds each.
    static GRAPHS: Mutex<BTreeMap<String, Graph>> = Mutex::new(BTreeMap::new());
    GRAPHS.lock().unwrap().entry(name.to_owned()).or_insert_with(|| read_graph(name)).clone()
}

fn read_graph(name: &str) -> Graph {
    let mut files = code_of(name);
    files.retain(|(path, _)| !path.ends_with("/main.rs"));
    files.iter_mut().filter(|(path, _)| path.contains("/generated/")).for_each(|(_, code)| code.clear());
    graph(&files)
}

#[test]
fn modules_import_in_the_order_that_the_architecture_shows() {
    let text = fs::read_to_string(root().join("ARCHITECTURE.md")).unwrap();
    let lists = text.split("```text\n").nth(1).unwrap().split("```").next().unwrap();
    let mut checked = Vec::new();
    for list in lists.split("\n\n") {
        let (title, lines) = list.split_once('\n').unwrap();
        let names = lines.lines().flat_map(|line| line.trim().split("  ").next().unwrap().split(", "));
        let (graph, order) = (graph_of(title), Vec::from_iter(names));
        assert_eq!(upward(&graph, &order), [""; 0], "move what they need into an earlier module");
        let gone = order.iter().filter(|name| **name != OTHERS && !graph.contains_key(&format!("{name}::")));
        assert_eq!(gone.collect::<Vec<_>>(), [&""; 0], "{title} has no such modules");
        checked.push(title);
    }
    assert_eq!(checked, ["model", "resources", "routing", "operator", "cli"]);
}

#[test]
fn no_command_imports_another_except_the_sandbox() {
    let command = |module: &str| Some(module.strip_prefix("commands::")?.split("::").next()?.to_owned());
    for (from, all) in graph_of("cli") {
        let Some(own) = command(&from).filter(|it| it != "sandbox") else { continue };
        let other = all.iter().find(|to| command(to).is_some_and(|it| it != own));
        assert_eq!(other, None, "{from} uses another command: move what they share out of it");
    }
}

#[test]
fn no_command_imports_the_harness_except_the_sandbox() {
    let importers =
        code_of("cli").into_iter().filter(|(_, code)| code.contains("harness::")).map(|(path, _)| path);
    let (sandbox, others): (Vec<_>, Vec<_>) = importers.partition(|path| path.contains("/commands/sandbox/"));
    assert!(!sandbox.is_empty() && others.is_empty(), "{others:?}");
}

/// A judge that shared code with kflare would share its mistakes.
#[test]
fn the_simulated_edge_imports_neither_an_engine_nor_the_operator() {
    let mut files = code_of("harness");
    files.retain(|(path, _)| path.contains("/src/edge/"));
    assert!(!files.is_empty());
    for (file, code) in files {
        // The rest of the harness imports them.
        let forbidden =
            ["model::", "resources::", "routing::", "trace::", "operator::", "crate::", "super::super::"];
        let found =
            paths(&code).into_iter().find(|(path, _)| forbidden.iter().any(|start| path.starts_with(start)));
        assert_eq!(found, None, "in {file}");
    }
}

/// A witness that is examined with kflare's own code proves nothing.
#[test]
fn the_tests_of_the_sandbox_import_nothing_else_of_ours() {
    let mut files = code_of("../testing/unit");
    files.retain(|(path, _)| path.contains("/src/cloudflare/") || path.contains("/src/kubernetes/"));
    assert!(!files.is_empty());
    for (file, code) in files {
        let is_ours = |path: &str| {
            let first = path.split("::").next().unwrap();
            ENGINES.contains(&first) || ["kinds", "cf_api"].contains(&first)
        };
        assert_eq!(paths(&code).into_iter().find(|(path, _)| is_ours(path)), None, "in {file}");
    }
}

#[test]
fn import_cycles_are_small() {
    for name in ENGINES.into_iter().chain(["kinds", "cf-api", "operator", "cli"]) {
        let mut graph = graph_of(name);
        assert_eq!(cycles(&graph).into_iter().find(|cycle| cycle.len() > CYCLE_MAX), None, "in {name}");
        // A kind's table holds its hooks, and each hook is given the table.
        if name == "kinds" {
            continue;
        }
        for (from, imported) in &mut graph {
            imported.retain(|to| !to.starts_with(from) && !from.starts_with(to));
        }
        assert_eq!(
            cycles(&graph).into_iter().find(|cycle| cycle.len() > SIBLING_CYCLE_MAX),
            None,
            "in {name}"
        );
    }
}

#[test]
fn an_import_is_found_through_a_list_a_reexport_and_a_full_path() {
    for code in
        ["use crate::{b::{inner::Thing}};", "use super::Thing as It;", "fn f() { crate::b::Thing::new() }"]
    {
        let files = [
            ("lib", "pub use b::Thing;"),
            ("a", code),
            ("b/mod", "pub use self::inner::Thing;"),
            ("b/inner", "use crate::a;"),
        ];
        let graph = graph(&files.map(|(name, code)| (format!("x/src/{name}.rs"), code.to_owned())));
        assert_eq!(upward(&graph, &["a", "b"]), ["a:: uses b::inner::"], "{code}");
        assert_eq!(cycles(&graph).iter().map(Vec::len).max(), Some(2));
    }
}
