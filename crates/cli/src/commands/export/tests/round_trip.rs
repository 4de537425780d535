//! The property that export exists for: applying the manifests of any account changes nothing in it.

use std::collections::BTreeSet;

use harness::random::Random;
use lab::budget;

use super::fill::{Filler, SECRET};
use super::*;
use crate::commands::plan::tests::{apply, planned, run};

/// The Secrets that the summary asks for.
pub(super) fn secrets(world: &World, output: &Output) -> String {
    let value = |key: &str| {
        let returned =
            [("url", "notification-webhook", "url"), ("destination", "logpush-job", "destination_conf")];
        let found = returned.into_iter().find(|(name, ..)| *name == key);
        found.map_or(json!(SECRET), |(_, product, member)| {
            world.cloudflare.objects_of(product)[0].json[member].clone()
        })
    };
    let secret = |(name, keys): &(String, Vec<String>)| {
        let data: Value = keys.iter().map(|key| (key, value(key))).collect();
        format!(
            "---\n{}\n",
            json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data})
        )
    };
    output.documents.iter().flat_map(|document| &document.secrets).map(secret).collect()
}

async fn round_trip(world: &mut World, seed: u64, flags: &str) -> Output {
    let count = Filler { world, random: Random::new(seed) }.fill();
    let output = export(world, flags).await.unwrap();
    assert_eq!(output.documents.len(), count + 1, "seed {seed}: {}", output.summary);
    let kinds: BTreeSet<&str> = output.documents.iter().map(|document| document.kind.name).collect();
    assert_eq!(
        kinds,
        kinds::KINDS
            .iter()
            .filter(|kind| !kind.traits().is_credential)
            .map(|kind| kind.name)
            .filter(|it| *it != kinds::names::routing::PUBLISHER_KIND)
            .collect(),
        "add objects of a new kind to Filler"
    );
    assert_eq!(output.text(), export(world, flags).await.unwrap().text(), "seed {seed}");
    assert_eq!(BTreeSet::from_iter(output.names()).len(), output.names().len(), "seed {seed}");
    let shown = output.text() + &output.summary;
    assert!(
        !shown.contains(SECRET) && !shown.contains(TOKEN) && !shown.contains("ThatNoOutputMayEverShow"),
        "seed {seed}"
    );

    apply(world, &secrets(world, &output));
    // Cloudflare does not return the password of a Hyperdrive, so it is sent once.
    let sent = u64::from(!flags.contains("--observe"));
    let plan = planned(world, &output.text()).await;
    let summary = &plan["summary"];
    let unexpected = plan["objects"].as_array().unwrap().iter().filter(|it| it.get("held").is_some());
    assert_eq!(
        (&summary["calls"], &summary["held"]),
        (&json!(sent), &json!(0)),
        "seed {seed}: {:#?}",
        Vec::from_iter(unexpected)
    );
    let expected = if flags.contains("--observe") { [0, count] } else { [count, 0] };
    assert_eq!(json!([summary["adopt"], summary["observe"]]), json!(expected), "seed {seed}");

    let others = |world: &World| {
        Vec::from_iter(world.cloudflare.objects().into_iter().filter(|it| it.product != "hyperdrive"))
    };
    let (before, writes) = (others(world), world.cloudflare.log().writes() + sent);
    apply(world, &output.text());
    // The second run has only the status to go by.
    for _ in 0..2 {
        run(world).await;
    }
    for (kind, resource) in world.resources() {
        let ready = &resource["status"]["conditions"][0];
        assert_eq!(ready["status"], "True", "seed {seed}: {kind} {}: {ready}", resource["metadata"]["name"]);
    }
    assert_eq!((world.cloudflare.log().writes(), others(world)), (writes, before), "seed {seed}");
    let summary = &planned(world, &output.text()).await["summary"];
    assert_eq!(summary["unchanged"], count + 1, "seed {seed}: {summary}");
    output
}

#[test]
fn an_export_is_ready_without_a_write_can_be_edited_and_is_kept_on_deletion() {
    for seed in 0..if budget::is_lifted() { 100 } else { 0 } {
        in_world(Options { seed, ..Options::default() }, async |world| {
            round_trip(world, seed, if seed % 4 == 3 { "--observe" } else { "" }).await;
        });
    }
    in_world(Options::default(), async |world| {
        let output = round_trip(world, 7, "").await;
        let worker = |world: &World| world.cloudflare.objects_of("worker").remove(0).json;
        let before = worker(world);
        world
            .kubernetes
            .patch("WorkerScript", None, "api", json!({"spec": {"compatibilityDate": "2025-10-01"}}))
            .unwrap();
        run(world).await;
        assert_eq!(
            (world.cloudflare.log().writes(), &worker(world)["compatibility_date"]),
            (2, &json!("2025-10-01"))
        );
        for field in ["modules", "main_module", "bindings", "schedules", "compatibility_flags"] {
            assert_eq!(worker(world)[field], before[field], "{field}");
        }
        // The upload also repeats the defaults that a read fills in.
        let mut expected = before["observability"].clone();
        let (enabled, rate) = (&expected["enabled"], &expected["head_sampling_rate"]);
        expected["logs"] =
            json!({"enabled": enabled, "head_sampling_rate": rate, "persist": true, "invocation_logs": true});
        expected["traces"] = json!({"enabled": false, "head_sampling_rate": 1, "persist": true});
        expected["redact_query_string"] = json!(false);
        assert_eq!(worker(world)["observability"], expected);
        for document in &output.documents {
            world.kubernetes.delete(document.kind.name, None, &document.order.1).unwrap();
        }
        run(world).await;
        assert_eq!((world.resources().len(), world.cloudflare.log().writes()), (1, 2));
    });
}

#[test]
fn a_worker_that_was_deployed_after_the_export_is_not_taken_to_be_in_sync() {
    in_world(Options::default(), async |world| {
        put(world, "worker", ACCOUNT_ID, json!({"name": "api"}));
        let text = export(world, "").await.unwrap().text();
        assert_eq!(planned(world, &text).await["summary"]["calls"], 0);
        assert_eq!(planned(world, &text.replace("Hello World", "Hello")).await["summary"]["calls"], 1);
        world
            .cloudflare
            .set_object("worker", "api", &json!({"content": "export default { fetch() {} }"}))
            .unwrap();
        assert_eq!(planned(world, &text).await["summary"]["calls"], 1);
    });
}

#[test]
fn what_is_deleted_in_the_dashboard_is_recreated_unless_it_held_data() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        let [record, _] = ["192.0.2.1", "192.0.2.2"].map(|it| add_record(world, &zone, "A", "www", it));
        let objects = [
            ("worker", ACCOUNT_ID, "name", "api"),
            ("list", ACCOUNT_ID, "name", "office"),
            ("rule", &zone, "ref", "theirs"),
            ("kv", ACCOUNT_ID, "title", "sessions"),
        ];
        for (product, scope, field, key) in objects {
            put(world, product, scope, json!({ field: key }));
        }
        apply(world, &export(world, "-n default").await.unwrap().text());
        run(world).await;
        world.cloudflare.remove_record(&zone, &record);
        for (product, _, _, key) in objects {
            world.cloudflare.delete_object(product, key).unwrap();
        }
        world.start();
        tokio::time::sleep(std::time::Duration::from_mins(5)).await;
        let counts = objects.map(|(product, ..)| world.cloudflare.objects_of(product).len());
        assert_eq!((world.cloudflare.record_count(&zone), counts), (2, [1, 1, 1, 0]));
    });
}

#[test]
fn workers_from_wrangler_are_adopted_without_a_write_and_lose_only_what_the_spec_drops() {
    in_world(Options::default(), async |world| {
        let bindings = json!([
            {"name": "AI", "type": "ai"},
            {"name": "EMPTY", "type": "plain_text", "text": ""},
            {"name": "HOSTS", "type": "json", "json": ["a", 600, false]},
            {"name": "NONE", "type": "json", "json": null},
            {"name": "ROOM", "type": "durable_object_namespace", "class_name": "Room"},
        ]);
        let api = json!({
            "name": "api", "main_module": "src/index.js", "bindings": bindings, "subdomain": {"enabled": true},
            "modules": {
                "src/index.js": {"content": "export class Room {}; export default { queue() {} }"},
                "src/[id].js.map": {"type": "application/source-map", "content": "{}"},
            },
            "migrations": {"new_tag": "v1", "new_sqlite_classes": ["Room"]},
            "logpush": true,
            "observability": {"enabled": false, "logs": {"enabled": true, "invocation_logs": false, "head_sampling_rate": 0.005}},
        });
        put(world, "worker", ACCOUNT_ID, api);
        put(world, "worker", ACCOUNT_ID, json!({"name": "site", "has_assets": true, "modules": {}}));
        put(world, "queue", ACCOUNT_ID, json!({"queue_name": "jobs"}));
        put(world, "queue-consumer", ACCOUNT_ID, json!({"queue_name": "jobs", "script": "api"}));
        let text = export(world, "").await.unwrap().text();
        let logs =
            ["previewsEnabled: false", "logpush: true", "invocationLogs: false", "headSamplingRate: 0.005"];
        for part in
            ["queueConsumers", "workersDev", "tag: v1", "format: assets", "sourceMap"].iter().chain(&logs)
        {
            assert!(text.contains(part), "{part}: {text}");
        }
        apply(world, &text);
        run(world).await;
        assert_eq!(world.cloudflare.log().writes(), 0);
        let mut before = world.cloudflare.objects_of("worker");
        for name in ["api", "site"] {
            let spec = json!({"compatibilityDate": "2025-10-01", "bindings": null});
            world.kubernetes.patch("WorkerScript", None, name, json!({"spec": spec})).unwrap();
        }
        run(world).await;
        for (before, after) in before.iter_mut().zip(world.cloudflare.objects_of("worker")) {
            (before.json["bindings"], before.json["compatibility_date"]) = (json!([]), json!("2025-10-01"));
            let kept =
                ["main_module", "modules", "has_assets", "migration_tag", "durable_objects", "subdomain"];
            for field in kept.into_iter().chain(["bindings", "compatibility_date"]) {
                assert_eq!(after.json[field], before.json[field], "{field}");
            }
        }
    });
}
