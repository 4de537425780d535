//! Tests that the visitors' view of a plan is what the sandbox's edge shows once the edit is applied.

use std::fmt::Write as _;
use std::time::Duration;

use expect_test::expect;
use harness::edge::{Edge, Entry};
use lab::budget;
use operator::preview::Visitors;
use sandbox::fault::{Fault, Target};
use serde_json::json;
use trace::Effect;

use super::clusters::{perform, with_options};
use super::*;

pub(super) const HOST: &str = "shop.example.com";
pub(super) const ME: &str = "{email: {email: me@example.com}}";
pub(super) const RULE: &str = "{hostname: shop.example.com, service: 'http://web.default.svc:80'}";
const OTHER_RULE: &str = "{hostname: other.example.com, service: 'http://web.default.svc:80'}";

/// Long enough for a handover, a rename's grace period and a peer's answer.
const APPLIED_WITHIN: Duration = Duration::from_secs(10 * 60);

pub(super) fn object(api: &str, kind: &str, metadata: &str, spec: &str) -> String {
    format!("---\n{{apiVersion: {api}, kind: {kind}, metadata: {{name: {metadata}}}, spec: {{{spec}}}}}\n")
}

pub(super) fn resource(kind: &str, metadata: &str, spec: &str) -> String {
    let parent = match kind {
        "DNSRecord" | "LoadBalancer" | "WAFCustomRule" | "WorkerCustomDomain" | "WorkerRoute" => {
            "zoneRef: {name: example-com}, "
        }
        "TunnelConfiguration" => "",
        _ => "accountRef: {name: main}, ",
    };
    object(kinds::names::API_VERSION, kind, metadata, &format!("{parent}{spec}"))
}

pub(super) fn tunnel(name: &str) -> String {
    resource("Tunnel", name, &format!("name: {name}"))
}

pub(super) fn class(tunnel: &str) -> String {
    let parameters = format!(
        "{{apiGroup: kflare.dev, kind: Tunnel, name: {tunnel}, namespace: default, scope: Namespace}}"
    );
    let spec = format!("controller: kflare.dev/ingress, parameters: {parameters}");
    object("networking.k8s.io/v1", "IngressClass", tunnel, &spec)
}

pub(super) fn ingress(class: &str, service: &str, annotations: &str) -> String {
    let path = format!(
        "{{path: /, pathType: Prefix, backend: {{service: {{name: {service}, port: {{number: 80}}}}}}}}"
    );
    let spec = format!("ingressClassName: {class}, rules: [{{host: {HOST}, http: {{paths: [{path}]}}}}]");
    object("networking.k8s.io/v1", "Ingress", &format!("shop, annotations: {{{annotations}}}"), &spec)
}

pub(super) fn gateway_object(kind: &str, name: &str, spec: &str) -> String {
    object("gateway.networking.k8s.io/v1", kind, name, spec)
}

fn gateway(name: &str) -> String {
    gateway_object(
        "Gateway",
        name,
        "gatewayClassName: cloudflare-tunnel, listeners: [{name: http, port: 80, protocol: HTTP}]",
    )
}

fn http_route(parent: &str, host: &str) -> String {
    let rules = "[{backendRefs: [{name: web, port: 80}]}]";
    gateway_object(
        "HTTPRoute",
        "shop",
        &format!("parentRefs: [{{name: {parent}}}], hostnames: [{host}], rules: {rules}"),
    )
}

pub(super) fn configuration(tunnel: &str, rule: &str) -> String {
    resource("TunnelConfiguration", tunnel, &format!("tunnelRef: {{name: {tunnel}}}, ingress: [{rule}]"))
}

pub(super) fn record(name: &str, spec: &str) -> String {
    resource("DNSRecord", name, &format!("name: {name}, {spec}"))
}

pub(super) fn tunnel_record(name: &str, tunnel: &str) -> String {
    record(name, &format!("type: CNAME, tunnelRef: {{name: {tunnel}}}"))
}

fn pool(origin: &str) -> String {
    resource(
        "LoadBalancerPool",
        "shop",
        &format!("name: shop, checkRegions: [WEU], origins: [{{name: first, {origin}}}]"),
    )
}

fn balancer(more: &str) -> String {
    let pools = "defaultPools: [{poolRef: {name: shop}}], fallbackPool: {poolRef: {name: shop}}";
    resource("LoadBalancer", "shop", &format!("name: {HOST}, {pools}, {more}"))
}

pub(super) fn policy(rule: &str) -> String {
    resource("AccessPolicy", "staff", &format!("name: Staff, decision: allow, include: [{rule}]"))
}

pub(super) fn application() -> String {
    resource(
        "AccessApplication",
        "shop",
        &format!("domain: {HOST}, policies: [{{policyRef: {{name: staff}}}}]"),
    )
}

#[derive(Clone)]
pub(super) enum Edit {
    Apply(String),
    Delete(String),
}

/// One way to serve [`HOST`] behind a login.
struct SetUp {
    name: &'static str,
    manifests: String,
    /// They change the tunnel, delete it, drop the rule and stop the proxy.
    edits: [Edit; 4],
}

fn of_routes() -> [SetUp; 3] {
    use Edit::{Apply, Delete};
    let protected = "kflare.dev/access: shop";
    let unproxied = Apply(record("shop", "type: A, content: 192.0.2.1, proxied: false"));
    let own_tunnels = "controllerName: kflare.dev/gateway, parametersRef: {group: kflare.dev, kind: CloudflareAccount, name: main}";
    let gateways =
        gateway_object("GatewayClass", "cloudflare-tunnel", own_tunnels) + &gateway("one") + &gateway("two");
    [
        SetUp {
            name: "Ingress",
            manifests: ingress("blue", "web", protected),
            edits: [
                Apply(ingress("spare", "web", protected)),
                Delete(tunnel("blue") + &class("blue")),
                Apply(ingress("blue", "typo", protected)),
                unproxied.clone(),
            ],
        },
        SetUp {
            name: "HTTPRoute",
            manifests: gateways + &http_route("one", HOST),
            edits: [
                Apply(http_route("two", HOST)),
                Delete(gateway("one")),
                Apply(http_route("one", "shpo.example.com")),
                unproxied.clone(),
            ],
        },
        SetUp {
            name: "standby",
            manifests: ingress("cloudflare-tunnel", "web", ""),
            edits: [
                Apply(ingress("spare", "web", "")),
                Delete(include_str!("../../../../../../scenarios/ingress/class.yaml").to_owned()),
                Delete(ingress("cloudflare-tunnel", "web", "")),
                unproxied,
            ],
        },
    ]
}

fn of_resources() -> [SetUp; 3] {
    use Edit::{Apply, Delete};
    let rules = configuration("blue", RULE) + &configuration("spare", OTHER_RULE);
    let (deleted, dropped) =
        (tunnel("blue") + &configuration("blue", RULE), Apply(configuration("blue", OTHER_RULE)));
    let aliased = |is_proxied: bool| {
        record("shop", &format!("type: CNAME, content: alias.example.com, proxied: {is_proxied}"))
    };
    let moved_away = pool("address: 192.0.2.1") + &balancer("proxied: false");
    [
        SetUp {
            name: "TunnelConfiguration",
            manifests: rules.clone() + &tunnel_record("shop", "blue"),
            edits: [
                Apply(tunnel_record("shop", "spare")),
                Delete(deleted.clone() + &tunnel_record("shop", "blue")),
                dropped.clone(),
                Apply(record("shop", "type: CNAME, content: origin.example.org, proxied: false")),
            ],
        },
        SetUp {
            name: "alias",
            manifests: rules.clone() + &tunnel_record("alias", "blue") + &aliased(true),
            edits: [
                Apply(tunnel_record("alias", "spare")),
                Delete(deleted.clone()),
                dropped.clone(),
                Apply(record("shop", "type: CNAME, content: origin.example.org, proxied: false")),
            ],
        },
        SetUp {
            name: "load balancer",
            manifests: rules + &pool("tunnelName: blue") + &balancer("proxied: true"),
            edits: [Apply(pool("tunnelName: spare")), Delete(deleted), dropped, Apply(moved_away)],
        },
    ]
}

pub(super) async fn serve(world: &mut World, manifests: &str) {
    apply(world, manifests);
    world.advance(Duration::from_secs(120)).await;
    for tunnel in world.cloudflare.tunnels().iter().filter(|tunnel| tunnel["status"] == "inactive") {
        world.cloudflare.connect_tunnel(tunnel["id"].as_str().unwrap(), 4).unwrap();
    }
    world.advance(APPLIED_WITHIN + Duration::from_secs(120)).await;
}

/// Runs `test` in a cluster that serves these manifests, beside the tunnels `blue` and `spare` and a login for [`HOST`].
pub(super) fn serving(manifests: &str, has_standby: bool, test: impl AsyncFnOnce(&mut World)) {
    with_options("gateway=on", "apply ../load_balancer/zone.yaml", async |runner| {
        let login = policy(ME) + &application();
        // A class makes the routes the owners of its tunnel's rules.
        let classes = if manifests.contains("TunnelConfiguration") {
            String::new()
        } else {
            class("blue") + &class("spare")
        };
        serve(&mut runner.world, &(tunnel("blue") + &tunnel("spare") + &classes + &login + manifests)).await;
        if has_standby {
            perform(runner, "cluster green tunnel=green\napply class.yaml web.yaml").await;
            serve(&mut runner.world, &(login + manifests)).await;
            perform(runner, "cluster main").await;
        }
        Box::pin(test(&mut runner.world)).await;
    });
}

fn visit(world: &World) -> Option<Entry> {
    Edge::new(&world.kubernetes, &world.cloudflare).visit(HOST, "/")
}

pub(super) async fn plan_of(world: &mut World, edit: &Edit) -> Findings {
    // A running operator would renew its Lease meanwhile.
    world.crash();
    let findings = match edit {
        Edit::Apply(manifests) => ask(world, Ask::apply(manifests)).await,
        Edit::Delete(manifests) => ask(world, Ask::delete(manifests)).await,
    };
    world.start();
    findings.unwrap()
}

pub(super) async fn carry_out(world: &mut World, edit: &Edit) {
    match edit {
        Edit::Apply(manifests) => apply(world, manifests),
        Edit::Delete(manifests) => {
            for manifest in manifest::parse("a.yaml", manifests).unwrap() {
                let text = |pointer| manifest.object.pointer(pointer).and_then(Value::as_str).unwrap();
                world.kubernetes.delete(text("/kind"), None, text("/metadata/name")).unwrap();
            }
        }
    }
    world.advance(APPLIED_WITHIN).await;
}

/// Compares what the plans announce with the edge, and with the expected table. The quick test makes each edit in one set-up.
fn check_table(set_ups: [SetUp; 3], expected: &expect_test::Expect) {
    let mut table = String::new();
    for (position, set_up) in set_ups.into_iter().enumerate() {
        let SetUp { name, manifests, edits: [change, delete, drop_rule, unproxy] } = set_up;
        let (drop_login, widen) = (Edit::Delete(application()), Edit::Apply(policy("{everyone: {}}")));
        let edits = [change, delete, drop_rule, drop_login, widen, unproxy];
        let names =
            ["change the tunnel", "delete it", "drop the rule", "drop the login", "widen it", "unproxy"];
        let (first, step) = if budget::is_lifted() { (0, 1) } else { (position, 3) };
        for (edit, edit_name) in edits.iter().zip(names).skip(first).step_by(step) {
            serving(&manifests, name == "standby", async |world| {
                assert_eq!(visit(world), Some(Entry::Login), "{name}");
                let findings = plan_of(world, edit).await;
                let (changes, of_other_hosts): (Vec<_>, Vec<_>) =
                    findings.visitors.view.changes.iter().partition(|change| change.host == HOST);
                let effects = Vec::from_iter(changes.iter().map(|change| change.effect));
                carry_out(world, edit).await;
                // A misspelled host is published without the login.
                for change in of_other_hosts {
                    let entry = Edge::new(&world.kubernetes, &world.cloudflare).visit(&change.host, "/");
                    assert_eq!(
                        (change.effect, entry),
                        (Effect::NewPublic, Some(Entry::Public)),
                        "{name}, {edit_name}"
                    );
                }
                let is_right = match (visit(world), effects.as_slice()) {
                    (None, [Effect::Down | Effect::Withdrawn])
                    | (Some(Entry::Public), [Effect::Public])
                    | (Some(Entry::Anybody), [Effect::AdmitsMore])
                    | (Some(Entry::Login), []) => findings.visitors.unread.is_empty(),
                    _ => false,
                };
                let text = text::render(&findings, Style::default());
                assert!(is_right, "{name}, {edit_name}: the edge shows {:?} after\n{text}", visit(world));
                let said = changes.first().map(|change| format!(" {:?}: {}", change.effect, change.message));
                writeln!(table, "{name}, {edit_name}:{}", said.unwrap_or_default()).unwrap();
            });
        }
    }
    if budget::is_lifted() {
        expected.assert_eq(&table);
    }
    for line in table.lines() {
        assert!(expected.data().lines().any(|row| row.trim() == line), "unexpected: {line}");
    }
}

#[test]
fn a_plan_for_routes_announces_what_the_edge_then_shows() {
    let expected = expect![[r#"
        Ingress, change the tunnel:
        Ingress, delete it: Down: Route (Ingress default/shop): IngressClass blue does not exist; create it, or set spec.ingressClassName to cloudflare-tunnel
        Ingress, drop the rule: Down: Service (unavailable, so visitors get 503): Service default/typo does not exist; correct the Ingress or the Service
        Ingress, drop the login: Down: Access (no application): requests return 503, because AccessApplication default/shop does not exist; create it, or correct annotation kflare.dev/access
        Ingress, widen it: AdmitsMore: its policy "Staff" admits anybody with a mail address
        Ingress, unproxy:
        HTTPRoute, change the tunnel:
        HTTPRoute, delete it: Down: Route (HTTPRoute default/shop): Gateway default/one does not exist; create it, or correct spec.parentRefs
        HTTPRoute, drop the rule: Withdrawn: no manifest asks for it
        HTTPRoute, drop the login:
        HTTPRoute, widen it: AdmitsMore: its policy "Staff" admits anybody with a mail address
        HTTPRoute, unproxy:
        standby, change the tunnel:
        standby, delete it:
        standby, drop the rule:
        standby, drop the login:
        standby, widen it: AdmitsMore: its policy "Staff" admits anybody with a mail address
        standby, unproxy:
    "#]];
    check_table(of_routes(), &expected);
}

#[test]
fn a_plan_for_resources_announces_what_the_edge_then_shows() {
    let expected = expect![[r#"
        TunnelConfiguration, change the tunnel: Down: no route of the tunnel matches this host and path; add one
        TunnelConfiguration, delete it: Withdrawn: no manifest asks for it
        TunnelConfiguration, drop the rule: Down: no route of the tunnel matches this host and path; add one
        TunnelConfiguration, drop the login:
        TunnelConfiguration, widen it: AdmitsMore: its policy "Staff" admits anybody with a mail address
        TunnelConfiguration, unproxy: Public: it is not proxied, so visitors pass no login
        alias, change the tunnel: Down: no route of the tunnel matches this host and path; add one
        alias, delete it: Down: no route of the tunnel matches this host and path; add one
        alias, drop the rule: Down: no route of the tunnel matches this host and path; add one
        alias, drop the login:
        alias, widen it: AdmitsMore: its policy "Staff" admits anybody with a mail address
        alias, unproxy: Public: it is not proxied, so visitors pass no login
        load balancer, change the tunnel:
        load balancer, delete it: Down: no route of the tunnel matches this host and path; add one
        load balancer, drop the rule: Down: no route of the tunnel matches this host and path; add one
        load balancer, drop the login:
        load balancer, widen it: AdmitsMore: its policy "Staff" admits anybody with a mail address
        load balancer, unproxy:
    "#]];
    check_table(of_resources(), &expected);
}

#[test]
fn the_view_is_in_every_format_and_has_the_hosts_that_were_made_in_the_dashboard() {
    let [_, SetUp { manifests, edits: [switch, ..], .. }, _] = of_resources();
    let manifests = manifests.replace(RULE, &format!("{RULE}, {}", RULE.replace("shop", "wiki")));
    serving(&manifests, false, async |world| {
        let zone = world.cloudflare.zones()[0]["id"].clone();
        for name in ["wiki", "unserved"] {
            let record = json!({"type": "CNAME", "name": format!("{name}.example.com"), "content": "alias.example.com", "proxied": true});
            world.cloudflare.put_record(zone.as_str().unwrap(), record).unwrap();
        }
        let findings = plan_of(world, &switch).await;
        expect![[r#"
            ! shop.example.com goes down
                Why      no route of the tunnel matches this host and path; add one
            ! wiki.example.com goes down
                Why      it leads to tunnel spare: the tunnel has no rule for it in Cloudflare

            ~ DNSRecord default/alias changes (a.yaml:2)
                content:
                  - <ID of Tunnel default/blue>.cfargotunnel.com
                  + <ID of Tunnel default/spare>.cfargotunnel.com

            Plan: 2 hosts go down, 1 resource to change. 1 write to Cloudflare.
        "#]]
        .assert_eq(&text::render(&findings, Style::default()));
        expect![[r#"
            {
              "changes": [
                {
                  "effect": "down",
                  "entryAfter": "login",
                  "entryBefore": "login",
                  "host": "shop.example.com",
                  "message": "no route of the tunnel matches this host and path; add one"
                },
                {
                  "effect": "down",
                  "entryAfter": "public",
                  "entryBefore": "public",
                  "host": "wiki.example.com",
                  "message": "it leads to tunnel spare: the tunnel has no rule for it in Cloudflare"
                }
              ],
              "failures": [],
              "otherChanges": [],
              "people": [],
              "policies": [],
              "sessionSeconds": null,
              "unjudgedHosts": [],
              "unjudgedRules": [],
              "unread": []
            }
        "#]]
        .assert_eq(&format::json(&json::render(&findings)["visitors"]));
        assert!(
            markdown::render(&findings, false)
                .contains("#### Hosts\n\n```diff\n! shop.example.com goes down\n")
        );
        assert_eq!(exit_code(&findings), ExitCode::from(CHANGES));
    });
}

#[test]
fn a_plan_names_the_hosts_that_lose_their_service_their_alias_or_their_users() {
    let [SetUp { manifests, edits: [switch, ..], .. }, ..] = of_resources();
    let manifests = manifests.replace(RULE, &format!("{RULE}, {}", RULE.replace("shop", "wiki")));
    serving(&manifests, false, async |world| {
        let zone = world.cloudflare.zones()[0]["id"].clone();
        let record = json!({"type": "CNAME", "name": "wiki.example.com", "content": HOST, "proxied": true});
        world.cloudflare.put_record(zone.as_str().unwrap(), record).unwrap();
        let mut said = String::new();
        for edit in [
            switch,
            Edit::Delete(tunnel_record("shop", "blue")),
            Edit::Apply(object("v1", "Service", "web", "ports: [{name: http, port: 8080}]")),
            Edit::Apply(policy(ME).replace("allow", "deny")),
        ] {
            let changes = plan_of(world, &edit).await.visitors.view.changes;
            let hosts = changes
                .iter()
                .map(|change| format!("{} {:?}: {}", change.host, change.effect, change.message));
            writeln!(said, "{}", Vec::from_iter(hosts).join("; ")).unwrap();
        }
        expect![[r#"
            shop.example.com Down: no route of the tunnel matches this host and path; add one; wiki.example.com Down: it leads to tunnel spare: the tunnel has no rule for it in Cloudflare
            shop.example.com Down: its name does not resolve, although TunnelConfiguration default/blue asks for it; wiki.example.com Down: its alias shop.example.com loses its record
            shop.example.com Down: Service (default/web:80): it has no port 80; correct the route or the Service; wiki.example.com Down: Service (default/web:80): it has no port 80; correct the route or the Service
            shop.example.com Withdrawn: its login admits nobody
        "#]].assert_eq(&said);
    });
}

#[test]
fn a_plan_reads_hosts_only_for_a_change_that_a_trace_reads_and_says_what_it_could_not_read() {
    let [SetUp { manifests, edits: [switch, ..], .. }, ..] = of_resources();
    serving(&manifests, false, async |world| {
        for edit in [manifests.clone(), resource("KVNamespace", "cache", "title: cache")] {
            let Visitors { view, has_read, .. } = plan_of(world, &Edit::Apply(edit)).await.visitors;
            assert_eq!((view, has_read), Default::default());
        }
        let rules = Target { path: Some("configurations".to_owned()), ..Target::default() };
        world.cloudflare.faults().arm(Fault::Forbidden, rules, 0, u32::MAX);
        let text = text::render(&plan_of(world, &switch).await, Style::default());
        assert!(text.contains("? The plan may miss hosts: cannot read the rules of tunnel spare"), "{text}");
    });
}
