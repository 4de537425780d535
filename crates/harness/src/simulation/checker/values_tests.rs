//! Plants faults next to what the checkers accept with the values of `kflare init`.

use serde_json::{Value, json};

use super::exemption_tests::{failing, in_account};
use super::tests::after;
use super::{protected_data, ready, reasons};
use crate::simulation::excuses::{Excuse, assert_refused};
use crate::simulation::history::History;

fn world(options: &str) -> String {
    format!("world values=init {options}\ncf create zone example.com status=active\n")
}

fn apply(api_version: &str, kind: &str, metadata: &Value, spec: &Value) -> String {
    format!(
        "apply {}\n",
        json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec })
    )
}

fn application(name: &str, decision: &str) -> String {
    let policy = json!({ "name": name, "decision": decision, "include": [{ "everyone": {} }] });
    in_account(
        "AccessApplication",
        name,
        json!({ "domain": format!("{name}.example.com"), "policies": [policy] }),
    )
}

/// The resources that `--protect-data` holds, and those that it lets go.
const HELD: [&str; 3] = ["kvnamespace/held", "tunnel/held", "accessapplication/held"];
const FREE: [&str; 4] =
    ["d1database/empty", "tunnel/managed", "accessapplication/named", "accessapplication/bypass"];

/// Creates those resources, and deletes the route that names an application.
fn resources() -> String {
    let networking = "networking.k8s.io/v1";
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let route = json!({
        "ingressClassName": "cloudflare-tunnel", "defaultBackend": backend, "rules": [{ "host": "named.example.com" }],
    });
    let class = json!({ "controller": kinds::names::ingress::CONTROLLER });
    let lines = [
        in_account("KVNamespace", "held", json!({ "title": "held" })),
        in_account("D1Database", "empty", json!({ "name": "empty" })),
        in_account("Tunnel", "held", json!({ "name": "held" })),
        in_account("Tunnel", "managed", json!({ "name": "managed", "cloudflared": { "managed": true } })),
        application("held", "allow"),
        application("named", "allow"),
        application("bypass", "bypass"),
        apply("v1", "Service", &json!({ "name": "web" }), &json!({ "ports": [{ "port": 80 }] })),
        apply(networking, "IngressClass", &json!({ "name": "cloudflare-tunnel" }), &class),
        apply(
            networking,
            "Ingress",
            &json!({ "name": "web", "annotations": { "kflare.dev/access": "named" } }),
            &route,
        ),
    ];
    lines.concat() + "advance 5m\ndelete ingress/web\nadvance 2m\n"
}

#[test]
fn only_what_kflare_can_replace_may_be_deleted_without_a_confirmation() {
    let flags = after(&world(""), |runner| runner.world.options().operator.clone());
    let deletions = String::from_iter(HELD.iter().chain(&FREE).map(|name| format!("delete {name}\n")));
    let script = world("protect-data=off") + &resources() + &deletions + "advance 3m";
    let problems = after(&script, |runner| {
        assert_eq!(runner.world.resources().len(), 1, "only the account is left");
        protected_data::destroyed(&flags, &History::of(&runner.world))
    });
    let mut kinds = Vec::from_iter(problems.iter().filter_map(|problem| problem.split(' ').next()));
    kinds.sort_unstable();
    assert_eq!(kinds, ["AccessApplication", "KVNamespace", "Tunnel"], "{problems:?}");
    assert_refused(&[Excuse::BriefUse]);
}

#[test]
fn a_deletion_may_wait_only_for_what_kflare_cannot_replace() {
    let waits = |name: &&str| format!("delete {name}\n") + &failing(name, "InUse", "data (--protect-data)");
    let script =
        world("") + &resources() + "crash\n" + &String::from_iter(HELD.iter().chain(&FREE).map(waits));
    let problems =
        after(&script, |runner| reasons::unexplained(&runner.world, &History::of(&runner.world), true));
    assert!(problems.len() == FREE.len() && !problems.concat().contains("/held "), "{problems:?}");
    assert_refused(&[Excuse::BriefUse]);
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
    for (options, is_shared) in [("", true), ("trusted=dns", false), ("share-zones=off", false)] {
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
