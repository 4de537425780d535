//! Tests how the `Stalled` condition and `syncedHash` are added to a status that already exists.

use serde_json::{Value, json};

use super::harness::World;

fn world(content: &str) -> World {
    let yaml = format!(
        "
objects:
- metadata: {{name: www, namespace: apps}}
  spec: {{zoneRef: {{name: example-com}}, name: www, type: A, content: {content}}}
"
    );
    serde_saphyr::from_str(&yaml).unwrap()
}

/// Reconciles a minute later. Returns whether the status was written.
fn reconcile(world: &mut World) -> bool {
    world.clock += 60;
    world.pass(kinds::kind("DNSRecord").unwrap()).contains("status:")
}

fn condition_types(world: &World) -> Vec<&Value> {
    world.objects[0]["status"]["conditions"].as_array().unwrap().iter().map(|one| &one["type"]).collect()
}

#[test]
fn only_a_ready_resource_with_a_remark_has_a_warning() {
    for (name, content, warns) in
        [("app.example.org", "192.0.2.1", true), ("www", "192.0.2.1", false), ("www", "1", false)]
    {
        let mut world = world(content);
        world.objects[0]["spec"]["name"] = json!(name);
        reconcile(&mut world);
        let resource = serde_json::from_value(world.objects[0].clone()).unwrap();
        let warning = resources::report::warning(&resource);
        assert_eq!(warning.map(|it| it.starts_with("spec.name")), warns.then_some(true), "{warning:?}");
        assert_eq!(condition_types(&world).contains(&&json!("Finding")), warns);
    }
}

#[test]
fn a_finding_is_written_once_and_removed_with_its_cause() {
    let mut world = world("192.0.2.1");
    world.objects[0]["spec"]["name"] = json!("app.example.org");
    assert!(reconcile(&mut world));
    assert!(!reconcile(&mut world));
    assert_eq!(world.objects[0]["status"]["conditions"][1]["reason"], "Advice");
    world.objects[0]["metadata"]["annotations"][kinds::names::PAUSED] = json!("true");
    assert!(reconcile(&mut world));
    assert_eq!(condition_types(&world), ["Ready"]);
}

#[test]
fn stalled_comes_and_goes_without_touching_the_conditions_of_others() {
    let mut world = world("not-an-address");
    let theirs = json!({ "type": "Seen", "status": "True" });
    world.objects[0]["status"] = json!({ "conditions": [theirs] });
    assert!(reconcile(&mut world));
    assert_eq!(condition_types(&world), ["Ready", "Seen", "Stalled"]);
    assert!(!reconcile(&mut world), "a stalled resource is not written again");
    world.objects[0]["spec"]["content"] = json!("192.0.2.1");
    assert!(reconcile(&mut world));
    assert_eq!(condition_types(&world), ["Ready", "Seen"]);
    assert_eq!(world.objects[0]["status"]["conditions"][1], theirs);
}

#[test]
fn a_status_without_a_hash_gets_one_only_with_its_next_change() {
    let mut world = world("192.0.2.1");
    reconcile(&mut world);
    assert!(world.objects[0]["status"].as_object_mut().unwrap().remove("syncedHash").is_some());
    assert!(!reconcile(&mut world));
    world.objects[0]["metadata"]["generation"] = json!(2);
    assert!(reconcile(&mut world));
    assert!(world.objects[0]["status"]["syncedHash"].is_string());
}
