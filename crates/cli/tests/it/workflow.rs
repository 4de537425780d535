//! Runs the workflow of docs/pull-requests.md by GitHub's rules, on a real Git repository.
//!
//! The shell steps run as they are written. `cargo`, `gh`, `kubectl` and `kflare` are scripts that record their calls, and the
//! recorded arguments of `kflare` go through its real parser.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;

use clap::Parser;
use serde_json::{Value, json};

use crate::repository::root;

const FILE: &str = ".github/workflows/plan.yaml";
const REPOSITORY: &str = "team/apps";

/// Each script works in the directory `$STATE`.
const PROGRAMS: [(&str, &str); 4] = [
    ("cargo", r#"echo "$*" >> "$STATE/builds""#),
    // As a kustomization may, this one includes a directory outside its own.
    ("kubectl", r#"cat "$2"/*.yaml "$2"/../base/*.yaml"#),
    (
        "kflare",
        r#"printf '%s\0' "$@" > "$STATE/arguments"
        [ -d cloudflare ] && [ -n "$CLOUDFLARE_API_TOKEN" ] && [ -s "$KUBECONFIG" ] || { echo "error: cannot plan" >&2; exit 1; }
        echo "plan of $(cat cloudflare/*.yaml)"
        grep -q mistake cloudflare/*.yaml && exit 1 || exit 2"#,
    ),
    (
        "gh",
        r#"method=GET
        while [ $# -gt 0 ]; do
            case $1 in
                -X) method=$2; shift ;; --jq) filter=$2; shift ;; -F) file=${2#body=@}; shift ;; repos/*) path=$1 ;;
            esac
            shift
        done
        case $method in
            GET) exec "$JQ" -r "$filter" "$STATE/comments" ;;
            POST) edit='. + [{id: (length + 1), user: {login: "github-actions[bot]"}, body: $body}]' ;;
            PATCH) edit=".[$((${path##*/} - 1))].body = \$body" ;;
        esac
        [ "$MAY_WRITE" = true ] || exit 1
        edited=$("$JQ" --rawfile body "$file" "$edit" "$STATE/comments") && echo "$edited" > "$STATE/comments""#,
    ),
];

fn workflow_text() -> String {
    let page = fs::read_to_string(root().join("docs/pull-requests.md")).unwrap();
    page.split("```yaml\n").nth(1).unwrap().split("```").next().unwrap().to_owned()
}

/// What starts a run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Event {
    Push,
    /// A pull request with this number, from a branch of the repository.
    Branch(u32),
    /// It gets no secrets, and a token that only reads.
    Fork(u32),
}

/// A repository on GitHub, with its comments and its caches.
struct GitHub {
    state: PathBuf,
    /// The key of each cache, with the ref that has saved it.
    caches: BTreeSet<(String, String)>,
}

impl Drop for GitHub {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.state);
    }
}

/// Evaluates the few forms of expressions that the workflow has.
fn evaluate(expression: &str, context: &BTreeMap<String, String>) -> String {
    let (expression, value) = (expression.trim(), |part| evaluate(part, context));
    if let Some((left, right)) = expression.split_once("&&") {
        (value(left) == "true" && value(right) == "true").to_string()
    } else if let Some((left, right)) = expression.split_once("==") {
        (value(left) == value(right)).to_string()
    } else if let Some((left, right)) = expression.split_once("!=") {
        (value(left) != value(right)).to_string()
    } else if expression.starts_with('\'') {
        expression.trim_matches('\'').to_owned()
    } else if expression.starts_with("steps.") {
        context.get(expression).cloned().unwrap_or_default()
    } else {
        context.get(expression).unwrap_or_else(|| panic!("unknown expression {expression}")).clone()
    }
}

fn expand(text: &Value, context: &BTreeMap<String, String>) -> String {
    let mut parts = text.as_str().unwrap().split("${{");
    let mut expanded = parts.next().unwrap().to_owned();
    for (expression, rest) in parts.map(|part| part.split_once("}}").unwrap()) {
        expanded += &(evaluate(expression, context) + rest);
    }
    expanded
}

impl GitHub {
    fn new(test: &str) -> Self {
        let state = std::env::temp_dir().join(format!("kflare-{}-workflow-{test}", std::process::id()));
        let github = Self { state, caches: BTreeSet::new() };
        for (name, script) in PROGRAMS {
            github.write(&format!("bin/{name}"), &format!("#!/bin/bash\n{script}\n"));
            fs::set_permissions(github.state.join("bin").join(name), fs::Permissions::from_mode(0o755))
                .unwrap();
        }
        github.write("comments", "[]");
        github.write(&format!("origin/{FILE}"), &workflow_text());
        github.git("git init -qb main; mkdir base cloudflare; echo a > base/a.yaml; echo b > cloudflare/b.yaml; git add .; git commit -qm first");
        github
    }

    fn write(&self, name: &str, text: &str) {
        let path = self.state.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.state.join(name)).unwrap_or_default()
    }

    fn shell(&self, directory: &str, script: &str) -> Command {
        let path = format!("{}/bin:{}", self.state.display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("bash");
        command.args(["-ec", script]).current_dir(self.state.join(directory)).env_clear();
        command.env("PATH", path).env("STATE", &self.state).env("HOME", &self.state);
        for role in ["AUTHOR", "COMMITTER"] {
            command.env(format!("GIT_{role}_NAME"), "a").env(format!("GIT_{role}_EMAIL"), "a@example.com");
        }
        command
    }

    fn git(&self, script: &str) {
        let output = self.shell("origin", script).output().unwrap();
        assert!(output.status.success(), "{script}: {output:?}");
    }

    /// Makes a change in the first of two commits of a branch, merges that as GitHub does, and returns whether the check passes.
    fn propose(&mut self, event: Event, change: &str) -> bool {
        self.git(&format!(
            "git checkout -qB change main; {change}; git add -A; git commit -qm change; git commit -qm later --allow-empty
             git checkout -qB merge main; git merge -q --no-ff -m merge change"
        ));
        self.run(event)
    }

    fn context(event: Event, workflow: &Value) -> BTreeMap<String, String> {
        let (name, reference, number, head) = match event {
            Event::Push => ("push", "refs/heads/main".to_owned(), 0, ""),
            Event::Branch(number) => {
                ("pull_request", format!("refs/pull/{number}/merge"), number, REPOSITORY)
            }
            Event::Fork(number) => {
                ("pull_request", format!("refs/pull/{number}/merge"), number, "stranger/apps")
            }
        };
        let secret = if matches!(event, Event::Fork(_)) { "" } else { "secret" };
        let fixed = [
            ("github.event_name", name),
            ("github.ref", &reference),
            ("github.event.number", &number.to_string()),
            ("github.event.pull_request.head.repo.full_name", head),
            ("github.repository", REPOSITORY),
            ("github.token", "token"),
            ("secrets.KUBECONFIG", secret),
            ("secrets.CLOUDFLARE_READ_TOKEN", secret),
            ("!cancelled()", "true"),
        ];
        let variables = workflow["env"].as_object().unwrap().iter();
        let variables = variables
            .map(|(name, value)| (format!("env.{name}"), value.as_str().unwrap_or_default().to_owned()));
        fixed.map(|(name, value)| (name.to_owned(), value.to_owned())).into_iter().chain(variables).collect()
    }

    /// Runs the job, and returns whether it passes.
    fn run(&mut self, event: Event) -> bool {
        let branch = if event == Event::Push { "main" } else { "merge" };
        self.git(&format!("git checkout -q {branch}; cd ..; rm -rf job temp arguments; mkdir job temp"));
        let workflow: Value = serde_saphyr::from_str(&self.read(&format!("origin/{FILE}"))).unwrap();
        let (mut context, mut passes, mut missed) = (Self::context(event, &workflow), true, None);
        for step in workflow["jobs"]["plan"]["steps"].as_array().unwrap() {
            let condition =
                step["if"].as_str().unwrap_or("'true'").trim_start_matches("${{").trim_end_matches("}}");
            if !(passes || condition.contains("!cancelled()")) || evaluate(condition, &context) != "true" {
                continue;
            }
            let mut outputs = String::new();
            match step["uses"].as_str().and_then(|action| action.split('@').next()) {
                Some("actions/checkout") => {
                    let depth = step["with"]["fetch-depth"].as_u64().unwrap_or(1);
                    self.git(&format!("git clone -q --depth {depth} -b {branch} file://$PWD ../job"));
                }
                Some("actions/cache") => {
                    // A run sees the caches of its own ref and of the default branch.
                    let (key, own) = (expand(&step["with"]["key"], &context), context["github.ref"].clone());
                    let is_hit = [&own, "refs/heads/main"]
                        .iter()
                        .any(|of| self.caches.contains(&(key.clone(), (*of).to_owned())));
                    outputs = format!("cache-hit={is_hit}");
                    missed = (!is_hit).then_some((key, own));
                }
                Some(other) => panic!("unknown action {other}"),
                None => {
                    self.write("temp/outputs", "");
                    passes &= self.step(event, step, &context);
                    outputs = self.read("temp/outputs");
                }
            }
            for (name, value) in outputs.lines().filter_map(|line| line.split_once('=')) {
                context.insert(
                    format!("steps.{}.outputs.{name}", step["id"].as_str().unwrap()),
                    value.to_owned(),
                );
            }
        }
        if passes {
            self.caches.extend(missed);
        }
        passes
    }

    fn step(&self, event: Event, step: &Value, context: &BTreeMap<String, String>) -> bool {
        let script = step["run"].as_str().unwrap();
        assert!(!script.contains("${{"), "an expression in a script lets its value run as code");
        let jq = Command::new(root().join(".ci/tool")).arg("jq").current_dir(root()).output().unwrap();
        let mut command = self.shell("job", script);
        command.envs(context.iter().filter_map(|(name, value)| Some((name.strip_prefix("env.")?, value))));
        command.envs(
            step["env"].as_object().into_iter().flatten().map(|(name, value)| (name, expand(value, context))),
        );
        command
            .env("RUNNER_TEMP", self.state.join("temp"))
            .env("GITHUB_OUTPUT", self.state.join("temp/outputs"));
        command.env("GITHUB_REPOSITORY", REPOSITORY).env("JQ", String::from_utf8(jq.stdout).unwrap().trim());
        command.env("MAY_WRITE", (!matches!(event, Event::Fork(_))).to_string());
        let output = command.output().unwrap();
        println!("{}: {output:?}", step["name"]);
        output.status.success()
    }

    fn has_planned(&self) -> bool {
        !self.read("arguments").is_empty()
    }

    fn comments(&self) -> Vec<String> {
        let all: Vec<Value> = serde_json::from_str(&self.read("comments")).unwrap();
        all.iter().map(|comment| comment["body"].as_str().unwrap().to_owned()).collect()
    }
}

#[test]
fn the_job_starts_for_every_pull_request_and_has_no_condition() {
    let workflow: Value = serde_saphyr::from_str(&workflow_text()).unwrap();
    // A filter leaves a required check pending. A skipped job, or one that another event starts on a branch, counts as passed.
    assert_eq!(workflow["on"], json!({ "pull_request": null, "push": { "branches": ["main"] } }));
    let jobs = workflow["jobs"].as_object().unwrap();
    assert!(jobs.values().all(|job| job.get("if").is_none() && job.get("needs").is_none()));
    assert!(!workflow_text().contains("continue-on-error"));
}

#[test]
fn the_job_passes_only_what_is_unchanged_or_planned() {
    let mut github = GitHub::new("verdicts");
    let list = format!("sed -i.old 's/old.example.com//' {FILE}");
    // Each change with whether it needs a plan, and whether that passes.
    let changes = [
        ("echo text > README", false, true),
        ("echo c > cloudflare/b.yaml", true, true),
        ("echo c > base/a.yaml", true, true),
        (&list, true, true),
        ("echo mistake > cloudflare/b.yaml", true, false),
        ("rm -r cloudflare", true, false),
    ];
    for (change, needs_plan, passes) in changes {
        assert_eq!(
            (github.propose(Event::Branch(1), change), github.has_planned()),
            (passes, needs_plan),
            "{change}"
        );
        if needs_plan {
            let arguments = github.read("arguments");
            cli::command_line::Cli::try_parse_from(
                ["kflare"].into_iter().chain(arguments.split_terminator('\0')),
            )
            .unwrap();
        }
        assert_eq!(
            (github.propose(Event::Fork(2), change), github.has_planned()),
            (!needs_plan, false),
            "{change}"
        );
    }
    assert!(github.comments()[0].contains("    error: cannot plan"), "{:?}", github.comments());

    // A directory that the workflow names wrongly is missing on both sides.
    github.git("git checkout -q main; git mv cloudflare elsewhere; git commit -qm move");
    assert!(!github.propose(Event::Branch(3), "echo mistake > elsewhere/b.yaml"));
}

#[test]
fn the_job_keeps_to_its_own_comment() {
    let mut github = GitHub::new("comments");
    assert!(github.propose(Event::Branch(1), "echo text > README") && github.comments().is_empty());
    assert!(!github.propose(Event::Branch(1), "echo mistake > cloudflare/b.yaml"));
    let mut all: Vec<Value> = serde_json::from_str(&github.read("comments")).unwrap();
    let copy = all[0]["body"].clone();
    all.push(json!({ "id": 2, "user": { "login": "github-actions[bot]" }, "body": "Helm diff" }));
    all.push(json!({ "id": 3, "user": { "login": "reviewer" }, "body": copy }));
    github.write("comments", &json!(all).to_string());
    for (change, expected) in
        [("echo c > cloudflare/b.yaml", "plan of c"), ("echo text > README", "No manifest")]
    {
        assert!(github.propose(Event::Branch(1), change));
        let comments = github.comments();
        assert!(comments[0].contains(expected), "{comments:?}");
        assert_eq!(comments[1..], ["Helm diff", copy.as_str().unwrap()]);
    }
}

#[test]
fn kflare_is_built_once_for_each_version() {
    let mut github = GitHub::new("builds");
    for version in 1..=2 {
        assert!(github.run(Event::Push) && !github.has_planned() && github.run(Event::Push));
        for number in [version * 10, version * 10 + 1] {
            assert!(
                github.propose(Event::Branch(number), "echo c > cloudflare/b.yaml") && github.has_planned()
            );
        }
        assert_eq!(github.read("builds").lines().count(), version as usize);
        github.git(&format!("git checkout -q main; sed -i.old 's/KFLARE_COMMIT: /&a/' {FILE}; rm {FILE}.old; git commit -qam upgrade"));
    }
}
