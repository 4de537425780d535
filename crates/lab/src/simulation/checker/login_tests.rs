//! Plants faults in the logins of `kflare.dev/login`, and tests that the checkers find them. The operator is stopped before
//! each, so the world is left as a faulty one would leave it.

use std::path::Path;

use harness::checker::access;
use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::history::History;
use harness::checker::login_model::APPLICATION;
use harness::scenario::{Mode, Runner, Script, simulate};
use harness::world::World;
use kinds::names::{API_VERSION, CREATED_FOR, CREATED_FOR_LOGIN, LOGIN};
use sandbox::cloudflare::{ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::kubernetes::Author;
use serde_json::{Value, json};

use super::{login_writes, logins, reasons, traffic};

const HOST: &str = "web.example.com";

fn ingress(namespace: &str, annotations: &Value) -> String {
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let rules = json!([{ "host": HOST, "http": { "paths": [{ "path": "/", "pathType": "Prefix", "backend": backend }] } }]);
    let metadata = json!({ "namespace": namespace, "name": "web", "annotations": annotations });
    let spec = json!({ "ingressClassName": "cloudflare-tunnel", "rules": rules });
    let service = json!({ "apiVersion": "v1", "kind": "Service", "metadata": { "namespace": namespace, "name": "web" }, "spec": { "ports": [{ "port": 80 }] } });
    format!(
        "apply {service}\napply {}",
        json!({ "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec })
    )
}

/// A working login, and then these steps without an operator.
fn after_login(steps: &str) -> String {
    format!(
        "{}\nadvance 5m\ncrash\n{steps}\nadvance 1s",
        ingress("default", &json!({ LOGIN: "ann@example.com" }))
    )
}

fn found(steps: &str, check: impl Fn(&World) -> Vec<String>) -> String {
    let text = format!(
        "world ingress=account resources=routing grace=30s hosts=namespace\ncf create zone example.com status=active\n\
         apply class.yaml\n{steps}"
    );
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text).unwrap();
    let run = async {
        let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
        runner.run().await.unwrap();
        check(&runner.world).join("\n")
    };
    simulate(run).unwrap()
}

fn at_rest(world: &World) -> Vec<String> {
    [logins::excessive(world).all(), logins::locked_out(world)].concat()
}

/// Judges the writes as if kflare had made those of the scenario to an exact host's application, and to a tunnel's rules.
fn blamed(world: &World) -> Vec<String> {
    let mut facts = History::of(world);
    for life in facts.lives.values_mut().filter(|life| life.kind == APPLICATION) {
        life.versions.iter_mut().for_each(|version| version.author = Author::Client);
    }
    for change in facts.changes.iter_mut().filter(|change| change.who == OUT_OF_BAND) {
        let is_login = change.before.iter().chain(&change.after).any(|object| object["domain"] == HOST);
        if is_login || (change.object, change.kind) == (ObjectKind::TunnelConfiguration, ChangeKind::Update) {
            change.who = "kflare".to_owned();
        }
    }
    [login_writes::wrongful(world, &facts).all(), access::opened(world, &facts)].concat()
}

fn open_rule() -> String {
    let rule = json!({ "hostname": HOST, "service": "http://web.default.svc.cluster.local:80" });
    let config = json!({ "ingress": [rule, { "service": "http_status:404" }] });
    format!("cf set tunnel edge config={:?}", config.to_string())
}

#[test]
fn a_working_login_passes() {
    assert_eq!(found(&after_login(""), at_rest), "");
    assert_eq!(found(&after_login(""), blamed), "");
}

#[test]
fn a_login_that_admits_the_wrong_people_or_has_no_route_is_found() {
    for (steps, problem) in [
        (&*format!("annotate ingress/web {LOGIN}=bob@example.com"), "ann@example.com reaches Ingress"),
        (
            &format!("annotate ingress/web {LOGIN}=ann@example.com,@example.org"),
            "someone@example.org does not reach",
        ),
        (&format!("cf delete access-application {HOST}"), "ann@example.com does not reach"),
        ("delete ingress/web", "stays, but no route needs it"),
        (
            &format!("annotate ingress/web {LOGIN}-\nannotate ingress/web kflare.dev/public=true"),
            "stays, but no route",
        ),
    ] {
        let problems = found(&after_login(steps), at_rest);
        assert!(problems.contains(problem), "{steps}: {problems}");
    }
    let left = found(&after_login("delete ingress/web"), logins::left_behind);
    assert!(left.contains("default/web.example.com outlives") && left.contains("in Cloudflare"), "{left}");
}

#[test]
fn a_login_that_is_opened_or_deleted_too_early_is_found() {
    let deletion = format!("delete accessapplication/{HOST}");
    for (steps, problem) in [
        (open_rule(), "of the protected Ingress default web is open"),
        (deletion.clone(), "although a route holds it"),
        (format!("annotate ingress/web {LOGIN}-\nadvance 1m\n{deletion}"), "although a route holds it"),
        (format!("delete ingress/web\nadvance 10s\n{deletion}"), "within the grace period"),
        (
            format!(
                "delete ingress/web\nadvance 1m\n{deletion}\n{}\ncf delete access-application {HOST}",
                open_rule()
            ),
            "left this rule open",
        ),
    ] {
        let problems = found(&after_login(&steps), blamed);
        assert!(problems.contains(problem), "{steps}: {problems}");
    }
    assert_eq!(found(&after_login(&format!("delete ingress/web\nadvance 31s\n{deletion}")), blamed), "");
}

#[test]
fn a_login_that_must_not_be_created_is_found() {
    let metadata = json!({ "name": HOST, "labels": { CREATED_FOR: CREATED_FOR_LOGIN } });
    let spec = json!({ "accountRef": { "name": "main" }, "domain": HOST });
    let login = json!({ "apiVersion": API_VERSION, "kind": APPLICATION, "metadata": metadata, "spec": spec });
    let creating = |value: &str, first: &str| {
        let route = ingress("default", &json!({ LOGIN: value }));
        found(
            &format!(
                "crash\n{first}\n{route}\nadvance 1m\napply {login}\ncf create access-application {HOST}"
            ),
            blamed,
        )
    };
    assert_eq!(creating("ann@example.com", ""), "");
    assert!(creating("ann@example.com, @gmail.com", "").contains("no route asked for it without a mistake"));
    let other_namespace =
        format!("cf create tunnel edge config_src=cloudflare\n{}", open_rule().replace(".default", ".apps"));
    for obstacle in [
        "cf create access-application *.example.com",
        "cf create record web A content=192.0.2.1",
        &other_namespace,
    ] {
        assert!(creating("ann@example.com", obstacle).contains("in spite of"), "{obstacle}");
    }
}

#[test]
fn only_the_route_of_a_second_namespace_may_go_unserved() {
    let unserved =
        |steps: &str| found(&after_login(steps), |world| traffic::broken(world, &History::of(world)).all());
    let no_rules = r#"cf set tunnel edge {"config": {"ingress": [{"service": "http_status:404"}]}}"#;
    assert_eq!(unserved(""), "");
    assert!(unserved(no_rules).contains("leads to http_status:404"));
    assert!(unserved(&format!("cf delete record {HOST} CNAME")).contains("not one CNAME"));
    let rival = ingress("kflare-system", &json!({})).replace(r#""path":"/""#, r#""path":"/b""#);
    assert_eq!(unserved(&rival), "");
    assert!(unserved(&format!("{rival}\n{no_rules}")).contains("leads to http_status:404"));
    let elsewhere = open_rule().replace("//web.", "//other.");
    assert!(unserved(&format!("{rival}\n{elsewhere}")).contains("leads to http://other."));
    assert_refused(&[Excuse::HeldHost]);
}

#[test]
fn a_login_is_not_refused_a_host_that_nobody_else_has() {
    let ready = json!({ "type": "Ready", "status": "False", "reason": "HostNotAllowed", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z" });
    let refusal = format!("patch accessapplication/{HOST} status {}", json!({ "conditions": [ready] }));
    let unexplained = |steps: &str| {
        let steps = after_login(&format!("{steps}\n{refusal}"));
        found(&steps, |world| reasons::unexplained(world, &History::of(world), true))
    };
    assert!(unexplained("").contains("stays False HostNotAllowed"));
    assert_eq!(unexplained("cf create access-application *.example.com"), "");
    assert_eq!(unexplained(&ingress("kflare-system", &json!({}))), "");
}
