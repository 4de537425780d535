//! Tests `kflare status` on clusters that the operator has reconciled.

mod addresses;
mod aliases;
mod balancers;
mod dashboard;
mod ended_warnings;
mod expected;
mod findings;
mod freeze;
mod host_check;
mod host_up;
mod labels;
mod marks;
mod nested_groups;
mod overview;
mod pair;
mod recipes;
mod renamed;
mod requests;
mod stories;
mod strangers;
mod tenants;
mod unread;
mod users;
mod verdicts;
mod visitors;

use expect_test::expect;
use harness::world::{Options, SECRET_NAMESPACE, World};
use kinds::{Key, names};
use serde_json::json;
use trace::{Access, Host};

use super::*;
use crate::commands::plan::tests::access_routes::traced_by_plan;
use crate::commands::plan::tests::clusters::{STANDBY, beside_serving_cluster};
use crate::commands::plan::tests::gateways::{options, route, serve_both};
use crate::commands::plan::tests::{apply, in_world, run};
use crate::commands::sandbox::adapters::verdicts;
use crate::tests::denying;

pub(crate) async fn read(world: &World, client: kube::Client) -> Snapshot {
    let installation = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), world.ways().2);
    Snapshot::read(&client, "http://sandbox", installation)
        .await
        .unwrap()
        .with_health(&client, "")
        .await
        .unwrap()
}

pub(crate) fn followed(snapshot: &Snapshot, host: &str, path: Option<&str>) -> Host {
    follow(&diagnosis::declared(snapshot).into_facts(), host, path)
}

pub(crate) fn traced(snapshot: &Snapshot, url: &str) -> anyhow::Result<String> {
    Ok(text::render(&report(snapshot, Some(&Request::parse(url)?))?, true, Page::plain(usize::MAX)))
}

pub(crate) fn overview_of(snapshot: &Snapshot) -> String {
    text::render(&report(snapshot, None).unwrap(), false, Page::plain(usize::MAX))
}

fn ingress(name: &str, service: &str, port: u16) -> String {
    let path = json!({"path": "/", "pathType": "Prefix", "backend": {"service": {"name": service, "port": {"number": port}}}});
    let rule = json!({"host": format!("{name}.example.com"), "http": {"paths": [path]}});
    format!(
        "---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {{name: {name}}}\nspec: {{ingressClassName: cloudflare-tunnel, rules: [{rule}]}}\n"
    )
}

fn resource(kind: &str, name: &str, spec: &str) -> String {
    format!(
        "---\napiVersion: kflare.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n"
    )
}

async fn serve_with_mistakes(world: &mut World) {
    serve_both(world, "").await;
    let zone = world.cloudflare.zones()[0]["id"].clone();
    let foreign = json!({"type": "A", "name": "taken.example.com", "content": "192.0.2.1"});
    world.cloudflare.put_record(zone.as_str().unwrap(), foreign).unwrap();
    let manifests = [
        ingress("gone", "gone", 80),
        ingress("port", "origin", 81),
        ingress("taken", "origin", 80),
        ingress("typo", "origin", 80).replace("-tunnel", "-tunel"),
        ingress("far", "origin", 80).replace(".com", ".net"),
        ingress("any", "origin", 80).replace("any.", "*.").replace("\"/\"", "\"/api\""),
        ingress("paused", "origin", 80)
            .replace("paused}", "paused, annotations: {kflare.dev/paused: 'true'}}"),
        ingress("login", "origin", 80).replace("login}", "login, annotations: {kflare.dev/access: gone}}"),
        route("listener", "edge, sectionName: htp"),
        route("parent", "egde"),
    ];
    apply(world, &manifests.concat());
    run(world).await;
}

#[test]
fn each_broken_route_is_named_with_its_fix() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_with_mistakes(world).await;
        let snapshot = read(world, denying(world, |path| path.contains("secrets"))).await;
        let all = report(&snapshot, None).unwrap();
        assert_eq!(all.exit_code(), 2);
        expect![[r#"
            Hosts
            ok    *.example.com         public
            ok    shop.example.com      public
            ok    web.example.com       public

            Resources
            ok    1 healthy

            Broken hosts
            FAIL  typo.example.com      public: at /, Route (Ingress default/typo): IngressClass
                                          cloudflare-tunel does not exist; set spec.ingressClassName to
                                          cloudflare-tunnel
            FAIL  taken.example.com     public: DNS (CNAME to the tunnel): DNSRecordConflict: cannot create
                                          the DNS record for host "taken.example.com": it has a record of type A
                                          that kflare did not create; use another host, or, if the record is no
                                          longer needed, set annotation kflare.dev/adoption-policy to "adopt",
                                          which replaces it for good
            FAIL  port.example.com      public: Service (unavailable, so visitors get 503): Service
                                          default/origin has no port 81; correct the Ingress or the Service
            FAIL  paused.example.com    public: Route (Ingress default/paused): paused or observed, so changes
                                          are not applied; remove annotation kflare.dev/paused or
                                          kflare.dev/management-policy
            FAIL  parent.example.com    public: at /, Route (HTTPRoute default/parent): Gateway default/egde
                                          does not exist; create it, or correct spec.parentRefs
            FAIL  login.example.com     protection unknown: Access (no application): requests return 503,
                                          because AccessApplication default/gone does not exist; create it, or
                                          correct annotation kflare.dev/access
            FAIL  listener.example.com  public: at /, Route (HTTPRoute default/listener): NoMatchingParent: no
                                          listener of Gateway default/edge has the sectionName and port in
                                          spec.parentRefs; remove them, or use one of http (port 80)
            FAIL  gone.example.com      public: Service (unavailable, so visitors get 503): Service
                                          default/gone does not exist; correct the Ingress or the Service
            FAIL  far.example.net       public: Zone (no Zone resource): ZoneNotFound: host "far.example.net"
                                          is not in any zone that the API token can access, so no DNS record is
                                          created; correct the host, add the zone to the account and the token,
                                          or give a customer's host a CustomHostname

            Trace a host with `kflare status HOST`.
            9 of 12 hosts broken.
        "#]].assert_eq(&text::render(&all, false, Page::plain(100)));
        assert!(
            traced(&snapshot, "far.exampel.net").unwrap_err().to_string().ends_with("mean far.example.net?")
        );
        assert!(
            traced(&snapshot, "a.b.example.com/apis").unwrap().contains("no route of the tunnel matches")
        );
    });
}

#[test]
fn a_trace_shows_the_first_broken_link_and_what_could_not_be_read() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_with_mistakes(world).await;
        let mut snapshot = read(world, world.ways().0).await;
        // On a real cluster, Pending Pods serve nothing.
        snapshot.is_sandbox = false;
        let urls = ["https://me:secret@A.example.com:443/%61pi/v1?secret", "shop.example.com"];
        expect![[r#"
            a.example.com/api/v1 (public)
            ok    Zone       found in the account
            ok    DNS        *.example.com, CNAME to the tunnel
            ok    Tunnel     edge (default tunnel)
            FAIL  Connector  kflare-system/controlled-cloudflared-connector: cloudflared has no available Pod: MinimumReplicasUnavailable: Deployment does not have minimum availability; check the Events and logs of its Pods
                  ^ first broken link
            ok    Route      Ingress default/any
            FAIL  Service    default/origin:80: no ready endpoints; see whether its Pods are Pending or scaled to zero, or correct its spec.selector
            shop.example.com/ (public)
            ok    Zone       found in the account
            ok    DNS        CNAME to the tunnel
            ok    Tunnel     edge (default tunnel)
            FAIL  Connector  kflare-system/controlled-cloudflared-connector: cloudflared has no available Pod: MinimumReplicasUnavailable: Deployment does not have minimum availability; check the Events and logs of its Pods
                  ^ first broken link
            ok    Route      Gateway default/proxy
            FAIL  Service    default/origin:80: no ready endpoints; see whether its Pods are Pending or scaled to zero, or correct its spec.selector
            ok    Route      HTTPRoute default/shop
            FAIL  Service    default/origin: no ready endpoints; see whether its Pods are Pending or scaled to zero, or correct its spec.selector
        "#]].assert_eq(&urls.map(|it| traced(&snapshot, it).unwrap()).concat());

        let snapshot = read(
            world,
            denying(world, |path| ["services", "events", "deployments"].iter().any(|it| path.ends_with(it))),
        )
        .await;
        for host in ["web", "shop", "gone", "taken"] {
            let one =
                report(&snapshot, Request::parse(&format!("{host}.example.com")).ok().as_ref()).unwrap();
            assert_eq!((one.hosts[0].state, one.exit_code()), (State::Unknown, 1), "{one:#?}");
        }
    });
}

#[test]
fn a_trace_warns_if_cloudflared_is_behind_its_rules() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_with_mistakes(world).await;
        for tunnel in world.cloudflare.tunnels() {
            let id = tunnel["id"].as_str().unwrap();
            world.cloudflare.connect_tunnel(id, 4).unwrap();
            world.cloudflare.set_applied_version(id, None, Some(0)).unwrap();
        }
        world.start();
        world.advance(std::time::Duration::from_secs(600)).await;
        let text = traced(&read(world, world.ways().0).await, "a.example.com").unwrap();
        let link = text.lines().find(|line| line.contains("Connector")).unwrap();
        assert!(link.starts_with("warn") && link.contains("has not applied"), "{text}");
        let route = traced(&read(world, world.ways().0).await, "web.example.com").unwrap();
        assert!(route.contains("has not applied") && !route.contains("FAIL  Route"), "{route}");
    });
}

#[test]
fn each_host_of_a_gateway_is_judged_by_its_own_state() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let zone = world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned();
        let hosts = Vec::from_iter((0..8).map(|at| format!("h{at}.example.com")));
        for host in &hosts {
            world
                .cloudflare
                .put_record(&zone, json!({"type": "A", "name": host, "content": "192.0.2.1"}))
                .unwrap();
        }
        world.kubernetes.patch("HTTPRoute", None, "shop", json!({"spec": {"hostnames": hosts}})).unwrap();
        world.start();
        world.settle().await;
        let adopt = json!({"metadata": {"annotations": {names::gateway::ADOPT_HOSTS: hosts[0]}}});
        world.kubernetes.patch("Gateway", None, "proxy", adopt).unwrap();
        world.settle().await;
        let snapshot = read(world, world.ways().0).await;
        let is_broken = |host: &str| traced(&snapshot, host).unwrap().contains("DNSRecordConflict");
        assert!(!is_broken(&hosts[0]) && hosts[1..].iter().all(|it| is_broken(it)));
        let text = text::render(&report(&snapshot, None).unwrap(), false, Page::plain(usize::MAX));
        assert!(text.matches("DNSRecordConflict").count() == 1 && text.contains("7 hosts: DNS"), "{text}");
    });
}

#[test]
fn a_custom_domain_that_is_not_attached_does_not_break_the_host() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let spec = "zoneRef: {name: site}, hostname: web.example.com, workerScriptRef: {name: gone}";
        apply(world, &resource("WorkerCustomDomain", "web", spec));
        run(world).await;
        let snapshot = read(world, world.ways().0).await;
        assert_eq!(followed(&snapshot, "web.example.com", None).state, State::Warning);
    });
}

/// The path and the policy of an application.
type Application = (&'static str, &'static str);

const CASES: [(&str, &[Application], Access); 8] = [
    ("whole", &[("", "staff")], Access::Protected),
    ("admin", &[("/admin", "staff")], Access::Partial),
    ("hook", &[("/*", "staff"), ("/hook", "all")], Access::Partial),
    ("*.dev", &[("", "staff")], Access::Partial),
    ("open.dev", &[("", "all")], Access::Public),
    ("a.b.dev", &[], Access::Public),
    ("direct", &[("", "staff")], Access::Public),
    ("typo", &[("", "stuff")], Access::Unknown),
];

#[test]
fn a_host_is_behind_access_only_if_every_request_needs_a_login() {
    in_world(Options::default(), async |world| {
        let (account, zone) = ("accountRef: {name: main}", "zoneRef: {name: site}");
        let mut manifests = resource("Zone", "site", &format!("{account}, name: example.com"));
        for (name, decision, rule) in
            [("staff", "allow", "emailDomain: {domain: example.com}"), ("all", "bypass", "everyone: {}")]
        {
            manifests += &resource(
                "AccessPolicy",
                name,
                &format!("{account}, name: {name}, decision: {decision}, include: [{{{rule}}}]"),
            );
        }
        for (at, (host, applications, _)) in CASES.iter().enumerate() {
            let spec = format!(
                "{zone}, name: '{host}', type: CNAME, content: example.net, proxied: {}",
                *host != "direct"
            );
            manifests += &resource("DNSRecord", &format!("r{at}"), &spec);
            for (path, policy) in *applications {
                let spec = format!(
                    "{account}, domain: '{host}.example.com{path}', policies: [{{policyRef: {{name: {policy}}}}}]"
                );
                manifests += &resource("AccessApplication", &format!("{policy}{at}"), &spec);
            }
        }
        manifests += &resource(
            "WorkerRoute",
            "api",
            &format!("{zone}, pattern: whole.example.com/api/*, workerScriptRef: {{name: gone}}"),
        );
        apply(world, &manifests);
        run(world).await;
        let mut snapshot = read(world, world.ways().0).await;
        for (host, _, access) in CASES {
            assert_eq!(followed(&snapshot, &format!("{host}.example.com"), None).access, access, "{host}");
        }
        expect![[r#"
            Hosts with a warning
            warn  direct.example.com    public: Access (AccessApplication default/staff6): visitors of
                                          direct.example.com do not pass the login, because the host is not
                                          proxied; set proxied to true on its record or load balancer
            warn  5 hosts: Zone (example.com): initializing, which the sandbox ignores; for a real zone, set
                    its name servers at the registrar to dan.ns.cloudflare.com, iris.ns.cloudflare.com
                    partly public: *.dev.example.com, admin.example.com, hook.example.com
                    public: a.b.dev.example.com, open.dev.example.com

            Resources
            ok    CloudflareAccount main
            warn  ├─ AccessApplication default/staff6: visitors of direct.example.com do not pass the login,
                  │    because the host is not proxied; set proxied to true on its record or load balancer
            FAIL  ├─ AccessApplication default/stuff7: AccessPolicyNotFound: AccessPolicy default/stuff does
                  │    not exist: create it, or correct spec.policies[0].policyRef
            warn  └─ Zone default/site: initializing, which the sandbox ignores; for a real zone, set its name
                       servers at the registrar to dan.ns.cloudflare.com, iris.ns.cloudflare.com
            FAIL     ├─ DNSRecord default/r7: AccessApplicationNotReady: typo.example.com would be public
                     │    without its login, so it waits for AccessApplication default/stuff7: see its Ready
                     │    condition
            FAIL     └─ WorkerRoute default/api: WorkerScriptNotFound: WorkerScript default/gone does not
                          exist: create it, or correct spec.workerScriptRef
            ok    16 healthy

            Broken hosts
            FAIL  whole.example.com     behind Access: Worker (WorkerRoute default/api): WorkerScriptNotFound:
                                          WorkerScript default/gone does not exist: create it, or correct
                                          spec.workerScriptRef
            FAIL  typo.example.com      protection unknown: DNS (DNSRecord default/r7):
                                          AccessApplicationNotReady: typo.example.com would be public without
                                          its login, so it waits for AccessApplication default/stuff7: see its
                                          Ready condition

            Trace a host with `kflare status HOST`.
            2 of 8 hosts broken, 3 resources failed, 8 warnings.
        "#]]
        .assert_eq(&text::render(&report(&snapshot, None).unwrap(), false, Page::plain(100)));
        let admin = followed(&snapshot, "admin.example.com", Some("/admin"));
        assert_eq!((admin.access, admin.paths[0].access), (Access::Partial, Access::Protected));
        // The zone is still pending, which only the sandbox ignores.
        snapshot.is_sandbox = false;
        assert!(traced(&snapshot, "whole.example.com").unwrap().contains("(protection unknown)\nFAIL  Zone"));
        let snapshot = read(world, denying(world, |path| path.ends_with("accesspolicies"))).await;
        assert!(!traced(&snapshot, "whole.example.com").unwrap().contains("behind Access"));
        expressions_are_partly_public(world).await;
        a_paused_zone_protects_nothing(world).await;
    });
}

/// The first expression serves more than its application covers, and the second a part of the bypassed path.
async fn expressions_are_partly_public(world: &mut World) {
    let rules = "[{hostname: admin.example.com, path: ^/admin, service: hello_world}, {hostname: hook.example.com, path: '[.]php$', service: hello_world}]";
    apply(world, &resource("Tunnel", "edge", "accountRef: {name: main}, name: edge"));
    apply(
        world,
        &resource("TunnelConfiguration", "edge", &format!("tunnelRef: {{name: edge}}, ingress: {rules}")),
    );
    for name in ["r1", "r2"] {
        let patch = json!({"spec": {"content": null, "tunnelRef": {"name": "edge"}}});
        world.kubernetes.patch("DNSRecord", Some("default"), name, patch).unwrap();
    }
    run(world).await;
    let snapshot = read(world, world.ways().0).await;
    for host in ["admin.example.com", "hook.example.com"] {
        assert_eq!(followed(&snapshot, host, None).access, Access::Partial, "{host}");
    }
}

async fn a_paused_zone_protects_nothing(world: &mut World) {
    use tower::ServiceExt;
    let path = format!("/zones/{}", world.cloudflare.zones()[0]["id"].as_str().unwrap());
    let pause =
        http::Request::patch(path).header("authorization", format!("Bearer {}", harness::world::TOKEN));
    let pause = pause.header("content-type", "application/json").body(r#"{"paused": true}"#.into());
    world.ways().1.oneshot(pause.unwrap()).await.unwrap();
    run(world).await;
    let text = traced(&read(world, world.ways().0).await, "whole.example.com").unwrap();
    assert!(text.contains("(protection unknown)\nFAIL  Zone") && text.contains("is paused"), "{text}");
}

#[test]
fn a_published_host_is_traced_to_its_target() {
    use crate::commands::plan::tests::publishers::{PUBLISHER, service};
    in_world(Options::default(), async |world| {
        apply(world, &resource("Zone", "it", "accountRef: {name: main}, name: example.com"));
        apply(
            world,
            &[PUBLISHER, &service("web", "@hostname: 'web.example.com,web.example.org', @target: 192.0.2.1")]
                .concat(),
        );
        run(world).await;
        let snapshot = read(world, world.ways().0).await;
        expect![[r#"
            web.example.com/ (public)
            warn  Zone       example.com: initializing, which the sandbox ignores; for a real zone, set its name servers at the registrar to dan.ns.cloudflare.com, iris.ns.cloudflare.com
            ok    DNS        DNSPublisher edge for Service default/web: not proxied
            -     Origin     192.0.2.1
            web.example.org/ (public)
            -     Zone       no Zone resource
            FAIL  DNS        DNSPublisher edge for Service default/web: ZoneNotFound: host "web.example.org": it is in no zone that the token can access; correct it, or leave it out with spec.domains of the DNSPublisher
                  ^ first broken link
            -     Origin     unknown
        "#]].assert_eq(
            &["web.example.com", "web.example.org"].map(|it| traced(&snapshot, it).unwrap()).concat(),
        );
    });
}

#[test]
fn plan_status_and_the_operator_agree_on_what_an_application_covers() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let route = ingress("app", "origin", 80)
            .replace("app}", "app, annotations: {kflare.dev/access: admin}}")
            .replace("\"/\"", "\"/admin\"");
        let spec = "accountRef: {name: main}, domain: 'app.example.com/admin/*'";
        apply(world, &(route + &resource("AccessApplication", "admin", spec)));

        // An application for the whole host issues a token for `/admin`, but not the one that the route requires.
        for more in [String::new(), resource("AccessApplication", "app", &spec.replace("/admin/*", ""))] {
            apply(world, &more);
            run(world).await;
            let snapshot = read(world, denying(world, |_| false)).await;
            for (url, is_refused) in
                [("https://app.example.com/admin", true), ("https://app.example.com/admin/x", false)]
            {
                let (plan, status) = (traced_by_plan(world, url).await, traced(&snapshot, url).unwrap());
                assert_eq!(plan["protected"], true, "{plan}");
                assert_eq!(plan.get("refused").is_some(), is_refused, "{plan}");
                assert_eq!(status.contains("cloudflared answers 403"), is_refused, "{status}");
            }
        }
        let events = world.kubernetes.list("Event");
        assert!(events.iter().any(|event| event["reason"] == "AccessTokenRefused"), "{events:?}");
    });
}

#[test]
fn a_host_shows_where_it_is_served_and_what_stays_public() {
    for (steps, expected) in [
        (STANDBY.to_owned(), "through tunnel \"edge\"; this cluster, its standby, is ready"),
        (format!("{STANDBY}\ncluster main"), "served by this cluster; its standby, cluster green-"),
        (
            format!("{STANDBY}\ncf disconnect tunnel green\nadvance 3m"),
            "is not ready, because its tunnel has no connected",
        ),
        (
            "cluster green\napply class.yaml web.yaml\nadvance 3m\ndelete ingress/web\nadvance 2m".to_owned(),
            "kept for another cluster",
        ),
        (
            "cf create record 1.0123._kflare TXT content=kflare=2\ndelete ingress/web\nadvance 2m".to_owned(),
            "still public",
        ),
    ] {
        beside_serving_cluster(&steps, async |world| {
            let text = traced(&read(world, world.ways().0).await, "web.example.com").unwrap();
            assert!(text.contains(expected) && !text.contains("rejected"), "{steps}\n{text}");
        });
    }
}
