//! Tests that one change takes no more calls or time in a crowded cluster than in a small one. All run with the values of `kflare init`.

use std::path::Path;

use harness::scenario::{Mode, Runner, Script, simulate};
use serde_json::{Value, json};

/// Long enough for a new cluster to come to rest.
const REST: &str = "advance 4m\n";

pub(crate) fn resource(kind: &str, name: &str, mut spec: Value) -> Value {
    spec["accountRef"] = json!({ "name": "main" });
    json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": kind, "metadata": { "name": name }, "spec": spec })
}

pub(crate) fn apply(objects: impl IntoIterator<Item = Value>) -> String {
    Vec::from_iter(objects.into_iter().map(|object| format!("apply {object}\n"))).concat()
}

/// Runs two scripts in a new world, and returns the Cloudflare calls of the second, apart from those of the registry.
fn calls(options: &str, setup: &str, change: &str) -> u64 {
    calls_and_registry_calls(options, setup, change).0
}

fn calls_and_registry_calls(options: &str, setup: &str, change: &str) -> (u64, u64) {
    let parse = |text: &str| Script::parse("crowd", Path::new("../../scenarios/ingress"), text).unwrap();
    let world =
        format!("world values=init connector=off host-check=100h registry=registry.example {options}");
    let zones = "cf create zone registry.example status=active\ncf create zone example.com status=active";
    let counted = simulate(async {
        let mut runner = Runner::new(parse(&format!("{world}\n{zones}\n{setup}")), Mode::default()).unwrap();
        Box::pin(runner.run()).await.unwrap_or_else(|failure| panic!("{failure}"));
        let cloudflare = runner.world.cloudflare.clone();
        let registry =
            cloudflare.zones().into_iter().find(|zone| zone["name"] == "registry.example").unwrap();
        cloudflare.log().set_apart(registry["id"].as_str().unwrap());
        let before = cloudflare.log().total();
        for step in &parse(change).steps {
            Box::pin(runner.step(step)).await.unwrap_or_else(|failure| panic!("{failure}"));
        }
        (cloudflare.log().total() - before, cloudflare.log().apart())
    });
    counted.unwrap()
}

fn adopting_zone(number: u64) -> Value {
    let mut zone = resource("Zone", &format!("z{number}"), json!({ "name": "example.com" }));
    zone["metadata"]["annotations"] = json!({ "kflare.dev/adoption-policy": "adopt" });
    zone
}

#[test]
fn zones_of_one_domain_do_not_read_it_for_each_other() {
    let zones = |count| apply((0..count).map(adopting_zone)) + REST;
    let all_new = calls("", REST, &(zones(50) + "expect zone/z49 Ready=True"));
    assert!(all_new <= 4 * 50, "{all_new}");
    let one_more = apply([adopting_zone(99)]) + "advance 20s\nexpect zone/z99 Ready=True";
    assert_eq!(calls("", &zones(30), &one_more), calls("", &zones(3), &one_more));
}

#[test]
fn resources_that_wait_for_the_registry_share_its_calls() {
    let zones = (0..30).map(|number| {
        resource("Zone", &format!("z{number}"), json!({ "name": format!("z{number}.example") }))
    });
    let change = format!("delete zone/*\n{REST}expect zone/z0 gone\nexpect zone/z29 gone");
    let (_, registry) = calls_and_registry_calls("rate-limit=0", &(apply(zones) + REST), &change);
    // By itself, each Zone would read the registry twice and write it once.
    assert!((1..60).contains(&registry), "{registry}");
}

#[test]
fn deletions_that_wait_for_the_rate_limit_do_not_restart_each_other() {
    let zone =
        |number| resource("Zone", &format!("z{number}"), json!({ "name": format!("z{number}.example") }));
    let record = |number| {
        let spec = json!({ "zoneRef": { "name": format!("z{number}") }, "name": "www", "type": "A", "content": "192.0.2.1" });
        json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": "DNSRecord", "metadata": { "name": format!("r{number}") }, "spec": spec })
    };
    let setup = apply((0..25).flat_map(|number| [zone(number), record(number)])) + "advance 11m\n";
    let gone = String::from_iter((0..25).map(|number| format!("expect zone/z{number} gone\n")));
    let change = format!("delete dnsrecord/*\ndelete zone/*\nadvance 6m\n{gone}");
    assert_eq!(calls("", &setup, &change), calls("rate-limit=0", &setup, &change));
}

pub(crate) fn team(number: u64, path: &str) -> [Value; 3] {
    let name = format!("team-{number}");
    let metadata = json!({ "name": name });
    let parameters = json!({ "apiGroup": "kflare.dev", "kind": "Tunnel", "name": name, "namespace": "default", "scope": "Namespace" });
    let class = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": metadata,
        "spec": { "controller": kinds::names::ingress::CONTROLLER, "parameters": parameters },
    });
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let paths = json!([{ "path": path, "pathType": "Prefix", "backend": backend }]);
    let ingress = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata,
        "spec": { "ingressClassName": name, "rules": [{ "host": format!("{name}.example.com"), "http": { "paths": paths } }] },
    });
    [resource("Tunnel", &name, json!({ "name": name })), class, ingress]
}

pub(crate) fn teams(count: u64) -> String {
    let service = json!({
        "apiVersion": "v1", "kind": "Service", "metadata": { "name": "web" },
        "spec": { "clusterIP": "10.0.0.10", "ports": [{ "port": 80 }] },
    });
    apply((0..count).flat_map(|number| team(number, "/")).chain([service])) + REST
}

#[test]
fn an_edit_of_a_route_reads_only_its_own_tunnel() {
    let served =
        "expect cf url team-1 https://team-1.example.com/new http://web.default.svc.cluster.local:80";
    let one_read = "expect calls GET /accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations=1";
    calls("", &teams(30), &format!("{}advance 5s\n{one_read}\n{served}", apply(team(1, "/new"))));
}

#[test]
fn routes_resume_together_with_resources() {
    let served =
        "expect cf url team-0 https://team-0.example.com/new http://web.default.svc.cluster.local:80";
    let store = resource("KVNamespace", "carts", json!({ "title": "carts" }));
    let objects = apply(team(0, "/new").into_iter().chain([store]));
    calls("replicas=2", &teams(1), &format!("crash\n{objects}advance 22s\nexpect cf kv carts\n{served}"));
}

fn policy(name: &str, people: &[&str]) -> Value {
    let include = Vec::from_iter(
        people.iter().map(|person| json!({ "email": { "email": format!("{person}@example.com") } })),
    );
    resource("AccessPolicy", name, json!({ "name": name, "decision": "allow", "include": include }))
}

#[test]
fn a_person_is_removed_within_seconds_behind_hundreds_of_new_resources() {
    let crowds: [fn(&str) -> Value; 3] = [
        |name| resource("Zone", name, json!({ "name": format!("{name}.example") })),
        |name| resource("KVNamespace", name, json!({ "title": name })),
        |name| policy(name, &["eve"]),
    ];
    let only_ada = policy("staff", &["ada"]);
    let removed =
        format!("expect cf access-policy staff {}", json!({ "include": only_ada["spec"]["include"] }));
    for crowd in crowds {
        let new = apply((0..400).map(|number| crowd(&format!("new-{number}"))));
        let change = format!("{new}advance 30s\n{}advance 10s\n{removed}", apply([only_ada.clone()]));
        // With this limit, the new resources need many minutes.
        let made = calls("rate-limit=300", &(apply([policy("staff", &["ada", "bob"])]) + REST), &change);
        assert!((10..400).contains(&made), "{made}");
    }
}
