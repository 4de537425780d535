//! Tests `--fail-on` with the edits that make a private route public.

use expect_test::expect;
use sandbox::fault::{Fault, Target};

use super::super::allowed::Allowed;
use super::super::gate::FailOn::{Down, NewPublic, Public};
use super::super::gate::{FailOn, Gate};
use super::audiences::view;
use super::gateways::{gateway, options, route, serve_both};
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{
    HOST, ME, application, gateway_object, ingress, plan_of, policy, record, resource, serve, serving,
};
use super::*;

const ALL: [FailOn; 3] = [Down, Public, NewPublic];

/// Why a plan fails for these effects, if `allowed` may be public.
pub(super) fn failures(findings: &Findings, effects: &[FailOn], allowed: &str) -> Vec<String> {
    let (effects, public) = (effects.iter().copied().collect(), Allowed::parse(allowed).unwrap());
    Gate { effects, public, ..Gate::default() }.failures(findings)
}

/// The effects for which a plan fails.
fn failing(findings: &Findings, allowed: &str) -> Vec<FailOn> {
    ALL.into_iter().filter(|effect| !failures(findings, &[*effect], allowed).is_empty()).collect()
}

#[test]
fn a_route_that_moves_to_a_published_gateway_needs_a_login_or_a_place_on_the_list() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let spec = "gatewayClassName: envoy, listeners: [{name: http, port: 80, protocol: HTTP}]";
        apply(world, &(gateway_object("Gateway", "internal", spec) + &route("admin", "internal")));
        let moved = route("admin", "proxy");
        let mut findings = ask(world, Ask::apply(&moved)).await.unwrap();
        expect![[r#"
            ! admin.example.com is new and public
                Why      no AccessApplication covers it
                Goes to  Service default/origin:80, through the tunnel edge
                DNS      a new CNAME in example.com
            Plan: 1 new public host. 2 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&findings));
        expect![[r#"
            {
              "changes": [],
              "failures": [],
              "otherChanges": [
                {
                  "effect": "newPublic",
                  "entryAfter": "public",
                  "entryBefore": "public",
                  "host": "admin.example.com",
                  "message": "no AccessApplication covers it"
                }
              ],
              "people": [],
              "policies": [],
              "sessionSeconds": null,
              "unjudgedHosts": [],
              "unjudgedRules": [],
              "unread": []
            }
        "#]]
        .assert_eq(&format::json(&json::render(&findings)["visitors"]));
        for (allowed, expected) in [
            ("", &[NewPublic][..]),
            ("www.example.com,*.admin.example.com", &[NewPublic]),
            ("www.example.com, Admin.example.com", &[]),
            ("*.example.com", &[]),
        ] {
            assert_eq!(failing(&findings, allowed), expected, "{allowed}");
        }
        findings.gate_failures = failures(&findings, &ALL, "");
        assert_eq!(exit_code(&findings), ExitCode::from(BLOCKED));
        let comment = markdown::render(&findings, false);
        expect![[r#"
            ### kflare plan

            **Plan: 1 new public host. 2 writes to Cloudflare.**

            ```diff
            ! --fail-on new-public: strangers would reach admin.example.com; require a login that names its
                  users, or pass --allow-public for a host or path that is meant to be public
        "#]]
        .assert_eq(&comment[..comment.find("```\n").unwrap()]);
        let login = policy(ME) + &application().replace(HOST, "admin.example.com");
        let findings = ask(world, Ask::apply(&(moved + &login))).await.unwrap();
        expect![[r#"
            + admin.example.com is new, behind a login
                Admits   me@example.com
                Goes to  Service default/origin:80, through the tunnel edge
                DNS      a new CNAME in example.com
            Plan: 1 new host, 2 resources to create. 5 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&findings));
        assert_eq!(failing(&findings, ""), []);
    });
}

#[test]
fn a_published_gateway_gets_the_private_paths_of_a_public_host() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        apply(
            world,
            &route("shop", "proxy")
                .replace("[{backendRefs", "[{matches: [{path: {value: /hook}}], backendRefs"),
        );
        let pages = route("shop", "proxy").replace("name: shop", "name: pages");
        expect![[r#"
            ! shop.example.com/ is new and public
                Why      no AccessApplication covers it
            Plan: 1 new public path. 0 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&ask(world, Ask::apply(&pages)).await.unwrap()));
    });
}

#[test]
fn each_effect_fails_for_its_own_edits_and_the_list_excuses_no_outage() {
    let route = ingress("cloudflare-tunnel", "web", "");
    let internal = record("nas", "type: A, content: 10.0.0.7");
    serving(&(route.clone() + &internal), false, async |world| {
        let rule = resource("WAFCustomRule", "bots", "expression: cf.client.bot, action: block");
        let other = |host: &str| route.replace("name: shop", "name: other").replace(HOST, host);
        for (edit, expected) in [
            (Apply(ingress("cloudflare-tunnel", "typo", "")), &[Down][..]),
            (Apply(policy("{everyone: {}}").replace("allow", "bypass")), &[Public]),
            (Apply(policy("{emailDomain: {domain: gmail.com}}")), &[Public]),
            (Apply(route.replace(HOST, "wiki.example.com")), &[Public, NewPublic]),
            (Apply(other("wiki.example.com")), &[NewPublic]),
            (
                Apply(
                    other("wiki.example.com")
                        .replace("annotations: {", "annotations: {kflare.dev/public: 'true'"),
                ),
                &[NewPublic],
            ),
            (Apply(record("nas", "type: A, content: 192.0.2.1, proxied: true")), &[NewPublic]),
            (Apply(record("mail", "type: A, content: 192.0.2.1")), &[]),
            (Apply(policy("{emailDomain: {domain: example.com}}")), &[]),
            (Apply(rule), &[]),
            (Delete(route.clone()), &[]),
        ] {
            let findings = plan_of(world, &edit).await;
            assert_eq!(failing(&findings, ""), expected, "{}", view(&findings));
            let outages = Vec::from_iter(expected.iter().copied().filter(|effect| *effect == Down));
            assert_eq!(failing(&findings, "*.example.com"), outages, "{}", view(&findings));
        }
    });
}

#[test]
fn a_plan_that_cannot_read_the_logins_fails_and_says_why() {
    serving(&ingress("cloudflare-tunnel", "web", ""), false, async |world| {
        let applications = Target { path: Some("access/apps".to_owned()), ..Target::default() };
        world.cloudflare.faults().arm(Fault::Forbidden, applications, 0, u32::MAX);
        let findings = plan_of(world, &Apply(record("mail", "type: A, content: 192.0.2.1"))).await;
        let said = failures(&findings, &[Public], "").concat();
        assert!(said.contains("cannot judge all hosts: cannot read the Access applications"), "{said}");
        assert_eq!(failures(&findings, &[], ""), [""; 0]);
    });
}

#[test]
fn the_list_takes_only_hosts_and_paths() {
    for text in ["https://www.example.com", "www.example.com/hook?a=b", "www", "*", "a..example.com"] {
        assert!(Allowed::parse(text).is_err(), "{text}");
    }
}

#[test]
fn a_gateway_that_stops_accepting_a_route_takes_it_down_and_a_new_one_gets_an_address() {
    serving_both(async |world| {
        for (name, parent) in [("shop", "proxy"), ("web", "edge")] {
            let findings =
                ask(world, Ask::apply(&route(name, &format!("{parent}, sectionName: typo")))).await.unwrap();
            assert_eq!(failing(&findings, ""), [Down], "{}", view(&findings));
        }
        let second = gateway("second, annotations: {kflare.dev/publish-through: cloudflare-tunnel}", "envoy");
        expect![[r#"
            ! blog.example.com is new and public
                Why      no AccessApplication covers it
                Goes to  the address that its Gateway will get, through the tunnel edge
                DNS      a new CNAME in example.com
            Plan: 1 new public host. 2 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&ask(world, Ask::apply(&(second + &route("blog", "second")))).await.unwrap()));
    });
}

#[test]
fn a_private_route_that_joins_a_public_host_or_loses_its_filter_is_new() {
    serving_both(async |world| {
        let admin = |parent: &str| {
            let rule = "[{matches: [{path: {value: /admin}}], backendRefs: [{name: admin";
            route("shop", parent)
                .replace("name: shop", "name: admin")
                .replace("[{backendRefs: [{name: origin", rule)
        };
        apply(world, "{apiVersion: v1, kind: Service, metadata: {name: admin}, spec: {ports: [{port: 80}]}}");
        let filter = "[{filters: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Auth, name: a}}], backendRefs";
        expect![[r#"
            ~ shop.example.com changes, and stays public
                Path     /admin goes to Service default/admin, in place of Service default/origin
            Plan: 1 host changes. 0 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&ask(world, Ask::apply(&admin("proxy"))).await.unwrap()));
        world.start();
        serve(
            world,
            &(gateway("internal", "envoy")
                + &admin("internal")
                + &route("web", "edge").replace("[{backendRefs", filter)),
        )
        .await;
        expect![[r#"
            ! web.example.com is new and public
                Why      no AccessApplication covers it
                Goes to  Service default/origin:80, in place of a fixed answer with status 500
            ! shop.example.com/admin is new and public
                Why      no AccessApplication covers it; so far, another route answers for it
                Admits   anybody, without a login
                Path     /admin goes to Service default/admin, in place of Service default/origin
            Plan: 1 new public host, 1 new public path. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Apply(admin("proxy") + &route("web", "edge"))).await));
    });
}

#[test]
fn a_worker_leaves_a_placeholder_behind_and_a_record_goes_with_its_login() {
    let worker = resource("WorkerScript", "api", "name: api, script: 'export default { fetch() {} }'");
    let route = resource("WorkerRoute", "api", "pattern: 'shop.example.com/*', workerScriptRef: {name: api}");
    let placeholder = record("shop", "type: AAAA, content: '100::', proxied: true");
    serving(&(worker + &route + &placeholder), false, async |world| {
        expect![[r#"
            ! shop.example.com goes down
                Why      no Worker takes it any more, and its record has only a placeholder address
            Plan: 1 host goes down, 1 resource to delete. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Delete(route.clone())).await));
        expect![[r#"
            - shop.example.com is withdrawn
                Why      no manifest asks for it
            - me@example.com loses shop.example.com, and keeps no host
            Plan: 1 host is withdrawn, 1 user loses access, 3 resources to delete. 3 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Delete(application() + &placeholder + &route)).await));
    });
}

#[test]
fn a_require_that_nobody_can_meet_takes_a_host_down() {
    let route = ingress("blue", "web", "kflare.dev/access: shop");
    serving(&route, false, async |world| {
        let requiring = |rules: &str| {
            let spec = format!("name: Staff, decision: allow, include: [{ME}], require: [{rules}]");
            Apply(resource("AccessPolicy", "staff", &spec))
        };
        let findings = plan_of(world, &requiring("{geo: {countryCode: DE}}, {geo: {countryCode: FR}}")).await;
        assert_eq!(failing(&findings, ""), [Down], "{}", view(&findings));
        assert!(view(&findings).contains("AccessGroup"), "{}", view(&findings));
        assert_eq!(failing(&plan_of(world, &requiring("{geo: {countryCode: DE}}")).await, ""), []);
    });
}

fn serving_both(test: impl AsyncFnOnce(&mut World)) {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        serve(world, "").await;
        world.crash();
        test(world).await;
    });
}
