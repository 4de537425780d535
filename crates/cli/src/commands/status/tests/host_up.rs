//! Tests that `kflare_host_up` is 1 only for a host that is known to work, because Prometheus remembers that for good.

use std::time::Duration;

use super::*;
use crate::commands::plan::tests::clusters::{perform, with_options};

/// Returns each series as `HOST ACCESS VALUE`.
fn gauge(world: &World) -> Vec<String> {
    let text = world.operator().unwrap().shared().measured();
    let series = text.lines().filter_map(|line| line.strip_prefix("kflare_host_up{host=\""));
    series.map(|line| line.replace("\",access=\"", " ").replace("\"}", "")).collect()
}

fn slice(service: &str, endpoints: &serde_json::Value) -> String {
    let slice = json!({
        "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4", "endpoints": endpoints,
        "metadata": {"name": service, "labels": {"kubernetes.io/service-name": service}}, "ports": [{"name": "http"}],
    });
    format!("apply {slice}\nadvance 5s")
}

fn login(decision: &str, rules: &str) -> String {
    let policy = format!("{{name: Office, decision: {decision}, {rules}}}");
    resource(
        "AccessApplication",
        "web",
        &format!("accountRef: {{name: main}}, domain: web.example.com, policies: [{policy}]"),
    )
}

#[test]
fn a_host_is_up_while_a_path_reaches_its_backend() {
    with_options("host-check=5m", "", async |runner| {
        let endpoint = |ready: bool| json!([{"addresses": ["10.1.0.1"], "conditions": {"ready": ready}}]);
        for (endpoints, value) in
            [(endpoint(true), 1), (endpoint(false), 0), (json!([]), 0), (endpoint(true), 1)]
        {
            perform(runner, &slice("web", &endpoints)).await;
            assert_eq!(gauge(&runner.world), [format!("web.example.com public {value}")], "{endpoints}");
        }
        perform(runner, "annotate ingress/web kflare.dev/paused=true\ncrash\nstart\nadvance 10s").await;
        assert_eq!(gauge(&runner.world), ["web.example.com public 1"]);
        perform(runner, "annotate ingress/web kflare.dev/paused=false\ndelete ingress/web\nadvance 2m").await;
        let text = runner.world.operator().unwrap().shared().measured();
        assert!(text.contains("\nkflare_hosts 0\n") && gauge(&runner.world).is_empty(), "{text}");
    });
}

#[test]
fn a_host_that_has_never_worked_is_up_at_no_moment_even_after_a_restart() {
    let steps =
        "cf create zone example.net status=pending\ncf create record old.example.com A content=192.0.2.1";
    with_options("host-check=5m latency=200ms", steps, async |runner| {
        let service = resource("Service", "preview", "ports: [{name: http, port: 80}]")
            .replace("kflare.dev/v1alpha1", "v1");
        apply(&runner.world, &service);
        perform(
            runner,
            &slice("preview", &json!([{"addresses": ["10.1.0.1"], "conditions": {"ready": false}}])),
        )
        .await;
        let manifests = [
            ingress("pending", "web", 80).replace(".com", ".net"),
            ingress("old", "web", 80),
            ingress("early", "missing", 80),
            ingress("preview", "preview", 80),
        ];
        apply(&runner.world, &manifests.concat());
        for restart in ["", "crash\nstart"] {
            perform(runner, restart).await;
            for _ in 0..200 {
                let mut up = gauge(&runner.world);
                up.retain(|series| series.ends_with(" 1") && !series.starts_with("web."));
                assert_eq!(up, [""; 0], "{restart}");
                runner.world.advance(Duration::from_millis(100)).await;
            }
            let all = gauge(&runner.world);
            assert_eq!((all.len(), all[0].as_str()), (5, "web.example.com public 1"), "{all:?}");
        }
    });
}

#[test]
fn a_host_is_not_up_before_its_record_is_written() {
    with_options(
        "host-check=5m",
        "advance 6m\ncf create record old.example.com A content=192.0.2.1",
        async |runner| {
            let zone = resource("Zone", "zone", "accountRef: {name: main}, name: example.com");
            apply(
                &runner.world,
                &zone.replace("zone}", "zone, annotations: {kflare.dev/adoption-policy: adopt}}"),
            );
            perform(runner, "advance 10s\nfault 503 6 at dns_records").await;
            let record = resource(
                "DNSRecord",
                "paused",
                "zoneRef: {name: zone}, name: paused, type: A, content: 192.0.2.1",
            );
            apply(
                &runner.world,
                &record.replace("paused}", "paused, annotations: {kflare.dev/paused: 'true'}}"),
            );
            apply(&runner.world, &ingress("old", "web", 80));
            for _ in 0..120 {
                runner.world.advance(Duration::from_secs(1)).await;
                let mut all = gauge(&runner.world);
                all.retain(|series| !series.starts_with("web."));
                assert!(all.len() == 2 && all.iter().all(|series| series.ends_with(" 0")), "{all:?}");
            }
        },
    );
}

#[test]
fn a_policy_that_admits_addresses_without_a_login_makes_the_access_partial() {
    let (office, token) = ("{ip: {ip: 203.0.113.0/24}}", "{anyValidServiceToken: {}}");
    for (decision, rules, access) in [
        ("non_identity", format!("include: [{office}]"), "partial"),
        ("non_identity", format!("include: [{{everyone: {{}}}}], require: [{office}]"), "partial"),
        ("non_identity", format!("include: [{token}]"), "protected"),
        ("non_identity", format!("include: [{token}], require: [{office}]"), "protected"),
        ("allow", format!("include: [{office}]"), "protected"),
    ] {
        with_options("host-check=5m", "", async |runner| {
            apply(&runner.world, &login(decision, &rules));
            perform(runner, "advance 6m").await;
            assert_eq!(gauge(&runner.world), [format!("web.example.com {access} 1")], "{decision} {rules}");
            assert!(visitors::series(&runner.world).is_empty(), "{decision} {rules}");
        });
    }
}
