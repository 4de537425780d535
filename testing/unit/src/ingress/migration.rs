//! Tests the explanations for live rules that an earlier controller wrote differently for the same manifests.

use expect_test::{Expect, expect};
use routing::tunnel::handover::RetainedRules;
use routing::tunnel::migration::routing_changes;
use routing::tunnel::rule::TunnelRule;
use routing::tunnel::rules::assemble;
use serde_json::Value;

use super::harness::World;

/// Compares the explanations with `expected`, and checks that there are none once the rules are applied.
fn check(yaml: &str, expected: &Expect) {
    let world = World::read(yaml);
    let all = world.exposed();
    let wanted = assemble(&all, &world.live, &RetainedRules::new(), "cluster.local").rules;
    let changes = routing_changes(&all, &world.live, &wanted, &Default::default());
    let lines: Vec<String> = changes.iter().map(|(key, change)| format!("{key}: {change}\n")).collect();
    expected.assert_eq(&lines.concat());
    let applied: Vec<Value> = wanted.iter().map(TunnelRule::to_json).collect();
    assert_eq!(routing_changes(&all, &applied, &wanted, &Default::default()), []);
}

#[test]
fn a_path_that_matches_other_requests_than_before_is_explained() {
    check(
        "live:
- {hostname: a.example.com, path: /api, service: 'http://web-a.apps.svc.cluster.local:80'}
- {hostname: a.example.com, path: /app/, service: 'http://web-a.apps.svc.cluster.local:80'}
- {hostname: a.example.com, path: '^/files/\\*(/|$)', service: 'http://web-a.apps.svc.cluster.local:80'}
- {hostname: a.example.com, path: /*, service: 'http://web-a.apps.svc.cluster.local:80'}
- {hostname: b.example.com, path: '^/api(/|$)', service: 'http://web-a.apps.svc.cluster.local:80'}
- {service: 'http_status:404'}
ingresses:
- {name: apps/a, rules: [{host: a.example.com, paths: [ImplementationSpecific /api web-a:80, Prefix /app/ web-a:80,
    Prefix /files/* web-a:80, Prefix /* web-a:80]}]}
- {name: apps/b, annotations: {nginx/use-regex: 'true'}, rules: [{host: b.example.com, paths: [Prefix /api web-a:80]}]}",
        &expect![[r#"
            apps/a: path "/api" of host "a.example.com" now matches only at the start of the request path; to match anywhere as before, set annotation kflare.dev/path-match to "anywhere"
            apps/a: path "/app/" of host "a.example.com" now matches only as its pathType says; to match anywhere as before, use pathType ImplementationSpecific and set annotation kflare.dev/path-match to "anywhere"
        "#]],
    );
}

#[test]
fn a_last_rule_that_loses_the_hosts_of_other_namespaces_is_explained() {
    check(
        "services: {team/web: [80], shop/web: [80]}
live:
- {hostname: a.example.com, path: '^/a(/|$)', service: 'http://web.team.svc.cluster.local:80'}
- {service: 'http://web-a.apps.svc.cluster.local:80'}
ingresses:
- {name: apps/last, default: 'web-a:80'}
- {name: team/a, rules: [{host: a.example.com, paths: [Prefix /a web:80]}, {host: new.example.com, paths: [Prefix /a web:80]}]}",
        &expect![[r#"
            apps/last: the default backend no longer gets the unmatched paths of other namespaces' hosts (a.example.com), which now return 404; to serve them, add spec.defaultBackend to their Ingresses
        "#]],
    );
}
