//! Tests that blocked or drifted resources unrelated to the manifests do not affect a plan or its exit code.

use serde_json::json;

use super::output::{ZONE, code, record};
use super::*;

/// Sets up another team's DNSRecord that is blocked, because an unmanaged record in Cloudflare has its name.
async fn held(world: &mut World) -> (String, String) {
    let (www, taken) =
        (record("www", "type: A, content: 192.0.2.1"), record("taken", "type: A, content: 192.0.2.2"));
    apply(world, &format!("{ZONE}{www}"));
    run(world).await;
    let zones = world.cloudflare.zones();
    let zone = zones[0]["id"].as_str().unwrap();
    let body = json!({"type": "A", "name": "taken.example.com", "content": "192.0.2.2", "ttl": 120});
    world.cloudflare.put_record(zone, body).unwrap();
    apply(world, &taken);
    run(world).await;
    (www, taken)
}

const NOTE: &str = "DNSRecord default/taken is left out, because it is blocked, paused or out of sync even without \
                    these manifests; kflare plan --all shows it";

#[test]
fn what_is_held_beside_the_manifests_decides_nothing() {
    in_world(Options::default(), async |world| {
        let (www, taken) = held(world).await;
        let same = ask(world, Ask::apply(&format!("{ZONE}{www}"))).await.unwrap();
        assert_eq!((code(&same), same.notes.as_slice()), (0, &[NOTE.to_owned()][..]), "{same:?}");
        let more = record("more", "type: A, content: 192.0.2.3");
        let changed = www.replace("192.0.2.1", "192.0.2.9");
        for manifests in [more, changed].map(|record| format!("{ZONE}{record}")) {
            let findings = ask(world, Ask::apply(&manifests)).await.unwrap();
            let said = text::changes(&findings, Style::default());
            assert_eq!(code(&findings), CHANGES, "{said}");
            assert!(!said.contains("AlreadyExists") && said.contains(NOTE), "{said}");
            let json = json::render(&findings);
            assert_eq!(json["summary"]["held"], 0);
            assert_eq!(json["apart"][0]["held"]["reason"], "AlreadyExists");
        }
        let gone = ask(world, Ask::delete(&www)).await.unwrap();
        assert_eq!(code(&gone), CHANGES, "{gone:?}");
        let own = ask(world, Ask::apply(&taken)).await.unwrap();
        assert_eq!((code(&own), own.notes.len()), (BLOCKED, 0));
        let all = ask(world, Ask { all: true, ..Ask::apply(&www) }).await.unwrap();
        assert_eq!((code(&all), all.counts().held, all.notes.len()), (BLOCKED, 1, 0));
    });
}

#[test]
fn what_the_manifests_bring_upon_others_counts() {
    in_world(Options::default(), async |world| {
        held(world).await;
        let refused = ZONE.replacen(
            "metadata: {",
            "metadata: {annotations: {kflare.dev/management-policy: wrong}, ",
            1,
        );
        let findings = ask(world, Ask::apply(&refused)).await.unwrap();
        let said = text::changes(&findings, Style::default());
        assert!(
            said.contains("! DNSRecord default/www is blocked\n") && code(&findings) == BLOCKED,
            "{said}"
        );
    });
}

#[test]
fn what_has_drifted_beside_the_manifests_is_not_counted() {
    in_world(Options::default(), async |world| {
        let (www, other) =
            (record("www", "type: A, content: 192.0.2.1"), record("other", "type: A, content: 192.0.2.2"));
        apply(world, &format!("{ZONE}{www}{other}"));
        run(world).await;
        let zones = world.cloudflare.zones();
        let zone = zones[0]["id"].as_str().unwrap();
        let records = world.cloudflare.records(zone);
        let id = records.iter().find(|record| record["name"] == "other.example.com").unwrap()["id"]
            .as_str()
            .unwrap();
        world.cloudflare.try_edit_record(zone, id, json!({"content": "192.0.2.9"})).unwrap();
        let findings = ask(world, Ask::apply(&format!("{ZONE}{www}"))).await.unwrap();
        assert_eq!((code(&findings), findings.acts.len(), findings.apart.len()), (0, 0, 1), "{findings:?}");
        let all = ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap();
        assert_eq!((code(&all), all.acts.len()), (CHANGES, 1));
    });
}

#[test]
fn a_host_that_another_resource_waits_to_publish_is_not_the_manifests_doing() {
    in_world(Options::default(), async |world| {
        let www = record("www", "type: A, content: 192.0.2.1");
        let domain = visitors::resource(
            "WorkerCustomDomain",
            "api",
            "hostname: api.example.com, workerName: undeployed",
        );
        apply(world, &format!("{ZONE}{www}{domain}"));
        run(world).await;
        let hosts = |findings: Findings| {
            Vec::from_iter(findings.visitors.view.changes.into_iter().map(|change| change.host))
        };
        assert_eq!(hosts(ask(world, Ask::delete(&www)).await.unwrap()), ["www.example.com"]);
        let unchanged = ask(world, Ask::apply(&domain)).await.unwrap();
        assert_eq!(unchanged.visitors.anyway.changes[0].host, "api.example.com");
        assert_eq!(hosts(unchanged), [""; 0]);
        let edited = domain.replace("undeployed", "other");
        assert_eq!(hosts(ask(world, Ask::apply(&edited)).await.unwrap()), ["api.example.com"]);
        let worker =
            visitors::resource("WorkerScript", "api", "name: undeployed, script: 'export default {}'");
        assert_eq!(hosts(ask(world, Ask::apply(&worker)).await.unwrap()), ["api.example.com"]);
    });
}
