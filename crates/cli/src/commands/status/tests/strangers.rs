//! Tests that the Warning, the trace, the plan and the edge agree on who is a stranger.

use harness::checker::visitors::Verdicts;
use harness::edge::Edge;
use model::finding::Entry::{Anybody, Login, Public};

use super::*;
use crate::commands::plan::tests::planned;

const ME: &str = "{email: {email: me@example.com}}";
const EVERYONE: &str = "{everyone: {}}";
const GERMANY: &str = "{geo: {countryCode: DE}}";

fn provider(name: &str, more: &str) -> String {
    let secret = if more.contains("clientID") { ", clientSecretRef: {name: oauth, key: secret}" } else { "" };
    resource(
        "AccessIdentityProvider",
        name,
        &format!("accountRef: {{name: main}}, name: {name}, type: {name}, config: {{{more}}}{secret}"),
    )
}

fn application(policies: &[String], providers: &str) -> String {
    let providers = Vec::from_iter(
        providers.split_whitespace().map(|name| json!({"identityProviderRef": {"name": name}})),
    );
    let named = policies.iter().enumerate().map(|(number, policy)| format!("{{name: p{number}, {policy}}}"));
    let policies = Vec::from_iter(named).join(", ");
    let spec = format!(
        "accountRef: {{name: main}}, domain: web.example.com, policies: [{policies}], allowedIdps: {}",
        json!(providers)
    );
    resource("AccessApplication", "web", &spec)
}

/// Policies and the offered providers, with who may enter and words of the warning.
fn rows() -> Vec<(Vec<String>, &'static str, model::finding::Entry, &'static str)> {
    let method = |name: &str| format!("{{loginMethod: {{identityProviderRef: {{name: {name}}}}}}}");
    let domain = |domain: &str| format!("{{emailDomain: {{domain: {domain}}}}}");
    let policy = |decision: &str, include: &str, more: &str| {
        format!("decision: {decision}, include: [{include}], {more}")
    };
    let allow = |include: &str, more: &str| vec![policy("allow", include, more)];
    let (in_germany, abroad) = (format!("require: [{GERMANY}]"), format!("exclude: [{GERMANY}]"));
    vec![
        (allow(EVERYONE, ""), "google", Anybody, "anybody with a Google account"),
        (allow(&format!("{ME}, {}", method("github")), ""), "", Anybody, "anybody with a GitHub account"),
        (allow(&method("github"), ""), "google", Login, ""),
        (allow(EVERYONE, ""), "okta cloudflare", Login, ""),
        (allow(&method("okta"), ""), "", Login, ""),
        (allow(EVERYONE, &in_germany), "", Anybody, "anybody with a mail address"),
        (allow(ME, &in_germany), "", Login, ""),
        (
            [vec![policy("deny", EVERYONE, &abroad)], allow(EVERYONE, "")].concat(),
            "",
            Anybody,
            "anybody with a mail address",
        ),
        ([vec![policy("deny", EVERYONE, "")], allow(EVERYONE, "")].concat(), "", Login, ""),
        (
            vec![policy("non_identity", GERMANY, "")],
            "",
            Public,
            "everyone in a country or network without a login",
        ),
        (vec![policy("non_identity", "{ip: {ip: 192.0.2.0/24}}", "")], "", Login, ""),
        (allow(&domain("gmail.com"), ""), "", Anybody, "anybody with an address at gmail.com"),
        (allow(&domain("gmail.com"), ""), "okta", Login, ""),
        (allow(&domain("example.com"), ""), "", Login, ""),
        (allow("{email: {email: me@gmail.com}}", ""), "", Login, ""),
    ]
}

#[test]
fn a_stranger_is_whoever_no_rule_names() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        apply(
            world,
            "{apiVersion: v1, kind: Secret, metadata: {name: oauth}, stringData: {secret: example}}",
        );
        let client = "clientID: example";
        let providers = provider("google", client)
            + &provider("github", client)
            + &provider("cloudflare", "restrictToAccountMembers: true");
        apply(
            world,
            &(providers + &provider("okta", "clientID: example, oktaAccount: 'https://example.okta.com'")),
        );
        for (policies, providers, entry, warning) in rows() {
            apply(world, &application(&[format!("decision: allow, include: [{ME}]")], ""));
            run(world).await;
            world
                .cloudflare
                .connect_tunnel(world.cloudflare.tunnels()[0]["id"].as_str().unwrap(), 4)
                .unwrap();
            let edit = application(&policies, providers);
            let announced = planned(world, &edit).await["visitors"]["changes"][0]["entryAfter"].clone();
            // A policy without a login is announced even if it admits no stranger.
            let is_announced = entry != Login || edit.contains("non_identity");
            assert_eq!(announced, json!(is_announced.then_some(entry)), "{edit}");
            apply(world, &edit);
            run(world).await;
            assert_eq!(
                followed(&read(world, world.ways().0).await, "web.example.com", None).entry,
                entry,
                "{edit}"
            );
            let at_edge = Edge::new(&world.kubernetes, &world.cloudflare).visit("web.example.com", "/");
            assert_eq!(at_edge, Verdicts::entry_at_edge(entry), "{edit}");
            let status = world.kubernetes.get("AccessApplication", Some("default"), "web").unwrap()["status"]
                .to_string();
            assert!(
                status.contains(warning) && status.contains("kflare.dev/open-login") != warning.is_empty(),
                "{edit}\n{status}"
            );
        }
    });
}
