//! Tests that the marks, the metrics and `kflare check` say what the sandbox's edge shows, whatever the messages say.

use std::collections::BTreeMap;
use std::sync::Arc;

use harness::checker::visitors::{Verdicts, compare};
use model::finding::Entry;
use serde_json::Value;
use trace::declared::Declared;
use trace::{ResourceFacts, Summary};

use super::stories::{self, Story};
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::planned;

const HOST: &str = "web.example.com";

/// Returns the series of the host metrics, each as `METRIC KIND REASON`.
pub(super) fn series(world: &World) -> Vec<String> {
    let text = world.operator().unwrap().shared().measured();
    let label = |line: &str, name: &str| {
        line.split(&format!("{name}=\"")).nth(1).unwrap().split('"').next().unwrap().to_owned()
    };
    let lines = text.lines().filter(|line| line.contains("{host=") && !line.starts_with("kflare_host_up{"));
    lines
        .map(|line| {
            format!("{} {} {}", line.split('{').next().unwrap(), label(line, "kind"), label(line, "reason"))
        })
        .collect()
}

fn tell(stories: Vec<Story>) {
    for (index, story) in stories.into_iter().enumerate() {
        beside_serving_cluster(&story.steps, async |world| {
            let snapshot = read(world, world.ways().0).await;
            let (host, text) = (followed(&snapshot, HOST, None), traced(&snapshot, HOST).unwrap());
            let (failures, check) = checked(world).await;
            let context = format!("{}:\n{text}\n{check}", story.name);
            assert_eq!((host.state, (host.access, host.entry)), (story.state, story.access), "{context}");
            assert_eq!(series(world).join("\n"), story.series, "{context}");
            assert!(text.contains(story.traced) && check.contains(story.checked), "{context}");
            assert_eq!(failures == 0, story.passes, "{context}");
            assert_eq!(compare(world, world, &Verdicts::of_operator(world)), [""; 0], "{context}");
            assert_eq!(compare(world, world, &verdicts(world).await.unwrap()), [""; 0], "{context}");
            if lab::budget::is_lifted() || index % 4 == 0 {
                planted_faults_are_found(world, &host, &story);
                nonsense_changes_no_verdict(world, story.name).await;
            }
        });
    }
}

#[test]
fn a_host_is_behind_access_only_if_strangers_are_kept_out() {
    tell(stories::policies());
    tell(stories::logins());
}

#[test]
fn a_host_is_down_at_whichever_link_visitors_get_an_error() {
    tell(stories::records());
    tell(stories::tunnels());
}

#[test]
fn a_balanced_host_has_the_verdict_of_the_pool_that_gets_its_requests() {
    tell(stories::balancers());
    tell(stories::indirect_balancers());
}

#[test]
fn a_host_of_two_clusters_has_the_verdict_of_the_one_that_serves_it() {
    tell(stories::standbys());
}

/// Plants a trace that overlooks the broken link, or one that invents it, and one that is wrong about who may enter.
fn planted_faults_are_found(world: &World, host: &Host, story: &Story) {
    let found = |is_down: bool, entry: Option<Entry>| {
        let down = BTreeMap::from_iter(is_down.then(|| (HOST.to_owned(), "planted".to_owned())));
        let entry = entry.and_then(Verdicts::entry_at_edge);
        compare(
            world,
            world,
            &Verdicts { down, entry: Box::new(move |_, _| entry), has_login_gap: Box::new(|_, _| false) },
        )
        .join("\n")
    };
    if let Some(step) = story.broken {
        let links = host.paths.iter().flat_map(|trace| &trace.links);
        let broken =
            Vec::from_iter(links.filter(|link| link.health.state == State::Broken).map(|link| link.step));
        assert!(broken.iter().all(|other| *other == step), "{}: {broken:?}", story.name);
        if story.is_refutable {
            assert!(found(false, None).contains("does not call the host down"), "{}", story.name);
        }
    } else if story.is_refutable {
        assert!(found(true, None).contains("calls the host down"), "{}", story.name);
    }
    // Each cluster is excused for what another has written.
    if story.is_refutable && story.broken.is_none() && world.clusters().count() == 1 {
        let wrong = if host.entry == Entry::Login { Entry::Public } else { Entry::Login };
        assert!(found(false, Some(wrong)).contains("its entry is"), "{}", story.name);
    }
}

const NONSENSE: &str = "colourless green ideas";

/// Replaces every message and note.
fn garble(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                if ["message", "note"].contains(&name.as_str()) && field.is_string() {
                    *field = NONSENSE.into();
                }
                garble(field);
            }
        }
        Value::Array(items) => items.iter_mut().for_each(garble),
        _ => {}
    }
}

/// Returns all that the commands decide: the report of `status` without its texts, and both exit codes.
async fn decided(world: &World) -> (Value, u8, bool) {
    let all = report(&read(world, world.ways().0).await, None).unwrap();
    let mut hosts = json!(all.hosts);
    garble(&mut hosts);
    (hosts, all.exit_code(), checked(world).await.0 > 0)
}

/// Returns the labels of the host metrics.
fn labels(declared: Declared) -> Vec<Vec<String>> {
    let Summary { down, without_endpoints, open, standbys, .. } = Summary::of(&declared.into_facts());
    let label = |host: &trace::Affected| format!("{} {} {:?}", host.host, host.object, host.reason);
    [down, without_endpoints, open, standbys].map(|hosts| hosts.iter().map(label).collect()).into()
}

pub(super) async fn nonsense_changes_no_verdict(world: &mut World, name: &str) {
    let declared = || world.operator().unwrap().shared().lock().declared();
    let (metrics, mut garbled) = (labels(declared()), declared());
    world.crash();
    let before = decided(world).await;
    let routes = world.kubernetes.list("HTTPRoute").into_iter().map(|route| ("HTTPRoute", route));
    garbled.resources.clear();
    for (kind, mut object) in world.resources().into_iter().chain(routes) {
        garble(&mut object["status"]);
        let resource: kinds::Resource = serde_json::from_value(object.clone()).unwrap();
        let (key, patch) = (resource.key(), json!({ "status": object["status"] }));
        world.kubernetes.patch_status(kind, Some(&key.namespace), &key.name, patch).unwrap();
        garbled.resources.extend(
            kinds::kind(kind).and_then(|kind| ResourceFacts::of(kind, &key, &resource)).map(Arc::new),
        );
    }
    for mut event in world.kubernetes.list("Event") {
        garble(&mut event);
        let metadata = &event["metadata"];
        world
            .kubernetes
            .delete("Event", metadata["namespace"].as_str(), metadata["name"].as_str().unwrap())
            .unwrap();
        event["metadata"]
            .as_object_mut()
            .unwrap()
            .retain(|field, _| ["name", "namespace", "annotations"].contains(&field.as_str()));
        world.kubernetes.apply(event).unwrap();
    }
    for (_, events, _) in garbled.routes.iter_mut().flat_map(|routes| &mut routes.reports) {
        events.iter_mut().for_each(|event| NONSENSE.clone_into(&mut event.note));
    }
    assert_eq!(decided(world).await, before, "{name}");
    assert_eq!(labels(garbled), metrics, "{name}");
}

#[test]
fn a_plan_warns_of_a_login_that_anybody_can_pass_and_shows_the_login_of_a_url() {
    let policy = |rule: &str| {
        resource(
            "AccessPolicy",
            "me",
            &format!("accountRef: {{name: main}}, name: me, decision: allow, include: [{rule}]"),
        )
    };
    let application = resource(
        "AccessApplication",
        "web",
        "accountRef: {name: main}, domain: web.example.com, policies: [{policyRef: {name: me}}]",
    );
    let warned = |plan: Value| plan["notes"].to_string().contains("admits anybody with a mail address");
    beside_serving_cluster("", async |world| {
        let (closed, open) = (policy("{email: {email: me@example.com}}"), policy("{everyone: {}}"));
        assert!(warned(planned(world, &(open.clone() + &application)).await));
        assert!(!warned(planned(world, &(closed.clone() + &application)).await));
        apply(world, &(closed + &application));
        world.settle().await;
        assert!(warned(planned(world, &open).await));
        assert_eq!(traced_by_plan(world, "https://web.example.com/hook").await["entry"], "login");
        apply(world, &open);
        world.settle().await;
        let ready =
            &world.kubernetes.get("AccessApplication", None, "web").unwrap()["status"]["conditions"][0];
        assert!(
            ready["status"] == "True" && ready["message"].to_string().contains(names::OPEN_LOGIN),
            "{ready}"
        );
    });
}

#[test]
fn a_host_that_is_added_while_the_api_fails_is_down_and_the_others_are_not() {
    let steps = r#"fault cf 500 1000
        patch ingress/web {"spec":{"defaultBackend":{"service":{"name":"web","port":{"number":80}}},"rules":[{"host":"web.example.com"},{"host":"new.example.com"}]}}
        advance 1m"#;
    beside_serving_cluster(steps, async |world| {
        let snapshot = read(world, world.ways().0).await;
        let states = [HOST, "new.example.com"].map(|host| followed(&snapshot, host, None).state);
        assert_eq!(states, [State::Warning, State::Broken]);
        assert_eq!(series(world), ["kflare_host_down Ingress CloudflareSyncFailed"]);
        nonsense_changes_no_verdict(world, "a new host").await;
    });
}
