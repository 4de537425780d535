//! Tests plans of Ingresses: tunnel rules, DNS records, URL matching and skipped paths, and that the operator then
//! applies what was planned.

use expect_test::{Expect, expect};
use sandbox::fault::{Fault, Target};

use super::output::code;
use super::*;

const CLASS: &str = include_str!("../../../../../../scenarios/ingress/class.yaml");

/// Two Services; `app` with two paths, of which one names a Service that is missing.
pub(super) const SHOP: &str = "\
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: 10.0.0.10, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {clusterIP: 10.0.0.11, ports: [{name: http, port: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: app}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: app.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}
          - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 8080}}}}
";

pub(super) fn options() -> Options {
    let template = Some(kinds::names::ingress::COMMENT_TEMPLATE.to_owned());
    Options { empty: true, ingress: template, ..Options::default() }
}

pub(super) fn furnish(world: &World) -> String {
    let zone = world.cloudflare.add_zone(harness::world::ACCOUNT_ID, "example.com", Default::default());
    world.cloudflare.activate_zone(&zone);
    apply(world, CLASS);
    zone
}

#[track_caller]
pub(super) fn shows(findings: &Findings, expected: &Expect) {
    expected.assert_eq(&text::render(findings, Style::default()));
}

#[test]
fn the_verbose_plan_has_the_tables_and_fits_them_into_the_terminal() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        run(world).await;
        let findings = ask(world, Ask::apply(&SHOP.replace("app.example", "shop.example"))).await.unwrap();
        let style = Style { colour: false, verbose: true, columns: Some(140) };
        let tables = &text::Document::of(&findings, style, None).sections[&Section::Details];
        expect![[r#"
            Rules of tunnel edge, in match order
                 #  HOST              PATH                                                         INGRESS       SERVICE
              +  1  shop.example.com  ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$)  (path guard)  http_status:400
              +  2  shop.example.com  ^/api(/|$)                                                   default/app   http://api.default.svc.cluster.local:8…
              +  3  shop.example.com  /                                                            default/app   http://web.default.svc.cluster.local:80
                 4  *                                                                              (catch-all)   http_status:404
              -     app.example.com   ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$)                http_status:400
              -     app.example.com   ^/api(/|$)                                                                 http://api.default.svc.cluster.local:8…
              -     app.example.com   /                                                                          http://web.default.svc.cluster.local:80

            DNS records
                 NAME                            TYPE   ZONE         DETAILS
              -  app.example.com                 CNAME  example.com  will be deleted (owned through TXT record 460e144feb894b153ea4f5a10f520ae5, points…
              -  _ctic_managed.app.example.com   TXT    example.com  will be deleted (names a managed tunnel)
              +  shop.example.com                CNAME  example.com  -> adf21c03-41a4-4fca-8200-c2668f4b0412.cfargotunnel.com
              +  _ctic_managed.shop.example.com  TXT    example.com  -> {"controller":"strrl.dev/cloudflare-tunnel-ingress-controller","tunnel":"edge"}

            Request routing
              URL                           TUNNEL  RULE  BACKEND
              https://shop.example.com/     edge    3     Service default/web:80
              https://shop.example.com/api  edge    2     Service default/api:8080"#]].assert_eq(tables.split("\n\n    P").next().unwrap());
    });
}

#[test]
fn without_an_account_the_rules_are_shown_and_nothing_is_compared() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let ask_for = Ask { no_cluster: true, ..Ask::apply(SHOP) };
        let findings = ask(world, ask_for).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ? app.example.com is not compared with Cloudflare
                    Goes to  Service default/web:80, through the default tunnel
                    Path     /api goes to Service default/api:8080

                Note: IngressClass cloudflare-tunnel is not among the manifests; assuming that kflare serves it.

                Plan: 1 host is not compared. 0 writes to Cloudflare. Ingresses are not compared without
                      --cloudflare-tunnel-name. Deletions are unknown without a cluster.
            "#]],
        );
        assert_eq!(code(&findings), CHANGES);
    });
}

#[test]
fn whoever_may_not_list_ingresses_is_not_told_that_there_is_nothing_to_do() {
    in_world(options(), async |world| {
        furnish(world);
        let lists = Target { path: Some("ingresses".to_owned()), ..Target::default() };
        world.kubernetes.faults().arm(Fault::Forbidden, lists, 0, u32::MAX);
        let findings = ask(world, Ask::apply(SHOP)).await.unwrap();
        let text = text::render(&findings, Style::default());
        assert!(text.contains("Ingresses could not be read.") && !text.contains("No changes"), "{text}");
        assert_eq!(code(&findings), BLOCKED);
    });
}

#[test]
fn an_unreadable_zone_without_hosts_does_not_block_a_plan_of_everything() {
    in_world(options(), async |world| {
        furnish(world);
        let other = world.cloudflare.add_zone(harness::world::ACCOUNT_ID, "example.org", Default::default());
        let records = Target { path: Some(format!("{other}/dns_records")), ..Target::default() };
        world.cloudflare.faults().arm(Fault::Forbidden, records, 0, u32::MAX);
        let findings = ask(world, Ask { all: true, ..Ask::apply(SHOP) }).await.unwrap();
        assert_eq!(code(&findings), CHANGES, "{}", text::render(&findings, Style::default()));
    });
}

#[test]
fn a_new_ingress_and_then_what_a_run_makes_of_it() {
    in_world(options(), async |world| {
        furnish(world);
        let findings = ask(world, Ask::apply(SHOP)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ! app.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/web:80, through the new tunnel edge
                    Path     /api goes to Service default/api:8080
                    DNS      a new CNAME in example.com

                Plan: 1 new public host. 3 writes to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), CHANGES);
        let dry_run_config = findings.served.unwrap().routes.tunnels[0].rules.clone();
        apply(world, SHOP);
        run(world).await;
        let again = ask(world, Ask::apply(SHOP)).await.unwrap();
        shows(
            &again,
            &expect![[r#"
                No changes.
            "#]],
        );
        assert_eq!((code(&again), again.acts.len()), (0, 0));
        assert_eq!(again.served.unwrap().routes.tunnels[0].rules, dry_run_config);
    });
}

#[test]
fn an_edit_moves_rules_and_records_of_hosts() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        run(world).await;
        let edited = SHOP.replace("app.example.com", "shop.example.com").replace("path: /api", "path: /v2");
        let findings = ask(world, Ask::apply(&edited)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ! shop.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/web:80, through the tunnel edge
                    Path     /v2 goes to Service default/api:8080
                    DNS      a new CNAME in example.com
                ~ app.example.com loses its route
                    Went to  Service default/web:80, through the tunnel edge
                    Path     /api went to Service default/api:8080
                    DNS      its CNAME record in example.com is deleted

                Plan: 1 new public host, 1 host changes. 2 writes to Cloudflare.
            "#]],
        );
        apply(world, &edited);
        run(world).await;
        assert_eq!(ask(world, Ask::apply(&edited)).await.unwrap().acts, []);
    });
}

#[test]
fn a_namespace_takes_the_rules_and_records_of_its_ingresses_along() {
    in_world(options(), async |world| {
        furnish(world);
        let namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: team}\n";
        let shop = SHOP.replace("metadata: {", "metadata: {namespace: team, ");
        let both = format!("{namespace}{shop}");
        apply(world, &both);
        run(world).await;
        let by_name = ask(world, Ask::delete(&shop)).await.unwrap().acts;
        assert!(!by_name.is_empty());
        for manifests in [namespace, &both] {
            let findings = ask(world, Ask::delete(manifests)).await.unwrap();
            assert_eq!(findings.acts, by_name);
            assert!(!text::render(&findings, Style::default()).contains("is not in the cluster"));
        }
    });
}

#[test]
fn a_deletion_takes_rules_and_records_along() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        run(world).await;
        let findings = ask(world, Ask::delete(SHOP)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ~ app.example.com loses its route
                    Went to  Service default/web:80, through the tunnel edge
                    Path     /api went to Service default/api:8080
                    DNS      its CNAME record in example.com is deleted

                Plan: 1 host changes. 2 writes to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), CHANGES);
    });
}

#[test]
fn what_is_left_out_is_told_path_by_path() {
    in_world(options(), async |world| {
        let zone = furnish(world);
        let foreign =
            serde_json::json!({"type": "A", "name": "app.example.com", "content": "192.0.2.1", "ttl": 1});
        world.cloudflare.put_record(&zone, foreign).unwrap();
        let broken = SHOP.replace("metadata: {name: api}", "metadata: {name: other}").replace(
            "          - {path: /api",
            "          - {path: \"/(\", pathType: ImplementationSpecific, backend: {service: {name: web, port: {number: 80}}}}\n          - {path: /api",
        );
        let findings = ask(world, Ask::apply(&broken)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ! Ingress default/app has an error (a.yaml:12)
                    PathRefused: path "/(" of host "app.example.com" is skipped: it is not a valid regular
                      expression for cloudflared: a `(` is not closed; add the `)`, or write `\(`; until it is
                      corrected, requests below "/" return 503 unless a longer path matches
                    BackendUnavailable: path "/api" of host "app.example.com" returns 503: Service default/api does
                      not exist
                    DNSRecordConflict: cannot create the DNS record for host "app.example.com": it has a record of
                      type A that kflare did not create; use another host, or, if the record is no longer needed,
                      set annotation kflare.dev/adoption-policy to "adopt", which replaces it for good

                ~ app.example.com gets a route
                    Admits   at /: anybody, without a login
                    Admits   at /(: the plan cannot tell whom
                    Goes to  Service default/web:80, through the new tunnel edge
                    Path     /.+ (regex) goes to a fixed answer with status 503
                    Path     /api goes to a fixed answer with status 503
                    DNS      not written, because of a conflicting record

                Plan: 1 route has an error, 1 host changes. 2 writes to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), BLOCKED);
        let facts = json::render(&findings);
        assert_eq!(facts["summary"]["held"], 1);
        assert_eq!(facts["ingresses"]["hosts"][0]["outcome"], "conflict");
        assert_eq!(facts["ingresses"]["urls"][0]["unknown"], "the host has a conflicting DNS record");
    });
}

#[test]
fn a_bad_annotation_keeps_what_stands() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        run(world).await;
        let annotation = "metadata: {name: app, annotations: {cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify: yes please}}";
        let bad = SHOP.replace("metadata: {name: app}", annotation).replace("path: /api", "path: /v2");
        let findings = ask(world, Ask::apply(&bad)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ! Ingress default/app has an error (a.yaml:12)
                    TransformFailed: invalid value "yes please" for annotation
                      cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify, available values: "on" or
                      "off"; the existing tunnel rules are kept

                Plan: 1 route has an error. 0 writes to Cloudflare.
            "#]],
        );
        assert_eq!(code(&findings), BLOCKED);
    });
}

#[test]
fn an_ingress_of_another_class_is_passed_over() {
    in_world(options(), async |world| {
        furnish(world);
        let other = SHOP.replace("ingressClassName: cloudflare-tunnel", "ingressClassName: nginx");
        let findings = ask(world, Ask::apply(&other)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                Note: kflare does not publish Ingress default/app, because IngressClass nginx was not found; if it
                      is for kflare, add its manifest.

                No changes.
            "#]],
        );
        assert_eq!(code(&findings), 0);
    });
}

#[test]
fn a_url_is_looked_up_without_any_manifest() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        run(world).await;
        let urls = ["https://app.example.com/api/x", "https://app.example.com/apis"];
        let findings = ask(world, Ask { urls: &urls, ..Ask::apply("") }).await.unwrap();
        let facts = json::render(&findings);
        let urls = facts["ingresses"]["urls"].as_array().unwrap();
        assert_eq!(urls[0]["service"], "http://api.default.svc.cluster.local:8080");
        assert_eq!(urls[1]["service"], "http://web.default.svc.cluster.local:80");
        assert_eq!(urls[1]["rule"], 3);
    });
}

#[test]
fn a_record_that_leads_to_a_deleted_tunnel_of_another_name_is_no_conflict() {
    in_world(options(), async |world| {
        let zone = furnish(world);
        apply(world, SHOP);
        run(world).await;
        let other = serde_json::json!({ "name": "other", "config_src": "cloudflare" });
        let other = world.cloudflare.put_tunnel(harness::world::ACCOUNT_ID, &other).unwrap();
        assert!(world.cloudflare.remove_tunnel(&other));
        let records = world.cloudflare.records_anywhere();
        let (_, cname) = records.iter().find(|(_, record)| record["type"] == "CNAME").unwrap();
        let moved = serde_json::json!({ "content": format!("{other}.cfargotunnel.com") });
        assert!(world.cloudflare.edit_record(&zone, cname["id"].as_str().unwrap(), moved));
        let findings = ask(world, Ask::apply(SHOP)).await.unwrap();
        assert_eq!((code(&findings), findings.acts.len()), (CHANGES, 1));
        run(world).await;
        assert_eq!(ask(world, Ask::apply(SHOP)).await.unwrap().acts, []);
    });
}

#[test]
fn a_url_whose_host_gets_no_record_is_not_said_to_reach_a_service() {
    in_world(options(), async |world| {
        let zone = furnish(world);
        let foreign = serde_json::json!({"type": "A", "name": "app.example.com", "content": "192.0.2.1"});
        world.cloudflare.put_record(&zone, foreign).unwrap();
        for (host, why) in [
            ("app.example.com", "the host has a conflicting DNS record"),
            ("app.example.org", "the host is in no zone that the token can access"),
        ] {
            let findings = ask(world, Ask::apply(&SHOP.replace("app.example.com", host))).await.unwrap();
            assert_eq!(json::render(&findings)["ingresses"]["urls"][0]["unknown"], why);
        }
    });
}

#[test]
fn ingresses_are_planned_in_a_cluster_without_our_kinds() {
    in_world(options(), async |world| {
        furnish(world);
        let planned = text::render(&ask(world, Ask::apply(SHOP)).await.unwrap(), Style::default());
        for kind in kinds::KINDS {
            let name = format!("{}.{}", kind.plural, kinds::names::GROUP);
            world.kubernetes.delete("CustomResourceDefinition", None, &name).unwrap();
        }
        assert_eq!(text::render(&ask(world, Ask::apply(SHOP)).await.unwrap(), Style::default()), planned);
        let tunnel = include_str!("../../../../../../scenarios/tunnel/tunnel.yaml");
        let refused = ask(world, Ask::apply(&format!("{SHOP}---\n{tunnel}"))).await.err().unwrap();
        assert!(matches!(refused.downcast_ref(), Some(cluster::ClusterError::MissingCrds(_))), "{refused}");
    });
}

#[test]
fn a_change_of_order_or_of_routing_without_an_edit_is_shown() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        run(world).await;
        let tunnel = world.cloudflare.tunnels()[0]["id"].as_str().unwrap().to_owned();
        let config = world.cloudflare.tunnel_configuration(&tunnel).unwrap()["config"].take();
        let (mut swapped, mut verbatim) = (config.clone(), config);
        swapped["ingress"].as_array_mut().unwrap().swap(0, 1);
        verbatim["ingress"][1]["path"] = "/api".into();
        for (config, said) in [
            (swapped, "the tunnel edge matches its rules in another order"),
            (verbatim, "Routing changes for Ingress default/app: path \"/api\""),
        ] {
            world.cloudflare.configure_tunnel(&tunnel, &config).unwrap();
            let text = text::render(&ask(world, Ask::apply(SHOP)).await.unwrap(), Style::default());
            assert!(text.contains(said), "{text}");
        }
    });
}
