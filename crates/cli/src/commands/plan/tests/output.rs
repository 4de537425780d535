//! Tests the text and JSON output of `kflare plan` for creates, updates, deletions, adoption, conflicts and drift.

use expect_test::{Expect, expect};
use harness::world::{ACCOUNT_ID, SECRET_NAME, SECRET_NAMESPACE, TOKEN};
use serde_json::json;

use super::*;

pub(crate) const ZONE: &str = "\
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com}
spec: {name: example.com, accountRef: {name: main}}
---
";

pub(crate) fn record(name: &str, spec: &str) -> String {
    format!(
        "apiVersion: kflare.dev/v1alpha1\nkind: DNSRecord\nmetadata: {{name: {name}}}\n\
         spec: {{zoneRef: {{name: example-com}}, name: {name}, {spec}}}\n---\n"
    )
}

pub(super) fn account() -> String {
    format!(
        "apiVersion: v1\nkind: Secret\nmetadata: {{name: {SECRET_NAME}, namespace: {SECRET_NAMESPACE}}}\n\
         stringData: {{CF_API_TOKEN: {TOKEN}}}\n---\n\
         apiVersion: kflare.dev/v1alpha1\nkind: CloudflareAccount\nmetadata: {{name: main}}\n\
         spec: {{accountID: {ACCOUNT_ID}, tokenSecretRef: {{name: {SECRET_NAME}, namespace: {SECRET_NAMESPACE}}}}}\n---\n"
    )
}

const QUIET: Style = Style { colour: false, verbose: false, columns: None };

#[track_caller]
fn shows(findings: &Findings, expected: &Expect) {
    let text = text::render(findings, QUIET);
    assert!(!text.contains(TOKEN) && !json::render(findings).to_string().contains(TOKEN));
    expected.assert_eq(&text);
}

pub(super) fn code(findings: &Findings) -> u8 {
    let codes = [0, CHANGES, BLOCKED].into_iter();
    let shown = format!("{:?}", exit_code(findings));
    codes.into_iter().find(|code| format!("{:?}", ExitCode::from(*code)) == shown).unwrap()
}

#[test]
fn a_tree_from_nothing() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let manifests = format!(
            "{}{}{}{ZONE}",
            account(),
            record("www", "type: A, content: 192.0.2.1"),
            record("sip", "type: SRV, data: {priority: 1, weight: 5, port: 5060, target: sip.example.net}"),
        );
        let findings = ask(world, Ask::apply(&manifests)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                Summary
                + 3 resources to create: DNSRecord default/sip, DNSRecord default/www, Zone default/example-com

                + Zone default/example-com is created (a.yaml:21)
                    name: example.com
                    type: full
                + DNSRecord default/sip is created (a.yaml:16)
                    name: sip.example.com
                    type: SRV
                    data:
                      port: 5060
                      priority: 1
                      target: sip.example.net
                      weight: 5
                    ttl: 1
                + DNSRecord default/www is created (a.yaml:11)
                    name: www.example.com
                    type: A
                    content: "192.0.2.1"
                    ttl: 1
                    proxied: false

                Plan: 3 resources to create. 2 writes to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), CHANGES);
        let verbose = text::render(&findings, Style { colour: false, verbose: true, columns: None });
        let requests: Vec<&str> = verbose.lines().map(str::trim).filter(|line| line.contains(" /")).collect();
        expect![[r#"
                  POST /zones
                  POST /zones/(known after apply)/dns_records/batch (with 1 other)
                  POST /zones/(known after apply)/dns_records/batch (with 1 other)"#]]
        .assert_eq(&requests.join("\n"));
    });
}

/// A world with a record, and the manifest that changes its TTL and drops its comment.
async fn changed(world: &mut World) -> (String, String) {
    let before = record("www", "type: A, content: 192.0.2.1, ttl: 120, comment: mine");
    apply(world, &format!("{ZONE}{before}"));
    run(world).await;
    (before, record("www", "type: A, content: 192.0.2.1, ttl: 300"))
}

#[test]
fn a_changed_ttl_and_nothing_else() {
    in_world(Options::default(), async |world| {
        let (before, after) = changed(world).await;
        let same = ask(world, Ask::apply(&before)).await.unwrap();
        assert_eq!(code(&same), 0);
        shows(
            &same,
            &expect![[r#"
                No changes.
            "#]],
        );
        let changed = ask(world, Ask::apply(&after)).await.unwrap();
        shows(
            &changed,
            &expect![[r#"
                ~ DNSRecord default/www changes (a.yaml:1)
                    ttl: 120 -> 300
                    comment: mine -> (not set)

                Plan: 1 resource to change. 1 write to Cloudflare.
            "#]],
        );
    });
}

#[test]
fn a_script_reads_the_same_as_json() {
    in_world(Options::default(), async |world| {
        let (_, after) = changed(world).await;
        let plan = json::render(&ask(world, Ask::apply(&after)).await.unwrap());
        let members: Vec<&String> = plan.as_object().unwrap().keys().collect();
        assert_eq!(members, ["apart", "notes", "objects", "requests", "summary", "version", "visitors"]);
        let objects = plan["objects"].as_array().unwrap().iter().map(ToString::to_string).collect::<Vec<_>>();
        let parts = [objects.join("\n"), plan["requests"].to_string(), plan["summary"].to_string()];
        expect![[r#"
            {"actions":[],"kind":"CloudflareAccount","name":"main"}
            {"actions":[],"kind":"Zone","name":"example-com","namespace":"default"}
            {"actions":[{"action":"change","fields":[{"field":"ttl","from":120,"to":300},{"field":"comment","from":"mine","to":null}]}],"file":"a.yaml","kind":"DNSRecord","line":1,"name":"www","namespace":"default"}
            [{"body":{"comment":"","ttl":300},"method":"PATCH","objects":[{"kind":"DNSRecord","name":"www","namespace":"default"}],"path":"/zones/8c7654ecfd7b0b623b803e2f4e02ad1c/dns_records/84acc16af38f59d2ddeb004751e48c2d","target":"cloudflare"}]
            {"adopt":0,"calls":1,"change":1,"create":0,"delete":0,"held":0,"mark":0,"observe":0,"patches":0,"paused":0,"reads":6,"release":0,"unchanged":2}"#]].assert_eq(&parts.join("\n"));
    });
}

#[test]
fn adoption_conflict_pause_and_a_missing_parent() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let zones = world.cloudflare.zones();
        let zone = zones[0]["id"].as_str().unwrap();
        for name in ["old.example.com", "taken.example.com"] {
            let body = json!({"type": "A", "name": name, "content": "192.0.2.1", "ttl": 120});
            world.cloudflare.put_record(zone, body).unwrap();
        }
        let adopt = record("old", "type: A, content: 192.0.2.1, ttl: 300")
            .replace("{name: old}", "{name: old, annotations: {kflare.dev/adoption-policy: adopt}}");
        let paused = record("still", "type: A, content: 192.0.2.1")
            .replace("{name: still}", "{name: still, annotations: {kflare.dev/paused: \"true\"}}");
        let taken = record("taken", "type: A, content: 192.0.2.1");
        let lost = record("lost", "type: A, content: 192.0.2.1").replace("example-com", "example-org");
        let findings = ask(world, Ask::apply(&format!("{adopt}{paused}{taken}{lost}"))).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                Summary
                ! 2 resources are blocked: DNSRecord default/lost, DNSRecord default/taken
                = 1 resource to adopt: DNSRecord default/old
                | 1 resource is paused: DNSRecord default/still

                ! DNSRecord default/lost is blocked (a.yaml:16)
                    ZoneNotFound: Zone default/example-org does not exist: create it, or correct spec.zoneRef, which
                      takes deleting this resource and applying it again
                ! DNSRecord default/taken is blocked (a.yaml:11)
                    AlreadyExists: a matching object already exists in Cloudflare (A taken.example.com 192.0.2.1, ID
                      adf21c0341a4dfca3200c2668f4b0412), and this resource does not manage it; annotate the
                      DNSRecord with kflare.dev/adoption-policy: adopt to manage it, which overwrites it with the
                      spec

                = DNSRecord default/old is adopted (a.yaml:1)
                    will adopt existing object A old.example.com 192.0.2.1
                    ttl: 120 -> 300
                | DNSRecord default/still is paused (a.yaml:6)
                    paused by annotation kflare.dev/paused, so this takes effect only once you remove it
                    will be created in Cloudflare:
                    name: still.example.com
                    type: A
                    content: "192.0.2.1"
                    ttl: 1
                    proxied: false

                Plan: 2 resources are blocked, 1 resource to adopt, 1 resource is paused. 1 write to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), BLOCKED);
        let only_paused = ask(world, Ask::apply(&paused)).await.unwrap();
        assert_eq!(code(&only_paused), CHANGES);
    });
}

#[test]
fn a_deletion_takes_what_is_named_and_waits_for_the_rest() {
    in_world(Options::default(), async |world| {
        let (www, kept) =
            (record("www", "type: A, content: 192.0.2.1"), record("kept", "type: A, content: 192.0.2.2"));
        let kept =
            kept.replace("{name: kept}", "{name: kept, annotations: {kflare.dev/deletion-policy: retain}}");
        apply(world, &format!("{ZONE}{www}{kept}"));
        run(world).await;
        let all = ask(world, Ask::delete(&format!("{ZONE}{www}{kept}"))).await.unwrap();
        shows(
            &all,
            &expect![[r#"
                Summary
                ! 1 resource is blocked: Zone default/example-com
                - 1 host is withdrawn: www.example.com
                  1 host stays without a manifest: kept.example.com
                - 1 resource to delete: DNSRecord default/www
                  1 resource to retain: DNSRecord default/kept

                ! Zone default/example-com is blocked (a.yaml:1)
                    InUse: the deletion would also destroy DNSRecord A kept.example.com 192.0.2.2; annotate the Zone
                      with kflare.dev/deletion-policy: retain to keep everything in Cloudflare, or with
                      kflare.dev/deletion-policy: delete to delete it anyway

                - www.example.com is withdrawn
                    Why      no manifest asks for it
                  kept.example.com stays published without a manifest

                - DNSRecord default/www is deleted (a.yaml:6)
                    will delete A www.example.com 192.0.2.1 from Cloudflare
                  DNSRecord default/kept is removed (a.yaml:11)
                    will be deleted from Kubernetes and retained in Cloudflare

                Plan: 1 resource is blocked, 1 host is withdrawn, 1 host stays without a manifest, 1 resource to
                      delete, 1 resource to retain. 1 write to Cloudflare.
            "#]],
        );
        let zone = ask(world, Ask::delete(&format!("{ZONE}{www}"))).await.unwrap();
        shows(
            &zone,
            &expect![[r#"
                ! Zone default/example-com is blocked (a.yaml:1)
                    InUse: waiting for DNSRecord default/kept; the deletion continues once nothing uses this Zone;
                      to keep their objects, annotate them with kflare.dev/deletion-policy: retain before you delete
                      them

                - www.example.com is withdrawn
                    Why      no manifest asks for it

                - DNSRecord default/www is deleted (a.yaml:6)
                    will delete A www.example.com 192.0.2.1 from Cloudflare

                Plan: 1 resource is blocked, 1 host is withdrawn, 1 resource to delete. 1 write to Cloudflare.
            "#]],
        );
        let unknown = ask(world, Ask::delete(&record("gone", "type: A, content: 192.0.2.1"))).await.unwrap();
        shows(
            &unknown,
            &expect![[r#"
                Note: DNSRecord default/gone is not in the cluster.

                No changes.
            "#]],
        );
    });
}

#[test]
fn drift_shows_without_any_manifest() {
    in_world(Options::default(), async |world| {
        apply(world, &format!("{ZONE}{}", record("www", "type: A, content: 192.0.2.1, proxied: true")));
        run(world).await;
        let zones = world.cloudflare.zones();
        let zone = zones[0]["id"].as_str().unwrap();
        let records = world.cloudflare.records(zone);
        let id = records[0]["id"].as_str().unwrap();
        world
            .cloudflare
            .try_edit_record(zone, id, json!({"proxied": false, "content": "192.0.2.9"}))
            .unwrap();
        let findings = ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ~ DNSRecord default/www changes
                    content: "192.0.2.9" -> "192.0.2.1"
                    proxied: false -> true

                Plan: 1 resource to change. 1 write to Cloudflare.
            "#]],
        );
    });
}

#[test]
fn without_a_cluster_what_exists_counts_as_ones_own() {
    in_world(Options::default(), async |world| {
        apply(world, &format!("{ZONE}{}", record("www", "type: A, content: 192.0.2.1, ttl: 120")));
        run(world).await;
        let account = account();
        let (_, account) = account.split_once("---\n").unwrap();
        let (www, api) = ("type: A, content: 192.0.2.7, ttl: 120", "type: AAAA, content: \"2001:db8::1\"");
        let manifests = format!("{account}{ZONE}{}{}", record("www", www), record("api", api));
        let findings = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                + DNSRecord default/api is created (a.yaml:16)
                    name: api.example.com
                    type: AAAA
                    content: 2001:db8::1
                    ttl: 1
                    proxied: false
                ~ DNSRecord default/www changes (a.yaml:11)
                    assumed to own existing object A www.example.com 192.0.2.7 (cannot be checked without a cluster)
                    content: "192.0.2.1" -> "192.0.2.7"
                  Zone default/example-com (a.yaml:6)
                    assumed to own existing object example.com (cannot be checked without a cluster)

                Plan: 1 resource to create, 1 resource to change. 1 write to Cloudflare. Deletions are unknown
                      without a cluster.
            "#]],
        );
    });
}

#[test]
fn an_object_that_stands_twice_is_noted_and_the_last_counts() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let of = |content: &str| record("www", &format!("type: A, content: {content}"));
        let manifests = format!("{}{}", of("192.0.2.1"), of("192.0.2.2"));
        let findings = ask(world, Ask::apply(&manifests)).await.unwrap();
        let note = "DNSRecord default/www is defined in a.yaml:1 and a.yaml:6; the last definition is used";
        assert_eq!(findings.notes, [note]);
        let text = text::render(&findings, Style::default());
        assert!(text.contains(&format!("Note: {note}.")) && text.contains("192.0.2.2"), "{text}");
        assert!(!text.contains("192.0.2.1\""), "{text}");
        assert_eq!(json::render(&findings)["notes"][0], note);
        assert_eq!(
            ask(world, Ask::delete(&manifests)).await.unwrap().notes.len(),
            2,
            "nothing there to delete"
        );
    });
}

#[test]
fn an_origin_beside_the_connector_is_noted_and_in_nobodys_way() {
    in_world(Options::default(), async |world| {
        let edge = include_str!("../../../../../../scenarios/tunnel_configuration/edge.yaml");
        let manifests = edge.replace("http://app.apps.svc:80", "http://localhost:9000");
        let findings = ask(world, Ask::apply(&manifests)).await.unwrap();
        let note = "TunnelConfiguration default/edge: spec.ingress[1].service http://localhost:9000 is ";
        assert!(findings.notes.len() == 1 && findings.notes[0].starts_with(note), "{:?}", findings.notes);
        assert_eq!(code(&findings), CHANGES);
        assert!(ask(world, Ask::apply(edge)).await.unwrap().notes.is_empty());
    });
}

#[test]
fn what_is_only_marked_says_with_what() {
    let marks = action::MetadataChanges {
        set: vec!["finalizer kflare.dev/finalizer".to_owned()],
        removed: vec!["annotation kflare.dev/creating".to_owned()],
    };
    let finding = finding::Finding {
        specs: Default::default(),
        login_host: None,
        doubt: None,
        name: None,
        losses: Default::default(),
        risks: Default::default(),
        member: MemberId::new(kinds::KINDS[0], Key::new("", "main")),
        location: None,
        actions: vec![Action::Metadata(marks)],
        blocker: None,
        paused: None,
        is_edited: false,
        is_anyway: false,
        is_deletion_confirmed: false,
    };
    let findings = Findings { objects: vec![finding], has_cluster: true, ..Findings::default() };
    let said = "set finalizer kflare.dev/finalizer; remove annotation kflare.dev/creating (Kubernetes only)";
    assert!(!text::changes(&findings, Style::default()).contains("finalizer"));
    let text = text::changes(&findings, Style { verbose: true, ..Style::default() });
    assert!(text.contains(said), "{text}");
    assert_eq!((findings.counts().mark, json::render(&findings)["summary"]["mark"].clone()), (1, json!(1)));
    let action = &json::render(&findings)["objects"][0]["actions"][0];
    assert_eq!(action["set"][0], "finalizer kflare.dev/finalizer");
}

#[test]
fn a_plan_that_only_marks_says_so_in_its_summary() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let free = json!({"metadata": {"finalizers": []}});
        world.kubernetes.patch("CloudflareAccount", None, "main", free).unwrap();
        let findings = ask(world, Ask::apply(ZONE)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                Plan: only kflare's own bookkeeping, which --verbose shows. 0 writes to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), CHANGES);
    });
}

#[test]
fn plans_of_different_times_are_the_same_json() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let manifests = record("www", "type: A, content: 192.0.2.1");
        let before = json::render(&ask(world, Ask::apply(&manifests)).await.unwrap());
        tokio::time::advance(std::time::Duration::from_secs(3600)).await;
        let after = json::render(&ask(world, Ask::apply(&manifests)).await.unwrap());
        assert!(before.to_string().contains(" until (known after apply)"), "{before}");
        assert_eq!(before["requests"], after["requests"]);
    });
}

#[test]
fn a_token_that_may_not_read_is_named_and_nothing_is_planned() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let token = sandbox::cloudflare::Token::all(ACCOUNT_ID).with_permissions([]);
        world.cloudflare.set_token(TOKEN, token);
        let findings = ask(world, Ask::apply(&record("www", "type: A, content: 192.0.2.1"))).await.unwrap();
        assert_eq!((findings.acts.len(), findings.counts().held), (0, 3));
        let account = findings.objects[0].blocker.as_ref().unwrap();
        assert!(account.message.contains(SECRET_NAME), "{}", account.message);
        assert_eq!(code(&findings), BLOCKED);
    });
}

#[test]
fn a_cluster_without_our_kinds_is_told_from_one_that_forbids() {
    in_world(Options::default(), async |_| {
        let empty =
            sandbox::kubernetes::ApiServer::new(sandbox::clock::Clock::starting_at(Timestamp::UNIX_EPOCH), 1);
        let client = kube::Client::new(empty.service(), "default");
        let error = Inventory::read(client, "http://sandbox".to_owned(), &ProgressHandle::default())
            .await
            .map(drop)
            .unwrap_err();
        assert!(matches!(error, cluster::ClusterError::MissingCrds(_)), "{error:?}");
    });
}
