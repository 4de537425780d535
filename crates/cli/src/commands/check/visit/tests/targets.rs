//! Tests which URLs are visited, against the sandbox's edge.

use expect_test::expect;
use harness::edge::BesideApi;
use harness::world::{SECRET_NAMESPACE, World};
use kinds::{Key, names};
use operator::cloudflare::transport::in_process;
use serde_json::{Value, json};

use super::*;
use crate::cluster::Installation;
use crate::commands::check::Check;
use crate::commands::plan::tests::apply;
use crate::commands::plan::tests::clusters::{perform, with_runner};

/// Returns the results of the visits, without their rays.
async fn visited_with(world: &World, client: Client, hosts: &[&str]) -> String {
    let (kubernetes, cloudflare, config) = world.ways();
    let operator = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), config);
    let hosts = hosts.iter().map(ToString::to_string).collect();
    let visits = Visits { client, hosts, progress: ProgressHandle::default() };
    let report =
        Check::run(kubernetes, String::new(), (cloudflare, true), operator, Some(visits)).await.unwrap();
    let lines = report.lines.iter().filter(|line| line.subject == SUBJECT);
    let text = String::from_iter(lines.map(|line| format!("{:?} {}\n", line.result, line.message)));
    text.replace(", cf-ray 0000000000000000-SANDBOX", "")
}

async fn visited(world: &World, hosts: &[&str]) -> String {
    let edge = in_process(BesideApi::new(&world.kubernetes, &world.cloudflare), "");
    visited_with(world, Client::of_sandbox(edge), hosts).await
}

fn ingress(host: &str, service: &str, paths: &[(&str, &str)]) -> Value {
    let backend = json!({"service": {"name": service, "port": {"number": 80}}});
    let paths = paths.iter().map(|(path, kind)| json!({"path": path, "pathType": kind, "backend": backend}));
    json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": host.replace("*.", "")},
        "spec": {"ingressClassName": "cloudflare-tunnel", "rules": [{"host": host, "http": {"paths": Vec::from_iter(paths)}}]},
    })
}

fn resource(kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "kflare.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec})
}

fn application(domain: &str, decision: &str, rule: &Value) -> Value {
    let policies = json!([{"name": "Policy", "decision": decision, "include": [rule]}]);
    let spec = json!({"accountRef": {"name": "main"}, "domain": domain, "policies": policies});
    resource("AccessApplication", &domain.replace('/', "-"), &spec)
}

fn login(domain: &str) -> Value {
    application(domain, "allow", &json!({"email": {"email": "me@example.com"}}))
}

fn record(name: &str, spec: &Value) -> Value {
    let mut spec = spec.clone();
    (spec["zoneRef"], spec["name"]) = (json!({"name": "zone"}), json!(name));
    resource("DNSRecord", name, &spec)
}

fn apply_all(world: &World, objects: &[Value]) {
    apply(world, &String::from_iter(objects.iter().map(|object| format!("---\n{object}\n"))));
}

/// A host of each sort that is visited or left out.
fn all_sorts_of_hosts() -> Vec<Value> {
    let (account, tunnel) = (json!({"name": "main"}), json!({"name": "own"}));
    let mut zone = resource("Zone", "zone", &json!({"accountRef": account, "name": "example.com"}));
    zone["metadata"]["annotations"] = json!({"kflare.dev/adoption-policy": "adopt"});
    let rules =
        [("ssh", "ssh://server.lan:22"), ("staff", "ssh://server.lan:22"), ("closed", "http_status:410")];
    let rules =
        rules.map(|(name, service)| json!({"hostname": format!("{name}.example.com"), "service": service}));
    let mut objects = vec![
        ingress(
            "shop.example.com",
            "web",
            &[
                ("/", "Prefix"),
                ("/cart", "Prefix"),
                ("/admin", "ImplementationSpecific"),
                ("/v[0-9]", "ImplementationSpecific"),
            ],
        ),
        login("shop.example.com/admin"),
        ingress("api.example.com", "web", &[("/v1/users", "Prefix"), ("/v1", "Exact")]),
        ingress("ci.example.com", "web", &[("/", "Prefix")]),
        login("ci.example.com"),
        application("ci.example.com/hook", "bypass", &json!({"everyone": {}})),
        ingress("gone.example.com", "gone", &[("/", "Prefix")]),
        ingress("*.dev.example.com", "web", &[("/", "Prefix")]),
        ingress("bank.example.net", "web", &[("/", "Prefix")]),
        zone,
        record("mail", &json!({"type": "A", "content": "192.0.2.1"})),
        record("legacy", &json!({"type": "A", "content": "192.0.2.1", "proxied": true})),
        resource("Tunnel", "own", &json!({"accountRef": account, "name": "own"})),
        resource("TunnelConfiguration", "own", &json!({"tunnelRef": tunnel, "ingress": rules})),
        resource(
            "TunnelRoute",
            "pods",
            &json!({"accountRef": account, "tunnelRef": tunnel, "network": "10.0.0.0/8"}),
        ),
        login("staff.example.com"),
    ];
    let to_tunnel = json!({"type": "CNAME", "tunnelRef": tunnel, "proxied": true});
    objects.extend(["ssh", "staff", "closed"].map(|name| record(name, &to_tunnel)));
    objects
}

#[test]
fn each_host_gets_its_shortest_path_and_each_path_with_another_entry() {
    with_runner("", async |runner| {
        apply_all(&runner.world, &all_sorts_of_hosts());
        perform(runner, "advance 2m\ncf connect tunnel own\nadvance 1m").await;
        expect![[r#"
            Passed https://api.example.com/v1: the request gets in (200)
            Passed https://ci.example.com/: Access stops strangers; nothing behind the login was tested (403)
            Passed https://ci.example.com/hook: the request gets in (200)
            Failed https://gone.example.com/: the route lacks its Service or its login, the tunnel has no rules, or the application is unavailable (503)
            Skipped https://legacy.example.com/: unknown, because the answer is not from Cloudflare's edge (404)
            Passed https://shop.example.com/: the request gets in (200)
            Passed https://shop.example.com/admin: Access stops strangers; nothing behind the login was tested (403)
            Passed https://staff.example.com/: Access stops strangers; nothing behind the login was tested (403)
            Passed https://web.example.com/: the request gets in (200)
            Warning 7 of 9 URLs confirmed, 1 unknown, 1 failed; not visited: 2 hosts without a proxied record in an active zone, 1 wildcard host, 1 private route, 1 path with a regular expression, 1 path with a fixed status, 1 public origin that is not HTTP
        "#]].assert_eq(&visited(&runner.world, &[]).await);
        let named = [
            "pr-1.dev.example.com",
            "*.dev.example.com",
            "bank.example.net",
            "mail.example.com",
            "typo.example.com",
        ];
        expect![[r#"
            Failed *.dev.example.com gets no request: it is a wildcard; give a name below it
            Failed bank.example.net gets no request: it has no proxied record in an active zone that the manifests use; check the name, or wait if the host is new
            Failed mail.example.com gets no request: it has no proxied record in an active zone that the manifests use; check the name, or wait if the host is new
            Failed typo.example.com gets no request: it has no proxied record in an active zone that the manifests use; check the name, or wait if the host is new
            Passed https://pr-1.dev.example.com/: the request gets in (200)
            Warning 1 of 5 URLs confirmed, 0 unknown, 4 failed
        "#]].assert_eq(&visited(&runner.world, &named).await);
    });
}

#[test]
fn a_host_gets_at_most_ten_urls() {
    with_runner("", async |runner| {
        apply_all(&runner.world, &Vec::from_iter((0..12).map(|n| login(&format!("web.example.com/{n}")))));
        perform(runner, "advance 2m").await;
        let text = visited(&runner.world, &[]).await;
        assert!(
            text.ends_with(
                "10 of 10 URLs confirmed, 0 unknown; not visited: 3 paths past their host's limit\n"
            ),
            "{text}"
        );
    });
}

#[test]
fn a_login_that_cloudflare_lacks_fails_unless_this_address_may_be_admitted() {
    let office = application("web.example.com", "non_identity", &json!({"ip": {"ip": "203.0.113.0/24"}}));
    let mut never_written = login("web.example.com");
    never_written["spec"]["accountRef"]["name"] = json!("typo");
    for (application, expected) in
        [(login("web.example.com"), "Failed"), (never_written, "Failed"), (office, "Skipped")]
    {
        with_runner("", async |runner| {
            apply_all(&runner.world, std::slice::from_ref(&application));
            perform(runner, "advance 2m\ncrash").await;
            if !runner.world.cloudflare.objects_of("access-application").is_empty() {
                assert!(
                    visited(&runner.world, &[])
                        .await
                        .starts_with("Passed https://web.example.com/: Access stops")
                );
                perform(runner, "cf delete access-application web.example.com").await;
            }
            let text = visited(&runner.world, &[]).await;
            assert!(
                text.starts_with(expected) && text.contains("the request gets in"),
                "{application}: {text}"
            );
        });
    }
}

#[test]
fn a_tunnel_without_a_connection_fails_with_its_error_code() {
    with_runner("cf disconnect tunnel edge", async |runner| {
        let text = visited(&runner.world, &[]).await;
        assert!(text.starts_with("Failed") && text.contains("(530, cf-error-type 1033)"), "{text}");
    });
}

#[test]
fn the_hosts_of_a_sandbox_are_never_asked_for_at_the_real_edge() {
    with_runner("", async |runner| {
        let text = visited_with(&runner.world, connections::without_resolver(), &[]).await;
        assert!(text.starts_with("Skipped no request was sent") && text.lines().count() == 1, "{text}");
    });
}

#[test]
fn a_host_whose_route_asks_for_https_answers_plain_http_until_its_zone_redirects() {
    use trace::State;

    use crate::commands::status::tests::{followed, read};

    const HOST: &str = "shop.example.com";
    const ROUTES_ONLY: &str =
        "cf token permissions \"Account Settings Read,Cloudflare Tunnel Edit,Zone Read,DNS Edit\"";
    let (mut certificate, mut redirect) =
        (ingress(HOST, "web", &[("/", "Prefix")]), ingress(HOST, "web", &[("/", "Prefix")]));
    certificate["spec"]["tls"] = json!([{"hosts": [HOST]}]);
    redirect["metadata"]["annotations"] = json!({"nginx.ingress.kubernetes.io/force-ssl-redirect": "true"});
    let mut zone = resource("Zone", "zone", &json!({"accountRef": {"name": "main"}, "name": "example.com"}));
    zone["metadata"]["annotations"] = json!({"kflare.dev/adoption-policy": "adopt"});
    let settings =
        resource("ZoneSettings", "zone", &json!({"zoneRef": {"name": "zone"}, "alwaysUseHTTPS": true}));
    let status = async |world: &World| {
        let host = followed(&read(world, world.ways().0).await, HOST, None);
        (host.state, format!("{host:?}").contains("answers plain HTTP"))
    };
    for route in [[certificate], [redirect]] {
        with_runner("", async |runner| {
            apply_all(&runner.world, &route);
            perform(runner, "advance 2m").await;
            assert_eq!(status(&runner.world).await, (State::Warning, true));
            let text = visited(&runner.world, &[HOST]).await;
            assert!(text.contains("Warning http://shop.example.com/: the host answers plain HTTP"), "{text}");
            apply_all(&runner.world, &[zone.clone(), settings.clone()]);
            perform(runner, "advance 2m").await;
            assert_eq!(status(&runner.world).await, (State::Ok, false));
        });
        with_runner(ROUTES_ONLY, async |runner| {
            apply_all(&runner.world, &route);
            perform(runner, "cf set zone-settings example.com always_use_https=on\nadvance 2m").await;
            assert_eq!(status(&runner.world).await, (State::Ok, true));
            let text = visited(&runner.world, &[HOST]).await;
            assert!(
                text.contains("Passed http://shop.example.com/: plain HTTP is redirected to HTTPS (301"),
                "{text}"
            );
        });
    }
}
