//! Finds the messages that put a value into a shell command, and checks that they quote it.

use std::fs;
use std::path::{Path, PathBuf};

use crate::repository::root;

/// How a command starts in a message.
const PROGRAMS: [&str; 7] = ["kubectl ", "kubectl{", "curl ", "helm ", "flux ", "wrangler ", "kflare "];

/// The call of `quoted` is at most this many lines from the message.
const NEARBY_LINES: usize = 8;

/// The commands whose values need no quotes, each with the reason.
const PLAIN: [(&str, &str); 6] = [
    ("kflare clusters forget {}", "the registry accepts only letters, digits and -_. in a name"),
    ("kubectl -n {} {command} deployment/{}", "the API server has validated the Deployment's name"),
    ("curl -H 'Host: shop.example.com' http://{}/", "a socket address"),
    ("curl http://{}/_sandbox/state", "a socket address"),
    ("Bearer $({token})", "a command that quotes its own values"),
    ("kubectl -n {SECRET_NAMESPACE} create secret", "constants"),
];

fn sources(directory: &Path, found: &mut Vec<PathBuf>) {
    for path in directory.read_dir().unwrap().map(|entry| entry.unwrap().path()) {
        match path.file_stem().unwrap().to_str().unwrap() {
            "tests" | "generated" => {}
            _ if path.is_dir() => sources(&path, found),
            _ => found.extend(path.extension().is_some_and(|extension| extension == "rs").then_some(path)),
        }
    }
}

/// Whether a line has a command with a placeholder for a variable. Those in capitals stand for constants.
fn has_value_in_command(line: &str) -> bool {
    let mut commands =
        PROGRAMS.iter().flat_map(|program| line.match_indices(program)).filter_map(|(at, program)| {
            // A sentence can begin with "kflare" too.
            let starts: &[&str] = if program == "kflare " { &["`", ": "] } else { &["`", "\"", "  "] };
            let is_sentence = program == "kflare "
                && !line[..at].ends_with('`')
                && !line[at..].contains(" -")
                && !line[at..].starts_with("kflare plan {");
            (starts.iter().any(|start| line[..at].ends_with(start)) && !is_sentence)
                .then(|| line[at..].split('`').next().unwrap())
        });
    commands.any(|command| {
        command
            .split('{')
            .skip(1)
            .any(|rest| rest.starts_with(|next: char| next == '}' || next.is_ascii_lowercase()))
    })
}

fn unquoted(text: &str) -> Vec<&str> {
    let lines = Vec::from_iter(text.lines().take_while(|line| !line.ends_with("mod tests {")));
    let is_quoted = |at: usize| {
        let nearby = &lines[at.saturating_sub(NEARBY_LINES)..lines.len().min(at + NEARBY_LINES)];
        nearby.iter().any(|line| line.contains("quoted("))
    };
    let commands = lines
        .iter()
        .enumerate()
        .filter(|(_, line)| !line.trim_start().starts_with("//") && has_value_in_command(line));
    commands
        .filter(|(at, line)| !is_quoted(*at) && !PLAIN.iter().any(|(command, _)| line.contains(command)))
        .map(|(_, line)| *line)
        .collect()
}

#[test]
fn each_value_in_a_suggested_command_is_quoted() {
    let (mut files, mut faults) = (Vec::new(), Vec::new());
    for name in crate::architecture::ENGINES.into_iter().chain(["cli", "kinds", "operator"]) {
        sources(&root().join("crates").join(name).join("src"), &mut files);
    }
    for file in files {
        let text = fs::read_to_string(&file).unwrap();
        faults.extend(unquoted(&text).into_iter().map(|line| format!("{}: {}", file.display(), line.trim())));
    }
    assert!(faults.is_empty(), "pass each value through output::shell::quoted:\n{}", faults.join("\n"));
}

#[test]
fn a_value_without_quotes_is_found() {
    assert_eq!(unquoted("format!(\"run `kubectl create namespace {name}`\")").len(), 1);
    assert_eq!(unquoted("format!(\"run `kflare status {}`\", host)").len(), 1);
    assert!(unquoted("format!(\"run `kflare status {}`\", quoted(host))").is_empty());
}
