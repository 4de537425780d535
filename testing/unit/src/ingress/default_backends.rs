//! Tests which requests a default backend receives, and that none receives requests for another namespace's host.

use expect_test::expect;
use routing::source::ingress::SOURCE;
use routing::tunnel::handover::RetainedRules;
use routing::tunnel::rules::assemble;

use super::harness::{World, check, key, told};

#[test]
fn each_host_gets_its_own_default_backend_or_404() {
    check(
        "services: {team/web: [80], shop/web: [80]}
ingresses:
- {name: apps/a, default: 'web-b:80', rules: [{host: a.example.com, paths: [Prefix /a web-a:80]}]}
- {name: team/b, age: 1, default: 'web:80', rules: [{host: b.example.com, paths: [Prefix /b web:80]}]}
- {name: shop/c, age: 2, rules: [{host: c.example.com, paths: [Prefix /c web:80]}]}",
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/a(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/a)
            a.example.com  -> http://web-b.apps.svc.cluster.local:80 (apps/a)
            b.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            b.example.com ^/b(/|$) -> http://web.team.svc.cluster.local:80 (team/b)
            b.example.com  -> http://web.team.svc.cluster.local:80 (team/b)
            c.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            c.example.com ^/c(/|$) -> http://web.shop.svc.cluster.local:80 (shop/c)
            *  -> http_status:404 (last)
        "#]],
    );
}

#[test]
fn of_several_default_backends_for_one_host_the_oldest_wins() {
    check(
        "ingresses:
- {name: apps/young, age: 2, default: 'web-b:80', rules: [{host: a.example.com}, {host: b.example.com}]}
- {name: apps/old, age: 1, default: 'web-a:80', rules: [{host: a.example.com}]}
- {name: apps/same, age: 3, default: 'web-a:80', rules: [{host: a.example.com}]}",
        &expect![[r#"
            a.example.com  -> http://web-a.apps.svc.cluster.local:80 (apps/old)
            b.example.com  -> http://web-b.apps.svc.cluster.local:80 (apps/young)
            *  -> http_status:404 (last)
            apps/young Warning DefaultBackendConflict: the default backend is ignored for host "a.example.com" because the older Ingress apps/old already has one
        "#]],
    );
}

#[test]
fn a_path_that_matches_everything_beats_an_older_default_backend() {
    check(
        "ingresses:
- {name: apps/old, default: 'web-a:80', rules: [{host: a.example.com}, {host: b.example.com, paths: [Prefix / web-c:80]}]}
- {name: apps/young, age: 1, rules: [{host: a.example.com, paths: [ImplementationSpecific - web-b:80]}]}",
        &expect![[r#"
            a.example.com  -> http://web-b.apps.svc.cluster.local:80 (apps/young)
            b.example.com / -> http://web-c.apps.svc.cluster.local:80 (apps/old)
            *  -> http_status:404 (last)
        "#]],
    );
}

#[test]
fn the_last_rule_serves_no_host_that_only_other_namespaces_name() {
    check(
        "services: {team/web: [80], shop/web: [80]}
ingresses:
- {name: apps/last, default: 'web-a:80'}
- {name: apps/own, rules: [{host: own.example.com, paths: [Prefix /a web-b:80]}]}
- {name: team/web, rules: [{host: a.example.com, paths: [Prefix /a web:80]}, {host: bare.example.com},
    {host: refused.example.com, paths: ['ImplementationSpecific /( web:80']}, {host: '*.example.org', paths: [Prefix /a web:80]}]}",
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/a(/|$) -> http://web.team.svc.cluster.local:80 (team/web)
            a.example.com  -> http_status:404 (guard)
            bare.example.com  -> http_status:404 (guard)
            own.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            own.example.com ^/a(/|$) -> http://web-b.apps.svc.cluster.local:80 (apps/own)
            refused.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            refused.example.com ^/.+ -> http_status:503 (team/web)
            refused.example.com  -> http_status:404 (guard)
            *.example.org ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            *.example.org ^/a(/|$) -> http://web.team.svc.cluster.local:80 (team/web)
            *.example.org  -> http_status:404 (guard)
            *  -> http://web-a.apps.svc.cluster.local:80 (apps/last)
            team/web Warning RuleSkipped: the rule for host "bare.example.com" has no paths and is skipped; add http.paths or spec.defaultBackend
            team/web Warning PathRefused: path "/(" of host "refused.example.com" is skipped: it is not a valid regular expression for cloudflared: a `(` is not closed; add the `)`, or write `\(`; until it is corrected, requests below "/" return 503 unless a longer path matches
        "#]],
    );
}

#[test]
fn the_default_backend_of_a_wildcard_serves_no_host_below_it_that_is_named() {
    check(
        "services: {team/web: [80], shop/web: [80]}
ingresses:
- {name: apps/wild, default: 'web-a:80', rules: [{host: '*.example.com'}]}
- {name: team/web, rules: [{host: a.b.example.com, paths: [Prefix /a web:80]},
    {host: refused.example.com, paths: ['ImplementationSpecific /( web:80']}]}",
        &expect![[r#"
            a.b.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.b.example.com ^/a(/|$) -> http://web.team.svc.cluster.local:80 (team/web)
            a.b.example.com  -> http_status:404 (guard)
            refused.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            refused.example.com ^/.+ -> http_status:503 (team/web)
            refused.example.com  -> http_status:404 (guard)
            *.example.com  -> http://web-a.apps.svc.cluster.local:80 (apps/wild)
            *  -> http_status:404 (last)
            team/web Warning PathRefused: path "/(" of host "refused.example.com" is skipped: it is not a valid regular expression for cloudflared: a `(` is not closed; add the `)`, or write `\(`; until it is corrected, requests below "/" return 503 unless a longer path matches
        "#]],
    );
}

#[test]
fn a_paused_ingress_keeps_its_default_backend_and_is_guarded_from_a_new_one() {
    check(
        "services: {team/web: [80], shop/web: [80]}
live:
- {hostname: a.example.com, service: 'http://web-a.apps.svc.cluster.local:80'}
- {hostname: b.example.com, path: '^/b(/|$)', service: 'http://web-b.apps.svc.cluster.local:80'}
- {service: 'http_status:404'}
ingresses:
- {name: apps/a, annotations: {own/paused: 'true'}, default: 'web-c:80', rules: [{host: a.example.com}]}
- {name: apps/b, annotations: {own/paused: 'true'}, rules: [{host: b.example.com, paths: [Prefix /b web-b:80]}]}
- {name: team/last, age: 1, default: 'web:80'}",
        &expect![[r#"
            a.example.com  -> http://web-a.apps.svc.cluster.local:80 (kept for apps/a)
            b.example.com ^/b(/|$) -> http://web-b.apps.svc.cluster.local:80 (kept for apps/b)
            b.example.com  -> http_status:404 (guard)
            *  -> http://web.team.svc.cluster.local:80 (team/last)
        "#]],
    );
}

#[test]
fn a_paused_tunnel_wide_default_backend_of_an_earlier_version_loses_other_namespaces_hosts() {
    check(
        "services: {team/web: [80], shop/web: [80]}
live:
- {hostname: a.example.com, path: '^/a(/|$)', service: 'http://web-b.apps.svc.cluster.local:80'}
- {hostname: b.example.com, path: '^/b(/|$)', service: 'http://web.team.svc.cluster.local:80'}
- {hostname: b.example.com, service: 'http://web-a.apps.svc.cluster.local:80'}
- {service: 'http://web-a.apps.svc.cluster.local:80'}
ingresses:
- {name: apps/a, annotations: {own/paused: 'true'}, default: 'web-a:80', rules: [{host: a.example.com, paths: [Prefix /a web-b:80]}]}
- {name: team/b, rules: [{host: b.example.com, paths: [Prefix /b web:80]}]}",
        &expect![[r#"
            a.example.com ^/a(/|$) -> http://web-b.apps.svc.cluster.local:80 (kept for apps/a)
            b.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            b.example.com ^/b(/|$) -> http://web.team.svc.cluster.local:80 (team/b)
            b.example.com  -> http_status:404 (guard)
            *  -> http://web-a.apps.svc.cluster.local:80 (apps/a)
        "#]],
    );
}

#[test]
fn a_paused_last_rule_stays_beside_an_older_default_backend_for_a_host() {
    check(
        "live: [{service: 'http://web-a.apps.svc.cluster.local:80'}]
ingresses:
- {name: apps/old, default: 'web-b:80', rules: [{host: a.example.com}]}
- {name: apps/last, age: 1, annotations: {own/paused: 'true'}, default: 'web-a:80'}",
        &expect![[r#"
            a.example.com  -> http://web-b.apps.svc.cluster.local:80 (apps/old)
            *  -> http://web-a.apps.svc.cluster.local:80 (apps/last)
        "#]],
    );
}

#[test]
fn an_ingress_that_is_left_without_hosts_gets_neither_the_last_rule_nor_an_address() {
    let mut all = World::read(
        "ingresses:
- {name: apps/denied, default: 'web-a:80', rules: [{host: denied.example.com, paths: [Prefix /a web-a:80]}]}
- {name: apps/half, default: 'web-b:80', rules: [{host: denied.example.com}, {host: a.example.com}]}
- {name: apps/invalid, default: 'web-c:80', rules: [{host: 192.0.2.1}]}
- {name: apps/skipped, rules: [{host: b.example.com}]}",
    )
    .exposed();
    all.iter_mut()
        .for_each(|one| std::sync::Arc::make_mut(one).without_hosts(|host| host == "denied.example.com"));
    let assembled = assemble(&all, &[], &RetainedRules::new(), "cluster.local");
    expect![[r#"
        a.example.com  -> http://web-b.apps.svc.cluster.local:80 (apps/half)
        *  -> http_status:404 (last)
    "#]]
    .assert_eq(&told(&[], &assembled));
    assert_eq!(
        assembled.outdone(),
        ["apps/denied", "apps/invalid", "apps/skipped"].map(key).map(|key| SOURCE.key(key)).into()
    );
}
