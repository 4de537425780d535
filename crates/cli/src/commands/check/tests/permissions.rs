//! Runs the promise `permissions`: each kind lives with a token that has exactly what kflare prints for it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use harness::scenario::{Mode, Runner, Script, simulate};
use kindgen::Project;
use kindgen::promises::{Check as Promise, Checklist, exemption};
use kindgen::table::Table;
use lab::budget;
use lab::simulation::in_order;
use sandbox::cloudflare::Scope;
use serde_json::Value;

use super::*;
use crate::commands::export::tests::export;
use crate::manifest::Manifest;

/// The quick test checks one in this many kinds, because each takes two seconds.
const QUICK_KINDS_STEP: usize = 6;

/// The comments of the template at which the token changes, and at which the commands run.
const MARKS: [&str; 2] = ["# From here on", "# Here `kflare check`"];

/// Returns the permissions that kflare prints for manifests, each with whether one of this kind needs it.
fn printed(manifests: &[Manifest], kind: &str, operator: &str) -> Vec<(String, bool)> {
    let needs = super::super::permissions::Needs::of(manifests, &flags(operator)).unwrap().json();
    let row = |row: &Value| {
        (row["name"].as_str().unwrap().to_owned(), row["kinds"].as_array().unwrap().contains(&json!(kind)))
    };
    needs["permissions"].as_array().unwrap().iter().map(row).collect()
}

fn names(printed: Vec<(String, bool)>) -> Vec<String> {
    printed.into_iter().map(|(name, _)| name).collect()
}

fn token(names: &[String]) -> Token {
    let granted =
        names.iter().map(|name| name.replace(": Edit", " Edit").replace(": Read", " Read").parse().unwrap());
    Token::all(ACCOUNT_ID).with_permissions(Vec::<Permission>::from_iter(granted))
}

fn manifests(lines: &str) -> Vec<Manifest> {
    let applied = lines.lines().filter_map(|line| line.strip_prefix("apply "));
    applied.flat_map(|json| manifest::parse("scenario.json", json.trim()).unwrap()).collect()
}

fn refusals(world: &World) -> Vec<String> {
    let refused = world.cloudflare.log().lines().into_iter().filter(|line| line.status == 403);
    refused.map(|line| format!("{} {}", line.method, line.route)).collect()
}

/// Runs the scenario, in which the operator has these permissions once the prerequisites exist. Returns the refused reads and
/// the Warnings of the deletion's guards, which skip what the token may not read.
fn live(
    promise: &Promise,
    table: &Table,
    granted: &[String],
    with_commands: bool,
) -> Result<Vec<String>, String> {
    let script = Script::parse("scenario.txt", Path::new(""), &promise.scenario).unwrap();
    let line_of = |mark: &str| promise.scenario.lines().position(|line| line.starts_with(mark)).unwrap() + 1;
    let ([start, pause], steps) = (MARKS.map(line_of), script.steps.clone());
    let life = async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        let mut before = 0;
        for (part, lines) in [0..start, start..pause, pause..usize::MAX].into_iter().enumerate() {
            for step in steps.iter().filter(|step| lines.contains(&step.line)) {
                runner.step(step).await.map_err(|failure| failure.to_string())?;
            }
            let world = &runner.world;
            if part == 1 && refusals(world).len() > before {
                return Err(format!("Cloudflare refused {:?}", &refusals(world)[before..]));
            }
            if part == 1 && with_commands {
                Box::pin(commands(world, table, &manifests(&promise.scenario))).await?;
            }
            if part < 2 {
                before = refusals(world).len();
                world.cloudflare.set_token(TOKEN, token(granted));
            }
        }
        let events = runner.world.kubernetes.list("Event");
        let warnings = events.iter().filter(|event| event["reason"] == "GuardSkipped");
        let refused = refusals(&runner.world).into_iter().skip(before);
        Ok(refused.chain(warnings.map(|event| event["reason"].to_string())).collect())
    };
    simulate(Box::pin(life)).unwrap()
}

/// Compares `check` and `export` with the printed permissions to the same commands with all permissions.
async fn commands(world: &World, table: &Table, manifests: &[Manifest]) -> Result<(), String> {
    let run = async |for_check: Token, for_export: Token| {
        world.cloudflare.set_token(TOKEN, for_check);
        let (failures, text) = checked(world).await;
        world.cloudflare.set_token(TOKEN, for_export);
        let is_exported =
            table.routes.token.is_none() && table.lifecycle != kindgen::table::Lifecycle::Publishing;
        let exported = if is_exported {
            export(world, &format!("--kinds {}", table.kind)).await.unwrap().names()
        } else {
            Vec::new()
        };
        (failures, Vec::from_iter(exported.into_iter().filter(|name| name.contains(&table.kind))), text)
    };
    let (failures, exported, _) = run(Token::all(ACCOUNT_ID), Token::all(ACCOUNT_ID)).await;
    let [writer, reader] = ["", "--observe-only"].map(|flags| token(&names(printed(manifests, "", flags))));
    match run(writer, reader).await {
        (found, _, text) if found != failures => Err(format!("`check` fails:\n{text}")),
        (_, found, _) if found != exported => Err(format!("`export` has {found:?} instead of {exported:?}")),
        _ => Ok(()),
    }
}

/// Fails if the printed permissions do not suffice. Returns each that is the kind's own, and whether a call needs it.
fn needed(promise: &Promise, table: &Table) -> Result<Vec<(String, bool)>, String> {
    let own = manifests(promise.scenario.split_once(MARKS[0]).unwrap().1);
    let printed = printed(&own, &table.kind, "");
    let mut granted = names(printed.clone());
    // A note says that a token can pass on only what its issuer has.
    if table.routes.token.is_some() {
        granted.extend(["Zone: Read", "DNS: Edit"].map(str::to_owned));
    }
    let skipped = live(promise, table, &granted, true)?;
    let try_without = |(name, _): (String, bool)| {
        let mut fewer = Vec::from_iter(granted.iter().filter(|other| **other != name).cloned());
        fewer.extend(name.strip_suffix(": Edit").map(|group| format!("{group}: Read")));
        (name, live(promise, table, &fewer, false).as_ref() != Ok(&skipped))
    };
    Ok(printed.into_iter().filter(|(_, is_own)| *is_own).map(try_without).collect())
}

fn problems(list: &Checklist<'_>) -> Vec<String> {
    let (table, mut problems, mut is_needed) =
        (&list.kind.table, Vec::new(), BTreeMap::<String, bool>::new());
    let promises = Vec::from_iter(list.checks.iter().filter(|check| check.promise == "permissions"));
    assert!(!promises.is_empty(), "{}", table.kind);
    for promise in promises {
        match needed(promise, table) {
            Ok(found) => {
                found.into_iter().for_each(|(name, needed)| *is_needed.entry(name).or_default() |= needed)
            }
            Err(problem) => problems.push(format!("{}: {problem}", promise.name)),
        }
    }
    for (name, is_needed) in is_needed {
        match (is_needed, exemption(table, "permissions", &name)) {
            (false, None) => problems.push(format!(
                "{}: no call needs {name}; stop printing it, or say why in promises.exempt",
                table.kind
            )),
            (true, Some(key)) => {
                problems.push(format!("{}: a call needs {name}; remove the exemption {key:?}", table.kind))
            }
            _ => {}
        }
    }
    problems
}

#[test]
fn the_printed_permissions_suffice_and_are_needed() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let project = Project::load(&kindgen::tree::sources(&root).unwrap()).unwrap();
    let step = if budget::is_lifted() { 1 } else { QUICK_KINDS_STEP };
    let lists = Vec::from_iter(Checklist::all(&project).into_iter().step_by(step));
    let mut failures = Vec::new();
    let work = |at| problems(&lists[usize::try_from(at).unwrap()]);
    in_order(lists.len() as u64, work, |_, found| {
        failures.extend(found);
        Ok::<(), ()>(())
    })
    .unwrap();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_job_of_a_zone_is_checked_with_its_permission_on_that_zone_alone() {
    in_world(Options::default(), async |world| {
        apply(world, include_str!("../../../../../../scenarios/dns_record/zone.yaml"));
        apply(
            world,
            include_str!("../../../../../../deploy/samples/logpush_job.yaml")
                .replace("dataset: audit_logs", "dataset: http_requests\n  zoneRef: {name: example-com}")
                .as_str(),
        );
        run(world).await;
        let zone = world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned();
        let on_zone = |logs: &str| Token {
            zones: Scope::Only([zone.clone()].into()),
            ..token(&["Account Settings: Read", "Zone: Read", logs].map(str::to_owned))
        };
        world.cloudflare.set_token(TOKEN, on_zone("Logs: Edit"));
        assert!(fails_with(world, &[]).await.contains("may read LogpushJob"));
        world.cloudflare.set_token(TOKEN, on_zone("Logs: Read"));
        now_fails_with(world, &[r#"the token needs "Logs: Edit" on the zone"#]).await;
        let summary = export(world, "--kinds LogpushJob").await.unwrap().summary;
        assert!(summary.contains(r#"needs "Logs: Edit" on the zone"#), "{summary}");
        world.cloudflare.set_token(TOKEN, on_zone("Logs: Edit"));
        let names = export(world, "--kinds LogpushJob").await.unwrap().names();
        assert!(names.iter().any(|name| name.contains("LogpushJob")), "{names:?}");
    });
}

#[test]
fn a_login_by_annotation_needs_the_permissions_of_an_application() {
    let recipe = include_str!("../../../../../../deploy/recipes/grafana.yaml");
    let manifests = manifest::parse("grafana.yaml", recipe).unwrap();
    let json = super::super::permissions::Needs::of(&manifests, &flags("")).unwrap().json().to_string();
    for name in
        ["Access: Apps and Policies: Edit", "Access: Organizations, Identity Providers, and Groups: Read"]
    {
        assert!(json.contains(name), "{name}: {json}");
    }
}

#[test]
fn the_recipes_need_one_token() {
    let recipes = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/recipes");
    let manifests = manifest::read(&[recipes], &Default::default()).unwrap();
    let needs = super::super::permissions::Needs::of(&manifests, &flags("")).unwrap();
    let text = needs.render(false);
    assert!(text.starts_with("The token of CloudflareAccount main and the default tunnel needs:"), "{text}");
    assert!(text.contains("the zones of the hosts") && !text.contains("example.com"), "{text}");
    let (links, table): (Vec<_>, Vec<_>) = text.lines().partition(|line| line.starts_with("https://"));
    assert!(links.len() == 1 && table.iter().all(|line| line.len() <= 120), "{text}");
    for key in ["access", "argotunnel", "dns"] {
        let level = |level| links[0].contains(&format!("%22{key}%22%2C%22type%22%3A%22{level}%22"));
        assert!(level("edit") && !level("read"), "{key}: {text}");
    }
    let json = needs.json();
    let tokens = json["permissions"].as_array().unwrap().iter().map(|row| row["token"].as_str().unwrap());
    assert_eq!(Vec::from_iter(BTreeSet::from_iter(tokens)), ["CloudflareAccount main", "the default tunnel"]);
}

#[test]
fn the_printed_permissions_suffice_for_the_ingress_of_the_readme() {
    let readme = include_str!("../../../../../../README.md");
    let ingress = readme.split("```yaml\n").nth(1).unwrap().split("```").next().unwrap();
    let granted = names(printed(&manifest::parse("README.md", ingress).unwrap(), "", ""));
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        let zone = world.cloudflare.add_zone(ACCOUNT_ID, "example.com", sandbox::cloudflare::Plan::Free);
        world.cloudflare.activate_zone(&zone);
        world.cloudflare.set_token(TOKEN, token(&granted));
        apply(world, include_str!("../../../../../../scenarios/ingress/class.yaml"));
        apply(world, "{apiVersion: v1, kind: Service, metadata: {name: blog}, spec: {ports: [{port: 80}]}}");
        apply(world, ingress);
        run(world).await;
        let login = world.kubernetes.get("AccessApplication", Some("default"), "blog.example.com").unwrap();
        assert_eq!(
            serde_json::from_value::<Resource>(json!(login)).unwrap().ready(),
            Some("True"),
            "{granted:?}"
        );
    });
}

#[test]
fn every_token_of_an_account_resource_may_read_the_account() {
    let web = include_str!("../../../../../../scenarios/ingress/web.yaml");
    let class = "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: cloudflare-tunnel}, spec: {controller: \
                 kflare.dev/ingress, parameters: {apiGroup: kflare.dev, kind: Tunnel, name: a, namespace: a, scope: Namespace}}}";
    for (text, operator, is_needed) in [
        (web.to_owned(), "", false),
        (web.to_owned(), "--cloudflare-account main", true),
        (format!("{web}---\n{class}"), "", true),
    ] {
        let needs =
            super::super::permissions::Needs::of(&manifest::parse("", &text).unwrap(), &flags(operator))
                .unwrap();
        assert_eq!(
            needs.json().to_string().contains("Account Settings: Read"),
            is_needed,
            "{operator} {text}"
        );
        assert!(needs.render(false).contains("Account Settings: Read"));
    }
}

#[test]
fn an_encrypted_manifest_needs_the_permissions_of_the_plain_one() {
    use crate::manifest::encrypted::tests::encrypted;
    let mut manifests =
        manifest::parse("", include_str!("../../../../../../scenarios/ingress/web.yaml")).unwrap();
    manifests.extend(
        manifest::parse("", include_str!("../../../../../../scenarios/dns_record/www.yaml")).unwrap(),
    );
    let plain = names(printed(&manifests, "", ""));
    let hidden = |manifest: Manifest, field| encrypted(manifest.object, &[field]).to_string();
    let hidden =
        manifests.into_iter().zip(["/spec", "/spec/rules", "/spec/content"]).map(|(a, b)| hidden(a, b));
    let other = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: lan, labels: {a: 1}}, spec: {ingressClassName: nginx}}";
    let text = Vec::from_iter(hidden.chain([other.to_owned()])).join("\n---\n");
    let manifests = manifest::parse("", &text).unwrap();
    assert_eq!(names(printed(&manifests, "", "")), plain);
    let shown = super::super::permissions::Needs::of(&manifests, &flags("")).unwrap().json().to_string();
    assert!(!shown.contains("AES256") && shown.contains("may need more, because SOPS"), "{shown}");
    assert!(shown.contains("Ingress lan is left out, because IngressClass nginx was not found"), "{shown}");
}
