//! Tests tunnel configurations against the CRD schema that the API server enforces.

use kinds::CRDS;
use sandbox::clock::Clock;
use sandbox::kubernetes::ApiServer;
use serde_json::{Value, json};

fn refusal(ingress: &Value) -> Option<String> {
    let clock = Clock::starting_at("2026-11-01T00:00:00Z".parse().expect("a time"));
    let server = ApiServer::new(clock, 1);
    let crds: Vec<Value> =
        CRDS.iter().map(|crd| serde_json::from_str(crd).expect("a generated CRD")).collect();
    server.install_crds(&crds).expect("the CRDs");
    let object = json!({
        "apiVersion": "kflare.dev/v1alpha1", "kind": "TunnelConfiguration",
        "metadata": { "name": "edge", "namespace": "default" },
        "spec": { "tunnelRef": { "name": "edge" }, "ingress": ingress },
    });
    server.apply_strictly(object).err().map(|status| status.message)
}

#[test]
fn the_schema_refuses_a_rule_for_everything_and_says_the_fix() {
    for catches_all in [json!({}), json!({ "hostname": "", "path": "" })] {
        let mut rule = catches_all;
        rule["service"] = json!("http://web:80");
        let said = refusal(&json!([rule])).unwrap_or_default();
        assert!(said.contains("spec.ingress[0]"), "{rule}: {said}");
        assert!(said.contains("hostname: a rule needs a hostname or a path"), "{rule}: {said}");
    }
    assert!(refusal(&json!([])).is_some(), "a configuration has a rule");
}

#[test]
fn a_hostname_that_can_never_match_is_refused_with_its_cause() {
    let said = |hostname: &str| refusal(&json!([{ "hostname": hostname, "service": "http://web:80" }]));
    for hostname in ["app.example.com.", "*.Example.com", "*"] {
        assert_eq!(said(hostname), None, "{hostname}");
    }
    let refused = [
        "https://app.example.com",
        "app.example.com:443",
        "app.example.com/api",
        "app.*.example.com",
        "app example.com",
    ];
    let causes = refused
        .map(|hostname| said(hostname).expect(hostname).rsplit("hostname: ").next().map(str::to_owned));
    assert_eq!(std::collections::BTreeSet::from(causes.clone()).len(), refused.len(), "{causes:?}");
}

#[test]
fn every_origin_setting_of_cloudflares_passes_the_schema() {
    let origin = json!({
        "connectTimeout": 10, "tlsTimeout": 10, "tcpKeepAlive": 30, "keepAliveConnections": 0, "keepAliveTimeout": 90,
        "noHappyEyeballs": true, "noTLSVerify": true, "http2Origin": false, "disableChunkedEncoding": true,
        "matchSNItoHost": true, "originServerName": "a.example.com", "httpHostHeader": "b.example.com",
        "caPool": "/etc/ca.pem", "proxyType": "socks",
        "access": { "required": true, "teamName": "example", "audTag": ["a1"] },
    });
    let rule = json!({ "path": "^/api", "service": "https://api:443", "originRequest": origin });
    assert_eq!(refusal(&json!([rule, { "hostname": "*.example.com", "service": "http://web:80" }])), None);
}
