//! Tests where requests are routed when the generated tunnel rules are evaluated by a model of cloudflared.

use kinds::cloudflared::Configuration;
use routing::tunnel::handover::RetainedRules;
use routing::tunnel::rule::TunnelRule;
use routing::tunnel::rules::assemble;
use serde_json::{Value, json};

use super::harness::World;

/// Routes URLs through an Ingress with these rules. Each must reach the named Service or return the given status.
#[track_caller]
fn leads(rules: &str, asked: &[(&str, &str)]) {
    let world = World::read(&format!("ingresses: [{{name: apps/web, rules: [{rules}]}}]"));
    let rules = assemble(&world.exposed(), &[], &RetainedRules::new(), "cluster.local").rules;
    let all: Vec<Value> = rules.iter().map(TunnelRule::to_json).collect();
    let config = json!({ "ingress": all });
    let read = Configuration::read(&config).unwrap();
    for (url, expected) in asked {
        let (host, path) = url.split_at(url.find('/').unwrap());
        let service = rules[read.rule_for(host, path.as_bytes())].service.as_str();
        let name = service.trim_start_matches("http://").trim_start_matches("http_status:");
        assert_eq!(name.split('.').next(), Some(*expected), "{url}");
    }
}

#[test]
fn a_prefix_with_a_final_slash_answers_without_it_and_an_exact_path_does_not() {
    leads(
        "{host: a.b, paths: [Prefix /foo/ web-a:80, Exact /bar/ web-b:80]}",
        &[
            ("a.b/foo", "web-a"),
            ("a.b/foo/", "web-a"),
            ("a.b/foo/x", "web-a"),
            ("a.b/food", "404"),
            ("a.b/FOO", "404"),
            ("a.b/bar/", "web-b"),
            ("a.b/bar", "404"),
        ],
    );
}

#[test]
fn a_dot_or_a_plus_in_a_path_is_that_character() {
    leads(
        "{host: a.b, paths: ['Prefix /files[v1 web-a:80', Prefix /v1.0 web-a:80, Prefix /a+b web-a:80]}",
        &[
            ("a.b/files[v1/x", "web-a"),
            ("a.b/v1.0/x", "web-a"),
            ("a.b/v1x0", "404"),
            ("a.b/a+b", "web-a"),
            ("a.b/aab", "404"),
        ],
    );
}

#[test]
fn a_slash_and_a_star_answer_every_path() {
    for kind in ["Prefix", "ImplementationSpecific"] {
        let rules = format!("{{host: a.b, paths: [{kind} /* web-a:80]}}");
        leads(&rules, &[("a.b/", "web-a"), ("a.b/x/y", "web-a"), ("a.b/*", "web-a")]);
    }
}

#[test]
fn below_an_exact_path_the_prefix_answers() {
    leads(
        "{host: a.b, paths: [Prefix / web-a:80, Exact /install.sh web-b:80]}",
        &[("a.b/install.sh", "web-b"), ("a.b/install.sh/x", "web-a"), ("a.b/", "web-a")],
    );
}

#[test]
fn of_two_wildcards_the_closer_one_answers() {
    leads(
        "{host: '*.example.com', paths: [Prefix / web-a:80]}, {host: '*.internal.example.com', paths: [Prefix / web-b:80]},
         {host: app.example.com, paths: [Prefix / web-c:80]}",
        &[
            ("app.example.com/", "web-c"),
            ("x.internal.example.com/", "web-b"),
            ("y.example.com/", "web-a"),
        ],
    );
}

#[test]
fn a_path_that_a_precise_host_does_not_have_is_not_found() {
    leads(
        "{host: app.example.com, paths: [Prefix /api web-a:80]}, {host: '*.example.com', paths: [Prefix / web-b:80]}",
        &[
            ("app.example.com/api", "web-a"),
            ("app.example.com/other", "404"),
            ("x.example.com/other", "web-b"),
        ],
    );
}

#[test]
fn a_wildcard_answers_at_every_depth() {
    leads(
        "{host: '*.example.com', paths: [Prefix / web-a:80]}",
        &[("a.example.com/", "web-a"), ("a.b.example.com/", "web-a"), ("example.com/", "404")],
    );
}
