//! Tests what a plan, its gate and `kflare status` say about a customer's host, and what pending hostnames cost.

use std::fmt::Write as _;

use expect_test::expect;
use trace::State;

use super::super::gate::FailOn::{Down, NewPublic};
use super::audiences::view;
use super::clusters::{perform, with_options, with_runner};
use super::gate::failures;
use super::visitors::{object, record, resource};
use super::*;
use crate::commands::status::tests::{followed, read, traced};

const HOST: &str = "shop.customer.net";

fn child(kind: &str, metadata: &str, spec: &str) -> String {
    object(kinds::names::API_VERSION, kind, metadata, &format!("zoneRef: {{name: example-com}}, {spec}"))
}

/// The Zone, with a fallback origin. That of `web.example.com` leads to the default tunnel.
fn saas(origin: &str) -> String {
    resource("Zone", "example-com, annotations: {kflare.dev/adoption-policy: adopt}", "name: example.com")
        + &child("ZoneSettings", "example-com", &format!("fallbackOrigin: {origin}.example.com"))
}

fn hostname(policy: &str) -> String {
    child(
        "CustomHostname",
        &format!("shop, annotations: {{kflare.dev/deletion-policy: {policy}}}"),
        &format!("hostname: {HOST}"),
    )
}

fn ingress(annotations: &str) -> String {
    visitors::ingress("cloudflare-tunnel", "web", annotations).replace(visitors::HOST, HOST)
}

fn server() -> String {
    record("server", "type: A, content: 192.0.2.1, proxied: true")
}

fn judged(out: &mut String, title: &str, before: &str, edit: Ask<'_>) {
    with_runner("", async |runner| {
        apply(&runner.world, before);
        perform(runner, "advance 2m").await;
        let findings = ask(&runner.world, edit).await.unwrap();
        assert!(
            findings.objects.iter().all(|object| object.blocker.is_none()) || title == "deleted",
            "{title}"
        );
        let fails = |effect: &_| !failures(&findings, &[*effect], "").is_empty();
        writeln!(out, "# {title}: {:?}", Vec::from_iter([Down, NewPublic].into_iter().filter(fails)))
            .unwrap();
        for line in view(&findings).lines().filter(|line| !line.starts_with("Plan:")) {
            writeln!(out, "{line}").unwrap();
        }
    });
}

#[test]
fn the_gate_calls_a_customers_host_new_and_public_whichever_part_comes_last() {
    let (mut out, own, route) = (String::new(), hostname("delete"), ingress(""));
    let served = saas("web") + &own + &route;
    judged(&mut out, "both", &saas("web"), Ask::apply(&(own.clone() + &route)));
    judged(&mut out, "the hostname", &(saas("web") + &route), Ask::apply(&own));
    judged(&mut out, "the route", &(saas("web") + &own), Ask::apply(&route));
    let unnamed = saas("web").replace("fallbackOrigin: web.example.com", "minTLSVersion: '1.2'");
    judged(&mut out, "the route, with the dashboard's origin", &(unnamed + &own), Ask::apply(&route));
    judged(&mut out, "a server as the origin", &(saas("server") + &server()), Ask::apply(&own));
    let protected = ingress("kflare.dev/login: me@example.com");
    judged(&mut out, "with a login", &(saas("web") + &own), Ask::apply(&protected));
    let edit = own.replace("hostname:", "ssl: {method: http}, hostname:");
    judged(&mut out, "another method", &served, Ask::apply(&edit));
    judged(&mut out, "an origin without a record", &served, Ask::apply(&saas("gone")));
    judged(&mut out, "an origin past the tunnel", &(served.clone() + &server()), Ask::apply(&saas("server")));
    let unrouted = saas("server") + &server() + &own;
    judged(&mut out, "a tunnel as the origin, without a route", &unrouted, Ask::apply(&saas("web")));
    judged(&mut out, "the route is deleted", &served, Ask::delete(&route));
    let removed = saas("web").replace("web.example.com", "''");
    judged(&mut out, "no origin", &served, Ask::apply(&removed));
    judged(&mut out, "deleted", &served, Ask::delete(&own));
    let retained = hostname("retain");
    judged(&mut out, "retained", &(saas("web") + &retained + &route), Ask::delete(&retained));
    expect![[r#"
        # both: [NewPublic]
        ! shop.customer.net is new and public
            Why      no AccessApplication covers it
            Goes to  Service default/web:80, through the tunnel edge
        # the hostname: [NewPublic]
        ! shop.customer.net is new and public
            Why      no AccessApplication covers it
        # the route: [NewPublic]
        ! shop.customer.net is new and public
            Why      no AccessApplication covers it
            Goes to  Service default/web:80, through the tunnel edge
        # the route, with the dashboard's origin: [NewPublic]
        ! shop.customer.net is new and public
            Why      no AccessApplication covers it
            Goes to  Service default/web:80, through the tunnel edge
        # a server as the origin: [NewPublic]
        ! shop.customer.net is new and public
            Why      no AccessApplication covers it
        # with a login: []
        ~ shop.customer.net gets a route
            Admits   the plan cannot tell whom
            Goes to  a fixed answer with status 503, through the tunnel edge
        # another method: []
        # an origin without a record: [Down]
        ! shop.customer.net goes down
            Why      Cloudflare has no record for it
        # an origin past the tunnel: [Down]
        ! shop.customer.net goes down
            Why      DNS (origin server.example.com, DNSRecord default/server): it does not lead to the tunnel of Ingress default/shop; point it there, or choose another origin
        # a tunnel as the origin, without a route: [Down]
        ! shop.customer.net goes down
            Why      the origin of CustomHostname default/shop leads to a tunnel that has no rule for it; name the host in a route
        # the route is deleted: []
        - shop.customer.net is withdrawn
            Why      no route asks for it, although CustomHostname default/shop stays
            Went to  Service default/web:80, through the tunnel edge
        # no origin: [Down]
        ! shop.customer.net goes down
            Why      Zone (CustomHostname default/shop): its zone has no fallback origin; set spec.fallbackOrigin of the ZoneSettings
        # deleted: [Down]
        ! shop.customer.net goes down
            Why      CustomHostname default/shop goes, but a route still asks for the host
        # retained: []
          shop.customer.net stays published without a manifest
    "#]]
    .assert_eq(&out);
}

#[test]
fn the_status_prints_the_customers_records_and_follows_the_hostname_and_its_origin() {
    with_options("cf.slow-customers=on", "", async |runner| {
        apply(&runner.world, &(saas("web") + &hostname("delete") + &ingress("") + &server()));
        let mut out = String::new();
        for (steps, is_up) in [
            ("", false),
            ("cf set custom-hostname shop.customer.net status=active ssl.status=active", true),
            (r#"patch customhostname/shop {"spec": {"customOriginServer": "server.example.com"}}"#, false),
        ] {
            perform(runner, &format!("{steps}\nadvance 11m")).await;
            let snapshot = read(&runner.world, crate::tests::denying(&runner.world, |_| false)).await;
            let host = followed(&snapshot, HOST, None);
            assert_eq!((host.is_up, host.down.is_empty(), host.state < State::Broken), (is_up, is_up, is_up));
            writeln!(out, "{}", traced(&snapshot, HOST).unwrap()).unwrap();
        }
        expect![[r#"
            shop.customer.net/ (public)
            FAIL  Zone       CustomHostname default/shop: PendingValidation: the hostname is pending, and its certificate is pending_validation; the customer must create these records: shop.customer.net CNAME to your zone's fallback origin, _cf-custom-hostname.shop.customer.net TXT e04d5eea-dd0b-4054-85e9-b31dd90635f4, _acme-challenge.shop.customer.net TXT 0c178872aaa1be1d55b86c756d3faf5c9cde03f49b6
                  ^ first broken link
            ok    DNS        origin web.example.com, CNAME to the tunnel
            ok    Tunnel     edge (default tunnel)
            -     Connector  cloudflared: not found in namespace kflare-system
            ok    Route      Ingress default/shop
            -     Service    default/web:80: the sandbox runs no Pods

            Records that the customer must have
              shop.customer.net CNAME web.example.com
                  sends the visitors to you
              _cf-custom-hostname.shop.customer.net TXT e04d5eea-dd0b-4054-85e9-b31dd90635f4
                  proves ownership, if the CNAME record is to come last
              _acme-challenge.shop.customer.net TXT 0c178872aaa1be1d55b86c756d3faf5c9cde03f49b6
                  gets the certificate
              _acme-challenge.shop.customer.net CNAME shop.customer.net.87580b5547e54fca.dcv.cloudflare.com
                  gets and renews the certificate, in place of any TXT record of this name

            shop.customer.net/ (public)
            ok    Zone       CustomHostname default/shop
            ok    DNS        origin web.example.com, CNAME to the tunnel
            ok    Tunnel     edge (default tunnel)
            -     Connector  cloudflared: not found in namespace kflare-system
            ok    Route      Ingress default/shop
            -     Service    default/web:80: the sandbox runs no Pods

            Records that the customer must have
              shop.customer.net CNAME web.example.com
                  sends the visitors to you
              _acme-challenge.shop.customer.net CNAME shop.customer.net.87580b5547e54fca.dcv.cloudflare.com
                  gets and renews the certificate, in place of any TXT record of this name

            shop.customer.net/ (public)
            ok    Zone       CustomHostname default/shop
            FAIL  DNS        origin server.example.com, DNSRecord default/server: it does not lead to the tunnel of Ingress default/shop; point it there, or choose another origin
                  ^ first broken link
            -     Origin     192.0.2.1

            Records that the customer must have
              shop.customer.net CNAME server.example.com
                  sends the visitors to you
              _acme-challenge.shop.customer.net CNAME shop.customer.net.87580b5547e54fca.dcv.cloudflare.com
                  gets and renews the certificate, in place of any TXT record of this name

        "#]].assert_eq(&out);
    });
}

#[test]
fn pending_hostnames_share_one_list_whenever_they_were_created() {
    with_options("cf.slow-customers=on", "", async |runner| {
        apply(&runner.world, &saas("web"));
        for number in 0..60 {
            apply(
                &runner.world,
                &child("CustomHostname", &format!("c{number}"), &format!("hostname: c{number}.customer.net")),
            );
            perform(runner, "advance 11s").await;
        }
        perform(runner, "advance 30m").await;
        let reads = |world: &World| {
            let lines = world.cloudflare.log().lines().into_iter();
            lines
                .filter(|line| line.path.contains("/custom_hostnames") && !line.path.contains("fallback"))
                .count()
        };
        let before = reads(&runner.world);
        perform(runner, "advance 1h\nexpect customhostname/c59 Ready=False PendingValidation").await;
        // One for each poll, which comes at least every ten minutes, and one for a drift check.
        let count = reads(&runner.world) - before;
        assert!((6..=9).contains(&count), "{count}");
    });
}
