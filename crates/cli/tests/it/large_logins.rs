//! Tests logins with as many addresses as the limits allow.

use std::path::Path;

use harness::scenario::{Mode, Runner, Script, simulate};
use model::limits::{ALL_LOGIN_ADDRESSES_MAX, LOGIN_ADDRESSES_MAX};
use serde_json::{Value, json};

const SETUP: &str = "world ingress=account resources=routing
cf create zone example.com status=active
apply class.yaml web.yaml
";

fn run(text: &str) {
    let script = Script::parse("large logins", Path::new("../../scenarios/ingress"), text).unwrap();
    let ran = simulate(async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        Box::pin(runner.run()).await.unwrap_or_else(|failure| panic!("{failure}"));
    });
    ran.unwrap();
}

/// Applies an Ingress whose hosts have a number before `domain`, and whose login has these people.
fn ingress(name: &str, hosts: usize, domain: &str, people: impl IntoIterator<Item = usize>) -> String {
    let login = Vec::from_iter(people.into_iter().map(|person| format!("p{person}@example.com"))).join(",");
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let http = json!({ "paths": [{ "path": "/", "pathType": "Prefix", "backend": backend }] });
    let rules = Value::from_iter(
        (0..hosts).map(|host| json!({ "host": format!("{name}{host}.{domain}"), "http": http })),
    );
    let ingress = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
        "metadata": { "name": name, "annotations": { "kflare.dev/login": login } },
        "spec": { "ingressClassName": "cloudflare-tunnel", "rules": rules },
    });
    format!("apply {ingress}\nadvance 30s\n")
}

fn admits(host: &str, people: &[usize]) -> String {
    let include = Value::from_iter(
        people.iter().map(|person| json!({ "email": { "email": format!("p{person}@example.com") } })),
    );
    format!("expect cf access-application {host} {}\n", json!({ "policies": [{ "include": include }] }))
}

#[test]
fn applications_that_do_not_fit_into_one_pass_are_all_written() {
    let hosts = operator::limits::PASS_OBJECTS_MAX / (2 * LOGIN_ADDRESSES_MAX) + 1;
    let all = ingress("large", hosts, "example.com", 0..LOGIN_ADDRESSES_MAX);
    let visit = |host| format!("expect visit https://large{host}.example.com/ 200 entry=login\n");
    run(&format!("{SETUP}{all}{}", String::from_iter((0..hosts).map(visit))));
}

#[test]
fn past_the_limit_a_new_login_stays_closed_and_an_old_one_only_loses_people() {
    // These hosts have no zone. They ask for room first, but the test does not have to store their applications.
    let hosts = ALL_LOGIN_ADDRESSES_MAX / LOGIN_ADDRESSES_MAX - 1;
    let script = [
        SETUP.to_owned(),
        ingress("old", 1, "example.com", [1, 2]),
        ingress("crowd", hosts, "elsewhere.example", 0..LOGIN_ADDRESSES_MAX),
        ingress("fits", 1, "example.com", 0..LOGIN_ADDRESSES_MAX - 2),
        "expect visit https://fits0.example.com/ 200 entry=login\n".to_owned(),
        ingress("new", 1, "example.com", [1, 2]),
        "expect visit https://new0.example.com/ 503\nexpect events ingress/new Warning/AccessNotReady=1\n"
            .to_owned(),
        ingress("old", 1, "example.com", [1, 3, 4, 5]),
        "expect visit https://old0.example.com/ 200 entry=login\n".to_owned(),
        "expect events ingress/old Warning/AnnotationNotEnforced=1\n".to_owned(),
        admits("old0.example.com", &[1]),
        "delete ingress/crowd\nadvance 30s\nexpect visit https://new0.example.com/ 200 entry=login\n"
            .to_owned(),
        admits("old0.example.com", &[1, 3, 4, 5]),
    ];
    run(&script.concat());
}
