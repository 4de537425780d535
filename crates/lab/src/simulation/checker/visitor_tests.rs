//! Plants wrong verdicts, also next to each excuse, and tests that the comparison with the edge finds them.

use std::path::Path;

use harness::checker::excuses::{Excuse, assert_refused, counted};
use harness::checker::visitors::{Expects, Verdicts, compare, prepare, run_watched};
use harness::edge::Entry;
use harness::scenario::{Mode, Runner, Script, simulate};
use harness::world::gateway::manifest;
use serde_json::json;

use super::exemption_tests::{resource, zone};

const HOST: &str = "web.example.com";

const PUBLIC: Option<Entry> = Some(Entry::Public);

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
    found_in(&format!("{SERVED}\n{steps}"), is_down, entry)
}

fn found_in(scenario: &str, is_down: bool, entry: Option<Entry>) -> String {
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), scenario).unwrap();
    simulate(async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        runner.run().await.unwrap();
        prepare(&mut runner.world).await;
        let down = is_down.then(|| (HOST.to_owned(), "planted".to_owned())).into_iter().collect();
        compare(
            &runner.world,
            &runner.world,
            &Verdicts { down, entry: Box::new(move |_, _| entry), has_login_gap: Box::new(|_, _| false) },
        )
        .join("\n")
    })
    .unwrap()
}

/// Requires that the verdict "not down" is excused after the first steps, and wrong after the second.
#[track_caller]
fn excuses_only(excused: &str, similar: &str, end: &str) {
    assert_eq!(found(excused, false, PUBLIC).lines().find(|line| line.contains("down")), None);
    let problem = found(similar, false, PUBLIC);
    assert!(problem.contains(end) && problem.contains("does not call the host down"), "{problem}");
}

#[test]
fn each_rule_finds_its_wrong_verdict() {
    assert_eq!(found("", false, PUBLIC), "");
    assert_eq!(found("delete service/web", true, None), "");
    assert_eq!(
        found("delete service/web", false, None),
        "in cluster main: https://web.example.com/ of Ingress default/web ends as 503 status (the rule returns the \
         fixed status 503), but kflare does not call the host down"
    );
    assert!(found("", true, PUBLIC).ends_with("kflare calls the host down: planted"));
    assert!(found("", false, None).ends_with("its entry is public, but kflare says unknown"));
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
fn a_missing_record_is_excused_only_if_no_manifest_asks_for_it() {
    let rename = |is_disabled: bool| {
        let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
        let annotations = json!({ "kflare.dev/disable-dns-management": is_disabled.to_string() });
        let spec = json!({ "rules": [{ "host": "web.example.org" }], "defaultBackend": backend });
        format!("patch ingress/web {}", json!({ "metadata": { "annotations": annotations }, "spec": spec }))
    };
    excuses_only(&rename(true), &rename(false), "404 no-zone");
    assert_refused(&[Excuse::UnmanagedRecord]);
}

#[test]
fn an_edit_in_the_dashboard_is_no_excuse() {
    for edit in [
        "cf delete record web.example.com CNAME",
        "cf create access-application web.example.com",
        "cf disconnect tunnel edge",
        "cf set zone example.com status=moved",
    ] {
        assert!(found(edit, false, PUBLIC).contains("does not call the host down"), "{edit}");
    }
}

#[test]
fn a_pause_is_an_excuse_only_while_the_zone_is_not_managed() {
    let spec = json!({ "zoneRef": { "name": "it" }, "name": "a", "type": "A", "content": "192.0.2.1" });
    let steps = format!(
        "{}{}\nannotate dnsrecord/a kflare.dev/paused=true",
        zone(),
        resource("DNSRecord", "a", &spec)
    );
    excuses_only(
        &steps,
        &format!("{steps}\nannotate zone/it kflare.dev/adoption-policy=adopt"),
        "404 no-record",
    );
    assert_refused(&[Excuse::PausedWithoutZone]);
}

#[test]
fn a_pause_is_an_excuse_only_for_a_domain_that_was_never_created() {
    let spec = json!({ "zoneRef": { "name": "example" }, "hostname": "a.example.com", "workerName": "app" });
    let domain = format!(
        "cf create worker app\napply ../dns_publisher/zone.yaml\n{}",
        applied("WorkerCustomDomain", "a", &spec)
    );
    let pause = "annotate workercustomdomain/a kflare.dev/paused=true";
    excuses_only(
        &format!("{domain}\n{pause}"),
        &format!("{domain}\nsettle\n{pause}\ncf delete worker-domain a.example.com"),
        "404 no-record",
    );
    assert_refused(&[Excuse::PausedBeforeCreate]);
}

#[test]
fn a_lost_token_excuses_only_what_cloudflare_alone_shows() {
    let spec = json!({ "zoneRef": { "name": "example" }, "name": "a", "type": "A", "content": "192.0.2.1" });
    let lose = r#"patch secret/cloudflare-token -n kflare-system {"data": {"CF_API_TOKEN": null}}"#;
    let record = format!("apply ../dns_publisher/zone.yaml\n{}", applied("DNSRecord", "a", &spec));
    let deleted = format!("{record}\nsettle\n{lose}\nsettle\ncf delete record a.example.com");
    excuses_only(&deleted, &format!("{lose}\nsettle\n{record}"), "404 no-record");
    let pause = format!("{record}\nsettle\nannotate cloudflareaccount/main kflare.dev/paused=true\nsettle");
    let delete = "cf delete record a.example.com";
    excuses_only(
        &format!("{pause}\n{lose}\nsettle\n{delete}"),
        &format!("{pause}\n{delete}"),
        "404 no-record",
    );
    let going = format!("{record}\nsettle\ndelete cloudflareaccount/main\nsettle");
    excuses_only(
        &format!("{going}\n{lose}\nsettle\n{delete}"),
        &format!("{going}\n{delete}"),
        "404 no-record",
    );
    assert_refused(&[Excuse::UnreadHosts, Excuse::PausedAccount]);
    assert!(found(&format!("{lose}\nsettle"), true, PUBLIC).ends_with("kflare calls the host down: planted"));
}

#[test]
fn the_host_of_a_published_gateway_may_be_down_only_for_a_service_that_gets_requests() {
    let scenario = include_str!("../../../../../scenarios/gateway/published_without_a_service.txt");
    let scenario = scenario.replace("base.yaml published", "../gateway/base.yaml ../gateway/published");
    let rename = format!(r#"patch httproute/app {{"spec": {{"hostnames": ["{HOST}"]}}}}"#);
    assert_eq!(found_in(&format!("{scenario}{rename}"), true, PUBLIC), "");
    let idle = scenario.replace(r#""canary","#, r#""canary", "weight": 0,"#);
    assert!(found_in(&format!("{idle}{rename}"), true, PUBLIC).ends_with("calls the host down: planted"));
}

#[test]
fn a_load_balancer_that_is_not_proxied_fails_only_at_an_unhealthy_origin() {
    let steps = "cf create load-balancer-monitor m
        cf create load-balancer-pool p monitor=@load-balancer-monitor/m
        cf create load-balancer web.example.com proxied=false
        cf set load-balancer-pool p healthy=";
    excuses_only(&format!("{steps}true"), &format!("{steps}false"), "dns-only");
}

#[test]
fn a_second_zone_of_the_same_name_excuses_only_a_missing_record() {
    let twin = "cf create zone example.com\ncf delete record web.example.com CNAME";
    excuses_only(twin, "cf create zone example.com\ndelete service/web", "503 status");
    excuses_only(twin, &twin.replacen("example.com", "example.org", 1), "404 no-record");
    assert_refused(&[Excuse::TwinZone]);
}

#[test]
fn a_private_hostname_excuses_no_host_that_a_manifest_publishes() {
    let route =
        applied("TunnelHostnameRoute", "web", &json!({ "hostname": HOST, "tunnelRef": { "name": "a" } }));
    assert!(found(&route, false, Some(Entry::Login)).contains("its entry is public, but kflare says login"));
    assert_refused(&[Excuse::PrivateHostname]);
}

#[test]
fn a_missing_rule_is_excused_only_for_the_route_that_was_refused() {
    // The older route adds the host too late, which only its Warning tells.
    let contested = r#"world ingress=on hosts=namespace
        cf create zone example.com status=active
        apply ../shared_clusters/base.yaml ../shared_clusters/shop.yaml
        patch ingress/shop {"spec": {"rules": [{"host": "old.example.com"}]}}
        advance 1m
        apply ../shared_clusters/team_blog.yaml
        settle
        apply ../shared_clusters/shop.yaml
        settle"#;
    let (found, excuses) = counted(|| found_in(contested, false, PUBLIC));
    assert_eq!((found.as_str(), Vec::from_iter(excuses)), ("", vec![Excuse::RefusedRoute]));
    let emptied = r#"cf set tunnel edge config="{\"ingress\":[{\"service\":\"http_status:404\"}]}""#;
    let holder_first = contested.replace("old.example.com", "shop.example.com");
    let found = found_in(&format!("{holder_first}\n{emptied}"), false, PUBLIC);
    assert!(found.contains("Ingress default/shop ends as 404"), "{found}");
    assert_refused(&[Excuse::RefusedRoute]);
}

#[test]
fn a_standby_is_excused_only_for_a_path_that_the_serving_cluster_never_asked_for() {
    let standby_after = |edit: &str| {
        let served = SERVED.replace("ingress=on", "ingress=on owner=prod registry=example.com");
        let standby = "cluster green tunnel=green\napply class.yaml web.yaml\nsettle";
        found_in(&format!("{served}\n{standby}\ncluster main\n{edit}\nsettle\ncluster green"), false, PUBLIC)
    };
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let paths = json!([{ "path": "/a", "pathType": "Prefix", "backend": backend }]);
    let narrowed = json!({ "spec": { "rules": [{ "host": HOST, "http": { "paths": paths } }] } });
    let (found, excuses) = counted(|| standby_after(&format!("patch ingress/web {narrowed}")));
    assert_eq!((found.as_str(), Vec::from_iter(excuses)), ("", vec![Excuse::StandbyPath]));
    // Without any rule, the host would move to the standby.
    let rule =
        json!({ "hostname": HOST, "path": "^/a", "service": "http://web.default.svc.cluster.local:80" });
    let edited = json!({ "config": { "ingress": [rule, { "service": "http_status:404" }] } });
    let found = standby_after(&format!(
        "annotate ingress/web kflare.dev/paused=true\nsettle\ncf set tunnel edge {edited}"
    ));
    assert!(found.contains("Ingress default/web ends as 404"), "{found}");
    assert_refused(&[Excuse::StandbyPath]);
}

#[test]
fn a_path_without_a_host_hides_no_wrong_verdict_on_a_named_host() {
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    let http = |path: &str| json!({ "paths": [{ "path": path, "pathType": "Prefix", "backend": backend }] });
    let rules = json!([{ "host": HOST, "http": http("/api") }, { "http": http("/docs") }]);
    let found = found(&format!("patch ingress/web {}", json!({ "spec": { "rules": rules } })), true, PUBLIC);
    assert!(found.ends_with("kflare calls the host down: planted"), "{found}");
}

/// What the comparison finds if kflare says this about a host whose HTTPRoute, on the HTTPS listener, has these rules. A
/// second route on the HTTP listener redirects to HTTPS.
fn found_for_rules(rules: &serde_json::Value, is_down: bool) -> String {
    let listeners = json!([
        { "name": "http", "protocol": "HTTP", "port": 80 },
        { "name": "https", "protocol": "HTTPS", "port": 443 },
    ]);
    let route = |name: &str, listener: &str, rules: &serde_json::Value| {
        let parent = json!({ "name": "public", "sectionName": listener });
        let spec = json!({ "parentRefs": [parent], "hostnames": [HOST], "rules": rules });
        manifest("HTTPRoute", "default", name, &spec)
    };
    let redirect = json!({ "type": "RequestRedirect", "requestRedirect": { "scheme": "https" } });
    let scenario = format!(
        "world gateway=on
        cf create zone example.com status=active
        apply ../gateway/base.yaml
        apply {}
        apply {}
        apply {}
        settle",
        manifest(
            "Gateway",
            "default",
            "public",
            &json!({ "gatewayClassName": "tunnel", "listeners": listeners })
        ),
        route("web", "https", rules),
        route("redirect", "http", &json!([{ "filters": [redirect] }])),
    );
    found_in(&scenario, is_down, PUBLIC)
}

#[test]
fn a_dropped_rule_hides_no_false_alarm_if_its_requests_are_served() {
    let root = json!({ "backendRefs": [{ "name": "web", "port": 80 }] });
    let by_header = json!([{ "headers": [{ "name": "canary", "value": "yes" }] }]);
    let canary = json!({ "matches": by_header, "backendRefs": [{ "name": "next", "port": 80 }] });
    for rules in [json!([root]), json!([canary, root])] {
        assert_eq!(found_for_rules(&rules, false), "");
        assert!(found_for_rules(&rules, true).ends_with("kflare calls the host down: planted"), "{rules}");
    }
}

#[test]
fn a_dropped_rule_whose_path_fails_is_an_outage() {
    let backends = json!([{ "name": "web", "port": 80 }]);
    let path = json!({ "type": "Exact", "value": "/.well-known/carddav" });
    let target = json!({ "path": { "type": "ReplaceFullPath", "replaceFullPath": "/dav" } });
    let redirect = json!({ "matches": [{ "path": path }], "filters": [{ "type": "RequestRedirect", "requestRedirect": target }] });
    let by_method = json!({ "matches": [{ "path": path, "method": "POST" }], "backendRefs": backends });
    for dropped in [redirect, by_method] {
        let rules = json!([dropped, { "backendRefs": backends }]);
        assert_eq!(found_for_rules(&rules, true), "");
        let found = found_for_rules(&rules, false);
        assert!(found.contains("/.well-known/carddav of HTTPRoute default/web ends as 500"), "{found}");
    }
}

#[test]
fn a_canary_ingress_hides_no_false_alarm() {
    let backend = json!({ "service": { "name": "next", "port": { "number": 80 } } });
    let paths = json!([{ "path": "/", "pathType": "Prefix", "backend": backend }]);
    let canary = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
        "metadata": { "name": "canary", "annotations": { "nginx.ingress.kubernetes.io/canary": "true" } },
        "spec": { "ingressClassName": "cloudflare-tunnel", "rules": [{ "host": HOST, "http": { "paths": paths } }] },
    });
    let steps = format!("apply {canary}");
    assert_eq!(found(&steps, false, PUBLIC), "");
    assert!(found(&steps, true, PUBLIC).ends_with("kflare calls the host down: planted"));
    assert!(
        found(&format!("{steps}\ndelete service/web"), false, None).contains("does not call the host down")
    );
}

/// The interruptions that these steps cause.
fn interruptions(steps: &str) -> String {
    let text =
        format!("{SERVED}\napply ../dns_publisher/zone.yaml ../clusters/login.yaml\n{steps}\nadvance 2m");
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text).unwrap();
    simulate(async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        run_watched(&mut runner, Expects::ServedHosts).await.unwrap().all().join("\n")
    })
    .unwrap()
}

fn applied(kind: &str, name: &str, spec: &serde_json::Value) -> String {
    format!(
        "apply {}",
        json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": kind, "metadata": { "name": name }, "spec": spec })
    )
}

#[test]
fn a_record_that_is_deleted_before_its_replacement_is_found() {
    let record = |kind: &str, content| {
        let spec =
            json!({ "zoneRef": { "name": "example" }, "name": "shop", "type": kind, "content": content });
        applied("DNSRecord", &kind.to_lowercase(), &spec)
    };
    let (old, new) = (record("A", "192.0.2.1"), record("CNAME", "origin.example.net"));
    assert_eq!(interruptions(&format!("{old}\nadvance 2m\n{new}\ndelete dnsrecord/a")), "");
    // The policy turns the guard off.
    let unguarded = format!("{old}\nannotate dnsrecord/a kflare.dev/deletion-policy=delete");
    let found = interruptions(&format!("{unguarded}\nadvance 2m\n{new}\nadvance 2s\ndelete dnsrecord/a"));
    assert!(
        found.contains("https://shop.example.com/") && found.contains("no-record after DELETE"),
        "{found}"
    );
}

#[test]
fn only_the_calls_of_a_move_between_applications_are_excused() {
    let staff = json!([{ "policyRef": { "name": "staff" } }]);
    let application = |name: &str, domain: &str| {
        applied(
            "AccessApplication",
            name,
            &json!({ "accountRef": { "name": "main" }, "domain": domain, "policies": staff }),
        )
    };
    let (gives, takes) = (application("web", "other.example.com"), application("new", HOST));
    assert_eq!(interruptions(&format!("advance 2m\n{gives}\n{takes}")), "");

    let unguarded = "annotate accessapplication/web kflare.dev/deletion-policy=delete\nadvance 2m";
    let edits = |count: usize| {
        let edit = |at| format!("{}\nadvance 2s", application("unrelated", &format!("h{at}.example.com")));
        Vec::from_iter((0..count).map(edit)).join("\n")
    };
    let late = |count| format!("{unguarded}\n{gives}\nadvance 2s\n{}\n{takes}", edits(count));
    let found = interruptions(&late(1));
    assert!(found.contains("has no login after PUT"), "{found}");
    assert_eq!(interruptions(&format!("{unguarded}\ndelete accessapplication/web\nadvance 5s\n{takes}")), "");
    // A route that has said so all along opens nothing between two edits.
    let found = interruptions(&format!("annotate ingress/web kflare.dev/public=true\n{}", late(1)));
    assert!(found.contains("has no login after PUT"), "{found}");

    let (checked, renamed) =
        ("annotate ingress/web kflare.dev/access=web", "annotate ingress/web kflare.dev/access=new");
    assert_eq!(interruptions(&format!("{checked}\nadvance 2m\n{gives}\n{takes}\n{renamed}")), "");
    let found = interruptions(&format!("{checked}\n{}\n{renamed}", late(7)));
    assert!(found.contains("ends as 403 token-refused"), "{found}");
    assert_refused(&[Excuse::AddressMove, Excuse::TokenCheck, Excuse::DeletedLogin]);
}

#[test]
fn only_a_few_calls_are_excused_while_a_login_is_unusable() {
    let label = |value: &str| {
        format!(
            "patch accessapplication/{HOST} {{\"metadata\": {{\"labels\": {{\"kflare.dev/created-for\": {value}}}}}}}"
        )
    };
    let moved = |edits: usize| {
        let policies = json!([{ "policyRef": { "name": "staff" } }]);
        let edit = |at| {
            let spec = json!({ "accountRef": { "name": "main" }, "domain": format!("h{at}.example.com"), "policies": policies });
            format!("{}\nadvance 2s\n", applied("AccessApplication", "unrelated", &spec))
        };
        interruptions(&format!(
            "annotate accessapplication/web kflare.dev/deletion-policy=delete\ndelete accessapplication/web\nadvance 2m\nannotate ingress/web kflare.dev/login=ann@example.com\nadvance 5m\n{}\nadvance 2s\n{}{}",
            label("null"),
            String::from_iter((0..edits).map(edit)),
            label("\"login\""),
        ))
    };
    assert_eq!(moved(0), "");
    let found = moved(7);
    assert!(found.contains("ends as 503"), "{found}");
    assert_refused(&[Excuse::UnusableLogin]);
}

#[test]
fn a_custom_domain_is_excused_only_if_it_follows_the_record_at_once() {
    let zone = json!({ "name": "example" });
    let record = json!({ "zoneRef": zone, "name": "shop", "type": "A", "content": "192.0.2.1" });
    let record = applied("DNSRecord", "a", &record);
    let domain = |worker: &str| {
        let spec = json!({ "zoneRef": zone, "hostname": "shop.example.com", "workerName": worker });
        applied("WorkerCustomDomain", "b", &spec)
    };
    let replaced = |worker: &str| {
        let unguarded = "annotate dnsrecord/a kflare.dev/deletion-policy=delete\nadvance 2m";
        let edit = format!("{}\nadvance 2s\ndelete dnsrecord/a\nadvance 5s", domain(worker));
        interruptions(&format!("cf create worker app\n{record}\n{unguarded}\n{edit}\n{}", domain("app")))
    };
    assert_eq!(replaced("app"), "");
    let found = replaced("misspelled");
    assert!(found.contains("no-record after DELETE"), "{found}");
    assert_refused(&[Excuse::CustomDomain]);
}

#[test]
fn an_open_address_behind_a_login_must_be_noticed() {
    let steps = r#"cf create worker wiki subdomain.enabled=true
        apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "Zone", "metadata": {"name": "z", "annotations": {"kflare.dev/adoption-policy": "adopt"}}, "spec": {"accountRef": {"name": "main"}, "name": "example.com"}}
        apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "WorkerCustomDomain", "metadata": {"name": "wiki"}, "spec": {"zoneRef": {"name": "z"}, "hostname": "wiki.example.com", "workerName": "wiki"}}
        apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "AccessApplication", "metadata": {"name": "wiki"}, "spec": {"accountRef": {"name": "main"}, "domain": "wiki.example.com", "policies": [{"name": "Me", "decision": "allow", "include": [{"email": {"email": "me@example.com"}}]}]}}
        settle"#;
    let problems = found(steps, false, Some(Entry::Login));
    assert!(
        problems.contains("wiki.example.com/ is behind a login, but kflare misses that wiki."),
        "{problems}"
    );
    assert!(
        problems.contains("serves the Worker wiki; its entry is public, but kflare says login"),
        "{problems}"
    );
}

#[test]
fn only_a_standby_may_not_know_who_enters() {
    let application = r#"apply {"apiVersion":"kflare.dev/v1alpha1","kind":"AccessApplication","metadata":{"name":"web"},"spec":{"accountRef":{"name":"main"},"domain":"web.example.com","policies":[{"policyRef":{"name":"missing"}}]}}"#;
    assert!(found(application, false, None).contains("kflare says unknown"));
    assert_refused(&[Excuse::OtherLogin]);
}
