//! Tests that the visitors' view names each host whose audience changes, in ordinary edits.

use expect_test::{Expect, expect};
use harness::edge::{Edge, Entry};
use serde_json::json;

use super::clusters::{beside_serving_cluster, with_options};
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{
    Edit, HOST, ME, RULE, application, carry_out, configuration, ingress, object, plan_of, policy, record,
    resource, serve, serving, tunnel, tunnel_record,
};
use super::*;
use crate::commands::status::tests::{followed, read};

const CLASS: &str = "cloudflare-tunnel";
const WEB: &str = include_str!("../../../../../../scenarios/ingress/web.yaml");
const NO_DNS: &str = "kflare.dev/disable-dns-management: 'true'";

/// The view and the summary of a plan, with its exit code.
pub(super) fn view(findings: &Findings) -> String {
    let code = [0, 1, 2].into_iter().find(|code| exit_code(findings) == ExitCode::from(*code)).unwrap();
    let text = part(findings, &[Section::Failures, Section::Hosts, Section::People, Section::Anyway]);
    format!("{text}{} ({code})\n", conclusion(findings))
}

fn at_edge(world: &World, url: &str) -> Option<Entry> {
    let (host, path) = url.split_at(url.find('/').unwrap());
    Edge::new(&world.kubernetes, &world.cloudflare).visit(host, path)
}

/// Plans and makes an edit, after which the edge must give this answer at a URL, and another than before.
async fn check(world: &mut World, edit: Edit, (url, answer): (&str, Option<Entry>), expected: &Expect) {
    let (before, findings) = (at_edge(world, url), plan_of(world, &edit).await);
    expected.assert_eq(&view(&findings));
    carry_out(world, &edit).await;
    assert_eq!((at_edge(world, url), before == answer), (answer, false), "{url}");
}

#[test]
fn the_last_ingress_leaves_for_another_controller() {
    beside_serving_cluster("", async |world| {
        let nginx =
            object("networking.k8s.io/v1", "IngressClass", "nginx", "controller: k8s.io/ingress-nginx");
        serve(world, &nginx).await;
        check(
            world,
            Apply(WEB.replace(CLASS, "nginx")),
            ("web.example.com/", None),
            &expect![[r#"
                - web.example.com is withdrawn
                    Why      no manifest asks for it
                    Went to  Service default/web:80, through the tunnel edge
                    DNS      its CNAME record in example.com is deleted
                Plan: 1 host is withdrawn. 2 writes to Cloudflare. (2)
            "#]],
        )
        .await;
    });
}

#[test]
fn a_route_takes_a_new_name_and_leaves_its_login_behind() {
    serving(&ingress(CLASS, "web", ""), false, async |world| {
        let renamed = ingress(CLASS, "web", "").replace(HOST, "wiki.example.com");
        check(world, Apply(renamed), ("wiki.example.com/", Some(Entry::Public)), &expect![[r#"
            ! wiki.example.com is new and public
                Why      Ingress default/shop had a login at shop.example.com, but here, no Access application covers it
                Goes to  Service default/web:80, through the tunnel edge
                DNS      a new CNAME in example.com
            - shop.example.com is withdrawn
                Why      no manifest asks for it
                Went to  Service default/web:80, through the tunnel edge
                DNS      its CNAME record in example.com is deleted
            Plan: 1 new public host, 1 host is withdrawn. 2 writes to Cloudflare. (2)
        "#]]).await;
    });
}

#[test]
fn a_tunnel_loses_its_cloudflared() {
    let managed = resource("Tunnel", "own", "name: own, cloudflared: {managed: true}");
    serving(&(managed + &configuration("own", RULE) + &tunnel_record("shop", "own")), false, async |world| {
        expect![[r#"
            ! shop.example.com goes down
                Why      Connector (cloudflared): kflare deletes it, because the Tunnel loses spec.cloudflared.managed; keep that, unless another cloudflared runs
            Plan: 1 host goes down. 0 writes to Cloudflare. (2)
        "#]].assert_eq(&view(&plan_of(world, &Apply(tunnel("own"))).await));
    });
}

#[test]
fn a_custom_domain_comes_and_goes() {
    let worker = resource("WorkerScript", "api", "name: api, script: 'export default { fetch() {} }'");
    let domain =
        resource("WorkerCustomDomain", "api", "hostname: api.example.com, workerScriptRef: {name: api}");
    serving(&worker, false, async |world| {
        check(
            world,
            Apply(domain.clone()),
            ("api.example.com/", Some(Entry::Public)),
            &expect![[r#"
                ! api.example.com is new and public
                    Why      no Access application covers it
                Plan: 1 new public host, 1 resource to create. 1 write to Cloudflare. (2)
            "#]],
        )
        .await;
        check(
            world,
            Delete(domain),
            ("api.example.com/", None),
            &expect![[r#"
                - api.example.com is withdrawn
                    Why      no manifest asks for it
                Plan: 1 host is withdrawn, 1 resource to delete. 1 write to Cloudflare. (2)
            "#]],
        )
        .await;
    });
}

#[test]
fn a_host_without_its_own_record_loses_the_wildcard() {
    let wildcard = resource("DNSRecord", "all", "name: '*', type: CNAME, tunnelRef: {name: blue}");
    serving(&(ingress("blue", "web", NO_DNS) + &wildcard), false, async |world| {
        expect![[r#"
            ! shop.example.com goes down
                Why      its name does not resolve, although Ingress default/shop asks for it
            Plan: 1 host goes down, 1 resource to delete. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Delete(wildcard)).await));
        check(
            world,
            Apply(record("shop", "type: TXT, content: hello")),
            ("shop.example.com/", None),
            &expect![[r#"
                ! shop.example.com goes down
                    Why      Cloudflare has no record for it
                Plan: 1 host goes down, 1 resource to create. 1 write to Cloudflare. (2)
            "#]],
        )
        .await;
    });
}

#[test]
fn a_prefix_becomes_an_exact_path() {
    beside_serving_cluster("", async |world| {
        let edit = Apply(WEB.replace("Prefix", "Exact"));
        let text = text::render(&plan_of(world, &edit).await, Style::default());
        assert!(!text.contains("Routing changes"), "{text}");
        check(
            world,
            edit,
            ("web.example.com/news", None),
            &expect![[r#"
                - web.example.com/* is withdrawn
                    Why      no manifest asks for it
                    Admits   at / (exact): anybody, without a login, as before
                    Path     / is removed, and went to Service default/web:80
                    Path     / (exact) is new, and goes to Service default/web:80
                Plan: 1 path is withdrawn. 1 write to Cloudflare. (2)
            "#]],
        )
        .await;
    });
}

#[test]
fn a_wildcard_login_covers_the_public_hosts_and_a_policy_names_them() {
    serving(&ingress(CLASS, "web", ""), false, async |world| {
        let zone = world.cloudflare.zones()[0]["id"].clone();
        let site = json!({"type": "A", "name": "www.example.com", "content": "192.0.2.1", "proxied": true});
        world.cloudflare.put_record(zone.as_str().unwrap(), site).unwrap();
        let group = |address: &str| {
            resource(
                "AccessGroup",
                "admins",
                &format!("name: Admins, include: [{}]", ME.replace("me@", address)),
            )
        };
        let policies = "[{name: Admins, decision: allow, include: [{group: {groupRef: {name: admins}}}]}]";
        let all =
            resource("AccessApplication", "all", &format!("domain: '*.example.com', policies: {policies}"));
        check(
            world,
            Apply(group("me@") + &all),
            ("www.example.com/", Some(Entry::Login)),
            &expect![[r#"
                ~ web.example.com gets a login
                    Admits   me@example.com
                ~ www.example.com gets a login
                    Admits   me@example.com
                + me@example.com gains *.example.com, and keeps shop.example.com, web.example.com and www.example.com
                Plan: 2 hosts get a login, 1 user gains access, 2 resources to create. 2 writes to Cloudflare. (2)
            "#]],
        )
        .await;
        let edit = Apply(group("you@") + &policy(&ME.replace("me@", "you@")));
        expect![[r#"
            - me@example.com loses *.example.com, shop.example.com, web.example.com and www.example.com, and keeps no host
                an open session can last up to 24h, unless you revoke it in the dashboard
            + you@example.com gains *.example.com, shop.example.com, web.example.com and www.example.com
              AccessGroup default/admins changes, and protects *.example.com, web.example.com, www.example.com
              AccessPolicy default/staff changes, and protects shop.example.com
            Plan: 1 user loses access, 1 user gains access, 2 resources to change. 2 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &edit).await));
    });
}

#[test]
fn a_record_replaces_an_ingress() {
    serving(
        &ingress(CLASS, "web", "").replace("name: shop,", "name: shop, labels: {app: shop},"),
        false,
        async |world| {
            world.crash();
            let successor = record("shop", "type: A, content: 192.0.2.1, proxied: true");
            let findings =
                ask(world, Ask { prune: Some("app=shop"), ..Ask::apply(&successor) }).await.unwrap();
            expect![[r#"
                ~ shop.example.com loses its route
                    Went to  Service default/web:80, through the tunnel edge
                    DNS      its CNAME record in example.com is deleted
                Plan: 1 host changes, 1 resource to create. 3 writes to Cloudflare. (2)
            "#]]
            .assert_eq(&view(&findings));
        },
    );
}

#[test]
fn a_host_that_is_down_can_become_public_and_its_recovery_is_not_new() {
    let broken = ingress(CLASS, "web", "").replace("number: 80", "number: 81");
    serving(&broken, false, async |world| {
        let (fixed, bypass) =
            (ingress(CLASS, "web", ""), policy("{everyone: {}}").replace("allow", "bypass"));
        expect![[r#"
            ~ shop.example.com changes
                Admits   me@example.com
                Goes to  Service default/web:80, in place of a fixed answer with status 503
            Plan: 1 host changes. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Apply(fixed.clone())).await));
        expect![[r#"
            ! shop.example.com becomes public
                Why      its policy "Staff" lets everyone bypass Access
            - me@example.com is removed, and keeps no host
              AccessPolicy default/staff changes, and protects shop.example.com
            Plan: 1 host becomes public, 1 resource to change. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Apply(bypass.clone())).await));
        check(
            world,
            Apply(fixed + &bypass),
            ("shop.example.com/", Some(Entry::Public)),
            &expect![[r#"
                ! shop.example.com becomes public
                    Why      its policy "Staff" lets everyone bypass Access
                    Goes to  Service default/web:80, in place of a fixed answer with status 503
                - me@example.com is removed, and keeps no host
                  AccessPolicy default/staff changes, and protects shop.example.com
                Plan: 1 host becomes public, 1 resource to change. 2 writes to Cloudflare. (2)
            "#]],
        )
        .await;
    });
}

#[test]
fn a_host_becomes_public_although_the_token_sees_no_zone() {
    with_options("", "", async |runner| {
        serve(&mut runner.world, &(policy(ME) + &application() + &ingress(CLASS, "web", ""))).await;
        let permissions = "Account Settings Read,Cloudflare Tunnel Edit,Access: Apps and Policies Edit";
        clusters::perform(runner, &format!("cf token permissions \"{permissions}\"")).await;
        let bypass = Apply(policy("{everyone: {}}").replace("allow", "bypass"));
        let said = view(&plan_of(&mut runner.world, &bypass).await);
        assert!(said.contains("! shop.example.com becomes public"), "{said}");
    });
}

#[test]
fn host_ownership_gives_a_host_to_the_wildcard_of_another_namespace() {
    let namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: proxy}}\n";
    let wildcard = WEB
        .replace("namespace: default", "namespace: proxy")
        .replace("web.example.com", "'*.apps.example.com'");
    beside_serving_cluster("", async |world| {
        serve(world, &(namespace.to_owned() + "---\n" + &wildcard)).await;
        serve(world, &ingress(CLASS, "web", "").replace(HOST, "grafana.apps.example.com")).await;
        world.crash();
        world.set_host_ownership(routing::types::HostOwnership::Namespace);
        expect![[r#"
            ! grafana.apps.example.com reaches another namespace
                Why      its visitors get Service proxy/web in place of default/web
                Went to  Service default/web:80, through the tunnel edge
                DNS      its CNAME record in example.com is deleted
            Plan: 1 route has an error, 1 host reaches another namespace, 1 route gets an Event. 2 writes to Cloudflare. (1)
        "#]]
        .assert_eq(&view(&ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap()));
        run(world).await;
        let host = followed(&read(world, world.ways().0).await, "grafana.apps.example.com", None);
        assert_eq!(host.state, trace::state::State::Broken);
        assert!(host.cause().unwrap().contains("HostNotAllowed") && host.down.is_empty(), "{host:?}");
    });
}

#[test]
fn a_url_that_a_worker_takes_names_the_worker() {
    let worker = resource("WorkerScript", "api", "name: api, script: 'export default { fetch() {} }'");
    let route =
        resource("WorkerRoute", "api", "pattern: 'shop.example.com/api/*', workerScriptRef: {name: api}");
    serving(&(ingress(CLASS, "web", "") + &worker + &route), false, async |world| {
        world.crash();
        let urls = ["https://shop.example.com/api/cart", "https://shop.example.com/cart"];
        let findings = ask(world, Ask { urls: &urls, ..Ask::apply("") }).await.unwrap();
        expect![[r#"
              https://shop.example.com/api/cart
                goes to the Worker of WorkerRoute default/api, behind the login of AccessApplication default/shop
              https://shop.example.com/cart
                goes to Service default/web:80, behind the login of AccessApplication default/shop, by rule 1 of the tunnel edge

            No changes.
        "#]].assert_eq(&text::changes(&findings, Style::default()));
        assert_eq!(json::render(&findings)["ingresses"]["urls"][0]["worker"], "WorkerRoute default/api");
    });
}

#[test]
fn a_first_install_gets_a_count_and_a_rule_is_not_judged() {
    serving("", false, async |world| {
        let hosts = (0..300)
            .map(|number| record(&format!("h{number:03}"), "type: A, content: 192.0.2.1, proxied: true"));
        let others = record("mail", "type: A, content: 192.0.2.2")
            + &resource("WAFCustomRule", "bots", "expression: cf.client.bot, action: block")
            + &ingress(CLASS, "web", "");
        expect![[r#"
            ! h000.example.com is new and public
            ! h001.example.com is new and public
            ! h002.example.com is new and public
            ! h003.example.com is new and public
            ! h004.example.com is new and public
            ! h005.example.com is new and public
            ! h006.example.com is new and public
            ! h007.example.com is new and public
            ! h008.example.com is new and public
            ! h009.example.com is new and public
            ! and 187 more (--verbose lists them)
                Why      no Access application covers it
            + shop.example.com is new, behind a login
                Admits   me@example.com
                Goes to  Service default/web:80, through the tunnel edge
                DNS      a new CNAME in example.com
            Plan: 104 resources are blocked, 197 new public hosts, 1 new host, 198 resources to create. 4 writes to Cloudflare. (1)
        "#]].assert_eq(&view(&plan_of(world, &Apply(hosts.collect::<String>() + &others)).await));
    });
}
