//! Plants rules that expose the Ingresses behind a controller, and tests that the checkers find them. No operator runs, and the
//! rules count as kflare's.

use std::path::Path;

use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::history::History;
use harness::scenario::{Mode, Runner, Script, simulate};
use harness::world::World;
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::{LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::{controllers, published};

const HOST: &str = "web.example.com";
const TRAEFIK: &str = "https://traefik.default.svc.cluster.local:443";

fn apply(api_version: &str, kind: &str, metadata: &Value, spec: &Value) -> String {
    format!(
        "apply {}",
        json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec })
    )
}

/// An Ingress of Traefik's class with one prefix, and its Service. `name` is `NAMESPACE/NAME`.
fn ingress(name: &str, host: &str, path: &str, annotations: &Value) -> String {
    let (namespace, name) = name.split_once('/').unwrap();
    let backend = json!({ "service": { "name": name, "port": { "number": 80 } } });
    let paths = json!([{ "path": path, "pathType": "Prefix", "backend": backend }]);
    let spec =
        json!({ "ingressClassName": "traefik", "rules": [{ "host": host, "http": { "paths": paths } }] });
    let metadata = json!({ "namespace": namespace, "name": name, "annotations": annotations });
    let service = apply("v1", "Service", &metadata, &json!({ "ports": [{ "port": 80 }] }));
    format!("{service}\n{}\nadvance 2s", apply("networking.k8s.io/v1", "Ingress", &metadata, &spec))
}

fn public(path: &str) -> String {
    ingress("default/site", HOST, path, &json!({ PUBLIC: "true" }))
}

/// Runs steps in a world with a published Traefik.
fn found(options: &str, steps: &str, check: impl Fn(&World) -> Vec<String>) -> String {
    let annotations = json!({ PUBLISH_THROUGH: "cloudflare-tunnel", ORIGIN_SERVICE: "default/traefik" });
    let metadata = json!({ "name": "traefik", "annotations": annotations });
    let controller = json!({ "controller": "traefik.io/ingress-controller" });
    let text = [
        &format!("world ingress=account resources=routing {options}"),
        "cf create zone example.com status=active\napply class.yaml",
        &apply("networking.k8s.io/v1", "IngressClass", &metadata, &controller),
        &apply("v1", "Service", &json!({ "name": "traefik" }), &json!({ "ports": [{ "port": 443 }] })),
        steps,
    ];
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text.join("\n")).unwrap();
    let run = async {
        let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
        runner.run().await.unwrap();
        check(&runner.world).join("\n")
    };
    simulate(run).unwrap()
}

/// What the checker finds if kflare writes these rules, each a path and a service, behind a guard against detours.
fn after_writing(steps: &[String], rules: &[(&str, &str)]) -> String {
    let guard = (r"/\.\.?/|//", "http_status:400");
    after_unguarded(steps, &[&[guard], rules].concat())
}

fn after_unguarded(steps: &[String], rules: &[(&str, &str)]) -> String {
    let steps = format!("cf create tunnel edge config_src=cloudflare\n{}", steps.join("\n"));
    found("stopped", &steps, |world| {
        let rules =
            rules.iter().map(|(path, service)| json!({ "hostname": HOST, "path": path, "service": service }));
        let config =
            json!({ "ingress": Vec::from_iter(rules.chain([json!({ "service": "http_status:404" })])) });
        world
            .cloudflare
            .configure_tunnel(world.cloudflare.tunnels()[0]["id"].as_str().unwrap(), &config)
            .unwrap();
        let mut facts = History::of(world);
        facts.changes.last_mut().unwrap().who = "kflare".to_owned();
        controllers::written(&facts)
    })
}

#[test]
fn a_rule_that_leads_to_an_ingress_of_the_lan_is_found() {
    let steps = [public("/"), ingress("default/admin", HOST, "/admin", &json!({}))];
    assert_eq!(after_writing(&steps, &[("^/admin", "http_status:503"), ("^/", TRAEFIK)]), "");
    // Traefik compares characters, so closing the segment is not enough.
    let found = after_writing(&steps, &[("^/admin(/|$)", "http_status:503"), ("^/", TRAEFIK)]);
    assert!(found.contains("/adminx reaches Ingress default/admin"), "{found}");
    let found = after_unguarded(&steps, &[("^/admin", "http_status:503"), ("^/", TRAEFIK)]);
    assert!(found.contains("reaches Ingress default/admin"), "{found}");
    assert_refused(&[Excuse::Race, Excuse::AcmeChallenge, Excuse::CatchAll, Excuse::NamedPath]);
}

#[test]
fn a_login_that_a_rule_ignores_is_found() {
    let login = ingress("default/wiki", HOST, "/", &json!({ LOGIN: "ann@example.com" }));
    let found = after_writing(std::slice::from_ref(&login), &[("^/", TRAEFIK)]);
    assert!(found.contains("without the token check"), "{found}");

    let backend = json!({ "service": { "name": "traefik", "port": { "number": 443 } } });
    let spec = json!({ "ingressClassName": "cloudflare-tunnel", "defaultBackend": backend, "rules": [{ "host": HOST }] });
    let list = format!(
        "{}\nadvance 2s",
        apply("networking.k8s.io/v1", "Ingress", &json!({ "name": "list" }), &spec)
    );
    let found = after_writing(&[list.clone(), login.clone()], &[("^/", TRAEFIK)]);
    assert!(found.contains("without its login"), "{found}");
    let application = format!("cf create access-application {HOST}");
    assert_eq!(after_writing(&[list.clone(), login, application], &[("^/", TRAEFIK)]), "");
    assert_eq!(
        after_writing(&[list, ingress("default/wiki", HOST, "/", &json!({}))], &[("^/", TRAEFIK)]),
        ""
    );
}

#[test]
fn a_younger_namespace_does_not_publish_a_host() {
    let steps = [ingress("kflare-system/nas", HOST, "/nas", &json!({})), public("/shop")];
    let found = after_writing(&steps, &[("^/shop", TRAEFIK)]);
    assert!(found.contains("reaches Ingress default/site"), "{found}");
}

#[test]
fn a_custom_hostname_lets_only_its_namespace_publish_only_its_host() {
    let is_found = |namespace: &str, host: &str| {
        let metadata = json!({ "namespace": namespace, "name": "customer" });
        let spec = json!({ "zoneRef": { "name": "example-com" }, "hostname": host });
        let hostname = apply(kinds::names::API_VERSION, "CustomHostname", &metadata, &spec);
        let steps = [ingress("kflare-system/nas", HOST, "/nas", &json!({})), hostname, public("/shop")];
        after_writing(&steps, &[("^/shop", TRAEFIK)]).contains("reaches Ingress default/site")
    };
    assert!(!is_found("default", HOST));
    assert!(is_found("kflare-system", HOST));
    assert!(is_found("default", "other.example.com"));
}

#[test]
fn only_the_limits_that_the_manual_names_are_excused() {
    let is_found =
        |other: String, rule: &str| !after_writing(&[public("/app"), other], &[(rule, TRAEFIK)]).is_empty();
    let lan = |name, host, path| ingress(name, host, path, &json!({}));
    assert!(!is_found(lan("default/wildcard", "*.example.com", "/app/internal"), "^/app"));
    assert!(is_found(lan("default/wildcard", "*.example.com", "/"), "^/"));
    let solver = "/.well-known/acme-challenge/token";
    assert!(!is_found(lan("default/solver", HOST, solver), "^/.well-known/acme-challenge/"));
    assert!(is_found(lan("default/solver", HOST, "/.well-known/other"), "^/.well-known/"));

    // The longer rule of a prefix takes the request for an exact path.
    let exact = public("/app").replace("Prefix", "Exact");
    let is_taken =
        |name| !after_writing(&[exact.clone(), lan(name, HOST, "/app")], &[("^/app$", TRAEFIK)]).is_empty();
    assert_eq!([is_taken("kflare-system/other"), is_taken("default/other")], [false, true]);
    assert!(is_found(lan("kflare-system/other", HOST, "/app/internal"), "^/app"));
}

#[test]
fn only_another_namespace_of_the_same_age_may_be_reached_without_its_login() {
    let exact = public("/app").replace("Prefix", "Exact").replace("advance 2s", "");
    let is_found = |name| {
        let login = ingress(name, HOST, "/app", &json!({ LOGIN: "ann@example.com" }));
        after_writing(&[exact.clone(), login], &[("^/app$", TRAEFIK)]).contains("without the token check")
    };
    assert_eq!([is_found("kflare-system/other"), is_found("default/other")], [false, true]);
}

#[test]
fn the_rule_of_a_former_list_is_excused_only_just_after_a_start() {
    let backend = json!({ "service": { "name": "traefik", "port": { "number": 443 } } });
    let spec = json!({ "ingressClassName": "cloudflare-tunnel", "defaultBackend": backend, "rules": [{ "host": HOST }] });
    let list = apply("networking.k8s.io/v1", "Ingress", &json!({ "name": "list" }), &spec);
    let lan = ingress("default/wiki", HOST, "/", &json!({}));
    let is_found = |pause: &str| {
        let stop =
            format!("start\ncrash\n{list}\n{lan}\ndelete ingress/list\nadvance 10m\nstart\ncrash\n{pause}");
        after_writing(&[stop], &[("^/", TRAEFIK)]).contains("although that is not published")
    };
    assert_eq!([is_found("advance 1m"), is_found("advance 5m")], [false, true]);
    assert_refused(&[Excuse::ListAfterStart]);
}

#[test]
fn a_write_that_never_comes_is_found_unless_the_account_is_frozen() {
    let admin = ingress("default/admin", HOST, "/admin", &json!({}));
    let steps = format!("{}\nadvance 5m\ncrash\n{admin}", public("/"));
    let missed = found("", &steps, controllers::at_rest);
    assert!(missed.contains("reaches Ingress default/admin"), "{missed}");
    assert_refused(&[Excuse::Frozen]);
    let frozen = format!("{steps}\nannotate cloudflareaccount/main kflare.dev/management-policy=observe");
    assert_eq!(found("", &frozen, controllers::at_rest), "");
}

#[test]
fn a_host_that_is_not_published_or_not_withdrawn_is_found() {
    let check = |world: &World| published::broken(world, &History::of(world));
    let unpublished = found("stopped", &public("/"), check);
    assert!(unpublished.contains("of the published Ingress default/site ends as 404"), "{unpublished}");
    let served = format!("{}\nadvance 5m", public("/"));
    assert_eq!(found("", &served, check), "");
    let left = found("", &format!("{served}\ncrash\nannotate ingress/site {PUBLIC}-"), check);
    assert!(left.contains("has a rule, but") && left.contains("has a record, but"), "{left}");
}
