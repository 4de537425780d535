//! Tests that an export leaves nothing out silently, and that its values survive the way into the cluster.

use expect_test::expect;

use super::*;
use crate::commands::plan::tests::planned;

/// Exports the world's account, but answers the requests with these path endings or parameters itself. A null result is a refusal.
pub(super) async fn export_with(world: &World, answers: Value) -> Output {
    let (arguments, config) = (arguments(""), world.ways().2);
    let reader = Reader::new(answering(world, answers), Secret::parse(TOKEN.as_bytes()).unwrap(), &config);
    Output::of(
        read::account(&reader, ACCOUNT_ID, &arguments, &ProgressHandle::default()).await.unwrap(),
        &arguments,
    )
}

/// Returns a transport on which the reads of these paths get these results.
pub(super) fn answering(world: &World, answers: Value) -> operator::Transport {
    let transport = world.ways().1;
    operator::Transport::new(tower::service_fn(move |request: http::Request<bytes::Bytes>| {
        let found = answers.as_object().unwrap().iter().find(|(end, _)| {
            request.uri().path().ends_with(*end) || request.uri().query().is_some_and(|it| it.contains(*end))
        });
        let (transport, result) = (
            transport.clone(),
            found.filter(|_| request.method() == "GET").map(|(_, result)| result.clone()),
        );
        async move {
            let (status, body) = match result {
                None => return tower::ServiceExt::oneshot(transport, request).await,
                Some(Value::Null) => {
                    (403, json!({"success": false, "errors": [{"message": "not authorized"}]}))
                }
                Some(result) => (200, json!({"success": true, "result": result})),
            };
            Ok(http::Response::builder().status(status).body(body.to_string().into()).unwrap())
        }
    }))
}

fn section<'o>(output: &'o Output, heading: &str) -> &'o str {
    output.summary.split("\n\n").find(|it| it.starts_with(heading)).unwrap_or_default()
}

#[test]
fn rules_and_settings_that_no_kind_covers_are_named() {
    in_world(Options::default(), async |world| {
        let (zone, unreadable) = (add_zone(world, "example.com"), add_zone(world, "example.org"));
        put(world, "queue", ACCOUNT_ID, json!({"queue_name": "jobs", "settings": {"delivery_paused": true}}));
        let ruleset = |id, kind, phase| json!({"id": id, "kind": kind, "phase": phase, "name": "Shared"});
        let answers = json!({
            format!("{zone}/rulesets"): [
                ruleset("full", "zone", "ddos_l7"), ruleset("empty", "zone", "http_request_sbfm"),
                ruleset("closed", "zone", "http_request_sanitize"), ruleset("theirs", "managed", "ddos_l7"),
                ruleset("covered", "zone", "http_request_origin"),
            ],
            format!("{ACCOUNT_ID}/rulesets"): [
                ruleset("covered", "root", "http_request_redirect"), ruleset("full", "root", "http_ratelimit"),
                ruleset("one", "custom", "http_ratelimit"),
            ],
            format!("{unreadable}/rulesets"): null,
            "/full": {"rules": [{}, {}]}, "/one": {"rules": [{}]}, "/empty": {}, "/closed": null,
            "type=internal": [{"id": "1", "name": "corp.example", "type": "internal"}],
        });
        expect![[r#"
            Not exported, because no kind or field covers it:
              In the account: 1 rule in the custom ruleset "Shared" of the phase http_ratelimit
              In example.com: 2 rules in the phase ddos_l7
              In the account: 2 rules in the phase http_ratelimit
              In example.org: any rules in phases that have no kind; the rulesets could not be listed (not authorized)
              In example.com: any rules in the phase http_request_sanitize, which could not be read (not authorized)
              In Queue jobs: delivery_paused, which kflare leaves as it is
              In the account: the internal zone "corp.example" and its records; a Zone must be public"#]].assert_eq(section(&export_with(world, answers).await, "Not exported"));
    });
}

#[test]
fn a_secondary_zone_is_exported_without_its_records() {
    in_world(Options::default(), async |world| {
        add_record(world, &add_zone(world, "example.com"), "A", "www", "192.0.2.1");
        let mut zones = world.cloudflare.zones();
        zones[0]["type"] = json!("secondary");
        let output = export_with(world, json!({"/zones": zones})).await;
        assert_eq!(output.objects()[1]["spec"]["type"], "secondary");
        assert!(
            section(&output, "Skipped").contains("192.0.2.1: its zone is secondary"),
            "{}",
            output.summary
        );
    });
}

#[test]
fn every_tunnel_configuration_that_routes_something_is_adopted_without_a_write() {
    in_world(Options::default(), async |world| {
        let terraform = json!({"bastionMode": false, "proxyAddress": "127.0.0.1", "proxyPort": 0, "proxyType": "", "ipRules": []});
        let socks = json!({
            "proxyAddress": "10.0.0.1", "proxyPort": 8123, "proxyType": "socks", "bastionMode": true, "tcpKeepAlive": 604_800,
            "ipRules": [{"prefix": "10.0.0.0/8", "ports": [80], "allow": true}],
        });
        let rules = |service, origin| json!([{"hostname": "a.example.com", "service": service, "originRequest": origin}, {"service": "http_status:404"}]);
        for (name, config) in [
            ("defaults", json!({"ingress": rules("wss://a", &terraform)})),
            ("everything", json!({"ingress": [{"service": "http://gateway"}]})),
            ("overrides", json!({"ingress": rules("tcp://a:1", &terraform), "originRequest": socks})),
            ("socks", json!({"ingress": rules("socks-proxy", &socks)})),
        ] {
            let id =
                world.cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": name, "config_src": "cloudflare"}));
            world.cloudflare.configure_tunnel(&id.unwrap(), &config).unwrap();
        }
        let output = export(world, "").await.unwrap();
        let rules = Vec::from_iter(output.objects()[5..].iter().map(|it| it["spec"]["ingress"][0].clone()));
        let origins = Value::from_iter(rules.iter().map(|it| it["originRequest"].clone()));
        assert_eq!(origins, json!([null, null, terraform, socks]), "{}", output.summary);
        assert_eq!(rules[1], json!({"hostname": "*", "service": "http://gateway"}));
        assert!(output.summary.contains("TunnelConfiguration overrides: the tunnel-wide originRequest"));
        let plan = planned(world, &output.text()).await;
        assert_eq!(json!([plan["summary"]["calls"], plan["summary"]["held"]]), json!([0, 0]));
        let edited = planned(world, &output.text().replace("8123", "8124")).await;
        assert_eq!(edited["summary"]["calls"], 1);
    });
}

#[test]
fn what_flux_would_substitute_is_exempt_from_it() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        for (name, content) in [("braces", "${a}"), ("dollars", "a$$b"), ("plain", "$a $")] {
            add_record(world, &zone, "TXT", name, content);
        }
        put(
            world,
            "worker",
            ACCOUNT_ID,
            json!({"name": "api", "content": "export default { fetch() { `${origin}` } }"}),
        );
        let mut objects = export(world, "").await.unwrap().objects();
        objects.retain(|it| {
            it["metadata"]["annotations"]["kustomize.toolkit.fluxcd.io/substitute"] == "disabled"
        });
        let names = Vec::from_iter(objects.iter().map(|it| it["metadata"]["name"].as_str().unwrap()));
        assert_eq!(names, ["api-code", "example-com-braces-txt", "example-com-dollars-txt"]);
    });
}

#[test]
fn a_large_object_is_exported_if_kubernetes_can_store_it() {
    in_world(Options::default(), async |world| {
        let list = |count: u32, comment: &str| {
            let item = |at| json!({"id": format!("{at}"), "ip": std::net::Ipv4Addr::from(0x0b00_0000 + at), "comment": comment});
            Value::from_iter((0..count).map(item))
        };
        add_zone(world, "example.com");
        let limit =
            json!({"characteristics": ["cf.colo.id"], "period": 60, "requests_per_period": 2_000_000});
        let rule = json!({"id": "1", "ref": "1", "action": "block", "expression": "true", "enabled": true, "ratelimit": limit});
        put(world, "list", ACCOUNT_ID, json!({"name": "office", "kind": "ip"}));
        world
            .cloudflare
            .put_tunnel(ACCOUNT_ID, &json!({"name": "edge", "config_src": "cloudflare"}))
            .unwrap();
        let rules =
            (0..1001).map(|at| json!({"hostname": format!("h{at}.example.com"), "service": "http://a"}));
        let rules = Value::from_iter(rules.chain([json!({"service": "http_status:404"})]));
        let answers = json!({
            "/items": list(10_001, ""), "/configurations": {"config": {"ingress": rules}},
            "/http_ratelimit/entrypoint": {"id": "2", "version": "1", "rules": [rule]},
        });
        let output = export_with(world, answers).await;
        assert_eq!(output.documents.len(), 6, "{}", output.summary);
        let output = export_with(world, json!({"/items": list(3100, &"x".repeat(500))})).await;
        assert!(
            section(&output, "Skipped").contains("office: its manifest would have"),
            "{}",
            output.summary
        );
    });
}

#[test]
fn the_summary_names_each_kind_that_is_never_exported() {
    let products = crate::export::coverage::PRODUCTS.join("\n");
    let never = Vec::from_iter(kinds::KINDS.iter().filter(|kind| kind.traits().is_credential));
    assert!(!never.is_empty());
    for kind in never {
        assert!(products.contains(kind.name), "{}", kind.name);
    }
}
