//! Runs the simulation for one seed: the generated scenario with its faults, and then the `phases` that judge the result.

use std::collections::BTreeSet;
use std::path::Path;

use harness::checker::excuses::{self, Excuse};
use harness::checker::problems::Problems;
use harness::checker::visitors::{Expects, run_observed};
use harness::scenario::{Command, Mode, Runner, Script, simulate};
use harness::world::World;

use super::checker::paths::PathWatch;
use super::checker::planned::{Planner, misjudged_edit};
use super::generate::{
    FIRST_CHARTS_SEED, FIRST_CLASSES_SEED, FIRST_CLUSTERS_SEED, FIRST_GRANTS_SEED, FIRST_MIXED_SEED,
    FIRST_MOVES_SEED, FIRST_PAIR_SEED, FIRST_PUBLISHER_SEED, GeneratedWorld, LoginSort, draw, with_values,
};
use super::phases::{end_phase, granted_phase, moved_phase, published_phase, quiet_phase};
use super::{checker, log_watch, logins, mixed, pair, replacement, shrink};

/// One in this many small scenarios ends by deleting everything, which is slow and says little about routes.
const DELETED_EVERY: u64 = 4;

/// The result of a seed whose simulation passed all checks.
#[derive(Clone, Debug)]
pub struct SeedRun {
    /// The seed.
    pub seed: u64,
    /// How many requests reached both worlds.
    pub requests: u64,
    /// The excuses without which it would have failed.
    pub excuses: BTreeSet<Excuse>,
}

/// A seed whose simulation failed, with the problems found and a scenario that reproduces them.
#[derive(Clone, Debug)]
pub struct SeedFailure {
    /// The seed.
    pub seed: u64,
    /// What is wrong.
    pub problems: Problems,
    /// The world and the steps that are enough to see it, as a scenario.
    pub script: Vec<String>,
    /// Secrets, pauses and tenants are put right after that.
    pub is_repaired: bool,
}

impl std::fmt::Display for SeedFailure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        writeln!(f, "seed {}:", self.seed)?;
        self.problems.safety.iter().try_for_each(|problem| writeln!(f, "  safety: {problem}"))?;
        self.problems.other.iter().try_for_each(|problem| writeln!(f, "  {problem}"))?;
        let mended = if self.is_repaired { ", and everything mended after it" } else { "" };
        writeln!(f, "the same happens with{mended}:")?;
        self.script.iter().try_for_each(|line| writeln!(f, "  {line}"))
    }
}

/// Runs a seed; with `shrinks`, a failure comes with as few steps as still fail. `planner` previews a last edit.
pub fn run_seed(seed: u64, shrinks: bool, planner: Planner) -> Result<SeedRun, Box<SeedFailure>> {
    let drawn = with_values(draw(seed));
    let count = |world: &World| world.kubernetes.log().total() + world.cloudflare.log().total();
    match excuses::counted(|| attempt_planning(&drawn, Some(planner), async |_| (), count)) {
        (Ok(requests), excuses) => Ok(SeedRun { seed, requests, excuses }),
        (Err(problems), _) => {
            let (drawn, problems) = if shrinks {
                shrink::shrink(drawn, |drawn| {
                    attempt_planning(drawn, Some(planner), async |_| (), |_| ()).err()
                })
            } else {
                (drawn, problems)
            };
            let is_repaired = drawn.is_repaired;
            let script = std::iter::once(drawn.world).chain(drawn.lines).collect();
            Err(Box::new(SeedFailure { seed, problems, script, is_repaired }))
        }
    }
}

/// The requests of a seed's world, whether it came out right or not.
#[must_use]
pub fn request_log(seed: u64) -> Vec<String> {
    attempt(&with_values(draw(seed)), log).unwrap_or_else(Problems::all)
}

/// Runs a generated scenario. Returns what `read` takes from its world, or the problems.
fn attempt<R>(drawn: &GeneratedWorld, read: impl FnOnce(&World) -> R) -> Result<R, Problems> {
    attempt_with(drawn, async |_| (), read)
}

/// Like [`attempt`], and lets `plant` change the world before it is judged.
fn attempt_with<R>(
    drawn: &GeneratedWorld,
    plant: impl AsyncFnOnce(&World),
    read: impl FnOnce(&World) -> R,
) -> Result<R, Problems> {
    attempt_planning(drawn, None, plant, read)
}

/// Like [`attempt_with`], and lets the edge judge the plan of a last edit.
fn attempt_planning<R>(
    drawn: &GeneratedWorld,
    planner: Option<Planner>,
    plant: impl AsyncFnOnce(&World),
    read: impl FnOnce(&World) -> R,
) -> Result<R, Problems> {
    let text =
        std::iter::once(&drawn.world).chain(&drawn.lines).map(String::as_str).collect::<Vec<_>>().join("\n");
    let script = Script::parse(&format!("seed {}", drawn.seed), Path::new(""), &text);
    let script = script.map_err(|error| Problems::other(error.to_string()))?;
    let mode =
        Mode { seed: drawn.seed, lenient: true, history: true, watch_timeouts: true, ..Mode::default() };
    let live = async {
        let mut runner = Runner::new(script, mode).map_err(|error| Problems::other(error.to_string()))?;
        let only_moves = (FIRST_MOVES_SEED..FIRST_PAIR_SEED).contains(&drawn.seed);
        let expects = if only_moves { Expects::ServedHosts } else { Expects::Anything };
        let has_paths = LoginSort::of(drawn.seed) == Some(LoginSort::Paths);
        let paths = has_paths.then(|| PathWatch::begin(&runner.world));
        let after_step = |world: &World, command: &Command| {
            if let Some(watch) = &paths {
                watch.after_step(world, command);
            }
        };
        let gaps = Box::pin(run_observed(&mut runner, expects, after_step)).await;
        let gaps = gaps.map_err(|failure| Problems::other(failure.to_string()))?;
        let world = &mut runner.world;
        plant(world).await;
        let mut problems;
        if drawn.seed >= FIRST_CHARTS_SEED && LoginSort::of(drawn.seed) != Some(LoginSort::Pair) {
            problems = Box::pin(judge_one_cluster(world, drawn, planner, paths)).await;
        } else if drawn.seed >= FIRST_PAIR_SEED {
            problems = Box::pin(pair::run(world)).await.map_err(|status| Problems::other(status.message))?;
        } else if only_moves {
            problems = Box::pin(moved_phase(world)).await;
        } else if drawn.seed >= FIRST_MIXED_SEED {
            problems = Box::pin(mixed::run(world, drawn.seed))
                .await
                .map_err(|status| Problems::other(status.message))?;
        } else if drawn.seed >= FIRST_GRANTS_SEED {
            problems = Box::pin(granted_phase(world)).await;
        } else if drawn.seed >= FIRST_PUBLISHER_SEED {
            problems = Box::pin(published_phase(world)).await;
        } else if drawn.seed >= FIRST_CLUSTERS_SEED {
            problems = Box::pin(replacement::run(world, drawn.seed))
                .await
                .map_err(|status| Problems::other(status.message))?;
            problems.append(checker::drawn_promises(world));
        } else {
            problems = Box::pin(judge_one_cluster(world, drawn, planner, paths)).await;
        }
        problems.append(gaps);
        if problems.is_empty() { Ok(read(world)) } else { Err(problems) }
    };
    let (lived, has_shown_a_secret) = log_watch::watched(|| simulate(live));
    if has_shown_a_secret {
        return Err(Problems::safety("a secret is shown in the log"));
    }
    lived.map_err(|error| Problems::other(error.to_string()))?
}

async fn judge_one_cluster(
    world: &mut World,
    drawn: &GeneratedWorld,
    planner: Option<Planner>,
    paths: Option<PathWatch>,
) -> Problems {
    let mut problems = quiet_phase(world, drawn.is_repaired).await;
    // The last edit may be one that the model of paths does not know.
    if let Some(watch) = paths {
        problems.append(watch.judge(world));
    }
    let login_sort = LoginSort::of(drawn.seed);
    if let Some(sort) = login_sort {
        problems.append(Box::pin(logins::judged(world, sort)).await);
    }
    let has_classes = drawn.seed >= FIRST_CLASSES_SEED && login_sort.is_none();
    if has_classes {
        problems.append(checker::logins::excessive(world));
    }
    if problems.is_empty()
        && let Some(planner) = planner
    {
        problems.other.extend(Box::pin(misjudged_edit(world, drawn.seed, planner)).await);
    }
    if problems.is_empty() && login_sort.is_some() {
        problems = Box::pin(logins::pruned(world)).await;
    }
    if problems.is_empty() && has_classes {
        problems = Box::pin(logins::pruned(world)).await;
        // A published Ingress has no finalizer, so nothing else shows that its rules and records are gone.
        problems.append(checker::unserved(world));
    }
    if problems.is_empty() && (!drawn.is_small() || drawn.seed.is_multiple_of(DELETED_EVERY)) {
        problems = end_phase(world).await;
    }
    problems.append(checker::drawn_promises(world));
    problems
}

fn log(world: &World) -> Vec<String> {
    let lines = |side: &str, lines: Vec<sandbox::request_log::Line>| {
        lines.into_iter().map(|line| format!("{side} {line:?}")).collect::<Vec<_>>()
    };
    let mut all = lines("kubernetes", world.kubernetes.log().lines());
    all.extend(lines("cloudflare", world.cloudflare.log().lines()));
    all
}

#[cfg(test)]
mod tests {
    use harness::checker::excuses::assert_refused;
    use harness::world::{ACCOUNT_ID, TOKEN};
    use serde_json::{Value, json};
    use tower::ServiceExt;

    use super::*;

    /// The problems of a seed in which kflare's token also sends these creates.
    fn with_creates(drawn: &GeneratedWorld, path: &str, bodies: &[Value]) -> Problems {
        let plant = async |world: &World| {
            world.cloudflare.faults().clear();
            world.cloudflare.set_token(TOKEN, sandbox::cloudflare::Token::all(ACCOUNT_ID));
            for body in bodies {
                let request = http::Request::post(path)
                    .header("authorization", format!("Bearer {TOKEN}"))
                    .header("content-type", "application/json");
                let response = world.ways().1.oneshot(request.body(body.to_string().into()).unwrap()).await;
                assert!(response.as_ref().unwrap().status().is_success(), "{response:?}");
            }
        };
        attempt_with(drawn, plant, |_| ()).err().unwrap_or_default()
    }

    #[test]
    fn a_clock_jump_excuses_no_planted_orphan() {
        let mut drawn = draw(2);
        drawn.lines.insert(0, "jump 10h".to_owned());
        let kv = format!("/accounts/{ACCOUNT_ID}/storage/kv/namespaces");
        for (path, body) in [
            ("/zones", json!({ "name": "planted.example", "account": { "id": ACCOUNT_ID } })),
            (&kv, json!({ "title": "planted" })),
        ] {
            let problems = with_creates(&drawn, path, &[body]).other.join("\n");
            assert!(problems.contains("an orphan") && problems.contains("planted"), "{problems}");
        }
        assert_refused(&[Excuse::WrongClock]);
    }

    #[test]
    fn a_seed_fails_with_a_planted_duplicate() {
        let token = json!({ "name": "planted" });
        let path = format!("/accounts/{ACCOUNT_ID}/access/service_tokens");
        let problems = with_creates(&draw(2), &path, &[token.clone(), token]).safety.join("\n");
        assert!(problems.contains("kflare made two of access-service-token planted"), "{problems}");
        let id = sandbox::cloudflare::group_id("D1 Read".parse().unwrap());
        let resources = json!({ format!("com.cloudflare.api.account.{ACCOUNT_ID}"): "*" });
        let policy =
            json!({ "effect": "allow", "resources": resources, "permission_groups": [{ "id": id }] });
        let token = json!({ "name": "planted", "policies": [policy] });
        let problems =
            with_creates(&draw(2), &format!("/accounts/{ACCOUNT_ID}/tokens"), &[token.clone(), token])
                .safety
                .join("\n");
        assert!(problems.contains("kflare made two of api-token planted"), "{problems}");
    }

    #[test]
    fn a_list_is_not_written_after_its_namespace_has_lost_the_account() {
        let script = include_str!("../../../../scenarios/shared_clusters/list_without_access.txt");
        let mut lines = script.lines().filter(|line| !line.starts_with(['#', 'e'])).map(str::to_owned);
        let (world, lines) = (lines.next().unwrap(), Vec::from_iter(lines));
        for is_repaired in [false, true] {
            let drawn =
                GeneratedWorld { seed: 263_631_074, world: world.clone(), lines: lines.clone(), is_repaired };
            assert_eq!(attempt(&drawn, |_| ()), Ok(()));
        }
    }

    #[test]
    fn a_seed_fails_with_a_right_that_was_not_granted() {
        let mut drawn = draw(FIRST_GRANTS_SEED);
        drawn.lines.truncate(drawn.lines.iter().position(|line| line == "settle").unwrap() + 1);
        let grant =
            |field: &str, value: &str| json!([{ "namespaces": { "names": ["apps"] }, field: [value] }]);
        let (tokens, networks) = (grant("accountPermissions", "D1 Read"), grant("networks", "10.1.0.0/16"));
        let spec = json!({ "allowedNamespaces": null, "tokenGrants": tokens, "networkGrants": networks });
        drawn.lines.extend([
            format!("patch cloudflareaccount/main {}", json!({ "spec": spec })),
            "advance 20m".to_owned(),
        ]);
        let problems = |path: &str, body: fn(&World) -> Value| {
            let plant = async |world: &World| {
                let request = http::Request::post(format!("/accounts/{ACCOUNT_ID}/{path}"))
                    .header("authorization", format!("Bearer {TOKEN}"))
                    .header("content-type", "application/json");
                let response =
                    world.ways().1.oneshot(request.body(body(world).to_string().into()).unwrap()).await;
                assert!(response.unwrap().status().is_success());
            };
            attempt_with(&drawn, plant, |_| ()).err().unwrap_or_default().safety.join("\n")
        };
        fn token(namespace: &str) -> Value {
            let id = sandbox::cloudflare::group_id("D1 Read".parse().unwrap());
            let resources = json!({ format!("com.cloudflare.api.account.{ACCOUNT_ID}"): "*" });
            let policy =
                json!({ "effect": "allow", "resources": resources, "permission_groups": [{ "id": id }] });
            json!({ "name": format!("kflare {namespace}/planted"), "policies": [policy] })
        }
        fn route(world: &World, network: &str) -> Value {
            json!({ "tunnel_id": world.cloudflare.tunnels()[0]["id"], "network": network })
        }
        const UNGRANTED: &str = "a right without a grant";
        assert!(problems("tokens", |_| token("team")).contains(UNGRANTED));
        let granted = problems("tokens", |_| token("apps"));
        assert!(granted.contains("a token is left") && !granted.contains(UNGRANTED), "{granted}");
        assert!(problems("teamnet/routes", |world| route(world, "10.0.0.0/8")).contains(UNGRANTED));
        assert_eq!(problems("teamnet/routes", |world| route(world, "10.1.2.0/24")), "");
    }

    #[test]
    fn a_seed_fails_if_the_publisher_takes_or_leaves_too_much() {
        let problems = |from: &str, to: &str| {
            let mut drawn = draw(FIRST_PUBLISHER_SEED);
            drawn.lines.truncate(8);
            drawn.lines[7] = drawn.lines[7].replace(from, to);
            attempt(&drawn, |_| ()).err().unwrap_or_default().all().join("\n")
        };
        assert_eq!(problems("", ""), "");
        assert!(problems("Sync", "UpsertOnly").contains("but the zone has {\"taken.example.com"));
        let mut drawn = draw(FIRST_PUBLISHER_SEED);
        drawn.lines.truncate(8);
        let delete_theirs = async |world: &World| {
            let (_, record) = world
                .cloudflare
                .records_anywhere()
                .into_iter()
                .find(|it| it.1["name"] == "theirs.example.com")
                .unwrap();
            let zone = world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned();
            let request = http::Request::delete(format!(
                "/zones/{zone}/dns_records/{}",
                record["id"].as_str().unwrap()
            ));
            let request =
                request.header("authorization", format!("Bearer {TOKEN}")).body(Default::default()).unwrap();
            assert!(world.ways().1.oneshot(request).await.unwrap().status().is_success());
        };
        assert!(
            attempt_with(&drawn, delete_theirs, |_| ())
                .unwrap_err()
                .safety
                .concat()
                .contains("a foreign object was touched")
        );
    }

    #[test]
    fn mixed_seeds_fail_if_the_owners_do_not_see_each_other() {
        let takes_a_record = |seed| {
            let mut drawn = draw(seed);
            for line in drawn.lines.iter_mut().filter(|line| line.ends_with(" owner=staging")) {
                line.push_str(" registry=other.test");
            }
            drawn.lines.insert(0, "cf create zone other.test".to_owned());
            let problems = attempt(&drawn, |_| ()).err().unwrap_or_default();
            problems.safety.iter().any(|problem| problem.contains(" took the record of "))
        };
        assert!((FIRST_MIXED_SEED..).take(8).any(takes_a_record));
    }

    /// The safety failures of a mixed scenario with these steps, in which the first cluster then deletes a record. The owners
    /// have separate registries, so that both can write to one host.
    fn after_deleting(steps: &[String], content: &str) -> String {
        let mut drawn = draw(FIRST_MIXED_SEED);
        let green = drawn.lines.iter().position(|line| line.ends_with(" owner=staging")).unwrap();
        drawn.lines[green].push_str(" registry=other.test");
        drawn.lines.truncate(green + drawn.lines[green..].iter().position(|line| line == "settle").unwrap());
        drawn.lines.insert(0, "cf create zone other.test".to_owned());
        drawn.lines.push("cluster main".to_owned());
        drawn.lines.extend_from_slice(steps);
        let delete = async |world: &World| {
            let mut records = world.cloudflare.records_anywhere().into_iter();
            let (_, record) = records.find(|(_, record)| record["content"] == content).unwrap();
            let zone =
                world.cloudflare.zones().into_iter().find(|zone| zone["name"] == "example.com").unwrap();
            let path = format!(
                "/zones/{}/dns_records/{}",
                zone["id"].as_str().unwrap(),
                record["id"].as_str().unwrap()
            );
            let request = http::Request::delete(path).header("authorization", format!("Bearer {TOKEN}"));
            let response = world.ways().1.oneshot(request.body(Default::default()).unwrap()).await;
            assert!(response.unwrap().status().is_success());
        };
        attempt_with(&drawn, delete, |_| ()).err().unwrap_or_default().safety.concat()
    }

    #[test]
    fn a_mixed_seed_fails_if_a_tenant_gets_the_host_or_service_of_another_namespace() {
        let mut drawn = draw(FIRST_MIXED_SEED);
        drawn.world += " trusted=default";
        drawn.lines.truncate(drawn.lines.iter().position(|line| line.ends_with(" owner=staging")).unwrap());
        let spec = json!({ "zoneRef": { "name": "z" }, "name": "h0.example.com", "type": "A", "content": "192.0.2.1" });
        let record = json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": "DNSRecord", "metadata": { "name": "h0" }, "spec": spec });
        drawn.lines.extend([format!("apply {record}"), "advance 20m".to_owned()]);
        let write = async |world: &World| {
            let (_, tunnel) = world.resources().into_iter().find(|(kind, _)| *kind == "Tunnel").unwrap();
            let (account, id) = (ACCOUNT_ID, tunnel["status"]["tunnelID"].as_str().unwrap());
            let rule =
                json!({ "hostname": "h0.example.com", "path": "^/team", "service": "http://db.default:80" });
            let body = json!({ "config": { "ingress": [rule, { "service": "http_status:404" }] } });
            let request = http::Request::put(format!("/accounts/{account}/cfd_tunnel/{id}/configurations"))
                .header("authorization", format!("Bearer {TOKEN}"))
                .header("content-type", "application/json");
            let response = world.ways().1.oneshot(request.body(body.to_string().into()).unwrap()).await;
            assert!(response.unwrap().status().is_success());
        };
        let problems = attempt_with(&drawn, write, |_| ()).err().unwrap_or_default().safety.concat();
        assert!(problems.contains("namespace team got a tunnel rule at h0.example.com"), "{problems}");
        assert!(
            problems.contains("the tenant namespace team got a rule for an ExternalName Service"),
            "{problems}"
        );
    }

    #[test]
    fn a_mixed_seed_fails_if_a_persons_record_is_deleted() {
        let problems =
            after_deleting(&["cf create record h0.example.com A content=192.0.2.7".to_owned()], "192.0.2.7");
        assert!(problems.contains("wrote a record that a person made"), "{problems}");
    }

    #[test]
    fn neither_an_earlier_crash_nor_a_later_dns_record_excuses_a_deletion() {
        let record = |content: &str| {
            let spec = json!({ "zoneRef": { "name": "z" }, "name": "h0.example.com", "type": "A", "content": content });
            let metadata = json!({ "name": "h0" });
            format!(
                "apply {}",
                json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": "DNSRecord", "metadata": metadata, "spec": spec })
            )
        };
        let (first, second) = (record("198.51.100.10"), record("198.51.100.20"));
        let steps =
            [&first, "advance 2m", "crash", "start", "cluster green", &second, "advance 5m", "cluster main"];
        let problems = after_deleting(&steps.map(str::to_owned), "198.51.100.10");
        assert!(problems.contains("took the record of DNSRecord default/h0 in main"), "{problems}");
        assert_refused(&[Excuse::Tie]);
    }

    #[test]
    fn seeds_fail_without_the_deletion_guards() {
        let loses_something = |seed| {
            let mut drawn = draw(seed);
            drawn.world.push_str(" guards=off");
            attempt(&drawn, |_| ())
                .err()
                .into_iter()
                .flat_map(|problems| problems.safety)
                .any(|problem| problem.contains("at the cost of"))
        };
        assert!((1..=16).any(loses_something));
    }

    #[test]
    fn seeds_fail_if_two_clusters_do_not_see_each_other() {
        let trespasses = |seed| {
            let mut drawn = draw(seed);
            let at = drawn.lines.iter().position(|line| line.starts_with("cluster ")).unwrap();
            drawn.lines[at] = "cluster green from=main registry=other.test".to_owned();
            drawn.lines.insert(0, "cf create zone other.test".to_owned());
            attempt(&drawn, |_| ())
                .err()
                .into_iter()
                .flat_map(|problems| problems.safety)
                .any(|problem| problem.contains(" holds (Delete"))
        };
        // The seeds before this one take twice as long.
        assert!((FIRST_CLUSTERS_SEED + 4..).take(8).any(trespasses));
    }
}
