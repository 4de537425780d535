//! Tests which DNS records are deleted, and with which proof of ownership, when a host is released, retained or held.

use expect_test::expect;

use super::dns::{GOING, OWNED, WEB};
use super::harness::expose;
use super::zone::check_dns;

#[test]
fn what_is_ours_goes_when_its_ingress_goes_whatever_became_of_its_service() {
    check_dns(
        GOING,
        OWNED,
        &expect![[r#"
            app.example.com released
              delete r0 CNAME app.example.com (owned through TXT record r1, points at <edge>)
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
    // The same where its only host of a zone moves to another zone.
    check_dns(
        &WEB.replace("app.example.com", "app.example.org"),
        &format!("zones: [example.com, example.org]\n{OWNED}"),
        &expect![[r#"
            app.example.com released, no Ingress or HTTPRoute lists it
              delete r0 CNAME app.example.com (owned through TXT record r1, points at <edge>)
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
            app.example.org served
              create {"content":"<edge>.cfargotunnel.com","name":"app.example.org","proxied":true,"ttl":1,"type":"CNAME"}
              create {"content":"{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}","name":"_ctic_managed.app.example.org","proxied":false,"ttl":1,"type":"TXT"}
        "#]],
    );
}

#[test]
fn a_host_that_was_edited_away_goes_and_the_new_one_comes() {
    let records = OWNED.replace("app.example.com", "old.example.com");
    check_dns(
        WEB,
        &records,
        &expect![[r#"
            app.example.com served
              create {"content":"<edge>.cfargotunnel.com","name":"app.example.com","proxied":true,"ttl":1,"type":"CNAME"}
              create {"content":"{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}","name":"_ctic_managed.app.example.com","proxied":false,"ttl":1,"type":"TXT"}
            old.example.com released, no Ingress or HTTPRoute lists it
              delete r0 CNAME old.example.com (owned through TXT record r1, points at <edge>)
              delete r1 TXT _ctic_managed.old.example.com (names a managed tunnel)
        "#]],
    );
}

#[test]
fn what_was_repointed_loses_only_its_mark() {
    check_dns(
        GOING,
        &OWNED.replacen("@edge", "lb.example.org", 1),
        &expect![[r#"
            app.example.com released
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
    check_dns(
        GOING,
        &OWNED.replacen("@edge", "@foreign", 1),
        &expect![[r#"
            app.example.com released
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
}

#[test]
fn a_cname_to_a_deleted_tunnel_is_ours_by_its_mark_alone() {
    check_dns(
        GOING,
        &OWNED.replacen("@edge", "@gone", 1),
        &expect![[r#"
            app.example.com released
              delete r0 CNAME app.example.com (owned through TXT record r1, points at deleted tunnel <gone>)
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
    check_dns(
        GOING,
        "records: [{type: CNAME, name: app.example.com, content: '@gone'}]",
        &expect![[r#"
            app.example.com released
        "#]],
    );
    check_dns(
        WEB,
        &OWNED.replacen("@edge", "@gone", 1),
        &expect![[r#"
            app.example.com served
              update r0 CNAME app.example.com {"content":"<edge>.cfargotunnel.com"} (owned through TXT record r1)
        "#]],
    );
}

#[test]
fn a_mark_without_a_cname_goes_when_nobody_names_its_host() {
    check_dns(
        "{}",
        "records: [{type: TXT, name: _ctic_managed.app.example.com, content: '@edge'},
      {type: TXT, name: _ctic_managed.their.example.com, content: '@foreign'}]",
        &expect![[r#"
            app.example.com released, no Ingress or HTTPRoute lists it
              delete r0 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
}

#[test]
fn dns_that_is_left_to_others_loses_the_mark_and_a_cname_that_leads_to_us() {
    let disabled = "ingresses: [{name: apps/web, annotations: {disable-dns-management: 'true'},
      rules: [{host: app.example.com, paths: [Prefix / web-a:80]}, {host: far.example.org, paths: [Prefix / web-a:80]}]}]";
    check_dns(
        disabled,
        OWNED,
        &expect![[r#"
            app.example.com released
              delete r0 CNAME app.example.com (owned through TXT record r1, points at <edge>)
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
    check_dns(
        disabled,
        &OWNED.replacen("@edge", "lb.example.org", 1),
        &expect![[r#"
            app.example.com released
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
    check_dns(
        disabled,
        "records: [{type: CNAME, name: app.example.com, content: lb.example.org}]",
        &expect![[r#"
            app.example.com released
        "#]],
    );
    check_dns(
        &disabled.replace("name: apps/web,", "name: apps/web, deleting: true,"),
        "records: [{type: CNAME, name: app.example.com, content: lb.example.org}]",
        &expect![[r#"
            app.example.com released
        "#]],
    );
}

#[test]
fn one_ingress_that_manages_a_host_is_enough() {
    let both = "ingresses:
- {name: apps/off, annotations: {disable-dns-management: 'true'}, rules: [{host: app.example.com, paths: [Prefix /x web-a:80]}]}
- {name: apps/on, age: 1, rules: [{host: app.example.com, paths: [Prefix / web-a:80]}]}
- {name: apps/going, deleting: true, rules: [{host: app.example.com, paths: [Prefix /y web-a:80]}]}";
    check_dns(
        both,
        OWNED,
        &expect![[r#"
        app.example.com served
    "#]],
    );
}

#[test]
fn retained_cnames_stay_and_their_marks_go() {
    let retained = "ingresses: [{name: apps/web, deleting: true, annotations: {own/deletion-policy: retain, connect-timeout: bad},
      rules: [{host: app.example.com, paths: [Prefix / web-a:80]}]}]";
    check_dns(
        retained,
        OWNED,
        &expect![[r#"
            app.example.com released
              delete r1 TXT _ctic_managed.app.example.com (names a managed tunnel)
        "#]],
    );
    check_dns(
        &retained.replace("retain", "keep"),
        OWNED,
        &expect![[r#"
            app.example.com unchanged
        "#]],
    );
}

#[test]
fn held_ingresses_keep_their_records_as_they_stand() {
    for annotation in ["own/paused: 'true'", "connect-timeout: bad"] {
        let held = format!(
            "live: [{{hostname: old.example.com, service: 'http://web.apps.svc.cluster.local:80'}}, {{service: 'http_status:404'}}]
ingresses: [{{name: apps/web, annotations: {{{annotation}}}, rules: [{{host: app.example.com, paths: [Prefix / web-a:80]}}]}}]"
        );
        let records = format!(
            "{}
- {{type: CNAME, name: old.example.com, content: '@edge', off: true}}
- {{type: TXT, name: _ctic_managed.old.example.com, content: '@edge'}}",
            OWNED.replacen("@edge", "lb.example.org", 1)
        );
        check_dns(
            &held,
            &records,
            &expect![[r#"
                app.example.com unchanged
                old.example.com unchanged
            "#]],
        );
    }
}

#[test]
fn a_service_that_cannot_be_read_lets_no_record_go() {
    let unknown = "services: {apps/slow: unknown}
ingresses: [{name: apps/web, rules: [{host: app.example.com, paths: [Prefix / slow:80]}]}]";
    check_dns(
        unknown,
        OWNED,
        &expect![[r#"
            app.example.com unchanged
        "#]],
    );
}

#[test]
fn while_an_ingress_cannot_be_read_nothing_of_anyone_goes() {
    use model::dns::HostOutcome;
    use routing::types::{ExposureContext, Services};

    use super::property::plan;
    use super::zone::apply;

    let services = Services::new();
    let around = ExposureContext {
        may_reach: &|_, _| routing::types::Permission::NotNeeded,
        services: &services,
        cluster_domain: "cluster.local",
        connector: None,
        compiles: &|_| Ok(()),
    };
    let world = super::harness::World::read(WEB);
    let standing = apply(&[], &plan(&world.exposed(), &[]));
    let unreadable =
        serde_json::json!({"metadata": {"namespace": "apps", "name": "other"}, "spec": {"rules": 1}});
    let plans = plan(&[expose(&unreadable, &around)], &standing);
    assert_eq!(plans.len(), 1);
    assert_eq!((&plans[0].outcome, plans[0].writes.len()), (&HostOutcome::Waiting, 0));
    assert_eq!(plan(&[], &standing)[0].writes.len(), 2, "it goes once everything is read");
}
