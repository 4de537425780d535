//! Tests plans of Workers, storage and IP lists, with the Secrets and ConfigMaps that Workers read.

use std::time::Duration;

use expect_test::expect;
use lab::budget;
use serde_json::{Value, json};

use super::output::account;
use super::*;

/// The value of the sample Worker's secret binding.
const SECRET: &str = "replace-with-a-random-key";

/// A part of the sample Worker's code.
const CODE: &str = "x-api-key";

fn sample(name: &str) -> &'static str {
    manifest::SAMPLES.iter().find(|(file, _)| file.strip_suffix(".yaml") == Some(name)).unwrap().1
}

fn samples() -> String {
    let storage = ["d1_database", "kv_namespace", "queue", "r2_bucket"];
    let others = ["ip_list", "worker_script", "zone", "worker_route"];
    storage.into_iter().chain(others).map(sample).collect::<Vec<_>>().join("---\n")
}

/// The sample Worker's ConfigMap (0) or Secret (1).
fn input(document: usize) -> &'static str {
    sample("worker_script").split("---\n").nth(document).unwrap()
}

/// Applies the manifests and runs the operator until the list operations have ended.
async fn deploy(world: &mut World, manifests: &str) {
    apply(world, manifests);
    world.start();
    world.advance(Duration::from_secs(10)).await;
    world.crash();
}

async fn changes(world: &World, question: Ask<'_>) -> String {
    text::changes(&ask(world, question).await.unwrap(), Style::default())
}

fn action(findings: &Findings, name: &str) -> Value {
    let plan = json::render(findings);
    plan["objects"].as_array().unwrap().iter().find(|it| it["name"] == name).unwrap()["actions"].clone()
}

#[test]
fn the_samples_are_one_creation_each_and_need_no_change_once_applied() {
    in_world(Options::default(), async |world| {
        let with_account = format!("{}{}", account(), samples());
        let alone = ask(world, Ask { no_cluster: true, ..Ask::apply(&with_account) }).await.unwrap();
        let findings = ask(world, Ask::apply(&samples())).await.unwrap();
        for counts in [alone.counts(), findings.counts()] {
            assert_eq!((counts.create, counts.change, counts.held), (9, 0, 0));
        }
        let delay = json!({ "field": "deliveryDelay", "from": 0, "to": 5 });
        let created = json!([{ "action": "create", "object": { "queue_name": "jobs" }, "fields": [delay] }]);
        assert_eq!(action(&findings, "jobs"), created);
        let before = world.cloudflare.log().writes();
        deploy(world, &samples()).await;
        assert_eq!(world.cloudflare.log().writes() - before, findings.counts().calls as u64);
        assert_eq!(changes(world, Ask::apply(&samples())).await, "No changes.\n");
    });
}

#[test]
fn a_custom_domain_that_takes_a_hostname_over_names_the_record_that_it_deletes() {
    in_world(Options::default(), async |world| {
        deploy(world, &samples()).await;
        let zone = world.cloudflare.objects_of("zone").remove(0).id;
        let record = json!({ "type": "CNAME", "name": "app.example.com", "content": "old.example.net" });
        world.cloudflare.put_record(&zone, record).unwrap();
        let domain = json!({
            "apiVersion": "kflare.dev/v1alpha1", "kind": "WorkerCustomDomain",
            "metadata": { "name": "app", "annotations": { "kflare.dev/adoption-policy": "adopt-or-create" } },
            "spec": { "zoneRef": { "name": "example-com" }, "hostname": "app.example.com", "workerName": "counter" },
        });
        let plan = changes(world, Ask::apply(&domain.to_string())).await;
        assert!(plan.contains("deletes the DNS record: CNAME app.example.com old.example.net"), "{plan}");
    });
}

#[test]
fn requests_name_their_headers_and_files() {
    in_world(Options::default(), async |world| {
        let plan = json::render(&ask(world, Ask::apply(&samples())).await.unwrap());
        let requests = plan["requests"].as_array().unwrap();
        let to =
            |end: &str| requests.iter().find(|it| it["path"].as_str().is_some_and(|it| it.ends_with(end)));
        assert_eq!(to("/r2/buckets").unwrap()["headers"], json!({ "cf-r2-jurisdiction": "default" }));
        let file = json!({ "name": "banner.txt", "type": "text/plain", "size": 13 });
        assert_eq!(to("/scripts/counter").unwrap()["files"][1], file);
        assert_eq!(to("/zones").map(|it| (it.get("headers"), it.get("files"))), Some((None, None)));
    });
}

#[test]
fn a_config_map_or_secret_alone_plans_the_workers_that_use_it() {
    in_world(Options::default(), async |world| {
        deploy(world, &samples()).await;
        let edited = input(0).replace("Visits today", "Visits");
        expect![[r#"
            ~ WorkerScript default/counter changes
                script:
                  - sha256:a9a0f50a62f325c9 (2 files, 457 bytes)
                  + sha256:2bf6161db5e298b3 (2 files, 451 bytes)

            Plan: 1 resource to change. 1 write to Cloudflare.
        "#]]
        .assert_eq(&changes(world, Ask::apply(&edited)).await);
        expect![[r#"
            ~ WorkerScript default/counter changes
                bindings:
                  - {name: API_KEY, secretKeyRef: (hidden)}
                  + {name: API_KEY, secretKeyRef: "(new value, hidden)"}

            Plan: 1 resource to change. 1 write to Cloudflare.
        "#]]
        .assert_eq(&changes(world, Ask::apply(&input(1).replace(SECRET, "rotated"))).await);
        expect![[r#"
            ! WorkerScript default/counter is blocked
                ScriptConfigMapNotFound: ConfigMap default/counter does not exist: create it, or correct spec.scriptConfigMapRef

            Plan: 1 resource is blocked. 0 writes to Cloudflare.
        "#]].assert_eq(&changes(world, Ask::delete(input(0))).await);
        let unused = edited.replace("name: counter", "name: unused");
        expect![[r#"
            Note: skipped 1 object of an unrelated kind: ConfigMap default/unused.

            No changes.
        "#]]
        .assert_eq(&changes(world, Ask::apply(&unused)).await);
    });
}

#[test]
fn keys_that_another_tool_added_are_kept_and_those_of_the_last_apply_are_removed() {
    in_world(Options::default(), async |world| {
        let bare = "apiVersion: v1\nkind: Secret\nmetadata: {name: counter}\nstringData: {other: x}\n";
        apply(world, &samples().replace(input(1), bare));
        let patch = json!({ "stringData": { "api-key": SECRET } });
        world.kubernetes.patch("Secret", None, "counter", patch).unwrap();
        deploy(world, "").await;
        assert_eq!(changes(world, Ask::apply(bare)).await, "No changes.\n");
        let without = input(0).replace("  banner.txt: \"Visits today:\"\n", "");
        let text = changes(world, Ask::apply(&without)).await;
        assert!(text.contains("ScriptKeyMissing"), "{text}");
    });
}

#[test]
fn no_output_contains_a_secret_value_or_the_code() {
    in_world(Options::default(), async |world| {
        use base64::Engine as _;
        let rotated = "another-key-entirely";
        let mut plans = vec![ask(world, Ask::apply(&samples())).await.unwrap()];
        deploy(world, &samples()).await;
        plans.push(ask(world, Ask::apply(&samples().replace(SECRET, rotated))).await.unwrap());
        for findings in plans {
            let json = json::render(&findings);
            let text = text::render(&findings, Style { verbose: true, ..Style::default() });
            for output in [text, format::json(&json), format::yaml(&json).unwrap()] {
                assert!(output.contains("API_KEY"), "{output}");
                for hidden in [SECRET, rotated, CODE, "env.GREETING"] {
                    let encoded = base64::engine::general_purpose::STANDARD.encode(hidden);
                    assert!(!output.contains(hidden) && !output.contains(&encoded), "{hidden}: {output}");
                }
            }
        }
    });
}

#[test]
fn the_error_for_an_invalid_secret_quotes_no_value() {
    in_world(Options::default(), async |world| {
        deploy(world, &samples()).await;
        let head = "apiVersion: v1\nkind: Secret\nmetadata: {name: counter}\n";
        for (content, problem) in [
            ("stringData: {port: 5432}", "stringData.port is not a string: put the value in quotes"),
            ("data: {key: not base64}", "data.key is not base64: encode it, or move it to stringData"),
            ("stringData: [list]", "is invalid; `kubectl apply --dry-run=server` shows the details"),
        ] {
            let error = ask(world, Ask::apply(&format!("{head}{content}"))).await.unwrap_err().to_string();
            assert!(error.ends_with(problem) && !error.contains('{'), "{error}");
        }
    });
}

#[test]
fn edits_of_sets_show_only_the_entries_that_differ() {
    in_world(Options::default(), async |world| {
        deploy(world, &samples()).await;
        let edits = [
            ("2001:db8::/48", "198.51.100.7"),
            ("0 0 * * *", "0 6 * * *"),
            ("Hello from kflare", "Hi"),
            ("title: sessions", "title: logins"),
            ("deliveryDelay: 5", "deliveryDelay: 9"),
            ("locationHint: weur", "locationHint: weur\n  storageClass: InfrequentAccess"),
        ];
        let edited = edits.into_iter().fold(samples(), |text, (old, new)| text.replace(old, new));
        expect![[r#"
            Summary
            ~ 6 resources to change: IPList default/office, KVNamespace default/sessions and 4 more

            ~ IPList default/office changes (a.yaml:50)
                items:
                  - {ip: 2001:db8::/48}
                  + {ip: "198.51.100.7"}
            ~ KVNamespace default/sessions changes (a.yaml:14)
                title: sessions -> logins
            ~ Queue default/jobs changes (a.yaml:25)
                deliveryDelay: 5 -> 9
            ~ R2Bucket default/media changes (a.yaml:37)
                storageClass: Standard -> InfrequentAccess
            ~ WorkerScript default/counter changes (a.yaml:98)
                crons:
                  - 0 0 * * *
                  + 0 6 * * *
            ~ WorkerScript default/hello changes (a.yaml:133)
                bindings:
                  - {name: GREETING, plainText: Hello from kflare}
                  + {name: GREETING, plainText: Hi}

            Note: the plan cannot tell which visitors are stopped or redirected by IPList default/office.

            Plan: 6 resources to change. 6 writes to Cloudflare.
        "#]]
        .assert_eq(&changes(world, Ask::apply(&edited)).await);
    });
}

#[test]
fn a_deletion_names_the_object_and_says_what_is_lost() {
    in_world(Options::default(), async |world| {
        deploy(world, &samples()).await;
        expect![[r#"
            ! KVNamespace default/sessions is blocked (a.yaml:2)
                InUse: waiting for WorkerScript default/counter; the deletion continues once nothing uses this KVNamespace; to keep their objects, annotate them with kflare.dev/deletion-policy: retain before you delete them

            Plan: 1 resource is blocked. 0 writes to Cloudflare.
        "#]]
        .assert_eq(&changes(world, Ask::delete(sample("kv_namespace"))).await);
        let findings = ask(world, Ask::delete(&samples())).await.unwrap();
        let mut text = text::changes(&findings, Style::default());
        for object in world.cloudflare.objects().iter().filter(|object| object.id != object.key) {
            text = text.replace(&object.id, "ID");
        }
        expect![[r#"
            Summary
            - 1 change destroys data: R2Bucket default/media
            ! 1 resource is blocked: D1Database default/orders
            - 8 resources to delete: IPList default/office, KVNamespace default/sessions and 6 more

            - R2Bucket default/media is deleted (a.yaml:37)
                will delete media from Cloudflare
                Deleting it destroys its data, so Cloudflare allows it only for an empty bucket; kflare never empties one.

            ! D1Database default/orders is blocked (a.yaml:2)
                InUse: the deletion waits unless the database is empty, which a plan does not query (--protect-data); annotate the D1Database with kflare.dev/deletion-policy: retain to keep everything in Cloudflare, or with kflare.dev/deletion-policy: delete to delete it anyway; if the deletion was a mistake, choose retain, and then apply the manifest again

            - IPList default/office is deleted (a.yaml:49)
                will delete office from Cloudflare
            - KVNamespace default/sessions is deleted (a.yaml:14)
                will delete sessions from Cloudflare
            - Queue default/jobs is deleted (a.yaml:25)
                will delete jobs from Cloudflare
            - WorkerScript default/counter is deleted (a.yaml:97)
                will delete counter from Cloudflare
                Deleting it also deletes its routes, its custom domains, its Durable Objects and any secrets that were set outside kflare.
            - WorkerScript default/hello is deleted (a.yaml:132)
                will delete hello from Cloudflare
                Deleting it also deletes its routes, its custom domains, its Durable Objects and any secrets that were set outside kflare.
            - Zone default/example-com is deleted (a.yaml:148)
                will delete example.com from Cloudflare
                Deleting it also deletes everything in the zone, including settings, certificates and products that kflare has no kind for.
            - WorkerRoute default/hello is deleted (a.yaml:159)
                will delete hello.example.com/* from Cloudflare

            Note: skipped 2 objects of unrelated kinds: ConfigMap default/counter, Secret default/counter.
            Note: the plan cannot tell which visitors are stopped or redirected by IPList default/office.

            Plan: 1 change destroys data, 1 resource is blocked, 8 resources to delete. 8 writes to Cloudflare.
        "#]].assert_eq(&text);
        let deleted = &action(&findings, "media")[0];
        assert!(deleted["name"] == "media" && deleted["warning"].is_string(), "{deleted}");
    });
}

#[test]
fn a_store_counts_as_data_loss_unless_a_read_shows_it_empty() {
    // Without the guards, a deletion reads nothing.
    for is_unguarded in [false, true] {
        let mut options = Options::default();
        options.operator.settings.skips_deletion_guards = is_unguarded;
        options.operator.settings.skips_data_protection = is_unguarded;
        in_world(options, async |world| {
            deploy(world, sample("kv_namespace")).await;
            let mut findings = ask(world, Ask::delete(sample("kv_namespace"))).await.unwrap();
            findings.refuse_data_loss();
            assert_eq!((findings.counts().delete, !findings.refusals.is_empty()), (Some(1), is_unguarded));
        });
    }
}

#[test]
fn deleting_a_worker_lists_the_routes_that_are_lost_with_it() {
    in_world(Options::default(), async |world| {
        deploy(world, &samples()).await;
        let explicit = json!({"metadata": {"annotations": {"kflare.dev/deletion-policy": "delete"}}});
        world.kubernetes.patch("WorkerScript", Some("default"), "hello", explicit).unwrap();
        let zone = world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned();
        let route = json!({"pattern": "example.com/old/*", "script": "hello"});
        let id = world.cloudflare.put_object("worker-route", &zone, &route).unwrap();
        let manifests = [sample("worker_script"), sample("worker_route")].join("---\n");
        let plan = json::render(&ask(world, Ask::delete(&manifests)).await.unwrap());
        let actions = plan["objects"].as_array().unwrap().iter().map(|it| &it["actions"][0]);
        let lost: Value = actions.filter_map(|it| Some(json!([it["name"], it.get("lost")?]))).collect();
        assert_eq!(
            lost,
            json!([["hello", [{"kind": "WorkerRoute", "name": "example.com/old/*", "id": id}]]])
        );
    });
}

#[test]
fn a_domain_that_the_plan_deletes_holds_up_neither_its_worker_nor_its_zone() {
    in_world(Options::default(), async |world| {
        let domain = sample("worker_custom_domain").replace("workerScriptRef:\n    name:", "workerName:");
        assert!(domain.contains("workerName"));
        let manifests = format!("{}---\n{domain}", samples());
        let text = changes(world, Ask::apply(&manifests)).await;
        assert!(text.contains("10 resources to create"), "{text}");
        deploy(world, &manifests).await;
        let text = changes(world, Ask::delete(&manifests)).await;
        assert!(
            text.contains("1 resource is blocked, ")
                && text.contains("9 resources to delete")
                && !text.contains("Lost with it"),
            "{text}"
        );
    });
}

#[test]
fn a_list_too_large_for_a_client_side_apply_is_planned_and_stays_readable() {
    in_world(Options::default(), async |world| {
        // The longest list is too slow for every run. Long comments make a shorter one too large as well.
        let (count, more) = if budget::is_lifted() { (10_000, "9,950") } else { (1_000, "950") };
        let comment = |n: u32| "blocked".repeat(if (100..900).contains(&n) { 50 } else { 1 });
        let list = |first: u32| {
            let item =
                |n: u32| json!({ "ip": format!("10.0.{}.{}", n >> 8, n & 255), "comment": comment(n) });
            let items: Value = (first..count).chain(10_000..10_000 + first).map(item).collect();
            json!({
                "apiVersion": kinds::names::API_VERSION, "kind": "IPList", "metadata": { "name": "long" },
                "spec": { "accountRef": { "name": "main" }, "name": "long", "items": items },
            })
        };
        let text = changes(world, Ask::apply(&list(0).to_string())).await;
        assert!(text.contains(&format!("+ and {more} more\n")) && text.lines().count() < 120, "{text}");
        manifest::apply::of_any_size(&world.kubernetes, list(0), sandbox::kubernetes::ApiServer::apply)
            .unwrap();
        deploy(world, "").await;
        expect![[r#"
            ~ IPList default/long changes (a.yaml:1)
                items:
                  - {comment: blocked, ip: "10.0.0.0"}
                  + {comment: blocked, ip: "10.0.39.16"}

            Note: IPList default/long is too large for a client-side apply; use `kubectl apply --server-side`.
            Note: the plan cannot tell which visitors are stopped or redirected by IPList default/long.

            Plan: 1 resource to change. 1 write to Cloudflare.
        "#]]
        .assert_eq(&changes(world, Ask::apply(&list(1).to_string())).await);
    });
}

#[test]
fn widgets_with_any_site_key_get_their_secret_and_no_plan_shows_it() {
    in_world(Options::default(), async |world| {
        let widgets = (0..12).map(|n| sample("turnstile_widget").replace("signup", &format!("form-{n}")));
        let widgets = widgets.collect::<Vec<_>>().join("---\n");
        assert_eq!(changes(world, Ask::apply(&widgets)).await.matches("to Secret").count(), 12);
        deploy(world, &widgets).await;
        assert!(!changes(world, Ask::apply(&widgets)).await.contains("Secret"));
        assert!(world.cloudflare.objects_of("turnstile").iter().any(|it| it.id.ends_with(['-', '_'])));
        world
            .cloudflare
            .set_object("turnstile", "form-0", &json!({ "secret": SECRET, "domains": [] }))
            .unwrap();
        let findings = ask(world, Ask::apply(&widgets)).await.unwrap();
        let shown = format!("{}{}", json::render(&findings), text::changes(&findings, Style::default()));
        assert!(shown.contains("write-secret") && shown.contains("localhost"), "{shown}");
        assert!(!shown.contains(SECRET) && !shown.contains("ThatNoOutputMayEverShow"), "{shown}");
    });
}

#[test]
fn a_worker_that_reads_a_new_widgets_secret_is_not_blocked() {
    in_world(Options::default(), async |world| {
        let both = include_str!("../../../../../../scenarios/turnstile/worker.yaml");
        let counts = ask(world, Ask::apply(both)).await.unwrap().counts();
        assert_eq!((counts.create, counts.held), (2, 0));
    });
}

#[test]
fn consumers_and_the_workers_dev_switch_are_planned_as_they_are_written() {
    in_world(Options::default(), async |world| {
        let first = include_str!("../../../../../../scenarios/worker/consumer.yaml");
        let first = &first.replace("workersDev: true", "workersDev: true\n  previewsEnabled: true");
        let second = first.replace("Size: 5", "Size: 6").replace("Dev: true", "Dev: false");
        let second = second.replace("previewsEnabled: true", "previewsEnabled: false");
        for (manifests, calls) in [(first, 7), (&second, 3), (&second, 0)] {
            let counts = ask(world, Ask::apply(manifests)).await.unwrap().counts();
            let before = world.cloudflare.log().writes();
            deploy(world, manifests).await;
            assert_eq!((counts.calls, counts.held), (calls, 0));
            assert_eq!(world.cloudflare.log().writes() - before, calls as u64);
        }
        let counts = ask(world, Ask::delete(first)).await.unwrap().counts();
        assert_eq!((counts.delete, counts.change, counts.calls), (Some(3), 0, 5));
    });
}

#[test]
fn a_pending_migration_that_deletes_a_class_is_a_loss_of_data() {
    in_world(Options::default(), async |world| {
        let api = include_str!("../../../../../../scenarios/worker/api.yaml");
        let first = format!("{api}  migrations:\n  - {{tag: v1, newSqliteClasses: [Room]}}\n");
        let second = format!("{first}  - {{tag: v2, deletedClasses: [Room]}}\n  crons: [0 9 * * 1-5]\n");
        deploy(world, &first.replace("export", "export class Room {}; export")).await;
        let mut findings = ask(world, Ask::apply(&second)).await.unwrap();
        findings.refuse_data_loss();
        expect![[r#"
            ! --fail-on-data-loss: the change of WorkerScript default/api destroys data; if you mean it, first apply kflare.dev/deletion-policy: delete

            ~ WorkerScript default/api changes (a.yaml:1)
                This change destroys data.
                script:
                  - sha256:7632b2ac7c042c7c (51 bytes)
                  + sha256:09eef8f62359fbad (29 bytes)
                migrations: v1 -> [{deletedClasses: [Room], tag: v2}]
                crons:
                  + {cron: 0 9 * * 1-5}
                Lost with it:
                  - Durable Object class Room

            Note: WorkerScript default/api: spec.crons: "0 9 * * 1-5" has a numeric weekday; unlike in a CronJob, 1 is Sunday and 0 is refused, so use names such as MON-FRI.

            Plan: 1 change destroys data, 1 resource to change, 1 more object lost. 2 writes to Cloudflare.
        "#]].assert_eq(&text::changes(&findings, Style::default()));
        assert!(!findings.refusals.is_empty() && action(&findings, "api")[0]["lost"][0]["name"] == "Room");
        deploy(world, &second).await;
        let later = changes(world, Ask::apply(&second.replace("fetch()", "fetch(request)"))).await;
        assert!(later.contains("1 resource to change") && !later.contains("Room"), "{later}");
    });
}
