//! Tests each Ingress annotation: the values that it accepts, the settings that it produces, and its error messages.

use std::fmt::Write as _;

use expect_test::expect;
use routing::tunnel::handover::RetainedRules;
use routing::tunnel::rule::{Source, TunnelRule};
use routing::tunnel::rules::assemble;
use routing::types::Notice;
use serde_json::Value;

use super::harness::World;

/// Renders the rule that these annotations produce, or their validation error.
fn outcome(annotations: &str) -> String {
    let world = World::read(&format!(
        "ingresses: [{{name: apps/web, annotations: {{{annotations}}}, rules: [{{host: a.b, paths: [Prefix /x web-a:80]}}]}}]"
    ));
    let exposed = world.exposed();
    if let Some(Notice::Invalid(error)) = exposed[0].notices.first() {
        return error.clone();
    }
    let first = assemble(&exposed, &[], &RetainedRules::new(), "cluster.local")
        .rules
        .iter()
        .find(|rule| rule.source != Source::Guard)
        .map(TunnelRule::to_json);
    let mut rule = first.unwrap_or_default();
    let service = rule["service"].as_str().unwrap().replace("web-a.apps.svc.cluster.local:80", "");
    let path = rule.get("path").and_then(Value::as_str).unwrap_or("-").to_owned();
    format!("{service} {path} {}", rule["originRequest"].take())
}

fn table(rows: &[&str]) -> String {
    rows.iter().fold(String::new(), |mut table, row| {
        writeln!(table, "{row}\n    {}", outcome(row)).unwrap();
        table
    })
}

#[test]
fn schemes_and_what_is_verified() {
    let rows = [
        "",
        "backend-protocol: https",
        "backend-protocol: HTTPS",
        "backend-protocol: https, no-tls-verify: 'false'",
        "backend-protocol: https, proxy-ssl-verify: 'on', origin-server-name: o.example",
        "backend-protocol: https, proxy-ssl-verify: 'off', origin-server-name: ''",
        "proxy-ssl-verify: 'on', origin-server-name: o.example",
        "proxy-ssl-verify: 'true'",
        "no-tls-verify: 'true'",
        "no-tls-verify: 'True'",
        "no-tls-verify: 'true', proxy-ssl-verify: whatever",
        "backend-protocol: tcp, http-host-header: h.example, proxy-ssl-verify: 'on', connect-timeout: 5s",
        "backend-protocol: ''",
        "backend-protocol: 'https://'",
        "backend-protocol: hello_world",
    ];
    expect![[r#"

            http:// ^/x(/|$) null
        backend-protocol: https
            https:// ^/x(/|$) {"noTLSVerify":true}
        backend-protocol: HTTPS
            https:// ^/x(/|$) {"noTLSVerify":true}
        backend-protocol: https, no-tls-verify: 'false'
            https:// ^/x(/|$) {"noTLSVerify":false}
        backend-protocol: https, proxy-ssl-verify: 'on', origin-server-name: o.example
            https:// ^/x(/|$) {"noTLSVerify":false,"originServerName":"o.example"}
        backend-protocol: https, proxy-ssl-verify: 'off', origin-server-name: ''
            https:// ^/x(/|$) {"noTLSVerify":true,"originServerName":""}
        proxy-ssl-verify: 'on', origin-server-name: o.example
            http:// ^/x(/|$) null
        proxy-ssl-verify: 'true'
            invalid value "true" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify, available values: "on" or "off"
        no-tls-verify: 'true'
            http:// ^/x(/|$) {"noTLSVerify":true}
        no-tls-verify: 'True'
            invalid value "True" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/no-tls-verify, available values: "true" or "false"
        no-tls-verify: 'true', proxy-ssl-verify: whatever
            annotations cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify and cloudflare-tunnel-ingress-controller.strrl.dev/no-tls-verify are mutually exclusive, remove one
        backend-protocol: tcp, http-host-header: h.example, proxy-ssl-verify: 'on', connect-timeout: 5s
            tcp:// - {"connectTimeout":5,"httpHostHeader":"h.example"}
        backend-protocol: ''
            invalid value "" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol, expect one of http, https, tcp, ssh, rdp, smb
        backend-protocol: 'https://'
            invalid value "https://" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol, expect one of http, https, tcp, ssh, rdp, smb
        backend-protocol: hello_world
            invalid value "hello_world" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol, expect one of http, https, tcp, ssh, rdp, smb
    "#]].assert_eq(&table(&rows));
}

#[test]
fn durations_numbers_and_switches() {
    let rows = [
        "connect-timeout: 30s, tls-timeout: 10s, tcp-keepalive: 1m30s, keepalive-timeout: 2h, keepalive-connections: '100'",
        "connect-timeout: 3000ms",
        "connect-timeout: 1500ms",
        "tls-timeout: 0s",
        "tcp-keepalive: -5s",
        "keepalive-timeout: '30'",
        "keepalive-timeout: ''",
        "keepalive-connections: '0'",
        "keepalive-connections: '-1'",
        "keepalive-connections: 1.5",
        "keepalive-connections: '99999999999'",
        "no-happy-eyeballs: 'true', disable-chunked-encoding: 'true'",
        "no-happy-eyeballs: 'false', disable-chunked-encoding: 'false', http2-origin: 'false'",
        "no-happy-eyeballs: 'yes'",
        "disable-chunked-encoding: ' true'",
        "backend-protocol: https, http2-origin: 'true'",
        "http2-origin: 'true'",
        "http2-origin: '1'",
        "http-host-header: ''",
        "no-such-setting: x",
    ];
    expect![[r#"
        connect-timeout: 30s, tls-timeout: 10s, tcp-keepalive: 1m30s, keepalive-timeout: 2h, keepalive-connections: '100'
            http:// ^/x(/|$) {"connectTimeout":30,"keepAliveConnections":100,"keepAliveTimeout":7200,"tcpKeepAlive":90,"tlsTimeout":10}
        connect-timeout: 3000ms
            http:// ^/x(/|$) {"connectTimeout":3}
        connect-timeout: 1500ms
            invalid value "1500ms" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/connect-timeout, expect a positive duration in whole seconds
        tls-timeout: 0s
            invalid value "0s" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/tls-timeout, expect a positive duration in whole seconds
        tcp-keepalive: -5s
            invalid value "-5s" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/tcp-keepalive, expect a positive duration in whole seconds
        keepalive-timeout: '30'
            invalid value "30" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-timeout, expect a Go duration string, such as "30s"
        keepalive-timeout: ''
            invalid value "" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-timeout, expect a Go duration string, such as "30s"
        keepalive-connections: '0'
            http:// ^/x(/|$) {"keepAliveConnections":0}
        keepalive-connections: '-1'
            invalid value "-1" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-connections, expect a non negative integer
        keepalive-connections: 1.5
            invalid value "1.5" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-connections, expect a non negative integer
        keepalive-connections: '99999999999'
            invalid value "99999999999" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-connections, expect a non negative integer
        no-happy-eyeballs: 'true', disable-chunked-encoding: 'true'
            http:// ^/x(/|$) {"disableChunkedEncoding":true,"noHappyEyeballs":true}
        no-happy-eyeballs: 'false', disable-chunked-encoding: 'false', http2-origin: 'false'
            http:// ^/x(/|$) {"disableChunkedEncoding":false,"http2Origin":false,"noHappyEyeballs":false}
        no-happy-eyeballs: 'yes'
            invalid value "yes" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/no-happy-eyeballs, available values: "true" or "false"
        disable-chunked-encoding: ' true'
            invalid value " true" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/disable-chunked-encoding, available values: "true" or "false"
        backend-protocol: https, http2-origin: 'true'
            https:// ^/x(/|$) {"http2Origin":true,"noTLSVerify":true}
        http2-origin: 'true'
            annotation cloudflare-tunnel-ingress-controller.strrl.dev/http2-origin "true" requires annotation kflare.dev/backend-protocol "https"
        http2-origin: '1'
            invalid value "1" for annotation cloudflare-tunnel-ingress-controller.strrl.dev/http2-origin, available values: "true" or "false"
        http-host-header: ''
            http:// ^/x(/|$) {"httpHostHeader":""}
        no-such-setting: x
            http:// ^/x(/|$) null
    "#]].assert_eq(&table(&rows));
}

#[test]
fn who_manages_dns_and_policies_of_our_own_are_not_guessed() {
    let desired_hosts = |annotations: &str| {
        let world = World::read(&format!("ingresses: [{{name: apps/web, annotations: {{{annotations}}}}}]"));
        let exposed = world.exposed();
        let desired_hosts = exposed[0].options.as_ref();
        desired_hosts
            .map(|desired_hosts| (desired_hosts.manages_dns, desired_hosts.adopts, exposed[0].retains))
    };
    for (annotations, expected) in [
        ("", Some((true, false, false))),
        ("disable-dns-management: 'true'", Some((false, false, false))),
        ("disable-dns-management: 'false'", Some((true, false, false))),
        ("disable-dns-management: 'yes'", None),
        ("disable-dns-management: 'True'", None),
        ("own/adoption-policy: adopt", Some((true, true, false))),
        ("own/adoption-policy: adopt-or-create", Some((true, true, false))),
        ("own/adoption-policy: ''", Some((true, false, false))),
        ("own/adoption-policy: never", None),
        ("own/deletion-policy: retain", Some((true, false, true))),
        ("own/deletion-policy: delete", Some((true, false, false))),
        ("own/deletion-policy: keep", None),
    ] {
        assert_eq!(desired_hosts(annotations), expected, "{annotations}");
    }
}

#[test]
fn a_ca_pool_turns_verification_on_and_is_refused_where_it_has_no_effect() {
    expect![[r#"
        backend-protocol: https, own/ca-pool: /etc/ca/ca.crt
            https:// ^/x(/|$) {"caPool":"/etc/ca/ca.crt","noTLSVerify":false}
        backend-protocol: https, own/ca-pool: /etc/ca/ca.crt, proxy-ssl-verify: 'off'
            annotation kflare.dev/ca-pool requires annotation cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol "https", and neither no-tls-verify "true" nor proxy-ssl-verify "off"
        own/ca-pool: /etc/ca/ca.crt
            annotation kflare.dev/ca-pool requires annotation kflare.dev/backend-protocol "https", and neither no-tls-verify "true" nor proxy-ssl-verify "off"
        backend-protocol: https, own/ca-pool: ca.crt
            invalid value "ca.crt" for annotation kflare.dev/ca-pool, expect the absolute path of a file in the cloudflared container
    "#]].assert_eq(&table(&[
        "backend-protocol: https, own/ca-pool: /etc/ca/ca.crt",
        "backend-protocol: https, own/ca-pool: /etc/ca/ca.crt, proxy-ssl-verify: 'off'",
        "own/ca-pool: /etc/ca/ca.crt",
        "backend-protocol: https, own/ca-pool: ca.crt",
    ]));
}
