//! Tests that a plan names a path only for what its visitors get, and names each that strangers gain.

use std::fmt::Write as _;

use expect_test::expect;
use harness::edge::Edge;

use super::addresses::{login, site};
use super::clusters::{beside_serving_cluster, perform, with_runner};
use super::published_class::{PUBLIC, behind_traefik, list, published};
use super::required_check::gate;
use super::visitors::Edit::{self, Apply, Delete};
use super::visitors::{HOST, carry_out, ingress, plan_of, resource, serve};
use super::*;

const LOGIN: &str = "kflare.dev/login: me@example.com";
const OWN: &str = "cloudflare-tunnel";
const REGEX: &str = "ImplementationSpecific";

fn route(class: &str, name: &str, (path, path_type): (&str, &str), annotations: &str) -> String {
    ingress(class, "web", annotations)
        .replace("name: shop,", &format!("name: {name},"))
        .replace("path: /, pathType: Prefix", &format!("path: '{path}', pathType: {path_type}"))
}

fn root(class: &str, annotations: &str) -> String {
    route(class, "root", ("/", "Prefix"), annotations)
}

/// Each change, with the paths that the gate's lists must cover.
fn said(findings: &Findings) -> String {
    let changes = findings.visitors.view.changes.iter().map(|change| {
        let path = change.path.as_deref().unwrap_or_default();
        format!(" {:?} {}{path} [{}]", change.effect, change.host, change.paths.join(" "))
    });
    Vec::from_iter(changes).join(",")
}

/// Plans and makes each edit.
async fn story(world: &mut World, edits: &[(&str, Edit)]) -> String {
    let mut text = String::new();
    for (title, edit) in edits {
        writeln!(text, "{title}:{}", said(&plan_of(world, edit).await)).unwrap();
        carry_out(world, edit).await;
    }
    text
}

#[test]
fn a_regular_expression_is_judged_by_paths_that_it_matches() {
    let api = |path: &str, annotations| route(OWN, "api", (path, REGEX), annotations);
    beside_serving_cluster("", async |world| {
        let edits = [
            ("new", Apply(api("/api/v[0-9]+", LOGIN))),
            ("opened", Apply(api("/api/v[0-9]+", PUBLIC))),
            ("respelled", Apply(api(r"/api/v\d+", PUBLIC))),
            ("widened", Apply(api(r"/(api/v\d+|admin)", PUBLIC))),
            ("with a root", Apply(root(OWN, PUBLIC))),
            ("without its Service", Apply(api("/api/v[0-9]+", PUBLIC).replace("name: web", "name: typo"))),
            ("plain", Apply(api("/api", PUBLIC))),
            ("plain with a login", Apply(api("/api", LOGIN))),
        ];
        expect![[r#"
            new: New shop.example.com [/api/v*]
            opened: Public shop.example.com/api/v[0-9]+ [/api/v*]
            respelled:
            widened: NewPublic shop.example.com/(api/v\d+|admin) [/]
            with a root: NewPublic shop.example.com/ [/]
            without its Service: Down shop.example.com/api/v[0-9]+ [/api/v*], Withdrawn shop.example.com/(api/v\d+|admin) [/]
            plain:
            plain with a login: GetsLogin shop.example.com/api [/api /api*]
        "#]].assert_eq(&story(world, &edits).await);
    });
}

#[test]
fn a_login_that_covers_each_example_of_an_expression_hides_no_public_path() {
    let policies = "policies: [{name: Me, decision: allow, include: [{email: {email: me@example.com}}]}]";
    let application = resource("AccessApplication", "nine", &format!("domain: {HOST}/v9, {policies}"));
    beside_serving_cluster("", async |world| {
        serve(world, &application).await;
        let findings = plan_of(world, &Apply(route(OWN, "api", ("/v[0-9]$", REGEX), ""))).await;
        assert!(said(&findings).contains("NewPublic shop.example.com/v"), "{}", said(&findings));
    });
}

#[test]
fn only_the_paths_that_are_served_are_named() {
    beside_serving_cluster("", async |world| {
        let edits = [
            ("a webhook", Apply(route(OWN, "hook", ("/hook", "Prefix"), PUBLIC))),
            ("a final slash", Apply(route(OWN, "api", ("/api/", "Exact"), PUBLIC))),
            ("the rest", Apply(root(OWN, PUBLIC))),
        ];
        expect![[r#"
            a webhook: NewPublic shop.example.com/hook [/hook]
            a final slash: NewPublic shop.example.com/api/ [/api]
            the rest: NewPublic shop.example.com/ [/]
        "#]]
        .assert_eq(&story(world, &edits).await);
    });
}

#[test]
fn a_path_that_admits_nobody_is_neither_new_nor_withdrawn() {
    let (nobody, admin) = ("kflare.dev/login: nobody", ("/admin", "Prefix"));
    beside_serving_cluster("", async |world| {
        serve(world, &route(OWN, "api", ("/api", "Prefix"), nobody)).await;
        let edits = [
            ("added", Apply(route(OWN, "admin", admin, nobody))),
            ("deleted", Delete(route(OWN, "admin", admin, nobody))),
        ];
        expect![[r#"
            added:
            deleted:
        "#]]
        .assert_eq(&story(world, &edits).await);
    });
}

#[test]
fn a_path_that_falls_to_another_service_goes_down() {
    let api = |class| route(class, "api", ("/api", "Prefix"), "").replace("name: web", "name: admin");
    behind_traefik(&(root("tunnel", "") + &api("tunnel")), async |world| {
        assert_eq!(said(&plan_of(world, &Apply(api("tunel"))).await), " Down shop.example.com/api [/api]");
    });
}

#[test]
fn a_published_class_gives_each_path_one_effect() {
    let hook = |annotations| route("traefik", "hook", ("/hook", "Prefix"), annotations);
    behind_traefik(&(published("traefik") + &root("traefik", LOGIN) + &hook("")), async |world| {
        let edits = [
            ("a public webhook", Apply(hook(PUBLIC))),
            ("closed again", Apply(hook(""))),
            ("a public site", Apply(root("traefik", PUBLIC) + &hook(LOGIN))),
        ];
        expect![[r#"
            a public webhook: NewPublic shop.example.com/hook [/hook]
            closed again: Withdrawn shop.example.com/hook [/hook /hook*]
            a public site: Public shop.example.com/ [/], New shop.example.com/hook [/hook]
        "#]]
        .assert_eq(&story(world, &edits).await);
    });
}

#[test]
fn the_revert_of_a_list_opens_only_what_the_edge_then_opens() {
    let hook = |annotations| route("traefik", "hook", ("/hook", "Prefix"), annotations);
    let mut text = String::new();
    for (of_root, of_hook) in [(PUBLIC, LOGIN), (LOGIN, PUBLIC), (PUBLIC, ""), (PUBLIC, PUBLIC)] {
        behind_traefik(&(published("traefik") + &root("traefik", of_root) + &hook(of_hook)), async |world| {
            writeln!(text, "# {of_root}, {of_hook}").unwrap();
            for edit in [Apply(list(HOST)), Apply(list("other.example.com"))] {
                let mut findings = plan_of(world, &edit).await;
                findings.visitors.view.changes.retain(|change| change.host == HOST);
                carry_out(world, &edit).await;
                let edge = Edge::new(&world.kubernetes, &world.cloudflare);
                let entries = ["/", "/hook", "/hooks"].map(|path| edge.visit(HOST, path));
                writeln!(text, "{entries:?}{}", said(&findings)).unwrap();
            }
        });
    }
    expect![[r#"
        # kflare.dev/public: 'true', kflare.dev/login: me@example.com
        [Some(Login), Some(Login), Some(Login)] GetsLogin shop.example.com/ [/]
        [Some(Public), Some(Login), None] Public shop.example.com/ [/]
        # kflare.dev/login: me@example.com, kflare.dev/public: 'true'
        [Some(Login), Some(Login), Some(Login)] GetsLogin shop.example.com/hook [/hook]
        [Some(Login), Some(Public), Some(Login)] Public shop.example.com/hook [/hook]
        # kflare.dev/public: 'true', 
        [Some(Public), Some(Public), Some(Public)] NewPublic shop.example.com/hook [/hook*]
        [Some(Public), None, None] Withdrawn shop.example.com/hook [/hook*]
        # kflare.dev/public: 'true', kflare.dev/public: 'true'
        [Some(Public), Some(Public), Some(Public)]
        [Some(Public), Some(Public), Some(Public)]
    "#]]
    .assert_eq(&text);
}

#[test]
fn the_users_of_a_pages_address_lose_it_to_a_policy_that_denies_everyone() {
    with_runner("", async |runner| {
        let allowed = login(&["docs.pages.dev"]);
        apply(&runner.world, &(site("pages", true) + &allowed));
        perform(runner, "settle").await;
        let denied = allowed.replace("decision: allow", "decision: deny");
        let findings = ask(&runner.world, Ask::apply(&denied)).await.unwrap();
        assert!(said(&findings).contains("Withdrawn docs.pages.dev"), "{}", said(&findings));
    });
}

#[test]
fn the_gate_fails_for_the_last_mail_server_of_a_name() {
    let zone = resource(
        "Zone",
        "example-com, annotations: {kflare.dev/adoption-policy: adopt}",
        "name: example.com",
    )
    .replace("example.com", "example.org");
    let mx = |name: &str, content: &str| {
        resource("DNSRecord", name, &format!("name: '@', type: MX, priority: 0, content: '{content}'"))
    };
    let (first, second) = (mx("first", "a.example.net"), mx("second", "b.example.net"));
    with_runner("cf create zone example.org status=active", async |runner| {
        apply(&runner.world, &(zone + &first + &second));
        perform(runner, "settle").await;
        runner.world.crash();
        let (world, both) = (&runner.world, first.clone() + &second);
        let failure = "--fail-on withdrawn: mail to example.org would no longer arrive";
        gate(world, &["--delete"], &first).await.passes(&[]);
        gate(world, &[], &both.replace(".example.net", ".example.com")).await.passes(&[]);
        gate(world, &["--delete"], &both).await.fails(&[failure]);
        gate(world, &["--delete", "--allow-withdrawn", "example.org"], &both).await.passes(&[]);
    });
}

#[test]
fn an_expression_is_new_although_another_route_had_published_its_examples() {
    beside_serving_cluster("", async |world| {
        serve(world, &route(OWN, "v5", ("/api/v5", "Prefix"), "")).await;
        let findings = plan_of(world, &Apply(route(OWN, "all", ("/api/v[1-5]/.*", REGEX), ""))).await;
        assert!(said(&findings).contains(" NewPublic "), "{}", said(&findings));
    });
}

#[test]
fn a_public_path_of_a_published_class_says_that_it_gets_a_protected_service() {
    let hook = route("traefik", "hook", ("/hook", "Prefix"), PUBLIC);
    behind_traefik(
        &(published("traefik") + &root("traefik", LOGIN).replace("name: web", "name: admin") + &hook),
        async |world| {
            let findings = plan_of(world, &Apply(hook.replace("name: web", "name: admin"))).await;
            expect![[r#"
                ~ shop.example.com changes
                    Admits   at /hook: anybody, without a login, as before
                    Admits   at /: me@example.com
                    Path     /hook goes to Service default/admin, in place of Service default/web
                    Note     Service default/admin also serves shop.example.com/, behind a login

                Plan: 1 host changes. 0 writes to Cloudflare.
            "#]]
            .assert_eq(&text::render(&findings, Style::default()));
            assert!(!findings.is_at_rest());
        },
    );
}
