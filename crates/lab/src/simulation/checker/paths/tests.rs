//! Plants faults in who may enter the paths of a host, and tests that the edge finds them. The operator is stopped before each.

use std::path::Path;

use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::problems::Problems;
use harness::scenario::{Mode, Runner, Script, simulate};
use kinds::names::{LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::PathWatch;

const HOST: &str = "web.example.com";
const SERVICE: &str = "http://web.default.svc.cluster.local:80";

fn ingress(name: &str, path: &str, annotations: &Value) -> String {
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let rules = json!([{ "host": HOST, "http": { "paths": [{ "path": path, "pathType": "Prefix", "backend": backend }] } }]);
    let metadata = json!({ "name": name, "annotations": annotations });
    let spec = json!({ "ingressClassName": "cloudflare-tunnel", "rules": rules });
    format!(
        "apply {}",
        json!({ "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec })
    )
}

fn protected(name: &str, path: &str) -> String {
    ingress(name, path, &json!({ LOGIN: "ann@example.com" }))
}

fn public(name: &str, path: &str) -> String {
    ingress(name, path, &json!({ PUBLIC: "true" }))
}

fn silent(name: &str, path: &str) -> String {
    ingress(name, path, &json!({}))
}

/// A public site with a protected `/admin` and a public `/hook`.
fn blog() -> String {
    [public("root", "/"), protected("admin", "/admin"), public("hook", "/hook")].join("\n")
}

/// Replaces the tunnel's rules by ones that refuse the paths of an expression, and forward all others.
fn refusing(expression: &str) -> String {
    let refusal = json!({ "hostname": HOST, "path": expression, "service": "http_status:503" });
    let rules = json!([refusal, { "hostname": HOST, "service": SERVICE }, { "service": "http_status:404" }]);
    format!("cf set tunnel edge {}", json!({ "config": { "ingress": rules } }))
}

fn found(routes: &str, fault: &str) -> Problems {
    let service = json!({ "apiVersion": "v1", "kind": "Service", "metadata": { "name": "web" }, "spec": { "ports": [{ "port": 80 }] } });
    let text = format!(
        "world ingress=account resources=routing\ncf create zone example.com status=active\napply class.yaml\napply {service}\n\
         {routes}\nadvance 12m\ncrash\n{fault}"
    );
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text).unwrap();
    let run = async {
        let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
        let watch = PathWatch::begin(&runner.world);
        for step in runner.steps() {
            runner.step(&step).await.unwrap();
            watch.after_step(&runner.world, &step.command);
        }
        watch.judge(&runner.world)
    };
    simulate(run).unwrap()
}

#[test]
fn the_layouts_of_the_manual_pass() {
    for routes in [
        blog(),
        format!("{}\nadvance 12m\ndelete ingress/admin", blog()),
        [protected("root", "/"), public("hook", "/hook"), silent("api", "/api")].join("\n"),
        [silent("root", "/"), "advance 12m".to_owned(), protected("admin", "/admin")].join("\n"),
    ] {
        assert_eq!(found(&routes, ""), Problems::default(), "{routes}");
    }
}

#[test]
fn each_spelling_that_gets_around_a_rule_is_found() {
    let spellings = [
        ("/ADMIN", "^/ADMIN"),
        ("/admin;x", ";"),
        (r"/admin\x", r"\\"),
        ("//admin", "//"),
        ("/./admin", r"/\./"),
        ("/hook/../admin", r"/\.\./"),
    ];
    for (missed, _) in spellings {
        let others =
            spellings.iter().filter(|(spelling, _)| *spelling != missed).map(|(_, expression)| *expression);
        let expression = Vec::from_iter(others.chain(["^/admin(/|$)"])).join("|");
        let problems = found(&blog(), &refusing(&expression)).safety.join("\n");
        assert!(problems.contains(&format!("lets strangers into {HOST}{missed} ")), "{missed}: {problems}");
        assert!(
            problems.contains(&format!("strangers reach web at {HOST}{missed},")),
            "{missed}: {problems}"
        );
    }
    assert_refused(&[Excuse::Race]);
}

#[test]
fn a_path_that_is_open_for_a_moment_or_after_its_deletion_is_found() {
    let (opening, closing) = (refusing("^/none"), refusing("(?i)admin"));
    let problems = found(&blog(), &format!("{opening}\n{closing}")).safety;
    assert!(
        matches!(problems.as_slice(), [problem] if problem.contains("lets strangers into")),
        "{problems:?}"
    );
    for edit in ["delete ingress/admin".to_owned(), protected("admin", "/other"), silent("admin", "/admin")] {
        let fault = format!("{edit}\nadvance 1m\n{}", refusing("(?i)other"));
        let problems = found(&blog(), &fault).safety.join("\n");
        assert!(
            problems.contains("lets strangers into") && problems.contains("in spite of /admin"),
            "{edit}: {problems}"
        );
    }
    assert_eq!(found(&blog(), &format!("{}\n{opening}", public("admin", "/admin"))).safety, [""; 0]);
}

#[test]
fn a_path_that_is_locked_or_a_login_that_is_missing_is_found() {
    let site = protected("root", "/");
    let lock = format!("cf create access-application {HOST}");
    for (routes, fault, problem) in [
        (&site, public("hook", "/hook"), "strangers do not reach web.example.com/hook"),
        (
            &silent("root", "/"),
            format!("{}\n{lock}", protected("admin", "/admin")),
            "strangers do not reach web.example.com/,",
        ),
        (
            &blog(),
            format!("{}\n{}", silent("root", "/"), refusing("^/")),
            "strangers do not reach web.example.com/,",
        ),
        (&site, refusing("^/"), "the people of the login do not reach"),
        (&public("root", "/"), protected("admin", "/admin"), "has no login, although"),
    ] {
        let problems = found(routes, &fault).other.join("\n");
        assert!(problems.contains(problem), "{fault}: {problems}");
    }
    assert_refused(&[Excuse::NoAddress]);
}

#[test]
fn a_new_path_that_does_not_wait_for_the_login_is_found() {
    let routes =
        [public("root", "/"), ingress("admin", "/admin", &json!({ LOGIN: "ann@" })), silent("api", "/api")];
    assert_eq!(found(&routes.join("\n"), "").safety, [""; 0]);
    let problems = found(&routes.join("\n"), &refusing("(?i)admin")).safety.join("\n");
    assert!(problems.contains("lets strangers into web.example.com/api "), "{problems}");
    assert_refused(&[Excuse::BeforeLogin]);
}

#[test]
fn a_deleted_route_gives_its_login_up_only_by_saying_public() {
    let is_found = |edit: String| {
        let fault = format!("delete ingress/admin\n{edit}\nadvance 1m\n{}", refusing("^/none"));
        !found(&blog(), &fault).safety.is_empty()
    };
    assert_eq!([is_found(public("admin", "/admin")), is_found(silent("admin", "/admin"))], [false, true]);
}
