//! Tests the fallback rule lists that kflare tries when Cloudflare rejects a tunnel configuration without naming a
//! rule.

use expect_test::{Expect, expect};
use routing::tunnel::handover::{RetainedRules, RoutedRules, routed_rules};
use routing::tunnel::rule::TunnelRule;
use routing::tunnel::rules::{assemble, assemble_without_suspects};
use routing::types::Notice;
use serde_json::Value;

use super::harness::{World, told};

const DOMAIN: &str = "cluster.local";
const BIG: &str = "{name: apps/big, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}";
const NEIGHBOUR: &str = "{name: apps/near, rules: [{host: a.example.com, paths: [Prefix /admin web-a:80, Prefix /shop web-a:80]}]}";

/// Checks the fallback lists after an edit of [`BIG`] and [`NEIGHBOUR`]. They must be the same after a restart, and
/// each must be produced again once it is live.
fn check(big: &str, neighbour: &str, expected: &Expect) {
    let exposed = |one: &str, other: &str| World::read(&format!("ingresses: [{one}, {other}]")).exposed();
    let json = |rules: &[TunnelRule]| rules.iter().map(TunnelRule::to_json).collect::<Vec<Value>>();
    let (stood, all) =
        (assemble(&exposed(BIG, NEIGHBOUR), &[], &RetainedRules::new(), DOMAIN), exposed(big, neighbour));
    let lists = |rules: &[TunnelRule], routed: &RoutedRules| {
        let why = Notice::NotWritten("refused".to_owned());
        assemble_without_suspects(&all, (&json(rules), routed), &RetainedRules::new(), DOMAIN, &why)
    };
    let tried = lists(&stood.rules, &routed_rules(&stood.rules));
    expected.assert_eq(&tried.iter().map(|list| told(&[], list)).collect::<Vec<_>>().join("or\n"));
    assert_eq!(lists(&stood.rules, &RoutedRules::new()), tried, "after a restart");
    for list in &tried {
        let again = lists(&list.rules, &routed_rules(&list.rules));
        assert!(
            again.iter().any(|again| json(&again.rules) == json(&list.rules)),
            "a second look writes again"
        );
    }
}

#[test]
fn who_wants_more_keeps_its_rules_and_none_that_a_neighbour_of_its_host_withdraws() {
    check(
        &BIG.replace("Prefix / web-a:80", "Prefix / web-b:80, Prefix /more web-a:80"),
        &NEIGHBOUR.replace("Prefix /admin web-a:80, ", ""),
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/shop(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/near)
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (kept for apps/big)
            *  -> http_status:404 (last)
            apps/big Warning CloudflareSyncFailed: refused
        "#]],
    );
}

#[test]
fn who_wants_another_backend_keeps_nobody_from_going() {
    check(
        &BIG.replace("web-a", "web-b"),
        &NEIGHBOUR.replace("rules:", "deleting: true, rules:"),
        &expect![[r#"
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (kept for apps/big)
            *  -> http_status:404 (last)
            apps/big Warning CloudflareSyncFailed: refused
        "#]],
    );
}

#[test]
fn who_wants_more_is_suspected_before_who_wants_another_backend() {
    check(
        &BIG.replace("Prefix / web-a:80", "Prefix / web-a:80, Prefix /more web-a:80"),
        &NEIGHBOUR.replace("/shop web-a", "/shop web-b"),
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/admin(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/near)
            a.example.com ^/shop(/|$) -> http://web-b.apps.svc.cluster.local:80 (apps/near)
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (kept for apps/big)
            *  -> http_status:404 (last)
            apps/big Warning CloudflareSyncFailed: refused
            or
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/admin(/|$) -> http://web-a.apps.svc.cluster.local:80 (kept for apps/near)
            a.example.com ^/shop(/|$) -> http://web-a.apps.svc.cluster.local:80 (kept for apps/near)
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (kept for apps/big)
            *  -> http_status:404 (last)
            apps/big Warning CloudflareSyncFailed: refused
            apps/near Warning CloudflareSyncFailed: refused
        "#]],
    );
}

#[test]
fn where_rules_only_go_there_is_no_shorter_list() {
    check(BIG, &NEIGHBOUR.replace("Prefix /admin web-a:80, ", ""), &expect![""]);
}

#[test]
fn a_rejected_default_backend_fails_alone() {
    let neighbour = NEIGHBOUR.replace("Prefix /admin web-a:80, ", "");
    let for_a_host = BIG.replace("rules: [", "default: 'web-b:80', rules: [{host: b.example.com}, ");
    check(
        &for_a_host,
        &neighbour,
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/shop(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/near)
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (kept for apps/big)
            *  -> http_status:404 (last)
            apps/big Warning CloudflareSyncFailed: refused
        "#]],
    );
    let hostless = format!("{BIG}, {{name: apps/last, default: 'web-b:80'}}");
    check(
        &hostless,
        &neighbour,
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/shop(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/near)
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/big)
            *  -> http_status:404 (last)
            apps/last Warning CloudflareSyncFailed: refused
        "#]],
    );
}
