//! Tests plans of Ingresses on several tunnels. Each tunnel has its own rules, and planning one tunnel must not remove
//! the rules or records of another.

use expect_test::expect;
use harness::world::DefaultTunnelFlags;
use serde_json::Value;

use super::ingresses::shows;
use super::output::code;
use super::same::{OF_FLAGS, TUNNELS, served};
use super::*;

/// An Ingress of one of the classes that wants the host of an older one.
const LATER: &str = "\
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: later}
spec:
  ingressClassName: two
  rules:
    - host: web.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}
";

fn with_tunnels(test: impl AsyncFnOnce(&World)) {
    harness::scenario::simulate(async {
        let world = served(DefaultTunnelFlags::Token, &format!("{OF_FLAGS}---\n{TUNNELS}")).await;
        test(&world).await;
    })
    .unwrap();
}

#[test]
fn tunnels_that_are_yet_to_be_made_have_rules_and_records() {
    harness::scenario::simulate(async {
        let world = served(DefaultTunnelFlags::None, "").await;
        let findings = ask(&world, Ask::apply(TUNNELS)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                Summary
                ! 2 new public hosts: a.example.com, b.example.com
                + 2 resources to create: Tunnel edge/one, Tunnel edge/two

                ! a.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/web:80, through the new tunnel one
                    DNS      a new CNAME in example.com
                ! b.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/web:80, through the new tunnel two
                    DNS      a new CNAME in example.com

                + Tunnel edge/one is created (a.yaml:3)
                    name: one
                    will write its credentials to Secret edge/one
                + Tunnel edge/two is created (a.yaml:8)
                    name: two
                    will write its credentials to Secret edge/two

                Plan: 2 new public hosts, 2 resources to create. 5 writes to Cloudflare.
            "#]],
        );
    })
    .unwrap();
}

#[test]
fn a_host_that_another_tunnel_has_is_told_with_its_tunnel() {
    with_tunnels(async |world| {
        let findings = ask(world, Ask::apply(LATER)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ! Ingress default/later has an error (a.yaml:2)
                    DNSRecordConflict: the DNS record for host "web.example.com" points at tunnel "edge" because
                      Ingress default/web uses that host there; it is still served, and moves once no route names
                      that tunnel; until then, this Ingress gets traffic only if it was served there too

                ~ web.example.com gets a route
                    Admits   anybody, without a login
                    Goes to  Service default/web:80, through the tunnel two

                Plan: 1 route has an error, 1 host changes. 1 write to Cloudflare.
            "#]],
        );
        let facts = json::render(&findings);
        let tunnels = facts["ingresses"]["tunnels"].as_array().unwrap();
        let named: Vec<&Value> = tunnels.iter().map(|tunnel| &tunnel["object"]["name"]).collect();
        assert_eq!(named, ["two"], "no other is concerned");
    });
}

#[test]
fn a_url_is_answered_with_the_tunnel_that_its_host_leads_to() {
    with_tunnels(async |world| {
        let urls = ["https://web.example.com/", "https://b.example.com/x", "https://c.example.com/"];
        let findings = ask(world, Ask { urls: &urls, ..Ask::apply("") }).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                  https://web.example.com/
                    goes to Service default/web:80, by rule 1 of the tunnel edge
                  https://b.example.com/x
                    goes to Service default/web:80, by rule 1 of the tunnel edge/two
                  https://c.example.com/
                    no Ingress or HTTPRoute serves this host

                No changes.
            "#]],
        );
    });
}

#[test]
fn a_class_that_goes_takes_the_rules_of_its_tunnel_and_of_no_other() {
    with_tunnels(async |world| {
        let class = "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: one}}";
        let findings = ask(world, Ask::delete(class)).await.unwrap();
        shows(
            &findings,
            &expect![[r#"
                ~ a.example.com loses its route
                    Went to  Service default/web:80, through the tunnel one
                    DNS      its CNAME record in example.com is deleted

                Note: kflare does not publish Ingress default/a: it gets no rules, and any that kflare created are
                      removed.

                Plan: 1 host changes. 2 writes to Cloudflare.
            "#]],
        );
    });
}

#[test]
fn a_tunnel_that_cannot_be_read_stops_no_other() {
    with_tunnels(async |world| {
        let account = serde_json::json!({
            "apiVersion": "kflare.dev/v1alpha1", "kind": "CloudflareAccount", "metadata": { "name": "main" },
            "spec": { "accountID": harness::world::ACCOUNT_ID, "tokenSecretRef": { "name": "lost", "namespace": "edge" } },
        });
        world.kubernetes.apply(account).unwrap();
        let findings = ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap();
        assert_eq!(code(&findings), BLOCKED);
        let text = text::render(&findings, Style { verbose: true, ..Style::default() });
        for said in [
            "Rules of tunnel edge, in match order (no changes)",
            "Rules of Tunnel edge/one, in match order (current rules could not be read)",
            "! Secret edge/lost with the API token does not exist",
        ] {
            assert!(text.contains(said), "{said} is not in\n{text}");
        }
        assert!(!text.contains("  -  "), "nothing that is unread is taken for gone:\n{text}");
    });
}

#[test]
fn to_delete_a_configuration_does_not_read_as_deleting_its_tunnel() {
    let configuration = include_str!("../../../../../../deploy/samples/tunnel_configuration.yaml");
    in_world(Options::default(), async |world| {
        apply(world, include_str!("../../../../../../deploy/samples/tunnel.yaml"));
        apply(world, configuration);
        run(world).await;
        let findings = ask(world, Ask::delete(configuration)).await.unwrap();
        let text = text::render(&findings, Style { colour: false, verbose: false, columns: None });
        assert!(text.contains("will clear the configuration of"), "{text}");
    });
}

#[test]
fn a_service_alone_shows_what_becomes_of_the_ingresses_that_lead_to_it() {
    with_tunnels(async |world| {
        let service = "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{name: other, port: 80}]}}";
        for question in [Ask::apply(service), Ask::delete(service)] {
            let findings = ask(world, question).await.unwrap();
            let text = text::render(&findings, Style::default());
            assert_eq!(text.matches("BackendUnavailable").count(), 3, "{text}");
        }
        let unused = ask(world, Ask::apply(&service.replace("web", "unused"))).await.unwrap();
        assert_eq!(code(&unused), 0);
    });
}

#[test]
fn a_class_that_loses_its_tunnel_where_no_flag_names_one_is_planned_to_lose_its_records() {
    harness::scenario::simulate(async {
        let world = served(DefaultTunnelFlags::None, TUNNELS).await;
        let class = serde_json::json!({
            "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": "one"},
            "spec": {"controller": kinds::names::ingress::CONTROLLER, "parameters": null},
        });
        let findings = ask(&world, Ask::apply(&class.to_string())).await.unwrap();
        let text = text::render(&findings, Style::default());
        assert_eq!((findings.counts().delete, code(&findings)), (Some(2), CHANGES), "{text}");
    })
    .unwrap();
}

#[test]
fn without_a_cluster_a_configuration_waits_for_no_other() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let manifests = output::account() + "\
---
{apiVersion: kflare.dev/v1alpha1, kind: Tunnel, metadata: {name: t}, spec: {name: t, accountRef: {name: main}}}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {name: t}
spec: {tunnelRef: {name: t}, ingress: [{hostname: a.example.com, service: 'http://a'}]}
";
        let findings = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
        assert_eq!(code(&findings), CHANGES, "{}", text::render(&findings, Style::default()));
    });
}

#[test]
fn an_alias_holds_a_tunnel_until_its_publisher_has_left_it_behind() {
    in_world(Options::default(), async |world| {
        let cloudflare = world.cloudflare.clone();
        let zone = cloudflare.add_zone(harness::world::ACCOUNT_ID, "example.com", Default::default());
        let tunnel = "{apiVersion: kflare.dev/v1alpha1, kind: Tunnel, metadata: {name: old}, spec: {accountRef: {name: main}, name: old}}";
        apply(world, tunnel);
        run(world).await;
        let address = format!("{}.cfargotunnel.com", cloudflare.tunnels()[0]["id"].as_str().unwrap());
        let published = include_str!("../../../../../../scenarios/dns_publisher/base.yaml");
        apply(world, &published.replace("Sync", "UpsertOnly").replace("203.0.113.1", &address));
        run(world).await;
        let text = text::render(&ask(world, Ask::delete(tunnel)).await.unwrap(), Style::default());
        assert!(text.contains("the CNAME record of web.example.com still points at the tunnel"), "{text}");

        world.start();
        let mut exists = Vec::new();
        for pruned in [&[("Tunnel", "old")][..], &[("Service", "web"), ("DNSPublisher", "edge")]] {
            for (kind, name) in pruned {
                world.kubernetes.delete(kind, Some("default"), name).unwrap();
            }
            world.advance(std::time::Duration::from_secs(120)).await;
            exists.push(world.kubernetes.get("Tunnel", Some("default"), "old").is_some());
        }
        assert_eq!(exists, [true, false]);
        assert!(cloudflare.records(&zone).iter().any(|record| record["content"] == address));
    });
}
