//! Tests which manifests the API server rejects at admission, and that kflare proxies a record only if its spec says so.

use harness::scenario::simulate;
use harness::world::{Options, World};
use serde_json::{Value, json};

use super::{get, record, resource, with_zone};
use crate::repository::root;

/// What the API server answers to an object that it refuses.
fn refusal(world: &World, object: &Value) -> String {
    match world.kubernetes.apply(object.clone()) {
        Ok(_) => "it is taken".to_owned(),
        Err(status) => status.message,
    }
}

/// The answer to `changed`, applied over `first`, which works; nothing comes of it.
fn refused_change(first: &Value, changed: &Value) -> String {
    let changing = async {
        let (mut world, _) = with_zone(Options::default()).await;
        world.kubernetes.apply(record("a", first)).unwrap();
        world.settle().await;
        let (before, stands) = (get(&world, "a"), world.cloudflare.records_anywhere());
        let told = refusal(&world, &record("a", changed));
        assert_eq!(world.settle().await.writes.total(), 0);
        assert_eq!(get(&world, "a"), before, "the ID in status is that of the record that stands");
        assert_eq!(world.cloudflare.records_anywhere(), stands);
        told
    };
    simulate(changing).unwrap()
}

#[test]
fn a_changed_type_is_refused_with_the_fix() {
    let told = refused_change(
        &json!({ "type": "CNAME", "name": "a", "content": "lb.example.net", "ttl": 60 }),
        &json!({ "type": "A", "name": "a", "content": "192.0.2.20", "ttl": 60 }),
    );
    assert!(
        told.contains("spec.type")
            && told.contains("type: is immutable; delete and recreate the resource to change it"),
        "{told}"
    );
}

#[test]
fn the_advice_to_recreate_a_database_warns_of_losing_its_data() {
    let refused = async {
        let world = World::new(Options::default()).unwrap();
        let mut database = json!({
            "apiVersion": "kflare.dev/v1alpha1", "kind": "D1Database", "metadata": { "name": "a", "namespace": "default" },
            "spec": { "name": "a", "accountRef": { "name": "main" } },
        });
        world.kubernetes.apply(database.clone()).unwrap();
        database["spec"]["jurisdiction"] = json!("eu");
        refusal(&world, &database)
    };
    let told = simulate(refused).unwrap();
    assert!(told.contains("destroys its data") && told.contains("deletion-policy: retain"), "{told}");
}

#[test]
fn a_changed_name_is_refused_with_the_fix() {
    let told = refused_change(
        &json!({ "type": "CNAME", "name": "old", "content": "lb.example.net" }),
        &json!({ "type": "CNAME", "name": "new", "content": "lb.example.net" }),
    );
    assert!(
        told.contains("spec.name")
            && told.contains("name: is immutable; delete and recreate the resource to change it"),
        "{told}"
    );
}

#[test]
fn times_that_no_record_can_have_are_refused() {
    let world = World::new(Options::default()).unwrap();
    let told = |proxied: bool, ttl: u32| {
        refusal(
            &world,
            &record(
                "app",
                &json!({ "type": "A", "name": "app", "content": "192.0.2.10", "proxied": proxied, "ttl": ttl }),
            ),
        )
    };
    assert!(told(true, 300).contains("ttl: a proxied record's TTL is automatic; set ttl to 1 or omit it"));
    for ttl in [0, 2, 29, 86_401] {
        assert!(told(false, ttl).contains("ttl"), "{ttl}: {}", told(false, ttl));
    }
    for ttl in [1, 30, 60, 86_400] {
        assert_eq!(told(false, ttl), "it is taken", "{ttl}");
    }
}

#[test]
fn a_wildcard_as_a_target_is_refused() {
    let world = World::new(Options::default()).unwrap();
    let told = refusal(
        &world,
        &record("app", &json!({ "type": "CNAME", "name": "app", "content": "*.example.net" })),
    );
    assert!(told.contains("content: the target cannot be a wildcard; use a hostname without *"), "{told}");
}

#[test]
fn every_type_is_admitted_as_proxied_as_in_the_go_kflare() {
    let world = World::new(Options::default()).unwrap();
    for mut object in every_type() {
        object["spec"]["proxied"] = json!(true);
        object["spec"]["ttl"] = json!(1);
        assert_eq!(refusal(&world, &object), "it is taken", "{object}");
    }
}

#[test]
fn no_record_is_proxied_that_does_not_ask_for_it() {
    let proxied = simulate(async {
        let (mut world, _) = with_zone(Options::default()).await;
        for object in every_type() {
            world.kubernetes.apply(object).unwrap();
        }
        world.settle().await;
        let records: Vec<Value> =
            world.cloudflare.records_anywhere().into_iter().map(|(_, record)| record).collect();
        assert!(records.len() >= 21, "{}", records.len());
        records.into_iter().filter(|record| record["proxied"] != false).collect::<Vec<_>>()
    });
    assert_eq!(proxied.unwrap(), [Value::Null; 0]);
}

/// The fixture with a record of every type.
fn every_type() -> Vec<Value> {
    let text = std::fs::read_to_string(root().join("scenarios/dns_record/types_all.yaml")).unwrap();
    serde_saphyr::from_multiple(&text).unwrap()
}

#[test]
fn an_account_without_its_id_is_refused_with_the_field() {
    let world = World::new(Options::default()).unwrap();
    let spec = json!({ "tokenSecretRef": { "name": "token", "namespace": "kflare-system" } });
    let mut account = resource("CloudflareAccount", "", "acct", &spec);
    account["metadata"]["namespace"] = Value::Null;
    let told = refusal(&world, &account);
    assert!(told.contains("spec.accountID") && told.contains("Required"), "{told}");
}
