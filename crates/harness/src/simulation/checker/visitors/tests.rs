//! Plants wrong verdicts, also next to each excuse, and tests that the comparison with the edge finds them.

use std::path::Path;

use serde_json::json;

use super::super::exemption_tests::{in_account, resource, zone};
use super::{Verdicts, compare, prepare};
use crate::edge::Entry;
use crate::scenario::{Mode, Runner, Script, simulate};

const HOST: &str = "web.example.com";

/// An Ingress that works, for [`HOST`].
const SERVED: &str = "world ingress=on
    cf create zone example.com status=active
    apply class.yaml
    apply web.yaml
    settle
    cf connect tunnel edge
    advance 15m";

/// What the comparison finds after these steps, if kflare says this about every host.
fn found(steps: &str, is_down: bool, entry: Option<Entry>) -> String {
    let script =
        Script::parse("test", Path::new("../../scenarios/ingress"), &format!("{SERVED}\n{steps}")).unwrap();
    simulate(async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        runner.run().await.unwrap();
        prepare(&mut runner.world).await;
        let down = is_down.then(|| (HOST.to_owned(), "planted".to_owned())).into_iter().collect();
        compare(&runner.world, &runner.world, &Verdicts { down, entry: Box::new(move |_, _| entry) })
            .join("\n")
    })
    .unwrap()
}

/// Requires that the verdict "not down" is excused after the first steps, and wrong after the second.
#[track_caller]
fn excuses_only(excused: &str, similar: &str, end: &str) {
    assert_eq!(found(excused, false, None), "");
    let problem = found(similar, false, None);
    assert!(problem.contains(end) && problem.contains("does not call the host down"), "{problem}");
}

#[test]
fn each_rule_finds_its_wrong_verdict() {
    assert_eq!(found("", false, Some(Entry::Public)), "");
    assert_eq!(found("delete service/web", true, None), "");
    assert_eq!(
        found("delete service/web", false, None),
        "in cluster main: https://web.example.com/ of Ingress default/web ends as 503 status (the rule returns the \
         fixed status 503), but kflare does not call the host down"
    );
    assert!(found("", true, None).ends_with("kflare calls the host down: planted"));
    assert!(found("", false, Some(Entry::Login)).ends_with("its entry is public, but kflare says login"));
}

#[test]
fn a_login_without_a_policy_fails_only_the_host_that_it_covers_completely() {
    let application = |domain: &str| {
        let spec = json!({ "accountRef": { "name": "main" }, "domain": domain });
        resource("AccessApplication", "closed", &spec)
    };
    excuses_only(&application("web.example.com/elsewhere"), &application(HOST), "403 denied");
}

#[test]
fn a_dashboard_edit_excuses_only_its_own_host_and_step() {
    excuses_only(
        "cf delete record web.example.com CNAME",
        "cf create record other A content=192.0.2.1\ndelete service/web",
        "503 status",
    );
    let application = |host: &str| format!("cf create access-application {host}");
    assert_eq!(found(&application(HOST), false, Some(Entry::Public)), "");
    assert_ne!(found(&application("other.example.com"), false, Some(Entry::Login)), "");
    assert_ne!(found(&format!("{}/admin\ndelete service/web", application(HOST)), false, None), "");
}

#[test]
fn a_dashboard_edit_excuses_nothing_once_it_has_been_read() {
    let moved = "cf set zone example.com status=moved";
    let zone = zone();
    let observe =
        r#"patch zone/it {"metadata": {"annotations": {"kflare.dev/management-policy": "observe"}}}"#;
    excuses_only(moved, &format!("{moved}\nadvance 1m\n{zone}{observe}"), "in a moved zone");
}

#[test]
fn a_lost_connection_is_excused_only_until_the_tunnel_is_read() {
    let drop = "cf disconnect tunnel edge";
    let tunnel = in_account("Tunnel", "edge", json!({ "name": "edge" }));
    let observe =
        r#"patch tunnel/edge {"metadata": {"annotations": {"kflare.dev/management-policy": "observe"}}}"#;
    excuses_only(drop, &format!("{drop}\nadvance 1m\n{tunnel}{observe}"), "530 no-connection");
}

#[test]
fn a_slice_excuses_only_missing_endpoints() {
    let slice = json!({
        "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4", "endpoints": [],
        "metadata": { "name": "web-1", "labels": { "kubernetes.io/service-name": "web" } },
    });
    excuses_only(&format!("apply {slice}"), &format!("apply {slice}\ndelete service/web"), "503 status");
}

#[test]
fn a_missing_record_is_excused_only_if_no_manifest_asks_for_it() {
    let rename = |is_disabled: bool| {
        let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
        let annotations = json!({ "kflare.dev/disable-dns-management": is_disabled.to_string() });
        let spec = json!({ "rules": [{ "host": "web.example.org" }], "defaultBackend": backend });
        format!("patch ingress/web {}", json!({ "metadata": { "annotations": annotations }, "spec": spec }))
    };
    excuses_only(&rename(true), &rename(false), "404 no-zone");
}

#[test]
fn a_pause_excuses_only_an_object_that_was_served() {
    let pause = r#"patch ingress/web {"metadata": {"annotations": {"kflare.dev/paused": "true"}}}"#;
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let spec = json!({ "rules": [{ "host": "new.example.com" }], "defaultBackend": backend });
    let edited = format!("{pause}\npatch ingress/web {}", json!({ "spec": spec }));
    excuses_only(
        &edited,
        &format!("delete ingress/web\nsettle\ncrash\napply web.yaml\n{pause}\nstart"),
        "404 no-record",
    );
}

#[test]
fn missing_rules_are_excused_only_in_a_tunnel_that_is_not_the_clusters() {
    let elsewhere = "cf create tunnel other config_src=cloudflare
        cf delete record web.example.com CNAME
        cf create record web.example.com CNAME proxied=true content=@tunnel/other";
    excuses_only(elsewhere, "cf create tunnel other config_src=cloudflare\ndelete service/web", "503 status");
}

#[test]
fn a_tunnels_address_is_excused_only_if_the_tunnel_is_unknown() {
    let adopt = r#"patch zone/it {"metadata": {"annotations": {"kflare.dev/adoption-policy": "adopt"}}}"#;
    let steps = |is_proxied: bool| {
        let content = "11111111-2222-4333-8444-555555555555.cfargotunnel.com";
        let spec = json!({ "zoneRef": { "name": "it" }, "name": "a", "type": "CNAME", "content": content, "proxied": is_proxied });
        format!("{}{adopt}\n{}", zone(), resource("DNSRecord", "a", &spec))
    };
    excuses_only(&steps(true), &steps(false), "404 dns-only");
}
