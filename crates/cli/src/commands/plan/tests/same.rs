//! Tests that a plan predicts what the operator does. For randomly generated states, the planned requests are compared
//! one by one with those that the operator sends. A second plan must then show no changes.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use harness::scenario::{Mode, Runner, Script, simulate};
use harness::world::{DefaultTunnelFlags, TUNNEL};
use lab::budget;
use lab::simulation::draw;
use model::MemberId;
use model::placeholder::{is_placeholder_id, placeholder_id};
use sandbox::cloudflare::{ChangeKind, ObjectKind};
use serde_json::{Value, json};

use super::requests::{carried_out, drop_handovers, line, single};
use super::unknowable::{
    creates_planned_tunnel, drop_defaults, drop_late_position, drop_settings_of_other_plans, known,
};
use super::*;

/// Worlds that are compared by `.ci/full tests`, and those of which `cargo test` compares every fourth. Each takes about half a second.
const SEEDS: u64 = 60;
const SEEDS_BUDGET: u64 = 24;

/// Virtual time allowed for the operator, enough for back-offs and requeues to finish.
pub(super) const RUN: Duration = Duration::from_secs(400);

/// Longer than the sandbox takes to replace the items of a few lists in turn.
const OPERATIONS_END: Duration = Duration::from_secs(20);

/// Scenario steps that would make the plan and the operator differ legitimately: faults, delays and restarts.
const APART: &[&str] = &["fault", "crash", "start", "jump", "advance"];

const REFUSED: &str = "the plan is refused";

#[test]
fn what_a_plan_says_is_what_a_run_then_does() {
    let (mut writes, mut skipped, mut resources, mut problems) = (0, 0, 0, Vec::new());
    let sample = Vec::from_iter(if budget::is_lifted() {
        (0..SEEDS).step_by(1)
    } else {
        (2..SEEDS_BUDGET).step_by(4)
    });
    let seeds = sample.len() as u64;
    for seed in sample {
        let mut left_out = BTreeSet::new();
        // A seed always gives the same world, so it can run again without the resources that were rejected.
        loop {
            match simulate(compare(seed, &left_out)).unwrap() {
                Ok(count) => writes += count,
                Err(Mismatch { rejected, text, .. }) if !rejected.is_subset(&left_out) => {
                    // A manifest that both the plan and the API server refuse has been compared.
                    if !text.starts_with(REFUSED) {
                        resources += rejected.difference(&left_out).count() as u64;
                    }
                    left_out.extend(rejected);
                    continue;
                }
                Err(Mismatch { has_race: true, text, .. }) => {
                    println!("seed {seed} has a race: {text}");
                    skipped += 1;
                }
                Err(mismatch) => problems.push(format!("seed {seed} without {left_out:?}: {mismatch}")),
            }
            break;
        }
    }
    println!("{seeds} worlds with {writes} writes; {skipped} worlds and {resources} resources left out");
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(writes > seeds, "the worlds are too quiet: {writes} writes");
    assert!(skipped <= seeds / 10, "too many worlds are not compared: {skipped}");
    assert!(resources < 2 * seeds, "too many resources are not compared: {resources}");
}

#[test]
fn a_tree_from_nothing_is_made_as_it_was_planned() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let tree = output::account()
            + &output::ZONE.replace("accountRef", "plan: pro, accountRef")
            + &output::record("www", "type: A, content: 192.0.2.1, comment: mine")
            + &output::record("txt", "type: TXT, content: \"some text\"");
        let tree: Vec<Value> =
            manifest::parse("a.yaml", &tree).unwrap().into_iter().map(|manifest| manifest.object).collect();
        match same(world, &tree).await {
            // Zone, its plan, two records; finalizer and claim of each object, marks, and the Secret.
            Ok(requests) => assert_eq!(requests, 12),
            Err(problem) => panic!("{problem}"),
        }
    });
}

#[test]
fn a_bucket_that_was_not_planned_is_no_race() {
    in_world(Options::default(), async |world| {
        let bucket = include_str!("../../../../../../deploy/samples/r2_bucket.yaml");
        let planned = ask(world, Ask::apply(bucket)).await.unwrap();
        apply(world, &bucket.replace("media", "other"));
        assert!(!agree(world, planned).await.unwrap_err().has_race);
    });
}

#[test]
fn a_catch_all_that_was_not_planned_is_not_excused() {
    in_world(Options::default(), async |world| {
        let routing = format!(
            "{}{}",
            output::ZONE,
            include_str!("../../../../../../deploy/samples/email_routing.yaml")
        );
        let planned = ask(world, Ask::apply(routing.trim_start_matches(output::ZONE))).await.unwrap();
        assert!(planned.objects.iter().any(|it| it.member.kind == "EmailRouting" && it.blocker.is_some()));
        apply(world, &routing);
        let mismatch = agree(world, planned).await.unwrap_err();
        assert!(mismatch.text.contains("/catch_all") && mismatch.rejected.is_empty(), "{mismatch}");
    });
}

#[test]
fn a_bot_setting_that_was_not_planned_is_not_excused() {
    in_world(Options::default(), async |world| {
        let bots = |protection: &str| {
            let spec = json!({ "zoneRef": { "name": "example-com" }, "enableJS": true, "aiBotsProtection": protection });
            let bots = json!({ "apiVersion": kinds::names::API_VERSION, "kind": "BotManagement", "metadata": { "name": "it" }, "spec": spec });
            format!("{}\n---\n{bots}\n", output::ZONE)
        };
        let planned = ask(world, Ask::apply(&bots("disabled"))).await.unwrap();
        apply(world, &bots("block"));
        let mismatch = agree(world, planned).await.unwrap_err();
        assert!(mismatch.text.contains("\\\"block\\\"") && mismatch.rejected.is_empty(), "{mismatch}");
    });
}

/// Two classes and their Tunnels in a namespace of their own, and an Ingress of each.
pub(super) const TUNNELS: &str = concat!(
    "{apiVersion: v1, kind: Namespace, metadata: {name: edge}}\n---\n",
    include_str!("../../../../../../scenarios/ingress/tunnels.yaml"),
    "---\n",
    include_str!("../../../../../../scenarios/ingress/classes.yaml"),
);

/// The flags' tunnel has Ingresses, too.
pub(super) const OF_FLAGS: &str = concat!(
    include_str!("../../../../../../scenarios/ingress/class.yaml"),
    "---\n",
    include_str!("../../../../../../scenarios/ingress/web.yaml"),
);

/// A world with a zone, in which all of these are served.
pub(super) async fn served(flags: DefaultTunnelFlags, manifests: &str) -> World {
    let template = Some(kinds::names::ingress::COMMENT_TEMPLATE.to_owned());
    let mut world = World::new(Options { ingress: template, flags, ..Options::default() }).unwrap();
    let zone = world.cloudflare.add_zone(harness::world::ACCOUNT_ID, "example.com", Default::default());
    world.cloudflare.activate_zone(&zone);
    apply(&world, manifests);
    run(&mut world).await;
    world
}

fn parsed(text: &str) -> Vec<Value> {
    manifest::parse("a.yaml", text).unwrap().into_iter().map(|manifest| manifest.object).collect()
}

#[test]
fn tunnels_that_classes_name_are_planned_as_they_are_run() {
    for flags in [DefaultTunnelFlags::None, DefaultTunnelFlags::Token, DefaultTunnelFlags::Account] {
        simulate(async {
            let world = served(flags, OF_FLAGS).await;
            let before = world.cloudflare.records_anywhere().len();
            assert_eq!(before, if flags == DefaultTunnelFlags::None { 0 } else { 2 });
            same(&world, &parsed(TUNNELS)).await.unwrap_or_else(|problem| panic!("{flags:?}: {problem}"));
            assert_eq!(world.cloudflare.records_anywhere().len(), before + 4);
            // A host moves from one tunnel to the other, and is led there in place.
            let moved = parsed(&TUNNELS.replace("ingressClassName: one", "ingressClassName: two"));
            same(&world, &moved).await.unwrap_or_else(|problem| panic!("{flags:?}: {problem}"));
        })
        .unwrap();
    }
}

#[test]
fn what_waits_for_ingresses_is_planned_to_wait() {
    let account = &output::account();
    let tunnel = "{apiVersion: kflare.dev/v1alpha1, kind: Tunnel, metadata: {name: one, namespace: edge}}";
    for (flags, manifests, question, member) in [
        (DefaultTunnelFlags::None, TUNNELS, tunnel, ("Tunnel", Some("edge"), "one")),
        (DefaultTunnelFlags::Account, OF_FLAGS, account, ("CloudflareAccount", None, "main")),
    ] {
        simulate(async {
            let world = served(flags, manifests).await;
            let planned = ask(&world, Ask::delete(question)).await.unwrap();
            let found = planned.objects.iter().find(|object| object.member.kind == member.0).unwrap();
            let blocker = found.blocker.clone().unwrap();
            assert!(blocker.message.contains("Ingress default/"), "{blocker:?}");
            world.kubernetes.delete(member.0, member.1, member.2).unwrap();
            agree(&world, planned).await.unwrap_or_else(|problem| panic!("{problem}"));
            let stands = world.kubernetes.get(member.0, member.1, member.2).unwrap();
            assert_eq!(stands["status"]["conditions"][0]["message"], blocker.message);
        })
        .unwrap();
    }
}

#[test]
fn a_hand_over_is_planned_as_it_is_run() {
    in_world(Options::default(), async |world| {
        let old = output::record("www", "type: A, content: 192.0.2.1");
        apply(world, &format!("{}{old}", output::ZONE));
        run(world).await;
        apply(world, &old.replacen("name: www", "name: web", 1));
        run(world).await;
        let planned = ask(world, Ask::delete(&old)).await.unwrap();
        let text = text::render(&planned, Style::default());
        assert!(text.contains("over to default/web") && planned.counts().held == 0, "{text}");
        world.kubernetes.delete("DNSRecord", Some("default"), "www").unwrap();
        agree(world, planned).await.unwrap_or_else(|problem| panic!("{problem}"));
    });
}

#[test]
fn what_goes_through_a_tunnel_goes_as_it_was_planned() {
    let class = "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: one}}";
    let ingress =
        "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b, namespace: default}}";
    let both = &format!("{class}\n---\n{ingress}");
    for (flags, question) in [
        (DefaultTunnelFlags::None, class),
        (DefaultTunnelFlags::None, ingress),
        (DefaultTunnelFlags::None, both),
        (DefaultTunnelFlags::Token, class),
        (DefaultTunnelFlags::Token, both),
    ] {
        for all in [true, false].into_iter().filter(|all| budget::is_lifted() || *all == (question == both)) {
            simulate(async {
                let of_flags = if flags == DefaultTunnelFlags::None { "" } else { OF_FLAGS };
                let world = served(flags, &format!("{of_flags}\n---\n{TUNNELS}")).await;
                let planned = ask(&world, Ask { all, ..Ask::delete(question) }).await.unwrap();
                for object in parsed(question) {
                    let kind = object["kind"].as_str().unwrap();
                    let namespace = object["metadata"]["namespace"].as_str();
                    world.kubernetes.delete(kind, namespace, name(&object)).unwrap();
                }
                let agreed = agree(&world, planned).await;
                agreed.unwrap_or_else(|problem| panic!("{flags:?} {question} {all}: {problem}"));
            })
            .unwrap();
        }
    }
}

/// How a run differed from its plan.
#[derive(Debug, thiserror::Error)]
#[error("{text}")]
struct Mismatch {
    text: String,
    /// The resources whose manifest or write was rejected, which may explain it.
    rejected: BTreeSet<ResourceName>,
    /// Whether the run depends on which resource comes first, as when two create the same zone.
    has_race: bool,
}

/// A kind, a namespace and a name.
type ResourceName = [String; 3];

impl From<String> for Mismatch {
    fn from(text: String) -> Self {
        Self { text, rejected: BTreeSet::new(), has_race: false }
    }
}

fn resource_name(object: &Value) -> ResourceName {
    let parts = [&object["kind"], &object["metadata"]["namespace"], &object["metadata"]["name"]];
    parts.map(|part| part.as_str().unwrap_or_default().to_owned())
}

/// Compares one world, in which the resources `left_out` are paused or never applied.
async fn compare(seed: u64, left_out: &BTreeSet<ResourceName>) -> Result<u64, Mismatch> {
    let (runner, mut withheld) = lived(seed).await?;
    withheld.retain(|object| !left_out.contains(&resource_name(object)));
    for [kind, namespace, name] in left_out {
        let pause = json!({ "metadata": { "annotations": { kinds::names::PAUSED: "true" } } });
        let _ = runner.world.kubernetes.patch(kind, Some(namespace), name, pause);
    }
    same(&runner.world, &withheld).await
}

/// Compares plan and run of manifests that are not applied yet, and of whatever else there is to do.
async fn same(world: &World, withheld: &[Value]) -> Result<u64, Mismatch> {
    let question: String = withheld.iter().map(|object| format!("{object}\n---\n")).collect();
    let planned = ask(world, Ask { all: true, resumes: false, ..Ask::apply(&question) }).await;
    let rejected = withheld.iter().filter(|object| world.kubernetes.apply((*object).clone()).is_err());
    let rejected: BTreeSet<ResourceName> = rejected.map(resource_name).collect();
    match planned {
        Ok(planned) if rejected.is_empty() => Box::pin(agree(world, planned)).await,
        Ok(_) => Err(format!("the plan accepts what the API server rejects: {rejected:?}").into()),
        Err(error) => Err(Mismatch { text: format!("{REFUSED}: {error}"), rejected, has_race: false }),
    }
}

/// Compares a plan with the run of what it was made for. Returns the number of writes.
async fn agree(world: &World, planned: Findings) -> Result<u64, Mismatch> {
    let before = world.cloudflare.log().lines().len();
    // Until a Zone reports what blocks it, the resources below it go on writing.
    let mut failing = Vec::from_iter(planned.objects.iter().filter(|it| it.member.kind == "Zone"));
    failing.retain(|it| it.blocker.as_ref().is_some_and(|blocker| &*blocker.reason != "AccountNotReady"));
    failing.retain(|it| ready(world, &it.member)["status"] == "True");
    let sent = carried_out(world).await;
    // A plan cannot predict a rejected request. It also assumes that a new zone has its paid plan at once, whereas
    // Cloudflare waits until the zone is active.
    let mut rejections = world.cloudflare.log().lines().split_off(before);
    rejections.retain(|line| line.method != "GET" && line.status >= 400);
    let is_pending = world.cloudflare.zones().iter().any(|zone| !zone["plan_pending"].is_null());
    let is_rejected = |object: &&finding::Finding| {
        let (kind, ready) = (&object.member.kind, ready(world, &object.member));
        match &object.blocker {
            // Buckets are reconciled apart, so both that have one name may try to create it.
            Some(blocker) if *kind == "R2Bucket" && &*blocker.reason == "NameConflict" => {
                rejections.iter().any(|line| line.path.ends_with("/r2/buckets"))
            }
            // A blocked setting holds up no other, which Cloudflare may then reject.
            Some(_) if *kind == "EmailRouting" => {
                rejections.iter().any(|line| line.path.ends_with("/catch_all"))
            }
            // The operator starts anew here, so it retries what the plan shows as rejected or ignored.
            Some(blocker) => {
                (!rejections.is_empty()
                    || *kind == "NotificationWebhook"
                    || kinds::kind(kind).unwrap().traits().is_ordered)
                    && ["TerminalError", "APIError"].contains(&&*blocker.reason)
            }
            None => {
                (!rejections.is_empty() || is_pending && ready.to_string().contains("plan"))
                    && !object.actions.is_empty()
                    && ready["status"] == "False"
            }
        }
    };
    // A plan cannot tell whether the token may read a zone that does not exist yet.
    failing.extend(planned.objects.iter().filter(|it| {
        it.blocker.is_none() && ready(world, &it.member)["message"].to_string().contains("cannot read")
    }));
    let has_race = rejections.iter().any(|line| line.path.ends_with("/zones"));
    let rejected: Vec<_> = planned.objects.iter().filter(is_rejected).collect();
    let rejected =
        if rejected.is_empty() && !has_race { failing } else { rejected }.into_iter().map(|it| &it.member);
    let rejected = rejected.map(|it| [it.kind, &it.key.namespace, &it.key.name].map(str::to_owned)).collect();
    let conditions = world
        .resources()
        .into_iter()
        .map(|(kind, it)| format!("{kind} {} {}\n", name(&it), it["status"]["conditions"][0]["message"]));
    let conditions: String = conditions.collect();
    compare_writes(world, &planned, &sent).await.map_err(|text| Mismatch {
        text: format!("{text}after the run:\n{conditions}"),
        rejected,
        has_race,
    })
}

fn ready(world: &World, MemberId { kind, key }: &MemberId) -> Value {
    let mut stored = world.kubernetes.get(kind, Some(&key.namespace), &key.name).unwrap_or_default();
    stored.pointer_mut("/status/conditions/0").map(Value::take).unwrap_or_default()
}

async fn compare_writes(world: &World, planned: &Findings, sent: &[String]) -> Result<u64, String> {
    // Names in Cloudflare are written in small letters.
    let tunnel = placeholder_id(&MemberId { kind: "Tunnel", key: Key::new("", "0") });
    let made = planned.objects.iter().map(|object| placeholder_id(&object.member)).chain([tunnel.clone()]);
    let made: Vec<String> = made.filter(|id| id.contains("~Tunnel~")).collect();
    let spelled = |line: String| made.iter().fold(line, |line, id| line.replace(&id.to_lowercase(), id));
    let expected = planned.acts.iter().flat_map(|act| single(&line(act)));
    let mut expected: Vec<String> = expected.map(spelled).collect();
    let is_tunnel_new = expected.iter().any(|line| line.contains(&tunnel));
    let made = world
        .cloudflare
        .tunnels()
        .into_iter()
        .find(|one| one["name"] == TUNNEL && one["deleted_at"].is_null());
    let id = made.filter(|_| is_tunnel_new).and_then(|one| Some(one["id"].as_str()?.to_owned()));
    let sent =
        sent.iter().filter(|line| !creates_planned_tunnel(planned, line)).flat_map(|line| single(line));
    let sent = sent.map(|line| id.as_ref().map_or_else(|| line.clone(), |id| line.replace(id, &tunnel)));
    let mut found: Vec<String> = sent.map(|line| known(planned, world, line)).collect();
    for change in world.cloudflare.history() {
        let id = known(planned, world, change.id.clone());
        if let (ChangeKind::Create, ObjectKind::Product(_), Some(created), true) =
            (change.kind, change.object, &change.after, id != change.id)
        {
            expected.iter_mut().chain(&mut found).for_each(|line| drop_defaults(line, &id, created));
        }
    }
    // A plan does not know the ID of a new entry point.
    let planned_text = expected.concat();
    for line in expected.iter_mut().chain(&mut found) {
        if let Some((path, (id, rest))) =
            line.split_once("/rulesets/").and_then(|(path, rest)| Some((path, rest.split_once("/rules")?)))
            && (is_placeholder_id(id) || !planned_text.contains(id))
        {
            *line = format!("{path}/rulesets/NEW/rules{rest}");
        }
        drop_late_position(line);
    }
    expected.iter_mut().for_each(|line| drop_settings_of_other_plans(line, &found));
    drop_handovers(&mut found);
    drop_handovers(&mut expected);
    expected.sort();
    found.sort();
    if expected != found {
        let count = |lines: &[String], line: &String| lines.iter().filter(|other| *other == line).count();
        let missing: Vec<_> =
            expected.iter().filter(|line| count(&found, line) < count(&expected, line)).collect();
        let extra: Vec<_> =
            found.iter().filter(|line| count(&expected, line) < count(&found, line)).collect();
        return Err(format!(
            "planned and not sent: {missing:#?}\nsent and not planned: {extra:#?}\n{}",
            text::render(planned, Style::default())
        ));
    }
    let again = ask(world, Ask { all: true, resumes: false, ..Ask::apply("") })
        .await
        .map_err(|error| error.to_string())?;
    if again.acts.is_empty() {
        Ok(found.len() as u64)
    } else {
        Err(text::render(&again, Style { colour: false, verbose: true, columns: None }))
    }
}

/// A world after some of what its seed drew, and the manifests that are not applied yet.
async fn lived(seed: u64) -> Result<(Runner, Vec<Value>), String> {
    let drawn = draw(seed);
    let keeps = |word: &&str| !word.starts_with("cf.lag") && !word.starts_with("election");
    let setup = drawn.world.split(' ').filter(keeps).collect::<Vec<_>>().join(" ");
    let lines = drawn.lines.into_iter().filter(|line| !APART.iter().any(|word| line.starts_with(word)));
    let lines: Vec<String> = std::iter::once(setup).chain(lines).collect();
    let script = Script::parse(&format!("seed {seed}"), Path::new(""), &lines.join("\n"));
    let script = script.map_err(|error| error.to_string())?;
    let steps = script.steps.clone();
    let cut = usize::try_from(seed).unwrap_or(0) * 7 % (steps.len() + 1);
    let mut runner = Runner::new(script, Mode { seed, lenient: true, history: true, ..Mode::default() })
        .map_err(|error| error.to_string())?;
    let mut withheld: Vec<Value> = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        if index == cut {
            stop_when_settled(&mut runner.world).await;
        }
        let manifest =
            step.text.strip_prefix("apply ").and_then(|text| serde_json::from_str::<Value>(text).ok());
        match manifest.filter(|_| index >= cut) {
            Some(object) => {
                withheld.retain(|other| name(other) != name(&object) || other["kind"] != object["kind"]);
                withheld.push(object);
            }
            // What happens to an object after its manifest is applied is for the time after the plan.
            None if withheld.iter().any(|object| step.text.contains(&format!("/{} ", name(object)))) => {}
            None => runner.step(step).await.map_err(|failure| failure.to_string())?,
        }
    }
    if runner.world.is_running() {
        stop_when_settled(&mut runner.world).await;
    }
    // Namespaces come first in a plan, too.
    withheld.sort_by_key(|object| object["kind"] != "Namespace");
    Ok((runner, withheld))
}

/// Also waits for asynchronous writes, because a plan cannot see past one that is running.
async fn stop_when_settled(world: &mut World) {
    world.settle().await;
    world.advance(OPERATIONS_END).await;
    world.settle().await;
    world.crash();
}

fn name(object: &Value) -> &str {
    object["metadata"]["name"].as_str().unwrap_or_default()
}
