//! Tests that the plan of public and protected paths on one host says what the operator then does.

use std::fmt::Write as _;

use expect_test::expect;
use harness::edge::Edge;

use super::super::gate::FailOn;
use super::audiences::view;
use super::gate::failures;
use super::visitors::Edit::{self, Apply, Delete};
use super::visitors::{HOST, carry_out, ingress, plan_of, resource, serving};
use super::*;

const LOGIN: &str = "kflare.dev/login: bob@example.com";
const PUBLIC: &str = "kflare.dev/public: 'true'";

fn route(name: &str, path: &str, annotations: &str) -> String {
    let route = ingress("cloudflare-tunnel", "web", annotations).replace(HOST, "blog.example.com");
    route.replace("name: shop,", &format!("name: {name},")).replace("path: /,", &format!("path: {path},"))
}

/// Plans and carries out each edit. Returns what the plan and its gate say, and who may then enter at `/` and `/admin`.
async fn story(world: &mut World, edits: &[Edit]) -> String {
    let mut text = String::new();
    for edit in edits {
        let findings = plan_of(world, edit).await;
        let failed = failures(&findings, &[FailOn::Down, FailOn::Public, FailOn::NewPublic], "");
        carry_out(world, edit).await;
        let edge = Edge::new(&world.kubernetes, &world.cloudflare);
        let entries = ["/", "/admin"].map(|path| edge.visit("blog.example.com", path));
        writeln!(text, "{}gate: {failed:?}\nedge: {entries:?}\n", view(&findings)).unwrap();
    }
    text
}

#[test]
fn a_login_on_a_path_of_a_served_site() {
    serving(&route("site", "/", ""), false, async |world| {
        let admin = route("admin", "/admin", LOGIN);
        let edits = [
            Apply(admin.clone()),
            Apply(route("site", "/", PUBLIC)),
            Delete(admin),
            Apply(route("admin", "/admin", PUBLIC)),
        ];
        expect![[r#"
            ! blog.example.com/admin goes down
                Why      Access (no application): requests return 503 until the route's login exists; if that lasts, see the route's Events
                Admits   anybody, without a login, as before
                Path     /admin is new, and goes to a fixed answer with status 503
            Plan: 1 route has an error, 1 path goes down. 1 write to Cloudflare. (1)
            gate: ["--fail-on down: blog.example.com/admin would go down"]
            edge: [Some(Public), None]

            ~ blog.example.com changes
                Admits   at /: anybody, without a login, as before
                Admits   at /admin: bob@example.com
                Path     /admin goes to Service default/web:80, in place of a fixed answer with status 503
                Login    cloudflared starts to check it at /admin
            + bob@example.com gains blog.example.com/admin
            Plan: 1 host changes, 1 user gains access. 2 writes to Cloudflare. (2)
            gate: []
            edge: [Some(Public), Some(Login)]

            ~ blog.example.com changes
                Admits   at /: anybody, without a login, as before
                Admits   at /admin: bob@example.com
                Path     /admin is removed, and went to Service default/web:80
            Plan: 1 host changes. 1 write to Cloudflare. (2)
            gate: []
            edge: [Some(Public), Some(Login)]

            ! blog.example.com/admin becomes public
                Why      no Access application covers it
                Admits   anybody, without a login
                Path     /admin is new, and goes to Service default/web:80
            Plan: 1 path becomes public. 2 writes to Cloudflare. (2)
            gate: ["--fail-on public: strangers would no longer be kept out of blog.example.com/admin; require a login that names its users, or pass --allow-public for a host or path that is meant to be public"]
            edge: [Some(Public), Some(Public)]

        "#]].assert_eq(&story(world, &edits).await);
    });
}

#[test]
fn a_path_is_opened_and_closed_again() {
    serving(&route("site", "/", LOGIN), false, async |world| {
        let edits = [
            Apply(route("admin", "/admin", PUBLIC)),
            Apply(route("admin", "/admin", LOGIN)),
            Apply(route("site", "/", PUBLIC)),
        ];
        expect![[r#"
            ! blog.example.com/admin becomes public
                Why      its policy "kflare.dev/public" lets everyone bypass Access
                Admits   at /admin: anybody, without a login
                Admits   at /: bob@example.com
                Path     /admin is new, and goes to Service default/web:80
            Plan: 1 path becomes public. 2 writes to Cloudflare. (2)
            gate: ["--fail-on public: strangers would no longer be kept out of blog.example.com/admin; require a login that names its users, or pass --allow-public for a host or path that is meant to be public"]
            edge: [Some(Login), Some(Public)]

            ~ blog.example.com/admin gets a login
                Admits   bob@example.com
                Login    cloudflared starts to check it at /admin
            Plan: 1 path gets a login. 2 writes to Cloudflare. (2)
            gate: []
            edge: [Some(Login), Some(Login)]

            ! blog.example.com/ becomes public
                Why      no Access application covers it
                Admits   at /: anybody, without a login
                Admits   at /admin: bob@example.com
                Login    cloudflared stops checking it
            Plan: 1 path becomes public, 1 resource to change. 2 writes to Cloudflare. (2)
            gate: ["--fail-on public: strangers would no longer be kept out of blog.example.com/; require a login that names its users, or pass --allow-public for a host or path that is meant to be public"]
            edge: [Some(Public), Some(Login)]

        "#]].assert_eq(&story(world, &edits).await);
    });
}

#[test]
fn a_public_path_with_a_final_slash_fails_the_gate_and_is_not_down() {
    serving(&route("site", "/", LOGIN), false, async |world| {
        let hook = route("hook", "/hook/", PUBLIC).replace("Prefix", "ImplementationSpecific");
        let findings = plan_of(world, &Apply(hook)).await;
        assert_eq!(failures(&findings, &[FailOn::Down], ""), [""; 0]);
        assert_eq!(failures(&findings, &[FailOn::Public], "").len(), 1, "{}", view(&findings));
    });
}

#[test]
fn an_application_that_is_deleted_with_its_route_stays() {
    let spec = "domain: blog.example.com/admin, policies: [{policyRef: {name: staff}}]";
    let admin =
        resource("AccessApplication", "admin", spec) + &route("admin", "/admin", "kflare.dev/access: admin");
    serving(&(route("site", "/", "") + &admin), false, async |world| {
        expect![[r#"
            ~ blog.example.com changes
                Admits   at /: anybody, without a login, as before
                Admits   at /admin: me@example.com
                Path     /admin is removed, and went to Service default/web:80
                Login    cloudflared stops checking it at blog.example.com/admin
            Plan: 1 resource is blocked, 1 host changes. 1 write to Cloudflare. (1)
            gate: []
            edge: [Some(Public), Some(Login)]

        "#]]
        .assert_eq(&story(world, &[Delete(admin.clone())]).await);
    });
}

#[test]
fn a_plan_of_everything_lists_the_paths_that_an_upgrade_opens() {
    serving(&(route("site", "/", LOGIN) + &route("hook", "/hook", "")), false, async |world| {
        // That is what an earlier release leaves: the annotation, and no bypass.
        world.crash();
        apply(world, &route("hook", "/hook", PUBLIC));
        let findings = ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap();
        expect![[r#"
            ! blog.example.com/hook becomes public
                Why      its policy "kflare.dev/public" lets everyone bypass Access
                Admits   at /hook: anybody, without a login
                Admits   at /: bob@example.com
            Plan: 1 path becomes public. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&findings));
    });
}
