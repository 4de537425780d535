//! Tests that a plan leads with the answer, in the user's terms, and that it hides no change.

use std::fmt::Write as _;

use expect_test::expect;
use kinds::cloudflared::LiveRule;
use routing::index::preview::LiveState;
use serde_json::json;

use super::super::gate::FailOn;
use super::super::text::fields::Fields;
use super::clusters::with_options;
use super::gate::failures;
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{HOST, ingress, object, plan_of, record, resource, serve, serving};
use super::*;
use crate::output::terminal::width;
use crate::preview::routes::{Difference, differences, refusal};

const README: &str = include_str!("../../../../../../README.md");

/// What every plan of every test must keep.
pub(super) fn assert_readable(findings: &Findings, manifests: &str) {
    let text = text::render(findings, Style::default());
    assert!(text.lines().all(|line| width(line) <= 100), "a line is too long:\n{text}");
    let unwrapped = text::changes(findings, Style::default());
    if !manifests.contains("{\"") && !manifests.contains("{\\\"") {
        assert!(!unwrapped.contains("{\"") && !unwrapped.contains("[\"name\""), "raw JSON:\n{text}");
    }
    if !findings.objects.iter().any(|object| object.member.kind == "TunnelConfiguration") {
        assert!(!unwrapped.contains("audTag"), "an audience tag:\n{text}");
    }
    let Some(served) = &findings.served else { return };
    let hosts = part(findings, &[Section::Hosts, Section::Anyway]);
    let mut changed = BTreeSet::new();
    for tunnel in served.tunnels().filter(|tunnel| refusal(tunnel).is_none()) {
        let new = tunnel.rules.iter().zip(differences(tunnel)).filter(|(_, is)| *is == Difference::New);
        changed.extend(new.filter_map(|(rule, _)| rule.host.as_deref()));
        if matches!(tunnel.live, LiveState::Known(_)) {
            changed.extend(served.removed(tunnel).into_iter().filter_map(|rule| LiveRule::read(rule).host));
        }
    }
    let records = served.routes.zones.values().flatten().filter(|plan| !plan.writes.is_empty());
    for host in changed.into_iter().chain(records.map(|plan| plan.host.as_str())) {
        assert!(hosts.contains(&format!(" {host}")), "only --verbose shows the change of {host}:\n{text}");
    }
}

fn service(name: &str) -> String {
    object("v1", "Service", name, "ports: [{port: 80}]")
}

/// An Ingress whose paths are given as `PATH=SERVICE`.
fn route(host: &str, paths: &str, annotations: &str) -> String {
    let path = |pair: &str| {
        let (path, service) = pair.split_once('=').unwrap();
        format!(
            "{{path: {path}, pathType: Prefix, backend: {{service: {{name: {service}, port: {{number: 80}}}}}}}}"
        )
    };
    let paths = Vec::from_iter(paths.split(' ').map(path)).join(", ");
    let spec =
        format!("ingressClassName: blue, rules: [{{host: {host}.example.com, http: {{paths: [{paths}]}}}}]");
    object("networking.k8s.io/v1", "Ingress", &format!("{host}, annotations: {{{annotations}}}"), &spec)
}

#[test]
fn the_ingress_of_the_readme_gets_the_plan_that_the_readme_shows() {
    let block = |language: &str| {
        README.split(&format!("```{language}\n")).nth(1).unwrap().split("```").next().unwrap()
    };
    with_options("", "apply ../load_balancer/zone.yaml", async |runner| {
        let neighbour = ingress("cloudflare-tunnel", "web", "kflare.dev/login: me@example.com");
        serve(&mut runner.world, &(neighbour + &service("blog"))).await;
        let findings = plan_of(&mut runner.world, &Apply(block("yaml").to_owned())).await;
        assert_eq!(
            text::render(&findings, Style::default()),
            block("text").replace("tunnel web", "tunnel edge")
        );
    });
}

/// Plans ordinary edits of two hosts.
fn plans_of_edits() -> String {
    let mut shown = String::new();
    let (login, public) = ("kflare.dev/login: ann@example.com", "kflare.dev/public: 'true'");
    let hook = |service: &str| {
        route("wiki", &format!("/hook={service}"), public).replacen("name: wiki,", "name: hook,", 1)
    };
    let served = service("wiki")
        + &service("api")
        + &route("wiki", "/=wiki", login)
        + &route("www", "/=web /api=api", "");
    serving(&(served + &hook("api")), false, async |world| {
        let zone = world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned();
        let address = json!({ "type": "A", "name": "old", "content": "192.0.2.1", "proxied": true });
        world.cloudflare.put_record(&zone, address).unwrap();
        for (name, edit) in [
            ("a public path gets a protected Service", Apply(hook("wiki"))),
            ("a public path goes", Delete(hook("api"))),
            ("paths", Apply(route("www", "/=wiki /v2=api", ""))),
            (
                "a setting",
                Apply(route("www", "/=web /api=api", "kflare.dev/http-host-header: inner.example.com")),
            ),
            ("dot segments", Apply(route("www", "/=web /api=api", "kflare.dev/allow-dot-segments: 'true'"))),
            ("the tunnel", Apply(route("www", "/=web /api=api", "").replace("blue", "spare"))),
            ("a login", Apply(route("www", "/=web /api=api", login))),
            ("an adoption", Apply(route("old", "/=web", "kflare.dev/adoption-policy: adopt"))),
            ("a deletion", Delete(route("www", "/=web /api=api", ""))),
        ] {
            let _ =
                writeln!(shown, "# {name}\n{}", text::render(&plan_of(world, &edit).await, Style::default()));
        }
    });
    shown
}

#[test]
fn each_change_of_a_rule_or_a_record_has_a_line_under_its_host() {
    expect![[r#"
        # a public path gets a protected Service
        ~ wiki.example.com changes
            Admits   at /hook: anybody, without a login, as before
            Admits   at /: ann@example.com
            Path     /hook goes to Service default/wiki:80, in place of Service default/api:80
            Note     Service default/wiki also serves wiki.example.com/, behind a login

        Plan: 1 host changes. 1 write to Cloudflare.

        # a public path goes
        ~ wiki.example.com/hook gets a login
            Admits   ann@example.com
            Path     /hook is removed, and went to Service default/api:80

        Plan: 1 path gets a login. 2 writes to Cloudflare.

        # paths
        ~ www.example.com changes, and stays public
            Goes to  Service default/wiki:80, in place of Service default/web:80
            Path     /api is removed, and went to Service default/api:80
            Path     /v2 is new, and goes to Service default/api:80
            Note     Service default/wiki also serves wiki.example.com/, behind a login

        Plan: 1 host changes. 1 write to Cloudflare.

        # a setting
        ~ www.example.com changes, and stays public
            Origin   httpHostHeader: (not set) -> inner.example.com
            Origin   at /api, httpHostHeader: (not set) -> inner.example.com

        Plan: 1 host changes. 1 write to Cloudflare.

        # dot segments
        ~ www.example.com changes, and stays public
            Path     requests with .. are no longer refused

        Plan: 1 host changes. 1 write to Cloudflare.

        # the tunnel
        ~ www.example.com changes, and stays public
            Through  the tunnel spare, in place of the tunnel blue
            DNS      its CNAME record now leads to the tunnel spare

        Plan: 1 host changes. 3 writes to Cloudflare.

        # a login
        ~ www.example.com gets a login
            Admits   ann@example.com
            Login    cloudflared starts to check it at /, /api

        Plan: 1 host gets a login. 3 writes to Cloudflare.

        # an adoption
        ~ old.example.com gets a route
            Admits   anybody, without a login
            Goes to  Service default/web:80, through the tunnel blue
            DNS      the existing A record in example.com is deleted to make room
            DNS      a new CNAME in example.com

        Plan: 1 host changes. 2 writes to Cloudflare.

        # a deletion
        - www.example.com is withdrawn
            Why      no manifest asks for it
            Went to  Service default/web:80, through the tunnel blue
            Path     /api went to Service default/api:80
            DNS      its CNAME record in example.com is deleted

        Plan: 1 host is withdrawn. 2 writes to Cloudflare.

    "#]]
    .assert_eq(&plans_of_edits());
}

#[test]
fn what_fails_the_gate_or_destroys_data_comes_before_the_hosts_and_those_before_the_rest() {
    let store =
        resource("D1Database", "orders, annotations: {kflare.dev/deletion-policy: delete}", "name: orders");
    let kept = store + &record("mail", "type: TXT, content: a") + &ingress("blue", "web", "");
    serving(&kept, false, async |world| {
        let mut findings = plan_of(world, &Delete(kept.clone())).await;
        findings.gate_failures = failures(&findings, &[FailOn::Withdrawn], "");
        expect![[r#"
            ! --fail-on withdrawn: shop.example.com would no longer be served; restore what is missing, or pass
                  --allow-withdrawn for a host that is meant to go

            Summary
            - 1 change destroys data: D1Database default/orders
            - 1 host is withdrawn: shop.example.com
            - 2 resources to delete: D1Database default/orders, DNSRecord default/mail

            - D1Database default/orders is deleted (a.yaml:2)
                will delete orders from Cloudflare
                Deleting it destroys its data: every table and row in the database.

            - shop.example.com is withdrawn
                Why      no manifest asks for it
                Went to  Service default/web:80, through the tunnel blue
                DNS      its CNAME record in example.com is deleted

            - DNSRecord default/mail is deleted (a.yaml:4)
                will delete TXT mail.example.com a from Cloudflare

            Plan: 1 change destroys data, 1 host is withdrawn, 2 resources to delete. 4 writes to Cloudflare.
        "#]].assert_eq(&text::render(&findings, Style::default()));
        let verbose = text::render(&findings, Style { verbose: true, ..Style::default() });
        assert!(
            verbose.contains("Rules of Tunnel default/blue")
                && verbose.contains(&format!("_ctic_managed.{HOST}")),
            "{verbose}"
        );
    });
}

#[test]
fn a_plan_of_many_hosts_begins_with_a_summary_that_fits_one_screen() {
    serving("", false, async |world| {
        let login = |number| if number == 17 { "" } else { "kflare.dev/login: ann@example.com" };
        let routes: String =
            (0..30).map(|number| route(&format!("app{number}"), "/=web", login(number))).collect();
        let findings = plan_of(world, &Apply(routes + &record("mail", "type: TXT, content: a"))).await;
        let text = text::render(&findings, Style::default());
        expect![[r#"
            Summary
            ! 1 new public host: app17.example.com
            + 29 new hosts behind a login: app0.example.com, app1.example.com, app10.example.com and 26 more
            + 1 resource to create: DNSRecord default/mail"#]]
        .assert_eq(text.split("\n\n").next().unwrap());
        assert!(
            text.contains("+ each of 29 hosts is new, behind a login\n    Admits   ann@example.com\n"),
            "{text}"
        );
        assert!((0..30).all(|number| text.contains(&format!(" app{number}.example.com"))), "{text}");
    });
}

#[test]
fn the_fields_of_every_sample_have_the_names_of_its_manifest() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let samples = Vec::from_iter(manifest::SAMPLES.iter().map(|(_, text)| *text)).join("---\n");
        let samples = samples.replace(kinds::names::TOKEN_PLACEHOLDER, harness::world::TOKEN);
        let findings = ask(world, Ask::apply(&samples)).await.unwrap();
        let (mut created, mut foreign) = (BTreeSet::new(), Vec::new());
        for object in &findings.objects {
            let Some(Action::Create(body, more)) = object.actions.first() else { continue };
            let kind = kinds::kind(object.member.kind).unwrap();
            let (schema, specs, owners) = (&kind.spec_schema(), &object.specs, &findings.owners);
            let lines =
                Fields { kind, schema, specs, namespace: "default", owners }.created(body, more).join("\n");
            let known = format!("{schema}{}", specs.after);
            for name in lines.split([' ', '{', '\n']).filter_map(|word| word.strip_suffix(':')) {
                if !known.contains(&format!("\"{name}\":")) {
                    foreign.push(format!("{} {name}", kind.name));
                }
            }
            created.insert(kind.name);
        }
        // A token shows the rights that follow from its permissions, and a manifest's filters have Cloudflare's names too.
        assert_eq!(foreign, ["APIToken rights", "NotificationPolicy tunnel_id"]);
        assert!(created.len() > 45, "{created:?}");
    });
}

#[test]
fn a_field_that_cloudflare_stores_in_another_form_differs_as_in_the_manifest_unless_it_has_drifted() {
    let list = |code: u16| {
        let item =
            format!("{{sourceURL: example.com/a, targetURL: 'https://example.com/b', statusCode: {code}}}");
        resource("BulkRedirectList", "moved", &format!("name: moved, items: [{item}]"))
    };
    serving(&list(301), false, async |world| {
        let mut shown = part(&plan_of(world, &Apply(list(302))).await, &[Section::Resources]);
        let other =
            json!({ "redirect": { "source_url": "example.com/c", "target_url": "https://example.net/" } });
        world.cloudflare.set_object("list", "moved", &json!({ "items": [other] })).unwrap();
        shown += &part(&plan_of(world, &Apply(list(302))).await, &[Section::Resources]);
        expect![[r#"
            ~ BulkRedirectList default/moved changes (a.yaml:2)
                items:
                  - sourceURL: example.com/a
                    statusCode: 301
                    targetURL: https://example.com/b
                  + sourceURL: example.com/a
                    statusCode: 302
                    targetURL: https://example.com/b
            ~ BulkRedirectList default/moved changes (a.yaml:2)
                items:
                  - redirect:
                      source_url: example.com/c
                      status_code: 301
                      target_url: https://example.net/
                  + redirect:
                      source_url: example.com/a
                      status_code: 302
                      target_url: https://example.com/b
        "#]]
        .assert_eq(&shown);
    });
}
