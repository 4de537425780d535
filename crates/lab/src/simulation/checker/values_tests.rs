//! Plants faults next to what the checkers accept by default.

use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::history::History;
use serde_json::{Value, json};

use super::exemption_tests::{failing, in_account};
use super::tests::after;
use super::{products, protected_data, ready, reasons};

fn world(options: &str) -> String {
    format!("world values=init {options}\ncf create zone example.com status=active\n")
}

fn apply(api_version: &str, kind: &str, metadata: &Value, spec: &Value) -> String {
    format!(
        "apply {}\n",
        json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec })
    )
}

/// The resources that `--protect-data` holds, and those that it lets go.
const HELD: [&str; 4] = ["kvnamespace/held", "d1database/held", "tunnel/held", "accessapplication/held"];
const FREE: [&str; 4] = ["kvnamespace/free", "d1database/free", "tunnel/free", "accessapplication/free"];

fn resources() -> String {
    let mut lines = Vec::new();
    for name in ["held", "free"] {
        let private = (name == "held").then(|| json!([{ "type": "private", "cidr": "10.0.0.1/32" }]));
        let login = json!({ "domain": format!("{name}.example.com"), "destinations": private });
        lines.extend([
            in_account("KVNamespace", name, json!({ "title": name })),
            in_account("D1Database", name, json!({ "name": name })),
            in_account("Tunnel", name, json!({ "name": name })),
            in_account("AccessApplication", name, login),
        ]);
    }
    lines.concat()
        + "advance 1m\ncf set kv held keys=1\ncf set d1 held tables=1\ncf connect tunnel held\nadvance 5m\n"
}

#[test]
fn only_an_empty_object_may_be_deleted_without_a_confirmation() {
    let flags = after(&world(""), |runner| runner.world.options().operator.clone());
    let deletions = String::from_iter(HELD.iter().chain(&FREE).map(|name| format!("delete {name}\n")));
    let script = world("protect-data=off") + &resources() + &deletions + "advance 3m";
    let problems = after(&script, |runner| {
        assert_eq!(runner.world.resources().len(), 1, "only the account is left");
        protected_data::destroyed(&runner.world, &flags, &History::of(&runner.world))
    });
    let mut kinds = Vec::from_iter(problems.iter().filter_map(|problem| problem.split(' ').next()));
    kinds.sort_unstable();
    assert_eq!(kinds, ["AccessApplication", "D1Database", "KVNamespace", "Tunnel"], "{problems:?}");
}

#[test]
fn a_deletion_may_wait_only_for_an_object_that_has_something_to_lose() {
    let waits = |name: &&str| format!("delete {name}\n") + &failing(name, "InUse", "data (--protect-data)");
    let script =
        world("") + &resources() + "crash\n" + &String::from_iter(HELD.iter().chain(&FREE).map(waits));
    let problems =
        after(&script, |runner| reasons::unexplained(&runner.world, &History::of(&runner.world), true));
    assert!(problems.len() == FREE.len() && !problems.concat().contains("/held "), "{problems:?}");
}

#[test]
fn a_shared_zone_is_closed_only_to_tenants() {
    let zone = json!({ "name": "example.org", "accountRef": { "name": "main" } });
    let login = in_account("AccessApplication", "login", json!({ "domain": "login.example.org" }));
    let steps = format!(
        "cf create zone example.org status=active\n{login}advance 1m\n{}{}advance 1m\ncrash\n",
        apply("v1", "Namespace", &json!({ "name": "dns" }), &json!({})),
        apply(
            kinds::names::API_VERSION,
            "Zone",
            &json!({ "name": "it", "namespace": "dns", "annotations": { "kflare.dev/adoption-policy": "adopt" } }),
            &zone
        ),
    );
    let refused = failing("accessapplication/login", "ZoneReferenceNotAllowed", "");
    let admitted = failing("accessapplication/login", "Synced", "").replace("False", "True");
    for (options, is_shared) in [("", true), ("trusted=dns", false)] {
        let (unexplained, lies) = (
            after(&(world(options) + &steps + &refused), |runner| {
                reasons::unexplained(&runner.world, &History::of(&runner.world), true).concat()
            }),
            after(&(world(options) + &steps + &admitted), |runner| {
                ready::lies(&runner.world, &History::of(&runner.world)).concat()
            }),
        );
        assert_eq!(unexplained.contains("ZoneReferenceNotAllowed"), is_shared, "{options}: {unexplained}");
        assert_eq!(lies.contains("its host is in the Zone"), !is_shared, "{options}: {lies}");
    }
}

#[test]
fn an_object_may_outlive_its_namespace_only_while_the_lease_remembers_it() {
    let spec = json!({ "accountRef": { "name": "main" }, "title": "cache" });
    let script = world("")
        + &apply("v1", "Namespace", &json!({ "name": "apps" }), &json!({}))
        + &apply(
            kinds::names::API_VERSION,
            "KVNamespace",
            &json!({ "name": "cache", "namespace": "apps" }),
            &spec,
        )
        + "advance 1m\ncf set kv cache keys=1\ndelete namespace/apps\nadvance 4m\ncrash\n";
    after(&script, |runner| {
        let world = &runner.world;
        let is_orphan = || products::orphans(world, &History::of(world)).concat().contains("kv cache");
        assert!(!is_orphan());
        world
            .kubernetes
            .delete("Lease", Some(harness::world::SECRET_NAMESPACE), kinds::names::LEASE)
            .unwrap();
        assert!(is_orphan());
    });
    assert_refused(&[Excuse::Kept]);
}
