//! Tests that an edit which takes access away takes effect within seconds, while other work uses up the rate limit.

use std::path::Path;

use harness::scenario::{Mode, Runner, Script, simulate};
use serde_json::{Value, json};

const SETUP: &str = r#"world values=init connector=off gateway=on host-check=100h registry=example.com
cf create zone example.com status=active
apply ../gateway/base.yaml ../ingress_controller/base.yaml routes.yaml
annotate ingressclass/traefik kflare.dev/publish-through=tunnel
annotate ingressclass/traefik kflare.dev/origin-service=proxy/traefik
advance 5m
expect visit https://staff.example.com/ 200 entry=login
"#;

/// Each edit, with the host that is public before it, and what a visitor gets there ten seconds later.
const EDITS: [(&str, &str, &str); 9] = [
    ("annotate ingress/blog kflare.dev/login=ada@example.com", "blog", "200 entry=login"),
    ("annotate ingress/admin kflare.dev/access=missing", "admin", "503"),
    (
        "annotate ingress/office nginx.ingress.kubernetes.io/whitelist-source-range=10.0.0.0/8",
        "office",
        "503",
    ),
    ("annotate ingress/behind kflare.dev/public-", "behind", "404"),
    ("annotate httproute/api kflare.dev/login=ada@example.com", "api", "200 entry=login"),
    ("annotate gateway/own kflare.dev/access=missing", "docs", "503"),
    (r#"patch namespace/shop {"metadata": {"labels": {"public": null}}}"#, "cart", "404"),
    ("annotate ingressclass/internal kflare.dev/require-access=true", "tool", "503"),
    // The route is served for the grace period.
    ("delete ingress/old\nadvance 30s", "old", "404"),
];

const REMOVE_BOB: &str = r#"annotate ingress/staff kflare.dev/login=ada@example.com
advance 10s
expect cf access-application staff.example.com {"policies": [{"include": [{"email": {"email": "ada@example.com"}}]}]}
"#;

fn run(text: &str) {
    let script = Script::parse("urgent", Path::new("../../scenarios/access"), text).unwrap();
    let ran = simulate(async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        Box::pin(runner.run()).await.unwrap_or_else(|failure| panic!("{failure}"));
    });
    ran.unwrap();
}

fn crowd(kind: &str, count: usize, spec: fn(&str) -> Value) -> String {
    let apply = |number| {
        let name = format!("new-{number:03}");
        let mut spec = spec(&name);
        spec["accountRef"] = json!({ "name": "main" });
        let object = json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": kind, "metadata": { "name": name }, "spec": spec });
        format!("apply {object}\n")
    };
    (0..count).map(apply).collect()
}

/// Makes every edit behind a crowd, one after the other so that none takes another along.
fn edit_behind(crowd: &str, end: &str) {
    let edits = EDITS.map(|(edit, host, after)| {
        let visit = format!("expect visit https://{host}.example.com/");
        format!("{visit} 200 entry=public\n{edit}\nadvance 10s\n{visit} {after}\n")
    });
    run(&format!("{SETUP}{crowd}advance 10s\n{REMOVE_BOB}{}{end}", edits.concat()));
}

#[test]
fn access_is_taken_away_behind_one_large_reconcile() {
    let stores = crowd("KVNamespace", 550, |name| json!({ "title": name }));
    edit_behind(&stores, "expect cf kv new-549 absent\nadvance 5m\nexpect cf kv count=550");
}

#[test]
fn access_is_taken_away_while_every_place_for_a_reconcile_is_taken() {
    let zones = crowd("Zone", 300, |name| json!({ "name": format!("{name}.example") }));
    edit_behind(&zones, "expect cf zone new-299.example absent\nadvance 15m\nexpect zone/new-299 Ready=True");
}

/// A drift check waits until half of the budget is free, and an edit of the same unit cannot begin before it has ended.
#[test]
fn a_drift_check_that_waits_does_not_hold_up_an_edit() {
    let setup = SETUP.replace("host-check=100h", "host-check=100h drift=1m");
    let stores = crowd("KVNamespace", 550, |name| json!({ "title": name }));
    let close = "annotate ingress/admin kflare.dev/access=missing\nadvance 10s\nexpect visit https://admin.example.com/ 503";
    run(&format!("{setup}{stores}advance 80s\n{close}\n{REMOVE_BOB}expect cf kv new-549 absent"));
}

#[test]
fn the_application_of_a_route_is_deleted_first() {
    let stores = crowd("KVNamespace", 550, |name| json!({ "title": name }));
    let edit = r#"patch ingress/staff {"metadata": {"annotations": {"kflare.dev/login": null, "kflare.dev/public": "true"}}}"#;
    let gone = "expect cf access-application count=0\nexpect cf kv new-549 absent";
    run(&format!("{SETUP}{stores}advance 10s\n{edit}\nadvance 45s\n{gone}"));
}
