//! Tests that the host check brings what happens outside the cluster to the metrics and to `kflare status`, and that
//! `kflare check` sees it at once.

use std::fmt::Write as _;
use std::time::Duration;

use harness::checker::visitors::{Verdicts, compare};
use harness::scenario::Runner;

use super::visitors::series;
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::clusters::{perform, with_runner};

const HOST: &str = "web.example.com";

/// The chart's default.
const INTERVAL: Duration = Duration::from_secs(300);

const LOGIN: &str = r#"apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "AccessApplication", "metadata": {"name": "web"}, "spec": {"accountRef": {"name": "main"}, "domain": "web.example.com", "policies": [{"name": "Me", "decision": "allow", "include": [{"email": {"email": "me@example.com"}}]}]}}
    cf create access-policy Open decision=bypass
    "#;
const PROTECT: &str = "annotate ingress/web kflare.dev/access=web\n";
const DELETE_RECORD: &str = "cf delete record web.example.com CNAME";
const REPLACE_RULES: &str =
    r#"cf set tunnel edge config="{\"ingress\":[{\"service\":\"http_status:404\"}]}""#;
const BYPASS: &str = r#"cf set access-application web.example.com {"policies":["@access-policy/Open"]}"#;

/// Runs `test` in a serving cluster whose early host checks are over.
fn checking(steps: &str, test: impl AsyncFnOnce(&mut Runner)) {
    with_runner(steps, async |runner| {
        runner.world.clusters().for_each(|cluster| cluster.set_host_check_interval(Some(INTERVAL)));
        perform(runner, "advance 730s").await;
        Box::pin(test(runner)).await;
    });
}

async fn status(world: &World) -> Report {
    report(&read(world, world.ways().0).await, None).unwrap()
}

fn metric(world: &World, name: &str) -> String {
    let text = world.operator().unwrap().shared().measured();
    text.lines().filter(|line| line.starts_with(name)).collect::<Vec<_>>().join("\n")
}

/// Makes an edit in the dashboard, describes what each report says, and undoes it with `repair`.
fn tell(out: &mut String, before: &str, edit: &str, repair: &str) {
    checking(before, async |runner| {
        let writes = runner.world.cloudflare.log().writes();
        perform(runner, edit).await;
        let (failures, check) = checked(&runner.world).await;
        perform(runner, "advance 5m").await;
        let world = &runner.world;
        assert_eq!(world.cloudflare.log().writes(), writes, "the check has repaired {edit}");
        for verdicts in [Verdicts::of_operator(world), verdicts(world).await.unwrap()] {
            assert_eq!(compare(world, world, &verdicts), [""; 0], "{edit}");
        }
        let all = status(world).await;
        assert_eq!(
            (all.exit_code() == 0, all.host_check.health.state),
            (failures == 0, State::Ok),
            "{edit}: {check}"
        );
        let host = all.hosts.iter().find(|host| host.name == HOST).unwrap();
        writeln!(
            out,
            "{}\n  {:?}\n  {}",
            edit.lines().last().unwrap().trim(),
            series(world),
            host.cause().unwrap()
        )
        .unwrap();
        check
            .lines()
            .filter(|line| line.starts_with("FAIL"))
            .for_each(|line| writeln!(out, "  {line}").unwrap());
        perform(runner, &format!("{repair}\nadvance 5s")).await;
        assert_eq!(checked(&runner.world).await.0, 0, "{repair}");
        perform(runner, "advance 4m").await;
        assert_eq!(
            (series(&runner.world), status(&runner.world).await.exit_code()),
            (Vec::new(), 0),
            "{repair}"
        );
    });
}

fn annotate(object: &str) -> String {
    format!("annotate {object} kflare.dev/reconcile-at=now")
}

#[test]
fn a_change_on_the_way_of_a_host_is_reported_and_left_as_it_is() {
    let (mut out, route) = (String::new(), annotate("ingress/web"));
    let moved = "cf create tunnel other config_src=cloudflare
        cf connect tunnel other
        cf set record web.example.com CNAME content=@tunnel/other";
    for edit in [DELETE_RECORD, "cf set record web.example.com CNAME proxied=false", REPLACE_RULES] {
        tell(&mut out, "", edit, &route);
    }
    tell(&mut out, "", moved, &format!("{DELETE_RECORD}\n{route}"));
    tell(&mut out, "", "cf set zone example.com paused=true", "cf set zone example.com paused=false");
    tell(&mut out, "", "cf disconnect tunnel edge", "cf connect tunnel edge");
    expect![[r#"
        cf delete record web.example.com CNAME
          ["kflare_host_down Ingress RecordChanged"]
          DNS (CNAME to the tunnel): Cloudflare has no record for it; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Ingress default/web: RecordChanged: Cloudflare has no record for it; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set record web.example.com CNAME proxied=false
          ["kflare_host_down Ingress RecordChanged"]
          DNS (CNAME to the tunnel): it is not proxied in Cloudflare, but its target needs the proxy; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Ingress default/web: RecordChanged: it is not proxied in Cloudflare, but its target needs the proxy; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set tunnel edge config="{\"ingress\":[{\"service\":\"http_status:404\"}]}"
          ["kflare_host_down Ingress RuleChanged"]
          Route (Ingress default/web): the tunnel has no rule for it in Cloudflare; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Ingress default/web: RuleChanged: the tunnel has no rule for it in Cloudflare; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set record web.example.com CNAME content=@tunnel/other
          ["kflare_host_down Ingress RecordChanged"]
          DNS (CNAME to the tunnel): in Cloudflare, it points at tunnel other, where it fails: the tunnel has no rule for it in Cloudflare; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Ingress default/web: RecordChanged: in Cloudflare, it points at tunnel other, where it fails: the tunnel has no rule for it in Cloudflare; to restore it, set annotation kflare.dev/reconcile-at on the Ingress to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set zone example.com paused=true
          ["kflare_host_down Ingress ZoneNotActive"]
          Zone (example.com): the zone is paused, so requests skip Access, rules and tunnels: resume it in Cloudflare
          FAIL  Hosts: 1 of 1 down: web.example.com; Zone (example.com): the zone is paused, so requests skip Access, rules and tunnels: resume it in Cloudflare
        cf disconnect tunnel edge
          ["kflare_host_down Ingress TunnelDown"]
          Connector (cloudflared): the tunnel has no connection; check that cloudflared runs, and may connect to Cloudflare on port 7844
          FAIL  Default tunnel: it is down, so no request gets through; check that cloudflared runs, and may connect to Cloudflare on port 7844
          FAIL  Hosts: 1 of 1 down: web.example.com; `kflare status` has the cause for each
    "#]].assert_eq(&out);
}

#[test]
fn a_change_of_a_login_is_reported_and_left_as_it_is() {
    let (mut out, application) = (String::new(), annotate("accessapplication/web"));
    let without_policy = r#"cf set access-application web.example.com {"policies":[]}"#;
    for edit in [without_policy, BYPASS, "cf delete access-application web.example.com"] {
        tell(&mut out, LOGIN, edit, &application);
    }
    let closed = format!("{LOGIN}cf create access-policy Closed decision=deny");
    tell(&mut out, &closed, &BYPASS.replace("Open", "Closed"), &application);
    tell(&mut out, &format!("{LOGIN}{PROTECT}"), BYPASS, &application);
    // Only a spec with policies of its own replaces those within the application.
    let bare = r#"patch accessapplication/web {"spec": {"policies": [{"policyRef": {"name": "staff"}}]}}
        apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "AccessPolicy", "metadata": {"name": "staff"}, "spec": {"accountRef": {"name": "main"}, "name": "Staff", "decision": "allow", "include": [{"email": {"email": "me@example.com"}}]}}"#;
    let within = BYPASS.replace(
        r#""@access-policy/Open""#,
        r#"{"name":"tmp","decision":"bypass","include":[{"everyone":{}}]}"#,
    );
    tell(&mut out, &format!("{LOGIN}{bare}"), &within, &BYPASS.replace("Open", "Staff"));
    let stranger =
        r#"cf create access-application web.example.com/admin {"policies":["@access-policy/Open"]}"#;
    tell(&mut out, LOGIN, stranger, "cf delete access-application web.example.com/admin");
    expect![[r#"
        cf set access-application web.example.com {"policies":[]}
          ["kflare_host_down AccessApplication NoAccessPolicy"]
          Access (AccessApplication default/web): it has no policy in Cloudflare, so every request is denied; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  AccessApplication default/web: NoAccessPolicy: it has no policy in Cloudflare, so every request is denied; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set access-application web.example.com {"policies":["@access-policy/Open"]}
          ["kflare_host_open AccessApplication LoginChanged"]
          Access (AccessApplication default/web): it is more open in Cloudflare than its application says: its policy "Open" lets everyone bypass Access; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  AccessApplication default/web: LoginChanged: it is more open in Cloudflare than its application says: its policy "Open" lets everyone bypass Access; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 more open than their login: web.example.com
        cf delete access-application web.example.com
          ["kflare_host_open AccessApplication LoginChanged"]
          Access (AccessApplication default/web): it is more open in Cloudflare than its application says: no Access application covers it; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  AccessApplication default/web: LoginChanged: it is more open in Cloudflare than its application says: no Access application covers it; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 more open than their login: web.example.com
        cf set access-application web.example.com {"policies":["@access-policy/Closed"]}
          ["kflare_host_down AccessApplication NoAccessPolicy"]
          Access (AccessApplication default/web): its policies in Cloudflare admit nobody, so every request is denied; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  AccessApplication default/web: NoAccessPolicy: its policies in Cloudflare admit nobody, so every request is denied; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set access-application web.example.com {"policies":["@access-policy/Open"]}
          ["kflare_host_down AccessApplication AccessTokenRefused"]
          Access (AccessApplication default/web): cloudflared answers 403, because in Cloudflare, its policy "Open" lets everyone bypass Access, so visitors get no token; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  AccessApplication default/web: AccessTokenRefused: cloudflared answers 403, because in Cloudflare, its policy "Open" lets everyone bypass Access, so visitors get no token; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication to a new value, or to keep the change, set kflare.dev/paused
          FAIL  Hosts: 1 of 1 down: web.example.com; the causes are above
        cf set access-application web.example.com {"policies":[{"name":"tmp","decision":"bypass","include":[{"everyone":{}}]}]}
          ["kflare_host_open AccessApplication LoginChanged"]
          Access (AccessApplication default/web): it is more open in Cloudflare than its application says: its policy "tmp" lets everyone bypass Access; delete the policy that was added within the application there
          FAIL  AccessApplication default/web: LoginChanged: it is more open in Cloudflare than its application says: its policy "tmp" lets everyone bypass Access; delete the policy that was added within the application there
          FAIL  Hosts: 1 of 1 more open than their login: web.example.com
        cf create access-application web.example.com/admin {"policies":["@access-policy/Open"]}
          ["kflare_host_open AccessApplication LoginChanged"]
          at /admin, Access (AccessApplication default/web): it is more open in Cloudflare than its application says: its policy "Open" lets everyone bypass Access; delete the application "web.example.com/admin" there, or adopt it with an AccessApplication
          FAIL  AccessApplication default/web: LoginChanged: at /admin, it is more open in Cloudflare than its application says: its policy "Open" lets everyone bypass Access; delete the application "web.example.com/admin" there, or adopt it with an AccessApplication
          FAIL  Hosts: 1 of 1 more open than their login: web.example.com
    "#]].assert_eq(&out);
}

#[test]
fn a_load_balancer_that_was_disabled_in_the_dashboard_stays_down_after_its_drift_check() {
    checking("apply ../load_balancer/zone.yaml", async |runner| {
        let pool = "accountRef: {name: main}, name: shop, checkRegions: [WEU], origins: [{name: first, address: 192.0.2.1}]";
        let balancer = "zoneRef: {name: example-com}, name: shop.example.com, defaultPools: [{poolRef: {name: shop}}], \
                        fallbackPool: {poolRef: {name: shop}}";
        apply(&runner.world, &resource("LoadBalancerPool", "shop", pool));
        apply(&runner.world, &resource("LoadBalancer", "shop", balancer));
        perform(runner, "advance 10m\ncf set load-balancer shop.example.com enabled=false").await;
        for later in ["advance 5m", "advance 2h"] {
            perform(runner, later).await;
            assert_eq!(series(&runner.world), ["kflare_host_down LoadBalancer BalancerChanged"], "{later}");
            assert!(
                checked(&runner.world).await.1.contains("enable it there, or set spec.enabled"),
                "{later}"
            );
        }
    });
}

#[test]
fn a_host_behind_an_alias_is_judged_by_the_tunnel_whoever_made_it() {
    let old = r#"cf create tunnel old config_src=cloudflare config="{\"ingress\":[{\"service\":\"http://web\"}]}"
        cf connect tunnel old
        apply ../load_balancer/zone.yaml"#;
    checking(old, async |runner| {
        let tunnels = runner.world.cloudflare.tunnels();
        let id = tunnels.iter().find(|tunnel| tunnel["name"] == "old").unwrap()["id"].as_str().unwrap();
        for (name, content) in
            [("alias", format!("{id}.cfargotunnel.com")), ("shop", "alias.example.com".into())]
        {
            let spec = format!(
                "zoneRef: {{name: example-com}}, name: {name}, type: CNAME, content: {content}, proxied: true"
            );
            apply(&runner.world, &resource("DNSRecord", name, &spec));
        }
        perform(runner, "advance 10m").await;
        assert_eq!((series(&runner.world), checked(&runner.world).await.0), (Vec::new(), 0));
        perform(runner, "cf delete record alias.example.com CNAME").await;
        let advice = "no record for its alias alias.example.com; to restore it, set annotation \
                      kflare.dev/reconcile-at on DNSRecord default/alias";
        assert!(checked(&runner.world).await.1.contains(advice), "{}", checked(&runner.world).await.1);
        perform(runner, &annotate("dnsrecord/alias")).await;
        perform(runner, "cf disconnect tunnel old\nadvance 5m").await;
        assert_eq!(metric(&runner.world, "kflare_tunnel_down"), "kflare_tunnel_down{tunnel=\"old\"} 2");
        perform(runner, "cf delete tunnel old\nadvance 5m").await;
        assert_eq!(series(&runner.world), ["kflare_host_down DNSRecord TunnelNotFound"; 2]);
        assert!(checked(&runner.world).await.1.contains("2 of 3 down: alias.example.com, shop.example.com"));
        assert_eq!(status(&runner.world).await.exit_code(), 2);
    });
}

#[test]
fn a_check_that_finds_nothing_new_takes_six_calls_and_one_write() {
    checking(&format!("{LOGIN}\nsettle\n{DELETE_RECORD}"), async |runner| {
        let is_of_registry =
            |line: &&sandbox::request_log::Line| line.path.contains("name.contains") || line.method != "GET";
        runner.world.cloudflare.log().reset();
        runner.world.kubernetes.log().reset();
        runner.world.advance(INTERVAL).await;
        let calls = runner.world.cloudflare.log().lines().iter().filter(|line| !is_of_registry(line)).count();
        assert_eq!((calls, runner.world.kubernetes.log().writes(), series(&runner.world).len()), (6, 1, 1));
    });
}

#[test]
fn a_failed_read_neither_adds_a_finding_nor_ends_one() {
    for fault in ["500", "429-bare"] {
        checking("", async |runner| {
            let answered = metric(&runner.world, "kflare_host_check_timestamp_seconds");
            perform(runner, &format!("fault cf {fault} 1000\nadvance 9m")).await;
            assert_eq!(
                (series(&runner.world), metric(&runner.world, "kflare_host_check_timestamp_seconds")),
                (Vec::new(), answered)
            );
            let text = traced(&read(&runner.world, runner.world.ways().0).await, HOST).unwrap();
            assert!(
                !text.contains("ok    DNS") && !text.contains("ok    Route") && !text.contains("FAIL"),
                "{text}"
            );
            assert!(
                status(&runner.world)
                    .await
                    .host_check
                    .health
                    .message
                    .contains("incomplete: cannot read the zones")
            );
        });
    }
    checking(DELETE_RECORD, async |runner| {
        perform(runner, "fault cf 500 1000\nadvance 9m").await;
        assert_eq!(series(&runner.world), ["kflare_host_down Ingress RecordChanged"]);
    });
}

#[test]
fn a_token_that_sees_no_application_does_not_make_a_host_open() {
    checking(LOGIN, async |runner| {
        perform(runner, "cf token permissions \"DNS Edit,Zone Read,Cloudflare Tunnel Edit\"\nadvance 10m")
            .await;
        assert_eq!(
            (series(&runner.world), metric(&runner.world, "kflare_host_check_unread")),
            (Vec::new(), "kflare_host_check_unread 1".into())
        );
    });
}

#[test]
fn an_edit_that_is_being_written_is_a_finding_only_at_the_second_check() {
    checking("", async |runner| {
        // The write of the rules hangs during two checks.
        let edit = r#"patch ingress/web {"spec": {"rules": [{"host": "new.example.com"}], "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}}"#;
        perform(runner, &format!("advance 240s\nfault cf timeout-before-commit PUT\n{edit}\nadvance 70s"))
            .await;
        let is_finding = |event: &serde_json::Value| event["reason"] == "HostDiffers";
        assert!(status(&runner.world).await.host_check.health.message.contains("not all of its findings"));
        assert_eq!(runner.world.kubernetes.list("Event").into_iter().find(is_finding), None);
        perform(runner, "advance 1m").await;
        assert!(runner.world.kubernetes.list("Event").iter().any(is_finding));
        perform(runner, "advance 10m").await;
        assert_eq!(series(&runner.world), [""; 0]);
    });
}

#[test]
fn links_are_confirmed_only_by_a_recent_check_whose_findings_are_all_known() {
    let marks = async |world: &World| {
        let text = traced(&read(world, world.ways().0).await, HOST).unwrap();
        Vec::from_iter(
            text.lines().filter(|line| line.contains(" DNS ")).map(|line| line[..4].trim().to_owned()),
        )
    };
    checking("", async |runner| {
        assert_eq!(marks(&runner.world).await, ["ok"]);
        assert!(status(&runner.world).await.host_check.health.message.ends_with("seconds ago"));
        perform(runner, "crash\nadvance 16m").await;
        assert_eq!(marks(&runner.world).await, ["-"]);
        assert!(status(&runner.world).await.host_check.health.message.contains("too old"));
    });
    checking(DELETE_RECORD, async |runner| {
        assert_eq!(marks(&runner.world).await, ["FAIL"]);
        for event in
            runner.world.kubernetes.list("Event").iter().filter(|event| event["reason"] == "HostDiffers")
        {
            runner
                .world
                .kubernetes
                .delete("Event", None, event["metadata"]["name"].as_str().unwrap())
                .unwrap();
        }
        assert_eq!(marks(&runner.world).await, ["-"]);
    });
}

#[test]
fn pods_that_are_not_ready_take_a_host_down_and_no_pods_only_warn() {
    let endpoint = |ready: bool, serving: bool, terminating: bool| json!({"addresses": ["10.1.0.1"], "conditions": {"ready": ready, "serving": serving, "terminating": terminating}});
    let (starting, draining, stopped) =
        (endpoint(false, false, false), endpoint(false, true, true), endpoint(false, false, true));
    let (down, idle) =
        ("kflare_host_down Ingress EndpointsNotReady", "kflare_host_without_endpoints Ingress NoEndpoints");
    checking("", async |runner| {
        for (port, endpoints, expected) in [
            ("http", json!([endpoint(true, true, false), starting]), ""),
            ("http", json!([draining, starting]), ""),
            ("http", json!([starting]), down),
            ("other", json!([endpoint(true, true, false)]), down),
            ("http", json!([stopped]), down),
            ("http", json!([]), idle),
        ] {
            let slice = json!({
                "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4", "endpoints": endpoints,
                "metadata": {"name": "web-1", "labels": {"kubernetes.io/service-name": "web"}}, "ports": [{"name": port}],
            });
            perform(runner, &format!("apply {slice}\nadvance 5s")).await;
            let world = &runner.world;
            assert_eq!(series(world).join(""), expected, "{slice}");
            assert_eq!(metric(world, "kflare_hosts_down") == "kflare_hosts_down 1", expected == down);
            assert_eq!(status(world).await.exit_code() == 0, expected.is_empty());
            assert_eq!(compare(world, world, &Verdicts::of_operator(world)), [""; 0]);
        }
    });
}

#[test]
fn an_operator_without_routes_sees_the_pods_behind_a_tunnel_configuration() {
    in_world(Options::default(), async |world| {
        let rules = "tunnelRef: {name: web}, ingress: [{hostname: web.example.com, service: 'http://web.default.svc'}]";
        apply(world, &resource("Tunnel", "web", "accountRef: {name: main}, name: web"));
        apply(world, &resource("TunnelConfiguration", "web", rules));
        let slice = json!({
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
            "metadata": {"name": "web-1", "labels": {"kubernetes.io/service-name": "web"}},
            "endpoints": [{"addresses": ["10.1.0.1"], "conditions": {"ready": false}}],
        });
        world.kubernetes.apply(slice).unwrap();
        world.start();
        world.set_host_check_interval(Some(INTERVAL));
        world.advance(INTERVAL).await;
        assert_eq!(series(world), ["kflare_host_down TunnelConfiguration EndpointsNotReady"]);
    });
}

#[test]
fn the_hosts_of_a_deleted_zone_stay_down_once_its_zone_resource_has_noticed() {
    in_world(Options::default(), async |world| {
        apply(world, &resource("Zone", "it", "accountRef: {name: main}, name: example.com"));
        apply(
            world,
            &resource("DNSRecord", "a", "zoneRef: {name: it}, name: a, type: A, content: 192.0.2.1"),
        );
        world.start();
        world.set_host_check_interval(Some(INTERVAL));
        world.advance(INTERVAL).await;
        let cloudflare = world.cloudflare.clone();
        cloudflare.remove_zone(cloudflare.zones()[0]["id"].as_str().unwrap());
        cloudflare.activate_zone(&cloudflare.add_zone(
            harness::world::ACCOUNT_ID,
            "example.com",
            Default::default(),
        ));
        for _ in 0..2 {
            world.advance(Duration::from_secs(11 * 3600)).await;
            assert_eq!(metric(world, "kflare_hosts_down"), "kflare_hosts_down 1");
        }
    });
}

#[test]
fn a_paused_zone_takes_down_the_hosts_of_each_zone_resource_for_it() {
    checking("apply ../load_balancer/zone.yaml", async |runner| {
        let zone = resource("Zone", "second", "accountRef: {name: main}, name: example.com");
        let record = "zoneRef: {name: second}, name: a, type: CNAME, content: example.org, proxied: true";
        apply(&runner.world, &(zone + &resource("DNSRecord", "a", record)));
        perform(runner, "annotate zone/second kflare.dev/management-policy=observe\nadvance 10m").await;
        assert_eq!(series(&runner.world), [""; 0]);
        perform(runner, "cf set zone example.com paused=true\nadvance 5m").await;
        assert_eq!(metric(&runner.world, "kflare_hosts_down"), "kflare_hosts_down 2");
    });
}

#[test]
fn without_the_right_to_list_endpoints_the_operator_says_so() {
    checking("fault kubernetes 403 1000 at endpointslices", async |runner| {
        assert_eq!(metric(&runner.world, "kflare_host_check_unread"), "kflare_host_check_unread 1");
        runner.world.kubernetes.faults().clear();
        let (failures, check) = checked(&runner.world).await;
        assert!(
            failures == 0 && check.contains("warn  Host check: the operator may not list EndpointSlices"),
            "{check}"
        );
        perform(runner, "advance 11m").await;
        assert_eq!(metric(&runner.world, "kflare_host_check_unread"), "kflare_host_check_unread 0");
    });
}

#[test]
fn a_standby_whose_rules_were_replaced_is_not_ready_and_a_lost_cluster_calls_no_host_down() {
    checking(STANDBY, async |runner| {
        perform(runner, &format!("{}\nadvance 5m", REPLACE_RULES.replace("edge", "green"))).await;
        assert_eq!(series(&runner.world), ["kflare_standby_not_ready Ingress StandbyNotReady"]);
    });
    let lost = "cluster main\ncrash\ncf disconnect tunnel edge\ncf set record web.example.com CNAME content=@tunnel/green";
    beside_serving_cluster(&format!("{STANDBY}\n{lost}"), async |world| {
        let (_, check) = checked(world).await;
        assert!(check.contains("Hosts: none of 1 is down"), "{check}");
    });
}
