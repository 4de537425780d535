//! Tests the plans of routes that have the annotation `kflare.dev/login`.

use expect_test::expect;
use harness::edge::{Edge, Entry};
use serde_json::json;

use super::super::gate::FailOn;
use super::audiences::view;
use super::gate::failures;
use super::people::add_to_dashboard;
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{HOST, carry_out, class, ingress, object, plan_of, serve, serving, tunnel};
use super::*;

const WIKI: &str = "wiki.example.com";

fn wiki(login: &str) -> String {
    let route = ingress("cloudflare-tunnel", "web", &format!("kflare.dev/login: '{login}'"));
    route.replace(HOST, WIKI).replace("name: shop,", "name: wiki, labels: {app: wiki},")
}

/// The resources of a plan and its view, which must pass every gate.
fn said(findings: &Findings) -> String {
    let failures = failures(findings, &[FailOn::Down, FailOn::Public, FailOn::NewPublic], "");
    let entries = part(findings, &[Section::Resources]);
    assert_eq!(failures, [""; 0], "{entries}{}", view(findings));
    entries + &view(findings)
}

#[test]
fn the_application_is_shown_before_it_exists() {
    serving("", false, async |world| {
        let edit = Apply(wiki("bob@example.com, @example.org, staff"));
        expect![[r#"
            + wiki.example.com is new, behind a login
                Admits   @example.org, bob@example.com, me@example.com
                Goes to  Service default/web:80, through the tunnel edge
                DNS      a new CNAME in example.com
            Plan: 1 new host. 4 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&said(&plan_of(world, &edit).await));
        carry_out(world, &edit).await;
        assert_eq!(Edge::new(&world.kubernetes, &world.cloudflare).visit(WIKI, "/"), Some(Entry::Login));
        assert!(plan_of(world, &edit).await.is_at_rest());
    });
}

#[test]
fn the_application_is_shown_without_a_cluster() {
    serving("", false, async |world| {
        world.crash();
        let account = world.cloudflare.zones()[0]["account"]["id"].as_str().unwrap().to_owned();
        let spec = format!("accountID: '{account}', tokenSecretRef: {{name: token, namespace: default}}");
        let manifests = object(kinds::names::API_VERSION, "CloudflareAccount", "main", &spec)
            + &tunnel("own")
            + &class("own")
            + "---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}\n"
            + &wiki("bob@example.com").replace("cloudflare-tunnel", "own");
        let findings = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
        let application = |findings: &Findings| {
            assert!(!findings.is_blocked(), "{}", text::changes(findings, Style::default()));
            let objects = findings.objects.iter();
            let mut applications = objects.filter(|object| object.member.kind == "AccessApplication");
            applications.next().unwrap().actions[0].clone()
        };
        assert!(matches!(application(&findings), Action::Create(..)));

        world.start();
        serve(world, &wiki("bob@example.com")).await;
        world.crash();
        let findings = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
        // With a registry, the plan can know that the object is this owner's.
        let action = application(&findings);
        assert!(matches!(action, Action::Assume(_) | Action::Claim(_)), "{action:?}");
    });
}

#[test]
fn an_edit_of_the_annotation_speaks_of_people() {
    serving(&wiki("ann@example.com, bob@example.com"), false, async |world| {
        add_to_dashboard(world, "crm.example.com", &json!({ "email": { "email": "bob@example.com" } }));
        let edit = Apply(wiki("Ann@example.com, carol@example.com, staff,"));
        expect![[r#"
            ~ wiki.example.com changes
                Admits   ann@example.com, carol@example.com, me@example.com
                Login    its list of people changes
            - bob@example.com loses wiki.example.com, and keeps crm.example.com
                an open session can last up to 24h, unless you revoke it in the dashboard
            + carol@example.com gains wiki.example.com
            + me@example.com gains wiki.example.com, and keeps shop.example.com
            Plan: 1 host changes, 1 user loses access, 2 users gain access. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&said(&plan_of(world, &edit).await));
    });
}

#[test]
fn no_mode_deletes_the_application_of_a_route_that_stays() {
    let route = wiki("bob@example.com");
    serving(&route, false, async |world| {
        world.crash();
        let renamed = route.replace("name: wiki,", "name: docs,");
        let created = format!("{}=login", kinds::names::CREATED_FOR);
        for question in [
            Ask { prune: Some("app=wiki"), ..Ask::apply(&route) },
            Ask { prune: Some("app=wiki"), ..Ask::apply(&renamed) },
            Ask { prune: Some(&created), ..Ask::apply(&route) },
            Ask { all: true, ..Ask::apply("") },
        ] {
            // The selectors match no manifest, which a gate would refuse.
            let findings = Findings { gaps: Vec::new(), ..ask(world, question).await.unwrap() };
            let said = said(&findings);
            assert!(findings.counts().calls == 0 && !findings.is_blocked(), "{question:?}\n{said}");
            assert!(
                !said.contains("AccessApplication") && findings.visitors.view.people.is_empty(),
                "{said}"
            );
        }
    });
}

#[test]
fn the_application_is_deleted_with_its_last_route() {
    let route = wiki("bob@example.com");
    serving(&route, false, async |world| {
        let mut deleted = plan_of(world, &Delete(route.clone())).await;
        world.crash();
        let mut pruned = ask(world, Ask { prune: Some("app=wiki"), ..Ask::apply("") }).await.unwrap();
        deleted.refuse_data_loss();
        pruned.refuse_data_loss();
        assert_eq!(said(&deleted), said(&pruned));
        expect![[r#"
            - wiki.example.com is withdrawn
                Why      no manifest asks for it
                Went to  Service default/web:80, through the tunnel edge
                DNS      its CNAME record in example.com is deleted
            - bob@example.com loses wiki.example.com, and keeps no host
            Plan: 1 host is withdrawn, 1 user loses access. 3 writes to Cloudflare. (2)
        "#]]
        .assert_eq(&said(&deleted));
    });
}
